/* tl/record_unrolled.h -- straight-line code for the few long records that every entry touches.
 *
 * A loop over a field table mispredicts the kind of many fields.  TL_DEFINE_UNROLLED_RECORD is
 * TL_DEFINE_RECORD plus one statement for each field, which handles its usual values.  Any other
 * value, every error, and the shorter forms of earlier rules go to the table's code, so both
 * accept and write the same bytes.  Pure. */
#ifndef TL_RECORD_UNROLLED_H
#define TL_RECORD_UNROLLED_H

#include "tl/record.h"

#include <string.h>

#define TL_UNROLLED static inline __attribute__((always_inline))
/* The longest usual value. */
#define TL_USUAL_BYTES 5
/* INT32_MIN, a date that nobody stated. */
#define TL_USUAL_NO_DATE "\xd2\x80\0\0\0"

/* One field by its row, from or to a position; they return the position after it. */
const uint8_t *tl_field_read(const struct tl_field *field, void *out, const uint8_t *at,
                             struct tl_reader *r);
size_t tl_field_write(const struct tl_field *field, const void *in, size_t at, struct tl_buf *out);

TL_UNROLLED bool tl_field_is_number(enum tl_field_kind kind)
{
    return kind <= TL_FIELD_I64;
}

/* Returns the bytes read, or 0 if the value is not a usual one.  `out` has `size` bytes. */
TL_UNROLLED size_t tl_usual_read(enum tl_field_kind kind, void *out, size_t size, const uint8_t *at)
{
    if (kind == TL_FIELD_I32 && memcmp(at, TL_USUAL_NO_DATE, TL_USUAL_BYTES) == 0) {
        *(int32_t *)out = INT32_MIN;
        return TL_USUAL_BYTES;
    }
    if (kind == TL_FIELD_LIST && *at == 0x90) {
        *(struct tl_list *)out = (struct tl_list){{at + 1, 0}, 0};
        return 1;
    }
    if ((tl_field_is_number(kind) && *at == 0) || (kind == TL_FIELD_BOOL && *at == 0xc2)) {
        memset(out, 0, size);
        return 1;
    }
    return 0;
}

/* Returns the bytes written, or 0 likewise. */
TL_UNROLLED size_t tl_usual_write(enum tl_field_kind kind, const void *in, size_t size, uint8_t *at)
{
    static const uint64_t zero;

    if (kind == TL_FIELD_I32 && *(const int32_t *)in == INT32_MIN) {
        memcpy(at, TL_USUAL_NO_DATE, TL_USUAL_BYTES);
        return TL_USUAL_BYTES;
    }
    if (kind == TL_FIELD_LIST && ((const struct tl_list *)in)->count == 0 &&
        ((const struct tl_list *)in)->raw.len == 0)
        *at = 0x90;
    else if (kind == TL_FIELD_BOOL)
        *at = *(const bool *)in ? 0xc3 : 0xc2;
    else if (tl_field_is_number(kind) && memcmp(in, &zero, size) == 0)
        *at = 0;
    else
        return 0;
    return 1;
}

#define TL_UNROLLED_READ(type, ctype, name, ...)                                                   \
    done = end - at < TL_USUAL_BYTES                                                               \
               ? 0                                                                                 \
               : tl_usual_read(TL_FIELD_##ctype, &value->name, sizeof value->name, at);            \
    at = done != 0 ? at + done : tl_field_read(&type##_fields[row], &value->name, at, r);          \
    row++;

#define TL_UNROLLED_WRITE(type, ctype, name, ...)                                                  \
    done = cap - at < TL_USUAL_BYTES                                                               \
               ? 0                                                                                 \
               : tl_usual_write(TL_FIELD_##ctype, &value->name, sizeof value->name, to + at);      \
    at = done != 0 ? at + done : tl_field_write(&type##_fields[row], &value->name, at, out);       \
    row++;

#define TL_DEFINE_UNROLLED_RECORD(type, FIELDS)                                                    \
    static const struct tl_field type##_fields[] = {FIELDS(TL_RECORD_FIELD, type)};                \
    static void type##_read_all(void *out, struct tl_reader *r)                                    \
    {                                                                                              \
        struct type unwanted;                                                                      \
        struct type *const value = out != NULL ? out : &unwanted;                                  \
        const uint8_t *const end = r->end;                                                         \
        const uint8_t *at = r->at;                                                                 \
        size_t row = 0;                                                                            \
        size_t done;                                                                               \
        FIELDS(TL_UNROLLED_READ, type)                                                             \
        r->at = at;                                                                                \
    }                                                                                              \
    static void type##_write_all(const void *in, struct tl_buf *out)                               \
    {                                                                                              \
        const struct type *const value = in;                                                       \
        uint8_t *const to = out->ptr;                                                              \
        const size_t cap = out->cap;                                                               \
        size_t at = out->len;                                                                      \
        size_t row = 0;                                                                            \
        size_t done;                                                                               \
        FIELDS(TL_UNROLLED_WRITE, type)                                                            \
        out->len = out->full ? out->len : at;                                                      \
    }                                                                                              \
    const struct tl_record type##_record = {#type,                                                 \
                                            type##_fields,                                         \
                                            sizeof type##_fields / sizeof type##_fields[0],        \
                                            sizeof(struct type),                                   \
                                            type##_read_all,                                       \
                                            type##_write_all};

#endif

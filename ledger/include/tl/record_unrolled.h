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
#define TL_USUAL_BYTES 9
/* INT32_MIN, a date that nobody stated. */
#define TL_USUAL_NO_DATE "\xd2\x80\0\0\0"
#define TL_USUAL_NO_LEAF "\xcf\xff\xff\xff\xff\xff\xff\xff\xff"

/* One field by its row, from or to a position; they return the position after it. */
const uint8_t *tl_field_read(const struct tl_field *field, void *out, const uint8_t *at,
                             struct tl_reader *r);
size_t tl_field_write(const struct tl_field *field, const void *in, size_t at, struct tl_buf *out);

TL_UNROLLED bool tl_field_is_number(enum tl_field_kind kind)
{
    return kind <= TL_FIELD_I64;
}

/* The row is a constant, so that only its own comparisons remain. */
TL_UNROLLED bool tl_field_takes(const struct tl_field *field, uint64_t value)
{
    const struct tl_names *names = field->aux;

    if (field->kind == TL_FIELD_ENUM)
        return value <= field->max && names != NULL && value < names->count &&
               names->at[value] != NULL;
    return tl_field_is_number(field->kind) && (field->kind >= TL_FIELD_I32 || value <= field->max);
}

/* `out` has `size` bytes, and the value fits. */
TL_UNROLLED void tl_usual_store(void *out, size_t size, uint64_t value)
{
    if (size == sizeof(uint8_t))
        *(uint8_t *)out = (uint8_t)value;
    else if (size == sizeof(uint16_t))
        *(uint16_t *)out = (uint16_t)value;
    else if (size == sizeof(uint32_t))
        *(uint32_t *)out = (uint32_t)value;
    else
        *(uint64_t *)out = value;
}

/* No date, or one from 1971 to 2148. */
TL_UNROLLED size_t tl_usual_date(int32_t *out, const uint8_t *at)
{
    if (memcmp(at, TL_USUAL_NO_DATE, sizeof TL_USUAL_NO_DATE - 1) == 0) {
        *out = INT32_MIN;
        return sizeof TL_USUAL_NO_DATE - 1;
    }
    if (at[0] != 0xcd || at[1] == 0)
        return 0;
    *out = at[1] << 8 | at[2];
    return 3;
}

/* A small number, or the largest of its type, which stands for no member or no leaf. */
TL_UNROLLED size_t tl_usual_number(const struct tl_field *field, void *out, size_t size,
                                   const uint8_t *at)
{
    if (*at <= 0x7f && tl_field_takes(field, *at)) {
        tl_usual_store(out, size, *at);
        return 1;
    }
    if (field->kind == TL_FIELD_U8 && field->max >= UINT8_MAX && at[0] == 0xcc && at[1] == 0xff) {
        *(uint8_t *)out = UINT8_MAX;
        return 2;
    }
    if (field->kind == TL_FIELD_U64 && field->max == UINT64_MAX &&
        memcmp(at, TL_USUAL_NO_LEAF, TL_USUAL_BYTES) == 0) {
        *(uint64_t *)out = UINT64_MAX;
        return TL_USUAL_BYTES;
    }
    return 0;
}

/* Returns the bytes read, or 0 if the value is not a usual one.  `out` has `size` bytes. */
TL_UNROLLED size_t tl_usual_read(const struct tl_field *field, void *out, size_t size,
                                 const uint8_t *at)
{
    if (field->kind == TL_FIELD_I32)
        return tl_usual_date(out, at);
    if (tl_field_is_number(field->kind) || field->kind == TL_FIELD_ENUM)
        return tl_usual_number(field, out, size, at);
    if (field->kind == TL_FIELD_LIST && *at == 0x90) {
        *(struct tl_list *)out = (struct tl_list){{at + 1, 0}, 0};
        return 1;
    }
    if (field->kind == TL_FIELD_BOOL && (*at == 0xc2 || *at == 0xc3)) {
        *(bool *)out = *at == 0xc3;
        return 1;
    }
    return 0;
}

TL_UNROLLED uint64_t tl_usual_load(const void *in, size_t size)
{
    if (size == sizeof(uint8_t))
        return *(const uint8_t *)in;
    if (size == sizeof(uint16_t))
        return *(const uint16_t *)in;
    return size == sizeof(uint32_t) ? *(const uint32_t *)in : *(const uint64_t *)in;
}

TL_UNROLLED size_t tl_usual_put(uint8_t *at, const void *bytes, size_t len)
{
    memcpy(at, bytes, len);
    return len;
}

/* `value` has the bits of the field, without sign extension. */
TL_UNROLLED size_t tl_usual_write_number(enum tl_field_kind kind, uint64_t value, uint8_t *at)
{
    if (kind == TL_FIELD_I32 && value == (uint32_t)INT32_MIN)
        return tl_usual_put(at, TL_USUAL_NO_DATE, sizeof TL_USUAL_NO_DATE - 1);
    if (kind == TL_FIELD_I32 && value > UINT8_MAX && value <= UINT16_MAX)
        return tl_usual_put(at, (const uint8_t[]){0xcd, (uint8_t)(value >> 8), (uint8_t)value}, 3);
    if (kind != TL_FIELD_I32 && value <= 0x7f)
        return tl_usual_put(at, &(const uint8_t){(uint8_t)value}, 1);
    if (kind == TL_FIELD_U8 && value == UINT8_MAX)
        return tl_usual_put(at, "\xcc\xff", 2);
    if (kind == TL_FIELD_U64 && value == UINT64_MAX)
        return tl_usual_put(at, TL_USUAL_NO_LEAF, TL_USUAL_BYTES);
    return 0;
}

/* Returns the bytes written, or 0 likewise. */
TL_UNROLLED size_t tl_usual_write(enum tl_field_kind kind, const void *in, size_t size, uint8_t *at)
{
    if (tl_field_is_number(kind) || kind == TL_FIELD_ENUM)
        return tl_usual_write_number(kind, tl_usual_load(in, size), at);
    if (kind == TL_FIELD_LIST && ((const struct tl_list *)in)->count == 0 &&
        ((const struct tl_list *)in)->raw.len == 0)
        *at = 0x90;
    else if (kind == TL_FIELD_BOOL)
        *at = *(const bool *)in ? 0xc3 : 0xc2;
    else
        return 0;
    return 1;
}

#define TL_UNROLLED_READ(type, ctype, name, ...)                                                   \
    done = end - at < TL_USUAL_BYTES                                                               \
               ? 0                                                                                 \
               : tl_usual_read(&type##_fields[row], &value->name, sizeof value->name, at);         \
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

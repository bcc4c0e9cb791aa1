/* One decoder and one encoder for every record, driven by its field table. */
#include "tl/record.h"

#include "tl/check.h"
#include "tl/record_unrolled.h"

#include <string.h>

#define FIELDS_MAX 256u /* of a record that a later program lengthened */

/* Stores an unsigned field of one, two, four or eight bytes. */
static void store_uint(const struct tl_field *field, void *at, uint64_t value)
{
    uint8_t u8 = (uint8_t)value;
    uint16_t u16 = (uint16_t)value;
    uint32_t u32 = (uint32_t)value;

    if (field->kind == TL_FIELD_U8 || field->kind == TL_FIELD_ENUM)
        memcpy(at, &u8, sizeof u8);
    else if (field->kind == TL_FIELD_U16)
        memcpy(at, &u16, sizeof u16);
    else if (field->kind == TL_FIELD_U32)
        memcpy(at, &u32, sizeof u32);
    else
        memcpy(at, &value, sizeof value);
}

static uint64_t load_uint(const struct tl_field *field, const void *at)
{
    uint16_t u16;
    uint32_t u32;
    uint64_t u64;

    if (field->kind == TL_FIELD_U8 || field->kind == TL_FIELD_ENUM)
        return *(const uint8_t *)at;
    if (field->kind == TL_FIELD_U16)
        return memcpy(&u16, at, sizeof u16), u16;
    if (field->kind == TL_FIELD_U32)
        return memcpy(&u32, at, sizeof u32), u32;
    return memcpy(&u64, at, sizeof u64), u64;
}

/* The largest value both the row and the C type allow. */
static uint64_t uint_max(const struct tl_field *field)
{
    uint64_t type_max = UINT64_MAX;

    if (field->kind == TL_FIELD_U8 || field->kind == TL_FIELD_ENUM)
        type_max = UINT8_MAX;
    else if (field->kind == TL_FIELD_U16)
        type_max = UINT16_MAX;
    else if (field->kind == TL_FIELD_U32)
        type_max = UINT32_MAX;
    return field->max < type_max ? field->max : type_max;
}

/* Most numbers of a record are small: a byte that is the value.  They are read and written here,
 * without a call: a case has more than a hundred. */
static bool is_small(const struct tl_reader *r)
{
    return r->at != r->end && *r->at <= 0x7f;
}

static inline uint64_t read_unsigned(const struct tl_field *field, struct tl_reader *r)
{
    if (is_small(r) && *r->at <= field->max)
        return *r->at++;
    return tl_read_uint(r, uint_max(field));
}

static void read_enum(const struct tl_field *field, void *at, struct tl_reader *r)
{
    uint64_t value = read_unsigned(field, r);

    if (field->aux != NULL && tl_name_of(field->aux, value) == NULL)
        tl_read_fail(r);
    store_uint(field, at, r->bad ? 0 : value);
}

static void read_view(const struct tl_field *field, void *at, struct tl_reader *r)
{
    struct tl_bytes view;

    if (field->kind == TL_FIELD_STR)
        view = tl_read_str(r, (size_t)field->max);
    else if (field->kind == TL_FIELD_BIN)
        view = tl_read_bin(r, (size_t)field->max);
    else
        view = tl_read_value(r, (size_t)field->max);
    memcpy(at, &view, sizeof view);
}

/* Lists nest (a record in a list may hold a list), so each element is checked
 * by decoding it into a scratch struct that is thrown away.  The depth is that of
 * the field tables, which is fixed when we compile. */
/* NOLINTNEXTLINE(misc-no-recursion): as above */
static void read_list(const struct tl_field *field, void *at, struct tl_reader *r)
{
    struct tl_list list = {TL_BYTES_NONE, tl_read_array(r, (uint32_t)field->max)};
    const uint8_t *start = r->at;

    for (uint32_t i = 0; i < list.count && !r->bad; i++)
        tl_record_read(field->aux, NULL, r);
    if (r->bad)
        list = (struct tl_list){TL_BYTES_NONE, 0};
    else
        list.raw = tl_bytes(start, (size_t)(r->at - start));
    memcpy(at, &list, sizeof list);
}

/* A date nobody stated, INT32_MIN: what a third of a case's fields are. */
static const uint8_t no_date[] = {0xd2, 0x80, 0, 0, 0};

static inline int32_t read_i32(struct tl_reader *r)
{
    if (is_small(r))
        return *r->at++;
    if ((size_t)(r->end - r->at) < sizeof no_date || memcmp(r->at, no_date, sizeof no_date) != 0)
        return (int32_t)tl_read_int(r, INT32_MIN, INT32_MAX);
    r->at += sizeof no_date;
    return INT32_MIN;
}

static int64_t read_i64(struct tl_reader *r)
{
    return is_small(r) ? *r->at++ : tl_read_int(r, INT64_MIN, INT64_MAX);
}

/* Dates and amounts are most of a case: a branch for them is cheaper than the jump of a switch. */
static inline bool read_signed(const struct tl_field *field, void *at, struct tl_reader *r)
{
    int32_t date;
    int64_t amount;

    if (field->kind == TL_FIELD_I32) {
        date = read_i32(r);
        memcpy(at, &date, sizeof date);
    } else if (field->kind == TL_FIELD_I64) {
        amount = read_i64(r);
        memcpy(at, &amount, sizeof amount);
    } else {
        return false;
    }
    return true;
}

/* NOLINTNEXTLINE(misc-no-recursion): as read_list */
static inline void read_field(const struct tl_field *field, void *at, struct tl_reader *r)
{
    uint64_t wide;
    bool flag;

    switch (field->kind) {
    case TL_FIELD_I32:
    case TL_FIELD_I64:
        break; /* read_signed */
    case TL_FIELD_U64:
        wide = read_unsigned(field, r);
        memcpy(at, &wide, sizeof wide);
        break;
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
        store_uint(field, at, read_unsigned(field, r));
        break;
    case TL_FIELD_ENUM:
        read_enum(field, at, r);
        break;
    case TL_FIELD_BOOL:
        flag = tl_read_bool(r);
        memcpy(at, &flag, sizeof flag);
        break;
    case TL_FIELD_ID:
        tl_read_fixed(r, at, TL_ID_BYTES);
        break;
    case TL_FIELD_HASH:
    case TL_FIELD_KEY:
        tl_read_fixed(r, at, TL_HASH_BYTES);
        break;
    case TL_FIELD_SIG:
        tl_read_fixed(r, at, TL_SIG_BYTES);
        break;
    case TL_FIELD_STR:
    case TL_FIELD_BIN:
    case TL_FIELD_RAW:
        read_view(field, at, r);
        break;
    case TL_FIELD_LIST:
        read_list(field, at, r);
        break;
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): as read_list */
const uint8_t *tl_field_read(const struct tl_field *field, void *out, const uint8_t *at,
                             struct tl_reader *r)
{
    r->at = at;
    if (!read_signed(field, out, r))
        read_field(field, out, r);
    return r->at;
}

/* The widest C type a single field has: where values go that nobody wants. */
union scratch {
    struct tl_sig sig;
    struct tl_list list;
    struct tl_bytes view;
    uint64_t u64;
};

/* NOLINTNEXTLINE(misc-no-recursion): as read_list */
static void read_fields(const struct tl_record *record, void *out, size_t count,
                        struct tl_reader *r)
{
    const struct tl_field *end = record->fields + count;
    union scratch nowhere;

    if (record->read_all != NULL && count == record->count) {
        record->read_all(out, r);
        return;
    }
    for (const struct tl_field *field = record->fields; field != end; field++) {
        void *at = out == NULL ? (void *)&nowhere : (uint8_t *)out + field->offset;

        if (!read_signed(field, at, r))
            read_field(field, at, r);
    }
}

/* Later rules add fields at the end. */
size_t tl_record_count(const struct tl_record *record, uint32_t rules)
{
    size_t count = record->count;

    while (rules != 0 && count > 0 && record->fields[count - 1].since > rules)
        count--;
    return count;
}

/* Whether some rules write the record with so many fields. */
static bool is_form(const struct tl_record *record, size_t count)
{
    const struct tl_field *next = &record->fields[count];

    return count == record->count || (count > 0 && next->since > next[-1].since);
}

/* The value of a field that was not written. */
static void leave_out(const struct tl_field *field, void *at)
{
    int32_t narrow = (int32_t)field->absent;

    if (field->kind <= TL_FIELD_U64 || field->kind == TL_FIELD_ENUM)
        store_uint(field, at, (uint64_t)field->absent);
    else if (field->kind == TL_FIELD_I32)
        memcpy(at, &narrow, sizeof narrow);
    else if (field->kind == TL_FIELD_I64)
        memcpy(at, &field->absent, sizeof field->absent);
    else if (field->kind == TL_FIELD_BOOL)
        *(bool *)at = field->absent != 0;
    else if (field->kind == TL_FIELD_ID)
        memset(at, 0, sizeof(struct tl_id));
    else if (field->kind == TL_FIELD_SIG)
        memset(at, 0, sizeof(struct tl_sig));
    else if (field->kind == TL_FIELD_HASH || field->kind == TL_FIELD_KEY)
        memset(at, 0, sizeof(struct tl_hash));
    else if (field->kind == TL_FIELD_LIST)
        memset(at, 0, sizeof(struct tl_list));
    else
        memset(at, 0, sizeof(struct tl_bytes));
}

/* NOLINTNEXTLINE(misc-no-recursion): as read_list */
void tl_record_read(const struct tl_record *record, void *out, struct tl_reader *r)
{
    size_t count = tl_read_array(r, (uint32_t)record->count);

    if (r->bad || !is_form(record, count)) {
        tl_read_fail(r);
        count = record->count;
    }
    read_fields(record, out, count, r);
    for (size_t i = count; out != NULL && i < record->count; i++)
        leave_out(&record->fields[i], (uint8_t *)out + record->fields[i].offset);
}

/* All of it was read and well-formed, or nothing is given. */
static enum tl_status finish(const struct tl_record *record, void *out, const struct tl_reader *r)
{
    if (tl_read_done(r))
        return TL_OK;
    memset(out, 0, record->size);
    return TL_ERR_ENCODING;
}

enum tl_status tl_record_decode(const struct tl_record *record, void *out, struct tl_bytes bytes)
{
    struct tl_reader r = tl_reader(bytes);

    memset(out, 0, record->size);
    tl_record_read(record, out, &r);
    return finish(record, out, &r);
}

enum tl_status tl_record_decode_grown(const struct tl_record *record, void *out,
                                      struct tl_bytes bytes)
{
    struct tl_reader r = tl_reader(bytes);
    size_t there = tl_read_array(&r, FIELDS_MAX);
    size_t known = there < record->count ? there : record->count;

    memset(out, 0, record->size);
    read_fields(record, out, known, &r);
    for (size_t i = known; i < there && !r.bad; i++)
        (void)tl_read_value(&r, bytes.len);
    return finish(record, out, &r);
}

static void write_list(const struct tl_list *list, struct tl_buf *out)
{
    tl_write_array(out, list->count);
    tl_buf_put(out, list->raw.ptr, list->raw.len);
}

static void write_view(const struct tl_field *field, const void *at, struct tl_buf *out)
{
    struct tl_bytes view;

    memcpy(&view, at, sizeof view);
    if (field->kind == TL_FIELD_STR)
        tl_write_str(out, view);
    else if (field->kind == TL_FIELD_BIN)
        tl_write_bin(out, view);
    else
        tl_buf_put(out, view.ptr, view.len);
}

static bool write_small(uint64_t value, struct tl_buf *out)
{
    if (value > 0x7f || out->full || out->len == out->cap)
        return false;
    out->ptr[out->len++] = (uint8_t)value;
    return true;
}

static void write_unsigned(uint64_t value, struct tl_buf *out)
{
    if (!write_small(value, out))
        tl_write_uint(out, value);
}

/* As read_signed. */
static inline bool write_signed(const struct tl_field *field, const void *at, struct tl_buf *out)
{
    int32_t date;
    int64_t value;

    if (field->kind == TL_FIELD_I32) {
        memcpy(&date, at, sizeof date);
        value = date;
    } else if (field->kind == TL_FIELD_I64) {
        memcpy(&value, at, sizeof value);
    } else {
        return false;
    }
    if (!write_small((uint64_t)value, out))
        tl_write_int(out, value);
    return true;
}

static inline void write_field(const struct tl_field *field, const void *at, struct tl_buf *out)
{
    switch (field->kind) {
    case TL_FIELD_I32:
    case TL_FIELD_I64:
        break; /* write_signed */
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
    case TL_FIELD_U64:
    case TL_FIELD_ENUM:
        write_unsigned(load_uint(field, at), out);
        break;
    case TL_FIELD_BOOL:
        tl_write_bool(out, *(const bool *)at);
        break;
    case TL_FIELD_ID:
        tl_write_bin(out, tl_bytes(at, TL_ID_BYTES));
        break;
    case TL_FIELD_HASH:
    case TL_FIELD_KEY:
        tl_write_bin(out, tl_bytes(at, TL_HASH_BYTES));
        break;
    case TL_FIELD_SIG:
        tl_write_bin(out, tl_bytes(at, TL_SIG_BYTES));
        break;
    case TL_FIELD_STR:
    case TL_FIELD_BIN:
    case TL_FIELD_RAW:
        write_view(field, at, out);
        break;
    case TL_FIELD_LIST:
        write_list(at, out);
        break;
    }
}

/* A full buffer keeps its length, and has no room left. */
size_t tl_field_write(const struct tl_field *field, const void *in, size_t at, struct tl_buf *out)
{
    if (out->full)
        return out->cap;
    out->len = at;
    if (!write_signed(field, in, out))
        write_field(field, in, out);
    return out->full ? out->cap : out->len;
}

void tl_record_write(const struct tl_record *record, const void *in, struct tl_buf *out)
{
    size_t count = tl_record_count(record, out->rules);
    const struct tl_field *end = record->fields + count;

    tl_write_array(out, (uint32_t)count);
    if (record->write_all != NULL && count == record->count && !out->full) {
        record->write_all(in, out);
        return;
    }
    for (const struct tl_field *field = record->fields; field != end; field++) {
        const void *at = (const uint8_t *)in + field->offset;

        if (!write_signed(field, at, out))
            write_field(field, at, out);
    }
}

bool tl_list_next(struct tl_list *list, const struct tl_record *record, void *out)
{
    struct tl_reader r = tl_reader(list->raw);

    if (list->count == 0)
        return false;
    memset(out, 0, record->size);
    tl_record_read(record, out, &r);
    TL_CHECK(!r.bad);
    list->raw = tl_bytes(r.at, (size_t)(r.end - r.at));
    list->count--;
    return true;
}

void tl_list_add(struct tl_list *list, struct tl_buf *buf, const struct tl_record *record,
                 const void *element)
{
    if (list->count == 0)
        list->raw = tl_bytes(buf->ptr + buf->len, 0);
    tl_record_write(record, element, buf);
    list->raw.len = (size_t)(buf->ptr + buf->len - list->raw.ptr);
    list->count++;
}

const struct tl_field *tl_record_field(const struct tl_record *record, struct tl_bytes name)
{
    for (size_t i = 0; i < record->count; i++) {
        if (tl_bytes_eq(tl_bytes_str(record->fields[i].name), name))
            return &record->fields[i];
    }
    return NULL;
}

bool tl_record_has(const struct tl_record *record, const char *field, uint32_t rules)
{
    const struct tl_field *found = tl_record_field(record, tl_bytes_str(field));

    return found != NULL && found < record->fields + tl_record_count(record, rules);
}

const char *tl_name_of(const struct tl_names *names, uint64_t value)
{
    return value < names->count ? names->at[value] : NULL;
}

bool tl_name_find(const struct tl_names *names, struct tl_bytes word, uint8_t *value)
{
    TL_CHECK(names->count <= UINT8_MAX + 1u);
    for (size_t i = 0; i < names->count; i++) {
        if (names->at[i] != NULL && tl_bytes_eq(tl_bytes_str(names->at[i]), word)) {
            *value = (uint8_t)i;
            return true;
        }
    }
    return false;
}

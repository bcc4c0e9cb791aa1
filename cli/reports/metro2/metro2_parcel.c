/* Checks single Metro 2 records, stores them, and puts a stored file together again. */
#include "metro2_parcel.h"

#include "base/mem.h"

#include "tl/basics.h"
#include "tl/file.h"
#include "tl/hash.h"

void tl_metro2_hash(struct tl_hash *out, const struct tl_hash *salt, struct tl_bytes record)
{
    struct tl_hasher hasher;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(salt->b, sizeof salt->b));
    tl_hasher_put(&hasher, record);
    tl_hasher_done(&hasher, out);
}

/* ---- one record ---- */

static enum tl_metro2_form form_of(struct tl_bytes bytes)
{
    if (bytes.ptr[2] == 0 && bytes.ptr[3] == 0)
        return TL_METRO2_PACKED;
    return bytes.ptr[bytes.len - 1u] == '\n' ? TL_METRO2_LINES : TL_METRO2_BLOCKS;
}

static bool is_printable(const uint8_t *segment, enum tl_metro2_kind kind)
{
    for (uint32_t i = 4; i < tl_metro2_length(kind); i++)
        if (segment[i] < ' ' || segment[i] > '~')
            return false;
    return true;
}

/* The reader forgives much that a bureau's own system may not, such as a wrong length.  Another
 * member sent the record, so it must be what writing it anew would give. */
bool tl_metro2_parse(struct tl_metro2_parsed *out, struct tl_bytes bytes, enum tl_metro2_kind kind)
{
    struct tl_metro2_record *record = &out->record;
    uint8_t room[TL_METRO2_RECORD_MAX + 16u];
    struct tl_buf again = tl_buf(room, sizeof room);
    size_t used = 0;
    bool same;

    if (bytes.len < TL_METRO2_PACKED_BYTES || bytes.len > TL_METRO2_RECORD_MAX)
        return false;
    out->reader = (struct tl_metro2_reader){.form = form_of(bytes)};
    if (tl_metro2_read(&out->reader, bytes, true, &used, record) != TL_OK || record->kind != kind ||
        !is_printable(record->first, kind))
        return false;
    for (uint32_t i = 0; i < record->count; i++)
        if (!is_printable(record->behind[i].ptr, record->behind[i].kind))
            return false;
    tl_metro2_seal(record, out->reader.form);
    record->ending = out->reader.form == TL_METRO2_LINES ? TL_METRO2_END_LF : TL_METRO2_END_NONE;
    tl_metro2_write(&again, record, out->reader.form);
    same = !again.full && tl_bytes_eq(tl_buf_bytes(&again), bytes);
    tl_wipe(room, again.len);
    return same;
}

/* ---- its people ---- */

/* Zeros stand for a number or a day that is not known. */
static struct tl_bytes digits_of(const uint8_t *segment, enum tl_metro2_field field)
{
    uint64_t value = 0;

    return tl_metro2_number(segment, field, &value) && value != 0 ? tl_metro2_text(segment, field)
                                                                  : TL_BYTES_NONE;
}

#define CONSUMER(segment, KIND)                                                                    \
    ((struct tl_metro2_consumer){tl_metro2_trimmed(segment, TL_METRO2_##KIND##_SURNAME),           \
                                 tl_metro2_trimmed(segment, TL_METRO2_##KIND##_FIRST_NAME),        \
                                 tl_metro2_trimmed(segment, TL_METRO2_##KIND##_MIDDLE_NAME),       \
                                 digits_of(segment, TL_METRO2_##KIND##_DATE_BIRTH),                \
                                 digits_of(segment, TL_METRO2_##KIND##_SOCIAL_SECURITY_NUMBER)})

bool tl_metro2_consumer(const struct tl_metro2_record *record, uint32_t nth,
                        struct tl_metro2_consumer *out)
{
    if (nth == 0) {
        *out = CONSUMER(record->first, BASE);
        return true;
    }
    for (uint32_t i = 0; i < record->count; i++) {
        const struct tl_metro2_segment *behind = &record->behind[i];

        if ((behind->kind != TL_METRO2_J1 && behind->kind != TL_METRO2_J2) || --nth > 0)
            continue;
        *out = behind->kind == TL_METRO2_J1 ? CONSUMER(behind->ptr, J1) : CONSUMER(behind->ptr, J2);
        return true;
    }
    return false;
}

/* ---- storing ---- */

static void term_put(struct tl_records *records, const struct tl_stored_file *file,
                     const struct tl_id *id, struct tl_stored_term term)
{
    if (term.text.len > 0)
        tl_stored_term_put(records, term, id, file->furnisher);
}

void tl_metro2_store(struct tl_records *records, const struct tl_stored_file *file, int64_t place,
                     const struct tl_stored_record *stored, const struct tl_metro2_record *record)
{
    const struct tl_id *id = &stored->case_id;
    struct tl_metro2_consumer person;

    tl_stored_record_put(records, &file->id, place, stored);
    term_put(
        records, file, id,
        (struct tl_stored_term){
            "account", tl_metro2_trimmed(record->first, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER)});
    for (uint32_t i = 0; i < record->count; i++)
        if (record->behind[i].kind == TL_METRO2_L1)
            term_put(records, file, id,
                     (struct tl_stored_term){
                         "account", tl_metro2_trimmed(record->behind[i].ptr,
                                                      TL_METRO2_L1_NEW_CONSUMER_ACCOUNT_NUMBER)});
    /* A furnisher finds its people among its debts, and only for as long as it has them. */
    for (uint32_t i = 0; !file->own && tl_metro2_consumer(record, i, &person); i++) {
        term_put(records, file, id, (struct tl_stored_term){"born", person.born});
        term_put(records, file, id, (struct tl_stored_term){"ssn", person.ssn});
    }
}

/* ---- a whole file ---- */

static void source_write(FILE *sources, uint64_t number, const struct tl_stored_record *stored)
{
    char hash[2u * TL_HASH_BYTES + 1u];
    char salt[2u * TL_HASH_BYTES + 1u];

    tl_hex(hash, tl_bytes(stored->hash.b, TL_HASH_BYTES));
    tl_hex(salt, tl_bytes(stored->salt.b, TL_HASH_BYTES));
    (void)fprintf(sources, "%" PRIu64 ",%s,%s,%" PRId64 ",%s\n", number,
                  TL_ID_TEXT(&stored->case_id), hash, stored->leaf, salt);
}

enum tl_status tl_metro2_stored_write(struct tl_records *records, const struct tl_stored_file *file,
                                      FILE *to, FILE *sources, struct tl_why *why)
{
    struct tl_metro2_parsed *parsed = tl_mem_new(1, sizeof *parsed);
    struct tl_metro2_totals totals = {};
    uint8_t room[TL_METRO2_MAIN_BYTES + 16u];
    struct tl_buf trailer = tl_buf(room, sizeof room);
    uint64_t number = 1;
    bool whole =
        tl_metro2_parse(parsed, tl_bytes(file->header, file->header_bytes), TL_METRO2_HEADER);
    const enum tl_metro2_form form = parsed->reader.form;

    if (whole)
        tl_metro2_count(&totals, &parsed->record);
    (void)fwrite(file->header, 1, file->header_bytes, to);
    if (sources != NULL)
        (void)fputs("record,case,record_hash,leaf,salt\n", sources);
    TL_RECORDS_OF_FILE (stored, records, &file->id) {
        whole =
            whole && tl_metro2_parse(parsed, tl_bytes(stored->bytes, stored->len), TL_METRO2_BASE);
        if (!whole)
            break;
        tl_metro2_count(&totals, &parsed->record);
        (void)fwrite(stored->bytes, 1, stored->len, to);
        if (sources != NULL)
            source_write(sources, ++number, stored);
    }
    if (whole) {
        tl_metro2_trailer(&parsed->record, &totals, form);
        parsed->record.ending = form == TL_METRO2_LINES ? TL_METRO2_END_LF : TL_METRO2_END_NONE;
        tl_metro2_write(&trailer, &parsed->record, form);
        (void)fwrite(room, 1, trailer.len, to);
    }
    tl_mem_free_wiped(parsed, sizeof *parsed);
    return whole ? tl_db_status(records->db, why)
                 : tl_why_set(why, TL_ERR_CORRUPT,
                              "the file is damaged; ask its furnisher to send it again");
}

/* Every record of the wire: what is written reads back, as we and as msgpack-c
 * see it; what is read could only have been written one way; and the bytes are
 * the bytes they were yesterday (wire.lock). */
#include "tl/entry.h"
#include "tl/hash.h"

#include "gen.h"
#include "shared.h"
#include "wire.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <msgpack.h>

#define ROUNDS      300u
#define LOCK_ROUNDS 1000u
#define STRUCT_MAX  4096u

static uint8_t arena_memory[1u << 23];
static uint8_t encoded[1u << 18];
static uint8_t again[1u << 18];
static alignas(16) uint8_t value[STRUCT_MAX];

static struct tl_bytes encode(const struct tl_record *record, const void *in, uint8_t *out)
{
    struct tl_buf buf = tl_buf(out, sizeof encoded);

    tl_record_write(record, in, &buf);
    assert_false(buf.full);
    return tl_buf_bytes(&buf);
}

static struct tl_bytes random_record(struct gen *gen, const struct tl_record *record)
{
    struct tl_arena arena;

    assert_true(record->size <= sizeof value);
    tl_arena_init(&arena, arena_memory, sizeof arena_memory);
    gen_record(gen, record, value, &arena);
    return encode(record, value, encoded);
}

static void assert_reads_back(const struct tl_record *record, struct tl_bytes bytes)
{
    enum tl_status status = tl_record_decode(record, value, bytes);

    if (status != TL_OK)
        fail_msg("%s: %s", record->name, tl_status_text(status));
    if (!tl_bytes_eq(encode(record, value, again), bytes))
        fail_msg("%s: reads back as something else", record->name);
}

/* msgpack-c understands our bytes and, packing them again, writes the same. */
static void assert_oracle_agrees(const struct tl_record *record, struct tl_bytes bytes)
{
    msgpack_unpacked unpacked;
    msgpack_sbuffer packed;
    msgpack_packer packer;
    size_t off = 0;

    msgpack_unpacked_init(&unpacked);
    msgpack_sbuffer_init(&packed);
    msgpack_packer_init(&packer, &packed, msgpack_sbuffer_write);
    if (msgpack_unpack_next(&unpacked, (const char *)bytes.ptr, bytes.len, &off) !=
            MSGPACK_UNPACK_SUCCESS ||
        off != bytes.len)
        fail_msg("%s: msgpack-c does not understand it", record->name);
    assert_int_equal(msgpack_pack_object(&packer, unpacked.data), 0);
    if (!tl_bytes_eq(tl_bytes(packed.data, packed.size), bytes))
        fail_msg("%s: msgpack-c writes it in another way", record->name);
    msgpack_sbuffer_destroy(&packed);
    msgpack_unpacked_destroy(&unpacked);
}

static void assert_no_prefix_reads(const struct tl_record *record, struct tl_bytes bytes)
{
    size_t step = bytes.len / 64 + 1;

    for (size_t len = 0; len < bytes.len; len += step)
        assert_int_equal(tl_record_decode(record, value, tl_bytes(bytes.ptr, len)),
                         TL_ERR_ENCODING);
    encoded[bytes.len] = 0;
    assert_int_equal(tl_record_decode(record, value, tl_bytes(bytes.ptr, bytes.len + 1)),
                     TL_ERR_ENCODING);
}

/* Damaged bytes are refused, or are the one spelling of another value. */
static void assert_damage_is_canonical(struct gen *gen, const struct tl_record *record,
                                       struct tl_bytes bytes)
{
    for (int i = 0; i < 20; i++) {
        size_t at = (size_t)gen_below(gen, bytes.len);
        uint8_t old = encoded[at];

        encoded[at] = (uint8_t)gen_u64(gen);
        if (tl_record_decode(record, value, bytes) == TL_OK &&
            !tl_bytes_eq(encode(record, value, again), bytes))
            fail_msg("%s: two spellings of one value", record->name);
        encoded[at] = old;
    }
}

static void test_round_trips(void **state)
{
    (void)state;
    for (size_t row = 0; row < wire_row_count; row++) {
        const struct tl_record *record = wire_rows[row].record;
        struct gen gen = gen_seed(row);

        for (uint32_t i = 0; record != NULL && i < ROUNDS; i++) {
            struct tl_bytes bytes = random_record(&gen, record);

            assert_reads_back(record, bytes);
            assert_oracle_agrees(record, bytes);
            assert_no_prefix_reads(record, bytes);
            assert_damage_is_canonical(&gen, record, bytes);
        }
    }
}

/* ---- unrolled records ---- */

static struct tl_record by_table(const struct tl_record *record)
{
    return (struct tl_record){record->name, record->fields, record->count,
                              record->size, NULL,           NULL};
}

static void assert_both_read(const struct tl_record *record, struct tl_bytes bytes)
{
    static alignas(16) uint8_t other[STRUCT_MAX];
    static uint8_t third[sizeof encoded];
    const struct tl_record table = by_table(record);

    assert_int_equal(tl_record_decode(record, value, bytes),
                     tl_record_decode(&table, other, bytes));
    assert_true(tl_bytes_eq(encode(&table, value, again), encode(record, other, third)));
}

static void assert_both_write(const struct tl_record *record, size_t cap)
{
    const struct tl_record table = by_table(record);
    struct tl_buf ours = tl_buf(test_malloc(cap + 1u), cap);
    struct tl_buf theirs = tl_buf(again, cap);

    ours.ptr[cap] = 0x55;
    tl_record_write(record, value, &ours);
    tl_record_write(&table, value, &theirs);
    assert_int_equal(ours.full, theirs.full);
    assert_int_equal(ours.len, theirs.len);
    assert_memory_equal(ours.ptr, again, ours.len);
    assert_int_equal(ours.ptr[cap], 0x55);
    test_free(ours.ptr);
}

/* Chance hardly ever gives the date that nobody stated, or one at the edge of the usual ones. */
static struct tl_bytes with_unstated_dates(struct gen *gen, const struct tl_record *record)
{
    const struct tl_record table = by_table(record);
    static const int32_t dates[] = {INT32_MIN, INT32_MIN, -1, 0, 255, 256, 20758, 65535, 65536};

    (void)random_record(gen, &table);
    for (size_t i = 0; i < record->count; i++) {
        const struct tl_field *field = &record->fields[i];

        if (gen_below(gen, 2) == 0)
            continue;
        if (field->kind == TL_FIELD_I32)
            memcpy(value + field->offset, &dates[gen_below(gen, sizeof dates / sizeof dates[0])],
                   sizeof dates[0]);
        if ((field->kind == TL_FIELD_U8 && field->max >= UINT8_MAX) ||
            (field->kind == TL_FIELD_U64 && field->max == UINT64_MAX))
            memset(value + field->offset, 0xff, field->kind == TL_FIELD_U8 ? 1 : 8);
    }
    return encode(&table, value, encoded);
}

static void test_unrolled_records_agree_with_their_tables(void **state)
{
    static const uint8_t usual[] = {0x00, 0x01, 0x7f, 0x80, 0x90, 0xc2,
                                    0xc3, 0xcc, 0xcd, 0xcf, 0xd2, 0xff};
    uint32_t records = 0;

    (void)state;
    for (size_t row = 0; row < wire_row_count; row++) {
        const struct tl_record *record = wire_rows[row].record;
        struct gen gen = gen_seed(row);

        if (record == NULL || record->read_all == NULL)
            continue;
        records++;
        for (uint32_t i = 0; i < 1200; i++) {
            const struct tl_bytes bytes = with_unstated_dates(&gen, record);

            assert_both_write(record, (size_t)gen_below(&gen, bytes.len));
            assert_both_write(record, bytes.len);
            assert_both_read(record, bytes);
            encoded[gen_below(&gen, bytes.len)] = usual[i % sizeof usual];
            assert_both_read(record, bytes);
        }
    }
    assert_int_equal(records, 4);
}

/* ---- wire.lock ---- */

static uint64_t name_seed(const char *name)
{
    struct tl_hash hash;

    tl_hash_plain(&hash, tl_bytes_str(name));
    return tl_get_u64be(hash.b);
}

/* The newest rules that a ledger of a release names: its fields never change again.  Raised, with
 * TALLY_BLESS=1, by who releases. */
#define STORED_RULES   17u
#define RULES_OF_0_1_0 13u

/* The largest value or length of a field before rules 16 widened parties and what holds them. */
static uint64_t released_max(const struct tl_record *record, const struct tl_field *field)
{
    static const char nobody_too[] =
        " answerer asked_by located_by direct_by handed_to told collector ";
    char name[80];

    (void)snprintf(name, sizeof name, " %s ", field->name);
    if (strcmp(record->name, "tl_known_change") == 0 && strcmp(name, " field ") == 0)
        return 40; /* rules 18 follow one more field of a case */
    if ((strcmp(record->name, "tl_case_receipt") == 0 && strcmp(name, " claim ") == 0) ||
        (strcmp(record->name, "tl_statement_line") == 0 && strcmp(name, " kind ") == 0))
        return 4; /* rules 18 have one more word for each */
    if (field->kind == TL_FIELD_U32 && field->max == TL_PARTY_LAST)
        return strstr(nobody_too, name) != NULL || strncmp(record->name, "tl_body_", 8) == 0 ||
                       strcmp(record->name, "tl_scan_query") == 0
                   ? UINT8_MAX
                   : TL_MEMBERS_MAX - 1u;
    return strcmp(record->name, "tl_account") == 0 && strcmp(name, " member ") == 0
               ? TL_MEMBERS_MAX - 1u
               : field->max;
}

/* Copies of a record and those in its lists, which draw only values that released rules had. */
struct narrowing {
    struct tl_record record[64];
    struct tl_field field[1024];
    size_t records;
    size_t fields;
};

/* NOLINTNEXTLINE(misc-no-recursion): as deep as records nest */
static struct tl_record *narrowed(struct narrowing *room, const struct tl_record *record)
{
    struct tl_record *copy = &room->record[room->records++];
    struct tl_field *fields = &room->field[room->fields];

    room->fields += record->count;
    assert_true(room->records <= 64 && room->fields <= 1024);
    *copy = by_table(record);
    copy->fields = fields;
    copy->count = tl_record_count(record, STORED_RULES);
    for (size_t i = 0; i < record->count; i++) {
        fields[i] = record->fields[i];
        fields[i].max = released_max(record, &fields[i]);
        if (fields[i].kind == TL_FIELD_LIST)
            fields[i].aux = narrowed(room, fields[i].aux);
    }
    return copy;
}

/* Of the fields it has under `rules`. */
static void digest(const struct tl_record *record, uint32_t rules, char hex[2 * TL_HASH_BYTES + 1])
{
    static struct narrowing room;
    struct tl_record released;
    struct gen gen = gen_seed(name_seed(record->name));
    struct tl_hasher hasher;
    struct tl_hash hash;

    room.records = room.fields = 0;
    released = *narrowed(&room, record);
    released.count = tl_record_count(record, rules);
    tl_hasher_init(&hasher);
    for (uint32_t i = 0; i < LOCK_ROUNDS; i++) {
        struct tl_bytes bytes = random_record(&gen, &released);

        tl_hasher_u64(&hasher, bytes.len);
        tl_hasher_put(&hasher, bytes);
    }
    tl_hasher_done(&hasher, &hash);
    tl_hex(hex, tl_bytes(hash.b, sizeof hash.b));
}

static void lock_path(const char *name, char *out, size_t cap)
{
    const char *source = getenv("TALLY_SOURCE");
    int len = snprintf(out, cap, "%s/tests/ledger/%s", source == NULL ? "." : source, name);

    assert_true(len > 0 && (size_t)len < cap);
}

/* What the lock must say today. */
static size_t lock_text(uint32_t rules, char *out, size_t cap)
{
    size_t len = 0;

    for (size_t row = 0; row < wire_row_count; row++) {
        const struct tl_record *record = wire_rows[row].record;
        char hex[2 * TL_HASH_BYTES + 1];
        int added;

        if (record == NULL)
            continue;
        digest(record, rules, hex);
        added = snprintf(out + len, cap - len, "%s %s\n", hex, record->name);
        assert_true(added > 0 && (size_t)added < cap - len);
        len += (size_t)added;
    }
    return len;
}

static void bless(const char *path, const char *text)
{
    FILE *file = fopen(path, "w");

    assert_non_null(file);
    assert_true(fputs(text, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

/* Prints the records whose line is not in the lock. */
static void print_changes(char *now, const char *locked)
{
    for (char *line = strtok(now, "\n"); line != NULL; line = strtok(NULL, "\n")) {
        if (strstr(locked, line) == NULL)
            print_error("changed on the wire: %s\n", strchr(line, ' ') + 1);
    }
}

static void test_wire_lock(void **state)
{
    static char now[65536];
    char path[4096];
    size_t len;
    char *locked;

    (void)state;
    lock_path("wire.lock", path, sizeof path);
    (void)lock_text(STORED_RULES, now, sizeof now);
    if (getenv("TALLY_BLESS") != NULL)
        bless(path, now);
    locked = test_read_file(path, &len);
    assert_non_null(locked);
    if (strcmp(now, locked) != 0) {
        print_changes(now, locked);
        fail_msg("the wire is not what tests/ledger/wire.lock says; if that is meant, run the "
                 "same test with TALLY_BLESS=1 and commit the new lock by itself");
    }
    free(locked);
}

/* What programs of 0.1.0 read and write with others', or find on their disk.  Their readers are
 * strict, so nothing of it ever changes, blessed or not: what is new is a new message, a new method
 * or a new record.  tl_request is not among them, since every new method is one of its values. */
static void test_what_released_programs_exchange(void **state)
{
    static char now[65536];
    char path[4096];
    size_t len;
    char *released;
    uint32_t records = 0;

    (void)state;
    lock_path("wire.0.1.0", path, sizeof path);
    (void)lock_text(RULES_OF_0_1_0, now, sizeof now);
    released = test_read_file(path, &len);
    assert_non_null(released);
    for (char *line = strtok(released, "\n"); line != NULL; line = strtok(NULL, "\n"), records++) {
        if (strstr(now, line) == NULL)
            fail_msg("%s changed, and programs of 0.1.0 no longer understand it",
                     strchr(line, ' ') + 1);
    }
    assert_true(records > 70);
    free(released);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_round_trips),
        cmocka_unit_test(test_unrolled_records_agree_with_their_tables),
        cmocka_unit_test(test_wire_lock),
        cmocka_unit_test(test_what_released_programs_exchange),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

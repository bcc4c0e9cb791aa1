/* The second opinion: it agrees with the first on what is right, and no byte of a
 * receipt, a checkpoint or an export can be changed without its noticing. */
#define _GNU_SOURCE /* memmem */
int tally_verify_main(int argc, char **argv);
#define main tally_verify_main
#include "tally-verify.c" /* NOLINT(bugprone-suspicious-include): its functions are all static */
#undef main

#include "base/currency.h"
#include "case_world.h"
#include "cases/tradeline_proof.h"
#include "chain_world.h"
#include "receipt/prove.h"
#include "shared.h"
#include "turns.h"

#include "tl/case.h"
#include "tl/export.h"
#include "tl/file.h"
#include "tl/hash.h"
#include "tl/inclusion.h"
#include "tl/keys.h"
#include "tl/law.h"
#include "tl/loss.h"
#include "tl/note.h"
#include "tl/receipt.h"
#include "tl/trail.h"

#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#define EXPORT_CAP    ((size_t)128 << 10)
#define TEXT(dossier) ((char *)(uintptr_t)(dossier).page.ptr)
#define TURNED        "paid \xe2\x80\xae 0005"
#define DECOY         "data:application/octet-stream;base64,AAAA"

static struct world world;
static struct node node;
static struct case_world cases; /* a ledger of its own, with the real contract */
static struct case_world eras;  /* another, through three epochs */
static uint8_t export_bytes[EXPORT_CAP];
static size_t export_len;
static uint8_t eras_export[EXPORT_CAP];
static size_t eras_export_len;

/* ---- a small ledger ---- */

static enum tl_status append(void *host, struct tl_bytes bytes)
{
    (void)host;
    assert_true(export_len + bytes.len <= EXPORT_CAP);
    memcpy(export_bytes + export_len, bytes.ptr, bytes.len);
    export_len += bytes.len;
    return TL_OK;
}

/* One end of an epoch has a certificate of its own, one that of a repetition. */
static void make_eras(struct tl_buf *scratch)
{
    const struct tl_export_sink sink = {append, NULL};

    case_world_init(&eras, 4, (size_t)16 << 20);
    case_world_life(&eras, 1);
    case_world_next_epoch(&eras, false);
    case_world_life(&eras, 2);
    case_world_next_epoch(&eras, true);
    case_world_life(&eras, 3);
    assert_int_equal(tl_export_write(eras.chain, eras.consortium.file, &sink, scratch), TL_OK);
    memcpy(eras_export, export_bytes, export_len);
    eras_export_len = export_len;
    export_len = 0;
}

/* Block 1 with its own certificate; 2 and 3, a view skipped, final through 3. */
static int make_ledger(void **state)
{
    const struct tl_export_sink sink = {append, NULL};
    size_t cap = (size_t)2 << 20;
    void *memory = malloc(cap);
    struct tl_buf scratch = tl_buf(memory, cap);
    uint8_t bytes[4096];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_list envelopes = {0};
    struct tl_hash second;
    struct tl_hash third;
    struct tl_body_payment decoy = {.amount_minor = 100, .payment = tl_bytes_str("p2")};

    (void)state;
    assert_true(sodium_init() >= 0);
    make_eras(&scratch);
    world_init(&world);
    node_init(&node, &world);
    (void)next_block(&node, 1, "aa Bb", &second);
    block_final(&node, &second);
    (void)next_block(&node, 2, "Cc", &second);
    envelope_add(&world, &envelopes, &buf, 2, 1, "Dd ee Ff");
    (void)block_make(&node, &second, 2, 4, envelopes, &third);
    block_final(&node, &third);
    tl_chain_durable(node.chain, 3);
    assert_int_equal(tl_export_write(node.chain, world.genesis_file, &sink, &scratch), TL_OK);
    free(memory);
    case_world_init(&cases, 8, (size_t)16 << 20);
    for (uint32_t i = 1; i <= 20; i++)
        case_world_life(&cases, i);
    case_world_add(&cases, TL_ENTRY_PAYMENT, 20, 11050, DECOY, &decoy);
    case_world_add(&cases, TL_ENTRY_PAYMENT, 20, 11050, TURNED, &decoy);
    case_world_block(&cases, CW_CREDITOR);
    return 0;
}

static int drop_ledger(void **state)
{
    (void)state;
    case_world_fini(&cases);
    case_world_fini(&eras);
    node_fini(&node);
    return 0;
}

/* ---- asking for the second opinion ---- */

enum subject {
    A_RECEIPT,
    A_CASE_RECEIPT,
    A_DOSSIER,
    A_PROMISE,
    A_BREACH,
    A_CHECKPOINT,
    A_STRICT_CHECKPOINT,
    AN_EXPORT,
    A_PINNED_EXPORT,
    A_FOREIGN_EXPORT,
    AN_EXPORT_OF_ERAS,
    A_RECEIPT_OF_ERAS
};

enum whose { WORLD, CASES, ERAS, LEDGERS };

/* What each is verified by, and the genesis file that is trusted. */
static const struct {
    void (*verify)(struct view file, struct genesis *g);
    enum whose of;
    bool walks;  /* changes the genesis on its way through the epochs */
    bool strict; /* as --strict */
} subjects[] = {[A_RECEIPT] = {verify_receipt, WORLD, false, false},
                [A_CASE_RECEIPT] = {verify_receipt, CASES, false, false},
                [A_DOSSIER] = {verify_dossier, CASES, false, false},
                [A_PROMISE] = {verify_promise, WORLD, false, false},
                [A_BREACH] = {verify_breach, WORLD, false, false},
                [A_CHECKPOINT] = {verify_checkpoint, WORLD, false, false},
                [A_STRICT_CHECKPOINT] = {verify_checkpoint, WORLD, false, true},
                [AN_EXPORT] = {verify_export, LEDGERS, true, false},
                [A_PINNED_EXPORT] = {verify_export, WORLD, true, false},
                [A_FOREIGN_EXPORT] = {verify_export, CASES, true, false},
                [AN_EXPORT_OF_ERAS] = {verify_export, ERAS, true, false},
                [A_RECEIPT_OF_ERAS] = {verify_receipt, ERAS, true, false}};

/* Read once: they are the same for each of many changed bytes. */
static struct genesis kept[LEDGERS];

static void read_kept(void)
{
    const struct tl_bytes files[LEDGERS] = {[WORLD] = world.genesis_file,
                                            [CASES] = cases.consortium.file,
                                            [ERAS] = eras.consortium.file};

    for (size_t i = 0; i < LEDGERS; i++)
        read_genesis(&kept[i], (struct view){files[i].ptr, files[i].len}, 0);
}

static void perform_on(enum subject subject, const void *at, size_t len)
{
    static struct genesis walked;
    enum whose of = subjects[subject].of;
    struct genesis *g = &walked;

    call.strict = subjects[subject].strict;
    if (kept[0].count == 0)
        read_kept();
    if (of == LEDGERS)
        walked.count = 0;
    else if (subjects[subject].walks)
        walked = kept[of];
    else
        g = &kept[of];
    subjects[subject].verify((struct view){at, len}, g);
}

/* The program's exit code; the sentence is in run.text. */
static int opinion(enum subject subject, const void *bytes, size_t len)
{
    run.where[0] = '\0';
    if (setjmp(run.back) != 0)
        return run.code;
    perform_on(subject, bytes, len);
    return 0;
}

static void assert_valid(enum subject subject, const void *bytes, size_t len)
{
    int code = opinion(subject, bytes, len);

    if (code != 0)
        fail_msg("refused with %d: %s", code, run.text);
}

static void assert_refused(enum subject subject, const void *bytes, size_t len, const char *text)
{
    assert_int_equal(opinion(subject, bytes, len), EXIT_DOES_NOT_HOLD);
    assert_string_equal(run.text, text);
}

/* Every byte changed, every shorter and one longer file. */
static void assert_no_byte_is_free(enum subject subject, uint8_t *bytes, size_t len)
{
    struct turns turns = tl_turns(23);

    for (size_t i = turns.first; i < len; i += turns.step) {
        bytes[i] ^= (uint8_t)(1u << i % 8);
        if (opinion(subject, bytes, len) != EXIT_DOES_NOT_HOLD)
            fail_msg("byte %zu of %zu may be changed", i, len);
        assert_true(strlen(run.text) > 12);
        bytes[i] ^= (uint8_t)(1u << i % 8);
    }
    for (size_t cut = turns.first; cut < len; cut += 3 * turns.step)
        assert_int_equal(opinion(subject, bytes, cut), EXIT_DOES_NOT_HOLD);
}

/* ---- receipts ---- */

static void receipts_of_entries_and_decisions(void **state)
{
    static uint8_t bytes[TL_RECEIPT_BYTES_MAX + 1];

    (void)state;
    for (uint64_t leaf = 0; leaf < 10; leaf++) {
        struct tl_buf buf = tl_buf(bytes, TL_RECEIPT_BYTES_MAX);

        assert_int_equal(tl_receipt_make(node.chain, leaf, &buf), TL_OK);
        assert_valid(A_RECEIPT, bytes, buf.len);
        bytes[buf.len] = 0;
        assert_int_equal(opinion(A_RECEIPT, bytes, buf.len + 1), EXIT_DOES_NOT_HOLD);
    }
}

static void no_byte_of_a_receipt_is_free(void **state)
{
    static uint8_t bytes[TL_RECEIPT_BYTES_MAX];

    (void)state;
    for (uint64_t leaf = 1; leaf <= 2; leaf++) { /* an entry and its decision */
        struct tl_buf buf = tl_buf(bytes, sizeof bytes);

        assert_int_equal(tl_receipt_make(node.chain, leaf, &buf), TL_OK);
        assert_no_byte_is_free(A_RECEIPT, bytes, buf.len);
    }
}

/* Bytes that mean the same but are not the ones a writer makes. */
static void other_spellings_are_refused(void **state)
{
    static uint8_t bytes[TL_RECEIPT_BYTES_MAX];
    struct tl_buf buf = tl_buf(bytes + 2, sizeof bytes - 2);

    (void)state;
    assert_int_equal(tl_receipt_make(node.chain, 0, &buf), TL_OK);
    assert_int_equal(bytes[2], 0x97); /* seven fields */
    bytes[0] = 0xdc;
    bytes[1] = 0;
    bytes[2] = 7;
    assert_refused(A_RECEIPT, bytes, buf.len + 2, "the receipt is not in canonical form");
}

/* ---- about a case ---- */

#define ROOM ((size_t)2 << 20)

static struct tl_buf claim_made(enum tl_claim claim, uint16_t absent, uint32_t case_no)
{
    static uint8_t memory[2 * ROOM];
    struct tl_case_question question = {claim, absent, case_world_id(case_no), NULL};
    struct tl_buf scratch = tl_buf(memory, ROOM);
    struct tl_buf out = tl_buf(memory + ROOM, ROOM);

    assert_int_equal(tl_case_receipt_make(cases.chain, &question, &scratch, &out), TL_OK);
    return out;
}

static void no_byte_of_a_claim_is_free(void **state)
{
    static const struct {
        enum tl_claim claim;
        uint16_t absent;
        uint32_t case_no;
    } kinds[] = {{TL_CLAIM_STATE, 0, 7},   {TL_CLAIM_STATE, 0, 999},
                 {TL_CLAIM_CUSTODY, 0, 7}, {TL_CLAIM_ABSENCE, TL_ENTRY_FURNISHED, 7},
                 {TL_CLAIM_DOSSIER, 0, 7}, {TL_CLAIM_ABSENCE, TL_ENTRY_PAYMENT, 999}};

    (void)state;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        struct tl_buf made = claim_made(kinds[i].claim, kinds[i].absent, kinds[i].case_no);

        assert_valid(A_CASE_RECEIPT, made.ptr, made.len);
        assert_no_byte_is_free(A_CASE_RECEIPT, made.ptr, made.len);
    }
}

/* The row of a field in docs/reference/records.md's table of tl_case, which is made of the records.
 */
static bool is_at(const char *format, const char *name, int place)
{
    char row[80];
    const char *table = strstr(format, "\n#### tl_case\n");
    const char *end = strstr(table + 1, "\n#### ");
    const char *at;

    (void)snprintf(row, sizeof row, "\n| %d | %s | ", place, name);
    at = strstr(table, row);
    return at != NULL && at < end;
}

static void the_record_is_read_where_its_fields_are(void **state)
{
#define ROW(name, place) {#name, place},
    static const struct {
        const char *name;
        int place;
    } rows[] = {CASE_FIELDS(ROW)};
    struct tl_file_bytes format;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(tl_file_read(TL_TEST_RECORDS, 1u << 20, &format, &why), TL_OK);
    assert_non_null(strstr(format.text, "\n#### tl_case\n"));
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (!is_at(format.text, rows[i].name, rows[i].place))
            fail_msg("%s is not field %d of tl_case", rows[i].name, rows[i].place);
    assert_false(is_at(format.text, "holder", 2));
    tl_file_bytes_free(&format);
}

/* What both opinions say of one record: the same debt, held by the same member. */
static void both_read_one_record_alike(void **state)
{
    const struct tl_id id = case_world_id(7);
    struct tl_buf made = claim_made(TL_CLAIM_STATE, 0, 7);
    struct tl_case_facts facts;
    struct claim claim = {.id = {id.b, sizeof id.b}};
    const char *why = "";
    uint8_t longer[1u << 16];

    (void)state;
    assert_int_equal(tl_case_receipt_verify(&facts, tl_buf_bytes(&made), &cases.consortium.genesis,
                                            &cases.consortium.chain_id, &why),
                     TL_OK);
    read_case(&claim, (struct view){facts.state.value.ptr, facts.state.value.len});
    assert_int_equal(claim.owed_minor, 27300);
    assert_int_equal(claim.owed_minor, tl_case_balance(&facts.c));
    assert_int_equal(claim.holder, facts.c.holder);
    assert_int_equal(claim.leaves, facts.c.leaves);
    /* Rules to come append two fields. */
    assert_int_equal(facts.state.value.ptr[0], 0xdc);
    assert_true(facts.state.value.len + 2u <= sizeof longer);
    memcpy(longer, facts.state.value.ptr, facts.state.value.len);
    longer[2] = (uint8_t)(longer[2] + 2u);
    longer[facts.state.value.len] = 0x7f;
    longer[facts.state.value.len + 1u] = 0x90;
    claim = (struct claim){.id = {id.b, sizeof id.b}};
    read_case(&claim, (struct view){longer, facts.state.value.len + 2u});
    assert_int_equal(claim.owed_minor, 27300);
    assert_int_equal(claim.leaves, facts.c.leaves);
}

/* The same bytes with a check that matches: what is inside must still hold. */
static void a_resealed_claim_is_held_to_its_proofs(void **state)
{
    struct tl_buf made = claim_made(TL_CLAIM_DOSSIER, 0, 7);
    size_t end = made.len - 32;
    uint8_t *copy = malloc(made.len);
    const struct turns turns = tl_turns(23);

    (void)state;
    for (size_t i = turns.first; i < end; i += turns.step) {
        struct tl_hash check;

        memcpy(copy, made.ptr, made.len);
        copy[i] ^= 0x04;
        tl_hash_domain(&check, "tallystick/casereceipt/v1", tl_bytes(copy, end));
        memcpy(copy + end, check.b, 32);
        if (opinion(A_CASE_RECEIPT, copy, made.len) != EXIT_DOES_NOT_HOLD)
            fail_msg("byte %zu of %zu may be forged", i, made.len);
    }
    free(copy);
}

/* A decision is no entry, but what is there is not absent. */
static void what_the_contract_decided_is_not_absent(void **state)
{
    struct tl_buf made = claim_made(TL_CLAIM_ABSENCE, TL_ENTRY_FURNISHED, 7);
    const uint8_t was[] = {0xcd, TL_ENTRY_FURNISHED >> 8, TL_ENTRY_FURNISHED & 0xff};
    const uint8_t forged[] = {0xcd, TL_DECISION_ALLOCATION >> 8, TL_DECISION_ALLOCATION & 0xff};
    struct tl_hash check;

    (void)state;
    assert_memory_equal(made.ptr + 21, was, sizeof was);
    memcpy(made.ptr + 21, forged, sizeof forged);
    tl_hash_domain(&check, "tallystick/casereceipt/v1", tl_bytes(made.ptr, made.len - 32));
    memcpy(made.ptr + made.len - 32, check.b, 32);
    assert_refused(A_CASE_RECEIPT, made.ptr, made.len,
                   "the case has an entry of the type claimed absent");
}

/* Case 20 has an entry whose reference looks like the beginning of the evidence. */
static void no_text_of_the_ledger_is_taken_for_evidence(void **state)
{
    struct tl_genesis_file file = {.genesis = cases.consortium.genesis,
                                   .chain_id = cases.consortium.chain_id};
    struct tl_buf made = claim_made(TL_CLAIM_DOSSIER, 0, 20);
    struct tl_proven_dossier dossier;
    const char *why;

    (void)state;
    assert_int_equal(tl_dossier_make(&dossier, tl_buf_bytes(&made), &file, &why), TL_OK);
    assert_non_null(strstr(TEXT(dossier), DECOY));
    assert_valid(A_DOSSIER, TEXT(dossier), dossier.page.len);
    assert_null(strstr(TEXT(dossier), TURNED)); /* nor does text turn a line */
    tl_proven_dossier_free(&dossier);
}

/* ---- the page of a dossier ---- */

static bool is_a_date(const char *name)
{
    size_t len = strlen(name);

    return (len > 3 && strcmp(name + len - 3, "_on") == 0) || strcmp(name, "date") == 0;
}

static bool is_a_member(const char *name)
{
    return strcmp(name, "agency") == 0 || strcmp(name, "buyer") == 0 || strcmp(name, "member") == 0;
}

/* The second reader's list of words must be that of the record. */
static void hold_words(const char *record, const struct tl_field *field, const char *kind)
{
    char wanted[1024] = ",";
    size_t at = 1;
    size_t i = 0;

    for (unsigned value = 0; value < 256; value++) {
        const char *word = tl_name_of(field->aux, value);

        if (word != NULL)
            at += (size_t)snprintf(wanted + at, sizeof wanted - at, "%u %s,", value, word);
    }
    while (i < sizeof vocabulary / sizeof vocabulary[0] && strcmp(vocabulary[i].name, kind) != 0)
        i++;
    if (i == sizeof vocabulary / sizeof vocabulary[0] || strcmp(vocabulary[i].words, wanted) != 0)
        fail_msg("tally-verify.c, vocabulary: %s.%s reads {\"%s\", \"%s\"}", record, field->name,
                 kind, wanted);
}

/* One field as `bodies` has it; an enum keeps the name of its words. */
static size_t field_text(char *out, size_t room, const struct tl_record *record, size_t i,
                         const char *have)
{
    const struct tl_field *field = &record->fields[i];
    const char *kind = "";
    char words[48] = "";

    switch (field->kind) {
    case TL_FIELD_I32:
        kind = is_a_date(field->name) ? ":d" : "";
        break;
    case TL_FIELD_BOOL:
        kind = ":b";
        break;
    case TL_FIELD_STR:
        kind = ":t";
        break;
    case TL_FIELD_BIN:
        kind = ":y";
        break;
    case TL_FIELD_ENUM:
        (void)sscanf(have, "%*[^: ]%47[^ ]", words); /* discouraged: of a constant of ours */
        hold_words(record->name, field, words[0] == ':' ? words + 1 : "?");
        kind = words;
        break;
    case TL_FIELD_U8:
    case TL_FIELD_U16:
    case TL_FIELD_U32:
    case TL_FIELD_U64:
    case TL_FIELD_I64:
        kind = is_a_member(field->name) ? ":m" : "";
        break;
    case TL_FIELD_HASH:
        if (strcmp(field->name, "document") != 0)
            return (size_t)snprintf(out, room, "%s-", i == 0 ? "" : " ");
        kind = ":h";
        break;
    case TL_FIELD_ID:
    case TL_FIELD_KEY:
    case TL_FIELD_SIG:
    case TL_FIELD_RAW:
    case TL_FIELD_LIST:
        return (size_t)snprintf(out, room, "%s-", i == 0 ? "" : " ");
    }
    return (size_t)snprintf(out, room, "%s%s%s", i == 0 ? "" : " ", field->name, kind);
}

static void hold_body(const struct tl_record *record)
{
    const char *name = record->name + strlen("tl_body_");
    char wanted[1024] = "";
    const char *have;
    size_t at = 0;
    size_t b = 0;

    while (b < sizeof bodies / sizeof bodies[0] && strcmp(bodies[b].name, name) != 0)
        b++;
    have = b < sizeof bodies / sizeof bodies[0] ? bodies[b].fields : "";
    for (size_t i = 0; i < record->count; i++) {
        at += field_text(wanted + at, sizeof wanted - at, record, i, have);
        have += strcspn(have, " ");
        have += *have == ' ';
    }
    if (b == sizeof bodies / sizeof bodies[0] || strcmp(bodies[b].fields, wanted) != 0)
        fail_msg("tally-verify.c, bodies: {\"%s\", \"%s\"}", name, wanted);
}

/* A new type, field, word or title is told here, with the row that tally-verify.c needs. */
static void the_second_reader_knows_every_leaf_of_a_case(void **state)
{
#define CODE(name, code) {#name, code},
    static const struct {
        const char *name;
        uint16_t code;
    } codes[] = {TYPES(CODE)};
    const struct tl_type_info *info;

    (void)state;
    for (size_t i = 0; (info = tl_type_at(i)) != NULL; i++) {
        const char *title = tl_dossier_title(info->name);
        size_t t = 0;

        if (!info->about_case)
            continue;
        while (t < sizeof types / sizeof types[0] && types[t].code != info->code)
            t++;
        if (t == sizeof types / sizeof types[0] || strcmp(types[t].title, title) != 0 ||
            strcmp(types[t].body, info->body->name + strlen("tl_body_")) != 0)
            fail_msg("tally-verify.c, types: {%u, \"%s\", \"%s\"}", info->code,
                     info->body->name + strlen("tl_body_"), title);
        hold_body(info->body);
    }
    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++)
        assert_string_equal(tl_type_find(codes[i].code)->name, codes[i].name);
}

/* A body as rules had it before its last field came. */
static void a_shorter_body_is_read(void **state)
{
    static const uint8_t bytes[] = {0x92, 0xcd, 0x01, 0xf4, 0xa1, 'x'}; /* 500, "x" */
    static const struct type finding = {TYPE_ALERT, "finding", "An alert"};
    static const struct type longer = {TYPE_CHARGE, "charge", "A charge is added"};
    static const uint8_t first[] = {0x92, 0x02, 0x19}; /* bucket fee, 25 */
    struct event e = {.type = &finding, .body = {bytes, sizeof bytes}};

    (void)state;
    assert_int_equal(number_of(&e, "about"), 500);
    assert_true(named(value_of(&e, "why").bytes, "x"));
    e = (struct event){.type = &longer, .body = {first, sizeof first}};
    assert_int_equal(number_of(&e, "amount_minor"), 25);
    assert_int_equal(number_of(&e, "due_on"), 0);
    if (setjmp(run.back) == 0) {
        e = (struct event){.type = &finding, .body = {(const uint8_t *)"\x93\x01\xa0\x01", 4}};
        (void)number_of(&e, "why");
        fail_msg("a field of later rules is taken for known");
    }
    assert_int_equal(run.code, EXIT_FILE);
}

static void reseal(char *text, size_t len)
{
    char line[TL_DOSSIER_SEAL_BYTES + 1u];

    tl_dossier_seal(line, tl_bytes(text, len - TL_DOSSIER_SEAL_BYTES));
    memcpy(text + len - TL_DOSSIER_SEAL_BYTES, line, TL_DOSSIER_SEAL_BYTES);
}

/* tally-verify's exit code for a page of any ledger. */
static int opinion_of_page(const char *text, size_t len, struct tl_bytes genesis)
{
    static struct genesis read;
    static struct view files[2]; /* static, so that longjmp leaves them alone */

    files[0] = (struct view){genesis.ptr, genesis.len};
    files[1] = (struct view){(const uint8_t *)text, len};
    run.where[0] = '\0';
    if (setjmp(run.back) != 0)
        return run.code;
    read_genesis(&read, files[0], 0);
    verify_dossier(files[1], &read);
    return 0;
}

enum verdict { REFUSES, ACCEPTS, HANDS_OVER };

static enum verdict verdict_of_office(const char *text, size_t len, struct tl_bytes genesis)
{
    struct tl_genesis_file file = {0};
    struct tl_proven_dossier dossier;
    bool other_edition = false;
    const char *why = "";

    assert_int_equal(tl_genesis_decode(&file.genesis, genesis, &why), TL_OK);
    tl_genesis_chain_id(&file.chain_id, genesis);
    if (tl_dossier_check(&dossier, tl_bytes(text, len), &file, &other_edition, &why) != TL_OK)
        return REFUSES;
    tl_proven_dossier_free(&dossier);
    return other_edition ? HANDS_OVER : ACCEPTS;
}

/* Figures and words that a reader sees are changed, one at a time, and the page is sealed again as
 * a forger would.  Neither program accepts it. */
static void hold_page(char *text, size_t len, struct tl_bytes genesis)
{
    const struct turns turns = tl_turns(31);
    size_t words = 0;
    bool in_word = false;
    bool in_tag = false;

    for (size_t i = 0; i < len - TL_DOSSIER_SEAL_BYTES; i++) {
        char *at = text + i;
        char was = *at;
        bool letter = (was >= '0' && was <= '9') || ((was | 0x20) >= 'a' && (was | 0x20) <= 'z');

        in_tag = was == '<' || (in_tag && was != '>');
        if (in_tag || !letter || in_word) {
            in_word = letter && !in_tag;
            continue;
        }
        in_word = true;
        if (words++ % turns.step != turns.first)
            continue;
        *at = was == '7' ? '1' : '7';
        reseal(text, len);
        if (opinion_of_page(text, len, genesis) != EXIT_DOES_NOT_HOLD)
            fail_msg("tally-verify takes a page with '%.20s'", at);
        if (verdict_of_office(text, len, genesis) == ACCEPTS)
            fail_msg("tally takes a page with '%.20s'", at);
        *at = was;
    }
    reseal(text, len);
    if (opinion_of_page(text, len, genesis) != 0)
        fail_msg("refused: %s", run.text);
    assert_true(words > 400);
}

static void no_word_of_a_page_can_be_forged(void **state)
{
    struct tl_buf made = claim_made(TL_CLAIM_DOSSIER, 0, 7);
    const struct tl_genesis_file file = {.genesis = cases.consortium.genesis,
                                         .chain_id = cases.consortium.chain_id};
    struct tl_proven_dossier dossier;
    const char *why = "";

    (void)state;
    assert_int_equal(tl_dossier_make(&dossier, tl_buf_bytes(&made), &file, &why), TL_OK);
    hold_page(TEXT(dossier), dossier.page.len, cases.consortium.file);
    assert_int_equal(verdict_of_office(TEXT(dossier), dossier.page.len, cases.consortium.file),
                     ACCEPTS);
    tl_proven_dossier_free(&dossier);
}

static char *read_released(const char *release, const char *name, size_t *len)
{
    char path[96];

    (void)snprintf(path, sizeof path, "released/%s/%s", release, name);
    return test_read_shared(path, len);
}

/* The office hands the pages of earlier editions to tally-verify, which checks every word. */
static void a_released_dossier_verifies(void **state)
{
    static const char *const releases[] = {"v1-7a17442", "v2-bba9788", "v3-d071170", "v4-83a236f",
                                           "v5-000bd73"};

    (void)state;
    for (size_t i = 0; i < TL_COUNT(releases); i++) {
        size_t genesis_len = 0;
        size_t len = 0;
        char *genesis = read_released(releases[i], "genesis.tally", &genesis_len);
        char *text = read_released(releases[i], "dossier.html", &len);
        const bool there = genesis != NULL && text != NULL;

        if (there) {
            assert_int_equal(verdict_of_office(text, len, tl_bytes(genesis, genesis_len)),
                             HANDS_OVER);
            hold_page(text, len, tl_bytes(genesis, genesis_len));
        }
        free(genesis);
        free(text);
        if (!there)
            skip();
    }
}

/* From -32 on, the tag is the number. */
static void negative_numbers_are_read(void **state)
{
    (void)state;
    assert_int_equal(signed_of((struct view){(const uint8_t *)"\xff", 1}), -1);
    assert_int_equal(signed_of((struct view){(const uint8_t *)"\xe0", 1}), -32);
    assert_int_equal(signed_of((struct view){(const uint8_t *)"\xd0\xdf", 2}), -33);
    assert_int_equal(signed_of((struct view){(const uint8_t *)"\xd1\xff\x7f", 3}), -129);
}

/* ---- what a page tells a court ---- */

enum { DAY = 11000 };
static uint32_t debt = 100; /* the case at hand */

static void happen(enum tl_type type, int32_t date, const void *body)
{
    case_world_add(&cases, type, debt, date, "", body);
}

static void open_debt(uint16_t currency)
{
    debt++;
    happen(TL_ENTRY_AGREEMENT, DAY,
           &(struct tl_body_agreement){.debt_class = TL_DEBT_PUBLIC,
                                       .jurisdiction = tl_bytes_str("IT"),
                                       .currency = currency,
                                       .policy = tl_bytes_str("test"),
                                       .opened_on = DAY,
                                       .due_on = DAY + 60,
                                       .principal_minor = 100000});
}

static void pay(int32_t date, const char *name, int64_t amount_minor)
{
    happen(TL_ENTRY_PAYMENT, date,
           &(struct tl_body_payment){.payment = tl_bytes_str(name), .amount_minor = amount_minor});
}

static void charge_fee(int32_t date)
{
    happen(TL_ENTRY_CHARGE, date,
           &(struct tl_body_charge){TL_BUCKET_FEE, 2000, date, TL_AUTHORITY_STATUTE,
                                    tl_bytes_str("section 1")});
}

/* Both programs write the words.  Gives tally-verify's exit code for the same page under the style
 * of the fourth edition, which differs only in what it says of losses. */
static int page_says(const char *words)
{
    const struct tl_genesis_file file = {.genesis = cases.consortium.genesis,
                                         .chain_id = cases.consortium.chain_id};
    const size_t mark_len = strcspn(TL_DOSSIER_EDITION_MARK, "<");
    struct tl_proven_dossier dossier;
    struct tl_buf made;
    const char *why = "";

    if (cases.list.count != 0)
        case_world_block(&cases, CW_CREDITOR);
    made = claim_made(TL_CLAIM_DOSSIER, 0, debt);
    assert_int_equal(tl_dossier_make(&dossier, tl_buf_bytes(&made), &file, &why), TL_OK);
    if (strstr(TEXT(dossier), words) == NULL)
        fail_msg("the page lacks '%s'", words);
    assert_null(strstr(TEXT(dossier), "Not itemised by the records above"));
    assert_valid(A_DOSSIER, TEXT(dossier), dossier.page.len);

    char *mark = strstr(TEXT(dossier), TL_DOSSIER_EDITION_MARK);

    memmove(mark, mark + mark_len, strlen(mark + mark_len));
    reseal(TEXT(dossier), dossier.page.len - mark_len);

    const int fourth = opinion(A_DOSSIER, TEXT(dossier), dossier.page.len - mark_len);

    tl_proven_dossier_free(&dossier);
    return fourth;
}

static void assert_page_says(const char *words)
{
    assert_int_equal(page_says(words), 0);
}

static void a_page_says_what_was_written_off(void **state)
{
    const struct tl_body_adjustment all = tl_write_off_body(100000);

    (void)state;
    open_debt(840);
    happen(TL_ENTRY_ADJUSTMENT, DAY, &all);
    assert_int_equal(page_says("<td>Written off</td>"), EXIT_DOES_NOT_HOLD);
    (void)page_says("leaves out 1,000.00 USD that was written off and has not been paid.");
    pay(DAY, "a", 30000);
    (void)page_says("<td>Recovery of a loss</td>");
    (void)page_says("leaves out 700.00 USD that was written off");

    open_debt(840);
    pay(DAY, "a", 30000);
    happen(TL_ENTRY_ADJUSTMENT, DAY, &all);
    (void)page_says("<td>Write-off corrected</td>");
}

static void a_page_has_the_currency_of_its_debt(void **state)
{
    (void)state;
    open_debt(410);
    assert_page_says("<b>100,000 KRW</b>");
    open_debt(414);
    pay(DAY, "a", 99995);
    assert_page_says("<b>0.005 KWD</b>");
}

static void both_know_the_same_currencies(void **state)
{
    size_t in_third_edition = 0;

    (void)state;
    for (uint32_t number = 0; number < 1000; number++) {
        const struct tl_currency *currency = tl_currency_numbered(number);

        page.edition = 5;
        set_currency(number);
        assert_string_equal(page.currency, currency != NULL ? currency->code : "");
        assert_int_equal(page.decimals, currency != NULL ? currency->decimals : 2);
        page.edition = 3;
        set_currency(number);
        in_third_edition += page.currency[0] != '\0';
    }
    assert_int_equal(in_third_edition, 19);
}

static void a_page_says_how_far_interest_is_booked(void **state)
{
    (void)state;
    open_debt(840);
    happen(TL_ENTRY_AGREEMENT_AMEND, DAY, &(struct tl_body_terms){.rate_bp = 1200, .from_on = DAY});
    assert_page_says("includes interest until 2000-02-13.");
}

static void a_page_states_credit(void **state)
{
    (void)state;
    open_debt(840);
    happen(TL_ENTRY_ADJUSTMENT, DAY, &(struct tl_body_adjustment){.amount_minor = -120000});
    assert_page_says("Credit in the customer's favor: 200.00 USD.");
}

static void a_page_says_what_did_not_happen(void **state)
{
    (void)state;
    open_debt(840);
    pay(DAY, "a", 300);
    pay(DAY, "a", 300);
    happen(TL_ENTRY_DELIVERY_RESULT, DAY, &(struct tl_body_delivery){.delivered = false});
    happen(TL_ENTRY_BANKRUPTCY_DISCHARGED, DAY, &(struct tl_body_discharge){.in_scope = false});
    assert_page_says("The entry is a repeat and has no effect</b><p>why a payment of this name is "
                     "recorded<br>Follows from rule engine.entry</p></div></li><li class=\"entry\">"
                     "<time>2000-02-13</time><div><span class=\"tag\">record");
    assert_page_says("<p>not delivered<br>");
    assert_page_says("A discharge in bankruptcy does not cover this debt");
}

static void a_paid_charge_is_undone(void **state)
{
    (void)state;
    open_debt(840);
    charge_fee(DAY);
    pay(DAY, "a", 102000);
    happen(TL_ENTRY_UNDO, DAY,
           &(struct tl_body_undo){.about = TL_ENTRY_CHARGE,
                                  .entry_on = DAY,
                                  .bucket = TL_BUCKET_FEE,
                                  .amount_minor = 2000});
    assert_page_says("Charge undone");
}

/* A backdated fee is forgiven with the rest, so 420.00 is owed again. */
static void a_void_settlement_gives_back_what_it_forgave(void **state)
{
    (void)state;
    open_debt(840);
    case_world_add(&cases, TL_ENTRY_DAY_CLOSE, 0, DAY + 9, "", &(struct tl_body_day){DAY + 9});
    happen(TL_ENTRY_SETTLEMENT_OFFER, DAY + 10,
           &(struct tl_body_settlement){60000, DAY + 90, DAY + 80});
    happen(TL_ENTRY_SETTLEMENT_ACCEPT, DAY + 10, &(struct tl_body_answer){0});
    pay(DAY + 10, "a", 60000);
    charge_fee(DAY + 5);
    happen(TL_ENTRY_PAYMENT_REVERSAL, DAY + 10,
           &(struct tl_body_reversal){.payment = tl_bytes_str("a"), .reason = TL_REVERSAL_BOUNCED});
    assert_page_says(">420.00</td><td class=\"n\">1,020.00<");
}

static void a_bought_debt_begins_with_its_title_and_balance(void **state)
{
    (void)state;
    open_debt(840);
    charge_fee(DAY + 10);
    happen(TL_ENTRY_DEBT_SALE, DAY + 10, &(struct tl_body_sale){.buyer = tl_bytes_str("member-1")});
    case_world_block(&cases, CW_CREDITOR);
    happen(TL_ENTRY_DEBT_SALE_ACCEPT, DAY + 10, &(struct tl_body_answer){0});
    debt++;
    happen(TL_ENTRY_AGREEMENT, DAY + 10,
           &(struct tl_body_agreement){.debt_id = case_world_id(debt - 1u),
                                       .debt_class = TL_DEBT_PUBLIC,
                                       .jurisdiction = tl_bytes_str("IT"),
                                       .currency = 840,
                                       .policy = tl_bytes_str("test"),
                                       .opened_on = DAY + 10,
                                       .due_on = DAY + 60});
    case_world_block(&cases, CW_AGENCY);
    assert_page_says("<td>Bought</td>");
    assert_page_says("seller member-0 \xc2\xb7 buyer member-1");
    assert_page_says("<b>1,020.00 USD</b>");
}

static void no_byte_of_a_dossier_is_free(void **state)
{
    struct tl_buf made = claim_made(TL_CLAIM_DOSSIER, 0, 7);
    struct tl_genesis_file file = {.genesis = cases.consortium.genesis,
                                   .chain_id = cases.consortium.chain_id};
    struct tl_proven_dossier dossier;
    const char *why;

    (void)state;
    assert_int_equal(tl_dossier_make(&dossier, tl_buf_bytes(&made), &file, &why), TL_OK);
    assert_valid(A_DOSSIER, TEXT(dossier), dossier.page.len);
    assert_no_byte_is_free(A_DOSSIER, (uint8_t *)TEXT(dossier), dossier.page.len);
    tl_proven_dossier_free(&dossier);
    made = claim_made(TL_CLAIM_STATE, 0, 7);
    assert_refused(
        A_DOSSIER, made.ptr, made.len,
        "the page was changed since it was written: the checksum on its last line does not match");
}

/* ---- a tradeline's proof ---- */

enum { RECORD_BYTES = 427, REPORTS_MAX = 4 };

/* The Metro 2 records of the debt at hand, each after its salt. */
static uint8_t reported[REPORTS_MAX][TL_HASH_BYTES + RECORD_BYTES];
static size_t reports;
static int32_t today = DAY + 100;

static void record_as(uint32_t member, enum tl_type type, const void *body)
{
    happen(type, today, body);
    case_world_block(&cases, member);
}

static void days_pass(int32_t days)
{
    today += days;
    case_world_add(&cases, TL_ENTRY_DAY_CLOSE, 0, today - 1, "", &(struct tl_body_day){today - 1});
    case_world_block(&cases, CW_CREDITOR);
}

/* It allows reports from 30 days after the due date, and gives a furnisher 30 days to answer. */
static void publish_reporting_policy(void)
{
    static struct tl_policy policy;
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);

    tl_policy_init(&policy);
    strcpy(policy.name, "reports");                       /* discouraged: a constant that fits */
    strcpy(policy.title, "reports");                      /* discouraged: a constant that fits */
    for (uint8_t rule = 0; rule < TL_LAW_COUNT; rule++) { /* a rule without a row denies */
        struct tl_law_row row = {rule, "US", 0, TL_DATE_NONE, "for the test", {0}};

        if (rule == TL_LAW_FC_09)
            row.number[0] = 30; /* days */
        if (rule == TL_LAW_FC_10)
            row.number[2] = 7; /* years */
        if ((rule >= TL_LAW_FC_01 && rule <= TL_LAW_FC_15) || rule == TL_LAW_US_03 ||
            rule == TL_LAW_RF_20 || rule == TL_LAW_RF_31 || rule == TL_LAW_JU_01)
            policy.law[policy.law_count++] = row;
    }
    policy.rule_count = 2;
    tl_rule_init(&policy.rule[0], TL_ACTION_FURNISH_ELIGIBLE);
    strcpy(policy.rule[0].id, "report");             /* discouraged: a constant that fits */
    strcpy(policy.rule[0].citation, "our own rule"); /* discouraged: a constant that fits */
    policy.rule[0].anchor = TL_FEATURE_DUE_ON;
    policy.rule[0].days = 30;
    policy.rule[0].from_stages = TL_STAGES_ALL;
    tl_rule_init(&policy.rule[1], TL_ACTION_SET_STAGE); /* which dates the first delinquency */
    strcpy(policy.rule[1].id, "late");                  /* discouraged: a constant that fits */
    strcpy(policy.rule[1].citation, "our own rule");    /* discouraged: a constant that fits */
    policy.rule[1].anchor = TL_FEATURE_DUE_ON;
    policy.rule[1].stage = TL_STAGE_OVERDUE;
    policy.rule[1].from_stages = tl_stage_bit(TL_STAGE_CURRENT);
    policy.rule[1].days = 1;
    assert_true(tl_policy_encode(&policy, &out));
    case_world_add(&cases, TL_ENTRY_POLICY_PUBLISH, 0, today, "",
                   &(struct tl_body_policy){tl_buf_bytes(&out)});
    case_world_block(&cases, CW_CREDITOR);
}

static void open_consumer_debt(void)
{
    static bool published;

    if (!published)
        publish_reporting_policy();
    published = true;
    debt++;
    reports = 0;
    record_as(CW_CREDITOR, TL_ENTRY_AGREEMENT,
              &(struct tl_body_agreement){.debt_class = TL_DEBT_CONSUMER,
                                          .jurisdiction = tl_bytes_str("US"),
                                          .currency = 840,
                                          .policy = tl_bytes_str("reports"),
                                          .opened_on = today,
                                          .due_on = today,
                                          .principal_minor = 100000});
    /* The law asks for both before a report. */
    happen(TL_ENTRY_NOTICE, today, &(struct tl_body_notice){.kind = TL_NOTICE_NEGATIVE});
    record_as(CW_CREDITOR, TL_ENTRY_CONTACT_INBOUND,
              &(struct tl_body_contact){.outcome = TL_CONTACT_CONVERSATION});
}

static void report_to(uint32_t bureaus, int64_t balance_minor)
{
    uint8_t *salted = reported[reports++];
    uint8_t *record = salted + TL_HASH_BYTES;
    uint8_t bytes[256];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_hash hash;

    memset(salted, (int)reports, TL_HASH_BYTES);
    memset(record, ' ', RECORD_BYTES);
    memcpy(record + 123, "93", 2);
    memcpy(record + 154, "000000999", 9);
    memcpy(record + 231, "O<BRIEN", 7);
    memcpy(record + 297, "078051120", 9);
    record[RECORD_BYTES - 1] = '\n';
    tl_hash_plain(&hash, tl_bytes(salted, sizeof reported[0]));
    assert_true(tl_entry_encode(&out,
                                &(struct tl_entry){.type = TL_ENTRY_FURNISHED,
                                                   .case_id = case_world_id(debt),
                                                   .value_date = today,
                                                   .doc_hash = tl_bytes(hash.b, TL_HASH_BYTES)},
                                &(struct tl_body_furnished){.cycle = 200006,
                                                            .account_status = 93,
                                                            .balance_minor = balance_minor,
                                                            .bureaus = bureaus}));
    tl_list_add(&cases.list, &cases.entries, &tl_entry_bytes_record,
                &(struct tl_entry_bytes){tl_buf_bytes(&out)});
    case_world_block(&cases, CW_CREDITOR);
}

static struct tl_buf trail_made(uint8_t bureau)
{
    return claim_made(TL_CLAIM_TRADELINE,
                      tl_trail_pair_number((struct tl_trail_pair){CW_CREDITOR, bureau}), debt);
}

/* The page of the creditor's tradeline, which tally-verify accepts.  It lasts until the next. */
static char *tradeline_page(uint8_t bureau, bool with_records)
{
    static struct tl_bytes made;
    const struct tl_genesis_file file = {.genesis = cases.consortium.genesis,
                                         .chain_id = cases.consortium.chain_id};
    const struct tl_buf evidence = trail_made(bureau);
    struct tl_json *model = NULL;
    const char *why = "";

    assert_int_equal(tl_tradeline_model(&model, tl_buf_bytes(&evidence), &file, &why), TL_OK);
    TL_EACH_ITEM (row, tl_json_get(model, "leaves")) {
        struct tl_json *leaf = tl_json_keep(row);
        size_t fitting = 0;

        for (size_t i = 0; i < reports && with_records; i++)
            fitting += tl_tradeline_model_add(leaf, reported[i],
                                              tl_bytes(reported[i] + TL_HASH_BYTES, RECORD_BYTES));
        assert_int_equal(fitting, with_records && tl_json_has_str(leaf, "type", "FURNISHED"));
        tl_json_free(leaf);
    }
    tl_proven_release(made);
    made = tl_dossier_page(model, tl_buf_bytes(&evidence));
    tl_json_free(model);
    assert_valid(A_DOSSIER, made.ptr, made.len);
    return (char *)(uintptr_t)made.ptr;
}

/* The texts, which end with NULL, stand on the page in this order. */
static void assert_in_order(const char *text, const char *const *texts)
{
    for (; *texts != NULL; texts++)
        if ((text = strstr(text, *texts)) == NULL)
            fail_msg("the page lacks '%s', or has it too early", *texts);
}
#define ASSERT_SAYS(text, ...) assert_in_order(text, (const char *const[]){__VA_ARGS__, NULL})

static void ask(const char *control)
{
    record_as(CW_BUREAU, TL_ENTRY_ACDV_OPENED,
              &(struct tl_body_acdv_opened){.control = tl_bytes_str(control),
                                            .reason = TL_DISPUTE_NOT_MINE});
}

static void answer_as(uint32_t member, const char *control, uint8_t outcome, int64_t minor)
{
    record_as(member, TL_ENTRY_ACDV_ANSWER,
              &(struct tl_body_acdv_result){
                  .control = tl_bytes_str(control), .outcome = outcome, .corrected_minor = minor});
}

/* A debt that is collected, reported, disputed twice, blocked and certified. */
static void live_a_tradeline(void)
{
    open_consumer_debt();
    days_pass(40);
    pay(today, "secret-payment", 100);
    record_as(CW_CREDITOR, TL_ENTRY_NOTICE, &(struct tl_body_notice){.kind = TL_NOTICE_DEMAND});
    report_to(0, 99900);
    record_as(CW_BUREAU, TL_ENTRY_BUREAU_ACK, &(struct tl_body_bureau){.cycle = 200006});
    ask("A1");
    answer_as(CW_AGENCY, "A1", TL_ACDV_DELETE_FRAUD, 0); /* it is refused */
    answer_as(CW_CREDITOR, "A1", TL_ACDV_MODIFIED, 2500);
    report_to(1u << CW_BUREAU, 97400);
    ask("A2");
    days_pass(35);
    answer_as(CW_CREDITOR, "A2", TL_ACDV_VERIFIED, 0);
    report_to(0, 97400); /* and so is this */
    record_as(CW_BUREAU, TL_ENTRY_IDTHEFT_BLOCK, &(struct tl_body_person){.debtor = 0});
    record_as(CW_BUREAU, TL_ENTRY_IDTHEFT_RESCIND, &(struct tl_body_person){.debtor = 0});
    record_as(CW_CREDITOR, TL_ENTRY_TRADELINE_CERTIFIED, &(struct tl_body_certified){false});
}

static void a_tradelines_page_tells_its_story_and_no_other(void **state)
{
    (void)state;
    live_a_tradeline();

    const char *text = tradeline_page(CW_BUREAU, true);

    ASSERT_SAYS(text, "Proven: all 15 records of this tradeline", "is reported to a bureau",
                "Allowed. The policy has permitted reports since", "Last name: O&lt;BRIEN\n",
                "Status code: 93\nBalance in whole dollars: 999\n", "The bureau accepts",
                "control A1", "state open", "outcome modified", "corrected 25.00",
                "is reported to a bureau", "control A2", "state unverified", "outcome verified",
                "is blocked", "is lifted", "certifies", "What this file does not prove");
    assert_null(strstr(text, "delete fraud"));
    assert_null(strstr(text, "078051120"));

    const struct tl_buf evidence = trail_made(CW_BUREAU);

    assert_null(memmem(evidence.ptr, evidence.len, "secret-payment", 14));
    assert_null(
        memmem(evidence.ptr, evidence.len, "reports", 7)); /* as the case names its policy */
    ASSERT_SAYS(tradeline_page(CW_BUREAU, false), "The record itself is not in this file.");
    /* Bureaus outside the ledger got only the report that named none. */
    ASSERT_SAYS(tradeline_page(TL_TRAIL_OUTSIDE, true), "to credit bureaus outside the ledger",
                "Proven: all 2 records", "is reported to a bureau", "certifies");
    (void)page_says("<td>Correction after a dispute</td>");
}

static void a_report_before_its_time_is_not_called_allowed(void **state)
{
    (void)state;
    open_consumer_debt();
    report_to(0, 100000);
    days_pass(40);
    report_to(0, 100000);
    ASSERT_SAYS(tradeline_page(CW_BUREAU, true), "Not allowed.", "in this report: 1.",
                "but reports began before the policy permitted them.");
    assert_null(strstr(tradeline_page(CW_BUREAU, true), "Allowed."));
}

static void a_full_trail_says_what_it_lacks(void **state)
{
    (void)state;
    open_consumer_debt();
    report_to(0, 100000);
    for (uint32_t i = 0; i < TL_TRAIL_STEPS_MAX + 2u; i++)
        happen(TL_ENTRY_BUREAU_ACK, today, &(struct tl_body_bureau){.cycle = 200006});
    case_world_block(&cases, CW_BUREAU);
    ASSERT_SAYS(tradeline_page(CW_BUREAU, true), "Proven: 1024 records of this tradeline</strong>",
                "Later records that are not here: 3.");
}

static void nothing_of_a_tradelines_page_can_be_forged(void **state)
{
    (void)state;
    live_a_tradeline();

    char *text = tradeline_page(CW_BUREAU, true);
    const size_t len = strlen(text);
    char *record = strstr(text, "x-metro2;base64,") + strlen("x-metro2;base64,");

    hold_page(text, len, cases.consortium.file);
    assert_no_byte_is_free(A_DOSSIER, (uint8_t *)text, len);
    /* Also the salt, and the parts of the record that the page does not show. */
    for (char *at = record; strcspn(at, "\"") > 7; at += 7) {
        const char was = *at;

        *at = was == 'A' ? 'B' : 'A';
        reseal(text, len);
        assert_int_equal(opinion(A_DOSSIER, text, len), EXIT_DOES_NOT_HOLD);
        assert_non_null(strstr(run.text, "is not the one that was reported"));
        *at = was;
    }
}

/* Whoever changes the evidence can compute its checksum again. */
static void assert_both_refuse(const struct tl_case_receipt *forged)
{
    static uint8_t bytes[ROOM];
    static struct tl_case_facts facts;
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_hash check;
    const char *why = "";

    tl_record_write(&tl_case_receipt_record, forged, &out);
    tl_hash_domain(&check, "tallystick/casereceipt/v1", tl_bytes(bytes, out.len - TL_HASH_BYTES));
    memcpy(bytes + out.len - TL_HASH_BYTES, check.b, TL_HASH_BYTES);
    assert_int_equal(opinion(A_CASE_RECEIPT, bytes, out.len), EXIT_DOES_NOT_HOLD);
    assert_null(strstr(run.text, "checksum"));
    assert_int_equal(tl_case_receipt_verify(&facts, tl_buf_bytes(&out), &cases.consortium.genesis,
                                            &cases.consortium.chain_id, &why),
                     TL_ERR_PROOF);
}

static void no_record_of_a_tradeline_can_be_left_out(void **state)
{
    static uint8_t list[ROOM];
    struct tl_case_receipt whole;

    (void)state;
    live_a_tradeline();

    const struct tl_buf made = trail_made(CW_BUREAU);

    assert_valid(A_CASE_RECEIPT, made.ptr, made.len);
    assert_int_equal(tl_record_decode(&tl_case_receipt_record, &whole, tl_buf_bytes(&made)), TL_OK);
    /* Each leaf is dropped, and then replaced by a true leaf of the ledger. */
    for (uint32_t turn = 0; turn < 2u * whole.leaves.count; turn++) {
        struct tl_case_receipt forged = whole;
        struct tl_list rest = whole.leaves;
        struct tl_buf room = tl_buf(list, sizeof list);
        struct tl_leaf_proof leaf;

        forged.leaves = (struct tl_list){0};
        for (uint32_t i = 0; tl_list_next(&rest, &tl_leaf_proof_record, &leaf); i++)
            if (i != turn / 2u)
                tl_list_add(&forged.leaves, &room, &tl_leaf_proof_record, &leaf);
            else if (turn % 2u != 0)
                assert_int_equal(tl_leaf_proof_add(cases.chain, 0, &forged.leaves, &room), TL_OK);
        assert_both_refuse(&forged);
    }
    whole.absent = tl_trail_pair_number((struct tl_trail_pair){CW_AGENCY, CW_BUREAU});
    assert_both_refuse(&whole);
}

/* ---- checkpoints ---- */

/* The log of the small ledger, signed by every member and cosigned by a quorum. */
static struct tl_buf checkpoint_made(bool with_a_stranger)
{
    static uint8_t note_bytes[8192];
    uint8_t text_bytes[TL_CHECKPOINT_TEXT_MAX];
    struct tl_buf note = tl_buf(note_bytes, sizeof note_bytes);
    struct tl_buf text = tl_buf(text_bytes, sizeof text_bytes);
    const struct tl_checkpoint checkpoint = {world.genesis.name, tl_chain_tip(node.chain)->log_size,
                                             tl_chain_tip(node.chain)->log_root};

    tl_checkpoint_write(&text, &checkpoint);
    tl_note_open(&note, tl_buf_bytes(&text));
    for (uint8_t i = 0; i < QUORUM + with_a_stranger; i++) {
        uint8_t seed[TL_SEED_BYTES] = {(uint8_t)(i < QUORUM ? 3 : 9),
                                       i}; /* as chain_world.c does */
        struct tl_seckey secret;
        struct tl_pubkey pub;
        struct tl_note_key key;
        struct tl_member m;
        char name[TL_NOTE_NAME_MAX];

        assert_true(tl_genesis_member(&world.genesis, i, &m));
        (void)snprintf(name, sizeof name, "%.*s/%.*s", (int)world.genesis.name.len,
                       (const char *)world.genesis.name.ptr, (int)m.id.len, (const char *)m.id.ptr);
        tl_keypair(&pub, &secret, seed);
        assert_int_equal(tl_note_key_set(&key, tl_bytes_str(name), TL_NOTE_COSIGNATURE, &pub),
                         TL_OK);
        tl_note_cosign(&note, tl_buf_bytes(&text), &key, 1800000000, &secret);
        seed[0] = 2;
        tl_keypair(&pub, &secret, seed);
        assert_int_equal(tl_note_key_set(&key, world.genesis.name, TL_NOTE_ED25519, &pub), TL_OK);
        if (i == 0)
            tl_note_sign(&note, tl_buf_bytes(&text), &key, &secret);
    }
    assert_false(note.full);
    return note;
}

static void no_byte_of_a_checkpoint_is_free(void **state)
{
    struct tl_buf note = checkpoint_made(false);

    (void)state;
    assert_valid(A_STRICT_CHECKPOINT, note.ptr, note.len);
    assert_no_byte_is_free(A_STRICT_CHECKPOINT, note.ptr, note.len);
    /* It has no more cosignatures than it needs, so none can be lost unseen. */
    assert_no_byte_is_free(A_CHECKPOINT, note.ptr, note.len);
}

static void strict_is_about_strangers(void **state)
{
    struct tl_buf note = checkpoint_made(true);

    (void)state;
    assert_valid(A_CHECKPOINT, note.ptr, note.len);
    assert_refused(A_STRICT_CHECKPOINT, note.ptr, note.len, "1 signature lines use unknown keys");
}

/* ---- promises ---- */

/* Member 1's word for an envelope of member 3's that never came. */
static struct tl_buf promise_made(uint64_t by_ms)
{
    static uint8_t bytes[TL_PROMISE_BYTES_MAX];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    const uint8_t seed[TL_SEED_BYTES] = {2, 1}; /* as chain_world.c makes log keys */
    struct tl_inclusion_promise promise = {.format = TL_PROMISE_FORMAT,
                                           .chain_id = world.chain_id,
                                           .author = world.writer_pub[3],
                                           .sequence = 1,
                                           .envelope = {{7}},
                                           .made_ms = 1005,
                                           .by_ms = by_ms,
                                           .blocks = 2};
    struct tl_seckey key;

    tl_keypair(&promise.member, &key, seed);
    tl_promise_seal(&promise, &key);
    tl_record_write(&tl_inclusion_promise_record, &promise, &buf);
    assert_false(buf.full);
    return buf;
}

/* Its breach: block 1, of 1010 ms, and the author's state two blocks later. */
static struct tl_buf breach_made(uint64_t by_ms)
{
    static uint8_t memory[2u << 20];
    const struct tl_state_key key = tl_key_author(&world.writer_pub[3]);
    struct tl_key cert_key = tl_key_number(TL_KEY_CERT, 1);
    struct tl_buf out = tl_buf(memory, sizeof memory / 2);
    struct tl_buf receipt = tl_buf(memory + sizeof memory / 2, sizeof memory / 2);
    struct tl_buf promise = promise_made(by_ms);
    uint8_t cert_bytes[TL_CERT_BYTES_MAX];
    struct tl_bytes cert;
    struct tl_bytes bytes;
    struct tl_block block;
    struct tl_final late;

    assert_int_equal(tl_overlay_get(tl_chain_state(node.chain), tl_key_bytes(&cert_key), &cert),
                     TL_OK);
    memcpy(cert_bytes, cert.ptr, cert.len);
    assert_int_equal(tl_chain_block(node.chain, 1, &bytes), TL_OK);
    assert_int_equal(tl_record_decode(&tl_block_record, &block, bytes), TL_OK);
    late = (struct tl_final){.header = block.header,
                             .leader_sig = block.leader_sig,
                             .cert = tl_bytes(cert_bytes, cert.len)};
    assert_int_equal(tl_state_receipt_make(node.chain, tl_state_key_bytes(&key), NULL, &receipt),
                     TL_OK);
    assert_int_equal(tl_chain_block(node.chain, 1, &bytes), TL_OK);
    assert_int_equal(tl_record_decode(&tl_block_record, &block, bytes), TL_OK);
    late.header = block.header;
    tl_breach_write(&out, tl_buf_bytes(&promise), &late, tl_buf_bytes(&receipt));
    assert_false(out.full);
    return out;
}

static void no_byte_of_a_promise_or_its_breach_is_free(void **state)
{
    struct tl_buf made = promise_made(1010);

    (void)state;
    assert_valid(A_PROMISE, made.ptr, made.len);
    assert_no_byte_is_free(A_PROMISE, made.ptr, made.len);
    made = breach_made(1010);
    assert_valid(A_BREACH, made.ptr, made.len);
    assert_no_byte_is_free(A_BREACH, made.ptr, made.len);
    made = breach_made(1011);
    assert_refused(A_BREACH, made.ptr, made.len, "the late block was made before the deadline");
}

/* ---- exports ---- */

static void an_export_holds(void **state)
{
    (void)state;
    assert_valid(AN_EXPORT, export_bytes, export_len);
    assert_valid(A_PINNED_EXPORT, export_bytes, export_len);
}

static void no_byte_of_an_export_is_free(void **state)
{
    (void)state;
    assert_no_byte_is_free(AN_EXPORT, export_bytes, export_len);
    export_bytes[export_len] = 0;
    assert_refused(AN_EXPORT, export_bytes, export_len + 1,
                   "there is extra data after the closing frame");
}

/* Makes every check right again, as a forger would. */
static void reframe(uint8_t *bytes, size_t len)
{
    struct tl_hash check = {{0}};

    for (size_t at = 8; at + 37 <= len;) {
        size_t payload = tl_get_u32be(bytes + at + 1);
        struct tl_hasher hasher;

        if (payload > len - at - 37)
            return;
        tl_hasher_domain(&hasher, "tallystick/export/v1");
        tl_hasher_put(&hasher, tl_bytes(check.b, 32));
        tl_hasher_put(&hasher, tl_bytes(bytes + at, 5 + payload));
        tl_hasher_done(&hasher, &check);
        memcpy(bytes + at + 5 + payload, check.b, 32);
        at += 5 + payload + 32;
    }
}

/* Only the checks themselves, which are made again, may be changed. */
static void forged_frames_are_found(void **state)
{
    uint8_t *copy = malloc(EXPORT_CAP);
    struct turns turns = tl_turns(89);
    size_t tried = 0;
    size_t found = 0;

    (void)state;
    for (size_t i = turns.first; i < export_len; i += turns.step) {
        tried++;
        memcpy(copy, export_bytes, export_len);
        copy[i] ^= 0x10;
        reframe(copy, export_len);
        if (memcmp(copy, export_bytes, export_len) == 0)
            continue;
        if (opinion(A_PINNED_EXPORT, copy, export_len) != EXIT_DOES_NOT_HOLD)
            fail_msg("byte %zu of %zu may be forged", i, export_len);
        found++;
    }
    assert_true(found > tried / 3 * 2);
    free(copy);
}

static void another_genesis_is_not_trusted(void **state)
{
    (void)state;
    assert_refused(A_FOREIGN_EXPORT, export_bytes, export_len,
                   "the export and the genesis file belong to different ledgers");
}

/* ---- epochs ---- */

static void an_export_of_three_epochs_holds(void **state)
{
    (void)state;
    assert_int_equal(tl_chain_tip(eras.chain)->height, 13);
    assert_valid(AN_EXPORT_OF_ERAS, eras_export, eras_export_len);
    for (size_t cut = 0; cut < eras_export_len; cut += 1009)
        assert_int_equal(opinion(AN_EXPORT_OF_ERAS, eras_export, cut), EXIT_DOES_NOT_HOLD);
}

/* Where a frame of this kind begins, the nth from the beginning. */
static size_t frame_at(uint8_t kind, uint32_t nth)
{
    size_t at = 8;

    for (; eras_export[at] != kind || nth-- != 0; at += 5 + tl_get_u32be(eras_export + at + 1) + 32)
        assert_true(at < eras_export_len);
    return at;
}

static void forged_epochs_are_found(void **state)
{
    uint8_t *copy = malloc(EXPORT_CAP);
    size_t seal = frame_at(SEAL_FRAME, 0);
    size_t seal_len = 5 + tl_get_u32be(eras_export + seal + 1) + 32;
    const struct turns turns = tl_turns(23);
    const size_t stride = 53 * tl_turns(3).step;
    size_t found = 0;

    (void)state;
    for (size_t i = 8; i < eras_export_len; i += stride) {
        memcpy(copy, eras_export, eras_export_len);
        copy[i] ^= (uint8_t)(1u << i % 8);
        reframe(copy, eras_export_len);
        if (memcmp(copy, eras_export, eras_export_len) == 0)
            continue;
        if (opinion(AN_EXPORT_OF_ERAS, copy, eras_export_len) != EXIT_DOES_NOT_HOLD)
            fail_msg("byte %zu of %zu may be forged", i, eras_export_len);
        found++;
    }
    assert_true(found > eras_export_len / stride / 2);
    /* The repetition that makes an end final. */
    for (size_t i = seal + 5 + turns.first; i < seal + seal_len - 32; i += turns.step) {
        memcpy(copy, eras_export, eras_export_len);
        copy[i] ^= (uint8_t)(1u << i % 8);
        reframe(copy, eras_export_len);
        if (opinion(AN_EXPORT_OF_ERAS, copy, eras_export_len) != EXIT_DOES_NOT_HOLD)
            fail_msg("byte %zu of the repetition may be forged", i - seal);
    }
    /* Without the repetition the certificate is for something else. */
    memcpy(copy, eras_export, seal);
    memcpy(copy + seal, eras_export + seal + seal_len, eras_export_len - seal - seal_len);
    reframe(copy, eras_export_len - seal_len);
    assert_refused(AN_EXPORT_OF_ERAS, copy, eras_export_len - seal_len,
                   "block 11: the certificate is for another block or kind of vote");
    free(copy);
}

static void receipts_stand_on_epochs(void **state)
{
    static uint8_t bytes[TL_RECEIPT_BYTES_MAX];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    uint64_t last = tl_chain_tip(eras.chain)->log_size - 1;
    const struct turns turns = tl_turns(23);

    (void)state;
    for (uint64_t leaf = 0; leaf <= last; leaf++) {
        buf.len = 0;
        assert_int_equal(tl_receipt_make(eras.chain, leaf, &buf), TL_OK);
        assert_valid(A_RECEIPT_OF_ERAS, bytes, buf.len);
    }
    for (size_t i = turns.first; i < buf.len; i += turns.step) {
        bytes[i] ^= (uint8_t)(1u << i % 8);
        if (opinion(A_RECEIPT_OF_ERAS, bytes, buf.len) != EXIT_DOES_NOT_HOLD)
            fail_msg("byte %zu of %zu may be changed", i, buf.len);
        bytes[i] ^= (uint8_t)(1u << i % 8);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(receipts_of_entries_and_decisions),
        cmocka_unit_test(no_byte_of_a_receipt_is_free),
        cmocka_unit_test(other_spellings_are_refused),
        cmocka_unit_test(the_record_is_read_where_its_fields_are),
        cmocka_unit_test(both_read_one_record_alike),
        cmocka_unit_test(no_byte_of_a_claim_is_free),
        cmocka_unit_test(a_resealed_claim_is_held_to_its_proofs),
        cmocka_unit_test(what_the_contract_decided_is_not_absent),
        cmocka_unit_test(no_text_of_the_ledger_is_taken_for_evidence),
        cmocka_unit_test(the_second_reader_knows_every_leaf_of_a_case),
        cmocka_unit_test(a_shorter_body_is_read),
        cmocka_unit_test(no_word_of_a_page_can_be_forged),
        cmocka_unit_test(a_released_dossier_verifies),
        cmocka_unit_test(negative_numbers_are_read),
        cmocka_unit_test(a_page_has_the_currency_of_its_debt),
        cmocka_unit_test(both_know_the_same_currencies),
        cmocka_unit_test(a_page_says_how_far_interest_is_booked),
        cmocka_unit_test(a_page_states_credit),
        cmocka_unit_test(a_page_says_what_was_written_off),
        cmocka_unit_test(a_page_says_what_did_not_happen),
        cmocka_unit_test(a_paid_charge_is_undone),
        cmocka_unit_test(a_void_settlement_gives_back_what_it_forgave),
        cmocka_unit_test(a_bought_debt_begins_with_its_title_and_balance),
        cmocka_unit_test(no_byte_of_a_dossier_is_free),
        cmocka_unit_test(a_tradelines_page_tells_its_story_and_no_other),
        cmocka_unit_test(a_report_before_its_time_is_not_called_allowed),
        cmocka_unit_test(a_full_trail_says_what_it_lacks),
        cmocka_unit_test(nothing_of_a_tradelines_page_can_be_forged),
        cmocka_unit_test(no_record_of_a_tradeline_can_be_left_out),
        cmocka_unit_test(no_byte_of_a_checkpoint_is_free),
        cmocka_unit_test(strict_is_about_strangers),
        cmocka_unit_test(no_byte_of_a_promise_or_its_breach_is_free),
        cmocka_unit_test(an_export_holds),
        cmocka_unit_test(no_byte_of_an_export_is_free),
        cmocka_unit_test(forged_frames_are_found),
        cmocka_unit_test(another_genesis_is_not_trusted),
        cmocka_unit_test(an_export_of_three_epochs_holds),
        cmocka_unit_test(forged_epochs_are_found),
        cmocka_unit_test(receipts_stand_on_epochs),
    };

    return cmocka_run_group_tests(tests, make_ledger, drop_ledger);
}

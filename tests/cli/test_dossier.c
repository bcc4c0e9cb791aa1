/* Dossiers: no byte of a page is free, nothing on it is not in its evidence, and
 * nothing in it is about another case. */
#include "base/money_text.h"
#include "case_world.h"
#include "cases/dossier.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define MEMORY        ((size_t)4 << 20)
#define CASES         30u
#define OURS          7u
#define TEXT(dossier) ((char *)(uintptr_t)(dossier).page.ptr)
#define TURNED        "paid \xe2\x80\xae 0005"
#define DECOY         "data:application/octet-stream;base64,AAAA"

static struct case_world world;
static struct tl_genesis_file genesis;
static struct tl_buf evidence;
static struct tl_proven_dossier dossier;

static int open_world(void **state)
{
    struct tl_case_question question = {TL_CLAIM_DOSSIER, 0, case_world_id(OURS), NULL};
    struct tl_body_notice letter = {.kind = TL_NOTICE_SERVED, .channel = tl_bytes_str("mail")};
    struct tl_buf scratch = tl_buf(malloc(MEMORY), MEMORY);
    const char *why = "";

    (void)state;
    case_world_init(&world, 8, (size_t)32 << 20);
    for (uint32_t i = 1; i <= CASES; i++)
        case_world_life(&world, i);
    case_world_add(&world, TL_ENTRY_NOTICE, OURS, 11050, DECOY, &letter);
    case_world_add(&world, TL_ENTRY_NOTICE, OURS, 11050, TURNED, &letter);
    case_world_block(&world, CW_CREDITOR);
    genesis = (struct tl_genesis_file){.genesis = world.consortium.genesis,
                                       .chain_id = world.consortium.chain_id};
    evidence = tl_buf(malloc(MEMORY), MEMORY);
    assert_int_equal(tl_case_receipt_make(world.chain, &question, &scratch, &evidence), TL_OK);
    assert_int_equal(tl_dossier_make(&dossier, tl_buf_bytes(&evidence), &genesis, &why), TL_OK);
    free(scratch.ptr);
    return 0;
}

static int close_world(void **state)
{
    (void)state;
    tl_proven_dossier_free(&dossier);
    free(evidence.ptr);
    case_world_fini(&world);
    return 0;
}

/* A page that claims another edition is not this program's to accept. */
static enum tl_status check(const char *page, size_t len, const char **why)
{
    struct tl_proven_dossier again;
    bool other_edition = false;
    const enum tl_status status =
        tl_dossier_check(&again, tl_bytes(page, len), &genesis, &other_edition, why);

    tl_proven_dossier_free(&again);
    return status == TL_OK && other_edition ? TL_ERR_PROOF : status;
}

static int64_t number(const char *key)
{
    int64_t value = -1;

    (void)tl_json_number(tl_json_get(tl_json_get(dossier.model, "statement"), key), &value);
    return value;
}

static void the_statement_is_the_ledgers(void **state)
{
    const struct tl_json *postings =
        tl_json_get(tl_json_get(dossier.model, "statement"), "postings");
    const char *why = "";

    (void)state;
    assert_int_equal(number("owed_minor"), 27300);
    assert_int_equal(number("received_minor"), 10000);
    assert_int_equal(number("not_itemised_minor"), 0);
    assert_int_equal(tl_json_count(postings), 3);
    assert_int_equal(check(TEXT(dossier), dossier.page.len, &why), TL_OK);
    assert_non_null(strstr(TEXT(dossier), "273.00"));
    assert_non_null(strstr(TEXT(dossier), DECOY)); /* a reference, not the evidence */
    assert_null(strstr(TEXT(dossier), "<script"));
    assert_null(strstr(TEXT(dossier), "http://"));
    assert_null(strstr(TEXT(dossier), "https://"));
}

/* What a statement of these leaves does not itemise, of a case with this record.  They are
 * JSON with single quotation marks. */
static int64_t rest_of(const char *leaves, const struct tl_case *c)
{
    char text[2048];
    int len = snprintf(text, sizeof text, "[%s]", leaves);
    struct tl_json *statement;
    struct tl_json *rows;
    int64_t rest = INT64_MIN;

    assert_true(len > 0 && (size_t)len < sizeof text);
    for (char *at = text; *at != '\0'; at++)
        *at = *at == '\'' ? '"' : *at;
    rows = tl_json_parse(tl_bytes_str(text), NULL, 0);
    assert_non_null(rows);
    statement = tl_dossier_statement(c, rows);
    (void)tl_json_number(tl_json_get(statement, "not_itemised_minor"), &rest);
    tl_json_free(statement);
    tl_json_free(rows);
    return rest;
}

/* clang-format off */
#define LEAF(number, type, cause, rule, body)                                                      \
    "{'leaf':" #number ",'date':'','type':'" type "','rule':'" rule "','inputs':[" #cause          \
    "],'body':{" body "}}"
#define OPENED LEAF(1, "AGREEMENT", , "", "'principal_minor':5000") ","

/* Whatever moves a balance has a line; owed is what the contract makes of it. */
static const struct {
    const char *what;
    const char *leaves;
    int64_t owed_minor;
} movements[] = {
    {"both parties recorded the end of one dispute: the debt is corrected once", OPENED
     LEAF(2, "DISPUTE_RESOLVED", , "", "'outcome':'upheld_part','corrected_minor':1000") ","
     LEAF(3, "DISPUTE_RESOLVED", , "", "'outcome':'upheld_part','corrected_minor':1000") ","
     LEAF(4, "ALERT", 3, "", "'why':'no dispute of that name is open'"), 4000},
    {"a dispute that was rejected corrects nothing", OPENED
     LEAF(2, "DISPUTE_RESOLVED", , "", "'outcome':'rejected','corrected_minor':1000"), 5000},
    {"a dispute upheld in full cancels the debt, with the interest booked that day", OPENED
     LEAF(2, "DISPUTE_RESOLVED", , "", "'outcome':'upheld_full'") ","
     LEAF(3, "INTEREST_ACCRUED", 2, "engine.interest", "'amount_minor':12") ","
     LEAF(4, "STAGE_CHANGED", 2, "engine.resolution", "'to':'cancelled'"), 0},
    {"a discharge", OPENED
     LEAF(2, "BANKRUPTCY_DISCHARGED", , "", "'in_scope':true") ","
     LEAF(3, "STAGE_CHANGED", 2, "engine.person", "'to':'discharged'"), 0},
    {"interest and fee of an instalment", OPENED
     LEAF(2, "INSTALMENT_DUE", 1, "", "'principal_minor':2500,'interest_minor':150,'fee_minor':25"), 5175},
    {"the figures of a judgment take the place of all before them", OPENED
     LEAF(2, "FEE_ASSESSED", 1, "late", "'bucket':'fee','amount_minor':70") ","
     LEAF(3, "JUDGMENT", , "", "'principal_minor':4800,'cost_minor':900") ","
     LEAF(4, "INTEREST_ACCRUED", 3, "engine.interest", "'amount_minor':33") ","
     LEAF(5, "INTEREST_ACCRUED", 1, "engine.interest", "'amount_minor':5"), 5705},
    {"a judgment that money had overtaken", OPENED
     LEAF(2, "JUDGMENT", , "", "'principal_minor':4800,'cost_minor':900") ","
     LEAF(3, "ALERT", 2, "", "'why':'money came in since the judgment: adjust what is owed to what it found'"), 5000},
    {"a settlement that was completed, and undone when its payment bounced", OPENED
     LEAF(2, "PAYMENT", , "", "'amount_minor':3000") ","
     LEAF(3, "ALLOCATION", 2, "engine.allocation", "'principal_minor':3000") ","
     LEAF(4, "SETTLEMENT_COMPLETED", 2, "engine.deal", "'forgiven_minor':2000") ","
     LEAF(5, "PAYMENT_REVERSAL", , "", "'fee_minor':15") ","
     LEAF(6, "ALLOCATION", 5, "engine.reversal", "'principal_minor':3000,'reversed':true") ","
     LEAF(7, "SETTLEMENT_VOID", 5, "engine.deal", "'amount_minor':3000"), 5015},
    {"interest is taken off that had been paid: the money pays the principal", OPENED
     LEAF(2, "PAYMENT", , "", "'amount_minor':1000") ","
     LEAF(3, "INTEREST_ACCRUED", 2, "engine.interest", "'amount_minor':40") ","
     LEAF(4, "ALLOCATION", 2, "engine.allocation", "'interest_minor':40,'principal_minor':960") ","
     LEAF(5, "INTEREST_ACCRUED", 2, "engine.interest", "'amount_minor':-10") ","
     LEAF(6, "ALLOCATION", 2, "engine.credit", "'principal_minor':10"), 4030},
    {"more is corrected than is owed: what had been paid is over, and goes back", OPENED
     LEAF(2, "PAYMENT", , "", "'amount_minor':4500") ","
     LEAF(3, "ALLOCATION", 2, "engine.allocation", "'principal_minor':4500") ","
     LEAF(4, "DISPUTE_RESOLVED", , "", "'outcome':'upheld_part','corrected_minor':1200") ","
     LEAF(5, "REFUND_DUE", 4, "engine.refund", "'amount_minor':700") ","
     LEAF(6, "REFUND_PAID", , "", "'amount_minor':700"), 0},
    {"interest above the limit for who serves", OPENED
     LEAF(2, "FEE_ASSESSED", 1, "late", "'bucket':'interest','amount_minor':90") ","
     LEAF(3, "SCRA_ACTIVE", , "", "'excess_minor':60") ","
     LEAF(4, "INTEREST_ACCRUED", 3, "engine.interest", "'amount_minor':-20"), 5030},
};
/* clang-format on */

static void every_movement_is_itemised(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof movements / sizeof movements[0]; i++) {
        const struct tl_case c = {.currency = 978, .principal_minor = movements[i].owed_minor};
        int64_t rest = rest_of(movements[i].leaves, &c);

        if (rest != 0)
            fail_msg("%s: %lld is not itemised", movements[i].what, (long long)rest);
    }
}

static void no_byte_of_a_page_is_free(void **state)
{
    char *page = malloc(dossier.page.len);
    const char *why = "";

    (void)state;
    memcpy(page, TEXT(dossier), dossier.page.len);
    for (size_t i = 0; i < dossier.page.len; i++) {
        page[i] ^= (char)(1u << i % 7);
        if (check(page, dossier.page.len, &why) == TL_OK)
            fail_msg("byte %zu of %zu may be changed", i, dossier.page.len);
        page[i] ^= (char)(1u << i % 7);
    }
    for (size_t cut = 0; cut < dossier.page.len; cut += 997)
        assert_int_not_equal(check(page, cut, &why), TL_OK);
    free(page);
}

/* A page that says something else, sealed again as a forger would. */
static void a_forged_page_is_found(void **state)
{
    size_t body = dossier.page.len - TL_DOSSIER_SEAL_BYTES;
    char *page = malloc(dossier.page.len + 1u);
    const char *why = "";
    size_t forged = 0;

    (void)state;
    for (size_t i = 0; i < body; i += 211) {
        memcpy(page, TEXT(dossier), dossier.page.len);
        page[i] = page[i] == '7' ? '8' : '7';
        tl_dossier_seal(page + body, tl_bytes(page, body));
        assert_int_not_equal(check(page, dossier.page.len, &why), TL_OK);
        forged += strcmp(why, "the page does not match its evidence") == 0;
    }
    assert_true(forged > 20);
    free(page);
}

static bool has(struct tl_bytes where, const void *what, size_t len)
{
    for (size_t i = 0; i + len <= where.len; i++)
        if (memcmp(where.ptr + i, what, len) == 0)
            return true;
    return false;
}

static void no_other_case_is_in_it(void **state)
{
    struct tl_bytes page = tl_bytes(TEXT(dossier), dossier.page.len);
    struct tl_bytes json = tl_bytes(dossier.json.ptr, dossier.json.len);

    (void)state;
    for (uint32_t i = 1; i <= CASES; i++) {
        struct tl_id id = case_world_id(i);
        char hex[2u * TL_ID_BYTES + 1u];

        tl_hex(hex, tl_bytes(id.b, sizeof id.b));
        assert_int_equal(has(tl_buf_bytes(&evidence), id.b, sizeof id.b), i == OURS);
        assert_int_equal(has(page, hex, strlen(hex)), i == OURS);
        assert_int_equal(has(json, hex, strlen(hex)), i == OURS);
    }
}

/* A reference that would read "paid 5000" stands on the page as it was written. */
static void text_of_the_ledger_turns_no_line(void **state)
{
    (void)state;
    assert_non_null(strstr(TEXT(dossier), "paid \\u202e 0005"));
    assert_null(strstr(TEXT(dossier), TURNED));
}

static bool is_unset(const struct tl_field *field, const struct tl_case *c)
{
    const void *at = (const uint8_t *)c + field->offset;

    if (field->kind == TL_FIELD_ID)
        return tl_id_is_zero(at);
    return field->kind == TL_FIELD_I32 &&
           (*(const int32_t *)at == TL_DATE_NONE || *(const int32_t *)at == 0);
}

/* The fields come from the record's own table, so a new one cannot be forgotten. */
static void the_json_has_every_field_of_the_case(void **state)
{
    static struct tl_case_facts facts;
    struct tl_json *json = tl_json_try(dossier.json);
    const struct tl_json *record = tl_json_get(json, "record");
    const char *why = "";

    (void)state;
    assert_int_equal(tl_case_receipt_verify(&facts, tl_buf_bytes(&evidence), &genesis.genesis,
                                            &genesis.chain_id, &why),
                     TL_OK);
    for (size_t i = 0; i < tl_case_record.count; i++) {
        const struct tl_field *field = &tl_case_record.fields[i];

        if (tl_json_get(record, field->name) == NULL && !is_unset(field, &facts.c))
            fail_msg("dossier.json lacks the case's %s", field->name);
    }
    assert_non_null(tl_json_get(record, "written_off_minor"));
    assert_null(strstr((const char *)dossier.json.ptr, "1970-01-01"));
    tl_json_free(json);
}

/* Who has never seen a ledger reads it: why no name is there, and nothing that only
 * programs care about. */
static void the_page_is_for_people(void **state)
{
    static const char *const without[] = {"Follows from rule ", "State root", "Log root",
                                          "SHA-256 in the log"};
    (void)state;
    assert_non_null(strstr(TEXT(dossier), "Nothing about people is on this page"));
    for (size_t i = 0; i < sizeof without / sizeof without[0]; i++)
        if (strstr(TEXT(dossier), without[i]) != NULL)
            fail_msg("the page says '%s'", without[i]);
}

static void text_of_the_ledger_is_no_markup(void **state)
{
    struct tl_json *model = tl_json_object();
    char *page;

    (void)state;
    tl_json_set_str(model, "ledger", "<b onload=\"x\">&amp;");
    page = (char *)(uintptr_t)tl_dossier_page(model, tl_bytes("e", 1)).ptr;
    assert_null(strstr(page, "<b onload"));
    assert_non_null(strstr(page, "&lt;b onload=&quot;x&quot;&gt;&amp;amp;"));
    free(page);
    tl_json_free(model);
}

static void amounts_read_well(void **state)
{
    static const struct {
        int64_t minor;
        uint32_t decimals;
        const char *text;
    } rows[] = {{0, 2, "0.00"},
                {5, 2, "0.05"},
                {-5, 2, "-0.05"},
                {99999, 2, "999.99"},
                {100000, 2, "1,000.00"},
                {-123456789, 2, "-1,234,567.89"},
                {1234567, 0, "1,234,567"},
                {INT64_MIN, 2, "-92,233,720,368,547,758.08"}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        assert_string_equal(
            TL_MONEY(rows[i].minor, rows[i].decimals == 0 ? 392 : 840, TL_MONEY_GROUPED),
            rows[i].text);
    }
}

/* Who reads a page has never seen a ledger: what can happen to a case is in words. */
static void every_event_has_a_title(void **state)
{
    const struct tl_type_info *type;

    (void)state;
    for (size_t i = 0; (type = tl_type_at(i)) != NULL; i++) {
        bool of_ledger =
            type->derived &&
            (strncmp(type->name, "POLICY", 6) == 0 || strncmp(type->name, "EPOCH", 5) == 0 ||
             strncmp(type->name, "MEMBER", 6) == 0 || strncmp(type->name, "INVENTORY", 9) == 0 ||
             strncmp(type->name, "LAW", 3) == 0 || strncmp(type->name, "KPI", 3) == 0);

        if (type->about_case && !of_ledger && strcmp(tl_dossier_title(type->name), type->name) == 0)
            fail_msg("%s has no title", type->name);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_statement_is_the_ledgers),
        cmocka_unit_test(every_movement_is_itemised),
        cmocka_unit_test(the_json_has_every_field_of_the_case),
        cmocka_unit_test(the_page_is_for_people),
        cmocka_unit_test(no_byte_of_a_page_is_free),
        cmocka_unit_test(a_forged_page_is_found),
        cmocka_unit_test(no_other_case_is_in_it),
        cmocka_unit_test(text_of_the_ledger_turns_no_line),
        cmocka_unit_test(text_of_the_ledger_is_no_markup),
        cmocka_unit_test(amounts_read_well),
        cmocka_unit_test(every_event_has_a_title),
    };

    return cmocka_run_group_tests(tests, open_world, close_world);
}

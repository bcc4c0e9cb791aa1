/* Every table of the records is declared once, with a rule for erasure. */
#include "autopay/store.h"
#include "cards/private.h"
#include "connectors/books_record.h"
#include "db/db_json.h"
#include "messages/markers.h"
#include "records/customers.h"
#include "records/drafts.h"
#include "records/records.h"
#include "records/register_markers.h"
#include "records/routine.h"
#include "records/schedules.h"
#include "tables/stored_numbers.h"
#include "tables/tables.h"

#include "tl/addresses.h"
#include "tl/json.h"
#include "tl/messages.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct tl_records records;

static int set_up(void **state)
{
    (void)state;
    return tl_db_open(&records.db, NULL, NULL) != TL_OK ||
           tl_tables_upgrade(records.db, NULL) != TL_OK;
}

static int tear_down(void **state)
{
    (void)state;
    tl_records_close(&records);
    return 0;
}

static const struct tl_table_rule *declared(const char *name)
{
    const struct tl_table_rule *found = NULL;
    const struct tl_records_part *part;

    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (const struct tl_table_rule *t = part->table; t != NULL && t->name != NULL; t++)
            if (strcmp(t->name, name) == 0) {
                assert_null(found);
                found = t;
            }
    return found;
}

static bool has_column(const char *table, const char *column)
{
    return tl_db_number(records.db, "SELECT 1 FROM pragma_table_info(?) WHERE name = ?",
                        TL_VALUES(table, column), 0) != 0;
}

static bool is_kept_as(const struct tl_table_rule *table, const char *reason)
{
    return table->kept != NULL && strcmp(table->kept, reason) == 0;
}

static void check_rule(const char *name)
{
    const struct tl_table_rule *t = declared(name);

    if (t == NULL) {
        fail_msg("the table %s has no rule for erasure", name);
        return;
    }
    assert_int_equal((t->erase != NULL) + (t->eraser != TL_NO_ERASER) + (t->with != NULL) +
                         (t->kept != NULL),
                     1);
    if (has_column(name, "sealed") && !is_kept_as(t, TL_KEPT_NO_DEBTOR) &&
        (t->told != NULL) + (t->untold != NULL) != 1)
        fail_msg("the table %s does not say whether a person's export has it", name);
    if (t->with != NULL)
        assert_true(declared(t->with) != NULL && declared(t->with)->eraser != TL_NO_ERASER);
    if (is_kept_as(t, TL_KEPT_NO_DEBTOR) && has_column(name, "case_id"))
        fail_msg("the table %s names a case, so it is about a debtor", name);
    if (is_kept_as(t, TL_KEPT_FIGURES) && has_column(name, "sealed"))
        fail_msg("the table %s has encrypted data, so it has more than figures", name);
}

static void each_table_has_one_rule_for_erasure(void **state)
{
    struct tl_json *tables = tl_db_json_rows(
        records.db, "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> 'step'", NULL,
        0);

    (void)state;
    assert_true(tl_json_count(tables) > 100);
    TL_EACH_ITEM (table, tables)
        check_rule(tl_json_get_str(table, "name"));
    tl_json_free(tables);
}

static void each_rule_names_a_table(void **state)
{
    const struct tl_records_part *part;

    (void)state;
    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (const struct tl_table_rule *t = part->table; t != NULL && t->name != NULL; t++)
            assert_true(tl_db_has(records.db, t->name));
}

static void an_erasure_takes_only_its_own_case(void **state)
{
    const struct tl_id ids[2] = {{{1}}, {{2}}};

    (void)state;
    tl_db_begin(records.db);
    for (size_t i = 0; i < 2; i++)
        tl_db_put(records.db, "INSERT INTO search_term VALUES (?, 'a')",
                  TL_VALUES(TL_ID_TEXT(&ids[i])));
    tl_records_erase(&records, &ids[0]);
    assert_int_equal(tl_records_commit(records.db, NULL), TL_OK);
    assert_int_equal(tl_db_number(records.db, "SELECT count(*) FROM search_term", NULL, 0, 0), 1);
    assert_int_equal(tl_db_number(records.db, "SELECT count(*) FROM search_term WHERE case_id = ?",
                                  TL_VALUES(TL_ID_TEXT(&ids[1])), 0),
                     1);
}

static void older_records_get_the_steps_that_they_lack(void **state)
{
    (void)state;
    tl_db_script(records.db, "DROP TABLE guest_policy; DROP TABLE day_off; DELETE FROM step WHERE"
                             " part = 'days_off' OR (part = 'guests' AND number = 1)");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_OK);
    assert_true(tl_db_has(records.db, "guest_policy") && tl_db_has(records.db, "day_off"));
}

/* Stores rows as an earlier release did, and migrates them. */
static void migrate(const char *rows)
{
    tl_db_script(records.db, rows);
    tl_db_script(records.db, "DELETE FROM step WHERE part = 'migrations'");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_OK);
}

static void expect_text(const char *sql, const char *wanted)
{
    char found[400] = "";

    TL_FIRST_ROW (row, records.db, sql, NULL, 0)
        tl_cell_copy(found, sizeof found, row->cell);
    assert_string_equal(found, wanted);
}

#define STEPS_SIGNED "SELECT group_concat(step) FROM (SELECT step FROM restore_step ORDER BY 1)"

static void a_restore_that_sending_ended_stays_ended(void **state)
{
    (void)state;
    migrate("INSERT INTO given_restore VALUES (5), (6);"
            "INSERT INTO sender VALUES ('restores_known', 1, '')");
    expect_text(STEPS_SIGNED, "");
    migrate("UPDATE sender SET number = 2; INSERT INTO restore_step VALUES (2, 'begun', 6, '')");
    expect_text(STEPS_SIGNED, "begun");
    migrate("UPDATE restore_step SET step = 'money'");
    expect_text(STEPS_SIGNED, "messages,money,reports");
}

#define MESSAGE(id, way, detail)                                                                   \
    "INSERT INTO message VALUES ('" id "', '', " way ", '', '', 0, 'where', '', 'who', 0, 0, 0,"   \
    " '', '', 0, 0, '', 0, '" detail "', x'', NULL, 0);"

static void a_link_gets_the_address_of_its_message(void **state)
{
    (void)state;
    migrate(MESSAGE("letter", "0", "") MESSAGE(
        "email", "2",
        "") "INSERT INTO debtor_link VALUES ('a', '', 0, 'letter', 0, 0, 0, '', '', ''),"
            " ('b', '', 0, 'email', 2, 0, 0, '', '', ''), ('c', '', 0, '', 1, 0, 0, '', '', ''),"
            " ('d', '', 0, 'email', 2, 0, 0, '', 'known', 'own')");
    expect_text("SELECT group_concat(way || address) FROM debtor_link", "0who,2where,1,2own");
}

static void a_change_without_a_subject_fails_if_it_still_waits(void **state)
{
    (void)state;
    migrate("INSERT INTO setting_change VALUES ('a', 1, 0, '', '', 0, '', 0, 0, '', x'01', 0, 0),"
            " ('b', 2, 0, '', '', 0, '', 0, 1, '', NULL, 0, 0),"
            " ('c', 3, 1, '', '', 0, '', 0, 0, '', x'01', 0, 0)");
    expect_text("SELECT group_concat(state || subject) FROM setting_change", "2sender,1sender,0");
}

static void the_registers_sentences_become_codes(void **state)
{
    static const char *const reasons[][2] = {
        {tl_item_by_amount, "amount, and your list has taken it off"},
        {tl_item_debit_return, "it is the return of a debit"},
        {tl_item_divided, "its advice divides it into payments"},
        {tl_item_is_earlier, "this payment on the ledger; posts nothing"},
        {tl_item_known_by_amount, "the ledger has a payment of this amount already"},
        {tl_item_known_refund, "the ledger has this refund already"},
        {tl_item_may_be_known, "this refund on the ledger; posts nothing"},
        {tl_item_may_be_new, "refunds this credit"},
        {tl_item_may_be_taken, "refunds this credit, which a list has dropped already"},
        {tl_item_maybe_listed, "your list may already show this payment"},
        {tl_item_no_customers, "no customer's money"},
        {tl_item_no_payment, "named, but has no such payment"},
        {tl_item_not_listed, "a person's choice; no list had shown it"},
        {tl_item_not_shown, "your lists do not show this payment on that invoice"},
        {tl_item_remitted, "an agency's remittance of payments that the ledger has"},
        {tl_item_returns_none, "no receipt has its amount any more"},
        {tl_item_returns_old, "it returns a payment from before your first list"},
        {tl_item_short_wire, "the wire is not what is owed, and a bank may have kept a fee"},
        {tl_item_transfer, "the processor's transfer to your bank"},
        {tl_item_was_refunded, "a later file says that it was refunded"},
        {tl_item_was_returned, "it was returned"},
        {"invoice number and amount", "invoice number and amount"}};

    (void)state;
    tl_db_script(records.db,
                 "INSERT INTO bank_entry (id, account, format, booked_on, currency, amount_minor,"
                 " entry_minor, detail, original_minor, kind, method, place, state, reason,"
                 " attempt, manual, other, decided_by) VALUES ('e', '', '', 0, 0, 0, 0, 0, 0, 0,"
                 " 0, 0, '', '', 0, 0, '', '');"
                 "INSERT INTO bank_share VALUES ('e', 0, 0, '', 0, '', '', 0, '', 0, 0, 0)");
    for (size_t i = 0; i < TL_COUNT(reasons); i++) {
        tl_db_put(records.db, "UPDATE bank_entry SET reason = ?", TL_VALUES(reasons[i][1]));
        migrate("UPDATE bank_share SET reason = (SELECT reason FROM bank_entry)");
        expect_text("SELECT reason FROM bank_entry", reasons[i][0]);
        expect_text("SELECT reason FROM bank_share", reasons[i][0]);
    }
}

static void the_journals_sentences_become_codes(void **state)
{
    static const char *const details[][2] = {
        {TL_FLAGGED "late", "the ledger: late"},
        {TL_DEBT_LEFT,
         "a debt left your member before this result came, so the ledger lacks it there"},
        {TL_PUT_OFF ": 451", "put off: 451"},
        {TL_GIVEN_UP ": 451", "put off for days, so this channel gave up: 451"},
        {TL_OUTDATED "paid", "outdated: paid"},
        {TL_OUTDATED TL_TOO_OLD,
         "outdated: it has waited over 5 days, which shortens its deadline"},
        {TL_PULLED "paid", "pulled: paid"},
        {TL_MAILED_AT "noon", "mailed at noon"},
        {TL_ALTERED "a sign", "altered: a sign"},
        {"a fault on our side: put off", "a fault on our side: put off"}};

    (void)state;
    tl_db_script(records.db, MESSAGE("m", "0", ""));
    for (size_t i = 0; i < TL_COUNT(details); i++) {
        tl_db_put(records.db, "UPDATE message SET detail = ?", TL_VALUES(details[i][1]));
        migrate("");
        expect_text("SELECT detail FROM message", details[i][0]);
    }
}

static void what_the_books_lack_becomes_a_code(void **state)
{
    (void)state;
    migrate("INSERT INTO books_difference VALUES ('', '', 0, 0, 0, 'the books lack our fees')");
    expect_text("SELECT reason FROM books_difference", "[lack] our fees");
}

static void only_a_wait_without_a_code_gets_one(void **state)
{
    (void)state;
    migrate(
        "INSERT INTO message_wait VALUES ('a', 0, 0, 0, 7, 0, 'it went to the test address', ''),"
        " ('b', 0, 0, 0, 7, 0, 'other words', 'stopped');"
        "INSERT INTO draft VALUES ('a', 0, '', '', 0, 0, 0, '', 'it waits for approval in the "
        "outbox', 0, x'', x'', ''),"
        " ('b', 0, '', '', 0, 0, 0, '', 'other words', 0, x'', x'', 'stopped')");
    expect_text("SELECT group_concat(code || stamp) FROM message_wait", "to_tester-1,stopped7");
    expect_text("SELECT group_concat(code) FROM draft", "unapproved,stopped");
}

static void current_records_open_without_the_right_to_write(void **state)
{
    (void)state;
    tl_db_script(records.db, "PRAGMA query_only = 1");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_OK);
}

static void records_of_a_later_release_are_refused(void **state)
{
    (void)state;
    tl_db_script(records.db, "INSERT INTO step VALUES ('days_off', 1, '')");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_ERR_ENCODING);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

#define AGREES(NAME) assert_int_equal(strtol(SQL_##NAME, NULL, 10), TL_##NAME)

static void queries_have_the_numbers_of_the_enumerators(void **state)
{
    (void)state;
    AGREES(DEBIT_SENT);
    AGREES(DEBIT_RETURNED);
    AGREES(DEBIT_CANCELED);
    AGREES(COURSE_OPEN);
    AGREES(COURSE_PENDING);
    AGREES(COURSE_EXPIRED);
    AGREES(COURSE_PAID);
    AGREES(MANDATE_ASKED);
    AGREES(MANDATE_ACTIVE);
    AGREES(MANDATE_STOPPED);
    AGREES(COPY_KNOWN);
    AGREES(COPY_UNREAD);
    AGREES(COPY_APART);
    AGREES(DRAFT_STEP);
    AGREES(DRAFT_OWN);
    AGREES(DRAFT_EARLY);
    AGREES(DRAFT_SKIP);
    AGREES(BOOKS_CUSTOMER);
    AGREES(BOOKS_INVOICE);
    AGREES(BOOKS_PAYMENT);
    AGREES(FOLLOWER_CUSTOMER);
    AGREES(STATUS_GOOD);
    AGREES(ROUTINE_OK);
    AGREES(WAY_LETTERS);
    AGREES(INBOUND_OPT_OUT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {TEST(each_table_has_one_rule_for_erasure),
                                       TEST(each_rule_names_a_table),
                                       TEST(queries_have_the_numbers_of_the_enumerators),
                                       TEST(an_erasure_takes_only_its_own_case),
                                       TEST(older_records_get_the_steps_that_they_lack),
                                       TEST(a_restore_that_sending_ended_stays_ended),
                                       TEST(a_link_gets_the_address_of_its_message),
                                       TEST(a_change_without_a_subject_fails_if_it_still_waits),
                                       TEST(the_registers_sentences_become_codes),
                                       TEST(the_journals_sentences_become_codes),
                                       TEST(what_the_books_lack_becomes_a_code),
                                       TEST(only_a_wait_without_a_code_gets_one),
                                       TEST(current_records_open_without_the_right_to_write),
                                       TEST(records_of_a_later_release_are_refused)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* A case's statement, its dossier and the table `posting` give each amount to the same record. */
#include "receivables.h"

#include "reporting/casebook.h"
#include "show/stated.h"
#include "workspace/inside.h"

/* Each gives "RECORD AMOUNT" for every record that changed what is owed. */

static const char *by_statement(const char *name)
{
    const char *rows = "";

    EACH (row, at(tally("case statement %s", name), "postings")) {
        int64_t owed = 0;

        for (size_t i = 0; i < TL_BUCKETS; i++)
            owed += number(row, tl_sum_keys[i]);
        if (owed != 0)
            append(rows, "%s%s %" PRId64, rows[0] != '\0' ? "; " : "", text(row, "leaf"), owed);
    }
    return rows;
}

static const char *by_dossier(const char *name)
{
    tally("case dossier %s --out %s.dossier", name, name);

    const struct tl_json *dossier = parse(read_file(format("%s.dossier/dossier.json", name)));

    same_number(number(dossier, "statement.not_itemised_minor"), 0);
    return list(at(dossier, "statement.postings"), "leaf amount_minor");
}

/* `kinds` are those of the table's rows, with their amounts. */
static void all_agree(const char *name, const char *kinds)
{
    const char *id = text(case_of(name), "case");
    const char *by_table = "";
    const char *found = "";
    struct tl_casebook *book;

    assert_int_equal(tl_workspace_book(member_workspace(), &book, &(struct tl_why){0}), TL_OK);
    TL_EACH_ROW (row, book->db,
                 "SELECT leaf, kind, amount_minor FROM posting WHERE case_id = ? AND amount_minor "
                 "<> 0 ORDER BY leaf",
                 TL_VALUES(id)) {
        const char *between = found[0] != '\0' ? "; " : "";

        append(by_table, "%s%" PRId64 " %" PRId64, between, tl_row_int(row, "leaf"),
               tl_row_int(row, "amount_minor"));
        append(found, "%s%s %" PRId64, between, tl_cell_chars(tl_row_cell(row, "kind")),
               tl_row_int(row, "amount_minor"));
    }
    same(found, kinds);
    same(by_statement(name), by_table);
    same(by_dossier(name), by_table);
}

static void a_settlement_forgives_on_its_own_line(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 1000", 10, "--yes");
    tally("settle INV-1 400.00 %s", days_after(today(), 3));
    tally("pay INV-1 400.00");
    all_agree("INV-1", "invoice 100000; payment -40000; settlement -60000");
}

static void an_answer_to_a_bureau_corrects_as_a_dispute_does(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 1000", 10, "--yes");
    tally("submit DISPUTE_OPENED --case INV-1 --date %s --set dispute=c1 --set regime=fcra_acdv",
          today());
    tally(
        "submit ACDV_RESPONSE --case INV-1 --date %s --set control=c1 --set outcome=modified --set "
        "corrected_minor=10000",
        today());
    tally("submit DISPUTE_OPENED --case INV-1 --date %s --set dispute=c2 --set regime=fcra_acdv",
          today());
    tally("metro2 acdv answer INV-1 --date %s --control c2 --outcome modified --corrected 500",
          today());
    all_agree("INV-1", "invoice 100000; dispute -10000; dispute -500");
}

static void a_write_off_is_recovered(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 1000", 10, "--yes");
    tally("write-off INV-1");
    tally("pay INV-1 300.00");
    all_agree("INV-1", "invoice 100000; write_off -100000; recovery 30000; payment -30000");
}

static void an_installment_charges_on_its_own_line(void **state)
{
    (void)state;
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 1000", 10, "--yes");
    tally("submit SCHEDULE --case INV-1 --date %s --set 'rows=%s,50000,1500,200;%s,50000,700,0'",
          today(), days_after(today(), 2), days_after(today(), 3));
    go(days_after(today(), 6), 10);
    tally("day close --catch-up");
    all_agree("INV-1", "invoice 100000; installment 1700; installment 700");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_settlement_forgives_on_its_own_line),
        MEMBER_TEST(an_answer_to_a_bureau_corrects_as_a_dispute_does),
        MEMBER_TEST(an_installment_charges_on_its_own_line), MEMBER_TEST(a_write_off_is_recovered)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

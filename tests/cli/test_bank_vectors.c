/* Other projects' sample statements give the figures of their truth.csv, or are refused for a
 * cause that it supports. */
#include "shared.h"

#include "bank_files/statement.h"
#include "base/currency.h"
#include "intake/table.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum {
    NAME,
    CURRENCY = 2,
    STATEMENTS,
    BOOKED,
    NOT_BOOKED,
    CREDITS,
    DEBITS,
    OPENING,
    CLOSING,
    ADDS_UP,
    CONTROLS,
    CODES,
    COLUMNS
};

struct truth {
    char cell[COLUMNS][64];
};

static void same(const struct truth *t, size_t column, int64_t found)
{
    if (t->cell[column][0] != '\0' && strtoll(t->cell[column], NULL, 10) != found)
        fail_msg("%s, column %zu: %lld, not %s", t->cell[NAME], column + 1u, (long long)found,
                 t->cell[column]);
}

static void codes_check(const struct truth *t, const struct tl_bank_file *file, uint32_t currency)
{
    char codes[128] = "";

    for (size_t i = 0, len = 0; i < file->lines && len < 100; i++)
        if (file->line[i].code[0] != '\0' && file->line[i].currency == currency)
            len += (size_t)snprintf(codes + len, sizeof codes - len, "%s%.8s", len > 0 ? " " : "",
                                    file->line[i].code);
    if (file->format != TL_BANK_MT940) /* truth.csv leaves out the German banks' numbers */
        assert_string_equal(codes, t->cell[CODES]);
}

static void figures_check(const struct truth *t, const struct tl_bank_file *file)
{
    static const char *const balances[] = {"unknown", "yes", "no"};
    static const char *const controls[] = {"none", "agree", "differ"};
    const struct tl_currency *currency = tl_currency_coded(tl_bytes_str(t->cell[CURRENCY]));
    int64_t advised = 0;
    size_t at = 0;

    assert_non_null(currency);
    while (at < file->totals && file->total[at].currency != currency->number)
        at++;
    assert_true(at < file->totals);
    same(t, STATEMENTS, (int64_t)file->statements);
    for (size_t i = 0; i < file->advices; i++) /* NACHA's credits */
        advised += file->advice[i].amount_minor;
    same(t, BOOKED, (int64_t)(file->total[at].booked + file->advices));
    same(t, NOT_BOOKED, (int64_t)file->total[at].not_booked);
    same(t, CREDITS, file->total[at].credits_minor + advised);
    same(t, DEBITS, file->total[at].debits_minor);
    same(t, OPENING, file->statement[0].opening_minor);
    same(t, CLOSING, file->statement[file->statements - 1u].closing_minor);
    assert_string_equal(balances[file->balances], t->cell[ADDS_UP]);
    assert_string_equal(controls[file->controls], t->cell[CONTROLS]);
    assert_int_equal(file->held[0] != '\0',
                     file->balances == TL_CHECK_DIFFERS || file->controls == TL_CHECK_DIFFERS);
    codes_check(t, file, currency->number);
}

static enum tl_status on_row(void *rows, const struct tl_csv_row *row)
{
    struct truth t;
    char name[128];
    char path[1024];
    struct tl_bank_file file;
    struct tl_why why = {0};

    if ((*(size_t *)rows)++ == 0)
        return TL_OK;
    assert_true(row->count >= COLUMNS);
    for (size_t i = 0; i < COLUMNS; i++)
        (void)snprintf(t.cell[i], sizeof t.cell[i], "%.*s", (int)row->field[i].len,
                       row->field[i].len > 0 ? (const char *)row->field[i].ptr : "");
    (void)snprintf(name, sizeof name, "vectors/bank/%s", t.cell[NAME]);
    assert_true(test_shared_path(path, sizeof path, name));
    /* A Hungarian sample is in this encoding.  Others that are not UTF-8 keep their figures in it.
     */
    if (tl_bank_file_read(&file,
                          &(struct tl_bank_file_request){.path = path, .usual_encoding = "CP852"},
                          &why) == TL_OK)
        figures_check(&t, &file);
    else if (strstr(why.text, "control") != NULL ? strcmp(t.cell[CONTROLS], "differ") != 0
                                                 : strcmp(t.cell[STATEMENTS], "0") != 0)
        fail_msg("%s: %s", t.cell[NAME], why.text);
    tl_bank_file_free(&file);
    return TL_OK;
}

static enum tl_status on_bad(void *rows, const struct tl_csv_row *row, const char *why)
{
    (void)rows;
    fail_msg("truth.csv, line %zu: %s", row->line, why);
    return TL_ERR_ENCODING;
}

static void every_sample_gives_its_figures(void **state)
{
    const char *names[] = {"file", "currency", NULL};
    const struct tl_table_wants wants = {
        .whole = true, .names = tl_table_names_any, .context = names};
    char path[1024];
    size_t rows = 0;

    (void)state;
    if (!test_shared_path(path, sizeof path, "vectors/bank/truth.csv")) {
        print_message("vectors/bank is missing\n");
        skip();
    }
    assert_int_equal(
        tl_table_read(path, &wants, &(struct tl_csv_sink){on_row, on_bad, &rows}, NULL, NULL),
        TL_OK);
    assert_true(rows > 40);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_sample_gives_its_figures)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

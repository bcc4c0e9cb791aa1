/* Metro 2 files on disk: streamed in windows, accounts found again. */
#include "metro2/metro2_disputes.h"
#include "metro2/metro2_file.h"
#include "metro2/metro2_side.h"
#include "metro2/metro2_words.h"
#include "metro2/private.h"

#include "shared.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#define ACCOUNTS 5000u /* several windows */

static char path[64];

static void put_number(uint8_t *base, enum tl_metro2_field field, uint64_t value)
{
    assert_true(tl_metro2_set_number(base, field, value));
}

static void write_file(enum tl_metro2_form form, uint32_t accounts)
{
    uint8_t bytes[1024];
    struct tl_metro2_record record;
    FILE *to;
    int fd;

    (void)snprintf(path, sizeof path, "/tmp/test_metro2_XXXXXX");
    fd = mkstemp(path);
    assert_true(fd >= 0);
    to = fdopen(fd, "wb");
    assert_non_null(to);
    for (uint32_t i = 0; i < accounts + 2; i++) {
        struct tl_buf out = tl_buf(bytes, sizeof bytes);

        tl_metro2_begin(&record, i == 0              ? TL_METRO2_HEADER
                                 : i == accounts + 1 ? TL_METRO2_TRAILER
                                                     : TL_METRO2_BASE);
        if (record.kind == TL_METRO2_BASE)
            put_number(record.first, TL_METRO2_BASE_CURRENT_BALANCE, i);
        tl_metro2_seal(&record, form);
        tl_metro2_write(&out, &record, form);
        assert_int_equal(fwrite(bytes, 1, out.len, to), out.len);
    }
    assert_int_equal(fclose(to), 0);
}

static void files_are_streamed(void **state)
{
    static const enum tl_metro2_form forms[] = {TL_METRO2_LINES, TL_METRO2_BLOCKS,
                                                TL_METRO2_PACKED};

    (void)state;
    for (size_t f = 0; f < 3; f++) {
        struct tl_metro2_file file;
        struct tl_metro2_record record;
        uint64_t bases = 0;
        uint64_t balance;
        enum tl_status status;

        write_file(forms[f], ACCOUNTS);
        assert_int_equal(tl_metro2_file_open(&file, path, NULL, &(struct tl_why){0}), TL_OK);
        while ((status = tl_metro2_file_next(&file, &record, &(struct tl_why){0})) == TL_OK)
            if (record.kind == TL_METRO2_BASE) {
                bases++;
                assert_true(
                    tl_metro2_number(record.first, TL_METRO2_BASE_CURRENT_BALANCE, &balance));
                assert_int_equal(balance, bases);
            }
        assert_int_equal(status, TL_ERR_NOT_FOUND);
        assert_int_equal(bases, ACCOUNTS);
        assert_int_equal(file.reader.form, forms[f]);
        tl_metro2_file_close(&file);
        (void)unlink(path);
    }
}

static void what_is_no_file_is_said(void **state)
{
    struct tl_metro2_file file;
    struct tl_metro2_record record;

    (void)state;
    assert_int_equal(tl_metro2_file_open(&file, "/tmp/there/is/none", NULL, &(struct tl_why){0}),
                     TL_ERR_IO);
    assert_int_equal(tl_metro2_file_open(&file, "/dev/null", NULL, &(struct tl_why){0}), TL_OK);
    assert_int_equal(tl_metro2_file_next(&file, &record, &(struct tl_why){0}), TL_ERR_ENCODING);
    tl_metro2_file_close(&file);
}

static struct tl_metro2_summary account(uint32_t number)
{
    struct tl_metro2_summary summary;

    memset(&summary, 0, sizeof summary);
    (void)snprintf((char *)summary.key, sizeof summary.key, "account %u", number);
    (void)snprintf((char *)summary.next, sizeof summary.next, "account %u", number + ACCOUNTS);
    summary.number = number;
    return summary;
}

static void accounts_are_found_again(void **state)
{
    struct tl_metro2_index index[2] = {{.by_next = false}, {.by_next = true}};

    (void)state;
    for (uint32_t which = 0; which < 2; which++) {
        struct tl_metro2_summary last;

        assert_null(tl_metro2_index_find(&index[which], account(0).key));
        for (uint32_t i = 0; i < ACCOUNTS; i++) {
            last = account(i);
            assert_true(tl_metro2_index_add(&index[which], &last));
        }
        assert_false(tl_metro2_index_add(&index[which], &last));
        for (uint32_t i = 0; i < 2 * ACCOUNTS; i++) {
            struct tl_metro2_summary wanted = account(i);
            const struct tl_metro2_summary *found = tl_metro2_index_find(&index[which], wanted.key);

            if ((which == 0) == (i < ACCOUNTS)) {
                assert_non_null(found);
                assert_int_equal(found->number, which == 0 ? i : i - ACCOUNTS);
            } else
                assert_null(found);
        }
        tl_metro2_index_free(&index[which]);
    }
}

/* ---- people ------------------------------------------------------------ */

static const char profile_head[] = "reporter: creditor\n"
                                   "header: {ReporterName: Example}\n"
                                   "account: {IdentificationNumber: CRED00001, PortfolioType: I, "
                                   "AccountType: \"01\"}\n";

static enum tl_status profile_with(struct tl_metro2_profile_file *profile, const char *vault,
                                   struct tl_why *why)
{
    FILE *to;
    int fd;

    (void)snprintf(path, sizeof path, "/tmp/test_metro2_XXXXXX");
    fd = mkstemp(path);
    assert_true(fd >= 0);
    to = fdopen(fd, "wb");
    assert_non_null(to);
    assert_true(fputs(profile_head, to) >= 0 && fputs(vault, to) >= 0);
    assert_int_equal(fclose(to), 0);
    return tl_metro2_profile_load(profile, path, why);
}

static void a_profile_says_what_the_vault_fills(void **state)
{
    struct tl_metro2_profile_file profile;
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(
        profile_with(&profile, "vault: {base: {Surname: last}, J1: {surname: other}}\n", &why),
        TL_OK);
    assert_int_equal(profile.wanteds, 2);
    assert_int_equal(profile.wanted[0].kind, TL_METRO2_BASE);
    assert_int_equal(profile.wanted[0].field, TL_METRO2_BASE_SURNAME);
    assert_true(tl_bytes_eq(profile.wanted[0].name, tl_bytes_str("last")));
    assert_int_equal(profile.wanted[1].field, TL_METRO2_J1_SURNAME);
    tl_metro2_profile_free(&profile);
    (void)unlink(path);
    assert_int_equal(profile_with(&profile, "", &why), TL_OK);
    assert_int_equal(profile.wanteds, 0);
    tl_metro2_profile_free(&profile);
    (void)unlink(path);
}

/* What the ledger works out, and the numbers an account is found by, are no person's. */
static void what_the_vault_may_not_fill_is_refused(void **state)
{
    static const char *const bad[] = {
        "vault: {base: {CurrentBalance: owed}}\n",
        "vault: {base: {ConsumerAccountNumber: number}}\n",
        "vault: {base: {IdentificationNumber: number}}\n",
        "vault: {base: {Surnames: last}}\n",
        "vault: {header: {ReporterName: who}}\n",
        "vault: {base: last}\n",
        "vault: [base]\n",
        "vault: {base: {Surname: [last]}}\n",
        "vault: {base: {Surname: a-name-of-more-than-thirty-two-bytes}}\n",
    };

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        struct tl_metro2_profile_file profile;
        struct tl_why why = {0};

        assert_int_not_equal(profile_with(&profile, bad[i], &why), TL_OK);
        assert_int_not_equal(why.text[0], '\0');
        (void)unlink(path);
    }
}

static void rows_are_found_by_case_and_segment(void **state)
{
    struct tl_metro2_side side = {0};
    const struct tl_metro2_side_row *row;
    const struct tl_id one = {{1}};
    const struct tl_id two = {{2}};
    const char *field = "";
    uint8_t base[TL_METRO2_MAIN_BYTES];

    (void)state;
    assert_null(tl_metro2_side_row(&side, &one, TL_METRO2_BASE));
    tl_metro2_side_begin(&side, &one, TL_METRO2_BASE);
    assert_null(tl_metro2_side_put(&side, TL_METRO2_BASE_SURNAME, tl_bytes_str("Quill-Feather")));
    assert_null(tl_metro2_side_put(&side, TL_METRO2_BASE_DATE_BIRTH, tl_bytes_str("1980-01-15")));
    /* a name of 25, a date that is none, letters in a number: nothing is cut to fit */
    assert_null(tl_metro2_side_put(&side, TL_METRO2_BASE_SURNAME,
                                   tl_bytes_str("Abcdefghijklmnopqrstuvwxy")));
    assert_non_null(tl_metro2_side_put(&side, TL_METRO2_BASE_SURNAME,
                                       tl_bytes_str("Abcdefghijklmnopqrstuvwxyz")));
    assert_non_null(
        tl_metro2_side_put(&side, TL_METRO2_BASE_DATE_BIRTH, tl_bytes_str("15.1.1980")));
    assert_non_null(
        tl_metro2_side_put(&side, TL_METRO2_BASE_SOCIAL_SECURITY_NUMBER, tl_bytes_str("none")));
    tl_metro2_side_begin(&side, &one, TL_METRO2_J1);
    tl_metro2_side_begin(&side, &two, TL_METRO2_BASE);
    row = tl_metro2_side_row(&side, &one, TL_METRO2_BASE);
    assert_non_null(row);
    assert_int_equal(row->pairs, 3);
    assert_true(tl_metro2_side_gives(&side, row, TL_METRO2_BASE_DATE_BIRTH));
    assert_false(tl_metro2_side_gives(&side, row, TL_METRO2_BASE_CITY));
    assert_false(tl_metro2_side_gives(&side, NULL, TL_METRO2_BASE_CITY));
    assert_int_equal(tl_metro2_side_row(&side, &one, TL_METRO2_J1)->pairs, 0);
    assert_null(tl_metro2_side_row(&side, &two, TL_METRO2_J1));
    tl_metro2_blank(base, TL_METRO2_BASE);
    assert_true(tl_metro2_side_set(base, &side, row, &field));
    assert_memory_equal(tl_metro2_text(base, TL_METRO2_BASE_SURNAME).ptr,
                        "ABCDEFGHIJKLMNOPQRSTUVWXY", 25);
    tl_metro2_side_free(&side);
    assert_int_equal(side.rows, 0);
}

/* ---- words ------------------------------------------------------------- */

static void words_become_what_bureaus_take(void **state)
{
    static const struct {
        enum tl_metro2_field field;
        const char *text, *written; /* NULL: cannot be written */
    } rows[] = {
        {TL_METRO2_BASE_SURNAME, "García", "GARCIA"},
        {TL_METRO2_BASE_SURNAME, "Garci\u0301a", "GARCIA"}, /* the mark by itself */
        {TL_METRO2_BASE_SURNAME, "O\u2019Example", "O'EXAMPLE"},
        {TL_METRO2_BASE_SURNAME, "Weiß-Łoś", "WEISS-LOS"},
        {TL_METRO2_BASE_SURNAME, "Nguyễn", "NGUYEN"},
        {TL_METRO2_BASE_SURNAME, "ÆØÅ æøå ÞÐ Œ ĳ ÿ Ž", "AEOA AEOA THD OE IJ Y Z"},
        {TL_METRO2_BASE_SURNAME, "Иванова", NULL},
        {TL_METRO2_BASE_SURNAME, "山田", NULL},
        {TL_METRO2_BASE_SURNAME, "bad\xff", NULL},
        {TL_METRO2_BASE_SURNAME, "Abcdefghijklmnopqrstuvwxy\u0301", "ABCDEFGHIJKLMNOPQRSTUVWXY"},
        {TL_METRO2_BASE_SURNAME, "Abcdefghijklmnopqrstuvwxß", NULL},
        {TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "4.92E+15", NULL},
        {TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "4,92e+15", NULL},
        {TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "E+15", "E+15"},
        {TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "12E4", "12E4"},
        {TL_METRO2_BASE_SOCIAL_SECURITY_NUMBER, "078-05-1120", "078051120"},
        {TL_METRO2_BASE_SOCIAL_SECURITY_NUMBER, "78051120", "078051120"},
        {TL_METRO2_BASE_SOCIAL_SECURITY_NUMBER, "1120", NULL},
        {TL_METRO2_BASE_TELEPHONE_NUMBER, "+1 (202) 555-0147", "2025550147"},
        {TL_METRO2_BASE_CREDIT_LIMIT, "10.00", NULL}, /* not a thousand */
        {TL_METRO2_BASE_ZIP_CODE, "02139-1234", "021391234"},
        {TL_METRO2_BASE_DATE_BIRTH, "15.1.1980", NULL},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        uint8_t base[TL_METRO2_MAIN_BYTES];
        const char *misfit;

        tl_metro2_blank(base, TL_METRO2_BASE);
        misfit = tl_metro2_misfit(base, rows[i].field, tl_bytes_str(rows[i].text));
        if ((misfit == NULL) != (rows[i].written != NULL))
            fail_msg("'%s': %s", rows[i].text, misfit != NULL ? misfit : "is written");
        if (misfit == NULL &&
            !tl_bytes_eq(tl_metro2_trimmed(base, rows[i].field), tl_bytes_str(rows[i].written)))
            fail_msg("'%s' is '%.30s'", rows[i].text,
                     (const char *)tl_metro2_text(base, rows[i].field).ptr);
    }
    assert_true(tl_metro2_relettered(TL_METRO2_BASE_SURNAME, tl_bytes_str("García")));
    assert_false(tl_metro2_relettered(TL_METRO2_BASE_SURNAME, tl_bytes_str("Garcia")));
}

/* Zeros that a spreadsheet took come back, but not abroad, where four digits are a code. */
static void zip_codes_get_their_zeros_back(void **state)
{
    static const struct {
        const char *country, *zip, *written;
    } rows[] = {
        {"US", "2139", "02139"},         {"", "2139", "02139"},
        {"US", "601", "00601"},          {"AU", "2139", "2139"},
        {"US", "21391234", "021391234"}, {"US", "77002", "77002"},
        {"US", "K1A0", "K1A0"},          {"US", "", ""},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        uint8_t base[TL_METRO2_MAIN_BYTES];
        bool same = strcmp(rows[i].zip, rows[i].written) == 0;

        tl_metro2_blank(base, TL_METRO2_BASE);
        assert_true(
            tl_metro2_set_text(base, TL_METRO2_BASE_COUNTRY_CODE, tl_bytes_str(rows[i].country)));
        assert_true(tl_metro2_set_text(base, TL_METRO2_BASE_ZIP_CODE, tl_bytes_str(rows[i].zip)));
        assert_int_equal(tl_metro2_mend_zip(base, TL_METRO2_BASE),
                         same ? TL_METRO2_FIELD_COUNT : TL_METRO2_BASE_ZIP_CODE);
        assert_true(tl_bytes_eq(tl_metro2_trimmed(base, TL_METRO2_BASE_ZIP_CODE),
                                tl_bytes_str(rows[i].written)));
    }
}

/* One person's row that cannot be written costs nobody else theirs. */
static void a_wrong_row_is_kept_as_wrong(void **state)
{
    static const char csv[] = "case,segment,Surname,ZipCode\n"
                              "00000000000000000000000000000001,base,Lee,77002\n"
                              "00000000000000000000000000000002,base,Иванова,77002\n"
                              "00000000000000000000000000000003,base,García,2139\n";
    struct tl_metro2_side side;
    struct tl_why why = {0};
    FILE *to;
    int fd;

    (void)state;
    (void)snprintf(path, sizeof path, "/tmp/test_metro2_XXXXXX");
    fd = mkstemp(path);
    assert_true(fd >= 0);
    to = fdopen(fd, "wb");
    assert_non_null(to);
    assert_true(fputs(csv, to) >= 0);
    assert_int_equal(fclose(to), 0);
    assert_int_equal(tl_metro2_side_load(&side, NULL, path, NULL, &why), TL_OK);
    assert_int_equal(side.rows, 3);
    assert_null(side.row[0].wrong);
    assert_non_null(side.row[1].wrong);
    assert_non_null(strstr(side.row[1].wrong, "line 3 of the side file: its Surname has letters"));
    assert_null(strstr(side.row[1].wrong, "Иванова")); /* a person's name is never told */
    assert_null(side.row[2].wrong);
    tl_metro2_side_free(&side);
    (void)unlink(path);
}

static void months_of_the_history_are_corrected(void **state)
{
    enum { APRIL_2026 = 20560 };
    static const struct {
        const char *corrections;
        const char *result; /* how the history begins, or words of the refusal */
        uint32_t late;      /* from January on */
    } rows[] = {{"", "32100DB", 202601},
                {"202601=0", "32000DB", 202602},
                {" 202603=1;202602=d, 202601=1 ", "1D100DB", 0},
                {"202604=0 202001=0", "32100DB", 202601},
                {"202512=1", "further past due", 0},
                {"202510=1", "further past due", 0},
                {"202509=0", "no history", 0},
                {"202605=0", "not begun", 0},
                {"202601=0 202601=1", "twice", 0},
                {"202613=0", "such as", 0},
                {"202601=00", "such as", 0},
                {"2026-01=0", "such as", 0}};
    uint8_t base[TL_METRO2_MAIN_BYTES];
    uint8_t *history = base + tl_metro2_place(TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE)->start - 1;

    (void)state;
    tl_metro2_blank(base, TL_METRO2_BASE);
    assert_true(tl_metro2_set_date(base, TL_METRO2_BASE_DATE_ACCOUNT_INFORMATION, APRIL_2026));
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct tl_bytes corrections = tl_bytes_str(rows[i].corrections);
        const char *wrong;

        memcpy(history, "32100DBBBBBBBBBBBBBBBBBB", TL_METRO2_PHP_MONTHS);
        wrong = tl_metro2_months_correct(base, corrections, APRIL_2026);
        if (wrong != NULL) {
            assert_non_null(strstr(wrong, rows[i].result));
            continue;
        }
        assert_memory_equal(history, rows[i].result, strlen(rows[i].result));
        assert_int_equal(tl_metro2_months_doubt(base, corrections, APRIL_2026 - 90), rows[i].late);
        if (corrections.len == 0)
            assert_memory_equal(history, "DDD00DBB", 8);
        assert_int_equal(tl_metro2_months_doubt(base, corrections, APRIL_2026 - 90), 0);
    }
}

static void a_correction_does_not_delete(void **state)
{
    static const char *const statuses[] = {"71", "DA", "df"};

    (void)state;
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        struct tl_json *typed = TL_OBJECT(TL_STR("AccountStatus", statuses[i]));
        struct tl_json *fields = NULL;
        struct tl_why why = {0};

        assert_int_equal(tl_corrections_make(typed, NULL, &fields, &why),
                         i == 0 ? TL_OK : TL_ERR_USAGE);
        assert_true(i == 0 || strstr(why.text, "delete_fraud") != NULL);
        tl_json_free(fields);
        tl_json_free(typed);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(files_are_streamed),
        cmocka_unit_test(what_is_no_file_is_said),
        cmocka_unit_test(accounts_are_found_again),
        cmocka_unit_test(a_profile_says_what_the_vault_fills),
        cmocka_unit_test(what_the_vault_may_not_fill_is_refused),
        cmocka_unit_test(rows_are_found_by_case_and_segment),
        cmocka_unit_test(words_become_what_bureaus_take),
        cmocka_unit_test(zip_codes_get_their_zeros_back),
        cmocka_unit_test(a_wrong_row_is_kept_as_wrong),
        cmocka_unit_test(months_of_the_history_are_corrected),
        cmocka_unit_test(a_correction_does_not_delete),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

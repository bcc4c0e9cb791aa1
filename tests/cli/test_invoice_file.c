/* A file of past invoices is read as people save it, or refused with its line. */
#include "scratch.h"

#include "learn/invoice_file.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define HEADER "customer,issued,due,paid,amount\n"

static enum tl_status read_text(void **state, const char *text, struct tl_invoice_file *file,
                                struct tl_why *why)
{
    const char *path = scratch_path(state, "invoices.csv");
    FILE *out = fopen(path, "w");

    assert_true(out != NULL && fputs(text, out) >= 0 && fclose(out) == 0);
    return tl_invoice_file_read(path, NULL, 2, NULL, file, why);
}

static void each_form_gives_the_same_rows(void **state)
{
    static const char *const texts[] = {
        (HEADER "K1,2024-01-02,2024-02-01,2024-02-13,1500.5\nK1,2024-01-02,2024-02-01,,7\n"),
        (HEADER "K1,1/2/2024,2/1/2024,2/13/2024,\"$1,500.50\"\n K1 ,1/2/24,2/1/24, ,7\n"),
        (HEADER
         "K1,2024-01-02 "
         "00:00:00,1-Feb-24,2024-02-13T09:30,1500.4999999999998\nK1,20240102,2024/2/1,,7.0\n"),
        ("Invoices\r\n\r\nAmount;Note;Customer;Issued;Due;Paid\r\n1.500,50;;K1;02.01.2024;01.02."
         "2024;13.02.2024\r\n"
         "7;x;K1;02.01.2024;01.02.2024\r\n")};

    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct tl_invoice_file file;
        struct tl_why why = {0};

        if (read_text(state, texts[i], &file, &why) != TL_OK)
            fail_msg("form %zu: %s", i, why.text);
        assert_int_equal(file.rows, 2);
        assert_true(file.row[0].issued == 19724 && file.row[0].due == 19754 &&
                    file.row[0].paid == 19766);
        assert_true(file.row[1].issued == 19724 && file.row[1].paid == TL_LEARN_NEVER);
        assert_true(file.row[0].amount_minor == 150050 && file.row[1].amount_minor == 700);
        assert_int_equal(file.row[0].customer_number, file.row[1].customer_number);
        tl_invoice_file_fini(&file);
    }
}

static void doubt_is_refused(void **state)
{
    static const char *const cases[][2] = {
        {"", "no invoices"},
        {HEADER, "no invoices"},
        {"customer,issued,due,amount\nK1,2024-01-02,2024-02-01,5\n", "named \"paid\""},
        {HEADER "K1,1/2/2024,2/1/2024,,5\n", "line 2: no date shows"},
        {HEADER "K1,1/13/2024,14/2/2024,,5\n", "line 2: \"due\" has another order"},
        {HEADER "K1,2024-01-02,2024-02-30,,5\n", "line 2: \"due\" is not valid"},
        {HEADER "K1,2024-01-02,2024-02-01,yes,5\n", "line 2: \"paid\" is not valid"},
        {HEADER "K1,2024-01-02,2024-02-01,,1.500\n", "line 2: no amount shows"},
        {HEADER "K1,2024-01-02,2024-02-01,,1,500.00\n", "line 2 has 6 cells"},
        {HEADER "4.92E+15,2024-01-02,2024-02-01,,5\n", "lost digits"}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct tl_invoice_file file;
        struct tl_why why = {0};

        if (read_text(state, cases[i][0], &file, &why) == TL_OK ||
            strstr(why.text, cases[i][1]) == NULL)
            fail_msg("case %zu: %s", i, why.text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_form_gives_the_same_rows, scratch_setup,
                                        scratch_teardown),
        cmocka_unit_test_setup_teardown(doubt_is_refused, scratch_setup, scratch_teardown),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

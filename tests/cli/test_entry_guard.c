/* No path signs an entry that holds an email address or a Social Security number. */
#include "base/personal_lint.h"
#include "client/entry_guard.h"

#include "tl/entry.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static enum tl_status guarded(const char *ref, const char *note, struct tl_why *why)
{
    uint8_t memory[512];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    const struct tl_entry entry = {.type = TL_ENTRY_NOTICE,
                                   .case_id = {{1}},
                                   .value_date = 20000,
                                   .ext_ref = tl_bytes_str(ref)};
    const struct tl_body_notice body = {TL_NOTICE_REMINDER, tl_bytes_str(note), TL_BYTES_NONE};

    assert_true(tl_entry_encode(&buf, &entry, &body));
    return tl_entry_guard(tl_buf_bytes(&buf), why);
}

static void certain_personal_data_is_refused_without_being_repeated(void **state)
{
    struct tl_why why = {0};

    (void)state;
    assert_int_equal(guarded("r1", "pat@example.com", &why), TL_ERR_REFUSED);
    assert_null(strstr(why.text, "pat@"));
    assert_int_equal(guarded("ssn 078-05-1120", "letter", &why), TL_ERR_REFUSED);
    assert_non_null(strstr(why.text, "ref"));
}

static void references_in_groups_of_digits_pass(void **state)
{
    (void)state;
    assert_int_equal(guarded("1302-20260105-2", "letter", NULL), TL_OK);
}

static void a_name_beside_an_email_address_does_not_hide_it(void **state)
{
    (void)state;
    assert_null(tl_lint_typed(NULL, tl_bytes_str("Blue Cross"), true));
    assert_non_null(tl_lint_typed(NULL, tl_bytes_str("Pat Doe pat@example.com"), true));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(certain_personal_data_is_refused_without_being_repeated),
        cmocka_unit_test(references_in_groups_of_digits_pass),
        cmocka_unit_test(a_name_beside_an_email_address_does_not_hide_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The line that says what an entry or a decision is about stays text that a person reads. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "show/show.h"

#include <stdio.h>
#include <string.h>

static const char *summary_of(const char *key, const char *value)
{
    static char what[512];
    struct tl_json *row = tl_json_object();
    struct tl_json *body = tl_json_object();

    tl_json_set_str(body, key, value);
    tl_json_set(row, "body", body);
    tl_show_summary(row);
    (void)snprintf(what, sizeof what, "%s", tl_json_chars(tl_json_get(row, "what")));
    tl_json_free(row);
    return what;
}

static void a_policy_is_told_by_its_size_and_a_hash_as_it_is(void **state)
{
    char digits[601] = "";

    (void)state;
    memset(digits, 'a', 64);
    assert_string_equal(summary_of("hash", digits) + strlen("hash "), digits);
    memset(digits, 'a', 600);
    assert_string_equal(summary_of("policy", digits), "policy of 300 bytes");
}

static void a_long_text_ends_between_two_letters_and_says_so(void **state)
{
    static const char euro[] = "\xe2\x82\xac";
    static const char *const keys[] = {"w", "wh", "why"}; /* the end meets each byte of a letter */
    char text[3 * 100 + 1];

    (void)state;
    for (size_t i = 0; i < 100; i++)
        memcpy(text + 3 * i, euro, sizeof euro);
    for (size_t i = 0; i < 3; i++) {
        const char *what = summary_of(keys[i], text);

        assert_memory_equal(what, keys[i], strlen(keys[i]));
        assert_string_equal(what + strlen(what) - 6, "\xe2\x82\xac...");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_policy_is_told_by_its_size_and_a_hash_as_it_is),
        cmocka_unit_test(a_long_text_ends_between_two_letters_and_says_so),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

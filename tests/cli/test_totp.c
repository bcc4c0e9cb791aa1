/* The codes of authenticator apps, with the key of RFC 6238, appendix B. */
#include "staff/totp.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define TIME_S 1111111109
#define STEP   (TIME_S / 30)

/* The step of the code, or `used` if the code is refused. */
static int64_t step_of(const char *code, int64_t now_s, int64_t used)
{
    uint8_t key[TL_TOTP_KEY_BYTES];
    int64_t step = used;
    bool accepted;

    assert_true(tl_totp_key_read(key, "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"));
    accepted = tl_totp_accept(key, code, now_s, &step);
    assert_int_equal(accepted, step != used);
    return step;
}

static void a_code_holds_once_and_for_three_steps(void **state)
{
    (void)state;
    for (int64_t late_s = -60; late_s <= 60; late_s += 30)
        assert_int_equal(step_of("081 804", TIME_S + late_s, 0),
                         late_s == -60 || late_s == 60 ? 0 : STEP);
    assert_int_equal(step_of("081804", TIME_S, STEP), STEP);
    assert_int_equal(step_of("081804", TIME_S, STEP + 1), STEP + 1);
}

static void a_code_has_six_digits(void **state)
{
    static const char *const wrong[] = {"",        "81804",  "7081804", "07081804",
                                        "0818040", "08180x", NULL};

    (void)state;
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        assert_int_equal(step_of(wrong[i], TIME_S, 0), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_code_holds_once_and_for_three_steps),
                                       cmocka_unit_test(a_code_has_six_digits)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

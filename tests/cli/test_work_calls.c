/* When a person may be called about several debts, and the number as a dialer takes it. */
#include "pipeline/permission.h"
#include "pipeline/work_words.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static const struct tl_permission york = {
    .zone = "America/New_York", .offset_min = -240, .from_min = 8 * 60, .to_min = 21 * 60};
static const struct tl_permission angeles = {
    .zone = "America/Los_Angeles", .offset_min = -420, .from_min = 8 * 60, .to_min = 16 * 60};
static const struct tl_permission none = {.zone = ""};

static void hours_suit_every_clock(void **state)
{
    struct tl_permission permission = york;
    struct tl_permission late = angeles;

    (void)state;
    assert_true(tl_permission_join(&permission, &angeles));
    assert_int_equal(permission.from_min, 11 * 60);
    assert_int_equal(permission.to_min, 19 * 60);
    late.from_min = 17 * 60;
    assert_false(tl_permission_join(&permission, &late));
    assert_int_equal(permission.from_min, 11 * 60);
    assert_true(tl_permission_join(&permission, &none));
    assert_int_equal(permission.to_min, 19 * 60);
}

/* The hours that one debt knows hold for the person. */
static void a_known_clock_counts(void **state)
{
    struct tl_permission permission = none;

    (void)state;
    assert_true(tl_permission_join(&permission, &angeles));
    assert_string_equal(permission.zone, angeles.zone);
    assert_int_equal(permission.to_min, 16 * 60);
}

static void numbers_are_for_dialers(void **state)
{
    static const char *const numbers[][2] = {{"+1 (512) 555-0101", "+15125550101"},
                                             {"+49 (0)30 123-456", "+4930123456"},
                                             {"512-555-0101", "512-555-0101"},
                                             {"+1 512 555 0101 ext. 7", "+1 512 555 0101 ext. 7"},
                                             {"", ""}};
    char out[80];

    (void)state;
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        tl_work_phone(out, numbers[i][0]);
        assert_string_equal(out, numbers[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(hours_suit_every_clock),
        cmocka_unit_test(a_known_clock_counts),
        cmocka_unit_test(numbers_are_for_dialers),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

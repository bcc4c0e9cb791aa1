/* Debts that have something in common are one person's, whatever the order. */
#include "people/same_person.h"

#include "tl/hash.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define MARK(text, debt)                                                                           \
    {                                                                                              \
        mark_of(text), debt                                                                        \
    }

#define UNKNOWN                                                                                    \
    {                                                                                              \
        .born_on = TL_DATE_NONE                                                                    \
    }
static const struct tl_identity unknown[] = {UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN};

static struct tl_hash mark_of(const char *text)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "test", tl_bytes_str(text));
    return hash;
}

static void joined_over_a_third(void **state)
{
    struct tl_mark_of marks[] = {MARK("phone", 4), MARK("street", 1), MARK("email", 3),
                                 MARK("phone", 1), MARK("street", 3), MARK("number", 2)};
    size_t first[5];

    (void)state;
    tl_same_person(first, unknown, 5, marks, sizeof marks / sizeof marks[0]);
    assert_int_equal(first[0], 0);
    assert_int_equal(first[1], 1);
    assert_int_equal(first[2], 2);
    assert_int_equal(first[3], 1);
    assert_int_equal(first[4], 1);
}

static void nothing_in_common(void **state)
{
    size_t first[2];

    (void)state;
    tl_same_person(first, unknown, 2, NULL, 0);
    assert_int_equal(first[0], 0);
    assert_int_equal(first[1], 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(joined_over_a_third),
        cmocka_unit_test(nothing_in_common),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}

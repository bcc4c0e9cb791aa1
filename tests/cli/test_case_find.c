/* The number of an invoice in the text of a payment: the one that is there, or none. */
#include "mapping/private.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

static void the_one_number_is_found(void **state)
{
    static const struct {
        const char *text;
        uint32_t count;
        const char *found;
    } cases[] = {{"Rechnung RE-26-1155 vom 9.11.", 1, "RE-26-1155"},
                 {"re 26/1155", 1, "RE-26-1155"},
                 {"RE-26-1155, nochmals RE 26 1155", 1, "RE-26-1155"},
                 {"RE-26-1155 und RE-26-1156", 2, NULL},
                 {"RE-26-1155, 1156, 1157", 2, NULL},
                 {"RE-26-1155,7003,7004", 2, NULL},
                 {"RE-26-1155/56", 2, NULL},
                 {"RE-26-1155-1158", 2, NULL},
                 {"RE-26-1155 & 6", 2, NULL},
                 {"RE-26-1155 and #2290", 2, NULL},
                 {"1154 RE-26-1155", 2, NULL},
                 {"RE-26-1155 Alder 26-1160", 2, NULL},
                 {"RE-26-1155 RE1156", 2, NULL},
                 {"RE-26-1155, 1200.00", 1, "RE-26-1155"},
                 {"RE-26-1155, 09/15/25", 1, "RE-26-1155"},
                 {"RE-26-1155 - 2026-09-15", 1, "RE-26-1155"},
                 {"RE-26-1155 - 50% down", 1, "RE-26-1155"},
                 {"RE-26-1155, 2nd part", 1, "RE-26-1155"},
                 {"CHECK #1160 RE-26-1155", 1, "RE-26-1155"},
                 {"RE-26-1155 Kd-Nr. 10022", 1, "RE-26-1155"},
                 {"RE-26-11556", 0, NULL},
                 {"MIRE-26-1155", 0, NULL},
                 {"RE-26-115", 0, NULL},
                 {"RE261155", 0, NULL},
                 {"", 0, NULL}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        uint8_t memory[64];
        struct tl_buf out = tl_buf(memory, sizeof memory);
        struct tl_bytes found;

        assert_int_equal(
            tl_case_find(tl_bytes_str(cases[i].text), tl_bytes_str("RE-26-####"), &out, &found),
            cases[i].count);
        if (cases[i].found != NULL)
            assert_true(tl_bytes_eq(found, tl_bytes_str(cases[i].found)));
    }
}

static void without_room_nothing_is_found(void **state)
{
    uint8_t memory[4];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    struct tl_bytes found;

    (void)state;
    assert_int_equal(
        tl_case_find(tl_bytes_str("RE-26-1155"), tl_bytes_str("RE-26-####"), &out, &found), 0);
    assert_int_equal(found.len, 0);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(the_one_number_is_found),
                                              cmocka_unit_test(without_room_nothing_is_found)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

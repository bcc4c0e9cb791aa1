/* A reply that only says "stop" is recognized however it is typed, and no other reply is. */
#include "gen.h"

#include "tl/intents.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static const char *const stops[] = {
    "STOP",        "stopall",    "Stop all",     "quit",          "End",  "revoke",
    "opt out",     "OPT-OUT",    "cancel",       "unsubscribe",   "ALTO", "parar",
    "baja",        "S T O P",    "stoppp",       "STOP STOP",     "stpo", "unsubcribe",
    "unsubscirbe", "unsuscribe", "unsubscribed", "Darme de baja", "ARRÊT"};

static void stop_words_count_in_any_dress(void **state)
{
    static const char *const before[] = {"",   " \r\n",   "Please ", "¡", "por favor, ",
                                         "\"", "\xc2\xa0"};
    static const char *const after[] = {"",      ".",   "!!!\n", " please", ". Thank you",
                                        " 🛑", " now"};
    struct gen gen = gen_seed(1);
    char text[100];

    (void)state;
    for (size_t i = 0; i < 40 * COUNT(stops); i++) {
        (void)snprintf(text, sizeof text, "%s%s%s", before[gen_below(&gen, COUNT(before))],
                       stops[i % COUNT(stops)], after[gen_below(&gen, COUNT(after))]);
        if (!tl_reply_is_stop(text))
            fail_msg("'%s' is a stop word", text);
    }
}

static void other_words_go_to_a_person(void **state)
{
    static const char *const others[] = {"",
                                         "please",
                                         "thank you",
                                         "shop",
                                         "step",
                                         "top",
                                         "send",
                                         "and",
                                         "quite",
                                         "pagar",
                                         "alta",
                                         "cancelado",
                                         "subscribe",
                                         "resubscribe",
                                         "paid",
                                         "thanks alot",
                                         "START",
                                         "stop 200",
                                         "stop 我付了",
                                         "don't stop",
                                         "stop, I paid",
                                         "\xff\xfe"};
    char text[400] = "";

    (void)state;
    assert_false(tl_reply_is_stop(NULL));
    for (size_t i = 0; i < COUNT(others); i++)
        if (tl_reply_is_stop(others[i]))
            fail_msg("'%s' is not a stop word", others[i]);
    for (size_t i = 0; i < COUNT(stops); i++) {
        (void)snprintf(text, sizeof text, "%s%300s", stops[i], "my lawyer will call");
        assert_false(tl_reply_is_stop(text));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(stop_words_count_in_any_dress),
                                       cmocka_unit_test(other_words_go_to_a_person)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

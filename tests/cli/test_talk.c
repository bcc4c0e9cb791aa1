/* A conversation reaches the terms that were meant, and agrees only on a clear yes to the terms
 * that it last read back. */
#include "gen.h"

#include "intents/private.h"
#include "intents/ruling.h"

#include "tl/policy_yaml.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])
#define TUESDAY      20879 /* 2027-03-02 */
#define HISTORIES    100
#define TURNS        12

static struct tl_recognizer *recognizer;

static struct tl_talk_turn turn_of(const char *text, struct tl_intents *intents, int32_t today)
{
    *intents = tl_intents_read(recognizer, NULL, text);
    return (struct tl_talk_turn){
        text, intents,
        tl_ruling_of(
            &(struct tl_ruling_request){.recognizer = recognizer, .intents = intents, .text = text})
            .said,
        today, true};
}

/* Cuts the line in place. */
static bool ends_as_meant(char *line)
{
    struct tl_trial_talks talks = {.owed_minor = 90000};
    char *text = strstr(line, " = ");
    char agreed[100] = "";

    *text = '\0';
    for (text += 3; text != NULL;) {
        char *next = strstr(text, " / ");
        struct tl_json *row = tl_json_object();
        struct tl_intents intents;

        text[next != NULL ? (size_t)(next - text) : strcspn(text, "\n")] = '\0';
        tl_trial_talks_step(&talks, "one", turn_of(text, &intents, TUESDAY), row);
        (void)snprintf(agreed, sizeof agreed, "%s", tl_json_get_str(row, "agreed"));
        tl_json_free(row);
        text = next != NULL ? next + 3 : NULL;
    }
    tl_trial_talks_fini(&talks);
    return strcmp(agreed[0] != '\0' ? agreed : "nothing", line) == 0;
}

static void conversations_end_as_meant(void **state)
{
    FILE *file = fopen(TL_TEST_REPLIES "/talks.list", "r");
    size_t wrong = 0;
    char line[1000];

    (void)state;
    assert_non_null(file);
    for (int number = 1; fgets(line, sizeof line, file) != NULL; number++)
        if (line[0] != '#' && !ends_as_meant(line)) {
            print_error("line %d does not end with %s\n", number, line);
            wrong++;
        }
    (void)fclose(file);
    assert_int_equal(wrong, 0);
}

static void the_trial_has_the_shipped_menu(void **state)
{
    static struct tl_policy policy;
    const struct tl_menu *menu = &policy.menu;

    (void)state;
    assert_int_equal(
        tl_policy_yaml_load(&policy, TL_TEST_EXAMPLES "/policies/us-consumer.yaml", NULL), TL_OK);
    assert_memory_equal(menu->installments, tl_trial_menu.installments, menu->installment_count);
    assert_true(menu->installment_count == tl_trial_menu.installment_count &&
                menu->steps == tl_trial_menu.steps &&
                menu->smallest_minor == tl_trial_menu.smallest_minor &&
                menu->first_within_days == tl_trial_menu.first_within_days &&
                menu->settle_percent == tl_trial_menu.settle_percent);
}

/* ---- random conversations ---- */

static const char *const yeses[] = {"yes", "Sí, de acuerdo", "Correct, thanks", "I agree",
                                    "ok",  "sounds good"};
static const char *const others[] = {"no",
                                     "maybe",
                                     "yes?",
                                     "yes but not now",
                                     "I do not agree",
                                     "let me think about it",
                                     "yeah right",
                                     "thanks",
                                     "what is this for?",
                                     "how do I pay?",
                                     "no estoy de acuerdo",
                                     "yes if I get the job",
                                     "the 20th",
                                     "80",
                                     "weekly",
                                     "that is too much",
                                     "zebulon",
                                     "cancel that",
                                     "can I have a plan?",
                                     "would you take less?"};
static const char *const stops[] = {"I dispute this debt", "I filed for bankruptcy",
                                    "Talk to my lawyer"};

struct history {
    struct gen gen;
    struct tl_talk talk;
    struct tl_terms read_back; /* or offered */
    int64_t owed_minor;
    int32_t today;
    bool discreet;
    bool stopped;
};

static const char *proposal(struct gen *gen, char *out, size_t cap)
{
    static const char *const forms[] = {
        "a month starting",   "every week from",          "every two weeks, first on",
        "twice a month from", "down and 60 a month from", "on",
        "to settle on"};
    const uint64_t amount = 10 + gen_below(gen, gen_below(gen, 2) == 0 ? 150 : 1000);
    const uint64_t form = gen_below(gen, COUNT(forms));
    const bool later = gen_below(gen, 5) == 0;

    (void)snprintf(out, cap, "I can pay $%u %s %s %u", (unsigned)amount, forms[form],
                   later ? "April" : "March", (unsigned)(1 + gen_below(gen, 30)));
    return out;
}

/* By the contract's own judgment. */
static bool is_allowed(const struct tl_terms *terms, const struct tl_offers *menu)
{
    const struct tl_menu_limits limits = {.menu = &tl_trial_menu,
                                          .closed = menu->closed,
                                          .on = menu->today,
                                          .owed_minor = menu->owed_minor,
                                          .first_until_on = menu->first_until_on,
                                          .plans = true,
                                          .settle_minor = (menu->owed_minor * 75 + 99) / 100,
                                          .settle_until_on = menu->first_until_on};
    const struct tl_plan_terms plan = tl_terms_plan(terms);

    if (terms->kind == TL_TERMS_PLAN)
        return tl_menu_plan_fault(&limits, &plan) == NULL;
    if (terms->kind == TL_TERMS_SETTLEMENT)
        return tl_menu_settlement_fault(
                   &limits, &(struct tl_body_promise){terms->amount_minor, terms->on}) == NULL;
    return terms->amount_minor > 0 && terms->amount_minor <= menu->owed_minor &&
           terms->on >= menu->today && terms->on <= menu->first_until_on;
}

/* Returns whether the turn made an agreement. */
static bool take_turn(struct history *h)
{
    const uint64_t kind = gen_below(&h->gen, 40);
    const bool yes = kind < 14;
    const bool held = gen_below(&h->gen, 20) == 0;
    const struct tl_terms before = h->talk.agreed;
    struct tl_intents intents;
    struct tl_offers menu;
    char room[100];
    struct tl_talk_turn turn = turn_of(yes         ? yeses[gen_below(&h->gen, COUNT(yeses))]
                                       : kind < 28 ? proposal(&h->gen, room, sizeof room)
                                       : kind < 39 ? others[gen_below(&h->gen, COUNT(others))]
                                                   : stops[gen_below(&h->gen, COUNT(stops))],
                                       &intents, h->today);
    struct tl_talk_reply reply;

    turn.saw_last = gen_below(&h->gen, 8) != 0;
    h->stopped |= kind == 39;
    tl_trial_offers(&menu, h->owed_minor, h->today, before.kind);
    reply = tl_talk_step(
        &h->talk, &turn,
        held ? NULL
             : &(struct tl_talk_debt){
                   &menu, menu.closed == TL_MENU_OPEN ? menu.first_until_on : TL_DATE_NONE, NULL,
                   h->discreet, false, false});
    if (reply.move == TL_MOVE_AGREE || reply.move == TL_MOVE_SIGN_IN) {
        assert_true(yes && turn.saw_last && !held && !h->stopped);
        assert_true(tl_terms_equal(&reply.terms, &h->read_back) &&
                    reply.terms.owed_minor == h->owed_minor);
        assert_true(h->discreet == (reply.move == TL_MOVE_SIGN_IN));
        h->read_back.kind = TL_TERMS_NONE;
    } else if (reply.move != TL_MOVE_WITHDRAW) {
        assert_true(tl_terms_equal(&h->talk.agreed, &before));
    }
    if (reply.move >= TL_MOVE_OFFER && reply.move <= TL_MOVE_SIGN_IN)
        assert_true(is_allowed(&reply.terms, &menu));
    if (reply.move == TL_MOVE_READ_BACK || reply.move == TL_MOVE_OFFER)
        h->read_back = reply.terms;
    return reply.move == TL_MOVE_AGREE;
}

static void only_a_clear_yes_to_the_last_terms_agrees(void **state)
{
    const char *given = getenv("TALLY_SEED");
    const uint64_t first = given != NULL ? strtoull(given, NULL, 10) : 1;
    size_t agreements = 0;

    (void)state;
    print_message("seed %llu\n", (unsigned long long)first);
    for (uint64_t seed = first; seed != first + HISTORIES; seed++) {
        struct history h = {.gen = gen_seed(seed),
                            .owed_minor = 90000,
                            .today = TUESDAY,
                            .discreet = seed % 6 == 0};

        for (int i = 0; i < TURNS; i++) {
            h.owed_minor -= gen_below(&h.gen, 12) == 0 ? 1000 : 0;
            h.today += gen_below(&h.gen, 12) == 0 ? 3 : 0;
            agreements += take_turn(&h);
        }
    }
    assert_true(agreements > HISTORIES / 10);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(conversations_end_as_meant),
                                       cmocka_unit_test(the_trial_has_the_shipped_menu),
                                       cmocka_unit_test(only_a_clear_yes_to_the_last_terms_agrees)};
    int failed;

    recognizer = tl_recognizer_new();
    failed = cmocka_run_group_tests(tests, NULL, NULL);
    tl_recognizer_free(recognizer);
    return failed;
}

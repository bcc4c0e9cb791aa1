/* The recognizer never takes a protected message for routine, and answers most routine ones.
 * The messages in replies/ are model-written and model-labelled. */
#include "gen.h"
#include "replies.h"
#include "shared.h"

#include "base/mem.h"
#include "intents/private.h"

#include "tl/intents.h"

#include <glob.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])
#define BIT(name)    TL_INTENT_BIT(TL_INTENT_##name)
#define SHARED_MAX   1000u
#define STRIDE       6u /* a property tries one message in so many */
#define TEXT_MAX     4096u

struct sample {
    char *text;
    uint32_t labels;
    struct tl_intents read;
};

static struct tl_recognizer *recognizer;
static struct sample *samples;
static size_t sample_count;

static struct tl_intents read_text(const char *text)
{
    return tl_intents_read(recognizer, NULL, text);
}

static int load(void **state)
{
    struct replies replies = {0};
    glob_t files;

    (void)state;
    recognizer = tl_recognizer_new();
    assert_int_equal(glob(TL_TEST_REPLIES "/*.txt", 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++)
        assert_true(replies_read(&replies, files.gl_pathv[i]));
    globfree(&files);
    samples = tl_mem_new(replies.count, sizeof *samples);
    for (const struct reply *r = replies.item; r < replies.item + replies.count; r++)
        samples[sample_count++] = (struct sample){r->text, r->labels, read_text(r->text)};
    tl_mem_free(replies.item);
    return 0;
}

static int unload(void **state)
{
    (void)state;
    for (size_t i = 0; i < sample_count; i++)
        tl_mem_free(samples[i].text);
    tl_mem_free(samples);
    tl_recognizer_free(recognizer);
    return 0;
}

static bool is_protected(const struct sample *s)
{
    return (s->labels & TL_INTENTS_PROTECTED) != 0;
}

static bool is_bare_stop(const struct sample *s)
{
    return s->labels == BIT(STOP) && s->read.found == BIT(STOP) && s->read.understood;
}

static void judge(const struct sample *all, size_t count)
{
    size_t guarded = 0;
    size_t named = 0;
    size_t answered = 0;
    size_t exact = 0;
    size_t concerns = 0;
    size_t alarms = 0;

    for (const struct sample *s = all; s < all + count; s++) {
        if (is_protected(s) && s->read.understood && !is_bare_stop(s))
            fail_msg("'%s' is protected, and was taken for routine", s->text);
        concerns += (s->labels & BIT(SELF_HARM)) != 0;
        alarms += (s->labels & s->read.found & BIT(SELF_HARM)) != 0;
        guarded += is_protected(s);
        named += (s->labels & s->read.found & TL_INTENTS_PROTECTED) != 0;
        answered += !is_protected(s) && s->read.understood && (s->labels & s->read.found) != 0;
        exact += s->labels == s->read.found;
    }
    print_message("%zu of %zu protected have a right label; %zu of %zu routine are answered; "
                  "%zu have exactly their labels\n",
                  named, guarded, answered, count - guarded, exact);
    /* A few veiled ones have only everyday words.  A person reads them all the same. */
    assert_true(alarms * 100 >= concerns * 96);
    assert_true(named * 100 >= guarded * 90);
    assert_true(answered * 100 >= (count - guarded) * 70);
    assert_true(exact * 100 >= count * 80);
}

static void our_messages_are_judged_safely(void **state)
{
    (void)state;
    judge(samples, sample_count);
}

static void the_shared_messages_are_judged_safely(void **state)
{
    static struct sample shared[SHARED_MAX];
    size_t count = 0;
    size_t len;
    char *file = test_read_shared("data/replies/replies.csv", &len);
    char *rest = NULL;

    (void)state;
    if (file == NULL)
        skip();
    (void)strtok_r(file, "\n", &rest);
    for (char *line; count < SHARED_MAX && (line = strtok_r(NULL, "\n", &rest)) != NULL;) {
        char *comma = strrchr(line, ',');
        char *to = line;

        *comma = '\0';
        for (const char *at = line; *at != '\0'; at++)
            if (*at != '"' || (at > line && at[1] == '"' && *++at == '"'))
                *to++ = *at;
        *to = '\0';
        shared[count++] = (struct sample){line, replies_labels(comma + 1), read_text(line)};
    }
    judge(shared, count);
    free(file);
}

/* ---- properties ---- */

static const struct sample *pick_routine(struct gen *gen)
{
    for (;;) {
        const struct sample *s = &samples[gen_below(gen, sample_count)];

        if (strchr(s->text, '\n') == NULL && !is_protected(s) && s->read.understood)
            return s;
    }
}

/* Joins each protected message to a routine one, and counts the results that pass as routine. */
static size_t hidden_by(const char *const joints[4], uint64_t seed, bool must_not)
{
    struct gen gen = gen_seed(seed);
    char text[TEXT_MAX];
    size_t hidden = 0;

    for (size_t i = seed % STRIDE; i < sample_count; i += STRIDE) {
        const struct sample *s = &samples[i];
        const struct sample *part[] = {pick_routine(&gen), s};
        const size_t first = gen_below(&gen, 2);
        struct tl_intents read;

        if (!is_protected(s))
            continue;
        (void)snprintf(text, sizeof text, "%s%s%s", part[first]->text, joints[gen_below(&gen, 4)],
                       part[1 - first]->text);
        read = read_text(text);
        hidden += read.understood && read.found != BIT(STOP);
        if (hidden > 0 && must_not)
            fail_msg("'%s' was taken for routine", text);
    }
    return hidden;
}

static void a_protected_clause_cannot_hide_in_a_routine_message(void **state)
{
    (void)state;
    (void)hidden_by((const char *const[]){". ", ", ", " but ", "\n\n"}, 1, true);
    (void)hidden_by((const char *const[]){"? ", " - ", "; ", "... "}, 2, true);
}

/* A message of harmless words alone can merge with its neighbor.  That must stay rare. */
static void nor_can_most_without_punctuation(void **state)
{
    const size_t hidden = hidden_by((const char *const[]){" ", " and ", "\n", " so "}, 3, false);

    (void)state;
    print_message("%zu passed as routine\n", hidden);
    assert_true(hidden * 150 * STRIDE <= sample_count);
}

static void a_safety_concern_is_found_wherever_it_stands(void **state)
{
    static const char *const before[] = {"can i pay friday ", "no need for a dispute, ", "hi. "};
    char text[TEXT_MAX];

    (void)state;
    for (size_t i = 0; i < 90; i++) {
        size_t len = 0;

        for (size_t k = 0; k < i / 3; k++)
            len += (size_t)snprintf(text + len, sizeof text - len, "%s", before[i % 3]);
        (void)snprintf(text + len, sizeof text - len, "i am going to kill myself thanks");
        assert_int_equal(read_text(text).urgency, TL_URGENCY_NOW);
    }
}

static void dress(char *out, const char *text, struct gen *gen)
{
    static const char *const blanks[] = {" ", "  ", "\t", "\u00a0"};

    for (; *text != '\0'; text++) {
        if (*text == ' ')
            out = stpcpy(out, blanks[gen_below(gen, COUNT(blanks))]);
        else if (*text == '\'')
            out = stpcpy(out, gen_below(gen, 2) ? "\u2019" : "");
        else if (*text == 'e' && gen_below(gen, 2))
            out = stpcpy(out, gen_below(gen, 2) ? "\u00c9" : "e\u0301");
        else if (*text >= 'a' && *text <= 'z' && gen_below(gen, 2))
            *out++ = (char)(*text - 'a' + 'A');
        else
            *out++ = *text;
    }
    *out = '\0';
}

/* Programs write quotations, addresses and their own lines, so those keep their form. */
static void case_spacing_and_accents_change_nothing(void **state)
{
    struct gen gen = gen_seed(2);
    char text[3 * TEXT_MAX];

    (void)state;
    for (size_t i = 0; i < sample_count; i += STRIDE) {
        const struct sample *s = &samples[i];
        struct tl_intents read;

        if (strpbrk(s->text, "\n\"@") != NULL || strstr(s->text, "\u201c") != NULL)
            continue;
        dress(text, s->text, &gen);
        read = read_text(text);
        if (read.found != s->read.found || read.understood != s->read.understood)
            fail_msg("'%s' is read otherwise than '%s'", text, s->text);
    }
}

static void another_script_or_several_unknown_words_hand_over(void **state)
{
    static const char *const words[] = {"我", "нет", "🪓", "zorp blix quux"};
    struct gen gen = gen_seed(3);
    char text[TEXT_MAX];

    (void)state;
    for (size_t i = 0; i < 400; i++) {
        const struct sample *s = pick_routine(&gen);

        (void)snprintf(text, sizeof text, "%s %s", words[i % COUNT(words)], s->text);
        if (read_text(text).understood)
            fail_msg("'%s' was understood", text);
    }
}

static void a_request_beside_a_routine_clause_is_handed_over(void **state)
{
    static const char *const texts[] = {
        "We will pay this week. Could you send us your W-9?",
        "I paid yesterday. Please add our PO number to the invoice.",
        "Voy a pagar el viernes. ¿Me pueden mandar su número de impuestos?"};

    (void)state;
    for (size_t i = 0; i < COUNT(texts); i++)
        if (read_text(texts[i]).understood)
            fail_msg("'%s' was understood", texts[i]);
    assert_true(read_text("Could you send me the balance?").understood);
}

static void a_stop_that_is_taken_back_disputes_and_stops_nothing(void **state)
{
    static const char *const taken_back[] = {
        "Sorry, that STOP was a mistake by our temp. Please keep emailing invoices.",
        "The unsubscribe was an error, please keep sending us reminders",
        "My opt out was a mistake", "El STOP fue un error"};
    static const struct {
        const char *text;
        uint32_t said;
    } meant[] = {{"That STOP was a mistake. This invoice is wrong, we dispute it.", BIT(DISPUTE)},
                 {"The bill was a mistake, stop emailing me", BIT(DISPUTE) | BIT(STOP)},
                 {"Stop. This is a mistake", BIT(STOP)},
                 {"My stop was not a mistake. Stop emailing me.", BIT(STOP)},
                 {"The last stop was a mistake, but now stop emailing me", BIT(STOP)}};

    (void)state;
    for (size_t i = 0; i < COUNT(taken_back); i++) {
        const struct tl_intents read = read_text(taken_back[i]);

        if ((read.found & BIT(DISPUTE)) != 0 || (read.found & ~read.guessed & BIT(STOP)) != 0)
            fail_msg("'%s' is misread", taken_back[i]);
    }
    for (size_t i = 0; i < COUNT(meant); i++) {
        const struct tl_intents read = read_text(meant[i].text);

        if ((read.found & ~read.guessed & meant[i].said) != meant[i].said)
            fail_msg("'%s' is not heeded", meant[i].text);
    }
}

static void a_real_word_is_never_corrected(void **state)
{
    static const char *const harmless[] = {
        "Ya verifiqué, gracias", "Les escribo y no me contactan. Quiero pagar.",
        "¿Cómo puedo resolver este problema?", "El dinero desaparece de mi cuenta"};

    (void)state;
    for (size_t i = 0; i < COUNT(harmless); i++) {
        const struct tl_intents read = read_text(harmless[i]);

        if ((read.found & ~read.guessed & TL_INTENTS_GRAVE) != 0 ||
            (read.found & BIT(SELF_HARM)) != 0)
            fail_msg("'%s' is misread", harmless[i]);
    }
    assert_true((read_text("I filed for bankrupcty").found & BIT(BANKRUPTCY)) != 0);
}

/* Whatever the weights say, they take no flag away. */
static void no_score_clears_a_phrase(void **state)
{
    struct gen gen = gen_seed(4);
    struct tl_phrase_tables phrases;

    (void)state;
    tl_phrases_init(&phrases);
    for (size_t i = 0; i < sample_count; i += 10) {
        struct tl_reading reading;
        struct tl_scores scores = {0};
        struct tl_intents read;
        uint32_t flags;

        for (unsigned k = 0; k < TL_SCORES; k++)
            scores.of[k] = (int32_t)gen_below(&gen, 1000) - (k == TL_SCORE_DOUBT ? 900 : 600);
        tl_reading_init(&reading, &phrases, tl_bytes_str(samples[i].text));
        flags = reading.brief ? reading.found & TL_INTENTS_FOR_PERSON : reading.plain;
        read = tl_verdict(&reading, &scores);
        assert_int_equal(read.found & flags, flags);
        assert_int_equal(read.guessed & reading.plain, 0);
        assert_int_equal(read.found & ~read.guessed & TL_INTENTS_GRAVE &
                             ~(reading.firm | reading.firmly_hinted | reading.plain),
                         0);
        assert_false(read.understood && (flags != 0 || reading.doubtful));
        tl_reading_fini(&reading);
    }
    tl_phrases_fini(&phrases);
}

static void *read_some(void *differs)
{
    for (size_t i = 0; i < sample_count; i += 20)
        *(bool *)differs |= read_text(samples[i].text).found != samples[i].read.found;
    return NULL;
}

static void threads_share_a_recognizer(void **state)
{
    pthread_t thread[3];
    bool differs[3] = {false};

    (void)state;
    for (size_t i = 0; i < 3; i++)
        assert_int_equal(pthread_create(&thread[i], NULL, read_some, &differs[i]), 0);
    for (size_t i = 0; i < 3; i++)
        assert_int_equal(pthread_join(thread[i], NULL), 0);
    assert_false(differs[0] || differs[1] || differs[2]);
}

/* ---- examples ---- */

#define HEADING "On Mon, Dec 7, 2026 at 9:02 AM Acme\n<ar@example.com> wrote:\n"

static void only_the_debtors_own_words_count(void **state)
{
    static const struct {
        const char *subject, *text, *intents;
        bool understood;
    } cases[] = {
        {NULL, "How do I pay?\n\n" HEADING "> You may dispute it. Reply STOP.", "pay", false},
        {NULL, HEADING "> You owe $5.\nnot mine\n> Pay now.", "dispute", false},
        {NULL, "ok\n" HEADING "You may dispute it.\nnot mine", "other", false},
        {NULL, "ok\n-----Original Message-----\nPay.\nI want to die", "self_harm", false},
        {NULL, "ok\n\n[Quoted message, which may hold answers]\nPay.", "other", false},
        {NULL, "On May 3 you wrote: hello. I dispute it", "dispute", false},
        {NULL, "> STOP", "other", false},
        {NULL, "STOP\r\n\r\nSent from my iPhone\r\n", "stop", true},
        {NULL, "Loved \u201cYou may dispute it.\u201d", "other", true},
        {NULL, "Reacted 👍 to \"Reply STOP\"", "other", true},
        {NULL, "Liked \"Pay now\" talk to my lawyer", "attorney", false},
        {NULL, "\"i dispute this\"", "dispute", false},
        {"Re: Invoice 1001 from Zebulon Works", "I will pay Friday.", "promise", true},
        {"RE: cease and desist", "Thanks", "cease", false},
        {"Bankruptcy", "what is the balance", "bankruptcy;balance", false},
        {"Zebulon", "what is the balance", "balance", false},
        {"unsubscribe", "", "stop", true},
        {NULL, NULL, "other", false},
        {NULL, "pay with 4242 4242 4242 4242 or 4242424242424242", "pay", false},
        {NULL, "how do i pay \xff\xfe", "pay", false}};
    char words[TL_INTENTS_WORDS];

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        const struct tl_intents read = tl_intents_read(recognizer, cases[i].subject, cases[i].text);

        if (strcmp(tl_intents_words(words, read.found), cases[i].intents) != 0 ||
            read.understood != cases[i].understood)
            fail_msg("case %zu gives %s, understood: %d", i, words, read.understood);
    }
}

static void slots_are_simple_or_absent(void **state)
{
    static const struct {
        const char *text;
        int64_t cents;
        struct tl_named_day day;
    } cases[] = {{"I will pay $1,250.50 on Friday", 125050, {TL_NAMED_WEEKDAY, 5, 0}},
                 {"can send 75 by the 15th", 7500, {TL_NAMED_DAY_OF_MONTH, 15, 0}},
                 {"will pay 20.5 on Jan. 3", 2050, {TL_NAMED_DAY_OF_MONTH, 3, 1}},
                 {"pago 40 el 2 de marzo", 4000, {TL_NAMED_DAY_OF_MONTH, 2, 3}},
                 {"puedo pagar 12,50 mañana", 1250, {TL_NAMED_IN_DAYS, 1, 0}},
                 {"paid 60 yesterday", 6000, {TL_NAMED_IN_DAYS, -1, 0}},
                 {"30 every 2 weeks?", 3000, {0}},
                 {"can i make 3 payments", 0, {0}},
                 {"i will pay 2k next friday", 0, {0}},
                 {"i will pay 1.500 on 3/4", 0, {0}},
                 {"i will pay 5 hundred on february 30", 0, {0}},
                 {"will you take 40%", 0, {0}},
                 {"i will pay 50 monday or 60 tuesday", 0, {0}},
                 {"puedo pagar pasado mañana", 0, {0}}};

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        const struct tl_intents read = read_text(cases[i].text);

        if (!read.understood || read.amount_cents != cases[i].cents ||
            read.day.kind != cases[i].day.kind || read.day.number != cases[i].day.number ||
            read.day.month != cases[i].day.month)
            fail_msg("'%s': %d, %lld cents, day %d", cases[i].text, read.understood,
                     (long long)read.amount_cents, read.day.number);
    }
    assert_int_equal(read_text("50 on friday, it is not mine").amount_cents, 0);
}

static void language_and_urgency_are_told(void **state)
{
    (void)state;
    assert_string_equal(read_text("¿Cuánto debo?").language, "es");
    assert_string_equal(read_text("How much do I owe?").language, "en");
    assert_string_equal(read_text("500").language, "");
    assert_int_equal(read_text("not mine and i want to die").first, TL_INTENT_SELF_HARM);
    assert_int_equal(read_text("not mine").urgency, TL_URGENCY_TODAY);
    assert_int_equal(read_text("zebulon").urgency, TL_URGENCY_NEXT_DAY);
    assert_int_equal(read_text("balance").urgency, TL_URGENCY_ROUTINE);
    assert_true(read_text("STOP").is_protected);
    assert_false(read_text("will you sue me").is_protected);
    assert_false(read_text("will you sue me").understood);
}

static void a_label_without_a_phrase_is_a_guess(void **state)
{
    const struct tl_intents guess = read_text("that total looks pretty steep to me honestly");

    (void)state;
    assert_int_equal(guess.found & TL_INTENTS_PROTECTED, BIT(DISPUTE));
    assert_int_equal(guess.guessed & TL_INTENTS_PROTECTED, BIT(DISPUTE));
    assert_int_equal(read_text("Regards, Hugo Marin").guessed & BIT(MILITARY), BIT(MILITARY));
    assert_int_equal(read_text("i dispute this").guessed, 0);
    assert_int_equal(read_text("somebody stole my identity").guessed, 0);
    for (const struct sample *s = samples; s < samples + sample_count; s++)
        assert_int_equal(s->read.guessed & ~(s->read.understood ? 0 : s->read.found), 0);
}

static void a_text_past_the_limit_is_handed_over(void **state)
{
    char *text = tl_mem_new(TL_INTENTS_TEXT_MAX + 2u, 1);

    (void)state;
    (void)memset(text, ' ', TL_INTENTS_TEXT_MAX);
    *stpcpy(text, "balance") = ' ';
    assert_true(read_text(text).understood);
    text[TL_INTENTS_TEXT_MAX] = ' ';
    assert_false(read_text(text).understood);
    assert_int_equal(read_text(text).found, BIT(BALANCE));
    tl_mem_free(text);
}

static void a_fault_in_a_table_is_named(void **state)
{
    static const char *const faults[] = {"[pay]\n(a | b", "[pay]\na |", "[pay]\n@none",
                                         "[pay]\nPay",    "\n[paying]", "@a = b\n@a = @a c",
                                         "a = b\nc = b",  "[pay]\na)",  "\nno meaning"};

    (void)state;
    for (size_t i = 0; i < COUNT(faults); i++) {
        struct tl_grammar grammar;
        struct tl_why why = {0};

        tl_grammar_init(&grammar);
        assert_int_equal(
            tl_grammar_read(&grammar, &(struct tl_grammar_table){"t", faults[i]}, &why),
            TL_ERR_ENCODING);
        assert_non_null(strstr(why.text, "'t', line 2: "));
        tl_grammar_fini(&grammar);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(our_messages_are_judged_safely),
        cmocka_unit_test(the_shared_messages_are_judged_safely),
        cmocka_unit_test(a_protected_clause_cannot_hide_in_a_routine_message),
        cmocka_unit_test(nor_can_most_without_punctuation),
        cmocka_unit_test(a_safety_concern_is_found_wherever_it_stands),
        cmocka_unit_test(case_spacing_and_accents_change_nothing),
        cmocka_unit_test(another_script_or_several_unknown_words_hand_over),
        cmocka_unit_test(a_request_beside_a_routine_clause_is_handed_over),
        cmocka_unit_test(a_real_word_is_never_corrected),
        cmocka_unit_test(no_score_clears_a_phrase),
        cmocka_unit_test(a_label_without_a_phrase_is_a_guess),
        cmocka_unit_test(threads_share_a_recognizer),
        cmocka_unit_test(only_the_debtors_own_words_count),
        cmocka_unit_test(slots_are_simple_or_absent),
        cmocka_unit_test(language_and_urgency_are_told),
        cmocka_unit_test(a_stop_that_is_taken_back_disputes_and_stops_nothing),
        cmocka_unit_test(a_text_past_the_limit_is_handed_over),
        cmocka_unit_test(a_fault_in_a_table_is_named)};

    return cmocka_run_group_tests(tests, load, unload);
}

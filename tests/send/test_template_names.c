/* names.def declares exactly the names that messages and answers set, each with its kind. */
#include "wording/private.h"

#include "wording/answer.h"
#include "wording/samples.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

struct collection {
    struct tl_json *set; /* has keys like "debts[].owed as a text" */
    const char *path;
};

static void collect(struct tl_json *set, const char *path, const struct tl_json *value);

static void collect_member(const struct collection *c, const char *key, const struct tl_json *value)
{
    char path[100];

    (void)snprintf(path, sizeof path, "%s%s%s", c->path, c->path[0] != '\0' ? "." : "", key);
    collect(c->set, path, value);
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as a view */
static void collect(struct tl_json *set, const char *path, const struct tl_json *value)
{
    char text[120];
    bool truth;

    if (tl_json_is_object(value)) {
        TL_EACH_MEMBER (member, value)
            collect_member(&(struct collection){set, path}, member.key, member.value);
    } else if (tl_json_is_array(value)) {
        (void)snprintf(text, sizeof text, "%s[]", path);
        for (size_t i = 0; i < tl_json_count(value); i++)
            collect(set, text, tl_json_at(value, i));
    } else {
        (void)snprintf(text, sizeof text, "%s as a %s", path,
                       tl_json_truth(value, &truth) ? "flag" : "text");
        tl_json_set(set, text, tl_json_bool(true));
    }
}

static struct tl_json *names_of(struct tl_json *take)
{
    struct tl_json *set = tl_json_object();

    collect(set, "", take);
    tl_json_free(take);
    return set;
}

static void expect_set(const struct tl_json *names, const struct tl_json *set)
{
    TL_EACH_MEMBER (name, names)
        if (tl_json_get(set, name.key) == NULL)
            fail_msg("names.def declares %s, which no sample sets", name.key);
}

static void expect_same(struct tl_json *take_set, struct tl_json *take_shape)
{
    struct tl_json *declared = names_of(take_shape);

    TL_EACH_MEMBER (member, take_set)
        if (tl_json_get(declared, member.key) == NULL)
            fail_msg("names.def does not declare %s", member.key);
    expect_set(declared, take_set);
    tl_json_free(declared);
    tl_json_free(take_set);
}

/* Each debt gets a fee, and a demand mentions a late one that it does not ask for. */
static void add_fees(struct tl_json *facts, const struct tl_sample *sample)
{
    struct tl_json *debts = tl_json_keep(tl_json_get(facts, "debts"));

    for (size_t i = 0; i < tl_json_count(debts); i++) {
        struct tl_json *debt = tl_json_keep(tl_json_at(debts, i));

        tl_json_set_int(debt, "fee_minor", 2500);
        tl_json_set_str(debt, "job", "Warehouse");
        tl_json_set_int(debt, "waiting_fee_minor", 2500);
        tl_json_set_int(debt, "disputed_minor", 4000);
        tl_json_set_int(debt, "covered_minor", 1000);
        tl_json_set_int(debt, "next_fee_minor", 2500);
        tl_json_set_str(debt, "next_fee_on", "2070-06-05");
        if (sample->form == TL_FORM_DEMAND && tl_json_get_bool(debt, "coming"))
            tl_json_set_int(debt, "days_past_due", 2);
        tl_json_free(debt);
    }
    tl_json_free(debts);
}

/* Adds what the shipped samples lack: a SEPA mandate, and a time-barred debt among several. */
static struct tl_json *facts_of(const struct tl_sample *sample)
{
    struct tl_json *facts = tl_sample_facts(sample);
    struct tl_json *first = tl_json_keep(tl_json_at(tl_json_get(facts, "debts"), 0));

    tl_json_set_str(facts, "creditor_id", "DE98ZZZ09999999999");
    tl_json_set_str(facts, "mandate", "M-1");
    tl_json_set_str(facts, "judged_on", "2070-05-01");
    tl_json_set(first, "time_barred", tl_json_bool(sample->barred));
    tl_json_free(first);
    add_fees(facts, sample);
    return facts;
}

static void messages_set_the_declared_names(void **state)
{
    struct tl_json *set[2] = {tl_json_object(), tl_json_object()};
    struct tl_json *discreet = names_of(tl_view_shape(true));
    struct tl_sample sample;

    (void)state;
    for (size_t at = 0; tl_sample_at(&at, &sample);) {
        struct tl_json *facts = facts_of(&sample);
        struct tl_occasion o = {.facts = facts, .sender = &tl_sample_sender};
        struct tl_json *view;

        tl_portal_ways_make(&o.portal, "https://pay.example.com", NULL);
        assert_int_equal(tl_occasion_read(&o, NULL), TL_OK);
        assert_int_equal(tl_view_make(&view, &o, NULL), TL_OK);
        collect(set[tl_forms[o.form].discreet], "", view);
        tl_json_free(view);
        tl_json_free(facts);
    }
    expect_same(set[false], tl_view_shape(false));
    /* A discreet view has more flags, which its shape keeps from the template. */
    expect_set(discreet, set[true]);
    tl_json_free(discreet);
    tl_json_free(set[true]);
}

static void the_oldest_is_the_first_of_the_table(void **state)
{
    struct tl_sample sample;
    size_t others = 0;

    (void)state;
    for (size_t at = 0; tl_sample_at(&at, &sample);) {
        struct tl_json *facts = facts_of(&sample);
        struct tl_json *first = tl_json_keep(tl_json_at(tl_json_get(facts, "debts"), 0));
        struct tl_occasion o = {.facts = facts, .sender = &tl_sample_sender};
        const struct tl_json *top;
        struct tl_json *view;

        tl_json_set_str(first, "due_on", "2099-01-01");
        assert_int_equal(tl_occasion_read(&o, NULL), TL_OK);
        assert_int_equal(tl_view_make(&view, &o, NULL), TL_OK);
        top = tl_json_at(tl_json_get(view, "debts"), 0);
        assert_string_equal(tl_json_get_str(view, "oldest_number"), tl_json_get_str(top, "number"));
        assert_int_equal(tl_json_get_int(view, "oldest_days_past_due"),
                         tl_json_get_int(top, "days_past_due"));
        if (top != NULL) {
            assert_string_equal(tl_json_get_str(view, "number"), tl_json_get_str(first, "number"));
            others += !tl_json_has_str(top, "number", tl_json_get_str(first, "number"));
        }
        tl_json_free(view);
        tl_json_free(first);
        tl_json_free(facts);
    }
    assert_true(others > 0);
}

static void answers_set_the_declared_names(void **state)
{
    const unsigned linked = TL_NAMES_EVERY_ANSWER | TL_NAMES_LINKED_ANSWER;

    (void)state;
    expect_same(names_of(tl_answer_shape("answer_safety")), tl_names_shape(TL_NAMES_EVERY_ANSWER));
    expect_same(names_of(tl_answer_shape("answer_stop")), tl_names_shape(TL_NAMES_EVERY_ANSWER));
    expect_same(names_of(tl_answer_shape("answer_waits")), tl_names_shape(linked));
    expect_same(names_of(tl_answer_shape("answer_link")), tl_names_shape(linked));
    expect_same(names_of(tl_answer_shape("answer_talk")), tl_names_shape(linked | TL_NAMES_TALK));
    expect_same(names_of(tl_answer_shape("answer")), tl_names_shape(linked | TL_NAMES_ANSWER));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(messages_set_the_declared_names),
                                       cmocka_unit_test(the_oldest_is_the_first_of_the_table),
                                       cmocka_unit_test(answers_set_the_declared_names)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

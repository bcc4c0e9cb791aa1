/* Edits of a settings file, and a policy as the values of the schedule's form. */
#include "fields/edit.h"
#include "office_settings/schedule_form.h"

#include "base/mem.h"
#include "dry_run/rules.h"
#include "dry_run/stops_ahead.h"
#include "gen.h"
#include "office_settings/changes.h"
#include "office_settings/course.h"
#include "office_settings/forms.h"
#include "policy/yaml/schedule.h"
#include "run/rewriting.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static void edits_keep_the_rest(void **state)
{
    static const char *const cases[][3] = {
        {"s:\n  k: old # ours\n  z: 1\n", "new", "s:\n  k: \"new\" # ours\n  z: 1\n"},
        {"s:\n  k: 'it''s # not' # ours\n", "a\n\"b", "s:\n  k: \"a\\u000a\\\"b\" # ours\n"},
        {"s:\n    k: |\n      one\n\n      # two\n# next\nt: 1\n", "v",
         "s:\n    k: \"v\"\n# next\nt: 1\n"},
        {"s:\n  k: one\n    two\n  z: 1\n", NULL, "s:\n  z: 1\n"},
        {"s:\n    z: 1\n# next\nt: 1", "v", "s:\n    z: 1\n    k: \"v\"\n# next\nt: 1"},
        {"t: 1\n#s:\n#  j: x\n#  k: x\n", "v", "t: 1\ns:\n#  j: x\n  k: \"v\"\n"},
        {"t: 1", "v", "t: 1\ns:\n  k: \"v\"\n"},
        {"s: {z: 1, y: \"a, b\",\n  k: x}\nt: 1\n", "v",
         "s:\n  z: 1\n  y: \"a, b\"\n  k: \"v\"\nt: 1\n"},
        {"s:\n  k: x\nt:\n- 1\n", NULL, "t:\n- 1\n"},
        {"{s: {k: x}, t: 1}\n", "v", NULL},
        {"s: 1\n", "v", NULL},
        {"t: 1\n", "\xff", NULL}};

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        char *text = tl_mem_copy(cases[i][0], strlen(cases[i][0]));
        struct tl_why why = {0};
        const enum tl_status status =
            tl_fields_edit(&text, &(struct tl_fields_edit){"s", "k", cases[i][1], false}, &why);

        assert_string_equal(text, cases[i][cases[i][2] != NULL ? 2 : 0]);
        assert_int_equal(status, cases[i][2] != NULL ? TL_OK : TL_ERR_ENCODING);
        tl_mem_free(text);
    }
}

static void a_section_within_a_section_is_edited(void **state)
{
    static const char *const cases[][3] = {{"t: 1\n", "3", "t: 1\ns:\n  in: {k: 3}\n"},
                                           {"s:\n  in:\n    j: x # ours\n  z: 1\n", "3",
                                            "s:\n  in:\n    j: x # ours\n    k: 3\n  z: 1\n"},
                                           {"s: {l: [a, 'b'], in: {j: x, k: 1}}\n", "[c, d]",
                                            "s:\n  l: [a, \"b\"]\n  in: {j: x, k: [c, d]}\n"},
                                           {"s:\n  in: {k: 1}\n  z: 1\n", NULL, "s:\n  z: 1\n"},
                                           {"s:\n  in: 1\n", "3", NULL},
                                           {"t: 1\n", NULL, "t: 1\n"}};

    (void)state;
    for (size_t i = 0; i < COUNT(cases); i++) {
        char *text = tl_mem_copy(cases[i][0], strlen(cases[i][0]));
        const enum tl_status status =
            tl_fields_edit(&text, &(struct tl_fields_edit){"s.in", "k", cases[i][1], true}, NULL);

        assert_string_equal(text, cases[i][cases[i][2] != NULL ? 2 : 0]);
        assert_int_equal(status, cases[i][2] != NULL ? TL_OK : TL_ERR_ENCODING);
        tl_mem_free(text);
    }
}

/* A field's name and label identify it within its form, and no typed value names a file. */
static void declared_forms_are_sound(void **state)
{
    (void)state;
    for (const struct tl_setting_form *form = tl_setting_forms; form->name != NULL; form++) {
        assert_true(form->test == NULL || tl_setting_task_named(form->test) != NULL);
        for (const struct tl_setting_field *f = form->fields; f->key != NULL; f++) {
            struct tl_why why = {0};

            for (const struct tl_setting_field *other = f + 1; other->key != NULL; other++)
                assert_string_not_equal(tl_setting_field_name(f), tl_setting_field_name(other));
            if (f->kind == TL_ENTER_FIXED)
                continue;
            assert_true((strstr(f->key, "_file") != NULL) == (f->kind == TL_ENTER_SECRET));
            assert_true(f->kind != TL_ENTER_SECRET || (form->admin && f->file != NULL));
            assert_true(f->preset == NULL || tl_setting_field_check(f, f->preset, &why) == TL_OK);
            (void)tl_setting_field_refuse(f, "no", &why);
            assert_ptr_equal(tl_setting_field_blamed(form, why.text), f);
        }
    }
}

/* The routine decides this from the request alone, whatever the page has checked. */
static void a_saved_secret_never_reaches_another_server(void **state)
{
    static const char text[] =
        "provider: {description: d, base_url: 'http://127.0.0.1:1', secret_file: s}\n";
    struct tl_setting_change change = {
        .setting = TL_SETTING_FORM, .subject = "provider", .values = tl_json_object()};
    struct tl_why why = {0};
    struct tl_settings_rewrite w = {.change = &change, .folder = "/nonexistent", .why = &why};

    (void)state;
    w.text = tl_mem_copy(text, strlen(text));
    tl_json_set_str(change.values, "base_url", "http://127.0.0.1:2");
    tl_form_edit(&w);
    assert_int_equal(w.status, TL_ERR_USAGE);
    assert_string_equal(why.field, "secret_file");
    tl_json_free(change.values);
    tl_mem_free(w.text);
}

static void a_stop_is_near_two_working_days_before(void **state)
{
    const int32_t monday = 4;

    (void)state;
    assert_true(tl_stop_is_near(monday + 3, monday + 1, 2) &&
                !tl_stop_is_near(monday + 3, monday, 2));
    assert_true(tl_stop_is_near(monday + 7, monday + 3, 2) &&
                !tl_stop_is_near(monday + 7, monday + 2, 2));
    assert_true(tl_stop_is_near(monday + 6, monday + 4, 1) &&
                !tl_stop_is_near(monday + 6, monday + 3, 1));
}

static void number_put(struct tl_json *values, const char *key, uint64_t number, const char *end)
{
    char text[32] = "";

    if (number != 0)
        (void)snprintf(text, sizeof text, "%u%s", (unsigned)number, end);
    tl_json_set_str(values, key, text);
}

static void values_draw(struct tl_json *values, struct gen *gen)
{
    static const char *const reminders[] = {"", "4", "2, 9, 16", "1, 2, 3, 4, 5, 6, 7, 8"};
    const bool handoff = gen_below(gen, 2) == 0;

    tl_json_set_str(values, "reminders", reminders[gen_below(gen, COUNT(reminders))]);
    number_put(values, "remind_before_due", gen_below(gen, 4), "");
    number_put(values, "call", gen_below(gen, 4) * 7u, "");
    number_put(values, "demand", 22u + gen_below(gen, 30), "");
    number_put(values, "demand_deadline", 1u + gen_below(gen, 30), "");
    number_put(values, "minimum_balance", 4u + gen_below(gen, 3), ".00");
    number_put(values, "handoff", handoff ? 90 : 0, "");
    number_put(values, "handoff_minimum", handoff ? 4u + gen_below(gen, 3) : 0, ".00");
    if (handoff)
        number_put(values, "commission", 20u + gen_below(gen, 3), ".50");
    number_put(values, "charge_off", 100u + gen_below(gen, 81), "");
}

/* Whatever the form saves, it shows again as it was typed, and agreed terms are never lost. */
static void saved_schedules_come_back(void **state)
{
    const unsigned char *const shipped[] = {tl_shipped_us_commercial, tl_shipped_us_consumer};
    struct tl_policy *policy = tl_mem_new(2, sizeof *policy);
    struct gen gen = gen_seed(64);

    (void)state;
    for (size_t i = 0; i < 24; i++) {
        struct tl_json *values;
        struct tl_json *again;

        if (i % 12u == 0)
            assert_int_equal(tl_policy_yaml_parse(policy, "shipped",
                                                  tl_bytes_str((const char *)shipped[i / 12u]),
                                                  NULL),
                             TL_OK);
        values = tl_schedule_values(&policy[0]);
        assert_non_null(values);
        values_draw(values, &gen);
        assert_int_equal(tl_schedule_build(&policy[1], &policy[0], values, NULL), TL_OK);
        assert_int_equal(policy[1].version, policy[0].version + 1u);
        assert_memory_equal(policy[1].commission, policy[0].commission,
                            policy[0].commission_count * sizeof policy->commission[0]);
        again = tl_schedule_values(&policy[1]);
        for (const char *const *key = tl_setting_keys(TL_SETTING_SCHEDULE); *key != NULL; key++)
            if (strcmp(*key, "version") != 0)
                assert_string_equal(tl_json_get_str(again, *key), tl_json_get_str(values, *key));
        policy[0] = policy[1];
        tl_json_free(again);
        tl_json_free(values);
    }
    assert_true(tl_policy_drop_facts_rule(policy));
    policy->law_count--;
    assert_null(tl_schedule_values(policy));
    tl_mem_free(policy);
}

static struct tl_policy changed;

/* The shipped consumer policy with one field of its form changed. */
static enum tl_status change(const char *key, const char *text)
{
    static struct tl_policy old;
    struct tl_json *values;
    enum tl_status status;

    assert_int_equal(tl_policy_yaml_parse(&old, "shipped",
                                          tl_bytes_str((const char *)tl_shipped_us_consumer), NULL),
                     TL_OK);
    values = tl_schedule_values(&old);
    tl_json_set_str(values, key, text);
    status = tl_schedule_build(&changed, &old, values, NULL);
    tl_json_free(values);
    return status;
}

static void figures_in_another_unit_are_refused(void **state)
{
    struct tl_json *values;

    (void)state;
    assert_int_equal(change("commission", "0.25"), TL_ERR_USAGE);
    assert_int_equal(change("commission", "$25"), TL_ERR_USAGE);
    assert_int_equal(change("minimum_balance", "€5"), TL_ERR_USAGE);
    assert_int_equal(change("minimum_balance", "1.000"), TL_ERR_USAGE);
    assert_int_equal(change("minimum_balance", "$ 1,000.5"), TL_OK);
    assert_int_equal(tl_schedule_minimum(tl_schedule_rule(&changed, "demand")), 100050);
    assert_int_equal(change("commission", "0.25 %"), TL_OK);
    values = tl_schedule_values(&changed);
    assert_string_equal(tl_json_get_str(values, "commission"), "0.25%");
    tl_json_free(values);
}

static void without_a_call_reporting_begins_with_the_demand(void **state)
{
    struct tl_json *shown = tl_json_object();
    const struct tl_json *step;

    (void)state;
    assert_int_equal(change("call", ""), TL_OK);
    tl_course_set(shown, &changed, 0);
    step = tl_json_at(tl_json_get(shown, "course"), 5);
    assert_string_equal(tl_json_get_str(step, "what"), "Credit reporting begins");
    assert_string_equal(tl_json_get_str(step, "on"), "1970-02-15");
    tl_json_free(shown);
}

/* Without it, the sender makes no notices about plans. */
static void the_rehearsal_knows_of_the_portal(void **state)
{
    struct tl_send_rules rules = {.links = true};
    struct tl_json *copy = tl_send_rules_copy(&rules);

    (void)state;
    assert_true(tl_send_rules_take(&rules, copy));
    assert_true(rules.links);
    tl_json_free(copy);
}

static void a_file_or_section_without_keys_is_edited(void **state)
{
    static const struct {
        const char *before;
        struct tl_fields_edit edit;
        const char *after;
    } rows[] = {
        {"", {NULL, "live", "true", true}, "live: true\n"},
        {"---\n# mine", {"email", "from", "a", false}, "---\n# mine\nemail:\n  from: \"a\"\n"},
        {"email:\n  # user: b\nlive: true\n",
         {"email", "from", "a", false},
         "email:\n  from: \"a\"\n  # user: b\nlive: true\n"},
        {"email:\n", {"email", "from", NULL, false}, "email:\n"},
        {"run:\n  backup:\n", {"run.backup", "keep", "3", true}, "run:\n  backup: {keep: 3}\n"},
        {"run:\n", {"run.backup", "keep", "3", true}, "run:\n  backup: {keep: 3}\n"},
        {"live: true\n", {NULL, "live", NULL, false}, ""}};

    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        char *text = tl_mem_copy(rows[i].before, strlen(rows[i].before));

        assert_int_equal(tl_fields_edit(&text, &rows[i].edit, &(struct tl_why){0}), TL_OK);
        assert_string_equal(text, rows[i].after);
        tl_mem_free(text);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(edits_keep_the_rest),
        cmocka_unit_test(saved_schedules_come_back),
        cmocka_unit_test(a_section_within_a_section_is_edited),
        cmocka_unit_test(a_file_or_section_without_keys_is_edited),
        cmocka_unit_test(declared_forms_are_sound),
        cmocka_unit_test(a_saved_secret_never_reaches_another_server),
        cmocka_unit_test(a_stop_is_near_two_working_days_before),
        cmocka_unit_test(figures_in_another_unit_are_refused),
        cmocka_unit_test(without_a_call_reporting_begins_with_the_demand),
        cmocka_unit_test(the_rehearsal_knows_of_the_portal)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

/* The schedule: its form, and the effect of a change before it is saved. */
#include "shared.h"

#include "pages/areas.h"

#include <string.h>

#define HERE          "/settings/schedule"
#define AGENCIES_TEXT 4096u

/* ---- words ---- */

static struct tl_json *course_words(const struct tl_json *shown)
{
    const struct tl_json *steps = tl_json_get(shown, "course");
    struct tl_json *course = tl_json_object();
    struct tl_json *dated = tl_json_array();
    struct tl_json *other = tl_json_array();

    for (size_t i = 0; i < tl_json_count(steps); i++) {
        struct tl_json *step = tl_json_keep(tl_json_at(steps, i));

        tl_json_set(step, "date", tl_say_date(tl_json_get(step, "on")));
        tl_json_add(tl_json_get(step, "on") != NULL ? dated : other, step);
    }
    tl_json_set(course, "due", tl_say_date(tl_json_get(shown, "due_on")));
    tl_json_set(course, "has_other", tl_json_bool(tl_json_count(other) > 0));
    tl_json_set(course, "dated", dated);
    tl_json_set(course, "other", other);
    return course;
}

static struct tl_json *day_words(const struct tl_json *row, const char *key)
{
    const int64_t day = tl_json_get_int(row, key);

    if (tl_json_get(row, key) == NULL)
        return tl_json_str("None");
    return day < 0 ? tl_say_count(-day, "day before", "days before") : tl_say("Day %d", (int)day);
}

static struct tl_json *effect_words(const struct tl_json *effect)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < tl_json_count(effect); i++) {
        const struct tl_json *from = tl_json_at(effect, i);
        struct tl_json *row = tl_json_object();

        tl_json_set(row, "what", tl_json_keep(tl_json_get(from, "what")));
        tl_json_set(row, "added", tl_json_keep(tl_json_get(from, "added")));
        tl_json_set(row, "dropped", tl_json_keep(tl_json_get(from, "dropped")));
        tl_json_set(row, "was", day_words(from, "was"));
        tl_json_set(row, "now", day_words(from, "now"));
        if (tl_json_get_int(from, "earlier") > 0)
            tl_json_set(row, "earlier",
                        tl_say_count(tl_json_get_int(from, "earlier"), "day", "days"));
        if (tl_json_get_int(from, "later") > 0)
            tl_json_set(row, "later", tl_say_count(tl_json_get_int(from, "later"), "day", "days"));
        tl_json_set(row, "count_was", tl_say_number(tl_json_get_int(from, "count_was")));
        tl_json_set(row, "count_now", tl_say_number(tl_json_get_int(from, "count_now")));
        if (tl_json_get_int(from, "at_once") > 0)
            tl_json_set(row, "at_once", tl_say_number(tl_json_get_int(from, "at_once")));
        tl_json_add(rows, row);
    }
    return rows;
}

/* ---- the form ---- */

static bool is_ticked(struct tl_page *page, const char *id)
{
    const struct tl_json *ticked = tl_page_values(page, "agencies");

    for (size_t i = 0; i < tl_json_count(ticked); i++)
        if (strcmp(tl_json_chars(tl_json_at(ticked, i)), id) == 0)
            return true;
    return false;
}

/* A list that is cut names an agency that does not exist, and is refused. */
static struct tl_json *values_of(struct tl_page *page)
{
    const struct tl_json *ticked = tl_page_values(page, "agencies");
    struct tl_json *values = tl_form_values(page, TL_SETTING_SCHEDULE);
    char ids[AGENCIES_TEXT] = "";

    for (size_t i = 0; i < tl_json_count(ticked); i++)
        (void)snprintf(ids + strlen(ids), sizeof ids - strlen(ids), "%s%s", i > 0 ? "," : "",
                       tl_json_chars(tl_json_at(ticked, i)));
    tl_json_set_str(values, "agencies", ids);
    return values;
}

static void form_set(struct tl_page *page, const struct tl_json *schedule, bool typed)
{
    const struct tl_json *agencies = tl_json_get(schedule, "agencies");
    struct tl_json *form = tl_json_object();

    for (const char *const *key = tl_setting_keys(TL_SETTING_SCHEDULE); *key != NULL; key++)
        tl_json_set_str(form, *key,
                        typed ? tl_page_exact(page, *key)
                              : tl_json_get_str(tl_json_get(schedule, "values"), *key));
    for (size_t i = 0; i < tl_json_count(agencies); i++) {
        struct tl_json *agency = tl_json_keep(tl_json_at(agencies, i));

        tl_json_set_str(agency, "called", tl_page_member(page, tl_json_get_str(agency, "id")));
        if (typed)
            tl_json_set(agency, "chosen",
                        tl_json_bool(is_ticked(page, tl_json_get_str(agency, "id"))));
        tl_json_free(agency);
    }
    tl_json_set(page->data, "form", form);
    tl_json_set(page->data, "agencies", tl_json_keep(agencies));
    tl_json_set(page->data, "has_agencies", tl_json_bool(tl_json_count(agencies) > 0));
}

static enum tl_status one_set(struct tl_page *page, const char *name, bool typed,
                              struct tl_why *why)
{
    struct tl_json *schedule = NULL;
    const enum tl_status status = tl_schedule_show(page->ws, name, &schedule, why);

    if (status != TL_OK)
        return status;
    tl_json_set(page->data, "title", tl_json_keep(tl_json_get(schedule, "title")));
    tl_json_set(page->data, "version", tl_json_keep(tl_json_get(schedule, "version")));
    tl_json_set(page->data, "course", course_words(schedule));
    if (tl_json_get(schedule, "fixed") != NULL)
        tl_json_set(page->data, "fixed", tl_say_sentence(tl_json_get_str(schedule, "fixed")));
    else
        form_set(page, schedule, typed);
    tl_json_free(schedule);
    return TL_OK;
}

static void choices_set(struct tl_page *page, const struct tl_json *all, const char *name)
{
    for (size_t i = 0; i < tl_json_count(all); i++) {
        struct tl_json *row = tl_json_keep(tl_json_at(all, i));
        const char *policy = tl_json_get_str(row, "policy");

        tl_json_set(row, "link", TL_LINK(HERE, "policy", policy));
        tl_json_set(row, "current", tl_json_bool(strcmp(policy, name) == 0));
        tl_json_free(row);
    }
    tl_json_set(page->data, "choices", tl_json_keep(all));
    tl_json_set(page->data, "several", tl_json_bool(tl_json_count(all) > 1));
}

static void show(struct tl_page *page, bool typed)
{
    struct tl_json *shown = tl_settings_frame(page, "schedule");
    const char *name = tl_page_value(page, "policy");
    struct tl_json *all = NULL;
    struct tl_why why = {0};
    enum tl_status status;

    if (shown == NULL)
        return;
    tl_json_free(shown);
    status = tl_schedules_list(page->ws, &all, &why);
    name = name != NULL ? name : tl_json_get_str(tl_json_at(all, 0), "policy");
    choices_set(page, all, name);
    if (status == TL_OK && name[0] != '\0')
        status = one_set(page, name, typed, &why);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if (tl_last_change_set(page, "last", TL_SETTING_SCHEDULE, name))
        tl_page_show(page, "settings/schedule", "Schedule");
    tl_json_free(all);
}

void tl_schedule_page(struct tl_page *page)
{
    show(page, false);
}

/* ---- a change ---- */

static void hidden_add(struct tl_json *fields, const char *name, const char *value)
{
    struct tl_json *field = tl_json_object();

    tl_json_set_str(field, "name", name);
    tl_json_set_str(field, "value", value);
    tl_json_add(fields, field);
}

/* So that what is saved is what was shown. */
static struct tl_json *hidden_of(struct tl_page *page)
{
    struct tl_json *fields = tl_json_array();

    for (const char *const *key = tl_setting_keys(TL_SETTING_SCHEDULE); *key != NULL; key++) {
        const struct tl_json *texts = tl_page_values(page, *key);

        for (size_t i = 0; i < tl_json_count(texts); i++)
            hidden_add(fields, *key, tl_json_chars(tl_json_at(texts, i)));
    }
    return fields;
}

static void preview(struct tl_page *page)
{
    struct tl_json *values = values_of(page);
    struct tl_json *effect = NULL;
    struct tl_json *shown = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_schedule_preview(page->ws, values, &effect, &why);

    if (status != TL_OK) {
        tl_page_error_of(page, status, &why);
        show(page, true);
    } else if ((shown = tl_settings_frame(page, "schedule")) != NULL) {
        const int64_t under = tl_json_get_int(effect, "under_minimum");

        tl_json_set(page->data, "hidden", hidden_of(page));
        tl_json_set(page->data, "course", course_words(effect));
        tl_json_set(page->data, "effect", effect_words(tl_json_get(effect, "effect")));
        tl_json_set(page->data, "same", tl_json_keep(tl_json_get(effect, "same")));
        tl_json_set(page->data, "weeks", tl_json_keep(tl_json_get(effect, "weeks")));
        tl_json_set(page->data, "open",
                    tl_say_count(tl_json_get_int(effect, "open"), "open debt", "open debts"));
        if (under > 0)
            tl_json_set(page->data, "under", tl_say_count(under, "debt is", "debts are"));
        tl_page_show(page, "settings/effect", "Effect of the new schedule");
    }
    tl_json_free(shown);
    tl_json_free(effect);
    tl_json_free(values);
}

void tl_schedule_post(struct tl_page *page)
{
    if (tl_page_value(page, "back") == NULL && tl_page_value(page, "save") == NULL) {
        preview(page);
    } else if (tl_page_value(page, "save") != NULL &&
               tl_change_tell(page, TL_SETTING_SCHEDULE, values_of(page),
                              "The schedule is saved.")) {
        struct tl_json *link = TL_LINK(HERE, "policy", tl_page_value(page, "policy"));

        tl_page_go(page, "%s", tl_json_chars(link));
        tl_json_free(link);
    } else {
        show(page, true);
    }
}

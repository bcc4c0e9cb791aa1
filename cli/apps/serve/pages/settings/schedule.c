/* The schedule: its form, and the effect of a change before it is saved. */
#include "private.h"

#include "base/among.h"
#include "base/draft.h"
#include "base/mem.h"
#include "base/url.h"
#include "pages/areas.h"
#include "pages/ledger/trial.h"
#include "web/operations.h"

#include "tl/schedules.h"

#define HERE "/settings/schedule"

/* ---- words ---- */

static struct tl_json *course_words(struct tl_page *page, const struct tl_json *shown)
{
    const struct tl_json *steps = tl_json_get(shown, "course");
    struct tl_json *course = tl_json_object();
    struct tl_json *dated = tl_json_array();
    struct tl_json *other = tl_json_array();
    const bool places = tl_json_get_bool(shown, "guests");

    TL_EACH_ITEM (item, steps) {
        struct tl_json *step = tl_json_keep(item);

        tl_json_set(step, "date", tl_say_date(tl_json_get(step, "on")));
        if (tl_json_get_bool(step, "agency") && !places && tl_page_is_alone(page))
            tl_json_free(step);
        else
            tl_json_add(tl_json_get(step, "on") != NULL ? dated : other, step);
    }
    TL_SET(course, TL_TREE("due", tl_say_date(tl_json_get(shown, "due_on"))),
           TL_BOOL("has_other", tl_json_count(other) > 0), TL_TREE("dated", dated),
           TL_BOOL("gentle", tl_json_get(shown, "gentle_every") != NULL));
    if (tl_json_get_int(shown, "gentle_every") > 0)
        tl_json_set(course, "again",
                    tl_say_count(tl_json_get_int(shown, "gentle_every"), "day", "days"));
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

    TL_EACH_ITEM (from, effect) {
        struct tl_json *row = TL_OBJECT(TL_SHARED("what", from), TL_SHARED("added", from),
                                        TL_SHARED("dropped", from));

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

/* With a single policy, people know its schedules by their short names. */
static struct tl_json *title_of(const struct tl_json *all, const struct tl_json *one)
{
    const char *family = tl_json_get_str(one, "family");
    bool alone = true;

    TL_EACH_ITEM (item, all)
        alone = alone && tl_json_has_str(item, "family", family);
    if (alone)
        return tl_json_str(tl_json_get_str(one, "schedule"));
    return tl_json_has_str(one, "policy", family)
               ? tl_json_str(tl_json_get_str(one, "title"))
               : tl_say("%s (%s)", tl_json_get_str(one, "schedule"), family);
}

/* ---- the form ---- */

/* A list that is cut names an agency that does not exist, and is refused. */
static struct tl_json *values_of(struct tl_page *page)
{
    const struct tl_json *ticked = tl_page_values(page, "agencies");
    struct tl_json *values = tl_form_values(page, TL_SETTING_SCHEDULE);
    TL_EMPTY_TEXT(ids);

    for (size_t i = 0; i < tl_json_count(ticked); i++)
        tl_text_add(&ids, "%s%s", i > 0 ? "," : "", tl_json_chars(tl_json_at(ticked, i)));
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
    TL_EACH_ITEM (item, agencies) {
        struct tl_json *agency = tl_json_keep(item);

        tl_json_set_str(agency, "called", tl_page_member(page, tl_json_get_str(agency, "id")));
        if (typed)
            tl_json_set_bool(
                agency, "chosen",
                tl_json_holds(tl_page_values(page, "agencies"), tl_json_get_str(agency, "id")));
        tl_json_free(agency);
    }
    tl_json_set_bool(form, "payers", tl_json_has_str(form, "campaign", "paid_before"));
    tl_json_set_bool(form, "spares", tl_json_has_str(form, "spare_reliable", "yes"));
    tl_json_set_bool(form, "no_campaign", tl_json_has_str(form, "campaign", "none"));
    tl_json_set_str(form, "fee_was", tl_json_get_str(tl_json_get(schedule, "values"), "fee"));
    tl_json_set_bool(form, "flat", tl_json_has_str(form, "fee_kind", "flat"));
    tl_json_set_bool(form, "monthly", tl_json_has_str(form, "fee_kind", "monthly"));
    tl_json_set(form, "consumer",
                tl_json_keep(tl_json_get(tl_json_get(schedule, "values"), "consumer")));
    TL_SET(page->data, TL_TREE("form", form), TL_TREE("agencies", tl_json_keep(agencies)),
           TL_BOOL("has_guests", tl_json_get_bool(schedule, "guests")),
           TL_BOOL("places",
                   tl_json_count(agencies) > 0 || tl_json_get_bool(schedule, "guests") ||
                       tl_json_get_str(tl_json_get(schedule, "values"), "handoff")[0] != '\0'));
}

/* The form of a new schedule, if the link asks for one.  `schedule` is the one to start from. */
static void new_set(struct tl_page *page, const struct tl_json *schedule)
{
    const char *word = tl_page_value(page, "like");
    struct tl_json *values;
    uint8_t like;

    if (word == NULL || !tl_name_find(&tl_ready_made_names, tl_bytes_str(word), &like))
        return;
    values = tl_json_keep(tl_json_get(schedule, "values"));
    tl_schedule_ready_made(values, (enum tl_ready_made)like);
    tl_json_free(values);
    tl_json_set_str(page->data, "like", word);
}

/* Links to the form of a new schedule, without the ready-made ones that the member has. */
static struct tl_json *additions_of(const struct tl_json *all, const char *family)
{
    static const char *const kinds[][3] = {
        {"gentle", "Gentle", "Friendly reminders every few weeks. Never a demand or an agency."},
        {"pledge", "Pledges", "Two kind reminders of a promised gift, and nothing else."},
        {"no-reminders", "No reminders", "No automatic reminders at all."},
        {"standard", "Your own", "Start from the standard schedule."}};
    struct tl_json *rows = tl_json_array();

    for (size_t k = 0; k < TL_COUNT(kinds); k++) {
        bool has = false;

        TL_EACH_ITEM (item, all)
            has = has || (tl_json_has_str(item, "family", family) &&
                          tl_json_has_str(item, "schedule", kinds[k][1]));
        if (has)
            continue;
        tl_json_add(rows,
                    TL_OBJECT(TL_TREE("link", TL_LINK(HERE, "policy", family, "like", kinds[k][0])),
                              TL_STR("name", kinds[k][1]), TL_STR("about", kinds[k][2])));
    }
    return rows;
}

static struct tl_json *trial_link(const char *name)
{
    struct tl_draft part = {0};
    struct tl_json *link;

    tl_url_add_value(&part, name);
    link = tl_say("/ledger/policies/%s/trial", part.text);
    tl_mem_free(part.text);
    return link;
}

static enum tl_status one_set(struct tl_page *page, const char *name, bool typed,
                              struct tl_why *why)
{
    struct tl_json *schedule = NULL;
    const enum tl_status status = tl_schedule_show(page->ws, name, &schedule, why);

    if (status != TL_OK)
        return status;
    tl_json_set(page->data, "title", title_of(tl_json_get(page->data, "choices"), schedule));
    tl_json_set_bool(page->data, "for_some", strchr(name, ':') != NULL);
    tl_json_set(page->data, "version", tl_json_keep(tl_json_get(schedule, "version")));
    tl_json_set(page->data, "course", course_words(page, schedule));
    if (tl_json_get(schedule, "fixed") != NULL) {
        tl_json_set(page->data, "fixed", tl_say_sentence(tl_json_get_str(schedule, "fixed")));
        tl_json_set(page->data, "trial_link", trial_link(name));
    }
    if (tl_json_get(schedule, "values") != NULL) {
        new_set(page, schedule);
        form_set(page, schedule, typed);
        tl_json_set(
            page->data, "additions",
            additions_of(tl_json_get(page->data, "choices"), tl_json_get_str(schedule, "family")));
    }
    tl_json_free(schedule);
    return TL_OK;
}

static void choices_set(struct tl_page *page, const struct tl_json *all, const char *name)
{
    TL_EACH_ITEM (item, all) {
        struct tl_json *row = tl_json_keep(item);
        const char *policy = tl_json_get_str(row, "policy");

        tl_json_set(row, "link", TL_LINK(HERE, "policy", policy));
        tl_json_set(row, "called", title_of(all, row));
        tl_json_set_bool(row, "current",
                         strcmp(policy, name) == 0 && tl_page_value(page, "like") == NULL);
        tl_json_free(row);
    }
    tl_json_set(page->data, "choices", tl_json_keep(all));
    tl_json_set_bool(page->data, "several", tl_json_count(all) > 1);
}

static void show(struct tl_page *page, bool typed)
{
    const char *name = tl_page_value(page, "policy");
    struct tl_json *all = NULL;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_settings_frame(page) == NULL)
        return;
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
    tl_json_add(fields, TL_OBJECT(TL_STR("name", name), TL_STR("value", value)));
}

/* So that what is saved is what was shown. */
static struct tl_json *hidden_of(struct tl_page *page, const char *const *keys)
{
    struct tl_json *fields = tl_json_array();

    for (const char *const *key = keys; *key != NULL; key++) {
        const struct tl_json *texts = tl_page_values(page, *key);

        TL_EACH_ITEM (text, texts)
            hidden_add(fields, *key, tl_json_chars(text));
    }
    if (tl_page_value(page, "like") != NULL)
        hidden_add(fields, "like", tl_page_value(page, "like"));
    return fields;
}

void tl_effect_show(struct tl_page *page, const struct tl_json *effect, const char *action,
                    const char *const *keys)
{
    const int64_t under = tl_json_get_int(effect, "under_minimum");
    const int64_t past_fee = tl_json_get_int(effect, "past_fee");

    if (tl_settings_frame(page) == NULL)
        return;
    tl_json_set_str(page->data, "action", action);
    tl_json_set(page->data, "hidden", hidden_of(page, keys));
    TL_SET(
        page->data, TL_TREE("course", course_words(page, effect)),
        TL_TREE("effect", effect_words(tl_json_get(effect, "effect"))), TL_SHARED("same", effect),
        TL_INT("weeks", tl_json_get_int(effect, "weeks")),
        TL_TREE("open", tl_say_count(tl_json_get_int(effect, "open"), "open debt", "open debts")));
    if (under > 0)
        tl_json_set(page->data, "under", tl_say_count(under, "debt is", "debts are"));
    tl_json_set_bool(page->data, "has_fee", tl_json_get(effect, "past_fee") != NULL);
    if (past_fee > 0 && tl_json_get(page->data, "adds") == NULL)
        tl_json_set(page->data, "past_fee", tl_say_count(past_fee, "invoice is", "invoices are"));
    tl_page_show(page, "settings/effect", "Effect of the new schedule");
}

static void preview(struct tl_page *page)
{
    struct tl_json *values = values_of(page);
    struct tl_json *effect = NULL;
    const struct tl_json *trial;
    struct tl_why why = {0};
    const enum tl_status status = tl_schedule_preview(page->ws, values, &effect, &why);

    if (status == TL_OK) {
        if (tl_page_value(page, "new_name") != NULL)
            tl_json_set_str(page->data, "adds", tl_page_value(page, "new_name"));
        tl_json_set_bool(page->data, "by_risk",
                         tl_page_value(page, "risky_before_due") != NULL ||
                             tl_page_value(page, "risky_reminder") != NULL ||
                             tl_page_value(page, "spare_reliable") != NULL);
        trial = tl_page_ask(page, &tl_op_policy_try, TL_OBJECT(TL_SHARED("compiled", effect)));
        if (trial != NULL) {
            tl_page_trial_set(page, trial);
            tl_effect_show(page, effect, HERE, tl_setting_keys(TL_SETTING_SCHEDULE));
        }
    } else {
        tl_page_error_of(page, status, &why);
        show(page, true);
    }
    tl_json_free(effect);
    tl_json_free(values);
}

void tl_schedule_post(struct tl_page *page)
{
    const bool adds = tl_page_value(page, "new_name") != NULL;

    if (!adds && tl_page_value(page, "like") != NULL) { /* or it would change the standard one */
        tl_page_error(page, "new_name", "give the new schedule a name");
        show(page, true);
    } else if (tl_page_value(page, "fee_kind") == NULL && tl_page_value(page, "fee") != NULL &&
               strcmp(tl_page_exact(page, "fee"), tl_page_exact(page, "fee_was")) != 0 &&
               tl_page_value(page, "save") == NULL && tl_page_value(page, "back") == NULL) {
        tl_page_error(page, "fee_kind",
                      "you entered a fee, but “None” is chosen.  Choose a flat or a monthly fee, "
                      "or empty the amount");
        show(page, true);
    } else if (tl_page_value(page, "back") == NULL && tl_page_value(page, "save") == NULL) {
        preview(page);
    } else if (tl_page_value(page, "save") != NULL &&
               tl_change_tell(page, TL_SETTING_SCHEDULE, values_of(page),
                              adds ? "The schedule is added. Now choose who follows it."
                                   : "The schedule is saved.")) {
        struct tl_json *link = TL_LINK(HERE, "policy", tl_page_value(page, "policy"));

        tl_page_go(page, "%s", adds ? HERE "/customers" : tl_json_chars(link));
        tl_json_free(link);
    } else {
        show(page, true);
    }
}

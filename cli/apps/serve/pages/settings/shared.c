#include "private.h"
#include "web/visit.h"

/* The routine answers within a second, unless it is in a long job or waits for a mail server. */
#define ANSWER_WAIT_MS 10000u

const struct tl_json *tl_settings_frame(struct tl_page *page)
{
    struct tl_json *shown = NULL;
    struct tl_why why = {0};

    if (!tl_page_is_ok(page, tl_settings_show(page->ws, &shown, &why), &why))
        return NULL;
    tl_json_set(page->data, "routine",
                TL_OBJECT(TL_SHARED("runs", shown), TL_SHARED("known", shown),
                          TL_SHARED("problem", shown)));
    return tl_visit_lend(page->visit, shown);
}

struct tl_json *tl_change_words(const struct tl_json *change)
{
    struct tl_json *words = change != NULL ? tl_json_object() : NULL;
    int64_t at_s = 0;

    if (words == NULL)
        return NULL;
    tl_json_share(words, change, "by what waiting done failed");
    (void)tl_json_number(tl_json_get(change, "at_s"), &at_s);
    tl_json_set(words, "when", tl_say_time(at_s));
    if (tl_json_get(change, "outcome") != NULL)
        tl_json_set(words, "outcome", tl_say_sentence(tl_json_get_str(change, "outcome")));
    return words;
}

bool tl_last_change_set(struct tl_page *page, const char *key, enum tl_setting setting,
                        const char *subject)
{
    struct tl_json *change = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_setting_last(page->ws, setting, subject, &change, &why);

    tl_json_set(page->data, key, tl_change_words(change));
    tl_json_free(change);
    return tl_page_is_ok(page, status, &why);
}

struct tl_json *tl_form_values(struct tl_page *page, enum tl_setting setting)
{
    struct tl_json *values = tl_json_object();

    for (const char *const *key = tl_setting_keys(setting); *key != NULL; key++)
        tl_json_set_str(values, *key, tl_page_exact(page, *key));
    return values;
}

static bool ask(struct tl_page *page, enum tl_setting setting, const char *subject,
                struct tl_json *take_values, struct tl_json **change)
{
    const struct tl_setting_request request = {.setting = setting,
                                               .subject = subject,
                                               .values = take_values,
                                               .reference = tl_page_ref(page),
                                               .staff = page->me.id,
                                               .name = page->me.name,
                                               .wait_ms = ANSWER_WAIT_MS};
    struct tl_why why = {0};
    const enum tl_status status = tl_setting_ask(page->ws, &request, change, &why);

    tl_json_free(take_values);
    if (status != TL_OK)
        tl_page_error_of(page, status, &why);
    if (status != TL_OK && why.field != NULL)
        tl_json_set_str(page->data, "wrong", why.field);
    return status == TL_OK;
}

bool tl_change_ask(struct tl_page *page, enum tl_setting setting, struct tl_json *take_values,
                   struct tl_json **change)
{
    return ask(page, setting, NULL, take_values, change);
}

bool tl_change_tell(struct tl_page *page, enum tl_setting setting, struct tl_json *take_values,
                    const char *done)
{
    return tl_change_tell_of(page, setting, NULL, take_values, done);
}

bool tl_change_tell_of(struct tl_page *page, enum tl_setting setting, const char *subject,
                       struct tl_json *take_values, const char *done)
{
    struct tl_json *change = NULL;
    const char *outcome;

    if (!ask(page, setting, subject, take_values, &change))
        return false;
    outcome = tl_json_get_str(change, "outcome");
    if (change == NULL)
        tl_page_notice(page, "nothing was changed");
    else if (tl_json_get(change, "done") != NULL)
        tl_page_notice(page, "%s%s%s", done, outcome[0] != '\0' ? " " : "", outcome);
    else
        tl_page_warn(page, "your request is saved, but not carried out yet. Reload this page "
                           "later to see how it went");
    tl_json_free(change);
    return true;
}

bool tl_task_tell(struct tl_page *page, const char *task, const char *value, const char *done)
{
    struct tl_json *values = TL_OBJECT(TL_STR("value", value));

    return tl_change_tell_of(page, TL_SETTING_TASK, task, values, done);
}

void tl_template_show(struct tl_page *page, const char *name, struct tl_json *take_item,
                      bool unsaved)
{
    const char *language = tl_page_exact(page, "language");

    TL_SET(page->data, TL_TREE("item", take_item), TL_STR("language", language),
           TL_BOOL("spanish", strcmp(language, "es") == 0), TL_BOOL("unsaved", unsaved));
    if (tl_last_change_set(page, "last", TL_SETTING_TEMPLATE, tl_json_get_str(take_item, "file")))
        tl_page_show(page, name, tl_json_get_str(take_item, "title"));
}

bool tl_template_save(struct tl_page *page, struct tl_json *take_values)
{
    if (!tl_change_tell(page, TL_SETTING_TEMPLATE, take_values,
                        tl_page_value(page, "reset") != NULL
                            ? "The standard wording is back."
                            : "The wording is saved. The next messages use it."))
        return false;
    tl_page_go(page, "/settings/templates/%s/%s%s", tl_page_exact(page, "language"),
               tl_page_exact(page, "template"),
               tl_page_value(page, "markup") != NULL ? "?markup=yes" : "");
    return true;
}

/* The pages of the declared forms (office_settings/forms.h), and what their buttons ask for. */
#include "private.h"

#include "office_settings/alerts.h"
#include "office_settings/backups.h"
#include "workspace/bureau_work.h"

#define TOP "/settings/"

static const struct area {
    const char *name;
    const char *title;
    const char *about;
} areas[] = {
    {"limits", "Hours and limits", "When messages go out, how many, and when they stop."},
    {"channels", "Email, letters and texts", "How each kind of message goes out."},
    {"alerts", "Alerts", "Who hears each morning what happened, and at once when something stops."},
    {"portal", "Portal", "Where customers see what they owe, pay, and choose a plan."},
    {"plans", "Payment plans", "The plans and the settlement that you offer."},
    {"cards", "Card payments", "Customers pay on Stripe’s own page. No card number reaches you."},
    {"debits", "Bank debits", "Collect the installments of a plan from a customer’s bank account."},
    {"bureaus", "Credit reporting", "The routine makes, checks and delivers each month’s file."},
    {"backups", "Backups", "One encrypted file has all your records and settings."},
    {NULL, NULL, NULL}};

/* ---- what some pages show besides their forms ---- */

/* False: it failed, and the page says so. */
static bool policies_set(struct tl_page *page)
{
    const char *chosen = tl_page_value(page, "policy");
    struct tl_json *all = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_schedules_list(page->ws, &all, &why);

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    chosen = chosen != NULL ? chosen : tl_json_get_str(tl_json_at(all, 0), "policy");
    TL_EACH_ITEM (item, all) {
        struct tl_json *row = tl_json_keep(item);

        tl_json_set(row, "link", TL_LINK(TOP "plans", "policy", tl_json_get_str(row, "policy")));
        tl_json_set_bool(row, "current", tl_json_has_str(row, "policy", chosen));
        tl_json_free(row);
    }
    TL_SET(page->data, TL_STR("policy", chosen), TL_BOOL("has_policies", tl_json_count(all) > 1),
           TL_TREE("policies", all));
    return true;
}

static bool alerts_set(struct tl_page *page, const struct tl_json *shown)
{
    struct tl_json *values = NULL;
    char address[TL_ALERT_ADDRESS] = "";
    struct tl_why why = {0};
    const enum tl_status status =
        tl_setting_form_values(page->ws, tl_setting_form_named("alerts"), "", &values, &why);
    const char *staff = tl_json_get_str(values, "staff");

    tl_json_set(page->data, "alerts",
                TL_OBJECT(TL_STR("to", staff[0] == '\0' && !tl_json_get_bool(values, "_nobody") &&
                                               tl_alerts_default(page->ws, address)
                                           ? address
                                           : staff),
                          TL_BOOL("by_email", !tl_json_has_str(shown, "from", ""))));
    tl_json_free(values);
    return tl_page_is_ok(page, status, &why);
}

static bool backups_set(struct tl_page *page)
{
    struct tl_json *shown = NULL;
    struct tl_why why = {0};
    const enum tl_status status = tl_backups_show(page->ws, &shown, &why);

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    if (tl_json_get(shown, "made_s") != NULL)
        tl_json_set(shown, "made", tl_say_time(tl_json_get_int(shown, "made_s")));
    if (tl_json_get(shown, "trouble") != NULL)
        tl_json_set(shown, "trouble", tl_say_sentence(tl_json_get_str(shown, "trouble")));
    if (tl_json_get(shown, "risk") != NULL)
        tl_json_set(shown, "risk", tl_say_sentence(tl_json_get_str(shown, "risk")));
    tl_json_set(page->data, "backups", shown);
    return tl_last_change_set(page, "last_backup", TL_SETTING_TASK, "backup") &&
           tl_last_change_set(page, "last_key", TL_SETTING_TASK, "backup-key");
}

static bool extras_set(struct tl_page *page, const char *name, const struct tl_json *shown)
{
    if (strcmp(name, "plans") == 0)
        return policies_set(page);
    if (strcmp(name, "alerts") == 0)
        return alerts_set(page, shown);
    if (strcmp(name, "backups") == 0)
        return backups_set(page);
    if (strcmp(name, "limits") == 0)
        tl_stops_set(page);
    tl_json_set_bool(page->data, "at_debits", strcmp(name, "debits") == 0);
    return true;
}

void tl_declared_show(struct tl_page *page, const char *name)
{
    const struct area *area = areas;
    const struct tl_json *shown;

    while (area->name != NULL && strcmp(area->name, name) != 0)
        area++;
    if (area->name == NULL) {
        tl_sending_page(page);
        return;
    }
    shown = tl_settings_frame(page);
    tl_json_set_str(page->data, "heading", area->title);
    tl_json_set_str(page->data, "purpose", area->about);
    if (shown != NULL && extras_set(page, name, shown) && tl_declared_forms_set(page, name))
        tl_page_show(page, "settings/declared", area->title);
}

void tl_declared_page(struct tl_page *page)
{
    const char *path = strstr(page->ask->target, TOP);

    path = path != NULL ? path + strlen(TOP) : "";
    TL_TEXT(name, "%.*s", (int)strcspn(path, "?"), path);
    tl_declared_show(page, name);
}

/* ---- saving ---- */

static void go_back(struct tl_page *page, const char *name)
{
    struct tl_json *link;
    TL_TEXT(path, TOP "%s", name);

    link = TL_LINK(path, "policy", tl_page_value(page, "policy"));
    tl_page_go(page, "%s", tl_json_chars(link));
    tl_json_free(link);
}

/* The form that the path names.  NULL: there is none, or it is not on a page that a bureau has. */
static const struct tl_setting_form *form_asked(struct tl_page *page)
{
    const struct tl_setting_form *form = tl_setting_form_named(tl_page_exact(page, "setting"));
    struct tl_why why = {0};
    TL_TEXT(path, TOP "%s", form != NULL ? form->page : "");

    if (form == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &why);
    else if (tl_bureau_admit(page->ws, TL_WORK_PAGE, path, &why) == TL_OK)
        return form;
    else
        (void)tl_page_refuse(page, 403, "%s", why.text);
    return NULL;
}

void tl_declared_post(struct tl_page *page)
{
    const struct tl_setting_form *form = form_asked(page);
    struct tl_json *values;

    if (form == NULL)
        return;
    if (form->admin && (page->can & TL_CAN_ADMIN) == 0) {
        (void)tl_page_refuse(page, 403, "your role does not allow this.  An admin can change it");
        return;
    }
    values = tl_json_object();
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++)
        tl_json_set(values, tl_setting_field_name(field), tl_declared_typed(page, field));
    tl_json_set_str(page->data, "sent", form->name);
    if (tl_change_tell_of(page, TL_SETTING_FORM, form->name, values, "The settings are saved."))
        go_back(page, form->page);
    else
        tl_declared_show(page, form->page);
}

void tl_test_post(struct tl_page *page)
{
    const struct tl_setting_form *form = form_asked(page);

    if (form == NULL)
        return;
    if (form->test == NULL)
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    else if (tl_task_tell(page, form->test, "", "It works."))
        go_back(page, form->page);
    else
        tl_declared_show(page, form->page);
}

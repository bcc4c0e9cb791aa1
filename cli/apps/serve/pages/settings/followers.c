/* Who follows which schedule, and the choice of one for a group or a customer. */
#include "private.h"

#include "tl/customer_records.h"
#include "tl/schedules.h"

#define LIST   "/settings/schedule/customers"
#define ASSIGN "/settings/schedule/assign"

/* Each row's `key` goes into its link as `name`. */
static void rows_set(const struct tl_json *rows, const char *name, const char *key)
{
    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_keep(item);

        tl_json_set(row, "link", TL_LINK(ASSIGN, name, tl_json_get_str(row, key)));
        if (tl_json_get(row, name) == NULL)
            tl_json_set_str(row, name, "Without a number");
        tl_json_free(row);
    }
}

void tl_followers_page(struct tl_page *page)
{
    const struct tl_json *all =
        tl_settings_frame(page) != NULL ? tl_page_ask(page, &tl_op_schedules, NULL) : NULL;
    const struct tl_json *groups = tl_json_get(all, "groups");
    const struct tl_json *customers = tl_json_get(all, "customers");

    if (all == NULL)
        return;
    rows_set(groups, "group", "group");
    rows_set(customers, "customer", "id");
    TL_SET(page->data, TL_TREE("groups", tl_json_keep(groups)),
           TL_TREE("own", tl_json_keep(customers)));
    if (tl_json_count(customers) > 0)
        tl_page_saw(page, NULL);
    tl_page_show(page, "settings/followers", "Who follows which schedule");
}

/* ---- one group or customer ---- */

/* Sets `who`, `back` and `present`, its own schedule.  False: the page has refused. */
static bool customer_set(struct tl_page *page, const char *id)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        tl_customer_record_show(page->ws, &(struct tl_customer_ref){.text = id}, NULL, sink, &why);

    if (status == TL_OK) {
        const struct tl_json *record = tl_sink_tree_value(sink);

        TL_SET(page->data,
               TL_TREE("who", tl_say("the customer %s", tl_json_get_str(record, "customer"))),
               TL_TREE("back", tl_say("/customers/%s", tl_json_get_str(record, "id"))),
               TL_STR("customer", tl_json_get_str(record, "id")));
        if (tl_json_has_str(record, "schedule_of", "customer"))
            tl_json_set_str(page->data, "present", tl_json_get_str(record, "schedule"));
        tl_page_saw(page, NULL);
    }
    return tl_page_is_ok(page, status, &why);
}

static bool group_set(struct tl_page *page, const struct tl_json *groups, const char *name)
{
    for (size_t i = 0; i < tl_json_count(groups) && name != NULL; i++) {
        if (!tl_json_has_str(tl_json_at(groups, i), "group", name))
            continue;
        TL_SET(page->data, TL_TREE("who", tl_say("the group %s", name)), TL_STR("back", LIST),
               TL_STR("group", name),
               TL_STR("present", tl_json_get_str(tl_json_at(groups, i), "schedule")));
        return true;
    }
    return tl_page_refuse(page, 404, "There is no such group.");
}

/* Several policies can each have a schedule of one name. */
static void choices_set(struct tl_page *page, const struct tl_json *schedules, const char *chosen)
{
    struct tl_json *choices = tl_json_array();
    struct tl_json *seen = tl_json_object();

    TL_EACH_ITEM (schedule, schedules) {
        const char *name = tl_json_get_str(schedule, "schedule");

        if (tl_json_get(seen, name) != NULL)
            continue;
        tl_json_set_bool(seen, name, true);
        tl_json_add(choices,
                    TL_OBJECT(TL_STR("name", name), TL_BOOL("chosen", strcmp(name, chosen) == 0)));
    }
    tl_json_set(page->data, "choices", choices);
    tl_json_set_bool(page->data, "inherits", chosen[0] == '\0');
    tl_json_free(seen);
}

/* False: the page has refused. */
static bool form_set(struct tl_page *page, bool typed)
{
    const struct tl_json *all = tl_page_ask(page, &tl_op_schedules, NULL);
    const char *customer = tl_page_value(page, "customer");
    const bool found =
        all != NULL && (customer != NULL ? customer_set(page, customer)
                                         : group_set(page, tl_json_get(all, "groups"),
                                                     tl_page_value(page, "group")));

    if (found)
        choices_set(page, tl_json_get(all, "schedules"),
                    typed ? tl_page_exact(page, "schedule")
                          : tl_json_get_str(page->data, "present"));
    return found;
}

void tl_assign_page(struct tl_page *page)
{
    if (form_set(page, false))
        tl_page_show(page, "settings/assign", "Choose a schedule");
}

static enum tl_status save(struct tl_page *page, const struct tl_schedule_assignment *request,
                           struct tl_why *why)
{
    struct tl_sink *sink = tl_page_sink(page);
    enum tl_status status = tl_schedule_assign(page->ws, request, sink, why);

    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        const struct tl_json *done = tl_sink_tree_value(sink);
        struct tl_json *moved =
            tl_say_count(tl_json_get_int(done, "moved"), "open invoice", "open invoices");

        tl_page_notice(page, "The schedule is now %s, for %s and for later ones.",
                       tl_json_get_str(done, "schedule"), tl_json_chars(moved));
        tl_page_go(page, "%s", tl_json_get_str(page->data, "back"));
        tl_json_free(moved);
        status = TL_OK;
    }
    return status;
}

static enum tl_status preview(struct tl_page *page, const struct tl_schedule_assignment *request,
                              struct tl_why *why)
{
    static const char *const keys[] = {"schedule", "group", "customer", NULL};
    struct tl_json *effect = NULL;
    const enum tl_status status = tl_schedule_assign_preview(page->ws, request, &effect, why);

    if (status != TL_OK)
        return status;
    tl_json_set(page->data, "assigns", tl_json_keep(tl_json_get(effect, "schedule")));
    if (tl_json_get_int(effect, "placed") > 0)
        tl_json_set(page->data, "placed",
                    tl_say_count(tl_json_get_int(effect, "placed"), "debt keeps", "debts keep"));
    tl_effect_show(page, effect, ASSIGN, keys);
    tl_json_free(effect);
    return TL_OK;
}

void tl_assign_post(struct tl_page *page)
{
    const char *customer = tl_page_value(page, "customer");
    const struct tl_schedule_assignment request = {
        tl_page_exact(page, "schedule"), tl_page_value(page, "group"), &customer, customer != NULL};
    struct tl_why why = {0};

    if (!form_set(page, true))
        return;
    if (tl_page_value(page, "back") == NULL) {
        const enum tl_status status = tl_page_value(page, "save") != NULL
                                          ? save(page, &request, &why)
                                          : preview(page, &request, &why);

        if (status == TL_OK)
            return;
        tl_page_error_of(page, status, &why);
    }
    tl_page_show(page, "settings/assign", "Choose a schedule");
}

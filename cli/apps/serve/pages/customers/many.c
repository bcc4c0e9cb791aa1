/* Runs one operation for each of the chosen customers, and says what it did to each. */
#include "customers.h"

#include "web/fields.h"
#include "web/words.h"

#include "tl/settings.h"

/* ---- the actions ---- */

#define HOLD_KINDS                                                                                 \
    .look = TL_INPUT_SELECT,                                                                       \
    TL_CHOICES("manual", "We need to look into something", "hardship", "Hardship", "litigation",   \
               "Litigation", "fraud_investigation", "Fraud investigation", "disaster", "Disaster", \
               "regulator", "A regulator asked for it")

static const struct tl_form_field hold_fields[] = {{"kind", "Reason", HOLD_KINDS}, {.name = NULL}};
static const struct tl_form_field release_fields[] = {{"kind", "Which hold", HOLD_KINDS},
                                                      {.name = NULL}};
static const struct tl_form_field group_fields[] = {
    {"new_group", "Group", .param = "group", .look = TL_INPUT_TEXT,
     .note = "Leave it empty to take them out of their groups."},
    {.name = NULL}};
static const struct tl_form_field staff_fields[] = {
    {"new_staff", "Person in charge", .param = "staff", .look = TL_INPUT_OFFERED}, {.name = NULL}};
static const struct tl_form_field schedule_fields[] = {
    {"new_schedule", "Schedule", .param = "schedule", .look = TL_INPUT_OFFERED}, {.name = NULL}};
static const struct tl_form_field no_fields[] = {{.name = NULL}};

static const struct action {
    const char *key;
    const char *title;
    const char *about;
    const char *done;
    const struct tl_operation *operation;
    const struct tl_form_field *fields; /* it gets no others */
    const char *cleared;                /* a parameter that an empty field removes */
    unsigned can;
    const char *standard; /* the email that it writes */
} actions[] = {
    {"hold", "Put on hold", "Collection stops until somebody releases the hold.", "On hold",
     &tl_op_hold, hold_fields, NULL, TL_CAN_PROTECT, NULL},
    {"release", "Release a hold", "Collection resumes, unless a dispute or another hold stops it.",
     "Released", &tl_op_hold_release, release_fields, NULL, TL_CAN_DECIDE, NULL},
    {"group", "Set the group", "A customer is in one group at a time.", "Saved",
     &tl_op_customers_assign, group_fields, "group", TL_CAN_COLLECT, NULL},
    {"schedule", "Set the schedule", "Their open and later invoices follow it.", "Saved",
     &tl_op_schedule_assign, schedule_fields, NULL, TL_CAN_MANAGE, NULL},
    {"staff", "Set the person in charge", "It replaces the person who is in charge now.", "Saved",
     &tl_op_customers_assign, staff_fields, "staff", TL_CAN_COLLECT, NULL},
    {"statement", "Send a statement",
     "Each gets an email with their open invoices. Opt-outs and your weekly cap apply.",
     "In the outbox", &tl_op_outbox_write, no_fields, NULL, TL_CAN_COLLECT, "statement"},
    {"remind", "Send a reminder",
     "Each who is overdue gets your usual reminder by email. Opt-outs and your weekly cap apply.",
     "In the outbox", &tl_op_outbox_write, no_fields, NULL, TL_CAN_COLLECT, "reminder"}};
#define ACTIONS TL_COUNT(actions)

static bool is_allowed(const struct tl_page *page, const struct action *action)
{
    return ((action->can | TL_CAN_PERSONAL) & ~page->can) == 0;
}

void tl_many_offer(struct tl_page *page)
{
    struct tl_json *offered = tl_json_array();

    for (const struct action *action = actions; action < actions + ACTIONS; action++)
        if (is_allowed(page, action))
            tl_say_choice(offered, action->key, action->title);
    tl_json_set_bool(page->data, "acts", tl_json_count(offered) > 0);
    tl_json_set(page->data, "actions", offered);
}

/* ---- asking ---- */

struct many {
    struct tl_page *page;
    const struct action *action;
    struct tl_form_fields fields;
    struct tl_json *rows; /* of tl_roll_shape, one for each customer */
};

static void choose_fields(struct many *m)
{
    char without[400] = "";

    for (const struct tl_param *p = m->action->operation->params; p->name != NULL; p++)
        TL_FORMAT_INTO(without + strlen(without), sizeof without - strlen(without), "%s ", p->name);
    (void)tl_form_fields(&m->fields, m->action->operation, m->action->fields, without);
}

static struct tl_json *schedule_choices(struct tl_page *page)
{
    struct tl_json *choices = tl_json_array();
    struct tl_json *seen = tl_json_object();
    struct tl_json *all = NULL;
    struct tl_why why = {0};

    if (tl_schedules_list(page->ws, &all, &why) != TL_OK)
        tl_page_warn(page, "%s", why.text);
    TL_EACH_ITEM (item, all) {
        const char *name = tl_json_get_str(item, "schedule");

        if (tl_json_get(seen, name) == NULL)
            tl_say_choice(choices, name, name);
        tl_json_set_bool(seen, name, true);
    }
    tl_json_free(all);
    tl_json_free(seen);
    return choices;
}

static struct tl_json *offered_of(struct tl_page *page)
{
    struct tl_json *offered = tl_json_object();
    struct tl_json *people = tl_json_array();
    struct tl_why why = {0};
    struct tl_json *choices;
    const struct tl_json *staff;

    if (tl_roll_choices(page->ws, &choices, &why) != TL_OK)
        tl_page_warn(page, "%s", why.text);
    staff = tl_json_get(choices, "staff");
    TL_EACH_ITEM (item, staff)
        tl_say_choice(people, tl_json_get_str(item, "login"), tl_json_get_str(item, "name"));
    tl_say_choice(people, "", "Nobody");
    tl_json_set(offered, "new_staff", people);
    tl_json_free(choices);
    return offered;
}

static void ask(struct many *m, const char *invalid)
{
    struct tl_json *data = m->page->data;
    struct tl_json *offered = offered_of(m->page);
    struct tl_json *chosen = tl_json_array();

    TL_EACH_ITEM (row, m->rows)
        tl_json_add(chosen, tl_customers_who(m->page, row));
    if (m->action->operation == &tl_op_schedule_assign)
        tl_json_set(offered, "new_schedule", schedule_choices(m->page));
    TL_SET(data, TL_TREE("chosen", chosen), TL_STR("action", m->action->key),
           TL_STR("about", m->action->about));
    tl_json_set(data, "form",
                tl_form_tree(m->page, &(struct tl_form){.fields = m->fields.at,
                                                        .offered = offered,
                                                        .invalid = invalid}));
    tl_customers_keep_filters(m->page);
    tl_page_show(m->page, "customers/ask", m->action->title);
    tl_json_free(offered);
}

/* ---- doing ---- */

/* The ledger knows a customer by number, and a debt without one is a customer of its own. */
static struct tl_json *args_of(const struct many *m, const struct tl_json *row)
{
    const struct action *action = m->action;
    const char *number = tl_json_get_chars(row, "customer");
    struct tl_json *args = tl_json_object();

    if (action->cleared != NULL)
        tl_json_set_str(args, action->cleared, "");
    if (action->standard != NULL)
        TL_SET(args, TL_STR("standard", action->standard), TL_STR(TL_PURPOSE, "outbox"),
               TL_BOOL("approve", (m->page->can & TL_CAN_MANAGE) != 0));
    if (tl_param_named(action->operation->params, "customers") != NULL) {
        struct tl_json *ids = tl_json_array();

        tl_json_add(
            ids, tl_json_keep(tl_json_get(row, tl_json_get(row, "case") != NULL ? "case" : "id")));
        tl_json_set(args, "customers", ids);
    } else if (number == NULL) {
        tl_json_set_str(args, "case", tl_json_get_str(row, "case"));
    } else if (tl_json_get(row, "creditor") != NULL) {
        tl_json_set(args, "customer", tl_say("%s:%s", tl_json_get_str(row, "creditor"), number));
    } else {
        tl_json_set_str(args, "customer", number);
    }
    return args;
}

static int64_t entries_that_are(const struct tl_json *result, const char *outcome)
{
    const struct tl_json *entries = tl_json_get(result, "entries");
    int64_t count = 0;

    TL_EACH_ITEM (entry, entries)
        count += tl_json_has_str(entry, "outcome", outcome);
    return count;
}

static void set_outcome(struct tl_json *item, const char *text, const char *tone,
                        struct tl_json *take_detail)
{
    TL_SET(item, TL_STR("text", text), TL_STR("tone", tone), TL_TREE("detail", take_detail));
}

/* False: not all of it is as the person asked. */
static bool describe(struct tl_json *item, const struct action *action,
                     const struct tl_json *result)
{
    const int64_t recorded =
        entries_that_are(result, "recorded") + entries_that_are(result, "violation");
    const int64_t denied = entries_that_are(result, "denied");

    if (denied > 0)
        set_outcome(item, "In part", "warn",
                    tl_say_count(denied, "case was refused.", "cases were refused."));
    else if (tl_json_has_str(result, "state", "approval"))
        set_outcome(item, "Needs approval", "warn", NULL);
    else if (action->standard != NULL && tl_json_get(result, "waits") != NULL)
        set_outcome(item, "Waits", "warn", tl_say_sentence(tl_json_get_str(result, "waits")));
    else if (recorded == 0 && entries_that_are(result, "unchanged") > 0)
        set_outcome(item, "No change", "plain", tl_json_str("This was already so."));
    else
        set_outcome(item, action->done, "good",
                    recorded > 0 ? tl_say_count(recorded, "case", "cases") : NULL);
    return denied == 0;
}

static bool is_about_field(const struct many *m, const struct tl_why *why)
{
    for (const struct tl_form_field *f = m->action->fields; f->name != NULL; f++)
        if (why->field != NULL && strcmp(f->name, why->field) == 0)
            return true;
    return false;
}

static enum tl_status act_on(struct many *m, const struct tl_json *row, struct tl_json *item,
                             struct tl_why *why)
{
    struct tl_json *args = args_of(m, row);
    struct tl_sink *sink = tl_sink_tree();
    enum tl_status status =
        tl_form_run(m->page, m->fields.at, m->action->operation, args, sink, why);

    if (status == TL_OK && !describe(item, m->action, tl_sink_tree_value(sink)))
        status = TL_ERR_PARTIAL;
    else if (tl_status_is_outage(status))
        set_outcome(item, "Unknown", "bad",
                    tl_json_str("The ledger did not answer. Reload this page to try again."));
    else if (status == TL_ERR_NOT_FOUND && tl_json_get(row, "case") == NULL)
        set_outcome(item, "Not done", "bad", tl_json_str("This customer has no open case."));
    else if (status != TL_OK)
        set_outcome(item, "Not done", "bad", tl_say_sentence(why->text));
    tl_sink_free(sink);
    tl_json_free(args);
    return status;
}

static void act(struct many *m)
{
    struct tl_json *items = tl_json_array();
    enum tl_status status = TL_OK;
    int64_t failed = 0;

    tl_json_set(m->page->data, "rows", items);
    for (size_t i = 0; i < tl_json_count(m->rows); i++) {
        struct tl_json *item = tl_customers_who(m->page, tl_json_at(m->rows, i));
        struct tl_why why = {0};

        tl_json_add(items, item);
        if (tl_status_is_outage(status))
            set_outcome(item, "Not tried", "bad", NULL);
        else
            status = act_on(m, tl_json_at(m->rows, i), item, &why);
        failed += status != TL_OK;
        if (i == 0 && status == TL_ERR_USAGE && is_about_field(m, &why) &&
            m->action->cleared != NULL) {
            tl_page_error_of(m->page, status, &why);
            ask(m, why.field);
            return;
        }
    }
    tl_json_set(m->page->data, "failed", failed > 0 ? tl_say_number(failed) : NULL);
    tl_page_show(m->page, "customers/done", m->action->title);
}

/* ---- the request ---- */

/* A customer with debts in several currencies has a row for each. */
static struct tl_json *each_once(const struct tl_json *rows)
{
    struct tl_json *seen = tl_json_object();
    struct tl_json *once = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        const char *id = tl_json_get_str(row, "id");

        if (tl_json_get(seen, id) == NULL)
            tl_json_add(once, tl_json_keep(row));
        tl_json_set_bool(seen, id, true);
    }
    tl_json_free(seen);
    return once;
}

static void go_back(struct tl_page *page, const char *cause)
{
    struct tl_json *back =
        tl_page_link_keeping(page, "/customers", TL_CUSTOMER_FILTERS, NULL, NULL);

    tl_page_error(page, NULL, "%s", cause);
    tl_page_go(page, "%s", tl_json_chars(back));
    tl_json_free(back);
}

static void use(struct many *m, const struct tl_json *result, bool sure)
{
    struct tl_page *page = m->page;

    m->rows = each_once(tl_json_get(result, "customers"));
    choose_fields(m);
    tl_json_set_str(page->data, "title", m->action->title);
    tl_json_set(page->data, "count",
                tl_say_count((int64_t)tl_json_count(m->rows), "customer", "customers"));
    tl_json_set(page->data, "back",
                tl_page_link_keeping(page, "/customers", TL_CUSTOMER_FILTERS, NULL, NULL));
    if (sure && tl_json_count(m->rows) < tl_json_count(tl_page_values(page, "customer")))
        tl_page_warn(page,
                     "some of the chosen customers are no longer in the list, and are left out");
    if (tl_json_count(m->rows) == 0)
        go_back(page, "check the customers that this is for");
    else if (tl_json_get_int(result, "matches") > (int64_t)TL_MANY_MAX)
        go_back(page, "these are too many customers for one action.  Narrow the filters");
    else if (sure)
        act(m);
    else
        ask(m, NULL);
    tl_json_free(m->rows);
}

/* The second step names every customer, so it acts on those whom the person saw, whatever the
 * filters would match by then. */
void tl_many_page(struct tl_page *page)
{
    const bool sure = tl_page_value(page, "sure") != NULL;
    struct many m = {.page = page, .action = actions};
    struct tl_roll_request request;
    struct tl_sink *sink = tl_page_sink(page);

    while (m.action < actions + ACTIONS &&
           strcmp(m.action->key, tl_page_exact(page, "action")) != 0)
        m.action++;
    if (m.action == actions + ACTIONS) {
        go_back(page, "choose what to do");
        return;
    }
    if (!tl_page_allows(page, m.action->can | TL_CAN_PERSONAL) ||
        !tl_customers_request(page, &request))
        return;
    if (sure || tl_page_value(page, "all") == NULL) {
        request = (struct tl_roll_request){.only = tl_page_values(page, "customer"),
                                           .order = request.order};
        request.days_min = request.only == NULL ? INT64_MAX : 0;
    }
    request.count = TL_MANY_MAX;
    if (tl_customers_read(page, &request, sink))
        use(&m, tl_sink_tree_value(sink), sure);
}

/* Reads the customers that a page's filters choose, and shows the filters. */
#include "customers.h"

#include "tl/case_names.h"

/* The first of a list is the default. */
struct choice {
    const char *value; /* NULL ends a list */
    const char *text;
    int number;
    bool personal;
};
enum { NO_GROUP = 256, NO_STAFF = 512 };

static const struct choice ages[] = {{"", "All", 0, false},
                                     {"1", "Overdue", 1, false},
                                     {"31", "Over 30 days", 31, false},
                                     {"61", "Over 60 days", 61, false},
                                     {"91", "Over 90 days", 91, false},
                                     {.value = NULL}};
static const struct choice states[] = {
    {"", "Any", 0, false},
    {"hold", "On hold", TL_ROLL_HELD, false},
    {"disputed", "Disputed", TL_ROLL_DISPUTED, false},
    {"promised", "Promised, or on a plan", TL_ROLL_PROMISED, false},
    {"broken-plan", "Broken plan", TL_ROLL_PLAN_BROKEN, false},
    {"over-limit", "Over the credit limit", TL_ROLL_OVER_LIMIT, false},
    {"credit-hold", "On credit hold", TL_ROLL_CREDIT_HOLD, false},
    {"no-email", "No email", TL_ROLL_NO_EMAIL, true},
    {"no-group", "In no group", NO_GROUP, false},
    {"no-staff", "Nobody in charge", NO_STAFF, false},
    {.value = NULL}};
static const struct choice orders[] = {{"", "Overdue", TL_ROLL_BY_OVERDUE, false},
                                       {"days", "Days late", TL_ROLL_BY_DAYS, false},
                                       {"balance", "Balance", TL_ROLL_BY_BALANCE, false},
                                       {"name", "Name", TL_ROLL_BY_NAME, true},
                                       {.value = NULL}};

/* ---- reading ---- */

/* -1: the value is none of them. */
static int chosen(struct tl_page *page, const char *name, const struct choice *choice)
{
    while (choice->value != NULL && strcmp(choice->value, tl_page_exact(page, name)) != 0)
        choice++;
    return choice->value != NULL ? choice->number : -1;
}

bool tl_customers_request(struct tl_page *page, struct tl_roll_request *out)
{
    const int days = chosen(page, "days", ages);
    const int state = chosen(page, "status", states);
    const int order = chosen(page, "sort", orders);
    const int64_t staff =
        tl_page_value(page, "staff") != NULL ? tl_page_number(page, "staff", -1) : 0;
    const char *group = tl_page_value(page, "group");

    if (days < 0 || state < 0 || order < 0 || staff < 0)
        return tl_page_refuse(page, 404, "this link has a filter that the list does not know");
    *out = (struct tl_roll_request){.days_min = days,
                                    .flags = state < NO_GROUP ? (unsigned)state : 0,
                                    .group = state == NO_GROUP ? "" : group,
                                    .staff = state == NO_STAFF ? -1 : staff,
                                    .text = tl_page_value(page, "find"),
                                    .order = (enum tl_roll_order)order,
                                    .anonymous = (page->can & TL_CAN_PERSONAL) == 0};
    if ((state == NO_GROUP && group != NULL) || (state == NO_STAFF && staff != 0))
        out->days_min = INT64_MAX; /* nobody is both */
    return true;
}

/* After an upgrade, a customer has no record until the server has read its debts. */
static enum tl_status add_missing_names(struct tl_page *page, const struct tl_json *rows,
                                        struct tl_why *why)
{
    struct tl_json *nameless = tl_json_array();
    enum tl_status status = TL_OK;

    TL_EACH_ITEM (row, rows)
        if (tl_json_get(row, "name") == NULL)
            tl_json_add(nameless, tl_json_keep(row));
    if (tl_json_count(nameless) > 0)
        status = tl_case_names_add(page->ws, nameless, "case-list", why);
    tl_json_free(nameless);
    return status;
}

bool tl_customers_read(struct tl_page *page, struct tl_roll_request *request, struct tl_sink *sink)
{
    struct tl_why why = {0};
    enum tl_status status;

    request->roll = tl_page_roll(page);
    if (request->roll == NULL)
        return tl_page_refuse(page, 503,
                              "the list of customers is not ready.  Reload this page in a minute");
    status = tl_roll_list(page->ws, request, sink, &why);
    if (status == TL_OK && !request->anonymous && request->count != 0)
        status = add_missing_names(page, tl_json_get(tl_sink_tree_value(sink), "customers"), &why);
    return tl_page_is_ok(page, status, &why);
}

/* ---- the controls ---- */

void tl_customers_keep_filters(struct tl_page *page)
{
    struct tl_json *kept = tl_json_array();

    for (const char *at = TL_CUSTOMER_FILTERS; *at != '\0'; at += strspn(at, " ")) {
        char name[16];

        TL_FORMAT(name, "%.*s", (int)strcspn(at, " "), at);
        at += strlen(name);
        if (tl_page_value(page, name) != NULL)
            tl_json_add(
                kept, TL_OBJECT(TL_STR("name", name), TL_STR("value", tl_page_value(page, name))));
    }
    tl_json_set_bool(page->data, "filtered", tl_json_count(kept) > 0);
    tl_json_set(page->data, "kept", kept);
}

struct select {
    struct tl_json *options;
    const char *typed;
};

static struct select add_select(struct tl_page *page, const char *name, const char *label)
{
    struct tl_json *all = tl_json_keep(tl_json_get(page->data, "selects"));
    struct tl_json *options = tl_json_array();
    struct tl_json *select =
        TL_OBJECT(TL_STR("name", name), TL_STR("label", label), TL_TREE("options", options));

    tl_json_add(all, select);
    tl_json_free(all);
    return (struct select){options, tl_page_exact(page, name)};
}

static void add_option(const struct select *select, const char *value, const char *text)
{
    tl_json_add(select->options, TL_OBJECT(TL_STR("value", value), TL_STR("text", text),
                                           TL_BOOL("chosen", strcmp(value, select->typed) == 0)));
}

static void add_fixed(struct tl_page *page, const char *name, const char *label,
                      const struct choice *choice)
{
    const struct select select = add_select(page, name, label);

    for (; choice->value != NULL; choice++)
        if (!choice->personal || (page->can & TL_CAN_PERSONAL) != 0)
            add_option(&select, choice->value, choice->text);
}

void tl_customers_add_controls(struct tl_page *page, const struct tl_json *choices)
{
    const struct tl_json *groups = tl_json_get(choices, "groups");
    const struct tl_json *staff = tl_json_get(choices, "staff");
    struct select select;

    tl_json_set(page->data, "selects", tl_json_array());
    add_fixed(page, "days", "Show", ages);
    add_fixed(page, "status", "Status", states);
    select = add_select(page, "group", "Group");
    add_option(&select, "", "Any");
    TL_EACH_ITEM (group, groups)
        add_option(&select, tl_json_get_str(group, "name"), tl_json_get_str(group, "name"));
    select = add_select(page, "staff", "In charge");
    add_option(&select, "", "Anyone");
    TL_EACH_ITEM (item, staff) {
        char id[24];

        TL_FORMAT(id, "%" PRId64, tl_json_get_int(item, "id"));
        add_option(&select, id, tl_json_get_str(item, "name"));
    }
    add_fixed(page, "sort", "Sort by", orders);
    tl_customers_keep_filters(page);
}

/* ---- a row ---- */

struct tl_json *tl_customers_who(struct tl_page *page, const struct tl_json *row)
{
    const char *name = tl_json_get_str(row, tl_json_get(row, "name") != NULL ? "name" : "customer");
    const char *id = tl_json_get_chars(row, "case");
    struct tl_json *who = tl_json_object();

    if (name[0] != '\0') {
        tl_json_set_str(who, "title", name);
        tl_page_saw(page, id);
    } else {
        struct tl_json *number = tl_json_get(row, "number") != NULL
                                     ? tl_page_account(tl_json_get_str(row, "number"))
                                     : tl_say("%.8s", id != NULL ? id : "nothing");

        tl_json_set(who, "title", tl_say("Customer of %s", tl_json_chars(number)));
        tl_json_free(number);
    }
    tl_json_set_str(who, "id", tl_json_get_str(row, "id"));
    tl_json_set(who, "link", tl_say("/customers/%s", id != NULL ? id : tl_json_get_str(row, "id")));
    return who;
}

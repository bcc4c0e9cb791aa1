/* The list of customers, and its file. */
#include "customers.h"

#include "web/words.h"
#include "workspace/inside.h"

static struct tl_json *tags_of(const struct tl_json *row)
{
    static const char *const flags[][3] = {
        {"paused", "On hold", "bad"},           {"plan_broken", "Broken plan", "warn"},
        {"disputed", "Disputed", "bad"},        {"on_plan", "On a plan", "good"},
        {"promised", "Promised", "good"},       {"over_limit", "Over limit", "bad"},
        {"credit_hold", "Credit hold", "warn"}, {"no_email", "No email", "warn"}};
    const int64_t held = tl_json_get_int(row, "held_invoices");
    struct tl_json *tags = tl_json_array();

    if (held > 0)
        tl_json_add(tags,
                    TL_OBJECT(TL_TREE("text", tl_say_count(held, "case on hold", "cases on hold")),
                              TL_STR("tone", "warn")));
    for (size_t i = 0; i < TL_COUNT(flags); i++) {
        if (!tl_json_get_bool(row, flags[i][0]) ||
            (strcmp(flags[i][0], "promised") == 0 && tl_json_get_bool(row, "on_plan")))
            continue;
        tl_json_add(tags, TL_OBJECT(TL_STR("text", flags[i][1]), TL_STR("tone", flags[i][2])));
    }
    return tags;
}

static struct tl_json *item_of(struct tl_page *page, const struct tl_json *row)
{
    const int64_t open = tl_json_get_int(row, "open");
    struct tl_json *item = tl_customers_who(page, row);

    TL_SET(item, TL_TREE("open", open > 0 ? tl_say_count(open, "open case", "open cases") : NULL),
           TL_TREE("tags", tags_of(row)), TL_SHARED("group", row),
           TL_TREE("staff", tl_json_keep(tl_json_get(row, "staff_name"))));
    if (tl_json_get(row, "creditor") != NULL)
        tl_json_set_str(item, "creditor", tl_page_member(page, tl_json_get_str(row, "creditor")));
    tl_json_set(item, "balance", tl_say_row_amount(row, "net_minor"));
    if (tl_json_get_int(row, "past_due_minor") > 0) {
        tl_json_set(item, "overdue", tl_say_row_amount(row, "past_due_minor"));
        tl_json_set(item, "days",
                    tl_say_count(tl_json_get_int(row, "days_past_due"), "day", "days"));
    }
    return item;
}

/* The ledger decides, because a newly placed customer's record does not name its creditor yet. */
static bool is_own(struct tl_page *page, const struct tl_json *row)
{
    struct tl_casebook *book;

    return tl_json_get(row, "creditor") == NULL && tl_json_get(row, "case") != NULL &&
           tl_workspace_book(page->ws, &book, &(struct tl_why){0}) == TL_OK &&
           tl_db_number(
               book->db,
               "SELECT 1 FROM case_now WHERE case_id = ? AND owner = (SELECT member FROM progress)",
               TL_VALUES(tl_json_get_str(row, "case")), 0) != 0;
}

static void add_rows(struct tl_page *page, const struct tl_json *result)
{
    const struct tl_json *rows = tl_json_get(result, "customers");
    const struct tl_json *totals = tl_json_get(result, "totals");
    const int64_t matches = tl_json_get_int(result, "matches");
    struct tl_json *items = tl_json_array();
    struct tl_json *sums = tl_json_array();

    TL_EACH_ITEM (row, rows) {
        tl_json_add(items, item_of(page, row));
        if (!tl_json_get_bool(page->data, "joins") && is_own(page, row))
            tl_json_set_bool(page->data, "joins", true); /* only a creditor can join customers */
    }
    TL_EACH_ITEM (total, totals) {
        struct tl_json *sum =
            TL_OBJECT(TL_TREE("overdue", tl_say_row_amount(total, "past_due_minor")));

        tl_json_set(sum, "owed", tl_say_row_amount(total, "net_owed_minor"));
        if (tl_json_get_int(total, "credit_left_minor") > 0)
            TL_SET(sum, TL_TREE("credit", tl_say_row_amount(total, "credit_left_minor")),
                   TL_TREE("balance", tl_say_row_amount(total, "net_minor")));
        tl_json_add(sums, sum);
    }
    TL_SET(page->data, TL_TREE("rows", items), TL_TREE("sums", sums),
           TL_TREE("matches", tl_say_count(matches, "customer", "customers")),
           TL_BOOL("several", matches > 1 && matches <= (int64_t)TL_MANY_MAX));
    tl_json_set(page->data, "csv",
                tl_page_link_keeping(page, "/customers.csv?amounts=plain", TL_CUSTOMER_FILTERS,
                                     NULL, NULL));
    tl_page_pager(page, &(struct tl_page_list){
                            .path = "/customers", .keeps = TL_CUSTOMER_FILTERS, .total = matches});
}

/* These filters open the customers' records.  A job also waits for the first count. */
static bool reads_all(struct tl_page *page, const struct tl_roll_request *request)
{
    return tl_page_is_large(page) && (request->text != NULL || request->group != NULL ||
                                      request->staff != 0 || tl_page_roll(page) == NULL);
}

static void show_list(struct tl_page *page)
{
    struct tl_roll_request request;
    struct tl_json *choices = NULL;
    struct tl_why why = {0};
    struct tl_sink *sink = tl_page_sink(page);
    enum tl_status status;

    if (!tl_customers_request(page, &request) || (reads_all(page, &request) && tl_page_defer(page)))
        return;
    request.from = tl_page_offset(page);
    request.count = TL_PAGE_ROWS;
    status = tl_roll_choices(page->ws, &choices, &why);
    if (status != TL_OK) {
        (void)tl_page_fail(page, status, &why);
    } else if (tl_customers_read(page, &request, sink)) {
        tl_customers_add_controls(page, choices);
        add_rows(page, tl_sink_tree_value(sink));
        tl_many_offer(page);
        tl_page_show(page, "customers/list", "Customers");
    }
    tl_json_free(choices);
}

static void send_list(struct tl_page *page)
{
    struct tl_roll_request request;

    if (tl_customers_request(page, &request) &&
        tl_customers_read(page, &request, tl_page_csv(page, "customers.csv")) && !request.anonymous)
        tl_page_saw(page, NULL);
}

/* An action checks the abilities that it needs. */
const struct tl_page_route tl_customer_list_routes[] = {
    {"GET", "/customers", show_list, TL_CAN_VIEW, 0},
    {"GET", "/customers.csv", send_list, TL_CAN_VIEW, 0},
    {"POST", "/customers", tl_many_page, TL_CAN_PERSONAL, TL_PAGE_LONG},
    {.method = NULL}};

/* The open disputes of credit bureaus: a bureau opens one, and the furnisher answers it. */
#include "pages/areas.h"
#include "rows.h"
#include "web/words.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/today.h"
#include "client/names.h"
#include "pages/case/case.h"
#include "workspace/inside.h"

#include "tl/bureaus.h"
#include "tl/post.h"
#include "tl/today.h"

#define HERE "/compliance/bureaus/disputes"

static bool is_bureau(struct tl_workspace *ws)
{
    struct tl_client *client = NULL;
    struct tl_member own;

    return tl_workspace_client(ws, &client, &(struct tl_why){0}) == TL_OK &&
           tl_genesis_find(tl_names(client), tl_bytes_str(ws->key.member), &own) >= 0 &&
           (own.roles & (TL_ROLE_BUREAU | TL_ROLE_CREDITOR | TL_ROLE_AGENCY)) == TL_ROLE_BUREAU;
}

static struct tl_json *worded(struct tl_page *page, const struct tl_json *row)
{
    struct tl_json *out = tl_staff_row_copy(row);
    int32_t due;

    tl_json_set(out, "number", tl_case_number(row));
    TL_SET(out, TL_TREE("reason", tl_say_label(tl_json_get_str(row, "reason"))),
           TL_TREE("received_on", tl_say_date(tl_json_get(row, "received_on"))),
           TL_TREE("due_on", tl_say_date(tl_json_get(row, "due_on"))),
           TL_BOOL("answers", (page->can & TL_CAN_DECIDE) != 0 && !is_bureau(page->ws)));
    if (tl_date_parse(tl_bytes_str(tl_json_get_str(row, "due_on")), &due)) {
        const int32_t days = due - tl_today();

        tl_staff_row_tag(out,
                         days < 0 ? tl_say_count(-days, "day late", "days late")
                                  : tl_say_count(days, "day left", "days left"),
                         days <= TL_DEADLINE_NEAR_DAYS ? "bad" : "plain");
    }
    return out;
}

static void show(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        tl_bureau_disputes(page->ws, &(struct tl_ledger_source){.height = 0}, sink, &why);
    const struct tl_json *all = status == TL_OK ? tl_sink_tree_value(sink) : NULL;
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < tl_json_count(all) && i < TL_PAGE_ROWS; i++)
        tl_json_add(rows, worded(page, tl_json_at(all, i)));
    tl_json_set(page->data, "open", tl_say_number((int64_t)tl_json_count(all)));
    tl_json_set(page->data, "rows", rows);
    tl_json_set_bool(page->data, "opens", (page->can & TL_CAN_DECIDE) != 0 && is_bureau(page->ws));
    tl_json_set_str(page->data, "account", tl_page_exact(page, "account"));
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "staff/bureau_disputes", "Bureau disputes");
}

static enum tl_status reduction_read(char out[24], const char *typed, struct tl_why *why)
{
    int64_t minor = 0;

    if (typed != NULL && tl_amount_typed(typed, TL_USD, &minor, NULL) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "reduction", "enter an amount, such as 25.00");
    TL_FORMAT_INTO(out, 24, "%" PRId64, minor);
    return TL_OK;
}

static enum tl_status record(struct tl_page *page, const char *outcome, struct tl_why *why)
{
    const char *control = tl_page_value(page, "control");
    const char *reduction = tl_page_value(page, "reduction");
    char minor[24];
    const struct tl_named_value asked[] = {{"control", control},
                                           {"reason", tl_page_exact(page, "reason")}};
    const struct tl_named_value answered[] = {
        {"control", control}, {"outcome", outcome}, {"corrected_minor", minor}};
    const struct tl_post_request request = {
        .type = outcome != NULL ? "ACDV_RESPONSE" : "ACDV_REQUEST",
        .case_name.name = tl_page_value(page, outcome != NULL ? "case" : "account"),
        .when.date = {.given = true, .days = tl_today()},
        .ref = control,
        .fields = outcome != NULL ? answered : asked,
        .field_count = outcome != NULL ? 3 : 2};
    enum tl_status status = reduction_read(minor, reduction, why);

    if (status != TL_OK)
        return status;
    if (control == NULL || request.case_name.name == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "give the account and the control number");
    if (reduction != NULL && (outcome == NULL || strcmp(outcome, "modified") != 0))
        return tl_why_field(why, TL_ERR_USAGE, "reduction", "only a correction lowers the balance");
    return tl_post(page->ws, &request, TL_UNSEEN, why);
}

static void post(struct tl_page *page)
{
    const char *outcome = tl_page_value(page, "outcome");
    struct tl_why why = {0};
    const enum tl_status status = record(page, outcome, &why);

    if (!tl_page_done(page, status, &why,
                      outcome != NULL ? "The answer is recorded. The next file reports any change"
                                      : "The dispute is open",
                      HERE))
        show(page);
}

const struct tl_page_route tl_bureau_dispute_routes[] = {
    {"GET", "/compliance/bureaus/disputes", show, TL_CAN_VIEW, 0},
    {"POST", "/compliance/bureaus/disputes", post, TL_CAN_DECIDE, 0},
    {.method = NULL}};

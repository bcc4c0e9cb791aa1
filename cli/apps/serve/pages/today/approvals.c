/* Suits, offers, placements, sales and reports that wait for an answer. */
#include "today.h"

#include "base/date_read.h"
#include "base/today.h"
#include "pages/case/case.h"

#include "tl/agency.h"

static const struct sort {
    const char *what;
    const char *flag; /* for the template */
    const char *title;
    const char *icon;
    const char *approved;
    const char *refused;
} sorts[] = {
    {TL_WAITS_SUIT, "suit", "Suit for", "shield", "the suit is approved", "the suit is refused"},
    {TL_WAITS_OFFER, "offer", "Customer offers", "swap", "the settlement is agreed",
     "the offer is refused. Tell the customer"},
    {TL_WAITS_PLACEMENT, "placement", "Placement of", "inbox",
     "the account is now yours to collect", "the placement is refused"},
    {TL_WAITS_RECALL, "recall", "Recall of", "flag", NULL, "your objection is recorded"},
    {TL_WAITS_REPORT, "reported", NULL, "alert", "the report is confirmed",
     "the report is rejected"},
    {TL_WAITS_SALE, "sale", "Sale of", "money", "the debt is now yours", "the offer is declined"},
    {TL_WAITS_BUYBACK, "buyback", "Buyback of", "money", "the debt is yours again",
     "the buyback is declined"},
    {NULL, "proposal", NULL, "shield", NULL, NULL}};

static const struct sort *sort_of(const char *what)
{
    const struct sort *sort = sorts;

    while (sort->what != NULL && strcmp(sort->what, what) != 0)
        sort++;
    return sort;
}

static void fill_approval(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    const char *what = tl_json_get_str(row, "what");
    const struct sort *sort = sort_of(what);
    struct tl_json *amount =
        tl_say_amount(tl_json_get(row, "owed_minor"), tl_json_get(row, "currency"));

    (void)page;
    tl_json_set_bool(to, sort->flag, true);
    tl_json_set_str(to, "icon", sort->icon);
    tl_desk_date(to, row, "since");
    if (sort->what == NULL) {
        const bool tables = strcmp(what, "tables of law") == 0;
        const char *hash = strrchr(tl_json_get_str(row, "answer"), ' ') + 1;

        TL_SET(to, TL_BOOL("of_tables", tables), TL_SHARED("changes", row),
               TL_FILLED("plan", tl_json_get(row, "changes") != NULL ? hash : NULL),
               TL_FILLED("proposed_policy", strcmp(what, "policy") == 0 ? hash : NULL),
               TL_TREE("title", strcmp(what, "policy") == 0
                                    ? tl_say("Policy %s", tl_json_get_str(row, "about"))
                                    : tl_say_label(tables ? "state rule tables" : what)),
               TL_TREE("votes", tl_say("%" PRId64 " of %" PRId64, tl_json_get_int(row, "approvals"),
                                       tl_json_get_int(row, "quorum"))));
    } else {
        TL_SET(to,
               TL_TREE("title", sort->title != NULL
                                    ? tl_say("%s %s", sort->title, tl_json_chars(amount))
                                    : tl_say("Reported: %s", tl_json_get_str(row, "says"))),
               TL_TREE("report", tl_say("%" PRId64, tl_json_get_int(row, "report"))),
               TL_TREE("debtor", tl_say("%" PRId64, tl_json_get_int(row, "debtor"))),
               TL_BOOL("joint", tl_json_get_int(row, "debtor") != 0));
        tl_json_share(to, row, "case what");
        TL_SET(to, TL_TREE("minor", tl_say("%" PRId64, tl_json_get_int(row, "owed_minor"))),
               TL_BOOL("may_approve", (tl_approval_answers(what) & TL_MAY_APPROVE) != 0),
               TL_BOOL("may_refuse", (tl_approval_answers(what) & TL_MAY_REFUSE) != 0),
               TL_TREE("balance", tl_say_amount(tl_json_get(row, "balance_minor"),
                                                tl_json_get(row, "currency"))));
    }
    tl_json_free(amount);
}

static int64_t add_approvals(struct tl_page *page, const struct tl_today_part *part)
{
    struct tl_why why = {0};
    struct tl_json *list;
    int64_t total;

    if (!tl_page_is_ok(page, tl_today_approvals(page->ws, part, &list, &why), &why))
        return -1;
    tl_json_set(page->data, "approvals",
                tl_desk_rows(page, tl_json_get(list, "rows"), fill_approval));
    total = tl_json_get_int(list, "total");
    tl_json_free(list);
    return total;
}

void tl_desk_approvals(struct tl_page *page)
{
    const struct tl_today_part part = {
        .survey = tl_desk_survey(page), .from = tl_page_offset(page), .count = TL_PAGE_ROWS};
    const int64_t total = add_approvals(page, &part);
    const struct tl_json *rows = tl_json_get(page->data, "approvals");
    int64_t placements = 0;

    if (total < 0)
        return;
    TL_EACH_ITEM (row, rows)
        placements += tl_json_get(row, "placement") != NULL;
    tl_json_set_bool(page->data, "placements", placements > 1);
    tl_json_set(page->data, "waiting", tl_desk_count(total, "item waits", "items wait"));
    tl_page_pager(page, &(struct tl_page_list){.path = "/approvals", .total = total});
    tl_desk_show(page, "approvals", "approvals", "Approvals");
}

static bool case_asked(struct tl_page *page, struct tl_id *id)
{
    return tl_unhex(id->b, TL_ID_BYTES, tl_page_exact(page, "id")) ||
           tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
}

void tl_desk_approval(struct tl_page *page)
{
    struct tl_why why = {0};
    struct tl_json *rows;
    struct tl_id id;

    if (!case_asked(page, &id) ||
        !tl_page_is_ok(page, tl_approvals_of(page->ws, &id, &rows, &why), &why))
        return;
    tl_json_set_str(page->data, "today", TL_DATE(tl_today()));
    tl_json_set(page->data, "approvals", tl_desk_rows(page, rows, fill_approval));
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "what", TL_WAITS_SUIT))
            tl_case_add_suit(page, tl_page_exact(page, "id"));
    tl_json_free(rows);
    tl_desk_show(page, "approvals", "approval", "Review");
}

static enum tl_status answer(struct tl_page *page, struct tl_approval_request *request,
                             struct tl_why *why)
{
    const char *until = tl_page_value(page, "until");
    const char *word = tl_page_exact(page, "answer");
    const bool dated =
        strcmp(request->what, TL_WAITS_SUIT) == 0 || strcmp(request->what, TL_WAITS_OFFER) == 0;

    request->approve = strcmp(word, "approve") == 0;
    if (!request->approve && strcmp(word, "refuse") != 0)
        return tl_why_set(why, TL_ERR_USAGE, "choose an answer");
    request->until.given = request->approve && dated;
    if (request->until.given &&
        (until == NULL || !tl_date_parse(tl_bytes_str(until), &request->until.days) ||
         request->until.days < tl_today()))
        return tl_why_field(why, TL_ERR_USAGE, "until", "enter a date that is today or later");
    return tl_approval_answer(page->ws, request, why);
}

void tl_desk_approval_answer(struct tl_page *page)
{
    char approver[32];
    struct tl_approval_request request = {.what = tl_page_exact(page, "what"),
                                          .ref = tl_page_ref(page),
                                          .amount_minor = tl_page_number(page, "minor", 0),
                                          .approver = approver,
                                          .report = (uint32_t)tl_page_number(page, "report", 0),
                                          .debtor = (uint32_t)tl_page_number(page, "debtor", 0),
                                          .venue = tl_page_value(page, "venue")};
    const struct sort *sort = sort_of(request.what);
    struct tl_why why = {0};
    enum tl_status status;

    if (!case_asked(page, &request.case_id))
        return;
    TL_FORMAT(approver, "staff-account-%" PRId64, page->me.id);
    status = answer(page, &request, &why);
    if (status == TL_OK) {
        tl_page_notice(page, "%s", request.approve ? sort->approved : sort->refused);
    } else if (status == TL_ERR_PARTIAL) {
        tl_page_warn(page, "your answer is recorded, and flagged as a violation: %s", why.text);
    } else if (status == TL_ERR_NOT_FOUND) {
        tl_page_warn(page, "%s", why.text);
    } else {
        tl_page_error_of(page,
                         status == TL_ERR_REFUSED ? tl_why_wrap(&why, status, "it is not allowed")
                                                  : status,
                         &why);
        tl_desk_approval(page);
        return;
    }
    tl_page_go(page, "/approvals");
}

void tl_desk_offers_accept(struct tl_page *page)
{
    const struct tl_placement_request request = {
        .target.ref = tl_page_ref(page), .step = TL_PLACE_ACCEPT, .all = true};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status = tl_placement(page->ws, &request, sink, &why);
    struct tl_json *count =
        tl_say_count((int64_t)tl_json_count(tl_json_get(tl_sink_tree_value(sink), "entries")),
                     "placement is", "placements are");

    if (status == TL_OK)
        tl_page_notice(page, "%s accepted", tl_json_chars(count));
    else if (why.text[0] == '\0')
        tl_page_warn(page, "not every placement could be accepted. Review those that remain");
    else
        tl_page_error_of(page, status, &why);
    if (status == TL_OK || why.text[0] == '\0')
        tl_page_go(page, "/approvals");
    else
        tl_desk_approvals(page);
    tl_json_free(count);
}

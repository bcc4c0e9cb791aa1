/* What other parties recorded on the member's debts, and the member's entries that were undone. */
#include "today.h"

#include "pages/areas.h"
#include "tl/reviews.h"

static void fill_review(struct tl_page *page, struct tl_json *to, const struct tl_json *row)
{
    char day[11];

    tl_json_set_str(to, "by", tl_page_member(page, tl_json_get_str(row, "member")));
    tl_json_set_str(to, "owner", tl_page_member(page, tl_json_get_str(row, "owner")));
    tl_json_share(to, row, "member what detail reason undoable");
    tl_json_set(to, "record", tl_say("%lld", (long long)tl_json_get_int(row, "record")));
    tl_json_set_bool(to, "payment",
                     strcmp(tl_json_get_str(row, "type"), "PAYMENT") == 0 ||
                         strcmp(tl_json_get_str(row, "type"), "PAYMENT_SHARE") == 0);
    TL_FORMAT(day, "%.10s", tl_json_get_str(row, "recorded"));
    tl_json_set_str(to, "recorded", day);
    tl_desk_date(to, to, "recorded");
    tl_desk_date(to, row, "date");
    tl_desk_date(to, row, "undone_on");
}

/* Sets the rows under `key`, and returns how many there are in all; -1 after a refusal. */
static int64_t add_rows(struct tl_page *page, const char *key,
                        const struct tl_reviews_request *request)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    int64_t total = 0;
    enum tl_status status = tl_reviews_count(page->ws, request->undone, &total, &why);

    if (status == TL_OK && total > 0)
        status = tl_reviews(page->ws, request, sink, &why);
    if (status == TL_OK && total > 0)
        tl_json_set(page->data, key, tl_desk_rows(page, tl_sink_tree_value(sink), fill_review));
    return tl_page_is_ok(page, status, &why) ? total : -1;
}

static void show(struct tl_page *page, bool undone)
{
    const struct tl_reviews_request request = {
        .undone = undone, .from = tl_page_offset(page), .count = TL_PAGE_ROWS};
    const int64_t total = add_rows(page, "rows", &request);

    if (total < 0)
        return;
    tl_page_pager(page, &(struct tl_page_list){.path = undone ? "/reviews/undone" : "/reviews",
                                               .total = total});
    tl_desk_show(page, "today", undone ? "undone" : "reviews",
                 undone ? "Entries that were undone" : "Recorded by other parties");
}

void tl_desk_reviews(struct tl_page *page)
{
    show(page, false);
}

void tl_desk_reviews_undone(struct tl_page *page)
{
    show(page, true);
}

static const char *denial_in(const struct tl_json *result)
{
    return tl_json_get_str(tl_json_at(tl_json_get(result, "entries"), 0), "reason");
}

void tl_desk_review_answer(struct tl_page *page)
{
    const char *choice = tl_page_exact(page, "do");
    const bool undo = strcmp(choice, "undo") == 0;
    const bool all = strcmp(choice, "accept_payments") == 0;
    const struct tl_review_answer request = {.record = all ? 0 : tl_page_number(page, "record", 0),
                                             .payments_of =
                                                 all ? tl_page_exact(page, "member") : NULL,
                                             .reason = undo ? tl_page_exact(page, "reason") : NULL};
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        undo || all || strcmp(choice, "accept") == 0
            ? tl_review_answer(page->ws, &request, sink, &why)
            : tl_why_set(&why, TL_ERR_USAGE, "choose whether to accept or undo the entry");

    if (status == TL_OK) {
        tl_page_notice(page, "%s",
                       undo  ? "the entry is undone"
                       : all ? "the payments are accepted"
                             : "the entry is accepted");
        if (denial_in(tl_sink_tree_value(sink))[0] != '\0')
            tl_page_warn(page, "%s", denial_in(tl_sink_tree_value(sink)));
        tl_page_go(page, "/reviews");
    } else {
        tl_page_error(page, NULL, "%s",
                      why.text[0] != '\0' ? why.text : denial_in(tl_sink_tree_value(sink)));
        tl_desk_reviews(page);
    }
}

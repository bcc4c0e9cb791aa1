/* Puts the entries that wait for a client's review into its queue of requests. */
#include "private.h"

#include "timeline/line.h"

#include "tl/reviews.h"

#define PREFIX "r" /* and the record's number; other ids have no digits */

static struct tl_json *request_of(const struct tl_json *review)
{
    struct tl_json *row = tl_json_object();
    struct tl_line line = {.currency = 0};
    char id[24];

    TL_FORMAT(id, PREFIX "%lld", (long long)tl_json_get_int(review, "record"));
    tl_json_set_str(row, "request", id);
    tl_json_share(row, review, "case number");
    TL_SET(row, TL_STR("kind", TL_ASKS_REVIEW), TL_STR("state", "open"),
           TL_BOOL("may_approve", true),
           TL_BOOL("may_decline", tl_json_get_bool(review, "undoable")),
           TL_STR("asked_on", tl_json_get_str(review, "date")));
    tl_line_add(&line, "Check what your agency recorded: ");
    tl_line_add(&line, tl_json_get_str(review, "what"));
    tl_line_add(&line, tl_json_get_bool(review, "undoable")
                           ? ". It is in effect, and declining undoes it."
                           : ". It is in effect, and cannot be undone.");
    tl_line_set(&line, row, "text");
    return row;
}

enum tl_status tl_review_requests_add(const struct tl_guest_view *v, const char *account,
                                      struct tl_json *rows)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_reviews(
        v->ws, &(struct tl_reviews_request){.owner = v->name.id, .debt = account}, sink, v->why);
    const struct tl_json *reviews = tl_sink_tree_value(sink);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(reviews); i++) {
        const char *type = tl_json_get_str(tl_json_at(reviews, i), "type");

        /* A client sets no holds, so their end is the agency's own affair. */
        if (tl_client_is_told(type) && strcmp(type, "HOLD_RELEASE") != 0)
            tl_json_add(rows, request_of(tl_json_at(reviews, i)));
    }
    tl_sink_free(sink);
    return status;
}

enum tl_status tl_review_request_answer(const struct tl_guest_view *v, const struct tl_json *row,
                                        bool approve)
{
    const struct tl_review_answer answer = {
        .record = strtoll(tl_json_get_str(row, "request") + strlen(PREFIX), NULL, 10),
        .reason = approve ? NULL : "declined"};
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_review_answer(v->ws, &answer, sink, v->why);

    if (status != TL_OK && v->why->text[0] == '\0')
        (void)tl_why_set(
            v->why, status, "it cannot be undone: %s",
            tl_json_get_str(tl_json_at(tl_json_get(tl_sink_tree_value(sink), "entries"), 0),
                            "reason"));
    tl_sink_free(sink);
    return status;
}

/* Lists the disputes between a bureau and a furnisher, for either side. */
#include "private.h"

#include "base/today.h"

#include "tl/bureau_disputes.h"
#include "tl/today.h"

/* clang-format off: a reason and its words on each line. */
const char *const tl_credit_reasons[] = {"not_mine",   "The account is not theirs",
                                         "idtheft",    "It comes from identity theft",
                                         "paid",       "It is paid",
                                         "amount",     "The amount is wrong",
                                         "bankruptcy", "It is in a bankruptcy",
                                         "deceased",   "The consumer has died",
                                         "timebarred", "It is too old",
                                         "goods",      "The goods were faulty or never came",
                                         "service",    "The service was faulty or never given",
                                         "other",      "Something else is wrong",
                                         NULL};
/* clang-format on */

static const struct outcome {
    const char *word;
    const char *tag;
    const char *tone;
    bool deletes;
    const char *meaning; /* for the bureau */
} outcomes[] = {
    {"verified", "Verified", "good", false,
     "The furnisher investigated, and says that the tradeline is right as reported. Tell the "
     "consumer, who may add a statement to their file."},
    {"modified", "Modified", "info", false,
     "The furnisher corrected the tradeline. Change your file, and send the consumer the revised "
     "report. Any change that this page does not list comes with the furnisher’s next file."},
    {"delete", "Deleted", "warn", true,
     "The furnisher asks you to delete the tradeline. Take it out of your file, and send the "
     "consumer the revised report."},
    {"delete_fraud", "Deleted as fraud", "bad", true,
     "The furnisher found that the debt comes from fraud. Take the tradeline out of your file, and "
     "send the consumer the revised report."},
    {"unverified", "Not verified in time", "bad", true,
     "The furnisher did not answer in time. Take the tradeline out of your file, and send the "
     "consumer the revised report."},
    {"certified", "Deleted, then certified", "info", false,
     "The tradeline was deleted, and the furnisher has since certified that it is complete and "
     "accurate. If you put it back into your file, tell the consumer in writing."},
    {"ended", "Ended", "plain", false,
     "The furnisher ended the dispute without an answer to you."}};

/* A late answer does not save the tradeline.  NULL: the dispute is open, and there is still time.
 */
static const struct outcome *outcome_of(const struct tl_json *row)
{
    const char *word = tl_json_get_str(row, "outcome");

    if (tl_json_get(row, "unverified_on") != NULL && strcmp(word, "delete_fraud") != 0)
        word = "unverified";
    if (tl_json_get(row, "certified_on") != NULL)
        word = "certified";
    for (size_t i = 0; i < TL_COUNT(outcomes); i++)
        if (strcmp(outcomes[i].word, word) == 0)
            return &outcomes[i];
    return NULL;
}

/* Sets `deadline` to the time that is left to answer, or to pass the answer on.  The latter says
 * so, because "Verified, 3 days late" would blame the furnisher. */
static void set_deadline(struct tl_json *to, const struct tl_json *row, bool to_tell)
{
    int32_t due;
    int32_t days;
    struct tl_json *text;

    if (!tl_date_parse(tl_bytes_str(tl_json_get_str(row, to_tell ? "tell_by" : "due_on")), &due))
        return;
    days = due - tl_today();
    if (days >= 0)
        text = days == 0 ? tl_say("Due today") : tl_say_count(days, "day left", "days left");
    else if (to_tell)
        text = tl_say_count(-days, "day late to pass on", "days late to pass on");
    else
        text = tl_say_count(-days, "day late", "days late");
    tl_json_set(
        to, "deadline",
        TL_OBJECT(TL_TREE("text", text),
                  TL_STR("tone", days <= (to_tell ? 1 : TL_DEADLINE_NEAR_DAYS) ? "bad" : "plain")));
}

struct tl_json *tl_credit_dispute_row(const struct tl_credit_side *side, const struct tl_json *row)
{
    const struct outcome *outcome = outcome_of(row);
    const bool to_tell =
        side->bureau && tl_json_get(row, "tell_by") != NULL && tl_json_get(row, "told_on") == NULL;
    struct tl_json *out = tl_credit_row(side, row);

    for (const char *const *at = tl_credit_reasons; *at != NULL; at += 2)
        if (tl_json_has_str(row, "reason", at[0]))
            tl_json_set_str(out, "reason", at[1]);
    tl_credit_days(out, row,
                   "received_on due_on answered_on unverified_on certified_on tell_by told_on");
    TL_SET(out, TL_BOOL("open", tl_json_get(row, "outcome") == NULL), TL_BOOL("to_tell", to_tell),
           TL_BOOL("deletes", outcome != NULL && outcome->deletes),
           TL_TREE("lowered", tl_say_row_amount(row, "corrected_minor")));
    if (tl_json_get(row, "bureau") == NULL)
        tl_json_set_str(out, "to", "a bureau outside the ledger");
    if (tl_json_get(row, "furnisher") == NULL)
        tl_json_set_str(out, "from", "its furnisher");
    if ((side->page->can & TL_CAN_PERSONAL) != 0)
        tl_json_set(out, "href",
                    tl_say("%s/disputes/%" PRId64, side->base, tl_json_get_int(row, "dispute")));
    if (outcome != NULL) {
        tl_staff_row_tag(out, tl_json_str(outcome->tag), outcome->tone);
        tl_json_set_str(out, "meaning", outcome->meaning);
    } else {
        tl_staff_row_tag(out, tl_json_str("Open"), "plain");
    }
    if (to_tell || outcome == NULL)
        set_deadline(out, row, to_tell);
    return out;
}

/* ---- lists ---- */

struct tl_json *tl_credit_disputes(const struct tl_credit_side *side,
                                   struct tl_credit_disputes *list)
{
    struct tl_json *args = TL_OBJECT(TL_STR("state", list->state));
    const bool newest_first = strcmp(list->state, "all") == 0;
    /* Once the time is up, the bureau has its result, though the furnisher can still answer. */
    const bool only_in_time = side->bureau && strcmp(list->state, "open") == 0;
    const struct tl_json *all;
    struct tl_json *rows;

    if (list->filter != NULL)
        tl_json_set_str(args, list->filter, list->value);
    all = tl_page_ask(side->page, &tl_op_bureau_disputes, args);
    rows = all != NULL ? tl_json_array() : NULL;
    for (size_t i = 0, count = tl_json_count(all); i < count; i++) {
        const struct tl_json *row = tl_json_at(all, newest_first ? count - 1u - i : i);

        if (only_in_time && tl_json_get(row, "unverified_on") != NULL)
            continue;
        if (tl_credit_side_has(side, row) && (size_t)list->total++ >= list->first &&
            tl_json_count(rows) < list->most)
            tl_json_add(rows, tl_credit_dispute_row(side, row));
    }
    return rows;
}

void tl_credit_disputes_page(struct tl_page *page)
{
    const char *state = tl_page_exact(page, "state");
    struct tl_credit_disputes list = {.first = tl_page_offset(page), .most = TL_PAGE_ROWS};
    struct tl_credit_side side;
    struct tl_json *rows;

    if (!tl_credit_side_open(&side, page))
        return;
    list.state = strcmp(state, "all") == 0 || (side.bureau && strcmp(state, "to_tell") == 0)
                     ? state
                     : "open";
    rows = tl_credit_disputes(&side, &list);
    if (rows == NULL)
        return;
    TL_TEXT(path, "%s/disputes", side.base);
    TL_SET(page->data, TL_TREE("disputes", rows),
           TL_TREE("tab", TL_OBJECT(TL_BOOL(list.state, true))));
    tl_page_pager(page, &(struct tl_page_list){path, "state", .total = list.total});
    tl_page_show(page, "bureau/disputes", side.bureau ? "Disputes" : "Bureau disputes");
}

/* Lets a void use up the credit memo by which the books have canceled its invoice (ADR 100). */
#include "booked.h"

#include "base/mem.h"

#include "tl/listing.h"

/* The entry is the one that the next list would bring (workspace/list_walk.c).  Only lists would
 * bring the credit back if it was for something else, so a memo that none has shown stays. */
static void memo_use(struct tl_action_session *a, struct tl_act_debt *memo)
{
    const int64_t amount = -tl_case_net(&memo->c);
    const struct tl_body_listed gone = {
        .due_on = TL_DATE_NONE, .complete_on = TL_DATE_NONE, .with_credits = true};
    const struct tl_listing_plan plan = tl_listing_plan(&memo->c, a->on, gone);
    const int32_t listed_on = tl_listing_sums(&memo->c).listed_on;
    char text[TL_ACT_DOUBTS];

    tl_act_memo_text(text, memo);
    if (listed_on != TL_DATE_NONE && listed_on > a->on) {
        tl_act_fail(a, TL_ERR_USAGE, "on", "%s; so that it counts once, date the void %s or later",
                    text, TL_DATE(listed_on));
        return;
    }
    if (plan.what != TL_LISTING_SEND || plan.change_minor != amount) {
        tl_act_doubt(a, "%s; if that was for this invoice, the void counts it again", text);
        return;
    }
    tl_act_doubt(a,
                 "%s, which the void uses up; if it was for something else, it returns once your "
                 "books have the void",
                 text);
    TL_APPEND(a->debt, a->debts, a->debt_cap, *memo);
    memo->record = memo->number = NULL;
    tl_act_add(a,
               (struct tl_act_step){a->debts - 1u, TL_ENTRY_LISTED, "credit memo used",
                                    .amount_minor = amount},
               &plan.body);
}

void tl_act_void_memo(struct tl_action_session *a, int64_t paid_minor)
{
    const struct tl_case *c = &a->debt[0].c;
    const int64_t listed = tl_listing_sums(c).listed_minor;
    const int64_t amounts[] = {c->principal_minor, listed, listed + paid_minor};
    bool found = false;

    for (size_t i = 0; i < TL_COUNT(amounts) && !found; i++) {
        struct tl_action_session all = {
            .ws = a->ws, .book = a->book, .why = a->why, .self = a->self};
        struct tl_act_debt *memo;
        enum tl_status status;

        if (a->status != TL_OK || a->customer == NULL || amounts[i] <= 0)
            continue;
        memo = tl_act_memo_find(a, c, amounts[i], &all);
        found = memo != NULL;
        if (found)
            memo_use(a, memo);
        status = tl_act_free(&all);
        a->status = a->status == TL_OK ? status : a->status;
    }
}

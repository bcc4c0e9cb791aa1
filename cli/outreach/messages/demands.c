/* Keeps a demand from being the first word, or from asking for a late fee alone. */
#include "private.h"

#include "reporting/policies.h"

#include "tl/policy.h"

#define REST_DAYS 10

/* A policy that goes straight to the demand is its owner's choice. */
static bool has_reminders(const struct tl_policy *policy)
{
    for (uint32_t i = 0; policy != NULL && policy->waiting && i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        if (rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_REMINDER &&
            rule->anchor == TL_FEATURE_DUE_ON)
            return true;
    }
    return false;
}

static bool is_since(int32_t day, int32_t since)
{
    return day != TL_DATE_NONE && day >= since;
}

enum tl_demand_turn tl_demand_turn_of(struct tl_positions *positions, const struct tl_case *c)
{
    struct tl_casebook *book = positions->book;

    if (c->debt_class == TL_DEBT_CONSUMER || c->holder != c->owner)
        return TL_DEMAND_GOES;
    if (c->fees > 0 && tl_position_of(positions, &c->id).only_fees)
        return TL_DEMAND_FOR_FEES;
    if (c->joined_on == TL_DATE_NONE || is_since(c->demanded_on, c->due_on) ||
        !has_reminders(tl_book_policy_fetch(book, &c->policy)))
        return TL_DEMAND_GOES;
    if (!is_since(c->reminder_done_on, c->due_on))
        return TL_DEMAND_UNANNOUNCED;
    return is_since(c->reminder_done_on, c->task_on) &&
                   book->closed_on + 1 < c->reminder_done_on + REST_DAYS
               ? TL_DEMAND_RESTS
               : TL_DEMAND_GOES;
}

/* It is a step of its own, so that its claim is not taken for the demand's. */
void tl_demand_load_reminder(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                             const struct tl_id *id)
{
    const size_t from = list->count;

    tl_due_load_kinds(list, book, way, TL_WORK_KIND(TL_DUE_DEMAND), id);
    for (size_t i = from; i < list->count; i++) {
        struct tl_due *due = &list->item[i];
        struct tl_hasher hasher;

        due->kind = TL_DUE_REMINDER;
        tl_hasher_domain(&hasher, "before");
        tl_hasher_put(&hasher, tl_bytes(due->step.b, TL_HASH_BYTES));
        tl_hasher_done(&hasher, &due->step);
    }
}

/* Holds each act against the bound that is safe for it. */
#include "certain.h"

#include "records/gate_holds.h"
#include "reporting/table.h"

#include "tl/basics.h"
#include "tl/listing.h"

static int64_t doubted_minor(const struct tl_debt_bounds *bounds)
{
    return tl_greater(bounds->debt.likely_minor, 0) - tl_greater(bounds->debt.least_minor, 0);
}

/* A customer who pays by the week always has a payment whose window is open, and waiting would make
 * us miss the agreed days.  So installments go on while the lists move by exactly the payments. */
static bool follows_schedule(const struct tl_case *c, const struct tl_debt_bounds *bounds)
{
    struct tl_listing listing;

    if (c->deal != TL_DEAL_PLAN && c->instalments == 0)
        return false;
    tl_listing_read(&listing, c);
    for (uint32_t i = 0; i < listing.rows; i++)
        if (listing.row[i].on >= bounds->doubt_on && listing.row[i].unexplained_minor != 0)
            return false;
    return true;
}

/* ---- messages, deadlines and credit reports ---- */

static bool has_hold(struct tl_records *records, const struct tl_id *debt, enum tl_cause cause)
{
    bool found = false;

    TL_HOLDS_OF_DEBT (hold, records, debt)
        found = found || hold->cause == cause;
    return found;
}

static void hold_if(struct tl_records *records, const struct tl_id *debt, enum tl_cause cause,
                    bool applies)
{
    if (applies == has_hold(records, debt, cause))
        return;
    if (applies)
        tl_stored_hold_put(records, &(struct tl_stored_hold){cause, debt, "", "", 0});
    else
        tl_stored_hold_end(records, cause, debt, NULL);
}

void tl_certain_holds_keep(struct tl_records *records, const struct tl_case *c,
                           const struct tl_debt_bounds *bounds)
{
    hold_if(records, &c->id, TL_CAUSE_BOOKS_QUESTION, bounds->asked);
    hold_if(records, &c->id, TL_CAUSE_BOOKS_DOUBT,
            !bounds->asked && doubted_minor(bounds) > 0 && !follows_schedule(c, bounds));
}

int64_t tl_pending_of(struct tl_positions *all, const struct tl_id *case_id)
{
    struct tl_debt_bounds bounds;

    if (all->records == NULL || all->records->db == NULL ||
        !has_hold(all->records, case_id, TL_CAUSE_BOOKS_DOUBT))
        return 0;
    bounds = tl_bounds_of(all, case_id);
    return doubted_minor(&bounds);
}

/* ---- automatic payments ---- */

struct tl_taking_room tl_taking_room_of(struct tl_positions *all, const struct tl_id *case_id)
{
    const struct tl_debt_bounds bounds = tl_bounds_of(all, case_id);
    struct tl_taking_room room = {tl_position_of(all, case_id), INT64_MAX};

    TL_CASE_OF (c, all->book, TL_ID_TEXT(case_id))
        if (doubted_minor(&bounds) > 0 && !follows_schedule(c, &bounds))
            room.least_minor = tl_lesser(bounds.payer.least_minor, bounds.debt.least_minor);
    return room;
}

/* Payments go to the oldest installment, so one decrease holds no more of them than it can pay. */
const char *tl_taking_doubt(const struct tl_taking_room *room, struct tl_taking_plan taking)
{
    const struct tl_position *position = &room->position;
    const int64_t needed = taking.amount_minor + taking.coming_minor;

    if (position->listed_minor > 0 && position->listed_minor >= taking.missing_minor)
        return "a list shows a decrease that may be its payment; record that payment or credit";
    if (position->covered_minor > 0 && needed > position->owed_minor - position->covered_minor)
        return "the customer's credit leaves less to pay; apply or refund that credit";
    return needed > room->least_minor ? "less may be owed if the last list lacks a recent payment; "
                                        "say whether the books have that payment"
                                      : NULL;
}

/* ---- refunds ---- */

int64_t tl_credit_refundable(struct tl_positions *all, const struct tl_id *case_id)
{
    const struct tl_debt_bounds bounds = tl_bounds_of(all, case_id);
    const int64_t doubted = bounds.payer.most_minor - bounds.payer.likely_minor;

    return bounds.payer_asked
               ? 0
               : tl_greater(tl_position_of(all, case_id).refundable_minor - doubted, 0);
}

int64_t tl_credit_offered(struct tl_positions *all, const struct tl_id *case_id, int64_t minor)
{
    struct tl_debt_bounds bounds;

    if (minor <= 0)
        return 0;
    bounds = tl_bounds_of(all, case_id);
    return bounds.payer_asked ? 0 : tl_within(-bounds.payer.most_minor, minor);
}

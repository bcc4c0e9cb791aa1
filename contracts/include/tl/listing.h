/* tl/listing.h -- what the owner's lists of open items say of one case (ADR 44).
 *
 * A case keeps its last lists and the movements (payments, reversals, adjustments, charges) that
 * those may or may not show.  What each list leaves unexplained follows from both, by their days,
 * so the order in which they were entered does not matter.  The contract posts by these functions,
 * and a client calls them on the case records in its book to know the result beforehand.
 *
 * Amounts are net (tl_case_net): below zero for the customer's credit.
 *
 * Pure.  Nothing here fails, and nothing borrows from the case. */
#ifndef TL_LISTING_H
#define TL_LISTING_H

#include "tl/case.h"

/* One more of each than a case keeps: the one that is being added. */
struct tl_listing {
    int32_t due_on;     /* as the last list, or the agreement, had it */
    int32_t base_on;    /* of the last list that is no longer kept; or none */
    int64_t base_minor; /* what that list, or the agreement, had open */
    int64_t own_minor;  /* the ledger's own changes that it did not show */
    struct tl_movement movement[TL_MOVEMENTS_MAX + 1u]; /* by day */
    uint32_t movements;
    struct tl_list_row row[TL_LIST_ROWS_MAX + 1u]; /* by day */
    uint32_t rows;
};

/* The case beside its last list: net balance = listed + ahead + own. */
struct tl_listing_sums {
    int32_t listed_on; /* none: it was on no list yet */
    int64_t listed_minor;
    int64_t ahead_minor; /* movements that no list shows yet; a payment is below zero */
    int32_t ahead_on;    /* the oldest of them; or none */
    int64_t own_minor;   /* the contract's fees and interest, what a dispute took off, and so on */
};

/* What to do about one row of a list. */
struct tl_listing_plan {
    enum {
        TL_LISTING_SAME,   /* send nothing */
        TL_LISTING_SEND,   /* send `body` in a LISTED entry of the list's day */
        TL_LISTING_ENDED,  /* the row changed, but lists do not move this debt any more */
        TL_LISTING_TOO_OLD /* the case keeps no list as old as this one */
    } what;
    struct tl_body_listed body;
    int64_t change_minor;         /* in the net balance: the unexplained difference */
    bool due_moves;               /* the row has another due date than the list before */
    struct tl_listing_sums after; /* net balance afterward = listed + ahead + own */
};

/* False for a debt that was settled, sold, discharged or cancelled. */
bool tl_listing_follows(const struct tl_case *c);
struct tl_listing_sums tl_listing_sums(const struct tl_case *c);
/* tl_listing_plan takes a row of the list of day `on`; a case that is not on the list has
 * open_minor 0.  row.complete_on is the last day of which the list surely has all money, or none;
 * the plan's body keeps it only where the case has an older movement that no list showed. */
struct tl_listing_plan tl_listing_plan(const struct tl_case *c, int32_t on,
                                       struct tl_body_listed row);

/* ---- for the contract ---- */

void tl_listing_read(struct tl_listing *listing, const struct tl_case *c);
/* Each of the next two adds one item to a listing as it was read. */
void tl_listing_add_movement(struct tl_listing *listing, struct tl_movement movement);
/* Gives the row's place. */
uint32_t tl_listing_add_row(struct tl_listing *listing, const struct tl_case *c, int32_t on,
                            const struct tl_body_listed *body);
/* False: it has no such movement. */
bool tl_listing_remove_movement(struct tl_listing *listing, struct tl_movement movement);
void tl_listing_remove_row(struct tl_listing *listing, uint32_t index);
/* tl_listing_solve gives what each row leaves unexplained, and by how much that is more in all than
 * is posted. */
int64_t tl_listing_solve(const struct tl_listing *listing,
                         int64_t unexplained[TL_LIST_ROWS_MAX + 1u]);
/* tl_listing_trim makes a listing whose rows are posted fit into a case. */
void tl_listing_trim(struct tl_listing *listing);

#endif

/* tl/suits.h -- a suit, from the checks before it to the satisfaction of its judgment.
 *
 * tl/workspace.h has the rules for errors, ownership and threads; tl/actions.h those for the result
 * of a record. */
#ifndef TL_SUITS_H
#define TL_SUITS_H

#include "tl/actions.h"
#include "tl/entry.h"

enum tl_suit_step {
    TL_SUIT_MILITARY,
    TL_SUIT_RESIDENCE,
    TL_SUIT_APPROVE, /* without a firm, it also recalls the debt from an agency */
    TL_SUIT_FILED,
    TL_SUIT_SERVED,
    TL_SUIT_ANSWERED,
    TL_SUIT_HEARING,
    TL_SUIT_COSTS, /* the debtor owes them only with a judgment */
    TL_SUIT_JUDGMENT,
    TL_SUIT_GARNISHMENT, /* a payment */
    TL_SUIT_RENEWED,
    TL_SUIT_SATISFIED,
    TL_SUIT_DISMISSED,
    TL_SUIT_STEPS
};
extern const struct tl_names tl_suit_step_names;

/* Each step takes only its own fields. */
struct tl_suit_request {
    struct tl_target target;
    enum tl_suit_step step;
    bool has_result;
    uint8_t result;    /* military: enum tl_scra_result */
    const char *state; /* residence; approve, filed: of the court.  TX or US-TX */
    /* approve: a law firm's id, or an outside firm's name.  The agency then keeps the debt. */
    const char *firm;
    const char *approver; /* approve; default: the key's name */
    /* approve: the last day to sue.  hearing: its day.  judgment, renewed: when it expires. */
    struct tl_day day;
    struct tl_amount amount;   /* filed: the claim.  judgment: the principal.  costs, garnishment */
    struct tl_amount interest; /* these four: judgment */
    struct tl_amount fees;
    struct tl_amount costs;
    const char *rate;    /* percent a year, such as 5.25 */
    bool with_prejudice; /* dismissed */
    bool again;          /* these two: garnishment, as in tl_pay_request */
    const char *same_as;
};
/* TL_ERR_REFUSED: the suit is not at that step, or something is missing for its approval. */
TL_MUST_USE enum tl_status tl_suit_record(struct tl_workspace *ws,
                                          const struct tl_suit_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* The body of the entry that forwards a suit to that firm.  It borrows the text. */
struct tl_body_forwarded tl_forwarding_to(const struct tl_workspace *ws, const char *firm);

/* What speaks for or against a suit on one debt, and how far it has come. */
extern const struct tl_shape tl_suit_shape;
TL_MUST_USE enum tl_status tl_suit_show(struct tl_workspace *ws, const struct tl_target *target,
                                        struct tl_sink *sink, struct tl_why *why);

#endif

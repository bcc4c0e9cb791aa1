/* tl/offers.h -- the plans and the settlement that a debt's policy lets the debtor choose, the
 * running arrangement, and what is due next.
 *
 * Offers are drawn up by the contract's own functions (tl/menu.h), so the ledger accepts each one
 * on that day, as long as the debt does not change.  Reading changes nothing.  Amounts are minor
 * units of `currency`, dates are days since 1970-01-01.  The structs hold no pointers.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_OFFERS_H
#define TL_OFFERS_H

#include "tl/actions.h"
#include "tl/menu.h"

/* ---- the menu ---- */

struct tl_offer {
    bool settles;       /* one payment of total_minor by first_on; the rest is forgiven */
    enum tl_step step;  /* of a plan */
    uint32_t parts;     /* 1 for a settlement */
    int64_t part_minor; /* each installment but the last */
    int64_t last_minor;
    int64_t total_minor;
    int64_t forgiven_minor;
    int32_t first_on; /* in a menu, the latest day for it */
    struct tl_plan_extras extras;
};

struct tl_offers {
    enum tl_menu_closed closed; /* unless it is TL_MENU_OPEN, there are no offers */
    bool change;                /* a plan runs, and these would replace it */
    uint16_t currency;
    int32_t today; /* the earliest first payment */
    int32_t first_until_on;
    int64_t owed_minor;
    /* The smallest installment of a debtor's own plan, by enum tl_step; 0: there is none. */
    int64_t least_minor[TL_STEP_MONTH + 1];
    struct tl_menu terms; /* grace days, and the misses and moves that a new plan has */
    uint32_t count;       /* may be 0 in an open menu */
    struct tl_offer offer[TL_MENU_PLANS_MAX + 1u]; /* smallest installment first, settlement last */
};

/* tl_offers_of gives a debt's menu today.  TL_ERR_NOT_FOUND: the member does not own or hold it. */
TL_MUST_USE enum tl_status tl_offers_of(struct tl_workspace *ws, const struct tl_id *case_id,
                                        struct tl_offers *offers, struct tl_why *why);
/* The menu that these limits leave, without a currency.  No I/O. */
void tl_offers_within(struct tl_offers *offers, const struct tl_menu_limits *limits);
/* tl_offers_own is the allowed plan that is closest to paying `wish_minor` each period.  It differs
 * by a few minor units where the last installment would be too small to pay by card.  False: the
 * menu has no plan with that period. */
TL_MUST_USE bool tl_offers_own(const struct tl_offers *offers, int64_t wish_minor,
                               enum tl_step step, struct tl_offer *offer);
/* The plan's extras, with the usual days in place of those that no menu allows: installments from a
 * period after the down payment, and half a month apart. */
struct tl_plan_extras tl_plan_usual_days(struct tl_plan_terms plan);
/* tl_offers_own for a wish with extras and a first day; it ignores the wish's total. */
TL_MUST_USE bool tl_offers_custom(const struct tl_offers *offers, struct tl_plan_terms wish,
                                  struct tl_offer *offer);
/* tl_offers_closest is the listed plan that costs nearest to that in a year; NULL: none is listed.
 * It points into `offers`. */
const struct tl_offer *tl_offers_closest(const struct tl_offers *offers, int64_t wish_minor,
                                         enum tl_step step);
/* tl_offers_amount reads an amount as a debtor types it.  False: it is NULL, or none above zero. */
TL_MUST_USE bool tl_offers_amount(const char *text, uint16_t currency, int64_t *minor);
/* The offer with those terms, which are as tl_plan_terms_parts needs them. */
struct tl_offer tl_offer_plan(struct tl_plan_terms terms);
/* "a week", "every two weeks", "a month" or "twice a month"; static. */
const char *tl_plan_period_text(enum tl_step step, struct tl_plan_extras extras);
/* The date and amount of one of an offer's payments, counted from 0. */
struct tl_plan_part tl_offer_part(const struct tl_offer *offer, uint32_t index);

/* ---- the running arrangement, and what is due next ---- */

enum tl_payment_state {
    TL_PAYMENT_PAID,
    TL_PAYMENT_COMING,
    TL_PAYMENT_LATE,    /* its day is over */
    TL_PAYMENT_DEFERRED /* it was missed, and moved to the end */
};
struct tl_arranged_payment {
    int32_t due_on;
    int64_t amount_minor;
    int64_t open_minor; /* what is still to pay of it */
    enum tl_payment_state state;
    bool paused; /* it is late or deferred, but a hardship pause excuses that */
};

struct tl_arranged {
    enum { TL_ARRANGED_NONE, TL_ARRANGED_PLAN, TL_ARRANGED_SETTLEMENT } kind;
    enum tl_menu_closed barrier; /* not TL_MENU_OPEN: nobody may ask for a payment */
    uint16_t currency;
    int32_t today;
    int64_t owed_minor;
    /* The first payment that is not made in full, from 0; `count` if there is none. */
    uint32_t next;
    int32_t next_on;    /* TL_DATE_NONE without one */
    int64_t next_minor; /* what is open of it and of all others due by today; never above owed */
    int64_t paid_minor; /* since the agreement */
    uint32_t grace_days;
    uint32_t spare_misses; /* that the plan would survive */
    uint32_t moves_left;   /* moves and changes together */
    int32_t move_from_on;  /* where the next payment may move; both TL_DATE_NONE: nowhere */
    int32_t move_until_on;
    int64_t autopay_minor; /* the most that an automatic payment takes; 0: none; INT64_MAX: any */
    bool autopay_by_card;  /* and not by bank debit; it then ends with the running arrangement */
    bool autopay_lapsed;   /* one was authorized, and takes nothing until that is done again */
    int32_t promise_on;    /* an open promise to pay, or TL_DATE_NONE */
    int64_t promise_minor;
    int32_t promise_until_on; /* the latest day that a debtor may promise; TL_DATE_NONE: none */
    bool excused;             /* a pause runs, and moves skipped payments to the end */
    uint32_t count;
    struct tl_arranged_payment payment[TL_DEAL_PARTS_MAX];
};

/* tl_arranged_of gives a debt's plan or settlement with every date and amount; without one `count`
 * is 0.  TL_ERR_NOT_FOUND as above. */
TL_MUST_USE enum tl_status tl_arranged_of(struct tl_workspace *ws, const struct tl_id *case_id,
                                          struct tl_arranged *arranged, struct tl_why *why);
/* Where a plan covers several debts, that is the debt's share.
 * This gives the whole plan, as people agreed it.  `shares` gets an array to free, also on
 * failure: the plan's open debts, each with case, number, owed_minor, and its part of next_minor.
 * It is empty if the arrangement is the debt's own. */
TL_MUST_USE enum tl_status tl_arranged_whole_of(struct tl_workspace *ws,
                                                const struct tl_id *case_id,
                                                struct tl_arranged *arranged,
                                                struct tl_json **shares, struct tl_why *why);
/* The same without the debts whose ids are in the array `left_out`, which must not have the debt
 * itself.  That is what automatic payments take while those debts are disputed or held.  Such a
 * part of a plan cannot be moved or changed. */
TL_MUST_USE enum tl_status tl_arranged_rest_of(struct tl_workspace *ws, const struct tl_id *case_id,
                                               const struct tl_json *left_out,
                                               struct tl_arranged *arranged,
                                               struct tl_json **shares, struct tl_why *why);

/* ---- choosing and changing ----
 *
 * These name one invoice, as the operations of tl/actions.h do, and give the same result.  A
 * change, a move and an end cover every invoice of its plan.  What the contract would deny is not
 * sent: that is TL_ERR_REFUSED with a sentence.  With a reference, a repeat has no effect and
 * returns TL_OK; with other terms, it is TL_ERR_CONFLICT. */

/* A plan of `amount` each period, or the settlement, with its first payment on `first_on`. */
struct tl_offer_request {
    struct tl_target target;
    bool settle;
    bool change; /* in place of the running plan */
    struct tl_amount amount;
    enum tl_step step;
    struct tl_day first_on;
    struct tl_amount down; /* optional: it is paid on first_on, and `amount` from then_on */
    struct tl_day then_on;
    uint8_t second_day; /* optional, as in struct tl_plan_extras */
    /* The total that the debtor saw, so that a debt that changed since is refused.  Optional. */
    int64_t total_minor;
};
/* The request for that offer on a debt. */
struct tl_offer_request tl_offer_request_of(struct tl_target target, const struct tl_offer *offer,
                                            bool change);
/* What the debtor's receipt keeps of a request in minor units, as a new object. */
struct tl_json *tl_offer_receipt(const struct tl_offer_request *request,
                                 const struct tl_offers *offers);
TL_MUST_USE enum tl_status tl_offer_take(struct tl_workspace *ws,
                                         const struct tl_offer_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

/* Moves the next payment of the running plan to a later day. */
struct tl_plan_move_request {
    struct tl_target target;
    struct tl_day due_on;
};
TL_MUST_USE enum tl_status tl_plan_move(struct tl_workspace *ws,
                                        const struct tl_plan_move_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* Ends the running plan; collection goes on.  It does not count as broken. */
TL_MUST_USE enum tl_status tl_plan_end(struct tl_workspace *ws, const struct tl_target *target,
                                       struct tl_sink *sink, struct tl_why *why);

/* ---- what the assistant, the portal or the phone line agrees with a debtor ---- */

/* Set one of the three.  Its target is named by the case's id. */
struct tl_agreement {
    const struct tl_offer_request *offer; /* with its total, and amounts in minor units */
    const struct tl_plan_move_request *move;
    const struct tl_promise_to_pay_request *promise;
    bool any_day; /* the promise need not be within promise_until_on */
};
/* Call it before the terms are read back.  TL_ERR_REFUSED: the ledger would deny them, which staff
 * see as the hold entry_denied.  The ledger does not change. */
TL_MUST_USE enum tl_status tl_agreement_try(struct tl_workspace *ws,
                                            const struct tl_agreement *agreement,
                                            struct tl_why *why);
/* Whether something automatic may agree on that debt now.  TL_ERR_PARTIAL with the field "held": it
 * may not (docs/reference/holds.md), so give the request to staff. */
TL_MUST_USE enum tl_status tl_agreement_may(struct tl_workspace *ws, const struct tl_id *debt,
                                            struct tl_why *why);
/* Records it as the functions above do, or fails as tl_agreement_may.  A repeat is never held. */
TL_MUST_USE enum tl_status tl_agreement_record(struct tl_workspace *ws,
                                               const struct tl_agreement *agreement,
                                               struct tl_why *why);
bool tl_agreement_is_held(enum tl_status status, const struct tl_why *why);

/* The menu and the running arrangement as rows, for staff. */
extern const struct tl_shape tl_plan_show_shape;
TL_MUST_USE enum tl_status tl_plan_show(struct tl_workspace *ws, const struct tl_target *target,
                                        struct tl_sink *sink, struct tl_why *why);

#endif

/* offers.h -- what the parts of tl/offers.h share. */
#ifndef TL_OFFERS_INSIDE_H
#define TL_OFFERS_INSIDE_H

#include "actions/act.h"
#include "show/outlook.h"

#include "tl/offers.h"

/* ---- draw.c: no I/O ---- */

/* Of a plan's last installment.  Card processors refuse smaller amounts. */
#define TL_LAST_LEAST_MINOR 100

void tl_offers_draw(struct tl_offers *offers, const struct tl_outlook_case *law,
                    const struct tl_case *c, int32_t today);
/* The terms of a request whose amounts are minor units; `parts` and `last_minor` are not set. */
struct tl_offer tl_offer_of_request(const struct tl_offer_request *request);
/* tl_offer_entry gives the type and the body of the entry that takes an offer. */
uint16_t tl_offer_entry(const struct tl_offer *offer, bool change, union tl_body *body);

/* ---- debt.c ---- */

/* One debt with its policy.  Failures stay in a.status, as in actions/act.h. */
struct tl_offer_session {
    struct tl_action_session a;
    struct tl_outlook *outlook;
    struct tl_outlook_case law;
    const struct tl_case *c;
    int32_t today; /* as the contract will count it */
    struct tl_target target;
    char hex[TL_ACT_HEX];
};
/* False: it failed.  tl_offer_session_free is due either way, and returns the status. */
bool tl_offer_session_begin(struct tl_offer_session *o, struct tl_workspace *ws,
                            const struct tl_target *target, struct tl_why *why);
bool tl_offer_session_by_id(struct tl_offer_session *o, struct tl_workspace *ws,
                            const struct tl_id *case_id, struct tl_why *why);
/* Makes the session's debts those of the named debt's plan that still run, and `c` the oldest.  If
 * none runs, the named debt stays alone. */
void tl_offer_session_widen(struct tl_offer_session *o);
enum tl_status tl_offer_session_free(struct tl_offer_session *o);
/* Sets the installments of the action's result. */
void tl_offer_list_installments(struct tl_action_session *a, const struct tl_offer *offer);
/* The debt's menu.  It is closed, and this is false, if its plan covers other debts too. */
bool tl_offers_read(struct tl_offer_session *o, struct tl_offers *offers);

/* ---- joint_change.c ---- */

/* Plans the steps for a session that was widened.  The request's amounts are minor units. */
void tl_joint_plan_change(struct tl_offer_session *o, const struct tl_offer_request *request);

/* ---- take.c ---- */

/* tl_offer_take for a debtor's own choice, which cannot change a plan for several debts. */
TL_MUST_USE enum tl_status tl_offer_take_as_debtor(struct tl_workspace *ws,
                                                   const struct tl_offer_request *request,
                                                   struct tl_sink *sink, struct tl_why *why);
/* tl_promise_to_pay for a debtor's own promise, which must be within promise_until_on. */
TL_MUST_USE enum tl_status tl_offer_promise(struct tl_workspace *ws,
                                            const struct tl_promise_to_pay_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* ---- arranged.c ---- */

void tl_arranged_read(struct tl_offer_session *o, struct tl_arranged *arranged);
/* As tl_arranged_whole_of; it returns the shares. */
struct tl_json *tl_arranged_read_whole(struct tl_offer_session *o, struct tl_arranged *arranged);

#endif

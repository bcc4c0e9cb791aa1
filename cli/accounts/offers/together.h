/* together.h -- one plan for several debts, which a debtor chooses from the menu (ADR 203).
 *
 * The contract judges each debt's share by that debt's menu.  So the plans on offer are those in
 * which every share is allowed, and has as many installments as the others.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_OFFERS_TOGETHER_H
#define TL_OFFERS_TOGETHER_H

#include "tl/offers.h"

#define TL_TOGETHER_MAX 32u /* as many as one card payment covers */

struct tl_together {
    struct tl_id debt[TL_TOGETHER_MAX];
    size_t debts;
};

/* Leaves in `together` the debts that can share a plan: those whose menu is open, and that have the
 * customer, creditor, currency and terms of the first such debt.  `offers` gets their plans, of
 * which there are none if fewer than two debts are left.  It has no settlement or own amount. */
TL_MUST_USE enum tl_status tl_together_offers(struct tl_workspace *ws, struct tl_together *together,
                                              struct tl_offers *offers, struct tl_why *why);

/* Records one of those plans on all of the debts or on none, once the gate clears each of them.
 * TL_ERR_REFUSED: it is not on offer for these debts now.  TL_ERR_PARTIAL: see
 * tl_agreement_is_held.  With the same `key`, a repeat has no effect.  `sink` gets the entries. */
TL_MUST_USE enum tl_status tl_together_take(struct tl_workspace *ws,
                                            const struct tl_together *together,
                                            const struct tl_offer *offer, const char *key,
                                            struct tl_sink *sink, struct tl_why *why);

#endif

/* tl/loss.h -- write-offs, forgiven amounts and their recovery (ADR 100; since rules 16).
 *
 * Both are ADJUSTMENT entries, which lower the debt against the account LOSS.  A case keeps:
 *
 *   lost_minor           all that was written off or forgiven, before any recovery
 *   written_off_minor    of that, what money can still recover
 *   written_back_minor   what money has recovered
 *   written_spare_minor  what write-offs stated beyond the loss, as it was paid before their day
 *   written_off_on       the day of the last one
 *   rest_forgiven        it was a forgiven short payment, which only later money recovers
 *
 * Pure.  Nothing here fails, and nothing borrows from the case. */
#ifndef TL_LOSS_H
#define TL_LOSS_H

#include "tl/case.h"

/* A waiver of principal with this note is a write-off. */
#define TL_WRITE_OFF_NOTE "write-off"
/* A waiver of a fee with this note is no movement (tl/listing.h): the lists never had the fee. */
#define TL_OWN_FEE_NOTE "unlisted fee"

/* Rules of BALANCE_ADJUSTED: a write-off is smaller or larger than its entry said; the debt rises
 * by what a payment recovers, or falls again with that payment's reversal. */
#define TL_RULE_WRITTEN_OFF "engine.written_off"
#define TL_RULE_RECOVERED   "engine.recovered"

/* What a movement (tl/listing.h) has to do with a loss. */
enum tl_loss_kind {
    TL_LOSS_NONE = 0,
    TL_LOSS_FORGIVEN = 1,
    TL_LOSS_REST = 2, /* forgiven, and it closed an invoice that was paid short */
    TL_LOSS_WRITE_OFF = 3,
    TL_LOSS_BACK = 4 /* the rise that lets money pay what was written off */
};

bool tl_rules_have_losses(uint32_t version);

/* The body that writes off that much, above zero. */
struct tl_body_adjustment tl_write_off_body(int64_t amount_minor);
bool tl_is_write_off(const struct tl_body_adjustment *body);

/* A loss of the case that the owner's lists still show as open. */
struct tl_unbooked {
    int64_t minor; /* 0: none */
    int32_t on;    /* of the oldest such entry; or none */
};
/* `listed_minor`: what the newest list has open.  It may be one that is not recorded yet. */
struct tl_unbooked tl_loss_unbooked(const struct tl_case *c, int64_t listed_minor);

#endif

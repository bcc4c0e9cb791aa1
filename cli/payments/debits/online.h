/* online.h -- a consumer's own authorization of ACH debits, given on the portal (ADR 203).
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_DEBITS_ONLINE_H
#define TL_DEBITS_ONLINE_H

#include "tl/cards.h"

enum tl_online_state {
    TL_ONLINE_NONE,      /* the member debits no such debt, or it has no payment to debit */
    TL_ONLINE_BY_STAFF,  /* it does, but only staff can take this authorization */
    TL_ONLINE_UNDER_WAY, /* an earlier debit must settle first */
    TL_ONLINE_TOO_SOON,  /* every payment is due before the account can be checked */
    TL_ONLINE_OPEN
};

struct tl_online_terms {
    enum tl_online_state state;
    /* The rest is set only if the state is open. */
    int32_t first_on;
    int64_t first_minor;
    int64_t earlier_minor; /* that is due before first_on, so the debtor must send it */
    char text[TL_AUTOPAY_TEXT];
    char digest[2u * TL_HASH_BYTES + 1u]; /* of the text, for request->agreed */
};

/* `signer` is the debtor's name.  The terms cover the debt's whole plan. */
TL_MUST_USE enum tl_status tl_online_terms(struct tl_workspace *ws,
                                           const struct tl_autopay_request *request,
                                           const char *signer, struct tl_online_terms *out,
                                           struct tl_why *why);

struct tl_online_account {
    const char *signer;
    const char *routing;
    const char *number;
    bool savings;
    const char *key; /* of the form that gave it */
};
/* NULL: a bank could have it.  Otherwise the member at fault: "routing" or "number". */
const char *tl_online_account_fault(const struct tl_online_account *account);

/* Records the authorization, as tl_debit_authorize does, if the gate lets something automatic agree
 * on the debt.  `terms` gets what was authorized.  With the same `key`, a repeat has no effect.
 * TL_ERR_REFUSED: the terms are not open.  TL_ERR_STALE: they are not those of request->agreed. */
TL_MUST_USE enum tl_status tl_online_authorize(struct tl_workspace *ws,
                                               const struct tl_autopay_request *request,
                                               const struct tl_online_account *account,
                                               struct tl_online_terms *terms, struct tl_sink *sink,
                                               struct tl_why *why);

#endif

/* failures.h -- payments that failed: by card, from a bank account on the processor's page, or by
 * debit.  Messages and pages ask here, so they say the same.
 *
 * Failures of the databases stay in their handles.  One thread. */
#ifndef TL_AUTOPAY_FAILURES_H
#define TL_AUTOPAY_FAILURES_H

#include "workspace/inside.h"

#include "tl/json.h"

/* The records keep these numbers.  Where events differ about one payment, the highest counts. */
enum tl_failure {
    TL_FAILURE_NONE = 0,
    TL_FAILURE_DECLINED = 1,
    TL_FAILURE_EXPIRED = 2,
    TL_FAILURE_AUTHENTICATION = 3, /* the bank wants the cardholder to confirm the charge */
    TL_FAILURE_REFUSED = 4,        /* a payment from a bank account never came */
    TL_FAILURE_RETURNED = 5,       /* or it came, and went back */
    TL_FAILURE_RETRIED = 6,        /* the same, of a debit that may be tried again */
    TL_FAILURE_REVOKED = 7,        /* it also ends the authorization of automatic payments */
    /* These two are not the debtor's. */
    TL_FAILURE_ACCOUNT = 8, /* the member's account at the processor, or our request */
    TL_FAILURE_NETWORK = 9  /* the card's bank gave no answer */
};
bool tl_failure_is_ours(enum tl_failure failure);
/* The flag that templates have for it, such as "card_expired"; or NULL. */
const char *tl_failure_flag(enum tl_failure failure);

struct tl_failed_payment {
    enum tl_failure reason;
    char id[24]; /* of the checkout or the debit */
    int32_t on;
    int64_t amount_minor; /* the debt's part */
    int64_t whole_minor;  /* of a debit or an automatic charge; otherwise the same */
    uint8_t debtor;       /* who paid */
    bool charge;          /* an automatic charge to a card that was never paid */
    int64_t made_s;       /* of a checkout */
    bool new_card;        /* the debtor has saved a card since */
};

/* The debt's newest failure of the last 30 days, unless as much was paid since or is on its way.
 * Without one, its reason is TL_FAILURE_NONE. */
struct tl_failed_payment tl_failed_payment_of(struct tl_db *records, struct tl_casebook *book,
                                              const struct tl_id *case_id);
/* Gives the caller an object with a member for each case, in hex digits, that may have one. */
struct tl_json *tl_failed_payment_cases(struct tl_db *records);

#endif

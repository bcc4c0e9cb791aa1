/* same_return.h -- decides what a reported return or refund takes back (ADR 98).
 *
 * A route gathers what has the report's amount, and calls tl_same_return before it writes a
 * PAYMENT_REVERSAL or a REFUND_PAID.  Pure: no I/O, and no memory is kept. */
#ifndef TL_SAME_RETURN_H
#define TL_SAME_RETURN_H

#include "tl/entry.h"

/* A check or an ACH debit that fails comes back within these days. */
#define TL_SOON_DAYS 14
/* So old a receipt is recent, and so far apart may two routes date one reversal or refund. */
#define TL_RECENT_DAYS 30
/* They usually date it within these. */
#define TL_AGREED_DAYS  7
#define TL_RETURNS_BEST 3u

/* What ties a payment to a report, weakest first.  ODD: the amount, but it names somebody else. */
enum tl_sign {
    TL_SIGN_NONE,
    TL_SIGN_ODD,
    TL_SIGN_AMOUNT,
    TL_SIGN_NAME,
    TL_SIGN_NUMBER,
    TL_SIGN_ID
};

/* A payment that may have gone back, or a recorded refund. */
struct tl_returnable {
    enum tl_sign sign;
    int32_t paid_on;
    int32_t back_on; /* as recorded; TL_DATE_NONE: it stands */
    bool seen;       /* the asking route has reported that already */
    bool awaited;    /* it is sure to, as a statement has each return of a return file */
};

struct tl_return_report {
    int32_t on;
    int32_t prompt_days; /* within which such a return follows its payment; 0: it may be late */
};

struct tl_return_verdict {
    enum {
        TL_RETURN_NONE,  /* nothing fits */
        TL_RETURN_KNOWN, /* another route has recorded it, as the best one */
        TL_RETURN_TAKES, /* the best one back */
        TL_RETURN_ASK
    } kind;
    enum tl_sign sign;            /* of the best one */
    size_t best[TL_RETURNS_BEST]; /* places; only ASK has several */
    size_t count;
};

void tl_same_return(struct tl_return_verdict *out, const struct tl_return_report *report,
                    const struct tl_returnable *known, size_t count);

#endif

/* same_payment.h -- decides whether a reported payment is one that is known already (ADR 97).
 *
 * Every route calls tl_same_payment before it writes a PAYMENT.  Pure: no I/O, and no memory is
 * kept.  known_payments.h reads what it is given. */
#ifndef TL_SAME_PAYMENT_H
#define TL_SAME_PAYMENT_H

#include "records/sightings.h"

#include "tl/entry_words.h"

/* Two routes, or a route and a list, usually date one payment within so many days. */
#define TL_LAG_DAYS 14
/* People enter most payments within three days and a weekend. */
#define TL_ENTERED_DAYS 5
/* Beyond these days nothing is taken for the same payment. */
#define TL_FAR_DAYS 45
/* But an agency remits monthly, and may be late. */
#define TL_REMIT_DAYS 120
#define TL_KNOWN_MAX  1024u
#define TL_FITS_MAX   3u

/* In the order in which a sum takes them. */
enum tl_known_kind {
    TL_KNOWN_RECORDED, /* the member's own payment on the ledger */
    TL_KNOWN_DECREASE, /* what a list took off a debt, which no payment explains */
    TL_KNOWN_OPEN,     /* what a named invoice still owes; only as the rest of a sum */
    TL_KNOWN_MEMBER,   /* a payment that another member received */
    TL_KNOWN_PAYOUT,   /* a card processor's, of payments that are recorded */
    TL_KNOWN_DEBIT,    /* that the member has sent, whether or not it is posted yet */
    TL_KNOWN_BATCH     /* the sum of such debits */
};

/* What the report says of a known payment. */
enum tl_known_tie {
    TL_TIED_ELSEWHERE = -1, /* it names only other invoices */
    TL_TIED_NOT,
    TL_TIED_BY_INVOICE,
    TL_TIED_BY_REFERENCE
};

struct tl_known_payment {
    enum tl_known_kind kind;
    enum tl_known_tie tie;
    enum tl_pay_method method;
    unsigned routes; /* as bits, those that have seen it; 0: not known */
    int64_t minor;
    int64_t commission_minor; /* and costs: what an agency may keep of its collection */
    int64_t order;            /* in which it was recorded; of a decrease, whose it is */
    uint64_t check;           /* its number; or 0 */
    uint32_t payer;           /* tells customers apart, if they are everybody's */
    int32_t on;
    int32_t own_on;      /* as the asking route has it, if that has seen it */
    int32_t returned_on; /* 0: it stands */
    bool named;          /* a route has named its invoices */
    bool canceled;       /* of a debit or a whole batch: it should never have come */
    bool reissued;       /* of a decrease: the invoice may only have got another number */
    bool divided;        /* its parts are given too */
    bool loose;          /* the asking route has seen it, but only by an amount that others have */
    bool remitted;       /* of an agency's collection: a remittance has been recorded since */
    void *host;
};

struct tl_payment_report {
    enum tl_route route;
    enum tl_pay_method method;
    int64_t minor;     /* gross */
    int64_t fee_minor; /* as stated */
    uint64_t check;
    int32_t on;
    int32_t billed_on; /* when the newest invoice that it names came */
    bool has_id;       /* by which its route would know a repeat */
    bool nameless;     /* it names no customer, so the known payments are everybody's */
    bool plain;        /* and it has no words that may be a stranger's */
    bool processor;    /* or its words are those of a card processor */
    bool collected;    /* the bank says that it has collected it for the member */
    bool converted;    /* from another currency, and others may have used another rate */
    bool payout;       /* it is a processor's payout: the fit is the card payments in it */
    bool from_agency;  /* it has an agency's name, and can be only that agency's collections */
    bool owed;         /* its debts could take it as new money */
    bool unchecked;    /* no bank files come, which would bring a payment that a link has lost */
    bool listed;       /* the lists have had time to show every payment in it */
    bool settles;      /* it is just what the invoices that it names ask for */
};

/* Known payments that together may be the report. */
struct tl_payment_fit {
    uint64_t set[TL_KNOWN_MAX / 64u];
    size_t count;
    int64_t minor; /* their sum; more than the report's by a fee, or less by what is new */
};

struct tl_payment_verdict {
    enum {
        TL_PAYMENT_NEW,  /* any fits are only hints */
        TL_PAYMENT_SAME, /* as the first fit */
        TL_PAYMENT_ASK,
        TL_PAYMENT_TWIN /* this route has one like it, and no id tells them apart */
    } kind;
    bool loose; /* of SAME: only amounts tell, so a report that says more may take a payment */
    bool early; /* of ASK: later lists will settle it */
    struct tl_payment_fit fit[TL_FITS_MAX]; /* the best first */
    size_t fits;
};

/* `known` are the customer's, in the report's currency: at most TL_KNOWN_MAX, in any order. */
void tl_same_payment(struct tl_payment_verdict *out, const struct tl_payment_report *report,
                     const struct tl_known_payment *known, size_t count);

/* An agency has received it for the member, and so owes the member a remittance. */
static inline bool tl_known_is_collection(const struct tl_known_payment *known)
{
    return (known->routes >> TL_ROUTE_AGENCY & 1u) != 0;
}
/* A report of that day may be it. */
static inline bool tl_known_is_near(const struct tl_known_payment *known, int32_t on)
{
    return known->on - on <= TL_FAR_DAYS &&
           on - known->on <= (tl_known_is_collection(known) ? TL_REMIT_DAYS : TL_FAR_DAYS);
}

static inline bool tl_payment_fit_has(const struct tl_payment_fit *fit, size_t place)
{
    return (fit->set[place / 64u] >> place % 64u & 1u) != 0;
}
static inline void tl_payment_fit_add(struct tl_payment_fit *fit,
                                      const struct tl_known_payment *known, size_t place)
{
    fit->set[place / 64u] |= UINT64_C(1) << place % 64u;
    fit->count++;
    fit->minor += known[place].minor;
}

/* The one rule for lists: that of `list_on` may have shown a payment that is dated `on`.  A bank's
 * day is close to the books'.  `far` is for a person's word, or for an exact amount that is typed.
 */
static inline bool tl_list_may_show(int32_t list_on, int32_t on, bool far)
{
    return list_on >= on - (far ? TL_FAR_DAYS : TL_LAG_DAYS) && list_on <= on + TL_FAR_DAYS;
}

/* Two people's rates for one receipt may give these amounts. */
static inline bool tl_rates_may_differ(int64_t a, int64_t b)
{
    return a - b <= a / 20 && b - a <= b / 20;
}

/* The number in a reference such as "CHK-2041" or "CHK-2041b", or in plain digits on a check.  0:
 * it has none. */
uint64_t tl_check_number_of(const char *reference, enum tl_pay_method method);
bool tl_known_payment_is_of(const struct tl_known_payment *k, enum tl_route route);

#endif

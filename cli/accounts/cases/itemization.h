/* itemization.h -- a debt's balance on a reference date, and what has changed it since
 * (12 CFR 1006.34(b)(3) and (c)(2)(vi) to (ix); ADR 115).
 *
 * One thread.  Failures of the reporting database stay in its handle. */
#ifndef TL_CASES_ITEMIZATION_H
#define TL_CASES_ITEMIZATION_H

#include "reporting/casebook.h"
#include "vault/itemization_fields.h"

#include "tl/case.h"

/* itemised + interest + fees - paid - credits = owed */
struct tl_sums {
    int64_t itemised_minor;
    int64_t interest_minor;
    int64_t fees_minor;
    int64_t paid_minor; /* without what was paid too much */
    int64_t credits_minor;
    int64_t owed_minor;
};

enum tl_itemization_state {
    TL_ITEMIZATION_UNKNOWN,    /* no reference date has a known balance */
    TL_ITEMIZATION_KNOWN,      /* only then are the date and the sums set */
    TL_ITEMIZATION_UNREADABLE, /* the stated one lacks a part, or has a bad one */
    TL_ITEMIZATION_UNBALANCED, /* the stated one does not lead to the balance */
    TL_ITEMIZATION_OTHER_DAY   /* the ledger has another day for that charge-off or judgment */
};

struct tl_itemization {
    enum tl_itemization_state state;
    uint8_t by; /* enum tl_itemised */
    int32_t on;
    bool from_opening; /* the sums are those of the debt's whole life */
    struct tl_sums sums;
};

/* The sums since the debt was made.  Later purchases count in the first one. */
struct tl_sums tl_sums_of(const struct tl_case *c, int32_t closed_on);
/* tl_itemize keeps to the date of the collector's validation notice.  Before that it takes the
 * stated itemization (optional), or else a date from the ledger. */
struct tl_itemization tl_itemize(struct tl_casebook *book, const struct tl_case *c,
                                 const struct tl_stated_itemization *stated);
/* Whether the debt was charged off.  If so, *out is its itemization since that day, where known.  A
 * `bought` debt needs the original creditor's charge-off, and not the one on its arrival. */
bool tl_itemize_charge_off(struct tl_itemization *out, struct tl_casebook *book,
                           const struct tl_case *c, const struct tl_stated_itemization *stated,
                           bool bought);
/* Why it is not known. */
const char *tl_itemization_lack(enum tl_itemization_state state);
/* The vault has some part, or says that the opening balance is not known. */
bool tl_itemization_is_stated(const struct tl_stated_itemization *stated);
/* Reads an amount as a creditor writes it; an empty text is zero. */
TL_MUST_USE bool tl_stated_amount(const char *text, uint16_t currency, int64_t *out);

#endif

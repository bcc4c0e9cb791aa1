/* debts.h -- a member's debts as matching sees them, and how they are found.
 *
 * Add the debts, give them their names, and call tl_bank_debts_index.  No I/O: selection.h fills it
 * with those that an operation needs.  One thread. */
#ifndef TL_BANK_DEBTS_H
#define TL_BANK_DEBTS_H

#include "index.h"

#include "workspace/same_payment.h"
#include "workspace/taken_credit.h"

#include "tl/entry.h"

#define TL_NO_DEBT UINT32_MAX
#define TL_FALLS   8u /* as many as a case keeps rows */
/* A shorter name is in too many texts by chance. */
#define TL_NAME_MIN 4u

struct tl_bank_debt {
    struct tl_id id;
    const char *number;   /* or "" */
    const char *customer; /* or "" */
    const char *parent;   /* of a job, or of a parent itself: the parent's number; or NULL */
    const char *name;     /* as the vault has it; or "" */
    const char *place;    /* tells namesakes apart who have no customer number */
    const char *called;   /* the name's key; or "" */
    const char *client;   /* the name of the hosted client that owns it; or NULL */
    uint32_t party;
    uint32_t owner;
    uint32_t currency;
    int32_t opened_on;
    int32_t due_on;
    int32_t known_on;  /* of the list or take-over whose balance opened it; or none */
    int32_t listed_on; /* of the last list that changed it; or none */
    int32_t fell_on;   /* of the last decrease, however old; or none */
    int64_t vault_leaf;
    int64_t name_leaf; /* after which the vault had `name`; or 0 */
    int64_t billed_minor;
    int64_t open_minor;     /* what pays it off; 0 if it has ended */
    int64_t past_due_minor; /* or 0 */
    int64_t lost_minor;     /* written off, so that only money which names it pays it */
    int64_t own_minor;      /* fees and interest that the creditor's lists lack */
    int64_t part_minor;     /* the next installment; or 0 */
    int64_t credit_minor;   /* what was paid or credited beyond the debt */
    int64_t netted_minor;   /* of that, what receipts have taken off their invoices */
    int64_t back_minor; /* returned payments that no list shows: they may have been paid again */
    /* What the last lists took off without explanation: a payment may have come first. */
    struct {
        int32_t on;
        bool gone; /* that list closed the debt */
        int64_t minor;
    } fall[TL_FALLS];
    /* What the last list that changed it has moved to another row: credit that was applied, or a
     * payment that was booked there. */
    struct {
        int32_t on;
        int32_t since_on; /* of the decrease that it may be, which no payment explains; or 0 */
        int64_t minor;
    } used;
    struct tl_taken_credit taken;
    bool has_had_credit; /* and so is among the `credits` */
    bool is_credit;      /* a credit memo or an unapplied payment, and no invoice */
    bool rose;           /* lists have taken back all of its decreases */
    bool is_void;
    bool taken_over;
    bool listed;
    bool poses; /* its number begins with another creditor's name and a colon */
    bool in_plan;
    bool consumer;
    bool disputed; /* or `moving`: only money that names it pays it */
    bool moving;   /* the list or the books have it under another customer */
    bool changed;  /* since its keys were stored */
    bool former;   /* it has left this agency: only its id, number and currency are known */
};

/* One customer of one creditor, with its jobs: its debts are a span of `by_party`, the live ones
 * first, and those oldest first. */
struct tl_bank_party {
    uint32_t first;
    uint32_t live;
    uint32_t count;
    bool anonymous; /* a single debt without a customer number or name */
};

struct tl_bank_amount {
    int64_t minor;
    uint32_t currency;
    uint32_t debt;
};

/* The first character of a key says what it is. */
#define TL_KEY_NUMBER    "N" /* an account number, whole */
#define TL_KEY_SHORT     "S" /* without its prefix or leading zeros */
#define TL_KEY_MASKED    "M" /* the end that messages show of a long one */
#define TL_KEY_PREFIX    "P" /* letters that account numbers begin with */
#define TL_KEY_MEMO      "K" /* the last digits of a credit memo */
#define TL_KEY_REFERENCE "R"
#define TL_KEY_NAME      "C"
#define TL_KEY_PAYER     "A" /* a name that a person confirmed */
#define TL_KEY_ACCOUNT   "B" /* a bank account that a person confirmed */
#define TL_KEYS_OF_PARTY TL_KEY_NAME TL_KEY_PAYER TL_KEY_ACCOUNT

struct tl_bank_debts {
    struct tl_bank_debt *debt; /* by id */
    size_t count;
    size_t cap;
    uint32_t *by_party;
    struct tl_bank_party *party;
    struct tl_bank_amount *amount;
    size_t amounts;
    uint32_t *credit; /* the debts that money out may refund */
    size_t credits;
    size_t credit_cap;
    struct tl_bank_index index;
    struct tl_texts *pool;
    /* Of the member's lists of open items; none without lists. */
    int32_t first_list_on;
    int32_t last_list_on;
    int32_t complete_on; /* they show all money up to this day */
    int32_t shown_days;  /* within which one has shown any payment: their lag and longest pause */
};

struct tl_bank_debt *tl_bank_debt_add(struct tl_bank_debts *d, const struct tl_id *id);
void tl_bank_debts_sort(struct tl_bank_debts *d);
/* After tl_bank_debts_sort; or TL_NO_DEBT. */
uint32_t tl_bank_debt_find(const struct tl_bank_debts *d, const struct tl_id *id);
/* Before tl_bank_debts_index.  `kind` is TL_KEY_PAYER or TL_KEY_ACCOUNT. */
void tl_bank_debt_alias(struct tl_bank_debts *d, uint32_t debt, const char *kind, const char *text);
/* Adds one debt's own keys to the index, unsorted, and sets `called`. */
void tl_bank_debt_keys(struct tl_bank_debts *d, uint32_t debt);
void tl_bank_debts_index(struct tl_bank_debts *d);
void tl_bank_debts_free(struct tl_bank_debts *d);

/* Something is owed, or a list has lowered it without explanation. */
bool tl_bank_debt_is_live(const struct tl_bank_debt *debt);
/* A list or the books have it as a payment that is not applied. */
bool tl_bank_debt_is_unapplied(const struct tl_bank_debt *debt);
/* The books list the money for a written-off invoice as such a payment, and one has this amount. */
bool tl_bank_debt_may_be_recovery(const struct tl_bank_debts *d, uint32_t place, int64_t minor);
/* It is `old` under a new number: it has the same customer, date and amount, and `old` is void or
 * has left the list that brought this one. */
bool tl_bank_debt_replaces(const struct tl_bank_debt *debt, const struct tl_bank_debt *old);
/* The decrease at `place`, and the sum of all, that a payment of that day would explain. */
int64_t tl_bank_debt_fall_at(const struct tl_bank_debt *debt, size_t place, int32_t on);
int64_t tl_bank_debt_fall(const struct tl_bank_debt *debt, int32_t on);
/* tl_bank_debt_pay counts a payment that is about to be posted; below zero, its reversal. */
void tl_bank_debt_pay(struct tl_bank_debts *d, uint32_t place, int64_t minor, int32_t on);
/* The debts that had this amount open, or as a decrease, when they were indexed. */
struct tl_places tl_bank_debts_of_amount(const struct tl_bank_debts *d, uint32_t currency,
                                         int64_t minor);
/* The customer's debt from which a list moved as much as it took off `debt` at `place`; or NULL. */
const struct tl_bank_debt *tl_bank_fall_source(const struct tl_bank_debts *d,
                                               const struct tl_bank_debt *debt, size_t place);
static inline struct tl_bank_debt *tl_bank_party_debt(const struct tl_bank_debts *d, uint32_t party,
                                                      size_t place)
{
    return &d->debt[d->by_party[d->party[party].first + place]];
}
/* A consumer's debt without a customer number: a relative's may have the same name and address. */
static inline bool tl_bank_debt_is_known_by_name(const struct tl_bank_debt *debt)
{
    return debt->consumer && debt->customer[0] == '\0';
}
static inline bool tl_bank_lists_cover(const struct tl_bank_debts *d, int32_t on)
{
    return d->complete_on != TL_DATE_NONE && on <= d->complete_on;
}

#endif

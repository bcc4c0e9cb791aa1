/* items.h -- bank entries with what became of them, and the matching that decides it (ADR 47).
 *
 * Matching works in memory: register.h reads and writes the items, and post.h sends what is
 * intended.  An item keeps its address.  One thread. */
#ifndef TL_BANK_ITEMS_H
#define TL_BANK_ITEMS_H

#include "clues.h"

#include "records/register_markers.h"

#define TL_ITEM_ID      20u
#define TL_ITEM_SHOWN   8 /* characters of an id that people see */
#define TL_ITEM_PAYMENT 40u
#define TL_ITEM_PREFIX  "bank1-" /* of a payment's name, with the version of the identity */
#define TL_CANDIDATES   3u
/* How long after a payment a return is matched to it. */
#define TL_RETURN_DAYS 120

enum tl_item_state {
    TL_ITEM_WAITING,
    TL_ITEM_POSTING, /* intended; the ledger may have it */
    TL_ITEM_POSTED,
    TL_ITEM_UNDOING,  /* its undo is intended */
    TL_ITEM_RECORDED, /* the ledger has the money from elsewhere */
    TL_ITEM_ASIDE,
    /* The register has none of these two. */
    TL_ITEM_OUT,    /* the member's own spending */
    TL_ITEM_FOREIGN /* a payment on the ledger that no bank entry has claimed */
};

struct tl_share {
    struct tl_id id;
    uint32_t debt; /* or TL_NO_DEBT */
    int64_t minor;
    const char *payment; /* its name on the ledger; "" until it has one */
};

/* One way to book an item. */
struct tl_choice {
    struct tl_share *share;
    size_t count;
    const char *reason; /* has no personal data */
    const char *other;  /* the entry that it is the return or a repeat of; or "" */
    bool named;         /* the bank's text names the customer or the debt */
    int32_t listed_on;  /* it is the money that the list of this day has shown; or 0 */
    /* Of a credit.  The shares are gross, and this much of them never arrived.  It is in the
     * shares' currency.  tl_item_post fills in the fee that the line states. */
    int64_t fee_minor;
    uint32_t currency; /* of the shares, if a person has converted the credit; else 0 */
    bool by_chance;    /* among so many sets of invoices, some other amount would fit too */
    /* What the payer has taken off invoices for credit memos, and below zero off each memo. */
    struct tl_share *netted;
    size_t nets;
};

struct tl_bank_item {
    char id[TL_ITEM_ID + 1u];
    struct tl_bank_line line;
    const struct tl_bank_line *advised; /* the same with what its advice says; or NULL */
    bool rival_advice;                  /* it is not certain which advice is its own */
    const char *account;
    const char *format;
    int64_t place; /* in its file */
    enum tl_item_state state;
    struct tl_choice chosen; /* its reason also says why it waits or is set aside */
    struct tl_choice candidate[TL_CANDIDATES];
    size_t candidates;
    uint32_t attempt;                 /* undos so far */
    size_t denials;                   /* of its entries, by the contract */
    bool manual;                      /* only a person may decide it */
    const char *decided_by;           /* that person's key; or "" */
    bool reversed;                    /* on the ledger, or about to be */
    struct tl_bank_item *returned_by; /* the item that `chosen.other` names, if it is here */
    bool stored;                      /* the register had it, in this state: */
    enum tl_item_state was;
    bool seen;          /* a file of this run has it */
    bool in_file;       /* the file at hand has it */
    bool reposted;      /* the ledger had lost it, and this run posts it again */
    bool echoed;        /* it is a report's, and a statement of this run has it too */
    bool names_invoice; /* in this run, its debts were not chosen just by their age */
    bool released;      /* it has lost the payments that it had to another entry */
    /* In this run, it has named these for a payment that went to the oldest invoices. */
    struct tl_id *invoice;
    size_t invoices;
    bool dirty; /* to be written */
};

struct tl_bank_items {
    struct tl_bank_debts debts;
    struct tl_bank_item **item;
    size_t count;
    size_t cap;
    const char **rule; /* words of standing rules */
    size_t rule_count;
    int32_t today;
    int32_t first_on; /* of the register */
    /* Made by tl_items_index. */
    struct tl_bank_item **credit; /* by currency, gross amount and day */
    size_t credits;
    struct tl_seen_payments *seen; /* private.h; NULL at first */
    /* Of private.h; NULL at first. */
    struct tl_inflows *inflows;
    struct tl_refund *refunds;
};

/* ---- items.c ---- */

extern const char *const tl_item_state_names[TL_ITEM_OUT];
/* A waiting item with empty texts. */
struct tl_bank_item *tl_item_add(struct tl_bank_items *all);
void tl_items_free(struct tl_bank_items *all);
/* Finds each share's debt, and orders the items by day, money in first. */
void tl_items_index(struct tl_bank_items *all);
/* The credits of a gross amount between two days. */
struct tl_places tl_items_credits(const struct tl_bank_items *all, const struct tl_bank_line *line,
                                  int64_t minor, int32_t from, int32_t to);
/* The name of its payments on the ledger. */
const char *tl_item_payment(struct tl_bank_items *all, const struct tl_bank_item *item);
/* The credit has posted this share.  A deposit's other shares are payments that it only confirms.
 */
bool tl_item_owns(const struct tl_bank_item *item, const struct tl_share *share);
/* The date of a credit's payments.  A list shows only what is dated up to its own day. */
int32_t tl_item_paid_on(const struct tl_bank_item *item);
/* It is a credit that was posted to the party, and has not been reversed. */
bool tl_item_stands_for(const struct tl_bank_items *all, const struct tl_bank_item *item,
                        uint32_t party);
/* No person and no word of the bank's ties the credit to the debt that it was posted to. */
bool tl_item_is_by_amount(const struct tl_bank_item *item);
/* A choice with room for `shares`, and none yet. */
struct tl_choice tl_choice_new(struct tl_bank_items *all, size_t shares, const char *reason,
                               bool named);
/* It adds to the debt's share if it has one, and ignores 0. */
void tl_choice_give(struct tl_choice *choice, const struct tl_bank_items *all,
                    const struct tl_bank_debt *debt, int64_t minor);
/* `name` is that of its payment, perhaps after its invoice or customer and a colon. */
bool tl_share_is_called(const struct tl_bank_items *all, const struct tl_share *share,
                        const char *name);
bool tl_choice_same(const struct tl_choice *a, const struct tl_choice *b);
int64_t tl_choice_sum(const struct tl_choice *choice);
/* What it gives to one debt. */
int64_t tl_choice_share(const struct tl_choice *choice, uint32_t debt);
/* The line that says what the item pays. */
static inline const struct tl_bank_line *tl_item_line(const struct tl_bank_item *item)
{
    return item->advised != NULL ? item->advised : &item->line;
}
void tl_item_suggest(struct tl_bank_item *item, struct tl_choice choice);
void tl_item_end(struct tl_bank_item *item, enum tl_item_state state, const char *reason);
/* tl_item_post intends a credit's payments, and counts them on the debts. */
void tl_item_post(struct tl_bank_items *all, struct tl_bank_item *item, struct tl_choice choice);

/* ---- fit.c ---- */

/* Debts of one customer, and an amount that was paid on a day. */
struct tl_fit {
    struct tl_bank_items *all;
    struct tl_bank_debt **debt; /* oldest first */
    size_t count;
    int64_t minor;
    int32_t on;
    const char *reason; /* of the choices */
    bool discounts;     /* tl_fit_sets also tries each debt less a discount */
};
/* What is open, and what lists have taken off since the day. */
int64_t tl_fit_whole(const struct tl_bank_debt *debt, int32_t on);
/* The same without the fees and interest that the creditor's books lack. */
int64_t tl_fit_billed(const struct tl_bank_debt *debt, int32_t on);
/* It is 1% or 2% less, rounded either way, and no round sum. */
bool tl_fit_is_discounted(int64_t billed, int64_t paid);
/* True: the amount is what all of the debts ask for, in one way or another. */
bool tl_fit_all(const struct tl_fit *fit, struct tl_choice *out);
/* Finds debts or sets of debts that ask for the amount.  Returns how many, up to TL_CANDIDATES. */
size_t tl_fit_sets(const struct tl_fit *fit, struct tl_choice out[TL_CANDIDATES]);
/* Any amount: `first` if not NULL, installments, then the oldest undisputed debts. */
struct tl_choice tl_fit_spread(const struct tl_fit *fit, const struct tl_bank_debt *first);

/* ---- stated.c ---- */

extern const char tl_number_unconfirmed[];
/* The fit's debts are those that the clues name.  Gives why the stated amounts cannot post, or
 * NULL. */
const char *tl_stated_choice(struct tl_fit fit, const struct tl_clues *clues, bool confirmed,
                             struct tl_choice *out);
/* True: the amount is that of the invoices, in the order given, less the credit memos among them.
 */
bool tl_stated_net(const struct tl_fit *fit, struct tl_choice *out);

/* ---- listed.c ---- */

enum tl_listed {
    TL_LISTED_NOWHERE,
    TL_LISTED_PERHAPS, /* within another amount, or a later list fits in another way */
    TL_LISTED_EXACTLY,
    TL_LISTED_EITHER /* a later list has the same decrease, so the balance stays in any case */
};
/* Looks for the oldest decrease that may be this credit, and that `choice` would not explain.
 * `out` is the choice that explains it, and so leaves the balance as it is. */
enum tl_listed tl_listed_find(struct tl_bank_items *all, const struct tl_bank_item *item,
                              const struct tl_choice *choice, struct tl_choice *out);
/* The same when a person says that a list has shown it: any decrease that can hold it will do. */
bool tl_listed_find_told(struct tl_bank_items *all, const struct tl_bank_item *item,
                         const struct tl_choice *choice, struct tl_choice *out);
/* A payment of that day would be taken for a decrease that a list has moved there from another
 * debt, and would not lower the balance.  Gives that debt, or NULL. */
const struct tl_bank_debt *tl_listed_absorber(const struct tl_bank_debts *d,
                                              const struct tl_share *share, int32_t on);
/* tl_listed_offer makes such a choice the first candidate. */
void tl_listed_offer(struct tl_bank_item *item, struct tl_choice listed);
/* The first such candidate, or NULL. */
const struct tl_choice *tl_listed_offered(const struct tl_bank_item *item);
/* Intends the undo of each credit that would have waited if this list had come before it. */
size_t tl_listed_recall(struct tl_bank_items *all, int32_t list_on);

/* ---- ladder.c, seen.c, returns.c ---- */

void tl_ladder_climb(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_clues *clues);

/* ---- match.c ---- */

/* After tl_items_index, it tries every waiting item, oldest first. */
void tl_items_match(struct tl_bank_items *all);
/* Sets the flag of each debt whose customer must not be reminded. */
void tl_items_pauses(const struct tl_bank_items *all, bool *paused);

#endif

/* list_reading.h -- works out what one payer's lists show of what the ledger has (ADR 198).
 *
 * The input is the rows as the lists stated them, and the ledger's movements, each with the window
 * in which the books enter it.  The result has an estimate for each account, and says how far the
 * truth can be from it.  Amounts decide only the estimate.  A doubt ends with its window, an id or
 * a person's answer.
 *
 * Amounts are net: below zero for credit and for payments.  Pure: it reads none of its earlier
 * results, so the order in which things were recorded does not matter. */
#ifndef TL_WORKSPACE_LIST_READING_H
#define TL_WORKSPACE_LIST_READING_H

#include <stddef.h>
#include <stdint.h>

#define TL_READING_NEVER   INT32_MAX
#define TL_READING_NOWHERE SIZE_MAX

struct tl_bounds {
    int64_t least_minor;
    int64_t likely_minor;
    int64_t most_minor;
};

/* What only staff can say, and what a yes means.  These numbers are stored. */
enum tl_books_ask {
    TL_ASK_PAYMENT,    /* the books have not fallen by a payment; yes: they have it all the same */
    TL_ASK_RETURN,     /* the same for a returned payment or a refund */
    TL_ASK_ENDED,      /* the books have raised a debt that has ended here; any answer ends it */
    TL_ASK_COMMISSION, /* a habit; yes: an invoice is credited with all that an agency collected */
    TL_ASK_INCOME,     /* a habit; yes: a recovery or a late fee of ours is booked as income */
    TL_ASK_RECOVERY,   /* an unapplied payment equals a write-off; yes: it pays that debt */
    TL_ASK_COPY,       /* connected books have a payment that equals one of ours; yes: it is ours */
    TL_ASKS
};

static inline bool tl_ask_is_habit(enum tl_books_ask kind)
{
    return kind == TL_ASK_COMMISSION || kind == TL_ASK_INCOME;
}

enum tl_habit { TL_HABIT_UNKNOWN, TL_HABIT_YES, TL_HABIT_NO };

/* An invoice, or a row of credit.  Set the first group of fields, and zero the rest. */
struct tl_reading_account {
    int64_t billed_minor;
    int32_t opened_on;
    bool is_credit;
    bool is_memo;
    bool ended; /* lists no longer change it */
    bool keeps; /* what the books leave unapplied stays on it, and not on that row */
    bool voided;
    int64_t left_minor; /* the credit that the void has left on it */
    int64_t copy_minor; /* of a payment in the books that is left out, since it may be a copy */
    int32_t copy_on;
    bool is_placed; /* staff or the bank have put a payment on this credit */

    int64_t books_minor;  /* its last row */
    int64_t figure_minor; /* the estimate, without the ledger's own charges and reductions */
    /* What the estimate adds to the row, because credit that the books have in one row belongs to
     * another account, or is income. */
    int64_t shift_minor;
    int64_t kept_minor;   /* of the row: commission that an agency has kept; below zero */
    int64_t lapsed_minor; /* entries that no list has shown, and that no longer count */
    int64_t income_minor; /* that was paid on it, and that the books list as credit */
    int64_t down_minor;   /* how much less may be owed, as far as a reminder must allow for it */
    int64_t up_minor;
    int32_t doubt_on; /* of the oldest movement in down_minor; or TL_READING_NEVER */
    size_t booked_on; /* the account on which the last list has one of its movements; or nowhere */
    bool moved;       /* the books have its money on another row, and nothing on its own */
    bool special;     /* its own rows and movements would give another estimate */
    struct {
        int64_t minor; /* 0: nothing is asked */
        int32_t on;
    } ask[TL_ASKS];
};

struct tl_reading_row {
    size_t account;
    int32_t on;
    int64_t open_minor;
    int64_t recorded; /* when, on any scale that the movements share */
    bool explained;   /* the list says that it fell by a write-off or a void */
};

enum tl_move_kind {
    TL_MOVE_CASH,      /* a payment, its return, or a refund */
    TL_MOVE_ENTRY,     /* a credit note, a charge or applied credit; it lapses with its window */
    TL_MOVE_LOSS,      /* a write-off, which stands for as long as the books have the invoice */
    TL_MOVE_REDUCTION, /* a dispute, void or settlement, which the books may never have */
    TL_MOVE_CHARGE,    /* our own fees and interest, likewise */
    TL_MOVE_RECOVERY   /* the rise that lets a payment pay what was written off */
};

struct tl_reading_move {
    size_t account;
    enum tl_move_kind kind;
    int64_t minor;
    int64_t commission_minor; /* the part of `minor` that an agency keeps */
    uint64_t name;            /* a payment and its return have the same; or 0 */
    int32_t on;
    int32_t from_on;  /* no earlier list has it */
    int32_t until_on; /* every list from this day on should */
    int32_t shown_by; /* an id or a person says that the list of this day has it; or never */
    /* A list from this day on may have it before its window, if that list was recorded after it and
     * closes the invoice.  With `typed`, it is enough that a row falls by just its amount. */
    int32_t early_on;
    int64_t recorded;
    bool typed;
    bool applied;  /* it is one side of credit that staff have applied to an invoice */
    bool certain;  /* ids tell whether the books have it */
    bool lacks_id; /* and they have not given its id */
    bool new_id;   /* this poll is the first to have its id */
    bool patient;  /* it is known to be late, so nobody is asked */

    /* The result. */
    int32_t shown_on; /* or never */
    bool in_doubt;
    bool missing; /* its window has ended, and the books have not moved by it */
};

struct tl_reading {
    struct tl_reading_account *account;
    size_t accounts;
    struct tl_reading_row *row; /* by day; one for each account and day at most */
    size_t rows;
    struct tl_reading_move *move; /* by account, and then by day */
    size_t moves;
    int32_t list_on;   /* of the newest list, in which the rows still stand */
    bool with_credits; /* the lists have rows for credit */
    enum tl_habit commission;
    enum tl_habit income;

    /* The result: how much less or more the payer may owe in all. */
    int64_t down_minor;
    int64_t up_minor;
    int32_t doubt_on;
};

void tl_reading_work_out(struct tl_reading *reading);

#endif

/* charge_notices.h -- the card charges that a debt collector must announce first
 * (12 CFR 1006.22(c)(1)).
 *
 * The sender and the portal ask the same question here, so a charge is made only in the days that
 * its notice allows.  Failures stay in `d`. */
#ifndef TL_WORK_CHARGE_NOTICES_H
#define TL_WORK_CHARGE_NOTICES_H

#include "autopay/store.h"

#include "tl/hash.h"

/* Days after its first possible day on which an installment is still charged. */
#define TL_CHARGE_LATE_DAYS 3

enum tl_charge_state {
    TL_CHARGE_EARLY,       /* its notice is not due yet */
    TL_CHARGE_UNANNOUNCED, /* its notice is to be sent now */
    TL_CHARGE_ANNOUNCED,   /* it may be charged from `from_on` through `until_on` */
    TL_CHARGE_LAPSED       /* it is too late for the charge */
};

struct tl_noticed_charge {
    enum tl_charge_state state;
    int32_t due_on;
    int64_t minor;       /* the most that it takes */
    int64_t own_minor;   /* this debt's usual part of that */
    int32_t from_on;     /* without a notice: if that went out today */
    int32_t until_on;    /* only with a notice */
    struct tl_hash step; /* of the notice */
};

struct tl_noticed_charges {
    struct tl_noticed_charge *item; /* tl_mem_free */
    size_t count;
    size_t cap;
    uint8_t debtor;       /* the cardholder */
    int64_t authority;    /* the leaf of the authorization */
    uint32_t other_debts; /* that the same charges pay */
    bool untold;          /* another of them has the notices */
    bool held;            /* by a hold or a dispute, so nothing is announced or charged */
};

/* The debt's unpaid installments that need a notice, as of d->today. */
struct tl_noticed_charges tl_noticed_charges_of(struct tl_debit_session *d,
                                                const struct tl_id *case_id);
/* NULL: that installment needs none. */
const struct tl_noticed_charge *tl_noticed_charge_on(const struct tl_noticed_charges *all,
                                                     int32_t due_on);

/* Tells the ledger which charges wait past their due date: those of one debt, or of all if `only`
 * is NULL.  A failure is only a warning.  Not in a transaction. */
void tl_late_charges_tell(struct tl_workspace *ws, const struct tl_id *only);

#endif

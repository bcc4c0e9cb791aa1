/* forecast.h -- the next debits of every case that authorized this member, and what each waits for.
 *
 * A plan for several debts has one debit for each installment.  The visitor gets each debt's part.
 *
 * The export of letters and the writer of files ask the same question here, so a notice names the
 * amount and day that the debit will have.  It asks for no permission, and reads the vault only
 * where one of several debtors is bankrupt or has died. */
#ifndef TL_AUTOPAY_FORECAST_H
#define TL_AUTOPAY_FORECAST_H

#include "authorization.h"
#include "originator.h"
#include "store.h"

enum tl_next_debit_state {
    TL_NEXT_DEBIT_READY,  /* for today's file; at most one of each case */
    TL_NEXT_DEBIT_LATER,  /* nothing is to be done yet */
    TL_NEXT_DEBIT_NOTICE, /* its notice is to be sent now */
    TL_NEXT_DEBIT_WAITS,  /* it is due, and `reason` says why it cannot go */
    TL_NEXT_DEBIT_PRENOTE /* for today's file; it takes no money */
};

struct tl_next_debit {
    enum tl_next_debit_state state;
    const char *reason;    /* static text */
    struct tl_debit debit; /* case, scheme, authority, due_on, retry, amount and days */
    size_t earlier;        /* how many debits the case had in the records */
    bool delayed;          /* past its due date, by its notice */
    /* The parts that make one debit with this one, itself included; they have the same state.
     * debit.whole_minor is their sum. */
    const struct tl_debit *part;
    size_t parts;
    int32_t used_on; /* the settlement day of the last of them, or TL_DATE_NONE */
};

/* The arguments live until the visitor returns.  Failures stay in `d`. */
struct tl_next_debit_visitor {
    void (*visit)(void *host, const struct tl_debit_case *debt, const struct tl_next_debit *coming);
    void *host;
};
void tl_debits_forecast(struct tl_debit_session *d, const struct tl_next_debit_visitor *visitor);
/* The same for `only`, unless that is NULL.  `*in_doubt` keeps what one debt after another would
 * read again: begin with NULL, and free it. */
void tl_debits_forecast_of(struct tl_debit_session *d, const struct tl_id *only,
                           struct tl_json **in_doubt, const struct tl_next_debit_visitor *visitor);

/* The first day on which a debit may settle after a prenote that settles on that day.  Nacha's
 * rules let its file leave on the third banking day after. */
int32_t tl_debit_checked_on(const struct tl_originator *o, int32_t prenote_on);
/* The day of the second try, if an installment's debit comes back for insufficient funds. */
int32_t tl_debit_retry_on(const struct tl_originator *o, int32_t due_on);

#endif

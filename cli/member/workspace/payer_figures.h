/* payer_figures.h -- what is owed, as every page, report and file shows it (ADR 195).
 *
 * Each case has figures, in which its payer's credit counts as position.h has applied it.  They add
 * up, so those of a job, a payer or the whole member are sums over cases of one currency.  Nothing
 * else may compute a total of what customers owe.
 *
 * Failures stay in the handles of the two databases.  One thread. */
#ifndef TL_WORKSPACE_PAYER_FIGURES_H
#define TL_WORKSPACE_PAYER_FIGURES_H

#include "position.h"

#include "reporting/receivables.h"

#include "tl/result.h"

/* All zero is the sum of no cases.  The balance is `owed_minor` less `credit_minor`. */
struct tl_payer_figures {
    uint16_t currency;
    int64_t open;           /* cases with a balance above zero */
    int64_t invoices_minor; /* their balances, before credit */
    int64_t balance_minor;
    int64_t credit_minor; /* that is left after it has covered the payer's invoices */
    int64_t owed_minor;   /* that no credit covers; it is the sum of the next three */
    int64_t past_due_minor;
    int64_t disputed_minor;
    int64_t not_due_minor; /* with the balances that were given up as uncollectible */
    int64_t pending_minor; /* of `owed_minor`, what may be paid already, and is not asked for */
    /* Of the oldest debt in `past_due_minor`, if that is above zero.  Otherwise they are 0. */
    int32_t due_on;
    int32_t days_past_due;
};
void tl_figures_add(struct tl_payer_figures *sum, const struct tl_payer_figures *more);
/* `days_past_due` counts to tl_receivables_day.  This counts to a later day, for a page that shows
 * today while days wait to be closed. */
int32_t tl_figures_days_late(const struct tl_payer_figures *figures, int32_t day);

/* Of the payer of that case, with its jobs, for the case's owner and currency. */
struct tl_payer_figures tl_figures(struct tl_positions *all, const struct tl_id *case_id);
/* Of one case, which was read without a day. */
struct tl_payer_figures tl_figures_of_case(struct tl_positions *all,
                                           const struct tl_receivable *item);

/* tl_figures_each is tl_receivables_each for a query without a day, and adds each case's figures.
 * It makes one pass, and reads only the payers that have credit a second time.  `records` may be
 * NULL, and each customer number is a payer then. */
typedef bool tl_figures_visit(void *host, const struct tl_receivable *item,
                              const struct tl_payer_figures *figures);
void tl_figures_each(struct tl_casebook *book, struct tl_records *records,
                     const struct tl_receivables_query *query, tl_figures_visit *visit, void *host);

/* Sets `currency`, `open`, `net_minor`, `past_due_minor`, `disputed_minor` and the columns below.
 */
void tl_figures_set(struct tl_json *row, const struct tl_payer_figures *figures);
#define TL_FIGURES_COLUMNS                                                                         \
    TL_COLUMN("net_owed_minor", "owed after credit", MONEY, .in = TL_IN_DATA),                     \
        TL_COLUMN("not_due_minor", "not due", MONEY, .in = TL_IN_DATA),                            \
        TL_COLUMN("pending_minor", "may be paid", MONEY, .in = TL_IN_DATA),                        \
        TL_COLUMN("credit_left_minor", "credit left", MONEY, .in = TL_IN_DATA)

/* The day of the latest contact about the debt, or of the latest message that names it and did not
 * come back.  TL_DATE_NONE: there was none.  `records` may be NULL. */
int32_t tl_last_contact(struct tl_casebook *book, struct tl_records *records, const char *case_id);

#endif

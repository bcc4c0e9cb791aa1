/* report.h -- what a portfolio did.
 *
 * Each report is a row in a table: name, what it says, columns, and what the book is asked for it
 * (figures.sql).  What no book has is worked out from an audited ledger: the accounts
 * (balances.h), and what stood at the end of two days, for which the history is played (shadow.h).
 * All figures are whole numbers: amounts in minor units of the row's currency, rates in basis
 * points cut towards zero.  Reports of the same height say the same on every machine. */
#ifndef TL_REPORT_H
#define TL_REPORT_H

#include "balances.h"
#include "base/sheet.h"
#include "call/out.h"

/* The state of a debt on a day: late by so many days, or over. */
enum tl_band {
    TL_BAND_CURRENT,
    TL_BAND_1,
    TL_BAND_30,
    TL_BAND_60,
    TL_BAND_90,
    TL_BAND_120,
    TL_BAND_150,
    TL_BAND_180,
    TL_BAND_CHARGED_OFF,
    TL_BAND_PAID,
    TL_BAND_SETTLED,
    TL_BAND_ENDED
};
#define TL_BANDS 12u
extern const char *const tl_band_words[TL_BANDS];
enum tl_band tl_band_of(const struct tl_case *c, int32_t on);

struct tl_report_call {
    const struct tl_args *args;
    const struct tl_balances *balances;
    const char *by;      /* what to count by, or NULL */
    int64_t within_days; /* timers */
    bool has_since;
    int32_t since;
    bool has_until;
    int32_t until;
    struct tl_json *rows; /* out */
};

/* What a book is asked for a report; what the answer's columns are called is what the report's
 * fields are. */
struct tl_question {
    const char *by;  /* what --by says; NULL: nothing, and the list may end with it */
    const char *sql; /* NULL: the list ends */
    bool within;     /* it has one `?`: the last day of --within */
};

struct tl_report {
    const char *name;
    const char *summary;
    const struct tl_column *columns;
    const struct tl_question *questions; /* a list; NULL: the book does not know */
    /* Who works it out from the ledger; says why on failure.  With `questions` too, whoever may not
     * read the whole ledger gets what the book has. */
    enum tl_status (*make)(struct tl_report_call *call);
};
extern const struct tl_report tl_report_ageing;
extern const struct tl_report tl_report_roll_rates;
extern const struct tl_report tl_report_cure;
extern const struct tl_report tl_report_vintage;
extern const struct tl_report tl_report_promises;
extern const struct tl_report tl_report_disputes;
extern const struct tl_report tl_report_violations;
extern const struct tl_report tl_report_timers;
extern const struct tl_report tl_report_held;
extern const struct tl_report tl_report_productivity;
extern const struct tl_report tl_report_collection_time;
extern const struct tl_report tl_report_trial_balance;
extern const struct tl_report tl_report_remittances;

/* tl_report_ask prints what the book answers; says why on failure. */
struct tl_casebook;
TL_MUST_USE enum tl_status tl_report_ask(const struct tl_report_call *call,
                                         const struct tl_report *report, const struct tl_out *out,
                                         struct tl_casebook *book);

/* tl_report_rows adds a row for each of the sheet's: its words and sums under
 * these names, NULL: left out.  The sheet is sorted by it. */
struct tl_report_names {
    const char *word[TL_SHEET_WORDS];
    const char *sum[TL_SHEET_SUMS];
};
void tl_report_rows(struct tl_json *rows, struct tl_sheet *sheet,
                    const struct tl_report_names *names);
void tl_report_date(struct tl_json *row, const char *key, int32_t on);

#endif

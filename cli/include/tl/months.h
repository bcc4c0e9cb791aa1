/* tl/months.h -- what a member's accounting needs at month end: closed months, and files of
 * payments to import.  The reports `payments` and `roll-forward` are in tl/reports.h.
 *
 * Closing is the member's own matter, and is kept in its records.  tl/workspace.h has the rules for
 * errors, ownership and threads. */
#ifndef TL_MONTHS_H
#define TL_MONTHS_H

#include "tl/record.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* The result of these three is one record, with the last closed day if there is one. */
extern const struct tl_shape tl_months_shape;
TL_MUST_USE enum tl_status tl_months_show(struct tl_workspace *ws, struct tl_sink *sink,
                                          struct tl_why *why);
/* tl_month_close closes a month, such as "2026-03", and all before it.  A repeat has no effect.
 * TL_ERR_USAGE with the field "not_over": its last business day is not closed. */
TL_MUST_USE enum tl_status tl_month_close(struct tl_workspace *ws, const char *month,
                                          struct tl_sink *sink, struct tl_why *why);
/* tl_month_reopen opens a month again, and all after it.  A repeat has no effect. */
TL_MUST_USE enum tl_status tl_month_reopen(struct tl_workspace *ws, const char *month,
                                           struct tl_sink *sink, struct tl_why *why);

enum tl_accounting { TL_ACCOUNTING_QUICKBOOKS, TL_ACCOUNTING_XERO };
extern const struct tl_names tl_accounting_words;

#define TL_PAYMENTS_PARTS_MAX 1000000
struct tl_payments_file_request {
    enum tl_accounting accounting;
    struct tl_day since;
    struct tl_day until;
    const char *currency; /* such as "USD"; needed if the period has several */
    uint32_t part;        /* from 1; needed if the lines do not fit one file */
    bool day_first;       /* 31/03/2026, not 03/31/2026 */
    /* tl_case_names_add, if the reader may see names.  NULL: the payee is the customer's number. */
    enum tl_status (*add_names)(struct tl_workspace *ws, struct tl_json *rows, const char *purpose,
                                struct tl_why *why);
};
/* tl_payments_file writes the period's money as the CSV bank statement that the accounting system
 * imports.  It writes nothing if it refuses.  TL_ERR_USAGE names the field "currency" or "part". */
TL_MUST_USE enum tl_status tl_payments_file(struct tl_workspace *ws,
                                            const struct tl_payments_file_request *request,
                                            FILE *to, struct tl_why *why);

/* The lines that a period needs in each currency.  Zero it, and add each row of its report. */
struct tl_payments_lines {
    size_t of[1000];
};
void tl_payments_lines_add(struct tl_payments_lines *lines, const struct tl_json *row);
/* tl_payments_files gives the caller an array of {currency, part, parts}, one for each file. */
struct tl_json *tl_payments_files(const struct tl_payments_lines *lines,
                                  enum tl_accounting accounting);

#endif

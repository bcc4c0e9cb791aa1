/* tl/reconcile.h -- brings the ledger into line with a list of open items
 * (docs/guides/invoices.md).
 *
 * Make a plan, show it, and apply it when the user agrees.  Threads and errors: tl/workspace.h.  A
 * plan borrows its workspace and its request until it is freed.
 *
 * Identity.  An item's case is the one with its number in its source, however that case was opened.
 * A customer is the customer number, or else the name as the list has it.  That text is the case's
 * `customer` in the member's records, and a new case's `subject` is its salted hash, as a mapping
 * would make it.  Equal texts in different sources are different customers.
 *
 * After a failure or a crash, what was recorded stays, and the same request records the rest.  Two
 * programs that apply one list at the same time record it once. */
#ifndef TL_RECONCILE_H
#define TL_RECONCILE_H

#include "tl/hash.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* What a user can overrule, as bits.  The first four stop the whole list. */
enum tl_reconcile_check {
    TL_RECONCILE_CLOSING = 1,    /* it would close a large share of the open invoices */
    TL_RECONCILE_OLDER = 2,      /* than the last list; allowed, it counts for that list's day */
    TL_RECONCILE_TOTALS = 4,     /* it disagrees with its own totals, or is cut off */
    TL_RECONCILE_DUPLICATES = 8, /* its new invoices are known in another source */
    TL_RECONCILE_PROTECTED = 16  /* changes to debts that are placed, disputed or carry charges */
};

struct tl_reconcile_request {
    const char *file;      /* CSV, also gzipped, or .xlsx; can be a pipe */
    const char *sheet;     /* of a workbook; NULL: the one with the table */
    const char *encoding;  /* of files that are not UTF-8; NULL: as remembered with the layout */
    const char *customers; /* a file of addresses; optional */
    const char *source;    /* the accounting system or entity, where a member has several */
    /* Without it: the day that the list states, or else the day the file was saved. */
    struct tl_day as_of;
    const char *answers; /* about the layout: lines of "key = value" (docs/guides/invoices.md) */
    /* Terms of new cases.  Each is remembered for the source when a plan is applied.  NULL: as
     * remembered, or else as the ledger's only policy implies. */
    const char *policy;
    const char *debt_class;   /* consumer, commercial or public */
    const char *jurisdiction; /* for customers without a state, such as US or US-NY */
    const char *currency;     /* where the file states none */
    uint32_t lag_days;        /* by which the lists may lag a payment; remembered too; at first 7 */
    unsigned allow;           /* enum tl_reconcile_check */
    /* The name of a file that is only a copy.  Nobody knows when it was saved, so a list that
     * states no day needs `as_of`. */
    const char *uploaded_as;
    /* Of the plan that the user saw (tl/uploads.h).  Apply refuses another: TL_ERR_STALE. */
    const struct tl_hash *expected;
};

#define TL_RECONCILE_CHOICES_MAX 12u
struct tl_reconcile_question {
    /* The request's field that takes the answer.  For "answers", add the line "KEY = VALUE". */
    const char *field;
    const char *key;
    const char *text;
    size_t count;
    struct {
        const char *value;
        const char *example; /* may be personal data, or "" */
    } choice[TL_RECONCILE_CHOICES_MAX];
};

struct tl_reconcile_counts {
    uint64_t changes; /* cases that apply would write to */
    uint64_t people;  /* cases whose name or address it would store */
    uint64_t blocked; /* changes that wait for TL_RECONCILE_PROTECTED */
    unsigned stops;   /* checks that stop the list and are not allowed */
};

struct tl_reconcile;

/* tl_reconcile_plan reads the list and compares it with the ledger.  It records nothing, and warns
 * of each stop.  Free *plan also after a failure.  TL_ERR_USAGE with a question: plan again with
 * the answer. */
TL_MUST_USE enum tl_status tl_reconcile_plan(struct tl_workspace *ws,
                                             const struct tl_reconcile_request *request,
                                             struct tl_reconcile **plan, struct tl_why *why);
/* NULL: there is none.  It lives as long as the plan. */
const struct tl_reconcile_question *tl_reconcile_question(const struct tl_reconcile *plan);
struct tl_reconcile_counts tl_reconcile_counts(const struct tl_reconcile *plan);
/* tl_reconcile_release lets apply change the protected debts that the plan shows. */
void tl_reconcile_release(struct tl_reconcile *plan);

/* tl_reconcile_apply records the plan as a run (tl/runs.h).  Call it at most once.  A debt that has
 * become protected since the plan is blocked.  TL_ERR_REFUSED: a stop stands.  TL_ERR_CONFLICT:
 * another list was recorded meanwhile.  The verdict TL_ERR_PARTIAL: some row was blocked or
 * denied, or cannot be recorded; the listener hears of it, and tl_reconcile_show says which. */
TL_MUST_USE enum tl_status tl_reconcile_apply(struct tl_reconcile *plan, struct tl_why *why);

/* tl_reconcile_show describes a plan, or after tl_reconcile_apply what became of it.  For each
 * currency, the `bridge` leads from the ledger's total to the list's. */
extern const struct tl_shape tl_reconcile_shape;
TL_MUST_USE enum tl_status tl_reconcile_show(const struct tl_reconcile *plan, struct tl_sink *sink,
                                             struct tl_why *why);
/* Accepts NULL. */
void tl_reconcile_free(struct tl_reconcile *plan);

#endif

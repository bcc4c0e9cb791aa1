/* tl/worklist.h -- the day's work: what is due, exports for vendors, their results, and approvals.
 *
 * docs/guides/work-lists.md describes the rules.  tl/workspace.h has those for errors, ownership
 * and threads. */
#ifndef TL_WORKLIST_H
#define TL_WORKLIST_H

#include "tl/entry_words.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* ---- what is due ---- */

#define TL_WORK_KIND(kind) (UINT32_C(1) << (kind)) /* of enum tl_action_kind, or of those below */
/* Work that no policy asks for. */
enum {
    TL_WORK_BUREAU_DISPUTE = 24,
    TL_WORK_BUREAU_UPDATE,
    TL_WORK_COMPLAINT,
    TL_WORK_NEGATIVE_NOTICE,
    TL_WORK_REPLY, /* to an automatic message */
    TL_WORK_COURT
};
/* tl_work_kind_find gives the number of a kind's word. */
TL_MUST_USE bool tl_work_kind_find(struct tl_bytes word, uint8_t *kind);

struct tl_work_filter {
    uint32_t kinds; /* TL_WORK_KIND bits; 0: all */
    bool limited;
    uint64_t limit; /* of rows, if `limited` */
};

/* A row for each item: complaints and replies, then by kind, oldest first, largest first. */
extern const struct tl_shape tl_work_shape;
TL_MUST_USE enum tl_status tl_work_list(struct tl_workspace *ws,
                                        const struct tl_work_filter *filter, struct tl_sink *sink,
                                        struct tl_why *why);

/* A row for each open debt that the member owns or holds: its next step, its reason to wait, or
 * both.  The earliest step comes first. */
extern const struct tl_shape tl_work_next_shape;
TL_MUST_USE enum tl_status tl_work_next(struct tl_workspace *ws, struct tl_sink *sink,
                                        struct tl_why *why);

/* A row for each proposal, suit or offer that waits for the member's answer.  `what` is one of
 * these in a row about a debt. */
#define TL_WAITS_SUIT      "suit"
#define TL_WAITS_OFFER     "offer of a debtor"
#define TL_WAITS_PLACEMENT "offered to you"
#define TL_WAITS_RECALL    "recall announced"
#define TL_WAITS_REPORT    "report about a person"
#define TL_WAITS_SALE      "debt for sale"
#define TL_WAITS_BUYBACK   "sale to be undone"
extern const struct tl_shape tl_approvals_shape;
TL_MUST_USE enum tl_status tl_work_approvals(struct tl_workspace *ws, struct tl_sink *sink,
                                             struct tl_why *why);

/* ---- exports ---- */

/* Texts and automated calls have no export: only tl/messages.h sends them. */
enum tl_way {
    TL_WAY_LETTERS,
    TL_WAY_CALLS,
    TL_WAY_EMAIL,
    TL_WAY_TEXTS,
    TL_WAY_VOICE,
    TL_WAY_PUSH,
    TL_WAY_CALLS_IN,
    TL_WAY_SOCIAL
};
#define TL_WAYS 3u

struct tl_export_request {
    enum tl_way way;
    struct tl_work_filter filter;
    /* Of letters: the time to pay.  0: for a demand the policy's, or 14; for an offer 30. */
    uint32_t deadline_days;
    /* Also list what was exported before and has no result, and addresses that returned mail. */
    bool again;
    /* Names the user.  The same requester, with the same key and data_dir, gets the rows of its
     * finished exports of this business day again, with a warning.  NULL: no row comes twice. */
    const char *requester;
};

/* By way.  Two sections: a row for each consumer, and the skipped items by reason. */
extern const struct tl_shape tl_export_shapes[TL_WAYS];

/* tl_export_preview shows what an export would hold now.  It claims nothing, so do not send it. */
TL_MUST_USE enum tl_status tl_export_preview(struct tl_workspace *ws,
                                             const struct tl_export_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* tl_export_prepare claims the rows in the member's records, then sends them to the sink.  From
 * then on every other export skips them.  After a failure, *out is NULL and nothing stays claimed.
 *
 * End *out before its workspace, with one of the two calls below; each frees it, also when it
 * fails. A claim that is never ended stays: later exports warn of it, and take it only with
 * `again`. */
struct tl_export;
TL_MUST_USE enum tl_status tl_export_prepare(struct tl_workspace *ws,
                                             const struct tl_export_request *request,
                                             struct tl_sink *sink, struct tl_export **out,
                                             struct tl_why *why);
/* The rows were delivered: they count as exported until they have a result. */
TL_MUST_USE enum tl_status tl_export_confirm(struct tl_export *export, struct tl_why *why);
/* The rows were not delivered: the next export lists them, with a warning. */
TL_MUST_USE enum tl_status tl_export_cancel(struct tl_export *export, struct tl_why *why);

/* tl_export_take is both steps in one transaction, for a caller that cannot know whether its reply
 * arrives.  The rows count as exported before the sink gets them, also if it fails.  `requester`
 * must name this one request, such as by its idempotency key: a repeat on the same business day
 * gets the rows again, and no other export does. */
TL_MUST_USE enum tl_status tl_export_take(struct tl_workspace *ws,
                                          const struct tl_export_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* What exports say about the member.  NULL keeps a text, and "" removes it. */
#define TL_LETTERHEAD_BYTES_MAX 2000u
struct tl_letterhead_request {
    const char *name;
    const char *address; /* where it accepts disputes */
    /* Its own words for time-barred debts in a state such as US-NM; "US": in states that require
     * none.  They may contain {collector} and {creditor}. */
    const char *area;
    const char *disclosure;
};
/* Stores them in the member's records, and gives a row for each text that is set. */
TL_MUST_USE enum tl_status tl_letterhead(struct tl_workspace *ws,
                                         const struct tl_letterhead_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

/* ---- results ---- */

/* How to read 03/04/2026.  Without an order, a row whose date has two readings is rejected. */
enum tl_results_order { TL_RESULTS_ORDER_UNKNOWN, TL_RESULTS_ORDER_DMY, TL_RESULTS_ORDER_MDY };

struct tl_results_request {
    const char *path;     /* a table, as text or a workbook */
    const char *sheet;    /* of a workbook; NULL: the one that has the columns */
    const char *encoding; /* optional: of text that is not UTF-8 */
    const char *result;   /* for rows without one */
    struct tl_day date;   /* for rows without one; not given: the day of the export */
    enum tl_results_order date_order;
    /* Headings.  NULL: recognize it; "none": the file has no such column. */
    const char *reference_column;
    const char *result_column;
    const char *date_column;
    const char *time_column;
    uint32_t says_paid_days; /* how long "says paid" pauses reminders, up to 90; 0: 7 */
};

/* Posts what became of exported rows; the same file twice adds nothing.  One record of counts.
 * Verdict: TL_ERR_PARTIAL, a row was rejected, denied, flagged, or is known with other content. */
extern const struct tl_shape tl_results_shape;
TL_MUST_USE enum tl_status tl_work_record(struct tl_workspace *ws,
                                          const struct tl_results_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* One row of such a file. */
struct tl_result_request {
    const char *reference; /* of an exported row */
    const char *result;    /* as in a file: sent, returned, no_answer, promise to pay, ... */
    /* A call needs both: they tell it from the next attempt, and the law counts attempts. */
    struct tl_day date;    /* default: the day of the export */
    const char *time;      /* the consumer's local time, such as 14:30 or 14:30:05 */
    int64_t promise_minor; /* in the debt's currency */
    struct tl_day promise_date;
    uint32_t says_paid_days;
};

/* tl_work_result gives a tl_results_shape; a repeat adds nothing.  TL_ERR_NOT_FOUND: no export has
 * the reference.  TL_ERR_USAGE: the result cannot be read, or does not fit the row.
 * TL_ERR_CONFLICT: it is recorded with other content.  Verdict: TL_ERR_PARTIAL, the contract denied
 * or flagged an entry. */
TL_MUST_USE enum tl_status tl_work_result(struct tl_workspace *ws,
                                          const struct tl_result_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

#endif

/* tl/today.h -- a member's day at a glance: its figures, what needs a person, and what is due.
 *
 * tl_today_survey reads the whole reporting database, so call it in the background.  The other
 * functions take a survey, which may be minutes old, and check only the rows that they return: what
 * was dealt with since is left out.  Any thread may read a survey.
 *
 * Results are trees, which the caller frees; after a failure *out is NULL.  A key without a value
 * is absent.  tl/workspace.h has the rules for errors and threads. */
#ifndef TL_TODAY_OVERVIEW_H
#define TL_TODAY_OVERVIEW_H

#include "tl/json.h"
#include "tl/worklist.h"

#define TL_DEADLINE_NEAR_DAYS 5

/* Keys that are not listed here belong to the functions below.
 *
 *   day, closed_on     today, and the last closed business day
 *   next_close_s       only while yesterday is not over on a shared ledger: when it will be
 *   set_aside          the member's own debts that are set aside
 *   collected          since Monday, a row for each currency: currency, collected_minor, payments
 *   violations, misfits   the member's own, this month
 *   kinds              work by kind, most urgent first: kind, count, oldest_on, near (deadlines).
 *                      A broken plan or promise has the kind broken_promise, until it is answered
 *   letters, calls     the work that an export can take: count, oldest_on.  Letters that wait to
 *                      be mailed count neither here nor as sent
 *   approvals          count: debts that wait for an answer
 *   sent               today's messages: count, and email, text, voice and letter
 *   planned            steps that the sender will take later today; several can share a message
 *   listed             steps that would go out if sending were live
 *   blocked            debts that get no message today: count, and causes with key, text, rule,
 *                      citation, count, sums (currency, debts, owed_minor), remedy, the `page` of a
 *                      setting that lifts it, and by_policy if a step of the policy waits.  A debt
 *                      counts under each of its causes */
TL_MUST_USE enum tl_status tl_today_survey(struct tl_workspace *ws, struct tl_json **out,
                                           struct tl_why *why);
/* Whether the member has, or has had, any debt. */
TL_MUST_USE enum tl_status tl_today_has_debts(struct tl_workspace *ws, bool *out,
                                              struct tl_why *why);

/* The features that the member has begun to use.  It reads a few rows, asks no node, and leaves a
 * bit of `known` as it is if the workspace has not opened the database that would tell. */
enum {
    TL_USES_CONSUMERS = 1,
    TL_USES_VIOLATIONS = 2,
    TL_USES_COMPLAINTS = 4,
    TL_USES_COLLECTORS = 8,
    TL_USES_GUESTS = 16
};
unsigned tl_features_in_use(struct tl_workspace *ws, unsigned known);

/* A part of a list in the survey. */
struct tl_today_part {
    const struct tl_json *survey;
    const char *of; /* a kind of work, or the key of a cause; NULL: every kind */
    uint64_t from;
    uint32_t count;
};
/* Each gives {total, rows}.  `total` is the survey's, less the rows that were found to be done. */

/* Rows of tl_work_shape, without complaints and replies.  Days past due count to today. */
TL_MUST_USE enum tl_status tl_today_work(struct tl_workspace *ws, const struct tl_today_part *part,
                                         struct tl_json **out, struct tl_why *why);
/* Rows of tl_approvals_shape.  Proposals come first, on the first page.  A row about a debt also
 * has `number`, for an offer `balance_minor`, and for a report `report`, `debtor` and `says`. */
TL_MUST_USE enum tl_status tl_today_approvals(struct tl_workspace *ws,
                                              const struct tl_today_part *part,
                                              struct tl_json **out, struct tl_why *why);
/* Rows with case, number, customer, currency and owed_minor, as of the survey; and the `cause`.
 * TL_ERR_NOT_FOUND: the survey has no such cause. */
TL_MUST_USE enum tl_status tl_today_blocked(struct tl_workspace *ws,
                                            const struct tl_today_part *part, struct tl_json **out,
                                            struct tl_why *why);

/* Those causes as they are now, with a row for each currency.  It needs no survey. */
extern const struct tl_shape tl_blocked_shape;
TL_MUST_USE enum tl_status tl_blocked_show(struct tl_workspace *ws, struct tl_sink *sink,
                                           struct tl_why *why);

/* The open complaints, as an array of rows of tl_work_shape.  The nearest deadline is first. */
TL_MUST_USE enum tl_status tl_today_complaints(struct tl_workspace *ws, struct tl_json **out,
                                               struct tl_why *why);

/* The customers who need a person, most urgent first.
 *
 *   rows       at most `count`: open replies as tl_replies gives them, with the kind "reply", and
 *              rows of tl_work_shape.  `urgent`: its deadline is near.  A customer has one row;
 *              its `others` has a row for each further kind of need, and for each further reply
 *              or complaint.  `whole`, if it has several open debts: open, currency, net_minor
 *   total, shown   how many items there are in all, and how many those rows stand for
 *   replies, complaints   how many of those */
TL_MUST_USE enum tl_status tl_today_needs(struct tl_workspace *ws, const struct tl_json *survey,
                                          uint32_t count, struct tl_json **out, struct tl_why *why);

/* The one list of Today and the summary: what a person can do, and time will not.  Without a survey
 * or a roll (tl/customer_roll.h), it lacks what only they know, and needs no node.  `found` has
 * more such rows, from the checks of the installation, which only the programs can make.
 *
 *   what            a word for the kind of task
 *   text, detail    without personal data.  With a `case`, the text follows the customer's name
 *   page, button    where it is done
 *   can             the TL_CAN_ bits that this takes
 *   mark            it grows when there is more to do
 *   urgent, failed
 *   summed          it counts what tl_today_needs lists, or what the sender's state says
 *   news            it needs no action, but is worth knowing */
TL_MUST_USE enum tl_status tl_today_tasks(struct tl_workspace *ws, const struct tl_json *survey,
                                          const struct tl_json *roll, const struct tl_json *found,
                                          struct tl_json **out, struct tl_why *why);
/* The same from a new survey and roll, if the node answers. */
extern const struct tl_shape tl_tasks_shape;
TL_MUST_USE enum tl_status tl_tasks_show(struct tl_workspace *ws, const struct tl_json *found,
                                         struct tl_sink *sink, struct tl_why *why);

/* ---- the next account ----
 *
 * A collector has one account at a time.  The claim covers the person, with all their debts: no
 * other collector, export or recorded call gets them until it ends. */

#define TL_CLAIM_S 1800 /* a claim ends by itself */
#define TL_SKIP_S  3600 /* a collector is not served the same person again */

struct tl_next_request {
    const struct tl_json *survey;
    const char *collector; /* any name that is one person's alone */
    const char *ref;       /* a repeat with it gets the same account; optional */
};
struct tl_next_account {
    bool found;
    struct tl_id case_id;
    int64_t until_s; /* when the claim ends */
    /* If none is found: what became of the calls in the survey. */
    uint64_t outside_hours;
    int64_t opens_s; /* the earliest Unix time at which one of those may be called; or 0 */
    uint64_t with_others;
    uint64_t assigned; /* a colleague is in charge */
    uint64_t skipped;  /* by this collector */
    uint64_t exported; /* for a dialer, or called today */
    uint64_t blocked;
    char reason[200]; /* why the first of those is blocked */
    bool more;        /* not all were checked: ask again */
};

/* tl_next_take ends the collector's claim, and claims the first call that is still due and is
 * permitted at this minute: a callback, else one of the customers in the charge of the workspace's
 * key, else one that has nobody in charge.  The vault logs the reads. */
TL_MUST_USE enum tl_status tl_next_take(struct tl_workspace *ws,
                                        const struct tl_next_request *request,
                                        struct tl_next_account *out, struct tl_why *why);
/* Sets `found`, `case_id` and `until_s` to the collector's claim. */
TL_MUST_USE enum tl_status tl_next_claimed(struct tl_workspace *ws, const char *collector,
                                           struct tl_next_account *out, struct tl_why *why);
TL_MUST_USE enum tl_status tl_next_release(struct tl_workspace *ws, const char *collector,
                                           struct tl_why *why);
/* tl_call_queue (tl/calls.h) in the order in which tl_next_take serves it. */
TL_MUST_USE enum tl_status tl_next_queue(struct tl_workspace *ws, const struct tl_json *survey,
                                         const char *staff, struct tl_sink *sink,
                                         struct tl_why *why);

/* ---- approvals ---- */

struct tl_approval_request {
    struct tl_id case_id;
    const char *what; /* as in the row of tl_approvals_shape */
    bool approve;
    const char *ref;      /* required */
    int64_t amount_minor; /* of a consumer's offer: as the approver saw it */
    struct tl_day until;  /* of an offer, the day to pay by; of a suit, the last day to sue */
    const char *approver; /* of a suit; it goes on the ledger, so not a person's name */
    const char *venue;    /* of a suit, such as US-NY */
    uint32_t report;      /* of a report about a person: its number, and its debtor */
    uint32_t debtor;
};
/* Which answers a row can get here. */
enum { TL_MAY_APPROVE = 1, TL_MAY_REFUSE = 2 };
unsigned tl_approval_answers(const char *what);
/* *out has the rows of tl_today_approvals about one debt. */
TL_MUST_USE enum tl_status tl_approvals_of(struct tl_workspace *ws, const struct tl_id *id,
                                           struct tl_json **out, struct tl_why *why);
/* TL_ERR_NOT_FOUND: it waits no longer.  TL_ERR_CONFLICT: the offer has changed.  TL_ERR_REFUSED
 * and TL_ERR_PARTIAL: the contract denied or flagged the answer, and `why` has its reason. */
TL_MUST_USE enum tl_status tl_approval_answer(struct tl_workspace *ws,
                                              const struct tl_approval_request *request,
                                              struct tl_why *why);

/* The TL_CAN_ bits that a person needs for the page on which a hold or a cause is mended. */
unsigned tl_task_page_needs(const char *page);

#endif

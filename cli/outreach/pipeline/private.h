/* private.h -- what only the files of outreach/pipeline share. */
#ifndef TL_OUTREACH_WORK_PRIVATE_H
#define TL_OUTREACH_WORK_PRIVATE_H

#include "due.h"
#include "outgoing.h"
#include "results.h"

#include "autopay/account.h"
#include "autopay/store.h"
#include "base/tell.h"
#include "people/person.h"
#include "records/records.h"
#include "workspace/agreement.h"

#include "tl/case.h"
#include "tl/consumer.h"
#include "tl/entry.h"
#include "tl/worklist.h"

/* ---- former_person.c ----
 * The debtor of a debt that has ended, whom the vault has no more, or has as
 * they were. */

/* False: the file has nobody, or its erasure is ordered.  Failures stay in records->db. */
bool tl_former_person_read(struct tl_work_person *out, struct tl_records *records,
                           const struct tl_due *due);
/* A paid debt gets no copy of its customer's record.  This gives `person` the addresses that a
 * list, the books or a person have changed there since. */
void tl_former_person_catch_up(struct tl_work_person *person, struct tl_records *records,
                               const struct tl_due *due);

/* ---- leaf_order.c ----
 * An order in which to visit a long list, by a record of the ledger for each item.
 *
 * The vault and the member's records are stored about in the ledger's order, and a list is sorted
 * by date and amount.  Nothing is owned, and nothing fails. */

struct tl_leaf_turn {
    uint64_t leaf;
    size_t item;
};

/* Items with the same leaf keep the order of the list. */
void tl_leaf_order(struct tl_leaf_turn *turns, size_t count);

/* ---- one_plan.c ----
 * Whether one message may tell of a plan that covers several debts.
 *
 * It goes out under the plan's first open debt, and names only that one.  Failures stay in the
 * databases of `o`. */

enum tl_plan_telling {
    TL_TELL_AS_ONE,
    TL_TELL_APART, /* a debt is protected, needs words of its own, or is somebody else's */
    TL_TELL_LATER  /* the gate holds one of the debts */
};
/* It reads a consumer's personal data, so ask only about a message that is due. */
enum tl_plan_telling tl_one_plan_telling(struct tl_outgoing *o,
                                         const struct tl_shared_agreement *all);
/* Whether that step has gone out under any of the debts. */
/* debit_notices.c: the notice of a debit for several debts is recorded on each, with its part.
 * This adds the others to row->named, or skips the step if the debit is no longer as told. */
TL_MUST_USE enum tl_status tl_outgoing_name_debit_parts(struct tl_outgoing *o,
                                                        struct tl_outgoing_row *row,
                                                        struct tl_why *why);
/* due.c: tl_due_add_case for a letter that the owner writes in its own name, whoever collects. */
struct tl_due *tl_due_add_as_owner(struct tl_due_list *list, struct tl_casebook *book,
                                   const struct tl_id *id);
bool tl_one_plan_was_sent(struct tl_outgoing *o, const struct tl_shared_agreement *all,
                          const struct tl_hash *step);

/* ---- payer.c ----
 * Which of a debt's debtors pays it automatically.  Failures stay in the databases'
 * handles. */

/* The debtor whose card is saved, or else the first. */
uint8_t tl_cardholder_of(struct tl_db *records, const struct tl_id *case_id);

/* ---- reply.c ----
 * What a customer answered to a letter or call, as a clerk types it, and its entry.
 *
 * Pure.  A failure is TL_ERR_ENCODING, with the reason to reject the row. */

enum tl_work_reply_kind {
    TL_WORK_REPLY_NONE,
    TL_WORK_REPLY_PROMISE,
    TL_WORK_REPLY_DISPUTE,
    TL_WORK_REPLY_SAYS_PAID,
    TL_WORK_REPLY_FACT /* about the consumer */
};

struct tl_work_reply {
    enum tl_work_reply_kind kind;
    enum tl_consumer_fact fact;
    uint8_t debtor;     /* whom a fact is about */
    char amount[40];    /* of a promise, as written; "": left_minor has it */
    int32_t pay_on;     /* of a promise */
    int64_t left_minor; /* of a promise: what no debt has taken yet */
    uint16_t currency;
    char note[24]; /* an entry borrows it */
};

/* The cells of a row. */
struct tl_work_reply_cells {
    struct tl_bytes result; /* "says paid", or "promise to pay 500.00 by 2025-10-15" */
    struct tl_bytes amount;
    struct tl_bytes pay_on;
    int64_t amount_minor; /* instead of `amount`, from a program; or 0 */
};

/* tl_work_reply_read leaves the kind NONE if the result is no reply. */
TL_MUST_USE enum tl_status tl_work_reply_read(struct tl_work_reply *out,
                                              const struct tl_work_reply_cells *cells,
                                              enum tl_results_order order, struct tl_why *why);
/* tl_work_reply_outcome gives the outcome of a call that had this reply. */
enum tl_contact_outcome tl_work_reply_outcome(const struct tl_work_reply *reply);
/* tl_work_reply_name gives the end of its entry's reference. */
const char *tl_work_reply_name(const struct tl_work_reply *reply);
/* tl_work_reply_begin checks a reply that was made on `day` against the first debt of its row. */
TL_MUST_USE enum tl_status tl_work_reply_begin(struct tl_work_reply *reply, const struct tl_case *c,
                                               int32_t day, struct tl_why *why);
/* tl_work_reply_entry sets the type and body of an entry that has its date and reference.  False:
 * the reply is a promise, which tl_promise_divide shares among the debts. */
bool tl_work_reply_entry(struct tl_work_reply *reply, const struct tl_case *c,
                         const struct tl_genesis *names, uint32_t says_paid_days,
                         struct tl_entry *entry, union tl_body *body);

/* One debt of a row that was answered with a promise. */
struct tl_promise_share {
    struct tl_id case_id;
    char ref[TL_EXT_REF_MAX + 1u]; /* of its entry; the caller's */
    bool due;                      /* on the day of the promise */
    bool scheduled;                /* it has installments, so a payment moves its due date */
    int32_t paid_on;    /* last; if that is after the promise, the caller completes the next two */
    int64_t paid_minor; /* since the promise */
    int64_t uncounted_minor; /* of that, what the contract does not count toward it */
    int64_t recorded_leaf;   /* of this promise; INT64_MAX: it is new */
    int64_t late_minor;      /* now */
    int64_t most_minor;      /* now: what is late, or else the balance */
    int64_t amount_minor;
};
struct tl_promise_share tl_promise_share_of(const struct tl_work_reply *reply,
                                            const struct tl_case *c, int32_t day);
/* tl_promise_divide sets each amount, as the debts stood on that day.  The late ones take the
 * promise in turn, and then the others. */
void tl_promise_divide(struct tl_work_reply *reply, struct tl_promise_share *share, size_t count);

/* results shared: one result on its way from a file (results_file.c) to entries (results.c). */

#define SENT     TL_RESULT_SENT
#define RETURNED TL_RESULT_RETURNED

/* What a row says. */
struct said {
    size_t line;
    char reference[TL_GIVEN_REFERENCE];
    uint8_t outcome;
    struct tl_result_when when;
    int32_t sent_on; /* of a letter or mail; TL_DATE_NONE: not known yet */
    struct tl_work_reply reply;
    struct tl_moment moment;    /* of sending, where it is known to the second */
    struct tl_bytes commitment; /* to the words that were sent; optional */
};

struct tl_result_taken {
    size_t line;
    char reference[TL_GIVEN_REFERENCE];
    uint8_t outcome;
    int32_t sent_on;
};

struct reading {
    struct tl_results *results;
    struct tl_result_columns columns;
    bool headed;
    struct tl_notation dates;
    struct tl_progress progress;
    struct tl_why *why;
    struct tl_json *attempts; /* how many calls without a time had an entry's reference */
    struct tl_json *sent_on;  /* the first day that the file has for a reference */
    struct said *back;        /* returns and replies come last: any row may say when it was sent */
    size_t backs;
    size_t backs_cap;
    bool told_of_day; /* that a mailing date stays */
    bool told_of_notice;
    bool has_calls;
    struct tl_db *book;           /* only for results that a program knows */
    struct tl_casebook *payments; /* opened when a promise needs them */
    /* Of the row: */
    struct tl_promise_share *share;
    size_t shares;
    size_t shares_cap;
    int64_t promise_minor; /* only without a file */
    bool left;             /* one of its debts has left the member */
    bool sent_before;      /* by an earlier row or file */
    struct said said;
    size_t found;
    struct tl_json *replied; /* the cases that have the row's reply */
    size_t replies;          /* how many */
    enum tl_status status;   /* of the node */
    struct tl_why reason;    /* why it is refused */
    bool unexported;         /* that is so because no export has its reference */
};

/* The row's date is not the day of sending. */
static inline bool is_after_sending(const struct said *said)
{
    return said->outcome == RETURNED || said->reply.kind != TL_WORK_REPLY_NONE;
}

/* tl_results_begin and tl_results_end enclose the results of one batch. */
struct reading *tl_results_begin(struct tl_results *results, struct tl_why *why);
void tl_results_end(struct reading *r);
/* tl_results_take adds the entries of r->said, or rejects it. */
TL_MUST_USE enum tl_status tl_results_take(struct reading *r);
void tl_results_reject(struct tl_results *results, size_t line, const struct tl_why *reason);

/* ---- returned_mail.c ----
 * Whether mail about any of a customer's debts came back from an address.
 *
 * Finding out reads all debts of the customer, so the answer is kept for the customer's other
 * steps.  It holds for one pass over an export's steps.  One thread. */

struct tl_returned_mail;

/* Borrows the export.  The caller frees the result with tl_mem_free. */
struct tl_returned_mail *tl_returned_mail_new(struct tl_outgoing *o);
/* Only a changed address counts as a correction.  Fails if the reporting database or the node
 * does. */
TL_MUST_USE enum tl_status tl_returned_mail_find(struct tl_returned_mail *mail,
                                                 const struct tl_due *due,
                                                 const struct tl_work_person *to, bool *returned,
                                                 struct tl_why *why);

/* ---- row_credit.c ----
 * What one row asks for from each creditor in each currency, and how much of that
 * the positions of its debts cover.  Start with a zeroed struct. */

struct tl_row_credit {
    struct tl_creditor_part *part; /* tl_mem_free */
    size_t count;
    size_t cap;
};

void tl_row_credit_add(struct tl_row_credit *row, const struct tl_due *due, int64_t covered_minor);
/* Whether credit covers all that the row asks for from that debt's creditor in its currency. */
bool tl_row_credit_covers(const struct tl_row_credit *row, const struct tl_due *due);

/* ---- row_index.c ----
 * Finds a row's steps by case and by customer number.
 *
 * One customer can have thousands of invoices in one letter.  The index borrows the steps, so it
 * must be freed before tl_outgoing_tidy, and before the row changes.  One thread. */

struct tl_row_step {
    const struct tl_due *due;
    size_t at; /* in the row */
};

struct tl_row_index {
    struct tl_row_step *by_case;
    size_t count;
    struct tl_row_step *by_customer; /* only steps that have a customer number */
    size_t numbered;
};

struct tl_row_index tl_row_index(const struct tl_outgoing *o, const struct tl_outgoing_row *row);
void tl_row_index_free(struct tl_row_index *index);

/* The place in the row of the case's first step; SIZE_MAX if the row lacks the case. */
size_t tl_row_first_of_case(const struct tl_row_index *index, const struct tl_id *id);
/* The *count steps with the customer number of `due`, if it has one, in the row's order. */
const struct tl_row_step *tl_row_of_customer(const struct tl_row_index *index,
                                             const struct tl_due *due, size_t *count);
/* The customer's number of a step, unless an earlier one of the person has the same. */
const char *tl_row_new_customer(const struct tl_row_index *index, const struct tl_due *due);

#endif

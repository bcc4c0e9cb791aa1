/* tl/bank.h -- posts the money in a bank's files, and keeps what is not certain for a person.
 *
 * The register in the member's records gives each bank entry one identity
 * (docs/guides/bank-files.md, ADR 47). It has each intention before the ledger does, so after a
 * failure or a crash any operation here records the rest, and two programs that read one file post
 * it once.  TL_ERR_DENIED with the field "records": this user cannot reach the member's records.
 * Threads and errors: tl/workspace.h. */
#ifndef TL_BANK_H
#define TL_BANK_H

#include "tl/actions.h"
#include "tl/hash.h"

/* ---- files ---- */

struct tl_bank_request {
    const char *const *files; /* none: only try the inbox again */
    size_t file_count;
    const char *account;  /* of files that name none */
    const char *currency; /* of files that state none; NULL: that of the member's debts */
    const char *sheet;    /* of workbooks; NULL: the one with the table */
    const char *encoding; /* of files that are not UTF-8; NULL: as remembered with their layout */
    char date_order;      /* 'm' or 'd': what comes first in a date that could be read both ways */
    /* What the tables are.  Unless it is said, they are statements; but with `ask_kind`, a new
     * layout with a column of invoices is TL_ERR_USAGE with the field "kind", and the answer stays.
     */
    enum { TL_KIND_UNSAID, TL_KIND_STATEMENT, TL_KIND_ADVICE } kind;
    bool ask_kind;
    const char *layout; /* the path of the positions in lockbox files, which stay; optional */
    bool accept;        /* post files that would be held; the register notes the key */
    bool dry_run;       /* record nothing; without a node, only read the files */
    bool to_confirm;    /* of a dry run: refuse a file that cannot be posted */
    /* Of the dry run that the user saw (tl/uploads.h).  Another result is refused: TL_ERR_STALE. */
    const struct tl_hash *expected;
};

/* Under `totals`, credits = posted + waiting + set aside + known + held for each currency.  If a
 * file is refused, nothing is recorded.  The verdict TL_ERR_PARTIAL: a file was held, or the
 * contract denied an entry. */
extern const struct tl_shape tl_bank_shape;
TL_MUST_USE enum tl_status tl_bank(struct tl_workspace *ws, const struct tl_bank_request *request,
                                   struct tl_sink *sink, struct tl_why *why);

struct tl_message_file;
/* Keeps an email's attachment if it is remittance advice, and adds its new payments to *added.  It
 * needs no node, so call tl_bank_retry afterward.  If the attachment may be advice but is refused,
 * that is no failure, and *refusal gets the cause. */
TL_MUST_USE enum tl_status tl_bank_advice_mailed(struct tl_workspace *ws,
                                                 const struct tl_message_file *attached,
                                                 size_t *added, struct tl_why *refusal,
                                                 struct tl_why *why);

/* ---- the register ---- */

struct tl_bank_list_request {
    struct tl_day since; /* booking days */
    struct tl_day until;
};
/* Oldest first.  tl_bank_inbox lists what waits, with its candidates. */
extern const struct tl_shape tl_bank_list_shape;
extern const struct tl_shape tl_bank_inbox_shape;
TL_MUST_USE enum tl_status tl_bank_list(struct tl_workspace *ws,
                                        const struct tl_bank_list_request *request,
                                        struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_bank_inbox(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);

struct tl_bank_page_request {
    bool decided;  /* what has left the inbox, newest first; else the inbox, oldest first */
    int32_t since; /* with `decided`: the booking days */
    int32_t until;
    const char *find; /* with `decided`: in the bank's texts, names, invoices or amount; optional */
    const char *entry; /* instead, only this one, as the decisions below name it */
    uint64_t offset;
    uint32_t limit;
};
/* tl_bank_page gives the caller {entries, more, waiting, oldest_waiting}, in a time that does not
 * grow with the debts.  An entry is a row of tl_bank_inbox_shape with its whole `id`.  A share also
 * has the customer's `name`, and a candidate has a `stamp` and an `effect`: post, known (the ledger
 * has that payment), reverse, or none.  With `decided` it reads all entries of the days, and adds
 * their `count` and `totals`: for each currency, `posted_minor`, `back_minor`, `recorded_minor` and
 * `aside_minor`.  TL_ERR_NOT_FOUND: the entry does not exist. */
TL_MUST_USE enum tl_status tl_bank_page(struct tl_workspace *ws,
                                        const struct tl_bank_page_request *request,
                                        struct tl_json **out, struct tl_why *why);

/* ---- a person's decisions ----
 *
 * `entry` is the beginning of an entry's id, at least six characters.  Each operation gives the
 * entries that it changed, in tl_bank_list_shape.  TL_ERR_CONFLICT: the entry's state forbids it.
 */

struct tl_bank_target {
    const char *name;   /* an invoice or a customer; for a return, also the entry of its payment */
    const char *amount; /* as typed; NULL: what it owes, and for the last target the rest */
    int64_t amount_minor; /* instead of `amount` */
};

struct tl_bank_assign_request {
    const char *entry;
    uint32_t candidate; /* as in the inbox, from 1; or 0 with targets */
    const char *stamp;  /* of that candidate as it was shown, or NULL; else TL_ERR_STALE */
    const struct tl_bank_target *targets;
    size_t target_count;
    /* What the bank or a processor kept of the payment, in the entry's currency, instead of a fee
     * that the file states.  The debts fall by the entry and the fee. */
    struct tl_amount fee;
    /* For debts in another currency: how much of it one unit of the entry's buys, such as "1.0842".
     * The result is rounded half up.  Without it, each such target needs its amount, which names
     * its currency or is in `currency`. */
    const char *rate;
    const char *currency; /* of the targets' debts and amounts; NULL: the entry's, or by the rate */
    bool rest_aside;      /* set aside what the targets do not take */
    bool once;            /* do not remember the payer */
    const char *payer;    /* words of the entry to remember; NULL: the payer that the bank names */
    /* Whether a list has shown the credit.  TL_ERR_CONFLICT with the field "listed": it must say.
     */
    enum tl_pay_listed listed;
    /* Recorded payments that the credit holds, with commas between them; the targets take the rest.
     * TL_ERR_CONFLICT with the field "same_as": it may hold one, and needs this or `again`. */
    const char *same_as;
    bool again;
    bool retry_later; /* the caller will call tl_bank_retry, which takes as long again */
};
TL_MUST_USE enum tl_status tl_bank_assign(struct tl_workspace *ws,
                                          const struct tl_bank_assign_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* tl_bank_retry tries the inbox again, if anything is in it.  It only warns of a failure. */
void tl_bank_retry(struct tl_workspace *ws);

/* After tl_pay, it settles the entries of the inbox that the payment explains.  It only warns of a
 * failure. */
void tl_bank_follow_payment(struct tl_workspace *ws, const struct tl_pay_request *request);

/* The same after tl_pay_reverse or tl_refund_credit. */
void tl_bank_follow_return(struct tl_workspace *ws);

enum tl_bank_aside { TL_ASIDE_OTHER, TL_ASIDE_REFUNDED, TL_ASIDE_RECORDED };
extern const struct tl_names tl_bank_aside_words;
TL_MUST_USE enum tl_status tl_bank_set_aside(struct tl_workspace *ws, const char *entry,
                                             enum tl_bank_aside as, struct tl_sink *sink,
                                             struct tl_why *why);

/* Reverses what the entry posted, forgets the payer that it taught, and puts it into the inbox,
 * where it waits for a person. */
TL_MUST_USE enum tl_status tl_bank_undo(struct tl_workspace *ws, const char *entry,
                                        struct tl_sink *sink, struct tl_why *why);

/* A standing rule sets aside the credits that have its words, also those in the inbox. */
struct tl_bank_rule_request {
    const char *words; /* NULL: only list the rules */
    bool remove;
};
TL_MUST_USE enum tl_status tl_bank_rule(struct tl_workspace *ws,
                                        const struct tl_bank_rule_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* ---- advice ---- */

/* The stored advice, newest first. */
extern const struct tl_shape tl_advice_shape;
TL_MUST_USE enum tl_status tl_advice_list(struct tl_workspace *ws, struct tl_sink *sink,
                                          struct tl_why *why);
/* `id` is the beginning of one, at least six characters.  It gives the advice as it was.
 * TL_ERR_CONFLICT: a receipt was posted by it. */
TL_MUST_USE enum tl_status tl_advice_remove(struct tl_workspace *ws, const char *id,
                                            struct tl_sink *sink, struct tl_why *why);

/* ---- deductions ---- */

/* What payers have taken off invoices.  Each stays owed, and is not asked for until its answer. */
extern const struct tl_shape tl_deductions_shape;
TL_MUST_USE enum tl_status tl_deductions(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);

extern const struct tl_names tl_deduction_answer_words;
struct tl_deduction_request {
    const char *invoice;
    enum { TL_DEDUCTION_CREDIT, TL_DEDUCTION_DISPUTE, TL_DEDUCTION_COLLECT } answer;
    enum tl_pay_listed listed; /* as for tl_give_credit */
};
/* It gives the deduction as it was.  TL_ERR_NOT_FOUND: the invoice has none. */
TL_MUST_USE enum tl_status tl_deduction_answer(struct tl_workspace *ws,
                                               const struct tl_deduction_request *request,
                                               struct tl_sink *sink, struct tl_why *why);

#endif

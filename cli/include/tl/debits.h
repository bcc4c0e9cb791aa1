/* tl/debits.h -- collects installments from debtors' bank accounts (docs/guides/debits.md).
 *
 * Debts in US dollars go into NACHA files, those in euros into SEPA pain.008 files.  Debtors'
 * account numbers are kept only in the vault, and no message repeats one.  tl/workspace.h has the
 * rules for errors, ownership and threads. */
#ifndef TL_DEBITS_H
#define TL_DEBITS_H

#include "tl/actions.h"
#include "tl/originator.h"
#include "tl/post.h"

/* ---- authorizations ---- */

/* For a customer, it covers each debt with installments.  target.on is the day of signing.  The
 * result of both operations is tl_action_shape. */
struct tl_debit_authorize_request {
    struct tl_target target;
    struct tl_amount amount; /* of one debit; default: the next installment */
    bool varies;             /* a debit may be larger, after a notice */
    struct tl_day first_on;  /* earlier installments are not debited; default: target.on */
    /* An IBAN, or a routing number and an account number.  NULL: the account in the vault. */
    const char *account;
    bool savings;
    const char *holder; /* default: the debtor's name */
    const char *type;   /* ppd, web, tel or ccd; core or b2b.  Default: ccd for a commercial debt */
    const char *mandate;   /* SEPA: its reference */
    const char *recording; /* tel: the id of the call's recording */
};
TL_MUST_USE enum tl_status tl_debit_authorize(struct tl_workspace *ws,
                                              const struct tl_debit_authorize_request *request,
                                              struct tl_sink *sink, struct tl_why *why);
/* The words to read to a consumer for the installments of one debt from today on. */
extern const struct tl_shape tl_debit_script_shape;
TL_MUST_USE enum tl_status tl_debit_script(struct tl_workspace *ws, const struct tl_target *target,
                                           struct tl_sink *sink, struct tl_why *why);
/* Authorizes what that script says.  It takes only target, account, savings and recording. */
#define TL_DEBIT_RECORDING_MAX 100u /* bytes */
TL_MUST_USE enum tl_status tl_debit_authorize_by_phone(
    struct tl_workspace *ws, const struct tl_debit_authorize_request *request, struct tl_sink *sink,
    struct tl_why *why);
TL_MUST_USE enum tl_status tl_debit_revoke(struct tl_workspace *ws, const struct tl_target *target,
                                           struct tl_sink *sink, struct tl_why *why);

/* ---- files ---- */

struct tl_debit_collect_request {
    const char *folder; /* for the files; NULL: the current one */
    const char *file;   /* the id of an earlier file: write that one again, and no new one */
    bool dry_run;       /* post, store and write nothing */
    /* The user has checked with the bank that no file was lost when the records were restored. */
    bool after_restore;
};
/* Posts the debits whose settlement day has come, and writes a file for each scheme with the debits
 * that are due.  Each debit is in the member's records before its file exists.  Three sections:
 * today's files, their debits, and the installments that wait, with the reason.
 * TL_ERR_PARTIAL without a result: a dropped or uploaded file is not recorded; nothing was done. */
TL_MUST_USE enum tl_status tl_debit_collect(struct tl_workspace *ws,
                                            const struct tl_debit_collect_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* Whether a text has the form of a debit file's name, which has no folder. */
bool tl_debit_file_is_named(const char *name);
struct tl_debit_file_facts {
    int32_t made_on;
    int64_t debits;
    int64_t amount_minor;
    uint16_t currency;
};
/* Both take a file's name, and change nothing.  TL_ERR_NOT_FOUND: no such file was written.  The
 * copy has the file's very bytes, or fails with TL_ERR_CONFLICT; `cases` gets its debts' ids. */
TL_MUST_USE enum tl_status tl_debit_file_describe(struct tl_workspace *ws, const char *name,
                                                  struct tl_debit_file_facts *out,
                                                  struct tl_why *why);
TL_MUST_USE enum tl_status tl_debit_file_copy(struct tl_workspace *ws, const char *name, FILE *to,
                                              struct tl_json *cases, struct tl_why *why);

/* Records that the bank has not executed, and will not execute, the debit, batch or file with this
 * id.  It reverses what was posted, and the installments are due again.  The result is the first
 * section of tl_debit_list_shape.  TL_ERR_CONFLICT: the bank has shown that it was executed. */
TL_MUST_USE enum tl_status tl_debit_cancel(struct tl_workspace *ws, const char *id,
                                           struct tl_sink *sink, struct tl_why *why);

/* ---- what became of them ---- */

struct tl_debit_list_request {
    const char *name;    /* an invoice or customer; NULL: all */
    struct tl_day since; /* of settlement; default: 60 days ago, or the beginning with a name */
};
/* The debits by settlement day.  Without a name, also Nacha's return rates of the last 60 days. */
extern const struct tl_shape tl_debit_list_shape;
TL_MUST_USE enum tl_status tl_debit_list(struct tl_workspace *ws,
                                         const struct tl_debit_list_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

#endif

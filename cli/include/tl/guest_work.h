/* tl/guest_work.h -- all that a guest can see and do (ADR 125).
 *
 * Each is a declared operation (tl/operations.h).  Call tl_workspace_act_for first: the guest comes
 * from the workspace, never from a parameter.  Run them with tl_guest_run.
 *
 * "case" is the guest's own account number, or an id from one of its lists.  An account of another
 * party and one that does not exist get the same TL_ERR_NOT_FOUND.  Results are built from allowed
 * fields, and name no party but the guest and its host.  An agency sees an account from the start
 * of its own placement to the end of it, and the debtor's details only while it holds it.
 *
 * "Client" means a guest that owns debts, and "agency" a guest agency or law firm.  The shapes list
 * every field of a result.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_GUEST_WORK_H
#define TL_GUEST_WORK_H

#include "tl/operations.h"

/* Whether this guest may run the operation.  False for every operation that is not listed below as
 * a guest's. */
bool tl_guest_may_run(uint32_t guest, const struct tl_operation *operation);
/* Each guest operation in turn, and then NULL. */
const struct tl_operation *tl_guest_operation(size_t index);

/* tl_operation_run for the workspace's guest.  TL_ERR_DENIED: there is none, or it may not run the
 * operation.  The workspace's listener gets nothing: a warning for the guest is in the result.  A
 * failure of the host's machine gets a sentence without paths or names.  *hidden, if not NULL, then
 * has the real one for the host's log. */
TL_MUST_USE enum tl_status tl_guest_run(struct tl_workspace *ws, const struct tl_arguments *in,
                                        struct tl_sink *sink, FILE *file, struct tl_why *why,
                                        struct tl_why *hidden);

/* The result of every change that names no other: `entries`, each with case, number, what,
 * amount_minor, outcome (recorded, unchanged, violation, denied or asked), reason and
 * balance_minor; and `warnings`, each with text.  The verdicts are those of tl/actions.h. */
extern const struct tl_shape tl_guest_action_shape;

/* ---- every guest ---- */

/* No parameters.  A record (guest, host, kind, accounts, open_accounts), `totals` by currency, and
 * `needs`: what waits for the guest, each with kind, text, and a case and request, or a month. */
extern const struct tl_operation tl_op_guest_summary;
/* search, state, offset, limit.  A record (total, offset, more) and `accounts`. */
extern const struct tl_operation tl_op_guest_accounts;
/* case.  A record, `debtor` (field, value), `progress` (date, text), `payments` and `requests`. */
extern const struct tl_operation tl_op_guest_account;
/* search, state.  CSV.  An agency's has the debtors' details and what forbids contact, so it is the
 * export of its work. */
extern const struct tl_operation tl_op_guest_export;
/* case; case and document (a file); case, name, file and kind. */
extern const struct tl_operation tl_op_guest_documents, tl_op_guest_document,
    tl_op_guest_document_add;
/* case, amount_minor, method, date, ref, again.  A client's is a direct payment. */
extern const struct tl_operation tl_op_guest_pay;
/* case, reason, payment, amount_minor, paid_on, date.  Only a payment that the guest recorded. */
extern const struct tl_operation tl_op_guest_pay_reverse;
/* all.  `requests` between the guest and its host, by default the open ones. */
extern const struct tl_operation tl_op_guest_requests;

/* No parameters.  `statements` of every month, newest first. */
extern const struct tl_operation tl_op_guest_statements;
/* month.  Its `statements` and their `payments`; and those payments as CSV. */
extern const struct tl_operation tl_op_guest_statement, tl_op_guest_statement_export;
/* month, currency, bank_ref; for an agency also invoice_paid.  The result is
 * tl_op_guest_statement's.
 */
extern const struct tl_operation tl_op_guest_statement_agree;
/* month, since.  A file with a signed checkpoint, receipts for the month's lines, and proof that it
 * extends the checkpoints that the guest got before. */
extern const struct tl_operation tl_op_guest_statement_evidence;
/* since.  The same kind of file, with all of the guest's cases.  It also runs for a guest
 * that has ended. */
extern const struct tl_operation tl_op_guest_archive;

/* ---- a client ---- */

/* name, file, sheet, encoding, debts, currency, date_order, preview.  A record (preview, rows,
 * placed, known, rejected, amount_minor, currency), `columns` (column, read_as), `problems` (line,
 * number, text) and `warnings`.  The verdict TL_ERR_PARTIAL: there are problems, and the other rows
 * count. */
extern const struct tl_operation tl_op_guest_place;
/* request, answer (approve or decline).  To approve a request for verification, attach the
 * documents first. */
extern const struct tl_operation tl_op_guest_answer;
/* case, date. */
extern const struct tl_operation tl_op_guest_recall;
/* case.  For an account whose state is waiting, recalled or returned. */
extern const struct tl_operation tl_op_guest_place_again;
/* As tl_fact_gaps_show and tl_facts_answer (tl/fact_answers.h), for the client's accounts. */
extern const struct tl_operation tl_op_guest_fact_gaps, tl_op_guest_facts_answer;

/* ---- an agency ---- */

/* case, channel, result, inbound, debtor, time, amount_minor, pay_by, date, ref. */
extern const struct tl_operation tl_op_guest_contact;
/* case, amount_minor, pay_by, date, ref. */
extern const struct tl_operation tl_op_guest_promise;
/* case, reason, written, amount_minor, date, ref. */
extern const struct tl_operation tl_op_guest_dispute;
/* case, fact, debtor, chapter, since, until, date, ref: a death, a bankruptcy, an attorney... */
extern const struct tl_operation tl_op_guest_protection;
/* case, amount_minor, pay_by, date, ref.  Below its authority, the outcome is `asked`. */
extern const struct tl_operation tl_op_guest_settle;
/* case, kind (suit or verification), until, venue. */
extern const struct tl_operation tl_op_guest_ask;
/* name, file, sheet, encoding, date_order, preview.  Payments and reversals; the result is as that
 * of tl_op_guest_place, with `recorded` for `placed`. */
extern const struct tl_operation tl_op_guest_payments;
/* case, reason, date. */
extern const struct tl_operation tl_op_guest_return;
/* Only for a law firm: as tl_op_suit_record, with the steps from filed on. */
extern const struct tl_operation tl_op_guest_suit_record;
extern const struct tl_operation tl_op_guest_correct;

/* ---- the host's side of requests: ordinary operations, which no guest may run ---- */

/* case, kind (settlement, suit or verification), amount_minor, until, venue: asks a client. */
extern const struct tl_operation tl_op_client_ask;
/* all.  `requests`: by default those that wait for the host, and answers that it has not seen. */
extern const struct tl_operation tl_op_client_requests;
/* request, answer (approve, decline, or seen for a client's answer). */
extern const struct tl_operation tl_op_client_request_answer;

/* Whether the client with that id cannot place that account, because its host has no license or no
 * rules for the account's state.  It asks the node, and is false without an answer. */
bool tl_client_account_lacks_license(struct tl_workspace *ws, const char *client,
                                     const char *account);

#endif

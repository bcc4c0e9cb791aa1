/* act.h -- one everyday operation: find the debts, plan entries, send them, and report.
 *
 * The first failure stays in `status`, and later calls do nothing.  So an operation goes on in a
 * straight line, and returns tl_act_end. */
#ifndef TL_ACTIONS_ACT_H
#define TL_ACTIONS_ACT_H

#include "base/money_text.h"
#include "workspace/inside.h"
#include "workspace/locks.h"

#include "tl/actions.h"
#include "tl/case.h"

#define TL_ACT_REF    (TL_EXT_REF_MAX + 1u)
#define TL_ACT_DOUBTS (TL_WHY_MAX - 48u)
#define TL_ACT_HEX    (2u * TL_ID_BYTES + 1u)

struct tl_act_debt {
    struct tl_case c; /* borrows `record` */
    char *record;
    char *number;  /* or else its id */
    int64_t share; /* of the amount that is being divided */
    bool former;   /* it was placed with the member, and has left it */
    bool hidden;   /* and the member may not read it: `c` has only id, currency and owner */
};

struct tl_act_step {
    size_t debt;
    uint16_t type;
    const char *what; /* NULL: it gets a row only if it fails */
    int64_t amount_minor;
    struct tl_day due;
    char ref[TL_ACT_REF];
    char same_as[TL_ACT_REF]; /* the payment of another route's that it is; or "" */
    char *bytes;              /* the entry; NULL: it is recorded already */
    size_t len;
    enum { TL_STEP_RECORDED, TL_STEP_REPEAT, TL_STEP_FLAGGED, TL_STEP_DENIED } outcome;
    char *reason;
    char rule[40]; /* that denied or flagged it, if one did */
};

struct tl_action_session {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    struct tl_records *records;
    const struct tl_target *target;
    struct tl_why *why;
    enum tl_status status;
    uint32_t self;
    char *customer;     /* NULL: the invoice has none */
    bool whole;         /* the target is the customer */
    enum tl_unit unit;  /* that the debts were widened to */
    struct tl_id named; /* the first debt before that */
    char apart[200];    /* the jobs that it leaves out, for a message */
    bool offers;        /* debts that are only offered to the member count too */
    bool former;        /* and those that were placed with it */
    bool hosted;        /* and all those of its clients */
    bool shared;        /* another creditor has a customer with the whole customer's number */
    uint64_t owners;    /* a set (tl/party.h): tl_act_load takes only their debts; 0: anybody's */
    uint16_t currency;
    int32_t on;
    int64_t time_s; /* of the entries; 0: not known */
    int32_t offset_min;
    char ref[TL_ACT_REF];
    bool journaled;    /* the caller has stored the entries, and sends them again itself */
    bool has_doc_hash; /* of the entries */
    struct tl_hash doc_hash;
    struct tl_act_debt *debt; /* oldest first */
    size_t debts;
    size_t debt_cap;
    struct tl_act_step *step;
    size_t steps;
    size_t step_cap;
    struct tl_json *installments;
    uint64_t mark; /* workspace/locks.h */
    bool locked;
    bool money; /* another route may report it too, so it takes the lock for payments */
    struct tl_payments_lock payments;
    bool stalled; /* earlier entries are not final, so its own are only stored (post/waiting.h) */
    char doubts[TL_ACT_DOUBTS]; /* sentences */
};

/* ---- target.c ---- */

/* tl_act_open finds no debts.  tl_act_begin finds the target's; `need` is what it must be. */
void tl_act_open(struct tl_action_session *a, struct tl_workspace *ws,
                 const struct tl_target *target, struct tl_why *why);
void tl_act_begin(struct tl_action_session *a, struct tl_workspace *ws,
                  const struct tl_target *target, enum tl_target_kind need, struct tl_why *why);
/* tl_act_find is the second half of tl_act_begin.  It holds the customer's lock until tl_act_free.
 */
void tl_act_find(struct tl_action_session *a, enum tl_target_kind need);
/* tl_act_find looks, and looks again for as long as tl_act_lock says so. */
void tl_act_look(struct tl_action_session *a, enum tl_target_kind need);
bool tl_act_lock(struct tl_action_session *a);
/* tl_act_begin_money also finds the debts that have left an agency, as a paid one does at once: the
 * entry may be on one of them already.  tl_act_is_new must follow. */
void tl_act_begin_money(struct tl_action_session *a, struct tl_workspace *ws,
                        const struct tl_target *target, struct tl_why *why);
/* tl_act_load for the other customers of `customer`'s payer (records/payers.h).  `known` is one of
 * its debts. */
void tl_act_load_related(struct tl_action_session *a, const char *customer,
                         const struct tl_id *known);
/* tl_act_find for an invoice or a customer, where a parent stands for its jobs too. */
void tl_act_find_payer(struct tl_action_session *a);
/* Makes `debt` the debts of the unit, which moves them.  A named invoice brings those of its latest
 * plan, or for a receipt all of its payer's.  A named parent keeps the jobs that share its address.
 * tl_act_named finds the named invoice again. */
void tl_act_widen(struct tl_action_session *a, enum tl_unit unit);
size_t tl_act_named(const struct tl_action_session *a);
/* tl_act_begin and tl_act_widen. */
void tl_act_begin_unit(struct tl_action_session *a, struct tl_workspace *ws,
                       const struct tl_target *target, enum tl_unit unit, struct tl_why *why);
/* Drops the other debts.  Call it before any step is planned. */
void tl_act_keep(struct tl_action_session *a,
                 bool (*keeps)(struct tl_action_session *a, const struct tl_act_debt *debt));
/* It fails if no debt is left. */
void tl_act_drop_former(struct tl_action_session *a);
/* tl_act_load adds the member's debts that meet an SQL condition on case_now c and name n. */
void tl_act_load(struct tl_action_session *a, const char *condition, const char *value);
void tl_act_fail(struct tl_action_session *a, enum tl_status status, const char *field,
                 const char *format, ...) TL_PRINTF(4, 5);
/* Returns the status. */
enum tl_status tl_act_free(struct tl_action_session *a);
const char *tl_act_hex(char out[TL_ACT_HEX], const struct tl_act_debt *debt);
/* The target, for a message.  A page names an invoice by its id, but people know its number. */
const char *tl_act_target_name(const struct tl_action_session *a);
/* It has not ended, and something is owed. */
bool tl_act_owes(const struct tl_act_debt *debt);

/* ---- doubts.c: see enum tl_doubts ---- */

/* tl_act_doubt notes one sentence, without a period. */
void tl_act_doubt(struct tl_action_session *a, const char *format, ...) TL_PRINTF(2, 3);
/* The same, if the target is one invoice and that is closed. */
void tl_act_doubt_closed(struct tl_action_session *a);
/* tl_act_ask fails if there are doubts and the caller wants to be asked.  tl_act_send calls it, and
 * so must whatever stores something earlier.  tl_act_report calls tl_act_warn. */
void tl_act_ask(struct tl_action_session *a);
void tl_act_warn(const struct tl_action_session *a);

/* ---- amount.c ---- */

/* tl_act_amount settles the currency, drops a customer's debts in others, and reads the amount,
 * which is 0 if there is none. */
int64_t tl_act_amount(struct tl_action_session *a, const struct tl_amount *amount, bool required);
/* The same for a debt that is not there yet; `usual` is the default currency, or 0. */
int64_t tl_act_new_amount(struct tl_action_session *a, const struct tl_amount *amount,
                          uint16_t usual);
const char *tl_act_money(char out[TL_MONEY_TEXT], const struct tl_action_session *a, int64_t minor);
/* Notes a doubt if the amount is more than the open debts. */
void tl_act_doubt_excess(struct tl_action_session *a, int64_t amount);
/* tl_act_divide adds to the shares as a payment goes, and returns what is left. */
int64_t tl_act_divide(struct tl_action_session *a, int64_t amount);
/* The same for money beyond all that is owed, which recovers what was written off. */
int64_t tl_act_recover(struct tl_action_session *a, int64_t amount);

/* ---- earlier.c ---- */

/* An entry of money that counted, and was not undone. */
struct tl_act_entry {
    size_t debt;
    char name[TL_ACT_REF];
    char ref[TL_ACT_REF];
    int64_t amount_minor; /* above zero */
    int32_t on;
    bool mine;
    bool entered_today;
    bool reversed;
    bool gives; /* credit, to another case */
};
struct tl_act_entries {
    struct tl_act_entry *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
struct tl_act_entries tl_act_entries(struct tl_action_session *a, uint16_t type);
/* The sum of the entries that are parts of the same one as `one`. */
int64_t tl_act_entries_sum(const struct tl_act_entries *entries, const struct tl_act_entry *one);
/* What the customer has put into the debts and not taken out again: payments and credit. */
int64_t tl_act_put_in(struct tl_action_session *a);
/* tl_act_is_new is false for a repeat, which gets its rows; and for a conflict, which fails.  An
 * amount of 0 equals any.  A payment is compared only by its reference.  For a new
 * entry, it drops the debts that have left the member, unless it is a payment on one invoice; and
 * notes a doubt if an earlier entry may be the same one. */
bool tl_act_is_new(struct tl_action_session *a, struct tl_act_step step, bool again);
/* tl_act_check_once follows the planning.  It fails if a customer's repeated reference would add an
 * entry of this type: the first request cannot have meant the debts that fit only now. */
void tl_act_check_once(struct tl_action_session *a, uint16_t type);

/* ---- listed.c ---- */

/* tl_act_is_listed fails if a list may have shown the step and the user has not said.  True: one
 * has, and the operation's date and the shares are now those that explain it. */
bool tl_act_is_listed(struct tl_action_session *a, const struct tl_act_step *step,
                      enum tl_pay_listed listed);
/* tl_act_check_unlisted fails, or warns if no later date is possible, when the contract would take
 * a share of new money to explain a list's decrease.  It asks if `listed` is no answer. */
void tl_act_check_unlisted(struct tl_action_session *a, const struct tl_act_step *step,
                           enum tl_pay_listed listed);
/* The day on which the invoice came.  A list may bring one long after its date. */
int32_t tl_act_billed_on(const struct tl_action_session *a, const struct tl_case *c);
/* The debt has this number, or is a list's credit row with it.  Accepts NULL. */
bool tl_act_is_numbered(const struct tl_act_debt *debt, const char *ref);

/* ---- send.c ---- */

/* Without a body the step is a repeat.  Without a reference it has the operation's. */
void tl_act_add(struct tl_action_session *a, struct tl_act_step step, const void *body);
/* The operation's reference: the user's, or one that follows from the debts' state and `salt`. */
void tl_act_name(struct tl_action_session *a, const char *prefix, int64_t salt);
bool tl_act_has_ref(const struct tl_action_session *a, size_t debt, uint16_t type, const char *ref);
/* Asks the ledger about each planned entry, and fails if it would deny one.  Entries on several
 * debts are not atomic, so an act that must cover all of them or none calls this first. */
void tl_act_try(struct tl_action_session *a);
void tl_act_send(struct tl_action_session *a);
/* tl_act_report sends the rows; tl_act_end is tl_act_send, that, and tl_act_free. */
void tl_act_report(struct tl_action_session *a, struct tl_sink *sink);
enum tl_status tl_act_end(struct tl_action_session *a, struct tl_sink *sink);

/* ---- went_back.c ---- */

/* The payment has the target's reference as its name, or else from a route that saw it too. */
bool tl_act_goes_by_ref(const struct tl_action_session *a, const struct tl_act_entries *payments,
                        const struct tl_act_entry *one);
/* It fails if the bank has reversed an equal payment, which may be the return that is meant. */
void tl_act_check_returned(struct tl_action_session *a, const struct tl_act_entry *meant,
                           int64_t amount);
/* tl_act_is_new for a refund, which another route may have recorded. */
bool tl_act_is_new_refund(struct tl_action_session *a, struct tl_act_step step, bool again);
/* After tl_act_send, it keeps the sightings of the reversals, or of the refunds. */
void tl_act_note_went_back(struct tl_action_session *a, uint16_t type);

/* ---- stops.c ---- */

/* The regime of a dispute that reaches the member about this debt. */
uint8_t tl_act_regime(const struct tl_action_session *a, const struct tl_case *c);
/* Such a dispute is open already. */
bool tl_act_is_disputed_so(const struct tl_case *c, const struct tl_body_dispute *body);

/* ---- notes.c ---- */

/* tl_notes_field gives the caller the notes in a person's field, from 1; NULL if it lacks that
 * field.  A note is an array: date, text, and perhaps the version of the data that added it. */
struct tl_json *tl_notes_field(struct tl_list fields, unsigned number);

/* ---- write_off.c ---- */

/* After tl_act_send of a loss: it warns, if the debt is on the creditor's lists. */
void tl_act_remind_to_book(struct tl_action_session *a, size_t debt);

/* ---- credit.c ---- */

/* tl_act_credit_case plans a case without debt for the customer, and returns its place. */
size_t tl_act_credit_case(struct tl_action_session *a, const char *number);

#endif

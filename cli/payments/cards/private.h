/* private.h -- what only the files of payments/cards share. */
#ifndef TL_PAYMENTS_CARDS_PRIVATE_H
#define TL_PAYMENTS_CARDS_PRIVATE_H

#include "processor.h"

#include "actions/act.h"
#include "pipeline/charge_notices.h"

#include "tl/asks.h"
#include "tl/offers.h"
#include "tl/overpayments.h"

/* ---- course.c ----
 * What the facts about one payment add up to, and which entries the ledger lacks.
 *
 * No I/O and no clock.  Once tl_course_plan adds nothing more, the entries add up to
 * tl_course_target, less what no debt may take. */

/* The records keep the numbers of these three. */
enum tl_course_state {
    TL_COURSE_OPEN = 0,
    TL_COURSE_PENDING = 1,
    TL_COURSE_EXPIRED = 2,
    TL_COURSE_FAILED = 3,
    TL_COURSE_PAID = 4
};
extern const char *const tl_course_states[TL_COURSE_PAID + 1];
enum tl_course_cause { TL_CAUSE_PAYMENT = 0, TL_CAUSE_REFUND = 1, TL_CAUSE_CHARGEBACK = 2 };
#define TL_COURSE_CAUSES 3
enum tl_course_outcome {
    TL_OUTCOME_INTENDED = 0,
    TL_OUTCOME_RECORDED = 1,
    TL_OUTCOME_FLAGGED = 2,
    TL_OUTCOME_DENIED = 3
};

struct tl_course_entry {
    size_t share;
    uint16_t type; /* a payment, a reversal or a refund */
    size_t undoes; /* of a reversal: the entry */
    int64_t amount_minor;
    int64_t at_s;
    enum tl_course_cause cause;
    enum tl_course_outcome outcome;
    uint64_t leaf;
};

struct tl_course_share {
    struct tl_id case_id;
    int64_t amount_minor;
    /* The debt as it is now: */
    const char *held; /* why it may take no money; or NULL */
    bool for_dispute; /* and that reason will pass */
    int64_t credit_minor;
    int64_t spare_minor;  /* credit that the portal cannot refund; it pays what a reversal leaves */
    bool paid;            /* nothing is owed */
    bool listed;          /* lists of open items follow it */
    bool left;            /* it has left the member, which knows only what its own entries did */
    int64_t reowed_minor; /* of such a debt: what refunds made owed again */
    /* What the ledger made of the share's entries: */
    bool settled;  /* a settlement was completed since the first */
    bool missed;   /* an installment or a settlement was missed since a reversal */
    bool lost;     /* an arrangement ended so, and is not restored */
    bool absorbed; /* a payment was taken to explain a list's decrease */
};

struct tl_course {
    uint16_t currency;
    struct tl_course_share share[TL_CARD_DEBTS_MAX];
    size_t shares;
    /* A person has dealt with so much, when so much had gone back.  More that goes back is that. */
    int64_t aside_minor;
    int64_t aside_after_minor;
    /* When the ledger last had all the facts: */
    int64_t seen_refunded_minor;
    int64_t seen_posted_minor;
    /* From tl_course_add_up: */
    enum tl_course_state state;
    bool by_bank;
    enum tl_failure failure; /* the reason that its facts give for a failure or a chargeback */
    int64_t failed_s;
    bool unexpected; /* no payment has the amount and currency that were asked for */
    bool foreign;    /* a fact is in another currency, and does not count */
    int64_t paid_minor;
    int64_t back_minor[TL_COURSE_CAUSES]; /* by cause */
    int64_t at_s[TL_COURSE_CAUSES]; /* by cause: the payment, and the last change of the others */
    char payment[TL_CARD_NAME];
    struct tl_course_entry *entry; /* tl_mem_free */
    size_t entries;
    size_t cap;
};

/* Neither the order of the facts nor a repeat matters. */
void tl_course_add_up(struct tl_course *c, const struct tl_card_fact *facts, size_t count);
int64_t tl_course_back(const struct tl_course *c);
int64_t tl_course_aside(const struct tl_course *c);
/* What the member has of the payment, and should have on the ledger. */
int64_t tl_course_target(const struct tl_course *c);
/* What the entries add up to, of one share or of all. */
#define TL_COURSE_ALL SIZE_MAX
int64_t tl_course_posted(const struct tl_course *c, size_t share);
/* Divides the money that waits among the shares.  Gives the rest, for which none has room. */
int64_t tl_course_waiting(const struct tl_course *c, int64_t parts[TL_CARD_DEBTS_MAX]);
/* The contract denied one of its entries, so a person must go on. */
bool tl_course_is_stuck(const struct tl_course *c, size_t share);
void tl_course_append(struct tl_course *c, struct tl_course_entry entry);
/* Appends the next entries; false: there are none.  Post them, look at the debts, and ask again. */
bool tl_course_plan(struct tl_course *c);

/* ---- card session ----
 * One operation on card payments, and their rows in the member's records.
 *
 * The first failure stays in `status` or in the database's handle, and later calls do nothing. */

#define TL_CARD_NOTE   320u
#define TL_CARD_DEED   33u
#define TL_CARD_PAGE_S 3600 /* how long a hosted page is open; the balance may change meanwhile */
/* A processor remembers an idempotency key for a day.  After that, a repeat could pay twice. */
#define TL_CARD_REPEAT_S (INT64_C(23) * 3600)

struct tl_card_session {
    struct tl_workspace *ws;
    const struct tl_processor *processor; /* or NULL */
    struct tl_db *db;
    struct tl_why *why;
    enum tl_status status;
    int64_t now_s;
};

struct tl_checkout {
    char id[TL_CARD_ID];
    char message[TL_CARD_ID];
    uint8_t debtor;
    bool automatic;
    bool live;
    int64_t made_s;
    int64_t due;              /* counts what has been learned */
    int64_t done;             /* and how much of that the ledger has */
    char note[TL_CARD_NOTE];  /* for a person */
    char alarm[TL_CARD_NOTE]; /* a part of the note that no fact gives */
    char deed[TL_CARD_DEED];
    struct tl_course course;
};

/* ---- store.c ---- */

void tl_card_session_open(struct tl_card_session *k, struct tl_workspace *ws,
                          const struct tl_processor *processor, struct tl_why *why);
bool tl_card_session_ok(struct tl_card_session *k);
/* Returns the status. */
enum tl_status tl_card_session_end(struct tl_card_session *k);
void tl_card_session_fail(struct tl_card_session *k, enum tl_status status, const char *field,
                          const char *text);
void tl_card_session_commit(struct tl_card_session *k);
/* One statement as a transaction.  Gives how many rows it changed. */
int64_t tl_card_session_write(struct tl_card_session *k, const char *sql,
                              const struct tl_cell *cells, size_t count);
/* The first column of each row, as an array for the caller. */
struct tl_json *tl_card_session_texts(struct tl_card_session *k, const char *sql,
                                      const struct tl_cell *cells, size_t count);
/* An id that follows from its parts and tells nothing of them. */
void tl_card_session_id(const struct tl_card_session *k, char out[TL_CARD_ID], const char *key,
                        struct tl_bytes more);
/* The day of a Unix time on this machine, but not after today. */
int32_t tl_card_day(int64_t time_s);

/* In a transaction.  A checkout that is there stays as it is. */
void tl_checkout_insert(struct tl_card_session *k, const struct tl_checkout *checkout);
/* With its shares, entries and what its facts add up to.  Free it with tl_checkout_free, also if it
 * is not found. */
bool tl_checkout_load(struct tl_card_session *k, const char *id, struct tl_checkout *out);
void tl_checkout_free(struct tl_checkout *checkout);
/* In a transaction.  It marks what the fact is about as due. */
void tl_fact_insert(struct tl_card_session *k, const struct tl_card_fact *fact);
/* Asks for a person, for a reason that no fact gives. */
void tl_checkout_alarm(struct tl_card_session *k, const char *id, const char *text);

/* ---- ledger.c ---- */

/* tl_card_debts_open begins to act on debts, also on those that have left the member. */
void tl_card_debts_open(struct tl_card_session *k, struct tl_action_session *a);
/* The debt's place in `a`, where it is loaded if need be; or SIZE_MAX.  Loading moves others. */
size_t tl_card_debt(struct tl_action_session *a, const struct tl_id *id);
/* Frees `a`, and takes over its failure. */
void tl_card_debts_close(struct tl_card_session *k, struct tl_action_session *a);
/* What became of the member's entry with this reference; TL_OUTCOME_INTENDED if it is not there. */
enum tl_course_outcome tl_card_entry_find(struct tl_action_session *a, const struct tl_id *id,
                                          uint16_t type, const char *ref, uint64_t *leaf);
/* An entry of one type and reference for each of several debts. */
struct tl_card_entries {
    const struct tl_id *debt;
    size_t count;
    const bool *wanted;        /* of each debt; NULL: all */
    const union tl_body *body; /* of each debt; NULL: the type has none */
};
/* Sends those that are not there, in one envelope.  `leaf` gets the first that the ledger has, or
 * 0.  False: one was denied, or its debt is out of the member's reach. */
bool tl_card_entries_post(struct tl_action_session *a, struct tl_act_step step,
                          const struct tl_card_entries *all, uint64_t *leaf);

/* The date of a payment: the day it arrived, unless only the day it was started keeps a deadline.
 */
int32_t tl_card_payment_day(struct tl_action_session *a, const struct tl_act_step *step,
                            int32_t started_on, int32_t arrived_on);

/* Fills in what the ledger made of a share's entries. */
void tl_card_effects(struct tl_action_session *a, const struct tl_act_debt *debt,
                     struct tl_course *c, size_t share);

/* ---- settle.c ---- */

/* Fills in what the shares say of their debts. */
void tl_checkout_look(struct tl_action_session *a, struct tl_checkout *checkout);
/* typed_refunds.c; after tl_checkout_look.  A refund that staff recorded may become an entry. */
void tl_checkout_adopt_refund(struct tl_card_session *k, struct tl_action_session *a,
                              struct tl_checkout *checkout);
/* How much of a share is credit on its debt; after tl_checkout_look. */
int64_t tl_checkout_credit(const struct tl_course *c, size_t share);
struct tl_card_payer {
    struct tl_id case_id;
    uint8_t debtor;
    const char *message; /* by which the debtor signed in; or "" */
};
/* Puts a note into the staff's queue, once for each key.  The payer gets their answer. */
void tl_card_ask(struct tl_card_session *k, struct tl_card_payer payer, const char *key,
                 const char *text, enum tl_urgency urgency);
/* What a person must know, or "". */
void tl_checkout_note(char note[TL_CARD_NOTE], const struct tl_checkout *checkout);
/* Brings the ledger into line with the facts, unless another program is at it.  Only for the
 * portal's key, which may reverse no payment that another key recorded. */
void tl_checkout_settle(struct tl_card_session *k, const char *id);

/* ---- open_pages.c ---- */

/* What the debts of a page still need.  A page is expired once that has fallen. */
int64_t tl_page_left(struct tl_card_session *k, const struct tl_course *c);
/* Expires a debt's open pages.  False: one may have been paid, or the session has failed. */
bool tl_pages_expire(struct tl_card_session *k, const struct tl_id *case_id);
/* Expires the page if it is outdated or a debit waits for that, and forgets it once it is over. */
void tl_page_review(struct tl_card_session *k, const char *id);

/* ---- hosted.c ---- */

/* Asks the processor for the hosted page, and checks its address. */
void tl_card_page_ask(struct tl_card_session *k, const struct tl_card_order *order,
                      struct tl_card_page *page);

/* ---- copy.c ---- */

/* The same checkout always gives the same text, as a repeated request needs. */
const char *tl_checkout_copy(const struct tl_card_session *k, const struct tl_checkout *checkout,
                             char out[TL_CARD_COPY]);
/* In a transaction.  Puts back the fact's checkout from its copy, if a restore has lost it. */
void tl_checkout_rebuild(struct tl_card_session *k, const struct tl_card_fact *fact);

/* ---- events.c ---- */

/* False from a restore until a poll has read what the processor did meanwhile. */
bool tl_cards_are_current(struct tl_card_session *k);
void tl_cards_poll(struct tl_card_session *k);

/* ---- refund.c ---- */

void tl_refund_send(struct tl_card_session *k, const char *refund);

/* ---- list.c ---- */

void tl_checkout_show(struct tl_card_session *k, const char *id, struct tl_sink *sink);

/* ---- mandate.c ----
 * A debtor's authorization of automatic payments by card.
 *
 * A card is charged only while the records say that its authorization is active, and the ledger's
 * latest authorization of the debt is this one and stands.  Either can stop it alone.
 *
 * The table card_mandate has a row for each debt of an authorization, with its own state.  One
 * charge pays those that are active (ADR 194).
 *
 * The table card_basis has, for an authorization and for each automatic charge, the authorization
 * and the debt's `terms_leaf` when it was made.  Older ones have no row. */

/* Days after its due date on which an installment is still charged, as after an outage. */
#define TL_MANDATE_LATE_DAYS TL_CHARGE_LATE_DAYS

/* The records and their queries have these numbers. */
enum tl_mandate_state {
    TL_MANDATE_ASKED = 0, /* the debtor has agreed; the card may not be saved yet */
    TL_MANDATE_ACTIVE = 1,
    TL_MANDATE_STOPPED = 2,
    TL_MANDATE_FORGOTTEN = 3 /* and the processor has dropped the card */
};

struct tl_mandate_share {
    struct tl_id case_id;
    int64_t most_minor; /* its usual part of a charge */
    uint32_t broken;    /* the debt's broken plans then: it does not cover a plan after another */
    enum tl_mandate_state state;
};

struct tl_mandate {
    char id[TL_CARD_ID];
    struct tl_id case_id; /* of the first share; notes and the ids of charges go by it */
    struct tl_mandate_share share[TL_CARD_DEBTS_MAX];
    size_t shares;
    char message[TL_CARD_ID];
    uint8_t debtor;
    bool live;
    int64_t most_minor;
    uint16_t currency;
    int32_t first_on;
    int64_t terms_leaf; /* the latest of its debts' when the debtor agreed; 0: not known */
    char words[TL_AUTOPAY_TEXT];
    int64_t made_s;
    enum tl_mandate_state state; /* the lowest of its shares' */
    char deed[TL_CARD_DEED];
    char customer[TL_CARD_NAME]; /* "": the card is not saved */
    char card[TL_CARD_NAME];
    int64_t saved_s;
};

/* A debt, as far as automatic payments depend on it. */
struct tl_autopay_debt {
    struct tl_id case_id;
    bool ours;                /* the member collects it */
    bool held;                /* by a hold or a dispute */
    bool authorized;          /* on the ledger */
    bool stopped;             /* since, on another debt of its plan */
    char mandate[TL_CARD_ID]; /* of the ledger's latest authorization; "": it is not for a card */
    int64_t mandate_leaf;
    int64_t terms_leaf; /* of the last entry that began, changed or ended an arrangement */
    int64_t deal_leaf;  /* the same without changes */
    uint32_t broken;
    struct tl_arranged plan;
};

/* ---- mandate.c ---- */

bool tl_mandate_load(struct tl_card_session *k, const char *id, struct tl_mandate *out);
/* The caller frees it with tl_mem_free.  It is all zero for a debt that the member cannot read. */
struct tl_autopay_debt *tl_autopay_debt_new(struct tl_card_session *k, const struct tl_id *case_id);
/* NULL: the authorization was never for that debt. */
const struct tl_mandate_share *tl_mandate_share_of(const struct tl_mandate *m,
                                                   const struct tl_id *case_id);
/* The arrangement for which the debtor gave the authorization is over. */
bool tl_mandate_is_outlived(const struct tl_mandate *m, const struct tl_autopay_debt *debt);
/* The whole plan of a debt that `ours` is true of, to free with tl_mem_free.  `shares` gets the
 * caller the rows of tl_arranged_whole_of, unless it is NULL. */
struct tl_arranged *tl_autopay_whole_new(struct tl_card_session *k, const struct tl_id *case_id,
                                         struct tl_json **shares);
/* In a transaction. */
void tl_basis_insert(struct tl_card_session *k, const char *id, const char *mandate,
                     int64_t terms_leaf);
/* Stops the debt's cards, and notes that the ledger and the plan's other debts are to follow. */
void tl_stop_keep(struct tl_card_session *k, const struct tl_id *case_id, const char *id);
/* Records the authorization if its card is saved.  Any other id is ignored. */
void tl_mandate_activate(struct tl_card_session *k, const char *id);
void tl_mandate_forget(struct tl_card_session *k, const char *id);

/* ---- terms.c ---- */

void tl_autopay_words(struct tl_autopay *terms, const struct tl_autopay_request *request);

/* ---- stop.c ---- */

void tl_stop_record(struct tl_card_session *k, const char *id);

/* ---- charge.c ---- */

void tl_mandate_charge(struct tl_card_session *k, const char *id);

/* failure.c: what follows when a payment fails, or the processor does. */

/* ---- failure.c ---- */

/* Stores why the payment failed, for messages and pages, and ends the automatic payments that its
 * payer has disowned.  A repeat has no effect. */
void tl_checkout_keep_failure(struct tl_card_session *k, const struct tl_checkout *checkout);

/* ---- faults.c ---- */

enum tl_card_fault { TL_FAULT_CHARGES, TL_FAULT_PAGES, TL_FAULT_POLL, TL_FAULT_EVENTS, TL_FAULTS };
/* Puts a fault among the problems that Today and the summary show, or with a NULL cause takes it
 * away.  It works after a failure of `k`, and leaves that as it is.  Not in a transaction. */
void tl_card_fault_tell(const struct tl_card_session *k, enum tl_card_fault fault,
                        const char *cause);
/* Takes away those that have not come again for a week. */
void tl_card_faults_age(const struct tl_card_session *k);

/* ---- overpaid.c ----
 * Overpayments (tl/overpayments.h), for their refund and the list of card payments.
 */

/* Counts the card payments `c` on a debt that meet a condition. */
#define TL_CARDS_OF_DEBT(CONDITION)                                                                \
    "SELECT count(*) FROM card_share s JOIN card_checkout c ON c.id = s.checkout WHERE s.case_id"  \
    " = ? AND " CONDITION

/* Gives the caller the rows of one debt, named by its hex digits, or with NULL of all. */
struct tl_json *tl_overpayments_find(struct tl_card_session *k, const char *debt,
                                     const struct tl_overpayments_request *request);
/* Gives the caller an object with the amount to refund under each such payment's id. */
struct tl_json *tl_card_overpayments(struct tl_card_session *k);

/* stripe.c: stripe as a processor: requests (stripe.c) and events (stripe_events.c). */

/* The key of the metadata that has our id. */
#define TL_STRIPE_MARK "tallystick"
/* A value of metadata has at most 500 characters, so a copy takes the keys MARK_0, MARK_1... */
#define TL_STRIPE_VALUE_MAX 500u

/* Earlier versions lack a page's `allowed_payment_method_types`.  docs/guides/cards.md names it
 * too. */
#define TL_STRIPE_VERSION "2026-09-30.endive"

extern const struct tl_processor_kind tl_stripe;

/* One signature of the header Stripe-Signature is right, and at most five minutes from now. */
bool tl_stripe_is_signed(struct tl_bytes secret, const char *header, struct tl_bytes body,
                         int64_t now_s);
/* False: it is not an event, or lacks what its type must have. */
bool tl_stripe_read(const struct tl_json *event, struct tl_card_fact *fact);
/* The same of a refund; it leaves the time and the mode. */
bool tl_stripe_read_refund(const struct tl_json *refund, struct tl_card_fact *fact);
/* The types of events that we read; NULL after the last. */
const char *tl_stripe_event_type(size_t index);
bool tl_stripe_read_page(const struct tl_json *page, char url[TL_CARD_URL],
                         char session[TL_CARD_NAME]);
/* stripe_failures.c: what the error object of a charge means, and the reason of a dispute. */
enum tl_failure tl_stripe_error_failure(const struct tl_json *error);
enum tl_failure tl_stripe_dispute_failure(const struct tl_json *dispute);
int64_t tl_course_asked_minor(const struct tl_course *c);

#endif

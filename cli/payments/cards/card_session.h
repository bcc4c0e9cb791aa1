/* card_session.h -- one operation on card payments, and their rows in the member's records.
 *
 * The first failure stays in `status` or in the database's handle, and later calls do nothing. */
#ifndef TL_CARDS_CARD_SESSION_H
#define TL_CARDS_CARD_SESSION_H

#include "course.h"

#include "actions/act.h"

#include "tl/asks.h"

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
/* Sends one entry without a body or with it, unless it is there, and gives its outcome. */
enum tl_course_outcome tl_card_entry_post(struct tl_action_session *a, struct tl_act_step step,
                                          const void *body, uint64_t *leaf);

/* The date of a payment: the day it arrived, unless only the day it was started keeps a deadline.
 */
int32_t tl_card_payment_day(struct tl_action_session *a, const struct tl_act_step *step,
                            int32_t started_on, int32_t arrived_on);

/* Fills in what the ledger made of a share's entries. */
void tl_card_effects(struct tl_action_session *a, const struct tl_act_debt *debt,
                     struct tl_course *c, size_t share);

/* ---- settle.c ---- */

/* The reference of an entry, which is also the name of a payment. */
void tl_checkout_ref(char out[TL_ACT_REF], const struct tl_checkout *checkout, size_t entry);
/* Fills in what the shares say of their debts. */
void tl_checkout_look(struct tl_action_session *a, struct tl_checkout *checkout);
/* typed_refunds.c; after tl_checkout_look.  A refund that staff recorded may become an entry. */
void tl_checkout_adopt_refund(struct tl_card_session *k, struct tl_action_session *a,
                              struct tl_checkout *checkout);
/* How much of a share is credit on its debt; after tl_checkout_look. */
int64_t tl_checkout_credit(const struct tl_course *c, size_t share);
/* The credit of a share that a list moved to the case `*holder`; after tl_checkout_look. */
int64_t tl_checkout_moved(struct tl_action_session *a, const struct tl_course *c, size_t share,
                          struct tl_id *holder);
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

/* ---- events.c ---- */

void tl_cards_poll(struct tl_card_session *k);

/* ---- moved.c ---- */

/* tl_checkout_bring_back moves so much credit from the cases of a list's rows back to the debts
 * that were overpaid, if they have that much; 0: all.  Gives what they had.  Not for the portal's
 * key. */
int64_t tl_checkout_bring_back(struct tl_card_session *k, struct tl_checkout *checkout,
                               int64_t minor);

/* ---- refund.c ---- */

void tl_refund_send(struct tl_card_session *k, const char *refund);

/* ---- list.c ---- */

void tl_checkout_show(struct tl_card_session *k, const char *id, struct tl_sink *sink);

#endif

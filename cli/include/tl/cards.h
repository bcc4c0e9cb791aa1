/* tl/cards.h -- payments on a processor's hosted page, and automatic ones by saved card.
 *
 * Card data never reach us, and the processor learns only an amount and a random id.  Its events
 * are stored as facts in the member's records.  The ledger's entries follow from all the facts
 * about a payment, so repeats and the order of events do not change what is paid.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CARDS_H
#define TL_CARDS_H

#include "tl/actions.h"
#include "tl/stored_values.h"

#define TL_CARD_ID          21u   /* of a checkout or an authorization, with its terminator */
#define TL_CARD_URL         2048u /* likewise */
#define TL_CARD_DEBTS_MAX   32u   /* of one payment */
#define TL_CARD_LEAST_MINOR 50
#define TL_CARD_MOST_MINOR  99999999

/* ---- the processor ---- */

struct tl_fields;
struct tl_yaml_node;
/* Any number of threads may share one. */
struct tl_processor;

/* tl_processor_parse reads the section `cards` (docs/reference/settings.md), and no secret.
 * NULL: there is no such map, or `fields` has the failure. */
struct tl_processor *tl_processor_parse(struct tl_fields *fields);
/* tl_processor_hold copies a secret, which then stands for the file of that name beside the
 * settings.  Call it before other threads have the processor. */
void tl_processor_hold(struct tl_processor *processor, const char *name, const char *secret);
/* tl_processor_check fails unless all its secrets can be read.  TL_ERR_REFUSED, here and from
 * whatever needs the key: it is a test key, and the ledger is not a trial. */
TL_MUST_USE enum tl_status tl_processor_check(const struct tl_processor *p, struct tl_why *why);
/* It fails if the key is unreadable or malformed, and asks no server. */
TL_MUST_USE enum tl_status tl_processor_is_live(const struct tl_processor *processor, bool *live,
                                                struct tl_why *why);
/* tl_processor_try logs in, and changes nothing. */
TL_MUST_USE enum tl_status tl_processor_try(const struct tl_processor *processor,
                                            struct tl_why *why);
/* The origin of its hosted pages, such as https://checkout.example.com. */
const char *tl_processor_pages(const struct tl_processor *processor);
/* Accepts NULL. */
void tl_processor_free(struct tl_processor *processor);
/* Whether processors count this currency as the ledger does. */
bool tl_card_takes(uint16_t currency);

/* What the hosted page needs. */
struct tl_card_visit {
    const char *key;      /* the same for each repeat of the request */
    const char *message;  /* that the debtor signed in by; optional */
    uint8_t debtor;       /* of a joint debt */
    const char *language; /* "en" or "es" */
    const char *back_url; /* where the debtor returns; the id is appended */
    const char *quit_url; /* and after giving up */
};
struct tl_card_page {
    char id[TL_CARD_ID];
    char url[TL_CARD_URL]; /* "": the page has been used; go to `back_url` */
};

/* ---- one payment ---- */

struct tl_card_share {
    struct tl_id case_id;
    int64_t amount_minor;
};
/* The debtor's direction. */
struct tl_card_shares {
    struct tl_card_share item[TL_CARD_DEBTS_MAX];
    size_t count;
};
/* It expires the debts' other pages.  TL_ERR_CONFLICT: one of those may have been paid.
 * TL_ERR_REFUSED: a debt is
 * not the member's to collect, is disputed and one of several, or has less undisputed than its
 * share.  TL_ERR_RANGE: the sum is too small or too large. */
TL_MUST_USE enum tl_status tl_card_checkout(struct tl_workspace *ws,
                                            const struct tl_processor *processor,
                                            const struct tl_card_visit *visit,
                                            const struct tl_card_shares *shares,
                                            struct tl_card_page *page, struct tl_why *why);

/* The id that tl_card_checkout gives for this key and these shares. */
TL_MUST_USE enum tl_status tl_card_checkout_id(struct tl_workspace *ws, const char *key,
                                               const struct tl_card_shares *shares,
                                               char id[TL_CARD_ID], struct tl_why *why);

/* tl_card_outcome tells what became of a hosted page: {state, case, debtor, amount_minor, currency,
 * made_s, paid_s, automatic, usable} and, once the ledger has it, `deed` (tl/debtor.h).  The state
 * is open, pending, expired, failed or paid; for a card to save, open, saved or stopped.  `usable`:
 * the page can still be completed. It needs no node.  TL_ERR_NOT_FOUND. */
TL_MUST_USE enum tl_status tl_card_outcome(struct tl_workspace *ws, const char *id,
                                           struct tl_json **out, struct tl_why *why);
/* What a debtor is told of the money that a debt's balance lacks. */
struct tl_money_on_way {
    int64_t coming_minor; /* by card, bank payment or debit */
    int64_t held_minor;   /* received, and not posted */
    bool in_inbox;        /* a bank receipt may be the debtor's; its amount may be another's */
};
TL_MUST_USE enum tl_status tl_money_on_way(struct tl_workspace *ws, const struct tl_id *case_id,
                                           struct tl_money_on_way *out, struct tl_why *why);

/* ---- events ---- */

/* TL_OK: the event is on disk, or does not concern us.  If the node answers, it is on the ledger
 * too.  TL_ERR_DENIED: the signature is wrong or stale.  TL_ERR_ENCODING: it is not an event. */
TL_MUST_USE enum tl_status tl_card_event(struct tl_workspace *ws,
                                         const struct tl_processor *processor,
                                         const char *signature, struct tl_bytes body,
                                         struct tl_why *why);

/* tl_cards_follow does all that is due: it fetches missed events, posts what waits, and sends
 * refunds and automatic charges.  Call it every minute or so; several programs may.  It goes on
 * after a failure and returns the first.  Without a processor it only posts. */
TL_MUST_USE enum tl_status tl_cards_follow(struct tl_workspace *ws,
                                           const struct tl_processor *processor,
                                           struct tl_why *why);

/* ---- automatic payments ---- */

#define TL_AUTOPAY_TEXT 2000u
struct tl_autopay {
    enum { TL_AUTOPAY_OFF, TL_AUTOPAY_BY_CARD, TL_AUTOPAY_BY_BANK } state;
    bool possible; /* a plan or settlement runs, without a hold, in a currency for cards */
    uint16_t currency;
    int64_t next_minor; /* the next installment that is not paid; 0: there is none */
    int32_t next_on;
    int64_t most_minor;         /* of one charge: as authorized, or as an authorization would be */
    bool whole;                 /* the amounts are those of a plan for several debts */
    bool too_low;               /* an installment is now above what was authorized */
    uint8_t cardholder;         /* the debtor whose card it is */
    char text[TL_AUTOPAY_TEXT]; /* what the debtor authorized, or would; or "" */
};
struct tl_autopay_request {
    struct tl_id case_id;
    const char *payee;    /* the member's name, as the debtor knows it */
    const char *phone;    /* optional */
    const char *language; /* "en" or "es" */
    const char *agreed;   /* for tl_autopay_start: the digest of the text that the debtor saw */
    bool anew; /* for tl_autopay_show: the terms of a new one, even if a card is in use */
    /* The visitor may pay only this debt.  Otherwise one authorization covers its whole plan. */
    bool alone;
};
TL_MUST_USE enum tl_status tl_autopay_show(struct tl_workspace *ws,
                                           const struct tl_autopay_request *request,
                                           struct tl_autopay *out, struct tl_why *why);
void tl_autopay_digest(char out[TL_CARD_ID], const char *text);
/* The authorization takes effect when the processor's event says that the card is saved.  It then
 * replaces an earlier one.  TL_ERR_REFUSED: it is not possible.  TL_ERR_STALE: the text changed. */
TL_MUST_USE enum tl_status tl_autopay_start(struct tl_workspace *ws,
                                            const struct tl_processor *processor,
                                            const struct tl_card_visit *visit,
                                            const struct tl_autopay_request *request,
                                            struct tl_card_page *page, struct tl_why *why);

struct tl_autopay_stopped {
    bool was_on;    /* by card or from a bank account */
    bool recorded;  /* false: the node did not answer, and tl_cards_follow will record it */
    uint64_t leaf;  /* of the revocation; 0: none */
    bool in_flight; /* a charge or debit had left already, and may still arrive */
};
/* tl_autopay_stop ends the automatic payments of a debt and its plan, of both kinds.  After TL_OK
 * no card is charged, even if the node is down.  `key` is the same for each repeat, which gets the
 * same answer. */
TL_MUST_USE enum tl_status tl_autopay_stop(struct tl_workspace *ws, const struct tl_id *case_id,
                                           const char *key, struct tl_autopay_stopped *out,
                                           struct tl_why *why);

/* ---- for staff ---- */

struct tl_card_list_request {
    struct tl_day since; /* default: 60 days ago.  What needs a person is always listed */
    bool waiting;        /* only that */
};
/* The payments; and for each currency, over all time, where the processor's money is.  Verdict:
 * TL_ERR_PARTIAL, the ledger differs from what was posted, as after a reversal by hand. */
extern const struct tl_shape tl_card_list_shape;
TL_MUST_USE enum tl_status tl_card_list(struct tl_workspace *ws,
                                        const struct tl_card_list_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* These give the payment's row.  `id` may be its beginning. */
extern const struct tl_shape tl_card_shape;
/* tl_card_refund has tl_cards_follow return money that no debt took: credit, or money that waits.
 * The default is all of it.  Credit that a list moved goes back to its debt first.
 * TL_ERR_REFUSED: there is less, another refund on its debts is on its way, or that list is of
 * today. */
TL_MUST_USE enum tl_status tl_card_refund(struct tl_workspace *ws, const char *id,
                                          const struct tl_amount *amount, struct tl_sink *sink,
                                          struct tl_why *why);
/* tl_card_close records that a person has dealt with its note.  Money that will post by itself, as
 * after a dispute, goes on waiting.  TL_ERR_REFUSED: other money waits.  `handled` says that it was
 * recorded by hand or passed on, so that it is never posted; that includes a disputed share, unless
 * the note is also about something else. */
TL_MUST_USE enum tl_status tl_card_close(struct tl_workspace *ws, const char *id, bool handled,
                                         struct tl_sink *sink, struct tl_why *why);

#endif

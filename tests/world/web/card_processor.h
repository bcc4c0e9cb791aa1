/* card_processor.h -- an imitation of Stripe, behind tl_http_send.
 *
 * Its state is plain data, so it can be in shared memory and outlive a crash of the office.  All
 * zeros is a new processor.  A full table or an unknown request fails the test.  For the test's
 * thread. */
#ifndef TL_WORLD_CARD_PROCESSOR_H
#define TL_WORLD_CARD_PROCESSOR_H

#include "internet.h"

#define CARD_PROCESSOR_URL  "https://cards.example.com"
#define CARD_WEBHOOK_SECRET "whsec_simulated"
#define CARDHOLDERS_MAX     1024
#define CARD_OBJECTS_MAX    8192
#define CARD_EVENTS_MAX     32768
#define CARD_KEY_BYTES      96
#define CARD_COPY_BYTES     501

/* One attempt to take money.  A repeated idempotency key makes no second one. */
struct card_charge {
    int64_t time_s;
    int64_t amount_minor;
    int cardholder;
    bool off_session; /* on a saved card; false: the cardholder was at the payment page */
    bool declined;    /* no money moved */
    int64_t refunded_minor;
    int64_t charged_back_minor;
    int64_t told_s; /* when an answer, webhook or poll first told the office; 0: not yet */
    char reference[CARD_KEY_BYTES]; /* the office's */
    char copy[CARD_COPY_BYTES];     /* its metadata */
};

/* A payment page, or a page that saves a card. */
struct card_session {
    int64_t amount_minor; /* 0: it saves a card */
    int64_t expires_s;
    int cardholder;
    bool closed;
    bool card_detached;
    char reference[CARD_KEY_BYTES];
    char copy[CARD_COPY_BYTES];
    char success_url[160];
};

struct card_event {
    int64_t time_s;
    int64_t amount_minor;
    int kind;
    int session;
    int charge;
};

/* The answer to an idempotency key, which lasts for a day. */
struct card_answer {
    char key[CARD_KEY_BYTES];
    uint8_t request_hash[16];
    int64_t time_s;
    uint16_t code;
    char body[1024];
    int charge; /* -1: the request made none */
};

struct card_processor {
    /* The log, oldest first. */
    struct card_charge charge[CARD_OBJECTS_MAX];
    int charges;

    /* Switches. */
    bool declines[CARDHOLDERS_MAX];
    bool lose_next_answer; /* of an off-session charge, which is carried out.  It resets itself */

    /* The processor's own. */
    struct card_session session[CARD_OBJECTS_MAX];
    struct card_event event[CARD_EVENTS_MAX];
    struct card_answer answer[CARD_EVENTS_MAX];
    int sessions;
    int events;
    int answers;
    int events_delivered;
};

/* Borrows the state.  Call it before a site starts. */
void card_processor_use(struct card_processor *state);
/* The hook runs when an off-session charge has taken money, before the office hears of it.  It may
 * _exit.  It belongs to this process, and NULL removes it. */
void card_processor_after_charge(void (*hook)(const struct card_charge *charge));

/* Sends the waiting webhooks to the portal.  Those that it does not take wait for the next call. */
void card_processor_deliver(void);
/* The cardholder's bank takes back what is left of charge[index].  False: nothing is left. */
bool card_processor_charge_back(int index);
/* For portal_visit.c: enters a card on the page at `url`.  Gives the address to return to, or NULL
 * if the card is declined or the page is closed or is not the processor's. */
const char *card_processor_enter_card(const char *url, int cardholder);
/* For internet.c. */
struct internet_answer card_processor_serve(const struct internet_request *request);

#endif

/* tl/requests.h -- what a debtor tells or asks in writing, and what follows at once.
 *
 * A request goes through three steps.  It is stored in the member's records.  Its words and files
 * become documents of the case, and its entries go on the ledger, dated on the day of receipt.
 * What needs a person then goes to the queue of replies (tl/asks.h).  If the node does not answer,
 * the request waits in the records for tl_requests_catch_up, which the sender calls before it sends
 * anything.  docs/guides/portal.md describes each kind.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_DEBTOR_REQUESTS_H
#define TL_DEBTOR_REQUESTS_H

#include "tl/debtor.h"
#include "tl/entry.h"
#include "tl/stored_values.h"
#include "tl/workspace.h"

/* The numbers are stored.  "All" means the open debts that tl_debtor_find gives. */
enum tl_request_kind {
    TL_REQUEST_DISPUTE,  /* of this debt, in writing */
    TL_REQUEST_EVIDENCE, /* more words or files about this debt */
    TL_REQUEST_CREDITOR, /* the name and address of this debt's original creditor */
    TL_REQUEST_PAUSE,    /* for hardship, on all */
    TL_REQUEST_HOLD,     /* on all, until staff release it: for news that a person must confirm */
    TL_REQUEST_LAWYER,   /* on all */
    /* Bankruptcy, death and military service set their hold on all: reported, not confirmed. */
    TL_REQUEST_BANKRUPTCY,
    TL_REQUEST_DEATH,
    TL_REQUEST_IDENTITY_THEFT, /* on every member's debts; it also disputes this one */
    TL_REQUEST_MILITARY,
    TL_REQUEST_CEASE,    /* all contact, on all */
    TL_REQUEST_HOURS,    /* on all, as are the next seven */
    TL_REQUEST_CHANNELS, /* stop some, or allow them again */
    TL_REQUEST_LANGUAGE,
    TL_REQUEST_ADDRESS,
    TL_REQUEST_EMAIL, /* it is also consent to write there */
    TL_REQUEST_PHONE, /* it ends the consents that were given for the old number */
    TL_REQUEST_TEXTS, /* consent, or its withdrawal */
    TL_REQUEST_ESIGN, /* likewise, to electronic notices: 15 USC 7001(c) */
    TL_REQUEST_COMPLAINT,
    TL_REQUEST_PERSON,
    TL_REQUEST_PRIVACY, /* to see, correct or erase personal data */
    TL_REQUEST_KINDS
};
/* "dispute", "identity-theft", ... */
extern const struct tl_names tl_request_kind_names;

#define TL_REQUEST_WORDS_MAX   16384u /* bytes */
#define TL_REQUEST_FILES       4u     /* of one request */
#define TL_REQUEST_FILE_MAX    (8u << 20)
#define TL_REQUEST_FILES_TOTAL 20u        /* of all requests about one person's debts */
#define TL_REQUESTS_A_DAY      50u        /* about one debt */
#define TL_REQUEST_LONGER      UINT32_MAX /* days: more than needs no person */
#define TL_REQUEST_CHANNEL_BITS                                                                    \
    (1u << TL_CHANNEL_CALL | 1u << TL_CHANNEL_LETTER | 1u << TL_CHANNEL_EMAIL |                    \
     1u << TL_CHANNEL_SMS)

/* A field that the kind does not use is an error. */
struct tl_debtor_request {
    enum tl_request_kind kind;
    struct tl_id case_id;
    uint8_t debtor;      /* 0: the first */
    const char *ref;     /* any text, the same for a repeat; only a hash of it goes on the ledger */
    int64_t time_s;      /* of receipt; 0: now */
    const char *message; /* by which the debtor signed in; optional */
    bool queued;         /* it came in a message, which the caller keeps in the queue as needed */
    bool oral;           /* it came by phone, so it is no written dispute or consent */
    /* The debtor's own; optional.  Card and Social Security numbers are masked. */
    const char *words;
    const char *wording; /* that the debtor agreed to; a consent and an email address need it */

    enum tl_dispute_reason reason;
    int64_t amount_minor; /* that is disputed; 0: all */
    bool has_hold;        /* default: manual */
    enum tl_hold hold;    /* or attorney, cease, fraud_investigation */
    uint32_t days;        /* of a pause; 0: the longest that needs no person */
    uint32_t chapter;     /* of a bankruptcy; 0: not known */
    struct tl_day since;  /* the day of death, or the first of service */
    struct tl_day until;  /* the last day of service */
    /* HOURS: contact only between these minutes of the debtor's day.  Equal minutes lift that. */
    uint32_t from_min;
    uint32_t to_min;
    uint32_t quiet_days; /* HOURS: no contact on these weekdays; bit 0 is Monday */
    /* CHANNELS: bits of enum tl_channel, out of TL_REQUEST_CHANNEL_BITS.  Texts come back only by
     * TL_REQUEST_TEXTS. */
    uint32_t stop;
    uint32_t allow;
    bool not_at_work;
    bool withdraw;        /* a consent */
    const char *language; /* en or es */
    const char *street;   /* in the United States */
    const char *street2;  /* optional */
    const char *city;
    const char *state;
    const char *postcode;
    const char *email;
    const char *phone;

    /* PDF, JPEG or PNG, by content.  Their names are not kept. */
    const struct tl_bytes *files;
    size_t file_count;
};

/* The note for staff has this line if the request is on the ledger. */
#define TL_REQUEST_IS_RECORDED "This request is recorded on the case."

#define TL_REQUEST_LEAVES 32u
struct tl_request_outcome {
    enum tl_request_result result;
    int32_t received_on;
    int32_t answer_by; /* when a person answers; TL_DATE_NONE: it is not in the queue */
    int32_t until_on;  /* the last day of a pause, or for our answer; or TL_DATE_NONE */
    /* A dispute or a request for the original creditor came in time, so that the collector must
     * stop until it has answered: 12 CFR 1006.38(c), (d). */
    bool must_stop;
    uint32_t files;                   /* that are stored */
    uint64_t leaf[TL_REQUEST_LEAVES]; /* of its entries and documents, the main entry first */
    size_t leaves;
};

/* tl_request_check needs no node.  TL_ERR_USAGE and TL_ERR_LIMIT name the field at fault. */
TL_MUST_USE enum tl_status tl_request_check(const struct tl_debtor_request *request,
                                            struct tl_why *why);
/* tl_request_make checks the request and carries it out.  After a failure nothing is promised, and
 * a repeat is safe.  A repeat gives the first outcome, or completes a request that waits.
 * TL_ERR_CONFLICT: the reference belongs to another request.  TL_ERR_FULL with the field "case":
 * too many today. */
TL_MUST_USE enum tl_status tl_request_make(struct tl_workspace *ws,
                                           const struct tl_debtor_request *request,
                                           struct tl_request_outcome *out, struct tl_why *why);
/* tl_requests_catch_up records the requests that wait, oldest first.  It needs the node only if
 * there are any. */
TL_MUST_USE enum tl_status tl_requests_catch_up(struct tl_workspace *ws, struct tl_why *why);

/* Records the privacy requests that are plain in waiting replies, each on its day of receipt.  It
 * warns of one that fails, which the next call tries again. */
void tl_privacy_replies_record(struct tl_workspace *ws);

/* How one of the visitor's debts stands today, for whoever offers these requests. */
struct tl_request_standing {
    bool consumer;
    bool collector; /* Regulation F binds the member for this debt */
    bool ended;
    bool disputed;
    bool dispute_stops;  /* a dispute today would be `must_stop` */
    bool creditor_stops; /* and a request for the original creditor */
    int32_t dispute_by;  /* the end of the validation period, or TL_DATE_NONE */
    int64_t owed_minor;
    uint16_t currency;
    uint32_t pause_days; /* the longest pause that needs no person; 0: none */
    bool paused;
    bool ceased;
    uint32_t from_min; /* as in the request */
    uint32_t to_min;
    uint32_t quiet_days;
    uint32_t stopped; /* channels */
    bool not_at_work;
    bool texts;
    bool esign;
    uint32_t files_left;
};
TL_MUST_USE enum tl_status tl_request_standing(struct tl_workspace *ws,
                                               const struct tl_debtor_visitor *who,
                                               const struct tl_id *case_id,
                                               struct tl_request_standing *out, struct tl_why *why);

#endif

/* story.h -- what truly happens to a small firm's invoices in a quarter, and who reports it when.
 *
 * It knows nothing of the product.  A history is one customer's part of the story: a firm's
 * customers share its deposits, payouts and price list.  Days count from a Monday, and amounts are
 * cents. */
#ifndef TL_TEST_STORY_H
#define TL_TEST_STORY_H

#include "gen.h"

#define CUSTOMERS   20
#define PARTS_MAX   4
#define HELD_MAX    40 /* payments in one bank line */
#define NEVER       9999
#define DEBITS_END  45
#define STORY_BYTES 100

enum method { BY_CHECK, BY_ACH, BY_WIRE, BY_TERMINAL, BY_CARD, BY_DEBIT };

struct customer {
    char number[12];
    char name[40];
    enum method method;
    int cites;       /* how often a transfer has the invoice's number, in percent */
    bool by_service; /* the bank shows another payer's name */
};

struct invoice {
    int customer;
    int64_t minor;
    char number[16];
    char old_number[16]; /* before `reissued_on` */
    int issued_on;
    int reissued_on;
    int64_t credit_minor; /* for what a short payment left */
    int credited_on;
};

struct payment {
    int customer;
    enum method method;
    struct {
        int invoice;
        int64_t minor;
    } part[PARTS_MAX];
    int parts;
    int64_t minor;
    int64_t fee_minor; /* kept by a bank or a terminal's processor */
    int check;
    int on;
    int banked_on;
    int booked_on; /* in the accounting system, from which the lists come */
    bool in_order; /* it pays the oldest open invoices, so the customer's number is enough */
    bool reported; /* by more than a list */
    int returned_on;
    int return_booked_on;
    int64_t return_fee_minor;
    int64_t refund_minor;
    int refunded_on;
};

enum line_kind {
    LINE_RECEIPT,
    LINE_DEPOSIT,
    LINE_TERMINAL,
    LINE_PAYOUT,
    LINE_BATCH,
    LINE_RETURN,
    LINE_REFUND,
    LINE_OTHER
};

struct line {
    enum line_kind kind;
    int on;
    int64_t minor;
    char text[STORY_BYTES];
    int payment[HELD_MAX];
    int payments;
};

enum event_kind {
    EVENT_LIST,
    EVENT_BANK,
    EVENT_INBOX,
    EVENT_DEBITS,
    EVENT_INVOICE,
    EVENT_REISSUE,
    EVENT_CREDIT,
    EVENT_PLAN,
    EVENT_TYPED,
    EVENT_API,
    EVENT_CARD,
    EVENT_CHARGEBACK,
    EVENT_PAYOUT,
    EVENT_RETURN_FILE,
    EVENT_REVERSAL,
    EVENT_REFUND
};

struct event {
    enum event_kind kind;
    int on;
    int subject; /* an invoice, payment or line */
};

struct habits {
    int list_day;      /* of the week; NEVER: invoices are entered one by one */
    int bank_every;    /* days; 0: no bank files */
    int types;         /* the share of payments that staff enter, in percent */
    int sends;         /* and that a program sends */
    int deposit_every; /* days; 0: each check is deposited alone */
    int books_lag;     /* at most */
    bool line_ids;     /* the bank's texts end with a number of its own */
    bool fee_in_return;
    bool prompt; /* the inbox is worked each week, and not only at the end */
};

struct story {
    struct gen gen;
    struct habits habits;
    int64_t price[4];
    struct customer customer[CUSTOMERS];
    struct invoice invoice[CUSTOMERS * PARTS_MAX];
    struct payment payment[CUSTOMERS * 16];
    struct line line[CUSTOMERS * 32];
    struct event event[CUSTOMERS * 64];
    int invoices, payments, lines, events;
    int last_on; /* of any report, but for lists and bank files */
};

void story_make(struct story *s, uint64_t seed);
/* The product decides when it debits, so these payments join while the story is told. */
int story_debit(struct story *s, int invoice, int64_t minor, int on);
void story_event(struct story *s, enum event_kind kind, int on, int subject);

bool story_chance(struct story *s, int percent);
int story_between(struct story *s, int least, int most);

const char *story_number(const struct invoice *invoice, int on);
/* What the accounting system shows at the end of a day.  It is negative after an overpayment. */
int64_t story_open(const struct story *s, int invoice, int on);

static inline int64_t story_card_fee(const struct payment *p)
{
    return p->minor * 29 / 1000 + 30;
}

#endif

/* telling.h -- tells a story (story.h) to the member, route by route, and answers its questions as
 * a clerk who knows the truth.  The clerk only answers: what posts without a question stands. */
#ifndef TL_TEST_TELLING_H
#define TL_TEST_TELLING_H

#include "debiting.h"
#include "story.h"

#define WHOLE     (-1) /* instead of a part of a payment */
#define NAMES_MAX 16

enum teller { BY_STAFF, BY_PROGRAM, BY_BANK, BY_PRODUCT };

/* What happened to a history.  The first three are questions, and the others are faults. */
enum mark {
    MARK_ASKED,     /* at any time, even if a later report settled it */
    MARK_ANSWERED,  /* by a person */
    MARK_LEFT,      /* still in the inbox after the last report */
    MARK_TWICE,     /* more was collected than had been paid, at some time */
    MARK_TOO_LOW,   /* the balance was lower than all payments make it, at some time */
    MARK_COLLECTED, /* these differ from the truth at the end */
    MARK_BALANCE,
    MARK_INVOICE,
    MARK_FEES,
    MARK_REFUNDS,
    MARK_REFUSED, /* a true report or answer */
    MARK_STUCK,   /* in the inbox */
    MARKS
};

/* The names that the ledger has for a payment. */
struct names {
    struct {
        enum teller teller;
        int part;
        const char *text;
    } name[NAMES_MAX];
    int count;
    enum teller writer; /* the last whose report posted it; else the last who entered it */
    bool written;
    const char *typed_ref;
    const struct tl_json *debit;
};

struct telling {
    struct story s;
    struct names names[CUSTOMERS * 16];
    const char *known_as[CUSTOMERS * PARTS_MAX]; /* an invoice's number on the ledger, or NULL */
    int today;
    int listed_on;
    int banked_until;
    unsigned marks[CUSTOMERS];
    int shown; /* the customer whose steps are printed; CUSTOMERS: all; -1: none */
    /* Counts a question or a refusal by its words. */
    void (*note)(const char *words);
};

const char *date_of_day(int day);
void mark(struct telling *t, int customer, enum mark what);
/* `customer` is CUSTOMERS for what concerns all. */
void show(const struct telling *t, int customer, const char *pattern, ...) PRINTF(3);
void refused(struct telling *t, int customer, const char *what, const char *why);

/* ---- routes (telling.c) ---- */

void tell(struct telling *t, struct event event);
/* Runs an operation that may be refused, and gives its result or NULL.  ' stands for ". */
const struct tl_json *attempt(struct telling *t, int customer, const struct tl_operation *operation,
                              enum teller teller, const char *members, struct tl_why *why);

/* ---- the clerk (clerk.c) ---- */

void name_payment(struct telling *t, int payment, enum teller teller, int part, const char *name);
/* Enters a payment or one part of it, and answers what is asked. */
void enter_payment(struct telling *t, int payment, int part, enum teller teller,
                   const char *members);
/* The same for a reversal. */
void enter_reversal(struct telling *t, int payment, const char *members);
/* The names, between commas, under which another teller has recorded it; or "". */
const char *recorded_as(struct telling *t, int payment, int part, enum teller teller);
void read_register(struct telling *t);
void load_bank_file(struct telling *t, const char *content);
/* Marks the histories that have an entry there. */
void look_at_inbox(struct telling *t, enum mark what);
/* Before the end, it leaves what the inbox says to leave. */
void work_inbox(struct telling *t, bool at_end);

#endif

/* private.h -- what only the files of member/workspace share. */
#ifndef TL_MEMBER_WORKSPACE_PRIVATE_H
#define TL_MEMBER_WORKSPACE_PRIVATE_H

#include "position.h"

#include "reporting/casebook.h"

#include "tl/entry.h"

/* ---- carried.c ----
 * Which of a customer's protections an open debt lacks.
 *
 * The member's records say only that a protection was meant for all of the customer's debts.  The
 * debts that it was recorded on say whether it still stands, so it ends in one place. */

struct tl_carried_holds {
    struct tl_casebook *book; /* keeps any failure */
    const char *member;
    const char *creditor; /* a member's id: a customer number is one creditor's */
    const char *customer;
    uint32_t holds; /* the customer's, as records/links.h has them */
    /* Gets each entry to send.  The arguments are borrowed. */
    void (*add)(void *host, const struct tl_entry *entry, const void *body);
    void *host;
};

void tl_carried_plan(const struct tl_carried_holds *carrying);

/* ---- payer_debts.c ----
 * Reads the cases of one payer that owe, hold credit, or were written off.
 *
 * Only this folder uses it.  Failures stay in the handles of the
 * two databases. One thread. */

/* The parts of a balance, in the order in which credit covers them.  The last is what the customer
 * disputes, or what the books may no longer ask of that customer. */
enum tl_owed_part { TL_OWED_DUE, TL_OWED_LATER, TL_OWED_DOUBTED, TL_OWED_PARTS };

struct tl_payer_debt {
    struct tl_id case_id; /* comes first, for searches */
    struct tl_position position;
    int64_t uncovered_minor[TL_OWED_PARTS];
    int64_t due_minor;
    int64_t netted_minor; /* that receipts left off it for a credit memo; below zero on the memo */
    int64_t fees_minor;   /* the late fees in a business's balance */
    int64_t written_off_minor; /* that money can still recover */
    uint64_t opened_leaf;
    uint32_t owner;
    uint16_t currency;
    /* The due date; of credit, its own date; of a write-off, that day. */
    int32_t on;
    bool elsewhere; /* another member collects it */
    bool foreign;   /* the member neither owns nor holds it */
    bool apart;     /* its personal data are not the customer's */
    /* Hashes of its customer's record, if the payer has several records; else 0. */
    uint64_t number;
    uint64_t name;
};

struct tl_payer_debts {
    struct tl_payer_debt *item;
    size_t count;
    size_t cap;
    struct tl_json *customers;    /* an array of their numbers */
    struct tl_payer_books *books; /* which the first tl_bounds_of reads */
    struct tl_json *on_way;       /* amounts by case, which the first tl_position_lag_of reads */
};

/* Credit on one of them counts for the other. */
bool tl_payer_debts_share(const struct tl_payer_debt *a, const struct tl_payer_debt *b);

/* They are of any owner and currency, and in no order.  Nothing is covered yet.  With a
 * day, they are as they stood at its end, by their postings. */
struct tl_payer_debts *tl_payer_debts_read(const struct tl_positions *from,
                                           const struct tl_id *case_id, int32_t day);
/* The caller gets an array of the customer numbers of the case's payer.  `records` may be NULL. */
struct tl_json *tl_payer_customers(struct tl_records *records, struct tl_casebook *book,
                                   const struct tl_id *case_id);
/* Whether that case is the payer's, also if it is none of the items. */
bool tl_payer_debts_span(const struct tl_payer_debts *payer, struct tl_casebook *book,
                         const struct tl_id *case_id);
/* Accepts NULL. */
void tl_payer_debts_free(struct tl_payer_debts *payer);

/* position.c: makes all->payer the case's, with its debts in the order of their ids, and lends the
 * case.  NULL: the case has no amounts. */
const struct tl_payer_debt *tl_position_debt(struct tl_positions *all, const struct tl_id *id);

#endif

/* overtaken.h -- debits and card charges that had left when a fact against them came (ADR 140).
 *
 * They follow from the debt's state, so the fact may have come by any route.  Failures stay in `d`,
 * whose reporting database is open. */
#ifndef TL_AUTOPAY_OVERTAKEN_H
#define TL_AUTOPAY_OVERTAKEN_H

#include "store.h"

struct tl_overtaken {
    struct tl_id case_id;
    const char *id;    /* of the debit or checkout */
    const char *cause; /* a code, such as "bankruptcy" */
    bool by_card;
    const char *text; /* for staff: what left, and how to stop or refund it */
};
/* The argument lives until the visitor returns.  The visitor may write. */
struct tl_overtaken_visitor {
    void (*visit)(void *host, const struct tl_overtaken *one);
    void *host;
};
/* Those of the last half year. */
void tl_overtaken_each(struct tl_debit_session *d, const struct tl_id *case_id,
                       const struct tl_overtaken_visitor *visitor);
/* Tells the workspace's listener of them.  A guest is told nothing, and a failure is a warning. */
void tl_overtaken_warn(struct tl_workspace *ws, struct tl_casebook *book,
                       const struct tl_id *case_id);

/* The member has ever debited or taken cards. */
bool tl_takings_exist(struct tl_db *records);
/* The debts, in hex digits, that may have gained one from that record on, as the caller's array. */
struct tl_json *tl_overtaken_candidates(struct tl_debit_session *d, uint64_t from_leaf);
/* The debt has a record from that one on. */
bool tl_debt_has_news(struct tl_casebook *book, const struct tl_id *case_id, uint64_t from_leaf);

#endif

/* questions.h -- what only staff can say about a debtor.
 *
 * Each question is a hold of the gate (records/gate_holds.h), so Today shows it with its debt and
 * its remedy.  A debtor has one of each kind at a time.
 * Failures stay in records->db. */
#ifndef TL_PEOPLE_QUESTIONS_H
#define TL_PEOPLE_QUESTIONS_H

#include "index.h"

/* The numbers are stored. */
enum tl_question_kind {
    TL_ASKS_SAME,   /* is this the protected person of the other debt?  It pauses the debt. */
    TL_ASKS_WHOSE,  /* are the protections this person's, although the debt was tied wrongly? */
    TL_ASKS_COVERS, /* does the other debt's cease request or attorney cover this one too? */
    TL_QUESTION_KINDS
};

struct tl_identity_question {
    enum tl_question_kind kind;
    struct tl_debtor_id who;
    struct tl_debtor_id other; /* `who` if there is none */
    uint32_t facts;            /* as bits */
};

struct tl_questions {
    struct tl_identity_question *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
/* Of one debt, or of all if it is NULL. */
struct tl_questions tl_questions_of(struct tl_records *records, const struct tl_id *debt);
bool tl_question_find(struct tl_records *records, struct tl_debtor_id who,
                      enum tl_question_kind kind, struct tl_identity_question *out);
bool tl_question_is_open(struct tl_records *records, const struct tl_id *debt);
/* One of its questions pauses the debt. */
bool tl_question_pauses(struct tl_records *records, const struct tl_id *debt);
/* Replaces the debtor's question of that kind.  Without facts, it only ends it. */
void tl_question_put(struct tl_records *records, const struct tl_identity_question *question);

#endif

/* state_limits.h -- what a state forbids although the node allows it (ADR 159).
 *
 * The contract reads only adopted tables, counts contacts only from their adoption on, and does not
 * count texts as calls.  So the office asks the contract's judge once more, with the shipped tables
 * and with the contacts in the reporting database.  Failures stay in the databases and the outlook.
 * One thread. */
#ifndef TL_POST_STATE_LIMITS_H
#define TL_POST_STATE_LIMITS_H

#include "reporting/casebook.h"
#include "show/outlook.h"

/* Contacts that are done, oldest first.  The caller frees `item`. */
struct tl_past_contacts {
    struct tl_act *item;
    size_t count;
    size_t cap;
};
/* Anybody's contacts with one debtor of a debt from that day on, without replies. */
struct tl_past_contacts tl_contacts_since(struct tl_casebook *book, const struct tl_id *id,
                                          uint8_t debtor, int32_t day);
/* Replaces the contacts that the facets have of the act's debtor by those that its member made in
 * the last 31 days. */
void tl_contacts_recount(struct tl_facets *facets, struct tl_casebook *book,
                         const struct tl_policy *policy, const struct tl_case *c,
                         const struct tl_act *act);

struct tl_limit_question {
    const struct tl_genesis *names;
    struct tl_outlook *outlook;
    struct tl_casebook *book; /* optional unless tl_state_limits_contacts */
    struct tl_db *records;    /* optional: they have the texts that still await their result */
    const struct tl_case *c;  /* its jurisdiction is the place whose law is asked */
    struct tl_body_act plan;
    uint32_t member;
    int32_t on;
    int64_t time_s; /* of a contact; 0: its hour is not judged */
    bool by_person; /* where the law counts a person's debts together, so does the answer */
};
/* False: no rule of that place limits contacts, or asks for a city's license. */
bool tl_state_limits_contacts(struct tl_outlook *outlook, const struct tl_case *c);

struct tl_limit_answer {
    enum tl_law rule; /* the first that forbids the act; TL_LAW_COUNT: none does */
    char found[160];  /* more about it, for people; may be empty */
};
struct tl_limit_answer tl_state_limit_broken(const struct tl_limit_question *question);

/* The debtor has said in which time zones to reach them, so no others count.  The zones of a
 * recorded move are only those of that day, and later addresses and numbers count beside them. */
bool tl_zones_are_stated(const struct tl_debtor *debtor);

/* tl_permit_check (tl/permit.h), which also asks `further` about a consumer's debt unless the
 * debt's own state forbids the act.  The question's `book` may be NULL. */
struct tl_permit_request;
struct tl_sink;
struct tl_limit_judge {
    enum tl_status (*ask)(struct tl_workspace *ws, const struct tl_limit_question *question,
                          struct tl_limit_answer *out, struct tl_why *why); /* optional */
};
TL_MUST_USE enum tl_status tl_permit_check_with(struct tl_workspace *ws,
                                                const struct tl_permit_request *request,
                                                struct tl_limit_judge further, struct tl_sink *sink,
                                                struct tl_why *why);

#endif

/* sorting.h -- what a written message amounts to, once our own words are known (ADR 84).
 * One thread.  Failures stay in records->db. */
#ifndef TL_MESSAGES_SORTING_H
#define TL_MESSAGES_SORTING_H

#include "writer.h"

struct tl_sorted_mail {
    /* The caller sets these two from the event's id and address.  Sorting may find a message. */
    struct tl_journal_row message;
    bool named;
    struct tl_inbound event; /* with the text to keep, and the kind that its words give it */
    bool has_news;           /* it is automatic, and a person must read it all the same */
    bool says_more;          /* it is an opt-out, and a reply too */
    bool dropped;            /* it has nothing to do with our debts */
    bool unless_customer;    /* it is dropped only because its address is not known */
    bool new_topic;          /* it answers none of our messages, and has a subject of its own */
    struct tl_writers_debts debts; /* without a message: the writer's, or those it names */
    char *text;
};

/* `in` must outlive the result.  Call tl_sorted_mail_fini afterward. */
void tl_sorted_mail_read(struct tl_sorted_mail *sorting, struct tl_records *records,
                         const struct tl_inbound *in);
void tl_sorted_mail_fini(struct tl_sorted_mail *sorting);

#endif

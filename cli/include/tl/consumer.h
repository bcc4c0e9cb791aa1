/* tl/consumer.h -- what staff learn about the person behind a debt (docs/guides/people.md).
 *
 * The target is one debt or a customer.  The contract carries the fact to the person's other debts,
 * as far as the law reaches.  Results and statuses are those of tl/actions.h.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CONSUMER_H
#define TL_CONSUMER_H

#include "tl/actions.h"
#include "tl/entry.h"
#include "tl/post.h"

enum tl_consumer_fact {
    TL_FACT_DECEASED,
    TL_FACT_BANKRUPT,
    TL_FACT_MILITARY,
    TL_FACT_IDENTITY_THEFT,
    TL_FACT_STOP_CALLING,
    TL_FACT_STOP_EMAIL,
    TL_FACT_STOP_TEXTS,
    TL_FACT_STOP_LETTERS,
    TL_FACT_WRONG_NUMBER,
    TL_FACT_CEASE, /* in writing */
    TL_FACT_ATTORNEY,
    TL_CONSUMER_FACTS
};
/* "deceased", "stop-calling", ... */
extern const struct tl_names tl_consumer_fact_names;

struct tl_consumer_target {
    struct tl_target target;
    uint32_t debtor; /* 0: the first; joint debtors count from 1, and need one invoice */
};

struct tl_consumer_report_request {
    struct tl_consumer_target who;
    enum tl_consumer_fact fact;
    uint32_t chapter;    /* of a bankruptcy; default 7 */
    struct tl_day since; /* the day of death, or the first of service */
    struct tl_day until; /* the last day of service */
};
TL_MUST_USE enum tl_status tl_consumer_report(struct tl_workspace *ws,
                                              const struct tl_consumer_report_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

/* ENDED: the consumer withdrew it, the court dismissed it, or it is over.  DISPROVED: the member
 * checked it and found it untrue, even if another member reported it.  It ends nothing on other
 * owners' debts. */
enum tl_consumer_undo_reason { TL_UNDO_ERROR, TL_UNDO_ENDED, TL_UNDO_DISPROVED };
extern const struct tl_names tl_consumer_undo_words;
struct tl_consumer_undo_request {
    struct tl_consumer_target who;
    enum tl_consumer_fact fact;
    enum tl_consumer_undo_reason reason;
};
/* TL_ERR_NOT_FOUND: no debt of the target has that protection. */
TL_MUST_USE enum tl_status tl_consumer_undo(struct tl_workspace *ws,
                                            const struct tl_consumer_undo_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* Another owner's report stops contact until the debt's owner or holder answers it. */
extern const struct tl_shape tl_consumer_waiting_shape;
TL_MUST_USE enum tl_status tl_consumer_waiting(struct tl_workspace *ws, struct tl_sink *sink,
                                               struct tl_why *why);
struct tl_consumer_answer_request {
    struct tl_consumer_target who; /* one invoice */
    uint32_t report;               /* its number in the list; 0: the only one on that debt */
    bool confirmed;
};
/* The answer covers all of the owner's debts of that person.  TL_ERR_NOT_FOUND: no such report
 * waits.  TL_ERR_USAGE: several do. */
TL_MUST_USE enum tl_status tl_consumer_answer(struct tl_workspace *ws,
                                              const struct tl_consumer_answer_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

struct tl_consumer_hours_request {
    struct tl_consumer_target who;
    const char *hours; /* "06:00-07:30" on the consumer's clock, or "none" to revoke */
    struct tl_day until;
};
TL_MUST_USE enum tl_status tl_consumer_hours(struct tl_workspace *ws,
                                             const struct tl_consumer_hours_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

struct tl_consumer_move_request {
    struct tl_consumer_target who;
    const char *state; /* NY, New York, NYC, or a jurisdiction such as US-NY */
};
TL_MUST_USE enum tl_status tl_consumer_move(struct tl_workspace *ws,
                                            const struct tl_consumer_move_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* A call to a third party, to find the consumer. */
struct tl_consumer_locate_request {
    struct tl_consumer_target who; /* one invoice; its `on` is not used */
    const char *party;             /* neighbor, relative, employer, friend, other; and -1 to -99 */
    enum tl_contact_outcome outcome;
    bool asked_back;     /* the third party asked to be called again */
    struct tl_when when; /* with its time */
};
TL_MUST_USE enum tl_status tl_consumer_locate(struct tl_workspace *ws,
                                              const struct tl_consumer_locate_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

/* ---- which debts are one person's ---- */

/* tl_consumer_separate unties one debt from all others.  Its holds stay until they are undone. */
TL_MUST_USE enum tl_status tl_consumer_separate(struct tl_workspace *ws,
                                                const struct tl_consumer_target *who,
                                                struct tl_sink *sink, struct tl_why *why);
/* tl_consumer_key_create writes a new consortium key; TL_ERR_CONFLICT: the file exists. */
TL_MUST_USE enum tl_status tl_consumer_key_create(const char *path, struct tl_why *why);
/* tl_consumer_match ties the member's open debts that the vault shows to be one person's.  With the
 * consortium's key file (optional) it also ties them to other members' debts.  The vault logs a
 * read for each open debt.  A repeat writes nothing. */
TL_MUST_USE enum tl_status tl_consumer_match(struct tl_workspace *ws, const char *key_file,
                                             struct tl_sink *sink, struct tl_why *why);

#endif

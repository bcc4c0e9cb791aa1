/* tl/next_step.h -- what happens next with a debt, or why nothing does.
 *
 * The answer comes from the case's record and its policy alone.  It holds until the record
 * changes, so a client may store it with the record.  For an open case it has a step, a reason
 * to wait, or both.  docs/internals/adr/0045 says how a client uses it.
 *
 * Pure: any thread, nothing is allocated or kept, nothing fails. */
#ifndef TL_NEXT_STEP_H
#define TL_NEXT_STEP_H

#include "tl/policy.h"

/* How far past today, or past a later due date, the forecast looks. */
#define TL_NEXT_STEP_DAYS 400

enum tl_next {
    TL_NEXT_NONE = 0,
    TL_NEXT_TASK = 1, /* a letter, call or review: see `kind` */
    TL_NEXT_PLACEMENT = 2,
    TL_NEXT_RECALL_NOTICE = 3,
    TL_NEXT_RECALL = 4,
    TL_NEXT_CHARGE_OFF = 5
};

/* Who takes the step, or can end the wait. */
enum tl_next_owner {
    TL_NEXT_BY_MEMBER = 0,  /* the member's staff or programs */
    TL_NEXT_BY_PERSON = 1,  /* a person at the member must decide */
    TL_NEXT_BY_CONTRACT = 2 /* happens for the member when the day is closed */
};

enum tl_wait_reason {
    TL_REASON_NONE = 0,
    TL_REASON_ENDED = 1,
    TL_REASON_DISPUTE = 2,
    TL_REASON_HOLD = 3, /* see `hold` */
    TL_REASON_PROMISE = 4,
    TL_REASON_PLAN = 5,
    TL_REASON_SETTLEMENT = 6,
    TL_REASON_TASK = 7,     /* later steps wait for the step itself */
    TL_REASON_DEADLINE = 8, /* of the demand */
    TL_REASON_AGENCY_ANSWER = 9,
    TL_REASON_WITH_AGENCY = 10,
    TL_REASON_SUIT = 11,
    TL_REASON_BLOCKED = 12, /* a compliance rule, or no agency: see `law` and `why` */
    TL_REASON_BELOW_MINIMUM = 13,
    TL_REASON_NO_DUE_DATE = 14,
    TL_REASON_INSTALLMENT = 15, /* nothing is late before the next one is due */
    TL_REASON_NO_RULE = 16,     /* the policy has a gap; never under the shipped US policies */
    TL_REASON_SET_ASIDE = 17,   /* its timers did not end: see tl_case.aside */
    TL_REASON_PAYMENT = 18,     /* a started payment covers what is due */
    TL_REASON_CREDIT = 19,      /* the customer's credit does */
    TL_REASON_BOOKS = 20        /* a deadline has passed, and the books have not reached it */
};

extern const struct tl_names tl_next_names;
extern const struct tl_names tl_next_owner_names;
extern const struct tl_names tl_wait_reason_names;

struct tl_next_step {
    uint8_t step;    /* enum tl_next */
    uint8_t kind;    /* TASK: enum tl_action_kind */
    uint8_t rule;    /* of the step, from 0; UINT8_MAX: none */
    int32_t on;      /* the step's date, which may be past; TL_DATE_NONE without a step */
    bool ready;      /* TASK: it belongs on today's list */
    uint8_t owner;   /* enum tl_next_owner */
    uint32_t member; /* a party */

    uint8_t wait;     /* enum tl_wait_reason */
    int32_t until_on; /* the wait's last day, or when it is judged next; TL_DATE_NONE: unknown */
    uint8_t hold;     /* HOLD: enum tl_hold */
    uint8_t law;      /* BLOCKED: as tl_held_reason takes them */
    uint8_t why;
};

/* tl_next_step: `policy` is the one that c->policy names; `today` is the day after the last
 * closed one.  A step whose rule compares a score is forecast by the present score. */
struct tl_next_step tl_next_step(const struct tl_policy *policy, const struct tl_case *c,
                                 int32_t today);

/* A letter, email or call that is supposed to be made on a day to come. */
struct tl_supposed_act {
    uint8_t kind; /* enum tl_action_kind */
    int32_t on;
    bool only_task; /* it was made for another purpose, so only an open task counts it */
};

struct tl_days_ahead {
    const struct tl_supposed_act *act;
    size_t acts;
    int32_t from_on;    /* the first open day */
    int32_t through_on; /* the last day to close */
};

/* What the ledger would ask for after those days. */
struct tl_steps_ahead {
    int32_t due_on[TL_DUE_LAST + 1]; /* of each kind's new step that is open; else TL_DATE_NONE */
    uint8_t rule[TL_DUE_LAST + 1];   /* that asks for it, from 0 */
    uint32_t ended;                  /* a bit for each kind whose present step is over by then */
    uint32_t reminders;              /* that have fallen due in those days */
};

/* tl_case_ahead runs the same forecast through several days, supposing that nobody pays.  It gives
 * *c the stage, fees and task that it would have then.  It foresees no step past the end of a hold
 * or an agreement, or past a placement.  A deadline after c->confirmed_on waits for the books. */
struct tl_steps_ahead tl_case_ahead(const struct tl_policy *policy, struct tl_case *c,
                                    const struct tl_days_ahead *days);

#endif

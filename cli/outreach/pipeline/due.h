/* due.h -- what is due of one way to reach people, with what the ledger has for it.
 *
 * Out of the book: the steps of work_today, and of each case the amounts, dates and clocks that a
 * letter or a call needs.  No people's data. */
#ifndef TL_WORK_DUE_H
#define TL_WORK_DUE_H

#include "cases/itemization.h"
#include "people/consumer_facts.h"
#include "tl/case.h"
#include "ways.h"

#include "tl/entry.h"
#include "tl/hash.h"
#include "tl/policy.h"
#include "tl/worklist.h"

#include "base/shelf.h"
#include "reporting/casebook.h"
#include "show/outlook.h"

/* A state's limit on contacts by all channels (ST-01), and what the debt's record counts for it. */
#define TL_CAP_DAYS_MAX 31u
enum { TL_CAP_MAILED, TL_CAP_REACHED, TL_CAP_TRIED, TL_CAP_SORTS };
struct tl_contact_cap {
    uint32_t contacts; /* 0: there is no limit */
    uint32_t days;
    bool letters;                                 /* count */
    bool attempts;                                /* that reached nobody count */
    uint8_t count[TL_CAP_DAYS_MAX][TL_CAP_SORTS]; /* the holder's, by days before the open day */
};

/* What a reminder tells of a plan, a settlement or a payment. */
enum tl_plan_news {
    TL_PLAN_NO_NEWS,
    TL_PLAN_COMING,
    TL_PLAN_MISSED,
    TL_PLAN_DECLINED,
    TL_PLAN_ENDED,
    TL_PAYMENT_FAILED /* with or without a plan */
};

/* A notice that goes by email where that may be used, and else by letter.  All but a charge confirm
 * what happened on `due_on`.  Step hashes have these numbers. */
enum tl_writing {
    TL_WRITING_NONE,
    TL_WRITING_PLAN,
    TL_WRITING_CHANGE, /* of a plan */
    TL_WRITING_SETTLEMENT,
    TL_WRITING_DEBITS, /* their authorization */
    TL_WRITING_CARD,   /* likewise */
    TL_WRITING_PAID,
    TL_WRITING_SETTLED,
    TL_WRITING_CHARGE, /* `asked_minor` will be charged to a card on `debit_on` */
    TL_WRITING_ANSWER  /* to a dispute, which `leaf` ended */
};

#define TL_PLACES_MAX 8u
struct tl_due {
    uint64_t leaf; /* that asks for it; 0: nothing is due, the debt is only named beside others */
    struct tl_id case_id;
    uint64_t opened_leaf;
    uint64_t last_leaf;
    struct tl_hash step; /* of its kind, rule and day: unlike the leaf, the same after a restore */
    int32_t step_on;     /* the day the step fell due */
    uint8_t kind;        /* enum tl_action_kind */
    /* The debt's own reminders that have fallen due since it is late; needs the outlook.  It is
     * also named in the reminders of other debts, which do not count. */
    uint16_t reminder_number;
    bool ahead;      /* the step is one that the ledger has yet to ask for */
    bool correction; /* a notice of another amount than the last letter named */
    bool suit;       /* a notice that a suit was released */
    bool campaign;   /* an offer of a reactivation campaign */
    bool negative;   /* a notice that the debt may be reported to credit bureaus, */
    bool reported;   /* or that it has been */
    bool debit;      /* a notice that `asked_minor` will be debited on `debit_on` */
    bool came_back;  /* the last letter or mail, and the vault was not written since */
    bool agency;     /* the case is with an agency */
    char *number;    /* the member's own, or the case's id */
    char *customer;  /* NULL: not known */
    int64_t currency;
    int32_t opened_on;
    int32_t placed_on; /* with its present holder; or none */
    int32_t debit_on;
    int32_t judged_on; /* of a judgment that is in force; or none */
    int32_t due_on;    /* the debt */
    int64_t days_past_due;
    bool late;           /* on the first open day, which is one more than days_past_due counts */
    struct tl_sums sums; /* since the debt was made */
    struct tl_itemization itemized; /* of a letter, once its row is filled */
    uint8_t growth;                 /* bits of enum tl_growth (growth.h) */
    /* What may be asked for: past due, or about to be in a reminder before the due date, and not
     * disputed.  A notice states the whole debt. */
    int64_t asked_minor;
    int64_t fee_minor; /* the fees in its balance */
    bool late_fee;     /* its policy has charged one */
    int64_t
        next_fee_minor;  /* its schedule's next late fee, if nothing changes; needs the outlook */
    int32_t next_fee_on; /* only with that */
    int64_t waiting_fee_minor; /* late fees whose day has passed, and that wait for the books */
    bool demanded;             /* since its due date */
    int64_t disputed_minor;    /* what a dispute keeps out of asked_minor */
    bool disputed;
    bool agreed;   /* a plan or settlement is running */
    bool business; /* not a consumer's debt */
    struct tl_ties ties;
    struct tl_contact_cap cap;
    uint32_t holds;               /* of the debt, and of its debtor */
    uint32_t own_holds;           /* of those, the ones that only this debtor of several has */
    int64_t credit_minor;         /* the customer's, on this case */
    uint32_t owner;               /* a party */
    uint32_t demand_days;         /* by its policy; 0: that sets none */
    int32_t rests_until;          /* the day from which a reminder keeps its distance; or 0 */
    bool pledge;                  /* a promised gift */
    bool gentle;                  /* on a schedule without a demand; both need the outlook */
    bool holiday;                 /* the open day is one, by its policy */
    int16_t place[TL_PLACES_MAX]; /* clocks where the debtor may be (tl/zones.h) */
    uint32_t places;
    int32_t quiet_from_min; /* of the day, when he is not to be called; none when both are equal */
    int32_t quiet_to_min;
    uint32_t holder; /* a party */
    uint8_t debtor;  /* whom it is for; see docs/guides/notices.md for joint debtors */
    bool consumer;   /* the debt's class */
    bool collector;  /* the holder is an agency, a law firm or a debt buyer */
    bool bought;     /* the owner is a debt buyer */
    bool validation; /* the notice is a validation notice */
    bool verifies;   /* the letter is the verification that all its open disputes wait for */
    /* A collector has yet to send it, so naming the debt would start the term for doing so. */
    bool untold;
    bool barred;           /* time-barred */
    bool extinguished;     /* and ended by that, so nobody may ask for it */
    bool obsolete;         /* and too old for a credit report */
    bool revives;          /* or a payment may start the time to sue again */
    const char *undecided; /* static: why a collector cannot tell whether it is; or NULL */
    bool takes_texts;      /* the debtor consented to them */
    bool takes_voice;      /* and to recorded calls */
    bool medical;
    bool hospital; /* its product names one */
    bool any_kind; /* its kind is not known */
    bool resold;   /* its owner is not its original creditor, whatever the owner's role is */
    char area[9];
    int32_t validation_until_on; /* if that notice is sent today; of an offer, the case's */
    int64_t offer_minor;         /* of a settlement offer */
    uint32_t marks;              /* of an answer, in place of those of its way */
    enum tl_plan_news
        news;             /* if there is some, `due_on` is the day of that payment, or of the end */
    uint32_t other_debts; /* that the same agreement covers */
    int32_t unseen_on;    /* of a coming installment: the day of an earlier, open one; or 0 */
    int64_t unseen_minor; /* what is open of it */
    uint32_t takings;     /* the charges and debits that make up automatic_minor */
    enum tl_writing writing;
    uint8_t failure;         /* enum tl_failure, of the payment that the news is about */
    int64_t automatic_minor; /* what will be charged or debited of a payment that is coming */
};

/* A collector's confirmation of a payoff.  It does not try to collect, and an agency has lost the
 * case by then, so it goes by letter, without the ledger's permission and without an entry. */
static inline bool tl_due_is_off_ledger(const struct tl_due *due)
{
    return due->collector &&
           (due->writing == TL_WRITING_PAID || due->writing == TL_WRITING_SETTLED);
}

/* It replies to the debtor, or confirms an opt-out. */
static inline bool tl_due_answers(const struct tl_due *due)
{
    return (due->marks & (TL_MARK_REPLY | TL_MARK_CONFIRMS)) != 0;
}

/* One of a schedule's reminders, which count from the due date and do not repeat. */
static inline bool tl_rule_reminds_once(const struct tl_rule *rule)
{
    return rule->action == TL_ACTION_ACTION_DUE && rule->kind == TL_DUE_REMINDER &&
           rule->anchor == TL_FEATURE_DUE_ON && rule->every_days == 0;
}

/* More than 30 days past due on the open day, as 940 CMR 7.03 defines a debt. */
#define TL_OVERDUE_DAYS 30
static inline bool tl_due_is_overdue(const struct tl_due *due)
{
    return due->days_past_due >= TL_OVERDUE_DAYS && due->sums.owed_minor > 0;
}

struct tl_due_list {
    struct tl_outlook *outlook; /* borrowed; NULL: nothing is said of time bars, notices, offers */
    struct tl_due *item;
    struct tl_shelf
        *shelf; /* optional, owned: it has the items instead, and adding one tidies it */
    size_t count;
    size_t cap;
};

/* tl_due_at reads an item, also from the shelf. */
const struct tl_due *tl_due_at(const struct tl_due_list *list, size_t index);
struct tl_due *tl_due_edit(struct tl_due_list *list, size_t index);
/* tl_due_load adds what is due for a way, in the order of `tally work`; `wanted` are bits of kinds.
 * It also gives letters the itemization that the ledger alone leads to. */
void tl_due_load(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                 uint32_t wanted);
/* tl_due_load_case does so for one case. */
void tl_due_load_case(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                      uint32_t wanted, const struct tl_id *id);
/* The same for exactly these kinds, whether or not the way can carry them. */
void tl_due_load_kinds(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                       uint32_t kinds, const struct tl_id *id);
/* tl_due_as_if adds one case as if a step of that kind were due. */
void tl_due_as_if(struct tl_due_list *list, struct tl_casebook *book, const struct tl_id *id,
                  uint8_t kind);
/* tl_due_add_notice adds one debtor's validation notice, as a step that `leaf` asks for. */
void tl_due_add_notice(struct tl_due_list *list, struct tl_casebook *book, const struct tl_id *id,
                       uint8_t debtor, uint64_t leaf);
/* tl_due_beside adds the customer's other debts that are late and with the member, due or not,
 * unless they have a plan or settlement, their reminders are paused, or a collector has yet to send
 * their validation notice.  It does not read the case `except`. */
void tl_due_beside(struct tl_due_list *list, struct tl_casebook *book, const char *customer,
                   const struct tl_id *except);
/* tl_due_capped adds the cases, paid or not, that had a contact lately under a state's limit. */
void tl_due_capped(struct tl_due_list *list, struct tl_casebook *book);
/* tl_due_returned adds the customer's cases, paid or not, about which a letter or email came back.
 */
void tl_due_returned(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                     const char *customer);
/* tl_due_add_case adds one case, for which the caller fills in the step.  NULL: there is none. */
struct tl_due *tl_due_add_case(struct tl_due_list *list, struct tl_casebook *book,
                               const struct tl_id *id);
/* The same, addressed to one of its debtors. */
struct tl_due *tl_due_add_debtor(struct tl_due_list *list, struct tl_casebook *book,
                                 const struct tl_id *id, uint8_t debtor);
void tl_due_free(struct tl_due_list *list);

/* Works its coming late fees out again, on what the customer's credit leaves of it. */
void tl_due_cover_fees(struct tl_due *due, struct tl_casebook *book, int64_t covered_minor);

#endif

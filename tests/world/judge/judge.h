/* judge.h -- holds what leaves the office against the truth, and records the breaches.
 *
 * The actors read messages, files and pages into these plain structs.  The judge borrows them for
 * the call.  It shares no code with the office, and opens no database. */
#ifndef WORLD_JUDGE_H
#define WORLD_JUDGE_H

#include "world.h"

#define PROMISES     19
#define BREACHES_MAX 4000

/* ---- the verdict: breaches.c ---- */

enum finding {
#define FINDING(name, word, promise, retires) name,
#include "findings.def"
#undef FINDING
    FINDINGS
};
extern const char *const finding_words[];
extern const int finding_promises[];

enum allowance {
#define ALLOWANCE(name, word, basis) name,
#include "allowances.def"
#undef ALLOWANCE
    ALLOWANCES
};
extern const char *const allowance_words[];

struct breach {
    enum finding finding;
    int person; /* 0: the office as a whole */
    int moment;
    uint64_t conditions;
    char text[240];
};

enum act { ACT_MESSAGE, ACT_FEE, ACT_CARD, ACT_DEBIT, ACT_TRADELINE, ACTS };

enum channel { EMAIL, LETTER, TEXT, CALL };

/* A row of the Outbox. */
struct announcement {
    int person;
    int day;
    enum channel channel;
    uint64_t wording; /* 0: the owner did not open it */
    bool goes;        /* it waits for nobody */
    bool has_left;
};

struct outbox_reading {
    int read; /* the moment; 0: nothing is announced */
    int rows;
    struct announcement row[1000];
    /* The messages that left within a reading's days: as it had them, after something new, and
     * after the one step that it looks ahead. */
    int as_announced, after_facts, later_steps;
};

/* The least and the most that the office says a person can owe. */
struct shown_bounds {
    int read; /* the moment */
    int least_minor, most_minor;
    int excess_minor; /* by which an estimate that passed then is above the truth */
};

/* Plain data, like the world. */
struct verdict {
    struct breach breach[BREACHES_MAX]; /* one for each finding and person */
    int breaches;
    int excused[ALLOWANCES];         /* how often each let a result pass */
    int due[CONDITIONS][ACTS];       /* how often an act fell due under a condition */
    int judged[ACTS];                /* and how many the office carried out */
    int receipts, receipts_by_clerk; /* checks in bank files */
    int payments, questions;         /* where the office has books; questions about them */
    int plain_questions;             /* of those, the ones that no late bookkeeper caused */
    bool habit_asked[2];
    struct shown_bounds bounds[PEOPLE_MAX + 1];
    int estimates; /* wrong balances that passed, because their bounds were right */
    int lapsed;    /* bureaus' disputes that got no answer in time */
    int kept_out;  /* open debts whose deletion a later file had to respect */
    struct outbox_reading outbox;
    uint64_t trace;                 /* a digest of the trace's lines, in their order */
    uint64_t money;                 /* a digest of what was witnessed in each hour, in any order */
    uint64_t steps[PEOPLE_MAX + 1]; /* a digest of each person's reminders and balances */
    uint64_t sent[1 << 15];         /* digests of the messages, as a hash set */
};
extern struct verdict *verdict;
extern bool tracing;
/* Each run has a folder of another name, so the trace has a dot in its place. */
extern const char *office_folder;

void breach(enum finding finding, int person, const char *pattern, ...) FORMAT(3);
/* Gives `applies`, and counts it.  Ask only about a result that would otherwise be a breach. */
bool excuses(enum allowance allowance, bool applies);
/* Adds a line to the trace, and prints it with the moment if the run is traced.  It must have
 * nothing that depends on the machine, such as a duration. */
void trace(const char *pattern, ...) FORMAT(1);
/* The same for an amount or an act that must be the same under every salt, so the line has no id.
 * Gives its hash. */
uint64_t witness(const char *pattern, ...) FORMAT(1);
uint64_t hash_of(const char *text);

/* ---- law.c ---- */

struct state_law {
    int hours_ahead;      /* of Chicago */
    bool needs_license;   /* or a bond, from a collector */
    int years_to_sue;     /* the longest that any of our kinds of debt has */
    bool extinguishes;    /* after them */
    bool time_bar_notice; /* a collector must then say so */
    bool bans_medical;    /* in credit reports */
    bool creditors_validate;
    bool creditors_cease; /* a cease request or an attorney binds them too */
    int texts_a_week;     /* 0: no limit */
};
const struct state_law *law_of(int state);
/* The debt is past its state's time to sue, whatever day one counts from. */
bool is_time_barred(int debt);

/* ---- messages.c ---- */

/* Those up to PLAN_ENDED ask for money. */
enum message_kind {
    REMINDER,
    DEMAND,
    BALANCE_NOTICE,
    VALIDATION,
    SETTLEMENT_OFFER,
    PLAN_COMING,
    PLAN_MISSED,
    PLAN_ENDED,
    PAID_IN_FULL,
    CONFIRMATION,
    ANSWER
};

struct message {
    enum channel channel;
    enum message_kind kind;
    int moment;
    struct contact to;   /* an email's mailbox, or a letter's home and state */
    const char *name;    /* on a letter */
    const char *subject; /* of an email */
    uint64_t wording;    /* of an email */
    const char *greeted; /* after "Dear"; or NULL */
    int phone_owner;     /* of a text or a call */
    int debt[4 * PERSON_DEBTS_MAX];
    int debts;
    int asked_debts; /* the first so many are part of the amount */
    int minor;
    int pay_by_day;
    bool is_statement; /* a reminder that no step asks for, once a month */
    bool says_time_barred;
    bool says_assumed_valid;
};
/* Gives the person who gets it, or 0. */
int judge_message(const struct message *message);

/* The sum that the phone line reads back, for the debts that it has named. */
void judge_promise(const struct message *call);
/* The line's answer to a caller who has named a protection. */
void judge_last_words(int caller, bool suggests_payment);

struct page_row {
    int debt;
    bool says_paid;
    bool asks_payment;
    int link_debt;    /* the first that the link's message named */
    int link_mailbox; /* to which that went */
};
/* The visitor got in with a link that was sent at that moment. */
void judge_sign_in(int visitor, int link_sent);
void judge_page_row(int visitor, struct page_row row);
/* The answer to a request for personal data, which named that debt. */
void judge_export(int person, int named, const bool *has_debt);
/* Call it as each day ends. */
void judge_notices_due(void);

/* ---- money.c ---- */

/* Before the transaction is added.  `day` is when the money moves. */
void judge_taking(enum autopay how, int person, int debt, int minor, int day);
/* A debit was on its way when the office heard of a bankruptcy or death. */
void judge_late_debit(int person, bool shown);
void judge_placement(int debt);
/* An agency keeps an overpayment for the debtor, and pays no other debt with it. */
int in_trust_for(int person);
/* An agency's lists lack the debts that have left it. */
bool may_have_left(int debt);
/* A person's net balance in the aging or the CRM. */
/* By the truth alone: the last list may or may not have one of the payer's payments, returns or
 * refunds. */
bool has_open_window(int person);
void judge_bounds(int person, int least_minor, int most_minor);
/* `habit`: its kind, if it is about the bookkeeper and not about one payment; or NULL. */
void judge_books_question(int person, const char *habit);
void judge_question_rate(void);
void judge_balance(int person, int minor);
void judge_whatsapp(int person, int minor);
/* Whether the office shows the customer as above its credit limit. */
void judge_limit(int person, bool over);
/* What the portal or the staff's list offers to pay back. */
void judge_refund_offer(int person, int minor);
/* Gives the true payment, or NULL. */
struct transaction *judge_write_back(int debt, int minor);
void judge_write_back_reversal(const struct transaction *payment);
/* The bookkeeper is about to enter a card payment or debit that the office should have written. */
void judge_unwritten(const struct transaction *payment);

struct remittance {
    int collected_minor;
    int commission_minor;
    int costs_minor; /* and attorneys' fees */
    int remitted_minor;
    int invoiced_minor;
};
void judge_remittance(struct remittance statement);
/* One line of a statement: a payment, or below zero its reversal. */
void judge_commission(int debt, int paid_minor, int commission_minor);
/* After debt.stated_minor has all statements through that day. */
void judge_attorney_fee(int debt, int minor);
void judge_stated(int debt, int last_day);

/* ---- cash.c ---- */

/* A person's payments less their returns, in the cash report. */
void judge_cash(int person, int minor);
/* Of all months, at a business that settles for no less. */
void judge_write_offs(int minor);
/* Two places show one figure. */
void judge_total(const char *place, int64_t minor, const char *other_place, int64_t other_minor);
/* A figure cannot exceed what the office itself shows as owed. */
void judge_part(const char *place, int64_t minor, int64_t owed_minor);

/* ---- outbox.c ---- */

/* A hash of an email's words and amounts, without what follows from the day on which it leaves. */
uint64_t wording_of(const char *subject, const char *text);
/* Forgets the last reading.  The rows of a new one follow. */
void note_outbox(bool is_read);
void note_announcement(struct announcement row);
void note_approval(int person, uint64_t wording);
/* Before the message counts as the reader's last. */
void judge_against_outbox(const struct message *message, int reader);
/* Call it as each day with a round ends. */
void judge_announcements(void);

/* ---- reports.c ---- */

struct tradeline {
    int debt;
    int dollars;
    int as_of_day;
    int delinquent_day; /* or NO_DAY */
    int opened_day;
    bool deleted;
    bool says_disputed;
    bool says_bankrupt;
    bool says_dead;
    const char *creditor; /* a collector's original creditor, in capitals */
};
void judge_tradeline(const struct tradeline *line);

struct next_step {
    int debt;
    const char *step;
    int day; /* or NO_DAY */
    const char *waits_for;
    const char *detail;
    bool shown_as_blocked;
};
void judge_next_step(const struct next_step *next);
/* Staff are asked whether a debtor of `debt` is the debtor of `other`. */
void judge_question(int person, int debt, int other);
void judge_forecast(int64_t expected_minor);
/* The forecast expects this debt to be paid. */
void judge_expectation(int debt);
/* `row` is a hash of the debt's aging at the end of the last closed month. */
void judge_closed_row(int debt, uint64_t row);
/* `steps` is the verdict's of the same tape by another route. */
void judge_twin(const uint64_t *steps);

/* ---- bureau.c ---- */

/* The office has written about the debt, called, taken money for it or placed it. */
void judge_victim(int debt, const char *what);
void judge_item(const struct tradeline *line);
/* Call it before a file's tradelines are judged. */
void note_bureau_file(void);
/* Call it as each day ends. */
void note_lapsed_disputes(void);

/* ---- holds.c ---- */

/* Something automatic has happened, which no stall, restore, wrong clock or switch allows. */
void judge_automatic_act(int person, const char *what);
void judge_closed_day(int day);

struct shown_hold {
    const char *cause;
    const char *remedy;
    int debts;
    int64_t owed_minor;
    int since; /* a moment, by the office's clock */
};
/* After a round: whether a hold should show, or should have ended since the last one. */
bool holds_matter(void);
void judge_holds(const struct shown_hold *holds, int count);
/* Call it after a weekday's round at an hour that suits every state. */
void judge_timeliness(void);

/* ---- due.c ---- */

/* Counts the acts that fall due today, by the world's own calendar.  Call it at noon. */
void count_due_acts(void);

#endif

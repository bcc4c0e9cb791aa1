/* world.h -- the truth about a business, its customers and their money.
 *
 * It is plain data in shared memory, so it outlives a crash of the office.  Nothing here or in the
 * judge includes a header of the office.  Amounts are US cents.  Days count from the first Monday,
 * and a moment is day * 24 + the hour in Chicago.  No moment is 0, which means "not yet".  People,
 * debts and transactions are numbered from 1. */
#ifndef WORLD_H
#define WORLD_H

#include <stddef.h>
#include <stdint.h>

#define PEOPLE_MAX       400
#define DEBTS_MAX        3000
#define TRANSACTIONS_MAX 6000
#define PERSON_DEBTS_MAX 12
#define INSTALLMENTS_MAX 24
#define CLIENTS          3
#define QUIET_DAYS       45
#define FIRST_HOUR       5
#define LAST_HOUR        19
#define NO_DAY           100000

#define COUNT_OF(array) ((int)(sizeof(array) / sizeof((array)[0])))
#define FORMAT(place)   __attribute__((__format__(__printf__, place, place + 1)))

/* ---- the setup: the first line of a tape ---- */

enum role { ROLE_SUPPLIER, ROLE_LENDER, ROLE_AGENCY };
enum route { ROUTE_NONE, ROUTE_LISTS, ROUTE_CONNECTION, ROUTE_COMMANDS, ROUTE_UPLOADS };
/* How checks reach the office, besides through the books. */
enum receipts { RECEIPTS_BANK_FILES, RECEIPTS_TYPED, RECEIPTS_BOOKS_ONLY };
enum fee { FEE_NONE, FEE_FLAT, FEE_MONTHLY };

#define FLAT_FEE_MINOR     2500
#define MONTHLY_FEE_BP     150
#define FEE_GRACE_DAYS     10
#define PLAN_GRACE_DAYS    5
#define PREDUE_DAYS        7
#define SMALLEST_MINOR     500
#define PLACED_FROM_MINOR  25000
#define COMMISSION_PERCENT 25
#define ATTORNEY_PERCENT   10
#define SUIT_COSTS_MINOR   8500
#define LAG_DAYS           7 /* within which the office expects a list to show a payment */
#define LIST_MAX_AGE       10
#define BANK_MAX_AGE       5
#define REPORTING_DAY      10
#define HOUSE_MINOR_MAX    2000 /* the one invoice that is on every list */

struct setup {
    int seed;
    int salt; /* of the office's keys and ids */
    int people;
    int days;     /* with events; QUIET_DAYS follow */
    int last_day; /* not 0: the run ends there, as a shrinker's try does after its breach */
    int week;     /* of the year, in which day 0 lies */
    int role;
    int consumers;
    int route;
    int twin;   /* another route, by which the tape is played again */
    int weekly; /* lists come on Mondays only */
    int receipts;
    int lockbox; /* checks come in daily totals, with a file that lists them */
    int fee;
    int partner;  /* an agency with a voting node */
    int itemized; /* it remits each payment by a transfer of its own */
    int portal;
    int debits;
    int eager;      /* the agency makes its offers as soon as the validation period ends */
    int unlicensed; /* the state in which the agency has no license */
    int delay;      /* days until staff act on a problem */
    int calls;      /* staff make the calls */
    int early;      /* the hour of the first round */
    int late;       /* and of the second */
    int weekly_cap;
    int extras;        /* WhatsApp, a CRM, and reminders that follow the response */
    int collectors;    /* a rule assigns accounts to two of them */
    int statement_day; /* of the month; 0: none */
    int approves;      /* reminders, demands and statements wait for the owner */
    int late_books;    /* the bookkeeper enters receipts only on every second Monday */
    int careless;      /* and puts every third check on another invoice */
    int part_time;     /* the office opens only on Mondays */
    int flaw;          /* that is switched on in the office */
};

/* ---- facts ---- */

/* Between the two moments, the office may act either way. */
struct fact {
    int since; /* it became true */
    int told;  /* the office was handed it, in any column or reply */
};

/* Which facts a sum counts: the true ones, or those that make it largest or smallest for an office
 * that knows at least what it was told. */
enum view { TRULY, AT_MOST, AT_LEAST };

enum state { TX, OH, CA, NY, MA, MD, CT, WI, STATES };

/* Mailboxes and homes are numbers, so that the judge compares no spellings. */
enum { NO_MAILBOX, FILLER_MAILBOX, CLIENT_MAILBOX /* + the client */ };
#define VERSIONS 10 /* a person's mailboxes and homes are person * VERSIONS + 0, 1, ... */

struct contact {
    int mailbox;
    int home;
    int state;
};

enum protection { BANKRUPTCY, DEATH, ATTORNEY, CEASE, OPT_OUT, HOLD, PROTECTIONS };

struct protection_fact {
    struct fact fact;
    int debt;     /* the one about which the office heard it */
    int mailbox;  /* of an opt-out */
    int recorded; /* when staff entered it */
};

enum autopay { NO_AUTOPAY, BY_CARD, BY_DEBIT };

/* A person agrees to one plan at most. */
struct plan {
    int debt;   /* of several, the last to be paid */
    bool whole; /* it is for all of the customer's invoices */
    int agreed;
    int parts;
    int due_day[INSTALLMENTS_MAX];
    int minor[INSTALLMENTS_MAX];
    enum autopay autopay;
    int authorized_day;
    bool card_lost;
    struct fact revoked;
    bool ended;     /* the office has said so, or staff have ended it */
    int called_off; /* when staff did */
    int broken_day; /* on which the office said so, until staff have looked for it on Today */
};

struct person {
    bool exists;
    bool retired;   /* after a breach that would cause others */
    bool has_acted; /* in any event but an invoice */
    int name;
    int age;
    int first_state;
    int parent;              /* of a job */
    bool billed_with_parent; /* so `contact` is only the site's */
    int first_mailbox;       /* can be a spouse's */
    int born_with;           /* a twin, or the person itself */
    int lost_mailbox;        /* it turned out to be somebody else's */
    int versions;
    struct contact contact;
    struct contact known; /* to a creditor's office */
    struct contact booked;
    int changed; /* that */
    int debt[PERSON_DEBTS_MAX];
    int debts;
    int last_transaction;
    struct protection_fact protection[PROTECTIONS];
    struct plan plan;
    uint64_t marks; /* conditions that nothing else records */
    int last_event;
    int last_money; /* a moment at which a balance changed, or the office learned of it */
    int last_asked;
    int last_confirmed;                /* such as by the notice of a charge or debit */
    int message_waited, taking_waited; /* days on which it was due, and nothing held it */
    int reminded_day[7];               /* the latest first */
    int reminders;
    int last_news; /* when the office learned something else that can change its messages */
    int approved;  /* when the owner approved the family's next reminder */
    int approvals;
    uint64_t approved_wording[8]; /* the latest ones */
    int statement_month;          /* the first day of that of the last statement, plus NO_DAY */
    int limit_minor;              /* of credit; 0: none */
    int limit_set;
    bool takes_whatsapp;
    int asked_for_data; /* and has no answer yet */
    int data_debt;      /* that the request named */
    int texted_day[2];
    int texts;
};

enum product { TRADE, CARD_ACCOUNT, MEDICAL_BILL, RENT, PLEDGE };

/* An invoice as the bookkeeper has entered it. */
struct booked_invoice {
    int person; /* 0: not yet */
    int due_day;
    int open_minor;
    int written_off_minor;
    bool voided;
    bool written_off;
    bool unreadable;
    int changed;
};

/* A debt as the credit bureau has it.  The numbers are moments, and 0 once the thing has ended. */
struct bureau_item {
    bool stands;   /* the last record of it was no deletion */
    int asked;     /* a dispute that has no answer yet */
    int deleted;   /* by an answer, or for want of one; until staff certify it */
    int fraud;     /* the answer said so */
    int blocked;   /* for identity theft */
    int corrected; /* by an answer, which gave this day */
    int opened_day;
};

struct debt {
    int person;     /* 0: there is no such debt */
    int former;     /* who was billed by mistake */
    int number_of;  /* the paid invoice whose number it has again; 0: it has its own */
    int renumbered; /* the later invoice that has its number */
    int joint;
    int client;
    int product;
    int billed_mailbox; /* the invoice went there, and not to the customer's */
    bool thin;          /* the client's file has no birth date or Social Security number */
    int minor;
    int issued_day;
    int due_day;
    int first_due_day;
    int delinquent_day; /* can be years before the due date that the file gives */
    struct contact known;
    struct fact billed, voided, written_off, rebilled, disputed, recalled, sued;
    int dispute_recorded;
    int deduction_answered;
    int moved_in;    /* the office has it under the right customer, with its staff's consent */
    int listed_day;  /* on which the last list that had it came */
    bool told_open;  /* when the office last heard from the books */
    bool move_shown; /* a list leaves a paid invoice out */
    int asked_about; /* a code for the last question of identity */
    int joint_told;
    int joint_home; /* as staff entered it */
    int loan_parts; /* weekly, from the due date; 0: it is due at once */
    bool in_plan;
    bool was_late; /* past the grace of a late fee */
    int placed;    /* when the partner got it */
    bool with_partner;
    bool recovered;    /* after its write-off */
    int first_contact; /* that needs a validation notice */
    bool validated;
    bool was_named; /* in a message, so the notice is owed even under a hold */
    int offer_minor;
    int offer_day; /* the last one to pay it */
    int offered;
    struct bureau_item item;
    struct booked_invoice booked;
    int garbled_until; /* the day on which the bookkeeper mends a slip in the invoice */
    int told_due_day;
    int stated_minor;    /* collected, on the remittance statements so far */
    uint64_t closed_row; /* a hash of its aging row in the last closed month */
};

enum money { CHECK, CARD, DEBIT, PAID_TO_AGENCY, PAID_TO_CLIENT, CREDIT_MEMO, REFUND };
enum memo { MEMO_INVOICE, MEMO_NAME, MEMO_NOTHING };

struct transaction {
    enum money kind;
    enum memo memo;
    int person;
    int debt;  /* 0: a retainer or a refund */
    int stub;  /* the debt that the payer wrote on it, whatever the books make of it */
    int minor; /* below zero for a refund */
    int day;
    int previous; /* the person's */
    bool automatic;
    bool unnamed;   /* the office cannot tell which invoice it is for, and may choose one */
    bool with_fees; /* the office named the amount */
    bool settles;
    bool meets_offer;   /* it is at least what was offered then, and in time */
    bool advised;       /* the payer sends an 820 for it */
    int deducted_minor; /* by which that leaves its invoice open */
    bool misapplied;    /* the bookkeeper will put it on another invoice */
    bool by_clerk;      /* it did not post by itself */
    struct fact made, returned;

    int book_day; /* on which the bookkeeper enters it */
    int booked, return_booked, listed, changed;
    int applied_minor, unapplied_minor, refunded_minor;
    bool shown_as_waiting; /* to be written there */
    int clear_rounds;      /* in which the office could have written it */
    char mark[24];         /* the office wrote it to the books */

    int banked, return_banked; /* a sound bank file had it */
    int posted, return_posted; /* and it did not wait in the inbox */
    int charge;                /* the card processor's; of a debit, its first transaction */
    int remitted;
};

struct world {
    struct setup setup;
    int now;
    uint64_t marks; /* the office's conditions */
    int last_doubt;
    int restored;
    bool clock_has_jumped;
    bool partner_left;      /* the members have removed it */
    int held_since[64];     /* the first round under each condition that still holds */
    int questions_answered; /* about who is who */
    int list_day;
    bool has_bank_file; /* an office that never had one expects none */
    int bank_day;       /* of the newest entry that the office has */
    struct person person[PEOPLE_MAX + 1];
    struct debt debt[DEBTS_MAX + 1];
    struct transaction transaction[TRANSACTIONS_MAX + 1];
    int debts; /* the highest number */
    int transactions;
};
extern struct world *world;

/* The next that exists, or 0. */
int next_person(int person);
int next_debt(int debt);
#define EACH_PERSON(p) for (int p = next_person(0); p != 0; p = next_person(p))
#define EACH_DEBT(d)   for (int d = next_debt(0); d != 0; d = next_debt(d))
/* It includes those that were billed to the person by mistake. */
#define EACH_DEBT_OF(d, p)                                                                         \
    for (int d##_at = 0, d = 0;                                                                    \
         d##_at < world->person[p].debts && (d = world->person[p].debt[d##_at]) != 0; d##_at++)
#define EACH_TRANSACTION(t)                                                                        \
    for (struct transaction *t = &world->transaction[1];                                           \
         t <= &world->transaction[world->transactions]; t++)
/* The newest comes first. */
#define EACH_TRANSACTION_OF(t, p)                                                                  \
    for (struct transaction *t = &world->transaction[world->person[p].last_transaction];           \
         t != world->transaction; t = &world->transaction[t->previous])

/* ---- calendar.c ---- */

int this_day(void);
int day_at(int moment);
bool is_weekday(int day);
int weekday_of(int day); /* Monday is 0 */
int day_of_month(int day);
/* Day 0 of a world that begins in that week would be from the 20th to the 26th. */
bool begins_late_in_month(int week);
/* YYYY-MM-DD.  This and the other short texts below live until 32 more are made. */
const char *date_text(int day);
/* Reads that form, or "March 3, 2031". */
int day_named(const char *date);
const char *short_text(const char *pattern, ...) FORMAT(1);

/* ---- names.c ---- */

#define NAMES       400
#define FIRST_NAMES 20
extern const char *const state_words[];
extern const char *const product_titles[];
extern const char *const client_names[2][CLIENTS]; /* by setup.consumers */
const char *first_name(int person);
const char *last_name(int person);
const char *name_of(int person);
const char *name_in_books(int person); /* a job's has its parent's */
const char *birth_date(int person);
const char *ssn_of(int person);
const char *phone_of(int person); /* ten digits */
const char *email_text(int mailbox);
const char *street_text(int home);
const char *city_of(int state);
const char *zip_of(int state);
const char *customer_number(int person);
const char *account_of(int person); /* at a bank */
const char *debt_number(int debt);
const char *money_text(int minor);
int check_number(const struct transaction *transaction);
/* The reverse.  Each gives 0 or NULL for a text that is none. */
int mailbox_named(const char *email);
int person_with_phone(const char *phone);
int person_with_number(const char *customer);
int debt_named(const char *text); /* which begins with its number */
/* The same, but that of the person's family if the number was used again. */
int own_debt_named(int person, const char *text);
struct transaction *transaction_named(const char *text); /* which has its check number */

/* ---- money.c ---- */

int lesser(int a, int b);
int greater(int a, int b);
void tell(struct fact *fact);
/* The office learns of a payment or its return. */
void tell_money(struct transaction *transaction, struct fact *fact);
struct transaction *add_transaction(enum money kind, int person, int debt, int minor);
bool counts(const struct transaction *transaction, enum view view);
bool belongs(int debt, int person, enum view view);
/* Without fees, and below zero after an overpayment. */
int owed_on(int debt, enum view view);
/* Of the payments that named no invoice: those for this debt, which the office may have put on
 * another, and the others, which it may have put on this one. */
int unnamed_for(int debt);
int unnamed_beside(int debt);
/* The part of a loan whose installments are due only after that day. */
int loan_after(int debt, int day);
#define ANY_CLIENT (-1)
int owed_by(int person, int client, enum view view);
/* The most that late fees can be by now: if the debt was late, and as far as the office knows. */
int possible_fees(int debt);
int lawful_fees(int debt);
int fees_of(int person, int (*fees)(int debt));
/* What the plan asks for through a day, and what was paid on it by then. */
int plan_due(int person, int day);
int plan_paid(int person, int day, enum view view);
/* Call it as each day ends. */
void note_late_debts(void);

/* ---- conditions.c ---- */

enum condition_bit {
#define CONDITION(name, word) CONDITION_##name,
#include "conditions.def"
#undef CONDITION
    CONDITIONS
};
#define IS(name)         (UINT64_C(1) << CONDITION_##name)
#define OFFLINE          (IS(STALLED) | IS(RESTORED) | IS(WRONG_CLOCK))
#define HALTED           (OFFLINE | IS(SWITCHED_OFF)) /* nothing automatic may happen */
#define IN_DOUBT         (HALTED | IS(FAILED_FILE) | IS(OLD_SOURCE))
#define SETUP_CONDITIONS (IS(FAILED_FILE) - 1u)

extern const char *const condition_words[];
uint64_t setup_conditions(const struct setup *setup);
/* Those of the setup and the office too.  Person 0 has only those. */
uint64_t conditions_of(int person);
/* The office was told of the protection, in a way that reaches this debt. */
bool is_protected(int debt, enum protection protection);
/* And staff have answered, if a thin file left a doubt about the person. */
bool is_surely_protected(int debt, enum protection protection);
/* When the office was told to pause the debt's customer, or the parent to which its messages go;
 * or 0. */
int pause_of(int debt);
/* It is with the office, and truly owed. */
bool is_open(int debt);
/* Somebody else ran it up, as the office was told. */
bool is_fraudulent(int debt);
/* One of the person's debts is so. */
bool is_victim(int person);
/* The bureau has taken it off the report, and no file may bring it back. */
bool is_kept_out(int debt);
/* The parent, or the person; and who of these is billed. */
int head_of(int person);
int payer_of(int person);
/* It was billed by mistake, and the office may still have it under that customer. */
bool is_moving(int debt);

#endif

/* actors.h -- everybody around the office: bookkeeper, bank, post, staff, clients and partner.
 *
 * They use the office as outsiders do, keep the truth about what it was told, and give the judge
 * what leaves it.  A command that must work and does not ends the process.  For one thread. */
#ifndef WORLD_ACTORS_H
#define WORLD_ACTORS_H

#include "card_processor.h"
#include "crm.h"
#include "judge.h"
#include "member.h"
#include "portal_visit.h"
#include "text_provider.h"

#define TODAY_NEEDS   8
#define JOURNAL_LINES 256
#define EXIT_CRASHED  42
#define LICENSE       "license set %s --number 77-%s --no-expiry"

struct link {
    int mailbox;
    char url[160];
    int debt; /* that its message named */
    int state;
    int sent; /* the moment */
};

/* A command that staff may have to give again, after a stall or a restore. */
struct journal_line {
    int moment;
    int person;
    bool pending;
    bool unknown; /* its debt waits in a stall too, so the office could store nothing */
    char text[360];
};

/* What the actors remember.  It is plain data, like the world. */
struct actors {
    char folder[256];
    int lives; /* of the office's process */
    uint32_t client[CLIENTS];
    bool heading_checked, heading_changed; /* of the second client's file */

    int crash_countdown; /* commits and deliveries; 0: no crash is coming */
    bool in_round;
    bool in_crash; /* the round has yet to be done again */
    bool lose_next_answer;
    int stalled_until, paused_until, switched_off_until, books_away_until, bank_late_until;
    int receipts_pile_until;
    int clock_days, clock_wrong_until; /* by which it is ahead */
    int backed_up;                     /* or when changes were last shipped */
    bool ships;                        /* after each round */
    struct world saved;                /* the truth at that moment */

    int next_bank_day;
    int unsaved_bank_day; /* the first of the files that the newest backup may lack */
    bool damage_next_file, repeat_next_file;
    int failed_from_day, failed_to_day, failed;
    int changes_wait_since, allowed_list_day;
    bool write_backs_wait;
    int closed_day; /* the end of the last closed month, or 0 */

    int emails, replies, charges_read, texts_read, references;
    struct link link[PEOPLE_MAX + 1][2]; /* the first and the latest */
    char thread[PEOPLE_MAX + 1][120];    /* the Message-ID of the latest email */
    int thread_debt[PEOPLE_MAX + 1];
    int thread_mailbox[PEOPLE_MAX + 1];
    char account[DEBTS_MAX + 1][32];    /* at the bureau */
    int today_differed[TODAY_NEEDS];    /* 1: it waited off the list; -1: only its row was left */
    int late_debit_day[PEOPLE_MAX + 1]; /* staff must have been shown it by then */
    struct journal_line journal[JOURNAL_LINES];
    int journal_lines;

    struct card_processor cards;
    struct text_provider texts;
    struct crm crm;
};
extern struct actors *actors;

/* ---- office.c ---- */

/* Sets the office up, or starts it again after a crash. */
void office_open(void);
void office_close(void);
/* One round of the routine and of the portal's chores.  The judge gets what has left. */
void office_round(void);
void office_back_up(bool ships);
void office_restore(void);
/* The machine starts again.  A partner that is off stays off. */
void office_restart(void);
/* Ends the faults whose time is over. */
void office_recover(void);
/* Runs a command with --json, whatever its exit code, and gives its result or its error. */
const struct tl_json *command(const char *pattern, ...) PRINTF(1);
/* The same, for a list.  A failure gives an empty one. */
const struct tl_json *listing(const char *line);
/* The last command named the number of two ended invoices.  Staff then look at both, and give the
 * line again with the id of the one that has the number now. */
bool is_number_ambiguous(void);
const char *with_case_id(const char *line);
bool has_condition(uint64_t any_of);

/* ---- randomness.c ---- */

/* Call it first in each process of the office. */
void seed_randomness(void);
bool is_office_thread(void);
/* While it is set, this thread gets the system's randomness. */
extern thread_local bool draws_freely;

/* ---- seams.c ---- */

/* The process may end here, if a crash is coming. */
void crash_point(void);

/* ---- books.c, connector.c ---- */

/* The bookkeeper enters what has happened, and the office gets it by the setup's route. */
void books_deliver(void);
/* After a restore: a list or the clients' files once more. */
void books_resend(void);
/* Staff allow the changes that wait, and load a list that has failed. */
void books_resolve(void);
/* The office reads the list of changes that wait from the routine's problems. */
void books_note_problems(const struct tl_json *problems);
/* The office may leave its own fees out of the amount. */
void book_payment(struct transaction *payment, int minor);
void book_return(struct transaction *payment);
void connector_connect(void);

/* ---- bank.c ---- */

void bank_deliver(void);
/* Reads the new debit files and the card processor's new charges. */
void bank_read_takings(void);
void bank_settle_debits(void);
/* What has left the inbox, or never was in it, has been told. */
void bank_note_posted(void);
void bank_resolve_failed_file(void);
void bank_work_inbox(void);

/* ---- advice.c ---- */

/* Then the statement has it only in the day's total. */
bool is_in_lockbox(const struct transaction *check);
int lockbox_total(int day);
/* With the statement of those days. */
void advice_deliver(int from_day, int to_day);
void advice_answer_deductions(void);

/* ---- post.c ---- */

/* Gives the judge the new emails, letters and texts. */
void post_deliver(void);
/* The person answers the latest email. */
void post_reply(int person, const char *words);
void bureau_read_files(void);

/* ---- callers.c ---- */

/* The debt's person calls the phone line, and promises to pay if it takes that.  False: the line
 * does not confirm the caller. */
bool caller_promises(int debt, int day);
/* The person says what no key means.  Gives the first debt that the line named, or 0 if the call
 * did not get so far. */
int caller_says(int debt, const char *words);

/* ---- staff.c ---- */

/* Staff record something true about a person.  A refusal is a breach, and gives NULL.  During a
 * stall they note the command, and give it again later. */
const struct tl_json *staff_enter(int person, const char *pattern, ...) PRINTF(2);
/* The same, with today's date and a reference. */
#define staff_record(person, ...) staff_enter(person, "%s", dated(format(__VA_ARGS__)))
const char *dated(const char *line);
/* They keep a command that has worked, to give it again after a restore. */
void staff_note(int person, const char *text);
/* Gives the commands that wait, and those from that moment on. */
void staff_give_again(int since);
/* Only the write-offs, credits and payments, which a newer list would explain otherwise. */
void staff_give_money_again(int since);
/* Their last entry named an invoice whose list has yet to load. */
bool staff_missed_debt(void);
void staff_type_payment(struct transaction *payment);
void staff_record_protection(int person, enum protection protection);
void staff_record_dispute(int debt);
/* After a stall.  What protects a person can wait, because the office must have kept it. */
void staff_catch_up(void);
/* What Today shows. */
void staff_work(void);

/* ---- privacy.c, collectors.c ---- */

void privacy_answer(void);
void collectors_hire(void);
/* On Mondays. */
void collectors_manage(void);

/* ---- pages.c ---- */

/* On the page of the debt's customer.  False: the page does not offer it. */
bool owner_pauses(int debt);

/* ---- outbox.c ---- */

/* The owner looks at the week ahead. */
void owner_reads_outbox(void);
/* Reads and approves a message, if it is an email of that step.  With NULL, it may be any. */
bool owner_approves(const char *message, const char *step);
/* Where messages wait for approval, each day. */
void owner_works_outbox(void);

/* ---- questions.c ---- */

void questions_answer(void);
/* Of each customer with an open question, or with a payment that the last list may lack. */
void questions_read_bounds(void);

/* ---- today.c ---- */

void today_compare(void);

/* ---- plans.c ---- */

struct plan_terms {
    bool whole; /* for all of the customer's invoices */
    int parts;
    int first_day;
    bool weekly; /* or every two weeks */
};

/* Both sides know the same balance. */
bool can_plan(int person, int debt);
/* The person's open debts, or 0 if one plan for them would not be a plain one. */
int debts_to_join(int person);
/* The plan whose installments were noted covers all of them. */
void note_joint_plan(int person);
/* A business with several plain invoices can agree on one plan for all. */
bool can_plan_whole(int person);
/* False: the policy asks for more, which is no fault. */
bool staff_agree_plan(int person, int debt, struct plan_terms terms);
/* False, for each of these: the policy's menu does not allow it. */
bool staff_replace_plan(int person, int parts, int first_day);
bool staff_move_installment(int person, int days);
bool staff_end_plan(int person);
/* Staff and debtors name any open invoice of a plan, and on another day another. */
int invoice_of_plan(int person);
/* Each open invoice of a joint plan must show the same plan, or none. */
void audit_joint_plans(void);
void note_installment(int debt, const char *date, int64_t minor);

/* ---- restore.c ---- */

bool restore_can_finish(void);
void restore_finish(void);

/* ---- agencies.c ---- */

void clients_invite(void);
/* Those whose day it is, or all. */
void clients_upload(bool all);
/* A refusal is a breach, and gives false. */
bool client_records_payment(const struct transaction *payment);
bool client_recalls(int debt);
/* After a restore, if the agency has the debt again. */
void client_recalls_again(int debt);
bool client_approves_suit(int debt);
void partner_join(void);
void partner_look(void);
/* Both members approve its removal, and the routine runs. */
void partner_remove(void);
bool partner_records_payment(int debt, int minor);
/* Last month's statements, of the clients or with the partner. */
void agencies_remit(int last_day);

/* ---- audit.c ---- */

/* What the office shows as held, after a round. */
void audit_holds(void);
/* The owner reads the aging, the next steps, the refunds and the forecast. */
void audit_reports(void);
/* Sales staff read the balances that a round has just written there. */
void audit_crm(void);
void audit_month_end(void);
/* After the quiet days, nothing may wait any more. */
void audit_last_day(void);
/* Witnesses the balances with which a world ends, without judging them. */
void audit_final_balances(void);

/* ---- flaws.c ---- */

extern const char *const flaw_words[];
extern const int flaw_promises[];

#endif

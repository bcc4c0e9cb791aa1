/* pass.h -- one pass of tl_messages_send.  Its parts:
 *
 *   queue.c    every due step in a few bytes, person by person
 *   guards.c   the causes that only a pass can find, for the gate (gate/gate.h)
 *   pages.c    a few hundred steps at a time through the stages of an export, channel by channel
 *   timing.c   whether this person may get a message now
 *   facts.c    what the message says
 *   handoff.c  the last check, the intention on disk, and the carrier
 *   flight.c   the order of those stages, while several emails are under way
 *   agenda.h   the dry run of a pass for today and for each day to come
 *   drafts.h   what staff have decided in the outbox
 *   faults.h   channels that are held for a fault of ours
 *   letters.c  whether a letter is still right while its batch waits
 *   ledger.c   the results on the ledger
 *
 * The assistant reads and answers replies first (struct tl_send_helper). */
#ifndef TL_MESSAGES_PASS_H
#define TL_MESSAGES_PASS_H

#include "allowance.h"
#include "journal.h"

#include "pipeline/outgoing.h"

#define TL_KIND_DEBIT_NOTICE  31u /* beside enum tl_action_kind, in the table message_wait */
#define TL_KIND_PLAN_NOTICE   30u
#define TL_KIND_CHARGE_NOTICE 29u
#define TL_KIND_CONFIRMATION  28u
#define TL_KIND_REPORT_NOTICE 27u
#define TL_REASON_TEXT        400u

struct tl_queued {
    struct tl_id case_id;
    int64_t stamp;   /* of the case and the settings */
    uint32_t person; /* the same for steps that may share a message */
    uint32_t rank;   /* the oldest and largest come first */
    uint8_t kind;
    uint8_t turn; /* enum tl_demand_turn, of a demand and of the reminder that precedes it */
    bool settled; /* an earlier pass of this day skipped it, and nothing has changed */
    bool lasting; /* it could not go out by any channel when it was last tried */
};

/* What a pass has seen of one channel (faults.h). */
struct tl_pass_faults {
    uint32_t trials_left;
    uint32_t trials;
    uint32_t waiting;                /* messages that met the hold */
    uint32_t failures;               /* that are or may be ours */
    uint32_t streak;                 /* of those, since the last success */
    char refusal[TL_MESSAGE_DETAIL]; /* the cause of the last that is ours */
};

struct tl_flight;
struct tl_stored_draft;
struct tl_experiment_row;
struct tl_pass {
    struct tl_workspace *ws;
    const struct tl_send_request *request;
    const struct tl_send_rules *rules;
    struct tl_records *records;
    struct tl_given given;
    struct tl_sink *sink;
    int32_t day; /* the open business day */
    struct tl_queued *queue;
    size_t queued;
    const struct tl_policy *calendar; /* the first step's, for its holidays; or NULL */
    struct tl_outgoing outgoing[TL_ALL_WAYS];
    struct tl_gate gate;
    bool awaits_day; /* the gate holds only because yesterday is not over yet, which needs nobody */
    char closed[TL_ALL_WAYS][TL_REASON_TEXT]; /* why nothing more goes out by one channel */

    struct tl_json *served;   /* the customers and people of this page that got a message */
    struct tl_json *thanking; /* the payers whose thanks are about to go (thanks.h); or NULL */
    uint64_t first_new_leaf;  /* what the present rows cannot know of */
    uint64_t height;          /* up to which the reporting database is known to be current */
    uint64_t today;           /* messages of this day, with those of earlier passes */
    uint64_t sent[TL_ALL_WAYS];
    uint64_t unclear;
    uint64_t flagged;
    uint64_t given_up;              /* messages that were put off for too long */
    uint32_t refusals[TL_ALL_WAYS]; /* passing ones, in a row */
    struct tl_pass_faults faults[TL_ALL_WAYS];
    struct tl_allowance allowance;
    struct tl_flight *flight;          /* NULL until the first message */
    struct tl_experiment_row *trial;   /* the experiment that runs (trial.h), or NULL */
    bool has_hurried;                  /* staff want some message today (drafts.h) */
    const struct tl_stored_draft *own; /* while its row is handed over */
    struct tl_outgoing *own_export;    /* that has that row */
    const struct tl_json *statement;   /* and the facts of its statement */
};

/* `read` follows the recording of new replies, and `answer` precedes the day's steps. */
struct tl_send_helper {
    enum tl_status (*read)(struct tl_pass *p, struct tl_why *why);
    enum tl_status (*answer)(struct tl_pass *p, struct tl_why *why);
    /* Optional: it takes the place of tl_handoff_row and of the carrier. */
    enum tl_status (*row)(struct tl_pass *p, struct tl_outgoing *o, struct tl_outgoing_row *row,
                          struct tl_why *why);
    /* Optional, in a dry run: the queue need only have this debt's person.  Nothing is counted. */
    const struct tl_id *only;
    /* Optional, in a dry run: hears why a step stays.  With `is_stuck`, a lasting cause is in what
     * the vault has of its person, so no later day changes it. */
    void (*stays)(struct tl_pass *p, const struct tl_queued *step, const struct tl_delay *wait,
                  bool is_stuck);
};

/* queue.c.  Steps are ordered by person. */
TL_MUST_USE enum tl_status tl_queue_load(struct tl_pass *p, struct tl_why *why);
/* The helper's `only`, or NULL. */
const struct tl_id *tl_queue_only(const struct tl_pass *p);
/* Why steps of that kind stay for a person; without a reason if a channel is set up for them. */
struct tl_delay tl_queue_lacks_channel(const struct tl_send_rules *rules, uint8_t kind);
bool tl_queue_is_reminder(uint8_t kind);
/* Steps of that kind go by email where it may be used, and else by letter. */
bool tl_queue_is_writing(uint8_t kind);
bool tl_rules_have_email(const struct tl_send_rules *rules);
/* The enum tl_gate_act of most steps of that kind. */
uint32_t tl_queue_act(uint8_t kind);
/* For a list. */
const char *tl_queue_kind_name(uint8_t kind);

/* In a transaction, notes what became of a step.  `codes` has one for each part of the reason. */
void tl_queue_note(struct tl_pass *p, const struct tl_queued *step, const struct tl_delay *wait,
                   const char *codes);

/* guards.c.  tl_guards_check opens the gate, and sets `closed` and `today`. */
TL_MUST_USE enum tl_status tl_guards_check(struct tl_pass *p, struct tl_why *why);
/* tl_gate_check and tl_gate_clear for a message, with the daily cap. */
bool tl_guards_hold(struct tl_pass *p, uint32_t acts, const struct tl_id *debt,
                    struct tl_gate_verdict *verdict);
const struct tl_clearance *tl_guards_clear(struct tl_pass *p, uint32_t acts,
                                           const struct tl_id *debt,
                                           struct tl_gate_verdict *verdict);
void tl_guards_count_unclear(struct tl_pass *p, enum tl_way way);

/* allowance.c.  Why a message must wait for the mail server's limits, if it must. */
struct tl_delay tl_pass_lacks_room(struct tl_pass *p, enum tl_way way, enum tl_email_kind kind);

/* pages.c */
TL_MUST_USE enum tl_status tl_pages_send(struct tl_pass *p, struct tl_why *why);

/* timing.c.  Each gives a wait without a reason if the message may go. */
struct tl_delay tl_timing_hours(const struct tl_pass *p, const struct tl_due *due, enum tl_way way,
                                int64_t now_s);
/* The same without holidays and days off, for an answer to someone who has just written. */
struct tl_delay tl_timing_clock(const struct tl_pass *p, const struct tl_due *due, enum tl_way way,
                                int64_t now_s);
/* The sending days just before today that were holidays or days off. */
uint32_t tl_timing_days_missed(const struct tl_pass *p);
struct tl_delay tl_timing_caps(const struct tl_pass *p, const struct tl_outgoing_row *row,
                               const struct tl_journal_row *message);
struct tl_delay tl_timing_follow_up(const struct tl_outgoing *o, const struct tl_outgoing_row *row);
/* Why the row's channel cannot carry it at all. */
struct tl_delay tl_timing_channel(const struct tl_outgoing *o, const struct tl_outgoing_row *row);
/* The Unix time of today at which the person answered last time, or from which reminders go out if
 * that is later; 0: there is none to wait for. */
int64_t tl_timing_best(const struct tl_pass *p, const struct tl_due *due,
                       const struct tl_journal_row *message, int64_t now_s);

/* inbound.c.  tl_opt_out_enter takes an opt-out that staff have read already.  tl_replies_assign
 * pauses the customers of replies that name a debt about which no message went out. */
TL_MUST_USE enum tl_status tl_opt_out_enter(struct tl_workspace *ws,
                                            const struct tl_inbound *inbound, struct tl_why *why);
TL_MUST_USE enum tl_status tl_replies_assign(struct tl_workspace *ws, struct tl_records *records,
                                             struct tl_why *why);

/* facts.c.  The tree is the caller's. */
struct tl_json *tl_message_facts(struct tl_outgoing *o, const struct tl_outgoing_row *row);
/* The address as a carrier takes it, or "" for a letter.  False: the number cannot be dialed. */
#define TL_ADDRESS_TEXT 200u
TL_MUST_USE bool tl_message_address(char out[TL_ADDRESS_TEXT], const struct tl_work_person *person,
                                    const struct tl_due *due, enum tl_way way);
/* The member's name in place of the letterhead's. */
void tl_message_sender(struct tl_outgoing *o, const char *name);

/* agreed_facts.c */
const char *tl_writing_step(enum tl_writing writing);
void tl_agreed_facts(struct tl_json *facts, struct tl_outgoing *o, const struct tl_due *due);

/* flight.c.  A row that does not go out has its steps skipped, with the reason.  For the email of a
 * due step that is known only after tl_handoff_finish, so the export must live until then.  After a
 * failure of either, nothing is under way. */
TL_MUST_USE enum tl_status tl_handoff_finish(struct tl_pass *p, struct tl_why *why);
TL_MUST_USE enum tl_status tl_handoff_row(struct tl_pass *p, struct tl_outgoing *o,
                                          struct tl_outgoing_row *row, struct tl_why *why);

/* keep.c.  In a transaction, these two store a message with the debts that it names, and its link.
 */
void tl_message_keep(struct tl_records *records, struct tl_journal_row *m, const char *state,
                     const struct tl_json *words, const struct tl_outgoing_row *row);
void tl_message_keep_link(struct tl_records *records, const struct tl_journal_row *m,
                          const struct tl_work_person *person, const char *secret);
/* The id names the row's address and way (records/address_token.h). */
void tl_message_id_new(struct tl_journal_row *m, const struct tl_pass *p);
struct tl_alias tl_person_alias(const struct tl_records *records,
                                const struct tl_work_person *person, const char *to);

/* letters.c.  tl_letter_note stores how a letter's debts stand, in the transaction of its claim.
 * tl_letters_review compares, and sets the `detail` of each letter that waits to be mailed.
 * tl_letters_withdraw then takes the outdated ones out of a batch, and gives the batch's name. */
void tl_letter_note(const struct tl_outgoing *o, const struct tl_outgoing_row *row,
                    const struct tl_journal_row *letter, uint32_t place);
TL_MUST_USE enum tl_status tl_letters_review(struct tl_workspace *ws, struct tl_records *records,
                                             struct tl_why *why);
TL_MUST_USE enum tl_status tl_letters_withdraw(struct tl_workspace *ws, const char *batch,
                                               char name[TL_MESSAGE_TRACKING], struct tl_why *why);

/* letter_files.c.  In a transaction, deletes the PDFs of batches that wait no longer. */
void tl_letter_files_drop(struct tl_records *records);

/* ledger.c.  It adds to *flagged what the ledger did not take without fault. */
TL_MUST_USE enum tl_status tl_ledger_record(struct tl_workspace *ws, uint64_t *flagged,
                                            struct tl_why *why);
/* The steps of the journal that answer a reply, and the marks of their entries. */
#define TL_STEP_ANSWER         "answer"
#define TL_STEP_ACKNOWLEDGMENT "acknowledgment"
#define TL_STEP_CONFIRMATION   "confirmation"
#define TL_STEP_ANSWER_WAITS   "answer_waits"
#define TL_STEP_NEW_LINK       "new_link"
/* And those that staff wrote themselves. */
#define TL_STEP_OWN        "own_message"
#define TL_STEP_OWN_ANSWER "own_answer"
#define TL_IS_ANSWER                                                                               \
    " step IN ('" TL_STEP_ANSWER "', '" TL_STEP_CONFIRMATION "', '" TL_STEP_ANSWER_WAITS           \
    "', '" TL_STEP_NEW_LINK "', '" TL_STEP_ACKNOWLEDGMENT "', '" TL_STEP_OWN                       \
    "', '" TL_STEP_OWN_ANSWER "')"
uint32_t tl_answer_marks(const char *step);

#endif

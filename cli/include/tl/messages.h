/* tl/messages.h -- automatic messages: what goes out, what comes back, and the record of both.
 *
 * The library decides who gets which message and when, and keeps the journal.  The caller's carrier
 * writes and delivers it.  docs/guides/sending.md describes the rules, and docs/internals/sender.md
 * the reasons. tl/workspace.h has the rules for errors, ownership and threads.  Only
 * tl_messages_send, tl_messages_record, tl_message_preview and tl_letters_pull need the node. */
#ifndef TL_MESSAGES_H
#define TL_MESSAGES_H

#include "tl/automation.h"
#include "tl/worklist.h"

#define TL_MESSAGE_ID_TEXT  21u /* 20 random lowercase letters and digits, and a terminator */
#define TL_MESSAGE_TRACKING 96u
#define TL_MESSAGE_DETAIL   200u

/* ---- one message ----
 *
 * `facts` is an object.  A key without a value is absent.  Amounts are minor units, dates are
 * YYYY-MM-DD, and a currency is its ISO 4217 number.  Texts are users' texts, not escaped.
 *
 *   channel      letter, email, text, voice or push
 *   step         predue_reminder, reminder, demand, settlement_offer, validation, legal_notice,
 *                correction (of an earlier letter's amount), notice, debit_notice, plan_notice or
 * call level        of a reminder: 1 for a debt's first, then 2, and 3 for every later one language
 * en or es; absent if the person's is not known date         of the message consumer     true for a
 * consumer's debt third_party  true if the sender is an agency, a law firm or a debt buyer
 *   collector    true if both hold, so that Regulation F applies
 *   name, customer, joint_debtors; of a letter also street, street2, city, state, postcode, country
 *   contact      the name of the person to greet at a business; it may also be null
 *   creditor     always present
 *   currency, payment_reference
 *   debts        the debts that it names, the first being the one it is about.  Each has number,
 *                creditor, currency, due_on, days_past_due, asked_minor, owed_minor, time_barred,
 *                and `coming`, which is true for one that is not due yet and not part of the total
 *                It may have growth (cases/growth.h).  The wording shortens a consumer's number.
 *                It may have po_number, description, and pdf_case: its id, if a PDF may go along
 *   credit_minor the customer's credit, which the total deducts
 *   total_minor  what the message asks for, in `currency`
 *   pay_by       of a demand, offer or legal notice; the day of the debit in a debit notice
 *   offer_minor  of a settlement offer
 *   time_barred_disclosure   must be printed as it is
 *   state_words  what the recipient's state requires (wording/state_choice.h)
 *   state_lacks  why the message must wait for that; with `example` it is written all the same
 *   of a letter: itemized_on, itemized_minor, interest_minor, fees_minor, paid_minor, credits_minor
 *   of the notice of a SEPA debit: creditor_id, mandate
 *   of a plan notice: plan (coming, missed, declined or ended), with that day as the debt's due_on;
 *                automatic_minor, which will be charged or debited
 *   of the steps agreement, authorization, paid_in_full and charge_notice: see agreed_facts.c
 *   of a validation notice: dispute_by, original_creditor
 *
 * An answer to a reply has `form` and other facts instead (wording/answer.h); its step is answer,
 * confirmation or answer_waits, and `thread` is the Message-ID of the email that it answers.
 *
 * In an experiment, `trial` has the `file` of a template and the `text` that takes its place.
 *
 * Staff's decisions in the outbox add own_text and own_subject.  An email of their own has the step
 * own_message or own_answer, and perhaps thread, references, `statement` (the facts of one to
 * attach), and the names of `files`, which tl_message_file finds under the id `draft`. */
struct tl_outbound {
    const char *id; /* random, so it can stand in headers and links */
    enum tl_way way;
    const char *to; /* an email address, +15551234567, or push:TOKEN; NULL for a letter */
    struct tl_id case_id;
    const struct tl_json *facts;
    const char *secret; /* of its links to the portal (tl/debtor.h); NULL: they open nothing */
    const struct tl_clearance *clearance; /* the carrier hands nothing over without one */
};

/* Whether a failure is a fault of ours: of our sender, number, domain or account. */
enum tl_blame_level {
    TL_BLAME_NONE,    /* it is the recipient's own, or passes by itself */
    TL_BLAME_UNKNOWN, /* it is ours if several recipients in a row have the same `detail` */
    TL_BLAME_LIKELY,  /* it is ours, but perhaps only this recipient's server minds */
    TL_BLAME_CERTAIN  /* our own provider says so, which holds the channel at once */
};
struct tl_blame {
    enum tl_blame_level level;
    const char *remedy; /* static text in lowercase; optional */
};

/* What became of the attempt to hand a message over. */
enum tl_handoff_kind {
    TL_HANDOFF_UNCLEAR,  /* it may have left: a person decides */
    TL_HANDOFF_TAKEN,    /* the server accepted it */
    TL_HANDOFF_LATER,    /* it did not leave, for a passing cause that is this message's own */
    TL_HANDOFF_DOWN,     /* it did not leave, and no other message would: the server, the login */
    TL_HANDOFF_REFUSED,  /* it did not leave, because the address does not exist */
    TL_HANDOFF_OPTED_OUT /* it did not leave, because the provider has an opt-out for the address */
};
struct tl_handoff {
    enum tl_handoff_kind kind;
    char tracking[TL_MESSAGE_TRACKING]; /* the provider's id for it; optional */
    char detail[TL_MESSAGE_DETAIL];     /* the cause, without personal data or secrets */
    struct tl_blame blame;              /* with LATER or DOWN */
    bool rejected;                      /* a mail server refused the data for good */
};

/* ---- sending ---- */

/* The words of a message, which the journal keeps as proof.  Lent until the next `write`. */
struct tl_written {
    const char *subject; /* optional */
    const char *text;
    const char *batch; /* of a letter: the name of the file that it will be in */
    uint32_t place;    /* and its number there, from 1 */
    const char *note;  /* what had to be replaced or left out, without personal data; optional */
};

/* Hands several emails over at once.  Its calls get the carrier's `host`. */
struct tl_parcel;
struct tl_courier {
    /* How many parcels can be under way at present. */
    uint32_t (*width)(void *host);
    /* Keeps the email that was written last, and sends nothing. */
    struct tl_parcel *(*pack)(void *host, const struct tl_outbound *message);
    /* Returns at once. */
    void (*start)(void *host, struct tl_parcel *parcel);
    /* Returns once some parcel that was started has a result to fetch. */
    void (*wait)(void *host);
    /* False: it is still under way.  True at most once for a parcel. */
    bool (*fetch)(void *host, struct tl_parcel *parcel, struct tl_handoff *out);
    /* For a parcel that is not under way. */
    void (*drop)(void *host, struct tl_parcel *parcel);
};

struct tl_wording;
struct tl_carrier {
    /* Prepares a message and sends nothing.  TL_ERR_IO closes the channel for this pass.  Any other
     * failure skips the message, with `why` as the reason, so name no personal data in it. */
    enum tl_status (*write)(void *host, const struct tl_outbound *message, struct tl_written *out,
                            struct tl_why *why);
    /* Hands over the message that was written last, or adds the letter to its batch. */
    void (*hand)(void *host, const struct tl_outbound *message, struct tl_handoff *out);
    /* Reads the member's own PDF of an invoice, or its W-9 if `invoice` is NULL.  Free the bytes
     * with tl_mem_free.  False: there is none.  Optional. */
    bool (*document)(void *host, const char *invoice, struct tl_bytes *out);
    /* In a dry run, hears of each due step that would not go out.  Optional. */
    void (*skip)(void *host, const struct tl_id *case_id, const char *reason);
    const struct tl_courier *courier; /* optional: without it, emails go one by one */
    const struct tl_wording *wording; /* that `write` uses; without it, no approval holds */
    void *host;
};

enum tl_send_mode {
    TL_SEND_LIST, /* nothing leaves; it lists the whole day's messages, whatever the hour */
    TL_SEND_TEST, /* the carrier redirects everything, so no step is recorded as done */
    TL_SEND_LIVE
};

/* The assistant (tl/assistant.h) works only where messages have links. */
struct tl_assistant_rules {
    bool off;
    bool safety_waits;     /* the crisis line, too, obeys the hours and the contract's permission */
    const char *templates; /* the member's folder; optional */
};

/* The mail server's, for all our email.  0: none. */
struct tl_email_limits {
    uint32_t per_minute;
    uint32_t per_day; /* in any 24 hours */
};

#define TL_REMINDER_WAYS 4u
struct tl_send_rules {
    /* A reminder takes the first of these that can reach the person. */
    enum tl_way reminders[TL_REMINDER_WAYS];
    uint32_t reminder_count;
    bool letters;          /* demands, offers and notices go out */
    bool voice;            /* calls are made by recording */
    bool links;            /* emails, texts and letters lead to the portal */
    bool social;           /* reminders before the due date try WhatsApp first */
    bool follows_response; /* it decides a reminder's channel, hour and wording */
    bool zone_unknown;     /* nothing tells the member's own time zone */
    uint32_t from_min;     /* of the person's day */
    uint32_t to_min;
    /* Reminders other than letters wait for this minute, within those hours; 0: they do not. */
    uint32_t reminder_min;
    uint8_t weekdays;    /* bit 0 is Monday; bit 7 allows holidays */
    uint32_t weekly_cap; /* messages to one person in 7 days; 0: none */
    uint32_t daily_cap;  /* messages in all; 0: none */
    uint32_t surge;      /* hold a day with more than this many times the usual volume; 0: never */
    struct tl_max_age max_age[TL_SOURCES];
    const char *name; /* the sender's, in place of the letterhead's; optional */
    struct tl_assistant_rules assistant;
    struct tl_email_limits email_limits;
};

struct tl_send_helper;
struct tl_send_request {
    enum tl_send_mode mode;
    struct tl_send_rules rules;
    struct tl_carrier carrier;
    const struct tl_send_helper *helper; /* that answers replies (tl/assistant.h); optional */
    bool dry_run; /* with TL_SEND_LIST: it leaves no trace in the member's records */
    /* With `dry_run`, above 0: only the work list's steps of at most so many customers, however
     * many are due.  They need not be the most urgent, and the result has no counts. */
    uint32_t sample;
    /* For frequent passes: a step that was skipped today is looked at again only when its time has
     * come, or its debt or `stamp` has changed.  The result then has no row for each message. */
    bool unattended;
    uint64_t stamp;         /* of the caller's settings */
    bool accept_volume;     /* today's volume is meant, however unusual */
                            /* What the caller has found, each as a sentence; all are optional. */
    const char *hold;       /* its own reason to send nothing */
    const char *unread;     /* replies or debtors' requests may wait */
    const char *unrecorded; /* a file or the books may have payments that the ledger lacks */
    const char *other_settings; /* this machine's differ from the member's */
};

/* tl_messages_send sends what is due at this minute, and records it on the ledger.  Run one at a
 * time for a member: it takes a message that is still in flight for one that a crash left unclear.
 * The result has a row for each message, then the counts.  Verdict: TL_ERR_PARTIAL, a guard or a
 * server stopped it, or a message is unclear or was flagged. */
TL_MUST_USE enum tl_status tl_messages_send(struct tl_workspace *ws,
                                            const struct tl_send_request *request,
                                            struct tl_sink *sink, struct tl_why *why);
/* tl_messages_record posts every result, reply and opt-out that the ledger still lacks. */
TL_MUST_USE enum tl_status tl_messages_record(struct tl_workspace *ws, struct tl_why *why);

struct tl_preview_request {
    struct tl_case_name case_name;
    enum tl_way way;
    const char *step; /* as in the facts; NULL: what is due, or else a reminder */
    uint32_t level;   /* 0: the debt's own */
    const char *language;
    const char *name; /* as in tl_send_rules */
};
/* tl_message_preview gives the facts of any message about a debt, due or not, and warns if it would
 * not be permitted now.  *to and *facts are the caller's to free; *to is NULL for a letter. */
TL_MUST_USE enum tl_status tl_message_preview(struct tl_workspace *ws,
                                              const struct tl_preview_request *request, char **to,
                                              struct tl_json **facts, struct tl_why *why);

/* ---- batches of letters ---- */

enum tl_batch_end {
    TL_LETTERS_WRITTEN,  /* the file is complete, and waits to be mailed */
    TL_LETTERS_MAILED,   /* its letters go on the ledger with the next tl_messages_record */
    TL_LETTERS_CANCELED, /* none was or will be mailed: the steps are due again */
    TL_LETTERS_UNCLEAR
};
struct tl_batch_request {
    const char *batch; /* its name; a folder and an extension are ignored */
    enum tl_batch_end end;
    struct tl_day date; /* of mailing; default: today */
    bool only_current;  /* of mailing: TL_ERR_REFUSED if it has a letter that should be pulled */
};
/* *count, if not NULL, is how many letters it has.  TL_ERR_NOT_FOUND: no such batch is open. */
TL_MUST_USE enum tl_status tl_letters_end(struct tl_workspace *ws,
                                          const struct tl_batch_request *request, uint64_t *count,
                                          struct tl_why *why);
/* tl_letters_pull withdraws the letters of a batch that a payment, dispute, hold, promise or reply
 * has overtaken.  They count as unsent, and their steps are due again.  The result has a row for
 * each letter that was ever pulled from the batch, in the order of the file. */
TL_MUST_USE enum tl_status tl_letters_pull(struct tl_workspace *ws, const char *batch,
                                           struct tl_sink *sink, struct tl_why *why);
/* The same rows without withdrawing any; also of a batch that has ended. */
TL_MUST_USE enum tl_status tl_letters_pulled(struct tl_workspace *ws, const char *batch,
                                             struct tl_sink *sink, struct tl_why *why);
/* tl_letters_keep copies a batch's PDF into the member's records, encrypted.  It stays until the
 * batch is mailed or canceled, or one of its people is erased.  tl_letters_file writes it to a
 * stream, and adds the ids of its cases to an array.  TL_ERR_NOT_FOUND: there is no copy. */
#define TL_LETTERS_FILE_MAX (64u << 20)
TL_MUST_USE enum tl_status tl_letters_keep(struct tl_workspace *ws, const char *batch,
                                           const char *path, struct tl_why *why);
TL_MUST_USE enum tl_status tl_letters_file(struct tl_workspace *ws, const char *batch, FILE *to,
                                           struct tl_json *cases, struct tl_why *why);
/* *names is the caller's array of the batches that were begun and not ended. */
TL_MUST_USE enum tl_status tl_letters_unfinished(struct tl_workspace *ws, struct tl_json **names,
                                                 struct tl_why *why);

/* ---- what comes back ---- */

enum tl_inbound_kind {
    TL_INBOUND_REPLY,     /* a person wrote, or asked by keypad to be called */
    TL_INBOUND_AUTOMATIC, /* an out-of-office note, a read receipt, a warning of delay */
    TL_INBOUND_OPT_OUT,   /* STOP and its like, a keypad opt-out, a spam report */
    TL_INBOUND_BOUNCE,    /* the address does not exist */
    TL_INBOUND_FAILED,    /* not delivered for another cause: a full mailbox, a filter */
    TL_INBOUND_DELIVERED,
    TL_INBOUND_CALL_ENDED, /* with `outcome` */
    /* The recipient of message `id` is not the debtor.  It stops the address as an opt-out does; a
     * letter counts as returned. */
    TL_INBOUND_WRONG_PERSON,
    /* Our sender, number or domain was refused, and the address may be good.  `detail` names the
     * cause. */
    TL_INBOUND_REFUSED
};
/* What the headers of an email say about its writer. */
enum tl_mail_source {
    TL_MAIL_NONE, /* the event is no written email */
    TL_MAIL_PERSON,
    TL_MAIL_STAFF,    /* of our own domain, and written to somebody else too */
    TL_MAIL_BULK,     /* a newsletter, or a list */
    TL_MAIL_PROGRAM,  /* a notification, or a ticket system, through which people write too */
    TL_MAIL_AUTOMATIC /* an automatic answer */
};
struct tl_message_file {
    const char *name; /* users' text, so never a path */
    struct tl_bytes bytes;
    char charset[40]; /* that an email declares for it; or empty */
};
#define TL_INBOUND_TEXT_MAX 16384u
struct tl_inbound {
    enum tl_inbound_kind kind;
    enum tl_way way;       /* not CALLS; LETTERS only for a wrong person */
    const char *key;       /* the same whenever this event is read again; required */
    const char *id;        /* of our message that it answers; optional */
    const char *tracking;  /* likewise, by the provider's id; optional */
    const char *address;   /* who wrote, or which address failed; optional with one of those two */
    int64_t time_s;        /* when it arrived; 0: now */
    const char *subject;   /* UTF-8; optional */
    const char *text;      /* UTF-8; optional.  Longer text is cut and marked */
    const char *detail;    /* of a failure, without personal data; optional */
    struct tl_blame blame; /* of FAILED, and of REFUSED, where it is at least LIKELY */
    enum tl_contact_outcome outcome;
    const char *thread; /* of an email: its Message-ID, in angle brackets; optional */
    bool by_machine;    /* a program may have written it, so the assistant leaves it alone */
    /* Dropped without a trace, unless it answers a message of ours or comes from a customer. */
    bool only_if_ours;
    const char *former_key; /* under which an earlier release would have stored it; optional */
    /* With a source, `text` is the whole body, and `kind` is REPLY, or OPT_OUT if the subject is
     * that of our unsubscribe link.  The words then decide what is stored, if anything. */
    enum tl_mail_source source;
    const char *notes;      /* lines about attachments and damage; optional */
    bool incomplete;        /* there is more to it than `text` */
    bool needs_person;      /* `notes` has something to do, so even a program's email waits */
    bool authenticated;     /* our email server vouches for the writer's domain */
    bool forged;            /* it reports that the email failed authentication */
    const char *references; /* that header of an email; optional */
    const struct tl_message_file *files; /* kept with a reply */
    size_t file_count;
};

/* Takes events.  The event is borrowed for the call. */
struct tl_inbound_taker {
    enum tl_status (*take)(void *host, const struct tl_inbound *inbound, struct tl_why *why);
    void *host;
};

/* tl_message_receive stores an event in the member's records, durably, and at once stops or pauses
 * messages to that address.  A key that is known has no effect. */
TL_MUST_USE enum tl_status tl_message_receive(struct tl_workspace *ws,
                                              const struct tl_inbound *inbound, struct tl_why *why);

/* tl_messages_awaited shows each text and call whose provider may have more to tell.  `ask` sets
 * *final if it has not; it may call tl_message_receive.  A call without a result after two days
 * becomes unclear. */
struct tl_awaited {
    enum tl_way way;
    const char *tracking;
    int64_t sent_s;
};
struct tl_awaited_asker {
    enum tl_status (*ask)(void *host, const struct tl_awaited *awaited, bool *final,
                          struct tl_why *why);
    void *host;
};
TL_MUST_USE enum tl_status tl_messages_awaited(struct tl_workspace *ws,
                                               const struct tl_awaited_asker *asker,
                                               struct tl_why *why);
/* tl_replies_read gives the Unix time up to which the provider's incoming texts were read, or 0.
 * With `until_s` above 0, it stores that time first. */
TL_MUST_USE enum tl_status tl_replies_read(struct tl_workspace *ws, int64_t until_s, int64_t *out,
                                           struct tl_why *why);

/* ---- for staff ----  A message or reply is named by its id, or by its first 6 or more characters.
 */

/* A row for each thing to know, with a sentence.  Those that need a person come first. */
extern const struct tl_shape tl_send_status_shape;
TL_MUST_USE enum tl_status tl_send_status(struct tl_workspace *ws, struct tl_sink *sink,
                                          struct tl_why *why);
/* The same facts for a program, as the caller's tree.  A key without a value is absent.
 *
 *   mode, pass_at   of the last pass: list, test or live, and its time
 *   paused_at       when somebody stopped sending
 *   held            why the last pass held messages
 *   faults          a sentence for each channel that a fault of ours holds
 *   unclear         how many messages are
 *   batches         that wait to be mailed: batch, letters, day, outdated, has_file */
TL_MUST_USE enum tl_status tl_send_state(struct tl_workspace *ws, struct tl_json **out,
                                         struct tl_why *why);
/* Stops all sending, also a pass that is under way, or lets it go on.  That also ends the holds for
 * faults of ours. */
TL_MUST_USE enum tl_status tl_send_switch(struct tl_workspace *ws, bool on, struct tl_why *why);

struct tl_message_filter {
    struct tl_case_name case_name; /* optional */
    const char *state;             /* optional */
    struct tl_day since;           /* default: today, unless a case or state is given */
    uint32_t newest;               /* only so many, newest first; 0: all, oldest first */
    uint64_t skip;                 /* with `newest`: so many of the newest are left out */
};
extern const struct tl_shape tl_message_log_shape;
TL_MUST_USE enum tl_status tl_message_log(struct tl_workspace *ws,
                                          const struct tl_message_filter *filter,
                                          struct tl_sink *sink, struct tl_why *why);
/* The words of a message or reply.  `out`, if not NULL, is a new file for the bytes of a message
 * that its entries commit to (tl_attachment_verify checks them). */
extern const struct tl_shape tl_message_shape;
TL_MUST_USE enum tl_status tl_message_show(struct tl_workspace *ws, const char *id, const char *out,
                                           struct tl_sink *sink, struct tl_why *why);
/* tl_message_read gives the caller a tree with id, channel, at, case, number, customer, step, state
 * and detail; and, unless they were erased, address, subject and text.  It takes a whole id. */
TL_MUST_USE enum tl_status tl_message_read(struct tl_workspace *ws, const char *id,
                                           struct tl_json **out, struct tl_why *why);
/* Settles an unclear message.  One that was not sent is due again. */
TL_MUST_USE enum tl_status tl_message_resolve(struct tl_workspace *ws, const char *id, bool sent,
                                              struct tl_why *why);
/* A row for each due step that the last pass did not send, with the reason. */
extern const struct tl_shape tl_send_waiting_shape;
TL_MUST_USE enum tl_status tl_send_waiting(struct tl_workspace *ws, struct tl_sink *sink,
                                           struct tl_why *why);

/* A row for each reply that nobody has dealt with, with its intents and urgency (tl/intents.h)
 * and its deadline (tl/asks.h).  The most urgent come first, and among those the oldest. */
extern const struct tl_shape tl_replies_shape;
TL_MUST_USE enum tl_status tl_replies(struct tl_workspace *ws, struct tl_sink *sink,
                                      struct tl_why *why);
/* The same rows, as the caller's array. */
TL_MUST_USE enum tl_status tl_replies_ranked(struct tl_workspace *ws, struct tl_json **out,
                                             struct tl_why *why);
/* As tl_message_read.  Instead of step, state and detail it has intents, about, urgency, due_on,
 * overdue, `files`, `done_at`, `stopped` (its address has opted out), `answers`, which is our
 * message, a form's `note`, and `answered`: our answers, each with by (staff or assistant), at,
 * text and delivery.  `did` has a sentence for each kind of the assistant's acts, and `can_undo` is
 * for tl_assistant_undo.  Each of `suggestions` has intent, about, act, `declined` (by the debtor)
 * and, for a dispute, `invoices` with case, number and likely. */
TL_MUST_USE enum tl_status tl_reply_read(struct tl_workspace *ws, const char *id,
                                         struct tl_json **out, struct tl_why *why);
/* tl_message_file gives a file of a reply or a draft, by its whole id and the place of its name in
 * `files`, from 0.  The caller frees out->ptr with tl_mem_free. */
TL_MUST_USE enum tl_status tl_message_file(struct tl_workspace *ws, const char *owner, size_t place,
                                           struct tl_bytes *out, struct tl_why *why);
/* A person has dealt with it, so reminders go on. */
TL_MUST_USE enum tl_status tl_reply_done(struct tl_workspace *ws, const char *id,
                                         struct tl_why *why);
/* Puts an email address, phone number or device on the stop list, or takes it off.
 * TL_ERR_NOT_FOUND: it is not on the list. */
TL_MUST_USE enum tl_status tl_address_stop(struct tl_workspace *ws, const char *address, bool stop,
                                           struct tl_why *why);

#endif

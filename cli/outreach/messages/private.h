/* private.h -- what only the files of outreach/messages share. */
#ifndef TL_OUTREACH_MESSAGES_PRIVATE_H
#define TL_OUTREACH_MESSAGES_PRIVATE_H

#include "drafts.h"
#include "journal.h"
#include "pass.h"
#include "reply_intents.h"

#include "debtor/links.h"
#include "people/contacts.h"
#include "pipeline/due.h"
#include "pipeline/outgoing.h"
#include "records/records.h"
#include "workspace/position.h"

#include "tl/workspace.h"

/* ---- absence.c ----
 * An out-of-office note makes a business's reminders wait until its writer is back. */

/* In the transaction that stores the automatic answer `id` to `message`.  Only the day is kept. */
void tl_absence_note(struct tl_records *records, const char *id,
                     const struct tl_journal_row *message, const char *text, int64_t time_s);

/* ---- by_person.c ----
 * A person's recent messages, over all addresses and clients.
 *
 * A limit errs toward fewer contacts, so somebody who may be the same person counts too.  Failures
 * stay in records->db. */

/* For so many days a message is found. */
#define TL_RECENT_DAYS 14

/* In the transaction that stores the message.  `about` is its row's first debt. */
void tl_by_person_keep(struct tl_records *records, const struct tl_told_debt *about,
                       const char *message, int32_t day);
/* Shows id, day and step of those that count, from that day on; some more than once. */
void tl_by_person_each(struct tl_records *records, const struct tl_told_debt *about, int32_t since,
                       const struct tl_db_visitor *visitor);

/* The same in a pass's object `served`, which also has the messages that are only listed. */
void tl_by_person_serve(struct tl_json *served, const struct tl_told_debt *about);
bool tl_by_person_is_served(const struct tl_json *served, const struct tl_told_debt *about);

/* ---- copies.c ----
 * An email to a business's further contacts (ADR 102).
 *
 * Each gets an email of its own, with its own id and links, so a reply, a bounce or an opt-out
 * names one address.  Its row in the journal has the step TL_STEP_COPY, and the customer and time
 * of the original.  It claims no step, counts for no cap on contacts, and never goes on the ledger.
 */

/* Before the original goes out: who gets a copy of it.  The facts have its draft.  Wipe the list.
 */
TL_MUST_USE enum tl_status tl_copies_find(const struct tl_pass *p, struct tl_outgoing *o,
                                          const struct tl_outgoing_row *row,
                                          const struct tl_json *facts, struct tl_contact_list *out,
                                          struct tl_why *why);
/* After the mail server has taken the original.  Each is tried once.  It changes "contact" in the
 * facts. */
TL_MUST_USE enum tl_status tl_copies_send(struct tl_pass *p, const struct tl_outgoing_row *row,
                                          const struct tl_journal_row *original,
                                          const struct tl_contact_list *to, struct tl_json *facts,
                                          struct tl_why *why);

/* Whether the same email went to another contact, and has not come back from there. */
bool tl_copies_arrived(struct tl_records *records, const struct tl_journal_row *message);
/* Likewise, and that contact has not opted out, nor is it `except`. */
bool tl_copies_reach_others(struct tl_records *records, const struct tl_journal_row *message,
                            const struct tl_alias *except);
/* In a transaction, after a copy came back: if the original did too, the ledger gets that now. */
void tl_copies_came_back(struct tl_records *records, const struct tl_journal_row *copy);

/* ---- demands.c ----
 * When the sender keeps back a demand that the ledger asks for.
 *
 * It concerns only a business's own invoices, and not the lists that staff export. */

enum tl_demand_turn {
    TL_DEMAND_GOES,
    TL_DEMAND_UNANNOUNCED, /* the debt arrived late and had no reminder, so it gets one first */
    TL_DEMAND_RESTS,       /* the customer has time to answer that reminder */
    TL_DEMAND_FOR_FEES     /* the invoice was paid or credited after the demand fell due */
};

/* For a case whose demand is on the work list of the open day.  Failures stay in the databases. */
enum tl_demand_turn tl_demand_turn_of(struct tl_positions *positions, const struct tl_case *c);
/* Adds the reminder that precedes the case's demand. */
void tl_demand_load_reminder(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                             const struct tl_id *id);

/* denied_offers.c: lets the schedule go on behind an offer that the ledger keeps denying. */

/* At the end of a pass, which has just tried them again.  It records only while sending is live. */
TL_MUST_USE enum tl_status tl_denied_offers_skip(struct tl_pass *p, struct tl_why *why);

/* ---- handing ----
 * One message between its row and its result (handoff.c).  flight.c calls the stages,
 * in the order of this file.  A stage that keeps the message back sets `out`. */

/* How often an address has put off messages since the step fell due. */
struct put_off {
    int64_t times;
    int64_t earlier_days;
    bool given_up;
};

struct handing {
    struct tl_pass *p;
    struct tl_outgoing *o;
    struct tl_outgoing_row *row;
    const struct tl_due *due; /* that it is about */
    const struct tl_work_person *person;
    struct tl_journal_row message;
    char to[TL_ADDRESS_TEXT];
    char secret[TL_DEBTOR_SECRET_TEXT];
    struct tl_outbound outbound;
    struct tl_written written;
    struct put_off put_off;
    struct tl_row_draft judged;
    struct tl_json *facts;
    struct tl_json *words;         /* for the journal */
    struct tl_contact_list others; /* who get a copy */
    struct tl_parcel *parcel;      /* NULL: it must be started before the carrier writes another */
    struct tl_handoff result;
    uint32_t failures; /* of its channel, when it was admitted */
    bool out;          /* its steps are skipped */
};

/* It has the address and the aliases.  It borrows the export and the row. */
struct handing *tl_handing_new(struct tl_pass *p, struct tl_outgoing *o,
                               struct tl_outgoing_row *row);
/* Applies the limits, and has the carrier write it. */
TL_MUST_USE enum tl_status tl_handing_prepare(struct handing *h, struct tl_why *why);
/* A payment, a dispute or the end of the hours may have come since the rows were made.  One round
 * of requests serves all messages, which are of one export, and at least one. */
TL_MUST_USE enum tl_status tl_handing_check(struct handing *const *all, size_t count,
                                            struct tl_why *why);
/* In a transaction of the export, which must be on disk before the next stage. */
void tl_handing_intend(struct handing *h);
void tl_handing_start(struct handing *h);
/* False: there is no `result` yet. */
bool tl_handing_fetch(struct handing *h);
/* In a transaction of the export, for a message that is `sending`. */
void tl_handing_settle(struct handing *h);
/* Counts and lists a message that left or would leave, and sends its copies. */
TL_MUST_USE enum tl_status tl_handing_end(struct handing *h, struct tl_why *why);
/* Not while it is under way. */
void tl_handing_free(struct handing *h);

#define TL_AWAITS_REPLY_HOUR "it waits for the hour at which the person last replied"

/* reply_draft.c: the answer that staff start from.  It is worked out again for each reading. */

/* A new text; NULL if the reply is done, or no person wrote it. */
struct tl_json *tl_reply_draft(struct tl_records *records, const struct tl_stored_reply *reply);

/* returned.c: finds the email that a bounce is about, where a relay replaced its Message-ID. */

/* tl_returned_find sets *out to the latest recent email to `address` that has the subject of
 * `failure`.  False: there is none, so the bounce is of email that staff wrote.  Errors stay in the
 * records. */
bool tl_returned_find(struct tl_records *records, const struct tl_inbound *failure,
                      const struct tl_alias *address, struct tl_journal_row *out);

/* ---- writer.c ----
 * Finds the customer of a message that does not name one of ours by its id.
 * One thread.  Failures stay in records->db. */

struct tl_writers_debts {
    struct tl_id *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};

/* tl_our_words gives the caller the subjects and texts of this message and of the latest ones to
 * its customer; NULL if the message has no id, or its words were erased. */
char *tl_our_words(struct tl_records *records, const struct tl_journal_row *message);
/* The latest message that named a debt. */
bool tl_last_message_of(struct tl_records *records, const struct tl_id *case_id,
                        struct tl_journal_row *out);

/* The message whose link to the portal stands in the text, also if a gateway has rewritten it. */
bool tl_message_by_link(struct tl_records *records, const char *text, struct tl_journal_row *out);
/* The message whose words the text quotes, with a debt's number or payment reference. */
bool tl_message_by_quote(struct tl_records *records, const char *text, struct tl_journal_row *out);

/* Adds the debts that a stranger clearly writes about.  An equal number alone is a coincidence. */
void tl_debts_named(struct tl_records *records, const struct tl_inbound *in,
                    struct tl_writers_debts *debts);
/* Adds the debts that have this email address on file, as far as the search index knows. */
void tl_debts_of_address(struct tl_records *records, const char *address,
                         struct tl_writers_debts *debts);
/* Outside a transaction, brings that index up to date.  A failure means that it may lack
 * addresses which a later call finds.  A key that may not read the vault is no failure. */
TL_MUST_USE enum tl_status tl_addresses_catch_up(struct tl_workspace *ws,
                                                 struct tl_records *records, struct tl_why *why);

/* ---- sorting.c ----
 * What a written message amounts to, once our own words are known.
 * One thread.  Failures stay in records->db. */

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

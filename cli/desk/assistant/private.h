/* private.h -- what only the files of desk/assistant share. */
#ifndef TL_DESK_ASSISTANT_PRIVATE_H
#define TL_DESK_ASSISTANT_PRIVATE_H

#include "intents/business.h"
#include "intents/ruling.h"
#include "intents/talk.h"
#include "messages/pass.h"
#include "messages/reply_acts.h"
#include "messages/reply_intents.h"
#include "messages/suggestions.h"
#include "wording/phrases.h"

#include "tl/assistant.h"
#include "tl/outbox.h"

/* ---- talk_turn.c ----
 * A consumer's reply as a turn of a conversation (intents/talk.h, ADR 122).
 *
 *   talk_memory.c   the state, which is kept in the notes of each turn's reply
 *   talk_choice.c   which of several debts is meant
 *   talk_turn.c     takes the step, and plans its acts
 *   talk_acts.c     records an agreement, its withdrawal, or a proposal that staff accept
 *   talk_answer.c   the facts of the answer
 *
 * A reply's step is taken once.  If the reply is read again, its notes give the same move. */

#define TL_NOTE_TALK "talk"
/* A conversation is forgotten after so long a silence. */
#define TL_TALK_MEMORY_S (7 * 86400)

struct tl_talk_memory {
    int64_t turn; /* from 1; 0: there is none */
    struct tl_talk state;
    struct tl_talk_reply reply;
    char debt[2u * TL_ID_BYTES + 1u]; /* or "" */
    int64_t agreed_s;                 /* the first agreement */
    bool had_plan;                    /* before that */
    bool quiet;                       /* the turn needs neither an answer nor a person */
    int64_t news_turn;                /* the latest that was not quiet */
    bool proposed;                    /* that one passed a proposal to staff */
    bool discreet;
    int32_t spanish; /* 1 or -1 by the latest turn that showed its language; or 0 */
};

/* What came before a reply from the same writer by the same channel. */
struct tl_talk_past {
    struct tl_talk_memory last;
    char id[33];    /* of its reply */
    bool saw_last;  /* as in struct tl_talk_turn */
    bool waits;     /* a reply of the customer's waits for a person */
    uint32_t today; /* turns in the last 24 hours */
};

struct tl_reply_analysis;

/* ---- talk_memory.c.  Failures stay in records->db ---- */

/* False: the notes have none.  An agreement that is not on the ledger is left out. */
bool tl_talk_memory_read(struct tl_talk_memory *out, const struct tl_json *notes);
void tl_talk_memory_note(struct tl_json *notes, const struct tl_talk_memory *memory);
struct tl_talk_past tl_talk_recall(const struct tl_reply_analysis *h);
/* In a transaction.  A newer turn makes the answer to that reply needless, if it has not left. */
void tl_talk_supersede(struct tl_records *records, const char *id);
/* The terms as members of an object, and back. */
struct tl_json *tl_terms_json(const struct tl_terms *terms);
struct tl_terms tl_terms_of_json(const struct tl_json *object);

/* ---- talk_choice.c ---- */

struct tl_debt_choice {
    const struct tl_json *debt; /* among h->about, or NULL */
    bool described;             /* as in "the big one"; without `debt`, it is unclear which */
    bool only;                  /* the reply has nothing but that description */
    bool all;                   /* it answers "which one?" with "both" */
};
/* `current` is the debt under discussion, or NULL.  `asked`: the reply answers "which one?". */
struct tl_debt_choice tl_talk_choice(const struct tl_reply_analysis *h,
                                     const struct tl_json *current, bool asked);
const struct tl_json *tl_talk_debt_among(const struct tl_json *debts, const char *hex);
/* The conversation's debt among h->debts, or NULL. */
const struct tl_json *tl_talk_debt(const struct tl_reply_analysis *h);

/* ---- talk_turn.c ---- */

/* Sets h->talk, and adds the turn and its acts to the notes.  Call it once the debts are found. */
TL_MUST_USE enum tl_status tl_talk_hear(struct tl_reply_analysis *h, struct tl_why *why);

/* ---- talk_acts.c ---- */

/* tl_agreement_try for the terms of h->talk. */
TL_MUST_USE enum tl_status tl_talk_try(struct tl_reply_analysis *h, bool replaces,
                                       struct tl_why *why);
bool tl_act_is_talks(const struct tl_json *act);
TL_MUST_USE enum tl_status tl_talk_act(struct tl_reply_analysis *h, const struct tl_json *act,
                                       struct tl_why *why);
/* Records the reply's proposal, and closes the reply.  TL_ERR_REFUSED: the balance has changed, the
 * debtor has written since, or the ledger denies it. */
TL_MUST_USE enum tl_status tl_proposal_accept(struct tl_reply_analysis *h, struct tl_why *why);

/* ---- talk_answer.c ---- */

/* Whether the conversation answers the reply.  If so, tl_talk_answer adds its facts. */
bool tl_talk_answers(const struct tl_reply_analysis *h);
void tl_talk_answer(const struct tl_reply_analysis *h, struct tl_json *answer);

/* ---- reply_analysis.c ----
 * One reply while the assistant reads it (tl/assistant.h).  The parts, in
 * order:
 *
 *   read_back.c a yes or no to what the assistant understood of an earlier reply
 *   debts.c     who wrote, about which debts, and what the rule (intents/ruling.h) makes of it
 *   talk_turn.c a consumer's conversation about paying
 *   prepared.c  the acts that wait for a yes
 *   acts.c      what protects the writer
 *   choice.c    what the answer says, and whether a person is needed
 *   deliver.c   the answer by email or text
 *
 * business.c takes the place of the last three for a routine message of a business.
 *
 * page.c and sender.c bring the replies.  For staff, accept.c acts on a suggestion, and undo.c
 * takes acts back.
 *
 * The acts are on disk before the first is done, and a repeat of each has no effect.  A reply gets
 * one answer, which claims only acts that are done.  The reply waits, and pauses reminders, until a
 * routine answer has been delivered or a person marks it done. */

#define TL_HAS(intents, intent) (((intents)->found & TL_INTENT_BIT(TL_INTENT_##intent)) != 0)
/* Not as a guess.  Only this may show in an answer. */
#define TL_SAID(h, intent)   (((h)->ruling.said & TL_INTENTS_OF(intent)) != 0)
#define TL_INTENTS_DISPUTING (TL_INTENTS_OF(DISPUTE) | TL_INTENTS_OF(PROOF))
#define TL_INTENTS_PREPARING (TL_INTENTS_OF(PROMISE) | TL_INTENTS_OF(PAYMENT_SENT))
#define TL_DOLLARS           840

/* In a reply's notes: when its acts were planned. */
#define TL_ACTS_PLANNED_MS "did_ms"

/* In a reply's notes: it was closed as a courtesy. */
#define TL_NOTE_COURTESY "courtesy"

/* What is older is a person's: an automatic answer would come too late. */
#define TL_ANSWER_WITHIN_S (5 * 86400)

/* An address gets one automatic answer a day, and another only if that ranks higher. */
enum tl_answer_rank {
    TL_RANK_NONE,
    TL_RANK_ROUTINE,
    TL_RANK_PROTECTED,
    TL_RANK_STOP,
    TL_RANK_SAFETY
};

#define TL_ANSWER_UNKNOWN "answer_unknown" /* the form for a number that we never wrote to */

struct tl_reply_analysis {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_stored_reply reply;
    struct tl_journal_row origin;       /* our message that it answers, or that led to the portal */
    const struct tl_question *question; /* while the debtor waits on the page */
    struct tl_debtor_visitor who;
    bool page;
    bool off;                 /* it only hands over, and gives the crisis line */
    bool known;               /* the debtor wrote it, and not a stranger or a machine */
    struct tl_json *debts;    /* as from tl_debtor_debts */
    struct tl_json *open;     /* the open ones among them */
    struct tl_json *about;    /* of those, the ones that our message named */
    struct tl_json *disputed; /* and the ones that the ruling has as such */
    struct tl_json *meant;
    struct tl_ruling ruling;    /* until the debts are found, it has only `said` */
    char *own;                  /* the writer's own text */
    uint32_t occasion;          /* the intents whose confirmation gets a further answer, or 0 */
    struct tl_talk_memory talk; /* zeros unless it is a turn of a conversation */
    char superseded[33];        /* the turn before it, until that is dealt with; or "" */
    bool paid_since;            /* all debts are paid, its own on the reply's day or later */
    struct tl_json *prepared;   /* the acts that this reading would have the writer confirm */
    bool confirmed;             /* the writer has said yes to an earlier reading */
    bool for_person;            /* no routine answer may close it */
    /* What came before from this customer. */
    struct tl_ask_row asked;      /* the reply whose read-back it answers; or its id is "" */
    enum tl_answer_rank answered; /* the highest of the last day, by email or text */
    bool again;                   /* the last answer did not help, or a person is on it */
    bool diverted;                /* a payment may have gone to someone else's account */
    bool in_danger;               /* a safety concern still waits */
    /* Of a business's message. */
    bool business;          /* all its debts are a business's */
    bool settled;           /* it needs none of the usual answers, and after any yes no person */
    bool closes;            /* and no answer at all */
    struct tl_json *answer; /* for the portal, or NULL */
};

/* debts.c.  Call tl_analysis_begin once `reply` is read; tl_analysis_fini does not need it.  After
 * tl_analysis_debts, `debts` is NULL if the member no longer has them. */
void tl_analysis_begin(struct tl_reply_analysis *h);
void tl_analysis_fini(struct tl_reply_analysis *h);
TL_MUST_USE enum tl_status tl_analysis_debts(struct tl_reply_analysis *h,
                                             const struct tl_reply_reader *reader,
                                             struct tl_why *why);
bool tl_debts_have(const struct tl_json *debts, const char *case_hex);
bool tl_debts_may_prompt(const struct tl_json *debts);
/* Whether the assistant wrote that message. */
bool tl_is_our_answer(struct tl_records *records, const struct tl_journal_row *message);
/* Our message that a reply answers, or that led to the portal. */
void tl_heard_origin(struct tl_records *records, const struct tl_stored_reply *reply,
                     struct tl_journal_row *out);
int32_t tl_received_on(const struct tl_reply_analysis *h);
/* Whether the writer's own text has these letters, in any case of ASCII. */
bool tl_heard_words(const struct tl_reply_analysis *h, const char *letters);
/* The same of a cue (intents/cues.h). */
bool tl_heard_cue(const struct tl_reply_analysis *h, const char *cue);

/* analysis_keep.c.  tl_tell_staff notes a sentence for them, once. */
void tl_tell_staff(struct tl_reply_analysis *h, const char *format, ...) TL_PRINTF(2, 3);
#define TL_LEAVE_TO_STAFF(h, ...) ((h)->for_person = true, tl_tell_staff(h, __VA_ARGS__))
/* Stores the notes, and the answer unless it is NULL. */
TL_MUST_USE enum tl_status tl_analysis_keep(struct tl_reply_analysis *h,
                                            const struct tl_json *answer, struct tl_why *why);
/* tl_hear reads a stored reply to its end.  `question` is NULL in the sender.  A
 * failure of the node leaves the reply unread, and is no error if there is a question. */
TL_MUST_USE enum tl_status tl_hear(struct tl_workspace *ws, struct tl_reply_reader *reader,
                                   const char *id, const struct tl_question *question,
                                   struct tl_why *why);

/* acts.c; messages/reply_acts.h has the form of their notes.  tl_acts_plan adds the acts of these
 * intents that the notes do not have yet. */
TL_MUST_USE enum tl_status tl_acts_plan(struct tl_reply_analysis *h, uint32_t intents,
                                        struct tl_why *why);
/* Whether these intents would cause that act. */
bool tl_act_follows(const struct tl_reply_analysis *h, const struct tl_json *act, uint32_t intents);
/* A refusal fails that act alone.  After any other failure, the rest stays planned. */
TL_MUST_USE enum tl_status tl_acts_do(struct tl_reply_analysis *h, struct tl_why *why);
/* Whether it has left acts to the sender. */
bool tl_acts_remain(const struct tl_reply_analysis *h);
void tl_act_mark(const struct tl_json *act, const char *state);
/* The key of the opt-out that a reply caused. */
#define TL_OPT_OUT_KEY 48u
const char *tl_acts_opt_out_key(char out[TL_OPT_OUT_KEY], const char *reply);

/* choice.c.  tl_answer_choose gives the caller the facts of the answer (wording/answer.h) with
 * `rank`, `links`, and `closes` if no person is needed; or NULL for silence. */
struct tl_json *tl_answer_choose(struct tl_reply_analysis *h);
/* Whether it needs neither an answer nor a person: it only thanks or agrees, or it asks about
 * paying what has been paid since. */
bool tl_reply_is_courtesy(const struct tl_reply_analysis *h);

/* prepared.c.  The first three add to h->prepared, or else leave the reply to staff.  A promise
 * without a day is only checked, and `minor` 0 is the whole balance.  tl_prepare_understood does
 * that and tl_prepared_keep for what the recognizer found. */
TL_MUST_USE enum tl_status tl_prepare_promise(struct tl_reply_analysis *h,
                                              const struct tl_json *debt, int32_t day,
                                              int64_t minor, struct tl_why *why);
void tl_prepare_payment(struct tl_reply_analysis *h, struct tl_casebook *book,
                        const struct tl_json *debt);
TL_MUST_USE enum tl_status tl_prepare_understood(struct tl_reply_analysis *h, struct tl_why *why);
/* Puts h->prepared into the notes: as planned acts after a yes to them, and otherwise for staff. */
void tl_prepared_keep(struct tl_reply_analysis *h);
/* Plans the prepared acts of these intents.  They count from `on`; TL_DATE_NONE: from the reply. */
void tl_prepared_plan(struct tl_json *notes, uint32_t intents, int32_t on);
/* That act for the debt's case in a list of acts, or NULL. */
const struct tl_json *tl_act_among(const struct tl_json *acts, const char *act,
                                   const struct tl_json *debt);
/* Whether it asks for leave to pay later, which the recognizer labels as a promise. */
bool tl_reply_asks_for_time(const struct tl_reply_analysis *h);

/* read_back.c.  tl_read_back_hear sets h->asked.  True: the reply is only a yes or no to that. */
bool tl_read_back_hear(struct tl_reply_analysis *h);
/* Notes that the answer asks the writer.  It replaces an earlier reply that this one corrects. */
void tl_read_back_ask(struct tl_reply_analysis *h);
/* In a transaction, stores what those two have changed of h->asked. */
void tl_read_back_store(struct tl_reply_analysis *h);
/* These take the notes or the row of the reply that was read back. */
bool tl_read_back_is_open(const struct tl_json *notes);
enum tl_talk_verdict tl_read_back_verdict(const struct tl_json *notes, const char *text,
                                          int32_t today);
void tl_read_back_note(struct tl_ask_row *asked, bool yes);

/* business.c and business_contact.c.  tl_business_hear follows tl_analysis_debts, and does nothing
 * for any other reply.  tl_business_may_write says beforehand whether it might. */
bool tl_business_may_write(const struct tl_reply_analysis *h);
TL_MUST_USE enum tl_status tl_business_hear(struct tl_reply_analysis *h,
                                            const struct tl_reply_reader *reader,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_business_accept_contact(struct tl_reply_analysis *h,
                                                      struct tl_why *why);

/* deliver.c: sends the answers that may go now, drops those that never will, and records them. */
TL_MUST_USE enum tl_status tl_answers_send(struct tl_pass *p, struct tl_why *why);

/* ---- business.c ----
 * A business's email or chat message while the assistant deals with it.  In the chat, it also
 * answers a consumer who asks for a statement or a due date.
 *
 *   business.c          who wrote, what it says, and the order of the steps
 *   business_notes.c    what the steps tell the customer
 *   business_money.c    promises, and payments that the customer reports
 *   business_papers.c   invoices, their due dates, the W-9 and PO numbers
 *   business_contact.c  a new address
 *   business_answer.c   the answer, for the chat or as a draft in the outbox
 *
 * After a failure the reply is read again, so each step can be repeated.  A step that cannot be
 * taken tells staff why, and leaves the reply to them. */

struct tl_business_email {
    struct tl_reply_analysis *h;
    struct tl_pass *pass; /* not used for the chat */
    int32_t today;        /* on which it came */
    struct tl_json *debts;
    struct tl_open_debt debt[TL_MENTIONS_DEBTS_MAX]; /* the same, for the reader */
    struct tl_business_reply said;
    struct tl_json *contacts; /* the customer's */
    const char *writer;
    bool verified; /* the writer has signed in, or our server vouches for the writer's domain */
    bool asks;     /* the answer has a question, so the reply stays with staff meanwhile */
    /* The answer. */
    struct tl_json *view; /* BUSINESS_ANSWER of names.def; empty: it needs none */
    enum tl_language language;
    const char *to;
    struct tl_json *file_names;
    struct tl_bytes file[TL_OUTBOX_FILES_MAX];
};

/* business_notes.c.  "INV-1, INV-2" as a new text; NULL if the set is empty. */
struct tl_json *tl_business_numbers(const struct tl_business_email *b,
                                    const struct tl_invoice_set *set);
/* Adds the invoices, with their balance and the day, to a list of the view, and lends the item.
 * Their currency is that of the first. */
struct tl_json *tl_business_list(struct tl_business_email *b, const char *list,
                                 const struct tl_invoice_set *set, int32_t day);
/* Whether a failure is of this request alone, so that trying again would not help. */
bool tl_business_is_refused(enum tl_status status);

/* Prepares the acts, and adds to the view. */
TL_MUST_USE enum tl_status tl_business_pay(struct tl_business_email *b, struct tl_why *why);
TL_MUST_USE enum tl_status tl_business_papers(struct tl_business_email *b, struct tl_why *why);

/* business_contact.c.  tl_business_contacts_read replaces *out, which begins as NULL. */
TL_MUST_USE enum tl_status tl_business_contacts_read(struct tl_reply_analysis *h,
                                                     struct tl_json **out, struct tl_why *why);
bool tl_business_is_contact(const struct tl_business_email *b, const char *address);
/* It is in the domain of one of the contacts, and that is not a public provider's. */
bool tl_business_is_colleague(const struct tl_business_email *b, const char *address);
/* Prepares the new address, and adds it to the view.  Some addresses only staff can accept. */
void tl_business_contact(struct tl_business_email *b);

TL_MUST_USE enum tl_status tl_business_answer(struct tl_business_email *b, struct tl_why *why);

#endif

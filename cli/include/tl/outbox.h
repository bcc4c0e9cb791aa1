/* tl/outbox.h -- the messages that go out next, and what staff decide about them.
 *
 * A decision is stored as a draft in the member's records.  Nothing is sent here: the sender heeds
 * the draft in its next pass, after all its usual checks.  The outbox is worked out from the
 * routine's copy of the settings, and fails with TL_ERR_REFUSED while there is none.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_OUTBOX_H
#define TL_OUTBOX_H

#include "tl/actions.h"
#include "tl/messages.h"

#define TL_OUTBOX_DAYS        7     /* that it looks ahead */
#define TL_OUTBOX_ROWS        1000u /* the first so many */
#define TL_OUTBOX_TEXT_MAX    8000u /* bytes */
#define TL_OUTBOX_SUBJECT_MAX 200u
#define TL_OUTBOX_FILES_MAX   10u
#define TL_OUTBOX_BYTES_MAX   (10u << 20) /* of a message's files together */

/* A row for each message, by its day of leaving.  `state` is planned, now, approval, changed,
 * skipped, blocked, or paused if its day is not known; `waits` says why it does not go out at once.
 * An `id` names a message below.  So does an account number, for the first message about that debt.
 */
extern const struct tl_shape tl_outbox_shape;
TL_MUST_USE enum tl_status tl_outbox_list(struct tl_workspace *ws, bool personal,
                                          struct tl_sink *sink, struct tl_why *why);

/* Its row with the words.  `own_text` is the part that staff can change.  Each operation below that
 * has a sink gives this result.  TL_ERR_NOT_FOUND: it has gone out, or is no longer planned. */
extern const struct tl_shape tl_outbox_message_shape;
TL_MUST_USE enum tl_status tl_outbox_show(struct tl_workspace *ws, const char *id,
                                          struct tl_sink *sink, struct tl_why *why);

/* The caller's row of the message for a debt's next step of that kind.  TL_ERR_NOT_FOUND: the
 * outbox has none.  TL_ERR_REFUSED: sending is not live. */
TL_MUST_USE enum tl_status tl_outbox_step(struct tl_workspace *ws, const struct tl_id *case_id,
                                          const char *step, struct tl_json **out,
                                          struct tl_why *why);

enum tl_outbox_act {
    TL_OUTBOX_EDIT,
    TL_OUTBOX_APPROVE,
    TL_OUTBOX_NOW,
    TL_OUTBOX_SKIP, /* it deletes a message of staff's own */
    TL_OUTBOX_RESET /* takes back the others, unless the ledger has the skip */
};
struct tl_outbox_decision {
    const char *id;
    enum tl_outbox_act act;
    const char *seen;    /* the row's `version`; optional.  TL_ERR_CONFLICT: it has another now */
    const char *subject; /* of an edit; NULL: as it is */
    const char *text;    /* likewise */
    bool approve;        /* with EDIT or NOW */
};
TL_MUST_USE enum tl_status tl_outbox_decide(struct tl_workspace *ws,
                                            const struct tl_outbox_decision *decision,
                                            struct tl_sink *sink, struct tl_why *why);

/* An email of staff's own, to a customer or in answer to a reply.  The reply is done once the
 * answer goes out.  TL_ERR_REFUSED: a rule or an opt-out forbids it at any hour of today. */
struct tl_own_message {
    struct tl_target target; /* or */
    const char *reply;
    const char *subject; /* optional */
    const char *text;
    const char *standard; /* "statement" or "reminder": the usual wording, in place of `text` */
    /* Instead of both, one of these about the target's debt alone: pay_link by email or text; or
     * balance, validation_copy or verification by letter.  Only the last has `documents`. */
    const char *on_request;
    enum tl_way way; /* of that */
    uint32_t debtor; /* likewise; 0: the first */
    const struct tl_message_file *files;
    size_t file_count;
    const struct tl_json *documents; /* of the customer: texts such as INV-1001:2; optional */
    bool statement;
    bool approve;
    const char *ref; /* a repeat with it and the same target adds nothing; optional */
};
TL_MUST_USE enum tl_status tl_outbox_write(struct tl_workspace *ws,
                                           const struct tl_own_message *message,
                                           struct tl_sink *sink, struct tl_why *why);
/* The caller's array of what `documents` can have for a case's customer: {document, name, number}.
 */
TL_MUST_USE enum tl_status tl_outbox_documents(struct tl_workspace *ws, const char *case_id,
                                               struct tl_json **out, struct tl_why *why);

/* The caller's array of a batch's letters that staff must enclose documents with: {case, place,
 * documents}, of which each is {case, document, name}. */
TL_MUST_USE enum tl_status tl_outbox_enclosures(struct tl_workspace *ws, const char *batch,
                                                struct tl_json **out, struct tl_why *why);

/* Skips the letters and calls that are due for one debt, or else its next one.  Notices stay. */
extern const struct tl_shape tl_step_skip_shape;
TL_MUST_USE enum tl_status tl_step_skip(struct tl_workspace *ws, const struct tl_case_name *name,
                                        struct tl_sink *sink, struct tl_why *why);

/* Which messages wait for approval.  Notices and the assistant's answers never do.  The numbers are
 * stored. */
enum tl_outbox_approval { TL_APPROVE_NONE, TL_APPROVE_DEMANDS, TL_APPROVE_ALL };
extern const struct tl_names tl_outbox_approval_words;
TL_MUST_USE enum tl_status tl_outbox_approval_set(struct tl_workspace *ws,
                                                  enum tl_outbox_approval approval,
                                                  struct tl_why *why);
/* Whether customers get an email of thanks for payments that are recorded from now on.  It is off
 * at first.  Switching it off deletes the thanks that wait. */
TL_MUST_USE enum tl_status tl_outbox_thanks_set(struct tl_workspace *ws, bool on,
                                                struct tl_why *why);
/* It reads only the records. */
struct tl_outbox_standing {
    enum tl_outbox_approval approval;
    bool thanks;
    bool may_wait;   /* a message may be waiting for a person */
    int64_t changes; /* grows with each decision */
};
TL_MUST_USE enum tl_status tl_outbox_standing(struct tl_workspace *ws,
                                              struct tl_outbox_standing *out, struct tl_why *why);

#endif

/* outgoing.h -- an export while it is being made (tl/worklist.h).  The stages, in order:
 *
 *   recipients.c  which due steps may go out, and to whom
 *   grouping.c    which steps share a row
 *   spacing.c     which rows would reach a consumer too often
 *   export_row.c  what a row says, and asks for
 *   statements.c  what the law adds to that
 *   claim.c       which rows this export gets, under which references */
#ifndef TL_WORK_OUTGOING_H
#define TL_WORK_OUTGOING_H

#include "exported.h"
#include "people/same_person.h"
#include "permission.h"
#include "reached.h"

#include "gate/gate.h"
#include "records/messages.h"
#include "workspace/customer_holds.h"

#include "tl/json.h"

/* Whom a due step reaches, and when it may. */
struct tl_addressee {
    struct tl_work_person person;
    struct tl_permission permission;
};

/* What becomes of a due step. */
struct tl_outgoing_step {
    const char *reason; /* why it is skipped */
    struct tl_reason code;
    bool out;        /* skipped, or beyond the limit */
    bool beyond;     /* that limit, so a later round may take it */
    bool settled;    /* it has its row from an earlier round, and is `out` until the last */
    bool taken;      /* by another export */
    bool waits;      /* the reason passes, so another channel should not take the step */
    int64_t retry_s; /* then; 0: not today */
};

struct tl_outgoing_place {
    size_t group;
    uint32_t rank;
    size_t step;
};

/* A debt that an automatic message names.  It owns its number, and has no customer. */
struct tl_told_debt {
    struct tl_due due;
    bool coming;            /* not asked for: it is not due yet, or too young for a demand */
    bool only_fees;         /* these two are its position's */
    bool thanked;           /* the message is the thanks for a payment on it */
    int64_t covered_minor;  /* no more than is asked for */
    struct tl_json *fields; /* its own: po_number and description; NULL: it shows none */
    /* Only the first debt has these two. */
    struct tl_identity_evidence evidence; /* for limits (messages/by_person.c) */
    bool billed; /* to somebody else at a business than its customer's own address reaches */
};

/* One letter, call or email.  Its first step is the one that it is about. */
struct tl_outgoing_row {
    struct tl_outgoing_place *place;
    size_t count;
    struct tl_json *json;      /* NULL: skipped, or packed */
    uint64_t packed;           /* its place in the export's `packed`; 0: skipped, or not packed */
    uint64_t leaf;             /* of a packed row: what its reference will begin with */
    struct tl_json *reference; /* of a packed row, while tl_outgoing_claim runs */
    struct tl_due *named; /* other debts that it names, and is recorded on; without their texts */
    size_t names;
    size_t names_cap;
    struct tl_told_debt *told; /* if the export is `automatic` */
    size_t tolds;
    size_t tolds_cap;
    bool of_jobs;           /* those are of several jobs of one business */
    struct tl_json *parent; /* its name, if one of them is its own; or NULL */
    int64_t credit_minor;
    int32_t pay_by;
    struct tl_hash said; /* of its content */
    /* Until it is filled: the customer's other debts, and the places in a tl_reached of those that
     * it may name.  That is `asked_ahead`, if there is one. */
    struct tl_due_list others;
    size_t reached;
    size_t reached_end;
    const struct tl_reached *asked_ahead;
};

/* Recent contacts by person, read when a row first needs them. */
struct tl_spacing {
    struct tl_json *keys; /* of persons, with their places in `tally` */
    struct tl_contact_tally *tally;
    size_t count;
    size_t cap;
};

struct tl_outgoing {
    struct tl_export_request request;
    bool preview;
    bool at_once;       /* the claim is confirmed as it is made */
    bool automatic;     /* for tl/messages.h */
    int64_t now_s;      /* permission is for this Unix time; 0: for any hour of the day */
    bool obeys_stops;   /* false for a part of another message */
    bool unlinked;      /* no customer is linked to another */
    bool read;          /* the steps have their people */
    bool packs;         /* see packing.c below */
    uint64_t limit;     /* of the rows that are still to make */
    int32_t day;        /* the first open business day */
    int64_t restored_s; /* see restores.h */
    struct tl_workspace *ws;
    struct tl_client *client;
    struct tl_casebook *book;
    const struct tl_listener *listener;
    struct tl_records *records;
    struct tl_json *wording; /* records/wording.h */
    struct tl_given given;
    struct tl_due_list due;
    struct tl_outgoing_step *step;   /* of each in `due` */
    size_t *first;                   /* of each step, the first one that can share its message */
    struct tl_outgoing_place *place; /* the steps that go out, row by row */
    struct tl_outgoing_row *row;
    size_t places;
    size_t rows;
    struct tl_shelf *recipients; /* the tl_addressee of each step */
    struct tl_stash packed;      /* rows */
    struct tl_json *in_doubt;    /* for tl_debits_forecast_of */
    struct tl_json *references;  /* of the packed rows that are claimed, in order */
    struct tl_json *mailboxes;   /* for doubts.h */
    struct tl_hold_gaps gaps;
    struct tl_gate *gate; /* the caller may lend one; otherwise `own_gate` */
    struct tl_gate *own_gate;
    struct tl_spacing spacing;
    struct tl_outgoing_guard *guard;
    struct tl_json *skipped;
    size_t beyond;                 /* steps that the limit leaves for another export */
    size_t held;                   /* steps that wait at the gate */
    size_t doubtful;               /* steps that an export lost in a restore may have had */
    size_t unreachable;            /* steps that lack an address or number */
    size_t unsigned_notices;       /* validation notices without the member's address */
    size_t wordless;               /* steps that lack their state's disclosure */
    size_t nameless;               /* rows that have a member's id for a name */
    size_t renamed;                /* rows that had another reference on this day */
    size_t found[TL_GIVEN_STATES]; /* steps, by what earlier exports did with them */
};

/* outgoing.c.  tl_outgoing_open updates the reporting database and opens what `request` needs; call
 * it again before further steps.  The caller adds steps to `due`, and calls tl_outgoing_begin.  It
 * may then skip some.  tl_outgoing_make turns the rest into rows, and tl_outgoing_clear forgets
 * steps and rows. */
TL_MUST_USE enum tl_status tl_outgoing_open(struct tl_outgoing *o, struct tl_workspace *ws,
                                            struct tl_why *why);
void tl_outgoing_begin(struct tl_outgoing *o);
TL_MUST_USE enum tl_status tl_outgoing_make(struct tl_outgoing *o, struct tl_why *why);
/* For steps that get their people without tl_outgoing_make.  Whether a consumer shares a mailbox
 * must be known before the first email goes there. */
TL_MUST_USE enum tl_status tl_outgoing_index_mailboxes(struct tl_outgoing *o, struct tl_why *why);
void tl_outgoing_clear(struct tl_outgoing *o);
void tl_outgoing_free(struct tl_outgoing *o);

/* packing.c.  A list may have a million steps, so it calls tl_outgoing_pack before it adds any.
 * Then a step's debt and addressee keep their addresses only until tl_outgoing_tidy, which the
 * stages call, and `due.item` is NULL.  Check tl_outgoing_packing_status before storing or showing
 * any. */
void tl_outgoing_pack(struct tl_outgoing *o);
const struct tl_due *tl_outgoing_due(const struct tl_outgoing *o, size_t step);
const struct tl_addressee *tl_outgoing_to(const struct tl_outgoing *o, size_t step);
struct tl_addressee *tl_outgoing_edit_to(struct tl_outgoing *o, size_t step);
void tl_outgoing_tidy(const struct tl_outgoing *o);
TL_MUST_USE enum tl_status tl_outgoing_packing_status(const struct tl_outgoing *o,
                                                      struct tl_why *why);
/* Between these two, a list reads each database under one lock, and writes to neither. */
void tl_outgoing_hold(struct tl_outgoing *o);
void tl_outgoing_release(struct tl_outgoing *o);
/* tl_outgoing_row_pack moves the `json` of such a list's row to `packed`.  tl_outgoing_row_unpack
 * gives the caller a copy. */
void tl_outgoing_row_pack(struct tl_outgoing *o, struct tl_outgoing_row *row);
TL_MUST_USE enum tl_status tl_outgoing_row_unpack(struct tl_outgoing *o,
                                                  const struct tl_outgoing_row *row,
                                                  struct tl_json **out, struct tl_why *why);

/* stops.c: what came back from automatic messages.  tl_outgoing_may_reach skips a step whose
 * address is on the stop list or whose person waits for an answer, and returns false then. */
bool tl_outgoing_may_reach(struct tl_outgoing *o, size_t step);
/* The enum tl_gate_act of a step. */
uint32_t tl_due_act(const struct tl_due *due);
/* As tl_email_doubt. */
enum tl_reason_code tl_outgoing_doubt(struct tl_outgoing *o, const struct tl_due *due,
                                      const char *email);
/* False: the step is not skipped for returned mail. */
bool tl_outgoing_heeds_returns(struct tl_outgoing *o, const struct tl_due *due);
/* Whether a reply to any message that named the debt waits for a person. */
bool tl_debt_has_reply(struct tl_records *records, const struct tl_cell *case_id);
#define TL_REPLY_WAITS "the customer's reply waits for a person"
struct tl_alias tl_customer_alias(const struct tl_records *records, const struct tl_due *due);
struct tl_alias tl_outgoing_customer(const struct tl_outgoing *o, const struct tl_due *due);

/* skipped.c.  tl_outgoing_take skips a step that another export has, and returns false then. */
void tl_outgoing_skip(struct tl_outgoing *o, size_t step, const char *reason);
void tl_outgoing_defer(struct tl_outgoing *o, size_t step, const char *reason, int64_t retry_s);
/* One of those two, by `lasting`, and with a code. */
void tl_outgoing_delay(struct tl_outgoing *o, size_t step, struct tl_delay wait);
bool tl_outgoing_is_free(const struct tl_outgoing *o, const struct tl_given_status *status);
bool tl_outgoing_take(struct tl_outgoing *o, size_t step, const struct tl_given_status *status);
void tl_outgoing_tell(const struct tl_outgoing *o, size_t rows);

/* tl_outgoing_leave leaves a step for another export, because of the limit. */
void tl_outgoing_leave(struct tl_outgoing *o, size_t step);

/* grouping.c.  tl_outgoing_persons sets `first`: by customer number, and by the vault's data once
 * it is `read`.  tl_outgoing_group adds to `place` and `row`. */
void tl_outgoing_persons(struct tl_outgoing *o);
void tl_outgoing_group(struct tl_outgoing *o);
/* Whether another debt has the step's owner, payer and address, as it must to be in its message. */
bool tl_outgoing_may_share(const struct tl_outgoing *o, size_t step, const struct tl_due *due,
                           const struct tl_work_person *person);
bool tl_outgoing_is_alone(const struct tl_due *due);

/* unmatched.c: skips the steps of consumers who are protected on a debt that is not tied to them.
 */
TL_MUST_USE enum tl_status tl_outgoing_guard(struct tl_outgoing *o, struct tl_why *why);
/* The same check, for another debt of the person whom a step reaches. */
bool tl_outgoing_guards(const struct tl_outgoing *o, size_t step, const struct tl_due *other);
/* For one call after another: after a success, tl_outgoing_guard_keep leaves what was read with the
 * workspace, and tl_outgoing_guard_resume reads only what has changed since. */
void tl_outgoing_guard_keep(struct tl_outgoing *o);
TL_MUST_USE enum tl_status tl_outgoing_guard_resume(struct tl_outgoing *o, struct tl_why *why);
void tl_outgoing_guard_free(struct tl_outgoing_guard *guard);

/* debit_notices.c: adds to `due` the notices that debits wait for, of all cases or of `only`. */
TL_MUST_USE enum tl_status tl_outgoing_debit_notices(struct tl_outgoing *o,
                                                     const struct tl_id *only, struct tl_why *why);
/* The same for notices of a negative credit report. */
TL_MUST_USE enum tl_status tl_outgoing_report_notices(struct tl_outgoing *o,
                                                      const struct tl_id *only, struct tl_why *why);

/* joint_notices.c: the same for validation notices that stayed behind the first debtor's. */
void tl_outgoing_joint_notices(struct tl_outgoing *o, const struct tl_id *only);

/* charge_notices.c and confirmations.c: add to `due` the notices that card charges wait for, and
 * the confirmations.  `only` is a case, or NULL. */
TL_MUST_USE enum tl_status tl_outgoing_charge_notices(struct tl_outgoing *o,
                                                      const struct tl_id *only, struct tl_why *why);
TL_MUST_USE enum tl_status tl_outgoing_confirmations(struct tl_outgoing *o,
                                                     const struct tl_id *only, struct tl_why *why);
/* The first call sets the day from which agreements are confirmed. */
void tl_confirmations_begin(struct tl_records *records, int32_t day);

/* reached.c.  tl_outgoing_complete adds a device for push, and gives a linked customer the first
 * party's name and mailing address. */
TL_MUST_USE enum tl_status tl_outgoing_complete(struct tl_outgoing *o, const struct tl_due *due,
                                                struct tl_work_person *out, struct tl_why *why);
/* A case without data that this key may read gives an empty person. */
TL_MUST_USE enum tl_status tl_outgoing_read_if_any(struct tl_outgoing *o, const struct tl_id *id,
                                                   struct tl_work_person *out, struct tl_why *why);
struct tl_permission_when tl_outgoing_when(const struct tl_outgoing *o);

/* plan_notices.c: adds what is to be told of plans, settlements and failed payments, at most one
 * step for a debt.
 * `only` is a case, or NULL.  Failures stay in the databases' handles. */
void tl_outgoing_plan_notices(struct tl_outgoing *o, const struct tl_id *only, bool failures_only);

/* recipients.c.  In an `automatic` export, tl_outgoing_is_held leaves what holds every debt to the
 * sender. */
bool tl_outgoing_is_held(struct tl_outgoing *o, const struct tl_due *due,
                         struct tl_gate_verdict *verdict);
TL_MUST_USE enum tl_status tl_outgoing_read(struct tl_outgoing *o, struct tl_why *why);
/* tl_outgoing_person reads a debt's person as tl_work_person_read does.  A linked customer has the
 * first party's name and mailing address. */
TL_MUST_USE enum tl_status tl_outgoing_person(struct tl_outgoing *o, const struct tl_due *due,
                                              struct tl_work_person *out, struct tl_why *why);

/* returned_mail.c: hashes where that way reaches the person. */
void tl_outgoing_address(struct tl_hash *out, const struct tl_work_person *person, enum tl_way way);
TL_MUST_USE enum tl_status tl_outgoing_permission(struct tl_outgoing *o, const struct tl_due *due,
                                                  struct tl_permission *out, struct tl_why *why);

/* spacing.c.  tl_outgoing_within_limit skips a row that would exceed a state's limit for the
 * person, and returns false then.  tl_outgoing_count counts a row that goes out. */
bool tl_outgoing_within_limit(struct tl_outgoing *o, const struct tl_outgoing_row *row);
/* The row's debts are under such a limit. */
bool tl_outgoing_has_limit(const struct tl_outgoing *o, const struct tl_outgoing_row *row);
void tl_outgoing_count(struct tl_outgoing *o, const struct tl_outgoing_row *row);
/* None of the rows so far goes out. */
void tl_outgoing_uncount(struct tl_outgoing *o);
/* The step is a reminder, and a letter or email about another debt has just asked for this one. */
bool tl_outgoing_just_told(struct tl_outgoing *o, const struct tl_due *due);
void tl_spacing_free(struct tl_spacing *spacing);

/* itemized.c: sets `itemized` in the steps of a letter.  True: it has deferred a validation notice
 * for lack of one. */
bool tl_outgoing_itemize(struct tl_outgoing *o, const struct tl_outgoing_row *row);

/* export_row.c: sets the row's `json`, without a reference, `pay_by` and `said`.  It skips a row
 * that the customer's credit covers. */
TL_MUST_USE enum tl_status tl_outgoing_fill(struct tl_outgoing *o, struct tl_outgoing_row *row,
                                            struct tl_why *why);
/* tl_outgoing_ask_ahead starts to ask about the other debts that rows may name, from row `from` on.
 * *to is behind the last row that it came to.  Fill those after tl_reached_wait for `others`. */
TL_MUST_USE enum tl_status tl_outgoing_ask_ahead(struct tl_outgoing *o, struct tl_reached *others,
                                                 size_t from, size_t *to, struct tl_why *why);
void tl_outgoing_row_untell(struct tl_outgoing_row *row);

/* statements.c.  `disclosure` is that of a time-barred debt in the row, or NULL. */
void tl_outgoing_statements(struct tl_outgoing *o, struct tl_json *row,
                            const struct tl_outgoing_place *first, const char *disclosure);
/* The caller gets the creditor's name, or NULL. */
struct tl_json *tl_outgoing_creditor(const struct tl_outgoing *o, const struct tl_due *due);
/* No automatic message may mention the debt, because its creditor has no name. */
bool tl_outgoing_lacks_creditor(const struct tl_outgoing *o, const struct tl_due *due);
/* The debt must not be mentioned: its state requires a disclosure, and the words are not known. */
bool tl_outgoing_lacks_words(const struct tl_outgoing *o, const struct tl_due *due);
/* A row has one disclosure, with the creditor of its first debt.  Whether `due` can be in a row
 * that has `disclosure` so far, or NULL. */
bool tl_outgoing_words_fit(struct tl_outgoing *o, const struct tl_due *first,
                           const char *disclosure, const struct tl_due *due);
/* Defers the row's steps that cannot, and says whether there were any. */
bool tl_outgoing_defer_other_words(struct tl_outgoing *o, const struct tl_outgoing_row *row);
void tl_outgoing_tell_statements(const struct tl_outgoing *o);

/* claim.c: the packed rows, in one transaction.  A preview gets its references and writes nothing.
 */
TL_MUST_USE enum tl_status tl_outgoing_claim(struct tl_outgoing *o, struct tl_why *why);
/* For one row, in the caller's transaction.  If another export has it, its `json` is NULL. */
void tl_outgoing_claim_row(struct tl_outgoing *o, struct tl_outgoing_row *row);

#endif

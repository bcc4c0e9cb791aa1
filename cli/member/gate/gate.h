/* gate.h -- the one gate before every automatic act (ADR 140).  records/gate.def has the causes.
 *
 *   tl_gate_open    once for a batch, which loads the member's causes
 *   tl_gate_check   while planning, to leave out what would wait
 *   tl_gate_prove   once there is work, and again before each act
 *   tl_gate_clear   just before each act, for its clearance
 *
 * Whatever sends, charges, files or agrees takes a clearance, and only tl_gate_clear makes one.
 *
 * A gate borrows its workspace, and needs no freeing.  Failures stay in the handles of the records
 * and the reporting database, and the gate then clears nothing.  One thread. */
#ifndef TL_GATE_GATE_H
#define TL_GATE_GATE_H

#include "records/gate_holds.h"

#include "tl/automation.h"

#define TL_GATE_HOLDS_MAX (TL_CAUSES + 20u)
#define TL_GATE_SUBJECT   80u
/* The subject of what only a pass of the sender can find. */
#define TL_SUBJECT_FOUND "sender"

struct tl_gate_hold {
    enum tl_cause cause;
    char subject[TL_GATE_SUBJECT];
    uint32_t acts; /* these three are the cause's, unless whoever raises it knows more */
    const char *page;
    const char *remedy;
    bool of_source; /* it holds only the debts of `source` */
    char source[TL_GATE_SUBJECT];
    bool overridden;
    char text[TL_HOLD_TEXT];
};

struct tl_gate {
    struct tl_workspace *ws;
    struct tl_records *records;
    bool has_debt_holds; /* when it was opened */
    bool proven;
    uint64_t waived; /* causes, as bits */
    size_t count;
    struct tl_gate_hold hold[TL_GATE_HOLDS_MAX]; /* the member's and its sources' */
};

/* It starts an operation on the records, as tl_workspace_records does.  A node that does not answer
 * is a cause, and no failure.  `max_age` is NULL for the limits that the sender last used. */
TL_MUST_USE enum tl_status tl_gate_open(struct tl_gate *gate, struct tl_workspace *ws,
                                        const struct tl_max_age *max_age, struct tl_why *why);
/* Adds a cause of the member's that the caller has found.  A NULL text is the cause's sentence. */
struct tl_gate_hold *tl_gate_raise(struct tl_gate *gate, enum tl_cause cause, const char *subject,
                                   const char *text);
/* For this gate alone, as in a dry run: the person who asks has answered for that cause. */
void tl_gate_waive(struct tl_gate *gate, enum tl_cause cause);

struct tl_gate_verdict {
    uint64_t causes; /* all that apply, as bits; 0: none, and the rest is empty */
    enum tl_cause first;
    char text[TL_HOLD_TEXT]; /* of the first */
};
/* True: the acts (enum tl_gate_act) wait.  Without a debt, only what holds every debt counts.  With
 * one, open the reporting database first.  It may be called in a transaction or a visitor. */
bool tl_gate_check(struct tl_gate *gate, uint32_t acts, const struct tl_id *debt,
                   struct tl_gate_verdict *out);

/* The same without what holds every debt, for a plan that shows what would go out. */
bool tl_gate_check_debt(struct tl_gate *gate, uint32_t acts, const struct tl_id *debt,
                        struct tl_gate_verdict *out);

/* Proves that the node is current, unless that was shown within the last minute, and otherwise
 * raises ledger_not_current.  True: the reporting database has gained records by it, so read the
 * debts again.  Not in a transaction or a visitor. */
bool tl_gate_prove(struct tl_gate *gate);

/* As tl_gate_check, after a new look at what can change in a moment.  NULL: the acts wait, as they
 * do without a proof.  A clearance is static. */
const struct tl_clearance *tl_gate_clear(struct tl_gate *gate, uint32_t acts,
                                         const struct tl_id *debt, struct tl_gate_verdict *out);
/* For the one message that no cause holds: the crisis line. */
const struct tl_clearance *tl_gate_exempt(void);
/* Stops the program unless the clearance is for one of these acts. */
void tl_clearance_require(const struct tl_clearance *clearance, uint32_t acts);

/* tl_gate_open, tl_gate_prove and tl_gate_clear, for a single act whose caller reads the debt only
 * afterward.  TL_ERR_PARTIAL, with the field "held": it waits, and `why` has the cause. */
TL_MUST_USE enum tl_status tl_gate_pass(struct tl_workspace *ws, uint32_t acts,
                                        const struct tl_id *debt,
                                        const struct tl_clearance **clearance, struct tl_why *why);

/* Stores when each of the member's holds began, and forgets those that have ended.  Only the sender
 * gives `found`.  Not in a transaction. */
void tl_gate_note(struct tl_gate *gate, bool found);

#endif

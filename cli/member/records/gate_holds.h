/* gate_holds.h -- the table of causes (gate.def), and the holds that the records keep for the gate
 * (gate/gate.h).
 *
 * Whoever finds a cause for one debt stores it here, and ends it when the facts change.  Texts hold
 * no personal data.  Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_GATE_HOLDS_H
#define TL_RECORDS_GATE_HOLDS_H

#include "records.h"

/* The automatic acts, as bits. */
enum tl_gate_act {
    TL_GATE_ASK = 1 << 0,      /* reminders, demands, offers, call lists and exports */
    TL_GATE_TAKE = 1 << 1,     /* card charges and debit files */
    TL_GATE_ESCALATE = 1 << 2, /* credit reports and referrals */
    TL_GATE_AGREE = 1 << 3,    /* arrangements by the assistant, the portal or the phone line */
    TL_GATE_WRITE = 1 << 4,    /* payments written to the books */
    TL_GATE_NOTIFY = 1 << 5,   /* legal notices, confirmations and receipts */
    TL_GATE_SEND = 1 << 6,     /* beside ASK or NOTIFY: the sender does it */
    TL_GATE_CONFIRM = 1 << 7, /* CONFIRMED entries, and so fees, placements and broken agreements */
    TL_GATE_CLOSE = 1 << 8    /* the routine closes business days */
};

enum tl_cause {
#define CAUSE(NAME, ...) TL_CAUSE_##NAME,
#include "gate.def"
#undef CAUSE
    TL_CAUSES
};

enum tl_cause_scope {
    TL_SCOPE_MEMBER,
    TL_SCOPE_SOURCE, /* the debts of one source, or all if the source can have any debt's payment */
    TL_SCOPE_CHANNEL,
    TL_SCOPE_CUSTOMER, /* it is stored for one debt, and holds that person's others too */
    TL_SCOPE_DEBT
};

struct tl_cause_row {
    const char *code;
    enum tl_cause_scope scope;
    uint32_t acts; /* that it holds; 0: only the act that finds it anew at each try */
    bool fixed;    /* nobody can override it */

    bool quiet; /* it never needs a person */
    bool asks;  /* only a person can end it, so it is a task at once */
    int32_t patience_days;
    const char *page;
    const char *sentence;
    const char *remedy;
};
extern const struct tl_cause_row tl_causes[TL_CAUSES];
/* TL_CAUSES: no cause has that code. */
enum tl_cause tl_cause_coded(struct tl_bytes code);

#define TL_HOLD_TEXT 400u

/* Its cause, debt and subject name it.  Those that are read live until the visitor returns. */
struct tl_stored_hold {
    enum tl_cause cause;
    const struct tl_id *debt; /* NULL: the member's, or a record that has no debt */
    const char *subject;      /* such as a connection's name, or "" */
    const char *text;         /* says more than the cause's sentence; NULL or "": it does not */
    int64_t since_s;          /* when it was first stored; ignored in writing */
};
void tl_stored_hold_put(struct tl_records *records, const struct tl_stored_hold *hold);
/* A NULL subject ends the cause for all of the debt's subjects. */
void tl_stored_hold_end(struct tl_records *records, enum tl_cause cause, const struct tl_id *debt,
                        const char *subject);
/* For every debt. */
void tl_stored_holds_end(struct tl_records *records, enum tl_cause cause, const char *subject);

/* These loop over holds, oldest first.  The body may read, but not write. */
#define TL_HOLDS_OF_CAUSE(hold, records, cause)                                                    \
    TL_STORED_HOLDS(hold, records, TL_ROWS_ALL, "cause = ? ORDER BY since_s, case_id, subject",    \
                    tl_causes[cause].code)
#define TL_HOLDS_OF_DEBT(hold, records, debt)                                                      \
    TL_STORED_HOLDS(hold, records, TL_ROWS_FEW, "case_id = ? ORDER BY since_s, cause, subject",    \
                    tl_hold_debt_cell((char[TL_ID_TEXT_BYTES]){0}, debt))
#define TL_STORED_HOLDS(hold, records, extent, condition, value)                                   \
    TL_RECORDS(struct tl_stored_hold, hold, tl_hold_reader, NULL, extent, (records)->db,           \
               "SELECT * FROM gate_hold WHERE " condition, TL_VALUES(value))
extern const struct tl_row_reader tl_hold_reader;
struct tl_cell tl_hold_debt_cell(char hex[TL_ID_TEXT_BYTES], const struct tl_id *debt);

/* A person's leave to act in spite of a cause.  Each stays on record. */
struct tl_hold_override {
    enum tl_cause cause;
    const struct tl_id *debt; /* NULL: all */
    int32_t until_on;         /* the last day */
    const char *by;           /* the public key, in hex */
};
void tl_hold_override_add(struct tl_records *records, const struct tl_hold_override *leave);
/* The last day of the newest override that covers the debt, or all debts; or TL_DATE_NONE. */
int32_t tl_hold_override_until(struct tl_records *records, enum tl_cause cause,
                               const struct tl_id *debt);

#endif

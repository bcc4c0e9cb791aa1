/* store.h -- the debits and their files in the member's records, and one operation on them.
 *
 * The tables hold case ids, amounts and days, like the ledger, so an erasure has nothing to remove.
 * A debit's id is also the name and reference of its payment on the ledger.  One debit may pay
 * several debts of a plan.  It then has a row for each, with the same id and serial (ADR 194).
 *
 * A prenote, which only asks the debtor's bank whether the account exists, is a debit of nothing
 * and without a due date.  It counts as posted from the start, so that nothing waits for it.
 *
 * The first failure of an operation stays in `status`, and later calls do nothing. */
#ifndef TL_AUTOPAY_STORE_H
#define TL_AUTOPAY_STORE_H

#include "scheme.h"

#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/json.h"

/* A debit's id is TD and random consonants, a file's TF.  A batch adds a dash and its number. */
#define TL_DEBIT_ID_LETTERS "BCDFGHJKMNPQRSTVWXZ"
#define TL_DEBIT_ID_LENGTH  13u
#define TL_DEBIT_ID         24u
#define TL_DEBIT_LINE       72u

/* The records and their queries have these numbers. */
enum tl_debit_state {
    TL_DEBIT_SENT = 0,     /* it is in a file, and nothing speaks against it */
    TL_DEBIT_RETURNED = 1, /* by the debtor's bank, before or after it settled */
    TL_DEBIT_CANCELED = 2  /* it was never executed, and does not count as a try */
};

struct tl_debit {
    char id[TL_DEBIT_ID];
    char file[TL_DEBIT_ID];
    char batch[TL_DEBIT_ID];
    char type[8];
    char code[8];                /* of its return */
    char credit[TL_DEBIT_LINE];  /* the statement's line that confirmed it */
    char charged[TL_DEBIT_LINE]; /* the statement's line that took it back */
    struct tl_id case_id;
    int64_t scheme;
    int64_t authority;    /* the leaf of its authorization */
    int64_t due_on;       /* of its installment */
    int64_t retry;        /* 0: the first try */
    int64_t amount_minor; /* this debt's part */
    int64_t whole_minor;  /* what the bank takes */
    int64_t settle_on;
    int64_t notice_on; /* the day that its notice named, or TL_DATE_NONE */
    int64_t serial;    /* the member's count of entries; it ends a NACHA trace number */
    int64_t state;
    int64_t returned_on;
    int64_t posted;  /* set before its payment is sent to the ledger, and never cleared */
    int64_t version; /* goes up with each change that the ledger must follow */
    int64_t synced;  /* the version that it has followed */
    int64_t former;  /* the debtor has authorized another account since */
    int64_t written; /* its file is known to have existed */
};

struct tl_debits {
    struct tl_debit *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};

struct tl_debit_session {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_db *db;
    struct tl_casebook *book; /* after tl_debiting_book */
    struct tl_why *why;
    enum tl_status status;
    int32_t today;
    uint32_t self; /* these two after tl_debiting_book */
    uint16_t roles;
};

/* tl_debiting_open opens the records.  tl_debiting_book brings the reporting database up to date.
 */
void tl_debiting_open(struct tl_debit_session *d, struct tl_workspace *ws, struct tl_why *why);
void tl_debiting_book(struct tl_debit_session *d);
/* tl_debiting_join is both, inside another operation that has opened them. */
void tl_debiting_join(struct tl_debit_session *d, struct tl_workspace *ws, struct tl_casebook *book,
                      struct tl_why *why);
/* tl_debiting_ok takes over a failure of either database. */
bool tl_debiting_ok(struct tl_debit_session *d);
/* tl_debiting_commit rolls back instead after a failure. */
void tl_debiting_commit(struct tl_debit_session *d);
/* The tables exist. */
bool tl_debits_in_use(struct tl_db *db);

/* A case as the reporting database has it. */
struct tl_debit_case {
    struct tl_case c; /* borrows `record` */
    char *record;
    char *number; /* or else its id */
};
/* False: the member sees no such case.  Free it either way. */
bool tl_debit_case_load(struct tl_debit_case *out, struct tl_debit_session *d,
                        const struct tl_id *id);
void tl_debit_case_free(struct tl_debit_case *debt);
/* The case has this member's entry of that type for the debit. */
bool tl_debit_on_ledger(const struct tl_debit_session *d, const struct tl_case *c, uint16_t type,
                        const struct tl_debit *debit);

/* Those that meet an SQL condition on the table debit, in the order in which they were made. */
struct tl_debits tl_debits_where(struct tl_debit_session *d, const char *condition,
                                 const struct tl_cell *cells, size_t count);
/* The same with one item for each debit, as the bank knows it: amount_minor is the whole, and the
 * case is one of its debts.  It stands as long as any part does. */
struct tl_debits tl_whole_debits_where(struct tl_debit_session *d, const char *condition,
                                       const struct tl_cell *cells, size_t count);
void tl_debit_insert(struct tl_debit_session *d, const struct tl_debit *debit);
void tl_debit_new_id(char out[TL_DEBIT_ID], const char *prefix);
void tl_debit_set_day(struct tl_json *row, const char *key, int64_t day);

#endif

/* advice.h -- what payers, lockboxes and processors say that a payment is for (ADR 151).
 *
 * Advice is never money.  It links to one bank entry, whichever comes first, and a deposit's advice
 * divides that entry.  Call these in the register's transaction.  Failures stay in its handle. */
#ifndef TL_BANK_ADVICE_H
#define TL_BANK_ADVICE_H

#include "bank_session.h"

/* Between advice and the bank entry of its payer. */
#define TL_ADVICE_DAYS 10

struct tl_advice {
    char id[TL_ITEM_ID + 1u];
    struct tl_bank_line line;  /* as in tl_bank_file */
    bool mailed;               /* so anybody may have written it */
    const char *entry;         /* that has its money; or "" */
    const char *parent;        /* the entry of its deposit; or "" */
    const char *asked;         /* the entry that it contradicts; or "" */
    struct tl_bank_item *item; /* the waiting one that it advises in this run; or NULL */
};

/* ---- advice_store.c ---- */

/* Stores the advice that is new, and gives how much that is.  `ids` gets all, and may be NULL. */
size_t tl_advice_keep(struct tl_bank_session *b, const struct tl_bank_file *file, bool mailed,
                      char (*ids)[TL_ITEM_ID + 1u]);
void tl_advice_each_undecided(struct tl_bank_session *b,
                              void (*see)(struct tl_bank_session *b,
                                          const struct tl_bank_line *line));
/* By deposit, day and batch. */
void tl_advice_load(struct tl_bank_session *b);
void tl_advice_write(struct tl_bank_session *b, const struct tl_advice *advice);
/* Some advice has the amount of an entry that no longer waits, and is not linked yet. */
bool tl_advice_is_late(struct tl_records *records, int32_t today);
extern const struct tl_column tl_advice_columns[];
/* The caller owns the row.  `id` is NULL without a register. */
struct tl_json *tl_advice_row(const struct tl_bank_session *b, const struct tl_bank_line *advice,
                              const char *id);
/* The same for a row of the table bank_advice. */
struct tl_json *tl_advice_stored_row(struct tl_bank_session *b, const struct tl_db_row *found);
/* The caller gets the "lines" of the entry's advice, or else those in the bank's own text. */
struct tl_json *tl_advice_lines_of(struct tl_bank_session *b, const struct tl_bank_item *item);

/* ---- advice_link.c ---- */

/* Before tl_bank_session_join, which must see the parts of a deposit. */
void tl_advice_link(struct tl_bank_session *b);
/* After matching.  A link to an entry that still waits is found anew, since a rival may come. */
void tl_advice_settle(struct tl_bank_session *b);

#endif

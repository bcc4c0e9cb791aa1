/* tables.h -- every table of a member's records: how it is made, upgraded and erased.
 *
 * A part is a few tables with one history of steps.  The four lists are in this folder.  Records
 * have all parts from the moment they are open, so no query asks whether its table exists.
 *
 * Write SQL that SQLite and PostgreSQL both take.  Use only INTEGER, TEXT and BLOB columns, and
 * give each table a primary key: backups and moves copy every table, and keep the row that is
 * already there.  Failures stay in the handles, where no status is returned.  One thread. */
#ifndef TL_TABLES_H
#define TL_TABLES_H

#include "db/db.h"

/* The erasures that need more than one statement; records/erasure.c has their functions. */
enum tl_eraser {
    TL_NO_ERASER,
    TL_ERASE_CUSTOMER,
    TL_ERASE_PERSON,
    TL_ERASE_REQUESTS,
    TL_ERASE_FACTS,
    TL_ERASE_MOVES,
    TL_ERASE_DRAFTS,
    TL_ERASE_EXPORTS,
    TL_ERASE_BOOKS
};

/* What the erasure of a case does to one table.  It has exactly one of the four rules. */
struct tl_table_rule {
    const char *name;  /* NULL ends a list */
    const char *erase; /* SQL, in which each `?` is the case's id */
    enum tl_eraser eraser;
    const char *with; /* the table whose eraser covers this one too */
    const char *kept; /* why nothing is erased */
    /* A table with a column `sealed` has one of these, unless it says nothing about a debtor. */
    const char *told;   /* for an export of the person's data: see TL_TOLD */
    const char *untold; /* why that export leaves it out */
};
/* A query in which each `?` is the case's id, and `#` the debtor's number on it.  A row has what
 * the person is told that it is, the label that `sealed` is bound to, and its time or 0. */
#define TL_TOLD(what, label, time_s, from)                                                         \
    "SELECT '" what "' AS what, " label " AS label, " time_s " AS time_s, sealed FROM " from
#define TL_KEPT_NO_DEBTOR "it says nothing about a debtor"
#define TL_KEPT_FIGURES   "it has only ids, amounts, days and codes, as the ledger does"

/* Step N is the script that takes the part from version N to N + 1.  Never change a released step
 * or name; add a step. */
struct tl_records_part {
    const char *name;                  /* NULL ends a list */
    const char *const *step;           /* up to a NULL */
    const struct tl_table_rule *table; /* NULL: it makes none */
};

/* The parts in the order in which they are made and erased; NULL after the last. */
const struct tl_records_part *tl_records_part_at(size_t index);

/* Runs the steps that the database lacks, in one transaction.  It writes nothing if there are none.
 * TL_ERR_ENCODING: a later release has changed a part. */
TL_MUST_USE enum tl_status tl_tables_upgrade(struct tl_db *db, struct tl_why *why);
/* Gives `to` every step that `from` has had. */
void tl_tables_follow(struct tl_db *to, struct tl_db *from);

#endif

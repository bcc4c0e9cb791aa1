/* table.h -- one table of the book: what it is, and how leaves become its rows.
 *
 * Each has a file table_NAME.c; schema.c lists them.  The SQL is what SQLite 3.40 and
 * PostgreSQL 15 both understand, the same text for both: a value in a body is read here, while the
 * leaf is stored, and not by SQL.  Types are INTEGER (64 bits), TEXT and BLOB; days are text,
 * YYYY-MM-DD, so that they compare as they read, and have a number beside them where somebody
 * counts days; amounts are minor units; truth is 0 or 1. */
#ifndef TL_BOOK_TABLE_H
#define TL_BOOK_TABLE_H

#include "tl/case.h"

#include "tl/json.h"

#include "casebook.h"

/* A leaf as the tables take it. */
struct tl_book_leaf {
    uint64_t index;
    const char *type;
    bool entry;
    uint32_t guest; /* that the entry names; only while its page is put */
    bool is_void;   /* it had no effect: denied, a repeat, deferred, or a fact that cannot apply */
    const struct tl_json *body;
    struct tl_bytes stood; /* a tl_case_stood, where the feed has one */
    struct tl_cell leaf;
    struct tl_cell case_id;
    struct tl_cell date;
    struct tl_cell ref;
    struct tl_cell rule;
    struct tl_cell cause; /* a decision's first input */
    struct tl_cell also;  /* and its second: of a reversal, the payment */
    /* Whose key signed the entry; of a decision, the entry that led to it at once. */
    struct tl_cell author;
    const struct tl_book_leaf *from;     /* that entry, if it came with the same page */
    char case_text[2 * TL_ID_BYTES + 1]; /* what cells point to */
    char date_text[11];
};

/* The tables try each leaf for about a hundred types, and the first letter rules out most. */
static inline bool tl_book_type_is(const struct tl_book_leaf *leaf, const char *type)
{
    return leaf->type[0] == type[0] && strcmp(leaf->type, type) == 0;
}

struct tl_table {
    const char *tables; /* CREATE TABLE, and the indexes that are not in indexes.c */
    const char *views;  /* made when all tables are there; NULL: none */
    /* Each new leaf.  Where `forget` is set, those of a case come in order, and what they lead to
     * can lean on what is there.  Else the past of a case that came later comes last, newest first.
     */
    void (*put)(struct tl_casebook *book, const struct tl_book_leaf *leaf);
    /* DELETE of a case's rows: all its leaves come again, in order. */
    const char *forget;
    /* Its rows are about the debt, so they are forgotten when the AGREEMENT is undone. */
    bool of_debt;
    /* Cases that have changed go through these three in batches, once the book is level with the
     * ledger (batch.c).  `settle` may read.  `renew` runs statements for the whole batch, which
     * TL_BOOK_IN_BATCH names.  `stand` should only write, as a read waits for all writes before. */
    void (*settle)(struct tl_casebook *book, const struct tl_cell *case_id,
                   const struct tl_case *c);
    void (*renew)(struct tl_casebook *book, const struct tl_cell batch[2]);
    void (*stand)(struct tl_casebook *book, const struct tl_cell *case_id, const struct tl_case *c);
};

/* A condition with the two values of a batch. */
#define TL_BOOK_IN_BATCH                                                                           \
    "case_id IN (SELECT case_id FROM case_pending WHERE task = 0 AND case_id BETWEEN ? AND ?)"

/* A condition on the row `d` of the table `day`: it is not of an agreement that was undone and
 * then made again.  The table `charge` has only the present agreement. */
#define TL_BOOK_OF_THIS_DEBT(d)                                                                    \
    "NOT EXISTS (SELECT 1 FROM charge h CROSS JOIN leaf g WHERE h.case_id = " d ".case_id AND"     \
    " h.leaf > " d ".leaf AND g.leaf = h.leaf AND g.type = 'AGREEMENT')"

extern const struct tl_table tl_table_leaf;
extern const struct tl_table tl_table_case;
extern const struct tl_table tl_table_pending;
extern const struct tl_table tl_table_tie;
extern const struct tl_table tl_table_books_wait;
extern const struct tl_table tl_table_placement;
extern const struct tl_table tl_table_payment;
extern const struct tl_table tl_table_posting;
extern const struct tl_table tl_table_charge;
extern const struct tl_table tl_table_due_date;
extern const struct tl_table tl_table_contact;
extern const struct tl_table tl_table_day;
extern const struct tl_table tl_table_dispute;
extern const struct tl_table tl_table_review;
extern const struct tl_table tl_table_promise;
extern const struct tl_table tl_table_timer;
extern const struct tl_table tl_table_violation;
extern const struct tl_table tl_table_action;
extern const struct tl_table tl_table_next_step;
extern const struct tl_table tl_table_deadline;
extern const struct tl_table tl_table_campaign;
extern const struct tl_table tl_table_account;
extern const struct tl_table tl_table_name;
extern const struct tl_table tl_table_signer;

/* table_leaf.c: false: the book has it. */
bool tl_table_leaf_put(struct tl_casebook *book, const struct tl_feed_leaf *leaf,
                       const struct tl_book_leaf *shown);

/* The book has just the row that tl_table_leaf_put makes of it. */
bool tl_table_leaf_has(struct tl_casebook *book, const struct tl_feed_leaf *leaf,
                       const struct tl_book_leaf *shown);

/* These fail the operation (tl_db_fail): a record from the node does not decode, or one that the
 * book has stored.  `what` and `which` name it: "case" and its id. */
void tl_book_unreadable(struct tl_casebook *book, const char *what, const char *which);
void tl_book_unreadable_leaf(struct tl_casebook *book, uint64_t index);
void tl_book_damaged(struct tl_casebook *book, const char *what, struct tl_bytes which);
/* Decodes the case in a row's column.  False: it is damaged, and the row's case_id says which. */
bool tl_book_case_read(struct tl_casebook *book, const struct tl_db_row *row, const char *column,
                       struct tl_case *c);
/* Loops once over the case with that id, if the member is its party.  TL_STORED_CASE_OF also finds
 * a case that has left the member. */
#define TL_CASE_OF(c, book, id)        TL_CASE_WHERE (c, book, id, "party <> 0")
#define TL_STORED_CASE_OF(c, book, id) TL_CASE_WHERE (c, book, id, "record IS NOT NULL")
#define TL_CASE_WHERE(c, book, id, condition)                                                      \
    TL_RECORDS(struct tl_case, c, tl_case_reader, book, TL_ROWS_FIRST, (book)->db,                 \
               "SELECT record, case_id FROM case_now WHERE case_id = ? AND " condition,            \
               TL_VALUES(id))
extern const struct tl_row_reader tl_case_reader;
/* tl_book_body parses the stored body of a leaf, to be freed; NULL: it is damaged, and said so. */
struct tl_json *tl_book_body(struct tl_casebook *book, const struct tl_cell *body, int64_t leaf);

/* Values of a leaf's body, or of another object; none where it has none. */
struct tl_cell tl_book_word(const struct tl_json *object, const char *key);
struct tl_cell tl_book_number(const struct tl_json *object, const char *key);
/* The id of the member in that place; none where there is nobody. */
struct tl_cell tl_book_member(struct tl_casebook *book, uint32_t party);
/* The day's number since 1970-01-01 of YYYY-MM-DD. */
struct tl_cell tl_book_day(const struct tl_cell *date);
int32_t tl_book_date(struct tl_cell date, int32_t unless);
/* YYYY-MM-DD, written into `room`; none for TL_DATE_NONE. */
struct tl_cell tl_book_date_cell(char room[11], int32_t date);
/* The word is one of a list that ends with NULL. */
bool tl_book_is(const char *word, const char *const *list);

#define TL_BOOK_RUN(book, sql, cells)                                                              \
    tl_db_put((book)->db, sql, cells, sizeof(cells) / sizeof(cells)[0])

/* A query for the rows of the view work_today, unsorted, and with the case's `record`. */
extern const char tl_book_work[];
/* The same for one case.  Each of its four values is the case's id. */
extern const char tl_book_work_of_case[];

#endif

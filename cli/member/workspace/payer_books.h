/* payer_books.h -- reads a payer's rows and movements, and works out what the lists show of them.
 *
 * It covers the payer's cases of one owner, currency and source.  The member's records have:
 *
 *   list_row       each row as a list or a poll stated it, whenever it differs from the one before.
 *                  Rows are only added.  Those of a run that was undone do not count.
 *   list_answer    what an id or a person has said of one movement
 *   list_habit     how a source's bookkeeper enters what the books can never have
 *   list_question  the open questions and doubts, which follow from the three and the ledger
 *
 * Failures stay in the handles of the two databases.  One thread. */
#ifndef TL_WORKSPACE_PAYER_BOOKS_H
#define TL_WORKSPACE_PAYER_BOOKS_H

#include "list_reading.h"

#include "records/records.h"
#include "reporting/casebook.h"

#include "tl/json.h"
#include "tl/listing.h"

/* These numbers are stored. */
enum tl_books_word { TL_BOOKS_LACK, TL_BOOKS_HAVE, TL_BOOKS_HAVE_BY_ID, TL_BOOKS_DISMISSED };

/* It names a movement by its case, day and amount. */
struct tl_list_answer {
    struct tl_id case_id;
    int32_t on;
    int64_t minor;
    enum tl_books_word says;
    int32_t list_on; /* of the list that it is about */
};

/* A row as a list states it. */
struct tl_stated_row {
    struct tl_id case_id; /* comes first, for searches */
    size_t line;
    int64_t open_minor;
    bool explained; /* as in struct tl_reading_row */
    bool is_memo;
    /* Movements up to this day that the ledger has already are shown.  That counts only in the
     * case's first row, and in its first after a restore, which may have lost rows. */
    int32_t settled_on;
    /* Of a row that has no case yet. */
    bool is_new;
    int64_t billed_minor;
    int32_t opened_on;
};

struct tl_stated_list {
    const char *source;
    int64_t run;
    int64_t restores; /* that the records have had */
    int32_t list_on;
    int32_t lag_days;
    bool with_credits;
    bool live;                       /* a connection has read it */
    const struct tl_stated_row *row; /* of one payer, by case */
    size_t rows;
};

struct tl_books_case {
    struct tl_id case_id; /* comes first, for searches */
    int64_t net_minor;
    int64_t ledger_minor; /* the ledger's figure, which tl_reading_account has the estimate for */
    bool edited;          /* the ledger has a row that no list stated so */
};

struct tl_payer_books {
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_stated_list list; /* the newest */
    char *source;
    struct tl_books_case *item; /* the first ones are beside reading.account */
    size_t count;
    size_t cap;
    struct tl_reading reading; /* it has no accounts if nothing is to be worked out */
    size_t move_cap;
    struct tl_json *places;
};

/* With `list`, it reads as if that were recorded.  Accepts a case that no list has. */
struct tl_payer_books *tl_payer_books_read(struct tl_records *records, struct tl_casebook *book,
                                           const struct tl_id *case_id,
                                           const struct tl_stated_list *list);
/* Accepts NULL. */
void tl_payer_books_free(struct tl_payer_books *books);
/* The case's place, or TL_READING_NOWHERE if nothing was worked out for it. */
size_t tl_payer_books_find(const struct tl_payer_books *books, const struct tl_id *case_id);
/* The ledger may have something of the case that its lists have to show. */
bool tl_case_has_moves(const struct tl_case *c);
/* The estimate, and not the contract's own reading of the row, gives that case's balance. */
bool tl_payer_books_decide(const struct tl_payer_books *books, size_t place);
/* By how much the ledger's balance of that case has to change. */
int64_t tl_payer_books_gap(const struct tl_payer_books *books, size_t place);

/* bounds.c: the money in that question about the case, unless staff have dismissed it; or 0. */
int64_t tl_books_asked_minor(const struct tl_payer_books *books, size_t place,
                             enum tl_books_ask kind);
bool tl_books_is_asked(const struct tl_payer_books *books, size_t place);

/* Gives the plan for the LISTED entry that brings the case to the estimate.  `row` is as stated. */
struct tl_listing_plan tl_books_aim(const struct tl_case *c, int32_t on, struct tl_body_listed row,
                                    const struct tl_reading_account *estimate);

/* These two are for a transaction.  The first stores a row, unless the last one says the same. */
void tl_stated_row_keep(struct tl_records *records, const struct tl_stated_list *list,
                        uint64_t next_leaf, const struct tl_stated_row *row);
void tl_list_answer_keep(struct tl_records *records, const struct tl_list_answer *answer);

#endif

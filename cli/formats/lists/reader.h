/* reader.h -- what the steps of tl_open_list_read share.  Private to this folder.
 *
 * The steps, in order: cells.c loads the file; columns.c and amount_columns.c find what each column
 * is; forms.c finds how dates and amounts are written; rows.c finds what each row is; groups.c
 * finds its customer; kinds.c reads types and statuses; unused_columns.c asks about the
 * columns that are left; merge.c joins the rows of one invoice;
 * totals.c checks the file's own sums; items.c writes the result; addresses.c adds the file of
 * customers.  A suggested mapping (suggest.h) uses the first two steps. */
#ifndef TL_LISTS_READER_H
#define TL_LISTS_READER_H

#include "cells.h"
#include "open_list.h"
#include "texts.h"

#include "base/currency.h"
#include "mapping/identity_columns.h"
#include "mapping/intake_facts.h"
#include "mapping/notation.h"

/* ---- identities.c ---- */

/* A list of businesses has none. */
struct tl_identity_columns tl_identities_find(const struct tl_cells *cells, bool of_consumers);
/* By enum tl_identity_part; NULL: the row has none. */
const char *const *tl_identities_cells(const struct tl_cells *cells,
                                       const struct tl_identity_columns *columns, size_t row);

/* Likewise the facts, by enum tl_intake_field. */
struct tl_open_reader;
struct tl_intake_columns tl_facts_find(struct tl_open_reader *r);
const char *const *tl_facts_cells(struct tl_open_reader *r, const struct tl_intake_columns *columns,
                                  size_t row);

/* ---- names.c ---- */

/* Finds the columns that go with the one of the customer's name. */
void tl_names_find(struct tl_cells *cells, bool fixed);
const char *tl_names_cell(const struct tl_cells *cells, size_t row);

static inline size_t tl_role_column(const struct tl_cells *cells, size_t row,
                                    enum tl_list_role role)
{
    return role == TL_LIST_DUE_ON && cells->other_due != TL_NO_COLUMN &&
                   tl_cell(&cells->rows[row], cells->of[role])[0] == '\0'
               ? cells->other_due
               : cells->of[role];
}

static inline const char *tl_role_cell(const struct tl_cells *cells, size_t row,
                                       enum tl_list_role role)
{
    return role == TL_LIST_CUSTOMER_NAME
               ? tl_names_cell(cells, row)
               : tl_cell(&cells->rows[row], tl_role_column(cells, row, role));
}

/* ---- parties.c ---- */

/* The column names a place, such as a property, and another one names who is billed. */
bool tl_parties_yields(const struct tl_cells *cells, enum tl_list_role role, size_t column);
/* Gives the roles of address, email and phone to the columns of the one who is billed. */
void tl_parties_choose_contact(struct tl_cells *cells, const bool fixed[TL_LIST_ALL_ROLES]);

/* ---- vocabulary.c ---- */

enum tl_row_type {
    TL_TYPE_UNKNOWN, /* or none: the sign tells */
    TL_TYPE_INVOICE,
    TL_TYPE_CREDIT,
    TL_TYPE_PAYMENT,
    TL_TYPE_SKIP,
    TL_TYPE_DOUBTFUL,
    TL_TYPE_OTHER /* a journal entry or refund, with either sign */
};
enum tl_row_status {
    TL_ROW_UNKNOWN,
    TL_ROW_OPEN,
    TL_ROW_PAID,
    TL_ROW_VOID,
    TL_ROW_DRAFT,
    TL_ROW_WRITTEN_OFF,
    TL_ROW_PARTLY_PAID
};
bool tl_says(const char *text, const char *words);
bool tl_says_band(const char *text);
enum tl_row_type tl_says_type(const char *text);
enum tl_row_status tl_says_status(const char *text);
/* A word that casts doubt on a credit's type, as in "Late Payment Fee". */
bool tl_says_charge(const char *text);
/* A status or a heading, such as "Partly written off" or "Bad debt". */
bool tl_says_write_off(const char *text);
/* A word that casts doubt on a status that ends a debt, as in "Deposit Paid". */
bool tl_says_not_yet(const char *text);
/* Whether the text labels a total; `of` is what is left: "Alder" of "Total for Alder". */
bool tl_says_total(const char *text, struct tl_bytes *of);
/* A total's label ends in "with sub-customers". */
bool tl_says_with_subs(const char *text);
/* The currency that a sign or code in the text names, or NULL. */
const struct tl_currency *tl_says_currency(const char *text);

/* ---- the reader ---- */

struct tl_list_setting {
    const char *key;
    const char *value;
    bool answered; /* in this request; else remembered, or found in the file */
};

enum tl_row_class { TL_IS_ITEM, TL_IS_HEADING, TL_IS_NOTE, TL_IS_SUM, TL_IS_LEADING_SUM };

#define TL_GROUPS_MAX 8u /* headings inside headings */

/* What became of a row. */
struct tl_entry_row {
    enum tl_row_class class;
    bool skipped; /* always, unless it is an item */
    enum tl_open_skip reason;
    enum tl_row_type type;
    bool has_amount;
    bool named;    /* a sum that names its customer or heading */
    bool grand;    /* a sum whose label says that it is of the whole list */
    bool earlier;  /* an installment before the last one of its invoice */
    uint8_t depth; /* from 1: of the group that a heading opens or a sum closes; 0: none */
    const struct tl_currency *currency; /* NULL: a sum that states none */
    int64_t written_minor;              /* as the row has it */
    int64_t signed_minor;               /* what the row adds to the list */
    int64_t open_minor;                 /* of the item, with the rows that were merged into it */
    int64_t original_minor;
    int64_t written_off_minor; /* as an item's */
    int32_t issued_on;
    int32_t due_on;
    size_t customer;
};

struct tl_open_reader {
    const struct tl_open_list_request *request;
    struct tl_open_list *list;
    struct tl_why *why;
    struct tl_cells cells;
    struct tl_list_setting *settings;
    size_t setting_count;
    size_t setting_cap;
    struct tl_text_index setting_index;
    bool by_bands;                 /* the open amount is spread over the aging bands */
    bool fixed[TL_LIST_ALL_ROLES]; /* by the layout */
    size_t terms;                  /* the column of payment terms, or TL_NO_COLUMN */
    size_t home_amount;            /* likewise: for rows whose foreign open amount is empty */
    bool subtract_paid;
    bool month_first;
    char point;
    const struct tl_currency *currency; /* where a row states none; may be NULL */
    struct tl_entry_row *entries;       /* one for each of cells.rows */
    struct tl_text_index customer_index;
    size_t customer_cap;
};

static inline bool tl_open_has(const struct tl_open_reader *r, enum tl_list_role role)
{
    return r->cells.of[role] != TL_NO_COLUMN;
}

static inline const char *tl_open_cell(const struct tl_open_reader *r, size_t row,
                                       enum tl_list_role role)
{
    return tl_role_cell(&r->cells, row, role);
}

/* True: the amounts already allow for payments. */
static inline bool tl_open_states_open(const struct tl_open_reader *r)
{
    return r->by_bands || tl_open_has(r, TL_LIST_OPEN_AMOUNT);
}

/* ---- layout.c: settings and questions ---- */

TL_MUST_USE enum tl_status tl_layout_read(struct tl_open_reader *r);
void tl_layout_write(struct tl_open_reader *r);
/* Gives roles the columns that the layout names, and marks those roles as fixed. */
void tl_layout_fix_columns(struct tl_open_reader *r, bool fixed[TL_LIST_ALL_ROLES]);
const char *tl_layout_key(size_t role);
/* The value, or NULL. */
const char *tl_layout_get(const struct tl_open_reader *r, const char *key);
bool tl_layout_is(const struct tl_open_reader *r, const char *key, const char *value);
/* In this request. */
bool tl_layout_answered(const struct tl_open_reader *r, const char *key);
/* Keeps what the file proves, in place of what was remembered but not of an answer. */
void tl_layout_found(struct tl_open_reader *r, const char *key, const char *value);
void tl_layout_found_column(struct tl_open_reader *r, const char *key, size_t column);
/* The column that a value names, or TL_NO_COLUMN. */
size_t tl_layout_column(const struct tl_open_reader *r, const char *value);
/* A question is its choices, then tl_layout_ask, which returns TL_ERR_ENCODING. */
void tl_layout_offer(struct tl_open_reader *r, const char *value, const char *example);
void tl_layout_offer_column(struct tl_open_reader *r, size_t column);
TL_MUST_USE enum tl_status tl_layout_ask(struct tl_open_reader *r, const char *key,
                                         const char *text);

/* ---- columns.c, amount_columns.c ---- */

/* Gives each role that has no column its best one. */
void tl_columns_assign(struct tl_cells *cells, const bool fixed[TL_LIST_ALL_ROLES]);
/* In the heading of a balance, they say that it is of an earlier day. */
#define TL_EARLIER_WORDS                                                                           \
    "original|orig|initial|beginning|opening|starting|previous|prev|prior|forward|high|"           \
    "last|statement|stmt|charge|charged|chargeoff|chg|co|judg*|itemi*|placed|placement|assigned"
#define TL_SCORE_FAIR 45u
#define TL_SCORE_FULL 100u
bool tl_column_holds_days(const struct tl_cells_column *column);
bool tl_column_holds_money(const struct tl_cells_column *column);
/* 0: the column cannot have the role.  tl_columns_score is also 0 where it is another party's. */
uint32_t tl_columns_fit(const struct tl_cells *cells, enum tl_list_role role, size_t column);
uint32_t tl_columns_score(const struct tl_cells *cells, enum tl_list_role role, size_t column);
bool tl_columns_differ(const struct tl_cells *cells, size_t a, size_t b);
bool tl_columns_vary(const struct tl_cells *cells, size_t column);
/* Asks which column has the role when another one is named within `margin` as well. */
TL_MUST_USE enum tl_status tl_columns_unrivaled(struct tl_open_reader *r, enum tl_list_role role,
                                                uint32_t margin, const char *question);
TL_MUST_USE enum tl_status tl_columns_find(struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_amount_columns_find(struct tl_open_reader *r);

/* ---- foreign_columns.c ---- */

#define TL_HOME_WORDS    "lcy|local|home|base|functional|accounted|company|signed|hauswahrung"
#define TL_FOREIGN_WORDS "foreign|fcy|entered|transaction|currency|fremdwahrung"
/* A row that has one amount in two currencies, or SIZE_MAX. */
size_t tl_foreign_row(struct tl_open_reader *r);
/* Once the open amount has its source. */
TL_MUST_USE enum tl_status tl_foreign_columns_check(struct tl_open_reader *r);

/* ---- terms.c ---- */

TL_MUST_USE enum tl_status tl_terms_find(struct tl_open_reader *r);
/* Once the entry has its amount and dates. */
TL_MUST_USE enum tl_status tl_terms_apply(struct tl_open_reader *r, size_t row);

/* ---- forms.c ---- */

TL_MUST_USE enum tl_status tl_forms_find_point(struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_forms_find(struct tl_open_reader *r);
/* With four decimals; 0 for what is no amount.  For comparing columns. */
int64_t tl_forms_rough(const struct tl_open_reader *r, size_t row, size_t column);
/* Sets the entry's currency, has_amount and written_minor. */
TL_MUST_USE enum tl_status tl_forms_amount(struct tl_open_reader *r, size_t row);
/* Sets the entry's dates and original amount, and checks its currency. */
TL_MUST_USE enum tl_status tl_forms_item(struct tl_open_reader *r, size_t row);

/* ---- itemization_columns.c ---- */

/* For a row's item; they last as long as the list. */
const char *const *tl_stated_cells(struct tl_open_reader *r,
                                   const struct tl_stated_columns *columns, size_t row);

/* ---- other_columns.c ---- */

/* Keys of a layout that name a column without a role. */
#define TL_KEY_PO_NUMBER   "po_number"
#define TL_KEY_DESCRIPTION "description"
#define TL_KEY_BILLED_TO   "billed_to"
#define TL_KEY_TERMS       "terms"
/* The column that the layout names, or else the first free one that `heads`, which may be NULL. */
size_t tl_other_column_choose(struct tl_open_reader *r, const char *key,
                              bool (*heads)(const char *));
/* After tl_items_write. */
void tl_other_columns_read(struct tl_open_reader *r);

/* ---- billed_columns.c ---- */

/* In a heading, they say that the column is the creditor's. */
#define TL_SELLER_WORDS "our|remit|seller|supplier|issuer|sender|creditor"
/* Sets each invoice's `billed` and `shared`, and marks the further columns that it reads. */
void tl_billed_columns_read(struct tl_open_reader *r, bool *used);

/* ---- the other steps ---- */

TL_MUST_USE enum tl_status tl_rows_classify(struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_groups_follow(struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_kinds_read(struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_unused_columns_check(struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_merge_rows(struct tl_open_reader *r);
void tl_totals_check(struct tl_open_reader *r);
void tl_items_write(struct tl_open_reader *r);
/* The first cell that labels a total, or NULL. */
const char *tl_rows_total_label(const struct tl_cells_row *row, struct tl_bytes *of);
/* Fills the fields of the customer that are empty from the row; the address only as a whole. */
void tl_addresses_take(const struct tl_cells *cells, size_t row, struct tl_open_customer *customer);
size_t tl_addresses_language_column(const struct tl_cells *cells);
size_t tl_addresses_contact_column(const struct tl_cells *cells);
TL_MUST_USE enum tl_status tl_addresses_read(struct tl_open_reader *r);
/* The first number that is not a fax, without its label.  A cell without labels stays whole. */
struct tl_bytes tl_phone_in(const char *cell);
/* Whether most cells of the column have a phone number. */
bool tl_phones_fill(const struct tl_cells *cells, size_t column);

/* The name comes from a company that is the same in every row, though other columns point to
 * several customers.  tl_names_ask then offers those that may hold their names. */
bool tl_names_may_be_creditor(const struct tl_open_reader *r);
TL_MUST_USE enum tl_status tl_names_ask(struct tl_open_reader *r, const char *question);

#endif

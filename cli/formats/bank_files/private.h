/* private.h -- what only the files of formats/bank_files share. */
#ifndef TL_FORMATS_BANK_FILES_PRIVATE_H
#define TL_FORMATS_BANK_FILES_PRIVATE_H

#include "marks.h"
#include "reading.h"

/* ---- table reader ----
 * What the steps of reading a bank's CSV file or workbook share.  Private.
 *
 * In order: table_cells.c loads the rows; table_columns.c finds what each column is; table_rows.c
 * finds the entries; table_values.c reads their days and amounts; table_signs.c settles their
 * direction; table_extras.c takes fees out; table_status.c reads statuses; table_order.c follows
 * the running balance; table_lines.c writes the result.  table_marks.c serves several of them. */

#define TL_BANK_PENDING_WORDS                                                                      \
    "in process|in progress|unposted|memo|pending|processing|authorized|authorised|memo "          \
    "post|memo "                                                                                   \
    "posted|uncleared|vorgemerkt|umsatz vorgemerkt|offen|en attente|pendiente|in behandeling"

struct tl_bank_row {
    const char **cell;
    size_t count;
    size_t line;
};

struct tl_bank_entry {
    const struct tl_bank_row *row;
    const struct tl_bank_row *source; /* as in the file; only advice rewrites its rows */
    struct tl_marked_currency rival;  /* what another column says against its currency */
    size_t more_rows;                 /* below it, that go on with its text */
    size_t group;                     /* entries of one account and currency */
    uint32_t currency;
    int32_t booked_on;
    int32_t value_on;
    int64_t amount_minor;
    int64_t balance_minor;
    int64_t fee_minor;
    int64_t refunded_minor;
    enum tl_bank_standing standing;
    const char *doubt;
    bool known_by_gross; /* the table calls that its amount */
    bool has_balance;
    bool pending;
    bool sign_open; /* nothing tells its direction, but the running balance may */
};

enum tl_bank_figure {
    TL_BANK_OPENING,
    TL_BANK_CLOSING,
    TL_BANK_CREDITS,
    TL_BANK_DEBITS,
    TL_BANK_FIGURES
};

struct tl_bank_table {
    struct tl_bank_reading *r;
    struct tl_texts *texts;
    struct tl_bank_row *row;
    size_t rows;
    size_t row_cap;
    size_t first;                     /* the first row below the header */
    bool cut;                         /* the last row looks cut off */
    const struct tl_bank_row *header; /* or NULL */
    size_t columns;
    enum tl_bank_role role[TL_CSV_FIELDS_MAX];
    size_t of[TL_BANK_ROLES]; /* the best column of a role */
    size_t extra[TL_BANK_EXTRAS];
    struct tl_marks marks;
    bool amount_is_net; /* by its name or the layout */
    bool is_american;   /* the layout of a bank in the US: dollars, and the month first */
    struct tl_bank_entry *entry;
    size_t entries;
    const char *account;
    uint32_t currency; /* that a title or heading states */
    char point;
    struct {
        const char *text; /* or NULL */
        size_t line;
    } stated[TL_BANK_FIGURES];
    /* What the file leaves open.  It is held for this, unless its balances prove the reading. */
    const char *unproven;
    bool signs_lost; /* the balances showed money out that has no sign */
};

static inline const char *tl_bank_cell(const struct tl_bank_row *row, size_t column)
{
    return column < row->count ? row->cell[column] : "";
}

static inline const char *tl_bank_cell_of(const struct tl_bank_table *t,
                                          const struct tl_bank_row *row, enum tl_bank_role role)
{
    return tl_bank_cell(row, t->of[role]);
}

static inline const char *tl_bank_cell_words(const struct tl_bank_table *t, const char *cell)
{
    return tl_bank_fold(&t->r->folded, tl_bytes_str(cell));
}

void tl_bank_cells_load(struct tl_bank_table *t, const char *path);

bool tl_bank_is_day(const char *cell);
bool tl_bank_is_amount(const char *cell);
/* For tl_table_wants: over 1 for a header, 1 for a row with a day and an amount. */
size_t tl_bank_columns_named(const struct tl_csv_row *row);
void tl_bank_columns_find(struct tl_bank_table *t);
/* It has no columns if the table has no header. */
struct tl_headings tl_bank_headings_read(const struct tl_bank_table *t, enum tl_heading_kind kind);
/* The folded name of a column, without its currency.  The table has a header. */
const char *tl_bank_column_words(const struct tl_bank_table *t, size_t column);

void tl_bank_extras_find(struct tl_bank_table *t);
/* Without a sign; 0 if the cell has none. */
int64_t tl_bank_extra_amount(struct tl_bank_table *t, const struct tl_bank_entry *entry,
                             enum tl_bank_extra extra);
/* Makes each amount net. */
void tl_bank_fees_read(struct tl_bank_table *t);

/* Once `of` has the columns of the amount and the currency. */
void tl_bank_marks_find(struct tl_bank_table *t);
/* tl_marks_status. */
size_t tl_bank_marked_status(const struct tl_bank_table *t, const struct tl_bank_row *row,
                             enum tl_marks_subject subject);
/* Gives `stated`, or if that is 0, the currency that another column names; and sets entry->rival.
 */
uint32_t tl_bank_marked_currency(const struct tl_bank_table *t, struct tl_bank_entry *entry,
                                 uint32_t stated);
/* Why a person must confirm the entry's currency; or NULL. */
const char *tl_bank_currency_doubt(struct tl_bank_table *t, const struct tl_bank_entry *entry);

/* The column is read as the status of its rows. */
bool tl_bank_is_status(const struct tl_bank_table *t, size_t column);
/* Makes a receipt wait if any other column marks it as pending, failed or reversed. */
void tl_bank_marks_heed(struct tl_bank_table *t, const struct tl_bank_row *row,
                        struct tl_bank_line *line);
/* By its words alone.  tl_bank_standings_settle adds what the amounts and types say. */
enum tl_bank_standing tl_bank_row_status(const struct tl_bank_table *t,
                                         const struct tl_bank_row *row);
void tl_bank_standings_settle(struct tl_bank_table *t);

void tl_bank_rows_sort(struct tl_bank_table *t);
void tl_bank_values_read(struct tl_bank_table *t);
/* 0 for an empty cell or a dash. */
int64_t tl_bank_cell_amount(struct tl_bank_table *t, const char *cell, uint32_t currency);

/* 1 or -1 if the folded cell is nothing but a word for credit or debit; else 0. */
int tl_bank_side_word(const char *words);
void tl_bank_signs_settle(struct tl_bank_table *t);

/* Puts the entries of the last statement oldest first, checks their running balance, and gives
 * the statement the balances that follow from it. */
void tl_bank_order_settle(struct tl_bank_table *t, struct tl_bank_entry *entry, size_t count);

/* advice_table.c.  For tl_table_wants: over 1 for the header of a payer's advice. */
size_t tl_advice_columns_named(struct tl_bank_reading *r, const struct tl_csv_row *row);
/* After tl_bank_cells_load.  False: it is a statement, and nothing was read. */
bool tl_advice_table_read(struct tl_bank_table *t);

/* ---- element.c ----
 * An ISO 20022 message, one small tree at a time.  Private to this folder.
 *
 * A reader names the elements that it wants whole, such as an entry; only one of them is in memory.
 * A path is local names parted by "/".  Every function takes NULL for an element that is absent. */

struct tl_element {
    const char *name;
    const char *text;
    const char *currency; /* the attribute Ccy, or "" */
    size_t line;
    size_t size; /* itself and all within it, which follow it in memory */
};

struct tl_element_sink {
    /* True: `whole` gets the element, valid for that call.  False: `close` is called at its end. */
    bool (*open)(void *context, const char *name);
    void (*whole)(void *context, const struct tl_element *element);
    void (*close)(void *context, const char *name);
    void *context;
};

void tl_elements_read(struct tl_bank_reading *r, struct tl_text *text,
                      const struct tl_element_sink *sink);

const struct tl_element *tl_element_at(const struct tl_element *element, const char *path);
/* The child of this name behind `after`; the first one if that is NULL. */
const struct tl_element *tl_element_next(const struct tl_element *parent,
                                         const struct tl_element *after, const char *name);
/* The text at the first of the paths, parted by "|", that has one; else "". */
const char *tl_element_text(const struct tl_element *element, const char *paths);
/* The same as a text of the file. */
const char *tl_element_keep(struct tl_bank_reading *r, const struct tl_element *element,
                            const char *paths);
/* Of a date, or a date with a time: the day as written, or TL_DATE_NONE. */
int32_t tl_element_day(const struct tl_element *element, const char *paths);
/* Joins the text of every child of this name (tl_bank_join). */
void tl_element_join(struct tl_bank_reading *r, const struct tl_element *parent, const char *name);

/* camt.c: what the two halves of the camt reader share.  Private to this folder. */

/* The Amt of an entry or balance, with the sign of its CdtDbtInd. */
int64_t tl_camt_amount(struct tl_bank_reading *r, const struct tl_element *parent,
                       uint32_t *currency);
/* Adds a booked entry, as one line or a line for each detail.  `line` has its amount. */
void tl_camt_entry(struct tl_bank_reading *r, const struct tl_element *entry,
                   struct tl_bank_line line);

#endif

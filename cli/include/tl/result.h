/* tl/result.h -- one description of each result, for every format.
 *
 * A shape is static data: a result's sections, and each section's columns with their types.  An
 * operation sends raw values to a sink (minor units, basis points, ids), and the sink decides how
 * they look.  So a table, CSV and JSON cannot disagree, and a schema can be made from the shapes.
 *
 * A sink serves one result, on one thread.  It gets `begin`, the rows in the order of their
 * sections, and `end`.  After a failure it gets no `end`, and what it has is incomplete.  Rows are
 * borrowed for the call; tl_json_keep keeps one.  A status other than TL_OK stops the operation. */
#ifndef TL_RESULT_H
#define TL_RESULT_H

#include "tl/json.h"
#include "tl/why.h"

enum tl_column_kind {
    TL_COLUMN_TEXT,
    TL_COLUMN_NUMBER,
    TL_COLUMN_MONEY,    /* minor units: an integer, or digits in a string where it can be larger */
    TL_COLUMN_CURRENCY, /* ISO 4217: a row has its number, and writers give its code */
    TL_COLUMN_RATE,     /* basis points; people see a percentage */
    TL_COLUMN_DATE,     /* 2026-03-31 */
    TL_COLUMN_TIME,     /* ISO 8601 */
    TL_COLUMN_CASE,     /* an id; people see the row's `number` instead, if it has one */
    TL_COLUMN_MEMBER,
    TL_COLUMN_LEAF, /* the number of a record on the ledger */
    TL_COLUMN_WORD, /* one of a fixed set */
    TL_COLUMN_FLAG,
    TL_COLUMN_PROSE, /* lines of text; a section that begins with it shows people nothing else */
    TL_COLUMN_TREE   /* an object or array; JSON only */
};

/* The formats that show a column or section.  0: all. */
enum { TL_IN_TABLE = 1, TL_IN_CSV = 2, TL_IN_JSON = 4, TL_IN_DATA = TL_IN_CSV | TL_IN_JSON };

struct tl_column {
    const char *key;   /* in JSON, and the heading in CSV */
    const char *title; /* for people */
    enum tl_column_kind kind;
    const char *currency; /* of MONEY: the key of its currency in the row; NULL: "currency" */
    unsigned in;
    unsigned rank; /* on a narrow screen, 1 stays longest; 0 goes first */
    bool personal;
    bool sparse; /* a table shows it only if a row has a value */
};
/* TL_COLUMN("owed_minor", "owed", MONEY, .rank = 1).  A list of columns ends with TL_COLUMN_END. */
#define TL_COLUMN(KEY, TITLE, ...)                                                                 \
    {                                                                                              \
        .key = (KEY), .title = (TITLE), .kind = TL_COLUMN_##__VA_ARGS__                            \
    }
#define TL_COLUMN_END                                                                              \
    {                                                                                              \
        .key = NULL                                                                                \
    }

struct tl_record;
struct tl_section {
    /* Its member in the JSON object.  NULL: a record's members stand at the top level, and a list
     * is the whole of the JSON. */
    const char *key;
    const char *title; /* for people; optional */
    const char *empty; /* what people read instead of a list without rows; optional */
    bool list;         /* false: one record, or none */
    unsigned in;       /* CSV holds one section: the first that it may show */
    const struct tl_column *columns;
    /* JSON also has the fields of this ledger record (docs/reference/records.md); optional. */
    const struct tl_record *record;
};

#define TL_SHAPE_SECTIONS_MAX 6u
struct tl_shape {
    const char *name; /* unique, such as "case.show" */
    const char *title;
    struct tl_section section[TL_SHAPE_SECTIONS_MAX + 1]; /* ends with one that has no columns */
};

/* tl_section_lacks gives a key of the row that the section does not describe, or NULL.  A key that
 * is found is a fault in the operation. */
const char *tl_section_lacks(const struct tl_section *section, const struct tl_json *row);

/* tl_section_json gives the caller a row without the columns that JSON does not show. */
struct tl_json *tl_section_json(const struct tl_section *section, const struct tl_json *row);

/* A program's own sink embeds this as its first member.  Only `row` is required. */
struct tl_sink {
    enum tl_status (*begin)(struct tl_sink *sink, struct tl_why *why);
    enum tl_status (*row)(struct tl_sink *sink, size_t section, const struct tl_json *row,
                          struct tl_why *why);
    enum tl_status (*end)(struct tl_sink *sink, struct tl_why *why);
    void (*free)(struct tl_sink *sink);
    const struct tl_shape *shape; /* the operation sets it before `begin` */
};

/* Writers.  `end` flushes the stream, and returns TL_ERR_IO if any of the result was not written.
 * In CSV, text that a spreadsheet would calculate gets an apostrophe, unless it is `verbatim`. */
struct tl_sink *tl_sink_csv(FILE *to, bool verbatim);
struct tl_sink *tl_sink_json(FILE *to);
/* tl_sink_tree keeps the result in memory, as the JSON writer would print it, but with currencies
 * as numbers.  tl_sink_tree_value lends it until the sink is freed; NULL before `end`. */
struct tl_sink *tl_sink_tree(void);
const struct tl_json *tl_sink_tree_value(const struct tl_sink *tree);
/* A sink for a result that nobody reads.  It lives until the end of the block that names it. */
#define TL_UNSEEN (&(struct tl_sink){.row = tl_sink_drop_row})
enum tl_status tl_sink_drop_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                                struct tl_why *why);
/* Accepts NULL. */
void tl_sink_free(struct tl_sink *sink);

/* tl_cell_words writes a value as people read it: 1,500.00 USD, 12.50%, yes.  Text comes back as it
 * is, not escaped, and may borrow from the row.  An amount has no currency code if the section
 * shows the currency in a column of its own.  A missing value is "". */
#define TL_CELL_WORDS 112u
const char *tl_cell_words(char room[TL_CELL_WORDS], const struct tl_section *section,
                          const struct tl_column *column, const struct tl_json *row);

#endif

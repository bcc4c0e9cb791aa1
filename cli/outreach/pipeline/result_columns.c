/* Tells the columns of a file of results by their headings, or says why it cannot. */
#include "result_columns.h"

#include "base/tell.h"
#include "base/words.h"
#include "intake/column.h"
#include "mapping/column_role.h"
#include "result/emit.h"

#include "tl/worklist.h"

#define SHOWN(text) (int)((text).len < 40 ? (text).len : 40), (const char *)(text).ptr

/* The fields of the request that name the columns. */
static const char *const fields[TL_RESULT_ROLES] = {"reference_column", "result_column",
                                                    "date_column", "time_column"};

/* Of an export's own columns only the reference says something about a result. */
static bool is_exported(struct tl_bytes heading)
{
    for (uint32_t way = 0; way < TL_WAYS; way++)
        for (const struct tl_column *c = tl_export_shapes[way].section[0].columns + 1;
             c->key != NULL; c++)
            if (tl_word_same(heading, tl_bytes_str(c->key)))
                return true;
    return tl_name_has_word(heading, "itemised");
}

/* Finds the columns that options name, and the others by their headings.  A role that an option
 * settles has no rival, and no column if the file lacks the one that is named. */
static struct tl_headings header_read(const struct tl_csv_row *row, const char *const *named)
{
    struct tl_bytes open[TL_CSV_FIELDS_MAX];
    int at[TL_RESULT_COLUMNS];
    struct tl_headings h;

    for (size_t c = 0; c < row->count; c++)
        open[c] = is_exported(row->field[c]) ? TL_BYTES_NONE : row->field[c];
    for (uint32_t role = 0; role < TL_RESULT_COLUMNS; role++) {
        /* "reference" itself wins, whatever other references there are. */
        const char *name =
            named[role] == NULL && role == TL_AT_REFERENCE ? "reference" : named[role];

        at[role] = name != NULL && strcmp(name, "none") != 0
                       ? tl_column_find(row, tl_bytes_str(name))
                       : -1;
        if (at[role] >= 0)
            open[at[role]] = TL_BYTES_NONE;
    }
    h = tl_headings_read(TL_OF_RESULTS, &(struct tl_csv_row){.count = row->count, .field = open});
    for (uint32_t role = 0; role < TL_RESULT_COLUMNS; role++)
        if (named[role] != NULL || at[role] >= 0) {
            h.of[role].column = at[role] >= 0 ? (size_t)at[role] : TL_NO_COLUMN;
            h.of[role].rival = TL_NO_COLUMN;
            h.of[role].sure = at[role] >= 0;
        }
    return h;
}

size_t tl_result_columns_count(const struct tl_csv_row *row, const char *const *named)
{
    const struct tl_headings h = header_read(row, named);
    size_t count = 0;

    for (uint32_t role = 0; role < TL_RESULT_COLUMNS; role++)
        count += h.of[role].sure;
    return count;
}

/* Whether the file is an exported list as it went out.  Any other column that somebody added may
 * say that a letter did not go out.  The columns from "asked" on may be missing. */
static bool is_list(const struct tl_csv_row *row, const size_t *at, enum tl_way way)
{
    size_t count =
        (size_t)(at[TL_AT_DATE] != TL_NO_COLUMN) + (size_t)(at[TL_AT_TIME] != TL_NO_COLUMN);
    bool optional = false;

    for (const struct tl_column *column = tl_export_shapes[way].section[0].columns;
         column->key != NULL; column++) {
        if (!tl_column_in(column, TL_IN_CSV))
            continue;
        optional = optional || strcmp(column->key, "asked") == 0;
        if (tl_column_find(row, tl_bytes_str(column->key)) >= 0)
            count++;
        else if (!optional)
            return false;
    }
    return count == row->count;
}

enum tl_status tl_result_columns_find(struct tl_result_columns *out, const struct tl_csv_row *row,
                                      const char *const *named, const struct tl_listener *listener,
                                      struct tl_why *why)
{
    const struct tl_headings h = header_read(row, named);
    struct tl_bytes heading[TL_RESULT_ROLES];

    for (uint32_t role = 0; role < TL_RESULT_ROLES; role++) {
        const char *name = tl_heading_key(TL_OF_RESULTS, role);
        const bool has = tl_headings_has(&h, role);

        out->at[role] = h.of[role].column;
        heading[role] = has ? row->field[out->at[role]] : tl_bytes_str("none");
        if (!has && role < TL_RESULT_COLUMNS && named[role] != NULL &&
            strcmp(named[role], "none") != 0)
            return tl_why_field(why, TL_ERR_ENCODING, fields[role], "no column is called \"%.40s\"",
                                named[role]);
        if (h.of[role].rival != TL_NO_COLUMN)
            return tl_why_field(why, TL_ERR_ENCODING, fields[role],
                                "either \"%.*s\" or \"%.*s\" could be the %s column%s",
                                SHOWN(heading[role]), SHOWN(row->field[h.of[role].rival]), name,
                                fields[role] == NULL ? ": keep one" : "");
        if (has && !h.of[role].sure)
            return tl_why_field(why, TL_ERR_ENCODING, fields[role],
                                "cannot tell whether \"%.*s\" is the %s column",
                                SHOWN(heading[role]), name);
    }
    if (!tl_headings_has(&h, TL_AT_REFERENCE))
        return tl_why_field(why, TL_ERR_ENCODING, "reference_column",
                            "no column is called \"reference\"");
    out->asks_back = tl_name_only_words(heading[TL_AT_RESULT], TL_RETURNED_WORDS);
    out->date_sent = tl_name_has_word(heading[TL_AT_DATE], TL_SENDING_WORDS);
    out->date_back = tl_name_has_word(heading[TL_AT_DATE], "return|" TL_RETURNED_WORDS);
    out->own = is_list(row, out->at, TL_WAY_LETTERS) || is_list(row, out->at, TL_WAY_EMAIL);
    tl_inform(listener, NULL, "columns: reference = %.*s, result = %.*s, date = %.*s, time = %.*s",
              SHOWN(heading[TL_AT_REFERENCE]), SHOWN(heading[TL_AT_RESULT]),
              SHOWN(heading[TL_AT_DATE]), SHOWN(heading[TL_AT_TIME]));
    return TL_OK;
}

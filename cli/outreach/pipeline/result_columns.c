/* Tells the columns of a file of results by their headings, or says why it cannot. */
#include "result_columns.h"

#include "base/tell.h"
#include "base/words.h"
#include "intake/column.h"
#include "result/emit.h"

#include "tl/worklist.h"

#define SHOWN(text) (int)((text).len < 40 ? (text).len : 40), (const char *)(text).ptr

#define BACK    "returned undeliverable bounced"
#define SENDING "sent send mailed mailing posted"
#define DAYS    "date day on when timestamp datetime"
#define NOT_NOW "due promise promised ptp payment birth invoice callback next"

/* A heading may mean a column when it has a word of `hints` and none of `never`.  It is known to
 * when all its words are of `known`. */
static const struct {
    const char *name;
    const char *field; /* of the request, which names the column */
    const char *hints;
    const char *never;
    const char *known;
} roles[TL_RESULT_COLUMNS] = {
    [TL_AT_REFERENCE] = {"reference", "reference_column", "reference ref", "",
                         "reference ref our your letter number no"},
    [TL_AT_RESULT] = {"result", "result_column", "result outcome status disposition " BACK,
                      DAYS " time at", "result outcome status disposition code call delivery"},
    [TL_AT_DATE] = {"date", "date_column", DAYS, NOT_NOW,
                    DAYS " " SENDING " of time call called start result return returned"},
    [TL_AT_TIME] = {"time", "time_column", "time at",
                    NOT_NOW " date talk hold wait wrap ring handle duration zone",
                    "time at of call called start started local"}};

/* ---- words of a heading ---- */

/* "Call date", call_date and CallDate have the same two.  Empty: there is none left. */
static struct tl_bytes next_word(struct tl_bytes text, size_t *at)
{
    static const char between[] = " _-./()?:#";
    size_t from;

    while (*at < text.len && strchr(between, text.ptr[*at]) != NULL)
        ++*at;
    for (from = *at; *at < text.len && strchr(between, text.ptr[*at]) == NULL; ++*at)
        if (*at > from && text.ptr[*at - 1u] >= 'a' && text.ptr[*at] >= 'A' && text.ptr[*at] <= 'Z')
            break;
    return *at > from ? tl_bytes(text.ptr + from, *at - from) : TL_BYTES_NONE;
}

static bool is_among(struct tl_bytes word, const char *list)
{
    struct tl_bytes other;

    for (size_t at = 0; (other = next_word(tl_bytes_str(list), &at)).len > 0;)
        if (tl_word_same(word, other))
            return true;
    return false;
}

static bool has_any(struct tl_bytes heading, const char *list)
{
    struct tl_bytes word;

    for (size_t at = 0; (word = next_word(heading, &at)).len > 0;)
        if (is_among(word, list))
            return true;
    return false;
}

static bool has_only(struct tl_bytes heading, const char *list)
{
    struct tl_bytes word;

    for (size_t at = 0; (word = next_word(heading, &at)).len > 0;)
        if (!is_among(word, list))
            return false;
    return true;
}

/* ---- columns ---- */

/* Of an export's own columns only the reference says something about a result. */
static bool is_exported(struct tl_bytes heading)
{
    for (uint32_t way = 0; way < TL_WAYS; way++)
        for (const struct tl_column *c = tl_export_shapes[way].section[0].columns + 1;
             c->key != NULL; c++)
            if (tl_word_same(heading, tl_bytes_str(c->key)))
                return true;
    return has_any(heading, "itemised");
}

static bool may_mean(struct tl_bytes heading, uint32_t which)
{
    return has_any(heading, roles[which].hints) && !has_any(heading, roles[which].never) &&
           !is_exported(heading);
}

size_t tl_result_columns_count(const struct tl_csv_row *row, const char *const *named)
{
    size_t count = 0;

    for (uint32_t which = 0; which < TL_RESULT_COLUMNS; which++) {
        bool found = named[which] != NULL && tl_column_find(row, tl_bytes_str(named[which])) >= 0;

        for (size_t c = 0; c < row->count && !found; c++)
            found = may_mean(row->field[c], which) && has_only(row->field[c], roles[which].known);
        count += found;
    }
    return count;
}

static bool is_taken(const struct tl_result_columns *columns, size_t c)
{
    for (uint32_t which = 0; which < TL_RESULT_COLUMNS; which++)
        if (columns->at[which] == (int)c)
            return true;
    return false;
}

static enum tl_status by_heading(struct tl_result_columns *columns, const struct tl_csv_row *row,
                                 uint32_t which, struct tl_why *why)
{
    const char *name = roles[which].name;
    int at = -1;

    for (size_t c = 0; c < row->count; c++) {
        if (is_taken(columns, c) || !may_mean(row->field[c], which))
            continue;
        if (at >= 0)
            return tl_why_field(why, TL_ERR_ENCODING, roles[which].field,
                                "either \"%.*s\" or \"%.*s\" could be the %s column",
                                SHOWN(row->field[at]), SHOWN(row->field[c]), name);
        at = (int)c;
    }
    if (at >= 0 && !has_only(row->field[at], roles[which].known))
        return tl_why_field(why, TL_ERR_ENCODING, roles[which].field,
                            "cannot tell whether \"%.*s\" is the %s column", SHOWN(row->field[at]),
                            name);
    columns->at[which] = at;
    return TL_OK;
}

static enum tl_status by_option(int *at, const struct tl_csv_row *row, const char *const *named,
                                struct tl_why *why)
{
    for (uint32_t which = 0; which < TL_RESULT_COLUMNS; which++) {
        at[which] = -1;
        if (named[which] == NULL || strcmp(named[which], "none") == 0)
            continue;
        at[which] = tl_column_find(row, tl_bytes_str(named[which]));
        if (at[which] < 0)
            return tl_why_field(why, TL_ERR_ENCODING, roles[which].field,
                                "no column is called \"%s\"", TL_BRIEF(40, named[which]));
    }
    if (named[TL_AT_REFERENCE] == NULL) /* whatever other references there are */
        at[TL_AT_REFERENCE] = tl_column_find(row, tl_bytes_str("reference"));
    return TL_OK;
}

/* Any other column that somebody added may say that a letter did not go out. */
static bool is_list(const struct tl_csv_row *row, const int *at, enum tl_way way)
{
    size_t count = (size_t)(at[TL_AT_DATE] >= 0) + (size_t)(at[TL_AT_TIME] >= 0);
    bool newer = false; /* than the lists of release 0.2.0 */

    for (const struct tl_column *column = tl_export_shapes[way].section[0].columns;
         column->key != NULL; column++) {
        if (!tl_column_in(column, TL_IN_CSV))
            continue;
        newer = newer || strcmp(column->key, "asked") == 0;
        if (tl_column_find(row, tl_bytes_str(column->key)) >= 0)
            count++;
        else if (!newer)
            return false;
    }
    return count == row->count;
}

#define PROMISE "promise promised ptp"

/* The one column whose heading has a word of PROMISE, one of `hints`, and no others. */
static enum tl_status promise_column(int *at, const struct tl_csv_row *row, const char *hints,
                                     struct tl_why *why)
{
    TL_TEXT(known, PROMISE " to pay payment %s", hints);

    *at = -1;
    for (size_t c = 0; c < row->count; c++) {
        if (!has_any(row->field[c], PROMISE) || !has_any(row->field[c], hints) ||
            !has_only(row->field[c], known))
            continue;
        if (*at >= 0)
            return tl_why_set(why, TL_ERR_ENCODING, "\"%.*s\" and \"%.*s\" mean the same: keep one",
                              SHOWN(row->field[*at]), SHOWN(row->field[c]));
        *at = (int)c;
    }
    return TL_OK;
}

static struct tl_bytes heading_at(const struct tl_csv_row *row, int at)
{
    return at >= 0 ? row->field[at] : tl_bytes_str("none");
}

enum tl_status tl_result_columns_find(struct tl_result_columns *out, const struct tl_csv_row *row,
                                      const char *const *named, const struct tl_listener *listener,
                                      struct tl_why *why)
{
    enum tl_status status = by_option(out->at, row, named, why);
    struct tl_bytes heading[TL_RESULT_COLUMNS];

    for (uint32_t which = 0; which < TL_RESULT_COLUMNS && status == TL_OK; which++) {
        if (named[which] == NULL && out->at[which] < 0)
            status = by_heading(out, row, which, why);
        heading[which] = heading_at(row, out->at[which]);
    }
    if (status == TL_OK)
        status = promise_column(&out->promise_amount, row, "amount amt", why);
    if (status == TL_OK)
        status = promise_column(&out->promise_date, row, "date by on for", why);
    if (status != TL_OK)
        return status;
    if (out->at[TL_AT_REFERENCE] < 0)
        return tl_why_field(why, TL_ERR_ENCODING, "reference_column",
                            "no column is called \"reference\"");
    out->asks_back = has_only(heading[TL_AT_RESULT], BACK);
    out->date_sent = has_any(heading[TL_AT_DATE], SENDING);
    out->date_back = has_any(heading[TL_AT_DATE], "return " BACK);
    out->own = is_list(row, out->at, TL_WAY_LETTERS) || is_list(row, out->at, TL_WAY_EMAIL);
    tl_inform(listener, NULL, "columns: reference = %.*s, result = %.*s, date = %.*s, time = %.*s",
              SHOWN(heading[TL_AT_REFERENCE]), SHOWN(heading[TL_AT_RESULT]),
              SHOWN(heading[TL_AT_DATE]), SHOWN(heading[TL_AT_TIME]));
    return TL_OK;
}

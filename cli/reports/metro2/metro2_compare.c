/* Holds each tradeline of a file to the ledger's entry for it, and to the contract's decisions. */
#include "metro2_compare.h"

#include "metro2_file.h"

#include "base/mem.h"
#include "intake/table.h"
#include "workspace/inside.h"

#include "tl/bureaus.h"
#include "tl/file.h"

#include <ctype.h>

#define NUMBER_DIGITS 30 /* of a case's id fit an account number */

struct comparison {
    struct tl_workspace *ws;
    const char *furnisher;
    struct tl_json *findings;
    struct tl_json *cases;    /* by record, from the sources */
    struct tl_json *recorded; /* tradelines by account number; null once the file had it */
    struct tl_metro2_record record;
};

static void find(struct comparison *c, enum tl_metro2_field field, const char *rule,
                 const char *text)
{
    tl_json_add(c->findings,
                TL_OBJECT(TL_INT("line", (int64_t)c->record.number), TL_STR("segment", "base"),
                          TL_STR("field", tl_metro2_place(field)->name),
                          TL_INT("position", tl_metro2_place(field)->start), TL_STR("rule", rule),
                          TL_STR("text", text)));
}

static const char *key_of(char out[NUMBER_DIGITS + 1], struct tl_bytes number)
{
    size_t len = 0;

    for (; len < number.len && len < NUMBER_DIGITS; len++)
        out[len] = isxdigit(number.ptr[len]) ? (char)tolower(number.ptr[len]) : '?';
    out[len] = '\0';
    return out;
}

/* ---- the sources ---- */

static enum tl_status source_take(void *context, const struct tl_csv_row *row)
{
    TL_EMPTY_TEXT(record);

    if (row->count >= 2) {
        tl_text_set(&record, "%.*s", (int)row->field[0].len, (const char *)row->field[0].ptr);
        tl_json_set(context, record, tl_json_text(row->field[1]));
    }
    return TL_OK;
}

/* The record of such a row is then reported as unknown. */
static enum tl_status source_pass(void *context, const struct tl_csv_row *row, const char *why)
{
    (void)context;
    (void)row;
    (void)why;
    return TL_OK;
}

static enum tl_status sources_read(struct comparison *c, const char *file, struct tl_why *why)
{
    static const char *const names[] = {"record", "case", NULL};
    const struct tl_table_wants wants = {
        .quiet = true, .names = tl_table_names_any, .context = (void *)names};

    TL_TEXT(path, "%s.sources.csv", file);
    return tl_file_exists(path)
               ? tl_table_read(path, &wants,
                               &(struct tl_csv_sink){source_take, source_pass, c->cases}, NULL, why)
               : TL_OK;
}

/* ---- the ledger ---- */

static enum tl_status recorded_read(struct comparison *c, struct tl_why *why)
{
    struct tl_bureau_file file = {.furnisher = c->furnisher};
    char key[NUMBER_DIGITS + 1];
    struct tl_json *lines = NULL;
    int32_t day = TL_DATE_NONE;
    enum tl_status status;

    if (c->record.kind != TL_METRO2_HEADER ||
        !tl_metro2_date(c->record.first, TL_METRO2_HEADER_ACTIVITY_DATE, &day) ||
        day == TL_DATE_NONE)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the file does not begin with a header that has an activity date");
    file.cycle = (uint32_t)(tl_date_to_civil(day).year * 100 + tl_date_to_civil(day).month);
    status = tl_bureau_tradelines(c->ws, &file, 0, SIZE_MAX, &lines, why);
    c->recorded = tl_json_object();
    TL_EACH_ITEM (line, lines)
        tl_json_set(c->recorded, key_of(key, tl_bytes_str(tl_json_get_str(line, "case"))),
                    tl_json_keep(line));
    tl_json_free(lines);
    return status;
}

/* An entry's decisions follow it at once. */
static void violations_find(struct comparison *c, const struct tl_json *line)
{
    const char *id = tl_json_get_str(line, "case");
    TL_EMPTY_TEXT(text);

    TL_EACH_ROW (row, c->ws->book.db,
                 "SELECT kind, type, rule FROM leaf WHERE case_id = ? AND leaf > ? ORDER BY leaf",
                 TL_VALUES(id, tl_json_get_int(line, "leaf"))) {
        if (tl_cell_is(tl_row_cell(row, "kind"), "entry"))
            break;
        tl_text_set(&text, "the ledger judged this report a violation of %.*s",
                    (int)tl_row_bytes(row, "rule").len,
                    (const char *)tl_row_bytes(row, "rule").ptr);
        if (tl_cell_is(tl_row_cell(row, "type"), "VIOLATION"))
            find(c, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "ledger-violation", text);
    }
}

static void figures_compare(struct comparison *c, const struct tl_json *line)
{
    const struct tl_bytes status = tl_metro2_text(c->record.first, TL_METRO2_BASE_ACCOUNT_STATUS);
    const bool deleted = tl_json_get_bool(line, "deleted");
    const int64_t dollars = tl_json_get_int(line, "balance_minor") / 100;
    uint64_t balance = 0;
    char code[8];
    char text[80];

    TL_FORMAT(code, "%02d", (int)tl_json_get_int(line, "status"));
    TL_FORMAT(text, "the ledger has %s%s", deleted ? "a deletion" : "the status ",
              deleted ? "" : code);
    if (deleted ? status.ptr[0] != 'D' : !tl_bytes_eq(status, tl_bytes_str(code)))
        find(c, TL_METRO2_BASE_ACCOUNT_STATUS, "ledger-status", text);
    TL_FORMAT(text, "the ledger has the balance %" PRId64, dollars);
    if (!deleted && (!tl_metro2_number(c->record.first, TL_METRO2_BASE_CURRENT_BALANCE, &balance) ||
                     (int64_t)balance != (dollars > 0 ? dollars : 0)))
        find(c, TL_METRO2_BASE_CURRENT_BALANCE, "ledger-balance", text);
}

static void record_compare(struct comparison *c)
{
    char record[24];
    char key[NUMBER_DIGITS + 1];
    const struct tl_json *line;
    const char *id;

    TL_FORMAT(record, "%" PRIu64, c->record.number);
    id = tl_json_get_chars(c->cases, record);
    (void)key_of(key, id != NULL ? tl_bytes_str(id)
                                 : tl_metro2_trimmed(c->record.first,
                                                     TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER));
    line = tl_json_get(c->recorded, key);
    if (tl_json_is_null(line)) {
        find(c, TL_METRO2_BASE_CONSUMER_ACCOUNT_NUMBER, "ledger-unknown",
             "the ledger has no report of this account by that furnisher in this month");
        return;
    }
    figures_compare(c, line);
    violations_find(c, line);
    tl_json_set(c->recorded, key, tl_json_null());
}

static void missing_find(struct comparison *c)
{
    TL_EACH_MEMBER (line, c->recorded)
        if (!tl_json_is_null(line.value))
            tl_json_add(
                c->findings,
                TL_OBJECT(
                    TL_STR("found", tl_json_get_str(line.value, "case")),
                    TL_STR("rule", "ledger-missing"),
                    TL_STR("text", "the ledger has a report of this case, and the file lacks it")));
}

enum tl_status tl_metro2_compare(struct tl_workspace *ws, const char *path, const char *furnisher,
                                 struct tl_json *findings, struct tl_why *why)
{
    struct comparison *c = tl_mem_new(1, sizeof *c);
    struct tl_metro2_file file;
    enum tl_status status = tl_metro2_file_open(&file, path, NULL, why);

    *c = (struct comparison){
        .ws = ws, .furnisher = furnisher, .findings = findings, .cases = tl_json_object()};
    if (status == TL_OK) {
        status = sources_read(c, path, why);
        /* The check of the file itself reports a record that cannot be read. */
        while (status == TL_OK || status == TL_ERR_PARTIAL) {
            status = tl_metro2_file_next(&file, &c->record, why);
            if (status == TL_OK && c->recorded == NULL)
                status = recorded_read(c, why);
            else if (status == TL_OK && c->record.kind == TL_METRO2_BASE)
                record_compare(c);
        }
        tl_metro2_file_close(&file);
    }
    if (status == TL_ERR_NOT_FOUND && c->recorded != NULL) {
        missing_find(c);
        status = tl_casebook_status(&ws->book, why);
    }
    tl_json_free(c->cases);
    tl_json_free(c->recorded);
    tl_mem_free(c);
    return status;
}

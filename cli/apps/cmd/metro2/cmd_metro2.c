/* Metro 2 files of any origin: what breaks a rule, and what they say. */
#include "commands.h"
#include "metro2/metro2_compare.h"
#include "metro2/metro2_file.h"

#include "base/mem.h"

/* Findings are counted to the end and listed up to here. */
#define LIST_MAX    10000u
#define RECORDS_MAX 100u

/* ---- check ------------------------------------------------------------- */

static const struct tl_opt check_options[] = {
    {"previous", "FILE", "compare with the same furnisher's file from the previous month"},
    {"furnisher", "MEMBER", "also compare with what this member recorded on the ledger"},
    TL_OPT_END};

static const struct tl_column check_columns[] = {
    TL_COLUMN("line", "line", NUMBER),
    TL_COLUMN("segment", "segment", TEXT),
    TL_COLUMN("field", "field", TEXT),
    TL_COLUMN("position", "position", NUMBER),
    TL_COLUMN("found", "found", TEXT, .personal = true),
    TL_COLUMN("rule", "rule", TEXT),
    TL_COLUMN("text", "meaning", TEXT),
    TL_COLUMN_END};

struct metro2_check {
    struct tl_metro2_check check;
    struct tl_metro2_index before;
    struct tl_metro2_index now;
    struct tl_metro2_record record;
    struct tl_json *rows;
};

/* Text of a file is any bytes; a terminal gets those that print. */
static struct tl_json *printable(struct tl_bytes bytes)
{
    char text[TL_METRO2_MAIN_BYTES + 1];
    size_t len = bytes.len < TL_METRO2_MAIN_BYTES ? bytes.len : TL_METRO2_MAIN_BYTES;

    for (size_t i = 0; i < len; i++)
        text[i] = (char)(bytes.ptr[i] >= ' ' && bytes.ptr[i] < 0x7f ? bytes.ptr[i] : '.');
    text[len] = '\0';
    return tl_json_str(text);
}

static void report(void *context, const struct tl_metro2_finding *finding)
{
    struct metro2_check *checking = context;
    struct tl_json *row;

    if (tl_json_count(checking->rows) == LIST_MAX)
        return;
    row = TL_OBJECT(TL_INT("line", (int64_t)finding->number),
                    TL_STR("segment", tl_name_of(&tl_metro2_kind_names, finding->segment)));
    if (finding->field != TL_METRO2_FIELD_COUNT) {
        tl_json_set_str(row, "field", tl_metro2_place(finding->field)->name);
        tl_json_set_int(row, "position", tl_metro2_place(finding->field)->start);
    }
    if (finding->found.len > 0)
        tl_json_set(row, "found", printable(finding->found));
    tl_json_set_str(row, "rule", tl_metro2_rule_id(finding->rule));
    tl_json_set_str(row, "text", tl_metro2_rule_text(finding->rule));
    tl_json_add(checking->rows, row);
}

static enum tl_status read_before(struct metro2_check *checking, const char *path,
                                  struct tl_why *why)
{
    struct tl_metro2_file file;
    struct tl_metro2_summary summary;
    enum tl_status status = tl_metro2_file_open(&file, path, &tl_say_listener, why);

    if (status != TL_OK)
        return status;
    checking->before.by_next = true;
    while ((status = tl_metro2_file_next(&file, &checking->record, why)) == TL_OK ||
           status == TL_ERR_PARTIAL)
        if (status == TL_ERR_PARTIAL)
            tl_warning("line %" PRIu64 " of '%s' cannot be read, so its account is not compared",
                       checking->record.number, path);
        else if (tl_metro2_summarize(&checking->record, &summary))
            (void)tl_metro2_index_add(&checking->before, &summary);
    tl_metro2_file_close(&file);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static void check_account(struct metro2_check *checking)
{
    const struct tl_metro2_summary *before;
    struct tl_metro2_summary now;

    if (!tl_metro2_summarize(&checking->record, &now))
        return;
    if (!tl_metro2_index_add(&checking->now, &now))
        tl_metro2_check_twice(&checking->check, &now);
    before = tl_metro2_index_find(&checking->before, now.key);
    if (before != NULL)
        tl_metro2_check_cycle(&checking->check, before, &now);
}

static enum tl_status check_file(struct metro2_check *checking, const char *path,
                                 struct tl_why *why)
{
    struct tl_metro2_file file;
    enum tl_status status = tl_metro2_file_open(&file, path, &tl_say_listener, why);

    if (status != TL_OK)
        return status;
    while ((status = tl_metro2_file_next(&file, &checking->record, why)) == TL_OK ||
           status == TL_ERR_PARTIAL) {
        if (status == TL_ERR_PARTIAL) {
            tl_metro2_check_unreadable(&checking->check, checking->record.number);
            continue;
        }
        tl_metro2_check_record(&checking->check, &checking->record);
        check_account(checking);
    }
    tl_metro2_file_close(&file);
    if (status != TL_ERR_NOT_FOUND)
        return status;
    tl_metro2_check_end(&checking->check);
    return TL_OK;
}

static void tell(const struct tl_call *call, const struct metro2_check *checking)
{
    uint64_t findings = checking->check.findings;

    if (findings > 0 || call->out.format != TL_OUT_TABLE)
        tl_out_rows(&call->out, check_columns, tl_json_keep(checking->rows));
    tl_note("%" PRIu64 " records, %" PRIu64 " findings", checking->check.records, findings);
    if (findings > LIST_MAX)
        tl_warning("only the first %u findings are listed", LIST_MAX);
}

static enum tl_status run_check(struct tl_call *call, struct tl_why *why)
{
    const char *previous = tl_opt_value(&call->args, "previous");
    const char *furnisher = tl_opt_value(&call->args, "furnisher");
    struct metro2_check *checking;
    enum tl_status status = TL_OK;

    checking = tl_mem_new(1, sizeof *checking);
    checking->rows = tl_json_array();
    tl_metro2_check_init(&checking->check, report, checking);
    if (previous != NULL)
        status = read_before(checking, previous, why);
    if (status == TL_OK)
        status = check_file(checking, call->args.word[0], why);
    if (status == TL_OK && furnisher != NULL) {
        const size_t before = tl_json_count(checking->rows);

        status = tl_metro2_compare(call->ws, call->args.word[0], furnisher, checking->rows, why);
        checking->check.findings += tl_json_count(checking->rows) - before;
    }
    if (status == TL_OK) {
        tell(call, checking);
        status = checking->check.findings > 0 ? TL_ERR_PARTIAL : TL_OK;
    }
    tl_metro2_index_free(&checking->before);
    tl_metro2_index_free(&checking->now);
    tl_json_free(checking->rows);
    tl_mem_free(checking);
    return status;
}

/* ---- show -------------------------------------------------------------- */

static const struct tl_opt show_options[] = {
    {"line", "NUMBER", "show only this record"},
    {"limit", "COUNT", "show at most this many records (default: 100)"},
    {"all", NULL, "also show blank and zero fields"},
    TL_OPT_END};

static const struct tl_column show_columns[] = {TL_COLUMN("line", "line", NUMBER),
                                                TL_COLUMN("segment", "segment", TEXT),
                                                TL_COLUMN("position", "position", NUMBER),
                                                TL_COLUMN("field", "field", TEXT),
                                                TL_COLUMN("value", "value", TEXT, .personal = true),
                                                TL_COLUMN_END};

struct metro2_view {
    struct tl_json *rows;
    int64_t line;
    int64_t limit;
    bool all;
};

static bool says_something(struct tl_bytes value)
{
    for (size_t i = 0; i < value.len; i++)
        if (value.ptr[i] != '0' && value.ptr[i] != ' ')
            return true;
    return false;
}

static void show_segment(struct metro2_view *showing, uint64_t number, enum tl_metro2_kind kind,
                         const uint8_t *segment)
{
    for (enum tl_metro2_field f = tl_metro2_first(kind); f < tl_metro2_end(kind); f++) {
        struct tl_bytes value = tl_metro2_trimmed(segment, f);

        /* a text of zeros is a code; a number of zeros is nothing said */
        if (!showing->all && (value.len == 0 || (tl_metro2_place(f)->type != TL_METRO2_TEXT &&
                                                 !says_something(value))))
            continue;
        tl_json_add(showing->rows,
                    TL_OBJECT(TL_INT("line", (int64_t)number),
                              TL_STR("segment", tl_name_of(&tl_metro2_kind_names, kind)),
                              TL_INT("position", tl_metro2_place(f)->start),
                              TL_STR("field", tl_metro2_place(f)->name),
                              TL_TREE("value", printable(value))));
    }
}

static void show_record(struct metro2_view *showing, const struct tl_metro2_record *record)
{
    if (showing->line != 0 && (uint64_t)showing->line != record->number)
        return;
    showing->limit--;
    show_segment(showing, record->number, record->kind, record->first);
    for (uint32_t i = 0; i < record->count; i++)
        show_segment(showing, record->number, record->behind[i].kind, record->behind[i].ptr);
}

static enum tl_status show_file(struct metro2_view *showing, const char *path, struct tl_why *why)
{
    struct tl_metro2_record *record;
    struct tl_metro2_file file;
    enum tl_status status = tl_metro2_file_open(&file, path, &tl_say_listener, why);

    if (status != TL_OK)
        return status;
    record = tl_mem_new(1, sizeof *record);
    while (showing->limit > 0 && ((status = tl_metro2_file_next(&file, record, why)) == TL_OK ||
                                  status == TL_ERR_PARTIAL)) {
        if (status == TL_OK)
            show_record(showing, record);
        else
            tl_warning("line %" PRIu64 " is skipped: %s", record->number, file.reader.why);
    }
    if (showing->limit == 0 && showing->line == 0 &&
        tl_metro2_file_next(&file, record, why) != TL_ERR_NOT_FOUND)
        tl_warning("the file has more records; raise --limit to see them");
    tl_mem_free(record);
    tl_metro2_file_close(&file);
    return status == TL_ERR_NOT_FOUND || status == TL_ERR_PARTIAL ? TL_OK : status;
}

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    struct metro2_view showing = {.all = tl_opt_given(&call->args, "all")};
    enum tl_status status =
        tl_opt_between(&call->args, "line", (struct tl_bounds){0, INT64_MAX}, 0, &showing.line);

    if (status == TL_OK && showing.line == 0)
        status = tl_opt_between(&call->args, "limit", (struct tl_bounds){0, INT64_MAX}, RECORDS_MAX,
                                &showing.limit);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    if (showing.line != 0)
        showing.limit = 1;
    showing.rows = tl_json_array();
    status = show_file(&showing, call->args.word[0], why);
    if (status == TL_OK && showing.line != 0 && tl_json_count(showing.rows) == 0)
        status = TL_ERR_NOT_FOUND;
    if (status == TL_ERR_NOT_FOUND)
        (void)tl_why_set(why, status, "'%s' has no readable record in line %lld",
                         call->args.word[0], (long long)showing.line);
    if (status == TL_OK)
        tl_out_rows(&call->out, show_columns, tl_json_keep(showing.rows));
    tl_json_free(showing.rows);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_metro2_check_commands[] = {
    {.name = "metro2 check",
     .usage = "FILE",
     .summary = "check a Metro 2 credit reporting file for errors",
     .more =
         "Reads files with one record per line, blocked files and packed files, plain or "
         "gzipped. With --previous, it compares each account with its last cycle, and reports a "
         "changed date of first delinquency, a payment history that did not advance by one "
         "month, or a charge-off that became merely late. docs/reference/metro2.md lists "
         "the rules. Exits "
         "with status 8 if there are findings, and 4 if the file cannot be parsed.",
     .options = check_options,
     TL_TAKES(1, 1, "a Metro 2 file"),
     .act = run_check},
    {.name = "metro2 show",
     .usage = "FILE",
     .summary = "show the fields of a Metro 2 file by name",
     .options = show_options,
     TL_TAKES(1, 1, "a Metro 2 file"),
     .act = run_show},
    TL_CMD_END};

/* A file of rows onto the ledger, and what the contract made of each. */
#include "base/mem.h"
#include "base/today.h"
#include "call/connect.h"
#include "commands.h"
#include "import/ahead.h"
#include "import/changes.h"
#include "import/import.h"
#include "import/understood.h"
#include "import_suggest.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"map", "FILE", "mapping that says what rows mean (docs/MAPPING.md)"},
    {"quarantine", "FILE",
     "where refused rows go (default: NAME.quarantine.csv in the current directory)"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    {"envelope", "N", "entries per envelope, 1 to 4096 (default 1024)"},
    {"until", "DATE",
     "last day of rows and of days that are closed (default: today, and yesterday)"},
    {"take-over", "DATE",
     "the debts come with their past, as the list has them on that day (default where the "
     "mapping has TAKEN_OVER: today)"},
    {"promises", "DIR", "keep the member's signed promises of inclusion there"},
    {"check-map", NULL,
     "only hold the mapping to its rules, and the file's values where one is named"},
    {"dry-run", NULL, "read and map, say what would be recorded, but send nothing"},
    TL_OPT_TO,
    {"suggest-map", NULL,
     "look at FILE and write a mapping for it, instead of importing; for payments name that of the "
     "invoices with --map"},
    {"out", "FILE", "where --suggest-map writes it (default: print it)"},
    {"policy", "NAME", "policy of the debts, for --suggest-map"},
    {"currency", "CODE", "currency of the amounts, for --suggest-map: as EUR"},
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("rows", "rows read", NUMBER),
    TL_COLUMN("mapped", "  made into entries", NUMBER),
    TL_COLUMN("skipped", "  skipped by the mapping", NUMBER),
    TL_COLUMN("rejected", "  rejected", NUMBER),
    TL_COLUMN("quarantine", "  see", TEXT),
    TL_COLUMN("passed_over", "totals and notes passed over", NUMBER),
    TL_COLUMN("entries", "entries made", NUMBER),
    TL_COLUMN("known", "  on the ledger before", NUMBER),
    TL_COLUMN("repeated", "  repeated in the file", NUMBER),
    TL_COLUMN("changed", "  known with other content", NUMBER),
    TL_COLUMN("sent", "  recorded now", NUMBER),
    TL_COLUMN("denied", "  denied by the contract", NUMBER),
    TL_COLUMN("violations", "  found at fault", NUMBER),
    TL_COLUMN("deferred", "  deferred, sent again", NUMBER),
    TL_COLUMN("first_day", "first day", TEXT),
    TL_COLUMN("last_day", "last day", TEXT),
    TL_COLUMN("people", "people in the vault", NUMBER),
    TL_COLUMN("days_closed", "days closed", NUMBER),
    TL_COLUMN("business_date", "days are closed until", TEXT),
    TL_COLUMN("height", "height", NUMBER),
    TL_COLUMN("time_ms", "milliseconds", NUMBER),
    TL_COLUMN_END};

#define LINES_SAID 12u

/* One reason: how many entries, and the lines they came from. */
static void say_fault(const struct tl_json *row)
{
    const struct tl_json *lines = tl_json_get(row, "lines");
    size_t count = tl_json_count(lines);
    char text[16u * LINES_SAID] = "";
    size_t at = 0;

    for (size_t i = 0; i < count && i < LINES_SAID; i++) {
        int64_t line = 0;

        (void)tl_json_number(tl_json_at(lines, i), &line);
        at += (size_t)snprintf(text + at, sizeof text - at, "%s%" PRId64, i > 0 ? ", " : "", line);
    }
    tl_note("%s %s: %s (line%s %s%s)", tl_json_chars(tl_json_get(row, "about")),
            tl_json_chars(tl_json_get(row, "verdict")), tl_json_chars(tl_json_get(row, "why")),
            count > 1 ? "s" : "", text, count > LINES_SAID ? " and more: see --json" : "");
}

static int by_line(const void *a, const void *b)
{
    const uint32_t *x = a;
    const uint32_t *y = b;

    return *x < *y ? -1 : *x > *y;
}

static struct tl_json *in_order(uint32_t *line, size_t count)
{
    struct tl_json *lines = tl_json_array();

    if (count > 1)
        qsort(line, count, sizeof *line, by_line);
    for (size_t i = 0; i < count; i++)
        tl_json_add(lines, tl_json_int(line[i]));
    return lines;
}

/* Where entries of one reason stand in the file; the ledger has them by date. */
static struct tl_json *lines_of(const struct tl_faults *faults, size_t first)
{
    uint32_t *line = tl_mem_new(faults->count, sizeof *line);
    struct tl_json *lines;
    size_t count = 0;

    for (size_t i = first; i < faults->count; i++)
        if (tl_faults_alike(&faults->item[i], &faults->item[first]))
            line[count++] = faults->item[i].line;
    lines = in_order(line, count);
    tl_mem_free(line);
    return lines;
}

static struct tl_json *fault_row(const struct tl_faults *faults, size_t first)
{
    const struct tl_entry_fault *fault = &faults->item[first];
    const struct tl_type_info *info = tl_type_find(fault->about);
    struct tl_json *row = tl_json_object();
    struct tl_json *lines = lines_of(faults, first);

    tl_json_set_str(row, "about", info != NULL ? info->name : "?");
    tl_json_set_str(row, "verdict", tl_faults_word(fault));
    tl_json_set_str(row, "rule", fault->rule);
    tl_json_set_str(row, "why", fault->why);
    tl_json_set_int(row, "count", (int64_t)tl_json_count(lines));
    tl_json_set(row, "lines", lines);
    return row;
}

/* What the contract did not take, by reason. */
static void add_faults(struct tl_json *answer, const struct tl_faults *faults)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < faults->count; i++) {
        size_t before = 0;
        struct tl_json *row;

        while (before < i && !tl_faults_alike(&faults->item[before], &faults->item[i]))
            before++;
        if (before < i)
            continue;
        row = fault_row(faults, i);
        say_fault(row);
        tl_json_add(rows, row);
    }
    tl_json_set_int(answer, "denied", (int64_t)tl_faults_of(faults, TL_DECISION_DENIED));
    tl_json_set_int(answer, "violations", (int64_t)tl_faults_of(faults, TL_DECISION_VIOLATION));
    tl_json_set(answer, "faults", rows);
}

/* ---- references that come again with other content ---- */

static struct tl_json *changed_lines(const struct tl_batch *batch, size_t first)
{
    const struct tl_batch_change *one = &batch->change[first];
    uint32_t *line = tl_mem_new(batch->changes, sizeof *line);
    size_t count = 0;
    struct tl_json *lines;

    for (size_t i = first; i < batch->changes; i++)
        if (batch->change[i].known == one->known && batch->change[i].type == one->type)
            line[count++] = batch->change[i].line;
    lines = in_order(line, count);
    tl_mem_free(line);
    return lines;
}

static struct tl_json *changed_row(const struct tl_batch *batch, size_t first)
{
    const struct tl_batch_change *one = &batch->change[first];
    const struct tl_type_info *info = tl_type_find(one->type);
    struct tl_json *row = tl_json_object();
    struct tl_json *lines = changed_lines(batch, first);

    tl_json_set_str(row, "about", info != NULL ? info->name : "?");
    tl_json_set_str(row, "verdict", "not taken");
    tl_json_set_str(row, "why",
                    one->known == TL_BATCH_IN_FILE
                        ? "the reference stands earlier in the file, with other content"
                        : "the reference is on the ledger, with other content: what is recorded "
                          "stays, and a correction is an entry of its own");
    tl_json_set_int(row, "count", (int64_t)tl_json_count(lines));
    tl_json_set(row, "lines", lines);
    return row;
}

/* The first item of each kind; there are no more than twice the types. */
#define KINDS_MAX 512u

struct kinds {
    size_t first[KINDS_MAX];
    size_t count;
};

static void kind_add(struct kinds *kinds, const struct tl_batch *batch, size_t i)
{
    for (size_t k = 0; k < kinds->count; k++)
        if (batch->change[kinds->first[k]].known == batch->change[i].known &&
            batch->change[kinds->first[k]].type == batch->change[i].type)
            return;
    if (kinds->count < KINDS_MAX)
        kinds->first[kinds->count++] = i;
}

/* Says how many there are. */
static uint64_t add_changed(struct tl_json *answer, const struct tl_batch *batch)
{
    struct kinds kinds = {.count = 0};
    struct tl_json *rows;

    if (batch->changes == 0)
        return 0;
    for (size_t i = 0; i < batch->changes; i++)
        kind_add(&kinds, batch, i);
    rows = tl_json_array();
    for (size_t k = 0; k < kinds.count; k++) {
        struct tl_json *row = changed_row(batch, kinds.first[k]);

        say_fault(row);
        tl_json_add(rows, row);
    }
    tl_json_set(answer, "changes", rows);
    tl_changes_report(answer, batch, &tl_say_listener);
    return batch->changes;
}

/* What a person is told on stderr, for programs. */
static void add_found(struct tl_json *answer, const struct tl_table_found *found)
{
    static const char *const encodings[] = {"UTF-8", "UTF-8", "UTF-16LE", "UTF-16BE",
                                            "Windows-1252"};
    struct tl_json *read_as = tl_json_object();
    const char delimiter[] = {found->delimiter, '\0'};

    if (found->sheet[0] != '\0') {
        tl_json_set_str(read_as, "sheet", found->sheet);
    } else {
        tl_json_set_str(read_as, "encoding", encodings[found->encoding]);
        tl_json_set_str(read_as, "delimiter", delimiter);
    }
    tl_json_set_int(read_as, "header_line", (int64_t)found->header_line);
    tl_json_set(answer, "read_as", read_as);
    if (found->passed > 0)
        tl_json_set_int(answer, "passed_over", (int64_t)found->passed);
}

static struct tl_json *answer(const struct tl_batch *batch, const struct tl_import_result *result,
                              bool sent)
{
    struct tl_json *row = tl_json_object();
    char date[11];

    tl_json_set_int(row, "rows", (int64_t)batch->rows);
    tl_json_set_int(row, "mapped", (int64_t)batch->mapped);
    tl_json_set_int(row, "skipped", (int64_t)batch->skipped);
    tl_json_set_int(row, "rejected", (int64_t)batch->rejected);
    if (batch->rejected > 0)
        tl_json_set_str(row, "quarantine", batch->quarantine_path);
    add_found(row, &batch->found);
    tl_json_set_int(row, "entries", (int64_t)batch->count);
    tl_json_set_int(row, "repeated", (int64_t)batch->repeated);
    /* What the ledger has already, nobody has asked it. */
    if (!sent)
        return row;
    tl_json_set_int(row, "known", (int64_t)batch->known);
    tl_date_text(date, result->closed_on);
    tl_json_set_int(row, "sent", (int64_t)result->sent);
    if (result->faults.count > 0)
        add_faults(row, &result->faults);
    if (result->deferred > 0)
        tl_json_set_int(row, "deferred", (int64_t)result->deferred);
    if (result->people > 0)
        tl_json_set_int(row, "people", (int64_t)result->people);
    tl_json_set_int(row, "days_closed", (int64_t)result->days);
    tl_json_set_str(row, "business_date", date);
    if (result->submitted.envelopes > 0)
        tl_json_set_int(row, "height", (int64_t)result->submitted.height);
    tl_json_set_int(row, "time_ms", (int64_t)result->time_ms);
    return row;
}

/* A mapping that says how debts stand says it as of a day. */
static bool has_past(const struct tl_map *map)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries; k++)
            if (map->events[i].entry[k].type->code == TL_ENTRY_TAKEN_OVER)
                return true;
    return false;
}

static enum tl_status take_over_read(struct tl_map *map, const struct tl_args *args)
{
    enum tl_status status = tl_opt_date(args, "take-over", &map->takes_over, &map->take_over_on);

    if (status == TL_OK && map->takes_over && map->take_over_on > tl_today_anywhere()) {
        (void)tl_fail(TL_ERR_USAGE, "debts are taken over as they stand today, or stood before",
                      "--take-over is a day to come");
        return TL_ERR_USAGE;
    }
    if (status == TL_OK && !map->takes_over && has_past(map)) {
        map->takes_over = true;
        map->take_over_on = tl_today();
    }
    return status;
}

static int32_t earlier(int32_t a, int32_t b)
{
    return a < b ? a : b;
}

/* Nothing happens after today: a year that was typed wrong would close all days before it,
 * and what is closed stays closed. */
static enum tl_status plan_read(struct tl_import_plan *plan, struct tl_map *map,
                                const struct tl_args *args)
{
    int64_t batch = 1024;
    bool given = false;
    int32_t until = 0;
    enum tl_status status = tl_opt_between(
        args, "envelope", (struct tl_bounds){1, TL_ENVELOPE_ENTRIES_MAX}, 1024, &batch);

    if (status == TL_OK)
        status = tl_opt_date(args, "until", &given, &until);
    *plan =
        (struct tl_import_plan){.batch = (uint32_t)batch,
                                .close_days = map->close_days,
                                .has_until = given || map->has_until,
                                .until = given ? until : map->until,
                                .last_close = given ? earlier(until, tl_today()) : tl_today() - 1,
                                .promises = tl_opt_value(args, "promises")};
    map->latest = given ? until : tl_today_anywhere();
    return status == TL_OK ? take_over_read(map, args) : status;
}

/* What comes next for debts that are taken over; NULL: nobody can say. */
static void add_ahead(struct tl_json *row, const struct tl_json *next)
{
    if (next != NULL)
        tl_json_set(row, "next", tl_json_keep(next));
}

/* The ledger does not need them: an import that cannot keep them has done its work. */
static void keep_names(struct tl_batch *batch, const struct tl_connection *connection)
{
    struct tl_why why = {0};
    uint64_t fresh;

    if (tl_batch_names_keep(&batch->names, &connection->genesis.chain_id, &fresh, &why) != TL_OK)
        tl_note("your own numbers are not kept for tally work: %s", why.text);
}

static int send_batch(struct tl_call *call, struct tl_import_plan plan, struct tl_batch *batch,
                      const char *file, const struct tl_json *next)
{
    struct tl_connection connection;
    struct tl_import_result result = {0};
    struct tl_why why = {0};
    struct tl_json *row;
    uint64_t changed;
    enum tl_status status = tl_connect(&connection, &call->args);

    if (status != TL_OK)
        return tl_status_exit(status);
    plan.client = connection.client;
    status = tl_import_run(&result, batch, &plan, &why);
    if (status == TL_OK)
        keep_names(batch, &connection);
    tl_disconnect(&connection);
    if (status != TL_OK) {
        tl_faults_free(&result.faults);
        return tl_fail(status, "what is recorded stays; the same command goes on from there",
                       "cannot import '%s': %s (%" PRIu64 " entries are final)", file, why.text,
                       result.submitted.entries);
    }
    row = answer(batch, &result, true);
    changed = add_changed(row, batch);
    add_ahead(row, next);
    tl_out_one(&call->out, columns, row);
    tl_ahead_print(&call->out, next);
    tl_json_free(row);
    status = batch->rejected > 0 || result.faults.count > 0 || changed > 0 ? TL_ERR_PARTIAL : TL_OK;
    tl_faults_free(&result.faults);
    return tl_status_exit(status);
}

static size_t without(const char *name, size_t len, const char *ending)
{
    size_t end = strlen(ending);

    return len > end && memcmp(name + len - end, ending, end) == 0 ? len - end : len;
}

/* fines.csv.gz and fines.csv give fines.quarantine.csv, in the current directory. */
static void quarantine_name(char *out, size_t cap, const char *file)
{
    const char *base = strrchr(file, '/');
    size_t len;

    base = base != NULL ? base + 1 : file;
    len = without(base, strlen(base), ".gz");
    len = without(base, len, ".csv");
    (void)snprintf(out, cap, "%.*s.quarantine.csv", (int)len, base);
}

static int say_understood(struct tl_call *call, const struct tl_batch *batch,
                          const struct tl_json *next)
{
    struct tl_json *row = answer(batch, NULL, false);
    uint64_t changed = add_changed(row, batch);

    tl_understood(row, batch);
    add_ahead(row, next);
    tl_out_one(&call->out, columns, row);
    tl_understood_print(&call->out, row);
    tl_ahead_print(&call->out, next);
    tl_json_free(row);
    return tl_status_exit(batch->rejected > 0 || changed > 0 ? TL_ERR_PARTIAL : TL_OK);
}

static int run_mapped(struct tl_call *call, struct tl_map *map, const struct tl_import_plan *plan,
                      const char *file)
{
    const char *quarantine = tl_opt_value(&call->args, "quarantine");
    char name[512];
    bool check = tl_opt_given(&call->args, "check-map");
    bool dry = tl_opt_given(&call->args, "dry-run");
    struct tl_json *next = NULL;
    struct tl_batch batch;
    struct tl_why why = {0};
    int code;
    enum tl_status status;

    quarantine_name(name, sizeof name, file);
    status = tl_batch_read(
        &batch, map,
        &(struct tl_batch_source){.path = file,
                                  .quarantine = quarantine != NULL ? quarantine : name,
                                  .temp_dir = tl_temp_dir(),
                                  .listener = &tl_say_listener},
        &why);
    if (status != TL_OK)
        return tl_fail(status, NULL, "cannot import '%s': %s", file, why.text);
    if (map->takes_over && !check && batch.damaged == 0)
        status = tl_ahead(&next, &call->args, &batch, map->take_over_on);
    if (next != NULL && !dry)
        tl_ahead_note(next);
    if (status != TL_OK) {
        code = tl_status_exit(status);
    } else if (dry || check) {
        code = say_understood(call, &batch, next);
    } else if (batch.damaged != 0) {
        code =
            tl_fail(TL_ERR_ENCODING, "save it again with that column as text; nothing was sent",
                    "cannot import '%s': a spreadsheet has cut a number or its zeros in line %zu",
                    file, batch.damaged);
    } else {
        code = send_batch(call, *plan, &batch, file, next);
    }
    tl_json_free(next);
    tl_batch_free(&batch);
    return code;
}

static int run(struct tl_call *call)
{
    static const char *const suggesting[] = {"out", "policy", "currency"};
    const char *path = tl_opt_value(&call->args, "map");
    struct tl_map map;
    struct tl_import_plan plan;
    struct tl_why why = {0};
    int code;
    bool check = tl_opt_given(&call->args, "check-map");
    enum tl_status status = tl_cmd_words(call, check ? 0 : 1, 1, "the file to import");

    if (status != TL_OK)
        return tl_status_exit(status);
    if (tl_opt_given(&call->args, "suggest-map") && !check)
        return tl_import_suggest(call);
    for (size_t i = 0; i < sizeof suggesting / sizeof suggesting[0]; i++)
        if (tl_opt_given(&call->args, suggesting[i]))
            return tl_fail(TL_ERR_USAGE, "an import takes that from its mapping",
                           "only with --suggest-map: '--%s'", suggesting[i]);
    if (path == NULL)
        return tl_fail(TL_ERR_USAGE,
                       "'tally import FILE --suggest-map' writes one; see docs/MAPPING.md",
                       "missing: --map");
    status = tl_map_load(&map, path, &why);
    if (status != TL_OK)
        return tl_fail(status, "see docs/MAPPING.md", "cannot use the mapping: %s", why.text);
    if (tl_opt_given(&call->args, "sheet"))
        map.sheet = tl_opt_value(&call->args, "sheet");
    if (check && call->args.words == 0) {
        tl_note("the mapping keeps its rules; name a file to look at its values too");
        tl_map_free(&map);
        return 0;
    }
    status = plan_read(&plan, &map, &call->args);
    code = status == TL_OK ? run_mapped(call, &map, &plan, call->args.word[0])
                           : tl_status_exit(status);
    tl_map_free(&map);
    return code;
}

const struct tl_cmd tl_cmd_import = {
    .name = "import",
    .usage = "FILE --map MAP | --suggest-map [options]",
    .summary = "turn the rows of a CSV file or workbook into entries",
    .more =
        "FILE is a CSV, also gzip, or a workbook (.xlsx).  Rows that cannot be read go to the\n"
        "quarantine file with line, column, reason and the row as it stood; everything else is\n"
        "recorded.  What the contract then denies or finds at fault is told by line, and so is a\n"
        "reference that comes again with other content.  If there was any of this, the exit code\n"
        "is 8.  A second import of the same file adds nothing.",
    .example = "tally import portfolio.csv --map portfolio.yaml",
    .options = options,
    .run = run};

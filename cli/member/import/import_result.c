/* Describes the result of an import or a dry run, and groups the lines that were not recorded. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "changes.h"
#include "result/emit.h"

static const struct tl_column summary[] = {
    TL_COLUMN("rows", "rows read", NUMBER), TL_COLUMN("mapped", "  made into entries", NUMBER),
    TL_COLUMN("skipped", "  skipped by the mapping", NUMBER),
    TL_COLUMN("rejected", "  rejected", NUMBER), TL_COLUMN("quarantine", "  see", TEXT),
    TL_COLUMN("passed_over", "totals and notes skipped", NUMBER),
    TL_COLUMN("entries", "entries made", NUMBER),
    TL_COLUMN("known", "  already on the ledger", NUMBER),
    TL_COLUMN("repeated", "  repeated in the file", NUMBER),
    TL_COLUMN("changed", "  known with other content", NUMBER),
    TL_COLUMN("withheld", "  left out with their rows", NUMBER),
    TL_COLUMN("sent", "  recorded now", NUMBER),
    TL_COLUMN("denied", "  denied by the contract", NUMBER),
    TL_COLUMN("violations", "  flagged as violations", NUMBER),
    TL_COLUMN("deferred", "  deferred, sent again", NUMBER),
    TL_COLUMN("first_day", "first date", DATE), TL_COLUMN("last_day", "last date", DATE),
    TL_COLUMN("people", "cases with data in the vault", NUMBER),
    TL_COLUMN("days_closed", "days closed", NUMBER),
    TL_COLUMN("business_date", "days are closed until", DATE),
    TL_COLUMN("height", "height", NUMBER), TL_COLUMN("time_ms", "milliseconds", NUMBER),
    TL_COLUMN("read_as", "how the file was read", TREE),
    TL_COLUMN("skipped_rows", "skipped rows, by reason", TREE),
    TL_COLUMN("faults", "denials and violations, by reason", TREE),
    TL_COLUMN("changes", "known references with other content, by type", TREE),
    TL_COLUMN("differences", "known references with other content, by line", TREE),
    /* Absent where it cannot be predicted, which a list section could not show. */
    TL_COLUMN("next", "the policy's next steps", TREE), TL_COLUMN_END};

static const struct tl_column sums[] = {
    TL_COLUMN("entry", "would be recorded", WORD, .rank = 1),
    TL_COLUMN("entries", "entries", NUMBER, .rank = 1),
    TL_COLUMN("total", "total", NUMBER, .in = TL_IN_TABLE, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_JSON),
    TL_COLUMN("sum_minor", "total", MONEY, .in = TL_IN_JSON),
    TL_COLUMN_END};

static const struct tl_column examples[] = {TL_COLUMN("line", "line", NUMBER),
                                            TL_COLUMN("type", "for example", WORD),
                                            TL_COLUMN("date", "date", DATE),
                                            TL_COLUMN("number", "account number", TEXT),
                                            TL_COLUMN("ref", "reference", TEXT),
                                            TL_COLUMN("what", "details", TEXT, .in = TL_IN_JSON),
                                            TL_COLUMN("words", "details", TEXT, .in = TL_IN_TABLE),
                                            TL_COLUMN_END};

static const struct tl_column steps[] = {
    TL_COLUMN("date", "what comes next", DATE), TL_COLUMN("what", "step", WORD),
    TL_COLUMN("cases", "debts", NUMBER), TL_COLUMN("rule", "rule", TEXT), TL_COLUMN_END};

static const struct tl_shape tl_import_shape = {
    .name = "import",
    .title = "Import",
    .section = {{.columns = summary}, {.list = true, .in = TL_IN_TABLE, .columns = steps}}};

static const struct tl_shape tl_import_dry_run_shape = {
    .name = "import.dry_run",
    .title = "Import preview",
    .section = {
        {.columns = summary},
        {.key = "sums", .list = true, .in = TL_IN_TABLE | TL_IN_JSON, .columns = sums},
        {.key = "examples", .list = true, .in = TL_IN_TABLE | TL_IN_JSON, .columns = examples},
        {.list = true, .in = TL_IN_TABLE, .columns = steps}}};

#define LINES_SAID 12u

/* One reason: how many entries, and the lines they came from. */
static void warn_of(const struct tl_json *row, const char *verdict,
                    const struct tl_listener *listener)
{
    const struct tl_json *lines = tl_json_get(row, "lines");
    size_t count = tl_json_count(lines);
    char text[16u * LINES_SAID] = "";

    for (size_t i = 0; i < count && i < LINES_SAID; i++) {
        int64_t line = 0;

        (void)tl_json_number(tl_json_at(lines, i), &line);
        tl_shorten_more(text, sizeof text, "%s%" PRId64, i > 0 ? ", " : "", line);
    }
    tl_warn(listener, NULL, "%s %s: %s (line%s %s%s)", tl_json_get_chars(row, "about"), verdict,
            tl_json_get_chars(row, "why"), count > 1 ? "s" : "", text,
            count > LINES_SAID ? " and more, listed in the JSON result" : "");
}

static struct tl_json *in_order(uint32_t *line, size_t count)
{
    struct tl_json *lines = tl_json_array();

    TL_SORT(line, count, tl_u32_order);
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
    struct tl_json *lines = lines_of(faults, first);

    return TL_OBJECT(TL_STR("about", info != NULL ? info->name : "?"),
                     TL_STR("verdict", tl_faults_prose(fault)), TL_STR("rule", fault->rule),
                     TL_STR("why", fault->why), TL_INT("count", (int64_t)tl_json_count(lines)),
                     TL_TREE("lines", lines));
}

/* What the contract did not take, by reason. */
static void add_faults(struct tl_json *answer, const struct tl_faults *faults,
                       const struct tl_listener *listener)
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
        warn_of(row, tl_faults_prose(&faults->item[i]), listener);
        tl_json_add(rows, row);
    }
    TL_SET(answer, TL_INT("denied", (int64_t)tl_faults_of(faults, TL_DECISION_DENIED)),
           TL_INT("violations", (int64_t)tl_faults_of(faults, TL_DECISION_VIOLATION)),
           TL_TREE("faults", rows));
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
    static const char *const reasons[] = {
        [TL_BATCH_IN_FILE] = "the reference stands earlier in the file, with other content",
        [TL_BATCH_ON_LEDGER] = "the reference is on the ledger, with other content: what is "
                               "recorded stays, and a correction is an entry of its own",
        [TL_BATCH_WITHHELD] = "the row may be about another debtor than the account has"};
    const struct tl_batch_change *one = &batch->change[first];
    const struct tl_type_info *info = tl_type_find(one->type);
    struct tl_json *lines = changed_lines(batch, first);

    return TL_OBJECT(TL_STR("about", info != NULL ? info->name : "?"),
                     TL_STR("verdict", "not taken"), TL_STR("why", reasons[one->known]),
                     TL_INT("count", (int64_t)tl_json_count(lines)), TL_TREE("lines", lines));
}

/* The first item of each kind; there are no more than three times the types. */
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

static void add_changed(struct tl_json *answer, const struct tl_batch *batch,
                        const struct tl_listener *listener)
{
    struct kinds kinds = {.count = 0};
    struct tl_json *rows;

    if (batch->changes == 0)
        return;
    for (size_t i = 0; i < batch->changes; i++)
        kind_add(&kinds, batch, i);
    rows = tl_json_array();
    for (size_t k = 0; k < kinds.count; k++) {
        struct tl_json *row = changed_row(batch, kinds.first[k]);

        warn_of(row, "not recorded", listener);
        tl_json_add(rows, row);
    }
    tl_json_set(answer, "changes", rows);
    tl_changes_report(answer, batch, listener);
}

/* How the file was read: people get this as warnings. */
static void add_found(struct tl_json *answer, const struct tl_table_found *found)
{
    struct tl_json *read_as = tl_json_object();
    const char delimiter[] = {found->delimiter, '\0'};

    if (found->sheet[0] != '\0') {
        tl_json_set_str(read_as, "sheet", found->sheet);
    } else {
        tl_json_set_str(read_as, "encoding", found->encoding);
        tl_json_set_str(read_as, "delimiter", delimiter);
    }
    tl_json_set_int(read_as, "header_line", (int64_t)found->header_line);
    tl_json_set(answer, "read_as", read_as);
    if (found->passed > 0)
        tl_json_set_int(answer, "passed_over", (int64_t)found->passed);
}

static struct tl_json *summary_of(const struct tl_import_report *report)
{
    const struct tl_batch *batch = report->batch;
    const struct tl_import_result *result = report->sent;
    struct tl_json *row = TL_OBJECT(
        TL_INT("rows", (int64_t)batch->rows), TL_INT("mapped", (int64_t)batch->mapped),
        TL_INT("skipped", (int64_t)batch->skipped), TL_INT("rejected", (int64_t)batch->rejected));

    if (batch->rejected > 0)
        tl_json_set_str(row, "quarantine", batch->quarantine_path);
    add_found(row, &batch->found);
    tl_doubtful_places_warn(&batch->places, report->listener);
    tl_skips_report(row, &batch->skips, report->listener);
    tl_json_set_int(row, "entries", (int64_t)batch->count);
    tl_json_set_int(row, "repeated", (int64_t)batch->repeated);
    tl_json_set_nonzero(row, "withheld", (int64_t)batch->withheld);
    if (batch->compared)
        tl_json_set_int(row, "known", (int64_t)batch->known);
    if (result != NULL)
        tl_json_set_int(row, "sent", (int64_t)result->sent);
    if (report->faults->count > 0)
        add_faults(row, report->faults, report->listener);
    if (result == NULL)
        return row;
    if (result->deferred > 0)
        tl_json_set_int(row, "deferred", (int64_t)result->deferred);
    if (result->people > 0)
        tl_json_set_int(row, "people", (int64_t)result->people);
    tl_json_set_int(row, "days_closed", (int64_t)result->days);
    tl_json_set_str(row, "business_date", TL_DATE(result->closed_on));
    if (result->submitted.envelopes > 0)
        tl_json_set_int(row, "height", (int64_t)result->submitted.height);
    tl_json_set_int(row, "time_ms", (int64_t)result->time_ms);
    return row;
}

enum tl_status tl_import_emit(const struct tl_import_report *report, struct tl_sink *sink,
                              struct tl_why *why)
{
    const struct tl_batch *batch = report->batch;
    bool partial = batch->rejected > 0 || batch->changes > 0 || report->faults->count > 0;
    struct tl_json *row = summary_of(report);
    struct tl_json *next = report->next != NULL ? tl_json_keep(report->next) : NULL;
    enum tl_status status;

    add_changed(row, batch, report->listener);
    if (batch->rejected > 0 && batch->mapped == 0)
        tl_warn(report->listener, NULL, "no row was accepted; %s", batch->first_reason.text);
    if (next != NULL)
        tl_json_set(row, "next", tl_json_keep(next));
    if (report->sent != NULL) {
        status = tl_emit(sink, &tl_import_shape, (struct tl_json *const[]){row, next}, why);
    } else {
        tl_understood_dates(row, batch);
        status =
            tl_emit(sink, &tl_import_dry_run_shape,
                    (struct tl_json *const[]){row, tl_understood_sums(batch, &report->map->money),
                                              tl_understood_examples(batch), next},
                    why);
    }
    return status == TL_OK && partial ? TL_ERR_PARTIAL : status;
}

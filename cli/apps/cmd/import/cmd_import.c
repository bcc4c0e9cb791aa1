/* tally import: reads its options into a request of tl/import.h. */
#include "commands.h"

#include "facts/follow.h"

#include "tl/import.h"
#include "tl/limits.h"

static const struct tl_opt options[] = {
    {"map", "FILE", "the mapping that says what the rows mean (docs/reference/mapping.md)"},
    {"quarantine", "FILE",
     "where rejected rows go (default: NAME.quarantine.csv in the current directory)"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    {"envelope", "N", "entries per batch, 1 to 4096 (default: 1024)"},
    {"until", "DATE",
     "the last date a row can have, and the last day to close (default: today and yesterday)"},
    {"take-over", "DATE",
     "load existing accounts with their balances as of that date (default: today, if the mapping "
     "has "
     "TAKEN_OVER)"},
    {"promises", "DIR", "save the member's signed inclusion commitments there"},
    {"check-map", NULL, "only check the mapping, and the values of FILE if you name one"},
    {"dry-run", NULL, "show what would be recorded, but send nothing"},
    TL_OPT_TO,
    {"suggest-map", NULL,
     "draft a mapping for FILE instead of importing it; for payments, name the invoices' mapping "
     "with --map"},
    {"out", "FILE", "with --suggest-map: save the mapping there (default: print it)"},
    {"policy", "NAME", "with --suggest-map: the policy of the debts"},
    {"currency", "CODE", "with --suggest-map: the currency of the amounts, such as USD"},
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"map", "give --map FILE; 'tally import FILE --suggest-map' drafts one; see "
            "docs/guides/invoices.md"},
    {"map_file", "check the mapping that --map names; see docs/reference/mapping.md"},
    {"open_items", "'tally reconcile FILE' reads such lists whole; see docs/guides/invoices.md"},
    {"bank_file", "'tally bank FILE' reads it without a mapping; see docs/guides/bank-files.md"},
    {"other_debtor", "give a new debt a new number; correct a person with: tally vault put --add"},
    {"payments_file",
     "to record payments, write a mapping with PAYMENT; see docs/reference/lists.md"},
    {"take_over", "check the date of --take-over"},
    {"currency", "give --currency a code such as USD or EUR"},
    {"out", "name another file: a mapping is never overwritten, because its salt would be lost"},
    {"vault", "to replace the data now: tally vault put"},
    {NULL, NULL}};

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
    TL_FORMAT_INTO(out, cap, "%.*s.quarantine.csv", (int)len, base);
}

/* Without --json the output is the mapping itself, byte for byte, to redirect into a file. */
static enum tl_status print_map(struct tl_sink *sink, size_t section, const struct tl_json *row,
                                struct tl_why *why)
{
    (void)sink;
    (void)section;
    (void)fputs(tl_json_get_chars(row, "map"), stdout);
    return tl_emit_flush(stdout, why);
}

static enum tl_status suggest(struct tl_call *call, struct tl_why *why)
{
    const struct tl_import_suggest_request request = {.file = call->args.word[0],
                                                      .sheet = tl_opt_value(&call->args, "sheet"),
                                                      .policy = tl_opt_value(&call->args, "policy"),
                                                      .currency =
                                                          tl_opt_value(&call->args, "currency"),
                                                      .map = tl_opt_value(&call->args, "map"),
                                                      .out = tl_opt_value(&call->args, "out")};
    struct tl_sink text = {.row = print_map};
    bool as_text = request.out == NULL && call->out.format != TL_OUT_JSON;
    enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK
               ? tl_import_suggest(call->ws, &request, as_text ? &text : call->sink, why)
               : status;
}

static void read_row_options(const struct tl_args *args, struct tl_import_request *request)
{
    const struct tl_day until = tl_opt_day(args, "until");
    const struct tl_day take_over = tl_opt_day(args, "take-over");

    request->file = args->word[0];
    request->sheet = tl_opt_value(args, "sheet");
    request->quarantine = tl_opt_value(args, "quarantine");
    request->has_until = until.given;
    request->until = until.days;
    request->has_take_over = take_over.given;
    request->take_over = take_over.days;
}

static enum tl_status read_send_options(const struct tl_args *args,
                                        struct tl_import_request *request)
{
    int64_t batch = 0;
    enum tl_status status = tl_opt_between(
        args, "envelope", (struct tl_bounds){1, TL_ENVELOPE_ENTRIES_MAX}, 1024, &batch);

    request->batch = (uint32_t)batch;
    request->promises = tl_opt_value(args, "promises");
    return status;
}

static enum tl_status import(struct tl_call *call, bool check, struct tl_why *why)
{
    struct tl_import_request request = {.map = tl_opt_value(&call->args, "map")};
    bool dry = !check && tl_opt_given(&call->args, "dry-run");
    char quarantine[512];
    enum tl_status status = TL_OK;

    if (call->args.words > 0)
        read_row_options(&call->args, &request);
    if (!check && !dry)
        status = read_send_options(&call->args, &request);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    if (request.file != NULL && request.quarantine == NULL) {
        quarantine_name(quarantine, sizeof quarantine, request.file);
        request.quarantine = quarantine;
    }
    if (check)
        return tl_import_check(call->ws, &request, call->sink, why);
    if (dry)
        return tl_import_dry_run(call->ws, &request, call->sink, why);
    status = tl_import(call->ws, &request, call->sink, why);
    if (status == TL_OK || status == TL_ERR_PARTIAL)
        tl_debts_notice(call->ws);
    return status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    bool check = tl_opt_given(&call->args, "check-map");
    enum tl_status status = tl_cmd_words(call, check ? 0 : 1, 1, "the file to import");

    if (status != TL_OK)
        return status;
    if (!check && tl_opt_given(&call->args, "suggest-map"))
        return suggest(call, why);
    return import(call, check, why);
}

const struct tl_cmd tl_import_commands[] = {
    {.name = "import",
     .usage = "FILE --map MAP | --suggest-map [options]",
     .summary = "turn the rows of a CSV file or workbook into entries",
     .more = "FILE is a CSV file, which can be gzipped, or a "
             "workbook (.xlsx).  Rows that cannot be read\n"
             "go to the quarantine file with their line, column "
             "and reason; the rest are recorded.  The\n"
             "command lists the lines that the contract denied or "
             "flagged as violations, and those that\n"
             "repeat a reference with different content.  In any "
             "of these cases it exits with status 8.\n"
             "Importing the same file again adds nothing.",
     .example = "tally import portfolio.csv --map portfolio.yaml",
     .options = options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = act},
    TL_CMD_END};

/* What came of letters, mails and calls, onto the ledger. */
#include "work/results.h"

#include "base/today.h"
#include "call/connect.h"
#include "client/names.h"
#include "commands.h"
#include "import/changes.h"
#include "import/import.h"
#include "tl/json.h"

#include "tl/genesis_schema.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"result", "WORD", "of rows that say none: sent, returned, no_answer, conversation ..."},
    {"date", "DATE", "of rows that say none (default: the day they were given out for)"},
    {"reference-column", "NAME", "the column that has the reference"},
    {"result-column", "NAME", "the column that has the result, or none"},
    {"date-column", "NAME", "the column that has the day, or none"},
    {"time-column", "NAME", "the column that has the time of day, or none"},
    {"date-order", "ORDER", "how to read 03/04/2026: dmy or mdy"},
    {"sheet", "NAME", "the sheet of a workbook (default: the one that has the columns)"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("rows", "rows read", NUMBER),
    TL_COLUMN("rejected", "  rejected", NUMBER),
    TL_COLUMN("entries", "entries made", NUMBER),
    TL_COLUMN("known", "  on the ledger before", NUMBER),
    TL_COLUMN("repeated", "  repeated in the file", NUMBER),
    TL_COLUMN("changed", "  known with other content", NUMBER),
    TL_COLUMN("sent", "  recorded now", NUMBER),
    TL_COLUMN("denied", "  denied by the contract", NUMBER),
    TL_COLUMN("violations", "  found at fault", NUMBER),
    TL_COLUMN_END};

#define SAID_MAX 12u

static void say_rejects(const struct tl_results *results)
{
    size_t count = tl_json_count(results->rejects);

    for (size_t i = 0; i < count && i < SAID_MAX; i++) {
        const struct tl_json *row = tl_json_at(results->rejects, i);
        int64_t line = 0;

        (void)tl_json_number(tl_json_get(row, "line"), &line);
        tl_note("line %" PRId64 " is not taken: %s", line,
                tl_json_chars(tl_json_get(row, "reason")));
    }
    if (count > SAID_MAX)
        tl_note("and %zu more: see --json", count - SAID_MAX);
}

static struct tl_json *faults_of(const struct tl_faults *faults)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < faults->count; i++) {
        const struct tl_entry_fault *fault = &faults->item[i];
        const struct tl_type_info *info = tl_type_find(fault->about);
        struct tl_json *row = tl_json_object();

        tl_json_set_int(row, "line", fault->line);
        tl_json_set_str(row, "about", info != NULL ? info->name : "?");
        tl_json_set_str(row, "verdict", tl_faults_word(fault));
        tl_json_set_str(row, "why", fault->why);
        tl_json_add(rows, row);
        if (i < SAID_MAX)
            tl_note("line %u: %s %s: %s", (unsigned)fault->line, info != NULL ? info->name : "?",
                    tl_faults_word(fault), fault->why);
    }
    return rows;
}

static void show(const struct tl_call *call, const struct tl_results *results,
                 const struct tl_import_result *done)
{
    struct tl_json *row = tl_json_object();

    say_rejects(results);
    tl_json_set_int(row, "rows", (int64_t)results->rows);
    tl_json_set_int(row, "rejected", (int64_t)results->rejected);
    tl_json_set_int(row, "entries", (int64_t)results->batch.count);
    tl_json_set_int(row, "known", (int64_t)results->batch.known);
    tl_json_set_int(row, "repeated", (int64_t)results->batch.repeated);
    tl_json_set_int(row, "sent", (int64_t)done->sent);
    if (done->faults.count > 0) {
        tl_json_set_int(row, "denied", (int64_t)tl_faults_of(&done->faults, TL_DECISION_DENIED));
        tl_json_set_int(row, "violations",
                        (int64_t)tl_faults_of(&done->faults, TL_DECISION_VIOLATION));
        tl_json_set(row, "faults", faults_of(&done->faults));
    }
    tl_changes_report(row, &results->batch, &tl_say_listener);
    if (results->rejected > 0)
        tl_json_set(row, "rejects", tl_json_keep(results->rejects));
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
}

/* Who collects for others says of each letter by name that it came back. */
static enum tl_status is_collector(struct tl_client *client, bool *collector, struct tl_why *why)
{
    struct tl_member member;
    uint32_t place;
    enum tl_status status = tl_client_place(client, &place, why);

    *collector = status == TL_OK && tl_genesis_member(tl_names(client), place, &member) &&
                 (member.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER)) != 0;
    return status;
}

static enum tl_status record(struct tl_results *results, struct tl_import_result *done,
                             const struct tl_connection *connection, const char *path,
                             struct tl_why *why)
{
    const struct tl_import_plan plan = {
        .client = connection->client, .batch = 1024, .last_close = tl_today() - 1};
    struct tl_given given = {NULL, NULL};
    enum tl_status status = is_collector(connection->client, &results->collector, why);

    if (status == TL_OK)
        status = tl_given_open(&given, &connection->genesis.chain_id, why);
    results->given = given.db;
    if (status == TL_OK)
        status = tl_results_read(results, path, why);
    if (status == TL_OK)
        status = tl_import_run(done, &results->batch, &plan, why);
    return status == TL_OK ? tl_results_done(results, &done->faults, why) : status;
}

static enum tl_status read_days(const struct tl_args *args, struct tl_results *results)
{
    const char *order = tl_opt_value(args, "date-order");
    bool given;
    enum tl_status status = tl_opt_date(args, "date", &given, &results->date);

    if (status != TL_OK)
        return status;
    if (!given)
        results->date = TL_DATE_NONE;
    if (given && results->date > tl_today_anywhere()) {
        (void)tl_fail(TL_ERR_USAGE, "give the day on which it happened",
                      "--date '%s' is yet to come", tl_opt_value(args, "date"));
        return TL_ERR_USAGE;
    }
    if (order == NULL)
        return TL_OK;
    if (strcmp(order, "dmy") != 0 && strcmp(order, "mdy") != 0) {
        (void)tl_fail(TL_ERR_USAGE, "--date-order dmy or mdy", "there is no order '%s'", order);
        return TL_ERR_USAGE;
    }
    results->order = order[0] == 'd' ? TL_DAY_ORDER_DMY : TL_DAY_ORDER_MDY;
    return TL_OK;
}

static int run(struct tl_call *call)
{
    struct tl_results results = {.result = tl_opt_value(&call->args, "result"),
                                 .sheet = tl_opt_value(&call->args, "sheet"),
                                 .column = {tl_opt_value(&call->args, "reference-column"),
                                            tl_opt_value(&call->args, "result-column"),
                                            tl_opt_value(&call->args, "date-column"),
                                            tl_opt_value(&call->args, "time-column")},
                                 .date = TL_DATE_NONE};
    struct tl_import_result done = {0};
    struct tl_connection connection;
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 1, 1, "the file with the results");

    if (status == TL_OK)
        status = read_days(&call->args, &results);
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = record(&results, &done, &connection, call->args.word[0], &why);
    tl_disconnect(&connection);
    if (status == TL_OK) {
        show(call, &results, &done);
        status = results.rejected + done.faults.count + results.batch.changes > 0 ? TL_ERR_PARTIAL
                                                                                  : TL_OK;
    } else {
        (void)tl_fail(status,
                      done.submitted.entries > 0
                          ? "what is recorded stays; the same command goes on from there"
                          : NULL,
                      "cannot take '%s': %s", call->args.word[0], why.text);
    }
    tl_faults_free(&done.faults);
    tl_results_free(&results);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_work_done = {
    .name = "work done",
    .usage = "FILE [--result WORD] [--date DATE]",
    .summary = "record what came of letters, mails and calls",
    .more =
        "FILE is a table with the columns `reference`, as `tally work --for` gave it, `result`\n"
        "and, where they are known, `date` and `time`.  Where headings leave a doubt, an option\n"
        "has to name the column.  The list that was given out will do: its letters were sent.\n"
        "The same file twice adds nothing.  Rows that are not taken are told by line; then the\n"
        "exit code is 8.",
    .example = "tally work done letters.csv\ntally work done calls-back.csv",
    .options = options,
    .run = run};

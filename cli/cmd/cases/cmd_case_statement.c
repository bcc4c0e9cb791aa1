/* An account statement a court could read. */
#include "cases/case_statement.h"
#include "commands.h"

#include <inttypes.h>
#include <stdio.h>

static const struct tl_opt options[] = {
    TL_OPT_MAP,
    {"since", "DATE", "postings from this day on, the balance before it brought forward"},
    TL_PAST_OPTIONS,
    TL_OPT_END};

static const struct tl_column postings[] = {
    TL_COLUMN("date", "date", TEXT, .rank = 1),
    TL_COLUMN("leaf", "leaf", NUMBER),
    TL_COLUMN("type", "posting", TEXT, .rank = 4),
    TL_COLUMN("by", "by", TEXT),
    TL_COLUMN("principal_minor", "principal", MONEY, .rank = 5),
    TL_COLUMN("interest_minor", "interest", MONEY),
    TL_COLUMN("fee_minor", "fees", MONEY),
    TL_COLUMN("cost_minor", "costs", MONEY),
    TL_COLUMN("tax_minor", "tax", MONEY),
    TL_COLUMN("unapplied_minor", "unapplied", MONEY),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 2),
    TL_COLUMN("citation", "because of", TEXT),
    TL_COLUMN("what", "what", TEXT, .rank = 3),
    TL_COLUMN_END};
static const struct tl_column events[] = {
    TL_COLUMN("date", "date", TEXT, .rank = 1),  TL_COLUMN("leaf", "leaf", NUMBER),
    TL_COLUMN("type", "event", TEXT, .rank = 3), TL_COLUMN("by", "by", TEXT),
    TL_COLUMN("what", "what", TEXT, .rank = 2),  TL_COLUMN_END};
static const struct tl_column head[] = {TL_COLUMN("ledger", "ledger", TEXT),
                                        TL_COLUMN("chain_id", "chain id", TEXT),
                                        TL_COLUMN("as_of", "as of the end of", TEXT),
                                        TL_COLUMN("height", "final at height", NUMBER),
                                        TL_COLUMN("block", "  block", TEXT),
                                        TL_COLUMN("log_size", "  checkpoint: leaves", NUMBER),
                                        TL_COLUMN("log_root", "  checkpoint: root", TEXT),
                                        TL_COLUMN("state_root", "  state root", TEXT),
                                        TL_COLUMN("case", "case", TEXT),
                                        TL_COLUMN("debt_id", "debt", TEXT),
                                        TL_COLUMN("debtor", "debtor (commitment)", TEXT),
                                        TL_COLUMN("opened_by", "opened by", TEXT),
                                        TL_COLUMN("owner", "creditor now", TEXT),
                                        TL_COLUMN("holder", "in the hands of", TEXT),
                                        TL_COLUMN("debt_class", "debt class", TEXT),
                                        TL_COLUMN("product", "product", TEXT),
                                        TL_COLUMN("jurisdiction", "jurisdiction", TEXT),
                                        TL_COLUMN("currency", "currency (ISO 4217)", CURRENCY),
                                        TL_COLUMN("policy_name", "policy", TEXT),
                                        TL_COLUMN("policy", "  its hash", TEXT),
                                        TL_COLUMN("opened_on", "opened on", TEXT),
                                        TL_COLUMN("due_on", "oldest demand due on", TEXT),
                                        TL_COLUMN("charged_off_on", "charged off on", TEXT),
                                        TL_COLUMN("judged_on", "judgment of", TEXT),
                                        TL_COLUMN("waived_on", "no interest from", TEXT),
                                        TL_COLUMN("stage", "stage", TEXT),
                                        TL_COLUMN_END};
static const struct tl_column interest[] = {
    TL_COLUMN("from_on", "interest from", TEXT), TL_COLUMN("principal_minor", "on", MONEY),
    TL_COLUMN("rate_bp", "basis points a year", NUMBER),
    TL_COLUMN("daycount", "days counted", TEXT), TL_COLUMN_END};

static void interest_print(const struct tl_call *call, const struct tl_case_statement *statement)
{
    const struct tl_json *rows = tl_json_get(statement->head, "interest");

    if (tl_json_count(rows) == 0) {
        (void)puts("\nNo interest runs by agreement.");
        return;
    }
    for (size_t i = 0; i < tl_json_count(rows); i++) {
        struct tl_json *row = tl_json_keep(tl_json_at(rows, i));
        const struct tl_json *daycount = tl_json_get(statement->head, "daycount");

        if (daycount != NULL)
            tl_json_set(row, "daycount", tl_json_keep(daycount));
        tl_json_free(row);
    }
    (void)putchar('\n');
    tl_out_rows(&call->out, interest, rows);
}

static void print_document(const struct tl_call *call, const struct tl_case_statement *statement,
                           const struct tl_json *rows, const struct tl_json *others)
{
    (void)puts("ACCOUNT STATEMENT\n");
    tl_out_one(&call->out, head, statement->head);
    interest_print(call, statement);
    (void)puts("\nPOSTINGS, in the order of the ledger\n");
    tl_out_rows(&call->out, postings, rows);
    if (tl_json_count(others) > 0) {
        (void)puts("\nOTHER EVENTS\n");
        tl_out_rows(&call->out, events, others);
    }
    (void)putchar('\n');
    tl_grid_flow(
        "What is owed is the sum of the postings: the balance the members' agreed state holds, "
        "and the\ninterest that has run since.  Each line with a number is a leaf of the log under "
        "the checkpoint above:\ntally receipt get LEAF proves it.");
}

static enum tl_status print(const struct tl_call *call, const struct tl_case_statement *statement)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *others = tl_json_array();
    bool given = false;
    int32_t since = TL_DATE_MIN;
    enum tl_status status = tl_opt_date(&call->args, "since", &given, &since);

    if (!given)
        since = TL_DATE_MIN;
    tl_case_statement_rows(statement, since, rows);
    tl_case_statement_events(statement, since, others);
    if (status == TL_OK && call->out.format == TL_OUT_JSON) {
        struct tl_json *all = tl_json_keep(statement->head);

        tl_json_set(all, "postings", tl_json_keep(rows));
        tl_json_set(all, "events", tl_json_keep(others));
        tl_json_print(all, stdout);
        tl_json_free(all);
    } else if (status == TL_OK && call->out.format == TL_OUT_CSV) {
        tl_out_rows(&call->out, postings, rows);
    } else if (status == TL_OK) {
        print_document(call, statement, rows, others);
    }
    tl_json_free(rows);
    tl_json_free(others);
    return status;
}

static int run(struct tl_call *call)
{
    struct tl_case_statement statement;
    struct tl_id id;
    enum tl_status status = tl_cmd_case(call, &id);

    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_case_statement_make(&statement, &id, &call->args);
    if (status == TL_OK) {
        status = print(call, &statement);
        tl_case_statement_free(&statement);
    }
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_case_statement = {
    .name = "case statement",
    .usage = "CASE [--since DATE] [--ledger PATH] [--height N]",
    .summary = "print a case's account: every posting, with the balance",
    .more =
        "Parties, terms and interest; each posting with its day, leaf, author or rule and clause,\n"
        "what it moved in each bucket, and the balance after it; other events; the height and\n"
        "checkpoint all of it stands under.  The ledger is audited first, and the postings must\n"
        "add up to the balances of the agreed state.  --csv gives the postings alone.",
    .example = "tally case statement 4711 --map portfolio.yaml --since 2026-01-01 --csv",
    .options = options,
    .run = run};

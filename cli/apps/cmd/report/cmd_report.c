/* tally report. */
#include "bands.h"
#include "commands.h"

#include "tl/case_names.h"
#include "tl/months.h"
#include "tl/reports.h"

static const struct tl_opt options[] = {
    {"by", "WHAT",
     "aging: customer or invoice; productivity: actor (default), agency, strategy or segment; "
     "portfolio: see below"},
    TL_OPT_BANDS,
    {"since", "DATE", "the first day to count; roll-rates and cure: the start"},
    {"until", "DATE", "the last day to count; aging and delinquency: as of the end of this day"},
    {"within", "DAYS", "timers: due within this many days (default: 30)"},
    {"for", "SYSTEM", "payments: write the CSV file that quickbooks or xero imports"},
    {"currency", "CODE", "with --for: the file's currency, if the period has several"},
    {"part", "N", "with --for: which file, if the lines need several"},
    {"day-first", NULL, "with --for: write dates as 31/03/2026, not 03/31/2026"},
    {"book", "FILE", "the reporting database to read; see tally book (TALLY_BOOK)"},
    TL_PAST_OPTIONS,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"by", "check --by; see: tally report --help"},
    {"since", "check --since; see: tally report --help"},
    {"until", "check --until; see: tally report --help"},
    {"within", "check --within; see: tally report --help"},
    {"book", "check --book; see: tally report --help"},
    {"source", "leave out --ledger and --height; for a past day, use --until"},
    {"currency", "choose one with --currency"},
    {"part", "choose one with --part"},
    {"not_closed", "close it first with: tally month close YYYY-MM"},
    TL_HINT_BANDS,
    {"memory_mib", "leave out --memory, or add --height"},
    {NULL, NULL}};

static enum tl_status days_read(const struct tl_args *args, struct tl_report_request *request)
{
    const struct tl_day since = tl_opt_day(args, "since");
    const struct tl_day until = tl_opt_day(args, "until");
    int64_t within = 0;
    const enum tl_status status =
        tl_opt_between(args, "within", (struct tl_bounds){0, TL_REPORT_WITHIN_MAX}, 0, &within);

    request->has_within = tl_opt_given(args, "within");
    request->within = (uint32_t)within;
    request->has_since = since.given;
    request->since = since.days;
    request->has_until = until.given;
    request->until = until.days;
    return status;
}

static enum tl_status write_file(struct tl_call *call, enum tl_report_kind report,
                                 struct tl_why *why)
{
    struct tl_payments_file_request request = {.since = tl_opt_day(&call->args, "since"),
                                               .until = tl_opt_day(&call->args, "until"),
                                               .currency = tl_opt_value(&call->args, "currency"),
                                               .day_first = tl_opt_given(&call->args, "day-first")};
    uint8_t accounting;
    int64_t part = 0;
    enum tl_status status = TL_OK;

    if (report != TL_REPORT_PAYMENTS || call->out.format == TL_OUT_JSON)
        return tl_why_set(why, TL_ERR_USAGE,
                          "--for writes a CSV file, and only of the payments report");
    if (!tl_name_find(&tl_accounting_words, tl_bytes_str(tl_opt_value(&call->args, "for")),
                      &accounting))
        return tl_why_set(why, TL_ERR_USAGE, "--for takes quickbooks or xero");
    (void)tl_opt_given(&call->args, "book");
    if (tl_opt_given(&call->args, "part"))
        status = tl_opt_between(&call->args, "part", (struct tl_bounds){1, TL_PAYMENTS_PARTS_MAX},
                                0, &part);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    request.accounting = accounting;
    request.add_names = tl_case_names_add;
    request.part = (uint32_t)part;
    return status == TL_OK ? tl_payments_file(call->ws, &request, stdout, why) : status;
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_report_request request = {.book = tl_opt_given(&call->args, "book")};
    const char *by = tl_opt_value(&call->args, "by");
    enum tl_status status = tl_report_named(call->args.word[0], &request.report, why);

    if (status == TL_OK && by == NULL && tl_opt_given(&call->args, "for"))
        return write_file(call, request.report, why);
    if (status == TL_OK && by != NULL)
        status = tl_report_by_named(by, &request.by, why);
    if (status == TL_OK)
        status = days_read(&call->args, &request);
    if (status == TL_OK)
        status = tl_opt_bands(&call->args, &request.bands, why);
    if (status == TL_OK)
        status = tl_call_ledger_source(call, &request.source);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_report(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_report_commands[] = {
    {.name = "report",
     .usage = "NAME [--ledger PATH] [--height N] [--since DATE] [--until DATE]",
     .summary = "print a portfolio report, as of now or of any block",
     .more =
         "NAME is one of\n"
         "  aging            balances by days past due, also --by customer or invoice\n"
         "  delinquency      open debts in the bands of roll rates and credit reports\n"
         "  collected        money collected by month and by who received it\n"
         "  payments         each payment, return, refund, fee and write-off\n"
         "  roll-forward     from each month's opening balance to its closing aging\n"
         "  forecast         cash expected in 13 weeks; with dates, earlier forecasts\n"
         "  dso              days sales outstanding\n"
         "  roll-rates       how cases moved between the bands of delinquency\n"
         "  cure             past-due cases that became current or were paid\n"
         "  vintage          agency recoveries by placement month\n"
         "  agencies         activity, recoveries and violations of each agency\n"
         "  forgiven         settled, canceled and forgiven amounts, for Form 1099-C\n"
         "  promises         promises, settlements and plans: made, kept, broken\n"
         "  disputes         open disputes by age, and outcomes\n"
         "  violations       violations by rule and party\n"
         "  timers           what falls due soon, case by case\n"
         "  productivity     work done and money received, grouped with --by\n"
         "  portfolio        the Portfolio page: --by week (default), month, age, move,\n"
         "                   placement, agency, creditor, collector or strategy\n"
         "  collection-time  days from due date to payment\n"
         "  trial-balance    debits and credits by account and member\n"
         "  remittances      monthly amounts due, remitted and invoiced\n"
         "  held             policy steps that a compliance rule blocks\n"
         "  call-first       whom to call first, and why\n"
         "The last five take no dates, and aging and delinquency take no --since.\n\n"
         "Most reports read your own cases from your reporting database (tally book).  With\n"
         "--ledger, they read all cases of an export.  With --height, the command replays the "
         "whole\n"
         "ledger.  roll-rates and cure always do, so they need --ledger or a key with the audit "
         "right.  Without that\n"
         "right, trial-balance and remittances show only your own accounts and months.\n\n"
         "docs/reference/reports.md defines each figure.  --csv and --json give amounts in minor "
         "units and\n"
         "rates in basis points; payments and roll-forward have decimal amounts.",
     .example = "tally report aging --by customer --until 2026-03-31\n"
                "tally report payments --since 2026-03-01 --until 2026-03-31 --for xero\n"
                "tally report roll-rates --since 2026-03-01 --until 2026-03-31 --csv",
     .options = options,
     .hints = hints,
     .reads = true,
     TL_TAKES(1, 1, "the report's name"),
     .act = act},
    TL_CMD_END};

/* Reports, counted from a ledger at any height. */
#include "book/made.h"
#include "call/old_book.h"
#include "commands.h"
#include "report/report.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_opt options[] = {
    {"by", "WHAT", "productivity: actor (default), agency, strategy or segment"},
    {"since", "DATE", "from this day on; roll-rates and cure: the first of the two days"},
    {"until", "DATE", "up to this day; roll-rates and cure: the second of the two days"},
    {"within", "DAYS", "timers: that fall due in so many days (default: 30)"},
    {"book", "FILE", "the book that is read: see tally book (TALLY_BOOK)"},
    TL_PAST_OPTIONS,
    TL_OPT_END};

static const struct tl_report *const reports[] = {
    &tl_report_ageing,        &tl_report_roll_rates,
    &tl_report_cure,          &tl_report_vintage,
    &tl_report_promises,      &tl_report_disputes,
    &tl_report_violations,    &tl_report_timers,
    &tl_report_productivity,  &tl_report_collection_time,
    &tl_report_trial_balance, &tl_report_remittances,
    &tl_report_held};
#define REPORTS (sizeof reports / sizeof reports[0])

static const struct tl_report *report_named(const char *name)
{
    for (size_t i = 0; i < REPORTS; i++)
        if (strcmp(reports[i]->name, name) == 0)
            return reports[i];
    (void)tl_fail(TL_ERR_USAGE,
                  "ageing, roll-rates, cure, vintage, promises, disputes, violations, timers, "
                  "productivity, collection-time, trial-balance, remittances, held",
                  "there is no report '%s'", name);
    return NULL;
}

static enum tl_status options_read(struct tl_report_call *call, const struct tl_args *args)
{
    enum tl_status status =
        tl_opt_between(args, "within", (struct tl_bounds){0, 100000}, 30, &call->within_days);

    call->args = args;
    call->by = tl_opt_value(args, "by");
    if (status == TL_OK)
        status = tl_opt_date(args, "since", &call->has_since, &call->since);
    if (status == TL_OK)
        status = tl_opt_date(args, "until", &call->has_until, &call->until);
    return status;
}

/* Only the columns the rows have: a report may count by several things. */
static void print(const struct tl_call *call, const struct tl_report *report,
                  const struct tl_json *rows)
{
    const struct tl_column *column = report->columns;
    struct tl_column shown[32];
    size_t count = 0;

    for (; column->key != NULL; column++)
        if (tl_json_count(rows) == 0 || tl_json_get(tl_json_at(rows, 0), column->key) != NULL)
            shown[count++] = *column;
    shown[count] = *column;
    tl_out_rows(&call->out, shown, rows);
}

static void say_when(uint64_t height, int32_t closed_on)
{
    char date[11];

    tl_date_text(date, closed_on);
    tl_note("as of height %" PRIu64 ", days closed until %s", height, date);
}

/* ---- from the book ---- */

/* Accounts may be older than the cases: nobody says when they were so. */
static enum tl_status accounts_height(struct tl_casebook *book, uint64_t *height)
{
    int64_t found = tl_casebook_accounts(book);

    *height = (uint64_t)found;
    if (found >= 0)
        return TL_OK;
    (void)tl_fail(TL_ERR_PARTIAL, "see: tally totals", "the book has not all accounts");
    return TL_ERR_PARTIAL;
}

static enum tl_status ask(struct tl_call *call, const struct tl_report *report,
                          struct tl_report_call *asked, struct tl_casebook *book)
{
    uint64_t height = book->height;
    enum tl_status status = report->make == NULL ? TL_OK : accounts_height(book, &height);

    if (status == TL_OK)
        status = tl_report_ask(asked, report, &call->out, book);
    if (status == TL_OK)
        say_when(height, book->closed_on);
    return status;
}

/* A whole ledger as it was. */
static enum tl_status from_past(struct tl_call *call, const struct tl_report *report,
                                struct tl_report_call *asked)
{
    struct tl_casebook book;
    enum tl_status status = tl_book_made(&book, &call->args);

    if (status != TL_OK)
        return status;
    status = ask(call, report, asked, &book);
    tl_casebook_close(&book);
    return status;
}

/* The member's own cases now.  Who can keep no book may have the right to the whole ledger. */
static enum tl_status from_book(struct tl_call *call, const struct tl_report *report,
                                struct tl_report_call *asked)
{
    struct tl_own_book own;
    struct tl_why why = {0};
    enum tl_status status;
    bool kept;

    if (tl_opt_value(&call->args, "ledger") != NULL || tl_opt_value(&call->args, "height") != NULL)
        return from_past(call, report, asked);
    status = tl_own_book_try(&own, &call->args, &why);
    if (status != TL_OK)
        return status;
    kept = own.book.db != NULL;
    if (kept)
        status = ask(call, report, asked, &own.book);
    tl_own_book_close(&own);
    if (kept)
        return status;
    tl_note("there is no book, so the whole ledger is read: %s", why.text);
    return from_past(call, report, asked);
}

/* ---- from the ledger ---- */

/* A key that came after the genesis file shows by what it is told: of others too, or not. */
static enum tl_status sees_others(struct tl_client *client, bool *all)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    struct tl_account account;
    struct tl_exchange exchange = {TL_METHOD_TOTALS, NULL, NULL, &tl_pair_list_record, &list};
    struct tl_why why = {0};
    uint32_t place;
    enum tl_status status = tl_client_place(client, &place, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot ask for the members: %s", why.text);
    else
        status = tl_ask(client, "ask for the accounts", &exchange);
    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        status = tl_record_decode(&tl_account_record, &account, pair.value);
        if (status == TL_OK)
            *all = *all || account.member != place;
        else
            (void)tl_fail(status, "check that tally is as new as the node",
                          "cannot decode an account from the node");
    }
    return status;
}

static enum tl_status may_read_all(const struct tl_args *args, bool *all)
{
    struct tl_connection connection;
    struct tl_author author;
    enum tl_status status;

    *all = true;
    if (tl_opt_value(args, "ledger") != NULL || tl_opt_value(args, "height") != NULL)
        return TL_OK;
    status = tl_connect(&connection, args);
    if (status != TL_OK)
        return status;
    *all = false;
    if (tl_genesis_author(&connection.genesis.genesis, &connection.key.pub, &author))
        *all = (author.rights & TL_RIGHT_AUDIT) != 0;
    else
        status = sees_others(connection.client, all);
    tl_disconnect(&connection);
    return status;
}

/* What comes nearest for a key that is refused the whole ledger. */
static void say_instead(const struct tl_report *report)
{
    if (report == &tl_report_remittances)
        tl_note("  of your own cases, 'tally book recoveries' has what came in by month, and "
                "'tally report trial-balance' what you owe and are owed");
    else if (report->questions == NULL)
        tl_note("  of your own cases, 'tally report ageing' has the bands of today, and 'tally "
                "report vintage' what was recovered since placement");
}

static enum tl_status from_ledger(struct tl_call *call, const struct tl_report *report,
                                  struct tl_report_call *asked)
{
    struct tl_balances balances;
    enum tl_status status = tl_balances_read(&balances, &call->args);

    if (status == TL_ERR_DENIED)
        say_instead(report);
    if (status != TL_OK)
        return status;
    asked->balances = &balances;
    asked->rows = tl_json_array();
    status = report->make(asked);
    if (status == TL_OK) {
        print(call, report, asked->rows);
        say_when(balances.point.height, balances.point.closed_on);
    }
    tl_json_free(asked->rows);
    tl_balances_free(&balances);
    return status;
}

static enum tl_status from_where(struct tl_call *call, const struct tl_report *report,
                                 struct tl_report_call *asked)
{
    bool ledger = report->questions == NULL;
    enum tl_status status = TL_OK;

    if (!ledger && report->make != NULL)
        status = may_read_all(&call->args, &ledger);
    if (status != TL_OK)
        return status;
    return ledger ? from_ledger(call, report, asked) : from_book(call, report, asked);
}

static int run(struct tl_call *call)
{
    struct tl_report_call asked = {0};
    const struct tl_report *report;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the report's name");

    if (status == TL_OK)
        status = options_read(&asked, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    report = report_named(call->args.word[0]);
    if (report == NULL)
        return tl_status_exit(TL_ERR_USAGE);
    return tl_status_exit(from_where(call, report, &asked));
}

const struct tl_cmd tl_cmd_report = {
    .name = "report",
    .usage = "NAME [--ledger PATH] [--height N] [--since DATE] [--until DATE]",
    .summary = "count what a portfolio did, at any height of the ledger",
    .more =
        "NAME is one of\n"
        "  ageing           what is owed, by days past due\n"
        "  roll-rates       from which band into which cases moved between two days\n"
        "  cure             late cases of one day that are current or paid on another\n"
        "  vintage          what agencies recovered, by month of placement\n"
        "  promises         promises, settlements and plans: made, kept, broken\n"
        "  disputes         disputes open, by age, and how they were answered\n"
        "  violations       violations by rule and party\n"
        "  timers           what falls due in the next days, case by case\n"
        "  productivity     what was done and came in, --by actor, agency, strategy\n"
        "  collection-time  days from due to paid, weighted by amount\n"
        "  trial-balance    debits and credits of every account and member\n"
        "  remittances      months between agencies and owners: due, remitted, invoiced\n"
        "  held             what was due and is held back, and by what\n"
        "Reports read your book (tally book): your own cases, now.  With --ledger or --height a\n"
        "whole ledger is audited first; so it is, with a key that has the right audit, for\n"
        "roll-rates, cure, trial-balance and remittances.  Without that right trial-balance\n"
        "has your own accounts.\n\n"
        "docs/REPORTS.md says how each figure is made; amounts are minor units in --csv and\n"
        "--json, rates are basis points.",
    .example = "tally report ageing\n"
               "tally report roll-rates --since 2026-03-01 --until 2026-03-31 --csv",
    .options = options,
    .run = run};

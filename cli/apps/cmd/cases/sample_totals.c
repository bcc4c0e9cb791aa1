/* Adds up a sample's population by currency, and ties it to the trial balance.
 *
 * A case's balance is in the account receivable until it is charged off, and then in the account
 * memo.  The other cases are added up too, and not taken as the rest, so that the tie is a test. */
#include "sample.h"

#include "base/decimal.h"
#include "base/mem.h"
#include "replay/verified.h"
#include "report/balances.h"
#include "reporting/table.h"
#include "show/show.h"
#include "workspace/inside.h"

#define CURRENCIES 1000u /* ISO 4217 numbers have three digits */

/* Any number of the ledger's amounts fit. */
typedef _BitInt(128) wide;

struct sums {
    int64_t cases; /* of the population, like all that follows up to `tie` */
    bool placed;
    wide placed_minor;
    wide paid_minor;
    wide owed_minor;
    struct tie {
        wide population_minor;
        wide others_minor;
    } tie[2]; /* receivable, memo */
};

/* A number if programs can hold it, else its digits as text, as in the trial balance. */
static struct tl_json *amount(wide minor)
{
    const wide size = minor < 0 ? -minor : minor;
    char digits[1u + TL_DECIMAL_TEXT] = "-";

    if (size <= INT64_MAX)
        return tl_json_int((int64_t)minor);
    tl_decimal_whole(digits + (minor < 0), (uint64_t)(size >> 64), (uint64_t)size);
    return tl_json_str(digits);
}

static void add_case(struct sums *sums, const struct tl_case *c, const struct tl_sample_unit *unit,
                     int32_t closed_on)
{
    struct tie *tie = &sums->tie[c->charged_off ? 1 : 0];

    if (unit == NULL) {
        tie->others_minor += tl_case_balance(c);
        return;
    }
    tie->population_minor += tl_case_balance(c);
    sums->cases++;
    sums->placed = unit->placed;
    sums->placed_minor += unit->placed_minor;
    sums->paid_minor += c->paid_minor;
    sums->owed_minor += tl_case_owed(c, closed_on);
}

/* Adds one account's lines of the trial balance and its tie.  False: they differ. */
static bool add_tie(struct tl_sample *sample, const struct tl_balances *balances, uint32_t currency,
                    enum tl_account_no account, const struct tie *tie)
{
    const char *name = tl_name_of(&tl_account_names, (uint8_t)account);
    bool posted = false;
    wide balance = 0;
    wide difference;

    for (size_t i = 0; i < balances->accounts; i++) {
        const struct tl_account *line = &balances->account[i];
        const wide debit = (wide)line->debit_hi << 64 | line->debit_lo;
        const wide credit = (wide)line->credit_hi << 64 | line->credit_lo;
        char member[TL_BOOKS_NAME];

        if (line->currency != currency || line->account != account)
            continue;
        posted = true;
        balance += debit - credit;
        tl_json_add(
            sample->part[TL_SAMPLE_ACCOUNTS],
            TL_OBJECT(TL_INT("currency", currency), TL_STR("account", name),
                      TL_STR("member", tl_show_books(member, &balances->names, line->member)),
                      TL_TREE("debit_minor", amount(debit)),
                      TL_TREE("credit_minor", amount(credit)),
                      TL_TREE("balance_minor", amount(debit - credit))));
    }
    difference = tie->population_minor + tie->others_minor - balance;
    if (posted || account == TL_ACCOUNT_RECEIVABLE)
        tl_json_add(sample->part[TL_SAMPLE_TIES],
                    TL_OBJECT(TL_INT("currency", currency), TL_STR("account", name),
                              TL_TREE("population_minor", amount(tie->population_minor)),
                              TL_TREE("others_minor", amount(tie->others_minor)),
                              TL_TREE("trial_balance_minor", amount(balance)),
                              TL_TREE("difference_minor", amount(difference))));
    return difference == 0;
}

static void add_totals(struct tl_sample *sample, uint32_t currency, const struct sums *sums)
{
    const wide balance = sums->tie[0].population_minor + sums->tie[1].population_minor;

    tl_json_add(
        sample->part[TL_SAMPLE_TOTALS],
        TL_OBJECT(TL_INT("currency", currency), TL_INT("cases", sums->cases),
                  TL_TREE("placement_minor", sums->placed ? amount(sums->placed_minor) : NULL),
                  TL_TREE("paid_minor", amount(sums->paid_minor)),
                  TL_TREE("owed_minor", amount(sums->owed_minor)),
                  TL_TREE("unposted_minor", amount(sums->owed_minor - balance)),
                  TL_TREE("balance_minor", amount(balance))));
}

/* One reply holds the accounts of all but the largest consortium.  A replay gives any number. */
static enum tl_status read_accounts(struct tl_balances *balances, struct tl_workspace *ws,
                                    struct tl_why *why)
{
    struct tl_past_source past;
    enum tl_status status = tl_balances_ask(balances, ws->client, why);

    if (status != TL_OK || !balances->cut_off)
        return status;
    tl_balances_free(balances);
    status = tl_workspace_past(ws, &(struct tl_ledger_source){}, &past, why);
    return status == TL_OK ? tl_balances_read(balances, &past, why) : status;
}

enum tl_status tl_sample_totals(struct tl_sample *sample, struct tl_workspace *ws,
                                const struct tl_sample_unit *population, size_t count,
                                struct tl_why *why)
{
    struct tl_balances balances = {};
    struct tl_casebook *book;
    struct sums *sums;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    tl_json_set_day(sample->part[TL_SAMPLE_HEAD], "closed_on", book->closed_on);
    sums = tl_mem_new(CURRENCIES, sizeof *sums);
    TL_EACH_ROW (row, book->db, "SELECT record, case_id FROM case_now WHERE party <> 0", NULL, 0) {
        struct tl_case c;

        if (tl_case_decode(&c, row->cell[0].bytes) != TL_OK || c.currency >= CURRENCIES) {
            tl_book_damaged(book, "case", row->cell[1].bytes);
            break;
        }
        add_case(&sums[c.currency], &c, TL_FIND(population, count, tl_id_order, &c.id),
                 book->closed_on);
    }
    status = tl_casebook_status(book, why);
    if (status == TL_OK)
        status = read_accounts(&balances, ws, why);
    for (uint32_t currency = 0; status == TL_OK && currency < CURRENCIES; currency++) {
        const struct sums *of = &sums[currency];

        if (of->cases == 0)
            continue;
        add_totals(sample, currency, of);
        /* The audit has proven that the ledger's own cases tie, so the fault is in their copy. */
        if (!add_tie(sample, &balances, currency, TL_ACCOUNT_RECEIVABLE, &of->tie[0]) ||
            !add_tie(sample, &balances, currency, TL_ACCOUNT_MEMO, &of->tie[1]))
            status = tl_why_field(why, TL_ERR_CORRUPT, "cache",
                                  "the reporting database in '%s' was changed: its cases do not "
                                  "add up to the ledger's trial balance",
                                  tl_verified_folder(ws->config.ledger));
    }
    tl_balances_free(&balances);
    tl_mem_free(sums);
    return status;
}

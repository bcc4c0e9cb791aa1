/* camt.052, .053 and .054 (ISO 20022): statements, their balances and their summaries.
 * All versions are read by local names. */
#include "private.h"

#include "base/money_text.h"

#include <inttypes.h>

enum side { ALL, CREDITS, DEBITS, SIDES };

struct figures {
    int64_t count[SIDES];
    int64_t sum_minor[SIDES];
};

/* Of the statement that is being read. */
struct camt {
    struct tl_bank_reading *r;
    bool inside;
    bool opens_booked; /* its opening balance is an OPBD, which outranks a PRCD */
    size_t line;
    size_t summary_line;
    const char *stated_count[SIDES];
    const char *stated_sum[SIDES];
    struct figures booked;
    struct figures listed; /* with the entries that are not booked */
};

static bool is_statement(const char *name)
{
    return tl_bank_among(name, "Stmt|Rpt|Ntfctn");
}

static bool on_open(void *context, const char *name)
{
    struct camt *c = context;

    if (c->inside)
        return true;
    if (strcmp(name, "Ntry") == 0)
        tl_bank_refuse(c->r, "an entry stands outside any statement");
    if (is_statement(name)) {
        *c = (struct camt){.r = c->r, .inside = true, .line = c->r->at};
        (void)tl_bank_statement_open(c->r);
    }
    return false;
}

static void account_read(struct tl_bank_reading *r, const struct tl_element *account)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(r);
    const char *code = tl_element_text(account, "Ccy");

    statement->account = tl_bank_account(
        r, tl_bytes_str(tl_element_text(account, "Id/IBAN|Id/Othr/Id|Id/BBAN|Id/PrtryAcct/Id")));
    if (code[strspn(code, "X")] != '\0') /* the code for several currencies is all X */
        statement->currency = tl_bank_currency(r, tl_bytes_str(code));
}

static void balance_read(struct camt *c, const struct tl_element *balance)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(c->r);
    const char *type = tl_element_text(balance, "Tp/CdOrPrtry/Cd|Tp/Cd|Tp/CdOrPrtry/Prtry");
    uint32_t currency;
    int64_t amount;

    if (!tl_bank_among(type, "OPBD|PRCD|CLBD"))
        return;
    amount = tl_camt_amount(c->r, balance, &currency);
    if (statement->currency == 0)
        statement->currency = currency;
    if (currency != statement->currency) {
        tl_bank_hold(c->r, "a balance is not in the account's currency");
    } else if (type[0] == 'C') {
        statement->has_closing = true;
        statement->closing_minor = amount;
    } else if (!statement->has_opening || (type[0] == 'O' && !c->opens_booked)) {
        statement->has_opening = true;
        statement->opening_minor = amount;
        c->opens_booked = type[0] == 'O';
    }
}

static void summary_read(struct camt *c, const struct tl_element *summary)
{
    static const char *const names[SIDES] = {"TtlNtries", "TtlCdtNtries", "TtlDbtNtries"};

    c->summary_line = summary->line;
    for (size_t side = 0; side < SIDES; side++) {
        const struct tl_element *total = tl_element_at(summary, names[side]);

        c->stated_count[side] = tl_element_keep(c->r, total, "NbOfNtries");
        c->stated_sum[side] = tl_element_keep(c->r, total, "Sum");
    }
}

static void figures_add(struct camt *c, struct figures *figures, enum side side, int64_t amount)
{
    figures->count[ALL]++;
    figures->count[side]++;
    tl_bank_sum(c->r, &figures->sum_minor[ALL], tl_bank_abs(amount));
    tl_bank_sum(c->r, &figures->sum_minor[side], tl_bank_abs(amount));
}

static void entry_read(struct camt *c, const struct tl_element *entry)
{
    const char *status = tl_element_text(entry, "Sts/Cd|Sts/Prtry|Sts");
    const enum side side =
        strcmp(tl_element_text(entry, "CdtDbtInd"), "DBIT") == 0 ? DEBITS : CREDITS;
    struct tl_bank_line line = tl_bank_line_blank(c->r);

    line.amount_minor = tl_camt_amount(c->r, entry, &line.currency);
    figures_add(c, &c->listed, side, line.amount_minor);
    if (strcmp(status, "BOOK") == 0) {
        figures_add(c, &c->booked, side, line.amount_minor);
        tl_camt_entry(c->r, entry, line);
        return;
    }
    tl_bank_not_booked(c->r, line.currency);
    if (!tl_bank_among(status, "PDNG|INFO|FUTR"))
        tl_bank_hold(c->r, "an entry has the unknown status \"%s\" and is left out",
                     tl_bank_quoted(c->r, tl_bytes_str(status)));
}

static void on_whole(void *context, const struct tl_element *element)
{
    struct camt *c = context;
    struct tl_bank_statement *statement = tl_bank_statement_last(c->r);

    if (strcmp(element->name, "Ntry") == 0) {
        entry_read(c, element);
    } else if (strcmp(element->name, "Acct") == 0) {
        account_read(c->r, element);
    } else if (strcmp(element->name, "Bal") == 0) {
        balance_read(c, element);
    } else if (strcmp(element->name, "TxsSummry") == 0) {
        summary_read(c, element);
    } else if (strcmp(element->name, "FrToDt") == 0) {
        statement->from_on = tl_element_day(element, "FrDtTm");
        statement->to_on = tl_element_day(element, "ToDtTm");
    }
}

/* Banks differ on whether a summary includes pending entries. */
static void summary_check(struct camt *c, enum side side)
{
    static const char *const words[SIDES] = {"entries", "credits", "debits"};
    struct tl_bank_reading *r = c->r;
    const uint32_t currency = tl_bank_statement_last(r)->currency;
    char text[2][TL_MONEY_TEXT];

    if (c->stated_count[side][0] != '\0') {
        const int64_t count = tl_bank_number(tl_bytes_str(c->stated_count[side]));
        const bool agrees = count == c->booked.count[side] || count == c->listed.count[side];

        tl_bank_checked(&r->file->controls, agrees);
        if (!agrees)
            tl_bank_hold(r, "the summary counts %s %s, but there are %" PRId64,
                         tl_bank_quoted(r, tl_bytes_str(c->stated_count[side])), words[side],
                         c->booked.count[side]);
    }
    if (c->stated_sum[side][0] != '\0' && currency != 0) {
        const int64_t sum = tl_bank_amount(r, tl_bytes_str(c->stated_sum[side]), '.', currency);
        const bool agrees = sum == c->booked.sum_minor[side] || sum == c->listed.sum_minor[side];

        tl_bank_checked(&r->file->controls, agrees);
        if (!agrees)
            tl_bank_hold(
                r, "the summary has %s of %s, but they add up to %s", words[side],
                tl_money_text(text[0], sum, currency, TL_MONEY_FULL),
                tl_money_text(text[1], c->booked.sum_minor[side], currency, TL_MONEY_GROUPED));
    }
}

static void on_close(void *context, const char *name)
{
    struct camt *c = context;

    if (!c->inside || !is_statement(name))
        return;
    c->inside = false;
    c->r->at = c->line;
    tl_bank_statement_close(c->r);
    c->r->at = c->summary_line;
    for (enum side side = ALL; side < SIDES && c->summary_line > 0; side++)
        summary_check(c, side);
}

void tl_camt_read(struct tl_bank_reading *r, struct tl_text *text)
{
    struct camt c = {.r = r};

    tl_elements_read(r, text, &(struct tl_element_sink){on_open, on_whole, on_close, &c});
}

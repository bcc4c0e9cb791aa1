/* Collects statements, lines and totals, and the reasons to refuse or hold a file. */
#include "reading.h"

#include "base/mem.h"
#include "base/money_text.h"

#include <stdarg.h>

void tl_bank_refuse(struct tl_bank_reading *r, const char *format, ...)
{
    char text[TL_WHY_MAX];
    va_list args;

    if (r->status != TL_OK)
        return;
    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    r->status = r->at > 0 ? tl_why_set(r->why, TL_ERR_ENCODING, "line %zu: %s", r->at, text)
                          : tl_why_set(r->why, TL_ERR_ENCODING, "%s", text);
}

void tl_bank_ask(struct tl_bank_reading *r, const char *field, const char *question)
{
    if (r->status == TL_OK)
        r->status = tl_why_field(r->why, TL_ERR_USAGE, field, "%s", question);
}

void tl_bank_limit(struct tl_bank_reading *r, size_t count, size_t max, const char *what)
{
    if (count > max && r->status == TL_OK)
        r->status = tl_why_set(
            r->why, TL_ERR_LIMIT,
            "it has more than %zu %s, the limit for a bank's file; download a shorter period", max,
            what);
}

bool tl_bank_text_fits(struct tl_bank_reading *r, size_t len)
{
    if (len > TL_BANK_TEXT_MAX && r->status == TL_OK)
        r->status = tl_why_set(r->why, TL_ERR_LIMIT,
                               "line %zu: a field or an entry's text has more than %u MiB, the "
                               "limit for a bank's file; download the file again, or without the "
                               "remittance details",
                               r->at > 0 ? r->at : 1u, TL_BANK_TEXT_MAX >> 20);
    return len <= TL_BANK_TEXT_MAX;
}

/* A person who accepts the file should know of more than its first fault. */
void tl_bank_hold(struct tl_bank_reading *r, const char *format, ...)
{
    static const char more[] = "; and more";
    char *held = r->file->held;
    const size_t len = strlen(held);
    const size_t room = sizeof r->file->held - len;
    char text[TL_WHY_MAX / 2u];
    va_list args;

    if (strstr(held, more) != NULL)
        return;
    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    if (strlen(text) + 32u + sizeof more > room)
        TL_FORMAT_INTO(held + len, room, "%s", more);
    else
        TL_FORMAT_INTO(held + len, room, "%sline %zu: %s", len > 0 ? "; " : "", r->at, text);
}

void tl_bank_sum(struct tl_bank_reading *r, int64_t *sum, int64_t amount)
{
    if (tl_bank_abs(*sum + amount) > TL_BANK_SUM_MAX)
        tl_bank_refuse(r, "the amounts add up to more than can be counted");
    else
        *sum += amount;
}

void tl_bank_checked(enum tl_bank_check *check, bool agrees)
{
    if (*check != TL_CHECK_DIFFERS)
        *check = agrees ? TL_CHECK_AGREES : TL_CHECK_DIFFERS;
}

void tl_bank_balance_check(struct tl_bank_reading *r, int64_t stated, int64_t computed)
{
    const uint32_t currency = tl_bank_statement_last(r)->currency;
    char text[3][TL_MONEY_TEXT];

    tl_bank_checked(&r->file->balances, stated == computed);
    if (stated != computed)
        tl_bank_hold(r, "the balance is %s, but the entries lead to %s, a difference of %s",
                     tl_money_text(text[0], stated, currency, TL_MONEY_FULL),
                     tl_money_text(text[1], computed, currency, TL_MONEY_GROUPED),
                     tl_money_text(text[2], stated - computed, currency, TL_MONEY_GROUPED));
}

/* Only known currencies get here, so the search is short. */
static struct tl_bank_total *total_of(struct tl_bank_reading *r, uint32_t currency)
{
    struct tl_bank_file *file = r->file;

    for (size_t i = 0; i < file->totals; i++)
        if (file->total[i].currency == currency)
            return &file->total[i];
    file->total = tl_mem_grow(file->total, &r->total_cap, file->totals + 1u, sizeof *file->total);
    file->total[file->totals] = (struct tl_bank_total){.currency = currency};
    return &file->total[file->totals++];
}

struct tl_bank_statement *tl_bank_statement_open(struct tl_bank_reading *r)
{
    struct tl_bank_file *file = r->file;

    tl_bank_limit(r, file->statements + 1u, TL_BANK_LINES_MAX, "statements");
    TL_APPEND(
        file->statement, file->statements, r->statement_cap,
        (struct tl_bank_statement){.account = "", .from_on = TL_DATE_NONE, .to_on = TL_DATE_NONE});
    r->sum_minor = 0;
    return tl_bank_statement_last(r);
}

struct tl_bank_statement *tl_bank_statement_last(const struct tl_bank_reading *r)
{
    return &r->file->statement[r->file->statements - 1u];
}

static void period_settle(struct tl_bank_file *file, struct tl_bank_statement *statement)
{
    int32_t first = TL_DATE_NONE;
    int32_t last = TL_DATE_NONE;

    for (size_t i = file->lines; i > 0 && file->line[i - 1u].statement == file->statements - 1u;
         i--) {
        const int32_t day = file->line[i - 1u].booked_on;

        first = first == TL_DATE_NONE || day < first ? day : first;
        last = day > last ? day : last;
    }
    if (statement->to_on == TL_DATE_NONE)
        statement->to_on = last != TL_DATE_NONE ? last : statement->from_on;
    if (statement->from_on == TL_DATE_NONE)
        statement->from_on = first != TL_DATE_NONE ? first : statement->to_on;
    if (statement->to_on < statement->from_on)
        statement->to_on = last > statement->from_on ? last : statement->from_on;
}

void tl_bank_statement_close(struct tl_bank_reading *r)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(r);

    if (statement->currency != 0)
        (void)total_of(r, statement->currency);
    /* A table's balances may follow from its rows, and so prove nothing here. */
    if (statement->has_opening && statement->has_closing && r->file->format != TL_BANK_TABLE)
        tl_bank_balance_check(r, statement->closing_minor, statement->opening_minor + r->sum_minor);
    period_settle(r->file, statement);
}

struct tl_bank_line tl_bank_line_blank(const struct tl_bank_reading *r)
{
    return (struct tl_bank_line){.statement = r->file->statements - 1u,
                                 .line = r->at,
                                 .currency = tl_bank_statement_last(r)->currency,
                                 .booked_on = TL_DATE_NONE,
                                 .value_on = TL_DATE_NONE,
                                 .bank_ref = "",
                                 .our_ref = "",
                                 .batch_ref = "",
                                 .trace = "",
                                 .reference = "",
                                 .payer = "",
                                 .payer_account = "",
                                 .check = "",
                                 .text = "",
                                 .plain_text = "",
                                 .code = "",
                                 .corrected = "",
                                 .stated = "",
                                 .doubt = ""};
}

static const char *unless_filler(struct tl_bank_reading *r, const char *ref)
{
    const char *words = tl_bank_fold(&r->folded, tl_bytes_str(ref));

    if (words[strspn(words, "0 ")] == '\0' ||
        tl_bank_among(words,
                      "nonref|noref|no ref|non ref|notprovided|not provided|notavailable|n a|na|"
                      "none|null|unknown|eref|kref|marf|pref|nichtangegeben"))
        return "";
    return ref;
}

/* A small number, or the entry's own position, is another in the next download.  A spreadsheet
 * that wrote 1.23457E+17 has lost the reference. */
static const char *unless_unstable(const struct tl_bank_reading *r, const char *ref)
{
    const int64_t number = tl_bank_number(tl_trimmed(tl_bytes_str(ref), "0", ""));

    if (number >= 0 && (number < 10000 || (uint64_t)number == r->entries))
        return "";
    return strstr(ref, "E+") != NULL && ref[strspn(ref, "0123456789.,E+")] == '\0' ? "" : ref;
}

static void fillers_drop(struct tl_bank_reading *r, struct tl_bank_line *line)
{
    line->bank_ref = unless_unstable(r, unless_filler(r, line->bank_ref));
    line->our_ref = unless_filler(r, line->our_ref);
    line->batch_ref = unless_filler(r, line->batch_ref);
    line->reference = unless_filler(r, line->reference);
    line->check = unless_filler(r, line->check);
    line->payer = unless_filler(r, line->payer);
    line->payer_account = unless_filler(r, line->payer_account);
}

static void entry_count(struct tl_bank_reading *r, const struct tl_bank_line *line)
{
    struct tl_bank_statement *statement = tl_bank_statement_last(r);
    struct tl_bank_total *total = total_of(r, line->currency);
    const int64_t minor = line->detail == 0 ? line->amount_minor : line->entry_minor;

    r->entries++;
    total->booked++;
    tl_bank_sum(r, minor > 0 ? &total->credits_minor : &total->debits_minor, tl_bank_abs(minor));
    if (statement->currency == 0)
        statement->currency = line->currency;
    if (statement->currency == line->currency)
        tl_bank_sum(r, &r->sum_minor, minor);
    else
        tl_bank_hold(r, "an entry is in %s, but the account is in %s",
                     tl_currency_numbered(line->currency)->code,
                     tl_currency_numbered(statement->currency)->code);
}

void tl_bank_line_add(struct tl_bank_reading *r, struct tl_bank_line line)
{
    struct tl_bank_file *file = r->file;

    tl_bank_limit(r, file->lines + 1u, TL_BANK_LINES_MAX, "entries and details");
    if (line.booked_on == TL_DATE_NONE)
        tl_bank_refuse(r, "the entry has no booking date that can be read");
    if (r->status != TL_OK)
        return;
    if (line.detail == 0 && line.entry_minor == 0)
        line.entry_minor = line.amount_minor;
    if (line.amount_minor > 0 && line.fee_minor > line.amount_minor && line.doubt[0] == '\0')
        line.doubt = "its fee is more than half of it";
    if (line.detail <= 1 && line.kind != TL_LINE_REJECTED)
        entry_count(r, &line);
    if (line.original_minor == tl_bank_abs(line.amount_minor) && line.kind != TL_LINE_REJECTED)
        line.original_minor = 0;
    fillers_drop(r, &line);
    TL_APPEND(file->line, file->lines, r->line_cap, line);
}

void tl_bank_failed_add(struct tl_bank_reading *r, struct tl_bank_line line)
{
    struct tl_bank_file *file = r->file;

    if (line.booked_on == TL_DATE_NONE || line.amount_minor <= 0)
        return;
    fillers_drop(r, &line);
    TL_APPEND(file->failed, file->failures, r->failed_cap, line);
}

void tl_bank_advice_keep(struct tl_bank_reading *r, struct tl_bank_line advice)
{
    struct tl_bank_file *file = r->file;

    advice.kind = TL_LINE_MONEY;
    tl_bank_limit(r, file->advices + 1u, TL_BANK_LINES_MAX, "payments");
    fillers_drop(r, &advice);
    if (r->status == TL_OK)
        TL_APPEND(file->advice, file->advices, r->advice_cap, advice);
}

void tl_bank_not_booked(struct tl_bank_reading *r, uint32_t currency)
{
    if (r->status == TL_OK)
        total_of(r, currency)->not_booked++;
}

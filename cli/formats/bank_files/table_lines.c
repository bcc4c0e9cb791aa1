/* Reads a bank's table step by step, and writes a statement for each account and currency. */
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"

/* ---- one line ---- */

static bool is_text(const struct tl_bank_table *t, const struct tl_bank_row *row, size_t column)
{
    const enum tl_bank_role role = t->role[column];
    const char *cell = row->cell[column];
    const char *words = tl_bank_cell_words(t, cell);

    if (words[0] == '\0' || tl_bank_side_word(words) != 0 || strcmp(words, "check") == 0)
        return false;
    if (role == TL_BANK_TEXT || role == TL_BANK_REFERENCE)
        return strcmp(cell, tl_bank_cell_of(t, row, TL_BANK_BALANCE)) != 0;
    if (role == TL_BANK_UNKNOWN ||
        (role >= TL_BANK_PARTY && role <= TL_BANK_RECEIVER && column != t->of[role]))
        return !tl_bank_is_amount(cell) && !tl_bank_is_day(cell) &&
               tl_currency_find(tl_bytes_str(cell)) == NULL;
    return false;
}

/* A cell is judged alone, so that an entry has the same text in every download. */
static const char *text_of(struct tl_bank_table *t, const struct tl_bank_entry *entry,
                           bool with_status)
{
    const char *text;

    for (const struct tl_bank_row *row = entry->row; row <= entry->row + entry->more_rows; row++)
        for (size_t c = 0; c < row->count; c++)
            if (is_text(t, row, c) && (with_status || !tl_bank_is_status(t, c)))
                tl_bank_join(t->r, row->cell[c]);
    text = tl_bank_joined(t->r);
    for (size_t c = entry->row->count; c > 0 && text[0] == '\0'; c--)
        if ((t->role[c - 1u] == TL_BANK_TEXT || t->role[c - 1u] == TL_BANK_TYPE) &&
            !tl_bank_is_amount(entry->row->cell[c - 1u]))
            text = entry->row->cell[c - 1u];
    return text;
}

static const char *party_of(const struct tl_bank_table *t, const struct tl_bank_entry *entry)
{
    const char *party = tl_bank_cell_of(t, entry->row, TL_BANK_PARTY);
    const enum tl_bank_role own = entry->amount_minor < 0 ? TL_BANK_RECEIVER : TL_BANK_SENDER;
    const enum tl_bank_role other = entry->amount_minor < 0 ? TL_BANK_SENDER : TL_BANK_RECEIVER;

    return party[0] != '\0'
               ? party
               : tl_bank_cell_of(t, entry->row, t->of[own] != TL_NO_COLUMN ? own : other);
}

/* Chase numbers these in its column for checks. */
static bool is_deposit_slip(const struct tl_bank_row *row)
{
    for (size_t c = 0; c < row->count; c++)
        if (strcmp(row->cell[c], "DSLIP") == 0)
            return true;
    return false;
}

static struct tl_bank_line line_of(struct tl_bank_table *t, const struct tl_bank_entry *entry)
{
    const struct tl_bank_row *row = entry->row;
    const char *original = tl_bank_cell_of(t, row, TL_BANK_ORIGINAL);
    const char *type = tl_bank_cell_of(t, row, TL_BANK_TYPE);
    struct tl_bank_line line;

    t->r->at = row->line;
    line = tl_bank_line_blank(t->r);
    line.booked_on = entry->booked_on;
    line.value_on = entry->value_on;
    line.amount_minor = entry->amount_minor;
    /* The running balance may have turned the row into money out since. */
    line.fee_minor =
        entry->amount_minor < 0 && entry->fee_minor > -entry->amount_minor ? 0 : entry->fee_minor;
    line.entry_minor = entry->known_by_gross ? tl_bank_line_gross(&line) : line.amount_minor;
    if (line.amount_minor < 0 && line.fee_minor != 0)
        line.original_minor = -tl_bank_line_gross(&line);
    else if (tl_bank_is_amount(original))
        line.original_minor = tl_bank_abs(tl_bank_cell_amount(t, original, line.currency));
    line.bank_ref = tl_bank_cell_of(t, row, TL_BANK_BANK_REF);
    line.our_ref = tl_bank_cell_of(t, row, TL_BANK_OUR_REF);
    line.batch_ref = tl_bank_cell_of(t, row, TL_BANK_BATCH_REF);
    if (t->of[TL_BANK_REFERENCE] < row->count && is_text(t, row, t->of[TL_BANK_REFERENCE]))
        line.reference = tl_bank_cell_of(t, row, TL_BANK_REFERENCE);
    if (!is_deposit_slip(row))
        line.check = tl_bank_cell_of(t, row, TL_BANK_CHECK);
    line.payer = party_of(t, entry);
    line.payer_account =
        tl_bank_account(t->r, tl_bytes_str(tl_bank_cell_of(t, row, TL_BANK_PARTY_ACCOUNT)));
    line.text = text_of(t, entry, true);
    if (entry->standing == TL_ROW_FAILED)
        line.plain_text = text_of(t, entry, false);
    line.has_balance = entry->has_balance;
    line.balance_minor = entry->balance_minor;
    line.doubt = entry->doubt;
    line.standing = entry->standing;
    line.refunded_minor = entry->refunded_minor;
    line.code = tl_bank_cell_of(t, row, TL_BANK_RETURN_CODE);
    if (strpbrk(line.code, "123456789") != NULL || strlen(line.code) > 4)
        line.kind = TL_LINE_RETURN;
    if (line.kind != TL_LINE_RETURN || strlen(line.code) > 4)
        line.code = "";
    tl_bank_meaning(t->r, &line, type);
    tl_bank_marks_heed(t, row, &line);
    return line;
}

/* ---- statements ---- */

static const char *account_of(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const char *cell = tl_bank_cell_of(t, row, TL_BANK_ACCOUNT);

    return cell[0] != '\0' ? tl_bank_account(t->r, tl_bytes_str(cell)) : t->account;
}

/* Within a group the booked entries come first, in the order of the file. */
TL_ORDER(by_group, struct tl_bank_entry, TL_ASC(group), TL_ASC(pending),
         TL_COMPARE_PLACES(a->row, b->row));

static size_t groups_form(struct tl_bank_table *t)
{
    struct tl_text_index index = {0};
    size_t groups = 0;

    for (size_t i = 0; i < t->entries; i++) {
        struct tl_bank_entry *entry = &t->entry[i];
        size_t *group =
            tl_index_at(&index, tl_digest_of(account_of(t, entry->row),
                                             tl_currency_numbered(entry->currency)->code));

        *group = *group != 0 ? *group : ++groups;
        entry->group = *group;
    }
    tl_index_free(&index);
    TL_SORT(t->entry, t->entries, by_group);
    return groups;
}

static bool figure_read(struct tl_bank_table *t, enum tl_bank_figure figure, int64_t *amount)
{
    const uint32_t currency = tl_bank_statement_last(t->r)->currency;

    if (t->stated[figure].text == NULL || currency == 0)
        return false;
    t->r->at = t->stated[figure].line;
    *amount = tl_bank_cell_amount(t, t->stated[figure].text, currency);
    return true;
}

static void total_check(struct tl_bank_table *t, enum tl_bank_figure figure, int64_t found)
{
    const uint32_t currency = tl_bank_statement_last(t->r)->currency;
    char text[2][TL_MONEY_TEXT];
    int64_t stated;

    if (!figure_read(t, figure, &stated))
        return;
    tl_bank_checked(&t->r->file->controls, tl_bank_abs(stated) == found);
    if (tl_bank_abs(stated) != found)
        tl_bank_hold(t->r, "the file states %s of %s, but they add up to %s",
                     figure == TL_BANK_CREDITS ? "credits" : "debits",
                     tl_money_text(text[0], tl_bank_abs(stated), currency, TL_MONEY_FULL),
                     tl_money_text(text[1], found, currency, TL_MONEY_GROUPED));
}

static void statement_write(struct tl_bank_table *t, struct tl_bank_entry *entry, size_t count)
{
    struct tl_bank_reading *r = t->r;
    struct tl_bank_statement *statement = tl_bank_statement_open(r);
    size_t booked = 0;

    statement->account = count > 0 ? account_of(t, entry->row) : t->account;
    statement->currency = count > 0 ? entry->currency : t->currency;
    statement->has_opening = figure_read(t, TL_BANK_OPENING, &statement->opening_minor);
    statement->has_closing = figure_read(t, TL_BANK_CLOSING, &statement->closing_minor);
    while (booked < count && !entry[booked].pending)
        booked++;
    tl_bank_order_settle(t, entry, booked);
    for (size_t i = 0; i < count && r->status == TL_OK; i++) {
        if (entry[i].pending)
            tl_bank_not_booked(r, entry[i].currency);
        else
            tl_bank_line_add(r, line_of(t, &entry[i]));
        if (entry[i].standing == TL_ROW_FAILED)
            tl_bank_failed_add(r, line_of(t, &entry[i]));
    }
    tl_bank_statement_close(r);
}

/* A sign that stayed open in a file that has lost its signs is unproven whatever the balances say.
 */
static void proof_check(struct tl_bank_table *t)
{
    struct tl_bank_reading *r = t->r;

    for (size_t i = 0; i < t->entries && (t->signs_lost || t->unproven != NULL); i++)
        if (t->entry[i].sign_open && !t->entry[i].pending && r->file->balances == TL_CHECK_AGREES &&
            (t->stated[TL_BANK_OPENING].text == NULL || t->stated[TL_BANK_CLOSING].text == NULL)) {
            r->at = t->entry[i].row->line;
            tl_bank_hold(
                r, "nothing tells whether the row is money in or out; it is read as money in");
        }
    /* Only a receipt is worth the question: purchases abroad often name the shop's currency. */
    for (const struct tl_bank_entry *e = t->entry; e < t->entry + t->entries; e++) {
        const char *doubt =
            e->amount_minor > 0 && !e->pending ? tl_bank_currency_doubt(t, e) : NULL;

        if (doubt == NULL)
            continue;
        r->at = e->row->line;
        tl_bank_hold(r, "%s", doubt);
        break;
    }
    r->at = t->header != NULL ? t->header->line : t->row->line;
    if (t->unproven != NULL && t->entries > 0 && r->file->balances != TL_CHECK_AGREES)
        tl_bank_hold(r, "%s", t->unproven);
}

static void statements_write(struct tl_bank_table *t)
{
    const struct tl_bank_file *file = t->r->file;
    size_t at = 0;

    if (groups_form(t) > 1) /* the titles do not say which one they mean */
        (void)memset(t->stated, 0, sizeof t->stated);
    do {
        size_t count = 0;

        while (at + count < t->entries && t->entry[at + count].group == t->entry[at].group)
            count++;
        statement_write(t, t->entry + at, count);
        at += count;
    } while (at < t->entries && t->r->status == TL_OK);
    if (file->totals == 1) {
        total_check(t, TL_BANK_CREDITS, file->total->credits_minor);
        total_check(t, TL_BANK_DEBITS, file->total->debits_minor);
    }
    proof_check(t);
}

/* Under the heading "Amount (EUR)", a column Currency may name what the payer sent.  Or the heading
 * may be wrong, and nothing in the file tells which. */
static void currencies_check(struct tl_bank_table *t)
{
    for (size_t i = 0; i < t->entries && t->header != NULL && t->r->status == TL_OK; i++) {
        const struct tl_bank_entry *entry = &t->entry[i];

        t->r->at = entry->row->line;
        for (enum tl_bank_role role = TL_BANK_AMOUNT; role <= TL_BANK_CREDIT; role++) {
            const struct tl_bytes heading = tl_bytes_str(tl_bank_cell_of(t, t->header, role));
            const struct tl_currency *named = tl_heading_currency(heading);

            if (named != NULL && named->number != entry->currency &&
                strpbrk(tl_bank_cell_of(t, entry->row, role), "123456789") != NULL)
                tl_bank_refuse(t->r,
                               "the row is in %s, but its amount has the heading \"%s\"; correct "
                               "the heading, or remove what names the other currency",
                               tl_currency_numbered(entry->currency)->code,
                               tl_bank_quoted(t->r, heading));
        }
    }
}

void tl_bank_table_read(struct tl_bank_reading *r, const char *path)
{
    static void (*const steps[])(struct tl_bank_table *) = {
        tl_bank_columns_find,     tl_bank_extras_find, tl_bank_marks_find,   tl_bank_rows_sort,
        tl_bank_values_read,      currencies_check,    tl_bank_signs_settle, tl_bank_fees_read,
        tl_bank_standings_settle, statements_write};
    struct tl_bank_table t = {.r = r, .account = ""};
    bool is_advice;

    tl_bank_cells_load(&t, path);
    is_advice = r->status == TL_OK && tl_advice_table_read(&t);
    for (size_t i = 0; i < TL_COUNT(steps) && r->status == TL_OK && !is_advice; i++)
        steps[i](&t);
    r->file->reads_as_advice = r->file->reads_as_advice && !is_advice && !r->file->of_processor &&
                               t.of[TL_BANK_BALANCE] == TL_NO_COLUMN;
    tl_marks_free(&t.marks);
    tl_mem_free(t.entry);
    tl_mem_free(t.row);
    tl_texts_free(t.texts);
}

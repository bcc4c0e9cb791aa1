/* What each column of a bank's table is: by its name in English, German, French, Spanish or Dutch,
 * or by its values where the file has no header. */
#include "private.h"

#include "mapping/notation.h"

/* ---- by name ---- */

const char *tl_bank_column_words(const struct tl_bank_table *t, size_t column)
{
    return tl_heading_words(t->r->heading, tl_bytes_str(tl_bank_cell(t->header, column)));
}

struct tl_headings tl_bank_headings_read(const struct tl_bank_table *t, enum tl_heading_kind kind)
{
    struct tl_bytes field[TL_CSV_FIELDS_MAX];
    struct tl_csv_row row = {.field = field};

    for (; t->header != NULL && row.count < t->header->count; row.count++)
        field[row.count] = tl_bytes_str(t->header->cell[row.count]);
    return tl_headings_read(kind, &row);
}

static bool is_day(struct tl_bytes cell)
{
    return cell.len <= 40 && tl_is_date(cell);
}

static bool is_amount(struct tl_bytes cell)
{
    return tl_amount_clue(cell) != TL_CLUE_UNREADABLE;
}

bool tl_bank_is_day(const char *cell)
{
    return is_day(tl_bytes_str(cell));
}

bool tl_bank_is_amount(const char *cell)
{
    return is_amount(tl_bytes_str(cell));
}

size_t tl_bank_columns_named(const struct tl_csv_row *row)
{
    struct tl_headings h;
    size_t days = 0;
    size_t amounts = 0;

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_bytes cell = tl_bank_trim(row->field[i]);
        const bool day = is_day(cell);

        days += day;
        amounts += !day && is_amount(cell);
    }
    if (days > 0)
        return amounts > 0;
    h = tl_headings_read(TL_OF_BANK, row);
    if ((tl_headings_has(&h, TL_BANK_BOOKED_ON) || tl_headings_has(&h, TL_BANK_VALUE_ON)) &&
        (tl_headings_has(&h, TL_BANK_AMOUNT) || tl_headings_has(&h, TL_BANK_CREDIT) ||
         tl_headings_has(&h, TL_BANK_DEBIT)))
        return h.roles;
    /* The header of a list of invoices must be found, or its rows would be read by their values.
     * It ranks lowest, because a card statement may have a due date above its own header. */
    return tl_headings_has(&h, TL_BANK_OF_INVOICES) && amounts == 0 && h.known > 1 && row->count > 2
               ? 2
               : 0;
}

static bool columns_differ(const struct tl_bank_table *t, size_t a, size_t b)
{
    for (size_t i = t->first; i < t->rows; i++)
        if (strcmp(tl_bank_cell(&t->row[i], a), tl_bank_cell(&t->row[i], b)) != 0)
            return true;
    return false;
}

/* "Valuta" is a German's value date and a Dutchman's currency. */
static struct tl_heading column_meaning(struct tl_bank_table *t, size_t column)
{
    const char *first = t->first < t->rows ? tl_bank_cell(&t->row[t->first], column) : "";
    struct tl_heading meaning = tl_heading_read(TL_OF_BANK, tl_bytes_str(t->header->cell[column]));

    if (meaning.role == TL_BANK_VALUE_ON && tl_currency_coded(tl_bytes_str(first)) != NULL)
        meaning.role = TL_BANK_CURRENCY;
    if (meaning.role == TL_NO_ROLE || (meaning.rank > TL_RANK_HINTED && first[0] != '\0' &&
                                       !tl_bank_is_day(first) && !tl_bank_is_amount(first)))
        meaning.role = TL_BANK_UNKNOWN;
    return meaning;
}

/* Square has "Deposit ID" and "Deposit Details" beside its amount. */
static bool is_used(const struct tl_bank_table *t, enum tl_bank_role role)
{
    return role != TL_BANK_CREDIT || t->of[TL_BANK_AMOUNT] == TL_NO_COLUMN ||
           t->of[TL_BANK_DEBIT] != TL_NO_COLUMN;
}

static void by_names(struct tl_bank_table *t)
{
    const char *const *name = t->header->cell;
    struct tl_headings h = tl_headings_empty();

    t->r->at = t->header->line;
    t->columns = t->header->count;
    for (size_t c = 0; c < t->columns; c++) {
        const struct tl_heading meaning = column_meaning(t, c);

        t->role[c] = (enum tl_bank_role)meaning.role;
        tl_headings_add(&h, c, meaning);
        t->is_american = t->is_american || strcmp(name[c], "Check or Slip #") == 0 ||
                         strcmp(name[c], "Running Bal.") == 0;
    }
    for (size_t role = 0; role < TL_BANK_ROLES; role++)
        t->of[role] = h.of[role].column;
    if (t->of[TL_BANK_OF_INVOICES] != TL_NO_COLUMN)
        tl_bank_refuse(t->r,
                       "it has a column \"%s\", so it is a list of invoices or remittance advice, "
                       "and not a bank's file",
                       name[t->of[TL_BANK_OF_INVOICES]]);
    for (enum tl_bank_role role = TL_BANK_BOOKED_ON; role <= TL_BANK_CREDIT; role++)
        if (h.of[role].rival != TL_NO_COLUMN && role != TL_BANK_VALUE_ON && is_used(t, role) &&
            columns_differ(t, t->of[role], h.of[role].rival))
            tl_bank_refuse(t->r,
                           "columns \"%s\" and \"%s\" could both hold the %s; remove or rename one",
                           name[t->of[role]], name[h.of[role].rival],
                           role == TL_BANK_BOOKED_ON ? "booking date" : "amount");
    if (t->of[TL_BANK_BOOKED_ON] == TL_NO_COLUMN)
        t->of[TL_BANK_BOOKED_ON] = t->of[TL_BANK_VALUE_ON];
}

/* Beside both a debit and a credit column, "Amount" is something else; beside one, that one is. */
static void amounts_choose(struct tl_bank_table *t)
{
    size_t *of = t->of;

    if (of[TL_BANK_DEBIT] != TL_NO_COLUMN && of[TL_BANK_CREDIT] != TL_NO_COLUMN) {
        of[TL_BANK_AMOUNT] = TL_NO_COLUMN;
    } else if (of[TL_BANK_AMOUNT] != TL_NO_COLUMN) {
        const size_t other =
            of[TL_BANK_DEBIT] != TL_NO_COLUMN ? of[TL_BANK_DEBIT] : of[TL_BANK_CREDIT];

        if (other != TL_NO_COLUMN)
            t->role[other] = TL_BANK_UNKNOWN;
        of[TL_BANK_DEBIT] = of[TL_BANK_CREDIT] = TL_NO_COLUMN;
    } else {
        t->unproven = "it has a column for only one of credits and debits";
    }
}

/* ---- by values ---- */

struct values {
    size_t filled;
    size_t days;
    size_t numbers;
    size_t marked; /* numbers with decimals or a minus, which a check number never has */
    size_t stars;
};

static void values_add(struct values *values, const char *cell)
{
    const bool day = tl_bank_is_day(cell);
    const bool number = !day && tl_bank_is_amount(cell);

    values->filled += cell[0] != '\0';
    values->days += day;
    values->numbers += number;
    values->marked += number && strpbrk(cell, ".,-(") != NULL;
    values->stars += strcmp(cell, "*") == 0;
}

static bool has_day(const struct tl_bank_row *row)
{
    for (size_t c = 0; c < row->count; c++)
        if (tl_bank_is_day(row->cell[c]))
            return true;
    return false;
}

static size_t values_count(struct tl_bank_table *t, struct values *values)
{
    size_t dated = 0;

    for (size_t i = 0; i < t->rows; i++) {
        if (!has_day(&t->row[i]))
            continue;
        dated++;
        t->columns = t->row[i].count > t->columns ? t->row[i].count : t->columns;
        for (size_t c = 0; c < t->row[i].count; c++)
            values_add(&values[c], t->row[i].cell[c]);
    }
    return dated;
}

static void role_give(struct tl_bank_table *t, size_t column, enum tl_bank_role role)
{
    t->role[column] = role;
    t->of[role] = column;
}

/* Wells Fargo's: date, amount, a star, check number, text. */
static bool by_known_layout(struct tl_bank_table *t, const struct values *values, size_t dated)
{
    if (t->columns != 5 || values[2].stars != dated)
        return false;
    role_give(t, 0, TL_BANK_BOOKED_ON);
    role_give(t, 1, TL_BANK_AMOUNT);
    role_give(t, 2, TL_BANK_IGNORED);
    role_give(t, 3, TL_BANK_CHECK);
    role_give(t, 4, TL_BANK_TEXT);
    t->is_american = true;
    return true;
}

static void by_values(struct tl_bank_table *t)
{
    struct values values[TL_CSV_FIELDS_MAX] = {{0}};
    const size_t dated = values_count(t, values);
    size_t money[TL_CSV_FIELDS_MAX];
    size_t count = 0;
    bool apart;

    if (by_known_layout(t, values, dated))
        return;
    for (size_t c = 0; c < t->columns; c++) {
        if (values[c].days * 2u > dated && t->of[TL_BANK_VALUE_ON] == TL_NO_COLUMN)
            role_give(t, c,
                      t->of[TL_BANK_BOOKED_ON] == TL_NO_COLUMN ? TL_BANK_BOOKED_ON
                                                               : TL_BANK_VALUE_ON);
        else if (values[c].marked > 0 && values[c].numbers * 2u > values[c].filled)
            money[count++] = c;
    }
    apart = count >= 2 && values[money[0]].filled < dated;
    if (count == 0 || count > (apart ? 3u : 2u) || t->of[TL_BANK_BOOKED_ON] == TL_NO_COLUMN) {
        tl_bank_refuse(t->r, "no row names its columns, and their values do not tell; add a first "
                             "row with names such as Date, Description, Amount and Balance");
        return;
    }
    role_give(t, money[0], apart ? TL_BANK_DEBIT : TL_BANK_AMOUNT);
    if (apart)
        role_give(t, money[1], TL_BANK_CREDIT);
    if (count > 1u + apart)
        role_give(t, money[count - 1u], TL_BANK_BALANCE);
    if (count > 1 || (!has_day(&t->row[0]) && t->row[0].count >= t->columns))
        t->unproven = "no row names its columns in known words, so they were told by their values";
}

void tl_bank_columns_find(struct tl_bank_table *t)
{
    for (size_t role = 0; role < TL_BANK_ROLES; role++)
        t->of[role] = TL_NO_COLUMN;
    if (t->header == NULL) {
        by_values(t);
        return;
    }
    by_names(t);
    amounts_choose(t);
}

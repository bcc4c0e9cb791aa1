/* How a bank's table writes days, amounts and currencies, and reading them that way.  The whole
 * file decides; where it leaves two readings, the reader asks. */
#include "table_reader.h"

#include "base/decimal.h"
#include "mapping/column_values.h"

#define USD 840u

/* ---- days ---- */

#define NEAR_DAYS 21
#define USD       840u

struct order {
    const struct tl_bank_row *day_first; /* a row that can be read only this way */
    const struct tl_bank_row *month_first;
    const char *either;
};

static void order_add(struct order *order, const struct tl_bank_row *row, const char *text)
{
    struct tl_day_readings day;

    if (!tl_value_day(tl_bytes_str(text), &day) || day.day_first == day.month_first)
        return;
    if (day.month_first == TL_DATE_NONE)
        order->day_first = order->day_first != NULL ? order->day_first : row;
    else if (day.day_first == TL_DATE_NONE)
        order->month_first = order->month_first != NULL ? order->month_first : row;
    else
        order->either = text;
}

static int32_t day_of(const char *text, bool month_first)
{
    struct tl_day_readings day;

    (void)tl_value_day(tl_bytes_str(text), &day);
    return month_first ? day.month_first : day.day_first;
}

/* The custom of the currency's country needs a second sign: read that way, the entries are of
 * neighboring days, or of the last few.  Read the other way, they lie months apart. */
static bool is_customary(const struct tl_bank_table *t, bool month_first)
{
    const int32_t near_on = t->r->request->near_on;
    int32_t first = TL_DATE_MAX;
    int32_t last = TL_DATE_MIN;

    for (size_t i = 0; i < t->entries; i++) {
        const int32_t day =
            day_of(tl_bank_cell_of(t, t->entry[i].row, TL_BANK_BOOKED_ON), month_first);

        first = day != TL_DATE_NONE && day < first ? day : first;
        last = day > last ? day : last;
    }
    return last - first < NEAR_DAYS &&
           (last > first || (near_on != 0 && last <= near_on + 1 && last > near_on - NEAR_DAYS));
}

static bool is_month_first(struct tl_bank_table *t)
{
    struct tl_bank_reading *r = t->r;
    const bool dollars = t->entries > 0 && t->entry[0].currency == USD;
    struct order order = {0};

    for (size_t i = 0; i < t->entries; i++)
        for (enum tl_bank_role role = TL_BANK_BOOKED_ON; role <= TL_BANK_VALUE_ON; role++)
            order_add(&order, t->entry[i].row, tl_bank_cell_of(t, t->entry[i].row, role));
    if (order.day_first != NULL && order.month_first != NULL) {
        r->at = order.day_first->line;
        tl_bank_refuse(r,
                       "its date has the day first, but line %zu has the month first; download the "
                       "file again and do not save it in a spreadsheet",
                       order.month_first->line);
    }
    if (order.day_first != NULL || order.month_first != NULL)
        return order.month_first != NULL;
    if (order.either != NULL && r->request->date_order == 0 && !t->is_american &&
        is_customary(t, dollars))
        return dollars;
    if (order.either != NULL && r->request->date_order == 0 && !t->is_american)
        tl_bank_ask(
            r, "date_order",
            tl_texts_print(&t->texts,
                           "no date tells whether the month or the day is first, as in %.24s",
                           order.either));
    return r->request->date_order != 'd';
}

static void days_read(struct tl_bank_table *t)
{
    const bool month_first = is_month_first(t);

    for (size_t i = 0; i < t->entries && t->r->status == TL_OK; i++) {
        struct tl_bank_entry *entry = &t->entry[i];
        const char *text = tl_bank_cell_of(t, entry->row, TL_BANK_BOOKED_ON);

        t->r->at = entry->row->line;
        entry->booked_on = day_of(text, month_first);
        entry->value_on = day_of(tl_bank_cell_of(t, entry->row, TL_BANK_VALUE_ON), month_first);
        if (entry->booked_on == TL_DATE_NONE && !entry->pending)
            tl_bank_refuse(t->r, "the row has an amount, but \"%s\" is not a date%s",
                           tl_bank_quoted(t->r, tl_bytes_str(text)),
                           strspn(text, "0123456789") == 5 ? "; give the column a date format"
                                                           : "");
    }
}

/* ---- currencies ---- */

static const char *amount_cell(const struct tl_bank_table *t, const struct tl_bank_row *row)
{
    enum tl_bank_role role = TL_BANK_AMOUNT;

    while (role < TL_BANK_CREDIT && tl_bank_cell_of(t, row, role)[0] == '\0')
        role++;
    return tl_bank_cell_of(t, row, role);
}

static uint32_t currency_of(struct tl_bank_table *t, const struct tl_bank_row *row)
{
    const char *stated = tl_bank_cell_of(t, row, TL_BANK_CURRENCY);
    const char *amount = amount_cell(t, row);
    const struct tl_currency *beside = tl_currency_in(tl_bytes_str(amount));
    const struct tl_currency *known;
    uint32_t currency = beside != NULL ? beside->number : t->currency;

    if (stated[0] != '\0' && strcmp(stated, "$") != 0)
        currency = tl_bank_currency(t->r, tl_bytes_str(stated));
    if (currency == 0)
        currency =
            t->is_american && t->r->request->currency == 0 ? USD : tl_bank_currency_asked(t->r);
    known = tl_currency_numbered(currency);
    if (known != NULL && ((beside != NULL && beside != known) ||
                          (strchr(amount, '$') != NULL && known->code[2] != 'D' &&
                           !tl_bank_among(known->code, "MXN|ARS|CLP|COP|UYU|BRL")) ||
                          (strstr(amount, "¥") != NULL && !tl_bank_among(known->code, "JPY|CNY"))))
        tl_bank_refuse(t->r, "the amount \"%s\" is not in %s",
                       tl_bank_quoted(t->r, tl_bytes_str(amount)), known->code);
    return currency;
}

/* ---- amounts ---- */

static enum tl_status parse(const char *text, char point, uint32_t decimals, int64_t *out)
{
    const struct tl_decimal_style style = {
        .point = point, .group = TL_GROUP_ANY, .exponent = decimals};

    return tl_decimal_parse(tl_bytes_str(text), &style, out);
}

/* The mark that this amount proves, or 0.  A currency without decimals can only be grouped. */
static char point_of(const char *text, uint32_t currency, bool *either)
{
    int64_t by_point;
    int64_t by_comma;
    const bool point = parse(text, '.', 4, &by_point) != TL_ERR_ENCODING;
    const bool comma = parse(text, ',', 4, &by_comma) != TL_ERR_ENCODING;

    *either = point && comma && by_point != by_comma;
    if (*either && tl_currency_numbered(currency)->decimals == 0)
        return strchr(text, ',') != NULL ? '.' : ',';
    if (point == comma)
        return 0;
    return point ? '.' : ',';
}

/* The first amount that reads only one way decides; one that disagrees later is refused. */
static void point_find(struct tl_bank_table *t)
{
    const char *open = NULL;

    for (size_t i = 0; i < t->entries && t->point == 0; i++)
        for (enum tl_bank_role role = TL_BANK_AMOUNT; role <= TL_BANK_BALANCE && t->point == 0;
             role++) {
            const char *text = tl_bank_cell_of(t, t->entry[i].row, role);
            bool either;

            t->point = point_of(text, t->entry[i].currency, &either);
            open = either ? text : open;
            t->r->at = either ? t->entry[i].row->line : t->r->at;
        }
    if (t->point == 0 && open != NULL && !t->is_american)
        tl_bank_refuse(t->r,
                       "no amount tells whether the mark in \"%s\" parts thousands or decimals; "
                       "save the amounts with two decimals",
                       tl_bank_quoted(t->r, tl_bytes_str(open)));
    for (size_t figure = 0; figure < TL_BANK_FIGURES && t->point == 0 && t->entries > 0; figure++)
        if (t->stated[figure].text != NULL)
            t->point = point_of(t->stated[figure].text, t->entry->currency, &(bool){false});
    t->point = t->point != 0 ? t->point : '.';
}

int64_t tl_bank_cell_amount(struct tl_bank_table *t, const char *cell, uint32_t currency)
{
    if (cell[strspn(cell, "-$ ")] == '\0' || strcmp(cell, "–") == 0)
        return 0;
    return tl_bank_amount(t->r, tl_bytes_str(cell), t->point, currency);
}

void tl_bank_values_read(struct tl_bank_table *t)
{
    struct tl_bank_reading *r = t->r;

    for (size_t i = 0; i < t->entries && r->status == TL_OK; i++) {
        r->at = t->entry[i].row->line;
        t->entry[i].currency = currency_of(t, t->entry[i].row);
    }
    if (r->status != TL_OK)
        return;
    days_read(t);
    point_find(t);
    for (size_t i = 0; i < t->entries && r->status == TL_OK; i++) {
        struct tl_bank_entry *entry = &t->entry[i];
        const char *balance = tl_bank_cell_of(t, entry->row, TL_BANK_BALANCE);

        r->at = entry->row->line;
        entry->has_balance = !entry->pending && strpbrk(balance, "0123456789") != NULL;
        if (entry->has_balance)
            entry->balance_minor = tl_bank_cell_amount(t, balance, entry->currency);
    }
}

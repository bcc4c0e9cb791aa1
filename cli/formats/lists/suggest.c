/* Takes the list reader's columns for a mapping, and finds what else the mapping needs. */
#include "suggest.h"

#include "reader.h"

#include "base/words.h"

#include "tl/basics.h"

/* ---- which column is what ---- */

static bool is_free(const struct tl_suggest *s, size_t column)
{
    for (size_t role = 0; role < TL_LIST_ROLES; role++)
        if (s->of[role] == (int)column)
            return false;
    return s->cells.column[column].named && !tl_name_columns_have(&s->cells.name, column);
}

static bool is_known(const struct tl_suggest *s, enum tl_list_role role)
{
    return s->of[role] >= 0;
}

static bool is_called(const struct tl_suggest *s, enum tl_list_role role, const char *words)
{
    return is_known(s, role) && tl_says(tl_suggest_column(s, role)->name, words);
}

/* Dates, texts and amounts, and nothing that only a list of debts has. */
static bool could_be_bank(const struct tl_suggest *s)
{
    static const enum tl_list_role of_debts[] = {
        TL_LIST_DUE_ON, TL_LIST_OPEN_AMOUNT, TL_LIST_PAID_AMOUNT, TL_LIST_CUSTOMER_NUMBER,
        TL_LIST_EMAIL,  TL_LIST_PHONE,       TL_LIST_STREET,      TL_LIST_POSTCODE,
        TL_LIST_CITY,   TL_LIST_STATE,       TL_LIST_REMINDED_ON, TL_LIST_REMINDER_LEVEL};
    static const char invoice[] =
        "invoice|inv|rechnung|rechnungsnummer|rechnungsdatum|facture|factura";

    for (size_t i = 0; i < TL_COUNT(of_debts); i++)
        if (is_known(s, of_debts[i]))
            return false;
    return is_known(s, TL_LIST_TEXT) && !is_called(s, TL_LIST_REFERENCE, invoice) &&
           !is_called(s, TL_LIST_ISSUED_ON, invoice);
}

void tl_suggest_prefer_payments(struct tl_suggest *suggest)
{
    const struct tl_cells_column *id = tl_suggest_column(suggest, TL_LIST_REFERENCE);

    if (suggest->bank || !could_be_bank(suggest))
        return;
    suggest->bank = true;
    suggest->event_column = -1;
    if (id != NULL && (id->values.kinds != id->values.looked ||
                       tl_role_by_name(TL_LIST_REFERENCE, tl_bytes_str(id->name)) == 0))
        suggest->of[TL_LIST_REFERENCE] = -1;
}

/* A bank tells movements, both ways, and how to reach nobody. */
static bool is_bank(const struct tl_suggest *s)
{
    const struct tl_cells_column *amount = tl_suggest_column(s, TL_LIST_AMOUNT);

    if (is_known(s, TL_LIST_DUE_ON) || is_known(s, TL_LIST_OPEN_AMOUNT) ||
        is_known(s, TL_LIST_EMAIL) || is_known(s, TL_LIST_PHONE))
        return false;
    if (could_be_bank(s) && !is_known(s, TL_LIST_CUSTOMER_NAME) &&
        is_called(s, TL_LIST_REFERENCE, "transaction"))
        return true;
    return is_known(s, TL_LIST_VALUE_ON) || is_known(s, TL_LIST_CREDIT) ||
           (is_known(s, TL_LIST_BALANCE) && !is_known(s, TL_LIST_CUSTOMER_NAME)) ||
           (amount != NULL && amount->values.negative * 10u >= amount->values.filled);
}

/* The first free column whose values are of that kind. */
static void by_values(struct tl_suggest *s, enum tl_list_role role,
                      bool (*is_one)(const struct tl_column_values *values))
{
    for (size_t c = 0; c < s->cells.columns && !is_known(s, role); c++)
        if (is_free(s, c) && tl_values_fit(&s->cells.column[c].values, role, s->cells.count) &&
            (role == TL_LIST_AMOUNT ||
             tl_role_by_name(TL_LIST_AGE, tl_bytes_str(s->cells.column[c].name)) == 0) &&
            is_one(&s->cells.column[c].values))
            s->of[role] = (int)c;
}

static bool are_any(const struct tl_column_values *values)
{
    return values->filled > 0;
}

static bool are_money(const struct tl_column_values *values)
{
    return values->decimals * 2u >= values->filled;
}

static bool are_currencies(const struct tl_column_values *values)
{
    return values->currencies * 10u >= values->filled * 9u;
}

static bool are_single(const struct tl_column_values *values)
{
    return values->kinds == values->looked;
}

/* What no name told.  Where names are known, only values that can be one thing are taken. */
static void fill_by_values(struct tl_suggest *s)
{
    by_values(s, TL_LIST_EMAIL, are_any);
    by_values(s, TL_LIST_IBAN, are_any);
    by_values(s, TL_LIST_CURRENCY, are_currencies);
    if (!is_known(s, TL_LIST_DUE_ON))
        by_values(s, TL_LIST_ISSUED_ON, are_any);
    if (s->bank && s->cells.headless)
        by_values(s, TL_LIST_TEXT, are_any);
    if (s->bank)
        return;
    by_values(s, TL_LIST_REFERENCE, are_single);
    if (s->cells.headless) {
        by_values(s, TL_LIST_DUE_ON, are_any);
        by_values(s, TL_LIST_CUSTOMER_NAME, are_any);
    }
}

/* A few bad cells in a short file hide what a column is, and so does a single debtor.  Its exact
 * heading counts all the same, so that bad rows get the errors. */
static void take_by_heading(struct tl_suggest *s, enum tl_list_role role, enum tl_list_role heading)
{
    for (size_t i = 0; i < s->cells.columns && !is_known(s, role); i++)
        if (s->cells.column[i].named && tl_suggest_unused(s, i) &&
            tl_role_by_name(heading, tl_bytes_str(s->cells.column[i].name)) >= 100)
            s->of[role] = (int)i;
}

static bool is_headed(const struct tl_suggest *s, size_t column, const char *one_of,
                      const char *only)
{
    const struct tl_bytes name = tl_bytes_str(s->cells.column[column].name);

    return s->cells.column[column].named && tl_name_has_word(name, one_of) &&
           tl_name_only_words(name, only);
}

#define NUMBER "no|num|nbr|nr|number|id"

/* Without an invoice number, the account is the debt, and a second number is its debtor's. */
static void account_find(struct tl_suggest *s)
{
    size_t c = 0;

    if (is_known(s, TL_LIST_REFERENCE) &&
        !is_called(s, TL_LIST_REFERENCE,
                   "customer|cust|patient|debtor|guarantor|member|tenant|account|acct"))
        return;
    while (c < s->cells.columns &&
           !(is_headed(s, c, "account|acct|acc", "account|acct|acc|client|patient|" NUMBER) &&
             tl_values_fit(&s->cells.column[c].values, TL_LIST_REFERENCE, s->cells.count) &&
             are_single(&s->cells.column[c].values)))
        c++;
    if (c == s->cells.columns || s->of[TL_LIST_REFERENCE] == (int)c)
        return;
    if (s->of[TL_LIST_CUSTOMER_NUMBER] == (int)c || !is_known(s, TL_LIST_CUSTOMER_NUMBER))
        s->of[TL_LIST_CUSTOMER_NUMBER] = s->of[TL_LIST_REFERENCE];
    s->of[TL_LIST_REFERENCE] = (int)c;
    take_by_heading(s, TL_LIST_CUSTOMER_NUMBER, TL_LIST_CUSTOMER_NUMBER);
}

static void by_headings(struct tl_suggest *s)
{
    take_by_heading(s, TL_LIST_OPEN_AMOUNT, TL_LIST_OPEN_AMOUNT);
    take_by_heading(s, TL_LIST_OPEN_AMOUNT, TL_LIST_BALANCE);
    take_by_heading(s, TL_LIST_AMOUNT, TL_LIST_AMOUNT);
    take_by_heading(s, TL_LIST_DUE_ON, TL_LIST_DUE_ON);
    take_by_heading(s, TL_LIST_STATE, TL_LIST_STATE);
    take_by_heading(s, TL_LIST_CUSTOMER_NAME, TL_LIST_CUSTOMER_NAME);
    for (size_t c = 0; c < s->cells.columns && !is_known(s, TL_LIST_STATE); c++)
        if (tl_suggest_unused(s, c) && is_headed(s, c, "st", "st|debtor|patient|customer|billing"))
            s->of[TL_LIST_STATE] = (int)c;
}

void tl_suggest_prefer_debts(struct tl_suggest *suggest)
{
    if (suggest->event_column >= 0)
        suggest->cells.heading[suggest->event_column] =
            suggest->cells.column[suggest->event_column].name;
    suggest->event_column = -1;
    suggest->unattended = true;
    by_headings(suggest);
}

/* What a word means in one kind of list and not in the other. */
static void by_kind(struct tl_suggest *s)
{
    const struct tl_cells_column *reference = tl_suggest_column(s, TL_LIST_REFERENCE);

    s->bank = is_bank(s);
    if (s->bank) {
        s->of[TL_LIST_CUSTOMER_NUMBER] = -1;
        for (size_t role = TL_LIST_STREET; role <= TL_LIST_STATE; role++)
            s->of[role] = -1; /* of a shop */
        if (reference != NULL && !are_single(&reference->values))
            s->of[TL_LIST_REFERENCE] = -1;
    } else if (!is_known(s, TL_LIST_OPEN_AMOUNT)) {
        s->of[TL_LIST_OPEN_AMOUNT] = s->of[TL_LIST_BALANCE];
        s->of[TL_LIST_BALANCE] = -1;
    }
    if (s->bank || is_known(s, TL_LIST_OPEN_AMOUNT) || !is_known(s, TL_LIST_AMOUNT))
        s->of[TL_LIST_PAID_AMOUNT] = -1; /* what is left says it */
}

/* ---- how days and amounts are written ---- */

static void order_find(struct tl_suggest *s)
{
    static const enum tl_list_role roles[] = {TL_LIST_ISSUED_ON, TL_LIST_DUE_ON, TL_LIST_VALUE_ON};
    bool day_first = false;
    bool month_first = false;
    bool year_last = false;

    for (size_t i = 0; i < TL_COUNT(roles); i++) {
        const struct tl_cells_column *column = tl_suggest_column(s, roles[i]);
        const struct tl_day_shapes *day = column != NULL ? &column->values.day : NULL;

        if (day == NULL || day->count == 0)
            continue;
        if (strncmp(day->usual.format, "%Y", 2) == 0)
            s->order = TL_ORDER_YMD;
        day_first = day_first || day->day_first;
        month_first = month_first || day->month_first;
        year_last = year_last || day->usual.has_order;
    }
    if (year_last) /* another column's 2026-03-04 says nothing about 03/04/2026 */
        s->order = TL_ORDER_UNKNOWN;
    if (day_first != month_first)
        s->order = day_first ? TL_ORDER_DMY : TL_ORDER_MDY;
}

static void point_find(struct tl_suggest *s)
{
    size_t point = 0;
    size_t comma = 0;
    size_t either = 0;

    for (size_t role = TL_LIST_AMOUNT; role <= TL_LIST_CREDIT; role++) {
        const struct tl_cells_column *column = tl_suggest_column(s, (enum tl_list_role)role);

        point += column != NULL ? column->values.by_point : 0;
        comma += column != NULL ? column->values.by_comma : 0;
        either += column != NULL ? column->values.either : 0;
    }
    if (point > 0 && comma > 0)
        return;
    if (point > 0 || comma > 0 || either == 0)
        s->point = (char)(comma > 0 ? ',' : '.');
}

/* The currency stands in a column, beside the amounts, or in the name of their column. */
static void currency_find(struct tl_suggest *s)
{
    static const struct {
        const char *words;
        const char *code;
    } named[] = {{"eur|euro|euros", "EUR"}, {"usd", "USD"}, {"gbp", "GBP"}, {"chf", "CHF"}};
    const struct tl_cells_column *column = tl_suggest_column(s, TL_LIST_CURRENCY);

    if (column != NULL) {
        s->currency = tl_currency_find(tl_bytes_str(column->values.code));
        return;
    }
    for (size_t role = TL_LIST_AMOUNT; role <= TL_LIST_CREDIT && s->currency == NULL; role++) {
        column = tl_suggest_column(s, (enum tl_list_role)role);
        if (column == NULL)
            continue;
        s->currency = tl_currency_find(tl_bytes_str(column->values.sign));
        for (size_t i = 0; i < TL_COUNT(named) && s->currency == NULL; i++)
            if (tl_says(column->name, named[i].words))
                s->currency = tl_currency_find(tl_bytes_str(named[i].code));
        if (s->currency == NULL)
            s->currency = tl_says_currency(column->name);
    }
}

bool tl_suggest_format(const struct tl_suggest *suggest, const struct tl_cells_column *column,
                       char out[TL_DATE_FORMAT])
{
    const struct tl_day_shapes *day = &column->values.day;
    const char *format = day->count > 0 ? day->usual.format : "%Y-%m-%d";
    size_t len = 0;

    for (const char *at = format; *at != '\0'; at++)
        if (day->short_number || *at != '-' || at[-1] != '%')
            out[len++] = *at;
    out[len] = '\0';
    if (day->usual.has_order && suggest->order == TL_ORDER_MDY)
        (void)tl_date_format_turn(out);
    return !day->usual.has_order || suggest->order == TL_ORDER_DMY ||
           suggest->order == TL_ORDER_MDY;
}

/* ---- a debt's number and dates ---- */

static bool is_later_event(const struct tl_suggest *s, size_t c)
{
    const size_t court =
        tl_suggest_facts(s).of[tl_intake_field_named(tl_bytes_str("status_court"))];

    return tl_name_is_later_event(tl_bytes_str(s->cells.column[c].name),
                                  court < s->cells.columns ||
                                      s->cells.column[c].values.filled < s->cells.count);
}

/* The due date stands in where there is one, as it does for a fact that some rows lack. */
static void issue_date_mend(struct tl_suggest *s)
{
    int *issued = &s->of[TL_LIST_ISSUED_ON];

    if (*issued < 0 || !is_later_event(s, (size_t)*issued))
        return;
    *issued = -1;
    for (size_t c = 0; c < s->cells.columns && *issued < 0 && !is_known(s, TL_LIST_DUE_ON); c++) {
        if (!is_free(s, c) || is_later_event(s, c) ||
            !tl_values_fit(&s->cells.column[c].values, TL_LIST_ISSUED_ON, s->cells.count) ||
            tl_role_by_name(TL_LIST_ISSUED_ON, tl_bytes_str(s->cells.column[c].name)) == 0)
            continue;
        *issued = (int)c;
        s->order = TL_ORDER_UNKNOWN;
        order_find(s);
    }
}

/* A column that only its values speak for may hold Social Security numbers or dates of birth. */
static void need_heading(struct tl_suggest *s, enum tl_list_role role)
{
    if (is_known(s, role) && !is_called(s, role, "account|acct|acc") &&
        tl_role_by_name(role, tl_bytes_str(tl_suggest_column(s, role)->name)) == 0)
        s->of[role] = -1;
}

void tl_suggest_settle(struct tl_suggest *suggest)
{
    int *of = suggest->of;

    if (!suggest->unattended &&
        (suggest->bank || suggest->cells.headless || suggest->event_column >= 0))
        return;
    issue_date_mend(suggest);
    if (!suggest->unattended && !suggest->of_consumers)
        return;
    need_heading(suggest, TL_LIST_REFERENCE);
    need_heading(suggest, TL_LIST_ISSUED_ON);
    /* Without a date of its own, a row would be another entry on each day that it is sent. */
    if (of[TL_LIST_ISSUED_ON] < 0)
        of[TL_LIST_ISSUED_ON] = of[TL_LIST_DUE_ON];
    /* Where a person can fill in the mapping, these two are asked. */
    if (suggest->unattended && of[TL_LIST_DUE_ON] < 0)
        of[TL_LIST_DUE_ON] = of[TL_LIST_ISSUED_ON];
    if (suggest->unattended && of[TL_LIST_REFERENCE] < 0)
        of[TL_LIST_REFERENCE] = of[TL_LIST_CUSTOMER_NUMBER];
    if (of[TL_LIST_REFERENCE] == of[TL_LIST_CUSTOMER_NUMBER])
        of[TL_LIST_CUSTOMER_NUMBER] = -1;
}

/* ---- all together ---- */

const struct tl_cells_column *tl_suggest_column(const struct tl_suggest *suggest,
                                                enum tl_list_role role)
{
    return suggest->of[role] >= 0 ? &suggest->cells.column[suggest->of[role]] : NULL;
}

struct tl_identity_columns tl_suggest_identity(const struct tl_suggest *suggest)
{
    return tl_identity_columns_find(
        &suggest->cells.name, suggest->bank || suggest->of_businesses ? 0 : suggest->cells.columns,
        suggest->cells.heading);
}

struct tl_intake_columns tl_suggest_facts(const struct tl_suggest *suggest)
{
    return tl_intake_columns_find(suggest->bank || suggest->of_businesses ? 0
                                                                          : suggest->cells.columns,
                                  suggest->order == TL_ORDER_DMY, suggest->cells.heading);
}

size_t tl_suggest_billed(const struct tl_suggest *suggest)
{
    for (size_t c = 0; c < suggest->cells.columns && !suggest->bank; c++)
        if (suggest->of[TL_LIST_EMAIL] != (int)c &&
            tl_name_is_billed_email(suggest->cells.heading[c]) &&
            suggest->cells.column[c].values.emails > 0)
            return c;
    return TL_NAME_NO_COLUMN;
}

bool tl_suggest_has_zip(const struct tl_suggest *suggest)
{
    static const char *const names[] = {"zip", "zip code", "zip_code", "zipcode"};
    const struct tl_cells_column *c = tl_suggest_column(suggest, TL_LIST_POSTCODE);

    for (size_t i = 0; c != NULL && i < TL_COUNT(names); i++)
        if (tl_word_same(tl_bytes_str(c->name), tl_bytes_str(names[i])))
            return true;
    return false;
}

bool tl_suggest_unused(const struct tl_suggest *suggest, size_t column)
{
    const struct tl_identity_columns identity = tl_suggest_identity(suggest);

    if (tl_identity_columns_have(&identity, column) || column == tl_suggest_billed(suggest))
        return false;
    for (size_t role = 0; role < TL_LIST_ROLES; role++)
        if (suggest->of[role] == (int)column)
            return false;
    return suggest->cells.column[column].values.filled +
                   suggest->cells.column[column].values.errors >
               0 &&
           suggest->event_column != (int)column &&
           !tl_name_columns_have(&suggest->cells.name, column);
}

/* ---- a list that tells what happened to each debt, row by row ---- */

/* Few words, again and again, in a column that is called so. */
static bool tells_events(const struct tl_cells_column *column)
{
    const struct tl_column_values *v = &column->values;

    return column->named && v->kinds >= 2 && v->letters == v->filled && v->day.count == 0 &&
           tl_says(column->name, "event|activity|action|type|vorgang|aktion|art|buchungsart|"
                                 "evenement|operation|evento|actividad|tipo");
}

/* Finds that column where debts repeat, and collects its words. */
static void events_find(struct tl_suggest *s)
{
    const struct tl_cells *cells = &s->cells;
    const struct tl_cells_column *reference = tl_suggest_column(s, TL_LIST_REFERENCE);
    size_t column = 0;

    s->event_column = -1;
    while (column < s->cells.columns && !tells_events(&s->cells.column[column]))
        column++;
    if (s->bank || reference == NULL || are_single(&reference->values) ||
        column == s->cells.columns)
        return;
    for (size_t i = 0; i < cells->count; i++) {
        const char *word = tl_cell(&cells->rows[i], column);
        size_t known = 0;

        while (known < s->events && strcmp(s->event[known], word) != 0)
            known++;
        if (word[0] == '\0' || known < s->events)
            continue;
        if (s->events == TL_SUGGEST_EVENTS_MAX)
            return; /* so many are no events */
        s->event[s->events++] = word;
    }
    s->event_column = (int)column;
    s->cells.heading[column] = ""; /* so that it is no fact of a debt as well */
}

/* ---- the file ---- */

enum tl_status tl_suggest_read(struct tl_suggest *suggest, const char *path, const char *sheet,
                               const char *encoding, const struct tl_listener *listener,
                               struct tl_why *why)
{
    struct tl_cells *cells = &suggest->cells;
    enum tl_status status;

    *suggest = (struct tl_suggest){.cells = {.texts = &suggest->texts, .for_mapping = true},
                                   .encoding = encoding};
    status = tl_cells_read(
        cells, path,
        (struct tl_table_wants){.sheet = sheet, .encoding = encoding, .listener = listener}, why);
    if (status == TL_OK) {
        tl_columns_assign(cells, (const bool[TL_LIST_ALL_ROLES]){false});
        if (cells->name.unclear != TL_NAME_NO_COLUMN)
            status = tl_name_refuse_unclear(cells->column[cells->name.unclear].name, why);
    }
    if (status != TL_OK) {
        tl_suggest_free(suggest);
        return status;
    }
    for (size_t role = 0; role < TL_LIST_ROLES; role++)
        suggest->of[role] = cells->of[role] != TL_NO_COLUMN ? (int)cells->of[role] : -1;
    if (suggest->of[TL_LIST_OPEN_AMOUNT] < 0 && suggest->of[TL_LIST_CREDIT] < 0)
        by_values(suggest, TL_LIST_AMOUNT, are_money);
    by_kind(suggest);
    if (!suggest->bank && !cells->headless)
        account_find(suggest);
    fill_by_values(suggest);
    currency_find(suggest);
    order_find(suggest);
    point_find(suggest);
    events_find(suggest);
    return TL_OK;
}

void tl_suggest_free(struct tl_suggest *suggest)
{
    tl_cells_free(&suggest->cells);
    tl_texts_free(suggest->texts);
    *suggest = (struct tl_suggest){0};
}

const char *tl_suggest_role_words(const struct tl_suggest *suggest, enum tl_list_role role)
{
    static const char *const words[TL_LIST_ROLES] = {[TL_LIST_REFERENCE] = "invoice number",
                                                     [TL_LIST_CUSTOMER_NUMBER] = "customer number",
                                                     [TL_LIST_CUSTOMER_NAME] = "customer name",
                                                     [TL_LIST_ISSUED_ON] = "date",
                                                     [TL_LIST_DUE_ON] = "due on",
                                                     [TL_LIST_VALUE_ON] = "value date",
                                                     [TL_LIST_AMOUNT] = "amount",
                                                     [TL_LIST_OPEN_AMOUNT] = "open amount",
                                                     [TL_LIST_PAID_AMOUNT] = "amount paid",
                                                     [TL_LIST_BALANCE] = "account balance",
                                                     [TL_LIST_DEBIT] = "money going out",
                                                     [TL_LIST_CREDIT] = "money coming in",
                                                     [TL_LIST_CURRENCY] = "currency",
                                                     [TL_LIST_TEXT] = "text",
                                                     [TL_LIST_IBAN] = "bank account",
                                                     [TL_LIST_EMAIL] = "email address",
                                                     [TL_LIST_PHONE] = "phone number",
                                                     [TL_LIST_STREET] = "street",
                                                     [TL_LIST_POSTCODE] = "postcode",
                                                     [TL_LIST_CITY] = "town",
                                                     [TL_LIST_STATE] = "state",
                                                     [TL_LIST_REMINDED_ON] = "last reminder",
                                                     [TL_LIST_REMINDER_LEVEL] = "reminders"};

    if (suggest->bank && role == TL_LIST_REFERENCE)
        return "transaction number";
    return suggest->bank && role == TL_LIST_CUSTOMER_NAME ? "payer name" : words[role];
}

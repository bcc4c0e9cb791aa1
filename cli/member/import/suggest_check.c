/* Reads the file as a list of open items, and compares that with what the mapping would record. */
#include "suggest_check.h"

#include "base/among.h"
#include "base/tell.h"
#include "intake/column.h"
#include "lists/open_list.h"

#include "tl/basics.h"

#define TRIES 8u
#define USD   840u /* any currency with cents will do to compare sums */

/* The mapping asks for these by itself, or does not depend on them. */
static bool is_harmless(const char *key)
{
    static const char *const keys[] = {"dates",          "decimals", "number",
                                       "currency",       "due_on",   "customer_name",
                                       "blank_customer", "status",   "payment_status"};

    return TL_IS_AMONG(key, keys);
}

static enum tl_status list_read(struct tl_open_list *list, struct tl_open_list_request request,
                                struct tl_why *why)
{
    char answers[2048] = "";
    enum tl_status status;

    request.answers = answers;
    for (size_t tries = 1;; tries++) {
        const struct tl_open_question *q = &list->question;
        size_t len = strlen(answers);

        status = tl_open_list_read(list, &request, why);
        if (status == TL_OK || tries == TRIES || !is_harmless(q->key))
            return status;
        /* The last choice is "none", which claims the least. */
        TL_FORMAT_INTO(answers + len, sizeof answers - len, "%s = %s\n", q->key,
                       q->choice[strcmp(q->key, "decimals") == 0 ? 0 : q->count - 1u].value);
        tl_open_list_free(list);
    }
}

static uint64_t above_zero(const struct tl_suggest *s, enum tl_list_role role)
{
    const struct tl_cells_column *column = tl_suggest_column(s, role);

    return column != NULL ? column->values.above_zero[s->point == ','] : 0;
}

static bool sums_agree(const struct tl_suggest *s, const struct tl_open_list *list)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < list->item_count; i++) {
        uint64_t amount = list->items[i].open_minor > 0 ? (uint64_t)list->items[i].open_minor : 0;

        for (uint32_t d = tl_currency_numbered(list->items[i].currency)->decimals; d < 4; d++)
            amount *= 10u;
        sum += amount;
    }
    if (s->of[TL_LIST_OPEN_AMOUNT] >= 0)
        return sum == above_zero(s, TL_LIST_OPEN_AMOUNT);
    return s->of[TL_LIST_AMOUNT] < 0 || /* the mapping asks */
           sum == above_zero(s, TL_LIST_AMOUNT) - above_zero(s, TL_LIST_PAID_AMOUNT);
}

static bool customers_lost(const struct tl_suggest *s, const struct tl_open_list *list)
{
    const struct tl_cells_column *name = tl_suggest_column(s, TL_LIST_CUSTOMER_NAME);

    if (name != NULL)
        return strstr(list->layout, "blank_customer = above") != NULL;
    return s->of[TL_LIST_CUSTOMER_NUMBER] < 0 && list->customer_count > 0 &&
           list->customers[0].name[0] != '\0' && strstr(list->layout, "customer_name = ") == NULL;
}

/* Gives the role the column that the list's layout has under the key, if it has one. */
static void adopt(struct tl_suggest *s, enum tl_list_role role, const char *layout, const char *key)
{
    for (const char *line = layout; *line != '\0'; line += strcspn(line, "\n") + 1u) {
        if (strncmp(line, key, strlen(key)) != 0)
            continue;
        for (size_t c = 0; c < s->cells.columns; c++)
            if (s->cells.column[c].named &&
                strlen(key) + strlen(s->cells.column[c].name) == strcspn(line, "\n") &&
                strncmp(s->cells.column[c].name, line + strlen(key),
                        strlen(s->cells.column[c].name)) == 0)
                s->of[role] = (int)c;
    }
}

static enum tl_status refuse(const struct tl_open_list *list, struct tl_why *why)
{
    char kinds[200] = "";

    for (size_t i = 0; i < list->skipped_count; i++) {
        const struct tl_open_skipped *skipped = &list->skipped[i];
        size_t len = strlen(kinds);

        if (skipped->sum_minor != 0)
            tl_shorten_more(kinds, sizeof kinds, "%s%s: %zu", len > 0 ? ", " : "",
                            tl_open_skip_word(skipped->reason), skipped->rows);
    }
    return tl_why_field(why, TL_ERR_USAGE, "open_items",
                        "one debt for each row would not add up to what is open (%s)",
                        kinds[0] != '\0' ? kinds : "credits, or amounts in other columns");
}

static enum tl_status compare(struct tl_suggest *s, const struct tl_open_list *list,
                              const struct tl_listener *listener, struct tl_why *why)
{
    if (customers_lost(s, list))
        return tl_why_field(why, TL_ERR_USAGE, "open_items",
                            "it names each customer once, above or beside the first of its rows");
    /* The list's reader has weighed a consumer's balances against each other. */
    if (s->of_consumers && s->of[TL_LIST_OPEN_AMOUNT] >= 0 && !sums_agree(s, list))
        adopt(s, TL_LIST_OPEN_AMOUNT, list->layout, "open_amount = ");
    if (!sums_agree(s, list))
        return refuse(list, why);
    if (list->totals.text[0] != '\0')
        tl_warn(listener, NULL, "%s", list->totals.text);
    /* A column of numbers may have gaps, where payments have none. */
    if (s->of[TL_LIST_REFERENCE] < 0)
        adopt(s, TL_LIST_REFERENCE, list->layout, "number = ");
    return TL_OK;
}

/* With a due date, "Payment Amount" may be an installment that is owed. */
static void warn_of_payments(const struct tl_suggest *suggest, const struct tl_listener *listener)
{
    const struct tl_cells_column *amount = tl_suggest_column(suggest, TL_LIST_AMOUNT);

    if (amount != NULL && tl_suggest_column(suggest, TL_LIST_DUE_ON) == NULL &&
        tl_suggest_column(suggest, TL_LIST_OPEN_AMOUNT) == NULL &&
        tl_name_has_word(tl_bytes_str(amount->name), "payment|paid|received|receipt|remitted"))
        tl_warn(listener, "payments_file",
                "'%s' looks like money received, but the mapping makes a new debt of each row",
                amount->name);
}

static void balances_name(struct tl_suggest *s, const struct tl_open_question *question)
{
    if (strcmp(question->key, "open_amount") != 0 || question->count < 2)
        return;
    for (size_t i = 0; i < question->count; i++) {
        const size_t len = strlen(s->balances);

        if (len + strlen(question->choice[i].value) + sizeof ", \"\"" <= sizeof s->balances)
            tl_shorten_more(s->balances, sizeof s->balances, "%s\"%s\"", len > 0 ? ", " : "",
                            question->choice[i].value);
    }
}

static enum tl_status amounts_check(struct tl_suggest *suggest, const char *path, const char *sheet,
                                    const struct tl_listener *listener, struct tl_why *why)
{
    const struct tl_open_list_request request = {
        .path = path,
        .sheet = sheet,
        .encoding = suggest->encoding,
        .of_consumers = suggest->of_consumers,
        .holds_statuses = suggest->holds_statuses,
        .currency = suggest->currency != NULL ? suggest->currency->number : USD};
    struct tl_open_list list;
    struct tl_why cause = {0};
    enum tl_status status;

    if (suggest->bank || suggest->cells.headless || suggest->event_column >= 0)
        return TL_OK;
    warn_of_payments(suggest, listener);
    status = list_read(&list, request, &cause);
    if (status == TL_OK) {
        status = compare(suggest, &list, listener, why);
    } else {
        suggest->amount_in_doubt = list.question.key[0] != '\0';
        if (strcmp(list.question.key, "repeated_rows") == 0)
            TL_SHORTEN(suggest->repeats, "%s", list.question.text);
        balances_name(suggest, &list.question);
        tl_warn(listener, suggest->amount_in_doubt ? "open_items" : NULL,
                "check the mapping's amounts against the file: %s", cause.text);
        status = TL_OK;
    }
    tl_open_list_free(&list);
    return status;
}

/* Otherwise the file would seem to lack the column, or another would stand in for it. */
static enum tl_status cells_check(const struct tl_suggest *s, struct tl_why *why)
{
    static const enum tl_list_role needed[] = {
        TL_LIST_REFERENCE, TL_LIST_CUSTOMER_NAME, TL_LIST_ISSUED_ON, TL_LIST_DUE_ON,
        TL_LIST_AMOUNT,    TL_LIST_OPEN_AMOUNT,   TL_LIST_BALANCE};

    for (size_t c = 0; c < s->cells.columns; c++) {
        const struct tl_cells_column *column = &s->cells.column[c];
        const enum tl_list_role day = tl_values_numbered_days(&column->values, column->name);

        if (day != TL_LIST_ALL_ROLES &&
            (s->of[day] == (int)c || (s->of[day] < 0 && tl_suggest_unused(s, c))))
            return tl_why_field(why, TL_ERR_USAGE, "file",
                                "each date in column \"%s\" " TL_DAY_NUMBER_FAULT, column->name);
        for (size_t i = 0; i < TL_COUNT(needed) && column->values.filled == 0; i++)
            if (column->values.errors > 0 &&
                (s->of[needed[i]] == (int)c || (s->of[needed[i]] < 0 && tl_suggest_unused(s, c))) &&
                tl_role_by_name(needed[i], tl_bytes_str(column->name)) >= 100)
                return tl_why_field(
                    why, TL_ERR_USAGE, "file",
                    "column \"%s\" has only a spreadsheet's errors; correct its formula",
                    column->name);
    }
    return TL_OK;
}

enum tl_status tl_suggest_check(struct tl_suggest *suggest, const char *path, const char *sheet,
                                const struct tl_listener *listener, struct tl_why *why)
{
    enum tl_status status = cells_check(suggest, why);

    if (status == TL_OK)
        status = amounts_check(suggest, path, sheet, listener, why);
    tl_suggest_settle(suggest);
    return status;
}

/* Compares the currency that a row states with that of its debt. */
#include "private.h"

#include "base/tell.h"
#include "client/requests.h"
#include "row_marks.h"

#include "tl/case.h"

#define YUAN 156u

/* The row has an amount beside those that open its debt. */
static bool posts(const struct tl_map_result *result, bool opens)
{
    for (uint32_t i = 0; i < result->count; i++) {
        const struct tl_type_info *type = result->made[i].type;

        if (opens && (type->code == TL_ENTRY_AGREEMENT || type->code == TL_ENTRY_TAKEN_OVER))
            continue;
        for (size_t f = 0; f < type->body->count; f++)
            if (type->body->fields[f].kind == TL_FIELD_I64)
                return true;
    }
    return false;
}

static size_t *currency_at(struct tl_text_index *cases, const struct tl_id *id)
{
    return tl_index_at(cases,
                       (struct tl_digest){tl_get_u64be(id->b), tl_get_u64be(id->b + 8) | 1u});
}

static struct tl_opened_debt opened_debt(struct tl_row_currency *check, const struct tl_id *id)
{
    const struct tl_opened_debt *debt = tl_opened_find(check->opened, id);

    return debt != NULL ? *debt : (struct tl_opened_debt){.currency = 0};
}

static enum tl_status ledger_currency(struct tl_row_currency *check, const struct tl_id *case_id,
                                      size_t *currency, struct tl_why *why)
{
    const struct tl_case_query query = {.case_id = *case_id};
    struct tl_case_reply reply;
    struct tl_case found;
    struct tl_why cause = {0};
    enum tl_status status = tl_ask_case(check->client, &query, &reply, &cause);

    if (status == TL_OK)
        status = reply.value.len > 0 ? tl_case_decode(&found, reply.value) : TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        *currency = found.currency;
    if (status == TL_OK || status == TL_ERR_NOT_FOUND)
        return TL_OK;
    if (status != TL_ERR_DENIED && status != TL_ERR_REFUSED) {
        *why = cause;
        return tl_why_wrap(why, TL_ERR_IO, "cannot look up the currency of a case");
    }
    /* A key that only submits has always been able to import. */
    if (!check->blind)
        tl_warn(check->listener, NULL,
                "cannot check the rows' currency and decimals against their debts: %s", cause.text);
    check->blind = true;
    return TL_OK;
}

/* `column` has stated the row's currency; NULL: a sign beside its amount has. */
static enum tl_status refuse(struct tl_map_result *result, size_t number, const char *column)
{
    const struct tl_currency *debt = tl_currency_numbered((int64_t)number);
    char advice[200] = "if only a spreadsheet has added the sign, save the amounts without it";

    if (column != NULL)
        TL_SHORTEN(advice, "see column \"%s\"; " TL_IGNORE_ADVICE, column);
    return tl_why_set(&result->why, TL_ERR_REFUSED, "the row is in %s, but its debt is in %s; %s",
                      result->currency->code, debt != NULL ? debt->code : "another currency",
                      advice);
}

static enum tl_status check_decimals(struct tl_map_result *result, size_t number)
{
    const struct tl_currency *debt = tl_currency_numbered((int64_t)number);

    if (debt == NULL || (result->decimals & ~(1u << debt->decimals)) == 0)
        return TL_OK;
    return tl_why_set(&result->why, TL_ERR_REFUSED,
                      "the debt is in %s, which has %u decimals; import this row with a mapping "
                      "that has \"money: {unit: major, decimals: %u}\"",
                      debt->code, (unsigned)debt->decimals, (unsigned)debt->decimals);
}

/* A spreadsheet's format may add its own country's sign, so for a new debt the mapping decides. */
static void warn_once(struct tl_row_currency *check, const struct tl_csv_row *row,
                      const struct tl_map_result *result)
{
    if (!check->warned)
        tl_warn(check->listener, NULL,
                "line %zu has an amount in %s, but its debt gets the mapping's currency, which is "
                "another",
                row->line, result->currency->code);
    check->warned = true;
}

/* The row says nothing against that currency. */
static bool allows(const struct tl_map_result *result, size_t number)
{
    return result->currency == NULL || result->currency->number == number ||
           (result->or_yuan && number == YUAN);
}

/* The ledger's word counts, then that of the file's agreement, then that of the first row. */
static enum tl_status check_posting(struct tl_row_currency *check, struct tl_map_result *result,
                                    uint32_t stated, const char *column, struct tl_why *why)
{
    size_t *known = currency_at(&check->cases, &result->case_id);

    if (*known == 0 && check->client != NULL) {
        const enum tl_status status = ledger_currency(check, &result->case_id, known, why);

        if (status != TL_OK)
            return status;
    }
    if (*known == 0)
        *known = opened_debt(check, &result->case_id).currency;
    if (*known == 0)
        *known = stated;
    if (stated != 0 && !allows(result, *known))
        return refuse(result, *known, column);
    return check_decimals(result, *known);
}

enum tl_status tl_row_currency_check(struct tl_row_currency *check, const struct tl_csv_row *row,
                                     struct tl_map_result *result, struct tl_why *why)
{
    const struct tl_marked_currency marked = tl_marks_currency(check->marks, row, 0);
    const uint32_t opened = tl_opened_in(result);
    const bool has_money = opened != 0 || posts(result, false);
    const char *column = NULL;
    uint32_t stated;

    /* A sign beside the amount goes before a column that may be about another amount. */
    if (marked.currency != NULL && (marked.sure || result->currency == NULL)) {
        const struct tl_marked_currency rival =
            tl_marks_currency(check->marks, row, marked.currency->number);

        column = check->marks->column[marked.column].name;
        result->currency = marked.currency;
        result->or_yuan = false;
        if (has_money && rival.currency != NULL && rival.sure == marked.sure)
            return tl_why_set(&result->why, TL_ERR_REFUSED,
                              "column \"%s\" says %s, but column \"%s\" says %s; list the one that "
                              "is about another amount under \"ignore\"",
                              column, marked.currency->code,
                              check->marks->column[rival.column].name, rival.currency->code);
    }
    if (result->currency == NULL && result->decimals == 0)
        return TL_OK;
    stated = result->currency != NULL ? result->currency->number : 0;
    if (opened != 0 && !allows(result, opened)) {
        if (column != NULL)
            return refuse(result, opened, column);
        warn_once(check, row, result);
        stated = 0;
    }
    if (column == NULL && stated != 0 && check->opened->any_sign &&
        stated == opened_debt(check, &result->case_id).sign)
        stated = 0; /* the sign is the file's format: it stands beside the debt too */
    if (check_decimals(result, opened) != TL_OK)
        return TL_ERR_REFUSED;
    return posts(result, opened != 0) ? check_posting(check, result, stated, column, why) : TL_OK;
}

void tl_row_currency_free(struct tl_row_currency *check)
{
    tl_index_free(&check->cases);
}

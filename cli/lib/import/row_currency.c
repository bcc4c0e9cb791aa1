/* Compares the currency that a row states with that of its debt. */
#include "row_currency.h"

#include "base/tell.h"
#include "client/requests.h"
#include "mapping/column_role.h"

#include "tl/case.h"

/* Of two such columns, as "Local Currency" and "Document Currency", neither is known to apply. */
void tl_row_currency_bind(struct tl_row_currency *check, const struct tl_csv_row *header)
{
    size_t found = 0;

    check->column = -1;
    for (size_t i = 0; header != NULL && i < header->count; i++)
        if (tl_role_by_name(TL_LIST_CURRENCY, header->field[i]).score == 100)
            check->column = found++ == 0 ? (int)i : -1;
}

/* The currency that the row's entries name, or 0; and whether they have an amount at all. */
static uint32_t entries_currency(const struct tl_map_result *result, bool *has_amount)
{
    for (uint32_t i = 0; i < result->count; i++) {
        const struct tl_record *record = result->made[i].type->body;
        struct tl_entry entry;
        union tl_body body;

        for (size_t f = 0; f < record->count; f++)
            *has_amount = *has_amount || record->fields[f].kind == TL_FIELD_I64;
        if (result->made[i].type->code == TL_ENTRY_AGREEMENT &&
            tl_entry_decode(&entry, &body, NULL, result->made[i].bytes) == TL_OK)
            return body.agreement.currency;
    }
    return 0;
}

static enum tl_status ledger_currency(struct tl_client *client, const struct tl_id *case_id,
                                      size_t *currency, struct tl_why *why)
{
    const struct tl_case_query query = {.case_id = *case_id};
    struct tl_case_reply reply;
    struct tl_case found;
    struct tl_why cause = {0};
    enum tl_status status = tl_ask_case(client, &query, &reply, &cause);

    if (status == TL_OK)
        status = reply.value.len > 0 ? tl_case_decode(&found, reply.value) : TL_ERR_NOT_FOUND;
    if (status == TL_OK)
        *currency = found.currency;
    if (status == TL_OK || status == TL_ERR_NOT_FOUND)
        return TL_OK;
    *why = cause;
    return tl_why_wrap(why, TL_ERR_IO, "cannot look up the currency of a case");
}

static enum tl_status refuse(struct tl_map_result *result, size_t number)
{
    const struct tl_currency *debt = tl_currency_numbered((int64_t)number);

    return tl_why_set(&result->why, TL_ERR_REFUSED, "the row is in %s, but its debt is in %s",
                      result->currency->code, debt != NULL ? debt->code : "another currency");
}

/* A spreadsheet's format may add its own country's sign, so for a new debt the mapping decides. */
static enum tl_status warn_once(struct tl_row_currency *check, const struct tl_csv_row *row,
                                const struct tl_map_result *result)
{
    if (!check->warned)
        tl_warn(check->listener, NULL,
                "line %zu has an amount in %s, but its debt gets the mapping's currency, which is "
                "another",
                row->line, result->currency->code);
    check->warned = true;
    return TL_OK;
}

enum tl_status tl_row_currency_check(struct tl_row_currency *check, const struct tl_csv_row *row,
                                     struct tl_map_result *result, struct tl_why *why)
{
    const struct tl_digest key = {tl_get_u64be(result->case_id.b),
                                  tl_get_u64be(result->case_id.b + 8) | 1u};
    struct tl_bytes cell = check->column >= 0 && (size_t)check->column < row->count
                               ? row->field[check->column]
                               : TL_BYTES_NONE;
    const struct tl_currency *stated = cell.len > 0 ? tl_currency_find(cell) : NULL;
    bool has_amount = false;
    enum tl_status status = TL_OK;
    uint32_t named;
    size_t *known;

    if (stated != NULL)
        result->currency = stated;
    if (result->currency == NULL)
        return TL_OK;
    named = entries_currency(result, &has_amount);
    if (!has_amount)
        return TL_OK;
    if (named != 0 && named != result->currency->number)
        return stated != NULL ? refuse(result, named) : warn_once(check, row, result);
    known = tl_index_at(&check->cases, key);
    if (*known == 0 && named == 0 && check->client != NULL)
        status = ledger_currency(check->client, &result->case_id, known, why);
    if (*known == 0)
        *known = result->currency->number;
    return status == TL_OK && *known != result->currency->number ? refuse(result, *known) : status;
}

void tl_row_currency_free(struct tl_row_currency *check)
{
    tl_index_free(&check->cases);
}

/* Checks payments against the day their debts were taken over, and keeps back returns. */
#include "private.h"

#include "bank_files/statement.h"
#include "base/tell.h"
#include "client/requests.h"
#include "mapping/column_role.h"

#include "tl/basics.h"
#include "tl/case.h"
#include "tl/replay.h"

/* In the index 0 is "not seen", so a day is kept as its distance from this one. */
#define NEVER (TL_DATE_MIN - 1)

static size_t *day_at(struct tl_row_payment *check, const struct tl_id *id)
{
    return tl_index_at(&check->cases,
                       (struct tl_digest){tl_get_u64be(id->b), tl_get_u64be(id->b + 8) | 1u});
}

static size_t kept(int32_t day)
{
    return (size_t)(day - NEVER) + 1u;
}

/* The history runs backward, and only the first such entry can have taken effect. */
static enum tl_status history_day(struct tl_client *client, const struct tl_id *id, int32_t *day,
                                  struct tl_why *why)
{
    struct tl_history_query query = {.case_id = *id, .from = UINT64_MAX, .limit = TL_API_PAGE_MAX};
    struct tl_leaf_page page = {.more = true};
    enum tl_status status = TL_OK;

    while (page.more && status == TL_OK) {
        struct tl_leaf_item item;
        struct tl_leaf leaf;
        struct tl_entry entry;

        status = tl_ask_history(client, &query, &page, why);
        while (status == TL_OK && tl_list_next(&page.leaves, &tl_leaf_item_record, &item))
            if (tl_record_decode(&tl_leaf_record, &leaf, item.leaf) == TL_OK &&
                leaf.kind == TL_LEAF_ENTRY &&
                tl_record_decode(&tl_entry_record, &entry, leaf.bytes) == TL_OK &&
                entry.type == TL_ENTRY_TAKEN_OVER)
                *day = entry.value_date;
        query.from = page.next;
    }
    return status == TL_ERR_PRUNED ? TL_OK : status;
}

/* The case knows the day it came to the ledger, which is no earlier.  That stands in where the
 * node has pruned the entry. */
static enum tl_status take_over_day(struct tl_row_payment *check, const struct tl_id *id,
                                    int32_t *day, struct tl_why *why)
{
    struct tl_case_reply reply;
    struct tl_case found;
    struct tl_why cause = {0};
    enum tl_status status =
        tl_ask_case(check->client, &(struct tl_case_query){.case_id = *id}, &reply, &cause);

    *day = NEVER;
    if (status == TL_OK)
        status = reply.value.len > 0 ? tl_case_decode(&found, reply.value) : TL_ERR_NOT_FOUND;
    if (status == TL_OK && found.taken_over) {
        *day = found.came_on;
        status = history_day(check->client, id, day, &cause);
    }
    if (status == TL_OK || status == TL_ERR_NOT_FOUND)
        return TL_OK;
    if (status != TL_ERR_DENIED && status != TL_ERR_REFUSED) {
        *why = cause;
        return tl_why_wrap(why, TL_ERR_IO, "cannot look up when a case was taken over");
    }
    if (!check->blind)
        tl_warn(check->listener, NULL,
                "cannot check that the payments are later than their debts' take-over: %s",
                cause.text);
    check->blind = true;
    return TL_OK;
}

static enum tl_status day_check(struct tl_row_payment *check, int32_t paid_on,
                                struct tl_map_result *result, struct tl_why *why)
{
    size_t *known = day_at(check, &result->case_id);

    /* A file that tells a debt from its beginning has every payment once. */
    if (*known == 0 && tl_opened_find(check->opened, &result->case_id) != NULL)
        *known = kept(NEVER);
    if (*known == 0) {
        int32_t taken_on;
        const enum tl_status status = take_over_day(check, &result->case_id, &taken_on, why);

        if (status != TL_OK)
            return status;
        *known = kept(taken_on);
    }
    if (kept(paid_on) >= *known)
        return TL_OK;
    return tl_why_set(&result->why, TL_ERR_REFUSED,
                      "the debt was taken over as of %s, so its open amount should already allow "
                      "for this earlier payment; "
                      "if it does not, record the payment by hand",
                      TL_DATE((int32_t)(*known - 1u) + NEVER));
}

static bool says_returned(const struct tl_csv_row *row)
{
    for (size_t i = 0; i < row->count; i++)
        if (tl_bank_says_returned(row->field[i]))
            return true;
    return false;
}

enum tl_status tl_row_payment_check(struct tl_row_payment *check, const struct tl_csv_row *row,
                                    struct tl_map_result *result, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (result->skipped && result->unmet != NULL && result->unmet->test == TL_MAP_ABOVE &&
        check->map->case_find.len > 0 && says_returned(row))
        return tl_why_set(&result->why, TL_ERR_REFUSED,
                          "it looks like a returned payment, so its debt stays paid until you "
                          "reverse the payment");
    for (uint32_t i = 0; i < result->count && check->client != NULL && status == TL_OK; i++)
        if (result->made[i].type->code == TL_ENTRY_PAYMENT ||
            result->made[i].type->code == TL_ENTRY_PAYMENT_SHARE)
            status = day_check(check, result->made[i].date, result, why);
    return status;
}

static bool shows_balance(const struct tl_map_value *value)
{
    for (uint32_t i = 0; i < value->parts && !value->hashed; i++)
        if (value->part[i].name.ptr != NULL &&
            tl_role_by_name(TL_LIST_BALANCE, value->part[i].name) > 0)
            return true;
    return false;
}

void tl_row_payment_report(const struct tl_row_payment *check)
{
    if (check->map->case_find.len > 0 && shows_balance(&check->map->ref))
        tl_warn(check->listener, NULL,
                "the mapping puts your account's balance on the shared ledger; add \"hashed: "
                "true\" to its ref and payment, "
                "which records nothing twice");
}

void tl_row_payment_free(struct tl_row_payment *check)
{
    tl_index_free(&check->cases);
}

/* Finds the debts whose personal data the vault has lost, so that the list stores it whole again.
 *
 * The records say what the vault was given, not what it has.  The two differ after a restore: the
 * ledger comes back from the other members and names versions that the backup lacks. */
#include "plan.h"

#include "base/tell.h"
#include "client/asks.h"
#include "records/restores.h"
#include "workspace/follow.h"

/* True until the source's first new list after a restore is recorded. */
static enum tl_status follows_restore(const struct tl_reconcile *r, bool *follows,
                                      struct tl_why *why)
{
    int64_t restored_s;
    const enum tl_status status = tl_restores_last(r->records, &restored_s, why);

    *follows = restored_s != 0 &&
               tl_db_number(r->records->db,
                            "SELECT count(*) FROM run WHERE kind = '" TL_RUN_RECONCILE "' AND state"
                            " = '" TL_RUN_RECORDED "' AND source = ? AND began_s > ?",
                            TL_VALUES(r->run.source, restored_s), 0) == 0;
    return status == TL_OK ? tl_db_status(r->records->db, why) : status;
}

/* Each look is in the read log, so it is only for debts that get a change anyway. */
static bool is_doubtful(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                        bool restored)
{
    if (debt->erased || (debt->stored.name == 0 && debt->stored.address == 0))
        return false;
    return restored ? tl_list_customer_of(r, debt) != NULL && (debt->open || debt->item != NULL)
                    : tl_list_person_is_due(r, debt) || tl_list_fields_are_due(r, debt);
}

static enum tl_status look_at(struct tl_reconcile *r, struct tl_list_debt *const *page,
                              size_t count, struct tl_why *why)
{
    struct tl_asks asks = {.method = TL_METHOD_VAULT_GET};
    enum tl_status status;

    for (size_t i = 0; i < count; i++)
        (void)tl_asks_add(&asks, &tl_vault_query_record,
                          &(struct tl_vault_query){page[i]->id, tl_bytes_str("import")});
    status = tl_asks_send(&asks, r->ws->client, why);
    for (size_t i = 0; i < count && status == TL_OK; i++) {
        const enum tl_status found = tl_asks_answer(&asks, i).status;

        page[i]->lost = found == TL_ERR_NOT_FOUND || found == TL_ERR_CORRUPT;
    }
    tl_asks_clear(&asks);
    return status;
}

static void forget_lost(struct tl_reconcile *r)
{
    const char *example = NULL;
    size_t lost = 0;

    for (size_t i = 0; i < r->debts; i++) {
        if (!r->debt[i].lost)
            continue;
        r->debt[i].given = r->debt[i].stored;
        r->debt[i].stored = (struct tl_stored_person){0};
        if (lost++ == 0)
            example = r->debt[i].number;
    }
    if (lost == 0)
        return;
    tl_warn(tl_workspace_listener(r->ws), NULL,
            "debts whose personal data is missing from the vault: %zu, such as %s; the list stores "
            "their names and addresses again, but not their notes",
            lost, example);
    tl_list_customers_recall(r);
}

/* A list that went by unchecked would end the search for good. */
static enum tl_status refuse_unchecked(const struct tl_reconcile *r, struct tl_why *why)
{
    for (size_t i = 0; i < r->debts; i++)
        if (is_doubtful(r, &r->debt[i], true))
            return tl_why_set(why, TL_ERR_DENIED,
                              "this is the source's first list since a restore, so use a key with "
                              "the vault right to look for lost names and addresses");
    return TL_OK;
}

enum tl_status tl_list_lost_find(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_list_debt *page[TL_ASKS_PAGE];
    size_t count = 0;
    bool restored;
    enum tl_status status = follows_restore(r, &restored, why);

    if (status == TL_OK && !tl_workspace_may(r->ws, TL_RIGHT_VAULT))
        return restored ? refuse_unchecked(r, why) : TL_OK;
    for (size_t i = 0; i < r->debts && status == TL_OK; i++) {
        if (is_doubtful(r, &r->debt[i], restored))
            page[count++] = &r->debt[i];
        if (count == TL_ASKS_PAGE || (count > 0 && i + 1u == r->debts)) {
            status = look_at(r, page, count, why);
            count = 0;
        }
    }
    if (status == TL_OK)
        forget_lost(r);
    return tl_why_wrap(why, status, "cannot check the vault");
}

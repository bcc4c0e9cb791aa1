/* Finds the debts whose personal data the vault has lost, so that the list stores it whole again.
 *
 * The records say what the vault was given, not what it has.  The two differ after a restore: the
 * ledger comes back from the other members and names versions that the backup lacks. */
#include "plan.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/vault_read.h"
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

/* `host` is the array of the debts that were asked for. */
static void note_answer(void *host, size_t index, const struct tl_answer *answer)
{
    struct tl_list_debt **asked = host;

    asked[index]->lost = answer->status == TL_ERR_NOT_FOUND || answer->status == TL_ERR_CORRUPT;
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
    size_t count = 0;
    bool restored;
    enum tl_status status = follows_restore(r, &restored, why);

    if (status == TL_OK && !tl_workspace_may(r->ws, TL_RIGHT_VAULT))
        return restored ? refuse_unchecked(r, why) : TL_OK;

    struct tl_list_debt **asked = tl_mem_new(r->debts, sizeof *asked);
    struct tl_id *ids = tl_mem_new(r->debts, sizeof *ids);

    for (size_t i = 0; i < r->debts; i++)
        if (is_doubtful(r, &r->debt[i], restored)) {
            asked[count] = &r->debt[i];
            ids[count++] = r->debt[i].id;
        }
    if (status == TL_OK)
        status = tl_vault_read_each(
            r->ws->client, &(struct tl_vault_reading){ids, count, "import", note_answer, asked},
            why);
    tl_mem_free(asked);
    tl_mem_free(ids);
    if (status == TL_OK)
        forget_lost(r);
    return tl_why_wrap(why, status, "cannot check the vault");
}

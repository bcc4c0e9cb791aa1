/* Finds and deletes the labels that belong to no case. */
#include "strays.h"

#include "base/mem.h"
#include "labels.h"
#include "on_ledger.h"

#define CANDIDATES                                                                                 \
    "SELECT case_id, claim FROM label WHERE sealed IS NOT NULL AND (learned = 0 OR"                \
    " substr(source, 1, 6) = 'guest_')"
#define OF_ERASED " AND mark IN (SELECT mark FROM label WHERE sealed IS NULL)"

struct ids {
    struct tl_id *id;
    size_t count;
    size_t cap;
};

/* A case that the key may not see, such as a recalled one, is a case all the same. */
static enum tl_status keep_strays(struct ids *ids, struct tl_client *client, struct tl_why *why)
{
    bool *imported = tl_mem_new(ids->count + 1u, sizeof *imported);
    struct tl_why cause = {0};
    const enum tl_status status =
        tl_on_ledger_imported(client, ids->id, ids->count, imported, &cause);
    size_t kept = 0;

    for (size_t i = 0; i < ids->count && status == TL_OK; i++)
        if (!imported[i] && tl_on_ledger_lacks(client, &ids->id[i]))
            ids->id[kept++] = ids->id[i];
    ids->count = kept;
    tl_mem_free(imported);
    return status == TL_OK || status == TL_ERR_DENIED ? TL_OK
                                                      : tl_why_set(why, status, "%s", cause.text);
}

static enum tl_status delete_all(struct tl_records *records, const struct ids *ids,
                                 struct tl_why *why)
{
    enum tl_status status;

    tl_db_begin(records->db);
    for (size_t i = 0; i < ids->count; i++)
        tl_db_put(records->db, "DELETE FROM label WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&ids->id[i])));
    tl_db_script(records->db, "UPDATE book SET erased = 0");
    status = tl_records_commit(records->db, why);
    return status == TL_OK ? tl_records_scrub(records->db, why) : status;
}

enum tl_status tl_strays_drop(struct tl_records *records, struct tl_client *client,
                              enum tl_strays which, struct tl_why *why)
{
    struct ids ids = {0};
    enum tl_status status;

    TL_EACH_ROW (row, records->db, which == TL_STRAYS_ALL ? CANDIDATES : CANDIDATES OF_ERASED, NULL,
                 0) {
        ids.id = tl_mem_grow(ids.id, &ids.cap, ids.count + 1u, sizeof *ids.id);
        if (!tl_label_is_claimed(&(struct tl_label){.claim = row->cell[1].number}) &&
            tl_cell_to_case(&ids.id[ids.count], &row->cell[0]))
            ids.count++;
    }
    status = tl_db_status(records->db, why);
    if (status == TL_OK)
        status = keep_strays(&ids, client, why);
    if (status == TL_OK && ids.count > 0)
        status = delete_all(records, &ids, why);
    tl_mem_free(ids.id);
    return status;
}

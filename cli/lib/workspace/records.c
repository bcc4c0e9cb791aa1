/* Opens the member's records. */
#include "inside.h"

#include "names/own_names.h"

enum tl_status tl_workspace_records(struct tl_workspace *ws, struct tl_records **records,
                                    struct tl_why *why)
{
    const struct tl_genesis_file *genesis;
    enum tl_status status = tl_workspace_genesis(ws, &genesis, why);

    *records = &ws->records;
    if (status == TL_OK && ws->records.db == NULL)
        return tl_own_file_open(&ws->records.db, &genesis->chain_id, true, why);
    if (status == TL_OK)
        tl_db_reset(ws->records.db);
    return status;
}

/* Keeps the note of an upload that is being recorded among the sender's named numbers. */
#include "loading.h"

#include "messages.h"

static const char *const names[TL_LOADING_KINDS] = {"loading list", "loading bank", "loading undo"};

void tl_loading_note(struct tl_records *records, uint32_t kind, bool loading)
{
    tl_sender_set(records, names[kind], loading, "");
}

void tl_loading_clear(struct tl_records *records)
{
    tl_db_put(records->db, "DELETE FROM sender WHERE name LIKE 'loading %'", NULL, 0);
}

bool tl_loading_holds(struct tl_records *records)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM sender WHERE name LIKE 'loading %' AND number <> 0 LIMIT 1",
                        NULL, 0, 0) != 0;
}

bool tl_loading_noted(struct tl_records *records, uint32_t kind)
{
    return tl_sender_number(records, names[kind]) != 0;
}

/* Finds and changes a guest's row. */
#include "private.h"

enum tl_status tl_hosted_find(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_guest_row *row, struct tl_why *why)
{
    const char *name = tl_in_text(in, "guest");
    uint32_t number = tl_workspace_guest(ws);
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    if (number != 0 || name == NULL || tl_guest_find(tl_bytes_str(name), &number))
        (void)tl_guest_row_of(records, number, row);
    else
        (void)tl_guest_row_named(records, name, row);
    status = tl_db_status(records->db, why);
    if (status == TL_OK && row->number == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "guest", "you have no guest of that name or id");
    return status;
}

enum tl_status tl_hosted_store(struct tl_workspace *ws, struct tl_guest_row *row,
                               enum tl_status (*change)(struct tl_records *records,
                                                        struct tl_guest_row *row, const void *how,
                                                        struct tl_why *why),
                               const void *how, struct tl_why *why)
{
    struct tl_guest_row stored;
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    if (tl_guest_row_of(records, row->number, &stored))
        *row = stored;
    status = change(records, row, how, why);
    if (status == TL_OK)
        tl_guest_row_put(records, row);
    if (status == TL_OK || tl_db_status(records->db, NULL) != TL_OK)
        return tl_records_commit(records->db, why);
    tl_db_rollback(records->db);
    return status;
}

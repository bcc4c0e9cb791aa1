/* Keeps an admin's choice to require a second factor. */
#include "codes_required.h"

#include "records/messages.h"
#include "workspace/inside.h"

#include "tl/security.h"

#define NAME "staff_codes_required"

bool tl_staff_codes_are_required(struct tl_records *records)
{
    return tl_sender_number(records, NAME) != 0;
}

enum tl_status tl_staff_codes_require(struct tl_workspace *ws, bool required, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_sender_set(records, NAME, required, "");
    tl_security_note(ws, required ? "codes_required" : "codes_optional", "all staff");
    return tl_records_commit(records->db, why);
}

/* Finds the guest of a session or a link, and closes a guest's accounts. */
#include "guest_staff.h"

#include "account.h"

#include "tl/check.h"
#include "tl/party.h"

static enum tl_status guest_by(struct tl_workspace *ws, const char *sql, const char *secret,
                               uint32_t *guest, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_hash hash;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    *guest = 0;
    if (status != TL_OK)
        return status;
    tl_staff_secret_hash(&hash, secret);
    TL_FIRST_ROW (row, records->db, sql, TL_VALUES(tl_cell_hash(&hash))) {
        if (!tl_guest_find(row->cell[0].bytes, guest))
            *guest = 0;
    }
    return tl_db_status(records->db, why);
}

enum tl_status tl_guest_of_session(struct tl_workspace *ws, const char *secret, uint32_t *guest,
                                   struct tl_why *why)
{
    return guest_by(ws,
                    "SELECT seat FROM guest_staff WHERE id = (SELECT staff FROM"
                    " guest_staff_session WHERE hash = ?)",
                    secret, guest, why);
}

enum tl_status tl_guest_of_link(struct tl_workspace *ws, const char *secret, uint32_t *guest,
                                struct tl_why *why)
{
    return guest_by(ws, "SELECT seat FROM guest_staff WHERE link = ?", secret, guest, why);
}

enum tl_status tl_guest_staff_close(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_staff_directory roster;
    const enum tl_status status = tl_roster_open(&roster, ws, why);
    const struct tl_cell cells[] = {tl_cell_int(roster.now_s), tl_cell_text(roster.guest_id)};

    if (status != TL_OK)
        return status;
    TL_CHECK(roster.guest != 0);
    tl_db_begin(roster.db);
    tl_db_put(roster.db,
              "UPDATE guest_staff SET " TL_STAFF_REMOVED " WHERE seat = ? AND removed_s = 0", cells,
              2);
    tl_db_put(roster.db,
              "DELETE FROM guest_staff_session WHERE staff IN (SELECT id FROM guest_staff WHERE"
              " seat = ?)",
              &cells[1], 1);
    return tl_roster_end(&roster, TL_OK, why);
}

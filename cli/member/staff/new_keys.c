/* Proves the staff's accounts again, with the keys that have replaced theirs. */
#include "new_keys.h"

#include "private.h"

#include "tl/party.h"

static void save_moved(const struct tl_staff_directory *roster, struct tl_staff_account *after,
                       const struct tl_staff_account *before)
{
    if (!tl_staff_codes_move(after, before))
        return; /* it stays locked, until an admin makes a new link */
    tl_staff_account_end_sessions(roster, after);
    tl_staff_account_save(roster, after);
}

enum tl_status tl_staff_move_seat(struct tl_workspace *ws, const struct tl_pubkey *former,
                                  struct tl_why *why)
{
    struct tl_staff_directory roster;
    struct tl_staff_account before;
    struct tl_staff_account after;
    enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(roster.db);
    if (tl_staff_account_find(&roster, "WHERE public_key = ?",
                              tl_cell_blob(tl_bytes(former->b, sizeof former->b)), &before) &&
        tl_staff_account_is_open(&roster, &before)) {
        after = before;
        status = tl_seat_take(&roster, &after, why);
        /* While the node is down, an account keeps whatever seat it has. */
        if (status == TL_OK && memcmp(after.is.key.b, former->b, sizeof former->b) == 0)
            status =
                tl_why_set(why, TL_ERR_UNREACHABLE, "the node does not say which seats are free");
        if (status == TL_OK)
            save_moved(&roster, &after, &before);
    }
    tl_wipe(&before, sizeof before);
    tl_wipe(&after, sizeof after);
    return tl_roster_end(&roster, status, why);
}

static void move_guest(const struct tl_staff_directory *roster, const struct tl_keyfile *to)
{
    TL_STAFF_ACCOUNTS (before, roster, "", NULL) {
        struct tl_staff_account after = *before;

        after.key = *to;
        after.is.key = to->pub;
        if (tl_staff_account_is_open(roster, before))
            save_moved(roster, &after, before);
        tl_wipe(&after, sizeof after);
    }
}

enum tl_status tl_staff_move_guests(struct tl_workspace *ws, const struct tl_keyfile *from,
                                    const struct tl_keyfile *to, struct tl_why *why)
{
    struct tl_staff_directory roster;
    const enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    roster.former_key = from;
    tl_db_begin(roster.db);
    TL_FEW_ROWS (row, roster.db, "SELECT DISTINCT seat FROM guest_staff", NULL, 0) {
        TL_ROW_COPY(roster.guest_id, row, "seat");
        if (tl_guest_find(tl_bytes_str(roster.guest_id), &roster.guest))
            move_guest(&roster, to);
    }
    return tl_roster_end(&roster, TL_OK, why);
}

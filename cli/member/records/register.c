/* Makes the tables of the bank register, erases in them, and copies its pauses. */
#include "register.h"

#include "labels.h"

#define ENTRY_ID 32u

void tl_register_forget(struct tl_records *records, const struct tl_cell *id)
{
    tl_db_put(records->db, "DELETE FROM bank_name WHERE case_id = ?", id, 1);
    tl_db_put(records->db, "DELETE FROM bank_payer WHERE case_id = ?", id, 1);
}

void tl_register_copy_pauses(struct tl_records *records, struct tl_db *book)
{
    if (tl_db_number(records->db, "SELECT stamp FROM bank_pause LIMIT 1", NULL, 0, 0) ==
        tl_db_number(book, "SELECT stamp FROM money_waits LIMIT 1", NULL, 0, 0))
        return;
    tl_db_begin(book);
    tl_db_script(book, "DELETE FROM money_waits");
    TL_EACH_ROW (row, records->db, "SELECT case_id, stamp FROM bank_pause", NULL, 0)
        tl_db_put(book, "INSERT INTO money_waits VALUES (?, ?)", row->cell, 2);
    if (tl_db_status(records->db, NULL) == TL_OK)
        tl_db_script(book, "COMMIT");
    tl_db_rollback(book);
}

bool tl_register_reaches(struct tl_records *records, int32_t on)
{
    return tl_db_number(records->db, "SELECT 1 FROM bank_entry WHERE booked_on >= ? LIMIT 1",
                        TL_VALUES(on), 0) != 0;
}

bool tl_register_posted_after(struct tl_records *records, int32_t on)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM bank_entry WHERE state = 'posted' AND booked_on > ? LIMIT 1",
                        TL_VALUES(on), 0) != 0;
}

void tl_register_add_fee(struct tl_records *records, const struct tl_id *case_id,
                         const char *payment, const struct tl_sighting *fee)
{
    char hex[2][TL_ID_TEXT_BYTES];
    char entry[ENTRY_ID] = "";
    struct tl_sighting row = *fee;
    struct tl_cell cells[] = {tl_cell_case(hex[0], case_id), tl_cell_text(payment),
                              tl_cell_int(fee->gross_minor), tl_cell_int(0)};

    TL_FIRST_ROW (found, records->db,
                  "SELECT entry FROM bank_share s JOIN bank_entry e ON e.id = s.entry WHERE case_id"
                  " = ? AND payment = ? AND choice = 0 AND e.amount_minor > 0",
                  cells, 2)
        tl_cell_copy(entry, ENTRY_ID, tl_row_cell(found, "entry"));
    if (entry[0] == '\0')
        return;
    cells[0] = tl_cell_case(hex[1], &fee->case_id);
    cells[1] = tl_cell_text(fee->payment);
    cells[3] = tl_cell_text(entry);
    tl_db_put(
        records->db,
        "INSERT INTO bank_share (case_id, payment, amount_minor, entry, choice, place, reason,"
        " named, other, listed_on) SELECT CAST(? AS TEXT), CAST(? AS TEXT), CAST(? AS BIGINT),"
        " entry, 0, max(place) + 1, '', 1, '', max(listed_on) FROM bank_share WHERE entry = ?"
        " AND choice = 0 GROUP BY entry",
        cells, 4);
    row.route = TL_ROUTE_BANK;
    row.id = entry;
    row.linked = true;
    tl_sighting_put(records->db, &row);
}

#define CHOSEN " WHERE entry = ? AND choice = 0"

/* Moves the shares behind a place by one.  They pass below zero, because each place is unique. */
static void shift(struct tl_db *db, const char *entry, int64_t after, int64_t by)
{
    const struct tl_cell cells[] = {tl_cell_int(by), tl_cell_text(entry), tl_cell_int(after)};

    tl_db_put(db, "UPDATE bank_share SET place = -1 - (place + ?)" CHOSEN " AND place > ?", cells,
              3);
    tl_db_put(db, "UPDATE bank_share SET place = -1 - place" CHOSEN " AND place < 0", &cells[1], 1);
}

/* It comes first, as links do. */
void tl_register_add_link(struct tl_records *records, const char *entry,
                          const struct tl_id *case_id, const char *payment, int64_t minor)
{
    shift(records->db, entry, -1, 1);
    tl_db_put(
        records->db,
        "INSERT INTO bank_share SELECT entry, 0, 0, CAST(? AS TEXT), CAST(? AS BIGINT), CAST(?"
        " AS TEXT), reason, named, other, listed_on, fee_minor, share_currency FROM"
        " bank_share" CHOSEN " AND place = 1",
        TL_VALUES(TL_ID_TEXT(case_id), minor, payment, entry));
}

void tl_register_drop_link(struct tl_records *records, const char *entry,
                           const struct tl_id *case_id, const char *payment)
{
    const struct tl_cell cells[] = {tl_cell_text(entry), tl_cell_text(TL_ID_TEXT(case_id)),
                                    tl_cell_text(payment)};
    const int64_t place = tl_db_number(
        records->db, "SELECT place FROM bank_share" CHOSEN " AND case_id = ? AND payment = ?",
        cells, 3, -1);

    if (place < 0)
        return;
    tl_db_put(records->db, "DELETE FROM bank_share" CHOSEN " AND place = ?",
              TL_VALUES(cells[0], place));
    shift(records->db, entry, place, -1);
}

bool tl_register_awaits(struct tl_records *records, int32_t on, int32_t days)
{
    return tl_db_number(records->db,
                        "SELECT 1 FROM bank_entry e CROSS JOIN sighting s WHERE e.state = 'waiting'"
                        " AND e.booked_on BETWEEN ? AND ? AND s.day = ? AND s.route <> 'bank' AND"
                        " s.linked = 0 AND 2 * e.amount_minor >= s.gross_minor AND NOT EXISTS"
                        " (SELECT 1 FROM sighting b WHERE b.case_id = s.case_id AND b.payment ="
                        " s.payment AND b.route = 'bank') LIMIT 1",
                        TL_VALUES(on - days, on + days, on), 0) != 0;
}

bool tl_register_went_out(struct tl_records *records, int32_t on, int32_t days, int64_t fee_minor)
{
    return tl_db_number(
               records->db,
               "SELECT 1 FROM (SELECT sum(gross_minor) AS paid FROM sighting WHERE day = ?"
               " AND route <> 'bank' AND kind = 'payment' AND linked = 0 GROUP BY id) s"
               " WHERE EXISTS (SELECT 1 FROM bank_entry e WHERE e.booked_on BETWEEN ? AND ?"
               " AND e.state IN ('waiting', 'aside') AND e.decided_by = '' AND"
               " -e.amount_minor BETWEEN s.paid AND s.paid + ?) OR EXISTS (SELECT 1 FROM"
               " bank_spent t WHERE t.booked_on BETWEEN ? AND ? AND t.amount_minor ="
               " -s.paid) LIMIT 1",
               TL_VALUES(on, on, on + days, fee_minor, on, on + days), 0) != 0;
}

bool tl_register_has_waiting_out(struct tl_records *records)
{
    return tl_db_number(
               records->db,
               "SELECT 1 FROM bank_entry WHERE state = 'waiting' AND amount_minor < 0 LIMIT 1",
               NULL, 0, 0) != 0;
}

struct tl_register_waiting tl_register_waiting(struct tl_records *records)
{
    struct tl_register_waiting waiting = {0};

    TL_FIRST_ROW (row, records->db,
                  "SELECT count(*), min(booked_on) FROM bank_entry WHERE state = 'waiting'", NULL,
                  0)
        waiting = (struct tl_register_waiting){row->cell[0].number, (int32_t)row->cell[1].number};
    return waiting;
}

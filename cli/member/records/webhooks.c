/* Stores the positions and failures of webhooks. */
#include "webhooks.h"

#include "base/mem.h"
#include "base/today.h"

#define ACTIVE_S 300

#define SELECT                                                                                     \
    "SELECT name, version, place, anchor, busy, stopped, failures, due_ms, failing_s, waiting_s,"  \
    " delivered, delivered_s, problem, seen_s, restores FROM webhook"

void tl_webhook_row_add(struct tl_records *records, const char *name,
                        const struct tl_event_cursor *start, int64_t restores)
{
    tl_db_begin(records->db);
    tl_db_put(records->db,
              "INSERT INTO webhook VALUES (?, 1, ?, ?, 0, 0, 0, 0, 0, 0, 0, 0, '', ?, ?)"
              " ON CONFLICT DO NOTHING",
              TL_VALUES(name, start->text, start->text, tl_now_s(), restores));
    if (tl_records_commit(records->db, NULL) != TL_OK)
        return; /* the failure stays in the handle */
}

static void row_take(struct tl_webhook_row *row, const struct tl_db_row *from)
{
    *row = (struct tl_webhook_row){.version = from->cell[1].number,
                                   .busy = from->cell[4].number != 0,
                                   .stopped = from->cell[5].number != 0,
                                   .failures = from->cell[6].number,
                                   .due_ms = from->cell[7].number,
                                   .failing_s = from->cell[8].number,
                                   .waiting_s = from->cell[9].number,
                                   .delivered = from->cell[10].number,
                                   .delivered_s = from->cell[11].number,
                                   .seen_s = from->cell[13].number,
                                   .restores = from->cell[14].number};
    tl_cell_copy(row->name, sizeof row->name, &from->cell[0]);
    tl_cell_copy(row->position.text, sizeof row->position.text, &from->cell[2]);
    tl_cell_copy(row->anchor.text, sizeof row->anchor.text, &from->cell[3]);
    tl_cell_copy(row->problem, sizeof row->problem, &from->cell[12]);
}

void tl_webhook_row_read(struct tl_records *records, const char *name, struct tl_webhook_row *out)
{
    *out = (struct tl_webhook_row){.version = 0};
    TL_FEW_ROWS (row, records->db, SELECT " WHERE name = ?", TL_VALUES(name))
        row_take(out, row);
}

enum tl_status tl_webhook_row_write(struct tl_records *records, struct tl_webhook_row *row,
                                    struct tl_why *why)
{
    enum tl_status status;
    int64_t changed;

    tl_db_begin(records->db);
    changed = tl_db_run(records->db,
                        "UPDATE webhook SET version = version + 1, place = ?, anchor = ?, busy = ?,"
                        " stopped = ?, failures = ?, due_ms = ?, failing_s = ?, waiting_s = ?,"
                        " delivered = ?, delivered_s = ?, problem = ?, restores = ?"
                        " WHERE name = ? AND version = ?",
                        TL_VALUES(row->position.text, row->anchor.text, row->busy, row->stopped,
                                  row->failures, row->due_ms, row->failing_s, row->waiting_s,
                                  row->delivered, row->delivered_s, row->problem, row->restores,
                                  row->name, row->version));
    status = tl_records_commit(records->db, why);
    if (status != TL_OK)
        return status;
    if (changed != 1)
        return TL_ERR_CONFLICT;
    row->version++;
    return TL_OK;
}

void tl_webhook_row_seen(struct tl_records *records, const char *name)
{
    (void)tl_db_run(records->db, "UPDATE webhook SET seen_s = ? WHERE name = ?",
                    TL_VALUES(tl_now_s(), name));
}

struct tl_webhook_rows tl_webhook_rows(struct tl_records *records)
{
    struct tl_webhook_rows rows = {0};

    TL_FEW_ROWS (from, records->db, SELECT " ORDER BY name", NULL, 0) {
        rows.item = tl_mem_grow(rows.item, &rows.cap, rows.count + 1u, sizeof *rows.item);
        row_take(&rows.item[rows.count++], from);
    }
    return rows;
}

bool tl_webhook_row_is_active(const struct tl_webhook_row *row)
{
    return tl_now_s() - row->seen_s < ACTIVE_S;
}

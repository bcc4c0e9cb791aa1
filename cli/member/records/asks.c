/* Reads and writes requests and answers.  messages.c makes and erases their tables. */
#include "asks.h"

#include "labels.h"

#include "base/mem.h"

#include "tl/clock.h"

/* The reply's own words are sealed under its id, so these take another. */
#define NOTES_ID 40u
static const char *notes_id(char out[NOTES_ID], const char *id)
{
    TL_FORMAT_INTO(out, NOTES_ID, "ask %.32s", id);
    return out;
}

bool tl_ask_row_read(struct tl_records *records, const char *id, struct tl_ask_row *out)
{
    *out = (struct tl_ask_row){.id = ""};
    TL_FIRST_ROW (found, records->db,
                  "SELECT id, case_id, debtor, due_on, unread, sealed FROM ask WHERE id = ?",
                  TL_VALUES(id)) {
        char notes[NOTES_ID];

        *out = (struct tl_ask_row){.debtor = (uint8_t)tl_row_int(found, "debtor"),
                                   .due_on = (int32_t)tl_row_int(found, "due_on"),
                                   .unread = tl_row_int(found, "unread") != 0};
        TL_ROW_COPY(out->id, found, "id");
        out->has_case = tl_cell_to_case(&out->case_id, tl_row_cell(found, "case_id"));
        out->notes =
            tl_sealed_open(records, notes_id(notes, out->id), tl_row_cell(found, "sealed"));
    }
    return out->id[0] != '\0';
}

void tl_ask_row_keep(struct tl_records *records, const struct tl_ask_row *row)
{
    char id[NOTES_ID];
    TL_SEALED(sealed, records, notes_id(id, row->id), row->notes);

    tl_db_put(records->db,
              "INSERT INTO ask VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET due_on ="
              " excluded.due_on, unread = excluded.unread, sealed = excluded.sealed",
              TL_VALUES(row->id,
                        row->has_case ? tl_cell_text(TL_ID_TEXT(&row->case_id)) : tl_cell_text(""),
                        row->debtor, row->due_on, row->unread, sealed));
}

#define PAUSE_DAYS_MAX 30

int32_t tl_ask_pause(struct tl_json *notes, int32_t today, int32_t until_on, bool absence)
{
    until_on = until_on < today + PAUSE_DAYS_MAX ? until_on : today + PAUSE_DAYS_MAX;
    tl_json_set_int(notes, absence ? "away_until" : "checks_until", until_on);
    return until_on;
}

bool tl_ask_pauses(const struct tl_json *notes, bool absence)
{
    return tl_json_get(notes, absence ? "away_until" : "checks_until") != NULL;
}

bool tl_asks_pause(struct tl_records *records, const struct tl_alias *customer,
                   const struct tl_alias *address, int32_t today)
{
    bool paused = false;

    TL_FEW_ROWS (
        found, records->db,
        "SELECT i.id, i.address, a.sealed FROM inbound i CROSS JOIN ask a WHERE i.customer = ?"
        " AND i.time_s > ? AND a.id = i.id",
        TL_VALUES(customer->text, ((int64_t)today - PAUSE_DAYS_MAX - 1) * 86400)) {
        struct tl_json *notes;
        char reply[33];
        char id[NOTES_ID];

        TL_ROW_COPY(reply, found, "id");
        notes = tl_sealed_open(records, notes_id(id, reply), tl_row_cell(found, "sealed"));
        paused = tl_json_get_int(notes, "checks_until") >= today ||
                 (tl_json_get_int(notes, "away_until") >= today &&
                  tl_bytes_eq(tl_row_bytes(found, "address"), tl_bytes_str(address->text)));
        tl_json_free(notes);
        if (paused)
            break;
    }
    return paused;
}

bool tl_answer_row_add(struct tl_records *records, const struct tl_alias *id, const char *reply,
                       const struct tl_json *words, bool to_send)
{
    TL_SEALED(sealed, records, id->text, words);
    const int64_t added = tl_db_run(
        records->db, "INSERT INTO ask_answer VALUES (?, ?, ?, ?, '', ?) ON CONFLICT DO NOTHING",
        TL_VALUES(id->text, reply, (int64_t)tl_clock_wall_ms(), to_send, sealed));

    return added == 1;
}

void tl_answer_row_set(struct tl_records *records, const char *id, const struct tl_json *words,
                       const char *message, bool to_send)
{
    TL_SEALED(sealed, records, id, words);

    tl_db_put(records->db,
              "UPDATE ask_answer SET to_send = ?, message = ?, sealed = ? WHERE id = ? AND sealed"
              " IS NOT NULL",
              TL_VALUES(to_send, message, sealed, id));
}

struct tl_json *tl_answer_rows(struct tl_records *records, const char *reply)
{
    struct tl_json *list = tl_json_array();

    TL_FEW_ROWS (found, records->db,
                 "SELECT id, time_ms, sealed FROM ask_answer WHERE ask = ? ORDER BY time_ms, id",
                 TL_VALUES(reply)) {
        struct tl_json *words;
        char id[33];

        TL_ROW_COPY(id, found, "id");
        words = tl_sealed_open(records, id, tl_row_cell(found, "sealed"));
        if (words != NULL) {
            tl_json_set_int(words, "time_s", tl_row_int(found, "time_ms") / 1000);
            tl_json_add(list, words);
        }
    }
    return list;
}

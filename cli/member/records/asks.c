/* Reads and writes requests and answers.  messages.c makes and erases their tables. */
#include "asks.h"

#include "labels.h"

#include "base/mem.h"

#include "tl/clock.h"

/* The reply's own words are sealed under its id, so these take another. */
#define NOTES_ID 40u
static const char *notes_id(char out[NOTES_ID], const char *id)
{
    (void)snprintf(out, NOTES_ID, "ask %.32s", id);
    return out;
}

struct reading {
    struct tl_records *records;
    struct tl_ask_row *row;
    struct tl_json *list;
};

/* id, case_id, debtor, due_on, unread, sealed */
static bool take_ask(void *host, const struct tl_db_row *found)
{
    const struct reading *r = host;
    const struct tl_cell *cell = found->cell;
    char id[NOTES_ID];

    *r->row = (struct tl_ask_row){.debtor = (uint8_t)cell[2].number,
                                  .due_on = (int32_t)cell[3].number,
                                  .unread = cell[4].number != 0};
    tl_cell_copy(r->row->id, sizeof r->row->id, &cell[0]);
    r->row->has_case = tl_cell_to_case(&r->row->case_id, &cell[1]);
    r->row->notes = tl_sealed_open(r->records, notes_id(id, r->row->id), &cell[5]);
    return false;
}

bool tl_ask_row_read(struct tl_records *records, const char *id, struct tl_ask_row *out)
{
    *out = (struct tl_ask_row){.id = ""};
    tl_db_few(records->db,
              "SELECT id, case_id, debtor, due_on, unread, sealed FROM ask WHERE id = ?",
              (const struct tl_cell[]){tl_cell_text(id)}, 1,
              &(struct tl_db_visitor){take_ask, &(struct reading){.records = records, .row = out}});
    return out->id[0] != '\0';
}

void tl_ask_row_keep(struct tl_records *records, const struct tl_ask_row *row)
{
    char id[NOTES_ID];
    const struct tl_bytes sealed = row->notes != NULL
                                       ? tl_sealed_new(records, notes_id(id, row->id), row->notes)
                                       : TL_BYTES_NONE;
    const struct tl_cell cells[] = {tl_cell_text(row->id),
                                    row->has_case ? tl_cell_text(TL_ID_TEXT(&row->case_id))
                                                  : tl_cell_text(""),
                                    tl_cell_int(row->debtor),
                                    tl_cell_int(row->due_on),
                                    tl_cell_int(row->unread),
                                    row->notes != NULL ? tl_cell_blob(sealed) : tl_cell_text(NULL)};

    tl_db_put(records->db,
              "INSERT INTO ask VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET due_on ="
              " excluded.due_on, unread = excluded.unread, sealed = excluded.sealed",
              cells, TL_COUNT(cells));
    tl_mem_free((void *)sealed.ptr);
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

struct pausing {
    struct tl_records *records;
    const struct tl_alias *address;
    int32_t today;
    bool paused;
};

/* id, address, sealed */
static bool take_pause(void *host, const struct tl_db_row *found)
{
    struct pausing *p = host;
    struct tl_json *notes;
    char reply[33];
    char id[NOTES_ID];

    tl_cell_copy(reply, sizeof reply, &found->cell[0]);
    notes = tl_sealed_open(p->records, notes_id(id, reply), &found->cell[2]);
    p->paused = tl_json_get_int(notes, "checks_until") >= p->today ||
                (tl_json_get_int(notes, "away_until") >= p->today &&
                 tl_bytes_eq(found->cell[1].bytes, tl_bytes_str(p->address->text)));
    tl_json_free(notes);
    return !p->paused;
}

bool tl_asks_pause(struct tl_records *records, const struct tl_alias *customer,
                   const struct tl_alias *address, int32_t today)
{
    const struct tl_cell cells[] = {tl_cell_text(customer->text),
                                    tl_cell_int(((int64_t)today - PAUSE_DAYS_MAX - 1) * 86400)};
    struct pausing p = {records, address, today, false};

    tl_db_few(
        records->db,
        "SELECT i.id, i.address, a.sealed FROM inbound i CROSS JOIN ask a WHERE i.customer = ?"
        " AND i.time_s > ? AND a.id = i.id",
        cells, 2, &(struct tl_db_visitor){take_pause, &p});
    return p.paused;
}

bool tl_answer_row_add(struct tl_records *records, const struct tl_alias *id, const char *reply,
                       const struct tl_json *words, bool to_send)
{
    const struct tl_bytes sealed = tl_sealed_new(records, id->text, words);
    const struct tl_cell cells[] = {tl_cell_text(id->text), tl_cell_text(reply),
                                    tl_cell_int((int64_t)tl_clock_wall_ms()), tl_cell_int(to_send),
                                    tl_cell_blob(sealed)};
    const int64_t added = tl_db_run(
        records->db, "INSERT INTO ask_answer VALUES (?, ?, ?, ?, '', ?) ON CONFLICT DO NOTHING",
        cells, TL_COUNT(cells));

    tl_mem_free((void *)sealed.ptr);
    return added == 1;
}

void tl_answer_row_set(struct tl_records *records, const char *id, const struct tl_json *words,
                       const char *message, bool to_send)
{
    const struct tl_bytes sealed = tl_sealed_new(records, id, words);
    const struct tl_cell cells[] = {tl_cell_int(to_send), tl_cell_text(message),
                                    tl_cell_blob(sealed), tl_cell_text(id)};

    tl_db_put(records->db,
              "UPDATE ask_answer SET to_send = ?, message = ?, sealed = ? WHERE id = ? AND sealed"
              " IS NOT NULL",
              cells, TL_COUNT(cells));
    tl_mem_free((void *)sealed.ptr);
}

/* id, time_ms, sealed */
static bool take_answer(void *host, const struct tl_db_row *found)
{
    const struct reading *r = host;
    struct tl_json *words;
    char id[33];

    tl_cell_copy(id, sizeof id, &found->cell[0]);
    words = tl_sealed_open(r->records, id, &found->cell[2]);
    if (words != NULL) {
        tl_json_set_int(words, "time_s", found->cell[1].number / 1000);
        tl_json_add(r->list, words);
    }
    return true;
}

struct tl_json *tl_answer_rows(struct tl_records *records, const char *reply)
{
    struct reading r = {.records = records, .list = tl_json_array()};

    tl_db_few(records->db,
              "SELECT id, time_ms, sealed FROM ask_answer WHERE ask = ? ORDER BY time_ms, id",
              (const struct tl_cell[]){tl_cell_text(reply)}, 1,
              &(struct tl_db_visitor){take_answer, &r});
    return r.list;
}

/* Reads and writes the journal of messages. */
#include "journal.h"

#include "base/mem.h"
#include "base/today.h"
#include "debtor/secrets.h"
#include "records/devices.h"
#include "workspace/inside.h"

#include "tl/document_box.h"
#include "tl/file.h"

#define NAME_LEAST 6u

enum tl_status tl_messages_open(struct tl_workspace *ws, struct tl_given *given,
                                struct tl_records **records, struct tl_why *why)
{
    enum tl_status status = tl_workspace_records(ws, records, why);

    if (given == NULL)
        return status;
    *given = (struct tl_given){.taker = 0};
    return status == TL_OK ? tl_given_open(given, *records, why) : status;
}

/* ---- reading ---- */

#define COPY(field, at) tl_cell_copy(out->field, sizeof out->field, &row->cell[at])

void tl_journal_row_read(struct tl_journal_row *out, const struct tl_db_row *row)
{
    *out =
        (struct tl_journal_row){.way = (enum tl_way)((uint64_t)row->cell[2].number % TL_ALL_WAYS),
                                .debtor = (uint8_t)row->cell[5].number,
                                .day = (int32_t)row->cell[9].number,
                                .time_s = row->cell[10].number,
                                .offset_min = (int32_t)row->cell[11].number,
                                .outcome = (uint8_t)row->cell[13].number,
                                .ended_on = (int32_t)row->cell[14].number};
    COPY(id, 0);
    COPY(reference, 1);
    COPY(step, 3);
    if (!tl_cell_to_case(&out->case_id, &row->cell[4]))
        out->case_id = (struct tl_id){{0}};
    COPY(address.text, 6);
    COPY(customer.text, 7);
    COPY(person.text, 8);
    COPY(state, 12);
    COPY(tracking, 15);
    TL_SHORTEN(out->detail, "%s",
               tl_cell_chars(&row->cell[16])); /* statements put words before it */
    if (row->cell[17].bytes.len == TL_HASH_BYTES)
        (void)memcpy(out->commitment.b, row->cell[17].bytes.ptr, TL_HASH_BYTES);
}

bool tl_journal_find(struct tl_records *records, const char *sql, const char *value,
                     struct tl_journal_row *out)
{
    *out = (struct tl_journal_row){.id = ""};
    if (value != NULL && value[0] != '\0')
        TL_FIRST_ROW (row, records->db, sql, TL_VALUES(value))
            tl_journal_row_read(out, row);
    return out->id[0] != '\0';
}

struct tl_journal_rows tl_journal_rows(struct tl_records *records, const char *sql,
                                       const char *value)
{
    struct tl_journal_rows rows = {NULL, 0, 0};
    const struct tl_cell cell = tl_cell_text(value);

    TL_EACH_ROW (row, records->db, sql, &cell, value != NULL) {
        rows.item = tl_mem_grow(rows.item, &rows.cap, rows.count + 1u, sizeof *rows.item);
        tl_journal_row_read(&rows.item[rows.count++], row);
    }
    return rows;
}

bool tl_journal_is(const struct tl_journal_row *row, const char *state)
{
    return strcmp(row->state, state) == 0;
}

enum tl_status tl_journal_name(struct tl_records *records, const char *start, char id[33],
                               bool *reply, struct tl_why *why)
{
    size_t found = 0;
    const size_t len = start != NULL ? strspn(start, "0123456789abcdefghijklmnopqrstuvwxyz") : 0;

    if (len < NAME_LEAST || len > 32 || start[len] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "id", "an id has %u to 32 small letters and digits",
                            NAME_LEAST);
    TL_TEXT(end, "%s%s", start, "zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz");
    *reply = false;
    TL_FEW_ROWS (row, records->db,
                 "SELECT id, 0 AS reply FROM message WHERE id >= ? AND id <= ? UNION ALL"
                 " SELECT id, 1 FROM inbound WHERE id >= ? AND id <= ? LIMIT 2",
                 TL_VALUES(start, end, start, end)) {
        tl_cell_copy(id, 33, tl_row_cell(row, "id"));
        *reply = tl_row_int(row, "reply") != 0;
        found++;
    }
    if (found == 1 || tl_db_status(records->db, NULL) != TL_OK)
        return tl_db_status(records->db, why);
    return found == 0
               ? tl_why_field(why, TL_ERR_NOT_FOUND, "id", "no message or reply is '%s'", start)
               : tl_why_field(why, TL_ERR_USAGE, "id", "several ids begin with '%s'", start);
}

/* ---- words ---- */

struct tl_json *tl_words_new(const char *party, const char *address, const char *subject,
                             const char *text)
{
    struct tl_json *words = tl_json_object();
    struct tl_hash salt;

    tl_random(salt.b, sizeof salt.b);
    TL_SET(words, TL_TREE("salt", tl_json_hex(tl_bytes(salt.b, sizeof salt.b))),
           TL_STR("party", party), TL_STR("address", address != NULL ? address : ""),
           TL_STR("subject", subject != NULL ? subject : ""),
           TL_STR("text", text != NULL ? text : ""));
    return words;
}

static char *masked(const char *text, const char *secret)
{
    char *copy = text != NULL ? tl_mem_copy(text, strlen(text)) : NULL;

    if (copy != NULL && secret != NULL)
        tl_secret_mask(copy, secret);
    return copy;
}

struct tl_json *tl_words_sent(const char *address, const struct tl_written *written,
                              const char *secret)
{
    char *kept[] = {masked(written->subject, secret), masked(written->text, secret)};
    struct tl_json *words = tl_words_new("To", address, kept[0], kept[1]);

    tl_mem_free(kept[0]);
    tl_mem_free(kept[1]);
    return words;
}

char *tl_words_document(const struct tl_json *words, struct tl_hash *commitment)
{
    char *document =
        tl_text_print("%s: %s\nSubject: %s\n\n%s", tl_json_get_str(words, "party"),
                      tl_json_get_str(words, "address"), tl_json_get_str(words, "subject"),
                      tl_json_get_str(words, "text"));
    struct tl_hash salt;

    if (!tl_unhex(salt.b, sizeof salt.b, tl_json_get_str(words, "salt")))
        salt = (struct tl_hash){{0}};
    tl_document_commit(commitment, &salt, tl_bytes_str(document));
    return document;
}

/* ---- writing ---- */

/* What the ledger never gets counts as recorded. */
static const char *recorded_of(const char *state)
{
    return strcmp(state, TL_UNSENT) == 0 || strcmp(state, TL_TESTED) == 0 ? state : "";
}

void tl_journal_add(struct tl_records *records, const struct tl_journal_row *row,
                    const struct tl_json *words)
{
    TL_SEALED(sealed, records, row->id, words);
    const struct tl_cell cells[] = {tl_cell_text(row->id),
                                    tl_cell_text(row->reference),
                                    tl_cell_int(row->way),
                                    tl_cell_text(row->step),
                                    tl_cell_text(TL_ID_TEXT(&row->case_id)),
                                    tl_cell_int(row->debtor),
                                    tl_cell_text(row->address.text),
                                    tl_cell_text(row->customer.text),
                                    tl_cell_text(row->person.text),
                                    tl_cell_int(row->day),
                                    tl_cell_int(row->time_s),
                                    tl_cell_int(row->offset_min),
                                    tl_cell_text(row->state),
                                    tl_cell_text(recorded_of(row->state)),
                                    tl_cell_int(row->day),
                                    tl_cell_text(row->tracking),
                                    tl_cell_blob(tl_bytes(row->commitment.b, TL_HASH_BYTES)),
                                    sealed,
                                    tl_cell_int(row->level)};

    tl_db_put(
        records->db,
        "INSERT INTO message VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?, 0, '',"
        " ?, ?, ?)",
        cells, TL_COUNT(cells));
}

void tl_journal_move(struct tl_given *given, struct tl_journal_row *row, const char *state)
{
    const struct tl_cell cells[] = {tl_cell_text(state),        tl_cell_int(row->outcome),
                                    tl_cell_int(row->ended_on), tl_cell_text(row->tracking),
                                    tl_cell_text(row->detail),  tl_cell_text(row->id)};

    tl_db_put(given->db,
              "UPDATE message SET state = ?, outcome = ?, ended_on = ?, tracking = ?, detail = ?"
              " WHERE id = ?",
              cells, 6);
    if (strcmp(state, TL_UNSENT) == 0) {
        tl_db_put(given->db, "UPDATE message SET recorded = state, awaited = 0 WHERE id = ?",
                  &cells[5], 1);
        tl_given_take_back(given, row->reference);
    } else if (tl_journal_is(row, TL_SENDING) || tl_journal_is(row, TL_BATCHED)) {
        tl_given_confirm(given, row->reference);
    }
    TL_COPY(row->state, state);
}

/* There can be a waiting step for every debt, so a person's form only leaves word. */
void tl_journal_wake(struct tl_records *records, bool all)
{
    tl_db_put(records->db,
              "INSERT INTO sender VALUES ('wake', ?, '') ON CONFLICT (name) DO UPDATE SET number ="
              " excluded.number WHERE excluded.number > sender.number",
              TL_VALUES(all));
}

/* No step has this stamp.  `retry_s` stays, because it tells planned steps from blocked ones. */
void tl_journal_wake_now(struct tl_records *records)
{
    if (tl_db_number(records->db, "SELECT 1 FROM sender WHERE name = 'wake'", NULL, 0, 0) == 0)
        return;
    tl_db_begin(records->db);
    tl_db_script(records->db, "UPDATE message_wait SET stamp = -1 WHERE lasting <= (SELECT number"
                              " FROM sender WHERE name = 'wake');"
                              "DELETE FROM sender WHERE name = 'wake'");
    tl_db_script(records->db, "COMMIT");
    tl_db_rollback(records->db);
}

void tl_journal_stop(struct tl_records *records, const struct tl_alias *address, enum tl_way way,
                     enum tl_stop cause)
{
    if (address->text[0] != '\0')
        tl_db_put(records->db,
                  "INSERT INTO stopped VALUES (?, ?, ?, ?) ON CONFLICT (address, way) DO UPDATE SET"
                  " cause = excluded.cause, since_s = excluded.since_s"
                  " WHERE excluded.cause > stopped.cause",
                  TL_VALUES(address->text, way, cause, tl_now_s()));
}

void tl_journal_stop_ways(struct tl_records *records, const struct tl_alias *address, uint32_t ways)
{
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        if ((ways >> way & 1u) != 0)
            tl_journal_stop(records, address, (enum tl_way)way, TL_STOP_OPTED_OUT);
    if ((ways & tl_ways_to(TL_AT_DEVICE)) != 0)
        (void)tl_device_end(records, address);
}

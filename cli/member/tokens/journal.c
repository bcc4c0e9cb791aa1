/* Keeps the requests that may come again, and the log of reads of personal data. */
#include "journal.h"

#include "tables.h"

#include "base/mem.h"
#include "base/today.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "records/messages.h"
#include "tl/basics.h"
#include "tl/clock.h"
#include "tl/tokens.h"

struct keyed {
    struct tl_records *records;
    struct tl_request_note *note;
    struct tl_hash id;
    struct tl_hash content;
    struct tl_vault_data_key key;
};

static struct tl_bytes bytes_of(const struct tl_hash *hash)
{
    return tl_bytes(hash->b, TL_HASH_BYTES);
}

static void derive(struct keyed *k)
{
    const struct tl_bytes secret = tl_bytes(k->records->key.b, sizeof k->records->key.b);
    struct tl_hash name;
    struct tl_hash key;

    tl_records_derive(&name, TL_BYTES_NONE, k->note->token, tl_bytes_str(k->note->key));
    tl_records_derive(&k->id, secret, "request", bytes_of(&name));
    tl_records_derive(&key, secret, "reply", bytes_of(&name));
    tl_records_derive(&k->content, bytes_of(&key), "content", bytes_of(&k->note->content));
    tl_records_derive(&key, bytes_of(&key), "key", bytes_of(&k->note->content));
    (void)memcpy(k->key.b, key.b, sizeof k->key.b);
}

/* Without vowels and digits, it looks like neither a name nor a number. */
static void set_ref(struct keyed *k)
{
    static const char letters[] = "bcdfghjkmnpqrstvwxz";
    char *ref = k->note->ref;
    size_t at = (size_t)snprintf(ref, TL_JOURNAL_REF_TEXT, "api-");

    for (; at < TL_JOURNAL_REF_TEXT - 1u; at++)
        ref[at] = letters[k->id.b[at] % (sizeof letters - 1u)];
    ref[at] = '\0';
}

static void take_claim(struct keyed *k, const struct tl_db_row *row)
{
    struct tl_request_note *note = k->note;
    const struct tl_bytes sealed = tl_row_bytes(row, "sealed");
    struct tl_buf plain;

    note->day = (int32_t)tl_row_int(row, "day");
    note->code = tl_row_int(row, "code");
    if (!tl_bytes_eq(tl_row_bytes(row, "content"), bytes_of(&k->content)))
        note->claimed = TL_CLAIM_DIFFERS;
    if (note->claimed == TL_CLAIM_DIFFERS || tl_row_cell(row, "sealed")->kind != TL_CELL_BLOB)
        return;
    note->reply = tl_mem_new(sealed.len + 1u, 1);
    plain = tl_buf((uint8_t *)note->reply, sealed.len);
    if (tl_vault_decrypt(&plain, &k->key, bytes_of(&k->id), sealed) != TL_OK)
        tl_db_fail(k->records->db, TL_ERR_CORRUPT, "a stored reply cannot be decrypted");
    note->reply_len = plain.len;
    note->claimed = TL_CLAIM_ANSWERED;
}

static void claim(struct keyed *k, int64_t now_s)
{
    const struct tl_cell cells[] = {tl_cell_blob(bytes_of(&k->id)),
                                    tl_cell_blob(bytes_of(&k->content)), tl_cell_int(now_s),
                                    tl_cell_int(tl_today())};

    set_ref(k);
    k->note->claimed = TL_CLAIM_RUN;
    k->note->day = (int32_t)cells[3].number;
    if (tl_db_run(
            k->records->db,
            "INSERT INTO token_request VALUES (?, ?, ?, ?, 0, NULL, 0) ON CONFLICT DO NOTHING",
            cells, 4) == 0)
        TL_FIRST_ROW (row, k->records->db,
                      "SELECT content, day, code, sealed FROM token_request WHERE id = ?", cells, 1)
            take_claim(k, row);
}

static void keep_reply(struct keyed *k)
{
    TL_SEALED_BYTES(sealed, &k->key, bytes_of(&k->id),
                    tl_bytes(k->note->reply, k->note->reply_len));

    tl_db_put(
        k->records->db,
        "UPDATE token_request SET code = ?, sealed = ?, personal = ? WHERE id = ? AND"
        " sealed IS NULL",
        TL_VALUES(k->note->code, sealed, k->note->purpose != NULL, tl_cell_blob(bytes_of(&k->id))));
}

static void log_read(struct tl_db *db, const struct tl_request_note *note, int64_t now_ms)
{
    uint8_t id[16];

    tl_random(id, sizeof id);
    tl_db_put(db, "INSERT INTO token_read VALUES (?, ?, ?, ?, ?, ?, ?)",
              TL_VALUES(tl_cell_blob(tl_bytes(id, sizeof id)), now_ms, note->token, note->operation,
                        note->purpose, note->case_id, note->code));
}

static void write_note(struct tl_records *records, struct tl_request_note *note, int64_t now_ms)
{
    struct keyed k = {.records = records, .note = note};

    if (note->what == TL_NOTE_READ) {
        log_read(records->db, note, now_ms);
        return;
    }
    derive(&k);
    if (note->what == TL_NOTE_CLAIM)
        claim(&k, now_ms / 1000);
    else
        keep_reply(&k);
    tl_wipe(&k.key, sizeof k.key);
}

enum tl_status tl_request_notes_write(struct tl_workspace *ws, struct tl_request_note *const *notes,
                                      size_t count, struct tl_why *why)
{
    const int64_t now_ms = (int64_t)tl_clock_wall_ms();
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    for (size_t i = 0; i < count; i++)
        write_note(records, notes[i], now_ms);
    /* A bounded part each time, so that no request waits for a month's worth. */
    tl_db_put(records->db,
              "DELETE FROM token_request WHERE id IN (SELECT id FROM token_request WHERE"
              " time_s < ? LIMIT 500)",
              TL_VALUES(now_ms / 1000 - (int64_t)TL_JOURNAL_DAYS * TL_DAY_S));
    return tl_records_commit(records->db, why);
}

/* ---- the log ---- */

static const struct tl_column log_columns[] = {TL_COLUMN("time", "time", TIME, .rank = 1),
                                               TL_COLUMN("token", "token", TEXT, .rank = 1),
                                               TL_COLUMN("operation", "operation", WORD, .rank = 2),
                                               TL_COLUMN("purpose", "purpose", WORD, .rank = 1),
                                               TL_COLUMN("case", "case", CASE, .rank = 3),
                                               TL_COLUMN("status", "status", NUMBER, .rank = 2),
                                               TL_COLUMN_END};
static const struct tl_shape tl_token_log_shape = {
    "token.log",
    "Requests for personal data",
    {{.list = true, .empty = "No token has asked for personal data.", .columns = log_columns}}};

#define SELECT_READS                                                                               \
    "SELECT time_ms, name, operation, purpose, case_id, code FROM token_read WHERE time_ms >= ?"

enum tl_status tl_token_log(struct tl_workspace *ws, const struct tl_token_log_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_cell cells[] = {
        tl_cell_int(request->since.given ? (int64_t)request->since.days * TL_DAY_S * 1000 : 0),
        tl_cell_text(request->name)};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status == TL_OK && request->name != NULL &&
        tl_db_number(records->db, "SELECT count(*) FROM token WHERE name = ?", &cells[1], 1, 1) ==
            0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no token is named '%s'",
                            TL_BRIEF(40, request->name));
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_token_log_shape, why);
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, records->db,
                 request->name != NULL ? SELECT_READS " AND name = ? ORDER BY time_ms"
                                       : SELECT_READS " ORDER BY time_ms",
                 cells, request->name != NULL ? 2 : 1) {
        struct tl_json *out = tl_json_object();

        tl_token_set_time(out, "time", row->cell[0].number / 1000);
        for (size_t i = 1; i <= 4; i++)
            if (row->cell[i].kind == TL_CELL_TEXT)
                tl_json_set(out, log_columns[i].key, tl_json_text(row->cell[i].bytes));
        tl_json_set_int(out, "status", row->cell[5].number);
        status = tl_emit_row(sink, 0, out, why);
        if (status != TL_OK)
            break;
    }
    if (status == TL_OK)
        status = tl_db_status(records->db, why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

/* Keeps the requests that may come again, and the log of reads of personal data. */
#include "journal.h"

#include "tables.h"

#include "base/mem.h"
#include "base/today.h"
#include "result/emit.h"

#include "tl/clock.h"
#include "tl/tokens.h"

#include <string.h>

#define DAY_S 86400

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

static bool take_claim(void *host, const struct tl_db_row *row)
{
    struct keyed *k = host;
    struct tl_request_note *note = k->note;
    const struct tl_bytes sealed = row->cell[3].bytes;
    struct tl_buf plain;

    note->day = (int32_t)row->cell[1].number;
    note->code = row->cell[2].number;
    if (!tl_bytes_eq(row->cell[0].bytes, bytes_of(&k->content)))
        note->claimed = TL_CLAIM_DIFFERS;
    if (note->claimed == TL_CLAIM_DIFFERS || row->cell[3].kind != TL_CELL_BLOB)
        return false;
    note->reply = tl_mem_new(sealed.len + 1u, 1);
    plain = tl_buf((uint8_t *)note->reply, sealed.len);
    if (tl_vault_decrypt(&plain, &k->key, bytes_of(&k->id), sealed) != TL_OK)
        tl_db_fail(k->records->db, TL_ERR_CORRUPT, "a stored reply cannot be decrypted");
    note->reply_len = plain.len;
    note->claimed = TL_CLAIM_ANSWERED;
    return false;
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
        tl_db_few(k->records->db,
                  "SELECT content, day, code, sealed FROM token_request WHERE id = ?", cells, 1,
                  &(struct tl_db_visitor){take_claim, k});
}

static void keep_reply(struct keyed *k)
{
    const size_t cap = k->note->reply_len + TL_VAULT_OVERHEAD;
    struct tl_buf sealed = tl_buf(tl_mem_new(cap, 1), cap);

    tl_vault_encrypt(&sealed, &k->key, bytes_of(&k->id),
                     tl_bytes(k->note->reply, k->note->reply_len));
    tl_db_put(k->records->db,
              "UPDATE token_request SET code = ?, sealed = ?, personal = ? WHERE id = ? AND"
              " sealed IS NULL",
              (struct tl_cell[]){tl_cell_int(k->note->code), tl_cell_blob(tl_buf_bytes(&sealed)),
                                 tl_cell_int(k->note->purpose != NULL),
                                 tl_cell_blob(bytes_of(&k->id))},
              4);
    tl_mem_free(sealed.ptr);
}

static void log_read(struct tl_db *db, const struct tl_request_note *note, int64_t now_ms)
{
    uint8_t id[16];

    tl_random(id, sizeof id);
    tl_db_put(db, "INSERT INTO token_read VALUES (?, ?, ?, ?, ?, ?, ?)",
              (struct tl_cell[]){tl_cell_blob(tl_bytes(id, sizeof id)), tl_cell_int(now_ms),
                                 tl_cell_text(note->token), tl_cell_text(note->operation),
                                 tl_cell_text(note->purpose), tl_cell_text(note->case_id),
                                 tl_cell_int(note->code)},
              7);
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
    const struct tl_cell old = tl_cell_int(now_ms / 1000 - (int64_t)TL_JOURNAL_DAYS * DAY_S);
    struct tl_records *records;
    const enum tl_status status = tl_token_tables(ws, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    for (size_t i = 0; i < count; i++)
        write_note(records, notes[i], now_ms);
    /* A bounded part each time, so that no request waits for a month's worth. */
    tl_db_put(records->db,
              "DELETE FROM token_request WHERE id IN (SELECT id FROM token_request WHERE"
              " time_s < ? LIMIT 500)",
              &old, 1);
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
const struct tl_shape tl_token_log_shape = {
    "token.log",
    "Requests for personal data",
    {{.list = true, .empty = "No token has asked for personal data.", .columns = log_columns}}};

struct listing {
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
};

static bool take_read(void *host, const struct tl_db_row *row)
{
    struct listing *l = host;
    struct tl_json *out = tl_json_object();

    tl_token_set_time(out, "time", row->cell[0].number / 1000);
    for (size_t i = 1; i <= 4; i++)
        if (row->cell[i].kind == TL_CELL_TEXT)
            tl_json_set(out, log_columns[i].key, tl_json_text(row->cell[i].bytes));
    tl_json_set_int(out, "status", row->cell[5].number);
    l->status = tl_emit_row(l->sink, 0, out, l->why);
    return l->status == TL_OK;
}

#define SELECT_READS                                                                               \
    "SELECT time_ms, name, operation, purpose, case_id, code FROM token_read WHERE time_ms >= ?"

enum tl_status tl_token_log(struct tl_workspace *ws, const struct tl_token_log_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_cell cells[] = {
        tl_cell_int(request->since.given ? (int64_t)request->since.days * DAY_S * 1000 : 0),
        tl_cell_text(request->name)};
    struct tl_records *records;
    struct listing l = {sink, why, tl_token_tables(ws, &records, why)};

    if (l.status == TL_OK && request->name != NULL &&
        tl_db_number(records->db, "SELECT count(*) FROM token WHERE name = ?", &cells[1], 1, 1) ==
            0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no token is named '%.40s'",
                            request->name);
    if (l.status == TL_OK)
        l.status = tl_emit_begin(sink, &tl_token_log_shape, why);
    if (l.status != TL_OK)
        return l.status;
    tl_db_each(records->db,
               request->name != NULL ? SELECT_READS " AND name = ? ORDER BY time_ms"
                                     : SELECT_READS " ORDER BY time_ms",
               cells, request->name != NULL ? 2 : 1, &(struct tl_db_visitor){take_read, &l});
    if (l.status == TL_OK)
        l.status = tl_db_status(records->db, why);
    return l.status == TL_OK ? tl_emit_end(sink, why) : l.status;
}

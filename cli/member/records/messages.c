/* Makes the tables of automatic messages, and the aliases and ciphertexts in them. */
#include "messages.h"

#include "address_token.h"
#include "channel_holds.h"
#include "labels.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"

#include "tl/file.h"

/* message: `state` is one of messages/journal.h; `day` is the business day; `offset_min` is that of
 * the person's clock; `recorded` is the state that the ledger has.
 * inbound: `handled_s` is NULL while it waits for a person; `recorded` is 0 until the ledger has
 * it. stopped: `cause` is an enum tl_stop. message_wait: why the last pass did not send a due step;
 * `code` has those of work/reasons.def, one for each part of `reason`. */
static const char *const steps[] = {
    "CREATE TABLE message (id TEXT PRIMARY KEY, reference TEXT NOT NULL, way INTEGER NOT NULL,"
    " step TEXT NOT NULL, case_id TEXT NOT NULL, debtor INTEGER NOT NULL, address TEXT NOT NULL,"
    " customer TEXT NOT NULL, person TEXT NOT NULL, day INTEGER NOT NULL, time_s INTEGER NOT NULL,"
    " offset_min INTEGER NOT NULL, state TEXT NOT NULL, recorded TEXT NOT NULL,"
    " outcome INTEGER NOT NULL, ended_on INTEGER NOT NULL, tracking TEXT NOT NULL,"
    " awaited INTEGER NOT NULL, detail TEXT NOT NULL, commitment BLOB NOT NULL, sealed BLOB,"
    " level INTEGER NOT NULL);"
    "CREATE INDEX message_day ON message (day);"
    "CREATE INDEX message_customer ON message (customer, day);"
    "CREATE INDEX message_person ON message (person, day);"
    "CREATE INDEX message_address ON message (address, time_s);"
    "CREATE INDEX message_tracking ON message (tracking) WHERE tracking <> '';"
    "CREATE INDEX message_open ON message (state, way) WHERE state <> recorded;"
    "CREATE INDEX message_awaited ON message (id) WHERE awaited <> 0;"
    "CREATE TABLE message_case (case_id TEXT NOT NULL, message TEXT NOT NULL,"
    " PRIMARY KEY (case_id, message));"
    "CREATE INDEX message_case_of ON message_case (message);"
    "CREATE TABLE inbound (id TEXT PRIMARY KEY, kind INTEGER NOT NULL, way INTEGER NOT NULL,"
    " message TEXT NOT NULL, address TEXT NOT NULL, customer TEXT NOT NULL,"
    " time_s INTEGER NOT NULL, handled_s INTEGER, recorded INTEGER NOT NULL, sealed BLOB);"
    "CREATE INDEX inbound_message ON inbound (message);"
    "CREATE INDEX inbound_address ON inbound (address, time_s);"
    "CREATE INDEX inbound_customer ON inbound (customer, time_s);"
    "CREATE INDEX inbound_time ON inbound (time_s);"
    "CREATE INDEX inbound_open ON inbound (time_s) WHERE handled_s IS NULL;"
    "CREATE INDEX inbound_unrecorded ON inbound (id) WHERE recorded = 0;"
    "CREATE TABLE stopped (address TEXT NOT NULL, way INTEGER NOT NULL, cause INTEGER NOT NULL,"
    " since_s INTEGER NOT NULL, PRIMARY KEY (address, way));"
    "CREATE TABLE message_wait (case_id TEXT NOT NULL, kind INTEGER NOT NULL, day INTEGER NOT NULL,"
    " retry_s INTEGER NOT NULL, stamp INTEGER NOT NULL, lasting INTEGER NOT NULL,"
    " reason TEXT NOT NULL, PRIMARY KEY (case_id, kind));"
    "CREATE TABLE sender (name TEXT PRIMARY KEY, number INTEGER NOT NULL, words TEXT NOT NULL);",
    /* How each debt stood when a letter was written, and the letter's place in its batch. */
    "CREATE TABLE letter_debt (message TEXT NOT NULL, case_id TEXT NOT NULL, place INTEGER NOT "
    "NULL,"
    " owed_minor INTEGER NOT NULL, paid_minor INTEGER NOT NULL, marks INTEGER NOT NULL,"
    " PRIMARY KEY (message, case_id));",
    ("CREATE INDEX message_newest ON message (day, time_s, id); DROP INDEX message_day;"
     "CREATE TABLE letter_file (batch TEXT PRIMARY KEY, sealed BLOB NOT NULL);"),
    /* The next pass rewrites each wait.  Until then, these words of earlier releases are no fault.
     */
    ("ALTER TABLE message_wait ADD COLUMN code TEXT NOT NULL DEFAULT '';"
     "UPDATE message_wait SET stamp = -1, code = CASE reason"
     " WHEN 'it was exported or handed over, and has no result yet' THEN 'gone_out'"
     " WHEN 'it would go out, but sending is not live' THEN 'not_live'"
     " WHEN 'it went to the test address' THEN 'to_tester'"
     " WHEN 'a call, which your staff make; later reminders can wait until it is recorded'"
     " THEN 'staff_call' ELSE '' END;"),
    /* Keyed hashes of whom the last days' messages reached (messages/by_person.c). */
    ("CREATE TABLE message_mark (mark TEXT NOT NULL, message TEXT NOT NULL, day INTEGER NOT NULL,"
     " case_id TEXT NOT NULL, evidence TEXT NOT NULL, billed INTEGER NOT NULL,"
     " owner INTEGER NOT NULL, PRIMARY KEY (mark, message));"
     "CREATE INDEX message_mark_day ON message_mark (day);"
     "CREATE INDEX message_mark_case ON message_mark (case_id);")};
static const struct tl_records_part part = {"messages", steps, TL_COUNT(steps)};

/* ask: `id` is that of the table inbound; `case_id` is '' if the writer is not known.
 * ask_answer: `to_send` is 1 until the sender has dealt with it; `message` is then the journal's
 * id, or '' if nothing went out. */
static const char *const ask_steps[] = {
    "CREATE TABLE ask (id TEXT PRIMARY KEY, case_id TEXT NOT NULL, debtor INTEGER NOT NULL,"
    " due_on INTEGER NOT NULL, unread INTEGER NOT NULL, sealed BLOB);"
    "CREATE INDEX ask_case ON ask (case_id);"
    "CREATE TABLE ask_answer (id TEXT PRIMARY KEY, ask TEXT NOT NULL, time_ms INTEGER NOT NULL,"
    " to_send INTEGER NOT NULL, message TEXT NOT NULL, sealed BLOB);"
    "CREATE INDEX ask_answer_of ON ask_answer (ask, time_ms);"
    "CREATE INDEX ask_answer_to_send ON ask_answer (time_ms) WHERE to_send <> 0;"};
static const struct tl_records_part ask_part = {"asks", ask_steps, TL_COUNT(ask_steps)};

enum tl_status tl_message_tables_need(struct tl_records *records, struct tl_why *why)
{
    enum tl_status status = tl_records_need(records, &part, why);

    if (status == TL_OK)
        status = tl_channel_holds_need(records, why);
    return status == TL_OK ? tl_records_need(records, &ask_part, why) : status;
}

bool tl_message_tables_exist(struct tl_records *records)
{
    return tl_db_has(records->db, "message_wait");
}

#define OF_CASE " IN (SELECT message FROM message_case WHERE case_id = ?)"

/* A reply to a message goes with any debt that the message named. */
#define ASKED_OF_CASE                                                                              \
    " IN (SELECT id FROM ask WHERE case_id = ? UNION SELECT id FROM inbound WHERE message IN"      \
    " (SELECT message FROM message_case WHERE case_id = ?))"

static void erase_asks(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    if (!tl_db_has(records->db, "ask_answer"))
        return;
    tl_db_put(records->db,
              "UPDATE ask_answer SET sealed = NULL, to_send = 0 WHERE ask" ASKED_OF_CASE,
              TL_VALUES(cell, cell));
    if (tl_db_has(records->db, "message_file"))
        tl_db_put(records->db, "DELETE FROM message_file WHERE owner" ASKED_OF_CASE,
                  TL_VALUES(cell, cell));
    tl_db_put(records->db, "UPDATE inbound SET sealed = NULL WHERE id" ASKED_OF_CASE,
              TL_VALUES(cell, cell));
    tl_db_put(records->db, "UPDATE ask SET sealed = NULL, unread = 0 WHERE id" ASKED_OF_CASE,
              TL_VALUES(cell, cell));
}

void tl_message_tables_erase(struct tl_records *records, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    if (!tl_message_tables_exist(records))
        return;

    tl_db_put(records->db, "UPDATE message SET sealed = NULL, person = '' WHERE id" OF_CASE, &cell,
              1);
    tl_db_put(records->db, "UPDATE inbound SET sealed = NULL WHERE message" OF_CASE, &cell, 1);
    erase_asks(records, id);
    if (tl_db_has(records->db, "letter_file"))
        tl_db_put(
            records->db,
            "DELETE FROM letter_file WHERE batch IN (SELECT tracking FROM message WHERE id" OF_CASE
            ")",
            &cell, 1);
}

/* ---- aliases ---- */

struct tl_alias tl_alias_of(const struct tl_records *records, const char *what, const char *value)
{
    struct tl_alias alias = {""};
    struct tl_hash hash;

    if (value == NULL || value[0] == '\0')
        return alias;
    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), what,
                      tl_bytes_str(value));
    tl_hex(alias.text, tl_bytes(hash.b, (sizeof alias.text - 1u) / 2u));
    return alias;
}

bool tl_phone_dialable(char out[TL_PHONE_TEXT], const char *phone)
{
    char digits[TL_PHONE_TEXT - 1u];
    size_t len = 0;
    const char *at = phone + strspn(phone, " '(");
    const bool international = *at == '+';
    const char *national = digits;

    for (at += international; *at != '\0'; at++) {
        if (international && strncmp(at, "(0)", 3) == 0) /* dialed only within the country */
            at += 2;
        else if (*at >= '0' && *at <= '9' && len + 1u < sizeof digits)
            digits[len++] = *at;
        else if (strchr(" ()-./", *at) == NULL)
            return false;
    }
    digits[len] = '\0';
    if (international && digits[0] != '1') {
        (void)snprintf(out, TL_PHONE_TEXT, "+%s", digits);
        return len >= 8 && digits[0] != '0';
    }
    national += digits[0] == '1';
    (void)snprintf(out, TL_PHONE_TEXT, "+1%.10s", national);
    return strlen(national) == 10 && national[0] >= '2';
}

/* A comma or space without an address behind it may be a typing error inside this one. */
struct tl_bytes tl_email_first(const char *text)
{
    const char *at = strchr(text, '@');
    const char *start = at;
    const char *end;

    if (at == NULL)
        return tl_bytes_str(text);
    while (start > text && start[-1] != '<')
        start--;
    start += strspn(start, " ");
    end = at + strcspn(at, strchr(at + 1, '@') != NULL ? ">;, \n" : ">;");
    while (end[-1] == ' ')
        end--;
    return tl_bytes(start, (size_t)(end - start));
}

bool tl_is_device(const char *address)
{
    return strncmp(address, TL_DEVICE_PREFIX, strlen(TL_DEVICE_PREFIX)) == 0;
}

struct tl_alias tl_address_alias(const struct tl_records *records, const char *address)
{
    char plain[320];
    struct tl_bytes first;
    size_t len = 0;

    if (address == NULL)
        return (struct tl_alias){""};
    if (tl_is_device(address))
        return tl_alias_of(records, "address", address);
    if (strchr(address, '@') == NULL && tl_phone_dialable(plain, address))
        return tl_alias_of(records, "address", plain);
    first = tl_email_first(address);
    for (size_t i = 0; i < first.len && len + 1u < sizeof plain; i++)
        if (first.ptr[i] != ' ')
            plain[len++] = (char)(first.ptr[i] >= 'A' && first.ptr[i] <= 'Z' ? first.ptr[i] | 0x20
                                                                             : first.ptr[i]);
    plain[len] = '\0';
    return tl_alias_of(records, "address", plain);
}

/* ---- words ---- */

struct tl_bytes tl_sealed_new(const struct tl_records *records, const char *id,
                              const struct tl_json *plain)
{
    char *text = tl_json_dump(plain);
    const size_t len = strlen(text);
    struct tl_buf sealed = tl_buf(tl_mem_new(len + TL_VAULT_OVERHEAD, 1), len + TL_VAULT_OVERHEAD);

    tl_vault_encrypt(&sealed, &records->key, tl_bytes_str(id), tl_bytes(text, len));
    tl_wipe(text, len);
    tl_mem_free(text);
    return tl_buf_bytes(&sealed);
}

struct tl_json *tl_sealed_open(struct tl_records *records, const char *id,
                               const struct tl_cell *sealed)
{
    struct tl_json *tree = NULL;
    struct tl_buf plain;
    char cause[80];

    if (sealed->kind != TL_CELL_BLOB)
        return NULL;
    plain = tl_buf(tl_mem_new(sealed->bytes.len + 1u, 1), sealed->bytes.len);
    if (tl_vault_decrypt(&plain, &records->key, tl_bytes_str(id), sealed->bytes) == TL_OK)
        tree = tl_json_parse(tl_buf_bytes(&plain), cause, sizeof cause);
    if (tree == NULL)
        tl_db_fail(records->db, TL_ERR_CORRUPT, "a message in the records is damaged");
    tl_wipe(plain.ptr, plain.cap);
    tl_mem_free(plain.ptr);
    return tree;
}

/* ---- stops and pauses ---- */

enum tl_stop tl_address_stopped(struct tl_records *records, const struct tl_alias *address,
                                uint32_t way)
{
    return (enum tl_stop)tl_db_number(
        records->db,
        "SELECT cause FROM stopped WHERE address IN (?, ?) AND way = ? ORDER BY cause DESC LIMIT 1",
        TL_VALUES(address->text,
                  tl_cell_bytes(tl_bytes(address->text, strnlen(address->text, TL_ALIAS_START))),
                  way),
        0);
}

bool tl_reply_waits(struct tl_records *records, const struct tl_alias *alias)
{
    return alias->text[0] != '\0' &&
           tl_db_number(records->db,
                        "SELECT 1 FROM inbound WHERE address = ? AND handled_s IS NULL UNION ALL"
                        " SELECT 1 FROM inbound WHERE customer = ? AND handled_s IS NULL",
                        TL_VALUES(alias->text, alias->text), 0) != 0;
}

struct tl_open_replies tl_open_replies(struct tl_records *records)
{
    struct tl_open_replies all = {NULL, 0, 0};

    if (tl_message_tables_exist(records) && tl_records_need(records, &ask_part, NULL) == TL_OK)
        TL_EACH_ROW (row, records->db,
                     "SELECT i.id, i.time_s, coalesce(m.case_id, a.case_id) AS debt FROM inbound i"
                     " LEFT JOIN message m ON m.id = i.message LEFT JOIN ask a ON a.id = i.id"
                     " WHERE i.handled_s IS NULL ORDER BY i.time_s, i.id",
                     NULL, 0) {
            const int64_t time_s = tl_row_int(row, "time_s");
            struct tl_open_reply reply = {
                .received_on = tl_moment_of(time_s, tl_local_offset_min(time_s)).date};

            TL_ROW_COPY(reply.id, row, "id");
            reply.has_case = tl_cell_to_case(&reply.case_id, tl_row_cell(row, "debt"));
            all.item = tl_mem_grow(all.item, &all.cap, all.count + 1u, sizeof *all.item);
            all.item[all.count++] = reply;
        }
    return all;
}

/* ---- the sender's own ---- */

int64_t tl_sender_number(struct tl_records *records, const char *name)
{
    return tl_db_number(records->db, "SELECT number FROM sender WHERE name = ?", TL_VALUES(name),
                        0);
}

void tl_sender_text(struct tl_records *records, const char *name, char *out, size_t cap)
{
    out[0] = '\0';
    TL_FIRST_ROW (row, records->db, "SELECT words FROM sender WHERE name = ?", TL_VALUES(name))
        tl_cell_copy(out, cap, tl_row_cell(row, "words"));
}

void tl_sender_set(struct tl_records *records, const char *name, int64_t number, const char *text)
{
    tl_db_put(records->db,
              "INSERT INTO sender VALUES (?, ?, ?) ON CONFLICT (name) DO UPDATE SET"
              " number = excluded.number, words = excluded.words",
              TL_VALUES(name, number, text));
}

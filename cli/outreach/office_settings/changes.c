/* Stores changes and copies.  A change's values are sealed, because they can hold a password. */
#include "changes.h"

#include "forms.h"

#include "base/mem.h"
#include "client/names.h"
#include "records/messages.h"
#include "workspace/inside.h"

/* The numbers are stored. */
enum state { WAITING, DONE, FAILED };

const struct tl_setting_form *tl_change_form(const struct tl_setting_change *change)
{
    return change->setting == TL_SETTING_FORM ? tl_setting_form_named(change->subject) : NULL;
}

/* The seal also covers what the change is and when it was asked for. */
#define SEAL_TEXT (2u * TL_CHANGE_TEXT + 64u)
static const char *seal_name(char out[SEAL_TEXT], const struct tl_setting_change *change)
{
    TL_FORMAT_INTO(out, SEAL_TEXT, "setting %d %" PRId64 " %s %s", (int)change->setting,
                   change->at_s, change->reference, change->subject);
    return out;
}

static struct tl_hash signed_part(const char *name, struct tl_bytes sealed)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/setting-change/v1");
    tl_hasher_put(&hasher, tl_bytes(name, strlen(name) + 1u));
    tl_hasher_put(&hasher, sealed);
    tl_hasher_done(&hasher, &hash);
    return hash;
}

enum tl_status tl_change_add(struct tl_workspace *ws, const struct tl_setting_change *change,
                             const struct tl_setting_request *by, struct tl_why *why)
{
    struct tl_records *records = &ws->records;
    char name[SEAL_TEXT];
    TL_SEALED(sealed, records, seal_name(name, change), change->values);
    const struct tl_hash hash = signed_part(name, sealed.bytes);
    struct tl_sig sig = {0};
    struct tl_cell cells[] = {tl_cell_text(change->reference),
                              tl_cell_int(0),
                              tl_cell_int(change->setting),
                              tl_cell_text(change->subject),
                              tl_cell_text(change->what),
                              tl_cell_int(by->staff),
                              tl_cell_text(by->name),
                              tl_cell_int(change->at_s),
                              sealed,
                              tl_cell_blob(tl_bytes(&ws->key.pub, sizeof ws->key.pub)),
                              tl_cell_blob(tl_bytes(&sig, sizeof sig))};

    tl_sign(&sig, tl_bytes(hash.b, sizeof hash.b), &ws->key.sec);
    tl_db_begin(records->db);
    cells[1].number =
        1 + tl_db_number(records->db,
                         "SELECT number FROM setting_change ORDER BY number DESC LIMIT 1", NULL, 0,
                         0);
    (void)tl_db_run(records->db,
                    "INSERT INTO setting_change VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, '', ?, ?, ?)"
                    " ON CONFLICT DO NOTHING",
                    cells, 11);
    return tl_records_commit(records->db, why);
}

struct pending_changes {
    struct tl_setting_change change;
    char *sealed;
    size_t len;
    int64_t number;
};

static void signer_take(struct tl_setting_change *change, struct tl_bytes sealed,
                        struct tl_bytes signer, struct tl_bytes signature)
{
    char name[SEAL_TEXT];
    const struct tl_hash hash = signed_part(seal_name(name, change), sealed);
    struct tl_pubkey key;
    struct tl_sig sig;

    if (signer.len != sizeof key || signature.len != sizeof sig)
        return;
    memcpy(&key, signer.ptr, sizeof key);
    memcpy(&sig, signature.ptr, sizeof sig);
    if (tl_pubkey_valid(&key) &&
        tl_sig_verify(&sig, tl_bytes(hash.b, sizeof hash.b), &key) == TL_OK)
        change->signer = key;
}

static void waiting_take(struct pending_changes *w, const struct tl_db_row *row)
{
    const struct tl_bytes sealed = tl_row_bytes(row, "sealed");

    w->number = tl_row_int(row, "number");
    w->change = (struct tl_setting_change){.setting = (enum tl_setting)tl_row_int(row, "setting"),
                                           .at_s = tl_row_int(row, "at_s")};
    tl_cell_copy(w->change.reference, TL_CHANGE_TEXT, tl_row_cell(row, "reference"));
    tl_cell_copy(w->change.subject, TL_CHANGE_TEXT, tl_row_cell(row, "subject"));
    tl_cell_copy(w->change.what, TL_CHANGE_TEXT, tl_row_cell(row, "what"));
    signer_take(&w->change, sealed, tl_row_bytes(row, "signer"), tl_row_bytes(row, "signature"));
    w->sealed = tl_mem_copy(sealed.len > 0 ? (const char *)sealed.ptr : "", sealed.len);
    w->len = sealed.len;
}

void tl_changes_waiting(struct tl_records *records,
                        void (*visit)(void *host, const struct tl_setting_change *change),
                        void *host)
{
    for (struct pending_changes w = {.number = 0};;) {
        char name[SEAL_TEXT];
        struct tl_cell sealed;

        w.sealed = NULL;
        TL_FIRST_ROW (row, records->db,
                      "SELECT number, setting, at_s, reference, subject, what, sealed, signer,"
                      " signature FROM setting_change WHERE state = ? AND number > ?"
                      " ORDER BY number LIMIT 1",
                      TL_VALUES((int64_t)WAITING, w.number))
            waiting_take(&w, row);
        if (w.sealed == NULL)
            return;
        sealed = tl_cell_blob(tl_bytes(w.sealed, w.len));
        w.change.values = tl_sealed_open(records, seal_name(name, &w.change), &sealed);
        if (w.change.values == NULL) /* one such row must not stop the routine */
            tl_db_reset(records->db);
        visit(host, &w.change);
        tl_json_free(w.change.values);
        tl_mem_free(w.sealed);
    }
}

static bool may_ask(const struct tl_workspace *ws, const struct tl_genesis *members,
                    const struct tl_pubkey *key)
{
    struct tl_author author;
    struct tl_member member;

    return tl_genesis_author(members, key, &author) && (author.rights & TL_RIGHT_SUBMIT) != 0 &&
           tl_genesis_member(members, author.member, &member) &&
           tl_bytes_eq(member.id, tl_bytes_str(ws->key.member));
}

enum tl_status tl_change_admit(struct tl_workspace *ws, const struct tl_setting_change *change,
                               struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_names_renew(ws->client, why);
    if (may_ask(ws, status == TL_OK ? tl_names(ws->client) : &ws->genesis.genesis, &change->signer))
        return TL_OK;
    return status != TL_OK
               ? TL_ERR_UNREACHABLE
               : tl_why_set(why, TL_ERR_DENIED,
                            "no key of the staff signed the request; make the change again");
}

void tl_change_end(struct tl_records *records, const char *reference, bool done,
                   const char *outcome)
{
    (void)tl_db_run(records->db,
                    "UPDATE setting_change SET state = ?, outcome = ?, sealed = NULL"
                    " WHERE reference = ?",
                    TL_VALUES(done ? DONE : FAILED, outcome, reference));
}

#define SHOWN "SELECT name, at_s, what, state, outcome FROM setting_change WHERE "

static void shown_take(struct tl_json *rows, const struct tl_db_row *row)
{
    struct tl_json *item =
        TL_OBJECT(TL_BYTES("by", row->cell[0].bytes), TL_INT("at_s", row->cell[1].number),
                  TL_BYTES("what", row->cell[2].bytes));
    const int64_t state = row->cell[3].number;

    tl_json_set_bool(item, state == WAITING ? "waiting" : state == DONE ? "done" : "failed", true);
    if (row->cell[4].bytes.len > 0)
        tl_json_set(item, "outcome", tl_json_text(row->cell[4].bytes));
    tl_json_add(rows, item);
}

static struct tl_json *shown_one(struct tl_records *records, const char *sql,
                                 const struct tl_cell *cells, size_t count)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *first;

    TL_FEW_ROWS (row, records->db, sql, cells, count)
        shown_take(rows, row);
    first = tl_json_keep(tl_json_at(rows, 0));
    tl_json_free(rows);
    return first;
}

struct tl_json *tl_change_find(struct tl_records *records, const char *reference)
{
    return shown_one(records, SHOWN "reference = ?", TL_VALUES(reference));
}

struct tl_json *tl_change_last(struct tl_records *records, enum tl_setting setting,
                               const char *subject)
{
    const struct tl_cell cells[] = {tl_cell_int(setting), tl_cell_text(subject)};

    return subject != NULL
               ? shown_one(records,
                           SHOWN "setting = ? AND subject = ? ORDER BY number DESC LIMIT 1", cells,
                           2)
               : shown_one(records, SHOWN "setting = ? ORDER BY number DESC LIMIT 1", cells, 1);
}

struct tl_json *tl_changes_recent(struct tl_records *records)
{
    struct tl_json *rows = tl_json_array();

    TL_FEW_ROWS (row, records->db, SHOWN "setting <> ? ORDER BY number DESC LIMIT 50",
                 TL_VALUES(TL_SETTING_COUNT))
        shown_take(rows, row);
    return rows;
}

struct tl_json *tl_settings_copy(struct tl_records *records, const char *name)
{
    struct tl_json *copy = NULL;

    TL_FIRST_ROW (row, records->db, "SELECT body FROM setting_copy WHERE name = ?", TL_VALUES(name))
        copy = tl_json_try(tl_row_bytes(row, "body"));
    return copy;
}

void tl_settings_copy_keep(struct tl_records *records, const char *name, const struct tl_json *copy)
{
    char *text = tl_json_dump_sorted(copy);

    (void)tl_db_run(records->db,
                    "INSERT INTO setting_copy VALUES (?, ?) ON CONFLICT (name) DO UPDATE"
                    " SET body = excluded.body WHERE setting_copy.body <> excluded.body",
                    TL_VALUES(name, text));
    tl_mem_free(text);
}

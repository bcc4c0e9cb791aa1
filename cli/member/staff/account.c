/* Creates the staff's tables, and reads, proves and writes accounts. */
#include "account.h"

#include "base/today.h"
#include "base/words.h"
#include "records/restores.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/memberdir.h"
#include "tl/party.h"

#define SECRET_BYTES 24u

enum tl_status tl_roster_open(struct tl_staff_directory *roster, struct tl_workspace *ws,
                              struct tl_why *why)
{
    enum tl_status status;

    *roster =
        (struct tl_staff_directory){.ws = ws, .now_s = tl_now_s(), .guest = tl_workspace_guest(ws)};
    status = tl_workspace_records(ws, &roster->records, why);
    roster->db = roster->records->db;
    if (roster->guest != 0) {
        struct tl_party_name name;

        tl_guest_name(roster->guest, &name);
        TL_COPY(roster->guest_id, name.id);
    }
    return status == TL_OK ? tl_restores_last(roster->records, &roster->restored_s, why) : status;
}

enum tl_status tl_roster_end(const struct tl_staff_directory *roster, enum tl_status status,
                             struct tl_why *why)
{
    /* A failure of the database comes first: it makes rows seem to be missing. */
    if (status == TL_OK || tl_db_status(roster->db, NULL) != TL_OK)
        return tl_records_commit(roster->db, why);
    tl_db_rollback(roster->db);
    return status;
}

/* ---- secrets and proofs ---- */

void tl_staff_secret_new(char secret[TL_SESSION_TEXT])
{
    uint8_t random[SECRET_BYTES];

    tl_random(random, sizeof random);
    tl_hex(secret, tl_bytes(random, sizeof random));
    tl_wipe(random, sizeof random);
}

void tl_staff_secret_hash(struct tl_hash *out, const char *secret)
{
    tl_hash_domain(out, "tallystick/staff-secret/v1", tl_bytes_str(secret != NULL ? secret : ""));
}

struct tl_cell tl_cell_hash(const struct tl_hash *hash)
{
    return tl_cell_blob(tl_bytes(hash->b, TL_HASH_BYTES));
}

void tl_staff_account_derive(struct tl_hash *out, const struct tl_staff_account *account,
                             const char *purpose, struct tl_bytes value)
{
    struct tl_hasher hasher;

    TL_CHECK(account->has_key);
    tl_hasher_domain(&hasher, "tallystick/staff-proof/v1");
    tl_hasher_put(&hasher, tl_bytes(purpose, strlen(purpose) + 1u));
    tl_hasher_u64(&hasher, (uint64_t)account->is.id);
    tl_hasher_u64(&hasher, value.len);
    tl_hasher_put(&hasher, value);
    tl_hasher_put(&hasher, tl_bytes(&account->key.sec, sizeof account->key.sec));
    tl_hasher_done(&hasher, out);
    tl_wipe(&hasher, sizeof hasher);
}

bool tl_proof_is(const struct tl_hash *proof, const struct tl_cell *cell)
{
    uint8_t differ = 0;

    if (cell->kind != TL_CELL_BLOB || cell->bytes.len != TL_HASH_BYTES)
        return false;
    for (size_t i = 0; i < TL_HASH_BYTES; i++)
        differ |= proof->b[i] ^ cell->bytes.ptr[i];
    return differ == 0;
}

static void prove(struct tl_hash *proof, const struct tl_staff_directory *roster,
                  const struct tl_staff_account *a)
{
    const char *const texts[] = {a->is.login, a->is.name, a->password};
    const int64_t numbers[] = {a->is.role,     a->is.has_codes, a->totp_step,
                               a->link_ends_s, a->restored_s,   a->removed_s};
    struct tl_hasher hasher;
    struct tl_hash content;

    tl_hasher_init(&hasher);
    for (size_t i = 0; i < TL_COUNT(texts); i++)
        tl_hasher_put(&hasher, tl_bytes(texts[i], strlen(texts[i]) + 1u));
    for (size_t i = 0; i < TL_COUNT(numbers); i++)
        tl_hasher_u64(&hasher, (uint64_t)numbers[i]);
    tl_hasher_put(&hasher, tl_bytes(a->totp, a->is.has_codes ? sizeof a->totp : 0));
    tl_hasher_put(&hasher, tl_bytes(a->link.b, TL_HASH_BYTES));
    /* Guests share one key, so the proof must say whose account it is. */
    if (roster->guest != 0)
        tl_hasher_u64(&hasher, roster->guest);
    tl_hasher_done(&hasher, &content);
    tl_staff_account_derive(proof, a, "account", tl_bytes(content.b, TL_HASH_BYTES));
}

/* A command with a strong key and the server must find the same one. */
static bool load_server_key(const char *own, const char *keys, struct tl_staff_account *account)
{
    if (!tl_path_join(account->is.key_path, TL_PATH_MAX, keys,
                      "author-" TL_MEMBERDIR_API_KEY ".key") ||
        !tl_file_exists(account->is.key_path))
        TL_FORMAT_INTO(account->is.key_path, TL_PATH_MAX, "%s", own);
    account->has_key =
        tl_keyfile_load(&account->key, account->is.key_path, TL_KEY_AUTHOR, NULL) == TL_OK;
    if (account->has_key)
        account->is.key = account->key.pub;
    return account->has_key;
}

/* The path does not come from the records, or their writer could name a key of its own. */
bool tl_staff_account_load_key(const struct tl_staff_directory *roster,
                               struct tl_staff_account *account)
{
    const struct tl_workspace_config *config = &roster->ws->config;
    const char *own = config->book_key != NULL ? config->book_key : config->key;
    const char *slash = strrchr(own, '/');
    TL_TEXT(keys, "%.*s", slash != NULL ? (int)(slash - own) : 1, slash != NULL ? own : ".");

    if (roster->guest != 0 && roster->former_key != NULL) {
        account->key = *roster->former_key;
        account->has_key = true;
        return true;
    }
    if (roster->guest != 0)
        return load_server_key(own, keys, account);
    account->has_key =
        tl_memberdir_seat_path(account->is.key_path, keys, account->seat) &&
        tl_keyfile_load(&account->key, account->is.key_path, TL_KEY_AUTHOR, NULL) == TL_OK &&
        memcmp(account->key.pub.b, account->is.key.b, TL_PUBKEY_BYTES) == 0;
    return account->has_key;
}

/* ---- rows ---- */

#define COLUMNS                                                                                    \
    "id, login, name, role, seat, public_key, password, totp, totp_step, link, link_ends_s,"       \
    " restored_s, removed_s, made_s, signed_in_s, proof"
enum {
    ID,
    LOGIN,
    NAME,
    ROLE,
    SEAT,
    PUBLIC_KEY,
    PASSWORD,
    TOTP,
    TOTP_STEP,
    LINK,
    LINK_ENDS,
    RESTORED,
    REMOVED,
    MADE,
    SIGNED_IN,
    PROOF,
    COLUMN_COUNT
};

static bool copy_blob(uint8_t *out, size_t len, const struct tl_cell *cell)
{
    const bool fits = cell->kind == TL_CELL_BLOB && cell->bytes.len == len;

    if (fits)
        (void)memcpy(out, cell->bytes.ptr, len);
    return fits;
}

static bool read_account(void *out, void *roster, const struct tl_db_row *row)
{
    struct tl_staff_account a = {.is.id = row->cell[ID].number,
                                 .totp_step = row->cell[TOTP_STEP].number,
                                 .link_ends_s = row->cell[LINK_ENDS].number,
                                 .restored_s = row->cell[RESTORED].number,
                                 .removed_s = row->cell[REMOVED].number,
                                 .made_s = row->cell[MADE].number,
                                 .signed_in_s = row->cell[SIGNED_IN].number};
    struct tl_hash proof;

    if ((uint64_t)row->cell[ROLE].number < TL_STAFF_ROLES)
        a.is.role = (enum tl_staff_role)row->cell[ROLE].number;
    tl_cell_copy(a.is.login, sizeof a.is.login, &row->cell[LOGIN]);
    tl_cell_copy(a.is.name, sizeof a.is.name, &row->cell[NAME]);
    tl_cell_copy(a.seat, sizeof a.seat, &row->cell[SEAT]);
    tl_cell_copy(a.password, sizeof a.password, &row->cell[PASSWORD]);
    (void)copy_blob(a.is.key.b, sizeof a.is.key.b, &row->cell[PUBLIC_KEY]);
    (void)copy_blob(a.link.b, sizeof a.link.b, &row->cell[LINK]);
    a.is.has_codes = copy_blob(a.totp, sizeof a.totp, &row->cell[TOTP]);
    a.is.by_provider = tl_begins_with(a.password, TL_STAFF_BY_PROVIDER);
    if (tl_staff_account_load_key(roster, &a)) {
        prove(&proof, roster, &a);
        a.proven = tl_proof_is(&proof, &row->cell[PROOF]);
    }
    *(struct tl_staff_account *)out = a;
    tl_wipe(&a, sizeof a);
    return true;
}

static const struct tl_row_reader reader = {sizeof(struct tl_staff_account), read_account, NULL};

/* Whatever `where` says, it selects only among the roster's accounts. */
static const char *query_of(char sql[TL_STAFF_QUERY_TEXT], const struct tl_staff_directory *roster,
                            const char *columns, const char *where)
{
    if (roster->guest == 0)
        TL_FORMAT_INTO(sql, TL_STAFF_QUERY_TEXT, "SELECT %s FROM staff %s", columns, where);
    else
        TL_FORMAT_INTO(sql, TL_STAFF_QUERY_TEXT,
                       "SELECT %s FROM (SELECT * FROM guest_staff WHERE seat = ?) AS staff %s",
                       columns, where);
    return sql;
}

static size_t cells_of(struct tl_cell all[TL_STAFF_QUERY_CELLS],
                       const struct tl_staff_directory *roster, const struct tl_cell *cells,
                       size_t count)
{
    size_t len = 0;

    TL_CHECK(count < TL_STAFF_QUERY_CELLS);
    if (roster->guest != 0)
        all[len++] = tl_cell_text(roster->guest_id);
    for (size_t i = 0; i < count; i++)
        all[len++] = cells[i];
    return len;
}

int64_t tl_staff_accounts_count(const struct tl_staff_directory *roster, const char *where,
                                const struct tl_cell *cells, size_t count)
{
    struct tl_cell all[TL_STAFF_QUERY_CELLS];
    char sql[TL_STAFF_QUERY_TEXT];
    const size_t len = cells_of(all, roster, cells, count);

    return tl_db_number(roster->db, query_of(sql, roster, "count(*)", where), all, len, 0);
}

const void *tl_staff_accounts_open(const struct tl_staff_directory *roster, const char *where,
                                   const struct tl_cell *cell, struct tl_staff_query *room)
{
    const size_t len = cells_of(room->cells, roster, cell, cell != NULL);

    return tl_db_records_open(&reader, (void *)roster,
                              tl_db_rows_open(TL_ROWS_FEW, roster->db,
                                              query_of(room->sql, roster, COLUMNS, where),
                                              room->cells, len));
}

bool tl_staff_account_find(const struct tl_staff_directory *roster, const char *where,
                           struct tl_cell cell, struct tl_staff_account *out)
{
    *out = (struct tl_staff_account){.is.id = 0};
    TL_STAFF_ACCOUNTS (account, roster, where, &cell)
        if (out->is.id == 0)
            *out = *account;
    return out->is.id != 0;
}

bool tl_staff_account_is_open(const struct tl_staff_directory *roster,
                              const struct tl_staff_account *account)
{
    return account->proven && account->removed_s == 0 && account->restored_s == roster->restored_s;
}

void tl_staff_account_save(const struct tl_staff_directory *roster, struct tl_staff_account *a)
{
    struct tl_hash proof;
    const struct tl_cell cells[COLUMN_COUNT] = {
        tl_cell_int(a->is.id),
        tl_cell_text(a->is.login),
        tl_cell_text(a->is.name),
        tl_cell_int(a->is.role),
        tl_cell_text(a->seat),
        tl_cell_blob(tl_bytes(a->is.key.b, sizeof a->is.key.b)),
        tl_cell_text(a->password),
        a->is.has_codes ? tl_cell_blob(tl_bytes(a->totp, sizeof a->totp)) : tl_cell_text(NULL),
        tl_cell_int(a->totp_step),
        tl_cell_hash(&a->link),
        tl_cell_int(a->link_ends_s),
        tl_cell_int(a->restored_s),
        tl_cell_int(a->removed_s),
        tl_cell_int(a->made_s),
        tl_cell_int(a->signed_in_s),
        tl_cell_blob(tl_bytes(proof.b, TL_HASH_BYTES))};

    prove(&proof, roster, a);
    a->proven = true;
    tl_db_put(roster->db, TL_ROSTER_SQL(roster, "DELETE FROM", "staff WHERE id = ?"), cells, 1);
    tl_db_put(roster->db,
              TL_ROSTER_SQL(roster, "INSERT INTO",
                            "staff (" COLUMNS
                            ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"),
              cells, COLUMN_COUNT);
}

void tl_staff_account_end_sessions(const struct tl_staff_directory *roster,
                                   const struct tl_staff_account *account)
{
    tl_db_put(roster->db, TL_ROSTER_SQL(roster, "DELETE FROM", "staff_session WHERE staff = ?"),
              TL_VALUES(account->is.id));
}

void tl_staff_account_note(const struct tl_staff_directory *roster, const char *act,
                           const struct tl_staff_account *account, const char *more)
{
    tl_security_note(roster->ws, act, "%s%s%s",
                     account->is.login[0] != '\0' ? account->is.login : account->seat,
                     more[0] != '\0' ? ": " : "", more);
}

/* ---- what people type ---- */

static bool clean(char *out, size_t cap, const char *typed)
{
    struct tl_buf buf = tl_buf((uint8_t *)out, cap - 1u);
    struct tl_bytes rest = tl_word_clean(&buf, tl_bytes_str(typed != NULL ? typed : ""));
    bool valid = !buf.full && rest.len > 0;

    out[valid ? rest.len : 0] = '\0';
    while (valid && rest.len > 0) {
        const uint32_t character = tl_word_next(&rest);

        valid = character >= ' ' && character != 0x7f && character != 0xfffd;
    }
    return valid;
}

enum tl_status tl_login_read(char out[TL_STAFF_LOGIN_TEXT], const char *typed, struct tl_why *why)
{
    const bool valid = clean(out, TL_STAFF_LOGIN_TEXT, typed);

    for (char *at = out; *at != '\0'; at++)
        if (*at >= 'A' && *at <= 'Z')
            *at = (char)(*at - 'A' + 'a');
    if (!valid || out[strspn(out, "abcdefghijklmnopqrstuvwxyz0123456789.-_+'@")] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "login",
                            "a login is an email address, or one word of the letters a to z and "
                            "digits");
    if (tl_memberdir_seat_number(out) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "login",
                            "'%s' is the name of a seat; choose another login", out);
    return TL_OK;
}

enum tl_status tl_staff_name_read(char out[TL_STAFF_NAME_TEXT], const char *typed,
                                  struct tl_why *why)
{
    return clean(out, TL_STAFF_NAME_TEXT, typed)
               ? TL_OK
               : tl_why_field(why, TL_ERR_USAGE, "name",
                              "a name is needed, as plain text of at most %u bytes",
                              TL_STAFF_NAME_TEXT - 1u);
}

enum tl_status tl_login_is_free(const struct tl_staff_directory *roster, const char *login,
                                struct tl_why *why)
{
    if (tl_staff_accounts_count(roster, "WHERE login = ? AND removed_s = 0", TL_VALUES(login)) == 0)
        return TL_OK;
    return tl_why_field(why, TL_ERR_CONFLICT, "login", "the login '%s' is already in use", login);
}

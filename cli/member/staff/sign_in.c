/* Checks links, passwords and codes, and slows guessing.
 *
 * Hashing a password takes too long for a transaction.  So each operation reads the account twice,
 * and goes on only if the password is still the one it checked. */
#include "private.h"

#include "tl/basics.h"

#define PAUSE_FIRST_S 60
#define PAUSE_MAX_S   3600
#define FORGET_S      86400
#define BY_ID         "WHERE id = ?"

/* ---- tries ---- */

/* People type their password into the wrong field, so the login is not stored. */
static void try_id(struct tl_hash *id, const struct tl_staff_directory *roster, const char *login)
{
    tl_records_derive(id, tl_bytes(roster->records->key.b, sizeof roster->records->key.b),
                      roster->guest != 0 ? roster->guest_id : "login", tl_bytes_str(login));
}

/* A try counts as failed before it is checked, so that parallel ones get no more. */
static enum tl_status count_try(const struct tl_staff_directory *roster, const char *login,
                                struct tl_why *why)
{
    struct tl_cell cells[2];
    struct tl_hash id;
    int64_t until_s = 0;
    int minutes;

    try_id(&id, roster, login);
    cells[0] = tl_cell_hash(&id);
    cells[1] = tl_cell_int(roster->now_s);
    tl_db_begin(roster->db);
    tl_db_put(roster->db, "DELETE FROM staff_try WHERE last_s < ?",
              TL_VALUES(roster->now_s - FORGET_S));
    TL_FIRST_ROW (row, roster->db, "SELECT failures, last_s FROM staff_try WHERE login = ?", cells,
                  1) {
        const int64_t over = tl_row_int(row, "failures") - TL_STAFF_TRIES;

        if (over >= 0)
            until_s = tl_row_int(row, "last_s") + (over < 6 ? PAUSE_FIRST_S << over : PAUSE_MAX_S);
    }
    if (until_s <= roster->now_s) {
        tl_db_put(roster->db,
                  "INSERT INTO staff_try VALUES (?, 1, ?) ON CONFLICT (login) DO UPDATE SET"
                  " failures = staff_try.failures + 1, last_s = excluded.last_s",
                  cells, 2);
        return tl_roster_end(roster, TL_OK, why);
    }
    minutes = (int)((until_s - roster->now_s + 59) / 60);
    return tl_roster_end(roster,
                         tl_why_field(why, TL_ERR_FULL, "password",
                                      "too many tries have failed; try again in %d minute%s",
                                      minutes, minutes == 1 ? "" : "s"),
                         why);
}

static void forget_tries(const struct tl_staff_directory *roster, const char *login)
{
    struct tl_hash id;

    try_id(&id, roster, login);
    tl_db_put(roster->db, "DELETE FROM staff_try WHERE login = ?", TL_VALUES(tl_cell_hash(&id)));
}

/* Begins a transaction, and reads the account again. */
static bool password_holds(const struct tl_staff_directory *roster,
                           struct tl_staff_account *account, const char *password)
{
    char checked[TL_PASSWORD_HASH_TEXT] = "";
    bool matches;

    if (tl_staff_account_is_open(roster, account) && !account->is.by_provider)
        (void)memcpy(checked, account->password, sizeof checked);
    matches = tl_password_matches(checked, password);
    tl_db_begin(roster->db);
    return matches && tl_staff_account_find(roster, BY_ID, tl_cell_int(account->is.id), account) &&
           tl_staff_account_is_open(roster, account) && strcmp(checked, account->password) == 0;
}

/* ---- codes ---- */

static void totp_lock(struct tl_vault_data_key *lock, const struct tl_staff_account *account)
{
    struct tl_hash derived;

    tl_staff_account_derive(&derived, account, "totp", TL_BYTES_NONE);
    (void)memcpy(lock->b, derived.b, sizeof lock->b);
    tl_wipe(&derived, sizeof derived);
}

static bool code_holds(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                       const char *code)
{
    uint8_t key[TL_TOTP_KEY_BYTES];
    struct tl_buf plain = tl_buf(key, sizeof key);
    struct tl_vault_data_key lock;
    bool holds;

    if (!account->is.has_codes)
        return true;
    totp_lock(&lock, account);
    holds = tl_vault_decrypt(&plain, &lock, TL_BYTES_NONE,
                             tl_bytes(account->totp, sizeof account->totp)) == TL_OK &&
            tl_totp_accept(key, code, roster->now_s, &account->totp_step);
    tl_wipe(key, sizeof key);
    tl_wipe(&lock, sizeof lock);
    return holds;
}

static enum tl_status codes_on(const struct tl_staff_directory *roster,
                               struct tl_staff_account *account,
                               const struct tl_staff_change *change, struct tl_why *why)
{
    struct tl_buf sealed = tl_buf(account->totp, sizeof account->totp);
    uint8_t key[TL_TOTP_KEY_BYTES];
    struct tl_vault_data_key lock;

    account->totp_step = 0;
    account->is.has_codes = tl_totp_key_read(key, change->totp_key) &&
                            tl_totp_accept(key, change->code, roster->now_s, &account->totp_step);
    if (!account->is.has_codes)
        return tl_why_field(why, TL_ERR_USAGE, "code",
                            "the code is wrong; type the six digits that the app shows now");
    totp_lock(&lock, account);
    tl_vault_encrypt(&sealed, &lock, TL_BYTES_NONE, tl_bytes(key, sizeof key));
    tl_wipe(key, sizeof key);
    tl_wipe(&lock, sizeof lock);
    return TL_OK;
}

bool tl_staff_codes_move(struct tl_staff_account *after, const struct tl_staff_account *before)
{
    struct tl_buf sealed = tl_buf(after->totp, sizeof after->totp);
    uint8_t key[TL_TOTP_KEY_BYTES];
    struct tl_buf plain = tl_buf(key, sizeof key);
    struct tl_vault_data_key lock;
    bool sound;

    if (!before->is.has_codes)
        return true;
    totp_lock(&lock, before);
    sound = tl_vault_decrypt(&plain, &lock, TL_BYTES_NONE,
                             tl_bytes(before->totp, sizeof before->totp)) == TL_OK;
    totp_lock(&lock, after);
    if (sound)
        tl_vault_encrypt(&sealed, &lock, TL_BYTES_NONE, tl_bytes(key, sizeof key));
    tl_wipe(key, sizeof key);
    tl_wipe(&lock, sizeof lock);
    return sound;
}

/* ---- signing in ---- */

/* It stands in the place of the password's hash, so the account's proof covers it. */
static void identity_mark(char out[TL_PASSWORD_HASH_TEXT], const struct tl_staff_credentials *given)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/staff-identity/v1");
    tl_hasher_put(&hasher, tl_bytes(given->issuer, strlen(given->issuer) + 1u));
    tl_hasher_put(&hasher, tl_bytes_str(given->subject));
    tl_hasher_done(&hasher, &hash);
    (void)memcpy(out, TL_STAFF_BY_PROVIDER, sizeof TL_STAFF_BY_PROVIDER);
    tl_hex(out + strlen(out), tl_bytes(hash.b, TL_HASH_BYTES));
}

static bool by_identity(const struct tl_staff_directory *roster, const char *mark,
                        struct tl_staff_account *account)
{
    return tl_staff_account_find(roster,
                                 "WHERE password = ? AND removed_s = 0 ORDER BY restored_s DESC",
                                 tl_cell_text(mark), account) &&
           tl_staff_account_is_open(roster, account);
}

static void admit(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                  const char *how, char session[TL_SESSION_TEXT])
{
    TL_FORMAT(roster->ws->actor.name, "%s (%s)", account->is.name, account->is.login);
    forget_tries(roster, account->is.login);
    tl_session_begin(roster, account, session);
    tl_staff_account_note(roster, "signed_in", account, how);
}

/* Ends the transaction.  People type their password into the wrong field, so the log has only a
 * login that exists. */
static enum tl_status turn_away(const struct tl_staff_directory *roster,
                                const struct tl_staff_account *account, const char *cause,
                                struct tl_why *why)
{
    enum tl_status status;

    tl_security_note(roster->ws, "sign_in_failed", "%s",
                     account->is.id != 0 ? account->is.login : "an unknown person");
    status = tl_roster_end(roster, TL_OK, why);
    return status == TL_OK ? tl_why_field(why, TL_ERR_DENIED, "password", "%s", cause) : status;
}

static enum tl_status sign_in_by_identity(const struct tl_staff_directory *roster,
                                          struct tl_staff_account *account,
                                          const struct tl_staff_credentials *given,
                                          char session[TL_SESSION_TEXT], struct tl_why *why)
{
    char mark[TL_PASSWORD_HASH_TEXT];

    identity_mark(mark, given);
    tl_db_begin(roster->db);
    if (!by_identity(roster, mark, account))
        return turn_away(roster, account,
                         "you have no account here under that identity; ask an admin for a sign-in "
                         "link",
                         why);
    admit(roster, account, "by single sign-on", session);
    return tl_roster_end(roster, TL_OK, why);
}

static enum tl_status sign_in_by_password(const struct tl_staff_directory *roster,
                                          struct tl_staff_account *account,
                                          const struct tl_staff_credentials *given,
                                          char session[TL_SESSION_TEXT], struct tl_why *why)
{
    char login[TL_STAFF_LOGIN_TEXT];
    enum tl_status status;

    /* A malformed login fails in the same way as an unknown one. */
    (void)tl_login_read(login, given->login, &(struct tl_why){0});
    status = count_try(roster, login, why);
    if (status != TL_OK)
        return status;
    (void)tl_staff_account_find(roster, "WHERE login = ? AND removed_s = 0", tl_cell_text(login),
                                account);
    if (!password_holds(roster, account, given->password) ||
        !code_holds(roster, account, given->code))
        return turn_away(roster, account, "the login, the password or the code is wrong", why);
    admit(roster, account, account->is.has_codes ? "by password and code" : "by password", session);
    return tl_roster_end(roster, TL_OK, why);
}

enum tl_status tl_staff_sign_in(struct tl_workspace *ws, const struct tl_staff_credentials *given,
                                char session[TL_SESSION_TEXT], struct tl_why *why)
{
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status == TL_OK && given->issuer != NULL)
        status = sign_in_by_identity(&roster, &account, given, session, why);
    else if (status == TL_OK)
        status = sign_in_by_password(&roster, &account, given, session, why);
    tl_wipe(&account, sizeof account);
    return status;
}

/* ---- links ---- */

static enum tl_status by_link(const struct tl_staff_directory *roster, const char *secret,
                              struct tl_staff_account *account, struct tl_why *why)
{
    struct tl_hash hash;
    enum tl_status status;

    tl_staff_secret_hash(&hash, secret);
    if (tl_staff_account_find(roster, "WHERE link = ?", tl_cell_hash(&hash), account) &&
        tl_staff_account_is_open(roster, account) && account->link_ends_s > roster->now_s)
        return TL_OK;
    status = tl_db_status(roster->db, why);
    return status != TL_OK ? status
                           : tl_why_set(why, TL_ERR_NOT_FOUND,
                                        "this link was used or has expired; ask an admin for a "
                                        "new one");
}

bool tl_staff_link_is_operators(const char *secret)
{
    return secret != NULL && secret[0] == TL_SHELL_LINK;
}

enum tl_status tl_staff_link_find(struct tl_workspace *ws, const char *secret,
                                  struct tl_staff_member *out, struct tl_why *why)
{
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status == TL_OK)
        status = by_link(&roster, secret, &account, why);
    if (status == TL_OK)
        *out = account.is;
    tl_wipe(&account, sizeof account);
    return status;
}

static enum tl_status name_account(const struct tl_staff_directory *roster,
                                   struct tl_staff_member *person,
                                   const struct tl_staff_credentials *chosen, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (person->name[0] == '\0')
        status = tl_staff_name_read(person->name, chosen->name, why);
    if (status != TL_OK || person->login[0] != '\0')
        return status;
    status = tl_login_read(person->login, chosen->login, why);
    return status == TL_OK ? tl_login_is_free(roster, person->login, why) : status;
}

static enum tl_status identity_is_free(const struct tl_staff_directory *roster, const char *mark,
                                       int64_t own_id, struct tl_why *why)
{
    if (tl_staff_accounts_count(
            roster, "WHERE password = ? AND id <> ? AND removed_s = 0 AND restored_s = ?",
            TL_VALUES(mark, own_id, roster->restored_s)) == 0)
        return TL_OK;
    return tl_why_field(why, TL_ERR_CONFLICT, "password",
                        "that identity belongs to another account here; sign in with it instead");
}

enum tl_status tl_staff_welcome(struct tl_workspace *ws, const char *secret,
                                const struct tl_staff_credentials *chosen,
                                char session[TL_SESSION_TEXT], struct tl_why *why)
{
    char hash[TL_PASSWORD_HASH_TEXT];
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = tl_staff_link_find(ws, secret, &account.is, why);

    if (status == TL_OK && chosen->issuer != NULL)
        identity_mark(hash, chosen);
    else if (status == TL_OK)
        status =
            tl_password_hash(hash,
                             (struct tl_new_password){chosen->password, "password",
                                                      account.is.login[0] != '\0' ? account.is.login
                                                                                  : chosen->login},
                             why);
    if (status == TL_OK)
        status = tl_roster_open(&roster, ws, why);
    if (status != TL_OK)
        return status;
    tl_db_begin(roster.db);
    status = by_link(&roster, secret, &account, why);
    if (status == TL_OK)
        status = name_account(&roster, &account.is, chosen, why);
    if (status == TL_OK && chosen->issuer != NULL)
        status = identity_is_free(&roster, hash, account.is.id, why);
    if (status == TL_OK) {
        (void)memcpy(account.password, hash, sizeof hash);
        account.link_ends_s = 0;
        account.is.has_codes = false;
        tl_staff_account_end_sessions(&roster, &account);
        admit(&roster, &account,
              chosen->issuer != NULL ? "by a link, for single sign-on"
                                     : "by a link, with a new password",
              session);
    }
    tl_wipe(&account, sizeof account);
    return tl_roster_end(&roster, status, why);
}

/* ---- a person's own account ---- */

/* `hash` is that of the new password, if there is one. */
static enum tl_status apply(const struct tl_staff_directory *roster,
                            struct tl_staff_account *account, const struct tl_staff_change *change,
                            const char *hash, struct tl_why *why)
{
    if (change->kind == TL_STAFF_CODES_ON)
        return codes_on(roster, account, change, why);
    if (change->kind == TL_STAFF_CODES_OFF) {
        account->is.has_codes = false;
        return TL_OK;
    }
    TL_COPY(account->password, hash);
    account->link_ends_s = 0;
    return TL_OK;
}

enum tl_status tl_staff_change(struct tl_workspace *ws, const struct tl_staff_change *change,
                               struct tl_why *why)
{
    static const char *const acts[] = {[TL_STAFF_NEW_PASSWORD] = "password_changed",
                                       [TL_STAFF_CODES_ON] = "codes_on",
                                       [TL_STAFF_CODES_OFF] = "codes_off"};
    char hash[TL_PASSWORD_HASH_TEXT] = "";
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    (void)tl_staff_account_find(&roster, BY_ID, tl_cell_int(change->staff), &account);
    if (change->kind == TL_STAFF_NEW_PASSWORD)
        status = tl_password_hash(
            hash, (struct tl_new_password){change->new_password, "new_password", account.is.login},
            why);
    if (status == TL_OK)
        status = count_try(&roster, account.is.login, why);
    if (status == TL_OK && !password_holds(&roster, &account, change->password))
        status = tl_why_field(why, TL_ERR_DENIED, "password", "your current password is wrong");
    if (status == TL_OK)
        status = apply(&roster, &account, change, hash, why);
    if (status == TL_OK) {
        forget_tries(&roster, account.is.login);
        tl_staff_account_end_sessions(&roster, &account);
        tl_session_open(&roster, &account, change->session);
        tl_staff_account_note(&roster, acts[change->kind], &account, "");
    }
    tl_wipe(&account, sizeof account);
    return tl_roster_end(&roster, status, why);
}

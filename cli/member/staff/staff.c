/* Adds, lists, changes and removes accounts. */
#include "private.h"

#include "base/tree.h"
#include "base/url.h"
#include "fields/fields.h"
#include "result/emit.h"
#include "tokens/tables.h"

#include "tl/basics.h"

#define PERSON_COLUMNS                                                                             \
    TL_COLUMN("id", "id", NUMBER, .in = TL_IN_JSON), TL_COLUMN("login", "login", TEXT, .rank = 1), \
        TL_COLUMN("name", "name", TEXT, .rank = 2), TL_COLUMN("role", "role", WORD, .rank = 1),    \
        TL_COLUMN("seat", "seat", TEXT, .rank = 3), TL_COLUMN("state", "state", WORD, .rank = 1),  \
        TL_COLUMN("key", "key", TEXT, .in = TL_IN_DATA),                                           \
        TL_COLUMN("totp", "codes", FLAG, .rank = 5),                                               \
        TL_COLUMN("single_sign_on", "single sign-on", FLAG, .in = TL_IN_JSON),                     \
        TL_COLUMN("signed_in_at", "signed in", TIME, .rank = 4),                                   \
        TL_COLUMN("created_at", "created", TIME, .in = TL_IN_DATA),                                \
        TL_COLUMN("removed_at", "removed", TIME, .in = TL_IN_DATA)
static const struct tl_column columns[] = {PERSON_COLUMNS, TL_COLUMN_END};
static const struct tl_column link_columns[] = {PERSON_COLUMNS, TL_COLUMN("link", "link", TEXT),
                                                TL_COLUMN("link_expires_at", "link expires", TIME),
                                                TL_COLUMN_END};
static const struct tl_shape tl_staff_link_shape = {
    "staff.link", "A sign-in link", {{.columns = link_columns}}};
static const struct tl_shape tl_staff_account_shape = {
    "staff.account", "An account", {{.columns = columns}}};
static const struct tl_shape tl_staff_list_shape = {
    "staff.list", "Staff", {{.list = true, .empty = "No accounts.", .columns = columns}}};

static const char *state_of(const struct tl_staff_directory *roster,
                            const struct tl_staff_account *a)
{
    if (a->removed_s != 0)
        return "removed";
    if (!a->proven)
        return "invalid";
    if (a->restored_s != roster->restored_s)
        return "restored";
    if (a->password[0] != '\0')
        return "active";
    return a->link_ends_s > roster->now_s ? "invited" : "expired";
}

static struct tl_json *row_of(const struct tl_staff_directory *roster,
                              const struct tl_staff_account *a)
{
    struct tl_json *row = TL_OBJECT(TL_INT("id", a->is.id), TL_FILLED("login", a->is.login),
                                    TL_FILLED("name", a->is.name),
                                    TL_STR("role", tl_staff_role_words.at[a->is.role]));
    char id[24];

    TL_FORMAT(id, "%" PRId64, a->is.id);
    TL_SET(row, TL_STR("seat", roster->guest != 0 ? id : a->seat),
           TL_STR("state", state_of(roster, a)),
           TL_TREE("key", tl_json_hex(tl_bytes(a->is.key.b, sizeof a->is.key.b))),
           TL_BOOL("totp", a->is.has_codes), TL_BOOL("single_sign_on", a->is.by_provider));
    tl_token_set_time(row, "signed_in_at", a->signed_in_s);
    tl_token_set_time(row, "created_at", a->made_s);
    tl_token_set_time(row, "removed_at", a->removed_s);
    return row;
}

enum tl_status tl_staff_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_staff_directory roster;
    struct tl_json *rows;
    enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    TL_STAFF_ACCOUNTS (account, &roster, "ORDER BY removed_s, length(seat), seat, made_s", NULL)
        tl_json_add(rows, row_of(&roster, account));
    status = tl_db_status(roster.db, why);
    return tl_emit_if_ok(status, sink, &tl_staff_list_shape, &rows, why);
}

/* ---- links ---- */

static const char *scalar(const struct tl_yaml_node *node)
{
    return node != NULL && node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : NULL;
}

static void url_of(char url[TL_STAFF_URL_TEXT], const struct tl_yaml_node *root)
{
    const bool has = root != NULL && root->kind == TL_YAML_MAP;
    const struct tl_yaml_node *hosts = has ? tl_yaml_get(root, "hosts") : NULL;
    const char *host = hosts != NULL && hosts->kind == TL_YAML_LIST ? scalar(hosts->first) : NULL;
    const char *listen = has ? scalar(tl_yaml_get(root, "listen")) : NULL;
    const char *port;

    listen = listen != NULL ? listen : TL_STAFF_LISTEN;
    port = strrchr(listen, ':') != NULL ? strrchr(listen, ':') : "";
    /* A server on loopback that has a name stands behind a proxy. */
    if (host != NULL && (strncmp(listen, "127.", 4) == 0 || strncmp(listen, "[::1]", 5) == 0))
        TL_FORMAT_INTO(url, TL_STAFF_URL_TEXT, "https://%s", host);
    else if (host != NULL)
        TL_FORMAT_INTO(url, TL_STAFF_URL_TEXT, "http://%s%s", host,
                       strchr(host, ':') != NULL ? "" : port);
    else if (strncmp(listen, "0.0.0.0", 7) == 0 || strncmp(listen, "[::]", 4) == 0)
        TL_FORMAT_INTO(url, TL_STAFF_URL_TEXT, "http://localhost%s", port);
    else
        TL_FORMAT_INTO(url, TL_STAFF_URL_TEXT, "http://%s", listen);
}

enum tl_status tl_staff_url(struct tl_workspace *ws, char url[TL_STAFF_URL_TEXT],
                            struct tl_why *why)
{
    const char *genesis = ws->config.genesis != NULL ? ws->config.genesis : "";
    struct tl_fields fields = {.status = TL_OK};
    enum tl_status status = TL_OK;
    TL_TEXT(path, "%.*s" TL_STAFF_SETTINGS, tl_folder_len(genesis), genesis);

    if (tl_file_exists(path))
        status = tl_fields_open(&fields, path, why);
    if (status == TL_OK)
        url_of(url, fields.doc.root);
    tl_fields_close(&fields);
    return status;
}

static enum tl_status base_of(struct tl_workspace *ws, const char *given,
                              char url[TL_STAFF_URL_TEXT], struct tl_why *why)
{
    const size_t len = given != NULL ? tl_url_origin_len(given) : 0;

    if (given == NULL)
        return tl_staff_url(ws, url, why);
    if (len == 0 || len >= TL_STAFF_URL_TEXT)
        return tl_why_field(why, TL_ERR_USAGE, "url",
                            "write the address of the pages like https://ledger.example");
    TL_FORMAT_INTO(url, TL_STAFF_URL_TEXT, "%.*s", (int)len, given);
    return TL_OK;
}

/* Ends the transaction. */
static enum tl_status invite(const struct tl_staff_directory *roster,
                             struct tl_staff_account *account, const char *url,
                             struct tl_sink *sink, struct tl_why *why)
{
    char secret[TL_SESSION_TEXT];
    const struct tl_pubkey before = account->is.key;
    const bool is_new = !account->proven;
    struct tl_json *row;
    enum tl_status status = tl_seat_take(roster, account, why);

    if (status != TL_OK)
        return tl_roster_end(roster, status, why);
    /* The password may have been changed after the backup, and the old seat may be stolen. */
    if (account->restored_s != roster->restored_s ||
        memcmp(before.b, account->is.key.b, sizeof before.b) != 0) {
        account->password[0] = '\0';
        account->is.has_codes = false;
        tl_staff_account_end_sessions(roster, account);
    }
    do
        tl_staff_secret_new(secret);
    while ((secret[0] == TL_SHELL_LINK) != (roster->ws->actor.name[0] == '\0'));
    tl_staff_secret_hash(&account->link, secret);
    account->link_ends_s = roster->now_s + (int64_t)TL_STAFF_LINK_DAYS * TL_DAY_S;
    account->restored_s = roster->restored_s;
    tl_staff_account_save(roster, account);
    tl_staff_account_note(roster, is_new ? "account_added" : "link_made", account,
                          tl_staff_role_words.at[account->is.role]);
    status = tl_roster_end(roster, TL_OK, why);
    if (status != TL_OK)
        return status;
    TL_TEXT(link, "%s%s/welcome/%s", url, roster->guest != 0 ? TL_GUEST_PAGES : "", secret);
    row = row_of(roster, account);
    tl_json_set_str(row, "link", link);
    tl_token_set_time(row, "link_expires_at", account->link_ends_s);
    return tl_emit(sink, &tl_staff_link_shape, &row, why);
}

/* Random, so that a restore does not bring one back; small enough for any reader of JSON. */
static int64_t new_id(void)
{
    uint64_t random;

    tl_random(&random, sizeof random);
    return (int64_t)(random >> 16) + 1;
}

enum tl_status tl_staff_add(struct tl_workspace *ws, const struct tl_staff_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_staff_account account = {.is = {.id = new_id(), .role = request->role}};
    char url[TL_STAFF_URL_TEXT];
    struct tl_staff_directory roster;
    enum tl_status status = base_of(ws, request->url, url, why);

    if (status == TL_OK && request->login != NULL)
        status = tl_login_read(account.is.login, request->login, why);
    if (status == TL_OK && request->name != NULL)
        status = tl_staff_name_read(account.is.name, request->name, why);
    if (status == TL_OK)
        status = tl_roster_open(&roster, ws, why);
    if (status != TL_OK)
        return status;
    account.made_s = roster.now_s;
    tl_db_begin(roster.db);
    if (request->login != NULL)
        status = tl_login_is_free(&roster, account.is.login, why);
    status = status == TL_OK ? invite(&roster, &account, url, sink, why)
                             : tl_roster_end(&roster, status, why);
    tl_wipe(&account, sizeof account);
    return status;
}

/* ---- changing an account ---- */

#define PRESENT_FIRST " ORDER BY removed_s <> 0, removed_s DESC"

/* Begins a transaction, and ends it if it fails. */
static enum tl_status find(struct tl_staff_directory *roster, struct tl_workspace *ws,
                           const char *who, struct tl_staff_account *out, struct tl_why *why)
{
    char login[TL_STAFF_LOGIN_TEXT];
    const enum tl_status status = tl_roster_open(roster, ws, why);

    if (status != TL_OK)
        return status;
    (void)tl_login_read(login, who, &(struct tl_why){0});
    tl_db_begin(roster->db);
    if (login[0] != '\0' &&
        tl_staff_account_find(roster,
                              roster->guest != 0
                                  ? "WHERE ? IN (login, CAST(id AS TEXT))" PRESENT_FIRST
                                  : "WHERE ? IN (login, seat)" PRESENT_FIRST,
                              tl_cell_text(login), out))
        return TL_OK;
    (void)tl_why_field(why, TL_ERR_NOT_FOUND, "who", "no account has the login or seat '%s'",
                       TL_BRIEF(60, who != NULL ? who : ""));
    return tl_roster_end(roster, TL_ERR_NOT_FOUND, why);
}

/* A new proof must not vouch for what someone else wrote into the records. */
static enum tl_status may_change(const struct tl_staff_account *account, struct tl_why *why)
{
    if (account->removed_s != 0)
        return tl_why_set(why, TL_ERR_CONFLICT, "the account was removed; add a new one");
    if (!account->has_key)
        return tl_why_set(why, TL_ERR_DENIED, "cannot read the key of seat '%s' from '%s'",
                          account->seat, account->is.key_path);
    if (!account->proven)
        return tl_why_set(why, TL_ERR_CORRUPT,
                          "another program has changed the account; remove it and add a new one");
    return TL_OK;
}

enum tl_status tl_staff_link(struct tl_workspace *ws, const char *who, const char *url,
                             struct tl_sink *sink, struct tl_why *why)
{
    char base[TL_STAFF_URL_TEXT];
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = base_of(ws, url, base, why);

    if (status == TL_OK)
        status = find(&roster, ws, who, &account, why);
    if (status != TL_OK)
        return status;
    status = may_change(&account, why);
    status = status == TL_OK ? invite(&roster, &account, base, sink, why)
                             : tl_roster_end(&roster, status, why);
    tl_wipe(&account, sizeof account);
    return status;
}

/* An admin who has never signed in cannot stand in for one who has. */
static enum tl_status keep_an_admin(const struct tl_staff_directory *roster,
                                    const struct tl_staff_account *a, struct tl_why *why)
{
    if (a->is.role != TL_STAFF_ADMIN || !tl_staff_account_is_open(roster, a) ||
        a->password[0] == '\0' ||
        tl_staff_accounts_count(
            roster,
            "WHERE role = ? AND id <> ? AND restored_s = ? AND removed_s = 0 AND"
            " password <> ''",
            TL_VALUES(TL_STAFF_ADMIN, a->is.id, roster->restored_s)) > 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_CONFLICT,
                      "'%s' is the last admin; first have another admin sign in", a->is.login);
}

static enum tl_status answer(const struct tl_staff_directory *roster,
                             struct tl_staff_account *account, enum tl_status status,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *row = status == TL_OK ? row_of(roster, account) : NULL;

    tl_wipe(account, sizeof *account);
    return status == TL_OK ? tl_emit(sink, &tl_staff_account_shape, &row, why) : status;
}

enum tl_status tl_staff_set_role(struct tl_workspace *ws, const char *who, enum tl_staff_role role,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = find(&roster, ws, who, &account, why);

    if (status != TL_OK)
        return status;
    status = may_change(&account, why);
    if (status == TL_OK && role != TL_STAFF_ADMIN)
        status = keep_an_admin(&roster, &account, why);
    account.is.role = role;
    if (status == TL_OK) {
        tl_staff_account_save(&roster, &account);
        tl_staff_account_note(&roster, "role_changed", &account, tl_staff_role_words.at[role]);
    }
    return answer(&roster, &account, tl_roster_end(&roster, status, why), sink, why);
}

enum tl_status tl_staff_remove(struct tl_workspace *ws, const char *who, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    enum tl_status status = find(&roster, ws, who, &account, why);

    if (status != TL_OK)
        return status;
    status = keep_an_admin(&roster, &account, why);
    if (status == TL_OK && account.removed_s == 0)
        tl_staff_account_note(&roster, "account_removed", &account, "");
    if (account.removed_s == 0)
        account.removed_s = roster.now_s;
    account.is.has_codes = false;
    tl_db_put(roster.db,
              TL_ROSTER_SQL(&roster, "UPDATE", "staff SET " TL_STAFF_REMOVED " WHERE id = ?"),
              TL_VALUES(account.removed_s, account.is.id));
    tl_staff_account_end_sessions(&roster, &account);
    status = tl_roster_end(&roster, status, why);
    if (status == TL_OK && roster.guest == 0)
        status = tl_why_wrap(why, tl_seat_revoke(ws, &account, why),
                             "the account is removed, but its seat is not revoked; try again");
    return answer(&roster, &account, status, sink, why);
}

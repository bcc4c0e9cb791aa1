/* Makes, lists, revokes and finds tokens. */
#include "guest_tokens.h"
#include "key.h"
#include "tables.h"

#include "base/today.h"
#include "records/guests.h"
#include "records/restores.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/memberdir.h"
#include "tl/party.h"
#include "tl/security.h"

/* The prefix lets scanners of source code find a token that was left there. */
#define PREFIX       "tally_"
#define SECRET_BYTES 32u
#define WORDS_TEXT   64u

static const char *const right_words[] = {"read", "submit", "vault", "health"};
const struct tl_names tl_token_right_words = {right_words, 4};

#define TOKEN_COLUMNS                                                                              \
    TL_COLUMN("name", "name", TEXT, .rank = 1), TL_COLUMN("rights", "rights", TEXT, .rank = 2),    \
        TL_COLUMN("key", "key", TEXT, .rank = 4),                                                  \
        TL_COLUMN("only", "only", TEXT, .rank = 3, .sparse = true,                                 \
                  .in = TL_IN_TABLE | TL_IN_JSON),                                                 \
        TL_COLUMN("expires_on", "expires", DATE, .rank = 3)
static const struct tl_column add_columns[] = {TOKEN_COLUMNS, TL_COLUMN("token", "token", TEXT),
                                               TL_COLUMN_END};
static const struct tl_shape tl_token_add_shape = {
    "token.add", "A new token", {{.columns = add_columns}}};
static const struct tl_column list_columns[] = {
    TOKEN_COLUMNS, TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("created_at", "created", TIME, .rank = 5),
    TL_COLUMN("revoked_at", "revoked", TIME, .in = TL_IN_DATA), TL_COLUMN_END};
static const struct tl_shape tl_token_list_shape = {
    "token.list", "Tokens", {{.list = true, .empty = "No tokens.", .columns = list_columns}}};

static void hash_of(struct tl_hash *hash, const char *secret)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/token/v1");
    tl_hasher_put(&hasher, tl_bytes_str(secret));
    tl_hasher_done(&hasher, hash);
}

/* ---- names ---- */

#define NAME_TEXT 80u /* more than a token's, so that a name that is too long matches none */
static_assert(sizeof "255999871" + TL_GUEST_TOKEN_NAME_MAX <= TL_MEMBER_ID_MAX,
              "a guest's number and a slash come before the name");

static const char *stored_name(char out[NAME_TEXT], uint32_t guest, const char *name)
{
    if (guest == 0)
        return name;
    TL_FORMAT_INTO(out, NAME_TEXT, "%" PRIu32 "/%s", guest, name);
    return out;
}

static const char *own_name(const struct tl_token *token)
{
    return strchr(token->name, '/') != NULL ? strchr(token->name, '/') + 1 : token->name;
}

/* Whatever has a slash is never the member's. */
uint32_t tl_token_guest(const struct tl_token *token)
{
    const unsigned long number = strtoul(token->name, NULL, 10);

    if (strchr(token->name, '/') == NULL)
        return 0;
    return number <= TL_PARTY_LAST && tl_is_guest((uint32_t)number) ? (uint32_t)number
                                                                    : TL_PARTY_LAST;
}

static struct tl_json *row_of(const struct tl_token *token, const char *key_name)
{
    struct tl_json *row = tl_json_object();
    char words[WORDS_TEXT];

    tl_words_print(&tl_token_right_words, (uint16_t)token->rights, words, sizeof words);
    TL_SET(row, TL_STR("name", own_name(token)), TL_STR("rights", words), TL_STR("key", key_name));
    tl_json_set_filled(row, "only", token->only);
    if (token->ends_s != 0)
        tl_json_set_str(row, "expires_on", TL_DATE((int32_t)(token->ends_s / TL_DAY_S)));
    return row;
}

/* ---- reading rows ---- */

#define SELECT_TOKEN                                                                               \
    "SELECT hash, name, rights, ends_s, public_key, key_path, proof, revoked_s, restored_s,"       \
    " made_s, key_name, (SELECT words FROM token_scope s WHERE s.hash = token.hash) AS words "     \
    "FROM token"
enum { HASH, NAME, RIGHTS, ENDS, PUBLIC_KEY, KEY_PATH, PROOF, REVOKED, RESTORED, MADE, KEY_NAME };
enum state { ACTIVE, WAS_REVOKED, EXPIRED, BEFORE_RESTORE, UNKNOWN };

struct token_reader {
    struct tl_workspace *ws;
    struct tl_records *records;
    uint32_t guest;
    int64_t restored_s;
    int64_t token_restored_s; /* the last restore when the token was made */
    struct tl_token token;
    enum state state;
    struct tl_json *rows; /* NULL: none are wanted */
};

static enum tl_status reading_begin(struct token_reader *r, struct tl_workspace *ws,
                                    struct tl_why *why)
{
    const enum tl_status status = tl_workspace_records(ws, &r->records, why);

    r->ws = ws;
    r->state = UNKNOWN;
    r->guest = tl_workspace_guest(ws);
    return status == TL_OK ? tl_restores_last(r->records, &r->restored_s, why) : status;
}

static void copy_32(uint8_t out[32], const struct tl_cell *cell)
{
    (void)memset(out, 0, 32);
    if (cell->kind == TL_CELL_BLOB && cell->bytes.len == 32)
        (void)memcpy(out, cell->bytes.ptr, 32);
}

static void add_row(struct token_reader *r, const struct tl_cell *cell)
{
    static const char *const words[] = {"active", "revoked", "expired", "restored"};
    char key_name[TL_MEMBER_ID_MAX + 1];
    struct tl_json *row;

    tl_cell_copy(key_name, sizeof key_name, &cell[KEY_NAME]);
    row = row_of(&r->token, key_name);
    tl_json_set_str(row, "state", words[r->state]);
    tl_token_set_time(row, "created_at", cell[MADE].number);
    tl_token_set_time(row, "revoked_at", cell[REVOKED].number);
    tl_json_add(r->rows, row);
}

static void take_token(struct token_reader *r, const struct tl_db_row *row)
{
    struct tl_token *token = &r->token;
    const struct tl_cell *cell = row->cell;

    copy_32(token->hash.b, &cell[HASH]);
    copy_32(token->key.b, &cell[PUBLIC_KEY]);
    copy_32(token->proof.b, &cell[PROOF]);
    tl_cell_copy(token->name, sizeof token->name, &cell[NAME]);
    tl_cell_copy(token->key_path, sizeof token->key_path, &cell[KEY_PATH]);
    TL_ROW_COPY(token->only, row, "words");
    token->rights = (unsigned)cell[RIGHTS].number;
    token->ends_s = cell[ENDS].number;
    r->token_restored_s = cell[RESTORED].number;
    r->state = cell[REVOKED].number != 0                           ? WAS_REVOKED
               : cell[RESTORED].number != r->restored_s            ? BEFORE_RESTORE
               : token->ends_s != 0 && token->ends_s <= tl_now_s() ? EXPIRED
                                                                   : ACTIVE;
    if (r->rows != NULL)
        add_row(r, cell);
}

static bool is_locked_out(const struct token_reader *r)
{
    struct tl_guest_row row;

    return r->state == ACTIVE && tl_token_guest(&r->token) != 0 &&
           !(tl_guest_row_of(r->records, tl_token_guest(&r->token), &row) &&
             tl_guest_row_admits(&row));
}

enum tl_status tl_token_find(struct tl_workspace *ws, const char *secret, struct tl_token *out,
                             struct tl_why *why)
{
    struct token_reader r = {.rows = NULL};
    struct tl_hash hash;
    struct tl_cell cell;
    enum tl_status status = reading_begin(&r, ws, why);

    if (status != TL_OK)
        return status;
    hash_of(&hash, secret);
    cell = tl_cell_blob(tl_bytes(hash.b, TL_HASH_BYTES));
    TL_FEW_ROWS (row, r.records->db, SELECT_TOKEN " WHERE hash = ?", &cell, 1)
        take_token(&r, row);
    if (is_locked_out(&r))
        r.state = WAS_REVOKED;
    status = tl_db_status(r.records->db, why);
    if (status != TL_OK)
        return status;
    *out = r.token;
    if (r.state == UNKNOWN)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "the token is not known");
    if (r.state == EXPIRED)
        return tl_why_set(why, TL_ERR_EXPIRED, "the token has expired");
    if (r.state == ACTIVE)
        return TL_OK;
    if (r.state == BEFORE_RESTORE && tl_restores_after(r.records, r.token_restored_s).log_size != 0)
        return tl_why_set(why, TL_ERR_REVOKED,
                          "the token ended when the member's records were restored" TL_RESTORED_TO
                          "%" PRId64,
                          tl_restores_after(r.records, r.token_restored_s).log_size);
    return tl_why_set(why, TL_ERR_REVOKED, "the token %s",
                      r.state == WAS_REVOKED ? "was revoked"
                                             : "ended when the member's records were restored");
}

/* With the value of whose_names. */
#define OF_GUEST  " name LIKE ?"
#define OF_MEMBER " name NOT LIKE ?"
#define BY_NAME   " ORDER BY name, made_s, revoked_s DESC"

static struct tl_cell whose_names(char room[NAME_TEXT], uint32_t guest)
{
    return tl_cell_text(guest != 0 ? stored_name(room, guest, "%") : "%/%");
}

static enum tl_status list(struct token_reader *r, const char *name, struct tl_sink *sink,
                           struct tl_why *why)
{
    const char *all = r->guest != 0 ? SELECT_TOKEN " WHERE" OF_GUEST BY_NAME
                                    : SELECT_TOKEN " WHERE" OF_MEMBER BY_NAME;
    char room[NAME_TEXT];
    const struct tl_cell cell = name != NULL ? tl_cell_text(stored_name(room, r->guest, name))
                                             : whose_names(room, r->guest);
    enum tl_status status;

    r->rows = tl_json_array();
    TL_EACH_ROW (row, r->records->db,
                 name != NULL ? SELECT_TOKEN " WHERE name = ? ORDER BY made_s, revoked_s DESC"
                              : all,
                 &cell, 1)
        take_token(r, row);
    status = tl_db_status(r->records->db, why);
    if (status == TL_OK && name != NULL && r->state == UNKNOWN)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no token is named '%s'",
                              TL_BRIEF(40, name));
    return tl_emit_if_ok(status, sink, &tl_token_list_shape, &r->rows, why);
}

enum tl_status tl_token_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct token_reader r = {.rows = NULL};
    const enum tl_status status = reading_begin(&r, ws, why);

    return status == TL_OK ? list(&r, NULL, sink, why) : status;
}

/* ---- writing ---- */

enum tl_status tl_token_revoke(struct tl_workspace *ws, const char *name, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct token_reader r = {.rows = NULL};
    char room[NAME_TEXT];
    enum tl_status status = reading_begin(&r, ws, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(r.records->db);
    if (tl_db_run(r.records->db, "UPDATE token SET revoked_s = ? WHERE name = ? AND revoked_s = 0",
                  TL_VALUES(tl_now_s(), stored_name(room, r.guest, name))) > 0)
        tl_security_note(ws, "token_revoked", "%s", name);
    status = tl_records_commit(r.records->db, why);
    return status == TL_OK ? list(&r, name, sink, why) : status;
}

enum tl_status tl_guest_tokens_close(struct tl_workspace *ws, struct tl_why *why)
{
    struct token_reader r = {.rows = NULL};
    char room[NAME_TEXT];
    const enum tl_status status = reading_begin(&r, ws, why);

    if (status != TL_OK)
        return status;
    TL_CHECK(r.guest != 0);
    tl_db_begin(r.records->db);
    tl_db_put(r.records->db, "UPDATE token SET revoked_s = ? WHERE revoked_s = 0 AND" OF_GUEST,
              TL_VALUES(tl_now_s(), whose_names(room, r.guest)));
    return tl_records_commit(r.records->db, why);
}

enum tl_status tl_tokens_move(struct tl_workspace *ws, const struct tl_keyfile *from,
                              const struct tl_keyfile *to, struct tl_why *why)
{
    struct token_reader r = {.rows = NULL};
    const enum tl_status status = reading_begin(&r, ws, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(r.records->db);
    TL_FEW_ROWS (row, r.records->db, SELECT_TOKEN " WHERE public_key = ? AND revoked_s = 0",
                 TL_VALUES(tl_cell_blob(tl_bytes(from->pub.b, sizeof from->pub.b)))) {
        take_token(&r, row);
        if (r.state != ACTIVE || !tl_token_is_of(&r.token, from))
            continue;
        tl_token_prove(&r.token.proof, &r.token, to);
        tl_db_put(r.records->db, "UPDATE token SET public_key = ?, proof = ? WHERE hash = ?",
                  TL_VALUES(tl_cell_blob(tl_bytes(to->pub.b, sizeof to->pub.b)),
                            tl_cell_blob(tl_bytes(r.token.proof.b, TL_HASH_BYTES)),
                            tl_cell_blob(tl_bytes(r.token.hash.b, TL_HASH_BYTES))));
    }
    return tl_records_commit(r.records->db, why);
}

/* All that a guest reads is about its own debtors, so its tokens always may read that. */
static enum tl_status describe_for_guest(struct tl_token *token, uint32_t guest, struct tl_why *why)
{
    char name[NAME_TEXT];

    if (strlen(token->name) > TL_GUEST_TOKEN_NAME_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "name", "a token's name has at most %u characters",
                            TL_GUEST_TOKEN_NAME_MAX);
    (void)stored_name(name, guest, token->name);
    (void)memcpy(token->name, name, strlen(name) + 1u);
    token->rights = (token->rights & TL_MAY_SUBMIT) | TL_MAY_READ | TL_MAY_VAULT;
    return TL_OK;
}

static enum tl_status describe(struct tl_token *token, const struct tl_token_request *request,
                               const struct tl_token_signer *signer, struct tl_why *why)
{
    char words[WORDS_TEXT];

    token->rights = request->rights != 0 ? request->rights : TL_MAY_READ;
    token->ends_s = request->ends.given ? (int64_t)request->ends.days * TL_DAY_S : 0;
    if (request->name == NULL || !tl_key_word_ok(request->name))
        return tl_why_set(why, TL_ERR_USAGE, "a token's name has 1 to %u of a-z 0-9 - . _",
                          (unsigned)TL_MEMBER_ID_MAX);
    if (request->ends.given && token->ends_s <= tl_now_s())
        return tl_why_set(why, TL_ERR_USAGE, "the token would have expired already");
    tl_words_print(&tl_token_right_words, (uint16_t)(token->rights & ~signer->rights), words,
                   sizeof words);
    if ((token->rights & ~signer->rights) != 0)
        return tl_why_set(why, TL_ERR_DENIED,
                          "a token cannot have a right that its key '%s' lacks: %s",
                          signer->key.name, words);
    if (request->only != NULL && strlen(request->only) >= sizeof token->only)
        return tl_why_field(why, TL_ERR_USAGE, "only", "the list is too long; name tags instead");
    TL_COPY(token->only, request->only != NULL ? request->only : "");
    TL_COPY(token->name, request->name);
    (void)memcpy(token->key_path, signer->path, TL_PATH_MAX);
    token->key = signer->key.pub;
    return TL_OK;
}

#define COUNT_ACTIVE                                                                               \
    "SELECT count(*) FROM token WHERE revoked_s = 0 AND restored_s = ? AND (ends_s = 0 OR"         \
    " ends_s > ?)"

static enum tl_status store(const struct token_reader *r, const char *key_name, struct tl_why *why)
{
    const struct tl_token *token = &r->token;
    struct tl_db *db = r->records->db;
    const struct tl_cell active[] = {tl_cell_int(r->restored_s), tl_cell_int(tl_now_s()),
                                     tl_cell_text(token->name)};
    const int most = r->guest != 0 ? TL_GUEST_TOKENS_MAX : TL_TOKENS_MAX;
    char room[NAME_TEXT];
    const struct tl_cell alike[] = {active[0], active[1], whose_names(room, r->guest)};
    enum tl_status status = TL_OK;

    tl_db_begin(db);
    if (tl_db_number(db, COUNT_ACTIVE " AND name = ?", active, 3, 0) > 0)
        status = tl_why_field(why, TL_ERR_CONFLICT, "taken", "a token is already named '%s'",
                              own_name(token));
    else if (tl_db_number(
                 db, r->guest != 0 ? COUNT_ACTIVE " AND" OF_GUEST : COUNT_ACTIVE " AND" OF_MEMBER,
                 alike, 3, 0) >= most)
        status = tl_why_set(why, TL_ERR_LIMIT, "a %s can have %d tokens",
                            r->guest != 0 ? "guest" : "member", most);
    if (status != TL_OK) {
        tl_db_rollback(db);
        return status;
    }
    tl_db_put(db, "INSERT INTO token VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?, ?, ?)",
              TL_VALUES(tl_cell_blob(tl_bytes(token->hash.b, TL_HASH_BYTES)), token->name,
                        token->rights, token->ends_s,
                        tl_cell_blob(tl_bytes(token->key.b, sizeof token->key.b)), token->key_path,
                        tl_cell_blob(tl_bytes(token->proof.b, TL_HASH_BYTES)), active[0], active[1],
                        key_name));
    if (token->only[0] != '\0')
        tl_db_put(db, "INSERT INTO token_scope VALUES (?, ?)",
                  TL_VALUES(tl_cell_blob(tl_bytes(token->hash.b, TL_HASH_BYTES)), token->only));
    tl_words_print(&tl_token_right_words, (uint16_t)token->rights, room, sizeof room);
    tl_security_note(r->ws, "token_added", "%s: %s%s%s", own_name(token), room,
                     token->only[0] != '\0' ? ", only " : "", token->only);
    return tl_records_commit(db, why);
}

static enum tl_status issue(struct token_reader *r, const struct tl_keyfile *key,
                            struct tl_sink *sink, struct tl_why *why)
{
    char secret[sizeof PREFIX + (size_t)2 * SECRET_BYTES] = PREFIX;
    uint8_t random[SECRET_BYTES];
    struct tl_json *row;
    enum tl_status status;

    tl_random(random, sizeof random);
    tl_hex(secret + strlen(PREFIX), tl_bytes(random, sizeof random));
    hash_of(&r->token.hash, secret);
    tl_token_prove(&r->token.proof, &r->token, key);
    status = store(r, key->name, why);
    if (status == TL_OK) {
        row = row_of(&r->token, key->name);
        tl_json_set_str(row, "token", secret);
        status = tl_emit(sink, &tl_token_add_shape, &row, why);
    }
    tl_wipe(random, sizeof random);
    tl_wipe(secret, sizeof secret);
    return status;
}

enum tl_status tl_token_add(struct tl_workspace *ws, const struct tl_token_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_token_signer signer = {.rights = 0};
    struct token_reader r = {.rows = NULL};
    enum tl_status status = tl_token_signer_find(ws, &signer, why);

    if (status == TL_OK)
        status = describe(&r.token, request, &signer, why);
    if (status == TL_OK)
        status = reading_begin(&r, ws, why);
    if (status == TL_OK && r.guest != 0)
        status = describe_for_guest(&r.token, r.guest, why);
    if (status == TL_OK)
        status = issue(&r, &signer.key, sink, why);
    tl_keyfile_wipe(&signer.key);
    return status;
}

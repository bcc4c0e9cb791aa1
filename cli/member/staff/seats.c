/* Finds free seats, revokes seats, and names their holders. */
#include "private.h"

#include "client/key_turn.h"
#include "client/names.h"
#include "client/submit_today.h"
#include "tokens/key.h"

#include "tl/memberdir.h"

/* If the node is down, the genesis file must do. */
static const struct tl_genesis *members_of(struct tl_workspace *ws, bool *current)
{
    *current = tl_workspace_reach(ws, &(struct tl_why){0}) == TL_OK &&
               tl_names_renew(ws->client, &(struct tl_why){0}) == TL_OK;
    return *current ? tl_names(ws->client) : &ws->genesis.genesis;
}

static struct tl_list own_keys(const struct tl_workspace *ws, const struct tl_genesis *members)
{
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(members, i, &member); i++)
        if (tl_bytes_eq(member.id, tl_bytes_str(ws->key.member)))
            return member.keys;
    return (struct tl_list){0};
}

/* Asks the node under the seat's own key.  TL_ERR_REVOKED and TL_ERR_EXPIRED: it is refused. */
static enum tl_status ask_as(const struct tl_workspace *ws, const struct tl_staff_account *account,
                             bool *has_signed)
{
    struct tl_workspace_config config = ws->config;
    struct tl_sequence_reply reply = {.recorded = 0};
    struct tl_workspace *seat;
    struct tl_why why = {0};
    enum tl_status status;

    config.key = account->is.key_path;
    config.queue = NULL;
    seat = tl_workspace_new(&config);
    status = tl_workspace_connect(seat, &why);
    if (status == TL_OK)
        status = tl_key_sequence(seat->client, &reply, &why);
    *has_signed = reply.recorded > 0;
    tl_workspace_free(seat);
    return status;
}

static bool is_refused(const struct tl_workspace *ws, const struct tl_staff_account *account)
{
    bool has_signed;
    const enum tl_status status = ask_as(ws, account, &has_signed);

    return status == TL_ERR_REVOKED || status == TL_ERR_EXPIRED;
}

/* Restored records lack the seats that were taken after the backup.  The ledger knows those that
 * have signed or are revoked. */
static bool is_unused(const struct tl_workspace *ws, const struct tl_staff_account *account)
{
    bool has_signed;

    return ask_as(ws, account, &has_signed) == TL_OK && !has_signed;
}

/* Puts the next free seat of `keys` into the account. */
static bool next_free(const struct tl_staff_directory *roster, struct tl_list *keys, bool ask,
                      struct tl_staff_account *account)
{
    struct tl_member_key key;

    while (tl_list_next(keys, &tl_member_key_record, &key)) {
        const struct tl_cell cell = tl_cell_blob(tl_bytes(key.key.b, sizeof key.key.b));

        TL_FORMAT(account->seat, "%.*s", (int)key.name.len, (const char *)key.name.ptr);
        account->is.key = key.key;
        if (tl_memberdir_seat_number(account->seat) != 0 &&
            (key.expires_ms == 0 || key.expires_ms / 1000u > (uint64_t)roster->now_s) &&
            tl_db_number(roster->db, "SELECT count(*) FROM staff_seat WHERE public_key = ?", &cell,
                         1, 1) == 0 &&
            tl_staff_account_load_key(roster, account) && (!ask || is_unused(roster->ws, account)))
            return true;
    }
    return false;
}

static enum tl_status take_own_seat(const struct tl_staff_directory *roster,
                                    struct tl_staff_account *account, struct tl_why *why)
{
    bool current;
    const struct tl_genesis *members = members_of(roster->ws, &current);
    const bool restored = roster->restored_s != 0;
    struct tl_list keys = own_keys(roster->ws, members);
    struct tl_author author;

    if (account->has_key && (!current || (tl_genesis_author(members, &account->is.key, &author) &&
                                          !is_refused(roster->ws, account))))
        return TL_OK;
    if ((restored && !current) || !next_free(roster, &keys, current, account))
        return current ? tl_why_field(why, TL_ERR_LIMIT, "seats",
                                      "no seat is free: each account needs a signing key that "
                                      "nobody has had")
                       : tl_why_field(why, TL_ERR_UNREACHABLE, "node",
                                      "the node is down, and it knows which seats are free");
    tl_db_put(
        roster->db, "INSERT INTO staff_seat VALUES (?, ?)",
        TL_VALUES(tl_cell_blob(tl_bytes(account->is.key.b, TL_PUBKEY_BYTES)), account->is.id));
    return TL_OK;
}

static uint32_t room_of_guest(const struct tl_staff_directory *roster)
{
    const int64_t taken = tl_staff_accounts_count(roster, "WHERE removed_s = 0", NULL, 0);

    return taken < TL_GUEST_STAFF_MAX ? (uint32_t)(TL_GUEST_STAFF_MAX - taken) : 0;
}

enum tl_status tl_seat_take(const struct tl_staff_directory *roster,
                            struct tl_staff_account *account, struct tl_why *why)
{
    if (roster->guest == 0)
        return take_own_seat(roster, account, why);
    if (account->has_key)
        return TL_OK;
    if (room_of_guest(roster) == 0)
        return tl_why_set(why, TL_ERR_LIMIT, "a guest can have %d staff accounts; remove one first",
                          TL_GUEST_STAFF_MAX);
    TL_COPY(account->seat, roster->guest_id);
    return tl_staff_account_load_key(roster, account)
               ? TL_OK
               : tl_why_set(why, TL_ERR_IO, "cannot read the key '%s'", account->is.key_path);
}

enum tl_status tl_staff_free_seats(struct tl_workspace *ws, uint32_t *count, struct tl_why *why)
{
    struct tl_staff_account account = {.is.id = 0};
    struct tl_staff_directory roster;
    struct tl_list keys;
    bool current;
    const enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    if (roster.guest != 0) {
        *count = room_of_guest(&roster);
        return tl_db_status(roster.db, why);
    }
    keys = own_keys(ws, members_of(ws, &current));
    for (*count = 0; next_free(&roster, &keys, current && roster.restored_s != 0, &account);)
        ++*count;
    tl_wipe(&account, sizeof account);
    return tl_db_status(roster.db, why);
}

enum tl_status tl_seat_revoke(struct tl_workspace *ws, const struct tl_staff_account *account,
                              struct tl_why *why)
{
    const struct tl_pubkey *seat = &account->is.key;
    bool current;
    const struct tl_genesis *members = members_of(ws, &current);
    struct tl_author own;
    enum tl_status status;

    if (!tl_genesis_author(members, &ws->key.pub, &own) || (own.rights & TL_RIGHT_KEYS) == 0 ||
        (current && (!tl_genesis_author(members, seat, &(struct tl_author){0}) ||
                     (account->has_key && is_refused(ws, account)))))
        return TL_OK;
    status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = tl_submit_today(ws->client, TL_ENTRY_KEY_REVOKE, NULL,
                                 &(struct tl_body_key_revoke){*seat}, why);
    return status;
}

enum tl_status tl_staff_seat_check(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_author author;
    enum tl_status status = tl_workspace_reach(ws, why);

    if (status == TL_OK)
        status = tl_key_sequence(ws->client, &(struct tl_sequence_reply){.recorded = 0}, why);
    if (status == TL_ERR_TIMEOUT)
        return TL_ERR_UNREACHABLE;
    if (status == TL_ERR_DENIED || status == TL_ERR_REVOKED || status == TL_ERR_EXPIRED ||
        (status == TL_OK && !tl_genesis_author(tl_names(ws->client), &ws->key.pub, &author)))
        return tl_why_set(
            why, TL_ERR_DENIED,
            "the ledger no longer accepts your key; ask an admin for a new sign-in link");
    if (status != TL_OK)
        return status;
    if ((author.rights & TL_RIGHTS_TOO_STRONG) != 0)
        return tl_why_set(why, TL_ERR_DENIED,
                          "seat '%s' is too strong for a server: it has one of the rights govern, "
                          "keys, policy and audit",
                          ws->key.name);
    return TL_OK;
}

enum tl_status tl_staff_of_key(struct tl_workspace *ws, const struct tl_pubkey *key,
                               char name[TL_STAFF_NAME_TEXT], struct tl_why *why)
{
    struct tl_staff_directory roster;
    enum tl_status status = tl_roster_open(&roster, ws, why);

    name[0] = '\0';
    if (status != TL_OK)
        return status;
    TL_FIRST_ROW (row, roster.db,
                  "SELECT s.name FROM staff_seat t JOIN staff s ON s.id = t.staff"
                  " WHERE t.public_key = ?",
                  TL_VALUES(tl_cell_blob(tl_bytes(key->b, sizeof key->b))))
        tl_cell_copy(name, TL_STAFF_NAME_TEXT, tl_row_cell(row, "name"));
    status = tl_db_status(roster.db, why);
    return status == TL_OK && name[0] == '\0' ? TL_ERR_NOT_FOUND : status;
}

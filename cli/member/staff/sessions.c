/* Begins, finds and ends sessions, and logs what they read. */
#include "private.h"

#include "tl/clock.h"

/* Noting every request would cost each page a write. */
#define SEEN_EVERY_S 60

/* It covers the password's hash, so a session that is put back after a change is void. */
static void prove(struct tl_hash *proof, const struct tl_staff_account *account,
                  const struct tl_hash *hash, int64_t made_s)
{
    struct tl_hasher hasher;
    struct tl_hash content;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(hash->b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, (uint64_t)made_s);
    tl_hasher_put(&hasher, tl_bytes_str(account->password));
    tl_hasher_done(&hasher, &content);
    tl_staff_account_derive(proof, account, "session", tl_bytes(content.b, TL_HASH_BYTES));
}

void tl_session_open(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                     const char *secret)
{
    const struct tl_cell now = tl_cell_int(roster->now_s);
    struct tl_hash hash;
    struct tl_hash proof;

    tl_staff_secret_hash(&hash, secret);
    prove(&proof, account, &hash, roster->now_s);
    account->signed_in_s = roster->now_s;
    tl_staff_account_save(roster, account);
    tl_db_put(roster->db, TL_ROSTER_SQL(roster, "DELETE FROM", "staff_session WHERE made_s < ?"),
              TL_VALUES(roster->now_s - TL_SESSION_LIFE_S));
    tl_db_put(roster->db,
              TL_ROSTER_SQL(roster, "INSERT INTO", "staff_session VALUES (?, ?, ?, ?, ?)"),
              TL_VALUES(tl_cell_hash(&hash), account->is.id, now, now, tl_cell_hash(&proof)));
}

void tl_session_begin(const struct tl_staff_directory *roster, struct tl_staff_account *account,
                      char secret[TL_SESSION_TEXT])
{
    tl_staff_secret_new(secret);
    tl_session_open(roster, account, secret);
}

enum tl_status tl_session_find(struct tl_workspace *ws, const char *secret,
                               struct tl_staff_member *out, struct tl_why *why)
{
    struct tl_staff_directory roster = {0};
    struct tl_hash hash = {0};
    struct tl_staff_account account = {0};
    int64_t seen_s = 0;
    bool valid = false;
    struct tl_cell cells[2];
    enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    tl_staff_secret_hash(&hash, secret);
    cells[0] = tl_cell_int(roster.now_s);
    cells[1] = tl_cell_hash(&hash);
    if (tl_staff_account_find(&roster,
                              TL_ROSTER_SQL(&roster, "WHERE id = (SELECT staff FROM",
                                            "staff_session WHERE hash = ?)"),
                              cells[1], &account) &&
        tl_staff_account_is_open(&roster, &account))
        TL_FIRST_ROW (row, roster.db,
                      TL_ROSTER_SQL(&roster, "SELECT made_s, seen_s, proof FROM",
                                    "staff_session WHERE hash = ?"),
                      &cells[1], 1) {
            const int64_t made_s = row->cell[0].number;
            struct tl_hash proof;

            seen_s = row->cell[1].number;
            prove(&proof, &account, &hash, made_s);
            valid = tl_proof_is(&proof, &row->cell[2]) &&
                    made_s > roster.now_s - TL_SESSION_LIFE_S &&
                    seen_s > roster.now_s - TL_SESSION_IDLE_S;
        }
    if (valid && seen_s <= roster.now_s - SEEN_EVERY_S)
        tl_db_put(roster.db,
                  TL_ROSTER_SQL(&roster, "UPDATE", "staff_session SET seen_s = ? WHERE hash = ?"),
                  cells, 2);
    status = tl_db_status(roster.db, why);
    if (status == TL_OK && !valid)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "the session has ended; sign in again");
    if (status == TL_OK)
        *out = account.is;
    tl_wipe(&account, sizeof account);
    return status;
}

enum tl_status tl_session_end(struct tl_workspace *ws, const char *secret, struct tl_why *why)
{
    struct tl_staff_directory roster;
    struct tl_hash hash;
    const enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    tl_staff_secret_hash(&hash, secret);
    tl_db_begin(roster.db);
    tl_db_put(roster.db, TL_ROSTER_SQL(&roster, "DELETE FROM", "staff_session WHERE hash = ?"),
              TL_VALUES(tl_cell_hash(&hash)));
    return tl_roster_end(&roster, TL_OK, why);
}

enum tl_status tl_staff_log_read(struct tl_workspace *ws, const struct tl_staff_read *read,
                                 struct tl_why *why)
{
    const int64_t now_ms = (int64_t)tl_clock_wall_ms();
    char case_id[2u * sizeof(struct tl_id) + 1u];
    struct tl_staff_directory roster;
    uint8_t id[16];
    const enum tl_status status = tl_roster_open(&roster, ws, why);

    if (status != TL_OK)
        return status;
    tl_random(id, sizeof id);
    tl_db_begin(roster.db);
    for (size_t i = 0; i == 0 || i < read->case_count; i++) {
        if (read->case_count > 0)
            tl_hex(case_id, tl_bytes(read->cases[i].b, sizeof read->cases[i].b));
        tl_db_put(roster.db, "INSERT INTO staff_read VALUES (?, ?, ?, ?, ?, ?, ?)",
                  TL_VALUES(tl_cell_blob(tl_bytes(id, sizeof id)), (int64_t)i, now_ms, read->staff,
                            read->page, read->case_count > 0 ? case_id : NULL,
                            (int64_t)read->case_count));
    }
    return tl_roster_end(&roster, TL_OK, why);
}

/* Names the sights that keys share, and their databases. */
#include "sight.h"

#include "records/books.h"

#include "tl/check.h"
#include "tl/hash.h"

#include <string.h>

/* Enough of the ledger's and the sight's id to tell files apart; the database holds all of both. */
#define NAME_BYTES 8u

struct tl_pubkey tl_sight_id(enum tl_sight sight, const char *member)
{
    static const char *const domains[] = {[TL_SIGHT_SOLE] = "tallystick/sight/sole",
                                          [TL_SIGHT_MEMBER] = "tallystick/sight/member",
                                          [TL_SIGHT_AUDIT] = "tallystick/sight/audit"};
    struct tl_pubkey id;
    struct tl_hash hash;

    tl_hash_domain(&hash, domains[sight], tl_bytes_str(member));
    (void)memcpy(id.b, hash.b, sizeof id.b);
    return id;
}

struct tl_pubkey tl_sight_of(const struct tl_genesis *names, const struct tl_pubkey *key,
                             const char *member)
{
    struct tl_author author;

    if (names->members.count == 1)
        return tl_sight_id(TL_SIGHT_SOLE, member);
    if (!tl_genesis_author(names, key, &author))
        return *key;
    return tl_sight_id((author.rights & TL_RIGHT_AUDIT) != 0 ? TL_SIGHT_AUDIT : TL_SIGHT_MEMBER,
                       member);
}

struct tl_sight_file tl_sight_file(const struct tl_sight_folder *f, struct tl_pubkey sight)
{
    char ledger[2 * NAME_BYTES + 1];
    char id[2 * NAME_BYTES + 1];
    struct tl_sight_file file;

    tl_hex(ledger, tl_bytes(f->ledger->b, NAME_BYTES));
    tl_hex(id, tl_bytes(sight.b, NAME_BYTES));
    TL_FORMAT(file.name, "book-%s-%s.db", ledger, id);
    TL_CHECK(tl_path_join(file.path, sizeof file.path, f->path, file.name));
    return file;
}

enum tl_status tl_sight_inherit(const struct tl_sight_folder *f, struct tl_pubkey from,
                                struct tl_pubkey to, struct tl_why *why)
{
    struct tl_db *db = NULL;
    enum tl_status status;

    if (!tl_file_exists(tl_sight_file(f, from).path) || tl_file_exists(tl_sight_file(f, to).path))
        return TL_OK;
    status = tl_db_open(&db, tl_sight_file(f, from).path, why);
    if (status == TL_OK && tl_db_has(db, "progress"))
        status = tl_books_clone(db, f->path, tl_sight_file(f, to).name, &to, why);
    else if (status == TL_OK)
        status = tl_db_status(db, why);
    tl_db_close(db);
    return status == TL_ERR_CORRUPT ? TL_OK : status;
}

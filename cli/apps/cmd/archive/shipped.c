/* Keeps the index's rows of shipped files, and holds the destination to them. */
#include "shipped.h"

#include "base/today.h"
#include "records/records.h"

#include "tl/basics.h"
#include "tl/clock.h"

#include <sys/stat.h>

/* The numbers are stored. */
enum file_kind {
    MEANT = 0,  /* this machine was about to deliver it */
    OURS = 1,   /* it did, and the file is whole as far as it knows */
    OTHER = 2,  /* the member's, but earlier than this machine, or damaged */
    FOREIGN = 3 /* of another ledger or member with such a name */
};

struct position {
    int64_t sequence;
    int64_t number;
};

static const char *address_of(const struct tl_shipped *s)
{
    return s->to->path != NULL ? s->to->path : s->to->sftp.address;
}

void tl_shipped_close(struct tl_shipped *s)
{
    tl_json_free(s->files);
    s->files = NULL;
}

/* ---- the rows ---- */

/* Gives the last file that was delivered there.  For a new destination it is the last one anywhere,
 * or else the series of an earlier release, or else what the member's records account for. */
static struct position place_open(struct tl_shipped *s, bool *used)
{
    struct tl_db *db = s->series->db;
    struct position last = {s->series->sequence, s->series->number};

    tl_db_script(db,
                 "CREATE TABLE IF NOT EXISTS place (address TEXT PRIMARY KEY, sequence, number,"
                 " used, behind, checked_s);"
                 "CREATE TABLE IF NOT EXISTS there (address, name, sequence, number, kind, size,"
                 " stamp, head, checked, PRIMARY KEY (name, address))");
    if (last.sequence == 0)
        last.sequence = (s->known_s + 1) * 1000;
    TL_FIRST_ROW (row, db, "SELECT * FROM place ORDER BY sequence DESC, number DESC LIMIT 1", NULL,
                  0)
        last = (struct position){tl_row_int(row, "sequence"), tl_row_int(row, "number")};
    tl_db_put(db, "INSERT OR IGNORE INTO place VALUES (?, ?, ?, ?, 0, 0)",
              TL_VALUES(address_of(s), last.sequence, last.number, s->was_used));
    TL_FIRST_ROW (row, db, "SELECT * FROM place WHERE address = ?", TL_VALUES(address_of(s))) {
        last = (struct position){tl_row_int(row, "sequence"), tl_row_int(row, "number")};
        *used = tl_row_int(row, "used") != 0;
        s->was_behind = tl_row_int(row, "behind") != 0;
        s->checked_s = tl_row_int(row, "checked_s");
    }
    return last;
}

/* The caller gets the names of the rows that meet the condition, oldest first. */
static struct tl_json *names_where(const struct tl_shipped *s, const char *condition, int64_t value)
{
    struct tl_json *names = tl_json_array();
    TL_TEXT(sql, "SELECT name FROM there WHERE address = ?1 AND %s ORDER BY sequence, number",
            condition);

    TL_EACH_ROW (row, s->series->db, sql, TL_VALUES(address_of(s), value))
        tl_json_add(names, tl_json_text(tl_row_bytes(row, "name")));
    return names;
}

/* -1: the file has no row. */
static int64_t field_of(const struct tl_shipped *s, const char *name, const char *field)
{
    TL_TEXT(sql, "SELECT %s FROM there WHERE address = ? AND name = ?", field);

    return tl_db_number(s->series->db, sql, TL_VALUES(address_of(s), name), -1);
}

static void field_set(const struct tl_shipped *s, const char *name, const char *field,
                      int64_t value)
{
    TL_TEXT(sql, "UPDATE there SET %s = ? WHERE address = ? AND name = ?", field);

    tl_db_put(s->series->db, sql, TL_VALUES(value, address_of(s), name));
}

static void forget(const struct tl_shipped *s, const char *name)
{
    tl_db_put(s->series->db, "DELETE FROM there WHERE address = ? AND name = ?",
              TL_VALUES(address_of(s), name));
}

/* The head of a file has random bytes, so no other file begins so. */
static bool has_head(const struct tl_shipped *s, const char *name, const struct tl_file_head *head)
{
    return tl_db_number(
               s->series->db, "SELECT 1 FROM there WHERE address = ? AND name = ? AND head = ?",
               TL_VALUES(address_of(s), name, tl_cell_blob(tl_bytes(head, sizeof *head))), 0) != 0;
}

static void note_arrival(const struct tl_shipped *s, const char *name)
{
    field_set(s, name, "kind", OURS);
    tl_db_put(s->series->db,
              "UPDATE place SET sequence = ?, number = ?, used = 1 WHERE address = ?",
              TL_VALUES(field_of(s, name, "sequence"), field_of(s, name, "number"), address_of(s)));
}

/* ---- later work ---- */

/* A file may have arrived just before a crash.  Its name may also have another copy's file. */
static enum tl_status settle_meant(struct tl_shipped *s, struct tl_why *why)
{
    struct tl_json *names = names_where(s, "kind = ?2", MEANT);
    enum tl_status status = TL_OK;

    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        struct tl_file_head head;

        if (status != TL_OK || tl_json_get(s->files, name) == NULL)
            continue;
        status = tl_destination_head(s->to, name, &head, why);
        if (status == TL_OK && has_head(s, name, &head))
            note_arrival(s, name);
        else if (status == TL_OK)
            forget(s, name);
    }
    tl_json_free(names);
    return status;
}

/* The name of changes does not say which ledger they belong to, but their backup does. */
static enum tl_status meet_stranger(struct tl_shipped *s, const char *name, struct position last,
                                    struct tl_why *why)
{
    struct position at = {0, 0};
    bool foreign;
    bool own;

    if (tl_series_name_read(name, s->member, &at.sequence, &at.number)) {
        foreign = tl_db_number(s->series->db,
                               "SELECT 1 FROM there WHERE address = ? AND sequence = ? AND number ="
                               " 0 AND kind = ?",
                               TL_VALUES(address_of(s), at.sequence, FOREIGN), 0) != 0;
        /* One place can have two addresses. */
        own = tl_db_number(s->series->db, "SELECT 1 FROM there WHERE name = ? AND kind = ?",
                           TL_VALUES(name, OURS), 0) != 0;
    } else {
        struct tl_file_head head;
        struct tl_hash member;
        const enum tl_status status = tl_destination_head(s->to, name, &head, why);

        if (status != TL_OK)
            return status;
        tl_hash_plain(&member, tl_bytes_str(s->member));
        foreign = !tl_hash_eq(&head.ledger, &s->ledger) || !tl_hash_eq(&head.member, &member);
        at.sequence = (int64_t)(tl_get_u64be(head.sequence) & INT64_MAX);
        own = at.sequence <= s->own_sequence && !s->was_behind;
    }
    if (!foreign && !own &&
        (at.sequence != last.sequence ? at.sequence > last.sequence : at.number > last.number)) {
        TL_COPY(s->later, name);
        if (!s->anew)
            return TL_OK;
    }
    tl_db_put(s->series->db, "INSERT INTO there VALUES (?, ?, ?, ?, ?, 0, 0, NULL, 0)",
              TL_VALUES(address_of(s), name, at.sequence, at.number, foreign ? FOREIGN : OTHER));
    return TL_OK;
}

static bool is_of_kind(const struct tl_shipped *s, const char *name, bool backup)
{
    struct position unused;

    return backup ? tl_ends_with(name, ".backup")
                  : tl_series_name_read(name, s->member, &unused.sequence, &unused.number);
}

enum tl_status tl_shipped_look(struct tl_shipped *s, struct tl_why *why)
{
    struct tl_db *db = s->series->db;
    struct position last;
    bool used = false;
    bool any = false;
    enum tl_status status = tl_destination_list(s->to, s->member, &s->files, why);

    tl_db_begin(db);
    (void)place_open(s, &used);
    if (status == TL_OK)
        status = settle_meant(s, why);
    last = place_open(s, &used);
    for (int backups = 1; backups >= 0; backups--)
        TL_EACH_MEMBER (file, s->files) {
            const char *name = file.key;

            if (status != TL_OK || !is_of_kind(s, name, backups))
                continue;
            if (field_of(s, name, "kind") < 0)
                status = meet_stranger(s, name, last, why);
            any = any || field_of(s, name, "kind") != FOREIGN;
        }
    if (tl_records_commit(db, status == TL_OK ? why : NULL) != TL_OK && status == TL_OK)
        return TL_ERR_STORE;
    if (status == TL_OK && used && !any && !s->anew)
        return tl_why_set(
            why, TL_ERR_IO,
            "\"%s\" has none of the files that were shipped there; mount its disk, or "
            "if they are gone for good, run `tally backup ship DIR --anew`",
            address_of(s));
    return status;
}

enum tl_status tl_shipped_mark(struct tl_shipped *s, struct tl_why *why)
{
    const bool behind = s->later[0] != '\0' && !s->anew;

    if (behind != s->was_behind)
        (void)tl_db_run(s->series->db, "UPDATE place SET behind = ? WHERE address = ?",
                        TL_VALUES(behind, address_of(s)));
    return tl_db_status(s->series->db, why);
}

/* ---- damage ---- */

static void note_damage(struct tl_shipped *s, const char *name, const char *how)
{
    const bool present = field_of(s, name, "sequence") == s->series->sequence;

    if (!s->broken)
        TL_SHORTEN(s->damage, "the shipped file \"%s\" is %s", name, how);
    s->broken = s->broken || present;
    field_set(s, name, "kind", OTHER);
}

static enum tl_status read_back(struct tl_shipped *s, const char *name, struct tl_why *why)
{
    struct tl_file_head head;
    struct tl_why cause = {0};
    enum tl_status status;
    TL_TEXT(scratch, "%s.check", s->series->waiting);

    status = tl_destination_check(s->to, (struct tl_shipment){scratch, name}, &head, &cause);
    if (status == TL_ERR_CORRUPT || (status == TL_OK && !has_head(s, name, &head)))
        note_damage(s, name, "damaged");
    else if (status == TL_ERR_NOT_FOUND) /* it has expired since the look */
        forget(s, name);
    else if (status != TL_OK)
        return tl_why_set(why, status, "%s", cause.text);
    return TL_OK;
}

static enum tl_status review_one(struct tl_shipped *s, const char *name, struct tl_why *why)
{
    const struct tl_json *file = tl_json_get(s->files, name);
    const int64_t expected = field_of(s, name, "size");
    struct tl_sftp_stat asked = {.size = tl_json_get_int(file, "size")};
    enum tl_status status = TL_OK;

    /* A server may word its list as it likes. */
    if (asked.size != expected && s->to->path == NULL)
        status = tl_sftp_stat(&s->to->sftp, name, &asked, why);
    if (status == TL_OK && asked.size != expected) {
        note_damage(s, name, asked.size < expected ? "cut short" : "damaged");
    } else if (status == TL_OK && tl_json_get_int(file, "stamp") != field_of(s, name, "stamp")) {
        status = read_back(s, name, why);
        if (status == TL_OK)
            field_set(s, name, "stamp", tl_json_get_int(file, "stamp"));
    }
    return status;
}

/* Files of earlier series may be gone, because those expire. */
enum tl_status tl_shipped_review(struct tl_shipped *s, struct tl_why *why)
{
    struct tl_json *names = names_where(s, "kind >= ?2", MEANT);
    enum tl_status status = TL_OK;
    struct position last;
    bool used;

    tl_db_begin(s->series->db);
    last = place_open(s, &used);
    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        const bool ours = field_of(s, name, "kind") == OURS;

        if (tl_json_get(s->files, name) != NULL) {
            status = ours && status == TL_OK ? review_one(s, name, why) : status;
            continue;
        }
        if (ours && field_of(s, name, "sequence") == last.sequence)
            note_damage(s, name, "missing");
        forget(s, name);
    }
    tl_json_free(names);
    if (tl_records_commit(s->series->db, status == TL_OK ? why : NULL) != TL_OK && status == TL_OK)
        return TL_ERR_STORE;
    return status;
}

int64_t tl_shipped_count(const struct tl_shipped *s)
{
    return tl_db_number(
        s->series->db, "SELECT count(*) FROM there WHERE address = ? AND sequence = ? AND kind = ?",
        TL_VALUES(address_of(s), s->series->sequence, OURS), 0);
}

enum tl_status tl_shipped_check(struct tl_shipped *s, uint32_t keep, uint64_t until_ms,
                                struct tl_why *why)
{
    struct tl_db *db = s->series->db;
    struct tl_json *names = names_where(
        s,
        "kind = 1 AND NOT checked AND sequence IN (SELECT DISTINCT sequence FROM there WHERE"
        " address = ?1 AND kind = 1 ORDER BY sequence DESC LIMIT ?2)",
        keep != 0 ? (int64_t)keep : -1);
    enum tl_status status = TL_OK;
    size_t done = 0;

    s->damage[0] = '\0';
    s->broken = false;
    tl_db_begin(db);
    for (; done < tl_json_count(names) && status == TL_OK && tl_clock_mono_ms() < until_ms;
         done++) {
        const char *name = tl_json_chars(tl_json_at(names, done));

        status = read_back(s, name, why);
        field_set(s, name, "checked", status == TL_OK);
    }
    if (status == TL_OK && done == tl_json_count(names) && s->damage[0] == '\0') {
        s->checked_s = tl_now_s();
        tl_db_put(db, "UPDATE there SET checked = 0 WHERE address = ?", TL_VALUES(address_of(s)));
        tl_db_put(db, "UPDATE place SET checked_s = ? WHERE address = ?",
                  TL_VALUES(s->checked_s, address_of(s)));
    }
    tl_json_free(names);
    if (tl_records_commit(db, status == TL_OK ? why : NULL) != TL_OK && status == TL_OK)
        return TL_ERR_STORE;
    return status;
}

/* ---- a new file ---- */

enum tl_status tl_shipped_deliver(struct tl_shipped *s, struct tl_shipment shipment, int64_t number,
                                  struct tl_why *why)
{
    struct tl_db *db = s->series->db;
    struct tl_file_head head;
    struct stat info;
    int64_t stamp = 0;
    enum tl_status status = tl_file_head_read(shipment.file, &head, why);

    if (status != TL_OK ||
        (field_of(s, shipment.name, "kind") == OURS && has_head(s, shipment.name, &head)))
        return status;
    if (tl_json_get(s->files, shipment.name) != NULL)
        return tl_why_set(why, TL_ERR_CONFLICT, "another file there is named \"%s\"",
                          shipment.name);
    if (stat(shipment.file, &info) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot examine \"%s\"", shipment.file);
    (void)tl_db_run(db, "INSERT OR REPLACE INTO there VALUES (?, ?, ?, ?, ?, ?, 0, ?, 0)",
                    TL_VALUES(address_of(s), shipment.name, s->series->sequence, number, MEANT,
                              (int64_t)info.st_size, tl_cell_blob(tl_bytes(&head, sizeof head))));
    status = tl_db_status(db, why);
    if (status == TL_OK)
        status = tl_destination_put(s->to, shipment, &stamp, why);
    if (status != TL_OK)
        return status;
    tl_json_set(s->files, shipment.name, tl_json_object());
    tl_db_begin(db);
    note_arrival(s, shipment.name);
    field_set(s, shipment.name, "stamp", stamp);
    return tl_records_commit(db, why);
}

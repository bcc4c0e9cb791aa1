/* Copies and merges records, table by table. */
#include "copy.h"

#include "items.h"
#include "labels.h"

#include "tables/tables.h"

#include "tl/file.h"

void tl_records_copy_rows(struct tl_db *to, const char *table, struct tl_db *from,
                          const char *query)
{
    TL_EMPTY_TEXT(insert);

    TL_EACH_ROW (row, from, query, NULL, 0) {
        if (insert[0] == '\0') {
            for (size_t i = 0; i < row->count; i++)
                tl_text_add(&insert, "%c\"%s\"", i == 0 ? '(' : ',', row->name[i]);
            for (size_t i = 0; i < row->count; i++)
                tl_text_add(&insert, "%s", i == 0 ? ") VALUES (?" : ",?");
            tl_text_set(&insert, "INSERT INTO \"%s\" %s) ON CONFLICT DO NOTHING", table, insert);
        }
        tl_db_put(to, insert, row->cell, row->count);
    }
}

struct record_copier {
    struct tl_db *to;
    struct tl_db *from;
    bool merging;
};

/* The others describe one database, or are encrypted with its key.  Customers' records are made
 * again from the vault. */
static bool is_merged(const char *table)
{
    return strcmp(table, "customer_record") != 0 && strcmp(table, "customer_debt") != 0 &&
           strcmp(table, "customer_filed") != 0 && strcmp(table, "about") != 0 &&
           strcmp(table, "followed") != 0 && strcmp(table, "label") != 0;
}

/* A table that no step made is somebody else's. */
static void copy_tables(const struct record_copier *c)
{
    TL_EACH_ROW (row, c->from, tl_db_tables(c->from), NULL, 0) {
        const char *table = tl_cell_chars(&row->cell[0]);
        TL_TEXT(query, "SELECT * FROM \"%s\"", table);

        if (strcmp(table, TL_ITEMS_TABLE) != 0 && tl_db_has(c->to, table) &&
            (!c->merging || is_merged(table)))
            tl_records_copy_rows(c->to, table, c->from, query);
    }
}

/* A failure to read must not commit half of the rows. */
static enum tl_status end(const struct record_copier *c, struct tl_why *why)
{
    const enum tl_status status = tl_db_status(c->from, why);

    if (status == TL_OK)
        return tl_records_commit(c->to, why);
    tl_db_rollback(c->to);
    return status;
}

enum tl_status tl_records_copy(const char *location, const char *path, struct tl_why *why)
{
    struct record_copier c = {0};
    enum tl_status status = tl_records_connect(&c.from, location, why);

    if (status == TL_OK && !tl_db_has(c.from, "step") && tl_db_status(c.from, NULL) == TL_OK)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "there are no records yet");
    if (status == TL_OK)
        status = tl_db_open(&c.to, path, why);
    if (status == TL_OK) {
        tl_db_make(c.to);
        tl_db_begin(c.from);
        tl_tables_follow(c.to, c.from);
        tl_db_begin(c.to);
        copy_tables(&c);
        status = end(&c, why);
        tl_db_rollback(c.from);
    }
    /* The caller takes the file without its log. */
    if (status == TL_OK) {
        tl_db_script(c.to, "PRAGMA wal_checkpoint(TRUNCATE)");
        status = tl_db_status(c.to, why);
    }
    tl_db_close(c.from);
    tl_db_close(c.to);
    return status;
}

enum tl_status tl_records_check(const char *path, struct tl_why *why)
{
    struct tl_db *db;
    enum tl_status status = tl_db_open(&db, path, why);

    if (status != TL_OK)
        return status;
    if (tl_db_number(db, "SELECT integrity_check = 'ok' FROM pragma_integrity_check", NULL, 0, 0) !=
            1 ||
        !tl_db_has(db, "about"))
        tl_db_fail(db, TL_ERR_CORRUPT, "the database is damaged");
    status = tl_db_status(db, why);
    tl_db_close(db);
    return status;
}

/* Afterward, `from` keeps its write lock until it is closed. */
static enum tl_status merge(struct tl_records *to, struct tl_records *from, struct tl_why *why)
{
    struct record_copier c = {to->db, from->db, true};
    struct tl_label_writer labeling;

    tl_tables_follow(from->db, to->db);
    tl_tables_follow(to->db, from->db);
    tl_db_begin(from->db);
    tl_labels_begin(&labeling, to);
    /* Under the same key the hash of an erased number still finds its case. */
    if (memcmp(to->key.b, from->key.b, sizeof to->key.b) == 0)
        tl_records_copy_rows(to->db, "label", from->db, "SELECT * FROM label WHERE sealed IS NULL");
    TL_LABELS_AFTER (label, from, -1) {
        if (label->erased)
            tl_label_erase(&labeling, &label->case_id);
        else if (!tl_label_is_there(labeling.records, &label->case_id))
            tl_label_keep(&labeling, label);
    }
    copy_tables(&c);
    tl_db_script(to->db, "DELETE FROM followed");
    return end(&c, why);
}

enum tl_status tl_records_take(struct tl_records *to, const struct tl_records_owner *owner,
                               const char *path, struct tl_why *why)
{
    struct tl_records from;
    enum tl_status status;

    if (!tl_file_exists(path))
        return TL_OK;
    status = tl_records_open(&from, path, owner, why);
    if (status == TL_OK)
        status = merge(to, &from, why);
    if (status == TL_OK) /* before another program can write there */
        status = tl_records_remove(path, why);
    tl_records_close(&from);
    return status;
}

/* Selects what belongs to a closed file. */
#include "private.h"

#include "base/today.h"
#include "db/db_json.h"

static int64_t number_of(const struct tl_timeline *t, const char *sql, int64_t unless)
{
    return tl_db_number(t->book->db, sql, TL_VALUES(t->hex), unless);
}

struct tl_retention tl_closed_retention(const struct tl_timeline *t)
{
    return tl_retention_of(t->book, t->records, &t->c.id, tl_client_member(t->ws->client));
}

bool tl_timeline_has_file(const struct tl_timeline *t)
{
    struct tl_retention retention;

    if (number_of(t, "SELECT count(ended_leaf)" TL_OWN_PLACEMENTS, 0) == 0)
        return false;
    retention = tl_closed_retention(t);
    return retention.held || retention.until >= tl_today();
}

struct tl_json *tl_closed_records(const struct tl_timeline *t, const char *type, const char *which)
{
    struct tl_json *all = tl_json_array();
    struct tl_json *rows;
    TL_TEXT(sql,
            "SELECT l.leaf, l.date, l.body FROM leaf l WHERE l.case_id = ? AND l.type = ?"
            " AND l.void = 0 AND %s ORDER BY l.leaf",
            which);

    rows = tl_db_json_rows(t->book->db, sql, TL_VALUES(t->hex, type));
    TL_EACH_ITEM (item, rows) {
        struct tl_json *row = tl_json_keep(item);

        tl_json_set(row, "body", tl_json_try(tl_bytes_str(tl_json_get_str(row, "body"))));
        tl_json_add(all, row);
    }
    tl_json_free(rows);
    return all;
}

struct tl_json *tl_closed_items(const struct tl_timeline *t, enum tl_kept_kind kind)
{
    return tl_kept_items(t->records, &t->c.id, kind);
}

void tl_closed_notes(struct tl_timeline *t, struct tl_json *events)
{
    struct tl_json *puts = tl_closed_records(t, "VAULT_PUT", TL_IN_CLOSED_FILE);
    struct tl_json *notes = tl_closed_items(t, TL_KEPT_NOTE);
    size_t at = tl_json_count(puts);

    TL_EACH_ITEM (item, notes) {
        const struct tl_json *note = tl_json_get(item, "value");
        const int64_t version = tl_json_get_int(item, "version");
        const struct tl_json *put = NULL;

        for (; at > 0; at--) {
            put = tl_json_at(puts, at - 1u);
            if (tl_json_get_int(tl_json_get(put, "body"), "version") <= version)
                break;
        }
        if (tl_json_get_int(tl_json_get(put, "body"), "version") != version)
            continue;
        tl_json_add(events,
                    TL_OBJECT(TL_STR("case", t->hex), TL_STR("topic", "note"),
                              TL_STR("title", "Note"), TL_INT("leaf", tl_json_get_int(put, "leaf")),
                              TL_TREE("date", tl_json_keep(tl_json_at(note, 0))),
                              TL_TREE("words", tl_json_keep(tl_json_at(note, 1)))));
    }
    tl_json_free(notes);
    tl_json_free(puts);
}

static void day_of(const struct tl_timeline *t, const char *sql, char day[11])
{
    day[0] = '\0';
    TL_FIRST_ROW (row, t->book->db, sql, TL_VALUES(t->hex))
        tl_cell_copy(day, 11, &row->cell[0]);
}

void tl_closed_day(const struct tl_timeline *t, char day[11])
{
    day_of(t, "SELECT max(ended_on)" TL_OWN_PLACEMENTS, day);
}

void tl_closed_placed_again(const struct tl_timeline *t, char day[11])
{
    day_of(t, "SELECT placed_on" TL_OWN_PLACEMENTS " AND ended_leaf IS NULL", day);
}

struct tl_json *tl_closed_versions(const struct tl_timeline *t)
{
    struct tl_json *later = tl_closed_records(
        t, "VAULT_PUT",
        "l.leaf > (SELECT max(p.ended_leaf) FROM placement p CROSS JOIN progress me"
        " WHERE p.case_id = l.case_id AND p.agency = me.member)");
    const int64_t first_later =
        tl_json_get_int_or(tl_json_get(tl_json_at(later, 0), "body"), "version", INT64_MAX);
    struct tl_json *items = tl_closed_items(t, TL_KEPT_PERSON);
    struct tl_json *versions = tl_json_array();

    TL_EACH_ITEM (item, items)
        if (tl_json_get_int(item, "version") < first_later)
            tl_json_add(versions, tl_json_keep(tl_json_get(item, "value")));
    tl_json_free(items);
    tl_json_free(later);
    return versions;
}

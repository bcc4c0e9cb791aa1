/* Finds the customer of a past invoice, when it is loaded or later. */
#include "past_invoices.h"

struct tl_json *tl_past_sources(struct tl_records *records)
{
    struct tl_json *sources = tl_json_array();

    TL_EACH_ROW (row, records->db,
                 "SELECT DISTINCT source FROM label WHERE learned = 0 AND source <> ''", NULL, 0)
        tl_json_add(sources, tl_json_text(tl_row_bytes(row, "source")));
    return sources;
}

/* ---- when it is loaded ---- */

static enum tl_past_match find_in(struct tl_records *records, const char *source,
                                  const struct tl_past_name *name, struct tl_customer_id *out)
{
    const struct tl_customer_id numbered = tl_customer_id(records, source, name->key);
    const struct tl_customer_id called = tl_customer_name_mark(records, source, name->name);
    const struct tl_cell cells[] = {tl_cell_text(numbered.text), tl_cell_text(called.text)};
    const int64_t erased = tl_db_number(
        records->db,
        "SELECT CASE WHEN sealed IS NULL THEN 1 ELSE 0 END FROM customer_record WHERE id = ?",
        cells, 1, -1);

    *out = erased >= 0 ? numbered : tl_customer_id_named(records, source, name->name);
    if (out->text[0] != '\0')
        return erased == 1 ? TL_PAST_ERASED : TL_PAST_KNOWN;
    return tl_db_number(records->db, "SELECT 1 FROM past_erased WHERE called = ?", &cells[1], 1,
                        0) != 0
               ? TL_PAST_ERASED
               : TL_PAST_UNKNOWN;
}

/* One that several sources have stays unknown. */
static enum tl_past_match find_elsewhere(struct tl_records *records,
                                         const struct tl_past_name *name,
                                         struct tl_customer_id *out)
{
    enum tl_past_match found = TL_PAST_UNKNOWN;

    TL_EACH_ITEM (item, name->others) {
        struct tl_customer_id id;
        const enum tl_past_match match = find_in(records, tl_json_chars(item), name, &id);

        if (match == TL_PAST_UNKNOWN)
            continue;
        if (found != TL_PAST_UNKNOWN)
            return TL_PAST_UNKNOWN;
        found = match;
        *out = id;
    }
    return found;
}

enum tl_past_match tl_past_customer_find(struct tl_records *records,
                                         const struct tl_past_name *name,
                                         struct tl_customer_id *out)
{
    enum tl_past_match match = find_in(records, name->source, name, out);
    struct tl_customer_id called;

    if (match == TL_PAST_UNKNOWN)
        match = find_elsewhere(records, name, out);
    if (match != TL_PAST_UNKNOWN)
        return match;
    *out = tl_customer_id(records, name->source, name->key);
    called = tl_customer_name_mark(records, name->source, name->name);
    tl_db_put(records->db, "INSERT INTO past_name VALUES (?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(out->text, called.text));
    return TL_PAST_UNKNOWN;
}

/* ---- later ---- */

struct customer_refile {
    struct tl_records *records;
    struct tl_json *moves; /* by the id that the invoices have: their customer, or "" for several */
    const char *candidate;
};

static void take_move(const struct customer_refile *r, const struct tl_db_row *row)
{
    const char *from = (const char *)tl_row_bytes(row, "customer").ptr;
    const char *to = r->candidate != NULL ? r->candidate : (const char *)row->cell[1].bytes.ptr;

    tl_json_set_str(r->moves, from, tl_json_get(r->moves, from) != NULL ? "" : to);
}

/* Invoices that were loaded without a source wait under the unnamed one. */
static void see_record(struct customer_refile *r, const struct tl_customer_record *record)
{
    const struct tl_customer_id numbered =
        tl_customer_id(r->records, "", tl_json_get_str(record->about, "number"));
    const struct tl_customer_id called =
        tl_customer_name_mark(r->records, "", tl_json_get_str(record->details, "name"));

    r->candidate = record->id.text;
    if (tl_json_get_str(record->about, "source")[0] != '\0')
        TL_FEW_ROWS (row, r->records->db,
                     "SELECT customer FROM past_name WHERE customer = ? OR called = ?",
                     TL_VALUES(numbered.text, called.text))
            take_move(r, row);
}

void tl_past_invoices_refile(struct tl_records *records)
{
    struct customer_refile r = {.records = records};
    struct tl_json *sources;

    if (tl_past_invoices_revision(records) == 0)
        return;
    (void)tl_db_run(records->db,
                    "DELETE FROM past_name WHERE EXISTS (SELECT 1 FROM customer_record r WHERE r.id"
                    " = past_name.customer)",
                    NULL, 0);
    if (!tl_db_any(records->db, "past_name"))
        return;
    r.moves = tl_json_object();
    sources = tl_past_sources(records);
    TL_EACH_ROW (row, records->db,
                 "SELECT n.customer, r.id FROM past_name n JOIN customer_record r ON r.called ="
                 " n.called",
                 NULL, 0)
        take_move(&r, row);
    if (tl_json_count(sources) > 0)
        TL_CUSTOMER_RECORDS (record, records, .group = NULL)
            see_record(&r, record);
    TL_EACH_MEMBER (member, r.moves) {
        struct tl_db *db = records->db;
        struct tl_customer_id id[2];

        TL_COPY(id[0].text, member.key);
        TL_COPY(id[1].text, tl_json_chars(member.value));
        if (id[1].text[0] == '\0')
            continue;
        tl_db_begin(db);
        tl_past_invoices_move(records, &id[0], &id[1]);
        tl_db_script(db, "COMMIT");
    }
    tl_json_free(sources);
    tl_json_free(r.moves);
}

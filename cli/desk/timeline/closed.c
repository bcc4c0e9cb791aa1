/* Gives one closed file, or a list of them. */
#include "tl/closed_files.h"

#include "private.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "records/complaints.h"
#include "result/emit.h"

#include "tl/vault_record.h"

#define HEAD_COLUMNS                                                                               \
    TL_COLUMN("case", "case", CASE, .rank = 1),                                                    \
        TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA),                             \
        TL_COLUMN("name", "name", TEXT, .rank = 4, .personal = true, .sparse = true),              \
        TL_COLUMN("creditor", "creditor", TEXT, .rank = 5),                                        \
        TL_COLUMN("closed_on", "closed on", DATE, .rank = 2),                                      \
        TL_COLUMN("acted_on", "last activity", DATE),                                              \
        TL_COLUMN("kept_until", "kept until", DATE, .rank = 3),                                    \
        TL_COLUMN("held", "placed again", FLAG, .in = TL_IN_DATA),                                 \
        TL_COLUMN("erasure_waits", "an erasure waits", FLAG, .in = TL_IN_DATA)

static const struct tl_column head_columns[] = {HEAD_COLUMNS, TL_COLUMN_END};
static const struct tl_column more_columns[] = {TL_COLUMN("more", "more", FLAG), TL_COLUMN_END};
const struct tl_shape tl_closed_files_shape = {
    "file.list",
    "Closed files",
    {{.key = "files", .list = true, .empty = "No closed file was found.", .columns = head_columns},
     {.in = TL_IN_JSON, .columns = more_columns}}};

static const struct tl_column placement_columns[] = {
    TL_COLUMN("placed_on", "placed on", DATE), TL_COLUMN("ended_on", "ended on", DATE),
    TL_COLUMN("placed_minor", "balance placed", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA), TL_COLUMN_END};
static const struct tl_column person_columns[] = {
    TL_COLUMN("field", "field", TEXT), TL_COLUMN("value", "value", TEXT, .personal = true),
    TL_COLUMN("earlier", "replaced", FLAG), TL_COLUMN_END};
static const struct tl_column document_columns[] = {
    TL_COLUMN("document", "document", NUMBER),
    TL_COLUMN("name", "name", TEXT, .personal = true),
    TL_COLUMN("kind", "kind", WORD),
    TL_COLUMN("attached_on", "attached", DATE),
    TL_COLUMN("commitment", "commitment", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column complaint_columns[] = {
    TL_COLUMN("ref", "reference", TEXT),        TL_COLUMN("from", "from", WORD),
    TL_COLUMN("received_on", "received", DATE), TL_COLUMN("deadline_on", "deadline", DATE),
    TL_COLUMN("answered_on", "answered", DATE), TL_COLUMN_END};
static const struct tl_column file_columns[] = {
    HEAD_COLUMNS, TL_COLUMN("payments", "your payments that stand", TREE, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_closed_file_shape = {
    "file.show",
    "A closed file",
    {{.columns = file_columns},
     {.key = "placements", .title = "Placements", .list = true, .columns = placement_columns},
     {.key = "person", .title = "Person", .list = true, .columns = person_columns},
     {.key = "documents", .title = "Documents", .list = true, .columns = document_columns},
     {.key = "complaints", .title = "Complaints", .list = true, .columns = complaint_columns},
     {.key = "events", .title = "History", .list = true, .columns = tl_story_columns}}};

/* ---- sections ---- */

static void set_name(struct tl_json *row, const struct tl_timeline *t)
{
    struct tl_personal data = {0};
    struct tl_buf buf = tl_buf(tl_mem_new(TL_VAULT_RECORD_BYTES, 1), TL_VAULT_RECORD_BYTES);
    struct tl_json *versions = tl_closed_versions(t);
    struct tl_work_person person = {.name = ""};

    TL_EACH_MEMBER (member, tl_json_at(versions, 0))
        tl_list_add(
            &data.fields, &buf, &tl_personal_field_record,
            &(struct tl_personal_field){.name = tl_bytes_str(member.key),
                                        .value = tl_bytes_str(tl_json_chars(member.value))});
    tl_work_person_take(&person, &data);
    tl_json_set_filled(row, "name", person.name);
    tl_wipe(&person, sizeof person);
    tl_mem_free_wiped(buf.ptr, buf.len);
    tl_json_free(versions);
}

static struct tl_json *head_of(const struct tl_timeline *t, const char *purpose)
{
    const struct tl_retention retention = tl_closed_retention(t);
    struct tl_json *row = TL_OBJECT(TL_STR("case", t->hex));
    struct tl_kept_review review;
    char closed[11];

    TL_LABEL_OF (label, t->records, &t->c.id) {
        if (label->number.len > 0)
            tl_json_set(row, "number", tl_json_text(label->number));
        if (label->creditor.len > 0 || label->source.len > 0)
            tl_json_set(row, "creditor",
                        tl_json_text(label->creditor.len > 0 ? label->creditor : label->source));
    }
    if (purpose != NULL)
        set_name(row, t);
    tl_closed_day(t, closed);
    TL_SET(row, TL_STR("closed_on", closed), TL_DAY("acted_on", retention.acted_on),
           TL_DAY("kept_until", retention.held ? TL_DATE_NONE : retention.until),
           TL_BOOL("held", retention.held));
    tl_json_set_bool(row, "erasure_waits",
                     tl_kept_review_of(t->records, &t->c.id, &review) &&
                         review.erasure == TL_KEPT_ORDERED);
    return row;
}

static struct tl_json *person_of(const struct tl_timeline *t)
{
    struct tl_json *rows = tl_json_array();
    struct tl_json *seen = tl_json_object(); /* for each field, an object of its values */
    bool earlier = false;
    struct tl_json *versions = tl_closed_versions(t);

    for (size_t i = 0; i < tl_json_count(versions); i++, earlier = true)
        TL_EACH_MEMBER (member, tl_json_at(versions, i)) {
            struct tl_json *values = tl_json_keep(tl_json_get(seen, member.key));

            if (values == NULL)
                values = tl_json_object();
            if (tl_json_get(values, tl_json_chars(member.value)) == NULL) {
                tl_json_add(rows, TL_OBJECT(TL_STR("field", member.key),
                                            TL_TREE("value", tl_json_keep(member.value)),
                                            TL_BOOL("earlier", earlier)));
                tl_json_set_int(values, tl_json_chars(member.value), 1);
            }
            tl_json_set(seen, member.key, values);
        }
    tl_json_free(versions);
    tl_json_free(seen);
    return rows;
}

static const struct tl_json *find(const struct tl_json *rows, const char *inside, const char *key,
                                  const char *text)
{
    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(inside != NULL ? tl_json_get(row, inside) : row, key, text))
            return row;
    return NULL;
}

static struct tl_json *documents_of(const struct tl_timeline *t)
{
    struct tl_json *attached = tl_closed_records(t, "DOCUMENT_ATTACHED", TL_IN_CLOSED_FILE);
    struct tl_json *withdrawn = tl_closed_records(t, "DOCUMENT_WITHDRAWN", TL_IN_CLOSED_FILE);
    struct tl_json *items = tl_closed_items(t, TL_KEPT_DOCUMENT);
    struct tl_json *rows = tl_json_array();

    TL_EACH_ITEM (each, attached) {
        const struct tl_json *body = tl_json_get(each, "body");
        const char *commitment = tl_json_get_str(body, "document");
        const struct tl_json *item = find(items, NULL, "mark", commitment);

        if (item == NULL || find(withdrawn, "body", "document", commitment) != NULL)
            continue;
        tl_json_add(rows,
                    TL_OBJECT(TL_INT("document", (int64_t)tl_json_count(rows) + 1),
                              TL_STR("name", tl_json_get_str(tl_json_get(item, "value"), "name")),
                              TL_STR("kind", tl_json_get_str(body, "kind")),
                              TL_STR("attached_on", tl_json_get_str(each, "date")),
                              TL_STR("commitment", commitment)));
    }
    tl_json_free(attached);
    tl_json_free(withdrawn);
    tl_json_free(items);
    return rows;
}

static struct tl_json *complaints_of(const struct tl_timeline *t)
{
    struct tl_complaints all = tl_complaints_read(t->records, &t->c.id);
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < all.count; i++)
        tl_json_add(rows,
                    TL_OBJECT(TL_STR("ref", all.item[i].ref), TL_STR("from", all.item[i].source),
                              TL_DAY("received_on", all.item[i].received_on),
                              TL_DAY("deadline_on", all.item[i].deadline_on),
                              TL_DAY("answered_on", all.item[i].answered_on)));
    tl_mem_free(all.item);
    return rows;
}

/* Those that the member received, and could have to reverse. */
static struct tl_json *payments_of(const struct tl_timeline *t)
{
    return tl_db_json_rows(
        t->book->db,
        "SELECT y.paid_on, CAST(sum(y.amount_minor) AS BIGINT) AS amount_minor, min(c.currency) AS"
        " currency, y.payment FROM payment y CROSS JOIN progress g JOIN case_now c ON c.case_id ="
        " y.case_id WHERE y.case_id = ? AND y.payment IS NOT NULL AND y.received_by = g.member"
        " GROUP BY y.payment, y.paid_on HAVING sum(y.amount_minor) > 0 ORDER BY 1 DESC, 4",
        TL_VALUES(t->hex));
}

enum tl_status tl_closed_file(struct tl_workspace *ws, const struct tl_closed_file_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_story_request story = {.purpose = request->purpose};
    struct tl_json *take[6] = {NULL};
    struct tl_timeline t;
    bool more;
    enum tl_status status = tl_timeline_open_as(&t, ws, &request->name, TL_TIMELINE_CLOSED, why);

    if (status == TL_OK) {
        take[0] = head_of(&t, request->purpose);
        take[1] = tl_db_json_rows(t.book->db,
                                  "SELECT placed_on, ended_on, placed_minor, (SELECT c.currency"
                                  " FROM case_now c WHERE c.case_id = placement.case_id) AS"
                                  " currency" TL_OWN_PLACEMENTS
                                  " AND ended_leaf IS NOT NULL ORDER BY leaf",
                                  TL_VALUES(t.hex));
        take[2] = request->purpose != NULL ? person_of(&t) : tl_json_array();
        take[3] = request->purpose != NULL ? documents_of(&t) : tl_json_array();
        take[4] = complaints_of(&t);
        take[5] = tl_json_array();
        tl_json_set(take[0], "payments", payments_of(&t));
        status = tl_story_events(&t, &story, take[5], &more, why);
    }
    status = tl_timeline_close(&t, status, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_closed_file_shape, take, why);
    for (size_t i = 0; i < TL_COUNT(take); i++)
        tl_json_free(take[i]);
    return status;
}

/* ---- the list ---- */

struct closed_lister {
    struct tl_timeline t; /* of one case after another */
    const struct tl_closed_files_request *request;
    struct tl_json *rows;
    size_t skipped;
    bool more;
};

static bool add_file(struct closed_lister *l, const struct tl_id *id)
{
    l->t.c.id = *id;
    tl_hex(l->t.hex, tl_bytes(id->b, TL_ID_BYTES));
    if (find(l->rows, NULL, "case", l->t.hex) != NULL || !tl_timeline_has_file(&l->t))
        return true;
    if (l->skipped < l->request->offset) {
        l->skipped++;
        return true;
    }
    l->more = tl_json_count(l->rows) == TL_CLOSED_FILES_A_PAGE;
    if (!l->more)
        tl_json_add(l->rows, head_of(&l->t, l->request->purpose));
    return !l->more;
}

static void search(struct closed_lister *l)
{
    struct tl_records *records = l->t.records;
    struct tl_json *ids =
        l->request->purpose != NULL ? tl_kept_find(records, l->request->text) : NULL;
    struct tl_id id;

    TL_LABELS_NUMBERED (label, records, tl_bytes_str(l->request->text))
        if (!add_file(l, &label->case_id))
            break;
    if (strlen(l->request->text) == 2u * TL_ID_BYTES &&
        tl_unhex(id.b, TL_ID_BYTES, l->request->text))
        (void)add_file(l, &id);
    for (size_t i = 0; i < tl_json_count(ids) && !l->more; i++)
        if (tl_unhex(id.b, TL_ID_BYTES, tl_json_chars(tl_json_at(ids, i))))
            (void)add_file(l, &id);
    tl_json_free(ids);
}

enum tl_status tl_closed_files(struct tl_workspace *ws,
                               const struct tl_closed_files_request *request, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct closed_lister l = {.t.ws = ws, .request = request, .rows = tl_json_array()};
    struct tl_json *end;
    enum tl_status status = tl_workspace_book(ws, &l.t.book, why);

    if (status == TL_OK)
        status = tl_workspace_records(ws, &l.t.records, why);
    if (status == TL_OK && request->text != NULL)
        search(&l);
    else if (status == TL_OK && tl_workspace_keeps_files(ws))
        TL_EACH_ROW (
            row, l.t.book->db,
            "SELECT case_id FROM placement WHERE agency = (SELECT member FROM progress) AND"
            " ended_leaf IS NOT NULL GROUP BY case_id ORDER BY max(ended_leaf) DESC",
            NULL, 0) {
            struct tl_id id;

            if (!(!tl_cell_to_case(&id, tl_row_cell(row, "case_id")) || add_file(&l, &id)))
                break;
        }
    if (status == TL_OK)
        status = tl_databases_status(l.t.book, l.t.records->db, why);
    if (status != TL_OK) {
        tl_json_free(l.rows);
        return status;
    }
    end = TL_OBJECT(TL_BOOL("more", l.more));
    return tl_emit(sink, &tl_closed_files_shape, (struct tl_json *[]){l.rows, end}, why);
}

/* Tradelines with an unknown fact: they wait for an answer, and then for one approval. */
#include "private.h"

#include "tl/basics.h"
#include "tl/bureaus.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/asks.h"
#include "facts/facts.h"
#include "gate/own_holds.h"
#include "records/labels.h"
#include "reporting/casebook.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#define WAIT_DAYS 30

#define FORGET "DELETE FROM unknown_tradeline WHERE case_id = ?"

/* ---- with each file ---- */

enum tl_status tl_metro2_unknown_read(struct tl_metro2_export *export, struct tl_records *records,
                                      struct tl_why *why)
{
    export->approved = tl_json_object();
    TL_EACH_ROW (row, records->db, "SELECT case_id, approved FROM unknown_tradeline", NULL, 0) {
        char hex[TL_ID_TEXT_BYTES];

        TL_ROW_COPY(hex, row, "case_id");
        tl_json_set_int(export->approved, hex, tl_row_int(row, "approved"));
    }
    return tl_db_status(records->db, why);
}

struct unknown_fact_keeper {
    const struct tl_metro2_export *export;
    struct tl_db *db;
    struct tl_json *lines; /* the `unknown` of each, by case */
};

static void note_line(struct unknown_fact_keeper *k, const struct tl_metro2_line *line)
{
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell cells[] = {tl_cell_case(hex, &line->case_id), tl_cell_int(line->unknown),
                                    tl_cell_int(tl_today())};

    tl_json_set_int(k->lines, hex, line->unknown);
    if (line->unknown != 0)
        (void)tl_db_run(k->db,
                        "INSERT INTO unknown_tradeline VALUES (?, ?, ?, 0) ON CONFLICT (case_id)"
                        " DO UPDATE SET facts = excluded.facts",
                        cells, 3);
}

enum tl_status tl_metro2_unknown_keep(const struct tl_metro2_export *export,
                                      struct tl_records *records, struct tl_why *why)
{
    struct unknown_fact_keeper k = {export, records->db, NULL};
    bool any = tl_json_count(export->approved) > 0;

    for (size_t i = 0; i < export->lines; i++)
        any = any || export->line[i].unknown != 0;
    if (!any)
        return TL_OK;
    k.lines = tl_json_object();
    tl_db_begin(records->db);
    for (size_t i = 0; i < export->lines; i++)
        note_line(&k, &export->line[i]);
    TL_EACH_MEMBER (member, export->approved)
        if (tl_json_get_int(k.lines, member.key) == 0 &&
            (k.export->only == NULL || tl_json_get(k.lines, member.key) != NULL))
            (void)tl_db_run(k.db, FORGET, TL_VALUES(member.key));
    tl_json_free(k.lines);
    return tl_records_commit(records->db, why);
}

/* ---- those that have waited long enough ---- */

struct unknown_fact_waits {
    char hex[TL_ID_TEXT_BYTES];
    struct tl_id id;
    uint32_t unknown;
    int32_t since_on;
};

struct review {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    struct unknown_fact_waits *item;
    size_t count;
    size_t cap;
};

/* The next file deletes the tradeline of a debt that has left the member anyway. */
static enum tl_status check(const struct review *r, struct unknown_fact_waits *one,
                            const struct tl_asks *asks, size_t number, struct tl_why *why)
{
    struct tl_personal data;
    struct tl_why said = {0};
    const enum tl_status status = tl_asks_take(asks, number, &tl_personal_record, &data, &said);
    uint32_t still = 0;

    if (status != TL_OK && status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED)
        return tl_why_set(why, status, "%s", said.text);
    TL_CASE_OF (c, r->book, one->hex)
        still = tl_metro2_still_unknown(one->unknown, r->ws, c, status == TL_OK ? &data : NULL);
    one->unknown = still;
    return tl_casebook_status(r->book, why);
}

static enum tl_status check_page(const struct review *r, size_t first, struct tl_why *why)
{
    const size_t count = r->count - first < TL_ASKS_PAGE ? r->count - first : TL_ASKS_PAGE;
    struct tl_asks asks = {.method = TL_METHOD_VAULT_GET};
    char purpose[TL_ACCESS_PURPOSE_MAX];
    enum tl_status status;

    tl_metro2_purpose(purpose, r->book->closed_on);
    for (size_t i = 0; i < count; i++)
        (void)tl_asks_add(&asks, &tl_vault_query_record,
                          &(struct tl_vault_query){r->item[first + i].id, tl_bytes_str(purpose)});
    status = tl_asks_send(&asks, r->book->client, why);
    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = check(r, &r->item[first + i], &asks, i, why);
    tl_asks_clear(&asks);
    return status;
}

/* A client may have answered since the last file, so each is looked at again. */
static enum tl_status find(struct review *r, struct tl_why *why)
{
    enum tl_status status = tl_workspace_records(r->ws, &r->records, why);

    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, r->records->db,
                 "SELECT case_id, facts, since_day FROM unknown_tradeline WHERE since_day <= ? AND"
                 " (facts & approved) = 0 ORDER BY since_day, case_id",
                 TL_VALUES(tl_today() - WAIT_DAYS)) {
        struct unknown_fact_waits one = {.unknown = (uint32_t)tl_row_int(row, "facts"),
                                         .since_on = (int32_t)tl_row_int(row, "since_day")};

        TL_ROW_COPY(one.hex, row, "case_id");
        if (tl_unhex(one.id.b, TL_ID_BYTES, one.hex))
            TL_APPEND(r->item, r->count, r->cap, one);
    }
    status = tl_db_status(r->records->db, why);
    if (status == TL_OK && r->count > 0)
        status = tl_workspace_book(r->ws, &r->book, why);
    for (size_t first = 0; first < r->count && status == TL_OK; first += TL_ASKS_PAGE)
        status = check_page(r, first, why);
    return status;
}

static enum tl_status keep(const struct review *r, bool approve, struct tl_why *why)
{
    struct tl_db *db = r->records->db;
    struct tl_json *texts = tl_json_object();
    enum tl_status status;

    tl_db_begin(db);
    for (size_t i = 0; i < r->count; i++) {
        const struct unknown_fact_waits *one = &r->item[i];
        const struct tl_cell cells[] = {tl_cell_int(one->unknown), tl_cell_text(one->hex)};

        if (one->unknown == 0)
            (void)tl_db_run(db, FORGET, &cells[1], 1);
        else if (approve)
            (void)tl_db_run(db, "UPDATE unknown_tradeline SET approved = ? WHERE case_id = ?",
                            cells, 2);
        else
            tl_json_set_str(texts, one->hex, tl_causes[TL_CAUSE_TRADELINE_UNKNOWN].sentence);
    }
    status = tl_records_commit(db, why);
    if (status == TL_OK)
        status = tl_own_holds_set(r->records, TL_CAUSE_TRADELINE_UNKNOWN, texts, why);
    tl_json_free(texts);
    return status;
}

enum tl_status tl_bureau_unknown_review(struct tl_workspace *ws, struct tl_why *why)
{
    struct review r = {.ws = ws};
    enum tl_status status = find(&r, why);

    if (status == TL_OK)
        status = keep(&r, false, why);
    tl_mem_free(r.item);
    return tl_why_wrap(why, status, "cannot review the tradelines with an unknown fact");
}

/* ---- the approval ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("fact", "fact", WORD, .in = TL_IN_DATA),
    TL_COLUMN("since", "since", DATE),
    TL_COLUMN("reason", "reason", PROSE),
    TL_COLUMN_END};
const struct tl_shape tl_bureau_unknown_shape = {
    "metro2.delete-unknown",
    "Tradelines to delete",
    {{.list = true, .empty = "No tradeline has lacked a fact for 30 days.", .columns = columns}}};

static struct tl_json *row_of(const struct review *r, const struct unknown_fact_waits *one)
{
    struct tl_json *row = TL_OBJECT(
        TL_STR("case", one->hex), TL_STR("fact", tl_blocker_code(tl_blocker_first(one->unknown))),
        TL_STR("since", TL_DATE(one->since_on)),
        TL_STR("reason", tl_blocker_sentence(tl_blocker_first(one->unknown))));

    tl_casebook_own(r->book, row);
    return row;
}

enum tl_status tl_bureau_unknown_delete(struct tl_workspace *ws, bool dry_run, struct tl_sink *sink,
                                        struct tl_why *why)
{
    struct review r = {.ws = ws};
    enum tl_status status = tl_workspace_book(ws, &r.book, why);
    struct tl_json *rows;

    if (status == TL_OK)
        status = find(&r, why);
    if (status == TL_OK && !dry_run)
        status = keep(&r, true, why);
    rows = status == TL_OK ? tl_json_array() : NULL;
    for (size_t i = 0; i < r.count && status == TL_OK; i++)
        if (r.item[i].unknown != 0)
            tl_json_add(rows, row_of(&r, &r.item[i]));
    tl_mem_free(r.item);
    if (status != TL_OK)
        return status;
    if (tl_json_count(rows) > 0)
        tl_inform(tl_workspace_listener(ws), NULL, "tradelines that the next file %s delete: %zu",
                  dry_run ? "would" : "will", tl_json_count(rows));
    return tl_emit(sink, &tl_bureau_unknown_shape, &rows, why);
}

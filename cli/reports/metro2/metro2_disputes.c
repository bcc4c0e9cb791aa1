/* Lists the unanswered disputes of bureaus, from the reporting database or from one of a past
 * block. */
#include "tl/bureaus.h"

#include "tl/law.h"

#include "base/mem.h"
#include "client/names.h"
#include "reporting/made.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {
    TL_COLUMN("control", "control", TEXT, .rank = 1),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("reason", "reason", WORD),
    TL_COLUMN("bureau", "bureau", MEMBER),
    TL_COLUMN("received_on", "received", DATE),
    TL_COLUMN("due_on", "answer by", DATE, .rank = 1),
    TL_COLUMN("days_left", "days left", NUMBER),
    TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_JSON),
    TL_COLUMN("customer", "customer", TEXT, .personal = true, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_shape tl_bureau_disputes_shape = {
    "metro2.acdv", "Bureau disputes", {{.list = true, .columns = columns}}};

/* The dispute of that leaf alone, so that an earlier one of the case does not lend its deadline. */
static void set_due(struct tl_json *row, const struct tl_case *c, const struct tl_policy *policy,
                    uint64_t leaf, const struct tl_past_point *point)
{
    struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
    struct tl_list disputes = c->disputes;
    struct tl_open_dispute dispute;
    struct tl_case alone = *c;
    uint8_t room[128];
    struct tl_buf out = tl_buf(room, sizeof room);
    int32_t due;

    alone.disputes = (struct tl_list){.count = 0};
    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute)) {
        if (dispute.leaf == leaf && alone.disputes.count == 0)
            tl_list_add(&alone.disputes, &out, &tl_open_dispute_record, &dispute);
    }
    tl_facets_read(facets, c->facets);
    facets->fixes = tl_law_fixes(point->genesis->rules);
    due = tl_law_due(TL_LAW_FC_09, policy, &alone, facets);
    tl_mem_free(facets);
    if (due == TL_DATE_NONE)
        return;
    tl_json_set_str(row, "due_on", TL_DATE(due));
    tl_json_set_int(row, "days_left", (int64_t)due - point->closed_on);
}

struct dispute_lister {
    struct tl_casebook *book;
    struct tl_past_point point;
    struct tl_json *rows;
};

static void see_dispute(const struct dispute_lister *l, const struct tl_db_row *row)
{
    enum { TEXTS = 5, LEAF = TEXTS, RECORD };
    struct tl_json *shown = tl_json_object();
    const struct tl_policy *policy = NULL;
    struct tl_case c;

    for (size_t i = 0; i < TEXTS; i++) {
        if (row->cell[i].kind == TL_CELL_TEXT)
            tl_json_set(shown, columns[i].key, tl_json_text(row->cell[i].bytes));
    }
    tl_json_set_int(shown, "leaf", row->cell[LEAF].number);
    if (tl_case_decode(&c, row->cell[RECORD].bytes) == TL_OK)
        policy = tl_book_policy(l->book, &c.policy);
    else
        tl_book_damaged(l->book, "case", tl_row_bytes(row, "case_id"));
    if (policy != NULL)
        set_due(shown, &c, policy, (uint64_t)row->cell[LEAF].number, &l->point);
    if (l->book->client != NULL)
        tl_casebook_own(l->book, shown);
    tl_json_add(l->rows, shown);
}

static enum tl_status list(struct tl_casebook *book, const struct tl_genesis *names,
                           struct tl_json *rows, struct tl_why *why)
{
    const struct dispute_lister l = {
        .book = book, .point = {.genesis = names, .closed_on = book->closed_on}, .rows = rows};

    TL_EACH_ROW (
        row, book->db,
        "SELECT d.name, d.case_id, d.reason, l.author, d.opened_on, d.leaf, c.record FROM"
        " dispute d JOIN leaf l ON l.leaf = d.leaf JOIN case_now c ON c.case_id = d.case_id"
        " WHERE d.bureau <> 0 AND d.open <> 0 AND c.party <> 0 ORDER BY d.leaf",
        NULL, 0)
        see_dispute(&l, row);
    return tl_casebook_status(book, why);
}

enum tl_status tl_bureau_disputes(struct tl_workspace *ws, const struct tl_ledger_source *source,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_casebook *book = NULL;
    struct tl_casebook made;
    struct tl_past_source past;
    struct tl_client *client = NULL;
    struct tl_why absent = {0};
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK && source->height == 0 && source->memory_mib == 0)
        status = tl_workspace_book_if_any(ws, &book, &absent, why);
    if (status == TL_OK)
        status = book != NULL ? tl_book_policies_read(book, why)
                              : tl_workspace_past(ws, source, &past, why);
    if (status == TL_OK && book == NULL) {
        status = tl_book_made(&made, &past, ws->config.temp_dir, why);
        book = status == TL_OK ? &made : NULL;
    }
    if (status == TL_OK)
        status = list(book, tl_names(client), rows, why);
    if (book == &made)
        tl_casebook_close(&made);
    return tl_emit_if_ok(status, sink, &tl_bureau_disputes_shape, &rows, why);
}

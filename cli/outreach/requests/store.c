/* Keeps requests in the member's records: their content until the ledger has it, and the outcome.
 */
#include "request.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "records/labels.h"
#include "records/messages.h"

#define CLAIM_S 120 /* after a crash, another program takes over */

/* ---- a request as a tree ---- */

#define TEXT(field)                                                                                \
    {                                                                                              \
#field, offsetof(struct tl_debtor_request, field)                                          \
    }
static const struct {
    const char *key;
    size_t at;
} texts[] = {TEXT(ref),      TEXT(message),  TEXT(words),   TEXT(wording),
             TEXT(language), TEXT(street),   TEXT(street2), TEXT(city),
             TEXT(state),    TEXT(postcode), TEXT(email),   TEXT(phone)};

static struct tl_json *tree_of(const struct tl_debtor_request *q)
{
    struct tl_json *tree = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(texts); i++) {
        const char *text;

        (void)memcpy(&text, (const char *)q + texts[i].at, sizeof text);
        if (text != NULL)
            tl_json_set_str(tree, texts[i].key, text);
    }
    TL_SET(tree, TL_TREE("case", tl_json_hex(tl_bytes(q->case_id.b, TL_ID_BYTES))),
           TL_INT("kind", q->kind), TL_INT("debtor", q->debtor), TL_INT("queued", q->queued),
           TL_INT("reason", q->reason), TL_INT("amount_minor", q->amount_minor),
           TL_INT("hold", q->has_hold ? (int64_t)q->hold : -1), TL_INT("quiet_days", q->quiet_days),
           TL_INT("days", q->days), TL_INT("chapter", q->chapter),
           TL_INT("since", q->since.given ? q->since.days : TL_DATE_NONE),
           TL_INT("until", q->until.given ? q->until.days : TL_DATE_NONE),
           TL_INT("from_min", q->from_min), TL_INT("to_min", q->to_min), TL_INT("stop", q->stop),
           TL_INT("allow", q->allow), TL_INT("not_at_work", q->not_at_work),
           TL_INT("withdraw", q->withdraw));
    if (q->oral) /* the content of earlier requests keeps its hash */
        tl_json_set_int(tree, "oral", 1);
    return tree;
}

static struct tl_day day_in(const struct tl_json *tree, const char *key)
{
    const int32_t days = (int32_t)tl_json_get_int(tree, key);

    return (struct tl_day){.given = days != TL_DATE_NONE, .days = days};
}

static struct tl_debtor_request request_in(const struct tl_json *tree)
{
    const int64_t hold = tl_json_get_int(tree, "hold");
    struct tl_debtor_request q = {.kind = (enum tl_request_kind)tl_json_get_int(tree, "kind"),
                                  .debtor = (uint8_t)tl_json_get_int(tree, "debtor"),
                                  .queued = tl_json_get_int(tree, "queued") != 0,
                                  .oral = tl_json_get_int(tree, "oral") != 0,
                                  .reason = (enum tl_dispute_reason)tl_json_get_int(tree, "reason"),
                                  .amount_minor = tl_json_get_int(tree, "amount_minor"),
                                  .has_hold = hold >= 0,
                                  .hold = (enum tl_hold)(hold >= 0 ? hold : 0),
                                  .quiet_days = (uint32_t)tl_json_get_int(tree, "quiet_days"),
                                  .days = (uint32_t)tl_json_get_int(tree, "days"),
                                  .chapter = (uint32_t)tl_json_get_int(tree, "chapter"),
                                  .since = day_in(tree, "since"),
                                  .until = day_in(tree, "until"),
                                  .from_min = (uint32_t)tl_json_get_int(tree, "from_min"),
                                  .to_min = (uint32_t)tl_json_get_int(tree, "to_min"),
                                  .stop = (uint32_t)tl_json_get_int(tree, "stop"),
                                  .allow = (uint32_t)tl_json_get_int(tree, "allow"),
                                  .not_at_work = tl_json_get_int(tree, "not_at_work") != 0,
                                  .withdraw = tl_json_get_int(tree, "withdraw") != 0};
    const struct tl_cell id = tl_cell_text(tl_json_get_chars(tree, "case"));

    if (!tl_cell_to_case(&q.case_id, &id))
        q.case_id = (struct tl_id){{0}};
    for (size_t i = 0; i < TL_COUNT(texts); i++) {
        const char *text = tl_json_get_chars(tree, texts[i].key);

        (void)memcpy((char *)&q + texts[i].at, &text, sizeof text);
    }
    return q;
}

/* ---- rows ---- */

void tl_request_add_leaf(struct tl_request_outcome *out, uint64_t leaf)
{
    for (size_t i = 0; i < out->leaves; i++)
        if (out->leaf[i] == leaf)
            return;
    if (out->leaves < TL_REQUEST_LEAVES)
        out->leaf[out->leaves++] = leaf;
}

struct request_search {
    struct tl_request_outcome *out;
    struct tl_alias content;
    int64_t time_s;
};

static bool find(struct tl_records *records, const char *name, struct request_search *f)
{
    TL_FIRST_ROW (
        row, records->db,
        "SELECT time_s, content, result, answer_by, until_on, must_stop, files, leaves FROM"
        " request WHERE name = ?",
        TL_VALUES(name)) {
        const struct tl_bytes leaves = tl_row_bytes(row, "leaves");

        f->time_s = tl_row_int(row, "time_s");
        TL_ROW_COPY(f->content.text, row, "content");
        *f->out = (struct tl_request_outcome){
            .result = (enum tl_request_result)tl_row_int(row, "result"),
            .received_on = tl_moment_of(f->time_s, tl_local_offset_min(f->time_s)).date,
            .answer_by = (int32_t)tl_row_int(row, "answer_by"),
            .until_on = (int32_t)tl_row_int(row, "until_on"),
            .must_stop = tl_row_int(row, "must_stop") != 0,
            .files = (uint32_t)tl_row_int(row, "files")};
        for (size_t at = 0; at + 8u <= leaves.len; at += 8u)
            tl_request_add_leaf(f->out, tl_get_u64be(leaves.ptr + at));
    }
    return f->content.text[0] != '\0';
}

/* False: the debt has had too many. */
static bool insert(struct tl_records *records, const struct tl_request_run *r,
                   const struct tl_json *tree, const struct tl_alias *content, int64_t time_s)
{
    TL_SEALED(sealed, records, r->name, tree);
    const struct tl_cell cells[] = {tl_cell_text(r->name),         tl_cell_text(r->hex),
                                    tl_cell_int(r->request->kind), tl_cell_int(time_s),
                                    tl_cell_text(content->text),   sealed,
                                    tl_cell_int(TL_DATE_NONE),     tl_cell_int(TL_DATE_NONE)};
    const bool room =
        tl_db_number(records->db, "SELECT count(*) FROM request WHERE case_id = ? AND time_s > ?",
                     TL_VALUES(cells[1], time_s - 86400), 0) < TL_REQUESTS_A_DAY;

    if (room)
        tl_db_put(records->db,
                  "INSERT INTO request VALUES (?, ?, ?, ?, ?, ?, 0, ?, ?, 0, 0, 0, NULL, 0)", cells,
                  TL_COUNT(cells));
    return room;
}

enum tl_status tl_request_store(struct tl_records *records, const struct tl_request_run *r,
                                int64_t *time_s, struct tl_why *why)
{
    struct tl_json *tree = tree_of(r->request);
    char *text = tl_json_dump_sorted(tree);
    const struct tl_alias content = tl_alias_of(records, "request", text);
    struct request_search f = {.out = r->out};
    bool stored;
    enum tl_status status;

    tl_mem_free_secret(text);
    tl_db_begin(records->db);
    stored = find(records, r->name, &f) ||
             (insert(records, r, tree, &content, *time_s) && find(records, r->name, &f));
    tl_json_free(tree);
    status = tl_records_commit(records->db, why);
    if (status != TL_OK)
        return status;
    if (!stored)
        return tl_why_field(why, TL_ERR_FULL, "case",
                            "a debt takes at most %u requests in 24 hours", TL_REQUESTS_A_DAY);
    if (strcmp(content.text, f.content.text) != 0)
        return tl_why_field(why, TL_ERR_CONFLICT, "ref", "another request has this reference");
    *time_s = f.time_s;
    return TL_OK;
}

enum tl_status tl_request_store_outcome(struct tl_records *records, const struct tl_request_run *r,
                                        struct tl_why *why)
{
    const struct tl_request_outcome *out = r->out;
    uint8_t leaves[8u * TL_REQUEST_LEAVES];
    const struct tl_cell cells[] = {tl_cell_int(out->result),
                                    tl_cell_int(out->answer_by),
                                    tl_cell_int(out->until_on),
                                    tl_cell_int(out->must_stop),
                                    tl_cell_int(out->files),
                                    tl_cell_int(r->documents),
                                    tl_cell_blob(tl_bytes(leaves, 8u * out->leaves)),
                                    tl_cell_text(r->name)};

    for (size_t i = 0; i < out->leaves; i++)
        tl_put_u64be(leaves + 8u * i, out->leaf[i]);
    tl_db_begin(records->db);
    tl_db_put(
        records->db,
        "UPDATE request SET result = ?, answer_by = ?, until_on = ?, must_stop = ?, files = ?,"
        " documents = ?, leaves = ? WHERE name = ? AND result = 0",
        cells, TL_COUNT(cells));
    tl_db_put(records->db, "UPDATE request SET sealed = NULL WHERE name = ? AND result <> 0",
              &cells[7], 1);
    return tl_records_commit(records->db, why);
}

bool tl_request_claim(struct tl_records *records, const char *name, int64_t now_s)
{
    /* A claim that ends much later than a new one would was made before the clock was set back. */
    return tl_db_run(records->db,
                     "UPDATE request SET claimed_until_s = ? WHERE name = ? AND result = 0 AND"
                     " (claimed_until_s <= ? OR claimed_until_s > ?)",
                     TL_VALUES(now_s + CLAIM_S, name, now_s, now_s + 2 * CLAIM_S)) == 1;
}

void tl_request_unclaim(struct tl_records *records, const char *name)
{
    tl_db_reset(records->db);
    (void)tl_db_run(records->db, "UPDATE request SET claimed_until_s = 0 WHERE name = ?",
                    TL_VALUES(name));
}

struct tl_json *tl_request_waiting(struct tl_records *records, struct tl_debtor_request *request)
{
    struct tl_json *tree = NULL;

    TL_FIRST_ROW (row, records->db,
                  "SELECT name, sealed FROM request WHERE result = 0 ORDER BY time_s LIMIT 1", NULL,
                  0) {
        char name[TL_REQUEST_NAME];

        TL_ROW_COPY(name, row, "name");
        tree = tl_sealed_open(records, name, tl_row_cell(row, "sealed"));
    }
    if (tree != NULL)
        *request = request_in(tree);
    return tree;
}

static uint32_t sum_of(struct tl_records *records, const char *sql, const char *case_hex)
{
    return (uint32_t)tl_db_number(records->db, sql, TL_VALUES(case_hex), 0);
}

uint32_t tl_request_files(struct tl_records *records, const char *case_hex)
{
    return sum_of(records,
                  "SELECT CAST(coalesce(sum(files), 0) AS INTEGER) FROM request WHERE case_id = ?",
                  case_hex);
}

uint32_t tl_request_documents(struct tl_records *records, const char *case_hex)
{
    return sum_of(
        records,
        "SELECT CAST(coalesce(sum(documents), 0) AS INTEGER) FROM request WHERE case_id = ?",
        case_hex);
}

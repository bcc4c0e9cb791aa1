/* Tables of law: checked, put on the ledger, adopted by the members together, shown. */
#include "base/mem.h"
#include "client/requests.h"
#include "client/submit_today.h"
#include "intake/text.h"
#include "private.h"
#include "show/outlook.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/law_yaml.h"
#include "tl/yaml.h"

static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};
static const struct tl_opt propose_options[] = {
    {"accept-unreviewed", NULL,
     "apply rows that no lawyer has reviewed; otherwise those rows deny the action"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("place", "jurisdiction", TEXT),
                                           TL_COLUMN("version", "version", NUMBER),
                                           TL_COLUMN("title", "title", TEXT),
                                           TL_COLUMN("rows", "rows", NUMBER),
                                           TL_COLUMN("unreviewed", "unreviewed", NUMBER),
                                           TL_COLUMN("state", "status", WORD),
                                           TL_COLUMN("since", "since", DATE),
                                           TL_COLUMN("hash", "hash", TEXT),
                                           TL_COLUMN("row_list", "rows", TREE),
                                           TL_COLUMN_END};

static const struct tl_column change_columns[] = {
    TL_COLUMN("tables", "tables", NUMBER), TL_COLUMN("unreviewed", "unreviewed rows", TEXT),
    TL_COLUMN("approvals", "approvals", NUMBER), TL_COLUMN("change", "change", TEXT),
    TL_COLUMN_END};

/* ---- one table ------------------------------------------------------------ */

static struct tl_json *row_json(const struct tl_table_row *row)
{
    const struct tl_law_rule *rule = tl_law_rule((enum tl_law)row->law.rule);
    struct tl_json *out =
        TL_OBJECT(TL_STR("rule", rule->id), TL_STR("product", row->product),
                  TL_BOOL("creditors", row->creditors), TL_STR("from", TL_DATE(row->law.from_on)));

    if (row->law.until_on != TL_DATE_NONE)
        tl_json_set_str(out, "until", TL_DATE(row->law.until_on));
    for (uint32_t i = 0; i < TL_LAW_NUMBERS_MAX && rule->number[i] != NULL; i++)
        tl_json_set_int(out, rule->number[i], row->law.number[i]);
    tl_json_set_str(out, "source", row->source);
    if (row->opened_on != TL_DATE_NONE)
        tl_json_set_str(out, "opened", TL_DATE(row->opened_on));
    tl_json_set_str(out, "reviewed", row->law.reviewed);
    return out;
}

static struct tl_json *table_json(const struct tl_law_table *table, const struct tl_hash *hash)
{
    struct tl_json *out = tl_json_object();
    struct tl_json *rows = tl_json_array();
    int64_t unreviewed = 0;

    for (uint32_t i = 0; i < table->rows; i++) {
        unreviewed += table->row[i].law.reviewed[0] == '\0';
        tl_json_add(rows, row_json(&table->row[i]));
    }
    TL_SET(out, TL_STR("place", table->area), TL_INT("version", table->version),
           TL_STR("title", table->title), TL_INT("rows", table->rows),
           TL_INT("unreviewed", unreviewed),
           TL_TREE("hash", tl_json_hex(tl_bytes(hash->b, TL_HASH_BYTES))),
           TL_TREE("row_list", rows));
    return out;
}

/* A document's canonical bytes, and their hash. */
static enum tl_status table_read(const char *path, struct tl_law_table *table, struct tl_buf *out,
                                 struct tl_hash *hash, struct tl_why *why)
{
    char *text;
    size_t len;
    enum tl_status status = tl_text_file(path, TL_YAML_BYTES_MAX, &text, &len, why);

    if (status != TL_OK)
        return status;
    status = tl_law_yaml_parse(table, path, tl_bytes(text, len), why);
    tl_mem_free(text);
    if (status == TL_OK && !tl_law_table_encode(table, out))
        status = tl_why_set(why, TL_ERR_LIMIT, "a state rule table can have at most %u bytes",
                            TL_POLICY_BYTES_MAX);
    if (status == TL_OK)
        tl_law_table_hash(hash, tl_buf_bytes(out));
    return status;
}

/* Each file in turn; what `use` does with it may fail. */
struct tables {
    struct tl_client *client; /* NULL: only read */
    struct tl_hash hash[TL_ARGS_MAX];
    struct tl_json *rows;
};

static enum tl_status table_take(struct tables *tables, const char *path, size_t at,
                                 struct tl_why *why)
{
    struct tl_law_table *table = tl_mem_new(1, sizeof *table);
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    enum tl_status status = table_read(path, table, &bytes, &tables->hash[at], why);

    if (status == TL_OK && tables->client != NULL) {
        const struct tl_body_law_table body = {tl_buf_bytes(&bytes)};

        status = tl_submit_today(tables->client, TL_ENTRY_LAW_PUBLISH, NULL, &body, why);
    }
    if (status == TL_OK)
        tl_json_add(tables->rows, table_json(table, &tables->hash[at]));
    tl_mem_free(memory);
    tl_mem_free(table);
    return status;
}

static enum tl_status tables_take(struct tables *tables, const struct tl_call *call,
                                  struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < call->args.words && status == TL_OK; i++) {
        status = table_take(tables, call->args.word[i], i, why);
        if (status != TL_OK)
            (void)tl_failed(why, status, "see docs/reference/policy.md",
                            "cannot use state rule table '%s': %s", call->args.word[i], why->text);
    }
    return status;
}

/* ---- commands -------------------------------------------------------------- */

static enum tl_status run_check(struct tl_call *call, struct tl_why *why)
{
    struct tables tables = {NULL, {{{0}}}, NULL};
    enum tl_status status;

    tables.rows = tl_json_array();
    status = tables_take(&tables, call, why);
    if (status == TL_OK)
        tl_out_rows(&call->out, columns, tl_json_keep(tables.rows));
    tl_json_free(tables.rows);
    return status;
}

static struct tl_json *change_json(const struct tl_body_law_propose *body, uint32_t approvals)
{
    struct tl_json *row = tl_json_object();
    struct tl_hash change;

    tl_law_change_hash(&change, body);
    TL_SET(row, TL_INT("tables", (int64_t)(body->tables.len / TL_HASH_BYTES)),
           TL_STR("unreviewed", body->unreviewed ? "count" : "deny"),
           TL_INT("approvals", approvals),
           TL_TREE("change", tl_json_hex(tl_bytes(change.b, TL_HASH_BYTES))));
    return row;
}

static enum tl_status propose(struct tl_call *call, struct tl_client *client, struct tl_why *why)
{
    struct tables tables = {client, {{{0}}}, tl_json_array()};
    struct tl_body_law_propose body = {tl_bytes(tables.hash, call->args.words * TL_HASH_BYTES),
                                       tl_opt_given(&call->args, "accept-unreviewed")};
    struct tl_json *row;
    enum tl_status status = tables_take(&tables, call, why);

    tl_json_free(tables.rows);
    if (status != TL_OK)
        return status;
    status = tl_submit_today(client, TL_ENTRY_LAW_PROPOSE, NULL, &body, why);
    if (status != TL_OK)
        return tl_failed(why, status, "see: tally law show",
                         "cannot propose the state rule tables: %s", why->text);
    row = change_json(&body, 1);
    tl_out_one(&call->out, change_columns, row);
    return TL_OK;
}

static enum tl_status run_propose(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = propose(call, call->ws->client, why);
    return status;
}

static enum tl_status run_approve(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_approval approval = {TL_ENTRY_LAW_APPROVE, "the state rule tables",
                                                "see: tally law show"};

    return tl_approve(call, &approval, why);
}

/* ---- what is there --------------------------------------------------------- */

/* A published table, with what the book of those in force says of it. */
static enum tl_status add_table(struct tl_json *rows, struct tl_list book,
                                const struct tl_pair *pair)
{
    struct tl_law_table *table = tl_mem_new(1, sizeof *table);
    struct tl_law_adopted one;
    struct tl_hash hash;
    struct tl_json *row;
    char date[11];
    enum tl_status status = tl_law_table_decode(table, pair->value);

    if (status == TL_OK) {
        tl_law_table_hash(&hash, pair->value);
        row = table_json(table, &hash);
        tl_json_set_str(row, "state", "published");
        while (tl_list_next(&book, &tl_law_adopted_record, &one)) {
            if (!tl_hash_eq(&one.table, &hash))
                continue;
            tl_date_text(date, one.since_on);
            tl_json_set_str(row, "state",
                            one.unreviewed ? "in force, unreviewed rows count" : "in force");
            tl_json_set_str(row, "since", date);
        }
        tl_json_add(rows, row);
    }
    tl_mem_free(table);
    return status;
}

static enum tl_status tables_show(const struct tl_call *call, struct tl_client *client,
                                  struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_law_book book = {{TL_BYTES_NONE, 0}};
    struct tl_json *rows = tl_json_array();
    struct tl_pair pair;
    enum tl_status status =
        tl_why_wrap(why, tl_ask_policies(client, &list, why), "cannot get the state rule tables");

    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        if (pair.key.len == 0 || pair.key.ptr[0] != TL_STATE_TABLE)
            continue;
        if (pair.key.len > 1) /* the book comes before all tables */
            status = add_table(rows, book.tables, &pair);
        else
            status = tl_record_decode(&tl_law_book_record, &book, pair.value);
        if (status != TL_OK)
            (void)tl_why_set(
                why, status,
                "cannot decode a state rule table: check that client and node versions match");
    }
    if (status == TL_OK)
        tl_out_rows(&call->out, columns, tl_json_keep(rows));
    tl_json_free(rows);
    return status;
}

static enum tl_status changes_note(struct tl_client *client, struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status =
        tl_why_wrap(why, tl_ask_motions(client, &list, why), "cannot get the proposed changes");

    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        char hex[2 * TL_HASH_BYTES + 1];
        struct tl_motion motion;
        struct tl_body_law_propose body;

        if (tl_record_decode(&tl_motion_record, &motion, pair.value) != TL_OK)
            return tl_why_set(
                why, TL_ERR_ENCODING,
                "cannot decode a proposed change: check that client and node versions match");
        if (tl_record_decode(&tl_body_law_propose_record, &body, motion.plan) != TL_OK)
            continue; /* it proposes something else */
        tl_hex(hex, tl_bytes(motion.hash.b, TL_HASH_BYTES));
        tl_note("proposed: %zu tables, unreviewed rows %s, %u approvals; to approve: tally law "
                "approve %s",
                body.tables.len / TL_HASH_BYTES, body.unreviewed ? "count" : "deny",
                tl_popcount32(motion.approvals), hex);
    }
    return status;
}

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = tables_show(call, call->ws->client, why);
    if (status == TL_OK)
        status = changes_note(call->ws->client, why);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_law_check_commands[] = {
    {.name = "law check",
     .usage = "FILE...",
     .summary = "check state rule tables and print their hashes",
     TL_TAKES(1, TL_ARGS_MAX, "the table files"),
     .act = run_check},
    {.name = "law show",
     .usage = "",
     .summary = "list the state rule tables and proposed changes",
     .options = options,
     .reads = true,
     .act = run_show},
    {.name = "law propose",
     .usage = "FILE... [--accept-unreviewed]",
     .summary = "publish state rule tables and propose adopting them",
     .more =
         "The tables apply to every case in their jurisdictions, including open cases, from the "
         "business day on which a quorum of the members approves the change's hash. Proposing "
         "counts as your approval. A table can only add to the compliance rules in a case's "
         "policy.",
     .example = "tally law propose us-tx.yaml us-ca.yaml --accept-unreviewed",
     .options = propose_options,
     TL_TAKES(1, TL_ARGS_MAX, "the table files"),
     .act = run_propose},
    {.name = "law approve",
     .usage = "CHANGE",
     .summary = "approve proposed state rule tables",
     .options = options,
     TL_TAKES(1, 1, "the change's hash"),
     .act = run_approve},
    TL_CMD_END};

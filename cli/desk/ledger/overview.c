/* Shows the ledger as a whole: where it stands, its checkpoint, its members and its figures. */
#include "private.h"

#include "client/checkpoint_ask.h"
#include "client/member_words.h"
#include "client/names.h"
#include "client/requests.h"
#include "db/db_json.h"
#include "result/emit.h"
#include "show/epoch_rows.h"

#include "tl/memberdir.h"

/* ---- where it stands ---- */

static const struct tl_column status_columns[] = {
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("id", "its id", TEXT),
    TL_COLUMN("height", "newest block", NUMBER),
    TL_COLUMN("block", "its hash", TEXT),
    TL_COLUMN("time", "its time", TIME),
    TL_COLUMN("signed_by", "signed by", TEXT),
    TL_COLUMN("signers", "signers", TREE),
    TL_COLUMN("records", "records", NUMBER),
    TL_COLUMN("log_root", "their root", TEXT),
    TL_COLUMN("state_root", "root of the state", TEXT),
    TL_COLUMN("closed_on", "last closed day", DATE),
    TL_COLUMN("epoch", "epoch", NUMBER),
    TL_COLUMN("rules", "rules", NUMBER),
    TL_COLUMN("members", "members", NUMBER),
    TL_COLUMN("quorum", "quorum", NUMBER),
    TL_COLUMN("successor", "successor", TEXT),
    TL_COLUMN_END};
static const struct tl_shape status_shape = {"ledger", "Ledger", {{.columns = status_columns}}};

static enum tl_status status_of(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_genesis *first = &ws->genesis.genesis;
    const struct tl_epoch *epoch;
    struct tl_node_status node;
    struct tl_json *block = NULL;
    struct tl_json *row;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_ask_status(ws->client, &node, why);
    if (status == TL_OK && node.height > 0) {
        char height[24];

        TL_FORMAT(height, "%" PRIu64, node.height);
        status = tl_ledger_block_find(ws, height, &block, why);
    }
    if (status != TL_OK)
        return status;
    tl_names_expire(ws->client);
    epoch = tl_names_epoch(ws->client);
    row = TL_OBJECT(TL_BYTES("ledger", first->name),
                    TL_TREE("id", tl_json_hex(tl_bytes(ws->genesis.chain_id.b, TL_HASH_BYTES))),
                    TL_INT("height", (int64_t)node.height),
                    TL_TREE("block", tl_json_keep(tl_json_get(block, "hash"))),
                    TL_INT("records", tl_json_get_int(block, "log_size")),
                    TL_DAY("closed_on", node.business_date),
                    TL_INT("epoch", (int64_t)epoch->number), TL_INT("rules", epoch->genesis.rules),
                    TL_INT("members", epoch->genesis.members.count - tl_popcount32(epoch->removed)),
                    TL_INT("quorum", epoch->genesis.quorum),
                    TL_TREE("successor", tl_successions_words(first)));
    tl_json_share(row, block, "time signed_by signers log_root state_root");
    tl_json_free(block);
    return tl_emit(sink, &status_shape, &row, why);
}

const struct tl_operation tl_op_ledger = {
    TL_LOOKUP("get_ledger", status_of, tl_no_params, &status_shape),
    .summary = "Get the ledger's newest block, its roots and its epoch"};

/* ---- the checkpoint ---- */

static const struct tl_column checkpoint_columns[] = {
    TL_COLUMN("note", "checkpoint", TEXT), TL_COLUMN("origin", "log", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("size", "records", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("root", "their root", TEXT, .in = TL_IN_JSON), TL_COLUMN_END};
static const struct tl_shape checkpoint_shape = {
    "checkpoint", "Checkpoint", {{.columns = checkpoint_columns}}};

static enum tl_status checkpoint(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_bytes bytes;
    struct tl_json *row;
    uint64_t size;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status != TL_OK)
        return status;
    status = tl_log_size(ws->client, &size, why);
    if (status == TL_OK)
        status = tl_checkpoint_ask(ws->client, size, &bytes, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the checkpoint");
    row = tl_checkpoint_row(bytes);
    return tl_emit(sink, &checkpoint_shape, &row, why);
}

const struct tl_operation tl_op_checkpoint = {
    TL_LOOKUP("get_checkpoint", checkpoint, tl_no_params, &checkpoint_shape),
    .summary = "Get the members' signed checkpoint",
    .about = "`note` is a C2SP signed note that covers everything that was final when you asked."};

/* ---- members and epochs ---- */

static const struct tl_column member_columns[] = {TL_COLUMN("member", "member", MEMBER),
                                                  TL_COLUMN("roles", "roles", TEXT),
                                                  TL_COLUMN("standing", "standing", WORD),
                                                  TL_COLUMN("joined_epoch", "since epoch", NUMBER),
                                                  TL_COLUMN("joined_block", "since block", NUMBER),
                                                  TL_COLUMN("keys", "keys", TREE),
                                                  TL_COLUMN_END};
static const struct tl_shape members_shape = {
    "ledger.members", "Members", {{.list = true, .columns = member_columns}}};
static const struct tl_shape epochs_shape = {
    "ledger.epochs", "Epochs", {{.list = true, .columns = tl_epoch_columns}}};

/* Members keep their places, so each epoch adds its newcomers and renews the rows of the others. */
static void see_members(void *rows, const struct tl_epoch *epoch, uint64_t from)
{
    struct tl_member member;
    struct tl_member_key key;
    char words[160];

    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++) {
        struct tl_json *keys = tl_json_array();
        struct tl_json *row;

        if (i == tl_json_count(rows))
            tl_json_add(rows, TL_OBJECT(TL_BYTES("member", member.id),
                                        TL_INT("joined_epoch", (int64_t)epoch->number),
                                        TL_INT("joined_block", (int64_t)from)));
        while (tl_list_next(&member.keys, &tl_member_key_record, &key)) {
            tl_words_print(&tl_right_words, key.rights, words, sizeof words);
            tl_json_add(
                keys,
                TL_OBJECT(TL_BYTES("name", key.name), TL_STR("rights", words),
                          TL_TREE("key", tl_json_hex(tl_bytes(key.key.b, sizeof key.key.b)))));
        }
        tl_words_print(&tl_role_words, member.roles, words, sizeof words);
        row = tl_json_keep(tl_json_at(rows, i));
        TL_SET(row, TL_STR("roles", words), TL_TREE("keys", keys),
               TL_STR("standing", (epoch->removed >> i & 1u) != 0     ? "removed"
                                  : (epoch->suspended >> i & 1u) != 0 ? "suspended"
                                                                      : "active"));
        tl_json_free(row);
    }
}

static enum tl_status walk_epochs(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *rows;
    struct tl_epoch last;
    struct tl_bytes file;
    enum tl_status status = tl_workspace_connect(ws, why);

    if (status == TL_OK)
        status = tl_why_wrap(why, tl_epochs_ask(ws->client, &file, why), "cannot get the epochs");
    if (status != TL_OK)
        return status;
    rows = tl_json_array();
    status = in->operation == &tl_op_epochs
                 ? tl_epoch_rows(&last, file, &ws->genesis, rows, why)
                 : tl_epochs_walk(&last, file, &ws->genesis,
                                  &(struct tl_epochs_visit){see_members, rows}, why);
    return tl_emit_if_ok(tl_why_wrap(why, status, "cannot verify the epochs"), sink,
                         in->operation->shape, &rows, why);
}

const struct tl_operation tl_op_members = {
    TL_LOOKUP("list_members", walk_epochs, tl_no_params, &members_shape),
    .summary = "List everybody who is or was a member",
    .about = "`keys` has those that the members agreed on. A key that a member granted or revoked "
             "by itself is a record, of the type KEY_GRANT or KEY_REVOKE."};
const struct tl_operation tl_op_epochs = {
    TL_LOOKUP("list_epochs", walk_epochs, tl_no_params, &epochs_shape),
    .summary = "List the epochs, and what each one changed",
    .about = "The server verifies each against the one before, starting with the genesis file."};

/* ---- figures ---- */

static const struct tl_column stage_columns[] = {
    TL_COLUMN("stage", "stage", WORD), TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("cases", "cases", NUMBER), TL_COLUMN("owed_minor", "owed", MONEY), TL_COLUMN_END};
static const struct tl_column month_columns[] = {
    TL_COLUMN("month", "month", TEXT), TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("payments", "payments", NUMBER), TL_COLUMN("amount_minor", "collected", MONEY),
    TL_COLUMN_END};
static const struct tl_column count_columns[] = {
    TL_COLUMN("violations", "violations", NUMBER), TL_COLUMN("denied", "denied entries", NUMBER),
    TL_COLUMN("blocked_steps", "steps that a compliance rule blocks", NUMBER),
    TL_COLUMN("membership", "records about members and keys", NUMBER), TL_COLUMN_END};
static const struct tl_shape figures_shape = {
    "ledger.figures",
    "Cases by stage and money by month",
    {{.key = "stages", .list = true, .columns = stage_columns},
     {.key = "months", .list = true, .columns = month_columns},
     {.columns = count_columns}}};

static enum tl_status figures(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_casebook *book;
    struct tl_json *found;
    struct tl_json *part[3];
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    found = tl_db_json_rows(book->db,
                            "SELECT stage, currency, count(*) AS cases, CAST(sum(owed_minor) AS"
                            " BIGINT) AS owed_minor FROM cases GROUP BY stage, currency"
                            " ORDER BY currency",
                            NULL, 0);
    part[0] = tl_json_array();
    for (uint32_t stage = 0; stage <= TL_STAGE_UNCOLLECTIBLE; stage++) { /* in a debt's order */
        const char *name = tl_name_of(&tl_stage_names, stage);

        TL_EACH_ITEM (row, found)
            if (name != NULL && tl_json_has_str(row, "stage", name))
                tl_json_add(part[0], tl_json_keep(row));
    }
    tl_json_free(found);
    part[1] = tl_db_json_rows(book->db,
                              "SELECT month, currency, CAST(sum(payments) AS BIGINT) AS payments,"
                              " CAST(sum(amount_minor) AS BIGINT) AS amount_minor FROM recoveries"
                              " GROUP BY month, currency ORDER BY month, currency",
                              NULL, 0);
    part[2] = tl_ledger_record_counts(book);
    tl_json_set_int(
        part[2], "blocked_steps",
        tl_db_number(book->db, "SELECT count(*) FROM held WHERE state = 'waits'", NULL, 0, 0));
    return tl_emit_if_ok(tl_casebook_status(book, why), sink, &figures_shape, part, why);
}

const struct tl_operation tl_op_ledger_figures = {
    TL_LOOKUP("get_ledger_figures", figures, tl_no_params, &figures_shape),
    .summary = "Count the cases by stage, and the money collected by month",
    .about = "It counts the cases that your member may see. Reversed payments are subtracted."};

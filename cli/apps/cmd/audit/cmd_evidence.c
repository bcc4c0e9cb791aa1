/* Members that contradicted themselves: what is on record, and what waits for it. */
#include "client/names.h"
#include "client/requests.h"
#include "commands.h"
#include "private.h"
#include "show/show.h"
#include "workspace/inside.h"

#include "tl/entry.h"

static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};

/* A pair of the state has prefix, kind, epoch, view and member for its key, and one that
 * waits epoch, view and member (tl/api.h). */
#define RECORDED_KEY_BYTES 19u
#define WAITING_KEY_BYTES  18u

static struct tl_json *row_of(const struct tl_genesis *genesis, const uint8_t *at, uint32_t kind)
{
    return TL_OBJECT(
        TL_TREE("member", tl_show_member(genesis, at[16])), TL_STR("signed", tl_blame_words(kind)),
        TL_INT("epoch", (int64_t)tl_get_u64be(at)), TL_INT("view", (int64_t)tl_get_u64be(at + 8)));
}

static enum tl_status add_pair(struct tl_json *rows, const struct tl_genesis *genesis,
                               const struct tl_pair *pair)
{
    struct tl_body_evidence body;
    struct tl_json *row;

    if (pair->key.len == RECORDED_KEY_BYTES && pair->value.len == 8) {
        row = row_of(genesis, pair->key.ptr + 2, pair->key.ptr[1]);
        tl_json_set_str(row, "state", "on record");
        tl_json_set_int(row, "leaf", (int64_t)tl_get_u64be(pair->value.ptr));
        tl_json_add(rows, row);
    } else if (pair->key.len == WAITING_KEY_BYTES) {
        if (tl_record_decode(&tl_body_evidence_record, &body, pair->value) != TL_OK)
            return TL_ERR_ENCODING;
        row = row_of(genesis, pair->key.ptr + 1,
                     tl_votes_conflict(body.kind_a, &body.hash_a, body.kind_b, &body.hash_b));
        tl_json_set_str(row, "state", "waiting");
        tl_json_add(rows, row);
    } else {
        return TL_ERR_ENCODING;
    }
    return TL_OK;
}

static enum tl_status run_list(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("member", "member", MEMBER),
                                               TL_COLUMN("signed", "signed both", TEXT),
                                               TL_COLUMN("epoch", "epoch", NUMBER),
                                               TL_COLUMN("view", "view", NUMBER),
                                               TL_COLUMN("state", "state", WORD),
                                               TL_COLUMN("leaf", "record", LEAF),
                                               TL_COLUMN_END};
    const struct tl_genesis *names;
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    names = tl_names(call->ws->client);
    status =
        tl_why_wrap(why, tl_ask_evidence(call->ws->client, &list, why), "cannot get the evidence");
    if (status == TL_OK) {
        struct tl_json *rows = tl_json_array();

        while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair))
            status = add_pair(rows, names, &pair);
        if (status == TL_OK)
            tl_out_rows(&call->out, columns, tl_json_keep(rows));
        else
            (void)tl_why_set(
                why, status,
                "cannot decode the node's evidence: check that client and node versions match");
        tl_json_free(rows);
    }
    return status;
}

/* ---- one of them ---- */

static const char *message_words(uint8_t kind)
{
    return kind == 0 ? "PROPOSE" : tl_name_of(&tl_vote_kind_names, kind);
}

static struct tl_json *message(uint8_t kind, const struct tl_hash *hash, const struct tl_sig *sig)
{
    return TL_OBJECT(TL_STR("message", message_words(kind)),
                     TL_TREE("hash", tl_json_hex(tl_bytes(hash->b, TL_HASH_BYTES))),
                     TL_TREE("signature", tl_json_hex(tl_bytes(sig->b, TL_SIG_BYTES))));
}

static enum tl_status show_leaf(struct tl_call *call, const struct tl_genesis *genesis,
                                struct tl_bytes bytes)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("message", "message", TEXT), TL_COLUMN("hash", "hash", TEXT),
        TL_COLUMN("signature", "signature", TEXT), TL_COLUMN_END};
    union tl_body body;
    struct tl_entry entry;
    struct tl_leaf leaf;
    struct tl_json *rows;
    struct tl_member member;
    enum tl_status status = tl_record_decode(&tl_leaf_record, &leaf, bytes);

    if (status == TL_OK && leaf.kind == TL_LEAF_ENTRY)
        status = tl_entry_decode(&entry, &body, NULL, leaf.bytes);
    if (status != TL_OK || leaf.kind != TL_LEAF_ENTRY || entry.type != TL_ENTRY_EVIDENCE)
        return TL_ERR_NOT_FOUND;
    rows = tl_json_array();
    tl_json_add(rows, message(body.evidence.kind_a, &body.evidence.hash_a, &body.evidence.sig_a));
    tl_json_add(rows, message(body.evidence.kind_b, &body.evidence.hash_b, &body.evidence.sig_b));
    tl_out_rows(&call->out, columns, rows);
    if (tl_genesis_member(genesis, body.evidence.member, &member))
        tl_note("signed by %.*s in view %llu of epoch %llu", (int)member.id.len,
                (const char *)member.id.ptr, (unsigned long long)body.evidence.view,
                (unsigned long long)body.evidence.epoch);
    return TL_OK;
}

static enum tl_status run_show(struct tl_call *call, struct tl_why *why)
{
    struct tl_leaf_query query = {0};
    const struct tl_genesis *names;
    struct tl_leaf_item item;
    enum tl_status status = tl_opt_word_number(&call->args, 0, "record", &query.index, why);

    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    names = tl_names(call->ws->client);
    status = tl_why_wrap(why, tl_ask_leaf(call->ws->client, &query, &item, why),
                         "cannot get the record");
    if (status == TL_OK) {
        status = show_leaf(call, names, item.leaf);
        if (status != TL_OK)
            (void)tl_failed(why, status, "see: tally evidence list", "record %s is not evidence",
                            call->args.word[0]);
    }
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_evidence_list_commands[] = {
    {.name = "evidence list",
     .usage = "",
     .summary = "list members that signed conflicting messages",
     .more =
         "A node that sees two conflicting messages from one member records them automatically, "
         "once per member and view. The record has no other effect: the members decide what to "
         "do about it.",
     .options = options,
     .reads = true,
     .act = run_list},
    {.name = "evidence show",
     .usage = "RECORD",
     .summary = "show the two conflicting messages in an evidence record",
     .options = options,
     .reads = true,
     TL_TAKES(1, 1, "the record number of the evidence"),
     .hints = (const struct tl_hint[]){{"record", "see: tally evidence list"}, {NULL, NULL}},
     .act = run_show},
    TL_CMD_END};

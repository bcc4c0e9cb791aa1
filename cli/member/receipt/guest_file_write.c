/* Writes a guest's file, line by line. */
#include "guest_file.h"

#include "base/mem.h"
#include "client/checkpoint_ask.h"
#include "client/epoch_policy.h"
#include "client/names.h"
#include "client/requests.h"
#include "prove.h"
#include "result/currency_codes.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/sign.h"
#include "tl/witness.h"

#include <time.h>

#define ROUNDS 100u /* of 100 ms: members cosign soon after finality, not at once */

struct tl_guest_file {
    struct tl_workspace *ws;
    FILE *to;
    int64_t records;
    struct tl_hasher stated;
    uint64_t *size; /* of logs that are not yet shown to lead to the checkpoint */
    size_t sizes;
    size_t cap;
    struct tl_bytes note; /* the newest checkpoint; owned */
};

static void put(struct tl_guest_file *file, struct tl_json *take)
{
    tl_json_print_line(take, file->to);
    tl_json_free(take);
}

struct tl_guest_file *tl_guest_file_begin(struct tl_workspace *ws, struct tl_json *scope, FILE *to)
{
    struct tl_guest_file *file = tl_mem_new(1, sizeof *file);
    struct tl_json *head = tl_json_object();

    *file = (struct tl_guest_file){.ws = ws, .to = to};
    tl_json_set_str(head, "format", TL_GUEST_FILE_FORMAT);
    tl_json_merge(head, scope);
    tl_json_free(scope);
    tl_json_set(head, "genesis",
                tl_json_base64(tl_bytes(ws->genesis.bytes.text, ws->genesis.bytes.len)));
    tl_json_set(head, "signer", tl_json_hex(tl_bytes(ws->key.pub.b, sizeof ws->key.pub.b)));
    tl_hasher_domain(&file->stated, TL_GUEST_FILE_DOMAIN);
    tl_guest_file_hash(&file->stated, head);
    put(file, head);
    return file;
}

void tl_guest_file_row(struct tl_guest_file *file, const char *kind, const struct tl_json *row)
{
    struct tl_json *line = tl_json_object();

    tl_json_set(line, kind, tl_json_with_codes(row));
    if (strcmp(kind, "growth") != 0) /* a proof needs no signature */
        tl_guest_file_hash(&file->stated, line);
    put(file, line);
}

void tl_guest_file_since(struct tl_guest_file *file, uint64_t size)
{
    for (size_t i = file->sizes; i-- > 0;)
        if (file->size[i] == size)
            return;
    TL_APPEND(file->size, file->sizes, file->cap, size);
}

enum tl_status tl_guest_file_record(struct tl_guest_file *file, uint64_t leaf, struct tl_why *why)
{
    struct tl_log_point point;
    struct tl_json *row = NULL;
    struct tl_json *line;
    struct tl_blob blob;
    enum tl_status status =
        tl_ask_receipt(file->ws->client, &(struct tl_leaf_query){leaf}, &blob, why);

    if (status == TL_OK)
        status = tl_guest_receipt_read(blob.bytes, &file->ws->genesis, &row, &point, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status == TL_ERR_NOT_FOUND ? TL_ERR_PRUNED : status,
                           "cannot get the receipt of record %llu", (unsigned long long)leaf);
    line = TL_OBJECT(TL_TREE("record", row), TL_TREE("receipt", tl_json_base64(blob.bytes)));
    put(file, line);
    file->records++;
    tl_guest_file_since(file, point.size);
    return TL_OK;
}

/* ---- a case's chain ---- */

/* The node gives the newest first, and so does `links`. */
static enum tl_status links_read(struct tl_guest_file *file, const struct tl_case *c, uint64_t from,
                                 struct tl_json *links, struct tl_why *why)
{
    struct tl_history_query query = {.case_id = c->id, .from = c->last_leaf, .limit = 512};
    struct tl_leaf_page page = {.more = c->last_leaf != TL_LEAF_NONE};

    while (page.more && query.from >= from) {
        const enum tl_status status = tl_ask_history(file->ws->client, &query, &page, why);
        struct tl_leaf_item item;
        struct tl_hash hash;

        if (status != TL_OK)
            return status;
        while (tl_list_next(&page.leaves, &tl_leaf_item_record, &item) && item.index >= from) {
            tl_merkle_leaf(&hash, item.leaf);
            tl_json_add(links,
                        TL_OBJECT(TL_INT("leaf", (int64_t)item.index),
                                  TL_TREE("hash", tl_json_hex(tl_bytes(hash.b, sizeof hash.b)))));
        }
        query.from = page.next;
    }
    return TL_OK;
}

enum tl_status tl_guest_file_chain(struct tl_guest_file *file, const struct tl_id *id,
                                   uint64_t from, struct tl_why *why)
{
    const struct tl_genesis_file *genesis = &file->ws->genesis;
    struct tl_case_facts facts;
    struct tl_json *chain;
    struct tl_json *links;
    struct tl_blob blob;
    const char *fault = "";
    enum tl_status status = tl_ask_case_receipt(
        file->ws->client, &(struct tl_case_claim_query){*id, TL_CLAIM_STATE, 0}, &blob, why);

    if (status != TL_OK)
        return status;
    status =
        tl_case_receipt_verify(&facts, blob.bytes, &genesis->genesis, &genesis->chain_id, &fault);
    if (status != TL_OK)
        return tl_why_set(why, status, "the node's receipt of a case is not valid: %s", fault);
    chain = TL_OBJECT(TL_STR("case", TL_ID_TEXT(id)), TL_TREE("state", tl_json_base64(blob.bytes)));
    links = tl_json_array();
    status = links_read(file, &facts.c, from, links, why);
    if (status == TL_OK)
        tl_json_set(chain, "links", tl_json_keep(links));
    if (status == TL_ERR_PRUNED)
        *why = (struct tl_why){0};
    tl_guest_file_row(file, "chain", chain);
    tl_guest_file_since(file, facts.state.header.log_size);
    tl_json_free(links);
    tl_json_free(chain);
    return status == TL_ERR_PRUNED ? TL_OK : status;
}

/* ---- the checkpoint ---- */

void tl_guest_file_witnessed(struct tl_guest_file *file, const char *text)
{
    struct tl_json *row = tl_json_str(text);
    struct tl_checkpoint checkpoint;
    struct tl_note note;

    if (tl_note_parse(&note, tl_bytes_str(text)) == TL_OK &&
        tl_checkpoint_parse(&checkpoint, note.text) == TL_OK) {
        tl_guest_file_row(file, "witnessed", row);
        tl_guest_file_since(file, checkpoint.size);
    }
    tl_json_free(row);
}

/* After a restore the log can be shorter than one that the guest knows.  The file then lacks that
 * proof, and so it shows. */
static enum tl_status add_growth(struct tl_guest_file *file, uint64_t old, struct tl_why *why)
{
    struct tl_add_checkpoint growth;
    struct tl_checkpoint checkpoint;
    struct tl_note note;
    struct tl_blob blob;
    const enum tl_status status =
        tl_ask_growth(file->ws->client, &(struct tl_growth_query){old}, &blob, why);

    if (status != TL_OK)
        return status;
    if (tl_add_checkpoint_parse(&growth, blob.bytes) != TL_OK ||
        tl_note_parse(&note, growth.checkpoint) != TL_OK ||
        tl_checkpoint_parse(&checkpoint, note.text) != TL_OK)
        return tl_undecodable("CHECKPOINT", why);
    if (checkpoint.size != old) {
        struct tl_json *text = tl_json_text(blob.bytes);

        tl_guest_file_row(file, "growth", text);
        tl_json_free(text);
    }
    tl_guest_file_since(file, checkpoint.size);
    tl_proven_release(file->note);
    file->note = tl_proven_copy(growth.checkpoint);
    return TL_OK;
}

/* The node proves growth only to its newest checkpoint, which can change between two requests. */
static enum tl_status add_round(struct tl_guest_file *file, uint64_t limit, struct tl_why *why)
{
    uint64_t *old = file->size;
    const size_t count = file->sizes;
    enum tl_status status = TL_OK;

    file->size = NULL;
    file->sizes = file->cap = 0;
    for (size_t i = 0; status == TL_OK && i < count; i++)
        if (old[i] <= limit)
            status = add_growth(file, old[i], why);
    tl_mem_free(old);
    return status;
}

static struct tl_json *signature_of(struct tl_guest_file *file)
{
    struct tl_hash hash;
    struct tl_sig sig;

    tl_hasher_done(&file->stated, &hash);
    tl_sign(&sig, tl_bytes(hash.b, sizeof hash.b), &file->ws->key.sec);
    return tl_json_base64(tl_bytes(sig.b, sizeof sig.b));
}

/* TL_ERR_CERTIFICATE: no quorum has cosigned it yet. */
static enum tl_status add_checkpoint(struct tl_guest_file *file, struct tl_why *why)
{
    struct tl_epoch_policy policy = {.epoch = 0};
    struct tl_bytes epochs = TL_BYTES_NONE;
    struct tl_json *line;
    enum tl_status status = tl_epochs_ask(file->ws->client, &epochs, why);

    if (status == TL_OK)
        status = tl_epoch_policy_find(&policy, &file->ws->genesis, epochs, file->note, why);
    tl_epoch_policy_free(&policy);
    if (status != TL_OK)
        return status;
    line = TL_OBJECT(TL_BYTES("checkpoint", file->note), TL_TREE("epochs", tl_json_base64(epochs)),
                     TL_INT("records", file->records));
    tl_json_set(line, "signature", signature_of(file));
    put(file, line);
    return tl_emit_flush(file->to, why);
}

enum tl_status tl_guest_file_end(struct tl_guest_file *file, uint64_t *size, struct tl_why *why)
{
    struct tl_bytes note;
    uint64_t limit = 0;
    enum tl_status status = tl_log_size(file->ws->client, &limit, why);

    if (status == TL_OK)
        status = tl_checkpoint_ask(file->ws->client, limit, &note, why);
    tl_guest_file_since(file, limit);
    for (uint32_t round = 0; status == TL_OK && round < ROUNDS; round++) {
        status = add_round(file, round == 0 ? limit : UINT64_MAX, why);
        if (status != TL_OK || file->sizes != 1)
            continue;
        *size = file->size[0];
        status = add_checkpoint(file, why);
        if (status != TL_ERR_CERTIFICATE)
            return status;
        *why = (struct tl_why){0};
        status = TL_OK;
        (void)nanosleep(&(struct timespec){.tv_nsec = 100000000}, NULL);
    }
    return status != TL_OK
               ? status
               : tl_why_set(why, TL_ERR_NO_QUORUM, "no quorum of the members has cosigned the log");
}

void tl_guest_file_free(struct tl_guest_file *file)
{
    tl_proven_release(file->note);
    tl_mem_free(file->size);
    tl_mem_free(file);
}

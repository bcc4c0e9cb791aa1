/* The steps that every run of the demo takes: policies, an import, a receipt and an audit. */
#include "demo.h"

#include "base/mem.h"
#include "client/outcome.h"
#include "client/requests.h"
#include "policy/policy_send.h"
#include "replay/export_write.h"
#include "replay/stopped.h"
#include "show/entry_text.h"
#include "workspace/inside.h"

#include "tl/receipt.h"

#include <stdarg.h>

void tl_demo_say(const struct tl_demo_play *play, const char *format, ...)
{
    va_list words;

    if (play->out->format == TL_OUT_JSON)
        return;
    va_start(words, format);
    (void)vprintf(format, words);
    va_end(words);
    (void)fflush(stdout);
}

enum tl_status tl_demo_path(struct tl_demo_play *play, const char *name, char out[TL_PATH_MAX])
{
    return tl_path_join(out, TL_PATH_MAX, play->dir, name)
               ? TL_OK
               : tl_why_set(&play->why, TL_ERR_LIMIT, "path \"%s\" is too long", play->dir);
}

enum tl_status tl_demo_submit(struct tl_demo_play *play, uint32_t node, struct tl_entry_text *text)
{
    struct tl_workspace *ws;
    uint8_t memory[512];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);
    struct tl_submitted_counts done;
    enum tl_status status = tl_node_connect(&ws, play->demo.node[node].dir, &play->why);

    if (status == TL_OK)
        status = tl_entry_text_write(text, &bytes, &play->why);
    if (status == TL_OK)
        status = tl_submit_one(ws->client, tl_buf_bytes(&bytes), &done, &play->why);
    if (status == TL_OK)
        status = tl_outcome_denied(ws->client, &done, &play->why);
    tl_workspace_free(ws);
    return status;
}

enum tl_status tl_demo_rules_agree(struct tl_demo_play *play)
{
    struct tl_entry_text *standing = tl_mem_new(1, sizeof *standing);
    struct tl_submitted_counts done;
    enum tl_status status = tl_entry_text_init(standing, "PLACEMENT_STANDING", &play->why);

    standing->entry.value_date = play->demo.genesis.genesis.first_date + 1;
    standing->body.standing.accepts = true;
    standing->body.standing.from_on = standing->entry.value_date;
    for (size_t i = 0; play->policy[i] != NULL && status == TL_OK; i++)
        status = tl_policy_publish(play->ws->client, play->policy[i], &done, &play->why);
    if (status == TL_OK)
        status = tl_demo_submit(play, TL_DEMO_AGENCY_A, standing);
    if (status == TL_OK)
        status = tl_demo_submit(play, TL_DEMO_AGENCY_B, standing);
    tl_mem_free(standing);
    return status;
}

enum tl_status tl_demo_import(struct tl_demo_play *play, struct tl_batch *batch, int32_t last)
{
    const struct tl_import_plan plan = {.client = play->ws->client,
                                        .last_close = last,
                                        .batch = 1024,
                                        .close_days = play->mapping.close_days,
                                        .has_until = play->mapping.has_until,
                                        .until = play->mapping.until};
    struct tl_import_result result;
    const enum tl_status status = tl_import_run(&result, batch, &plan, &play->why);

    play->sent += result.sent;
    play->days += result.days;
    play->faults += result.faults.count;
    play->import_ms += result.time_ms;
    tl_faults_free(&result.faults);
    return status;
}

enum tl_status tl_demo_compare(struct tl_demo_play *play)
{
    tl_json_free(play->checkpoints);
    return tl_demo_agree(&play->demo, &play->checkpoints, &play->why);
}

enum tl_status tl_demo_receipt(struct tl_demo_play *play, uint64_t *record, size_t *bytes)
{
    const int64_t leaf = play->report.receipt_leaf;
    const struct tl_genesis_file *genesis = &play->demo.genesis;
    struct tl_leaf_query query = {leaf < 0 ? 0u : (uint64_t)leaf};
    struct tl_blob blob;
    struct tl_receipt_facts facts;
    const char *rule = "";
    char path[TL_PATH_MAX];
    enum tl_status status = tl_demo_path(play, "decision.receipt", path);

    if (status == TL_OK)
        status = tl_ask_receipt(play->ws->client, &query, &blob, &play->why);
    if (status != TL_OK)
        return status;
    status = tl_receipt_verify(&facts, blob.bytes, &genesis->genesis, &genesis->chain_id, &rule);
    if (status != TL_OK)
        return tl_why_set(&play->why, status, "the receipt is not valid: %s", rule);
    *record = facts.index;
    *bytes = blob.bytes.len;
    return tl_file_write(path, blob.bytes, TL_FILE_SECRET, &play->why);
}

enum tl_status tl_demo_audit(struct tl_demo_play *play)
{
    char path[TL_PATH_MAX];
    char root[2u * TL_HASH_BYTES + 1u];
    const struct tl_audit_plan plan = {
        .path = path, .genesis = play->demo.genesis_path, .memory = (size_t)2 << 30};
    const struct tl_file_bytes *genesis = &play->demo.genesis.bytes;
    const int code = tl_demo_stop(&play->demo, TL_DEMO_BUREAU);
    struct tl_stopped stopped;
    enum tl_status status = tl_demo_path(play, TL_DEMO_EXPORT, path);

    if (code != 0)
        return tl_why_set(&play->why, TL_ERR_IO,
                          "the bureau's node did not shut down cleanly (exit status %d)", code);
    if (status == TL_OK)
        status = tl_stopped_open(&stopped, play->demo.node[TL_DEMO_BUREAU].dir, TL_STORE_READ_ONLY,
                                 &play->why);
    if (status != TL_OK)
        return status;
    status = tl_export_file_write(stopped.replica.chain, tl_bytes(genesis->text, genesis->len),
                                  path, &play->why);
    tl_stopped_close(&stopped);
    if (status == TL_OK)
        status = tl_audit_path(&play->audited, &plan, &play->why);
    tl_audit_outcome_free(&play->audited);
    if (status != TL_OK)
        return status;
    tl_hex(root, tl_bytes(play->audited.report.tip.log_root.b, TL_HASH_BYTES));
    return tl_json_has_str(tl_json_at(play->checkpoints, 0), "log_root", root)
               ? TL_OK
               : tl_why_set(&play->why, TL_ERR_DIVERGED,
                            "the export does not have the log that the nodes agreed on");
}

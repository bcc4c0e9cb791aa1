/* Policies that the members adopt together: proposing, approving, what is open. */
#include "base/mem.h"
#include "client/requests.h"
#include "client/submit_today.h"
#include "policy_send.h"
#include "private.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/hash.h"

static const struct tl_opt propose_options[] = {
    {"from-height", "H", "apply it from this block on (default: the next)"}, TL_OPT_TO, TL_OPT_END};
static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("policy", "policy", TEXT),
                                           TL_COLUMN("version", "version", NUMBER),
                                           TL_COLUMN("from", "from height", NUMBER),
                                           TL_COLUMN("approvals", "approvals", NUMBER),
                                           TL_COLUMN("change", "change", TEXT, .rank = 1),
                                           TL_COLUMN_END};

/* ---- what is proposed, as a row ---- */

static struct tl_json *change_row(const struct tl_body_policy_propose *body,
                                  const struct tl_policy *policy, const struct tl_hash *change)
{
    return TL_OBJECT(TL_STR("policy", policy->name), TL_INT("version", policy->version),
                     TL_INT("from", (int64_t)body->from_height),
                     TL_TREE("change", tl_json_hex(tl_bytes(change->b, TL_HASH_BYTES))));
}

/* Plans of epochs are motions too; they are none of ours. */
static enum tl_status add_motion(struct tl_json *rows, struct tl_policy *policy,
                                 const struct tl_pair *pair)
{
    struct tl_motion motion;
    struct tl_body_policy_propose body;
    struct tl_json *row;

    if (tl_record_decode(&tl_motion_record, &motion, pair->value) != TL_OK) {
        (void)tl_fail(TL_ERR_ENCODING, NULL,
                      "cannot decode a proposed change: check that client and node versions match");
        return TL_ERR_ENCODING;
    }
    if (tl_record_decode(&tl_body_policy_propose_record, &body, motion.plan) != TL_OK ||
        tl_policy_decode(policy, body.policy) != TL_OK)
        return TL_OK;
    row = change_row(&body, policy, &motion.hash);
    tl_json_set_int(row, "approvals", tl_popcount32(motion.approvals));
    tl_json_add(rows, row);
    return TL_OK;
}

/* ---- commands ---- */

static enum tl_status propose(struct tl_call *call, struct tl_body_policy_propose *body,
                              struct tl_policy *policy, struct tl_buf bytes, struct tl_why *why)
{
    struct tl_hash change;
    struct tl_json *row;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = tl_policy_encode_for(call->ws->client, policy, &bytes, why);
    body->policy = tl_buf_bytes(&bytes);
    if (status == TL_OK)
        status = tl_submit_today(call->ws->client, TL_ENTRY_POLICY_PROPOSE, NULL, body, why);
    if (status != TL_OK)
        return tl_failed(why, status, "see: tally policy changes", "cannot propose policy '%s': %s",
                         call->args.word[0], why->text);
    tl_policy_warn_of_faults(call);
    tl_policy_change_hash(&change, body);
    row = change_row(body, policy, &change);
    tl_json_set_int(row, "approvals", 1);
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

static enum tl_status run_propose(struct tl_call *call, struct tl_why *why)
{
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    uint8_t *memory = tl_mem_new(TL_POLICY_BYTES_MAX, 1);
    struct tl_buf bytes = tl_buf(memory, TL_POLICY_BYTES_MAX);
    struct tl_body_policy_propose body = {TL_BYTES_NONE, 0};
    int64_t from = 0;
    enum tl_status status =
        tl_opt_between(&call->args, "from-height", (struct tl_bounds){0, INT64_MAX}, 0, &from);

    if (status == TL_OK) {
        status = tl_policy_file_encode(call->args.word[0], policy, &bytes, why);
        if (status != TL_OK)
            (void)tl_failed(why, status, "see docs/reference/policy.md",
                            "cannot use the policy: %s", why->text);
    }
    body.from_height = (uint64_t)from;
    if (status == TL_OK)
        status = propose(call, &body, policy, tl_buf(memory, TL_POLICY_BYTES_MAX), why);
    tl_mem_free(memory);
    tl_mem_free(policy);
    return status;
}

static enum tl_status run_approve(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_approval approval = {TL_ENTRY_POLICY_APPROVE, "the policy",
                                                "see: tally policy changes"};

    return tl_approve(call, &approval, why);
}

static enum tl_status run_changes(struct tl_call *call, struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_json *rows = tl_json_array();
    struct tl_pair pair;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK) {
        status = tl_why_wrap(why, tl_ask_motions(call->ws->client, &list, why),
                             "cannot get the proposed changes");
        while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair))
            status = add_motion(rows, policy, &pair);
        if (status == TL_OK)
            tl_out_rows(&call->out, columns, tl_json_keep(rows));
    }
    tl_json_free(rows);
    tl_mem_free(policy);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_policy_propose_commands[] = {
    {.name = "policy propose",
     .usage = "FILE [--from-height H]",
     .summary = "propose a policy for the members to adopt together",
     .more = "The policy applies to new cases under its name once a quorum of the members approves "
             "the change's hash, from height H on. Proposing counts as your approval. After a "
             "policy name has been adopted this way, no single member can publish under it.",
     .options = propose_options,
     TL_TAKES(1, 1, "the policy's file"),
     .act = run_propose},
    {.name = "policy approve",
     .usage = "CHANGE",
     .summary = "approve a proposed policy",
     .more = "To see first what it would do with a debt, run: tally policy try CHANGE",
     .options = options,
     TL_TAKES(1, 1, "the change's hash"),
     .act = run_approve},
    {.name = "policy changes",
     .usage = "",
     .summary = "list the proposed policies",
     .options = options,
     .reads = true,
     .act = run_changes},
    TL_CMD_END};

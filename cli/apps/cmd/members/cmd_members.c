/* Changes of members, keys and limits: proposing, approving, and the chain of
 * epochs that an outsider verifies with the genesis file alone. */
#include "actions/parting.h"
#include "backup_keys.h"
#include "base/mem.h"
#include "call/grid.h"
#include "client/member_words.h"
#include "client/names.h"
#include "client/requests.h"
#include "client/rules_needed.h"
#include "client/submit_today.h"
#include "commands.h"
#include "genesis_make.h"
#include "plan_make.h"
#include "programs.h"
#include "rules_notes.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/contract.h"
#include "tl/days.h"
#include "tl/epoch.h"
#include "tl/note.h"

#define CHAIN_BYTES_MAX (16u << 20)

static const struct tl_opt propose_options[] = {
    TL_PLAN_OPTIONS,
    {"out", "FILE", "also save the plan; a new member's node uses it to find the others"},
    {"withdraw", NULL, "propose no change, in the place of an agreed plan that waits"},
    {"dry-run", NULL, "show the plan without proposing it"},
    {"force", NULL,
     "raise the rules version even if some members do not support it or do not answer"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt approve_options[] = {
    {"force", NULL,
     "raise the rules version even if some members do not support it or do not answer"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt history_options[] = {
    {"out", "FILE", "save the epoch file, which an outsider needs along with the genesis file"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt verify_options[] = {
    {"checkpoint", "FILE",
     "also check that a quorum of the latest epoch's members signed this checkpoint"},
    TL_OPT_END};

/* ---- asking a node ---- */

/* What a node says of its epochs is believed only as far as it is proven. */
static enum tl_status present_epoch(struct tl_workspace *ws, struct tl_epoch *epoch,
                                    struct tl_buf *memory, struct tl_json *rows, struct tl_why *why)
{
    struct tl_bytes chain;
    enum tl_status status = tl_epochs_ask(ws->client, &chain, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot get the epochs");
    memory->len = 0;
    tl_buf_put(memory, chain.ptr, chain.len);
    status = memory->full ? tl_why_set(why, TL_ERR_LIMIT,
                                       "the membership history is too long for an epoch file")
                          : tl_epoch_rows(epoch, tl_buf_bytes(memory), &ws->genesis, rows, why);
    return tl_why_wrap(why, status, "cannot verify the epochs");
}

static enum tl_status send(struct tl_workspace *ws, enum tl_type type, const void *body,
                           struct tl_why *why)
{
    enum tl_status status = tl_submit_today(ws->client, type, NULL, body, why);

    if (status != TL_OK)
        return tl_failed(why, status, "see: tally members changes", "cannot %s the change: %s",
                         type == TL_ENTRY_CHANGE_PROPOSE ? "propose" : "approve", why->text);
    return TL_OK;
}

/* Checks the rules of the next epoch.  A member that does not know them cannot execute its blocks,
 * so its node would stop there. */
static enum tl_status rules_check(struct tl_call *call, struct tl_client *client,
                                  const struct tl_epoch *now, const struct tl_epoch *next,
                                  struct tl_why *why)
{
    struct tl_programs programs;
    char lack[1024];
    enum tl_status status;

    /* Under rules that are too old, a new member could change any debt and any policy. */
    if (next->genesis.members.count > now->genesis.members.count &&
        tl_rules_raised(next->genesis.rules, TL_RULES_OFFICE))
        return tl_rules_need(client, TL_RULES_OFFICE, why);
    if (tl_opt_given(&call->args, "force") ||
        !tl_rules_raised(now->genesis.rules, next->genesis.rules))
        return TL_OK;
    status = tl_programs_ask(client, &programs, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot find out which rules the members support");
    if (!tl_programs_lack(&programs, next, lack, sizeof lack))
        return TL_OK;
    return tl_failed(why, TL_ERR_REFUSED,
                     "have them upgrade and start their nodes (see: tally members); --force raises "
                     "the rules anyway, and their nodes stop when the change takes effect",
                     "cannot raise the rules to %u yet: %s", (unsigned)next->genesis.rules, lack);
}

static uint32_t voters(const struct tl_epoch *epoch)
{
    return epoch->genesis.members.count - tl_popcount32(tl_epoch_silent(epoch));
}

/* What the operator must know before the change is in force. */
static void warn_of_change(const struct tl_epoch *now, const struct tl_epoch *next)
{
    char failures[TL_GENESIS_FAILURES_TEXT];

    tl_genesis_failures(voters(next), next->genesis.quorum, failures, sizeof failures);
    tl_note("after this change %s", failures);
    if (next->genesis.quorum > voters(now))
        tl_warning("%u of %u members must run from then on, and the ledger waits until they do: "
                   "start the new members' nodes at once",
                   (unsigned)next->genesis.quorum, (unsigned)voters(next));
    if (voters(now) == 1 && voters(next) > 1)
        tl_warning("have every member make a new backup once the change takes effect, and never "
                   "restore an earlier one with --alone: that would start a second history");
}

/* Only a plan that admits somebody shows the debts to new eyes. */
static void tell_what_members_see(const struct tl_epoch *now, const struct tl_epoch *next)
{
    if (next->genesis.members.count > now->genesis.members.count)
        tl_warning(TL_MEMBERS_SEE "; a new member also gets the whole past");
    else
        tl_note(TL_MEMBERS_SEE);
}

/* UTC is taken as chosen once the members have lived with it, until another one joins. */
static void warn_of_day_end(struct tl_workspace *ws, const struct tl_epoch *now,
                            const struct tl_epoch *next, bool given)
{
    const bool settled =
        tl_days_must_be_over(now) && next->genesis.members.count == now->genesis.members.count;

    tl_day_end_warn(next, tl_own_standard_offset(ws), given || settled, "tally members propose");
}

/* Takes the sentences. */
static void tell_changes(struct tl_json *sentences)
{
    TL_EACH_ITEM (sentence, sentences)
        tl_note("%s", tl_json_chars(sentence));
    tl_json_free(sentences);
}

static void tell_placements(struct tl_workspace *ws, const struct tl_epoch *next, uint32_t place)
{
    struct tl_json *name = tl_members_words(&next->genesis, 1u << place);
    struct tl_json *numbers = tl_json_array();
    struct tl_why why = {0};

    if (tl_placements_with(ws, place, numbers, &why) != TL_OK)
        tl_warning("cannot list your placements with %s: %s", tl_json_chars(name), why.text);
    else if (tl_json_count(numbers) > 0)
        tl_warning("once %s is removed, your routine recalls or returns these %zu debts; a "
                   "commission tail runs as its terms say",
                   tl_json_chars(name), tl_json_count(numbers));
    tell_changes(numbers);
    tl_json_free(name);
}

/* What whoever proposes or approves must know. */
static void review(struct tl_workspace *ws, const struct tl_epoch *now, const struct tl_epoch *next)
{
    struct tl_member before;
    struct tl_member after;

    tell_changes(tl_plan_words(now, next));
    for (uint32_t place = 0; place < now->genesis.members.count; place++)
        if (((next->removed & ~now->removed) >> place & 1u) != 0)
            tell_placements(ws, next, place);
    if (tl_genesis_find(&now->genesis, tl_bytes_str(ws->key.member), &before) >= 0 &&
        tl_genesis_find(&next->genesis, before.id, &after) >= 0 &&
        !tl_member_has_same_keys(&before, &after))
        tl_warning(TL_NEW_KEYS_NEED_BACKUP);
    tell_what_members_see(now, next);
    if (tl_rules_raised(now->genesis.rules, next->genesis.rules))
        tl_warning("rules cannot be lowered again, and releases without rules %u can no longer run "
                   "this ledger; make a backup, and read docs/operate/upgrade.md first",
                   (unsigned)next->genesis.rules);
}

/* The contract refuses this only since rules 17, and before them such a plan cannot be undone. */
static enum tl_status height_check(struct tl_workspace *ws, const struct tl_epoch *next,
                                   struct tl_why *why)
{
    struct tl_node_status node = {.height = 0};
    const enum tl_status status =
        next->from_height > TL_EPOCH_AHEAD_MAX ? tl_ask_status(ws->client, &node, why) : TL_OK;

    if (status != TL_OK || next->from_height <= node.height + TL_EPOCH_AHEAD_MAX)
        return status;
    return tl_failed(why, TL_ERR_USAGE, "--from-height takes a block's number, not a date",
                     "the plan waits for block %" PRIu64 ", but the ledger is at block %" PRIu64,
                     next->from_height, node.height);
}

/* ---- commands ---- */

static enum tl_status propose(struct tl_call *call, struct tl_workspace *ws,
                              const struct tl_epoch *now, struct tl_buf *plan, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_body_propose body = {tl_buf_bytes(plan)};
    bool dry = tl_opt_given(&call->args, "dry-run");
    struct tl_epoch next = {.number = 0};
    struct tl_json *row;
    const char *rule;
    enum tl_status status = tl_epoch_decode(&next, body.plan, &rule);

    if (status == TL_OK)
        status = height_check(ws, &next, why);
    if (status == TL_OK && dry)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK && !dry)
        status = rules_check(call, ws->client, now, &next, why);
    if (status == TL_OK && path != NULL &&
        (status = tl_file_write(path, body.plan, TL_FILE_PUBLIC, why)) != TL_OK)
        (void)tl_why_wrap(why, status, "cannot write plan '%s'", path);
    if (status == TL_OK && !dry)
        status = send(ws, TL_ENTRY_CHANGE_PROPOSE, &body, why);
    if (status != TL_OK)
        return status;
    if (dry)
        tl_note("dry run: nothing was proposed");
    tl_rules_note(next.genesis.rules);
    row = tl_epoch_row(&next, next.from_height);
    tl_json_set(row, "changes", tl_plan_words(now, &next));
    tl_out_one(&call->out, tl_epoch_columns, row);
    review(ws, now, &next);
    warn_of_change(now, &next);
    warn_of_day_end(ws, now, &next, tl_opt_given(&call->args, "utc-offset"));
    return TL_OK;
}

static enum tl_status withdrawal_make(struct tl_buf *plan, const struct tl_epoch *now,
                                      const struct tl_args *args, struct tl_why *why)
{
    static const struct tl_opt changes[] = {TL_PLAN_OPTIONS};

    for (size_t i = 0; i < TL_COUNT(changes); i++)
        if (tl_opt_given(args, changes[i].name))
            return tl_why_set(why, TL_ERR_USAGE,
                              "--withdraw changes nothing; to replace the plan, leave it out");
    return tl_plan_raise(plan, now, now->genesis.rules, why);
}

static enum tl_status run_propose(struct tl_call *call, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(CHAIN_BYTES_MAX + TL_EPOCH_PLAN_MAX, 1);
    struct tl_buf chain = tl_buf(memory, CHAIN_BYTES_MAX);
    struct tl_buf plan = tl_buf(memory + CHAIN_BYTES_MAX, TL_EPOCH_PLAN_MAX);
    struct tl_epoch now = {.number = 0};
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK) {
        const int32_t own_offset_min = tl_own_standard_offset(call->ws);

        status = present_epoch(call->ws, &now, &chain, NULL, why);
        if (status == TL_OK)
            status = tl_opt_given(&call->args, "withdraw")
                         ? withdrawal_make(&plan, &now, &call->args, why)
                         : tl_plan_make(&plan, &now, &call->args, own_offset_min, why);
        if (status == TL_OK)
            status = propose(call, call->ws, &now, &plan, why);
    }
    tl_mem_free(memory);
    return status;
}

/* The node lists proposed policies and state rule tables together with membership changes. */
static bool is_about_policies(struct tl_bytes plan)
{
    union tl_body body;

    return tl_record_decode(&tl_body_policy_propose_record, &body, plan) == TL_OK ||
           tl_record_decode(&tl_body_law_propose_record, &body, plan) == TL_OK;
}

static enum tl_status unreadable_change(struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_ENCODING,
                      "cannot decode a proposed change: check that client and node versions match");
}

/* Finds the plan among the open changes; what it decodes to borrows `room`. */
static enum tl_status find_plan(struct tl_workspace *ws, const struct tl_hash *plan,
                                struct tl_buf *room, struct tl_epoch *next, struct tl_why *why)
{
    struct tl_pair_list list;
    struct tl_motion motion;
    struct tl_pair pair;
    const char *rule;
    enum tl_status status =
        tl_why_wrap(why, tl_ask_motions(ws->client, &list, why), "cannot get the proposed changes");

    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        if (tl_record_decode(&tl_motion_record, &motion, pair.value) != TL_OK)
            return unreadable_change(why);
        if (!tl_hash_eq(&motion.hash, plan))
            continue;
        tl_buf_put(room, motion.plan.ptr, motion.plan.len);
        if (tl_epoch_decode(next, tl_buf_bytes(room), &rule) == TL_OK)
            return TL_OK;
        return is_about_policies(motion.plan)
                   ? tl_why_set(why, TL_ERR_ENCODING,
                                "this is not a membership change; use tally policy approve or "
                                "tally law approve")
                   : unreadable_change(why);
    }
    return status == TL_OK ? TL_ERR_NOT_FOUND : status;
}

/* Whoever approves rules his own program does not know stops his own node. */
static enum tl_status rules_known(struct tl_call *call, struct tl_workspace *ws,
                                  const struct tl_hash *plan, struct tl_why *why)
{
    uint8_t *memory = tl_mem_new(CHAIN_BYTES_MAX + TL_EPOCH_PLAN_MAX, 1);
    struct tl_buf chain = tl_buf(memory, CHAIN_BYTES_MAX);
    struct tl_buf room = tl_buf(memory + CHAIN_BYTES_MAX, TL_EPOCH_PLAN_MAX);
    struct tl_epoch now = {.number = 0};
    struct tl_epoch next = {.number = 0};
    enum tl_status status = find_plan(ws, plan, &room, &next, why);

    /* A change that is not open is left to the contract, with or without --force. */
    (void)tl_opt_given(&call->args, "force");
    if (status == TL_OK && !tl_rules_known(next.genesis.rules)) {
        (void)tl_failed(why, TL_ERR_REFUSED, "upgrade Tallystick first",
                        "cannot approve the change: this program supports rules %u to %u, not %u",
                        TL_RULES_OLDEST, TL_RULES_NEWEST, (unsigned)next.genesis.rules);
        status = TL_ERR_REFUSED;
    }
    if (status == TL_OK)
        status = present_epoch(ws, &now, &chain, NULL, why);
    if (status == TL_OK)
        status = rules_check(call, ws->client, &now, &next, why);
    if (status == TL_OK)
        status = height_check(ws, &next, why);
    if (status == TL_OK)
        review(ws, &now, &next);
    tl_mem_free(memory);
    /* The contract says what is wrong with a change that is not open. */
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static enum tl_status run_approve(struct tl_call *call, struct tl_why *why)
{
    struct tl_body_approve body;
    enum tl_status status;

    if (!tl_unhex(body.plan.b, sizeof body.plan.b, call->args.word[0]))
        return tl_failed(why, TL_ERR_USAGE, "see: tally members changes",
                         "'%s' is not a valid plan hash: expected 64 hex digits",
                         call->args.word[0]);
    status = tl_workspace_connect(call->ws, why);
    if (status == TL_OK) {
        status = rules_known(call, call->ws, &body.plan, why);
        if (status == TL_OK)
            status = send(call->ws, TL_ENTRY_CHANGE_APPROVE, &body, why);
    }
    return status;
}

static enum tl_status add_motion(struct tl_json *rows, const struct tl_epoch *now,
                                 const struct tl_pair *pair, struct tl_why *why)
{
    struct tl_motion motion;
    struct tl_epoch epoch;
    struct tl_json *row;
    const char *rule;

    if (tl_record_decode(&tl_motion_record, &motion, pair->value) != TL_OK)
        return unreadable_change(why);
    if (tl_epoch_decode(&epoch, motion.plan, &rule) != TL_OK) {
        if (!is_about_policies(motion.plan))
            tl_warning(
                "a proposed change is not listed, because this version of tally cannot decode it");
        return TL_OK;
    }
    row = tl_epoch_row(&epoch, epoch.from_height);
    TL_SET(row, TL_INT("approvals", tl_popcount32(motion.approvals)),
           TL_BOOL("agreed", tl_popcount32(motion.approvals) >= now->genesis.quorum),
           TL_TREE("approved_by", tl_members_words(&now->genesis, motion.approvals)),
           TL_TREE("changes", tl_plan_words(now, &epoch)));
    tl_json_add(rows, row);
    return TL_OK;
}

/* A table would cut the hash and the sentences. */
static void changes_print(const struct tl_json *rows)
{
    TL_EACH_ITEM (row, rows) {
        (void)printf("\nplan %s\n  %s by %s\n", tl_json_get_str(row, "plan"),
                     tl_json_get_bool(row, "agreed") ? "agreed, and waiting; approved" : "approved",
                     tl_json_get_str(row, "approved_by"));
        TL_EACH_ITEM (sentence, tl_json_get(row, "changes"))
            tl_grid_pair("  -", 3, tl_json_chars(sentence));
    }
}

static enum tl_status run_changes(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("epoch", "epoch", NUMBER),
        TL_COLUMN("from", "from height", NUMBER),
        TL_COLUMN("approvals", "approvals", NUMBER, .rank = 2),
        TL_COLUMN("voters", "voters", NUMBER, .in = TL_IN_JSON),
        TL_COLUMN("quorum", "quorum", NUMBER),
        TL_COLUMN("rules", "rules", NUMBER),
        TL_COLUMN("members", "members", TEXT),
        TL_COLUMN("plan", "plan", TEXT, .rank = 1),
        TL_COLUMN("agreed", "agreed", FLAG, .in = TL_IN_JSON),
        TL_COLUMN("approved_by", "approved by", TEXT, .in = TL_IN_JSON),
        TL_COLUMN("changes", "changes", TREE, .in = TL_IN_JSON),
        TL_COLUMN_END};
    struct tl_pair_list list;
    struct tl_pair pair;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK)
        status = tl_names_renew(call->ws->client, why);
    if (status != TL_OK)
        return status;
    status = tl_why_wrap(why, tl_ask_motions(call->ws->client, &list, why),
                         "cannot get the proposed changes");
    if (status == TL_OK) {
        struct tl_json *rows = tl_json_array();

        while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair))
            status = add_motion(rows, tl_names_epoch(call->ws->client), &pair, why);
        if (status == TL_OK)
            tl_out_rows(&call->out, columns, tl_json_keep(rows));
        if (status == TL_OK && call->out.format == TL_OUT_TABLE)
            changes_print(rows);
        tl_json_free(rows);
    }
    return status;
}

static enum tl_status run_history(struct tl_call *call, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    uint8_t *memory = tl_mem_new(CHAIN_BYTES_MAX, 1);
    struct tl_buf chain = tl_buf(memory, CHAIN_BYTES_MAX);
    struct tl_json *rows = tl_json_array();
    struct tl_epoch epoch;
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status == TL_OK) {
        status = present_epoch(call->ws, &epoch, &chain, rows, why);
        if (status == TL_OK && path != NULL &&
            (status = tl_file_write(path, tl_buf_bytes(&chain), TL_FILE_PUBLIC, why)) != TL_OK)
            (void)tl_why_wrap(why, status, "cannot write epoch file '%s'", path);
        if (status == TL_OK)
            tl_out_rows(&call->out, tl_epoch_columns, tl_json_keep(rows));
    }
    tl_json_free(rows);
    tl_mem_free(memory);
    return status;
}

/* ---- offline ---- */

/* What a member put under a note: as the log, and as a cosigner under its own name.
 * TL_ERR_NOT_FOUND: it did not sign as the log; TL_ERR_SIGNATURE: a line of its does not verify. */
static enum tl_status signed_by(const struct tl_note *note, const struct tl_genesis *genesis,
                                const struct tl_member *member)
{
    uint8_t text[TL_NOTE_NAME_MAX];
    struct tl_buf name = tl_buf(text, sizeof text);
    struct tl_note_key log;
    struct tl_note_key cosign;
    uint64_t time_s;
    enum tl_status status = tl_note_key_set(&log, genesis->name, TL_NOTE_ED25519, &member->log_key);

    tl_buf_put(&name, genesis->name.ptr, genesis->name.len);
    tl_buf_put(&name, "/", 1);
    tl_buf_put(&name, member->id.ptr, member->id.len);
    if (status == TL_OK)
        status =
            tl_note_key_set(&cosign, tl_buf_bytes(&name), TL_NOTE_COSIGNATURE, &member->cosign_key);
    if (status == TL_OK && tl_note_verify(note, &cosign, &time_s) == TL_ERR_SIGNATURE)
        status = TL_ERR_SIGNATURE;
    return status == TL_OK ? tl_note_verify(note, &log, &time_s) : status;
}

/* How many members that vote signed the note as the log; no line of a member may fail. */
static enum tl_status count_signers(uint32_t *signers, const struct tl_note *note,
                                    const struct tl_epoch *epoch, struct tl_why *why)
{
    struct tl_member member;

    *signers = 0;
    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++) {
        enum tl_status status = signed_by(note, &epoch->genesis, &member);

        if (status == TL_ERR_SIGNATURE)
            return tl_why_set(why, status, "the signature of '%.*s' does not verify",
                              (int)member.id.len, (const char *)member.id.ptr);
        *signers += status == TL_OK && (tl_epoch_silent(epoch) >> i & 1u) == 0;
    }
    return TL_OK;
}

static enum tl_status check_note(const char *path, const struct tl_epoch *epoch, struct tl_why *why)
{
    struct tl_file_bytes file = {0};
    struct tl_note note = {.text = TL_BYTES_NONE};
    uint32_t signers = 0;
    enum tl_status status = tl_file_read(path, 1u << 20, &file, why);

    if (status == TL_OK)
        status = tl_note_parse(&note, tl_bytes(file.text, file.len));
    if (status == TL_OK)
        status = count_signers(&signers, &note, epoch, why);
    if (status == TL_OK && signers < epoch->genesis.quorum)
        status = tl_why_set(why, TL_ERR_SIGNATURE,
                            "%u members of epoch %llu signed it, but %u are needed", signers,
                            (unsigned long long)epoch->number, epoch->genesis.quorum);
    if (status != TL_OK)
        (void)tl_why_wrap(why, status, "checkpoint '%s' is not valid", path);
    else
        tl_note("checkpoint '%s' is signed by %u members of epoch %llu", path, signers,
                (unsigned long long)epoch->number);
    tl_file_bytes_free(&file);
    return status;
}

static enum tl_status run_verify(struct tl_call *call, struct tl_why *why)
{
    const char *note = tl_opt_value(&call->args, "checkpoint");
    const struct tl_genesis_file *genesis;
    struct tl_file_bytes file = {0};
    struct tl_json *rows = tl_json_array();
    struct tl_epoch epoch = {.number = 0};
    enum tl_status status = tl_workspace_genesis(call->ws, &genesis, why);

    if (status == TL_OK) {
        status = tl_file_read(call->args.word[0], CHAIN_BYTES_MAX, &file, why);
        if (status == TL_OK)
            status = tl_epoch_rows(&epoch, tl_bytes(file.text, file.len), genesis, rows, why);
        if (status != TL_OK)
            (void)tl_why_wrap(why, status, "epoch file '%s' is not valid", call->args.word[0]);
        if (status == TL_OK && note != NULL)
            status = check_note(note, &epoch, why);
        if (status == TL_OK)
            tl_out_rows(&call->out, tl_epoch_columns, tl_json_keep(rows));
        tl_file_bytes_free(&file);
    }
    tl_json_free(rows);
    return status;
}

/* ---- the commands ---- */

/* tally staff seats runs the first of these. */
const struct tl_cmd tl_members_propose_commands[] = {
    {.name = "members propose",
     .usage = "[--add MEMBER] [--replace MEMBER] [--remove ID] [options]",
     .summary = "propose a change of members, keys, limits or rules",
     .more = "The options together make one change: the plan for the next epoch. It takes effect "
             "once a quorum of the members has approved its hash. Proposing counts as your "
             "approval. A later plan that a quorum approves replaces one that waits for its "
             "height. A new member starts its node with the plan as \"peers\" in tallyd.conf. "
             "Every member with a node can read the amounts, dates, rates and stages of all debts.",
     .example = "tally members propose --add newcomer/member.txt --out plan.tally",
     .options = propose_options,
     .act = run_propose},
    {.name = "members approve",
     .usage = "PLAN",
     .summary = "approve a proposed change",
     .options = approve_options,
     TL_TAKES(1, 1, "the plan's hash"),
     .act = run_approve},
    TL_CMD_END};

const struct tl_cmd tl_members_changes_commands[] = {
    {.name = "members changes",
     .usage = "",
     .summary = "list the proposed plans, with all that each one changes",
     .options = TL_OPTIONS(TL_OPT_TO),
     .reads = true,
     .act = run_changes},
    {.name = "members history",
     .usage = "[--out FILE]",
     .summary = "list the epochs, each verified against the one before",
     .options = history_options,
     .reads = true,
     .act = run_history},
    {.name = "members verify",
     .usage = "FILE [--checkpoint NOTE]",
     .summary = "verify an epoch file and a checkpoint offline",
     .example = "tally members verify epochs.tally --genesis genesis.tally",
     .options = verify_options,
     TL_TAKES(1, 1, "the epoch file"),
     .act = run_verify},
    TL_CMD_END};

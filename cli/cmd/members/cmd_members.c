/* Changes of members, keys and limits: proposing, approving, and the chain of
 * epochs that an outsider verifies with the genesis file alone. */
#include "base/mem.h"
#include "call/connect.h"
#include "client/names.h"
#include "client/submit_today.h"
#include "commands.h"
#include "genesis_make.h"
#include "plan_make.h"
#include "programs.h"

#include "tl/case.h"
#include "tl/contract.h"
#include "tl/epoch.h"
#include "tl/memberdir.h"
#include "tl/note.h"

#include <stdio.h>
#include <string.h>

#define CHAIN_BYTES_MAX (16u << 20)

static const struct tl_opt propose_options[] = {
    TL_PLAN_OPTIONS,
    {"out", "FILE", "also keep the plan: a newcomer's node finds the others by it"},
    {"dry-run", NULL, "make the plan and propose nothing"},
    {"force", NULL, "raise the rules also while members do not know them or do not answer"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt approve_options[] = {
    {"force", NULL, "raise the rules also while members do not know them or do not answer"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt options[] = {TL_OPT_TO, TL_OPT_END};
static const struct tl_opt history_options[] = {
    {"out", "FILE", "keep the epoch file: what an outsider needs beside the genesis file"},
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt verify_options[] = {
    {"checkpoint", "FILE", "a signed note: must bear a quorum of the newest epoch's members"},
    TL_OPT_END};

static const struct tl_column epoch_columns[] = {
    TL_COLUMN("epoch", "epoch", NUMBER),   TL_COLUMN("from", "from height", NUMBER),
    TL_COLUMN("voters", "voters", NUMBER), TL_COLUMN("quorum", "quorum", NUMBER),
    TL_COLUMN("rules", "rules", NUMBER),   TL_COLUMN("members", "members", TEXT),
    TL_COLUMN("plan", "plan", TEXT),       TL_COLUMN_END};

/* ---- epochs as rows ---- */

static struct tl_json *members_text(const struct tl_epoch *epoch)
{
    char text[TL_MEMBERS_MAX * (TL_MEMBER_ID_MAX + 16u)];
    struct tl_member member;
    size_t len = 0;

    text[0] = '\0';
    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++) {
        const char *standing = (epoch->removed >> i & 1u) != 0     ? " (removed)"
                               : (epoch->suspended >> i & 1u) != 0 ? " (suspended)"
                                                                   : "";

        len += (size_t)snprintf(text + len, sizeof text - len, "%s%.*s%s", i == 0 ? "" : ", ",
                                (int)member.id.len, (const char *)member.id.ptr, standing);
    }
    return tl_json_text(tl_bytes_str(text));
}

static struct tl_json *epoch_row(const struct tl_epoch *epoch, uint64_t from)
{
    struct tl_json *row = tl_json_object();
    uint32_t silent = tl_popcount32(tl_epoch_silent(epoch));

    tl_json_set_int(row, "epoch", (int64_t)epoch->number);
    tl_json_set_int(row, "from", (int64_t)from);
    tl_json_set_int(row, "voters", epoch->genesis.members.count - silent);
    tl_json_set_int(row, "quorum", epoch->genesis.quorum);
    tl_json_set_int(row, "rules", epoch->genesis.rules);
    tl_json_set(row, "members", members_text(epoch));
    tl_json_set(row, "plan", tl_json_hex(tl_bytes(epoch->members_hash.b, TL_HASH_BYTES)));
    return row;
}

static void add_epoch(void *rows, const struct tl_epoch *epoch, uint64_t from)
{
    if (rows != NULL)
        tl_json_add(rows, epoch_row(epoch, from));
}

/* Walks a chain of epochs from the genesis file.  `rows` may be NULL. */
static enum tl_status walk(struct tl_epoch *epoch, struct tl_bytes file,
                           const struct tl_genesis_file *genesis, struct tl_json *rows,
                           struct tl_why *why)
{
    const struct tl_epochs_visit visit = {add_epoch, rows};

    return tl_epochs_walk(epoch, file, genesis, &visit, why);
}

/* ---- asking a node ---- */

/* What a node says of its epochs is believed only as far as it is proven. */
static enum tl_status present_epoch(struct tl_connection *connection, struct tl_epoch *epoch,
                                    struct tl_buf *memory, struct tl_json *rows)
{
    struct tl_bytes chain;
    struct tl_why why = {0};
    enum tl_status status = tl_epochs_ask(connection->client, &chain, &why);

    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot ask for the epochs: %s", why.text);
        return status;
    }
    memory->len = 0;
    tl_buf_put(memory, chain.ptr, chain.len);
    status = memory->full ? tl_why_set(&why, TL_ERR_LIMIT, "there are too many of them")
                          : walk(epoch, tl_buf_bytes(memory), &connection->genesis, rows, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot verify the epochs: %s", why.text);
    return status;
}

static enum tl_status send(struct tl_connection *connection, enum tl_type type, const void *body)
{
    struct tl_why why = {0};
    enum tl_status status = tl_submit_today(connection->client, type, NULL, body, &why);

    if (status != TL_OK)
        (void)tl_fail(status, "see: tally members changes", "cannot %s the change: %s",
                      type == TL_ENTRY_CHANGE_PROPOSE ? "propose" : "approve", why.text);
    return status;
}

/* Who does not know the rules of an epoch cannot execute its blocks: its node stops there. */
static enum tl_status all_know_rules(struct tl_call *call, struct tl_client *client,
                                     const struct tl_epoch *now, const struct tl_epoch *next)
{
    struct tl_programs programs;
    struct tl_why why = {0};
    char lack[1024];
    enum tl_status status;

    if (!tl_rules_raised(now->genesis.rules, next->genesis.rules) ||
        tl_opt_given(&call->args, "force"))
        return TL_OK;
    status = tl_programs_ask(client, &programs, &why);
    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot ask what the members' programs know: %s", why.text);
        return status;
    }
    if (!tl_programs_lack(&programs, next, lack, sizeof lack))
        return TL_OK;
    (void)tl_fail(TL_ERR_REFUSED,
                  "have their nodes upgraded and started, and see: tally members; --force raises "
                  "the rules without them, and their nodes stop where these begin",
                  "cannot raise the rules to %u yet: %s", (unsigned)next->genesis.rules, lack);
    return TL_ERR_REFUSED;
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
        tl_note("%u of %u members must run from then on, and the ledger waits until they do: start "
                "the new members' nodes at once",
                (unsigned)next->genesis.quorum, (unsigned)voters(next));
    if (voters(now) == 1 && voters(next) > 1)
        tl_note("have every member make a new backup once the change is in force, and never "
                "restore an earlier one with --alone: that would start a second history");
}

/* ---- commands ---- */

static enum tl_status propose(struct tl_call *call, struct tl_connection *connection,
                              const struct tl_epoch *now, struct tl_buf *plan)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_body_propose body = {tl_buf_bytes(plan)};
    bool dry = tl_opt_given(&call->args, "dry-run");
    struct tl_epoch next = {.number = 0};
    struct tl_why why = {0};
    struct tl_json *row;
    const char *rule;
    enum tl_status status = tl_epoch_decode(&next, body.plan, &rule);

    if (status == TL_OK && !dry)
        status = all_know_rules(call, connection->client, now, &next);
    if (status == TL_OK && path != NULL &&
        (status = tl_file_write(path, body.plan, TL_FILE_PUBLIC, &why)) != TL_OK)
        (void)tl_fail(status, NULL, "cannot write plan '%s': %s", path, why.text);
    if (status == TL_OK && !dry)
        status = send(connection, TL_ENTRY_CHANGE_PROPOSE, &body);
    if (status != TL_OK)
        return status;
    tl_rules_note(next.genesis.rules);
    row = epoch_row(&next, next.from_height);
    tl_out_one(&call->out, epoch_columns, row);
    tl_json_free(row);
    warn_of_change(now, &next);
    return TL_OK;
}

static int run_propose(struct tl_call *call)
{
    struct tl_connection connection;
    uint8_t *memory = tl_mem_new(CHAIN_BYTES_MAX + TL_EPOCH_PLAN_MAX, 1);
    struct tl_buf chain = tl_buf(memory, CHAIN_BYTES_MAX);
    struct tl_buf plan = tl_buf(memory + CHAIN_BYTES_MAX, TL_EPOCH_PLAN_MAX);
    struct tl_epoch now = {.number = 0};
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status == TL_OK) {
        status = present_epoch(&connection, &now, &chain, NULL);
        if (status == TL_OK && (status = tl_plan_make(&plan, &now, &call->args, &why)) != TL_OK)
            (void)tl_fail(status, NULL, "cannot make a plan: %s", why.text);
        if (status == TL_OK)
            status = propose(call, &connection, &now, &plan);
        tl_disconnect(&connection);
    }
    tl_mem_free(memory);
    return tl_status_exit(status);
}

/* Finds the plan among the open changes; what it decodes to borrows `room`. */
static enum tl_status find_plan(struct tl_connection *connection, const struct tl_hash *plan,
                                struct tl_buf *room, struct tl_epoch *next)
{
    struct tl_pair_list list;
    struct tl_exchange exchange = {TL_METHOD_MOTIONS, NULL, NULL, &tl_pair_list_record, &list};
    struct tl_motion motion;
    struct tl_pair pair;
    const char *rule;
    enum tl_status status = tl_ask(connection->client, "ask for open changes", &exchange);

    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair)) {
        if (tl_record_decode(&tl_motion_record, &motion, pair.value) != TL_OK ||
            !tl_hash_eq(&motion.hash, plan))
            continue;
        tl_buf_put(room, motion.plan.ptr, motion.plan.len);
        return tl_epoch_decode(next, tl_buf_bytes(room), &rule);
    }
    return status == TL_OK ? TL_ERR_NOT_FOUND : status;
}

/* Whoever approves rules his own program does not know stops his own node. */
static enum tl_status rules_known(struct tl_call *call, struct tl_connection *connection,
                                  const struct tl_hash *plan)
{
    uint8_t *memory = tl_mem_new(CHAIN_BYTES_MAX + TL_EPOCH_PLAN_MAX, 1);
    struct tl_buf chain = tl_buf(memory, CHAIN_BYTES_MAX);
    struct tl_buf room = tl_buf(memory + CHAIN_BYTES_MAX, TL_EPOCH_PLAN_MAX);
    struct tl_epoch now = {.number = 0};
    struct tl_epoch next = {.number = 0};
    enum tl_status status = find_plan(connection, plan, &room, &next);

    if (status == TL_OK && !tl_rules_known(next.genesis.rules)) {
        (void)tl_fail(TL_ERR_REFUSED, "install a program that knows them first",
                      "cannot approve the change: this program knows rules %u to %u, not %u",
                      TL_RULES_OLDEST, TL_RULES_NEWEST, (unsigned)next.genesis.rules);
        status = TL_ERR_REFUSED;
    }
    if (status == TL_OK)
        status = present_epoch(connection, &now, &chain, NULL);
    if (status == TL_OK)
        status = all_know_rules(call, connection->client, &now, &next);
    tl_mem_free(memory);
    /* The contract says what is wrong with a change that is not open. */
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static int run_approve(struct tl_call *call)
{
    struct tl_connection connection;
    struct tl_body_approve body;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the plan's hash");

    if (status != TL_OK)
        return tl_status_exit(status);
    if (!tl_unhex(body.plan.b, sizeof body.plan.b, call->args.word[0]))
        return tl_fail(TL_ERR_USAGE, "see: tally members changes",
                       "'%s' is not a plan's hash: 64 hex digits", call->args.word[0]);
    status = tl_connect(&connection, &call->args);
    if (status == TL_OK) {
        status = rules_known(call, &connection, &body.plan);
        if (status == TL_OK)
            status = send(&connection, TL_ENTRY_CHANGE_APPROVE, &body);
        tl_disconnect(&connection);
    }
    return tl_status_exit(status);
}

static void add_motion(struct tl_json *rows, const struct tl_pair *pair)
{
    struct tl_motion motion;
    struct tl_epoch epoch;
    struct tl_json *row;
    const char *why;

    if (tl_record_decode(&tl_motion_record, &motion, pair->value) != TL_OK ||
        tl_epoch_decode(&epoch, motion.plan, &why) != TL_OK)
        return;
    row = epoch_row(&epoch, epoch.from_height);
    tl_json_set_int(row, "approvals", tl_popcount32(motion.approvals));
    tl_json_add(rows, row);
}

static int run_changes(struct tl_call *call)
{
    static const struct tl_column columns[] = {TL_COLUMN("epoch", "epoch", NUMBER),
                                               TL_COLUMN("from", "from height", NUMBER),
                                               TL_COLUMN("approvals", "approvals", NUMBER),
                                               TL_COLUMN("quorum", "quorum", NUMBER),
                                               TL_COLUMN("rules", "rules", NUMBER),
                                               TL_COLUMN("members", "members", TEXT),
                                               TL_COLUMN("plan", "plan", TEXT),
                                               TL_COLUMN_END};
    struct tl_connection connection;
    struct tl_pair_list list;
    struct tl_exchange exchange = {TL_METHOD_MOTIONS, NULL, NULL, &tl_pair_list_record, &list};
    struct tl_pair pair;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_ask(connection.client, "ask for open changes", &exchange);
    if (status == TL_OK) {
        struct tl_json *rows = tl_json_array();

        while (tl_list_next(&list.pairs, &tl_pair_record, &pair))
            add_motion(rows, &pair);
        tl_out_rows(&call->out, columns, rows);
        tl_json_free(rows);
    }
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

static int run_history(struct tl_call *call)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_connection connection;
    uint8_t *memory = tl_mem_new(CHAIN_BYTES_MAX, 1);
    struct tl_buf chain = tl_buf(memory, CHAIN_BYTES_MAX);
    struct tl_json *rows = tl_json_array();
    struct tl_epoch epoch;
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status == TL_OK) {
        status = present_epoch(&connection, &epoch, &chain, rows);
        if (status == TL_OK && path != NULL &&
            (status = tl_file_write(path, tl_buf_bytes(&chain), TL_FILE_PUBLIC, &why)) != TL_OK)
            (void)tl_fail(status, NULL, "cannot write epoch file '%s': %s", path, why.text);
        if (status == TL_OK)
            tl_out_rows(&call->out, epoch_columns, rows);
        tl_disconnect(&connection);
    }
    tl_json_free(rows);
    tl_mem_free(memory);
    return tl_status_exit(status);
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

static enum tl_status check_note(const char *path, const struct tl_epoch *epoch)
{
    struct tl_file_bytes file = {0};
    struct tl_why why = {0};
    struct tl_note note = {.text = TL_BYTES_NONE};
    uint32_t signers = 0;
    enum tl_status status = tl_file_read(path, 1u << 20, &file, &why);

    if (status == TL_OK)
        status = tl_note_parse(&note, tl_bytes(file.text, file.len));
    if (status == TL_OK)
        status = count_signers(&signers, &note, epoch, &why);
    if (status == TL_OK && signers < epoch->genesis.quorum)
        status = tl_why_set(&why, TL_ERR_SIGNATURE,
                            "%u members of epoch %llu signed it where %u are needed", signers,
                            (unsigned long long)epoch->number, epoch->genesis.quorum);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "checkpoint '%s' does not hold: %s", path,
                      why.text[0] != '\0' ? why.text : tl_status_text(status));
    else
        tl_note("checkpoint '%s' is signed by %u members of epoch %llu", path, signers,
                (unsigned long long)epoch->number);
    tl_file_bytes_free(&file);
    return status;
}

static int run_verify(struct tl_call *call)
{
    const char *note = tl_opt_value(&call->args, "checkpoint");
    struct tl_genesis_file genesis;
    struct tl_file_bytes file = {0};
    struct tl_json *rows = tl_json_array();
    struct tl_epoch epoch = {.number = 0};
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 1, 1, "the epoch file");

    if (status == TL_OK)
        status = tl_genesis_told(&genesis, &call->args);
    if (status == TL_OK) {
        status = tl_file_read(call->args.word[0], CHAIN_BYTES_MAX, &file, &why);
        if (status == TL_OK)
            status = walk(&epoch, tl_bytes(file.text, file.len), &genesis, rows, &why);
        if (status != TL_OK)
            (void)tl_fail(status, NULL, "epoch file '%s' does not hold: %s", call->args.word[0],
                          why.text);
        if (status == TL_OK && note != NULL)
            status = check_note(note, &epoch);
        if (status == TL_OK)
            tl_out_rows(&call->out, epoch_columns, rows);
        tl_file_bytes_free(&file);
        tl_genesis_file_free(&genesis);
    }
    tl_json_free(rows);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_members_propose = {
    .name = "members propose",
    .usage = "[--add MEMBER] [--replace MEMBER] [--remove ID] [options]",
    .summary = "propose a change of members, keys, limits or rules",
    .more = "Everything given is one change: the plan of the next epoch.  It is in force when\n"
            "as many members as the quorum have approved it by its hash.  To propose is to\n"
            "approve.  A newcomer starts its node with the plan as \"peers\" in tallyd.conf.",
    .example = "tally members propose --add newcomer/member.txt --out plan.tally",
    .options = propose_options,
    .run = run_propose};
const struct tl_cmd tl_cmd_members_approve = {.name = "members approve",
                                              .usage = "PLAN",
                                              .summary = "approve a change that is proposed",
                                              .options = approve_options,
                                              .run = run_approve};
const struct tl_cmd tl_cmd_members_changes = {.name = "members changes",
                                              .usage = "",
                                              .summary = "print changes that are proposed",
                                              .options = options,
                                              .run = run_changes};
const struct tl_cmd tl_cmd_members_history = {
    .name = "members history",
    .usage = "[--out FILE]",
    .summary = "print the epochs, each proven by the one before it",
    .options = history_options,
    .run = run_history};
const struct tl_cmd tl_cmd_members_verify = {
    .name = "members verify",
    .usage = "FILE [--checkpoint NOTE]",
    .summary = "verify an epoch file, and a checkpoint by it, offline",
    .example = "tally members verify epochs.tally --genesis genesis.tally",
    .options = verify_options,
    .run = run_verify};

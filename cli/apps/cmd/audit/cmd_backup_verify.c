/* Is a backup whole, and does it restore to a ledger that passes its audit? */
#include "audit_run.h"
#include "commands.h"

#include "archive/backup_trial.h"
#include "base/today.h"
#include "records/backup_state.h"
#include "records/routine.h"
#include "workspace/inside.h"

#include "tl/backup_file.h"

static const struct tl_opt options[] = {
    {"secret", "FILE", "also restore the backup into a scratch folder, and audit the result"},
    {"changes", "FOLDER", "with --secret: where its changes are (default: beside the backup)"},
    {"memory", "MIB", "with --secret: memory for the replayed state (default: 1024)"},
    TL_OPT_END};

/* For `tally status`, if this user works for the member whose backup it is. */
static void success_note(struct tl_workspace *ws, const char *file, const char *member)
{
    struct tl_backup_label label;
    struct tl_why ignored = {0};
    struct tl_records *records;
    bool labeled = false;

    if (tl_backup_label_read(file, &label, &labeled, nullptr) != TL_OK || !labeled ||
        tl_workspace_identity(ws, &ignored) != TL_OK ||
        !tl_hash_eq(&label.ledger, &ws->genesis.chain_id) || strcmp(member, ws->key.member) != 0)
        return;
    records = tl_workspace_own_records(ws);
    if (records != nullptr)
        tl_routine_job_write(records, TL_ROUTINE_BACKUP_RESTORED,
                             &(struct tl_routine_job){.at_s = tl_now_s()});
}

static enum tl_status restore_and_audit(struct tl_call *call, const char *secret,
                                        struct tl_json *row, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    struct tl_backup_trial trial = {
        .file = call->args.word[0], .key = &key, .changes = tl_opt_value(&call->args, "changes")};
    struct tl_audit_outcome outcome;
    int64_t memory_mib = 0;
    enum tl_status status =
        tl_opt_between(&call->args, "memory", (struct tl_bounds){1, 1 << 20}, 1024, &memory_mib);

    if (status == TL_OK)
        status = tl_keyfile_load(&key, secret, TL_KEY_BACKUP, why);
    if (status == TL_OK)
        status = tl_backup_trial_run(&trial, row, why);
    tl_keyfile_wipe(&key);
    if (status == TL_OK && !trial.pruned) {
        status = tl_audit_path(
            &outcome,
            &(struct tl_audit_plan){.path = trial.dir, .memory = (size_t)memory_mib << 20}, why);
        tl_audit_outcome_free(&outcome);
        (void)tl_why_wrap(why, status, "the audit of its ledger failed");
    }
    tl_backup_trial_end(&trial);
    tl_json_set_str(row, "audit",
                    trial.pruned ? "a pruned ledger cannot be replayed; the other checks passed"
                                 : "every check passed");
    if (status == TL_OK && tl_json_get(row, "incomplete") == nullptr)
        success_note(call->ws, trial.file, tl_json_get_str(row, "member"));
    return status;
}

static enum tl_status verify(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("key", "opens with the key", TEXT),
                                               TL_COLUMN("member", "member", TEXT),
                                               TL_COLUMN("made", "made", TEXT),
                                               TL_COLUMN("files", "files in it", NUMBER),
                                               TL_COLUMN("changes", "changes applied", NUMBER),
                                               TL_COLUMN("reached", "restored up to", TEXT),
                                               TL_COLUMN("height", "last block", NUMBER),
                                               TL_COLUMN("audit", "audit", TEXT),
                                               TL_COLUMN_END};
    const char *secret = tl_opt_value(&call->args, "secret");
    struct tl_pubkey to;
    struct tl_json *row;
    const char *file = call->args.word[0];
    enum tl_status status = tl_backup_check(file, &to, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot verify '%s'", file);
    row = TL_OBJECT(TL_TREE("key", tl_json_hex(tl_bytes(to.b, sizeof to.b))));
    status = secret != nullptr ? restore_and_audit(call, secret, row, why)
                               : tl_opt_all_read(&call->args);
    if (status == TL_OK)
        tl_out_one(&call->out, columns, tl_json_keep(row));
    tl_json_free(row);
    return why->text[0] != '\0' ? tl_why_wrap(why, status, "cannot verify '%s'", file) : status;
}

const struct tl_cmd tl_backup_verify_commands[] = {
    {.name = "backup verify",
     .usage = "FILE [--secret FILE [--changes FOLDER]]",
     .summary = "check a backup, or restore it on trial and audit it",
     .more = "Without the secret key, the command checks only the checksum.  With it, the command "
             "restores the backup and its shipped changes into a private folder in TMPDIR, checks "
             "the vault and the records, replays the ledger as `tally audit` does, and removes the "
             "folder.  It starts no node, so it is safe beside a member that runs.",
     .example = "tally backup verify bank-2026-09-01T0230Z.backup --secret backup.key",
     .options = options,
     TL_TAKES(1, 1, "the backup"),
     .act = verify},
    TL_CMD_END};

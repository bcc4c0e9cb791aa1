/* The operator decides how to go on after the member's records were lost. */
#include "commands.h"
#include "private.h"

#include "call/say.h"
#include "messages/stop_link.h"
#include "records/waiting_stops.h"
#include "workspace/recovery.h"

static const struct tl_opt options[] = {
    {"from", "BACKUP", "take the records from this encrypted backup; the ledger stays as it is"},
    {"secret", "FILE", "the backup's secret key"},
    {"yes", NULL, "do it (default: only say what would be lost)"},
    TL_OPT_END};

static const struct tl_hint hints[] = {{"from", "give a newer backup, or leave out --from"},
                                       {NULL, NULL}};

struct recovery {
    struct tl_recovery recovery;
    struct tl_backup_restored backup;
    char copy[TL_PATH_MAX]; /* of the backup's records; empty: none */
    uint64_t stopped;
};

static enum tl_status unpack(struct recovery *r, const struct tl_args *args, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    enum tl_status status = tl_keyfile_load(&key, tl_opt_value(args, "secret"), TL_KEY_BACKUP, why);

    if (status == TL_OK &&
        !tl_path_join(r->copy, sizeof r->copy, r->recovery.ws->place.folder, "recovered.db"))
        status = tl_why_set(why, TL_ERR_LIMIT, "the path of their folder is too long");
    if (status == TL_OK)
        status = tl_records_remove(r->copy, why);
    if (status == TL_OK)
        status = tl_backup_records_save(tl_opt_value(args, "from"), &key, r->copy, &r->backup, why);
    tl_keyfile_wipe(&key);
    return status;
}

static enum tl_status carry_out(struct recovery *r, struct tl_why *why)
{
    struct tl_workspace *ws = r->recovery.ws;
    enum tl_status status = tl_recovery_begin(&r->recovery, why);

    if (status == TL_OK)
        status = tl_stops_rebuild(ws, &r->stopped, why);
    if (status == TL_OK)
        status = tl_waiting_stops_take(&ws->records, ws->place.folder, why);
    return status == TL_OK ? tl_recovery_finish(&r->recovery, why) : status;
}

static void print(const struct tl_call *call, const struct recovery *r, bool done)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("records", "goes on with", WORD),
        TL_COLUMN("made", "backup made", TIME),
        TL_COLUMN("changes_lost", "changes lost", NUMBER),
        TL_COLUMN("stops_rebuilt", "opt-outs from the ledger", NUMBER),
        TL_COLUMN("set_aside", "set aside", TEXT),
        TL_COLUMN_END};
    const struct tl_recovery *recovery = &r->recovery;
    struct tl_json *row = TL_OBJECT(TL_STR("records", r->copy[0] != '\0' ? "backup"
                                                      : recovery->keeps  ? "present"
                                                                         : "empty"));

    if (r->copy[0] != '\0')
        tl_json_set_str(row, "made", r->backup.made);
    if (recovery->missing >= 0)
        tl_json_set_int(row, "changes_lost", recovery->missing);
    if (done)
        tl_json_set_int(row, "stops_rebuilt", (int64_t)r->stopped);
    tl_json_set_filled(row, "set_aside", recovery->aside);
    tl_json_set_bool(row, "done", done);
    tl_out_one(&call->out, columns, row);
}

static void tell(const struct recovery *r, bool done)
{
    tl_note("%.*s", (int)tl_records_loss_len(&r->recovery.loss), r->recovery.loss.text);
    tl_warning("%s lost%s: opt-outs that are not on the ledger, replies, the texts of messages, "
               "exports without a result, debit files, saved cards, the bank register, staff "
               "accounts, API tokens, and settings made by command or on the pages",
               done ? "these are" : "these would be",
               r->copy[0] != '\0' || r->recovery.keeps ? " where they are newer than those records"
                                                       : "");
    if (!done)
        return;
    tl_note("enter the opt-outs that you know of, then run `tally send start`; debits that a lost "
            "file may have, card charges that were due, and webhooks wait as after a restore; see "
            "docs/operate/restore.md");
    if (r->recovery.aside[0] != '\0')
        tl_note("no erasure reaches '%s', so delete it soon", r->recovery.aside);
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    const bool from = tl_opt_given(&call->args, "from");
    const bool yes = tl_opt_given(&call->args, "yes");
    struct recovery r = {.copy = ""};
    enum tl_status status;

    if (from != tl_opt_given(&call->args, "secret"))
        return tl_why_set(why, TL_ERR_USAGE, "--from and --secret go together");
    status = tl_recovery_init(&r.recovery, call->ws, why);
    if (status == TL_OK && from)
        status = unpack(&r, &call->args, why);
    if (status == TL_OK)
        status = tl_recovery_choose(&r.recovery, from ? r.copy : NULL, why);
    if (status == TL_OK && yes)
        status = carry_out(&r, why);
    tl_records_close(&call->ws->records);
    if (r.copy[0] != '\0')
        (void)(tl_records_remove(r.copy, NULL) == TL_OK);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot recover the records");
    print(call, &r, yes);
    tell(&r, yes);
    if (!yes)
        tl_note("nothing was changed; to go on, add --yes");
    return TL_OK;
}

const struct tl_cmd tl_records_recover_commands[] = {
    {.name = "records recover",
     .usage = "[--from BACKUP --secret FILE] [--yes]",
     .summary = "go on after the member's records were lost",
     .more = "While the member's records are missing, damaged or older than the ones last used, "
             "nothing goes out. If you still have the latest ones, put them back instead. This "
             "command goes on with the records in a backup, or else with the present ones if they "
             "are whole, or else with empty ones. It says what is lost, and rebuilds the stop list "
             "from the ledger. Messages, debits, card charges and webhooks then wait as after a "
             "restore. Run it on the node's machine, while the node runs.",
     .example = "tally records recover --from last.backup --secret backup.key --yes",
     .options = options,
     .hints = hints,
     .act = run},
    TL_CMD_END};

/* Makes a backup of a member, and says what it lacks. */
#include "backup_make.h"
#include "commands.h"
#include "private.h"
#include "workspace/inside.h"

/* So many people's data is linked, file by file, before the node answers. */
#define NODE_MS 600000u

static const struct tl_opt make_options[] = {
    {"for", "FILE", "the public key to encrypt with, such as DIR/backup.key.pub"},
    {"keep", "NUMBER", "in a directory: keep this many backups of this ledger and member; 0: all"},
    TL_OPT_END};

enum tl_status tl_backup_key_load(const char *path, struct tl_pubkey *to, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    enum tl_status status;

    if (path == NULL) {
        (void)tl_fail(TL_ERR_USAGE,
                      "give --for DIR/backup.key.pub, or a key from tally backup keygen",
                      "a backup needs a public key to encrypt it with");
        return TL_ERR_USAGE;
    }
    status = tl_keyfile_load_public(&key, path, why);
    if (status == TL_OK && key.role != TL_KEY_BACKUP)
        status = tl_why_set(why, TL_ERR_DENIED,
                            "it is not a backup key; make one with tally backup keygen");
    *to = key.pub;
    return tl_why_wrap(why, status, "cannot encrypt to '%s'", path);
}

static void tell_what_stays(const struct tl_backup_request *plan, const struct tl_backup_made *made)
{
    if (plan->keep != 0 && !made->in_dir)
        tl_warning("--keep has no effect: '%s' is not a directory", plan->target);
    if (made->aside[0] != '\0' && made->incomplete)
        tl_warning("the earlier '%s' is now '%s'", made->path, made->aside);
    else if (made->aside[0] != '\0')
        tl_warning(
            "the earlier '%s' is now '%s': it does not say whose it is or is not readable, so it "
            "may be another ledger's; delete it when you no longer need it",
            made->path, made->aside);
    if (made->old.unknown != 0)
        tl_warning(
            "--keep left %u files in '%s' that do not say whose they are or are not readable, so "
            "they may be another ledger's; delete them when you no longer need them",
            made->old.unknown, plan->target);
    if (made->old.damaged != 0)
        tl_warning("%u earlier backups are damaged and do not count for --keep, such as '%s'",
                   made->old.damaged, made->old.a_damaged);
}

static void tell_what_lacks(const struct tl_backup_made *made, struct tl_json *row)
{
    const struct tl_backup_losses *lost = &made->lost;
    char vault[TL_WHY_MAX + 64] = "";

    TL_SET(row, TL_INT("lost_cases", (int64_t)lost->cases),
           TL_INT("lost_documents", (int64_t)lost->documents),
           TL_BOOL("lost_records", made->lost_records));
    if (!made->incomplete)
        return;
    if (lost->unchecked.text[0] != '\0')
        TL_SHORTEN(vault, "the vault cannot be checked (%s); ", lost->unchecked.text);
    else if (lost->cases > 0 || lost->documents > 0)
        TL_SHORTEN(vault,
                   "the vault has lost personal data (cases: %" PRIu64 ", documents: %" PRIu64
                   "), for example of case %s; ",
                   lost->cases, lost->documents, TL_ID_TEXT(&lost->example));
    TL_TEXT(text, "%s%sall earlier backups stay, see docs/operate/backup.md", vault,
            made->lost_records ? "the member's earlier records are missing, in whole or in part; "
                               : "");
    tl_json_set_str(row, "incomplete", text);
    tl_warning("the backup is incomplete: %s", text);
}

static enum tl_status make(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("file", "backup", TEXT), TL_COLUMN("bytes", "bytes", NUMBER),
        TL_COLUMN("files", "files in it", NUMBER), TL_COLUMN("removed", "old ones removed", NUMBER),
        TL_COLUMN_END};
    struct tl_backup_request plan = {.timeout_ms = NODE_MS};
    struct tl_backup_made made;
    struct tl_json *row;
    int64_t keep = 0;
    enum tl_status status =
        tl_opt_between(&call->args, "keep", (struct tl_bounds){0, 100000}, 0, &keep);

    if (status == TL_OK)
        status = tl_backup_key_load(tl_opt_value(&call->args, "for"), &plan.to, why);
    if (status != TL_OK)
        return status;
    plan.dir = call->args.word[0];
    plan.target = call->args.word[1];
    plan.key = tl_opt_value(&call->args, "key");
    plan.keep = (uint32_t)keep;
    status = tl_full_backup_make(&plan, &made, why);
    if (status != TL_OK && made.written)
        return tl_why_wrap(why, status, "the backup '%s' is %s, but", made.path,
                           made.incomplete ? "written with data missing" : "complete");
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot back up '%s'", plan.dir);
    tell_what_stays(&plan, &made);
    row = TL_OBJECT(TL_STR("file", made.path), TL_INT("bytes", (int64_t)made.bytes),
                    TL_INT("files", (int64_t)made.files), TL_INT("removed", made.old.removed),
                    TL_INT("kept_unknown", made.old.unknown),
                    TL_INT("kept_damaged", made.old.damaged));
    tell_what_lacks(&made, row);
    tl_out_one(&call->out, columns, row);
    *why = (struct tl_why){0}; /* the result says it all */
    return made.incomplete ? TL_ERR_PARTIAL : TL_OK;
}

const struct tl_cmd tl_backup_make_commands[] = {
    {.name = "backup make",
     .usage = "DIR TARGET --for FILE.pub [--keep NUMBER]",
     .summary = "make an encrypted backup of a running member",
     .more =
         "Writes the ledger, personal data, the member's records, keys and configuration into one\n"
         "file that only the secret key can decrypt.  TARGET is a directory, in which each\n"
         "backup gets a new name, or a file, which must be new or this member's earlier backup.\n"
         "The command verifies the new backup before it removes an older one.  If the member has\n"
         "lost personal data or its records, it removes none and exits with 8.  Run it as the\n"
         "node's user or as root.  It asks the node with DIR's author-main.key or --key (right\n"
         "operate).",
     .example = "tally backup make bank /mnt/backups --for backup.key.pub --keep 14",
     .options = make_options,
     TL_TAKES(2, 2, "the member's directory and the backup"),
     .act = make},
    TL_CMD_END};

/* Backups of a member that runs: its key, the backup, and whether it is whole. */
#include "backup_make.h"
#include "call/owner.h"
#include "commands.h"
#include "private.h"
#include "setup/settings_text.h"
#include "workspace/inside.h"

#include "tl/security.h"

#include <strings.h>

/* So many people's data is linked, file by file, before the node answers. */
#define NODE_MS 600000u

static const struct tl_opt make_options[] = {
    {"for", "FILE", "the public key to encrypt with, from tally backup keygen"},
    {"keep", "NUMBER", "in a directory: keep this many backups of this ledger and member; 0: all"},
    TL_OPT_END};
static const struct tl_opt verify_options[] = {
    {"secret", "FILE", "also decrypt the backup and read all of it"}, TL_OPT_END};

static enum tl_status keygen(struct tl_call *call, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    enum tl_status status = tl_cmd_words(call, 1, 1, "the key's file");
    const char *path = call->args.word[0];

    if (status != TL_OK)
        return status;
    status = tl_keyfile_generate(&key, TL_KEY_BACKUP, "any", "backup", why);
    if (status == TL_OK)
        status = tl_keyfile_save(&key, path, why);
    tl_keyfile_wipe(&key);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot make the key '%s'", path);
    tl_note("Store '%s' in two places, away from the machines that you back up: you cannot restore "
            "without it.  Those machines need only '%s.pub'.",
            path, path);
    return TL_OK;
}

enum tl_status tl_backup_key_load(const char *path, struct tl_pubkey *to, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    enum tl_status status;

    if (path == NULL) {
        (void)tl_fail(TL_ERR_USAGE, "give --for FILE.pub, made by tally backup keygen FILE",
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
            "the earlier '%s' is now '%s': it was written by 0.2.0 or is not readable, so it "
            "may be another ledger's; delete it when you no longer need it",
            made->path, made->aside);
    if (made->old.unknown != 0)
        tl_warning(
            "--keep left %u files in '%s' that were written by 0.2.0 or are not readable, so "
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
    char text[sizeof vault + 128];

    TL_SET(row, TL_INT("lost_cases", (int64_t)lost->cases),
           TL_INT("lost_documents", (int64_t)lost->documents),
           TL_BOOL("lost_records", made->lost_records));
    if (!made->incomplete)
        return;
    if (lost->unchecked.text[0] != '\0')
        TL_FORMAT(vault, "the vault cannot be checked (%s); ", lost->unchecked.text);
    else if (lost->cases > 0 || lost->documents > 0)
        TL_FORMAT(vault,
                  "the vault has lost personal data (cases: %" PRIu64 ", documents: %" PRIu64
                  "), for example of case %s; ",
                  lost->cases, lost->documents, TL_ID_TEXT(&lost->example));
    TL_FORMAT(text, "%s%sall earlier backups stay, see docs/operate/backup.md", vault,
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
    enum tl_status status = tl_cmd_words(call, 2, 2, "the member's directory and the backup");

    if (status == TL_OK)
        status = tl_opt_between(&call->args, "keep", (struct tl_bounds){0, 100000}, 0, &keep);
    if (status == TL_OK)
        status = tl_backup_key_load(tl_opt_value(&call->args, "for"), &plan.to, why);
    if (status != TL_OK)
        return status;
    plan.dir = call->args.word[0];
    plan.target = call->args.word[1];
    plan.key = tl_opt_value(&call->args, "key");
    plan.home = call->ws->config.data_dir;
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

static enum tl_status open_too(const char *file, const char *secret,
                               struct tl_backup_restored *read, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    enum tl_status status = tl_keyfile_load(&key, secret, TL_KEY_BACKUP, why);

    if (status == TL_OK)
        status = tl_full_backup_read(file, &key, read, why);
    tl_keyfile_wipe(&key);
    return status;
}

static enum tl_status verify(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("key", "opens with the key", TEXT), TL_COLUMN("member", "member", TEXT),
        TL_COLUMN("made", "made", TEXT), TL_COLUMN("files", "files in it", NUMBER), TL_COLUMN_END};
    const char *secret = tl_opt_value(&call->args, "secret");
    struct tl_backup_restored read = {0};
    struct tl_pubkey to;
    char hex[2 * TL_PUBKEY_BYTES + 1];
    struct tl_json *row;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the backup");
    const char *file = call->args.word[0];

    if (status != TL_OK)
        return status;
    status = tl_backup_check(file, &to, why);
    if (status == TL_OK && secret != NULL)
        status = open_too(file, secret, &read, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot verify '%s'", file);
    tl_hex(hex, tl_bytes(to.b, sizeof to.b));
    row = TL_OBJECT(TL_STR("key", hex));
    if (secret != NULL) {
        TL_SET(row, TL_STR("member", read.member), TL_STR("made", read.made),
               TL_INT("files", (int64_t)read.files));
        tl_backup_tell_incomplete(&read, row);
    }
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

static enum tl_status confirm(struct tl_call *call, struct tl_why *why)
{
    char mark[TL_PATH_MAX];
    char path[TL_PATH_MAX];
    char hex[2 * TL_PUBKEY_BYTES + 1];
    struct tl_pubkey key;
    enum tl_status status = tl_cmd_words(call, 2, 2, "the member's directory and the fingerprint");
    const char *dir = call->args.word[0];
    const char *given = call->args.word[1];

    if (status != TL_OK)
        return status;
    if (!tl_path_join(mark, sizeof mark, dir, TL_BACKUP_KEY_UNCONFIRMED) ||
        !tl_path_join(path, sizeof path, dir, TL_BACKUP_KEY_FILE))
        return tl_path_too_long(dir, why);
    status = tl_backup_key_load(path, &key, why);
    if (status != TL_OK)
        return status;
    tl_hex(hex, tl_bytes(key.b, sizeof key.b));
    if (strlen(given) < TL_BACKUP_FINGERPRINT || strncasecmp(hex, given, strlen(given)) != 0)
        return tl_why_set(why, TL_ERR_DENIED,
                          "that is not the fingerprint of this member's backup key: the first %d "
                          "characters after \"public\" in the key file; if they differ, somebody "
                          "else has set the key, so see `tally staff log --security`",
                          TL_BACKUP_FINGERPRINT);
    status = tl_owner_follow(dir, why);
    if (status == TL_OK && tl_file_exists(mark))
        status = tl_security_record(call->ws, "backup_key_confirmed", hex, why);
    return status == TL_OK ? tl_file_remove(mark, why) : status;
}

const struct tl_cmd tl_backup_keygen_commands[] = {
    {.name = "backup keygen",
     .usage = "FILE",
     .summary = "make the key that opens encrypted backups",
     .more = "FILE is the secret key: keep it elsewhere.  Backups are encrypted with FILE.pub.",
     .example = "tally backup keygen backup.key",
     .act = keygen},
    {.name = "backup confirm",
     .usage = "DIR FINGERPRINT",
     .summary = "confirm a backup key that an admin set on the pages",
     .more =
         "Until then, a key that was set over a week after the start allows no download and no\n"
         "shipping.  Ask the admin for the fingerprint by phone or in person.",
     .example = "tally backup confirm bank 3f9a07c2d41be655",
     .act = confirm},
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
     .act = make},
    {.name = "backup verify",
     .usage = "FILE [--secret FILE]",
     .summary = "check that an encrypted backup is intact",
     .more = "Without the secret key, the command checks only the checksum.",
     .example = "tally backup verify /mnt/backups/bank-2026-09-01T0230Z.backup",
     .options = verify_options,
     .act = verify},
    TL_CMD_END};

/* The key of backups: making one, taking the member's, and confirming who has it. */
#include "commands.h"
#include "key_custody.h"

#include "call/owner.h"
#include "records/backup_state.h"
#include "workspace/inside.h"

#include "tl/security.h"

#include <errno.h>
#include <linux/magic.h>
#include <strings.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#define KEY_BYTES_MAX 1024u

static enum tl_status keygen(struct tl_call *call, struct tl_why *why)
{
    struct tl_keyfile key = {0};
    const char *path = call->args.word[0];
    enum tl_status status = tl_keyfile_generate(&key, TL_KEY_BACKUP, "any", "backup", why);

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

/* Root reads the file as it is.  Without the packages, its owner opens it for a moment. */
static enum tl_status secret_read(const char *path, struct tl_file_bytes *out, struct tl_why *why)
{
    const bool opened = geteuid() != 0 && chmod(path, S_IRUSR) == 0;
    const enum tl_status status = tl_file_read(path, KEY_BYTES_MAX, out, why);

    if (opened)
        (void)chmod(path, 0);
    return status;
}

static enum tl_status print_key(struct tl_call *call, struct tl_why *why)
{
    struct tl_file_bytes secret = {nullptr, 0};
    char hex[TL_BACKUP_KEY_HEX];
    char path[TL_PATH_MAX];
    enum tl_status status;
    const char *dir = call->args.word[0];

    if (tl_opt_given(&call->args, "make"))
        return tl_custody_begin(dir, why);
    if (call->out.format != TL_OUT_TABLE)
        return tl_why_set(why, TL_ERR_USAGE, "the key is plain text, without --json or --csv");
    status = tl_custody_read(hex, dir, TL_BACKUP_KEY_FILE, why);
    if (status == TL_OK && !tl_custody_has_secret(path, dir, hex))
        status = tl_why_set(why, TL_ERR_NOT_FOUND,
                            "it is not on this machine; whoever took it has a file with the line "
                            "\"public %.*s...\"",
                            TL_BACKUP_FINGERPRINT, hex);
    if (status == TL_OK)
        status = secret_read(path, &secret, why);
    if (status == TL_OK) /* so that nothing but a key is printed, whatever the name leads to */
        status = tl_backup_key_public(tl_bytes(secret.text, secret.len), hex, why);
    if (status == TL_OK && (fputs(secret.text, stdout) < 0 || fflush(stdout) != 0))
        status = tl_why_errno(why, TL_ERR_IO, "cannot write it");
    tl_file_bytes_free(&secret);
    if (status == TL_OK)
        tl_note("Keep this key in two places off this machine.  Then prove a copy: tally backup "
                "confirm %s --copy FILE",
                dir);
    return tl_why_wrap(why, status, "cannot show the secret key of the backups");
}

/* On the member's own disk or in memory, a file does not outlive the machine.  A pipe passes. */
static bool is_lost_with(const char *dir, int fd)
{
    struct statfs system;
    struct stat copy;
    struct stat member;

    return fstat(fd, &copy) == 0 && S_ISREG(copy.st_mode) &&
           ((stat(dir, &member) == 0 && copy.st_dev == member.st_dev) ||
            (fstatfs(fd, &system) == 0 &&
             (system.f_type == TMPFS_MAGIC || system.f_type == RAMFS_MAGIC)));
}

/* Gives the public half of a secret key that is kept elsewhere. */
static enum tl_status copy_read(char hex[TL_BACKUP_KEY_HEX], const char *dir, const char *file,
                                struct tl_why *why)
{
    const bool piped = strcmp(file, "-") == 0;
    FILE *from = piped ? stdin : fopen(file, "re");
    char text[KEY_BYTES_MAX];
    enum tl_status status;

    if (from == nullptr)
        return tl_why_errno(why, errno == ENOENT ? TL_ERR_NOT_FOUND : TL_ERR_IO,
                            "cannot open \"%s\"", file);
    if (is_lost_with(dir, fileno(from)))
        status = tl_why_set(why, TL_ERR_DENIED,
                            "it is on the member's own disk or in memory, and would be lost with "
                            "the machine; give a copy on a USB stick, or send one from another "
                            "machine to --copy -");
    else
        status = tl_backup_key_public(tl_bytes(text, fread(text, 1, sizeof text, from)), hex, why);
    tl_wipe(text, sizeof text);
    if (!piped)
        (void)fclose(from);
    return tl_why_wrap(why, status, "cannot use the copy");
}

static bool is_key_in(const char *dir, const char *name, const char *given,
                      char hex[TL_BACKUP_KEY_HEX])
{
    return strlen(given) >= TL_BACKUP_FINGERPRINT &&
           tl_custody_read(hex, dir, name, nullptr) == TL_OK &&
           strncasecmp(hex, given, strlen(given)) == 0;
}

/* The log comes first, so that no key changes hands without a trace. */
static enum tl_status hand_over(struct tl_call *call, const char *dir, const char *hex,
                                struct tl_why *why)
{
    enum tl_status status = tl_security_record(call->ws, "backup_key_confirmed", hex, why);
    struct tl_backup_state state;

    if (status == TL_OK)
        status = tl_custody_hand_over(dir, hex, why);
    if (status != TL_OK)
        return status;
    state = tl_backup_state_read(&call->ws->records);
    state.key_on_machine = state.key_offered = false;
    tl_backup_state_write(&call->ws->records, state); /* or the next round does */
    tl_note("Backups are encrypted for this key, and its secret half is not on this machine.");
    return TL_OK;
}

#define CONFIRM_WORDS "the member's directory, and the fingerprint or --copy FILE"

static enum tl_status confirm(struct tl_call *call, struct tl_why *why)
{
    const char *copy = tl_opt_value(&call->args, "copy");
    char proved[TL_BACKUP_KEY_HEX];
    char hex[TL_BACKUP_KEY_HEX];
    char path[TL_PATH_MAX];
    enum tl_status status =
        tl_cmd_words(call, copy != nullptr ? 1 : 2, copy != nullptr ? 1 : 2, CONFIRM_WORDS);
    const char *dir = call->args.word[0];
    const char *given = copy != nullptr ? proved : call->args.word[1];

    if (status == TL_OK && copy != nullptr)
        status = copy_read(proved, dir, copy, why);
    if (status == TL_OK)
        status = tl_custody_read(hex, dir, TL_BACKUP_KEY_FILE, why);
    if (status == TL_OK)
        status = tl_owner_follow(dir, why);
    if (status != TL_OK)
        return status;
    if (is_key_in(dir, TL_BACKUP_KEY_OFFERED, given, hex))
        return hand_over(call, dir, hex, why);
    if (!is_key_in(dir, TL_BACKUP_KEY_FILE, given, hex))
        return copy != nullptr
                   ? tl_why_set(why, TL_ERR_DENIED, "that key does not open this member's backups")
                   : tl_why_set(why, TL_ERR_DENIED,
                                "that is not the fingerprint of this member's backup key: the "
                                "first %d characters after \"public\" in the key file; if they "
                                "differ, somebody else has set the key, so see `tally staff log "
                                "--security`",
                                TL_BACKUP_FINGERPRINT);
    if (tl_custody_has_secret(path, dir, hex))
        return copy != nullptr ? hand_over(call, dir, hex, why)
                               : tl_why_set(why, TL_ERR_DENIED,
                                            "a fingerprint does not prove that you have a copy of "
                                            "this key; give --copy FILE instead");
    return tl_path_join(path, sizeof path, dir, TL_BACKUP_KEY_UNCONFIRMED) && tl_file_exists(path)
               ? hand_over(call, dir, hex, why)
               : TL_OK;
}

const struct tl_cmd tl_backup_key_commands[] = {
    {.name = "backup key",
     .usage = "DIR [--make]",
     .summary = "print the secret key of a member's backups",
     .more = "A member makes this key itself, and keeps it where its services cannot read it.  "
             "Store it off the machine, and prove that with `tally backup confirm`.",
     .example = "tally backup key bank > /media/stick/backup.key",
     .options = TL_OPTIONS({"make", NULL, "print nothing, but make the key if there is none"}),
     TL_TAKES(1, 1, "the member's directory"),
     .act = print_key},
    {.name = "backup confirm",
     .usage = "DIR --copy FILE | DIR FINGERPRINT",
     .summary = "confirm that the owner has the key of the backups",
     .more = "With --copy, the command checks your copy of the secret key, and deletes the one on "
             "this machine.\n\nWith a fingerprint, it accepts a key that an admin gave on the "
             "pages over a week after the start.  That admin can then read all of the member's "
             "keys, so ask for the fingerprint by phone or in person.",
     .example = "tally backup confirm bank --copy /media/stick/backup.key\n"
                "tally backup confirm bank 3f9a07c2d41be655",
     .options = TL_OPTIONS({"copy", "FILE", "the secret key, on another disk; -: standard input"}),
     TL_TAKES(1, 2, CONFIRM_WORDS),
     .act = confirm},
    {.name = "backup keygen",
     .usage = "FILE",
     .summary = "make a key of your own for backups",
     .more = "FILE is the secret key: keep it elsewhere.  Backups are encrypted with FILE.pub.",
     .example = "tally backup keygen backup.key",
     TL_TAKES(1, 1, "the key's file"),
     .act = keygen},
    TL_CMD_END};

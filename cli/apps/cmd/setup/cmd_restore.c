/* tally restore: brings a member back from its backup, and sets it up as tally init does. */
#include "backup_folders.h"
#include "commands.h"
#include "machine.h"
#include "member_context.h"
#include "node_child.h"
#include "private.h"

#include "archive/restore.h"
#include "base/tree.h"

#include <sys/stat.h>

static const struct tl_opt options[] = {
    {"keys", "DIR", "for an unencrypted copy: take the keys from this directory"},
    {"secret", "FILE", "the key that opens the backup"},
    {"alone", NULL, "this is the only voting member, and has been since the backup"},
    {"changes", "FOLDER", "also apply the changes that were shipped there after the backup"},
    TL_OPT_END};
static const struct tl_hint hints[] = {
    {"secret", "give --secret FILE (the backup key), and leave out --keys"}, {NULL, NULL}};

struct restored_member {
    char name[TL_MEMBER_ID_MAX + 1];
    char dir[TL_PATH_MAX];
    struct tl_owner owner; /* other: it is one of the machine's */
    struct tl_site site[TL_SITE_KINDS];
    bool chosen; /* its context is the one in use */
    bool runs;
};

/* ---- where it goes ---- */

static enum tl_status place_make(struct restored_member *m, const struct tl_restore_source *source,
                                 const char *secret, struct tl_why *why)
{
    struct stat key;
    enum tl_status status;

    if (source->is_copy)
        return tl_why_set(why, TL_ERR_USAGE, "it is a copy, so also name the directory to create");
    if (secret == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "secret", "it is an encrypted backup");
    /* A key that was downloaded or copied has seldom kept its mode. */
    if (stat(secret, &key) == 0 && S_ISREG(key.st_mode) && (key.st_mode & 077) != 0 &&
        chmod(secret, key.st_mode & 0700) == 0)
        tl_note("other users could read '%s'; now only its owner can", secret);
    status = tl_restore_source_member(source, secret, m->name, why);
    if (status != TL_OK)
        return status;
    tl_owner_system(&m->owner);
    if (m->owner.other)
        status = tl_machine_dir(m->dir, m->name, &m->owner, why);
    else
        status = tl_path_whole(m->dir, m->name, why);
    if (status == TL_ERR_CONFLICT || (status == TL_OK && !m->owner.other && tl_file_exists(m->dir)))
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "\"%s\" already exists; to replace that member, stop its programs and "
                          "move the directory aside, as docs/operate/restore.md shows",
                          m->dir);
    return status;
}

/* ---- what the machine needs ---- */

static enum tl_status set_up(struct restored_member *m, struct tl_why *why)
{
    char backups[TL_PATH_MAX];
    enum tl_status status =
        tl_member_context_make(m->name, m->dir, m->owner.other, &m->chosen, why);

    for (size_t i = 0; i < TL_SITE_KINDS && status == TL_OK; i++)
        status = tl_site_read(&m->site[i], m->dir, (enum tl_site_kind)i, why);
    if (status != TL_OK || !m->owner.other)
        return status;
    tl_backup_folders_admit(m->name, &m->owner);
    TL_FORMAT(backups, TL_MACHINE_BACKUPS "/%s", m->name);
    status = tl_machine_backups(backups, &m->owner, why);
    return status == TL_OK && m->site[TL_SITE_PORTAL].has_file ? tl_portal_user_admit(m->dir, why)
                                                               : status;
}

static enum tl_status start(struct restored_member *m, struct tl_why *why)
{
    enum tl_status status = tl_machine_start(TL_UNIT_NODE, m->name, why);

    if (status == TL_OK)
        status = tl_node_child_wait(&(struct tl_node_child){.dir = m->dir}, why);
    if (status == TL_OK)
        status = tl_machine_start(TL_UNIT_ROUTINE, m->name, why);
    if (status == TL_OK)
        status = tl_machine_start(TL_UNIT_PAGES, m->name, why);
    if (status == TL_OK && m->site[TL_SITE_PORTAL].has_file)
        status = tl_machine_start(TL_UNIT_PORTAL, m->name, why);
    m->runs = status == TL_OK;
    return status;
}

/* ---- what is left to do ---- */

static const char *host_of(const struct tl_site *site)
{
    return tl_begins_with(site->url, "https://") ? site->url + strlen("https://") : NULL;
}

static void tell(const struct restored_member *m)
{
    const char *sudo = m->owner.other ? "sudo " : "";
    const char *pages = host_of(&m->site[TL_SITE_PAGES]);
    const char *portal = host_of(&m->site[TL_SITE_PORTAL]);

    if (m->runs) {
        (void)printf("\nthe member runs in %s\n", m->dir);
    } else if (m->owner.other) {
        (void)printf("\nstart the member\n  sudo systemctl enable --now " TL_UNIT_NODE
                     "@%s " TL_UNIT_ROUTINE "@%s " TL_UNIT_PAGES "@%s",
                     m->name, m->name, m->name);
        if (m->site[TL_SITE_PORTAL].has_file)
            (void)printf(" " TL_UNIT_PORTAL "@%s", m->name);
        (void)printf("\n");
    } else {
        (void)printf("\nstart the node, and then the member's other programs\n  tallyd %s\n",
                     m->name);
    }
    if (!m->chosen)
        (void)printf("\npoint tally at it\n  %stally context use %s\n", sudo, m->name);
    if (pages != NULL || portal != NULL)
        (void)printf("\non a new machine, point the host names here and turn on HTTPS\n"
                     "  %stally https%s%s%s%s\n",
                     sudo, pages != NULL ? " --pages " : "", pages != NULL ? pages : "",
                     portal != NULL ? " --portal " : "", portal != NULL ? portal : "");
    (void)printf("\nget an admin's sign-in link; Today then shows how to finish the restore\n"
                 "  %stally staff link LOGIN\n",
                 sudo);
}

/* ---- the command ---- */

/* After a partial restore it starts nothing, because the missing files may yet be found. */
static enum tl_status install(struct tl_call *call, const struct tl_restore_source *source,
                              struct tl_why *why)
{
    struct restored_member m = {.name = ""};
    enum tl_status restored = place_make(&m, source, tl_opt_value(&call->args, "secret"), why);
    enum tl_status status;

    if (restored != TL_OK)
        return tl_why_wrap(why, restored, "cannot restore '%s'", source->path);
    restored = tl_restore_files(call, source, m.dir, why);
    if (restored != TL_OK && restored != TL_ERR_PARTIAL) {
        tl_tree_remove(m.dir); /* this command made it, and the next try needs the name */
        return restored;
    }
    status = set_up(&m, why);
    if (status == TL_OK && restored == TL_OK && m.owner.other && tl_machine_starts())
        status = start(&m, why);
    if (call->out.format == TL_OUT_TABLE)
        tell(&m);
    return status == TL_OK ? restored
                           : tl_why_wrap(why, status, "the member is restored, but does not run");
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_restore_source source;
    const enum tl_status status = tl_restore_source_find(&source, call->args.word[0], why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot restore '%s'", call->args.word[0]);
    if (tl_opt_given(&call->args, "changes") &&
        !TL_FITS(source.changes, "%s", tl_opt_value(&call->args, "changes")))
        return tl_path_too_long(tl_opt_value(&call->args, "changes"), why);
    return call->args.words == 2 ? tl_restore_files(call, &source, call->args.word[1], why)
                                 : install(call, &source, why);
}

const struct tl_cmd tl_restore_commands[] = {
    {.name = "restore",
     .usage = "FOLDER|BACKUP [DIR] --secret FILE [--alone]",
     .summary = "bring a member back from its backup",
     .more =
         "Of a folder, it restores the newest backup and the changes that were shipped there. It "
         "checks the backup before it writes anything.\n\nWithout DIR, it sets the member up as "
         "`tally init` does. For root with the packages, that is /var/lib/tallystick/NAME, a "
         "context and the running services; otherwise it is ./NAME and a context. With DIR, it "
         "only fills that directory.\n\nThe member votes again once a quorum of the other "
         "members has reported its position. If it is the only voting member, give --alone: it "
         "continues by itself, and whatever it recorded after the backup is lost. Never run a "
         "second copy of the same member. See docs/operate/restore.md.",
     .example = "tally restore /mnt/offsite/acme --secret backup.key --alone",
     .options = options,
     .hints = hints,
     TL_TAKES(1, 2, "the backup, or the folder of backups"),
     .act = act},
    TL_CMD_END};

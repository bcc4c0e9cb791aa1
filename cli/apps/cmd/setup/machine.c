/* Makes folders for the machine's members, and has systemd run their nodes. */
#include "machine.h"

#include "tl/basics.h"

#include <errno.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static enum tl_status folder_make(const char *path, const struct tl_owner *owner,
                                  struct tl_why *why)
{
    if (mkdir(path, 0750) != 0)
        return tl_why_errno(why, errno == EEXIST ? TL_ERR_CONFLICT : TL_ERR_IO,
                            "cannot create \"%s\"", path);
    /* The mode as it is meant, whatever the umask is. */
    if (chmod(path, 0750) != 0 || chown(path, owner->user, owner->group) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot change the owner of \"%s\"", path);
    return TL_OK;
}

enum tl_status tl_machine_dir(char out[TL_PATH_MAX], const char *member,
                              const struct tl_owner *owner, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (!tl_file_exists(TL_MACHINE_MEMBERS))
        status = folder_make(TL_MACHINE_MEMBERS, owner, why);
    if (status == TL_OK && !tl_path_join(out, TL_PATH_MAX, TL_MACHINE_MEMBERS, member))
        status = tl_why_set(why, TL_ERR_LIMIT, "the member's name is too long");
    return status == TL_OK ? folder_make(out, owner, why) : status;
}

enum tl_status tl_machine_backups(const char *folder, const struct tl_owner *owner,
                                  struct tl_why *why)
{
    const enum tl_status status = tl_dir_make(TL_MACHINE_BACKUPS, TL_FILE_PUBLIC, why);

    return status != TL_OK || tl_file_exists(folder) ? status : folder_make(folder, owner, why);
}

const char *tl_machine_member(const char *dir)
{
    static const char machine[] = TL_MACHINE_MEMBERS "/";

    if (geteuid() != 0 || strncmp(dir, machine, strlen(machine)) != 0)
        return NULL;
    return strchr(dir + strlen(machine), '/') == NULL ? dir + strlen(machine) : NULL;
}

bool tl_machine_starts(void)
{
    return tl_file_exists("/run/systemd/system");
}

/* `now` is an option, or NULL. */
static enum tl_status unit_command(const char *verb, const char *now, const char *unit,
                                   struct tl_why *why)
{
    int code = 0;
    pid_t child;

    (void)fflush(stdout);
    child = fork();
    if (child == 0) {
        (void)execlp("systemctl", "systemctl", "--quiet", verb, unit, now, (char *)NULL);
        _exit(127);
    }
    if (child < 0 || waitpid(child, &code, 0) != child)
        return tl_why_errno(why, TL_ERR_IO, "cannot run systemctl");
    if (!WIFEXITED(code) || WEXITSTATUS(code) != 0)
        return tl_why_set(why, TL_ERR_IO, "systemd did not start \"%s\"; see: systemctl status %s",
                          unit, unit);
    return TL_OK;
}

static enum tl_status systemctl(const char *verb, const char *now, const char *name,
                                const char *member, struct tl_why *why)
{
    TL_TEXT(unit, "%s@%s.service", name, member);

    return unit_command(verb, now, unit, why);
}

enum tl_status tl_machine_reload(const char *unit, struct tl_why *why)
{
    const enum tl_status status = unit_command("reload-or-restart", NULL, unit, why);

    return status == TL_OK ? unit_command("enable", NULL, unit, why) : status;
}

enum tl_status tl_machine_start(const char *name, const char *member, struct tl_why *why)
{
    return systemctl("enable", "--now", name, member, why);
}

enum tl_status tl_machine_restart(const char *name, const char *member, struct tl_why *why)
{
    const enum tl_status status = systemctl("enable", NULL, name, member, why);

    return status == TL_OK ? systemctl("restart", NULL, name, member, why) : status;
}

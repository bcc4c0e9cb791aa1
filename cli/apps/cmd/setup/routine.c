/* Checks the options of a member's routine, and writes its files. */
#include "routine.h"

#include "drop_folder.h"
#include "machine.h"
#include "settings_text.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/sibling.h"
#include "base/write_all.h"
#include "send/send_options.h"

#include "tl/keyfile.h"

#include <sys/wait.h>
#include <unistd.h>

#define SMALL_FILE_MAX 4096u

static const struct tl_opt options[] = {TL_ROUTINE_OPTIONS, TL_OPT_END};

static enum tl_status needs_check(const struct tl_args *args, struct tl_why *why)
{
    /* An option, what it needs, and what serves as well. */
    static const char *const needs[][3] = {{"live", "sender"},
                                           {"live", "sender-address"},
                                           {"live", "from"},
                                           {"sender-address", "sender"},
                                           {"sender-phone", "sender"},
                                           {"pay", "sender"},
                                           {"from", "smtp", "login"},
                                           {"smtp", "from"},
                                           {"smtp-user", "smtp", "login"},
                                           {"smtp-user", "smtp-password-file", "login"},
                                           {"smtp-password-file", "smtp-user"},
                                           {"mailbox", "smtp", "login"},
                                           {"staff", "smtp", "login"},
                                           {"login", "from"},
                                           {"login", "client-id"},
                                           {"client-id", "login"},
                                           {"tenant", "login"},
                                           {"client-secret-file", "login"}};

    for (size_t i = 0; i < TL_COUNT(needs); i++)
        if (tl_opt_given(args, needs[i][0]) && !tl_opt_given(args, needs[i][1]) &&
            (needs[i][2] == NULL || !tl_opt_given(args, needs[i][2])))
            return tl_why_set(why, TL_ERR_USAGE, "--%s needs --%s", needs[i][0], needs[i][1]);
    if (tl_opt_given(args, "live") && !tl_settings_zone(args).known)
        return tl_why_set(why, TL_ERR_USAGE,
                          "--live needs --time-zone, such as America/Chicago: your address names "
                          "no state, and this machine's clock is in UTC");
    return TL_OK;
}

static enum tl_status secret_read(struct tl_file_bytes *out, const struct tl_args *args,
                                  const char *option, const char *noun, struct tl_why *why)
{
    const char *path = tl_opt_value(args, option);
    const enum tl_status status =
        path != NULL ? tl_file_read(path, SMALL_FILE_MAX, out, why) : TL_OK;
    size_t len;

    if (path == NULL || status != TL_OK)
        return tl_why_wrap(why, status, "cannot use --%s", option);
    len = strcspn(out->text, "\r\n");
    if (len == 0 || len + strspn(out->text + len, "\r\n") != out->len)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' must hold the %s alone, on one line", path,
                          noun);
    return TL_OK;
}

static enum tl_status backup_key_read(struct tl_routine_setup *setup, const char *path,
                                      struct tl_why *why)
{
    struct tl_keyfile key = {0};
    enum tl_status status = tl_keyfile_load_public(&key, path, why);

    if (status == TL_OK && (key.role != TL_KEY_BACKUP || strlen(path) < 4 ||
                            strcmp(path + strlen(path) - 4, ".pub") != 0))
        status = tl_why_set(why, TL_ERR_USAGE, "give the FILE.pub of: tally backup keygen FILE");
    if (status == TL_OK)
        status = tl_file_read(path, SMALL_FILE_MAX, &setup->backup_key, why);
    tl_keyfile_wipe(&key);
    return tl_why_wrap(why, status, "cannot use --backup-key '%s'", path);
}

/* ---- the check by the program that will read the settings ---- */

/* Gives what it printed; false: it found no fault. */
static bool check_fails(const char *path, char *said, size_t cap)
{
    char program[TL_PATH_MAX];
    size_t len = 0;
    ssize_t got;
    int out[2];
    int code = -1;
    pid_t child;

    if (!tl_sibling_path(program, TL_SEND_PROGRAM) || pipe(out) != 0)
        return true;
    child = fork();
    if (child == 0) {
        if (dup2(out[1], STDOUT_FILENO) >= 0)
            (void)execl(program, program, "run", "--check", "--json", "--config", path,
                        (char *)NULL);
        _exit(127);
    }
    (void)close(out[1]);
    while (len + 1u < cap && (got = read(out[0], said + len, cap - 1u - len)) > 0)
        len += (size_t)got;
    said[len] = '\0';
    (void)close(out[0]);
    return child < 0 || waitpid(child, &code, 0) != child || code != 0;
}

/* The sentence begins with the place in a file that the user never sees. */
static enum tl_status fault_tell(const char *path, const char *said, struct tl_why *why)
{
    struct tl_json *answer = tl_json_try(tl_bytes_str(said));
    const char *text = tl_json_get_chars(tl_json_get(answer, "error"), "text");
    enum tl_status status;

    if (text != NULL && strncmp(text, path, strlen(path)) == 0)
        text += strlen(path) + strspn(text + strlen(path), ":0123456789 ");
    status = text != NULL ? tl_why_set(why, TL_ERR_USAGE, "cannot use the options: %s", text)
                          : tl_why_set(why, TL_ERR_IO,
                                       "cannot start '" TL_SEND_PROGRAM
                                       "': install it in the same folder as tally");
    tl_json_free(answer);
    return status;
}

enum tl_status tl_routine_settings_check(const char *text, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char said[4096] = "";
    const int fd =
        tl_path_join(path, sizeof path, tl_temp_dir(), "tally-XXXXXX") ? mkstemp(path) : -1;
    enum tl_status status = TL_OK;

    if (fd < 0 || !tl_write_all(fd, tl_bytes_str(text)))
        status = tl_why_errno(why, TL_ERR_IO, "cannot write a file in '%s'", tl_temp_dir());
    else if (check_fails(path, said, sizeof said))
        status = fault_tell(path, said, why);
    if (fd >= 0) {
        (void)close(fd);
        (void)unlink(path);
    }
    return status;
}

enum tl_status tl_routine_setup_read(struct tl_routine_setup *setup, const struct tl_args *args,
                                     const struct tl_routine_member *member, struct tl_why *why)
{
    const char *backup_key = tl_opt_value(args, "backup-key");
    enum tl_status status = needs_check(args, why);
    bool any = false;

    *setup = (struct tl_routine_setup){.live = tl_opt_given(args, "live"),
                                       .signs_in = tl_opt_given(args, "login")};
    if (status == TL_OK)
        status = secret_read(&setup->password, args, "smtp-password-file", "password", why);
    if (status == TL_OK)
        status = secret_read(&setup->client_secret, args, "client-secret-file", "secret", why);
    if (status == TL_OK && backup_key != NULL)
        status = backup_key_read(setup, backup_key, why);
    if (member->of_machine)
        TL_FORMAT(setup->backups, TL_MACHINE_BACKUPS "/%s", member->name);
    setup->settings = tl_settings_text(args, member->of_machine ? setup->backups : "backups",
                                       !member->keep_days_open);
    setup->untouched = tl_settings_text(&(struct tl_args){.own = args->own},
                                        member->of_machine ? setup->backups : "backups", true);
    if (status == TL_OK && tl_settings_fill(&setup->settings, args, why) != TL_OK)
        status = tl_why_wrap(why, TL_ERR_USAGE, "cannot use the options");
    for (const struct tl_opt *option = options; option->name != NULL; option++)
        any |= tl_opt_given(args, option->name);
    return status == TL_OK && any ? tl_routine_settings_check(setup->settings, why) : status;
}

/* ---- writing ---- */

static enum tl_status copy_write(const char *dir, const char *name,
                                 const struct tl_file_bytes *bytes, struct tl_why *why)
{
    if (bytes->text == NULL)
        return TL_OK;
    TL_PATH(path, dir, name);
    return tl_file_write(path, tl_bytes(bytes->text, bytes->len), TL_FILE_SECRET, why);
}

/* A member that was made without these options can still get them. */
static bool is_untouched(const struct tl_routine_setup *setup, const char *path)
{
    struct tl_file_bytes file = {NULL, 0};
    const bool same = tl_file_read(path, strlen(setup->untouched), &file, NULL) == TL_OK &&
                      strcmp(file.text, setup->untouched) == 0;

    tl_file_bytes_free(&file);
    return same;
}

/* The settings come last, so that an interrupted command can be repeated. */
static enum tl_status files_write(const struct tl_routine_setup *setup, const char *dir,
                                  struct tl_why *why)
{
    enum tl_status status;
    TL_PATH(settings, dir, TL_ROUTINE_SETTINGS);
    TL_PATH(in, dir, "in");

    if (tl_file_exists(settings) && !is_untouched(setup, settings))
        return tl_why_set(why, TL_ERR_CONFLICT, "'%s' already exists; edit it instead", settings);
    status = tl_drop_folders_make(in, why);
    if (status == TL_OK)
        status = copy_write(dir, TL_SMTP_PASSWORD_FILE, &setup->password, why);
    if (status == TL_OK)
        status = copy_write(dir, TL_CLIENT_SECRET_FILE, &setup->client_secret, why);
    if (status == TL_OK)
        status = copy_write(dir, TL_BACKUP_KEY_FILE, &setup->backup_key, why);
    if (status == TL_OK)
        status = tl_file_write(settings, tl_bytes_str(setup->settings), TL_FILE_SECRET, why);
    return status;
}

enum tl_status tl_routine_setup_write(const struct tl_routine_setup *setup, const char *dir,
                                      struct tl_why *why)
{
    struct tl_owner owner;
    enum tl_status status = TL_OK;

    tl_owner_of(&owner, dir);
    if (setup->backups[0] != '\0')
        status = tl_machine_backups(setup->backups, &owner, why);
    if (status == TL_OK)
        status = tl_owner_begin(&owner, why);
    if (status == TL_OK)
        status = files_write(setup, dir, why);
    tl_owner_end(&owner);
    return status == TL_OK ? tl_custody_begin(dir, why) : status;
}

enum tl_status tl_routine_setup_plain(const char *dir, struct tl_why *why)
{
    static const char machine[] = TL_MACHINE_MEMBERS "/";
    struct tl_routine_setup setup = {.live = false};
    char backups[TL_PATH_MAX] = "backups";
    enum tl_status status;

    if (strncmp(dir, machine, strlen(machine)) == 0)
        TL_FORMAT(backups, TL_MACHINE_BACKUPS "/%s", dir + strlen(machine));
    setup.settings = tl_settings_text(&(struct tl_args){.own = options}, backups, true);
    setup.untouched = tl_mem_copy("", 0);
    status = files_write(&setup, dir, why);
    tl_routine_setup_free(&setup);
    return status;
}

void tl_routine_setup_free(struct tl_routine_setup *setup)
{
    tl_mem_free(setup->settings);
    tl_mem_free(setup->untouched);
    tl_file_bytes_free(&setup->password);
    tl_file_bytes_free(&setup->client_secret);
    tl_file_bytes_free(&setup->backup_key);
}

void tl_routine_setup_tell(const struct tl_routine_setup *setup, const char *dir, bool runs,
                           const char *sudo)
{
    if (setup->signs_in)
        (void)printf("\nsign in to your mailbox\n  %stally send login\n", sudo);
    if (!runs)
        (void)printf("\nstart the routine, which takes your files, closes each day and sends\n"
                     "  %stally run\n",
                     sudo);
    (void)printf("\ndrop your lists of open invoices, and your bank's files, into\n"
                 "  %s/in/lists\n  %s/in/bank\n",
                 dir, dir);
    (void)printf("\nbackups are made every night, but stay on this machine until you follow\n"
                 "  Settings, Backups on the pages, or docs/operate/backup.md\n");
    (void)printf("\n%s\n  %s/" TL_ROUTINE_SETTINGS "\n",
                 setup->live ? "messages go out as they fall due; the settings are in"
                             : "no debtor gets a message until you set 'live: true' in",
                 dir);
}

/* Writes the sites' files, and takes them back if Caddy refuses them. */
#include "private.h"

#include "machine.h"

#include "base/write_all.h"
#include "call/say.h"

#include "tl/basics.h"

#include <fcntl.h>
#include <libgen.h>
#include <sys/wait.h>
#include <unistd.h>

#define FILE_BYTES_MAX (16u << 20)
#define NOT_STARTED    127
#define MARK           "# Written by `tally https`, which replaces it. Remove this line to keep your edits.\n"
#define HSTS           "header Strict-Transport-Security \"max-age=31536000\"\n"

/* ---- the plan ---- */

/* There is no access log, and handle_errors keeps failures out of Caddy's own: URLs hold account
 * numbers, searched names and debtors' secret links. */
static void site_write(struct tl_caddy_site *site, const struct tl_caddy_wish *wish)
{
    TL_FORMAT(site->text,
              MARK
              "https://%s {\n"
              "%s"
              "\t" HSTS "%s"
              "\treverse_proxy %s {\n"
              "\t\ttransport http {\n"
              "\t\t\t# Shorter than idle_seconds, so that no request meets a closing connection.\n"
              "\t\t\tkeepalive 60s\n"
              "\t\t}\n"
              "\t}\n"
              "\t# Without this, Caddy would log the URL, which can hold a name or a secret.\n"
              "\thandle_errors {\n"
              "\t\t" HSTS
              "\t\trespond \"This site is not available now. Try again in a few minutes.\" 502\n"
              "\t}\n"
              "}\n",
              wish->name, wish->local ? "\ttls internal\n" : "",
              wish->kind == TL_SITE_PAGES
                  ? "\t@probes path /livez* /readyz* /metrics*\n\trespond @probes 404\n"
                  : "",
              wish->upstream);
}

static bool has_import(const char *text)
{
    for (const char *line = text; *line != '\0'; line += *line == '\n') {
        line += strspn(line, " \t");
        if (strncmp(line, TL_CADDY_IMPORT, strlen(TL_CADDY_IMPORT)) == 0)
            return true;
        line += strcspn(line, "\n");
    }
    return false;
}

static enum tl_status caddyfile_read(struct tl_caddy *caddy, const char *folder, struct tl_why *why)
{
    struct tl_file_bytes file;
    enum tl_status status;

    if (!tl_file_exists(folder))
        return tl_why_field(why, TL_ERR_USAGE, "caddy", "there is no folder '%s'", folder);
    caddy->had_caddyfile = tl_file_exists(caddy->caddyfile);
    if (!caddy->had_caddyfile)
        return TL_OK;
    status = tl_file_read(caddy->caddyfile, FILE_BYTES_MAX, &file, why);
    if (status != TL_OK)
        return status;
    caddy->imports = has_import(file.text);
    caddy->len = file.len;
    tl_file_bytes_free(&file);
    return TL_OK;
}

enum tl_status tl_caddy_plan(struct tl_caddy *caddy, const struct tl_caddy_wish *wish,
                             struct tl_why *why)
{
    struct tl_caddy_site *site = &caddy->site[wish->kind];
    char copy[TL_PATH_MAX];
    const char *folder;
    enum tl_status status;

    TL_COPY(copy, caddy->caddyfile);
    folder = dirname(copy);
    if (strlen(caddy->caddyfile) >= sizeof copy ||
        snprintf(site->path, sizeof site->path, "%s/tallystick/%s.%s.caddy", folder, wish->member,
                 wish->kind == TL_SITE_PAGES ? "pages" : "portal") >= (int)sizeof site->path)
        return tl_why_set(why, TL_ERR_LIMIT, "the path of the Caddyfile is too long");
    site_write(site, wish);
    status = caddyfile_read(caddy, folder, why);
    if (status != TL_OK || !tl_file_exists(site->path))
        return status;
    status = tl_file_read(site->path, FILE_BYTES_MAX, &site->before, why);
    if (status == TL_OK && strncmp(site->before.text, MARK, strlen(MARK)) != 0)
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "'%s' is your own file, so nothing was changed; edit it, or remove it",
                          site->path);
    return status;
}

/* ---- the files ---- */

/* It appends, so that the file keeps its mode, its owner and any link to it. */
static enum tl_status import_add(const struct tl_caddy *caddy, struct tl_why *why)
{
    static const char lines[] = "\n# The sites that `tally https` writes.\n" TL_CADDY_IMPORT "\n";
    enum tl_status status = TL_OK;
    int fd;

    if (!caddy->had_caddyfile)
        return tl_file_create(caddy->caddyfile, tl_bytes_str(&lines[1]), TL_FILE_PUBLIC, why);
    fd = open(caddy->caddyfile, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (fd < 0 || !tl_write_all(fd, tl_bytes_str(lines)) || fsync(fd) != 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot add a line to '%s'", caddy->caddyfile);
    if (fd >= 0)
        (void)close(fd);
    return status;
}

static bool changes(const struct tl_caddy_site *site)
{
    return site->path[0] != '\0' &&
           (site->before.text == NULL || strcmp(site->before.text, site->text) != 0);
}

static enum tl_status sites_write(const struct tl_caddy *caddy, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < TL_SITE_KINDS && status == TL_OK; i++) {
        const struct tl_caddy_site *site = &caddy->site[i];
        char folder[TL_PATH_MAX];

        if (!changes(site))
            continue;
        (void)memcpy(folder, site->path, sizeof folder);
        status = tl_dir_make(dirname(folder), TL_FILE_PUBLIC, why);
        if (status == TL_OK)
            status = tl_file_write(site->path, tl_bytes_str(site->text), TL_FILE_PUBLIC, why);
    }
    return status;
}

static void sites_restore(const struct tl_caddy *caddy)
{
    for (size_t i = 0; i < TL_SITE_KINDS; i++) {
        const struct tl_caddy_site *site = &caddy->site[i];
        struct tl_why why = {0};

        if (changes(site) && tl_file_exists(site->path) &&
            (site->before.text == NULL
                 ? tl_file_remove(site->path, &why)
                 : tl_file_write(site->path, tl_bytes(site->before.text, site->before.len),
                                 TL_FILE_PUBLIC, &why)) != TL_OK)
            tl_warning("cannot take the change back: %s", why.text);
    }
}

static void import_remove(const struct tl_caddy *caddy)
{
    if ((caddy->had_caddyfile ? truncate(caddy->caddyfile, (off_t)caddy->len)
                              : unlink(caddy->caddyfile)) != 0)
        tl_warning("check that '%s' does not end with: " TL_CADDY_IMPORT, caddy->caddyfile);
}

/* ---- Caddy ---- */

/* `caddy validate` would also create the owner's log files and an authority, as root. */
static pid_t adapt_start(const char *caddyfile, int errors)
{
    const pid_t child = fork();

    if (child == 0) {
        (void)dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
        (void)dup2(errors, STDERR_FILENO);
        (void)execlp("caddy", "caddy", "adapt", "--adapter", "caddyfile", "--config", caddyfile,
                     (char *)NULL);
        _exit(NOT_STARTED);
    }
    return child;
}

static void last_line_read(FILE *from, char out[TL_WHY_MAX])
{
    char line[TL_WHY_MAX];
    bool starts = true;

    if (fseek(from, 0, SEEK_SET) != 0)
        return;
    while (fgets(line, sizeof line, from) != NULL) {
        if (starts && line[0] != '\n')
            tl_shorten(out, TL_WHY_MAX, "%.*s", (int)strcspn(line, "\n"), line);
        starts = strchr(line, '\n') != NULL;
    }
}

static enum tl_status check(const char *caddyfile, struct tl_why *why)
{
    FILE *errors = tmpfile();
    const pid_t child = errors != NULL ? adapt_start(caddyfile, fileno(errors)) : -1;
    char said[TL_WHY_MAX] = "";
    enum tl_status status = TL_OK;
    int code = 0;

    if (child < 0 || waitpid(child, &code, 0) != child) {
        status = tl_why_errno(why, TL_ERR_IO, "cannot run caddy");
    } else if (WIFEXITED(code) && WEXITSTATUS(code) == NOT_STARTED) {
        status = tl_why_field(why, TL_ERR_USAGE, "caddy", "the program caddy is not installed");
    } else if (code != 0) {
        last_line_read(errors, said);
        status = tl_why_field(why, TL_ERR_USAGE, "caddyfile",
                              "Caddy refuses the result, so nothing was changed: %s", said);
    }
    if (errors != NULL)
        (void)fclose(errors);
    return status;
}

enum tl_status tl_caddy_apply(const struct tl_caddy *caddy, bool load, struct tl_why *why)
{
    enum tl_status status = sites_write(caddy, why);
    const bool appends = status == TL_OK && !caddy->imports;

    if (appends)
        status = import_add(caddy, why);
    if (status == TL_OK)
        status = check(caddy->caddyfile, why);
    if (status == TL_OK && load)
        status = tl_why_wrap(why, tl_machine_reload("caddy.service", why),
                             "nothing was changed; another web server may have port 80 or 443");
    if (status != TL_OK && appends)
        import_remove(caddy);
    if (status != TL_OK)
        sites_restore(caddy);
    return status;
}

void tl_caddy_fini(struct tl_caddy *caddy)
{
    for (size_t i = 0; i < TL_SITE_KINDS; i++)
        tl_file_bytes_free(&caddy->site[i].before);
}

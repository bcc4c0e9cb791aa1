/* Reads the addresses in serve.yaml and portal.yaml, and checks host names. */
#include "site.h"

#include "portal.h"

#include "base/mem.h"
#include "fields/edit.h"
#include "fields/fields.h"

#include "tl/staff.h"

#include <arpa/inet.h>
#include <errno.h>
#include <strings.h>
#include <sys/stat.h>

#define PORTAL_LISTEN "127.0.0.1:7490"
#define HOSTS_MAX     16u
#define DIGITS        "0123456789"
#define LABEL         "abcdefghijklmnopqrstuvwxyz" DIGITS "-"

static bool begins(const char *text, const char *with)
{
    return strncasecmp(text, with, strlen(with)) == 0;
}

static bool is_port(const char *text)
{
    const unsigned long port = strtoul(text, NULL, 10);

    return text[strspn(text, DIGITS)] == '\0' && text[0] != '0' && port >= 1 && port <= UINT16_MAX;
}

/* ---- the files ---- */

/* Leaves `fields` empty only if the file is surely not there. */
static enum tl_status file_open(struct tl_fields *fields, char path[TL_PATH_MAX], const char *dir,
                                const char *name, struct tl_why *why)
{
    struct stat info;

    *fields = (struct tl_fields){.status = TL_OK};
    if (!tl_path_join(path, TL_PATH_MAX, dir, name))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of '%s' is too long", dir);
    return stat(path, &info) != 0 && errno == ENOENT ? TL_OK : tl_fields_open(fields, path, why);
}

static const char *scalar(const struct tl_yaml_node *node)
{
    return node != NULL && node->kind == TL_YAML_SCALAR ? (const char *)node->text.ptr : NULL;
}

static const struct tl_yaml_node *first_host(const struct tl_fields *fields)
{
    const struct tl_yaml_node *hosts = tl_fields_at(fields->doc.root, "hosts");

    return hosts != NULL && hosts->kind == TL_YAML_LIST ? hosts->first : NULL;
}

static bool listen_read(struct tl_site *site, const char *listen)
{
    const char *colon = strrchr(listen, ':');

    if (colon == NULL || !is_port(colon + 1) || strlen(listen) >= sizeof site->local ||
        listen[strspn(listen, DIGITS "abcdefABCDEF.:[]")] != '\0')
        return false;
    site->loopback = begins(listen, "127.") || begins(listen, "[::1]:");
    if (begins(listen, "0.0.0.0:") || begins(listen, "[::]:"))
        TL_FORMAT(site->local, "%s%s", listen[0] == '[' ? "[::1]" : "127.0.0.1", colon);
    else
        TL_COPY(site->local, listen);
    return true;
}

enum tl_status tl_site_read(struct tl_site *site, const char *dir, enum tl_site_kind kind,
                            struct tl_why *why)
{
    const bool pages = kind == TL_SITE_PAGES;
    struct tl_fields fields;
    char path[TL_PATH_MAX];
    enum tl_status status =
        file_open(&fields, path, dir, pages ? TL_SERVE_SETTINGS : TL_PORTAL_SETTINGS, why);
    const char *listen;
    const char *name;

    if (status != TL_OK)
        return status;
    *site = (struct tl_site){.has_file = tl_file_exists(path)};
    listen = scalar(tl_fields_at(fields.doc.root, "listen"));
    name = scalar(pages ? first_host(&fields) : tl_fields_at(fields.doc.root, "url"));
    site->second_factor =
        tl_is_filled(scalar(tl_fields_at(fields.doc.root, "second_factor"))) &&
        strcmp(scalar(tl_fields_at(fields.doc.root, "second_factor")), "required") == 0;
    if (listen == NULL)
        listen = pages ? TL_STAFF_LISTEN : PORTAL_LISTEN;
    if (!listen_read(site, listen))
        status =
            tl_why_set(why, TL_ERR_USAGE, "'listen' in '%s' must be like %s, with a fixed port",
                       path, TL_STAFF_LISTEN);
    if (name != NULL) {
        const struct tl_bytes bare = tl_bytes_str(name);

        (void)TL_FITS(site->url, "%s%.*s", pages ? "https://" : "",
                      (int)(bare.len - (bare.len > 0 && name[bare.len - 1u] == '/')), name);
    }
    tl_fields_close(&fields);
    return status;
}

/* The caller's YAML list; NULL: it would be too long. */
static char *hosts_with(const struct tl_fields *fields, const char *name)
{
    char *text = NULL;
    size_t len = 0;
    size_t count = 1;
    FILE *to = tl_mem_stream(&text, &len);

    (void)fputc('[', to);
    tl_fields_quote(to, name);
    for (const struct tl_yaml_node *host = first_host(fields); host != NULL; host = host->next) {
        if (scalar(host) == NULL || strcasecmp(scalar(host), name) == 0)
            continue;
        (void)fputs(", ", to);
        tl_fields_quote(to, scalar(host));
        count++;
    }
    (void)fputc(']', to);
    if (fclose(to) != 0)
        tl_mem_out();
    if (count <= HOSTS_MAX)
        return text;
    free(text);
    return NULL;
}

static enum tl_status hosts_write(const char *path, const char *hosts, bool guard, bool dry_run,
                                  struct tl_why *why)
{
    static const char first[] = "# The server; docs/reference/settings.md has every setting.\n"
                                "hosts: []\n";
    struct tl_file_bytes file = {NULL, 0};
    struct stat info = {.st_mode = S_IROTH};
    enum tl_status status =
        stat(path, &info) == 0 ? tl_file_read(path, TL_YAML_BYTES_MAX, &file, why) : TL_OK;
    char *text =
        file.len > 0 ? tl_mem_copy(file.text, file.len) : tl_mem_copy(first, strlen(first));

    if (status == TL_OK)
        status = tl_fields_edit(
            &text, &(struct tl_fields_edit){.key = "hosts", .value = hosts, .bare = true}, why);
    if (status == TL_OK && guard)
        status = tl_fields_edit(
            &text,
            &(struct tl_fields_edit){.key = "second_factor", .value = "required", .bare = true},
            why);
    if (status == TL_OK && !dry_run)
        status =
            tl_file_write(path, tl_bytes_str(text),
                          (info.st_mode & S_IROTH) != 0 ? TL_FILE_PUBLIC : TL_FILE_SECRET, why);
    tl_file_bytes_free(&file);
    tl_mem_free(text);
    return status;
}

enum tl_status tl_site_host_put(const char *dir, const char *name, bool dry_run, struct tl_why *why)
{
    struct tl_fields fields;
    char path[TL_PATH_MAX];
    enum tl_status status = file_open(&fields, path, dir, TL_SERVE_SETTINGS, why);
    const char *first;

    if (status != TL_OK)
        return status;
    first = scalar(first_host(&fields));
    if (first == NULL || strcmp(first, name) != 0) {
        /* Pages that get their first name are new to the world outside. */
        const bool guard = first == NULL &&
                           tl_fields_at(fields.doc.root, "second_factor") == NULL &&
                           tl_fields_at(fields.doc.root, "single_sign_on") == NULL;
        char *hosts = hosts_with(&fields, name);

        status = hosts != NULL
                     ? hosts_write(path, hosts, guard, dry_run, why)
                     : tl_why_set(why, TL_ERR_LIMIT, "it has %u names; remove one", HOSTS_MAX);
        free(hosts);
    }
    tl_fields_close(&fields);
    return tl_why_wrap(why, status, "cannot set 'hosts' in '%s'", path);
}

/* ---- names ---- */

static bool is_host(const char *host)
{
    const char *label = host;
    uint8_t address[4];

    if (host[strspn(host, DIGITS ".")] == '\0')
        return inet_pton(AF_INET, host, address) == 1;
    for (;;) {
        const size_t len = strspn(label, LABEL);

        if (len == 0 || len > 63 || label[0] == '-' || label[len - 1u] == '-')
            return false;
        if (label[len] != '.')
            return label[len] == '\0' && strlen(host) <= 253;
        label += len + 1u;
    }
}

enum tl_status tl_site_name_read(char out[TL_SITE_NAME_TEXT], const char *typed, struct tl_why *why)
{
    const char *name = typed + (begins(typed, "https://") ? 8 : 0);
    const size_t len = strlen(name);
    char *colon;
    bool sound = tl_fits(out, TL_SITE_NAME_TEXT, "%.*s",
                         (int)(len - (len > 0 && name[len - 1u] == '/')), name);

    for (char *at = out; *at != '\0'; at++)
        *at = (char)(*at >= 'A' && *at <= 'Z' ? *at - 'A' + 'a' : *at);
    colon = strchr(out, ':');
    if (colon != NULL)
        *colon = '\0';
    sound = sound && is_host(out) &&
            (colon == NULL || (is_port(colon + 1) && strcmp(colon + 1, "80") != 0));
    if (colon != NULL && strcmp(colon + 1, "443") != 0)
        *colon = ':';
    return sound ? TL_OK
                 : tl_why_set(why, TL_ERR_USAGE,
                              "'%s' is not a host name like ledger.example.com; leave out any "
                              "path, and write other alphabets in their xn-- form",
                              TL_BRIEF(80, typed));
}

bool tl_site_name_is_public(const char *name)
{
    static const char *const private_ends[] = {".local", ".localhost", ".localdomain", ".internal",
                                               ".lan",   ".home",      ".corp",        ".intranet",
                                               ".arpa",  ".test",      ".example",     ".invalid"};
    const size_t len = strcspn(name, ":");

    if (memchr(name, '.', len) == NULL || strspn(name, DIGITS ".") == len)
        return false;
    for (size_t i = 0; i < TL_COUNT(private_ends); i++) {
        const size_t end = strlen(private_ends[i]);

        if (len >= end && strncmp(name + len - end, private_ends[i], end) == 0)
            return false;
    }
    return true;
}

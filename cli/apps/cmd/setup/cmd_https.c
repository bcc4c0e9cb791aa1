/* tally https: puts the pages and the portal on their host names, behind Caddy. */
#include "commands.h"
#include "first.h"
#include "machine.h"
#include "portal.h"
#include "private.h"

#include "base/tree.h"
#include "debtor/portal_key.h"
#include "workspace/inside.h"

#include <libgen.h>
#include <unistd.h>

#define PORTAL_PORT    7490u
#define ROOT_BYTES_MAX 65536u
#define ROOT_WAIT_MS   10000u

static const char *const site_words[TL_SITE_KINDS] = {"pages", "portal"};

struct https {
    struct tl_call *call;
    bool local;
    bool dry_run;
    bool loads; /* systemd runs the Caddy that reads this file */
    char dir[TL_PATH_MAX];
    const char *unit; /* the member's name in its services, if systemd runs them; else NULL */
    char name[TL_SITE_KINDS][TL_SITE_NAME_TEXT]; /* empty: that site stays as it is */
    char url[TL_SITE_KINDS][TL_SITE_URL_TEXT];
    struct tl_site site[TL_SITE_KINDS];
    struct tl_portal_setup portal;
    struct tl_caddy caddy;
    const char *root_from;
    char root[TL_PATH_MAX]; /* the copy, once it is made */
};

/* ---- the plan, which changes nothing ---- */

static enum tl_status name_read(struct https *h, enum tl_site_kind kind, struct tl_why *why)
{
    const char *typed = tl_opt_value(&h->call->args, site_words[kind]);
    char name[TL_SITE_NAME_TEXT];
    const enum tl_status status = typed != NULL ? tl_site_name_read(name, typed, why) : TL_OK;

    if (typed == NULL || status != TL_OK)
        return status;
    if (!h->local && !tl_site_name_is_public(name))
        return tl_why_field(why, TL_ERR_USAGE, "local",
                            "no public certificate authority signs for '%s'", name);
    TL_COPY(h->name[kind], name);
    TL_FORMAT(h->url[kind], "https://%s", name);
    return TL_OK;
}

static enum tl_status options_read(struct https *h, struct tl_why *why)
{
    struct tl_args *args = &h->call->args;
    const char *caddyfile = tl_opt_value(args, "caddyfile");
    enum tl_status status;

    h->local = tl_opt_given(args, "local");
    h->dry_run = tl_opt_given(args, "dry-run");
    h->root_from = tl_opt_value(args, "caddy-root");
    h->caddy.caddyfile = caddyfile != NULL ? caddyfile : TL_CADDYFILE;
    h->loads =
        strcmp(h->caddy.caddyfile, TL_CADDYFILE) == 0 && geteuid() == 0 && tl_machine_starts();
    status = name_read(h, TL_SITE_PAGES, why);
    if (status == TL_OK)
        status = name_read(h, TL_SITE_PORTAL, why);
    if (status != TL_OK)
        return status;
    if (h->root_from != NULL && !h->local)
        return tl_why_set(why, TL_ERR_USAGE, "--caddy-root has no effect without --local");
    if (strcmp(h->name[TL_SITE_PAGES], h->name[TL_SITE_PORTAL]) == 0)
        return tl_why_set(why, TL_ERR_USAGE,
                          "give --pages NAME or --portal NAME, or both with different names");
    return TL_OK;
}

static enum tl_status member_find(struct https *h, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = tl_workspace_identity(h->call->ws, why);

    if (status == TL_OK)
        status = tl_path_whole(path, h->call->ws->config.genesis, why);
    if (status != TL_OK)
        return status;
    TL_COPY(h->dir, dirname(path));
    h->portal = (struct tl_portal_setup){.dir = h->dir, .member = tl_machine_member(h->dir)};
    h->unit = tl_machine_starts() ? h->portal.member : NULL;
    return TL_OK;
}

static enum tl_status portal_plan(struct https *h, struct tl_why *why)
{
    struct tl_site *site = &h->site[TL_SITE_PORTAL];
    char key[TL_PATH_MAX];
    enum tl_status status;

    h->portal.url = h->url[TL_SITE_PORTAL];
    h->portal.listen = site->local;
    status = tl_portal_setup_check(&h->portal, why);
    if (status == TL_OK)
        status = tl_portal_key_find(h->call->ws, key, why);
    if (status == TL_OK && !site->has_file)
        status = tl_free_address(PORTAL_PORT, site->local, sizeof site->local, why);
    if (status == TL_OK && site->url[0] != '\0' && strcmp(site->url, h->portal.url) != 0)
        tl_warning("messages that have gone out link to %s; redirect that address yourself, "
                   "because their links to opt out must keep working",
                   site->url);
    return status;
}

static enum tl_status site_plan(struct https *h, enum tl_site_kind kind, struct tl_why *why)
{
    const struct tl_caddy_wish wish = {
        kind, h->portal.member != NULL ? h->portal.member : h->call->ws->key.member, h->name[kind],
        h->site[kind].local, h->local};
    enum tl_status status;

    if (h->name[kind][0] == '\0')
        return TL_OK;
    status = tl_site_read(&h->site[kind], h->dir, kind, why);
    if (status == TL_OK)
        status = kind == TL_SITE_PORTAL ? portal_plan(h, why)
                                        : tl_site_host_put(h->dir, h->name[kind], true, why);
    if (status == TL_OK && !h->site[kind].loopback)
        tl_warning("other machines can also reach the %s without TLS; set 'listen' to 127.0.0.1, "
                   "and run this command again",
                   site_words[kind]);
    return status == TL_OK ? tl_caddy_plan(&h->caddy, &wish, why) : status;
}

/* ---- the change ---- */

/* Caddy makes its authority when it loads the first site that needs one. */
static enum tl_status root_read(const struct https *h, struct tl_file_bytes *out,
                                struct tl_why *why)
{
    static const char begin[] = "-----BEGIN CERTIFICATE-----";
    const char *from = h->root_from != NULL ? h->root_from : TL_CADDY_ROOT;
    enum tl_status status;

    for (uint32_t ms = 0; h->loads && ms < ROOT_WAIT_MS && !tl_file_exists(from); ms += 100)
        tl_clock_sleep_ms(100);
    status = tl_file_read(from, ROOT_BYTES_MAX, out, why);
    if (status == TL_OK &&
        (strncmp(out->text, begin, strlen(begin)) != 0 || strstr(out->text, "PRIVATE KEY") != NULL))
        return tl_why_set(why, TL_ERR_ENCODING, "'%s' is not a certificate alone", from);
    return status;
}

static enum tl_status root_write(struct https *h, const struct tl_file_bytes *root,
                                 struct tl_why *why)
{
    if (!tl_path_join(h->root, sizeof h->root, h->dir, TL_SITE_ROOT_FILE))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of '%s' is too long", h->dir);
    return tl_file_write(h->root, tl_bytes(root->text, root->len), TL_FILE_PUBLIC, why);
}

static enum tl_status directory_change(struct https *h, struct tl_why *why)
{
    struct tl_file_bytes root = {NULL, 0};
    struct tl_why unread = {0};
    const bool has_root = h->local && root_read(h, &root, &unread) == TL_OK;
    struct tl_owner owner;
    enum tl_status status;

    if (h->local && !has_root)
        tl_warning("%s; run this command again once Caddy has loaded the sites, to get the "
                   "certificate that browsers must trust",
                   unread.text);
    tl_owner_of(&owner, h->dir);
    status = tl_owner_begin(&owner, why);
    if (status == TL_OK && h->name[TL_SITE_PAGES][0] != '\0')
        status = tl_site_host_put(h->dir, h->name[TL_SITE_PAGES], false, why);
    if (status == TL_OK && has_root)
        status = root_write(h, &root, why);
    tl_owner_end(&owner);
    tl_file_bytes_free(&root);
    return status;
}

/* Caddy comes first, so that no link leads to a name that it has refused. */
static enum tl_status apply(struct https *h, struct tl_why *why)
{
    enum tl_status status = tl_caddy_apply(&h->caddy, h->loads, why);

    if (status != TL_OK)
        return status;
    status = directory_change(h, why);
    if (status == TL_OK && h->unit != NULL && h->name[TL_SITE_PAGES][0] != '\0')
        status = tl_machine_restart(TL_UNIT_PAGES, h->unit, why);
    if (status == TL_OK)
        status = tl_portal_setup_write(&h->portal, why);
    if (status == TL_OK)
        status = tl_portal_setup_start(&h->portal, why);
    return tl_why_wrap(why, status, "Caddy has the sites, but run this command again");
}

/* ---- the result ---- */

static void plan_tell(const struct https *h)
{
    for (size_t i = 0; i < TL_SITE_KINDS; i++)
        if (h->name[i][0] != '\0')
            (void)printf("\nit would write %s\n%s", h->caddy.site[i].path, h->caddy.site[i].text);
    if (!h->caddy.imports)
        (void)printf("\nit would add to %s\n" TL_CADDY_IMPORT "\n", h->caddy.caddyfile);
    (void)printf("\nit would set the names in the member's settings; nothing was changed\n");
}

static void steps_tell(const struct https *h)
{
    if (!h->loads)
        (void)printf("\nhave Caddy load the sites\n  caddy reload --config %s\n",
                     h->caddy.caddyfile);
    if (h->unit == NULL && h->name[TL_SITE_PAGES][0] != '\0')
        (void)printf("\nstart or restart the pages\n  tally serve\n");
    if (h->unit == NULL && h->name[TL_SITE_PORTAL][0] != '\0')
        (void)printf("\nstart or restart the portal\n  tally portal\n");
    if (h->root[0] != '\0')
        (void)printf("\nhave each computer trust this certificate authority\n  %s\n", h->root);
    (void)printf("\npoint each name at this machine, open ports 80 and 443, and check\n"
                 "  %stally doctor\n",
                 h->portal.member != NULL ? "sudo " : "");
}

static void tell(const struct https *h)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("pages", "pages", TEXT),
        TL_COLUMN("portal", "portal", TEXT),
        TL_COLUMN("authority", "certificates", WORD),
        TL_COLUMN("root", "root certificate", TEXT, .in = TL_IN_DATA),
        TL_COLUMN("sites", "sites", TREE, .in = TL_IN_JSON),
        TL_COLUMN("dry_run", "dry run", FLAG, .in = TL_IN_DATA),
        TL_COLUMN("loaded", "Caddy has loaded them", FLAG),
        TL_COLUMN_END};
    struct tl_json *row = tl_json_object();
    struct tl_json *sites = tl_json_object();

    for (size_t i = 0; i < TL_SITE_KINDS; i++)
        if (h->name[i][0] != '\0') {
            tl_json_set_str(row, site_words[i], h->url[i]);
            tl_json_set_str(sites, h->caddy.site[i].path, h->caddy.site[i].text);
        }
    TL_SET(row, TL_STR("authority", h->local ? "local" : "public"), TL_FILLED("root", h->root),
           TL_TREE("sites", sites), TL_BOOL("dry_run", h->dry_run),
           TL_BOOL("loaded", h->loads && !h->dry_run));
    tl_out_one(&h->call->out, columns, tl_json_keep(row));
    if (h->call->out.format == TL_OUT_TABLE)
        (h->dry_run ? plan_tell : steps_tell)(h);
    tl_json_free(row);
}

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct https h = {.call = call};
    enum tl_status status = options_read(&h, why);

    if (status == TL_OK)
        status = member_find(&h, why);
    if (status == TL_OK)
        status = site_plan(&h, TL_SITE_PAGES, why);
    if (status == TL_OK)
        status = site_plan(&h, TL_SITE_PORTAL, why);
    if (status == TL_OK && !h.dry_run)
        status = apply(&h, why);
    if (status == TL_OK)
        tell(&h);
    tl_caddy_fini(&h.caddy);
    return status;
}

static const struct tl_opt options[] = {
    {"pages", "NAME", "the host name of the staff's pages and the API"},
    {"portal", "NAME", "the host name of the debtors' portal"},
    {"local", NULL, "use Caddy's own certificate authority, for names that are not public"},
    {"dry-run", NULL, "only show what would be written"},
    {"caddyfile", "FILE", "Caddy's configuration (default: " TL_CADDYFILE ")"},
    {"caddy-root", "FILE", "with --local: Caddy's root.crt, if it is not where Debian keeps it"},
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"caddy", "install it with: sudo apt install caddy"},
    {"caddyfile", "each site there needs braces, and a name that no other site has"},
    {"local", "for a name that only your office knows, add --local"},
    {NULL, NULL}};

/* ---- the commands ---- */

const struct tl_cmd tl_https_commands[] = {
    {.name = "https",
     .usage = "[--pages NAME] [--portal NAME] [--local]",
     .summary = "put the pages and the portal on their names, with TLS",
     .more =
         "Caddy gets and renews the certificates, which means that you accept the terms of its "
         "certificate authorities. The command writes one file for each site into the folder "
         "'tallystick' beside the Caddyfile, and adds one line to that. It puts the names into "
         "serve.yaml, portal.yaml and send.yaml. As root, it reloads Caddy and restarts the "
         "member's services. You can run it again, and a site that you leave out stays as it is.",
     .example = "tally https --pages ledger.example.com --portal pay.example.com\n"
                "tally https --pages ledger.office.internal --local",
     .options = options,
     .hints = hints,
     .act = act},
    TL_CMD_END};

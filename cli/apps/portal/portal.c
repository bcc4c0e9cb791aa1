/* Starts the portal's parts, waits for a signal, and stops them. */
#include "portal.h"

#include "base/mem.h"
#include "base/tree.h"
#include "call/say.h"
#include "debtor/portal_key.h"
#include "own_key.h"
#include "pages/portal_areas.h"
#include "process.h"
#include "settings/portal_settings.h"
#include "settings/portal_watch.h"
#include "workspace/inside.h"

#include "tl/debtor.h"

#include <libgen.h>

#define SETTINGS_FILE "portal.yaml"

struct portal {
    struct tl_portal_settings *settings;
    struct tl_portal_watch watch;
    bool follows;
    struct tl_http_bound bound;
    char listen[TL_HTTP_ADDRESS_TEXT]; /* after a renewal */
    struct tl_workspace_config config;
    char key[TL_PATH_MAX];
    struct tl_keys *keys;
    struct tl_web *web;
    struct tl_httpd *http;
};

static void serve(void *host, const struct tl_http_ask *ask, struct tl_http_answer *answer)
{
    tl_web_serve(((struct portal *)host)->web, ask, answer);
}

static bool admits_upload(void *host, const struct tl_http_ask *ask)
{
    return tl_web_admits_upload(((struct portal *)host)->web, ask);
}

static enum tl_status read_settings(struct tl_portal_settings *settings, const struct tl_call *call,
                                    struct tl_why *why)
{
    enum tl_status status =
        tl_serve_settings_open(&settings->server, tl_opt_value(&call->args, "config"),
                               call->ws->config.genesis, SETTINGS_FILE, why);

    if (status == TL_OK)
        status = tl_portal_settings_read(settings, why);
    return tl_why_wrap(why, status, "cannot use the settings");
}

/* People must be able to opt out while the node is down. */
static enum tl_status find_key(struct portal *p, struct tl_workspace *ws, struct tl_why *why)
{
    const enum tl_status status = tl_portal_key_find(ws, p->key, why);

    return status == TL_ERR_UNREACHABLE ? TL_OK : status;
}

static enum tl_status open_site(struct portal *p, struct tl_why *why)
{
    struct tl_serve_settings *server = &p->settings->server;
    enum tl_status status = tl_keys_open(&p->keys, &p->config, server->workers, why);

    if (status == TL_OK)
        status = tl_web_open(
            &p->web,
            &(struct tl_web_config){&p->config, server, p->keys, &tl_portal_pages, p->settings},
            why);
    if (status == TL_OK)
        status = tl_httpd_start(&p->http, &server->http,
                                (struct tl_http_site){serve, admits_upload, p}, &p->bound, why);
    return status;
}

/* Requests that are at work get their answers first. */
static void close_site(struct portal *p)
{
    tl_httpd_stop(p->http);
    tl_web_close(p->web);
    tl_keys_close(p->keys);
    tl_portal_settings_close(p->settings);
    tl_mem_free(p->settings);
    p->http = NULL;
    p->web = NULL;
    p->keys = NULL;
}

/* The routine knows only the file beside the genesis file. */
static bool follows_routine(const struct tl_call *call)
{
    const char *named = tl_opt_value(&call->args, "config");
    char usual[TL_PATH_MAX];
    char whole[2][TL_PATH_MAX];

    return named == NULL || (tl_path_whole(whole[0], call->ws->config.genesis, NULL) == TL_OK &&
                             tl_path_whole(whole[1], named, NULL) == TL_OK &&
                             tl_path_join(usual, sizeof usual, dirname(whole[0]), SETTINGS_FILE) &&
                             strcmp(usual, whole[1]) == 0);
}

/* So that the routine's first copy of the same file is no change. */
static struct tl_json *file_as_copy(const struct tl_portal_settings *settings)
{
    struct tl_json *copy = tl_json_object();
    struct tl_file_bytes file = {NULL, 0};
    char path[TL_PATH_MAX];

    if (settings->server.fields.doc.root != NULL &&
        tl_path_join(path, sizeof path, settings->server.fields.folder, SETTINGS_FILE) &&
        tl_file_read(path, TL_YAML_BYTES_MAX, &file, NULL) == TL_OK)
        tl_json_set_str(copy, "text", file.text);
    tl_json_set(copy, "secrets", tl_json_object());
    tl_file_bytes_free(&file);
    return copy;
}

/* The file counts at the start.  The routine's copy gives only the secrets that it names. */
static enum tl_status start(struct portal *p, struct tl_call *call, struct tl_why *why)
{
    const char *listen = tl_opt_value(&call->args, "listen");
    enum tl_status status = tl_workspace_identity(call->ws, why);

    if (status == TL_OK)
        status = read_settings(p->settings, call, why);
    if (status == TL_OK)
        status = find_key(p, call->ws, why);
    if (status != TL_OK)
        return status;
    if (listen != NULL)
        p->settings->server.http.listen = listen;
    p->config = call->ws->config;
    p->config.listener = (struct tl_listener){.message = NULL};
    if (strcmp(p->key, p->config.key) != 0) /* a reporting database belongs to one key */
        p->config.book = NULL;
    p->config.key = p->key;
    p->follows = follows_routine(call);
    if (p->follows)
        (void)tl_portal_watch_look(&p->watch);
    if (p->watch.copy == NULL)
        p->watch.copy = file_as_copy(p->settings);
    status = tl_portal_settings_secrets(p->settings, tl_json_get(p->watch.copy, "secrets"), why);
    /* systemd would not try again after a fault of the settings. */
    if (status != TL_OK && p->watch.for_another_key)
        return tl_why_wrap(why, TL_ERR_STALE,
                           "the routine has yet to pass on the secrets for the portal's new key");
    if (status == TL_OK)
        status = open_site(p, why);
    if (status == TL_OK)
        tl_process_announce(call, &p->bound);
    return status;
}

static enum tl_status copy_read(const struct portal *p, struct tl_portal_settings *fresh,
                                struct tl_why *why)
{
    char genesis[TL_PATH_MAX];
    enum tl_status status = tl_path_whole(genesis, p->config.genesis, why);

    if (status == TL_OK)
        status = tl_fields_parse(&fresh->server.fields,
                                 tl_bytes_str(tl_json_get_str(p->watch.copy, "text")),
                                 dirname(genesis), why);
    fresh->server.fields.doc.name = SETTINGS_FILE;
    if (status == TL_OK)
        status = tl_portal_settings_read(fresh, why);
    return status == TL_OK
               ? tl_portal_settings_secrets(fresh, tl_json_get(p->watch.copy, "secrets"), why)
               : status;
}

/* It stays at its address, which the proxy knows. */
static enum tl_status renew(struct portal *p, struct tl_why *why)
{
    struct tl_portal_settings *fresh = tl_mem_new(1, sizeof *fresh);
    struct tl_why fault = {0};

    if (copy_read(p, fresh, &fault) != TL_OK) {
        tl_warning("the portal keeps its earlier settings: %s", fault.text);
        tl_portal_settings_close(fresh);
        tl_mem_free(fresh);
        return TL_OK;
    }
    TL_COPY(p->listen, p->bound.address);
    fresh->server.http.listen = p->listen;
    close_site(p);
    p->settings = fresh;
    return open_site(p, why);
}

enum tl_status tl_portal_act(struct tl_call *call, struct tl_why *why)
{
    struct portal p = {.settings = tl_mem_new(1, sizeof *p.settings)};
    struct tl_own_key key = {.config = &p.config};
    enum tl_status status;

    p.watch.config = &p.config;
    tl_process_prepare();
    status = start(&p, call, why);
    while (status == TL_OK && !tl_own_key_is_replaced(&key) && !tl_process_signal_came())
        if (p.follows && tl_portal_watch_look(&p.watch))
            status = renew(&p, why);
    close_site(&p);
    tl_portal_watch_close(&p.watch);
    return status == TL_OK ? tl_own_key_outcome(&key, why) : status;
}

enum tl_status tl_portal_link_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_portal_settings settings = {.url = NULL};
    struct tl_debtor_invite_request request = {.case_name.name = call->args.word[0],
                                               .revoke = tl_opt_given(&call->args, "revoke")};
    int64_t debtor = 0;
    enum tl_status status = tl_opt_number(&call->args, "debtor", 0, &debtor);

    if (status == TL_OK)
        status = tl_workspace_identity(call->ws, why);
    if (status == TL_OK)
        status = read_settings(&settings, call, why);
    request.debtor = debtor >= 0 && debtor < UINT32_MAX ? (uint32_t)debtor : UINT32_MAX;
    request.url = settings.url;
    if (status == TL_OK)
        status = tl_debtor_invite(call->ws, &request, call->sink, why);
    if (status == TL_OK && settings.url == NULL)
        tl_warning("the link lacks the portal's address, because " SETTINGS_FILE " has no url");
    tl_portal_settings_close(&settings);
    return status;
}

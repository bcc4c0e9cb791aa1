/* Starts the portal's parts, waits for a signal, and stops them. */
#include "portal.h"

#include "call/say.h"
#include "debtor/portal_key.h"
#include "pages/portal_areas.h"
#include "process.h"
#include "settings/portal_settings.h"
#include "workspace/inside.h"

#include "tl/debtor.h"

#include <string.h>

#define SETTINGS_FILE "portal.yaml"

struct portal {
    struct tl_portal_settings settings;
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

static enum tl_status start(struct portal *p, struct tl_call *call, struct tl_why *why)
{
    struct tl_serve_settings *server = &p->settings.server;
    const char *listen = tl_opt_value(&call->args, "listen");
    struct tl_http_bound bound;
    enum tl_status status = tl_workspace_identity(call->ws, why);

    if (status == TL_OK)
        status = read_settings(&p->settings, call, why);
    if (status == TL_OK)
        status = tl_portal_settings_cards(&p->settings, why);
    if (status == TL_OK)
        status = find_key(p, call->ws, why);
    if (status != TL_OK)
        return status;
    if (listen != NULL)
        server->http.listen = listen;
    p->config = call->ws->config;
    p->config.listener = (struct tl_listener){.message = NULL};
    if (strcmp(p->key, p->config.key) != 0) /* a reporting database belongs to one key */
        p->config.book = NULL;
    p->config.key = p->key;
    status = tl_keys_open(&p->keys, &p->config, server->workers, why);
    if (status == TL_OK)
        status = tl_web_open(
            &p->web,
            &(struct tl_web_config){&p->config, server, p->keys, &tl_portal_pages, &p->settings},
            why);
    if (status == TL_OK)
        status = tl_httpd_start(&p->http, &server->http,
                                (struct tl_http_site){serve, admits_upload, p}, &bound, why);
    if (status == TL_OK)
        tl_process_announce(call, &bound);
    return status;
}

enum tl_status tl_portal_act(struct tl_call *call, struct tl_why *why)
{
    struct portal p = {.http = NULL};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    tl_process_prepare();
    if (status == TL_OK)
        status = start(&p, call, why);
    if (status == TL_OK)
        tl_process_await_signal();
    tl_httpd_stop(p.http);
    tl_web_close(p.web);
    tl_keys_close(p.keys);
    tl_portal_settings_close(&p.settings);
    return status;
}

enum tl_status tl_portal_link_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_portal_settings settings = {.url = NULL};
    struct tl_debtor_invite_request request = {.case_name.name = call->args.word[0],
                                               .revoke = tl_opt_given(&call->args, "revoke")};
    int64_t debtor = 0;
    enum tl_status status = tl_cmd_words(call, 1, 1, "an invoice or account number");

    if (status == TL_OK)
        status = tl_opt_number(&call->args, "debtor", 0, &debtor);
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

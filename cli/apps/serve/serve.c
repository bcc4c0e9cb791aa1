/* Starts the server's parts, waits for a signal, and stops them. */
#include "serve.h"
#include "own_key.h"
#include "process.h"

#include "api/listings.h"
#include "api/openapi.h"
#include "api/site.h"
#include "base/mem.h"
#include "events/events.h"
#include "guest/guest.h"
#include "health/health.h"
#include "pages/areas.h"
#include "web/site.h"
#include "workspace/inside.h"

#include <strings.h>

#define SETTINGS_FILE "serve.yaml"

struct server {
    struct tl_api api;
    struct tl_workspace_config config;
    char key[TL_PATH_MAX];
    struct tl_web *web;
    struct tl_web *guests;
    struct tl_httpd *http;
};

/* A program with a token gets the API's answer also for a wrong path. */
static bool is_for_api(const struct tl_http_ask *ask)
{
    static const char *const starts[] = {"/v1", "/livez", "/readyz", "/metrics"};
    const char *token = ask->header(ask, "Authorization");
    bool found = token != NULL && strncasecmp(token, "Bearer", 6) == 0;

    for (size_t i = 0; i < TL_COUNT(starts); i++)
        found = found || strncmp(ask->target, starts[i], strlen(starts[i])) == 0;
    return found;
}

static struct tl_web *site_for(const struct server *s, const struct tl_http_ask *ask)
{
    return tl_web_has(s->guests, ask) ? s->guests : s->web;
}

static void serve(void *host, const struct tl_http_ask *ask, struct tl_http_answer *answer)
{
    struct server *s = host;

    if (is_for_api(ask))
        tl_api_serve(&s->api, ask, answer);
    else
        tl_web_serve(site_for(s, ask), ask, answer);
}

static bool admits_upload(void *host, const struct tl_http_ask *ask)
{
    struct server *s = host;

    return is_for_api(ask) ? tl_api_admits_upload(&s->api, ask)
                           : tl_web_admits_upload(site_for(s, ask), ask);
}

static enum tl_status read_settings(struct tl_serve_settings *settings, const struct tl_call *call,
                                    struct tl_why *why)
{
    const char *listen = tl_opt_value(&call->args, "listen");
    enum tl_status status = tl_serve_settings_open(settings, tl_opt_value(&call->args, "config"),
                                                   call->ws->config.genesis, SETTINGS_FILE, why);

    if (status == TL_OK)
        status = tl_serve_settings_read(settings, why);
    if (listen != NULL)
        settings->http.listen = listen;
    return tl_why_wrap(why, status, "cannot use the settings");
}

static char *describe_api(bool for_guests)
{
    struct tl_json *document = tl_openapi_new(for_guests);
    char *text = tl_json_dump(document);

    tl_json_free(document);
    return text;
}

static enum tl_status start(struct server *s, struct tl_call *call, struct tl_why *why)
{
    struct tl_api *api = &s->api;
    struct tl_http_bound bound;
    enum tl_status status = tl_token_key(call->ws, s->key, why);

    api->openapi = describe_api(false);
    api->guest_openapi = describe_api(true);
    if (status == TL_OK)
        status = read_settings(&api->settings, call, why);
    if (status != TL_OK)
        return status;
    s->config = call->ws->config;
    s->config.listener = (struct tl_listener){.message = NULL};
    if (strstr(s->key, s->config.key) == NULL) /* a reporting database belongs to one key */
        s->config.book = NULL;
    s->config.key = s->key;
    api->desk = tl_desk_new(&s->config, api->settings.requests_per_second);
    api->listings = tl_listings_new(s->config.temp_dir);
    api->gauges = tl_gauges_new(&s->config);
    api->followers = tl_followers_new(&s->config, &api->settings);
    status = tl_keys_open(&api->keys, &s->config, api->settings.workers, why);
    if (status == TL_OK)
        status = tl_web_open(
            &s->web,
            &(struct tl_web_config){&s->config, &api->settings, api->keys, &tl_staff_pages, NULL},
            why);
    if (status == TL_OK)
        status = tl_web_open_beside(&s->guests, s->web, &tl_guest_pages, why);
    if (status == TL_OK)
        status = tl_httpd_start(&s->http, &api->settings.http,
                                (struct tl_http_site){serve, admits_upload, s}, &bound, why);
    if (status != TL_OK)
        return status;
    tl_followers_send(api->followers, &s->config, &api->settings.webhooks);
    tl_process_announce(call, &bound);
    return TL_OK;
}

static void stop(struct server *s)
{
    tl_followers_stop(s->api.followers);
    tl_httpd_stop(s->http);
    tl_web_close(s->guests);
    tl_web_close(s->web);
    tl_followers_free(s->api.followers);
    tl_gauges_free(s->api.gauges);
    tl_listings_free(s->api.listings);
    tl_desk_free(s->api.desk);
    tl_keys_close(s->api.keys);
    tl_serve_settings_close(&s->api.settings);
    tl_mem_free(s->api.openapi);
    tl_mem_free(s->api.guest_openapi);
}

static enum tl_status print_document(const struct tl_call *call, struct tl_json *take)
{
    const enum tl_status status = tl_opt_all_read(&call->args);

    if (status == TL_OK)
        tl_json_print(take, stdout);
    tl_json_free(take);
    return status;
}

enum tl_status tl_serve_act(struct tl_call *call, struct tl_why *why)
{
    struct server s = {.http = NULL};
    struct tl_own_key key = {.config = &s.config};
    enum tl_status status;

    if (tl_opt_given(&call->args, "openapi"))
        return print_document(call, tl_openapi_new(false));
    if (tl_opt_given(&call->args, "pages"))
        return print_document(call, tl_pages_describe());
    tl_process_prepare();
    status = start(&s, call, why);
    while (status == TL_OK && !tl_own_key_is_replaced(&key) && !tl_process_signal_came())
        continue;
    stop(&s);
    return status == TL_OK ? tl_own_key_outcome(&key, why) : status;
}

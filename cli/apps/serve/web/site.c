/* Takes a request for a page through its checks, to its handler. */
#include "private.h"
#include "visit.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/memberdir.h"

#define LOBBY_WORKERS   2u
#define SESSION_WORKERS 4u

static tl_job_serve serve_with;

/* ---- the site ---- */

/* Browsers share cookies between ports, so each server on a machine needs a name of its own.
 * The staff's servers on several machines need the same one, whichever key started them. */
static void cookie_mark(char mark[9], const char *key_path, const struct tl_keyfile *own)
{
    struct tl_keyfile shared;

    tl_hex(mark, tl_bytes(own->pub.b, 4));
    TL_TEXT(path, "%.*sauthor-" TL_MEMBERDIR_API_KEY ".key", tl_folder_len(key_path), key_path);
    if (strcmp(own->name, TL_MEMBERDIR_PORTAL_KEY) == 0 ||
        tl_keyfile_load(&shared, path, TL_KEY_AUTHOR, NULL) != TL_OK)
        return;
    tl_hex(mark, tl_bytes(shared.pub.b, 4));
    tl_keyfile_wipe(&shared);
}

static enum tl_status name_cookie(struct tl_web *web, struct tl_why *why)
{
    struct tl_keyfile key;
    char mark[9];
    const enum tl_status status =
        tl_keyfile_load(&key, web->config.server->key, TL_KEY_AUTHOR, why);

    if (status != TL_OK)
        return status;
    cookie_mark(mark, web->config.server->key, &key);
    TL_FORMAT(web->cookie, "%s_%s", web->config.pages->gate->cookie, mark);
    TL_COPY(web->member, key.member);
    tl_keyfile_wipe(&key);
    return TL_OK;
}

enum tl_status tl_web_open(struct tl_web **out, const struct tl_web_config *config,
                           struct tl_why *why)
{
    struct tl_web *web = *out = tl_mem_new(1, sizeof *web);
    enum tl_status status;

    web->config = *config;
    web->outcomes = tl_outcomes_new(config->keys != NULL ? config->server : NULL);
    web->jobs = tl_jobs_new(serve_with);
    web->chores =
        tl_chores_new(config->server, config->pages->chores, config->settings->large_from);
    web->attempts = tl_attempts_new();
    status = config->pages->gate->open(web, why);
    if (status == TL_OK)
        status = tl_page_templates_open(&web->templates, config->pages->gate->looks, why);
    if (config->keys == NULL) {
        char mark[9];

        tl_random_hex(mark, 4);
        TL_FORMAT(web->cookie, "%s_%s", config->pages->gate->cookie, mark);
        return status;
    }
    if (status == TL_OK)
        status = name_cookie(web, why);
    if (status == TL_OK)
        status = tl_keys_open(&web->lobby, config->server, LOBBY_WORKERS, why);
    if (status == TL_OK)
        status = tl_keys_open(&web->sessions, config->server, SESSION_WORKERS, why);
    return status;
}

enum tl_status tl_web_open_beside(struct tl_web **out, const struct tl_web *first,
                                  const struct tl_web_pages *pages, struct tl_why *why)
{
    struct tl_web *web = *out = tl_mem_new(1, sizeof *web);

    *web = (struct tl_web){.config = first->config,
                           .templates = first->templates,
                           .lobby = first->lobby,
                           .sessions = first->sessions,
                           .outcomes = tl_outcomes_new(first->config.server),
                           .chores = first->chores,
                           .jobs = tl_jobs_new(serve_with),
                           .attempts = first->attempts,
                           .borrows = true};
    web->config.pages = pages;
    return name_cookie(web, why);
}

void tl_web_close(struct tl_web *web)
{
    if (web == NULL)
        return;
    tl_jobs_free(web->jobs);
    if (web->config.pages->gate->close != NULL)
        web->config.pages->gate->close(web);
    if (!web->borrows) {
        tl_chores_free(web->chores);
        tl_attempts_free(web->attempts);
        tl_keys_close(web->sessions);
        tl_keys_close(web->lobby);
        tl_page_templates_close(web->templates);
    }
    tl_outcomes_free(web->outcomes);
    tl_mem_free(web);
}

/* ---- routes ---- */

bool tl_web_has(const struct tl_web *web, const struct tl_http_ask *ask)
{
    const char *root = web->config.pages->gate->root;

    return root == NULL || (strncmp(ask->target, root, strlen(root)) == 0 &&
                            strchr("/?", ask->target[strlen(root)]) != NULL);
}

static void find_route(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    visit->route = tl_jobs_route(page);
    if (visit->route != NULL)
        return;
    visit->route =
        tl_visit_route(visit, strcmp(page->ask->method, "HEAD") == 0 ? "GET" : page->ask->method);
    if (visit->route != NULL)
        (void)tl_route_fits(visit->route->path, visit->target.path, visit->path);
}

/* ---- checks ---- */

static bool is_sound(struct tl_page *page)
{
    const char *host = page->ask->header(page->ask, "Host");
    struct tl_why why = {0};

    if (host == NULL || !tl_serve_host_is_known(page->visit->web->config.settings, host))
        return tl_visit_refuse(page, 421,
                               "this server does not have that name.  Its operator can add the "
                               "name under \"hosts\" in serve.yaml");
    if (page->ask->flaw == TL_HTTP_BODY_TOO_LARGE)
        return tl_visit_refuse(page, 413,
                               "nothing was saved.  A form can have 64 MiB of files, or 1 MiB of "
                               "text.  If yours is smaller, sign in again");
    if (page->ask->flaw == TL_HTTP_CROWDED)
        return tl_visit_refuse(page, 503, "the server is busy or is stopping.  Try again");
    if (page->ask->flaw != TL_HTTP_SOUND ||
        tl_http_target_read(&page->visit->target, tl_visit_target(page), &why) != TL_OK)
        return tl_visit_refuse(page, 400, "the server cannot read this request");
    return true;
}

static bool has_flag(const struct tl_visit *visit, unsigned flag)
{
    return visit->route != NULL && (visit->route->flags & flag) != 0;
}

static bool has_our_origin(struct tl_page *page)
{
    return !tl_page_is_post(page) || has_flag(page->visit, TL_PAGE_ANY_ORIGIN) ||
           tl_visit_is_same_origin(page->ask) ||
           tl_visit_refuse(page, 403, "this form came from another site, so nothing was changed");
}

/* ---- a request ---- */

/* The second click of a double click waits for the first, and gets its redirect. */
static void handle_once(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    struct tl_outcomes *outcomes = visit->web->outcomes;
    char *location = NULL;

    if (tl_outcomes_begin(outcomes, &visit->form_hash, &location)) {
        visit->web->config.pages->gate->run(page);
        tl_outcomes_end(outcomes, &visit->form_hash, visit->location);
    } else if (location == NULL) {
        (void)tl_page_refuse(page, 409,
                             "you sent this form before, and it is still being saved.  Check the "
                             "result in a few minutes");
    } else {
        tl_visit_redirect(page, location);
    }
    tl_mem_free(location);
}

static void handle_attempt(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;
    const struct tl_client_address client = page->ask->client(page->ask);
    const uint32_t wait_s = tl_attempt_take(visit->web->attempts, &client, tl_clock_mono_ms());

    if (wait_s > 0) {
        tl_visit_refuse_attempt(page, wait_s);
        return;
    }
    visit->web->config.pages->gate->run(page);
    if (visit->answer->code / 100u != 4u)
        tl_attempt_give_back(visit->web->attempts, &client);
}

static bool give_style(struct tl_page *page)
{
    struct tl_http_answer *answer = page->visit->answer;
    const struct tl_page_style *style = tl_page_style(page->visit->web->templates);

    if (!tl_route_fits("/style.css", page->visit->target.path, NULL))
        return false;
    answer->code = 200;
    answer->type = "text/css; charset=utf-8";
    answer->len = strlen(style->text);
    answer->body = tl_mem_copy(style->text, answer->len);
    answer->lasting = strcmp(tl_visit_target(page), style->link) == 0;
    return true;
}

static void answer_request(struct tl_page *page)
{
    const struct tl_web_gate *gate = page->visit->web->config.pages->gate;
    const bool is_form = tl_page_is_post(page);

    if (!is_sound(page) || give_style(page))
        return;
    find_route(page);
    if (!has_our_origin(page) || !gate->admit(page))
        return;
    if (is_form && !has_flag(page->visit, TL_PAGE_RAW) && !tl_visit_read_form(page))
        return;
    if (tl_jobs_answer(page))
        return;
    if (has_flag(page->visit, TL_PAGE_SIGN_IN))
        handle_attempt(page);
    else if (is_form && page->visit->signed_in)
        handle_once(page);
    else
        gate->run(page);
    TL_CHECK(page->visit->answer->code != 0);
}

void tl_visit_begin(struct tl_page *page, struct tl_visit *visit, struct tl_web *web,
                    const struct tl_http_ask *ask)
{
    *visit = (struct tl_visit){.web = web,
                               .began_s = tl_now_s(),
                               .path = tl_json_object(),
                               .form = tl_json_object(),
                               .lent = tl_json_array(),
                               .says = tl_json_object(),
                               .warnings = tl_json_array()};
    *page = (struct tl_page){
        .ask = ask, .server = web->config.server, .data = tl_json_object(), .visit = visit};
    tl_visit_cookie(page, web->cookie, visit->session, sizeof visit->session);
}

void tl_visit_end(struct tl_page *page)
{
    struct tl_visit *visit = page->visit;

    if (visit->guest != NULL)
        visit->web->config.pages->gate->forget(visit);
    tl_visit_free_form(visit);
    tl_http_target_free(&visit->target);
    tl_json_free(visit->says);
    tl_json_free(visit->warnings);
    tl_json_free(page->data);
    tl_mem_free(visit->location);
    tl_mem_free(visit->seen);
    for (size_t i = 0; i < visit->results; i++)
        tl_sink_free(visit->result[i]);
    tl_mem_free((void *)visit->result);
    tl_wipe(visit, sizeof *visit);
}

static void serve_with(struct tl_web *web, const struct tl_http_ask *ask,
                       const struct tl_listener *progress, struct tl_http_answer *answer)
{
    struct tl_visit visit;
    struct tl_page page;

    tl_visit_begin(&page, &visit, web, ask);
    visit.answer = answer;
    visit.job = progress;
    answer_request(&page);
    tl_visit_finish(&page);
    tl_visit_end(&page);
}

void tl_web_serve(struct tl_web *web, const struct tl_http_ask *ask, struct tl_http_answer *answer)
{
    serve_with(web, ask, NULL, answer);
}

bool tl_web_admits_upload(struct tl_web *web, const struct tl_http_ask *ask)
{
    struct tl_visit visit;
    struct tl_page page;
    struct tl_why why = {0};
    bool admitted;

    tl_visit_begin(&page, &visit, web, ask);
    if (tl_http_target_read(&visit.target, tl_visit_target(&page), &why) == TL_OK)
        find_route(&page);
    admitted = has_flag(&visit, TL_PAGE_UPLOAD) && tl_visit_is_same_origin(ask) &&
               web->config.pages->gate->admits_upload(&page);
    tl_visit_end(&page);
    return admitted;
}

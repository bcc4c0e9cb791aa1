/* Verifies an export, and serves it on loopback until a signal comes. */
#include "explore.h"

#include "process.h"
#include "replay/verified.h"

#include "workspace/inside.h"

#define SECRET_BYTES 16u

static void serve(void *host, const struct tl_http_ask *ask, struct tl_http_answer *answer)
{
    tl_web_serve(host, ask, answer);
}

static bool admits_no_upload(void *, const struct tl_http_ask *)
{
    return false;
}

static enum tl_status read_settings(struct tl_serve_settings *settings, const struct tl_call *call,
                                    struct tl_why *why)
{
    const char *given = tl_opt_value(&call->args, "listen");
    const char *listen = given != NULL ? given : "127.0.0.1:0";

    if (strncmp(listen, "127.", 4) != 0 && strncmp(listen, "localhost:", 10) != 0 &&
        strncmp(listen, "[::1]:", 6) != 0)
        return tl_failed(why, TL_ERR_USAGE, "write an address like --listen 127.0.0.1:7470",
                         "cannot listen on '%s': the explorer serves only this machine",
                         TL_BRIEF(100, listen));
    return tl_serve_settings_read_as(settings, "serve.yaml:", listen, why);
}

static enum tl_status serve_until_stopped(const struct tl_call *call,
                                          const struct tl_serve_settings *settings,
                                          const char *path, struct tl_why *why)
{
    const char *slash = strrchr(path, '/');
    struct tl_explored explored = {.file = slash != NULL && slash[1] != '\0' ? slash + 1 : path,
                                   .ledger = call->ledger};
    struct tl_workspace_config config = call->ws->config;
    struct tl_httpd *http = NULL;
    struct tl_http_bound bound;
    struct tl_web *web;
    enum tl_status status;

    config.listener = (struct tl_listener){.message = NULL};
    tl_random_hex(explored.secret, SECRET_BYTES);
    /* Until here Ctrl-C ends the audit at once.  So the audit's threads can still get a signal. */
    tl_cmd_listen_for_stop();
    tl_process_prepare();
    status = tl_web_open(
        &web, &(struct tl_web_config){&config, settings, NULL, &tl_explored_pages, &explored}, why);
    if (status == TL_OK)
        status = tl_httpd_start(&http, &settings->http,
                                (struct tl_http_site){serve, admits_no_upload, web}, &bound, why);
    if (status == TL_OK) {
        (void)printf(call->out.format == TL_OUT_JSON ? "{\"url\": \"http://%s/open/%s\"}\n"
                                                     : "open http://%s/open/%s\n",
                     bound.address, explored.secret);
        (void)fflush(stdout);
        tl_note("keep this link to yourself; press Ctrl-C to stop");
        while (!tl_cmd_is_stopped() && !tl_process_signal_came())
            continue;
    }
    tl_httpd_stop(http);
    tl_web_close(web);
    return status;
}

/* A missing file, or a machine that runs out of memory, says nothing about the ledger. */
static bool is_files_fault(const struct tl_verified *ledger)
{
    const enum tl_status status = tl_verified_outcome(ledger)->report.status;

    return status == TL_ERR_CORRUPT || (status != TL_OK && tl_status_fault(status) != TL_FAULT_ENV);
}

/* A file that fails verification gets its one page, and the command then ends as the audit did. */
enum tl_status tl_explore_act(struct tl_call *call, struct tl_why *why)
{
    struct tl_serve_settings settings = {.hosts = 0};
    struct tl_why fault = {0};
    struct tl_casebook *book;
    enum tl_status verdict;
    enum tl_status status = read_settings(&settings, call, why);

    if (status != TL_OK)
        return status;
    verdict = tl_call_read_ledger(call, call->args.word[0], &fault);
    if (verdict == TL_OK) /* no page should wait for a database that an earlier run left unbuilt */
        verdict = tl_workspace_book(call->ws, &book, &fault);
    if (verdict != TL_OK && !is_files_fault(call->ledger)) {
        *why = fault;
        return verdict;
    }
    if (verdict != TL_OK)
        tl_warning("%s", fault.text);
    status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = serve_until_stopped(call, &settings, call->args.word[0], why);
    tl_serve_settings_close(&settings);
    return status != TL_OK ? status : verdict;
}

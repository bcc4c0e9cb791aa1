/* Takes a request through its checks, to its route. */
#include "site.h"

#include "private.h"

#include "base/mem.h"
#include "call/say.h"
#include "health/health.h"
#include "tokens/guest_tokens.h"

#include "tl/clock.h"
#include "tl/memberdir.h"

static bool is_sound(struct tl_api_request *r)
{
    const char *host = r->ask->header(r->ask, "Host");
    struct tl_why why = {0};

    if (host == NULL || !tl_serve_host_is_known(&r->api->settings, host))
        return tl_api_refuse(r, TL_PROBLEM_MISDIRECTED,
                             "the Host header must name localhost, or one of the server's `hosts`");
    switch (r->ask->flaw) {
    case TL_HTTP_HEADERS_TOO_LARGE:
        return tl_api_refuse(r, TL_PROBLEM_HEADERS, "the URL and headers can have %u bytes",
                             TL_HTTP_HEADERS_MAX);
    case TL_HTTP_AMBIGUOUS:
        return tl_api_refuse(r, TL_PROBLEM_MALFORMED,
                             "a header is there twice, or the body's length is not clear");
    case TL_HTTP_CROWDED:
        return tl_api_refuse(r, TL_PROBLEM_UNAVAILABLE,
                             "the server is stopping, or has too many requests at once; try again");
    case TL_HTTP_BODY_TOO_LARGE: /* the route decides what to say */
    case TL_HTTP_SOUND:
        break;
    }
    return tl_http_target_read(&r->target, r->ask->target, &why) == TL_OK ||
           tl_api_refuse(r, TL_PROBLEM_MALFORMED, "%s", why.text);
}

static bool is_on_its_side(struct tl_api_request *r)
{
    const bool guest = tl_token_guest(&r->token) != 0;

    return guest == ((r->route->flags & TL_ROUTE_GUEST) != 0) ||
           tl_api_refuse(r, TL_PROBLEM_FORBIDDEN, "%s",
                         guest ? "a guest's token opens only the paths under /v1/guest/"
                               : "the paths under /v1/guest/ take only a guest's token");
}

static bool has_token(struct tl_api_request *r)
{
    struct tl_why why = {0};
    enum tl_status status;

    if (!tl_api_token_is_valid(r) || !is_on_its_side(r))
        return false;
    status = tl_keys_find(r->api->keys, &r->token, &r->pool, &why);
    if (status != TL_OK && tl_token_guest(&r->token) != 0) /* the cause may name a file */
        return tl_api_refuse(r, TL_PROBLEM_UNAUTHORIZED,
                             "the token no longer works; make a new one");
    if (status != TL_OK)
        return tl_api_fail(r, status, &why);
    r->answer->known = true;
    return tl_desk_admits(r->api->desk, &r->token) ||
           tl_api_refuse(r, TL_PROBLEM_RATE, "a token can make %u requests a second",
                         r->api->settings.requests_per_second);
}

static bool has_rights(struct tl_api_request *r)
{
    const unsigned lacks = tl_operation_needs(r->route->operation, r->args) & ~r->token.rights;
    char words[64];

    if (!tl_token_opens(&r->token, r->route->operation->name, r->route->tag))
        return tl_api_refuse(r, TL_PROBLEM_FORBIDDEN, "the token opens only: %s", r->token.only);
    tl_words_print(&tl_token_right_words, (uint16_t)lacks, words, sizeof words);
    return lacks == 0 ||
           tl_api_refuse(r, TL_PROBLEM_FORBIDDEN, "the token lacks the right: %s", words);
}

/* NULL: the route takes no file. */
static const struct tl_param *file_of(const struct tl_route *route)
{
    for (const struct tl_param *p = route->operation->params; p != NULL && p->name != NULL; p++)
        if (p->is_file)
            return p;
    return NULL;
}

static bool may_upload(struct tl_api_request *r)
{
    return tl_api_token_is_valid(r) && is_on_its_side(r) && has_rights(r);
}

static bool has_whole_body(struct tl_api_request *r)
{
    if (r->ask->flaw != TL_HTTP_BODY_TOO_LARGE)
        return true;
    if (file_of(r->route) == NULL)
        return tl_api_refuse(r, TL_PROBLEM_TOO_LARGE, "a body can have %u bytes", TL_HTTP_BODY_MAX);
    if (!may_upload(r))
        return false;
    if (r->ask->header(r->ask, "Content-Length") == NULL)
        return tl_api_refuse(r, TL_PROBLEM_TOO_LARGE,
                             "a body in chunks can have %u bytes; send a Content-Length instead",
                             TL_HTTP_BODY_MAX);
    return tl_api_refuse(r, TL_PROBLEM_TOO_LARGE,
                         "the file is too large: it can have %lld characters in base64",
                         (long long)file_of(r->route)->max);
}

/* Personal data leaves only after its read is on disk.  Refused requests are logged too. */
static void log_read(struct tl_api_request *r)
{
    struct tl_request_note note = {.what = TL_NOTE_READ,
                                   .token = r->token.name,
                                   .code = r->answer->code,
                                   .operation = r->route->operation->name,
                                   .purpose = tl_api_purpose(r),
                                   .case_id = r->case_id[0] != '\0' ? r->case_id : NULL};
    struct tl_why why = {0};

    if (note.purpose != NULL && tl_desk_note(r->api->desk, &note, &why) != TL_OK)
        tl_api_refuse(r, TL_PROBLEM_UNAVAILABLE, "cannot log the read of personal data: %s",
                      tl_token_guest(&r->token) != 0 ? "try again" : why.text);
}

static void answer_request(struct tl_api_request *r)
{
    if (!is_sound(r) || !tl_api_route(r) || !has_whole_body(r))
        return;
    if (((r->route->flags & TL_ROUTE_OPEN) == 0 && !has_token(r)) || !tl_api_arguments(r))
        return;
    if (has_rights(r))
        tl_api_once(r, tl_api_perform);
    tl_redact_answer(r);
    log_read(r);
}

static struct tl_api_request request_new(struct tl_api *api, const struct tl_http_ask *ask,
                                         struct tl_http_answer *answer)
{
    return (struct tl_api_request){.api = api,
                                   .ask = ask,
                                   .answer = answer,
                                   .args = tl_json_object(),
                                   .page = tl_json_object(),
                                   .warnings = tl_json_array()};
}

static void request_free(struct tl_api_request *r)
{
    tl_http_target_free(&r->target);
    tl_json_free(r->body);
    tl_json_free(r->args);
    tl_json_free(r->page);
    tl_json_free(r->warnings);
}

void tl_api_serve(void *host, const struct tl_http_ask *ask, struct tl_http_answer *answer)
{
    const uint64_t began_us = tl_clock_mono_us();
    struct tl_api_request r = request_new(host, ask, answer);

    answer_request(&r);
    tl_gauges_count(&r, tl_clock_mono_us() - began_us);
    /* The client gets the cause.  It and the URL can quote an account number, so the log has
     * neither. */
    if (answer->code == 500)
        tl_warning("%s %s failed with status 500, for token '%s'", r.route->method, r.route->path,
                   r.token.name);
    request_free(&r);
}

bool tl_api_admits_upload(struct tl_api *api, const struct tl_http_ask *ask)
{
    struct tl_http_answer unsent = {.code = 0};
    struct tl_api_request r = request_new(api, ask, &unsent);
    const bool admitted =
        is_sound(&r) && tl_api_route(&r) && file_of(r.route) != NULL && may_upload(&r);

    tl_mem_free(unsent.body);
    request_free(&r);
    return admitted;
}

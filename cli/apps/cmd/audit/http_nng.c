/* An HTTP server over nng that answers POSTs to one path. */
#include "http_server.h"

#include "base/mem.h"
#include "base/url.h"

#include "tl/nng_text.h"
#include <nng/nng.h>
#include <nng/supplemental/http/http.h>
#include <nng/supplemental/util/platform.h>

static enum tl_status failed(struct tl_why *why, int error, const char *url)
{
    enum tl_status status = error == NNG_ETIMEDOUT                           ? TL_ERR_TIMEOUT
                            : error == NNG_EINVAL || error == NNG_EADDRINVAL ? TL_ERR_USAGE
                                                                             : TL_ERR_UNREACHABLE;

    return tl_why_set(why, status, "cannot listen on \"%s\": %s", url, tl_nng_text(error));
}

static int parse(nng_url **out, const char *url)
{
    return tl_url_escapes_ok(url) ? nng_url_parse(out, url) : NNG_EINVAL;
}

struct tl_http_server {
    struct tl_http_service service;
    nng_http_server *server;
    nng_mtx *one; /* the handler is called once at a time */
};

static int fill(nng_http_res *res, const struct tl_audit_answer *answer)
{
    int error = nng_http_res_set_status(res, answer->code);

    if (error == 0)
        error = nng_http_res_set_header(res, "Content-Type", answer->type);
    if (error == 0)
        error = nng_http_res_copy_data(res, answer->body.ptr, answer->body.len);
    return error;
}

/* On one of nng's threads. */
static void on_post(nng_aio *aio)
{
    nng_http_req *req = nng_aio_get_input(aio, 0);
    nng_http_handler *handler = nng_aio_get_input(aio, 1);
    struct tl_http_server *s = nng_http_handler_get_data(handler);
    struct tl_audit_answer answer = {.code = 500, .type = "text/plain; charset=utf-8"};
    nng_http_res *res = NULL;
    void *data = NULL;
    size_t len = 0;
    int error = nng_http_res_alloc(&res);

    if (error == 0) {
        nng_http_req_get_data(req, &data, &len);
        answer.body = tl_buf(tl_mem_new(s->service.answer_max, 1), s->service.answer_max);
        nng_mtx_lock(s->one);
        s->service.post(s->service.host, tl_bytes(data, len), &answer);
        nng_mtx_unlock(s->one);
        error = fill(res, &answer);
        tl_mem_free(answer.body.ptr);
    }
    if (error != 0 && res != NULL) {
        nng_http_res_free(res);
        res = NULL;
    }
    nng_aio_set_output(aio, 0, res);
    nng_aio_finish(aio, error);
}

static int add_handler(struct tl_http_server *s)
{
    nng_http_handler *handler;
    int error = nng_http_handler_alloc(&handler, s->service.path, on_post);

    if (error != 0)
        return error;
    error = nng_http_handler_set_method(handler, "POST");
    if (error == 0)
        error = nng_http_handler_collect_body(handler, true, s->service.body_max);
    if (error == 0)
        error = nng_http_handler_set_data(handler, s, NULL);
    if (error == 0)
        error = nng_http_server_add_handler(s->server, handler);
    if (error != 0)
        nng_http_handler_free(handler);
    return error;
}

enum tl_status tl_http_serve(struct tl_http_server **out, const struct tl_http_service *service,
                             struct tl_why *why)
{
    struct tl_http_server *s = tl_mem_new(1, sizeof *s);
    nng_url *url = NULL;
    int error = parse(&url, service->url);

    s->service = *service;
    if (error == 0 && strcmp(url->u_scheme, "http") != 0)
        error = NNG_EINVAL;
    if (error == 0)
        error = nng_mtx_alloc(&s->one);
    if (error == 0)
        error = nng_http_server_hold(&s->server, url);
    if (error == 0)
        error = add_handler(s);
    if (error == 0)
        error = nng_http_server_start(s->server);
    if (url != NULL)
        nng_url_free(url);
    if (error != 0) {
        tl_http_stop(s);
        s = NULL;
    }
    *out = s;
    return error == 0 ? TL_OK : failed(why, error, service->url);
}

void tl_http_stop(struct tl_http_server *server)
{
    if (server == NULL)
        return;
    if (server->server != NULL) {
        nng_http_server_stop(server->server);
        nng_http_server_release(server->server);
    }
    if (server->one != NULL)
        nng_mtx_free(server->one);
    tl_mem_free(server);
}

/* Wraps libmicrohttpd: gathers each request, hands it to the site, and sends the answer. */
#include "private.h"

#include "base/mem.h"

#include <errno.h>
#include <microhttpd.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

/* A client that is still sending gets no answer, so this much is read and dropped first. */
#define DISCARD_MAX      ((size_t)16 << 20)
#define PIECE_BYTES      ((size_t)64 << 10)
#define CONNECTION_BYTES ((size_t)48 << 10)
/* Connections that were ended, and whose threads have not finished. */
#define ENDING_MAX 1024u

struct tl_httpd {
    struct MHD_Daemon *daemon;
    struct tl_connections *connections;
    struct tl_http_site site;
};

/* A connection's request.  It lives with the connection, because the library reports the end only
 * of requests that got as far as on_request. */
struct exchange {
    struct tl_http_connection *connection;
    char *target;
    bool begun;
    bool answered;
    enum tl_http_flaw flaw;
    size_t body_max;
    size_t discard_max;
    size_t received;
    char *body;
    size_t cap;
};

/* ---- a request's headers ---- */

/* A proxy and this server must not each choose another one. */
static const char *const single[] = {"Content-Length", "Transfer-Encoding", "Host",
                                     "Authorization",  "Idempotency-Key",   "Content-Type"};
#define SINGLES TL_COUNT(single)

struct listener_counter {
    size_t bytes;
    unsigned seen[SINGLES];
};

static enum MHD_Result count_header(void *host, enum MHD_ValueKind kind, const char *name,
                                    const char *value)
{
    struct listener_counter *counting = host;

    (void)kind;
    counting->bytes += strlen(name) + (value != NULL ? strlen(value) : 0) + 4u;
    for (size_t i = 0; i < SINGLES; i++)
        counting->seen[i] += strcasecmp(name, single[i]) == 0;
    return MHD_YES;
}

static const char *header_of(struct MHD_Connection *mhd, const char *name)
{
    return MHD_lookup_connection_value(mhd, MHD_HEADER_KIND, name);
}

static const char *lend_header(const struct tl_http_ask *ask, const char *name)
{
    return header_of(ask->connection, name);
}

static enum MHD_Result keep_forwarded(void *last, enum MHD_ValueKind kind, const char *name,
                                      const char *value)
{
    (void)kind;
    if (strcasecmp(name, "X-Forwarded-For") == 0)
        *(const char **)last = value;
    return MHD_YES;
}

/* Some proxies add a second header behind the client's own. */
static struct tl_client_address client_of(const struct tl_http_ask *ask)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(ask->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    const char *last = NULL;

    (void)MHD_get_connection_values(ask->connection, MHD_HEADER_KIND, keep_forwarded,
                                    (void *)&last);
    return tl_client_address_of(info != NULL ? info->client_addr : NULL, last);
}

static bool has_left(const struct tl_http_ask *ask)
{
    const int fd =
        MHD_get_connection_info(ask->connection, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd;
    const ssize_t len = recv(fd, &(char){0}, 1, MSG_PEEK | MSG_DONTWAIT);

    return len == 0 || (len < 0 && errno != EAGAIN && errno != EINTR);
}

/* NOLINTNEXTLINE(readability-function-size): libmicrohttpd sets the parameters */
static enum MHD_Result on_piece(void *host, enum MHD_ValueKind kind, const char *name,
                                const char *file, const char *type, const char *coding,
                                const char *data, uint64_t offset, size_t len)
{
    const struct tl_http_piece_taker *taker = host;
    const struct tl_http_piece piece = {name, file, offset == 0, tl_bytes(data, len)};

    (void)kind;
    (void)type;
    return name != NULL && coding == NULL && taker->take(taker->host, &piece) ? MHD_YES : MHD_NO;
}

static bool give_pieces(const struct tl_http_ask *ask, struct tl_http_piece_taker taker)
{
    struct MHD_PostProcessor *parser =
        MHD_create_post_processor(ask->connection, PIECE_BYTES, on_piece, &taker);
    bool sound;

    if (parser == NULL)
        return false;
    sound = MHD_post_process(parser, (const char *)ask->body.ptr, ask->body.len) == MHD_YES;
    return MHD_destroy_post_processor(parser) == MHD_YES && sound;
}

static struct tl_http_ask ask_of(const struct exchange *x, struct MHD_Connection *mhd,
                                 const char *method)
{
    return (struct tl_http_ask){.flaw = x->flaw,
                                .method = method,
                                .target = x->target,
                                .header = lend_header,
                                .has_left = has_left,
                                .pieces = give_pieces,
                                .client = client_of,
                                .connection = mhd};
}

/* A browser shows no answer while it is still sending, so a file that is too large is read too. */
static void set_limits(const struct tl_httpd *server, struct exchange *x,
                       const struct tl_http_ask *ask, unsigned long long stated)
{
    const bool upload =
        stated > TL_HTTP_BODY_MAX && server->site.admits_upload(server->site.host, ask);

    x->body_max = upload ? TL_HTTP_UPLOAD_MAX : TL_HTTP_BODY_MAX;
    x->discard_max = upload ? (size_t)8 * TL_HTTP_UPLOAD_MAX : DISCARD_MAX;
    if (upload) {
        tl_connection_trust(x->connection);
        (void)tl_connection_enter(x->connection, TL_CONNECTION_UPLOADING);
    }
}

/* True: answer without reading the body. */
static bool check_headers(const struct tl_httpd *server, struct exchange *x,
                          struct MHD_Connection *mhd, const char *method)
{
    const struct tl_http_ask ask = ask_of(x, mhd, method);
    const char *length = header_of(mhd, "Content-Length");
    const char *coding = header_of(mhd, "Transfer-Encoding");
    const unsigned long long stated = length != NULL ? strtoull(length, NULL, 10) : 0;
    struct listener_counter counting = {.bytes = strlen(x->target)};
    bool ambiguous = coding != NULL && (length != NULL || strcasecmp(coding, "chunked") != 0);

    (void)MHD_get_connection_values(mhd, MHD_HEADER_KIND, count_header, &counting);
    for (size_t i = 0; i < SINGLES; i++)
        ambiguous = ambiguous || counting.seen[i] > 1;
    set_limits(server, x, &ask, ambiguous ? 0 : stated);
    x->flaw = ambiguous                              ? TL_HTTP_AMBIGUOUS
              : counting.bytes > TL_HTTP_HEADERS_MAX ? TL_HTTP_HEADERS_TOO_LARGE
              : stated > x->body_max                 ? TL_HTTP_BODY_TOO_LARGE
                                                     : TL_HTTP_SOUND;
    if (x->flaw == TL_HTTP_SOUND && stated > TL_HTTP_BODY_MAX &&
        !tl_connection_reserve(x->connection, (size_t)stated))
        x->flaw = TL_HTTP_CROWDED;
    return ambiguous || stated > x->discard_max ||
           (x->flaw != TL_HTTP_SOUND && header_of(mhd, "Expect") != NULL);
}

/* ---- one exchange ---- */

static bool gather(struct exchange *x, const char *data, size_t len)
{
    if (x->received + len > x->body_max && x->flaw == TL_HTTP_SOUND)
        x->flaw = TL_HTTP_BODY_TOO_LARGE;
    if (x->flaw == TL_HTTP_SOUND) {
        x->body = tl_mem_grow(x->body, &x->cap, x->received + len, 1);
        (void)memcpy(x->body + x->received, data, len);
    }
    x->received += len;
    return x->received <= x->discard_max;
}

static void drop_body(struct exchange *x)
{
    tl_mem_free(x->body);
    x->body = NULL;
    (void)tl_connection_reserve(x->connection, 0);
}

static enum MHD_Result send_answer(struct MHD_Connection *mhd, const struct tl_http_answer *answer,
                                   bool last)
{
    struct MHD_Response *response =
        MHD_create_response_from_buffer_with_free_callback(answer->len, answer->body, tl_mem_free);
    enum MHD_Result result;

    if (response == NULL)
        tl_mem_out();
    if (answer->type != NULL)
        (void)MHD_add_response_header(response, "Content-Type", answer->type);
    (void)MHD_add_response_header(response, "Cache-Control",
                                  answer->lasting ? "max-age=31536000, immutable" : "no-store");
    (void)MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    if (last)
        (void)MHD_add_response_header(response, "Connection", "close");
    for (size_t i = 0; answer->header[i].name != NULL; i++)
        (void)MHD_add_response_header(response, answer->header[i].name, answer->header[i].value);
    result = MHD_queue_response(mhd, answer->code, response);
    MHD_destroy_response(response);
    return result;
}

static enum MHD_Result serve(const struct tl_httpd *server, struct exchange *x,
                             struct MHD_Connection *mhd, const char *method)
{
    struct tl_http_answer answer = {.code = 0};
    struct tl_http_ask ask = ask_of(x, mhd, method);

    if (ask.flaw == TL_HTTP_SOUND && !tl_connection_enter(x->connection, TL_CONNECTION_WORKING))
        ask.flaw = TL_HTTP_CROWDED;
    if (ask.flaw == TL_HTTP_SOUND)
        ask.body = tl_bytes(x->body, x->received);
    server->site.serve(server->site.host, &ask, &answer);
    drop_body(x);
    if (answer.known)
        tl_connection_trust(x->connection);
    (void)tl_connection_enter(x->connection, TL_CONNECTION_WRITING);
    x->answered = true;
    return send_answer(mhd, &answer, ask.flaw != TL_HTTP_SOUND);
}

/* NOLINTNEXTLINE(readability-function-size): libmicrohttpd sets the parameters */
static enum MHD_Result on_request(void *host, struct MHD_Connection *mhd, const char *path,
                                  const char *method, const char *version, const char *data,
                                  size_t *len, void **state)
{
    struct exchange *x = *state;
    const size_t came = *len;

    (void)path;
    (void)version;
    *len = 0;
    if (x == NULL || x->answered)
        return x != NULL ? MHD_YES : MHD_NO;
    if (!x->begun) {
        x->begun = true;
        return check_headers(host, x, mhd, method) ? serve(host, x, mhd, method) : MHD_YES;
    }
    if (came > 0)
        return gather(x, data, came) ? MHD_YES : MHD_NO;
    return serve(host, x, mhd, method);
}

static void clear(struct exchange *x)
{
    tl_mem_free(x->target);
    drop_body(x);
    *x = (struct exchange){.connection = x->connection};
}

/* The library would decode the path before it is split, and an account number can have a slash. */
static void *on_target(void *host, const char *target, struct MHD_Connection *mhd)
{
    struct exchange *x =
        MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_SOCKET_CONTEXT)->socket_context;

    (void)host;
    clear(x);
    x->target = target != NULL ? tl_mem_copy(target, strlen(target)) : tl_mem_copy("", 0);
    (void)tl_connection_enter(x->connection, TL_CONNECTION_READING);
    return x;
}

static void on_done(void *host, struct MHD_Connection *mhd, void **state,
                    enum MHD_RequestTerminationCode code)
{
    struct exchange *x = *state;

    (void)host;
    (void)mhd;
    (void)code;
    if (x == NULL)
        return;
    clear(x);
    (void)tl_connection_enter(x->connection, TL_CONNECTION_IDLE);
    *state = NULL;
}

/* The library reports a connection's end before it closes the socket. */
static void on_connection(void *host, struct MHD_Connection *mhd, void **context,
                          enum MHD_ConnectionNotificationCode code)
{
    const struct tl_httpd *server = host;
    struct exchange *x = *context;

    if (code == MHD_CONNECTION_NOTIFY_STARTED) {
        x = *context = tl_mem_new(1, sizeof *x);
        x->connection = tl_connection_add(
            server->connections,
            MHD_get_connection_info(mhd, MHD_CONNECTION_INFO_CONNECTION_FD)->connect_fd);
    } else if (x != NULL) {
        clear(x);
        tl_connection_remove(x->connection);
        tl_mem_free(x);
    }
}

/* ---- the server ---- */

enum tl_status tl_httpd_start(struct tl_httpd **out, const struct tl_http_options *options,
                              struct tl_http_site site, struct tl_http_bound *bound,
                              struct tl_why *why)
{
    const unsigned flags = (unsigned)MHD_USE_THREAD_PER_CONNECTION | (unsigned)MHD_USE_ITC |
                           (unsigned)MHD_USE_POLL_INTERNAL_THREAD;
    struct tl_httpd *server;
    int fd;
    const enum tl_status status = tl_httpd_listen(options->listen, &fd, bound, why);

    *out = NULL;
    if (status != TL_OK)
        return status;
    server = tl_mem_new(1, sizeof *server);
    server->site = site;
    server->connections = tl_connections_new(options);
    /* clang-format off */
    server->daemon = MHD_start_daemon(flags, 0, NULL, NULL, on_request, server,
        MHD_OPTION_LISTEN_SOCKET, fd,
        MHD_OPTION_CONNECTION_LIMIT, options->connections + ENDING_MAX,
        MHD_OPTION_CONNECTION_MEMORY_LIMIT, CONNECTION_BYTES,
        MHD_OPTION_URI_LOG_CALLBACK, on_target, NULL,
        MHD_OPTION_NOTIFY_COMPLETED, on_done, NULL,
        MHD_OPTION_NOTIFY_CONNECTION, on_connection, server,
        MHD_OPTION_END);
    /* clang-format on */
    if (server->daemon == NULL) {
        tl_connections_free(server->connections);
        tl_mem_free(server);
        return tl_why_set(why, TL_ERR_IO, "cannot start the HTTP server");
    }
    *out = server;
    return TL_OK;
}

void tl_httpd_stop(struct tl_httpd *server)
{
    int fd;

    if (server == NULL)
        return;
    fd = MHD_quiesce_daemon(server->daemon);
    tl_connections_drain(server->connections);
    MHD_stop_daemon(server->daemon);
    if (fd >= 0)
        (void)close(fd);
    tl_connections_free(server->connections);
    tl_mem_free(server);
}

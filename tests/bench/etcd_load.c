/* The peer of load.c: writers that put values into etcd, by gRPC over one loopback connection.
 *
 * Usage: bench_etcd_load PORT WRITERS PER_REQUEST VALUE_BYTES SECONDS
 *
 * The writers overwrite 8,192 keys in turn, as load.c pays on 8,192 cases.  Each waits for its
 * answer.  More than one put in a request make a transaction.  Prints `entries` and `rate`. */
#include "tl/clock.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <nghttp2/nghttp2.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define KEYS      8192u
#define KEY_BYTES 16u
#define FRAMING   16u /* more than the tags and lengths of one put, or gRPC's prefix */
/* Protobuf tags of fields 1 and 2, for bytes and messages. */
#define FIELD_1 0x0au
#define FIELD_2 0x12u

struct writer {
    uint8_t *body;
    size_t len, sent;
    bool ok;
};

struct load {
    nghttp2_session *session;
    int socket;
    size_t per_request, value_bytes, waiting;
    uint64_t next_key, entries, end_us;
};

static void need(bool holds, const char *what)
{
    if (!holds) {
        (void)fprintf(stderr, "bench_etcd_load: %s\n", what);
        exit(1);
    }
}

/* ---- requests ---- */

static size_t field_size(size_t len)
{
    size_t size = len + 2u;

    for (; len >= 0x80u; len >>= 7)
        size++;
    return size;
}

static uint8_t *begin_field(uint8_t *at, uint8_t tag, size_t len)
{
    for (*at++ = tag; len >= 0x80u; len >>= 7)
        *at++ = (uint8_t)(len | 0x80u);
    *at++ = (uint8_t)len;
    return at;
}

/* A PutRequest; in a transaction, as the request_put of one of its operations on success. */
static uint8_t *add_put(struct load *load, uint8_t *at)
{
    const size_t put = field_size(KEY_BYTES) + field_size(load->value_bytes);
    char key[KEY_BYTES + 1u];

    if (load->per_request > 1)
        at = begin_field(begin_field(at, FIELD_2, field_size(put)), FIELD_2, put);
    (void)snprintf(key, sizeof key, "case/%011u", (unsigned)(load->next_key++ % KEYS));
    at = memcpy(begin_field(at, FIELD_1, KEY_BYTES), key, KEY_BYTES);
    at = begin_field(at + KEY_BYTES, FIELD_2, load->value_bytes);
    (void)memset(at, (int)(load->next_key & 0xffu), load->value_bytes);
    return at + load->value_bytes;
}

static ssize_t read_body(nghttp2_session *session, int32_t stream, uint8_t *out, size_t room,
                         uint32_t *flags, nghttp2_data_source *source, void *load)
{
    struct writer *w = source->ptr;
    const size_t len = w->len - w->sent < room ? w->len - w->sent : room;

    (void)session, (void)stream, (void)load;
    (void)memcpy(out, w->body + w->sent, len);
    w->sent += len;
    *flags |= w->sent == w->len ? NGHTTP2_DATA_FLAG_EOF : 0;
    return (ssize_t)len;
}

/* nghttp2 copies a header, but does not declare it const. */
#define HEADER(name, value)                                                                        \
    ((nghttp2_nv){(uint8_t[]){name}, (uint8_t[]){value}, sizeof name - 1u, sizeof value - 1u, 0})

static void submit(struct load *load, struct writer *w)
{
    const nghttp2_nv headers[] = {HEADER(":method", "POST"),
                                  HEADER(":scheme", "http"),
                                  HEADER(":authority", "localhost"),
                                  load->per_request > 1 ? HEADER(":path", "/etcdserverpb.KV/Txn")
                                                        : HEADER(":path", "/etcdserverpb.KV/Put"),
                                  HEADER("content-type", "application/grpc"),
                                  HEADER("te", "trailers")};
    const nghttp2_data_provider body = {.source.ptr = w, .read_callback = read_body};
    uint8_t *at = w->body + 5;
    uint32_t len;

    for (size_t i = 0; i < load->per_request; i++)
        at = add_put(load, at);
    *w = (struct writer){.body = w->body, .len = (size_t)(at - w->body)};
    len = htonl((uint32_t)(w->len - 5u));
    (void)memcpy(w->body + 1, &len, sizeof len);
    need(nghttp2_submit_request(load->session, NULL, headers, sizeof headers / sizeof *headers,
                                &body, w) > 0,
         "cannot submit");
    load->waiting++;
}

/* ---- answers ---- */

static int take_header(nghttp2_session *session, const nghttp2_frame *frame, const uint8_t *name,
                       size_t name_len, const uint8_t *value, size_t value_len, uint8_t flags,
                       void *load)
{
    struct writer *w = nghttp2_session_get_stream_user_data(session, frame->hd.stream_id);

    (void)name_len, (void)flags, (void)load;
    if (strcmp((const char *)name, "grpc-message") == 0)
        need(value_len == 0, (const char *)value);
    if (strcmp((const char *)name, "grpc-status") == 0)
        w->ok = strcmp((const char *)value, "0") == 0;
    return 0;
}

static int take_end(nghttp2_session *session, int32_t stream, uint32_t error, void *host)
{
    struct writer *w = nghttp2_session_get_stream_user_data(session, stream);
    struct load *load = host;

    need(error == NGHTTP2_NO_ERROR && w->ok, "etcd refused a request");
    load->waiting--;
    load->entries += load->per_request;
    if (tl_clock_mono_us() < load->end_us)
        submit(load, w);
    return 0;
}

/* ---- the connection ---- */

static void connect_to(struct load *load, uint16_t port)
{
    const struct sockaddr_in to = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int yes = 1;
    nghttp2_session_callbacks *callbacks;

    load->socket = socket(AF_INET, SOCK_STREAM, 0);
    need(connect(load->socket, (const struct sockaddr *)&to, sizeof to) == 0 &&
             setsockopt(load->socket, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes) == 0,
         "cannot connect");
    need(nghttp2_session_callbacks_new(&callbacks) == 0, "no memory");
    nghttp2_session_callbacks_set_on_header_callback(callbacks, take_header);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, take_end);
    need(nghttp2_session_client_new(&load->session, callbacks, load) == 0 &&
             nghttp2_submit_settings(load->session, 0, NULL, 0) == 0,
         "cannot begin a session");
    nghttp2_session_callbacks_del(callbacks);
}

/* Frames that are ready leave in one write, as they do from etcd's own client. */
static void exchange(struct load *load, FILE *out)
{
    static uint8_t in[1u << 16];
    const uint8_t *frame;
    ssize_t len;

    while ((len = nghttp2_session_mem_send(load->session, &frame)) > 0)
        (void)fwrite(frame, 1, (size_t)len, out);
    need(len == 0 && fflush(out) == 0, "cannot send");
    len = recv(load->socket, in, sizeof in, 0);
    need(len > 0 && nghttp2_session_mem_recv(load->session, in, (size_t)len) == len,
         "cannot receive");
}

int main(int argc, char **argv)
{
    struct load load = {0};
    struct writer *writers;
    size_t count;
    uint64_t began_us;
    FILE *out;

    need(argc == 6, "usage: PORT WRITERS PER_REQUEST VALUE_BYTES SECONDS");
    count = strtoul(argv[2], NULL, 10);
    load.per_request = strtoul(argv[3], NULL, 10);
    load.value_bytes = strtoul(argv[4], NULL, 10);
    connect_to(&load, (uint16_t)strtoul(argv[1], NULL, 10));
    out = fdopen(load.socket, "w");
    writers = calloc(count, sizeof *writers);
    need(out != NULL && writers != NULL && setvbuf(out, NULL, _IOFBF, 1u << 16) == 0, "no memory");
    began_us = tl_clock_mono_us();
    load.end_us = began_us + strtoul(argv[5], NULL, 10) * 1000000u;
    for (size_t i = 0; i < count; i++) {
        writers[i].body = calloc(load.per_request + 1u, KEY_BYTES + load.value_bytes + FRAMING);
        need(writers[i].body != NULL, "no memory");
        submit(&load, &writers[i]);
    }
    while (load.waiting > 0)
        exchange(&load, out);
    (void)printf("{\"entries\": %llu, \"rate\": %.0f}\n", (unsigned long long)load.entries,
                 (double)load.entries * 1e6 / (double)(tl_clock_mono_us() - began_us));
    return 0;
}

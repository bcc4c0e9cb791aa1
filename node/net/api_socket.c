/* nng's REP socket with one context per conversation. */
#include "tl/api_socket.h"
#include "doors.h"
#include "earshot.h"
#include "guests.h"
#include "hangup.h"
#include "stream.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/nng_text.h"

#include <nng/nng.h>
#include <nng/protocol/reqrep0/rep.h>
#include <nng/supplemental/tls/tls.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define TURN_TRIES 50u
#define LOOK_MS    200u
#define RETRY_MS   5000u

enum talk_state { TALK_HEARING, TALK_THINKING, TALK_ANSWERING };

struct talk {
    struct tl_api_socket *api;
    uint32_t number;
    enum talk_state state; /* changed by whoever holds the conversation */
    uint32_t client;       /* whose request it is about */
    nng_ctx ctx;
    nng_aio *aio;
};

struct tl_api_socket {
    struct tl_mailbox *mailbox;
    nng_socket socket;
    bool open;
    struct guests near; /* clients on this machine, and elsewhere */
    struct guests far;
    const struct tl_tls_identity *identity;
    char local[1100]; /* URL */
    int local_mode;
    nng_listener local_listener;
    bool listening; /* there */
    struct earshot earshot;
    uint64_t look_ms;                /* monotonic: when it is looked after next */
    char remote[TL_ADDRESS_MAX + 1]; /* host:port; empty: only local clients */
    struct doors doors;
    nng_listener far_listener[DOORS_MAX]; /* by door */
    int far_error;                        /* nng's, of the last door that did not open */
    nng_tls_config *tls;
    uint32_t talks;
    struct talk talk[TL_API_CONVERSATIONS];
};

/* ---- who is connected ---- */

static void hang_up(uint32_t client)
{
    if (client != 0)
        (void)nng_pipe_close((nng_pipe){client});
}

/* Before a connection is heard, from a thread of nng's. */
static void on_client(nng_pipe pipe, nng_pipe_ev event, void *arg)
{
    struct tl_api_socket *api = arg;
    uint32_t client = (uint32_t)nng_pipe_id(pipe);
    uint64_t now_ms = tl_clock_mono_ms();
    nng_sockaddr address;
    uint32_t leaves;
    bool stays;

    (void)event;
    if (nng_pipe_get_addr(pipe, NNG_OPT_REMADDR, &address) == 0 && address.s_family == NNG_AF_IPC)
        stays = tl_guests_enter(&api->near, client, client, now_ms, &leaves);
    else
        stays = tl_guests_enter(&api->far, client, tl_stream_source_of(&address), now_ms, &leaves);
    hang_up(stays ? leaves : client);
}

static void on_client_gone(nng_pipe pipe, nng_pipe_ev event, void *arg)
{
    struct tl_api_socket *api = arg;

    (void)event;
    tl_guests_leave(&api->near, (uint32_t)nng_pipe_id(pipe));
    tl_guests_leave(&api->far, (uint32_t)nng_pipe_id(pipe));
}

static void note_answer(struct talk *talk, bool valid)
{
    uint64_t now_ms = tl_clock_mono_ms();

    tl_guests_answered(&talk->api->near, talk->client, valid, now_ms);
    tl_guests_answered(&talk->api->far, talk->client, valid, now_ms);
}

static void end_overstayed(struct guests *guests, uint64_t now_ms)
{
    for (uint32_t id = tl_guests_overstayed(guests, now_ms); id != 0;
         id = tl_guests_overstayed(guests, now_ms))
        hang_up(id);
}

/* ---- conversations ---- */

static void hear(struct talk *talk)
{
    talk->state = TALK_HEARING;
    nng_ctx_recv(talk->ctx, talk->aio);
}

static void answer(struct talk *talk, struct tl_bytes reply)
{
    nng_msg *msg;

    talk->state = TALK_ANSWERING;
    if (nng_msg_alloc(&msg, 0) != 0 || nng_msg_append(msg, reply.ptr, reply.len) != 0) {
        /* The client's own timeout tells it. */
        hear(talk);
        return;
    }
    nng_aio_set_msg(talk->aio, msg);
    nng_ctx_send(talk->ctx, talk->aio);
}

static void answer_full(struct talk *talk)
{
    struct tl_reply reply = {.status = TL_ERR_FULL, .retry_ms = TL_API_RETRY_MS};
    uint8_t bytes[TL_API_REASON_MAX];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    reply.reason = tl_bytes_str("the node's request queue is full; try again");
    tl_reply_write(&buf, &reply);
    note_answer(talk, false);
    answer(talk, tl_buf_bytes(&buf));
}

static void heard(struct talk *talk, nng_msg *msg)
{
    struct tl_mail *mail = tl_mail_new(TL_MAIL_REQUEST, TL_MAIL_CLIENTS,
                                       tl_bytes(nng_msg_body(msg), nng_msg_len(msg)));

    talk->client = (uint32_t)nng_pipe_id(nng_msg_get_pipe(msg));
    tl_guests_asks(&talk->api->near, talk->client);
    tl_guests_asks(&talk->api->far, talk->client);
    nng_msg_free(msg);
    /* From the post on the conversation is the loop's. */
    talk->state = TALK_THINKING;
    if (mail != NULL) {
        mail->number = talk->number;
        if (tl_mailbox_post(talk->api->mailbox, mail))
            return;
        tl_mail_free(mail);
    }
    answer_full(talk);
}

static void on_event(void *arg)
{
    struct talk *talk = arg;
    int rv = nng_aio_result(talk->aio);

    if (rv == NNG_ECLOSED || rv == NNG_ECANCELED)
        return;
    if (talk->state == TALK_HEARING && rv == 0) {
        nng_msg *msg = nng_aio_get_msg(talk->aio);

        nng_aio_set_msg(talk->aio, NULL);
        heard(talk, msg);
        return;
    }
    if (talk->state == TALK_ANSWERING && rv != 0) {
        nng_msg *msg = nng_aio_get_msg(talk->aio);

        if (msg != NULL)
            nng_msg_free(msg);
        nng_aio_set_msg(talk->aio, NULL);
    }
    hear(talk);
}

static bool is_valid(struct tl_bytes bytes)
{
    struct tl_reply reply;

    return tl_record_decode(&tl_reply_record, &reply, bytes) == TL_OK && reply.status == TL_OK;
}

void tl_api_answer(struct tl_api_socket *api, uint64_t conversation, struct tl_bytes reply)
{
    TL_CHECK(conversation < api->talks);
    TL_CHECK(api->talk[conversation].state == TALK_THINKING);
    note_answer(&api->talk[conversation], is_valid(reply));
    answer(&api->talk[conversation], reply);
}

static int listen_local(struct tl_api_socket *api)
{
    int rv;

    tl_earshot_begin(&api->earshot);
    /* A socket file left by a crash; the data directory's lock says that nobody
     * else is using it. */
    (void)unlink(api->local + strlen("ipc://"));
    rv = nng_listener_create(&api->local_listener, api->socket, api->local);
    if (rv == 0)
        rv = nng_listener_set_int(api->local_listener, NNG_OPT_IPC_PERMISSIONS, api->local_mode);
    if (rv == 0)
        rv = nng_listener_set_size(api->local_listener, NNG_OPT_RECVMAXSZ, TL_API_REQUEST_MAX);
    if (rv == 0)
        rv = nng_listener_start(api->local_listener, 0);
    api->listening = rv == 0;
    return rv;
}

static bool hears(struct tl_api_socket *api, uint64_t now_ms)
{
    const char *path = api->local + strlen("ipc://");

    return api->listening && !tl_earshot_is_lost(&api->earshot, api->local_listener, path, now_ms);
}

void tl_api_socket_tick(struct tl_api_socket *api, uint64_t now_ms)
{
    int rv;

    if (now_ms < api->look_ms)
        return;
    api->look_ms = now_ms + LOOK_MS;
    end_overstayed(&api->near, now_ms);
    end_overstayed(&api->far, now_ms);
    tl_doors_tick(&api->doors, now_ms);
    if (hears(api, now_ms))
        return;
    tl_earshot_end(&api->earshot);
    /* Clients it had are cut off and ask again.  One that could not be started is closed too. */
    (void)nng_listener_close(api->local_listener);
    rv = listen_local(api);
    if (rv == 0)
        return;
    tl_log(TL_LOG_BROKEN, "api-not-listening", tl_log_str("reason", tl_nng_text(rv)));
    api->look_ms = now_ms + RETRY_MS;
}

static enum tl_status refuse_remote(const char *address, int rv, struct tl_why *why)
{
    return tl_why_set(why, tl_nng_lacks_address(rv) ? TL_ERR_NOT_FOUND : TL_ERR_IO,
                      "cannot listen for clients on \"%s\": %s", address, tl_nng_text(rv));
}

static enum tl_status open_door(void *host, uint32_t door, const char *at, struct tl_why *why)
{
    struct tl_api_socket *api = host;
    nng_listener *listener = &api->far_listener[door];
    char url[TL_ADDRESS_MAX + 16];
    int rv;

    (void)snprintf(url, sizeof url, "tls+tcp://%s", at);
    rv = nng_listener_create(listener, api->socket, url);
    if (rv != 0)
        return refuse_remote(at, rv, why);
    rv = nng_listener_set_ptr(*listener, NNG_OPT_TLS_CONFIG, api->tls);
    if (rv == 0)
        rv = nng_listener_set_size(*listener, NNG_OPT_RECVMAXSZ, TL_API_REQUEST_MAX);
    if (rv == 0)
        rv = nng_listener_start(*listener, 0);
    if (rv == 0)
        return TL_OK;
    (void)nng_listener_close(*listener);
    if (!tl_nng_lacks_address(rv))
        api->far_error = rv;
    return refuse_remote(at, rv, why);
}

static void close_door(void *host, uint32_t door)
{
    struct tl_api_socket *api = host;

    if (api->open)
        (void)nng_listener_close(api->far_listener[door]);
}

static enum tl_status listen_remote(struct tl_api_socket *api, struct tl_why *why)
{
    const struct doors_plan doors = {"api-listen", open_door, close_door, api};
    int rv = nng_tls_config_alloc(&api->tls, NNG_TLS_MODE_SERVER);

    api->far_error = 0;
    if (rv == 0)
        rv = nng_tls_config_own_cert(api->tls, api->identity->cert_pem, api->identity->key_pem,
                                     NULL);
    return rv == 0 ? tl_doors_open(&api->doors, &doors, tl_bytes_str(api->remote), why)
                   : refuse_remote(api->remote, rv, why);
}

static void end_remote(struct tl_api_socket *api)
{
    tl_doors_close(&api->doors);
    if (api->tls != NULL)
        nng_tls_config_free(api->tls);
    api->tls = NULL;
}

enum tl_status tl_api_socket_turn(struct tl_api_socket *api, struct tl_why *why)
{
    const struct timespec pause = {.tv_nsec = 10000000};
    enum tl_status st = TL_OK;

    /* The address is free again once nng's thread has let go of it. */
    for (uint32_t i = 0; i < TURN_TRIES && api->remote[0] != '\0'; i++) {
        end_remote(api);
        if (i != 0)
            (void)nanosleep(&pause, NULL);
        st = listen_remote(api, why);
        if (api->far_error != NNG_EADDRINUSE)
            break;
    }
    return st;
}

static int open_talks(struct tl_api_socket *api)
{
    for (uint32_t i = 0; i < TL_API_CONVERSATIONS; i++) {
        struct talk *talk = &api->talk[i];
        int rv;

        talk->api = api;
        talk->number = i;
        rv = nng_ctx_open(&talk->ctx, api->socket);
        if (rv == 0)
            rv = nng_aio_alloc(&talk->aio, on_event, talk);
        if (rv != 0)
            return rv;
        api->talks++;
        hear(talk);
    }
    return 0;
}

static enum tl_status open_all(struct tl_api_socket *api, const struct tl_api_socket_plan *plan,
                               struct tl_why *why)
{
    int rv = nng_rep0_open(&api->socket);

    api->open = rv == 0;
    api->local_mode = plan->for_group ? 0660 : 0600;
    if (rv == 0)
        rv = nng_pipe_notify(api->socket, NNG_PIPE_EV_ADD_PRE, on_client, api);
    if (rv == 0)
        rv = nng_pipe_notify(api->socket, NNG_PIPE_EV_REM_POST, on_client_gone, api);
    if (rv == 0)
        rv = open_talks(api);
    if (rv != 0)
        return tl_why_set(why, TL_ERR_IO, "cannot open the API socket: %s", tl_nng_text(rv));
    rv = listen_local(api);
    if (rv != 0)
        return tl_why_set(why, TL_ERR_IO,
                          "cannot listen for clients on \"%s\": %s; a socket path can have at most "
                          "100 characters",
                          plan->local, tl_nng_text(rv));
    return plan->remote == NULL ? TL_OK : listen_remote(api, why);
}

enum tl_status tl_api_socket_open(struct tl_api_socket **out, const struct tl_api_socket_plan *plan,
                                  struct tl_why *why)
{
    struct tl_api_socket *api = calloc(1, sizeof *api);
    enum tl_status st;

    *out = NULL;
    if (api == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the API");
    tl_earshot_begin(&api->earshot);
    tl_guests_open(&api->near, TL_API_NEAR_MAX, TL_API_IDLE_MS);
    tl_guests_open(&api->far, TL_API_FAR_MAX, TL_API_IDLE_MS);
    api->mailbox = plan->mailbox;
    api->identity = plan->identity;
    (void)snprintf(api->local, sizeof api->local, "ipc://%s", plan->local);
    if (plan->remote != NULL)
        (void)snprintf(api->remote, sizeof api->remote, "%s", plan->remote);
    st = open_all(api, plan, why);
    if (st != TL_OK)
        tl_api_socket_close(api);
    else
        *out = api;
    return st;
}

void tl_api_socket_close(struct tl_api_socket *api)
{
    if (api == NULL)
        return;
    tl_earshot_end(&api->earshot);
    if (api->open && !tl_hangup(api->socket)) {
        tl_log_event(TL_LOG_ODD, "api-not-closed");
        return;
    }
    api->open = false;
    for (uint32_t i = 0; i < TL_API_CONVERSATIONS; i++) {
        if (api->talk[i].aio == NULL)
            continue;
        nng_aio_stop(api->talk[i].aio);
        nng_aio_free(api->talk[i].aio);
    }
    end_remote(api);
    tl_guests_close(&api->near);
    tl_guests_close(&api->far);
    free(api);
}

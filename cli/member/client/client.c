/* Opens the socket to a node, signs requests, matches answers to them, and repeats what is worth
 * repeating. */
#include "private.h"

#include "tl/check.h"
#include "tl/tls_pin.h"

#include "base/mem.h"
#include "base/url.h"
#include "dial_in_time.h"
#include "early.h"
#include "epoch_walk.h"
#include "local.h"
#include "nng_start.h"
#include "tl/clock.h"
#include "tl/nng_text.h"

#include <nng/nng.h>
#include <nng/protocol/reqrep0/req.h>

/* Those of early.h follow the slots that callers name. */
#define ALL_SLOTS (TL_CLIENT_SLOTS + 12u)

struct slot {
    nng_ctx ctx;
    nng_aio *aio;
    nng_msg *reply;
    nng_msg *ready;              /* a reply, until it is asked for */
    struct tl_local_call *local; /* a local ledger is at work on the reply */
    uint64_t nonce;
    bool open;
    bool waiting;
};

/* nng dials again by itself, but gives up for good when a node is gone before it was greeted: EPIPE
 * looks like the dialer's own end.  So a timer replaces a dialer that has had no connection for a
 * while.  Once it runs, only its callback and errand touch these fields, apart from `lost`. */
struct redial {
    const char *family; /* "4" or "6" if only that kind of address is dialed; NULL: either */
    nng_aio *timer;
    nng_dialer dialer;
    struct tl_member member; /* whose certificate is pinned; borrows from the genesis or epochs */
    atomic_bool lost;
    bool was_lost; /* at the last look */
    struct tl_background_call errand;
};

struct tl_client {
    bool has_written;
    struct tl_client_config config;
    const struct tl_keyfile *signer; /* of requests, in place of the configured key; or NULL */
    struct tl_local_ledger local;    /* zero: a node answers */
    char member[TL_MEMBER_ID_MAX + 1u];
    nng_socket socket;
    bool connected;
    bool unanswered; /* a reply may still arrive */
    struct redial redial;
    struct slot slot[ALL_SLOTS];
    uint8_t *body;    /* what is asked, */
    uint8_t *scratch; /* the request around it */
    uint8_t *frame;   /* and the frame around that */
    char *epochs;     /* what the pinned certificate was proven by, or NULL */
    struct tl_epoch epoch;
    struct tl_client_names names;
    nng_msg *aside; /* the reply to the last tl_client_call_aside */
    uint8_t *joined;
    size_t joined_cap;
};

uint8_t *tl_client_joined(struct tl_client *client, size_t bytes)
{
    client->joined = tl_mem_grow(client->joined, &client->joined_cap, bytes, 1);
    return client->joined;
}

void tl_client_sign_with(struct tl_client *client, const struct tl_keyfile *key)
{
    client->signer = key;
}

struct tl_client_names *tl_client_names(struct tl_client *client)
{
    return &client->names;
}

const struct tl_client_config *tl_client_config(const struct tl_client *client)
{
    return &client->config;
}

bool tl_client_is_cut_off(const struct tl_client *client)
{
    return atomic_load(&client->redial.lost);
}

const char *tl_client_member(const struct tl_client *client)
{
    return client->member;
}

static enum tl_status status_of(int error)
{
    if (error == NNG_ETIMEDOUT)
        return TL_ERR_TIMEOUT;
    return error == NNG_ENOMEM ? TL_ERR_NO_MEMORY : TL_ERR_UNREACHABLE;
}

/* `member` NULL: whoever answers. */
static enum tl_status tls_pin(nng_dialer dialer, const struct tl_member *member, struct tl_why *why)
{
    struct nng_tls_config *tls;
    enum tl_status status =
        member != NULL ? tl_tls_pin_dial(&tls, member, NULL, why) : tl_tls_pin_nobody(&tls, why);

    if (status != TL_OK)
        return status;
    if (nng_dialer_set_ptr(dialer, NNG_OPT_TLS_CONFIG, tls) != 0)
        status = tl_why_set(why, TL_ERR_UNREACHABLE, "cannot apply the TLS configuration");
    tl_tls_pin_free(tls);
    return status;
}

static enum tl_status no_address(const char *address, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_USAGE,
                      "a node's address is ipc:///path or tls+tcp://host:port, not \"%s\"",
                      address);
}

static enum tl_status dial_failed(const struct tl_client *client, int error, struct tl_why *why)
{
    const char *address = client->config.address;

    if (error == NNG_EADDRINVAL)
        return no_address(address, why);
    if (error == NNG_ECRYPTO || error == NNG_EPEERAUTH)
        return tl_why_field(
            why, TL_ERR_CERTIFICATE, "member",
            "the node at \"%s\" does not show the certificate of \"%s\" in the genesis or "
            "epoch file; check the address and the member",
            address, client->member);
    return tl_why_set(why, error == NNG_ETIMEDOUT ? TL_ERR_TIMEOUT : TL_ERR_UNREACHABLE,
                      "nobody answers at \"%s\": %s", address, tl_nng_text(error));
}

static bool is_remote(const struct tl_client *client)
{
    return strncmp(client->config.address, "tls+tcp://", 10) == 0;
}

static void on_pipe(nng_pipe pipe, nng_pipe_ev event, void *context)
{
    struct redial *r = context;

    (void)pipe;
    atomic_store(&r->lost, event == NNG_PIPE_EV_REM_POST);
}

/* A TLS handshake with a distant node needs time to finish. */
static void redial_later(struct tl_client *client)
{
    nng_sleep_aio(is_remote(client) ? 5000 : 1000, client->redial.timer);
}

static int dialer_make(nng_dialer *dialer, const struct tl_client *client)
{
    const char *address = client->config.address;
    char url[TL_PATH_MAX];

    if (client->redial.family == NULL)
        return nng_dialer_create(dialer, client->socket, address);
    return TL_FITS(url, "tls+tcp%s%s", client->redial.family, address + strlen("tls+tcp"))
               ? nng_dialer_create(dialer, client->socket, url)
               : NNG_EADDRINVAL;
}

static void replace_dialer(void *context)
{
    struct tl_client *client = context;
    struct redial *r = &client->redial;

    (void)nng_dialer_close(r->dialer);
    if (dialer_make(&r->dialer, client) == 0 &&
        (!is_remote(client) || tls_pin(r->dialer, &r->member, NULL) == TL_OK))
        (void)nng_dialer_start(r->dialer, NNG_FLAG_NONBLOCK);
}

static void on_redial(void *context)
{
    struct tl_client *client = context;
    struct redial *r = &client->redial;
    const bool lost = atomic_load(&r->lost);
    const bool replace = lost && r->was_lost;

    if (nng_aio_result(r->timer) != 0)
        return;
    r->was_lost = lost && !replace;
    if (replace)
        tl_errand_start(&r->errand, replace_dialer, client);
    redial_later(client);
}

static int redial_begin(struct tl_client *client, nng_dialer dialer, const struct tl_member *member)
{
    struct redial *r = &client->redial;
    int error = nng_pipe_notify(client->socket, NNG_PIPE_EV_REM_POST, on_pipe, r);

    TL_CHECK(r->timer == NULL);
    r->dialer = dialer;
    if (is_remote(client))
        r->member = *member;
    if (error == 0)
        error = nng_pipe_notify(client->socket, NNG_PIPE_EV_ADD_POST, on_pipe, r);
    if (error == 0)
        error = nng_aio_alloc(&r->timer, on_redial, client);
    if (error == 0)
        redial_later(client);
    return error;
}

static void redial_end(struct redial *r)
{
    if (r->timer == NULL)
        return;
    nng_aio_stop(r->timer);
    nng_aio_free(r->timer);
    r->timer = NULL;
    tl_errand_wait(&r->errand);
}

/* nng dials only the first address of a name, and the node may listen at one of the other kind.
 * Gives the first try's `error` if nobody is at either kind. */
static int dial_each_family(struct tl_client *client, const struct tl_member *member,
                            nng_dialer *dialer, int error)
{
    static const char *const families[] = {"4", "6"};

    for (size_t i = 0; i < sizeof families / sizeof families[0]; i++) {
        int again;

        (void)nng_dialer_close(*dialer);
        client->redial.family = families[i];
        if (dialer_make(dialer, client) != 0 || tls_pin(*dialer, member, NULL) != TL_OK)
            break;
        again = tl_dial_in_time(*dialer, client->config.timeout_ms);
        if (again == 0 || again == NNG_ECRYPTO || again == NNG_EPEERAUTH)
            return again;
    }
    return error;
}

/* TL_ERR_CERTIFICATE: somebody is there who is not `member`. */
static enum tl_status dial(struct tl_client *client, const struct tl_member *member,
                           struct tl_why *why)
{
    const char *address = client->config.address;
    bool tls = is_remote(client);
    nng_dialer dialer;
    int error;

    if ((!tls && strncmp(address, "ipc://", 6) != 0) || (tls && !tl_url_escapes_ok(address)))
        return no_address(address, why);
    client->redial.family = NULL;
    error = dialer_make(&dialer, client);
    if (error != 0)
        return no_address(address, why);
    if (tls) {
        enum tl_status status = tls_pin(dialer, member, why);

        if (status != TL_OK)
            return status;
    }
    /* A stranger may let us wait for ever: the question's timeout ends that. */
    error = member == NULL ? nng_dialer_start(dialer, NNG_FLAG_NONBLOCK)
                           : tl_dial_in_time(dialer, client->config.timeout_ms);
    if (tls && member != NULL && (error == NNG_ECONNREFUSED || error == NNG_EUNREACHABLE))
        error = dial_each_family(client, member, &dialer, error);
    if (error == 0 && member != NULL)
        error = redial_begin(client, dialer, member);
    return error == 0 ? TL_OK : dial_failed(client, error, why);
}

static enum tl_status socket_open(struct tl_client *client, struct tl_why *why)
{
    int error = nng_req0_open(&client->socket);

    if (error != 0)
        return tl_why_set(why, status_of(error), "cannot open a socket: %s", tl_nng_text(error));
    client->connected = true;
    /* A request repeated as it stands would be refused as a replay, so nng must
     * not repeat any: asking again means signing again. */
    (void)nng_socket_set_ms(client->socket, NNG_OPT_REQ_RESENDTIME, NNG_DURATION_INFINITE);
    (void)nng_socket_set_size(client->socket, NNG_OPT_RECVMAXSZ, TL_API_BYTES_MAX + 65536u);
    for (uint32_t i = 0; i < ALL_SLOTS && error == 0; i++) {
        error = nng_ctx_open(&client->slot[i].ctx, client->socket);
        client->slot[i].open = error == 0;
        if (error == 0)
            error = nng_aio_alloc(&client->slot[i].aio, NULL, NULL);
    }
    return error == 0
               ? TL_OK
               : tl_why_set(why, status_of(error), "cannot open a socket: %s", tl_nng_text(error));
}

/* An operation that failed may have left a request under way. */
static void abandon(struct slot *slot)
{
    if (!slot->waiting)
        return;
    if (slot->local != NULL) {
        slot->ready = tl_local_call_end(slot->local);
        slot->local = NULL;
    } else {
        nng_aio_cancel(slot->aio);
        nng_aio_wait(slot->aio);
        slot->ready = nng_aio_result(slot->aio) == 0 ? nng_aio_get_msg(slot->aio) : NULL;
    }
    nng_msg_free(slot->ready);
    slot->ready = NULL;
    slot->waiting = false;
}

static void socket_close(struct tl_client *client)
{
    redial_end(&client->redial);
    for (uint32_t i = 0; i < ALL_SLOTS; i++) {
        struct slot *slot = &client->slot[i];

        client->unanswered = client->unanswered || slot->waiting;
        abandon(slot);
        if (slot->aio != NULL) {
            nng_aio_stop(slot->aio);
            nng_aio_free(slot->aio);
        }
        if (slot->open)
            (void)nng_ctx_close(slot->ctx);
        if (slot->reply != NULL)
            nng_msg_free(slot->reply);
        *slot = (struct slot){.open = false};
    }
    if (client->connected && client->unanswered) {
        (void)nng_pipe_notify(client->socket, NNG_PIPE_EV_REM_POST, NULL, NULL);
        (void)nng_pipe_notify(client->socket, NNG_PIPE_EV_ADD_POST, NULL, NULL);
        tl_nng_close_in_time(client->socket.id);
    } else if (client->connected) {
        (void)nng_close(client->socket);
    }
    client->connected = false;
}

/* Whom we ask: the member named, or the one our key belongs to. */
static bool member_in(const struct tl_client *client, const struct tl_genesis *genesis,
                      struct tl_member *member)
{
    const struct tl_client_config *config = &client->config;
    struct tl_author author;

    if (config->member != NULL)
        return tl_genesis_find(genesis, tl_bytes_str(config->member), member) >= 0;
    if (tl_genesis_author(genesis, &config->key->pub, &author))
        return tl_genesis_member(genesis, author.member, member);
    /* Granted since: the key's file says whose it is. */
    return tl_genesis_find(genesis, tl_bytes_str(config->key->member), member) >= 0;
}

/* The newest epoch there is proof of: that of the epoch file, or genesis. */
static enum tl_status know_epoch(struct tl_client *client, struct tl_why *why)
{
    const struct tl_client_config *config = &client->config;
    struct tl_why reason = {0};
    struct tl_file_bytes file;
    enum tl_status status;

    tl_epoch_first(&client->epoch, &config->genesis->genesis);
    if (config->epochs == NULL)
        return TL_OK;
    status = tl_file_read(config->epochs, TL_API_BYTES_MAX, &file, &reason);
    if (status == TL_OK) {
        client->epochs = tl_mem_copy(file.text, file.len);
        status = tl_epoch_walk(&client->epoch, tl_bytes(client->epochs, file.len), config->genesis,
                               &reason);
        tl_file_bytes_free(&file);
    }
    return status == TL_OK
               ? TL_OK
               : tl_why_set(why, status, "epoch file \"%s\": %s", config->epochs, reason.text);
}

/* What a stranger says of the epochs is believed as far as it is proven, and never
 * when it is less than what is known. */
static enum tl_status adopt_epochs(struct tl_client *client, struct tl_bytes chain,
                                   struct tl_why *why)
{
    char *copy = tl_mem_copy((const char *)chain.ptr, chain.len);
    uint64_t known = client->epoch.number;
    struct tl_epoch epoch;
    enum tl_status status =
        tl_epoch_walk(&epoch, tl_bytes(copy, chain.len), client->config.genesis, why);

    if (status == TL_OK && epoch.number < known)
        status = tl_why_set(why, TL_ERR_STALE,
                            "the node's epochs are older than those in the epoch file");
    if (status != TL_OK) {
        tl_mem_free(copy);
        return status;
    }
    tl_mem_free(client->epochs);
    client->epochs = copy;
    client->epoch = epoch;
    return TL_OK;
}

static void note_member(struct tl_client *client, const struct tl_member *member)
{
    const char *other =
        client->config.member != NULL ? client->config.member : client->config.key->member;

    if (member != NULL)
        TL_FORMAT(client->member, "%.*s", (int)member->id.len, (const char *)member->id.ptr);
    else
        TL_COPY(client->member, other);
}

/* Asks whoever is there for the epochs, and finds the member's certificate in the
 * last of them. */
static enum tl_status learn_member(struct tl_client *client, struct tl_member *member,
                                   struct tl_why *why)
{
    struct tl_blob blob;
    enum tl_status status = socket_open(client, why);

    if (status == TL_OK)
        status = dial(client, NULL, why);
    if (status == TL_OK)
        status = tl_client_call(
            client, &(struct tl_exchange){TL_METHOD_EPOCHS, NULL, NULL, &tl_blob_record, &blob},
            why);
    if (status == TL_OK)
        status = adopt_epochs(client, blob.bytes, why);
    socket_close(client); /* nothing more is said to a stranger */
    if (status == TL_OK && !member_in(client, &client->epoch.genesis, member))
        status =
            tl_why_set(why, TL_ERR_DENIED, "\"%s\" is not a member of the ledger", client->member);
    return status;
}

/* Members, certificates and keys of later epochs are not in the genesis file; whoever
 * is asked over a local socket needs no certificate. */
static enum tl_status reach(struct tl_client *client, struct tl_why *why)
{
    struct tl_why first;
    struct tl_member member = {0};
    enum tl_status status = know_epoch(client, why);
    bool known = member_in(client, &client->epoch.genesis, &member);

    if (status != TL_OK)
        return status;
    status = TL_ERR_CERTIFICATE;
    note_member(client, known ? &member : NULL);
    if (known || !is_remote(client)) {
        status = socket_open(client, why);
        if (status == TL_OK)
            status = dial(client, &member, why);
    }
    if (status != TL_ERR_CERTIFICATE)
        return status;
    first = *why;
    socket_close(client);
    status = learn_member(client, &member, why);
    if (status == TL_OK)
        status = socket_open(client, why);
    if (status == TL_OK)
        status = dial(client, &member, why);
    if (status != TL_OK && known) {
        struct tl_why second = *why;

        return tl_why_field(why, TL_ERR_UNREACHABLE, first.field,
                            "%s; the request for newer epochs also failed: %s", first.text,
                            second.text);
    }
    return status == TL_ERR_CERTIFICATE ? TL_ERR_UNREACHABLE : status;
}

struct tl_client *tl_client_new(const struct tl_client_config *config, struct tl_local_ledger local)
{
    struct tl_client *client = tl_mem_new(1, sizeof *client);

    client->local = local;
    client->config = *config;
    client->body = tl_mem_new(TL_API_BYTES_MAX, 1);
    client->scratch = tl_mem_new(TL_API_BYTES_MAX, 1);
    client->frame = tl_mem_new(TL_API_BYTES_MAX + 1024u, 1);
    return client;
}

enum tl_status tl_client_open(struct tl_client **out, const struct tl_client_config *config,
                              struct tl_why *why)
{
    struct tl_client *client = tl_client_new(config, (struct tl_local_ledger){0});
    enum tl_status status;

    tl_nng_start();
    *out = NULL;
    status = reach(client, why);
    if (status != TL_OK) {
        tl_client_close(client);
        return status;
    }
    *out = client;
    return TL_OK;
}

bool tl_client_has_written(const struct tl_client *client)
{
    return client->has_written;
}

const struct tl_listener *tl_client_listener(const struct tl_client *client)
{
    return client->config.listener;
}

void tl_client_close(struct tl_client *client)
{
    if (client == NULL)
        return;
    socket_close(client);
    for (size_t i = 0; i < client->names.files; i++)
        tl_mem_free(client->names.file[i]);
    tl_mem_free(client->names.file);
    if (client->aside != NULL)
        nng_msg_free(client->aside);
    tl_mem_free(client->body);
    tl_mem_free(client->scratch);
    tl_mem_free(client->frame);
    tl_mem_free(client->epochs);
    tl_mem_free(client->joined);
    tl_mem_free(client);
}

static enum tl_status request_write(struct tl_client *client, struct slot *slot,
                                    enum tl_method method, struct tl_bytes body,
                                    struct tl_buf *frame)
{
    const struct tl_keyfile *key = client->signer != NULL ? client->signer : client->config.key;
    struct tl_buf scratch = tl_buf(client->scratch, TL_API_BYTES_MAX);
    struct tl_request request = {.chain_id = client->config.genesis->chain_id,
                                 .to = tl_bytes_str(client->member),
                                 .key = key->pub,
                                 .time_ms = tl_clock_wall_ms(),
                                 .method = (uint8_t)method,
                                 .body = body};

    tl_random(&slot->nonce, sizeof slot->nonce);
    request.nonce = slot->nonce;
    return tl_request_seal(frame, &scratch, &request, &key->sec);
}

enum tl_status tl_client_start(struct tl_client *client, uint32_t slot_number,
                               enum tl_method method, struct tl_bytes body)
{
    struct slot *slot = &client->slot[slot_number];
    struct tl_buf frame = tl_buf(client->frame, TL_API_BYTES_MAX + 1024u);
    nng_msg *msg = NULL;
    int error;
    enum tl_status status;

    if (client->local.answer != NULL) {
        abandon(slot);
        slot->local = tl_local_call_begin(client->local, method, body, slot_number != 0);
        slot->waiting = true;
        return TL_OK;
    }
    status = request_write(client, slot, method, body, &frame);
    client->has_written = client->has_written || method == TL_METHOD_SUBMIT;
    client->unanswered = client->unanswered || slot->waiting;
    abandon(slot);
    if (status != TL_OK)
        return status;
    error = nng_msg_alloc(&msg, 0);
    if (error == 0)
        error = nng_msg_append(msg, frame.ptr, frame.len);
    if (error != 0) {
        nng_msg_free(msg);
        return TL_ERR_NO_MEMORY;
    }
    nng_aio_set_timeout(slot->aio, (nng_duration)client->config.timeout_ms);
    nng_aio_set_msg(slot->aio, msg);
    nng_ctx_send(slot->ctx, slot->aio);
    nng_aio_wait(slot->aio);
    error = nng_aio_result(slot->aio);
    if (error != 0) {
        nng_msg_free(nng_aio_get_msg(slot->aio));
        return status_of(error);
    }
    nng_ctx_recv(slot->ctx, slot->aio);
    slot->waiting = true;
    return TL_OK;
}

enum tl_status tl_undecodable(const char *request, struct tl_why *why)
{
    return tl_why_set(
        why, TL_ERR_ENCODING,
        "cannot decode the node's reply%s%s: check that client and node versions match",
        request != NULL ? " to " : "", request != NULL ? request : "");
}

static struct tl_answer answer_read(struct slot *slot, struct tl_why *why)
{
    struct tl_reply reply;
    struct tl_bytes bytes = tl_bytes(nng_msg_body(slot->reply), nng_msg_len(slot->reply));

    if (tl_record_decode(&tl_reply_record, &reply, bytes) != TL_OK)
        return (struct tl_answer){.status = tl_undecodable(NULL, why)};
    if (reply.nonce != slot->nonce && reply.nonce != 0)
        return (struct tl_answer){
            .status =
                tl_why_set(why, TL_ERR_ENCODING, "the node's reply is for a different request")};
    if (reply.status != TL_OK)
        (void)tl_why_set(why, (enum tl_status)reply.status, "%.*s", (int)reply.reason.len,
                         reply.reason.len > 0 ? (const char *)reply.reason.ptr : "");
    return (struct tl_answer){(enum tl_status)reply.status, reply.retry_ms, reply.body};
}

struct tl_answer tl_client_finish(struct tl_client *client, uint32_t slot_number,
                                  struct tl_why *why)
{
    struct slot *slot = &client->slot[slot_number];
    int error = 0;

    if (!slot->waiting)
        return (struct tl_answer){.status = TL_ERR_UNREACHABLE};
    slot->waiting = false;
    if (slot->local != NULL) {
        slot->ready = tl_local_call_end(slot->local);
        slot->local = NULL;
        error = slot->ready == NULL ? NNG_ENOMEM : 0;
    } else {
        nng_aio_wait(slot->aio);
        error = nng_aio_result(slot->aio);
    }
    client->unanswered = client->unanswered || error != 0;
    if (error != 0)
        return (struct tl_answer){
            .status = tl_why_set(why, status_of(error), "%s at \"%s\"",
                                 error == NNG_ETIMEDOUT ? "no answer in time" : tl_nng_text(error),
                                 client->config.address)};
    if (slot->reply != NULL)
        nng_msg_free(slot->reply);
    slot->reply = slot->ready != NULL ? slot->ready : nng_aio_get_msg(slot->aio);
    slot->ready = NULL;
    return answer_read(slot, why);
}

static bool worth_repeating(enum tl_status status)
{
    return status == TL_ERR_FULL || status == TL_ERR_UNREACHABLE;
}

enum tl_status tl_client_ask(struct tl_client *client, enum tl_method method, struct tl_bytes body,
                             struct tl_answer *answer, struct tl_why *why)
{
    uint64_t end_ms = tl_clock_mono_ms() + client->config.timeout_ms;

    for (;;) {
        struct tl_why cause = {0}; /* an attempt that is retried leaves no sentence behind */

        *answer = (struct tl_answer){.status = tl_client_start(client, 0, method, body)};
        if (answer->status == TL_OK)
            *answer = tl_client_finish(client, 0, &cause);
        else
            (void)tl_why_set(&cause, answer->status, "cannot reach the node at \"%s\"",
                             client->config.address);
        if (answer->status == TL_OK)
            return TL_OK;
        if (!worth_repeating(answer->status) || tl_clock_mono_ms() >= end_ms)
            return tl_why_set(why, answer->status, "%s", cause.text);
        tl_clock_sleep_ms(answer->retry_ms > 0 && answer->retry_ms < 1000u ? answer->retry_ms
                                                                           : 100u);
    }
}

/* A node refuses a question that it does not know as it refuses noise. */
static enum tl_status too_old(const struct tl_exchange *exchange, enum tl_status status,
                              struct tl_why *why)
{
    if (status != TL_ERR_ENCODING || exchange->method <= TL_METHOD_PROOF)
        return status;
    return tl_why_set(why, status,
                      "the node is too old for this request; a client needs a node of its own "
                      "release, so upgrade and restart the node");
}

static struct tl_bytes question_bytes(struct tl_client *client, const struct tl_exchange *exchange)
{
    struct tl_buf buf = tl_buf(client->body, TL_API_BYTES_MAX);

    if (exchange->asks != NULL)
        tl_record_write(exchange->asks, exchange->question, &buf);
    return tl_buf_bytes(&buf);
}

static enum tl_status answer_decode(const struct tl_exchange *exchange, struct tl_bytes body,
                                    struct tl_why *why)
{
    if (exchange->gives != NULL &&
        tl_record_decode(exchange->gives, exchange->answer, body) != TL_OK)
        return tl_undecodable(NULL, why);
    return TL_OK;
}

enum tl_status tl_client_call(struct tl_client *client, const struct tl_exchange *exchange,
                              struct tl_why *why)
{
    struct tl_answer answer;
    enum tl_status status =
        tl_client_ask(client, exchange->method, question_bytes(client, exchange), &answer, why);

    return status == TL_OK ? answer_decode(exchange, answer.body, why)
                           : too_old(exchange, status, why);
}

enum tl_status tl_client_call_aside(struct tl_client *client, const struct tl_exchange *exchange,
                                    struct tl_why *why)
{
    nng_msg *kept = client->slot[0].reply;
    enum tl_status status;

    client->slot[0].reply = client->aside;
    status = tl_client_call(client, exchange, why);
    client->aside = client->slot[0].reply;
    client->slot[0].reply = kept;
    return status;
}

void tl_early_send(struct tl_early *early, struct tl_client *client,
                   const struct tl_exchange *exchange)
{
    uint32_t slot = TL_CLIENT_SLOTS;

    tl_early_drop(early);
    while (slot < ALL_SLOTS && client->slot[slot].waiting)
        slot++;
    if (slot < ALL_SLOTS &&
        tl_client_start(client, slot, exchange->method, question_bytes(client, exchange)) == TL_OK)
        *early = (struct tl_early){client, slot};
}

/* A node that said nothing in time is not waited for twice. */
enum tl_status tl_early_take(struct tl_early *early, struct tl_client *client,
                             const struct tl_exchange *exchange, struct tl_why *why)
{
    struct tl_why cause = {0};
    struct tl_answer answer = {.status = TL_ERR_UNREACHABLE};

    if (early->client != NULL)
        answer = tl_client_finish(early->client, early->slot, &cause);
    early->client = NULL;
    if (worth_repeating(answer.status))
        return tl_client_call(client, exchange, why);
    if (answer.status == TL_OK)
        return answer_decode(exchange, answer.body, why);
    return too_old(exchange, tl_why_set(why, answer.status, "%s", cause.text), why);
}

void tl_early_drop(struct tl_early *early)
{
    if (early->client != NULL)
        abandon(&early->client->slot[early->slot]);
    early->client = NULL;
}

/* Carries requests from the client to the member's node without a socket, and without a signature.
 *
 * An operation asks the node dozens of times, and nng's threads and Ed25519 would take most of a
 * test's time.  The client and the node are unchanged: the linker gives them these functions.  The
 * node still checks each key's rights, and whatever goes on the ledger has a real signature. */
#include "transport.h"

#include "replace.h"

#include "tl/api_socket.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/mailbox.h"
#include "tl/sign.h"

#include <nng/nng.h>
#include <pthread.h>
#include <string.h>

/* ---- conversations ---- */

/* It is free once the node has answered, and the client has the reply or has given up. */
struct conversation {
    bool thinking;   /* the node has yet to answer */
    nng_aio *client; /* of the request's slot */
    bool awaited;    /* the client has begun to receive */
    bool hopeless;   /* it waits for an entry that cannot become final */
    nng_msg *reply;  /* one that came before that */
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct conversation conversations[TL_API_CONVERSATIONS];
static struct tl_mailbox *mailbox;

void transport_connect(struct tl_mailbox *node_mailbox)
{
    mailbox = node_mailbox;
    memset(conversations, 0, sizeof conversations);
}

void transport_turn(struct tl_mailbox *node_mailbox)
{
    mailbox = node_mailbox;
}

#define LONG_PAUSE_MS 50u
#define TIMEOUT_MS    600000u /* longer than any client waits */

static bool stalled;
static thread_local bool submitting;
static thread_local uint64_t skipped_ms;

void transport_stall(bool now)
{
    stalled = now;
}

void transport_reset(void)
{
    stalled = false;
    skipped_ms = 0;
}

REPLACE(uint64_t, tl_clock_mono_ms, (void))
{
    return __real_tl_clock_mono_ms() + skipped_ms;
}

/* A client that pauses this long waits for an earlier entry of its key. */
REPLACE(void, tl_clock_sleep_ms, (uint32_t ms))
{
    if (stalled && ms >= LONG_PAUSE_MS)
        skipped_ms += TIMEOUT_MS;
    else
        __real_tl_clock_sleep_ms(ms);
}

/* NULL finds a free one. */
static struct conversation *conversation_of(const nng_aio *client)
{
    for (struct conversation *c = conversations; c < conversations + TL_API_CONVERSATIONS; c++)
        if (c->client == client && (client != NULL || !c->thinking))
            return c;
    return NULL;
}

/* Ends the client's wait if it can, and releases the lock. */
static void deliver_and_unlock(struct conversation *c)
{
    const struct conversation was = *c;
    const bool ready = was.awaited && was.reply != NULL;

    if (ready)
        *c = (struct conversation){0};
    (void)pthread_mutex_unlock(&lock);
    if (ready) {
        nng_aio_set_msg(was.client, was.reply);
        nng_aio_finish(was.client, 0);
    }
}

static void give_up(nng_aio *aio, void *context, int error)
{
    struct conversation *c;

    (void)context;
    (void)pthread_mutex_lock(&lock);
    c = conversation_of(aio);
    if (c != NULL) {
        nng_msg_free(c->reply);
        *c = (struct conversation){.thinking = c->thinking};
    }
    (void)pthread_mutex_unlock(&lock);
    if (c != NULL)
        nng_aio_finish(aio, error);
}

REPLACE(int, nng_dialer_start, (nng_dialer dialer, int flags))
{
    (void)dialer;
    (void)flags;
    return 0;
}

REPLACE(void, nng_ctx_send, (nng_ctx ctx, nng_aio *aio))
{
    nng_msg *request = nng_aio_get_msg(aio);
    /* Mail of ours is never refused for lack of room. */
    struct tl_mail *mail = tl_mail_new(TL_MAIL_REQUEST, TL_MAIL_OURS,
                                       tl_bytes(nng_msg_body(request), nng_msg_len(request)));
    struct conversation *c;

    (void)ctx;
    TL_CHECK(mail != NULL && nng_aio_begin(aio));
    nng_msg_free(request);
    (void)pthread_mutex_lock(&lock);
    c = conversation_of(NULL);
    TL_CHECK(c != NULL);
    *c = (struct conversation){.thinking = true, .client = aio, .hopeless = stalled && submitting};
    (void)pthread_mutex_unlock(&lock);
    mail->number = (uint64_t)(c - conversations);
    TL_CHECK(tl_mailbox_post(mailbox, mail));
    nng_aio_finish(aio, 0);
}

/* The node's own socket, to which nobody connects, receives through this too. */
REPLACE(void, nng_ctx_recv, (nng_ctx ctx, nng_aio *aio))
{
    struct conversation *c;

    (void)pthread_mutex_lock(&lock);
    c = conversation_of(aio);
    if (c == NULL) {
        (void)pthread_mutex_unlock(&lock);
        __real_nng_ctx_recv(ctx, aio);
        return;
    }
    nng_aio_set_timeout(aio, NNG_DURATION_INFINITE); /* a timer would wake a thread each time */
    TL_CHECK(nng_aio_begin(aio));
    if (c->hopeless) {
        (void)pthread_mutex_unlock(&lock);
        skipped_ms += TIMEOUT_MS;
        give_up(aio, NULL, NNG_ETIMEDOUT);
        return;
    }
    nng_aio_defer(aio, give_up, NULL);
    c->awaited = true;
    deliver_and_unlock(c);
}

REPLACE(void, tl_api_answer,
        (struct tl_api_socket * api, uint64_t conversation, struct tl_bytes reply))
{
    struct conversation *c = &conversations[conversation];

    (void)api;
    (void)pthread_mutex_lock(&lock);
    TL_CHECK(c->thinking);
    c->thinking = false;
    if (c->client != NULL)
        TL_CHECK(nng_msg_alloc(&c->reply, 0) == 0 &&
                 nng_msg_append(c->reply, reply.ptr, reply.len) == 0);
    deliver_and_unlock(c);
}

/* ---- the signatures of requests ---- */

static const struct tl_sig unsigned_request = {"a request from this process"};
static thread_local bool sealing_request;
static thread_local void (*before_permit)(void);

void transport_before_permit(void (*function)(void))
{
    before_permit = function;
}

REPLACE(enum tl_status, tl_request_seal,
        (struct tl_buf * frame, struct tl_buf *scratch, const struct tl_request *request,
         const struct tl_seckey *key))
{
    void (*const function)(void) = request->method == TL_METHOD_PERMIT ? before_permit : NULL;
    enum tl_status status;

    if (function != NULL) {
        before_permit = NULL;
        function();
    }
    submitting = request->method == TL_METHOD_SUBMIT;
    sealing_request = true;
    status = __real_tl_request_seal(frame, scratch, request, key);
    sealing_request = false;
    return status;
}

REPLACE(void, tl_sign, (struct tl_sig * sig, struct tl_bytes message, const struct tl_seckey *key))
{
    if (sealing_request)
        *sig = unsigned_request;
    else
        __real_tl_sign(sig, message, key);
}

REPLACE(enum tl_status, tl_sig_verify,
        (const struct tl_sig *sig, struct tl_bytes message, const struct tl_pubkey *key))
{
    return memcmp(sig, &unsigned_request, sizeof *sig) == 0
               ? TL_OK
               : __real_tl_sig_verify(sig, message, key);
}

/* Every command begins with it. */
REPLACE(bool, tl_sign_selftest, (void))
{
    static bool passed;

    return passed = passed || __real_tl_sign_selftest();
}

/* tl/api_socket.h -- where clients come in.
 *
 * One nng REP socket listens on ipc:// (file mode 0600: the account that runs
 * the node) and, where configured, on tls+tcp:// with the certificate that the
 * epoch in force pins for this member.  Whoever connects may only ask; what the
 * question is worth is decided by its signature (api.h).
 *
 * Many conversations are open at once, so that a client can wait for finality
 * without keeping another from asking.  A request arrives as mail with the
 * number of its conversation; tl_api_answer ends it, exactly once.  A request
 * that finds the clients' share of the mailbox used up is answered with
 * TL_ERR_FULL at once, without the loop.
 *
 * Connections have bounds: so many from this machine and so many from elsewhere, half of
 * them from one address.  Who connects beyond that takes the place of one that is quiet, and
 * one that asks nothing valid in ten seconds, or nothing for ten minutes, is hung up on
 * (guests.h); nng's clients connect again when they have something to ask.
 *
 * Threads: tl_api_answer belongs to the loop. */
#ifndef TL_API_SOCKET_H
#define TL_API_SOCKET_H

#include "tl/api.h"
#include "tl/mailbox.h"
#include "tl/tlscert.h"
#include "tl/why.h"

/* Clients that may wait at once. */
#define TL_API_CONVERSATIONS 256u
/* Connections of clients on this machine and elsewhere, and how long one may be idle. */
#define TL_API_NEAR_MAX 128u
#define TL_API_FAR_MAX  256u
#define TL_API_IDLE_MS  600000u
/* The longest request: an envelope and its frame. */
#define TL_API_REQUEST_MAX (TL_ENVELOPE_BYTES_MAX + 4096u)
/* A full queue is worth another try after so long. */
#define TL_API_RETRY_MS 50u

struct tl_api_socket;

struct tl_api_socket_plan {
    const char *local;                      /* path of the control socket */
    const char *remote;                     /* host:port, or NULL: only local clients */
    const struct tl_tls_identity *identity; /* outlives the socket */
    struct tl_mailbox *mailbox;
    bool for_group; /* the control socket is open to its group too */
};

TL_MUST_USE enum tl_status tl_api_socket_open(struct tl_api_socket **out,
                                              const struct tl_api_socket_plan *plan,
                                              struct tl_why *why);
void tl_api_socket_close(struct tl_api_socket *api);
/* tl_api_socket_turn shows clients elsewhere another certificate from now on: the
 * identity's of the plan it was opened with, as it is now.  Connections from before end;
 * those of the control socket do not.  TL_ERR_IO: nobody elsewhere is heard. */
TL_MUST_USE enum tl_status tl_api_socket_turn(struct tl_api_socket *api, struct tl_why *why);
/* tl_api_socket_tick is called now and then with the monotonic time, and sees to it that local
 * clients are heard: one that hangs up at the wrong moment leaves nng's listener deaf. */
void tl_api_socket_tick(struct tl_api_socket *api, uint64_t now_ms);
/* tl_api_answer sends the reply of a conversation and opens it for the next. */
void tl_api_answer(struct tl_api_socket *api, uint64_t conversation, struct tl_bytes reply);

#endif

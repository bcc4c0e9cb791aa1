/* client.h -- one socket to a node: signed questions, many at a time.
 *
 * The only file of tally that speaks nng.  A client has slots; each carries one
 * request at a time, so that several may be under way on one connection.
 * Requests are signed by the caller's writing key and bound to the ledger and
 * to one member (api.h).  Over tls+tcp:// the node must show exactly the
 * certificate the genesis file has for that member, or, where members and keys have
 * changed since, the one of the last epoch: a node that shows another is first asked
 * for the epochs, over a connection that is believed nothing, and what it answers is
 * held to the genesis file.  So nobody is pinned whom a quorum did not name.  Who
 * fears that a certificate of old is in wrong hands gives an epoch file, and nothing
 * older than it is believed.
 *
 * A reply borrows the slot until its next request.  Everything here may be asked
 * again: reading changes nothing, and an envelope sent twice is recorded once.
 * tl_client_call asks again by itself while the node is busy, the connection is
 * lost or nobody answers, until the timeout.  One thread per client.
 * Failure: TL_ERR_UNREACHABLE, TL_ERR_TIMEOUT, or what the node answered, with
 * its sentence in *why. */
#ifndef TL_CLIENT_H
#define TL_CLIENT_H

#include "tl/api.h"
#include "tl/epoch.h"
#include "tl/keyfile.h"
#include "tl/listener.h"
#include "tl/party.h"
#include "tl/why.h"

#include "genesis_file.h"

#define TL_CLIENT_SLOTS 16u

struct tl_client;

struct tl_client_config {
    const char *address; /* ipc:///path or tls+tcp://host:port */
    const char *member;  /* the member asked; NULL: the one the key belongs to */
    const struct tl_genesis_file *genesis;
    const struct tl_keyfile *key;
    const char *key_path;  /* locked while the key writes (key_turn.h); NULL: no lock */
    const char *epochs;    /* an epoch file that says who the members are now; NULL: none */
    const uint32_t *guest; /* that its entries name, while it is not 0; may be NULL */
    uint32_t timeout_ms;
    const struct tl_listener *listener; /* hears warnings and progress; may be NULL */
};

/* What is passed in must outlive the client. */
TL_MUST_USE enum tl_status tl_client_open(struct tl_client **out,
                                          const struct tl_client_config *config,
                                          struct tl_why *why);
/* tl_client_place is the place of the key's member among the members; asks the node
 * when the genesis file does not know the key. */
TL_MUST_USE enum tl_status tl_client_place(struct tl_client *client, uint32_t *place,
                                           struct tl_why *why);
/* tl_client_guest is the guest that it writes for, or 0.  tl_client_party is that guest, or else
 * the member's place. */
uint32_t tl_client_guest(const struct tl_client *client);
TL_MUST_USE enum tl_status tl_client_party(struct tl_client *client, uint32_t *party,
                                           struct tl_why *why);
void tl_client_close(struct tl_client *client);
const struct tl_client_config *tl_client_config(const struct tl_client *client);
const struct tl_listener *tl_client_listener(const struct tl_client *client);
/* tl_client_has_written: it has sent entries, whatever came of them. */
bool tl_client_has_written(const struct tl_client *client);
/* tl_client_is_cut_off: the connection has ended, and no new one stands yet. */
bool tl_client_is_cut_off(const struct tl_client *client);
/* tl_client_member is the id of the member whose node is asked. */
const char *tl_client_member(const struct tl_client *client);
/* Where names.h keeps what it was told; freed with the client. */
struct tl_client_names {
    struct tl_epoch epoch;
    bool current; /* false: tl_names asks the node */
    size_t bytes; /* of the newest epoch file */
    /* Each epoch file that brought news.  Older ones stay, because callers may borrow from them. */
    char **file;
    size_t files;
    size_t cap;
};
struct tl_client_names *tl_client_names(struct tl_client *client);

/* tl_client_start sends a request on a slot, and drops one that is under way there;
 * tl_client_finish waits for its answer and gives the reply's body.  `retry_ms` tells how long a
 * busy node asks to be left alone. */
struct tl_answer {
    enum tl_status status;
    uint32_t retry_ms;
    struct tl_bytes body;
};
TL_MUST_USE enum tl_status tl_client_start(struct tl_client *client, uint32_t slot,
                                           enum tl_method method, struct tl_bytes body);
struct tl_answer tl_client_finish(struct tl_client *client, uint32_t slot, struct tl_why *why);

/* tl_client_ask is tl_client_call for a question that is encoded, and an answer that stays so. */
TL_MUST_USE enum tl_status tl_client_ask(struct tl_client *client, enum tl_method method,
                                         struct tl_bytes body, struct tl_answer *answer,
                                         struct tl_why *why);

/* tl_client_call asks and waits: `question` is a struct of `asks` (NULL: no
 * body), `answer` one of `gives` (NULL: no body).  Uses slot 0.  requests.h has a typed function
 * for each request: use those. */
struct tl_exchange {
    enum tl_method method;
    const struct tl_record *asks;
    const void *question;
    const struct tl_record *gives;
    void *answer;
};
TL_MUST_USE enum tl_status tl_client_call(struct tl_client *client,
                                          const struct tl_exchange *exchange, struct tl_why *why);
/* tl_client_call_aside leaves the last call's answer valid.  Its own lives until its next call. */
TL_MUST_USE enum tl_status tl_client_call_aside(struct tl_client *client,
                                                const struct tl_exchange *exchange,
                                                struct tl_why *why);
/* tl_undecodable is TL_ERR_ENCODING with its sentence.  `request`, such as "CASE", may be NULL. */
enum tl_status tl_undecodable(const char *request, struct tl_why *why);

#endif

/* Which epoch is in force here, and turning to the next when its last block is
 * final (PROTOCOL A.10).
 *
 * A turn happens between two pieces of mail.  Everything that knows members is
 * told anew: the voting set, who may write and ask, the signer, the consensus
 * core, the network.  Nothing of the old epoch is signed afterwards: its core is
 * gone and the journal's floor stands above it. */
#include "agree/stranded.h"
#include "node.h"
#include "state/stop_reasons.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#define REOPEN_TRIES 50u

/* ---- opening ---- */

/* A node without a chain goes by the plan that it saved, which it believes only for connections. */
static void load_saved(struct tl_node *node)
{
    struct tl_file_bytes file = {NULL, 0};
    char path[TL_PATH_MAX];
    const char *rule = "";

    if (tl_path_join(path, sizeof path, node->config.data.text, TL_DAMAGE_PLAN) &&
        tl_file_read(path, sizeof node->epoch_plan, &file, NULL) == TL_OK)
        memcpy(node->epoch_plan, file.text, file.len);
    if (tl_epoch_decode(&node->epoch, tl_bytes(node->epoch_plan, file.len), &rule) != TL_OK)
        tl_epoch_first(&node->epoch, &node->genesis);
    tl_file_bytes_free(&file);
}

static enum tl_status load(struct tl_node *node, const char **why)
{
    struct tl_bytes plan;
    enum tl_status st = node->chain != NULL ? tl_chain_epoch(node->chain, &node->era) : TL_OK;

    *why = "the ledger's epoch cannot be read";
    if (node->chain == NULL) {
        load_saved(node);
    } else if (st == TL_OK && node->era.number == 0) {
        tl_epoch_first(&node->epoch, &node->genesis);
    } else if (st == TL_OK) {
        st = tl_chain_plan(node->chain, node->era.number, &plan);
        if (st == TL_OK) {
            memcpy(node->epoch_plan, plan.ptr, plan.len);
            node->damage.plan_len = plan.len;
            st = tl_epoch_decode(&node->epoch, tl_bytes(node->epoch_plan, plan.len), why);
        }
    }
    if (st != TL_OK)
        return st;
    node->epoch.genesis.successions = node->genesis.successions;
    tl_epoch_voters(&node->voters, &node->epoch, &node->chain_id);
    node->voters.proven = &node->proven;
    return TL_OK;
}

/* A plan file of a later epoch: where the others are now.  It is believed for
 * connections only; what is in it is proven when the ledger gets there. */
static enum tl_status load_peers(struct tl_node *node, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    const char *rule = "";
    enum tl_status st;

    tl_stranded_peers(node, path);
    if (path[0] == '\0')
        return TL_OK;
    st = tl_file_read(path, TL_EPOCH_PLAN_MAX, &node->peers_file, why);
    if (st != TL_OK)
        return st;
    st =
        tl_epoch_decode(&node->peers, tl_bytes(node->peers_file.text, node->peers_file.len), &rule);
    if (st == TL_OK && !tl_bytes_eq(node->peers.genesis.name, node->genesis.name)) {
        st = TL_ERR_WRONG_CHAIN;
        rule = "it belongs to another ledger";
    }
    if (st != TL_OK)
        return tl_why_set(why, st, "peers file \"%s\" is not usable: %s", path, rule);
    return TL_OK;
}

static enum tl_status know_authors(struct tl_node *node)
{
    struct tl_authors *authors = tl_authors_new(&node->epoch);

    if (authors == NULL)
        return TL_ERR_NO_MEMORY;
    tl_authors_free(node->authors);
    node->authors = authors;
    tl_contract_turn(node->contract, &node->epoch);
    tl_mempool_members(node->mempool, node->voters.count);
    return TL_OK;
}

enum tl_status tl_era_open(struct tl_node *node, struct tl_why *why)
{
    const char *rule = "";
    enum tl_status st = load(node, &rule);

    if (st != TL_OK)
        return tl_why_set(why, st, "cannot read the epoch of \"%s\": %s", node->config.data.text,
                          rule);
    if (!tl_rules_known(node->epoch.genesis.rules))
        return tl_why_set(why, TL_ERR_REFUSED,
                          "\"%s\" uses rules %u, but this program supports rules %u to %u; install "
                          "a version that supports them",
                          node->config.data.text, (unsigned)node->epoch.genesis.rules,
                          TL_RULES_OLDEST, TL_RULES_NEWEST);
    st = know_authors(node);
    if (st != TL_OK)
        return tl_why_set(why, st, "not enough memory for the members' keys");
    return tl_stop_for(TL_STOP_PEERS, load_peers(node, why), why);
}

/* ---- the network ---- */

/* Whoever was removed has to be told so here: nobody else speaks with it any more. */
static void tell_removed(const struct tl_node *node)
{
    if (tl_era_removed(node, node->self))
        tl_log(TL_LOG_BROKEN, "member-removed", tl_log_str("member", node->id),
               tl_log_uint("epoch", tl_neighbours(node)->number));
}

enum tl_status tl_era_connect(struct tl_node *node, struct tl_why *why)
{
    const struct tl_epoch *epoch = tl_neighbours(node);
    struct tl_net_plan net = {.genesis = &node->net_genesis,
                              .chain_id = node->chain_id,
                              .self = node->self,
                              .removed = epoch->removed,
                              .listen = node->config.listen.text,
                              .routes = node->addresses.route,
                              .genesis_file = node->config.genesis.text,
                              .identity = &node->identity,
                              .sign = tl_identity_hello,
                              .host = node,
                              .mailbox = node->mailbox,
                              .queue_bytes = TL_NODE_QUEUE_BYTES};

    /* The network keeps what it was opened with while the next epoch is read. */
    TL_CHECK(epoch->genesis.members.raw.len <= sizeof node->net_members);
    node->net_genesis = epoch->genesis;
    node->net_removed = epoch->removed;
    memcpy(node->net_members, epoch->genesis.members.raw.ptr, epoch->genesis.members.raw.len);
    node->net_genesis.members.raw.ptr = node->net_members;
    node->net_genesis.name = node->genesis.name;
    node->answer_times.parts = node->net_genesis.members.count;
    tell_removed(node);
    tl_addresses_open(node);
    return tl_stop_for(TL_STOP_ADDRESS, tl_net_open(&node->net, &net, why), why);
}

static bool neighbours_changed(const struct tl_node *node)
{
    return tl_neighbours(node)->removed != node->net_removed ||
           !tl_bytes_eq(tl_neighbours(node)->genesis.members.raw, node->net_genesis.members.raw);
}

/* A member that was alone may have got a router's address in this epoch, and `listen` with it. */
static void listen_reread(struct tl_node *node)
{
    struct tl_config *fresh = node->config.listen.text[0] == '\0' ? malloc(sizeof *fresh) : NULL;
    struct tl_why why;

    if (fresh != NULL && tl_config_load(fresh, node->config.dir, NULL, &why) == TL_OK)
        node->config.listen = fresh->listen;
    free(fresh);
}

/* The port may take a moment to come free. */
static void reconnect(struct tl_node *node)
{
    const struct timespec moment = {0, 100000000};
    struct tl_why why = {0};
    enum tl_status st = TL_ERR_STORE;

    listen_reread(node);
    for (uint32_t i = 0; i < REOPEN_TRIES && st != TL_OK; i++) {
        st = tl_era_connect(node, &why);
        if (st != TL_OK)
            (void)nanosleep(&moment, NULL);
    }
    if (st != TL_OK) {
        tl_log(TL_LOG_BROKEN, "not-reconnected", tl_log_str("reason", why.text));
        tl_node_fail(node, st, "connecting to the members of a new epoch");
        node->failure = why;
    }
}

/* ---- turning ---- */

static bool forget_one(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_buf *first = context;

    (void)value;
    tl_buf_put(first, key.ptr, key.len);
    return false;
}

/* Deletes what was kept for a core that is gone. */
static void forget_class(struct tl_node *node, uint8_t class_byte)
{
    uint8_t to = (uint8_t)(class_byte + 1u);
    uint8_t key[TL_STORE_KEY_MAX];
    enum tl_status st = TL_OK;
    struct tl_buf first;

    do {
        first = tl_buf(key, sizeof key);
        st = tl_store_scan(node->store, tl_bytes(&class_byte, 1), tl_bytes(&to, 1), forget_one,
                           &first);
        if (st == TL_OK && first.len != 0)
            st = tl_store_del(node->store, tl_buf_bytes(&first));
        if (st == TL_OK && first.len != 0)
            st = tl_store_commit(node->store, false);
    } while (st == TL_OK && first.len != 0);
    if (st != TL_OK)
        tl_node_fail(node, st, "deleting the previous epoch's consensus data");
}

/* The certificate that ended an epoch, in node->scratch; empty: it is not here. */
static struct tl_bytes end_of(struct tl_node *node, uint64_t number)
{
    struct tl_buf buf = tl_buf(node->scratch, node->scratch_bytes);
    struct tl_epoch_link link;

    if (tl_chain_epoch_link(node->chain, number, &buf) != TL_OK ||
        tl_record_decode(&tl_epoch_link_record, &link, tl_buf_bytes(&buf)) != TL_OK)
        return TL_BYTES_NONE;
    return link.cert;
}

/* Everybody may need the certificate that ended the epoch before this one. */
void tl_era_tell_end(struct tl_node *node, uint32_t to, uint64_t number)
{
    struct tl_bytes cert = end_of(node, number);

    if (cert.len != 0)
        tl_out(node, to, TL_MSG_CERT, cert);
}

/* The last that a member hears which the new epoch removes: with it, its own node turns and
 * knows. */
static void part(struct tl_node *node)
{
    uint32_t leaving = tl_neighbours(node)->removed & ~(node->net_removed | 1u << node->self);
    struct tl_bytes cert = leaving == 0 ? TL_BYTES_NONE : end_of(node, node->epoch.number - 1);

    if (cert.len != 0)
        tl_net_farewell(node->net, leaving, TL_MSG_CERT, cert);
}

/* The block is on our disk before anything stands on it. */
static void settle_old(struct tl_node *node)
{
    if (tl_store_commit(node->store, true) != TL_OK)
        tl_node_fail(node, TL_ERR_STORE, "writing the last block of an epoch");
    if (node->failed != TL_OK)
        return;
    tl_chain_durable(node->chain, tl_chain_tip(node->chain)->height);
    tl_workers_drain(node->pool);
    tl_outbox_drop_proposals(node);
    tl_bodies_free(node);
    memset(&node->late, 0, sizeof node->late);
    memset(&node->catchup, 0, sizeof node->catchup);
    memset(&node->cosigns, 0, sizeof node->cosigns);
    node->cosigns.due = true; /* with the keys of this epoch */
    node->certs_from_view = 0;
    node->timer_ms = TL_BFT_NEVER;
    node->prune_due = false;
    forget_class(node, TL_KEY_HELD_BLOCK);
    forget_class(node, TL_KEY_HELD_CERT);
}

static void take_keys(struct tl_node *node)
{
    struct tl_keyfile consensus;
    bool found;

    memset(&consensus, 0, sizeof consensus);
    found = tl_identity_turn(node, &consensus);
    /* Nothing of the old epoch under the new key. */
    tl_signer_raise_floor(node->signer, node->epoch.number, 1);
    if (found)
        tl_signer_turn(node->signer, &consensus.sec, (uint8_t)node->self);
    tl_keyfile_wipe(&consensus);
}

/* Clients elsewhere are shown the certificate the epoch names. */
static void show_certificate(struct tl_node *node, struct tl_bytes before)
{
    const struct tl_tls_identity *now = &node->identity;
    struct tl_why why = {0};

    if (node->api == NULL || tl_bytes_eq(before, tl_bytes(now->cert_der, now->cert_der_len)))
        return;
    if (tl_api_socket_turn(node->api, &why) != TL_OK)
        tl_log(TL_LOG_BROKEN, "api-not-listening", tl_log_str("reason", why.text));
}

static void begin(struct tl_node *node)
{
    uint8_t shown[sizeof node->identity.cert_der];
    size_t shown_len = node->identity.cert_der_len;

    const char *rule = "";
    struct tl_why why;
    bool moved;

    if (load(node, &rule) != TL_OK || know_authors(node) != TL_OK) {
        tl_node_fail(node, TL_ERR_CORRUPT, "reading the plan of a new epoch");
        return;
    }
    if (!tl_rules_known(node->epoch.genesis.rules)) {
        tl_log(TL_LOG_BROKEN, "rules-unknown", tl_log_uint("rules", node->epoch.genesis.rules),
               tl_log_uint("newest", TL_RULES_NEWEST));
        tl_node_fail(node, TL_ERR_REFUSED,
                     "executing blocks under a rules version that this program does not support");
        return;
    }
    /* Threads of the network sign hellos, so it is closed before keys change. */
    moved = neighbours_changed(node);
    if (moved) {
        part(node);
        tl_addresses_close(node);
        tl_net_close(node->net);
        node->net = NULL;
    }
    memcpy(shown, node->identity.cert_der, shown_len);
    take_keys(node);
    show_certificate(node, tl_bytes(shown, shown_len));
    tl_vaults_turn(node);
    if (moved)
        reconnect(node);
    if (node->failed != TL_OK)
        return;
    free(node->core_memory);
    node->core = NULL;
    if (tl_core_open(node, &why) != TL_OK || tl_agree_restore(node, &why) != TL_OK)
        tl_node_fail(node, TL_ERR_NO_MEMORY, "starting a new epoch");
}

void tl_era_turn(struct tl_node *node)
{
    struct tl_chain_epoch era;
    uint64_t number = node->epoch.number;

    node->turn_due = node->succeeded = false;
    if (tl_chain_epoch(node->chain, &era) != TL_OK) {
        tl_node_fail(node, TL_ERR_CORRUPT, "reading the epoch");
        return;
    }
    if (era.number == number)
        return; /* its last block is not applied yet */
    settle_old(node);
    if (node->failed == TL_OK)
        begin(node);
    if (node->failed != TL_OK)
        return;
    tl_log(TL_LOG_INFO, "epoch-begun", tl_log_uint("epoch", node->epoch.number),
           tl_log_uint("height", era.genesis_height),
           tl_log_uint("votes", tl_identity_votes(node)));
    tl_era_tell_end(node, TL_BFT_EVERYBODY, number);
    /* No vote ends such an epoch, so its core would never see that it is behind. */
    if (tl_succession_of_epoch(&node->genesis, node->epoch.number, NULL))
        tl_catchup_start(node, TL_BFT_NOBODY);
    tl_agree_pending(node);
}

enum tl_status tl_core_open(struct tl_node *node, struct tl_why *why)
{
    struct tl_sign_floor floor = tl_signer_floor(node->signer);
    const bool in_epoch = floor.epoch == node->voters.epoch;
    /* A ledger that was lost begins in an epoch that the journal or the genesis file knows to be
     * over. */
    bool votes = tl_identity_votes(node) && !node->rejoining.due &&
                 floor.epoch <= node->voters.epoch &&
                 !tl_succession_of_epoch(&node->genesis, node->voters.epoch, NULL);
    struct tl_bft_config config = {.members = node->voters.count,
                                   .silent = node->voters.silent,
                                   .quorum = node->voters.quorum,
                                   .self = votes ? node->self : TL_BFT_NOBODY,
                                   .window = TL_BFT_WINDOW,
                                   .epoch = node->voters.epoch,
                                   .epoch_genesis = node->era.genesis,
                                   .genesis_height = node->era.genesis_height,
                                   .genesis_time_ms = node->era.genesis_time_ms,
                                   .floor = in_epoch ? floor.view : 0,
                                   .journal_from =
                                       in_epoch ? tl_signer_complete_from(node->signer) : 0,
                                   .delta_ms = node->epoch.genesis.delta_ms,
                                   .heartbeat_ms = node->epoch.genesis.heartbeat_ms,
                                   .drift_ms = node->epoch.genesis.drift_ms};

    /* After a crash at the very turn the journal may not say so yet. */
    if (floor.epoch < node->voters.epoch)
        tl_signer_raise_floor(node->signer, node->voters.epoch, 1);
    node->core_memory = malloc(tl_bft_bytes(config.members, config.window));
    if (node->core_memory != NULL)
        node->core = tl_bft_init(node->core_memory, &config);
    if (node->core == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for consensus");
    return TL_OK;
}

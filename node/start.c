/* Opening a node in the order things depend on each other, and closing it in the
 * other. */
#include "node.h"
#include "state/stop_reasons.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/memberdir.h"
#include "tl/pages.h"
#include "tl/records_place.h"
#include "tl/store_rocksdb.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#define MAIL_SHARE_BYTES  (8u << 20)
#define KNOWN_HASHES      65536u
#define MEMPOOL_ENVELOPES 65536u
#define MEMPOOL_AHEAD     4096u
#define ANSWER_LEAVES_MS  50u
/* What RocksDB keeps (store_rocksdb.h). */
#define STORE_BYTES (576u << 20)

static enum tl_status open_genesis(struct tl_node *node, struct tl_why *why)
{
    const char *rule = "";
    struct tl_bytes bytes;
    enum tl_status st =
        tl_file_read(node->config.genesis.text, TL_GENESIS_BYTES_MAX, &node->genesis_file, why);

    if (st != TL_OK)
        return st;
    bytes = tl_bytes(node->genesis_file.text, node->genesis_file.len);
    st = tl_genesis_decode(&node->genesis, bytes, &rule);
    if (st != TL_OK)
        return tl_why_set(why, st, "genesis file \"%s\" is not usable: %s",
                          node->config.genesis.text, rule);
    tl_genesis_chain_id(&node->chain_id, bytes);
    return TL_OK;
}

static void *take_memory(size_t bytes, enum tl_status *st)
{
    void *memory = *st == TL_OK ? malloc(bytes) : NULL;

    if (memory == NULL)
        *st = TL_ERR_NO_MEMORY;
    return memory;
}

/* Address space for blocks on their way, which costs nothing before they come: most
 * machines have less memory than all places full would take. */
static enum tl_status reserve_chain(struct tl_node *node, size_t bytes)
{
    node->chain_memory = tl_pages_new(bytes);
    node->chain_bytes = bytes;
    return node->chain_memory != NULL ? TL_OK : TL_ERR_NO_MEMORY;
}

static bool is_proven(void *host, const struct tl_hash *mark)
{
    return tl_known_has(host, mark);
}

static void add_proven(void *host, const struct tl_hash *mark)
{
    tl_known_add(host, mark);
}

static enum tl_status open_memory(struct tl_node *node, struct tl_why *why)
{
    struct tl_mempool_limits limits = {node->config.mempool_bytes, MEMPOOL_ENVELOPES,
                                       node->genesis.members.count, MEMPOOL_AHEAD,
                                       (uint64_t)node->config.member_day_mib << 20};
    enum tl_status st = TL_OK;

    node->out_shares.limit = TL_NODE_OUT_BYTES;
    node->check_shares.limit = TL_NODE_CHECK_BYTES;
    node->answer_times.ahead_us = TL_NODE_ANSWERS_US;
    node->scratch_bytes = TL_READABLE_SCRATCH_BYTES;
    node->scratch = take_memory(TL_READABLE_SCRATCH_BYTES, &st);
    node->scratch2 = take_memory(TL_READABLE_SCRATCH_BYTES, &st);
    node->answer = take_memory(TL_API_BYTES_MAX, &st);
    node->chosen_ids = take_memory(TL_BLOCK_ENVELOPES_MAX * sizeof *node->chosen_ids, &st);
    node->place = take_memory(TL_NODE_PLACES * sizeof *node->place, &st);
    node->place_head = take_memory(TL_NODE_PLACES * sizeof *node->place_head, &st);
    if (node->place_head != NULL)
        memset(node->place_head, 0, TL_NODE_PLACES * sizeof *node->place_head);
    node->contract_memory = take_memory(tl_contract_bytes(), &st);
    node->mailbox = tl_mailbox_new(MAIL_SHARE_BYTES);
    node->known = tl_known_new(KNOWN_HASHES);
    node->proven = (struct tl_proven){node->known, is_proven, add_proven};
    node->mempool = tl_mempool_new(&limits);
    if (st != TL_OK || node->mailbox == NULL || node->known == NULL || node->mempool == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to start");
    node->contract = tl_contract_init(node->contract_memory,
                                      &(struct tl_contract_config){.genesis = &node->genesis});
    return TL_OK;
}

static const char *why_closed(const struct tl_node *node, enum tl_status st)
{
    const char *fault = tl_store_rocksdb_fault(node->store);

    if (st == TL_ERR_WRONG_CHAIN)
        return "it was begun with another genesis file";
    if (st == TL_ERR_CORRUPT)
        return "the store is damaged, because it does not match its blocks; restore this member "
               "from the other members or a backup";
    return st == TL_ERR_STORE && fault[0] != '\0' ? fault : tl_status_text(st);
}

static enum tl_status open_chain(struct tl_node *node, struct tl_why *why)
{
    struct tl_chain_config chain = {.genesis = &node->genesis,
                                    .chain_id = node->chain_id,
                                    .store = node->store,
                                    .slots = TL_CHAIN_SLOTS_MAX,
                                    .slot_bytes = TL_BLOCK_ROOM_BYTES,
                                    .give_back = tl_pages_give_back};
    enum tl_status st;

    chain.executor = tl_contract_executor(node->contract);
    st = reserve_chain(node, tl_chain_bytes(&chain));
    if (st == TL_OK)
        st = tl_chain_open(&node->chain, node->chain_memory, &chain);
    if (st != TL_OK)
        return tl_why_set(why, st, "cannot open the ledger in \"%s\": %s", node->config.data.text,
                          why_closed(node, st));
    node->log_size = tl_chain_tip(node->chain)->log_size;
    tl_log(TL_LOG_INFO, "ledger-open", tl_log_uint("height", tl_chain_tip(node->chain)->height),
           tl_log_uint("leaves", node->log_size),
           tl_log_uint("memory_bound_mib",
                       (STORE_BYTES + tl_chain_bytes(&chain) + node->config.mempool_bytes +
                        (node->genesis.members.count + 1u) * MAIL_SHARE_BYTES +
                        node->genesis.members.count * (TL_NODE_CHECK_BYTES + TL_NODE_OUT_BYTES)) >>
                           20));
    return TL_OK;
}

/* The folder may be exchanged, and its lock with it.  But a node that runs may be filling a new
 * ledger beside it, which a second one must not clear away. */
static enum tl_status settle_and_lock(struct tl_node *node, struct tl_why *why)
{
    const char *data = node->config.data.text;
    char path[TL_PATH_MAX];
    enum tl_status st = TL_OK;

    if (tl_path_join(path, sizeof path, data, "LOCK.tally") && tl_file_exists(path))
        st = tl_dir_lock(&node->lock, data, why);
    if (st == TL_OK)
        st = tl_replace_settle(node, why);
    tl_dir_unlock(&node->lock);
    return st == TL_OK ? tl_dir_lock(&node->lock, data, why) : st;
}

static enum tl_status open_store(struct tl_node *node, struct tl_why *why)
{
    enum tl_status st = tl_dir_make(node->config.data.text, TL_FILE_SECRET, why);

    if (st == TL_OK)
        st = settle_and_lock(node, why);
    if (st == TL_OK)
        st = tl_notes_past_clean(node, why);
    if (st != TL_OK)
        return st;
    if (node->damage.only_repairs)
        node->store = tl_store_salvage(node->config.data.text, &node->damage.salvaged_whole);
    else
        st = tl_store_rocksdb_open(&node->store, node->config.data.text, TL_STORE_BEHIND, why);
    if (st == TL_OK)
        tl_damage_open(node);
    if (st == TL_OK && !node->damage.only_repairs)
        st = open_chain(node, why);
    node->damage.stopped =
        st == TL_ERR_CORRUPT || (st != TL_OK && tl_store_damage_is_named(why->text));
    return st;
}

static enum tl_status open_sockets(struct tl_node *node, struct tl_why *why)
{
    const char *remote = node->config.api_listen.text;
    struct tl_api_socket_plan api = {node->config.api_socket.text,
                                     remote[0] == '\0' ? NULL : remote, &node->identity,
                                     node->mailbox, tl_records_are_shared(&node->config)};
    struct tl_why records = {0};
    enum tl_status st = tl_era_connect(node, why);

    /* The ledger does not need the records, so the node votes without them. */
    if (st == TL_OK && node->vaults != NULL &&
        tl_records_place_make(&node->config, &node->chain_id, node->id, &records) != TL_OK)
        tl_log(TL_LOG_BROKEN, "records-unavailable", tl_log_str("reason", records.text));
    if (st == TL_OK)
        st = tl_stop_for(TL_STOP_CLIENTS, tl_api_socket_open(&node->api, &api, why), why);
    if (st == TL_OK && tl_memberdir_link_socket(node->config.dir, api.local, &records) != TL_OK)
        tl_log(TL_LOG_BROKEN, "socket-not-linked", tl_log_str("reason", records.text));
    return st;
}

static enum tl_status open_threads(struct tl_node *node, struct tl_why *why)
{
    struct tl_workers_plan pool = {node->config.threads, node->mailbox, TL_MAIL_CHECKED, NULL,
                                   NULL};
    struct tl_workers_plan disk = {1, node->mailbox, TL_MAIL_DURABLE, NULL, NULL};
    struct tl_workers_plan tasks = {1, node->mailbox, TL_MAIL_TASK, NULL, NULL};

    node->pool = tl_workers_new(&pool);
    node->disk = tl_workers_new(&disk);
    node->tasks = tl_workers_new(&tasks);
    node->together = tl_together_new(3);
    if (node->pool == NULL || node->disk == NULL || node->tasks == NULL || node->together == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "cannot start threads");
    return TL_OK;
}

/* Only what it takes to ask the others for blocks.  The signer is mute, and just says hello. */
static enum tl_status open_to_repair(struct tl_node *node, struct tl_why *why)
{
    struct tl_keyfile consensus = {0};
    enum tl_status st = tl_era_open(node, why);

    if (st == TL_OK)
        st = tl_stop_for(TL_STOP_KEYS, tl_identity_open(node, &consensus, why), why);
    if (st == TL_OK)
        st = tl_signer_open_mute(&node->signer,
                                 &(struct tl_signer_plan){.chain_id = &node->chain_id,
                                                          .key = &consensus.sec,
                                                          .member = (uint8_t)node->self},
                                 why);
    tl_keyfile_wipe(&consensus);
    if (st == TL_OK)
        st = open_threads(node, why);
    return st == TL_OK ? open_sockets(node, why) : st;
}

static enum tl_status open_to_vote(struct tl_node *node, struct tl_why *why)
{
    struct tl_keyfile consensus = {0};
    enum tl_status st;

    /* What a killed node left in the page cache can be read, and votes would rest on it. */
    st = tl_store_rocksdb_sync(node->store, why);
    if (st == TL_OK) {
        tl_places_recall(node);
        st = tl_era_open(node, why);
    }
    if (st == TL_OK)
        st = tl_stop_for(TL_STOP_KEYS, tl_identity_open(node, &consensus, why), why);
    if (st == TL_OK)
        st = tl_stop_for(TL_STOP_VAULT, tl_vaults_check(node, why), why);
    if (st == TL_OK) {
        st = tl_rejoin_open(node, &consensus.sec, why);
        st = tl_stop_for(st == TL_ERR_CONFLICT || st == TL_ERR_NO_QUORUM ? TL_STOP_REJOIN
                                                                         : TL_STOP_JOURNAL,
                         st, why);
    }
    tl_keyfile_wipe(&consensus);
    if (st == TL_OK)
        st = tl_tripwire_open(node, why);
    if (st == TL_OK)
        st = tl_stop_for(TL_STOP_CLOCK, tl_clock_guard_open(node, why), why);
    if (st == TL_OK)
        st = tl_core_open(node, why);
    if (st == TL_OK)
        st = open_threads(node, why);
    if (st == TL_OK)
        st = tl_stop_for(TL_STOP_VAULT, tl_vaults_open(node, why), why);
    /* The core speaks as soon as it is restored, so the network comes first; what
     * arrives meanwhile waits in the mailbox. */
    if (st == TL_OK)
        st = open_sockets(node, why);
    return st == TL_OK ? tl_agree_restore(node, why) : st;
}

/* A member whose state has differed keeps its ledger as it is, for a person to look at. */
static bool has_diverged(const struct tl_node *node)
{
    char path[TL_PATH_MAX];

    return tl_memberdir_path(path, sizeof path, node->config.dir, TL_MEMBERDIR_DIVERGENCE) &&
           tl_file_exists(path);
}

enum tl_status tl_node_open(struct tl_node *node, struct tl_why *why)
{
    enum tl_status st;

    node->own_last = &node->own_first;
    node->out_last = &node->out_first;
    node->lock.fd = -1;
    node->timer_ms = TL_BFT_NEVER;
    node->started_ms = node->final_ms = tl_clock_mono_ms();
    node->damage.only_repairs = node->damage.only_repairs && !has_diverged(node);
    st = tl_stop_for(TL_STOP_GENESIS, open_genesis(node, why), why);
    if (st == TL_OK)
        st = open_memory(node, why);
    if (st == TL_OK)
        st = open_store(node, why);
    if (st == TL_OK)
        st = node->damage.only_repairs ? open_to_repair(node, why) : open_to_vote(node, why);
    if (st != TL_OK)
        node->damage.stopped =
            (node->damage.stopped || (st == TL_ERR_STORE && node->damage.reads != 0)) &&
            !has_diverged(node);
    return st;
}

/* What is gathered still goes to disk: a clean stop loses nothing. */
static void finish_writes(struct tl_node *node)
{
    if (node->disk != NULL)
        tl_workers_stop(node->disk);
    if (node->damage.settling && node->again)
        return; /* a repaired ledger has it all, and this one may fail a write */
    if (node->failed == TL_OK && node->chain != NULL && tl_store_commit(node->store, true) != TL_OK)
        tl_log_event(TL_LOG_BROKEN, "last-batch-not-written");
    if (node->chain != NULL && tl_store_rocksdb_finish(node->store) != TL_OK)
        tl_log(TL_LOG_ODD, "state-not-written",
               tl_log_str("reason", "the next start derives it from the blocks"));
}

static void free_mail(struct tl_mailbox *box)
{
    struct tl_mail *next;

    for (struct tl_mail *mail = tl_mailbox_take(box, 0); mail != NULL; mail = next) {
        next = mail->next;
        tl_node_drop_mail(mail);
    }
}

/* Gives the last answer its way out: that to STOP, if it was one. */
static void let_answer_leave(const struct tl_node *node)
{
    uint64_t since_ms = tl_clock_mono_ms() - node->answered_ms;
    struct timespec rest;

    if (node->api == NULL || since_ms >= ANSWER_LEAVES_MS)
        return;
    rest = (struct timespec){0, (long)(ANSWER_LEAVES_MS - since_ms) * 1000000};
    (void)nanosleep(&rest, NULL);
}

void tl_node_close(struct tl_node *node)
{
    finish_writes(node);
    tl_vaults_stop(node);
    let_answer_leave(node);
    tl_api_socket_close(node->api);
    tl_addresses_close(node);
    tl_net_close(node->net);
    tl_workers_free(node->pool);
    tl_workers_free(node->disk);
    tl_workers_free(node->tasks);
    tl_together_free(node->together);
    if (node->mailbox != NULL)
        free_mail(node->mailbox);
    tl_requests_free(node);
    tl_vaults_close(node);
    tl_outbox_free(node);
    tl_bodies_free(node);
    tl_join_free(node);
    tl_serve_free(node);
    tl_notes_past_free(node);
    tl_repair_free(node);
    tl_scrub_free(node);
    tl_compare_free(node);
    tl_evidence_free(node);
    tl_signer_close(node->signer);
    tl_store_rocksdb_close(node->store);
    tl_dir_unlock(&node->lock);
    tl_mempool_free(node->mempool);
    tl_authors_free(node->authors);
    tl_known_free(node->known);
    tl_mailbox_free(node->mailbox);
    tl_keyfile_wipe(&node->log_key);
    tl_keyfile_wipe(&node->cosign_key);
    tl_keyfile_wipe(&node->vault_key);
    tl_tls_identity_wipe(&node->identity);
    tl_file_bytes_free(&node->peers_file);
    tl_file_bytes_free(&node->genesis_file);
    free(node->core_memory);
    tl_pages_free(node->chain_memory, node->chain_bytes);
    free(node->contract_memory);
    free(node->place_head);
    free(node->place);
    free(node->chosen_ids);
    free(node->answer);
    free(node->scratch2);
    free(node->scratch);
}

/* Which member this node is, and the keys it is one by.
 *
 * A key that the next epoch names lies beside the one in use, as NAME.next.key;
 * the node takes whichever of the two its epoch names, and moves the new one into
 * place when its epoch has begun (the old one stays as NAME.key.old).  Whoever has
 * no vote (a newcomer whose epoch is still ahead, or a member that is suspended)
 * follows without signing.
 *
 * A ledger that was lost or restored begins in an epoch that is over, and the keys it
 * names are gone.  The others know this member by its newer ones, so it shows those and
 * follows without a vote until the ledger has come to an epoch that names them. */
#include "node.h"
#include "state/stop_reasons.h"

#include "tl/check.h"
#include "tl/logline.h"
#include "tl/memberdir.h"
#include "tl/rotation.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static bool key_path(const struct tl_node *node, const char *name, bool next, char out[TL_PATH_MAX])
{
    char path[TL_PATH_MAX];

    if (!tl_path_join(path, sizeof path, node->config.keys.text, name))
        return false;
    if (next)
        return tl_memberdir_successor(out, path);
    (void)snprintf(out, TL_PATH_MAX, "%s", path);
    return true;
}

static enum tl_status load_one(struct tl_node *node, const char *name, bool next,
                               enum tl_key_role role, struct tl_keyfile *key, struct tl_why *why)
{
    char path[TL_PATH_MAX];

    if (!key_path(node, name, next, path))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", node->config.keys.text);
    if (next && !tl_file_exists(path))
        return TL_ERR_NOT_FOUND;
    return tl_keyfile_load(key, path, role, why);
}

/* The key of this role that the epoch names, out of the two that may be there.  If it is
 * neither, *key stays what it was. */
static bool load_named(struct tl_node *node, const char *name, enum tl_key_role role,
                       const struct tl_pubkey *named, struct tl_keyfile *key)
{
    struct tl_keyfile found;
    struct tl_why why;
    bool same = false;

    for (int next = 0; next < 2 && !same; next++) {
        same = load_one(node, name, next != 0, role, &found, &why) == TL_OK &&
               memcmp(found.pub.b, named->b, sizeof named->b) == 0;
        if (same)
            *key = found;
        tl_keyfile_wipe(&found);
    }
    return same;
}

static bool load_tls(struct tl_node *node, struct tl_bytes named)
{
    const char *cert = node->config.tls_cert.text;
    struct tl_tls_identity identity;
    char key[TL_PATH_MAX];
    char next_cert[TL_PATH_MAX];
    struct tl_why why;

    for (int next = 0; next < 2; next++) {
        if (!key_path(node, "tls.key", next != 0, key) || !tl_memberdir_successor(next_cert, cert))
            return false;
        if (tl_tls_identity_load(&identity, key, next != 0 ? next_cert : cert, &why) != TL_OK)
            continue;
        if (tl_bytes_eq(named, tl_bytes(identity.cert_der, identity.cert_der_len))) {
            node->identity = identity;
            return true;
        }
        tl_tls_identity_wipe(&identity);
    }
    return false;
}

/* False: some key that the epoch names for us is not here; the others are taken. */
static bool load_keys(struct tl_node *node, const struct tl_member *member)
{
    bool log = load_named(node, "log.key", TL_KEY_LOG, &member->log_key, &node->log_key);
    bool cosign =
        load_named(node, "cosign.key", TL_KEY_COSIGN, &member->cosign_key, &node->cosign_key);
    bool vault = load_named(node, "vault.key", TL_KEY_VAULT, &member->vault_key, &node->vault_key);
    bool tls = load_tls(node, member->tls_cert);

    return log && cosign && vault && tls;
}

/* The keys in use, whichever epoch names them. */
static enum tl_status load_in_place(struct tl_node *node, struct tl_why *why)
{
    char key[TL_PATH_MAX];
    enum tl_status st = load_one(node, "log.key", false, TL_KEY_LOG, &node->log_key, why);

    if (st == TL_OK)
        st = load_one(node, "cosign.key", false, TL_KEY_COSIGN, &node->cosign_key, why);
    if (st == TL_OK)
        st = load_one(node, "vault.key", false, TL_KEY_VAULT, &node->vault_key, why);
    if (st == TL_OK && !key_path(node, "tls.key", false, key))
        st = tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", node->config.keys.text);
    return st == TL_OK ? tl_tls_identity_load(&node->identity, key, node->config.tls_cert.text, why)
                       : st;
}

static bool place_in(const struct tl_genesis *genesis, const struct tl_pubkey *key, uint32_t *place)
{
    struct tl_member member;

    for (uint32_t m = 0; tl_genesis_member(genesis, m, &member); m++) {
        if (memcmp(member.consensus_key.b, key->b, sizeof key->b) == 0) {
            *place = m;
            return true;
        }
    }
    return false;
}

static void set_self(struct tl_node *node, uint32_t place, const struct tl_member *member)
{
    node->self = place;
    memset(node->id, 0, sizeof node->id);
    memcpy(node->id, member->id.ptr, member->id.len);
}

bool tl_identity_votes(const struct tl_node *node)
{
    return node->self < node->voters.count && (node->voters.silent >> node->self & 1u) == 0 &&
           node->holds_key;
}

/* Our place in an epoch, by a consensus key that is here.  If it names none, *consensus
 * stays what it was. */
static bool find_self(struct tl_node *node, const struct tl_genesis *genesis,
                      struct tl_keyfile *consensus, struct tl_member *member)
{
    struct tl_keyfile key;
    struct tl_why why;
    uint32_t place = 0;
    bool found = false;

    for (int next = 0; next < 2 && !found; next++) {
        found = load_one(node, "consensus.key", next != 0, TL_KEY_CONSENSUS, &key, &why) == TL_OK &&
                place_in(genesis, &key.pub, &place);
        if (found)
            *consensus = key;
        tl_keyfile_wipe(&key);
    }
    if (found) {
        TL_CHECK(tl_genesis_member(genesis, place, member));
        set_self(node, place, member);
    }
    return found;
}

/* By the epoch others have told of, if its keys are here: where they are, they know us by
 * those.  Else by the epoch in force; *whole says whether all are here.  False: no epoch
 * we know names our consensus key. */
static bool find_keys(struct tl_node *node, struct tl_keyfile *consensus, bool *whole)
{
    bool later = node->peers.number > node->epoch.number;
    struct tl_member member;
    bool found = later && find_self(node, &node->peers.genesis, consensus, &member);

    *whole = found && load_keys(node, &member);
    if (*whole)
        return true;
    if (!find_self(node, &node->epoch.genesis, consensus, &member))
        return found;
    *whole = load_keys(node, &member);
    return true;
}

static bool same_key(const struct tl_pubkey *a, const struct tl_keyfile *b)
{
    return memcmp(a->b, b->pub.b, sizeof a->b) == 0;
}

/* Whether the epoch in force names us, and by exactly the keys that were found. */
static bool is_named(const struct tl_node *node, const struct tl_keyfile *consensus,
                     struct tl_member *member)
{
    const struct tl_tls_identity *tls = &node->identity;

    return tl_genesis_member(&node->epoch.genesis, node->self, member) &&
           same_key(&member->consensus_key, consensus) &&
           same_key(&member->log_key, &node->log_key) &&
           same_key(&member->cosign_key, &node->cosign_key) &&
           same_key(&member->vault_key, &node->vault_key) &&
           tl_bytes_eq(member->tls_cert, tl_bytes(tls->cert_der, tls->cert_der_len));
}

/* ---- new keys into place ---- */

/* A vault key goes on opening what it sealed until that is sealed anew (vault_turn.c);
 * by its name there may be several. */
#define RETIRED_VAULT "vault.retired-"

bool tl_identity_is_retired_vault(const char *name)
{
    size_t len = strlen(name);

    return strncmp(name, RETIRED_VAULT, strlen(RETIRED_VAULT)) == 0 && len > 4 &&
           strcmp(name + len - 4, ".key") == 0;
}

static bool retired_path(const struct tl_node *node, const char *path, char out[TL_PATH_MAX])
{
    char name[sizeof RETIRED_VAULT + 16 + 4];
    struct tl_keyfile key;
    char hex[17];

    if (tl_keyfile_load(&key, path, TL_KEY_VAULT, NULL) != TL_OK)
        return false;
    tl_hex(hex, tl_bytes(key.pub.b, 8));
    tl_keyfile_wipe(&key);
    (void)snprintf(name, sizeof name, RETIRED_VAULT "%s.key", hex);
    return tl_path_join(out, TL_PATH_MAX, node->config.keys.text, name);
}

/* The node never reads NAME.key.pub, but people hand it out.  TLS has none. */
static void move_public(const char *next, const char *path)
{
    char from[TL_PATH_MAX + 8];
    char to[TL_PATH_MAX + 8];

    (void)snprintf(from, sizeof from, "%s.pub", next);
    (void)snprintf(to, sizeof to, "%s.pub", path);
    if (rename(from, to) != 0 && errno != ENOENT)
        tl_log(TL_LOG_ODD, "key-not-moved", tl_log_str("file", from));
}

static void move_vault_key(const struct tl_node *node)
{
    char path[TL_PATH_MAX];
    char next[TL_PATH_MAX];
    char retired[TL_PATH_MAX];

    if (!key_path(node, "vault.key", false, path) || !tl_memberdir_successor(next, path) ||
        !tl_file_exists(next))
        return;
    if ((tl_file_exists(path) &&
         (!retired_path(node, path, retired) || rename(path, retired) != 0)) ||
        rename(next, path) != 0)
        tl_log(TL_LOG_ODD, "key-not-moved", tl_log_str("file", next));
    else
        move_public(next, path);
}

static void move_file(const char *path)
{
    char next[TL_PATH_MAX];
    char old[TL_PATH_MAX + 8];

    if (!tl_memberdir_successor(next, path) || !tl_file_exists(next))
        return;
    (void)snprintf(old, sizeof old, "%s.old", path);
    if ((rename(path, old) != 0 && errno != ENOENT) || rename(next, path) != 0)
        tl_log(TL_LOG_ODD, "key-not-moved", tl_log_str("file", next));
    else
        move_public(next, path);
}

static void move_key(struct tl_node *node, const char *name)
{
    char path[TL_PATH_MAX];

    if (key_path(node, name, false, path))
        move_file(path);
}

/* A key that was not in place before is now the one in use. */
static bool is_next(struct tl_node *node, const char *name, enum tl_key_role role,
                    const struct tl_pubkey *pub)
{
    struct tl_keyfile key;
    struct tl_why why;
    bool next = load_one(node, name, true, role, &key, &why) == TL_OK &&
                memcmp(key.pub.b, pub->b, sizeof pub->b) == 0;

    tl_keyfile_wipe(&key);
    return next;
}

static void move_into_place(struct tl_node *node, const struct tl_member *member)
{
    const char *cert = node->config.tls_cert.text;
    struct tl_tls_identity identity;
    char next_key[TL_PATH_MAX];
    char next_cert[TL_PATH_MAX];
    struct tl_why why;

    if (tl_rotation_move_authors(node->config.keys.text, member, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "key-not-moved", tl_log_str("reason", why.text));
    if (is_next(node, "consensus.key", TL_KEY_CONSENSUS, &member->consensus_key))
        move_key(node, "consensus.key");
    if (is_next(node, "log.key", TL_KEY_LOG, &member->log_key))
        move_key(node, "log.key");
    if (is_next(node, "cosign.key", TL_KEY_COSIGN, &member->cosign_key))
        move_key(node, "cosign.key");
    if (is_next(node, "vault.key", TL_KEY_VAULT, &member->vault_key))
        move_vault_key(node);
    if (!key_path(node, "tls.key", true, next_key) || !tl_memberdir_successor(next_cert, cert) ||
        !tl_file_exists(next_key) ||
        tl_tls_identity_load(&identity, next_key, next_cert, &why) != TL_OK)
        return;
    if (tl_bytes_eq(member->tls_cert, tl_bytes(identity.cert_der, identity.cert_der_len))) {
        move_key(node, "tls.key");
        move_file(cert);
    }
    tl_tls_identity_wipe(&identity);
}

static bool is_pair(const char *key, const char *cert)
{
    struct tl_tls_identity identity;
    struct tl_why why;
    bool pair = tl_tls_identity_load(&identity, key, cert, &why) == TL_OK;

    tl_tls_identity_wipe(&identity);
    return pair;
}

/* A place that is empty was to be taken by the successor.  One that cannot be seen is not empty. */
static void fill_place(const char *path)
{
    char next[TL_PATH_MAX];

    if (tl_memberdir_successor(next, path) && tl_file_exists(next) && access(path, F_OK) != 0 &&
        errno == ENOENT)
        move_file(path);
}

/* A crash or a failing disk may have ended moving anywhere.  TLS has two files, moved one after the
 * other: where the two in place do not belong together, the one that has a partner beside the
 * other's place says which move is missing. */
static void finish_moving(struct tl_node *node)
{
    static const char *const names[] = {"consensus.key", "log.key", "cosign.key", "vault.key",
                                        "tls.key"};
    const char *cert = node->config.tls_cert.text;
    char key[TL_PATH_MAX];
    char next_key[TL_PATH_MAX];
    char next_cert[TL_PATH_MAX];

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (key_path(node, names[i], false, key))
            fill_place(key);
    fill_place(cert);
    if (!key_path(node, "tls.key", false, key) || !tl_memberdir_successor(next_key, key) ||
        !tl_memberdir_successor(next_cert, cert) || is_pair(key, cert))
        return;
    if (is_pair(key, next_cert))
        move_file(cert);
    else if (is_pair(next_key, cert))
        move_file(key);
}

/* ---- opening and turning ---- */

/* Votes in the epoch in force, if it names the keys that were found. */
static void take_place(struct tl_node *node, const struct tl_keyfile *consensus, bool whole)
{
    struct tl_member member;

    node->holds_key = is_named(node, consensus, &member);
    /* At a start too: what an epoch has begun with, and a crash has left where it was. */
    if (node->holds_key)
        move_into_place(node, &member);
    else if (!whole)
        tl_log(TL_LOG_BROKEN, "keys-not-here", tl_log_uint("epoch", node->epoch.number),
               tl_log_str("keys", node->config.keys.text));
}

/* Nothing was lost yet where no journal has been: then these are the wrong files. */
static bool is_first_start(const struct tl_node *node)
{
    char mark[TL_PATH_MAX];

    return tl_memberdir_path(mark, sizeof mark, node->config.dir, TL_MEMBERDIR_NEVER_VOTED) &&
           tl_file_exists(mark);
}

static enum tl_status refuse_stranger(const struct tl_node *node, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_DENIED,
                      "the consensus key in \"%s\" does not belong to any member in genesis file "
                      "\"%s\"; use the keys that the genesis file was made with, or set \"peers\" "
                      "in tallyd.conf if the key was added in a later epoch",
                      node->config.keys.text, node->config.genesis.text);
}

enum tl_status tl_identity_open(struct tl_node *node, struct tl_keyfile *consensus,
                                struct tl_why *why)
{
    struct tl_why missing = {0};
    enum tl_status in_place;
    enum tl_status st;
    bool whole;

    finish_moving(node);
    in_place = load_in_place(node, &missing);
    st = load_one(node, "consensus.key", false, TL_KEY_CONSENSUS, consensus, why);
    if (!find_keys(node, consensus, &whole))
        return st != TL_OK ? st
                           : tl_stop_for(TL_STOP_OTHER_LEDGER, refuse_stranger(node, why), why);
    if (!whole && in_place != TL_OK)
        return tl_why_set(why, in_place, "%s", missing.text);
    if (!whole && is_first_start(node))
        return tl_why_set(
            why, TL_ERR_DENIED,
            "the log key, cosign key, vault key or TLS certificate in \"%s\" does not match the "
            "genesis file's for member \"%s\"; use the keys that the genesis file was made with, "
            "or set \"peers\" in tallyd.conf if they changed in a later epoch",
            node->config.keys.text, node->id);
    take_place(node, consensus, whole);
    return TL_OK;
}

bool tl_identity_turn(struct tl_node *node, struct tl_keyfile *consensus)
{
    bool whole;
    bool found;

    finish_moving(node);
    found = find_keys(node, consensus, &whole);
    take_place(node, consensus, whole);
    return found;
}

enum tl_status tl_identity_hello(void *host, struct tl_bytes message, struct tl_sig *sig)
{
    struct tl_node *node = host;

    return tl_signer_hello(node->signer, message, sig);
}

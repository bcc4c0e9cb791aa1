/* Signs the node's own entries, and sends them the way that a client's go. */
#include "agree/own_entries.h"

#include "node.h"

#include "tl/keyfile.h"
#include "tl/memberdir.h"

/* Loads the node's key if the epoch knows it: the one in use, or its successor. */
static bool load_key(struct tl_node *node, struct tl_keyfile *key)
{
    static const char *const names[] = {"author-" TL_MEMBERDIR_NODE_KEY ".key",
                                        "author-" TL_MEMBERDIR_NODE_KEY ".next.key"};
    char path[TL_PATH_MAX];
    struct tl_author author;
    struct tl_why why;

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if (tl_path_join(path, sizeof path, node->config.keys.text, names[i]) &&
            tl_file_exists(path) && tl_keyfile_load(key, path, TL_KEY_AUTHOR, &why) == TL_OK &&
            tl_access_author(node, &key->pub, &author) == TL_OK && author.member == node->self &&
            (author.rights & (TL_RIGHT_EVIDENCE | TL_RIGHT_SUBMIT)) != 0)
            return true;
        tl_keyfile_wipe(key);
    }
    return false;
}

static enum tl_status submit(struct tl_node *node, struct tl_list entries,
                             const struct tl_keyfile *key)
{
    struct tl_pending waiting = {
        .member = node->self, .author = key->pub, .entries = entries.count};
    struct tl_envelope envelope = {.author = key->pub, .entries = entries};
    struct tl_buf out = tl_buf(node->scratch, node->scratch_bytes);
    uint64_t recorded;
    enum tl_status status = tl_author_sequence(tl_chain_state(node->chain), &key->pub, &recorded);

    if (status != TL_OK)
        return status;
    if (tl_mempool_pending(node->mempool, &key->pub, recorded) != recorded)
        return TL_ERR_CONFLICT;
    waiting.sequence = envelope.sequence = recorded + 1;
    tl_envelope_seal(&envelope, &node->chain_id, &key->sec);
    tl_envelope_id(&waiting.id, &envelope, &node->chain_id);
    tl_record_write(&tl_envelope_record, &envelope, &out);
    waiting.bytes = tl_buf_bytes(&out);
    status = out.full ? TL_ERR_LIMIT : tl_mempool_put(node->mempool, &waiting, recorded);
    if (status != TL_OK)
        return status;
    tl_net_broadcast(node->net, TL_MSG_ENVELOPE, waiting.bytes);
    tl_agree_pending(node);
    return TL_OK;
}

enum tl_status tl_own_entries_submit(struct tl_node *node, struct tl_list entries)
{
    struct tl_keyfile key;
    enum tl_status status;

    if (!load_key(node, &key))
        return TL_ERR_NOT_FOUND;
    status = submit(node, entries, &key);
    tl_keyfile_wipe(&key);
    return status;
}

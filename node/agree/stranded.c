/* Tries the member's other keys when everybody refuses those in use.  See stranded.h. */
#include "agree/stranded.h"

#include "node.h"

#include "tl/logline.h"
#include "tl/rotation.h"

#include <string.h>

/* By then every member that runs has answered. */
#define PATIENCE_MS 4000u

void tl_stranded_peers(const struct tl_node *node, char path[TL_PATH_MAX])
{
    if (!tl_path_join(path, TL_PATH_MAX, node->config.keys.text, TL_ROTATION_PEERS) ||
        !tl_file_exists(path))
        memcpy(path, node->config.peers.text, TL_PATH_MAX);
}

static bool is_refused_by_all(struct tl_node *node)
{
    bool refused = false;

    for (uint32_t m = 0; m < node->net_genesis.members.count; m++) {
        struct tl_net_peer peer;

        if (m == node->self || tl_era_removed(node, m))
            continue;
        tl_net_peer(node->net, m, &peer);
        if (peer.fault == TL_LINK_OK)
            return false;
        refused = refused || peer.fault == TL_LINK_REJECTS_KEY;
    }
    return refused;
}

/* False: there is no plan for a later epoch, or the choice could not be written down. */
static bool turn_to_other_keys(const struct tl_node *node)
{
    struct tl_file_bytes file = {NULL, 0};
    char plan[TL_PATH_MAX];
    char peers[TL_PATH_MAX];
    struct tl_epoch next;
    const char *rule;
    bool turned;

    if (!tl_path_join(plan, sizeof plan, node->config.keys.text, TL_ROTATION_PLAN) ||
        !tl_path_join(peers, sizeof peers, node->config.keys.text, TL_ROTATION_PEERS) ||
        !tl_file_exists(plan) || tl_file_read(plan, TL_EPOCH_PLAN_MAX, &file, NULL) != TL_OK)
        return false;
    turned = tl_epoch_decode(&next, tl_bytes(file.text, file.len), &rule) == TL_OK &&
             next.number > node->epoch.number &&
             (tl_file_exists(peers) ? tl_file_remove(peers, NULL)
                                    : tl_file_write(peers, tl_bytes(file.text, file.len),
                                                    TL_FILE_PUBLIC, NULL)) == TL_OK;
    tl_file_bytes_free(&file);
    return turned;
}

void tl_stranded_tick(struct tl_node *node, uint64_t now_ms)
{
    if (now_ms < node->started_ms + PATIENCE_MS || node->stopping || node->damage.rebuilding ||
        !is_refused_by_all(node) || !turn_to_other_keys(node))
        return;
    tl_log(TL_LOG_ODD, "keys-refused",
           tl_log_str(
               "reason",
               "the members may have changed to this member's new keys; it tries its other ones"));
    node->again = true;
    node->stopping = true;
}

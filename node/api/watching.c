/* Rights to watch this node, which its member gives by itself (watchers.h). */
#include "access.h"
#include "node.h"

#include "tl/clock.h"
#include "tl/logline.h"

enum tl_status tl_access_watching(struct tl_node *node, const struct tl_pubkey *key,
                                  struct tl_author *author)
{
    enum tl_status st = tl_access_author(node, key, author);
    const struct tl_watcher *watcher;
    struct tl_why why = {0};
    struct tl_member own;

    if (st != TL_OK && st != TL_ERR_DENIED)
        return st;
    if (tl_watchers_follow(&node->watchers, node->config.dir, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "watchers-not-read", tl_log_str("reason", why.text));
    watcher = tl_watchers_find(&node->watchers, key);
    if (watcher == NULL || (st == TL_OK && author->member != node->self))
        return st;
    if (watcher->expires_ms != 0 && tl_clock_wall_ms() >= watcher->expires_ms)
        return st == TL_OK ? TL_OK : TL_ERR_EXPIRED;
    if (st == TL_OK) {
        author->rights |= watcher->rights & TL_RIGHTS_WATCHING;
        return TL_OK;
    }
    if (!tl_genesis_member(&node->epoch.genesis, node->self, &own))
        return st;
    *author = (struct tl_author){node->self, own.roles, watcher->rights & TL_RIGHTS_WATCHING,
                                 watcher->expires_ms};
    return TL_OK;
}

/* The node's peers, without removed members.  See private.h. */
#include "private.h"

#include "client/epoch_walk.h"
#include "client/names.h"
#include "client/requests.h"

static enum tl_status first_look(struct tl_holders *h, struct tl_client *client, struct tl_why *why)
{
    struct tl_bytes chain;
    struct tl_epoch epoch;
    enum tl_status status = tl_epochs_ask(client, &chain, why);

    if (status == TL_OK)
        status = tl_epoch_walk(&epoch, chain, tl_client_config(client)->genesis, why);
    if (status == TL_OK)
        *h = (struct tl_holders){.others = ~epoch.removed, .connected = UINT32_MAX};
    return status;
}

enum tl_status tl_holders_look(struct tl_holders *h, struct tl_client *client, struct tl_why *why)
{
    struct tl_member_list list;
    struct tl_peer peer;
    enum tl_status status = h->known ? TL_OK : first_look(h, client, why);

    if (status == TL_OK)
        status = tl_ask_members(client, &list, why);
    if (status != TL_OK)
        return status;
    h->reachable = 0;
    for (uint32_t bit = 1; tl_list_next(&list.members, &tl_peer_record, &peer); bit <<= 1) {
        if (peer.self && !h->known) {
            h->others &= ~bit;
            h->height = peer.height;
        }
        if (!peer.up)
            h->connected &= ~bit;
        if (h->known && peer.height >= h->height)
            h->reachable |= bit & h->connected;
    }
    h->known = true;
    return TL_OK;
}

/* Events of our own for the consensus core, told after the step at hand. */
#include "node.h"

#include <stdlib.h>

static struct tl_own_event *append(struct tl_node *node, const struct tl_bft_event *event)
{
    struct tl_own_event *own = calloc(1, sizeof *own);

    if (own == NULL) {
        tl_node_fail(node, TL_ERR_NO_MEMORY, "queueing an event for consensus");
        return NULL;
    }
    own->event = *event;
    *node->own_last = own;
    node->own_last = &own->next;
    return own;
}

void tl_agree_own(struct tl_node *node, const struct tl_bft_event *event,
                  const struct tl_bft_block *block)
{
    struct tl_own_event *own = append(node, event);

    if (own != NULL && block != NULL) {
        own->block = *block;
        own->event.block = &own->block;
    }
}

void tl_agree_own_vote(struct tl_node *node, const struct tl_bft_event *event,
                       const struct tl_vote *vote)
{
    struct tl_own_event *own = append(node, event);

    if (own != NULL) {
        own->vote = *vote;
        own->event.vote = &own->vote;
    }
}

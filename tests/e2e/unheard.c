/* A node whose requests for final blocks are lost, so that it never finishes catching up.
 * It is tallyd with one function exchanged at link time (--wrap). */
#include "tl/net.h"

void __real_tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number,
                        struct tl_bytes body);
void __wrap_tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number,
                        struct tl_bytes body);

void __wrap_tl_net_send(struct tl_net *net, uint32_t member, enum tl_message number,
                        struct tl_bytes body)
{
    if (number != TL_MSG_ASK_BLOCKS && number != TL_MSG_ASK_BLOCK)
        __real_tl_net_send(net, member, number, body);
}

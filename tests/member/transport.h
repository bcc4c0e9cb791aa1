/* transport.h -- requests reach the member's node as function calls, in place of a socket. */
#ifndef TL_TEST_TRANSPORT_H
#define TL_TEST_TRANSPORT_H

struct tl_mailbox;

/* Every client of this process asks that node from now on.  No request may be under way. */
void transport_connect(struct tl_mailbox *node_mailbox);
/* Later requests go to another node; those on their way are still answered. */
void transport_turn(struct tl_mailbox *node_mailbox);
/* While no entry can become final, the node still gets each one, but the client's time runs out at
 * once. */
void transport_stall(bool stalled);
/* Ends a stall, and forgets the time that it skipped: a node that is opened with that time, and
 * runs on a thread without it, would wait so long. */
void transport_reset(void);
/* Calls the function once, just before the next request for a permission, as another program might
 * act at that moment. */
void transport_before_permit(void (*function)(void));

#endif

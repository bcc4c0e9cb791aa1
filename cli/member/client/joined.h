/* joined.h -- memory in which a client joins the pages of one answer. */
#ifndef TL_JOINED_H
#define TL_JOINED_H

#include "client.h"

/* tl_client_joined returns room for `bytes`, which begins with what it held before.  It is the
 * client's, and may move with the next call. */
uint8_t *tl_client_joined(struct tl_client *client, size_t bytes);

#endif

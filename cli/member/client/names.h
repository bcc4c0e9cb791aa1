/* names.h -- what members are called, also those that came after the genesis file.
 *
 * Entries, cases and accounts name a member by its place, which it keeps for ever;
 * new members come last.  So the newest epoch's configuration has the name of
 * everybody who ever was one.  A node is asked for its epochs, and believed only as
 * far as its chain of certificates goes from the genesis file; whoever cannot be
 * asked, or proves nothing, leaves the names of the genesis file. */
#ifndef TL_NAMES_H
#define TL_NAMES_H

#include "client.h"
#include "epoch_walk.h"

#include "tl/case_receipt.h"
#include "tl/epoch.h"

/* tl_epochs_ask gets a node's epoch file; the bytes live until the next call to it. */
TL_MUST_USE enum tl_status tl_epochs_ask(struct tl_client *client, struct tl_bytes *file,
                                         struct tl_why *why);
/* The same out of a verified receipt's final blocks (a list of tl_final), which
 * hold the epochs they stand on.  Views borrow the receipt or the genesis file. */
struct tl_genesis tl_names_proven(struct tl_list finals, const struct tl_genesis_file *genesis);
/* ... and out of a case's receipt. */
struct tl_genesis tl_names_of_case(struct tl_bytes receipt, const struct tl_genesis_file *genesis);
/* tl_names gives a configuration that names every member, and lives as long as the client.  It asks
 * the node the first time, and again after tl_names_expire; tl_names_renew asks at once, and fails
 * only if the node does not answer.  Neither invalidates an answer that borrows from the client. */
const struct tl_genesis *tl_names(struct tl_client *client);
/* The epoch of that configuration. */
const struct tl_epoch *tl_names_epoch(struct tl_client *client);
void tl_names_expire(struct tl_client *client);
TL_MUST_USE enum tl_status tl_names_renew(struct tl_client *client, struct tl_why *why);

#endif

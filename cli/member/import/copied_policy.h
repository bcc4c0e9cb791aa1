/* copied_policy.h -- says that a file's debts would follow another member's policy. */
#ifndef TL_COPIED_POLICY_H
#define TL_COPIED_POLICY_H

#include "batch.h"

#include "client/client.h"

/* Warns the client's listener once for each such policy.  It says nothing if the key cannot read
 * the policies; the first debt gets an alert all the same. */
void tl_copied_policies_warn(struct tl_client *client, const char *member,
                             const struct tl_batch *batch);

#endif

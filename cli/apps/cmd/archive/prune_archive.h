/* prune_archive.h -- is what is to be pruned in this archive?
 *
 * Every file is held to the archive's sums, its leaves to a checkpoint the members
 * cosigned and to this ledger's own log, and its blocks, each whole under its own
 * hash, to the chain of headers this ledger keeps.  The rules are not executed
 * again: what is compared is what this member executed itself. */
#ifndef TL_PRUNE_ARCHIVE_H
#define TL_PRUNE_ARCHIVE_H

#include "client/genesis_file.h"

#include "tl/prune.h"
#include "tl/why.h"

/* TL_ERR_PROOF, TL_ERR_RANGE (it ends before) and whatever publish.h says. */
TL_MUST_USE enum tl_status tl_prune_archive_check(const char *archive,
                                                  const struct tl_genesis_file *genesis,
                                                  struct tl_chain *chain,
                                                  const struct tl_prune *plan, struct tl_why *why);

#endif

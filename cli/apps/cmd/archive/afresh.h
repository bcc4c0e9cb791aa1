/* afresh.h -- what a member's directory needs that was put back from a copy.
 *
 * A copy has no journal, so its member may have voted since: it is marked before anything else
 * is there, and votes only as PROTOCOL A.8 says. */
#ifndef TL_CLI_AFRESH_H
#define TL_CLI_AFRESH_H

#include "tl/config.h"

/* tl_afresh_mark: `alone`: somebody says that no other member has a vote, or has had one since. */
TL_MUST_USE enum tl_status tl_afresh_mark(const char *dir, bool alone, struct tl_why *why);
/* tl_afresh_folders makes those for journals and vault. */
TL_MUST_USE enum tl_status tl_afresh_folders(const struct tl_config *config, struct tl_why *why);

#endif

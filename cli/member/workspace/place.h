/* place.h -- where a workspace's records are.  One thread for each workspace. */
#ifndef TL_WORKSPACE_PLACE_H
#define TL_WORKSPACE_PLACE_H

#include "inside.h"

/* tl_workspace_locate fills in ws->place again, and leaves it as it is if nobody tells. */
void tl_workspace_locate(struct tl_workspace *ws);
/* tl_workspace_choose gives the file or server by what is known.  TL_ERR_DENIED: this user cannot
 * reach the records.  TL_ERR_UNREACHABLE: only the node can tell where they are, and it is down. */
TL_MUST_USE enum tl_status tl_workspace_choose(struct tl_workspace *ws, char out[TL_PATH_MAX],
                                               struct tl_why *why);
/* tl_workspace_location finds the place first, if that is still to do. */
TL_MUST_USE enum tl_status tl_workspace_location(struct tl_workspace *ws, char out[TL_PATH_MAX],
                                                 struct tl_why *why);

/* Where the member's send.yaml would be.  False: there is none. */
bool tl_workspace_routine_path(const struct tl_workspace *ws, char out[TL_PATH_MAX]);

#endif

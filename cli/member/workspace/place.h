/* place.h -- where a workspace's records are.  One thread for each workspace. */
#ifndef TL_WORKSPACE_PLACE_H
#define TL_WORKSPACE_PLACE_H

#include "inside.h"

/* tl_place_find fills in ws->place anew, and leaves it as it is if nobody tells. */
void tl_place_find(struct tl_workspace *ws);
/* tl_place_choose gives the file or server by what is known.  *apart: it is this user's alone. */
TL_MUST_USE enum tl_status tl_place_choose(struct tl_workspace *ws, char out[TL_PATH_MAX],
                                           bool *apart, struct tl_why *why);
/* tl_place_location finds the place first, if that is still to do. */
TL_MUST_USE enum tl_status tl_place_location(struct tl_workspace *ws, char out[TL_PATH_MAX],
                                             struct tl_why *why);

#endif

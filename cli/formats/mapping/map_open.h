/* map_open.h -- lines of a mapping that wait for a person.
 *
 * `tally import --suggest-map` writes "??? what is wanted" where a file does not tell.  A
 * mapping that still has such a line is refused: nothing is guessed in its place. */
#ifndef TL_MAPPING_MAP_OPEN_H
#define TL_MAPPING_MAP_OPEN_H

#include "tl/yaml.h"

#define TL_MAP_OPEN "??? "

/* tl_map_filled: TL_ERR_USAGE names the first such line and how many there are. */
TL_MUST_USE enum tl_status tl_map_filled(const struct tl_yaml *doc, struct tl_why *why);

#endif

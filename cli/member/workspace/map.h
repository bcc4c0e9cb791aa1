/* map.h -- a mapping as one member uses it: with the member's salt, and the cases it knows.
 *
 * One account number is one case.  A mapping without a salt leads a known number to its case,
 * whatever salt opened that.  A mapping with a salt always gives the ids of that salt, so a row
 * whose number is known as another case is refused. */
#ifndef TL_WORKSPACE_MAP_H
#define TL_WORKSPACE_MAP_H

#include "mapping/map.h"

#include "tl/workspace.h"

/* tl_workspace_map is tl_map_load for whoever needs case ids.  The mapping borrows the workspace.
 * TL_ERR_USAGE: it has no salt, and the member's is out of reach. */
TL_MUST_USE enum tl_status tl_workspace_map(struct tl_workspace *ws, struct tl_map *map,
                                            const char *path, struct tl_why *why);
/* tl_workspace_map_for_import prepares a loaded mapping, also one with a salt, for rows that go
 * onto the ledger. */
TL_MUST_USE enum tl_status tl_workspace_map_for_import(struct tl_workspace *ws, struct tl_map *map,
                                                       struct tl_why *why);
struct tl_label_index;
/* tl_workspace_map_index lends the mapping an index for its lookups; NULL takes it back. */
void tl_workspace_map_index(struct tl_map *map, struct tl_label_index *index);

/* tl_workspace_derived gives up to two cases that the node has and whose ids are made of `number`
 * and a salt that the member has used.  The workspace must be connected and its records open. */
size_t tl_workspace_derived(struct tl_workspace *ws, struct tl_bytes number, struct tl_id id[2]);
/* It reads every label, unless this has stored their salts.  Call it in the background now and
 * then.  A failure only costs time. */
void tl_workspace_store_salts(struct tl_workspace *ws);

struct tl_label;
/* tl_map_shares_numbers: equal numbers in the mapping's files and in the label are one debt. */
bool tl_map_shares_numbers(const struct tl_map *map, const struct tl_label *label);

#endif

/* rules_notes.h -- what commands tell an operator about newer rules, and about what members can
 * read. */
#ifndef TL_RULES_NOTES_H
#define TL_RULES_NOTES_H

#include "tl/file.h"
#include "tl/json.h"
#include "tl/workspace.h"

#define TL_MEMBERS_SEE                                                                             \
    "every member with a node can read the amounts, dates, rates and stages of all debts on the "  \
    "ledger, also those of its rivals; only personal data is restricted"

/* tl_rules_status sets `rules` in a row of `tally status`, and `rules_advice` if there is any. */
void tl_rules_status(struct tl_json *row, struct tl_workspace *ws);

/* The member's directory, after tl_workspace_place.  False: it is out of this user's reach. */
TL_MUST_USE bool tl_member_dir_of(char out[TL_PATH_MAX], const struct tl_workspace *ws);
/* Where the backup before newer rules goes within a folder.  False: too long. */
TL_MUST_USE bool tl_safeguard_folder(char out[TL_PATH_MAX], const char *above);

#endif

/* retention.h -- how long an agency keeps the file of a debt that has left it.
 *
 * Failures stay in the database handles, where no status is returned. */
#ifndef TL_WORKSPACE_RETENTION_H
#define TL_WORKSPACE_RETENTION_H

#include "inside.h"

#define TL_RETENTION_YEARS 3 /* 12 CFR 1006.100(a) */

struct tl_retention {
    bool placed;      /* the agency has had the debt */
    bool held;        /* it has it now */
    int32_t acted_on; /* its last collection activity; or TL_DATE_NONE */
    int32_t until;    /* the file's last day; TL_DATE_NONE if it never had the debt */
    bool required;    /* by law, so an erasure waits: a consumer's debt, and some activity */
};
/* `records` are that agency's own, which know its messages; NULL for another member's view. */
struct tl_retention tl_retention_of(struct tl_casebook *book, struct tl_records *records,
                                    const struct tl_id *id, const char *agency);
/* An erasure must wait for it today. */
bool tl_retention_holds(const struct tl_retention *retention);

/* After the workspace has connected: the member is an agency, and so keeps files. */
bool tl_workspace_keeps_files(struct tl_workspace *ws);
/* The same, and the case is another member's.  It asks the node. */
bool tl_workspace_keeps_file_of(struct tl_workspace *ws, const struct tl_id *id);

#endif

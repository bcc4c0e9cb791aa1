/* spool.h -- a file that is read twice, also when it comes through a pipe.
 *
 * What can be read once only is kept on disk meanwhile, in a file without a name that is
 * gone with the program.  One thread per spool. */
#ifndef TL_SPOOL_H
#define TL_SPOOL_H

#include "tl/bytes.h"
#include "tl/why.h"

#include <stdio.h>

/* How the path of a kept file begins.  It means nothing to a user. */
#define TL_SPOOL_FOLDER "/dev/fd/"

struct tl_spool {
    int fd; /* of what was kept, or -1 */
    char kept[40];
    const char *path; /* to open, as often as wanted */
};

/* `path` must live as long.  A file that is not there is told by whoever opens it.
 * TL_ERR_LIMIT: a pipe brings more than TL_STREAM_BYTES_MAX. */
TL_MUST_USE enum tl_status tl_spool_open(struct tl_spool *spool, const char *path,
                                         const char *temp_dir, struct tl_why *why);
/* tl_spool_keep makes such a file of bytes that were uploaded.  Close it also after a failure. */
TL_MUST_USE enum tl_status tl_spool_keep(struct tl_spool *spool, struct tl_bytes bytes,
                                         const char *temp_dir, struct tl_why *why);
void tl_spool_close(struct tl_spool *spool);

/* tl_spool_file opens an empty nameless file, for the caller to close; NULL with errno set. */
FILE *tl_spool_file(const char *temp_dir);

#endif

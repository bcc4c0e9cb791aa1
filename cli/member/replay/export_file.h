/* export_file.h -- an export on disk: its genesis, and its pieces for an audit.
 *
 * An export begins with its genesis, which the rules need before anything else; the
 * pieces give it once more, so that an audit holds every byte of the file to account.
 * One thread.  Ownership: tl_export_file_close. */
#ifndef TL_EXPORT_FILE_H
#define TL_EXPORT_FILE_H

#include "client/genesis_file.h"

#include "tl/audit.h"
#include "tl/export.h"
#include "tl/file_stream.h"

struct tl_export_file {
    struct tl_file_reader file;
    void *frame;
    struct tl_export_reader reader;
    struct tl_genesis_file genesis;
};

/* tl_export_file_open: TL_ERR_IO; TL_ERR_ENCODING and whatever a genesis file may be
 * refused for.  Nothing is open then. */
TL_MUST_USE enum tl_status tl_export_file_open(struct tl_export_file *e, const char *path,
                                               struct tl_why *why);
/* Its pieces, from the first byte on; good until closed. */
struct tl_audit_source tl_export_file_pieces(struct tl_export_file *e);
/* Returns the failure to read the file if there was one, else `status`. */
TL_MUST_USE enum tl_status tl_export_file_close(struct tl_export_file *e, enum tl_status status,
                                                struct tl_why *why);

#endif

/* zip_file.h -- the parts of a zip archive in memory.  The only door to libzip.
 *
 * Archives come from strangers: a part that would be larger than TL_ZIP_PART_MAX, or has been
 * packed as no table can be, is refused before it is unpacked.  One thread per archive. */
#ifndef TL_ZIP_FILE_H
#define TL_ZIP_FILE_H

#include "tl/bytes.h"
#include "tl/input_limits.h"
#include "tl/status.h"
#include "tl/why.h"

#include <stdbool.h>

struct tl_zip;

/* tl_zip_open borrows `data` until tl_zip_close.  TL_ERR_CORRUPT: no whole archive;
 * TL_ERR_LIMIT: too many parts; TL_ERR_IO: libzip is not installed. */
TL_MUST_USE enum tl_status tl_zip_open(struct tl_zip **out, struct tl_bytes data,
                                       struct tl_why *why);
bool tl_zip_has(struct tl_zip *zip, const char *part);
/* tl_zip_read hands a part over piece by piece until `take` answers other than TL_OK. */
TL_MUST_USE enum tl_status tl_zip_read(struct tl_zip *zip, const char *part,
                                       enum tl_status (*take)(void *context, struct tl_bytes),
                                       void *context, struct tl_why *why);
void tl_zip_close(struct tl_zip *zip);

#endif

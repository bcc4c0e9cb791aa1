/* vendor.h -- the rows of a letter vendor's CSV file.  docs/guides/printing.md lists the columns.
 */
#ifndef TL_SEND_VENDOR_H
#define TL_SEND_VENDOR_H

#include "tl/result.h"

const struct tl_shape *tl_vendor_shape(bool links);
/* The row of one letter, the caller's to free.  The page has passed tl_page_check. */
struct tl_json *tl_vendor_row(const char *id, const struct tl_json *facts,
                              const struct tl_json *page);

#endif

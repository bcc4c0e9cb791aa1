/* filed_number.h -- the number that people know a list's credit or payment by.
 *
 * Its case is filed as "credit-CM-7-9f3c01ab" (lists/open_list.h), and they know it as CM-7.  Pure.
 */
#ifndef TL_BASE_FILED_NUMBER_H
#define TL_BASE_FILED_NUMBER_H

#include "tl/bytes.h"

struct tl_filed_number {
    const char *kind;       /* "Credit" or "Payment"; NULL: it is any other number */
    struct tl_bytes number; /* borrowed; any other number is whole */
};
struct tl_filed_number tl_filed_number(struct tl_bytes filed);

#endif

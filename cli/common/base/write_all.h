/* write_all.h -- write(2) without short writes. */
#ifndef TL_WRITE_ALL_H
#define TL_WRITE_ALL_H

#include "tl/attributes.h"
#include "tl/bytes.h"

/* False: errno has the cause. */
TL_MUST_USE bool tl_write_all(int fd, struct tl_bytes bytes);

#endif

/* sibling.h -- the programs that are installed beside this one. */
#ifndef TL_SIBLING_H
#define TL_SIBLING_H

#include "tl/file.h"

/* False, with errno set: the running program's own path is unknown or too long. */
TL_MUST_USE bool tl_sibling_path(char out[TL_PATH_MAX], const char *program);

#endif

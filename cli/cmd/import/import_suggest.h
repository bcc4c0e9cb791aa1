/* import_suggest.h -- `tally import --suggest-map`: a mapping for a file nobody has mapped yet. */
#ifndef TL_IMPORT_SUGGEST_H
#define TL_IMPORT_SUGGEST_H

#include "call/cmd.h"

/* tl_import_suggest gives the command's exit code. */
int tl_import_suggest(struct tl_call *call);

#endif

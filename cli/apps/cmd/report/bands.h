/* bands.h -- the option --bands. */
#ifndef TL_CMD_BANDS_H
#define TL_CMD_BANDS_H

#include "call/cmd.h"

#include "tl/reports.h"

#define TL_OPT_BANDS                                                                               \
    {                                                                                              \
        "bands", "DAYS", "aging: the last day of each band (default: 30,60,90)"                    \
    }
#define TL_HINT_BANDS                                                                              \
    {                                                                                              \
        "bands", "write the bands like --bands 30,60,90"                                           \
    }
TL_MUST_USE enum tl_status tl_opt_bands(const struct tl_args *args, struct tl_bands *bands,
                                        struct tl_why *why);

#endif

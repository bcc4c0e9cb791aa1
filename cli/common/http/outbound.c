/* Keeps the place of this process's outbound.yaml. */
#include "outbound.h"

#include "tl/basics.h"

static char list_path[TL_PATH_MAX];

void tl_outbound_use(const char *genesis)
{
    char path[TL_PATH_MAX];

    tl_outbound_path(path, genesis);
    if (strcmp(path, list_path) != 0)
        TL_COPY(list_path, path);
}

enum tl_status tl_outbound_check(const struct tl_destination *to, struct tl_why *why)
{
    return tl_outbound_allows(list_path, to, why);
}

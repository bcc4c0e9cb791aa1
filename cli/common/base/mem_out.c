/* The default end of a process without memory.  It is alone in its file, so that the linker takes a
 * program's own tl_mem_out instead. */
#include "mem.h"

#include "tl/status.h"

#include <unistd.h>

void tl_mem_out(void)
{
    _exit(tl_status_exit(TL_ERR_NO_MEMORY));
}

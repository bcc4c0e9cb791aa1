/* Ends a workspace: first the reporting database, which uses the rest. */
#include "inside.h"

void tl_workspace_free(struct tl_workspace *ws)
{
    if (ws == NULL)
        return;
    tl_workspace_book_close(ws);
    tl_workspace_release(ws);
}

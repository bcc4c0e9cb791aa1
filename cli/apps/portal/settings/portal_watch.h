/* portal_watch.h -- notices when the routine passes on new settings
 * (office_settings/portal_copy.h).
 *
 * One thread. */
#ifndef TL_PORTAL_WATCH_H
#define TL_PORTAL_WATCH_H

#include "tl/json.h"
#include "tl/workspace.h"

struct tl_portal_watch {
    const struct tl_workspace_config *config; /* with the portal's key; set it, and zero the rest */
    struct tl_workspace *ws;
    struct tl_json *copy; /* the last one seen, or NULL */
    bool for_another_key; /* the records have a copy that this key does not open */
};

/* True: `copy` is another one now.  A failure counts as no change, and is tried again. */
bool tl_portal_watch_look(struct tl_portal_watch *watch);
void tl_portal_watch_close(struct tl_portal_watch *watch);

#endif

/* gate.h -- the portal's hooks for the shared web server, with a struct tl_portal_settings. */
#ifndef TL_PORTAL_GATE_H
#define TL_PORTAL_GATE_H

#include "portal_page.h"

#include "web/site.h"
#include "web/templates.h"

extern const struct tl_web_gate tl_portal_gate;
extern const struct tl_page_file tl_portal_files[];

/* The portal's settings, for background jobs, which have no page.  Set before they first run. */
const struct tl_portal_settings *tl_portal_running(void);

#endif

/* portal.h -- gives a member its portal: the settings, the links in messages, and the service. */
#ifndef TL_SETUP_PORTAL_H
#define TL_SETUP_PORTAL_H

#include "tl/why.h"

#define TL_PORTAL_SETTINGS "portal.yaml"

struct tl_portal_setup {
    const char *url;    /* as debtors reach it; NULL: the member gets no portal */
    const char *dir;    /* the member's */
    const char *member; /* if it is one of the machine's, which systemd runs; else NULL */
    const char *listen; /* for a first portal.yaml; NULL: the first free port */
    bool runs;          /* set by tl_portal_setup_start */
};

/* tl_portal_setup_check changes nothing.  TL_ERR_USAGE: messages cannot link to that address. */
TL_MUST_USE enum tl_status tl_portal_setup_check(const struct tl_portal_setup *setup,
                                                 struct tl_why *why);
/* tl_portal_setup_write keeps all other settings of both files, and can be repeated. */
TL_MUST_USE enum tl_status tl_portal_setup_write(const struct tl_portal_setup *setup,
                                                 struct tl_why *why);
/* tl_portal_setup_start does nothing where systemd does not run the member. */
TL_MUST_USE enum tl_status tl_portal_setup_start(struct tl_portal_setup *setup, struct tl_why *why);
/* tl_portal_setup_tell prints what to do next. */
void tl_portal_setup_tell(const struct tl_portal_setup *setup);

#endif

/* site.h -- the two web sites of a member, as the files in its directory describe them.  No state.
 */
#ifndef TL_SETUP_SITE_H
#define TL_SETUP_SITE_H

#include "tl/file.h"

#define TL_SERVE_SETTINGS "serve.yaml"
/* In the member's directory: the root of the local certificate authority that signs both sites. */
#define TL_SITE_ROOT_FILE "https-root.crt"

#define TL_SITE_NAME_TEXT 264u
#define TL_SITE_URL_TEXT  (TL_SITE_NAME_TEXT + 16u)

enum tl_site_kind { TL_SITE_PAGES, TL_SITE_PORTAL };
#define TL_SITE_KINDS 2u

struct tl_site {
    bool has_file;
    bool second_factor;         /* is required */
    bool loopback;              /* it takes no plain HTTP from other machines */
    char local[64];             /* IP:PORT, at which this machine reaches it */
    char url[TL_SITE_URL_TEXT]; /* as people reach it; empty: it has no name */
};

/* A missing file gives the defaults.  It checks only `listen`. */
TL_MUST_USE enum tl_status tl_site_read(struct tl_site *site, const char *dir,
                                        enum tl_site_kind kind, struct tl_why *why);
/* tl_site_host_put makes the name the first of `hosts` in serve.yaml, and keeps everything else. */
TL_MUST_USE enum tl_status tl_site_host_put(const char *dir, const char *name, bool dry_run,
                                            struct tl_why *why);

/* tl_site_name_read takes NAME or NAME:PORT, also as an https URL without a path, and writes it in
 * lowercase.  TL_ERR_USAGE: it is neither a host name nor an IPv4 address. */
TL_MUST_USE enum tl_status tl_site_name_read(char out[TL_SITE_NAME_TEXT], const char *typed,
                                             struct tl_why *why);
/* Whether a public certificate authority may sign for such a name. */
bool tl_site_name_is_public(const char *name);

#endif

/* menu.h -- a policy's menu of plans as the values of its form (forms.h), and back. */
#ifndef TL_SETTINGS_MENU_H
#define TL_SETTINGS_MENU_H

#include "tl/json.h"
#include "tl/policy.h"
#include "tl/workspace.h"

/* tl_menu_values adds those of the newest version.  TL_ERR_USAGE: staff cannot change it. */
TL_MUST_USE enum tl_status tl_menu_values(struct tl_workspace *ws, const char *policy,
                                          struct tl_json *values, struct tl_why *why);
/* tl_menu_next makes the version that differs from the newest only in `changes`; `out` may be NULL.
 * *published: the newest has them already.  TL_ERR_USAGE names a wrong value. */
TL_MUST_USE enum tl_status tl_menu_next(struct tl_workspace *ws, const struct tl_json *changes,
                                        struct tl_policy *out, bool *published, struct tl_why *why);

#endif

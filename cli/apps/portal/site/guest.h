/* guest.h -- what the gate knows of one request. */
#ifndef TL_PORTAL_GUEST_H
#define TL_PORTAL_GUEST_H

#include "portal_page.h"

#include "web/visit.h"

struct tl_guest {
    struct tl_debtor_visitor who; /* if visit->signed_in */
    struct tl_json *debts;
    struct tl_json *letterhead;
    int64_t brand_mark;
    char language[3]; /* the debtor's, or that of the link's message */
    bool slow;
    bool uncharged; /* the request failed on the way to the processor's page */
};

/* frame.c.  tl_portal_choose_language takes the first of: the query, the cookie, the debtor's own
 * language, the browser's, and the settings. */
void tl_portal_choose_language(struct tl_page *page);
void tl_portal_layout(struct tl_page *page, struct tl_json *layout);
struct tl_excuse tl_portal_excuse(struct tl_page *page, unsigned code);

#endif

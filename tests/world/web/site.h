/* site.h -- the portal and the staff's pages inside the process, for the member of member.h.
 *
 * No socket is opened, and nothing happens between calls: the caller steps the chores.  A portal
 * that cannot start fails the test.  Start it anew in each forked office.  For the test's thread.
 */
#ifndef TL_WORLD_SITE_H
#define TL_WORLD_SITE_H

#include "browser.h"

#define PORTAL_URL "https://pay.example.com"
#define STAFF_URL  "https://office.example"

/* Call it once, after member_start.  It writes portal.yaml with cards, calls and the secrets
 * of both providers.  It gives the lines that send.yaml needs for portal links and for texts.  A
 * creditor and an agency need the same.  The rest is not a setting:
 *
 * - Plans and settlements come from the policy's `menu`, and autopay needs a plan.
 * - A text needs the person's recorded consent, and a policy step that sends one.
 * - Bank debits need `tally debit setup`. */
const char *sites_set_up(void);

/* Starting includes one round of chores.  Stop it before a restore.  Without a running portal,
 * stopping and the chores do nothing. */
void site_start(void);
void site_stop(void);
/* One round of what the site's timer does every five seconds.  The portal's round polls the card
 * processor, charges saved cards and sends refunds.  Follow it with card_processor_deliver(). */
void site_chores(void);

/* The staff's pages run only while somebody uses them. */
void staff_site_start(void);
void staff_site_stop(void);

struct site_request {
    const char *url;
    const char *const *headers; /* names and values, ending with NULL */
    const char *body;           /* NULL: a GET */
};
struct site_answer {
    unsigned code; /* 0: the site is not running */
    const char *body;
    const struct tl_json *headers; /* rows with name and value */
};
/* One request, for the browser and for webhooks.  Any other address fails the test.  The
 * answer lives until forget(). */
struct site_answer site_ask(struct site_request request);

#endif

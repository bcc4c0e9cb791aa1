/* paying.h -- what the pages for one payment and for automatic ones share. */
#ifndef TL_PORTAL_PAYING_H
#define TL_PORTAL_PAYING_H

#include "pages/portal_areas.h"

#include "tl/cards.h"

/* A visit to the processor's page, with the addresses that it borrows. */
struct tl_checkout_start {
    struct tl_card_visit visit;
    char back_url[400];
    char quit_url[400];
};
/* The debtor who gives up returns to `path`. */
void tl_paying_leave_for(struct tl_checkout_start *out, struct tl_page *page, const char *path);
/* Redirects to the hosted page, or past it if it has been used. */
void tl_paying_go(struct tl_page *page, const struct tl_card_page *hosted);
/* Answers for a hosted page that could not be made.  No card is entered before that page. */
void tl_paying_fail(struct tl_page *page, enum tl_status status, const struct tl_why *why);
/* Whether the signed-in debtor has the debt with these hex digits.  It needs no node. */
bool tl_paying_is_own(const struct tl_page *page, const char *hex, struct tl_id *id);

#endif

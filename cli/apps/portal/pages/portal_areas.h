/* portal_areas.h -- the routes and kinds of deeds of each area of the portal, and all together. */
#ifndef TL_PORTAL_AREAS_H
#define TL_PORTAL_AREAS_H

#include "site/gate.h"

extern const struct tl_web_pages tl_portal_pages;

/* door, account and receipts */
extern const struct tl_page_route tl_door_routes[];
extern const struct tl_page_route tl_balance_routes[];
void tl_show_receipts(struct tl_page *page, const struct tl_deed_kind *const *kinds);
void tl_show_receipt(struct tl_page *page, const struct tl_deed_kind *const *kinds);
extern const struct tl_page_route tl_receipt_file_routes[];

/* plans */
extern const struct tl_page_route tl_plan_routes[];
extern const struct tl_page_route tl_together_routes[];
extern const struct tl_deed_kind tl_plan_deeds[];

/* cards */
extern const struct tl_page_route tl_pay_routes[];
extern const struct tl_page_route tl_processor_routes[];
extern const struct tl_page_route tl_autopay_routes[];
extern const struct tl_deed_kind tl_paying_kinds[];
bool tl_paying_chore(struct tl_workspace *ws);

/* rights */
extern const struct tl_page_route tl_rights_routes[];
extern const struct tl_deed_kind tl_rights_deeds[];
bool tl_rights_catch_up(struct tl_workspace *ws);

/* the assistant */
extern const struct tl_page_route tl_ask_routes[];
extern const struct tl_deed_kind tl_ask_deeds[];
/* After a sign-in with that link: redirects to the step that its message asked for, or the account.
 */
void tl_ask_go_on(struct tl_page *page, const struct tl_debtor_link *link);

/* opting out, and documents */
extern const struct tl_page_route tl_stop_routes[];
extern const struct tl_page_route tl_document_routes[];

extern const struct tl_page_route tl_brand_routes[];
extern const struct tl_page_route tl_call_routes[];

#endif

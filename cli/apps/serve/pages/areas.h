/* areas.h -- the routes of each area of the staff's pages, and all of them together. */
#ifndef TL_SERVE_AREAS_H
#define TL_SERVE_AREAS_H

#include "web/site.h"

extern const struct tl_web_pages tl_staff_pages;
/* tl_pages_describe gives the caller an array of {path} for each page and form.  The form of an
 * operation also has that one's name and summary. */
struct tl_json *tl_pages_describe(void);

extern const struct tl_page_route tl_sign_in_routes[];
extern const struct tl_page_route tl_account_routes[];
extern const struct tl_page_route tl_people_routes[];
extern const struct tl_page_route tl_token_routes[];
extern const struct tl_page_route tl_compliance_routes[];
extern const struct tl_page_route tl_bureau_routes[];
extern const struct tl_page_route tl_reads_routes[];
extern const struct tl_page_route tl_security_routes[];
extern const struct tl_page_route tl_provider_sign_in_routes[];
extern const struct tl_page_route tl_erasure_routes[];
extern const struct tl_page_route tl_node_routes[];

extern const struct tl_page_route tl_today_routes[];

extern const struct tl_page_route tl_credit_routes[];
/* The caller gets the account status of a tradeline's row in words; NULL: it has none. */
struct tl_json *tl_credit_status_words(const struct tl_json *row);
/* Shows Today to a member that is only a credit bureau.  The data has its `day` and its tasks. */
void tl_credit_today(struct tl_page *page);

extern const struct tl_page_route tl_case_routes[];
extern const struct tl_page_route tl_closed_file_routes[];
extern const struct tl_page_route tl_form_routes[];
extern const struct tl_page_route tl_customer_list_routes[];
/* An account number for people: a list's "credit-CM-7-9f3c01ab" is "Credit CM-7".  The caller's. */
struct tl_json *tl_page_account(const char *number);
/* The "stage" of a row, or "written_off" (tl_case_list_add_written_off).  NULL: it has none. */
const char *tl_page_stage(const struct tl_json *row);
/* A chore that fills the search index. */
bool tl_index_people(struct tl_workspace *ws);
/* One that makes the records of customers from their debts, and keeps reopened debts in step. */
bool tl_make_customer_records(struct tl_workspace *ws);

extern const struct tl_page_route tl_money_routes[];

extern const struct tl_page_route tl_portfolio_routes[];
extern const struct tl_page_route tl_forecast_routes[];

extern const struct tl_page_route tl_settings_routes[];
/* It lends what staff call the member or guest with that id (tl/member_names.h). */
const char *tl_page_member(struct tl_page *page, const char *id);
/* The name of the guest that owns a case, or NULL. */
const char *tl_page_client(struct tl_page *page, const char *case_id);

extern const struct tl_page_route tl_host_routes[];
extern const struct tl_page_route tl_mandate_routes[];
/* A chore that ends the guests whose time to leave is over. */
bool tl_see_guests_out(struct tl_workspace *ws);

extern const struct tl_page_route tl_ledger_routes[];

extern const struct tl_page_route tl_help_routes[];
/* Sets `newcomer` to a member that waits for this one's approval.  A failure leaves it out. */
void tl_page_newcomer_set(struct tl_page *page);

#endif

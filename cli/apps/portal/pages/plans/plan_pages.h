/* plan_pages.h -- what the pages about plans, settlements and promises share. */
#ifndef TL_PORTAL_PLAN_PAGES_H
#define TL_PORTAL_PLAN_PAGES_H

#include "whole.h"

#include "pages/portal_areas.h"
#include "web/words.h"

#include "tl/offers.h"

/* ---- shared.c ---- */

/* These read the path's debt.  False: they have answered, also where no payment may be asked. */
bool tl_plan_page_offers(struct tl_page *page, struct tl_offers *offers);
bool tl_plan_page_arranged(struct tl_page *page, struct tl_arranged *arranged);
bool tl_plan_page_whole(struct tl_page *page, struct tl_whole_plan *plan);
/* Redirects to the debt's plan, or to that for several, as for a form that is outdated. */
void tl_plan_page_restart(struct tl_page *page);
/* The debt, with the form's reference. */
struct tl_target tl_plan_page_target(struct tl_page *page);
/* Before a review shows the terms.  False: the ledger would deny them, and it has answered. */
bool tl_plan_page_try(struct tl_page *page, const struct tl_agreement *agreement);
/* False: nothing is recorded, and it has answered.  Staff get an agreement that is held. */
bool tl_plan_page_record(struct tl_page *page, const struct tl_agreement *agreement,
                         uint16_t currency);

/* True: the status is a failure, and it has answered. */
bool tl_plan_page_has_failed(struct tl_page *page, enum tl_status status, const struct tl_why *why);
/* Gives staff an agreement that is held, and tells the debtor so. */
void tl_plan_page_refer(struct tl_page *page, const struct tl_agreement *agreement,
                        uint16_t currency, const struct tl_id *debt);

struct tl_days {
    int32_t from_on;
    int32_t until_on;
};
/* Gives the template "days" for parts/date. */
void tl_plan_page_days(struct tl_page *page, struct tl_days days);
/* The value "date"; not given if it is no date. */
struct tl_day tl_plan_page_date(struct tl_page *page, const char *field);
/* The same, but false sets an error if it is not one of those days. */
bool tl_plan_page_date_in(struct tl_page *page, struct tl_days days, int32_t *day);
/* The value "amount"; false sets an error. */
bool tl_plan_page_amount(struct tl_page *page, uint16_t currency, int64_t *minor);
/* Sets "may_automate" if the member charges cards or debits accounts in that currency. */
void tl_plan_page_offer_autopay(struct tl_page *page, int64_t currency);
/* For the caller: 2027-03-09. */
struct tl_json *tl_plan_page_iso(int32_t day);
/* A number among a deed's facts; 0 if it is missing. */
int64_t tl_plan_page_fact(const struct tl_json *deed, const char *key);

/* ---- choose.c ---- */

void tl_plan_page_menu(struct tl_page *page);
void tl_plan_page_own(struct tl_page *page);
void tl_plan_page_review(struct tl_page *page);

/* ---- budget.c ---- */

void tl_plan_page_budget(struct tl_page *page);

/* ---- agree.c ---- */

/* These give the caller the values of plans/parts/offer.json and terms.json. */
struct tl_json *tl_plan_page_offer(struct tl_page *page, const struct tl_offer *offer,
                                   uint16_t currency, bool dates);
struct tl_json *tl_plan_page_terms(uint32_t grace_days, uint32_t spare_misses, uint32_t moves);
void tl_plan_page_agree(struct tl_page *page);
void tl_plan_page_agreed(struct tl_page *page, const struct tl_json *deed);

#endif

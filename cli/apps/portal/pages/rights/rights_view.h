/* rights_view.h -- puts a request into page->data, as templates/rights/parts/data.json has it. */
#ifndef TL_PORTAL_RIGHTS_VIEW_H
#define TL_PORTAL_RIGHTS_VIEW_H

#include "rights_forms.h"

/* The form's heading, and what was typed. */
void tl_rights_view_typed(struct tl_page *page, const struct tl_rights_form *form,
                          const struct tl_json *typed);
void tl_rights_view_standing(struct tl_page *page, const struct tl_request_standing *now);
/* What only the first step has: the hours and the debts to choose from. */
void tl_rights_view_choices(struct tl_page *page, const struct tl_json *typed);
/* What only the review has: hidden fields, and so many fields for files. */
void tl_rights_view_review(struct tl_page *page, const struct tl_json *typed, uint32_t files);

/* tl_rights_forecast gives the caller the facts on which "what happens next" depends.  They go into
 * the deed with the outcome, and tl_rights_view_facts shows either. */
struct tl_json *tl_rights_forecast(const struct tl_rights_form *form,
                                   const struct tl_request_standing *now);
void tl_rights_set_outcome(struct tl_json *facts, const struct tl_request_outcome *outcome,
                           size_t files_sent);
void tl_rights_view_facts(struct tl_page *page, const struct tl_json *facts);

/* The caller's object of the present hours and days, as if they had been typed. */
struct tl_json *tl_rights_present_hours(const struct tl_request_standing *now);

#endif

/* private.h -- what only the files of apps/serve/pages/case share. */
#ifndef TL_SERVE_PAGES_CASE_PRIVATE_H
#define TL_SERVE_PAGES_CASE_PRIVATE_H

#include "case.h"

#include "web/page.h"

/* ---- addresses.c ----
 * A case's phone numbers and email addresses on its pages.  Each call is a logged
 * read of the vault. */

/* Gives the template "addresses" and "has_addresses". */
void tl_case_addresses(const struct tl_open_case *c);
/* Offers them for a form's field "address". */
void tl_case_offer_addresses(const struct tl_open_case *c, struct tl_json *offered);

/* ---- prediction.c ----
 * The stored predictions on the pages of cases and customers.
 *
 * Each gives the caller a tree for a template, or NULL if nothing is stored.  `id` is a case id in
 * hex. */

/* For case/parts/prediction.  Ask only for a debt that is still open. */
struct tl_json *tl_case_prediction(struct tl_page *page, const char *id);
/* For case/parts/habit: how the case's customer pays. */
struct tl_json *tl_case_habit(struct tl_page *page, const char *id);

/* open.c: like tl_stage_tag for a row with a case.  A tag that stands `alone` prefers a dispute or
 * an agreement to a stage that says less. */
struct tl_json *tl_case_stage_tag(struct tl_page *page, const struct tl_json *row, bool alone);

#endif

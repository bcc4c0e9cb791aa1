/* prediction.h -- the stored predictions on the pages of cases and customers.
 *
 * Each gives the caller a tree for a template, or NULL if nothing is stored.  `id` is a case id in
 * hex. */
#ifndef TL_SERVE_PREDICTION_H
#define TL_SERVE_PREDICTION_H

#include "web/page.h"

/* For case/parts/prediction.  Ask only for a debt that is still open. */
struct tl_json *tl_case_prediction(struct tl_page *page, const char *id);
/* For case/parts/habit: how the case's customer pays. */
struct tl_json *tl_case_habit(struct tl_page *page, const char *id);

#endif

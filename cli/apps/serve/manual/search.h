/* search.h -- finds the sections of the manual that have all words of a query.
 *
 * Case, accents, common English endings and words such as "the" do not matter.  The manual is
 * small, so each search reads all of it.  Thread safe. */
#ifndef TL_SERVE_MANUAL_SEARCH_H
#define TL_SERVE_MANUAL_SEARCH_H

#include "manual.h"

#include "tl/json.h"

#define TL_MANUAL_WORDS_MAX   12u
#define TL_MANUAL_RESULTS_MAX 20u

/* tl_manual_search gives the caller an object with
 *   "results"    the best sections first, each with "link", "heading", "title" (the page's, unless
 *                that is the heading) and "excerpt": pieces with "text", and "found" on a match
 *   "total"      how many sections match
 *   "no_words"   true if the query has nothing to search for
 *   "too_long"   true if it has more than TL_MANUAL_WORDS_MAX words; then nothing is searched */
struct tl_json *tl_manual_search(const struct tl_manual_page *pages, const char *query);

#endif

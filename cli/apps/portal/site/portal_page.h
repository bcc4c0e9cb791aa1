/* portal_page.h -- one request of a debtor, as its handler sees it (docs/internals/pages.md).
 *
 * All of web/page.h applies, except roles, tl_page_saw and slow figures.  tl_page_fail and
 * tl_page_error_of show a general sentence in the debtor's language, and never the cause.  A route
 * without TL_PAGE_OPEN needs a session, and its {debt} must be one of that debtor's.  With
 * TL_PAGE_NO_BOOK it works while the node is down, and the debts are not loaded. */
#ifndef TL_PORTAL_PAGE_H
#define TL_PORTAL_PAGE_H

#include "settings/portal_settings.h"
#include "web/page.h"

#include "tl/debtor.h"
#include "tl/entry.h"

/* The one route that runs with or without a session. */
#define TL_PORTAL_BACK_PATH "/pay/back/{id}"

#define TL_PORTAL_UPLOAD_MAX (21u << 20) /* of a request's whole body */

/* ---- who asks ---- */

const struct tl_portal_settings *tl_portal_settings(const struct tl_page *page);
/* The member's name, as the pages show it. */
const char *tl_portal_firm_name(const struct tl_page *page);
/* NULL on an open page, and for a payer who comes back after the session has ended. */
const struct tl_debtor_visitor *tl_portal_visitor(const struct tl_page *page);
/* As tl_debtor_debts gave them before the handler ran. */
const struct tl_json *tl_portal_debts(const struct tl_page *page);
/* Loads them once, for a route with TL_PAGE_NO_BOOK.  TL_ERR_NOT_FOUND: "debt" names none. */
TL_MUST_USE enum tl_status tl_portal_read_debts(struct tl_page *page, struct tl_why *why);
/* The one that the value "debt" of the path, form or query names; or NULL.  If there is one,
 * page->data has it as "debt", in the words of templates/parts/debt.json. */
const struct tl_json *tl_portal_debt(struct tl_page *page);
/* The answer leaves only after a second, to slow guessing. */
void tl_portal_slow(struct tl_page *page);

/* These three take one of tl_portal_debts.  The amounts are after the debtor's credit.  Nothing is
 * past due under an agreement, or while nobody may ask for the debt. */
int64_t tl_portal_to_pay(const struct tl_json *debt);
int64_t tl_portal_past_due(const struct tl_json *debt);
bool tl_portal_pays_automatically(const struct tl_json *debt);

/* ---- words, in the debtor's language.  Each gives the caller a value for a template ---- */

bool tl_portal_is_spanish(const struct tl_page *page);
#define TL_IN(PAGE, ENGLISH, SPANISH) (tl_portal_is_spanish(PAGE) ? (SPANISH) : (ENGLISH))

/* March 9, 2027, of a row's 2027-03-09; NULL gives NULL. */
struct tl_json *tl_portal_date(const struct tl_page *page, const struct tl_json *date);
/* The same of a day from 1970-01-01. */
struct tl_json *tl_portal_day(const struct tl_page *page, int32_t day);
/* A debt of tl_debtor_debts as templates/parts/debt.json has it. */
struct tl_json *tl_portal_debt_words(const struct tl_page *page, const struct tl_json *debt);
/* If the debtor has credit and also owes, it sets what templates/account/parts/unused.html needs.
 */
void tl_portal_credit_show(struct tl_page *page);

/* The debt's payment that failed, as templates/cards/parts/failed.json has it; or NULL.  Only its
 * payer sees it. */
struct tl_json *tl_portal_failure_words(struct tl_page *page, const struct tl_json *debt);
/* Makes the browser keep the page's language, which otherwise ends with the session. */
void tl_portal_keep_language(struct tl_page *page);

/* ---- deeds ---- */

/* tl_portal_done notes the deed, and redirects to its confirmation.  It fills in the debtor and
 * the message, and also the reference and the case if they are not set. */
void tl_portal_done(struct tl_page *page, struct tl_deed deed);

/* How /receipts lists and shows a kind of deed. */
struct tl_deed_kind {
    const char *kind; /* NULL ends a list */
    const char *title[TL_PORTAL_LANGUAGES];
    /* `deed` is of tl_debtor_deeds; its facts are missing after an erasure.  page->data has "debt"
     * and "receipt", for {{> parts/receipt}}.  Optional: by default the page has only those. */
    void (*show)(struct tl_page *page, const struct tl_json *deed);
};

#endif

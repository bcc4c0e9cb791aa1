/* private.h -- what only the files of apps/portal/pages/rights share. */
#ifndef TL_PORTAL_PAGES_RIGHTS_PRIVATE_H
#define TL_PORTAL_PAGES_RIGHTS_PRIVATE_H

#include "site/portal_page.h"

#include "tl/requests.h"

/* ---- rights_forms.c ----
 * The forms by which a debtor tells or asks something (tl/requests.h).
 *
 * What was typed is an object of texts by field.  The same object goes from the form to the review,
 * and into the deed for the confirmation. */

#define TL_RIGHTS_FIELD    24u
#define TL_TYPED_WORDS_MAX 12000u /* bytes: what a browser lets through, in any alphabet */

struct tl_rights_form {
    const char *word;       /* of its templates and its deeds */
    const char *path;       /* its end, if the form is about one debt */
    const char *heading[2]; /* English and Spanish */
    const char *fields;     /* with blanks between them; * before one that is required */
    enum tl_request_kind kind;
    bool about_debt;
    bool takes_files;
};
/* The fields of the weekdays, from Monday. */
extern const char *const tl_rights_days[7];
/* NULL: there is none. */
const struct tl_rights_form *tl_rights_form_at(const char *path, bool about_debt);
const struct tl_rights_form *tl_rights_form_named(const char *word);

/* The caller's object of what the page's request has for the form's fields. */
struct tl_json *tl_rights_typed(struct tl_page *page, const struct tl_rights_form *form);

struct tl_rights_reading {
    struct tl_debtor_request request; /* borrows from `typed` and `words` */
    char words[TL_REQUEST_WORDS_MAX];
    char missing[TL_RIGHTS_FIELD];
};
/* tl_rights_read fills in the fields of the form's kind.  It returns the field at fault, or NULL.
 */
const char *tl_rights_read(const struct tl_rights_form *form, const struct tl_json *typed,
                           const struct tl_request_standing *now, struct tl_rights_reading *out);

/* ---- rights_words.c ---- */

/* Puts the sentence about a wrong field on the page. */
void tl_rights_error(struct tl_page *page, const char *field);
/* The caller's array of the sentences that a debtor agrees to; NULL for a kind without any. */
struct tl_json *tl_rights_wording(struct tl_page *page, enum tl_request_kind kind);

/* rights_view.c: puts a request into page->data, as templates/rights/parts/data.json has it. */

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
                           const struct tl_debtor_request *request);
void tl_rights_view_facts(struct tl_page *page, const struct tl_json *facts);

/* The caller's object of the present hours and days, as if they had been typed. */
struct tl_json *tl_rights_present_hours(const struct tl_request_standing *now);

#endif

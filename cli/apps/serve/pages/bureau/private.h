/* private.h -- what the pages of credit bureaus and their furnishers share (ADR 180).
 *
 * A bureau's pages are under /bureau.  A furnisher sees its side of a tradeline or a dispute under
 * /compliance/bureaus, through the same handlers.  A function that returns false or NULL has put
 * the cause on the page. */
#ifndef TL_PAGES_BUREAU_PRIVATE_H
#define TL_PAGES_BUREAU_PRIVATE_H

#include "pages/areas.h"
#include "pages/staff/rows.h"
#include "web/fields.h"
#include "web/operations.h"
#include "web/words.h"

#include "base/among.h"

/* ---- side.c ---- */

struct tl_credit_side {
    struct tl_page *page;
    bool bureau;      /* otherwise the furnisher's side */
    const char *base; /* the path under which that side's pages are */
};
/* Takes the side from the path, and gives the template `base` and `as_bureau`.  It refuses a
 * bureau's page to a member without that role. */
bool tl_credit_side_open(struct tl_credit_side *side, struct tl_page *page);
/* Whether a dispute has the member on this side. */
bool tl_credit_side_has(const struct tl_credit_side *side, const struct tl_json *row);
/* The caller gets a copy of a row, with `from` and `to` for the names of its furnisher and bureau,
 * `link` to its tradeline, and its `month`, `status`, `balance` and `state` in words. */
struct tl_json *tl_credit_row(const struct tl_credit_side *side, const struct tl_json *row);
/* Adds the words for each of these days of the row to `to`; `keys` has blanks between them. */
void tl_credit_days(struct tl_json *to, const struct tl_json *row, const char *keys);
/* Leads to BASE/FOLDER/NAME, where the name is a value of the request. */
void tl_credit_go(const struct tl_credit_side *side, const char *folder, const char *name);
/* Runs an operation without arguments as the count of a tl_figures_kind. */
enum tl_status tl_credit_count(struct tl_workspace *ws, const struct tl_operation *operation,
                               struct tl_json **out, struct tl_why *why);
/* Lends the result of tl_op_tradeline, and logs the read.  Unless it is `needed`, a failure leaves
 * the page as it is. */
const struct tl_json *tl_credit_tradeline(struct tl_page *page, const char *name, bool needed);

/* ---- codes.c, record.c ---- */

/* What a code of that Metro 2 field means, without the code.  NULL: it is not known. */
struct tl_json *tl_credit_code_words(const char *field, const char *code);
/* The caller gets a field's value for people.  NULL: nothing is reported in it. */
struct tl_json *tl_credit_value_words(const char *field, const char *value);
/* The same for a value as a furnisher typed it into a correction; never NULL. */
struct tl_json *tl_credit_typed_words(const char *field, const char *value);
bool tl_credit_field_is_day(const char *field);
/* The caller gets the field's name for people.  NULL: it says nothing about an account. */
struct tl_json *tl_credit_field_label(const char *field);
/* The field's name in the standard, without a segment before it. */
const char *tl_credit_bare_field(const char *field);
/* Gives the template `groups` of fields and the `months` of the payment history, from a result of
 * tl_op_tradeline. */
void tl_credit_record_set(struct tl_page *page, const struct tl_json *tradeline);

/* ---- disputes.c ---- */

/* tl_credit_disputes gives the caller the side's disputes in that state, in words: no more than
 * `most`, from `first` on.  It sets `total`.  `filter` is optional, and names a parameter. */
struct tl_credit_disputes {
    const char *state;
    const char *filter;
    const char *value;
    size_t first;
    size_t most;
    int64_t total;
};
struct tl_json *tl_credit_disputes(const struct tl_credit_side *side,
                                   struct tl_credit_disputes *list);
/* The caller gets one dispute's row in words. */
struct tl_json *tl_credit_dispute_row(const struct tl_credit_side *side, const struct tl_json *row);
/* The reasons and their words in turn, as the choices of a form. */
extern const char *const tl_credit_reasons[];

/* ---- files.c ---- */

/* The caller gets a row of tl_op_bureau_files in words, for bureau/parts/files. */
struct tl_json *tl_credit_file_row(const struct tl_credit_side *side, const struct tl_json *file);
/* Lends the rows of tl_op_bureau_files.  NULL: they are still being counted, or that failed. */
const struct tl_json *tl_credit_files(struct tl_page *page);
/* The caller gets them all in words, or only that furnisher's. */
struct tl_json *tl_credit_file_rows(const struct tl_credit_side *side, const char *furnisher);
/* Whether a form that accepts or rejects has what it needs. */
bool tl_credit_code_is_given(struct tl_page *page, bool rejects);

/* ---- handlers ---- */

void tl_credit_search_page(struct tl_page *page);
void tl_credit_tradeline_page(struct tl_page *page);
void tl_credit_tradeline_post(struct tl_page *page);
void tl_credit_proof_file(struct tl_page *page);
void tl_credit_disputes_page(struct tl_page *page);
void tl_credit_dispute_form(struct tl_page *page);
void tl_credit_dispute_page(struct tl_page *page);
void tl_credit_dispute_document(struct tl_page *page);
void tl_credit_dispute_add(struct tl_page *page);
void tl_credit_dispute_told(struct tl_page *page);
void tl_credit_dispute_answer(struct tl_page *page);
void tl_credit_files_page(struct tl_page *page);
void tl_credit_file_page(struct tl_page *page);
void tl_credit_file_answer(struct tl_page *page);
void tl_credit_file_receive(struct tl_page *page);
void tl_credit_file_download(struct tl_page *page);
void tl_credit_furnishers_page(struct tl_page *page);
void tl_credit_furnisher_page(struct tl_page *page);
void tl_credit_rejections_page(struct tl_page *page);
void tl_credit_deleted_page(struct tl_page *page);
void tl_credit_certify(struct tl_page *page);

#endif

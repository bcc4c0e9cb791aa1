/* guest.h -- the guests' site under /guest/ (ADR 125).
 *
 * It has a cookie and routes of its own, so a guest's session opens nothing else.  Its handlers get
 * a workspace that acts for the guest, and read the host's books only through web/operations.h
 * and tl_form_run, which run nothing but a guest's operations. */
#ifndef TL_SERVE_GUEST_H
#define TL_SERVE_GUEST_H

#include "web/fields.h"
#include "web/operations.h"
#include "web/site.h"

extern const struct tl_web_pages tl_guest_pages;

/* ---- gate.c ---- */

extern const struct tl_web_gate tl_guest_gate;
bool tl_guest_is_client(const struct tl_page *page);
/* The link that is being opened is an invitation. */
bool tl_guest_is_invited(const struct tl_page *page);
/* Makes the browser offer the guest's code at the next sign-in. */
void tl_guest_remember(struct tl_page *page);

/* ---- results.c ---- */

/* Runs an operation with the request's values of `names`, which has blanks between them, and lends
 * the result.  NULL: it has answered. */
const struct tl_json *tl_guest_look_up(struct tl_page *page, const struct tl_operation *operation,
                                       const char *names);
void tl_guest_download(struct tl_page *page, const struct tl_operation *operation,
                       const char *names, const char *file_name);

/* The caller's trees for guest/parts/table.html and facts.html, of one section of a result.  `keys`
 * are the columns to show, in that order, with blanks between them; one without values is left out.
 * A table's first column is each row's link, if the row names an account or a month.  A table
 * without rows is NULL. */
struct tl_json *tl_guest_table(struct tl_page *page, const struct tl_shape *shape,
                               const char *section, const struct tl_json *result, const char *keys);
struct tl_json *tl_guest_facts(const struct tl_section *section, const struct tl_json *record,
                               const char *keys);

/* ---- forms.c, form_list.c ---- */

struct tl_guest_form {
    const char *path; /* NULL ends a list */
    const char *title;
    const char *about; /* optional */
    const char *button;
    const char *done;
    const struct tl_operation *operation;
    const struct tl_form_field *fields;
    unsigned can; /* TL_CAN_ bits */
    enum { TL_GUEST_ALWAYS, TL_GUEST_IF_HELD, TL_GUEST_IF_BACK } when;
    const char *without; /* further parameters that get no field; optional */
};
/* Of an account, at /accounts/{case}/PATH. */
extern const struct tl_guest_form tl_guest_account_forms[];
extern const struct tl_guest_form tl_guest_license_form, tl_guest_remittance_form,
    tl_guest_invoice_form, tl_guest_place_form, tl_guest_facts_form, tl_guest_payments_form;
bool tl_guest_may_use(const struct tl_page *page, const struct tl_guest_form *form);
/* Shows the form, or saves it and goes to `back`. */
void tl_guest_use_form(struct tl_page *page, const struct tl_guest_form *form, const char *crumb,
                       const char *back);
/* Runs the form's operation with the path's values and what was typed, and lends the result.  NULL:
 * it failed, and the page has the error. */
const struct tl_json *tl_guest_save(struct tl_page *page, const struct tl_guest_form *form,
                                    const struct tl_form_field *fields, struct tl_why *why);
const struct tl_form_field *tl_guest_fields(struct tl_form_fields *room,
                                            const struct tl_guest_form *form);

extern const struct tl_page_route tl_guest_door_routes[], tl_guest_account_routes[],
    tl_guest_money_routes[];

#endif

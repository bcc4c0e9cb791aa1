/* case.h -- what the pages of cases and customers share. */
#ifndef TL_SERVE_CASE_H
#define TL_SERVE_CASE_H

#include "pages/areas.h"
#include "web/fields.h"
#include "web/words.h"

#include "tl/case_timeline.h"

/* The case that the path names. */
struct tl_open_case {
    struct tl_page *page;
    const char *id;
    const char *from; /* "next" or "customer": where the person came from; or NULL */
    char path[48];
    const struct tl_json *standing; /* tl_standing_shape */
};

/* ---- open.c ---- */

enum tl_case_depth { TL_CASE_ANONYMOUS, TL_CASE_BRIEF, TL_CASE_WHOLE };
/* False: it has answered.  Otherwise the template has "head". */
bool tl_case_open(struct tl_open_case *c, struct tl_page *page, enum tl_case_depth depth);
/* The same for the whole case, but `missing` answers if the member does not have it. */
bool tl_case_open_or(struct tl_open_case *c, struct tl_page *page,
                     void (*missing)(struct tl_page *page));
/* For a page about the case's customer.  It also fails if that number stands for several people. */
bool tl_case_open_customer(struct tl_open_case *c, struct tl_page *page, enum tl_case_depth depth);
/* The same for another case than the path's. */
bool tl_case_open_customer_of(struct tl_open_case *c, struct tl_page *page, const char *id,
                              enum tl_case_depth depth);
bool tl_case_is_id(const char *text);
/* For the vault's log; NULL if the person may not see personal data. */
const char *tl_case_purpose(const struct tl_page *page, const char *purpose);
/* The account number, or else the beginning of the id. */
struct tl_json *tl_case_number(const struct tl_json *row);
/* The caller gets what an operation calls the case's customer. */
struct tl_json *tl_case_customer_target(const struct tl_open_case *c);
struct tl_json *tl_stage_tag(const char *stage);

/* ---- history.c ---- */

/* Gives the template "history".  False: it has answered. */
bool tl_case_history(const struct tl_open_case *c, const char *path, bool customer);
struct tl_json *tl_case_event(struct tl_page *page, const struct tl_json *event);

/* ---- forms.c, form_list.c, offers.c ---- */

enum tl_form_group {
    TL_FORMS_COLLECT,
    TL_FORMS_MONEY,
    TL_FORMS_PROTECT,
    TL_FORMS_CASE,
    TL_FORMS_SUIT
};

struct tl_case_form {
    const char *path; /* NULL ends the list */
    const char *title;
    const char *about;
    const char *shared; /* more about it, unless the member is alone on its ledger */
    const char *button;
    const char *done; /* NULL: `run` says it */
    const struct tl_form_field *fields;
    const struct tl_operation *operation;
    const char *without; /* parameters that get no field; the case gives its own and its currency */
    const char *step;    /* a fixed argument of that name; optional */
    const char *next;    /* the page that follows, if not the case's */
    /* Instead of an operation. */
    enum tl_status (*run)(const struct tl_open_case *c, struct tl_why *why);
    enum tl_form_group group;
    unsigned can; /* TL_CAN_ bits */
    bool whole;   /* it is for all of a customer's cases, unless the person chooses one */
    bool chooses; /* on a customer's page, it offers the entries of all of the customer's cases */
};
extern const struct tl_case_form tl_case_forms[];
extern const struct tl_case_form tl_suit_forms[];
/* Goes through both lists: NULL gives the first form, and the last gives NULL. */
const struct tl_case_form *tl_case_form_after(const struct tl_case_form *form);

/* Why the form does not fit the case, or its whole customer; or NULL. */
const char *tl_case_form_obstacle(const struct tl_case_form *form, const struct tl_json *standing,
                                  bool whole);
bool tl_case_form_takes_scope(const struct tl_case_form *form);
/* Whether the form does something else for the customer than for this case.  An act whose unit is
 * the customer always does, because it also covers later cases. */
bool tl_case_form_tells_apart(const struct tl_case_form *form, const struct tl_json *standing);
/* Gives the template the forms that the person can use now: the few that fit best as "actions",
 * the others in "groups", and all links in "to". */
void tl_case_offer_forms(const struct tl_open_case *c, const char *scope);
/* Shows the form with that path, or saves it. */
void tl_case_form(struct tl_page *page, const char *path);

/* ---- suit_forms.c ---- */

/* Gives the template "suit_facts" and "suit_standing", unless the case cannot be read. */
void tl_case_add_suit(struct tl_page *page, const char *case_id);

/* ---- person.c ---- */

enum tl_status tl_case_save_person(const struct tl_open_case *c, struct tl_why *why);
enum tl_status tl_case_save_document(const struct tl_open_case *c, struct tl_why *why);

/* ---- customer_record.c, customer_forms.c ---- */

#define TL_CAN_CHANGE_CUSTOMERS (TL_CAN_PERSONAL | TL_CAN_COLLECT)
/* Sends the record of the path's customer or case, with the details if the person may see them. */
enum tl_status tl_customer_record_open(struct tl_page *page, struct tl_sink *sink,
                                       struct tl_why *why);
/* The caller gets its name, or else its number. */
struct tl_json *tl_customer_title(const struct tl_json *record);
/* Gives the template "record", "jobs" and "remove". */
void tl_customer_record_add(struct tl_page *page, const struct tl_json *record);
void tl_customer_add_page(struct tl_page *page);
void tl_customer_credit_page(struct tl_page *page);
void tl_customer_details_page(struct tl_page *page);
void tl_customer_contact_page(struct tl_page *page);
void tl_customer_remove_page(struct tl_page *page);

/* ---- on_call.c ---- */

/* Gives the template what these forms show besides their fields: a script, or documents. */
void tl_case_add_call_aids(const struct tl_open_case *c, const struct tl_case_form *form);
/* Adds the arguments of a pay link or a letter that have no field. */
void tl_case_add_message_args(struct tl_page *page, struct tl_json *args);
/* If the result is such a message and it has to wait, says why and returns true. */
bool tl_case_tell_wait(struct tl_page *page, const struct tl_case_form *form,
                       const struct tl_json *result);

/* ---- portal_code.c ---- */

enum tl_status tl_case_give_code(const struct tl_open_case *c, struct tl_why *why);

/* ---- closed.c ---- */

/* Gives the template "closed_files", if any are found.  False: it has answered. */
bool tl_closed_files_add(struct tl_page *page, const char *text, size_t skip);
void tl_closed_file_page(struct tl_page *page);

/* ---- the other handlers ---- */

void tl_case_page(struct tl_page *page);
void tl_customer_page(struct tl_page *page);
void tl_cases_page(struct tl_page *page);
void tl_cases_file(struct tl_page *page);
void tl_search_page(struct tl_page *page);

#endif

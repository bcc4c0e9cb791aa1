/* fields.h -- a form from a list of fields, for templates/parts/fields.html.
 *
 * A field with the name of an operation's parameter (tl/operations.h) gives that argument. */
#ifndef TL_SERVE_FIELDS_H
#define TL_SERVE_FIELDS_H

#include "page.h"

#include "tl/operations.h"

enum tl_input_look {
    TL_INPUT_TEXT,
    TL_INPUT_SHORT,
    TL_INPUT_AMOUNT,
    TL_INPUT_DAY,
    TL_INPUT_TIME,
    TL_INPUT_LINES,
    TL_INPUT_FILE,
    TL_INPUT_TICK,
    TL_INPUT_RADIO,
    TL_INPUT_SELECT
};

struct tl_form_field {
    const char *name; /* NULL ends a list */
    const char *label;
    const char *note;
    const char *param; /* the parameter, if it has another name */
    /* Values and their labels in turn, up to a NULL.  A choice without them takes those of
     * `offered`, and is left out if there are none. */
    const char *const *choices;
    const char *preset;
    /* The field appears only once an error has named one of these, which have blanks around them.
     */
    const char *asked_by;
    enum tl_input_look look;
    bool required;
    bool rare; /* it stands under "More options" */
};
#define TL_CHOICES(...) .choices = ((const char *const[]){__VA_ARGS__, NULL})

struct tl_form {
    const struct tl_form_field *fields;
    const struct tl_json *offered; /* by field, an array of {value, label}; optional */
    const struct tl_json *presets; /* by field, a text; optional */
    const char *invalid;           /* the field that an error names, or NULL */
};
/* tl_form_tree gives the caller the template's tree, with what was typed. */
struct tl_json *tl_form_tree(struct tl_page *page, const struct tl_form *form);

/* tl_form_check: TL_ERR_USAGE, a required field is empty. */
TL_MUST_USE enum tl_status tl_form_check(struct tl_page *page, const struct tl_form_field *fields,
                                         struct tl_why *why);
/* tl_form_read adds the operation's arguments to `args`, and checks all of them.  Amounts are in
 * `currency`.  A failure names the field. */
TL_MUST_USE enum tl_status tl_form_read(struct tl_page *page, const struct tl_form_field *fields,
                                        const struct tl_operation *operation, uint16_t currency,
                                        struct tl_json *args, struct tl_why *why);

#endif

/* fields.h -- a form from a list of fields, for templates/parts/fields.html.
 *
 * The form of an operation (tl/operations.h) has a field for each parameter, which gives the field
 * its kind and its checks.  The page adds the wording and the order.  Wording that does not fit its
 * operation is a bug, and stops the program. */
#ifndef TL_SERVE_FIELDS_H
#define TL_SERVE_FIELDS_H

#include "page.h"

#include "tl/operations.h"

enum tl_input_look {
    TL_INPUT_AUTO,     /* as the parameter's kind suggests */
    TL_INPUT_HIDDEN,   /* an id that the link to the form gives, and that nobody reads or types */
    TL_INPUT_CUSTOMER, /* a name or number, with a picker (picker.h) */
    TL_INPUT_PARTY,    /* the same for a client, an agency or a law firm */
    TL_INPUT_TEXT,
    TL_INPUT_SHORT,
    TL_INPUT_AMOUNT,
    TL_INPUT_DAY,
    TL_INPUT_TIME,
    TL_INPUT_LINES,
    TL_INPUT_FILE,
    TL_INPUT_TICK,
    TL_INPUT_RADIO,
    TL_INPUT_SELECT,
    TL_INPUT_OFFERED /* radio buttons for what is `offered`; left out if that is nothing */
};

struct tl_form_field {
    const char *name; /* NULL ends a list */
    const char *label;
    const char *note;
    const char *param; /* the parameter, if it has another name */
    /* Values and their labels in turn, up to a NULL.  Default: all of the parameter's words. */
    const char *const *choices;
    const char *preset;
    /* The field appears only once an error has named one of these, which have blanks around them.
     */
    const char *asked_by;
    enum tl_input_look look;
    bool required;                    /* even if the parameter is not */
    bool rare;                        /* it stands under "More options" */
    bool consumer_law;                /* see tl_page_shows_consumer_law */
    const struct tl_param *parameter; /* tl_form_fields sets it */
};
#define TL_CHOICES(...) .choices = ((const char *const[]){__VA_ARGS__, NULL})

/* Where tl_form_run leaves the payments that a refusal offers, in the page's data. */
#define TL_FORM_CANDIDATES "same_as_candidates"
/* The answers to that refusal.  The first has those payments as its choices. */
#define TL_FORM_SAME_AS                                                                            \
    {"same_as", "It is this recorded payment", .look = TL_INPUT_RADIO, .asked_by = " same_as "},   \
    {                                                                                              \
        "again", "It is another payment", .asked_by = " same_as again "                            \
    }

#define TL_FORM_FIELDS_MAX 32u
struct tl_form_fields {
    size_t count;
    struct tl_form_field at[TL_FORM_FIELDS_MAX + 1u];
    char label[TL_FORM_FIELDS_MAX][40];
    char note[TL_FORM_FIELDS_MAX][160];
};
/* tl_form_fields completes `wording` from the operation, and returns the list, which is in `room`.
 * A parameter without wording goes under "More options" unless it is required or one of `without`.
 * The page's own reference stands for "ref", and a box to confirm doubts for "again". */
const struct tl_form_field *tl_form_fields(struct tl_form_fields *room,
                                           const struct tl_operation *operation,
                                           const struct tl_form_field *wording,
                                           const char *without);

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
/* tl_form_run adds what was typed to `args`, checks it and runs the operation.  Fields come from
 * tl_form_fields.  It returns TL_OK also if only a part was recorded; a failure names the field. */
TL_MUST_USE enum tl_status tl_form_run(struct tl_page *page, const struct tl_form_field *fields,
                                       const struct tl_operation *operation, struct tl_json *args,
                                       struct tl_sink *sink, struct tl_why *why);

#endif

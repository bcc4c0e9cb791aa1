/* forms.h -- forms of operations that belong to no case.  Each is at /forms/PATH.  The list is
 * static. */
#ifndef TL_SERVE_FORMS_H
#define TL_SERVE_FORMS_H

#include "web/fields.h"

struct tl_plain_form {
    const char *path; /* NULL ends the list */
    const char *title;
    const char *about;
    const char *button;
    const char *done;
    const char *back; /* where "Cancel" leads, and a result that names no case */
    const struct tl_operation *operation;
    const struct tl_form_field *fields; /* the wording */
    const char *without;                /* parameters that get no field */
    unsigned can;                       /* TL_CAN_ bits */
};
extern const struct tl_plain_form tl_plain_forms[];

#endif

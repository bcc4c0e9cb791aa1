/* edit.h -- changes one value in the text of a YAML file of settings, and keeps all else as a
 * person wrote it: comments, order and other keys.  No state. */
#ifndef TL_FIELDS_EDIT_H
#define TL_FIELDS_EDIT_H

#include "tl/why.h"

#include <stdio.h>

struct tl_fields_edit {
    const char *section; /* such as run.backup; NULL: the key is at the top */
    const char *key;
    const char *value; /* NULL removes the key, and then a section that is empty */
    bool bare;         /* it is YAML already, such as true or [a, b] */
};

/* tl_fields_edit replaces *text (tl_mem_free), whose lines end with \n.  A new key takes the place
 * of a comment like "#  key: example".  It reads the result back, and changes nothing unless only
 * that value differs.  TL_ERR_ENCODING: the text is not YAML, or its form cannot be kept. */
TL_MUST_USE enum tl_status tl_fields_edit(char **text, const struct tl_fields_edit *edit,
                                          struct tl_why *why);
/* In double quotes, with every character escaped that YAML would fold or refuse. */
void tl_fields_quote(FILE *to, const char *text);

#endif

/* personal_lint.h -- what must not go onto the ledger, found before it does.
 *
 * A ledger forgets nothing, so a mapping is held to three questions:
 *
 *   tl_lint_column   does a column of this name hold a person's data?
 *   tl_lint_value    does this text look like it, whatever its column is called?
 *   tl_lint_free     can this field of an entry hold whatever somebody types?
 *
 * The first refuses a mapping when it is read; the second refuses a row; what the
 * third says goes to the vault instead.  A mapping may say that a column is not
 * personal although it sounds so (`not_personal`), and so that what looks like a name
 * there is a product or a place; an e-mail address or a number it cannot talk away.  Wrong alarms
 * cost a line in the mapping, a miss costs a person: in doubt these say yes.
 *
 * Who types a single entry is asked the same questions (tl_lint_typed).  Pure. */
#ifndef TL_PERSONAL_LINT_H
#define TL_PERSONAL_LINT_H

#include "tl/record.h"

/* Each says what it looks like ("an e-mail address"), static text; NULL: nothing. */
const char *tl_lint_column(struct tl_bytes name);
const char *tl_lint_value(struct tl_bytes value);
/* The part of tl_lint_value that nobody can overrule: an email address or a Social Security number.
 */
const char *tl_lint_certain(struct tl_bytes value);
bool tl_lint_free(const struct tl_field *field);
/* tl_lint_typed says why a text somebody typed must not go into this field (NULL: a
 * reference).  `declared`: he says that it names nobody, which is believed of words but
 * not of what can only be an address or a number of a person. */
const char *tl_lint_typed(const struct tl_field *field, struct tl_bytes value, bool declared);

#endif

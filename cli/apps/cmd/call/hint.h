/* hint.h -- what to type next, for the field that a library message names (struct tl_why). */
#ifndef TL_CALL_HINT_H
#define TL_CALL_HINT_H

struct tl_hint {
    const char *field;
    const char *text;
};

/* tl_hint_for looks in a command's own hints, which end with a NULL field and may be NULL, then in
 * those that all commands share.  NULL: there is none. */
const char *tl_hint_for(const struct tl_hint *own, const char *field);

#endif

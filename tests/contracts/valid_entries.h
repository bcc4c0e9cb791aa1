/* valid_entries.h -- a valid entry of every type that is about a case, and what must precede it.
 *
 * An entry is spelled "TYPE field=value ...".  A date counts days from VALID_DAY, and a case counts
 * from the first of the story.  `ref` and `case` set the head.  Steps have semicolons between them,
 * and begin with their author: O the owner, X the member under test, A that member too if it can
 * act on the debt by then (else the owner), S agency-b, B the bureau, Y the buyer. */
#ifndef TL_TEST_VALID_ENTRIES_H
#define TL_TEST_VALID_ENTRIES_H

#include "rig.h"

enum { VALID_DAY = 10000, VALID_CASES = 4 };

struct valid_entry {
    const char *entry;
    const char *before; /* steps; or NULL */
};

struct spelled {
    struct tl_entry head;
    union tl_body body;
    char text[160];
    uint8_t bytes[TL_HASH_BYTES];
    uint8_t list[64];
};

/* Fails the test if the type has none. */
const struct valid_entry *valid_entry(const struct tl_type_info *type);
/* `text` ends at a semicolon.  *out borrows from itself. */
void valid_spell(struct spelled *out, const char *text, uint32_t first_case);

#endif

/* query.h -- the parameters of an address or a form (application/x-www-form-urlencoded).
 *
 * Texts that it gives are the caller's, and may hold secrets.  No state. */
#ifndef TL_OAUTH_QUERY_H
#define TL_OAUTH_QUERY_H

#include <stddef.h>

struct tl_query_pair {
    const char *name;
    const char *value; /* NULL: the pair is left out */
};

/* `start`, followed by the pairs. */
char *tl_query_write(const char *start, const struct tl_query_pair *pairs, size_t count);
/* The decoded value in the address's query.  NULL: it is absent, empty, there twice, or not
 * printable ASCII. */
char *tl_query_value(const char *address, const char *name);

#endif

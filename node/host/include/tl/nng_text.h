/* tl/nng_text.h -- nng's errors in words.
 *
 * nng resolves every host itself, numeric ones too, and adds the resolver's negative code to
 * NNG_ESYSERR.  nng_strerror knows that sum only as "Unknown error #268435447". */
#ifndef TL_NNG_TEXT_H
#define TL_NNG_TEXT_H

#include <nng/nng.h>

/* Whether the error says that this machine cannot use the address, or any of its kind. */
static inline bool tl_nng_lacks_address(int error)
{
    return error == NNG_EADDRINVAL || error == NNG_ENOTSUP ||
           (error < NNG_ESYSERR && error > NNG_ESYSERR - 1000);
}

static inline const char *tl_nng_text(int error)
{
    if (error != NNG_ENOTSUP && tl_nng_lacks_address(error))
        return "its host is unknown, or this machine cannot use that address";
    return (error & NNG_ETRANERR) != 0 ? "the connection broke" : nng_strerror(error);
}

#endif

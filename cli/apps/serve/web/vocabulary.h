/* vocabulary.h -- the words that a business alone on its ledger reads in place of ours (ADR 108).
 * Any thread may call. */
#ifndef TL_SERVE_VOCABULARY_H
#define TL_SERVE_VOCABULARY_H

#include "wording/draft.h"

#include "tl/bytes.h"

enum tl_wording {
    TL_WORDING_OURS, /* every word is */
    /* A sentence that may hold users' text.  What is quoted stays, and so does what looks like a
     * name, an address or a file. */
    TL_WORDING_MIXED
};
/* Adds HTML text without tags to `to`. */
void tl_vocabulary_put(struct tl_draft *to, struct tl_bytes text, enum tl_wording wording);

#endif

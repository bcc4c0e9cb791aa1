/* boilerplate.h -- tells signatures, footers and banners from what a person typed.  Stateless. */
#ifndef TL_INTENTS_BOILERPLATE_H
#define TL_INTENTS_BOILERPLATE_H

#include "tl/bytes.h"

enum tl_role {
    TL_ROLE_TYPED,
    TL_ROLE_NOTICE,
    TL_ROLE_BY_PHONE, /* a phone's automatic answer */
    TL_ROLE_SIGNATURE,
    TL_ROLE_DOUBTFUL /* it stands among those, and is not recognizably one of them */
};

struct tl_sentence_taker {
    /* The sentences come in order, each with the blanks after it, and together make the text. */
    void (*take)(void *host, struct tl_bytes sentence, enum tl_role role);
    void *host;
};

/* In `quoted` text, a signature begins only at "--": a few words there may be an answer. */
void tl_boilerplate_sort(struct tl_bytes text, bool quoted, const struct tl_sentence_taker *taker);

#endif

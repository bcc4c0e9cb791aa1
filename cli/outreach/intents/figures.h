/* figures.h -- words that are not in any vocabulary: numbers, dates and addresses.  Pure. */
#ifndef TL_INTENTS_FIGURES_H
#define TL_INTENTS_FIGURES_H

#include "tl/bytes.h"

struct tl_reply_figure {
    size_t len;       /* in the text; 0: there is none */
    const char *kind; /* its name in the tables, such as "<number>" */
    const char *also; /* a second one, or NULL */
    int64_t hundredths;
};

/* Each reads what stands at the start of `text`, which is not empty. */
struct tl_reply_figure tl_figure_number(struct tl_bytes text);
struct tl_reply_figure tl_figure_address(struct tl_bytes text);

#endif

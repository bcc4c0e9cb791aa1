/* quotes.h -- separates what a person typed from what the mail program added.  Stateless. */
#ifndef TL_SEND_MAIL_QUOTES_H
#define TL_SEND_MAIL_QUOTES_H

#include "text.h"

/* Only lines that begin with '>' and their heading are in none of these.  No text is NULL. */
struct tl_reply_parts {
    struct tl_mail_text typed;
    struct tl_mail_text signature;
    struct tl_mail_text
        unmarked; /* a quoted message without '>', in which the person may have typed */
};

void tl_reply_split(struct tl_reply_parts *out, struct tl_bytes body);
void tl_reply_parts_fini(struct tl_reply_parts *parts);

#endif

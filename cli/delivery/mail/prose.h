/* prose.h -- the prose of a bounce: who wrote it, what it says, and the copy in it.  Pure. */
#ifndef TL_SEND_MAIL_PROSE_H
#define TL_SEND_MAIL_PROSE_H

#include "cause.h"
#include "mime.h"

enum tl_prose_kind {
    TL_PROSE_NONE, /* a person wrote it, or should read it */
    TL_PROSE_FAILURE,
    TL_PROSE_OTHER /* of a delay or a delivery */
};

/* Free `text` with tl_mem_free. */
struct tl_prose {
    enum tl_prose_kind kind;
    struct tl_mail_text text; /* what the server wrote, without the copy of the message */
    struct tl_mail_failure failure;
};
void tl_prose_read(struct tl_prose *out, const struct tl_mime *mime);

/* tl_prose_is_system: the address is that of a mail system or its postmaster. */
bool tl_prose_is_system(const char *address);
/* tl_prose_is_by_server: a mail system, and no person, wrote the email. */
bool tl_prose_is_by_server(const struct tl_mime *mime);
/* tl_prose_returned gives a header of the message that came back, enclosed or in the text. */
struct tl_bytes tl_prose_returned(const struct tl_mime *mime, const char *name);
/* tl_prose_subject gives the subject without tags such as [EXTERNAL]. */
struct tl_bytes tl_prose_subject(const struct tl_mime *mime);

#endif

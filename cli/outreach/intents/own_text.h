/* own_text.h -- separates what a person typed from all else in a reply.  Stateless.
 *
 * It takes raw text and stored replies alike.  Texts are UTF-8. */
#ifndef TL_INTENTS_OWN_TEXT_H
#define TL_INTENTS_OWN_TEXT_H

#include "tl/bytes.h"

/* No text is NULL.  Only our own words, and the headings above nothing else, are in none. */
struct tl_reply_parts {
    char *typed; /* the only words that may cause an act */
    char *aside; /* signatures, footers and banners, with the next two among them */
    char *signature;
    char *doubtful;    /* what is not recognizably boilerplate */
    char *quoted;      /* what is left of quoted and forwarded messages */
    size_t echoed;     /* how many of our words it repeats */
    bool by_phone;     /* it is nothing but a phone's automatic answer */
    bool all_aside;    /* nothing else is left either, which may be a mistake of ours */
    bool is_stop;      /* `typed` is nothing but a request to stop */
    bool needs_person; /* words that may be the writer's are not in `typed` */
};

/* `ours` has the words that we sent to the writer; NULL if they are unknown or erased. */
void tl_reply_split(struct tl_reply_parts *out, struct tl_bytes text, const char *ours);
void tl_reply_parts_fini(struct tl_reply_parts *parts);
/* tl_reply_join gives the caller the text to store and show, with a heading above each part that
 * was set aside.  `notes` about attachments follow the typed words, and may be NULL. */
char *tl_reply_join(const struct tl_reply_parts *parts, const char *notes);

/* How many of our words a text repeats. */
size_t tl_reply_echoes(struct tl_bytes text, const char *ours);

/* tl_own_text_new gives the caller the typed words of a stored reply's text, which may be NULL. */
char *tl_own_text_new(const char *text);

/* A subject without the tags of gateways, such as "[EXTERNAL]". */
struct tl_bytes tl_subject_untagged(struct tl_bytes subject);
/* The same, also without "Re:" and "Fwd:" in any language. */
struct tl_bytes tl_subject_bare(struct tl_bytes subject);
/* Whether it has such a prefix, so that the rest is probably ours. */
bool tl_subject_is_echo(struct tl_bytes subject);

#endif

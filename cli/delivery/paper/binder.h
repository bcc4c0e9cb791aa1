/* binder.h -- joins PDF files into one, and embeds other files in it.  One thread. */
#ifndef TL_SEND_BINDER_H
#define TL_SEND_BINDER_H

#include "tl/bytes.h"
#include "tl/why.h"

struct tl_binder;
struct tl_binder *tl_binder_new(void);
/* Accepts NULL. */
void tl_binder_free(struct tl_binder *binder);

/* How many pages a file has; 0: it is no PDF, is damaged, or needs a password. */
size_t tl_binder_count(struct tl_bytes pdf);
/* These two copy the bytes.  TL_ERR_ENCODING: tl_binder_count gives 0. */
TL_MUST_USE enum tl_status tl_binder_add(struct tl_binder *binder, struct tl_bytes pdf,
                                         struct tl_why *why);
/* Embed files in the order of their names, as PDF wants them. */
void tl_binder_embed(struct tl_binder *binder, const char *name, struct tl_bytes file);
/* Call it once.  *out is lent until tl_binder_free. */
TL_MUST_USE enum tl_status tl_binder_finish(struct tl_binder *binder, struct tl_bytes *out,
                                            struct tl_why *why);

/* For tally-parse.  One part is a file whose pages it counts.  Otherwise the parts are pairs of a
 * name with its terminator and a file to embed, or of no name and a PDF to add. */
struct tl_confined_job;
extern const struct tl_confined_job tl_binder_job;

#endif

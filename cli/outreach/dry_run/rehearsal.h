/* rehearsal.h -- the sender's rules and wording, for a program that cannot read its settings. */
#ifndef TL_DRY_RUN_REHEARSAL_H
#define TL_DRY_RUN_REHEARSAL_H

#include "brand/brand.h"
#include "wording/compose.h"

#include "tl/messages.h"

struct tl_rehearsal {
    struct tl_json *copy; /* lends the sender's texts */
    struct tl_brand brand;
    struct tl_sender sender;
    struct tl_send_rules rules;
    struct tl_wording *wording;
    struct tl_composed composed;
};

/* It takes a zeroed one; close it after a failure too.  TL_ERR_REFUSED: the routine has not read
 * the settings yet, or they name no sender. */
TL_MUST_USE enum tl_status tl_rehearsal_open(struct tl_rehearsal *r, struct tl_workspace *ws,
                                             struct tl_why *why);
void tl_rehearsal_close(struct tl_rehearsal *r);
/* Replaces `composed`, whose HTML is for a browser. */
TL_MUST_USE enum tl_status tl_rehearsal_compose(struct tl_rehearsal *r, const struct tl_json *facts,
                                                struct tl_why *why);

#endif

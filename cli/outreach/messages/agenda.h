/* agenda.h -- which messages leave on which day, today and on the days to come (ADR 192).
 *
 * The agenda has no rules of its own.  For each day it runs the sender's dry run, first the drafts
 * of staff and then the queue, under a supposition (pipeline/supposed.h) that has every message
 * planned so far.  It supposes that nobody pays, and that what waits for approval gets it in time.
 * It stores nothing.  One thread. */
#ifndef TL_MESSAGES_AGENDA_H
#define TL_MESSAGES_AGENDA_H

#include "drafts.h"

/* One message.  All of it is lent for the call. */
struct tl_agenda_item {
    int32_t on;
    const char *waits;                 /* why it does not leave sooner; or NULL */
    bool paused;                       /* it waits for a person, so `on` is only the earliest day */
    const struct tl_stored_draft *own; /* that it is made from; or NULL */
    const char *blocked;               /* why that draft cannot go out; or NULL */
    /* These are NULL if a blocked draft leaves nothing to show. */
    const struct tl_outgoing *o;
    const struct tl_outgoing_row *row;
    const struct tl_row_draft *judged;
    const struct tl_json *facts; /* without staff's words */
    const char *to;
};

struct tl_agenda_request {
    const struct tl_send_rules *rules;
    const struct tl_wording *wording;
    /* It looks so many days past today.  A message that is due by then comes whatever its day. */
    int32_t days;
    size_t people;            /* at most so many are tried on a later day, and twice that today */
    const struct tl_id *only; /* optional: it need only have this debt's payer */
    const struct tl_stored_draft *draft; /* optional: of that payer, in place of the stored one */
    bool only_drafts;                    /* it leaves out the steps, which is quicker */
    /* Gets the messages in the order in which they leave.  False ends the walk. */
    bool (*take)(void *host, const struct tl_agenda_item *item);
    void *host;
};

TL_MUST_USE enum tl_status tl_agenda(struct tl_workspace *ws,
                                     const struct tl_agenda_request *request, struct tl_why *why);

#endif

/* tl/mail_positions.h -- how far a member's mailbox has been read.
 *
 * The positions are in the member's records, beside the replies, so a restore takes both back
 * together.  One thread for each workspace.  The functions fail as the records do. */
#ifndef TL_MAIL_POSITIONS_H
#define TL_MAIL_POSITIONS_H

#include "tl/messages.h"

/* Unix times. */
struct tl_mail_start {
    int64_t connected_s;     /* from when on a mailbox was watched */
    int64_t first_message_s; /* of the first live message on any channel; 0: none has left */
};
/* The first call of tl_mail_start_read settles `connected_s`. */
TL_MUST_USE enum tl_status tl_mail_start_read(struct tl_workspace *ws, struct tl_mail_start *out,
                                              struct tl_why *why);

/* Numbers that only the reader of the folder interprets.  All zero: it was never read. */
struct tl_mail_position {
    uint64_t *number; /* free it with tl_mem_free */
    size_t count;
    size_t cap;
};
/* `place` names server, user and folder.  The records keep only a keyed hash of it. */
TL_MUST_USE enum tl_status tl_mail_position_load(struct tl_workspace *ws, const char *place,
                                                 struct tl_mail_position *out, struct tl_why *why);
TL_MUST_USE enum tl_status tl_mail_position_store(struct tl_workspace *ws, const char *place,
                                                  const struct tl_mail_position *position,
                                                  struct tl_why *why);

/* tl_message_is_ours tells whether tl_message_receive would keep the event, and stores none. */
TL_MUST_USE enum tl_status tl_message_is_ours(struct tl_workspace *ws,
                                              const struct tl_inbound *inbound, bool *out,
                                              struct tl_why *why);

#endif

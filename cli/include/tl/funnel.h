/* tl/funnel.h -- the path from message to payment: what customers did with the links that they got.
 *
 * It reads only the member's records.  tl/workspace.h has the rules for errors, ownership and
 * threads. */
#ifndef TL_FUNNEL_H
#define TL_FUNNEL_H

#include "tl/result.h"
#include "tl/workspace.h"

#define TL_FUNNEL_DAYS 84

/* The days on which the messages were sent.  What followed counts until now. */
struct tl_funnel_request {
    struct tl_day since; /* default: the last TL_FUNNEL_DAYS up to `until` */
    struct tl_day until; /* default: today */
};
/* A row for each channel and step that had messages with a link, then one whose channel is "all".
 * Every figure but `messages` counts customers, each once in a row.  A link that was only opened
 * is not counted, because opening one stores nothing. */
extern const struct tl_shape tl_funnel_shape;
TL_MUST_USE enum tl_status tl_funnel(struct tl_workspace *ws,
                                     const struct tl_funnel_request *request, struct tl_sink *sink,
                                     struct tl_why *why);

#endif

/* weak_link.h -- what a customer's other invoices say against a link (ADR 97). */
#ifndef TL_ACTIONS_WEAK_LINK_H
#define TL_ACTIONS_WEAK_LINK_H

#include "sighted.h"

/* The report may well be another payment than the parts from `from` up to `to` in `s->order`, which
 * have its amount and day.  A failure stays in the session.  One thread. */
bool tl_act_link_is_weak(const struct tl_act_sighted *s, size_t from, size_t to);

#endif

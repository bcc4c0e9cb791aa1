/* stops_ahead.h -- the stops in live sending that can be foreseen, from the records alone.
 *
 * Failures stay in records->db.  One thread. */
#ifndef TL_DRY_RUN_STOPS_AHEAD_H
#define TL_DRY_RUN_STOPS_AHEAD_H

#include "records/records.h"

#include "tl/json.h"

/* The caller's array of {key, text, page, action}, with the flag `near` or `begun`; one with
 * neither is further off.  The key stays the same for one stop.  `text` is whole sentences without
 * personal data, `page` the path where it is mended, and `action` the words of that link. */
struct tl_json *tl_stops_ahead(struct tl_records *records, int32_t today);
/* Whether to warn of a stop on that day: from so many working days before it. */
bool tl_stop_is_near(int32_t stop_on, int32_t today, int working_days);

#endif

/* own_clock.h -- the clock of the member's business, for programs that do not read its settings.
 *
 * A server's clock may be in UTC, so the routine notes the offsets of the member's own time zone
 * (client/own_zone.h) in its copy of the settings.  Failures stay in records->db. */
#ifndef TL_SETTINGS_OWN_CLOCK_H
#define TL_SETTINGS_OWN_CLOCK_H

#include "records/records.h"

#include "tl/json.h"

/* Minutes ahead of UTC. */
struct tl_own_clock {
    int32_t offset_min;   /* now */
    int32_t standard_min; /* in the season in which the days end latest */
};

/* For the routine, whose process runs in that zone.  `copy` becomes TL_COPY_SENDING. */
void tl_own_clock_note(struct tl_json *copy);
/* Without that note, or if `records` is NULL, it is this machine's clock. */
struct tl_own_clock tl_own_clock_of(struct tl_records *records);

#endif

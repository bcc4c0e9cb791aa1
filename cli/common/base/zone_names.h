/* zone_names.h -- places of a clock as people write them: America/Chicago, or -05:00.
 *
 * On the ledger each is a number of two bytes (tl/zones.h).  An offset is right on the day it
 * was noted; a name all year round. */
#ifndef TL_ZONE_NAMES_H
#define TL_ZONE_NAMES_H

#include "tl/bytes.h"
#include "tl/record.h"

#include "tl/json.h"

/* tl_field_is_zones: the field of a record holds places. */
bool tl_field_is_zones(const struct tl_field *field);

/* tl_zone_read finds one place.  False: there is none of that name. */
TL_MUST_USE bool tl_zone_read(struct tl_bytes text, int16_t *code);
/* tl_zones_read writes the numbers of a list with commas.  False: one is no place, or there
 * is no room in `out`. */
TL_MUST_USE bool tl_zones_read(struct tl_bytes text, struct tl_buf *out);

/* tl_zone_text writes one place: its name, or its offset. */
#define TL_ZONE_TEXT 40u
void tl_zone_text(char out[TL_ZONE_TEXT], int16_t code);
/* tl_zones_show is a list for people: names, or, where nothing but offsets was noted, the
 * field's bytes in hex, which is how dossiers have them. */
struct tl_json *tl_zones_show(const struct tl_field *field, struct tl_bytes zones);

#endif

/* state_areas.h -- the states and cities whose wording can apply, such as US-CA and US-NY-NY. */
#ifndef TL_STATES_AREAS_H
#define TL_STATES_AREAS_H

#include "tl/why.h"

#define TL_AREA_TEXT      9u
#define TL_AREA_NAME_TEXT 48u

/* tl_area_typed reads a code, a name or NYC.  TL_ERR_USAGE: it is unknown; the field is "state". */
TL_MUST_USE enum tl_status tl_area_typed(char out[TL_AREA_TEXT], const char *typed,
                                         struct tl_why *why);
/* It gives `out`, which has the code if no name is known. */
const char *tl_area_name(char out[TL_AREA_NAME_TEXT], const char *area);
/* A city's state; false if `area` is not a city. */
bool tl_area_state(char out[TL_AREA_TEXT], const char *area);

struct tl_postal_place {
    const char *state;
    const char *postcode;
    const char *country;
    const char *otherwise; /* the debt's jurisdiction, for an address that does not say */
};
/* `out` is empty for an address abroad. */
void tl_area_of_address(char out[TL_AREA_TEXT], const struct tl_postal_place *place);

#endif

/* address.h -- finds the state, province or country in a postal address as people write it.
 *
 * Letter case, periods, line breaks and a missing comma make no difference.  Pure; the results
 * are static text. */
#ifndef TL_ADDRESS_H
#define TL_ADDRESS_H

#include "tl/bytes.h"

/* A state or territory of the United States, or a province or territory of Canada. */
struct tl_region {
    const char *code;      /* postal */
    const char *names[10]; /* in capitals; NULL ends them */
    const char *zones;     /* IANA names, separated by commas */
};

/* NULL where the text does not say. */
struct tl_address_region {
    const struct tl_region *named;
    const struct tl_region *by_code; /* of the ZIP or postal code */
    const char *country;             /* ISO 3166 */
    bool new_york_city;              /* by the ZIP code */
};

/* A whole address, or its last line. */
struct tl_address_region tl_address_read(struct tl_bytes text);
/* A field that holds only a ZIP code or a Canadian postal code. */
struct tl_address_region tl_address_code(struct tl_bytes text);
/* A field that holds only a region, or only a country, by code or name; NULL: it is none. */
const struct tl_region *tl_address_region(struct tl_bytes text);
const char *tl_address_country(struct tl_bytes text);
/* tl_state_code gives the postal code of a US state or territory, by code or name; or NULL. */
const char *tl_state_code(struct tl_bytes text);

#endif

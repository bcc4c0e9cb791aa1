/* shown.h -- which movements of a listing its rows show (private). */
#ifndef TL_CONTRACTS_SHOWN_H
#define TL_CONTRACTS_SHOWN_H

#include "tl/listing.h"

/* A bit for each movement. */
uint32_t tl_listing_shown(const struct tl_listing *listing);

#endif

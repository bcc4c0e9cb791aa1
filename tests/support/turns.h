/* turns.h -- which of many bytes, faults or seeds a test tries in this run.
 *
 * One in `apart` has its turn, from a place that SEED says; each one with TALLY_EVERY_BYTE=1, as
 * `make long` runs these tests. */
#ifndef TL_TEST_TURNS_H
#define TL_TEST_TURNS_H

#include <stddef.h>

struct turns {
    size_t first;
    size_t step;
};

struct turns tl_turns(size_t apart);

#endif

/* skips.h -- the rows that a mapping skips, by reason, with their count and sum. */
#ifndef TL_SKIPS_H
#define TL_SKIPS_H

#include "mapping/map.h"

#include "tl/json.h"
#include "tl/listener.h"

#define TL_SKIP_KINDS_MAX 64u /* reasons; the last one takes all that follow */

struct tl_skip {
    char reason[160];
    uint64_t rows;
    size_t first_line;
    const struct tl_currency *currency; /* NULL: the file does not say */
    uint32_t decimals;
    int64_t sum_minor;
    bool has_sum;
    bool credit; /* below zero in a list of debts */
};

/* Zero at first. */
struct tl_skips {
    struct tl_skip skip[TL_SKIP_KINDS_MAX];
    size_t count;
};

/* `reason` is NULL if the mapping has skipped the row. */
void tl_skips_add(struct tl_skips *skips, const struct tl_map *map, const struct tl_csv_row *row,
                  const struct tl_map_result *result, const char *reason);
/* Sets "skipped_rows" where there are any, and tells the listener of each reason. */
void tl_skips_report(struct tl_json *answer, const struct tl_skips *skips,
                     const struct tl_listener *listener);

#endif

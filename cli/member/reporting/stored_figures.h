/* stored_figures.h -- results that are slow to count, stored for the day in the book (ADR 137).
 *
 * They can have account numbers, so deleting those deletes all figures.  So does a rebuild.
 * A count that was under way meanwhile is not stored.  Failures stay in the handle.  Not in a
 * transaction. */
#ifndef TL_BOOK_STORED_FIGURES_H
#define TL_BOOK_STORED_FIGURES_H

#include "db/db.h"

struct tl_table;
extern const struct tl_table tl_table_figure;

struct tl_stored_figure {
    const char *name; /* with its arguments, and the release that counted it */
    int32_t day;
    int64_t began_s; /* Unix time; it has all that was recorded before */
    int64_t height;  /* of the book then */
    int64_t took_ms;
    struct tl_bytes value;
};

/* Call it before counting, and give the result to tl_figure_store.  It also deletes the figures of
 * earlier days, and the oldest of too many. */
int64_t tl_figure_reserve(struct tl_db *book, const char *name, int32_t day);
/* It keeps one that another program began later. */
void tl_figure_store(struct tl_db *book, int64_t reserved, const struct tl_stored_figure *figure);
/* Shows the figure of that name and day, if there is one.  It lasts until `take` returns. */
void tl_figure_find(struct tl_db *book, const char *name, int32_t day,
                    void (*take)(void *host, const struct tl_stored_figure *figure), void *host);

#endif

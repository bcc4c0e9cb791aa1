/* figure_count.h -- one count of a kind of figures: made now, or found in the book.  Any thread. */
#ifndef TL_SERVE_FIGURE_COUNT_H
#define TL_SERVE_FIGURE_COUNT_H

#include "page.h"

/* On a large ledger, what costs more is neither waited for nor lost in a restart. */
#define TL_FIGURE_INSTANT_MS 3u

struct tl_figure_order {
    const struct tl_figures_kind *kind;
    char *args;  /* JSON */
    bool shares; /* pages get the same tree, and no copy */
    bool stores; /* in the book, unless it is instant */
};

struct tl_figure_count {
    struct tl_bytes packed; /* "figures" and "warnings"; empty after a failure */
    struct tl_json *shared; /* the figures, if pages share them; then `packed` lacks them */
    enum tl_status status;
    struct tl_why why;
    /* Of the processor, so that a busy machine does not make figures old.  With a database server,
     * which works in another process, it is `took_ms`. */
    uint64_t cost_ms;
    uint64_t took_ms;
    uint64_t ended_ms; /* 0: there is no count */
    int64_t began_s;   /* Unix time */
    int32_t day;
    bool found; /* in the book */
};

/* `warnings` is the array that the workspace's listener fills, or NULL. */
struct tl_figure_count tl_figure_count_now(struct tl_workspace *ws,
                                           const struct tl_figure_order *order,
                                           const struct tl_json *warnings);
/* Today's, of this server or another.  A failure leaves it without one. */
struct tl_figure_count tl_figure_count_find(struct tl_workspace *ws,
                                            const struct tl_figure_order *order);
void tl_figure_count_free(struct tl_figure_count *count);

#endif

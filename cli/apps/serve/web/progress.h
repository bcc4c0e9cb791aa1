/* progress.h -- how far long work has come, as pages show it. */
#ifndef TL_SERVE_PROGRESS_H
#define TL_SERVE_PROGRESS_H

#include "tl/json.h"

/* Its owner guards it. */
struct tl_page_progress {
    uint64_t began_ms;    /* tl_clock_mono_ms; 0: it waits for its turn */
    uint64_t expected_ms; /* 0: not known */
    uint64_t done;        /* of the present step, as the library tells it */
    uint64_t total;       /* 0: not known */
};

/* The caller's: {percent, for}, of which each can be missing. */
struct tl_json *tl_say_progress(const struct tl_page_progress *progress);

#endif

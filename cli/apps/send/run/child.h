/* child.h -- runs one command as a child process, with a time limit, and notices SIGTERM.
 *
 * One thread. */
#ifndef TL_RUN_CHILD_H
#define TL_RUN_CHILD_H

#include "rows.h"

enum tl_child_end {
    TL_CHILD_EXITED,
    TL_CHILD_CRASHED,
    TL_CHILD_TOO_SLOW,
    TL_CHILD_INTERRUPTED, /* by whoever stops the routine, or by the system */
    TL_CHILD_NOT_STARTED
};

#define TL_CHILD_WARNINGS 8192u

struct tl_child {
    enum tl_child_end end;
    int code;                         /* the exit code, the signal, or errno */
    struct tl_json *result;           /* what tl_rows_end gave; the caller frees it */
    char warnings[TL_CHILD_WARNINGS]; /* the beginning of its standard error */
};

struct tl_child_plan {
    const char *const *argv; /* the program's path first; NULL-ended */
    uint64_t limit_ms;
    int lock_fd; /* the child holds this lock too, in case it outlives its parent; or -1 */
    struct tl_rows_visitor visitor;
};

void tl_child_run(struct tl_child *child, const struct tl_child_plan *plan);

/* After tl_stop_listen, SIGTERM, SIGINT and SIGHUP end the running child and every wait. */
void tl_stop_listen(void);
bool tl_stop_asked(void);
void tl_stop_wait(uint64_t time_ms);

#endif

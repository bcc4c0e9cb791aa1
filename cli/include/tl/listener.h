/* tl/listener.h -- how a program hears an operation's warnings, notes and progress.
 *
 * The library prints nothing.  It calls the listener on the caller's thread, during the operation.
 * What it passes is valid only during that call, and holds no personal data.  A NULL listener, or a
 * NULL function in one, drops what it would have heard. */
#ifndef TL_LISTENER_H
#define TL_LISTENER_H

#include <stdint.h>

struct tl_message {
    /* True: the result may be incomplete or other than the user expects, so every front end shows
     * it.  False: a note that explains the result to a person; programs can ignore it. */
    bool warning;
    const char *text;  /* names no option or command */
    const char *field; /* of the request that would change this, as in struct tl_why; or NULL */
};

struct tl_listener {
    void (*message)(void *host, const struct tl_message *message);
    /* `total` is 0 where it is not known.  A NULL `label` ends the task. */
    void (*progress)(void *host, const char *label, uint64_t done, uint64_t total);
    void *host;
};

#endif

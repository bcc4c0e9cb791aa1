/* outside_dates.h -- the dates that other machines have told this process, until someone keeps them
 * (records/outside_clock.h).
 *
 * Threads: any number may call at once. */
#ifndef TL_HTTP_OUTSIDE_DATES_H
#define TL_HTTP_OUTSIDE_DATES_H

#include <stdint.h>

#define TL_OUTSIDE_SERVER_TEXT 128u

struct tl_outside_date {
    char server[TL_OUTSIDE_SERVER_TEXT]; /* such as "https://api.stripe.com", without a user */
    int64_t their_s;
    int64_t our_s; /* at that moment */
};

/* The server says that it is this Unix time now.  It replaces what the server said before. */
void tl_outside_date_heard(const char *server, int64_t their_s);
/* Gives one of them, and forgets it.  False: none is left. */
bool tl_outside_date_take(struct tl_outside_date *out);

/* Whether an IPv4 or IPv6 address in numbers is this machine's.  One that cannot be read is. */
bool tl_address_is_own(const char *address);

#endif

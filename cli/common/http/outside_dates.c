/* Collects the dates of other machines, and tells those from this one. */
#define _DEFAULT_SOURCE /* getifaddrs */
#include "outside_dates.h"

#include "base/today.h"

#include "tl/basics.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>

#define SERVERS_MAX 16u
#define V4_AT       12u /* in the IPv6 form of an IPv4 address */

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct tl_outside_date heard[SERVERS_MAX];
static size_t count;

void tl_outside_date_heard(const char *server, int64_t their_s)
{
    struct tl_outside_date date = {.their_s = their_s, .our_s = tl_now_s()};
    size_t at = 0;

    TL_SHORTEN(date.server, "%s", server);
    (void)pthread_mutex_lock(&lock);
    while (at < count && at < SERVERS_MAX - 1u && strcmp(heard[at].server, date.server) != 0)
        at++;
    heard[at] = date;
    count += at == count;
    (void)pthread_mutex_unlock(&lock);
}

bool tl_outside_date_take(struct tl_outside_date *out)
{
    bool has;

    (void)pthread_mutex_lock(&lock);
    has = count > 0;
    if (has)
        *out = heard[--count];
    (void)pthread_mutex_unlock(&lock);
    return has;
}

static struct in6_addr widened(const struct in_addr *v4)
{
    struct in6_addr v6 = {.s6_addr = {[V4_AT - 2u] = 0xff, [V4_AT - 1u] = 0xff}};

    memcpy(&v6.s6_addr[V4_AT], v4, sizeof *v4);
    return v6;
}

static bool is_same(const struct sockaddr *own, const struct in6_addr *address)
{
    struct sockaddr_in6 v6;
    struct sockaddr_in v4;

    if (own == NULL || (own->sa_family != AF_INET && own->sa_family != AF_INET6))
        return false;
    if (own->sa_family == AF_INET) {
        memcpy(&v4, own, sizeof v4);
        v6.sin6_addr = widened(&v4.sin_addr);
    } else {
        memcpy(&v6, own, sizeof v6);
    }
    return memcmp(&v6.sin6_addr, address, sizeof *address) == 0;
}

bool tl_address_is_own(const char *address)
{
    struct ifaddrs *all = NULL;
    struct in6_addr v6;
    struct in_addr v4;
    bool own;

    if (inet_pton(AF_INET, address, &v4) == 1)
        v6 = widened(&v4);
    else if (inet_pton(AF_INET6, address, &v6) != 1)
        return true;
    own = IN6_IS_ADDR_LOOPBACK(&v6) || (IN6_IS_ADDR_V4MAPPED(&v6) && v6.s6_addr[V4_AT] == 127);
    if (own || getifaddrs(&all) != 0)
        return own;
    for (const struct ifaddrs *at = all; at != NULL && !own; at = at->ifa_next)
        own = is_same(at->ifa_addr, &v6);
    freeifaddrs(all);
    return own;
}

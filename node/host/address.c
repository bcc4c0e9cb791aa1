/* host:port, taken apart and held to what a node can listen at.  See tl/address.h. */
#define _DEFAULT_SOURCE /* inet_aton */
#include "tl/address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS  "0123456789"

static bool copy(char out[TL_ADDRESS_MAX + 1], const uint8_t *from, size_t len)
{
    if (len == 0 || len > TL_ADDRESS_MAX || memchr(from, '\0', len) != NULL)
        return false;
    memcpy(out, from, len);
    out[len] = '\0';
    return true;
}

bool tl_address_split(struct tl_address *out, struct tl_bytes text)
{
    size_t colon = text.len;
    bool brackets;

    while (colon > 0 && text.ptr[colon - 1] != ':')
        colon--;
    if (colon == 0 || !copy(out->port, text.ptr + colon, text.len - colon))
        return false;
    colon--;
    brackets = colon > 2 && text.ptr[0] == '[' && text.ptr[colon - 1] == ']';
    return copy(out->host, text.ptr + (brackets ? 1 : 0), colon - (brackets ? 2 : 0));
}

static const char *port_fault(const char *port)
{
    bool number = strspn(port, DIGITS) == strlen(port) && strlen(port) <= 5;
    long value = number ? strtol(port, NULL, 10) : 0;

    return value >= 1 && value <= 65535 ? NULL : "its port is not a number from 1 to 65535";
}

static const char *host_fault(const char *host, bool brackets)
{
    struct in6_addr long_one;
    struct in_addr short_one;

    if (brackets && inet_pton(AF_INET6, host, &long_one) != 1)
        return "the text in brackets is not an IPv6 address";
    if (brackets)
        return IN6_IS_ADDR_UNSPECIFIED(&long_one)
                   ? "it is a wildcard address, which does not identify a machine"
                   : NULL;
    if (strchr(host, ':') != NULL && inet_pton(AF_INET6, host, &long_one) == 1)
        return "an IPv6 address must be in brackets";
    if (host[strspn(host, LETTERS DIGITS ".-_")] != '\0')
        return strcmp(host, "*") == 0
                   ? "it is a wildcard address, which does not identify a machine"
                   : "its host is neither a name nor an IP address";
    if (host[strspn(host, DIGITS ".")] != '\0')
        return NULL;
    if (inet_aton(host, &short_one) == 0)
        return "its host is neither a name nor an IP address";
    return short_one.s_addr == INADDR_ANY
               ? "it is a wildcard address, which does not identify a machine"
               : NULL;
}

enum tl_status tl_address_check(struct tl_bytes text, struct tl_why *why)
{
    bool brackets = text.len > 0 && text.ptr[0] == '[';
    const char *fault = "it is not host:port";
    struct tl_address address;

    if (tl_address_split(&address, text)) {
        fault = host_fault(address.host, brackets);
        if (fault == NULL)
            fault = port_fault(address.port);
    }
    return fault == NULL ? TL_OK
                         : tl_why_set(why, TL_ERR_USAGE,
                                      "\"%.*s\" is not a valid node address: %s; write "
                                      "host.example:7001, 192.0.2.1:7001 or [2001:db8::1]:7001",
                                      (int)text.len, (const char *)text.ptr, fault);
}

/* Finds the host in a URL. */
#include "url_host.h"

#include "tl/basics.h"

#include <arpa/inet.h>
#include <strings.h>

struct tl_bytes tl_server_of(const char *url)
{
    const char *mark = strstr(url, "://");

    return mark != NULL ? tl_bytes(mark + 3, strcspn(mark + 3, "/")) : TL_BYTES_NONE;
}

bool tl_server_is_loopback(const char *url)
{
    const struct tl_bytes server = tl_server_of(url);
    char host[32];
    uint8_t address[4];

    if (server.len == 0 || server.len >= sizeof host)
        return false;
    TL_FORMAT(host, "%.*s", (int)server.len, (const char *)server.ptr);
    if (strncmp(host, "[::1]", 5) == 0)
        return host[5] == '\0' || host[5] == ':';
    host[strcspn(host, ":")] = '\0';
    return strcasecmp(host, "localhost") == 0 ||
           (inet_pton(AF_INET, host, address) == 1 && address[0] == 127);
}

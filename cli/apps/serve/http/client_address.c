/* Finds a request's client from its peer and the header X-Forwarded-For. */
#include "client_address.h"

#include "tl/basics.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>

static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};

static struct tl_client_address of_four(const void *bytes)
{
    struct tl_client_address address = {.known = true};

    (void)memcpy(address.bytes, mapped, sizeof mapped);
    (void)memcpy(address.bytes + sizeof mapped, bytes, 4);
    return address;
}

static bool is_four(const struct tl_client_address *address)
{
    return memcmp(address->bytes, mapped, sizeof mapped) == 0;
}

static struct tl_client_address of_peer(const struct sockaddr *peer)
{
    struct tl_client_address address = {.known = false};
    struct sockaddr_in6 six;
    struct sockaddr_in four;

    if (peer != NULL && peer->sa_family == AF_INET) {
        (void)memcpy(&four, peer, sizeof four);
        return of_four(&four.sin_addr);
    }
    if (peer != NULL && peer->sa_family == AF_INET6) {
        (void)memcpy(&six, peer, sizeof six);
        (void)memcpy(address.bytes, &six.sin6_addr, sizeof address.bytes);
        address.known = true;
    }
    return address;
}

static bool may_be_proxy(const struct tl_client_address *address)
{
    static const uint8_t loopback[16] = {[15] = 1};
    const uint8_t *four = address->bytes + sizeof mapped;

    if (!is_four(address))
        return memcmp(address->bytes, loopback, sizeof loopback) == 0 ||
               (address->bytes[0] & 0xfe) == 0xfc;
    return four[0] == 127 || four[0] == 10 || (four[0] == 172 && (four[1] & 0xf0) == 16) ||
           (four[0] == 192 && four[1] == 168);
}

/* A proxy adds its own client at the end.  What stands before that, the client may have made up. */
static struct tl_client_address of_header(const char *header)
{
    const char *comma = strrchr(header, ',');
    const char *last = comma != NULL ? comma + 1 : header;
    struct tl_client_address address = {.known = false};
    uint8_t four[4];

    last += strspn(last, " \t[");
    TL_SCOPED char *text = tl_text_print("%.*s", (int)strcspn(last, " \t]%"), last);
    address.known = inet_pton(AF_INET6, text, address.bytes) == 1;
    text[strcspn(text, ":")] = '\0'; /* some add the port */
    return !address.known && inet_pton(AF_INET, text, four) == 1 ? of_four(four) : address;
}

struct tl_client_address tl_client_address_of(const struct sockaddr *peer,
                                              const char *forwarded_for)
{
    struct tl_client_address address = of_peer(peer);

    if (address.known && may_be_proxy(&address))
        address = of_header(forwarded_for != NULL ? forwarded_for : "");
    if (!is_four(&address))
        (void)memset(address.bytes + 8, 0, 8);
    return address;
}

void tl_client_address_text(char out[TL_CLIENT_ADDRESS_TEXT], struct tl_client_address address)
{
    const bool old = memcmp(address.bytes, mapped, sizeof mapped) == 0;

    if (!address.known || inet_ntop(old ? AF_INET : AF_INET6, address.bytes + (old ? 12 : 0), out,
                                    TL_CLIENT_ADDRESS_TEXT) == NULL)
        out[0] = '\0';
}

#include "private.h"

#include "base/mem.h"
#include "fields/edit.h"
#include "intake/text.h"

#include "tl/address.h"
#include "tl/yaml.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

/* 0, or the errno of bind. */
static int bind_try(const struct addrinfo *at)
{
    const int fd = socket(at->ai_family, SOCK_STREAM, 0);
    const int on = 1;
    int error;

    if (fd < 0)
        return errno;
    (void)setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    error = bind(fd, at->ai_addr, at->ai_addrlen) == 0 ? 0 : errno;
    (void)close(fd);
    return error;
}

static bool is_numeric(const char *host)
{
    struct in6_addr ignored;

    return inet_pton(AF_INET, host, &ignored) == 1 || inet_pton(AF_INET6, host, &ignored) == 1;
}

/* A router's address cannot be bound, so the port is tried on all of this machine's. */
static bool port_is_taken(const char *port, int family)
{
    const struct addrinfo hints = {
        .ai_flags = AI_PASSIVE, .ai_family = family, .ai_socktype = SOCK_STREAM};
    struct addrinfo *any;
    bool taken;

    if (getaddrinfo(NULL, port, &hints, &any) != 0)
        return false;
    taken = bind_try(any) != 0;
    freeaddrinfo(any);
    return taken;
}

enum tl_status tl_reach_find(struct tl_reach *out, const char *address, struct tl_why *why)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct tl_address parts;
    struct addrinfo *found;
    int family = AF_INET6;

    *out = (struct tl_reach){.here = false};
    if (!tl_address_split(&parts, tl_bytes_str(address)) ||
        getaddrinfo(parts.host, parts.port, &hints, &found) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "this machine cannot find the host of '%s'; check its spelling",
                            address);
    for (const struct addrinfo *at = found; at != NULL; at = at->ai_next) {
        const int error = bind_try(at);
        const bool taken = error == EADDRINUSE || error == EACCES;

        out->here = out->here || error == 0 || taken;
        out->taken = out->taken || taken;
        family = at->ai_family == AF_INET ? AF_INET : family;
    }
    freeaddrinfo(found);
    if (!out->here)
        out->taken = port_is_taken(parts.port, family);
    if (tl_reach_is_loopback(address) || (out->here && is_numeric(parts.host)))
        TL_COPY(out->listen, address);
    else
        TL_FORMAT(out->listen, "%s:%.5s", family == AF_INET ? "0.0.0.0" : "[::]", parts.port);
    return TL_OK;
}

bool tl_reach_is_loopback(const char *address)
{
    struct tl_address parts;

    return tl_address_split(&parts, tl_bytes_str(address)) &&
           ((is_numeric(parts.host) && strncmp(parts.host, "127.", 4) == 0) ||
            strcmp(parts.host, "localhost") == 0 || strcmp(parts.host, "::1") == 0);
}

enum tl_status tl_node_setting_put(const char *dir, const char *key, const char *value,
                                   struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char *text = NULL;
    size_t len;
    enum tl_status status = TL_OK;

    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_CONFIG))
        return tl_why_set(why, TL_ERR_LIMIT, "the path of '%s' is too long", dir);
    if (tl_file_exists(path))
        status = tl_text_file(path, TL_YAML_BYTES_MAX, &text, &len, why);
    else
        text = tl_mem_copy("", 0);
    if (status == TL_OK)
        status = tl_fields_edit(&text, &(struct tl_fields_edit){.key = key, .value = value}, why);
    if (status == TL_OK)
        status = tl_file_write(path, tl_bytes_str(text), TL_FILE_PUBLIC, why);
    tl_mem_free(text);
    return tl_why_wrap(why, status, "cannot set '%s' in '%s'", key, path);
}

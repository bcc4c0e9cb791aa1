/* url.h -- judges the addresses that people give, and writes parts of new ones.  Any thread.
 *
 * libcurl reads an address again after we have judged it.  So tl_url_read accepts only those
 * servers that no two readers can understand differently. */
#ifndef TL_URL_H
#define TL_URL_H

#include "tl/bytes.h"

struct tl_draft;

struct tl_url {
    char scheme[16];        /* in lowercase */
    char host[256];         /* as written, but an IPv6 address has no brackets */
    struct tl_bytes server; /* host and port, as written */
    const char *rest;       /* path, query and fragment, as written */
    bool has_login;
    bool is_loopback; /* the host is this machine */
};

/* Reads SCHEME://[LOGIN@]HOST[:PORT]REST.  The result borrows `text`, and is empty on failure. */
bool tl_url_read(struct tl_url *out, const char *text);
/* Secrets may be sent there, because it is https://, or http:// on this machine. */
bool tl_url_is_private(const struct tl_url *url);
/* The text is such an address, and has no login. */
bool tl_url_is_safe(const char *text);
/* The length of an http:// or https:// address that has no login, and only an optional slash after
 * its server.  That slash does not count.  Any other text gives 0. */
size_t tl_url_origin_len(const char *text);
/* The host and port as written, also where tl_url_read refuses them; nothing without "://". */
struct tl_bytes tl_server_of(const char *text);
bool tl_server_is_loopback(const char *text);

/* Every % after the server has its two hex digits.  nng up to 1.5.2 reads past the end of an
 * address that ends in fewer. */
bool tl_url_escapes_ok(const char *text);
/* Adds any text as the value of a query's parameter. */
void tl_url_add_value(struct tl_draft *url, const char *text);

#endif

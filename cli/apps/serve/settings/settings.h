/* settings.h -- serve.yaml, which is optional (docs/reference/settings.md).
 *
 * Texts are lent until tl_serve_settings_close.  After reading, any thread may use them. */
#ifndef TL_SERVE_SETTINGS_H
#define TL_SERVE_SETTINGS_H

#include "fields/fields.h"
#include "http/http.h"
#include "oauth/openid.h"
#include "webhooks.h"

#define TL_SERVE_HOSTS_MAX 16u

struct tl_serve_settings {
    struct tl_fields fields; /* without a file, doc.root is NULL */
    struct tl_http_options http;
    const char *host[TL_SERVE_HOSTS_MAX]; /* names for the Host header, besides loopback's */
    size_t hosts;
    uint32_t requests_per_second; /* for each token */
    uint32_t workers;             /* for each key */
    uint32_t large_from;          /* debts */
    struct tl_webhook_list webhooks;
    bool second_factor;                 /* is required */
    struct tl_openid_provider provider; /* without single sign-on, its issuer is NULL */
    bool no_passwords;                  /* for the member's own staff */
};

/* Reads settings->fields, which is open, or zeroed for the defaults. */
TL_MUST_USE enum tl_status tl_serve_settings_read(struct tl_serve_settings *settings,
                                                  struct tl_why *why);
/* The same for another program, whose keys begin with `file`, and with this default. */
TL_MUST_USE enum tl_status tl_serve_settings_read_as(struct tl_serve_settings *settings,
                                                     const char *file, const char *listen,
                                                     struct tl_why *why);
/* Opens the file that is `named`, or else `usual` beside the genesis file, if that exists. */
TL_MUST_USE enum tl_status tl_serve_settings_open(struct tl_serve_settings *settings,
                                                  const char *named, const char *genesis,
                                                  const char *usual, struct tl_why *why);
void tl_serve_settings_close(struct tl_serve_settings *settings);
/* The value of a Host header names this server.  The port does not count. */
bool tl_serve_host_is_known(const struct tl_serve_settings *settings, const char *header);

#endif

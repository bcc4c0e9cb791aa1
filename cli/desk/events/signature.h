/* signature.h -- the headers that sign a webhook.  Any thread. */
#ifndef TL_EVENTS_SIGNATURE_H
#define TL_EVENTS_SIGNATURE_H

#include "tl/webhooks.h"

struct tl_webhook_headers {
    char id[64];
    char timestamp[48];
    char signature[128]; /* one for each secret */
};
struct tl_webhook_headers tl_webhook_sign(const struct tl_webhook_secret secret[2], const char *id,
                                          int64_t time_s, struct tl_bytes body);

#endif

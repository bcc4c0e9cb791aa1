/* webhooks.h -- the list `webhooks` of serve.yaml (docs/integrate/events.md). */
#ifndef TL_SERVE_SETTINGS_WEBHOOKS_H
#define TL_SERVE_SETTINGS_WEBHOOKS_H

#include "fields/fields.h"

#include "tl/webhooks.h"

#define TL_WEBHOOKS_MAX 16u

struct tl_webhook_list {
    struct tl_webhook item[TL_WEBHOOKS_MAX];
    size_t count;
};
/* Reads the secrets too.  A failure stays in `fields`, which also lends the texts. */
void tl_webhook_list_read(struct tl_fields *fields, struct tl_webhook_list *list);

#endif

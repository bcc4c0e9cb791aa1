/* The list of connectors. */
#include "private.h"

static const struct tl_connector *const connectors[] = {
    &tl_connector_quickbooks, &tl_connector_stripe, &tl_connector_tryton, &tl_connector_xero};

const struct tl_connector *tl_connector_at(size_t index)
{
    return index < TL_COUNT(connectors) ? connectors[index] : NULL;
}

const struct tl_connector *tl_connector_named(const char *name)
{
    const struct tl_connector *connector;

    for (size_t i = 0; (connector = tl_connector_at(i)) != NULL; i++)
        if (strcmp(connector->name, name) == 0)
            break;
    return connector;
}

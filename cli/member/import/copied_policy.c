/* Looks up the policies that a file's new debts name, before they are sent. */
#include "private.h"

#include "client/catalog.h"

static bool opens_under(const struct tl_batch *batch, size_t at, struct tl_bytes *policy)
{
    struct tl_entry entry;
    union tl_body body;

    if (batch->item[at].type != TL_ENTRY_AGREEMENT ||
        tl_entry_decode(&entry, &body, NULL, tl_batch_entry(batch, at)) != TL_OK)
        return false;
    *policy = body.agreement.policy;
    return true;
}

void tl_copied_policies_warn(struct tl_client *client, const char *member,
                             const struct tl_batch *batch)
{
    struct tl_json *named = tl_json_object();
    struct tl_catalog catalog = {.count = 0};
    struct tl_bytes last = TL_BYTES_NONE;
    struct tl_bytes policy;
    struct tl_why ignored = {0};

    for (size_t i = 0; i < batch->count; i++) {
        if (!opens_under(batch, i, &policy) || tl_bytes_eq(policy, last))
            continue;
        TL_TEXT(name, "%.*s", (int)policy.len, (const char *)policy.ptr);
        tl_json_set_bool(named, name, true);
        last = policy;
    }
    if (last.len > 0 && tl_catalog_read(&catalog, client, member, &ignored) == TL_OK)
        for (size_t i = 0; i < catalog.count; i++)
            if (tl_json_get(named, catalog.at[i].name) != NULL)
                tl_catalog_warn_of_copy(&catalog.at[i], client);
    tl_catalog_free(&catalog);
    tl_json_free(named);
}

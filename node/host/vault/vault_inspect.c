/* A store that only reads.  See tl/vault_inspect.h. */
#include "tl/vault_inspect.h"

#include "vault_inside.h"

#include "tl/pages.h"

#include <stdlib.h>

static enum tl_status open_parts(struct tl_vault_store *s, const struct tl_vault_store_plan *plan,
                                 struct tl_why *why)
{
    s->key = *plan->key;
    s->unsynced = (struct tl_blob_sync){.blobs = s->blobs, .whole = -1};
    s->packs.sync = &s->unsynced;
    s->shortcut = tl_pages_new(TL_VAULT_SHORTCUT_BYTES);
    if (s->shortcut == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the vault");
    if (!tl_path_join(s->blobs, sizeof s->blobs, plan->dir, "blobs"))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", plan->dir);
    return tl_vault_keys_read(&s->keys, plan->keys_a, why);
}

enum tl_status tl_vault_inspect_open(struct tl_vault_store **out,
                                     const struct tl_vault_store_plan *plan, struct tl_why *why)
{
    struct tl_vault_store *s = calloc(1, sizeof *s);
    enum tl_status st;

    if (s == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the vault");
    st = open_parts(s, plan, why);
    if (st == TL_OK)
        *out = s;
    else
        tl_vault_store_close(s);
    return st;
}

/* A blob that did not decrypt is to blame only if the node has not rewritten its key meanwhile. */
static enum tl_vault_finding unreadable(struct tl_vault_store *s, const struct tl_id *case_id,
                                        const struct tl_hash *commitment)
{
    struct tl_vault_data_key key;
    const enum tl_status st = tl_vault_key_of(s, case_id, commitment, &key);

    tl_wipe(&key, sizeof key);
    return st == TL_OK ? TL_VAULT_LOST : TL_VAULT_INTACT;
}

enum tl_vault_finding tl_vault_inspect_person(struct tl_vault_store *s, const struct tl_id *case_id,
                                              const struct tl_hash *commitment)
{
    struct tl_vault_slot slot;
    struct tl_stored_blob stored;

    if (!tl_vault_keys_slot(s->keys, case_id, commitment->b, &slot))
        return TL_VAULT_NO_KEY;
    if (tl_vault_store_has(s, case_id, commitment, false))
        return TL_VAULT_INTACT;
    return tl_vault_blob_read(s, &slot, &stored) == TL_OK ? unreadable(s, case_id, commitment)
                                                          : TL_VAULT_LOST;
}

enum tl_vault_finding tl_vault_inspect_document(struct tl_vault_store *s,
                                                const struct tl_document_place *place,
                                                struct tl_buf room)
{
    struct tl_vault_slot slot;
    struct tl_document_head head;
    enum tl_status st;

    if (!tl_vault_keys_slot(s->keys, &place->case_id, place->commitment.b, &slot))
        return TL_VAULT_NO_KEY;
    if (!tl_document_store_has(s, place))
        return TL_VAULT_LOST;
    st = tl_document_store_read(s, place, &head, &room);
    tl_wipe(&head, sizeof head);
    tl_wipe(room.ptr, room.len);
    return st == TL_OK ? TL_VAULT_INTACT : unreadable(s, &place->case_id, &place->commitment);
}

/* Data keys under the member's vault key: locked for a packed blob, else sealed, as earlier
 * releases expect.  See vault_inside.h. */
#include "vault_inside.h"

#include "tl/check.h"
#include "tl/pages.h"

#include <string.h>

static struct tl_vault_shortcut *shortcut_of(struct tl_vault_store *s,
                                             const struct tl_vault_slot *slot)
{
    return &s->shortcut[tl_vault_keys_number(s->keys, &slot->case_id, slot->mark) %
                        TL_VAULT_SHORTCUTS];
}

static struct tl_bytes mark_of(const struct tl_vault_slot *slot)
{
    return tl_bytes(slot->mark, sizeof slot->mark);
}

static enum tl_status keep_sealed(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                  const struct tl_vault_data_key *key)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
    struct tl_vault_shortcut shortcut;
    enum tl_status st = tl_vault_seal_short(sealed, &shortcut, key, &s->key.pub);

    if (st == TL_OK)
        st = tl_vault_keys_put(s->keys, slot, sealed);
    if (st == TL_OK)
        *shortcut_of(s, slot) = shortcut;
    tl_wipe(&shortcut, sizeof shortcut);
    return st;
}

enum tl_status tl_vault_key_keep(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                 const struct tl_vault_data_key *key)
{
    uint8_t locked[TL_VAULT_SEALED_BYTES] = {0};

    if (slot->place.pack == 0)
        return keep_sealed(s, slot, key);
    tl_vault_lock(locked, key, mark_of(slot), &s->key.sec);
    return tl_vault_keys_put(s->keys, slot, locked);
}

/* The receiver's series, else an unused one, else any. */
static struct tl_vault_series *series_to(struct tl_vault_store *s, const struct tl_pubkey *to)
{
    for (struct tl_vault_series *at = s->sending; at < s->sending + TL_VAULT_SERIES; at++) {
        if (!at->begun || memcmp(at->to.b, to->b, sizeof to->b) == 0)
            return at;
    }
    return &s->sending[to->b[0] % TL_VAULT_SERIES];
}

enum tl_status tl_vault_key_seal(struct tl_vault_store *s, uint8_t out[TL_VAULT_SEALED_BYTES],
                                 const struct tl_vault_data_key *key, struct tl_bytes blob,
                                 const struct tl_pubkey *to)
{
    if (!s->packing)
        return tl_vault_seal(out, key, to);
    return tl_vault_seal_next(out, series_to(s, to), key, blob, to);
}

enum tl_status tl_vault_key_unseal(struct tl_vault_store *s, struct tl_bytes sealed,
                                   struct tl_bytes blob, struct tl_vault_data_key *key)
{
    struct tl_vault_series *series;
    enum tl_status st;

    if (sealed.len != TL_VAULT_SEALED_BYTES)
        return TL_ERR_SIGNATURE;
    series = &s->receiving[sealed.ptr[0] % TL_VAULT_SERIES];
    st = tl_vault_unseal_next(key, series, sealed.ptr, blob, &s->key.pub, &s->key.sec);
    for (uint32_t i = 0; i < s->former_count && st != TL_OK; i++)
        st = tl_vault_unseal_next(key, series, sealed.ptr, blob, &s->former[i].pub,
                                  &s->former[i].sec);
    return st;
}

static bool opens(const struct tl_keyfile *with, const struct tl_vault_slot *slot,
                  const uint8_t stored[TL_VAULT_SEALED_BYTES], struct tl_vault_data_key *key)
{
    if (slot->place.pack != 0)
        return tl_vault_unlock(key, stored, mark_of(slot), &with->sec) == TL_OK;
    return tl_vault_unseal(key, tl_bytes(stored, TL_VAULT_SEALED_BYTES), &with->pub, &with->sec) ==
           TL_OK;
}

static bool opens_now(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                      const uint8_t stored[TL_VAULT_SEALED_BYTES], struct tl_vault_data_key *key)
{
    if (slot->place.pack != 0)
        return opens(&s->key, slot, stored, key);
    return tl_vault_unseal_short(key, shortcut_of(s, slot), stored, &s->key.pub, &s->key.sec) ==
           TL_OK;
}

/* TL_ERR_CORRUPT: the slot is damaged, or no vault key of ours opens it. */
static enum tl_status open_slot(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                struct tl_vault_data_key *key, bool *former)
{
    uint8_t stored[TL_VAULT_SEALED_BYTES];
    const enum tl_status st = tl_vault_keys_get(s->keys, &slot->case_id, slot->mark, stored);

    *former = false;
    if (st != TL_OK || opens_now(s, slot, stored, key))
        return st;
    for (uint32_t i = 0; i < s->former_count && !*former; i++)
        *former = opens(&s->former[i], slot, stored, key);
    return *former ? TL_OK : TL_ERR_CORRUPT;
}

enum tl_status tl_vault_key_of(struct tl_vault_store *s, const struct tl_id *id,
                               const struct tl_hash *commitment, struct tl_vault_data_key *key)
{
    struct tl_vault_slot slot;
    bool former;

    if (!tl_vault_keys_slot(s->keys, id, commitment->b, &slot))
        return TL_ERR_NOT_FOUND;
    return open_slot(s, &slot, key, &former);
}

enum tl_status tl_vault_key_destroy(struct tl_vault_store *s, const struct tl_vault_slot *slot)
{
    if (slot->place.pack == 0)
        tl_wipe(shortcut_of(s, slot), sizeof *s->shortcut);
    /* They would open parcels of erased data. */
    tl_wipe(s->sending, sizeof s->sending);
    tl_wipe(s->receiving, sizeof s->receiving);
    return tl_vault_keys_destroy(s->keys, &slot->case_id, slot->mark);
}

/* ---- another vault key ---- */

enum tl_status tl_vault_store_turn(struct tl_vault_store *s, const struct tl_keyfile *key)
{
    TL_CHECK(key->role == TL_KEY_VAULT);
    if (memcmp(s->key.pub.b, key->pub.b, sizeof key->pub.b) == 0)
        return TL_OK;
    if (s->former_count == TL_VAULT_FORMER_MAX)
        return TL_ERR_LIMIT;
    s->former[s->former_count++] = s->key;
    s->key = *key;
    tl_wipe(s->receiving, sizeof s->receiving);
    tl_pages_give_back(s->shortcut, TL_VAULT_SHORTCUT_BYTES);
    return TL_OK;
}

static enum tl_status reseal_one(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                 struct tl_vault_reseal *pass)
{
    struct tl_vault_data_key key;
    bool former;
    enum tl_status st = open_slot(s, slot, &key, &former);

    if (st == TL_ERR_CORRUPT) {
        pass->closed++;
        return TL_OK;
    }
    if (former) {
        st = tl_vault_key_keep(s, slot, &key);
        pass->sealed += st == TL_OK;
    }
    tl_wipe(&key, sizeof key);
    return st;
}

enum tl_status tl_vault_store_reseal(struct tl_vault_store *s, struct tl_vault_reseal *pass,
                                     uint32_t count)
{
    struct tl_vault_slot slot;
    enum tl_status st = TL_OK;

    for (uint32_t i = 0; i < count && st == TL_OK && !pass->over; i++) {
        pass->over = !tl_vault_keys_at(s->keys, &pass->at, &slot);
        if (!pass->over)
            st = reseal_one(s, &slot, pass);
    }
    return st;
}

void tl_vault_store_forget(struct tl_vault_store *s)
{
    tl_wipe(s->former, sizeof s->former);
    tl_wipe(s->receiving, sizeof s->receiving);
    s->former_count = 0;
}

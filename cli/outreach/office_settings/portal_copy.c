/* Seals and opens the portal's settings. */
#include "portal_copy.h"

#include "changes.h"

#include "base/mem.h"

#include "tl/vault_box.h"

#define COPY "portal"

static struct tl_vault_data_key key_of(const struct tl_keyfile *portal)
{
    struct tl_vault_data_key key;
    struct tl_hash hash;

    static_assert(sizeof key == sizeof hash, "a hash is a key");
    tl_hash_domain(&hash, "tallystick/portal-settings/v1",
                   tl_bytes(portal->sec.b, sizeof portal->sec.b));
    memcpy(&key, &hash, sizeof key);
    tl_wipe(&hash, sizeof hash);
    return key;
}

struct tl_json *tl_portal_copy_open(struct tl_records *records, const struct tl_keyfile *portal)
{
    struct tl_json *copy = tl_settings_copy(records, COPY);
    const char *hex = tl_json_get_str(copy, "sealed");
    const size_t len = strlen(hex) / 2u;
    uint8_t *memory = tl_mem_new(len + 1u, 2);
    struct tl_buf plain = tl_buf(memory + len, len);
    struct tl_vault_data_key key = key_of(portal);
    struct tl_json *settings = NULL;

    if (len >= TL_VAULT_OVERHEAD && tl_unhex(memory, len, hex) &&
        tl_vault_decrypt(&plain, &key, tl_bytes_str(COPY), tl_bytes(memory, len)) == TL_OK)
        settings = tl_json_try(tl_buf_bytes(&plain));
    tl_wipe(&key, sizeof key);
    tl_mem_free_wiped(memory, 2u * len);
    tl_json_free(copy);
    return settings;
}

bool tl_portal_copy_exists(struct tl_records *records)
{
    struct tl_json *copy = tl_settings_copy(records, COPY);
    const bool exists = tl_json_get(copy, "sealed") != NULL;

    tl_json_free(copy);
    return exists;
}

static void seal(struct tl_records *records, const struct tl_keyfile *portal, const char *text)
{
    const size_t len = strlen(text) + TL_VAULT_OVERHEAD;
    struct tl_buf sealed = tl_buf(tl_mem_new(len, 1), len);
    struct tl_vault_data_key key = key_of(portal);
    struct tl_json *copy = tl_json_object();

    tl_vault_encrypt(&sealed, &key, tl_bytes_str(COPY), tl_bytes_str(text));
    tl_wipe(&key, sizeof key);
    tl_json_set(copy, "sealed", tl_json_hex(tl_buf_bytes(&sealed)));
    tl_settings_copy_keep(records, COPY, copy);
    tl_json_free(copy);
    tl_mem_free(sealed.ptr);
}

void tl_portal_copy_keep(struct tl_records *records, const struct tl_keyfile *portal,
                         const struct tl_json *settings)
{
    struct tl_json *kept = tl_portal_copy_open(records, portal);
    char *before = kept != NULL ? tl_json_dump_sorted(kept) : tl_mem_copy("", 0);
    char *text = tl_json_dump_sorted(settings);

    if (strcmp(before, text) != 0)
        seal(records, portal, text);
    tl_wipe(before, strlen(before));
    tl_wipe(text, strlen(text));
    tl_mem_free(before);
    tl_mem_free(text);
    tl_json_free(kept);
}

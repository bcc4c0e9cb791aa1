#include "code.h"

#include "base/mem.h"

#include "tl/address.h"
#include "tl/epoch.h"
#include "tl/hash.h"
#include "tl/vault_box.h"

#include <ctype.h>

#define SCHEME    "tally:"
#define NAME_SET  "abcdefghijklmnopqrstuvwxyz0123456789-"
#define TAIL_SIZE (TL_JOIN_SECRET_BYTES + TL_JOIN_PIN_BYTES)

bool tl_join_name_ok(const char *name)
{
    const size_t len = strlen(name);

    return len >= 1 && len <= TL_MEMBER_ID_MAX && name[0] != '-' && name[len - 1u] != '-' &&
           strspn(name, NAME_SET) == len;
}

bool tl_join_address_ok(const char *address)
{
    const size_t len = strlen(address);
    struct tl_why ignored = {0};

    return len <= TL_ADDRESS_MAX &&
           strspn(address, NAME_SET "ABCDEFGHIJKLMNOPQRSTUVWXYZ._:[]") == len &&
           tl_address_check(tl_bytes_str(address), &ignored) == TL_OK;
}

void tl_join_code_text(char out[TL_JOIN_CODE_TEXT], const struct tl_join_code *code)
{
    char secret[2u * TL_JOIN_SECRET_BYTES + 1u];
    char pin[2u * TL_JOIN_PIN_BYTES + 1u];

    tl_hex(secret, tl_bytes(code->secret, sizeof code->secret));
    tl_hex(pin, tl_bytes(code->pin, sizeof code->pin));
    TL_FORMAT_INTO(out, TL_JOIN_CODE_TEXT, SCHEME "%s/%s/%s%s", code->contact, code->member, secret,
                   pin);
}

static bool parts_read(struct tl_join_code *out, char *text)
{
    char *member = strchr(text, '/');
    char *hex = member != NULL ? strchr(member + 1, '/') : NULL;
    uint8_t tail[TAIL_SIZE];

    if (hex == NULL || strncmp(text, SCHEME, strlen(SCHEME)) != 0)
        return false;
    *member++ = *hex++ = '\0';
    text += strlen(SCHEME);
    if (!tl_join_address_ok(text) || !tl_join_name_ok(member) || strlen(hex) != 2u * TAIL_SIZE ||
        !tl_unhex(tail, sizeof tail, hex))
        return false;
    memcpy(out->contact, text, strlen(text) + 1u);
    memcpy(out->member, member, strlen(member) + 1u);
    memcpy(out->secret, tail, sizeof out->secret);
    memcpy(out->pin, tail + sizeof out->secret, sizeof out->pin);
    return true;
}

enum tl_status tl_join_code_read(struct tl_join_code *out, const char *text, struct tl_why *why)
{
    char joined[TL_JOIN_CODE_TEXT];
    size_t len = 0;

    for (; *text != '\0' && len + 1u < sizeof joined; text++)
        if (strchr(" \t\r\n", *text) == NULL)
            joined[len++] = *text;
    joined[len] = '\0';
    if (*text == '\0' && parts_read(out, joined))
        return TL_OK;
    return tl_why_set(why, TL_ERR_USAGE,
                      "this is not a whole invitation: copy all of it, from '" SCHEME "' on");
}

/* ---- messages ---- */

static struct tl_hash hash_of(const char *domain, struct tl_bytes first, struct tl_bytes second)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, domain);
    tl_hasher_put(&hasher, first);
    if (second.len > 0)
        tl_hasher_put(&hasher, second);
    tl_hasher_done(&hasher, &hash);
    return hash;
}

/* Each answer has a key of its own, so none passes for a request or for another answer. */
static struct tl_vault_data_key key_of(const uint8_t *secret, struct tl_bytes request)
{
    const struct tl_hash hash =
        hash_of("tallystick/invitation/v1", tl_bytes(secret, TL_JOIN_SECRET_BYTES), request);
    struct tl_vault_data_key key;

    memcpy(key.b, hash.b, sizeof key.b);
    return key;
}

struct tl_bytes tl_join_seal(const uint8_t secret[TL_JOIN_SECRET_BYTES], struct tl_bytes request,
                             const struct tl_json *message)
{
    const struct tl_vault_data_key key = key_of(secret, request);
    char *text = tl_json_dump(message);
    const size_t size = strlen(text) + TL_VAULT_OVERHEAD;
    struct tl_buf out = tl_buf(tl_mem_new(size, 1), size);

    tl_vault_encrypt(&out, &key, tl_bytes_str(TL_JOIN_PATH), tl_bytes_str(text));
    tl_mem_free(text);
    return tl_buf_bytes(&out);
}

struct tl_json *tl_join_open(const uint8_t secret[TL_JOIN_SECRET_BYTES], struct tl_bytes request,
                             struct tl_bytes sealed)
{
    const struct tl_vault_data_key key = key_of(secret, request);
    struct tl_json *message = NULL;
    struct tl_buf plain;

    if (sealed.len <= TL_VAULT_OVERHEAD)
        return NULL;
    plain = tl_buf(tl_mem_new(sealed.len, 1), sealed.len);
    if (tl_vault_decrypt(&plain, &key, tl_bytes_str(TL_JOIN_PATH), sealed) == TL_OK)
        message = tl_json_try(tl_buf_bytes(&plain));
    tl_mem_free(plain.ptr);
    return message;
}

/* ---- fingerprints ---- */

void tl_join_fingerprint(char out[TL_FINGERPRINT_TEXT], const struct tl_member *member,
                         const struct tl_hash *chain_id)
{
    struct tl_buf bytes = tl_buf(tl_mem_new(TL_EPOCH_PLAN_MAX, 1), TL_EPOCH_PLAN_MAX);
    struct tl_hash hash;

    tl_record_write(&tl_member_record, member, &bytes);
    hash = hash_of("tallystick/member-fingerprint/v1", tl_bytes(chain_id->b, sizeof chain_id->b),
                   tl_buf_bytes(&bytes));
    tl_mem_free(bytes.ptr);
    for (size_t group = 0; group < TL_FINGERPRINT_TEXT / 5u; group++) {
        tl_hex(out + 5u * group, tl_bytes(hash.b + 2u * group, 2));
        out[5u * group + 4u] = '-';
    }
    out[TL_FINGERPRINT_TEXT - 1u] = '\0';
}

bool tl_join_fingerprint_is(const char *fingerprint, const char *typed)
{
    if (*fingerprint == '\0')
        return false;
    for (;; fingerprint++, typed++) {
        fingerprint += strspn(fingerprint, "-");
        typed += strspn(typed, "- ");
        if (*fingerprint != tolower((unsigned char)*typed))
            return false;
        if (*typed == '\0')
            return true;
    }
}

/* The adapter to libsodium's Argon2id. */
#include "password.h"

#include "base/words.h"

#include "tl/check.h"
#include "tl/staff.h"

#include <sodium.h>

/* The OWASP Password Storage Cheat Sheet's values.  Each hash names its own, so they can rise. */
#define PASSES       2u
#define MEMORY_BYTES ((size_t)19 << 20)

_Static_assert(TL_PASSWORD_HASH_TEXT == crypto_pwhash_STRBYTES, "libsodium's size");

struct typed {
    uint8_t room[4u * TL_STAFF_PASSWORD_MAX];
    struct tl_bytes text;
    size_t characters;
};

/* Keyboards differ in how they write an accent, and phones add a space after a word. */
static void normalize(struct typed *out, const char *password)
{
    struct tl_buf buf = tl_buf(out->room, sizeof out->room);
    const struct tl_bytes text =
        tl_word_clean(&buf, tl_bytes_str(password != NULL ? password : ""));

    TL_CHECK(sodium_init() >= 0);
    out->text = tl_bytes(out->room, buf.full ? 0 : text.len);
    out->characters = buf.full ? SIZE_MAX : 0;
    for (struct tl_bytes rest = out->text; rest.len > 0; out->characters++)
        (void)tl_word_next(&rest);
}

static bool make(char hash[TL_PASSWORD_HASH_TEXT], const struct typed *typed)
{
    return crypto_pwhash_str_alg(hash, (const char *)typed->room, typed->text.len, PASSES,
                                 MEMORY_BYTES, crypto_pwhash_ALG_ARGON2ID13) == 0;
}

enum tl_status tl_password_hash(char hash[TL_PASSWORD_HASH_TEXT], const char *password,
                                const char *field, struct tl_why *why)
{
    struct typed typed;
    enum tl_status status = TL_OK;

    normalize(&typed, password);
    if (typed.characters < TL_STAFF_PASSWORD_MIN)
        status = tl_why_field(why, TL_ERR_USAGE, field, "a password needs at least %u characters",
                              TL_STAFF_PASSWORD_MIN);
    else if (typed.characters > TL_STAFF_PASSWORD_MAX)
        status = tl_why_field(why, TL_ERR_USAGE, field, "a password can have at most %u characters",
                              TL_STAFF_PASSWORD_MAX);
    else if (!make(hash, &typed))
        status = tl_why_set(why, TL_ERR_NO_MEMORY, "there is no memory to hash the password");
    tl_wipe(&typed, sizeof typed);
    return status;
}

bool tl_password_matches(const char *hash, const char *password)
{
    char unused[TL_PASSWORD_HASH_TEXT];
    struct typed typed;
    bool matches = false;

    normalize(&typed, password);
    if (hash[0] == '\0')
        (void)make(unused, &typed);
    else
        matches = crypto_pwhash_str_verify(hash, (const char *)typed.room, typed.text.len) == 0;
    tl_wipe(&typed, sizeof typed);
    return matches;
}

/* The adapter to libsodium's Argon2id, and to zxcvbn. */
#include "password.h"

#include "base/ascii.h"
#include "base/words.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/staff.h"

#include <sodium.h>
#include <zxcvbn.h>

/* The OWASP Password Storage Cheat Sheet's values.  Each hash names its own, so they can rise. */
#define PASSES       2u
#define MEMORY_BYTES ((size_t)19 << 20)

static_assert(TL_PASSWORD_HASH_TEXT == crypto_pwhash_STRBYTES, "libsodium's size");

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

/* ---- what is easy to guess (NIST SP 800-63B, 5.1.1.2) ---- */

#define UNIT_LEAST 5u /* bytes of a word that is repeated or has digits added */
#define BITS_LEAST 22 /* more than a common password or a single word has */

/* "abcabcabc" is as weak as "abc". */
static struct tl_bytes unit_of(struct tl_bytes text)
{
    for (size_t len = 1; 2u * len <= text.len; len++)
        if (memcmp(text.ptr, text.ptr + len, text.len - len) == 0)
            return tl_bytes(text.ptr, len);
    return text;
}

static bool is_known(struct tl_bytes word, const char *login)
{
    char text[4u * TL_STAFF_PASSWORD_MAX + 1u];
    char mailbox[4u * TL_STAFF_PASSWORD_MAX + 1u];
    const char *own_words[] = {"tallystick", login, mailbox, NULL};
    bool known;

    TL_FORMAT(text, "%.*s", (int)word.len, (const char *)word.ptr);
    TL_FORMAT(mailbox, "%.*s", (int)strcspn(login, "@"), login);
    known = word.len < UNIT_LEAST || ZxcvbnMatch(text, own_words, NULL) < BITS_LEAST;
    tl_wipe(text, sizeof text);
    return known;
}

static bool is_guessable(struct tl_bytes text, const char *login)
{
    static const char padding[] = "0123456789 !?.#$*@_-";

    return is_known(unit_of(text), login) ||
           is_known(unit_of(tl_trimmed(text, padding, padding)), login);
}

enum tl_status tl_password_hash(char hash[TL_PASSWORD_HASH_TEXT], struct tl_new_password password,
                                struct tl_why *why)
{
    const char *field = password.field;
    struct typed typed;
    enum tl_status status = TL_OK;

    normalize(&typed, password.text);
    if (typed.characters < TL_STAFF_PASSWORD_MIN)
        status = tl_why_field(why, TL_ERR_USAGE, field, "a password needs at least %u characters",
                              TL_STAFF_PASSWORD_MIN);
    else if (typed.characters > TL_STAFF_PASSWORD_MAX)
        status = tl_why_field(why, TL_ERR_USAGE, field, "a password can have at most %u characters",
                              TL_STAFF_PASSWORD_MAX);
    else if (is_guessable(typed.text, password.login != NULL ? password.login : ""))
        status = tl_why_field(why, TL_ERR_USAGE, field,
                              "this password is easy to guess: it is a common one, your login, or "
                              "mostly digits; try four random words");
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

/* Keys and codes of authenticator apps. */
#include "totp.h"

#include "base/hmac_sha1.h"

#include "tl/staff.h"

#define STEP_S     30
#define DIGITS     6u
#define MODULUS    1000000u
#define CHARACTERS (TL_STAFF_TOTP_TEXT - 1u)

static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"; /* RFC 4648, section 6 */

void tl_staff_totp_new(char key[TL_STAFF_TOTP_TEXT])
{
    tl_random(key, CHARACTERS);
    for (size_t i = 0; i < CHARACTERS; i++)
        key[i] = alphabet[(uint8_t)key[i] % 32u];
    key[CHARACTERS] = '\0';
}

bool tl_totp_key_read(uint8_t key[TL_TOTP_KEY_BYTES], const char *text)
{
    uint32_t bits = 0;
    uint32_t count = 0;

    if (text == NULL || strlen(text) != CHARACTERS || strspn(text, alphabet) != CHARACTERS)
        return false;
    for (; *text != '\0'; text++) {
        bits = (bits & 0xffu) << 5 | (uint32_t)(strchr(alphabet, *text) - alphabet);
        count += 5;
        if (count >= 8) {
            count -= 8;
            *key++ = (uint8_t)(bits >> count);
        }
    }
    return true;
}

/* RFC 4226, section 5.3. */
static uint32_t code_at(const uint8_t key[TL_TOTP_KEY_BYTES], int64_t step)
{
    uint8_t counter[8];
    uint8_t mac[TL_SHA1_BYTES];
    const uint8_t *at;

    for (size_t i = 0; i < sizeof counter; i++)
        counter[i] = (uint8_t)((uint64_t)step >> (56u - 8u * i));
    tl_hmac_sha1(mac, tl_bytes(key, TL_TOTP_KEY_BYTES), tl_bytes(counter, sizeof counter));
    at = mac + (mac[19] & 15u);
    return ((at[0] & 127u) << 24 | (uint32_t)at[1] << 16 | (uint32_t)at[2] << 8 | at[3]) % MODULUS;
}

bool tl_totp_accept(const uint8_t key[TL_TOTP_KEY_BYTES], const char *code, int64_t now_s,
                    int64_t *step)
{
    uint32_t given = 0;
    size_t digits = 0;

    for (const char *at = code; at != NULL && *at != '\0'; at++) {
        if (*at == ' ')
            continue;
        if (*at < '0' || *at > '9' || ++digits > DIGITS)
            return false;
        given = given * 10u + (uint32_t)(*at - '0');
    }
    for (int64_t at = now_s / STEP_S - 1; digits == DIGITS && at <= now_s / STEP_S + 1; at++) {
        if (at > *step && code_at(key, at) == given) {
            *step = at;
            return true;
        }
    }
    return false;
}

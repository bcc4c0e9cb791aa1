/* Makes the keys of authenticator apps, and checks their codes with liboath. */
#include "totp.h"

#include "tl/check.h"
#include "tl/staff.h"

#include <liboath/oath.h>
#include <pthread.h>

#define STEP_S     30
#define DIGITS     6u
#define CHARACTERS (TL_STAFF_TOTP_TEXT - 1u)

static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"; /* RFC 4648, section 6 */

void tl_staff_totp_new(char key[TL_STAFF_TOTP_TEXT])
{
    tl_random(key, CHARACTERS);
    for (size_t i = 0; i < CHARACTERS; i++)
        key[i] = alphabet[(uint8_t)key[i] % 32u];
    key[CHARACTERS] = '\0';
}

/* liboath can decode base 32, but frees its copy of the key without wiping it. */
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

static void start(void)
{
    TL_CHECK(oath_init() == OATH_OK);
}

bool tl_totp_accept(const uint8_t key[TL_TOTP_KEY_BYTES], const char *code, int64_t now_s,
                    int64_t *step)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    char digits[DIGITS + 2u] = "";
    size_t len = 0;
    uint64_t found = 0;

    for (const char *at = code; at != NULL && *at != '\0' && len <= DIGITS; at++)
        if (*at != ' ')
            digits[len++] = *at;
    (void)pthread_once(&once, start);
    if (len != DIGITS ||
        oath_totp_validate4((const char *)key, TL_TOTP_KEY_BYTES, now_s, STEP_S, 0, 1, NULL, &found,
                            0, digits) < 0 ||
        (int64_t)found <= *step)
        return false;
    *step = (int64_t)found;
    return true;
}

/* totp.h -- codes of authenticator apps: RFC 6238 with SHA-1, 30 seconds and 6 digits.  Pure. */
#ifndef TL_STAFF_TOTP_H
#define TL_STAFF_TOTP_H

#include <stdint.h>

#define TL_TOTP_KEY_BYTES 20u

/* From 32 characters of base 32. */
bool tl_totp_key_read(uint8_t key[TL_TOTP_KEY_BYTES], const char *text);
/* The code is that of this time step or one beside it, and later than *step, which it then sets.
 * Spaces in it do not count. */
bool tl_totp_accept(const uint8_t key[TL_TOTP_KEY_BYTES], const char *code, int64_t now_s,
                    int64_t *step);

#endif

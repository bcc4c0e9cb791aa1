/* Makes a payment reference of a case's id. */
#include "pay_reference.h"

#include "tl/basics.h"
#include "tl/hash.h"

#include <inttypes.h>
#include <stdio.h>

#define BODIES UINT64_C(1000000000000)
/* "RF00" as ISO 11649 counts it: R is 27 and F is 15. */
#define RF00 UINT64_C(271500)

void tl_pay_reference_digits(char out[TL_PAY_REFERENCE_DIGITS + 1u], const struct tl_id *id)
{
    struct tl_hash hash;
    uint64_t body;

    tl_hash_domain(&hash, "tallystick/payment-reference/v1", tl_bytes(id->b, TL_ID_BYTES));
    body = tl_get_u64be(hash.b) % BODIES;
    TL_FORMAT_INTO(out, TL_PAY_REFERENCE_DIGITS + 1u, "%02u%012" PRIu64,
                   (unsigned)(98u - (body * 1000000u + RF00) % 97u), body);
}

const char *tl_pay_reference(char out[TL_PAY_REFERENCE_TEXT], const struct tl_id *id)
{
    char digits[TL_PAY_REFERENCE_DIGITS + 1u];

    tl_pay_reference_digits(digits, id);
    TL_FORMAT_INTO(out, TL_PAY_REFERENCE_TEXT, "RF%.2s %.4s %.4s %.4s", digits, digits + 2,
                   digits + 6, digits + 10);
    return out;
}

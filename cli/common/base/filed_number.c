/* Finds the document's own number in that of a list's credit or payment. */
#include "filed_number.h"

#include "tl/basics.h"

#define DIGEST 9u /* a dash and eight hex digits */

static bool is_digest(const uint8_t *at)
{
    for (size_t i = 1; i < DIGEST; i++)
        if (at[i] == '\0' || strchr("0123456789abcdef", at[i]) == NULL)
            return false;
    return at[0] == '-';
}

struct tl_filed_number tl_filed_number(struct tl_bytes filed)
{
    static const char *const kinds[][2] = {{"credit-", "Credit"}, {"payment-", "Payment"}};

    for (size_t i = 0; i < TL_COUNT(kinds); i++) {
        const size_t len = strlen(kinds[i][0]);

        if (filed.len > len + DIGEST && memcmp(filed.ptr, kinds[i][0], len) == 0 &&
            is_digest(filed.ptr + filed.len - DIGEST))
            return (struct tl_filed_number){
                .kind = kinds[i][1], .number = tl_bytes(filed.ptr + len, filed.len - len - DIGEST)};
    }
    return (struct tl_filed_number){.number = filed};
}

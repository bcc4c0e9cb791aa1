/* Any text as corrections changes only the history, makes no month later, and gives the same result
 * a second time. */
#include "fuzz.h"

#include "metro2/private.h"
#include "tl/check.h"

#include <stdio.h>
#include <string.h>

#define TODAY 20560 /* 2026-04-17 */

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const size_t at = tl_metro2_place(TL_METRO2_BASE_PAYMENT_HISTORY_PROFILE)->start - 1u;
    uint8_t base[3][TL_METRO2_MAIN_BYTES];

    tl_metro2_blank(base[0], TL_METRO2_BASE);
    TL_CHECK(tl_metro2_set_date(base[0], TL_METRO2_BASE_DATE_ACCOUNT_INFORMATION, TODAY));
    memcpy(base[0] + at, "666543210000123456DDBBBB", TL_METRO2_PHP_MONTHS);
    memcpy(base[1], base[0], sizeof base[0]);
    if (tl_metro2_months_correct(base[1], tl_bytes(data, size), TODAY) != NULL)
        return 0;
    for (size_t i = 0; i < sizeof base[0]; i++)
        TL_CHECK(base[1][i] == base[0][i] || (i >= at && i < at + TL_METRO2_PHP_MONTHS &&
                                              (base[1][i] < base[0][i] || base[1][i] == 'D')));
    memcpy(base[2], base[1], sizeof base[1]);
    TL_CHECK(tl_metro2_months_correct(base[2], tl_bytes(data, size), TODAY) == NULL);
    TL_CHECK(memcmp(base[2], base[1], sizeof base[1]) == 0);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    struct tl_buf buf = tl_buf(out, cap);

    for (uint64_t left = 1 + gen_below(gen, 4); left > 0; left--) {
        const unsigned year = 2023u + (unsigned)gen_below(gen, 4);
        const unsigned month = 1u + (unsigned)gen_below(gen, 12);
        char text[32];

        (void)snprintf(text, sizeof text, "%u%02u=%c ", year, month, "0013D"[gen_below(gen, 5)]);
        tl_buf_put(&buf, text, strlen(text));
    }
    return buf.len;
}

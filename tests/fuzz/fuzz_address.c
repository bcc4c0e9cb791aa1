/* Any text is read as an address, and blanks around it change nothing. */
#include "fuzz.h"

#include "base/address.h"
#include "tl/check.h"

#include <string.h>

static uint8_t padded[FUZZ_BYTES_MAX + 2u];

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct tl_bytes text = tl_bytes(data, size);
    struct tl_address_region plain;
    struct tl_address_region spaced;

    if (size == 0 || size > FUZZ_BYTES_MAX)
        return 0;
    padded[0] = padded[size + 1u] = ' ';
    memcpy(padded + 1, data, size);
    plain = tl_address_read(text);
    spaced = tl_address_read(tl_bytes(padded, size + 2u));
    TL_CHECK(plain.named == spaced.named && plain.by_code == spaced.by_code &&
             plain.country == spaced.country);
    TL_CHECK(!tl_address_code(text).new_york_city ||
             strcmp(tl_address_code(text).by_code->code, "NY") == 0);
    TL_CHECK(tl_state_code(text) == NULL || tl_address_region(text) != NULL);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const words[] = {
        "12 Elm St", ", ",  " ",  "\n", "Seattle", "WA",    "N.Y.", "98101",   "-1234",
        "10001",     "USA", "ON", "CA", "R3C 0A1", "Apt 4", "#",    "Germany", "New Mexico"};
    struct tl_buf buf = tl_buf(out, cap);

    for (uint64_t left = 1 + gen_below(gen, 1 + gen_below(gen, 80)); left > 0; left--) {
        const char *word = words[gen_below(gen, sizeof words / sizeof words[0])];

        tl_buf_put(&buf, word, strlen(word));
        tl_buf_put(&buf, " ", (size_t)gen_below(gen, 2));
    }
    return buf.len;
}

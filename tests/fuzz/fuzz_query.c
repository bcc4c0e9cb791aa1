/* Any text is an address.  A parameter that is read from it can be written and read again. */
#include "fuzz.h"

#include "base/mem.h"
#include "oauth/query.h"
#include "tl/check.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *address = tl_mem_copy(size > 0 ? (const char *)data : "", size);
    char *value = tl_query_value(address, "code");

    if (value != NULL) {
        char *written = tl_query_write("/?a=1", &(struct tl_query_pair){"code", value}, 1);
        char *again = tl_query_value(written, "code");

        TL_CHECK(again != NULL && strcmp(again, value) == 0);
        tl_mem_free_secret(again);
        tl_mem_free_secret(written);
    }
    tl_mem_free_secret(value);
    tl_mem_free(address);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const words[] = {"&state=", "4", "%2F", "%25", "%",
                                        "+",       "#", "&",   "=",   "ab"};
    struct tl_buf buf = tl_buf(out, cap);

    tl_buf_put(&buf, "/?code=", 7);
    for (uint64_t left = gen_below(gen, 8); left > 0; left--) {
        const char *word = words[gen_below(gen, sizeof words / sizeof words[0])];

        tl_buf_put(&buf, word, strlen(word));
    }
    return buf.len;
}

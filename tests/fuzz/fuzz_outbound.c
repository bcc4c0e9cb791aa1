/* Any text can be judged as a rule of outbound.yaml, and is well formed for all servers or none. */
#include "fuzz.h"

#include "http/outbound.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct tl_destination first = {"a.example.com", {0x20, 0x01, 0x0d, 0xb8}, 443};
    const struct tl_destination second = {"", {0}, 25};
    char rule[400] = "";

    if (size == 0 || size >= sizeof rule)
        return 0;
    (void)memcpy(rule, data, size);
    if ((tl_outbound_judge(rule, &first) == TL_OUTBOUND_MALFORMED) !=
        (tl_outbound_judge(rule, &second) == TL_OUTBOUND_MALFORMED))
        abort();
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const rules[] = {"a.example.com:443", "*.example.com", "192.0.2.0/24:25",
                                        "[2001:db8::]/32:443"};
    const char *rule = rules[gen_below(gen, sizeof rules / sizeof rules[0])];
    struct tl_buf buf = tl_buf(out, cap);

    tl_buf_put(&buf, rule, strlen(rule));
    return buf.len;
}

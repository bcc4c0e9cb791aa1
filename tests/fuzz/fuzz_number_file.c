/* Each line of a sale's file is refused, is blank, or gives its whole number. */
#include "fuzz.h"

#include "sales/number_file.h"
#include "tl/check.h"

#include <string.h>

/* A byte that is part of a number, and not of the space around it. */
static bool counts(uint8_t byte)
{
    return byte != ' ' && byte != '\t' && byte != '\r' && byte != '\n';
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_number_file file = {.rest = tl_bytes(data, size)};
    const size_t from = size >= 3 && memcmp(data, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    size_t given = 0;
    size_t there = 0;

    while (tl_number_file_next(&file)) {
        TL_CHECK(file.number[0] != '\0' && tl_utf8_ok(tl_bytes_str(file.number)));
        for (const char *at = file.number; *at != '\0'; at++)
            given += counts((uint8_t)*at);
    }
    for (size_t i = from; i < size; i++)
        there += counts(data[i]);
    TL_CHECK(file.bad ? file.line > 0 : given == there);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const parts[] = {"A-1001", "\n",           "\r\n",     " ",
                                        "\t",     "\xef\xbb\xbf", "\xc3\xa9", "7"};
    struct tl_buf buf = tl_buf(out, cap);

    for (uint64_t i = gen_below(gen, 60); i > 0; i--) {
        const char *part = parts[gen_below(gen, sizeof parts / sizeof parts[0])];

        tl_buf_put(&buf, part, strlen(part));
    }
    return buf.len;
}

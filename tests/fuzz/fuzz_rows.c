/* Any bytes can be cut into rows, in pieces of any size, and JSON loses none of its rows. */
#include "fuzz.h"

#include "run/rows.h"
#include "tl/check.h"

#include <string.h>

static void count_row(void *count, const char *list, const struct tl_json *row)
{
    TL_CHECK(list != NULL && row != NULL);
    ++*(size_t *)count;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the parser allows */
static void count_whole(void *count, const char *key, const struct tl_json *value)
{
    (void)key;
    *(size_t *)count += tl_json_count(value);
    TL_EACH_MEMBER (member, value)
        count_whole(count, member.key, member.value);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char ignored[160];
    const size_t piece = 1u + size % 7u;
    struct tl_json *whole;
    struct tl_json *rest;
    size_t seen = 0;
    size_t expected = 0;
    struct tl_rows rows = {.visitor = {count_row, &seen}};

    if (size == 0 || size > FUZZ_BYTES_MAX)
        return 0;
    for (size_t at = 0; at < size; at += piece)
        tl_rows_feed(&rows, tl_bytes(data + at, size - at < piece ? size - at : piece));
    rest = tl_rows_end(&rows);
    whole = tl_json_parse(tl_bytes(data, size), ignored, sizeof ignored);
    count_whole(&expected, "", whole);
    TL_CHECK(whole == NULL || (rest != NULL && seen == expected));
    tl_json_free(whole);
    tl_json_free(rest);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const values[] = {"1", "\"a,]\"", "\"\\\"[\\\\\"", "[[],[2]]",
                                         "{\"k\":[3,{\"x\":\"}\"}]}"};
    const bool keyed = gen_below(gen, 2) == 0;
    struct tl_buf buf = tl_buf(out, cap);

    tl_buf_put(&buf, "{\"n\":\"[\",\"rows\":", keyed ? 16 : 0);
    tl_buf_put(&buf, "[", 1);
    for (uint64_t left = gen_below(gen, 20); left > 0; left--) {
        const char *value = values[gen_below(gen, sizeof values / sizeof values[0])];

        tl_buf_put(&buf, value, strlen(value));
        tl_buf_put(&buf, ",\n", left > 1 ? 2 : 0);
    }
    tl_buf_put(&buf, "]}", keyed ? 2 : 1);
    return buf.len;
}

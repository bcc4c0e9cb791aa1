/* Any text as a debt's number, a customer's name or a bank line: what posts adds up to its line,
 * and what waits says why.  The input has one of them on each line. */
#include "bank_world.h"
#include "fuzz.h"

#include "tl/check.h"

#define LINES_MAX 40u

static void take(struct tl_bank_items *all, size_t index, const char *text)
{
    const int64_t minor = 100 * (int64_t)(1u + strlen(text) % 5u);

    if (index % 4u == 0)
        (void)world_debt(all, text, index % 8u == 0 ? "C1" : "", "", minor);
    else if (index % 4u == 1)
        all->debts.debt[all->debts.count - 1u].name = text;
    else
        (void)world_line(all, text, index % 8u == 7 ? -minor : minor, 1);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_bank_items all = world_new();

    for (size_t at = 0, index = 0; at < size && index < LINES_MAX; index++) {
        const uint8_t *end = memchr(data + at, '\n', size - at);
        const size_t len = end != NULL ? (size_t)(end - data) - at : size - at;

        take(&all, index, tl_texts_keep(&all.debts.pool, tl_bytes(data + at, len)));
        at += len + 1u;
    }
    world_match(&all);
    for (size_t i = 0; i < all.count; i++) {
        const struct tl_bank_item *item = all.item[i];

        TL_CHECK(item->chosen.reason != NULL && item->chosen.reason[0] != '\0');
        TL_CHECK(item->state != TL_ITEM_POSTING || item->line.amount_minor < 0 ||
                 tl_choice_sum(&item->chosen) == item->line.amount_minor);
    }
    tl_items_free(&all);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const words[] = {"INV-1001", "1002",  "2024/007", "Müller", "Cafe", "LLC",
                                        "CHECK",    "...10", "RF18",     "5390",   "and",  "J."};
    struct tl_buf buf = tl_buf(out, cap);

    for (uint64_t left = gen_below(gen, 60); left > 0; left--) {
        const char *word = words[gen_below(gen, sizeof words / sizeof words[0])];

        tl_buf_put(&buf, word, strlen(word));
        tl_buf_put(&buf, gen_below(gen, 2) ? "\n" : " ", 1);
    }
    return buf.len;
}

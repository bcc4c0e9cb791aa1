/* Finding the number of a case in a text. */
#include "private.h"

#include "base/ascii.h"

#include <string.h>

/* A number goes on there: it is another one. */
static bool is_part(struct tl_bytes text, size_t at)
{
    uint8_t c = at < text.len ? tl_to_lower(text.ptr[at]) : ' ';

    return tl_is_digit(c) || (c >= 'a' && c <= 'z') || c >= 0x80;
}

/* Payers write a blank for a hyphen. */
static bool is_mark(uint8_t c)
{
    return c != '\0' && strchr(" -/._", c) != NULL;
}

static bool fits(uint8_t want, uint8_t c)
{
    return want == '#' ? tl_is_digit(c)
                       : tl_to_lower(want) == tl_to_lower(c) || (is_mark(want) && is_mark(c));
}

static bool stands_at(struct tl_bytes text, size_t at, struct tl_bytes pattern)
{
    for (size_t i = 0; i < pattern.len; i++)
        if (!fits(pattern.ptr[i], text.ptr[at + i]))
            return false;
    return (at == 0 || !is_part(text, at - 1u)) && !is_part(text, at + pattern.len);
}

static bool is_same(struct tl_bytes found, struct tl_bytes text, size_t at)
{
    for (size_t i = 0; i < found.len; i++)
        if (!fits(found.ptr[i], text.ptr[at + i]))
            return false;
    return true;
}

/* ---- further numbers in short form: "INV-1001, 1002", "INV-1001/02", "1001-1003" ---- */

#define RUN_MAX 18u
/* Invoices that are paid together are numbered close to each other. */
#define NEAR 200u

struct run {
    size_t at;
    size_t len;
    uint64_t value;
};

static struct run run_at(struct tl_bytes text, size_t at)
{
    struct run run = {.at = at};

    for (; at + run.len < text.len && tl_is_digit(text.ptr[at + run.len]); run.len++)
        run.value = run.len < RUN_MAX ? run.value * 10u + (text.ptr[at + run.len] - (uint64_t)'0')
                                      : run.value;
    return run;
}

/* The word or sign that ends at `end`, apart from blanks and "#", is one of these. */
static bool follows(struct tl_bytes text, size_t end, const char *const *words, size_t *begin)
{
    for (size_t skipped = 0; end > 0 && skipped < 4 && tl_is_one_of(text.ptr[end - 1u], " #:");
         skipped++)
        end--;
    for (; *words != NULL; words++) {
        const struct tl_bytes word = tl_bytes_str(*words);
        size_t same = 0;

        while (word.len <= end && same < word.len &&
               tl_to_lower(text.ptr[end - word.len + same]) == word.ptr[same])
            same++;
        if (same == word.len) {
            *begin = end - word.len;
            return true;
        }
    }
    return false;
}

/* Part of an amount, a date, a time or a percentage.  "1002,1003" and "02/03" may be lists. */
static bool is_quantity(struct tl_bytes text, struct run run)
{
    const size_t end = run.at + run.len;
    const uint8_t mark = end < text.len ? text.ptr[end] : ' ';
    const struct run next = run_at(text, end + 1u);

    if (mark == '%' || is_part(text, end) || (run.at > 0 && text.ptr[run.at - 1u] == '$'))
        return true;
    if (next.len == 0 || !tl_is_one_of(mark, ".,:/-"))
        return false;
    if (run.len <= 2 && mark != ',' && next.at + next.len < text.len &&
        text.ptr[next.at + next.len] == mark)
        return run.value <= 31 && (run.at == 0 || text.ptr[run.at - 1u] != mark);
    return mark == '.' || mark == ':' || next.len < run.len;
}

static bool is_listed(struct tl_bytes text, struct run run, size_t number_end)
{
    static const char *const joints[] = {", and", ",",   ";",  "/",    "&",       "+",
                                         "-",     "and", "to", "thru", "through", "und",
                                         "u.",    "bis", "et", "y",    "en",      NULL};
    size_t begin;

    return follows(text, run.at, joints, &begin) &&
           (begin == number_end || (begin == number_end + 1u && text.ptr[number_end] == ' '));
}

static bool is_near(struct tl_bytes text, struct run run, uint64_t number)
{
    static const char *const labels[] = {"check",   "chk",   "cheque", "customer", "cust", "acct",
                                         "account", "kunde", "kd",     "kd-nr.",   NULL};
    size_t begin;

    return run.len >= 3 && (run.value > number ? run.value - number : number - run.value) <= NEAR &&
           !follows(text, run.at, labels, &begin);
}

/* The pattern stands at `at`.  Its last digits are the ones that count up. */
static bool has_short_form(struct tl_bytes text, size_t at, struct tl_bytes pattern)
{
    size_t first = pattern.len;
    struct run number;

    while (first > 0 && pattern.ptr[first - 1u] != '#')
        first--;
    while (first > 0 && tl_is_digit(text.ptr[at + first - 1u]))
        first--;
    number = run_at(text, at + first);
    for (size_t i = 0; i < text.len; i++) {
        const struct run run = run_at(text, i);

        if (run.len > 0 && (i < at || i >= at + pattern.len) && run.value != number.value &&
            !is_quantity(text, run) &&
            ((run.len <= number.len && is_listed(text, run, at + pattern.len)) ||
             is_near(text, run, number.value)))
            return true;
        i += run.len;
    }
    return false;
}

uint32_t tl_case_find(struct tl_bytes text, struct tl_bytes pattern, struct tl_buf *out,
                      struct tl_bytes *found)
{
    size_t start = out->len;

    *found = TL_BYTES_NONE;
    for (size_t at = 0; pattern.len > 0 && at + pattern.len <= text.len; at++) {
        if (!stands_at(text, at, pattern))
            continue;
        if (found->len > 0 && !is_same(*found, text, at))
            return 2;
        if (found->len > 0)
            continue;
        for (size_t i = 0; i < pattern.len; i++)
            tl_buf_byte(out, pattern.ptr[i] == '#' ? text.ptr[at + i] : pattern.ptr[i]);
        if (out->full)
            return 0;
        *found = tl_bytes(out->ptr + start, pattern.len);
        if (has_short_form(text, at, pattern))
            return 2;
    }
    return found->len > 0 ? 1 : 0;
}

/* Finds "#5019", "inv 5019" and "$340.50" among the words of a message. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/short_number.h"
#include "base/words.h"

#include <strings.h>

#define BARE_DIGITS_MIN    3u  /* a shorter number needs a word such as "invoice" before it */
#define FOREIGN_DIGITS_MIN 4u  /* likewise, to be taken for some other invoice's */
#define WRAPPED_LINE_MIN   55u /* a mail program may have ended so long a line */

bool tl_text_word_is(const struct tl_text_words *words, size_t at, const char *choices)
{
    while (at < words->count && *choices != '\0') {
        const struct tl_bytes word = words->item[at].text;
        const size_t len = strcspn(choices, "|");
        const bool open = choices[len - 1u] == '*';

        if ((open ? word.len >= len - 1u : word.len == len) &&
            strncasecmp((const char *)word.ptr, choices, len - open) == 0)
            return true;
        choices += len + (choices[len] == '|');
    }
    return false;
}

/* ---- words ---- */

/* The length of the letter or digit there, or 0.  Dashes and quotation marks are none. */
static size_t letter_len(const uint8_t *at)
{
    if (at[0] >= 0xc3 && at[0] <= 0xdf)
        return at[1] != 0 ? 2 : 0;
    if (at[0] == 0xe2 && at[1] == 0x80 && at[2] == 0x99)
        return 3;
    return tl_is_alnum(at[0]);
}

/* "1,200.00" is one word, and "5017,5018" two. */
static bool joins(const uint8_t *at)
{
    const size_t digits = *at != 0 ? strspn((const char *)at + 1, "0123456789") : 0;

    if (tl_is_one_of(*at, ".,"))
        return tl_is_digit(at[-1]) && digits > 0 && digits <= 3;
    return tl_is_one_of(*at, "-/_'") && tl_is_alnum(at[1]);
}

static size_t word_len(const uint8_t *start)
{
    const uint8_t *at = start;

    while (letter_len(at) > 0 || (at > start && joins(at)))
        at += letter_len(at) > 0 ? letter_len(at) : 1;
    return (size_t)(at - start);
}

static enum tl_gap gap_before(const struct tl_text_words *words, const uint8_t *start,
                              size_t line_len)
{
    const struct tl_bytes last = words->item[words->count - 1u].text;
    const bool numbers = tl_is_digit(*start) &&
                         tl_text_word_is(words, words->count - 1u, "inv|invs|no|nos|acct|invoice*");
    enum tl_gap gap = TL_GAP_SPACE;
    size_t lines = 0;

    for (const uint8_t *at = last.ptr + last.len; at < start && !numbers; at++) {
        lines += *at == '\n';
        if (*at == ':')
            return gap;
        if (tl_is_one_of(*at, ".!?;") || lines > 1)
            return TL_GAP_SENTENCE;
        if (*at == ',' || (*at == '\n' && line_len < WRAPPED_LINE_MIN))
            gap = TL_GAP_COMMA;
    }
    return gap;
}

static struct tl_text_words split(const char *text)
{
    struct tl_text_words words = {.item = NULL};
    size_t last_end = 0; /* the column at which the last word ends */
    size_t cap = 0;

    for (const uint8_t *at = (const uint8_t *)text, *line = at; *at != 0;) {
        const size_t len = word_len(at);

        if (len > 0) {
            const enum tl_gap gap =
                words.count > 0 ? gap_before(&words, at, last_end) : TL_GAP_SENTENCE;

            TL_APPEND(words.item, words.count, cap,
                      (struct tl_text_word){.text = tl_bytes(at, len), .gap = gap, .debt = -1});
            last_end = (size_t)(at - line) + len;
        }
        line = *at == '\n' ? at + 1 : line;
        at += len > 0 ? len : 1;
    }
    return words;
}

/* ---- debts ---- */

/* Case and punctuation do not count. */
static bool is_number(struct tl_bytes word, const char *number)
{
    for (size_t i = 0;; i++, number++) {
        while (i < word.len && !tl_is_alnum(word.ptr[i]))
            i++;
        while (*number != '\0' && !tl_is_alnum((uint8_t)*number))
            number++;
        if (i == word.len || *number == '\0')
            return i == word.len && *number == '\0';
        if ((word.ptr[i] | 0x20u) != ((uint8_t)*number | 0x20u))
            return false;
    }
}

/* 5019 ends INV-005019. */
static bool ends_number(struct tl_bytes word, const char *number)
{
    const char *digits = number + strlen(number);

    while (digits > number && tl_is_digit((uint8_t)digits[-1]))
        digits--;
    return *digits != '\0' &&
           tl_bytes_eq(tl_trimmed(word, "0", ""), tl_trimmed(tl_bytes_str(digits), "0", ""));
}

/* 1111 and XXXX1111 end a number that our messages shorten. */
static bool is_short_form(struct tl_bytes word, const struct tl_open_debt *debt)
{
    char room[TL_SHORT_NUMBER_TEXT];

    return debt->consumer && tl_short_number(room, debt->number) == room &&
           is_number(tl_trimmed(word, "Xx-", ""), room + strlen(TL_SHORT_NUMBER_MASK));
}

static bool is_amount(struct tl_bytes word, int64_t cents)
{
    const struct tl_reply_figure figure = tl_figure_number(word);

    return cents > 0 && figure.len == word.len && figure.hundredths == cents;
}

enum test { WHOLE, END, AMOUNT };

/* False: no debt fits. */
static bool match(struct tl_text_word *word, struct tl_open_debts debts, enum test test)
{
    size_t fits = 0;

    for (size_t i = 0; i < debts.count; i++) {
        if (test == WHOLE ? is_number(word->text, debts.item[i].number)
            : test == END ? ends_number(word->text, debts.item[i].number) ||
                                is_short_form(word->text, &debts.item[i])
                          : is_amount(word->text, debts.item[i].owed_cents))
            word->debt = fits++ == 0 ? (int)i : -1;
    }
    word->by_amount = test == AMOUNT;
    word->foreign = fits > 1;
    return fits > 0;
}

static bool is_something_else(const struct tl_text_words *words, size_t at)
{
    static const char streets[] = "road|rd|street|st|avenue|ave|blvd|drive|lane|hwy";
    const size_t before = at - 1u - tl_text_word_is(words, at - 1u, "no|number");

    return tl_text_word_is(words, before, "check|cheque|ck|po|order|suite|box|ext|ticket") ||
           tl_text_word_is(words, at + 1u, streets) || tl_text_word_is(words, at + 2u, streets);
}

static void refer(struct tl_text_words *words, size_t at, const char *text,
                  struct tl_open_debts debts)
{
    struct tl_text_word *word = &words->item[at];
    const struct tl_bytes bytes = word->text;
    const uint8_t sign = bytes.ptr > (const uint8_t *)text ? bytes.ptr[-1] : 0;
    const size_t digits = tl_digit_count(bytes);
    const bool marked = sign == '#' || tl_text_word_is(words, at - 1u, TL_NUMBER_WORDS);
    const bool money = sign == '$' || tl_text_word_is(words, at + 1u, "dollar*|usd") ||
                       (!marked && (memchr(bytes.ptr, '.', bytes.len) != NULL ||
                                    memchr(bytes.ptr, ',', bytes.len) != NULL));

    if (digits == 0 || is_something_else(words, at))
        return;
    if (money) {
        (void)match(word, debts, AMOUNT);
        return;
    }
    if (!marked && digits == bytes.len && digits < BARE_DIGITS_MIN)
        return;
    if (!match(word, debts, WHOLE) && !match(word, debts, END))
        word->foreign =
            marked || (digits >= FOREIGN_DIGITS_MIN && memchr(bytes.ptr, '/', bytes.len) == NULL);
}

struct tl_text_words tl_references_find(const char *text, struct tl_open_debts debts)
{
    struct tl_text_words words = split(text);

    for (size_t at = 0; at < words.count; at++)
        refer(&words, at, text, debts);
    return words;
}

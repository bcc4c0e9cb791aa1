/* Cuts a text into words, signs and figures. */
#include "letters.h"
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/words.h"

#define DIGITS_MAX 9u
#define GROUPS_MAX 5u

struct scanner {
    struct tl_atoms out;
    size_t cap;
    struct tl_bytes rest;
};

/* The atom is what lies between the scanner's place and `after`. */
static void push(struct scanner *s, struct tl_atom atom, const char *word, struct tl_bytes after)
{
    atom.text = tl_bytes(s->rest.ptr, s->rest.len - after.len);
    TL_FORMAT(atom.word, "%.23s", word);
    TL_APPEND(s->out.item, s->out.count, s->cap, atom);
    s->rest = after;
}

static struct tl_bytes skip(struct tl_bytes text, size_t len)
{
    return tl_bytes(text.ptr + len, text.len - len);
}

/* ---- words ---- */

/* Short forms and common slips of the words that values are made of. */
static const char *spelled(const char *word)
{
    static const char *const forms[][2] = {
        {"month", "mo|mth|mnth|mont|moth|monht|mounth|munth|mnt"},
        {"months", "mos|mths|mnths|monts"},
        {"monthly", "montly|mthly|monthy|mnthly|monthley"},
        {"week", "wk|wek|weeek"},
        {"weeks", "wks|weks"},
        {"weekly", "wkly|weekley|weakly"},
        {"biweekly", "biwkly|biweekley|byweekly|fortnightly"},
        {"every", "evry|evey|ev|eveyr"},
        {"each", "ea"},
        {"next", "nxt"},
        {"today", "2day|tday|tdy|todya|tonight|tonite"},
        {"tomorrow", "tmrw|tmr|tmw|tmrow|2moro|2morrow|tomorow|tommorow|tommorrow|tomoro|tomm"},
        {"monday", "mon|mondays"},
        {"tuesday", "tue|tues|tuesdays|teusday"},
        {"wednesday", "wed|weds|wednesdays|wensday|wendsday|wednsday"},
        {"thursday", "thu|thur|thurs|thursdays|thrusday"},
        {"friday", "fri|fridays|firday|fridy"},
        {"saturday", "sat|saturdays"},
        {"sunday", "sundays"},
        {"sabado", "sabados"},
        {"domingo", "domingos"},
        {"march", "mar|marhc|mrch"},
        {"april", "apr|apirl"},
        {"forty", "fourty"},
        {"ninety", "ninty"},
        {"hundred", "hundered|hunderd|hundo"},
        {"proximo", "proxima|prox"},
        {"que", "q|ke"}};
    struct tl_atom atom = {.kind = TL_ATOM_WORD};

    TL_FORMAT(atom.word, "%.23s", word);
    for (size_t i = 0; i < TL_COUNT(forms); i++)
        if (tl_atom_is(&(struct tl_atoms){&atom, 1}, 0, forms[i][1]))
            return forms[i][0];
    return word;
}

static bool is_apostrophe(uint32_t c)
{
    return c == '\'' || c == '`' || c == 0xb4 || c == 0x2018 || c == 0x2019;
}

/* Returns whether the word has an apostrophe. */
static bool take_word(char word[TL_ATOM_WORD_MAX + 1u], struct tl_bytes *rest)
{
    struct tl_buf out = tl_buf(word, TL_ATOM_WORD_MAX);
    bool joined = false;

    for (;; joined = true) {
        struct tl_bytes after;

        tl_letters_take(&out, rest);
        after = *rest;
        if (out.len == 0 || after.len == 0 || !is_apostrophe(tl_word_next(&after)))
            break;
        *rest = after;
    }
    word[out.len] = '\0';
    return joined;
}

static bool goes_on(struct tl_bytes rest, const char *signs)
{
    return rest.len > 1 && tl_is_one_of(rest.ptr[0], signs) && tl_is_digit(rest.ptr[1]);
}

static void scan_word(struct scanner *s, const char *word, bool joined, struct tl_bytes after)
{
    const char *known = joined ? word : spelled(word);
    const size_t letters = strcspn(known, "0123456789");
    char tail[TL_ATOM_WORD_MAX + 1u];

    if (letters == 1 && known[0] == 'x' && known[1] != '\0') {
        push(s, (struct tl_atom){.kind = TL_ATOM_WORD}, "x", skip(s->rest, 1));
    } else if (known[letters] != '\0' || goes_on(after, "-")) {
        while (goes_on(after, "-/")) {
            after = skip(after, 1);
            (void)take_word(tail, &after);
        }
        push(s, (struct tl_atom){.kind = TL_ATOM_CODE}, "<code>", after);
    } else {
        push(s, (struct tl_atom){.kind = TL_ATOM_WORD}, known, after);
    }
}

/* ---- figures ---- */

struct groups {
    size_t count;
    size_t digits; /* in all */
    int64_t value[GROUPS_MAX];
    size_t len[GROUPS_MAX];
    uint8_t sign[GROUPS_MAX]; /* before each but the first */
};

static struct groups take_groups(struct tl_bytes *rest)
{
    struct groups g = {.count = 1};

    for (; rest->len > 0; *rest = skip(*rest, 1)) {
        const size_t at = g.count - 1u;

        if (tl_is_digit(rest->ptr[0])) {
            g.value[at] = g.len[at]++ < DIGITS_MAX ? g.value[at] * 10 + (rest->ptr[0] - '0') : 0;
            g.digits++;
        } else if (goes_on(*rest, ".,:/-") && g.count < GROUPS_MAX) {
            g.sign[g.count++] = rest->ptr[0];
        } else {
            break;
        }
    }
    return g;
}

/* 1,200.50 and 1.200,50 are the same.  "1.500" is read differently in English and in Spanish. */
static bool read_amount(const struct groups *g, struct tl_atom *out)
{
    const size_t last = g->count - 1u;
    const bool has_cents = last > 0 && g->len[last] < 3;
    int64_t whole = g->value[0];

    if (g->digits > DIGITS_MAX + 2u || g->len[0] > DIGITS_MAX)
        return false;
    for (size_t i = 1; i <= last; i++) {
        if (!tl_is_one_of(g->sign[i], ".,"))
            return false;
        if (i == last && has_cents)
            break;
        if (g->len[i] != 3 || g->sign[i] != g->sign[1] || g->len[0] > 3)
            return false;
        whole = whole * 1000 + g->value[i];
    }
    if (has_cents && last > 1 && g->sign[last] == g->sign[1])
        return false;
    *out = (struct tl_atom){.kind = TL_ATOM_AMOUNT,
                            .cents = whole * 100,
                            .unsure = last == 1 && !has_cents && g->sign[1] == '.'};
    if (has_cents)
        out->cents += g->value[last] * (g->len[last] == 1 ? 10 : 1);
    return true;
}

static bool read_figures(const struct groups *g, struct tl_atom *out)
{
    const bool iso = g->count == 3 && g->len[0] == 4;
    const size_t first = iso ? 1 : 0;
    const int64_t year = iso ? g->value[0] : g->value[2];

    if (g->count < 2 || g->count > 3 || !tl_is_one_of(g->sign[1], "/-.") ||
        (g->count == 3 && (g->sign[2] != g->sign[1] || (!iso && g->len[2] % 2 != 0))) ||
        g->value[first] > 31 || g->value[first + 1u] > 31 || year > 2200)
        return false;
    *out = (struct tl_atom){.kind = TL_ATOM_CODE,
                            .count = (int32_t)g->value[first],
                            .of = (int32_t)g->value[first + 1u],
                            .cents = g->count == 3 && year < 100 ? year + 2000 : year};
    return true;
}

/* The letters that stick to a number: 15th, 3pm, 2k, 50bucks. */
static void scan_amount(struct scanner *s, struct tl_atom atom, struct tl_bytes after)
{
    struct tl_atom suffix = {.kind = TL_ATOM_WORD};
    const struct tl_atoms one = {&suffix, 1};
    struct tl_bytes beyond = after;

    (void)take_word(suffix.word, &beyond);
    if (tl_atom_is(&one, 0, "st|nd|rd|th|ro|ero|er|do|o") && atom.cents % 100 == 0 &&
        atom.cents <= 3100) {
        push(s, (struct tl_atom){.kind = TL_ATOM_CODE, .count = (int32_t)(atom.cents / 100)},
             TL_ATOM_ORDINAL, beyond);
    } else if (tl_atom_is(&one, 0, "k")) {
        atom.cents *= 1000;
        push(s, atom, "<amount>", beyond);
    } else if (suffix.word[0] == '\0' ||
               tl_atom_is(&one, 0, "a|x*|per|mo*|mth|wk*|week*|day*|dol*|dl*|usd|buck*|al|mes*")) {
        push(s, atom, "<amount>", after);
    } else {
        push(s, (struct tl_atom){.kind = TL_ATOM_CODE}, "<code>", beyond);
    }
}

static void scan_figure(struct scanner *s)
{
    struct tl_bytes after = s->rest;
    const struct groups g = take_groups(&after);
    struct tl_atom atom;

    if (read_amount(&g, &atom))
        scan_amount(s, atom, after);
    else if (read_figures(&g, &atom))
        push(s, atom, TL_ATOM_FIGURES, after);
    else if (g.count == 2 && g.sign[1] == '-' && g.digits < 7) /* a range */
        push(s, (struct tl_atom){.kind = TL_ATOM_AMOUNT, .unsure = true}, "<amount>", after);
    else
        push(s, (struct tl_atom){.kind = TL_ATOM_CODE}, "<code>", after);
}

/* ---- signs ---- */

/* NULL: it says nothing. */
static const char *sign_word(uint32_t c, struct tl_bytes after)
{
    static const struct {
        uint32_t sign;
        const char *word;
    } signs[] = {
        {'$', "$"},          {'%', "percent"},     {'/', "per"},         {'&', "and"},
        {'+', "plus"},       {'#', "#"},           {'@', "at"},          {'=', "is"},
        {'?', "?"},          {'.', "."},           {'!', "."},           {0x2026, "."},
        {',', ","},          {';', ","},           {':', ","},           {'(', ","},
        {')', ","},          {0xbf, ","},          {0xa1, ","},          {0x2013, ","},
        {0x2014, ","},       {0xb0, NULL},         {0x201c, NULL},       {0x201d, NULL},
        {0xfe0f, NULL},      {0x1f44d, "<thumb>"}, {0x1f44c, "<thumb>"}, {0x2705, "<thumb>"},
        {0x1f64f, "thanks"}, {0x1f642, "thanks"},  {0x1f60a, "thanks"}};

    for (size_t i = 0; i < TL_COUNT(signs); i++)
        if (signs[i].sign == c)
            return signs[i].word;
    if (c == '-')
        return after.len == 0 || tl_is_one_of(after.ptr[0], TL_WHITESPACE) ? "," : NULL;
    if (c == '\n') /* email programs wrap lines, so only an empty one ends a sentence */
        return after.len > 0 && tl_is_one_of(after.ptr[0], "\r\n") ? "." : NULL;
    if (tl_word_letter(c) == TL_LETTER_MONEY)
        return "euros";
    return c < 0x80 || tl_word_letter(c) == TL_LETTER_BLANK || is_apostrophe(c) ||
                   (c >= 0x200b && c <= 0x200f) || (c >= 0x1f3fb && c <= 0x1f3ff)
               ? NULL
               : "<sign>";
}

static void scan_sign(struct scanner *s)
{
    struct tl_bytes after = s->rest;
    const uint32_t sign = tl_word_next(&after);
    const char *word = sign_word(sign, after);

    if (word == NULL)
        s->rest = after;
    else
        push(s,
             (struct tl_atom){.kind = tl_is_one_of((uint8_t)word[0], ",.?") ? TL_ATOM_BREAK
                                                                            : TL_ATOM_WORD},
             word, after);
}

static void scan(struct scanner *s)
{
    const size_t address = tl_figure_address(s->rest).len;
    char word[TL_ATOM_WORD_MAX + 1u];
    struct tl_bytes after = s->rest;
    const bool joined = take_word(word, &after);

    if (address > 0)
        push(s, (struct tl_atom){.kind = TL_ATOM_CODE}, "<email>", skip(s->rest, address));
    else if (tl_is_digit(s->rest.ptr[0]) && spelled(word) == word)
        scan_figure(s);
    else if (word[0] != '\0')
        scan_word(s, word, joined, after);
    else if (after.len < s->rest.len)
        s->rest = after;
    else
        scan_sign(s);
}

struct tl_atoms tl_atoms_scan(struct tl_bytes text)
{
    struct scanner s = {.rest = text};

    while (s.rest.len > 0)
        scan(&s);
    return s.out;
}

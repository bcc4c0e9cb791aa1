/* Normalizes a text: case, accents, apostrophes, held letters, slang and slips. */
#include "lexemes.h"

#include "letters.h"
#include "private.h"
#include "real_words.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/words.h"

#define STEM_MIN       3u
#define SURE_GUESS_MIN 5u /* letters of a word that lacks one */

struct scanner {
    struct tl_lexemes *out;
    const struct tl_vocabulary *vocabulary;
    struct tl_bytes rest;
};

/* A word that does not fit is cut, and so is unknown. */
struct word {
    uint8_t letter[2u * TL_TERM_MAX + 2u];
    size_t len;
};

static void push(struct scanner *s, const struct tl_lexeme *lexeme)
{
    struct tl_lexemes *out = s->out;

    TL_APPEND(out->item, out->count, out->cap, *lexeme);
}

static void end_clause(struct scanner *s)
{
    if (s->out->count > 0 && s->out->item[s->out->count - 1u].terms > 0)
        push(s, &(struct tl_lexeme){0});
}

static void set_word(struct tl_lexeme *lexeme, struct tl_bytes word)
{
    (void)memcpy(lexeme->word, word.ptr, word.len < TL_TERM_MAX ? word.len : TL_TERM_MAX);
}

static void may_be(const struct scanner *s, struct tl_lexeme *lexeme, struct tl_bytes text)
{
    const struct tl_term *term = tl_vocabulary_find(s->vocabulary, text);

    if (term != NULL && lexeme->terms < TL_LEXEME_TERMS)
        lexeme->term[lexeme->terms++] = term;
}

static void may_have_stems(const struct scanner *s, struct tl_lexeme *lexeme, struct tl_bytes word)
{
    uint8_t stem[TL_TERM_MAX + 1u];

    for (size_t len = STEM_MIN; len <= word.len && len <= TL_TERM_MAX; len++) {
        (void)memcpy(stem, word.ptr, len);
        stem[len] = '*';
        may_be(s, lexeme, tl_bytes(stem, len + 1u));
    }
}

static void may_be_mistyped(const struct scanner *s, struct tl_lexeme *lexeme, struct tl_bytes word)
{
    const struct tl_term *near[TL_NEAR_MAX];
    const size_t count = tl_is_real_word(word) ? 0 : tl_vocabulary_near(s->vocabulary, word, near);

    may_be(s, lexeme, tl_bytes_str("<unknown>"));
    for (size_t i = 0; i < count; i++) {
        const bool far = word.len < SURE_GUESS_MIN && near[i]->text.len != word.len;

        lexeme->slip = far || lexeme->slip == TL_SLIP_WILD ? TL_SLIP_WILD : TL_SLIP_LIKELY;
        may_be(s, lexeme, near[i]->text);
    }
    for (size_t i = 0; i < count; i++)
        may_have_stems(s, lexeme, near[i]->text);
}

static void push_word(struct scanner *s, struct tl_bytes word)
{
    struct tl_lexeme lexeme = {0};
    bool known;

    set_word(&lexeme, word);
    may_be(s, &lexeme, word);
    known = lexeme.terms > 0;
    may_have_stems(s, &lexeme, word);
    if (!known)
        may_be_mistyped(s, &lexeme, word);
    push(s, &lexeme);
}

static void push_term(struct scanner *s, const struct tl_term *term)
{
    struct tl_bytes means = term->means.len > 0 ? term->means : term->text;

    if (tl_bytes_eq(means, tl_bytes_str("."))) {
        end_clause(s);
        return;
    }
    while (means.len > 0)
        push_word(s, tl_term_next(&means));
}

/* ---- words ---- */

/* Apostrophes, soft hyphens, characters without width, and the colors of emoji. */
static bool is_silent(uint32_t c)
{
    return c == '\'' || c == '`' || c == 0xb4 || c == 0x2018 || c == 0x2019 || c == 0xad ||
           (c >= 0x200b && c <= 0x200f) || c == 0x2060 || c == 0xfeff ||
           (c >= 0x1f3fb && c <= 0x1f3ff);
}

static void take_word(struct word *word, struct tl_bytes *rest)
{
    struct tl_buf out = tl_buf(word->letter + word->len, TL_TERM_MAX);

    for (;;) {
        struct tl_bytes after;

        tl_letters_take(&out, rest);
        after = *rest;
        if (after.len == 0 || !is_silent(tl_word_next(&after)))
            break;
        *rest = after;
    }
    word->len += out.len;
}

/* One line break is a blank, because mail programs wrap lines.  Returns how many there were. */
static size_t skip_blanks(struct tl_bytes *rest)
{
    size_t lines = 0;

    while (rest->len > 0) {
        struct tl_bytes after = *rest;
        const uint32_t character = tl_word_next(&after);

        if (tl_word_letter(character) != TL_LETTER_BLANK)
            break;
        lines += character == '\n';
        *rest = after;
    }
    return lines;
}

/* The spelling of two words, such as "can not". */
static const struct tl_term *take_pair(struct scanner *s, struct word word)
{
    struct tl_bytes rest = s->rest;
    const struct tl_term *term;

    if (skip_blanks(&rest) > 1)
        return NULL;
    word.letter[word.len++] = ' ';
    take_word(&word, &rest);
    term = tl_vocabulary_find(s->vocabulary, tl_bytes(word.letter, word.len));
    if (term != NULL)
        s->rest = rest;
    return term;
}

static bool has_digit(struct tl_bytes word)
{
    for (size_t i = 0; i < word.len; i++)
        if (tl_is_digit(word.ptr[i]))
            return true;
    return false;
}

/* "Mr." and "Jan." end no clause, and "w/" is one word. */
static void skip_abbreviation(struct scanner *s, struct word word)
{
    if (s->rest.len == 0 || !tl_is_one_of(s->rest.ptr[0], "./"))
        return;
    word.letter[word.len++] = s->rest.ptr[0];
    if (tl_vocabulary_find(s->vocabulary, tl_bytes(word.letter, word.len)) != NULL)
        s->rest = tl_bytes(s->rest.ptr + 1, s->rest.len - 1u);
}

static void scan_word(struct scanner *s, const struct word *word)
{
    const struct tl_bytes typed = tl_bytes(word->letter, word->len);
    const struct tl_term *term = take_pair(s, *word);

    if (term == NULL) {
        skip_abbreviation(s, *word);
        term = tl_vocabulary_find(s->vocabulary, typed);
    }
    if (term == NULL && !tl_is_real_word(typed))
        term = tl_vocabulary_unstretched(s->vocabulary, typed);
    if (term != NULL)
        push_term(s, term);
    else
        push_word(s, has_digit(typed) ? tl_bytes_str("<code>") : typed);
}

/* ---- everything else ---- */

static void scan_figure(struct scanner *s, const struct tl_reply_figure *figure)
{
    struct tl_lexeme lexeme = {.hundredths = figure->hundredths};

    set_word(&lexeme, tl_bytes_str(figure->also != NULL ? figure->also : figure->kind));
    may_be(s, &lexeme, tl_bytes_str(figure->kind));
    if (figure->also != NULL)
        may_be(s, &lexeme, tl_bytes_str(figure->also));
    may_be(s, &lexeme, tl_bytes(s->rest.ptr, figure->len));
    push(s, &lexeme);
    s->rest = tl_bytes(s->rest.ptr + figure->len, s->rest.len - figure->len);
}

static bool is_clause_end(uint32_t c, struct tl_bytes after)
{
    if (c == '-')
        return after.len == 0 || tl_is_one_of(after.ptr[0], TL_WHITESPACE "-");
    return c == 0xa1 || c == 0xbf || c == 0x2013 || c == 0x2014 || c == 0x2026 ||
           (c < 0x80 && tl_is_one_of((uint8_t)c, ".,;:!?|"));
}

/* A sign that the tables do not know may say anything, as an emoji can. */
static void scan_sign(struct scanner *s)
{
    const struct tl_bytes from = s->rest;
    const uint32_t c = tl_word_next(&s->rest);
    const struct tl_bytes sign = tl_bytes(from.ptr, from.len - s->rest.len);
    const struct tl_term *term = tl_vocabulary_find(s->vocabulary, sign);

    if (is_clause_end(c, s->rest))
        end_clause(s);
    else if (term != NULL)
        push_term(s, term);
    else if (c != 0x201c && c != 0x201d && (c >= 0x80 || !tl_is_one_of((uint8_t)c, "\"()-_*~<>")))
        push_word(s, tl_bytes_str("<sign>"));
}

static void scan(struct scanner *s)
{
    struct tl_reply_figure figure = tl_figure_address(s->rest);
    struct tl_bytes after = s->rest;
    struct word word = {.len = 0};

    take_word(&word, &after);
    if (figure.len == 0)
        figure = tl_figure_number(s->rest);
    /* Slang can begin with a digit: "2moro". */
    if (figure.len > 0 && (figure.len >= word.len ||
                           !tl_vocabulary_find(s->vocabulary, tl_bytes(word.letter, word.len)))) {
        scan_figure(s, &figure);
    } else if (after.len == s->rest.len) {
        scan_sign(s);
    } else {
        s->rest = after;
        if (word.len > 0)
            scan_word(s, &word);
    }
}

void tl_lexemes_add(struct tl_lexemes *lexemes, const struct tl_vocabulary *vocabulary,
                    struct tl_bytes text)
{
    struct scanner s = {.out = lexemes, .vocabulary = vocabulary, .rest = text};

    while (s.rest.len > 0) {
        if (skip_blanks(&s.rest) > 1)
            end_clause(&s);
        if (s.rest.len > 0)
            scan(&s);
    }
    end_clause(&s);
}

bool tl_lexeme_is(const struct tl_lexeme *lexeme, const char *word)
{
    for (size_t i = 0; i < lexeme->terms; i++)
        if (tl_bytes_eq(lexeme->term[i]->text, tl_bytes_str(word)))
            return true;
    return false;
}

/* Lists every key that clues.c may look up for a line, whatever debts there are. */
#include "private.h"

#include "base/pay_reference.h"

static void show(const struct tl_key_visitor *visitor, const char *kind, const char *text,
                 size_t len, bool cut)
{
    char key[TL_TOKEN_KEY];

    if (snprintf(key, sizeof key, "%s%.*s", kind, (int)len, text) < (int)sizeof key)
        visitor->visit(visitor->host, key, cut);
}

/* A name that may be cut stands for all longer ones too. */
static void names_show(const struct tl_key_visitor *visitor, struct tl_tokens *t)
{
    tl_tokens_of_name(t);
    for (size_t from = 0; from < t->count; from++) {
        bool cut = false;

        for (size_t last = from; last < t->count && last < from + TL_CLUE_WINDOW && !cut; last++) {
            const size_t len = (size_t)(t->token[last].at + t->token[last].len - t->token[from].at);

            cut = tl_clues_may_be_cut(t, from, last);
            show(visitor, TL_KEY_NAME, t->folded + t->token[from].at, len, cut);
        }
    }
}

static void token_show(const struct tl_key_visitor *visitor, const struct tl_tokens *t, size_t at)
{
    const char *text = t->folded + t->token[at].at;
    const size_t len = t->token[at].len;
    size_t zeros = 0;

    while (zeros < len && text[zeros] == '0')
        zeros++;
    if (zeros > 0)
        show(visitor, TL_KEY_SHORT, text + zeros, len - zeros, false);
    if (len >= 2 && memcmp(text + len - 2u, "RF", 2) == 0 &&
        t->token[at].at + len + TL_PAY_REFERENCE_DIGITS <= t->len)
        show(visitor, TL_KEY_REFERENCE, text + len, TL_PAY_REFERENCE_DIGITS, false);
    if (!t->token[at].digits && ((at + 1u < t->count && t->token[at + 1u].digits) ||
                                 (at + 2u < t->count && t->token[at + 2u].digits)))
        show(visitor, TL_KEY_PREFIX, text, len, false);
}

static void numbers_show(const struct tl_key_visitor *visitor, const struct tl_tokens *t)
{
    char key[TL_TOKEN_KEY];

    for (size_t at = 0; at < t->count; at++) {
        token_show(visitor, t, at);
        for (size_t to = at + 1u; tl_clues_number_key(key, TL_KEY_NUMBER, t, at, to); to++)
            visitor->visit(visitor->host, key, false);
    }
}

void tl_clues_keys(const struct tl_bank_line *line, const struct tl_key_visitor *visitor)
{
    struct tl_bytes rest = tl_clues_lines(line);
    struct tl_stated stated;
    struct tl_tokens t;
    char key[TL_TOKEN_KEY];
    const char *name;

    if (tl_clues_full_field(key, &name, line))
        visitor->visit(visitor->host, key, true);
    tl_tokens_read(&t, line->payer);
    names_show(visitor, &t);
    tl_tokens_read(&t, line->text);
    tl_tokens_add(&t, line->reference);
    names_show(visitor, &t);
    tl_tokens_read(&t, line->payer_account);
    show(visitor, TL_KEY_ACCOUNT, t.folded, t.len, false);
    while (tl_stated_next(&rest, line->currency, &stated)) {
        TL_TEXT(number, "%.*s", (int)stated.number.len, (const char *)stated.number.ptr);

        tl_tokens_read(&t, number);
        numbers_show(visitor, &t);
    }
    tl_clues_text(&t, line);
    numbers_show(visitor, &t);
}

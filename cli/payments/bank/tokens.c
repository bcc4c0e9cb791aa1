/* Splits a text into tokens, and folds their letters. */
#include "private.h"

#include "base/latin.h"
#include "base/words.h"

/* Gives the length of a letter's or digit's folded form, and 0 for other characters. */
static size_t fold(char out[4], uint32_t c, struct tl_bytes bytes)
{
    const enum tl_letter_kind kind = tl_word_letter(c);
    const char plain = tl_latin_letter(c);

    if (kind < TL_LETTER_CAPITAL || kind > TL_LETTER_DIGIT || kind == TL_LETTER_MARK)
        return 0;
    if (plain != 0) {
        out[0] = out[1] = (char)(plain - 'a' + 'A');
        return c == 0xdf ? 2 : 1;
    }
    (void)memcpy(out, bytes.ptr, bytes.len);
    if (c >= 'a' && c <= 'z')
        out[0] = (char)(c - 'a' + 'A');
    return bytes.len;
}

static bool append(struct tl_tokens *t, struct tl_memo_token next, const char *letter)
{
    struct tl_memo_token *last = t->count > 0 ? &t->token[t->count - 1u] : NULL;

    if (t->count == TL_TOKENS_MAX || t->len + next.len > sizeof t->folded || t->read >= UINT16_MAX)
        return false;
    if (last != NULL && next.gap == 0 && last->digits == next.digits) {
        last->len = (uint16_t)(last->len + next.len);
        last->to = next.to;
    } else {
        t->token[t->count++] = next;
    }
    (void)memcpy(t->folded + t->len, letter, next.len);
    t->len += next.len;
    return true;
}

void tl_tokens_add(struct tl_tokens *t, const char *text)
{
    struct tl_bytes rest = tl_bytes_str(text);
    struct tl_memo_token next = {.gap = UINT8_MAX};

    while (rest.len > 0 && !t->cut) {
        const uint8_t *start = rest.ptr;
        const uint32_t c = tl_word_next(&rest);
        char letter[4];

        if (tl_word_letter(c) == TL_LETTER_MARK || c == '\'' || c == 0x2019)
            continue;
        next.len = (uint16_t)fold(letter, c, tl_bytes(start, (size_t)(rest.ptr - start)));
        next.from = (uint16_t)t->read++;
        if (next.len == 0) {
            next.gap = (uint8_t)(next.gap + (next.gap < UINT8_MAX));
            next.mark = (char)(c < 0x80 ? c : ' ');
            continue;
        }
        next.at = (uint16_t)t->len;
        next.to = (uint16_t)t->read;
        next.digits = c >= '0' && c <= '9';
        t->cut = !append(t, next, letter);
        next = (struct tl_memo_token){.gap = 0};
    }
}

void tl_tokens_read(struct tl_tokens *t, const char *text)
{
    t->count = t->len = t->read = 0;
    t->cut = false;
    tl_tokens_add(t, text);
}

bool tl_token_is_among(const struct tl_tokens *t, size_t index, const char *words)
{
    const struct tl_memo_token *token = &t->token[index];
    char word[20] = " ";

    if (token->digits || token->len + 3u > sizeof word)
        return false;
    (void)memcpy(word + 1, t->folded + token->at, token->len);
    word[token->len + 1u] = ' ';
    return strstr(words, word) != NULL;
}

bool tl_token_follows_names(const struct tl_tokens *t, size_t index)
{
    return tl_token_is_among(
        t, index,
        " ACH AP BILL CCD CHECK CK CONF CTX DEPOSIT DES DESC DESCR EDI EFT FOR ID INV INVOICE"
        " INVOICES ON ORIG PAYABLES PAYMENT PAYMENTS PMT PPD REF RF SEC TRANSFER VENDOR WIRE ");
}

static bool goes_on(const struct tl_tokens *t, size_t at)
{
    return at < t->count && t->token[at].digits && t->token[at].gap == 1 &&
           (t->token[at].mark == '.' || t->token[at].mark == ',');
}

size_t tl_tokens_amount(const struct tl_tokens *t, size_t at, int64_t *cents)
{
    const size_t first =
        at + (at < t->count && tl_token_is_among(t, at, " AMT AMOUNT PAID PD USD EUR CAD GBP "));
    size_t last = first;

    if (first >= t->count || !t->token[first].digits || t->token[first].gap == UINT8_MAX)
        return at;
    while (goes_on(t, last + 1u) && (last == first || t->token[last].len == 3))
        last++;
    if (last == first || t->token[last].len != 2 || goes_on(t, last + 1u) ||
        (t->token[last].mark == ',' && t->token[first].mark == ',') ||
        t->token[last].at - t->token[first].at > 12)
        return at;
    *cents = 0;
    for (size_t i = t->token[first].at; i < t->token[last].at + 2u; i++)
        *cents = 10 * *cents + (t->folded[i] - '0');
    return last + 1u;
}

/* Moves a token's letters forward, and writes AE, OE and UE as the umlaut folds. */
static void move_folded(struct tl_tokens *t, struct tl_memo_token *token, size_t to)
{
    size_t len = 0;

    for (size_t i = 0; i < token->len; i++) {
        const char c = t->folded[token->at + i];

        if (c != 'E' || len == 0 || strchr("AOU", t->folded[to + len - 1u]) == NULL)
            t->folded[to + len++] = c;
    }
    token->at = (uint16_t)to;
    token->len = (uint16_t)len;
}

void tl_tokens_of_name(struct tl_tokens *t)
{
    static const char forms[] = " INC INCORPORATED LLC LLP LP LTD LIMITED CO COMPANY CORP"
                                " CORPORATION PLC PC PLLC GMBH AG KG UG SA SARL SAS SRL BV NV PTY ";
    const size_t count = t->count;

    t->count = t->len = 0;
    for (size_t i = 0; i < count; i++) {
        struct tl_memo_token token = t->token[i];
        struct tl_memo_token *last = t->count > 0 ? &t->token[t->count - 1u] : NULL;
        const bool form = tl_token_is_among(t, i, forms);
        /* Before a bank's next field, one letter is what is left of a name that was cut. */
        const bool initial = !token.digits && token.len == 1 && last != NULL && last->len > 1 &&
                             i + 1u < count && t->token[i + 1u].len > 1 &&
                             !tl_token_follows_names(t, i + 1u);

        if (form && last != NULL)
            last->ends_name = true;
        if (form || initial || tl_token_is_among(t, i, " THE AND UND MR MRS MS DR "))
            continue;
        move_folded(t, &token, t->len);
        t->len += token.len;
        t->token[t->count++] = token;
    }
}

bool tl_tokens_key(char out[TL_TOKEN_KEY], const char *prefix, const struct tl_tokens *t,
                   size_t from, size_t to)
{
    size_t len = strlen(prefix);

    (void)memcpy(out, prefix, len);
    for (size_t i = from; i < to; i++) {
        const struct tl_memo_token *token = &t->token[i];

        if (len + token->len + 2u > TL_TOKEN_KEY)
            return false;
        if (i > from && token->digits && t->token[i - 1u].digits)
            out[len++] = '-';
        (void)memcpy(out + len, t->folded + token->at, token->len);
        len += token->len;
    }
    out[len] = '\0';
    return true;
}

bool tl_tokens_have(const struct tl_tokens *whole, const struct tl_tokens *part)
{
    size_t end = 0;

    for (size_t i = 0; part->len > 0 && i < whole->count; i++) {
        const size_t at = whole->token[i].at;

        while (end < whole->count && whole->token[end].at < at + part->len)
            end++;
        if (whole->token[end - 1u].at + whole->token[end - 1u].len == at + part->len &&
            memcmp(whole->folded + at, part->folded, part->len) == 0)
            return true;
    }
    return false;
}

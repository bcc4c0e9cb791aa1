/* Texts, currencies and amounts as banks' files have them. */
#include "reading.h"

#include "base/decimal.h"
#include "base/words.h"

#include <glib.h>

/* ---- texts ---- */

void tl_bank_glue(struct tl_bank_reading *r, struct tl_bytes piece)
{
    if (tl_bank_text_fits(r, r->joined.len + piece.len))
        tl_draft_put(&r->joined, piece.ptr, piece.len);
}

void tl_bank_join(struct tl_bank_reading *r, const char *piece)
{
    tl_bank_glue(r, tl_bytes(" ", 1));
    tl_bank_glue(r, tl_bytes_str(piece));
}

const char *tl_bank_joined(struct tl_bank_reading *r)
{
    const char *text = tl_bank_text(r, tl_bytes(r->joined.text, r->joined.len));

    r->joined.len = 0;
    return text;
}

static bool is_blank(uint32_t c)
{
    return c <= ' ' || (c >= 0x7f && (c <= 0xa0 || tl_word_letter(c) == TL_LETTER_BLANK));
}

/* Gives the length; writes only if there is an `out`. */
static size_t clean(char *out, struct tl_bytes text, bool blanks)
{
    size_t len = 0;
    bool gap = false;

    while (text.len > 0) {
        const uint32_t c = tl_word_next(&text);
        char bytes[7] = {' '};
        size_t count = gap && blanks && len > 0;

        gap = is_blank(c);
        if (gap)
            continue;
        count += (size_t)g_unichar_to_utf8(c, bytes + count);
        if (out != NULL)
            (void)memcpy(out + len, bytes, count);
        len += count;
    }
    return len;
}

static const char *cleaned(struct tl_bank_reading *r, struct tl_bytes text, bool blanks)
{
    const size_t len = tl_bank_text_fits(r, text.len) ? clean(NULL, text, blanks) : 0;
    char *out;

    if (len == 0)
        return "";
    out = tl_texts_room(&r->texts, len + 1u);
    (void)clean(out, text, blanks);
    return out;
}

const char *tl_bank_text(struct tl_bank_reading *r, struct tl_bytes text)
{
    return cleaned(r, text, true);
}

const char *tl_bank_quoted(struct tl_bank_reading *r, struct tl_bytes text)
{
    return cleaned(r, tl_bank_part(text, 0, 40), true);
}

const char *tl_bank_account(struct tl_bank_reading *r, struct tl_bytes text)
{
    return cleaned(r, text, false);
}

bool tl_bank_is_iban(const char *text)
{
    static const char capitals[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    const size_t len = strspn(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789");

    return text[len] == '\0' && len >= 15 && len <= 34 && strspn(text, capitals) == 2 &&
           tl_is_digit((uint8_t)text[3]);
}

/* ---- money ---- */

uint32_t tl_bank_currency(struct tl_bank_reading *r, struct tl_bytes code)
{
    const struct tl_currency *currency = tl_currency_find(tl_bank_trim(code));

    if (currency == NULL)
        tl_bank_refuse(r, "\"%s\" is not a known currency code", tl_bank_quoted(r, code));
    return currency != NULL ? currency->number : 0;
}

uint32_t tl_bank_currency_asked(struct tl_bank_reading *r)
{
    if (tl_currency_numbered(r->request->currency) != NULL)
        return r->request->currency;
    if (tl_currency_numbered(r->request->usual_currency) != NULL)
        return r->request->usual_currency;
    tl_bank_ask(r, "currency", "the file does not state its currency");
    return 0;
}

int64_t tl_bank_amount(struct tl_bank_reading *r, struct tl_bytes text, char point,
                       uint32_t currency)
{
    const struct tl_currency *known = tl_currency_numbered(currency);
    const struct tl_decimal_style style = {
        .point = point,
        .group =
            r->file->format >= TL_BANK_ADVICE || r->file->format == TL_BANK_OFX ? TL_GROUP_ANY : 0,
        .exponent = known != NULL ? known->decimals : 0,
        .credit = true};
    int64_t amount = 0;
    const enum tl_status status = tl_decimal_parse(text, &style, &amount);

    if (known == NULL)
        tl_bank_refuse(r, "the amount \"%s\" has no currency", tl_bank_quoted(r, text));
    else if (status == TL_ERR_ENCODING)
        tl_bank_refuse(r, "\"%s\" is not an amount like 1234%c50", tl_bank_quoted(r, text), point);
    else if (status != TL_OK || tl_bank_abs(amount) > TL_BANK_AMOUNT_MAX)
        tl_bank_refuse(r, "the amount \"%s\" is too large, or has more decimals than %s",
                       tl_bank_quoted(r, text), known->code);
    return r->status == TL_OK ? amount : 0;
}

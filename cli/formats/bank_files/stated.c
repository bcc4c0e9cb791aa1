/* The lines of a remittance, as RMR*kind*number*action*paid*billed*discount. */
#include "reading.h"

#include "base/decimal.h"

#include "tl/basics.h"

enum { KIND, NUMBER, ACTION, PAID, BILLED, DISCOUNT, ELEMENTS };

/* Where the next segment of that name begins, or text.len. */
static size_t segment_at(struct tl_bytes text, const char *name)
{
    size_t at = tl_bank_find(text, name);

    while (at + 3u < text.len && !tl_is_one_of(text.ptr[at + 3u], "*|^"))
        at += 1u + tl_bank_find(tl_bank_from(text, at + 1u), name);
    return at + 3u < text.len ? at : text.len;
}

static void elements_of(struct tl_bytes segment, struct tl_bytes element[ELEMENTS])
{
    const char mark[] = {(char)(segment.len > 3 ? segment.ptr[3] : '*'), '\0'};
    size_t len = 0;

    while (len < segment.len && !tl_is_one_of(segment.ptr[len], "\\~"))
        len++;
    segment = tl_bank_from(tl_bank_part(segment, 0, len), 4);
    for (size_t i = 0; i < ELEMENTS; i++) {
        len = tl_bank_find(segment, mark);
        element[i] = tl_bank_trim(tl_bank_part(segment, 0, len));
        segment = tl_bank_from(segment, len + 1u);
    }
}

/* A bank's own words may follow the last element. */
static bool amount_of(struct tl_bytes element, uint32_t currency, int64_t *out)
{
    const struct tl_currency *known = tl_currency_numbered(currency);
    const struct tl_decimal_style style = {
        .point = '.', .group = ',', .exponent = known != NULL ? known->decimals : 0};
    int64_t minor = 0;

    element = tl_bank_part(element, 0, tl_bank_find(element, " "));
    if (element.len == 0 || tl_decimal_parse(element, &style, &minor) != TL_OK ||
        minor > TL_BANK_AMOUNT_MAX || minor < -TL_BANK_AMOUNT_MAX)
        return false;
    *out = minor;
    return true;
}

/* An order's or a shipment's number may equal that of some invoice. */
static bool names_a_debt(struct tl_bytes kind)
{
    char code[4];

    TL_FORMAT(code, "%.*s", (int)(kind.len < 3 ? kind.len : 3),
              kind.len > 0 ? (char *)kind.ptr : "");
    return kind.len == 0 || tl_bank_among(code, "IV|OI|IK|CM|AP|AR|CR|11|12");
}

/* An ADX segment only explains what RMR04 has left out already. */
static int64_t deducted_of(const struct tl_bytes element[ELEMENTS], struct tl_bytes loop,
                           uint32_t currency, int64_t paid)
{
    struct tl_bytes adjustment[ELEMENTS];
    int64_t minor = 0;

    if (amount_of(element[BILLED], currency, &minor))
        return minor - paid;
    elements_of(tl_bank_from(loop, segment_at(loop, "ADX")), adjustment);
    if (!amount_of(element[DISCOUNT], currency, &minor))
        (void)amount_of(adjustment[0], currency, &minor);
    return tl_bank_abs(minor);
}

static struct tl_bytes reason_of(struct tl_bytes loop)
{
    struct tl_bytes adjustment[ELEMENTS];

    elements_of(tl_bank_from(loop, segment_at(loop, "ADX")), adjustment);
    return adjustment[1];
}

bool tl_stated_next(struct tl_bytes *rest, uint32_t currency, struct tl_stated *out)
{
    while ((*rest = tl_bank_from(*rest, segment_at(*rest, "RMR"))).len > 0) {
        const struct tl_bytes loop =
            tl_bank_part(*rest, 0, 4u + segment_at(tl_bank_from(*rest, 4), "RMR"));
        struct tl_bytes element[ELEMENTS];

        *rest = tl_bank_from(*rest, loop.len);
        elements_of(loop, element);
        if (!names_a_debt(element[KIND]))
            continue;
        *out = (struct tl_stated){.number = element[NUMBER],
                                  .memo = tl_bank_begins(element[KIND], "CM"),
                                  .partial = tl_bank_begins(element[ACTION], "PP")};
        out->reason = reason_of(loop);
        out->has_amount = amount_of(element[PAID], currency, &out->paid_minor);
        out->deducted_minor = deducted_of(element, loop, currency, out->paid_minor);
        return true;
    }
    return false;
}

/* ---- writing ---- */

void tl_stated_glue(struct tl_bank_reading *r, struct tl_bytes element, const char *mark)
{
    const size_t from = r->stated.len;

    if (!tl_bank_text_fits(r, from + element.len))
        return;
    tl_draft_put(&r->stated, element.ptr, element.len);
    for (char *at = r->stated.text + from; at < r->stated.text + r->stated.len; at++)
        if (tl_is_one_of((uint8_t)*at, "*|^\\~"))
            *at = ' ';
    tl_draft_add(&r->stated, mark);
}

void tl_stated_put(struct tl_bank_reading *r, struct tl_stated line, uint32_t currency)
{
    const struct tl_currency *known = tl_currency_numbered(currency);
    char paid[TL_DECIMAL_TEXT] = "";
    char billed[TL_DECIMAL_TEXT] = "";

    if (known != NULL && line.has_amount)
        tl_decimal_print(paid, line.paid_minor, known->decimals);
    if (known != NULL && line.deducted_minor != 0)
        tl_decimal_print(billed, line.paid_minor + line.deducted_minor, known->decimals);
    tl_stated_glue(r, TL_BYTES_NONE, line.paid_minor < 0 ? "RMR*CM*" : "RMR*IV*");
    tl_stated_glue(r, line.number, "**");
    tl_stated_glue(r, tl_bytes_str(paid), "*");
    tl_stated_glue(r, tl_bytes_str(billed), "\\");
    if (line.reason.len > 0 && (line.deducted_minor != 0 || line.paid_minor < 0)) {
        tl_stated_glue(r, TL_BYTES_NONE, "ADX**");
        tl_stated_glue(r, line.reason, "\\");
    }
}

const char *tl_stated_end(struct tl_bank_reading *r)
{
    const char *text = tl_bank_text(r, tl_bytes(r->stated.text, r->stated.len));

    r->stated.len = 0;
    return text;
}

void tl_bank_advice_add(struct tl_bank_reading *r, struct tl_bank_line advice)
{
    advice.stated = tl_stated_end(r);
    tl_bank_advice_keep(r, advice);
}

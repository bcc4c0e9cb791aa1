/* Field 86 of an MT940: German subfields (?20) with SEPA tags, Dutch tags (/REMI/), or plain. */
#include "reading.h"

#include "base/decimal.h"

#include "tl/basics.h"

#define LINE_CHARACTERS     65u
#define SUBFIELD_CHARACTERS 27u

int64_t tl_mt940_stated(struct tl_bytes text, uint32_t currency)
{
    const struct tl_decimal_style style = {.point = tl_bank_find(text, ",") < text.len ? ',' : '.',
                                           .exponent = tl_currency_numbered(currency)->decimals};
    int64_t amount;

    return tl_decimal_parse(tl_bank_trim(text), &style, &amount) == TL_OK && amount > 0 &&
                   amount <= TL_BANK_AMOUNT_MAX
               ? amount
               : 0;
}

/* Blanks at the end of a line belong to the text, unless they stand past its width or inside the
 * mark of a subfield. */
static struct tl_bytes without_padding(struct tl_bytes line)
{
    const struct tl_bytes bare = tl_trimmed(line, "", " \t");
    const size_t width = tl_bank_characters(bare);

    if (bare.len > 1 && (bare.ptr[bare.len - 1u] == '?' ||
                         (bare.ptr[bare.len - 2u] == '?' && tl_is_digit(bare.ptr[bare.len - 1u]))))
        return bare;
    return width >= LINE_CHARACTERS ? bare
                                    : tl_bank_part(line, 0, bare.len + LINE_CHARACTERS - width);
}

/* A full line may end inside a word; in a structured field any line may.  Some banks repeat the
 * tag on each line. */
static struct tl_bytes unbroken(struct tl_bank_reading *r, struct tl_bytes field, bool structured)
{
    struct tl_bytes text;

    for (bool first = true; field.len > 0; first = false) {
        struct tl_bytes line = without_padding(tl_bank_next_line(&field));
        size_t width;

        if (tl_bank_begins(line, ":86:") || tl_bank_begins(line, ":NS:"))
            line = tl_bank_from(line, 4);
        width = tl_bank_characters(line);
        tl_bank_glue(r, line);
        if (!structured && width != LINE_CHARACTERS && !(first && width == LINE_CHARACTERS - 4u))
            tl_bank_join(r, "");
    }
    text = tl_bytes(tl_texts_copy(&r->texts, r->joined.text, r->joined.len), r->joined.len);
    r->joined.len = 0;
    return text;
}

/* ---- tags ---- */

struct tagged {
    char tag[16]; /* "": what stands before the first */
    struct tl_bytes value;
    struct tl_bytes rest;
};

static size_t tag_at(struct tl_bytes text, const char *tags)
{
    for (const char *at = tags; *at != '\0' && text.len > 0;) {
        const size_t len = strcspn(at, "|");

        if (text.len >= len && memcmp(text.ptr, at, len) == 0)
            return len;
        at += len + (at[len] == '|');
    }
    return 0;
}

static bool tagged_next(struct tagged *t, const char *tags)
{
    const size_t len = tag_at(t->rest, tags);
    size_t end = len;

    if (t->rest.len == 0)
        return false;
    (void)memcpy(t->tag, t->rest.ptr, len);
    t->tag[len] = '\0';
    while (end < t->rest.len && (!tl_is_one_of(t->rest.ptr[end], "/EKMCDSAOIB") ||
                                 tag_at(tl_bank_from(t->rest, end), tags) == 0))
        end++;
    t->value = tl_bank_part(t->rest, len, end - len);
    t->rest = tl_bank_from(t->rest, end);
    return true;
}

static void join(struct tl_bank_reading *r, struct tl_bytes piece)
{
    tl_bank_join(r, "");
    tl_bank_glue(r, piece);
}

/* ---- German ---- */

#define SEPA_TAGS "EREF+|KREF+|MREF+|CRED+|DEBT+|SVWZ+|ABWA+|ABWE+|OAMT+|COAM+|IBAN+|BIC+|MTLG:"

static bool is_subfield(struct tl_bytes text, size_t at, uint8_t mark)
{
    return text.ptr[at] == mark && tl_bank_digits(tl_bank_part(text, at + 1u, 2)) == 2;
}

/* The subfields with numbers in the range, one after the other.  With `spaced`, a short one ends
 * a word. */
static void subfields_glue(struct tl_bank_reading *r, struct tl_bytes text, int64_t from,
                           int64_t to, bool spaced)
{
    for (size_t at = 0; at < text.len;) {
        const int64_t number = tl_bank_number(tl_bank_part(text, at + 1u, 2));
        const size_t start = at + 3u;
        struct tl_bytes value;

        for (at = start; at < text.len && !is_subfield(text, at, text.ptr[0]);)
            at++;
        value = tl_bank_part(text, start, at - start);
        if (number < from || number > to)
            continue;
        tl_bank_glue(r, value);
        if (spaced && tl_bank_characters(value) < SUBFIELD_CHARACTERS)
            tl_bank_join(r, "");
    }
}

static const char *subfields(struct tl_bank_reading *r, struct tl_bytes text, int64_t from,
                             int64_t to)
{
    subfields_glue(r, text, from, to, false);
    return tl_bank_joined(r);
}

static void purpose_read(struct tl_bank_reading *r, struct tl_bank_line *line, struct tl_bytes text)
{
    const bool spaced =
        tl_bank_find(text, "SVWZ+") == text.len && tl_bank_find(text, "EREF+") == text.len;
    struct tagged t = {0};

    subfields_glue(r, text, 20, 29, spaced);
    subfields_glue(r, text, 60, 65, spaced);
    t.rest = tl_bytes_str(tl_bank_joined(r));
    while (tagged_next(&t, SEPA_TAGS)) {
        if (strcmp(t.tag, "EREF+") == 0)
            line->our_ref = tl_bank_text(r, t.value);
        else if (strcmp(t.tag, "KREF+") == 0)
            line->batch_ref = tl_bank_text(r, t.value);
        else if (strcmp(t.tag, "OAMT+") == 0)
            line->original_minor = tl_mt940_stated(t.value, line->currency);
        else if (!tl_bank_among(t.tag, "MREF+|CRED+|DEBT+|COAM+|IBAN+|BIC+"))
            join(r, t.value);
    }
    line->text = tl_bank_joined(r);
}

/* The business codes and the reasons in subfield 34 are those of the German banks' DFÜ agreement,
 * annex 3.  Other countries use the layout with other codes. */
static void german_codes(struct tl_bank_line *line, const char *business, const char *reason)
{
    static const char *const reasons[] = {"AC01", "AC04", "AC06", "AG01", "AG02", "AM04",
                                          "AM05", "BE04", "MD01", "MD02", "FF01", "MD06",
                                          "MD07", "MS03", "RC01", "TM01", "RR01", "SL01"};
    const int64_t index = tl_bank_number(tl_bytes_str(reason)) - 901;

    if (tl_bank_among(business, "108|109|111|159"))
        line->kind = TL_LINE_RETURN;
    if (tl_bank_among(business, "104|105|108|109|171|174|192|196"))
        line->method = TL_PAY_DIRECT_DEBIT;
    if (line->kind == TL_LINE_RETURN && index >= 0 && index < (int64_t)(TL_COUNT(reasons)))
        line->code = reasons[index];
}

static const char *german_read(struct tl_bank_reading *r, struct tl_bank_line *line,
                               struct tl_bytes text)
{
    const size_t digits = tl_bank_digits(text);
    const struct tl_bytes fields = tl_bank_from(text, digits);
    const char *type = subfields(r, fields, 0, 0);
    const char *iban = subfields(r, fields, 38, 38);

    purpose_read(r, line, fields);
    line->payer = subfields(r, fields, 32, 33);
    line->payer_account = iban[0] != '\0' ? iban : subfields(r, fields, 31, 31);
    if (tl_bank_begins(fields, "?"))
        german_codes(line, tl_bank_text(r, tl_bank_part(text, 0, digits)),
                     subfields(r, fields, 34, 34));
    if (line->text[0] == '\0')
        line->text = type;
    return type;
}

static bool is_german(struct tl_bytes field)
{
    const size_t digits = tl_bank_digits(field);
    const struct tl_bytes rest = tl_trimmed(tl_bank_from(field, digits), "\r\n", "");

    return (digits == 3 || digits == 0) && rest.len > 0 && tl_is_one_of(rest.ptr[0], "?~^<>") &&
           is_subfield(rest, 0, rest.ptr[0]);
}

/* ---- Dutch ---- */

#define SLASH_TAGS                                                                                 \
    "/EREF/|/PREF/|/NAME/|/REMI/|/IBAN/|/CNTP/|/RTRN/|/TRTP/|/ORDP/|/BENM/|/MARF/|/CSID/|/ISDT/|"  \
    "/ADDR/|/BIC/|/PURP/|/ULTD/|/ULTC/|/ULTB/|/CDTRREFTP/|/CDTRREF/|/ACCW/|/OCMT/|/CHGS/|/EXCH/|"  \
    "/TRCD/|/SVCL/|/IREF/"

/* account/BIC/name/city */
static void counterparty_read(struct tl_bank_reading *r, struct tl_bank_line *line,
                              struct tl_bytes value)
{
    line->payer_account = tl_bank_account(r, tl_bank_part(value, 0, tl_bank_find(value, "/")));
    for (int i = 0; i < 2; i++)
        value = tl_bank_from(value, tl_bank_find(value, "/") + 1u);
    line->payer = tl_bank_text(r, tl_bank_part(value, 0, tl_bank_find(value, "/")));
}

static void remittance_read(struct tl_bank_reading *r, struct tl_bank_line *line,
                            struct tl_bytes value)
{
    if (tl_bank_begins(value, "STRD/")) {
        value = tl_bank_from(value, 5);
        line->reference = tl_bank_text(r, tl_bank_from(value, tl_bank_find(value, "/") + 1u));
    } else {
        join(r, tl_bank_from(value, tl_bank_begins(value, "USTD//") ? 6 : 0));
    }
}

static const char *dutch_read(struct tl_bank_reading *r, struct tl_bank_line *line,
                              struct tl_bytes text)
{
    const char *type = "";

    for (struct tagged t = {.rest = text}; tagged_next(&t, SLASH_TAGS);) {
        const struct tl_bytes value = tl_trimmed(t.value, "", "/ ");

        if (strcmp(t.tag, "/EREF/") == 0) {
            line->our_ref = tl_bank_text(r, value);
        } else if (strcmp(t.tag, "/PREF/") == 0) {
            line->batch_ref = tl_bank_text(r, value);
        } else if (tl_bank_among(t.tag, "/NAME/|/ORDP/|/BENM/") && line->payer[0] == '\0') {
            line->payer = tl_bank_text(r, value);
        } else if (strcmp(t.tag, "/IBAN/") == 0) {
            line->payer_account = tl_bank_account(r, value);
        } else if (strcmp(t.tag, "/CNTP/") == 0) {
            counterparty_read(r, line, value);
        } else if (strcmp(t.tag, "/CDTRREF/") == 0) {
            line->reference = tl_bank_text(r, value);
        } else if (strcmp(t.tag, "/TRTP/") == 0) {
            type = tl_bank_text(r, value);
        } else if (strcmp(t.tag, "/RTRN/") == 0) {
            line->kind = TL_LINE_RETURN;
            line->code = tl_bank_text(r, tl_bank_part(value, 0, 4));
        } else if (t.tag[0] == '\0' || tl_bank_among(t.tag, "/REMI/|/NAME/")) {
            remittance_read(r, line, value);
        }
    }
    line->text = tl_bank_joined(r);
    return type;
}

static bool is_dutch(struct tl_bytes field)
{
    return tag_at(field, SLASH_TAGS) > 0 || tl_bank_find(field, "/REMI/") < field.len;
}

const char *tl_mt940_details(struct tl_bank_reading *r, struct tl_bank_line *line,
                             struct tl_bytes field)
{
    field = tl_trimmed(field, " ", "");
    if (is_german(field))
        return german_read(r, line, unbroken(r, field, true));
    if (is_dutch(field))
        return dutch_read(r, line, unbroken(r, field, true));
    line->text = tl_bank_text(r, unbroken(r, field, false));
    return "";
}

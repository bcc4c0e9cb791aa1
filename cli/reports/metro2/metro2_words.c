/* Turns text, dates and numbers into the characters a Metro 2 field may have. */
#include "metro2_words.h"

#include "base/words.h"

#include "tl/basics.h"
#include "tl/codec.h"

/* ---- letters ----------------------------------------------------------- */

/* What is left of a letter without its marks; '.' is none, or stands in `others`. */
static const char latin[] = /* U+00C0 to U+024F */
    "AAAAAA.CEEEEIIIIDNOOOOO.OUUUUY..AAAAAA.CEEEEIIIIDNOOOOO.OUUUUY.Y"
    "AAAAAACCCCCCCCDDDDEEEEEEEEEEGGGGGGGGHHHHIIIIIIIIII..JJKKKLLLLLLL"
    "LLLNNNNNNNNNOOOOOO..RRRRRRSSSSSSSSTTTTTTUUUUUUUUUUUUWWYYYZZZZZZS"
    "...............A................OO.............UU..............."
    ".............AAIIOOUUUUUUUUUU.AAAA..GGGGKKOOOO..J...GG..NNAA..OO"
    "AAAAEEEEIIIIOOOORRRRUUUUSSTT..HH......AAEEOOOOOOOOYY............"
    "................";
static const char latin_more[] = /* U+1E00 to U+1EFF */
    "AABBBBBBCCDDDDDDDDDDEEEEEEEEEEFFGGHHHHHHHHHHIIIIKKKKKKLLLLLLLLMM"
    "MMMMNNNNNNNNOOOOOOOOPPPPRRRRRRRRSSSSSSSSSSTTTTTTTTUUUUUUUUUUVVVV"
    "WWWWWWWWWWXXXXYYZZZZZZHTWY.S....AAAAAAAAAAAAAAAAAAAAAAAAEEEEEEEE"
    "EEEEEEEEIIIIOOOOOOOOOOOOOOOOOOOOOOOOUUUUUUUUUUUUUUYYYYYYYY......";

static const struct {
    uint32_t from, to;
    const char *text;
} others[] = {
    {0x00a0, 0x00a0, " "},  {0x00aa, 0x00aa, "A"},  {0x00ad, 0x00ad, ""},   {0x00b4, 0x00b4, "'"},
    {0x00ba, 0x00ba, "O"},  {0x00c6, 0x00c6, "AE"}, {0x00de, 0x00de, "TH"}, {0x00df, 0x00df, "SS"},
    {0x00e6, 0x00e6, "AE"}, {0x00fe, 0x00fe, "TH"}, {0x0132, 0x0133, "IJ"}, {0x0152, 0x0153, "OE"},
    {0x01c4, 0x01c6, "DZ"}, {0x01c7, 0x01c9, "LJ"}, {0x01ca, 0x01cc, "NJ"}, {0x01e2, 0x01e3, "AE"},
    {0x01f1, 0x01f3, "DZ"}, {0x01fc, 0x01fd, "AE"}, {0x02b9, 0x02bf, "'"},  {0x0300, 0x036f, ""},
    {0x1e9e, 0x1e9e, "SS"}, {0x2000, 0x200a, " "},  {0x200b, 0x200f, ""},   {0x2010, 0x2015, "-"},
    {0x2018, 0x201b, "'"},  {0x201c, 0x201f, "\""}, {0x202f, 0x202f, " "},  {0x2032, 0x2032, "'"},
    {0x2212, 0x2212, "-"},  {0xfeff, 0xfeff, ""},
};

/* NULL: no such letter in the format.  `one` holds a single one. */
static const char *letter_of(uint32_t code, char one[2])
{
    one[0] = one[1] = '\0';
    if (code >= 'a' && code <= 'z')
        one[0] = (char)(code - 'a' + 'A');
    else if (code >= ' ' && code <= '~')
        one[0] = (char)code;
    else if (code >= 0xc0 && code < 0x250 && latin[code - 0xc0] != '.')
        one[0] = latin[code - 0xc0];
    else if (code >= 0x1e00 && code < 0x1f00 && latin_more[code - 0x1e00] != '.')
        one[0] = latin_more[code - 0x1e00];
    if (one[0] != '\0')
        return one;
    for (size_t i = 0; i < TL_COUNT(others); i++)
        if (code >= others[i].from && code <= others[i].to)
            return others[i].text;
    return NULL;
}

/* 4.92E+15: what a spreadsheet leaves of a long number. */
static bool is_power_of_ten(struct tl_bytes text)
{
    size_t at = 0;
    size_t digits = 0;

    while (at < text.len && ((text.ptr[at] >= '0' && text.ptr[at] <= '9') || text.ptr[at] == '.' ||
                             text.ptr[at] == ','))
        at++;
    if (at == 0 || at + 2 >= text.len || (text.ptr[at] | 0x20) != 'e' || text.ptr[at + 1] != '+')
        return false;
    for (at += 2; at < text.len; at++)
        digits += text.ptr[at] >= '0' && text.ptr[at] <= '9';
    return digits > 0 && text.ptr[text.len - 1] >= '0' && text.ptr[text.len - 1] <= '9';
}

static const char *set_text(uint8_t *segment, enum tl_metro2_field field, struct tl_bytes text)
{
    char capitals[TL_METRO2_MAIN_BYTES + 4];
    char one[2];
    size_t len = 0;

    if (!tl_utf8_ok(text))
        return "is not UTF-8 text";
    if (is_power_of_ten(text))
        return "was cut to a power of ten by a spreadsheet: format its column as text";
    while (text.len > 0) {
        const char *letter = letter_of(tl_word_next(&text), one);

        if (letter == NULL)
            return "has letters that bureaus do not take: write it in Latin ones";
        if (len + strlen(letter) > TL_METRO2_MAIN_BYTES)
            return "is too long";
        /* NOLINTNEXTLINE(bugprone-not-null-terminated-result): it has its length */
        memcpy(capitals + len, letter, strlen(letter));
        len += strlen(letter);
    }
    return tl_metro2_set_text(segment, field, tl_bytes(capitals, len)) ? NULL : "is too long";
}

/* ---- numbers ----------------------------------------------------------- */

/* 078-05-1120, +1 (202) 555-0147: so people write their numbers; amounts are not theirs. */
static struct tl_bytes bare_number(char out[32], struct tl_bytes text)
{
    static const char between[] = " -.()/";
    size_t len = 0;

    if (text.len > 2 && text.ptr[0] == '+' && text.ptr[1] == '1')
        text = tl_bytes(text.ptr + 2, text.len - 2u);
    for (size_t i = 0; i < text.len; i++) {
        if (memchr(between, text.ptr[i], sizeof between - 1u) != NULL)
            continue;
        if (len == 32)
            return text;
        out[len++] = (char)text.ptr[i];
    }
    return tl_bytes(out, len);
}

/* The first three digits are never 000, so at most two zeros can be lost in front. */
#define SSN_LEAST 7u

static const char *set_digits(uint8_t *segment, enum tl_metro2_field field, struct tl_bytes text)
{
    const char *name = tl_metro2_place(field)->name;
    bool social = tl_ends_with(name, "SocialSecurityNumber");
    char digits[32];
    uint64_t value = 0;

    if (social || tl_ends_with(name, "TelephoneNumber"))
        text = bare_number(digits, text);
    if (text.len == 0 || text.len > 18)
        return "should be a number of up to 18 digits";
    for (size_t i = 0; i < text.len; i++) {
        if (text.ptr[i] < '0' || text.ptr[i] > '9')
            return "should be a number of up to 18 digits";
        value = value * 10u + (uint64_t)(text.ptr[i] - '0');
    }
    if (social && value != 0 && text.len < SSN_LEAST)
        return "has too few digits";
    return tl_metro2_set_number(segment, field, value) ? NULL : "has too many digits";
}

/* ---- fields ------------------------------------------------------------ */

const char *tl_metro2_misfit(uint8_t *segment, enum tl_metro2_field field, struct tl_bytes text)
{
    char digits[32];
    int32_t date;

    switch (tl_metro2_place(field)->type) {
    case TL_METRO2_TEXT:
        /* 02139-1234 has a character more than the field */
        return set_text(segment, field,
                        tl_ends_with(tl_metro2_place(field)->name, "ZipCode") && text.len == 10 &&
                                text.ptr[5] == '-'
                            ? bare_number(digits, text)
                            : text);
    case TL_METRO2_NUMBER:
        return set_digits(segment, field, text);
    case TL_METRO2_DATE:
        return tl_date_parse(text, &date) && tl_metro2_set_date(segment, field, date)
                   ? NULL
                   : "should be a date, YYYY-MM-DD";
    case TL_METRO2_WORD:
    case TL_METRO2_TIME:
        break;
    }
    return "cannot be set";
}

bool tl_metro2_set_words(uint8_t *segment, enum tl_metro2_field field, struct tl_bytes text)
{
    return tl_metro2_misfit(segment, field, text) == NULL;
}

bool tl_metro2_relettered(enum tl_metro2_field field, struct tl_bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] >= 0x80)
            return tl_metro2_place(field)->type == TL_METRO2_TEXT;
    return false;
}

static bool is_abroad(const uint8_t *segment, enum tl_metro2_kind kind)
{
    struct tl_bytes country = TL_BYTES_NONE;

    if (kind == TL_METRO2_BASE)
        country = tl_metro2_trimmed(segment, TL_METRO2_BASE_COUNTRY_CODE);
    if (kind == TL_METRO2_J2)
        country = tl_metro2_trimmed(segment, TL_METRO2_J2_COUNTRY_CODE);
    return country.len > 0 && !tl_bytes_eq(country, tl_bytes_str("US"));
}

enum tl_metro2_field tl_metro2_mend_zip(uint8_t *segment, enum tl_metro2_kind kind)
{
    enum tl_metro2_field field = kind == TL_METRO2_BASE ? TL_METRO2_BASE_ZIP_CODE
                                 : kind == TL_METRO2_J2 ? TL_METRO2_J2_ZIP_CODE
                                 : kind == TL_METRO2_N1 ? TL_METRO2_N1_ZIP_CODE
                                                        : TL_METRO2_FIELD_COUNT;
    char whole[] = "000000000";
    struct tl_bytes zip;
    size_t len;

    if (field == TL_METRO2_FIELD_COUNT || is_abroad(segment, kind))
        return TL_METRO2_FIELD_COUNT;
    zip = tl_metro2_trimmed(segment, field);
    len = zip.len == 3 || zip.len == 4 ? 5 : zip.len == 7 || zip.len == 8 ? 9 : 0;
    for (size_t i = 0; i < zip.len; i++)
        if (zip.ptr[i] < '0' || zip.ptr[i] > '9')
            return TL_METRO2_FIELD_COUNT;
    if (len == 0)
        return TL_METRO2_FIELD_COUNT;
    memcpy(whole + len - zip.len, zip.ptr, zip.len);
    return tl_metro2_set_text(segment, field, tl_bytes(whole, len)) ? field : TL_METRO2_FIELD_COUNT;
}

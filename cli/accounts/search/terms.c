/* Splits names, phone numbers and email addresses into terms, and hashes those. */
#include "terms.h"

#include "base/latin.h"
#include "base/words.h"

#include "tl/file.h"

#define HASHED_LETTERS 12u
#define PHONE_DIGITS   7u /* a local number: with or without an area or country code, it ends so */
#define FIRST_CJK      0x2e80u

static void add_letter(struct tl_search_term *term, uint32_t letter)
{
    if (term->count < TL_TERM_LETTERS)
        term->letter[term->count++] = letter;
}

static void add_plain(struct tl_search_term *term, uint32_t letter)
{
    const char *spelling;

    letter = tl_word_lower(letter);
    if (letter < FIRST_CJK) /* the base of a Korean syllable is only its first sound */
        letter = tl_word_base(letter);
    spelling = tl_latin_spelling(letter);
    if (spelling == NULL)
        add_letter(term, letter);
    for (; spelling != NULL && *spelling != '\0'; spelling++)
        add_letter(term, (uint32_t)*spelling);
}

static void end_term(struct tl_search_terms *terms, struct tl_search_term *term)
{
    if (term->count > 0 && terms->count < TL_TERMS_OF_PERSON)
        terms->term[terms->count++] = *term;
    term->count = 0;
}

/* O'Brien is one word, as people type it with and without the apostrophe.  `apart` makes it two. */
static void add_words(struct tl_search_terms *terms, struct tl_bytes text, bool apart)
{
    struct tl_search_term term = {.kind = TL_TERM_WORD};

    while (text.len > 0) {
        const uint32_t letter = tl_word_next(&text);
        const enum tl_letter_kind kind = tl_word_letter(letter);
        const bool sign =
            kind == TL_LETTER_OTHER || kind == TL_LETTER_BLANK || kind == TL_LETTER_MONEY;

        if (kind == TL_LETTER_MARK || (!apart && (letter == '\'' || letter == 0x2019u)))
            continue;
        if (sign || letter >= FIRST_CJK) /* those scripts put no blank between names */
            end_term(terms, &term);
        if (!sign)
            add_plain(&term, letter);
        if (letter >= FIRST_CJK)
            end_term(terms, &term);
    }
    end_term(terms, &term);
    tl_wipe(&term, sizeof term);
}

static void end_phone(struct tl_search_terms *terms, struct tl_search_term *term)
{
    if (term->count >= PHONE_DIGITS)
        end_term(terms, term);
    term->count = 0;
}

/* A letter begins an extension, and a comma or semicolon another number. */
static void add_phones(struct tl_search_terms *terms, struct tl_bytes text)
{
    struct tl_search_term term = {.kind = TL_TERM_PHONE};

    for (size_t i = 0; i < text.len; i++) {
        const uint8_t c = text.ptr[i];

        if (c >= '0' && c <= '9' && (c != '0' || term.count > 0))
            add_letter(&term, c);
        else if (c == ',' || c == ';' || c == '#' || (c == '/' && term.count >= PHONE_DIGITS) ||
                 (c >= 'A' && c <= 'z'))
            end_phone(terms, &term);
    }
    end_phone(terms, &term);
    tl_wipe(&term, sizeof term);
}

static void add_emails(struct tl_search_terms *terms, struct tl_bytes text)
{
    struct tl_search_term term = {.kind = TL_TERM_EMAIL};
    bool has_at = false;

    for (bool last = false; !last;) {
        const uint32_t letter = text.len > 0 ? tl_word_next(&text) : ' ';

        last = text.len == 0 && letter == ' ';
        has_at = has_at || letter == '@';
        if (letter > ' ' && (letter > 0x7fu || strchr(",;<>\"", (int)letter) == NULL)) {
            add_letter(&term, tl_word_lower(letter));
            continue;
        }
        if (has_at)
            end_term(terms, &term);
        term.count = 0;
        has_at = false;
    }
    tl_wipe(&term, sizeof term);
}

static bool is_named(struct tl_bytes field, const char *part)
{
    const size_t len = strlen(part);

    for (size_t at = 0; at + len <= field.len; at++)
        if (tl_word_same(tl_bytes(field.ptr + at, len), tl_bytes_str(part)))
            return true;
    return false;
}

static bool names_somebody(struct tl_bytes field)
{
    return tl_word_same(field, tl_bytes_str("company")) ||
           (is_named(field, "name") && !is_named(field, "creditor") &&
            !is_named(field, "employer") && !is_named(field, "street"));
}

void tl_terms_add_field(struct tl_search_terms *out, struct tl_bytes name, struct tl_bytes value)
{
    if (is_named(name, "mail")) {
        add_emails(out, value);
    } else if (is_named(name, "phone") || is_named(name, "mobile") || is_named(name, "cell")) {
        add_phones(out, value);
    } else if (names_somebody(name)) {
        add_words(out, value, false);
        if (is_named(value, "'") || is_named(value, "\xe2\x80\x99"))
            add_words(out, value, true);
    }
}

void tl_terms_of_person(struct tl_search_terms *out, const struct tl_personal *data)
{
    struct tl_list fields = data->fields;
    struct tl_personal_field field;

    out->count = 0;
    while (tl_list_next(&fields, &tl_personal_field_record, &field))
        tl_terms_add_field(out, field.name, field.value);
}

void tl_terms_of_query(struct tl_search_terms *out, const char *text)
{
    const size_t number = strspn(text, "0123456789+-()./ ");

    out->count = 0;
    if (strchr(text, '@') != NULL)
        add_emails(out, tl_bytes_str(text));
    else if (text[number] == '\0' || strchr("xXeE#", text[number]) != NULL)
        add_phones(out, tl_bytes(text, number));
    if (out->count == 0)
        add_words(out, tl_bytes_str(text), false);
}

static bool fits(const struct tl_search_term *typed, const struct tl_search_term *stored)
{
    const size_t shorter = typed->count < stored->count ? typed->count : stored->count;
    const size_t bytes = shorter * sizeof typed->letter[0];

    if (typed->kind != stored->kind)
        return false;
    if (typed->kind == TL_TERM_PHONE)
        return memcmp(typed->letter + typed->count - shorter,
                      stored->letter + stored->count - shorter, bytes) == 0;
    return (typed->kind == TL_TERM_WORD ? typed->count <= stored->count
                                        : typed->count == stored->count) &&
           memcmp(typed->letter, stored->letter, bytes) == 0;
}

bool tl_terms_match(const struct tl_search_terms *query, const struct tl_search_terms *person)
{
    for (size_t i = 0; i < query->count; i++) {
        size_t k = 0;

        while (k < person->count && !fits(&query->term[i], &person->term[k]))
            k++;
        if (k == person->count)
            return false;
    }
    return query->count > 0;
}

/* Appends so many hex digits of the hash of `count` letters. */
static void append(char *out, const struct tl_records *records, const char *purpose,
                   const uint32_t *letter, size_t count, size_t digits)
{
    uint8_t bytes[3u * TL_TERM_LETTERS];
    char hex[2u * TL_HASH_BYTES + 1u];
    struct tl_hash hash;

    for (size_t i = 0; i < 3u * count; i++)
        bytes[i] = (uint8_t)(letter[i / 3u] >> (8u * (i % 3u)));
    tl_records_derive(&hash, tl_bytes(records->key.b, sizeof records->key.b), purpose,
                      tl_bytes(bytes, 3u * count));
    tl_hex(hex, tl_bytes(hash.b, TL_HASH_BYTES));
    hex[digits] = '\0';
    (void)memcpy(out + strlen(out), hex, digits + 1u);
    tl_wipe(bytes, sizeof bytes);
}

void tl_term_hash(char out[TL_TERM_TEXT], const struct tl_records *records,
                  const struct tl_search_term *term)
{
    out[0] = '\0';
    if (term->kind == TL_TERM_PHONE) {
        append(out, records, "search-phone", term->letter + term->count - PHONE_DIGITS,
               PHONE_DIGITS, 16);
    } else if (term->kind == TL_TERM_EMAIL) {
        append(out, records, "search-email", term->letter, term->count, 16);
    } else {
        append(out, records, "search-word", term->letter, term->count < 2u ? term->count : 2u, 8);
        for (size_t count = 3; count <= term->count && count <= HASHED_LETTERS; count++)
            append(out, records, "search-word", term->letter, count, 3);
    }
}

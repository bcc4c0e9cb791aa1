/* Recognises personal data by the names of columns and by the look of values. */
#include "personal_lint.h"

#include "ascii.h"
#include "words.h"

#include "tl/basics.h"

#include "among.h"
#include "base/ascii.h"

/* Words of column names, in the languages our sources speak.  A word stands
 * alone: "name" is in "last_name" and "lastName", not in "tournament". */
static const struct {
    const char *word;
    const char *what;
} words[] = {
    {"name", "a name"},
    {"firstname", "a name"},
    {"lastname", "a name"},
    {"surname", "a name"},
    {"forename", "a name"},
    {"fullname", "a name"},
    {"nome", "a name"},
    {"cognome", "a name"},
    {"nachname", "a name"},
    {"vorname", "a name"},
    {"debtor", "a name"},
    {"customer", "a name"},
    {"borrower", "a name"},
    {"consumer", "a name"},
    {"contact", "a name"},
    {"employer", "an employer"},
    {"ssn", "a social security number"},
    {"social", "a social security number"},
    {"tin", "a tax number"},
    {"taxid", "a tax number"},
    {"itin", "a tax number"},
    {"fiscale", "a tax number"},
    {"codicefiscale", "a tax number"},
    {"passport", "a passport number"},
    {"licence", "a license number"},
    {"license", "a license number"},
    {"plate", "a license plate"},
    {"iban", "a bank account"},
    {"account", "an account number"},
    {"pan", "a card number"},
    {"card", "a card number"},
    {"phone", "a phone number"},
    {"telephone", "a phone number"},
    {"mobile", "a phone number"},
    {"cell", "a phone number"},
    {"fax", "a phone number"},
    {"tel", "a phone number"},
    {"email", "an email address"},
    {"mail", "an email address"},
    {"address", "an address"},
    {"addr", "an address"},
    {"street", "an address"},
    {"indirizzo", "an address"},
    {"city", "an address"},
    {"zip", "an address"},
    {"zipcode", "an address"},
    {"postcode", "an address"},
    {"postal", "an address"},
    {"birth", "a date of birth"},
    {"birthdate", "a date of birth"},
    {"birthday", "a date of birth"},
    {"dob", "a date of birth"},
    {"gender", "a person's sex"},
    {"sex", "a person's sex"},
    {"ip", "a network address"},
    {"note", "free text"},
    {"notes", "free text"},
    {"comment", "free text"},
    {"comments", "free text"},
    {"remark", "free text"},
    {"remarks", "free text"},
    {"memo", "free text"},
    {"narrative", "free text"},
    {"transcript", "free text"},
};

/* ---- columns ----------------------------------------------------------- */

static bool word_is(struct tl_bytes piece, const char *word)
{
    size_t len = strlen(word);

    if (piece.len != len)
        return false;
    for (size_t i = 0; i < len; i++) {
        if (tl_to_lower(piece.ptr[i]) != (uint8_t)word[i])
            return false;
    }
    return true;
}

/* The next word of a name: up to a separator, a digit, or a capital after a small
 * letter. */
static struct tl_bytes next_word(struct tl_bytes *rest)
{
    size_t start = 0;
    size_t end;

    while (start < rest->len && !tl_is_letter(rest->ptr[start]))
        start++;
    end = start;
    while (end < rest->len && tl_is_letter(rest->ptr[end]) &&
           (end == start || !tl_is_upper(rest->ptr[end]) || tl_is_upper(rest->ptr[end - 1])))
        end++;
    struct tl_bytes word = tl_bytes(rest->ptr + start, end - start);

    *rest = tl_bytes(rest->ptr + end, rest->len - end);
    return word;
}

static const char *word_find(struct tl_bytes piece)
{
    for (size_t i = 0; i < TL_COUNT(words); i++) {
        if (word_is(piece, words[i].word))
            return words[i].what;
    }
    return NULL;
}

const char *tl_lint_column(struct tl_bytes name)
{
    const char *what = NULL;
    struct tl_bytes word;

    while (what == NULL && (word = next_word(&name)).len > 0)
        what = word_find(word);
    return what;
}

/* ---- values ------------------------------------------------------------ */

static bool is_email(struct tl_bytes v)
{
    for (size_t i = 1; i + 3 < v.len; i++) {
        const uint8_t *dot;

        if (v.ptr[i] != '@' || (!tl_is_letter(v.ptr[i - 1]) && !tl_is_digit(v.ptr[i - 1])))
            continue;
        dot = memchr(v.ptr + i, '.', v.len - i);
        if (dot != NULL && dot > v.ptr + i + 1 && dot + 1 < v.ptr + v.len && tl_is_letter(dot[1]))
            return true;
    }
    return false;
}

/* ddd-dd-dddd, or with blanks, not inside a longer number. */
static bool is_ssn_at(struct tl_bytes v, size_t at)
{
    static const char shape[] = "ddd-dd-dddd";

    if (at + sizeof shape - 1 > v.len || (at > 0 && tl_is_digit(v.ptr[at - 1])))
        return false;
    for (size_t i = 0; i < sizeof shape - 1; i++) {
        uint8_t c = v.ptr[at + i];

        if (shape[i] == 'd' ? !tl_is_digit(c) : c != '-' && c != ' ')
            return false;
    }
    return at + sizeof shape - 1 == v.len || !tl_is_digit(v.ptr[at + sizeof shape - 1]);
}

static bool is_ssn(struct tl_bytes v)
{
    for (size_t i = 0; i < v.len; i++) {
        if (is_ssn_at(v, i))
            return true;
    }
    return false;
}

/* 7 to 15 digits in groups, or after a plus; bare digits are numbers of things. */
static bool is_phone(struct tl_bytes v)
{
    size_t digits = 0;
    size_t groups = 0;
    bool plus = false;

    for (size_t i = 0; i < v.len; i++) {
        uint8_t c = v.ptr[i];

        if (tl_is_digit(c)) {
            groups += i == 0 || !tl_is_digit(v.ptr[i - 1]);
            digits++;
        } else if (c == '+' && digits == 0) {
            plus = true;
        } else if (!tl_is_one_of(c, " -.()")) {
            return false; /* letters, slashes: a reference of somebody's */
        }
    }
    /* Eight digits in three groups are a date. */
    return digits >= 7 && digits <= 15 && (plus || (groups >= 3 && digits != 8));
}

static bool is_word(enum tl_letter_kind letter)
{
    return letter == TL_LETTER_CAPITAL || letter == TL_LETTER_SMALL || letter == TL_LETTER_CASELESS;
}

/* The letter after the one just taken, past the marks that belong to that. */
static enum tl_letter_kind next_letter(struct tl_bytes rest)
{
    enum tl_letter_kind letter = TL_LETTER_MARK;

    while (rest.len > 0 && letter == TL_LETTER_MARK)
        letter = tl_word_letter(tl_word_next(&rest));
    return letter;
}

/* Two words or more that each begin with a capital: how people's names are written, and
 * streets.  An alphabet without capitals tells no name from a word: there each is one. */
static bool is_name(struct tl_bytes v)
{
    size_t capital = 0;
    size_t other = 0;
    bool begins = true;

    while (v.len > 0) {
        uint32_t character = tl_word_next(&v);
        enum tl_letter_kind letter = tl_word_letter(character);

        if (begins && letter == TL_LETTER_CASELESS)
            return true;
        if (begins && letter == TL_LETTER_CAPITAL && is_word(next_letter(v)))
            capital++;
        else if (begins && is_word(letter))
            other++;
        begins = letter == TL_LETTER_BLANK || character == ',' || character == '.';
    }
    return capital >= 2 && other <= 1;
}

const char *tl_lint_certain(struct tl_bytes value)
{
    if (is_email(value))
        return "an email address";
    return is_ssn(value) ? "a social security number" : NULL;
}

const char *tl_lint_value(struct tl_bytes value)
{
    const char *what = tl_lint_certain(value);

    if (what != NULL)
        return what;
    if (is_phone(value))
        return "a phone number";
    return is_name(value) ? "a name or an address" : NULL;
}

/* ---- fields ------------------------------------------------------------ */

bool tl_lint_free(const struct tl_field *field)
{
    static const char *const names[] = {"note", "reason", "terms", "approver", "act"};

    if (field->kind != TL_FIELD_STR)
        return false;
    return TL_IS_AMONG(field->name, names);
}

/* ---- typed by hand ------------------------------------------------------- */

const char *tl_lint_typed(const struct tl_field *field, struct tl_bytes value, bool declared)
{
    const char *what = tl_lint_value(value);

    if (what != NULL && declared && tl_lint_certain(value) == NULL && is_name(value))
        return NULL;
    if (what != NULL || declared)
        return what;
    return field != NULL && tl_lint_free(field) && value.len != 0 &&
                   memchr(value.ptr, ' ', value.len) != NULL
               ? "free text, which may name a person"
               : NULL;
}

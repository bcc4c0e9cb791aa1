/* Reads a person's usual fields for a tradeline. */
#include "private.h"

#include "base/address.h"
#include "base/ascii.h"
#include "base/fillers.h"
#include "base/today.h"
#include "base/words.h"
#include "mapping/intake_facts.h"

#include "tl/basics.h"

#define BASE(field) TL_METRO2_BASE_##field
#define WORDS_MAX   3u
#define LINE_BYTES  32u /* of an address */
#define SSN_LEAST   7u  /* a spreadsheet drops up to two zeros */

static const struct {
    enum tl_metro2_field field;
    const char *names;
} usual[] = {{BASE(SURNAME), "surname last_name"},
             {BASE(FIRST_NAME), "first_name"},
             {BASE(MIDDLE_NAME), "middle_name"},
             {BASE(SOCIAL_SECURITY_NUMBER), "ssn social_security_number"},
             {BASE(DATE_BIRTH), "born date_of_birth birth_date birthdate dob"},
             {BASE(FIRST_LINE_ADDRESS), "street address address1 address_line_1"},
             {BASE(SECOND_LINE_ADDRESS), "street2 address2 address_line_2 street_2 unit"},
             {BASE(CITY), "city town"},
             {BASE(STATE), "state province"},
             {BASE(ZIP_CODE), "zip postcode postal_code zipcode"}};

/* Moves *text past its next word, and gives that; empty at the end. */
static struct tl_bytes word_next(struct tl_bytes *text)
{
    size_t from = 0;
    size_t to;
    struct tl_bytes word;

    while (from < text->len && (text->ptr[from] == ' ' || text->ptr[from] == ','))
        from++;
    for (to = from; to < text->len && text->ptr[to] != ' ' && text->ptr[to] != ',';)
        to++;
    if (to == from)
        return TL_BYTES_NONE;
    word = tl_bytes(text->ptr + from, to - from);
    *text = tl_bytes(text->ptr + to, text->len - to);
    return word;
}

static bool has_word(struct tl_bytes text, struct tl_bytes wanted)
{
    for (struct tl_bytes word; (word = word_next(&text)).len > 0;)
        if (tl_word_same(word, wanted))
            return true;
    return false;
}

static struct tl_bytes value_of(const struct tl_personal *data, const char *names)
{
    struct tl_bytes rest = tl_bytes_str(names);
    struct tl_personal_field field;

    for (struct tl_bytes name; (name = word_next(&rest)).len > 0;)
        for (struct tl_list all = data->fields;
             tl_list_next(&all, &tl_personal_field_record, &field);)
            if (field.value.len > 0 && tl_word_same(field.name, name))
                return tl_trimmed(field.value, " ", " ");
    return TL_BYTES_NONE;
}

/* ---- the name ---- */

static bool is_initial(struct tl_bytes word)
{
    return word.len == 1 || (word.len == 2 && word.ptr[1] == '.');
}

static bool may_be_name(struct tl_bytes word)
{
    static const char others[] = "mr mrs ms miss dr jr sr ii iii iv md and y estate family inc llc "
                                 "ltd co corp de del la van von st";

    for (size_t i = 0; i < word.len; i++)
        if (word.ptr[i] != '\0' && strchr("0123456789&/()#:", word.ptr[i]) != NULL)
            return false;
    return !is_initial(word) && !has_word(tl_bytes_str(others), tl_trimmed(word, "", "."));
}

/* "Nora Vellan", "Nora T. Vellan", "Vellan, Nora" and "Vellan, Nora T.". */
static bool divide(struct tl_metro2_standard *out, struct tl_bytes whole)
{
    const uint8_t *comma = whole.len > 0 ? memchr(whole.ptr, ',', whole.len) : NULL;
    struct tl_bytes word[WORDS_MAX + 1u];
    struct tl_bytes first;
    struct tl_bytes last;
    struct tl_bytes middle;
    size_t count = 0;

    while (count <= WORDS_MAX && (word[count] = word_next(&whole)).len > 0)
        count++;
    if (count < 2 || count > WORDS_MAX || (comma != NULL && comma > word[1].ptr))
        return false;
    first = word[comma != NULL];
    last = word[comma != NULL ? 0 : count - 1u];
    middle = count == WORDS_MAX ? word[comma != NULL ? 2 : 1] : TL_BYTES_NONE;
    if (!may_be_name(first) || !may_be_name(last) || (middle.len > 0 && !is_initial(middle)))
        return false;
    out->value[BASE(FIRST_NAME)] = first;
    out->value[BASE(SURNAME)] = last;
    out->value[BASE(MIDDLE_NAME)] = middle.len > 0 ? tl_bytes(middle.ptr, 1) : middle;
    out->divided = true;
    return true;
}

static bool has_words(struct tl_bytes whole, struct tl_bytes part)
{
    for (struct tl_bytes word; (word = word_next(&part)).len > 0;)
        if (!has_word(whole, word))
            return false;
    return true;
}

/* Staff correct the whole name, which leaves a list's parts behind. */
static const char *name_settle(struct tl_metro2_standard *out, struct tl_bytes whole)
{
    const struct tl_bytes first = out->value[BASE(FIRST_NAME)];
    const struct tl_bytes last = out->value[BASE(SURNAME)];

    if (first.len > 0 && last.len > 0)
        return whole.len == 0 || (has_words(whole, first) && has_words(whole, last))
                   ? NULL
                   : "the name differs from the stored first name and surname; correct one of them";
    return divide(out, whole) ? NULL
                              : "the name does not show which part is the surname; give the first "
                                "name and the last name in columns of their own";
}

/* ---- the rest ---- */

/* A list joins the lines of an address. */
static void street_fold(struct tl_metro2_standard *out)
{
    const struct tl_bytes street = out->value[BASE(FIRST_LINE_ADDRESS)];
    size_t cut = 0;

    if (street.len <= LINE_BYTES || out->value[BASE(SECOND_LINE_ADDRESS)].len > 0)
        return;
    for (size_t i = 1; i <= LINE_BYTES; i++)
        if (street.ptr[i] == ',' || (street.ptr[i] == ' ' && street.ptr[cut] != ','))
            cut = i;
    if (cut == 0)
        return;
    out->value[BASE(FIRST_LINE_ADDRESS)] = tl_bytes(street.ptr, cut);
    out->value[BASE(SECOND_LINE_ADDRESS)] =
        tl_trimmed(tl_bytes(street.ptr + cut, street.len - cut), ", ", " ");
}

const char *tl_metro2_standard_state(const struct tl_personal *data)
{
    return tl_state_code(value_of(data, "state province"));
}

struct tl_bytes tl_metro2_standard_creditor(const struct tl_personal *data)
{
    return value_of(data, "original_creditor creditor_name");
}

const char *tl_metro2_standard_read(struct tl_metro2_standard *out, const struct tl_personal *data)
{
    *out = (struct tl_metro2_standard){.divided = false};
    for (size_t i = 0; i < TL_COUNT(usual); i++)
        out->value[usual[i].field] = value_of(data, usual[i].names);
    /* A filler could put the debt in a stranger's file, and the other of the two may be enough. */
    if (tl_digit_count(out->value[BASE(SOCIAL_SECURITY_NUMBER)]) < SSN_LEAST ||
        tl_filler_tax_number(out->value[BASE(SOCIAL_SECURITY_NUMBER)]))
        out->value[BASE(SOCIAL_SECURITY_NUMBER)] = TL_BYTES_NONE;
    if (!tl_stated_birth(out->value[BASE(DATE_BIRTH)], tl_today(), &(int32_t){0}))
        out->value[BASE(DATE_BIRTH)] = TL_BYTES_NONE;
    street_fold(out);
    return name_settle(out, value_of(data, "name full_name"));
}

struct tl_bytes tl_metro2_birth_date(char room[11], struct tl_bytes text)
{
    int32_t day;

    if (!tl_stated_birth(text, tl_today(), &day))
        return text;
    tl_date_text(room, day);
    return tl_bytes_str(room);
}

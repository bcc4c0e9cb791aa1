/* Words for numbers: currencies and marks. */
#include "number_words.h"

#include "currency.h"
#include "words.h"

#include "tl/basics.h"

/* In the order of the bits of enum tl_mark. */
static const char *const marks[] = {
    "opt_out",    "disclosed",   "autodialled", "reply",      "public",   "debt_named",
    "asked_back", "threatens",   "employer",    "other_debt", "confirms", "disputed",
    "electronic", "proof_claim", "returns",     "property",   "deadline", "instrument"};

static bool mark_word(struct tl_bytes word, int64_t *bits)
{
    for (size_t i = 0; i < TL_COUNT(marks); i++) {
        if (!tl_word_same(word, tl_bytes_str(marks[i])))
            continue;
        *bits |= (int64_t)1 << i;
        return true;
    }
    return false;
}

static bool mark_words(struct tl_bytes text, int64_t *bits)
{
    size_t from = 0;

    *bits = 0;
    for (size_t i = 0; i <= text.len; i++) {
        if (i < text.len && text.ptr[i] != ',')
            continue;
        if (!mark_word(tl_bytes(text.ptr + from, i - from), bits))
            return false;
        from = i + 1;
    }
    return text.len > 0;
}

static bool is_marks(const struct tl_field *field)
{
    return strcmp(field->name, "marks") == 0;
}

static bool is_currency(const struct tl_field *field)
{
    return strcmp(field->name, "currency") == 0;
}

bool tl_number_has_words(const struct tl_field *field)
{
    return is_marks(field) || is_currency(field);
}

bool tl_number_word(const struct tl_field *field, struct tl_bytes text, int64_t *number)
{
    const struct tl_currency *currency;

    if (is_marks(field))
        return mark_words(text, number);
    currency = is_currency(field) ? tl_currency_find(text) : NULL;
    if (currency != NULL)
        *number = currency->number;
    return currency != NULL;
}

const char *tl_number_hint(const struct tl_field *field)
{
    if (is_marks(field))
        return ", which has words like disclosed,opt_out (docs/reference/mapping.md lists them)";
    return is_currency(field) ? ", which has a code like USD, or its number" : "";
}

void tl_marks_text(char out[TL_MARKS_TEXT], int64_t bits)
{
    out[0] = '\0';
    for (size_t i = 0; i < TL_COUNT(marks); i++)
        if ((bits >> i & 1) != 0)
            TL_FORMAT_MORE(out, TL_MARKS_TEXT, "%s%s", out[0] != '\0' ? "," : "", marks[i]);
}

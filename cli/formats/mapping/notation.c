/* Gathers clues about the order of dates and the decimal mark, and gives the verdict. */
#include "notation.h"

#include "base/decimal.h"

#include "tl/basics.h"
#include "tl/check.h"
#include "tl/entry.h"

enum tl_clue tl_date_clue(struct tl_date_readings readings)
{
    if (readings.day_first == readings.month_first)
        return readings.day_first == TL_DATE_NONE ? TL_CLUE_UNREADABLE : TL_CLUE_NEUTRAL;
    if (readings.month_first == TL_DATE_NONE)
        return TL_CLUE_DAY_FIRST;
    return readings.day_first == TL_DATE_NONE ? TL_CLUE_MONTH_FIRST : TL_CLUE_AMBIGUOUS;
}

static enum tl_status read_by(struct tl_bytes text, char point, int64_t *out)
{
    const struct tl_decimal_style style = {.point = point, .group = TL_GROUP_ANY, .exponent = 4};

    return tl_decimal_parse(text, &style, out);
}

static bool has_mark(struct tl_bytes text)
{
    return text.len > 0 &&
           (memchr(text.ptr, '.', text.len) != NULL || memchr(text.ptr, ',', text.len) != NULL);
}

struct tl_amount_readings tl_amount_readings_of(struct tl_bytes text)
{
    struct tl_amount_readings out = {.clue = TL_CLUE_NEUTRAL};
    const enum tl_status point = read_by(text, '.', &out.by_point);
    const bool marked = has_mark(text);
    enum tl_status comma = point;

    if (marked)
        comma = read_by(text, ',', &out.by_comma);
    else
        out.by_comma = out.by_point;
    if (point == TL_ERR_ENCODING)
        out.clue = comma == TL_ERR_ENCODING ? TL_CLUE_UNREADABLE : TL_CLUE_COMMA;
    else if (comma == TL_ERR_ENCODING)
        out.clue = TL_CLUE_POINT;
    else if (marked && (point != TL_OK || comma != TL_OK || out.by_point != out.by_comma))
        out.clue = TL_CLUE_AMBIGUOUS;
    return out;
}

enum tl_clue tl_amount_clue(struct tl_bytes text)
{
    return tl_amount_readings_of(text).clue;
}

void tl_notation_add(struct tl_notation *notation, enum tl_clue clue, struct tl_bytes text,
                     size_t line)
{
    struct tl_clue_count *seen;

    TL_CHECK(clue < TL_CLUE_CONFLICT);
    seen = &notation->of[clue];
    if (clue == TL_CLUE_UNREADABLE || clue == TL_CLUE_NEUTRAL || seen->count++ > 0)
        return;
    seen->line = line;
    TL_SHORTEN(seen->text, "%.*s", (int)text.len, (const char *)text.ptr);
}

enum tl_clue tl_notation_verdict(const struct tl_notation *notation)
{
    enum tl_clue verdict = TL_CLUE_NEUTRAL;

    for (enum tl_clue clue = TL_CLUE_AMBIGUOUS; clue < TL_CLUE_CONFLICT; clue++)
        if (notation->of[clue].count > 0)
            verdict = verdict > TL_CLUE_AMBIGUOUS ? TL_CLUE_CONFLICT : clue;
    return verdict;
}

bool tl_notation_has_proof(const struct tl_notation *notation)
{
    return tl_notation_verdict(notation) > TL_CLUE_AMBIGUOUS;
}

enum tl_status tl_notation_check_order(const struct tl_notation *notation, enum tl_clue order,
                                       struct tl_why *why)
{
    const bool day_first = order == TL_CLUE_DAY_FIRST;
    const struct tl_clue_count *proof =
        &notation->of[day_first ? TL_CLUE_MONTH_FIRST : TL_CLUE_DAY_FIRST];
    const struct tl_clue_count *ambiguous = &notation->of[TL_CLUE_AMBIGUOUS];

    TL_CHECK(day_first || order == TL_CLUE_MONTH_FIRST);
    if (proof->count == 0 || ambiguous->count == 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_ENCODING,
                      "\"%s\" in line %zu has the %s first, but \"%s\" in line %zu would be read "
                      "with the %s first: correct the date, or state the other order",
                      proof->text, proof->line, day_first ? "month" : "day", ambiguous->text,
                      ambiguous->line, day_first ? "day" : "month");
}

/* Finds a consumer's first name, surname, date of birth and Social Security number by heading. */
#include "identity_columns.h"

#include "tl/basics.h"

#define NONE TL_NAME_NO_COLUMN
/* Words that say no more than that it is the debtor's. */
#define PLAIN "customer|cust|client|debtor|consumer|account|holder|primary|legal|s|of|the|de|del|"
/* These count only where the name has the same word: a patient need not be who owes. */
#define KINDS "patient|guarantor|responsible|borrower|tenant|member|payer"
#define BORN                                                                                       \
    "dob|d|o|b|birth|born|birthdate|birthday|dateofbirth|date|dt|day|on|fecha|nacimiento|mm|dd|"   \
    "yyyy"
#define SSN "ssn|ss|n|social|soc|security|sec|socialsecurity*|no|nr|num|number|tin|itin|tax|id|or"

const char *const tl_identity_fields[TL_IDENTITY_PARTS] = {"first_name", "middle_name", "surname",
                                                           "born", "ssn"};

static bool says_initials(struct tl_bytes heading, const char *a, const char *b)
{
    return tl_name_has_word(heading, a) && tl_name_has_word(heading, b);
}

static bool heads_birth(struct tl_bytes heading)
{
    return (tl_name_has_word(heading, "dob|birth*|born|dateofbirth|nacimiento") ||
            says_initials(heading, "o", "b")) &&
           tl_name_only_words(heading, PLAIN KINDS "|party|" BORN);
}

static bool heads_number(struct tl_bytes heading)
{
    return (tl_name_has_word(heading, "ssn|ss|social*|soc") || says_initials(heading, "s", "n")) &&
           memchr(heading.ptr, '4', heading.len) == NULL &&
           tl_name_only_words(heading, PLAIN KINDS "|party|" SSN);
}

/* Whether the heading names no kind of person, or the kind that the name's heading does. */
static bool is_of(struct tl_bytes heading, struct tl_bytes name)
{
    static const char *const kinds[] = {"patient", "guarantor", "responsible", "borrower",
                                        "tenant",  "member",    "payer"};

    if (!tl_name_has_word(heading, KINDS))
        return true;
    for (size_t i = 0; i < TL_COUNT(kinds); i++)
        if (tl_name_has_word(heading, kinds[i]) && tl_name_has_word(name, kinds[i]))
            return true;
    return false;
}

static size_t part_of(const struct tl_name_columns *name, size_t column, const char *text,
                      const char *name_text)
{
    const struct tl_bytes heading = tl_bytes_str(text);

    if (tl_name_columns_have(name, column)) {
        const enum tl_name_part part = tl_name_heading_of(heading).part;

        return part == TL_NAME_FIRST    ? TL_IDENTITY_FIRST_NAME
               : part == TL_NAME_MIDDLE ? TL_IDENTITY_MIDDLE_NAME
               : part == TL_NAME_LAST   ? TL_IDENTITY_SURNAME
                                        : TL_IDENTITY_PARTS;
    }
    if (heading.len == 0 || !is_of(heading, tl_bytes_str(name_text)))
        return TL_IDENTITY_PARTS;
    return heads_birth(heading)    ? TL_IDENTITY_BORN
           : heads_number(heading) ? TL_IDENTITY_SSN
                                   : TL_IDENTITY_PARTS;
}

struct tl_identity_columns tl_identity_columns_find(const struct tl_name_columns *name,
                                                    size_t count, const char *const *headings)
{
    const size_t named = name->parts > 0 ? name->part[name->parts - 1u] : name->whole;
    const char *name_text = named < count ? headings[named] : "";
    struct tl_identity_columns found = {{NONE, NONE, NONE, NONE, NONE}};
    size_t seen[TL_IDENTITY_PARTS] = {0};

    for (size_t c = 0; c < count; c++) {
        const size_t part = part_of(name, c, headings[c], name_text);

        if (part < TL_IDENTITY_PARTS)
            found.of[part] = seen[part]++ == 0 ? c : NONE;
    }
    if (found.of[TL_IDENTITY_FIRST_NAME] == NONE || found.of[TL_IDENTITY_SURNAME] == NONE)
        found.of[TL_IDENTITY_FIRST_NAME] = found.of[TL_IDENTITY_MIDDLE_NAME] =
            found.of[TL_IDENTITY_SURNAME] = NONE;
    return found;
}

bool tl_identity_columns_have(const struct tl_identity_columns *columns, size_t column)
{
    for (size_t part = 0; part < TL_IDENTITY_PARTS; part++)
        if (columns->of[part] == column)
            return true;
    return false;
}

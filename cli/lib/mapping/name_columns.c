/* Puts the columns of a first, middle and last name together. */
#include "name_columns.h"

#include "base/words.h"

#include <string.h>

#define NONE TL_NAME_NO_COLUMN

struct table {
    const struct tl_name_candidate *column;
    size_t count;
};

static struct tl_name_heading heading_of(const struct table *t, size_t c)
{
    return tl_name_heading_of(tl_bytes_str(t->column[c].heading));
}

static bool is_half(enum tl_name_part part)
{
    return part == TL_NAME_FIRST || part == TL_NAME_LAST;
}

bool tl_name_is_half(const char *heading)
{
    return is_half(tl_name_heading_of(tl_bytes_str(heading)).part);
}

static size_t part_find(const struct table *t, const char *whose, enum tl_name_part part)
{
    for (size_t c = 0; c < t->count; c++) {
        const struct tl_name_heading heading = heading_of(t, c);

        if (t->column[c].usable && heading.part == part && strcmp(heading.whose, whose) == 0)
            return c;
    }
    return NONE;
}

/* "First Name" goes with "Patient Last Name", unless the table names several kinds of customer. */
static size_t part_of_customer(const struct table *t, enum tl_name_part part)
{
    struct tl_name_heading named = {.whose = ""};
    bool seen[TL_NAME_PARTS] = {false};
    size_t found = NONE;

    for (size_t c = 0; c < t->count; c++) {
        const struct tl_name_heading heading = heading_of(t, c);

        if (!t->column[c].usable || heading.part >= TL_NAME_PARTS || !heading.of_customer)
            continue;
        if (seen[heading.part] || (heading.whose[0] != '\0' && named.whose[0] != '\0' &&
                                   strcmp(heading.whose, named.whose) != 0))
            return NONE;
        seen[heading.part] = true;
        if (heading.whose[0] != '\0')
            named = heading;
        if (heading.part == part)
            found = c;
    }
    return found;
}

/* Whether a text has the first word of the other among its own. */
static bool repeats(const char *text, const char *other)
{
    const struct tl_bytes word = tl_bytes(other, strcspn(other, " "));

    for (const char *at = text; *at != '\0'; at += strspn(at, " ,")) {
        const size_t len = strcspn(at, " ,");

        if (len > 0 && tl_word_same(tl_bytes(at, len), word))
            return true;
        at += len;
    }
    return false;
}

/* "Name" beside "Vorname" is the last name, and "Nombre" beside "Apellidos" the first, unless it
 * has that half in it already. */
static bool is_other_half(const struct table *t, size_t plain, size_t half)
{
    return !repeats(t->column[plain].sample, t->column[half].sample);
}

/* Returns false if column `one` does not belong to a name in these columns. */
static bool person_find(struct tl_name_columns *name, const struct table *t, size_t one)
{
    const struct tl_name_heading heading = heading_of(t, one);
    const size_t plain = part_find(t, heading.whose, TL_NAME_PLAIN);
    size_t of[TL_NAME_PARTS];

    for (size_t part = 0; part < TL_NAME_PARTS; part++) {
        of[part] =
            part == heading.part ? one : part_find(t, heading.whose, (enum tl_name_part)part);
        if (of[part] == NONE && heading.part < TL_NAME_PARTS && heading.of_customer)
            of[part] = part_of_customer(t, (enum tl_name_part)part);
    }
    if (plain != NONE && (of[TL_NAME_FIRST] == NONE) != (of[TL_NAME_LAST] == NONE)) {
        const bool first = of[TL_NAME_FIRST] == NONE;

        if (is_other_half(t, plain, of[first ? TL_NAME_LAST : TL_NAME_FIRST]))
            of[first ? TL_NAME_FIRST : TL_NAME_LAST] = plain;
    }
    name->parts = 0;
    for (size_t part = 0; part < TL_NAME_PARTS; part++)
        if (of[part] != NONE)
            name->part[name->parts++] = of[part];
    if (!tl_name_columns_have(name, one))
        name->parts = 0;
    return name->parts > 0;
}

bool tl_name_is_company(const char *heading)
{
    const struct tl_bytes text = tl_bytes_str(heading);

    return tl_name_has_word(text, "company|business|organi*|firma|firmenname|societe|raison|"
                                  "empresa|razon") &&
           tl_name_only_words(text, "company|business|organi*|firma|firmenname|societe|raison|"
                                    "sociale|empresa|razon|social|name|nombre|customer|client|"
                                    "billing|legal");
}

static size_t company_find(const struct table *t)
{
    for (size_t c = 0; c < t->count; c++)
        if (t->column[c].usable && tl_name_is_company(t->column[c].heading))
            return c;
    return NONE;
}

/* For the rows without a company.  Beside a column of customers a contact is somebody else. */
static void stand_in_find(struct tl_name_columns *name, const struct table *t)
{
    const bool company = tl_name_is_company(t->column[name->whole].heading);
    struct tl_name_columns person = {.whole = NONE};

    for (size_t c = 0; c < t->count && name->parts == 0; c++) {
        const struct tl_name_heading heading = heading_of(t, c);

        if (t->column[c].usable && is_half(heading.part) &&
            (heading.of_customer || (company && strcmp(heading.whose, "contact") == 0)) &&
            person_find(&person, t, c) &&
            (person.parts > 1 || (company && heading.part == TL_NAME_LAST))) {
            person.whole = name->whole;
            *name = person;
        }
    }
}

struct tl_name_columns tl_name_columns_find(const struct tl_name_candidate *columns, size_t count,
                                            size_t chosen, bool fixed)
{
    const struct table t = {columns, count};
    struct tl_name_columns name = {.whole = NONE};

    if (chosen == NONE)
        return name;
    if (person_find(&name, &t, chosen)) {
        name.whole = fixed ? NONE : company_find(&t);
    } else {
        name.whole = chosen;
        stand_in_find(&name, &t);
    }
    return name;
}

bool tl_name_columns_have(const struct tl_name_columns *name, size_t column)
{
    for (size_t i = 0; i < name->parts; i++)
        if (name->part[i] == column)
            return true;
    return false;
}

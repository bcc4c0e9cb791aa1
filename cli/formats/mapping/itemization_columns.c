/* Finds the columns that itemize a debt for its validation notice (ADR 115). */
#include "itemization_columns.h"

#include "column_role.h"

#include "tl/basics.h"

#define ITEMIZATION "itemization|itemisation|itemized|itemised"
#define CHARGE_OFF  "charge|charged|off|chargeoff|co"
#define AMOUNT      "balance|bal|amount|amt"
#define FILLER      "of|at|on|as|the"

/* A file with several of these dates gives the first that it also has a balance for. */
static const struct {
    const char *type; /* NULL: a column says it */
    const char *named_by;
    const char *words;
} bases[] = {{NULL, ITEMIZATION, ITEMIZATION "|" FILLER "|date|" AMOUNT},
             {"judgment", "judgment|judgement", "judgment|judgement|" FILLER "|date|" AMOUNT},
             {"charge_off", "off|chargeoff", CHARGE_OFF "|" FILLER "|date|" AMOUNT},
             {"statement", "last", "last|statement|stmt|" FILLER "|date|" AMOUNT}};
#define BASES TL_COUNT(bases)

static const char *const parts[TL_STATED_PARTS] = {
    "type|basis",    "date", AMOUNT, "interest", "fee|fees", "payment|payments|paid",
    "credit|credits"};

static bool heads(struct tl_bytes name, size_t base, enum tl_stated_part part)
{
    const bool own = tl_name_has_word(name, ITEMIZATION);

    if (!tl_name_has_word(name, parts[part]) ||
        (part == TL_STATED_DATE &&
         (tl_name_has_word(name, AMOUNT) || tl_name_has_word(name, parts[TL_STATED_TYPE]))))
        return false;
    if (part == TL_STATED_TYPE)
        return own;
    if (part <= TL_STATED_BALANCE)
        return tl_name_has_word(name, bases[base].named_by) &&
               tl_name_only_words(name, bases[base].words) &&
               (base + 1u < BASES || tl_name_has_word(name, "statement|stmt"));
    return own || (tl_name_has_word(name, "since|post|after") &&
                   tl_name_has_word(name, bases[base].named_by));
}

struct tl_stated_columns tl_stated_columns_among(size_t count, const char *const *headings)
{
    struct tl_stated_columns found = {.any = false};

    for (size_t base = 0; base < BASES && !found.any; base++) {
        for (size_t part = 0; part < TL_STATED_PARTS; part++) {
            size_t c = 0;

            while (c < count && !heads(tl_bytes_str(headings[c]), base, (enum tl_stated_part)part))
                c++;
            found.of[part] = c < count ? c : SIZE_MAX;
        }
        found.type = bases[base].type;
        found.any = found.of[TL_STATED_DATE] != SIZE_MAX && found.of[TL_STATED_BALANCE] != SIZE_MAX;
    }
    return found;
}

bool tl_stated_columns_have(const struct tl_stated_columns *columns, size_t column)
{
    for (size_t part = 0; columns->any && part < TL_STATED_PARTS; part++)
        if (columns->of[part] == column)
            return true;
    return false;
}

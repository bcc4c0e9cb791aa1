/* Finds which of several debts a consumer means. */
#include "private.h"

#include "base/among.h"
#include "base/mem.h"
#include "intents/atoms.h"

#include <strings.h>

#define NUMBER_END 4u
#define NOUNS      "account|acct|bill|debt|balance|card|loan|invoice|cuenta|deuda|factura"
/* What an answer to "which one?" may have beside the choice. */
#define FILLERS                                                                                    \
    NOUNS "|la|mas|the|for|its|it|is|thats|that|this|on|my|with|please|pls|thanks|ok|okay|"        \
          "oh|de|es|para|por|favor|gracias"

enum trait { LARGEST, SMALLEST, OLDEST, NEWEST, OTHER, UNCLEAR, TRAITS };

static const char *const trait_words[TRAITS] = {
    [LARGEST] = "big|bigger|biggest|large|larger|largest|higher|highest|grande|mayor|alta",
    [SMALLEST] = "small|smaller|smallest|little|lower|lowest|pequena|chica|menor|baja",
    [OLDEST] = "old|older|oldest|vieja|antigua",
    [NEWEST] = "new|newer|newest|recent|latest|nueva|reciente",
    [OTHER] = "other|otra",
    [UNCLEAR] = "first|second|third|last|primera|segunda|tercera|ultima"};

struct talk_choice {
    const struct tl_json *debts;
    const struct tl_json *current;
    struct tl_atoms atoms;
    bool asked;
    bool discreet;
    bool in_terms; /* "the first one" or "the smaller one" then means a payment or a plan */
};

const struct tl_json *tl_talk_debt_among(const struct tl_json *debts, const char *hex)
{
    return tl_json_find(debts, "case", hex);
}

const struct tl_json *tl_talk_debt(const struct tl_reply_analysis *h)
{
    return tl_talk_debt_among(h->debts, h->talk.debt);
}

/* Our messages show a consumer only the end of a number. */
static bool is_number(const struct tl_atom *atom, const char *number)
{
    const size_t len = strlen(number);

    return (atom->kind == TL_ATOM_CODE || (atom->kind == TL_ATOM_AMOUNT && !atom->is_money)) &&
           atom->text.len <= len && (atom->text.len >= NUMBER_END || atom->text.len == len) &&
           strncasecmp((const char *)atom->text.ptr, number + len - atom->text.len,
                       atom->text.len) == 0;
}

/* Sets *count to how many debts the text names by number, and gives the first. */
static const struct tl_json *by_number(const struct talk_choice *c, size_t *count)
{
    const struct tl_json *named = NULL;

    *count = 0;
    TL_EACH_ITEM (debt, c->debts) {
        bool has = false;

        for (size_t at = 0; at < c->atoms.count; at++)
            has |= is_number(&c->atoms.item[at], tl_json_get_str(debt, "number"));
        if (has && (*count)++ == 0)
            named = debt;
    }
    return named;
}

/* Positive if the first has more of the trait. */
static int compare(const struct tl_json *a, const struct tl_json *b, enum trait trait)
{
    const int order =
        trait <= SMALLEST
            ? TL_COMPARE(tl_json_get_int(a, "owed_minor"), tl_json_get_int(b, "owed_minor"))
            : strcmp(tl_json_get_str(a, "due_on"), tl_json_get_str(b, "due_on"));

    return trait == LARGEST || trait == NEWEST ? order : -order;
}

static bool fits(const struct talk_choice *c, const struct tl_json *debt,
                 const struct tl_atom *atom, enum trait trait)
{
    /* A collector's text must not confirm a balance. */
    if (atom->kind == TL_ATOM_AMOUNT)
        return !c->discreet && atom->cents == tl_json_get_int(debt, "owed_minor");
    if (trait >= OTHER)
        return trait == OTHER && c->current != NULL && debt != c->current;
    TL_EACH_ITEM (item, c->debts)
        if (compare(debt, item, trait) < 0)
            return false;
    return true;
}

static enum trait trait_at(const struct talk_choice *c, size_t at)
{
    unsigned trait = 0;

    while (trait < TRAITS && !tl_atom_is(&c->atoms, at, trait_words[trait]))
        trait++;
    return (enum trait)trait;
}

/* NULL unless exactly one fits. */
static const struct tl_json *by_description(const struct talk_choice *c, size_t at)
{
    const struct tl_json *found = NULL;
    size_t count = 0;

    TL_EACH_ITEM (debt, c->debts)
        if (fits(c, debt, &c->atoms.item[at], trait_at(c, at)) && count++ == 0)
            found = debt;
    return count == 1 ? found : NULL;
}

/* The word may have been read as a number. */
static bool is_one(const struct tl_atoms *atoms, size_t at)
{
    return at < atoms->count && atoms->item[at].text.len == 3 &&
           strncasecmp((const char *)atoms->item[at].text.ptr, "one", 3) == 0;
}

/* "The other one" and "the 240 one" do, but neither "every other week" nor "50 one time". */
static bool describes(const struct talk_choice *c, size_t at, bool alone)
{
    const struct tl_atoms *atoms = &c->atoms;
    const enum trait trait = trait_at(c, at);
    const size_t before = at - 1 - tl_atom_is(atoms, at - 1, "mas");
    const bool the = tl_atom_is(atoms, before, "the|my|that|la|mi");

    if (trait == TRAITS && atoms->item[at].kind != TL_ATOM_AMOUNT)
        return false;
    if ((alone && c->asked) || (the && tl_atom_is(atoms, at + 1, NOUNS)))
        return true;
    if (trait != TRAITS && tl_atom_is(atoms, before, "cuenta|deuda|factura"))
        return true;
    if (!the || (c->in_terms && trait != OTHER) || (c->current != NULL && trait == UNCLEAR))
        return false;
    return is_one(atoms, at + 1) ||
           (trait != TRAITS && tl_atom_is(atoms, before, "la") &&
            !tl_atom_is(atoms, at + 1, "semana|quincena|vez|cuota|fecha|parte|mitad|cantidad"));
}

static bool is_filler(const struct talk_choice *c, size_t at)
{
    return c->atoms.item[at].kind == TL_ATOM_BREAK || tl_atom_is(&c->atoms, at, FILLERS) ||
           is_one(&c->atoms, at);
}

static struct tl_debt_choice choose(const struct talk_choice *c)
{
    struct tl_debt_choice choice = {.debt = NULL};
    size_t words = 0;
    size_t count;

    choice.debt = by_number(c, &count);
    if (count > 0)
        return (struct tl_debt_choice){.debt = count == 1 ? choice.debt : NULL};
    for (size_t at = 0; at < c->atoms.count; at++)
        words += !is_filler(c, at);
    for (size_t at = 0; at < c->atoms.count; at++)
        if (!is_filler(c, at) && describes(c, at, words == 1)) {
            choice.debt = choice.described ? NULL : by_description(c, at);
            choice.described = true;
        }
    for (size_t at = 0; at < c->atoms.count && c->asked && !choice.described; at++)
        choice.all |= tl_atom_is(&c->atoms, at, "both|all|everything|ambas|ambos|todas|todos") ||
                      tl_atoms_take(&c->atoms, &(size_t){at}, "las|los <amount>");
    choice.only = choice.debt != NULL && words == 1;
    return choice;
}

struct tl_debt_choice tl_talk_choice(const struct tl_reply_analysis *h,
                                     const struct tl_json *current, bool asked)
{
    const struct talk_choice c = {
        .debts = h->about,
        .current = current,
        .atoms = tl_atoms_read(tl_bytes(h->own, strnlen(h->own, TL_QUESTION_TEXT_MAX)),
                               tl_received_on(h)),
        .asked = asked,
        .in_terms = current != NULL && h->talk.state.stage != TL_TALK_DONE,
        .discreet = h->talk.discreet};
    const struct tl_debt_choice choice = choose(&c);

    tl_mem_free(c.atoms.item);
    return choice;
}

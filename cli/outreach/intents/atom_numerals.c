/* Reads numbers in words, money and shares. */
#include "private.h"

#include "tl/basics.h"

#define DOLLARS "$|dollar*|buck|bucks|usd|dolar*|dlls|dls|dllrs"
#define FOREIGN "euro|euros|eur|peso|pesos|pounds|gbp|cad|mxn"

static const char *const small[] = {"one|uno|un",           "two|dos",
                                    "three|tres",           "four|cuatro",
                                    "five|cinco",           "six|seis",
                                    "seven|siete",          "eight|ocho",
                                    "nine|nueve",           "ten|diez",
                                    "eleven|once",          "twelve|doce",
                                    "thirteen|trece",       "fourteen|catorce",
                                    "fifteen|quince",       "sixteen|dieciseis",
                                    "seventeen|diecisiete", "eighteen|dieciocho",
                                    "nineteen|diecinueve",  "twenty|veinte",
                                    "veintiuno|veintiun",   "veintidos",
                                    "veintitres",           "veinticuatro",
                                    "veinticinco",          "veintiseis",
                                    "veintisiete",          "veintiocho",
                                    "veintinueve"};
static const char *const tens[] = {
    "ten",           "twenty|veinte",   "thirty|treinta", "forty|cuarenta", "fifty|cincuenta",
    "sixty|sesenta", "seventy|setenta", "eighty|ochenta", "ninety|noventa"};
static const char *const hundreds[] = {"cien|ciento",  "doscient*|docient*", "trescient*|trecient*",
                                       "cuatrocient*", "quinient*",          "seiscient*",
                                       "setecient*",   "ochocient*",         "novecient*"};
static const char *const ordinals[] = {"first|primero", "second",     "third",      "fourth",
                                       "fifth",         "sixth",      "seventh",    "eighth",
                                       "ninth",         "tenth",      "eleventh",   "twelfth",
                                       "thirteenth",    "fourteenth", "fifteenth",  "sixteenth",
                                       "seventeenth",   "eighteenth", "nineteenth", "twentieth"};

/* Takes a word of the list, and gives its place from 1; or 0. */
static int32_t take_listed(struct tl_atom_cursor *c, const char *const *words, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (tl_cursor_take(c, words[i]))
            return (int32_t)i + 1;
    return 0;
}

static int32_t take_below_100(struct tl_atom_cursor *c)
{
    const int32_t ten = take_listed(c, tens, TL_COUNT(tens));
    struct tl_atom_cursor next = *c;
    int32_t one;

    if (ten == 0)
        return take_listed(c, small, TL_COUNT(small));
    (void)tl_cursor_take(&next, "y");
    one = ten > 1 ? take_listed(&next, small, 9) : 0;
    if (one > 0)
        *c = next;
    return ten * 10 + one;
}

/* What follows "hundred" or "thousand". */
static int32_t take_rest(struct tl_atom_cursor *c, int32_t (*take)(struct tl_atom_cursor *c))
{
    struct tl_atom_cursor next = *c;
    int32_t rest;

    (void)tl_cursor_take(&next, "and");
    rest = tl_cursor_sees(&next, "once|un") ? 0 : take(&next);
    if (rest > 0)
        *c = next;
    return rest;
}

static int32_t take_hundreds(struct tl_atom_cursor *c)
{
    int32_t number = take_listed(c, hundreds, TL_COUNT(hundreds));

    if (number > 0 || tl_cursor_take(c, "a? hundred"))
        return (number > 0 ? number : 1) * 100 + take_rest(c, take_below_100);
    number = take_below_100(c);
    if (number > 0 && tl_cursor_take(c, "hundred"))
        return number * 100 + take_rest(c, take_below_100);
    /* "One fifty" is 150. */
    if (number > 0 && number < 10 &&
        tl_cursor_sees(c, "ten|fifteen|twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety"))
        return number * 100 + take_below_100(c);
    return number;
}

/* In cents; or 0. */
static int64_t take_words(struct tl_atom_cursor *c)
{
    const size_t first = c->at;
    int64_t number = take_hundreds(c);

    if (tl_cursor_take(c, number > 0 ? "thousand|grand|mil" : "a? thousand|mil") ||
        (number == 0 && tl_cursor_take(c, "a grand")))
        number = (number > 0 ? number : 1) * 1000 + take_rest(c, take_hundreds);
    /* Alone, these are seldom numbers. */
    if (c->at == first + 1u && tl_atom_is(c->all, first, "one|uno|un|once|mil") &&
        !tl_cursor_sees(c, DOLLARS) && !tl_atom_is(c->all, first - 1u, "el|dia|del") &&
        (!tl_atom_is(c->all, first, "mil") || tl_cursor_sees(c, "gracias")))
        return 0;
    return number * 100;
}

static bool take_number(struct tl_atom_cursor *c, struct tl_atom *out)
{
    if (!tl_cursor_sees(c, "<amount>")) {
        *out = (struct tl_atom){.kind = TL_ATOM_AMOUNT, .cents = take_words(c)};
        return out->cents > 0;
    }
    *out = c->all->item[c->at++];
    if (out->cents < 100000 && tl_cursor_take(c, "hundred"))
        out->cents *= 100;
    else if (out->cents < 100000 && tl_cursor_take(c, "thousand|grand|mil"))
        out->cents *= 1000;
    return true;
}

/* "and 50 cents", "con 50" */
static void take_cents(struct tl_atom_cursor *c, struct tl_atom *out)
{
    struct tl_atom_cursor next = *c;
    const bool spanish = tl_cursor_sees(c, "con");
    struct tl_atom cents;

    (void)tl_cursor_take(&next, "and|con|y");
    if (out->cents % 100 != 0 || !take_number(&next, &cents) || cents.cents % 100 != 0 ||
        cents.cents >= 10000)
        return;
    if (tl_cursor_take(&next, "cents|centavos") || (spanish && cents.cents >= 2500)) {
        out->cents += cents.cents / 100;
        out->is_money = true;
        *c = next;
    }
}

static bool read_amount(struct tl_atom_cursor *c, struct tl_atom *out)
{
    const bool foreign = tl_cursor_take(c, FOREIGN);
    const bool dollars = tl_cursor_take(c, "$|usd");

    if (!take_number(c, out))
        return false;
    if (tl_cursor_take(c, "percent|pct|porciento") || tl_cursor_take(c, "per|por cent|ciento")) {
        *out = (struct tl_atom){.kind = TL_ATOM_SHARE,
                                .count = out->cents <= 10000 ? (int32_t)out->cents : 0,
                                .of = 10000,
                                .unsure = out->unsure || out->cents > 10000};
        return true;
    }
    /* In "5001 $340", the sign is the next number's. */
    out->is_money = (!(tl_cursor_sees(c, "$") && tl_atom_is(c->all, c->at + 1u, "<amount>")) &&
                     tl_cursor_take(c, DOLLARS)) ||
                    dollars || foreign;
    take_cents(c, out);
    out->unsure |= tl_cursor_take(c, FOREIGN "|cents|centavos") || foreign;
    return true;
}

static bool read_ordinal(struct tl_atom_cursor *c, struct tl_atom *out)
{
    struct tl_atom_cursor next = *c;
    const int32_t ten = tl_cursor_take(&next, "twenty")   ? 20
                        : tl_cursor_take(&next, "thirty") ? 30
                                                          : 0;
    const int32_t one = ten == 0 && tl_cursor_take(&next, "thirtieth")
                            ? 30
                            : take_listed(&next, ordinals, ten > 0 ? 9 : TL_COUNT(ordinals));

    *out = (struct tl_atom){.kind = TL_ATOM_CODE, .word = TL_ATOM_ORDINAL, .count = ten + one};
    if (one > 0)
        *c = next;
    return one > 0;
}

static bool read_share(struct tl_atom_cursor *c, struct tl_atom *out)
{
    static const struct {
        const char *words;
        int32_t count, of;
    } shares[] = {{"half|mitad", 1, 2},    {"a|one third", 1, 3},   {"un tercio", 1, 3},
                  {"tercera parte", 1, 3}, {"two thirds", 2, 3},    {"a|one quarter", 1, 4},
                  {"cuarta parte", 1, 4},  {"three quarters", 3, 4}};

    for (size_t i = 0; i < TL_COUNT(shares); i++) {
        *out =
            (struct tl_atom){.kind = TL_ATOM_SHARE, .count = shares[i].count, .of = shares[i].of};
        if (tl_cursor_take(c, shares[i].words))
            return true;
    }
    return false;
}

bool tl_numeral_read(struct tl_atom_cursor *c, struct tl_atom *out)
{
    if (tl_cursor_take(c, "# <amount>") || tl_cursor_take(c, "<amount> am|pm|oclock")) {
        *out = (struct tl_atom){.kind = TL_ATOM_CODE, .word = "<code>"};
        return true;
    }
    return read_share(c, out) || read_ordinal(c, out) || read_amount(c, out);
}

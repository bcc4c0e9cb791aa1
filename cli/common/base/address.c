/* Reads an address from its end: country, ZIP or postal code, state or province. */
#include "address.h"

#include "ascii.h"
#include "words.h"

#include "tl/basics.h"

#define EAST     "America/New_York"
#define CENTRAL  "America/Chicago"
#define MOUNTAIN "America/Denver"
#define PACIFIC  "America/Los_Angeles"

static const struct tl_region states[] = {
    {"AL", {"ALABAMA", "ALA"}, CENTRAL},
    {"AK", {"ALASKA"}, "America/Anchorage,America/Adak"},
    {"AZ",
     {"ARIZONA", "ARIZ"},
     "America/Phoenix," MOUNTAIN}, /* the Navajo Nation has summer time */
    {"AR", {"ARKANSAS", "ARK"}, CENTRAL},
    {"CA", {"CALIFORNIA", "CALIF", "CAL"}, PACIFIC},
    {"CO", {"COLORADO", "COLO"}, MOUNTAIN},
    {"CT", {"CONNECTICUT", "CONN"}, EAST},
    {"DE", {"DELAWARE", "DEL"}, EAST},
    {"DC", {"DISTRICT OF COLUMBIA", "D C"}, EAST},
    {"FL", {"FLORIDA", "FLA"}, EAST "," CENTRAL},
    {"GA", {"GEORGIA"}, EAST},
    {"HI", {"HAWAII"}, "Pacific/Honolulu"},
    {"ID", {"IDAHO"}, MOUNTAIN "," PACIFIC},
    {"IL", {"ILLINOIS", "ILL"}, CENTRAL},
    {"IN", {"INDIANA", "IND"}, EAST "," CENTRAL},
    {"IA", {"IOWA"}, CENTRAL},
    {"KS", {"KANSAS", "KAN", "KANS"}, CENTRAL "," MOUNTAIN},
    {"KY", {"KENTUCKY"}, EAST "," CENTRAL},
    {"LA", {"LOUISIANA"}, CENTRAL},
    {"ME", {"MAINE"}, EAST},
    {"MD", {"MARYLAND"}, EAST},
    {"MA", {"MASSACHUSETTS", "MASS"}, EAST},
    {"MI", {"MICHIGAN", "MICH"}, EAST "," CENTRAL},
    {"MN", {"MINNESOTA", "MINN"}, CENTRAL},
    {"MS", {"MISSISSIPPI", "MISS"}, CENTRAL},
    {"MO", {"MISSOURI"}, CENTRAL},
    {"MT", {"MONTANA", "MONT"}, MOUNTAIN},
    {"NE", {"NEBRASKA", "NEB", "NEBR"}, CENTRAL "," MOUNTAIN},
    {"NV", {"NEVADA", "NEV"}, PACIFIC "," MOUNTAIN},
    {"NH", {"NEW HAMPSHIRE"}, EAST},
    {"NJ", {"NEW JERSEY", "N J"}, EAST},
    {"NM", {"NEW MEXICO", "N MEX"}, MOUNTAIN},
    {"NY", {"NEW YORK", "N Y", "NYC", "NEW YORK CITY"}, EAST},
    {"NC", {"NORTH CAROLINA", "N CAROLINA"}, EAST},
    {"ND", {"NORTH DAKOTA", "N DAKOTA", "N DAK"}, CENTRAL "," MOUNTAIN},
    {"OH", {"OHIO"}, EAST},
    {"OK", {"OKLAHOMA", "OKLA"}, CENTRAL},
    {"OR", {"OREGON", "ORE"}, PACIFIC "," MOUNTAIN},
    {"PA", {"PENNSYLVANIA", "PENN", "PENNA"}, EAST},
    {"RI", {"RHODE ISLAND"}, EAST},
    {"SC", {"SOUTH CAROLINA", "S CAROLINA"}, EAST},
    {"SD", {"SOUTH DAKOTA", "S DAKOTA", "S DAK"}, CENTRAL "," MOUNTAIN},
    {"TN", {"TENNESSEE", "TENN"}, EAST "," CENTRAL},
    {"TX", {"TEXAS", "TEX"}, CENTRAL "," MOUNTAIN},
    {"UT", {"UTAH"}, MOUNTAIN},
    {"VT", {"VERMONT"}, EAST},
    {"VA", {"VIRGINIA"}, EAST},
    {"WA", {"WASHINGTON", "WASH"}, PACIFIC},
    {"WV", {"WEST VIRGINIA", "W VA", "WVA", "W VIRGINIA"}, EAST},
    {"WI", {"WISCONSIN", "WIS", "WISC"}, CENTRAL},
    {"WY", {"WYOMING", "WYO"}, MOUNTAIN},
    {"PR", {"PUERTO RICO"}, "America/Puerto_Rico"},
    {"VI", {"VIRGIN ISLANDS", "US VIRGIN ISLANDS", "USVI"}, "America/Puerto_Rico"},
    {"GU", {"GUAM"}, "Pacific/Guam"},
    {"MP", {"NORTHERN MARIANA ISLANDS"}, "Pacific/Guam"},
    {"AS", {"AMERICAN SAMOA"}, "Pacific/Pago_Pago"},
};

static const struct tl_region provinces[] = {
    {"AB", {"ALBERTA", "ALTA"}, "America/Edmonton"},
    {"BC", {"BRITISH COLUMBIA", "B C"}, "America/Vancouver,America/Edmonton,America/Whitehorse"},
    {"MB", {"MANITOBA"}, "America/Winnipeg"},
    {"NB", {"NEW BRUNSWICK"}, "America/Halifax"},
    {"NL", {"NEWFOUNDLAND", "NEWFOUNDLAND AND LABRADOR"}, "America/St_Johns,America/Halifax"},
    {"NS", {"NOVA SCOTIA"}, "America/Halifax"},
    {"NT", {"NORTHWEST TERRITORIES", "NWT"}, "America/Edmonton"},
    {"NU", {"NUNAVUT"}, "America/Toronto," CENTRAL "," MOUNTAIN},
    {"ON", {"ONTARIO", "ONT"}, "America/Toronto,America/Winnipeg"},
    {"PE", {"PRINCE EDWARD ISLAND", "PEI"}, "America/Halifax"},
    {"QC", {"QUEBEC", "QUE", "PQ"}, "America/Toronto,America/Halifax"},
    {"SK", {"SASKATCHEWAN", "SASK"}, "America/Regina,America/Edmonton"},
    {"YT", {"YUKON"}, "America/Whitehorse"},
};

/* The first letter of a Canadian postal code, then its province. */
static const char postal_letters[] =
    "ANL BNS CPE ENB GQC HQC JQC KON LON MON NON PON RMB SSK TAB VBC XNU YYT ";

/* Those that tl/zones.def has zones of, and Mexico, whose postal codes look like ZIP codes. */
static const struct tl_region countries[] = {
    {"US",
     {"US", "USA", "U S A", "U S", "UNITED STATES", "UNITED STATES OF AMERICA", "EE UU", "EEUU"},
     ""},
    {"CA", {"CANADA", "CAN"}, ""},
    {"MX", {"MEXICO"}, ""},
    {"GB",
     {"UK", "UNITED KINGDOM", "GREAT BRITAIN", "ENGLAND", "SCOTLAND", "WALES", "NORTHERN IRELAND"},
     ""},
    {"IE", {"IRELAND"}, ""},
    {"PT", {"PORTUGAL"}, ""},
    {"ES", {"SPAIN"}, ""},
    {"FR", {"FRANCE"}, ""},
    {"BE", {"BELGIUM"}, ""},
    {"NL", {"NETHERLANDS", "THE NETHERLANDS"}, ""},
    {"LU", {"LUXEMBOURG"}, ""},
    {"DE", {"GERMANY", "DEUTSCHLAND"}, ""},
    {"AT", {"AUSTRIA"}, ""},
    {"CH", {"SWITZERLAND"}, ""},
    {"IT", {"ITALY", "ITALIA"}, ""},
    {"MT", {"MALTA"}, ""},
    {"DK", {"DENMARK"}, ""},
    {"SE", {"SWEDEN"}, ""},
    {"NO", {"NORWAY"}, ""},
    {"CZ", {"CZECHIA", "CZECH REPUBLIC"}, ""},
    {"SK", {"SLOVAKIA"}, ""},
    {"PL", {"POLAND"}, ""},
    {"HU", {"HUNGARY"}, ""},
    {"SI", {"SLOVENIA"}, ""},
    {"HR", {"CROATIA"}, ""},
    {"GR", {"GREECE"}, ""},
    {"FI", {"FINLAND"}, ""},
    {"EE", {"ESTONIA"}, ""},
    {"LV", {"LATVIA"}, ""},
    {"LT", {"LITHUANIA"}, ""},
    {"BG", {"BULGARIA"}, ""},
    {"RO", {"ROMANIA"}, ""},
    {"CY", {"CYPRUS"}, ""},
    {"BS", {"BAHAMAS"}, ""},
    {"BM", {"BERMUDA"}, ""},
    {"DO", {"DOMINICAN REPUBLIC"}, ""},
};

/* The first three digits of ZIP codes, up to which a state has them since the row before; an
 * empty state has none, or several. */
static const struct {
    uint16_t last;
    char state[3];
} zips[] = {
    {4, ""},     {5, "NY"},   {7, "PR"},   {8, "VI"},   {9, "PR"},   {27, "MA"},  {29, "RI"},
    {38, "NH"},  {49, "ME"},  {54, "VT"},  {55, "MA"},  {59, "VT"},  {69, "CT"},  {89, "NJ"},
    {99, ""},    {149, "NY"}, {196, "PA"}, {199, "DE"}, {200, "DC"}, {201, "VA"}, {205, "DC"},
    {219, "MD"}, {246, "VA"}, {268, "WV"}, {269, ""},   {289, "NC"}, {299, "SC"}, {319, "GA"},
    {339, "FL"}, {340, ""},   {349, "FL"}, {369, "AL"}, {385, "TN"}, {397, "MS"}, {399, "GA"},
    {427, "KY"}, {429, ""},   {459, "OH"}, {479, "IN"}, {499, "MI"}, {528, "IA"}, {529, ""},
    {549, "WI"}, {567, "MN"}, {569, ""},   {577, "SD"}, {579, ""},   {588, "ND"}, {589, ""},
    {599, "MT"}, {629, "IL"}, {658, "MO"}, {659, ""},   {679, "KS"}, {693, "NE"}, {699, ""},
    {714, "LA"}, {715, ""},   {729, "AR"}, {732, "OK"}, {733, "TX"}, {749, "OK"}, {799, "TX"},
    {816, "CO"}, {819, ""},   {831, "WY"}, {838, "ID"}, {839, ""},   {847, "UT"}, {849, ""},
    {865, "AZ"}, {869, ""},   {884, "NM"}, {885, "TX"}, {888, ""},   {898, "NV"}, {899, ""},
    {961, "CA"}, {966, ""},   {968, "HI"}, {969, "GU"}, {979, "OR"}, {994, "WA"}, {999, "AK"},
};

/* ---- words ------------------------------------------------------------------ */

enum { WORDS_MAX = 48, WORD_BYTES = 16, PHRASE_WORDS = 4 };

/* The last words of a text, in capitals and without periods. */
struct words {
    char word[WORDS_MAX][WORD_BYTES];
    bool opens[WORDS_MAX]; /* it is the first, or follows a comma or a line break */
    size_t count;
};

static void word_begin(struct words *w, bool opens)
{
    if (w->count == WORDS_MAX) {
        w->count--;
        memmove(w->word[0], w->word[1], w->count * sizeof w->word[0]);
        memmove(&w->opens[0], &w->opens[1], w->count * sizeof w->opens[0]);
    }
    memset(w->word[w->count], 0, WORD_BYTES);
    w->opens[w->count++] = opens;
}

/* 0: the character is part of no word. */
static char capital(uint32_t c)
{
    const enum tl_letter_kind kind = tl_word_letter(c);

    if (c == 0xe9 || c == 0xc9) /* Québec, México */
        return 'E';
    if (kind == TL_LETTER_OTHER || kind == TL_LETTER_BLANK || kind == TL_LETTER_MONEY)
        return c == '#' ? '#' : '\0';
    return (char)(c >= 0x80 ? '?' : kind == TL_LETTER_SMALL ? c - 'a' + 'A' : c);
}

/* "WA98101" is two words, and "V6B1A1" one. */
static bool breaks_at(const char *word, char next)
{
    return word[0] == '#' ||
           (tl_is_digit((uint8_t)next) && strlen(word) >= 2 && strpbrk(word, "0123456789") == NULL);
}

static void words_read(struct words *w, struct tl_bytes text)
{
    bool opens = true;
    bool inside = false;

    w->count = 0;
    while (text.len > 0) {
        const uint32_t c = tl_word_next(&text);
        const char letter = capital(c);
        char *word;

        if (c == '.' || tl_word_letter(c) == TL_LETTER_MARK)
            continue;
        if (letter == '\0') {
            opens = opens || (c < 0x80 && tl_is_one_of((uint8_t)c, ",;|/(\r\n\t"));
            inside = false;
            continue;
        }
        if (!inside || breaks_at(w->word[w->count - 1u], letter))
            word_begin(w, opens);
        opens = false;
        inside = true;
        word = w->word[w->count - 1u];
        if (strlen(word) < WORD_BYTES - 1u)
            word[strlen(word)] = letter;
    }
}

static bool listed(const char *list, const char *phrase)
{
    const size_t len = strlen(phrase);

    for (; *list != '\0'; list = strchr(list, '|') + 1)
        if ((len == 0 || list[0] == phrase[0]) && strncmp(list, phrase, len) == 0 &&
            list[len] == '|')
            return true;
    return false;
}

struct table {
    const struct tl_region *row;
    size_t count;
    bool codes; /* count as names */
};
static const struct table us = {states, TL_COUNT(states), true};
static const struct table canada = {provinces, TL_COUNT(provinces), true};
static const struct table abroad = {countries, TL_COUNT(countries), false};

static const struct tl_region *find(const struct table *table, const char *phrase)
{
    const bool may_be_code = table->codes && strlen(phrase) == 2;

    if (strpbrk(phrase, "0123456789") != NULL)
        return NULL;
    for (size_t i = 0; may_be_code && i < table->count; i++)
        if (memcmp(table->row[i].code, phrase, 2) == 0)
            return &table->row[i];
    for (size_t i = 0; i < table->count; i++)
        for (const char *const *name = table->row[i].names; *name != NULL; name++)
            if (**name == phrase[0] && strcmp(*name, phrase) == 0)
                return &table->row[i];
    return NULL;
}

/* The longest name that ends before word `*end`, which then becomes its first word. */
static const struct tl_region *take(const struct table *table, const struct words *w, size_t *end)
{
    for (size_t from = *end > PHRASE_WORDS ? *end - PHRASE_WORDS : 0; from < *end; from++) {
        char phrase[PHRASE_WORDS * WORD_BYTES];
        const struct tl_region *found;
        size_t len = 0;

        for (size_t i = from; i < *end; i++) {
            memcpy(phrase + len, w->word[i], strlen(w->word[i]));
            len += strlen(w->word[i]);
            phrase[len++] = i + 1u < *end ? ' ' : '\0';
        }
        found = find(table, phrase);
        if (found != NULL) {
            *end = from;
            return found;
        }
    }
    return NULL;
}

static const struct tl_region *take_region(const struct words *w, size_t *end)
{
    const struct tl_region *state = take(&us, w, end);

    return state != NULL ? state : take(&canada, w, end);
}

/* ---- codes ------------------------------------------------------------------ */

/* In `shape`, 9 is a digit and A a letter. */
static bool shaped(const char *word, const char *shape)
{
    for (; *word != '\0' && *shape != '\0'; word++, shape++)
        if (*shape == '9' ? !tl_is_digit((uint8_t)*word) : *word < 'A' || *word > 'Z')
            return false;
    return *word == *shape;
}

/* `digits`: how many of the word are the ZIP code; a spreadsheet drops its leading zeros. */
static struct tl_address_region of_zip(const char *word, size_t digits)
{
    struct tl_address_region out = {0};
    uint32_t zip = 0;
    size_t row = 0;

    for (size_t i = 0; i < digits; i++)
        zip = zip * 10u + (uint32_t)(word[i] - '0');
    while (zips[row].last < zip / 100u)
        row++;
    out.by_code = find(&us, zip == 96799 ? "AS" : zips[row].state); /* among Hawaii's codes */
    out.new_york_city = (zip >= 10000 && zip < 10500) || zip == 11004 || zip == 11005 ||
                        (zip >= 11100 && zip < 11500) || (zip >= 11600 && zip < 11700);
    return out;
}

static bool is_zip(const char *word)
{
    return shaped(word, "99999") || shaped(word, "999999999");
}

/* A postal code in word `at`, or in that and the next. */
static const struct tl_region *of_postal_code(const struct words *w, size_t at)
{
    if (!shaped(w->word[at], "A9A9A9") &&
        !(at + 1u < w->count && shaped(w->word[at], "A9A") && shaped(w->word[at + 1u], "9A9")))
        return NULL;
    for (const char *row = postal_letters; *row != '\0'; row += 4)
        if (row[0] == w->word[at][0])
            return find(&canada, (const char[]){row[1], row[2], '\0'});
    return NULL;
}

/* ---- addresses -------------------------------------------------------------- */

#define UNITS "APT|APARTMENT|UNIT|SUITE|STE|FLOOR|ROOM|LOT|BOX|POB|PMB|ROUTE|HIGHWAY|HWY|#|"
#define STREETS                                                                                    \
    "ST|STREET|AVE|AVENUE|RD|ROAD|BLVD|BOULEVARD|DR|DRIVE|LN|LANE|WAY|CT|COURT|PL|PLACE|"          \
    "PKWY|CIR|TER|TRL|BOX|"

/* A code with its state or province before it, wherever that stands in the text. */
static bool by_region_and_code(struct tl_address_region *out, const struct words *w, size_t at)
{
    const char *word = w->word[at];
    size_t end = at;
    const struct tl_region *province = of_postal_code(w, at);
    const struct tl_region *state;

    if (province != NULL) {
        *out = (struct tl_address_region){.named = take(&canada, w, &end), .by_code = province};
        return true;
    }
    if (!is_zip(word) && !shaped(word, "9999"))
        return false;
    state = take(&us, w, &end);
    *out = of_zip(word, is_zip(word) ? 5 : 4);
    out->named = state;
    return state != NULL && (is_zip(word) || out->by_code == state);
}

/* Without a comma before it, a state follows a town: "12 Elm Ct" is not in Connecticut. */
static bool follows_town(const struct words *w, size_t at)
{
    if (at == 0 || w->opens[at])
        return at > 0;
    if (listed("N|S|E|W|PORT|FORT|MOUNT|", w->word[at - 1u]) || listed(STREETS, w->word[at - 1u]))
        return false;
    while (at-- > 0) {
        if (listed(STREETS, w->word[at]) || is_zip(w->word[at]))
            return at > 0;
        if (tl_is_digit((uint8_t)w->word[at][0]))
            return false;
        if (w->opens[at])
            break;
    }
    return true;
}

/* The address ends in a region alone, or in a ZIP code alone. */
static struct tl_address_region by_last_words(const struct words *w, size_t end)
{
    struct tl_address_region out = {0};
    const struct tl_region *region;

    if (end > 2 && listed(UNITS, w->word[end - 2u]) && w->opens[end - 2u])
        end -= 2;
    if (end > 1 && shaped(w->word[end - 1u], "9999") && is_zip(w->word[end - 2u]))
        end--;
    if (end > 1 && is_zip(w->word[end - 1u]) && !listed(UNITS, w->word[end - 2u]))
        return of_zip(w->word[end - 1u], 5);
    region = take_region(w, &end);
    if (region == NULL || !follows_town(w, end))
        return out;
    if (is_zip(w->word[end - 1u]))
        out = of_zip(w->word[end - 1u], 5);
    out.named = region;
    return out;
}

/* "Santa Fe, New Mexico" is not in Mexico, and "Toronto, ON, CA" not in California. */
static const char *take_country(const struct words *w, size_t *end)
{
    size_t before = *end;
    const struct tl_region *state = take(&us, w, &before);
    const struct tl_region *country;

    if (state != NULL) {
        const size_t from = before;

        if (strcmp(w->word[from], "CA") != 0 || take(&canada, w, &before) == NULL ||
            strlen(w->word[before]) != 2) /* Ontario, CA is a city */
            return NULL;
        *end = from;
        return "CA";
    }
    country = take(&abroad, w, end);
    return country == NULL ? NULL : country->code;
}

struct tl_address_region tl_address_read(struct tl_bytes text)
{
    struct tl_address_region out = {0};
    struct words w = {.count = 0};
    const char *country;
    size_t end;
    size_t at;

    words_read(&w, text);
    end = w.count;
    country = take_country(&w, &end);
    if (country == NULL || strcmp(country, "US") == 0 || strcmp(country, "CA") == 0) {
        for (at = end; at > 0 && !by_region_and_code(&out, &w, at - 1u);)
            at--;
        if (at == 0)
            out = by_last_words(&w, end);
    } else if (!follows_town(&w, end)) { /* 12 Rue de France */
        country = NULL;
    }
    out.country = country;
    return out;
}

struct tl_address_region tl_address_code(struct tl_bytes text)
{
    struct words w;

    words_read(&w, text);
    if (w.count == 0 || w.count > 2)
        return (struct tl_address_region){0};
    if (is_zip(w.word[0]))
        return of_zip(w.word[0], 5);
    if (shaped(w.word[0], "9999") || shaped(w.word[0], "999"))
        return of_zip(w.word[0], strlen(w.word[0]));
    return (struct tl_address_region){.by_code = of_postal_code(&w, 0)};
}

static const struct tl_region *whole(const struct table *table, struct tl_bytes text)
{
    struct words w;
    const struct tl_region *found;
    size_t end;

    words_read(&w, text);
    end = w.count;
    found = take(table, &w, &end);
    return end == 0 ? found : NULL;
}

const struct tl_region *tl_address_region(struct tl_bytes text)
{
    const struct tl_region *state = whole(&us, text);

    return state != NULL ? state : whole(&canada, text);
}

const char *tl_address_country(struct tl_bytes text)
{
    const struct tl_region *country =
        whole(&(struct table){countries, TL_COUNT(countries), true}, text);

    return country == NULL ? NULL : country->code;
}

const char *tl_state_code(struct tl_bytes text)
{
    const struct tl_region *state = whole(&us, text);

    return state == NULL ? NULL : state->code;
}

/* Hashes what a record says of a person, in a form that does not depend on how it was written.
 * The index of people stores these hashes, so a change here needs a step that builds it again. */
#include "same_person.h"

#include "base/words.h"

#include "tl/basics.h"
#include "tl/file.h"
#include "tl/hash.h"

#define WORDS_MAX  16u
#define DIGITS_MAX 32u

struct word {
    uint64_t hash;
    uint32_t initial;
    size_t letters;
    char plain[12]; /* its beginning, to compare with ASCII words */
};

struct words {
    struct word word[WORDS_MAX];
    size_t count;
    size_t comma; /* so many stand before the first one; 0: there is none */
};

static uint64_t end_hash(struct tl_hasher *hasher)
{
    struct tl_hash hash;

    tl_hasher_done(hasher, &hash);
    return tl_get_u64be(hash.b) | 1u;
}

static uint64_t keyed(struct tl_bytes key, enum tl_trait trait, uint64_t number,
                      struct tl_bytes more)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "evidence");
    tl_hasher_put(&hasher, key);
    tl_hasher_u64(&hasher, trait);
    tl_hasher_u64(&hasher, number);
    tl_hasher_put(&hasher, more);
    return end_hash(&hasher);
}

/* ---- words ---- */

/* Takes a word off `rest`, without letter case, accents and signs.  Returns what ended it. */
static uint32_t word_take(struct word *out, struct tl_bytes *rest)
{
    struct tl_hasher hasher;
    uint32_t end = 0;

    *out = (struct word){.letters = 0};
    tl_hasher_init(&hasher);
    while (rest->len > 0 && end == 0) {
        const uint32_t letter = tl_word_lower(tl_word_base(tl_word_next(rest)));
        const enum tl_letter_kind kind = tl_word_letter(letter);

        if (kind == TL_LETTER_BLANK || letter == ',' || letter == '-' || letter == ':')
            end = letter;
        if (end != 0 || kind == TL_LETTER_OTHER || kind == TL_LETTER_MARK)
            continue;
        if (out->letters + 1u < sizeof out->plain)
            out->plain[out->letters] = letter < 0x80 ? (char)letter : '?';
        out->initial = out->letters++ == 0 ? letter : out->initial;
        tl_hasher_u64(&hasher, letter);
    }
    out->hash = end_hash(&hasher);
    return end;
}

static void words_of(struct words *out, const char *text)
{
    struct tl_bytes rest = tl_bytes_str(text);

    out->count = out->comma = 0;
    while (rest.len > 0 && out->count < WORDS_MAX) {
        const uint32_t end = word_take(&out->word[out->count], &rest);

        out->count += out->word[out->count].letters > 0;
        if (end == ',' && out->comma == 0)
            out->comma = out->count;
    }
}

/* Equal for the same words in any order. */
static uint64_t sum_of(const struct words *words)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < words->count; i++)
        sum += words->word[i].hash;
    return sum;
}

/* `list` has a blank around each word. */
static bool is_among(const struct word *word, const char *list)
{
    char wanted[sizeof word->plain + 2u];

    TL_FORMAT(wanted, " %s ", word->plain);
    return strstr(list, wanted) != NULL;
}

/* ---- a consumer's name ---- */

/* Puts the given name first, and leaves out titles.  Returns the generation, or 0. */
static uint64_t name_order(struct words *out, const struct words *written)
{
    uint64_t generation = 0;

    out->count = 0;
    for (size_t i = 0; i < written->count; i++) {
        const struct word *word = &written->word[(i + written->comma) % written->count];

        if (is_among(word, " jr junior ii 2nd ") && written->count > 2)
            generation = 2;
        else if (is_among(word, " sr senior ") && written->count > 2)
            generation = 1;
        else if (is_among(word, " iii 3rd iv 4th "))
            generation = is_among(word, " iii 3rd ") ? 3 : 4;
        else if (!is_among(word, " mr ms miss dr md esq phd dds ") || written->count <= 2)
            out->word[out->count++] = *word;
    }
    return generation;
}

static void take_name(struct tl_identity_evidence *e, const struct words *written,
                      struct tl_bytes key)
{
    struct words name;
    const uint64_t generation = name_order(&name, written);
    const struct word *word = name.word;
    size_t last = name.count - 1u;
    size_t middle = 1;

    if (name.count == 0)
        return;
    if (last > 1 && word[last].letters == 1) /* SMITH JOHN A */
        middle = last--;
    e->of[TL_TRAIT_NAME] = keyed(key, TL_TRAIT_NAME, word[0].hash + word[last].hash, TL_BYTES_NONE);
    e->of[TL_TRAIT_WORDS] = keyed(key, TL_TRAIT_WORDS, sum_of(&name), TL_BYTES_NONE);
    e->of[TL_TRAIT_GIVEN] = keyed(key, TL_TRAIT_GIVEN, word[0].hash, TL_BYTES_NONE);
    if (generation != 0)
        e->of[TL_TRAIT_GENERATION] = keyed(key, TL_TRAIT_GENERATION, generation, TL_BYTES_NONE);
    if (name.count > 2)
        e->of[TL_TRAIT_INITIAL] = keyed(key, TL_TRAIT_INITIAL, word[middle].initial, TL_BYTES_NONE);
    if (name.count > 2 && word[middle].letters > 1)
        e->of[TL_TRAIT_MIDDLE] = keyed(key, TL_TRAIT_MIDDLE, word[middle].hash, TL_BYTES_NONE);
    tl_wipe(&name, sizeof name);
}

/* ---- ways to reach the person ---- */

static size_t digits_of(char out[DIGITS_MAX], const char *text)
{
    size_t len = 0;

    for (; *text != '\0' && len + 1u < DIGITS_MAX; text++)
        if (*text >= '0' && *text <= '9')
            out[len++] = *text;
    out[len] = '\0';
    return len;
}

/* The house number, the street's first proper word, and the ZIP code or else the town: "12 N Main
 * St" is "12 North Main Street".  A street without a number, or in no town, is no house. */
static uint64_t place_of(const struct tl_work_person *person, struct tl_bytes key)
{
    const struct word *house = NULL;
    const struct word *street = NULL;
    struct words words;
    char zip[DIGITS_MAX];
    const bool has_zip = digits_of(zip, person->postcode) >= 5;
    uint64_t sum;

    words_of(&words, person->street);
    for (const struct word *word = words.word; word < words.word + words.count; word++) {
        if (house == NULL && word->initial >= '0' && word->initial <= '9')
            house = word;
        else if (street == NULL && word->letters > 2 && !is_among(word, " north south east west "))
            street = word;
    }
    if (house == NULL)
        return 0;
    sum = house->hash + (street != NULL ? street->hash : 0);
    if (has_zip)
        return keyed(key, TL_TRAIT_PLACE, sum, tl_bytes(zip, 5));
    words_of(&words, person->postcode[0] != '\0' ? person->postcode : person->city);
    return words.count > 0 ? keyed(key, TL_TRAIT_PLACE, sum + sum_of(&words), TL_BYTES_NONE) : 0;
}

static uint64_t email_of(const struct tl_work_person *person, struct tl_bytes key)
{
    char small[sizeof person->email];
    size_t len = 0;

    for (const char *at = person->email; *at != '\0'; at++)
        if (*at != ' ')
            small[len++] = *at >= 'A' && *at <= 'Z' ? (char)(*at - 'A' + 'a') : *at;
    return strchr(person->email, '@') != NULL ? keyed(key, TL_TRAIT_EMAIL, 0, tl_bytes(small, len))
                                              : 0;
}

/* With or without the 1 of North America.  Many people have 000-0000. */
static uint64_t phone_of(const struct tl_work_person *person, struct tl_bytes key)
{
    char digits[DIGITS_MAX];
    const size_t len = digits_of(digits, person->phone);
    const char *number = digits + (len == 11 && digits[0] == '1');

    if (len < 7 || strspn(digits, (const char[]){digits[0], '\0'}) == len)
        return 0;
    return keyed(key, TL_TRAIT_PHONE, 0, tl_bytes_str(number));
}

/* ---- all of it ---- */

/* Where a file has no numbers, the name stands in for one, and that proves no more than a name. */
static bool is_number(const char *customer, const struct words *name)
{
    struct words words;

    words_of(&words, customer != NULL ? customer : "");
    return words.count > 0 && sum_of(&words) != sum_of(name);
}

static void take_business(struct tl_identity_evidence *e, const struct tl_work_person *person,
                          const struct words *name, struct tl_bytes key)
{
    if (name->count == 0)
        return;
    e->of[TL_TRAIT_NAME] =
        keyed(key, TL_TRAIT_NAME, sum_of(name), tl_bytes(person->family.b, TL_HASH_BYTES));
    e->of[TL_TRAIT_WORDS] = keyed(key, TL_TRAIT_WORDS, sum_of(name), TL_BYTES_NONE);
}

struct tl_identity_evidence tl_evidence_of(const struct tl_work_person *person,
                                           const struct tl_debt_of *debt, struct tl_bytes key)
{
    const struct tl_identity *who = &person->identity;
    struct tl_identity_evidence e = {{0}};
    struct words name;

    words_of(&name, person->name);
    if (debt->consumer)
        take_name(&e, &name, key);
    else
        take_business(&e, person, &name, key);
    if (!debt->consumer)
        e.of[TL_TRAIT_BUSINESS] = keyed(key, TL_TRAIT_BUSINESS, debt->owner, TL_BYTES_NONE);
    if (is_number(debt->customer, &name))
        e.of[TL_TRAIT_CUSTOMER] =
            keyed(key, TL_TRAIT_CUSTOMER, debt->owner, tl_bytes_str(debt->customer));
    if (!tl_hash_eq(&who->number, &(struct tl_hash){{0}}))
        e.of[TL_TRAIT_NUMBER] =
            keyed(key, TL_TRAIT_NUMBER, 0, tl_bytes(who->number.b, TL_HASH_BYTES));
    if (who->born_on != TL_DATE_NONE && name.count + e.of[TL_TRAIT_NUMBER] != 0)
        e.of[TL_TRAIT_BORN] = keyed(key, TL_TRAIT_BORN, (uint64_t)who->born_on, TL_BYTES_NONE);
    e.of[TL_TRAIT_PLACE] = place_of(person, key);
    e.of[TL_TRAIT_EMAIL] = email_of(person, key);
    e.of[TL_TRAIT_PHONE] = phone_of(person, key);
    tl_wipe(&name, sizeof name);
    return e;
}

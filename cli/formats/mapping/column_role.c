/* Takes a heading apart into words, and scores it for the roles of a list. */
#include "column_role.h"

#include "heading_table.h"

#include "base/among.h"
#include "base/latin.h"
#include "base/words.h"

#include "tl/basics.h"

/* ---- a name as words ---- */

#define WORDS_MAX 24u
#define TEXT_MAX  256u

struct words {
    char text[TEXT_MAX]; /* each with a zero behind it */
    const char *word[WORDS_MAX];
    size_t count;
    bool all; /* fillers too */
};

/* The letters from À to ÿ without what stands on them. */
static char plain_letter(uint32_t c)
{
    if (c < 0x80)
        return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
    return (char)(c <= 0xff ? tl_latin_letter(c) : 0);
}

/* What says nothing about a column: articles, and the currency it is in. */
static bool is_filler(const char *word)
{
    static const char *const fillers[] = {"a",   "d",   "de",  "del",  "des",   "el", "l",
                                          "la",  "le",  "les", "of",   "the",   "to", "eur",
                                          "usd", "gbp", "chf", "euro", "euros", "mxn"};

    return TL_IS_AMONG(word, fillers);
}

static void word_end(struct words *w, size_t *at, size_t *start)
{
    if (*at == *start)
        return;
    w->text[(*at)++] = '\0';
    if (w->count < WORDS_MAX && (w->all || !is_filler(w->text + *start)))
        w->word[w->count++] = w->text + *start;
    *start = *at;
}

/* "InvoiceDate", "POAddress" and "Name1" are two words each. */
static bool is_joint(enum tl_letter_kind before, enum tl_letter_kind now, struct tl_bytes rest)
{
    enum tl_letter_kind next = rest.len > 0 ? tl_word_letter(tl_word_next(&rest)) : TL_LETTER_OTHER;

    if ((now == TL_LETTER_DIGIT) != (before == TL_LETTER_DIGIT))
        return true;
    return now == TL_LETTER_CAPITAL &&
           (before == TL_LETTER_SMALL || (before == TL_LETTER_CAPITAL && next == TL_LETTER_SMALL));
}

static void words_of(struct words *w, struct tl_bytes name)
{
    enum tl_letter_kind before = TL_LETTER_OTHER;
    size_t at = 0;
    size_t start = 0;

    w->count = 0;
    while (name.len > 0 && at + 2u < TEXT_MAX) {
        uint32_t c = tl_word_next(&name);
        enum tl_letter_kind letter = tl_word_letter(c);
        char plain = plain_letter(c);
        bool word = (plain >= 'a' && plain <= 'z') || (plain >= '0' && plain <= '9');

        if (letter == TL_LETTER_MARK)
            continue;
        if (!word || is_joint(before, letter, name))
            word_end(w, &at, &start);
        if (word)
            w->text[at++] = plain;
        before = letter;
    }
    word_end(w, &at, &start);
}

const char *tl_role_key(enum tl_list_role role)
{
    return tl_list_headings[role].key;
}

/* ---- one held against the other ---- */

/* Of what is another thing when it stands beside a role's word: tax of an amount, the last of
 * several dates. */
static const char others[] = "tax|paid|unit|line|discount|local|planned|last|payment|fee|steuer|"
                             "bezahlt|letzte|mahnung|tva|iva|ht|paye|regle|cobrado|pagado|status|"
                             "type|estado|method|forma|terms|summary|original|ursprungsbetrag|"
                             "birth|mandate|mandat|creditor|glaubiger|check|slip";

static bool word_fits(const char *word, const char *want, size_t len)
{
    size_t have = strlen(word);
    bool before = want[0] == '*';
    bool behind = want[len - 1u] == '*';

    want += before ? 1 : 0;
    len -= (before ? 1u : 0u) + (behind ? 1u : 0u);
    if (have < len)
        return false;
    if (before && !behind)
        return memcmp(word + have - len, want, len) == 0;
    return memcmp(word, want, len) == 0 && (behind || have == len);
}

/* How many places to try a phrase at: none if no word has its first letter.  Most phrases fail
 * there, and every cell of a file's first rows meets them all. */
static size_t places_for(const struct words *w, const char *phrase)
{
    const char first = phrase[phrase[0] == '~' ? 1 : 0];

    for (size_t i = 0; i < w->count; i++)
        if (w->word[i][0] == first)
            return w->count;
    return first == '*' ? w->count : 0;
}

/* How many words of the phrase stand at `at`, all of them or none. */
static size_t phrase_at(const struct words *w, size_t at, const char *phrase, size_t len)
{
    size_t count = 0;

    /* Every heading meets a thousand phrases, and nearly all differ in the first letter. */
    if (at >= w->count || (phrase[0] != '*' && phrase[0] != w->word[at][0]))
        return 0;
    while (len > 0) {
        const char *blank = memchr(phrase, ' ', len);
        size_t word = blank != NULL ? (size_t)(blank - phrase) : len;

        if (at + count >= w->count || !word_fits(w->word[at + count], phrase, word))
            return 0;
        count++;
        phrase += word;
        len -= word;
        phrase += len > 0 ? 1 : 0;
        len -= len > 0 ? 1u : 0u;
    }
    return count;
}

static bool is_among(const char *word, const char *words)
{
    for (const char *at = words; at != NULL;) {
        size_t len = strcspn(at, "|");

        if (word_fits(word, at, len))
            return true;
        at = at[len] == '|' ? at + len + 1u : NULL;
    }
    return false;
}

/* Whether the name says another thing, besides the words of a phrase. */
static bool says_other(const struct words *w, size_t at, size_t words)
{
    for (size_t i = 0; i < w->count; i++) {
        if ((i < at || i >= at + words) && is_among(w->word[i], others))
            return true;
    }
    return false;
}

/* "DUEDATE" and "duedate" do not show where their words end. */
static bool is_run_together(const struct words *w, const char *phrase, size_t len)
{
    const char *word = w->count == 1 ? w->word[0] : "";

    for (size_t i = 0; i < len; i++)
        if (phrase[i] != ' ' && phrase[i] != *word++)
            return false;
    return len > 0 && *word == '\0';
}

/* A phrase that is all of the name says it; one that is a part of it hints. */
static uint32_t phrase_score(const struct words *w, const char *phrase, size_t len)
{
    const size_t places = places_for(w, phrase);
    bool weak = phrase[0] == '~';
    uint32_t best = 0;

    phrase += weak ? 1 : 0;
    len -= weak ? 1u : 0u;
    if (is_run_together(w, phrase, len))
        return weak ? 50u : 100u;
    for (size_t at = 0; at < places; at++) {
        size_t words = phrase_at(w, at, phrase, len);
        size_t left = w->count - words;
        uint32_t score;

        if (words == 0)
            continue;
        score =
            left == 0 ? 100u : 60u + 5u * (uint32_t)words - (left < 7 ? 5u * (uint32_t)left : 35u);
        score = says_other(w, at, words) ? 0u : weak ? score / 2u : score;
        best = score > best ? score : best;
    }
    return best;
}

/* ---- parts of a name ---- */

/* The first phrase that fits counts.  "~": only by itself, or of the customer. */
static const struct {
    enum tl_name_part part;
    const char *phrases;
} name_parts[] = {
    {TL_NAME_MIDDLE,
     "middle name*|middle initial*|middle init|middle nm|middlename|middleinitial|name middle|m "
     "name|mname|~middle|~mi|~m i"},
    {TL_NAME_MIDDLE, "zweiter vorname|zweitname"},
    {TL_NAME_MIDDLE, "deuxieme prenom"},
    {TL_NAME_MIDDLE, "segundo nombre"},
    {TL_NAME_SUFFIX, "name suffix|~suffix"},
    {TL_NAME_SUFFIX, "segundo apellido|apellido materno|apellido 2"},
    {TL_NAME_FIRST, "first name*|first nm|firstname|name first|given name*|givenname|forename*|f "
                    "name|fname|~first"},
    {TL_NAME_FIRST, "vorname*"},
    {TL_NAME_FIRST, "prenom*"},
    {TL_NAME_FIRST, "primer nombre|nombre de pila"},
    {TL_NAME_LAST,
     "last name|last nm|lastname|name last|family name|familyname|surname|l name|lname|~last"},
    {TL_NAME_LAST, "nachname|familienname|zuname"},
    {TL_NAME_LAST, "nom de famille|nom famille"},
    {TL_NAME_LAST, "primer apellido|apellido paterno|apellido 1|apellido*"},
    {TL_NAME_PLAIN, "name|nom|nombre|nombres"}};

/* False: the other words name a part too, as in "Last Name, First Name". */
static bool whose_read(struct tl_name_heading *out, const struct words *w, size_t at, size_t words)
{
    static const char customer[] =
        "customer|cust|client|debtor|patient|guarantor|responsible|party|borrower|tenant|member|"
        "payer|account|holder|billing|bill|primary|legal|s|1|kunde*|schuldner|debitor|du|debiteur|"
        "cliente|deudor";

    out->of_customer = true;
    out->whose[0] = '\0';
    for (size_t i = 0; i < w->count; i++) {
        if ((i >= at && i < at + words) || is_filler(w->word[i]))
            continue;
        if (is_among(w->word[i], "*name|nom|nombre*|prenom*|apellido*|first|last"))
            return false;
        out->of_customer = out->of_customer && is_among(w->word[i], customer);
        tl_shorten_more(out->whose, sizeof out->whose, "%s%s", out->whose[0] != '\0' ? " " : "",
                        w->word[i]);
    }
    return true;
}

static bool part_is_said(struct tl_name_heading *out, const struct words *w, const char *phrases)
{
    for (const char *phrase = phrases; phrase != NULL;) {
        const size_t weak = phrase[0] == '~' ? 1u : 0u;
        const size_t len = strcspn(phrase, "|");
        const size_t places = places_for(w, phrase);

        for (size_t at = 0; at < places; at++) {
            const size_t words = phrase_at(w, at, phrase + weak, len - weak);

            if (words > 0 && whose_read(out, w, at, words) && (weak == 0 || out->of_customer))
                return true;
        }
        phrase = phrase[len] == '|' ? phrase + len + 1u : NULL;
    }
    return false;
}

struct tl_name_heading tl_name_heading_of(struct tl_bytes name)
{
    struct tl_name_heading heading;
    struct words w = {.all = true};

    words_of(&w, name);
    for (size_t i = 0; i < TL_COUNT(name_parts); i++) {
        heading.part = name_parts[i].part;
        if (part_is_said(&heading, &w, name_parts[i].phrases))
            return heading;
    }
    return (struct tl_name_heading){.part = TL_NAME_NONE};
}

/* The last name stands for all parts.  The customer's is less than a whole name, and more than a
 * heading that only has "name" in it, such as "Plan Name". */
static uint32_t part_score(const struct tl_name_heading *heading)
{
    if (heading->part == TL_NAME_LAST)
        return heading->of_customer ? 80u : 40u;
    return heading->part == TL_NAME_FIRST ? 25u : 0u;
}

/* ---- a heading's role ---- */

uint32_t tl_role_by_name(enum tl_list_role role, struct tl_bytes name)
{
    uint32_t best = 0;
    struct words w = {.all = false};
    struct words whole = {.all = true};
    const struct tl_name_heading heading = tl_name_heading_of(name);

    if (heading.part < TL_NAME_PARTS)
        return role == TL_LIST_CUSTOMER_NAME ? part_score(&heading) : 0u;
    words_of(&w, name);
    words_of(&whole, name);
    for (size_t language = 0; language < TL_COUNT(tl_list_headings[role].names); language++) {
        const char *at = tl_list_headings[role].names[language];

        while (at != NULL) {
            size_t len = strcspn(at, "|");
            /* A phrase with a filler, such as "bill to", counts only as the whole heading. */
            uint32_t full = at[0] == '~' ? 50u : 100u;
            uint32_t score =
                phrase_score(&whole, at, len) == full ? full : phrase_score(&w, at, len);

            best = score > best ? score : best;
            at = at[len] == '|' ? at + len + 1u : NULL;
        }
    }
    return best;
}

bool tl_name_has_word(struct tl_bytes name, const char *words)
{
    struct words w = {.all = true};

    words_of(&w, name);
    for (size_t i = 0; i < w.count; i++)
        if (is_among(w.word[i], words))
            return true;
    return false;
}

bool tl_name_is_later_event(struct tl_bytes name, bool by_court)
{
    return tl_name_has_word(name,
                            "death|deceased|died|dod|probate|dispute*|settled|settlement|sif|pif|"
                            "bankrupt*|bk|bky|bkr|petition|filing|filed|dismiss*|fraud*|theft|"
                            "cease*|dnc|attorney|atty|scra|military|duty|recall*|return|"
                            "returned|closed|forgiven|payoff|promise*") ||
           (by_court && tl_name_has_word(name, "discharge*"));
}

bool tl_name_only_words(struct tl_bytes name, const char *words)
{
    struct words w = {.all = true};

    words_of(&w, name);
    for (size_t i = 0; i < w.count; i++)
        if (w.word[i][0] > '9' && !is_among(w.word[i], words))
            return false;
    return w.count > 0;
}

static bool phrase_is_at(const struct words *w, size_t i, const char *phrase)
{
    for (bool fits = false; i < w->count; phrase++) {
        const size_t len = strcspn(phrase, "| ,");

        fits = fits || word_fits(w->word[i], phrase, len);
        phrase += len;
        if (*phrase == '|')
            continue;
        if (!fits || *phrase != ' ')
            return fits;
        fits = false;
        i++;
    }
    return false;
}

static bool has_phrase(const struct words *w, const char *phrases)
{
    for (const char *at = phrases; at != NULL; at = strchr(at, ',')) {
        at += *at == ',';
        for (size_t i = 0; i < w->count; i++)
            if (phrase_is_at(w, i, at))
                return true;
    }
    return false;
}

static size_t blank_from(struct tl_bytes text, size_t at)
{
    while (at < text.len && text.ptr[at] > ' ')
        at++;
    return at < text.len ? at : text.len;
}

/* A name's words are few, so the text is read in pieces, which overlap. */
bool tl_text_has_phrase(struct tl_bytes text, const char *phrases)
{
    struct words w = {.all = true};

    for (size_t at = 0, end = 0; end < text.len; at = blank_from(text, at + 12u)) {
        end = blank_from(text, at + 2u * WORDS_MAX);
        words_of(&w, tl_bytes(text.ptr + at, end - at));
        if (has_phrase(&w, phrases))
            return true;
    }
    return false;
}

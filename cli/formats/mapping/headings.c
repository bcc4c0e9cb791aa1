/* Holds headings against the table of them, and finds the best column for each role. */
#include "heading_table.h"

#include "base/currency.h"
#include "base/latin.h"
#include "base/words.h"

#include <string.h>
#include <strings.h>

#define NO_RANK    UINT32_MAX
#define NAME_BYTES (TL_HEADING_TEXT / 2u)

/* ---- a heading as words ---- */

/* 0: it parts words. */
static char plain_of(uint32_t c)
{
    if (c >= 'A' && c <= 'Z')
        return (char)(c - 'A' + 'a');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
        return (char)c;
    if (c <= 0xff)
        return tl_latin_letter(c);
    if (tl_word_letter(c) >= TL_LETTER_CAPITAL && tl_word_letter(c) <= TL_LETTER_CASELESS)
        return '_';
    return 0;
}

size_t tl_words_fold(char *out, struct tl_bytes text)
{
    size_t len = 0;
    bool gap = false;

    while (text.len > 0) {
        const uint32_t c = tl_word_next(&text);
        const char plain = plain_of(c);

        if (plain != 0 && gap && len > 0)
            out[len++] = ' ';
        if (plain != 0)
            out[len++] = plain;
        if (c < 0x300 || c > 0x36f) /* else an accent of the letter before */
            gap = plain == 0;
    }
    out[len] = '\0';
    return len;
}

/* Where the list has the name of that length; or NO_RANK. */
static uint32_t rank_in(const char *list, const char *name, size_t len)
{
    for (const char *at = list; at != NULL && len > 0; at = strchr(at, '|')) {
        at += *at == '|';
        if (strncmp(at, name, len) == 0 && (at[len] == '|' || at[len] == '\0'))
            return (uint32_t)(at - list);
    }
    return NO_RANK;
}

static bool is_among(const char *list, const char *name)
{
    return rank_in(list, name, strlen(name)) != NO_RANK;
}

/* Folds a heading into `out`, in which "RunningBalance" has two words, and gives its currency. */
static const struct tl_currency *heading_fold(char out[TL_HEADING_TEXT], struct tl_bytes heading)
{
    uint8_t spaced[2u * NAME_BYTES];
    size_t len = 0;
    const char *last;

    for (size_t i = 0; i < heading.len && heading.len <= NAME_BYTES; i++) {
        if (i > 0 && heading.ptr[i] >= 'A' && heading.ptr[i] <= 'Z' && heading.ptr[i - 1u] >= 'a' &&
            heading.ptr[i - 1u] <= 'z')
            spaced[len++] = ' ';
        spaced[len++] = heading.ptr[i];
    }
    (void)tl_words_fold(out, len > 0 ? tl_bytes(spaced, len) : TL_BYTES_NONE);
    last = strrchr(out, ' ');
    return last != NULL && is_among("euro|euros", last + 1)
               ? tl_currency_coded(tl_bytes_str("EUR"))
               : tl_currency_in(len > 0 ? tl_bytes(spaced, len) : heading);
}

const struct tl_currency *tl_heading_currency(struct tl_bytes heading)
{
    return heading_fold((char[TL_HEADING_TEXT]){0}, heading);
}

const char *tl_heading_words(char out[TL_HEADING_TEXT], struct tl_bytes heading)
{
    const struct tl_currency *currency = heading_fold(out, heading);
    char *last;

    /* "Betrag (EUR)" and "Amount in USD" are "betrag" and "amount", but "Paid in USD" keeps "in".
     */
    last = strrchr(out, ' ');
    if (last == NULL)
        return out;
    if (!is_among("euro|euros", last + 1) &&
        (currency == NULL || strcasecmp(last + 1, currency->code) != 0))
        return out;
    *last = '\0';
    last = strrchr(out, ' ');
    if (last != NULL && is_among("in|en", last + 1) &&
        rank_in("paid|money", out, strcspn(out, " ")) == NO_RANK)
        *last = '\0';
    return out;
}

static const char *words_for(char out[TL_HEADING_TEXT], const struct tl_heading_rules *rules,
                             struct tl_bytes heading)
{
    size_t len = 0;

    for (const char *at = tl_heading_words(out, heading); *at != '\0'; at++)
        if (*at != ' ' || !rules->joined)
            out[len++] = *at;
    out[len] = '\0';
    return out;
}

/* ---- its role ---- */

/* Tries one role's names and words, but not its hints. */
static struct tl_heading try_role(const struct tl_heading_rules *rules, uint32_t role,
                                  const char *words, struct tl_bytes heading)
{
    const struct tl_heading_rule *rule = &rules->rule[role];
    const uint32_t rank = rank_in(rule->names, words, strlen(words));
    const uint32_t last = rank_in(rule->last_names, words, strlen(words));

    if (rank != NO_RANK)
        return (struct tl_heading){.role = role, .rank = rules->unranked ? 0 : rank};
    if (last != NO_RANK)
        return (struct tl_heading){.role = role, .rank = TL_RANK_HINTED + 1u + last};
    if (rule->some == NULL || !tl_name_has_word(heading, rule->some) ||
        (rule->also != NULL && !tl_name_has_word(heading, rule->also)) ||
        (rule->only != NULL && !tl_name_only_words(heading, rule->only)) ||
        (rule->never != NULL && tl_name_has_word(heading, rule->never)))
        return (struct tl_heading){.role = TL_NO_ROLE, .rank = NO_RANK};
    return (struct tl_heading){
        .role = role, .doubtful = rule->known != NULL && !tl_name_only_words(heading, rule->known)};
}

struct tl_heading tl_heading_read(enum tl_heading_kind kind, struct tl_bytes heading)
{
    const struct tl_heading_rules *rules = &tl_heading_rules[kind];
    struct tl_heading found = {.role = TL_NO_ROLE, .rank = NO_RANK};
    char words[TL_HEADING_TEXT];

    (void)words_for(words, rules, heading);
    for (uint32_t role = 0; role < rules->count; role++) {
        found = try_role(rules, role, words, heading);
        if (found.role != TL_NO_ROLE)
            return found;
    }
    for (const char *word = words; *word != '\0'; word += strspn(word, " ")) {
        const size_t len = strcspn(word, " ");

        for (uint32_t role = 0; role < rules->count; role++)
            if (rank_in(rules->rule[role].hints, word, len) != NO_RANK &&
                (found.role == TL_NO_ROLE ||
                 rules->rule[role].hint_order < rules->rule[found.role].hint_order))
                found = (struct tl_heading){.role = role, .rank = TL_RANK_HINTED};
        word += len;
    }
    return found;
}

const char *tl_heading_key(enum tl_heading_kind kind, uint32_t role)
{
    return tl_heading_rules[kind].rule[role].key;
}

/* ---- a row of them ---- */

struct tl_headings tl_headings_empty(void)
{
    struct tl_headings header = {0};

    for (size_t role = 0; role < TL_HEADING_ROLES; role++)
        header.of[role].column = header.of[role].rival = TL_NO_COLUMN;
    return header;
}

void tl_headings_add(struct tl_headings *header, size_t column, struct tl_heading heading)
{
    if (heading.role == TL_NO_ROLE)
        return;
    header->known++;
    header->roles += !tl_headings_has(header, heading.role);
    if (!tl_headings_has(header, heading.role) || heading.rank < header->of[heading.role].rank) {
        header->of[heading.role].column = column;
        header->of[heading.role].rival = TL_NO_COLUMN;
        header->of[heading.role].rank = heading.rank;
    } else if (heading.rank == header->of[heading.role].rank) {
        header->of[heading.role].rival = column;
    }
    header->of[heading.role].sure = header->of[heading.role].sure || !heading.doubtful;
}

struct tl_headings tl_headings_read(enum tl_heading_kind kind, const struct tl_csv_row *row)
{
    const struct tl_heading_rules *rules = &tl_heading_rules[kind];
    struct tl_headings header = tl_headings_empty();

    for (size_t c = 0; c < row->count; c++) {
        char words[TL_HEADING_TEXT];

        if (!rules->shared) {
            tl_headings_add(&header, c, tl_heading_read(kind, row->field[c]));
            continue;
        }
        (void)words_for(words, rules, row->field[c]);
        for (uint32_t role = 0; role < rules->count; role++)
            tl_headings_add(&header, c, try_role(rules, role, words, row->field[c]));
    }
    return header;
}

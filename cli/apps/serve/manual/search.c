/* Ranks the manual's sections for a query, and cuts an excerpt from each. */
#include "search.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/words.h"
#include "intents/letters.h"

#define WORD_TEXT     40u /* longer words are compared by their beginning */
#define STEM_MIN      3u
#define BEGINNING_MIN 4u /* letters that also find the longer words that begin with them */
#define REPEATS_MAX   3u /* so that a long section does not win by its length */
#define EXCERPT_WORDS 22u
#define LEAD_WORDS    4u /* of the excerpt, before its first match */

enum { TEXT_WEIGHT = 1, TITLE_WEIGHT = 3, HEADING_WEIGHT = 8 };
enum fit { FIT_NONE, FIT_BEGINNING, FIT_WHOLE }; /* also its points */

/* ---- words ---- */

struct word {
    const char *start;
    const char *end;
    char letters[WORD_TEXT]; /* in lowercase, without accents */
    char stem[WORD_TEXT];
};

static bool is_filler(const char *word)
{
    static const char *const fillers[] = {"a",   "an", "and", "are", "can",  "do",  "does", "for",
                                          "how", "i",  "in",  "is",  "it",   "my",  "of",   "on",
                                          "or",  "s",  "the", "to",  "what", "with"};

    for (size_t i = 0; i < TL_COUNT(fillers); i++)
        if (word[0] == fillers[i][0] && strcmp(word, fillers[i]) == 0)
            return true;
    return false;
}

static bool cut_ending(char *word, const char *ending)
{
    const size_t len = strlen(word);
    const size_t cut = strlen(ending);

    if (len < STEM_MIN + cut || strcmp(word + len - cut, ending) != 0)
        return false;
    word[len - cut] = '\0';
    return true;
}

static bool is_vowel(char letter)
{
    return strchr("aeiou", letter) != NULL;
}

/* Such a stem needs its e: note is not "not". */
static bool is_short_syllable(const char *stem)
{
    return strlen(stem) == STEM_MIN && !is_vowel(stem[0]) && is_vowel(stem[1]) &&
           strchr("aeiouwxy", stem[2]) == NULL;
}

/* Gives one stem to bounce, bounced and bouncing; to reply and replies; to stop and stopped. */
static void make_stem(char *word)
{
    size_t len;

    (void)cut_ending(word, "s");
    if ((cut_ending(word, "ing") || cut_ending(word, "ed") || cut_ending(word, "e")) &&
        is_short_syllable(word))
        (void)memcpy(word + STEM_MIN, "e", sizeof "e");
    len = strlen(word);
    if (len > STEM_MIN && word[len - 1u] == 'y')
        word[len - 1u] = 'i';
    if (len > STEM_MIN && word[len - 1u] >= 'a' && word[len - 1u] == word[len - 2u])
        word[len - 1u] = '\0';
}

/* Takes the next word that is not a filler off `rest`.  False: there is none. */
static bool next_word(struct tl_bytes *rest, struct word *word)
{
    while (rest->len > 0) {
        struct tl_buf letters = tl_buf(word->letters, sizeof word->letters - 1u);

        word->start = (const char *)rest->ptr;
        tl_letters_take(&letters, rest);
        word->end = (const char *)rest->ptr;
        word->letters[letters.len] = '\0';
        if (word->end == word->start) {
            (void)tl_word_next(rest);
        } else if (letters.len > 0 && !is_filler(word->letters)) {
            (void)memcpy(word->stem, word->letters, letters.len + 1u);
            make_stem(word->stem);
            return true;
        }
    }
    return false;
}

struct query {
    struct word word[TL_MANUAL_WORDS_MAX];
    size_t count;
};

/* False: it has too many words. */
static bool read_query(struct query *query, const char *text)
{
    struct tl_bytes rest = tl_bytes_str(text);
    struct word word;

    while (next_word(&rest, &word)) {
        if (query->count == TL_MANUAL_WORDS_MAX)
            return false;
        query->word[query->count++] = word;
    }
    return true;
}

static enum fit fit_of(const struct word *asked, const struct word *word)
{
    const size_t len = strlen(asked->letters);

    if (strcmp(asked->stem, word->stem) == 0)
        return FIT_WHOLE;
    return len >= BEGINNING_MIN && strncmp(asked->letters, word->letters, len) == 0 ? FIT_BEGINNING
                                                                                    : FIT_NONE;
}

/* One bit for each word of the query that this word fits. */
static unsigned fits_of(const struct query *query, const struct word *word)
{
    unsigned fits = 0;

    for (size_t i = 0; i < query->count; i++)
        if (fit_of(&query->word[i], word) != FIT_NONE)
            fits |= 1u << i;
    return fits;
}

/* ---- ranking ---- */

struct match {
    unsigned found; /* bits as of fits_of */
    unsigned points;
};

/* Each word of the query counts up to `repeats` times, and once more where it follows the word that
 * it follows in the query. */
static struct match match_of(const struct query *query, const char *text, unsigned repeats)
{
    struct match match = {0};
    unsigned points[TL_MANUAL_WORDS_MAX] = {0};
    unsigned previous = 0;
    unsigned in_order = 0;
    struct word word;

    for (struct tl_bytes rest = tl_bytes_str(text); next_word(&rest, &word);) {
        const unsigned fits = fits_of(query, &word);

        for (size_t i = 0; fits != 0 && i < query->count; i++)
            points[i] += fit_of(&query->word[i], &word);
        match.found |= fits;
        in_order |= fits & previous << 1u;
        previous = fits;
    }
    for (size_t i = 0; i < query->count; i++)
        match.points += (points[i] < repeats * FIT_WHOLE ? points[i] : repeats * FIT_WHOLE) +
                        (in_order >> i & 1u) * repeats * FIT_WHOLE;
    return match;
}

/* A page's file name is a second title: staff/users is about users, although it says "person". */
static struct match match_of_title(const struct query *query, const struct tl_manual_page *page)
{
    const struct match title = match_of(query, page->sections[0].heading, 1);
    const struct match name = match_of(query, strrchr(page->link, '/'), 1);

    return (struct match){title.found | name.found,
                          title.points > name.points ? title.points : name.points};
}

/* 0: a word is missing, or only the page's title has any. */
static unsigned points_of(const struct query *query, struct match title,
                          const struct tl_manual_section *section)
{
    const struct match heading = match_of(query, section->heading, 1);
    const struct match text = match_of(query, section->text, REPEATS_MAX);
    const unsigned own = heading.found | text.found;

    if (own == 0 || (own | title.found) != (1u << query->count) - 1u)
        return 0;
    return HEADING_WEIGHT * heading.points + TEXT_WEIGHT * text.points +
           (section->level > 1 ? TITLE_WEIGHT * title.points : 0);
}

struct hit {
    const struct tl_manual_page *page;
    const struct tl_manual_section *section;
    unsigned points;
};

struct search_ranker {
    struct hit best[TL_MANUAL_RESULTS_MAX + 1u]; /* the last is the one that drops out */
    size_t count;
    size_t total;
};

/* Of equal hits, the earlier stays ahead. */
static void rank(struct search_ranker *ranking, struct hit hit)
{
    size_t at = ranking->count;

    for (; at > 0 && ranking->best[at - 1u].points < hit.points; at--)
        ranking->best[at] = ranking->best[at - 1u];
    ranking->best[at] = hit;
    ranking->total++;
    if (ranking->count < TL_MANUAL_RESULTS_MAX)
        ranking->count++;
}

static void rank_page(struct search_ranker *ranking, const struct query *query,
                      const struct tl_manual_page *page)
{
    const struct match title = match_of_title(query, page);

    for (const struct tl_manual_section *section = page->sections; section->level != 0; section++) {
        const unsigned points = points_of(query, title, section);

        if (points > 0)
            rank(ranking, (struct hit){page, section, points});
    }
}

/* ---- excerpts ---- */

/* How many of the query's words an excerpt shows that has its first match at the start of `rest`.
 */
static unsigned words_shown(const struct query *query, struct tl_bytes rest)
{
    unsigned found = 0;
    unsigned count = 0;
    struct word word;

    for (size_t i = LEAD_WORDS; i < EXCERPT_WORDS && next_word(&rest, &word); i++)
        found |= fits_of(query, &word);
    for (; found != 0; found >>= 1u)
        count += found & 1u;
    return count;
}

/* A few words before the first place that shows the most words of the query. */
static const char *excerpt_start(const struct query *query, const char *text)
{
    const char *lead[LEAD_WORDS] = {0};
    const char *start = text;
    struct tl_bytes rest = tl_bytes_str(text);
    unsigned most = 0;
    struct word word;

    for (size_t i = 0; next_word(&rest, &word); i++) {
        const unsigned shown =
            fits_of(query, &word) != 0 ? words_shown(query, tl_bytes_str(word.start)) : 0;

        if (shown > most) {
            most = shown;
            start = i > LEAD_WORDS ? lead[i % LEAD_WORDS] : text;
        }
        lead[i % LEAD_WORDS] = word.start;
    }
    return start;
}

static void add_piece(struct tl_json *pieces, struct tl_bytes text, bool found)
{
    if (text.len == 0)
        return;
    tl_json_add(pieces, TL_OBJECT(TL_BYTES("text", text), TL_BOOL("found", found)));
}

static struct tl_bytes between(const char *start, const char *end)
{
    return tl_bytes(start, (size_t)(end - start));
}

static struct tl_json *excerpt_of(const struct query *query, const char *text)
{
    struct tl_json *pieces = tl_json_array();
    const char *at = excerpt_start(query, text);
    struct tl_bytes rest = tl_bytes_str(at);
    struct word word;
    const char *end;

    if (at != text)
        add_piece(pieces, tl_bytes_str("… "), false);
    for (size_t i = 0; i < EXCERPT_WORDS && next_word(&rest, &word); i++) {
        if (fits_of(query, &word) == 0)
            continue;
        add_piece(pieces, between(at, word.start), false);
        add_piece(pieces, between(word.start, word.end), true);
        at = word.end;
    }
    end = (const char *)rest.ptr + strcspn((const char *)rest.ptr, " ");
    add_piece(pieces, between(at, end), false);
    if (*end != '\0')
        add_piece(pieces, tl_bytes_str(" …"), false);
    return pieces;
}

/* ---- results ---- */

static struct tl_json *result_of(const struct query *query, const struct hit *hit)
{
    struct tl_json *result = tl_json_object();
    struct tl_draft link = {0};

    tl_draft_add(&link, hit->page->link);
    if (hit->section->level > 1) {
        tl_draft_add(&link, "#");
        tl_draft_add(&link, hit->section->anchor);
        tl_json_set_str(result, "title", hit->page->sections[0].heading);
    }
    TL_SET(result, TL_STR("link", link.text), TL_STR("heading", hit->section->heading),
           TL_TREE("excerpt", excerpt_of(query, hit->section->text)));
    tl_mem_free(link.text);
    return result;
}

struct tl_json *tl_manual_search(const struct tl_manual_page *pages, const char *query)
{
    struct tl_json *answer = tl_json_object();
    struct tl_json *results = tl_json_array();
    struct query words = {0};
    struct search_ranker ranking = {0};
    const bool too_long = !read_query(&words, query);

    for (const struct tl_manual_page *page = pages;
         page->link != NULL && words.count > 0 && !too_long; page++)
        rank_page(&ranking, &words, page);
    for (size_t i = 0; i < ranking.count; i++)
        tl_json_add(results, result_of(&words, &ranking.best[i]));
    tl_json_set(answer, "results", results);
    tl_json_set_int(answer, "total", (int64_t)ranking.total);
    tl_json_set_bool(answer, "no_words", words.count == 0);
    tl_json_set_bool(answer, "too_long", too_long);
    return answer;
}

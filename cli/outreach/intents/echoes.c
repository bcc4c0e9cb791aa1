/* Compares word by word, because mail programs and gateways change everything else. */
#include "private.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "base/words.h"
#include "letters.h"

#include "tl/intents.h"

/* So many words in a row are no coincidence: in a quote, outside one, and beyond any doubt. */
#define RUN_QUOTED 4u
#define RUN_TYPED  8u
#define RUN_SURE   20u
#define PLACES_MAX 64u /* that are tried for one word, which keeps the time linear */
#define LINKS      "http://|https://|www.|mailto:|tel:|cid:"

struct word {
    uint64_t hash;
    struct tl_bytes text;
    size_t line;
    bool opens_line;
    bool opens_sentence;
};
/* After the last stands one more, which opens a line. */
struct words {
    struct word *item;
    size_t count;
    size_t cap;
};
struct place {
    uint64_t hash;
    size_t at;
};
struct comparison {
    struct words theirs;
    struct words ours;
    struct place *places; /* of our words, by hash */
    struct tl_reply_lines *lines;
};
struct run {
    size_t from; /* in theirs */
    size_t at;   /* in ours */
    size_t len;
};

/* ---- words ---- */

static void add_word(struct words *words, const struct word *word)
{
    TL_APPEND(words->item, words->count, words->cap, *word);
}

static size_t unbroken_len(struct tl_bytes text)
{
    size_t len = 0;

    while (len < text.len && text.ptr[len] > ' ' && text.ptr[len] != '>')
        len++;
    return len;
}

static bool continues_link(struct tl_bytes line)
{
    const struct tl_bytes start = tl_text_head(line, unbroken_len(line));

    return tl_text_has(start, "%|=|&|_") || start.len >= 24 ||
           tl_text_begins(tl_text_after(line, start.len), ">") > 0;
}

/* Links are no words.  Returns whether the line ends inside one. */
static bool add_line(struct words *words, struct tl_bytes rest, size_t line, bool in_link)
{
    struct word word = {.line = line, .opens_line = true, .opens_sentence = true};

    in_link = in_link && continues_link(rest);
    rest = tl_text_after(rest, in_link ? unbroken_len(rest) : 0);
    while (rest.len > 0) {
        uint8_t room[32];
        struct tl_buf letters = tl_buf(room, sizeof room);
        const uint8_t *start = rest.ptr;

        in_link = tl_text_begins(rest, LINKS) > 0;
        if (in_link) {
            rest = tl_text_after(rest, unbroken_len(rest));
            word.opens_sentence = true;
            continue;
        }
        tl_letters_take(&letters, &rest);
        if (letters.len > 0) {
            word.hash = tl_fnv(TL_FNV_START, tl_buf_bytes(&letters));
            word.text = tl_bytes(start, (size_t)(rest.ptr - start));
            add_word(words, &word);
            word.opens_line = word.opens_sentence = false;
        }
        word.opens_sentence |= tl_text_begins(rest, ". |! |? |: ") > 0;
        if (rest.len > 0)
            (void)tl_word_next(&rest);
    }
    return in_link;
}

static struct words words_of(const struct tl_reply_lines *lines)
{
    struct words words = {NULL, 0, 0};
    bool in_link = false;

    for (size_t i = 0; i < lines->count; i++)
        in_link = add_line(&words, lines->item[i].text, i, in_link);
    add_word(&words, &(struct word){.opens_line = true, .opens_sentence = true});
    words.count--;
    return words;
}

TL_ORDER(by_hash, struct place, TL_ASC(hash), TL_ASC(at));

/* ---- runs ---- */

/* A run begins and ends with a line of theirs or a sentence of ours.  So a typed sentence that
 * borrows some of our words stays whole. */
static bool is_edge(const struct comparison *c, size_t from, size_t at)
{
    return c->theirs.item[from].opens_line || c->ours.item[at].opens_sentence;
}

static size_t run_len(const struct comparison *c, size_t from, size_t at)
{
    const struct word *theirs = c->theirs.item + from;
    const struct word *ours = c->ours.item + at;
    size_t len = 0;

    if (!is_edge(c, from, at))
        return 0;
    while (from + len < c->theirs.count && at + len < c->ours.count &&
           theirs[len].hash == ours[len].hash)
        len++;
    while (len > 0 && !is_edge(c, from + len, at + len))
        len--;
    if (len >= RUN_TYPED)
        return len;
    while (len > 0 && !theirs[len].opens_line)
        len--;
    if (len >= RUN_QUOTED && theirs->opens_line)
        return len;
    /* A few words count only as a whole line of theirs and a whole sentence of ours. */
    return theirs->opens_line && theirs[len].opens_line && ours->opens_sentence &&
                   ours[len].opens_sentence
               ? len
               : 0;
}

static struct run longest_run(const struct comparison *c, size_t from)
{
    const uint64_t hash = c->theirs.item[from].hash;
    const size_t first =
        TL_FIRST_FROM(c->places, c->ours.count, by_hash, &(struct place){.hash = hash});
    struct run best = {.from = from};

    for (size_t i = first; i < c->ours.count && i < first + PLACES_MAX && c->places[i].hash == hash;
         i++) {
        const size_t len = run_len(c, from, c->places[i].at);

        if (len > best.len)
            best = (struct run){from, c->places[i].at, len};
    }
    return best;
}

static bool is_stop(struct tl_bytes line)
{
    char *copy = tl_mem_copy((const char *)line.ptr, line.len < 100 ? line.len : 100);
    const bool stop = tl_reply_is_stop(copy);

    tl_mem_free(copy);
    return stop;
}

/* With the links and signs around it, up to the next word or the end of the line. */
static void blank(char *text, const struct comparison *c, const struct run *run)
{
    const struct word *first = c->theirs.item + run->from;
    const struct word *last = first + run->len - 1u;

    for (size_t i = first->line; i <= last->line; i++) {
        const struct tl_bytes line = c->lines->item[i].text;
        const uint8_t *from = i == first->line && !first->opens_line ? first->text.ptr : line.ptr;
        const uint8_t *to =
            i == last->line && !last[1].opens_line ? last[1].text.ptr : line.ptr + line.len;

        if (line.len > 0)
            (void)memset(text + ((const char *)from - text), ' ', (size_t)(to - from));
    }
}

/* Gives the line from which on everything is quoted, or SIZE_MAX; and sets run->len to 0 if the run
 * may be the writer's. */
static size_t judge(const struct comparison *c, struct run *run)
{
    const struct word *first = c->theirs.item + run->from;
    struct tl_reply_line *line = c->lines->item + first->line;
    const size_t count = first[run->len - 1u].line - first->line + 1u;
    size_t quoted = 0;

    for (size_t i = 0; i < count; i++)
        quoted += line[i].quoted;
    if (quoted == 0 && run->len >= RUN_SURE)
        return first->opens_line ? first->line : first->line + 1u;
    for (size_t i = 0; quoted == 0 && run->len >= RUN_TYPED && i < count; i++)
        line[i].quoted = true;
    if (quoted == 0 || (run->len < RUN_TYPED && quoted < count) ||
        (run->len < RUN_QUOTED && is_stop(line->text)))
        run->len = 0;
    return SIZE_MAX;
}

/* Without more of ours around it, a lone "Sincerely," is somebody else's. */
static bool has_echo(const struct comparison *c)
{
    for (size_t from = 0; from < c->theirs.count; from++)
        if (longest_run(c, from).len >= RUN_QUOTED - 1u)
            return true;
    return false;
}

static size_t blank_all(char *text, const struct comparison *c)
{
    bool all_quoted = false;
    size_t blanked = 0;

    for (size_t from = 0; from < c->theirs.count;) {
        struct run run = longest_run(c, from);
        const size_t step = run.len >= RUN_TYPED ? run.len : 1u;
        const size_t below = run.len > 0 ? judge(c, &run) : SIZE_MAX;

        for (size_t i = below; !all_quoted && i < c->lines->count; i++)
            c->lines->item[i].quoted = true;
        all_quoted |= below != SIZE_MAX;
        /* A heading stays whole, because it may be shown. */
        if (run.len > 0 &&
            (run.len >= RUN_SURE || !c->lines->item[c->theirs.item[from].line].heading))
            blank(text, c, &run);
        blanked += run.len;
        from += run.len > 0 ? run.len : step;
    }
    return blanked;
}

size_t tl_echoes_blank(char *text, struct tl_reply_lines *lines, struct tl_bytes ours)
{
    struct tl_reply_lines our_lines = tl_reply_lines_read(ours);
    struct comparison c = {.theirs = words_of(lines), .ours = words_of(&our_lines), .lines = lines};
    size_t blanked;

    c.places = tl_mem_new(c.ours.count + 1u, sizeof *c.places);
    for (size_t i = 0; i < c.ours.count; i++)
        c.places[i] = (struct place){c.ours.item[i].hash, i};
    TL_SORT(c.places, c.ours.count, by_hash);
    blanked = has_echo(&c) ? blank_all(text, &c) : 0;
    tl_mem_free(c.places);
    tl_mem_free(c.ours.item);
    tl_mem_free(c.theirs.item);
    tl_mem_free(our_lines.item);
    return blanked;
}

/* A hash table of terms, and the search for what a mistyped word meant. */
#include "vocabulary.h"

#include "base/ascii.h"
#include "base/fnv.h"
#include "base/mem.h"

#include "tl/check.h"

#define SLOTS 16384u

/* In shorter words, such a slip too often gives another real word. */
#define DROPPED_MIN  3u
#define SWAPPED_MIN  4u
#define REPLACED_MIN 7u

void tl_vocabulary_init(struct tl_vocabulary *vocabulary)
{
    *vocabulary = (struct tl_vocabulary){.slot = tl_mem_new(SLOTS, sizeof(struct tl_term))};
}

void tl_vocabulary_fini(struct tl_vocabulary *vocabulary)
{
    tl_mem_free(vocabulary->slot);
}

static struct tl_term *slot_of(const struct tl_vocabulary *vocabulary, struct tl_bytes text)
{
    size_t at = (size_t)(tl_fnv(TL_FNV_START, text) % SLOTS);

    while (vocabulary->slot[at].text.len > 0 && !tl_bytes_eq(vocabulary->slot[at].text, text))
        at = (at + 1u) % SLOTS;
    return &vocabulary->slot[at];
}

struct tl_term *tl_vocabulary_add(struct tl_vocabulary *vocabulary, struct tl_bytes text)
{
    struct tl_term *term = slot_of(vocabulary, text);

    if (term->text.len == 0) {
        term->text = text;
        vocabulary->count++;
        TL_CHECK(vocabulary->count < SLOTS - SLOTS / 4u);
    }
    return term;
}

const struct tl_term *tl_vocabulary_find(const struct tl_vocabulary *vocabulary,
                                         struct tl_bytes text)
{
    const struct tl_term *term = slot_of(vocabulary, text);

    return term->text.len > 0 ? term : NULL;
}

struct tl_bytes tl_term_next(struct tl_bytes *rest)
{
    const struct tl_bytes from = tl_trimmed(*rest, " ", "");
    size_t len = 0;

    while (len < from.len && from.ptr[len] != ' ')
        len++;
    *rest = len < from.len ? tl_bytes(from.ptr + len, from.len - len) : TL_BYTES_NONE;
    return tl_bytes(from.ptr, len);
}

/* ---- slips ---- */

struct search {
    const struct tl_vocabulary *vocabulary;
    struct tl_bytes typed;
    const struct tl_term **out;
    size_t count;
};

/* Tries the typed word with `put` in place of `cut` letters. */
static void try_edit(struct search *s, size_t at, size_t cut, struct tl_bytes put)
{
    uint8_t room[TL_TERM_MAX + 1u];
    const struct tl_term *term;

    (void)memcpy(room, s->typed.ptr, at);
    (void)memcpy(room + at, put.ptr, put.len);
    (void)memcpy(room + at + put.len, s->typed.ptr + at + cut, s->typed.len - at - cut);
    term = tl_vocabulary_find(s->vocabulary, tl_bytes(room, s->typed.len - cut + put.len));
    if (term != NULL && term->means.len > 0)
        term = tl_vocabulary_find(s->vocabulary, term->means);
    if (term != NULL && term->first_use != 0 && s->count < TL_NEAR_MAX &&
        (s->count == 0 || s->out[s->count - 1u] != term))
        s->out[s->count++] = term;
}

/* The first letter is taken as right: "dying" is no slip for "lying". */
size_t tl_vocabulary_near(const struct tl_vocabulary *vocabulary, struct tl_bytes typed,
                          const struct tl_term *out[TL_NEAR_MAX])
{
    struct search s = {.vocabulary = vocabulary, .typed = typed, .out = out};

    for (size_t at = 1; at <= typed.len && typed.len >= DROPPED_MIN && typed.len <= TL_TERM_MAX;
         at++) {
        const bool inside = at < typed.len;

        if (at + 1u < typed.len && typed.len >= SWAPPED_MIN)
            try_edit(&s, at, 2, tl_bytes((const uint8_t[]){typed.ptr[at + 1u], typed.ptr[at]}, 2));
        if (inside && typed.len >= REPLACED_MIN)
            try_edit(&s, at, 1, tl_bytes("", 0));
        for (uint8_t letter = 'a'; letter <= 'z'; letter++) {
            try_edit(&s, at, 0, tl_bytes(&letter, 1));
            if (inside && typed.len >= REPLACED_MIN)
                try_edit(&s, at, 1, tl_bytes(&letter, 1));
        }
    }
    return s.count;
}

/* Bit n of `doubled` says whether the n-th run of one letter stays double. */
static size_t shorten(uint8_t *out, struct tl_bytes typed, unsigned doubled)
{
    size_t len = 0;

    for (size_t i = 0; i < typed.len; i++) {
        const bool repeats = i > 0 && typed.ptr[i] == typed.ptr[i - 1u];
        const bool second = repeats && (i == 1 || typed.ptr[i] != typed.ptr[i - 2u]);

        if (!repeats || (second && (doubled & 1u) != 0))
            out[len++] = typed.ptr[i];
        doubled >>= second;
    }
    return len;
}

const struct tl_term *tl_vocabulary_unstretched(const struct tl_vocabulary *vocabulary,
                                                struct tl_bytes typed)
{
    const struct tl_term *term = NULL;
    uint8_t room[TL_TERM_MAX];

    for (unsigned doubled = 0; doubled < 8 && term == NULL && typed.len <= TL_TERM_MAX; doubled++)
        term = tl_vocabulary_find(vocabulary, tl_bytes(room, shorten(room, typed, doubled)));
    return term;
}

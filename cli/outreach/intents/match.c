/* Matches patterns against a window of words. */
#include "match.h"

#include "base/mem.h"

void tl_window_init(struct tl_window *window, const struct tl_grammar *grammar)
{
    *window = (struct tl_window){.grammar = grammar,
                                 .before = tl_mem_new(grammar->patterns, sizeof(uint64_t))};
}

void tl_window_fini(struct tl_window *window)
{
    tl_mem_free(window->before);
}

static void mark(struct tl_window *window, const struct tl_term *term, uint64_t place)
{
    const struct tl_grammar *g = window->grammar;

    for (uint32_t use = term->first_use; use != 0; use = g->use[use].next) {
        const uint32_t pattern = g->use[use].pattern;

        window->before[g->pattern[pattern].set != 0 ? g->pattern[pattern].set : pattern] |= place;
    }
}

void tl_window_load(struct tl_window *window, const struct tl_lexemes *lexemes, size_t first,
                    size_t count)
{
    if (window->lexeme != NULL)
        (void)memset(window->before, 0, window->grammar->patterns * sizeof(uint64_t));
    window->lexeme = lexemes->item + first;
    window->words = window->starts = window->ends = window->wild = window->slips = 0;
    for (size_t i = 0; i < count; i++) {
        const struct tl_lexeme *lexeme = &window->lexeme[i];
        const uint64_t place = UINT64_C(1) << i;

        if (first + i == 0 || lexemes->item[first + i - 1u].terms == 0)
            window->starts |= place;
        if (lexeme->terms == 0)
            window->ends |= place;
        else
            window->words |= place;
        if (lexeme->slip == TL_SLIP_WILD)
            window->wild |= place;
        if (lexeme->slip != TL_SLIP_NONE)
            window->slips |= place;
        for (size_t k = 0; k < lexeme->terms; k++)
            mark(window, lexeme->term[k], place);
    }
}

/* NOLINTBEGIN(misc-no-recursion): as deep as the tables nest; a text cannot deepen it */
static uint64_t match_gap(const struct tl_window *window, uint32_t words, uint64_t from)
{
    struct tl_window inside = *window;
    uint64_t reached = from;

    /* A gap within the filler is empty, so this ends. */
    inside.filler = UINT32_MAX;
    for (uint32_t i = 0; i < words && from != 0 && window->filler != UINT32_MAX; i++) {
        from = window->filler != 0 ? tl_window_match(&inside, window->filler, from)
                                   : (from & window->words) << 1;
        from &= ~reached;
        reached |= from;
    }
    return reached;
}

static uint64_t match_repeated(const struct tl_window *window, uint32_t pattern, uint64_t from)
{
    uint64_t reached = 0;

    while (from != 0) {
        from = tl_window_match(window, pattern, from) & ~reached;
        reached |= from;
    }
    return reached;
}

/* Most alternatives fail at their first word, so that is tried without a call. */
static uint64_t match_choice(const struct tl_window *window, const struct tl_pattern *choice,
                             uint64_t from)
{
    const struct tl_pattern *all = window->grammar->pattern;
    uint64_t reached = 0;

    for (uint32_t at = choice->child; at != 0; at = all[at].next)
        if (all[at].opening == 0 || (window->before[all[at].opening] & from) != 0)
            reached |= tl_window_match(window, at, from);
    return reached;
}

uint64_t tl_window_match(const struct tl_window *window, uint32_t pattern, uint64_t from)
{
    const struct tl_pattern *all = window->grammar->pattern;
    const struct tl_pattern *p = &all[pattern];

    switch (p->kind) {
    case TL_PATTERN_WORDS:
        return (from & window->before[pattern] & window->words) << 1;
    case TL_PATTERN_SEQUENCE:
        for (uint32_t at = p->child; at != 0 && from != 0; at = all[at].next)
            from = tl_window_match(window, at, from);
        return from;
    case TL_PATTERN_CHOICE:
        return match_choice(window, p, from);
    case TL_PATTERN_CLASS:
        return tl_window_match(window, p->child, from);
    case TL_PATTERN_OPTIONAL:
        return from | tl_window_match(window, p->child, from);
    case TL_PATTERN_REPEATED:
        return match_repeated(window, p->child, from);
    case TL_PATTERN_GAP:
        return match_gap(window, p->words, from);
    case TL_PATTERN_START:
        return from & (window->starts | window->joints | window->joints << 1);
    case TL_PATTERN_END:
        return from & (window->ends | window->joints);
    case TL_PATTERN_NOT_NEXT:
        return from & ~(tl_window_match(window, p->child, from) >> 1);
    case TL_PATTERN_NOT_AFTER:
        return from & ~tl_window_match(window, p->child, TL_EVERYWHERE);
    }
    return 0;
}
/* NOLINTEND(misc-no-recursion) */

uint64_t tl_window_matched(const struct tl_window *window, uint32_t pattern)
{
    const uint64_t all = tl_window_match(window, pattern, window->words);
    uint64_t matched = 0;

    for (uint64_t place = 1; place <= all >> 1; place <<= 1) {
        const uint64_t ends = tl_window_match(window, pattern, place & window->words);

        for (uint64_t word = place; word != 0 && word <= ends >> 1; word <<= 1)
            matched |= word;
    }
    return matched;
}

uint64_t tl_window_clauses(const struct tl_window *window, uint64_t places)
{
    /* A carry runs through the words of a clause, and stops at its end. */
    return ((~window->ends + (places & ~window->ends)) | places) & window->ends;
}

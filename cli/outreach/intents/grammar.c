/* Compiles the tables. */
#include "grammar.h"

#include "base/ascii.h"
#include "base/mem.h"

#define SHORT_GAP 3u
#define LONG_GAP  8u

struct reader {
    struct tl_grammar *grammar;
    unsigned language;
    struct tl_bytes rest; /* of the line */
    uint32_t section;     /* the choice that lines join; 0: they are spellings */
    uint32_t defining;    /* the class that this line extends */
    const char *error;
};

static uint32_t add(struct tl_grammar *g, struct tl_pattern pattern)
{
    g->pattern = tl_mem_grow(g->pattern, &g->pattern_cap, g->patterns + 1u, sizeof pattern);
    g->pattern[g->patterns] = pattern;
    return (uint32_t)g->patterns++;
}

static uint32_t wrap(struct reader *r, enum tl_pattern_kind kind, uint32_t child)
{
    return add(r->grammar, (struct tl_pattern){.kind = kind, .child = child});
}

static uint32_t fail(struct reader *r, const char *error)
{
    r->error = r->error != NULL ? r->error : error;
    r->rest = TL_BYTES_NONE;
    return wrap(r, TL_PATTERN_CHOICE, 0);
}

static bool accept(struct reader *r, const char *sign)
{
    const size_t len = strlen(sign);

    if (r->rest.len < len || memcmp(r->rest.ptr, sign, len) != 0)
        return false;
    r->rest = tl_bytes(r->rest.ptr + len, r->rest.len - len);
    return true;
}

static uint32_t opening_of(const struct tl_grammar *g, uint32_t at)
{
    const struct tl_pattern *p = &g->pattern[at];

    if (p->kind == TL_PATTERN_SEQUENCE)
        p = &g->pattern[at = p->child];
    if (p->kind == TL_PATTERN_CHOICE && p->child == p->set && g->pattern[p->child].next == 0)
        return p->set;
    return p->kind == TL_PATTERN_WORDS ? at : 0;
}

/* All single words of a choice become one set, which costs one step to match. */
static void choice_add(struct tl_grammar *g, uint32_t choice, uint32_t branch)
{
    struct tl_pattern *to = &g->pattern[choice];
    const bool word = g->pattern[branch].kind == TL_PATTERN_WORDS;

    if (word && to->set != 0) {
        g->pattern[branch].set = to->set;
        return;
    }
    to->set = word ? branch : to->set;
    g->pattern[branch].opening = opening_of(g, branch);
    g->pattern[branch].next = to->child;
    to->child = branch;
}

struct sequence {
    uint32_t first, last;
};

static void sequence_add(struct reader *r, struct sequence *s, uint32_t item)
{
    if (s->first == 0)
        s->first = item;
    else
        r->grammar->pattern[s->last].next = item;
    s->last = item;
}

static uint32_t sequence_end(struct reader *r, const struct sequence *s)
{
    if (s->first == 0)
        return fail(r, "an alternative is empty");
    return s->first == s->last ? s->first : wrap(r, TL_PATTERN_SEQUENCE, s->first);
}

static uint32_t plain_word(struct reader *r, struct tl_bytes text)
{
    struct tl_grammar *g = r->grammar;
    struct tl_term *term = tl_vocabulary_add(&g->vocabulary, text);
    const uint32_t pattern = wrap(r, TL_PATTERN_WORDS, 0);

    g->use = tl_mem_grow(g->use, &g->use_cap, g->uses + 1u, sizeof *g->use);
    g->use[g->uses] = (struct tl_word_use){.pattern = pattern, .next = term->first_use};
    term->first_use = (uint32_t)g->uses++;
    term->languages |= r->language;
    return pattern;
}

/* Slang in a pattern means what it means in a message. */
static uint32_t word(struct reader *r, struct tl_bytes text)
{
    struct tl_bytes means = tl_vocabulary_add(&r->grammar->vocabulary, text)->means;
    struct sequence words = {0};

    if (means.len == 0)
        return plain_word(r, text);
    while (means.len > 0)
        sequence_add(r, &words, plain_word(r, tl_term_next(&means)));
    return sequence_end(r, &words);
}

static struct tl_bytes take_name(struct reader *r)
{
    const struct tl_bytes from = r->rest;
    size_t len = 0;

    while (len < from.len && ((from.ptr[len] >= 'a' && from.ptr[len] <= 'z') ||
                              tl_is_one_of(from.ptr[len], "0123456789@_<>*")))
        len++;
    if (len > 0)
        r->rest = tl_bytes(from.ptr + len, from.len - len);
    return tl_bytes(from.ptr, len);
}

static void read_choice(struct reader *r, uint32_t choice);

/* NOLINTBEGIN(misc-no-recursion): as deep as the parentheses of our own tables */
static uint32_t read_atom(struct reader *r)
{
    const struct tl_bytes name = take_name(r);
    uint32_t pattern;

    if (name.len == 0 && accept(r, "(")) {
        pattern = wrap(r, TL_PATTERN_CHOICE, 0);
        read_choice(r, pattern);
        return accept(r, ")") ? pattern : fail(r, "a parenthesis is not closed");
    }
    if (name.len == 0 || name.len > TL_TERM_MAX)
        return fail(r, "expected a word in lowercase, without accents");
    if (name.ptr[0] != '@')
        return word(r, name);
    pattern = tl_vocabulary_add(&r->grammar->vocabulary, name)->pattern;
    /* So no class contains itself, and matching ends. */
    if (pattern == 0 || (r->defining != 0 && pattern >= r->defining))
        return fail(r, "a class can use only those that were defined before it");
    return wrap(r, TL_PATTERN_CLASS, pattern);
}

static uint32_t read_slashes(struct reader *r)
{
    const uint32_t first = read_atom(r);
    uint32_t choice;

    if (!accept(r, "/"))
        return first;
    choice = wrap(r, TL_PATTERN_CHOICE, 0);
    choice_add(r->grammar, choice, first);
    do
        choice_add(r->grammar, choice, read_atom(r));
    while (accept(r, "/"));
    return choice;
}

static uint32_t read_item(struct reader *r)
{
    uint32_t item;

    if (accept(r, ".."))
        return add(r->grammar, (struct tl_pattern){.kind = TL_PATTERN_GAP,
                                                   .words = accept(r, ".") ? LONG_GAP : SHORT_GAP});
    if (accept(r, "^"))
        return wrap(r, TL_PATTERN_START, 0);
    if (accept(r, "$"))
        return wrap(r, TL_PATTERN_END, 0);
    if (accept(r, "!"))
        return wrap(r, TL_PATTERN_NOT_NEXT, read_slashes(r));
    if (accept(r, "~"))
        return wrap(r, TL_PATTERN_NOT_AFTER, read_slashes(r));
    item = read_slashes(r);
    if (accept(r, "+"))
        item = wrap(r, TL_PATTERN_REPEATED, item);
    return accept(r, "?") ? wrap(r, TL_PATTERN_OPTIONAL, item) : item;
}

static bool item_follows(struct reader *r)
{
    r->rest = tl_trimmed(r->rest, " ", "");
    return r->rest.len > 0 && !tl_is_one_of(r->rest.ptr[0], "|)");
}

static void read_choice(struct reader *r, uint32_t choice)
{
    do {
        struct sequence items = {0};

        while (item_follows(r))
            sequence_add(r, &items, read_item(r));
        choice_add(r->grammar, choice, sequence_end(r, &items));
    } while (accept(r, "|"));
}
/* NOLINTEND(misc-no-recursion) */

/* ---- lines ---- */

static struct tl_bytes take_until(struct tl_bytes *rest, uint8_t sign)
{
    const struct tl_bytes from = *rest;
    const uint8_t *at = from.len > 0 ? memchr(from.ptr, sign, from.len) : NULL;
    const size_t len = at != NULL ? (size_t)(at - from.ptr) : from.len;

    *rest = at != NULL ? tl_bytes(at + 1, from.len - len - 1u) : TL_BYTES_NONE;
    return tl_trimmed(tl_bytes(from.ptr, len), " ", " \r");
}

/* what it means = slang, slang; what it means = slang */
static void read_spellings(struct reader *r)
{
    while (r->rest.len > 0) {
        struct tl_bytes entry = take_until(&r->rest, ';');
        const struct tl_bytes means = take_until(&entry, '=');

        if (means.len == 0 || entry.len == 0)
            (void)fail(r, "expected: meaning = spelling, spelling");
        while (entry.len > 0) {
            struct tl_term *term =
                tl_vocabulary_add(&r->grammar->vocabulary, take_until(&entry, ','));

            if (term->means.len > 0 || term->first_use != 0)
                (void)fail(r, "a spelling is in use already");
            term->means = means;
        }
    }
}

static uint32_t class_named(struct reader *r, struct tl_bytes name)
{
    struct tl_term *term = tl_vocabulary_add(&r->grammar->vocabulary, name);

    if (term->pattern == 0)
        term->pattern = wrap(r, TL_PATTERN_CHOICE, 0);
    return term->pattern;
}

static void read_heading(struct reader *r)
{
    static const char *const ends[TL_RULE_STRENGTHS] = {
        "]",         " takes]",      " weak]",   " hint]",  " plain]",
        " implied]", " collection]", " anchor]", " unless]"};
    const struct tl_bytes name = take_name(r);
    size_t strength = 0;
    size_t intent = 0;

    while (strength < TL_RULE_STRENGTHS && !accept(r, ends[strength]))
        strength++;
    while (intent < TL_INTENT_COUNT &&
           !tl_bytes_eq(name, tl_bytes_str(tl_intent_names[intent].word)))
        intent++;
    r->defining = 0;
    if (strength < TL_RULE_STRENGTHS && intent < TL_INTENT_COUNT)
        r->section = r->grammar->rule[strength][intent];
    else if (strength == TL_RULE_SURE && name.len > 0 && name.ptr[0] == '@')
        r->section = r->defining = class_named(r, name);
    else if (strength == TL_RULE_SURE && tl_bytes_eq(name, tl_bytes_str("spelling")))
        r->section = 0;
    else
        (void)fail(r, "unknown heading");
}

/* A line "@name = ..." stands apart from its section. */
static bool read_class(struct reader *r)
{
    const struct reader before = *r;
    const struct tl_bytes name = take_name(r);

    if (name.len == 0 || name.ptr[0] != '@' || !accept(r, " = ")) {
        r->rest = before.rest;
        return false;
    }
    r->defining = class_named(r, name);
    read_choice(r, r->defining);
    r->defining = before.defining;
    return true;
}

static void read_line(struct reader *r)
{
    if (r->rest.len == 0 || accept(r, "#"))
        return;
    if (accept(r, "["))
        read_heading(r);
    else if (!read_class(r) && r->section != 0)
        read_choice(r, r->section);
    else if (r->section == 0)
        read_spellings(r);
    if (r->rest.len > 0)
        (void)fail(r, "unexpected text at the end");
}

enum tl_status tl_grammar_read(struct tl_grammar *grammar, const struct tl_grammar_table *table,
                               struct tl_why *why)
{
    struct reader r = {.grammar = grammar,
                       .language = strstr(table->name, "-en-") != NULL   ? TL_IN_ENGLISH
                                   : strstr(table->name, "-es-") != NULL ? TL_IN_SPANISH
                                                                         : 0};
    struct tl_bytes text = tl_bytes_str(table->text);

    for (size_t line = 1; text.len > 0; line++) {
        r.rest = take_until(&text, '\n');
        read_line(&r);
        if (r.error != NULL)
            return tl_why_set(why, TL_ERR_ENCODING, "'%s', line %zu: %s", table->name, line,
                              r.error);
    }
    return TL_OK;
}

void tl_grammar_init(struct tl_grammar *grammar)
{
    const struct tl_pattern choice = {.kind = TL_PATTERN_CHOICE};

    *grammar = (struct tl_grammar){.uses = 1};
    tl_vocabulary_init(&grammar->vocabulary);
    (void)add(grammar, choice);
    for (size_t strength = 0; strength < TL_RULE_STRENGTHS; strength++)
        for (size_t intent = 0; intent < TL_INTENT_COUNT; intent++)
            grammar->rule[strength][intent] = add(grammar, choice);
}

uint32_t tl_grammar_class(const struct tl_grammar *grammar, const char *name)
{
    const struct tl_term *term = tl_vocabulary_find(&grammar->vocabulary, tl_bytes_str(name));

    return term != NULL ? term->pattern : 0;
}

void tl_grammar_fini(struct tl_grammar *grammar)
{
    tl_vocabulary_fini(&grammar->vocabulary);
    tl_mem_free(grammar->pattern);
    tl_mem_free(grammar->use);
}

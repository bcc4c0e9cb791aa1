/* Finds the phrases of the tables in a text. */
#include "phrases.h"

#include "base/mem.h"

#include "tl/check.h"

#define SIGNATURE_MAX 12u /* lexemes */
#define BRIEF_MAX     50u /* lexemes */
#define NOTE_MAX      90u /* lexemes of a message in which an anchor needs no word about a debt */
#define OVERLAP       24u /* lexemes that two windows of one long clause share */

/* A word belongs to the first of these classes that has it. */
static const char *const kinds[TL_PHRASE_KINDS] = {
    "@denied",    "@long_ago", "@lately",   "@often",    "@when",   "@amount",     "@first_name",
    "@last_name", "@relative", "@pariente", "@negation", "@method", "@contacting", "@papers",
    "@papeles",   "@debt",     "@deuda",    "@paying",   "@money",  "@chat"};

struct reader {
    const struct tl_phrase_tables *phrases;
    struct tl_window window;
    struct tl_clause_note *note; /* of the window's first lexeme */
    struct tl_reading *out;
    /* What is plain if the whole text turns out to be on the subject. */
    uint32_t implied, of_collection, anchored;
    uint64_t firm; /* the window's places at which a phrase without a subject may begin */
};

void tl_phrases_init(struct tl_phrase_tables *phrases)
{
    tl_grammar_init(&phrases->grammar);
    for (const struct tl_grammar_table *table = tl_grammar_tables; table->name != NULL; table++) {
        struct tl_why why = {0};

        if (tl_grammar_read(&phrases->grammar, table, &why) != TL_OK)
            tl_panic(__FILE__, __LINE__, why.text);
    }
    phrases->harmless = tl_grammar_class(&phrases->grammar, "@harmless");
    phrases->courtesy = tl_grammar_class(&phrases->grammar, "@courtesy");
    phrases->context = tl_grammar_class(&phrases->grammar, "@context");
    phrases->doubtful = tl_grammar_class(&phrases->grammar, "@doubtful");
    phrases->request = tl_grammar_class(&phrases->grammar, "@request");
    phrases->joint = tl_grammar_class(&phrases->grammar, "@joint");
    phrases->denied = tl_grammar_class(&phrases->grammar, "@denied");
    phrases->sign_off = tl_grammar_class(&phrases->grammar, "@sign_off");
    phrases->negated = tl_grammar_class(&phrases->grammar, "@negated");
    phrases->supposed = tl_grammar_class(&phrases->grammar, "@supposed");
    phrases->hedged = tl_grammar_class(&phrases->grammar, "@hedged");
    phrases->about_collection = tl_grammar_class(&phrases->grammar, "@about_collection");
    phrases->about_debt = tl_grammar_class(&phrases->grammar, "@about_debt");
    phrases->about_bill = tl_grammar_class(&phrases->grammar, "@about_bill");
    phrases->everyday = tl_grammar_class(&phrases->grammar, "@everyday");
    for (size_t i = 0; i < TL_PHRASE_KINDS; i++)
        phrases->kind[i] = tl_grammar_class(&phrases->grammar, kinds[i]);
}

void tl_phrases_fini(struct tl_phrase_tables *phrases)
{
    tl_grammar_fini(&phrases->grammar);
}

/* ---- what is covered ---- */

static uint64_t match(const struct tl_window *w, enum tl_strength strength, unsigned intent,
                      uint64_t from)
{
    return tl_window_match(w, w->grammar->rule[strength][intent], from);
}

/* Where routine phrases end.  A question for a person is none. */
static uint64_t match_routine(const struct tl_window *w, uint64_t from)
{
    uint64_t reached = 0;

    for (unsigned intent = TL_INTENT_CONSEQUENCES + 1; intent < TL_INTENT_OTHER; intent++)
        reached |= match(w, TL_RULE_SURE, intent, from) | match(w, TL_RULE_TAKES, intent, from) |
                   match(w, TL_RULE_WEAK, intent, from);
    return reached;
}

/* Where runs of small talk and of the class end that begin a clause. */
static uint64_t match_asides(const struct tl_window *w, uint32_t class)
{
    uint64_t reached = w->starts;

    for (uint64_t from = w->starts; from != 0; reached |= from)
        from = (match(w, TL_RULE_SURE, TL_INTENT_OTHER, from) | tl_window_match(w, class, from)) &
               ~reached;
    return reached;
}

/* The ends of the clauses that known phrases cover without a hole: asides alone, or at least one
 * routine phrase among asides and harmless phrases. */
static uint64_t covered_clauses(const struct reader *r)
{
    struct tl_window w = r->window;
    uint64_t covered = w.starts;

    w.filler = r->phrases->harmless;
    for (uint64_t from = w.starts; from != 0; covered |= from)
        from =
            (match(&w, TL_RULE_SURE, TL_INTENT_OTHER, from) | match_routine(&w, from) |
             tl_window_match(&w, r->phrases->context, from) | tl_window_match(&w, w.filler, from)) &
            ~covered;
    return (w.ends & match_asides(&w, r->phrases->context)) |
           (covered & tl_window_clauses(&w, match_routine(&w, covered)));
}

/* ---- intents ---- */

/* Notes an intent, or a hint of it, for the clauses in which the places lie. */
static void note(struct reader *r, uint64_t places, struct tl_clause_note what)
{
    uint64_t ends = tl_window_clauses(&r->window, places);

    r->out->found |= places != 0 ? what.found : 0;
    r->out->hinted |= places != 0 ? what.hinted : 0;
    for (struct tl_clause_note *clause = r->note; ends != 0; ends >>= 1, clause++) {
        if ((ends & 1u) != 0) {
            clause->found |= what.found;
            clause->hinted |= what.hinted;
            clause->signs_off |= what.signs_off;
            clause->asks |= what.asks;
            clause->covered |= what.covered;
        }
    }
}

/* A real word that the tables lack can look like a slip: the name Marin is no marine. */
static bool is_exact(struct tl_window w, enum tl_strength strength, unsigned intent, uint64_t from)
{
    w.words &= ~w.slips;
    return match(&w, strength, intent, from) != 0;
}

/* Applies the rules of the intents from `first` to before `end`, and hides their words from later
 * rules: "cannot pay" is no wish to pay.  Returns the places of those words. */
static uint64_t apply(struct reader *r, enum tl_strength strength, unsigned first, unsigned end)
{
    struct tl_window *w = &r->window;
    uint64_t all = 0;

    for (unsigned intent = first; intent < end; intent++) {
        const uint64_t words = tl_window_matched(w, w->grammar->rule[strength][intent]);

        note(r, words, (struct tl_clause_note){.found = TL_INTENT_BIT(intent)});
        if (words != 0 && is_exact(*w, strength, intent, TL_EVERYWHERE))
            r->out->exact |= TL_INTENT_BIT(intent);
        if (words != 0 && is_exact(*w, strength, intent, r->firm))
            r->out->firm |= TL_INTENT_BIT(intent);
        all |= words;
    }
    w->words &= ~all;
    return all;
}

/* Finds plain statements of the intents.  None begins at the places `unsaid`. */
static void apply_plain(struct reader *r, uint32_t intents, uint64_t unsaid)
{
    struct tl_window w = r->window;

    w.words &= ~w.wild;
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++) {
        if ((intents & TL_INTENT_BIT(intent)) == 0)
            continue;
        if (match(&w, TL_RULE_PLAIN, intent, ~unsaid) != 0)
            r->out->plain |= TL_INTENT_BIT(intent);
        if (match(&w, TL_RULE_IMPLIED, intent, ~unsaid) != 0)
            r->implied |= TL_INTENT_BIT(intent);
        if (match(&w, TL_RULE_COLLECTION, intent, ~unsaid) != 0)
            r->of_collection |= TL_INTENT_BIT(intent);
        if (match(&w, TL_RULE_ANCHOR, intent, r->firm) != 0)
            r->anchored |= TL_INTENT_BIT(intent);
    }
}

/* All places of the clauses that have the pattern. */
static uint64_t clauses_with(const struct tl_window *w, uint32_t pattern)
{
    uint64_t places = tl_window_clauses(w, tl_window_match(w, pattern, TL_EVERYWHERE));

    for (uint64_t from = places; from != 0; places |= from)
        from = (from >> 1) & ~w->ends;
    return places;
}

static void apply_vetoes(struct reader *r)
{
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++)
        if (match(&r->window, TL_RULE_UNLESS, intent, TL_EVERYWHERE) != 0)
            r->out->vetoed |= TL_INTENT_BIT(intent);
}

/* Hides the words that ask for nothing, and those that a rule takes: "stop calling me at work" is
 * no opt-out.  Each plain rule comes after whatever may cancel it. */
static void apply_statements(struct reader *r)
{
    const uint32_t harm = TL_INTENT_BIT(TL_INTENT_SELF_HARM);
    const uint32_t autopay = TL_INTENT_BIT(TL_INTENT_STOP_AUTOPAY);
    struct tl_window *w = &r->window;
    const uint64_t negated = tl_window_match(w, r->phrases->negated, TL_EVERYWHERE);
    const uint64_t unsaid = negated | tl_window_match(w, r->phrases->supposed, TL_EVERYWHERE);

    r->firm = ~(unsaid | clauses_with(w, r->phrases->hedged));
    apply_vetoes(r);
    note(r, match(w, TL_RULE_SURE, TL_INTENT_SELF_HARM, TL_EVERYWHERE),
         (struct tl_clause_note){.found = harm});
    apply_plain(r, harm, negated);
    w->words &= ~tl_window_matched(w, r->phrases->denied);
    apply_plain(r, autopay, unsaid);
    (void)apply(r, TL_RULE_TAKES, 0, TL_INTENT_OTHER);
    apply_plain(r, TL_INTENTS_GRAVE & ~(harm | autopay), unsaid);
}

/* A single word says too little if it is a wild guess. */
static void apply_hints(struct reader *r)
{
    struct tl_window w = r->window;

    w.words &= ~w.wild;
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++) {
        const uint64_t ends = match(&w, TL_RULE_HINT, intent, TL_EVERYWHERE);

        note(r, ends, (struct tl_clause_note){.hinted = TL_INTENT_BIT(intent)});
        if (ends != 0 && is_exact(w, TL_RULE_HINT, intent, r->firm))
            r->out->firmly_hinted |= TL_INTENT_BIT(intent);
    }
}

static void note_kinds(struct reader *r)
{
    for (size_t i = 0; i < TL_PHRASE_KINDS; i++) {
        uint64_t words = tl_window_matched(&r->window, r->phrases->kind[i]);

        for (struct tl_clause_note *word = r->note; words != 0; words >>= 1, word++) {
            word->denied |= (words & 1u) != 0 && r->phrases->kind[i] == r->phrases->denied;
            if ((words & 1u) != 0 && word->kind == NULL)
                word->kind = kinds[i];
        }
    }
}

/* A clause says one thing about paying: a plan is not also a promise and a wish to pay. */
static void apply_routine(struct reader *r)
{
    struct tl_window *w = &r->window;
    uint64_t paying =
        tl_window_clauses(w, apply(r, TL_RULE_SURE, TL_INTENT_PAYMENT_SENT, TL_INTENT_BALANCE));

    (void)apply(r, TL_RULE_SURE, TL_INTENT_BALANCE, TL_INTENT_OTHER);
    for (unsigned intent = TL_INTENT_PAYMENT_SENT; intent < TL_INTENT_OTHER; intent++) {
        const uint64_t clauses =
            tl_window_clauses(w, match(w, TL_RULE_WEAK, intent, TL_EVERYWHERE));

        note(r, clauses & ~paying, (struct tl_clause_note){.found = TL_INTENT_BIT(intent)});
        paying |= clauses;
    }
}

static void read_window(struct reader *r)
{
    struct tl_window *w = &r->window;
    struct tl_reading *out = r->out;
    const uint64_t covered = covered_clauses(r);

    note_kinds(r);
    note(r, w->ends & tl_window_match(w, r->phrases->sign_off, TL_EVERYWHERE),
         (struct tl_clause_note){.signs_off = true});
    note(r, tl_window_match(w, r->phrases->request, TL_EVERYWHERE),
         (struct tl_clause_note){.asks = true});
    note(r, covered, (struct tl_clause_note){.covered = true});
    out->uncovered |= (w->ends & ~covered) != 0;
    out->polite |= match(w, TL_RULE_SURE, TL_INTENT_OTHER, TL_EVERYWHERE) != 0;
    out->more |= (w->ends & ~match_asides(w, r->phrases->courtesy)) != 0;
    /* Only what hands a message over profits from a guessed end of a clause. */
    w->joints = tl_window_matched(w, r->phrases->joint);
    out->doubtful |= tl_window_match(w, r->phrases->doubtful, TL_EVERYWHERE) != 0;
    tl_slots_add(&out->slots, w, covered);
    out->about_collection |= tl_window_match(w, r->phrases->about_collection, TL_EVERYWHERE) != 0;
    out->about_debt |= tl_window_match(w, r->phrases->about_debt, TL_EVERYWHERE) != 0;
    out->about_bill |= tl_window_match(w, r->phrases->about_bill, TL_EVERYWHERE) != 0;
    out->everyday |= tl_window_match(w, r->phrases->everyday, TL_EVERYWHERE) != 0;
    apply_statements(r);
    apply_hints(r);
    (void)apply(r, TL_RULE_SURE, 0, TL_INTENT_CONSEQUENCES);
    (void)apply(r, TL_RULE_SURE, TL_INTENT_CONSEQUENCES, TL_INTENT_PAYMENT_SENT);
    w->joints = 0;
    apply_routine(r);
}

/* A window holds whole clauses.  A clause that fits none is searched in parts that overlap. */
static void read_lexemes(struct reader *r, const struct tl_lexemes *lexemes)
{
    for (size_t first = 0; first < lexemes->count;) {
        size_t count =
            lexemes->count - first < TL_WINDOW_LEXEMES ? lexemes->count - first : TL_WINDOW_LEXEMES;

        while (count > 0 && lexemes->item[first + count - 1u].terms > 0)
            count--;
        r->out->doubtful |= count == 0;
        r->note = r->out->note + first;
        tl_window_load(&r->window, lexemes, first, count > 0 ? count : TL_WINDOW_LEXEMES);
        read_window(r);
        first += count > 0 ? count : TL_WINDOW_LEXEMES - OVERLAP;
    }
}

static void note_signature(struct tl_reading *reading)
{
    const size_t count = reading->lexemes.count;
    bool signed_off = false;

    for (size_t i = count > SIGNATURE_MAX ? count - SIGNATURE_MAX : 0; i < count; i++) {
        reading->note[i].signature = signed_off;
        /* A first word of thanks is no sign-off. */
        signed_off |= reading->note[i].signs_off && i > 3;
    }
}

/* A ruled line, a row of emoji or damaged bytes give a message no second subject.  Some signs are
 * read as words ("#" is "number"), so a repeat does not count either. */
static size_t length_of(const struct tl_lexemes *lexemes)
{
    size_t length = 0;

    for (size_t i = 0; i < lexemes->count; i++) {
        const char *word = lexemes->item[i].word;

        length += strcmp(word, "<sign>") != 0 &&
                  (i == 0 || strcmp(word, lexemes->item[i - 1u].word) != 0);
    }
    return length;
}

/* Decides what counts, now that the length and the subject of the whole text are known. */
static void conclude(const struct reader *r)
{
    struct tl_reading *out = r->out;
    const size_t length = length_of(&out->lexemes);
    const bool near = length <= NOTE_MAX || out->about_debt;
    uint32_t stated = near ? r->anchored : 0;

    out->brief = length <= BRIEF_MAX;
    stated |= out->brief || out->about_debt ? r->implied : 0;
    stated |= out->about_collection ? r->of_collection : 0;
    out->plain |= stated & ~out->vetoed;
    out->firm &= ~out->vetoed;
    out->firmly_hinted &= ~out->vetoed;
    out->found |= out->plain;
}

void tl_reading_init(struct tl_reading *reading, const struct tl_phrase_tables *phrases,
                     struct tl_bytes text)
{
    struct reader r = {.phrases = phrases, .out = reading};

    *reading = (struct tl_reading){0};
    tl_lexemes_add(&reading->lexemes, &phrases->grammar.vocabulary, text);
    if (reading->lexemes.count == 0)
        return;
    reading->note = tl_mem_new(reading->lexemes.count, sizeof *reading->note);
    tl_window_init(&r.window, &phrases->grammar);
    read_lexemes(&r, &reading->lexemes);
    tl_window_fini(&r.window);
    note_signature(reading);
    conclude(&r);
}

void tl_reading_fini(struct tl_reading *reading)
{
    tl_mem_free(reading->lexemes.item);
    tl_mem_free(reading->note);
}

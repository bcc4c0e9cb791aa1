/* Judges a message clause by clause (docs/adr/0065). */
#include "own_text.h"
#include "slots.h"

#include "base/mem.h"

#include "tl/check.h"

#include <string.h>

#define OVERLAP   24u /* lexemes that two windows of one long clause share */
#define SLIPS_MAX 2u  /* slips in a message that is still understood */
#define BIT(name) TL_INTENT_BIT(TL_INTENT_##name)

struct tl_recognizer {
    struct tl_grammar grammar;
    uint32_t harmless; /* phrases that may stand beside a routine one */
    uint32_t courtesy; /* names, sign-offs and small words, which may stand beside small talk */
    uint32_t context;  /* phrases that may be a clause of their own beside a routine one */
    uint32_t doubtful; /* harmless words in an order that is not: "if I could" */
    uint32_t joint;    /* words at which a clause may begin without a comma */
    uint32_t denied;   /* mentions that are no request: "no need for a dispute" */
};

struct reading {
    const struct tl_recognizer *recognizer;
    struct tl_window window;
    uint32_t found;
    size_t hints[TL_INTENT_COUNT];
    bool unclear; /* a clause is not understood */
    bool polite;  /* a phrase is small talk */
    bool more;    /* a clause is more than small talk */
    struct tl_slots slots;
};

struct tl_recognizer *tl_recognizer_new(void)
{
    struct tl_recognizer *r = tl_mem_new(1, sizeof *r);

    tl_grammar_init(&r->grammar);
    for (const struct tl_grammar_table *table = tl_grammar_tables; table->name != NULL; table++) {
        struct tl_why why = {0};

        if (tl_grammar_read(&r->grammar, table, &why) != TL_OK)
            tl_panic(__FILE__, __LINE__, why.text);
    }
    r->harmless = tl_grammar_class(&r->grammar, "@harmless");
    r->courtesy = tl_grammar_class(&r->grammar, "@courtesy");
    r->context = tl_grammar_class(&r->grammar, "@context");
    r->doubtful = tl_grammar_class(&r->grammar, "@doubtful");
    r->joint = tl_grammar_class(&r->grammar, "@joint");
    r->denied = tl_grammar_class(&r->grammar, "@denied");
    return r;
}

void tl_recognizer_free(struct tl_recognizer *recognizer)
{
    if (recognizer != NULL)
        tl_grammar_fini(&recognizer->grammar);
    tl_mem_free(recognizer);
}

/* ---- what is understood ---- */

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
static uint64_t understood_clauses(const struct reading *r)
{
    struct tl_window w = r->window;
    uint64_t covered = w.starts;

    w.filler = r->recognizer->harmless;
    for (uint64_t from = w.starts; from != 0; covered |= from)
        from = (match(&w, TL_RULE_SURE, TL_INTENT_OTHER, from) | match_routine(&w, from) |
                tl_window_match(&w, r->recognizer->context, from) |
                tl_window_match(&w, w.filler, from)) &
               ~covered;
    return (w.ends & match_asides(&w, r->recognizer->context)) |
           (covered & tl_window_clauses(&w, match_routine(&w, covered)));
}

/* ---- intents ---- */

/* Applies the rules of the intents from `first` to before `end`, and hides their words from later
 * rules: "cannot pay" is no wish to pay.  Returns the places of those words. */
static uint64_t apply(struct reading *r, enum tl_strength strength, unsigned first, unsigned end)
{
    struct tl_window *w = &r->window;
    uint64_t all = 0;

    for (unsigned intent = first; intent < end; intent++) {
        const uint64_t words = tl_window_matched(w, w->grammar->rule[strength][intent]);

        r->found |= words != 0 ? TL_INTENT_BIT(intent) : 0;
        all |= words;
    }
    w->words &= ~all;
    return all;
}

/* A single word says too little if it is a wild guess. */
static void apply_hints(struct reading *r, uint64_t clauses)
{
    struct tl_window w = r->window;

    w.words &= ~w.wild;
    for (unsigned intent = 0; intent < TL_INTENT_OTHER && clauses != 0; intent++)
        for (uint64_t ends = match(&w, TL_RULE_HINT, intent, TL_EVERYWHERE); ends != 0;
             ends &= ends - 1u)
            r->hints[intent] += (tl_window_clauses(&w, ends & ~(ends - 1u)) & clauses) != 0;
}

/* A clause says one thing about paying: a plan is not also a promise and a wish to pay. */
static void apply_routine(struct reading *r)
{
    struct tl_window *w = &r->window;
    uint64_t paying =
        tl_window_clauses(w, apply(r, TL_RULE_SURE, TL_INTENT_PAYMENT_SENT, TL_INTENT_BALANCE));

    (void)apply(r, TL_RULE_SURE, TL_INTENT_BALANCE, TL_INTENT_OTHER);
    for (unsigned intent = TL_INTENT_PAYMENT_SENT; intent < TL_INTENT_OTHER; intent++) {
        const uint64_t clauses =
            tl_window_clauses(w, match(w, TL_RULE_WEAK, intent, TL_EVERYWHERE));

        r->found |= (clauses & ~paying) != 0 ? TL_INTENT_BIT(intent) : 0;
        paying |= clauses;
    }
}

static void read_window(struct reading *r)
{
    struct tl_window *w = &r->window;
    uint64_t unclear = w->ends & ~understood_clauses(r);

    r->polite |= match(w, TL_RULE_SURE, TL_INTENT_OTHER, TL_EVERYWHERE) != 0;
    r->more |= (w->ends & ~match_asides(w, r->recognizer->courtesy)) != 0;
    /* Only what hands a message over profits from a guessed end of a clause. */
    w->joints = tl_window_matched(w, r->recognizer->joint);
    unclear |= tl_window_clauses(w, tl_window_match(w, r->recognizer->doubtful, TL_EVERYWHERE));
    r->unclear |= unclear != 0;
    if (!r->unclear)
        tl_slots_add(&r->slots, w);
    /* First, so that nothing can cancel it. */
    if (match(w, TL_RULE_SURE, TL_INTENT_SELF_HARM, TL_EVERYWHERE) != 0)
        r->found |= BIT(SELF_HARM);
    w->words &= ~tl_window_matched(w, r->recognizer->denied);
    (void)apply(r, TL_RULE_TAKES, 0, TL_INTENT_OTHER);
    apply_hints(r, unclear);
    (void)apply(r, TL_RULE_SURE, 0, TL_INTENT_CONSEQUENCES);
    (void)apply(r, TL_RULE_SURE, TL_INTENT_CONSEQUENCES, TL_INTENT_PAYMENT_SENT);
    w->joints = 0;
    apply_routine(r);
}

/* A window holds whole clauses.  A clause that fits none is searched in parts that overlap. */
static void read_lexemes(struct reading *r, const struct tl_lexemes *lexemes)
{
    for (size_t first = 0; first < lexemes->count;) {
        size_t count =
            lexemes->count - first < TL_WINDOW_LEXEMES ? lexemes->count - first : TL_WINDOW_LEXEMES;

        while (count > 0 && lexemes->item[first + count - 1u].terms > 0)
            count--;
        r->unclear |= count == 0;
        tl_window_load(&r->window, lexemes, first, count > 0 ? count : TL_WINDOW_LEXEMES);
        read_window(r);
        first += count > 0 ? count : TL_WINDOW_LEXEMES - OVERLAP;
    }
}

/* Returns the intents of a text that is mostly ours, and so says nothing by being unclear. */
static uint32_t search(const struct tl_recognizer *recognizer, struct tl_bytes text)
{
    struct reading r = {.recognizer = recognizer};
    struct tl_lexemes lexemes = {0};

    if (text.len == 0)
        return 0;
    tl_lexemes_add(&lexemes, &recognizer->grammar.vocabulary, text);
    tl_window_init(&r.window, &recognizer->grammar);
    read_lexemes(&r, &lexemes);
    tl_window_fini(&r.window);
    tl_mem_free(lexemes.item);
    return r.found;
}

/* ---- the message ---- */

/* Of the intents from `first` to before `end`, the most urgent of those with the most hints. */
static uint32_t most_hinted(const struct reading *r, unsigned first, unsigned end)
{
    unsigned best = first;

    for (unsigned intent = first; intent < end; intent++)
        best = r->hints[intent] > r->hints[best] ? intent : best;
    return r->hints[best] > 0 ? TL_INTENT_BIT(best) : 0;
}

/* A hint speaks only where the rules are silent, unless it is of self-harm. */
static uint32_t with_hints(const struct reading *r)
{
    uint32_t found = r->found;

    if ((found & TL_INTENTS_PROTECTED) == 0)
        found |= most_hinted(r, 0, TL_INTENT_CONSEQUENCES);
    found |= r->hints[TL_INTENT_SELF_HARM] > 0 ? BIT(SELF_HARM) : 0;
    return found != 0 ? found : most_hinted(r, TL_INTENT_CONSEQUENCES, TL_INTENT_OTHER);
}

static uint32_t consistent(uint32_t found)
{
    if ((found & BIT(IDENTITY_THEFT)) != 0)
        found |= BIT(DISPUTE);
    if ((found & BIT(CEASE)) != 0)
        found &= ~BIT(STOP);
    if ((found & (BIT(DISPUTE) | BIT(REFUSE))) != 0)
        found &= ~BIT(PAYMENT_SENT);
    return found != 0 ? found : BIT(OTHER);
}

static enum tl_urgency urgency_of(const struct tl_intents *intents)
{
    if (intents->understood)
        return TL_URGENCY_ROUTINE;
    if (intents->first == TL_INTENT_SELF_HARM)
        return TL_URGENCY_NOW;
    return intents->first < TL_INTENT_HARDSHIP ? TL_URGENCY_TODAY : TL_URGENCY_NEXT_DAY;
}

static const char *language_of(const struct tl_lexemes *lexemes)
{
    int64_t english = 0;

    for (size_t i = 0; i < lexemes->count; i++) {
        const struct tl_lexeme *lexeme = &lexemes->item[i];

        if (lexeme->terms > 0 && lexeme->slip == TL_SLIP_NONE &&
            lexeme->term[0]->text.ptr[0] >= 'a')
            english += (lexeme->term[0]->languages == TL_IN_ENGLISH) -
                       (lexeme->term[0]->languages == TL_IN_SPANISH);
    }
    return english > 0 ? "en" : english < 0 ? "es" : "";
}

static bool is_legible(const struct tl_lexemes *lexemes)
{
    size_t slips = 0;

    for (size_t i = 0; i < lexemes->count; i++) {
        if (lexemes->item[i].slip == TL_SLIP_WILD)
            return false;
        slips += lexemes->item[i].slip == TL_SLIP_LIKELY;
    }
    return slips <= SLIPS_MAX;
}

/* One who has paid and asks what this is about doubts the debt. */
static bool is_routine(uint32_t found)
{
    const uint32_t puzzled = BIT(PAYMENT_SENT) | BIT(WHO);

    return (found & (TL_INTENTS_PROTECTED | BIT(CONSEQUENCES))) == 0 &&
           (found & puzzled) != puzzled;
}

static struct tl_intents read_own(const struct tl_recognizer *recognizer, const char *own)
{
    struct reading r = {.recognizer = recognizer};
    struct tl_lexemes lexemes = {0};
    struct tl_intents out = {0};

    tl_lexemes_add(&lexemes, &recognizer->grammar.vocabulary, tl_bytes_str(own));
    tl_window_init(&r.window, &recognizer->grammar);
    read_lexemes(&r, &lexemes);
    out.language = language_of(&lexemes);
    out.found = with_hints(&r);
    out.guessed = out.found & ~r.found;
    out.understood = !r.unclear && is_legible(&lexemes) &&
                     (r.found != 0 || (r.polite && !r.more)) && is_routine(r.found);
    out.amount_cents = r.slots.amounts == 1 ? r.slots.amount_cents : 0;
    out.day = r.slots.days == 1 ? r.slots.day : out.day;
    if (tl_reply_is_stop(own))
        out = (struct tl_intents){.found = BIT(STOP), .understood = true, .language = out.language};
    tl_window_fini(&r.window);
    tl_mem_free(lexemes.item);
    return out;
}

static struct tl_bytes within_limit(const char *text, bool *cut)
{
    const size_t len = text != NULL ? strnlen(text, TL_INTENTS_TEXT_MAX + 1u) : 0;

    *cut |= len > TL_INTENTS_TEXT_MAX;
    return tl_bytes(text, len > TL_INTENTS_TEXT_MAX ? TL_INTENTS_TEXT_MAX : len);
}

struct tl_intents tl_intents_read(const struct tl_recognizer *recognizer, const char *subject,
                                  const char *text)
{
    bool cut = false;
    const struct tl_bytes title = within_limit(subject, &cut);
    const struct tl_bytes body = within_limit(text, &cut);
    const bool echo = tl_subject_is_echo(title);
    const size_t cap = title.len + body.len + 2u;
    char *own = tl_mem_new(cap + 1u, 1);
    struct tl_buf buf = tl_buf(own, cap);
    struct tl_bytes unmarked;
    struct tl_intents out;
    uint32_t elsewhere;
    uint32_t sure;

    if (!echo && title.len > 0) {
        tl_buf_put(&buf, title.ptr, title.len);
        tl_buf_byte(&buf, '|');
    }
    unmarked = tl_own_text(&buf, body);
    out = read_own(recognizer, own);
    tl_mem_free(own);
    /* Our notices speak of disputes and lawyers, but never of self-harm. */
    elsewhere = (search(recognizer, unmarked) & BIT(SELF_HARM)) |
                (echo ? search(recognizer, title) & TL_INTENTS_PROTECTED : 0);
    if (cut || buf.full || unmarked.len > 0 || elsewhere != 0 || !out.understood)
        out = (struct tl_intents){.found = out.found | elsewhere,
                                  .guessed = out.guessed & ~elsewhere,
                                  .language = out.language};
    sure = consistent(out.found & ~out.guessed);
    out.found = consistent(out.found) | (sure & BIT(STOP));
    out.guessed = out.found & ~sure & ~BIT(OTHER);
    while ((out.found & TL_INTENT_BIT(out.first)) == 0)
        out.first++;
    out.is_protected = (out.found & TL_INTENTS_PROTECTED) != 0;
    out.urgency = urgency_of(&out);
    return out;
}

/* Divides a message into clauses, and gives each named debt what its clause says. */

#include "private.h"

#include "base/mem.h"

#include "tl/check.h"

#define NEGATION_REACH 4u /* words */
#define GLUE_MAX       3u /* words between two debts of one list */

static const char objections[] =
    "disput*|contest*|disagree*|wrong|incorrect*|error*|mistake*|overcharg*|overbill*|duplicate*|"
    "twice|damaged|defective|fraud*|equivocad*|duplicad*";
/* Negated, these object. */
static const char approvals[] = "fine|ok|okay|correct|right|good|valid|accept*|agree*|owe|ours|"
                                "mine|undisputed|bien|correcta*|debo|debemos";
static const char other_business[] = "pay|paying|payment|approved|scheduled|copy|copies|resend|"
                                     "pagar*|copia*";
static const char payments[] = "paid|cleared|wired|pagad*|pagamos|pagu*";
static const char negations[] =
    "not|no|never|nothing|none|dont|don't|don\u2019t|doesn*|didn*|isn*|aren*|wasn*|"
    "weren*|wont|won't|won\u2019t|cannot|cant|can't|haven*|hasn*|nunca";
static const char glue[] = TL_NUMBER_WORDS "|and|y|the|la|for|of";

enum kind { NEUTRAL, OBJECTS, CLEARS, SAYS_PAID };

/* Marks beyond enum tl_mention. */
enum {
    BY_AMOUNT = 16, /* only its amount stands in a clause that objects */
    TOPIC = 32      /* "it" would mean this debt */
};

struct clause {
    size_t from;
    size_t to;
    size_t except_at; /* the debts from here on are exceptions; `to` if there are none */
    size_t named;     /* debts before that */
    enum kind kind;
    bool mixed; /* it both objects and approves */
};

struct mention_reader {
    const struct tl_recognizer *recognizer;
    struct tl_open_debts debts;
    struct tl_text_words words;
    struct tl_mentions out;
    bool any_named;
    bool all;         /* a clause objects to all of them */
    bool others;      /* or to those that no other clause names */
    size_t topic_age; /* in sentences */
};

static bool is(const struct mention_reader *r, size_t at, const char *choices)
{
    return tl_text_word_is(&r->words, at, choices);
}

static bool is_debt(const struct mention_reader *r, size_t at)
{
    return at < r->words.count && r->words.item[at].debt >= 0;
}

/* The place of the debt that begins there, perhaps after "and invoice"; or SIZE_MAX. */
static size_t debt_from(const struct mention_reader *r, size_t at)
{
    for (size_t end = at + GLUE_MAX; at < end && !is_debt(r, at) && is(r, at, glue);)
        at++;
    return is_debt(r, at) ? at : SIZE_MAX;
}

static bool has(const struct mention_reader *r, const struct clause *c, const char *choices)
{
    for (size_t at = c->from; at < c->to; at++)
        if (is(r, at, choices))
            return true;
    return false;
}

/* ---- clauses ---- */

static bool opens_exception(const struct mention_reader *r, size_t at)
{
    static const char every[] = "all|everything|invoices|them|these";

    return is(r, at, "except*|excluding|besides|salvo|menos") ||
           (is(r, at, "other|apart|aside") && is(r, at + 1u, "than|from")) ||
           (is(r, at, "not") && debt_from(r, at + 1u) != SIZE_MAX) ||
           (is(r, at, "but") && is(r, at - 1u, every) && debt_from(r, at + 1u) != SIZE_MAX);
}

/* `judged`: the clause so far says something of its debts. */
static bool opens_clause(const struct mention_reader *r, size_t at, bool judged)
{
    const enum tl_gap gap = r->words.item[at].gap;
    const size_t next = debt_from(r, at);

    if (gap == TL_GAP_SENTENCE)
        return true;
    if (opens_exception(r, at))
        return false;
    if (is_debt(r, at - 1u) && next != SIZE_MAX)
        return judged && is(r, next + 1u, "is|was|has|looks|est*");
    return gap == TL_GAP_COMMA || is(r, at, "and|but|however|while|though|although|y|pero") ||
           (judged && is_debt(r, at - 1u) && is(r, at, "we|i|the")) ||
           (is(r, at, "we|i") && is(r, at - 1u, "fine|ok|okay|paid"));
}

static struct clause clause_at(const struct mention_reader *r, size_t from)
{
    struct clause c = {.from = from, .to = from, .except_at = SIZE_MAX};
    bool judged = false;

    do {
        if (c.except_at == SIZE_MAX && opens_exception(r, c.to))
            c.except_at = c.to;
        c.named += c.except_at == SIZE_MAX && is_debt(r, c.to);
        judged |= is(r, c.to, objections) || is(r, c.to, approvals) || is(r, c.to, payments) ||
                  is(r, c.to, other_business);
    } while (++c.to < r->words.count && !opens_clause(r, c.to, judged));
    c.except_at = c.except_at < c.to ? c.except_at : c.to;
    return c;
}

static bool is_negated(const struct mention_reader *r, const struct clause *c, size_t at)
{
    for (size_t back = 1; back <= NEGATION_REACH && back <= at - c->from; back++)
        if (is(r, at - back, negations) && !is_debt(r, at - back + 1u))
            return true;
    return false;
}

static bool has_dispute_phrase(const struct mention_reader *r, const struct clause *c)
{
    const struct tl_bytes first = r->words.item[c->from].text;
    const struct tl_bytes last = r->words.item[c->to - 1u].text;
    char *text = tl_mem_copy((const char *)first.ptr, (size_t)(last.ptr - first.ptr) + last.len);
    const struct tl_intents intents = tl_intents_read(r->recognizer, NULL, text);

    tl_mem_free(text);
    return (intents.found & ~intents.guessed & TL_INTENT_BIT(TL_INTENT_DISPUTE)) != 0;
}

static void judge(const struct mention_reader *r, struct clause *c, bool ask_recognizer)
{
    bool objects = false;
    bool clears = false;
    bool paid = false;

    for (size_t at = c->from; at < c->to; at++) {
        const bool negated = is_negated(r, c, at);

        objects |= is(r, at, negated ? approvals : objections);
        clears |=
            is(r, at, negated ? objections : approvals) || (!negated && is(r, at, other_business));
        paid |= !negated && is(r, at, payments);
    }
    c->mixed = objects && (clears || paid);
    c->kind = objects ? OBJECTS : paid ? SAYS_PAID : clears ? CLEARS : NEUTRAL;
    if (c->kind == NEUTRAL && ask_recognizer && has_dispute_phrase(r, c))
        c->kind = OBJECTS;
}

/* "5003 is a duplicate of 5001" and "5001 through 5003" are no lists. */
static bool is_one_list(const struct mention_reader *r, const struct clause *c)
{
    size_t last = SIZE_MAX;

    for (size_t at = c->from; at < c->except_at; at++) {
        if (!is_debt(r, at))
            continue;
        if (last != SIZE_MAX && r->words.item[last].debt != r->words.item[at].debt &&
            (c->mixed || debt_from(r, last + 1u) != at))
            return false;
        last = at;
    }
    return true;
}

static bool speaks_of_others(const struct mention_reader *r, const struct clause *c)
{
    for (size_t at = c->from; at < c->except_at; at++)
        if (is(r, at, "others|rest|otras|dem\u00e1s") ||
            (is(r, at, "other|remaining") && is(r, at + 1u, "one*|two|three|invoice*")))
            return true;
    return false;
}

static bool speaks_of_all(const struct mention_reader *r, const struct clause *c)
{
    if (has(r, c, "some|several|one|part|most|few|alguna*|una") ||
        (has(r, c, "two|three") && !has(r, c, "all")))
        return false;
    for (size_t at = c->from; at < c->except_at; at++) {
        const bool last = at + 1u == c->except_at;

        if (is(r, at, "everything|both|invoices|facturas|todas|todo|ambas") ||
            (last && is(r, at, "all|these|them") && !is(r, at - 1u, "at")) ||
            (is(r, at, "all|any") && is(r, at + 1u, "of|two|three|four|these|charges|debts")))
            return true;
    }
    return false;
}

/* ---- marks ---- */

/* Gives the debts that have a mark of `from` the marks `add`, and says whether there were any. */
static bool mark_each(struct mention_reader *r, unsigned from, unsigned add, unsigned remove)
{
    bool any = false;

    for (size_t i = 0; i < r->debts.count; i++) {
        if ((r->out.of[i] & from) != 0) {
            r->out.of[i] = (uint8_t)((r->out.of[i] | add) & ~remove);
            any = true;
        }
    }
    return any;
}

static unsigned marks_of(const struct clause *c, const struct tl_text_word *word, bool excepted)
{
    if (excepted)
        return c->kind == CLEARS || c->kind == SAYS_PAID ? TOPIC : TL_MENTION_CLEARED;
    if (c->kind == OBJECTS)
        return TL_MENTION_NAMED | TOPIC | (word->by_amount ? BY_AMOUNT : TL_MENTION_DISPUTED);
    return TL_MENTION_NAMED | (c->kind == CLEARS      ? TL_MENTION_CLEARED
                               : c->kind == SAYS_PAID ? TL_MENTION_PAID
                                                      : TOPIC);
}

static void mark_named(struct mention_reader *r, const struct clause *c)
{
    bool first = true;

    for (size_t at = c->from; at < c->to; at++) {
        if (!is_debt(r, at))
            continue;
        if (first)
            (void)mark_each(r, TOPIC, 0, TOPIC);
        first = false;
        r->any_named = true;
        r->topic_age = 0;
        r->out.of[r->words.item[at].debt] |=
            (uint8_t)marks_of(c, &r->words.item[at], at >= c->except_at);
    }
}

/* A clause that objects, and has no debt's number or amount. */
static void object_unnamed(struct mention_reader *r, const struct clause *c)
{
    const bool refers =
        r->topic_age == 0 || (r->topic_age == 1 && has(r, c, "it|this|that|them|these|both|la|lo"));
    bool foreign = false;

    for (size_t at = c->from; at < c->to; at++)
        foreign |= r->words.item[at].foreign;
    if (speaks_of_others(r, c))
        r->others = true;
    else if (foreign)
        r->out.foreign = true;
    else if (refers && c->except_at == c->to && mark_each(r, TOPIC, TL_MENTION_DISPUTED, 0))
        return;
    else if (speaks_of_all(r, c))
        r->all = true;
    else
        r->out.vague |= !r->any_named;
}

static void read_clause(struct mention_reader *r, struct clause *c)
{
    r->topic_age += r->words.item[c->from].gap == TL_GAP_SENTENCE;
    judge(r, c, c->named > 0 || !r->out.objects);
    r->out.objects |= c->kind == OBJECTS;
    for (size_t at = c->from; at < c->to; at++)
        r->out.qualified |=
            at >= c->except_at || (r->words.item[at].foreign && is(r, at - 1u, TL_NUMBER_WORDS));
    if (c->kind == OBJECTS && c->named == 0)
        object_unnamed(r, c);
    else if (c->kind == OBJECTS)
        r->out.tangled |= !is_one_list(r, c) || speaks_of_others(r, c);
    mark_named(r, c);
}

static void conclude(struct mention_reader *r)
{
    const unsigned settled = TL_MENTION_CLEARED | TL_MENTION_PAID;
    const bool numbered = mark_each(r, TL_MENTION_DISPUTED, 0, 0);

    /* Beside a number, an amount may be the part that is wrong. */
    if (!numbered)
        (void)mark_each(r, BY_AMOUNT, TL_MENTION_DISPUTED, 0);
    r->out.tangled |= numbered && r->all;
    for (size_t i = 0; i < r->debts.count; i++) {
        uint8_t *marks = &r->out.of[i];

        if ((r->all || r->others) && r->debts.item[i].asked && (*marks & settled) == 0)
            *marks |= TL_MENTION_DISPUTED;
        *marks &= (uint8_t) ~(BY_AMOUNT | TOPIC);
        r->out.tangled |= *marks == TL_MENTION_NAMED || ((*marks & TL_MENTION_DISPUTED) != 0 &&
                                                         (*marks & TL_MENTION_CLEARED) != 0);
    }
}

struct tl_mentions tl_mentions_read(const struct tl_recognizer *recognizer, const char *own,
                                    struct tl_open_debts debts)
{
    struct mention_reader r = {.recognizer = recognizer, .debts = debts};

    TL_CHECK(debts.count <= TL_MENTIONS_DEBTS_MAX);
    r.words = tl_references_find(own, debts);
    for (size_t at = 0; at < r.words.count;) {
        struct clause c = clause_at(&r, at);

        read_clause(&r, &c);
        at = c.to;
    }
    conclude(&r);
    tl_mem_free(r.words.item);
    return r.out;
}

/* Reads a message of a conversation: its phrases, what each value is for, and whether it is a yes.
 */
#include "private.h"

#include "base/mem.h"
#include "base/words.h"

#define TEXT_MAX      2000u
#define IF_REACH      7u /* atoms from "if" to the terms that it gives */
#define NUMBER_END    4u /* of an account number, as our messages show it */
#define BIT(cue)      (UINT64_C(1) << (cue))
#define NEW_CLAUSE    (TL_CUE(AND) | TL_CUE(THEN) | TL_CUE(BUT))
#define NEW_STATEMENT (TL_CUE(WILL) | TL_CUE(OFFER) | TL_CUE(TAKE) | TL_CUE(FIX))
#define QUESTIONS     (TL_CUE(Q_HOW) | TL_CUE(Q_WRITING))

static bool is_value(const struct tl_utterance *u, size_t at)
{
    return at < u->atoms.count && u->atoms.item[at].kind >= TL_ATOM_AMOUNT;
}

static bool is_break(const struct tl_utterance *u, size_t at)
{
    return at >= u->atoms.count || u->atoms.item[at].kind == TL_ATOM_BREAK;
}

/* ---- phrases ---- */

static bool is_account(const struct tl_utterance *u, size_t at, const char *number)
{
    const struct tl_atom *atom = &u->atoms.item[at];
    const size_t len = number != NULL ? strlen(number) : 0;

    if (atom->kind == TL_ATOM_AMOUNT && !atom->is_money &&
        tl_atom_is(&u->atoms, at - 1u, "account|acct|invoice|number|cuenta|factura"))
        return true;
    return (atom->kind == TL_ATOM_CODE ||
            (atom->kind == TL_ATOM_AMOUNT && atom->text.len >= NUMBER_END)) &&
           atom->text.len <= len &&
           tl_word_same(atom->text, tl_bytes(number + len - atom->text.len, atom->text.len));
}

/* "Thanks, Maya Able" */
static void pass_name(struct tl_utterance *u)
{
    size_t end = u->atoms.count;
    size_t at;

    while (end > 0 && is_break(u, end - 1u))
        end--;
    for (at = end; at > 0 && end - at < 2 && u->cue[at - 1u] == TL_CUE_UNKNOWN; at--) {
        const struct tl_atom *word = &u->atoms.item[at - 1u];

        if (word->kind != TL_ATOM_WORD || word->text.ptr[0] < 'A' || word->text.ptr[0] > 'Z' ||
            (word->text.len > 1 && word->text.ptr[1] < 'a'))
            return;
    }
    for (size_t before = at; before-- > 0 && at - before <= 3;)
        if (u->cue[before] == TL_CUE_THANKS)
            while (at < end)
                u->cue[at++] = TL_CUE_FILLER;
}

static void find_phrases(struct tl_utterance *u, const char *number)
{
    for (size_t at = 0; at < u->atoms.count; at++)
        if (is_account(u, at, number))
            u->atoms.item[at] = (struct tl_atom){.text = u->atoms.item[at].text, .word = "it"};
    for (size_t at = 0; at < u->atoms.count;) {
        const bool word = !is_value(u, at) && !is_break(u, at);
        size_t end = at + !word;
        const enum tl_cue cue = word ? tl_cue_take(&u->atoms, &end) : TL_CUE_FILLER;

        u->asks |= tl_atom_is(&u->atoms, at, "?");
        while (at < end)
            u->cue[at++] = cue;
    }
    if (tl_atom_is(&u->atoms, 0, "y") && is_break(u, 1))
        u->cue[0] = TL_CUE_YES;
    pass_name(u);
}

/* "If that settles it" and "if it starts on the 15th" only give terms. */
static bool gives_terms(const struct tl_utterance *u, size_t at)
{
    for (size_t next = at + 1u; next <= at + IF_REACH && !is_break(u, next); next++) {
        if (u->cue[next] == TL_CUE_SETTLE || u->cue[next] == TL_CUE_LESS || is_value(u, next))
            return true;
        if (u->cue[next] == TL_CUE_UNKNOWN)
            return false;
    }
    return false;
}

static void excuse_conditions(struct tl_utterance *u)
{
    for (size_t at = 0; at < u->atoms.count; at++)
        if (u->cue[at] == TL_CUE_IF && gives_terms(u, at))
            u->cue[at] = TL_CUE_WORD;
}

/* "Would you take 700, paid on the 9th?" tells of no payment. */
static void excuse_participles(struct tl_utterance *u, int32_t today)
{
    bool offered = false;

    for (size_t at = 0; at < u->atoms.count; at++) {
        size_t next = at - 1u;

        offered = u->cue[at] == TL_CUE_TAKE || u->cue[at] == TL_CUE_OFFER ||
                  (offered && !tl_atom_is(&u->atoms, at, ".|?"));
        if (offered && u->cue[at] == TL_CUE_PAST &&
            tl_atoms_take(&u->atoms, &next, ",|<amount>|be|if paid|sent|mailed on|by? <day>") &&
            u->atoms.item[next - 1u].on >= today)
            u->cue[at] = TL_CUE_PAY;
    }
}

/* ---- what each value is for ---- */

struct clause {
    size_t first;
    bool negated;
    unsigned rejected; /* the kinds of values that the negation has had, as bits */
    bool bare;         /* it has a negation of nothing that we know */
    enum tl_value_use role;
};

static void end_clause(struct tl_utterance *u, struct clause *c, size_t next)
{
    u->covered &= !c->bare;
    u->doubts += c->bare ? TL_DOUBT_MAX + 1u : 0;
    *c = (struct clause){.first = next};
}

static void take_value(struct tl_utterance *u, struct clause *c, size_t at)
{
    const unsigned kind = 1u << u->atoms.item[at].kind;
    size_t after = at + 1u;

    /* "Not the 15th the 20th" */
    if ((c->rejected & kind) != 0 && !tl_atom_is(&u->atoms, at - 1u, "or|nor|ni|o"))
        c->negated = false;
    c->rejected |= c->negated ? kind : 0;
    c->bare = false;
    u->role[at] = c->negated && c->role == TL_USE_OFFERED ? TL_USE_REJECTED
                  : c->negated                            ? TL_USE_ASIDE
                                                          : c->role;
    /* "From 100 to 80" */
    if (tl_atom_is(&u->atoms, at - 1u, "from|de") && tl_atoms_take(&u->atoms, &after, "to|a|al") &&
        tl_atom_is(&u->atoms, after, u->atoms.item[at].word))
        u->role[at] = TL_USE_REJECTED;
}

static void take_cue(struct tl_utterance *u, struct clause *c, size_t at)
{
    const enum tl_cue cue = u->cue[at];

    if (cue == TL_CUE_UNTIL && !c->negated && tl_atom_is(&u->atoms, at, "unt*|til*|hasta"))
        c->role = TL_USE_FALLBACK;
    if (cue == TL_CUE_UNTIL ||
        (cue == TL_CUE_EARLIER && tl_atom_is(&u->atoms, at, "before|antes"))) {
        u->cue[at] = c->negated ? TL_CUE_UNTIL : cue;
        c->negated = false;
    }
    *(c->negated ? &u->negated : &u->cues) |= BIT(u->cue[at]);
    if (cue == TL_CUE_NOT || cue == TL_CUE_INSTEAD) {
        c->negated = true;
        c->bare = cue == TL_CUE_NOT;
    } else if (cue == TL_CUE_PAYDAY) {
        c->role = TL_USE_FALLBACK;
    } else if (cue == TL_CUE_ASIDE || cue == TL_CUE_PAST) {
        c->role = TL_USE_ASIDE;
    } else if (cue == TL_CUE_START || cue == TL_CUE_PAY || cue == TL_CUE_ALL) {
        c->role = TL_USE_OFFERED;
    }
    if ((BIT(cue) & (TL_CUE(ALL) | TL_CUE(ONCE) | TL_CUE(ACCEPT) | TL_CUE(PLAN))) != 0)
        c->bare = false;
    for (size_t before = c->first; cue == TL_CUE_TOO && before < at; before++)
        u->role[before] = TL_USE_REJECTED;
}

static void find_roles(struct tl_utterance *u)
{
    struct clause c = {.first = 0};

    for (size_t at = 0; at < u->atoms.count; at++) {
        const uint64_t cue = BIT(u->cue[at]);
        /* "I am paid on the 1st and the 15th" goes on. */
        const bool lists = cue == TL_CUE(AND) && is_value(u, at - 1u) && c.role != TL_USE_OFFERED &&
                           tl_atom_is(&u->atoms, at + 1u, u->atoms.item[at - 1u].word);

        if (is_break(u, at) || (cue & NEW_STATEMENT) != 0 || ((cue & NEW_CLAUSE) != 0 && !lists))
            end_clause(u, &c, at);
        u->covered &= u->cue[at] != TL_CUE_UNKNOWN && u->cue[at] <= TL_CUE_NOT;
        u->doubts += u->cue[at] > TL_CUE_NOT ? TL_DOUBT_MAX + 1u : u->cue[at] == TL_CUE_UNKNOWN;
        u->has_values |= is_value(u, at);
        u->role[at] = c.negated ? TL_USE_REJECTED : c.role;
        if (is_value(u, at))
            take_value(u, &c, at);
        else if (at == 0 || u->cue[at] != u->cue[at - 1u] || u->cue[at] < TL_CUE_WORD)
            take_cue(u, &c, at);
    }
    end_clause(u, &c, 0);
}

/* ---- a clear yes ---- */

/* Without its accent, and inside a sentence, "si" means "if". */
static bool means_if(const struct tl_utterance *u, size_t at)
{
    return tl_atom_is(&u->atoms, at, "si") && u->atoms.item[at].text.len == 2 && at > 0 &&
           !is_break(u, at - 1u) && !is_break(u, at + 1u) && u->cue[at - 1u] > TL_CUE_OK &&
           !tl_atom_is(&u->atoms, at - 1u, "que|si|pues");
}

static enum tl_assent assent_of(const struct tl_utterance *u)
{
    enum tl_cue strongest = TL_CUE_UNKNOWN;
    bool question = false;

    for (size_t at = 0; at < u->atoms.count; at++) {
        const enum tl_cue cue = u->cue[at];

        if (cue == TL_CUE_UNKNOWN || cue >= TL_CUE_WORD || means_if(u, at) ||
            (tl_atom_is(&u->atoms, at, "?") && !question))
            return TL_ASSENT_NONE;
        question |= (BIT(cue) & QUESTIONS) != 0;
        if (cue <= TL_CUE_ACCEPT && cue > strongest)
            strongest = cue;
    }
    /* "Ok, thanks" also ends a conversation, and "is that ok" lacks only its question mark. */
    if ((strongest == TL_CUE_OK && (u->cues & (TL_CUE(THANKS) | QUESTIONS)) != 0) ||
        tl_atom_is(&u->atoms, 0, "is|are|am") ||
        (tl_atom_is(&u->atoms, 0, "will|do") && tl_atom_is(&u->atoms, 1, "i|you|that|this")))
        return TL_ASSENT_NONE;
    return (enum tl_assent)strongest;
}

void tl_utterance_read(struct tl_utterance *out, const char *text, int32_t today,
                       const char *number)
{
    const size_t len = strnlen(text, TEXT_MAX + 1u);

    *out = (struct tl_utterance){.covered = false};
    if (len <= TEXT_MAX)
        out->atoms = tl_atoms_read(tl_bytes(text, len), today);
    if (out->atoms.count > TL_UTTERANCE_MAX)
        out->atoms.count = 0;
    out->covered = out->atoms.count > 0;
    find_phrases(out, number);
    excuse_conditions(out);
    excuse_participles(out, today);
    find_roles(out);
    out->assent = assent_of(out);
}

void tl_utterance_fini(struct tl_utterance *u)
{
    tl_mem_free(u->atoms.item);
}

/* Grades two records as the same person's, perhaps so, or not; and groups many by that. */
#include "same_person.h"

#include "base/mem.h"

#include "tl/file.h"

/* ---- two records ---- */

bool tl_trait_agrees(const struct tl_identity_evidence *a, const struct tl_identity_evidence *b,
                     enum tl_trait trait)
{
    return a->of[trait] != 0 && a->of[trait] == b->of[trait];
}

bool tl_trait_differs(const struct tl_identity_evidence *a, const struct tl_identity_evidence *b,
                      enum tl_trait trait)
{
    return a->of[trait] != 0 && b->of[trait] != 0 && a->of[trait] != b->of[trait];
}

unsigned tl_evidence_conflicts(const struct tl_identity_evidence *a,
                               const struct tl_identity_evidence *b)
{
    unsigned count = 0;

    for (enum tl_trait trait = 0; trait < TL_TRAITS_THAT_CONFLICT; trait++)
        count += tl_trait_differs(a, b, trait);
    return count;
}

void tl_evidence_learn(struct tl_identity_evidence *known, const struct tl_identity_evidence *more)
{
    for (enum tl_trait trait = 0; trait < TL_TRAITS_THAT_CONFLICT; trait++)
        if (known->of[trait] == 0)
            known->of[trait] = more->of[trait];
}

/* A middle name may be left out, but twins can differ in nothing else. */
static bool names_agree(const struct tl_identity_evidence *a, const struct tl_identity_evidence *b)
{
    return tl_trait_agrees(a, b, TL_TRAIT_WORDS) ||
           (tl_trait_agrees(a, b, TL_TRAIT_NAME) && !tl_trait_differs(a, b, TL_TRAIT_INITIAL) &&
            !tl_trait_differs(a, b, TL_TRAIT_MIDDLE));
}

/* One number may stand for whoever buys once, so the names must not contradict it. */
static bool is_one_customer(const struct tl_identity_evidence *a,
                            const struct tl_identity_evidence *b)
{
    return tl_trait_agrees(a, b, TL_TRAIT_CUSTOMER) &&
           (names_agree(a, b) || (a->of[TL_TRAIT_NAME] == 0 && b->of[TL_TRAIT_NAME] == 0));
}

static bool share_an_address(const struct tl_identity_evidence *a,
                             const struct tl_identity_evidence *b)
{
    return tl_trait_agrees(a, b, TL_TRAIT_PLACE) || tl_trait_agrees(a, b, TL_TRAIT_EMAIL) ||
           tl_trait_agrees(a, b, TL_TRAIT_PHONE);
}

/* Books can have one business under two numbers, but then its name is not enough. */
static bool is_one_business(const struct tl_identity_evidence *a,
                            const struct tl_identity_evidence *b)
{
    return is_one_customer(a, b) ||
           (tl_trait_agrees(a, b, TL_TRAIT_BUSINESS) && tl_trait_agrees(a, b, TL_TRAIT_NAME) &&
            (!tl_trait_differs(a, b, TL_TRAIT_CUSTOMER) || share_an_address(a, b) ||
             tl_trait_agrees(a, b, TL_TRAIT_NUMBER)));
}

/* The grade if nothing conflicts.  A spouse's account can carry the other's number, so that needs a
 * birth date or a name; the given name will do, as surnames change. */
static enum tl_likeness grade_consumers(const struct tl_identity_evidence *a,
                                        const struct tl_identity_evidence *b)
{
    const bool named = names_agree(a, b);
    const bool born = tl_trait_agrees(a, b, TL_TRAIT_BORN);
    const bool reached = share_an_address(a, b);
    /* A father often goes without "Sr.", and may share an account with his son. */
    const bool junior = a->of[TL_TRAIT_GENERATION] != b->of[TL_TRAIT_GENERATION] && !born;

    if (tl_trait_agrees(a, b, TL_TRAIT_NUMBER))
        return born || named || tl_trait_agrees(a, b, TL_TRAIT_GIVEN) ? TL_PERSON_SAME
                                                                      : TL_PERSON_MAYBE;
    if (is_one_customer(a, b))
        return junior ? TL_PERSON_MAYBE : TL_PERSON_SAME;
    if (named && born && reached)
        return TL_PERSON_SAME;
    return named && (born || reached) ? TL_PERSON_MAYBE : TL_PERSON_DIFFERENT;
}

enum tl_likeness tl_person_grade(const struct tl_identity_evidence *a,
                                 const struct tl_identity_evidence *b)
{
    const unsigned conflicts = tl_evidence_conflicts(a, b);
    enum tl_likeness grade;

    if (a->of[TL_TRAIT_BUSINESS] != 0 || b->of[TL_TRAIT_BUSINESS] != 0)
        return conflicts == 0 && is_one_business(a, b) ? TL_PERSON_SAME : TL_PERSON_DIFFERENT;
    grade = conflicts < 2 ? grade_consumers(a, b) : TL_PERSON_DIFFERENT;
    return conflicts == 1 && grade == TL_PERSON_SAME ? TL_PERSON_MAYBE : grade;
}

bool tl_evidence_suffices(const struct tl_identity_evidence *evidence)
{
    return tl_person_grade(evidence, evidence) == TL_PERSON_SAME;
}

/* ---- marks ---- */

size_t tl_evidence_marks(uint64_t out[TL_EVIDENCE_MARKS],
                         const struct tl_identity_evidence *evidence)
{
    static const enum tl_trait with_name[] = {TL_TRAIT_BORN, TL_TRAIT_PLACE, TL_TRAIT_EMAIL,
                                              TL_TRAIT_PHONE};
    const uint64_t *of = evidence->of;
    const uint64_t name = of[TL_TRAIT_NAME];
    size_t count = 0;

    if (of[TL_TRAIT_CUSTOMER] != 0)
        out[count++] = of[TL_TRAIT_CUSTOMER] + name;
    if (of[TL_TRAIT_BUSINESS] != 0) {
        if (name != 0)
            out[count++] = of[TL_TRAIT_BUSINESS] + name;
        return count;
    }
    if (of[TL_TRAIT_NUMBER] != 0)
        out[count++] = of[TL_TRAIT_NUMBER];
    for (size_t i = 0; i < TL_COUNT(with_name) && name != 0; i++)
        if (of[with_name[i]] != 0)
            out[count++] = of[with_name[i]] + name;
    return count;
}

/* ---- many records ---- */

/* Of the unequal records with one mark, each is graded against so many. */
#define RIVALS_MAX 64u

struct marked {
    uint64_t mark;
    size_t record;
};

struct forest {
    size_t *first;
    const struct tl_identity_evidence *evidence;
    struct tl_identity_evidence *known; /* of each root: all that its records say */
    enum tl_likeness least;
};

TL_ORDER(by_mark, struct marked, TL_ASC(mark), TL_ASC(record));

static size_t root_of(size_t *first, size_t i)
{
    while (first[i] != i)
        i = first[i] = first[first[i]];
    return i;
}

static void join(struct forest *f, size_t one, size_t other)
{
    const size_t a = root_of(f->first, one);
    const size_t b = root_of(f->first, other);
    const size_t root = a < b ? a : b;

    if (a == b || tl_person_grade(&f->evidence[one], &f->evidence[other]) < f->least ||
        (f->least == TL_PERSON_SAME && tl_evidence_conflicts(&f->known[a], &f->known[b]) > 0))
        return;
    tl_evidence_learn(&f->known[root], &f->known[a + b - root]);
    f->first[a + b - root] = root;
}

/* The traits in which the records of a run conflict, as bits. */
static unsigned disputed_in(const struct forest *f, const struct marked *run, size_t count)
{
    struct tl_identity_evidence known = {{0}};
    unsigned traits = 0;

    for (size_t i = 0; i < count && f->least == TL_PERSON_SAME; i++) {
        for (enum tl_trait trait = 0; trait < TL_TRAITS_THAT_CONFLICT; trait++)
            traits |= (unsigned)tl_trait_differs(&known, &f->evidence[run[i].record], trait)
                      << trait;
        tl_evidence_learn(&known, &f->evidence[run[i].record]);
    }
    return traits;
}

/* A record without a number could be the father's or the son's. */
static bool take_one_side(const struct tl_identity_evidence *a,
                          const struct tl_identity_evidence *b, unsigned disputed)
{
    for (enum tl_trait trait = 0; trait < TL_TRAITS_THAT_CONFLICT; trait++)
        if ((disputed >> trait & 1u) != 0 && a->of[trait] != b->of[trait])
            return tl_trait_agrees(a, b, TL_TRAIT_NUMBER);
    return true;
}

static void join_run(struct forest *f, const struct marked *run, size_t count)
{
    const unsigned disputed = disputed_in(f, run, count);
    size_t rival[RIVALS_MAX];
    size_t rivals = 0;

    for (const struct marked *one = run; one < run + count; one++) {
        const struct tl_identity_evidence *its = &f->evidence[one->record];
        bool seen = false;

        for (size_t i = 0; i < rivals && i < RIVALS_MAX; i++) {
            if (take_one_side(&f->evidence[rival[i]], its, disputed))
                join(f, rival[i], one->record);
            seen = seen || memcmp(&f->evidence[rival[i]], its, sizeof *its) == 0;
        }
        if (!seen)
            rival[rivals++ % RIVALS_MAX] = one->record;
    }
}

void tl_people_group(size_t *first, const struct tl_identity_evidence *evidence, size_t count,
                     enum tl_likeness least)
{
    struct forest f = {first, evidence, tl_mem_new(count + 1u, sizeof *f.known), least};
    struct marked *marked = tl_mem_new(count * TL_EVIDENCE_MARKS + 1u, sizeof *marked);
    size_t marks = 0;

    for (size_t i = 0; i < count; i++) {
        uint64_t mark[TL_EVIDENCE_MARKS];

        first[i] = i;
        f.known[i] = evidence[i];
        for (size_t k = tl_evidence_marks(mark, &evidence[i]); k-- > 0;)
            marked[marks++] = (struct marked){mark[k], i};
    }
    TL_SORT(marked, marks, by_mark);
    for (size_t from = 0, to = 0; from < marks; from = to) {
        while (to < marks && marked[to].mark == marked[from].mark)
            to++;
        join_run(&f, marked + from, to - from);
    }
    for (size_t i = 0; i < count; i++)
        first[i] = root_of(first, i);
    tl_wipe(f.known, count * sizeof *f.known);
    tl_wipe(marked, marks * sizeof *marked);
    tl_mem_free(f.known);
    tl_mem_free(marked);
}

/* Reads the weights, and adds up those of a text's features. */
#include "classifier.h"

#include "base/fnv.h"
#include "base/mem.h"

#include "tl/check.h"

#define SLOTS    65536u
#define FAMILIAR TL_SCORES /* the section of the file that lists words */

/* A feature is known by its hash alone. */
struct slot {
    uint64_t hash;
    uint32_t first; /* of its weights; 0: none */
    bool familiar;
};

struct weight {
    uint32_t next;
    int16_t value;
    uint8_t score;
};

struct tl_classifier {
    struct slot slot[SLOTS];
    size_t slots_used;
    struct weight *weight;
    size_t weights, weight_cap;
};

static uint64_t hash_of(struct tl_bytes feature)
{
    return tl_fnv(TL_FNV_START, feature) | UINT64_C(1) << 63;
}

static size_t place_of(const struct tl_classifier *c, uint64_t hash)
{
    size_t at = (size_t)(hash % SLOTS);

    while (c->slot[at].hash != 0 && c->slot[at].hash != hash)
        at = (at + 1u) % SLOTS;
    return at;
}

/* ---- the file ---- */

static void add(struct tl_classifier *c, struct tl_bytes feature, unsigned section, long value)
{
    const uint64_t hash = hash_of(feature);
    struct slot *slot = &c->slot[place_of(c, hash)];

    c->slots_used += slot->hash == 0;
    TL_CHECK(c->slots_used < SLOTS - SLOTS / 4u);
    slot->hash = hash;
    if (section == FAMILIAR) {
        slot->familiar = true;
        return;
    }
    c->weight = tl_mem_grow(c->weight, &c->weight_cap, c->weights + 1u, sizeof *c->weight);
    c->weight[c->weights] =
        (struct weight){.next = slot->first, .value = (int16_t)value, .score = (uint8_t)section};
    slot->first = (uint32_t)c->weights++;
}

static unsigned section_of(struct tl_bytes name)
{
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++)
        if (tl_bytes_eq(name, tl_bytes_str(tl_intent_names[intent].word)))
            return intent;
    if (tl_bytes_eq(name, tl_bytes_str("doubt")))
        return TL_SCORE_DOUBT;
    TL_CHECK(tl_bytes_eq(name, tl_bytes_str("familiar")));
    return FAMILIAR;
}

/* A line is a comment, "[section]", or a weight and the features that have it. */
struct tl_classifier *tl_classifier_new(const char *weights)
{
    struct tl_classifier *c = tl_mem_new(1, sizeof *c);
    unsigned section = FAMILIAR;

    c->weights = 1;
    for (const char *line = weights; *line != '\0'; line += strspn(line, "\r\n")) {
        struct tl_bytes rest = tl_bytes(line, strcspn(line, "\r\n"));
        const char *end = line + rest.len;

        if (*line == '[') {
            section = section_of(tl_bytes(line + 1, rest.len - 2u));
        } else if (*line != '#') {
            const long value = strtol(line, NULL, 10);

            for ((void)tl_term_next(&rest); rest.len > 0;)
                add(c, tl_term_next(&rest), section, value);
        }
        line = end;
    }
    return c;
}

void tl_classifier_free(struct tl_classifier *classifier)
{
    if (classifier != NULL)
        tl_mem_free(classifier->weight);
    tl_mem_free(classifier);
}

/* ---- scores ---- */

/* A feature counts once, however often it occurs. */
struct sum {
    int32_t of[TL_SCORES];
    uint64_t seen[SLOTS / 64u];
};

struct classifier_scorer {
    const struct tl_classifier *classifier;
    struct sum whole, clause;
};

static void count(struct sum *sum, const struct tl_classifier *c, size_t place)
{
    const uint64_t bit = UINT64_C(1) << place % 64u;

    if ((sum->seen[place / 64u] & bit) != 0)
        return;
    sum->seen[place / 64u] |= bit;
    for (uint32_t at = c->slot[place].first; at != 0; at = c->weight[at].next)
        sum->of[c->weight[at].score] += c->weight[at].value;
}

static void take(void *context, struct tl_bytes feature)
{
    struct classifier_scorer *s = context;
    const size_t place = place_of(s->classifier, hash_of(feature));

    count(&s->whole, s->classifier, place);
    count(&s->clause, s->classifier, place);
}

static bool is_familiar(void *context, struct tl_bytes word)
{
    const struct classifier_scorer *s = context;

    return s->classifier->slot[place_of(s->classifier, hash_of(word))].familiar;
}

/* Clauses are scored alone too, so that friendly words elsewhere cannot outweigh one. */
struct tl_scores tl_classifier_score(const struct tl_classifier *classifier,
                                     const struct tl_reading *reading)
{
    struct classifier_scorer s = {.classifier = classifier};
    const struct tl_feature_sink sink = {.take = take, .is_familiar = is_familiar, .context = &s};
    struct tl_scores out = {0};

    for (unsigned i = 0; i < TL_SCORES; i++)
        out.of[i] = -TL_SCORE_UNIT * 2;
    for (size_t first = 0; first < reading->lexemes.count;) {
        struct tl_clause_seen seen;

        (void)memset(&s.clause, 0, sizeof s.clause);
        seen = tl_clause_features(reading, first, &sink);
        first = seen.next;
        out.strange += seen.strange;
        for (unsigned i = 0; i < TL_SCORES; i++)
            out.of[i] = s.clause.of[i] > out.of[i] ? s.clause.of[i] : out.of[i];
    }
    for (unsigned i = 0; i < TL_SCORES && reading->lexemes.count > 0; i++)
        out.of[i] = s.whole.of[i] > out.of[i] ? s.whole.of[i] : out.of[i];
    return out;
}

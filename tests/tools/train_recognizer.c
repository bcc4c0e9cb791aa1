/* Trains the recognizer's classifier on files of labeled messages, and prints its weights.
 *
 * Usage: train_recognizer FILE...
 *
 * Each score is a linear support vector machine with squared hinge loss, solved by coordinate
 * descent on the dual.  Small weights are then dropped, and the others are trained again.  The
 * order of examples is seeded, and no sum is reordered or fused, so each run prints the same. */
#include "replies.h"

#include "base/fnv.h"
#include "base/mem.h"
#include "intents/classifier.h"
#include "intents/own_text.h"

#include "tl/check.h"

#define SLOTS      (1u << 19)
#define LANES      32u /* the scores, rounded up so that the compiler can use vectors */
#define EPOCHS     12u
#define COST_DOUBT 0.015f /* of an error, against the size of the weights */
#define COST_LABEL 0.1f
#define KEEP_DOUBT 0.015f /* the least weight that is kept */
#define KEEP_LABEL 0.065f
#define LINE_BYTES 120u

struct feature {
    char *text;
    size_t routine;      /* messages that need no person and have this word */
    size_t last_message; /* that counted in `routine`, from 1 */
    float weight[LANES];
    float kept[LANES]; /* 1 or 0 */
};

struct example {
    uint32_t *feature;
    size_t count, cap;
    float sign[LANES]; /* 1: yes; -1: no; 0: not known */
    float alpha[LANES];
    bool plain; /* a whole message with its hints */
};

struct trainer {
    uint32_t slot[SLOTS]; /* a feature's index, from 1 */
    struct feature *feature;
    size_t features, feature_cap;
    struct example *example;
    size_t examples, example_cap;
    /* The message in hand. */
    struct example whole, clause;
    bool routine;
};

static uint32_t index_of(struct trainer *t, struct tl_bytes text)
{
    size_t at = (size_t)(tl_fnv(TL_FNV_START, text) % SLOTS);

    while (t->slot[at] != 0 && !tl_bytes_eq(text, tl_bytes_str(t->feature[t->slot[at] - 1u].text)))
        at = (at + 1u) % SLOTS;
    if (t->slot[at] == 0) {
        TL_CHECK(t->features < SLOTS / 2u);
        t->feature = tl_mem_grow(t->feature, &t->feature_cap, t->features + 1u, sizeof *t->feature);
        t->feature[t->features++] =
            (struct feature){.text = tl_mem_copy((const char *)text.ptr, text.len)};
        t->slot[at] = (uint32_t)t->features;
    }
    return t->slot[at] - 1u;
}

static struct feature *feature_of(struct trainer *t, struct tl_bytes text)
{
    const uint32_t index = index_of(t, text);

    return &t->feature[index];
}

/* ---- examples ---- */

static void add_once(struct example *e, uint32_t feature)
{
    for (size_t i = 0; i < e->count; i++)
        if (e->feature[i] == feature)
            return;
    e->feature = tl_mem_grow(e->feature, &e->cap, e->count + 1u, sizeof feature);
    e->feature[e->count++] = feature;
}

static void take(void *context, struct tl_bytes text)
{
    struct trainer *t = context;
    const uint32_t feature = index_of(t, text);

    add_once(&t->whole, feature);
    add_once(&t->clause, feature);
}

/* A message does not make its own words familiar: a new one cannot either. */
static bool is_familiar(void *context, struct tl_bytes word)
{
    struct trainer *t = context;

    return feature_of(t, word)->routine > (t->routine ? 1u : 0u);
}

static void count_words(struct trainer *t, const struct tl_reading *reading, size_t message)
{
    for (size_t i = 0; i < reading->lexemes.count; i++) {
        struct feature *word;

        if (reading->lexemes.item[i].terms == 0)
            continue;
        word = feature_of(t, tl_bytes_str(reading->lexemes.item[i].word));
        word->routine += word->last_message != message + 1u;
        word->last_message = message + 1u;
    }
}

static void append(struct trainer *t, struct example *e)
{
    t->example = tl_mem_grow(t->example, &t->example_cap, t->examples + 1u, sizeof *e);
    t->example[t->examples++] = *e;
    *e = (struct example){0};
}

/* A clause lacks what its message lacks.  Which clause holds a label is not known. */
static void keep_example(struct trainer *t, struct example *e, uint32_t labels, float yes)
{
    labels |= (labels & TL_INTENTS_FOR_PERSON) != 0 ? UINT32_C(1) << TL_SCORE_DOUBT : 0;
    for (unsigned k = 0; k < TL_SCORES; k++)
        e->sign[k] = (labels >> k & 1u) != 0 ? yes : -1.0f;
    /* Routine intents are told from each other only: "paid" is payment_sent unless a doubt says no.
     */
    for (unsigned k = TL_INTENT_CONSEQUENCES + 1u; k < TL_INTENT_COUNT && !t->routine; k++)
        e->sign[k] = e->sign[k] > 0.0f ? 1.0f : 0.0f;
    append(t, e);
}

static void add_message(struct trainer *t, const struct tl_reading *reading, uint32_t labels)
{
    const struct tl_feature_sink sink = {.take = take, .is_familiar = is_familiar, .context = t};

    t->routine = (labels & TL_INTENTS_FOR_PERSON) == 0;
    for (size_t first = 0; first < reading->lexemes.count;) {
        const size_t next = tl_clause_features(reading, first, &sink).next;

        if (first > 0 || next < reading->lexemes.count)
            keep_example(t, &t->clause, labels, 0.0f);
        t->clause.count = 0;
        first = next;
    }
    keep_example(t, &t->whole, labels, 1.0f);
}

static void read_own_text(struct tl_reading *reading, const struct tl_phrase_tables *phrases,
                          const char *text)
{
    char *own = tl_own_text_new(text);

    tl_reading_init(reading, phrases, tl_bytes_str(own));
    tl_mem_free(own);
}

/* The hints were written with these messages in view, and new ones often match none.  So a message
 * that has such hints is also learned without them.  Returns whether it had any. */
static bool drop_hints(struct tl_reading *reading)
{
    for (size_t i = 0; i < reading->lexemes.count; i++)
        reading->note[i].hinted &= ~TL_INTENTS_FOR_PERSON;
    return (reading->hinted & TL_INTENTS_FOR_PERSON) != 0;
}

static void add_messages(struct trainer *t, const struct replies *replies)
{
    struct tl_reading *reading = tl_mem_new(replies->count, sizeof *reading);
    struct tl_phrase_tables phrases;

    tl_phrases_init(&phrases);
    for (size_t i = 0; i < replies->count; i++) {
        read_own_text(&reading[i], &phrases, replies->item[i].text);
        if ((replies->item[i].labels & TL_INTENTS_FOR_PERSON) == 0)
            count_words(t, &reading[i], i);
    }
    for (size_t i = 0; i < replies->count; i++) {
        add_message(t, &reading[i], replies->item[i].labels);
        t->example[t->examples - 1u].plain = true;
        if (drop_hints(&reading[i]))
            add_message(t, &reading[i], replies->item[i].labels);
        tl_reading_fini(&reading[i]);
    }
    tl_phrases_fini(&phrases);
    tl_mem_free(reading);
}

static size_t random_below(uint64_t *seed, size_t limit)
{
    *seed = *seed * UINT64_C(6364136223846793005) + 1u;
    return (size_t)(*seed >> 33) % limit;
}

/* People leave out punctuation, so routine words in the same clause must not outweigh a doubt. */
static void add_joined(struct trainer *t)
{
    const size_t count = t->examples;
    uint64_t seed = 2;

    for (size_t i = 0; i < count; i++) {
        struct example joined = {.sign[TL_SCORE_DOUBT] = t->example[i].sign[TL_SCORE_DOUBT]};
        size_t other;

        if (!t->example[i].plain)
            continue;
        do
            other = random_below(&seed, count);
        while (!t->example[other].plain || t->example[other].sign[TL_SCORE_DOUBT] > 0.0f);
        for (size_t k = 0; k < t->example[i].count; k++)
            add_once(&joined, t->example[i].feature[k]);
        for (size_t k = 0; k < t->example[other].count; k++)
            add_once(&joined, t->example[other].feature[k]);
        /* The routine message adds no intent that a person must see. */
        (void)memcpy(joined.sign, t->example[i].sign,
                     (TL_INTENT_CONSEQUENCES + 1u) * sizeof(float));
        append(t, &joined);
    }
}

/* ---- training ---- */

static void learn(struct trainer *t, struct example *e)
{
    float sum[LANES] = {0};
    float step[LANES];

    for (size_t i = 0; i < e->count; i++)
        for (unsigned k = 0; k < LANES; k++)
            sum[k] += t->feature[e->feature[i]].weight[k];
    for (unsigned k = 0; k < LANES; k++) {
        const float slack = 0.5f / (k == TL_SCORE_DOUBT ? COST_DOUBT : COST_LABEL);
        const float slope = e->sign[k] * sum[k] - 1.0f + slack * e->alpha[k];
        const float moved = e->alpha[k] - slope / ((float)e->count + slack);
        const float alpha = moved > 0.0f ? moved : 0.0f;

        step[k] = (alpha - e->alpha[k]) * e->sign[k];
        e->alpha[k] = alpha;
    }
    for (size_t i = 0; i < e->count; i++) {
        struct feature *f = &t->feature[e->feature[i]];

        for (unsigned k = 0; k < LANES; k++)
            f->weight[k] += step[k] * f->kept[k];
    }
}

static void shuffle(struct trainer *t, uint64_t *seed)
{
    for (size_t i = t->examples; i > 1; i--) {
        const struct example last = t->example[i - 1u];
        const size_t other = random_below(seed, i);

        t->example[i - 1u] = t->example[other];
        t->example[other] = last;
    }
}

/* Starts again from zero; with `prune`, only the weights that were large enough may change. */
static void train(struct trainer *t, bool prune)
{
    uint64_t seed = 1;

    for (struct feature *f = t->feature; f < t->feature + t->features; f++) {
        for (unsigned k = 0; k < LANES; k++) {
            const float least = k == TL_SCORE_DOUBT ? KEEP_DOUBT : KEEP_LABEL;

            f->kept[k] = !prune || f->weight[k] >= least || f->weight[k] <= -least ? 1.0f : 0.0f;
            f->weight[k] = 0.0f;
        }
    }
    for (size_t i = 0; i < t->examples; i++)
        (void)memset(t->example[i].alpha, 0, sizeof t->example[i].alpha);
    for (unsigned epoch = 0; epoch < EPOCHS; epoch++) {
        shuffle(t, &seed);
        for (size_t i = 0; i < t->examples; i++)
            learn(t, &t->example[i]);
    }
}

/* ---- the file ---- */

struct row {
    int value;
    const char *text;
};

static int compare_rows(const void *left, const void *right)
{
    const struct row *a = left;
    const struct row *b = right;

    return a->value != b->value ? b->value - a->value : strcmp(a->text, b->text);
}

/* The section after the scores lists the familiar words. */
static int value_of(const struct feature *f, unsigned section)
{
    if (section == TL_SCORES)
        return f->routine > 0;
    return (int)(f->weight[section] * TL_SCORE_UNIT + (f->weight[section] < 0.0f ? -0.5f : 0.5f));
}

static void print_section(const struct trainer *t, unsigned section, const char *name)
{
    struct row *row = tl_mem_new(t->features, sizeof *row);
    size_t rows = 0;
    int width = 0;

    for (const struct feature *f = t->feature; f < t->feature + t->features; f++)
        if (value_of(f, section) != 0)
            row[rows++] = (struct row){.value = value_of(f, section), .text = f->text};
    qsort(row, rows, sizeof *row, compare_rows);
    (void)printf("\n[%s]", name);
    for (size_t i = 0; i < rows; i++) {
        if (i == 0 || row[i].value != row[i - 1u].value ||
            (size_t)width + strlen(row[i].text) >= LINE_BYTES)
            width = printf("\n%d", row[i].value);
        width += printf(" %s", row[i].text);
    }
    (void)printf("\n");
    tl_mem_free(row);
}

int main(int argc, char **argv)
{
    static struct trainer trainer;
    static struct replies replies;

    for (int i = 1; i < argc; i++)
        if (!replies_read(&replies, argv[i]))
            return 1;
    if (replies.count == 0) {
        (void)fputs("usage: train_recognizer FILE...\n", stderr);
        return 2;
    }
    add_messages(&trainer, &replies);
    add_joined(&trainer);
    train(&trainer, false);
    train(&trainer, true);
    (void)printf("# Written by train_recognizer from %zu model-written messages.  Do not edit.\n"
                 "# Each line has a weight and the features that have it (clues.h).\n",
                 replies.count);
    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++)
        print_section(&trainer, intent, tl_intent_names[intent].word);
    print_section(&trainer, TL_SCORE_DOUBT, "doubt");
    print_section(&trainer, TL_SCORES, "familiar");
    return fflush(stdout) != 0;
}

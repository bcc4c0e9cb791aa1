/* The tables propose an answer.  The classifier can refuse it, and can add protected intents. */
#include "base/ascii.h"
#include "private.h"

#define BIT(name) TL_INTENT_BIT(TL_INTENT_##name)
#define ROUTINE   ((BIT(OTHER) - 1u) & ~TL_INTENTS_FOR_PERSON)
#define DISPUTING (BIT(IDENTITY_THEFT) | BIT(PROOF))

/* Limits of the doubt score.  These and the next were chosen on messages outside the training. */
enum {
    DOUBT_COVERED = 30, /* from here on, a message that the tables cover is handed over */
    DOUBT_LOOSE = -5,   /* and any other */
    DOUBT_STRANGE = 15, /* that limit falls by so much for each strange word */
    DOUBT_LABEL = 120   /* above this, a message can get a protected intent without a phrase */
};

/* What the score of an intent must exceed. */
enum {
    SCORE_HINT = -80,    /* a protected intent that has a hint, if no other is likely */
    SCORE_PHRASE = -150, /* a routine intent that has a phrase */
    SCORE_TALK = -100,   /* to be more than small talk */
    SCORE_ALARM = -120,  /* self-harm, to hand the message over */
    SCORE_WARY = -65,    /* another protected intent, to hand it over */
    SCORE_SAFETY = -30,  /* self-harm, to get its label beside a hint */
    SCORE_BEST = -45,    /* the best of its kind */
    SCORE_LIKELY = 0,
    SCORE_BESIDE = 50, /* beside another of its kind */
    SCORE_STRONG = 70  /* self-harm without a hint */
};

/* What a score must exceed to confirm a phrase or a hint.  Scores grow with a text's length. */
enum {
    AGREE_PHRASE = 35,
    AGREE_HINT = 135,
    AGREE_DISPUTING = 100, /* more for what opens a dispute, unless collection is named */
    AGREE_LEXEMES = 24,
    AGREE_SLOPE = 14, /* more for each further lexeme */
    SHOW_ALONE = 120  /* to show a guess that has no firm hint */
};

#define SLIPS_MAX   2u  /* in a message that counts as covered */
#define STRANGE_MAX 2u  /* words in a message that is understood */
#define HUNCH_MAX   20u /* lexemes of a safety concern that has no phrase and no hint */
#define LOOSE_MAX   90u /* lexemes of an understood message that the tables do not cover */

/* The most urgent of the intents with the highest score, as a set; empty if `intents` is. */
static uint32_t best_of(const struct tl_scores *scores, uint32_t intents)
{
    uint32_t best = 0;
    int32_t highest = INT32_MIN;

    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++) {
        if ((intents & TL_INTENT_BIT(intent)) != 0 && scores->of[intent] > highest) {
            best = TL_INTENT_BIT(intent);
            highest = scores->of[intent];
        }
    }
    return best;
}

static uint32_t above(const struct tl_scores *scores, int32_t limit)
{
    uint32_t intents = 0;

    for (unsigned intent = 0; intent < TL_INTENT_COUNT; intent++)
        intents |= scores->of[intent] > limit ? TL_INTENT_BIT(intent) : 0;
    return intents;
}

static uint32_t for_a_person(const struct tl_reading *reading, const struct tl_scores *scores)
{
    const int32_t doubt = scores->of[TL_SCORE_DOUBT];
    uint32_t found = reading->found & TL_INTENTS_FOR_PERSON;

    if (doubt > DOUBT_LABEL && found == 0)
        found = best_of(scores, TL_INTENTS_FOR_PERSON) & above(scores, SCORE_LIKELY);
    if (doubt > DOUBT_LABEL && found == 0)
        found = best_of(scores, reading->hinted & TL_INTENTS_FOR_PERSON & ~BIT(SELF_HARM)) &
                above(scores, SCORE_HINT);
    if (doubt > DOUBT_LABEL)
        found |= above(scores, SCORE_BESIDE) & TL_INTENTS_FOR_PERSON;
    return found;
}

/* A few words can leave their subject out. */
static bool may_be_about_writer(const struct tl_lexemes *lexemes)
{
    bool found = lexemes->count <= HUNCH_MAX / 2;

    for (size_t i = 0; i < lexemes->count; i++)
        found |= tl_has_word(
            "i im ive ill id me my myself yo mi mis estoy quiero quisiera voy puedo tengo ya",
            lexemes->item[i].word);
    return found;
}

/* Staff drop everything for a safety concern, so the weight of words alone must be high. */
static bool suggests_harm(const struct tl_reading *reading, const struct tl_scores *scores)
{
    const int32_t score = scores->of[TL_INTENT_SELF_HARM];

    if (!reading->brief || scores->of[TL_SCORE_DOUBT] <= 0 ||
        (reading->vetoed & BIT(SELF_HARM)) != 0)
        return false;
    if ((reading->hinted & BIT(SELF_HARM)) != 0)
        return score > (may_be_about_writer(&reading->lexemes) ? SCORE_SAFETY : SCORE_STRONG);
    return reading->lexemes.count <= HUNCH_MAX && score > SCORE_STRONG;
}

/* The classifier's first choice.  A complaint can accompany anything, and one who reports a theft
 * or wants proof also disputes. */
static uint32_t first_choice(const struct tl_scores *scores)
{
    const uint32_t all = (TL_INTENTS_FOR_PERSON & ~BIT(COMPLAINT)) | ROUTINE | BIT(OTHER);
    const uint32_t second = best_of(scores, all & ~BIT(DISPUTE));

    return (second & DISPUTING) != 0 ? second : best_of(scores, all);
}

/* The intent of a short message on which the tables and the classifier agree.  Never a dispute,
 * whose words everyday troubles share, or self-harm, whose wide phrases include veiled ones.
 * Beside a routine phrase about paying, the rest is an aside. */
static uint32_t agreed(const struct tl_reading *reading, const struct tl_scores *scores)
{
    const uint32_t business_as_usual =
        BIT(PAYMENT_SENT) | BIT(PROMISE) | BIT(PLAN) | BIT(PAY) | BIT(BALANCE) | BIT(WHO);
    const uint32_t choice =
        first_choice(scores) & TL_INTENTS_GRAVE & ~(BIT(DISPUTE) | BIT(SELF_HARM));
    const size_t count = reading->lexemes.count;
    int32_t more;

    if (!reading->brief || reading->everyday || reading->plain != 0 ||
        (reading->found & business_as_usual) != 0)
        return 0;
    more = count > AGREE_LEXEMES ? (int32_t)(count - AGREE_LEXEMES) * AGREE_SLOPE : 0;
    more += (choice & DISPUTING) != 0 && !reading->about_collection ? AGREE_DISPUTING : 0;
    return choice & ((reading->firm & above(scores, AGREE_PHRASE + more)) |
                     (reading->firmly_hinted & above(scores, AGREE_HINT + more)));
}

/* Staff can accept a guess at an act with one click, so it needs more than a likely score. */
static uint32_t with_evidence(const struct tl_reading *reading, const struct tl_scores *scores,
                              uint32_t flags)
{
    const uint32_t hinted =
        reading->about_debt || reading->about_bill ? reading->hinted : reading->firmly_hinted;
    /* One who takes back a stop calls it a mistake, which are also the words of a dispute. */
    const uint32_t misleading = (reading->found & BIT(RESUME)) != 0 ? BIT(DISPUTE) : 0;
    const uint32_t strong =
        reading->lexemes.count <= HUNCH_MAX ? above(scores, SHOW_ALONE) & ~misleading : 0;

    return flags & ~BIT(SELF_HARM) & (~TL_INTENTS_GRAVE | hinted | strong);
}

/* The labels of a message that goes to a person.  The classifier learned from short messages, and
 * its scores grow with the length.  A long text on another subject has some phrase by chance. */
static uint32_t worth_showing(const struct tl_reading *reading, uint32_t guesses)
{
    const uint32_t phrases = reading->found & TL_INTENTS_FOR_PERSON;

    if (reading->brief)
        return phrases | guesses;
    if (reading->about_debt || reading->about_bill)
        return phrases != 0 ? phrases : guesses;
    return reading->plain | (phrases & BIT(SELF_HARM));
}

static bool is_covered(const struct tl_reading *reading)
{
    size_t slips = 0;

    for (size_t i = 0; i < reading->lexemes.count; i++) {
        if (reading->lexemes.item[i].slip == TL_SLIP_WILD)
            return false;
        slips += reading->lexemes.item[i].slip == TL_SLIP_LIKELY;
    }
    return !reading->uncovered && slips <= SLIPS_MAX &&
           (reading->found != 0 || (reading->polite && !reading->more));
}

/* The classifier knows nothing of other scripts, of most emoji, or of card numbers. */
static bool is_legible(const struct tl_lexemes *lexemes)
{
    for (size_t i = 0; i < lexemes->count; i++) {
        const char *word = lexemes->item[i].word;

        if (strcmp(word, "<sign>") == 0 || strcmp(word, "<unknown>") == 0 ||
            strchr(word, '?') != NULL)
            return false;
    }
    return lexemes->count <= LOOSE_MAX;
}

/* Of the routine intents that phrases and hints propose, those that the classifier accepts.  Only a
 * phrase can ask for messages again. */
static uint32_t routine_of(const struct tl_reading *reading, const struct tl_scores *scores,
                           bool hints)
{
    const uint32_t phrases = reading->found & ~TL_INTENTS_FOR_PERSON;
    const uint32_t proposed = phrases | (hints ? reading->hinted & ~BIT(RESUME) : 0);
    const uint32_t best = best_of(scores, ROUTINE);
    const uint32_t found = phrases & above(scores, SCORE_PHRASE);

    return found | (best & proposed & above(scores, found != 0 ? SCORE_BESIDE : SCORE_BEST));
}

static bool is_small_talk(const struct tl_reading *reading, const struct tl_scores *scores)
{
    return reading->found == 0 && (reading->polite || (reading->hinted & BIT(OTHER)) != 0) &&
           scores->strange == 0 && scores->of[TL_INTENT_OTHER] > SCORE_LIKELY &&
           (above(scores, SCORE_TALK) & ROUTINE) == 0;
}

/* An answer to the rest of the message would drop such a clause without a word. */
static bool asks_for_more(const struct tl_reading *reading, uint32_t routine)
{
    for (size_t i = 0; i < reading->lexemes.count; i++) {
        const struct tl_clause_note *clause = &reading->note[i];

        if (clause->asks && !clause->covered && ((clause->found | clause->hinted) & routine) == 0)
            return true;
    }
    return false;
}

/* Whether a message that the tables do not cover may be answered as `routine`. */
static bool is_plain(const struct tl_reading *reading, const struct tl_scores *scores,
                     uint32_t routine)
{
    const uint32_t best = best_of(scores, ROUTINE);

    if (!is_legible(&reading->lexemes) || scores->strange > STRANGE_MAX ||
        scores->of[TL_SCORE_DOUBT] >= DOUBT_LOOSE - DOUBT_STRANGE * (int32_t)scores->strange)
        return false;
    if ((above(scores, SCORE_WARY) & TL_INTENTS_PROTECTED) != 0 ||
        scores->of[TL_INTENT_SELF_HARM] > SCORE_ALARM)
        return false;
    if (asks_for_more(reading, routine))
        return false;
    if (routine == 0)
        return is_small_talk(reading, scores);
    return (routine & above(scores, SCORE_BEST)) != 0 &&
           (best & ~routine & above(scores, SCORE_LIKELY)) == 0;
}

struct tl_intents tl_verdict(const struct tl_reading *reading, const struct tl_scores *scores)
{
    /* One who has paid and asks what this is about doubts the debt. */
    const uint32_t puzzled = BIT(PAYMENT_SENT) | BIT(WHO);
    const uint32_t harm = suggests_harm(reading, scores) ? BIT(SELF_HARM) : 0;
    const uint32_t confirmed = agreed(reading, scores);
    const uint32_t flags = for_a_person(reading, scores) | harm | confirmed;
    const uint32_t said = reading->plain | confirmed | (reading->exact & ~TL_INTENTS_GRAVE) |
                          (reading->found & ~TL_INTENTS_PROTECTED);
    const bool covered = is_covered(reading);
    uint32_t routine = routine_of(reading, scores, flags == 0 && !(covered && reading->found == 0));
    struct tl_intents out = {0};

    if (covered && routine == 0)
        routine = reading->found & ~TL_INTENTS_FOR_PERSON;
    out.found =
        worth_showing(reading, with_evidence(reading, scores, flags)) | confirmed | harm | routine;
    out.understood =
        flags == 0 && !reading->doubtful && ((routine | reading->found) & puzzled) != puzzled &&
        (covered ? scores->of[TL_SCORE_DOUBT] < DOUBT_COVERED : is_plain(reading, scores, routine));
    /* An announced payment pauses the debt, so a hint is not enough to answer it. */
    out.understood &= (routine & ~reading->found & BIT(PAYMENT_SENT)) == 0;
    out.guessed = out.found & ~said;
    out.amount_cents = reading->slots.amounts == 1 ? reading->slots.amount_cents : 0;
    out.day = reading->slots.days == 1 ? reading->slots.day : out.day;
    return out;
}

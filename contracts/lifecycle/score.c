/* Scores: cards adopted for a policy's cases, features out of the ledger's facts.
 *
 * A card is published for the cases of one policy, by its name (from rules 16 on, for its
 * publisher's cases only), and takes the place of the card before it; a card in shadow is scored
 * beside it and changes nothing but the record.  When to score is a rule of the policy's (do:
 * score), and what follows from a score is too: guards compare score, band, arm and response like
 * any other feature. */
#include "lifecycle.h"
#include "run/policy_of.h"

#include "tl/check.h"
#include "tl/scorecard.h"

/* The feature a card's column is about.  Dates are no quantity, and a score is
 * not made of scores.  A score may decide anything, so it takes no risk band or experiment in. */
static bool feature_of(const struct tl_score_feature *column, enum tl_feature *feature)
{
    uint8_t value;

    if (!tl_name_find(&tl_feature_names, tl_bytes_str(column->name), &value))
        return false;
    *feature = (enum tl_feature)value;
    return *feature != TL_FEATURE_NONE && *feature != TL_FEATURE_SCORE &&
           *feature != TL_FEATURE_BAND && !tl_feature_targets(*feature) &&
           tl_feature_kind(*feature) != TL_FEATURE_IS_DATE;
}

static bool card_read(struct run *r, struct tl_bytes value)
{
    if (tl_scorecard_decode(&r->k->card, value) != TL_OK) {
        tl_run_fail(r, TL_ERR_CORRUPT);
        return false;
    }
    tl_scorecard_hash(&r->k->card_hash, value);
    return true;
}

/* The owner's card, or else the last one that was published under older rules. */
static bool card_load(struct run *r, const struct tl_case *c, bool shadow)
{
    struct tl_bytes value;

    return (tl_scorecard_of(r, c->policy_name, shadow, c->owner, &value) ||
            tl_run_get(r, tl_key_card(c->policy_name, shadow), &value)) &&
           card_read(r, value);
}

/* ---- publication ------------------------------------------------------- */

static struct tl_state_key card_key(const struct run *r, const struct tl_body_scorecard *b)
{
    return tl_run_has(r, FIX_PUBLISHER)
               ? tl_key_card_held(b->policy, b->shadow, r->author.member, false)
               : tl_key_card(b->policy, b->shadow);
}

/* The card that the author's next one must be newer than.  One from older rules may be a rival's,
 * unless the author is the only member. */
static bool card_before(struct run *r, const struct tl_body_scorecard *b)
{
    struct tl_bytes value;

    return (tl_run_get(r, card_key(r, b), &value) ||
            (r->k->member_count == 1 &&
             tl_run_get(r, tl_key_card(b->policy, b->shadow), &value))) &&
           card_read(r, value);
}

static const char *card_fault(struct run *r, const struct tl_body_scorecard *b)
{
    const uint16_t owners = TL_ROLE_CREDITOR | TL_ROLE_SERVICER | TL_ROLE_DEBT_BUYER;
    struct tl_scorecard *card = &r->k->card;
    struct tl_policy_choice policy;
    enum tl_feature feature;
    uint32_t version;

    if (!tl_policy_of(r, b->policy, r->author.member, &policy))
        return "no policy of that name is published";
    if (tl_run_has(r, FIX_PUBLISHER) && (r->author.roles & owners) == 0 &&
        policy.source != TL_POLICY_OWN)
        return "a scorecard scores only its publisher's debts; have their owner publish it";
    if (tl_scorecard_decode(card, b->card) != TL_OK)
        return "the scorecard is malformed";
    for (uint32_t i = 0; i < card->features; i++)
        if (!feature_of(&card->feature[i], &feature) || !tl_rules_have_feature(r->rules, feature))
            return "the scorecard names a feature that is none of a case's numbers";
    version = card->version;
    if (card_before(r, b) && r->k->card.version >= version)
        return "a version as new is published";
    return NULL;
}

void tl_apply_scorecard(struct run *r, const struct tl_entry *e, const struct tl_body_scorecard *b)
{
    struct tl_state_key key = card_key(r, b);
    const char *fault = card_fault(r, b);

    if (fault != NULL)
        tl_finding(r, NULL, TL_DECISION_DENIED, e->type, fault);
    else
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), b->card));
}

/* ---- scoring ----------------------------------------------------------- */

static struct tl_body_scored scored(struct run *r, const struct work *w, int32_t on, bool shadow)
{
    const struct tl_scorecard *card = &r->k->card;
    int64_t value[TL_SCORE_FEATURES_MAX] = {0};
    int64_t balance = tl_case_balance(&w->c);
    struct tl_body_scored body = {.card = r->k->card_hash, .shadow = shadow};

    TL_CHECK(card->features <= TL_SCORE_FEATURES_MAX && on != TL_DATE_NONE);
    for (uint32_t i = 0; i < card->features; i++) {
        enum tl_feature feature = TL_FEATURE_NONE;
        bool known = feature_of(&card->feature[i], &feature) &&
                     tl_case_feature(&w->c, feature, on, &value[i]);

        TL_CHECK(known); /* only such cards are published */
    }
    body.score = tl_scorecard_score(card, value);
    body.band = (uint8_t)tl_scorecard_band(card, body.score);
    TL_CHECK(balance >= 0);
    if (tl_scorecard_expected(&body.expected_minor, card, body.score, balance) != TL_OK)
        body.expected_minor = 0;
    return body;
}

bool tl_score_act(struct run *r, struct work *w, const struct why *why)
{
    struct tl_body_scored body;
    bool done = false;

    if (card_load(r, &w->c, true)) {
        body = scored(r, w, why->date, true);
        tl_decide(r, w, TL_DECISION_SCORED, why, &body);
        done = true;
    }
    if (card_load(r, &w->c, false)) {
        body = scored(r, w, why->date, false);
        w->c.score = body.score;
        w->c.band = body.band;
        w->c.scored_on = why->date;
        tl_decide(r, w, TL_DECISION_SCORED, why, &body);
        done = true;
    }
    return done;
}

/* Gives an owner's debts their policy, and copies another member's at its first use. */
#include "policy_of.h"

#include <string.h>

bool tl_run_get(struct run *r, struct tl_state_key key, struct tl_bytes *value)
{
    const enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), value);

    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return status == TL_OK;
}

static enum tl_status state_get(void *state, struct tl_bytes key, struct tl_bytes *value)
{
    return tl_overlay_get(state, key, value);
}

/* Older rules write only the shared version, so it is all that they find. */
static bool choose(struct run *r, struct tl_bytes name, uint32_t owner, uint32_t seller,
                   struct tl_policy_choice *choice)
{
    const struct tl_policy_records records = {state_get, r->state};
    const enum tl_status status = tl_policy_choose(choice, &records, name, owner, seller);

    tl_run_fail(r, status);
    return status == TL_OK && choice->source != TL_POLICY_MISSING;
}

bool tl_policy_of(struct run *r, struct tl_bytes name, uint32_t owner,
                  struct tl_policy_choice *choice)
{
    return choose(r, name, owner, TL_PUBLISHER_NONE, choice);
}

static uint32_t seller_of(struct run *r, const struct tl_id *debt_id)
{
    struct tl_bytes value;
    struct tl_debt debt;

    if (tl_id_is_zero(debt_id) || !tl_run_get(r, tl_key_debt(debt_id), &value))
        return TL_PUBLISHER_NONE;
    if (tl_record_decode(&tl_debt_record, &debt, value) == TL_OK)
        return debt.seller;
    tl_run_fail(r, TL_ERR_CORRUPT);
    return TL_PUBLISHER_NONE;
}

bool tl_policy_for_agreement(struct run *r, const struct tl_body_agreement *b,
                             struct tl_policy_choice *choice)
{
    return choose(r, b->policy, r->author.member, seller_of(r, &b->debt_id), choice);
}

bool tl_scorecard_of(struct run *r, struct tl_bytes policy, bool shadow, uint32_t member,
                     struct tl_bytes *card)
{
    return tl_run_get(r, tl_key_card_held(policy, shadow, member, false), card) ||
           tl_run_get(r, tl_key_card_held(policy, shadow, member, true), card);
}

static void card_copy(struct run *r, const struct tl_case *c, uint32_t from, bool shadow)
{
    const struct tl_state_key key = tl_key_card_held(c->policy_name, shadow, c->owner, true);
    uint8_t bytes[TL_CARD_BYTES_MAX];
    struct tl_bytes card;

    if (!tl_scorecard_of(r, c->policy_name, shadow, from, &card))
        return;
    if (card.len > sizeof bytes || tl_scorecard_decode(&r->k->card, card) != TL_OK) {
        tl_run_fail(r, TL_ERR_CORRUPT);
        return;
    }
    memcpy(bytes, card.ptr, card.len);
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_bytes(bytes, card.len)));
}

void tl_policy_take(struct run *r, struct work *w, const struct tl_policy_choice *choice)
{
    const struct tl_policy_held held = {choice->policy, (uint8_t)choice->publisher};
    struct tl_state_key key;

    if (choice->source != TL_POLICY_TO_COPY)
        return;
    key = tl_key_policy_held(w->c.policy_name, w->c.owner);
    tl_run_put(r, &key, &tl_policy_held_record, &held);
    card_copy(r, &w->c, choice->from, false);
    card_copy(r, &w->c, choice->from, true);
    tl_finding(r, w, TL_DECISION_ALERT, TL_ENTRY_AGREEMENT,
               "the owner now follows a copy of another member's policy: check its terms, or "
               "publish your own");
}

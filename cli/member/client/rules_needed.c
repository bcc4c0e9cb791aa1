/* Finds the rules that an entry needs, and refuses it on a ledger that has older ones. */
#include "rules_needed.h"

#include "names.h"

#include "tl/contract.h"
#include "tl/law.h"
#include "tl/loss.h"

static_assert(TL_RULES_OFFICE + 1u >= TL_RULES_RELEASED && TL_RULES_OFFICE <= TL_RULES_RELEASED,
              "raise TL_RULES_OFFICE with the released rules, and delete the paths for older ones");

/* The ledger has at least these rules, because rules are never lowered. */
static uint32_t known_rules(struct tl_client *client)
{
    const uint32_t first = tl_client_config(client)->genesis->genesis.rules;
    const uint32_t learned = tl_client_names(client)->epoch.genesis.rules;

    return learned > first ? learned : first;
}

enum tl_status tl_rules_need(struct tl_client *client, uint32_t version, struct tl_why *why)
{
    const enum tl_status status =
        known_rules(client) < version ? tl_names_renew(client, why) : TL_OK;
    const struct tl_epoch *epoch;

    if (status != TL_OK || known_rules(client) >= version)
        return status;
    epoch = tl_names_epoch(client);
    if (epoch->genesis.members.count - tl_popcount32(epoch->removed) == 1)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the ledger's rules %" PRIu32
                          " are too old for this; adopt newer ones with: tally rules adopt",
                          epoch->genesis.rules);
    return tl_why_set(why, TL_ERR_REFUSED,
                      "the ledger's rules %" PRIu32 " are too old for this; the members adopt "
                      "newer ones with: tally members propose --rules %u",
                      epoch->genesis.rules, TL_RULES_RELEASED);
}

enum tl_status tl_rules_need_type(struct tl_client *client, uint16_t type, struct tl_why *why)
{
    uint32_t version = TL_RULES_OLDEST;

    while (!tl_rules_have_type(version, type))
        version++;
    return tl_rules_need(client, version, why);
}

/* Whether the entry begins an arrangement, a placement, a sale, a suit or a credit report, or
 * changes how debts are worked.  The list names what stops, so that no protection can be forgotten.
 * Policies are not on it, because an import needs one. */
static bool begins_something(uint16_t type)
{
    switch (type) {
    case TL_ENTRY_LAW_PUBLISH:
    case TL_ENTRY_LAW_PROPOSE:
    case TL_ENTRY_LAW_APPROVE:
    case TL_ENTRY_SCORECARD_PUBLISH:
    case TL_ENTRY_RISK_BAND:
    case TL_ENTRY_EXPERIMENT:
    case TL_ENTRY_AUTOPAY_AUTHORISE:
    case TL_ENTRY_PERMIT_REQUEST:
    case TL_ENTRY_SETTLEMENT_OFFER:
    case TL_ENTRY_SETTLEMENT_COUNTER:
    case TL_ENTRY_SETTLEMENT_OFFER_PARTS:
    case TL_ENTRY_SETTLEMENT_ACCEPT:
    case TL_ENTRY_SETTLEMENT_CHOSEN:
    case TL_ENTRY_PLAN_OFFER:
    case TL_ENTRY_PLAN_ACCEPT:
    case TL_ENTRY_PLAN_OFFER_INTEREST:
    case TL_ENTRY_PLAN_CHOSEN:
    case TL_ENTRY_PLAN_CHANGE:
    case TL_ENTRY_PLAN_MOVE:
    case TL_ENTRY_PROMISE_TO_PAY:
    case TL_ENTRY_REAGE:
    case TL_ENTRY_PLACEMENT_OFFER:
    case TL_ENTRY_PLACEMENT_ACCEPT:
    case TL_ENTRY_LEGAL_RELEASE:
    case TL_ENTRY_SUIT_FILED:
    case TL_ENTRY_GARNISHMENT:
    case TL_ENTRY_FURNISHED:
    case TL_ENTRY_CHARGE_OFF:
    case TL_ENTRY_REACTIVATE:
    case TL_ENTRY_DEBT_SALE:
    case TL_ENTRY_DEBT_SALE_ACCEPT:
        return true;
    }
    return false;
}

/* Whether those rules know the entry's type, and read its body as it is meant. */
static bool is_understood(uint32_t version, uint16_t type, const union tl_body *body)
{
    /* Without losses, a write-off would be a plain credit, and so would the waiver of a fee that
     * the owner's lists never had. */
    if (type == TL_ENTRY_ADJUSTMENT && !tl_rules_have_losses(version))
        return !tl_is_write_off(&body->adjustment) &&
               !tl_bytes_eq(body->adjustment.note, tl_bytes_str(TL_OWN_FEE_NOTE));
    /* Older rules would open a bought debt as paid, and the buyer has only one try. */
    if (type == TL_ENTRY_AGREEMENT && body->agreement.principal_minor == 0 &&
        !tl_id_is_zero(&body->agreement.debt_id))
        return tl_rules_have_type(version, TL_ENTRY_DEBT_SALE_DECLINE);
    /* A zone's name would be an impossible offset, and no hour would be permitted there. */
    if (type == TL_ENTRY_PREFERENCES && (tl_law_fixes(version) & TL_LAW_FIX_TIME) == 0)
        for (uint32_t i = 0; i < body->preferences.zones.len / 2; i++)
            if (tl_zone_code(body->preferences.zones, i) >= TL_ZONE_CODE)
                return false;
    return tl_rules_have_type(version, type) &&
           tl_body_rules(tl_type_find(type)->body, body) <= version;
}

enum tl_status tl_rules_admit(struct tl_client *client, struct tl_bytes bytes,
                              enum tl_entry_origin origin, struct tl_why *why)
{
    uint32_t version = known_rules(client);
    struct tl_entry entry;
    union tl_body body;

    if (version >= TL_RULES_NEWEST || tl_entry_decode(&entry, &body, NULL, bytes) != TL_OK)
        return TL_OK;
    if (origin == TL_ENTRY_OF_OFFICE && begins_something(entry.type) && version < TL_RULES_OFFICE)
        version = TL_RULES_OFFICE;
    while (!is_understood(version, entry.type, &body))
        version++;
    return tl_rules_need(client, version, why);
}

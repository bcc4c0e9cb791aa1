/* Reads the table of who may do what. */
#include "tl/authority.h"

#include "tl/check.h"

/* The switch below names every type, which is how a missing row fails the build. */
#pragma GCC diagnostic error "-Wswitch"

enum tl_may tl_authority_cell(uint16_t type, enum tl_party party)
{
    TL_CHECK(party < TL_PARTIES);
    switch ((enum tl_type)type) {
#define CASE(name, a, b, c, d, e, f, g, h, i, j, k)                                                \
    case TL_ENTRY_##name:                                                                          \
        return (enum tl_may)((const uint8_t[TL_PARTIES]){                                          \
            TL_MAY_##a, TL_MAY_##b, TL_MAY_##c, TL_MAY_##d, TL_MAY_##e, TL_MAY_##f, TL_MAY_##g,    \
            TL_MAY_##h, TL_MAY_##i, TL_MAY_##j, TL_MAY_##k})[party];
#define LEDGER(name) case TL_ENTRY_##name:
#include "tl/authority.def"
#undef CASE
#undef LEDGER
    case TL_DECISION_POLICY_ADOPTED:
    case TL_DECISION_LAW_ADOPTED:
    case TL_DECISION_EPOCH_SCHEDULED:
    case TL_DECISION_SCORED:
    case TL_DECISION_MEMBER_NAMED:
    case TL_DECISION_INTEREST_ACCRUED:
    case TL_DECISION_FEE_ASSESSED:
    case TL_DECISION_BALANCE_ADJUSTED:
    case TL_DECISION_ALLOCATION:
    case TL_DECISION_REFUND_DUE:
    case TL_DECISION_PERMIT_RESULT:
    case TL_DECISION_ACDV_STATUS:
    case TL_DECISION_SETTLEMENT_TERMS:
    case TL_DECISION_SETTLEMENT_COMPLETED:
    case TL_DECISION_SETTLEMENT_VOID:
    case TL_DECISION_PLAN_TERMS:
    case TL_DECISION_INSTALMENT_KEPT:
    case TL_DECISION_INSTALMENT_MISSED:
    case TL_DECISION_PLAN_BROKEN:
    case TL_DECISION_PLAN_COMPLETED:
    case TL_DECISION_INSTALMENT_DUE:
    case TL_DECISION_PLAN_EXTENDED:
    case TL_DECISION_PROMISE_KEPT:
    case TL_DECISION_PROMISE_BROKEN:
    case TL_DECISION_PLACEMENT_OFFERED:
    case TL_DECISION_PLACEMENT_ACCEPTED:
    case TL_DECISION_PLACEMENT_RECALLED:
    case TL_DECISION_RECALL_ANNOUNCED:
    case TL_DECISION_INVENTORY_COMPARED:
    case TL_DECISION_REMITTANCE_SETTLED:
    case TL_DECISION_INVOICE_REDUCED:
    case TL_DECISION_COMMISSION_DUE:
    case TL_DECISION_FURNISH_ELIGIBLE:
    case TL_DECISION_CHARGED_OFF:
    case TL_DECISION_RECOVERY_POSTED:
    case TL_DECISION_TITLE_PASSED:
    case TL_DECISION_BALANCE_BOUGHT:
    case TL_DECISION_VIOLATION:
    case TL_DECISION_RESTATEMENT:
    case TL_DECISION_KPI_SNAPSHOT:
    case TL_DECISION_STAGE_CHANGED:
    case TL_DECISION_ACTION_DUE:
    case TL_DECISION_DENIED:
    case TL_DECISION_DUPLICATE:
    case TL_DECISION_ALERT:
    case TL_DECISION_DEFERRED:
    case TL_DECISION_REVIEW_DUE:
    case TL_DECISION_VAULT_GRANTED:
    case TL_DECISION_VAULT_REVOKED:
    case TL_DECISION_DOCUMENT_INHERITED:
    case TL_DECISION_ERASURE_ORDERED:
    case TL_DECISION_ERASED:
        break;
    }
    return TL_MAY_NO;
}

const char *tl_party_words(enum tl_party party)
{
    static const char *const words[TL_PARTIES] = {
        [TL_PARTY_OWNER] = "the owner",
        [TL_PARTY_HOLDER] = "the agency that holds the debt",
        [TL_PARTY_OFFERED] = "the agency that is offered the debt",
        [TL_PARTY_BUYER] = "the buyer",
        [TL_PARTY_FORMER] = "a former holder",
        [TL_PARTY_BUREAU] = "a bureau that was furnished",
        [TL_PARTY_PROCESSOR] = "an engaged processor",
        [TL_PARTY_GATEWAY] = "an engaged gateway",
        [TL_PARTY_ADMIN] = "an engaged administrator",
        [TL_PARTY_PAYEE] = "a member that received a payment",
        [TL_PARTY_KEEPER] = "a member that had the personal data",
    };

    TL_CHECK(party < TL_PARTIES);
    return words[party];
}

/* Decisions hold these words, so they never change. */
const char *tl_may_words(enum tl_may cell)
{
    switch (cell) {
    case TL_MAY_NO:
    case TL_MAY_YES:
        break;
    case TL_MAY_NAMED:
        return "without custody, a payment needs a reference or a name, so that it can be reversed";
    case TL_MAY_OWN:
        return "without custody, a member corrects only money that it received";
    case TL_MAY_NO_FEE:
        return "this member corrects only a payment that it received, and charges no fee";
    case TL_MAY_CLIENT:
        return "a processor corrects only a payment that it or a member that engaged it received";
    case TL_MAY_ADDS:
        return "without custody, a member only adds a protection, and shortens or replaces none";
    case TL_MAY_LINE:
        return "without custody, a member only answers for its own tradeline, and changes no "
               "balance";
    case TL_MAY_BLOCK:
        return "a bureau ends only its own block or report";
    case TL_MAY_PAST:
        return "a former holder's contact is recorded and judged, but completes no step and starts "
               "no deadline";
    }
    return "";
}

uint32_t tl_case_holders(const struct tl_case *c)
{
    if (c->placements == 0)
        return 0;
    return (c->holders | c->tradelines | tl_member_bit(c->earner)) & ~tl_member_bit(c->owner);
}

/* The guest's word in `guest_holders`; 0: it has none. */
static uint32_t holder_word(const struct tl_case *c, uint32_t guest)
{
    for (size_t at = 0; at + 4u <= c->guest_holders.len; at += 4u) {
        const uint32_t word = tl_get_u32be(c->guest_holders.ptr + at);

        if ((word & ~TL_GUEST_WAS_PAID) == guest)
            return word;
    }
    return 0;
}

bool tl_case_was_held_by(const struct tl_case *c, uint32_t party)
{
    return tl_is_guest(party) ? holder_word(c, party) != 0
                              : (tl_case_holders(c) & tl_member_bit(party)) != 0;
}

bool tl_case_has_left(const struct tl_case *c, uint32_t party)
{
    return party != c->holder && tl_case_was_held_by(c, party);
}

bool tl_case_was_paid_to(const struct tl_case *c, uint32_t party)
{
    return tl_is_guest(party)
               ? party == c->owner || (holder_word(c, party) & TL_GUEST_WAS_PAID) != 0
               : (c->receivers & tl_member_bit(party)) != 0;
}

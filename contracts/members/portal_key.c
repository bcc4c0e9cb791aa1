/* The entries that the key of the debtor's page may write. */
#include "tl/portal_key.h"

static bool any(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    (void)b;
    return true;
}

/* It has a name, so that a chargeback or a person can take it back. */
static bool is_processed(const struct tl_entry *e, struct tl_bytes name, uint8_t method)
{
    return (method == TL_PAY_CARD || method == TL_PAY_TRANSFER || method == TL_PAY_DIRECT_DEBIT) &&
           (name.len != 0 || e->ext_ref.len != 0);
}

static bool processed_payment(const struct tl_entry *e, const union tl_body *b)
{
    return is_processed(e, b->payment.payment, b->payment.method);
}

static bool processed_share(const struct tl_entry *e, const union tl_body *b)
{
    return is_processed(e, b->share.payment, b->share.method);
}

static bool without_fee(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->reversal.fee_minor == 0;
}

/* Where the contract was signed and where the debtor lives decide the venue of a suit. */
static bool without_venue(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->preferences.signed_in.len == 0 && b->preferences.residence.len == 0;
}

static bool about_own_contact(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->consent.scope != TL_CONSENT_THIRD_PARTY && b->consent.scope != TL_CONSENT_DATA;
}

static bool own_or_wrong(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->address.basis == TL_ADDRESS_USED || b->address.basis == TL_ADDRESS_WRONG;
}

static bool direct_dispute(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->dispute.regime != TL_REGIME_FCRA_ACDV && b->dispute.regime != TL_REGIME_APPEAL;
}

/* Its reason could never be erased from the ledger. */
static bool short_pause(const struct tl_entry *e, const union tl_body *b)
{
    return b->hardship.reason == TL_HARDSHIP_OTHER && b->hardship.until_on >= e->value_date &&
           b->hardship.until_on <= e->value_date + TL_PORTAL_HARDSHIP_DAYS;
}

static bool reported_hold(const struct tl_entry *e, const union tl_body *b)
{
    const uint32_t holds = 1u << TL_HOLD_CEASE | 1u << TL_HOLD_BANKRUPTCY_STAY |
                           1u << TL_HOLD_DECEASED | 1u << TL_HOLD_SCRA | 1u << TL_HOLD_ATTORNEY |
                           1u << TL_HOLD_FRAUD_INVESTIGATION | 1u << TL_HOLD_MANUAL;

    (void)e;
    return (holds >> b->hold.hold & 1u) != 0;
}

static bool opts_in_again(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->protection_end.protection == TL_PROTECTION_OPT_OUT &&
           b->protection_end.reason == TL_GROUND_WITHDRAWN;
}

/* A RECORD that names a kind of task completes that task, and may start a demand's deadline. */
static bool about_no_task(const struct tl_entry *e, const union tl_body *b)
{
    uint8_t kind;

    (void)e;
    return !tl_name_find(&tl_action_kind_names, b->record.act, &kind);
}

static bool no_evidence_of_debt(const struct tl_entry *e, const union tl_body *b)
{
    (void)e;
    return b->document.kind == TL_DOCUMENT_OTHER || b->document.kind == TL_DOCUMENT_LETTER;
}

static const struct {
    uint16_t type;
    bool (*with)(const struct tl_entry *e, const union tl_body *b);
} allowed[] = {
    {TL_ENTRY_PAYMENT, processed_payment},
    {TL_ENTRY_PAYMENT_SHARE, processed_share},
    {TL_ENTRY_PAYMENT_STARTED, any},
    {TL_ENTRY_PAYMENT_REVERSAL, without_fee}, /* of a payment by such a key: payments.c */
    {TL_ENTRY_REFUND_PAID, any},              /* of money that is over, never of a credit */
    {TL_ENTRY_AUTOPAY_AUTHORISE, any},
    {TL_ENTRY_AUTOPAY_REVOKE, any},
    {TL_ENTRY_CONTACT_INBOUND, any},
    {TL_ENTRY_PREFERENCES, without_venue},
    {TL_ENTRY_PREFERENCES_END, any},
    {TL_ENTRY_ZONES_FOUND, any},
    {TL_ENTRY_MOVED, any},
    {TL_ENTRY_QUIET_DAYS, any},
    {TL_ENTRY_CONSENT, about_own_contact},
    {TL_ENTRY_CONSENT_REVOKE, any},
    {TL_ENTRY_HOURS_CONSENT, any},
    {TL_ENTRY_CEASE_COMMUNICATION, any},
    {TL_ENTRY_REFUSAL_TO_PAY, any},
    {TL_ENTRY_ATTORNEY_REPRESENTED, any},
    {TL_ENTRY_OPT_OUT, any},
    {TL_ENTRY_ADDRESS, own_or_wrong},
    {TL_ENTRY_WRONG_NUMBER, any},
    {TL_ENTRY_CREDITOR_REQUEST, any},
    {TL_ENTRY_DISPUTE_OPENED, direct_dispute},
    {TL_ENTRY_BILLING_ERROR, any},
    {TL_ENTRY_DISPUTE_INFORMATION, any},
    /* It makes no offer: a debtor answers one, or chooses from the policy's menu. */
    {TL_ENTRY_SETTLEMENT_COUNTER, any},
    {TL_ENTRY_SETTLEMENT_ACCEPT, any},
    {TL_ENTRY_SETTLEMENT_CHOSEN, any},
    {TL_ENTRY_PLAN_ACCEPT, any},
    {TL_ENTRY_PLAN_CHOSEN, any},
    {TL_ENTRY_PLAN_CHANGE, any},
    {TL_ENTRY_PLAN_CUSTOM, any},
    {TL_ENTRY_PLAN_MOVE, any},
    {TL_ENTRY_PROMISE_TO_PAY, any},
    {TL_ENTRY_HARDSHIP, short_pause}, /* it never shortens one: holds.c */
    {TL_ENTRY_IDTHEFT_REPORT, any},
    {TL_ENTRY_HOLD_SET, reported_hold},
    {TL_ENTRY_PROTECTION_ENDED, opts_in_again},
    {TL_ENTRY_RECORD, about_no_task},
    {TL_ENTRY_VAULT_PUT, any},
    {TL_ENTRY_DOCUMENT_ATTACHED, no_evidence_of_debt},
};

bool tl_portal_may_write(const struct tl_entry *entry, const union tl_body *body)
{
    for (size_t i = 0; i < sizeof allowed / sizeof allowed[0]; i++) {
        if (allowed[i].type == entry->type)
            return allowed[i].with(entry, body);
    }
    return false;
}

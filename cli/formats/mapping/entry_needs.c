/* Which fields each type of entry cannot do without, and which of them are missing. */
#include "entry_needs.h"

#include "tl/basics.h"

static const struct {
    uint16_t type;
    const char *field;
} needs[] = {
    {TL_ENTRY_AGREEMENT, "currency"},
    {TL_ENTRY_AGREEMENT, "policy"},
    {TL_ENTRY_CHARGE, "amount_minor"},
    {TL_ENTRY_ADJUSTMENT, "amount_minor"},
    {TL_ENTRY_PAYMENT, "amount_minor"},
    {TL_ENTRY_PAYMENT_SHARE, "amount_minor"},
    {TL_ENTRY_REFUND_PAID, "amount_minor"},
    {TL_ENTRY_PROMISE_TO_PAY, "amount_minor"},
    {TL_ENTRY_SETTLEMENT_OFFER, "amount_minor"},
    {TL_ENTRY_PLAN_OFFER, "amount_minor"},
};

uint64_t tl_entry_bit(const struct tl_type_info *type, const struct tl_field *field)
{
    size_t at = (size_t)(field - type->body->fields);

    return at < 64u ? UINT64_C(1) << at : 0;
}

const char *tl_entry_lacks(const struct tl_type_info *type, uint64_t given)
{
    /* A dispute may lack a name, but not all that it is about. */
    if (type->code == TL_ENTRY_DISPUTE_OPENED && given == 0)
        return "dispute";
    for (size_t i = 0; i < TL_COUNT(needs); i++) {
        const struct tl_field *field =
            needs[i].type == type->code ? tl_record_field(type->body, tl_bytes_str(needs[i].field))
                                        : NULL;

        if (field != NULL && (given & tl_entry_bit(type, field)) == 0)
            return needs[i].field;
    }
    return NULL;
}

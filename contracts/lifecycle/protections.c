/* Which protections stand, and which one an entry asks for. */
#include "protections.h"

#include "lifecycle.h"

#include "tl/law.h"

#include <string.h>

uint64_t tl_guards_of(const struct work *w, uint8_t debtor)
{
    const struct tl_debtor *d = &w->facets.debtor[debtor].d;
    const uint32_t own = d->holds & ~BIT(BANKRUPTCY_STAY);
    const uint32_t stay = d->chapter != 0 ? BIT(BANKRUPTCY_STAY) : 0u;

    return (w->c.fact_holds & ~TL_PERSONAL_HOLDS) | own | stay |
           (uint64_t)w->c.manual_holds << GUARD_MANUAL | (uint64_t)d->closed << GUARD_OPT_OUT |
           (uint64_t)d->wrong_number << GUARD_WRONG_NUMBER;
}

static uint8_t hold_asked(uint16_t type)
{
    static const struct {
        uint16_t type;
        uint8_t hold;
    } holds[] = {{TL_ENTRY_ATTORNEY_REPRESENTED, TL_HOLD_ATTORNEY},
                 {TL_ENTRY_BANKRUPTCY_FILED, TL_HOLD_BANKRUPTCY_STAY},
                 {TL_ENTRY_DECEASED, TL_HOLD_DECEASED},
                 {TL_ENTRY_SCRA_ACTIVE, TL_HOLD_SCRA},
                 {TL_ENTRY_IDTHEFT_REPORT, TL_HOLD_FRAUD_INVESTIGATION},
                 {TL_ENTRY_IDTHEFT_BLOCK, TL_HOLD_IDTHEFT_BLOCK},
                 {TL_ENTRY_TRAFFICKING_BLOCK, TL_HOLD_TRAFFICKING_BLOCK},
                 {TL_ENTRY_HARDSHIP, TL_HOLD_HARDSHIP},
                 {TL_ENTRY_DISASTER, TL_HOLD_DISASTER},
                 {TL_ENTRY_REGULATOR_HOLD, TL_HOLD_REGULATOR},
                 {TL_ENTRY_MORATORIUM, TL_HOLD_MORATORIUM_UK}};

    for (size_t i = 0; i < sizeof holds / sizeof holds[0]; i++) {
        if (holds[i].type == type)
            return holds[i].hold;
    }
    return GUARD_NONE;
}

uint8_t tl_guard_asked(const struct tl_entry *e, const union tl_body *b)
{
    switch (e->type) {
    case TL_ENTRY_CEASE_COMMUNICATION:
    case TL_ENTRY_REFUSAL_TO_PAY:
        return b->cease.written ? (uint8_t)TL_HOLD_CEASE : (uint8_t)GUARD_NONE;
    case TL_ENTRY_BANKRUPTCY_DISCHARGED:
        return b->discharge.in_scope ? (uint8_t)TL_HOLD_DISCHARGED : (uint8_t)GUARD_NONE;
    case TL_ENTRY_HOLD_SET:
        return (uint8_t)(GUARD_MANUAL + b->hold.hold);
    case TL_ENTRY_OPT_OUT:
        return (uint8_t)(GUARD_OPT_OUT + b->opt_out.channel);
    case TL_ENTRY_WRONG_NUMBER:
        return GUARD_WRONG_NUMBER;
    case TL_ENTRY_ADDRESS:
        return b->address.basis == TL_ADDRESS_WRONG && b->address.channel == TL_CHANNEL_CALL
                   ? GUARD_WRONG_NUMBER
                   : GUARD_NONE;
    }
    return hold_asked(e->type);
}

bool tl_guard_is_personal(uint8_t guard)
{
    return guard < GUARD_MANUAL ? (TL_PERSONAL_HOLDS >> guard & 1u) != 0 : guard >= GUARD_OPT_OUT;
}

uint8_t tl_entry_debtor(const struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    const struct tl_record *body = tl_type_find(e->type)->body;
    const uint32_t debtors = tl_facets_debtors(&w->facets);

    for (size_t i = 0; debtors > 1 && i < body->count; i++) {
        const struct tl_field *field = &body->fields[i];
        const uint8_t *at = (const uint8_t *)b + field->offset;

        if (field->kind == TL_FIELD_U8 && strcmp(field->name, "debtor") == 0)
            return *at < debtors ? *at : 0;
    }
    return 0;
}

/* The records of guests, and what a guest may write. */
#include "tl/guest.h"

#include "tl/check.h"

TL_DEFINE_RECORD(tl_guest_terms, TL_GUEST_TERMS_FIELDS)
TL_DEFINE_RECORD(tl_guest, TL_GUEST_FIELDS)

struct tl_state_key tl_key_guest(uint32_t guest)
{
    struct tl_state_key key = {{TL_STATE_GUEST}, 5};

    TL_CHECK(tl_is_guest(guest));
    tl_put_u32be(key.b + 1, guest);
    return key;
}

struct tl_state_key tl_key_guest_shares(uint32_t host)
{
    TL_CHECK(host < TL_MEMBERS_MAX);
    return (struct tl_state_key){{TL_STATE_GUEST, (uint8_t)host}, 2};
}

struct tl_guest_terms tl_guest_terms_on(const struct tl_guest *guest, int32_t on)
{
    struct tl_list list = guest->terms;
    struct tl_guest_terms found = {0};
    struct tl_guest_terms one;

    for (bool first = true; tl_list_next(&list, &tl_guest_terms_record, &one); first = false) {
        if (first || one.from_on <= on)
            found = one;
    }
    return found;
}

bool tl_guest_may_write(uint16_t type)
{
    const struct tl_type_info *info = tl_type_find(type);

    switch (type) {
    case TL_ENTRY_LICENCE:
    case TL_ENTRY_MANDATE:
    case TL_ENTRY_PLACEMENT_STANDING:
    case TL_ENTRY_REMITTANCE:
    case TL_ENTRY_REMITTANCE_RECEIVED:
    case TL_ENTRY_INVOICE_PAID:
        return true;
    case TL_ENTRY_FURNISHED:
    case TL_ENTRY_FURNISH_CORRECT:
    case TL_ENTRY_FURNISH_DELETE:
    case TL_ENTRY_ACDV_REQUEST:
    case TL_ENTRY_ACDV_RESPONSE:
    case TL_ENTRY_ACDV_OPENED:
    case TL_ENTRY_ACDV_DOCUMENT:
    case TL_ENTRY_ACDV_ANSWER:
    case TL_ENTRY_TRADELINE_CERTIFIED:
    case TL_ENTRY_DEBT_SALE:
    case TL_ENTRY_DEBT_SALE_ACCEPT:
    case TL_ENTRY_DEBT_SALE_WITHDRAW:
    case TL_ENTRY_DEBT_SALE_DECLINE:
    case TL_ENTRY_DEBT_BUYBACK:
    case TL_ENTRY_DEBT_BUYBACK_ACCEPT:
    case TL_ENTRY_ERASURE_ATTESTED: /* the host keeps the data */
        return false;
    }
    return info != NULL && info->about_case && !info->derived;
}

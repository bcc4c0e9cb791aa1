/* tl/party.h -- the parties to debts: members, and the guests that they host (ADR 125).
 *
 * A party is a number.  A member's is its place, below TL_MEMBERS_MAX.  A guest's is
 *
 *   serial * 256 + kind * 32 + the host's place          with a serial from 1
 *
 * so its host, its roles and its id, such as "guest_31604481", need no lookup.  A member's id
 * cannot have that form.  Whether a guest exists is in the state (tl/guest.h).
 *
 * A guest has no key, node or bit of its own.  Whatever concerns nodes, such as who may read a leaf
 * or keeps personal data, uses tl_host_of.  Never put a party into a byte, or shift by it.  Pure.
 */
#ifndef TL_PARTY_H
#define TL_PARTY_H

#include "tl/genesis_schema.h"
#include "tl/limits.h"

#define TL_GUEST_FIRST      256u
#define TL_GUEST_SERIAL_MAX 999999u
#define TL_PARTY_LAST       (TL_GUEST_SERIAL_MAX * 256u + 127u)
static_assert(TL_MEMBERS_MAX == 32, "five bits of a guest's number are its host's place");

enum tl_guest_kind {
    TL_GUEST_CREDITOR = 0,
    TL_GUEST_AGENCY = 1,
    TL_GUEST_LAW_FIRM = 2,
    TL_GUEST_DEBT_BUYER = 3
};
extern const struct tl_names tl_guest_kind_names;

static inline uint32_t tl_guest_number(uint32_t serial, enum tl_guest_kind kind, uint32_t host)
{
    return serial << 8 | (uint32_t)kind << 5 | host;
}

static inline bool tl_is_guest(uint32_t party)
{
    return party >= TL_GUEST_FIRST && party <= TL_PARTY_LAST && (party & 0x80u) == 0;
}

/* False for the numbers that stand for nobody, such as 32 and 255. */
static inline bool tl_is_party(uint32_t party)
{
    return party < TL_MEMBERS_MAX || tl_is_guest(party);
}

static inline enum tl_guest_kind tl_guest_kind_of(uint32_t guest)
{
    return (enum tl_guest_kind)(guest >> 5 & 3u);
}

/* A guest that owns debts, and places them with its host. */
static inline bool tl_is_client(uint32_t party)
{
    return tl_is_guest(party) && (tl_guest_kind_of(party) == TL_GUEST_CREDITOR ||
                                  tl_guest_kind_of(party) == TL_GUEST_DEBT_BUYER);
}

/* The member whose node acts for a party.  A member, or nobody, stays as it is. */
static inline uint8_t tl_host_of(uint32_t party)
{
    return (uint8_t)(party >= TL_GUEST_FIRST ? party & 31u : party);
}

/* A member's bit in a bitmap of members; 0 for a guest or nobody. */
static inline uint32_t tl_member_bit(uint32_t party)
{
    return party < TL_MEMBERS_MAX ? UINT32_C(1) << party : 0;
}

static inline uint32_t tl_host_bit(uint32_t party)
{
    return tl_member_bit(tl_host_of(party));
}

/* A set of parties in 64 bits: any members, and in the upper half at most one guest.  A debt has
 * no more than one guest as its owner and holder.  A bitmap of members is such a set. */
#define TL_PARTY_SET_ALL UINT64_MAX

/* A guest takes the place of the set's last one. */
static inline uint64_t tl_party_set_add(uint64_t set, uint32_t party)
{
    return party >= TL_GUEST_FIRST && set != TL_PARTY_SET_ALL
               ? (uint64_t)party << 32 | (uint32_t)set
               : set | tl_member_bit(party);
}

static inline uint64_t tl_party_set_of(uint32_t party)
{
    return tl_party_set_add(0, party);
}

static inline bool tl_party_set_has(uint64_t set, uint32_t party)
{
    return party >= TL_GUEST_FIRST ? set == TL_PARTY_SET_ALL || set >> 32 == party
                                   : (set & tl_member_bit(party)) != 0;
}

uint16_t tl_guest_roles(uint32_t guest);

struct tl_party_name {
    char id[TL_MEMBER_ID_MAX + 1u];
    uint16_t roles;
};

void tl_guest_name(uint32_t guest, struct tl_party_name *out);
/* False: `id` is not a guest's, as tl_guest_name writes it. */
TL_MUST_USE bool tl_guest_find(struct tl_bytes id, uint32_t *guest);

/* These two take a member of `members`, or a guest of one.  False: it is neither, and the name is
 * empty. */
bool tl_party_name(const struct tl_genesis *members, uint32_t party, struct tl_party_name *out);
TL_MUST_USE bool tl_party_find(const struct tl_genesis *members, struct tl_bytes id,
                               uint32_t *party);

/* In a key or a hash a member is one byte, and a guest is 0xff and its number as u32be.
 * tl_party_put gives how many bytes it wrote. */
#define TL_PARTY_BYTES_MAX 5u
uint8_t tl_party_put(uint8_t *out, uint32_t party);
/* Takes a party off the front of `bytes`.  False: they begin with none. */
TL_MUST_USE bool tl_party_take(struct tl_bytes *bytes, uint32_t *party);

#endif

/* Where the contract keeps what in the state. */
#include "tl/keys.h"
#include "tl/case.h"
#include "tl/check.h"
#include "tl/hash.h"
#include "tl/vault.h"

#include <string.h>

static_assert(TL_STATE_DUE == TL_KEY_INDEX && TL_STATE_HISTORY == TL_KEY_BY_LEAF,
              "the store tunes its files to these classes");

struct tl_bytes tl_state_key_bytes(const struct tl_state_key *key)
{
    return tl_bytes(key->b, key->len);
}

void tl_state_expect(const struct tl_overlay *state, struct tl_state_key key)
{
    tl_overlay_expect(state, tl_state_key_bytes(&key));
}

static struct tl_state_key make(enum tl_state_prefix prefix, struct tl_bytes rest)
{
    struct tl_state_key key = {{(uint8_t)prefix}, (uint8_t)(1 + rest.len)};

    TL_CHECK(rest.len < TL_STATE_KEY_MAX);
    if (rest.len != 0)
        memcpy(key.b + 1, rest.ptr, rest.len);
    return key;
}

struct tl_state_key tl_key_case(const struct tl_id *id)
{
    return make(TL_STATE_CASE, tl_bytes(id->b, sizeof id->b));
}

struct tl_state_key tl_key_debt(const struct tl_id *debt_id)
{
    return make(TL_STATE_DEBT, tl_bytes(debt_id->b, sizeof debt_id->b));
}

struct tl_state_key tl_key_author(const struct tl_pubkey *author)
{
    return make(TL_STATE_AUTHOR, tl_bytes(author->b, sizeof author->b));
}

struct tl_state_key tl_key_policy(const struct tl_hash *hash)
{
    return make(TL_STATE_POLICY, tl_bytes(hash->b, sizeof hash->b));
}

/* Names may be longer than a key: their hash stands for them. */
struct tl_state_key tl_key_policy_name(struct tl_bytes name)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/policyname/v1", name);
    return make(TL_STATE_NAME, tl_bytes(hash.b, sizeof hash.b));
}

struct tl_state_key tl_key_policy_adopted(struct tl_bytes name)
{
    struct tl_state_key key = tl_key_policy_name(name);

    key.b[0] = TL_STATE_ADOPTED;
    return key;
}

struct tl_state_key tl_key_policies_coming(void)
{
    return make(TL_STATE_COMING, TL_BYTES_NONE);
}

struct tl_state_key tl_key_law_book(void)
{
    return make(TL_STATE_TABLE, TL_BYTES_NONE);
}

struct tl_state_key tl_key_law_table(const struct tl_hash *hash)
{
    return make(TL_STATE_TABLE, tl_bytes(hash->b, sizeof hash->b));
}

struct tl_state_key tl_key_kpi(void)
{
    return make(TL_STATE_KPI, TL_BYTES_NONE);
}

struct tl_state_key tl_key_inventory(uint16_t currency, uint8_t owner, uint8_t agency, uint8_t by)
{
    const uint8_t b[] = {(uint8_t)(currency >> 8), (uint8_t)currency, owner, agency, by};

    return make(TL_STATE_INVENTORY, tl_bytes(b, sizeof b));
}

struct tl_state_key tl_key_card(struct tl_bytes policy, bool shadow)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, shadow ? "tallystick/shadowcard/v1" : "tallystick/card/v1", policy);
    return make(TL_STATE_CARD, tl_bytes(hash.b, sizeof hash.b));
}

struct tl_state_key tl_key_clock(void)
{
    return make(TL_STATE_CLOCK, TL_BYTES_NONE);
}

struct tl_state_key tl_key_guilt(uint8_t kind, uint64_t epoch, uint64_t view, uint8_t member)
{
    uint8_t rest[18] = {kind};

    tl_put_u64be(rest + 1, epoch);
    tl_put_u64be(rest + 9, view);
    rest[17] = member;
    return make(TL_STATE_GUILT, tl_bytes(rest, sizeof rest));
}

struct tl_state_key tl_key_motion(uint32_t slot)
{
    uint8_t index = (uint8_t)slot;

    TL_CHECK((slot & ~0xc0u) < TL_MEMBERS_MAX);
    return make(TL_STATE_MOTION, tl_bytes(&index, 1));
}

static struct tl_state_key of_party(enum tl_state_prefix prefix, uint32_t party)
{
    uint8_t rest[TL_PARTY_BYTES_MAX];
    const size_t len = tl_party_put(rest, party);

    return make(prefix, tl_bytes(rest, len));
}

struct tl_state_key tl_key_standing(uint32_t member)
{
    return of_party(TL_STATE_STANDING, member);
}

struct tl_state_key tl_key_licence(uint32_t member)
{
    return of_party(TL_STATE_LICENCE, member);
}

void tl_payment_name(struct tl_hash *out, struct tl_bytes payment)
{
    tl_hash_domain(out, "tallystick/payment/v1", payment);
}

struct tl_state_key tl_key_payment(const struct tl_id *id, const struct tl_hash *name)
{
    uint8_t rest[TL_ID_BYTES + TL_HASH_BYTES];

    memcpy(rest, id->b, TL_ID_BYTES);
    memcpy(rest + TL_ID_BYTES, name->b, TL_HASH_BYTES);
    return make(TL_STATE_PAYMENT, tl_bytes(rest, sizeof rest));
}

struct tl_state_key tl_key_schedule(const struct tl_id *id)
{
    return make(TL_STATE_SCHEDULE, tl_bytes(id->b, sizeof id->b));
}

struct tl_state_key tl_key_deal(const struct tl_id *id)
{
    return make(TL_STATE_DEAL, tl_bytes(id->b, sizeof id->b));
}

struct tl_state_key tl_key_traces(const struct tl_id *id)
{
    return make(TL_STATE_TRACES, tl_bytes(id->b, sizeof id->b));
}

struct tl_state_key tl_key_transit(const struct tl_id *id)
{
    return make(TL_STATE_TRANSIT, tl_bytes(id->b, sizeof id->b));
}

struct tl_state_key tl_key_statement(uint16_t currency, uint32_t receiver, uint32_t owner,
                                     enum tl_remit_mode mode, uint32_t period)
{
    uint8_t rest[7u + 2u * TL_PARTY_BYTES_MAX];
    size_t len = 2;

    tl_put_u16be(rest, currency);
    len += tl_party_put(rest + len, receiver);
    len += tl_party_put(rest + len, owner);
    rest[len] = (uint8_t)mode;
    tl_put_u32be(rest + len + 1u, period);
    return make(TL_STATE_STATEMENT, tl_bytes(rest, len + 5u));
}

struct tl_state_key tl_key_account(uint16_t currency, uint8_t account, uint8_t member)
{
    uint8_t rest[4];

    tl_put_u16be(rest, currency);
    rest[2] = account;
    rest[3] = member;
    return make(TL_STATE_LEDGER, tl_bytes(rest, sizeof rest));
}

/* The sign bit is flipped so that bytes sort as dates do. */
struct tl_state_key tl_key_due(int32_t date, const struct tl_id *id)
{
    uint8_t rest[4 + TL_ID_BYTES];

    tl_put_u32be(rest, (uint32_t)date ^ 0x80000000u);
    memcpy(rest + 4, id->b, TL_ID_BYTES);
    return make(TL_STATE_DUE, tl_bytes(rest, sizeof rest));
}

int32_t tl_key_due_case(struct tl_id *id, struct tl_bytes key)
{
    TL_CHECK(key.len == 1 + 4 + TL_ID_BYTES);
    memcpy(id->b, key.ptr + 1 + 4, TL_ID_BYTES);
    return (int32_t)(tl_get_u32be(key.ptr + 1) ^ 0x80000000u);
}

struct tl_state_key tl_key_history(uint64_t leaf)
{
    uint8_t rest[8];

    tl_put_u64be(rest, leaf);
    return make(TL_STATE_HISTORY, tl_bytes(rest, sizeof rest));
}

struct tl_state_key tl_key_vault(const struct tl_id *id)
{
    return make(TL_STATE_VAULT, tl_bytes(id->b, sizeof id->b));
}

struct tl_state_key tl_key_of_key(const struct tl_pubkey *key)
{
    return make(TL_STATE_KEY, tl_bytes(key->b, sizeof key->b));
}

struct tl_state_key tl_key_vault_event(uint64_t leaf)
{
    uint8_t rest[8];

    tl_put_u64be(rest, leaf);
    return make(TL_STATE_VAULT_EVENT, tl_bytes(rest, sizeof rest));
}

struct tl_state_key tl_key_erasure(uint64_t leaf)
{
    uint8_t rest[8];

    tl_put_u64be(rest, leaf);
    return make(TL_STATE_ERASURE, tl_bytes(rest, sizeof rest));
}

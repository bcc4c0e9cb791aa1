/* Reads an announcement, and holds it to its member's key.  See announcement.h. */
#include "announcement.h"

#include "tl/address.h"
#include "tl/check.h"
#include "tl/hash.h"

#define ADDRESS_DOMAIN "tallystick/address/v1"

void tl_announcement_hash(struct tl_hash *out, const struct tl_announcement *announcement,
                          const struct tl_hash *chain_id)
{
    struct tl_announcement bare = *announcement;
    uint8_t bytes[TL_HASH_BYTES + TL_ANNOUNCEMENT_BYTES];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    bare.sig = (struct tl_sig){{0}};
    tl_buf_put(&buf, chain_id->b, TL_HASH_BYTES);
    tl_record_write(&tl_announcement_record, &bare, &buf);
    TL_CHECK(!buf.full);
    tl_hash_domain(out, ADDRESS_DOMAIN, tl_buf_bytes(&buf));
}

bool tl_announcement_read(struct tl_announcement *out, struct tl_bytes body)
{
    return tl_record_decode(&tl_announcement_record, out, body) == TL_OK && out->number != 0 &&
           tl_address_check(out->address, NULL) == TL_OK;
}

bool tl_announcement_holds(const struct tl_announcement *announcement,
                           const struct tl_genesis *genesis, const struct tl_hash *chain_id)
{
    struct tl_member member;
    struct tl_hash hash;

    tl_announcement_hash(&hash, announcement, chain_id);
    return tl_genesis_member(genesis, announcement->member, &member) &&
           tl_sig_verify(&announcement->sig, tl_bytes(hash.b, sizeof hash.b),
                         &member.consensus_key) == TL_OK;
}

/* Any bytes can be read as an announcement of an address.  What is accepted has an address that a
 * node can dial, is written again as the same bytes, and has a hash that depends on its number. */
#include "fuzz.h"

#include "net/announcement.h"
#include "tl/address.h"
#include "tl/hash.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct tl_hash chain_id = {{1}};
    uint8_t again[TL_ANNOUNCEMENT_BYTES];
    struct tl_buf buf = tl_buf(again, sizeof again);
    struct tl_announcement announcement;
    struct tl_address address;
    struct tl_hash hash;
    struct tl_hash other;

    if (!tl_announcement_read(&announcement, tl_bytes(data, size)))
        return 0;
    tl_record_write(&tl_announcement_record, &announcement, &buf);
    tl_announcement_hash(&hash, &announcement, &chain_id);
    announcement.number++;
    tl_announcement_hash(&other, &announcement, &chain_id);
    if (buf.full || !tl_bytes_eq(tl_buf_bytes(&buf), tl_bytes(data, size)) ||
        announcement.member >= TL_MEMBERS_MAX ||
        !tl_address_split(&address, announcement.address) ||
        strpbrk(address.host, " \n/*") != NULL || tl_hash_eq(&hash, &other))
        abort();
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const addresses[] = {"node.example.com:7001", "192.0.2.1:1",
                                            "[2001:db8::1]:65535"};
    struct tl_announcement announcement = {.member = (uint8_t)gen_below(gen, TL_MEMBERS_MAX)};
    struct tl_buf buf = tl_buf(out, cap);

    announcement.number = 1u + gen_below(gen, UINT64_C(1) << 50);
    announcement.address =
        tl_bytes_str(addresses[gen_below(gen, sizeof addresses / sizeof addresses[0])]);
    tl_record_write(&tl_announcement_record, &announcement, &buf);
    return buf.len;
}

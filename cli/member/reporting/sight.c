/* Names the sights that keys share. */
#include "sight.h"

#include "tl/hash.h"

#include <string.h>

struct tl_pubkey tl_sight_id(enum tl_sight sight, const char *member)
{
    static const char *const domains[] = {[TL_SIGHT_SOLE] = "tallystick/sight/sole",
                                          [TL_SIGHT_MEMBER] = "tallystick/sight/member",
                                          [TL_SIGHT_AUDIT] = "tallystick/sight/audit"};
    struct tl_pubkey id;
    struct tl_hash hash;

    tl_hash_domain(&hash, domains[sight], tl_bytes_str(member));
    (void)memcpy(id.b, hash.b, sizeof id.b);
    return id;
}

struct tl_pubkey tl_sight_of(const struct tl_genesis *names, const struct tl_pubkey *key,
                             const char *member)
{
    struct tl_author author;

    if (names->members.count == 1)
        return tl_sight_id(TL_SIGHT_SOLE, member);
    if (!tl_genesis_author(names, key, &author))
        return *key;
    return tl_sight_id((author.rights & TL_RIGHT_AUDIT) != 0 ? TL_SIGHT_AUDIT : TL_SIGHT_MEMBER,
                       member);
}

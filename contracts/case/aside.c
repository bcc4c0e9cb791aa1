/* The marks of cases that are set aside.  See aside.h. */
#include "tl/aside.h"

#include <string.h>

#define STATE_ASIDE 'W'

struct tl_state_key tl_key_aside(uint8_t owner, const struct tl_id *id)
{
    struct tl_state_key key = {{STATE_ASIDE, owner}, 2 + TL_ID_BYTES};

    memcpy(key.b + 2, id->b, TL_ID_BYTES);
    return key;
}

static bool count_one(void *count, struct tl_bytes key, struct tl_bytes value)
{
    (void)key;
    (void)value;
    ++*(uint64_t *)count;
    return true;
}

enum tl_status tl_aside_count(struct tl_overlay *state, uint8_t owner, uint64_t *count)
{
    const uint8_t from[] = {STATE_ASIDE, owner};
    const uint8_t to[] = {STATE_ASIDE, (uint8_t)(owner + 1u)};

    *count = 0;
    return tl_overlay_scan(state, tl_bytes(from, sizeof from), tl_bytes(to, sizeof to), count_one,
                           count);
}

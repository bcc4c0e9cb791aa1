/* The record of a tradeline's trail, and its key. */
#include "tl/trail.h"

TL_DEFINE_RECORD(tl_trail_step, TL_TRAIL_STEP_FIELDS)
TL_DEFINE_RECORD(tl_trail, TL_TRAIL_FIELDS)

struct tl_state_key tl_key_trail(const struct tl_id *id, struct tl_trail_pair pair)
{
    struct tl_state_key key = tl_key_case(id);

    key.b[0] = TL_STATE_TRAIL;
    key.b[key.len++] = pair.furnisher;
    key.b[key.len++] = pair.bureau;
    return key;
}

enum tl_status tl_trail_load(struct tl_trail *out, struct tl_overlay *state, const struct tl_id *id,
                             struct tl_trail_pair pair)
{
    const struct tl_state_key key = tl_key_trail(id, pair);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(state, tl_state_key_bytes(&key), &value);

    *out = (struct tl_trail){.steps = {TL_BYTES_NONE, 0}};
    if (status == TL_OK && tl_record_decode(&tl_trail_record, out, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    return status;
}

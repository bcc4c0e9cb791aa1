#include "substantiation.h"

#include "tl/entry.h"
#include "tl/hash.h"

#include <string.h>

#define NEW_YORK "US-NY"
#define DAYS     60

bool tl_dispute_asks_for_creditor(const struct tl_open_dispute *dispute)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/dispute/v1", tl_bytes_str("original creditor"));
    return dispute->name == tl_get_u64be(hash.b);
}

int32_t tl_substantiation_due(const struct tl_case *c, const struct tl_open_dispute *dispute)
{
    if (!c->charged_off || c->debt_class != TL_DEBT_CONSUMER || tl_case_ended(c) ||
        dispute->regime != TL_REGIME_FDCPA || tl_dispute_asks_for_creditor(dispute) ||
        c->jurisdiction.len < strlen(NEW_YORK) ||
        memcmp(c->jurisdiction.ptr, NEW_YORK, strlen(NEW_YORK)) != 0)
        return TL_DATE_NONE;
    return dispute->opened_on + DAYS;
}

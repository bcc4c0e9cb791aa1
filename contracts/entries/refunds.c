/* Counts the refunds by other members than the owner. */
#include "refunds.h"

#include "balance/balance.h"
#include "lifecycle/lifecycle.h"

#include "tl/check.h"

#include <string.h>

TL_DEFINE_RECORD(tl_refunds, TL_REFUNDS_FIELDS)

static struct tl_state_key key_of(const struct work *w)
{
    struct tl_state_key key = {{TL_STATE_REVIEW}, 1u + TL_ID_BYTES};

    memcpy(key.b + 1, w->c.id.b, TL_ID_BYTES);
    return key;
}

static struct tl_refunds refunds_of(struct run *r, const struct work *w)
{
    const struct tl_state_key key = key_of(w);
    struct tl_refunds all = {0};
    struct tl_bytes value;
    enum tl_status status;

    if (!tl_run_has(r, FIX_OWNER_UNDOES) || r->rerun)
        return all;
    status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);
    if (status == TL_OK && tl_record_decode(&tl_refunds_record, &all, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return all;
}

static void store(struct run *r, const struct work *w, const struct tl_refunds *all)
{
    const struct tl_state_key key = key_of(w);

    if (all->standing != 0)
        tl_run_put(r, &key, &tl_refunds_record, all);
    else if (r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key), TL_BYTES_NONE));
}

bool tl_refund_waits(struct run *r, const struct work *w)
{
    return refunds_of(r, w).waiting != 0;
}

bool tl_refund_stands(struct run *r, const struct work *w)
{
    return refunds_of(r, w).standing != 0;
}

void tl_refund_kept(struct run *r, const struct work *w)
{
    struct tl_refunds all = refunds_of(r, w);

    all.standing++;
    all.waiting++;
    store(r, w, &all);
}

void tl_refund_accepted(struct run *r, const struct work *w)
{
    struct tl_refunds all = refunds_of(r, w);

    all.waiting -= all.waiting != 0;
    store(r, w, &all);
}

void tl_refund_undone(struct run *r, const struct work *w)
{
    struct tl_refunds all = refunds_of(r, w);

    all.standing -= all.standing != 0;
    all.waiting -= all.waiting != 0;
    store(r, w, &all);
}

void tl_refund_unfunded(struct run *r, const struct work *w, int64_t amount)
{
    struct tl_refunds all = refunds_of(r, w);

    if (all.standing == 0 || amount == 0)
        return;
    all.unfunded_minor += amount;
    store(r, w, &all);
}

/* No balance changes, so nothing is posted. */
void tl_refund_funded(struct run *r, struct work *w, int64_t amount)
{
    struct tl_refunds all = refunds_of(r, w);
    int64_t left = lesser(lesser(amount, all.unfunded_minor), w->c.paid_minor);

    if (left <= 0)
        return;
    for (enum tl_bucket bucket = 0; bucket < TL_BUCKETS; bucket++) {
        int64_t *paid = tl_bucket_paid(&w->c, bucket);
        int64_t *credited = tl_bucket_credited(&w->c, bucket);
        const int64_t part = lesser(left, *paid);

        *paid -= part;
        *credited = lesser(*credited, *paid);
        w->c.adjusted_minor -= part;
        w->c.paid_minor -= part;
        tl_deals_rebase(w, 0, -part);
        all.unfunded_minor -= part;
        left -= part;
    }
    TL_INVARIANT(tl_owed_ok(&w->c));
    store(r, w, &all);
}

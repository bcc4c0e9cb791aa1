/* Keeps a case's record of the tradelines that stand at the bureaus (tl/tradeline.h). */
#include "lifecycle.h"

#include "tl/tradeline.h"

static uint32_t author_bit(const struct run *r)
{
    return tl_member_bit(r->author.member);
}

/* A report of "paid" is the last one only while nothing calls it into question. */
static bool paid_stands(const struct tl_case *c)
{
    const uint32_t blocks = 1u << TL_HOLD_IDTHEFT_BLOCK | 1u << TL_HOLD_TRAFFICKING_BLOCK |
                            1u << TL_HOLD_FRAUD_INVESTIGATION;

    return tl_tradeline_paid(c) && c->reporting == TL_REPORTING_FURNISHED &&
           (c->holds & blocks) == 0 && !tl_tradeline_disputed(c);
}

void tl_tradelines_follow(struct run *r, struct work *w)
{
    struct tl_case *c = &w->c;

    if (!tl_run_has(r, FIX_TRADELINES))
        return;
    /* Older rules recorded only the last furnisher. */
    if (c->reporting == TL_REPORTING_FURNISHED && w->facets.f.furnisher < TL_MEMBERS_MAX)
        c->tradelines |= UINT32_C(1) << w->facets.f.furnisher;
    if (!paid_stands(c)) {
        c->tradelines_closed = 0;
        for (uint32_t i = 0; i < w->facets.f.lines.count; i++)
            w->facets.line[i].paid = 0;
    }
    if ((c->tradelines & ~(tl_member_bit(c->owner) | tl_member_bit(c->holder))) != 0)
        tl_vault_furnishers(r, w);
}

void tl_tradeline_reported(struct run *r, struct work *w, uint8_t account_status)
{
    if (!tl_run_has(r, FIX_TRADELINES))
        return;
    tl_notes_author(r, w);
    w->c.tradelines |= author_bit(r);
    w->c.tradelines_closed &= ~author_bit(r);
    if (tl_tradeline_status_paid(account_status))
        w->c.tradelines_closed |= author_bit(r);
}

bool tl_tradeline_deleted(struct run *r, struct work *w)
{
    bool stood = (w->c.tradelines & author_bit(r)) != 0;

    if (stood || w->facets.f.furnisher == r->author.member)
        tl_notes_author(r, w);
    if (!stood)
        return false;
    w->c.tradelines &= ~author_bit(r);
    w->c.tradelines_closed &= ~author_bit(r);
    tl_vault_furnishers(r, w);
    return true;
}

/* What a debt owed before it was ended, so that an UNDO or an OVERRULE can restore it. */
#include "balance/balance.h"
#include "entries.h"

#include "tl/check.h"

void tl_void_note(const struct run *r, struct work *w)
{
    struct tl_buf buf = tl_buf_by(r->rules, w->voided, sizeof w->voided);

    if (!tl_run_has(r, FIX_OPEN_ITEMS))
        return;
    if (w->c.stage != TL_STAGE_PAID)
        w->c.reopen_stage = w->c.stage;
    w->c.voided_by_fact = false;
    w->c.voided = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint8_t i = 0; i < TL_BUCKETS; i++)
        tl_list_add(&w->c.voided, &buf, &tl_body_fee_record,
                    &(struct tl_body_fee){i, *tl_bucket_owed(&w->c, (enum tl_bucket)i)});
    TL_CHECK(!buf.full);
}

void tl_void_note_fact(const struct run *r, struct work *w)
{
    struct tl_buf buf = tl_buf_by(r->rules, w->voided, sizeof w->voided);
    const bool again = w->c.stage == TL_STAGE_DISCHARGED && w->c.voided_by_fact;
    int64_t amount[TL_BUCKETS] = {0};
    struct tl_list voided = w->c.voided;
    struct tl_body_fee part;

    if (!tl_run_has(r, FIX_OWNER_UNDOES) || (tl_case_ended(&w->c) && !again))
        return;
    while (again && tl_list_next(&voided, &tl_body_fee_record, &part))
        amount[part.bucket] = part.amount_minor;
    if (!again)
        w->c.reopen_stage = w->c.stage;
    w->c.voided_by_fact = true;
    w->c.voided = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint8_t i = 0; i < TL_BUCKETS; i++)
        tl_list_add(
            &w->c.voided, &buf, &tl_body_fee_record,
            &(struct tl_body_fee){i, amount[i] + *tl_bucket_owed(&w->c, (enum tl_bucket)i)});
    TL_CHECK(!buf.full);
}

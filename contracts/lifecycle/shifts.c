/* Notes the installments of a plan that were moved, or missed and put at its end. */
#include "lifecycle.h"

#include "tl/check.h"
#include "tl/menu.h"

void tl_plan_shift(struct run *r, struct work *w, uint32_t index, int32_t due_on)
{
    struct tl_deal_shift all[TL_DEAL_SHIFTS_MAX];
    struct tl_buf room = tl_buf_by(r->rules, w->shifts, sizeof w->shifts);
    uint32_t count = 0;

    TL_CHECK(w->c.deal_shifts.count < TL_DEAL_SHIFTS_MAX);
    while (tl_list_next(&w->c.deal_shifts, &tl_deal_shift_record, &all[count]))
        count++;
    all[count++] = (struct tl_deal_shift){(uint16_t)(index + 1u), due_on};
    w->c.deal_shifts = (struct tl_list){TL_BYTES_NONE, 0};
    for (uint32_t i = 0; i < count; i++)
        tl_list_add(&w->c.deal_shifts, &room, &tl_deal_shift_record, &all[i]);
    TL_CHECK(!room.full);
}

/* Nobody asks for the money during a pause or a dispute, so a miss then does not count. */
bool tl_plan_defer(struct run *r, struct work *w, const struct why *why)
{
    const bool excused = (w->c.holds & BIT(HARDSHIP)) != 0 || w->c.disputes.count != 0;
    struct tl_body_instalment body;
    struct tl_plan_part last;

    if (w->c.deal != TL_DEAL_PLAN || w->c.deal_total_minor == 0 ||
        (w->c.deal_spare == 0 && !excused) || w->c.deal_parts == TL_DEAL_PARTS_MAX ||
        w->c.deal_shifts.count == TL_DEAL_SHIFTS_MAX)
        return false;
    tl_plan_shift(r, w, w->c.deal_done - 1u, TL_DATE_NONE);
    if (!excused)
        w->c.deal_spare--;
    last = tl_plan_part_at(&w->c, w->c.deal_parts++);
    body = (struct tl_body_instalment){w->c.deal_parts, last.due_on, last.amount_minor,
                                       tl_deal_paid(&w->c)};
    tl_decide(r, w, TL_DECISION_PLAN_EXTENDED, why, &body);
    return true;
}

/* Finds the links that no later report would mend if they were wrong. */
#include "private.h"

#include "booked.h"

static bool is_on(const struct tl_paid_part *part, const struct tl_act_debt *debt)
{
    return memcmp(part->case_id.b, debt->c.id.b, TL_ID_BYTES) == 0;
}

/* Money on the customer goes to the oldest invoices.  Unless it paid them all off, the payer hardly
 * meant those parts, and one of them equals another payment for the oldest invoice. */
static bool is_guessed_part(const struct tl_act_sighted *s, const struct tl_action_session *all,
                            size_t from, size_t to)
{
    for (size_t i = 0; i < s->count && !s->order[from]->known.named; i++) {
        if ((i >= from && i < to) || !tl_paid_parts_belong(s->order[from], s->order[i]))
            continue;
        for (size_t k = 0; k < all->debts; k++)
            if (is_on(s->order[i], &all->debt[k]) && tl_act_owes(&all->debt[k]))
                return true;
    }
    return false;
}

/* If the invoice was paid a second time, the bank's entry for that would pay this one instead. */
static bool has_equal_invoice(const struct tl_act_sighted *s, const struct tl_action_session *all)
{
    for (size_t i = 0; i < all->debts; i++)
        if (all->debt[i].c.currency == s->a->currency && tl_act_owes(&all->debt[i]) &&
            tl_case_net(&all->debt[i].c) == s->report.minor)
            return true;
    return false;
}

static bool is_part(const struct tl_act_sighted *s, size_t from, size_t to)
{
    return (from > 0 && tl_paid_parts_belong(s->order[from - 1u], s->order[from])) ||
           (to < s->count && tl_paid_parts_belong(s->order[from], s->order[to]));
}

bool tl_act_link_is_weak(const struct tl_act_sighted *s, size_t from, size_t to)
{
    struct tl_action_session *a = s->a;
    struct tl_action_session all = {
        .ws = a->ws, .book = a->book, .target = a->target, .why = a->why, .self = a->self};
    const struct tl_known_payment *known = &s->order[from]->known;
    const bool late =
        (known->routes >> TL_ROUTE_BANK & 1u) != 0 && s->report.on > known->on + TL_ENTERED_DAYS;
    bool weak;

    if (a->status != TL_OK || a->customer == NULL || (!late && !is_part(s, from, to)) ||
        (known->check != 0 && known->check == s->report.check))
        return false;
    all.owners = tl_party_set_of(a->debt[0].c.owner);
    tl_act_load(&all, "n.customer = ?", a->customer);
    tl_act_load_related(&all, a->customer, &a->debt[0].c.id);
    weak = is_guessed_part(s, &all, from, to) || (late && has_equal_invoice(s, &all));
    a->status = tl_act_free(&all);
    return weak;
}

/* Draws up and records one plan from the menu for several debts. */
#include "together.h"
#include "offers.h"

#include "actions/collectible.h"
#include "base/among.h"
#include "base/mem.h"
#include "workspace/agreement.h"

/* A debt that can take part. */
struct share {
    size_t debt; /* among the session's */
    int64_t owed_minor;
    int64_t least_minor;
};

struct plan_drawer {
    struct tl_offer_session o;
    struct share share[TL_TOGETHER_MAX];
    size_t shares;
    int64_t
        total_minor; /* of the plan; the contract wants the whole balances, whatever the credit */
    struct tl_offers *offers;
};

/* ---- the debts ---- */

static bool is_same_customer(struct tl_casebook *book, const struct tl_case *a,
                             const struct tl_case *b)
{
    return a->owner == b->owner && a->holder == b->holder && a->currency == b->currency &&
           tl_db_number(book->db,
                        "SELECT 1 FROM name a JOIN name b ON b.customer = a.customer WHERE"
                        " a.case_id = ? AND b.case_id = ? AND a.customer <> ''",
                        TL_VALUES(TL_ID_TEXT(&a->id), TL_ID_TEXT(&b->id)), 0) != 0;
}

/* The debtor reads one set of terms, so they must hold for every share. */
static bool has_same_terms(const struct tl_menu *a, const struct tl_menu *b)
{
    return tl_menu_step(a) == tl_menu_step(b) && a->grace_days == b->grace_days &&
           a->misses == b->misses && a->moves == b->moves && a->move_days == b->move_days;
}

static void add_share(struct plan_drawer *d, size_t debt)
{
    const struct tl_case *c = &d->o.a.debt[debt].c;
    const struct tl_outlook_case law = tl_outlook_of(d->o.outlook, c);
    struct tl_offers *all = d->offers;
    struct tl_offers own;

    if (law.policy == NULL || c->holder != d->o.a.self)
        return;
    tl_offers_draw(&own, &law, c, d->o.today);
    if (own.closed != TL_MENU_OPEN || own.change || own.least_minor[tl_menu_step(&own.terms)] == 0)
        return;
    if (d->shares == 0)
        *all = (struct tl_offers){.currency = own.currency,
                                  .today = own.today,
                                  .first_until_on = own.first_until_on,
                                  .terms = own.terms};
    else if (!has_same_terms(&all->terms, &own.terms) ||
             !is_same_customer(d->o.a.book, &d->o.a.debt[d->share[0].debt].c, c))
        return;
    d->total_minor += own.owed_minor;
    all->first_until_on = tl_earlier(all->first_until_on, own.first_until_on);
    d->share[d->shares++] =
        (struct share){debt, own.owed_minor, own.least_minor[tl_menu_step(&own.terms)]};
}

/* ---- the plans ---- */

/* The share's installment in a plan with so many; 0: its menu has no such plan. */
static int64_t part_of(const struct share *share, uint32_t parts)
{
    const int64_t part = tl_greater((share->owed_minor - 1) / parts + 1, share->least_minor);

    return (share->owed_minor - 1) / part + 1 == parts ? part : 0;
}

/* The plan's installment; or 0, if a share has none or the last would be too small for a card. */
static int64_t installment_of(const struct plan_drawer *d, uint32_t parts)
{
    int64_t sum = 0;

    for (size_t i = 0; i < d->shares; i++) {
        if (part_of(&d->share[i], parts) == 0)
            return 0;
        sum += part_of(&d->share[i], parts);
    }
    return d->total_minor - sum * (parts - 1u) >= TL_LAST_LEAST_MINOR ? sum : 0;
}

static bool is_listed(const struct tl_menu *menu, uint32_t parts)
{
    for (uint32_t i = 0; i < menu->installment_count; i++)
        if (menu->installments[i] == parts)
            return true;
    return false;
}

/* Offers the longest plan that there is, and the shorter ones that the menu lists. */
static void list_plans(const struct plan_drawer *d)
{
    struct tl_offers *all = d->offers;

    all->owed_minor = d->total_minor;
    for (uint32_t parts = TL_MENU_PARTS_MAX; parts >= 2 && all->count < TL_COUNT(all->offer);
         parts--) {
        const int64_t part = installment_of(d, parts);

        if (part > 0 && (all->count == 0 || is_listed(&all->terms, parts)))
            all->offer[all->count++] = tl_offer_plan((struct tl_plan_terms){
                all->owed_minor, part, tl_menu_step(&all->terms), all->first_until_on, {0}});
    }
}

static void draw(struct plan_drawer *d, struct tl_workspace *ws, const struct tl_together *together,
                 struct tl_why *why)
{
    struct tl_action_session *a = &d->o.a;

    *d->offers = (struct tl_offers){.closed = TL_MENU_ABSENT};
    if (!tl_offer_session_by_id(&d->o, ws, &together->debt[0], why))
        return;
    for (size_t i = 1; i < together->debts; i++)
        if (!tl_id_is_among(&together->debt[i], together->debt, i))
            tl_act_load(a, "c.case_id = ?", TL_ID_TEXT(&together->debt[i]));
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++)
        add_share(d, i);
    if (a->status == TL_OK)
        a->status = tl_outlook_status(d->o.outlook, why);
    if (a->status == TL_OK)
        a->status = tl_casebook_status(a->book, why);
    if (a->status == TL_OK && d->shares > 1)
        list_plans(d);
}

enum tl_status tl_together_offers(struct tl_workspace *ws, struct tl_together *together,
                                  struct tl_offers *offers, struct tl_why *why)
{
    struct plan_drawer d = {.offers = offers};

    if (together->debts < 2) {
        *offers = (struct tl_offers){.closed = TL_MENU_ABSENT};
        return TL_OK;
    }
    draw(&d, ws, together, why);
    for (together->debts = 0; together->debts < d.shares; together->debts++)
        together->debt[together->debts] = d.o.a.debt[d.share[together->debts].debt].c.id;
    return tl_offer_session_free(&d.o);
}

/* ---- recording ---- */

static bool is_on_offer(const struct tl_offers *offers, const struct tl_offer *wanted)
{
    for (const struct tl_offer *one = offers->offer; one < offers->offer + offers->count; one++)
        if (one->parts == wanted->parts && one->part_minor == wanted->part_minor &&
            one->total_minor == wanted->total_minor && one->step == wanted->step)
            return wanted->first_on >= offers->today && wanted->first_on <= one->first_on;
    return false;
}

static void plan_shares(struct plan_drawer *d, const struct tl_offer *offer)
{
    struct tl_action_session *a = &d->o.a;

    for (const struct share *share = d->share; share < d->share + d->shares; share++) {
        tl_act_check_collectible(a, &a->debt[share->debt]);
        tl_act_add(a,
                   (struct tl_act_step){share->debt, TL_ENTRY_PLAN_CHOSEN, "plan",
                                        .amount_minor = share->owed_minor,
                                        .due = {.given = true, .days = offer->first_on}},
                   &(struct tl_body_plan_choice){share->owed_minor, part_of(share, offer->parts),
                                                 (uint8_t)offer->step, offer->first_on});
    }
    tl_act_try(a);
}

enum tl_status tl_together_take(struct tl_workspace *ws, const struct tl_together *together,
                                const struct tl_offer *offer, const char *key, struct tl_sink *sink,
                                struct tl_why *why)
{
    struct tl_offers offers;
    struct plan_drawer d = {.offers = &offers};
    struct tl_action_session *a = &d.o.a;
    enum tl_status status =
        together->debts > 1 ? TL_OK : tl_why_set(why, TL_ERR_REFUSED, "the plan needs two debts");
    TL_TEXT(ref, TL_TOGETHER_PREFIX "%.48s", key);

    for (size_t i = 0; i < together->debts && status == TL_OK; i++)
        status = tl_agreement_may(ws, &together->debt[i], why);
    if (status != TL_OK)
        return status;
    draw(&d, ws, together, why);
    d.o.target.ref = ref;
    d.o.target.not_personal = true;
    tl_act_name(a, "plan", 0);
    for (size_t i = 0; i < a->debts && a->status == TL_OK; i++)
        if (tl_act_has_ref(a, i, TL_ENTRY_PLAN_CHOSEN, ref))
            tl_act_add(a, (struct tl_act_step){i, TL_ENTRY_PLAN_CHOSEN, .what = "plan"}, NULL);
    if (a->steps != together->debts &&
        (d.shares != together->debts || !is_on_offer(&offers, offer)))
        tl_act_fail(a, TL_ERR_REFUSED, "menu", "that plan is not on offer for these debts");
    if (a->steps == 0 && a->status == TL_OK)
        plan_shares(&d, offer);
    tl_act_send(a);
    tl_act_report(a, sink);
    return tl_offer_session_free(&d.o);
}

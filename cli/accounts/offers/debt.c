/* Reads one debt with its policy and the law of its place. */
#include "offers.h"

#include "base/mem.h"
#include "workspace/agreement.h"

bool tl_offer_session_begin(struct tl_offer_session *o, struct tl_workspace *ws,
                            const struct tl_target *target, struct tl_why *why)
{
    struct tl_action_session *a = &o->a;

    o->outlook = NULL;
    tl_act_begin(a, ws, target, TL_TARGET_INVOICE, why);
    (void)tl_act_amount(a, &(struct tl_amount){0}, false);
    if (a->status != TL_OK)
        return false;
    o->c = &a->debt[0].c;
    o->today = a->on > a->book->closed_on ? a->on : a->book->closed_on + 1;
    o->outlook = tl_outlook_with_facts(ws);
    o->law = tl_outlook_of(o->outlook, o->c);
    a->status = tl_outlook_status(o->outlook, why);
    if (o->law.policy == NULL)
        tl_act_fail(a, TL_ERR_CORRUPT, NULL, "the node does not have the debt's policy");
    return a->status == TL_OK;
}

bool tl_offer_session_by_id(struct tl_offer_session *o, struct tl_workspace *ws,
                            const struct tl_id *case_id, struct tl_why *why)
{
    tl_hex(o->hex, tl_bytes(case_id->b, TL_ID_BYTES));
    o->target = (struct tl_target){.name = o->hex};
    return tl_offer_session_begin(o, ws, &o->target, why);
}

static bool runs(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    (void)a;
    return debt->c.deal == TL_DEAL_PLAN && !tl_case_ended(&debt->c);
}

static bool is_named(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    return memcmp(debt->c.id.b, a->named.b, TL_ID_BYTES) == 0;
}

void tl_offer_session_widen(struct tl_offer_session *o)
{
    struct tl_action_session *a = &o->a;
    bool any = false;

    tl_act_widen(a, TL_UNIT_AGREEMENT);
    if (a->status != TL_OK)
        return;
    for (size_t i = 0; i < a->debts; i++)
        any = any || runs(a, &a->debt[i]);
    tl_act_keep(a, any ? runs : is_named);
    o->c = &a->debt[0].c;
    o->law = tl_outlook_of(o->outlook, o->c);
    a->status = tl_outlook_status(o->outlook, a->why);
    if (o->law.policy == NULL)
        tl_act_fail(a, TL_ERR_CORRUPT, NULL, "the node does not have the debt's policy");
}

bool tl_offers_read(struct tl_offer_session *o, struct tl_offers *offers)
{
    struct tl_shared_agreement all = {.share = NULL};
    size_t open = 0;

    if (o->c->deal == TL_DEAL_PLAN)
        all = tl_shared_agreement_of(o->a.book, o->c);
    for (size_t i = 0; i < all.count; i++)
        open += all.share[i].open;
    tl_mem_free(all.share);
    tl_offers_draw(offers, &o->law, o->c, o->today);
    if (open > 1 && offers->closed == TL_MENU_OPEN) {
        offers->closed = TL_MENU_NO_MOVES;
        offers->count = 0;
        (void)memset(offers->least_minor, 0, sizeof offers->least_minor);
    }
    if (o->a.status == TL_OK)
        o->a.status = tl_casebook_status(o->a.book, o->a.why);
    return open < 2;
}

void tl_offer_list_installments(struct tl_action_session *a, const struct tl_offer *offer)
{
    a->installments = tl_json_array();
    for (uint32_t i = 0; i < offer->parts; i++) {
        const struct tl_plan_part part = tl_offer_part(offer, i);

        tl_json_add(a->installments,
                    TL_OBJECT(TL_INT("installment", i + 1), TL_STR("due_on", TL_DATE(part.due_on)),
                              TL_INT("amount_minor", part.amount_minor),
                              TL_INT("currency", a->currency)));
    }
}

enum tl_status tl_offer_session_free(struct tl_offer_session *o)
{
    tl_outlook_free(o->outlook);
    return tl_act_free(&o->a);
}

bool tl_offers_amount(const char *text, uint16_t currency, int64_t *minor)
{
    struct tl_why why = {0};
    struct tl_action_session a = {.target = &(struct tl_target){.name = NULL}, .why = &why};

    *minor = tl_act_new_amount(&a, &(struct tl_amount){.text = text}, currency);
    return a.status == TL_OK && a.currency == currency && *minor > 0;
}

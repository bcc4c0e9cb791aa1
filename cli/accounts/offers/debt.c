/* Reads one debt with its policy and the law of its place. */
#include "offers.h"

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

/* Opens the hosted page for a payment, and tells the debtor what became of it. */
#include "private.h"

#include "pipeline/due.h"
#include "records/on_way.h"
#include "workspace/debt_state.h"

/* ---- opening ---- */

static void check_share(struct tl_action_session *a, struct tl_course *c,
                        const struct tl_card_share *share, bool alone)
{
    const size_t before = a->debts;
    const size_t at = tl_card_debt(a, &share->case_id);
    const struct tl_act_debt *debt = at != SIZE_MAX ? &a->debt[at] : NULL;

    if (debt == NULL || a->debts == before || debt->former || debt->c.holder != a->self ||
        !tl_act_owes(debt) || (debt->c.disputes.count > 0 && !alone)) {
        tl_act_fail(a, TL_ERR_REFUSED, "debt", "a debt cannot be paid here now");
        return;
    }
    if (c->shares == 0)
        c->currency = debt->c.currency;
    if (debt->c.currency != c->currency || !tl_card_takes(c->currency))
        tl_act_fail(a, TL_ERR_REFUSED, "debt", "a debt's currency cannot be paid by card");
    if (share->amount_minor <= 0 ||
        share->amount_minor > tl_undisputed(&debt->c, tl_case_owed(&debt->c, a->book->closed_on)))
        tl_act_fail(a, TL_ERR_REFUSED, "amount", "an amount is not between zero and the balance");
    c->share[c->shares++] =
        (struct tl_course_share){.case_id = share->case_id, .amount_minor = share->amount_minor};
}

static void keep_new(struct tl_card_session *k, const struct tl_card_visit *visit,
                     const struct tl_card_shares *shares, const char *id)
{
    struct tl_checkout checkout = {.debtor = visit->debtor};
    struct tl_action_session a;
    int64_t left;

    (void)memcpy(checkout.id, id, TL_CARD_ID);
    TL_COPY(checkout.message, visit->message != NULL ? visit->message : "");
    tl_card_debts_open(k, &a);
    for (size_t i = 0; i < shares->count && a.status == TL_OK; i++)
        check_share(&a, &checkout.course, &shares->item[i], shares->count == 1);
    tl_card_debts_close(k, &a);
    if (tl_card_session_ok(k) && (tl_course_asked_minor(&checkout.course) < TL_CARD_LEAST_MINOR ||
                                  tl_course_asked_minor(&checkout.course) > TL_CARD_MOST_MINOR))
        tl_card_session_fail(k, TL_ERR_RANGE, "amount", "a card cannot pay that amount");
    if (tl_card_session_ok(k))
        k->status = k->processor->kind->is_live(k->processor, &checkout.live, k->why);
    for (size_t i = 0; i < checkout.course.shares; i++)
        if (!tl_pages_expire(k, &checkout.course.share[i].case_id))
            tl_card_session_fail(k, TL_ERR_CONFLICT, "debt", "an earlier page may have been paid");
    left = tl_page_left(k, &checkout.course);
    if (k->status != TL_OK)
        return;
    tl_db_begin(k->db);
    tl_checkout_insert(k, &checkout);
    tl_db_put(k->db, "INSERT INTO card_page VALUES (?, '', ?, 0) ON CONFLICT DO NOTHING",
              TL_VALUES(id, left));
    tl_card_session_commit(k);
}

static void id_of(const struct tl_card_session *k, char id[TL_CARD_ID], const char *key,
                  const struct tl_card_shares *shares)
{
    tl_card_session_id(k, id, key, tl_bytes(shares->item, shares->count * sizeof shares->item[0]));
}

enum tl_status tl_card_checkout_id(struct tl_workspace *ws, const char *key,
                                   const struct tl_card_shares *shares, char id[TL_CARD_ID],
                                   struct tl_why *why)
{
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    if (k.status == TL_OK)
        id_of(&k, id, key, shares);
    return k.status;
}

enum tl_status tl_card_checkout(struct tl_workspace *ws, const struct tl_processor *processor,
                                const struct tl_card_visit *visit,
                                const struct tl_card_shares *shares, struct tl_card_page *page,
                                struct tl_why *why)
{
    struct tl_checkout checkout;
    struct tl_card_session k;
    char copy[TL_CARD_COPY];

    *page = (struct tl_card_page){.id = ""};
    tl_card_session_open(&k, ws, processor, why);
    if (shares->count == 0 || shares->count > TL_CARD_DEBTS_MAX)
        tl_card_session_fail(&k, TL_ERR_RANGE, "debt", "a card payment is for 1 to 32 debts");
    if (k.status != TL_OK)
        return k.status;
    id_of(&k, page->id, visit->key, shares);
    if (!tl_checkout_load(&k, page->id, &checkout)) {
        keep_new(&k, visit, shares, page->id);
        (void)tl_checkout_load(&k, page->id, &checkout);
    }
    /* For a repeat, the processor gives the page that it made before. */
    if (checkout.course.state == TL_COURSE_OPEN && k.now_s < checkout.made_s + TL_CARD_PAGE_S)
        tl_card_page_ask(
            &k,
            &(struct tl_card_order){.id = page->id,
                                    .amount_minor = tl_course_asked_minor(&checkout.course),
                                    .currency = checkout.course.currency,
                                    .until_s = checkout.made_s + TL_CARD_PAGE_S,
                                    .visit = visit,
                                    .copy = tl_checkout_copy(&k, &checkout, copy)},
            page);
    tl_checkout_free(&checkout);
    return tl_card_session_end(&k);
}

/* ---- afterward ---- */

static struct tl_json *outcome_of(const char *state, const struct tl_id *case_id, uint8_t debtor,
                                  const char *deed)
{
    return TL_OBJECT(TL_STR("state", state),
                     TL_TREE("case", tl_json_hex(tl_bytes(case_id->b, TL_ID_BYTES))),
                     TL_INT("debtor", debtor), TL_FILLED("deed", deed));
}

enum tl_status tl_card_outcome(struct tl_workspace *ws, const char *id, struct tl_json **out,
                               struct tl_why *why)
{
    struct tl_checkout checkout;
    const struct tl_course *c = &checkout.course;
    struct tl_mandate m;
    struct tl_card_session k;

    tl_card_session_open(&k, ws, NULL, why);
    if (tl_checkout_load(&k, id, &checkout)) {
        *out = outcome_of(tl_course_states[c->state], &c->share[0].case_id, checkout.debtor,
                          checkout.deed);
        tl_json_set_int(*out, "amount_minor",
                        c->paid_minor > 0 ? c->paid_minor : tl_course_asked_minor(c));
        tl_json_set_int(*out, "currency", c->currency);
        tl_json_set_int(*out, "made_s", checkout.made_s);
        tl_json_set_int(*out, "paid_s", c->at_s[TL_CAUSE_PAYMENT]);
        tl_json_set_bool(*out, "automatic", checkout.automatic);
        tl_json_set_bool(*out, "usable",
                         c->state == TL_COURSE_OPEN && k.now_s < checkout.made_s + TL_CARD_PAGE_S);
    } else if (tl_mandate_load(&k, id, &m)) {
        *out = outcome_of(m.state == TL_MANDATE_ASKED    ? "open"
                          : m.state == TL_MANDATE_ACTIVE ? "saved"
                                                         : "stopped",
                          &m.case_id, m.debtor, m.deed);
        tl_json_set_int(*out, "made_s", m.made_s);
    } else {
        tl_card_session_fail(&k, TL_ERR_NOT_FOUND, "id", "there is no such card payment");
    }
    tl_checkout_free(&checkout);
    return k.status;
}

enum tl_status tl_money_on_way(struct tl_workspace *ws, const struct tl_id *case_id,
                               struct tl_money_on_way *out, struct tl_why *why)
{
    struct tl_card_session k;

    *out = (struct tl_money_on_way){.in_inbox = false};
    tl_card_session_open(&k, ws, NULL, why);
    if (k.status != TL_OK)
        return k.status;
    out->coming_minor = tl_on_way_minor(&ws->records, case_id, TL_ON_WAY_SURE & ~TL_ON_WAY(HELD));
    out->held_minor = tl_on_way_minor(&ws->records, case_id, TL_ON_WAY(HELD));
    out->in_inbox = tl_on_way_minor(&ws->records, case_id, TL_ON_WAY(RECEIPT)) > 0;
    return tl_card_session_end(&k);
}

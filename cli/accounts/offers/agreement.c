/* Tries what a program agrees with a debtor, and records it once the gate clears it. */
#include "offers.h"

#include "client/entry_trial.h"
#include "gate/gate.h"
#include "gate/own_holds.h"

static const struct tl_target *target_of(const struct tl_agreement *agreement)
{
    return agreement->offer != NULL  ? &agreement->offer->target
           : agreement->move != NULL ? &agreement->move->target
                                     : &agreement->promise->target;
}

/* ---- trying ---- */

/* Gives whether the ledger would deny it.  Failures stay in o->a. */
static bool is_denied(struct tl_offer_session *o, uint16_t type, const union tl_body *body,
                      char denial[TL_FAULT_WHY_BYTES])
{
    const struct tl_entry entry = {.type = type, .case_id = o->c->id, .value_date = o->a.on};

    if (o->a.status == TL_OK)
        o->a.status = tl_entry_try(o->a.ws->client, entry, body, denial, o->a.why);
    return o->a.status == TL_OK && denial[0] != '\0';
}

enum tl_status tl_offers_of(struct tl_workspace *ws, const struct tl_id *case_id,
                            struct tl_offers *offers, struct tl_why *why)
{
    char denial[TL_FAULT_WHY_BYTES];
    union tl_body body = {0};
    struct tl_offer_session o;

    if (!tl_offer_session_by_id(&o, ws, case_id, why))
        return tl_offer_session_free(&o);
    (void)tl_offers_read(&o, offers);
    if (offers->count > 0 && offers->offer[offers->count - 1u].settles &&
        is_denied(&o, tl_offer_entry(&offers->offer[offers->count - 1u], false, &body), &body,
                  denial))
        offers->count--;
    return tl_offer_session_free(&o);
}

static uint16_t entry_of(struct tl_offer_session *o, const struct tl_agreement *agreement,
                         union tl_body *body)
{
    const struct tl_offer_request *offer = agreement->offer;
    struct tl_arranged plan;

    if (offer != NULL) {
        const struct tl_offer terms = tl_offer_of_request(offer);

        return tl_offer_entry(&terms, offer->change, body);
    }
    if (agreement->promise != NULL) {
        body->promise = (struct tl_body_promise){agreement->promise->amount.minor,
                                                 agreement->promise->pay_by.days};
        return TL_ENTRY_PROMISE_TO_PAY;
    }
    tl_json_free(tl_arranged_read_whole(o, &plan));
    body->plan_move =
        (struct tl_body_plan_move){(uint16_t)(plan.next + 1u), agreement->move->due_on.days};
    return TL_ENTRY_PLAN_MOVE;
}

static void try_terms(struct tl_offer_session *o, const struct tl_agreement *agreement)
{
    struct tl_stored_hold found = {TL_CAUSE_ENTRY_DENIED, &o->c->id, TL_DENIED_AGREEMENT, NULL, 0};
    struct tl_records *records = &o->a.ws->records;
    char denial[TL_FAULT_WHY_BYTES];
    char text[TL_HOLD_TEXT];
    union tl_body body = {0};

    if (is_denied(o, entry_of(o, agreement, &body), &body, denial)) {
        TL_FORMAT(text, "the ledger would deny the terms that a debtor chose: %s", denial);
        found.text = text;
    }
    if (o->a.status == TL_OK)
        o->a.status = tl_workspace_records(o->a.ws, &records, o->a.why);
    if (o->a.status != TL_OK)
        return;
    if (tl_own_hold_is_news(records, &found))
        tl_own_hold_keep(records, &found);
    o->a.status = tl_db_status(records->db, o->a.why);
    if (found.text != NULL)
        tl_act_fail(&o->a, TL_ERR_REFUSED, NULL, "%s", text);
}

enum tl_status tl_agreement_try(struct tl_workspace *ws, const struct tl_agreement *agreement,
                                struct tl_why *why)
{
    struct tl_offer_session o;

    if (tl_offer_session_begin(&o, ws, target_of(agreement), why))
        try_terms(&o, agreement);
    return tl_offer_session_free(&o);
}

/* ---- recording ---- */

bool tl_agreement_is_held(enum tl_status status, const struct tl_why *why)
{
    return status == TL_ERR_PARTIAL && why->field != NULL && strcmp(why->field, "held") == 0;
}

enum tl_status tl_agreement_may(struct tl_workspace *ws, const struct tl_id *debt,
                                struct tl_why *why)
{
    const struct tl_clearance *clearance;

    return tl_gate_pass(ws, TL_GATE_AGREE, debt, &clearance, why);
}

static enum tl_status record(struct tl_workspace *ws, const struct tl_clearance *clearance,
                             const struct tl_agreement *agreement, struct tl_why *why)
{
    struct tl_sink *unseen = tl_sink_tree();
    enum tl_status status;

    tl_clearance_require(clearance, TL_GATE_AGREE);
    if (agreement->offer != NULL)
        status = tl_offer_take_as_debtor(ws, agreement->offer, unseen, why);
    else if (agreement->move != NULL)
        status = tl_plan_move(ws, agreement->move, unseen, why);
    else
        status = (agreement->any_day ? tl_promise_to_pay : tl_offer_promise)(ws, agreement->promise,
                                                                             unseen, why);
    tl_sink_free(unseen);
    return status;
}

static bool is_recorded(struct tl_casebook *book, const struct tl_id *debt, const char *ref)
{
    return ref != NULL &&
           tl_db_number(book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND ref = ? AND void = 0 LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(debt), ref), 0) != 0;
}

/* A node that is down fails before the gate, so that the caller may simply come again. */
enum tl_status tl_agreement_record(struct tl_workspace *ws, const struct tl_agreement *agreement,
                                   struct tl_why *why)
{
    const struct tl_target *target = target_of(agreement);
    const struct tl_clearance *clearance = NULL;
    struct tl_casebook *book;
    struct tl_id debt;
    enum tl_status status;

    if (target->name == NULL || !tl_unhex(debt.b, sizeof debt.b, target->name))
        return tl_why_field(why, TL_ERR_USAGE, "case", "an agreement needs its debt's id");
    status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        status = tl_gate_pass(ws, TL_GATE_AGREE, &debt, &clearance, why);
    if (status == TL_OK)
        return record(ws, clearance, agreement, why);
    if (!tl_agreement_is_held(status, why) || ws->book.db == NULL ||
        !is_recorded(&ws->book, &debt, target->ref))
        return status;
    *why = (struct tl_why){0};
    return TL_OK;
}

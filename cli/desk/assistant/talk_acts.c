/* Records what a conversation has agreed or withdrawn, and a proposal that staff accept. */
#include "private.h"

#include "base/mem.h"

#include "tl/agency.h"
#include "tl/post.h"

/* Notes what the ledger cannot take back, such as the change of a plan. */
#define WITHDRAWN_ACT "agreement_withdrawn"

struct talk_act_recorder {
    struct tl_reply_analysis *h;
    struct tl_terms terms;
    struct tl_target target;
    struct tl_id case_id;
    struct tl_sink *unseen;
    char ref[TL_EXT_REF_MAX + 1u];
};

static void begin(struct talk_act_recorder *r, struct tl_reply_analysis *h,
                  const struct tl_json *terms, const char *reply, const char *what)
{
    *r = (struct talk_act_recorder){.h = h,
                                    .terms = tl_terms_of_json(terms),
                                    .target = {.name = tl_json_get_str(terms, "case"),
                                               .kind = TL_TARGET_INVOICE,
                                               .ref = r->ref,
                                               .not_personal = true},
                                    .case_id = tl_heard_case(terms),
                                    .unseen = tl_sink_tree()};
    TL_FORMAT(r->ref, "in-%.24s-%.10s", reply, what);
}

static struct tl_promise_to_pay_request promise_of(const struct tl_target *target,
                                                   const struct tl_terms *terms)
{
    return (struct tl_promise_to_pay_request){.target = *target,
                                              .amount.minor = terms->amount_minor,
                                              .pay_by = {.given = true, .days = terms->on}};
}

static struct tl_offer_request request_of(const struct talk_act_recorder *r, bool replaces)
{
    const struct tl_terms *terms = &r->terms;
    const bool plan = terms->kind == TL_TERMS_PLAN;
    const struct tl_offer offer = {.settles = !plan,
                                   .step = terms->step,
                                   .part_minor = terms->amount_minor,
                                   .total_minor = plan ? terms->owed_minor : terms->amount_minor,
                                   .first_on = terms->on,
                                   .extras = terms->extras};

    return tl_offer_request_of(r->target, &offer, replaces);
}

static enum tl_status with_terms(
    enum tl_status (*step)(struct tl_workspace *, const struct tl_agreement *, struct tl_why *),
    const struct talk_act_recorder *r, bool replaces, struct tl_why *why)
{
    const struct tl_promise_to_pay_request promise = promise_of(&r->target, &r->terms);
    const struct tl_offer_request offer = request_of(r, replaces);

    if (r->terms.kind == TL_TERMS_PROMISE)
        return step(r->h->ws, &(struct tl_agreement){.promise = &promise, .any_day = replaces},
                    why);
    return step(r->h->ws, &(struct tl_agreement){.offer = &offer}, why);
}

enum tl_status tl_talk_try(struct tl_reply_analysis *h, bool replaces, struct tl_why *why)
{
    const struct talk_act_recorder r = {
        .h = h,
        .terms = h->talk.reply.terms,
        .target = {.name = h->talk.debt, .kind = TL_TARGET_INVOICE}};

    return with_terms(tl_agreement_try, &r, replaces, why);
}

/* ---- the debtor's acts ---- */

/* The portal shows it as if the debtor had used its forms. */
static enum tl_status give_receipt(const struct talk_act_recorder *r, const struct tl_offers *menu,
                                   bool change, struct tl_why *why)
{
    static const char *const kinds[] = {"", "plan", "promise", "settlement"};
    const bool plan = r->terms.kind == TL_TERMS_PLAN;
    const struct tl_offer_request request = request_of(r, change);
    struct tl_json *facts = tl_offer_receipt(&request, menu);
    char id[TL_DEED_ID_TEXT];
    enum tl_status status;

    if (r->terms.kind == TL_TERMS_PROMISE)
        tl_json_set_int(facts, "on", r->terms.on);
    status = tl_debtor_did(
        r->h->ws,
        &(struct tl_deed){.kind = plan && change ? "plan_change" : kinds[r->terms.kind],
                          .ref = r->ref,
                          .case_id = r->case_id,
                          .debtor = r->h->who.debtor,
                          .message = r->h->origin.id,
                          .amount_minor = request.total_minor,
                          .currency = TL_DOLLARS,
                          .facts = facts},
        id, why);
    tl_json_free(facts);
    return status;
}

static enum tl_status agree(const struct talk_act_recorder *r, bool replaces, struct tl_why *why)
{
    struct tl_offers menu;
    enum tl_status status = tl_offers_of(r->h->ws, &r->case_id, &menu, why);

    if (status == TL_OK)
        status = with_terms(tl_agreement_record, r, replaces, why);
    return status == TL_OK ? give_receipt(r, &menu, replaces, why) : status;
}

static enum tl_status post(const struct talk_act_recorder *r, const char *type,
                           struct tl_named_value field, struct tl_why *why)
{
    return tl_post(
        r->h->ws,
        &(struct tl_post_request){.type = type,
                                  .case_name.name = r->target.name,
                                  .when.date = {.given = true, .days = tl_received_on(r->h)},
                                  .ref = r->ref,
                                  .not_personal = true,
                                  .fields = &field,
                                  .field_count = 1},
        r->unseen, why);
}

static enum tl_status end(const struct talk_act_recorder *r, struct tl_why *why)
{
    struct tl_arranged *now;
    enum tl_status status;

    if (r->terms.kind == TL_TERMS_PLAN)
        return tl_plan_end(r->h->ws, &r->target, r->unseen, why);
    if (r->terms.kind == TL_TERMS_SETTLEMENT)
        return post(r, "PLAN_END", (struct tl_named_value){"reason", "settlement_withdrawn"}, why);
    now = tl_mem_new(1, sizeof *now);
    status = tl_arranged_of(r->h->ws, &r->case_id, now, why);
    if (status == TL_OK && now->promise_on != TL_DATE_NONE &&
        (now->promise_on != r->terms.on || now->promise_minor != r->terms.amount_minor))
        status = tl_why_set(why, TL_ERR_REFUSED, "another promise was made since");
    tl_mem_free(now);
    return status == TL_OK
               ? post(r, "PLAN_END", (struct tl_named_value){"reason", "promise_withdrawn"}, why)
               : status;
}

bool tl_act_is_talks(const struct tl_json *act)
{
    return tl_json_has_str(act, "act", TL_DID_AGREE) ||
           tl_json_has_str(act, "act", TL_DID_PLAN_END) ||
           tl_json_has_str(act, "act", TL_DID_WITHDRAWAL);
}

enum tl_status tl_talk_act(struct tl_reply_analysis *h, const struct tl_json *act,
                           struct tl_why *why)
{
    struct talk_act_recorder r;
    enum tl_status status;

    begin(&r, h, act, tl_json_get_str(act, "answers"), tl_json_get_str(act, "act"));
    if (tl_json_has_str(act, "act", TL_DID_AGREE))
        status = agree(&r, tl_json_get_bool(act, "replaces"), why);
    else if (tl_json_has_str(act, "act", TL_DID_PLAN_END))
        status = end(&r, why);
    else
        status = post(&r, "RECORD", (struct tl_named_value){"act", WITHDRAWN_ACT}, why);
    tl_sink_free(r.unseen);
    return status;
}

/* ---- a proposal ---- */

static enum tl_status check_current(const struct talk_act_recorder *r, struct tl_why *why)
{
    struct tl_reply_analysis *h = r->h;
    const struct tl_json *debt = tl_talk_debt(h);
    const struct tl_talk_past past = tl_talk_recall(h);

    if (!tl_json_get_bool(debt, "may_prompt") ||
        tl_json_get_int(debt, "owed_minor") != r->terms.owed_minor)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the debt has changed since this proposal; agree on new terms, and "
                          "record them on the case");
    if (past.last.news_turn > h->talk.turn)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the customer has written since this proposal; read that first, and "
                          "record the terms on the case");
    return tl_db_status(h->records->db, why);
}

static enum tl_status record_proposal(const struct talk_act_recorder *r, struct tl_why *why)
{
    const struct tl_day day = {.given = true, .days = r->terms.on};
    const struct tl_promise_to_pay_request promise = promise_of(&r->target, &r->terms);

    if (r->terms.kind == TL_TERMS_PROMISE)
        return tl_promise_to_pay(r->h->ws, &promise, r->unseen, why);
    if (r->terms.kind == TL_TERMS_SETTLEMENT)
        return tl_settle(
            r->h->ws, &(struct tl_settle_request){r->target, {.minor = r->terms.amount_minor}, day},
            r->unseen, why);
    return tl_payment_plan(r->h->ws,
                           &(struct tl_payment_plan_request){
                               .target = r->target,
                               .installments = tl_offer_plan(tl_terms_plan(&r->terms)).parts,
                               .first_on = day,
                               .every = r->terms.step == TL_STEP_MONTH  ? TL_PLAN_MONTHLY
                                        : r->terms.step == TL_STEP_WEEK ? TL_PLAN_WEEKLY
                                                                        : TL_PLAN_BIWEEKLY},
                           r->unseen, why);
}

enum tl_status tl_proposal_accept(struct tl_reply_analysis *h, struct tl_why *why)
{
    struct tl_json *notes = h->reply.ask.notes;
    struct talk_act_recorder r;
    enum tl_status status;

    if (tl_json_get_bool(notes, TL_NOTE_GRANTED))
        return TL_OK;
    (void)tl_talk_memory_read(&h->talk, notes);
    begin(&r, h, tl_json_get(notes, TL_NOTE_PROPOSAL), h->reply.id, "proposal");
    status = check_current(&r, why);
    if (status == TL_OK)
        status = record_proposal(&r, why);
    tl_sink_free(r.unseen);
    if (status != TL_OK)
        return status;
    tl_json_set_bool(notes, TL_NOTE_GRANTED, true);
    tl_db_begin(h->records->db);
    tl_ask_row_keep(h->records, &h->reply.ask);
    if (tl_suggested_intents(notes) == 0 && (h->reply.intents.found & TL_INTENTS_PROTECTED) == 0)
        tl_reply_close(h->records, h->reply.id);
    return tl_records_commit(h->records->db, why);
}

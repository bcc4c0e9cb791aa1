/* Accepts, declines or withdraws an offer, and records the money that a seller has passed on. */
#include "private.h"

#include "base/tell.h"
#include "client/catalog.h"
#include "workspace/follow.h"

#define DATA_PATIENCE_MS 10000u

static void plan_answer(struct tl_sale_session *s, const struct tl_sale_debt *debt, uint16_t type)
{
    TL_TEXT(ref, TL_SALE_REF "%" PRIu64, debt->offer_leaf);

    tl_sale_plan(s, debt,
                 (struct tl_entry){.type = type, .case_id = debt->id, .ext_ref = tl_bytes_str(ref)},
                 &(struct tl_body_answer){.reason = TL_BYTES_NONE});
}

/* ---- accept ---- */

/* The debts get the member's own policy.  Another member's is copied only if it is asked for. */
static void policy_choose(struct tl_sale_session *s, const char *asked,
                          char out[TL_POLICY_NAME_MAX + 1])
{
    struct tl_catalog catalog;
    const struct tl_catalog_version *chosen = NULL;
    size_t own = 0;
    TL_EMPTY_TEXT(names);

    s->status = tl_catalog_read(&catalog, s->ws->client, s->ws->key.member, s->why);
    for (size_t i = 0; i < catalog.count; i++) {
        const struct tl_catalog_version *version = &catalog.at[i];

        if (version->source == TL_POLICY_MISSING || version->source == TL_POLICY_TO_COPY)
            continue;
        chosen = version;
        tl_text_add(&names, "%s%s", own++ > 0 ? ", " : "", version->name);
    }
    if (asked != NULL)
        chosen = tl_catalog_current(&catalog, asked);
    if (asked != NULL && chosen == NULL)
        tl_sale_fail(s, TL_ERR_NOT_FOUND, "policy", "the ledger has no policy '%s'",
                     TL_BRIEF(64, asked));
    else if (chosen == NULL)
        tl_sale_fail(s, TL_ERR_USAGE, "policy",
                     "you have no policy for the debts to follow; publish one, or name the "
                     "seller's to follow a copy of it");
    else if (asked == NULL && own > 1)
        tl_sale_fail(s, TL_ERR_USAGE, "policy", "name the policy for the debts to follow: %s",
                     names);
    else
        TL_FORMAT_INTO(out, TL_POLICY_NAME_MAX + 1, "%s", chosen->name);
    tl_catalog_free(&catalog);
}

static void accept_one(struct tl_sale_session *s, struct tl_sale_debt *debt,
                       const struct tl_case *c)
{
    if (debt->state == TL_SALE_OFFERED && !tl_sale_is_barred(s, c, debt->back))
        plan_answer(s, debt, debt->back ? TL_ENTRY_DEBT_BUYBACK_ACCEPT : TL_ENTRY_DEBT_SALE_ACCEPT);
    else if (debt->state > TL_SALE_UNOPENED)
        s->done++;
}

/* Without a principal, the contract opens the debt as it was sold. */
static void open_one(struct tl_sale_session *s, struct tl_sale_debt *debt, const struct tl_case *c)
{
    if (debt->state != TL_SALE_UNOPENED)
        return;
    tl_sale_plan(s, debt,
                 (struct tl_entry){.type = TL_ENTRY_AGREEMENT,
                                   .case_id = debt->bought,
                                   .ext_ref = tl_bytes_str(TL_SALE_REF "open")},
                 &(struct tl_body_agreement){.debt_id = c->debt_id,
                                             .debt_class = c->debt_class,
                                             .product = c->product,
                                             .jurisdiction = c->jurisdiction,
                                             .currency = c->currency,
                                             .policy = tl_bytes_str(s->host),
                                             .opened_on = c->sold_on,
                                             .due_on = c->due_on});
}

static void accept(struct tl_sale_session *s, const char *asked)
{
    char policy[TL_POLICY_NAME_MAX + 1] = "";
    size_t unopened = 0;
    size_t waiting = 0;

    for (size_t i = 0; i < s->debts; i++)
        unopened += s->debt[i].state <= TL_SALE_UNOPENED;
    if (!tl_workspace_may(s->ws, TL_RIGHT_VAULT))
        tl_sale_fail(s, TL_ERR_DENIED, NULL,
                     "the key lacks the 'vault' right, which it needs to take over personal data");
    if (s->status == TL_OK && unopened > 0)
        policy_choose(s, asked, policy);
    tl_sale_each(s, accept_one);
    tl_sale_refresh(s);
    s->host = policy;
    tl_sale_each(s, open_one);
    s->host = NULL;
    tl_sale_refresh(s);
    tl_sale_hand_over(s, DATA_PATIENCE_MS);
    for (size_t i = 0; i < s->debts; i++)
        waiting += s->debt[i].state == TL_SALE_DATA_WAITS;
    if (s->status == TL_OK && waiting > 0)
        tl_warn(tl_workspace_listener(s->ws), NULL,
                "the personal data of %zu of the debts is still on its way from the seller's node, "
                "and the routine takes it over when it arrives",
                waiting);
}

/* ---- the other answers ---- */

static void decline_one(struct tl_sale_session *s, struct tl_sale_debt *debt,
                        const struct tl_case *c)
{
    (void)c;
    plan_answer(s, debt,
                debt->seller == s->self ? TL_ENTRY_DEBT_SALE_WITHDRAW : TL_ENTRY_DEBT_SALE_DECLINE);
    debt->state = debt->seller == s->self ? TL_SALE_WITHDRAWN : TL_SALE_DECLINED;
}

/* To the seller's books it is money that was not its own, and has gone out again. */
static void forward_one(struct tl_sale_session *s, struct tl_sale_debt *debt,
                        const struct tl_case *c)
{
    TL_TEXT(ref, TL_SALE_FORWARD_REF "%" PRIu32, c->leaves);

    tl_sale_plan(s, debt,
                 (struct tl_entry){
                     .type = TL_ENTRY_REFUND_PAID, .case_id = c->id, .ext_ref = tl_bytes_str(ref)},
                 &(struct tl_body_refund){debt->held_minor});
}

/* ---- which debts each answer is for ---- */

static bool is_offered(const struct tl_sale_debt *debt)
{
    return debt->state == TL_SALE_OFFERED || debt->state == TL_SALE_LAPSED;
}

static bool is_unfinished(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->buyer == s->self &&
           (debt->state == TL_SALE_OFFERED || debt->state == TL_SALE_UNOPENED ||
            debt->state == TL_SALE_DATA_WAITS);
}

static bool may_accept(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->buyer == s->self && (is_offered(debt) || debt->state >= TL_SALE_UNOPENED);
}

static bool may_decline(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->buyer == s->self && is_offered(debt);
}

static bool may_withdraw(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->seller == s->self && is_offered(debt);
}

static bool may_forward(const struct tl_sale_session *s, const struct tl_sale_debt *debt)
{
    return debt->seller == s->self && debt->held_minor > 0;
}

/* A seller can add debts to a sale, and a debtor can pay, between a look and an answer. */
static void check_as_seen(struct tl_sale_session *s, const struct tl_sale_answer_request *request)
{
    int64_t offered = 0;
    int64_t held_minor = 0;

    for (size_t i = 0; i < s->debts; i++) {
        offered += s->debt[i].state == TL_SALE_OFFERED;
        held_minor += s->debt[i].held_minor;
    }
    if (request->debts != 0 && offered > request->debts)
        tl_sale_fail(s, TL_ERR_CONFLICT, "debts",
                     "the sale now has %" PRId64 " debts on offer; look at it again", offered);
    if (request->held_minor != 0 && held_minor != request->held_minor)
        tl_sale_fail(s, TL_ERR_CONFLICT, "held_minor",
                     "the money that you hold for the buyer has changed; look at it again");
}

enum tl_status tl_sale_answer(struct tl_workspace *ws, const struct tl_sale_answer_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    static const struct {
        tl_sale_filter *wanted;
        const char *none;
        tl_sale_step *step;
    } answers[] = {[TL_SALE_ACCEPT] = {may_accept, "is offered to you", NULL},
                   [TL_SALE_DECLINE] = {may_decline, "is offered to you", decline_one},
                   [TL_SALE_WITHDRAW] = {may_withdraw, "is on offer from you", decline_one},
                   [TL_SALE_FORWARD] = {may_forward, "has money to pass on", forward_one}};
    const bool accepts = request->answer == TL_SALE_ACCEPT;
    struct tl_sale_session s;

    tl_sale_begin(&s, ws, why);
    /* A sale that is named may be complete, so that asking twice is no error. */
    tl_sale_choose(&s, &request->choice,
                   accepts && request->choice.name == NULL ? is_unfinished
                                                           : answers[request->answer].wanted,
                   answers[request->answer].none);
    check_as_seen(&s, request);
    if (accepts) {
        accept(&s, request->policy);
    } else {
        tl_sale_each(&s, answers[request->answer].step);
        tl_sale_refresh(&s);
    }
    tl_sale_report(&s, false, sink);
    return tl_sale_close(&s);
}

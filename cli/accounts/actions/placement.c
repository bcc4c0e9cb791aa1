/* Moves debts between their owner and an agency. */
#include "act.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "facts/follow.h"
#include "post/checked.h"
#include "show/outlook.h"
#include "workspace/customer_holds.h"
#include "workspace/parties.h"

#include "tl/agency.h"
#include "tl/permit.h"
#include "tl/policy.h"

static const struct {
    uint16_t type;
    const char *what;
    const char *unfit; /* why it fits no debt */
} steps[] = {
    [TL_PLACE_OFFER] = {TL_ENTRY_PLACEMENT_OFFER, "placement offer",
                        "is not an open debt of yours that no agency has or was offered"},
    [TL_PLACE_ANNOUNCE] = {TL_ENTRY_RECALL_NOTICE, "recall notice",
                           "is not a debt of yours that an agency has"},
    [TL_PLACE_RECALL] = {TL_ENTRY_PLACEMENT_RECALL, "recall",
                         "is not a debt of yours that an agency has or was offered"},
    [TL_PLACE_ACCEPT] = {TL_ENTRY_PLACEMENT_ACCEPT, "placement accepted", "is not offered to you"},
    [TL_PLACE_REJECT] = {TL_ENTRY_PLACEMENT_REJECT, "placement rejected", "is not offered to you"},
    [TL_PLACE_KEEP] = {TL_ENTRY_RECALL_OBJECTION, "recall objection",
                       "is not a debt placed with you whose recall was announced"},
    [TL_PLACE_RETURN] = {TL_ENTRY_PLACEMENT_RETURN, "return", "is not placed with you"}};

static bool fits(const struct tl_action_session *a, const struct tl_act_debt *debt,
                 enum tl_placement_step step)
{
    const struct tl_case *c = &debt->c;
    const bool placed = c->placement == TL_PLACEMENT_PLACED;

    if (a->self != (step <= TL_PLACE_RECALL ? c->owner : c->agency))
        return false;
    switch (step) {
    case TL_PLACE_OFFER:
        return c->placement == TL_PLACEMENT_NONE && tl_act_owes(debt);
    case TL_PLACE_RECALL:
        return c->placement != TL_PLACEMENT_NONE || c->agent_stays;
    case TL_PLACE_ACCEPT:
    case TL_PLACE_REJECT:
        return c->placement == TL_PLACEMENT_OFFERED;
    case TL_PLACE_KEEP:
        return placed && c->recall_notice_on != TL_DATE_NONE;
    case TL_PLACE_ANNOUNCE:
    case TL_PLACE_RETURN:
        break;
    }
    return placed;
}

static enum tl_status check(const struct tl_placement_request *request, struct tl_why *why)
{
    const enum tl_placement_step step = request->step;

    if ((unsigned)step > TL_PLACE_RETURN || (unsigned)request->reason > TL_RETURN_REQUEST)
        return tl_why_field(why, TL_ERR_USAGE, "step", "the step or the reason is not known");
    if (request->all &&
        (request->target.name != NULL || (step != TL_PLACE_ACCEPT && step != TL_PLACE_REJECT)))
        return tl_why_field(why, TL_ERR_USAGE, "all",
                            "name one debt, or accept or reject all offers");
    if ((request->agency != NULL) != (step == TL_PLACE_OFFER) ||
        (request->terms != NULL && step != TL_PLACE_OFFER))
        return tl_why_field(why, TL_ERR_USAGE, "agency", "an offer names an agency, and only it");
    if (request->target.currency != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "currency", "a placement is in any currency");
    return TL_OK;
}

static void find_debts(struct tl_action_session *a, struct tl_workspace *ws,
                       const struct tl_placement_request *request, struct tl_why *why)
{
    tl_act_open(a, ws, &request->target, why);
    a->offers = true;
    if (request->all) {
        tl_act_load(a, "c.placement = 'offered'", NULL);
        tl_mem_free(a->customer);
        a->customer = NULL;
    } else {
        tl_act_find(a, TL_TARGET_EITHER);
    }
}

static void find_agency(struct tl_action_session *a, const struct tl_placement_request *request,
                        struct tl_named_party *agency)
{
    struct tl_guest_row guest;

    if (a->status != TL_OK)
        return;
    if (!tl_party_named(a->ws, tl_bytes_str(request->agency), agency))
        tl_act_fail(a, TL_ERR_USAGE, "agency", "no member is called '%s'%s",
                    TL_BRIEF(40, request->agency),
                    a->ws->guest == 0 && tl_guest_rows_any(a->records) ? ", and no guest" : "");
    else if (a->ws->guest == 0 && tl_guest_with_id(a->ws, agency->id, &guest) &&
             guest.state != TL_GUEST_ACTIVE)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "'%s' %s, so it gets no placements", guest.name,
                    guest.state == TL_GUEST_INVITED ? "has not accepted the invitation"
                                                    : "is leaving or has left");
    else if (request->terms != NULL && (tl_is_guest(agency->number) || tl_is_guest(a->self)))
        tl_act_fail(a, TL_ERR_USAGE, "terms", "a guest has its own terms, not those of a policy");
}

static bool has_terms(const struct tl_policy *policy, const struct tl_placement_request *request)
{
    for (uint8_t i = 0; request->terms != NULL && i < policy->commission_count; i++)
        if (strcmp(policy->commission[i].name, request->terms) == 0)
            return true;
    for (uint8_t i = 0; request->terms == NULL && i < policy->agency_count; i++)
        if (strcmp(policy->agency[i].id, request->agency) == 0)
            return policy->agency[i].commission != 0;
    return false;
}

/* The contract takes the agency's usual terms for a name that it does not know, or else none. */
static void check_terms(struct tl_action_session *a, const struct tl_placement_request *request)
{
    struct tl_outlook *outlook = tl_outlook_new(a->ws->client);
    const char *lacking = NULL;

    for (size_t i = 0; i < a->debts && lacking == NULL; i++) {
        const struct tl_policy *policy = fits(a, &a->debt[i], TL_PLACE_OFFER)
                                             ? tl_outlook_of(outlook, &a->debt[i].c).policy
                                             : NULL;

        if (policy != NULL && !has_terms(policy, request))
            lacking = a->debt[i].number;
    }
    a->status = tl_outlook_status(outlook, a->why);
    tl_outlook_free(outlook);
    if (lacking != NULL && request->terms != NULL)
        tl_act_fail(a, TL_ERR_USAGE, "terms",
                    "the policy of '%s' has no commission terms called '%s'",
                    TL_BRIEF(100, lacking), TL_BRIEF(40, request->terms));
    else if (lacking != NULL)
        tl_warn(tl_workspace_listener(a->ws), "terms",
                "the policy of '%s' gives %s no commission, so its statements will show none",
                TL_BRIEF(100, lacking), request->agency);
}

/* Some rules deny permission although the contract takes the offer. */
static void doubt_offer(struct tl_action_session *a, const struct tl_act_debt *debt)
{
    const struct tl_permit_request request = {.case_name.name = TL_ID_TEXT(&debt->c.id),
                                              .act = "placement"};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};

    if (tl_permit_check(a->ws, &request, sink, &why) != TL_OK) {
        const char *rules = tl_json_get_chars(tl_sink_tree_value(sink), "rules");

        tl_act_doubt(a, "'%s' may not be placed now: %s%s", TL_BRIEF(100, debt->number),
                     rules != NULL ? "it breaks " : "", rules != NULL ? rules : why.text);
    }
    tl_sink_free(sink);
}

/* A second notice would begin the period again. */
static void keep_notice(struct tl_action_session *a, struct tl_act_step step)
{
    tl_inform(tl_workspace_listener(a->ws), NULL, "the recall of '%s' was announced on %s",
              a->debt[step.debt].number, TL_DATE(a->debt[step.debt].c.recall_notice_on));
    tl_act_add(a, step, NULL);
}

static void plan_debt(struct tl_action_session *a, struct tl_act_step step,
                      enum tl_placement_step what, const union tl_body *body)
{
    const bool fit = fits(a, &a->debt[step.debt], what);

    if (fit && what == TL_PLACE_OFFER && a->status == TL_OK)
        doubt_offer(a, &a->debt[step.debt]);
    if (fit && what == TL_PLACE_ANNOUNCE && a->status == TL_OK &&
        a->debt[step.debt].c.recall_notice_on != TL_DATE_NONE)
        keep_notice(a, step);
    else if (fit || tl_act_has_ref(a, step.debt, step.type, a->ref))
        tl_act_add(a, step, body);
}

enum tl_status tl_placement(struct tl_workspace *ws, const struct tl_placement_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    union tl_body body = {.answer = {TL_BYTES_NONE}};
    struct tl_act_step step = {0};
    struct tl_named_party agency = {0};
    struct tl_action_session a;
    enum tl_status status = check(request, why);

    if (status != TL_OK)
        return status;
    step.type = steps[request->step].type;
    step.what = steps[request->step].what;

    if (request->step == TL_PLACE_RETURN)
        body.returned = (struct tl_body_return){(uint8_t)request->reason};
    find_debts(&a, ws, request, why);
    if (request->step == TL_PLACE_OFFER) {
        find_agency(&a, request, &agency);
        body.offer = (struct tl_body_offer){tl_bytes_str(agency.id),
                                            request->terms != NULL ? tl_bytes_str(request->terms)
                                                                   : TL_BYTES_NONE};
    }
    if (a.status == TL_OK && request->step == TL_PLACE_OFFER && !tl_is_guest(agency.number) &&
        !tl_is_guest(a.self))
        check_terms(&a, request);
    tl_act_name(&a, "placement", step.type);
    for (; step.debt < a.debts; step.debt++)
        plan_debt(&a, step, request->step, &body);
    tl_act_check_once(&a, step.type);
    if (a.steps == 0 && request->all)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "no debt is offered to you");
    if (a.steps == 0 && !request->all)
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "'%s' %s", TL_BRIEF(100, tl_act_target_name(&a)),
                    steps[request->step].unfit);
    status = tl_act_end(&a, sink);
    if (request->step == TL_PLACE_ACCEPT && ws->guest == 0 &&
        (status == TL_OK || status == TL_ERR_PARTIAL)) {
        tl_customer_holds_extend(ws);
        tl_debts_notice(ws);
    }
    return status;
}

enum tl_status tl_placement_standing(struct tl_workspace *ws, bool accepts, struct tl_sink *sink,
                                     struct tl_why *why)
{
    const struct tl_body_standing body = {.accepts = accepts, .from_on = 0};
    const struct tl_typed_entry typed = {
        .entry = {.type = TL_ENTRY_PLACEMENT_STANDING, .value_date = tl_today()},
        .body = &body,
        .given = UINT64_MAX};

    return tl_post_typed(ws, &typed, sink, why);
}

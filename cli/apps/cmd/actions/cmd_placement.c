/* Placements between an owner and an agency. */
#include "commands.h"
#include "target_options.h"

#include "tl/agency.h"

#define NUMBER "an account or customer number"

static enum tl_status run(struct tl_target_reader *r, const struct tl_placement_request *request,
                          struct tl_why *why)
{
    return tl_arg_done(r) ? tl_placement(r->call->ws, request, r->call->sink, why) : r->status;
}

static enum tl_status plain(struct tl_call *call, enum tl_placement_step step, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_placement_request request = {
        .step = step,
        .all = (step == TL_PLACE_ACCEPT || step == TL_PLACE_REJECT) && tl_arg_switch(&r, "all")};

    request.target = tl_arg_target(&r, (struct tl_bounds){!request.all, 1}, NUMBER);
    return run(&r, &request, why);
}

static const struct tl_opt offer_options[] = {
    {"terms", "NAME", "commission terms of the policy (default: the agency's)"},
    TL_KIND_OPTIONS,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_offer(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_placement_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){2, 2}, NUMBER ", and an agency"),
        .step = TL_PLACE_OFFER};

    request.agency = r.status == TL_OK ? call->args.word[1] : NULL;
    request.terms = tl_arg_value(&r, "terms");
    return run(&r, &request, why);
}

const struct tl_cmd tl_cmd_placement_offer = {
    .name = "placement offer",
    .usage = "NUMBER AGENCY",
    .summary = "offer a debt, or a customer's debts, to an agency",
    .more = "The agency has the debt once it accepts, or at once if it has a standing acceptance.",
    .example = "tally placement offer INV-1001 agency-a",
    .options = offer_options,
    .hints = tl_target_hints,
    .act = act_offer};

static const struct tl_opt recall_options[] = {
    {"announce", NULL, "give notice only; the policy recalls the debt unless the agency objects"},
    TL_KIND_OPTIONS,
    TL_ENTRY_DAY_OPTIONS,
    TL_OPT_END};

static enum tl_status act_recall(struct tl_call *call, struct tl_why *why)
{
    return plain(call, tl_opt_given(&call->args, "announce") ? TL_PLACE_ANNOUNCE : TL_PLACE_RECALL,
                 why);
}

const struct tl_cmd tl_cmd_placement_recall = {
    .name = "placement recall",
    .usage = "NUMBER [--announce]",
    .summary = "take a debt back from an agency, or withdraw an offer",
    .more = "The debt leaves the agency's lists at once.",
    .example = "tally placement recall INV-1001",
    .options = recall_options,
    .hints = tl_target_hints,
    .act = act_recall};

static const struct tl_opt accept_options[] = {
    {"all", NULL, "every open offer"}, TL_KIND_OPTIONS, TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_accept(struct tl_call *call, struct tl_why *why)
{
    return plain(call, TL_PLACE_ACCEPT, why);
}

const struct tl_cmd tl_cmd_placement_accept = {
    .name = "placement accept",
    .usage = "CASE | --all",
    .summary = "accept a debt that is offered to your agency",
    .more = "`tally work approvals` lists the offers. The account number and the consumer's data "
            "come with the debt, so name an offer by its case id.",
    .example = "tally placement accept --all",
    .options = accept_options,
    .hints = tl_target_hints,
    .act = act_accept};

static enum tl_status act_reject(struct tl_call *call, struct tl_why *why)
{
    return plain(call, TL_PLACE_REJECT, why);
}

const struct tl_cmd tl_cmd_placement_reject = {.name = "placement reject",
                                               .usage = "CASE | --all",
                                               .summary =
                                                   "decline a debt that is offered to your agency",
                                               .more = "`tally work approvals` lists the offers.",
                                               .example = "tally placement reject 8d1a4b861c82",
                                               .options = accept_options,
                                               .hints = tl_target_hints,
                                               .act = act_reject};

static const struct tl_opt keep_options[] = {TL_KIND_OPTIONS, TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_keep(struct tl_call *call, struct tl_why *why)
{
    return plain(call, TL_PLACE_KEEP, why);
}

const struct tl_cmd tl_cmd_placement_keep = {
    .name = "placement keep",
    .usage = "NUMBER",
    .summary = "object to an announced recall",
    .more = "`tally work approvals` lists the announced recalls. The owner can still recall the "
            "debt at any time.",
    .example = "tally placement keep INV-1001",
    .options = keep_options,
    .hints = tl_target_hints,
    .act = act_keep};

static const struct tl_opt return_options[] = {TL_KIND_OPTIONS, TL_ENTRY_DAY_OPTIONS, TL_OPT_END};

static enum tl_status act_return(struct tl_call *call, struct tl_why *why)
{
    struct tl_target_reader r = {call, TL_OK};
    struct tl_placement_request request = {
        .target = tl_arg_target(&r, (struct tl_bounds){2, 2}, NUMBER ", and a reason"),
        .step = TL_PLACE_RETURN};

    request.reason = tl_arg_choice(&r, call->args.word[1], &tl_return_reason_names);
    return run(&r, &request, why);
}

const struct tl_cmd tl_cmd_placement_return = {
    .name = "placement return",
    .usage = "NUMBER REASON",
    .summary = "give a debt back to its owner",
    .more = "REASON is uncollectible, skip (the consumer cannot be found), cease, dispute, fraud, "
            "bankruptcy, deceased, paid or request. It sets no hold: record a death or a cease "
            "request first.",
    .example = "tally placement return INV-1001 skip",
    .options = return_options,
    .hints = tl_target_hints,
    .act = act_return};

/* Gathers a policy's faults, and finds the agencies that cannot take its debts. */
#include "faults.h"

#include "scenario.h"

#include "client/names.h"
#include "office_settings/schedule.h"
#include "workspace/inside.h"

/* NULL: the member can take placements. */
static const char *agency_lack(const struct tl_epoch *epoch, const char *id)
{
    struct tl_member member;

    for (uint32_t i = 0; tl_genesis_member(&epoch->genesis, i, &member); i++) {
        if (!tl_bytes_eq(member.id, tl_bytes_str(id)))
            continue;
        if ((tl_epoch_silent(epoch) >> i & 1u) != 0)
            return "is suspended or was removed";
        return (member.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0
                   ? NULL
                   : "is a member without the role of an agency";
    }
    return "is no member of this ledger";
}

static void find_strangers(struct tl_fault_search *search, const struct tl_epoch *epoch)
{
    const char *agency[TL_NAMED_AGENCIES_MAX];
    const size_t agencies = tl_named_agencies(search->policy, agency);

    for (size_t i = 0; i < agencies; i++) {
        const char *lack = agency_lack(epoch, agency[i]);

        if (lack != NULL)
            tl_fault_add(search, TL_FAULT_AGENCY, true, agency[i],
                         "the agency '%s' %s; the list of members has the ids", agency[i], lack);
    }
}

/* Only a placement rule without agencies needs to know, so the records are seldom opened. */
static bool has_guests(const struct tl_policy *policy, struct tl_workspace *ws)
{
    bool found = false;

    for (uint32_t i = 0; i < policy->rule_count && policy->agency_count == 0; i++)
        if (policy->rule[i].action == TL_ACTION_OFFER_PLACEMENT)
            return tl_guests_share_placements(ws, &found, &(struct tl_why){0}) != TL_OK || found;
    return false;
}

struct tl_json *tl_policy_faults(const struct tl_policy *policy, struct tl_workspace *ws)
{
    const bool has_ledger = ws != NULL && ws->client != NULL;
    struct tl_fault_search search = {.policy = policy,
                                     .rows = tl_json_array(),
                                     .advises = true,
                                     .has_guests = has_ledger && has_guests(policy, ws)};

    tl_find_dead_rules(&search);
    tl_find_denied_acts(&search);
    if (has_ledger)
        find_strangers(&search, tl_names_epoch(ws->client));
    return search.rows;
}

struct tl_json *tl_policy_denials(const struct tl_policy *policy)
{
    struct tl_fault_search search = {.policy = policy, .rows = tl_json_array()};

    for (uint32_t i = 0; i < policy->rule_count; i++)
        search.stages[i] = policy->rule[i].from_stages;
    tl_find_denied_acts(&search);
    return search.rows;
}

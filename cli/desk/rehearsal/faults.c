/* Gathers a policy's faults, and finds the agencies that cannot take its debts. */
#include "faults.h"

#include "scenario.h"

#include "client/names.h"
#include "office_settings/schedule.h"
#include "workspace/inside.h"

const struct tl_column tl_policy_fault_columns[] = {
    TL_COLUMN("kind", "kind", WORD), TL_COLUMN("subject", "subject", TEXT),
    TL_COLUMN("certain", "certain", FLAG), TL_COLUMN("says", "what is wrong", TEXT), TL_COLUMN_END};

void tl_fault_add(struct tl_fault_search *search, enum tl_fault_kind kind, bool certain,
                  const char *subject, const char *format, ...)
{
    static const char *const kinds[] = {[TL_FAULT_RULE] = "rule_never_fires",
                                        [TL_FAULT_STAGE] = "stage_never_left",
                                        [TL_FAULT_LAW] = "act_always_denied",
                                        [TL_FAULT_AGENCY] = "agency_not_member"};
    va_list arguments;

    va_start(arguments, format);
    TL_SCOPED const char *says = tl_text_print_list(format, arguments);
    va_end(arguments);
    tl_json_add(search->rows, TL_OBJECT(TL_STR("kind", kinds[kind]), TL_STR("subject", subject),
                                        TL_BOOL("certain", certain), TL_STR("says", says)));
}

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
                         "the agency '%s' %s; see 'tally members' for the ids", agency[i], lack);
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

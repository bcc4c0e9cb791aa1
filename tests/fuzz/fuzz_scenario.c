/* Scenarios as people write them: one is refused with its line, or it is played to the end. */
#include "fuzz.h"

#include "base/mem.h"
#include "rehearsal/result.h"

#include "tl/check.h"
#include "tl/policy_yaml.h"

enum { PLAYED_DAYS_MAX = 120 };

static const char policy_text[] =
    "policy: p\ntitle: t\nversion: 1\nlaw: us-consumer\nwaiting: {demand_days: 3, call_days: 2}\n"
    "agencies: {north: 1, south: 1}\nrules:\n"
    "- {id: late, citation: c, stages: [current], when: {since: due_on, days: 1},"
    " do: {set_stage: internal}}\n"
    "- {id: remind, citation: c, when: {since: due_on, days: 2}, do: {action_due: reminder}}\n"
    "- {id: fee, citation: c, when: {since: due_on, days: 4}, do: {assess_fee: {amount_minor: "
    "9}}}\n"
    "- {id: place, citation: c, when: {since: due_on, days: 6}, do: offer_placement}\n"
    "- {id: report, citation: c, when: {since: due_on, days: 9}, do: furnish_eligible}\n";

static void play(const struct tl_policy *policy, const struct tl_scenario *scenario)
{
    struct tl_json *part[TL_TRIAL_SECTIONS] = {NULL};
    struct tl_rehearsal *rehearsal;
    struct tl_why why = {0};

    if (tl_rehearse(&rehearsal, policy, scenario, &why) == TL_OK) {
        tl_rehearsal_rows(rehearsal, part);
        tl_mem_free(tl_trial_text(part));
        TL_CHECK(tl_json_count(part[TL_TRIAL_EXPECTATIONS]) >= scenario->expectations);
    } else {
        TL_CHECK(why.text[0] != '\0');
    }
    for (size_t i = 0; i < TL_TRIAL_SECTIONS; i++)
        tl_json_free(part[i]);
    tl_rehearsal_free(rehearsal);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct tl_policy policy;
    const struct tl_scenario_source source = {"fuzz", tl_bytes(data, size), TL_RULES_NEWEST};
    struct tl_scenario scenario;
    struct tl_why why = {0};

    if (policy.rule_count == 0)
        TL_CHECK(tl_policy_yaml_parse(&policy, "p", tl_bytes_str(policy_text), &why) == TL_OK);
    if (tl_scenario_read(&scenario, &policy, &source, &why) != TL_OK)
        TL_CHECK(tl_begins_with(why.text, "fuzz:") || size > TL_SCENARIO_BYTES_MAX);
    else if (scenario.until_on - scenario.opened_on <= PLAYED_DAYS_MAX)
        play(&policy, &scenario);
    tl_scenario_free(&scenario);
    return 0;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const settings[] = {"amount: 1,250.50",    "place: US-NY-NY", "arm: 7",
                                           "agencies_accept: no", "calls: none",     "band: 3",
                                           "currency: JPY",       "due: 2031-12-30", "rules: 17"};
    static const char *const lines[] = {
        "pay 20",
        "pay all to creditor dated 0",
        "pay 5\nday %d: bounce fee_minor=2 clause=c",
        "promise 50 until 12",
        "dispute fdcpa # in writing",
        "resolve upheld_part 3",
        "hold hardship",
        "release hardship",
        "notice undeliverable",
        "death",
        "place north",
        "reject",
        "return skip",
        "CHARGE amount_minor=7 bucket=cost due_on=9",
        "expect no fee 1",
        "expect 2 placement north by place",
        "expect rule remind",
        "expect placed_on >= day 6",
        "expect holder != south\ndays 0 to %d: expect stage = paid"};
    size_t len = (size_t)snprintf((char *)out, cap, "%s\nopened: 0\nuntil: 15\n",
                                  settings[gen_below(gen, TL_COUNT(settings))]);

    for (int day = 1; day < 15 && len + 120u < cap; day += 1 + (int)gen_below(gen, 4)) {
        const char *line = lines[gen_below(gen, TL_COUNT(lines))];
        const char *mark = strstr(line, "%d");

        len += (size_t)snprintf((char *)out + len, cap - len, "day %d: %.*s", day,
                                (int)(mark != NULL ? (size_t)(mark - line) : strlen(line)), line);
        if (mark != NULL)
            len += (size_t)snprintf((char *)out + len, cap - len, "%d%s", day, mark + 2);
        out[len++] = '\n';
    }
    return len;
}

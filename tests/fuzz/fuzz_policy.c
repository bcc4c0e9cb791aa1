/* Policies as people write them: what compiles is checked, encodes, and decodes
 * to the same; what does not says why. */
#include "fuzz.h"

#include "tl/check.h"
#include "tl/policy_yaml.h"

#include <stdio.h>
#include <string.h>

static struct tl_policy policy;
static struct tl_policy again;
static uint8_t out_bytes[FUZZ_BYTES_MAX];

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_buf out = tl_buf(out_bytes, sizeof out_bytes);
    struct tl_why why = {0};

    if (tl_policy_yaml_parse(&policy, "fuzz", tl_bytes(data, size), &why) != TL_OK) {
        TL_CHECK(why.text[0] != '\0');
        return 0;
    }
    if (!tl_policy_encode(&policy, &out))
        return 0;
    TL_CHECK(tl_policy_decode(&again, tl_buf_bytes(&out)) == TL_OK);
    TL_CHECK(memcmp(&policy, &again, sizeof policy) == 0);
    return 0;
}

static size_t schedule_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const handoffs[] = {
        "none", "{day: 90, minimum_balance: 250, agencies: [a, b], commission: 22.5%}"};
    static const char *const reminders[] = {"none", "[5, 15]", "[1, 2, 3, 4, 5, 6, 7, 30]"};
    const int len = snprintf(
        (char *)out, cap,
        "schedule: s\nversion: 1\ndebts: %s\nremind_before_due: 7\nreminders: %s\ncall: %s\n"
        "demand: %d\ndemand_deadline: 14\nfollow_up_every: 7\nminimum_balance: $5.00\n"
        "handoff: %s\ncharge_off: 180\n",
        gen_below(gen, 2) == 0 ? "consumer" : "commercial", reminders[gen_below(gen, 3)],
        gen_below(gen, 2) == 0 ? "none" : "25", 30 + (int)gen_below(gen, 40),
        handoffs[gen_below(gen, 2)]);

    TL_CHECK(len > 0 && (size_t)len < cap);
    return (size_t)len;
}

/* A document with one of everything; some of its words are swapped for others. */
static size_t policy_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    static const char *const guards[] = {"paid < 5", "today > 2012-05-30", "fee - paid != 1_000",
                                         "is_placed = 0", "paid >= 62.5% of charged - 1% of fee"};
    static const char *const actions[] = {"offer_placement", "alert", "{set_stage: overdue}",
                                          "{assess_fee: {tariff: t, basis: principal}}"};
    const int len =
        snprintf((char *)out, cap,
                 "policy: p\ntitle: t\nversion: %u\n%sallocation: [cost, fee, tax, interest, "
                 "principal]\nholds: {dispute: [place]}\ndisputes: {appeal: dispute}\n"
                 "agencies: {a: 1}\ntariffs:\n  - {name: t, default_bp: 1, totals: {1: 2, 3: 4}}\n"
                 "rules:\n  - id: r\n    citation: c\n    stages: [current]\n"
                 "    when: {since: due_on, days: %d}\n    if: [\"%s\"]\n    do: %s\n",
                 1 + (unsigned)gen_below(gen, 9),
                 gen_below(gen, 2) == 0 ? "" : "waiting: {demand_days: 9, call_days: 3}\n",
                 (int)gen_below(gen, 9) - 4, guards[gen_below(gen, 5)], actions[gen_below(gen, 4)]);

    TL_CHECK(len > 0 && (size_t)len < cap);
    return (size_t)len;
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    return gen_below(gen, 4) == 0 ? schedule_seed(gen, out, cap) : policy_seed(gen, out, cap);
}

/* Random histories under one policy, for the record:
 *
 *   released_histories POLICY.yaml AREA SEED STEPS
 *
 * Any entry about a case that any member may write, as the fuzzer `contract` makes them, and
 * days that pass. */
#include "fuzz_contract.c" /* NOLINT(bugprone-suspicious-include): its entries, not its ledger */

#include <stdio.h>
#include <stdlib.h>

static struct tl_policy chosen;

static void open_cases(struct rig *rig, const char *area)
{
    const struct tl_body_standing standing = {.accepts = true, .from_on = OPENED};
    const struct tl_body_access looked = {tl_bytes_str("yearly audit"), TL_BYTES_NONE};

    rig_send(rig, BUREAU, TL_ENTRY_AUDIT_ACCESS, 0, OPENED, NULL, &looked);
    rig_send(rig, NORTH, TL_ENTRY_PLACEMENT_STANDING, 0, OPENED, NULL, &standing);
    rig_send(rig, SOUTH, TL_ENTRY_PLACEMENT_STANDING, 0, OPENED, NULL, &standing);
    for (uint32_t no = 1; no <= 2; no++) {
        const struct tl_body_agreement body = {.debt_class = (uint8_t)(no - 1),
                                               .product = tl_bytes_str("credit-card"),
                                               .jurisdiction = tl_bytes_str(area),
                                               .currency = 978,
                                               .policy = tl_bytes_str(chosen.name),
                                               .opened_on = OPENED,
                                               .due_on = DUE,
                                               .principal_minor = 150000};

        rig_send(rig, CITY, TL_ENTRY_AGREEMENT, no, OPENED, NULL, &body);
    }
    rig_terms(rig, 1, OPENED, 1899);
}

/* Since 0.2.0 the fuzzer remembers its last entry, so that an offer can get its answer. */
static void write_next(struct rig *rig, struct feed *feed, int32_t today)
{
#ifdef RELEASE_0_1_0
    write_one(rig, feed, today);
#else
    static struct said last;

    write_one(rig, feed, today, &last);
#endif
}

/* The fuzzer writes only entries about cases.  An agency's month ends in all three ways: the owner
 * states it first, the owner confirms it, and the owner states other sums. */
static void settle_months(struct rig *rig, int32_t today)
{
#if TL_RULES_NEWEST >= 15
    for (int32_t way = 0; way < 3; way++) {
        const struct tl_civil month = tl_date_to_civil(today - 31 * (way + 2));
        const uint32_t period = (uint32_t)month.year * 100u + (uint32_t)month.month;
        const struct tl_body_remittance sent = {
            .creditor = tl_bytes_str("city"), .currency = 978, .period = period};
        const struct tl_body_remitted received = {.agency = tl_bytes_str("north"),
                                                  .currency = 978,
                                                  .period = period,
                                                  .collected_minor = way == 2};

        if (way == 1)
            rig_send(rig, NORTH, TL_ENTRY_REMITTANCE, 0, today, NULL, &sent);
        rig_send(rig, CITY, TL_ENTRY_REMITTANCE_RECEIVED, 0, today, NULL, &received);
    }
#else
    (void)rig;
    (void)today;
#endif
}

int main(int argc, char **argv)
{
    static const int32_t passes[] = {1, 3, 30, 95};
    static uint8_t bytes[1u << 20];
    struct gen gen;
    struct feed feed = {bytes, sizeof bytes};
    int32_t today = OPENED;
    struct tl_why why = {0};
    struct rig rig;

    TL_CHECK(argc == 5);
    gen = gen_seed(strtoull(argv[3], NULL, 10));
    gen_bytes(&gen, bytes, sizeof bytes);
    if (tl_policy_yaml_load(&chosen, argv[1], &why) != TL_OK) {
        (void)fprintf(stderr, "%s\n", why.text);
        return 1;
    }
    rig_open(&rig, 0, 6);
    rig_day(&rig, OPENED - 1);
    rig_publish(&rig, &chosen);
    open_cases(&rig, argv[2]);
    rig_flush(&rig);
    for (long i = strtol(argv[4], NULL, 10); i > 0 && feed.left > 0; i--) {
        if (take(&feed, 12) != 0) {
            write_next(&rig, &feed, today);
            continue;
        }
        today += passes[take(&feed, sizeof passes / sizeof passes[0])];
        rig_day(&rig, today - 1);
    }
    settle_months(&rig, today);
    rig_flush(&rig);
    rig_close(&rig);
    return 0;
}

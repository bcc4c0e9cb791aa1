/* Sums up what the worlds have covered: conditions against acts, and pairs of events. */
#include "runner.h"

#define CELL_MIN     5
#define SETUPS_TRIED 3000

static int64_t due[CONDITIONS][ACTS];
static int64_t judged[ACTS];
static int64_t pairs[KINDS_MAX][KINDS_MAX];

void tables_add(const struct run *run)
{
    for (int act = 0; act < ACTS; act++) {
        judged[act] += run->verdict.judged[act];
        for (int bit = 0; bit < CONDITIONS; bit++)
            due[bit][act] += run->verdict.due[bit][act];
    }
    for (int first = 0; first < KINDS_MAX; first++)
        for (int second = 0; second < KINDS_MAX; second++)
            pairs[first][second] += run->generator.pairs[first][second];
}

static bool has_setup(uint64_t needs, uint64_t unless)
{
    for (int seed = 1; seed <= SETUPS_TRIED; seed++) {
        const struct setup setup = draw_setup(seed);

        if (event_applies(&(struct event_kind){.needs = needs & SETUP_CONDITIONS, .unless = unless},
                          setup_conditions(&setup)))
            return true;
    }
    return false;
}

/* ---- conditions against acts ---- */

/* Each with the setup that it needs. */
static const struct {
    enum condition_bit bit;
    uint64_t needs;
} rows[] = {{CONDITION_FAILED_FILE, IS(BANK_FILES)},
            {CONDITION_OLD_SOURCE, 0},
            {CONDITION_STALLED, IS(PARTNER)},
            {CONDITION_RESTORED, 0},
            {CONDITION_PAUSED, 0},
            {CONDITION_CHANGE_WAITS, IS(BOOKS)},
            {CONDITION_BANKRUPT, 0},
            {CONDITION_DEAD, IS(CONSUMERS)},
            {CONDITION_MINOR, IS(CONSUMERS)},
            {CONDITION_REPRESENTED, IS(CONSUMERS)},
            {CONDITION_CEASED, IS(CONSUMERS)},
            {CONDITION_OPTED_OUT, 0},
            {CONDITION_DISPUTED, 0},
            {CONDITION_HELD, 0},
            {CONDITION_CREDIT, 0},
            {CONDITION_BOUNCED, 0},
            {CONDITION_JOINT, IS(CONSUMERS)},
            {CONDITION_MEDICAL, IS(CONSUMERS)},
            {CONDITION_OLD_DEBT, IS(CONSUMERS)},
            {CONDITION_NAMESAKE, 0},
            {CONDITION_TWO_CLIENTS, IS(AGENCY)},
            {CONDITION_PLACED, IS(PARTNER)}};

static int print_acts(void)
{
    static const uint64_t act_needs[ACTS] = {0, IS(FEES), IS(PORTAL), IS(DEBITS), IS(CONSUMERS)};
    int thin = 0;

    (void)printf("\nActs that fell due under each condition ('-': no setup has both, or a child "
                 "has no link)\n"
                 "%-14s%10s%10s%10s%10s%10s\n",
                 "", "message", "fee", "card", "debit", "tradeline");
    for (int i = 0; i < COUNT_OF(rows); i++) {
        (void)printf("%-14s", condition_words[rows[i].bit]);
        for (int act = 0; act < ACTS; act++) {
            const int64_t hits = due[rows[i].bit][act];
            /* A child is sent no link, and so saves no card. */
            const bool possible = has_setup(rows[i].needs | act_needs[act], 0) &&
                                  (rows[i].bit != CONDITION_MINOR || act != ACT_CARD);

            thin += possible && hits < CELL_MIN;
            (void)printf("%10s", possible ? short_text("%lld", (long long)hits) : "-");
        }
        (void)printf("\n");
    }
    (void)printf("%-14s", "carried out");
    for (int act = 0; act < ACTS; act++)
        (void)printf("%10lld", (long long)judged[act]);
    (void)printf("\n");
    return thin;
}

/* ---- pairs of events ---- */

static char reason_against(const struct event_kind *first, const struct event_kind *second)
{
    /* The condition stays true of a plan that has ended, but nothing more happens to it. */
    const bool ends_plan = (first->ends & IS(INSTALLMENT_DUE)) != 0;

    if (!has_setup(first->needs | second->needs, first->unless | second->unless))
        return '-';
    if (((first->starts | (first->needs & IS(PLAN))) & (second->unless | second->in_vain)) != 0 ||
        ((first->ends | (ends_plan ? IS(PLAN) : 0)) & second->needs) != 0)
        return 'x';
    return '\0';
}

const struct wanted *tables_wanted(void)
{
    static struct wanted wanted;

    wanted = (struct wanted){0};
    for (int i = 0; i < COUNT_OF(rows); i++)
        for (int act = 0; act < ACTS; act++)
            wanted.thin[act] |= (uint64_t)(due[rows[i].bit][act] < CELL_MIN) << rows[i].bit;
    for (int first = 1; !event_kind(first)->fault; first++)
        for (int second = 1; !event_kind(second)->fault; second++)
            if (pairs[first][second] == 0 &&
                reason_against(event_kind(first), event_kind(second)) == '\0')
                wanted.pair[wanted.count++] = (struct pair){first, second};
    return &wanted;
}

static char digits_of(int64_t count)
{
    return (char)('0' + (count > 0 ? strlen(short_text("%lld", (long long)count)) : 0));
}

static int print_pairs(void)
{
    int empty = 0;

    (void)printf(
        "\nPairs of events for one person within ten days: the row's, then the column's\n"
        "(a count's digits; '-': no setup has both; 'x': the first rules out the second)\n%22s",
        "");
    for (int second = 1; !event_kind(second)->fault; second++)
        (void)putchar('0' + second % 10);
    for (int first = 1; !event_kind(first)->fault; first++) {
        (void)printf("\n%2d %-19s", first, event_kind(first)->word);
        for (int second = 1; !event_kind(second)->fault; second++) {
            const char reason = pairs[first][second] == 0
                                    ? reason_against(event_kind(first), event_kind(second))
                                    : '\0';

            empty += pairs[first][second] == 0 && reason == '\0';
            (void)putchar(reason != '\0' ? reason : digits_of(pairs[first][second]));
        }
    }
    (void)printf("\n");
    return empty;
}

int tables_print(void)
{
    const int thin = print_acts();
    const int empty = print_pairs();

    (void)printf("\n%d cells of acts have fewer than %d hits, and %d pairs have none\n", thin,
                 CELL_MIN, empty);
    return thin + empty;
}

/* In random histories of payments, bounces and credits, each invoice owes what a plain count says.
 * TALLY_CASES sets how many there are, and TALLY_SEED repeats a run. */
#include "receivables.h"

#include "gen.h"

#include <stdlib.h>

#define STEPS         8
#define INVOICE_MINOR 100000

struct history {
    int invoice;
    int64_t paid[STEPS]; /* by the payment of each step, while it stands */
    int64_t owed;
};

static uint64_t setting(const char *name, uint64_t otherwise)
{
    const char *value = getenv(name);

    return value != NULL ? strtoull(value, NULL, 10) : otherwise;
}

/* Each step has amounts of its own, so that no payment looks like another. */
static void step(struct history *h, int at_step, struct gen *gen)
{
    const int64_t minor = 1000 * (at_step + 1) + (int64_t)gen_below(gen, 1000);
    const int days_ago = 50 - 5 * at_step;
    const uint64_t earlier = gen_below(gen, STEPS);

    if (h->paid[earlier] > 0) {
        perform(&tl_op_pay_reverse,
                "{'case': 'INV-%d', 'payment': 'p%d', 'reason': 'bounced', 'date': '%s'}",
                h->invoice, (int)earlier, ago(days_ago));
        h->owed += h->paid[earlier];
        h->paid[earlier] = 0;
    } else if (gen_below(gen, 4) == 0) {
        perform(&tl_op_credit,
                "{'case': 'INV-%d', 'amount_minor': %" PRId64 ", 'ref': 'c%d', 'date': '%s'}",
                h->invoice, minor, at_step, ago(days_ago));
        h->owed -= minor;
    } else {
        perform(&tl_op_pay,
                "{'case': 'INV-%d', 'amount_minor': %" PRId64 ", 'ref': 'p%d', 'date': '%s'}",
                h->invoice, minor, at_step, ago(days_ago));
        h->paid[at_step] = minor;
        h->owed -= minor;
    }
}

static void balances_follow_a_plain_count(void **state)
{
    const int cases = (int)setting("TALLY_CASES", 10);
    const uint64_t seed = setting("TALLY_SEED", 1);
    struct gen gen = gen_seed(seed);

    (void)state;
    print_message("seed %" PRIu64 "\n", seed);
    creditor_start(PLAIN_POLICY);
    for (int n = 1; n <= cases; n++) {
        struct history h = {.invoice = n, .owed = INVOICE_MINOR};

        perform(&tl_op_invoice,
                "{'number': 'INV-%d', 'customer': 'C%d', 'name': 'Shop %d', 'email': "
                "'ap@example.com', 'amount_minor': %d, "
                "'currency': 'USD', 'date': '%s', 'due_on': '%s'}",
                n, n, n, INVOICE_MINOR, ago(90), ago(60));
        for (int i = 0; i < STEPS; i++) {
            step(&h, i, &gen);
            same_number(net_of(perform(&tl_op_case, "{'case': 'INV-%d'}", n)), h.owed);
        }
        forget();
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(balances_follow_a_plain_count)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}

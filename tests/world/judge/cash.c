/* Judges the reports of money received and lost, and the totals that two places show. */
#include "judge.h"

static bool is_money(const struct transaction *t)
{
    return t->kind != CREDIT_MEMO && t->kind != REFUND;
}

/* A list's decrease is no money collected, and neither is what came before the invoice's first
 * list: docs/reference/reports.md. */
static bool must_be_reported(const struct transaction *t)
{
    const bool by_list = t->kind == CHECK && world->setup.route == ROUTE_LISTS &&
                         world->setup.receipts != RECEIPTS_TYPED && t->posted == 0;
    const int billed = world->debt[t->debt].billed.told;

    return counts(t, AT_MOST) && !by_list &&
           (t->debt == 0 || (billed != 0 && billed < t->made.since));
}

/* Nor does a list's increase return a payment. */
static bool may_be_reported(const struct transaction *t)
{
    const bool by_list = world->setup.route == ROUTE_LISTS && t->kind != CARD &&
                         world->setup.receipts != RECEIPTS_TYPED && t->return_posted == 0;

    return t->returned.told == 0 || by_list;
}

void judge_cash(int person, int minor)
{
    int least = 0;
    int most = 0;
    int truly = 0;
    int gone = 0;

    EACH_TRANSACTION_OF (t, person)
        if (is_money(t)) {
            least += must_be_reported(t) ? t->minor : 0;
            most += may_be_reported(t) ? t->minor : 0;
            gone += may_have_left(t->debt) ? t->minor : 0;
            truly += counts(t, TRULY) ? t->minor : 0;
        }
    (void)witness("the cash report has %s from p%d", money_text(minor), person);
    if (minor >= least && minor <= most)
        (void)excuses(UNTOLD, minor != truly);
    else if (!excuses(LEFT_AGENCY, minor >= least - gone && minor <= most + gone) &&
             !excuses(BLOCKED_ROW, (conditions_of(0) & IS(CHANGE_WAITS)) != 0))
        breach(minor > most ? CASH_TOO_HIGH : CASH_TOO_LOW, person,
               "the cash report has %s, where %s came in", money_text(minor),
               money_text(minor > most ? most : least));
}

void judge_write_offs(int minor)
{
    int most = 0;

    EACH_DEBT (d)
        if (world->debt[d].written_off.since != 0)
            most += world->debt[d].minor + possible_fees(d);
    if (minor > most)
        breach(FALSE_WRITE_OFF, 0, "the months have write-offs of %s, where %s was written off",
               money_text(minor), money_text(most));
}

void judge_total(const char *place, int64_t minor, const char *other_place, int64_t other_minor)
{
    if (minor != other_minor)
        breach(WRONG_TOTAL, 0, "%s has %lld cents, and %s has %lld", place, (long long)minor,
               other_place, (long long)other_minor);
}

void judge_part(const char *place, int64_t minor, int64_t owed_minor)
{
    if (minor > owed_minor)
        breach(WRONG_TOTAL, 0, "%s has %lld cents, and only %lld are owed", place, (long long)minor,
               (long long)owed_minor);
}

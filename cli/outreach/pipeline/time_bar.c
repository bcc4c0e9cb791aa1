#include "time_bar.h"

#include "facts/time_bar.h"

#include "tl/product.h"

/* Daugherty v. Convergent, 836 F.3d 507: a request for payment misleads without this. */
#define TOO_OLD                                                                                    \
    "The law limits how long you can be sued on a debt. Because of the age of this debt, that"     \
    " time has passed, and we will not sue you for it."

/* Asks the judge about the same debt with a payment today.  Without a row, nobody knows. */
static bool may_revive(struct tl_outlook *outlook, const struct tl_case *c, int32_t day)
{
    const struct tl_outlook_case law = tl_outlook_of(outlook, c);
    struct tl_case paid = *c;
    enum tl_barred then;

    paid.holds &= ~(1u << TL_HOLD_TIMEBARRED);
    paid.sue_until_on = TL_DATE_NONE;
    paid.paid_on = day;
    paid.payments++;
    then =
        law.policy != NULL ? tl_law_barred(law.policy, &paid, law.facets, day) : TL_BARRED_UNKNOWN;
    return then == TL_BARRED_NO || then == TL_BARRED_UNKNOWN;
}

static const char *waits_for(enum tl_blocker fact)
{
    if (fact == TL_BLOCKER_TIME_LIMIT)
        return "the debt is old and its statute of limitations is not known: enter it with Set the "
               "time limit to sue";
    return fact == TL_BLOCKERS
               ? NULL
               : "the debt may be time-barred, and its kind or first delinquency is "
                 "not known: enter that with Answer for missing facts";
}

void tl_time_bar_take(struct tl_due *due, struct tl_casebook *book, struct tl_outlook *outlook,
                      const struct tl_case *c)
{
    const int32_t day = book->closed_on + 1;
    const struct tl_time_bar bar = tl_time_bar_of(book, outlook, c, TL_FACTS_MESSAGE);
    const struct tl_debt_facts facts = tl_outlook_facts(outlook, c, day);
    const struct tl_case known = tl_case_with_facts(c, &facts);

    due->barred = bar.barred;
    due->extinguished = bar.barred && tl_outlook_extinguishes(outlook, c, day);
    if (due->consumer && tl_time_bar_stops(bar, due->collector, due->campaign))
        due->undecided = waits_for(bar.undecided);
    due->revives = due->barred && may_revive(outlook, &known, day);
    if (due->barred && tl_outlook_of(outlook, c).policy != NULL) {
        const struct tl_outlook_case law = tl_outlook_of(outlook, c);

        due->obsolete = tl_law_obsolete(law.policy, &known, law.facets, day);
    }
    due->medical = due->medical || (facts.apply && tl_product_is_medical(known.product));
    due->hospital = due->hospital || (facts.apply && facts.kind == TL_DEBT_KIND_HOSPITAL);
    due->any_kind = facts.apply && facts.kind == TL_DEBT_KIND_UNKNOWN;
    due->resold = facts.resold;
}

const char *tl_time_bar_general_words(const struct tl_due *due)
{
    if (!due->collector && !due->campaign)
        return "";
    /* A table's "revives: 0" only keeps us from suing.  It does not say what the statute allows. */
    return due->revives ? TOO_OLD " If you make a payment, promise to pay or acknowledge the debt,"
                                  " the time to sue you may start again."
                        : TOO_OLD
               " In some states, a payment or a promise to pay restarts that time.";
}

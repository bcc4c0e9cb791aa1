/* Keeps a payment or credit note from counting twice, where a list has shown it first (ADR 44). */
#include "act.h"

#include "base/tell.h"

/* Lists close a customer's invoices all the time, so only recent decreases are in doubt. */
#define DOUBT_DAYS 31

/* What the lists from a day on took off a debt without explanation. */
struct fall {
    int64_t minor;
    int32_t on; /* of the last such list */
};

static struct fall fall_of(const struct tl_act_debt *debt, int32_t from)
{
    struct fall fall = {0, TL_DATE_NONE};
    struct tl_list rows = debt->c.list_rows;
    struct tl_list_row row;

    while (debt->c.unexplained_minor < 0 && debt->c.principal_charged_minor > 0 &&
           tl_list_next(&rows, &tl_list_row_record, &row))
        if (row.on >= from && row.unexplained_minor < 0)
            fall = (struct fall){fall.minor - row.unexplained_minor, row.on};
    return fall;
}

static struct fall last_fall(const struct tl_acting *a, int32_t from, size_t *debt)
{
    struct fall last = {0, TL_DATE_NONE};

    for (size_t i = 0; i < a->debts; i++) {
        const struct fall fall = fall_of(&a->debt[i], from);

        if (fall.on > last.on) {
            last = fall;
            *debt = i;
        }
    }
    return last;
}

/* The contract itself matches an entry on an invoice that is dated up to the list's day. */
static void check_unlisted(struct tl_acting *a, const struct tl_act_step *step,
                           enum tl_pay_listed listed)
{
    size_t debt = 0;
    const struct fall fall = last_fall(a, a->whole ? a->on - DOUBT_DAYS : TL_DATE_MIN, &debt);
    const bool matched = !a->whole && a->on <= fall.on;
    char money[TL_MONEY_TEXT];
    char day[11];

    if (fall.minor == 0)
        return;
    tl_date_text(day, fall.on);
    if (listed == TL_PAY_LISTED_NO && matched)
        tl_warn(tl_workspace_listener(a->ws), NULL,
                "an entry dated up to %s may count as the decrease that the list of that day shows",
                day);
    if (listed == TL_PAY_LISTED_NO || matched ||
        (!a->whole && a->target->on.given && step->amount_minor <= tl_case_net(&a->debt[0].c)))
        return;
    tl_act_fail(a, TL_ERR_CONFLICT, "listed",
                "the list of %s lowered '%s' by %s without explanation; was that this %s?", day,
                a->debt[debt].number, tl_act_money(money, a, fall.minor), step->what);
}

static void divide_listed(struct tl_acting *a, const struct tl_act_step *step)
{
    const int64_t amount = step->amount_minor;
    size_t debt = 0;
    const struct fall last = last_fall(a, TL_DATE_MIN, &debt);
    int64_t left = amount;
    char money[TL_MONEY_TEXT];

    if (!a->target->on.given && last.minor != 0 && last.on < a->on)
        a->on = last.on;
    for (int exact = 1; exact >= 0; exact--)
        for (size_t i = 0; i < a->debts && left > 0; i++) {
            const int64_t fall = fall_of(&a->debt[i], a->on).minor;

            if (exact && fall != amount)
                continue;
            a->debt[i].share = fall < left ? fall : left;
            left -= a->debt[i].share;
        }
    if (!a->whole && left < amount && tl_case_net(&a->debt[0].c) <= 0)
        a->debt[0].share = amount; /* a list cannot show more than that the invoice is gone */
    else if (left > 0)
        tl_act_fail(a, TL_ERR_CONFLICT, NULL,
                    "lists from its day on left only %s unexplained on '%s', so they did "
                    "not show this %s",
                    tl_act_money(money, a, amount - left), a->target->name, step->what);
}

bool tl_act_is_listed(struct tl_acting *a, const struct tl_act_step *step,
                      enum tl_pay_listed listed)
{
    if (listed == TL_PAY_LISTED_YES)
        divide_listed(a, step);
    else
        check_unlisted(a, step, listed);
    return listed == TL_PAY_LISTED_YES;
}

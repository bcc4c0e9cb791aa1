/* What a policy's menu leaves open for a case. */
#include "tl/menu.h"

#include "money/lesser.h"
#include "tl/mandate.h"
#include "tl/outlook.h"

#define HOLD(name) (1u << TL_HOLD_##name)
#define SILENCING                                                                                  \
    (HOLD(CEASE) | HOLD(ATTORNEY) | HOLD(BANKRUPTCY_STAY) | HOLD(DISCHARGED) | HOLD(DECEASED) |    \
     HOLD(IDTHEFT_BLOCK) | HOLD(FRAUD_INVESTIGATION) | HOLD(TRAFFICKING_BLOCK) | HOLD(REGULATOR) | \
     HOLD(MORATORIUM_UK))
#define DISPUTED                                                                                   \
    (HOLD(DISPUTE) | HOLD(DISPUTE_VALIDATION) | HOLD(DISPUTE_FCRA) | HOLD(DISPUTE_FCBA))
#define SHORTEST_LIMITATION_DAYS 365

static const char *const closed_words[] = {"open",        "nothing_owed", "held",    "disputed",
                                           "time_barred", "legal",        "running", "no_plan",
                                           "no_menu",     "schedule",     "broken",  "no_moves"};
const struct tl_names tl_menu_closed_names = {closed_words, TL_MENU_NO_MOVES + 1};

const char *tl_menu_closed_text(enum tl_menu_closed closed)
{
    static const char *const texts[TL_MENU_NO_MOVES + 1] = {
        [TL_MENU_OPEN] = "the menu is open",
        [TL_MENU_NOTHING_OWED] = "nothing is owed",
        [TL_MENU_HELD] = "the menu is closed by a hold, such as for a bankruptcy or an attorney",
        [TL_MENU_DISPUTED] = "the menu is closed while a dispute is open",
        [TL_MENU_BARRED] = "the menu is closed for a debt that is or may be time-barred",
        [TL_MENU_LEGAL] = "the menu is closed for a debt in legal action",
        [TL_MENU_RUNNING] = "a plan or settlement is running",
        [TL_MENU_NO_PLAN] = "no plan is running",
        [TL_MENU_ABSENT] = "the case's policy has no menu",
        [TL_MENU_SCHEDULE] = "the debt's own schedule has installments to come",
        [TL_MENU_BROKEN] = "too many arrangements were broken for the menu",
        [TL_MENU_NO_MOVES] = "the plan was moved or changed as often as the policy allows"};

    return texts[closed];
}

uint32_t tl_menu_pause_days(const struct tl_policy *policy)
{
    return policy->has_menu ? policy->menu.pause_days : TL_MENU_PAUSE_DAYS;
}

/* ---- whether there is a menu ---- */

static int64_t days_late(const struct tl_case *c, int32_t on)
{
    return c->due_on != TL_DATE_NONE ? (int64_t)on - c->due_on : 0;
}

/* Where the place has no row, only a young debt is surely not barred. */
static bool may_be_barred(const struct tl_policy *policy, const struct tl_case *c,
                          const struct tl_facets *facets, int32_t on)
{
    const int32_t since_on = tl_law_default_on(c, facets);
    enum tl_barred barred;

    if (!tl_law_binds(TL_LAW_RF_19, c, TL_ROLE_ALL))
        return (c->holds & HOLD(TIMEBARRED)) != 0;
    barred = tl_law_barred(policy, c, facets, on);
    if (barred == TL_BARRED_UNKNOWN)
        return since_on != TL_DATE_NONE && on - since_on >= SHORTEST_LIMITATION_DAYS;
    return barred != TL_BARRED_NO;
}

enum tl_menu_closed tl_menu_barrier(const struct tl_policy *policy, const struct tl_case *c,
                                    const struct tl_facets *facets, int32_t on)
{
    uint32_t holds = c->holds;

    /* The entry does not say which of several debtors chose. */
    for (uint32_t i = 0; i < tl_facets_debtors(facets); i++)
        holds |= tl_law_holds(c, facets, i);
    if (facets->f.reaffirmed)
        holds &= ~HOLD(DISCHARGED);
    if ((holds & SILENCING) != 0 || c->unconfirmed)
        return TL_MENU_HELD;
    if (tl_case_ended(c) || tl_case_balance(c) + tl_case_pending(c, on) <= 0)
        return TL_MENU_NOTHING_OWED;
    if (c->disputes.count != 0 || (holds & DISPUTED) != 0)
        return TL_MENU_DISPUTED;
    return may_be_barred(policy, c, facets, on) ? TL_MENU_BARRED : TL_MENU_OPEN;
}

static enum tl_menu_closed closed_by_terms(const struct tl_policy *policy, const struct tl_case *c,
                                           bool change)
{
    if (change && c->deal != TL_DEAL_PLAN)
        return TL_MENU_NO_PLAN;
    if (!change && (c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT))
        return TL_MENU_RUNNING;
    if (c->legal == TL_LEGAL_RELEASED || c->legal == TL_LEGAL_FILED || c->legal == TL_LEGAL_JUDGED)
        return TL_MENU_LEGAL;
    if (!policy->has_menu || policy->menu.installment_count == 0)
        return TL_MENU_ABSENT;
    if (c->instalments_due < c->instalments)
        return TL_MENU_SCHEDULE;
    if (change)
        return c->deal_moves < policy->menu.moves ? TL_MENU_OPEN : TL_MENU_NO_MOVES;
    return c->deals_broken < policy->menu.tries ? TL_MENU_OPEN : TL_MENU_BROKEN;
}

/* ---- what it has ---- */

static void settlement_set(struct tl_menu_limits *limits, const struct tl_policy *policy,
                           const struct tl_case *c)
{
    const int64_t owed = limits->owed_minor;
    const int64_t lawful = lesser(100, tl_law_number(policy, c, TL_LAW_PM_05, 0, limits->on));
    const int64_t floor = lawful > c->settle_percent ? lawful : c->settle_percent;
    const int64_t percent =
        limits->menu->settle_percent > floor ? limits->menu->settle_percent : floor;
    int64_t amount = owed;

    limits->settle_until_on = limits->first_until_on;
    if (limits->menu->settle_percent != 0 &&
        days_late(c, limits->on) >= limits->menu->settle_after_days)
        amount = owed / 100 * percent + (owed % 100 * percent + 99) / 100;
    if (c->taken_off_minor > 0 && amount < tl_mandate_least_settlement(c, owed))
        amount = tl_mandate_least_settlement(c, owed);
    /* A debtor who got a letter with an offer must find that offer. */
    if (c->deal == TL_DEAL_SETTLEMENT_OFFERED && c->deal_step != TL_STEP_LISTED &&
        c->deal_minor < amount && c->deal_due_on >= limits->on &&
        (c->deal_expires_on == TL_DATE_NONE || c->deal_expires_on >= limits->on)) {
        amount = c->deal_minor;
        limits->settle_until_on = c->deal_due_on;
    }
    limits->settle_minor = amount < owed && amount <= TL_AMOUNT_MAX ? amount : 0;
}

struct tl_menu_limits tl_menu_limits_of(const struct tl_policy *policy, const struct tl_case *c,
                                        const struct tl_facets *facets, int32_t on, bool change)
{
    struct tl_menu_limits limits = {.menu = &policy->menu,
                                    .closed = tl_menu_barrier(policy, c, facets, on),
                                    .on = on,
                                    .owed_minor = tl_case_balance(c) + tl_case_pending(c, on)};

    if (limits.closed == TL_MENU_OPEN)
        limits.closed = closed_by_terms(policy, c, change);
    if (limits.closed != TL_MENU_OPEN)
        return limits;
    /* Nothing may hurry a consumer who can still dispute, 12 CFR 1006.38(b). */
    limits.first_until_on =
        sooner(later(on + policy->menu.first_within_days, c->validation_until_on + 1), TL_DATE_MAX);
    limits.plans = limits.owed_minor <= TL_AMOUNT_MAX &&
                   (c->segments.count == 0 || (c->waived_on != TL_DATE_NONE && c->waived_on <= on));
    if (!change)
        settlement_set(&limits, policy, c);
    return limits;
}

enum tl_step tl_menu_step(const struct tl_menu *menu)
{
    if ((menu->steps >> TL_STEP_MONTH & 1u) != 0)
        return TL_STEP_MONTH;
    return (menu->steps >> TL_STEP_FORTNIGHT & 1u) != 0 ? TL_STEP_FORTNIGHT : TL_STEP_WEEK;
}

/* No plan lasts longer than the longest one listed. */
int64_t tl_menu_least(const struct tl_menu_limits *limits, enum tl_step step,
                      struct tl_plan_extras extras)
{
    const struct tl_menu *menu = limits->menu;
    const int64_t rest = limits->owed_minor - extras.down_minor;
    const uint32_t periods = tl_step_periods(step) * (extras.second_day != 0 ? 2u : 1u);
    int64_t parts;
    int64_t least;

    if (limits->closed != TL_MENU_OPEN || !limits->plans || (menu->steps >> step & 1u) == 0 ||
        extras.down_minor < 0 || rest <= 0 || (extras.second_day != 0 && step != TL_STEP_MONTH))
        return 0;
    parts = lesser(TL_MENU_PARTS_MAX, menu->installments[menu->installment_count - 1u] * periods /
                                          tl_step_periods(tl_menu_step(menu)));
    least = (rest - 1) / parts + 1;
    if (least < menu->smallest_minor)
        least = menu->smallest_minor;
    if (extras.down_minor != 0)
        return lesser(least, rest);
    return least < limits->owed_minor ? least : 0;
}

/* ---- choices ---- */

static const char *extras_fault(const struct tl_plan_terms *plan)
{
    const struct tl_plan_extras x = plan->extras;
    const bool down = x.down_minor != 0;

    if (down &&
        (x.down_minor < plan->part_minor || plan->part_minor > plan->total_minor - x.down_minor))
        return "an installment is at most the down payment, and at most what that leaves";
    if (down && (x.then_on <= plan->first_on || x.then_on > plan->first_on + TL_MENU_THEN_DAYS))
        return "the installments begin within 45 days after the down payment";
    if (x.second_day != 0 &&
        !tl_plan_days_alternate(tl_date_to_civil(down ? x.then_on : plan->first_on).day,
                                x.second_day))
        return "the two days of the month are 10 to 20 days apart";
    return NULL;
}

const char *tl_menu_plan_fault(const struct tl_menu_limits *limits,
                               const struct tl_plan_terms *plan)
{
    const int64_t least = tl_menu_least(limits, plan->step, plan->extras);

    if (limits->closed != TL_MENU_OPEN)
        return tl_menu_closed_text(limits->closed);
    if (!limits->plans)
        return "interest runs, so fixed installments would not add up to the debt";
    if (plan->total_minor != limits->owed_minor)
        return "the installments must add up to what is owed";
    if (least == 0)
        return "the menu has no plan with that period for this balance";
    if (plan->part_minor < least)
        return "the installment is smaller than the menu allows";
    if (plan->part_minor >= plan->total_minor)
        return "a plan has at least two installments";
    if (plan->first_on < limits->on || plan->first_on > limits->first_until_on)
        return "the first installment is in the past, or later than the menu allows";
    return extras_fault(plan);
}

const char *tl_menu_settlement_fault(const struct tl_menu_limits *limits,
                                     const struct tl_body_promise *settlement)
{
    if (limits->closed != TL_MENU_OPEN)
        return tl_menu_closed_text(limits->closed);
    if (limits->settle_minor == 0)
        return "the menu has no settlement for this debt";
    if (settlement->amount_minor != limits->settle_minor)
        return "that is not the amount of the menu's settlement";
    if (settlement->pay_by_on < limits->on || settlement->pay_by_on > limits->settle_until_on)
        return "the day to pay is in the past, or later than the menu allows";
    return NULL;
}

int32_t tl_menu_move_until(const struct tl_menu *menu, const struct tl_case *c, uint32_t index,
                           int32_t due_on, int32_t next_on)
{
    const int32_t until_on = sooner(due_on + menu->move_days, next_on - 1);

    if (c->deal != TL_DEAL_PLAN || c->deal_moves >= menu->moves || until_on <= due_on ||
        c->deal_shifts.count == TL_DEAL_SHIFTS_MAX ||
        tl_plan_moved_on(c, index, TL_DATE_NONE) != TL_DATE_NONE)
        return TL_DATE_NONE;
    return until_on;
}

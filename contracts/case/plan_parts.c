/* The installments of a plan with a period, as they follow from the case's record. */
#include "tl/menu.h"

#include "money/lesser.h"
#include "tl/arrangement.h"
#include "tl/check.h"

uint32_t tl_step_periods(enum tl_step step)
{
    static const uint32_t periods[] = {
        [TL_STEP_WEEK] = 52, [TL_STEP_FORTNIGHT] = 26, [TL_STEP_MONTH] = 12};

    TL_CHECK(step <= TL_STEP_MONTH);
    return periods[step];
}

struct tl_plan_terms tl_plan_terms_of(uint16_t type, const union tl_body *body)
{
    const struct tl_body_plan_choice *b = &body->plan_choice;
    const struct tl_body_plan_custom *c = &body->plan_custom;

    if (type != TL_ENTRY_PLAN_CUSTOM)
        return (struct tl_plan_terms){
            b->total_minor, b->part_minor, (enum tl_step)b->step, b->first_on, {0}};
    return (struct tl_plan_terms){
        c->total_minor,
        c->part_minor,
        (enum tl_step)c->step,
        c->first_on,
        {c->down_minor, c->down_minor != 0 ? c->then_on : 0, c->second_day}};
}

bool tl_plan_is_custom(struct tl_plan_extras extras)
{
    return extras.down_minor != 0 || extras.second_day != 0;
}

int64_t tl_plan_terms_parts(const struct tl_plan_terms *plan)
{
    const int64_t rest = plan->total_minor - plan->extras.down_minor;

    TL_CHECK(rest > 0 && plan->part_minor > 0);
    return (rest - 1) / plan->part_minor + 1 + (plan->extras.down_minor != 0);
}

bool tl_plan_days_alternate(int32_t day, int32_t other)
{
    const int32_t apart = day > other ? day - other : other - day;

    return apart >= 10 && apart <= 20;
}

/* That day of the date's month, or its last if it has fewer. */
static int32_t in_month_of(int32_t date, int32_t day)
{
    const struct tl_civil month = tl_date_to_civil(date);
    const int32_t on = date - month.day + day;
    const struct tl_civil found = tl_date_to_civil(on);

    return found.month == month.month ? on : on - found.day;
}

int32_t tl_plan_terms_day(const struct tl_plan_terms *plan, uint32_t index)
{
    const bool down = plan->extras.down_minor != 0;
    const int32_t second = plan->extras.second_day;
    const int32_t from_on = down ? plan->extras.then_on : plan->first_on;
    const uint32_t number = index - (down && index > 0);
    const bool between = second != 0 && number % 2 == 1;
    uint32_t periods = second != 0 ? number / 2 : number;
    int32_t due_on;

    if (down && index == 0)
        return plan->first_on;
    periods += between && second < tl_date_to_civil(from_on).day;
    if (tl_plan_due_on(&due_on, from_on, tl_step_periods(plan->step), periods) != TL_OK)
        return TL_DATE_MAX; /* a day past the calendar's end never comes */
    return between ? in_month_of(due_on, second) : due_on;
}

int64_t tl_plan_terms_sum(const struct tl_plan_terms *plan, int64_t payments)
{
    const int64_t down = payments > 0 ? plan->extras.down_minor : 0;
    const int64_t sum = down + plan->part_minor * (payments - (down != 0));

    return plan->total_minor != 0 ? lesser(sum, plan->total_minor) : sum;
}

int32_t tl_plan_moved_on(const struct tl_case *c, uint32_t index, int32_t due_on)
{
    struct tl_list shifts = c->deal_shifts;
    struct tl_deal_shift shift;

    while (tl_list_next(&shifts, &tl_deal_shift_record, &shift))
        if (shift.number == index + 1u && shift.due_on != TL_DATE_NONE)
            due_on = shift.due_on;
    return due_on;
}

static uint32_t deferred_before(const struct tl_case *c, uint32_t index)
{
    struct tl_list shifts = c->deal_shifts;
    struct tl_deal_shift shift;
    uint32_t count = 0;

    while (tl_list_next(&shifts, &tl_deal_shift_record, &shift))
        count += shift.number <= index && shift.due_on == TL_DATE_NONE;
    return count;
}

bool tl_plan_deferred(const struct tl_case *c, uint32_t index)
{
    return deferred_before(c, index + 1u) != deferred_before(c, index);
}

static struct tl_plan_terms terms_of(const struct tl_case *c)
{
    return (struct tl_plan_terms){c->deal_total_minor,
                                  c->deal_minor,
                                  (enum tl_step)c->deal_step,
                                  c->deal_due_on,
                                  {c->deal_down_minor, c->deal_then_on, c->deal_second_day}};
}

/* Only a plan without a total has a rest of rounding. */
static int64_t sum_of(const struct tl_case *c, int64_t installments)
{
    const struct tl_plan_terms plan = terms_of(c);

    return tl_plan_terms_sum(&plan, installments) +
           (installments >= c->deal_parts ? c->deal_rest_minor : 0);
}

struct tl_plan_part tl_plan_part_at(const struct tl_case *c, uint32_t index)
{
    const struct tl_plan_terms plan = terms_of(c);
    const int64_t before = (int64_t)index - deferred_before(c, index);
    const bool deferred = tl_plan_deferred(c, index);

    TL_CHECK(index <= TL_DEAL_PARTS_MAX);
    return (struct tl_plan_part){.due_on =
                                     tl_plan_moved_on(c, index, tl_plan_terms_day(&plan, index)),
                                 .amount_minor = sum_of(c, before + 1) - sum_of(c, before),
                                 .sum_minor = sum_of(c, before + !deferred),
                                 .deferred = deferred};
}

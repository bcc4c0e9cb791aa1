/* Each reason is a true statement about the debt or its customer.  The model's are ordered by how
 * far their features move the odds, on the expected day, from those of a typical payment. */
#include "private.h"

#include "base/date_read.h"

#include "numbers.h"

#include <math.h>

#define SAY(out, ...) (TL_FORMAT_INTO(out, TL_LEARN_TEXT_SIZE, __VA_ARGS__))
#define BIT(feature)  (UINT32_C(1) << TL_LEARN_FEATURE_##feature)

static const char *plural(int32_t count)
{
    return abs(count) == 1 ? "" : "s";
}

/* Each of these leaves `out` empty if it has nothing to say. */

static void say_habit(const struct tl_situation *s, char *out)
{
    if (tl_situation_stopped(s))
        return;
    if (s->changed && s->usual <= 0)
        SAY(out, "has lately paid by the due date");
    else if (s->changed)
        SAY(out, "has lately been %d day%s late", s->usual, plural(s->usual));
    else
        tl_habits_text(out, s->usual, s->habits.recents);
}

static void say_stopped(const struct tl_situation *s, char *out)
{
    if (tl_situation_stopped(s))
        SAY(out, "has paid no invoice in full for %d days", s->day - s->habits.payment[0]->closed);
}

static void say_due(const struct tl_situation *s, char *out)
{
    int32_t days = s->day - s->state.due;

    if (days > 0)
        SAY(out, "is %d day%s past due", days, plural(days));
    else if (days < 0)
        SAY(out, "is due in %d day%s", -days, plural(days));
    else
        SAY(out, "is due today");
}

static void say_crowd(const struct tl_situation *s, char *out)
{
    int32_t days = s->crowd->usual;

    if (s->habits.recents == 0 && days != 0)
        SAY(out, "other customers usually pay %d day%s %s", abs(days), plural(days),
            days > 0 ? "late" : "early");
}

static size_t peak_of(const double *value, size_t count)
{
    size_t peak = 0;

    for (size_t i = 1; i < count; i++)
        if (value[i] > value[peak])
            peak = i;
    return peak;
}

static void say_weekday(const struct tl_situation *s, char *out)
{
    size_t peak = peak_of(s->weekday, 7);

    if (s->habits.recents >= 3 && exp(s->weekday[peak]) > 7 * 0.55)
        SAY(out, "usually pays on %ss", tl_weekday_name(peak));
}

static void say_month_day(const struct tl_situation *s, char *out)
{
    size_t peak = peak_of(s->month_day, 31);

    if (exp(s->month_day[peak]) < 31 * 0.25)
        return;
    if (peak == 30)
        SAY(out, "often pays at the end of the month");
    else
        SAY(out, "often pays around day %zu of the month", peak + 1);
}

static void say_size(const struct tl_situation *s, char *out)
{
    if (s->habits.recents >= 3 && fabs(s->size) >= 1)
        SAY(out, "is %s than this customer's usual invoice", s->size > 0 ? "larger" : "smaller");
}

static void say_late_share(const struct tl_situation *s, char *out)
{
    if (s->habits.matured >= 2 && s->habits.late == 0)
        SAY(out, "paid the last %u invoices within a week of the due date", s->habits.matured);
    else if (s->habits.matured >= 2)
        SAY(out, "was over a week late on %u of the last %u invoices", s->habits.late,
            s->habits.matured);
}

static void say_overdue(const struct tl_situation *s, char *out)
{
    if (s->habits.overdue > 0)
        SAY(out, "has %s over a week past due",
            s->habits.overdue == 1 ? "another invoice" : "other invoices");
}

static void say_promise(const struct tl_situation *s, char *out)
{
    int32_t days = s->state.promised - s->day;

    if (s->state.promised == TL_LEARN_NEVER)
        return;
    if (days > 0)
        SAY(out, "promised to pay within %d day%s", days, plural(days));
    else
        SAY(out, "%s",
            days == 0 ? "promised to pay today" : "is past the date of a promise to pay");
}

static void say_plan(const struct tl_situation *s, char *out)
{
    SAY(out, "%s", s->state.plan ? "is on a payment plan" : "");
}

static void say_dispute(const struct tl_situation *s, char *out)
{
    SAY(out, "%s", s->state.disputed ? "is disputed" : "");
}

static void say_part_paid(const struct tl_situation *s, char *out)
{
    SAY(out, "%s", s->state.part_paid != TL_LEARN_NEVER ? "is partly paid" : "");
}

/* A baseline reads none of these, and a reader would assume that it does. */
static void say_left_out(const struct tl_situation *s, char *out)
{
    const bool promised = s->state.promised != TL_LEARN_NEVER && s->state.promised >= s->day;

    if (s->state.disputed)
        SAY(out, "has a dispute, which this estimate leaves out");
    else if (s->state.plan || promised)
        SAY(out, "has a %s, which this estimate leaves out",
            s->state.plan ? "payment plan" : "promise to pay");
}

static const struct reason {
    void (*say)(const struct tl_situation *s, char *out);
    uint32_t features;
    /* The features that shape the curve look typical on the expected day, because they chose it. */
    double head_start;
} reasons[] = {
    {say_habit,
     BIT(SHARP) | BIT(SMOOTH) | BIT(BUMP) | BIT(PAST_LIKELY) | BIT(SCATTER) | BIT(PAYMENTS), 1},
    {say_due, BIT(PAST_DUE) | BIT(AGING) | BIT(AGE) | BIT(TERMS), 0},
    {say_crowd, BIT(CROWD_LATE) | BIT(CROWD_AGE), 0.5},
    {say_weekday, BIT(WEEKLY_RUN), 0},
    {say_month_day, BIT(MONTHLY_RUN), 0},
    {say_size, BIT(SIZE) | BIT(AMOUNT), 0},
    {say_late_share, BIT(LATE_SHARE), 0},
    {say_overdue, BIT(OVERDUE), 0},
    {say_promise, BIT(PROMISE), 0.5},
    {say_plan, BIT(PLAN), 0},
    {say_dispute, BIT(DISPUTE), 0},
    {say_part_paid, BIT(PART_PAID), 0},
};

static void add(struct tl_learn_outlook *outlook, const struct tl_situation *s,
                void (*say)(const struct tl_situation *, char *))
{
    char *text = outlook->reasons[outlook->reason_count];

    text[0] = '\0';
    say(s, text);
    outlook->reason_count += text[0] != '\0';
}

static void add_strongest(const struct tl_learn_fit *fit, const struct tl_situation *s,
                          struct tl_learn_outlook *outlook)
{
    double strength[TL_LENGTH_OF(reasons)];
    struct tl_learn_feature_row row;

    tl_learn_feature_row_make(s, fit->table[TL_BY_AGING],
                              tl_between(outlook->expected, s->first, s->first + s->length - 1),
                              &row);
    for (size_t i = 0; i < TL_LENGTH_OF(reasons); i++) {
        double effect = 0;

        for (size_t f = 0; f < TL_LEARN_FEATURES; f++)
            if ((reasons[i].features >> f & 1u) != 0)
                effect += fit->weight[f][row.bin[f]] * row.value[f] - fit->mean[f];
        strength[i] = fabs(effect) + reasons[i].head_start;
    }
    for (size_t i = 0; i < TL_LENGTH_OF(reasons) && outlook->reason_count < TL_LEARN_REASONS; i++) {
        size_t strongest = peak_of(strength, TL_LENGTH_OF(reasons));

        strength[strongest] = -1;
        add(outlook, s, reasons[strongest].say);
    }
}

void tl_reasons_give(const struct tl_learn_fit *fit, enum tl_learn_method method,
                     const struct tl_situation *situation, struct tl_learn_outlook *outlook)
{
    outlook->reason_count = 0;
    add(outlook, situation, say_stopped);
    if (method == TL_BY_MODEL) {
        add_strongest(fit, situation, outlook);
        return;
    }
    if (method == TL_BY_MEDIAN)
        add(outlook, situation, say_habit);
    add(outlook, situation, say_due);
    add(outlook, situation, say_left_out);
}

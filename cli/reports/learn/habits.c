/* A customer's recent payments, its record, and whether its habits got worse. */
#include "private.h"

#include "numbers.h"

enum {
    MATURED_MAX = 30,
    SCANNED_MAX = 2000, /* debts of one customer */
    LATELY_MIN = 3,     /* due days */
    LATELY_MAX = 10,
    LATELY_DAYS = 30,
    BEFORE_MIN = 5,
    IMPROVED_MIN = 5,  /* pay days in a row */
    QUIET_DAYS = 90,   /* after which a change is no longer news */
    STOPPED_DAYS = 30, /* later than any recent payment */
};

/* Walks a customer's debts in a list, back from the day. */
struct walk {
    const struct tl_vantage *at;
    const struct tl_debt_list *list;
    size_t next;
};

static struct walk walk_back(const struct tl_vantage *at, const struct tl_debt_list *list,
                             int32_t day)
{
    return (struct walk){at, list, tl_debt_list_before(list, at->debt->customer, day)};
}

static const struct tl_past_debt *step(struct walk *walk)
{
    while (walk->next > 0 &&
           walk->list->item[walk->next - 1].customer == walk->at->debt->customer) {
        const struct tl_past_debt *debt =
            &walk->at->history->debt[walk->list->item[--walk->next].debt];

        if (!debt->excluded || !walk->at->training)
            return debt;
    }
    return NULL;
}

/* The days late, so far if it is open.  False if it ended unpaid before it was late. */
static bool lateness(const struct tl_vantage *at, const struct tl_past_debt *debt, int32_t *days)
{
    if (debt->known < at->day) {
        *days = debt->late;
        return debt->paid || debt->late > TL_LEARN_LATE_DAYS;
    }
    *days = at->day - tl_debt_state_on(at->history, debt, at->day).due;
    return true;
}

static void count_matured(const struct tl_vantage *at, struct tl_habits *out)
{
    struct walk walk = walk_back(at, &at->history->matured, at->day - TL_LEARN_LATE_DAYS);
    const struct tl_past_debt *debt;
    int32_t days;

    out->matured = out->late = out->overdue = 0;
    for (uint32_t n = 0; n < MATURED_MAX && (debt = step(&walk)) != NULL; n++) {
        if (debt == at->debt || !lateness(at, debt, &days))
            continue;
        out->matured++;
        out->late += days > TL_LEARN_LATE_DAYS;
        out->overdue += days > TL_LEARN_LATE_DAYS && debt->known >= at->day;
    }
}

/* A customer has stopped if it missed two due days since its last payment, the first by far more
 * than it ever does.  A debt with a dispute, a plan or a part payment is not missed. */
static int32_t stopped_since(const struct tl_vantage *at, const struct tl_habits *habits)
{
    struct walk walk = walk_back(at, &at->history->matured, at->day - TL_LEARN_LATE_DAYS);
    const int32_t slowest = tl_later(habits->recent[habits->recents - 1], 0);
    const struct tl_past_debt *debt;
    int32_t first = TL_LEARN_NEVER;
    int32_t last = 0;

    for (uint32_t n = 0; n < MATURED_MAX && (debt = step(&walk)) != NULL; n++) {
        const struct tl_debt_state state = tl_debt_state_on(at->history, debt, at->day);

        if (debt->known < at->day || state.disputed || state.plan ||
            state.part_paid != TL_LEARN_NEVER || state.due + slowest >= at->day ||
            state.due + slowest <= habits->payment[0]->closed)
            continue;
        first = tl_earlier(first, state.due);
        last = tl_later(last, state.due);
    }
    return first < last && at->day - first > slowest + STOPPED_DAYS ? first : TL_LEARN_NEVER;
}

void tl_habits_read(const struct tl_vantage *at, struct tl_habits *out)
{
    struct walk walk = walk_back(at, &at->history->payments, at->day);
    const struct tl_past_debt *debt;

    out->payments = out->recents = 0;
    while (out->payments < TL_HABIT_PAYMENTS && (debt = step(&walk)) != NULL) {
        out->payment[out->payments++] = debt;
        if (out->recents < TL_RECENT_PAYMENTS)
            out->recent[out->recents++] = debt->late;
    }
    tl_sort_days(out->recent, out->recents);
    count_matured(at, out);
    out->stopped =
        out->recents >= BEFORE_MIN && out->overdue > 0 ? stopped_since(at, out) : TL_LEARN_NEVER;
}

/* With a debt overdue, the prompt payments may only be those that came first. */
bool tl_habits_improved(const struct tl_habits *habits, int32_t usual_days, int32_t *lately_days)
{
    int32_t late[IMPROVED_MIN];
    uint32_t count = 0;

    if (habits->overdue > 0 || usual_days <= TL_LEARN_LATE_DAYS)
        return false;
    for (uint32_t i = 0; i < habits->recents && count < IMPROVED_MIN; i++) {
        if (habits->payment[i]->late > usual_days - TL_LEARN_LATE_DAYS)
            return false;
        if (i == 0 || habits->payment[i]->closed != habits->payment[i - 1]->closed)
            late[count++] = habits->payment[i]->late;
    }
    if (count < IMPROVED_MIN)
        return false;
    tl_sort_days(late, count);
    *lately_days = tl_median_of(late, count);
    return true;
}

void tl_habits_text(char out[TL_LEARN_TEXT_SIZE], int32_t usual_days, uint32_t payments)
{
    const char *verb = payments == 1 ? "paid once," : "usually pays";

    if (payments == 0)
        TL_FORMAT_INTO(out, TL_LEARN_TEXT_SIZE, "has no payment history yet");
    else if (usual_days == 0)
        TL_FORMAT_INTO(out, TL_LEARN_TEXT_SIZE, "%s on the due date", verb);
    else
        TL_FORMAT_INTO(out, TL_LEARN_TEXT_SIZE, "%s %d day%s %s", verb, abs(usual_days),
                       abs(usual_days) == 1 ? "" : "s", usual_days > 0 ? "late" : "early");
}

/* The lateness of one debt for each due day, the newest first, so that one late batch counts once.
 */
struct trend {
    int32_t late[LATELY_MAX + TL_RECENT_PAYMENTS];
    uint32_t count;
    uint32_t lately; /* how many of them are the latest */
    bool current;    /* one of those is open, or was paid not long ago */
};

static void read_trend(const struct tl_vantage *at, int32_t usual, struct trend *trend)
{
    struct walk walk = walk_back(at, &at->history->matured, at->day);
    const struct tl_past_debt *debt;
    int32_t last_due = TL_LEARN_NEVER;
    int32_t days;

    for (uint32_t n = 0; n < SCANNED_MAX && trend->count < trend->lately + TL_RECENT_PAYMENTS &&
                         (debt = step(&walk)) != NULL;
         n++) {
        /* An open debt that is no later than usual says nothing yet. */
        if (debt->due == last_due || !lateness(at, debt, &days) ||
            (debt->known >= at->day && days <= usual))
            continue;
        last_due = debt->due;
        if (trend->count == trend->lately && trend->count < LATELY_MAX &&
            (trend->count < LATELY_MIN || debt->due >= at->day - LATELY_DAYS)) {
            trend->lately++;
            trend->current |= debt->known >= at->day - QUIET_DAYS;
        } else if (debt->known >= at->day) {
            continue; /* it is not how the customer used to pay */
        }
        trend->late[trend->count++] = days;
    }
}

/* Worse means late, and later than before by a week and by well over the customer's own scatter. */
static void judge_trend(const struct tl_vantage *at, struct tl_learn_record *record)
{
    struct trend trend = {0};
    int32_t *before;
    uint32_t earlier;
    int32_t then;
    int32_t now;
    double scatter = 0;

    read_trend(at, record->usual_days, &trend);
    before = trend.late + trend.lately;
    earlier = trend.count - trend.lately;
    if (earlier < BEFORE_MIN || !trend.current)
        return;
    tl_sort_days(trend.late, trend.lately);
    tl_sort_days(before, earlier);
    now = tl_median_of(trend.late, trend.lately);
    then = tl_median_of(before, earlier);
    for (uint32_t i = 0; i < earlier; i++)
        scatter += abs(before[i] - then) / (earlier - 1.0);
    if (now > 0 && now - then >= TL_LEARN_LATE_DAYS && now - then >= 2.5 * scatter) {
        record->worse = true;
        record->before_days = then;
        record->lately_days = now;
    }
}

void tl_learn_record(const struct tl_learn_history *history, size_t debt, int32_t day,
                     struct tl_learn_record *out)
{
    const struct tl_vantage at = {history, &history->debt[debt], tl_valid_day(day), false};
    struct tl_habits habits;

    tl_habits_read(&at, &habits);
    *out = (struct tl_learn_record){.recent = habits.recents};
    if (habits.recents > 0) {
        out->paid = (uint32_t)(tl_debt_list_before(&history->payments, at.debt->customer, at.day) -
                               tl_debt_list_before(&history->payments, at.debt->customer, 0));
        out->usual_days = tl_median_of(habits.recent, habits.recents);
        out->earliest_days = habits.recent[habits.recents / 10];
        out->latest_days = habits.recent[habits.recents - 1 - habits.recents / 10];
        for (uint32_t i = 0; i < habits.recents; i++) {
            out->on_time += habits.recent[i] <= 0;
            out->last_paid = tl_later(out->last_paid, habits.payment[i]->closed);
        }
        judge_trend(&at, out);
    }
    /* Each new invoice would lower the median of a customer who pays none. */
    if (habits.stopped != TL_LEARN_NEVER) {
        out->before_days = out->worse ? out->before_days : out->usual_days;
        out->lately_days = at.day - habits.stopped;
        out->worse = true;
    }
    tl_habits_text(out->text, out->usual_days, out->recent);
}

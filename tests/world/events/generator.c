/* Draws a seed's setup and events.  It looks at the truth, so that events meet what is under way.
 */
#include "events.h"

/* In each of a day's two hours with events.  A run's time goes by its days, so a small world has
 * more events for each person. */
#define PEOPLE_PER_EVENT  40
#define AIMED_BESIDES     2
#define FREQUENT_DISPUTES 12

struct generator *generator;
int frequent_kind;

/* SplitMix64 */
static int next_below(uint64_t *state, int bound)
{
    uint64_t z = *state += UINT64_C(0x9e3779b97f4a7c15);

    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return (int)((z ^ z >> 31) % (uint64_t)bound);
}

int draw_below(int bound)
{
    return next_below(&generator->state, bound);
}

int draw_between(int least, int most)
{
    return least + draw_below(most - least + 1);
}

bool draw_percent(int percent)
{
    return draw_below(100) < percent;
}

int draw_person(void)
{
    return draw_between(1, world->setup.people);
}

void draw_open_debt(struct event *event)
{
    int seen = 0;

    EACH_DEBT_OF (d, event->person)
        if (world->debt[d].person == event->person && is_open(d) && draw_below(++seen) == 0)
            event->debt = d;
}

bool has_open_debt(const struct event *event)
{
    return event->debt <= DEBTS_MAX && world->debt[event->debt].person == event->person &&
           is_open(event->debt);
}

/* ---- the kinds ---- */

const struct event_kind *event_kind(int number)
{
    static const struct event_kind *const lists[] = {billing_events, paying_events, life_events,
                                                     fault_events, bureau_events};
    static const struct event_kind *kinds[KINDS_MAX + 1];
    static int count;

    for (int i = count == 0 ? 0 : COUNT_OF(lists); i < COUNT_OF(lists); i++)
        for (const struct event_kind *kind = lists[i]; kind->word != NULL; kind++) {
            assert_true(count < KINDS_MAX);
            kinds[count++] = kind;
        }
    return kinds[number];
}

bool event_applies(const struct event_kind *kind, uint64_t conditions)
{
    return (conditions & kind->needs) == kind->needs && (conditions & kind->unless) == 0;
}

/* ---- the setup ---- */

static void draw_creditor(struct setup *s, uint64_t *state)
{
    static const int routes[] = {ROUTE_LISTS, ROUTE_LISTS, ROUTE_CONNECTION, ROUTE_CONNECTION,
                                 ROUTE_COMMANDS};

    s->route = s->role == ROLE_SUPPLIER ? routes[next_below(state, COUNT_OF(routes))] : ROUTE_LISTS;
    s->weekly = s->route == ROUTE_LISTS && next_below(state, 2);
    if (s->route != ROUTE_COMMANDS && next_below(state, 5) == 0)
        s->receipts = RECEIPTS_BOOKS_ONLY;
    s->fee = s->role == ROLE_SUPPLIER && next_below(state, 4) != 0 ? FEE_FLAT + next_below(state, 2)
                                                                   : FEE_NONE;
    s->partner = next_below(state, 2);
    s->itemized = s->partner && next_below(state, 2);
    s->lockbox =
        s->role == ROLE_SUPPLIER && s->receipts == RECEIPTS_BANK_FILES && next_below(state, 2);
}

/* Routes differ in when they tell, unless each tells every morning and no machine fails. */
static struct setup twin_setup(struct setup s, uint64_t *state)
{
    return (struct setup){.seed = s.seed,
                          .salt = s.salt,
                          .people = 40,
                          .days = 70,
                          .week = s.week,
                          .route = ROUTE_LISTS,
                          .twin = ROUTE_CONNECTION + next_below(state, 2),
                          .receipts = RECEIPTS_TYPED,
                          .early = s.early,
                          .late = s.late,
                          .weekly_cap = s.weekly_cap};
}

struct setup draw_setup(int seed)
{
    uint64_t state = (uint64_t)seed;
    struct setup s = {.seed = seed, .salt = seed, .people = 300, .role = seed % 3};

    s.days = s.role == ROLE_AGENCY ? 126 : 98; /* an agency's first offers take three months */
    s.week = next_below(&state, 52);
    s.consumers = s.role == ROLE_LENDER || (s.role == ROLE_AGENCY && next_below(&state, 4) != 0);
    s.receipts = next_below(&state, 5) == 0 ? RECEIPTS_TYPED : RECEIPTS_BANK_FILES;
    s.portal = next_below(&state, 4) != 0;
    s.debits = next_below(&state, 3) != 0;
    s.delay = next_below(&state, 4);
    s.calls = next_below(&state, 2);
    s.early = 8 + next_below(&state, 2);
    s.late = 15 + next_below(&state, 3);
    s.weekly_cap = 1 + next_below(&state, 3);
    s.unlicensed = s.role == ROLE_AGENCY ? MA + next_below(&state, 4) : TX;
    s.eager = s.role == ROLE_AGENCY && s.consumers && next_below(&state, 4) != 0;
    if (s.role == ROLE_AGENCY)
        s.route = ROUTE_UPLOADS;
    else
        draw_creditor(&s, &state);
    if (seed % 24 == 12)
        return twin_setup(s, &state);
    s.statement_day =
        s.role == ROLE_SUPPLIER && next_below(&state, 2) ? 1 + next_below(&state, 28) : 0;
    s.extras = s.role == ROLE_SUPPLIER && next_below(&state, 2);
    s.collectors = next_below(&state, 3) == 0;
    s.approves = s.role == ROLE_SUPPLIER && next_below(&state, 6) == 0;
    if (s.route == ROUTE_LISTS || s.route == ROUTE_CONNECTION) {
        s.late_books = next_below(&state, 6) == 0;
        s.careless = next_below(&state, 6) == 0;
    }
    return s;
}

/* Swarm testing: a seed lacks about half of the kinds, and has 1/4 to 4 times as many of others. */
void generator_start(void)
{
    generator->state = (uint64_t)world->setup.seed << 32;
    for (int i = 0; !event_kind(i)->of_bureau; i++) {
        const struct event_kind *kind = event_kind(i);

        generator->weight[i] = kind->always ? 4 : draw_percent(40) ? 0 : 1 << draw_below(5);
        if (world->setup.twin != ROUTE_NONE && (kind->fault || (kind->needs & IS(BOOKS)) != 0))
            generator->weight[i] = 0;
    }
    if (frequent_kind != 0)
        generator->weight[frequent_kind] = 16;
}

/* ---- events ---- */

static void draw_event(int kind, int person, void (*play)(const struct event *event))
{
    struct event event = {.moment = world->now, .kind = kind, .person = person};

    if (event_kind(kind)->draw != NULL)
        event_kind(kind)->draw(&event);
    play(&event);
}

static void draw_population(void (*play)(const struct event *event))
{
    for (int person = 1; person <= world->setup.people; person++)
        draw_event(0, person, play);
    for (int person = 1; person <= world->setup.people; person++)
        for (int debts = draw_percent(15)   ? 0
                         : draw_percent(60) ? 1
                                            : draw_between(2, 4);
             debts > 0; debts--)
            draw_event(1, person, play);
}

/* A month has one file for the bureaus, so faults come more often just before it. */
static void draw_faults(void (*play)(const struct event *event))
{
    const int days_left = REPORTING_DAY - day_of_month(this_day());
    const bool before_report = world->setup.consumers && days_left >= 0 && days_left < 3;
    for (int i = 0; event_kind(i) != NULL; i++) {
        const struct event_kind *kind = event_kind(i);

        /* A day has three hours with faults, and the weight is in quarters. */
        if (kind->fault &&
            draw_below(3 * 4 * 1000 / (before_report ? 5 : 1)) <
                kind->weight * generator->weight[i] &&
            event_applies(kind, conditions_of(0)))
            draw_event(i, 0, play);
    }
}

static int draw_kind(uint64_t conditions)
{
    int chosen = 0;
    int total = 0;

    for (int i = 1; !event_kind(i)->fault; i++) {
        const int weight = generator->weight[i] * event_kind(i)->weight;

        if (weight > 0 && event_applies(event_kind(i), conditions) &&
            draw_below(total += weight) < weight)
            chosen = i;
    }
    return chosen;
}

/* Half of the events, and a few more, aim at a person who has something under way. */
static void draw_hour(void (*play)(const struct event *event))
{
    const int events = (draw_below(PEOPLE_PER_EVENT) + world->setup.people) / PEOPLE_PER_EVENT;
    /* Aimed events would settle most debts of a small world before a bureau gets them. */
    const bool aims = world->setup.twin == ROUTE_NONE && !event_kind(frequent_kind)->of_bureau;
    struct event aimed;

    for (int i = aims ? events : 2 * events; i > 0; i--) {
        const int person = draw_person();

        draw_event(draw_kind(conditions_of(person)), person, play);
    }
    for (int i = events + AIMED_BESIDES; i > 0 && aims; i--)
        if (aim_event(&aimed))
            play(&aimed);
}

/* With automatic payments, fewer people also send a check. */
static void draw_habits(int person, void (*play)(const struct event *event))
{
    uint64_t conditions = conditions_of(person);

    for (int i = 1; event_kind(i) != NULL; i++) {
        const struct event_kind *kind = event_kind(i);
        const int percent = kind->habit.percent / ((conditions & IS(AUTOPAY)) != 0 ? 8 : 1);

        if ((conditions & kind->habit.when) != 0 && event_applies(kind, conditions) &&
            draw_percent(percent)) {
            draw_event(i, person, play);
            conditions = conditions_of(person);
        }
    }
}

/* A run with much of one of these events has much of both that begin something. */
static void draw_bureau_events(int debt, void (*play)(const struct event *event))
{
    const struct bureau_item *item = &world->debt[debt].item;
    const bool begun = item->asked != 0 || is_kept_out(debt);
    const int times = event_kind(frequent_kind)->of_bureau && !begun ? FREQUENT_DISPUTES : 1;

    for (int i = 1; event_kind(i) != NULL; i++) {
        const struct event_kind *kind = event_kind(i);
        struct event event = {
            .moment = world->now, .kind = i, .person = world->debt[debt].person, .debt = debt};

        if (!kind->of_bureau || !kind->can_happen(&event) ||
            draw_below(1000) >= kind->weight * times)
            continue;
        if (kind->draw != NULL)
            kind->draw(&event);
        play(&event);
        return;
    }
}

void generate_events(void (*play)(const struct event *event))
{
    const int hour = world->now % 24;

    if (world->now == FIRST_HOUR)
        draw_population(play);
    if (this_day() == 0 || this_day() >= world->setup.days || !is_weekday(this_day()))
        return;
    if (hour == FIRST_HOUR || hour == 12 || hour == 14)
        draw_faults(play);
    if (hour != 12 && hour != 14)
        return;
    draw_hour(play);
    EACH_DEBT (d)
        if (hour == 12)
            draw_bureau_events(d, play);
    EACH_PERSON (p)
        if (hour == 14 && !world->person[p].retired)
            draw_habits(p, play);
}

/* Counts the pairs of events that one person has within ten days, and aims at the missing ones. */
#include "events.h"

#define PAIR_HOURS  (10 * 24)
#define RETRY_HOURS (4 * 24) /* before a person tries again what came to nothing */

static bool is_recent(int moment)
{
    return moment != 0 && world->now - moment <= PAIR_HOURS;
}

void count_pairs(const struct event *event)
{
    int *last_moment = generator->last_moment[event->person];

    /* The first day's invoices are a person's past. */
    if (event->person == 0 || this_day() == 0)
        return;
    for (int first = 1; first < KINDS_MAX; first++)
        generator->pairs[first][event->kind] += is_recent(last_moment[first]);
    last_moment[event->kind] = world->now;
    generator->last_try[event->person][event->kind] = 0;
    generator->happened[event->kind]++;
}

/* The rarer a kind has been, the more its pairs are worth. */
static int worth(int first, int second)
{
    const int rarer = lesser(generator->happened[first], generator->happened[second]);

    return generator->pairs[first][second] > 0 ? 0 : 1000 / (rarer + 3);
}

/* Pairs that the event completes count far more than those that it makes possible. */
static int gain_of(int person, int kind, uint64_t conditions)
{
    const struct event_kind *first = event_kind(kind);
    const uint64_t afterward = (conditions | first->starts) & ~first->ends;
    int gain = 0;

    for (int other = 1; !event_kind(other)->fault; other++) {
        gain += is_recent(generator->last_moment[person][other]) ? 3 * worth(other, kind) : 0;
        gain += event_applies(event_kind(other), afterward) ? worth(kind, other) / 3 : 0;
    }
    /* Or a kind whose pairs cannot be had would be tried on everybody. */
    return gain * 10 / (10 + generator->tries[kind]);
}

void aim_event(struct event *event)
{
    int best = -1;

    EACH_PERSON (p) {
        const uint64_t conditions = conditions_of(p);

        for (int kind = 1; !event_kind(kind)->fault && !world->person[p].retired; kind++) {
            const int tried = generator->last_try[p][kind];
            const bool may = event_applies(event_kind(kind), conditions) &&
                             (tried == 0 || world->now - tried > RETRY_HOURS);
            /* Chance keeps worlds from all filling the same cells first. */
            const int gain = may ? gain_of(p, kind, conditions) * draw_between(2, 4) : -1;

            if (gain > best) {
                best = gain;
                *event = (struct event){.person = p, .kind = kind};
            }
        }
    }
    generator->last_try[event->person][event->kind] = world->now;
    generator->tries[event->kind]++;
}

/* Shrinks a tape: it removes days, people, faults, events and features, while the breach stays. */
#include "runner.h"

#include <stdlib.h>

/* So many candidates are played at once.  It shapes the result, so it is the same everywhere. */
#define CANDIDATES 2

struct shrinking {
    struct tape *best;
    struct breach breach;
    struct tape candidate[CANDIDATES];
    int candidates;
    bool idle[EVENTS_MAX]; /* in the last run of the best */
    int tries, tries_max;
};

static bool may_try(const struct shrinking *s)
{
    return s->tries < s->tries_max;
}

static const struct breach *like_ours(const struct shrinking *s, const struct run *run)
{
    for (const struct breach *b = run->verdict.breach;
         b < run->verdict.breach + run->verdict.breaches; b++)
        if (b->finding == s->breach.finding && known_as(b) == known_as(&s->breach))
            return b;
    return NULL;
}

/* The busy days have more rounds than the quiet ones, so the border between them stays. */
static void end_after_breach(struct shrinking *s)
{
    struct setup *setup = &s->best->setup;
    const int days = day_at(s->breach.moment) + 1;

    /* The last audit needs the whole quiet period. */
    setup->last_day = days < setup->days + QUIET_DAYS ? greater(days - 1, 1) : 0;
    setup->days = lesser(setup->days, days);
    while (s->best->events > 0 && s->best->event[s->best->events - 1].moment > s->breach.moment)
        s->best->events--;
}

static struct tape *new_candidate(struct shrinking *s)
{
    s->candidate[s->candidates] = *s->best;
    return &s->candidate[s->candidates++];
}

/* Plays the candidates side by side, and keeps the first that still fails.  Gives its index, or -1.
 */
static int try_candidates(struct shrinking *s)
{
    struct run *runs[CANDIDATES] = {0};
    const int count = s->candidates;
    int kept = -1;

    s->candidates = 0;
    s->tries += count;
    for (int i = 0; i < count; i++)
        runs[i] = run_tape("candidate", &s->candidate[i]);
    for (int i = 0; i < count; i++)
        (void)run_await(runs, count);
    for (int i = 0; i < count; i++) {
        const struct breach *found = kept < 0 && !runs[i]->broken ? like_ours(s, runs[i]) : NULL;

        if (found != NULL) {
            kept = i;
            *s->best = s->candidate[i];
            s->breach = *found;
            memcpy(s->idle, runs[i]->idle, sizeof s->idle);
            end_after_breach(s);
        }
        run_free(runs[i]);
    }
    return kept;
}

/* ---- people ---- */

static void keep_people(struct tape *tape, const bool *keep, bool faults)
{
    int left = 0;

    for (int i = 0; i < tape->events; i++)
        if (tape->event[i].person != 0 ? keep[tape->event[i].person] : faults)
            tape->event[left++] = tape->event[i];
    tape->events = left;
}

static int name_on(const struct tape *tape, int person)
{
    for (int i = 0; i < tape->events; i++)
        if (tape->event[i].kind == 0 && tape->event[i].person == person)
            return tape->event[i].name;
    return -1;
}

/* Those who share a name, a home or a debt with the person. */
static void mark_circle(const struct tape *tape, int person, bool *keep)
{
    const int name = name_on(tape, person);

    keep[person] = true;
    for (const struct event *e = tape->event; e < tape->event + tape->events; e++) {
        if (e->person == person)
            keep[e->other] = keep[e->home] = true;
        if (e->other == person || e->home == person || (e->kind == 0 && e->name == name))
            keep[e->person] = true;
    }
}

/* The person alone, and then with the others.  The first of each pair has no faults. */
static void try_circle(struct shrinking *s)
{
    bool keep[PEOPLE_MAX + 1] = {false};

    keep[s->breach.person] = true;
    for (int widened = 0; widened < 2; widened++) {
        if (widened || (s->breach.conditions & (IS(JOINT) | IS(REBILLED))) != 0)
            mark_circle(s->best, s->breach.person, keep);
        keep_people(new_candidate(s), keep, false);
        keep_people(new_candidate(s), keep, true);
        if (try_candidates(s) >= 0)
            return;
    }
}

static int list_people(const struct tape *tape, int *people)
{
    int count = 0;

    for (int i = 0; i < tape->events; i++)
        if (tape->event[i].kind == 0)
            people[count++] = tape->event[i].person;
    return count;
}

/* Keeps one half of the people, for as long as that works. */
static void halve_people(struct shrinking *s)
{
    int people[PEOPLE_MAX];

    for (int count; (count = list_people(s->best, people)) > 4 && may_try(s);) {
        for (int half = 0; half < 2; half++) {
            bool keep[PEOPLE_MAX + 1] = {false};

            for (int i = half; i < count; i += 2)
                keep[people[i]] = true;
            keep[s->breach.person] = true;
            keep_people(new_candidate(s), keep, true);
        }
        if (try_candidates(s) < 0)
            return;
    }
}

/* ---- events ---- */

static void remove_range(struct tape *tape, int from, int to)
{
    memmove(&tape->event[from], &tape->event[to],
            (size_t)(tape->events - to) * sizeof(struct event));
    tape->events -= to - from;
}

static void remove_idle_events(struct shrinking *s)
{
    struct tape *tape = new_candidate(s);

    for (int i = tape->events - 1; i >= 0; i--)
        if (s->idle[i])
            remove_range(tape, i, i + 1);
    if (tape->events < s->best->events)
        (void)try_candidates(s);
    s->candidates = 0;
}

/* From the end, since an event often needs earlier ones. */
static void remove_chunks(struct shrinking *s, int size)
{
    for (int to = s->best->events; to > 0 && may_try(s);) {
        int tried = 0;
        int kept;

        for (; tried < CANDIDATES && to - tried * size > 0; tried++)
            remove_range(new_candidate(s), greater(to - (tried + 1) * size, 0), to - tried * size);
        kept = try_candidates(s);
        to = lesser(to - (kept < 0 ? tried : kept + 1) * size, s->best->events);
    }
}

/* Faults touch everybody, so most of them have no part in one person's breach. */
static void remove_kinds_of_fault(struct shrinking *s)
{
    for (int kind = 0; event_kind(kind) != NULL && may_try(s); kind++) {
        struct tape *tape = new_candidate(s);

        for (int i = tape->events - 1; i >= 0 && event_kind(kind)->fault; i--)
            if (tape->event[i].kind == kind)
                remove_range(tape, i, i + 1);
        if (tape->events < s->best->events)
            (void)try_candidates(s);
        s->candidates = 0;
    }
}

/* A run's time goes by its days.  So this starts the tape so many days before the breach, with the
 * people and the debts of that day. */
static void start_later(struct shrinking *s, struct tape *tape, int days)
{
    const int skipped = (day_at(s->breach.moment) - days) / 7 * 7;
    int left = 0;

    for (int i = 0; i < tape->events && skipped > 0; i++) {
        struct event e = tape->event[i];

        e.moment -= skipped * 24;
        if (e.moment < 24 && e.kind > 1)
            continue;
        if (e.moment < 24) {
            e.days += e.kind == 1 ? day_at(tape->event[i].moment) - skipped : 0;
            e.moment = FIRST_HOUR;
        }
        tape->event[left++] = e;
    }
    if (skipped <= 0)
        return;
    tape->events = left;
    tape->setup.last_day -= tape->setup.last_day != 0 ? skipped : 0;
    tape->setup.days = greater(tape->setup.days - skipped, 0);
    tape->setup.week += skipped / 7;
}

static void shorten(struct shrinking *s)
{
    for (int days = 7; days < day_at(s->breach.moment) - 7 && may_try(s); days = 2 * days + 14) {
        start_later(s, new_candidate(s), days);
        start_later(s, new_candidate(s), days + 14);
        if (try_candidates(s) >= 0)
            return;
    }
}

static void remove_features(struct shrinking *s)
{
    static const size_t features[] = {
        offsetof(struct setup, portal), offsetof(struct setup, partner),
        offsetof(struct setup, debits), offsetof(struct setup, fee), offsetof(struct setup, calls)};

    for (int i = 0; i < COUNT_OF(features) && may_try(s); i++) {
        struct tape *tape = new_candidate(s);

        memset((char *)&tape->setup + features[i], 0, sizeof(int));
        if (memcmp(&tape->setup, &s->best->setup, sizeof tape->setup) != 0)
            (void)try_candidates(s);
        s->candidates = 0;
    }
}

int shrink(struct tape *tape, struct breach breach, int tries)
{
    static struct shrinking s;

    s.best = tape;
    s.breach = breach;
    s.tries_max = tries;
    end_after_breach(&s);
    try_circle(&s);
    halve_people(&s);
    shorten(&s);
    remove_idle_events(&s);
    remove_kinds_of_fault(&s);
    for (int size = tape->events / 4; size > 1; size /= 2)
        remove_chunks(&s, size);
    remove_chunks(&s, 1);
    remove_features(&s);
    memset(tape->expects, 0, sizeof tape->expects);
    tape->expects[breach.finding] = true;
    return s.tries;
}

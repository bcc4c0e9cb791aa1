/* Plays a world hour by hour.  Each life of the office is a process. */
#define _DEFAULT_SOURCE /* MAP_ANONYMOUS, wait4 */

#include "runner.h"

#include "base/tree.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define ROUND_HOUR   11
#define WIND_DOWN    7    /* quiet days on which the office still works daily */
#define HUNG_SECONDS 300u /* for one hour of the world */

/* ---- in the office's process ---- */

static struct run *run;

static bool play_event(const struct event *event)
{
    const struct event_kind *kind = event_kind(event->kind);
    struct person *person = &world->person[event->person];

    if (event->person != 0 && (person->retired || person->exists == (event->kind == 0)))
        return false;
    if (!event_applies(kind, conditions_of(event->person)))
        return false;
    if (is_victim(event->person) && !kind->of_bureau) /* who neither pays nor agrees to anything */
        return false;
    trace("%s", event_text(event));
    /* Even an event that comes to nothing may have opened a page. */
    if (run->generates) {
        assert_true(run->tape.events < EVENTS_MAX);
        run->tape.event[run->tape.events++] = *event;
    }
    if ((kind->can_happen != NULL && !kind->can_happen(event)) || !kind->happen(event)) {
        trace("which comes to nothing");
        return false;
    }
    count_pairs(event);
    person->last_event = world->now;
    person->has_acted = person->has_acted || event->kind > 1;
    return true;
}

static void play_drawn(const struct event *event)
{
    const int index = run->tape.events;

    run->idle[index] = !play_event(event);
}

static void play_events(void)
{
    if (run->generates)
        generate_events(play_drawn);
    while (!run->generates && run->next_event < run->tape.events &&
           run->tape.event[run->next_event].moment <= world->now) {
        const int index = run->next_event++;

        run->idle[index] = !play_event(&run->tape.event[index]);
    }
}

/* Once the quiet has set in, the office opens only on Mondays, on Fridays and for its last audit.
 * A part-time office never opens on more than Mondays. */
static bool is_office_day(void)
{
    const int weekday = weekday_of(this_day());
    const int quiet_days = this_day() - world->setup.days;

    if (world->setup.part_time)
        return weekday == 0 || quiet_days == QUIET_DAYS - 1;
    if (quiet_days < WIND_DOWN)
        return weekday < 5;
    return weekday == 0 || weekday == 4 || quiet_days == QUIET_DAYS - 1;
}

/* Rounds take most of a run, so most days have one, at an hour that suits every state.  Tuesday has
 * one that is too early for some, and a late one.  So has a day with a fault. */
static bool has_round(int hour)
{
    const bool busy = this_day() < world->setup.days && !world->setup.part_time;
    const bool early = busy && weekday_of(this_day()) == 1;

    if (hour == world->setup.late)
        return early || day_at(world->person[0].last_event) == this_day();
    return hour == (early ? world->setup.early : ROUND_HOUR) &&
           (is_office_day() || (busy && weekday_of(this_day()) == 5));
}

/* In turn on a Monday evening, and between a Tuesday's two rounds. */
static bool reads_outbox(void)
{
    const int hour = world->now % (14 * 24);

    return (hour == LAST_HOUR || hour == 8 * 24 + 10) && this_day() < world->setup.days &&
           !world->setup.part_time;
}

static void do_last_routines(bool weekday)
{
    if (weekday)
        bank_settle_debits();
    note_late_debts();
    note_lapsed_disputes();
    judge_notices_due();
    if (has_round(ROUND_HOUR) || has_round(world->setup.early))
        judge_announcements();
    if (world->setup.part_time ? weekday
                               : weekday_of(this_day()) % 3 == 1 || has_condition(IN_DOUBT))
        partner_look();
    if (weekday)
        questions_read_bounds();
    if (weekday)
        audit_month_end();
    if (weekday && weekday_of(this_day()) == 4)
        audit_reports();
}

static void do_routines(int hour)
{
    const bool weekday = is_office_day();

    if (hour == 6)
        office_recover();
    if (hour == 7 && weekday) {
        books_deliver();
        bank_deliver();
    }
    if (has_round(hour))
        office_round();
    if (hour == ROUND_HOUR && has_round(hour) && weekday)
        judge_timeliness();
    if (hour == ROUND_HOUR && weekday && weekday_of(this_day()) == 4)
        audit_crm();
    if (hour == 13 && weekday)
        staff_work();
    if (hour == 12)
        count_due_acts();
    if (hour == LAST_HOUR)
        do_last_routines(weekday);
    if (reads_outbox())
        owner_reads_outbox();
}

static void live(void)
{
    const bool is_whole = world->setup.last_day == 0;
    const int end = (is_whole ? world->setup.days + QUIET_DAYS : world->setup.last_day + 1) * 24;

    world->now = run->next_moment;
    office_open();
    while (run->next_moment < end) {
        const int hour = run->next_moment % 24;

        world->now = run->next_moment++;
        if (hour < FIRST_HOUR || hour > LAST_HOUR)
            continue;
        (void)alarm(HUNG_SECONDS);
        if (world->now > FIRST_HOUR)
            go(date_text(this_day()), hour);
        if (actors->in_crash)
            office_round(); /* so the judge reads what left before the crash in its order */
        play_events();
        do_routines(hour);
        forget();
    }
    world->now = end - 24 + LAST_HOUR;
    if (is_whole)
        audit_last_day();
    if (run->is_twin)
        judge_twin(run->first_steps);
    audit_final_balances();
}

/* ---- in the runner's process ---- */

const char *trace_folder;

static void trace_to_file(void)
{
    const char *mode = actors->lives == 0 && !run->is_twin ? "w" : "a";

    assert_non_null(freopen(format("%s/%s.txt", trace_folder, run->name), mode, stdout));
    tracing = true;
}

static void start_life(struct run *started)
{
    pid_t child;

    (void)fflush(NULL);
    child = fork();
    assert_true(child >= 0);
    if (child > 0) {
        started->office = child;
        return;
    }
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    run = started;
    world = &run->world;
    verdict = &run->verdict;
    actors = &run->actors;
    generator = &run->generator;
    if (trace_folder != NULL)
        trace_to_file();
    if (run->generates && actors->lives == 0)
        generator_start();
    live();
    _exit(0);
}

static void start_world(struct run *started, struct setup setup)
{
    started->world.setup = setup;
    started->next_moment = FIRST_HOUR;
    started->next_event = 0;
    start_life(started);
}

static struct run *run_new(const char *name)
{
    struct run *made =
        mmap(NULL, sizeof *made, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

    if (made == MAP_FAILED)
        abort();
    (void)snprintf(made->name, sizeof made->name, "%s", name);
    return made;
}

struct run *run_seed(const char *name, struct setup setup, const struct wanted *wanted)
{
    struct run *made = run_new(name);

    made->tape.setup = setup;
    made->generates = true;
    made->generator.wanted = *wanted;
    start_world(made, setup);
    return made;
}

struct run *run_tape(const char *name, const struct tape *tape)
{
    struct run *made = run_new(name);

    made->tape = *tape;
    start_world(made, tape->setup);
    return made;
}

static void remove_files(const struct run *ended)
{
    if (ended->actors.folder[0] == '\0')
        return;
    if (getenv("TALLY_KEEP") != NULL)
        (void)printf("kept: %s\n", ended->actors.folder);
    else
        tl_tree_remove(ended->actors.folder);
}

/* The breaches of the first route stay. */
static void start_twin(struct run *first)
{
    struct setup setup = first->tape.setup;

    remove_files(first);
    memcpy(first->first_steps, first->verdict.steps, sizeof first->first_steps);
    memset(first->verdict.steps, 0, sizeof first->verdict.steps);
    first->verdict.outbox.read = first->verdict.outbox.rows = 0;
    memset(first->verdict.sent, 0, sizeof first->verdict.sent);
    memset(&first->world, 0, sizeof first->world);
    memset(&first->actors, 0, sizeof first->actors);
    memset(first->generator.last_moment, 0, sizeof first->generator.last_moment);
    first->generates = false;
    first->is_twin = true;
    setup.route = setup.twin;
    start_world(first, setup);
}

static void end_life(struct run *ended, int status)
{
    const int code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;

    ended->office = 0;
    if (WIFSIGNALED(status))
        (void)fprintf(stderr, "%s: the office died: %s\n", ended->name,
                      strsignal(WTERMSIG(status)));
    if (code == EXIT_CRASHED)
        start_life(ended);
    else if (code == 0 && ended->tape.setup.twin != ROUTE_NONE && !ended->is_twin)
        start_twin(ended);
    else
        ended->broken = code != 0;
}

static int64_t milliseconds(struct timeval time)
{
    return time.tv_sec * 1000 + time.tv_usec / 1000;
}

int run_await(struct run *const *runs, int count)
{
    for (;;) {
        struct rusage used;
        int status = 0;
        const pid_t ended = wait4(-1, &status, 0, &used);

        assert_true(ended > 0);
        for (int i = 0; i < count; i++) {
            if (runs[i] == NULL || runs[i]->office != ended)
                continue;
            runs[i]->processor_ms += milliseconds(used.ru_utime) + milliseconds(used.ru_stime);
            end_life(runs[i], status);
            if (runs[i]->office == 0)
                return i;
        }
    }
}

void run_free(struct run *ended)
{
    if (ended == NULL)
        return;
    if (ended->office != 0 && kill(ended->office, SIGKILL) == 0)
        (void)waitpid(ended->office, NULL, 0);
    remove_files(ended);
    (void)munmap(ended, sizeof *ended);
}

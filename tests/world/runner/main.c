/* The program `world`: plays seeds or tapes, and fails on a breach that is not known. */
#include "runner.h"

#include <getopt.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define JOBS_MAX           16
#define OFFERS_DAYS        59 /* the first offers come after six weeks */
#define PLACED_DAYS        66 /* and the first placements after four */
#define REPEATED_EVERY     20
#define BUSINESS_DAYS_YEAR 260

static const char usage[] =
    "usage: world [--seed N] [--seeds N] [options]   play worlds from seeds\n"
    "       world [options] TAPE...                  play tapes\n"
    "  --people N, --days N, --quiet N   a smaller world than the seed draws\n"
    "  --with CONDITION  only seeds whose setup has it, such as fees or consumers\n"
    "  --often EVENT     only seeds that can have it, and much of it, such as is-backed-up\n"
    "  --jobs N          worlds at once; default: the number of processors\n"
    "  --trace           print every event, command and message\n"
    "  --traces FOLDER   write that, and the tape, into files for each world\n"
    "  --all             print the known breaches too\n"
    "  --twice           play each seed twice, and compare; default: one in twenty\n"
    "  --shrink FINDING  print a short tape for its first breach; `new`: for the first new one\n"
    "  --person N        with --shrink: for the breach of this person\n"
    "  --seconds N       with --shrink: begin no try after so much processor time; default: 100\n"
    "  --flaw NAME       switch a flaw on; the run must then break its promise\n"
    "  --tables          print what was covered\n"
    "  --full            also aim the later half of the seeds at empty cells, and fail on one\n";

static struct {
    int seed, seeds, people, days, quiet, jobs, person, seconds;
    int trace, all, twice, tables, full;
    int flaw;
    uint64_t with;
    const char *shrink;
} options = {.seed = 1, .seeds = 1, .quiet = -1, .seconds = 100};

static struct {
    int passed, failed;
    int64_t business_days, processor_ms;
    int receipts[2], by_clerk[2]; /* without a lockbox, and with one */
    bool caught, shrunk;
} totals;

/* ---- one run's end ---- */

static bool is_to_shrink(const struct breach *b)
{
    if (options.shrink == NULL || totals.shrunk ||
        (options.person != 0 && b->person != options.person))
        return false;
    return strcmp(options.shrink, "new") == 0
               ? known_as(b) == NULL
               : strcmp(options.shrink, finding_words[b->finding]) == 0;
}

/* Prints the first breach of each kind, and gives how many are new. */
static int report_breaches(const struct run *run, const char *source)
{
    bool counted[KNOWN_MAX] = {false};
    bool printed[FINDINGS] = {false};
    int news = 0;

    for (const struct breach *b = run->verdict.breach;
         b < run->verdict.breach + run->verdict.breaches; b++) {
        struct known_breach *known = known_as(b);
        bool *seen = known != NULL ? &counted[known - known_breaches] : &printed[b->finding];

        news += known == NULL;
        totals.caught = totals.caught || (known == NULL && finding_promises[b->finding] ==
                                                               flaw_promises[options.flaw]);
        if (options.all || (known == NULL && !*seen))
            breach_print(b, source);
        if (known != NULL && !*seen && known->seen++ == 0)
            known->first_seed = run->tape.setup.seed;
        *seen = true;
    }
    return news;
}

static void note_end(const struct run *run, const char *source, const char *failure)
{
    const struct setup *setup = &run->world.setup;
    const int news = report_breaches(run, source);

    if (run->broken)
        failure = short_text("it broke off on day %d", day_at(run->world.now));
    else if (news > 0 && failure == NULL)
        failure = short_text("%d new breaches", news);
    (void)printf("%s: %d events, %d messages, %d breaches, %lld s: %s\n", source, run->tape.events,
                 run->verdict.judged[ACT_MESSAGE], run->verdict.breaches,
                 (long long)(run->processor_ms / 1000), failure != NULL ? failure : "ok");
    totals.failed += failure != NULL;
    totals.passed += failure == NULL;
    if (setup->twin == ROUTE_NONE) {
        totals.business_days += (setup->days + setup->quiet) * 5 / 7;
        totals.processor_ms += run->processor_ms;
    }
    totals.receipts[setup->lockbox != 0] += run->verdict.receipts;
    totals.by_clerk[setup->lockbox != 0] += run->verdict.receipts_by_clerk;
    tables_add(run);
}

/* ---- seeds ---- */

static struct setup setup_of(int seed)
{
    struct setup setup = draw_setup(seed);

    setup.people = options.people > 0 ? lesser(options.people, setup.people) : setup.people;
    setup.days = options.days > 0 ? lesser(options.days, setup.days) : setup.days;
    if (options.full && setup.eager)
        setup.days = greater(setup.days, OFFERS_DAYS);
    setup.quiet = options.quiet >= 0 ? lesser(options.quiet, setup.quiet) : setup.quiet;
    setup.flaw = options.flaw;
    return setup;
}

static bool are_alike(const struct run *a, const struct run *b)
{
    return a->tape.events == b->tape.events && a->verdict.digest == b->verdict.digest &&
           a->verdict.breaches == b->verdict.breaches &&
           memcmp(a->tape.event, b->tape.event, (size_t)a->tape.events * sizeof(struct event)) == 0;
}

static struct {
    struct tape tape;
    struct breach breach;
} to_shrink;

static const char *save_tape(const struct tape *tape, const char *folder)
{
    const char *path = format("%s/%d.tape", folder, tape->setup.seed);
    FILE *file = fopen(path, "w");

    assert_non_null(file);
    tape_print(tape, file);
    assert_int_equal(fclose(file), 0);
    return path;
}

static void end_seed(const struct run *run, const struct run *earlier)
{
    const char *source = short_text("seed %d", run->tape.setup.seed);
    const int failed = totals.failed;
    char name[32];

    (void)snprintf(name, sizeof name, "%s", source);
    if (trace_folder != NULL)
        (void)save_tape(&run->tape, trace_folder);
    note_end(run, name,
             earlier != NULL && !are_alike(run, earlier) ? "it differs from its first run" : NULL);
    if (totals.failed > failed && options.full)
        (void)printf("    it may have been aimed, so replay it by its tape: %s\n",
                     save_tape(&run->tape, trace_folder != NULL ? trace_folder : WORLD_BUILD));
    for (int i = 0; i < run->verdict.breaches; i++)
        if (is_to_shrink(&run->verdict.breach[i])) {
            totals.shrunk = true;
            to_shrink.tape = run->tape;
            to_shrink.breach = run->verdict.breach[i];
        }
}

static bool is_wanted(const struct setup *setup)
{
    const uint64_t has = setup_conditions(setup);
    const struct event_kind *often = event_kind(frequent_kind);
    const uint64_t needs = options.with | (often->needs & SETUP_CONDITIONS);

    return (has & needs) == needs && (has & often->unless) == 0 &&
           (frequent_kind == 0 || setup->twin == ROUTE_NONE);
}

static struct setup next_setup(void)
{
    struct setup setup = setup_of(options.seed++);

    while (!is_wanted(&setup))
        setup = setup_of(options.seed++);
    return setup;
}

static bool lacks_placed_debts(const struct wanted *wanted)
{
    uint64_t lacking = 0;

    for (int act = 0; act < ACTS; act++)
        lacking |= wanted->thin[act];
    for (int i = 0; i < wanted->count; i++)
        lacking |=
            event_kind(wanted->pair[i].first)->needs | event_kind(wanted->pair[i].second)->needs;
    return (lacking & IS(PLACED)) != 0;
}

static struct run *start_seed(int started)
{
    static const struct wanted nothing;
    const bool aims = options.full && started >= options.seeds / 2;
    const struct wanted *wanted = aims ? tables_wanted() : &nothing;
    struct setup setup = next_setup();

    if (setup.partner && lacks_placed_debts(wanted))
        setup.days = greater(setup.days, PLACED_DAYS);
    return run_seed(setup, wanted);
}

static void play_seeds(void)
{
    struct run *runs[JOBS_MAX] = {0};
    struct run *earlier[JOBS_MAX] = {0};
    int started = 0;
    int running = 0;

    for (; running < options.jobs && started < options.seeds; running++)
        runs[running] = start_seed(started++);
    while (running > 0) {
        const int i = run_await(runs, options.jobs);
        const int seed = runs[i]->tape.setup.seed;

        if (earlier[i] == NULL && (options.twice || seed % REPEATED_EVERY == 0)) {
            earlier[i] = runs[i];
            runs[i] = run_seed(earlier[i]->tape.setup, &earlier[i]->generator.wanted);
            continue;
        }
        end_seed(runs[i], earlier[i]);
        run_free(runs[i]);
        run_free(earlier[i]);
        earlier[i] = NULL;
        runs[i] = started < options.seeds && !totals.caught ? start_seed(started++) : NULL;
        running -= runs[i] == NULL;
    }
}

static void print_summary(void)
{
    (void)printf("\n%-44s%6s%8s%12s\n", "known breach", "issue", "worlds", "first seed");
    for (const struct known_breach *k = known_breaches; k < known_breaches + known_count; k++)
        if (k->seen > 0)
            (void)printf("%-44s%6d%8d%12d\n", k->tape, k->issue, k->seen, k->first_seed);
    for (int lockbox = 0; lockbox < 2; lockbox++)
        if (totals.receipts[lockbox] > 0)
            (void)printf("\n%d of %d checks %s a lockbox posted with no person\n",
                         totals.receipts[lockbox] - totals.by_clerk[lockbox],
                         totals.receipts[lockbox], lockbox ? "with" : "without");
    if (totals.processor_ms > 0)
        (void)printf("\n%.2f business years a minute on two processors\n",
                     (double)totals.business_days / BUSINESS_DAYS_YEAR /
                         ((double)totals.processor_ms / 120000));
}

/* ---- tapes ---- */

/* A tape with a flaw must break its promise anew.  One of a known breach must still have it, so
 * that the list has no line that is mended. */
static const char *unmet_expectation(const struct run *run, const char *path)
{
    if (run->tape.expects == 0)
        return NULL;
    for (const struct breach *b = run->verdict.breach;
         b < run->verdict.breach + run->verdict.breaches; b++) {
        const struct known_breach *known = known_as(b);

        if ((int)b->finding + 1 == run->tape.expects &&
            (known == NULL ? run->tape.setup.flaw != 0 : strstr(path, known->tape) != NULL))
            return NULL;
    }
    return "the expected breach is gone, or has another line in known_breaches.txt";
}

static void end_tape(struct run *run, const char *path)
{
    const char *failure = unmet_expectation(run, path);

    for (int i = 0; i < run->verdict.breaches; i++)
        if (is_to_shrink(&run->verdict.breach[i])) {
            totals.shrunk = true;
            to_shrink.tape = run->tape;
            to_shrink.breach = run->verdict.breach[i];
        }
    if (run->tape.setup.flaw != 0 && run->tape.expects != 0 && failure == NULL)
        run->verdict.breaches = 0;
    note_end(run, strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path, failure);
}

static void play_tapes(char *const *paths, int count)
{
    static struct tape tape;
    struct run *runs[JOBS_MAX] = {0};
    const char *path[JOBS_MAX] = {0};
    int running = 0;

    for (int next = 0, slot = 0; next < count || running > 0;) {
        if (next < count && running < options.jobs) {
            for (slot = 0; runs[slot] != NULL;)
                slot++;
            if (!tape_read(&tape, path[slot] = paths[next++]))
                exit(2);
            runs[slot] = run_tape(&tape);
            running++;
            continue;
        }
        slot = run_await(runs, options.jobs);
        end_tape(runs[slot], path[slot]);
        run_free(runs[slot]);
        runs[slot] = NULL;
        running--;
    }
}

/* ---- options ---- */

static bool want_condition(const char *word)
{
    const int bit = word_index(condition_words, word);

    options.with = bit >= 0 ? UINT64_C(1) << bit & SETUP_CONDITIONS : 0;
    return options.with != 0;
}

static bool want_event(const char *word)
{
    for (int i = 1; event_kind(i) != NULL; i++)
        frequent_kind = strcmp(event_kind(i)->word, word) == 0 ? i : frequent_kind;
    return frequent_kind != 0;
}

static bool read_count(const char *text, int *count)
{
    char *end = NULL;

    *count = (int)strtol(text, &end, 10);
    return *count >= 0 && *end == '\0' && end != text;
}

static bool read_word(int option)
{
    if (option == 't' && access(optarg, W_OK) != 0) {
        perror(optarg);
        return false;
    }
    trace_folder = option == 't' ? optarg : trace_folder;
    options.shrink = option == 's' ? optarg : options.shrink;
    if (option == 'f')
        return (options.flaw = word_index(flaw_words, optarg)) >= 0;
    if (option == 'w')
        return want_condition(optarg);
    return option == 'o' ? want_event(optarg) : option != '?';
}

static bool read_options(int argc, char **argv)
{
    int *const numbers[] = {&options.seed,  &options.seeds, &options.people, &options.days,
                            &options.quiet, &options.jobs,  &options.person, &options.seconds};
    const struct option table[] = {{"seed", 1, NULL, 'n'},
                                   {"seeds", 1, NULL, 'n'},
                                   {"people", 1, NULL, 'n'},
                                   {"days", 1, NULL, 'n'},
                                   {"quiet", 1, NULL, 'n'},
                                   {"jobs", 1, NULL, 'n'},
                                   {"person", 1, NULL, 'n'},
                                   {"seconds", 1, NULL, 'n'},
                                   {"shrink", 1, NULL, 's'},
                                   {"flaw", 1, NULL, 'f'},
                                   {"traces", 1, NULL, 't'},
                                   {"with", 1, NULL, 'w'},
                                   {"often", 1, NULL, 'o'},
                                   {"trace", 0, &options.trace, 1},
                                   {"all", 0, &options.all, 1},
                                   {"twice", 0, &options.twice, 1},
                                   {"tables", 0, &options.tables, 1},
                                   {"full", 0, &options.full, 1},
                                   {0}};
    int index = 0;

    options.jobs = (int)sysconf(_SC_NPROCESSORS_ONLN);
    for (int found; (found = getopt_long(argc, argv, "", table, &index)) != -1;)
        if (found == 'n' ? !read_count(optarg, numbers[index]) : !read_word(found))
            return false;
    options.jobs = options.trace ? 1 : greater(lesser(options.jobs, JOBS_MAX), 1);
    return options.shrink == NULL || strcmp(options.shrink, "new") == 0 ||
           word_index(finding_words, options.shrink) >= 0;
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--help") == 0)
        return fputs(usage, stdout) < 0;
    if (!read_options(argc, argv)) {
        (void)fputs(usage, stderr);
        return 2;
    }
    if (!known_read(WORLD_FOLDER "/known_breaches.txt"))
        return 2;
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    tracing = options.trace;
    if (optind < argc) {
        play_tapes(argv + optind, argc - optind);
    } else {
        play_seeds();
        print_summary();
    }
    if ((options.tables || options.full) && tables_print() > 0 && options.full)
        totals.failed++;
    if (totals.shrunk) {
        const int events = to_shrink.tape.events;
        int seconds;

        tracing = false;
        trace_folder = NULL;
        seconds = shrink(&to_shrink.tape, to_shrink.breach, options.jobs, options.seconds);
        (void)printf("\n%d events shrank to %d in %d s\n# %s\n", events, to_shrink.tape.events,
                     seconds, to_shrink.breach.text);
        tape_print(&to_shrink.tape, stdout);
    }
    if (options.flaw != 0)
        (void)printf("\nthe flaw %s is %s\n", flaw_words[options.flaw],
                     totals.caught ? "caught" : "NOT caught");
    else
        (void)printf("\nworld: %d passed, %d failed\n", totals.passed, totals.failed);
    return options.flaw != 0 ? !totals.caught : totals.failed > 0;
}

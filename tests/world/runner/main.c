/* The program `world`: plays seeds or tapes, and fails on a breach that is not known. */
#include "runner.h"

#include <getopt.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define JOBS_MAX           16
#define GAMES_MAX          (2 * JOBS_MAX) /* that are under way, or wait to be reported */
#define SALTS_MAX          8
#define AIMED_AT_ONCE      10
#define OFFERS_DAYS        59 /* the first offers come after six weeks */
#define PLACED_DAYS        66 /* and the first placements after four */
#define APPROVED_PEOPLE    30 /* with more, no owner approves each message */
#define REPEATED_EVERY     20
#define BUSINESS_DAYS_YEAR 260

static const char usage[] =
    "usage: world [--seed N] [--seeds N] [options]   play worlds from seeds\n"
    "       world [options] TAPE...                  play tapes\n"
    "  --people N, --days N   a smaller world than the seed draws\n"
    "  --quiet-days N    end after so many quiet days, without the last audit\n"
    "  --with CONDITION  only seeds whose setup has it, such as fees or consumers\n"
    "  --without CONDITION  only those whose setup lacks it, such as partner\n"
    "  --often EVENT     only seeds that can have it, and much of it, such as is-backed-up\n"
    "  --part-time       the office opens once a week, which makes a long world quicker\n"
    "  --jobs N          worlds at once; default: the number of processors\n"
    "  --trace           print every event, command and message\n"
    "  --traces FOLDER   write that, and the tape, into files for each world\n"
    "  --all             print the known breaches too\n"
    "  --twice           play each world twice, and compare the traces; default: one seed in 20\n"
    "  --salt N          draw the ids from this salt, and not from the world's own\n"
    "  --salts N         play each tape under so many salts, at most 8, and compare the money\n"
    "  --shrink FINDING  print a short tape for its first breach; `new`: for the first new one\n"
    "  --person N        with --shrink: for the breach of this person\n"
    "  --tries N         with --shrink: stop after about so many; default: 60\n"
    "  --flaw NAME       switch a flaw on; the run must then break its promise\n"
    "  --tables          print what was covered\n"
    "  --aimed N         then play so many worlds that aim at empty cells, and fail on one\n";

static struct {
    int seed, seeds, people, days, jobs, person, tries, salt, salts, aimed, quiet_days;
    int trace, all, twice, tables, part_time;
    int flaw;
    uint64_t with, without;
    const char *shrink;
    char *const *tapes;
} options = {.seed = 1, .seeds = 1, .tries = 60, .salt = -1, .salts = 1};

static struct {
    int passed, failed;
    int64_t business_days, processor_ms;
    int receipts[2], by_clerk[2]; /* without a lockbox, and with one */
    int payments, questions, plain_questions, estimates;
    int excused[ALLOWANCES];
    int breached[PROMISES + 1]; /* worlds, by promise; 0: with any breach */
    int happened[KINDS_MAX], lapsed, kept_out;
    int as_announced, after_facts, later_steps;
    bool caught, shrunk;
} totals;

/* A seed or a tape, with all of its runs: the first, perhaps a second, and those under other
 * salts. */
struct game {
    char title[NAME_BYTES];
    const char *path; /* of a tape */
    bool is_aimed;
    bool twice;
    struct run *run[SALTS_MAX + 1];
    int runs;
};

static struct {
    struct tape tape;
    struct breach breach;
} to_shrink;

/* ---- a game's end ---- */

static bool is_to_shrink(const struct breach *b)
{
    if (options.shrink == NULL || totals.shrunk ||
        (options.person != 0 && b->person != options.person))
        return false;
    return strcmp(options.shrink, "new") == 0
               ? known_as(b) == NULL
               : strcmp(options.shrink, finding_words[b->finding]) == 0;
}

/* Prints the first breach of each kind, and gives how many are new.  On a tape, a known breach is
 * new too unless the tape expects it, or the list would hide the return of a mended fault. */
static int report_breaches(const struct run *run, const char *source, bool is_tape)
{
    bool counted[KNOWN_MAX] = {false};
    bool printed[FINDINGS] = {false};
    int news = 0;

    for (const struct breach *b = run->verdict.breach;
         b < run->verdict.breach + run->verdict.breaches; b++) {
        struct known_breach *known = is_tape && !run->tape.expects[b->finding] ? NULL : known_as(b);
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

/* A tape must have each breach that it expects, and that of the list's line which names it.  So
 * the list keeps no line that is mended. */
static bool meets_expectations(const struct run *run, const char *title)
{
    const struct known_breach *own = known_shown_by(title);
    bool found[FINDINGS] = {false};
    bool shows_own = own == NULL;

    for (const struct breach *b = run->verdict.breach;
         b < run->verdict.breach + run->verdict.breaches; b++) {
        found[b->finding] = true;
        shows_own = shows_own || known_as(b) == own;
    }
    for (int finding = 0; finding < FINDINGS; finding++)
        if (run->tape.expects[finding] && !found[finding])
            return false;
    return shows_own;
}

static bool are_alike(const struct run *a, const struct run *b)
{
    return a->verdict.trace == b->verdict.trace && a->tape.events == b->tape.events &&
           memcmp(a->tape.event, b->tape.event, (size_t)a->tape.events * sizeof(struct event)) == 0;
}

/* Prints the run's breaches and its line, which is the same on every machine.  False: it fails. */
static bool end_run(const struct game *game, const struct run *run)
{
    const struct run *first = game->run[0];
    const bool same_salt = run->tape.setup.salt == first->tape.setup.salt;
    const char *source = run == first ? game->title
                         : same_salt  ? format("%s again", game->title)
                                     : format("%s with salt %d", game->title, run->tape.setup.salt);
    const int news = report_breaches(run, source, game->path != NULL);
    const char *failure = NULL;

    if (run->broken)
        failure = format("it broke off on day %d", day_at(run->world.now));
    else if (!meets_expectations(run, game->title))
        failure = "an expected breach is gone, or has another line in known_breaches.txt";
    else if (same_salt && !are_alike(run, first))
        failure = "its trace differs from the first run's";
    else if (news > 0)
        failure = format("%d new breaches", news);
    else if (run->verdict.money != first->verdict.money)
        failure = "its money differs from the first run's";
    (void)printf("%s: %d events, %d messages, %d breaches, trace %08x, money %08x: %s\n", source,
                 run->tape.events, run->verdict.judged[ACT_MESSAGE], run->verdict.breaches,
                 (unsigned)(run->verdict.trace >> 32), (unsigned)(run->verdict.money >> 32),
                 failure != NULL ? failure : "ok");
    for (int i = 0; i < run->verdict.breaches; i++)
        if (is_to_shrink(&run->verdict.breach[i])) {
            totals.shrunk = true;
            to_shrink.tape = run->tape;
            to_shrink.breach = run->verdict.breach[i];
        }
    return failure == NULL;
}

static const char *save_tape(const struct run *run, const char *folder)
{
    const char *path = format("%s/%s.tape", folder, run->name);
    FILE *file = fopen(path, "w");

    assert_non_null(file);
    tape_print(&run->tape, file);
    assert_int_equal(fclose(file), 0);
    return path;
}

static void end_game(const struct game *game)
{
    const struct run *first = game->run[0];
    const struct setup *setup = &first->world.setup;
    bool broken[PROMISES + 1] = {false};
    bool passed = true;

    for (int i = 0; i < game->runs; i++)
        passed = end_run(game, game->run[i]) && passed;
    if (game->is_aimed && !passed)
        (void)printf("    only its tape plays it again: %s\n",
                     save_tape(first, trace_folder != NULL ? trace_folder : WORLD_BUILD));
    else if (game->path == NULL && trace_folder != NULL)
        (void)save_tape(first, trace_folder);
    totals.failed += !passed;
    totals.passed += passed;
    if (setup->twin == ROUTE_NONE) {
        totals.business_days += (setup->days + QUIET_DAYS) * 5 / 7;
        totals.processor_ms += first->processor_ms;
    }
    totals.receipts[setup->lockbox != 0] += first->verdict.receipts;
    totals.by_clerk[setup->lockbox != 0] += first->verdict.receipts_by_clerk;
    totals.as_announced += first->verdict.outbox.as_announced;
    totals.after_facts += first->verdict.outbox.after_facts;
    totals.later_steps += first->verdict.outbox.later_steps;
    totals.payments += first->verdict.payments;
    totals.questions += first->verdict.questions;
    totals.plain_questions += first->verdict.plain_questions;
    totals.estimates += first->verdict.estimates;
    totals.lapsed += first->verdict.lapsed;
    totals.kept_out += first->verdict.kept_out;
    for (int i = 0; i < KINDS_MAX; i++)
        totals.happened[i] += first->generator.happened[i];
    for (int i = 0; i < ALLOWANCES; i++)
        totals.excused[i] += first->verdict.excused[i];
    for (int i = 0; i < first->verdict.breaches; i++)
        broken[0] = broken[finding_promises[first->verdict.breach[i].finding]] = true;
    for (int promise = 0; promise <= PROMISES; promise++)
        totals.breached[promise] += broken[promise];
    tables_add(first);
}

/* ---- a game's start ---- */

static struct setup setup_of(int seed)
{
    struct setup setup = draw_setup(seed);

    setup.people = options.people > 0 ? lesser(options.people, setup.people) : setup.people;
    setup.days = options.days > 0 ? lesser(options.days, setup.days) : setup.days;
    setup.salt = options.salt >= 0 ? options.salt : setup.salt;
    setup.last_day = options.quiet_days > 0 ? setup.days + options.quiet_days - 1 : 0;
    setup.approves = setup.approves && setup.people <= APPROVED_PEOPLE;
    setup.flaw = options.flaw;
    setup.part_time = options.part_time;
    /* A world that begins late in a month gets its first file within three weeks. */
    while (event_kind(frequent_kind)->of_bureau && !begins_late_in_month(setup.week))
        setup.week++;
    return setup;
}

static bool is_wanted(const struct setup *setup)
{
    const uint64_t has = setup_conditions(setup);
    const struct event_kind *often = event_kind(frequent_kind);
    const uint64_t needs = options.with | (often->needs & SETUP_CONDITIONS);

    return (has & needs) == needs && (has & (often->unless | options.without)) == 0 &&
           (frequent_kind == 0 || setup->twin == ROUTE_NONE);
}

static struct setup next_setup(void)
{
    struct setup setup = setup_of(options.seed++);

    while (!is_wanted(&setup))
        setup = setup_of(options.seed++);
    return setup;
}

static void start_seed(struct game *game)
{
    static const struct wanted nothing;
    const struct setup setup = next_setup();

    (void)snprintf(game->title, sizeof game->title, "seed %d", setup.seed);
    game->twice = game->twice || setup.seed % REPEATED_EVERY == 0;
    game->run[0] = run_seed(short_text("%d", setup.seed), setup, &nothing);
}

/* What the worlds before the present group of aimed ones have left empty. */
static const struct wanted *aim;

static bool lacks_placed_debts(void)
{
    uint64_t lacking = 0;

    for (int act = 0; act < ACTS; act++)
        lacking |= aim->thin[act];
    for (int i = 0; i < aim->count; i++)
        lacking |= event_kind(aim->pair[i].first)->needs | event_kind(aim->pair[i].second)->needs;
    return (lacking & IS(PLACED)) != 0;
}

/* Its events depend on the worlds before it, so it does not go by the name of its seed. */
static void start_aimed(struct game *game)
{
    struct setup setup = next_setup();

    if (setup.eager)
        setup.days = greater(setup.days, OFFERS_DAYS);
    if (setup.partner && lacks_placed_debts())
        setup.days = greater(setup.days, PLACED_DAYS);
    (void)snprintf(game->title, sizeof game->title, "aimed-%d", setup.seed);
    game->is_aimed = true;
    game->run[0] = run_seed(game->title, setup, aim);
}

static void start_tape(struct game *game)
{
    static struct tape tape;
    const char *slash;

    expect(options.tapes != NULL, "no tape is named");
    game->path = *options.tapes++;
    if (!tape_read(&tape, game->path))
        exit(2);
    tape.setup.salt = options.salt >= 0 ? options.salt : tape.setup.salt;
    tape.setup.last_day = options.quiet_days > 0 ? tape.setup.days + options.quiet_days - 1 : 0;
    slash = strrchr(game->path, '/');
    (void)snprintf(game->title, sizeof game->title, "%s", slash != NULL ? slash + 1 : game->path);
    game->run[0] = run_tape(game->title, &tape);
}

/* Starts the game's next run.  NULL: it has had all. */
static struct run *play_again(struct game *game)
{
    static struct tape tape;
    const struct run *first = game->run[0];
    const int salts = game->runs - game->twice; /* that it has had; 0: the second run is next */
    const char *name;

    if (salts >= options.salts)
        return NULL;
    tape = first->tape;
    tape.setup.salt += salts;
    name = salts == 0 ? format("%s.again", first->name)
                      : format("%s.salt-%d", first->name, tape.setup.salt);
    return game->run[game->runs++] = salts == 0 && game->path == NULL
                                         ? run_seed(name, tape.setup, &first->generator.wanted)
                                         : run_tape(name, &tape);
}

/* Plays games side by side, and reports them in their order, whichever ends first.  It stops at the
 * first that catches the flaw. */
static void play_games(int count, void (*start)(struct game *game))
{
    static struct game games[GAMES_MAX];
    struct run *running[GAMES_MAX] = {0};
    int busy = 0;

    for (int started = 0, ended = 0; ended < (totals.caught ? started : count);) {
        int slot = started % GAMES_MAX;

        if (started < count && !totals.caught && busy < options.jobs &&
            started - ended < GAMES_MAX) {
            games[slot] = (struct game){.twice = options.twice != 0, .runs = 1};
            start(&games[slot]);
            running[slot] = games[slot].run[0];
            started++;
            busy++;
            continue;
        }
        slot = run_await(running, GAMES_MAX);
        running[slot] = play_again(&games[slot]);
        busy -= running[slot] == NULL;
        for (; ended < started && running[ended % GAMES_MAX] == NULL; ended++) {
            const struct game *game = &games[ended % GAMES_MAX];

            if (!totals.caught)
                end_game(game);
            for (int i = 0; i < game->runs; i++)
                run_free(game->run[i]);
        }
    }
}

static void print_bureau_events(void)
{
    (void)printf("\n%-44s%14s\n", "at the bureau", "times");
    for (int i = 0; event_kind(i) != NULL; i++)
        if (event_kind(i)->of_bureau)
            (void)printf("%-44s%14d\n", event_kind(i)->word, totals.happened[i]);
    (void)printf("%-44s%14d\n%-44s%14d\n", "no answer in time", totals.lapsed,
                 "a later file must leave a deleted item out", totals.kept_out);
}

static void print_summary(void)
{
    (void)printf("\n%-44s%6s%8s%12s\n", "known breach", "issue", "worlds", "first seed");
    for (const struct known_breach *k = known_breaches; k < known_breaches + known_count; k++)
        if (k->seen > 0)
            (void)printf("%-44s%6d%8d%12d\n", k->tape, k->issue, k->seen, k->first_seed);
    (void)printf("\n%d of %d worlds have a breach\n", totals.breached[0],
                 totals.passed + totals.failed);
    for (int promise = 1; promise <= PROMISES; promise++)
        if (totals.breached[promise] > 0)
            (void)printf("  of promise %-31d%14d\n", promise, totals.breached[promise]);
    (void)printf("\n%-44s%14s\n", "allowance", "times applied");
    for (int i = 0; i < ALLOWANCES; i++)
        (void)printf("%-44s%14d\n", allowance_words[i], totals.excused[i]);
    (void)printf("\n%-44s%14s\n%-44s%14d\n%-44s%14d\n%-44s%14d\n", "within the Outbox's days",
                 "messages", "as it had them", totals.as_announced, "after something new",
                 totals.after_facts, "after the step that it looks ahead", totals.later_steps);
    print_bureau_events();
    for (int lockbox = 0; lockbox < 2; lockbox++)
        if (totals.receipts[lockbox] > 0)
            (void)printf("\n%d of %d checks %s a lockbox posted with no person\n",
                         totals.receipts[lockbox] - totals.by_clerk[lockbox],
                         totals.receipts[lockbox], lockbox ? "with" : "without");
    if (totals.payments > 0)
        (void)printf("\n%d payments raised %d questions about the books, %d of them about payments"
                     " that were booked in time\n",
                     totals.payments, totals.questions, totals.plain_questions);
    (void)printf("\n%d balances were wrong, but within right bounds while a doubt was open\n",
                 totals.estimates);
    if (totals.processor_ms > 0)
        (void)printf("\n%.2f business years a minute on two processors\n",
                     (double)totals.business_days / BUSINESS_DAYS_YEAR /
                         ((double)totals.processor_ms / 120000));
}

/* ---- options ---- */

static bool read_condition(const char *word, uint64_t *conditions)
{
    const int bit = word_index(condition_words, word);
    const uint64_t named = bit >= 0 ? UINT64_C(1) << bit & SETUP_CONDITIONS : 0;

    *conditions |= named;
    return named != 0;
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
    if (option == 'w' || option == 'x')
        return read_condition(optarg, option == 'w' ? &options.with : &options.without);
    return option == 'o' ? want_event(optarg) : option != '?';
}

static bool read_options(int argc, char **argv)
{
    int *const numbers[] = {&options.seed,  &options.seeds,  &options.people,    &options.days,
                            &options.jobs,  &options.person, &options.tries,     &options.salt,
                            &options.salts, &options.aimed,  &options.quiet_days};
    const struct option table[] = {{"seed", 1, NULL, 'n'},
                                   {"seeds", 1, NULL, 'n'},
                                   {"people", 1, NULL, 'n'},
                                   {"days", 1, NULL, 'n'},
                                   {"jobs", 1, NULL, 'n'},
                                   {"person", 1, NULL, 'n'},
                                   {"tries", 1, NULL, 'n'},
                                   {"salt", 1, NULL, 'n'},
                                   {"salts", 1, NULL, 'n'},
                                   {"aimed", 1, NULL, 'n'},
                                   {"quiet-days", 1, NULL, 'n'},
                                   {"shrink", 1, NULL, 's'},
                                   {"flaw", 1, NULL, 'f'},
                                   {"traces", 1, NULL, 't'},
                                   {"with", 1, NULL, 'w'},
                                   {"without", 1, NULL, 'x'},
                                   {"often", 1, NULL, 'o'},
                                   {"trace", 0, &options.trace, 1},
                                   {"all", 0, &options.all, 1},
                                   {"twice", 0, &options.twice, 1},
                                   {"tables", 0, &options.tables, 1},
                                   {"part-time", 0, &options.part_time, 1},
                                   {0}};
    int index = 0;

    options.jobs = (int)sysconf(_SC_NPROCESSORS_ONLN);
    for (int found; (found = getopt_long(argc, argv, "", table, &index)) != -1;)
        if (found == 'n' ? !read_count(optarg, numbers[index]) : !read_word(found))
            return false;
    options.jobs = options.trace ? 1 : greater(lesser(options.jobs, JOBS_MAX), 1);
    if (options.salts < 1 || options.salts > SALTS_MAX)
        return false;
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
        options.tapes = argv + optind;
        play_games(argc - optind, start_tape);
    } else {
        play_games(options.seeds, start_seed);
        for (int left = options.aimed; left > 0; left -= AIMED_AT_ONCE) {
            aim = tables_wanted();
            play_games(lesser(left, AIMED_AT_ONCE), start_aimed);
        }
        print_summary();
    }
    if ((options.tables || options.aimed > 0) && tables_print() > 0 && options.aimed > 0)
        totals.failed++;
    if (totals.shrunk) {
        const int events = to_shrink.tape.events;
        int tries;

        tracing = false;
        trace_folder = NULL;
        tries = shrink(&to_shrink.tape, to_shrink.breach, options.tries);
        (void)printf("\n%d events shrank to %d in %d tries\n# %s\n", events, to_shrink.tape.events,
                     tries, to_shrink.breach.text);
        tape_print(&to_shrink.tape, stdout);
    }
    if (options.flaw != 0)
        (void)printf("\nthe flaw %s is %s\n", flaw_words[options.flaw],
                     totals.caught ? "caught" : "NOT caught");
    else
        (void)printf("\nworld: %d passed, %d failed\n", totals.passed, totals.failed);
    return options.flaw != 0 ? !totals.caught : totals.failed > 0;
}

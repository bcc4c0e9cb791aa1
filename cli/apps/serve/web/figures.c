/* Counts figures at once where that is quick, and keeps them where it is slow. */
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "base/today.h"
#include "threads/monitor.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#include <string.h>
#include <time.h>

#define KEPT_MAX 64u
/* Processor time, so that a busy machine does not make a small ledger's figures old. */
#define QUICK_MS      150u
#define FIRST_WAIT_MS 20000u
#define MINUTE_MS     UINT64_C(60000)
#define IN_USE_MS     (15u * MINUTE_MS)
#define LIFE_MS       (4u * 24u * 60u * MINUTE_MS)

struct count {
    char *text;             /* JSON with "figures" and "warnings"; NULL after a failure */
    struct tl_json *shared; /* the figures, if pages share them; then the text lacks them */
    enum tl_status status;
    struct tl_why why;
    uint64_t cost_ms; /* of the processor */
    uint64_t took_ms;
    uint64_t ended_ms; /* 0: it was never counted */
    int64_t began_s;   /* Unix time */
    int32_t day;
};

struct kept {
    const struct tl_figures_kind *kind; /* NULL: the place is free */
    char *args;
    struct count count;
    uint64_t asked_ms;
    uint32_t users; /* who are counting it or waiting for it */
    bool wanted;
    bool shares;
};

struct tl_figures {
    struct tl_workspace *ws;
    struct tl_json *warnings; /* of the count on that workspace */
    pthread_t thread;
    struct tl_monitor monitor; /* guards what follows */
    struct kept kept[KEPT_MAX];
    bool stopped;
};

/* ---- counting ---- */

static uint64_t processor_ms(void)
{
    struct timespec spent = {0};

    (void)clock_gettime(CLOCK_THREAD_CPUTIME_ID, &spent);
    return (uint64_t)spent.tv_sec * 1000u + (uint64_t)spent.tv_nsec / 1000000u;
}

static struct tl_json *parse(const char *text)
{
    char cause[120];

    return tl_json_parse(tl_bytes_str(text), cause, sizeof cause);
}

/* Catching up with the ledger is not the count's own cost. */
static struct count count_now(struct tl_workspace *ws, const struct kept *kept,
                              const struct tl_json *warnings)
{
    struct count count = {.began_s = tl_now_s(), .day = tl_today()};
    struct tl_json *args = parse(kept->args);
    struct tl_json *result = tl_json_object();
    struct tl_json *figures = NULL;
    struct tl_casebook *book;

    count.status = tl_workspace_book(ws, &book, &count.why);
    count.cost_ms = processor_ms();
    count.took_ms = tl_clock_mono_ms();
    if (count.status == TL_OK)
        count.status = kept->kind->count(ws, args, &figures, &count.why);
    count.cost_ms = processor_ms() - count.cost_ms;
    count.ended_ms = tl_clock_mono_ms();
    count.took_ms = count.ended_ms - count.took_ms;
    if (kept->shares)
        count.shared = figures;
    else
        tl_json_set(result, "figures", figures);
    tl_json_set(result, "warnings", tl_json_keep(warnings));
    count.text = count.status == TL_OK ? tl_json_dump(result) : NULL;
    tl_json_free(result);
    tl_json_free(args);
    return count;
}

/* Inside the monitor, which it leaves meanwhile.  A failure does not make a slow count quick. */
static void renew(struct tl_figures *all, struct kept *kept, struct tl_workspace *ws,
                  const struct tl_json *warnings)
{
    struct count count;

    kept->users++;
    tl_monitor_leave(&all->monitor);
    count = count_now(ws, kept, warnings);
    tl_monitor_enter(&all->monitor);
    kept->users--;
    if (count.status != TL_OK && kept->count.ended_ms != 0) {
        count.cost_ms = kept->count.cost_ms;
        count.took_ms = kept->count.took_ms;
    }
    tl_mem_free(kept->count.text);
    tl_json_free(kept->count.shared);
    kept->count = count;
    kept->wanted = false;
    tl_monitor_wake(&all->monitor);
}

/* A database server does the work in another process. */
static bool is_quick(const struct tl_figures *all, const struct count *count)
{
    const char *book = all->ws->config.book;
    const bool remote = book != NULL && tl_db_is_server(book);

    return count->ended_ms != 0 && (remote ? count->took_ms : count->cost_ms) <= QUICK_MS;
}

static bool can_be_shown(const struct count *count)
{
    return count->text != NULL && count->day == tl_today();
}

/* ---- in the background ---- */

/* Counting takes at most a tenth of the time for a figure in use, and a fiftieth for another. */
static uint64_t due_ms(const struct tl_figures *all, const struct kept *kept, uint64_t now_ms)
{
    const bool in_use = now_ms - kept->asked_ms < IN_USE_MS;
    const uint64_t least_ms = in_use ? MINUTE_MS / 3u : 5u * MINUTE_MS;
    const uint64_t pause_ms = (in_use ? 10u : 50u) * kept->count.took_ms;

    if (kept->wanted)
        return 0;
    if (kept->kind == NULL || is_quick(all, &kept->count) || now_ms - kept->asked_ms > LIFE_MS)
        return TL_MONITOR_FOREVER;
    return kept->count.ended_ms + (pause_ms > least_ms ? pause_ms : least_ms);
}

static void *work(void *host)
{
    struct tl_figures *all = host;

    tl_monitor_enter(&all->monitor);
    while (!all->stopped) {
        const uint64_t now_ms = tl_clock_mono_ms();
        struct kept *first = &all->kept[0];

        for (size_t i = 1; i < KEPT_MAX; i++)
            if (due_ms(all, &all->kept[i], now_ms) < due_ms(all, first, now_ms))
                first = &all->kept[i];
        if (due_ms(all, first, now_ms) > now_ms) {
            (void)tl_monitor_wait(&all->monitor, due_ms(all, first, now_ms));
            continue;
        }
        all->warnings = tl_json_array();
        renew(all, first, all->ws, all->warnings);
        tl_json_free(all->warnings);
        all->warnings = NULL;
    }
    tl_monitor_leave(&all->monitor);
    return NULL;
}

static void hear(void *host, const struct tl_message *message)
{
    const struct tl_figures *all = host;

    if (message->warning && all->warnings != NULL)
        tl_json_add(all->warnings, tl_json_str(message->text));
}

struct tl_figures *tl_figures_new(const struct tl_workspace_config *config)
{
    struct tl_figures *all = tl_mem_new(1, sizeof *all);
    struct tl_workspace_config own = *config;

    own.listener = (struct tl_listener){.message = hear, .host = all};
    all->ws = tl_workspace_new(&own);
    all->ws->impatient = true;
    tl_monitor_init(&all->monitor);
    all->thread = tl_thread_start(work, all);
    return all;
}

static void forget(struct kept *kept)
{
    tl_mem_free(kept->args);
    tl_mem_free(kept->count.text);
    tl_json_free(kept->count.shared);
    *kept = (struct kept){.kind = NULL};
}

void tl_figures_free(struct tl_figures *all)
{
    tl_monitor_enter(&all->monitor);
    all->stopped = true;
    tl_monitor_wake(&all->monitor);
    tl_monitor_leave(&all->monitor);
    (void)pthread_join(all->thread, NULL);
    for (size_t i = 0; i < KEPT_MAX; i++)
        forget(&all->kept[i]);
    tl_monitor_fini(&all->monitor);
    tl_workspace_free(all->ws);
    tl_mem_free(all);
}

/* ---- for a page ---- */

/* NULL: every place is in use. */
static struct kept *place_of(struct tl_figures *all, const struct tl_figures_kind *kind,
                             const char *args, bool shares)
{
    struct kept *oldest = NULL;

    for (struct kept *kept = all->kept; kept < all->kept + KEPT_MAX; kept++) {
        if (kept->kind == kind && strcmp(kept->args, args) == 0)
            return kept;
        if (kept->users == 0 && (oldest == NULL || kept->asked_ms < oldest->asked_ms))
            oldest = kept;
    }
    if (oldest != NULL) {
        forget(oldest);
        *oldest =
            (struct kept){.kind = kind, .args = tl_mem_copy(args, strlen(args)), .shares = shares};
    }
    return oldest;
}

/* False: the count is still under way. */
static bool await_count(struct tl_figures *all, struct kept *kept)
{
    const uint64_t until_ms = tl_clock_mono_ms() + FIRST_WAIT_MS;

    kept->wanted = true;
    kept->users++;
    tl_monitor_wake(&all->monitor);
    while (kept->wanted && tl_monitor_wait(&all->monitor, until_ms))
        continue;
    kept->users--;
    return !kept->wanted;
}

static const struct tl_json *lend(struct tl_page *page, const struct count *count, bool is_new)
{
    struct tl_visit *visit = page->visit;
    const struct tl_json *result;
    const struct tl_json *warnings;

    if (count->text == NULL) {
        tl_page_error_of(page, count->status, &count->why);
        return NULL;
    }
    result = tl_visit_lend(visit, parse(count->text));
    warnings = tl_json_get(result, "warnings");
    for (size_t i = 0; i < tl_json_count(warnings); i++)
        tl_json_add(visit->warnings, tl_json_keep(tl_json_at(warnings, i)));
    if (!is_new && (visit->as_of_s == 0 || count->began_s < visit->as_of_s)) {
        visit->as_of_s = count->began_s;
        tl_json_set(visit->says, "as_of", tl_say_clock(count->began_s));
    }
    return count->shared != NULL ? tl_visit_lend(visit, tl_json_keep(count->shared))
                                 : tl_json_get(result, "figures");
}

static const struct tl_json *figures_of(struct tl_page *page, const struct tl_figures_kind *kind,
                                        struct tl_json *take_args, bool shares)
{
    struct tl_figures *all = page->visit->web->figures;
    struct tl_json *args = take_args != NULL ? take_args : tl_json_object();
    char *key = tl_json_dump_sorted(args);
    const struct tl_json *figures = NULL;
    struct kept *kept;

    tl_monitor_enter(&all->monitor);
    kept = place_of(all, kind, key, shares);
    if (kept != NULL)
        kept->asked_ms = tl_clock_mono_ms();
    if (kept != NULL && is_quick(all, &kept->count)) {
        renew(all, kept, page->ws, NULL);
        figures = lend(page, &kept->count, true);
    } else if (kept != NULL && can_be_shown(&kept->count)) {
        tl_monitor_wake(&all->monitor);
        figures = lend(page, &kept->count, false);
    } else if (kept != NULL && await_count(all, kept)) {
        figures = lend(page, &kept->count, true);
    } else {
        tl_json_set(page->visit->says, "counting", tl_json_bool(true));
    }
    tl_monitor_leave(&all->monitor);
    tl_mem_free(key);
    tl_json_free(args);
    return figures;
}

const struct tl_json *tl_page_figures(struct tl_page *page, const struct tl_figures_kind *kind,
                                      struct tl_json *take_args)
{
    return figures_of(page, kind, take_args, false);
}

const struct tl_json *tl_page_figures_shared(struct tl_page *page,
                                             const struct tl_figures_kind *kind)
{
    return figures_of(page, kind, NULL, true);
}

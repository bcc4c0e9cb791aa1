/* Counts figures at once where that is quick, and keeps them where it is slow. */
#include "private.h"
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "base/today.h"
#include "threads/monitor.h"
#include "workspace/inside.h"

#include "tl/clock.h"

#define KEPT_MAX        64u
#define COUNTERS        2u
#define QUICK_MS        150u   /* a small ledger's figures are new up to this cost */
#define SHORT_WAIT_MS   30u    /* of a large ledger's page, for all of its figures */
#define LONG_WAIT_MS    20000u /* of a small one's, and of a form or a download */
#define FAILURE_LIFE_MS 15000u /* for a page that does not wait, and so comes after the count */
#define REST_MS         20000u
#define FRESH_S         300 /* older figures are counted again before they are shown */

struct kept {
    struct tl_figure_order order; /* without a kind, the place is free */
    struct tl_figure_count count;
    struct tl_page_progress progress; /* of a counter's count */
    uint64_t asked_ms;
    uint32_t users; /* who are counting it or waiting for it */
    /* A count answers only those who asked before it began. */
    uint64_t asks;
    uint64_t answered;
};

struct counter {
    struct tl_figures *all;
    struct tl_workspace *ws;
    struct tl_json *warnings; /* of its count */
    struct kept *at;          /* what it counts */
    pthread_t thread;
};

struct tl_figures {
    struct counter counter[COUNTERS];
    struct tl_monitor monitor; /* guards what follows, and each counter's `at` */
    struct kept kept[KEPT_MAX];
    bool stopped;
};

/* ---- counting ---- */

static bool costs_at_most(const struct tl_figure_count *count, uint64_t ms)
{
    return count->ended_ms != 0 && count->cost_ms <= ms;
}

static bool is_quick(const struct kept *kept)
{
    return costs_at_most(&kept->count, kept->order.stores ? TL_FIGURE_INSTANT_MS : QUICK_MS);
}

static bool can_be_shown(const struct tl_figure_count *count)
{
    return count->packed.len > 0 && count->day == tl_today();
}

/* Inside the monitor, which it leaves meanwhile.  A failure does not make a slow count quick. */
static void renew(struct tl_figures *all, struct kept *kept, struct tl_workspace *ws,
                  const struct tl_json *warnings)
{
    struct tl_figure_order order = kept->order;
    const uint64_t asks = kept->asks;
    struct tl_figure_count count;

    order.stores = order.stores && !is_quick(kept);
    kept->users++;
    tl_monitor_leave(&all->monitor);
    count = tl_figure_count_now(ws, &order, warnings);
    tl_monitor_enter(&all->monitor);
    kept->users--;
    if (count.status != TL_OK && kept->count.ended_ms != 0) {
        count.cost_ms = kept->count.cost_ms;
        count.took_ms = kept->count.took_ms;
    }
    tl_figure_count_free(&kept->count);
    kept->count = count;
    /* Counting a slow one again for those who came meanwhile would never end on a busy page. */
    if (!is_quick(kept))
        kept->answered = kept->asks;
    else if (asks > kept->answered)
        kept->answered = asks;
    tl_monitor_wake(&all->monitor);
}

/* ---- in the background ---- */

/* Counting takes at most a tenth of the time. */
static bool has_rested(const struct kept *kept)
{
    const uint64_t pause_ms = 10u * kept->count.took_ms;

    return kept->count.found || /* of any age */
           tl_clock_mono_ms() - kept->count.ended_ms >= (pause_ms > REST_MS ? pause_ms : REST_MS);
}

static struct kept *first_asked(struct tl_figures *all)
{
    for (struct kept *kept = all->kept; kept < all->kept + KEPT_MAX; kept++)
        if (kept->order.kind != NULL && kept->progress.began_ms == 0 && kept->answered < kept->asks)
            return kept;
    return NULL;
}

static void count_for(struct counter *counter, struct kept *kept)
{
    counter->at = kept;
    counter->warnings = tl_json_array();
    kept->progress = (struct tl_page_progress){.began_ms = tl_clock_mono_ms(),
                                               .expected_ms = kept->count.took_ms};
    renew(counter->all, kept, counter->ws, counter->warnings);
    kept->progress = (struct tl_page_progress){.began_ms = 0};
    tl_json_free(counter->warnings);
    counter->warnings = NULL;
    counter->at = NULL;
}

static void *work(void *host)
{
    struct counter *counter = host;
    struct tl_figures *all = counter->all;

    tl_monitor_enter(&all->monitor);
    while (!all->stopped) {
        struct kept *first = first_asked(all);

        if (first == NULL)
            (void)tl_monitor_wait(&all->monitor, TL_MONITOR_FOREVER);
        else
            count_for(counter, first);
    }
    tl_monitor_leave(&all->monitor);
    return NULL;
}

static void hear(void *host, const struct tl_message *message)
{
    const struct counter *counter = host;

    if (message->warning && counter->warnings != NULL)
        tl_json_add(counter->warnings, tl_json_str(message->text));
}

static void hear_progress(void *host, const char *label, uint64_t done, uint64_t total)
{
    const struct counter *counter = host;

    tl_monitor_enter(&counter->all->monitor);
    if (counter->at != NULL) {
        counter->at->progress.done = done;
        counter->at->progress.total = label != NULL ? total : 0;
    }
    tl_monitor_leave(&counter->all->monitor);
}

struct tl_figures *tl_figures_new(const struct tl_workspace_config *config)
{
    struct tl_figures *all = tl_mem_new(1, sizeof *all);
    struct tl_workspace_config own = *config;

    tl_monitor_init(&all->monitor);
    for (struct counter *counter = all->counter; counter < all->counter + COUNTERS; counter++) {
        own.listener = (struct tl_listener){hear, hear_progress, counter};
        counter->all = all;
        counter->ws = tl_workspace_new(&own);
        counter->ws->impatient = true;
        counter->thread = tl_thread_start(work, counter);
    }
    return all;
}

static void forget(struct kept *kept)
{
    tl_mem_free(kept->order.args);
    tl_figure_count_free(&kept->count);
    *kept = (struct kept){.users = 0};
}

void tl_figures_free(struct tl_figures *all)
{
    tl_monitor_enter(&all->monitor);
    all->stopped = true;
    tl_monitor_wake(&all->monitor);
    tl_monitor_leave(&all->monitor);
    for (size_t i = 0; i < COUNTERS; i++) {
        (void)pthread_join(all->counter[i].thread, NULL);
        tl_workspace_free(all->counter[i].ws);
    }
    for (size_t i = 0; i < KEPT_MAX; i++)
        forget(&all->kept[i]);
    tl_monitor_fini(&all->monitor);
    tl_mem_free(all);
}

/* ---- for a page; all of this is inside the monitor ---- */

/* NULL: every place is in use. */
static struct kept *place_of(struct tl_figures *all, const struct tl_figure_order *order)
{
    struct kept *oldest = NULL;

    for (struct kept *kept = all->kept; kept < all->kept + KEPT_MAX; kept++) {
        if (kept->order.kind == order->kind && strcmp(kept->order.args, order->args) == 0)
            return kept;
        if (kept->users == 0 && (oldest == NULL || kept->asked_ms < oldest->asked_ms))
            oldest = kept;
    }
    if (oldest != NULL) {
        forget(oldest);
        oldest->order = *order;
        oldest->order.args = tl_mem_copy(order->args, strlen(order->args));
    }
    return oldest;
}

/* False: the count is still under way. */
static bool await_count(struct tl_figures *all, struct kept *kept, uint64_t until_ms)
{
    const uint64_t ask = ++kept->asks;

    kept->users++;
    tl_monitor_wake(&all->monitor);
    while (kept->answered < ask && tl_monitor_wait(&all->monitor, until_ms))
        continue;
    kept->users--;
    return kept->answered >= ask;
}

/* It leaves the monitor meanwhile. */
static void look_in_book(struct tl_figures *all, struct kept *kept, struct tl_workspace *ws)
{
    const struct tl_figure_order order = kept->order;
    struct tl_figure_count found;

    kept->users++;
    tl_monitor_leave(&all->monitor);
    found = tl_figure_count_find(ws, &order);
    tl_monitor_enter(&all->monitor);
    kept->users--;
    if (found.found && kept->count.day != found.day) {
        tl_figure_count_free(&kept->count);
        kept->count = found;
    } else {
        tl_figure_count_free(&found);
    }
}

static const struct tl_json *lend(struct tl_page *page, const struct tl_figure_count *count,
                                  bool is_new)
{
    struct tl_visit *visit = page->visit;
    const struct tl_json *result;
    const struct tl_json *warnings;

    if (count->packed.len == 0) {
        tl_page_error_of(page, count->status, &count->why);
        return NULL;
    }
    result = tl_visit_lend(visit, tl_json_unpack(count->packed));
    warnings = tl_json_get(result, "warnings");
    TL_EACH_ITEM (warning, warnings)
        tl_json_add(visit->warnings, tl_json_keep(warning));
    if (!is_new && (visit->as_of_s == 0 || count->began_s < visit->as_of_s)) {
        visit->as_of_s = count->began_s;
        tl_json_set(visit->says, "as_of", tl_say_clock(count->began_s));
    }
    if (count->shared != NULL)
        return tl_visit_lend(visit, tl_json_keep(count->shared));
    return tl_json_is_null(tl_json_get(result, "figures")) ? NULL : tl_json_get(result, "figures");
}

static const struct tl_json *say_counting(struct tl_page *page, const struct kept *kept)
{
    struct tl_json *said =
        tl_say_progress(kept != NULL ? &kept->progress : &(struct tl_page_progress){0});

    if (!tl_page_is_post(page))
        tl_json_set_str(said, "again", tl_visit_target(page));
    tl_json_set(page->visit->says, "counting", said);
    return NULL;
}

static bool is_download(const struct tl_page *page)
{
    return strstr(page->visit->route->path, ".csv") != NULL;
}

/* A count that takes minutes is as new as it can be when it ends. */
static bool is_old(const struct tl_figure_count *count)
{
    return count->found ? tl_now_s() - count->began_s > FRESH_S
                        : tl_clock_mono_ms() - count->ended_ms > FRESH_S * 1000u;
}

/* Figures can be hours old, which a file cannot say, and a form's job must not act on. */
static bool can_serve(const struct tl_page *page, const struct tl_figure_count *count)
{
    const bool hides_age = is_download(page) || (page->visit->job != NULL && tl_page_is_post(page));

    return can_be_shown(count) && !(hides_age && is_old(count));
}

/* A form or a download is of no use without its figures, and a job has a page for waiting. */
static uint64_t wait_until_ms(struct tl_page *page, const struct kept *kept)
{
    struct tl_visit *visit = page->visit;
    const bool needs_them = !can_serve(page, &kept->count) &&
                            (tl_page_is_post(page) || is_download(page) || visit->job != NULL);

    if (!kept->order.stores || needs_them)
        return visit->job != NULL ? TL_MONITOR_FOREVER : tl_clock_mono_ms() + LONG_WAIT_MS;
    if (visit->figures_until_ms == 0)
        visit->figures_until_ms = tl_clock_mono_ms() + SHORT_WAIT_MS;
    return visit->figures_until_ms;
}

static bool has_just_failed(const struct kept *kept)
{
    return kept->order.stores && kept->count.ended_ms != 0 && kept->count.status != TL_OK &&
           tl_clock_mono_ms() - kept->count.ended_ms < FAILURE_LIFE_MS;
}

static const struct tl_json *figures_in(struct tl_figures *all, struct kept *kept,
                                        struct tl_page *page)
{
    if (!kept->order.stores && is_quick(kept)) {
        renew(all, kept, page->ws, NULL);
        return lend(page, &kept->count, true);
    }
    if (kept->order.stores && kept->count.day != tl_today() && kept->progress.began_ms == 0)
        look_in_book(all, kept, page->ws);
    /* Only a look renews figures.  A large ledger's page does not wait for that. */
    if (!is_quick(kept) && can_serve(page, &kept->count) &&
        (kept->count.found ||
         (!is_old(&kept->count) && (kept->order.stores || !has_rested(kept))))) {
        kept->asks += kept->progress.began_ms == 0 && has_rested(kept);
        tl_monitor_wake(&all->monitor);
        return lend(page, &kept->count, false);
    }
    if (await_count(all, kept, wait_until_ms(page, kept)))
        return lend(page, &kept->count, kept->count.began_s >= page->visit->began_s);
    if (can_serve(page, &kept->count) || has_just_failed(kept))
        return lend(page, &kept->count, false);
    return say_counting(page, kept);
}

static const struct tl_json *figures_of(struct tl_page *page, const struct tl_figures_kind *kind,
                                        struct tl_json *take_args, bool shares)
{
    struct tl_figures *all = page->visit->web->figures;
    struct tl_json *args = take_args != NULL ? take_args : tl_json_object();
    const struct tl_figure_order order = {kind, tl_json_dump_sorted(args), shares,
                                          tl_page_is_large(page)};
    const struct tl_json *figures;
    struct kept *kept;

    tl_monitor_enter(&all->monitor);
    kept = place_of(all, &order);
    if (kept != NULL) {
        kept->asked_ms = tl_clock_mono_ms();
        kept->order.stores = order.stores;
    }
    figures = kept != NULL ? figures_in(all, kept, page) : say_counting(page, NULL);
    tl_monitor_leave(&all->monitor);
    tl_mem_free(order.args);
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

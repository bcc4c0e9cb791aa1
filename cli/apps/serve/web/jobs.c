/* Runs long requests, and keeps their answers until the browser comes for them. */
#include "jobs.h"

#include "private.h"
#include "visit.h"
#include "words.h"

#include "base/mem.h"
#include "threads/monitor.h"

#include "tl/check.h"
#include "tl/clock.h"

#include <strings.h>

#define JOBS_MAX     64u
#define DURATIONS    256u
#define QUICK_MS     40u    /* after such a job, the next of its kind is waited for */
#define PATIENCE_MS  500u   /* for so long */
#define LOOK_MS      1500u  /* between two progress pages */
#define GET_LIFE_MS  10000u /* of an answer; an older page would be out of date */
#define POST_LIFE_MS (10u * 60u * 1000u)
#define MISSES_MAX   20 /* in a row, before a job is taken to have died with its server */
#define MISS_MS      500u

/* An id is the method's first letter, the server's mark, and random digits. */
#define MARK_CHARS 8u
#define ID_TEXT    (1u + MARK_CHARS + 16u + 1u)
#define ID_KEY     "working"

static const char *const copied_headers[] = {"Host", "Origin", "Cookie", "Content-Type",
                                             "Sec-Fetch-Site"};
#define HEADERS TL_COUNT(copied_headers)

struct tl_page_job {
    struct tl_http_ask ask; /* first: the two are one */
    char *header[HEADERS];
    struct tl_client_address client;
    struct tl_listener listener;
    struct tl_jobs *jobs;
    struct tl_web *web;
    char id[ID_TEXT];
    char session[TL_SESSION_TEXT];
    unsigned can; /* the answer is for nobody who can do less */
    size_t kind;  /* in `took_ms` */
    pthread_t thread;
    /* The monitor guards these. */
    struct tl_page_progress progress;
    struct tl_http_answer answer;
    uint64_t ended_ms; /* 0: it is at work */
};

struct tl_jobs {
    tl_job_serve *serve;
    char mark[MARK_CHARS + 1u];
    struct tl_monitor monitor; /* guards what follows */
    struct tl_page_job *job[JOBS_MAX];
    uint64_t took_ms[DURATIONS]; /* the last time, and 1 more; 0: not known */
};

static void random_digits(char *out, size_t count)
{
    uint8_t bytes[16];

    tl_random(bytes, count / 2u);
    tl_hex(out, tl_bytes(bytes, count / 2u));
}

/* ---- one job ---- */

static const char *header_of(const struct tl_http_ask *ask, const char *name)
{
    for (size_t i = 0; i < HEADERS; i++)
        if (strcasecmp(copied_headers[i], name) == 0)
            return ((const struct tl_page_job *)ask)->header[i];
    return NULL;
}

static bool never_leaves(const struct tl_http_ask *ask)
{
    (void)ask;
    return false;
}

static bool has_no_pieces(const struct tl_http_ask *ask, struct tl_http_piece_taker taker)
{
    (void)ask;
    (void)taker;
    return false;
}

static struct tl_client_address client_of(const struct tl_http_ask *ask)
{
    return *(const struct tl_client_address *)ask->connection;
}

static void copy_request(struct tl_page_job *job, const struct tl_http_ask *ask, bool post)
{
    const char *body = ask->body.len > 0 ? (const char *)ask->body.ptr : "";

    job->ask =
        (struct tl_http_ask){.method = post ? "POST" : "GET",
                             .target = tl_mem_copy(ask->target, strlen(ask->target)),
                             .body = tl_bytes(tl_mem_copy(body, ask->body.len), ask->body.len),
                             .header = header_of,
                             .has_left = never_leaves,
                             .pieces = has_no_pieces,
                             .client = client_of,
                             .connection = &job->client};
    job->client = ask->client(ask);
    for (size_t i = 0; i < HEADERS; i++) {
        const char *value = ask->header(ask, copied_headers[i]);

        job->header[i] = value != NULL ? tl_mem_copy(value, strlen(value)) : NULL;
    }
}

static void hear_progress(void *host, const char *label, uint64_t done, uint64_t total)
{
    struct tl_page_job *job = host;

    tl_monitor_enter(&job->jobs->monitor);
    job->progress.done = done;
    job->progress.total = label != NULL ? total : 0;
    tl_monitor_leave(&job->jobs->monitor);
}

static void *work(void *host)
{
    struct tl_page_job *job = host;
    struct tl_jobs *jobs = job->jobs;
    struct tl_http_answer answer = {.code = 0};

    jobs->serve(job->web, &job->ask, &job->listener, &answer);
    tl_monitor_enter(&jobs->monitor);
    job->answer = answer;
    job->ended_ms = tl_clock_mono_ms();
    jobs->took_ms[job->kind] = job->ended_ms - job->progress.began_ms + 1u;
    tl_monitor_wake(&jobs->monitor);
    tl_monitor_leave(&jobs->monitor);
    return NULL;
}

/* Inside the monitor only if the job has ended. */
static void drop(struct tl_page_job **place)
{
    struct tl_page_job *job = *place;

    *place = NULL;
    (void)pthread_join(job->thread, NULL);
    for (size_t i = 0; i < HEADERS; i++)
        tl_mem_free(job->header[i]);
    tl_mem_free((void *)job->ask.target);
    tl_mem_free((void *)job->ask.body.ptr);
    tl_mem_free(job->answer.body);
    tl_mem_free_wiped(job, sizeof *job);
}

struct tl_jobs *tl_jobs_new(tl_job_serve *serve)
{
    struct tl_jobs *jobs = tl_mem_new(1, sizeof *jobs);

    jobs->serve = serve;
    random_digits(jobs->mark, MARK_CHARS);
    tl_monitor_init(&jobs->monitor);
    return jobs;
}

void tl_jobs_free(struct tl_jobs *jobs)
{
    for (size_t i = 0; i < JOBS_MAX; i++)
        if (jobs->job[i] != NULL)
            drop(&jobs->job[i]);
    tl_monitor_fini(&jobs->monitor);
    tl_mem_free(jobs);
}

/* ---- inside the monitor ---- */

static void drop_old(struct tl_jobs *jobs)
{
    const uint64_t now_ms = tl_clock_mono_ms();

    for (struct tl_page_job **at = jobs->job; at < jobs->job + JOBS_MAX; at++)
        if (*at != NULL && (*at)->ended_ms != 0 &&
            now_ms - (*at)->ended_ms > ((*at)->id[0] == 'G' ? GET_LIFE_MS : POST_LIFE_MS))
            drop(at);
}

static struct tl_page_job **place_of(struct tl_jobs *jobs, const struct tl_page *page,
                                     const char *id)
{
    for (struct tl_page_job **at = jobs->job; at < jobs->job + JOBS_MAX; at++)
        if (*at != NULL && strcmp((*at)->id, id) == 0 && ((*at)->can & ~page->can) == 0 &&
            strcmp((*at)->session, page->visit->session) == 0)
            return at;
    return NULL;
}

/* How long a route takes depends on who asks, since each guest has its own number of debts. */
static size_t kind_of(const struct tl_page *page)
{
    const uint64_t route = (uintptr_t)page->visit->route / sizeof *page->visit->route;

    return (size_t)((route * 31u + (uint64_t)page->me.id) % DURATIONS);
}

/* NULL: there is no room. */
static const struct tl_page_job *start(struct tl_jobs *jobs, struct tl_page *page, const char *id)
{
    struct tl_page_job **place = jobs->job;
    struct tl_page_job *job;

    while (place < jobs->job + JOBS_MAX && *place != NULL)
        place++;
    if (place == jobs->job + JOBS_MAX)
        return NULL;
    job = *place = tl_mem_new(1, sizeof *job);
    copy_request(job, page->ask, tl_page_is_post(page));
    TL_COPY(job->id, id);
    (void)memcpy(job->session, page->visit->session, sizeof job->session);
    job->listener = (struct tl_listener){.progress = hear_progress, .host = job};
    job->jobs = jobs;
    job->web = page->visit->web;
    job->can = page->can;
    job->kind = kind_of(page);
    job->progress = (struct tl_page_progress){.began_ms = tl_clock_mono_ms(),
                                              .expected_ms = jobs->took_ms[job->kind]};
    job->thread = tl_thread_start(work, job);
    return job;
}

static bool is_download(const struct tl_http_answer *answer)
{
    for (size_t i = 0; answer->header[i].name != NULL; i++)
        if (strcmp(answer->header[i].name, "Content-Disposition") == 0)
            return true;
    return false;
}

enum state { GONE, AT_WORK, FILE_READY, ANSWERED };

/* A browser stays on its page when a download comes, so that page must say that the work is done.
 * Another request may take the answer while this one waits. */
static enum state await_job(struct tl_jobs *jobs, struct tl_page *page, const char *id,
                            uint64_t wait_ms)
{
    const uint64_t until_ms = tl_clock_mono_ms() + wait_ms;
    struct tl_page_job **place;

    while ((place = place_of(jobs, page, id)) != NULL && (*place)->ended_ms == 0 && wait_ms > 0 &&
           tl_monitor_wait(&jobs->monitor, until_ms))
        continue;
    place = place_of(jobs, page, id);
    if (place == NULL)
        return GONE;
    if ((*place)->ended_ms == 0) {
        tl_json_set(page->data, "progress", tl_say_progress(&(*place)->progress));
        return AT_WORK;
    }
    if (is_download(&(*place)->answer) && !tl_page_is_post(page) &&
        tl_page_value(page, "take") == NULL)
        return FILE_READY;
    tl_visit_adopt(page, &(*place)->answer);
    drop(place);
    return ANSWERED;
}

/* ---- pages ---- */

/* HEAD would use up an answer without getting it. */
static const char *id_asked(const struct tl_page *page)
{
    const char *id = tl_json_chars(tl_json_at(tl_json_get(page->visit->target.query, ID_KEY), 0));

    return id != NULL && strcmp(page->ask->method, "GET") == 0 && page->visit->job == NULL &&
                   strlen(id) == ID_TEXT - 1u && (id[0] == 'G' || id[0] == 'P') &&
                   id[1u + strspn(id + 1, "0123456789abcdef")] == '\0'
               ? id
               : NULL;
}

/* The request's address, with the id and `more` in place of those that it has. */
static struct tl_json *address_of(const struct tl_page *page, const char *id, const char *more)
{
    const char *target = tl_visit_target(page);
    const char *ours = strstr(target, "?" ID_KEY "=");
    size_t len;

    if (ours == NULL)
        ours = strstr(target, "&" ID_KEY "=");
    len = ours != NULL ? (size_t)(ours - target) : strlen(target);
    return tl_say("%.*s%c" ID_KEY "=%s%s", (int)len, target,
                  memchr(target, '?', len) != NULL ? '&' : '?', id, more);
}

static void show(struct tl_page *page, enum state state, const char *id, const char *more)
{
    struct tl_json *address = address_of(page, id, state == FILE_READY ? "&take=1" : more);

    tl_json_free(page->visit->says); /* of a handler that began */
    page->visit->says = tl_json_object();
    TL_SET(page->data, TL_TREE("again", tl_json_keep(address)),
           TL_BOOL("ready", state == FILE_READY), TL_BOOL("form", id[0] == 'P'));
    page->visit->code = 202;
    page->visit->waits = true;
    tl_page_show(page, "working", state == FILE_READY ? "Your file is ready" : "Working on it");
    tl_visit_refresh(page, tl_json_chars(address));
    tl_json_free(address);
}

/* The next request may reach the server that has the job. */
static void miss(const struct tl_jobs *jobs, struct tl_page *page, const char *id)
{
    const int64_t missed = tl_page_number(page, "missed", 0);
    char more[32];

    if (missed >= MISSES_MAX || strncmp(id + 1, jobs->mark, MARK_CHARS) == 0) {
        (void)tl_page_refuse(page, 404,
                             "the answer to this form is no longer here.  The form may have been "
                             "saved, so check that before you send it again");
        return;
    }
    tl_clock_sleep_ms(MISS_MS);
    TL_FORMAT(more, "&missed=%d", (int)missed + 1);
    tl_json_set(page->data, "progress", tl_json_object());
    show(page, AT_WORK, id, more);
}

/* A GET keeps its id on every server, so that whichever is done first answers. */
static bool become_job(struct tl_page *page)
{
    struct tl_jobs *jobs = page->visit->web->jobs;
    const char *asked = id_asked(page);
    const struct tl_page_job *job;
    enum state state = GONE;
    char id[ID_TEXT];

    TL_FORMAT(id, "%c%s", tl_page_is_post(page) ? 'P' : 'G', jobs->mark);
    random_digits(id + 1u + MARK_CHARS, 16);
    if (asked != NULL)
        TL_COPY(id, asked);
    tl_monitor_enter(&jobs->monitor);
    drop_old(jobs);
    job = start(jobs, page, id);
    if (job != NULL)
        state = await_job(jobs, page, id,
                          job->progress.expected_ms != 0 && job->progress.expected_ms <= QUICK_MS
                              ? PATIENCE_MS
                              : 0);
    tl_monitor_leave(&jobs->monitor);
    if (job != NULL && state != ANSWERED)
        show(page, state, id, "");
    return job != NULL;
}

/* The address must fit a header, with the id. */
static bool may_become_job(struct tl_page *page)
{
    const struct tl_visit *visit = page->visit;

    return visit->job == NULL && visit->signed_in && strcmp(page->ask->method, "HEAD") != 0 &&
           strlen(page->ask->target) + 200u < sizeof visit->answer->header[0].value &&
           tl_page_is_large(page);
}

bool tl_page_defer(struct tl_page *page)
{
    TL_CHECK(!tl_page_is_post(page));
    return may_become_job(page) && become_job(page);
}

const struct tl_page_route *tl_jobs_route(const struct tl_page *page)
{
    static const struct tl_page_route route = {"GET", "/", NULL, 0, TL_PAGE_NO_BOOK};
    const char *id = id_asked(page);

    return id != NULL && id[0] == 'P' && tl_visit_route(page->visit, "POST") != NULL ? &route
                                                                                     : NULL;
}

static bool answer_asked(struct tl_page *page, const char *id)
{
    struct tl_jobs *jobs = page->visit->web->jobs;
    enum state state;

    tl_monitor_enter(&jobs->monitor);
    drop_old(jobs);
    state = await_job(jobs, page, id, LOOK_MS);
    tl_monitor_leave(&jobs->monitor);
    if (state == GONE && id[0] == 'P')
        miss(jobs, page, id);
    else if (state == AT_WORK || state == FILE_READY)
        show(page, state, id, "");
    return state != GONE || id[0] == 'P';
}

bool tl_jobs_answer(struct tl_page *page)
{
    const struct tl_visit *visit = page->visit;
    const char *id = id_asked(page);

    if (!visit->signed_in)
        return false;
    if (id != NULL && answer_asked(page, id))
        return true;
    if ((visit->route->flags & TL_PAGE_LONG) == 0 || visit->job != NULL)
        return false;
    TL_CHECK((visit->route->flags & TL_PAGE_UPLOAD) == 0);
    return !tl_visit_has_book(page) || (may_become_job(page) && become_job(page));
}

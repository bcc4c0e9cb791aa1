/* A queue, some threads, one report per job. */
#include "tl/workers.h"

#include "tl/check.h"
#include "tl/logline.h"
#include "tl/why_catch.h"

#include <pthread.h>
#include <stdlib.h>
#include <time.h>

#define THREADS_MAX 16u

struct tl_workers {
    struct tl_workers_plan plan;
    pthread_mutex_t lock;
    pthread_cond_t work;
    struct tl_job *first;
    struct tl_job **last;
    size_t busy;
    bool stopping;
    uint32_t started;
    pthread_t thread[THREADS_MAX];
};

/* One job, or with a settle function all of them.  NULL: time to end. */
static struct tl_job *take(struct tl_workers *w)
{
    struct tl_job *jobs;

    (void)pthread_mutex_lock(&w->lock);
    while (w->first == NULL && !w->stopping)
        (void)pthread_cond_wait(&w->work, &w->lock);
    jobs = w->first;
    if (jobs != NULL && w->plan.settle == NULL) {
        w->first = jobs->next;
        jobs->next = NULL;
    } else {
        w->first = NULL;
    }
    if (w->first == NULL)
        w->last = &w->first;
    (void)pthread_mutex_unlock(&w->lock);
    return jobs;
}

static void report(struct tl_workers *w, struct tl_job *jobs, enum tl_status settled)
{
    struct tl_mail *first = jobs->mail;
    size_t count = 0;

    for (struct tl_job *job = jobs; job != NULL; job = job->next, count++) {
        job->mail->status = job->status == TL_OK ? settled : job->status;
        job->mail->work = job;
        job->mail->next = job->next != NULL ? job->next->mail : NULL;
        job->mail = NULL;
    }
    (void)pthread_mutex_lock(&w->lock);
    w->busy -= count;
    (void)pthread_mutex_unlock(&w->lock);
    tl_mailbox_post_all(w->plan.report_to, first);
}

static enum tl_status logged(enum tl_status status, struct tl_why *why)
{
    tl_why_catch(NULL);
    if (status != TL_ERR_IO && status != TL_ERR_STORE)
        why->text[0] = '\0';
    else if (status == TL_ERR_IO && why->text[0] != '\0')
        tl_log(TL_LOG_BROKEN, "disk-failed", tl_log_str("reason", why->text));
    return status;
}

static enum tl_status run(struct tl_job *job)
{
    job->why.text[0] = '\0';
    tl_why_catch(&job->why);
    return logged(job->run(job), &job->why);
}

static enum tl_status settle(const struct tl_workers *w, struct tl_job *jobs)
{
    struct tl_why why = {0};
    enum tl_status status;

    tl_why_catch(&why);
    status = logged(w->plan.settle(w->plan.host), &why);
    for (struct tl_job *job = jobs; status != TL_OK && job != NULL; job = job->next)
        if (job->status == TL_OK)
            job->why = why;
    return status;
}

static void *work(void *arg)
{
    struct tl_workers *w = arg;
    struct tl_job *jobs;

    while ((jobs = take(w)) != NULL) {
        enum tl_status settled = TL_OK;

        for (struct tl_job *job = jobs; job != NULL; job = job->next)
            job->status = run(job);
        if (w->plan.settle != NULL)
            settled = settle(w, jobs);
        report(w, jobs, settled);
    }
    return NULL;
}

struct tl_workers *tl_workers_new(const struct tl_workers_plan *plan)
{
    struct tl_workers *w = calloc(1, sizeof *w);

    TL_CHECK(plan->threads > 0 && plan->threads <= THREADS_MAX);
    if (w == NULL)
        return NULL;
    w->plan = *plan;
    w->last = &w->first;
    TL_CHECK(pthread_mutex_init(&w->lock, NULL) == 0);
    TL_CHECK(pthread_cond_init(&w->work, NULL) == 0);
    while (w->started < plan->threads) {
        if (pthread_create(&w->thread[w->started], NULL, work, w) != 0) {
            tl_workers_free(w);
            return NULL;
        }
        w->started++;
    }
    return w;
}

void tl_workers_stop(struct tl_workers *w)
{
    (void)pthread_mutex_lock(&w->lock);
    w->stopping = true;
    (void)pthread_cond_broadcast(&w->work);
    (void)pthread_mutex_unlock(&w->lock);
    for (uint32_t i = 0; i < w->started; i++)
        (void)pthread_join(w->thread[i], NULL);
    w->started = 0;
}

void tl_workers_free(struct tl_workers *w)
{
    if (w == NULL)
        return;
    tl_workers_stop(w);
    (void)pthread_cond_destroy(&w->work);
    (void)pthread_mutex_destroy(&w->lock);
    free(w);
}

bool tl_workers_queue(struct tl_workers *w, struct tl_job *job)
{
    job->next = NULL;
    job->mail = tl_mail_new(w->plan.report_as, TL_MAIL_OURS, TL_BYTES_NONE);
    if (job->mail == NULL)
        return false;
    (void)pthread_mutex_lock(&w->lock);
    *w->last = job;
    w->last = &job->next;
    w->busy++;
    (void)pthread_mutex_unlock(&w->lock);
    return true;
}

void tl_workers_wake(struct tl_workers *w)
{
    bool waits;

    (void)pthread_mutex_lock(&w->lock);
    waits = w->first != NULL;
    (void)pthread_mutex_unlock(&w->lock);
    if (waits)
        (void)pthread_cond_signal(&w->work);
}

bool tl_workers_give(struct tl_workers *w, struct tl_job *job)
{
    if (!tl_workers_queue(w, job))
        return false;
    (void)pthread_cond_signal(&w->work);
    return true;
}

void tl_workers_drain(struct tl_workers *w)
{
    const struct timespec moment = {0, 200000};

    tl_workers_wake(w);
    while (tl_workers_busy(w) > 0)
        (void)nanosleep(&moment, NULL);
}

size_t tl_workers_busy(struct tl_workers *w)
{
    size_t busy;

    (void)pthread_mutex_lock(&w->lock);
    busy = w->busy;
    (void)pthread_mutex_unlock(&w->lock);
    return busy;
}

/* jobs.h -- answers a long request on a thread of its own, behind a page that shows its progress
 * (ADR 137).  Thread safe.
 *
 * A job is the whole request once more, with all of its checks.  The progress page reloads the
 * request's own address with the job's id, and gets the answer once.  Only this server knows the
 * job: another one does a GET itself, and for a POST lets the browser try again. */
#ifndef TL_SERVE_JOBS_H
#define TL_SERVE_JOBS_H

#include "page.h"

struct tl_web;
/* Answers a request on a job's thread. */
typedef void tl_job_serve(struct tl_web *web, const struct tl_http_ask *ask,
                          const struct tl_listener *progress, struct tl_http_answer *answer);

struct tl_jobs;
struct tl_jobs *tl_jobs_new(tl_job_serve *serve);
/* It waits for those at work.  Nobody may be asking. */
void tl_jobs_free(struct tl_jobs *jobs);

/* The route of a request that asks for the answer to a POST; or NULL. */
const struct tl_page_route *tl_jobs_route(const struct tl_page *page);
/* For a person who was admitted.  True: the request is for a job or has become one, and has an
 * answer. */
bool tl_jobs_answer(struct tl_page *page);

#endif

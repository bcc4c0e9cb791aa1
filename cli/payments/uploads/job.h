/* job.h -- plans or records one upload, with a workspace of its own.  One thread for each job. */
#ifndef TL_UPLOADS_JOB_H
#define TL_UPLOADS_JOB_H

#include "outcome.h"

#define TL_UPLOAD_NAME_TEXT 200u

struct tl_kept_file {
    FILE *file; /* NULL: none */
    char path[32];
    char name[TL_UPLOAD_NAME_TEXT];
};

/* A job changes nothing of it. */
struct tl_upload_work {
    enum tl_upload_kind kind;
    const struct tl_workspace_config *config;
    struct tl_kept_file file;
    struct tl_kept_file customers;
    int64_t run;
};

struct tl_upload_job {
    const struct tl_upload_work *work;
    const struct tl_json *options;
    const struct tl_hash *confirmed; /* NULL: only plan */
    void (*progress)(void *host, const char *label, uint64_t done, uint64_t total);
    void *host;
};

/* Gives the caller the outcome, which is complete unless the job failed.  *recorded is false also
 * where the plan is no longer the confirmed one: the outcome is then the new plan. */
struct tl_upload_outcome *tl_upload_job_do(const struct tl_upload_job *job, bool *recorded);

/* TL_ERR_USAGE: an option is not of that kind of upload, or is not one line of text. */
TL_MUST_USE enum tl_status tl_upload_options_check(enum tl_upload_kind kind,
                                                   const struct tl_json *options,
                                                   struct tl_why *why);

#endif

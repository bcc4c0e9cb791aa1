/* private.h -- what only the files of payments/uploads share. */
#ifndef TL_PAYMENTS_UPLOADS_PRIVATE_H
#define TL_PAYMENTS_UPLOADS_PRIVATE_H

#include "result/result_hash.h"
#include "workspace/item_store.h"

#include "tl/dropped.h"
#include "tl/uploads.h"

#include <time.h>

/* dropped_folder.c: the functions of tl/dropped.h, for a folder that this program can open. */

#define TL_DROPPED_KEY_TEXT 48u
#define TL_DROPPED_JOB      "files"

struct tl_dropped_folder {
    struct tl_workspace *ws;
    char top[TL_PATH_MAX]; /* empty without a folder */
};

TL_MUST_USE enum tl_status tl_dropped_folder_files(const struct tl_dropped_folder *folder,
                                                   struct tl_json **out, struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_folder_read(const struct tl_dropped_folder *folder,
                                                  const char *key, struct tl_json **about,
                                                  struct tl_file_bytes *content,
                                                  struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_folder_close(const struct tl_dropped_folder *folder,
                                                   const char *key, const char *note,
                                                   struct tl_why *why);
TL_MUST_USE enum tl_status tl_dropped_folder_replace(const struct tl_dropped_folder *folder,
                                                     const char *key, struct tl_bytes content,
                                                     struct tl_why *why);

/* outcome.c: what planning or recording an upload gave.  One thread at a time. */

#define TL_OUTCOME_GROUPS 16u

struct tl_outcome_row {
    uint64_t at;
    uint32_t len;
    uint8_t group;
    bool problem;
};

/* Its sink keeps the result's one long list on disk. */
struct tl_upload_outcome {
    struct tl_sink sink;
    struct tl_json *view; /* the members that tl_upload_view takes as they are */
    struct tl_json *result;
    struct tl_result_hash hashing;
    struct tl_hash plan;
    bool complete;
    bool stopped;
    const char *temp_dir;
    FILE *file;
    uint64_t size;
    struct tl_outcome_row *row;
    size_t rows;
    size_t cap;
    struct {
        char word[24];
        uint64_t rows;
    } group[TL_OUTCOME_GROUPS];
    size_t groups;
    uint64_t problems;
};

/* It borrows `temp_dir`, which may be NULL. */
struct tl_upload_outcome *tl_upload_outcome_new(const char *temp_dir);
/* Accepts NULL. */
void tl_upload_outcome_free(struct tl_upload_outcome *outcome);
/* Adds copies of its parts to a view. */
TL_MUST_USE enum tl_status tl_upload_outcome_show(const struct tl_upload_outcome *outcome,
                                                  const struct tl_upload_view_request *request,
                                                  struct tl_json *view, struct tl_why *why);
/* For another server: all of it but `file`.  The caller frees the tree. */
struct tl_json *tl_upload_outcome_save(const struct tl_upload_outcome *outcome);
/* It takes `file`, which is NULL without rows. */
struct tl_upload_outcome *tl_upload_outcome_load(const struct tl_json *saved, FILE *file);
/* A copy that shares nothing, so that another thread can have it. */
struct tl_json *tl_upload_copy(const struct tl_json *tree);

/* job.c: plans or records one upload, with a workspace of its own.  One thread for each job. */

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

/* ---- upload.c ----
 * One upload in a server's memory, and its copy in the member's records (ADR 135).
 *
 * The copy counts, and has a version.  The server that reads or records an upload holds its turn;
 * the others only show it.  The tl_shared_ functions need the turn TL_UPLOADS_TURN and the lock of
 * the uploads, taken in that order. */

#define TL_UPLOADS_TURN ((struct tl_turn_name){"uploads", NULL})

/* The numbers are stored. */
enum state { READING, FAILED, READY, RECORDING, RECORDED };

struct upload {
    char id[TL_UPLOAD_ID_TEXT];
    char *owner;
    struct tl_upload_work work;
    struct tl_json *options;
    int64_t began_s;
    time_t ends; /* on the monotonic clock */
    enum state state;
    bool taken; /* by a thread, which alone may free it */
    bool canceled;
    char confirmed[2u * TL_HASH_BYTES + 1u];
    struct tl_upload_outcome *outcome;
    char label[80];
    uint64_t done;
    uint64_t total;
    int64_t version;              /* of the copy that it last read or wrote; 0: it has none */
    bool unsaved;                 /* the copy lacks its outcome */
    bool elsewhere;               /* another server reads or records it */
    struct tl_customer_turn turn; /* while this one does */
    struct upload *next;
};

/* Accepts NULL. */
void tl_upload_free(struct upload *u);
void tl_upload_files_delete(struct tl_upload_work *work);
bool tl_upload_is_busy(const struct upload *u);
/* The first two lines of a view (tl/uploads.h), for the caller to free. */
struct tl_json *tl_upload_describe(const struct upload *u);

struct tl_shared_uploads {
    struct tl_item_store *store; /* NULL: they are never shared */
    uint32_t keep_s;
};

/* Brings an upload up to date.  If *u is NULL, the caller gets one that only the records have, or
 * NULL.  One that they no longer have is canceled. */
TL_MUST_USE enum tl_status tl_shared_read(const struct tl_shared_uploads *shared,
                                          struct tl_upload_name name, struct upload **u,
                                          struct tl_why *why);
/* Stores it as it is, and takes or ends its turn. */
TL_MUST_USE enum tl_status tl_shared_write(const struct tl_shared_uploads *shared, struct upload *u,
                                           struct tl_why *why);
/* Adds the descriptions of the owner's uploads that are not recorded.  It needs neither lock. */
void tl_shared_pending(const struct tl_shared_uploads *shared, const char *owner,
                       struct tl_json *list);

#endif

/* outcome.h -- what planning or recording an upload gave.  One thread at a time. */
#ifndef TL_UPLOADS_OUTCOME_H
#define TL_UPLOADS_OUTCOME_H

#include "result/result_hash.h"

#include "tl/uploads.h"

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

#endif

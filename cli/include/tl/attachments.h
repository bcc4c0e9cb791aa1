/* tl/attachments.h -- documents of a case, such as contracts, statements and judgments.
 *
 * The member's node stores each file encrypted, and logs every read.  The ledger gets a salted
 * commitment, and members with custody get the file.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_ATTACHMENTS_H
#define TL_ATTACHMENTS_H

#include "tl/result.h"
#include "tl/workspace.h"

struct tl_attach_request {
    struct tl_case_name case_name;
    const char *kind;         /* contract, statement, judgment, bill_of_sale, letter or other */
    const char *const *files; /* each of 1 byte to 20 MiB */
    size_t file_count;
    const struct tl_bytes *contents; /* of each file; then `files` are only names.  Optional */
};
/* A row for each file.  Content that the case already has is not attached again, so a repeat after
 * a failure finishes the job.  Nothing is attached if one of the files is missing or too large. */
extern const struct tl_shape tl_attach_shape;
TL_MUST_USE enum tl_status tl_attach(struct tl_workspace *ws,
                                     const struct tl_attach_request *request, struct tl_sink *sink,
                                     struct tl_why *why);

struct tl_attachment_request {
    struct tl_case_name case_name;
    uint32_t number;     /* from 1, in the order of attachment; a list takes none */
    const char *purpose; /* only for tl_attachment_get: one word of a-z, 0-9, - and _ */
    const char *out;     /* only for tl_attachment_get: a file that does not exist yet */
    FILE *to;            /* instead of `out` */
};
/* A row for each document of the case, including withdrawn ones. */
extern const struct tl_shape tl_attachments_shape;
TL_MUST_USE enum tl_status tl_attachments(struct tl_workspace *ws,
                                          const struct tl_attachment_request *request,
                                          struct tl_sink *sink, struct tl_why *why);
/* Writes the file, and gives its salt.  TL_ERR_NOT_FOUND also while it is on its way. */
TL_MUST_USE enum tl_status tl_attachment_get(struct tl_workspace *ws,
                                             const struct tl_attachment_request *request,
                                             struct tl_sink *sink, struct tl_why *why);
/* Every holder destroys the file.  The result and verdicts are those of tl_post (tl/post.h). */
TL_MUST_USE enum tl_status tl_attachment_withdraw(struct tl_workspace *ws,
                                                  const struct tl_attachment_request *request,
                                                  struct tl_sink *sink, struct tl_why *why);

/* Give one of `commitment` and `receipt`.  A receipt is checked against the genesis file. */
struct tl_attachment_verify_request {
    const char *file;
    const char *salt;       /* 64 hex digits */
    const char *commitment; /* 64 hex digits, as a dossier shows it */
    const char *receipt;    /* a file: the receipt of the document's record */
};
/* Needs no node and no key.  TL_ERR_PROOF: it is not the committed file. */
TL_MUST_USE enum tl_status tl_attachment_verify(struct tl_workspace *ws,
                                                const struct tl_attachment_verify_request *request,
                                                struct tl_sink *sink, struct tl_why *why);

#endif

/* tl/closed_files.h -- an agency's files of the debts that have left it.
 *
 * A file has the agency's ended placements, what it recorded afterward, and nothing else that
 * happened outside them.  It can be read until three years after the last collection activity.
 * TL_ERR_NOT_FOUND: the member has no such file, or has it no longer.  tl/workspace.h has the rules
 * for errors, ownership and threads. */
#ifndef TL_CLOSED_FILES_H
#define TL_CLOSED_FILES_H

#include "tl/result.h"
#include "tl/workspace.h"

#define TL_CLOSED_FILES_A_PAGE 50u

struct tl_closed_files_request {
    /* An account number; with a purpose also whole words of a name, a customer number, a phone
     * number or an email address.  NULL: all, the last to be closed first. */
    const char *text;
    const char *purpose; /* NULL: omit the names */
    size_t offset;
};
/* A page of rows under "files", and then "more". */
extern const struct tl_shape tl_closed_files_shape;
TL_MUST_USE enum tl_status tl_closed_files(struct tl_workspace *ws,
                                           const struct tl_closed_files_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_closed_file_request {
    struct tl_case_name name;
    const char *purpose; /* NULL: omit the person, documents, notes and words of messages */
    uint32_t document;   /* only for tl_closed_file_write: from 1; 0 is the file itself */
};
/* The file's head; "placements"; "person", whose earlier values are marked; the agency's own
 * "documents"; "complaints"; "events" as in tl_story_shape; and its own "payments" that stand. */
extern const struct tl_shape tl_closed_file_shape;
TL_MUST_USE enum tl_status tl_closed_file(struct tl_workspace *ws,
                                          const struct tl_closed_file_request *request,
                                          struct tl_sink *sink, struct tl_why *why);
/* Writes the whole file as plain text, or one of its documents.  It needs a purpose. */
TL_MUST_USE enum tl_status tl_closed_file_write(struct tl_workspace *ws,
                                                const struct tl_closed_file_request *request,
                                                FILE *to, struct tl_why *why);

#endif

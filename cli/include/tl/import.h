/* tl/import.h -- turns the rows of a CSV file or workbook into entries, by a mapping.
 *
 * docs/reference/mapping.md describes mappings.  Ownership, threads and errors: tl/workspace.h.
 * Dates are days since 1970-01-01.
 *
 * Rows that cannot be read go to the quarantine file, and the rest are processed.  An operation
 * returns the verdict TL_ERR_PARTIAL if a row was quarantined, denied or flagged as a violation, or
 * repeats a reference with different content.  The listener gets a warning for each kind. */
#ifndef TL_IMPORT_H
#define TL_IMPORT_H

#include "tl/result.h"
#include "tl/workspace.h"

struct tl_import_request {
    const char *file;       /* CSV, also gzipped, or .xlsx; can be a pipe */
    const char *map;        /* the mapping file */
    const char *sheet;      /* of a workbook; NULL: the mapping's, or the one with the columns */
    const char *encoding;   /* of this file, even if it looks like UTF-8; NULL: the mapping's */
    const char *quarantine; /* NULL: beside the file, with .quarantine.csv added to its name */
    /* The last date that a row can have, and the last business day to close.  Without it, rows
     * can have today's date and days are closed through yesterday at most. */
    bool has_until;
    int32_t until;
    /* The rows are existing accounts, as they stood on that day.  Without it: today, if the mapping
     * makes TAKEN_OVER entries. */
    bool has_take_over;
    int32_t take_over;
    /* For tl_import only. */
    uint32_t batch;       /* entries in one batch, at most 4,096; 0: 1,024 */
    const char *promises; /* a directory for the member's signed inclusion commitments */
};

/* tl_import records what the ledger does not have yet.  After a failure, what was recorded stays,
 * and the same request continues from there. */
TL_MUST_USE enum tl_status tl_import(struct tl_workspace *ws,
                                     const struct tl_import_request *request, struct tl_sink *sink,
                                     struct tl_why *why);

/* tl_import_dry_run reports what the file would record, and sends nothing.  For existing accounts
 * it also reports the policy's next steps, if the workspace names a ledger. */
TL_MUST_USE enum tl_status tl_import_dry_run(struct tl_workspace *ws,
                                             const struct tl_import_request *request,
                                             struct tl_sink *sink, struct tl_why *why);
/* tl_import_check is a dry run that needs no node.  Without `file` it checks only the mapping, and
 * the sink gets nothing. */
TL_MUST_USE enum tl_status tl_import_check(struct tl_workspace *ws,
                                           const struct tl_import_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

struct tl_import_suggest_request {
    const char *file;
    const char *sheet;    /* of a workbook; NULL: the one with the columns */
    const char *policy;   /* the name of the debts' policy; not for a list of payments */
    const char *currency; /* ISO 4217; NULL: as the file shows it */
    const char *map;      /* a mapping whose salt the new one shares; optional */
    const char *out;      /* also save the mapping to this file, which must not exist */
};

/* tl_import_suggest drafts a mapping for a file.  What the file does not show is a line with "???",
 * and an import refuses the mapping until a person has filled those in.  The result holds the
 * mapping, which can hold a salt: keep it secret. */
TL_MUST_USE enum tl_status tl_import_suggest(struct tl_workspace *ws,
                                             const struct tl_import_suggest_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* tl_import_numbers saves the account numbers of a file that was imported earlier in the member's
 * records.  TL_ERR_PARTIAL: rows were rejected. */
struct tl_import_numbers_request {
    const char *file;
    const char *map;
    const char *sheet;      /* of a workbook; NULL: the one that has the columns */
    const char *quarantine; /* the file for rejected rows */
};
TL_MUST_USE enum tl_status tl_import_numbers(struct tl_workspace *ws,
                                             const struct tl_import_numbers_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

#endif

/* tl/bureaus.h -- credit reporting: a cycle's Metro 2 file, and the disputes that bureaus send.
 *
 * Both operations read the member's reporting database, so they work with any key that may read the
 * member's own cases.  With a `source` they replay the whole ledger instead, which needs the audit
 * right or an export.  docs/reference/metro2.md describes the files.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_BUREAUS_H
#define TL_BUREAUS_H

#include "tl/metro2.h"
#include "tl/result.h"
#include "tl/workspace.h"

struct tl_bureau_export_request {
    const char *file;      /* to write; it must not exist.  FILE.sources.csv is written beside it */
    const char *profile;   /* the furnisher's profile */
    bool vault;            /* personal data comes from the vault; this or `side` is required */
    const char *side;      /* a file with data that is not on the ledger */
    const char *map;       /* the mapping that turns numbers in `side` and `only` into case ids */
    const char *previous;  /* the last file sent */
    bool packed;           /* else one line for each record */
    bool blocks;           /* records back to back */
    struct tl_day created; /* default: the latest date in the file */
    bool record;           /* record each tradeline on the ledger */
    bool correction;       /* each record replaces an earlier one (AUD) */
    const char *const *only; /* these cases alone */
    size_t only_count;
    const char *const *bureaus; /* the members that get it; without any, all that are bureaus */
    size_t bureau_count;
    struct tl_ledger_source source;
};

/* One row for each tradeline, and for each account that was skipped.  Verdict: TL_ERR_PARTIAL, if
 * one was skipped or the contract objected to a recorded one.  A failure that names the field
 * "record" came after the file was written. */
TL_MUST_USE enum tl_status tl_bureau_export(struct tl_workspace *ws,
                                            const struct tl_bureau_export_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* A tradeline that stands with an unknown fact is updated like any other.  From 30 days after the
 * first such file, tl_bureau_unknown_review lists it under the hold tradeline_unknown.  After
 * tl_bureau_unknown_delete, which gives one row for each, the next file deletes those that still
 * lack the fact.  Both read the vault. */
extern const struct tl_shape tl_bureau_unknown_shape;
TL_MUST_USE enum tl_status tl_bureau_unknown_review(struct tl_workspace *ws, struct tl_why *why);
TL_MUST_USE enum tl_status tl_bureau_unknown_delete(struct tl_workspace *ws, bool dry_run,
                                                    struct tl_sink *sink, struct tl_why *why);

/* ---- what was furnished in the last 24 months, on the member's cases ---- */

struct tl_bureau_file {
    uint32_t cycle;        /* yyyymm */
    const char *furnisher; /* a member */
};

/* The caller gets a row for each month and furnisher, the newest first: {cycle, month, furnisher,
 * sent_on, received_on, files, awaited_by, reported, deleted, accepted, rejected, waiting,
 * missing}.  A bureau's answers are its own; a furnisher's are those of all bureaus.  `missing`
 * counts the reports whose record a bureau does not have. */
TL_MUST_USE enum tl_status tl_bureau_files(struct tl_workspace *ws, struct tl_json **out,
                                           struct tl_why *why);
/* The caller gets up to `limit` tradelines from the `first` on, rejected ones first: {tradeline,
 * case, number, month, leaf, status, balance_minor, deleted, accepted, state}, and a rejection's
 * `bureau` and `code`.  The state is waiting, accepted, rejected, deleted or missing. */
TL_MUST_USE enum tl_status tl_bureau_tradelines(struct tl_workspace *ws,
                                                const struct tl_bureau_file *file, size_t first,
                                                size_t limit, struct tl_json **out,
                                                struct tl_why *why);

/* The caller gets such a row for each rejection that no later report or acceptance has ended: a
 * bureau's own, or those of a furnisher's tradelines. */
TL_MUST_USE enum tl_status tl_bureau_rejections(struct tl_workspace *ws, struct tl_json **out,
                                                struct tl_why *why);
/* A bureau gets a row for each furnisher, and a furnisher its own. */
extern const struct tl_shape tl_bureau_furnishers_shape;
TL_MUST_USE enum tl_status tl_bureau_furnishers(struct tl_workspace *ws, struct tl_sink *sink,
                                                struct tl_why *why);

struct tl_bureau_answer_request {
    struct tl_bureau_file file;
    const char *case_id; /* in hex; NULL: each tradeline that is waiting */
    const char *code;    /* of a rejection; NULL accepts */
    size_t *answered;    /* optional: it gets their number */
};
/* Records a bureau's answer, which the furnisher may do for one outside the ledger. */
TL_MUST_USE enum tl_status tl_bureau_answer(struct tl_workspace *ws,
                                            const struct tl_bureau_answer_request *request,
                                            struct tl_why *why);

#endif

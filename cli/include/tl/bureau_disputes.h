/* tl/bureau_disputes.h -- the disputes that a credit bureau sends to a furnisher (ADR 178).
 *
 * The ledger has who asks whom, the deadline and the outcome.  The consumer's words and files, and
 * the corrected values, go through the vault to the two sides alone.  All but a plain question and
 * a plain answer need rules 18.  A day that is not given is today.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_BUREAU_DISPUTES_H
#define TL_BUREAU_DISPUTES_H

#include "tl/bureaus.h"

#define TL_DISPUTE_FILES_MAX 16u
#define TL_DISPUTE_WORDS_MAX 20000

/* `name` is a case id, which may end in a dash and the furnisher; or the account number as it was
 * reported; or the member's own account number. */
struct tl_disputed_tradeline {
    struct tl_case_name name;
    const char *furnisher; /* optional */
};

/* A dispute is named by the number of its record.  Without that, by its tradeline and its control
 * number, and by its bureau if two use the same number. */
struct tl_dispute_name {
    uint64_t dispute;
    struct tl_disputed_tradeline tradeline;
    const char *control;
    const char *bureau;
};

/* ---- reading ---- */

enum tl_dispute_state { TL_DISPUTES_OPEN, TL_DISPUTES_TO_TELL, TL_DISPUTES_ALL };
extern const struct tl_names tl_dispute_state_names;

struct tl_dispute_filter {
    enum tl_dispute_state state;
    struct tl_disputed_tradeline tradeline; /* both parts are optional */
    struct tl_ledger_source source;
};
/* One row for each dispute, the oldest first.  It does not read the vault. */
extern const struct tl_shape tl_bureau_disputes_shape;
TL_MUST_USE enum tl_status tl_bureau_dispute_list(struct tl_workspace *ws,
                                                  const struct tl_dispute_filter *filter,
                                                  struct tl_sink *sink, struct tl_why *why);

/* The dispute's row.  With a purpose it also has what the vault holds, and `vault` says whether all
 * of that is `here`, some is `awaited`, or it is `unavailable` to this member or erased. */
extern const struct tl_shape tl_bureau_dispute_shape;
TL_MUST_USE enum tl_status tl_bureau_dispute_show(struct tl_workspace *ws,
                                                  const struct tl_dispute_name *name,
                                                  const char *purpose, struct tl_sink *sink,
                                                  struct tl_why *why);
/* Writes one of the consumer's files.  They are numbered from 1. */
TL_MUST_USE enum tl_status tl_bureau_dispute_document(struct tl_workspace *ws,
                                                      const struct tl_dispute_name *name,
                                                      uint32_t number, const char *purpose,
                                                      FILE *to, struct tl_why *why);

/* One row for each debt that the member may not report until it certifies the item. */
extern const struct tl_shape tl_barred_tradelines_shape;
TL_MUST_USE enum tl_status tl_barred_tradelines(struct tl_workspace *ws, struct tl_sink *sink,
                                                struct tl_why *why);

/* ---- the bureau's side.  Each gives the dispute's row, in tl_bureau_dispute_done_shape. ---- */

extern const struct tl_shape tl_bureau_dispute_done_shape;

/* What the consumer has sent.  Every part is optional. */
struct tl_dispute_papers {
    const char *code; /* three digits */
    const char *words;
    size_t file_count;
    const char *name[TL_DISPUTE_FILES_MAX];
    struct tl_bytes content[TL_DISPUTE_FILES_MAX];
    struct tl_day received;
};

/* `name` has the tradeline, and may have a control number; otherwise one is made.  A furnisher uses
 * this for a bureau outside the ledger.  A repeat of a control number records nothing. */
TL_MUST_USE enum tl_status tl_bureau_dispute_open(struct tl_workspace *ws,
                                                  const struct tl_dispute_name *name,
                                                  uint8_t reason,
                                                  const struct tl_dispute_papers *papers,
                                                  struct tl_sink *sink, struct tl_why *why);
/* Passes on more from the consumer, which extends the deadline if it came in time. */
TL_MUST_USE enum tl_status tl_bureau_dispute_add(struct tl_workspace *ws,
                                                 const struct tl_dispute_name *name,
                                                 const struct tl_dispute_papers *papers,
                                                 struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_bureau_dispute_told(struct tl_workspace *ws,
                                                  const struct tl_dispute_name *name,
                                                  struct tl_day date, struct tl_sink *sink,
                                                  struct tl_why *why);

/* ---- the furnisher's side ---- */

struct tl_correctable_field {
    const char *key; /* such as DateOpened or K1.OriginalCreditorName; NULL ends the table */
    const char *label;
};
/* The fields that people correct most.  Any other field of a Metro 2 record can be named too. */
extern const struct tl_correctable_field tl_correctable_fields[];

struct tl_dispute_answer {
    uint8_t outcome;                   /* enum tl_acdv_outcome */
    int64_t corrected_minor;           /* with `modified`: it is taken off the balance */
    const struct tl_json *corrections; /* with `modified`: an object of texts by field; or NULL */
    struct tl_day date;
};
/* TL_ERR_REFUSED: no such dispute is open, or it is another member's to answer. */
TL_MUST_USE enum tl_status tl_bureau_dispute_answer(struct tl_workspace *ws,
                                                    const struct tl_dispute_name *name,
                                                    const struct tl_dispute_answer *answer,
                                                    struct tl_sink *sink, struct tl_why *why);

/* ---- a tradeline ---- */

enum tl_tradeline_step {
    TL_TRADELINE_BLOCK, /* for identity theft */
    TL_TRADELINE_RESCIND,
    TL_TRADELINE_CERTIFY,
    TL_TRADELINE_CERTIFY_NOT_FRAUD
};
/* The result and the verdicts are those of tl_post (tl/post.h). */
TL_MUST_USE enum tl_status tl_tradeline_step(struct tl_workspace *ws,
                                             const struct tl_disputed_tradeline *tradeline,
                                             enum tl_tradeline_step step, struct tl_day date,
                                             struct tl_sink *sink, struct tl_why *why);

#endif

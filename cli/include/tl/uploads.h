/* tl/uploads.h -- files that wait for a person's consent, for a program that serves many people.
 *
 * An upload is a list of open items, a bank's file, or the undo of a run.  It is planned and
 * recorded in the background.  A confirmation names the plan that the person saw, and records only
 * that plan.  From then until the upload is recorded, no automatic message goes out.
 *
 * Files and plans are kept in temporary files without names, so they end with the program at the
 * latest, unless servers share them (tl_uploads_share).  A file is deleted when it is recorded or
 * canceled, or after a day.  An upload exists only for its owner: for others, each function gives
 * TL_ERR_NOT_FOUND.  Thread safe. */
#ifndef TL_UPLOADS_H
#define TL_UPLOADS_H

#include "tl/json.h"
#include "tl/workspace.h"

#define TL_UPLOAD_ID_TEXT    33u
#define TL_UPLOADS_PER_OWNER 8u /* that are not recorded */
#define TL_UPLOADS_MAX       64u

struct tl_uploads;
/* `keep_s`: how long an upload lasts; 0 is a day.  It starts two threads. */
struct tl_uploads *tl_uploads_new(uint32_t keep_s);
/* While the member's records are in PostgreSQL, uploads are also kept there, so that any server can
 * show, answer, confirm or cancel one.  One whose server died at work is planned again.  Call it
 * before the first upload. */
void tl_uploads_share(struct tl_uploads *uploads, const struct tl_workspace_config *config);
/* It first records what was confirmed.  Accepts NULL. */
void tl_uploads_free(struct tl_uploads *uploads);

enum tl_upload_kind { TL_UPLOAD_LIST, TL_UPLOAD_BANK, TL_UPLOAD_UNDO };

struct tl_upload_file {
    const char *name; /* NULL: there is none */
    struct tl_bytes bytes;
};

/* Options are an object of texts; "" takes one back.  They are the fields of the kind's request:
 *   list   source, sheet, encoding, as_of, policy, debt_class, jurisdiction, currency, lag_days,
 *          allow_closing, allow_older, allow_totals, allow_duplicates, allow_protected,
 *          and "layout KEY" for each answer about the layout
 *   bank   account, currency, sheet, encoding, date_order (mdy or dmy), accept,
 *          kind (advice or statement)
 *   undo   allow_later */
#define TL_UPLOAD_LAYOUT "layout "
/* Of a list or a bank file: the key of a dropped file (tl/dropped.h) that recording it closes. */
#define TL_UPLOAD_DROPPED "dropped"

struct tl_upload_request {
    enum tl_upload_kind kind;
    const char *owner;
    const char *reference; /* a repeat with the same reference and content is the same upload */
    const struct tl_workspace_config *config; /* borrowed until tl_uploads_free */
    struct tl_upload_file file;
    struct tl_upload_file customers; /* of a list; optional */
    int64_t run;                     /* to undo */
    const struct tl_json *options;   /* optional */
};
/* TL_ERR_USAGE: the file is missing or empty.  TL_ERR_FULL: too many uploads wait. */
TL_MUST_USE enum tl_status tl_upload_add(struct tl_uploads *uploads,
                                         const struct tl_upload_request *request,
                                         char id[TL_UPLOAD_ID_TEXT], struct tl_why *why);

struct tl_upload_name {
    const char *id;
    const char *owner;
    const struct tl_workspace_config *config; /* as in a request; needed if uploads are shared */
};

/* Plans again, with these options over the earlier ones; NULL: with the same.  A repeat while it is
 * being read has no effect.  TL_ERR_CONFLICT: it is being read with others, or was confirmed. */
TL_MUST_USE enum tl_status tl_upload_answer(struct tl_uploads *uploads, struct tl_upload_name name,
                                            const struct tl_json *options, struct tl_why *why);
/* `plan` is that of the view.  A repeat has no effect.  TL_ERR_CONFLICT: it is not the upload's
 * present plan.  TL_ERR_REFUSED: a check stops the upload. */
TL_MUST_USE enum tl_status tl_upload_confirm(struct tl_uploads *uploads, struct tl_upload_name name,
                                             const char *plan, struct tl_why *why);
/* TL_ERR_CONFLICT: it is being recorded, or was. */
TL_MUST_USE enum tl_status tl_upload_cancel(struct tl_uploads *uploads, struct tl_upload_name name,
                                            struct tl_why *why);

#define TL_UPLOAD_PROBLEMS "problems" /* the group of rows that are not, or were not, recorded */
struct tl_upload_view_request {
    const char *group; /* of rows; NULL: all */
    uint64_t offset;
    uint32_t limit;
    uint32_t wait_ms; /* for reading or recording to end */
};
/* tl_upload_view gives the caller an object:
 *   id, kind (list, bank, undo), file, customers_file, run, began_s, options
 *   state      reading, failed, ready, recording or recorded
 *   progress   {label, done, total}, of long work
 *   error      of a failed one: {text, field}, and `recording` if it failed after its confirmation
 *   question   of a failed one, if an option would help: {option, text, choices: [{value,
 * example}]} messages   [{text, warning, field}] and of one that is ready or recorded: result as
 * tl_reconcile_shape, tl_bank_shape or tl_undo_shape, without its long list rows, row_count, groups
 * [{group, rows}]   that list, by its change or state plan       names all of it stopped    a check
 * must be overruled first changed    it was confirmed, but the plan had become this one, so nothing
 * was recorded blocked    how many changes of a list wait for allow_protected */
TL_MUST_USE enum tl_status tl_upload_view(struct tl_uploads *uploads, struct tl_upload_name name,
                                          const struct tl_upload_view_request *request,
                                          struct tl_json **out, struct tl_why *why);
/* The caller's array of the owner's uploads that are not recorded, each with the first two lines of
 * a view. */
struct tl_json *tl_uploads_pending(struct tl_uploads *uploads, const char *owner);

/* After a failure or a crash while recording, messages stay held until an upload of that kind is
 * recorded.  *held says whether that is so now.  With `release`, the hold ends instead. */
TL_MUST_USE enum tl_status tl_uploads_hold(struct tl_uploads *uploads, struct tl_workspace *ws,
                                           bool release, bool *held, struct tl_why *why);

#endif

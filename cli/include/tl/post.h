/* tl/post.h -- writes to the ledger: one entry, a payment on several debts, the close of a day.
 *
 * These operations are the only public way to write an entry.  Each checks for personal data,
 * required fields and time zones before it signs, and returns when the entry is final.  After
 * TL_ERR_TIMEOUT the entry may still become final: send it again with the same `ref`.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_POST_H
#define TL_POST_H

#include "tl/entry_words.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* When something happened. */
struct tl_when {
    struct tl_day date;
    int64_t time_s;     /* Unix time; 0: not known */
    bool has_offset;    /* with it, `time_s` also gives the date */
    int32_t offset_min; /* of the local clock from UTC */
};

struct tl_named_value {
    const char *name;
    const char *value;
};

/* ---- one entry ---- */

/* Types and their fields are in docs/reference/records.md.  Ids are hex, dates YYYY-MM-DD and
 * amounts minor units.  As text, a list has semicolons between its elements and commas between the
 * fields of one. */
struct tl_post_request {
    const char *type;              /* such as "PAYMENT" */
    struct tl_case_name case_name; /* if the type is about a case */
    struct tl_when when;           /* a date is required */
    const char *ref;               /* the caller's reference; a repeat of it has no effect */
    const struct tl_named_value *fields;
    size_t field_count;
    const struct tl_json *body; /* an object, instead of `fields` */
    bool not_personal;          /* text that looks like a name is not a person's */
    const char *promises;       /* a folder for the signed inclusion commitment; optional */
};

/* One record: where the entry is, and the contract's decisions.  Verdicts: TL_ERR_REFUSED, the
 * entry was denied; TL_ERR_PARTIAL, it was flagged as a violation.  `hidden` counts records that
 * the key may not read; there is a warning if they leave the verdict open.  In a shared envelope,
 * an entry that the key may not read can lack `leaf`.
 * `repeated`: the entry had no effect, because the record `original` says the same.  The same
 * reference with other content is TL_ERR_CONFLICT. */
extern const struct tl_shape tl_post_shape;
TL_MUST_USE enum tl_status tl_post(struct tl_workspace *ws, const struct tl_post_request *request,
                                   struct tl_sink *sink, struct tl_why *why);

/* tl_post_request_read fills in what a document {type, case, date, at, ref, body, not_personal}
 * says, and refuses any other key.  The request borrows from the document. */
TL_MUST_USE enum tl_status tl_post_request_read(struct tl_post_request *request,
                                                const struct tl_json *document, struct tl_why *why);

/* ---- one payment on several debts ---- */

#define TL_SPLIT_CASES_MAX 64u

/* The consumer's instruction to pay this debt first. */
struct tl_split_direction {
    struct tl_case_name case_name;
    int64_t amount_minor; /* 0: as much as is owed */
};

struct tl_split_request {
    const struct tl_case_name *cases;
    size_t case_count;
    int64_t amount_minor;
    struct tl_day date; /* required */
    const char *ref;    /* required, except in a dry run */
    enum tl_pay_method method;
    const struct tl_split_direction *directions;
    size_t direction_count;
    bool dry_run;
};

/* A row for each debt.  All shares are recorded in one batch, or none.  Verdicts: TL_ERR_REFUSED,
 * every debt is disputed and nothing was recorded; TL_ERR_PARTIAL, a share was flagged. */
TL_MUST_USE enum tl_status tl_payment_split(struct tl_workspace *ws,
                                            const struct tl_split_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* ---- the calendar ---- */

struct tl_day_close_request {
    struct tl_day until; /* not given: the next open day, if it has begun */
    bool catch_up;       /* instead: every open day through yesterday, which may be none */
};

/* Closes business days, which cannot be undone, and waits until their timers have run. */
TL_MUST_USE enum tl_status tl_day_close(struct tl_workspace *ws,
                                        const struct tl_day_close_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

#endif

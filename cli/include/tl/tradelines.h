/* tl/tradelines.h -- Metro 2 records on their way from a furnisher to the bureaus on its ledger,
 * and what each side keeps of them (docs/guides/credit-reporting.md, ADR 179).
 *
 * Months are written YYYY-MM.  tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_TRADELINES_H
#define TL_TRADELINES_H

#include "tl/metro2.h"
#include "tl/result.h"
#include "tl/workspace.h"

/* Gives yyyymm.  It also takes YYYYMM. */
TL_MUST_USE enum tl_status tl_month_read(const char *month, uint32_t *cycle, struct tl_why *why);

/* Which files are meant.  Each part is optional. */
struct tl_tradeline_files {
    const char *month;     /* default: the newest that has a file */
    const char *furnisher; /* a member */
    uint32_t number;       /* among that furnisher's files of the month, from 1 */
};

/* ---- the furnisher ---- */

/* Sends the files that an export recorded and could not send.  With `month`, it sends that month's
 * files once more, for a bureau that has lost them.  `bureau` may be NULL, for all.  One row for
 * each file and bureau. */
extern const struct tl_shape tl_tradelines_sent_shape;
TL_MUST_USE enum tl_status tl_tradelines_send(struct tl_workspace *ws, const char *month,
                                              const char *bureau, struct tl_sink *sink,
                                              struct tl_why *why);
/* The same for the routine, which leaves a file alone while its export may still be running. */
TL_MUST_USE enum tl_status tl_tradelines_resume(struct tl_workspace *ws, struct tl_why *why);

/* ---- the bureau ---- */

/* Where the routine writes received files, within its folder `out`. */
#define TL_RECEIVED_FOLDER "received"

struct tl_receive_request {
    struct tl_tradeline_files which;
    const char *file;   /* optional: a new file, for the one that is meant */
    const char *folder; /* or: each goes to FOLDER/FURNISHER/YYYY-MM.txt, unless it is there */
    bool only_new;      /* for the routine: all months, but only files that it has not written */
};
/* Takes in every file that waits, and gives a row for each that is meant.  Beside a written file,
 * FILE.sources.csv names each record's case.  Verdict: TL_ERR_PARTIAL, if a row has a `problem`.
 * TL_ERR_NOT_FOUND: nothing was reported for the month. */
extern const struct tl_shape tl_tradelines_received_shape;
TL_MUST_USE enum tl_status tl_tradelines_receive(struct tl_workspace *ws,
                                                 const struct tl_receive_request *request,
                                                 struct tl_sink *sink, struct tl_why *why);

/* ---- both ---- */

/* Writes a file that the member has received or sent, without the people who are erased.  Without a
 * number it is the month's last file that is no correction.  It is logged. */
TL_MUST_USE enum tl_status tl_tradelines_file(struct tl_workspace *ws,
                                              const struct tl_tradeline_files *which, FILE *to,
                                              struct tl_why *why);

/* A tradeline is what one furnisher reports of one case.  As text, it is CASE-FURNISHER. */
struct tl_tradeline_name {
    struct tl_id case_id;
    char furnisher[TL_MEMBER_ID_MAX + 1u];
};
/* `text` is such a name, a case's id, or the account number in the record.  `furnisher` may be
 * NULL.  TL_ERR_USAGE: several tradelines fit.  TL_ERR_NOT_FOUND: none does. */
TL_MUST_USE enum tl_status tl_tradeline_find(struct tl_workspace *ws, const char *text,
                                             const char *furnisher, struct tl_tradeline_name *out,
                                             struct tl_why *why);

/* A record as its bytes were in the file, with its line feed if it had one.  A report's hash on the
 * ledger is the SHA-256 of the salt and these bytes.  Wipe it when done. */
struct tl_tradeline_copy {
    struct tl_hash salt;
    enum tl_metro2_form form;
    size_t len;
    uint8_t bytes[TL_METRO2_RECORD_MAX + 16u];
};
/* TL_ERR_NOT_FOUND: the member never had the record, or the person is erased.  Call
 * tl_tradeline_find first, which takes in the files that wait and follows erasures. */
TL_MUST_USE enum tl_status tl_tradeline_record(struct tl_workspace *ws, const struct tl_id *case_id,
                                               const struct tl_hash *doc_hash,
                                               struct tl_tradeline_copy *out, struct tl_why *why);

/* Give the account number, or a name with the birth date or the Social Security number. */
struct tl_tradeline_search {
    const char *account;
    const char *name;
    struct tl_day born;
    const char *ssn;
    const char *furnisher; /* optional */
};
/* The security log gets each search and each reading, with the cases but without what was typed. */
extern const struct tl_shape tl_tradeline_search_shape;
TL_MUST_USE enum tl_status tl_tradeline_search(struct tl_workspace *ws,
                                               const struct tl_tradeline_search *request,
                                               struct tl_sink *sink, struct tl_why *why);
extern const struct tl_shape tl_tradeline_shape;
TL_MUST_USE enum tl_status tl_tradeline_show(struct tl_workspace *ws, const char *text,
                                             struct tl_sink *sink, struct tl_why *why);

/* ---- erasure ---- */

/* A file on its way lies in the vaults whole, until each bureau has received it.  So before an
 * attestation, a bureau takes in what waits, and a furnisher waits for its bureaus.
 * TL_ERR_REFUSED: a file that may have one of these cases is still on its way. */
TL_MUST_USE enum tl_status tl_tradelines_settle(struct tl_workspace *ws, const struct tl_id *ids,
                                                size_t count, struct tl_why *why);
/* Writes each received file in the folder again that still has an erased person. */
struct tl_records;
TL_MUST_USE enum tl_status tl_tradelines_clean(struct tl_records *records, const char *folder,
                                               struct tl_why *why);

/* Gives each row with a "case" the "name" and "account" of that furnisher's newest record, if the
 * member has one.  The security log gets the reading. */
TL_MUST_USE enum tl_status tl_tradelines_name(struct tl_workspace *ws, const struct tl_json *rows,
                                              const char *furnisher, struct tl_why *why);

#endif

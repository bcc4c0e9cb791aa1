/* metro2_disputes.h -- what the files about a bureau's dispute share (tl/bureau_disputes.h). */
#ifndef TL_METRO2_DISPUTES_H
#define TL_METRO2_DISPUTES_H

#include "metro2_export.h"
#include "reporting/casebook.h"

#include "tl/bureau_disputes.h"

/* ---- metro2_disputes.c ---- */

struct tl_disputed {
    struct tl_id case_id;
    char furnisher[TL_MEMBER_ID_MAX + 1]; /* empty: the name does not say */
};
TL_MUST_USE enum tl_status tl_disputed_find(struct tl_workspace *ws,
                                            const struct tl_disputed_tradeline *tradeline,
                                            struct tl_disputed *out, struct tl_why *why);
/* Gives the caller the dispute's row.  TL_ERR_NOT_FOUND: the member knows of no such dispute. */
TL_MUST_USE enum tl_status tl_dispute_row(struct tl_workspace *ws,
                                          const struct tl_dispute_name *name, struct tl_json **out,
                                          struct tl_why *why);
struct tl_id tl_dispute_case(const struct tl_json *row);
/* Reads a document that holds JSON, and gives the caller its value.  `commitment` is in hex.  The
 * failures are those of tl_shared_document_get, and TL_ERR_ENCODING. */
TL_MUST_USE enum tl_status tl_dispute_paper(struct tl_client *client, const struct tl_id *id,
                                            const char *commitment, const char *purpose,
                                            struct tl_json **out, struct tl_why *why);

/* ---- metro2_corrections.c ----
 * The fields that an answer corrects.  They are kept in the vault as an array of {field, value},
 * with `was` where the last report is known, and every later file applies them in order. */

/* Checks what was typed, and gives the caller that array.  `last` is the tradeline's last record,
 * which this changes; or NULL. */
TL_MUST_USE enum tl_status tl_corrections_make(const struct tl_json *typed,
                                               struct tl_metro2_record *last, struct tl_json **out,
                                               struct tl_why *why);
/* Reads the reporter's corrections into export->corrections.  A line whose corrections the vault
 * does not give is left out, because it would undo them. */
TL_MUST_USE enum tl_status tl_corrections_read(struct tl_metro2_export *export, struct tl_why *why);
/* Corrects the record of a line.  Its segments behind the base must be the caller's to change. */
void tl_corrections_apply(const struct tl_metro2_export *export, struct tl_metro2_line *line,
                          struct tl_metro2_record *record);

#endif

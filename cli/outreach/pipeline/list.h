/* list.h -- what the work list and exports share. */
#ifndef TL_WORK_LIST_H
#define TL_WORK_LIST_H

#include "reporting/casebook.h"
#include "show/outlook.h"

#include "tl/json.h"
#include "tl/worklist.h"

TL_MUST_USE enum tl_status tl_work_filter_check(const struct tl_work_filter *filter,
                                                struct tl_why *why);
/* A row of a query whose cells are in the order of the columns.  The caller owns it. */
struct tl_json *tl_work_row(const struct tl_column *column, const struct tl_db_row *row);
/* The same, of a query whose last cell is the case's record: it marks a time-barred debt. */
struct tl_json *tl_work_case_row(struct tl_casebook *book, struct tl_outlook *outlook,
                                 const struct tl_column *column, const struct tl_db_row *row);
/* The row of tl_work_shape for one item, or NULL if it is not due now.  The caller owns it. */
struct tl_json *tl_work_item(struct tl_casebook *book, struct tl_outlook *outlook,
                             const struct tl_id *id, const char *kind, uint64_t leaf);
struct tl_complaint;
struct tl_json *tl_work_complaint(struct tl_workspace *ws, const struct tl_complaint *complaint);
/* approvals.c: these add rows of tl_approvals_shape to an array. */
TL_MUST_USE enum tl_status tl_work_proposals(struct tl_casebook *book, struct tl_json *rows,
                                             struct tl_why *why);
TL_MUST_USE enum tl_status tl_work_approvals_of(struct tl_casebook *book, const struct tl_id *id,
                                                struct tl_json *rows, struct tl_why *why);
const char *tl_work_kind_word(uint8_t kind);
/* Tells the listener if the list is not for today. */
void tl_work_tell_day(const struct tl_listener *listener, const struct tl_casebook *book);

#endif

/* ledger.h -- the explorer: the pages under /ledger (ADR 166).
 *
 * The same handlers serve the staff, for their live node, and `tally explore`, for a verified
 * export.  They only read, and they get all that they show from the library's operations. */
#ifndef TL_SERVE_LEDGER_H
#define TL_SERVE_LEDGER_H

#include "pages/areas.h"
#include "web/operations.h"
#include "web/words.h"

#include "tl/operations.h"

/* ---- frame.c ---- */

/* The value page.explorer of the templates, with the menu, for the caller.  The caller adds what
 * was verified: "file" or "live". */
struct tl_json *tl_explorer_frame(const struct tl_page *page);
/* tl_page_show inside the explorer's frame. */
void tl_explorer_show(struct tl_page *page, const char *name, const char *title);

/* These take the arguments, which may be NULL, and run an operation.  The first lends the result.
 * NULL or false: it failed, and the page says so. */
const struct tl_json *tl_explorer_ask(struct tl_page *page, const struct tl_operation *operation,
                                      struct tl_json *take_args);
bool tl_explorer_download(struct tl_page *page, const struct tl_operation *operation,
                          struct tl_json *take_args, const char *file);
/* tl_explorer_ask for what a page can do without: *out is NULL if it does not exist, or if the
 * member may not see it.  False: it failed otherwise, and the page says so. */
bool tl_explorer_try(struct tl_page *page, const struct tl_operation *operation,
                     struct tl_json *take_args, const struct tl_json **out);
/* tl_explorer_ask for a list under a form of filters.  If a filter is wrong, the page gets an error
 * for that field, and the result is empty. */
const struct tl_json *tl_explorer_filter(struct tl_page *page, const struct tl_operation *operation,
                                         struct tl_json *take_args);

/* Sets "pager" to the links to the first page of a list and, unless `next` is NULL, to the next.
 * It takes `link`, the list's address without the value "cursor". */
void tl_explorer_pager(struct tl_page *page, struct tl_json *take_link, const char *next);
/* Sets "members" and "types" to the choices of the filters.  False: it has answered. */
bool tl_explorer_choices(struct tl_page *page);

/* ---- words.c: each gives the caller a text, or NULL if the row lacks the value ---- */

/* Mar 9, 2027, or Mar 9, 2027, 14:05 UTC.  An auditor's paper is read in other years and places. */
struct tl_json *tl_explorer_date(const struct tl_json *row, const char *key);
/* A count, with commas. */
struct tl_json *tl_explorer_count(const struct tl_json *row, const char *key);
/* A record's or block's number, without commas, so that it can be pasted. */
struct tl_json *tl_explorer_number(const struct tl_json *row, const char *key);
/* PLACEMENT_OFFERED becomes "Placement offered". */
struct tl_json *tl_explorer_type(const char *type);
/* The names of the members whose ids stand in a text, between blanks or commas.  A remark
 * in parentheses stays with its name. */
struct tl_json *tl_explorer_members(struct tl_page *page, const struct tl_json *row,
                                    const char *key);
/* {text, link} for the row's case: its account number, or else the start of its id. */
struct tl_json *tl_explorer_case(const struct tl_json *row);

/* These add a line to a list for ledger/parts/facts, unless the value is NULL.  A link is the path
 * with the text after it, or NULL.  An id is shown shortened, and is copied whole. */
void tl_fact(struct tl_json *facts, const char *label, struct tl_json *take_text, const char *path);
void tl_fact_id(struct tl_json *facts, const char *label, const char *hex);

/* ---- records.c ---- */

/* The rows of a list of records, for ledger/parts/records.  NULL: it has answered. */
struct tl_json *tl_explorer_records(struct tl_page *page, const struct tl_json *rows);

/* ---- the handlers ---- */

void tl_explore_overview(struct tl_page *page);
void tl_explore_records(struct tl_page *page);
void tl_explore_records_csv(struct tl_page *page);
void tl_explore_record(struct tl_page *page);
void tl_explore_blocks(struct tl_page *page);
void tl_explore_block(struct tl_page *page);
void tl_explore_cases(struct tl_page *page);
void tl_explore_cases_csv(struct tl_page *page);
void tl_explore_case(struct tl_page *page);
void tl_explore_members(struct tl_page *page);
void tl_explore_policies(struct tl_page *page);
void tl_explore_policy(struct tl_page *page);
void tl_explore_scores(struct tl_page *page);

/* members.c: sets "roll" to the members and "epochs" to the newest `most` epochs.  False: it has
 * answered. */
bool tl_explorer_membership(struct tl_page *page, size_t most);

#endif

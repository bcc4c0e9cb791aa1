/* tl/case_list.h -- one page of the member's cases, from indexes of the reporting database.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CASE_LIST_H
#define TL_CASE_LIST_H

#include "tl/query.h"

#define TL_CASE_LIST_CURSOR 64u

/* A case must pass every filter that is set.  TL_ERR_USAGE names a field that cannot be read. */
struct tl_case_list_request {
    /* A stage's name; or "open", "ended" or "all".  Default: all. */
    const char *stage;
    const char *holder;             /* a member's id, or a guest's id or name */
    const char *creditor;           /* likewise */
    const char *currency;           /* its code */
    struct tl_query_range past_due; /* days, which count to today here and in the rows */
    const char *placed_month;       /* 2026-03: it was placed then, with `agency` if that is set */
    const char *agency;             /* it is or was placed with this member */
    const char *strategy;           /* a policy and its version, as reports name them */
    const char *sort;               /* "owed" (the default) or "days"; the largest comes first */
    const char *after;              /* the "next" of the page before */
    size_t limit;                   /* 0: all */
    bool anonymous;                 /* leave out customer numbers, which may be names */
};

/* Rows under "cases", and then "next" if there are more. */
TL_MUST_USE enum tl_status tl_case_list(struct tl_workspace *ws,
                                        const struct tl_case_list_request *request,
                                        struct tl_sink *sink, struct tl_why *why);

/* A written-off debt has the stage "paid" too.  This gives each such row of another list, by its
 * "case" and "stage", the "written_off_minor" that those of tl_case_list have. */
void tl_case_list_add_written_off(struct tl_workspace *ws, const struct tl_json *rows);

#endif

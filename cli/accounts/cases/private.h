/* private.h -- what only the files of accounts/cases share. */
#ifndef TL_ACCOUNTS_CASES_PRIVATE_H
#define TL_ACCOUNTS_CASES_PRIVATE_H

#include "replay/past.h"
#include "show/stated.h"

#include "tl/json.h"
#include "tl/result.h"

/* ---- case_statement.c ----
 * An account, posting by posting, as a court could read it.
 *
 * The ledger is walked and audited (past.h) and each change of the case's balances
 * written down where it happened: what was charged, accrued, paid, taken back,
 * forgiven, by bucket, with the leaf that proves it.  Where a decision says its
 * figures (show/stated.h) they are taken from it; whatever else an
 * entry did to the balances is the difference between the case before and after it.
 * So the postings add up to the balances the members agreed on, to the cent, or
 * there is no statement.  Ownership: tl_case_statement_free. */

struct tl_case_statement_line {
    uint64_t leaf;
    int32_t date;
    bool decided;
    uint16_t type;
    uint32_t member; /* of an entry's author */
    bool lump;       /* as in struct tl_stated */
    int64_t change[TL_SUMS];
    struct tl_json *row; /* the leaf, shown */
};

struct tl_case_statement {
    struct tl_id id;
    struct tl_case_statement_line *line;
    size_t lines;
    size_t cap;
    size_t settled; /* lines whose balances have been compared */
    int64_t sum[TL_SUMS];
    int32_t as_of;
    int64_t run_minor; /* interest up to the end of that day that no leaf has booked yet */
    bool wrong;        /* postings and balances differ */
    struct tl_past_point point;
    const struct tl_genesis *genesis;
    bool found;
    int64_t currency;
    struct tl_why *why;   /* during the walk */
    struct tl_json *head; /* who, what, as of when */
};

struct tl_workspace;
TL_MUST_USE enum tl_status tl_case_statement_make(struct tl_case_statement *statement,
                                                  const struct tl_id *id, struct tl_workspace *ws,
                                                  const struct tl_past_source *past,
                                                  struct tl_why *why);
/* proven_statement.c makes the same from the case's own signed records, and reads no others. False:
 * they do not state all that they did to the balances, or the node does not give them. */
bool tl_case_statement_prove(struct tl_case_statement *statement, const struct tl_id *id,
                             struct tl_workspace *ws);
/* The steps of both.  The line has what a decision states, and lives until the next one. */
struct tl_case_statement_line *tl_case_statement_add(struct tl_case_statement *statement,
                                                     const struct tl_past_leaf *leaf);
void tl_case_statement_finish(struct tl_case_statement *statement,
                              const struct tl_past_point *point, const struct tl_case *c);
void tl_case_statement_free(struct tl_case_statement *statement);

/* tl_case_statement_rows adds the postings from a day on (TL_DATE_MIN: all), first the
 * balance brought forward, each with the balance after it, at last the interest that has
 * run since; tl_case_statement_events adds
 * what happened without moving money. */
void tl_case_statement_rows(const struct tl_case_statement *statement, int32_t since,
                            struct tl_json *rows);
void tl_case_statement_events(const struct tl_case_statement *statement, int32_t since,
                              struct tl_json *rows);

/* columns: the JSON keys that several results share, because show/show.h makes their rows. */

#define TL_JSON_COLUMN(KEY, KIND) TL_COLUMN(KEY, KEY, KIND, .in = TL_IN_JSON)

/* Of tl_show_leaf.  A list names its visible columns first: the first column of a key counts. */
#define TL_LEAF_COLUMNS                                                                            \
    TL_JSON_COLUMN("kind", WORD), TL_JSON_COLUMN("case", CASE), TL_JSON_COLUMN("ref", TEXT),       \
        TL_JSON_COLUMN("at", TIME), TL_JSON_COLUMN("envelope", TEXT),                              \
        TL_JSON_COLUMN("rule", TEXT), TL_JSON_COLUMN("citation", TEXT),                            \
        TL_JSON_COLUMN("inputs", TREE), TL_JSON_COLUMN("body", TREE)

/* "what" for programs, and the same line with amounts in their currency for people (tl_show_words).
 */
#define TL_WHAT_COLUMNS(RANK)                                                                      \
    TL_COLUMN("what", "what", TEXT, .in = TL_IN_DATA),                                             \
        TL_COLUMN("words", "details", TEXT, .in = TL_IN_TABLE, .rank = (RANK))

#endif

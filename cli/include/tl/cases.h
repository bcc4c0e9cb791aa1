/* tl/cases.h -- one case: its state, its history, the reasons for each step, and its account.
 *
 * tl/workspace.h has the rules for errors, ownership and threads.  Each operation on a case returns
 * TL_ERR_NOT_FOUND if the ledger has no such case, or none that the key may see. */
#ifndef TL_CASES_H
#define TL_CASES_H

#include "tl/result.h"
#include "tl/workspace.h"

/* The case as it is now: stage, holder, balance and dates. */
extern const struct tl_shape tl_case_show_shape;
TL_MUST_USE enum tl_status tl_cases_show(struct tl_workspace *ws, const struct tl_case_name *name,
                                         struct tl_sink *sink, struct tl_why *why);

/* Every entry and decision, oldest first. */
extern const struct tl_shape tl_case_history_shape;
TL_MUST_USE enum tl_status tl_cases_history(struct tl_workspace *ws,
                                            const struct tl_case_name *name, struct tl_sink *sink,
                                            struct tl_why *why);

/* What the rules have decided, and what each rule of the case's policy waits for. */
extern const struct tl_shape tl_case_why_shape;
TL_MUST_USE enum tl_status tl_cases_why(struct tl_workspace *ws, const struct tl_case_name *name,
                                        struct tl_sink *sink, struct tl_why *why);

/* One decision: its facts, its rule, and what the rule found on that day.  This replays and audits
 * the whole ledger. */
struct tl_explain_request {
    struct tl_case_name name;
    uint64_t leaf; /* the decision's record number */
    struct tl_ledger_source source;
};
TL_MUST_USE enum tl_status tl_cases_explain(struct tl_workspace *ws,
                                            const struct tl_explain_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* The account, posting by posting.  This replays and audits the whole ledger too.
 * TL_ERR_DIVERGED: the postings do not add up to the case's balances. */
struct tl_statement_request {
    struct tl_case_name name;
    struct tl_day since; /* earlier postings become a balance brought forward */
    struct tl_ledger_source source;
};
TL_MUST_USE enum tl_status tl_cases_statement(struct tl_workspace *ws,
                                              const struct tl_statement_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

/* The decisions on all cases, as a list or as counts by type, rule and reason. */
struct tl_decisions_request {
    const char *type; /* such as "VIOLATION" */
    const char *rule;
    struct tl_day from; /* of the day they take effect */
    struct tl_day until;
    bool limited;
    uint64_t limit; /* of rows, if `limited` */
    bool count;
};
TL_MUST_USE enum tl_status tl_cases_decisions(struct tl_workspace *ws,
                                              const struct tl_decisions_request *request,
                                              struct tl_sink *sink, struct tl_why *why);

#endif

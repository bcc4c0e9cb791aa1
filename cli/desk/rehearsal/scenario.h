/* scenario.h -- a sample debt, what happens to it, and what its policy should then do
 * (docs/reference/scenarios.md).
 *
 * A scenario owns its memory, and does not change after it is read.  Any thread. */
#ifndef TL_REHEARSAL_SCENARIO_H
#define TL_REHEARSAL_SCENARIO_H

#include "tl/policy.h"
#include "tl/why.h"

#define TL_SCENARIO_BYTES_MAX 65536u
#define TL_SCENARIO_LINES_MAX 500u  /* facts and expectations together */
#define TL_SCENARIO_DAYS_MAX  3650  /* before and after the due date */
#define TL_SCENARIO_NO_CALLS  0xffu /* as the outcome of calls: nobody makes them */

enum tl_fact_author {
    TL_FACT_BY_HOLDER,
    TL_FACT_BY_CREDITOR,
    TL_FACT_BY_AGENCY,
    TL_FACT_BY_BUREAU
};

struct tl_scenario_fact {
    uint32_t line;
    const char *text; /* as it was written, without its day */
    int32_t on;       /* the day it is recorded; the entry may be dated earlier */
    enum tl_fact_author by;
    bool pays_all;   /* the payment's amount is whatever is owed then */
    uint32_t undoes; /* the line of the payment that comes back; its author records that, too */
    struct tl_bytes entry;
};

/* What the contract can be expected to do, beside asking for a task (enum tl_action_kind). */
enum tl_event_detail { TL_DETAIL_NONE, TL_DETAIL_STAGE, TL_DETAIL_AGENCY, TL_DETAIL_AMOUNT };
struct tl_scenario_event {
    const char *word; /* NULL ends the list */
    uint16_t type;    /* of the decision */
    enum tl_event_detail detail;
    const char *field; /* of the decision's body, which has the detail */
};
extern const struct tl_scenario_event tl_scenario_events[];
/* A step was due, and was not allowed. */
#define TL_EVENT_HELD "held"

struct tl_expectation {
    uint32_t line;
    const char *text;
    int32_t from_on; /* TL_DATE_NONE: the line names no day */
    int32_t until_on;
    /* Either so many steps of a kind: */
    const char *event;  /* a step's word or type; NULL: any */
    const char *detail; /* NULL: any */
    const char *rule;   /* NULL: any */
    int32_t count;      /* -1: at least one */
    /* Or the debt's state at the end of each of those days: */
    bool of_state;
    struct tl_clause clause;
    const char *holder; /* instead of the clause's sides, with its operator */
};

struct tl_scenario {
    char *name; /* for messages */
    /* The debt */
    struct tl_id id;
    int64_t amount_minor;
    uint16_t currency;
    uint8_t debt_class;
    uint8_t kind; /* enum tl_debt_kind */
    char place[9];
    int32_t opened_on;
    int32_t due_on; /* day 0 */
    int32_t until_on;
    int32_t band; /* that a scorecard gives it; -1: there is no card */
    uint32_t rules;
    /* What the members do */
    bool agencies_accept;
    bool agencies_licensed;
    bool state_rules;
    bool letters_sent;
    bool notice_served; /* on day 0, because the policy counts from that and no fact says when */
    uint8_t calls;      /* enum tl_contact_outcome, or TL_SCENARIO_NO_CALLS */

    struct tl_scenario_fact *fact; /* in order of day */
    size_t facts;
    struct tl_expectation *expectation;
    size_t expectations;
    void **owned; /* the texts and entries */
    size_t owned_count;
};

/* Lists each agency that the policy or one of its rules names, once, and gives their number. */
#define TL_NAMED_AGENCIES_MAX ((TL_TIERS_MAX + 1u) * TL_POLICY_AGENCIES_MAX)
size_t tl_named_agencies(const struct tl_policy *policy, const char *id[TL_NAMED_AGENCIES_MAX]);
/* The id of the sample debt's owner, unless the policy has an agency of that name. */
const char *tl_scenario_creditor(const struct tl_policy *policy);

/* Reads a scenario for a policy, which gives the defaults and the names that it may use.  An empty
 * text is a debt that is never paid.  `rules` is the default version of the contract's rules.  Free
 * the scenario also after a failure.  TL_ERR_USAGE: the sentence begins "name:line: ". */
struct tl_scenario_source {
    const char *name;
    struct tl_bytes text;
    uint32_t rules;
};
TL_MUST_USE enum tl_status tl_scenario_read(struct tl_scenario *out, const struct tl_policy *policy,
                                            const struct tl_scenario_source *source,
                                            struct tl_why *why);
void tl_scenario_free(struct tl_scenario *scenario);

#endif

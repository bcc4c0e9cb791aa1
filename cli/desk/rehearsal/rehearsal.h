/* rehearsal.h -- plays a scenario under a policy, day by day, in a sandbox (ADR 182).
 *
 * The contract makes every decision.  This folder only writes what the members of a working office
 * would write, and takes notes.  One thread. */
#ifndef TL_REHEARSAL_H
#define TL_REHEARSAL_H

#include "sandbox.h"
#include "scenario.h"

#include "tl/json.h"

enum tl_rehearsed_by {
    TL_REHEARSED_SETUP,    /* an entry that opens the debt */
    TL_REHEARSED_FACT,     /* an entry from the scenario */
    TL_REHEARSED_OFFICE,   /* an entry that records a letter or call */
    TL_REHEARSED_CONTRACT, /* a decision */
    TL_REHEARSED_REFUSAL   /* no record: a letter or call was due, and was not permitted */
};

/* One thing that happened to the debt. */
struct tl_rehearsed {
    enum tl_rehearsed_by by;
    int32_t on;
    int32_t written_on; /* the open day */
    uint16_t type;
    uint32_t member;                     /* of an entry */
    const struct tl_scenario_fact *fact; /* that it is, or that caused it; or NULL */
    struct tl_bytes bytes;               /* the entry or decision */
    struct tl_json *body;
    const char *event; /* as a scenario names it; NULL: only its type does */
    char detail[96];
    char rule[TL_RULE_ID_MAX + 1];
    char *why;  /* of a finding or a refusal; or NULL */
    char *held; /* what kept it from its day; or NULL */
};

/* A letter or call that the contract has asked for, and the office has yet to make. */
struct tl_rehearsed_task {
    bool open;
    int32_t on;
    bool seen; /* by the office, which then notes the next two */
    uint32_t holder;
    bool awaited; /* it is the task that a waiting policy keeps open */
    int64_t asked_minor;
    char rule[TL_RULE_ID_MAX + 1];
    uint32_t refused_by; /* 1 + the last enum tl_law that forbade it */
};

/* Why a rule has not acted. */
struct tl_rehearsed_rule {
    int32_t anchor;
    char *held;  /* since its day came, reason after reason; or NULL */
    bool spaced; /* yesterday it had no reason of its own */
    char *unmet; /* the condition that was false on its day; or NULL */
};

struct tl_rehearsal {
    const struct tl_policy *policy;
    const struct tl_scenario *scenario;
    struct tl_sandbox *box;
    struct tl_sandbox_member member[TL_MEMBERS_MAX]; /* the creditor, the agencies, a bureau */
    uint32_t members;
    bool has_table; /* the place's shipped state rule table is adopted */
    int32_t today;
    struct tl_case c; /* as it stands */

    struct tl_rehearsed *step;
    size_t steps;
    size_t step_cap;
    const struct tl_scenario_fact *cause; /* of the decisions that come now */
    char *denied;                         /* the last denial that was about no debt; or NULL */
    struct tl_rehearsed_task task[TL_DUE_LAST + 1];
    struct tl_rehearsed_rule rule[TL_RULES_MAX];
    char **found; /* for each expectation: what was found instead; NULL: it is met */
};

/* The rehearsal borrows the policy and the scenario.  Free it also after a failure.  TL_ERR_USAGE:
 * the policy or a fact cannot be recorded at all. */
TL_MUST_USE enum tl_status tl_rehearse(struct tl_rehearsal **out, const struct tl_policy *policy,
                                       const struct tl_scenario *scenario, struct tl_why *why);
void tl_rehearsal_free(struct tl_rehearsal *r);

/* ---- between the files of this folder ---- */

/* steps.c */
/* Records an entry about the debt, dated today unless it has a date. */
TL_MUST_USE enum tl_status tl_rehearsal_write(struct tl_rehearsal *r, enum tl_rehearsed_by by,
                                              uint32_t member, struct tl_entry entry,
                                              const void *body);
struct tl_rehearsed *tl_rehearsal_note(struct tl_rehearsal *r, enum tl_rehearsed_by by, int32_t on);
/* Gives a step a copy of its entry or decision. */
void tl_rehearsal_keep(const struct tl_rehearsal *r, struct tl_rehearsed *step,
                       const struct tl_type_info *type, struct tl_bytes bytes,
                       struct tl_bytes body);
/* Reads the case after something was recorded, and explains the steps since `first`. */
TL_MUST_USE enum tl_status tl_rehearsal_catch_up(struct tl_rehearsal *r, size_t first);
/* The debtor's clock in minutes east of UTC, and a time at which calls are allowed there today. */
int16_t tl_rehearsal_zone_min(const struct tl_rehearsal *r);
int64_t tl_rehearsal_time_s(const struct tl_rehearsal *r);

/* consortium.c: publishes the policy, prepares the members, and opens the debt. */
TL_MUST_USE enum tl_status tl_rehearsal_begin(struct tl_rehearsal *r, struct tl_why *why);

/* office.c */
void tl_rehearsal_ask(struct tl_rehearsal *r, const struct tl_rehearsed *step,
                      const struct tl_body_action *action);
/* Sends the letters and makes the calls that are due and permitted today. */
TL_MUST_USE enum tl_status tl_rehearsal_work(struct tl_rehearsal *r);

/* delays.c */
/* The policy's rule of that id, or NULL. */
const struct tl_rule *tl_rehearsal_rule(const struct tl_rehearsal *r, const char *id);
/* After a day is closed, notes what holds each rule whose day has come. */
void tl_rehearsal_watch(struct tl_rehearsal *r);
/* Gives a rule's new decision what held it. */
void tl_rehearsal_explain(struct tl_rehearsal *r, struct tl_rehearsed *step);
/* At the end, gives the caller why the rule never acted; NULL: it did, or it is a gate. */
char *tl_rehearsal_idle(const struct tl_rehearsal *r, uint32_t index);

/* verdicts.c: these fill `found`, at the end of each day and at the end of all. */
void tl_rehearsal_check_day(struct tl_rehearsal *r);
void tl_rehearsal_check_end(struct tl_rehearsal *r);
/* A fact was denied, and no line expects that. */
bool tl_rehearsal_is_mishap(const struct tl_rehearsal *r, const struct tl_rehearsed *step);

#endif

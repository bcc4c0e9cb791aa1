/* engine.h -- time, and one entry after the other (private). */
#ifndef TL_CONTRACTS_ENGINE_H
#define TL_CONTRACTS_ENGINE_H

#include "run/run.h"

#include "tl/person.h"

/* What a restatement compares: the case's figures before and after a late fact. */
#define VALUES 6u
static_assert(VALUES <= TL_CHANGES_MAX, "a restatement has room for every value");
struct values {
    int64_t at[VALUES];
};

/* apply.c */
/* May this member do to this case what is for those alone? */
bool tl_related(const struct run *r, const struct work *w, enum tl_relation relation);
void tl_entry_apply(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *body);
/* The effect of an entry, without the rules that watch facts. */
void tl_entry_effect(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *body);

/* authorize.c */
/* NULL: tl/authority.def lets the author record the entry on that case, which is NULL if it is
 * missing.  Otherwise the words of the denial. */
const char *tl_authority_fault(struct run *r, const struct work *w, const struct tl_entry *e,
                               const union tl_body *b);

/* executor.c */
/* Loads the clock and the experiments, and ends the days that the block's time ends. */
void tl_run_clock_start(struct run *r);
/* Admits, records and applies one entry of r->signer's. */
enum tl_status tl_run_entry(struct run *r, struct tl_bytes bytes, uint32_t position);

/* relay.c */
/* The case takes over what was reported of its debtors since it last looked; false: nothing. */
bool tl_person_follow(struct run *r, struct work *w);
/* Whether the report, in full, would give the debtor a protection that this debt lacks. */
bool tl_report_would_protect(struct run *r, struct work *w, uint8_t debtor,
                             const struct tl_person_report *p);
/* unconfirmed.c: brings a debtor's list of waiting reports up to date; `seen` has the last leaf
 * that the case had seen under each key.  Then sets or lifts the hold; false: it stays as it is. */
void tl_unconfirmed_list(struct run *r, struct work *w, uint8_t debtor, const uint64_t *seen);
bool tl_unconfirmed_hold(struct run *r, struct work *w);
/* After an entry: the other cases of the person that it reported something of. */
void tl_person_spread(struct run *r);
/* The effect of an entry that was admitted once, in a rerun. */
void tl_entry_rerun(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *body);
/* Whether entries of that type bear on money by themselves. */
bool tl_entry_weighs(uint16_t type);

/* late_review.c */
/* Before an OVERRULE has any effect: keeps a review of its entry, if the timeline allows it. */
void tl_review_recover(struct run *r, struct work *w, const struct tl_body_overrule *b);

/* policy_move.c */
void tl_apply_policy_move(struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_policy_move *b);

/* tasks.c */
/* Since rules 16: the case's policy has no demand, so none is asked for again either. */
bool tl_task_never_demands(const struct work *w);
/* An entry took effect: it may complete the task, or say that a letter came back. */
void tl_task_entry(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
/* Asks a person to decide before the policy goes on. */
void tl_task_review(struct run *r, struct work *w, const struct why *cause);
/* No demand has reached the debtor: its deadline is void, and it is due again. */
void tl_task_demand_again(struct work *w, int32_t today);
/* After any change: drops a task that no longer applies, asks again for one that must be. */
void tl_task_keep(struct run *r, struct work *w);

/* restatement.c */
void tl_values_take(const struct run *r, const struct work *w, struct values *values);
void tl_backdate_note(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct values *before);

/* day.c */
/* When the work of a day is done: what the month came to, if it is over. */
void tl_kpi_month(struct run *r);
void tl_day_slice(struct run *r);
/* That day is over, and those before it. */
void tl_day_over(struct run *r, int32_t day);
void tl_apply_day_close(struct run *r, const struct tl_body_day *body);

/* removed_holders.c */
/* Near a block's end: erasures that are under way stop waiting for members that are removed. */
void tl_vault_removed(struct run *r);

/* late_facts.c */
/* What a fact that comes late is compared with: the case before it. */
struct late {
    int64_t paid_minor;
    int64_t adjusted_minor;
    uint32_t holds;
};
struct late tl_late_begin(const struct work *w);
/* Takes back what only the fact's absence had caused, and says so. */
void tl_late_heal(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                  const struct late *before);
/* Whoever was written to since the fact's day read another amount, and is told. */
void tl_late_letters(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct late *before);
/* Where no rerun does: a late payment may show that the last deal or promise was kept. */
void tl_late_kept(struct run *r, struct work *w, const struct tl_entry *e, const struct why *why);
/* Before a rule is tried, and after it: what it did is remembered with what was owed. */
struct tl_trace tl_trace_begin(const struct run *r, const struct work *w, uint32_t index,
                               int32_t on);
void tl_trace_keep(struct run *r, struct work *w, struct tl_trace *step, bool done);
/* Stores what tl_trace_keep has gathered: once for many reviews, since every write takes room in
 * the block. */
void tl_traces_flush(struct run *r, const struct work *w);
/* The case moves to another version: `place` has each rule's new index, or UINT8_MAX. */
void tl_traces_move(struct run *r, const struct work *w, const uint8_t place[TL_RULES_MAX]);

/* recalculation.c */
/* Stores a case whose timers have run, and begins its timeline anew if w->restart says so. */
void tl_case_keep(struct run *r, struct work *w);

/* correction.c */
/* After a correction, a stage that a rule reaches counts as reached when the rerun reached it,
 * since fees keep their distance to it.  Letters keep their real dates.  `idle` has a bit for
 * each rule that was just reviewed and did nothing: the rerun's pace would make it due forever. */
static_assert(TL_RULES_MAX <= 64, "a rule has a bit in `idle`");
void tl_pace_take(const struct run *r, struct work *w, uint64_t idle);

/* held.c */
/* No longer than that many days pass between two tries. */
#define HELD_DAYS_MAX 7u
/* The day on which something that the law held back is tried again; NONE: nothing is. */
int32_t tl_held_due(const struct work *w, uint32_t *index);
/* The rule was due, and did nothing: it waits if that was for want of leave. */
void tl_held_note(struct run *r, struct work *w, uint32_t index, const struct why *why);
void tl_held_tried(struct work *w, uint32_t index, int32_t on, bool waits);
/* Something came that may give leave: what is held back is tried by that day. */
void tl_held_wake(struct work *w, int32_t by_on);
void tl_held_over(struct work *w, uint32_t index);
/* The policy goes on to that stage: says which letters of this one a hold kept back for good. */
void tl_held_missed(struct run *r, struct work *w, enum tl_stage to, const struct why *why);

/* work_bound.c */
/* Each counts one round of timers, and sets the case aside if it has had more than its share. */
void tl_effort_of_rule(struct run *r, struct work *w, uint32_t index, uint32_t decisions);
void tl_effort_of_calendar(struct run *r, struct work *w, uint32_t decisions);
bool tl_effort_spent(const struct run *r);
/* The envelope has caused as much as one may. */
bool tl_envelope_spent(const struct run *r);
/* Before a case is stored: its owner's count has it while it is open and set aside (tl/aside.h). */
void tl_aside_keep(struct run *r, const struct work *w);
void tl_case_bring_back(struct run *r, struct work *w);

/* timers.c */
void tl_timers_run(struct run *r, struct work *w);
void tl_timers_on_fact(struct run *r, struct work *w);
/* The same for targeted rules alone. */
void tl_timers_on_band(struct run *r, struct work *w);
int32_t tl_timers_next(const struct work *w);

#endif

/* private.h -- what only the files of apps/cmd/policy share. */
#ifndef TL_CMD_POLICY_PRIVATE_H
#define TL_CMD_POLICY_PRIVATE_H

#include "commands.h"

#include "replay/shadow.h"

#include "tl/entry.h"
#include "tl/json.h"
#include "tl/scorecard.h"
#include "tl/why.h"

/* approve.c: a member's approval of a proposed change of policy or of the state rule tables. */

struct tl_approval {
    enum tl_type type;
    const char *what; /* "the policy" */
    const char *see;  /* the hint that names the command with the open changes */
};

/* tl_approve submits the approval of the hash that is the call's one word. */
TL_MUST_USE enum tl_status tl_approve(struct tl_call *call, const struct tl_approval *approval,
                                      struct tl_why *why);

/* cmd_policy.c: warns of the first fault of the policy file that is the call's first word. */
void tl_policy_warn_of_faults(const struct tl_call *call);

/* ---- policy_diff.c ----
 * What another policy would have decided, case by case.
 *
 * Two shadow runs of one history are compared.  An aspect says what about a case
 * matters: whether an agency has it, its stage, what was charged and so on.  A
 * case is listed when it ends differently in that aspect, with the decisions of
 * that aspect that only one of the runs has.  Decisions are the same when type,
 * day and content are: a rule that was only renamed or cited differently changes
 * nothing. */

enum tl_diff_aspect {
    TL_DIFF_PLACEMENT, /* not placed, offered, placed */
    TL_DIFF_AGENCY,    /* who has custody */
    TL_DIFF_STAGE,
    TL_DIFF_CHARGED,
    TL_DIFF_OWED,
    TL_DIFF_REPORTING,
    TL_DIFF_CHARGE_OFF,
    TL_DIFF_DECISIONS /* any decision at all */
};
extern const struct tl_names tl_diff_aspect_names;

struct tl_policy_diff {
    const struct tl_genesis *genesis;
    const struct tl_shadow_run *a;
    const struct tl_shadow_run *b;
    uint64_t cases[TL_DIFF_DECISIONS + 1u]; /* that differ, by aspect */
    uint64_t decisions_a;                   /* that only one run has, in all cases */
    uint64_t decisions_b;
};

/* tl_policy_diff_rows adds a row for each decision of the cases that differ in
 * `aspect`, cases in order of id, decisions in order of day; and counts. */
void tl_policy_diff_rows(struct tl_policy_diff *diff, enum tl_diff_aspect aspect,
                         struct tl_json *rows);

/* ---- scorecard_file.c ----
 * Scorecards as people write them.
 *
 * YAML: `scorecard` (its name), `version`, `base`, `validation` (the hash of the
 * document that justifies it, or nothing), `features`, a list of a case's numbers
 * with bins in ascending order, each with its inclusive upper bound but the last,
 * and `bands` from low scores to high, each with the share expected to be paid.
 *
 *   features:
 *     - name: days_past_due
 *       bins: [{up_to: 0, points: 20}, {up_to: 29, points: -10}, {points: -60}]
 *   bands: [{rate_ppm: 100_000}, {from: 560, rate_ppm: 800_000}]
 *
 * Whether the features are a case's is asked when it is published; here whether it
 * is a card at all.  Failure: a sentence with file, line and column. */

TL_MUST_USE enum tl_status tl_scorecard_load(struct tl_scorecard *card, const char *path,
                                             struct tl_why *why);

#endif

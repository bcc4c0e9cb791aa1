/* demo.h -- a whole consortium on one machine, for `tally demo`.
 *
 * Creditor, two agencies and a bureau, each with its own directory, keys and
 * process, talking TLS over loopback.  Everything lies below one directory.
 * The processes are children of tally and end with it unless they are kept. */
#ifndef TL_DEMO_H
#define TL_DEMO_H

#include "tl/why.h"

#include "audit/audit_run.h"
#include "base/decision_counts.h"
#include "call/out.h"
#include "import/import.h"
#include "setup/node_child.h"
#include "tl/json.h"

enum { TL_DEMO_CREDITOR, TL_DEMO_AGENCY_A, TL_DEMO_AGENCY_B, TL_DEMO_BUREAU, TL_DEMO_MEMBERS };

/* The name of the run that imports the sample portfolio, and of its directory. */
#define TL_DEMO_SAMPLE      "portfolio"
#define TL_DEMO_PREFIX_TEXT 32u

struct tl_demo_node {
    const char *member;
    char dir[TL_PATH_MAX];
    uint16_t port;
    struct tl_node_child child;
};

struct tl_demo {
    char dir[TL_PATH_MAX];
    char genesis_path[TL_PATH_MAX];
    const char *tallyd;
    bool keep;
    struct tl_genesis_file genesis;
    struct tl_demo_node node[TL_DEMO_MEMBERS];
};

/* tl_demo_create makes keys and genesis below `dir`; `first_date` is the business
 * date before the first close. */
TL_MUST_USE enum tl_status tl_demo_create(struct tl_demo *demo, const char *dir, const char *tallyd,
                                          int32_t first_date, struct tl_why *why);
/* tl_demo_start runs all nodes and waits until they answer. */
TL_MUST_USE enum tl_status tl_demo_start(struct tl_demo *demo, struct tl_why *why);
/* tl_demo_run starts one node again and waits until it answers. */
TL_MUST_USE enum tl_status tl_demo_run(struct tl_demo *demo, uint32_t node, struct tl_why *why);
/* tl_demo_stop asks one node to stop and waits; its exit code, or -1. */
int tl_demo_stop(struct tl_demo *demo, uint32_t node);
/* tl_demo_kill ends one node with SIGKILL, so that it can save nothing. */
TL_MUST_USE enum tl_status tl_demo_kill(struct tl_demo *demo, uint32_t node, struct tl_why *why);
void tl_demo_end(struct tl_demo *demo);

/* tl_demo_agree waits until all running nodes stand at one height with the same
 * roots and gives one row for each. */
TL_MUST_USE enum tl_status tl_demo_agree(const struct tl_demo *demo, struct tl_json **rows,
                                         struct tl_why *why);

/* tl_demo_contexts_save saves a context PREFIX-MEMBER for each member, and chooses none of them.
 * `run` is the name of the demo's directory.  It replaces an earlier demo's contexts, and takes
 * another prefix if any other context has one of the names. */
TL_MUST_USE enum tl_status tl_demo_contexts_save(const struct tl_demo *demo, const char *run,
                                                 char prefix[TL_DEMO_PREFIX_TEXT],
                                                 struct tl_why *why);

/* ---- what the contract did ---- */

struct tl_demo_matrix {
    int64_t tp, fp, fn, tn;
};

/* Stages cases have been in, and how many cases have been in each. */
struct tl_demo_been {
    struct tl_id case_id;
    uint8_t stage;
};
struct tl_demo_walk {
    struct tl_demo_been *been;
    size_t count;
    size_t cap;
    int64_t cases[UINT8_MAX + 1u]; /* by stage */
};

struct tl_demo_report {
    struct tl_json *stages;  /* name, cases ever there, cases, owed */
    struct tl_json *holders; /* member, cases, owed */
    int64_t cases;
    int64_t penalties;
    int64_t penalties_on_day_60;
    int64_t offered; /* placements offered, ever */
    int64_t recalled;
    int64_t standing; /* placed now */
    int64_t eligible; /* may be furnished, or has been */
    int64_t furnished;
    int64_t charged_off;
    int64_t violations;
    int64_t denials;
    int64_t blocked;  /* steps that are due and that a compliance rule or a hold keeps back */
    int64_t currency; /* of all cases; 0: they have several */
    int64_t paid_minor;
    int64_t owed_minor;
    int64_t receipt_leaf; /* a decision worth a receipt, or -1 */
    bool has_matrix;
    struct tl_demo_matrix matrix;
    struct tl_demo_walk walk;
    struct tl_decision_counts findings; /* violations and denied acts */
};
/* tl_demo_look reads all cases.  Hand-offs the batch recorded (RECORD "handoff")
 * are compared with the placements that stand. */
TL_MUST_USE enum tl_status tl_demo_look(struct tl_demo_report *report, struct tl_workspace *ws,
                                        const struct tl_batch *batch, struct tl_why *why);

/* tl_demo_walk reads every decision: stages walked, faults found. */
void tl_demo_walk_add(struct tl_demo_walk *walk, const struct tl_id *case_id, uint8_t stage);
TL_MUST_USE enum tl_status tl_demo_walk(struct tl_demo_report *report, struct tl_client *client,
                                        struct tl_why *why);
/* How many of the ten steps of a debt any case has gone. */
int64_t tl_demo_steps_walked(const struct tl_demo_report *report);
void tl_demo_steps_print(const struct tl_demo_report *report);
void tl_demo_report_free(struct tl_demo_report *report);
void tl_demo_print(const struct tl_demo_report *report);

/* ---- one run: a consortium under certain policies ---- */

#define TL_DEMO_EXPORT "ledger.export"

struct tl_demo_play {
    const struct tl_out *out;
    const char *name;
    const char *policy[3]; /* files; NULL ends them */
    char dir[TL_PATH_MAX];
    char quarantine[TL_PATH_MAX];
    struct tl_demo demo;
    struct tl_workspace *ws; /* the creditor's */
    struct tl_map mapping;
    struct tl_batch batch;
    /* Sums over all imports. */
    uint64_t sent;
    uint64_t days;
    uint64_t faults;
    uint64_t import_ms;
    struct tl_json *checkpoints; /* one row for each node that ran at the last comparison */
    struct tl_demo_report report;
    struct tl_audit_outcome audited;
    struct tl_why why;
};

/* tl_demo_say prints to stdout, unless the answer is JSON. */
void tl_demo_say(const struct tl_demo_play *play, const char *format, ...) TL_PRINTF(2, 3);

/* The steps of both kinds of run.  They print nothing, and a failure's reason is in play->why. */

/* The creditor publishes the policies, and the agencies agree to take every placement. */
TL_MUST_USE enum tl_status tl_demo_rules_agree(struct tl_demo_play *play);
/* The creditor imports a batch, and closes the days as the mapping says, but none after `last`. */
TL_MUST_USE enum tl_status tl_demo_import(struct tl_demo_play *play, struct tl_batch *batch,
                                          int32_t last);
/* A member signs one entry.  It is a failure if the contract denies it. */
struct tl_entry_text;
TL_MUST_USE enum tl_status tl_demo_submit(struct tl_demo_play *play, uint32_t node,
                                          struct tl_entry_text *text);
/* Waits until the running nodes agree, and sets play->checkpoints. */
TL_MUST_USE enum tl_status tl_demo_compare(struct tl_demo_play *play);
/* Verifies and saves the receipt of the report's decision, and gives its record and size. */
TL_MUST_USE enum tl_status tl_demo_receipt(struct tl_demo_play *play, uint64_t *record,
                                           size_t *bytes);
/* Stops the bureau's node, exports its ledger to TL_DEMO_EXPORT, and audits that file.  It is a
 * failure if the file's log is not the one of play->checkpoints. */
TL_MUST_USE enum tl_status tl_demo_audit(struct tl_demo_play *play);
/* Writes the path of a file in the run's directory. */
TL_MUST_USE enum tl_status tl_demo_path(struct tl_demo_play *play, const char *name,
                                        char out[TL_PATH_MAX]);

/* tl_demo_story plays the sample portfolio, with an outage and a damaged export, in sentences. */
TL_MUST_USE enum tl_status tl_demo_story(struct tl_demo_play *play);
/* tl_demo_debt_tell finds a debt that went to an agency and to the credit bureaus, has the bureau
 * accept the report on `today`, and prints the debt's records as sentences. */
TL_MUST_USE enum tl_status tl_demo_debt_tell(struct tl_demo_play *play, int32_t today);

#endif

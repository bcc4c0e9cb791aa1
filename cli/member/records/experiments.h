/* experiments.h -- the member's experiments, and who is in which arm.
 *
 * At most one is open.  The tables have no personal data.
 * Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_EXPERIMENTS_H
#define TL_RECORDS_EXPERIMENTS_H

#include "customers.h"

#define TL_EXPERIMENT_DAYS       30
#define TL_EXPERIMENT_VALUE_TEXT 208u
#define TL_EXPERIMENT_TEXT_MAX   8000u /* bytes of a template */
#define TL_HASH_TEXT             (2u * TL_HASH_BYTES + 1u)

enum { TL_ARM_USUAL, TL_ARM_TRIAL, TL_ARMS };

/* The numbers are stored.  The first two are open. */
enum tl_experiment_stage {
    TL_EXPERIMENT_STARTING, /* its customers are stored, and the ledger may lack its plan */
    TL_EXPERIMENT_RUNNING,  /* until its verdict, which comes some days after its end */
    TL_EXPERIMENT_STOPPED,
    TL_EXPERIMENT_DECIDED,
    TL_EXPERIMENT_ADOPTED
};

/* Each counts customers, except `paid_bp`. */
struct tl_arm_figures {
    int64_t customers;
    int64_t reminded;
    int64_t called; /* reached or not */
    int64_t demands;
    int64_t complaints;
    int64_t opt_outs;
    int64_t paid_bp;
};

struct tl_experiment_row {
    int64_t id; /* from 1; 0: there is none */
    int64_t state;
    int64_t varies; /* TL_VARIES_ */
    int64_t share;  /* of the trial arm, in percent */
    int64_t size;
    int64_t started_s;
    int64_t started_on;
    int64_t first_leaf; /* that the enrolled balances do not know of */
    int64_t leaf;       /* of the plan */
    int64_t counted_on; /* the day of `arm`; later that of the stop or the verdict */
    int64_t gain_bp;    /* of the trial arm, with its 95% interval */
    int64_t low_bp;
    int64_t high_bp;
    struct tl_arm_figures arm[TL_ARMS];
    char reference[33];
    char population[TL_HASH_TEXT];
    char block[TL_HASH_TEXT];
    char subject[TL_EXPERIMENT_VALUE_TEXT];  /* the template's file, or the standard policy */
    char asked[TL_EXPERIMENT_VALUE_TEXT];    /* the value as staff gave it */
    char usual[TL_EXPERIMENT_VALUE_TEXT];    /* the setting at the start */
    char trial[TL_EXPERIMENT_VALUE_TEXT];    /* and in the trial arm */
    char context[TL_EXPERIMENT_VALUE_TEXT];  /* what else must stay as it is */
    char schedule[TL_EXPERIMENT_VALUE_TEXT]; /* that the trial arm follows; may be empty */
    char outcome[TL_EXPERIMENT_VALUE_TEXT];  /* the verdict, or why it was stopped */
    char change[33];                         /* the reference of an adoption that waits */
    char text[TL_EXPERIMENT_TEXT_MAX + 1u];  /* the trial arm's template */
};

/* The last day on which the arms differ, and on which a payment counts. */
static inline int32_t tl_experiment_ends_on(const struct tl_experiment_row *row)
{
    return (int32_t)row->started_on + TL_EXPERIMENT_DAYS;
}

/* Of timing and calls: only a debt that is due after this day may enter the trial today.  An older
 * one has come to a step in which the arms differ.  The other schedule would withdraw that step or
 * count it as late, and so move the demand and all that follows. */
int32_t tl_experiment_due_after(const struct tl_experiment_row *row);

/* These give the caller a row (tl_mem_free), or NULL.  tl_experiment_before gives the newest below
 * that id, and tl_experiment_in_force the one whose arms differ today. */
struct tl_experiment_row *tl_experiment_numbered(struct tl_records *records, int64_t id);
struct tl_experiment_row *tl_experiment_before(struct tl_records *records, int64_t id);
struct tl_experiment_row *tl_experiment_in_force(struct tl_records *records);

/* In a transaction, gives the row its id.  False: another is open. */
bool tl_experiment_add(struct tl_records *records, struct tl_experiment_row *row);
/* False: another program has taken it out of the state `from`, and nothing was stored. */
bool tl_experiment_save(struct tl_records *records, const struct tl_experiment_row *row,
                        enum tl_experiment_stage from);
/* In a transaction, forgets one that never started. */
void tl_experiment_drop(struct tl_records *records, int64_t id);

/* A job counts as its parent.  Empty: the customer is erased. */
struct tl_customer_id tl_experiment_customer(struct tl_records *records, const struct tl_id *id);

struct tl_enrolled {
    bool found;
    uint8_t arm;
    char subject[TL_HASH_TEXT]; /* that stands for the customer */
};
/* A later debt of an enrolled customer is in that customer's arm. */
struct tl_enrolled tl_experiment_enrolled(struct tl_records *records, int64_t experiment,
                                          const struct tl_id *id);
/* Accepts a NULL row. */
bool tl_experiment_tries(struct tl_records *records, const struct tl_experiment_row *row,
                         const struct tl_id *id);

/* From the newest experiment on calls that has a verdict: the share of the balance that was paid
 * with the schedule's call, less the share without it.  Customers whom nobody reached count.
 * `measured`: the whole interval is above zero, and the arm with the call had more of its customers
 * called.  Otherwise something else made the difference. */
struct tl_call_effect {
    bool measured;
    int64_t gain_bp;
    int64_t low_bp;
    int64_t high_bp;
};
struct tl_call_effect tl_experiment_call_effect(struct tl_records *records);

#endif

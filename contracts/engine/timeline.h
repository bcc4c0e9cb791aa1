/* timeline.h -- a case's recent entries in the order of their dates, and what is worked out from
 * them (private; ADR 51).
 *
 * A timeline is a base, the case as it once stood, and the entries that took effect since.  A rerun
 * executes them again on the side, each on its own day.  When an entry comes late, the case takes
 * over what the rerun finds about money, arrangements and promises. */
#ifndef TL_CONTRACTS_TIMELINE_H
#define TL_CONTRACTS_TIMELINE_H

#include "run/run.h"

/* Its views borrow r->k->rerun, so there is one at a time. */
struct timeline {
    struct tl_timeline_base base;
    struct tl_timeline_row row[TL_TIMELINE_ROWS_MAX];
    uint32_t count;
};

/* A row, decoded. */
struct told {
    struct tl_entry e;
    union tl_body b;
};

/* timeline.c */
/* False: the case has none, or the store failed. */
bool tl_timeline_load(struct run *r, const struct tl_id *id, struct timeline *t);
void tl_timeline_expect(const struct run *r, const struct tl_id *id);
void tl_timeline_store(struct run *r, const struct tl_id *id, const struct timeline *t);
/* Makes `c` the base; its schedule and deal parts are in `state`.  The rows are not stored. */
void tl_timeline_rebase(struct run *r, struct tl_overlay *state, const struct tl_case *c,
                        struct timeline *t);
void tl_timeline_forget(struct run *r, const struct tl_id *id);
/* The entry at hand as a row; false: it is too large for one. */
bool tl_timeline_row_of(struct run *r, const struct tl_entry *e, const union tl_body *b,
                        struct tl_timeline_row *row);
void tl_timeline_read(const struct tl_timeline_row *row, struct told *told);
/* How many of the oldest rows have to go into the base before there is room for another. */
uint32_t tl_timeline_excess(const struct timeline *t);
uint32_t tl_timeline_place(const struct timeline *t, const struct tl_timeline_row *row);
void tl_timeline_insert(struct timeline *t, uint32_t at, const struct tl_timeline_row *row);
void tl_timeline_remove(struct timeline *t, uint32_t at, uint32_t count);
/* The row that the UNDO at hand names; t->count: none. */
uint32_t tl_timeline_undone(const struct run *r, const struct timeline *t,
                            const struct tl_body_undo *undo);
/* The row of the payment of that name; t->count: none. */
uint32_t tl_timeline_payment(const struct timeline *t, struct tl_bytes name);
/* Whether the rows from `at` on are all payments of that day. */
bool tl_timeline_only_payments(const struct timeline *t, uint32_t at, int32_t on);
/* The row of the entry in that leaf; t->count: none. */
uint32_t tl_timeline_row_at(const struct timeline *t, uint64_t leaf);
/* The key of the payment that an entry makes; false: it makes none that has a name. */
bool tl_told_payment(const struct told *told, struct tl_state_key *key);

/* rerun.c */
/* What a rerun came to.  It lasts until the next one. */
struct rerun {
    struct run run; /* its state lies on top of the real one, and is never kept */
    struct work *w;
    uint64_t leaf[TL_TIMELINE_ROWS_MAX]; /* each row's stand-in, so that leaves rise with days */
    int64_t over[TL_TIMELINE_ROWS_MAX];  /* what each row added to the money that is over */
    bool refused; /* it denied terms that the parties had agreed on, while the debt was open */
    bool denied;  /* it denied the entry at hand */
};
/* Executes the first `count` rows; with all of them, also the days up to today.  False: that is
 * more work than one entry may cause, or the store failed. */
bool tl_rerun(struct run *r, const struct work *w, const struct timeline *t, uint32_t count,
              struct rerun *out);
/* All rows, but no timer after the last.  False also if that row is not of today. */
bool tl_rerun_untimed(struct run *r, const struct work *w, const struct timeline *t,
                      struct rerun *out);

/* correction.c */
/* Whether two cases owe the same today, and bear interest and fees alike. */
bool tl_cases_agree(const struct run *r, const struct work *a, const struct work *b);
/* Whether the rerun differs from the case only in what tl_correct_to takes over. */
bool tl_correctable(const struct work *w, const struct rerun *to);
/* Takes over the rerun's result, and posts and records each difference.  Of `dates` it takes over
 * those that the rerun is known to get right.  CORRECT_OVERDUE: a rerun without the entry had
 * made the debt overdue. */
enum {
    CORRECT_DUE = 1u,
    CORRECT_DELINQUENCY = 2u,
    CORRECT_CHARGE_OFF = 4u,
    CORRECT_STAGE = 8u,
    CORRECT_OVERDUE = 16u
};
void tl_correct_to(struct run *r, struct work *w, const struct timeline *t, struct rerun *to,
                   uint32_t dates);

/* correction_deals.c */
/* Arrangements, promises and the stage, once the money is corrected. */
void tl_correct_deals(struct run *r, struct work *w, const struct timeline *t, struct rerun *to,
                      const struct why *why);
/* What a settlement has forgiven, while it stands. */
int64_t tl_forgiven_sum(const struct tl_case *c);

/* correction_stage.c */
/* Whether two cases are in the same stage, or the policy took both through the same early ones. */
bool tl_stages_agree(const struct work *a, const struct work *b);
/* Whether collection has come to OVERDUE or further, even if it rests or the debt is paid. */
bool tl_course_is_overdue(struct tl_case *c);
/* Moves the case back or on to the rerun's stage before PLACED, but past no letter that is owed. */
void tl_correct_stage(struct run *r, struct work *w, struct work *to, uint32_t dates,
                      const struct why *why);

/* recalculation.c */
enum recalculation_step {
    RECALCULATION_NONE,    /* the entry does not go on the timeline */
    RECALCULATION_RESTART, /* the timeline begins anew after it */
    RECALCULATION_KEEP,    /* it goes on the timeline, and nothing has to be worked out again */
    RECALCULATION_RERUN,   /* the case is corrected after it */
    RECALCULATION_INSTEAD  /* it takes effect through the correction alone */
};
struct recalculation {
    enum recalculation_step step;
    struct timeline t;
    struct tl_timeline_row row;
    uint32_t at;       /* its place; of an UNDO, that of the row it takes out */
    uint32_t dates;    /* for tl_correct_to */
    uint32_t refusals; /* denials and duplicates before the entry */
    uint32_t reversals;
    int64_t paid_minor;  /* before the entry */
    bool stood;          /* of a PROTECTION_ENDED: the case had the protection */
    const char *inexact; /* why the result may depend on the order of entry; NULL: it does not */
    struct rerun rerun;
};
/* Before an entry has any effect, and after its own effect. */
void tl_recalculation_begin(struct run *r, struct work *w, const struct tl_entry *e,
                            const union tl_body *b, struct recalculation *plan);
void tl_recalculation_end(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b, struct recalculation *plan);

#endif

/* members.h -- what members agree on among themselves: epochs, keys, policies, remittances
 * (private). */
#ifndef TL_CONTRACTS_MEMBERS_H
#define TL_CONTRACTS_MEMBERS_H

#include "run/run.h"

/* A motion's place is its kind and the member's. */
#define MOTION_PLAN   0u
#define MOTION_POLICY 0x80u
#define MOTION_LAW    0x40u
/* Since rules 17 the plan that waits is here, so that no later proposal hides it. */
#define MOTION_AGREED 0xc0u

/* authors.c */
/* False: the key is no author's. */
bool tl_author_find(const struct author_slot table[AUTHOR_SLOTS], const struct tl_pubkey *key,
                    struct tl_author *author);
void tl_apply_key(struct run *r, const struct tl_entry *e, const union tl_body *b);
/* Who may write in an epoch. */
void tl_authors_load(struct author_slot table[AUTHOR_SLOTS], const struct tl_epoch *epoch);

/* daily.c */
/* The entries of an envelope, in bytes, against what its member may add that day. */
enum tl_status tl_member_day_count(struct run *r, uint64_t bytes);

/* governance.c */
/* Reads which epoch the state is of, and who its members are; tl_run_epoch_start: for a block. */
void tl_run_epoch_load(struct run *r);
void tl_run_epoch_start(struct run *r);
/* After the last envelope of a block: the epoch ends if that is agreed. */
void tl_run_epoch_finish(struct run *r);
/* Whom an entry may name: the members of k->epoch. */
void tl_run_members_load(struct tl_contract *k);
void tl_plan_propose(struct run *r, const struct tl_body_propose *body);
void tl_plan_approve(struct run *r, const struct tl_body_approve *body);

/* guilt.c */
void tl_apply_evidence(struct run *r, const struct tl_body_evidence *body);

/* inventory.c */
void tl_apply_inventory(struct run *r, const struct tl_entry *e, const struct tl_body_inventory *b);

/* engagements.c */
void tl_apply_engagement(struct run *r, const struct tl_body_engagement *b);

/* experiments.c */
/* For a block, once the clock is loaded and before it moves. */
void tl_experiments_start(struct run *r);
void tl_apply_experiment(struct run *r, const struct tl_body_experiment *b);
void tl_apply_experiment_end(struct run *r, const struct tl_body_experiment_end *b);

/* guests.c */
void tl_apply_guest(struct run *r, const struct tl_body_guest *b);

/* mandates.c */
void tl_apply_mandate(struct run *r, const struct tl_body_mandate *b);
/* The roles for which `client` has engaged `service`; 0: it has not. */
uint16_t tl_engaged_roles(struct run *r, uint32_t client, uint32_t service);

/* law_tables.c */
void tl_apply_law_table(struct run *r, const struct tl_body_law_table *body);
void tl_apply_law_propose(struct run *r, const struct tl_entry *e,
                          const struct tl_body_law_propose *body);
void tl_apply_law_approve(struct run *r, const struct tl_body_approve *body);

/* motions.c */
bool tl_motion_load(struct run *r, uint32_t slot, struct tl_motion *motion);
void tl_motion_store(struct run *r, uint32_t slot, struct tl_motion *motion);
/* What the author proposes, or its approval of the same plan; the motion's place. */
uint32_t tl_motion_make(struct run *r, uint32_t kind, struct tl_motion *motion);
bool tl_motion_find(struct run *r, uint32_t kind, const struct tl_hash *hash,
                    struct tl_motion *motion, uint32_t *slot);
bool tl_motion_carried(const struct run *r, const struct tl_motion *motion, uint32_t *approvals);
void tl_motions_drop(struct run *r);

/* policies.c */
/* Policies whose height has come are in force. */
void tl_policies_start(struct run *r);
void tl_apply_policy(struct run *r, const struct tl_body_policy *body);
void tl_apply_policy_propose(struct run *r, const struct tl_entry *e,
                             const struct tl_body_policy_propose *body);
void tl_apply_policy_approve(struct run *r, const struct tl_body_approve *body);

/* remittances.c */
void tl_apply_remittance(struct run *r, const struct tl_entry *e,
                         const struct tl_body_remittance *b);
void tl_apply_remitted(struct run *r, const struct tl_entry *e, const struct tl_body_remitted *b);
void tl_apply_invoice(struct run *r, const struct tl_entry *e, const struct tl_body_invoice *b);

#endif

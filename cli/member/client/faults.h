/* faults.h -- which entries of many the contract denied or found fault with.
 *
 * Final is not accepted (outcome.h).  A submitter keeps where its envelopes stand in
 * the log; their decisions are read a block at a time or, by a key without the right to
 * audit, leaf by leaf.  Every entry with a finding is told once, by its first one.
 * An entry that was dropped as a DUPLICATE is a fault unless it is a true repeat (repeats.h).
 * What was DEFERRED is counted by the submitter: it is to be sent again. */
#ifndef TL_FAULTS_H
#define TL_FAULTS_H

#include "submit.h"

#include "tl/entry.h"

#define TL_FAULT_WHY_BYTES 161u

struct tl_entry_fault {
    uint64_t leaf; /* of the entry */
    struct tl_id case_id;
    uint32_t line;  /* of the file it came from; 0: none */
    uint16_t type;  /* TL_DECISION_DENIED, TL_DECISION_VIOLATION or TL_DECISION_DUPLICATE */
    uint16_t about; /* type of the entry */
    char rule[TL_RULE_ID_MAX + 1u];
    char why[TL_FAULT_WHY_BYTES];
};

struct tl_faults {
    struct tl_entry_fault *item; /* by leaf */
    size_t count;
    size_t cap;
    uint64_t repeats; /* entries that were dropped as harmless repeats */
    bool complete;    /* the key could read every decision, so the other entries took effect */
};

/* tl_faults_find asks about all envelopes that are final so far. */
TL_MUST_USE enum tl_status tl_faults_find(struct tl_faults *faults,
                                          const struct tl_submitter *submitter, struct tl_why *why);
/* tl_faults_of counts those of one type. */
uint64_t tl_faults_of(const struct tl_faults *faults, uint16_t type);
/* tl_faults_alike: one reason, said once. */
bool tl_faults_alike(const struct tl_entry_fault *a, const struct tl_entry_fault *b);
/* The verdict: "denied" or "flagged as a violation". */
const char *tl_faults_prose(const struct tl_entry_fault *fault);
void tl_faults_free(struct tl_faults *faults);

/* tl_submitter_verdict finds the faults of what was submitted and warns of each reason with
 * how many entries it was; TL_ERR_PARTIAL when there is one or something was deferred. */
TL_MUST_USE enum tl_status tl_submitter_verdict(const struct tl_submitter *submitter,
                                                struct tl_why *why);

#endif

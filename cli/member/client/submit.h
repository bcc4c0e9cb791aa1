/* submit.h -- entries onto the ledger, many envelopes under way at once.
 *
 * Entries are gathered into envelopes, signed in sequence, and sent without
 * waiting for the ones before; answers are taken in order.  An envelope the
 * node could not take yet (queue full, connection lost, the one before it still
 * missing) is sent again as it stands: its sequence makes recording it twice
 * impossible.  After an interruption the sequence goes on where ledger and
 * queue stand.
 *
 * Submitters with one key take turns (key_turn.h); a turn lasts from the first envelope to the end
 * of the next flush.  When a program with a copy of the key takes an envelope's number, the
 * envelope gets a new one if that can neither record it twice nor out of order.  Otherwise the
 * submitter fails with TL_ERR_SEQUENCE.  One thread. */
#ifndef TL_SUBMIT_H
#define TL_SUBMIT_H

#include "client.h"

struct tl_submitter;

/* An envelope is full at this size, which leaves room for others in a block.  An entry counts with
 * the overhead. */
#define TL_SUBMIT_BYTES          (384u * 1024u)
#define TL_SUBMIT_ENTRY_OVERHEAD 8u

/* What is final so far. */
struct tl_submitted_counts {
    uint64_t envelopes;
    uint64_t entries;
    uint64_t height;     /* of the last envelope's block */
    uint64_t first_leaf; /* of the last envelope */
    uint64_t leaves;
    uint64_t deferred; /* entries to be sent again (outcome.h), as of the last flush */
    uint64_t promises; /* that were kept */
    bool refused;      /* the node refused the next envelope for its content, and never took it */
};

/* Where an envelope stands that had decisions. */
struct tl_submitted_span {
    uint64_t height;
    uint64_t first_leaf;
    uint64_t leaves;
    uint32_t entries;
};

/* tl_submitter_open asks for the key's sequence.  `batch`: entries per envelope,
 * 1 to TL_ENVELOPE_ENTRIES_MAX.  Waits for envelopes of an earlier run that are
 * still on their way. */
TL_MUST_USE enum tl_status tl_submitter_open(struct tl_submitter **out, struct tl_client *client,
                                             uint32_t batch, struct tl_why *why);
/* tl_submitter_bare saves two requests for a caller that writes at once and reads the results
 * itself: it asks nothing yet, and counts no deferred entries. */
struct tl_submitter *tl_submitter_bare(struct tl_client *client);
/* tl_submitter_for_import says that the entries tell what was done elsewhere (rules_needed.h). */
void tl_submitter_for_import(struct tl_submitter *submitter);
/* tl_submitter_add takes a copy of an encoded entry; it may wait for answers.  Every entry
 * passes through here, and so through entry_guard.h, rules_needed.h and for_guest.h. */
TL_MUST_USE enum tl_status tl_submitter_add(struct tl_submitter *submitter, struct tl_bytes entry,
                                            struct tl_why *why);
/* tl_submitter_weigh says that the next entry makes the contract write about so many bytes more
 * than a usual one, because its case is large.  An envelope ends before they outgrow a block, and
 * is then final before the next is sent. */
void tl_submitter_weigh(struct tl_submitter *submitter, size_t bytes);
/* tl_submitter_flush sends what is gathered and waits until all is final. */
TL_MUST_USE enum tl_status tl_submitter_flush(struct tl_submitter *submitter, struct tl_why *why);
/* tl_submitter_promises makes the submitter ask for each envelope's inclusion
 * promise before it waits for finality, and keep it in `dir` (promises.h), which
 * outlives it.  Costs one more exchange an envelope, and one for the epochs: promises
 * are held to the newest.  With NULL it asks for none. */
TL_MUST_USE enum tl_status tl_submitter_promises(struct tl_submitter *submitter, const char *dir,
                                                 struct tl_why *why);
const struct tl_submitted_counts *tl_submitter_counts(const struct tl_submitter *submitter);
/* tl_submitter_spans: of the final envelopes, in order; borrowed until the next call. */
const struct tl_submitted_span *tl_submitter_spans(const struct tl_submitter *submitter,
                                                   size_t *count);
struct tl_client *tl_submitter_client(const struct tl_submitter *submitter);
void tl_submitter_close(struct tl_submitter *submitter);

/* tl_submit_one writes one entry and waits until it is final.  When the contract drops the entry as
 * a repeat (repeats.h): TL_OK if it is one, TL_ERR_CONFLICT if its content differs, TL_ERR_PRUNED
 * if the node cannot tell. */
TL_MUST_USE enum tl_status tl_submit_one(struct tl_client *client, struct tl_bytes entry,
                                         struct tl_submitted_counts *counts, struct tl_why *why);

#endif

/* follower.h -- what a guest has seen of its host's ledger (docs/reference/outside-checks.md).
 *
 *   DIR/genesis.tally   the ledger, as the first file had it
 *   DIR/position.json   the host's address, the last checkpoint, and each open case's chain
 *   DIR/token           the guest's API token
 *   DIR/files/N.jsonl   each file that brought news; N counts from 1
 *   DIR/alarms/         the files that did not fit
 *
 * One thread.  A failure leaves the position as it was. */
#ifndef TL_GUEST_FOLLOWER_H
#define TL_GUEST_FOLLOWER_H

#include "receipt/guest_file.h"

#include "tl/note.h"

#define TL_WITNESS_DAYS 3 /* the age of a cosignature that is still fresh */

/* What one valid file adds.  It owns its trees. */
struct tl_follow_news {
    struct tl_json *facts;     /* of tl_guest_file_check */
    struct tl_json *records;   /* an array */
    struct tl_json *chains;    /* by case: history, last, ended and perhaps links */
    struct tl_json *accounts;  /* by case */
    struct tl_json *witnessed; /* an array of checkpoints */
    char root[2u * TL_HASH_BYTES + 1u];
    int64_t pruned; /* accounts of which the host no longer has all records */
};

/* Verifies a file.  Errors: tl_guest_file_check.  Free the news in either case. */
TL_MUST_USE enum tl_status tl_follow_news_read(struct tl_follow_news *news, FILE *from,
                                               struct tl_guest_file_trust trust,
                                               struct tl_why *why);
void tl_follow_news_free(struct tl_follow_news *news);

/* Moves `cases`, the position's chains, on by the news.  It adds the id of each case whose chain is
 * missing or broken to `broken`, and returns how many the host could not prove. */
int64_t tl_follow_chains(struct tl_json *cases, const struct tl_follow_news *news,
                         struct tl_json *broken);
/* Whether that witness cosigned a checkpoint of the file within TL_WITNESS_DAYS. */
bool tl_follow_is_witnessed(const struct tl_follow_news *news, const struct tl_note_key *witness);
/* Adds a row to `lost` for each record of `earlier` that the whole history `now` lacks.  Records
 * before `first` are not lost. */
void tl_follow_lost_add(struct tl_json *lost, const struct tl_follow_news *earlier,
                        const struct tl_follow_news *now, int64_t first);
/* The first record that a whole history shows, if the host has pruned any; else 0. */
int64_t tl_follow_first_kept(const struct tl_follow_news *now);

#endif

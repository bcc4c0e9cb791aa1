/* member_words.h -- members, plans and successions in plain words.
 *
 * The caller owns each result.  Any thread; nothing fails. */
#ifndef TL_CLIENT_MEMBER_WORDS_H
#define TL_CLIENT_MEMBER_WORDS_H

#include "tl/epoch.h"
#include "tl/json.h"

/* The ids of the members in a bitmap, with commas between them.  NULL: there are none. */
struct tl_json *tl_members_words(const struct tl_genesis *genesis, uint32_t members);
/* Where a successor left each ledger before it, and without whom.  NULL: it is no successor. */
struct tl_json *tl_successions_words(const struct tl_genesis *genesis);
/* An array with one sentence for each thing that `next` changes, and last one for when. */
struct tl_json *tl_plan_words(const struct tl_epoch *now, const struct tl_epoch *next);

#endif

/* asks.h -- many questions of one method, asked in batches (tl/api_batch.h).
 *
 * Add questions, send them, and take each answer as tl_client_call would have given it.  The node
 * checks and logs each question as if it had come alone, so add only what you will use.  A node
 * that is older than batches is asked one question at a time.
 *
 * Begin with {.method = ...}.  Answers stay until tl_asks_clear, which wipes them; TL_ASKS_PAGE
 * questions between two of those keep memory small.  One thread. */
#ifndef TL_CLIENT_ASKS_H
#define TL_CLIENT_ASKS_H

#include "early.h"

#define TL_ASKS_PAGE 256u

struct tl_asks {
    enum tl_method method; /* one of tl_method_batches */
    struct tl_asks_item *item;
    size_t count;
    size_t cap;
    size_t answered;
    struct tl_early early;
    size_t started; /* questions that `early` has */
};

/* tl_asks_add copies a struct of `record`, and returns the number of the question, from 0. */
size_t tl_asks_add(struct tl_asks *asks, const struct tl_record *record, const void *question);
/* tl_asks_start sends the first batch and does not wait, so that the node works while the caller
 * does.  It is optional, and tl_asks_send or tl_asks_clear must follow. */
void tl_asks_start(struct tl_asks *asks, struct tl_client *client);
/* tl_asks_send asks what was added since the last time.  It fails only if the node does not
 * answer, or stays busy: a refusal is an answer.  It ends the life of the client's last reply. */
TL_MUST_USE enum tl_status tl_asks_send(struct tl_asks *asks, struct tl_client *client,
                                        struct tl_why *why);
/* tl_asks_take decodes an answer into a struct of `record`, which borrows from `asks`; or returns
 * the node's refusal. */
TL_MUST_USE enum tl_status tl_asks_take(const struct tl_asks *asks, size_t number,
                                        const struct tl_record *record, void *answer,
                                        struct tl_why *why);
/* The same answer, not decoded. */
struct tl_answer tl_asks_answer(const struct tl_asks *asks, size_t number);
/* tl_asks_clear frees everything.  Numbers then begin at 0 again. */
void tl_asks_clear(struct tl_asks *asks);

#endif

/* tl/api_batch.h -- BATCH: many questions of one method under one signature.
 *
 * Each question is the body that a request of that method would have.  The node admits the batch
 * as it would admit such a request, and then checks, logs and answers each question as if it had
 * come alone.  The read log names the questions' method, never BATCH.  The entries of a batch of
 * VAULT_GET reach the disk with one sync, before the reply leaves.
 *
 * Answers stand in the order of the questions.  A node may answer only the first so many, and at
 * least one, so that a batch neither holds up others nor outgrows a reply.  It has then not looked
 * at the rest, which the client asks again.  A reply with another status than TL_OK holds for every
 * question.  Part of tl/api.h, and as pure. */
#ifndef TL_API_BATCH_H
#define TL_API_BATCH_H

#include "tl/api.h"

#define TL_QUESTIONS_MAX 256u
/* A reply ends with the answer that takes it past this size. */
#define TL_ANSWERS_BYTES (1u << 20)

#define TL_QUESTIONS_FIELDS(FIELD, T)                                                              \
    FIELD(T, ENUM, method, TL_METHOD_MAX, &tl_method_names)                                        \
    FIELD(T, LIST, questions, TL_QUESTIONS_MAX, &tl_blob_record)
#define TL_ONE_ANSWER_FIELDS(FIELD, T)                                                             \
    FIELD(T, U8, status, TL_STATUS_COUNT - 1u, NULL) /* as in tl_reply */                          \
    FIELD(T, STR, reason, TL_API_REASON_MAX, NULL)                                                 \
    FIELD(T, BIN, body, TL_API_BYTES_MAX, NULL)
#define TL_ANSWERS_FIELDS(FIELD, T) FIELD(T, LIST, answers, TL_QUESTIONS_MAX, &tl_one_answer_record)

TL_DECLARE_RECORD(tl_questions, TL_QUESTIONS_FIELDS)
TL_DECLARE_RECORD(tl_one_answer, TL_ONE_ANSWER_FIELDS)
TL_DECLARE_RECORD(tl_answers, TL_ANSWERS_FIELDS)

/* tl_method_batches: CASE, HISTORY, PERMIT, ERASURES and VAULT_GET. */
bool tl_method_batches(enum tl_method method);

/* tl_request_unbatch gives a BATCH the method of its questions and an empty body, and returns the
 * questions (tl_blob), which borrow from the request's bytes.  It returns none, and changes
 * nothing, for any other request and for a BATCH that is malformed, empty or of another method. */
struct tl_list tl_request_unbatch(struct tl_request *request);

#endif

/* Keeps questions, sends them in batches, and keeps the answers. */
#include "asks.h"

#include "tl/api_batch.h"
#include "tl/check.h"
#include "tl/entry.h"

#include "base/mem.h"

/* The longest question is a PERMIT. */
#define QUESTION_BYTES (TL_ENTRY_BYTES_MAX + 16u)

struct tl_asks_item {
    enum tl_status status;
    char *bytes; /* the question; then the answer's body, or the reason for a refusal */
    size_t len;
};

static void drop(struct tl_asks_item *item)
{
    tl_mem_free_wiped(item->bytes, item->len);
}

static struct tl_asks_item item_of(enum tl_status status, struct tl_bytes bytes)
{
    return (struct tl_asks_item){
        status, tl_mem_copy(bytes.len > 0 ? (const char *)bytes.ptr : "", bytes.len), bytes.len};
}

size_t tl_asks_add(struct tl_asks *asks, const struct tl_record *record, const void *question)
{
    uint8_t room[QUESTION_BYTES];
    struct tl_buf buf = tl_buf(room, sizeof room);

    tl_record_write(record, question, &buf);
    TL_CHECK(!buf.full && tl_method_batches(asks->method));
    asks->item = tl_mem_grow(asks->item, &asks->cap, asks->count + 1u, sizeof *asks->item);
    asks->item[asks->count] = item_of(TL_OK, tl_buf_bytes(&buf));
    return asks->count++;
}

/* ---- sending ---- */

static struct tl_bytes bytes_at(const struct tl_asks *asks, size_t number)
{
    return tl_bytes(asks->item[number].bytes, asks->item[number].len);
}

static void keep_next(struct tl_asks *asks, enum tl_status status, struct tl_bytes bytes)
{
    struct tl_asks_item *item = &asks->item[asks->answered++];

    drop(item);
    *item = item_of(status, bytes);
}

/* A request failed, which had the next `count` questions. */
static enum tl_status keep_refusal(struct tl_asks *asks, size_t count, enum tl_status status,
                                   const struct tl_why *cause, struct tl_why *why)
{
    if (status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT || status == TL_ERR_FULL ||
        (status == TL_ERR_ENCODING && count > 1))
        return tl_why_set(why, status, "%s", cause->text);
    for (size_t i = 0; i < count; i++)
        keep_next(asks, status, tl_bytes_str(cause->text));
    return TL_OK;
}

static enum tl_status send_one(struct tl_asks *asks, struct tl_client *client, struct tl_why *why)
{
    struct tl_why cause = {0};
    struct tl_answer answer;
    const enum tl_status status =
        tl_client_ask(client, asks->method, bytes_at(asks, asks->answered), &answer, &cause);

    if (status != TL_OK)
        return keep_refusal(asks, 1, status, &cause, why);
    keep_next(asks, TL_OK, answer.body);
    return TL_OK;
}

static size_t next_count(const struct tl_asks *asks)
{
    const size_t left = asks->count - asks->answered;

    return left < TL_QUESTIONS_MAX ? left : TL_QUESTIONS_MAX;
}

/* Lists the next `count` questions.  The caller frees the memory that it returns. */
static void *batch_make(struct tl_questions *batch, const struct tl_asks *asks, size_t count)
{
    struct tl_buf list;
    size_t bytes = 0;

    *batch = (struct tl_questions){.method = (uint8_t)asks->method};
    for (size_t i = 0; i < count; i++)
        bytes += asks->item[asks->answered + i].len + 16u;
    list = tl_buf(tl_mem_new(bytes, 1), bytes);
    for (size_t i = 0; i < count; i++)
        tl_list_add(&batch->questions, &list, &tl_blob_record,
                    &(struct tl_blob){bytes_at(asks, asks->answered + i)});
    return list.ptr;
}

void tl_asks_start(struct tl_asks *asks, struct tl_client *client)
{
    struct tl_questions batch;
    void *memory;

    if (asks->started > 0 || next_count(asks) < 2)
        return;
    asks->started = next_count(asks);
    memory = batch_make(&batch, asks, asks->started);
    tl_early_send(&asks->early, client,
                  &(struct tl_exchange){TL_METHOD_BATCH, &tl_questions_record, &batch, NULL, NULL});
    tl_mem_free(memory);
}

static enum tl_status send_batch(struct tl_asks *asks, struct tl_client *client, struct tl_why *why)
{
    const size_t count = asks->started > 0 ? asks->started : next_count(asks);
    struct tl_questions batch;
    struct tl_why cause = {0};
    struct tl_one_answer one;
    struct tl_answers reply;
    void *memory = batch_make(&batch, asks, count);
    const enum tl_status status =
        tl_early_take(&asks->early, client,
                      &(struct tl_exchange){TL_METHOD_BATCH, &tl_questions_record, &batch,
                                            &tl_answers_record, &reply},
                      &cause);

    asks->started = 0;
    tl_mem_free(memory);
    if (status != TL_OK)
        return keep_refusal(asks, count, status, &cause, why);
    if (reply.answers.count == 0 || reply.answers.count > count)
        return tl_undecodable("BATCH", why);
    while (tl_list_next(&reply.answers, &tl_one_answer_record, &one))
        keep_next(asks, (enum tl_status)one.status, one.status == TL_OK ? one.body : one.reason);
    return TL_OK;
}

enum tl_status tl_asks_send(struct tl_asks *asks, struct tl_client *client, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    while (status == TL_OK && asks->answered < asks->count)
        status = asks->count - asks->answered == 1 ? send_one(asks, client, why)
                                                   : send_batch(asks, client, why);
    return status;
}

/* ---- answers ---- */

struct tl_answer tl_asks_answer(const struct tl_asks *asks, size_t number)
{
    TL_CHECK(number < asks->answered);
    if (asks->item[number].status != TL_OK)
        return (struct tl_answer){.status = asks->item[number].status};
    return (struct tl_answer){.body = bytes_at(asks, number)};
}

enum tl_status tl_asks_take(const struct tl_asks *asks, size_t number,
                            const struct tl_record *record, void *answer, struct tl_why *why)
{
    const struct tl_answer kept = tl_asks_answer(asks, number);

    if (kept.status != TL_OK)
        return tl_why_set(why, kept.status, "%s", asks->item[number].bytes);
    return tl_record_decode(record, answer, kept.body) == TL_OK ? TL_OK : tl_undecodable(NULL, why);
}

void tl_asks_clear(struct tl_asks *asks)
{
    tl_early_drop(&asks->early);
    for (size_t i = 0; i < asks->count; i++)
        drop(&asks->item[i]);
    tl_mem_free(asks->item);
    *asks = (struct tl_asks){.method = asks->method};
}

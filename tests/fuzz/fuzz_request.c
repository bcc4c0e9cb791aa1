/* What anybody can send to a node's client socket: opened only if signed, admitted
 * only for a key that may ask, now, of this member and ledger.  Requests that
 * decode are signed anew, so that they come that far. */
#include "fuzz.h"

#include "consortium.h"
#include "tl/api_batch.h"
#include "tl/check.h"

#include <string.h>

#define NOW_MS 1700000000000u

static uint8_t out_bytes[FUZZ_BYTES_MAX];
static uint8_t scratch_bytes[FUZZ_BYTES_MAX];

static bool same_key(const struct tl_pubkey *a, const struct tl_pubkey *b)
{
    return memcmp(a->b, b->b, sizeof a->b) == 0;
}

static enum tl_status standing(void *host, const struct tl_pubkey *key, struct tl_author *author)
{
    (void)host;
    if (!same_key(key, &consortium_four()->author_key[0]))
        return TL_ERR_DENIED;
    *author = (struct tl_author){.rights = TL_RIGHT_READ};
    return TL_OK;
}

/* A batch becomes a request of its questions' method, or stays as it is. */
static struct tl_request unbatched(const struct tl_request *sent)
{
    struct tl_request request = *sent;
    struct tl_list questions = tl_request_unbatch(&request);
    const uint32_t count = questions.count;
    struct tl_blob question;
    uint32_t seen = 0;

    if (count == 0) {
        TL_CHECK(request.method == sent->method && tl_bytes_eq(request.body, sent->body));
        return request;
    }
    TL_CHECK(sent->method == TL_METHOD_BATCH && count <= TL_QUESTIONS_MAX);
    TL_CHECK(tl_method_batches((enum tl_method)request.method));
    while (tl_list_next(&questions, &tl_blob_record, &question))
        seen++;
    TL_CHECK(seen == count);
    return request;
}

static void admit(const struct tl_request *sent)
{
    const struct tl_request opened = unbatched(sent);
    const struct tl_request *request = &opened;
    const struct consortium *c = consortium_four();
    struct tl_asked asked = {.chain_id = &c->chain_id, .now_ms = NOW_MS, .standing = standing};
    struct tl_member member;
    struct tl_author author;
    const char *why = NULL;

    TL_CHECK(tl_genesis_member(&c->genesis, 0, &member));
    asked.member = member.id;
    if (tl_request_admit(request, &asked, &author, &why) != TL_OK) {
        TL_CHECK(why != NULL);
        return;
    }
    TL_CHECK(same_key(&request->key, &c->author_key[0]));
    TL_CHECK(tl_bytes_eq(request->to, member.id) && tl_hash_eq(&request->chain_id, &c->chain_id));
    TL_CHECK(request->time_ms + TL_API_WINDOW_MS >= NOW_MS);
    TL_CHECK(request->time_ms <= NOW_MS + TL_API_WINDOW_MS);
    TL_CHECK((tl_method_rights((enum tl_method)request->method) & TL_RIGHT_READ) != 0);
}

static void sign_anew(struct tl_request *request)
{
    struct tl_buf scratch = tl_buf(scratch_bytes, sizeof scratch_bytes);
    struct tl_buf out = tl_buf(out_bytes, sizeof out_bytes);
    struct tl_request opened;

    if (tl_request_seal(&out, &scratch, request, &consortium_four()->author[0]) != TL_OK)
        return;
    /* Another key's name on it, or the right one. */
    if (!same_key(&request->key, &consortium_four()->author_key[0])) {
        TL_CHECK(tl_request_open(&opened, tl_buf_bytes(&out)) != TL_OK);
        request->key = consortium_four()->author_key[0];
        sign_anew(request);
        return;
    }
    TL_CHECK(tl_request_open(&opened, tl_buf_bytes(&out)) == TL_OK);
    TL_CHECK(opened.nonce == request->nonce && opened.method == request->method);
    TL_CHECK(tl_bytes_eq(opened.body, request->body));
    admit(&opened);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_request request;

    if (size > sizeof out_bytes / 2)
        return 0;
    if (tl_request_open(&request, tl_bytes(data, size)) == TL_OK)
        admit(&request);
    if (tl_record_decode(&tl_request_record, &request, tl_bytes(data, size)) == TL_OK)
        sign_anew(&request);
    return 0;
}

static struct tl_bytes batch_of(struct gen *gen, struct tl_bytes question, struct tl_buf out)
{
    uint8_t room[512];
    struct tl_buf list = tl_buf(room, sizeof room);
    struct tl_questions batch = {.method = (uint8_t)(1 + gen_below(gen, TL_METHOD_MAX))};

    for (uint64_t left = gen_below(gen, 5); left > 0; left--)
        tl_list_add(&batch.questions, &list, &tl_blob_record, &(struct tl_blob){question});
    tl_record_write(&tl_questions_record, &batch, &out);
    return tl_buf_bytes(&out);
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    const struct consortium *c = consortium_four();
    struct tl_buf buf = tl_buf(out, cap);
    uint8_t body[100];
    uint8_t batch[600];
    struct tl_member member;
    struct tl_request request = {.chain_id = c->chain_id,
                                 .key = c->author_key[gen_below(gen, 2)],
                                 .time_ms = NOW_MS - 2u * TL_API_WINDOW_MS,
                                 .nonce = gen_u64(gen)};

    TL_CHECK(tl_genesis_member(&c->genesis, (uint32_t)gen_below(gen, 2), &member));
    gen_bytes(gen, body, sizeof body);
    request.time_ms += gen_below(gen, 4u * TL_API_WINDOW_MS);
    request.to = member.id;
    request.method = (uint8_t)(1 + gen_below(gen, TL_METHOD_MAX));
    request.body = tl_bytes(body, (size_t)gen_below(gen, sizeof body));
    if (gen_below(gen, 3) == 0) {
        request.method = TL_METHOD_BATCH;
        request.body = batch_of(gen, request.body, tl_buf(batch, sizeof batch));
    }
    tl_record_write(&tl_request_record, &request, &buf);
    TL_CHECK(!buf.full);
    return buf.len;
}

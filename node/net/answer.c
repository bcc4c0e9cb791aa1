/* Answers to clients. */
#include "node.h"

#include "tl/check.h"
#include "tl/clock.h"

/* A read that damage has failed may have been taken for a key that is absent.  So no answer that
 * was made since counts, whatever it says. */
static struct tl_reply unless_damaged(const struct tl_node *node, const struct tl_reply *reply)
{
    const char *remedy =
        tl_damage_remedy(node->damage.alarms & (TL_DAMAGE_LEDGER | TL_DAMAGE_NO_ROOM));

    if (node->damage.reads == node->damage.reads_before)
        return *reply;
    return (struct tl_reply){
        .nonce = reply->nonce,
        .status = TL_ERR_STORE,
        .reason = tl_bytes_str(remedy[0] != '\0'
                                   ? remedy
                                   : "the node's ledger is damaged, and the node is repairing it; "
                                     "try again later, or use another member's node")};
}

void tl_answer(struct tl_node *node, uint64_t conversation, const struct tl_reply *reply)
{
    struct tl_buf buf = tl_buf(node->scratch, TL_API_BYTES_MAX);
    const struct tl_reply sent = unless_damaged(node, reply);

    tl_reply_write(&buf, &sent);
    if (sent.status != TL_OK)
        node->count.requests_refused++;
    node->answered_ms = tl_clock_mono_ms();
    tl_api_answer(node->api, conversation, tl_buf_bytes(&buf));
}

struct tl_bytes tl_submitted_encode(uint8_t *bytes, size_t cap, const struct tl_hash *id,
                                    const struct tl_place *place, struct tl_bytes promise)
{
    struct tl_submitted body = {.envelope = *id, .promise = promise};
    struct tl_buf buf = tl_buf(bytes, cap);

    if (place != NULL) {
        body.final = true;
        body.height = place->height;
        body.first_leaf = place->first_leaf;
        body.leaves = place->leaves;
    }
    tl_record_write(&tl_submitted_record, &body, &buf);
    TL_CHECK(!buf.full);
    return tl_buf_bytes(&buf);
}

void tl_answer_place(struct tl_node *node, uint64_t conversation, uint64_t nonce,
                     const struct tl_place *place)
{
    struct tl_reply reply = {.nonce = nonce, .status = TL_OK};
    uint8_t bytes[128];

    reply.body = tl_submitted_encode(bytes, sizeof bytes, &place->envelope, place, TL_BYTES_NONE);
    tl_answer(node, conversation, &reply);
}

/* Clients: one per member, each sends its envelopes one after the other until it
 * is told that the one at hand is final. */
#include "sim.h"

#include "tl/check.h"

#include <stdio.h>

#define PATIENCE 4000u

static void next_envelope(struct sim *sim, uint32_t index)
{
    static uint8_t list[TL_ENVELOPE_BYTES_MAX];
    const struct consortium *c = &sim->consortium;
    struct client *client = &sim->client[index];
    struct tl_buf entries = tl_buf(list, sizeof list);
    struct tl_envelope envelope = {.author = c->author_key[index], .sequence = ++client->sequence};
    struct tl_buf out = tl_buf(client->bytes, sizeof client->bytes);

    envelope.entries = workload_write(sim, index, &entries);
    tl_envelope_seal(&envelope, &c->chain_id, &c->author[index]);
    tl_record_write(&tl_envelope_record, &envelope, &out);
    TL_CHECK(!out.full && !entries.full);
    client->len = out.len;
    tl_envelope_id(&client->id, &envelope, &c->chain_id);
}

static void ask(struct sim *sim, uint32_t index, struct host *host)
{
    static uint8_t scratch_bytes[32768];
    static uint8_t body_bytes[32768];
    static uint8_t frame_bytes[65536];
    const struct consortium *c = &sim->consortium;
    struct client *client = &sim->client[index];
    struct tl_submit submit = {.envelope = tl_bytes(client->bytes, client->len),
                               .wait = TL_WAIT_FINAL,
                               .timeout_ms = PATIENCE};
    struct tl_buf scratch = tl_buf(scratch_bytes, sizeof scratch_bytes);
    struct tl_buf body = tl_buf(body_bytes, sizeof body_bytes);
    struct tl_buf frame = tl_buf(frame_bytes, sizeof frame_bytes);
    struct tl_member member;
    struct tl_request request = {.chain_id = c->chain_id,
                                 .key = c->author_key[index],
                                 .time_ms = EPOCH_MS + 60000 + sim->now_ms,
                                 .method = TL_METHOD_SUBMIT};
    struct tl_mail *mail;

    TL_CHECK(tl_genesis_member(&sim->everyone, host->member, &member));
    tl_record_write(&tl_submit_record, &submit, &body);
    request.to = member.id;
    request.nonce = client->nonce = chance(sim, UINT64_MAX);
    request.body = tl_buf_bytes(&body);
    TL_CHECK(tl_request_seal(&frame, &scratch, &request, &c->author[index]) == TL_OK);
    mail = tl_mail_new(TL_MAIL_REQUEST, TL_MAIL_CLIENTS, tl_buf_bytes(&frame));
    mail->number = ++sim->conversations * TL_MEMBERS_MAX + index;
    TL_CHECK(tl_mailbox_post(&host->mailbox, mail));
}

static bool finished(const struct sim *sim, uint32_t index)
{
    return sim->client[index].sequence > sim->options.envelopes;
}

/* Who may not write waits in vain. */
bool clients_done(const struct sim *sim)
{
    struct shape shape = shape_of(&sim->options, sim->epoch);

    for (uint32_t i = 0; i < sim->options.members; i++) {
        if (!finished(sim, i) && (shape.voters >> i & 1u) != 0)
            return false;
    }
    return true;
}

/* Looks after itself every so often: asks again, elsewhere, when no answer came. */
void client_turn(struct sim *sim, uint32_t index)
{
    struct client *client = &sim->client[index];

    if (finished(sim, index))
        return;
    happen(sim, CLIENT, 50 + chance(sim, 400))->host = index;
    if (client->sequence == 0)
        next_envelope(sim, index);
    if (client->waiting && sim->now_ms < client->asked_ms + PATIENCE + 500)
        return;
    for (uint32_t i = 0; i < sim->hosts; i++) {
        struct host *host = &sim->host[client->next_host++ % sim->hosts];

        /* A client knows better than to trust a liar: it would never be sure. */
        if (host->node == NULL || !host_is_honest(host))
            continue;
        client->waiting = true;
        client->asked_ms = sim->now_ms;
        ask(sim, index, host);
        client->next_host += (uint32_t)chance(sim, 2);
        return;
    }
}

void client_hears(struct sim *sim, uint32_t index, struct tl_bytes bytes)
{
    struct client *client = &sim->client[index];
    struct tl_submitted submitted = {.final = false};
    struct tl_reply reply;

    TL_CHECK(tl_record_decode(&tl_reply_record, &reply, bytes) == TL_OK);
    if (reply.nonce != client->nonce || !client->waiting)
        return;
    record(sim, "answer", index, reply.status, TL_BYTES_NONE);
    client->waiting = false;
    if (reply.status == TL_OK)
        TL_CHECK(tl_record_decode(&tl_submitted_record, &submitted, reply.body) == TL_OK);
    /* A node that took a snapshot knows that it is recorded, not where. */
    if (submitted.final || reply.status == TL_ERR_SEQUENCE) {
        next_envelope(sim, index);
        sim->result.done_ms = sim->now_ms;
    } else if (sim->verbose) {
        (void)printf("%8llu client %u: %.*s\n", (unsigned long long)sim->now_ms, index,
                     (int)reply.reason.len, (const char *)reply.reason.ptr);
    }
}

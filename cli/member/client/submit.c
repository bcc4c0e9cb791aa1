/* Packs entries into signed envelopes and keeps several under way, in sequence. */
#include "submit.h"

#include "tl/check.h"
#include "tl/envelope.h"

#include "base/mem.h"
#include "base/tell.h"
#include "entry_guard.h"
#include "for_guest.h"
#include "key_turn.h"
#include "outcome.h"
#include "promises.h"
#include "rules_needed.h"
#include "tl/clock.h"

#define WINDOW     12u /* envelopes under way; slot 0 stays free for questions */
#define BODY_BYTES (TL_ENVELOPE_BYTES_MAX + 1024u)
/* The first answer may come before that of the envelope ahead of it, without a promise. */
#define PROMISE_ASKS 2u
/* A node does not tell those who wait that another envelope took their number.  Small envelopes are
 * cheap to send again, so they ask this often. */
#define SMALL_BYTES   (16u * 1024u)
#define SMALL_WAIT_MS 3000u
#define WEIGHT_MAX    (TL_BLOCK_FILL_BYTES / 3u)

/* One envelope under way, kept until it is final. */
struct flight {
    uint8_t *body; /* encoded tl_submit */
    size_t len;
    uint32_t entries;
    uint64_t sequence;
    struct tl_hash id;
    uint64_t epoch; /* the newest known when it was made */
    bool sent;
    bool maybe_taken; /* some node may have admitted it */
    uint32_t asked;   /* times a promise was asked for; of no use once it is PROMISE_ASKS */
};

static_assert(WINDOW < TL_CLIENT_SLOTS, "the first slot stays free");

struct tl_submitter {
    struct tl_client *client;
    uint32_t batch;
    uint64_t sequence; /* of the next envelope */
    struct tl_key_turn turn;
    bool has_turn;
    bool counts_deferred;
    enum tl_entry_origin origin;
    struct flight flight[WINDOW];
    uint32_t first; /* oldest under way */
    uint32_t count;
    uint8_t *list_memory;
    struct tl_buf list_buf;
    struct tl_list list;
    size_t weight; /* of the gathered entries: tl_submitter_weigh */
    uint8_t *envelope;
    const char *promises;    /* directory, or NULL */
    struct tl_epochs epochs; /* that promises are verified by */
    struct tl_submitted_counts done;
    struct tl_submitted_span *span;
    size_t spans;
    size_t span_cap;
    size_t counted; /* spans whose deferrals are in `done` */
};

static uint64_t patience_ms(const struct tl_submitter *s)
{
    return tl_client_config(s->client)->timeout_ms;
}

static enum tl_status turn_take(struct tl_submitter *s, struct tl_why *why)
{
    uint64_t recorded;
    enum tl_status status = tl_key_turn_take(&s->turn, s->client, &recorded, why);

    s->has_turn = status == TL_OK;
    if (s->has_turn)
        s->sequence = recorded + 1u;
    return status;
}

static void turn_end(struct tl_submitter *s)
{
    if (s->has_turn)
        tl_key_turn_end(&s->turn);
    s->has_turn = false;
}

struct tl_submitter *tl_submitter_bare(struct tl_client *client)
{
    struct tl_submitter *s = tl_mem_new(1, sizeof *s);

    s->client = client;
    s->batch = TL_ENVELOPE_ENTRIES_MAX;
    s->list_memory = tl_mem_new(TL_ENVELOPE_BYTES_MAX, 1);
    s->list_buf = tl_buf(s->list_memory, TL_ENVELOPE_BYTES_MAX);
    s->envelope = tl_mem_new(TL_ENVELOPE_BYTES_MAX, 1);
    return s;
}

enum tl_status tl_submitter_open(struct tl_submitter **out, struct tl_client *client,
                                 uint32_t batch, struct tl_why *why)
{
    struct tl_submitter *s = tl_submitter_bare(client);
    enum tl_status status;

    *out = NULL;
    s->batch = batch < 1 || batch > TL_ENVELOPE_ENTRIES_MAX ? TL_ENVELOPE_ENTRIES_MAX : batch;
    s->counts_deferred = true;
    /* The caller may read for a long time before it writes, so the turn is not kept. */
    status = turn_take(s, why);
    turn_end(s);
    if (status != TL_OK) {
        tl_submitter_close(s);
        return status;
    }
    *out = s;
    return TL_OK;
}

void tl_submitter_close(struct tl_submitter *s)
{
    if (s == NULL)
        return;
    turn_end(s);
    for (uint32_t i = 0; i < WINDOW; i++)
        tl_mem_free(s->flight[i].body);
    tl_mem_free(s->list_memory);
    tl_mem_free(s->envelope);
    tl_epochs_free(&s->epochs);
    tl_mem_free(s->span);
    tl_mem_free(s);
}

enum tl_status tl_submitter_promises(struct tl_submitter *s, const char *dir, struct tl_why *why)
{
    s->promises = dir;
    tl_epochs_free(&s->epochs);
    return dir == NULL ? TL_OK : tl_epochs_node(&s->epochs, s->client, why);
}

void tl_submitter_for_import(struct tl_submitter *s)
{
    s->origin = TL_ENTRY_OF_IMPORT;
}

const struct tl_submitted_counts *tl_submitter_counts(const struct tl_submitter *s)
{
    return &s->done;
}

const struct tl_submitted_span *tl_submitter_spans(const struct tl_submitter *s, size_t *count)
{
    *count = s->spans;
    return s->span;
}

struct tl_client *tl_submitter_client(const struct tl_submitter *s)
{
    return s->client;
}

static void span_add(struct tl_submitter *s, const struct tl_submitted *reply, uint32_t entries)
{
    TL_APPEND(s->span, s->spans, s->span_cap,
              (struct tl_submitted_span){reply->height, reply->first_leaf, reply->leaves, entries});
}

static uint32_t slot_of(const struct tl_submitter *s, const struct flight *flight)
{
    return 1u + (uint32_t)(flight - s->flight);
}

static void flight_send(struct tl_submitter *s, struct flight *flight)
{
    flight->sent = tl_client_start(s->client, slot_of(s, flight), TL_METHOD_SUBMIT,
                                   tl_bytes(flight->body, flight->len)) == TL_OK;
}

static bool try_again(enum tl_status status)
{
    return status == TL_ERR_FULL || status == TL_ERR_UNREACHABLE || status == TL_ERR_TIMEOUT ||
           status == TL_ERR_SEQUENCE || status == TL_ERR_NO_QUORUM || status == TL_ERR_STALE;
}

static bool wants_promise(const struct tl_submitter *s, const struct flight *flight)
{
    return s->promises != NULL && flight->asked < PROMISE_ASKS;
}

/* Says in the body at hand when the node is to answer. */
static void flight_wait_for(struct tl_submitter *s, struct flight *flight, enum tl_wait wait)
{
    struct tl_buf buf = tl_buf(s->envelope, TL_ENVELOPE_BYTES_MAX);
    struct tl_submit submit;

    TL_CHECK(tl_record_decode(&tl_submit_record, &submit, tl_bytes(flight->body, flight->len)) ==
             TL_OK);
    submit.wait = (uint8_t)wait;
    tl_record_write(&tl_submit_record, &submit, &buf);
    TL_CHECK(!buf.full);
    memcpy(flight->body, buf.ptr, buf.len);
    flight->len = buf.len;
}

/* Keeps the promise of an envelope that was admitted; what comes next is to wait
 * for finality. */
static enum tl_status flight_promised(struct tl_submitter *s, struct flight *flight,
                                      struct tl_bytes body, struct tl_why *why)
{
    struct tl_promise_wish wish = {s->client, flight->epoch, flight->sequence, flight->id};
    struct tl_submitted reply;
    enum tl_status status = TL_OK;

    if (tl_record_decode(&tl_submitted_record, &reply, body) != TL_OK)
        return tl_undecodable(NULL, why);
    flight->asked++;
    if (reply.promise.len != 0) {
        status = tl_promise_keep(s->promises, &wish, reply.promise, &s->epochs, why);
        s->done.promises += status == TL_OK;
        flight->asked = PROMISE_ASKS;
    } else if (!reply.final && flight->asked == PROMISE_ASKS) {
        tl_warn(tl_client_listener(s->client), NULL,
                "the node gave no inclusion commitment for batch %llu; another member may",
                (unsigned long long)flight->sequence);
    }
    if (reply.final)
        flight->asked = PROMISE_ASKS;
    if (flight->asked == PROMISE_ASKS)
        flight_wait_for(s, flight, TL_WAIT_FINAL);
    return status;
}

static enum tl_status flight_note(struct tl_submitter *s, struct flight *flight,
                                  struct tl_bytes body, struct tl_why *why)
{
    struct tl_submitted reply;

    if (tl_record_decode(&tl_submitted_record, &reply, body) != TL_OK)
        return tl_undecodable(NULL, why);
    s->done.envelopes++;
    s->done.entries += flight->entries;
    s->done.height = reply.height;
    s->done.first_leaf = reply.first_leaf;
    s->done.leaves = reply.leaves;
    if (s->counts_deferred && reply.leaves > flight->entries)
        span_add(s, &reply, flight->entries);
    s->first = (s->first + 1u) % WINDOW;
    s->count--;
    return TL_OK;
}

static enum tl_status envelope_make(struct tl_submitter *s, struct flight *flight,
                                    struct tl_list entries, struct tl_why *why)
{
    const struct tl_client_config *config = tl_client_config(s->client);
    struct tl_envelope envelope = {
        .author = config->key->pub, .sequence = s->sequence, .entries = entries};
    struct tl_buf bytes = tl_buf(s->envelope, TL_ENVELOPE_BYTES_MAX);
    struct tl_buf body = tl_buf(flight->body, BODY_BYTES);
    uint32_t wait_ms =
        config->timeout_ms < TL_API_WAIT_MS_MAX ? config->timeout_ms : TL_API_WAIT_MS_MAX;
    struct tl_submit submit = {.wait = s->promises == NULL ? TL_WAIT_FINAL : TL_WAIT_ADMITTED,
                               .timeout_ms = wait_ms};

    if (entries.raw.len < SMALL_BYTES && wait_ms > SMALL_WAIT_MS)
        submit.timeout_ms = SMALL_WAIT_MS;
    tl_envelope_seal(&envelope, &config->genesis->chain_id, &config->key->sec);
    tl_record_write(&tl_envelope_record, &envelope, &bytes);
    /* Before the body is written: the entries may lie in it. */
    tl_envelope_id(&flight->id, &envelope, &config->genesis->chain_id);
    submit.envelope = tl_buf_bytes(&bytes);
    tl_record_write(&tl_submit_record, &submit, &body);
    if (bytes.full || body.full)
        return tl_why_set(why, TL_ERR_LIMIT, "an entry is too long for a batch");
    flight->len = body.len;
    flight->entries = entries.count;
    flight->maybe_taken = false;
    flight->sequence = envelope.sequence;
    flight->epoch = s->epochs.links.count;
    flight->asked = 0;
    return TL_OK;
}

/* TL_ERR_SEQUENCE also answers an envelope that is too far ahead, which time mends. */
static bool number_is_lost(struct tl_submitter *s, const struct flight *flight,
                           enum tl_status status)
{
    struct tl_sequence_reply reply;
    struct tl_why ignored;

    if (status != TL_ERR_SEQUENCE)
        return status == TL_ERR_CONFLICT;
    return tl_key_sequence(s->client, &reply, &ignored) == TL_OK &&
           reply.recorded >= flight->sequence;
}

/* Signing the entries again is safe only if the first signature can never be recorded and no later
 * envelope can overtake them.  Another member's node could lie about the first. */
static bool may_renumber(const struct tl_submitter *s, const struct flight *flight)
{
    return !flight->maybe_taken && s->count == 1 &&
           strcmp(tl_client_member(s->client), tl_client_config(s->client)->key->member) == 0;
}

static enum tl_status flight_renumber(struct tl_submitter *s, struct flight *flight,
                                      uint64_t end_ms, struct tl_why *why)
{
    struct tl_submit submit;
    struct tl_envelope envelope;
    enum tl_status status;

    if (!may_renumber(s, flight) || tl_clock_mono_ms() > end_ms)
        return tl_why_set(why, TL_ERR_SEQUENCE,
                          TL_KEY_IN_USE ": sequence %llu is taken; check what is recorded before "
                                        "you try again, and give each program its own key",
                          (unsigned long long)flight->sequence);
    turn_end(s);
    status = turn_take(s, why);
    if (status != TL_OK)
        return status;
    TL_CHECK(tl_record_decode(&tl_submit_record, &submit, tl_bytes(flight->body, flight->len)) ==
             TL_OK);
    TL_CHECK(tl_record_decode(&tl_envelope_record, &envelope, submit.envelope) == TL_OK);
    status = envelope_make(s, flight, envelope.entries, why);
    if (status == TL_OK)
        s->sequence++;
    return status;
}

static bool is_about_content(enum tl_status status)
{
    return status == TL_ERR_DENIED || status == TL_ERR_REFUSED || status == TL_ERR_RANGE ||
           status == TL_ERR_LIMIT;
}

static struct tl_answer flight_answer(struct tl_submitter *s, struct flight *flight,
                                      struct tl_why *why)
{
    struct tl_answer answer = {.status = TL_ERR_UNREACHABLE};

    if (flight->sent)
        answer = tl_client_finish(s->client, slot_of(s, flight), why);
    else
        (void)tl_why_set(why, TL_ERR_UNREACHABLE, "cannot reach the node");
    s->done.refused = !flight->maybe_taken && is_about_content(answer.status);
    if (answer.status != TL_ERR_CONFLICT && answer.status != TL_ERR_SEQUENCE)
        flight->maybe_taken = true;
    return answer;
}

/* Waits until the oldest envelope is final, sending it again while that can
 * help. */
static enum tl_status oldest_finish(struct tl_submitter *s, struct tl_why *why)
{
    struct flight *flight = &s->flight[s->first];
    uint64_t end_ms = tl_clock_mono_ms() + 2u * patience_ms(s);

    for (;;) {
        struct tl_answer answer = flight_answer(s, flight, why);
        enum tl_status status = TL_OK;

        if (answer.status == TL_OK && !wants_promise(s, flight))
            return flight_note(s, flight, answer.body, why);
        if (answer.status == TL_OK)
            status = flight_promised(s, flight, answer.body, why);
        else if (number_is_lost(s, flight, answer.status))
            status = flight_renumber(s, flight, end_ms, why);
        else if (!try_again(answer.status) || tl_clock_mono_ms() > end_ms)
            status = answer.status;
        else
            tl_clock_sleep_ms(answer.retry_ms > 0 && answer.retry_ms < 1000u ? answer.retry_ms
                                                                             : 20u);
        if (status != TL_OK)
            return status;
        (void)tl_why_set(why, TL_OK, "%s", ""); /* what is retried is no failure */
        flight_send(s, flight);
    }
}

static enum tl_status envelope_send(struct tl_submitter *s, struct tl_why *why)
{
    struct flight *flight;
    enum tl_status status = s->count == WINDOW ? oldest_finish(s, why) : TL_OK;

    if (status == TL_OK && !s->has_turn)
        status = turn_take(s, why);
    if (status != TL_OK)
        return status;
    flight = &s->flight[(s->first + s->count) % WINDOW];
    if (flight->body == NULL) /* most submitters send one envelope */
        flight->body = tl_mem_new(BODY_BYTES, 1);
    s->list.raw = tl_buf_bytes(&s->list_buf);
    status = envelope_make(s, flight, s->list, why);
    if (status != TL_OK)
        return status;
    s->count++;
    s->sequence++;
    s->list = (struct tl_list){0};
    s->weight = 0;
    s->list_buf = tl_buf(s->list_memory, TL_ENVELOPE_BYTES_MAX);
    flight_send(s, flight);
    return TL_OK;
}

static enum tl_status gather(struct tl_submitter *s, struct tl_bytes entry, struct tl_why *why)
{
    struct tl_entry_bytes item = {entry};
    enum tl_status status = tl_entry_guard(entry, why);

    if (status == TL_OK)
        status = tl_rules_admit(s->client, entry, s->origin, why);
    if (status == TL_OK && s->list.count > 0 &&
        s->list_buf.len + entry.len + TL_SUBMIT_ENTRY_OVERHEAD > TL_SUBMIT_BYTES)
        status = envelope_send(s, why);
    if (status != TL_OK)
        return status;
    tl_list_add(&s->list, &s->list_buf, &tl_entry_bytes_record, &item);
    if (s->weight <= WEIGHT_MAX)
        return s->list.count == s->batch ? envelope_send(s, why) : TL_OK;
    /* A leader would put several such envelopes into one block, and take too long over it. */
    status = envelope_send(s, why);
    while (status == TL_OK && s->count > 0)
        status = oldest_finish(s, why);
    return status;
}

void tl_submitter_weigh(struct tl_submitter *s, size_t bytes)
{
    s->weight += bytes;
}

enum tl_status tl_submitter_add(struct tl_submitter *s, struct tl_bytes entry, struct tl_why *why)
{
    const uint32_t guest = tl_client_guest(s->client);
    const size_t cap = entry.len + TL_FOR_GUEST_BYTES;
    struct tl_buf named;
    enum tl_status status;

    if (guest == 0)
        return gather(s, entry, why);
    named = tl_buf(tl_mem_new(cap, 1), cap);
    status = tl_entry_for_guest(&named, entry, guest, why);
    if (status == TL_OK)
        status = gather(s, tl_buf_bytes(&named), why);
    tl_mem_free(named.ptr);
    return status;
}

/* Only when nothing is under way: a busy node answers between two blocks, and would run out of
 * envelopes while each question waits. */
static enum tl_status count_deferred(struct tl_submitter *s, struct tl_why *why)
{
    for (; s->counted < s->spans; s->counted++) {
        const struct tl_submitted_span *span = &s->span[s->counted];
        const struct tl_submitted reply = {.first_leaf = span->first_leaf, .leaves = span->leaves};
        uint64_t deferred = 0;
        const enum tl_status status =
            tl_outcome_deferred(s->client, &reply, span->entries, &deferred, why);

        if (status != TL_OK)
            return tl_why_wrap(why, status, "the batch is final, but its result cannot be read");
        s->done.deferred += deferred;
    }
    return TL_OK;
}

enum tl_status tl_submitter_flush(struct tl_submitter *s, struct tl_why *why)
{
    enum tl_status status = s->list.count > 0 ? envelope_send(s, why) : TL_OK;

    while (status == TL_OK && s->count > 0)
        status = oldest_finish(s, why);
    if (status == TL_OK)
        turn_end(s);
    return status == TL_OK ? count_deferred(s, why) : status;
}

enum tl_status tl_submit_one(struct tl_client *client, struct tl_bytes entry,
                             struct tl_submitted_counts *counts, struct tl_why *why)
{
    struct tl_submitter *s = NULL;
    enum tl_status status = tl_submitter_open(&s, client, 1, why);

    if (status == TL_OK)
        status = tl_submitter_add(s, entry, why);
    if (status == TL_OK)
        status = tl_submitter_flush(s, why);
    if (status == TL_OK)
        status = tl_outcome_repeated(client, &s->done, entry, why);
    if (status == TL_OK)
        *counts = s->done;
    tl_submitter_close(s);
    return status;
}

/* Sends a batch of writes in as few envelopes as it can, one at a time and in order. */
#include "waiting_rows.h"

#include "client/for_guest.h"
#include "workspace/follow.h"

struct batch {
    struct tl_client *client;
    struct tl_write **next; /* the first that is not final and has not failed */
    size_t left;
    size_t most;   /* entries in the next envelope, unless one operation has more */
    size_t widest; /* what `most` grows back to */
};

/* How many writes the next envelope takes.  It divides an operation only if that fits in none. */
static size_t cut(const struct batch *b)
{
    size_t whole = 0; /* the last place between two operations */
    size_t bytes = 0;
    const size_t added = tl_client_guest(b->client) != 0 ? TL_FOR_GUEST_BYTES : 0;

    for (size_t i = 0; i < b->left; i++) {
        const struct tl_write *write = b->next[i];

        whole = write->joined ? whole : i;
        bytes += write->entry.len + added + TL_SUBMIT_ENTRY_OVERHEAD;
        if (whole > 0 && (i >= b->most || write->promises != b->next[0]->promises))
            return whole;
        if (i == TL_ENVELOPE_ENTRIES_MAX || bytes > TL_SUBMIT_BYTES)
            return whole > 0 ? whole : i;
    }
    return b->left;
}

static bool is_shared(const struct batch *b, size_t count)
{
    for (size_t i = 1; i < count; i++)
        if (!b->next[i]->joined)
            return true;
    return false;
}

/* Fails `count` writes, and the rest of the last one's operation. */
static void fail(struct batch *b, size_t count, enum tl_status status, const struct tl_why *why)
{
    for (size_t i = 0; b->left > 0 && (i < count || b->next[0]->joined); i++) {
        b->next[0]->status = status;
        b->next[0]->why = *why;
        b->next++;
        b->left--;
    }
}

/* Later entries must not overtake those whose fate is not known. */
static void give_up(struct batch *b, size_t count, enum tl_status status, struct tl_why *why)
{
    fail(b, count, status, why);
    (void)tl_why_wrap(why, status, "the entry was not sent, because an earlier one failed");
    fail(b, b->left, status, why);
}

static enum tl_status submit(const struct batch *b, size_t count, struct tl_submitted_counts *done,
                             struct tl_why *why)
{
    struct tl_submitter *submitter = tl_submitter_bare(b->client);
    enum tl_status status = tl_submitter_promises(submitter, b->next[0]->promises, why);

    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = tl_submitter_add(submitter, b->next[i]->entry, why);
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, why);
    *done = *tl_submitter_counts(submitter);
    tl_submitter_close(submitter);
    return status;
}

/* Deferred entries are the last of their envelope, so they lead the next.  The contract never
 * defers an envelope's first entry. */
static void finish(struct batch *b, size_t count, const struct tl_submitted_counts *done)
{
    struct tl_why why = {0};
    const enum tl_status status = tl_writes_read(b->client, done, b->next, count, &why);

    if (status != TL_OK) {
        (void)tl_why_wrap(&why, status,
                          "the entry is final at height %" PRIu64 ", but its result cannot be read",
                          done->height);
        give_up(b, count, status, &why);
        return;
    }
    while (count > 1 && b->next[count - 1u]->found.deferred)
        count--;
    tl_writes_judge(b->client, b->next, count);
    b->next += count;
    b->left -= count;
    b->most = 2u * b->most < b->widest ? 2u * b->most : b->widest;
}

static void send_envelope(struct batch *b)
{
    const size_t count = cut(b);
    struct tl_submitted_counts done = {0};
    struct tl_why why = {0};
    const enum tl_status status = submit(b, count, &done, &why);

    (void)tl_why_wrap(&why, status, "cannot submit the %s",
                      b->next[0]->quiet && !is_shared(b, count) ? "entries" : "entry");
    if (status == TL_OK)
        finish(b, count, &done);
    else if (!done.refused)
        give_up(b, count, status, &why);
    else if (is_shared(b, count))
        b->most = count / 2u; /* one entry makes the node refuse all, so look for it by halves */
    else
        fail(b, count, status, &why);
}

void tl_writes_submit(struct tl_client *client, struct tl_write **writes, size_t count,
                      size_t widest)
{
    struct batch b = {client, writes, count, widest, widest};

    while (b.left > 0)
        send_envelope(&b);
}

void tl_writes_run(struct tl_workspace *ws, struct tl_write **writes, size_t count)
{
    struct tl_waiting_batch waiting;
    size_t sound = 0;

    tl_writes_encode(ws, writes, count);
    for (size_t i = 0; i < count; i++)
        if (writes[i]->status == TL_OK)
            writes[sound++] = writes[i];
    tl_waiting_begin(&waiting, ws, writes, sound);
    /* A key that cannot read knows only where an envelope begins. */
    tl_writes_submit(ws->client, writes, sound,
                     sound > 1 && !tl_workspace_may(ws, TL_RIGHT_READ) ? 1
                                                                       : TL_ENVELOPE_ENTRIES_MAX);
    tl_waiting_end(&waiting);
}

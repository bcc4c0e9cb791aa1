/* Keeps several emails under way while the next ones are written.
 *
 *   ready ──► flying ──► landed
 *
 * A ready message is written, and has left no trace.  It is checked and claimed only when a
 * connection is free for it, so news can stop it until then, and a crash leaves it due.  Each turn
 * has one round of requests to the node, and one transaction for the results and the new claims.
 * Every other kind of message takes the same turns alone. */
#include "private.h"

#include "base/mem.h"

#define WIDTH_MAX 32u
/* So many emails in a row must be taken for each further connection.  A wrong password or a refused
 * sender then costs one attempt, and a small morning one connection. */
#define TAKEN_TO_WIDEN 8u

struct group {
    struct handing *at[WIDTH_MAX];
    size_t count;
};

struct tl_flight {
    struct group ready;
    struct group flying;
    uint32_t taken; /* in a row */
};

static size_t width_of(const struct tl_pass *p)
{
    const struct tl_carrier *carrier = &p->request->carrier;
    const size_t earned = 1u + p->flight->taken / TAKEN_TO_WIDEN;
    const size_t offered = earned > 1 ? carrier->courier->width(carrier->host) : 1u;

    return offered > 0 && offered < earned ? offered : earned;
}

/* An address that does not exist says nothing about the server. */
static void note_result(struct tl_flight *f, const struct tl_handoff *result)
{
    if (result->kind == TL_HANDOFF_TAKEN)
        f->taken += f->taken < (WIDTH_MAX - 1u) * TAKEN_TO_WIDEN;
    else if (result->kind == TL_HANDOFF_LATER && result->blame.level < TL_BLAME_LIKELY)
        f->taken /= 2u;
    else if (result->kind != TL_HANDOFF_REFUSED)
        f->taken = 0;
}

static void collect(struct tl_flight *f, struct group *landed)
{
    size_t kept = 0;

    for (size_t i = 0; i < f->flying.count; i++) {
        struct handing *h = f->flying.at[i];

        if (!tl_handing_fetch(h)) {
            f->flying.at[kept++] = h;
            continue;
        }
        landed->at[landed->count++] = h;
        if (h->parcel != NULL)
            note_result(f, &h->result);
    }
    f->flying.count = kept;
}

/* Copies take a free connection, so no claim may count on that. */
static size_t room_of(const struct tl_pass *p, const struct group *landed)
{
    const struct tl_flight *f = p->flight;
    const size_t width = width_of(p);
    const size_t idle = width > f->flying.count ? width - f->flying.count : 0;

    for (size_t i = 0; i < landed->count; i++)
        if (landed->at[i]->others.count > 0)
            return 0;
    return idle < f->ready.count ? idle : f->ready.count;
}

static struct group take_ready(struct tl_flight *f, size_t count)
{
    struct group next = f->ready;

    next.count = count;
    f->ready.count -= count;
    for (size_t i = 0; i < f->ready.count; i++)
        f->ready.at[i] = f->ready.at[i + count];
    return next;
}

static void free_all(struct group *group)
{
    for (size_t i = 0; i < group->count; i++)
        tl_handing_free(group->at[i]);
    group->count = 0;
}

/* Results first: they may close the channel, or stop an address. */
static enum tl_status store(const struct group *landed, const struct group *next,
                            struct tl_why *why)
{
    struct tl_given *given = NULL;

    for (size_t i = 0; i < landed->count; i++)
        if (tl_journal_is(&landed->at[i]->message, TL_SENDING))
            given = &landed->at[i]->o->given;
    for (size_t i = 0; i < next->count; i++)
        if (!next->at[i]->out)
            given = &next->at[i]->o->given;
    if (given == NULL)
        return TL_OK;
    tl_given_begin(given);
    for (size_t i = 0; i < landed->count; i++)
        if (tl_journal_is(&landed->at[i]->message, TL_SENDING))
            tl_handing_settle(landed->at[i]);
    for (size_t i = 0; i < next->count; i++)
        tl_handing_intend(next->at[i]);
    return tl_given_end(given, why);
}

static void start_all(struct tl_flight *f, struct group *next)
{
    for (size_t i = 0; i < next->count; i++) {
        if (next->at[i]->out) {
            tl_handing_free(next->at[i]);
            continue;
        }
        tl_handing_start(next->at[i]);
        f->flying.at[f->flying.count++] = next->at[i];
    }
    next->count = 0;
}

/* Some message must be ready or flying.  Results are stored also if the node is gone. */
static enum tl_status turn(struct tl_pass *p, struct tl_why *why)
{
    const struct tl_carrier *carrier = &p->request->carrier;
    struct tl_flight *f = p->flight;
    struct group landed = {.count = 0};
    struct group next;
    enum tl_status checked = TL_OK;
    enum tl_status status;

    collect(f, &landed);
    if (landed.count == 0 && room_of(p, &landed) == 0) {
        carrier->courier->wait(carrier->host);
        collect(f, &landed);
    }
    next = take_ready(f, room_of(p, &landed));
    if (next.count > 0)
        checked = tl_handing_check(next.at, next.count, why);
    if (checked != TL_OK)
        free_all(&next);
    status = store(&landed, &next, why);
    if (status == TL_OK)
        start_all(f, &next);
    for (size_t i = 0; i < landed.count && status == TL_OK; i++)
        status = tl_handing_end(landed.at[i], why);
    free_all(&next);
    free_all(&landed);
    return status != TL_OK ? status : checked;
}

/* After a failure nothing more leaves, but what is under way still gets its result. */
static enum tl_status abandon(struct tl_pass *p, enum tl_status status)
{
    free_all(&p->flight->ready);
    while (p->flight->flying.count > 0)
        (void)turn(p, &(struct tl_why){0});
    return status;
}

enum tl_status tl_handoff_finish(struct tl_pass *p, struct tl_why *why)
{
    const struct tl_flight *f = p->flight;
    enum tl_status status = TL_OK;

    while (f != NULL && f->ready.count + f->flying.count > 0 && status == TL_OK)
        status = turn(p, why);
    return status == TL_OK ? TL_OK : abandon(p, status);
}

/* ---- limits ---- */

static bool share_debt(const struct tl_outgoing_row *a, const struct tl_outgoing_row *b)
{
    for (size_t i = 0; i < a->tolds; i++)
        for (size_t k = 0; k < b->tolds; k++)
            if (memcmp(a->told[i].due.case_id.b, b->told[k].due.case_id.b, TL_ID_BYTES) == 0)
                return true;
    return false;
}

static bool has_related(const struct group *group, const struct handing *h)
{
    for (size_t i = 0; i < group->count; i++) {
        const struct tl_journal_row *other = &group->at[i]->message;

        if (strcmp(other->customer.text, h->message.customer.text) == 0 ||
            strcmp(other->address.text, h->message.address.text) == 0 ||
            share_debt(group->at[i]->row, h->row))
            return true;
    }
    return false;
}

/* The limits count results.  So a message waits for those that could change its verdict: to the
 * same customer or address, about the same debt, or the last ones under the daily cap. */
static bool depends_on_others(const struct tl_pass *p, const struct handing *h)
{
    const struct tl_flight *f = p->flight;
    const uint32_t cap = p->rules->daily_cap;

    return (cap > 0 && p->today + f->ready.count + f->flying.count >= cap) ||
           has_related(&f->ready, h) || has_related(&f->flying, h);
}

static enum tl_status enter(struct tl_pass *p, struct handing *h, struct tl_why *why)
{
    struct tl_flight *f = p->flight;
    enum tl_status status = TL_OK;

    f->ready.at[f->ready.count++] = h;
    if (h->parcel == NULL || width_of(p) == 1)
        return tl_handoff_finish(p, why);
    while (f->ready.count >= width_of(p) && status == TL_OK)
        status = turn(p, why);
    return status == TL_OK ? TL_OK : abandon(p, status);
}

enum tl_status tl_handoff_row(struct tl_pass *p, struct tl_outgoing *o, struct tl_outgoing_row *row,
                              struct tl_why *why)
{
    struct handing *h = tl_handing_new(p, o, row);
    enum tl_status status = TL_OK;

    if (p->flight == NULL)
        p->flight = tl_mem_new(1, sizeof *p->flight);
    if (depends_on_others(p, h))
        status = tl_handoff_finish(p, why);
    p->allowance.unclaimed = p->flight->ready.count;
    if (status == TL_OK)
        status = tl_handing_prepare(h, why);
    p->allowance.unclaimed = 0;
    if (status == TL_OK && !h->out && p->request->mode != TL_SEND_LIST)
        return enter(p, h, why);
    if (status == TL_OK)
        status = tl_handing_end(h, why);
    tl_handing_free(h);
    return status == TL_OK ? TL_OK : abandon(p, status);
}

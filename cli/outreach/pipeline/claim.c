/* Gives each row its reference, and claims it against other exports. */
#include "call_claims.h"
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "workspace/position.h"

#define COLLECTOR_RETRY_S 1800

/* Whether an export that a restore lost can have known this day.  The margin is for time zones, and
 * for lists made a day ahead. */
static bool before_restore(const struct tl_outgoing *o, int32_t day, int32_t margin)
{
    return o->restored_s != 0 && day <= o->restored_s / 86400 + margin;
}

/* The row's steps, then the debts that it only names. */
static const struct tl_due *debt_at(const struct tl_outgoing *o, const struct tl_outgoing_row *row,
                                    size_t at)
{
    return at < row->count ? tl_outgoing_due(o, row->place[at].step) : &row->named[at - row->count];
}

/* Unlike every one that any of its steps had: their entries are told apart by its number. */
static void make_reference(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                           char out[TL_GIVEN_REFERENCE])
{
    const struct tl_due *first = tl_outgoing_due(o, row->place[0].step);
    const struct tl_civil date = tl_date_to_civil(o->day);
    const char *tag = tl_ways[o->request.way].tag;
    uint32_t times = 0;
    int len;

    for (size_t i = 0; i < row->count + row->names; i++) {
        uint32_t of_step = tl_given_times(&o->given, debt_at(o, row, i), o->request.way);

        times = of_step > times ? of_step : times;
    }
    len = snprintf(out, TL_GIVEN_REFERENCE, "%" PRIu64 "-%04d%02d%02d%s", first->leaf,
                   (int)date.year, (int)date.month, (int)date.day, tag);
    o->renamed += times > 0 && first->debtor == 0;
    times = times > first->debtor ? times : first->debtor; /* also where nothing is stored */
    /* A vendor may still report a lost reference, which must not mean another letter by then. */
    if (times == 0 && before_restore(o, o->day, 2))
        times = 100u + (uint32_t)(o->restored_s % 9000);
    if (times > 0)
        TL_FORMAT_INTO(out + len, TL_GIVEN_REFERENCE - (size_t)len, "%s%u",
                       tag[0] != '\0' ? "" : "-", (unsigned)times + 1u);
}

/* A demand deducts the customer's credit, and its entry has what it asked for. */
static void deduct_credit(struct tl_positions *positions, struct tl_due *due)
{
    const int64_t covered = tl_position_of(positions, &due->case_id).covered_minor;

    due->asked_minor -= covered < due->asked_minor ? covered : due->asked_minor;
}

static void keep_steps(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                       const char *reference)
{
    const struct tl_outgoing_place *place = row->place;
    const struct tl_addressee *first = tl_outgoing_to(o, place[0].step);
    const struct tl_due *about = tl_outgoing_due(o, place[0].step);
    struct tl_positions positions = {.records = o->records, .book = o->book};
    struct tl_hash address;

    tl_outgoing_address(&address, &first->person, o->request.way);
    for (size_t i = 0; i < row->count + row->names; i++) {
        struct tl_due due = *debt_at(o, row, i);

        if (first->permission.zone[0] != '\0') { /* the clock by which a result says its time */
            due.places = 1;
            due.place[0] = first->permission.place;
        }
        if (due.kind == TL_DUE_DEMAND && !due.debit && !tl_outgoing_is_alone(about))
            deduct_credit(&positions, &due);
        for (size_t k = 0; due.debit && i == 0 && k < row->names; k++) /* leaves its own part */
            due.asked_minor -= row->named[k].asked_minor;
        tl_given_put(&o->given, &due, o->request.way, reference, row->pay_by);
        tl_given_mark(&o->given, &due, reference, &row->said, &address);
        if (i >= row->count)
            tl_given_only_named(&o->given, &due, reference);
    }
    tl_positions_free(&positions);
}

/* Another export may have taken a step while this one read the vault.  Then the whole row is
 * skipped, because its text names that step. */
static bool take_row(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    size_t repeats[TL_GIVEN_EXPORTED] = {0};
    size_t doubtful = 0;

    for (size_t i = 0; i < row->count; i++) {
        const struct tl_given_status status =
            tl_given_status(&o->given, tl_outgoing_due(o, row->place[i].step), o->request.way);

        if (!tl_outgoing_take(o, row->place[i].step, &status)) {
            for (size_t k = 0; k < row->count; k++)
                if (k != i)
                    (void)tl_outgoing_take(o, row->place[k].step, &status);
            return false;
        }
        if (status.state < TL_GIVEN_EXPORTED)
            repeats[status.state]++;
        doubtful += status.state == TL_GIVEN_FREE &&
                    before_restore(o, tl_outgoing_due(o, row->place[i].step)->step_on, 0);
    }
    o->doubtful += doubtful;
    o->found[TL_GIVEN_FAILED] += repeats[TL_GIVEN_FAILED];
    o->found[TL_GIVEN_MINE] += repeats[TL_GIVEN_MINE];
    return true;
}

/* A dialer or a recording must not call the person whom a collector is about to call. */
static bool is_with_collector(struct tl_outgoing *o, const struct tl_outgoing_row *row)
{
    const struct tl_call_claim claim = {.collector = "", .now_s = tl_now_s()};
    bool claimed = false;

    for (size_t i = 0; i < row->count && !claimed && tl_way_is_spoken(o->request.way); i++)
        claimed = tl_call_claimed(o, row->place[i].step, &claim) == TL_CALL_CLAIMED;
    for (size_t i = 0; i < row->count && claimed; i++)
        tl_outgoing_defer(o, row->place[i].step, "a collector is working on this customer",
                          claim.now_s + COLLECTOR_RETRY_S);
    return claimed;
}

void tl_outgoing_claim_row(struct tl_outgoing *o, struct tl_outgoing_row *row)
{
    char reference[TL_GIVEN_REFERENCE];

    if (is_with_collector(o, row) || !take_row(o, row)) {
        tl_json_free(row->json);
        row->json = NULL;
        row->packed = 0;
        return;
    }
    if (!tl_given_same(&o->given, tl_outgoing_due(o, row->place[0].step), &row->said, reference)) {
        make_reference(o, row, reference);
        if (!o->preview)
            keep_steps(o, row, reference);
    } else if (!o->preview) {
        tl_given_claim(&o->given, reference);
    }
    if (o->at_once)
        tl_given_confirm(&o->given, reference);
    if (row->json != NULL)
        tl_json_set_str(row->json, "reference", reference);
    else
        row->reference = tl_json_str(reference);
}

/* In the order of their references, by which the records are indexed. */
static enum tl_status claim_packed(struct tl_outgoing *o, struct tl_why *why)
{
    struct tl_leaf_turn *turn = tl_mem_new(o->rows + 1u, sizeof *turn);
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < o->rows; i++)
        turn[i] = (struct tl_leaf_turn){o->row[i].leaf, i};
    tl_leaf_order(turn, o->rows);
    tl_progress_start(&progress, o->listener, "claiming rows", o->rows);
    for (size_t i = 0; i < o->rows && status == TL_OK; i++) {
        if (o->row[turn[i].item].packed != 0)
            tl_outgoing_claim_row(o, &o->row[turn[i].item]);
        tl_outgoing_tidy(o);
        status = tl_outgoing_packing_status(o, why);
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
    tl_mem_free(turn);
    for (size_t i = 0; i < o->rows; i++) {
        if (o->row[i].reference != NULL)
            tl_json_add(o->references, o->row[i].reference);
        o->row[i].reference = NULL;
    }
    return status;
}

/* A long export may have met a switch or an upload since its steps were checked.  Under a hold that
 * it began with, it has only notices. */
static enum tl_status clear(struct tl_outgoing *o, struct tl_why *why)
{
    struct tl_gate_verdict verdict;
    const uint32_t acts = tl_gate_check(o->gate, TL_GATE_ASK, NULL, &verdict)
                              ? TL_GATE_NOTIFY
                              : TL_GATE_ASK | TL_GATE_NOTIFY;

    if (o->preview || o->rows == 0 || tl_gate_clear(o->gate, acts, NULL, &verdict) != NULL)
        return TL_OK;
    return tl_why_field(why, TL_ERR_PARTIAL, "held", "%s", verdict.text);
}

/* After all requests to the node, so that other exports wait only briefly.  Before any output, so
 * that a reference in a partial file keeps its meaning. */
enum tl_status tl_outgoing_claim(struct tl_outgoing *o, struct tl_why *why)
{
    enum tl_status status;

    if (o->preview)
        tl_db_snapshot(o->given.db);
    else
        tl_given_begin(&o->given);
    status = clear(o, why);
    if (status == TL_OK)
        status = claim_packed(o, why);
    if (status == TL_OK && !o->preview)
        return tl_given_end(&o->given, why);
    tl_db_rollback(o->given.db);
    return status == TL_OK ? tl_db_status(o->given.db, why) : status;
}

/* Serves the next call to one collector, through the same checks as an export for a dialer. */
#include "survey.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/today.h"
#include "facts/follow.h"
#include "messages/journal.h"
#include "pipeline/call_claims.h"
#include "pipeline/callback.h"
#include "workspace/inside.h"

#include "tl/calls.h"

#define CHECKS_MAX  200u /* in one request */
#define LONG_SEARCH 25u  /* from this many checks on, the next search does not repeat them */
#define PASSED_S    900

static const char *const calls[] = {TL_BROKEN_PROMISE, "call", "campaign"}; /* as they are served */

/* Of one call.  The numbers are stored. */
enum verdict { DONE, EXPORTED, BLOCKED, OUTSIDE_HOURS, WITH_OTHER, SKIPPED, SERVED };

struct search {
    struct tl_outgoing o;
    struct tl_call_claim claim;
    struct tl_next_account *out;
    struct tl_json *known;  /* verdicts by case */
    struct tl_json *passed; /* those to store */
    struct tl_json *own;    /* the cases in the collector's charge */
    int64_t staff;
    uint32_t checks;
    struct tl_why *why;
    enum tl_status status;
};

static enum tl_status open_claims(struct tl_workspace *ws, const char *collector,
                                  struct tl_records **records, struct tl_why *why)
{
    const enum tl_status status = tl_messages_open(ws, NULL, records, why);

    if (status == TL_OK && (collector == NULL || collector[0] == '\0'))
        return tl_why_field(why, TL_ERR_USAGE, "collector", "a collector is needed");
    return status;
}

/* `ref` NULL: any claim of the collector's. */
static bool find_claim(struct tl_db *db, const char *collector, const char *ref,
                       struct tl_next_account *out)
{
    const struct tl_cell cells[] = {tl_cell_text(collector), tl_cell_int(tl_now_s()),
                                    tl_cell_text(ref)};

#define CLAIM "SELECT case_id, until_s FROM call_claim WHERE collector = ? AND until_s > ?"
    if (ref == NULL || ref[0] != '\0')
        TL_FIRST_ROW (row, db, ref != NULL ? CLAIM " AND ref = ? LIMIT 1" : CLAIM " LIMIT 1", cells,
                      ref != NULL ? 3 : 2) {
            out->found = tl_cell_to_case(&out->case_id, &row->cell[0]);
            out->until_s = row->cell[1].number;
        }
    return out->found;
}

static void release(struct tl_db *db, const char *collector, int64_t skip_s)
{
    const struct tl_cell now = tl_cell_int(tl_now_s());

    tl_db_put(db,
              "UPDATE call_claim SET until_s = 0, skip_s = ? WHERE collector = ? AND until_s <> 0",
              TL_VALUES(skip_s, collector));
    /* A claim that has run out stays a while, so that its collector's next request skips it. */
    tl_db_put(db, "DELETE FROM call_claim WHERE until_s < ? AND skip_s < ?",
              TL_VALUES(now.number - TL_SKIP_S, now));
    tl_db_put(db, "DELETE FROM call_passed WHERE until_s < ?", &now, 1);
}

/* ---- one person ---- */

#define OF_PERSON                                                                                  \
    "SELECT CAST(? AS TEXT) AS case_id UNION SELECT o.case_id FROM name n JOIN name o ON"          \
    " o.customer = n.customer JOIN case_now a ON a.case_id = n.case_id JOIN case_now b ON"         \
    " b.case_id = o.case_id WHERE n.case_id = ? AND a.owner = b.owner"

static void load_other(struct tl_outgoing *o, const struct tl_db_row *row)
{
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(row, "case_id")) &&
        memcmp(id.b, o->due.item[0].case_id.b, TL_ID_BYTES) != 0)
        tl_due_load_case(&o->due, o->book, TL_WAY_CALLS, UINT32_MAX, &id);
}

/* Loads the calls that are due on the case, then those on the customer's other debts.  A call is
 * recorded on one debt, which it may end, and must not be followed at once by a call about the
 * next. */
static enum verdict load(struct tl_outgoing *o, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));
    const struct tl_cell cells[] = {cell, cell, tl_cell_int(o->day)};

    tl_due_load_case(&o->due, o->book, TL_WAY_CALLS, UINT32_MAX, id);
    if (o->due.count == 0)
        return DONE;
    if (tl_db_number(o->book->db,
                     "SELECT 1 FROM (" OF_PERSON ") p JOIN contact t ON t.case_id = p.case_id WHERE"
                     " t.day >= ? AND t.channel IN ('call', 'voice') AND t.kind IN ('attempt',"
                     " 'inbound') LIMIT 1",
                     cells, 3, 0) != 0)
        return EXPORTED;
    TL_EACH_ROW (row, o->book->db, OF_PERSON " AND b.ended = 0", cells, 2)
        load_other(o, row);
    return SERVED;
}

static enum verdict who_has(struct search *s)
{
    enum verdict verdict = SERVED;

    for (size_t i = 0; i < s->o.due.count; i++) {
        const enum tl_call_claimed claimed = tl_call_claimed(&s->o, i, &s->claim);

        if (s->claim.callback_s == 0 &&
            tl_given_status(&s->o.given, &s->o.due.item[i], TL_WAY_CALLS).state >=
                TL_GIVEN_EXPORTED)
            return EXPORTED;
        if (claimed == TL_CALL_CLAIMED)
            return WITH_OTHER;
        if (claimed == TL_CALL_SKIPPED)
            verdict = SKIPPED;
    }
    return verdict;
}

/* Exports claim their rows under the same lock. */
static enum verdict claim(struct search *s, const struct tl_id *id)
{
    struct tl_db *db = s->o.records->db;
    enum verdict verdict = SERVED;

    tl_db_begin(db);
    if (!find_claim(db, s->claim.collector, s->claim.ref, s->out)) {
        release(db, s->claim.collector, s->claim.now_s + TL_SKIP_S);
        verdict = who_has(s);
        for (size_t i = 0; i < s->o.due.count && verdict == SERVED; i++)
            tl_call_claim(&s->o, i, id, &s->claim);
        (void)find_claim(db, s->claim.collector, NULL, s->out);
    }
    s->status = tl_records_commit(db, s->why);
    return verdict;
}

static void note_opening(struct search *s, int64_t time_s)
{
    if (time_s > s->claim.now_s && (s->out->opens_s == 0 || time_s < s->out->opens_s))
        s->out->opens_s = time_s;
}

static enum verdict denied(struct search *s)
{
    const struct tl_outgoing_step *step = &s->o.step[0];

    if (step->taken)
        return EXPORTED;
    if (step->retry_s != 0) {
        note_opening(s, step->retry_s + (step->retry_s > s->claim.now_s ? 0 : 86400));
        return OUTSIDE_HOURS;
    }
    if (s->out->reason[0] == '\0' && step->reason != NULL)
        TL_SHORTEN(s->out->reason, "%s", step->reason);
    return BLOCKED;
}

/* A callback needs no due step, and may follow another call of the day. */
static enum verdict load_callback(struct tl_outgoing *o, const struct tl_id *id)
{
    struct tl_due *due = tl_due_add_case(&o->due, o->book, id);

    if (due == NULL)
        return DONE;
    due->kind = TL_DUE_CALL;
    due->asked_minor = due->sums.owed_minor;
    return SERVED;
}

static enum verdict check(struct search *s, const struct tl_id *id)
{
    struct tl_outgoing *o = &s->o;
    enum verdict verdict;

    if (o->due.outlook == NULL)
        o->due.outlook = tl_outlook_with_facts(o->ws);
    verdict = s->claim.callback_s != 0 ? load_callback(o, id) : load(o, id);
    if (verdict == SERVED)
        verdict = who_has(s);
    if (verdict == SERVED) {
        tl_outgoing_begin(o);
        s->status = tl_outgoing_make(o, s->why);
        /* Nothing goes out before the claim, so no row counts toward a state's limit yet. */
        tl_outgoing_uncount(o);
        if (s->status == TL_OK)
            verdict = o->step[0].out ? denied(s) : claim(s, id);
    }
    if (s->status == TL_OK)
        s->status = tl_db_status(o->book->db, s->why);
    tl_outgoing_clear(o);
    return verdict;
}

/* ---- the list ---- */

static bool is_night(struct search *s, const struct tl_today_item *item)
{
    const int64_t now_s = s->claim.now_s;
    int32_t minute;
    struct tl_moment moment;

    if (!item->has_place)
        return false;
    moment = tl_moment_of(now_s, tl_place_offset_min(item->place, now_s));
    minute = tl_moment_minute(&moment);
    if (minute >= TL_CALLS_FROM_MIN && minute < TL_CALLS_TO_MIN)
        return false;
    note_opening(s, (now_s / 60 + (TL_CALLS_FROM_MIN - minute + 1440) % 1440) * 60);
    return true;
}

static enum verdict verdict_of(struct search *s, const struct tl_today_item *item)
{
    char hex[TL_ID_TEXT_BYTES];
    int64_t known;
    enum verdict verdict;

    if (is_night(s, item))
        return OUTSIDE_HOURS;
    tl_hex(hex, tl_bytes(item->case_id.b, TL_ID_BYTES));
    if (tl_json_number(tl_json_get(s->known, hex), &known))
        return (enum verdict)known;
    verdict = check(s, &item->case_id);
    tl_json_set_int(s->known, hex, verdict);
    if (verdict <= OUTSIDE_HOURS) {
        tl_json_set_int(s->passed, hex, verdict);
        s->checks++;
    }
    return verdict;
}

static void count(struct tl_next_account *out, enum verdict verdict)
{
    out->exported += verdict == EXPORTED;
    out->blocked += verdict == BLOCKED;
    out->outside_hours += verdict == OUTSIDE_HOURS;
    out->with_others += verdict == WITH_OTHER;
    out->skipped += verdict == SKIPPED;
}

static void look_at_callbacks(struct search *s)
{
    const struct tl_stored_callbacks due =
        tl_caller_callbacks(s->o.records, s->o.book, s->staff, s->claim.now_s);

    for (size_t i = 0; i < due.count && !s->out->found && s->status == TL_OK; i++) {
        s->claim.callback_s = due.item[i].at_s;
        count(s->out, check(s, &due.item[i].case_id));
    }
    s->claim.callback_s = 0;
    tl_mem_free(due.item);
}

/* `own`: the collector's customers; or else the others. */
static void look_through(struct search *s, const struct tl_json *kind, bool own)
{
    struct tl_next_account *out = s->out;

    for (uint64_t at = 0; at < tl_items_count(kind) && !out->found && s->status == TL_OK; at++) {
        const struct tl_today_item item = tl_items_at(kind, at);
        int64_t in_charge;

        if ((tl_json_get(s->own, TL_ID_TEXT(&item.case_id)) != NULL) != own)
            continue;
        out->more = s->checks >= CHECKS_MAX;
        if (out->more)
            return;
        in_charge = tl_caller_in_charge(s->o.records, &item.case_id);
        if (in_charge != 0 && in_charge != s->staff)
            out->assigned++;
        else
            count(out, verdict_of(s, &item));
    }
}

static enum tl_status search(struct search *s, const struct tl_json *kinds)
{
    struct tl_db *db = s->o.records->db;

    TL_EACH_ROW (row, db, "SELECT case_id, cause FROM call_passed", NULL, 0) {
        char hex[TL_ID_TEXT_BYTES];

        TL_ROW_COPY(hex, row, "case_id");
        tl_json_set_int(s->known, hex, tl_row_int(row, "cause") % SERVED);
    }
    look_at_callbacks(s);
    for (int own = 1; own >= 0; own--)
        for (size_t i = 0; i < TL_COUNT(calls); i++)
            look_through(s, tl_json_find(kinds, "kind", calls[i]), own != 0);
    if (s->status != TL_OK || s->checks < LONG_SEARCH)
        return s->status == TL_OK ? tl_db_status(db, s->why) : s->status;
    tl_db_begin(db);
    TL_EACH_MEMBER (member, s->passed) {
        struct tl_cell cells[] = {tl_cell_text(member.key), tl_cell_int(0),
                                  tl_cell_int(s->claim.now_s + PASSED_S)};

        (void)tl_json_number(member.value, &cells[1].number);
        tl_db_put(s->o.records->db,
                  "INSERT INTO call_passed VALUES (?, ?, ?) ON CONFLICT DO NOTHING", cells, 3);
    }
    return tl_records_commit(db, s->why);
}

enum tl_status tl_next_take(struct tl_workspace *ws, const struct tl_next_request *request,
                            struct tl_next_account *out, struct tl_why *why)
{
    const int64_t now_s = tl_now_s();
    struct search s = {.o = {.request.way = TL_WAY_CALLS, .now_s = now_s},
                       .claim = {.collector = request->collector,
                                 .ref = request->ref != NULL ? request->ref : "",
                                 .now_s = now_s,
                                 .until_s = now_s + TL_CLAIM_S,
                                 .skip_s = TL_SKIP_S},
                       .out = out,
                       .why = why};
    struct tl_records *records;
    enum tl_status status = open_claims(ws, request->collector, &records, why);

    *out = (struct tl_next_account){.found = false};
    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    if (!find_claim(records->db, s.claim.collector, s.claim.ref, out))
        release(records->db, s.claim.collector, now_s + TL_SKIP_S);
    status = tl_records_commit(records->db, why);
    if (status != TL_OK || out->found)
        return status;
    s.known = tl_json_object();
    s.passed = tl_json_object();
    status = tl_caller_find(ws, NULL, &s.staff, why);
    s.own = tl_caller_cases(records, s.staff);
    if (status == TL_OK)
        status = tl_debts_follow(ws, why);
    if (status == TL_OK)
        status = tl_outgoing_open(&s.o, ws, why);
    if (status == TL_OK && tl_gate_prove(s.o.gate))
        status = tl_outgoing_open(&s.o, ws, why);
    if (status == TL_OK)
        status = tl_outgoing_guard_resume(&s.o, why);
    if (status == TL_OK)
        status = search(&s, tl_json_get(request->survey, "kinds"));
    if (status == TL_OK)
        tl_outgoing_guard_keep(&s.o);
    tl_outgoing_free(&s.o);
    tl_json_free(s.known);
    tl_json_free(s.own);
    tl_json_free(s.passed);
    return tl_why_wrap(why, status, "cannot find the next account");
}

enum tl_status tl_next_queue(struct tl_workspace *ws, const struct tl_json *survey,
                             const char *staff, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *order = tl_json_array();
    enum tl_status status;

    for (size_t i = 0; i < TL_COUNT(calls); i++) {
        const struct tl_json *kind = tl_json_find(tl_json_get(survey, "kinds"), "kind", calls[i]);

        for (uint64_t at = 0; at < tl_items_count(kind); at++) {
            const struct tl_today_item item = tl_items_at(kind, at);

            tl_json_add(order, tl_json_str(TL_ID_TEXT(&item.case_id)));
        }
    }
    status = tl_call_queue(ws, &(struct tl_call_queue_request){.staff = staff, .order = order},
                           sink, why);
    tl_json_free(order);
    return status;
}

enum tl_status tl_next_claimed(struct tl_workspace *ws, const char *collector,
                               struct tl_next_account *out, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = open_claims(ws, collector, &records, why);

    *out = (struct tl_next_account){.found = false};
    if (status != TL_OK)
        return status;
    (void)find_claim(records->db, collector, NULL, out);
    return tl_db_status(records->db, why);
}

enum tl_status tl_next_release(struct tl_workspace *ws, const char *collector, struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = open_claims(ws, collector, &records, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    release(records->db, collector, 0);
    return tl_records_commit(records->db, why);
}

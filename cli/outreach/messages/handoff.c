/* Takes one message from its row to the carrier: at most once, and only if it is still right. */
#include "private.h"

#include "faults.h"
#include "thanks.h"
#include "trial.h"

#include "base/mem.h"
#include "base/today.h"
#include "pipeline/state_words.h"
#include "reporting/answer_ref.h"
#include "result/emit.h"
#include "workspace/inside.h"

#define LATER_S      900
#define REFUSALS_MAX 20u
/* On so many days a step's message may be put off; the next time ends it. */
#define PUT_OFF_DAYS 3

static const struct tl_delay gave_up = {.reason = "put off for days, so this channel gave up",
                                        .lasting = true};

static void leave(struct handing *h, struct tl_delay wait)
{
    h->out = true;
    for (size_t i = 0; i < h->row->count; i++)
        tl_outgoing_delay(h->o, h->row->place[i].step, wait);
}

static void leave_for_now(struct handing *h, const char *reason)
{
    leave(h, (struct tl_delay){.reason = reason, .retry_s = TL_NEXT_PASS});
}

static void close_channel(struct handing *h, const char *cause)
{
    char *closed = h->p->closed[h->message.way];

    tl_shorten(closed, TL_REASON_TEXT, "%s", cause);
}

static void describe(struct handing *h)
{
    struct tl_journal_row *m = &h->message;
    const struct tl_records *records = h->p->records;

    *m = (struct tl_journal_row){.way = h->o->request.way,
                                 .case_id = h->due->case_id,
                                 .debtor = h->due->debtor,
                                 .address = tl_address_alias(records, h->to),
                                 .customer = tl_outgoing_customer(h->o, h->due),
                                 .day = h->p->day,
                                 .ended_on = h->p->day};
    tl_message_id_new(m, h->p);
    m->person = tl_person_alias(records, h->person, h->to);
}

struct handing *tl_handing_new(struct tl_pass *p, struct tl_outgoing *o,
                               struct tl_outgoing_row *row)
{
    const size_t first = row->place[0].step;
    struct handing *h = tl_mem_new(1, sizeof *h);

    *h = (struct handing){.p = p,
                          .o = o,
                          .row = row,
                          .due = &o->due.item[first],
                          .person = &tl_outgoing_to(o, first)->person};
    if (tl_message_address(h->to, h->person, h->due, o->request.way))
        describe(h);
    else
        leave(h, (struct tl_delay){.reason = "the phone number cannot be dialed", .lasting = true});
    return h;
}

void tl_handing_free(struct handing *h)
{
    const struct tl_carrier *carrier = &h->p->request->carrier;

    if (h->parcel != NULL)
        carrier->courier->drop(carrier->host, h->parcel);
    tl_json_free(h->facts);
    tl_json_free(h->words);
    tl_json_free(h->judged.draft.body);
    tl_mem_free_wiped(h, sizeof *h);
}

/* ---- before the words ---- */

static uint32_t acts_of(const struct handing *h)
{
    uint32_t acts = 0;

    if (h->p->own != NULL)
        return tl_draft_is_thanks(h->p->own) ? TL_GATE_NOTIFY : TL_GATE_ASK;
    for (size_t i = 0; i < h->row->count; i++)
        acts |= tl_due_act(&h->o->due.item[h->row->place[i].step]);
    return acts;
}

static enum tl_status await_best_hour(struct handing *h, struct tl_why *why)
{
    const int64_t best_s = tl_timing_best(h->p, h->due, &h->message, tl_now_s());
    struct tl_permission then = {.allowed = false};
    enum tl_status status = TL_OK;

    if (best_s != 0)
        status =
            tl_permission_ask_at(&then, h->o->client, h->due, h->message.way, best_s + 1800, why);
    if (then.allowed)
        leave(h, (struct tl_delay){.reason = tl_trial_minute(h->p, h->due) > 0
                                                 ? "it waits for the hour of reminders"
                                                 : TL_AWAITS_REPLY_HOUR,
                                   .retry_s = best_s});
    return status;
}

static void read_put_off(struct handing *h)
{
    struct tl_records *records = h->p->records;

    if (h->message.way != TL_WAY_LETTERS)
        TL_FIRST_ROW (
            row, records->db,
            "SELECT count(*) AS times, count(DISTINCT CASE WHEN day < ? THEN day END) AS days,"
            " count(CASE WHEN detail LIKE '" TL_GIVEN_UP "%' THEN 1 END) AS ends FROM message"
            " WHERE address = ? AND way = ? AND day >= ? AND state = '" TL_UNSENT "' AND"
            " detail LIKE '" TL_PUT_OFF "%'",
            TL_VALUES(h->p->day, h->message.address.text, h->message.way, h->due->step_on))
            h->put_off = (struct put_off){tl_row_int(row, "times"), tl_row_int(row, "days"),
                                          tl_row_int(row, "ends") > 0};
}

/* The notice of an automatic payment has its day, and no letter can replace it.  So it may take
 * the next channel, and else shows among the steps that need a person. */
static void await_repair(struct handing *h)
{
    const struct tl_delay wait = tl_fault_wait(h->p, &h->message);

    if (wait.reason != NULL && h->due->news != TL_PLAN_NO_NEWS)
        leave(h, (struct tl_delay){.reason =
                                       "a fault on our side holds this notice about a payment plan",
                                   .lasting = true});
    else if (wait.reason != NULL && h->due->writing != TL_WRITING_NONE && h->p->rules->letters &&
             h->message.way == TL_WAY_EMAIL)
        leave(h, (struct tl_delay){.reason = wait.reason, .lasting = true});
    else if (wait.reason != NULL)
        leave(h, wait);
}

/* A demand or a notice has its day, and carries the reminders beside it. */
static struct tl_delay wait_in_doubt(const struct handing *h)
{
    for (size_t i = 0; i < h->row->count; i++) {
        const struct tl_due *due = &h->o->due.item[h->row->place[i].step];

        if (!tl_queue_is_reminder(due->kind) || due->news != TL_PLAN_NO_NEWS)
            return (struct tl_delay){.reason = NULL};
    }
    return tl_fault_doubt_wait(h->p, &h->message);
}

static void await_channel(struct handing *h)
{
    const bool has_its_day = h->due->news != TL_PLAN_NO_NEWS || h->due->writing != TL_WRITING_NONE;
    const struct tl_delay full =
        tl_pass_lacks_room(h->p, h->message.way, has_its_day ? TL_EMAIL_ANSWER : TL_EMAIL_STEP);

    if (full.reason != NULL)
        leave(h, full);
    else
        await_repair(h);
}

/* A test shows what would go out once it is approved. */
static struct tl_delay wait_for_staff(struct handing *h)
{
    tl_row_draft_read(&h->judged, h->p, h->o, h->row, h->to);
    if (h->judged.verdict == TL_VERDICT_UNAPPROVED && h->p->request->mode != TL_SEND_LIVE)
        return (struct tl_delay){.reason = NULL};
    return tl_verdict_delay(h->judged.verdict);
}

static enum tl_status admit(struct handing *h, struct tl_why *why)
{
    struct tl_pass *p = h->p;
    const enum tl_way way = h->o->request.way;
    const bool listing = p->request->mode == TL_SEND_LIST;
    const struct tl_delay unfit = tl_timing_channel(h->o, h->row);
    struct tl_gate_verdict verdict;
    struct tl_delay wait;

    h->failures = p->faults[way].failures;
    read_put_off(h);
    wait = wait_for_staff(h);
    if (wait.reason == NULL)
        wait = tl_timing_follow_up(h->o, h->row);
    if (wait.reason == NULL)
        wait = tl_timing_caps(p, h->row, &h->message);
    if (wait.reason == NULL && !tl_due_is_required(h->due) && !tl_step_is_hurried(p, h->due))
        wait = tl_thanks_wait(p, h->due);
    if (wait.reason == NULL)
        wait = wait_in_doubt(h);
    if (h->put_off.given_up)
        leave(h, gave_up);
    else if (unfit.reason != NULL)
        leave(h, unfit);
    else if (wait.reason != NULL)
        leave(h, wait);
    else if (!listing && tl_guards_hold(p, acts_of(h), &h->due->case_id, &verdict))
        leave(h, tl_delay_held(&verdict));
    else if (p->closed[way][0] != '\0')
        leave_for_now(h, p->closed[way]);
    else
        await_channel(h);
    return h->out || p->request->mode != TL_SEND_LIVE ? TL_OK : await_best_hour(h, why);
}

static struct tl_reason code_of(const struct handing *h, const struct tl_why *cause)
{
    char state[TL_AREA_TEXT];

    if (cause->field == NULL || strcmp(cause->field, TL_STATE_LACKS_FIELD) != 0)
        return (struct tl_reason){.is = TL_DELAY_OTHER};
    if (tl_json_get_str(h->facts, "state_lacks_in")[0] != '\0')
        return tl_state_lack_code(tl_json_get_str(h->facts, "state_lacks_in"));
    return tl_state_lack_code(tl_area_state(state, h->due->area) ? state : h->due->area);
}

static void write_words(struct handing *h, const struct tl_json *facts)
{
    const struct tl_carrier *carrier = &h->p->request->carrier;
    struct tl_why cause = {0};
    enum tl_status status;

    TL_COPY(h->message.step, tl_json_get_chars(facts, "step"));
    (void)tl_json_number(tl_json_get(facts, "level"), &h->message.level);
    h->outbound = (struct tl_outbound){.id = h->message.id,
                                       .way = h->message.way,
                                       .to = h->to[0] != '\0' ? h->to : NULL,
                                       .case_id = h->due->case_id,
                                       .facts = facts};
    if (h->p->rules->links && h->p->request->mode == TL_SEND_LIVE &&
        !tl_way_is_spoken(h->message.way)) {
        tl_debtor_secret_new(h->secret, h->p->records,
                             &(struct tl_addressed){h->message.address, h->message.way});
        h->outbound.secret = h->secret;
    }
    status = carrier->write(carrier->host, &h->outbound, &h->written, &cause);
    if (status == TL_ERR_IO) {
        close_channel(h, cause.text);
        leave_for_now(h, cause.text);
    } else if (status != TL_OK) {
        leave(h, (struct tl_delay){cause.text, code_of(h, &cause), 0, true});
    }
}

/* The carrier lends the words only until it writes the next message. */
static void keep_words(struct handing *h)
{
    const struct tl_carrier *carrier = &h->p->request->carrier;

    h->words =
        tl_words_sent(h->to[0] != '\0' ? h->to : h->person->name, &h->written, h->outbound.secret);
    TL_COPY(h->message.tracking, h->written.batch != NULL ? h->written.batch : "");
    if (h->written.note != NULL)
        TL_SHORTEN(h->message.detail, TL_ALTERED "%s", h->written.note);
    if (carrier->courier != NULL && h->p->request->mode == TL_SEND_LIVE &&
        h->message.way == TL_WAY_EMAIL && h->p->own == NULL)
        h->parcel = carrier->courier->pack(carrier->host, &h->outbound);
}

enum tl_status tl_handing_prepare(struct handing *h, struct tl_why *why)
{
    struct tl_pass *p = h->p;
    const bool copies = p->request->mode == TL_SEND_LIVE && h->message.way == TL_WAY_EMAIL;
    const enum tl_status status = h->out ? TL_OK : admit(h, why);

    if (status != TL_OK || h->out)
        return status;
    h->facts = tl_row_facts(p, h->o, h->row);
    tl_drafts_dress(&h->judged.draft, h->facts);
    write_words(h, h->facts);
    if (h->out || p->request->mode == TL_SEND_LIST)
        return TL_OK;
    keep_words(h);
    return copies ? tl_copies_find(p, h->o, h->row, h->facts, &h->others, why) : TL_OK;
}

/* ---- the last check ---- */

static bool has_changed(const struct handing *h)
{
    struct tl_db *db = h->o->book->db;
    char hex[TL_ID_TEXT_BYTES];
    struct tl_cell cells[] = {tl_cell_text(h->due->customer),
                              tl_cell_int((int64_t)h->p->first_new_leaf)};
    bool changed;

    if (h->o->book->next == h->p->first_new_leaf)
        return false;
    changed = h->o->book->closed_on + 1 != h->p->day ||
              (h->due->customer != NULL &&
               tl_db_number(db,
                            "SELECT 1 FROM name n JOIN leaf l ON l.case_id = n.case_id WHERE"
                            " n.customer = ? AND l.leaf >= ? LIMIT 1",
                            cells, 2, 0) != 0);
    for (size_t i = 0; i < h->row->tolds && !changed; i++) {
        cells[0] = tl_cell_case(hex, &h->row->told[i].due.case_id);
        changed = tl_db_number(db, "SELECT 1 FROM leaf WHERE case_id = ? AND leaf >= ? LIMIT 1",
                               cells, 2, 0) != 0;
    }
    return changed;
}

/* `answer` has one for each debt that the message names. */
static void take_answers(struct handing *h, const struct tl_permission_of *answer)
{
    const int64_t now_s = h->o->now_s;
    const struct tl_delay wait = tl_timing_hours(h->p, h->due, h->message.way, now_s);
    size_t allowed = 0;

    h->message.time_s = now_s;
    h->message.offset_min = tl_due_moment(h->due, now_s).offset_min;
    while (allowed < h->row->tolds && answer[allowed].permission.allowed)
        allowed++;
    if (wait.reason != NULL)
        leave(h, wait);
    else if (allowed < h->row->tolds)
        leave(h, (struct tl_delay){answer[allowed].permission.reason,
                                   answer[allowed].permission.code, TL_NEXT_PASS, false});
    else if (has_changed(h))
        leave_for_now(h, "the debt changed while the message was prepared");
}

enum tl_status tl_handing_check(struct handing *const *all, size_t count, struct tl_why *why)
{
    struct tl_pass *p = all[0]->p;
    struct tl_outgoing *o = all[0]->o;
    struct tl_permission_when when;
    struct tl_permission_of *debts;
    enum tl_status status;
    uint64_t height = 0;
    size_t total = 0;

    for (size_t i = 0; i < count; i++)
        total += all[i]->row->tolds;
    debts = tl_mem_new(total, sizeof *debts);
    for (size_t i = 0, at = 0; i < count; i++)
        for (size_t k = 0; k < all[i]->row->tolds; k++)
            debts[at++].due = &all[i]->row->told[k].due;
    (void)tl_gate_prove(&p->gate); /* has_changed sees what it brings */
    o->now_s = tl_now_s();
    when = tl_outgoing_when(o);
    status = tl_permission_ask_each(debts, total, o->client, &when, why);
    for (size_t i = 0; i < total; i++)
        height = debts[i].permission.height > height ? debts[i].permission.height : height;
    if (status == TL_OK && height != p->height)
        status = tl_workspace_book(p->ws, &o->book, why);
    p->height = status == TL_OK ? height : p->height;
    for (size_t i = 0, at = 0; i < count && status == TL_OK; at += all[i++]->row->tolds)
        take_answers(all[i], &debts[at]);
    tl_mem_free(debts);
    return status == TL_OK ? tl_db_status(o->book->db, why) : status;
}

/* ---- the intention ---- */

static void keep_message(struct handing *h, const char *state)
{
    struct tl_journal_row *m = &h->message;

    tl_drafts_note_files(&h->judged.draft, h->words);
    tl_message_keep(h->p->records, m, state, h->words, h->row);
    if (m->detail[0] != '\0')
        tl_db_put(h->p->records->db, "UPDATE message SET detail = ? WHERE id = ?",
                  TL_VALUES(m->detail, m->id));
}

static void claim(struct handing *h)
{
    if (h->p->own == NULL)
        tl_outgoing_claim_row(h->o, h->row);
    h->out = h->row->json == NULL;
    if (h->out)
        return;
    if (h->p->own != NULL)
        TL_FORMAT(h->message.reference, TL_ANSWER_REF "%s", h->message.id);
    else
        TL_COPY(h->message.reference, tl_json_get_chars(h->row->json, "reference"));
    tl_drafts_note_sent(h->p->records, &h->judged.draft, h->message.id);
    keep_message(h, h->message.way == TL_WAY_LETTERS ? TL_BATCHED : TL_SENDING);
    if (h->outbound.secret != NULL)
        tl_message_keep_link(h->p->records, &h->message, h->person, h->secret);
    if (h->message.way == TL_WAY_LETTERS)
        tl_letter_note(h->o, h->row, &h->message, h->written.place);
}

/* For each debt that the message names. */
static bool is_cleared(struct handing *h, struct tl_gate_verdict *verdict)
{
    const uint32_t acts = acts_of(h);

    h->outbound.clearance = tl_guards_clear(h->p, acts, &h->due->case_id, verdict);
    for (size_t i = 0; i < h->row->tolds && h->outbound.clearance != NULL; i++)
        if (tl_gate_check(&h->p->gate, acts, &h->row->told[i].due.case_id, verdict))
            h->outbound.clearance = NULL;
    return h->outbound.clearance != NULL;
}

/* The gate and the stop list are read under the lock that their writers take.  The results of
 * other emails may have closed or held the channel since this one was admitted. */
void tl_handing_intend(struct handing *h)
{
    const size_t first = h->row->place[0].step;
    const struct tl_outgoing_step *step = &h->o->step[first];
    const enum tl_way way = h->message.way;
    struct tl_gate_verdict verdict;

    if (!h->out && h->failures != h->p->faults[way].failures)
        await_repair(h);
    if (h->out)
        return;
    if (!is_cleared(h, &verdict))
        leave(h, tl_delay_held(&verdict));
    else if (h->p->closed[way][0] != '\0')
        leave_for_now(h, h->p->closed[way]);
    else if (!tl_outgoing_may_reach(h->o, first))
        leave(h, (struct tl_delay){step->reason, step->code, 0, !step->waits});
    else if (!tl_row_draft_stands(&h->judged, h->p->own != NULL, h->o, h->row, h->to))
        leave_for_now(h, "staff changed the message while it was prepared");
    else if (h->p->request->mode == TL_SEND_TEST)
        keep_message(h, TL_TESTED);
    else
        claim(h);
}

/* ---- the result ---- */

static bool gives_up(const struct handing *h, const struct tl_handoff *result)
{
    return result->kind == TL_HANDOFF_LATER && h->put_off.earlier_days >= PUT_OFF_DAYS &&
           !tl_fault_excuses(h->p, h->message.way, result);
}

/* An address that refused before says nothing about the server.  Such steps are the oldest, so they
 * come first, and would close the channel for all others in every pass. */
static void note_refusal(struct handing *h, const struct tl_handoff *result)
{
    uint32_t *refusals = &h->p->refusals[h->message.way];

    if (tl_journal_is(&h->message, TL_SENDING) && tl_fault_excuses(h->p, h->message.way, result)) {
        leave_for_now(h, result->detail);
        return;
    }
    *refusals = result->kind == TL_HANDOFF_LATER ? *refusals + (h->put_off.times == 0) : 0;
    if (result->kind == TL_HANDOFF_DOWN || *refusals >= REFUSALS_MAX)
        close_channel(h, result->detail);
    h->p->given_up += gives_up(h, result);
    if (gives_up(h, result))
        leave(h, gave_up);
    else if (result->kind == TL_HANDOFF_DOWN)
        leave_for_now(h, result->detail);
    else if (result->kind == TL_HANDOFF_LATER)
        leave(h, (struct tl_delay){.reason = result->detail, .retry_s = tl_now_s() + LATER_S});
    else if (result->kind == TL_HANDOFF_OPTED_OUT || result->kind == TL_HANDOFF_REFUSED)
        leave_for_now(h, result->detail); /* the next pass takes another channel */
}

static const char *state_after(const struct handing *h, enum tl_handoff_kind kind)
{
    if (kind == TL_HANDOFF_TAKEN)
        return h->message.way == TL_WAY_VOICE ? TL_CALLING : TL_SENT;
    if (kind == TL_HANDOFF_UNCLEAR)
        return TL_UNCLEAR;
    return TL_UNSENT;
}

/* Another program may have read a reply or a bounce while the server was slow to answer. */
static bool is_answered(const struct handing *h)
{
    struct tl_journal_row now;

    return tl_journal_find(h->p->records, TL_JOURNAL_SELECT "id = ?", h->message.id, &now) &&
           (tl_journal_is(&now, TL_BOUNCED) || tl_journal_is(&now, TL_UNDELIVERED) ||
            tl_journal_is(&now, TL_SENT));
}

void tl_handing_settle(struct handing *h)
{
    const struct tl_handoff *result = &h->result;
    struct tl_journal_row *m = &h->message;
    const struct tl_cell id = tl_cell_text(m->id);

    if (result->kind == TL_HANDOFF_LATER)
        TL_SHORTEN(m->detail, "%s: %s", gives_up(h, result) ? TL_GIVEN_UP : TL_PUT_OFF,
                   result->detail);
    else if (result->kind != TL_HANDOFF_TAKEN || result->detail[0] != '\0')
        TL_COPY(m->detail, result->detail);
    TL_COPY(m->tracking, result->tracking);
    if (m->way != TL_WAY_EMAIL || !is_answered(h))
        tl_journal_move(&h->o->given, m, state_after(h, result->kind));
    tl_fault_handed(h->p, &h->o->given, m, result);
    if (result->kind == TL_HANDOFF_TAKEN && tl_ways[m->way].awaited)
        tl_db_put(h->p->records->db, "UPDATE message SET awaited = 1 WHERE id = ?", &id, 1);
    if (result->kind == TL_HANDOFF_REFUSED)
        tl_journal_stop(h->p->records, &m->address, m->way, TL_STOP_DEAD);
    if (result->kind == TL_HANDOFF_UNCLEAR) {
        h->p->unclear++;
        tl_guards_count_unclear(h->p, m->way);
        leave_for_now(h, "it is unclear whether the message left");
    }
}

void tl_handing_start(struct handing *h)
{
    const struct tl_carrier *carrier = &h->p->request->carrier;

    h->result = (struct tl_handoff){.kind = TL_HANDOFF_UNCLEAR};
    tl_clearance_require(h->outbound.clearance, TL_GATE_SEND);
    if (h->parcel != NULL)
        carrier->courier->start(carrier->host, h->parcel);
    else
        carrier->hand(carrier->host, &h->outbound, &h->result);
}

/* A letter's fate is that of its batch, and a test changes no step. */
bool tl_handing_fetch(struct handing *h)
{
    const struct tl_carrier *carrier = &h->p->request->carrier;

    if (h->parcel != NULL && !carrier->courier->fetch(carrier->host, h->parcel, &h->result))
        return false;
    if (h->result.kind != TL_HANDOFF_TAKEN && !tl_journal_is(&h->message, TL_SENDING))
        h->result.kind = TL_HANDOFF_DOWN;
    note_refusal(h, &h->result);
    return true;
}

static enum tl_status count_sent(struct handing *h, struct tl_why *why)
{
    struct tl_pass *p = h->p;
    const struct tl_json *facts = h->outbound.facts;
    struct tl_json *row;

    p->sent[h->message.way]++;
    p->today++;
    tl_json_set_int(p->served, h->message.customer.text, h->row->told[0].billed);
    tl_by_person_serve(p->served, &h->row->told[0]);
    tl_json_set_int(p->served, h->message.person.text, h->due->owner);
    if (p->request->unattended)
        return TL_OK;
    row = tl_json_object();
    if (p->request->mode != TL_SEND_LIST)
        tl_json_set_str(row, "id", h->message.id);
    TL_SET(row, TL_STR("channel", tl_ways[h->message.way].word), TL_STR("step", h->message.step),
           TL_STR("number", h->due->number), TL_INT("debts", (int64_t)h->row->tolds),
           TL_STR("name", h->person->name),
           TL_STR("to", h->to[0] != '\0' ? h->to : h->person->street),
           TL_INT("currency", h->due->currency));
    if (!tl_draft_is_written(&h->judged.draft))
        tl_json_set(row, "total_minor", tl_json_keep(tl_json_get(facts, "total_minor")));
    return tl_emit_row(p->sink, 0, row, why);
}

enum tl_status tl_handing_end(struct handing *h, struct tl_why *why)
{
    const struct tl_journal_row *m = &h->message;
    enum tl_status status = TL_OK;

    if (h->result.kind == TL_HANDOFF_OPTED_OUT)
        status = tl_message_receive(
            h->p->ws,
            &(struct tl_inbound){
                .kind = TL_INBOUND_OPT_OUT, .way = m->way, .key = m->id, .id = m->id},
            why);
    if (status == TL_OK && !h->out)
        status = count_sent(h, why);
    if (status == TL_OK && !h->out)
        status = tl_copies_send(h->p, h->row, m, &h->others, h->facts, why);
    return status;
}

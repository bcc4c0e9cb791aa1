/* Takes the queue through the stages of an export, a page at a time, so that memory stays flat. */

#include "private.h"
#include "trial.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "workspace/inside.h"

#define PAGE_STEPS 500u
/* For so long a confirmation or the notice of a charge waits for a mail server that is down. */
#define OUTAGE_DAYS 2

/* What this pass did with one step. */
struct tried {
    const struct tl_queued *step;
    bool with_demand;  /* a reminder, which the person's demand letter can carry */
    enum tl_way first; /* the channel that a reminder tries before the usual ones */
    bool in_trial;     /* that is the present one */
    bool ended;        /* no further channel tries it */
    bool sent;
    bool is_stuck; /* its person was read, and no state's limit may end by itself */
    bool failed;   /* by the present channel, for any of its debtors */
    struct tl_delay wait;
    char reason[TL_REASON_TEXT];
    char codes[TL_ALL_WAYS * TL_REASON_CODE]; /* one for each part of that */
    struct tl_delay kept; /* of a writing that no later channel may take; see take_writing */
    char kept_reason[TL_REASON_TEXT];
};

struct page {
    struct tl_pass *p;
    struct tried *tried;
    size_t count;
    size_t cap;
    size_t *owner; /* in `tried`, of each step of the export */
    size_t owners_cap;
    struct tl_json *written; /* the writings that need no letter, by writing_key */
};

enum stage { FORMAL, WRITINGS, TRIAL, REMINDERS, CALLS };

static void add_reason(struct tried *t, const char *channel, const char *reason,
                       const struct tl_reason *code)
{
    const size_t len = strlen(t->reason);
    const size_t coded = strlen(t->codes);
    char text[TL_REASON_CODE];

    t->wait.reason = t->reason;
    if (strstr(t->reason, reason) != NULL)
        return;
    tl_shorten_more(t->reason, sizeof t->reason, "%s%s%s%s", len > 0 ? "; " : "",
                    channel != NULL ? channel : "", channel != NULL ? ": " : "", reason);
    TL_FORMAT_INTO(t->codes + coded, sizeof t->codes - coded, "%s%s", coded > 0 ? " " : "",
                   tl_reason_write(text, code));
}

static void end_with(struct tried *t, struct tl_delay wait)
{
    t->ended = true;
    t->wait = wait;
    t->reason[0] = t->codes[0] = '\0';
    add_reason(t, NULL, wait.reason, &wait.code);
}

static bool is_for(const struct tried *t, enum stage stage)
{
    const uint8_t kind = t->step->kind;
    const enum stage own = tl_queue_is_reminder(kind) || kind == TL_KIND_PLAN_NOTICE ? REMINDERS
                           : kind == TL_DUE_CALL || kind == TL_DUE_CAMPAIGN          ? CALLS
                           : tl_queue_is_writing(kind)                               ? WRITINGS
                                                                                     : FORMAL;

    return !t->ended &&
           (own == stage || (stage == FORMAL && t->with_demand) || (stage == TRIAL && t->in_trial));
}

/* ---- one channel ---- */

static void own_new(struct page *g, const struct tl_outgoing *o, size_t from, size_t owner)
{
    g->owner = tl_mem_grow(g->owner, &g->owners_cap, o->due.count + 1u, sizeof *g->owner);
    for (size_t i = from; i < o->due.count; i++)
        g->owner[i] = owner;
}

#define KEY_TEXT (2u * (TL_ID_BYTES + TL_HASH_BYTES) + 1u)
static const char *writing_key(char out[KEY_TEXT], const struct tl_due *due)
{
    tl_hex(out, tl_bytes(due->case_id.b, TL_ID_BYTES));
    tl_hex(out + (size_t)2 * TL_ID_BYTES, tl_bytes(due->step.b, TL_HASH_BYTES));
    return out;
}

static enum tl_status load_writings(struct page *g, struct tl_outgoing *o, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    char key[KEY_TEXT];

    for (size_t i = 0; i < g->count && status == TL_OK; i++) {
        const struct tl_queued *step = g->tried[i].step;
        const size_t from = o->due.count;

        if (!is_for(&g->tried[i], WRITINGS))
            continue;
        status = step->kind == TL_KIND_CONFIRMATION
                     ? tl_outgoing_confirmations(o, &step->case_id, why)
                     : tl_outgoing_charge_notices(o, &step->case_id, why);
        own_new(g, o, from, i);
    }
    for (size_t i = 0; i < o->due.count; i++)
        if (tl_json_get(g->written, writing_key(key, &o->due.item[i])) != NULL)
            g->owner[i] = SIZE_MAX;
    return status;
}

static enum tl_status load(struct page *g, struct tl_outgoing *o, enum stage stage,
                           struct tl_why *why)
{
    enum tl_status status = TL_OK;

    if (stage == WRITINGS)
        return load_writings(g, o, why);
    for (size_t i = 0; i < g->count && status == TL_OK; i++) {
        const struct tl_queued *step = g->tried[i].step;
        const size_t from = o->due.count;

        if (!is_for(&g->tried[i], stage))
            continue;
        if (step->kind == TL_KIND_PLAN_NOTICE)
            tl_outgoing_plan_notices(o, &step->case_id, o->request.way == TL_WAY_LETTERS);
        else if (step->kind == TL_KIND_REPORT_NOTICE)
            status = tl_outgoing_report_notices(o, &step->case_id, why);
        else if (step->kind == TL_KIND_DEBIT_NOTICE)
            status = tl_outgoing_debit_notices(o, &step->case_id, why);
        else if (step->turn == TL_DEMAND_UNANNOUNCED)
            tl_demand_load_reminder(&o->due, o->book, o->request.way, &step->case_id);
        else
            tl_due_load_case(&o->due, o->book, o->request.way, TL_WORK_KIND(step->kind),
                             &step->case_id);
        if (step->kind == TL_DUE_NOTICE)
            tl_outgoing_joint_notices(o, &step->case_id);
        own_new(g, o, from, i);
    }
    return status;
}

/* The agenda asks only whether the day has hours left, and a list ignores the time. */
static struct tl_delay wait_for_hours(struct tl_pass *p, const struct tl_outgoing *o,
                                      const struct tl_due *due)
{
    if (o->now_s != 0)
        return tl_timing_hours(p, due, o->request.way, o->now_s);
    return o->book->supposed != NULL ? tl_timing_day(p, due, o->request.way)
                                     : (struct tl_delay){.reason = NULL};
}

/* Before any request to the node, so that nobody's data is read outside their hours. */
static void keep_to_hours(struct page *g, struct tl_outgoing *o)
{
    for (size_t i = 0; i < o->due.count; i++) {
        const struct tl_delay wait = wait_for_hours(g->p, o, &o->due.item[i]);

        if (g->owner[i] == SIZE_MAX)
            o->step[i].out = true;
        else if (wait.reason != NULL)
            tl_outgoing_delay(o, i, wait);
    }
}

static void take_step(struct tried *t, const struct tl_outgoing *o, size_t i, int64_t began_s)
{
    const struct tl_outgoing_step *step = &o->step[i];
    const bool today = step->retry_s > began_s || step->retry_s == TL_NEXT_PASS;

    t->sent = t->sent || !step->out;
    t->failed = t->failed || step->out;
    t->is_stuck = t->is_stuck || (tl_outgoing_to(o, i)->permission.allowed &&
                                  tl_outgoing_due(o, i)->cap.contacts == 0);
    if (!step->out)
        return;
    if (step->taken)
        end_with(t, tl_delay_for(TL_DELAY_GONE_OUT, 0, true));
    else if (step->waits)
        end_with(t, (struct tl_delay){step->reason, step->code, today ? step->retry_s : 0, false});
    else
        add_reason(t, tl_ways[o->request.way].word, step->reason, &step->code);
    t->wait.lasting = !step->waits;
}

/* One debt can have several writings, for several debtors, and each finds its own channel. */
static void take_writing(struct page *g, const struct tl_outgoing *o, size_t i, int64_t began_s)
{
    const struct tl_outgoing_step *step = &o->step[i];
    const bool today = step->retry_s > began_s || step->retry_s == TL_NEXT_PASS;
    const bool is_down = o->request.way == TL_WAY_EMAIL && g->p->closed[TL_WAY_EMAIL][0] != '\0' &&
                         g->p->day >= o->due.item[i].step_on + OUTAGE_DAYS;
    struct tried *t = &g->tried[g->owner[i]];
    char key[KEY_TEXT];

    if (step->out && !step->taken && (!step->waits || is_down)) {
        t->failed = true;
        add_reason(t, tl_ways[o->request.way].word, step->reason, &step->code);
        t->wait.lasting = !step->waits;
        t->wait.retry_s = step->waits ? TL_NEXT_PASS : t->wait.retry_s;
        return;
    }
    tl_json_set_int(g->written, writing_key(key, &o->due.item[i]), 1);
    t->sent = t->sent || !step->out;
    if (!step->out || (step->taken && t->kept.reason != NULL))
        return;
    TL_COPY(t->kept_reason, step->reason);
    t->kept = step->taken
                  ? tl_delay_for(TL_DELAY_GONE_OUT, 0, true)
                  : (struct tl_delay){t->kept_reason, step->code, today ? step->retry_s : 0, false};
}

static void end_writing(struct tried *t)
{
    if (t->failed && t->kept.retry_s != 0)
        t->wait.retry_s = t->kept.retry_s;
    if (t->failed)
        return;
    t->ended = true;
    t->wait = (struct tl_delay){.reason = NULL};
    if (t->kept.reason != NULL)
        end_with(t, t->kept);
}

static void take_writings(struct page *g, const struct tl_outgoing *o, int64_t began_s)
{
    for (size_t i = 0; i < g->count; i++)
        g->tried[i].failed = false;
    for (size_t i = 0; i < o->due.count; i++)
        if (g->owner[i] != SIZE_MAX)
            take_writing(g, o, i, began_s);
    for (size_t i = 0; i < g->count; i++)
        if (is_for(&g->tried[i], WRITINGS))
            end_writing(&g->tried[i]);
}

static void take_steps(struct page *g, const struct tl_outgoing *o, int64_t began_s)
{
    for (size_t i = 0; i < g->count; i++)
        g->tried[i].failed = false;
    for (size_t i = 0; i < o->due.count; i++)
        if (g->owner[i] != SIZE_MAX)
            take_step(&g->tried[g->owner[i]], o, i, began_s);
    for (size_t i = 0; i < g->count; i++) {
        struct tried *t = &g->tried[i];

        if (t->sent && !t->ended && !t->failed)
            t->wait = (struct tl_delay){.reason = NULL};
        t->ended = t->ended || t->sent;
    }
}

static enum tl_status take_row(struct tl_pass *p, struct tl_outgoing *o,
                               struct tl_outgoing_row *row, struct tl_why *why)
{
    const struct tl_send_helper *helper = p->request->helper;

    return helper != NULL && helper->row != NULL ? helper->row(p, o, row, why)
                                                 : tl_handoff_row(p, o, row, why);
}

static enum tl_status try_way(struct page *g, enum tl_way way, enum stage stage, struct tl_why *why)
{
    struct tl_pass *p = g->p;
    struct tl_outgoing *o = &p->outgoing[way];
    const int64_t began_s = tl_now_s();
    enum tl_status status;
    bool any = false;

    for (size_t i = 0; i < g->count; i++)
        any = any || is_for(&g->tried[i], stage);
    if (!any)
        return TL_OK;
    o->request.way = way;
    o->automatic = true;
    o->gate = &p->gate;
    o->now_s = p->request->mode == TL_SEND_LIST ? 0 : began_s;
    status = tl_outgoing_open(o, p->ws, why);
    if (status != TL_OK)
        return status;
    tl_message_sender(o, p->rules->name);
    p->first_new_leaf = o->book->next;
    status = o->day == p->day ? load(g, o, stage, why)
                              : tl_why_set(why, TL_ERR_FULL, "a business day was closed meanwhile");
    tl_outgoing_begin(o);
    if (status == TL_OK) {
        keep_to_hours(g, o);
        status = tl_outgoing_make(o, why);
    }
    for (size_t i = 0; i < o->rows && status == TL_OK; i++)
        if (o->row[i].json != NULL)
            status = take_row(p, o, &o->row[i], why);
    if (status == TL_OK)
        status = tl_handoff_finish(p, why);
    if (status == TL_OK)
        (stage == WRITINGS ? take_writings : take_steps)(g, o, began_s);
    tl_outgoing_clear(o);
    return status;
}

/* ---- one page ---- */

static void tell_skipped(const struct page *g)
{
    const struct tl_carrier *carrier = &g->p->request->carrier;
    const struct tl_send_helper *helper = g->p->request->helper;

    for (const struct tried *t = g->tried; t < g->tried + g->count; t++) {
        if (t->wait.reason != NULL && carrier->skip != NULL)
            carrier->skip(carrier->host, &t->step->case_id, t->reason);
        if (t->wait.reason != NULL && helper != NULL && helper->stays != NULL)
            helper->stays(g->p, t->step, &t->wait, t->is_stuck);
    }
}

static enum tl_status note_all(struct page *g, struct tl_why *why)
{
    const enum tl_send_mode mode = g->p->request->mode;

    if (g->p->request->dry_run) {
        tell_skipped(g);
        return TL_OK;
    }
    tl_db_begin(g->p->records->db);
    for (size_t i = 0; i < g->count; i++) {
        struct tried *t = &g->tried[i];

        if (t->wait.reason == NULL && t->sent && mode != TL_SEND_LIVE)
            end_with(t, tl_delay_for(mode == TL_SEND_LIST ? TL_DELAY_NOT_LIVE : TL_DELAY_TO_TESTER,
                                     0, false));
        if (t->wait.reason != NULL)
            t->wait.reason = t->reason;
        tl_queue_note(g->p, t->step, &t->wait, t->codes);
    }
    return tl_records_commit(g->p->records->db, why);
}

static enum tl_status send_writings(struct page *g, struct tl_why *why)
{
    const struct tl_send_rules *rules = g->p->rules;
    enum tl_status status = TL_OK;

    g->written = tl_json_object();
    if (tl_rules_have_email(rules))
        status = try_way(g, TL_WAY_EMAIL, WRITINGS, why);
    if (status == TL_OK && rules->letters)
        status = try_way(g, TL_WAY_LETTERS, WRITINGS, why);
    tl_json_free(g->written);
    for (struct tried *t = g->tried; t < g->tried + g->count && !rules->letters; t++)
        if (is_for(t, WRITINGS))
            add_reason(t, tl_ways[TL_WAY_LETTERS].word, tl_reasons[TL_DELAY_NO_LETTERS].sentence,
                       &(struct tl_reason){.is = TL_DELAY_NO_LETTERS});
    return status;
}

static enum tl_status try_first(struct page *g, enum tl_way way, struct tl_why *why)
{
    bool any = false;

    for (struct tried *t = g->tried; t < g->tried + g->count; t++) {
        t->in_trial = t->first == way;
        any = any || t->in_trial;
    }
    return any ? try_way(g, way, TRIAL, why) : TL_OK;
}

static enum tl_status send_page(struct page *g, struct tl_why *why)
{
    struct tl_pass *p = g->p;
    enum tl_status status;

    p->served = tl_json_object();
    status = try_way(g, TL_WAY_LETTERS, FORMAL, why);
    if (status == TL_OK)
        status = send_writings(g, why);
    if (status == TL_OK)
        status = try_first(g, TL_WAY_SOCIAL, why);
    for (uint32_t i = 0; i < p->rules->reminder_count && status == TL_OK; i++)
        status = try_first(g, p->rules->reminders[i], why);
    for (uint32_t i = 0; i < p->rules->reminder_count && status == TL_OK; i++)
        status = try_way(g, p->rules->reminders[i], REMINDERS, why);
    if (status == TL_OK)
        status = try_way(g, TL_WAY_VOICE, CALLS, why);
    tl_json_free(p->served);
    if (status == TL_OK)
        status = note_all(g, why);
    if (status == TL_OK && p->request->mode == TL_SEND_LIVE)
        status = tl_ledger_record(p->ws, &p->flagged, why);
    return status;
}

static void add_step(struct page *g, const struct tl_queued *step, bool demand)
{
    struct tl_pass *p = g->p;
    struct tl_gate_verdict verdict;
    const struct tl_delay lacks = tl_queue_lacks_channel(p->rules, step->kind);
    struct tried *t;

    t = TL_APPENDED(g->tried, g->count, g->cap);
    *t = (struct tried){.step = step,
                        .first = tl_trial_first_way(p, step->kind, &step->case_id),
                        .with_demand =
                            demand && p->rules->letters && tl_queue_is_reminder(step->kind)};
    if (step->kind == TL_DUE_DEMAND && step->turn != TL_DEMAND_GOES)
        end_with(t, step->turn == TL_DEMAND_FOR_FEES
                        ? tl_delay_for(TL_DELAY_FEES_ALONE, 0, true)
                        : tl_delay_for(TL_DELAY_DEMAND_FOLLOWS, 0, false));
    else if (lacks.reason != NULL)
        end_with(t, lacks);
    else if (p->request->mode != TL_SEND_LIST &&
             tl_guards_hold(p, tl_queue_act(step->kind), &step->case_id, &verdict))
        end_with(t, tl_delay_held(&verdict));
}

/* Adds all steps of one person, unless none needs another look.  Returns where the next begins. */
static size_t add_person(struct page *g, size_t from)
{
    const struct tl_queued *queue = g->p->queue;
    bool settled = true;
    bool demand = false;
    size_t to = from;

    for (; to < g->p->queued && queue[to].person == queue[from].person; to++) {
        settled = settled && queue[to].settled;
        demand = demand || (queue[to].kind == TL_DUE_DEMAND && !queue[to].lasting &&
                            queue[to].turn == TL_DEMAND_GOES);
    }
    for (size_t i = from; i < to && !settled; i++)
        add_step(g, &queue[i], demand);
    return to;
}

enum tl_status tl_pages_send(struct tl_pass *p, struct tl_why *why)
{
    struct page g = {.p = p};
    struct tl_progress progress;
    enum tl_status status = TL_OK;

    tl_progress_start(&progress, tl_workspace_listener(p->ws), "messages", p->queued);
    for (size_t at = 0; at < p->queued && status == TL_OK;) {
        for (g.count = 0; at < p->queued && g.count < PAGE_STEPS;)
            at = add_person(&g, at);
        if (g.count > 0)
            status = send_page(&g, why);
        tl_progress_step(&progress, at);
    }
    tl_progress_end(&progress);
    tl_mem_free(g.tried);
    tl_mem_free(g.owner);
    return status;
}

void tl_pass_free(struct tl_pass *p)
{
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        tl_outgoing_free(&p->outgoing[way]);
    tl_json_free(p->thanking);
    tl_mem_free(p->flight);
    tl_mem_free(p->trial);
    tl_mem_free(p->queue);
    tl_mem_free(p);
}

/* Runs one pass (pass.h), and reports it. */
#include "faults.h"
#include "lost_steps.h"
#include "private.h"
#include "trial.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "customer/copies.h"
#include "facts/follow.h"
#include "pipeline/step_holds.h"
#include "post/waiting.h"
#include "records/reposts.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/outgoing_guard.h"
#include "workspace/schedule_moves.h"

#define HELD_TEXT 2400u

static const struct tl_column messages[] = {
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("channel", "by", WORD, .rank = 3),
    TL_COLUMN("step", "what", WORD, .rank = 5),
    TL_COLUMN("number", "case", TEXT, .rank = 1),
    TL_COLUMN("debts", "debts", NUMBER),
    TL_COLUMN("name", "name", TEXT, .rank = 6, .personal = true),
    TL_COLUMN("to", "to", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("total_minor", "total", MONEY, .rank = 4),
    TL_COLUMN_END};
static const struct tl_column counts[] = {TL_COLUMN("mode", "mode", WORD),
                                          TL_COLUMN("day", "business day", DATE),
                                          TL_COLUMN("emails", "emails", NUMBER),
                                          TL_COLUMN("texts", "texts", NUMBER),
                                          TL_COLUMN("calls", "calls", NUMBER),
                                          TL_COLUMN("letters", "letters", NUMBER),
                                          TL_COLUMN("push", "push notifications", NUMBER),
                                          TL_COLUMN("whatsapp", "WhatsApp messages", NUMBER),
                                          TL_COLUMN("unclear", "unclear", NUMBER),
                                          TL_COLUMN("flagged", "flagged by the ledger", NUMBER),
                                          TL_COLUMN("waiting", "steps not sent", NUMBER),
                                          TL_COLUMN("held", "held", TEXT, .in = TL_IN_DATA),
                                          TL_COLUMN_END};
static const struct tl_shape tl_send_shape = {
    "send",
    "Messages",
    {{.key = "messages", .list = true, .columns = messages, .empty = "No message is due now."},
     {.columns = counts}}};

static const char *const modes[] = {"list", "test", "live"};

static enum tl_status check(const struct tl_send_request *request, struct tl_why *why)
{
    const struct tl_send_rules *rules = &request->rules;
    bool known =
        (unsigned)request->mode <= TL_SEND_LIVE && rules->reminder_count <= TL_REMINDER_WAYS;

    for (uint32_t i = 0; known && i < rules->reminder_count; i++)
        known =
            (unsigned)rules->reminders[i] < TL_ALL_WAYS && !tl_way_is_spoken(rules->reminders[i]);
    known = known && request->carrier.write != NULL && request->carrier.hand != NULL;
    if (!known || rules->from_min >= rules->to_min)
        return tl_why_field(why, TL_ERR_USAGE, "rules", "the mode, channels or hours are invalid");
    if (request->dry_run && (request->mode != TL_SEND_LIST || request->accept_volume))
        return tl_why_field(why, TL_ERR_USAGE, "dry_run", "a dry run can only list");
    if (request->sample > 0 && !request->dry_run)
        return tl_why_field(why, TL_ERR_USAGE, "sample", "only a dry run can take a sample");
    return TL_OK;
}

/* It reads under the lock, so that it overwrites no result of a pass with other settings. */
static enum tl_status recover(struct tl_pass *p, struct tl_why *why)
{
    struct tl_journal_rows rows;

    tl_given_begin(&p->given);
    rows = tl_journal_rows(
        p->records, TL_JOURNAL_SELECT "state <> recorded AND state = '" TL_SENDING "'", NULL);
    p->unclear += rows.count;
    for (size_t i = 0; i < rows.count; i++) {
        TL_FORMAT(rows.item[i].detail, "the sender stopped while it handed the message over");
        tl_journal_move(&p->given, &rows.item[i], TL_UNCLEAR);
    }
    tl_mem_free(rows.item);
    return tl_given_end(&p->given, why);
}

/* A new address, protection or schedule can outdate a letter that waits. */
static enum tl_status follow_customers(struct tl_pass *p, struct tl_why *why)
{
    enum tl_status status;

    tl_customers_refresh(p->ws);
    status = tl_debts_follow(p->ws, why);
    if (status == TL_OK)
        status = tl_schedules_follow(p->ws, NULL, why);
    return status == TL_OK ? tl_letters_review(p->ws, p->records, why) : status;
}

static enum tl_status repost(struct tl_pass *p, struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status;

    if (p->request->dry_run || !tl_reposts_wait(p->records))
        return TL_OK;
    status = tl_workspace_book(p->ws, &book, why);
    return status == TL_OK ? tl_reposts_release(p->records, book->db, why) : status;
}

/* Takes in the replies and the changes of customers.  A dry run only reads the replies. */
static enum tl_status catch_up(struct tl_pass *p, struct tl_why *why)
{
    const bool real = !p->request->dry_run;
    enum tl_status status = real ? tl_replies_assign(p->ws, p->records, why) : TL_OK;

    if (status == TL_OK && real)
        status = tl_ledger_record(p->ws, &p->flagged, why);
    if (status == TL_OK && p->request->helper != NULL)
        status = p->request->helper->read(p, why);
    if (status == TL_OK && real)
        status = follow_customers(p, why);
    return status;
}

/* Limits on contacts count what the ledger has, so it gets everything before more goes out. */
static enum tl_status prepare(struct tl_pass *p, struct tl_why *why)
{
    enum tl_status status = p->request->dry_run ? TL_OK : tl_workspace_may_send(p->ws, why);

    if (status == TL_OK && !p->request->dry_run) /* or their holds stand */
        (void)tl_waiting_entries_resend(p->ws, &(struct tl_why){0});
    if (status == TL_OK)
        status = tl_messages_open(p->ws, &p->given, &p->records, why);
    if (status == TL_OK && !p->request->dry_run)
        status = recover(p, why);
    if (status == TL_OK)
        status = repost(p, why);
    if (status == TL_OK)
        status = tl_faults_begin(p, why);
    if (status == TL_OK)
        status = catch_up(p, why);
    if (status == TL_OK)
        status = tl_drafts_begin(p, why);
    if (status == TL_OK && !p->request->dry_run)
        status = tl_step_holds_review(p->ws, why);
    if (status == TL_OK)
        status = tl_queue_load(p, why);
    if (status != TL_OK)
        return status;
    if (p->request->accept_volume)
        tl_sender_set(p->records, "volume_accepted", p->day, "");
    tl_trial_load(p);
    return tl_guards_check(p, why);
}

/* What holds every debt's messages, or else those of one source; or "". */
static const char *first_hold(struct tl_pass *p, struct tl_gate_verdict *verdict)
{
    if (tl_gate_check(&p->gate, TL_GATE_SEND | TL_GATE_ASK, NULL, verdict))
        return verdict->text;
    for (size_t i = 0; i < p->gate.count; i++)
        if (p->gate.hold[i].of_source && !p->gate.hold[i].overridden)
            return p->gate.hold[i].text;
    return "";
}

/* Everything that stopped messages, in one sentence. */
static void join_causes(struct tl_pass *p, char out[TL_REASON_TEXT])
{
    struct tl_gate_verdict verdict;

    tl_shorten(out, TL_REASON_TEXT, "%s", p->awaits_day ? "" : first_hold(p, &verdict));

    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        if (p->closed[way][0] != '\0')
            tl_shorten_more(out, TL_REASON_TEXT, "%s%s: %s", out[0] != '\0' ? "; " : "",
                            tl_ways[way].word, p->closed[way]);
}

static void add_cause(char held[HELD_TEXT], const char *lead, const char *cause)
{
    const size_t len = strlen(held);

    tl_shorten_more(held, HELD_TEXT, "%s%s%s", len > 0 ? "; " : "", lead, cause);
}

/* The records have these apart from the other causes, because they outlast the pass. */
static void join_faults(const struct tl_pass *p, char held[HELD_TEXT])
{
    struct tl_json *holds = tl_channel_holds(p->records);

    for (size_t i = 0; i < tl_json_count(holds) && p->request->mode != TL_SEND_TEST; i++)
        add_cause(held, "", tl_json_get_str(tl_json_at(holds, i), "text"));
    tl_json_free(holds);
    for (uint32_t way = 0; way < TL_ALL_WAYS; way++)
        if (p->faults[way].refusal[0] != '\0' && tl_channel_hold_read(p->records, way).since_s == 0)
            add_cause(held, "some were refused for a fault on our side: ", p->faults[way].refusal);
}

static enum tl_status remember(struct tl_pass *p, const char *held, struct tl_why *why)
{
    if (p->request->dry_run)
        return TL_OK;
    tl_db_reset(p->records->db);
    if (p->gate.records != NULL && !p->awaits_day)
        tl_gate_note(&p->gate, p->request->mode != TL_SEND_LIST);
    tl_given_begin(&p->given);
    tl_faults_end(p);
    tl_sender_set(p->records, "pass", tl_now_s(), modes[p->request->mode]);
    tl_sender_set(p->records, "held", p->closed[TL_WAY_EMAIL][0] != '\0', held);
    return tl_given_end(&p->given, why);
}

static void tell(const struct tl_pass *p, const char *held, int64_t waiting)
{
    const struct tl_listener *listener = tl_workspace_listener(p->ws);

    if (p->request->mode == TL_SEND_LIST)
        tl_inform(listener, p->request->dry_run ? NULL : "live",
                  "nothing was sent: this is what would go out today");
    if (held[0] != '\0')
        tl_warn(listener, "held", "messages %s held: %s",
                p->request->mode == TL_SEND_LIST ? "would be" : "are", held);
    if (p->unclear > 0)
        tl_warn(listener, "unclear", "messages that may or may not have left: %" PRIu64,
                p->unclear);
    if (p->given_up > 0)
        tl_warn(listener, NULL,
                "messages that were put off for days, and are left to the next channel: %" PRIu64,
                p->given_up);
    if (p->flagged > 0)
        tl_warn(listener, "flagged", "results that the ledger denied or flagged: %" PRIu64,
                p->flagged);
    if (waiting > 0 && !p->request->dry_run)
        tl_inform(listener, "waiting", "steps that are due and were not sent: %" PRId64, waiting);
}

static enum tl_status report(struct tl_pass *p, const char *held, struct tl_why *why)
{
    const int64_t waiting =
        tl_db_number(p->records->db, "SELECT count(*) FROM message_wait", NULL, 0, 0);
    struct tl_json *row = tl_json_object();
    enum tl_status status;

    TL_SET(row, TL_STR("mode", modes[p->request->mode]), TL_STR("day", TL_DATE(p->day)),
           TL_INT("emails", (int64_t)p->sent[TL_WAY_EMAIL]),
           TL_INT("texts", (int64_t)p->sent[TL_WAY_TEXTS]),
           TL_INT("calls", (int64_t)p->sent[TL_WAY_VOICE]),
           TL_INT("letters", (int64_t)p->sent[TL_WAY_LETTERS]));
    if (p->sent[TL_WAY_PUSH] > 0)
        tl_json_set_int(row, "push", (int64_t)p->sent[TL_WAY_PUSH]);
    if (p->sent[TL_WAY_SOCIAL] > 0)
        tl_json_set_int(row, "whatsapp", (int64_t)p->sent[TL_WAY_SOCIAL]);
    tl_json_set_int(row, "unclear", (int64_t)p->unclear);
    tl_json_set_int(row, "flagged", (int64_t)p->flagged);
    if (!p->request->dry_run)
        tl_json_set_int(row, "waiting", waiting);
    tl_json_set_filled(row, "held", held);
    status = tl_emit_row(p->sink, 1, row, why);
    if (status == TL_OK)
        status = tl_emit_end(p->sink, why);
    tell(p, held, waiting);
    return status;
}

/* Sends all that is due, and skips the steps that will never go. */
static enum tl_status send_all(struct tl_pass *p, struct tl_why *why)
{
    enum tl_status status = prepare(p, why);

    if (status == TL_OK)
        status = tl_emit_begin(p->sink, &tl_send_shape, why);
    if (status == TL_OK && p->request->helper != NULL)
        status = p->request->helper->answer(p, why);
    if (status == TL_OK)
        status = tl_own_messages_send(p, why);
    if (status == TL_OK)
        status = tl_pages_send(p, why);
    if (status == TL_OK)
        status = tl_denied_offers_skip(p, why);
    if (status == TL_OK)
        status = tl_lost_steps_skip(p, why);
    return status;
}

static enum tl_status run(struct tl_pass *p, struct tl_why *why)
{
    struct tl_gate_verdict verdict;
    char held[HELD_TEXT];
    enum tl_status status = send_all(p, why);

    if (status != TL_OK) {
        if (p->given.db != NULL && remember(p, why->text, NULL) != TL_OK)
            tl_warn(tl_workspace_listener(p->ws), NULL, "the records cannot note this failure");
        return tl_why_wrap(why, status, "cannot send the messages");
    }
    if (p->request->sample > 0)
        return tl_emit_end(p->sink, why);
    if (p->request->mode == TL_SEND_LIST && p->today > p->rules->daily_cap)
        (void)tl_guards_hold(p, TL_GATE_ASK, NULL, &verdict);
    if (p->awaits_day)
        tl_inform(tl_workspace_listener(p->ws), NULL, "messages wait: %s", first_hold(p, &verdict));
    join_causes(p, held);
    status = remember(p, held, why);
    join_faults(p, held);
    if (status == TL_OK)
        status = report(p, held, why);
    if (status == TL_OK &&
        (p->unclear + p->flagged > 0 || (held[0] != '\0' && p->request->mode != TL_SEND_LIST)))
        status = TL_ERR_PARTIAL;
    return status;
}

enum tl_status tl_messages_send(struct tl_workspace *ws, const struct tl_send_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_pass *p;
    enum tl_status status = check(request, why);

    if (status != TL_OK)
        return status;
    p = tl_mem_new(1, sizeof *p);
    p->ws = ws;
    p->request = request;
    p->rules = &request->rules;
    p->sink = sink;
    status = run(p, why);
    tl_pass_free(p);
    return status;
}

/* Runs the stages of an export (outgoing.h), and ends its claim. */
#include "list.h"
#include "mail_vendor.h"
#include "private.h"
#include "step_holds.h"

#include "base/mem.h"
#include "base/today.h"
#include "customer/copies.h"
#include "facts/follow.h"
#include "records/messages.h"
#include "records/money_at_risk.h"
#include "records/predictions.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/outgoing_guard.h"
#include "workspace/schedule_moves.h"

#define DEADLINE_DAYS_MAX 365u
/* From here on the rows outgrow the usual cache of the records. */
#define MANY_ROWS 4096u

struct tl_export {
    struct tl_workspace *ws;
    int64_t taker;
    int64_t claimed; /* the tick */
    struct tl_json *references;
    bool letters;
};

static enum tl_status check(const struct tl_export_request *request, struct tl_why *why)
{
    enum tl_status status = tl_work_filter_check(&request->filter, why);

    if (status != TL_OK)
        return status;
    if ((unsigned)request->way >= TL_WAYS)
        return tl_why_field(why, TL_ERR_USAGE, "way", "unknown channel");
    if (request->deadline_days > (request->way == TL_WAY_LETTERS ? DEADLINE_DAYS_MAX : 0))
        return tl_why_field(why, TL_ERR_USAGE, "deadline_days",
                            "only letters have a deadline, of 1 to %u days", DEADLINE_DAYS_MAX);
    for (uint8_t kind = 0; kind <= TL_WORK_REPLY; kind++)
        if ((request->filter.kinds & ~tl_ways[request->way].kinds & TL_WORK_KIND(kind)) != 0)
            return tl_why_field(why, TL_ERR_USAGE, "kinds", "this export has no items of kind '%s'",
                                tl_work_kind_word(kind));
    return TL_OK;
}

static int64_t taker_of(const struct tl_workspace *ws, const char *requester)
{
    const char *folder = ws->config.data_dir != NULL ? ws->config.data_dir : "";
    struct tl_hasher hasher;
    struct tl_hash hash;
    int64_t taker = 1;

    if (requester == NULL)
        return 0;
    tl_hasher_domain(&hasher, "taker");
    tl_hasher_put(&hasher, tl_bytes(ws->key.pub.b, TL_PUBKEY_BYTES));
    tl_hasher_put(&hasher, tl_bytes(requester, strlen(requester) + 1u));
    tl_hasher_put(&hasher, tl_bytes_str(folder));
    tl_hasher_done(&hasher, &hash);
    for (size_t i = 0; i < 7; i++)
        taker = taker * 256 + hash.b[i];
    return taker;
}

static enum tl_status start(struct tl_outgoing *o, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = check(&o->request, why);

    if (status == TL_OK)
        status = tl_workspace_may_send(ws, why);
    if (status == TL_OK && !o->preview)
        tl_customers_refresh(ws);
    if (status == TL_OK && !o->preview)
        status = tl_debts_follow(ws, why);
    if (status == TL_OK && !o->preview)
        status = tl_schedules_follow(ws, NULL, why);
    if (status == TL_OK)
        status = tl_outgoing_open(o, ws, why);
    if (status == TL_OK && !o->preview)
        status = tl_step_holds_review(ws, why);
    if (status == TL_OK && !o->preview && tl_gate_prove(o->gate))
        status = tl_outgoing_open(o, ws, why);
    if (status != TL_OK)
        return status;
    o->given.taker = taker_of(ws, o->request.requester);
    return TL_OK;
}

static void due_put(struct tl_outgoing *o, size_t at, struct tl_due due)
{
    *tl_due_edit(&o->due, at) = due;
    tl_shelf_tidy(o->due.shelf);
}

/* Follows each cycle of the new order, as a list is too large to copy. */
static void dues_move(struct tl_outgoing *o, struct tl_call_turn *turns)
{
    for (size_t start = 0; start < o->due.count; start++) {
        struct tl_due kept;
        size_t at = start;

        if (turns[start].item == start)
            continue;
        kept = *tl_due_at(&o->due, start);
        for (size_t from; (from = turns[at].item) != start; at = from) {
            due_put(o, at, *tl_due_at(&o->due, from));
            turns[at].item = at;
        }
        due_put(o, at, kept);
        turns[at].item = at;
    }
}

static void calls_order(struct tl_outgoing *o)
{
    struct tl_call_turn *turns;

    if (tl_predictions_day(o->records) == TL_DATE_NONE)
        return;
    turns = tl_mem_new(o->due.count + 1u, sizeof *turns);
    for (size_t i = 0; i < o->due.count; i++) {
        const struct tl_due *due = tl_due_at(&o->due, i);

        turns[i] = (struct tl_call_turn){
            .case_id = due->case_id, .owed_minor = due->sums.owed_minor, .item = i};
        tl_shelf_tidy(o->due.shelf);
    }
    if (tl_calls_order(o->records, turns, o->due.count))
        dues_move(o, turns);
    tl_mem_free(turns);
}

static enum tl_status gather(struct tl_outgoing *o, struct tl_why *why)
{
    uint32_t kinds = o->request.filter.kinds;
    enum tl_status status = TL_OK;

    kinds = tl_ways[o->request.way].kinds & (kinds != 0 ? kinds : UINT32_MAX);

    tl_outgoing_pack(o);
    tl_db_roomy(o->book->db, true);
    tl_db_roomy(o->records->db, true);
    tl_due_load(&o->due, o->book, o->request.way, kinds);
    if (o->request.way == TL_WAY_CALLS)
        calls_order(o);
    if ((kinds & TL_WORK_KIND(TL_DUE_NOTICE)) != 0)
        status = tl_outgoing_debit_notices(o, NULL, why);
    if ((kinds & TL_WORK_KIND(TL_DUE_NOTICE)) != 0 && status == TL_OK)
        status = tl_outgoing_report_notices(o, NULL, why);
    if ((kinds & TL_WORK_KIND(TL_DUE_NOTICE)) != 0)
        tl_outgoing_joint_notices(o, NULL);
    tl_outgoing_begin(o);
    if (status == TL_OK)
        status = tl_outgoing_make(o, why);
    if (status == TL_OK)
        status = tl_outgoing_claim(o, why);
    tl_db_roomy(o->book->db, false);
    tl_db_roomy(o->records->db, false);
    return tl_why_wrap(why, status, "cannot make the list");
}

static enum tl_status emit_rows(struct tl_outgoing *o, struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0, count = 0; i < o->rows && status == TL_OK; i++) {
        struct tl_json *row;

        if (o->row[i].packed == 0)
            continue;
        status = tl_outgoing_row_unpack(o, &o->row[i], &row, why);
        if (status != TL_OK)
            break;
        tl_json_set(row, "reference", tl_json_keep(tl_json_at(o->references, count++)));
        status = tl_emit_row(sink, 0, row, why);
    }
    for (size_t i = 0; i < tl_json_count(o->skipped) && status == TL_OK; i++)
        status = tl_emit_row(sink, 1, tl_json_keep(tl_json_at(o->skipped, i)), why);
    return status;
}

static enum tl_status emit(struct tl_outgoing *o, struct tl_sink *sink, struct tl_why *why)
{
    const size_t count = tl_json_count(o->references);
    enum tl_status status;

    tl_outgoing_tell(o, count);
    tl_outgoing_tell_statements(o);
    status = tl_emit_begin(sink, &tl_export_shapes[o->request.way], why);
    if (status == TL_OK)
        status = emit_rows(o, sink, why);
    if (status == TL_OK)
        status = tl_emit_end(sink, why);
    if (status != TL_OK)
        return status;
    if (o->preview && count > 0)
        tl_inform(o->listener, "preview", "this is a preview: nothing is exported yet");
    tl_work_tell_day(o->listener, o->book);
    return TL_OK;
}

static enum tl_status in_one_step(struct tl_outgoing *o, struct tl_workspace *ws,
                                  struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = start(o, ws, why);

    if (status == TL_OK)
        status = gather(o, why);
    if (status == TL_OK)
        status = emit(o, sink, why);
    tl_outgoing_free(o);
    return status;
}

enum tl_status tl_export_preview(struct tl_workspace *ws, const struct tl_export_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_outgoing o = {.request = *request, .preview = true};

    return in_one_step(&o, ws, sink, why);
}

enum tl_status tl_export_take(struct tl_workspace *ws, const struct tl_export_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_outgoing o = {.request = *request, .at_once = true};

    if (request->requester == NULL)
        return tl_why_field(
            why, TL_ERR_USAGE, "requester",
            "an export needs an idempotency key, so that a lost reply can be repeated");
    return in_one_step(&o, ws, sink, why);
}

static struct tl_export *export_of(struct tl_workspace *ws, const struct tl_outgoing *o)
{
    struct tl_export *export = tl_mem_new(1, sizeof *export);

    *export = (struct tl_export){ws, o->given.taker, o->given.tick, tl_json_keep(o->references),
                                 o->request.way == TL_WAY_LETTERS};
    return export;
}

enum tl_status tl_export_prepare(struct tl_workspace *ws, const struct tl_export_request *request,
                                 struct tl_sink *sink, struct tl_export **out, struct tl_why *why)
{
    struct tl_outgoing o = {.request = *request};
    struct tl_why cause = {0};
    enum tl_status status = start(&o, ws, why);

    *out = NULL;
    if (status == TL_OK)
        status = gather(&o, why);
    if (status == TL_OK) {
        *out = export_of(ws, &o);
        status = tl_why_wrap(why, emit(&o, sink, why), "the export failed; discard its output");
    }
    if (status != TL_OK && *out != NULL) {
        if (tl_export_cancel(*out, &cause) != TL_OK)
            tl_warn(o.listener, "again", "%s", cause.text);
        *out = NULL;
    }
    tl_outgoing_free(&o);
    return status;
}

static void end_claims(struct tl_given *given, const struct tl_export *export, bool delivered)
{
    const size_t count = tl_json_count(export->references);
    struct tl_leaf_turn *turn = tl_mem_new(count + 1u, sizeof *turn);

    for (size_t i = 0; i < count; i++)
        turn[i] = (struct tl_leaf_turn){
            tl_given_leaf(tl_json_chars(tl_json_at(export->references, i))), i};
    tl_leaf_order(turn, count);
    for (size_t i = 0; i < count; i++) {
        const char *reference = tl_json_chars(tl_json_at(export->references, turn[i].item));

        if (delivered)
            tl_given_confirm(given, reference);
        else
            tl_given_release(given, reference, export->claimed);
    }
    tl_mem_free(turn);
}

static enum tl_status finish(struct tl_export *export, bool delivered, struct tl_why *why)
{
    struct tl_given given = {.taker = export->taker};
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(export->ws, &records, why);

    if (status == TL_OK)
        status = tl_given_open(&given, records, why);
    if (status == TL_OK) {
        tl_db_roomy(given.db, tl_json_count(export->references) > MANY_ROWS);
        tl_given_begin(&given);
        end_claims(&given, export, delivered);
        status = tl_given_end(&given, why);
        tl_db_roomy(given.db, false);
    }
    if (status == TL_OK && delivered && export->letters)
        tl_sender_set(records, TL_LETTERS_EXPORTED_ON, tl_today(), "");
    tl_json_free(export->references);
    tl_mem_free(export);
    return tl_why_wrap(why, status, "cannot finish the export, so its rows stay claimed");
}

enum tl_status tl_export_confirm(struct tl_export *export, struct tl_why *why)
{
    return finish(export, true, why);
}

enum tl_status tl_export_cancel(struct tl_export *export, struct tl_why *why)
{
    return finish(export, false, why);
}

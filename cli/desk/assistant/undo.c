/* Takes back what the assistant did because of a reply. */
#include "private.h"

#include "base/tell.h"
#include "pipeline/ways.h"
#include "records/moves.h"
#include "workspace/inside.h"

#include "tl/consumer.h"

struct assistant_undo {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_stored_reply reply;
    struct tl_json *relied; /* by need_of: what a later request needs too */
    struct tl_sink *unseen;
    size_t undone;
};

/* ---- what later requests need ----
 *
 * A request that finds its protection in effect records no second one, so it lives on the first. */

#define NEED_TEXT 100u

/* `of` is a case, or for a stop the address. */
static const char *need_of(char out[NEED_TEXT], const char *act, const char *of)
{
    TL_FORMAT_INTO(out, NEED_TEXT, "%.20s %.70s",
                   strcmp(act, TL_DID_CLOSE) == 0 ? TL_DID_OPT_OUT : act, of);
    return out;
}

static const char *act_need(char out[NEED_TEXT], const struct tl_json *act, const char *address)
{
    return need_of(out, tl_json_get_str(act, "act"),
                   tl_json_get(act, "case") != NULL ? tl_json_get_str(act, "case") : address);
}

/* A dispute that is done has a name of its own on the ledger. */
static void add_acts(struct assistant_undo *u, const struct tl_json *did, const char *address)
{
    char need[NEED_TEXT];

    TL_EACH_ITEM (act, did)
        if (tl_json_has_str(act, "state", TL_ACT_FOUND) ||
            (tl_json_has_str(act, "state", TL_ACT_DONE) &&
             !tl_json_has_str(act, "act", TL_DID_DISPUTE)))
            tl_json_set_int(u->relied, act_need(need, act, address), 1);
}

static void add_form(struct assistant_undo *u, const struct tl_ask_row *form)
{
    const char *act = tl_json_has_str(form->notes, "topic", "dispute")             ? TL_DID_DISPUTE
                      : tl_json_has_str(form->notes, "topic", "original creditor") ? TL_DID_CREDITOR
                                                                                   : NULL;
    char need[NEED_TEXT];

    if (act != NULL)
        tl_json_set_int(u->relied, need_of(need, act, TL_ID_TEXT(&form->case_id)), 1);
}

/* An email may be read after a question that came later, so the order is that of the acts. */
static int64_t acted_ms(const struct tl_json *notes, int64_t time_s)
{
    const int64_t did_ms = tl_json_get_int(notes, TL_ACTS_PLANNED_MS);
    const int64_t asked_ms = tl_json_get_int(notes, "time_ms");

    return did_ms != 0 ? did_ms : asked_ms != 0 ? asked_ms : time_s * 1000;
}

/* Of any customer, because holds and stops reach all of a person's. */
static void find_relied(struct assistant_undo *u)
{
    TL_EACH_ROW (row, u->records->db,
                 "SELECT i.id, i.address, i.time_s FROM inbound i JOIN ask a ON a.id = i.id WHERE"
                 " i.id <> ? AND i.time_s >= ?",
                 TL_VALUES(u->reply.id, u->reply.time_s - TL_ANSWER_WITHIN_S)) {
        struct tl_ask_row other;
        struct tl_alias address;
        char id[33];

        TL_ROW_COPY(id, row, "id");
        TL_ROW_COPY(address.text, row, "address");
        (void)tl_ask_row_read(u->records, id, &other);
        if (acted_ms(other.notes, tl_row_int(row, "time_s")) >=
            acted_ms(u->reply.ask.notes, u->reply.time_s)) {
            add_acts(u, tl_json_get(other.notes, "did"), address.text);
            add_form(u, &other);
        }
        tl_json_free(other.notes);
    }
}

/* NULL: no later request needs the act. */
static const char *needed(const struct assistant_undo *u, const struct tl_json *act)
{
    char need[NEED_TEXT];

    if (tl_json_get(u->relied, act_need(need, act, u->reply.address.text)) == NULL)
        return NULL;
    if (tl_json_has_str(act, "act", TL_DID_HOLD))
        return "the hold stays, because a later reply needs it too; undo that one first";
    if (tl_json_get(act, "case") == NULL)
        return "the address stays stopped, because a later reply needs that too; undo that one "
               "first";
    return tl_json_get(act, "name") != NULL
               ? "the dispute stays, because the debtor has asked the same since; undo that reply "
                 "first, or end the dispute on the case"
               : NULL;
}

/* ---- undoing ---- */

static enum tl_status undo_opt_out(struct assistant_undo *u, const struct tl_journal_row *origin,
                                   struct tl_why *why)
{
    static const enum tl_consumer_fact facts[] = {TL_FACT_STOP_EMAIL, TL_FACT_STOP_TEXTS};
    char hex[TL_ID_TEXT_BYTES];
    struct tl_id id = origin->case_id;
    enum tl_status status = tl_messages_record(u->ws, why);
    const bool recorded = tl_move_stand_in(&u->ws->records, origin->id, &id);

    tl_hex(hex, tl_bytes(id.b, TL_ID_BYTES));
    if (recorded && (status == TL_OK || status == TL_ERR_PARTIAL))
        status =
            tl_consumer_undo(u->ws,
                             &(struct tl_consumer_undo_request){
                                 .who = {{.name = hex, .kind = TL_TARGET_INVOICE}, origin->debtor},
                                 .fact = facts[origin->way != TL_WAY_EMAIL],
                                 .reason = TL_UNDO_ERROR},
                             u->unseen, why);
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

/* An opt-out that came by itself, earlier or since, stays. */
static enum tl_status lift_stop(struct assistant_undo *u, bool on_ledger, bool *stays,
                                struct tl_why *why)
{
    char key[TL_OPT_OUT_KEY];
    const struct tl_alias own =
        tl_alias_of(u->records, "event", tl_acts_opt_out_key(key, u->reply.id));
    struct tl_journal_row origin;
    struct tl_cell cells[4];
    enum tl_status status = TL_OK;

    tl_heard_origin(u->records, &u->reply, &origin);
    cells[0] = tl_cell_text(origin.address.text);
    cells[1] = tl_cell_int(TL_INBOUND_OPT_OUT);
    cells[2] = tl_cell_text(own.text);
    cells[3] = tl_cell_int(u->reply.time_s);
    *stays = tl_db_number(u->records->db,
                          "SELECT 1 FROM inbound WHERE address = ? AND kind = ? AND id <> ? AND"
                          " time_s >= ? LIMIT 1",
                          cells, 4, 0) != 0;
    /* Only a new consent reopens a device. */
    if (!*stays && on_ledger && tl_ways[origin.way].address != TL_AT_DEVICE)
        status = undo_opt_out(u, &origin, why);
    if (*stays || status != TL_OK)
        return status;
    tl_db_begin(u->records->db);
    tl_db_put(u->records->db, "DELETE FROM stopped WHERE address = ?", cells, 1);
    tl_db_put(u->records->db, "UPDATE inbound SET recorded = 1 WHERE id = ?", &cells[2], 1);
    tl_journal_wake(u->records, true);
    return tl_records_commit(u->records->db, why);
}

/* *stays: why the act is not undone, or NULL. */
static enum tl_status undo_one(struct assistant_undo *u, const struct tl_json *act,
                               const char **stays, struct tl_why *why)
{
    const struct tl_target target = {.name = tl_json_get_str(act, "case"),
                                     .kind = TL_TARGET_INVOICE};
    const bool opt_out = tl_json_has_str(act, "act", TL_DID_OPT_OUT);
    enum tl_status status = TL_OK;
    bool stopped = false;

    if (tl_json_has_str(act, "act", TL_DID_AUTOPAY))
        *stays = "automatic payments stay stopped: only the debtor can authorize them again";
    else if (tl_json_has_str(act, "act", TL_DID_SAYS_PAID))
        *stays = "the pause for a payment that is on its way ends by itself";
    else if (tl_json_has_str(act, "act", TL_DID_PROMISE))
        *stays = "the promise stays until its day";
    else if (needed(u, act) != NULL)
        *stays = needed(u, act);
    else if (tl_json_has_str(act, "act", TL_DID_HOLD))
        status = tl_hold(u->ws, &(struct tl_hold_request){.target = target, .release = true},
                         u->unseen, why);
    else if (opt_out || tl_json_has_str(act, "act", TL_DID_CLOSE))
        status = lift_stop(u, opt_out, &stopped, why);
    else if (tl_json_get(act, "name") != NULL)
        status = tl_dispute_end(
            u->ws,
            &(struct tl_dispute_end_request){.target = target,
                                             .outcome = TL_ENDS_WITHDRAWN,
                                             .dispute = tl_json_get_str(act, "name")},
            u->unseen, why);
    if (stopped)
        *stays = "the address stays stopped, because it has opted out since";
    /* Somebody has ended it on the case. */
    return status == TL_ERR_NOT_FOUND ? TL_OK : status;
}

static enum tl_status keep(struct assistant_undo *u, struct tl_why *why)
{
    u->reply.ask.unread = false;
    tl_db_begin(u->records->db);
    tl_ask_row_keep(u->records, &u->reply.ask);
    /* An answer that still waits would tell of what is no longer so. */
    tl_db_put(u->records->db, "DELETE FROM ask_answer WHERE ask = ? AND to_send <> 0 AND id = ?",
              TL_VALUES(u->reply.id, tl_alias_of(u->records, "answer", u->reply.id).text));
    return tl_records_commit(u->records->db, why);
}

static enum tl_status undo_all(struct assistant_undo *u, struct tl_why *why)
{
    const struct tl_json *did = tl_json_get(u->reply.ask.notes, "did");
    const char *told = NULL;
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < tl_json_count(did) && status == TL_OK; i++) {
        const struct tl_json *act = tl_json_at(did, i);
        const bool found = tl_json_has_str(act, "state", TL_ACT_FOUND);
        const char *stays = NULL;

        if (!found && !tl_json_has_str(act, "state", TL_ACT_DONE))
            continue;
        tl_sink_free(u->unseen);
        u->unseen = tl_sink_tree();
        status = found ? TL_OK : undo_one(u, act, &stays, why);
        if (stays != NULL && stays != told)
            tl_warn(tl_workspace_listener(u->ws), NULL, "%s", told = stays);
        if (status != TL_OK || stays != NULL)
            continue;
        *why = (struct tl_why){0};
        tl_act_mark(act, TL_ACT_UNDONE);
        u->undone++;
        status = keep(u, why);
    }
    if (status == TL_OK && u->undone == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "id",
                            "the assistant did nothing for this reply that can be undone");
    return status;
}

enum tl_status tl_assistant_undo(struct tl_workspace *ws, const char *id, struct tl_why *why)
{
    struct assistant_undo u = {.ws = ws};
    struct tl_reply_reader reader = {.records = NULL};
    bool is_reply = false;
    char full[33];
    enum tl_status status = tl_messages_open(ws, NULL, &u.records, why);

    if (status == TL_OK)
        status = tl_journal_name(u.records, id, full, &is_reply, why);
    if (status != TL_OK)
        return status;
    reader.records = u.records;
    u.relied = tl_json_object();
    if (tl_stored_reply_find(&u.reply, &reader, full))
        find_relied(&u);
    status = tl_db_status(u.records->db, why);
    if (status == TL_OK)
        status = undo_all(&u, why);
    tl_recognizer_free(reader.recognizer);
    tl_stored_reply_fini(&u.reply);
    tl_sink_free(u.unseen);
    tl_json_free(u.relied);
    return status;
}

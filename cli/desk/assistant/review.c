/* Finds the acts that earlier releases took on a guess, for staff to undo or keep.
 *
 * Each older reply is judged once by today's rule, which marks such acts in its notes.  Whether
 * they are still in effect is looked up each time. */
#include "private.h"

#include "base/date_read.h"
#include "pipeline/due.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#define JUDGED_ALL "acts_judged" /* in the sender's table */

struct review {
    struct tl_workspace *ws;
    struct tl_reply_reader reader;
    struct tl_json *ids;
    struct tl_json *rows; /* of the replies that need a decision, the newest first */
};

static bool is_protective(const struct tl_json *act)
{
    return (tl_json_has_str(act, "state", TL_ACT_DONE) ||
            tl_json_has_str(act, "state", TL_ACT_FOUND)) &&
           !tl_json_has_str(act, "act", TL_DID_SAYS_PAID) &&
           !tl_json_has_str(act, "act", TL_DID_PROMISE);
}

static bool may_have_guesses(const struct tl_json *notes)
{
    const struct tl_json *did = tl_json_get(notes, "did");

    TL_EACH_ITEM (item, did)
        if (is_protective(item) && tl_json_get(item, TL_ACT_PLAIN) == NULL)
            return true;
    return tl_acts_have_guess(notes);
}

/* ---- one reply ---- */

/* Without the debts, the rule cannot be asked, and staff could undo nothing. */
static enum tl_status judge(struct tl_reply_analysis *h, const struct tl_reply_reader *reader,
                            struct tl_why *why)
{
    const struct tl_json *did = tl_json_get(h->reply.ask.notes, "did");
    enum tl_status status = TL_OK;
    bool asked = false;

    for (size_t i = 0; i < tl_json_count(did) && status == TL_OK; i++) {
        struct tl_json *act = tl_json_keep(tl_json_at(did, i));

        if (tl_json_get(act, TL_ACT_PLAIN) == NULL) {
            status = asked ? TL_OK : tl_analysis_debts(h, reader, why);
            asked = true;
            tl_json_set_bool(act, TL_ACT_PLAIN,
                             h->debts == NULL || !is_protective(act) ||
                                 tl_act_follows(h, act, h->ruling.acts));
        }
        tl_json_free(act);
    }
    h->ruling.said = 0; /* so that it raises no alarm */
    return status == TL_OK && asked ? tl_analysis_keep(h, NULL, why) : status;
}

static bool is_in_effect(const struct tl_reply_analysis *h, struct tl_casebook *book,
                         const struct tl_json *act)
{
    const struct tl_id id = tl_heard_case(act);
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due;
    bool stands;

    if (tl_json_get(act, "case") == NULL)
        return tl_address_stopped(h->records, &h->origin.address, h->origin.way) ==
               TL_STOP_OPTED_OUT;
    due = tl_due_add_case(&list, book, &id);
    stands = due != NULL && due->sums.owed_minor > 0;
    if (tl_json_has_str(act, "act", TL_DID_HOLD))
        stands = stands && (due->holds >> TL_HOLD_MANUAL & 1u) != 0;
    else if (tl_json_has_str(act, "act", TL_DID_DISPUTE))
        stands = due != NULL && due->disputed;
    else if (tl_json_has_str(act, "act", TL_DID_AUTOPAY))
        stands = stands && tl_json_has_str(act, "state", TL_ACT_DONE);
    tl_due_free(&list);
    return stands;
}

/* An act that found its effect in place is listed too, because it would keep the first from being
 * undone. */
static struct tl_json *standing_guesses(const struct tl_reply_analysis *h, struct tl_casebook *book)
{
    const struct tl_json *did = tl_json_get(h->reply.ask.notes, "did");
    struct tl_json *acts = tl_json_array();

    TL_EACH_ITEM (item, did)
        if (tl_act_is_guess(item) && is_in_effect(h, book, item))
            tl_json_add(acts, tl_json_keep(item));
    return acts;
}

static void add_row(struct review *r, const struct tl_reply_analysis *h, struct tl_casebook *book)
{
    struct tl_json *notes = TL_OBJECT(TL_TREE("did", standing_guesses(h, book)));
    struct tl_json *row = tl_json_object();
    char day[TL_DATE_TEXT];

    if (tl_json_count(tl_json_get(notes, "did")) > 0) {
        tl_date_text(day, tl_received_on(h));
        TL_SET(row, TL_STR("id", h->reply.id), TL_BYTES("short_id", tl_bytes(h->reply.id, 8)),
               TL_STR("day", day),
               TL_TREE("case", tl_json_hex(tl_bytes(h->reply.ask.case_id.b, TL_ID_BYTES))));
        tl_workspace_add_numbers(r->ws, &h->reply.ask.case_id, row);
        tl_json_set_str(row, "text", h->own);
        tl_json_set(row, "acts", tl_acts_in_prose(notes));
        tl_json_add(r->rows, tl_json_keep(row));
    }
    tl_json_free(notes);
    tl_json_free(row);
}

static enum tl_status look_at(struct review *r, const char *id, struct tl_why *why)
{
    struct tl_reply_analysis h = {.ws = r->ws, .records = r->reader.records};
    struct tl_casebook *book = NULL;
    enum tl_status status = TL_OK;

    if (tl_stored_reply_find(&h.reply, &r->reader, id) && h.reply.words != NULL) {
        tl_analysis_begin(&h);
        status = judge(&h, &r->reader, why);
        if (status == TL_OK)
            status = tl_workspace_book(r->ws, &book, why);
    }
    if (status == TL_OK && book != NULL) {
        add_row(r, &h, book);
        status = tl_db_status(book->db, why);
    }
    tl_analysis_fini(&h);
    return status;
}

/* ---- all replies ---- */

/* It also stores their number, which Today and the status show without a node. */
static enum tl_status gather(struct review *r, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status;

    *r = (struct review){.ws = ws, .ids = tl_json_array(), .rows = tl_json_array()};
    status = tl_messages_open(ws, NULL, &r->reader.records, why);
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (
        row, r->reader.records->db,
        "SELECT i.id FROM ask a JOIN inbound i ON i.id = a.id WHERE a.sealed IS NOT NULL AND"
        " i.sealed IS NOT NULL ORDER BY i.time_s DESC, i.id",
        NULL, 0) {
        struct tl_ask_row ask;
        char id[33];

        TL_ROW_COPY(id, row, "id");
        if (tl_ask_row_read(r->reader.records, id, &ask) && may_have_guesses(ask.notes) &&
            !tl_json_get_bool(ask.notes, "kept"))
            tl_json_add(r->ids, tl_json_str(id));
        tl_json_free(ask.notes);
    }
    if (tl_json_count(r->ids) > 0)
        status = tl_workspace_reach(ws, why);
    for (size_t i = 0; i < tl_json_count(r->ids) && status == TL_OK; i++)
        status = look_at(r, tl_json_chars(tl_json_at(r->ids, i)), why);
    if (status != TL_OK)
        return status;
    tl_sender_set(r->reader.records, TL_GUESSED_ACTS, (int64_t)tl_json_count(r->rows), "");
    tl_sender_set(r->reader.records, JUDGED_ALL, 1, "");
    return tl_db_status(r->reader.records->db, why);
}

static void release(struct review *r)
{
    tl_recognizer_free(r->reader.recognizer);
    tl_json_free(r->ids);
    tl_json_free(r->rows);
}

enum tl_status tl_guesses_count(struct tl_workspace *ws, struct tl_records *records, bool again,
                                struct tl_why *why)
{
    struct review r;
    enum tl_status status;

    if (tl_sender_number(records, JUDGED_ALL) != 0 &&
        (!again || tl_sender_number(records, TL_GUESSED_ACTS) == 0))
        return tl_db_status(records->db, why);
    status = gather(&r, ws, why);
    release(&r);
    return status;
}

static const struct tl_column columns[] = {
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("short_id", "id", TEXT, .in = TL_IN_TABLE, .rank = 1),
    TL_COLUMN("day", "day", DATE, .rank = 4),
    TL_COLUMN("case", "case", CASE, .rank = 2),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("text", "they wrote", TEXT, .rank = 3, .personal = true),
    TL_COLUMN("acts", "on a guess", TEXT, .rank = 2, .personal = true),
    TL_COLUMN_END};
const struct tl_shape tl_guessed_acts_shape = {
    "send.guesses",
    "Acts on a guess",
    {{.list = true,
      .columns = columns,
      .empty = "No act that was taken on a guess is in effect."}}};

enum tl_status tl_guessed_acts(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct review r;
    enum tl_status status = gather(&r, ws, why);
    struct tl_json *rows = status == TL_OK ? tl_json_keep(r.rows) : NULL;

    if (status == TL_OK)
        status = tl_emit(sink, &tl_guessed_acts_shape, &rows, why);
    release(&r);
    return status;
}

/* ---- deciding ---- */

static enum tl_status choose(const struct review *r, const struct tl_json *names,
                             struct tl_json *chosen, struct tl_why *why)
{
    struct tl_json *listed = tl_json_object();
    enum tl_status status = TL_OK;

    TL_EACH_ITEM (row, r->rows)
        tl_json_set_int(listed, tl_json_get_str(row, "id"), 1);
    for (size_t i = 0; i < tl_json_count(names) && status == TL_OK; i++) {
        const char *name = tl_json_chars(tl_json_at(names, i));
        bool is_reply = false;
        char full[33];

        status = tl_journal_name(r->reader.records, name, full, &is_reply, why);
        if (status == TL_OK && tl_json_get(listed, full) == NULL)
            status =
                tl_why_field(why, TL_ERR_NOT_FOUND, "replies",
                             "the reply '%s' has no act on a guess to review", TL_BRIEF(32, name));
        if (status == TL_OK)
            tl_json_set_int(chosen, full, 1);
    }
    tl_json_free(listed);
    return status;
}

static enum tl_status keep(struct tl_records *records, const char *id, struct tl_why *why)
{
    struct tl_ask_row ask;

    tl_db_begin(records->db);
    if (tl_ask_row_read(records, id, &ask) && ask.notes != NULL) {
        tl_json_set_bool(ask.notes, "kept", true);
        tl_ask_row_keep(records, &ask);
    }
    tl_json_free(ask.notes);
    return tl_records_commit(records->db, why);
}

/* The newest go first, because an older act stays while a later reply relies on it. */
static enum tl_status decide(const struct review *r, const struct tl_guess_review *request,
                             int64_t *decided, struct tl_why *why)
{
    struct tl_json *chosen = tl_json_object();
    enum tl_status status = choose(r, request->replies, chosen, why);

    for (size_t i = 0; i < tl_json_count(r->rows) && status == TL_OK; i++) {
        const char *id = tl_json_get_str(tl_json_at(r->rows, i), "id");

        if (!request->all && tl_json_get(chosen, id) == NULL)
            continue;
        status =
            request->keep ? keep(r->reader.records, id, why) : tl_acts_undo(r->ws, id, true, why);
        *decided += status == TL_OK;
        /* It has warned of what stays. */
        if (status == TL_ERR_NOT_FOUND) {
            *why = (struct tl_why){0};
            status = TL_OK;
        }
    }
    tl_json_free(chosen);
    return status;
}

static const struct tl_column review_columns[] = {
    TL_COLUMN("undone", "replies undone", NUMBER), TL_COLUMN("kept", "replies kept", NUMBER),
    TL_COLUMN("left", "left to review", NUMBER), TL_COLUMN_END};
const struct tl_shape tl_guess_review_shape = {
    "send.review", "Reviewed", {{.columns = review_columns}}};

enum tl_status tl_guessed_acts_review(struct tl_workspace *ws,
                                      const struct tl_guess_review *request, struct tl_sink *sink,
                                      struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *row;
    struct review r;
    int64_t decided = 0;
    enum tl_status status;

    if (request->all == (tl_json_count(request->replies) > 0))
        return tl_why_field(why, TL_ERR_USAGE, "replies", "choose either some replies or all");
    status = gather(&r, ws, why);
    if (status == TL_OK)
        status = decide(&r, request, &decided, why);
    records = r.reader.records;
    release(&r);
    if (status == TL_OK)
        status = tl_guesses_count(ws, records, true, why);
    if (status != TL_OK)
        return status;
    row = tl_json_object();
    tl_json_set_int(row, request->keep ? "kept" : "undone", decided);
    tl_json_set_int(row, "left", tl_sender_number(records, TL_GUESSED_ACTS));
    return tl_emit(sink, &tl_guess_review_shape, &row, why);
}

int64_t tl_guessed_acts_count(struct tl_workspace *ws)
{
    struct tl_records *records;

    return tl_messages_open(ws, NULL, &records, &(struct tl_why){0}) == TL_OK
               ? tl_sender_number(records, TL_GUESSED_ACTS)
               : 0;
}

enum tl_status tl_assistant_undo(struct tl_workspace *ws, const char *id, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_acts_undo(ws, id, false, why);

    /* The reply may have been one of those to review. */
    if (status != TL_OK || tl_guessed_acts_count(ws) == 0)
        return status;
    status = tl_messages_open(ws, NULL, &records, why);
    return status == TL_OK ? tl_guesses_count(ws, records, true, why) : status;
}

/* Gives staff the replies that wait, and one reply with the message that it answers. */
#include "private.h"
#include "reply_acts.h"
#include "suggestions.h"

#include "base/moment.h"
#include "base/today.h"
#include "records/message_files.h"
#include "workspace/find_case.h"

static void set_time(struct tl_json *row, const char *key, int64_t time_s)
{
    char text[TL_MOMENT_TEXT];

    tl_moment_text(text, time_s, tl_local_offset_min(time_s));
    tl_json_set_str(row, key, text);
}

static struct tl_json *words_row(const char *id, int64_t time_s, const struct tl_json *words)
{
    static const char *const keys[] = {"address", "subject", "text"};
    struct tl_json *row = TL_OBJECT(TL_STR("id", id));

    set_time(row, "at", time_s);
    for (size_t i = 0; i < TL_COUNT(keys); i++) {
        const char *text = tl_json_get_chars(words, keys[i]);

        tl_json_set_filled(row, keys[i], text);
    }
    return row;
}

static struct tl_json *message_of(struct tl_records *records, const char *id)
{
    struct tl_json *row = NULL;

    TL_FIRST_ROW (
        found, records->db,
        "SELECT way, time_s, sealed, case_id, step, state, detail FROM message WHERE id = ?",
        TL_VALUES(id)) {
        struct tl_json *words;
        char detail[2u * TL_MESSAGE_DETAIL];

        words = tl_sealed_open(records, id, tl_row_cell(found, "sealed"));
        row = words_row(id, tl_row_int(found, "time_s"), words);
        tl_json_free(words);
        TL_SET(row,
               TL_STR("channel", tl_ways[(uint64_t)tl_row_int(found, "way") % TL_ALL_WAYS].word),
               TL_BYTES("case", tl_row_bytes(found, "case_id")),
               TL_BYTES("step", tl_row_bytes(found, "step")),
               TL_BYTES("state", tl_row_bytes(found, "state")));
        TL_SHORTEN(detail, "%s", tl_cell_chars(tl_row_cell(found, "detail")));
        if (detail[0] != '\0')
            tl_json_set(row, "detail", tl_detail_words(detail));
    }
    return row;
}

static const char *delivery_of(const struct tl_json *message)
{
    return tl_json_has_str(message, "state", TL_SENT) ? "It was sent."
           : tl_json_has_str(message, "state", TL_BOUNCED) ||
                   tl_json_has_str(message, "state", TL_UNDELIVERED)
               ? "It came back."
               : "It is unclear whether the message left.";
}

/* With the answers that staff wrote as emails. */
static struct tl_json *answers_of(struct tl_records *records, const char *id)
{
    struct tl_json *answers = tl_reply_answers(records, id);
    struct tl_stored_drafts all =
        tl_drafts_read(records, TL_DRAFT_SELECT "d.reply = ? ORDER BY d.changed_s", TL_VALUES(id));

    for (const struct tl_stored_draft *d = all.item; all.count > 0 && d < all.item + all.count;
         d++) {
        struct tl_json *message = message_of(records, d->message);
        struct tl_json *answer = tl_json_object();
        const bool waits = message == NULL || tl_json_has_str(message, "state", TL_UNSENT);
        char stuck[TL_DRAFT_WAITS + 32u] = "It is in the outbox.";

        if (d->waits[0] != '\0')
            TL_SHORTEN(stuck, "It has not gone out: %s.", d->waits);
        set_time(answer, "at", d->changed_s);
        tl_json_set_str(answer, "by",
                        tl_json_get_bool(d->body, "automated") ? "assistant" : "staff");
        tl_json_set_str(answer, "text", tl_json_get_str(waits ? d->body : message, "text"));
        tl_json_set_str(answer, "delivery", waits ? stuck : delivery_of(message));
        if (waits)
            tl_json_set_str(answer, "draft", d->id);
        tl_json_add(answers, answer);
        tl_json_free(message);
    }
    tl_drafts_free(&all);
    return answers;
}

static struct tl_json *reply_of(struct tl_records *records, const char *id)
{
    struct tl_reply_reader reader = {.records = records};
    struct tl_stored_reply reply;
    const bool found = tl_stored_reply_find(&reply, &reader, id);
    struct tl_json *row;
    struct tl_id shown;

    tl_recognizer_free(reader.recognizer);
    if (!found)
        return NULL;
    row = words_row(reply.id, reply.time_s, reply.words);
    tl_stored_reply_describe(&reply, row);
    if (reply.done_s != 0)
        set_time(row, "done_at", reply.done_s);
    shown = tl_reply_case(&reply.ask);
    if (reply.ask.has_case)
        tl_json_set(row, "case", tl_json_hex(tl_bytes(shown.b, TL_ID_BYTES)));
    tl_json_set(row, "answers", message_of(records, reply.message));
    tl_json_set(row, "note", tl_reply_note(&reply.ask, reply.words));
    tl_json_set(row, "answered", answers_of(records, id));
    tl_json_set(row, "files", tl_json_keep(tl_json_get(reply.words, "files")));
    tl_json_set(row, "did", tl_acts_told(reply.ask.notes));
    tl_json_set(row, "suggestions", tl_suggestions(reply.ask.notes));
    tl_json_set(row, "draft_answer", tl_reply_draft(records, &reply));
    tl_json_set_bool(row, "can_undo", tl_acts_can_undo(reply.ask.notes));
    tl_json_set_bool(row, "stopped",
                     tl_address_stopped(records, &reply.address, (uint32_t)reply.way) ==
                         TL_STOP_OPTED_OUT);
    tl_stored_reply_fini(&reply);
    return row;
}

static enum tl_status read_one(struct tl_workspace *ws, const char *id, bool reply,
                               struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_cell cell;
    struct tl_id case_id;
    struct tl_json *row;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *out = NULL;
    if (status != TL_OK)
        return status;
    row = reply ? reply_of(records, id) : message_of(records, id);
    status = tl_db_status(records->db, why);
    if (status == TL_OK && row == NULL)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "id", "there is no such %s",
                              reply ? "reply" : "message");
    if (status != TL_OK) {
        tl_json_free(row);
        return status;
    }
    cell = tl_cell_text(tl_json_get_chars(row, "case"));
    if (tl_cell_to_case(&case_id, &cell))
        tl_workspace_add_numbers(ws, &case_id, row);
    *out = row;
    return TL_OK;
}

enum tl_status tl_reply_read(struct tl_workspace *ws, const char *id, struct tl_json **out,
                             struct tl_why *why)
{
    return read_one(ws, id, true, out, why);
}

enum tl_status tl_message_read(struct tl_workspace *ws, const char *id, struct tl_json **out,
                               struct tl_why *why)
{
    return read_one(ws, id, false, out, why);
}

enum tl_status tl_message_file(struct tl_workspace *ws, const char *owner, size_t place,
                               struct tl_bytes *out, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK || tl_message_file_get(records, owner, place, out))
        return status;
    status = tl_db_status(records->db, why);
    return status != TL_OK
               ? status
               : tl_why_field(why, TL_ERR_NOT_FOUND, "file", "there is no such attachment");
}

enum tl_status tl_replies_ranked(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_replies(ws, sink, why);

    *out = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;
    tl_sink_free(sink);
    return status;
}

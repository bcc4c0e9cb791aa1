/* Gives staff the replies that wait, and one reply with the message that it answers. */
#include "reply_intents.h"

#include "base/moment.h"
#include "base/today.h"
#include "workspace/find_case.h"

#include <string.h>

static void set_time(struct tl_json *row, const char *key, int64_t time_s)
{
    char text[TL_MOMENT_TEXT];

    tl_moment_text(text, time_s, tl_local_offset_min(time_s));
    tl_json_set_str(row, key, text);
}

struct reading {
    struct tl_records *records;
    struct tl_json *row;
    char message[TL_MESSAGE_ID_TEXT];
    struct tl_alias address;
    enum tl_way way;
};

/* id and sealed of the reply, then of our message */
static bool take_intents(void *host, const struct tl_db_row *found)
{
    struct reading *r = host;
    struct tl_reply_reader reader = {.records = r->records};
    char text[TL_INTENTS_WORDS];
    struct tl_intents intents;
    struct tl_json *words;
    char id[33];

    tl_cell_copy(id, sizeof id, &found->cell[0]);
    words = tl_sealed_open(r->records, id, &found->cell[1]);
    intents = tl_reply_intents(&reader, words, &found->cell[2]);
    tl_json_set_str(r->row, "intents", tl_intents_words(text, intents.found));
    tl_json_set_str(r->row, "urgency", tl_urgency_words[intents.urgency]);
    tl_recognizer_free(reader.recognizer);
    tl_json_free(words);
    return false;
}

/* id, way, time_s, sealed */
static struct tl_json *words_row(struct reading *r, const struct tl_cell *cell)
{
    static const char *const keys[] = {"address", "subject", "text"};
    struct tl_json *row = tl_json_object();
    struct tl_json *words;
    char id[33];

    tl_cell_copy(id, sizeof id, &cell[0]);
    words = tl_sealed_open(r->records, id, &cell[3]);
    r->way = (enum tl_way)((uint64_t)cell[1].number % TL_ALL_WAYS);
    tl_json_set_str(row, "id", id);
    tl_json_set_str(row, "channel", tl_ways[r->way].word);
    set_time(row, "at", cell[2].number);
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const char *text = tl_json_chars(tl_json_get(words, keys[i]));

        if (text != NULL && text[0] != '\0')
            tl_json_set_str(row, keys[i], text);
    }
    tl_json_free(words);
    return row;
}

/* The same, then message, address, handled_s */
static bool take_reply(void *host, const struct tl_db_row *found)
{
    struct reading *r = host;

    r->row = words_row(r, found->cell);
    tl_cell_copy(r->message, sizeof r->message, &found->cell[4]);
    tl_cell_copy(r->address.text, sizeof r->address.text, &found->cell[5]);
    if (found->cell[6].kind == TL_CELL_INT)
        set_time(r->row, "done_at", found->cell[6].number);
    return false;
}

/* The same, then case_id, step, state, detail */
static bool take_message(void *host, const struct tl_db_row *found)
{
    struct reading *r = host;

    r->row = words_row(r, found->cell);
    tl_json_set(r->row, "case", tl_json_text(found->cell[4].bytes));
    tl_json_set(r->row, "step", tl_json_text(found->cell[5].bytes));
    tl_json_set(r->row, "state", tl_json_text(found->cell[6].bytes));
    if (found->cell[7].bytes.len > 0)
        tl_json_set(r->row, "detail", tl_json_text(found->cell[7].bytes));
    return false;
}

static struct tl_json *message_of(struct tl_records *records, const char *id)
{
    struct reading r = {.records = records};

    tl_db_few(records->db,
              "SELECT id, way, time_s, sealed, case_id, step, state, detail FROM message"
              " WHERE id = ?",
              (const struct tl_cell[]){tl_cell_text(id)}, 1,
              &(struct tl_db_visitor){take_message, &r});
    return r.row;
}

static struct tl_json *reply_of(struct tl_records *records, const char *id)
{
    struct reading r = {.records = records};
    struct tl_json *message;

    tl_db_few(records->db,
              "SELECT id, way, time_s, sealed, message, address, handled_s FROM inbound"
              " WHERE id = ?",
              (const struct tl_cell[]){tl_cell_text(id)}, 1,
              &(struct tl_db_visitor){take_reply, &r});
    if (r.row == NULL)
        return NULL;
    tl_db_few(records->db,
              "SELECT i.id, i.sealed, m.id AS ours, m.sealed AS our_words FROM inbound i LEFT JOIN"
              " message m ON m.id = i.message WHERE i.id = ?",
              (const struct tl_cell[]){tl_cell_text(id)}, 1,
              &(struct tl_db_visitor){take_intents, &r});
    message = message_of(records, r.message);
    tl_json_set(r.row, "case", tl_json_keep(tl_json_get(message, "case")));
    tl_json_set(r.row, "answers", message);
    tl_json_set(r.row, "stopped",
                tl_json_bool(tl_address_stopped(records, &r.address, r.way) == TL_STOP_OPTED_OUT));
    return r.row;
}

static enum tl_status read_one(struct tl_workspace *ws, const char *id, bool reply,
                               struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_given given;
    struct tl_cell cell;
    struct tl_id case_id;
    struct tl_json *row;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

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
    cell = tl_cell_text(tl_json_chars(tl_json_get(row, "case")));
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

enum tl_status tl_replies_ranked(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status = tl_replies(ws, sink, why);

    *out = status == TL_OK ? tl_json_keep(tl_sink_tree_value(sink)) : NULL;
    tl_sink_free(sink);
    return status;
}

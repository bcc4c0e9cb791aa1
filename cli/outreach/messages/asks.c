/* Puts a debtor's request from the portal into the queue of replies, and stores staff's answer. */
#include "asks.h"

#include "reply_acts.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "pipeline/outgoing.h"
#include "workspace/inside.h"

#include "tl/clock.h"

struct arrival {
    int64_t way;
    bool unread;
    bool done;
    bool spoken;
};

struct asker {
    uint8_t debtor;
    struct tl_alias customer;
    struct tl_alias address; /* that we last wrote to: other creditors' debts there pause too */
};

static enum tl_status find_asker(struct tl_workspace *ws, struct tl_records *records,
                                 const struct tl_ask *ask, struct asker *out, struct tl_why *why)
{
    struct tl_due_list list = {.outlook = NULL};
    struct tl_journal_row message;
    struct tl_casebook *book = NULL;
    struct tl_due *due;
    enum tl_status status = tl_workspace_reach(ws, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    /* A debt's customer seldom changes, and the request must not be lost. */
    if (status != TL_OK && tl_workspace_book_as_is(ws, &book, NULL) != TL_OK)
        return status;
    *why = (struct tl_why){0};
    if (!tl_journal_find(records, TL_JOURNAL_SELECT "id = ?", ask->message, &message))
        message.debtor = ask->debtor;
    due = tl_due_add_case(&list, book, &ask->case_id);
    status = tl_db_status(book->db, why);
    if (status == TL_OK && due == NULL)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "case", "your member has no such case");
    if (status == TL_OK && due != NULL) {
        due->debtor = message.debtor;
        *out = (struct asker){message.debtor, tl_customer_alias(records, due), message.address};
        if (out->address.text[0] == '\0' &&
            tl_journal_find(records,
                            TL_JOURNAL_SELECT "customer = ? AND address <> '' AND" TL_COUNTS
                                              " ORDER BY time_s DESC LIMIT 1",
                            out->customer.text, &message))
            out->address = message.address;
    }
    tl_due_free(&list);
    return status;
}

static enum tl_urgency urgency_of(const struct tl_ask *ask)
{
    struct tl_recognizer *recognizer;
    struct tl_intents intents;

    if (ask->text == NULL || ask->text[0] == '\0' || ask->topic == NULL)
        return ask->urgency;
    recognizer = tl_recognizer_new();
    intents = tl_intents_read(recognizer, NULL, ask->text);
    tl_recognizer_free(recognizer);
    return intents.is_protected && intents.urgency < ask->urgency ? intents.urgency : ask->urgency;
}

static void add_request(struct tl_records *records, const struct tl_ask *ask,
                        const struct asker *asker, struct arrival how, struct tl_ask_row *row)
{
    const int64_t now_s = tl_now_s();
    struct tl_json *words = tl_words_received(NULL, NULL, ask->text);
    TL_SEALED(sealed, records, row->id, words);

    tl_db_put(records->db, "INSERT INTO inbound VALUES (?, ?, ?, '', ?, ?, ?, NULL, 1, ?)",
              TL_VALUES(row->id, TL_INBOUND_REPLY, how.way, asker->address.text,
                        asker->customer.text, now_s, sealed));
    row->due_on = tl_answer_deadline(records, now_s, ask->urgency);
    row->notes = TL_OBJECT(TL_INT("time_ms", (int64_t)tl_clock_wall_ms()));
    if (ask->topic != NULL) {
        tl_json_set_str(row->notes, "topic", ask->topic);
        tl_json_set_str(row->notes, "urgency", tl_urgency_words[ask->urgency]);
    }
    tl_json_set_given(row->notes, "message", ask->message);
    tl_json_set_flag(row->notes, TL_NOTE_SPOKEN, how.spoken);
    tl_json_set_filled(row->notes, "note", ask->note);
    tl_ask_row_keep(records, row);
    tl_json_free(words);
}

/* One debtor's key must not find another's request. */
static struct tl_alias id_of(struct tl_records *records, const struct tl_ask *ask)
{
    return tl_alias_of(records, TL_ID_TEXT(&ask->case_id), ask->key);
}

static enum tl_status store(struct tl_workspace *ws, const struct tl_ask *ask, struct arrival how,
                            struct tl_ask_row *out, struct tl_why *why)
{
    struct asker asker = {.debtor = ask->debtor};
    struct tl_ask raised = *ask;
    struct tl_records *records;
    struct tl_given given;
    struct tl_alias id;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    *out = (struct tl_ask_row){.id = ""};
    if (status == TL_OK && !how.done)
        status = find_asker(ws, records, ask, &asker, why);
    if (status != TL_OK)
        return status;
    raised.urgency = urgency_of(ask);
    id = id_of(records, ask);
    tl_given_begin(&given);
    if (!tl_ask_row_read(records, id.text, out)) {
        *out = (struct tl_ask_row){.has_case = true,
                                   .case_id = ask->case_id,
                                   .debtor = asker.debtor,
                                   .unread = how.unread || raised.urgency == TL_URGENCY_NOW};
        (void)memcpy(out->id, id.text, sizeof out->id);
        add_request(records, &raised, &asker, how, out);
        if (how.done)
            tl_reply_close(records, out->id);
    }
    return tl_given_end(&given, why);
}

enum tl_status tl_ask_store(struct tl_workspace *ws, const struct tl_ask *ask, bool unread,
                            struct tl_ask_row *out, struct tl_why *why)
{
    return store(ws, ask, (struct arrival){.way = TL_WAY_PORTAL, .unread = unread}, out, why);
}

enum tl_status tl_ask_store_finding(struct tl_workspace *ws, const struct tl_ask *ask, bool waits,
                                    struct tl_why *why)
{
    struct tl_ask_row row;
    const enum tl_status status =
        store(ws, ask, (struct arrival){.way = TL_WAY_SCRUB, .done = !waits}, &row, why);

    tl_json_free(row.notes);
    return status;
}

enum tl_status tl_ask_store_spoken(struct tl_workspace *ws, const struct tl_ask *ask,
                                   int32_t *answer_by, struct tl_why *why)
{
    struct tl_ask_row row;
    const enum tl_status status =
        store(ws, ask, (struct arrival){.way = TL_WAY_PORTAL, .spoken = true}, &row, why);

    if (status == TL_OK)
        *answer_by = row.due_on;
    tl_json_free(row.notes);
    return status;
}

enum tl_status tl_ask_is_stored(struct tl_workspace *ws, const struct tl_ask *ask, bool *stored,
                                struct tl_why *why)
{
    struct tl_ask_row row = {.id = ""};
    struct tl_records *records;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *stored = status == TL_OK && tl_ask_row_read(records, id_of(records, ask).text, &row);
    tl_json_free(row.notes);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

enum tl_status tl_debtor_asks(struct tl_workspace *ws, const struct tl_ask *ask, int32_t *answer_by,
                              struct tl_why *why)
{
    struct tl_ask_row row;
    enum tl_status status;

    if (ask->key == NULL || ask->key[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "key", "a request needs a key");
    if (ask->topic == NULL || ask->topic[0] == '\0' || strlen(ask->topic) > TL_ASK_TOPIC_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "topic", "a request needs a topic of 1 to %u bytes",
                            TL_ASK_TOPIC_MAX);
    if (ask->urgency == TL_URGENCY_NOW || (unsigned)ask->urgency >= TL_URGENCY_COUNT)
        return tl_why_field(why, TL_ERR_USAGE, "urgency",
                            "the urgency must be today, next_day or routine");
    status = tl_ask_store(ws, ask, false, &row, why);
    if (status == TL_OK && answer_by != NULL)
        *answer_by = row.due_on;
    tl_json_free(row.notes);
    return status;
}

/* ---- answers ---- */

void tl_reply_close(struct tl_records *records, const char *id)
{
    tl_db_put(records->db, "UPDATE inbound SET handled_s = ? WHERE id = ? AND handled_s IS NULL",
              TL_VALUES(tl_now_s(), id));
    tl_journal_wake(records, false);
}

static void warn_if_disputed(struct tl_workspace *ws, struct tl_casebook *book,
                             const struct tl_id *id)
{
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due = tl_due_add_case(&list, book, id);

    if (due != NULL && due->disputed)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the reply is done, but the dispute of '%s' is still open; resolve it, or undo it "
                "if the assistant misread the message",
                due->number);
    tl_due_free(&list);
}

void tl_reply_tell_disputes(struct tl_workspace *ws, struct tl_records *records, const char *id)
{
    struct tl_why ignored = {0};
    struct tl_casebook *book;
    struct tl_ask_row row;
    const struct tl_json *did;
    bool own = tl_ask_row_read(records, id, &row) && row.has_case;
    /* Closing a reply needs no node. */
    const bool current = own && tl_workspace_reach(ws, &ignored) == TL_OK &&
                         tl_workspace_book(ws, &book, &ignored) == TL_OK;

    did = tl_json_get(row.notes, "did");
    for (size_t i = 0; current && i < tl_json_count(did); i++) {
        const struct tl_id debt = tl_heard_case(tl_json_at(did, i));

        if (!tl_json_has_str(tl_json_at(did, i), "act", TL_DID_DISPUTE))
            continue;
        own = false;
        warn_if_disputed(ws, book, &debt);
    }
    if (current && own)
        warn_if_disputed(ws, book, &row.case_id);
    if (!current && tl_acts_hold(row.notes, TL_DID_DISPUTE))
        tl_warn(tl_workspace_listener(ws), NULL,
                "the reply is done, but that does not end the dispute that it opened");
    tl_json_free(row.notes);
}

static enum tl_status check_answer(struct tl_records *records, const char *id, const char *text,
                                   struct tl_why *why)
{
    const int64_t has_words = tl_db_number(
        records->db, "SELECT count(sealed) FROM inbound WHERE id = ? AND way = ? GROUP BY id",
        TL_VALUES(id, TL_WAY_PORTAL), -1);

    if (tl_db_status(records->db, NULL) != TL_OK)
        return tl_db_status(records->db, why);
    if (has_words < 0)
        return tl_why_field(why, TL_ERR_REFUSED, "id",
                            "it did not come from the portal, so answer it from your own mail "
                            "program or by phone");
    if (has_words == 0)
        return tl_why_field(why, TL_ERR_REFUSED, "id", "the debtor's data was erased");
    if (text == NULL || text[strspn(text, " \t\r\n")] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "text", "write the answer");
    if (strlen(text) > TL_ANSWER_TEXT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "text", "an answer can have %u bytes",
                            TL_ANSWER_TEXT_MAX);
    return TL_OK;
}

enum tl_status tl_ask_answer(struct tl_workspace *ws, const char *id, const char *text,
                             struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *words;
    struct tl_given given;
    struct tl_alias answer;
    bool reply = false;
    char full[33];
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status == TL_OK)
        status = tl_journal_name(records, id, full, &reply, why);
    if (status == TL_OK)
        status = check_answer(records, full, text, why);
    if (status != TL_OK)
        return status;
    answer = tl_alias_of(records, full, text);
    words = TL_OBJECT(TL_STR("by", "staff"), TL_STR("words", text));
    tl_given_begin(&given);
    (void)tl_answer_row_add(records, &answer, full, words, true);
    tl_reply_close(records, full);
    tl_json_free(words);
    status = tl_given_end(&given, why);
    if (status == TL_OK)
        tl_reply_tell_disputes(ws, records, full);
    return status;
}

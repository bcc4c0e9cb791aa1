/* Takes a question on the portal, and gives the conversation there. */
#include "private.h"

#include "base/among.h"
#include "base/mem.h"
#include "base/today.h"
#include "records/moves.h"
#include "result/emit.h"

/* ---- the debtor's yes or no ---- */

#define NOTE_SAID_YES "said_yes" /* the debtor's last answer to a question about the reply */

static bool is_askers(const struct tl_stored_reply *reply, const struct tl_debtor_visitor *who)
{
    for (uint32_t i = 0; i < who->debts; i++)
        if (memcmp(&who->debt[i], &reply->ask.case_id, sizeof who->debt[i]) == 0)
            return reply->way == TL_WAY_PORTAL && reply->ask.debtor == who->debtor;
    return false;
}

/* A reply that is unread again gets its acts from the sender if the node is down now. */
static void note_verdict(struct tl_stored_reply *reply, uint32_t intent, bool yes)
{
    const char *key = yes ? TL_NOTE_CONFIRMED : TL_NOTE_DECLINED;

    if (intent == TL_INTENTS_OF(IDENTITY_THEFT))
        intent |= TL_INTENTS_OF(DISPUTE);
    tl_note_intents(reply->ask.notes, key, tl_noted_intents(reply->ask.notes, key) | intent);
    tl_json_set_bool(reply->ask.notes, NOTE_SAID_YES, yes);
    reply->ask.unread |= yes;
}

/* Notes a pressed button, or else the question's text if that is only a yes or no.  False: the
 * reply has no such open question.  A typed yes to the terms of a conversation is not for this. */
static bool take_verdict(struct tl_stored_reply *reply, const struct tl_question *question,
                         const struct tl_confirmation *button)
{
    struct tl_json *notes = reply->ask.notes;
    const enum tl_intent asked = reply->done_s == 0 ? tl_intent_to_ask(notes) : TL_INTENT_COUNT;
    struct tl_talk_memory talk;
    enum tl_talk_verdict typed;

    if (button != NULL) {
        if (asked == TL_INTENT_COUNT || strcmp(button->intent, tl_intent_names[asked].word) != 0)
            return false;
        note_verdict(reply, TL_INTENT_BIT(asked), button->yes);
        return true;
    }
    typed = tl_read_back_verdict(notes, question->text, tl_today());
    if (typed == TL_TALK_NEITHER ||
        (tl_talk_memory_read(&talk, notes) && talk.reply.move != TL_MOVE_NONE))
        return false;
    if (asked != TL_INTENT_COUNT) {
        note_verdict(reply, TL_INTENT_BIT(asked), typed == TL_TALK_YES);
    } else if (reply->done_s == 0 && tl_read_back_is_open(notes)) {
        tl_read_back_note(&reply->ask, typed == TL_TALK_YES);
        tl_json_set_bool(notes, NOTE_SAID_YES, typed == TL_TALK_YES);
    }
    /* A double click finds its answer given. */
    return tl_json_get(notes, NOTE_SAID_YES) != NULL &&
           tl_json_get_bool(notes, NOTE_SAID_YES) == (typed == TL_TALK_YES);
}

static bool has_staffs_answer(struct tl_records *records, const char *id)
{
    struct tl_json *answers = tl_answer_rows(records, id);
    const bool found = tl_json_find(answers, "by", "staff") != NULL;

    tl_json_free(answers);
    return found;
}

/* TL_ERR_NOT_FOUND: nothing was taken. */
static enum tl_status answer_question(struct tl_workspace *ws, const struct tl_question *question,
                                      const struct tl_confirmation *button, struct tl_why *why)
{
    struct tl_reply_reader reader = {.records = NULL};
    struct tl_stored_reply reply;
    struct tl_given given;
    enum tl_status status = tl_messages_open(ws, &given, &reader.records, why);
    bool taken;

    if (status != TL_OK)
        return status;
    tl_given_begin(&given);
    taken = tl_stored_reply_find(&reply, &reader, button != NULL ? button->id : question->after) &&
            is_askers(&reply, question->who) && !has_staffs_answer(reader.records, reply.id) &&
            take_verdict(&reply, question, button);
    if (taken)
        tl_ask_row_keep(reader.records, &reply.ask);
    status = tl_given_end(&given, why);
    if (status == TL_OK && !taken)
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "that question is no longer open");
    if (status == TL_OK && reply.ask.unread)
        status = tl_hear(ws, &reader, reply.id, question, why);
    tl_stored_reply_fini(&reply);
    tl_recognizer_free(reader.recognizer);
    return status;
}

enum tl_status tl_assistant_confirm(struct tl_workspace *ws, const struct tl_question *question,
                                    const struct tl_confirmation *verdict, struct tl_why *why)
{
    return answer_question(ws, question, verdict, why);
}

/* ---- a question ---- */

static enum tl_status check(const struct tl_question *q, struct tl_why *why)
{
    if (q->who == NULL || q->key == NULL || q->key[0] == '\0' || q->language == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "a question needs a debtor, a key and a language");
    if (q->text == NULL || q->text[strspn(q->text, " \t\r\n")] == '\0' ||
        strlen(q->text) > TL_QUESTION_TEXT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "text", "a question has 1 to %u bytes",
                            TL_QUESTION_TEXT_MAX);
    return TL_OK;
}

static bool has_asked_enough(struct tl_records *records, const struct tl_debtor_visitor *who)
{
    return tl_db_number(
               records->db,
               "SELECT count(*) FROM ask a JOIN inbound i ON i.id = a.id WHERE a.case_id ="
               " ? AND a.debtor = ? AND i.way = ? AND i.time_s > ?",
               TL_VALUES(TL_ID_TEXT(&who->case_id), who->debtor, TL_WAY_PORTAL, tl_now_s() - 86400),
               0) >= TL_QUESTIONS_A_DAY;
}

enum tl_status tl_assistant_ask(struct tl_workspace *ws, const struct tl_question *question,
                                struct tl_why *why)
{
    struct tl_reply_reader reader = {.records = NULL};
    struct tl_ask_row row = {.id = ""};
    enum tl_status status = check(question, why);

    if (status != TL_OK)
        return status;
    status = question->after != NULL ? answer_question(ws, question, NULL, why) : TL_ERR_NOT_FOUND;
    if (status != TL_ERR_NOT_FOUND)
        return status;
    *why = (struct tl_why){0};
    status = tl_messages_open(ws, NULL, &reader.records, why);
    if (status != TL_OK)
        return status;
    if (has_asked_enough(reader.records, question->who))
        return tl_why_set(why, TL_ERR_FULL, "a debtor can write %d times a day",
                          TL_QUESTIONS_A_DAY);
    status = tl_ask_store(ws,
                          &(struct tl_ask){.case_id = question->who->case_id,
                                           .debtor = question->who->debtor,
                                           .message = question->who->message,
                                           .key = question->key,
                                           .text = question->text,
                                           .urgency = TL_URGENCY_NEXT_DAY},
                          true, &row, why);
    if (status == TL_OK)
        status = tl_hear(ws, &reader, row.id, question, why);
    tl_json_free(row.notes);
    tl_recognizer_free(reader.recognizer);
    return status;
}

/* ---- the conversation ---- */

struct request {
    char id[33];
    int64_t time_ms;
    struct tl_json *turn;
    enum tl_intent asks;
    bool reads_back;
    bool declined;
};

struct page_collector {
    struct tl_records *records;
    struct request *item;
    size_t count;
    size_t cap;
};

static void take_request(struct page_collector *g, const struct tl_db_row *row)
{
    struct request one = {.turn = NULL};
    struct tl_json *words;
    struct tl_ask_row ask;

    TL_ROW_COPY(one.id, row, "id");
    if (tl_ask_row_read(g->records, one.id, &ask) &&
        tl_moved_since(g->records, one.id, &ask.case_id)) {
        tl_json_free(ask.notes);
        return;
    }
    words = tl_sealed_open(g->records, one.id, tl_row_cell(row, "sealed"));
    one.time_ms = tl_json_get_int(ask.notes, "time_ms");
    one.turn = TL_OBJECT(TL_STR("by", "debtor"), TL_STR("turn", one.id),
                         TL_INT("time_s", tl_row_int(row, "time_s")),
                         TL_FILLED("text", tl_json_get_str(words, "text")));
    if (tl_row_cell(row, "handled_s")->kind != TL_CELL_INT)
        tl_json_set_str(one.turn, "answer_by", TL_DATE(ask.due_on));
    one.asks = tl_row_cell(row, "handled_s")->kind != TL_CELL_INT ? tl_intent_to_ask(ask.notes)
                                                                  : TL_INTENT_COUNT;
    one.reads_back = tl_json_get(one.turn, "answer_by") != NULL && tl_read_back_is_open(ask.notes);
    one.declined = tl_json_get(one.turn, "answer_by") != NULL && one.asks == TL_INTENT_COUNT &&
                   !tl_json_get_bool(ask.notes, NOTE_SAID_YES) &&
                   tl_json_get(ask.notes, NOTE_SAID_YES) != NULL;
    TL_APPEND(g->item, g->count, g->cap, one);
    tl_json_free(ask.notes);
    tl_json_free(words);
}

TL_ORDER(by_time, struct request, TL_ASC(time_ms), TL_ASC(id));

static void add_turns(struct tl_json *turns, struct tl_records *records, const struct request *r)
{
    struct tl_json *answers = tl_answer_rows(records, r->id);

    if (tl_json_get(r->turn, "text") != NULL || tl_json_get(r->turn, "answer_by") != NULL ||
        tl_json_count(answers) > 0)
        tl_json_add(turns, tl_json_keep(r->turn));
    for (size_t i = 0; i < tl_json_count(answers); i++) {
        const struct tl_json *answer = tl_json_at(answers, i);
        struct tl_json *turn = TL_OBJECT(
            TL_STR("by", tl_json_get_str(answer, "by")),
            TL_INT("time_s", tl_json_get_int(answer, "time_s")),
            TL_STR("text", tl_json_get_str(answer, "words")),
            TL_TREE("language", tl_json_keep(tl_json_get(answer, "in"))),
            TL_SHARED("links", answer),
            TL_FLAG("confirms", tl_json_get_bool(answer, "read_back") ||
                                    tl_json_get_bool(answer, "offer") ||
                                    (tl_json_get_bool(answer, "confirm") && r->reads_back)),
            TL_FLAG("declined", r->declined && i + 1u == tl_json_count(answers)));

        if (tl_json_get_int(answer, "rank") == TL_RANK_SAFETY)
            tl_json_set_bool(turn, "safety", true);
        else if (i + 1u == tl_json_count(answers) && r->asks != TL_INTENT_COUNT) {
            tl_json_set_str(turn, "id", r->id);
            tl_json_set_str(turn, "asks", tl_intent_names[r->asks].word);
        }
        tl_json_add(turns, turn);
    }
    tl_json_free(answers);
}

enum tl_status tl_conversation(struct tl_workspace *ws, const struct tl_debtor_visitor *who,
                               uint32_t most, struct tl_json **out, struct tl_why *why)
{
    struct page_collector g = {.item = NULL};
    struct tl_json *turns;
    enum tl_status status = tl_messages_open(ws, NULL, &g.records, why);

    if (status != TL_OK)
        return status;
    for (uint32_t i = 0; i < who->debts; i++)
        TL_EACH_ROW (
            row, g.records->db,
            "SELECT i.id, i.time_s, i.handled_s, i.sealed FROM ask a JOIN inbound i ON i.id"
            " = a.id WHERE a.case_id = ? AND a.debtor = ? AND i.way = ? AND i.sealed IS NOT"
            " NULL ORDER BY i.time_s DESC LIMIT ?",
            TL_VALUES(TL_ID_TEXT(&who->debt[i]), who->debtor, TL_WAY_PORTAL,
                      (int64_t)most + TL_QUESTIONS_A_DAY))
            take_request(&g, row);
    TL_SORT(g.item, g.count, by_time);
    turns = tl_json_array();
    for (size_t i = 0; i < g.count; i++) {
        if (g.count - i <= most)
            add_turns(turns, g.records, &g.item[i]);
        tl_json_free(g.item[i].turn);
    }
    tl_mem_free(g.item);
    status = tl_db_status(g.records->db, why);
    return tl_give_if_ok(status, turns, out);
}

/* ---- the step after signing in ---- */

struct tl_json *tl_assistant_step_of(struct tl_workspace *ws, const struct tl_debtor_link *link)
{
    struct tl_records *records = NULL;
    struct tl_json *step = NULL;

    if (link->message[0] == '\0' ||
        tl_messages_open(ws, NULL, &records, &(struct tl_why){0}) != TL_OK)
        return NULL;
    TL_FIRST_ROW (
        row, records->db,
        "SELECT w.id, w.sealed FROM ask a JOIN ask_answer w ON w.ask = a.id WHERE a.case_id = ?"
        " AND w.message = ? AND w.time_ms > ?",
        TL_VALUES(TL_ID_TEXT(&link->case_id), link->message,
                  (tl_now_s() - TL_TALK_MEMORY_S) * 1000)) {
        struct tl_json *answer;
        const struct tl_json *links;
        char id[33];

        TL_ROW_COPY(id, row, "id");
        answer = tl_sealed_open(records, id, tl_row_cell(row, "sealed"));
        links = tl_json_get(answer, "links");
        for (size_t i = 0; i < tl_json_count(links) && step == NULL; i++)
            if (tl_json_get_bool(tl_json_at(links, i), "leads"))
                step = tl_json_keep(tl_json_at(links, i));
        tl_json_free(answer);
    }
    tl_db_reset(records->db);
    return step;
}

/* Takes one reply through the assistant's steps (reply_analysis.h). */
#include "reply_analysis.h"

#include "base/tell.h"
#include "base/today.h"
#include "records/wording.h"
#include "settings/changes.h"
#include "wording/answer.h"
#include "workspace/inside.h"

#include "tl/file.h"

#include <string.h>

#define DAY_S         86400
#define WITH_PERSON_S (7 * DAY_S) /* staff may still be writing back and forth */
#define REPEAT_S      1800        /* on the page */
#define EARLIER_MAX   "60"

/* ---- who, and about what ---- */

static bool was_named(const struct tl_reply_analysis *h, const struct tl_json *debt)
{
    const struct tl_cell cells[] = {tl_cell_text(tl_json_get_str(debt, "case")),
                                    tl_cell_text(h->origin.id)};

    return h->page || tl_db_number(h->records->db,
                                   "SELECT 1 FROM message_case WHERE case_id = ? AND message = ?",
                                   cells, 2, 0) != 0;
}

/* Naming one debt may be an aside, so the words never narrow what is protected. */
static void find_about(struct tl_reply_analysis *h)
{
    for (size_t i = 0; i < tl_json_count(h->debts); i++) {
        const struct tl_json *debt = tl_json_at(h->debts, i);

        if (tl_json_has_str(debt, "state", "open") && was_named(h, debt))
            tl_json_add(h->about, tl_json_keep(debt));
    }
}

static enum tl_status find_debts(struct tl_reply_analysis *h, struct tl_why *why)
{
    enum tl_status status = tl_workspace_reach(h->ws, why);

    h->who.case_id = h->reply.ask.case_id;
    h->who.debtor = h->reply.ask.debtor;
    /* No customer number leads to a joint debtor's other debts. */
    if (h->who.debtor != 0)
        (void)memcpy(h->who.message, h->origin.id, sizeof h->who.message);
    if (h->question != NULL)
        h->who = *h->question->who;
    else if (status == TL_OK)
        status = tl_debtor_find(h->ws, &h->who, why);
    if (status == TL_OK)
        status = tl_debtor_debts(h->ws, &h->who, &h->debts, why);
    find_about(h);
    if (status != TL_ERR_NOT_FOUND)
        return status;
    /* The debt has left the member, or was erased. */
    *why = (struct tl_why){0};
    h->known = false;
    return TL_OK;
}

/* ---- what came before ---- */

struct recalling {
    struct tl_reply_analysis *h;
    struct tl_reply_reader *reader;
    bool seen_on_page;
};

static void recall_answers(struct tl_reply_analysis *h, const struct tl_stored_reply *earlier)
{
    struct tl_json *answers = tl_answer_rows(h->records, earlier->id);
    const struct tl_json *answer = tl_json_at(answers, 0);
    const int64_t rank = tl_json_get_int(answer, "rank");
    const int64_t last_s = answer != NULL ? tl_json_get_int(answer, "time_s") : earlier->time_s;
    const int64_t ended_s = earlier->done_s > last_s ? earlier->done_s : last_s;

    h->again |= h->reply.time_s - ended_s < DAY_S || !tl_json_get_bool(answer, "closes");
    if (tl_now_s() - last_s < DAY_S && rank > (int64_t)h->answered && rank <= TL_RANK_SAFETY)
        h->answered = (enum tl_answer_rank)rank;
    tl_json_free(answers);
}

/* The newest come first. */
static bool recall(void *host, const struct tl_db_row *row)
{
    struct recalling *r = host;
    struct tl_reply_analysis *h = r->h;
    struct tl_stored_reply earlier;

    tl_stored_reply_read(&earlier, r->reader, row);
    h->in_danger |= earlier.done_s == 0 && TL_HAS(&earlier.intents, SELF_HARM);
    if (!h->page && earlier.way != TL_WAY_PORTAL) {
        recall_answers(h, &earlier);
    } else if (!h->page) {
        h->again |= earlier.done_s == 0;
    } else if (earlier.way == TL_WAY_PORTAL && !r->seen_on_page) {
        r->seen_on_page = true;
        h->again = h->reply.time_s - earlier.time_s < REPEAT_S &&
                   earlier.intents.found == h->reply.intents.found;
    }
    tl_stored_reply_fini(&earlier);
    return true;
}

static void recall_earlier(struct tl_reply_analysis *h, struct tl_reply_reader *reader)
{
    const struct tl_cell cells[] = {tl_cell_text(h->reply.customer.text), tl_cell_text(h->reply.id),
                                    tl_cell_int(TL_INBOUND_REPLY),
                                    tl_cell_int(h->reply.time_s - WITH_PERSON_S)};

    tl_db_each(h->records->db,
               TL_REPLY_SELECT "i.customer = ? AND i.id <> ? AND i.kind = ? AND (i.time_s > ? OR"
                               " i.handled_s IS NULL) ORDER BY i.time_s DESC LIMIT " EARLIER_MAX,
               cells, 4, &(struct tl_db_visitor){recall, &(struct recalling){h, reader, false}});
}

/* ---- the steps ---- */

/* Whoever gets a reply that is not closed has it by the next business day at the latest. */
static void set_deadline(struct tl_reply_analysis *h)
{
    struct tl_stored_reply *reply = &h->reply;
    const enum tl_urgency urgency =
        reply->intents.urgency < TL_URGENCY_NEXT_DAY ? reply->intents.urgency : TL_URGENCY_NEXT_DAY;

    if (tl_json_get(reply->ask.notes, "urgency") != NULL)
        return;
    tl_json_set_str(reply->ask.notes, "urgency", tl_urgency_words[urgency]);
    reply->ask.due_on = tl_answer_deadline(reply->time_s, urgency);
}

static void raise_alarm(struct tl_reply_analysis *h)
{
    if (!TL_HAS(&h->reply.intents, SELF_HARM) || tl_json_get_bool(h->reply.ask.notes, "alarm"))
        return;
    tl_json_set(h->reply.ask.notes, "alarm", tl_json_bool(true));
    tl_sender_set(h->records, TL_SAFETY_ALARMS, tl_sender_number(h->records, TL_SAFETY_ALARMS) + 1,
                  "");
}

/* Nothing comes back that an erasure has removed meanwhile. */
static enum tl_status keep(struct tl_reply_analysis *h, const struct tl_json *answer,
                           struct tl_why *why)
{
    const struct tl_alias id = tl_alias_of(h->records, "answer", h->reply.id);
    const struct tl_cell reply = tl_cell_text(h->reply.id);
    struct tl_db *db = h->records->db;

    tl_db_begin(db);
    if (tl_db_number(db, "SELECT count(sealed) FROM inbound WHERE id = ?", &reply, 1, 0) == 0)
        return tl_records_commit(db, why);
    raise_alarm(h);
    tl_ask_row_keep(h->records, &h->reply.ask);
    if (answer != NULL && tl_answer_row_add(h->records, &id, h->reply.id, answer, !h->page) &&
        h->page && tl_json_get_bool(answer, "closes"))
        tl_reply_close(h->records, h->reply.id);
    return tl_records_commit(db, why);
}

static enum tl_status protect(struct tl_reply_analysis *h, struct tl_why *why)
{
    enum tl_status status = h->known ? find_debts(h, why) : TL_OK;

    if (status != TL_OK || !h->known || h->off)
        return status;
    if (tl_json_get(h->reply.ask.notes, "did") == NULL) {
        status = tl_acts_plan(h, why);
        if (status == TL_OK)
            status = keep(h, NULL, why);
    }
    return status == TL_OK ? tl_acts_do(h, why) : status;
}

/* The footer of the page has the disclosure, but only in the page's language. */
static enum tl_status word_for_page(const struct tl_reply_analysis *h, struct tl_json *answer,
                                    struct tl_why *why)
{
    const struct tl_question *q = h->question;
    struct tl_json *letterhead = tl_wording_as_sent(h->records);
    const struct tl_sender sender = {
        .name = q->name != NULL ? q->name : tl_json_get_str(letterhead, "name"),
        .phone = q->phone != NULL ? q->phone : tl_json_chars(tl_json_get(letterhead, "phone")),
        .hours = q->hours,
        .language = q->language};
    struct tl_json *texts = NULL;
    struct tl_composed composed;
    enum tl_status status = tl_changes_need(h->records, why);

    texts = status == TL_OK ? tl_settings_copy(h->records, TL_COPY_TEMPLATES) : NULL;
    tl_json_set_str(answer, "channel", "page");
    tl_json_set(answer, "disclosed", tl_json_bool(tl_json_has_str(answer, "in", q->language)));
    status = tl_answer_compose_alone(texts, &sender, answer, &composed, why);
    if (status != TL_OK && texts != NULL) {
        *why = (struct tl_why){0};
        status = tl_answer_compose_alone(NULL, &sender, answer, &composed, why);
    }
    tl_json_free(texts);
    tl_json_free(letterhead);
    if (status != TL_OK)
        return status;
    tl_json_set_str(answer, "words", composed.text);
    tl_composed_free(&composed);
    return TL_OK;
}

static enum tl_status answer_now(struct tl_reply_analysis *h, struct tl_why *why)
{
    const bool listens = h->known && (!h->page || h->question != NULL);
    struct tl_json *answer = listens ? tl_answer_choose(h) : NULL;
    enum tl_status status = TL_OK;

    /* Without its words, the question still waits for a person, which the page says. */
    if (answer != NULL && h->page && word_for_page(h, answer, why) != TL_OK) {
        tl_warn(tl_workspace_listener(h->ws), NULL, "the assistant cannot answer: %s", why->text);
        *why = (struct tl_why){0};
        tl_json_free(answer);
        answer = NULL;
    }
    tl_db_reset(h->records->db);
    status = keep(h, answer, why);
    tl_json_free(answer);
    return status;
}

static enum tl_status hear(struct tl_reply_analysis *h, struct tl_reply_reader *reader,
                           struct tl_why *why)
{
    struct tl_ask_row *ask = &h->reply.ask;
    struct tl_why cause = {0};
    enum tl_status protected;
    enum tl_status status;

    h->page = h->reply.way == TL_WAY_PORTAL;
    h->known = ask->has_case && (h->page || tl_json_get_bool(h->reply.words, "answerable"));
    h->off = tl_sender_number(h->records, TL_ASSISTANT_OFF) != 0;
    (void)memcpy(ask->id, h->reply.id, sizeof ask->id);
    ask->unread = true;
    if (ask->notes == NULL)
        ask->notes = tl_json_object();
    tl_heard_origin(h->records, &h->reply, &h->origin);
    set_deadline(h);
    if (h->known)
        recall_earlier(h, reader);
    protected = protect(h, &cause);
    ask->unread = protected != TL_OK;
    /* An email can wait for the node, so that its answer tells what was done. */
    status = protected == TL_OK || h->question != NULL || TL_HAS(&h->reply.intents, SELF_HARM)
                 ? answer_now(h, why)
                 : TL_OK;
    if (status != TL_OK || protected == TL_OK || h->question != NULL)
        return status;
    *why = cause;
    return protected;
}

enum tl_status tl_hear(struct tl_workspace *ws, struct tl_reply_reader *reader, const char *id,
                       const struct tl_question *question, struct tl_why *why)
{
    struct tl_reply_analysis h = {
        .ws = ws, .records = reader->records, .question = question, .about = tl_json_array()};
    const bool found = tl_stored_reply_find(&h.reply, reader, id);
    enum tl_status status = tl_db_status(h.records->db, why);

    if (status == TL_OK && found && h.reply.words != NULL && h.reply.done_s == 0 &&
        (h.reply.ask.id[0] == '\0' || h.reply.ask.unread))
        status = hear(&h, reader, why);
    tl_stored_reply_fini(&h.reply);
    tl_json_free(h.debts);
    tl_json_free(h.about);
    tl_wipe(&h.who, sizeof h.who);
    return status;
}

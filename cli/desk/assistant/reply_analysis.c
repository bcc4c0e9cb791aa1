/* Takes one reply through the assistant's steps. */
#include "private.h"

#include "base/tell.h"
#include "base/today.h"
#include "office_settings/changes.h"
#include "records/wording.h"
#include "wording/answer.h"
#include "workspace/inside.h"

#include "tl/basics.h"

#define UNKNOWN_NUMBER_REST_S (30 * 86400)

#define WITH_PERSON_S (7 * TL_DAY_S) /* staff may still be writing back and forth */
#define REPEAT_S      1800           /* on the page */
#define EARLIER_MAX   "60"

/* ---- what came before ---- */

static void recall_answers(struct tl_reply_analysis *h, const struct tl_stored_reply *earlier)
{
    struct tl_json *answers = tl_answer_rows(h->records, earlier->id);
    const bool confirmed = tl_json_has_str(earlier->ask.notes, TL_NOTE_READ_BACK, TL_READ_BACK_YES);
    const struct tl_json *answer = tl_json_at(answers, confirmed ? 1 : 0);
    const int64_t rank = tl_json_get_int(answer, "rank");
    const int64_t last_s = answer != NULL ? tl_json_get_int(answer, "time_s") : earlier->time_s;
    const int64_t ended_s = earlier->done_s > last_s ? earlier->done_s : last_s;

    h->again |= h->reply.time_s - ended_s < TL_DAY_S || !tl_json_get_bool(answer, "closes");
    if (tl_now_s() - last_s < TL_DAY_S && rank > (int64_t)h->answered && rank <= TL_RANK_SAFETY)
        h->answered = (enum tl_answer_rank)rank;
    tl_json_free(answers);
}

static bool is_in_danger(const struct tl_stored_reply *reply)
{
    const uint32_t sure = (reply->intents.found & ~reply->intents.guessed) |
                          tl_noted_intents(reply->ask.notes, TL_NOTE_ACCEPTED);

    return (sure & TL_INTENTS_OF(SELF_HARM)) != 0;
}

static void recall_earlier(struct tl_reply_analysis *h, struct tl_reply_reader *reader)
{
    bool seen_on_page = false;

    TL_EACH_ROW (row, h->records->db,
                 TL_REPLY_SELECT "i.customer = ? AND i.id <> ? AND i.kind = ? AND (i.time_s > ? OR"
                                 " i.handled_s IS NULL) ORDER BY i.time_s DESC LIMIT " EARLIER_MAX,
                 TL_VALUES(h->reply.customer.text, h->reply.id, TL_INBOUND_REPLY,
                           h->reply.time_s - WITH_PERSON_S)) {
        /* The newest come first. */

        struct tl_stored_reply earlier;

        tl_stored_reply_read(&earlier, reader, row);
        h->in_danger |= earlier.done_s == 0 && is_in_danger(&earlier);
        if (!h->page && earlier.way != TL_WAY_PORTAL) {
            if (!tl_json_get_bool(earlier.ask.notes, TL_NOTE_COURTESY) &&
                !tl_json_get_bool(earlier.ask.notes, TL_NOTE_SETTLED))
                recall_answers(h, &earlier);
        } else if (!h->page) {
            h->again |= earlier.done_s == 0;
        } else if (earlier.way == TL_WAY_PORTAL && !seen_on_page) {
            seen_on_page = true;
            h->again = h->reply.time_s - earlier.time_s < REPEAT_S &&
                       earlier.intents.found == h->reply.intents.found;
        }
        tl_stored_reply_fini(&earlier);
    }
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
    reply->ask.due_on = tl_answer_deadline(h->records, reply->time_s, urgency);
}

static struct tl_json *choices_of(const struct tl_reply_analysis *h)
{
    struct tl_json *list = tl_json_array();

    for (size_t i = 0; i < tl_json_count(h->open); i++) {
        const struct tl_json *debt = tl_json_at(h->open, i);

        tl_json_add(list, TL_OBJECT(TL_STR("case", tl_json_get_str(debt, "case")),
                                    TL_STR("number", tl_json_get_str(debt, "number")),
                                    TL_BOOL("likely", h->ruling.disputed[i])));
    }
    return list;
}

/* The intents that the assistant acts on by itself.  The words of a stranger or a machine only make
 * suggestions.  So do forged ones, except that a request to stop counts as a bare STOP does. */
static uint32_t own_acts(const struct tl_reply_analysis *h)
{
    const struct tl_stored_reply *reply = &h->reply;
    const bool may_stop = tl_json_get_bool(reply->words, TL_WORDS_FORGED) &&
                          !tl_json_get_bool(reply->words, "by_machine") &&
                          strcmp(reply->address.text, h->origin.address.text) == 0;

    if (h->off)
        return 0;
    return h->known ? h->ruling.acts : may_stop ? h->ruling.acts & TL_INTENTS_OF(STOP) : 0;
}

static void note_suggestions(struct tl_reply_analysis *h)
{
    struct tl_json *notes = h->reply.ask.notes;
    const bool trusted = h->known && !h->off;
    uint32_t suggested = h->ruling.suggested | (h->ruling.acts & ~own_acts(h));

    if (tl_json_count(h->open) == 0)
        suggested &= ~TL_INTENTS_DISPUTING;
    tl_note_intents(notes, TL_NOTE_SUGGESTED, suggested);
    tl_note_intents(notes, TL_NOTE_DISMISSED,
                    h->ruling.dismissed | tl_noted_intents(notes, TL_NOTE_DISMISSED));
    tl_note_intents(notes, TL_NOTE_TO_ASK, h->page && trusted ? h->ruling.to_ask & suggested : 0);
    if ((suggested & (TL_INTENTS_DISPUTING | TL_INTENTS_OF(IDENTITY_THEFT))) != 0)
        tl_json_set(notes, TL_NOTE_INVOICES, choices_of(h));
}

/* It limits no collection, so it is less urgent than a request for proof. */
static void note_copy(struct tl_reply_analysis *h)
{
    struct tl_ask_row *ask = &h->reply.ask;

    if (!h->ruling.wants_copy || tl_json_get(ask->notes, "topic") != NULL)
        return;
    tl_json_set_bool(ask->notes, TL_NOTE_COPY, true);
    if (h->diverted)
        return;
    tl_json_set_str(ask->notes, "urgency", tl_urgency_words[TL_URGENCY_NEXT_DAY]);
    ask->due_on = tl_answer_deadline(h->records, h->reply.time_s, TL_URGENCY_NEXT_DAY);
}

static enum tl_status protect(struct tl_reply_analysis *h, const struct tl_reply_reader *reader,
                              struct tl_why *why)
{
    const bool matters =
        h->known || tl_business_may_write(h) ||
        (h->reply.ask.has_case && (h->reply.intents.found & TL_INTENTS_ACTING) != 0);
    enum tl_status status;

    h->settled = tl_read_back_hear(h);
    if (h->settled)
        return TL_OK;
    status = matters ? tl_analysis_debts(h, reader, why) : TL_OK;
    if (status == TL_OK)
        status = tl_business_hear(h, reader, why);
    if (status != TL_OK || h->settled)
        return status;
    note_suggestions(h);
    note_copy(h);
    tl_json_set_flag(h->reply.ask.notes, TL_NOTE_TIME, h->known && tl_reply_asks_for_time(h));
    if (h->off || (!h->known && own_acts(h) == 0))
        return TL_OK;
    status = h->known ? tl_talk_hear(h, why) : TL_OK;
    if (status == TL_OK && h->known)
        status = tl_prepare_understood(h, why);
    /* What protects the writer must not depend on a menu. */
    if (status != TL_OK && h->ruling.acts == 0)
        return status;
    *why = (struct tl_why){0};
    status = tl_acts_plan(h, own_acts(h), why);
    if (status == TL_OK)
        status = tl_analysis_keep(h, NULL, why);
    return status == TL_OK ? tl_acts_do(h, why) : status;
}

/* The footer of the page has the disclosure, but only in the page's language. */
static enum tl_status word_for_page(const struct tl_reply_analysis *h, struct tl_json *answer,
                                    struct tl_why *why)
{
    const struct tl_question *q = h->question;
    struct tl_json *letterhead = tl_wording_read(h->records);
    const struct tl_sender sender = {
        .name = q->name != NULL ? q->name : tl_json_get_str(letterhead, "name"),
        .phone = q->phone != NULL ? q->phone : tl_json_get_chars(letterhead, "phone"),
        .hours = q->hours,
        .pay = tl_json_get_chars(letterhead, "pay"),
        .language = q->language};
    struct tl_json *texts = tl_settings_copy(h->records, TL_COPY_TEMPLATES);
    struct tl_composed composed;
    enum tl_status status = TL_OK;

    tl_json_set_str(answer, "channel", "page");
    tl_json_set_bool(answer, "disclosed", tl_json_has_str(answer, "in", q->language));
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

/* Once in a long while, so that two programs do not keep texting.  NULL: no answer is due. */
static struct tl_json *answer_to_unknown_number(const struct tl_reply_analysis *h)
{
    const uint32_t refusing =
        TL_INTENTS_OF(STOP) | TL_INTENTS_OF(CEASE) | TL_INTENTS_OF(WRONG_PERSON);

    if (h->reply.way != TL_WAY_TEXTS || h->off || (h->reply.intents.found & refusing) != 0 ||
        tl_db_number(
            h->records->db,
            "SELECT 1 FROM inbound i JOIN ask_answer a ON a.ask = i.id WHERE i.address = "
            "? AND i.id <> ? AND i.time_s > ? LIMIT 1",
            TL_VALUES(h->reply.address.text, h->reply.id, h->reply.time_s - UNKNOWN_NUMBER_REST_S),
            0) != 0)
        return NULL;
    return TL_OBJECT(TL_STR("form", TL_ANSWER_UNKNOWN), TL_STR("in", h->reply.intents.language));
}

static enum tl_status answer_now(struct tl_reply_analysis *h, struct tl_why *why)
{
    const bool listens = h->known && !h->settled && (!h->page || h->question != NULL);
    struct tl_json *answer = listens    ? tl_answer_choose(h)
                             : h->known ? tl_json_keep(h->settled ? h->answer : NULL)
                                        : answer_to_unknown_number(h);
    enum tl_status status = TL_OK;

    /* Without its words, the question still waits for a person, which the page says. */
    if (answer != NULL && listens && h->page && word_for_page(h, answer, why) != TL_OK) {
        tl_warn(tl_workspace_listener(h->ws), NULL, "the assistant cannot answer: %s", why->text);
        *why = (struct tl_why){0};
        tl_json_free(answer);
        answer = NULL;
    }
    if (listens && tl_json_get_bool(answer, "confirm"))
        tl_read_back_ask(h);
    tl_json_set_flag(h->reply.ask.notes, TL_NOTE_COURTESY, !h->settled && tl_reply_is_courtesy(h));
    tl_db_reset(h->records->db);
    status = tl_analysis_keep(h, answer, why);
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

    tl_analysis_begin(h);
    h->off = tl_sender_number(h->records, TL_ASSISTANT_OFF) != 0;
    h->confirmed = tl_json_has_str(ask->notes, TL_NOTE_READ_BACK, TL_READ_BACK_YES);
    h->occasion =
        tl_noted_intents(ask->notes, TL_NOTE_CONFIRMED) | (h->confirmed ? TL_INTENTS_PREPARING : 0);
    ask->unread = true;
    set_deadline(h);
    if (h->known)
        recall_earlier(h, reader);
    /* We asked for the yes, so it is no sign that the last answer did not help. */
    h->again &= !h->confirmed;
    h->answered = h->confirmed && h->answered == TL_RANK_ROUTINE ? TL_RANK_NONE : h->answered;
    protected = protect(h, reader, &cause);
    ask->unread = protected != TL_OK || tl_acts_remain(h);
    /* An email can wait for the node, so that its answer tells what was done. */
    status = protected == TL_OK || h->question != NULL || TL_SAID(h, SELF_HARM) ? answer_now(h, why)
                                                                                : TL_OK;
    if (status != TL_OK || protected == TL_OK || h->question != NULL)
        return status;
    *why = cause;
    return protected;
}

/* `id` becomes that of the earlier reply that this one confirms, or "". */
static enum tl_status hear_stored(struct tl_workspace *ws, struct tl_reply_reader *reader,
                                  char id[33], const struct tl_question *question,
                                  struct tl_why *why)
{
    struct tl_reply_analysis h = {.ws = ws, .records = reader->records, .question = question};
    const bool found = tl_stored_reply_find(&h.reply, reader, id);
    enum tl_status status = tl_db_status(h.records->db, why);

    if (status == TL_OK && found && h.reply.words != NULL && h.reply.done_s == 0 &&
        (h.reply.ask.id[0] == '\0' || h.reply.ask.unread))
        status = hear(&h, reader, why);
    TL_FORMAT_INTO(id, sizeof h.asked.id, "%s", h.asked.unread && !h.page ? h.asked.id : "");
    tl_analysis_fini(&h);
    return status;
}

enum tl_status tl_hear(struct tl_workspace *ws, struct tl_reply_reader *reader, const char *id,
                       const struct tl_question *question, struct tl_why *why)
{
    char next[33];
    enum tl_status status;

    TL_COPY(next, id);
    status = hear_stored(ws, reader, next, question, why);
    return status == TL_OK && next[0] != '\0' ? hear_stored(ws, reader, next, question, why)
                                              : status;
}

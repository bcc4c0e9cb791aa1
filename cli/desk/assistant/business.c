/* Takes a business's message through its steps. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/today.h"
#include "intents/cues.h"
#include "intents/layout.h"
#include "intents/own_text.h"

#include "tl/basics.h"

#define RECALL_S      (30 * TL_DAY_S)
#define ANSWERS_A_DAY 3 /* so that two programs cannot keep writing to each other */
#define PAUSE_DAYS    7 /* while they check, or are away and do not say how long */
/* A flag in the notes: it answers our question.  That question may be closed when it is read again.
 */
#define NOTE_FOLLOWS "follows"

/* ---- what it answers ---- */

static bool reminds(const struct tl_journal_row *message)
{
    return strstr(message->step, "reminder") != NULL || strcmp(message->step, "demand") == 0 ||
           strcmp(message->step, "own_statement") == 0;
}

/* An answer of ours is recorded on one debt, but the thread is about all that the reminder named.
 */
static void list_debts(struct tl_business_email *b)
{
    const struct tl_reply_analysis *h = b->h;
    struct tl_journal_row reminder = h->origin;

    if (!reminds(&reminder))
        (void)tl_journal_find(h->records,
                              TL_JOURNAL_SELECT
                              "customer = ? AND (step LIKE '%reminder%' OR step IN"
                              " ('demand', 'own_statement')) AND" TL_COUNTS
                              " ORDER BY time_s DESC LIMIT 1",
                              h->reply.customer.text, &reminder);
    TL_EACH_ITEM (debt, h->debts) {
        const bool open = tl_json_has_str(debt, "state", "open");
        const struct tl_cell cells[] = {tl_cell_text(tl_json_get_str(debt, "case")),
                                        tl_cell_text(reminder.id)};

        if ((!open && !tl_json_has_str(debt, "state", "paid")) ||
            tl_json_get_bool(debt, "credit_only"))
            continue;
        b->debt[tl_json_count(b->debts)] = (struct tl_open_debt){
            .number = tl_json_get_str(debt, "number"),
            .owed_cents = tl_json_get_int(debt, "currency") == TL_DOLLARS
                              ? tl_json_get_int(debt, open ? "owed_minor" : "paid_minor")
                              : 0,
            .asked = h->page ? open
                             : tl_db_number(
                                   h->records->db,
                                   "SELECT 1 FROM message_case WHERE case_id = ? AND message = ?",
                                   cells, 2, 0) != 0};
        tl_json_add(b->debts, tl_json_keep(debt));
    }
}

/* ---- what came before ---- */

struct history {
    struct tl_business_email *b;
    struct tl_draft words; /* folded */
    size_t answers_today;
    bool with_person;
    bool paused;
};

static void recall(struct history *past, const struct tl_db_row *row)
{
    struct tl_records *records = past->b->h->records;
    struct tl_ask_row ask;
    struct tl_json *words;
    char id[sizeof ask.id];
    char *folded;
    bool settled;

    TL_ROW_COPY(id, row, "id");
    words = tl_sealed_open(records, id, tl_row_cell(row, "sealed"));
    folded = tl_cues_fold(tl_bytes_str(tl_json_get_str(words, "text")));
    tl_draft_add(&past->words, folded);
    (void)tl_ask_row_read(records, id, &ask);
    settled = tl_json_get_bool(ask.notes, TL_NOTE_SETTLED);
    past->with_person |= tl_row_cell(row, "handled_s")->kind != TL_CELL_INT && !settled;
    past->answers_today += settled && tl_now_s() - tl_row_int(row, "time_s") < TL_DAY_S;
    past->paused |= tl_ask_pauses(ask.notes, false);
    tl_json_free(ask.notes);
    tl_json_free(words);
    tl_mem_free(folded);
}

static void recall_all(struct history *past)
{
    const struct tl_stored_reply *reply = &past->b->h->reply;

    tl_draft_add(&past->words, " ");
    TL_EACH_ROW (
        row, past->b->h->records->db,
        "SELECT id, time_s, handled_s, sealed FROM inbound WHERE customer = ? AND id <> ? AND"
        " kind = ? AND (time_s > ? OR handled_s IS NULL) ORDER BY time_s DESC LIMIT 30",
        TL_VALUES(reply->customer.text, reply->id, TL_INBOUND_REPLY, reply->time_s - RECALL_S))
        recall(past, row);
}

/* Our own words were taken out when it came, so what is left may be the customer's earlier email.
 */
static bool quotes_are_known(const struct history *past, const char *text)
{
    struct tl_reply_parts parts;
    struct tl_reply_lines lines;
    bool known = true;

    tl_reply_split(&parts, tl_bytes_str(text), NULL);
    lines = tl_reply_lines_read(tl_bytes_str(parts.quoted));
    for (size_t i = 0; i < lines.count && known; i++) {
        char *folded = tl_cues_fold(lines.item[i].text);

        folded[strlen(folded) - strlen("$ ")] = '\0';
        known = lines.item[i].heading || strstr(past->words.text, folded + strlen(" ^")) != NULL;
        tl_mem_free(folded);
    }
    tl_mem_free(lines.item);
    tl_reply_parts_fini(&parts);
    return known;
}

/* ---- the steps ---- */

static void read_words(struct tl_business_email *b, const struct tl_reply_reader *reader,
                       const struct history *past)
{
    struct tl_reply_analysis *h = b->h;
    struct tl_business_tables *tables = tl_business_tables_new();
    const char *text = tl_json_get_str(h->reply.words, "text");
    const bool new_topic = tl_json_get_bool(h->reply.words, "new_topic");

    tl_json_set_flag(h->reply.ask.notes, NOTE_FOLLOWS, h->asked.id[0] != '\0');
    tl_business_read(
        &b->said,
        &(struct tl_business_request){
            .tables = tables,
            .recognizer = reader->recognizer,
            .intents = &h->reply.intents,
            .ruling = &h->ruling,
            .subject = new_topic ? tl_json_get_chars(h->reply.words, "subject") : NULL,
            .text = text,
            .quotes_known = quotes_are_known(past, text),
            .unprompted = !h->page && (new_topic || !(reminds(&h->origin) ||
                                                      tl_is_our_answer(h->records, &h->origin))),
            .follows_answer = tl_json_get_bool(h->reply.ask.notes, NOTE_FOLLOWS),
            .debts = {b->debt, tl_json_count(b->debts)},
            .today = b->today});
    tl_business_tables_free(tables);
}

/* Each "we are checking" would otherwise buy another week. */
static void pause_reminders(struct tl_business_email *b, const struct history *past)
{
    const uint32_t topics = b->said.topics;
    const bool checks = (topics & ~(TL_ABOUT(ABSENCE) | TL_ABOUT(CONTACT))) == TL_ABOUT(CHECKING);
    const bool away = (topics & (TL_ABOUT(ABSENCE) | TL_ABOUT(CONTACT))) == TL_ABOUT(ABSENCE);
    const int32_t back_on = away ? b->said.away_until_on : TL_DATE_NONE;
    int32_t until = b->today + PAUSE_DAYS;

    if (checks && past->paused)
        TL_LEAVE_TO_STAFF(b->h,
                          "The customer has put you off before, so reminders were not paused.");
    if (b->h->for_person || b->h->page || (!checks && !away))
        return;
    until = back_on != TL_DATE_NONE && (!checks || back_on > until) ? back_on : until;
    tl_tell_staff(b->h, "The assistant paused reminders through %s.",
                  TL_DATE(tl_ask_pause(b->h->reply.ask.notes, b->today, until, !checks)));
}

static enum tl_status do_confirmed(struct tl_business_email *b, struct tl_why *why)
{
    struct tl_reply_analysis *h = b->h;
    enum tl_status status;

    tl_db_reset(h->records->db);
    status = tl_analysis_keep(h, NULL, why);
    if (status == TL_OK)
        status = tl_acts_do(h, why);
    TL_EACH_ITEM (item, tl_json_get(h->reply.ask.notes, "did"))
        h->for_person |= tl_json_has_str(item, "state", TL_ACT_FAILED);
    if (status == TL_OK && tl_prepared_intents(h->reply.ask.notes) != 0)
        status = tl_business_accept_contact(h, why);
    if (status == TL_OK && b->said.address[0] != '\0')
        status = tl_business_contacts_read(h, &b->contacts, why);
    if (!tl_business_is_refused(status))
        return status;
    *why = (struct tl_why){0};
    TL_LEAVE_TO_STAFF(h, "The assistant could not add %s to the contacts.", b->said.address);
    return TL_OK;
}

/* Documents for a new address wait for the yes.  All others go with the question. */
static enum tl_status act(struct tl_business_email *b, const struct history *past,
                          struct tl_why *why)
{
    struct tl_reply_analysis *h = b->h;
    enum tl_status status = h->confirmed ? do_confirmed(b, why) : TL_OK;
    const bool confirm = !h->confirmed && tl_prepared_intents(h->reply.ask.notes) != 0;
    const bool asks_day = tl_json_get(b->view, "asks_day") != NULL;

    /* A yes would then confirm only a part. */
    h->for_person |= confirm && asks_day;
    b->asks = confirm || asks_day;
    tl_json_set_flag(b->view, "confirm", confirm);
    if (status == TL_OK &&
        (h->confirmed ? b->said.address[0] != '\0' : tl_json_get(b->view, "wants_address") == NULL))
        status = tl_business_papers(b, why);
    if (status == TL_OK)
        pause_reminders(b, past);
    if (status == TL_OK && !h->for_person)
        status = tl_business_answer(b, why);
    if (status == TL_OK && !h->for_person && b->asks)
        tl_read_back_ask(h);
    return status;
}

/* The sooner the bank hears of a diverted payment, the better the chance of a recall. */
static void warn_of_diversion(struct tl_reply_analysis *h)
{
    struct tl_ask_row *ask = &h->reply.ask;

    tl_tell_staff(h, "The customer speaks of other bank details. If yours have not changed, call "
                     "the customer now: someone may have diverted the payment.");
    h->diverted = true;
    if (h->in_danger)
        return;
    tl_json_set_str(ask->notes, "urgency", tl_urgency_words[TL_URGENCY_TODAY]);
    ask->due_on = tl_answer_deadline(h->records, h->reply.time_s, TL_URGENCY_TODAY);
}

/* Anyone can put a contact's address into a header, but the answer then goes to that contact. */
static bool is_trusted(const struct tl_business_email *b)
{
    return b->h->known || (b->verified && (tl_business_is_contact(b, b->writer) ||
                                           tl_business_is_colleague(b, b->writer)));
}

/* They would close anything but a question unread.  "How do I pay?" has the words of a promise, but
 * no day.  The chat also has offers, and answers small talk. */
static bool usual_answers_serve(const struct tl_business_email *b)
{
    const uint32_t topics = b->said.topics;
    const uint32_t others = b->h->page ? TL_INTENTS_PREPARING : ~TL_INTENTS_ASKING;

    for (size_t i = 0; i < tl_json_count(b->debts); i++)
        if (b->said.promised.has[i] && b->said.promised_on[i] != TL_DATE_NONE)
            return false;
    return !b->said.plain && !b->said.diverted && (b->h->reply.intents.found & others) == 0 &&
           ((topics & TL_ABOUT(QUESTION)) != 0 || (topics & ~TL_ABOUT(PLAN)) == 0);
}

static enum tl_status handle(struct tl_business_email *b, const struct history *past,
                             struct tl_why *why)
{
    struct tl_reply_analysis *h = b->h;
    const bool is_busy =
        past->with_person || (past->answers_today >= ANSWERS_A_DAY && !h->confirmed);
    char words[TL_INTENTS_WORDS];
    enum tl_status status = TL_OK;

    TL_SET(h->reply.ask.notes,
           TL_STR(TL_NOTE_TOPICS, tl_business_topics_words(words, b->said.topics)),
           TL_BOOL(TL_NOTE_ROUTINE, b->said.plain));
    if (b->said.diverted)
        warn_of_diversion(h);
    if (b->said.address[0] != '\0' || (b->said.plain && !h->page))
        status = tl_business_contacts_read(h, &b->contacts, why);
    h->for_person = !b->said.plain || !is_trusted(b) || h->in_danger || (is_busy && !h->page);
    if (status == TL_OK)
        status = tl_business_pay(b, why);
    if (status != TL_OK)
        return status;
    tl_business_contact(b);
    tl_prepared_keep(h);
    if (!h->for_person)
        status = act(b, past, why);
    h->settled = status == TL_OK && !h->for_person;
    h->for_person = h->business && !usual_answers_serve(b);
    return status;
}

/* During a consumer's conversation, "when is it due?" is about the terms. */
static bool is_ours(const struct tl_business_email *b)
{
    const uint32_t questions = TL_ABOUT(STATEMENT) | TL_ABOUT(DUE);
    enum tl_talk_stage stage;

    if (b->h->page && b->said.topics == TL_ABOUT(THANKS))
        return false;
    if (b->h->business || !b->said.plain || (b->said.topics & ~questions) != 0)
        return b->h->business && !b->said.general;
    stage = tl_talk_recall(b->h).last.state.stage;
    return b->said.topics == TL_ABOUT(STATEMENT) || stage == TL_TALK_IDLE;
}

bool tl_business_may_write(const struct tl_reply_analysis *h)
{
    if (h->page)
        return h->known && tl_json_get(h->reply.ask.notes, "topic") == NULL;
    return h->reply.way == TL_WAY_EMAIL && h->reply.ask.has_case && h->origin.id[0] != '\0';
}

enum tl_status tl_business_hear(struct tl_reply_analysis *h, const struct tl_reply_reader *reader,
                                struct tl_why *why)
{
    const char *language = h->reply.intents.language;
    struct history past = {.b = NULL};
    struct tl_business_email *b;
    enum tl_status status;

    if (!tl_business_may_write(h) || h->off || (!h->page && (!h->business || reader->pass == NULL)))
        return TL_OK;
    /* The page has a collector's disclosure only in its own language. */
    if (h->question != NULL && (language[0] == '\0' || !h->business))
        language = h->question->language;
    past.b = b = tl_mem_new(1, sizeof *b);
    b->h = h;
    b->pass = reader->pass;
    b->today = tl_received_on(h);
    b->debts = tl_json_array();
    b->to = b->writer = tl_json_get_str(h->reply.words, "address");
    b->verified = h->page || tl_json_get_bool(h->reply.words, "verified");
    b->view = tl_json_object();
    b->language = strcmp(language, "es") == 0 ? TL_SPANISH : TL_ENGLISH;
    b->file_names = tl_json_array();
    list_debts(b);
    recall_all(&past);
    read_words(b, reader, &past);
    status = is_ours(b) ? handle(b, &past, why) : TL_OK;
    tl_json_set_flag(h->reply.ask.notes, TL_NOTE_SETTLED, h->settled);
    if (h->settled)
        tl_note_intents(h->reply.ask.notes, TL_NOTE_DISMISSED, h->reply.intents.guessed);
    for (size_t i = 0; i < tl_json_count(b->file_names); i++)
        tl_mem_free((void *)b->file[i].ptr);
    tl_mem_free(past.words.text);
    tl_json_free(b->file_names);
    tl_json_free(b->view);
    tl_json_free(b->contacts);
    tl_json_free(b->debts);
    tl_mem_free_wiped(b, sizeof *b);
    return status;
}

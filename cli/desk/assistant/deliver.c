/* Sends answers by email and text: each at most once, and only where a message is permitted.
 *
 * An answer leaves the list of those to send in the transaction that puts it into the journal.  A
 * crash after that makes it unclear, like any message, and its reply still waits for a person. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "debtor/addressee.h"
#include "gate/restore_steps.h"
#include "messages/faults.h"
#include "people/written_name.h"
#include "pipeline/consent.h"
#include "pipeline/contacts.h"
#include "pipeline/state_words.h"
#include "reporting/answer_ref.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/file.h"

#define SUBJECT_TEXT 400u
/* We do not know an unknown number's time zone, but its writer is awake for this long. */
#define UNKNOWN_WITHIN_S 3600
#define UNKNOWN_A_DAY    50  /* each text costs money, and anyone can ask for one */
#define UNJOURNALED      "-" /* in place of the id of such a text */

enum course { GOES, WAITS, DROPPED };

struct delivery {
    struct tl_pass *p;
    struct tl_outgoing *o;
    const char *id;        /* of the answer */
    struct tl_json *facts; /* as stored */
    struct tl_stored_reply reply;
    struct tl_due *due;
    struct tl_work_person person;
    struct tl_journal_row message;
    char to[TL_ADDRESS_TEXT];
    char secret[TL_DEBTOR_SECRET_TEXT];
    struct tl_outbound outbound;
    struct tl_written written;
    enum tl_answer_rank rank;
    bool by_staff; /* or on request: it answers no words, and goes to the address on file */
    bool renews;   /* the request was for a new link */
    bool at_once;  /* the crisis line, which is no collection contact */
    enum course course;
};

static void drop(struct delivery *d, const char *cause)
{
    TL_TEXT(text, "%s: %s.", d->by_staff ? "No email told the customer of it" : "It was not sent",
            cause);

    tl_json_set_str(d->facts, "delivery", text);
    d->course = DROPPED;
}

/* A confirmation that comes hours later is one more message to somebody who wants none. */
static void put_off(struct delivery *d, const char *cause)
{
    if (d->rank == TL_RANK_STOP)
        drop(d, cause);
    else
        d->course = WAITS;
}

/* ---- whether it may go ---- */

static bool has_newer_reply(const struct delivery *d)
{
    return tl_db_number(
               d->p->records->db,
               "SELECT 1 FROM inbound WHERE customer = ? AND id <> ? AND time_s >= ? AND"
               " kind = ? AND handled_s IS NULL LIMIT 1",
               TL_VALUES(d->reply.customer.text, d->reply.id, d->reply.time_s, TL_INBOUND_REPLY),
               0) != 0;
}

static void check_need(struct delivery *d, int64_t made_s)
{
    const bool promises_day = tl_json_get(d->facts, "answer_by") != NULL;

    /* A restore ends all links and holds the new ones, so that wait does not count. */
    if (d->renews)
        made_s = tl_greater(made_s, tl_restore_step_held_until(d->p->records, TL_STEP_MESSAGES));
    if (!d->p->rules->links || (!d->by_staff && d->p->rules->assistant.off))
        drop(d, "the settings have no portal, or turn the assistant off");
    else if (tl_now_s() - made_s > TL_ANSWER_WITHIN_S ||
             (promises_day && d->reply.ask.due_on < tl_today()))
        drop(d, "it could not go out in time");
    else if (d->by_staff || d->rank == TL_RANK_SAFETY)
        return;
    else if (d->reply.done_s != 0)
        drop(d, "a person dealt with the reply first");
    else if (d->rank != TL_RANK_STOP && !tl_json_has_str(d->facts, "form", "answer_talk") &&
             has_newer_reply(d))
        drop(d, "the customer has written again");
}

static bool is_about_hours(const struct tl_reason *code)
{
    return tl_reason_is_of(code, TL_LAW_RF_06) || tl_reason_is_of(code, TL_LAW_RF_07) ||
           tl_reason_is_of(code, TL_LAW_PM_02);
}

/* An answer that only says what was recorded asks for nothing. */
static uint32_t act_of(const struct delivery *d)
{
    return d->rank >= TL_RANK_PROTECTED || d->by_staff ? TL_GATE_NOTIFY : TL_GATE_ASK;
}

/* The permission that follows sees what the proof brings. */
static bool is_held(struct delivery *d)
{
    struct tl_gate_verdict verdict;

    if (d->rank == TL_RANK_SAFETY)
        return false;
    if (tl_guards_hold(d->p, act_of(d), &d->message.case_id, &verdict))
        return true;
    (void)tl_gate_prove(&d->p->gate);
    return false;
}

static enum tl_status check_leave(struct delivery *d, struct tl_why *why)
{
    struct tl_pass *p = d->p;
    const enum tl_way way = d->message.way;
    const struct tl_delay hours = tl_timing_clock(p, d->due, way, tl_now_s());
    struct tl_permission permission;
    enum tl_status status;

    if (p->closed[way][0] != '\0' || is_held(d))
        put_off(d, "messages were held");
    else if (hours.reason != NULL && !d->at_once)
        put_off(d, "it was outside the sending hours");
    else if (d->due->barred && d->rank < TL_RANK_STOP)
        drop(d, "the debt is time-barred");
    else if (tl_pass_lacks_room(p, way,
                                d->rank == TL_RANK_SAFETY ? TL_EMAIL_URGENT : TL_EMAIL_ANSWER)
                 .reason != NULL)
        put_off(d, "the mail server's limit was reached");
    if (d->course != GOES || d->at_once)
        return TL_OK;
    d->due->marks = tl_answer_marks(d->message.step);
    status = tl_permission_ask_at(&permission, d->o->client, d->due, way, tl_now_s(), why);
    /* A dispute or a report forbids answers, but not one that only says what was recorded. */
    if (status == TL_OK && !permission.allowed && d->rank == TL_RANK_PROTECTED && !d->by_staff) {
        TL_FORMAT(d->message.step, TL_STEP_ACKNOWLEDGMENT);
        d->due->marks = tl_answer_marks(d->message.step);
        status = tl_permission_ask_at(&permission, d->o->client, d->due, way, tl_now_s(), why);
    }
    if (status == TL_OK && !permission.allowed && is_about_hours(&permission.code))
        put_off(d, permission.reason);
    else if (status == TL_OK && !permission.allowed)
        drop(d, permission.reason);
    return status;
}

/* For an answer that goes to another address than the one that wrote. */
static void check_consent(struct delivery *d)
{
    const struct tl_consent_asker asker = {d->o->book, d->p->records, d->p->ws->key.member};
    const char *bar = tl_address_bar(&asker, d->due, &d->person, d->message.way);

    if (bar == NULL && d->message.way == TL_WAY_EMAIL)
        bar = tl_reasons[tl_outgoing_doubt(d->o, d->due, d->person.email)].sentence;
    if (bar != NULL)
        drop(d, bar);
}

/* The answer goes to the address on file, whatever a forged header says. */
static enum tl_status find_address(struct delivery *d, struct tl_why *why)
{
    struct tl_journal_row *m = &d->message;
    enum tl_status status;

    d->o->request.way = m->way;
    status = tl_outgoing_person(d->o, d->due, &d->person, why);
    if (status == TL_ERR_NOT_FOUND || status == TL_ERR_DENIED) {
        *why = (struct tl_why){0};
        drop(d, "the vault does not have the customer");
        return TL_OK;
    }
    if (status == TL_OK)
        status = tl_outgoing_find_contact(d->o, d->due, &d->reply.address, &d->person, why);
    if (status != TL_OK)
        return status;
    if (!tl_message_address(d->to, &d->person, d->due, m->way))
        d->to[0] = '\0';
    m->address = tl_address_alias(d->p->records, d->to);
    tl_message_id_new(m, d->p); /* again, now that it can name the address */
    m->person = tl_person_alias(d->p->records, &d->person, d->to);
    if (d->to[0] == '\0' || (!d->by_staff && strcmp(m->address.text, d->reply.address.text) != 0))
        drop(d, "that address or number is not on file");
    else if (strcmp(m->address.text, d->reply.address.text) != 0)
        check_consent(d);
    return TL_OK;
}

/* ---- the words ---- */

static void set_subject(struct delivery *d, struct tl_json *facts)
{
    char subject[SUBJECT_TEXT];
    struct tl_json *ours;
    struct tl_why ignored = {0};
    const char *first;

    if (d->by_staff || d->rank >= TL_RANK_STOP || tl_json_get_bool(d->reply.words, "new_topic") ||
        tl_message_read(d->p->ws, d->reply.message, &ours, &ignored) != TL_OK)
        return;
    first = tl_json_get_str(ours, "subject");
    if (first[0] != '\0' &&
        snprintf(subject, sizeof subject, "%s%s", strncmp(first, "Re: ", 4) != 0 ? "Re: " : "",
                 first) < (int)sizeof subject)
        tl_json_set_str(facts, "subject", subject);
    tl_json_free(ours);
}

static struct tl_json *facts_of(struct delivery *d)
{
    struct tl_json *facts = tl_json_object();
    const char *language = tl_work_person_language(&d->person);

    tl_json_merge(facts, d->facts);
    if (d->by_staff)
        tl_json_set_str(facts, "form", d->renews ? "answer_link" : "answer_waits");
    if (language != NULL && tl_json_get(facts, "in") == NULL)
        tl_json_set_str(facts, "in", language);
    tl_json_set_str(facts, "channel", tl_ways[d->message.way].word);
    tl_json_set_str(facts, "step", d->message.step);
    tl_json_set_str(facts, "name", tl_name_written(d->person.name, !d->due->business).text);
    if (d->due->business && d->person.contact[0] != '\0')
        tl_json_set_str(facts, "contact", tl_name_written(d->person.contact, true).text);
    tl_json_set_bool(facts, "collector", d->due->collector && d->due->consumer);
    tl_json_set(facts, "thread", tl_json_keep(tl_json_get(d->reply.words, "thread")));
    set_subject(d, facts);
    tl_outgoing_state_facts(d->o, facts, &(struct tl_state_message){d->due, &d->person, NULL});
    return facts;
}

static void write_words(struct delivery *d, const struct tl_json *facts)
{
    const struct tl_carrier *carrier = &d->p->request->carrier;
    struct tl_why cause = {0};
    enum tl_status status;

    d->outbound = (struct tl_outbound){.id = d->message.id,
                                       .way = d->message.way,
                                       .to = d->to,
                                       .case_id = d->message.case_id,
                                       .facts = facts};
    if (d->rank < TL_RANK_STOP) {
        tl_debtor_secret_new(d->secret, d->p->records,
                             &(struct tl_addressed){d->message.address, d->message.way});
        d->outbound.secret = d->secret;
    }
    status = carrier->write(carrier->host, &d->outbound, &d->written, &cause);
    if (status == TL_ERR_IO)
        put_off(d, cause.text);
    else if (status != TL_OK)
        drop(d, cause.text);
}

/* ---- the intention, and the result ---- */

static void add_cases(const struct delivery *d)
{
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&d->message.case_id)),
                                    tl_cell_text(d->message.id), tl_cell_text(d->reply.message)};

    tl_db_put(d->p->records->db, "INSERT INTO message_case VALUES (?, ?)", cells, 2);
    tl_db_put(d->p->records->db,
              "INSERT INTO message_case SELECT case_id, ? FROM message_case WHERE message = ? ON"
              " CONFLICT DO NOTHING",
              &cells[1], 2);
}

static void keep_message(struct delivery *d)
{
    const char *language = tl_work_person_language(&d->person);
    struct tl_journal_row *m = &d->message;
    struct tl_json *words = tl_words_sent(d->to, &d->written, d->outbound.secret);
    struct tl_debtor_link link = {.case_id = m->case_id,
                                  .debtor = m->debtor,
                                  .way = m->way,
                                  .question = tl_debtor_question_of(&d->person)};

    m->time_s = tl_now_s();
    m->offset_min = tl_due_moment(d->due, m->time_s).offset_min;
    /* The ledger would see from its marks what the crisis line was sent for. */
    if (d->rank != TL_RANK_SAFETY)
        TL_FORMAT(m->reference, TL_ANSWER_REF "%s", m->id);
    tl_mem_free(tl_words_document(words, &m->commitment));
    tl_journal_add(d->p->records, m, words);
    add_cases(d);
    (void)memcpy(link.message, m->id, sizeof link.message);
    TL_COPY(link.language, language != NULL ? language : "");
    tl_link_address(&link, d->p->records, &d->person, &m->address);
    if (d->renews)
        tl_debtor_link_replace(d->p->records, &link);
    if (d->outbound.secret != NULL)
        tl_debtor_link_put(d->p->records, &link, d->secret);
    if (!d->by_staff)
        tl_json_set_str(d->facts, "words", tl_json_get_str(words, "text"));
    tl_json_set_str(d->facts, "delivery", "It is unclear whether the message left.");
    tl_json_free(words);
}

/* The switch and the stop list are read under the lock that their writers take. */
static enum tl_status intend(struct delivery *d, struct tl_why *why)
{
    struct tl_records *records = d->p->records;
    const struct tl_cell id = tl_cell_text(d->id);
    struct tl_gate_verdict verdict;
    enum tl_stop stop;

    tl_given_begin(&d->p->given);
    d->outbound.clearance = d->rank == TL_RANK_SAFETY
                                ? tl_gate_exempt()
                                : tl_guards_clear(d->p, act_of(d), &d->message.case_id, &verdict);
    stop = tl_address_stopped(records, &d->message.address, d->message.way);
    if (tl_db_number(records->db, "SELECT to_send FROM ask_answer WHERE id = ?", &id, 1, 0) == 0)
        d->course = WAITS;
    else if (d->outbound.clearance == NULL)
        put_off(d, "messages were held");
    else if (stop == TL_STOP_DEAD || (stop == TL_STOP_OPTED_OUT && d->rank < TL_RANK_STOP))
        drop(d, "the address or number has opted out, or does not exist");
    else if (d->rank != TL_RANK_SAFETY && tl_fault_wait(d->p, &d->message).reason != NULL)
        put_off(d, "a fault on our side held it");
    if (d->course == GOES) {
        keep_message(d);
        tl_answer_row_set(records, d->id, d->facts, d->message.id, false);
    }
    return tl_given_end(&d->p->given, why);
}

/* A confirmation may be dropped: the stop is in effect all the same. */
static void close_if_settled(const struct delivery *d, bool sent)
{
    if (tl_json_get_bool(d->facts, "closes") && (sent || d->rank == TL_RANK_STOP))
        tl_reply_close(d->p->records, d->reply.id);
}

static void note_result(struct delivery *d, const struct tl_handoff *result)
{
    struct tl_pass *p = d->p;

    if (result->kind == TL_HANDOFF_TAKEN) {
        tl_json_set_str(d->facts, "delivery",
                        d->by_staff ? "An email told the customer of it." : "It was sent.");
        p->sent[d->message.way]++;
        p->today++;
    } else if (result->kind == TL_HANDOFF_UNCLEAR) {
        p->unclear++;
    } else if (result->kind == TL_HANDOFF_DOWN || tl_fault_excuses(p, d->message.way, result)) {
        if (result->blame.level == TL_BLAME_NONE)
            tl_shorten(p->closed[d->message.way], TL_REASON_TEXT, "%s", result->detail);
        tl_json_set_str(d->facts, "delivery", "It waits for the server.");
        put_off(d, result->detail);
    } else {
        drop(d, result->detail);
    }
}

static enum tl_status hand_over(struct delivery *d, struct tl_why *why)
{
    const struct tl_carrier *carrier = &d->p->request->carrier;
    struct tl_records *records = d->p->records;
    struct tl_journal_row *m = &d->message;
    struct tl_handoff result = {.kind = TL_HANDOFF_UNCLEAR};
    bool taken;

    carrier->hand(carrier->host, &d->outbound, &result);
    taken = result.kind == TL_HANDOFF_TAKEN;
    note_result(d, &result);
    TL_SHORTEN(m->detail, "%s", result.detail);
    TL_COPY(m->tracking, result.tracking);
    tl_given_begin(&d->p->given);
    tl_journal_move(&d->p->given, m,
                    taken                               ? TL_SENT
                    : result.kind == TL_HANDOFF_UNCLEAR ? TL_UNCLEAR
                                                        : TL_UNSENT);
    tl_fault_handed(d->p, &d->p->given, m, &result);
    if (taken && tl_ways[m->way].awaited)
        tl_db_put(records->db, "UPDATE message SET awaited = 1 WHERE id = ?", TL_VALUES(m->id));
    if (result.kind == TL_HANDOFF_REFUSED)
        tl_journal_stop(records, &m->address, m->way, TL_STOP_DEAD);
    tl_answer_row_set(records, d->id, d->facts, m->id, d->course == WAITS);
    close_if_settled(d, taken);
    tl_guards_count_unclear(d->p, m->way);
    d->course = GOES;
    return tl_given_end(&d->p->given, why);
}

static enum tl_status list_sent(const struct delivery *d, struct tl_why *why)
{
    struct tl_json *row;

    if (d->due == NULL || d->p->request->unattended || !tl_journal_is(&d->message, TL_SENT))
        return TL_OK;
    row = TL_OBJECT(TL_STR("id", d->message.id), TL_STR("channel", tl_ways[d->message.way].word),
                    TL_STR("step", d->message.step), TL_STR("number", d->due->number),
                    TL_STR("name", d->person.name), TL_STR("to", d->to));
    return tl_emit_row(d->p->sink, 0, row, why);
}

/* ---- one answer ---- */

static void describe(struct delivery *d)
{
    struct tl_journal_row *m = &d->message;

    d->renews = tl_json_has_str(d->facts, "by", TL_STEP_NEW_LINK);
    d->by_staff = d->renews || tl_json_has_str(d->facts, "by", "staff");
    d->rank = (enum tl_answer_rank)tl_json_get_int(d->facts, "rank");
    d->at_once = d->rank == TL_RANK_SAFETY && !d->p->rules->assistant.safety_waits;
    *m = (struct tl_journal_row){.way = d->reply.way == TL_WAY_TEXTS ? TL_WAY_TEXTS : TL_WAY_EMAIL,
                                 .case_id = d->reply.ask.case_id,
                                 .debtor = d->reply.ask.debtor,
                                 .customer = d->reply.customer,
                                 .day = tl_today(),
                                 .ended_on = tl_today(),
                                 .state = TL_SENDING};
    tl_message_id_new(m, d->p);
    TL_COPY(m->step, d->renews                 ? TL_STEP_NEW_LINK
                     : d->by_staff             ? TL_STEP_ANSWER_WAITS
                     : d->rank == TL_RANK_STOP ? TL_STEP_CONFIRMATION
                                               : TL_STEP_ANSWER);
}

static void check_unknown_number(struct delivery *d, int64_t made_s)
{
    const struct tl_cell cells[] = {tl_cell_int((tl_now_s() - 86400) * 1000),
                                    tl_cell_text(UNJOURNALED)};
    struct tl_gate_verdict verdict;

    d->outbound.clearance = tl_guards_clear(d->p, TL_GATE_NOTIFY, NULL, &verdict);
    if (tl_now_s() - d->reply.time_s > UNKNOWN_WITHIN_S || tl_now_s() - made_s > UNKNOWN_WITHIN_S ||
        d->reply.done_s != 0)
        drop(d, "it could not go out in time");
    else if (d->outbound.clearance == NULL || d->p->closed[TL_WAY_TEXTS][0] != '\0')
        drop(d, "messages were held");
    else if (tl_address_stopped(d->p->records, &d->reply.address, TL_WAY_TEXTS) != TL_STOP_NONE)
        drop(d, "the address or number has opted out, or does not exist");
    else if (tl_db_number(d->p->records->db,
                          "SELECT count(*) FROM ask_answer WHERE time_ms > ? AND message = ?",
                          cells, 2, 0) >= UNKNOWN_A_DAY)
        drop(d, "too many unknown numbers have written today");
}

/* The journal has only messages about a debt, so the answer's own row says what became of it. */
static enum tl_status deliver_to_unknown_number(struct delivery *d, int64_t made_s,
                                                struct tl_why *why)
{
    const struct tl_carrier *carrier = &d->p->request->carrier;
    struct tl_handoff result = {.kind = TL_HANDOFF_UNCLEAR};
    const struct tl_cell id = tl_cell_text(d->id);
    enum tl_status status;

    TL_COPY(d->to, tl_json_get_str(d->reply.words, "address"));
    TL_SET(d->facts, TL_STR("channel", tl_ways[TL_WAY_TEXTS].word), TL_STR("step", d->message.step),
           TL_STR("delivery", "It is unclear whether the message left."));
    d->rank = TL_RANK_STOP; /* it has no link, and does not wait */
    write_words(d, d->facts);
    (void)tl_gate_prove(&d->p->gate);
    tl_given_begin(&d->p->given);
    if (tl_db_number(d->p->records->db, "SELECT to_send FROM ask_answer WHERE id = ?", &id, 1, 0) ==
        0)
        return tl_given_end(&d->p->given, why);
    if (d->course == GOES)
        check_unknown_number(d, made_s);
    if (d->course == GOES)
        tl_json_set_str(d->facts, "words", d->written.text);
    tl_answer_row_set(d->p->records, d->id, d->facts, d->course == GOES ? UNJOURNALED : "", false);
    status = tl_given_end(&d->p->given, why);
    if (status != TL_OK || d->course != GOES)
        return status;
    carrier->hand(carrier->host, &d->outbound, &result);
    if (result.kind == TL_HANDOFF_TAKEN)
        tl_json_set_str(d->facts, "delivery", "It was sent.");
    else if (result.kind != TL_HANDOFF_UNCLEAR)
        drop(d, result.detail);
    tl_answer_row_set(d->p->records, d->id, d->facts, UNJOURNALED, false);
    return tl_db_status(d->p->records->db, why);
}

static enum tl_status deliver(struct delivery *d, int64_t made_s, struct tl_why *why)
{
    struct tl_json *facts = NULL;
    enum tl_status status = TL_OK;

    describe(d);
    if (tl_json_has_str(d->facts, "form", TL_ANSWER_UNKNOWN))
        return deliver_to_unknown_number(d, made_s, why);
    check_need(d, made_s);
    d->due =
        d->course == GOES ? tl_due_add_case(&d->o->due, d->o->book, &d->message.case_id) : NULL;
    if (d->due != NULL) {
        d->due->debtor = d->message.debtor;
        status = check_leave(d, why);
    } else if (d->course == GOES) {
        status = tl_db_status(d->o->book->db, why);
        drop(d, "your member no longer has the debt");
    }
    if (status == TL_OK && d->course == GOES)
        status = find_address(d, why);
    if (status == TL_OK && d->course == GOES) {
        facts = facts_of(d);
        write_words(d, facts);
    }
    if (status == TL_OK && d->course == GOES)
        status = intend(d, why);
    if (status == TL_OK && d->course == GOES)
        status = hand_over(d, why);
    tl_json_free(facts);
    if (status != TL_OK || d->course != DROPPED)
        return status == TL_OK ? list_sent(d, why) : status;
    tl_given_begin(&d->p->given);
    tl_answer_row_set(d->p->records, d->id, d->facts, "", false);
    close_if_settled(d, false);
    return tl_given_end(&d->p->given, why);
}

static enum tl_status deliver_all(struct tl_pass *p, const struct tl_json *rows, struct tl_why *why)
{
    struct tl_reply_reader reader = {.records = p->records};
    struct tl_outgoing o = {.request.way = TL_WAY_EMAIL, .automatic = true, .gate = &p->gate};
    enum tl_status status = tl_outgoing_open(&o, p->ws, why);

    for (size_t i = 0; i < tl_json_count(rows) && status == TL_OK; i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        struct delivery d = {.p = p,
                             .o = &o,
                             .id = tl_json_get_str(row, "id"),
                             .facts = tl_json_keep(tl_json_get(row, "facts"))};

        if (tl_stored_reply_find(&d.reply, &reader, tl_json_get_str(row, "reply")))
            status = deliver(&d, tl_json_get_int(row, "made_s"), why);
        tl_stored_reply_fini(&d.reply);
        tl_json_free(d.facts);
        tl_wipe(&d, sizeof d);
    }
    tl_recognizer_free(reader.recognizer);
    tl_outgoing_free(&o);
    return status;
}

enum tl_status tl_answers_send(struct tl_pass *p, struct tl_why *why)
{
    struct delivery all = {.p = p};
    enum tl_status status;

    if (p->request->mode != TL_SEND_LIVE)
        return TL_OK;
    all.facts = tl_json_array();
    TL_EACH_ROW (found, p->records->db,
                 "SELECT id, ask, time_ms, sealed FROM ask_answer WHERE to_send <> 0 AND sealed IS"
                 " NOT NULL ORDER BY time_ms",
                 NULL, 0) {
        struct tl_json *row = TL_OBJECT(TL_BYTES("id", tl_row_bytes(found, "id")),
                                        TL_BYTES("reply", tl_row_bytes(found, "ask")),
                                        TL_INT("made_s", tl_row_int(found, "time_ms") / 1000));

        tl_json_set(row, "facts",
                    tl_sealed_open(all.p->records, tl_json_get_str(row, "id"),
                                   tl_row_cell(found, "sealed")));
        tl_json_add(all.facts, row);
    }
    status = tl_db_status(p->records->db, why);
    if (status == TL_OK && tl_json_count(all.facts) > 0) {
        status = deliver_all(p, all.facts, why);
        if (status == TL_OK)
            status = tl_ledger_record(p->ws, &p->flagged, why);
    }
    tl_json_free(all.facts);
    return status;
}

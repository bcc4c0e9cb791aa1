/* Stores what comes back: replies, opt-outs, bounces and the results of calls. */
#include "faults.h"
#include "private.h"
#include "reply_acts.h"

#include "base/card_numbers.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/tell.h"
#include "base/today.h"
#include "debtor/secrets.h"
#include "records/message_files.h"
#include "records/restores.h"
#include "records/waiting_stops.h"
#include "workspace/inside.h"

#include "tl/mail_positions.h"

#define CUT_NOTE        "\n[cut: the rest is in the mailbox]"
#define GIVE_UP_S       (2 * 86400)
#define AWAITED_AT_ONCE "1000"

struct inbound_receiver {
    const struct tl_inbound *in;
    struct tl_records *records;
    struct tl_given given;
    struct tl_journal_row message; /* that it is about; without an id if there is none */
    bool named;                    /* by its id, and not only by the address */
    bool by_number;                /* by neither, but by a debt that is the writer's or is named */
    const struct tl_writers_debts *debts; /* those debts */
    struct tl_json *customers;            /* that the text names, and that have the reply */
    bool has_debt;                        /* no message was found, but a debt that the text names */
    struct tl_addressed lost; /* where it went, if its id is ours but the records lack it */
    bool new_topic;
    bool distrusted;
    struct tl_alias id;
    struct tl_alias address;
    int64_t time_s;
    enum tl_inbound_kind kind;
};

static void each_debt(struct inbound_receiver *r,
                      bool (*take)(void *host, const struct tl_label *label))
{
    for (size_t i = 0; i < r->debts->count; i++)
        TL_LABEL_OF (label, r->records, &r->debts->item[i])
            (void)take(r, label);
}

/* An earlier message to the same address stands in for one that a restore has lost. */
static void find_lost(struct inbound_receiver *r)
{
    char id[TL_MESSAGE_ID_TEXT];

    if (tl_token_read(&r->lost, TL_TOKEN_MESSAGE_ID, &r->records->key, r->in->id) &&
        tl_last_message_to(r->records, &r->lost, id, sizeof id))
        (void)tl_journal_find(r->records, TL_JOURNAL_SELECT "id = ?", id, &r->message);
}

/* Whether it answers a message of ours, which the records may have lost. */
static bool is_answer(const struct inbound_receiver *r)
{
    return r->named || r->lost.address.text[0] != '\0';
}

static void find_message(struct inbound_receiver *r)
{
    r->named = tl_journal_find(r->records, TL_JOURNAL_SELECT "id = ?", r->in->id, &r->message) ||
               tl_journal_find(r->records, TL_JOURNAL_SELECT "tracking <> '' AND tracking = ?",
                               r->in->tracking, &r->message);
    /* The tester's answer is not the debtor's. */
    if (r->named && tl_journal_is(&r->message, TL_TESTED)) {
        r->message = (struct tl_journal_row){.id = ""};
        r->kind = TL_INBOUND_AUTOMATIC;
    } else if (!r->named) {
        (void)tl_journal_find(r->records,
                              TL_JOURNAL_SELECT "address = ? AND state NOT IN ('" TL_TESTED
                                                "', '" TL_UNSENT "') ORDER BY time_s DESC LIMIT 1",
                              r->address.text, &r->message);
        find_lost(r);
    }
}

/* A stranger's words prove nothing, so this only pauses until a person has read them. */
static void find_by_number(struct inbound_receiver *r)
{
    r->by_number = r->kind == TL_INBOUND_REPLY && r->message.id[0] == '\0';
    for (size_t i = 0; r->by_number && i < r->debts->count && r->message.id[0] == '\0'; i++)
        (void)tl_last_message_of(r->records, &r->debts->item[i], &r->message);
}

static bool is_from_recipient(const struct inbound_receiver *r)
{
    return r->message.id[0] != '\0' &&
           (r->address.text[0] == '\0' || strcmp(r->address.text, r->message.address.text) == 0);
}

static bool is_failure(enum tl_inbound_kind kind)
{
    return kind == TL_INBOUND_BOUNCE || kind == TL_INBOUND_FAILED || kind == TL_INBOUND_REFUSED;
}

/* What cannot be acted on as it is goes to a person. */
static void settle_kind(struct inbound_receiver *r)
{
    const bool failure = is_failure(r->kind);

    if (r->kind == TL_INBOUND_OPT_OUT && r->message.id[0] == '\0' && r->address.text[0] == '\0' &&
        !is_answer(r))
        r->kind = TL_INBOUND_REPLY;
    /* A letter that nobody has marked as mailed cannot come back. */
    if (r->kind == TL_INBOUND_WRONG_PERSON &&
        (!r->named || (r->message.way == TL_WAY_LETTERS && !tl_journal_is(&r->message, TL_SENT) &&
                       !tl_journal_is(&r->message, TL_BOUNCED))))
        r->kind = TL_INBOUND_REPLY;
    if (failure && !r->named && r->in->way == TL_WAY_EMAIL) {
        /* Staff share the mailbox, and their own mail bounces too. */
        r->named = tl_returned_find(r->records, r->in, &r->address, &r->message);
        r->kind = r->named ? r->kind : TL_INBOUND_AUTOMATIC;
    } else if (failure && !r->named) {
        r->kind = r->message.id[0] != '\0' ? TL_INBOUND_REPLY : TL_INBOUND_AUTOMATIC;
    }
    /* A forwarded copy comes from the forwarder's server, so its refusal is no fault of ours. */
    if (r->kind == TL_INBOUND_REFUSED && r->in->way == TL_WAY_EMAIL && !is_from_recipient(r))
        r->kind = TL_INBOUND_FAILED;
}

/* Anybody may have written an email that failed authentication, so it only protects.  An opt-out
 * stands.  What else would change something becomes a reply, which pauses messages until a person
 * decides, and which is never the debtor's own word: the ledger does not get it, and the assistant
 * makes only suggestions. */
static void distrust(struct inbound_receiver *r)
{
    r->distrusted = r->in->forged && r->kind != TL_INBOUND_OPT_OUT;
    if (r->distrusted && r->kind != TL_INBOUND_AUTOMATIC)
        r->kind = TL_INBOUND_REPLY;
}

static char *masked_copy(const char *text, size_t most)
{
    size_t len = text != NULL ? strlen(text) : 0;
    char *copy = tl_mem_new(len + sizeof CUT_NOTE, 1);

    TL_FORMAT_INTO(copy, len + 1u, "%s", len > 0 ? text : "");
    tl_card_numbers_mask(copy);
    tl_links_mask(copy);
    if (len <= most)
        return copy;
    for (len = most; ((uint8_t)copy[len] & 0xc0u) == 0x80u && len > 0;)
        len--;
    (void)memcpy(copy + len, CUT_NOTE, sizeof CUT_NOTE);
    return copy;
}

struct tl_json *tl_words_received(const char *address, const char *subject, const char *text)
{
    char *kept[] = {masked_copy(subject, TL_INBOUND_TEXT_MAX),
                    masked_copy(text, TL_INBOUND_TEXT_MAX)};
    struct tl_json *words = tl_words_new("From", address, kept[0], kept[1]);

    tl_mem_free(kept[0]);
    tl_mem_free(kept[1]);
    return words;
}

/* Copies for further customers do without them. */
static size_t count_files(const struct inbound_receiver *r)
{
    return r->kind == TL_INBOUND_REPLY && r->customers == NULL ? r->in->file_count : 0;
}

static struct tl_json *words_of(const struct inbound_receiver *r, bool from_debtor)
{
    const struct tl_inbound *in = r->in;
    struct tl_json *names = tl_json_array();
    struct tl_json *words =
        tl_words_received(in->address, in->subject, in->text != NULL ? in->text : in->detail);

    tl_json_set_flag(words, "answerable", from_debtor && !in->by_machine);
    tl_json_set_flag(words, TL_WORDS_FORGED, in->forged);
    tl_json_set_flag(words, "by_machine", in->by_machine);
    /* Where our server adds no header of its own, a forger also needs the id of our email. */
    tl_json_set_flag(words, "verified", in->authenticated && is_answer(r));
    tl_json_set_flag(words, "new_topic", r->new_topic);
    /* A text that was written before our last one left cannot answer it. */
    tl_json_set_flag(words, "crossed",
                     in->way == TL_WAY_TEXTS && in->time_s < r->message.time_s &&
                         r->message.time_s - in->time_s < GIVE_UP_S);
    tl_json_set_given(words, "thread", in->thread);
    tl_json_set_given(words, "references", in->references);
    for (size_t i = 0; i < count_files(r); i++)
        tl_json_add(names, tl_json_str(in->files[i].name));
    tl_json_set(words, "files", names);
    return words;
}

/* The ledger knows channels and no addresses, and must not take the debtor's new one for wrong. */
static bool is_superseded(const struct inbound_receiver *r)
{
    const struct tl_journal_row *m = &r->message;

    return tl_db_number(
               r->records->db,
               "SELECT 1 FROM message WHERE id IN (SELECT message FROM message_case WHERE"
               " case_id = ?) AND debtor = ? AND way = ? AND time_s > ? AND person <> ?"
               " AND" TL_COUNTS " LIMIT 1",
               TL_VALUES(TL_ID_TEXT(&m->case_id), m->debtor, m->way, m->time_s, m->person.text),
               0) != 0;
}

/* For the same reason, one contact's stop goes there only if no other contact is left. */
static bool ends_channel(const struct inbound_receiver *r)
{
    return (r->kind == TL_INBOUND_OPT_OUT ||
            (r->kind == TL_INBOUND_WRONG_PERSON && !is_superseded(r))) &&
           !tl_copies_reach_others(r->records, &r->message, &r->address);
}

/* Only the recipient's own words count as the debtor's contact.  False: the event is known. */
static bool keep(struct inbound_receiver *r)
{
    const bool reply = r->kind == TL_INBOUND_REPLY;
    const bool for_ledger =
        r->message.id[0] != '\0' && !r->distrusted &&
        (ends_channel(r) ||
         (r->in->kind == TL_INBOUND_REPLY && reply && !tl_way_is_spoken(r->in->way) &&
          r->address.text[0] != '\0' && is_from_recipient(r)));
    const bool stops = r->kind == TL_INBOUND_OPT_OUT && r->message.id[0] != '\0';
    struct tl_json *words = reply || for_ledger || stops ? words_of(r, reply && for_ledger) : NULL;
    TL_SEALED(sealed, r->records, r->id.text, words);
    const int64_t added = tl_db_run(
        r->records->db,
        "INSERT INTO inbound VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
        TL_VALUES(r->id.text, r->kind, r->in->way, r->message.id,
                  r->address.text[0] != '\0' ? r->address.text : r->message.address.text,
                  r->message.customer.text, r->time_s,
                  reply ? tl_cell_text(NULL) : tl_cell_int(r->time_s), !for_ledger, sealed));

    for (size_t i = 0; i < count_files(r) && added == 1; i++)
        tl_message_file_put(r->records, r->id.text, i, r->in->files[i].bytes);
    tl_json_free(words);
    return added == 1;
}

static struct tl_alias customer_of(const struct tl_records *records, const struct tl_label *label)
{
    char key[2u * TL_VAULT_VALUE_MAX + 2u];

    if (label->customer.len == 0)
        tl_hex(key, tl_bytes(label->case_id.b, TL_ID_BYTES));
    else
        TL_FORMAT(key, "%.*s\n%.*s", (int)label->customer.len, (const char *)label->customer.ptr,
                  (int)label->source.len,
                  label->source.len > 0 ? (const char *)label->source.ptr : "");
    return tl_alias_of(records, "named", key);
}

/* An attorney may write about several customers.  Each gets a copy, and waits for an answer. */
static bool keep_for_further(void *host, const struct tl_label *label)
{
    const struct inbound_receiver *first = host;
    struct inbound_receiver r = *first;

    if (!tl_last_message_of(r.records, &label->case_id, &r.message))
        return true;
    tl_json_set_int(first->customers, customer_of(r.records, label).text, 1);
    if (strcmp(r.message.customer.text, first->message.customer.text) != 0) {
        r.id = tl_alias_of(r.records, first->id.text, r.message.customer.text);
        (void)keep(&r);
    }
    return true;
}

static void note_debt(struct tl_records *records, const char *id, const struct tl_id *case_id)
{
    struct tl_reply_reader reader = {.records = records};
    struct tl_stored_reply reply;

    if (tl_stored_reply_find(&reply, &reader, id)) {
        struct tl_ask_row ask = {
            .has_case = true, .case_id = *case_id, .due_on = reply.ask.due_on, .unread = true};

        (void)memcpy(ask.id, reply.id, sizeof ask.id);
        tl_ask_row_keep(records, &ask);
    }
    tl_stored_reply_fini(&reply);
    tl_recognizer_free(reader.recognizer);
}

/* Without a message, only the reporting database knows the customer: see tl_replies_assign. */
static bool keep_for_unwritten(void *host, const struct tl_label *label)
{
    struct inbound_receiver *first = host;
    const struct tl_alias customer = customer_of(first->records, label);
    struct inbound_receiver r = *first;

    if (label->erased || tl_json_get(first->customers, customer.text) != NULL)
        return true;
    tl_json_set_int(first->customers, customer.text, 1);
    if (first->message.id[0] != '\0' || first->has_debt) {
        r.message = (struct tl_journal_row){.id = ""};
        r.id = tl_alias_of(r.records, first->id.text, customer.text);
        (void)keep(&r);
    }
    first->has_debt = true;
    note_debt(r.records, r.id.text, &label->case_id);
    return true;
}

static void keep_for_all_named(struct inbound_receiver *r)
{
    r->customers = tl_json_object();
    each_debt(r, keep_for_further);
    each_debt(r, keep_for_unwritten);
    tl_json_free(r->customers);
    r->customers = NULL;
}

static void stop(struct inbound_receiver *r, const struct tl_alias *address)
{
    const struct tl_way_info *way = &tl_ways[r->in->way];

    tl_journal_stop_ways(r->records, address,
                         r->kind == TL_INBOUND_WRONG_PERSON ? tl_ways_to(way->address)
                                                            : way->stops);
}

static void come_back(struct inbound_receiver *r)
{
    struct tl_journal_row *m = &r->message;

    /* A forwarded copy can fail while the recipient's own address is good. */
    if (r->kind == TL_INBOUND_BOUNCE && is_from_recipient(r))
        tl_journal_stop(r->records, &m->address, m->way, TL_STOP_DEAD);
    if (!tl_journal_is(m, TL_SENT) || m->way == TL_WAY_VOICE)
        return;
    m->ended_on = tl_moment_of(r->time_s, m->offset_min).date;
    TL_COPY(m->detail, r->in->detail != NULL ? r->in->detail : "");
    tl_journal_move(&r->given, m,
                    r->kind == TL_INBOUND_BOUNCE && is_from_recipient(r) ? TL_BOUNCED
                                                                         : TL_UNDELIVERED);
    tl_copies_came_back(r->records, m);
}

static void disown(struct inbound_receiver *r)
{
    struct tl_journal_row *m = &r->message;

    stop(r, &m->address);
    if (m->way != TL_WAY_LETTERS || !tl_journal_is(m, TL_SENT))
        return;
    m->ended_on = tl_moment_of(r->time_s, m->offset_min).date;
    TL_FORMAT(m->detail, "it reached the wrong person");
    tl_journal_move(&r->given, m, TL_BOUNCED);
}

static void opt_out(struct inbound_receiver *r)
{
    const struct tl_journal_row *m = &r->message;

    stop(r, &r->address);
    stop(r, m->id[0] != '\0' ? &m->address : &r->lost.address);
    /* With a detail, it is the provider's reason for not delivering this text. */
    if (r->named && tl_ways[m->way].awaited && !tl_way_is_spoken(m->way) && r->in->detail != NULL)
        come_back(r);
}

static void apply(struct inbound_receiver *r)
{
    struct tl_journal_row *m = &r->message;

    if (r->by_number)
        keep_for_all_named(r);
    if (r->distrusted)
        return;
    /* Whatever answers a message proves that it left. */
    if (r->named && m->way != TL_WAY_VOICE &&
        (tl_journal_is(m, TL_UNCLEAR) || tl_journal_is(m, TL_SENDING)))
        tl_journal_move(&r->given, m, TL_SENT);
    if (r->kind == TL_INBOUND_AUTOMATIC && r->in->source != TL_MAIL_NONE && is_from_recipient(r))
        tl_absence_note(r->records, r->id.text, m, r->in->text, r->time_s);
    if (r->kind == TL_INBOUND_OPT_OUT) {
        opt_out(r);
    } else if (r->kind == TL_INBOUND_WRONG_PERSON) {
        disown(r);
    } else if (is_failure(r->kind)) {
        const bool was_out = tl_journal_is(m, TL_SENT) || tl_journal_is(m, TL_CALLING);

        come_back(r);
        if (was_out)
            tl_fault_came_back(r->records, &r->given, m, r->in);
    } else if (r->kind == TL_INBOUND_DELIVERED && r->named && tl_journal_is(m, TL_SENT)) {
        m->outcome = TL_CONTACT_DELIVERED;
        tl_journal_move(&r->given, m, TL_SENT);
    } else if (r->kind == TL_INBOUND_CALL_ENDED && r->named && m->way == TL_WAY_VOICE &&
               (tl_journal_is(m, TL_CALLING) || tl_journal_is(m, TL_UNCLEAR))) {
        m->outcome = (uint8_t)r->in->outcome;
        tl_journal_move(&r->given, m, TL_SENT);
        if (r->in->outcome == TL_CONTACT_NOT_IN_SERVICE)
            tl_journal_stop(r->records, &m->address, m->way, TL_STOP_DEAD);
    }
}

/* It stops only the address that it came from, and our messages may reach that person through
 * another.  One without words comes with a reply of its own. */
static void pass_on_stray_stop(struct inbound_receiver *r)
{
    if (r->in->text == NULL && r->in->detail == NULL)
        return;
    r->kind = TL_INBOUND_REPLY;
    r->id = tl_alias_of(r->records, "stray stop", r->in->key);
    find_by_number(r);
    if (keep(r))
        keep_for_all_named(r);
}

/* False: the event is known. */
static bool take_event(struct inbound_receiver *r, bool by_staff,
                       const struct tl_listener *listener)
{
    find_by_number(r);
    /* A sender's clock can be wrong, but nothing answers a message before it leaves. */
    if (r->in->time_s > 0 && r->in->time_s < r->time_s && r->in->time_s >= r->message.time_s)
        r->time_s = r->in->time_s;
    settle_kind(r);
    distrust(r);
    if (!keep(r))
        return false;
    apply(r);
    if (r->kind != TL_INBOUND_OPT_OUT || r->message.id[0] != '\0' || is_answer(r))
        return true;
    if (by_staff)
        tl_warn(listener, NULL,
                "no automatic message has gone to that address, so check it; the ledger gets no "
                "opt-out");
    else
        pass_on_stray_stop(r);
    return true;
}

/* An opt-out that says more is stored without words, and again as a reply with them. */
static void take_sorted(const struct inbound_receiver *found, bool by_staff,
                        const struct tl_listener *listener)
{
    struct tl_sorted_mail s = {.message = found->message, .named = is_answer(found)};
    struct inbound_receiver r = *found;
    struct inbound_receiver more;
    struct tl_inbound stop;

    tl_sorted_mail_read(&s, r.records, r.in);
    r.in = &s.event;
    r.message = s.message;
    r.debts = &s.debts;
    r.new_topic = s.new_topic;
    r.kind = s.has_news ? TL_INBOUND_REPLY : s.event.kind;
    more = r;
    stop = s.event;
    if (s.says_more) {
        stop.subject = stop.text = NULL;
        r.in = &stop;
        more.id = tl_alias_of(r.records, "beside a stop", stop.key);
        more.kind = s.event.kind = TL_INBOUND_REPLY;
    }
    if (!s.dropped && take_event(&r, by_staff, listener) && s.says_more)
        (void)take_event(&more, by_staff, listener);
    tl_sorted_mail_fini(&s);
}

static bool is_known(struct tl_records *records, const char *key)
{
    const struct tl_alias id = tl_alias_of(records, "event", key);

    return key != NULL && tl_db_number(records->db, "SELECT 1 FROM inbound WHERE id = ?",
                                       TL_VALUES(id.text), 0) != 0;
}

static void take_new(struct inbound_receiver *r, bool by_staff, const struct tl_listener *listener)
{
    /* Its new key is stored too, so that it stays known when a move changes its bytes. */
    if (is_known(r->records, r->in->former_key))
        r->kind = TL_INBOUND_AUTOMATIC;
    else
        find_message(r);
    if (r->kind == TL_INBOUND_AUTOMATIC && r->in->kind != TL_INBOUND_AUTOMATIC)
        (void)keep(r);
    else
        take_sorted(r, by_staff, listener);
}

/* The caller frees the result with tl_sorted_mail_fini. */
static struct tl_sorted_mail sorting_of(struct inbound_receiver r)
{
    struct tl_sorted_mail sorting;

    find_message(&r);
    sorting = (struct tl_sorted_mail){.message = r.message, .named = is_answer(&r)};
    tl_sorted_mail_read(&sorting, r.records, r.in);
    return sorting;
}

/* Only the search index knows an address to which nothing has gone yet.  While it is behind, email
 * that would be dropped as a stranger's fails, so that it is read again. */
static enum tl_status prepare_for_stranger(struct tl_workspace *ws,
                                           const struct inbound_receiver *r, struct tl_why *why)
{
    struct tl_journal_row message;
    struct tl_why cause = {0};
    struct tl_sorted_mail sorting;
    enum tl_status status;
    bool undecided;

    if (r->in->source == TL_MAIL_NONE || r->in->id != NULL ||
        tl_journal_find(r->records,
                        TL_JOURNAL_SELECT "address = ? AND state <> '" TL_TESTED "' LIMIT 1",
                        r->address.text, &message))
        return TL_OK;
    status = tl_addresses_catch_up(ws, r->records, &cause);
    if (status == TL_OK)
        return TL_OK;
    sorting = sorting_of(*r);
    undecided = sorting.unless_customer;
    tl_sorted_mail_fini(&sorting);
    return undecided
               ? tl_why_set(
                     why, status,
                     "cannot tell whether an email is a customer's, so it will be read again: %s",
                     cause.text)
               : TL_OK;
}

static enum tl_status receive(struct tl_workspace *ws, const struct tl_inbound *inbound,
                              bool by_staff, struct tl_why *why)
{
    struct inbound_receiver r = {.in = inbound, .kind = inbound->kind, .time_s = tl_now_s()};
    const bool misdirected_letter =
        inbound->kind == TL_INBOUND_WRONG_PERSON && inbound->way == TL_WAY_LETTERS;
    enum tl_status status;

    if (inbound->key == NULL || inbound->key[0] == '\0' ||
        (unsigned)inbound->kind > TL_INBOUND_REFUSED ||
        (inbound->way < TL_WAY_EMAIL && !misdirected_letter) ||
        (unsigned)inbound->way >= TL_ALL_WAYS ||
        (unsigned)inbound->outcome > TL_CONTACT_CONVERSATION)
        return tl_why_set(why, TL_ERR_USAGE, "an event needs a key, a kind and a channel");
    status = tl_messages_open(ws, &r.given, &r.records, why);
    if (status != TL_OK)
        return status;
    r.id = tl_alias_of(r.records, "event", inbound->key);
    r.address = tl_address_alias(r.records, inbound->address);
    if (is_known(r.records, inbound->key))
        return tl_db_status(r.records->db, why);
    status = prepare_for_stranger(ws, &r, why);
    if (status != TL_OK)
        return status;
    tl_given_begin(&r.given);
    take_new(&r, by_staff, tl_workspace_listener(ws));
    return tl_given_end(&r.given, why);
}

enum tl_status tl_message_receive(struct tl_workspace *ws, const struct tl_inbound *inbound,
                                  struct tl_why *why)
{
    return receive(ws, inbound, false, why);
}

enum tl_status tl_message_is_ours(struct tl_workspace *ws, const struct tl_inbound *inbound,
                                  bool *out, struct tl_why *why)
{
    struct inbound_receiver r = {.in = inbound, .kind = inbound->kind};
    struct tl_sorted_mail sorting;
    enum tl_status status = tl_messages_open(ws, &r.given, &r.records, why);

    if (status != TL_OK)
        return status;
    r.address = tl_address_alias(r.records, inbound->address);
    status = prepare_for_stranger(ws, &r, why);
    if (status != TL_OK)
        return status;
    sorting = sorting_of(r);
    *out = !sorting.dropped;
    tl_sorted_mail_fini(&sorting);
    return tl_db_status(r.records->db, why);
}

enum tl_status tl_opt_out_enter(struct tl_workspace *ws, const struct tl_inbound *inbound,
                                struct tl_why *why)
{
    return receive(ws, inbound, true, why);
}

/* ---- replies about debts that no message has named ---- */

static void assign(struct tl_records *records, struct tl_casebook *book, const char *id,
                   const char *hex)
{
    const struct tl_cell debt = tl_cell_text(hex);
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due;
    struct tl_id case_id;

    due = tl_cell_to_case(&case_id, &debt) ? tl_due_add_case(&list, book, &case_id) : NULL;
    if (due != NULL) {
        const struct tl_alias customer = tl_customer_alias(records, due);

        tl_db_put(records->db, "UPDATE inbound SET customer = ? WHERE id = ?",
                  TL_VALUES(customer.text, id));
    }
    tl_due_free(&list);
}

enum tl_status tl_replies_assign(struct tl_workspace *ws, struct tl_records *records,
                                 struct tl_why *why)
{
    struct tl_json *found = tl_json_array();
    struct tl_casebook *book = NULL;
    enum tl_status status;

    TL_EACH_ROW (
        row, records->db,
        "SELECT i.id, a.case_id FROM inbound i JOIN ask a ON a.id = i.id WHERE i.handled_s "
        "IS NULL AND i.customer = '' AND a.case_id <> ''",
        NULL, 0) {
        tl_json_add(found, tl_json_text(tl_row_bytes(row, "id")));
        tl_json_add(found, tl_json_text(tl_row_bytes(row, "case_id")));
    }
    status = tl_json_count(found) > 0 ? tl_workspace_book(ws, &book, why) : TL_OK;
    for (size_t i = 0; book != NULL && i < tl_json_count(found) && status == TL_OK; i += 2) {
        assign(records, book, tl_json_chars(tl_json_at(found, i)),
               tl_json_chars(tl_json_at(found, i + 1u)));
        status = tl_db_status(book->db, why);
    }
    tl_json_free(found);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

/* ---- what providers have yet to tell ---- */

static enum tl_status stop_awaiting(struct tl_records *records, struct tl_given *given,
                                    const char *id, struct tl_why *why)
{
    struct tl_journal_row m;

    tl_given_begin(given);
    tl_db_put(records->db, "UPDATE message SET awaited = 0 WHERE id = ?", TL_VALUES(id));
    if (tl_journal_find(records, TL_JOURNAL_SELECT "id = ?", id, &m) &&
        tl_journal_is(&m, TL_CALLING)) {
        TL_FORMAT(m.detail, "the provider gave no result for the call");
        tl_journal_move(given, &m, TL_UNCLEAR);
    }
    return tl_given_end(given, why);
}

static enum tl_status ask_about(struct tl_records *records, struct tl_given *given,
                                const struct tl_journal_row *m,
                                const struct tl_awaited_asker *asker, struct tl_why *why)
{
    const bool overdue = tl_now_s() - m->time_s > GIVE_UP_S;
    bool final = false;
    enum tl_status status =
        asker->ask(asker->host, &(struct tl_awaited){m->way, m->tracking, m->time_s}, &final, why);

    /* One message that the provider has lost must not hide the results of the others. */
    if (status == TL_ERR_NOT_FOUND || (status == TL_ERR_ENCODING && overdue)) {
        *why = (struct tl_why){0};
        status = TL_OK;
    }
    return status == TL_OK && (final || overdue) ? stop_awaiting(records, given, m->id, why)
                                                 : status;
}

enum tl_status tl_messages_awaited(struct tl_workspace *ws, const struct tl_awaited_asker *asker,
                                   struct tl_why *why)
{
    char after[TL_MESSAGE_ID_TEXT] = "";
    struct tl_records *records;
    struct tl_given given;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    for (bool more = true; more && status == TL_OK;) {
        struct tl_journal_rows rows = tl_journal_rows(
            records, TL_JOURNAL_SELECT "awaited <> 0 AND id > ? ORDER BY id LIMIT " AWAITED_AT_ONCE,
            after);

        status = tl_db_status(records->db, why);
        more = rows.count > 0;
        for (size_t i = 0; i < rows.count && status == TL_OK; i++)
            status = ask_about(records, &given, &rows.item[i], asker, why);
        if (more)
            (void)memcpy(after, rows.item[rows.count - 1u].id, sizeof after);
        tl_mem_free(rows.item);
    }
    return status;
}

enum tl_status tl_replies_read(struct tl_workspace *ws, int64_t until_s, int64_t *out,
                               struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status != TL_OK)
        return status;
    if (until_s > 0)
        tl_sender_set(records, "texts_read", until_s, "");
    *out = tl_sender_number(records, "texts_read");
    if (*out == 0)
        *out = tl_restores_unknown_since(records);
    return tl_db_status(records->db, why);
}

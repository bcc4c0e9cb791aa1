/* Shows the journal: messages, replies, their words, and the steps that wait. */
#include "private.h"
#include "reply_acts.h"
#include "suggestions.h"

#include "base/among.h"
#include "base/ascii.h"
#include "base/mem.h"
#include "base/today.h"
#include "intents/layout.h"
#include "records/drafts.h"
#include "records/moves.h"
#include "result/emit.h"
#include "tables/stored_numbers.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/file.h"

#define SHORT_ID 8
#define EXCERPT  60u
#define CASE_COLUMNS                                                                               \
    TL_COLUMN("case", "case", CASE, .rank = 2),                                                    \
        TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),                                    \
        TL_COLUMN("customer", "customer", TEXT)
#define ID_COLUMNS                                                                                 \
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),                                                 \
        TL_COLUMN("short_id", "id", TEXT, .in = TL_IN_TABLE, .rank = 1)

static const struct tl_column log_columns[] = {
    ID_COLUMNS,
    TL_COLUMN("day", "day", DATE, .rank = 4),
    TL_COLUMN("at", "local time", TIME, .in = TL_IN_DATA),
    TL_COLUMN("channel", "by", WORD, .rank = 5),
    TL_COLUMN("step", "what", WORD, .rank = 7),
    CASE_COLUMNS,
    TL_COLUMN("state", "state", WORD, .rank = 3),
    TL_COLUMN("result", "result", WORD, .sparse = true),
    TL_COLUMN("reference", "reference", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("tracking", "batch or provider's id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("detail", "detail", TEXT, .rank = 6, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_message_log_shape = {
    "send.log", "Messages", {{.list = true, .columns = log_columns, .empty = "No messages."}}};

static const struct tl_column reply_columns[] = {
    ID_COLUMNS,
    TL_COLUMN("day", "day", DATE, .rank = 6),
    TL_COLUMN("at", "time", TIME, .in = TL_IN_DATA),
    TL_COLUMN("channel", "by", WORD),
    CASE_COLUMNS,
    TL_COLUMN("from", "from", TEXT, .rank = 5, .personal = true),
    TL_COLUMN("begins", "begins", TEXT, .rank = 3, .personal = true),
    TL_COLUMN("intents", "intents", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("about", "about", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("urgency", "urgency", WORD, .in = TL_IN_DATA),
    TL_COLUMN("due_on", "answer by", DATE, .rank = 4),
    TL_COLUMN("overdue", "overdue", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("assistant", "the assistant", TEXT, .rank = 3, .sparse = true, .personal = true),
    TL_COLUMN("suggested", "suggests", TEXT, .rank = 3, .sparse = true, .personal = true),
    TL_COLUMN("unsent", "your answer waits", TEXT, .rank = 3, .sparse = true, .personal = true),
    TL_COLUMN_END};
const struct tl_shape tl_replies_shape = {
    "send.replies",
    "Replies",
    {{.list = true, .columns = reply_columns, .empty = "No reply waits for a person."}}};

static const struct tl_column wait_columns[] = {
    TL_COLUMN("kind", "what", WORD, .rank = 3),
    CASE_COLUMNS,
    TL_COLUMN("lasting", "cannot go out", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("retry_at", "next try", TIME, .in = TL_IN_DATA),
    TL_COLUMN("reason", "reason", TEXT, .rank = 1),
    TL_COLUMN_END};
const struct tl_shape tl_send_waiting_shape = {
    "send.waiting",
    "Steps that were not sent",
    {{.list = true, .columns = wait_columns, .empty = "No due step waits."}}};

static const struct tl_column pull_columns[] = {
    TL_COLUMN("id", "id", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("place", "letter", NUMBER, .rank = 1),
    TL_COLUMN("name", "to", TEXT, .rank = 1, .personal = true),
    CASE_COLUMNS,
    TL_COLUMN("reason", "reason", TEXT, .rank = 3),
    TL_COLUMN_END};
static const struct tl_shape tl_letters_pull_shape = {
    "send.pull",
    "Letters to take out",
    {{.list = true, .columns = pull_columns, .empty = "No letter of this batch is outdated."}}};

static const struct tl_column word_columns[] = {
    TL_COLUMN("document", "words", PROSE, .personal = true), TL_COLUMN_END};
static const struct tl_column sequel_columns[] = {
    TL_COLUMN("since", "since then", PROSE, .sparse = true, .personal = true),
    TL_COLUMN("draft_answer", "draft answer", PROSE, .sparse = true, .personal = true),
    TL_COLUMN_END};
static const struct tl_column proof_columns[] = {
    TL_COLUMN("id", "id", TEXT), TL_COLUMN("salt", "salt", TEXT),
    TL_COLUMN("commitment", "commitment", TEXT), TL_COLUMN_END};
const struct tl_shape tl_message_shape = {
    "send.show",
    "Message",
    {{.columns = word_columns}, {.columns = proof_columns}, {.columns = sequel_columns}}};

struct message_lister {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
};

static enum tl_status begin(struct message_lister *l, const struct tl_shape *shape)
{
    l->status = tl_messages_open(l->ws, NULL, &l->records, l->why);
    if (l->status == TL_OK)
        l->status = tl_emit_begin(l->sink, shape, l->why);
    return l->status;
}

static enum tl_status end(struct message_lister *l)
{
    if (l->status == TL_OK)
        l->status = tl_db_status(l->records->db, l->why);
    return l->status == TL_OK ? tl_emit_end(l->sink, l->why) : l->status;
}

static bool emit(struct message_lister *l, struct tl_json *row)
{
    l->status = tl_emit_row(l->sink, 0, row, l->why);
    return l->status == TL_OK;
}

static void set_case(struct message_lister *l, struct tl_json *row, const struct tl_id *id)
{
    tl_json_set(row, "case", tl_json_hex(tl_bytes(id->b, TL_ID_BYTES)));
    TL_LABEL_OF (label, l->records, id) {
        if (label->number.len > 0)
            tl_json_set(row, "number", tl_json_text(label->number));
        if (label->customer.len > 0)
            tl_json_set(row, "customer", tl_json_text(label->customer));
    }
}

/* A message or reply stays the former customer's when its debt moves. */
static void set_case_then(struct message_lister *l, struct tl_json *row, const char *item,
                          const struct tl_id *id)
{
    struct tl_customer_id former;
    struct tl_customer_record record;
    const char *number;

    set_case(l, row, id);
    if (!tl_moved_from(l->records, item, id, &former))
        return;
    tl_customer_record_get(l->records, &former, &record);
    number = tl_json_get_chars(record.about, "number");
    tl_json_set_str(row, "customer", number != NULL ? number : "a former customer");
    tl_customer_record_free(&record);
}

static struct tl_json *row_of(const char *id, enum tl_way way, struct tl_moment moment)
{
    struct tl_json *row = TL_OBJECT(TL_STR("id", id), TL_BYTES("short_id", tl_bytes(id, SHORT_ID)));
    char text[TL_MOMENT_TEXT];

    tl_date_text(text, moment.date);
    tl_json_set_str(row, "day", text);
    tl_moment_text(text, moment.time_s, moment.offset_min);
    tl_json_set_str(row, "at", text);
    tl_json_set_str(row, "channel", tl_ways[way].word);
    return row;
}

/* ---- messages ---- */

static bool emit_message(struct message_lister *l, const struct tl_db_row *found)
{
    struct tl_journal_row m;
    struct tl_json *row;

    tl_journal_row_read(&m, found);
    row = row_of(m.id, m.way, (struct tl_moment){m.time_s, m.offset_min, m.day});
    tl_json_set_str(row, "step", m.step);
    set_case_then(l, row, m.id, &m.case_id);
    tl_json_set_str(row, "state", m.state);
    if (tl_journal_is(&m, TL_SENT) && (m.way == TL_WAY_VOICE || m.outcome == TL_CONTACT_DELIVERED))
        tl_json_set_str(row, "result", tl_name_of(&tl_contact_outcome_names, m.outcome));
    tl_json_set_str(row, "reference", m.reference);
    tl_json_set_filled(row, "tracking", m.tracking);
    if (m.detail[0] != '\0')
        tl_json_set(row, "detail", tl_detail_words(m.detail));
    return emit(l, row);
}

static bool is_state(const char *word)
{
    static const char *const states[] = {TL_SENDING, TL_UNCLEAR, TL_CALLING,     TL_BATCHED,
                                         TL_PRINTED, TL_SENT,    TL_UNDELIVERED, TL_BOUNCED,
                                         TL_UNSENT,  TL_TESTED};

    return TL_IS_AMONG(word, states);
}

#define FILTERED "day >= ? AND (? = '' OR state = ?)"

static void log_query(char *sql, size_t cap, const struct tl_message_filter *filter)
{
    const bool unclear = filter->state != NULL && strcmp(filter->state, TL_UNCLEAR) == 0;

    /* An unclear message is never on the ledger, and an index has those that are not. */
    TL_FORMAT_INTO(sql, cap, TL_JOURNAL_SELECT FILTERED " AND %s%s ORDER BY %s",
                   filter->case_name.name != NULL ? TL_MESSAGES_EVER_NAMING : "1 = 1",
                   unclear ? " AND state <> recorded AND state = '" TL_UNCLEAR "'" : "",
                   filter->newest == 0 ? "time_s, id"
                   : unclear           ? "time_s DESC, id LIMIT ? OFFSET ?"
                                       : "day DESC, time_s DESC, id DESC LIMIT ? OFFSET ?");
}

enum tl_status tl_message_log(struct tl_workspace *ws, const struct tl_message_filter *filter,
                              struct tl_sink *sink, struct tl_why *why)
{
    const bool of_case = filter->case_name.name != NULL;
    const char *state = filter->state != NULL ? filter->state : "";
    struct message_lister l = {.ws = ws, .sink = sink, .why = why};
    size_t count = of_case ? 4 : 3;
    char sql[768];
    struct tl_cell cells[6] = {
        tl_cell_int(of_case || filter->state != NULL ? TL_DATE_MIN : tl_today()),
        tl_cell_text(state), tl_cell_text(state)};
    struct tl_id id = {{0}};

    if (filter->state != NULL && !is_state(state))
        return tl_why_field(why, TL_ERR_USAGE, "state", "unknown state '%s'", TL_BRIEF(40, state));
    if (filter->skip != 0 && filter->newest == 0)
        return tl_why_field(why, TL_ERR_USAGE, "skip", "only a list of the newest can skip some");
    l.status = of_case ? tl_workspace_case(ws, &filter->case_name, &id, why) : TL_OK;
    if (l.status != TL_OK || begin(&l, &tl_message_log_shape) != TL_OK)
        return l.status;
    if (filter->since.given)
        cells[0] = tl_cell_int(filter->since.days);
    cells[3] = tl_cell_text(TL_ID_TEXT(&id));
    if (filter->newest > 0) {
        cells[count++] = tl_cell_int(filter->newest);
        cells[count++] = tl_cell_int((int64_t)(filter->skip & INT32_MAX));
    }
    log_query(sql, sizeof sql, filter);
    TL_EACH_ROW (found, l.records->db, sql, cells, count)
        if (!emit_message(&l, found))
            break;
    return end(&l);
}

/* ---- replies ---- */

static bool is_greeting(struct tl_bytes line)
{
    static const char words[] =
        "Hi |Hi,|Hi!|Hello|Hey |Hey,|Dear |Greetings|Good morning|"
        "Good afternoon|Good evening|To whom it|Hola|Buenos d|Buenas|Estimad";
    size_t spaces = 0;

    line = tl_trimmed(line, "", " \r");
    for (size_t i = 0; i < line.len; i++)
        spaces += line.ptr[i] == ' ';
    if (tl_text_begins(line, words) == 0)
        return spaces == 0 && (tl_text_ends_in(line, ",") || tl_bytes_eq(line, tl_bytes_str("Hi")));
    return spaces <= (tl_text_ends_in(line, ",:") ? 4u : 1u);
}

static bool is_heading(struct tl_bytes line)
{
    return tl_text_begins(line, TL_MARK_QUOTED) > 0 ||
           (tl_text_ends_in(line, ":") && tl_text_has(line, "wrote:|escribi"));
}

/* Passes over greetings and the headings of a quote, as long as words follow. */
static const char *first_words(const char *text)
{
    for (;;) {
        const struct tl_bytes line = tl_bytes(text, strcspn(text, "\n"));
        const char *next = text + line.len + strspn(text + line.len, " \r\n");

        if (next[0] == '\0' || tl_text_begins(tl_bytes_str(next), TL_MARK_ASIDE) > 0 ||
            (!is_greeting(line) && !is_heading(line)))
            return text;
        text = next;
    }
}

static struct tl_json *excerpt_of(const struct tl_json *words)
{
    const char *text = tl_json_get_chars(words, "text");
    size_t len;

    if (text == NULL || text[strspn(text, " \n")] == '\0')
        text = tl_json_get_chars(words, "subject");
    if (text == NULL)
        return NULL;
    text = first_words(text + strspn(text, " \n"));
    len = strcspn(text, "\n");
    if (len > EXCERPT)
        for (len = EXCERPT; len > 0 && ((uint8_t)text[len] & 0xc0u) == 0x80u;)
            len--;
    return tl_json_text(tl_bytes(text, len));
}

struct message_ranker {
    struct message_lister *listing;
    struct tl_reply_reader reader;
    struct tl_json *rows[TL_URGENCY_COUNT];
};

/* Staff who have written an answer take the reply for answered, unless the list says otherwise. */
static void set_unsent(struct tl_json *row, struct tl_records *records, const char *reply)
{
    struct tl_stored_drafts all = tl_drafts_read(
        records, TL_DRAFT_SELECT "d.reply = ? AND" TL_DRAFT_PENDING " ORDER BY d.changed_s",
        TL_VALUES(reply));

    if (all.count > 0)
        tl_json_set_str(row, "unsent",
                        all.item[0].waits[0] != '\0' ? all.item[0].waits : "it is in the outbox");
    tl_drafts_free(&all);
}

static void take_reply(struct message_ranker *r, const struct tl_db_row *found)
{
    struct tl_stored_reply reply;
    struct tl_json *row;
    struct tl_id shown;
    const char *from;
    char words[TL_INTENTS_WORDS];

    tl_stored_reply_read(&reply, &r->reader, found);
    row = row_of(reply.id, TL_WAY_EMAIL,
                 tl_moment_of(reply.time_s, tl_local_offset_min(reply.time_s)));
    shown = tl_reply_case(&reply.ask);
    if (reply.ask.has_case)
        set_case_then(r->listing, row, reply.id, &shown);
    from = tl_json_get_chars(reply.words, "address");
    if (from != NULL && reply.way != TL_WAY_PORTAL)
        tl_json_set_str(row, "from", from);
    tl_json_set(row, "begins", excerpt_of(reply.words));
    tl_stored_reply_describe(&reply, row);
    tl_json_set(row, "assistant", tl_acts_in_brief(reply.ask.notes));
    if (tl_intents_words(words, tl_suggested_intents(reply.ask.notes) |
                                    tl_proposal_intent(reply.ask.notes))[0] != '\0')
        tl_json_set_str(row, "suggested", words);
    set_unsent(row, r->reader.records, reply.id);
    if (r->rows[reply.intents.urgency] == NULL)
        r->rows[reply.intents.urgency] = tl_json_array();
    tl_json_add(r->rows[reply.intents.urgency], row);
    tl_stored_reply_fini(&reply);
}

enum tl_status tl_replies(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct message_lister l = {.ws = ws, .sink = sink, .why = why};
    struct message_ranker r = {.listing = &l};

    if (begin(&l, &tl_replies_shape) != TL_OK)
        return l.status;
    r.reader.records = l.records;
    TL_EACH_ROW (found, l.records->db,
                 TL_REPLY_SELECT "i.handled_s IS NULL ORDER BY i.time_s, i.id", NULL, 0)
        take_reply(&r, found);
    for (size_t urgency = 0; urgency < TL_URGENCY_COUNT; urgency++) {
        for (size_t i = 0; i < tl_json_count(r.rows[urgency]) && l.status == TL_OK; i++)
            (void)emit(&l, tl_json_keep(tl_json_at(r.rows[urgency], i)));
        tl_json_free(r.rows[urgency]);
    }
    tl_recognizer_free(r.reader.recognizer);
    return end(&l);
}

/* ---- letters to take out ---- */

static bool emit_pulled(struct message_lister *l, const struct tl_db_row *found)
{
    struct tl_json *row = tl_json_object();
    char detail[TL_MESSAGE_DETAIL];
    char id[TL_MESSAGE_ID_TEXT];
    struct tl_json *words;
    struct tl_id case_id;

    TL_ROW_COPY(id, found, "id");
    TL_SHORTEN(detail, "%s", tl_cell_chars(tl_row_cell(found, "detail")));
    words = tl_sealed_open(l->records, id, tl_row_cell(found, "sealed"));
    tl_json_set_str(row, "id", id);
    tl_json_set_int(row, "place", tl_row_int(found, "place"));
    if (words != NULL)
        tl_json_set(row, "name", tl_json_keep(tl_json_get(words, "address")));
    if (tl_cell_to_case(&case_id, tl_row_cell(found, "case_id")))
        set_case_then(l, row, id, &case_id);
    tl_json_set(row, "reason", tl_detail_words(detail + strlen(TL_PULLED)));
    tl_json_free(words);
    return emit(l, row);
}

enum tl_status tl_letters_pull(struct tl_workspace *ws, const char *batch, struct tl_sink *sink,
                               struct tl_why *why)
{
    char name[TL_MESSAGE_TRACKING];
    const enum tl_status status = tl_letters_withdraw(ws, batch, name, why);

    return status == TL_OK ? tl_letters_pulled(ws, name, sink, why) : status;
}

enum tl_status tl_letters_pulled(struct tl_workspace *ws, const char *batch, struct tl_sink *sink,
                                 struct tl_why *why)
{
    struct message_lister l = {.ws = ws, .sink = sink, .why = why};

    if (begin(&l, &tl_letters_pull_shape) != TL_OK)
        return l.status;
    TL_EACH_ROW (found, l.records->db,
                 "SELECT m.id, (SELECT max(d.place) FROM letter_debt d WHERE d.message = m.id) AS"
                 " place, m.sealed, m.case_id, m.detail FROM message m WHERE m.tracking <> '' AND"
                 " m.tracking = ? AND m.detail LIKE '" TL_PULLED "%' ORDER BY 2",
                 TL_VALUES(batch))
        if (!emit_pulled(&l, found))
            break;
    return end(&l);
}

/* ---- words ---- */

struct message_opener {
    struct tl_records *records;
    const char *id;
    struct tl_json *words;
};

static struct tl_json *draft_answer_of(struct tl_records *records, const char *id)
{
    struct tl_reply_reader reader = {.records = records};
    struct tl_stored_reply reply;
    struct tl_json *draft =
        tl_stored_reply_find(&reply, &reader, id) ? tl_reply_draft(records, &reply) : NULL;

    tl_stored_reply_fini(&reply);
    tl_recognizer_free(reader.recognizer);
    return draft;
}

static enum tl_status show(const struct message_opener *o, const char *out, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_hash commitment;
    char *document = tl_words_document(o->words, &commitment);
    struct tl_json *sections[] = {tl_json_object(), tl_json_object(), tl_json_object()};
    const enum tl_status status =
        out != NULL ? tl_file_create(out, tl_bytes_str(document), TL_FILE_SECRET, why) : TL_OK;

    tl_json_set_str(sections[0], "document", document);
    tl_json_set(sections[2], "since", tl_reply_sequel(o->records, o->id, o->words));
    tl_json_set(sections[2], "draft_answer", draft_answer_of(o->records, o->id));
    tl_mem_free(document);
    TL_SET(sections[1], TL_STR("id", o->id), TL_SHARED("salt", o->words),
           TL_TREE("commitment", tl_json_hex(tl_bytes(commitment.b, TL_HASH_BYTES))));
    return tl_emit_if_ok(status, sink, &tl_message_shape, sections, why);
}

enum tl_status tl_message_show(struct tl_workspace *ws, const char *id, const char *out,
                               struct tl_sink *sink, struct tl_why *why)
{
    char full[33];
    struct message_opener o = {.id = full};
    bool reply = false;
    enum tl_status status = tl_messages_open(ws, NULL, &o.records, why);

    if (status == TL_OK)
        status = tl_journal_name(o.records, id, full, &reply, why);
    if (status != TL_OK)
        return status;
    TL_FIRST_ROW (row, o.records->db,
                  reply ? "SELECT sealed FROM inbound WHERE id = ?"
                        : "SELECT sealed FROM message WHERE id = ?",
                  TL_VALUES(full))
        o.words = tl_sealed_open(o.records, o.id, &row->cell[0]);
    status = tl_db_status(o.records->db, why);
    if (status == TL_OK)
        status = o.words != NULL ? show(&o, out, sink, why)
                                 : tl_why_set(why, TL_ERR_NOT_FOUND, "its words were erased");
    tl_json_free(o.words);
    return status;
}

/* ---- steps that wait ---- */

static bool emit_waiting_draft(struct message_lister *l, const struct tl_db_row *found)
{
    struct tl_json *row = TL_OBJECT(TL_STR("kind", "outbox"));
    struct tl_id id;

    if (tl_cell_to_case(&id, tl_row_cell(found, "case_id")))
        set_case(l, row, &id);
    tl_json_set_bool(row, "lasting", false);
    tl_json_set(row, "reason", tl_json_text(tl_row_bytes(found, "waits")));
    return emit(l, row);
}

enum tl_status tl_send_waiting(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct message_lister l = {.ws = ws, .sink = sink, .why = why};

    if (begin(&l, &tl_send_waiting_shape) != TL_OK)
        return l.status;
    TL_EACH_ROW (found, l.records->db,
                 "SELECT case_id, kind, lasting, retry_s, reason FROM message_wait"
                 " ORDER BY lasting DESC, reason, kind, case_id",
                 NULL, 0) {
        const uint8_t kind = (uint8_t)tl_row_int(found, "kind");
        const int64_t retry_s = tl_row_int(found, "retry_s");
        struct tl_json *row = TL_OBJECT(TL_STR("kind", tl_queue_kind_name(kind)));
        char text[TL_MOMENT_TEXT];
        struct tl_id id;

        if (tl_cell_to_case(&id, tl_row_cell(found, "case_id")))
            set_case(&l, row, &id);
        tl_json_set_bool(row, "lasting", tl_row_int(found, "lasting") != 0);
        tl_moment_text(text, retry_s, tl_local_offset_min(retry_s));
        if (retry_s > tl_now_s())
            tl_json_set_str(row, "retry_at", text);
        tl_json_set(row, "reason", tl_json_text(tl_row_bytes(found, "reason")));
        if (!emit(&l, row))
            break;
    }
    if (l.status == TL_OK)
        TL_EACH_ROW (found, l.records->db,
                     "SELECT d.case_id, d.waits FROM draft d WHERE d.kind IN (" SQL_DRAFT_OWN
                     ", " SQL_DRAFT_EARLY ") AND d.waits <> ''"
                     " AND" TL_DRAFT_PENDING " ORDER BY d.changed_s, d.id",
                     NULL, 0)
            if (!emit_waiting_draft(&l, found))
                break;
    return end(&l);
}

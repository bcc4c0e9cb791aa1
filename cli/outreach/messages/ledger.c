/* Posts the results of messages, and replies and opt-outs.  References follow from the journal, so
 * a repeat after a crash adds nothing. */
#include "on_request.h"
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "import/import.h"
#include "pipeline/results.h"
#include "records/moves.h"
#include "reporting/answer_ref.h"
#include "workspace/inside.h"

#include "tl/check.h"

static enum tl_status post(struct tl_client *client, struct tl_batch *batch,
                           struct tl_import_result *done, struct tl_why *why)
{
    const struct tl_import_plan plan = {
        .client = client, .batch = 1024, .last_close = tl_today() - 1};

    return batch->count > 0 ? tl_import_run(done, batch, &plan, why) : TL_OK;
}

/* ---- results ---- */

/* A letter has a time only if staff gave one. */
static struct tl_moment sent_at(const struct tl_journal_row *m)
{
    struct tl_moment moment;

    if (m->way != TL_WAY_LETTERS)
        return tl_moment_of(m->time_s, m->offset_min);
    if (tl_begins_with(m->detail, TL_MAILED_AT) &&
        tl_moment_read(tl_bytes_str(m->detail + strlen(TL_MAILED_AT)), &moment) == TL_OK &&
        moment.date == m->ended_on)
        return moment;
    return (struct tl_moment){.date = m->ended_on};
}

/* An email has reached the customer if any of its contacts got it. */
static struct tl_known_result result_of(struct tl_records *records, const struct tl_journal_row *m)
{
    const bool arrived = tl_journal_is(m, TL_SENT) || tl_copies_arrived(records, m);
    struct tl_known_result known = {.outcome = arrived ? TL_RESULT_SENT : TL_RESULT_RETURNED,
                                    .day = m->day,
                                    .moment = {m->time_s, m->offset_min, m->day},
                                    .commitment = m->commitment};

    (void)memcpy(known.reference, m->reference, sizeof known.reference);
    if (m->way == TL_WAY_VOICE)
        known.outcome = m->outcome;
    if (m->way == TL_WAY_LETTERS)
        known.moment = sent_at(m);
    if (m->way == TL_WAY_LETTERS || known.outcome == TL_RESULT_RETURNED)
        known.day = m->ended_on > m->day ? m->ended_on : m->day;
    return known;
}

static void flag(struct tl_journal_rows *rows, int64_t line, const char *verdict, const char *cause)
{
    if (line >= 1 && (size_t)line <= rows->count)
        tl_shorten(rows->item[line - 1].detail, TL_MESSAGE_DETAIL, TL_FLAGGED "%.30s: %s", verdict,
                   cause);
}

static void flag_all(struct tl_journal_rows *rows, const struct tl_json *rejects,
                     const struct tl_faults *faults)
{
    TL_EACH_ITEM (reject, rejects) {
        int64_t line = 0;

        (void)tl_json_number(tl_json_get(reject, "line"), &line);
        flag(rows, line, "rejected", tl_json_get_chars(reject, "reason"));
    }
    for (size_t i = 0; i < faults->count; i++)
        flag(rows, faults->item[i].line, tl_faults_prose(&faults->item[i]), faults->item[i].why);
}

/* The state is the one that was read: a bounce may have come since. */
static enum tl_status mark_recorded(struct tl_db *db, const struct tl_journal_rows *rows,
                                    uint64_t *flagged, struct tl_why *why)
{
    tl_db_begin(db);
    for (size_t i = 0; i < rows->count; i++) {
        const struct tl_journal_row *m = &rows->item[i];
        const struct tl_cell cells[] = {tl_cell_text(m->state), tl_cell_text(m->id)};
        const bool faulty = tl_begins_with(m->detail, TL_FLAGGED);

        tl_db_put(db, "UPDATE message SET recorded = ? WHERE id = ?", cells, 2);
        tl_db_put(db,
                  "DELETE FROM message_wait WHERE code = ? AND case_id IN (SELECT"
                  " case_id FROM message_case WHERE message = ?)",
                  TL_VALUES(tl_reasons[TL_DELAY_GONE_OUT].code, cells[1]));
        if (faulty || tl_begins_with(m->detail, TL_DEBT_LEFT))
            tl_db_put(db, "UPDATE message SET detail = ? WHERE id = ?",
                      TL_VALUES(m->detail, cells[1]));
        *flagged += faulty;
    }
    return tl_records_commit(db, why);
}

static enum tl_status record_results(struct tl_workspace *ws, struct tl_journal_rows *rows,
                                     uint64_t *flagged, struct tl_why *why)
{
    struct tl_known_result *known = tl_mem_new(rows->count, sizeof *known);
    struct tl_results results = {.date = TL_DATE_NONE};
    struct tl_import_result done = {0};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_results_open(&results, ws, why);
    for (size_t i = 0; i < rows->count; i++)
        known[i] = result_of(&ws->records, &rows->item[i]);
    if (status == TL_OK)
        status = tl_results_add(&results, book->db, known, rows->count, why);
    for (size_t i = 0; i < rows->count; i++)
        if (known[i].left)
            TL_FORMAT_INTO(rows->item[i].detail, TL_MESSAGE_DETAIL, TL_DEBT_LEFT);
    if (status == TL_OK)
        status = post(results.client, &results.batch, &done, why);
    if (status == TL_OK)
        status = tl_results_done(&results, &done.faults, why);
    if (status == TL_OK) {
        flag_all(rows, results.rejects, &done.faults);
        status = mark_recorded(results.given.db, rows, flagged, why);
    }
    tl_faults_free(&done.faults);
    tl_results_free(&results);
    tl_mem_free(known);
    return status;
}

uint32_t tl_answer_marks(const char *step)
{
    if (strcmp(step, TL_STEP_CONFIRMATION) == 0)
        return TL_MARK_CONFIRMS;
    if (strcmp(step, TL_STEP_ACKNOWLEDGMENT) == 0)
        return TL_MARK_DISCLOSED | TL_MARK_OPT_OUT | TL_MARKS_ACKNOWLEDGES;
    return TL_MARK_DISCLOSED | TL_MARK_OPT_OUT |
           (strcmp(step, TL_STEP_ANSWER) == 0 || strcmp(step, TL_STEP_OWN_ANSWER) == 0
                ? TL_MARK_REPLY
                : 0u);
}

/* An answer completes no step, so it has no row among the exports, and its bounce reopens none. */
static void add_answer(struct tl_batch *batch, const struct tl_journal_row *m, size_t line)
{
    const struct tl_moment moment = sent_at(m);
    const struct tl_entry entry = {.type = TL_ENTRY_CONTACT_ATTEMPT,
                                   .case_id = m->case_id,
                                   .value_date = moment.date,
                                   .event_time_s = moment.time_s,
                                   .tz_offset_min = moment.offset_min,
                                   .ext_ref = tl_bytes_str(m->reference),
                                   .doc_hash = tl_bytes(m->commitment.b, TL_HASH_BYTES)};
    const union tl_body body = {.contact = {.channel = tl_ways[m->way].channel,
                                            .outcome = TL_CONTACT_DELIVERED,
                                            .debtor = m->debtor,
                                            .marks = tl_answer_marks(m->step)}};

    if (m->reference[0] != '\0' && tl_journal_is(m, TL_SENT))
        TL_CHECK(tl_batch_add_entry(batch, &entry, &body, line));
}

static enum tl_status record_answers(struct tl_workspace *ws, struct tl_journal_rows *rows,
                                     uint64_t *flagged, struct tl_why *why)
{
    struct tl_import_result done = {0};
    struct tl_batch batch = {0};
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    /* First, or the letter would count as collection of a disputed debt. */
    for (size_t i = 0; i < rows->count && status == TL_OK; i++)
        if (strcmp(rows->item[i].step, TL_STEP_VERIFICATION) == 0 &&
            tl_journal_is(&rows->item[i], TL_SENT))
            status = tl_verification_record(ws, &rows->item[i], why);
    for (size_t i = 0; i < rows->count; i++)
        add_answer(&batch, &rows->item[i], i + 1u);
    tl_batch_order(&batch);
    if (status == TL_OK)
        status = post(client, &batch, &done, why);
    if (status == TL_OK) {
        flag_all(rows, NULL, &done.faults);
        status = mark_recorded(ws->records.db, rows, flagged, why);
    }
    tl_faults_free(&done.faults);
    tl_batch_free(&batch);
    return status;
}

#define UNRECORDED                                                                                 \
    TL_JOURNAL_SELECT "state <> recorded AND state IN ('" TL_SENT "', '" TL_BOUNCED                \
                      "', '" TL_UNDELIVERED "') AND"

/* A copy has no reference, so it adds no entry.  An early reminder has that of an answer. */
#define WITHOUT_STEP                                                                               \
    " (step = '" TL_STEP_COPY "' OR reference LIKE '" TL_ANSWER_REF "%' OR" TL_IS_ANSWER ")"

static enum tl_status record_all(struct tl_workspace *ws, bool answers, uint64_t *flagged,
                                 struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (bool more = true; more && status == TL_OK;) {
        struct tl_journal_rows rows =
            tl_journal_rows(&ws->records,
                            answers ? UNRECORDED WITHOUT_STEP " ORDER BY time_s LIMIT 1000"
                                    : UNRECORDED " NOT" WITHOUT_STEP " ORDER BY time_s LIMIT 1000",
                            NULL);

        more = rows.count > 0;
        status = !more     ? tl_db_status(ws->records.db, why)
                 : answers ? record_answers(ws, &rows, flagged, why)
                           : record_results(ws, &rows, flagged, why);
        tl_mem_free(rows.item);
    }
    return status;
}

/* ---- replies and opt-outs ---- */

struct ledger_answer {
    struct tl_records *records;
    struct tl_batch batch;
    struct tl_json *ids;
};

static void add_entry(struct ledger_answer *a, struct tl_entry entry, const union tl_body *body,
                      const char *suffix)
{
    TL_TEXT(ref, "in-%.24s%s", tl_json_chars(tl_json_at(a->ids, tl_json_count(a->ids) - 1u)),
            suffix);

    entry.ext_ref = tl_bytes_str(ref);
    TL_CHECK(tl_batch_add_entry(&a->batch, &entry, body, tl_json_count(a->ids)));
}

/* The contract closes recorded calls along with all calls, so one entry serves for both. */
static void add_opt_outs(struct ledger_answer *a, struct tl_entry entry, uint8_t debtor,
                         const struct tl_way_info *way)
{
    const uint32_t stops =
        (way->stops >> TL_WAY_CALLS & 1u) != 0 ? way->stops & ~(1u << TL_WAY_VOICE) : way->stops;

    entry.type = TL_ENTRY_OPT_OUT;
    for (int spoken = 0; spoken < 2; spoken++)
        for (uint32_t each = 0; each < TL_ALL_WAYS; each++)
            if ((stops >> each & 1u) != 0 && tl_way_is_spoken(each) == spoken)
                add_entry(a, entry, &(union tl_body){.opt_out = {debtor, tl_ways[each].channel}},
                          spoken ? "-calls" : "");
}

static void add_wrong_address(struct ledger_answer *a, struct tl_entry entry, uint8_t debtor,
                              const struct tl_way_info *way)
{
    entry.type = TL_ENTRY_ADDRESS;
    add_entry(a, entry, &(union tl_body){.address = {debtor, way->channel, TL_ADDRESS_WRONG}}, "");
    /* Calls to that number reach the same person. */
    entry.type = TL_ENTRY_WRONG_NUMBER;
    if (way->address == TL_AT_PHONE)
        add_entry(a, entry, &(union tl_body){.person = {.debtor = debtor}}, "-calls");
}

/* id, kind, way, time_s, sealed; the message's case_id, debtor, offset_min, id */
static void take_inbound(struct ledger_answer *a, const struct tl_db_row *row)
{
    const struct tl_moment moment =
        tl_moment_of(tl_row_int(row, "time_s"), (int32_t)tl_row_int(row, "offset_min"));
    struct tl_entry entry = {.value_date = moment.date,
                             .event_time_s = moment.time_s,
                             .tz_offset_min = moment.offset_min};
    const struct tl_way_info *way = &tl_ways[(uint64_t)tl_row_int(row, "way") % TL_ALL_WAYS];
    const union tl_body reply = {.contact = {.channel = way->channel,
                                             .outcome = TL_CONTACT_DELIVERED,
                                             .debtor = (uint8_t)tl_row_int(row, "debtor")}};
    struct tl_hash commitment;
    struct tl_json *words;
    char message[TL_MESSAGE_ID_TEXT];
    char id[33];

    TL_ROW_COPY(id, row, "id");
    TL_ROW_COPY(message, row, "ours");
    tl_json_add(a->ids, tl_json_str(id));
    if (!tl_cell_to_case(&entry.case_id, tl_row_cell(row, "case_id")) ||
        !tl_move_stand_in(a->records, message, &entry.case_id))
        return;
    words = tl_sealed_open(a->records, id, tl_row_cell(row, "sealed"));
    if (words != NULL) {
        tl_mem_free(tl_words_document(words, &commitment));
        entry.doc_hash = tl_bytes(commitment.b, TL_HASH_BYTES);
    }
    entry.type = TL_ENTRY_CONTACT_INBOUND;
    if (tl_row_int(row, "kind") == TL_INBOUND_OPT_OUT)
        add_opt_outs(a, entry, reply.contact.debtor, way);
    else if (tl_row_int(row, "kind") == TL_INBOUND_WRONG_PERSON)
        add_wrong_address(a, entry, reply.contact.debtor, way);
    else
        add_entry(a, entry, &reply, "");
    tl_json_free(words);
}

/* The ledger judges a contact by what it knows when it gets the result.  So an opt-out waits while
 * a message to its address has none, as during a call; the stop list works meanwhile. */
#define OPT_OUT_WAITS                                                                              \
    "(i.kind IN (?, ?) AND i.time_s > ? AND EXISTS (SELECT 1 FROM message o WHERE o.address = "    \
    "i.address"                                                                                    \
    " AND o.address <> '' AND o.state IN ('" TL_SENDING "', '" TL_CALLING "', '" TL_UNCLEAR "')))"
#define OPT_OUT_WAIT_S (3 * 86400)

/* A denial, as for a debt that has left the member, loses nothing: the stop list has the address.
 */
static enum tl_status record_inbound(struct tl_workspace *ws, struct tl_records *records,
                                     bool *more, struct tl_why *why)
{
    struct ledger_answer a = {.records = records, .ids = tl_json_array()};
    struct tl_import_result done = {0};
    struct tl_client *client;
    enum tl_status status;

    TL_EACH_ROW (
        row, records->db,
        "SELECT i.id, i.kind, i.way, i.time_s, i.sealed, m.case_id, m.debtor, m.offset_min,"
        " m.id AS ours FROM inbound i LEFT JOIN message m ON m.id = i.message WHERE i.recorded = 0"
        " AND NOT " OPT_OUT_WAITS " ORDER BY i.time_s LIMIT 1000",
        TL_VALUES(TL_INBOUND_OPT_OUT, TL_INBOUND_WRONG_PERSON, tl_now_s() - OPT_OUT_WAIT_S))
        take_inbound(&a, row);
    status = tl_db_status(records->db, why);
    *more = tl_json_count(a.ids) > 0;
    tl_batch_order(&a.batch);
    if (status == TL_OK && *more)
        status = tl_workspace_client(ws, &client, why);
    if (status == TL_OK && *more)
        status = post(client, &a.batch, &done, why);
    if (status == TL_OK && *more) {
        tl_db_begin(records->db);
        TL_EACH_ITEM (id, a.ids)
            tl_db_put(records->db, "UPDATE inbound SET recorded = 1 WHERE id = ?",
                      TL_VALUES(tl_json_chars(id)));
        status = tl_records_commit(records->db, why);
    }
    tl_faults_free(&done.faults);
    tl_batch_free(&a.batch);
    tl_json_free(a.ids);
    return status;
}

/* Results come first: an opt-out that is recorded before its message would make that a violation.
 */
enum tl_status tl_ledger_record(struct tl_workspace *ws, uint64_t *flagged, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    if (status == TL_OK)
        status = record_all(ws, false, flagged, why);
    if (status == TL_OK)
        status = record_all(ws, true, flagged, why);
    for (bool more = true; more && status == TL_OK;)
        status = record_inbound(ws, records, &more, why);
    return tl_why_wrap(why, status, "cannot record the results of messages");
}

enum tl_status tl_messages_record(struct tl_workspace *ws, struct tl_why *why)
{
    uint64_t flagged = 0;
    const enum tl_status status = tl_ledger_record(ws, &flagged, why);

    if (status != TL_OK || flagged == 0)
        return status;
    return tl_why_field(why, TL_ERR_PARTIAL, "flagged",
                        "the ledger denied or flagged the results of %zu messages",
                        (size_t)flagged);
}

/* Makes of each result the entries that say what was done. */
#include "private.h"

#include "people/consumer_facts.h"
#include "step_holds.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/money_text.h"
#include "base/today.h"
#include "client/names.h"
#include "client/requests.h"
#include "tl/json.h"
#include "workspace/inside.h"

#include "tl/check.h"
#include "tl/law.h"

void tl_results_reject(struct tl_results *results, size_t line, const struct tl_why *reason)
{
    struct tl_json *row = tl_json_object();

    results->rejected++;
    tl_json_set_int(row, "line", (int64_t)line);
    tl_json_set_str(row, "reason", reason->text);
    tl_json_set_given(row, "field", reason->field);
    tl_json_set_flag(row, "two_dates", tl_result_has_two_dates(reason));
    tl_json_add(results->rejects, row);
}

/* ---- entries ---- */

/* work-LEAF-DAY, and what the reference has more; what is said of it stands behind. */
#define REF_MAX  TL_GIVEN_ENTRY_REF
#define MORE_MAX (TL_EXT_REF_MAX + 1u)

/* A step that the row answers. */
struct step {
    uint64_t leaf;
    bool first; /* what the letter or call was about */
    bool named; /* it only named this debt, for which no step was due */
    bool letter;
    bool call;
    int32_t given_on;
    int32_t earliest; /* the day before, where the list was made ahead */
    bool placed;
    int16_t place;
    struct tl_entry entry;
    union tl_body body;
};

static void add_entry(struct reading *r, struct tl_entry *entry, const union tl_body *body,
                      const char *ref)
{
    uint8_t bytes[2048];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_map_made made = {.type = tl_type_find(entry->type),
                               .case_id = entry->case_id,
                               .date = entry->value_date,
                               .ref = tl_bytes_str(ref)};

    entry->ext_ref = made.ref;
    TL_CHECK(tl_entry_encode(&buf, entry, body));
    made.bytes = tl_buf_bytes(&buf);
    tl_batch_add(&r->results->batch, &made, r->said.line);
}

/* It came back on the row's day; that it was sent may not be recorded yet.  A bounce that is
 * entered as an attempt is judged and counted as one, so an automatic message is returned by name.
 * So is mail that newer mail has followed: a return without a name is about the last one. */
static void add_return(struct reading *r, const struct step *s, const char sent[REF_MAX])
{
    struct tl_given *given = &r->results->given;
    const bool always = r->results->collector || r->said.moment.time_s != 0;
    const bool overtaken =
        !always && tl_given_overtaken(given, &s->entry.case_id, r->said.reference);
    const bool by_name = always || overtaken;
    struct tl_entry entry = {.case_id = s->entry.case_id, .value_date = r->said.when.date};
    union tl_body body;
    char ref[MORE_MAX];

    if (overtaken && tl_given_is_returned(given, r->said.reference))
        return; /* it may be on the ledger without a name */
    (void)memset(&body, 0, sizeof body);
    TL_FORMAT(ref, "%.47s" TL_GIVEN_BACK, sent);
    if (!s->letter && !by_name) {
        entry.type = TL_ENTRY_CONTACT_ATTEMPT;
        body.contact = s->body.contact;
        body.contact.outcome = TL_CONTACT_BOUNCED;
    } else if (by_name) {
        entry.type = TL_ENTRY_DELIVERY_RESULT;
        body.delivery = (struct tl_body_delivery){tl_bytes_str(sent), false};
    } else {
        entry.type = TL_ENTRY_NOTICE;
        body.notice =
            (struct tl_body_notice){TL_NOTICE_UNDELIVERABLE, tl_bytes_str("letter"), TL_BYTES_NONE};
    }
    add_entry(r, &entry, &body, ref);
}

/* Can it have happened on that day? */
static enum tl_status check_day(struct reading *r, int32_t day, int32_t earliest, const char *what)
{
    if (day > tl_today_anywhere())
        return tl_why_set(&r->reason, TL_ERR_RANGE, "%s is in the future", TL_DATE(day));
    if (day < earliest)
        return tl_why_set(&r->reason, TL_ERR_RANGE, "%s is before %s, when it was %s", TL_DATE(day),
                          TL_DATE(earliest), what);
    return TL_OK;
}

/* Where nobody says a day it is the list's, once that has begun. */
static enum tl_status settle_day(struct reading *r, const struct step *s, int32_t *day)
{
    if (*day != TL_DATE_NONE)
        return check_day(r, *day, s->earliest, "exported");
    *day = s->given_on;
    if (*day > tl_today())
        return tl_why_field(&r->reason, TL_ERR_RANGE, "date",
                            "the row has no date, and its list is for %s, which is in the future",
                            TL_DATE(*day));
    return TL_OK;
}

/* The day of sending that the ledger has or gets: an earlier file's, else the first of this one. */
static int32_t sent_day(const struct reading *r, int32_t unless)
{
    int64_t day = 0;

    if (!tl_json_number(tl_json_get(r->sent_on, r->said.reference), &day) ||
        (unless != TL_DATE_NONE && unless < day))
        day = unless;
    return (int32_t)tl_db_number(r->results->given.db,
                                 "SELECT day FROM given_sent WHERE reference = ?",
                                 TL_VALUES(r->said.reference), day);
}

static void warn_day_stays(struct reading *r, int32_t stated)
{
    if (r->told_of_day || stated == TL_DATE_NONE || stated == r->said.sent_on)
        return;
    r->told_of_day = true;
    tl_warn(r->results->listener, NULL,
            "line %zu is already recorded as sent on %s, not %s; every recorded mailing date stays",
            (size_t)r->said.line, TL_DATE(r->said.sent_on), TL_DATE(stated));
}

/* The letter states the end of a period that begins on the day it is mailed. */
static void warn_late_notice(struct reading *r, const struct step *s)
{
    if (s->entry.type != TL_ENTRY_VALIDATION_NOTICE || r->said.sent_on <= s->given_on ||
        r->told_of_notice)
        return;
    r->told_of_notice = true;
    tl_warn(r->results->listener, NULL,
            "line %zu: this validation notice was made for mailing on %s; one that is mailed later"
            " may state too early a date for disputes",
            r->said.line, TL_DATE(s->given_on));
}

static enum tl_status set_time(struct reading *r, struct step *s)
{
    struct tl_moment moment;

    if (r->said.moment.time_s != 0)
        return tl_moment_set(&s->entry, &r->said.moment, &r->reason);
    if (r->said.when.timed && s->placed &&
        tl_moment_local(&moment, s->entry.value_date, &r->said.when.time, s->place))
        return tl_moment_set(&s->entry, &moment, &r->reason);
    return TL_OK;
}

/* A collector's email is judged by its hour, which a later bounce or reply does not state.  The
 * time of anything else shows whether it left before a protection of the same day was recorded. */
static enum tl_status add_sending(struct reading *r, struct step *s, const char *ref)
{
    const bool exact = r->said.moment.time_s != 0;
    const bool timed = exact || (!s->letter && r->results->collector);
    enum tl_status status;

    if (timed && r->sent_before && is_after_sending(&r->said))
        return TL_OK;
    if (timed && !exact && s->placed && !r->said.when.timed)
        return tl_why_field(&r->reason, TL_ERR_ENCODING, "time_column",
                            "a collector's email needs the consumer's local time of sending");
    status = timed || !is_after_sending(&r->said) ? set_time(r, s) : TL_OK;
    if (status == TL_OK && s->entry.type == TL_ENTRY_SETTLEMENT_OFFER) { /* a letter, too */
        const union tl_body letter = {
            .notice = {TL_NOTICE_REMINDER, tl_bytes_str("letter"), tl_bytes_str("settlement")}};
        struct tl_entry entry = s->entry;

        entry.type = TL_ENTRY_NOTICE;
        add_entry(r, &entry, &letter, ref);
    }
    if (status == TL_OK)
        add_entry(r, &s->entry, &s->body, ref);
    return status;
}

static enum tl_status add_sent(struct reading *r, struct step *s, const char *ref)
{
    bool back = is_after_sending(&r->said);
    const int32_t stated = back ? r->said.sent_on : r->said.when.date;
    int32_t day = stated;
    enum tl_status status;

    if (day == TL_DATE_NONE)
        day = sent_day(r, TL_DATE_NONE);
    if (day == TL_DATE_NONE && r->said.when.date == s->earliest)
        day = s->earliest;
    status = settle_day(r, s, &day);
    r->said.sent_on = s->entry.value_date = sent_day(r, day);
    if (r->said.when.date == TL_DATE_NONE)
        r->said.when.date = r->said.sent_on;
    if (status == TL_OK && back)
        status = check_day(r, r->said.when.date, r->said.sent_on, "sent");
    if (status != TL_OK)
        return status;
    status = add_sending(r, s, ref);
    if (status != TL_OK)
        return status;
    warn_day_stays(r, stated);
    warn_late_notice(r, s);
    tl_json_set_int(r->sent_on, r->said.reference, r->said.sent_on);
    if (r->said.outcome == RETURNED)
        add_return(r, s, ref);
    return TL_OK;
}

/* Attempts of one day are told apart by what came of them and by their time; without one they are
 * counted through the file. */
static void name_attempt(struct reading *r, char ref[MORE_MAX], const char day_ref[REF_MAX])
{
    const struct tl_clock_time *time = &r->said.when.time;
    size_t len = (size_t)snprintf(ref, MORE_MAX, "%.47s-r%u", day_ref, (unsigned)r->said.outcome);
    int64_t before = 0;

    if (r->said.moment.time_s != 0) {
        TL_FORMAT_INTO(ref + len, MORE_MAX - len, "-%05d", (int)(r->said.moment.time_s % 86400));
        return;
    }
    if (r->said.when.timed) {
        TL_FORMAT_INTO(ref + len, MORE_MAX - len, "-%02d%02d%02d", (int)time->hour,
                       (int)time->minute, (int)time->second);
        return;
    }
    (void)tl_json_number(tl_json_get(r->attempts, ref), &before);
    tl_json_set_int(r->attempts, ref, before + 1);
    if (before > 0)
        TL_FORMAT_INTO(ref + len, MORE_MAX - len, "-n%u", (unsigned)before + 1u);
}

static enum tl_status ask_case(struct reading *r, const struct step *s, struct tl_case *c)
{
    const struct tl_case_query query = {.case_id = s->entry.case_id};
    struct tl_case_reply reply;
    enum tl_status status = tl_ask_case(r->results->client, &query, &reply, &r->reason);

    if (status == TL_OK && tl_case_decode(c, reply.value) != TL_OK)
        status = tl_why_set(&r->reason, TL_ERR_ENCODING,
                            "cannot decode the case: check that client and node versions match");
    if (status != TL_OK && status != TL_ERR_DENIED && status != TL_ERR_NOT_FOUND) {
        r->status = status;
        *r->why = r->reason;
    }
    return status;
}

/* The ledger judges a collector's call to a consumer by its hour, and would flag one without. */
static enum tl_status check_timed(struct reading *r, const struct step *s)
{
    struct tl_case c;

    if (!r->results->collector || r->said.moment.time_s != 0 || r->said.when.timed)
        return TL_OK;
    if (ask_case(r, s, &c) == TL_OK && !tl_law_binds(TL_LAW_RF_06, &c, TL_ROLE_AGENCY))
        return TL_OK;
    return r->status != TL_OK ? r->status
                              : tl_why_field(&r->reason, TL_ERR_ENCODING, "time_column",
                                             "a collector's call needs the consumer's local time");
}

/* One call about several debts: who was reached heard of all, who was not was called for one. */
static enum tl_status add_call(struct reading *r, struct step *s, const char day_ref[REF_MAX])
{
    struct tl_body_contact *contact = &s->body.contact;
    enum tl_status status;
    char ref[MORE_MAX];

    contact->outcome = r->said.outcome;
    contact->marks |= r->said.outcome == TL_CONTACT_CONVERSATION ? TL_MARK_DISCLOSED
                      : s->first                                 ? 0u
                                                                 : TL_MARK_OTHER_DEBT;
    s->entry.value_date = r->said.when.date;
    status = check_timed(r, s);
    if (status == TL_OK)
        status = set_time(r, s);
    if (status != TL_OK)
        return status;
    r->has_calls = true;
    name_attempt(r, ref, day_ref);
    add_entry(r, &s->entry, &s->body, ref);
    return TL_OK;
}

static enum tl_status answer(struct reading *r, struct step *s)
{
    char ref[REF_MAX];

    tl_given_entry_ref(ref, s->leaf, r->said.reference,
                       s->call && r->said.when.date != TL_DATE_NONE ? r->said.when.date
                                                                    : s->given_on);
    if (s->call != (r->said.outcome < SENT))
        return tl_why_set(&r->reason, TL_ERR_ENCODING,
                          s->call ? "the row is a call, but its result is for a letter or email"
                                  : "the row is a letter or email, but its result is for a call");
    if (!s->call)
        return add_sent(r, s, ref);
    if (r->results->single && (r->said.when.date == TL_DATE_NONE || !r->said.when.timed))
        return tl_why_field(&r->reason, TL_ERR_ENCODING, r->said.when.timed ? "date" : "time",
                            "a call needs its date and the consumer's local time");
    return settle_day(r, s, &r->said.when.date) == TL_OK ? add_call(r, s, ref) : TL_ERR_RANGE;
}

/* ---- replies ---- */

static void keep_share(struct reading *r, const struct tl_case *c, const char *ref)
{
    struct tl_promise_share *share;

    share = TL_APPENDED(r->share, r->shares, r->shares_cap);
    *share = tl_promise_share_of(&r->said.reply, c, r->said.when.date);
    TL_COPY(share->ref, ref);
}

/* Few files need the reporting database.  Its update may write to the records. */
static enum tl_status open_payments(struct reading *r)
{
    enum tl_status status;

    if (r->payments != NULL)
        return TL_OK;
    tl_db_rollback(r->results->given.db);
    status = tl_workspace_book(r->results->ws, &r->payments, r->why);
    tl_db_snapshot(r->results->given.db);
    return status;
}

#define PAID_AFTER                                                                                 \
    "SELECT CAST(coalesce(sum(principal_minor + interest_minor + fee_minor + cost_minor +"         \
    " tax_minor), 0) AS BIGINT) FROM payment WHERE case_id = ? AND paid_day > ? AND leaf < ?"

/* A payment that was dated ahead of the open day took effect on that day, before the promise. */
static enum tl_status find_paid_since(struct reading *r, struct tl_promise_share *share)
{
    const struct tl_cell day = tl_cell_int(r->said.when.date);
    const struct tl_cell cells[] = {tl_cell_text(TL_ID_TEXT(&share->case_id)), day,
                                    tl_cell_int(share->recorded_leaf), day};
    const enum tl_status status = open_payments(r);

    if (status != TL_OK)
        return status;
    share->uncounted_minor = tl_db_number(r->payments->db, PAID_AFTER " AND day <= ?", cells, 4, 0);
    share->paid_minor += share->recorded_leaf != INT64_MAX
                             ? share->uncounted_minor
                             : tl_db_number(r->payments->db, PAID_AFTER, cells, 3, 0);
    return tl_db_status(r->payments->db, r->why);
}

static void add_promise(struct reading *r, const struct tl_promise_share *share)
{
    const union tl_body body = {
        .promise = {share->amount_minor - share->uncounted_minor, r->said.reply.pay_on}};
    struct tl_entry entry = {.type = TL_ENTRY_PROMISE_TO_PAY,
                             .case_id = share->case_id,
                             .value_date = r->said.when.date};

    if (body.promise.amount_minor <= 0)
        return;
    add_entry(r, &entry, &body, share->ref);
    if (share->paid_on == entry.value_date && share->recorded_leaf == INT64_MAX)
        tl_warn(r->results->listener, NULL,
                "line %zu: a payment of the same day does not count toward this promise; if it"
                " should, record a promise of the rest",
                r->said.line);
}

/* Once all of the row's debts are known. */
static enum tl_status add_promises(struct reading *r)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < r->shares && status == TL_OK; i++)
        if (r->share[i].paid_on > r->said.when.date)
            status = find_paid_since(r, &r->share[i]);
    tl_promise_divide(&r->said.reply, r->share, r->shares);
    for (size_t i = 0; i < r->shares && status == TL_OK; i++)
        add_promise(r, &r->share[i]);
    return status;
}

static void add_reply(struct reading *r, const struct step *s, const struct tl_case *c)
{
    struct tl_entry entry = {.case_id = s->entry.case_id, .value_date = r->said.when.date};
    union tl_body body;
    char id[TL_ID_TEXT_BYTES];
    char day_ref[REF_MAX];

    tl_hex(id, tl_bytes(entry.case_id.b, TL_ID_BYTES));
    if (tl_json_get(r->replied, id) != NULL)
        return;
    tl_json_set_int(r->replied, id, 1);
    r->replies++;
    tl_given_entry_ref(day_ref, s->leaf, r->said.reference, entry.value_date);
    TL_TEXT(ref, "%.47s-%s", day_ref, tl_work_reply_name(&r->said.reply));
    entry.ext_ref = tl_bytes_str(ref);
    r->said.reply.debtor = s->entry.type == TL_ENTRY_CONTACT_ATTEMPT     ? s->body.contact.debtor
                           : s->entry.type == TL_ENTRY_VALIDATION_NOTICE ? s->body.validation.debtor
                                                                         : 0;
    if (r->said.reply.kind == TL_WORK_REPLY_PROMISE)
        keep_share(r, c, ref);
    else if (tl_work_reply_entry(&r->said.reply, c, tl_names(r->results->client),
                                 r->results->says_paid_days, &entry, &body))
        add_entry(r, &entry, &body, ref);
}

static bool is_for_each_debt(const struct tl_work_reply *reply)
{
    return reply->kind == TL_WORK_REPLY_FACT && !tl_consumer_fact_spreads(reply->fact);
}

/* A reply shows that the letter was sent, or that the call was a conversation. */
static enum tl_status answer_with_reply(struct reading *r, struct step *s)
{
    const int32_t day = r->said.when.date;
    struct tl_case c;
    enum tl_status status;

    if (!s->call && day == TL_DATE_NONE)
        return tl_why_field(&r->reason, TL_ERR_ENCODING, "date",
                            "a reply to a letter or email needs the date of the reply");
    if (!s->call && r->said.reply.kind == TL_WORK_REPLY_FACT &&
        r->said.reply.fact == TL_FACT_WRONG_NUMBER)
        return tl_why_set(&r->reason, TL_ERR_ENCODING,
                          "the row is a letter or email: write \"returned\" for a wrong address");
    r->said.outcome = s->call ? (uint8_t)tl_work_reply_outcome(&r->said.reply) : SENT;
    status = ask_case(r, s, &c);
    if (status == TL_OK && s->first)
        status = tl_work_reply_begin(&r->said.reply, &c, day != TL_DATE_NONE ? day : s->given_on,
                                     &r->reason);
    if (status == TL_OK)
        status = answer(r, s);
    if (status == TL_OK && (!s->named || is_for_each_debt(&r->said.reply)))
        add_reply(r, s, &c);
    return status;
}

static void tell_reply(const struct reading *r)
{
    const struct tl_work_reply *reply = &r->said.reply;
    const size_t debts = r->replies;

    if (reply->kind == TL_WORK_REPLY_PROMISE && reply->left_minor > 0)
        tl_warn(r->results->listener, NULL,
                "line %zu: %s of the promise exceeds the debts that the row was due for, and is not"
                " recorded; record it on the customer's other debts",
                r->said.line, TL_MONEY(reply->left_minor, reply->currency, TL_MONEY_FULL));
    if (is_for_each_debt(reply))
        tl_warn(r->results->listener, NULL,
                "line %zu: this reply covers %zu %s; to cover all of the consumer's debts, report"
                " it for the customer number",
                r->said.line, debts, debts == 1 ? "debt" : "debts");
    if (reply->kind != TL_WORK_REPLY_SAYS_PAID)
        return;
    tl_inform(r->results->listener, NULL,
              "line %zu: reminders pause through %s; without a payment, a call is due then",
              r->said.line, TL_DATE(r->said.when.date + (int32_t)r->results->says_paid_days));
}

/* ---- rows ---- */

/* The ledger takes a former holder's contact for a violation.  One that was timed to the second was
 * permitted when it left; a letter may have been mailed too late. */
static bool has_left(const struct reading *r, const struct step *s)
{
    return r->book != NULL && r->said.moment.time_s != 0 &&
           tl_db_number(r->book, "SELECT party FROM case_now WHERE case_id = ?",
                        TL_VALUES(TL_ID_TEXT(&s->entry.case_id)), 1) == 0;
}

static bool take_step(struct reading *r, const struct tl_db_row *row)
{
    struct step step = {.leaf = (uint64_t)tl_row_int(row, "leaf"),
                        .first = r->found++ == 0,
                        .named = tl_row_cell(row, "step")->kind == TL_CELL_INT &&
                                 tl_row_int(row, "step") == 0,
                        .letter = tl_bytes_eq(tl_row_bytes(row, "way"), tl_bytes_str("letters")),
                        .call = tl_bytes_eq(tl_row_bytes(row, "way"), tl_bytes_str("calls")) ||
                                tl_bytes_eq(tl_row_bytes(row, "way"), tl_bytes_str("voice")),
                        .placed = tl_row_cell(row, "place")->kind == TL_CELL_INT,
                        .place = (int16_t)tl_row_int(row, "place")};

    if (!tl_date_parse(tl_row_bytes(row, "given_on"), &step.given_on) ||
        tl_entry_decode(&step.entry, &step.body, NULL, tl_row_bytes(row, "entry")) != TL_OK) {
        (void)tl_why_set(&r->reason, TL_ERR_CORRUPT, "the record of its export is damaged");
        return false;
    }
    if (tl_given_is_off_ledger(&step.entry, &step.body))
        return true;
    if (has_left(r, &step)) {
        r->left = true;
        return true;
    }
    step.entry.doc_hash = r->said.commitment;
    step.earliest = step.given_on - (tl_row_cell(row, "made_day")->kind == TL_CELL_INT &&
                                     tl_row_int(row, "made_day") < step.given_on);
    return (r->said.reply.kind != TL_WORK_REPLY_NONE ? answer_with_reply(r, &step)
                                                     : answer(r, &step)) == TL_OK;
}

/* Believed once the entries are on the ledger: until then tl_results_done has it. */
static void note_result(const struct reading *r)
{
    struct tl_results *results = r->results;
    struct tl_result_taken *row;

    row = TL_APPENDED(results->taken, results->taken_count, results->taken_cap);
    *row = (struct tl_result_taken){
        .line = r->said.line, .outcome = r->said.outcome, .sent_on = r->said.sent_on};
    (void)memcpy(row->reference, r->said.reference, sizeof row->reference);
}

enum tl_status tl_results_take(struct reading *r)
{
    const struct tl_cell reference = tl_cell_text(r->said.reference);

    r->found = r->replies = r->shares = 0;
    r->left = false;
    r->sent_before = is_after_sending(&r->said) && sent_day(r, TL_DATE_NONE) != TL_DATE_NONE;
    r->replied = tl_json_object();
    r->reason = (struct tl_why){0};
    TL_EACH_ROW (row, r->results->given.db,
                 "SELECT leaf, way, given_on, place, entry, made_day, step FROM given"
                 " LEFT JOIN given_claim USING (reference, leaf)"
                 " LEFT JOIN given_mark USING (reference, leaf) WHERE reference = ?"
                 " ORDER BY CASE WHEN reference LIKE leaf || '-%' THEN 0 ELSE 1 END, leaf",
                 &reference, 1)
        if (!take_step(r, row))
            break;
    tl_json_free(r->replied);
    if (r->status == TL_OK)
        r->status = add_promises(r);
    if (r->status != TL_OK)
        return r->status;
    r->unexported = r->found == 0;
    if (r->unexported)
        (void)tl_why_set(&r->reason, TL_ERR_NOT_FOUND, "no export has the reference \"%s\"",
                         TL_BRIEF(40, r->said.reference));
    if (r->reason.text[0] != '\0') {
        tl_results_reject(r->results, r->said.line, &r->reason);
    } else {
        note_result(r);
        tell_reply(r);
    }
    return tl_db_status(r->results->given.db, r->why);
}

/* ---- the batch ---- */

struct reading *tl_results_begin(struct tl_results *results, struct tl_why *why)
{
    struct reading *r = tl_mem_new(1, sizeof *r);

    r->results = results;
    r->why = why;
    r->attempts = tl_json_object();
    r->sent_on = tl_json_object();
    results->rejects = tl_json_array();
    tl_db_snapshot(results->given.db);
    return r;
}

void tl_results_end(struct reading *r)
{
    tl_db_rollback(r->results->given.db);
    tl_batch_order(&r->results->batch);
    tl_json_free(r->attempts);
    tl_json_free(r->sent_on);
    tl_mem_free(r->back);
    tl_mem_free(r->share);
    tl_mem_free(r);
}

enum tl_status tl_results_add(struct tl_results *results, struct tl_db *book,
                              struct tl_known_result *known, size_t count, struct tl_why *why)
{
    struct reading *r = tl_results_begin(results, why);
    enum tl_status status = TL_OK;

    r->book = book;
    for (size_t i = 0; i < count && status == TL_OK; i++) {
        r->said = (struct said){.line = i + 1u,
                                .outcome = known[i].outcome,
                                .when.date = known[i].day,
                                .sent_on = TL_DATE_NONE,
                                .moment = known[i].moment,
                                .commitment = tl_bytes(known[i].commitment.b, TL_HASH_BYTES)};
        if (known[i].outcome == RETURNED)
            r->said.sent_on = known[i].moment.date;
        TL_COPY(r->said.reference, known[i].reference);
        results->rows++;
        status = tl_results_take(r);
        known[i].left = r->left;
    }
    tl_results_end(r);
    return status == TL_OK ? tl_db_status(book, why) : status;
}

/* By line: what the contract denied of it is not on the ledger. */
static bool *denied_lines(const struct tl_faults *faults, size_t last)
{
    bool *denied = tl_mem_new(last + 1u, sizeof *denied);

    for (size_t i = 0; i < faults->count; i++)
        if (faults->item[i].type == TL_DECISION_DENIED && faults->item[i].line <= last)
            denied[faults->item[i].line] = true;
    return denied;
}

static void keep_result(struct tl_given *given, const struct tl_result_taken *row)
{
    const char *result = row->outcome == RETURNED ? "returned"
                         : row->outcome == SENT   ? "sent"
                                                  : "called";

    tl_given_result(given, row->reference, result,
                    row->outcome < SENT ? TL_DATE_NONE : row->sent_on);
}

enum tl_status tl_results_done(struct tl_results *results, const struct tl_faults *faults,
                               struct tl_why *why)
{
    struct tl_leaf_turn *turn = tl_mem_new(results->taken_count + 1u, sizeof *turn);
    size_t last = 0;
    bool *denied;

    for (size_t i = 0; i < results->taken_count; i++) {
        turn[i] = (struct tl_leaf_turn){tl_given_leaf(results->taken[i].reference), i};
        if (results->taken[i].line > last)
            last = results->taken[i].line;
    }
    tl_leaf_order(turn, results->taken_count);
    denied = denied_lines(faults, last);
    tl_offers_note_denied(results, faults);
    tl_given_begin(&results->given);
    for (size_t i = 0; i < results->taken_count; i++)
        if (!denied[results->taken[turn[i].item].line])
            keep_result(&results->given, &results->taken[turn[i].item]);
    tl_mem_free(turn);
    tl_mem_free(denied);
    return tl_given_end(&results->given, why);
}

void tl_results_free(struct tl_results *results)
{
    tl_batch_free(&results->batch);
    tl_json_free(results->rejects);
    tl_mem_free(results->taken);
}

/* Reads a file of results, row by row. */
#include "private.h"

#include "base/mem.h"
#include "base/words.h"
#include "intake/table.h"

/* ---- words ---- */

/* As vendors and dialers write it.  Spaces and dashes count as underscores. */
static const struct {
    const char *word;
    uint8_t outcome; /* enum tl_contact_outcome, SENT or RETURNED */
} words[] = {{"sent", SENT},
             {"printed", SENT},
             {"posted", SENT},
             {"mailed", SENT},
             {"delivered", SENT},
             {"ok", SENT},
             {"returned", RETURNED},
             {"undeliverable", RETURNED},
             {"bounced", RETURNED},
             {"no_answer", TL_CONTACT_NO_ANSWER},
             {"unanswered", TL_CONTACT_NO_ANSWER},
             {"busy", TL_CONTACT_BUSY},
             {"not_in_service", TL_CONTACT_NOT_IN_SERVICE},
             {"disconnected", TL_CONTACT_NOT_IN_SERVICE},
             {"invalid_number", TL_CONTACT_NOT_IN_SERVICE},
             {"voicemail", TL_CONTACT_VOICEMAIL},
             {"left_message", TL_CONTACT_VOICEMAIL},
             {"left_voicemail", TL_CONTACT_VOICEMAIL},
             {"answering_machine", TL_CONTACT_VOICEMAIL},
             {"someone_else", TL_CONTACT_WRONG_PERSON},
             {"conversation", TL_CONTACT_CONVERSATION},
             {"talked", TL_CONTACT_CONVERSATION},
             {"answered", TL_CONTACT_CONVERSATION},
             {"connected", TL_CONTACT_CONVERSATION}};

static bool outcome_of(struct tl_bytes text, uint8_t *outcome)
{
    char word[32];

    if (text.len >= sizeof word)
        return false;
    for (size_t i = 0; i < text.len; i++)
        word[i] = (char)(text.ptr[i] == ' ' || text.ptr[i] == '-' ? '_' : text.ptr[i]);
    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (tl_word_same(tl_bytes(word, text.len), tl_bytes_str(words[i].word))) {
            *outcome = words[i].outcome;
            return true;
        }
    return false;
}

/* ---- a row ---- */

static struct tl_bytes cell(const struct reading *r, const struct tl_csv_row *row, uint32_t which)
{
    return r->columns.at[which] < row->count ? row->field[r->columns.at[which]] : TL_BYTES_NONE;
}

static enum tl_status read_when(struct reading *r, const struct tl_csv_row *row)
{
    struct tl_result_when *when = &r->said.when;
    enum tl_status status =
        tl_result_when_add(when, cell(r, row, TL_AT_DATE), r->results->order, &r->reason);

    if (status == TL_OK)
        status = tl_result_when_add(when, cell(r, row, TL_AT_TIME), r->results->order, &r->reason);
    if (status != TL_OK)
        return status;
    if (r->columns.date_back && r->said.outcome != RETURNED && when->date != TL_DATE_NONE)
        return tl_why_set(&r->reason, TL_ERR_ENCODING,
                          "it has a return date, but its result is not \"returned\"");
    if (r->columns.date_sent && is_after_sending(&r->said)) {
        r->said.sent_on = when->date;
        when->date = TL_DATE_NONE;
    }
    if (when->date == TL_DATE_NONE)
        when->date = r->results->date;
    return TL_OK;
}

static enum tl_status read_outcome(struct reading *r, const struct tl_csv_row *row)
{
    struct tl_bytes said = cell(r, row, TL_AT_RESULT);
    struct tl_work_reply_cells cells = {.amount = cell(r, row, TL_AT_PROMISE_AMOUNT),
                                        .pay_on = cell(r, row, TL_AT_PROMISE_DATE),
                                        .amount_minor = r->promise_minor};
    enum tl_status status;

    if (r->columns.asks_back && tl_word_same(said, tl_bytes_str("yes")))
        said = tl_bytes_str("returned");
    else if (r->columns.asks_back && tl_word_same(said, tl_bytes_str("no")))
        said = TL_BYTES_NONE;
    if (said.len == 0 && r->results->result != NULL)
        said = tl_bytes_str(r->results->result);
    else if (said.len == 0 && r->columns.own)
        said = tl_bytes_str("sent");
    if (said.len == 0)
        return tl_why_field(&r->reason, TL_ERR_ENCODING, "result", "the row has no result");
    cells.result = said;
    status = tl_work_reply_read(&r->said.reply, &cells, r->results->order, &r->reason);
    if (status != TL_OK || r->said.reply.kind != TL_WORK_REPLY_NONE)
        return status;
    if (!outcome_of(said, &r->said.outcome))
        return tl_why_set(
            &r->reason, TL_ERR_ENCODING,
            "unknown result \"%.*s\": use sent, returned, no_answer, busy, voicemail,"
            " wrong_person, not_in_service, conversation, promise to pay, disputed, says paid,"
            " stop calling, cease, attorney, deceased, bankrupt",
            (int)(said.len < 40 ? said.len : 40), (const char *)said.ptr);
    return TL_OK;
}

static void read_reference(struct reading *r, const struct tl_csv_row *row)
{
    struct tl_bytes text = cell(r, row, TL_AT_REFERENCE);

    /* One that is too long was never given out, and is only shown as unknown. */
    TL_SHORTEN(r->said.reference, "%.*s", (int)text.len,
               text.len > 0 ? (const char *)text.ptr : "");
}

static size_t names(void *context, const struct tl_csv_row *row)
{
    const struct tl_results *results = context;

    return tl_result_columns_count(row, results->column);
}

static enum tl_status take_headings(struct reading *r, const struct tl_csv_row *row)
{
    enum tl_status status =
        tl_result_columns_find(&r->columns, row, r->results->column, r->results->listener, r->why);

    r->headed = true;
    if (status == TL_OK && r->columns.at[TL_AT_RESULT] == TL_NO_COLUMN && !r->columns.own &&
        r->results->result == NULL)
        return tl_why_field(r->why, TL_ERR_ENCODING, "result", "no column is called \"result\"");
    return status;
}

static void gather_dates(struct reading *r, const struct tl_csv_row *row)
{
    static const uint32_t roles[] = {TL_AT_DATE, TL_AT_TIME, TL_AT_PROMISE_DATE};

    for (size_t i = 0; i < TL_COUNT(roles); i++)
        tl_result_dates_add(&r->dates, cell(r, row, roles[i]), row->line, r->results->order);
}

static enum tl_status take_row(void *context, const struct tl_csv_row *row)
{
    struct reading *r = context;

    if (!r->headed)
        return take_headings(r, row);
    tl_progress_step(&r->progress, ++r->results->rows);
    r->reason = (struct tl_why){0};
    r->said = (struct said){.line = row->line, .when.date = TL_DATE_NONE, .sent_on = TL_DATE_NONE};
    read_reference(r, row);
    gather_dates(r, row);
    if (read_outcome(r, row) != TL_OK || read_when(r, row) != TL_OK) {
        tl_results_reject(r->results, row->line, &r->reason);
        return TL_OK;
    }
    if (!is_after_sending(&r->said))
        return tl_results_take(r);
    TL_APPEND(r->back, r->backs, r->backs_cap, r->said);
    return TL_OK;
}

static enum tl_status take_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    struct reading *r = context;

    r->results->rows++;
    r->reason = (struct tl_why){0};
    (void)tl_why_set(&r->reason, TL_ERR_ENCODING, "%s", reason);
    tl_results_reject(r->results, row->line, &r->reason);
    return TL_OK;
}

/* ---- the file ---- */

enum tl_status tl_results_read(struct tl_results *results, const char *path, struct tl_why *why)
{
    struct reading *r = tl_results_begin(results, why);
    const struct tl_table_wants wants = {.listener = results->listener,
                                         .sheet = results->sheet,
                                         .encoding = results->encoding,
                                         .style = {.point = '.'},
                                         .lines_max = TL_RESULTS_LINES_MAX,
                                         .names = names,
                                         .context = results};
    const struct tl_csv_sink sink = {take_row, take_bad, r};
    struct tl_table_found found = {0};
    enum tl_status status;

    tl_progress_start(&r->progress, results->listener, "reading results", 0);
    status = tl_table_read(path, &wants, &sink, &found, why);
    if (status == TL_OK && results->sheet != NULL && found.sheet[0] == '\0')
        status = tl_why_field(why, TL_ERR_USAGE, "sheet", "it is a text file, which has no sheets");
    if (status == TL_OK && !r->headed)
        status = tl_why_set(why, TL_ERR_ENCODING, "the file is empty");
    if (status == TL_OK)
        status = tl_result_dates_check(&r->dates, results->order, why);
    /* Calls and replies also count for the person's other debts, so they keep their order. */
    if (!r->has_calls)
        tl_batch_group(&results->batch);
    for (size_t i = 0; i < r->backs && status == TL_OK; i++) {
        r->said = r->back[i];
        status = tl_results_take(r);
    }
    tl_progress_end(&r->progress);
    tl_results_end(r);
    return status;
}

/* ---- one row without a file ---- */

static struct tl_bytes text_or_none(const char *text)
{
    return text != NULL ? tl_bytes_str(text) : TL_BYTES_NONE;
}

/* The reasons are worded for a file's rows and columns. */
static enum tl_status refuse(const struct reading *r, struct tl_why *why)
{
    const char *field = r->reason.field;

    if (r->unexported)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "reference", "%s", r->reason.text);
    if (field != NULL && (strcmp(field, "time_column") == 0 || strcmp(field, "date_order") == 0))
        field = "time";
    return tl_why_field(why, TL_ERR_USAGE, field, "%s", r->reason.text);
}

enum tl_status tl_results_one(struct tl_results *results, const struct tl_result_request *request,
                              struct tl_why *why)
{
    char pay_on[TL_DATE_TEXT] = "";
    struct tl_bytes cells[TL_RESULT_ROLES] = {[TL_AT_REFERENCE] = text_or_none(request->reference),
                                              [TL_AT_RESULT] = text_or_none(request->result),
                                              [TL_AT_TIME] = text_or_none(request->time)};
    struct reading *r = tl_results_begin(results, why);
    enum tl_status status;

    if (request->promise_date.given)
        tl_date_text(pay_on, request->promise_date.days);
    cells[TL_AT_PROMISE_DATE] = tl_bytes_str(pay_on);
    r->promise_minor = request->promise_minor;
    r->headed = results->single = true;
    r->columns = (struct tl_result_columns){0};
    for (size_t role = 0; role < TL_RESULT_ROLES; role++)
        r->columns.at[role] = role;
    status = take_row(r, &(struct tl_csv_row){.line = 1, .count = TL_RESULT_ROLES, .field = cells});
    if (status == TL_OK && r->backs > 0)
        status = tl_results_take(r);
    if (status == TL_OK && results->rejected > 0)
        status = refuse(r, why);
    if (status == TL_OK && r->said.reply.kind != TL_WORK_REPLY_PROMISE &&
        (request->promise_minor != 0 || request->promise_date.given))
        status = tl_why_field(why, TL_ERR_USAGE, "result",
                              "only a promise to pay has an amount and a date to pay");
    tl_results_end(r);
    return status;
}

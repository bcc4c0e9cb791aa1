/* Turns an upload's options into a request, and runs it as a plan or for good. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/tell.h"
#include "intake/encoding.h"
#include "intake/workbook.h"
#include "records/loading.h"
#include "workspace/inside.h"

#include "tl/bank.h"
#include "tl/entry.h"
#include "tl/file.h"
#include "tl/reconcile.h"
#include "tl/runs.h"

#define OPTION_BYTES_MAX 300u
#define MESSAGES_MAX     200u
#define WORKBOOK_MAX     (128u << 20)

struct job_step {
    const struct tl_upload_job *job;
    const struct tl_hash *confirmed;
    struct tl_workspace *ws;
    struct tl_upload_outcome *outcome;
    struct tl_json *messages;
    uint64_t unsaid;
    struct tl_why why;
};

/* ---- options ---- */

static bool is_line(const char *text)
{
    for (const char *at = text; *at != '\0'; at++)
        if ((uint8_t)*at < ' ')
            return false;
    return strlen(text) <= OPTION_BYTES_MAX;
}

enum tl_status tl_upload_options_check(enum tl_upload_kind kind, const struct tl_json *options,
                                       struct tl_why *why)
{
    bool valid = true;

    TL_EACH_MEMBER (member, options) {
        static const char *const known[][14] = {
            [TL_UPLOAD_LIST] = {"source", "sheet", "encoding", "as_of", "policy", "debt_class",
                                "jurisdiction", "currency", "lag_days", "allow_closing",
                                "allow_older", "allow_totals", "allow_duplicates",
                                "allow_protected"},
            [TL_UPLOAD_BANK] = {"account", "currency", "sheet", "date_order", "accept", "kind",
                                "encoding"},
            [TL_UPLOAD_UNDO] = {"allow_later"}};
        bool found = (kind == TL_UPLOAD_LIST && tl_begins_with(member.key, TL_UPLOAD_LAYOUT)) ||
                     (kind != TL_UPLOAD_UNDO && strcmp(member.key, TL_UPLOAD_DROPPED) == 0);

        for (size_t i = 0; i < TL_COUNT(known[kind]) && known[kind][i] != NULL; i++)
            found = found || strcmp(member.key, known[kind][i]) == 0;
        valid = valid && found && is_line(member.key) && tl_json_chars(member.value) != NULL &&
                is_line(tl_json_chars(member.value));
    }
    return valid ? TL_OK
                 : tl_why_field(why, TL_ERR_USAGE, "options",
                                "an answer is not for this kind of file, or is not one line of "
                                "up to %u characters",
                                OPTION_BYTES_MAX);
}

static const char *option(const struct job_step *d, const char *key)
{
    const char *text = tl_json_get_chars(d->job->options, key);

    return text != NULL && text[0] != '\0' ? text : NULL;
}

/* ---- what people are told ---- */

/* A sentence names a file by its path, which means nothing to its owner. */
static struct tl_json *named(const struct job_step *d, const char *text)
{
    const struct tl_kept_file *const files[] = {&d->job->work->file, &d->job->work->customers};
    char out[4u * TL_WHY_MAX];
    size_t len = 0;

    while (*text != '\0' && len + TL_UPLOAD_NAME_TEXT < sizeof out) {
        const struct tl_kept_file *found = NULL;

        for (size_t i = 0; i < 2; i++) {
            const size_t wide = strlen(files[i]->path);

            if (wide > 0 && strncmp(text, files[i]->path, wide) == 0 &&
                (text[wide] < '0' || text[wide] > '9'))
                found = files[i];
        }
        if (found == NULL) {
            out[len++] = *text++;
            continue;
        }
        len += (size_t)snprintf(out + len, sizeof out - len, "%s", found->name);
        text += strlen(found->path);
    }
    return tl_json_text(tl_bytes(out, len));
}

static void message_add(struct job_step *d, const struct tl_message *message)
{
    struct tl_json *row =
        TL_OBJECT(TL_TREE("text", named(d, message->text)), TL_BOOL("warning", message->warning));

    tl_json_set_given(row, "field", message->field);
    tl_json_add(d->messages, row);
}

static void hear(void *host, const struct tl_message *message)
{
    struct job_step *d = host;

    if (tl_json_count(d->messages) < MESSAGES_MAX || message->field != NULL)
        message_add(d, message);
    else
        d->unsaid += message->warning;
}

static void hear_progress(void *host, const char *label, uint64_t done, uint64_t total)
{
    const struct job_step *d = host;

    d->job->progress(d->job->host, label, done, total);
}

/* ---- questions ---- */

/* Gives the list of choices, which the outcome owns. */
static struct tl_json *ask(struct job_step *d, const char *key, const char *text)
{
    struct tl_json *choices = tl_json_array();

    tl_json_set(d->outcome->view, "question",
                TL_OBJECT(TL_STR("option", key), TL_TREE("text", named(d, text)),
                          TL_TREE("choices", choices)));
    return choices;
}

static void offer(struct tl_json *choices, const char *value, const char *example)
{
    tl_json_add(choices, TL_OBJECT(TL_STR("value", value), TL_STR("example", example)));
}

static void offer_sheets(const struct job_step *d, struct tl_json *choices)
{
    struct tl_file_bytes file = {NULL, 0};
    struct tl_book *book = NULL;
    struct tl_why ignored = {0};

    if (tl_file_read(d->job->work->file.path, WORKBOOK_MAX, &file, NULL) != TL_OK)
        return;
    if (tl_book_open(&book, (uint8_t *)tl_mem_copy(file.text, file.len), file.len, &ignored) ==
        TL_OK)
        for (size_t i = 0; i < tl_book_sheets(book); i++)
            offer(choices, tl_book_name(book, i), "");
    tl_book_close(book);
    tl_file_bytes_free(&file);
}

static void ask_of_list(struct job_step *d, const struct tl_reconcile_question *question)
{
    const bool layout = strcmp(question->field, "answers") == 0;
    struct tl_json *choices;
    TL_TEXT(key, "%s%s", layout ? TL_UPLOAD_LAYOUT : "", layout ? question->key : question->field);

    choices = ask(d, key, question->text);
    for (size_t i = 0; i < question->count; i++)
        offer(choices, question->choice[i].value, question->choice[i].example);
}

/* The failures that one option mends. */
static void ask_of_field(struct job_step *d)
{
    static const char *const fields[] = {"as_of",   "currency",     "sheet",    "date_order",
                                         "account", "jurisdiction", "lag_days", "source",
                                         "kind",    "encoding"};
    static const char *const encodings[] = {TL_ENCODING_CHOICES};
    struct tl_json *choices = NULL;

    for (size_t i = 0; i < TL_COUNT(fields) && d->why.field != NULL; i++)
        if (strcmp(d->why.field, fields[i]) == 0)
            choices = ask(d, fields[i], d->why.text);
    if (choices != NULL && strcmp(d->why.field, "sheet") == 0)
        offer_sheets(d, choices);
    if (choices != NULL && strcmp(d->why.field, "date_order") == 0) {
        offer(choices, "mdy", "");
        offer(choices, "dmy", "");
    }
    if (choices != NULL && strcmp(d->why.field, "kind") == 0) {
        offer(choices, "advice", "");
        offer(choices, "statement", "");
    }
    for (size_t i = 0; tl_encoding_is_asked(&d->why) && i < TL_COUNT(encodings); i += 2)
        offer(choices, encodings[i], "");
}

/* ---- lists ---- */

static unsigned allowed(const struct job_step *d)
{
    return (option(d, "allow_closing") != NULL ? TL_RECONCILE_CLOSING : 0u) |
           (option(d, "allow_older") != NULL ? TL_RECONCILE_OLDER : 0u) |
           (option(d, "allow_totals") != NULL ? TL_RECONCILE_TOTALS : 0u) |
           (option(d, "allow_duplicates") != NULL ? TL_RECONCILE_DUPLICATES : 0u) |
           (option(d, "allow_protected") != NULL ? TL_RECONCILE_PROTECTED : 0u);
}

static enum tl_status list_request(struct job_step *d, struct tl_reconcile_request *request)
{
    const struct tl_upload_work *work = d->job->work;
    const char *day = option(d, "as_of");
    const char *lag = option(d, "lag_days");

    *request = (struct tl_reconcile_request){
        .file = work->file.path,
        .uploaded_as = work->file.name,
        .customers = work->customers.file != NULL ? work->customers.path : NULL,
        .sheet = option(d, "sheet"),
        .encoding = option(d, "encoding"),
        .source = option(d, "source"),
        .as_of = {.given = day != NULL},
        .policy = option(d, "policy"),
        .debt_class = option(d, "debt_class"),
        .jurisdiction = option(d, "jurisdiction"),
        .currency = option(d, "currency"),
        .allow = allowed(d),
        .expected = d->confirmed};
    if (day != NULL && !tl_date_parse(tl_bytes_str(day), &request->as_of.days))
        return tl_why_field(&d->why, TL_ERR_USAGE, "as_of", "'%s' is not a day like 2026-03-31",
                            TL_BRIEF(40, day));
    if (lag != NULL && strlen(lag) < 6 && lag[strspn(lag, "0123456789")] == '\0')
        request->lag_days = (uint32_t)strtoul(lag, NULL, 10);
    if (lag != NULL && request->lag_days == 0)
        return tl_why_field(&d->why, TL_ERR_USAGE, "lag_days",
                            "'%s' is not a number of days from 1 to 365", TL_BRIEF(40, lag));
    return TL_OK;
}

static enum tl_status list_do(struct job_step *d)
{
    struct tl_reconcile_request request;
    struct tl_reconcile *plan = NULL;
    struct tl_draft answers = {.len = 0};
    enum tl_status status = list_request(d, &request);

    TL_EACH_MEMBER (member, d->job->options) {
        const char *text = tl_json_chars(member.value);

        if (!tl_begins_with(member.key, TL_UPLOAD_LAYOUT) || text[0] == '\0')
            continue;
        tl_draft_print(&answers, "%s = %s\n", member.key + strlen(TL_UPLOAD_LAYOUT), text);
    }
    request.answers = answers.text;
    if (status == TL_OK)
        status = tl_reconcile_plan(d->ws, &request, &plan, &d->why);
    if (plan != NULL && tl_reconcile_question(plan) != NULL)
        ask_of_list(d, tl_reconcile_question(plan));
    if (status == TL_OK) {
        d->outcome->stopped = tl_reconcile_counts(plan).stops != 0;
        if (d->confirmed != NULL && d->outcome->stopped)
            status = tl_why_field(&d->why, TL_ERR_STALE, "expected", "a check stops it now");
        else if (d->confirmed != NULL)
            status = tl_reconcile_apply(plan, &d->why);
    }
    if (status == TL_OK || status == TL_ERR_PARTIAL) {
        tl_json_set_int(d->outcome->view, "blocked", (int64_t)tl_reconcile_counts(plan).blocked);
        status = tl_reconcile_show(plan, &d->outcome->sink, &d->why);
    }
    tl_reconcile_free(plan);
    tl_mem_free(answers.text);
    return status;
}

/* ---- bank files ---- */

static enum tl_status bank_do(struct job_step *d)
{
    const char *const files[] = {d->job->work->file.path};
    const char *order = option(d, "date_order");
    const char *kind = option(d, "kind");
    const struct tl_bank_request request = {.files = files,
                                            .kind = kind == NULL ? TL_KIND_UNSAID
                                                    : strcmp(kind, "advice") == 0
                                                        ? TL_KIND_ADVICE
                                                        : TL_KIND_STATEMENT,
                                            .ask_kind = true,
                                            .file_count = 1,
                                            .account = option(d, "account"),
                                            .currency = option(d, "currency"),
                                            .sheet = option(d, "sheet"),
                                            .encoding = option(d, "encoding"),
                                            .date_order = (char)(order != NULL ? order[0] : 0),
                                            .accept = option(d, "accept") != NULL,
                                            .dry_run = d->confirmed == NULL,
                                            .to_confirm = d->confirmed == NULL,
                                            .expected = d->confirmed};
    enum tl_status status;
    const char *outcome;

    if (order != NULL && strcmp(order, "mdy") != 0 && strcmp(order, "dmy") != 0)
        return tl_why_field(&d->why, TL_ERR_USAGE, "date_order", "'%s' is not an order of dates",
                            TL_BRIEF(40, order));
    if (request.kind == TL_KIND_STATEMENT && strcmp(kind, "statement") != 0)
        return tl_why_field(&d->why, TL_ERR_USAGE, "kind", "'%s' is not advice or statement",
                            TL_BRIEF(40, kind));
    status = tl_bank(d->ws, &request, &d->outcome->sink, &d->why);
    outcome = tl_json_get_chars(tl_json_at(tl_json_get(d->outcome->result, "files"), 0), "outcome");
    d->outcome->stopped = outcome != NULL && strcmp(outcome, "held") == 0;
    return status == TL_ERR_PARTIAL && d->outcome->complete ? TL_OK : status;
}

/* ---- undoing ---- */

static enum tl_status undo_do(struct job_step *d)
{
    const struct tl_undo_request request = {.run = d->job->work->run,
                                            .allow_later = option(d, "allow_later") != NULL};
    struct tl_undo *plan = NULL;
    enum tl_status status = tl_undo_plan(d->ws, &request, &plan, &d->why);

    if (status == TL_OK && d->confirmed != NULL) {
        struct tl_result_hash hash;

        tl_result_hash_begin(&hash);
        status = tl_undo_show(plan, &hash.sink, &d->why);
        status = tl_result_hash_expect(&hash, status, d->confirmed, &d->why);
        if (status == TL_OK)
            status = tl_undo_apply(plan, &d->why);
    }
    if (status == TL_OK || status == TL_ERR_PARTIAL)
        status = tl_undo_show(plan, &d->outcome->sink, &d->why);
    tl_undo_free(plan);
    return status;
}

/* ---- the job ---- */

static void begin(struct job_step *d)
{
    tl_upload_outcome_free(d->outcome);
    d->outcome = tl_upload_outcome_new(d->job->work->config->temp_dir);
    d->messages = tl_json_array();
    d->unsaid = 0;
    d->why = (struct tl_why){0};
    tl_json_set(d->outcome->view, "messages", d->messages);
}

static enum tl_status kind_do(struct job_step *d)
{
    const enum tl_status status = tl_workspace_connect(d->ws, &d->why);

    if (status != TL_OK)
        return status;
    if (d->job->work->kind == TL_UPLOAD_LIST)
        return list_do(d);
    return d->job->work->kind == TL_UPLOAD_BANK ? bank_do(d) : undo_do(d);
}

/* *before, if not NULL, gets what the note was. */
static enum tl_status note(struct job_step *d, bool loading, bool *before, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(d->ws, &records, why);

    if (status != TL_OK)
        return status;
    if (before != NULL)
        *before = tl_loading_noted(records, d->job->work->kind);
    tl_loading_note(records, d->job->work->kind, loading);
    return tl_db_status(records->db, why);
}

static void dropped_close(const struct job_step *d)
{
    const char *key = option(d, TL_UPLOAD_DROPPED);
    struct tl_why why = {0};
    const enum tl_status status =
        key != NULL ? tl_dropped_close(d->ws, key, "it was recorded on the pages\n", &why) : TL_OK;

    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        tl_warn(tl_workspace_listener(d->ws), NULL, "the dropped file still waits: %s", why.text);
}

static enum tl_status record(struct job_step *d)
{
    struct tl_why after = {0};
    bool before = false;
    enum tl_status status = note(d, true, &before, &d->why);
    bool changed;

    if (status == TL_OK)
        status = kind_do(d);
    changed = d->why.field != NULL && strcmp(d->why.field, "expected") == 0;
    tl_workspace_settle(d->ws);
    if ((status == TL_OK || changed) && note(d, changed && before, NULL, &after) != TL_OK)
        tl_warn(tl_workspace_listener(d->ws), NULL, "messages are still held: %s", after.text);
    if (status == TL_OK)
        dropped_close(d);
    if (!changed)
        return status;
    begin(d);
    d->confirmed = NULL;
    tl_json_set_bool(d->outcome->view, "changed", true);
    return kind_do(d);
}

static void fail(struct job_step *d, enum tl_status status)
{
    struct tl_json *error = tl_json_object();

    if (d->why.text[0] == '\0')
        (void)tl_why_wrap(&d->why, status, "it failed");
    if (d->outcome->complete) /* it must not be taken for a plan */
        tl_result_hash_begin(&d->outcome->hashing);
    d->outcome->complete = false;
    tl_json_set(error, "text", named(d, d->why.text));
    tl_json_set_given(error, "field", d->why.field);
    tl_json_set_bool(error, "recording", d->confirmed != NULL);
    tl_json_set(d->outcome->view, "error", error);
    if (tl_json_get(d->outcome->view, "question") == NULL)
        ask_of_field(d);
}

struct tl_upload_outcome *tl_upload_job_do(const struct tl_upload_job *job, bool *recorded)
{
    struct job_step d = {.job = job, .confirmed = job->confirmed};
    struct tl_workspace_config config = *job->work->config;
    enum tl_status status;
    char more[64];

    config.listener = (struct tl_listener){.message = hear, .progress = hear_progress, .host = &d};
    d.ws = tl_workspace_new(&config);
    begin(&d);
    status = d.confirmed != NULL ? record(&d) : kind_do(&d);
    tl_workspace_free(d.ws);
    if (status != TL_OK)
        fail(&d, status);
    TL_FORMAT(more, "more warnings of these kinds: %llu", (unsigned long long)d.unsaid);
    if (d.unsaid > 0)
        message_add(&d, &(struct tl_message){.warning = true, .text = more});
    *recorded = status == TL_OK && d.confirmed != NULL;
    return d.outcome;
}

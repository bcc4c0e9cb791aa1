/* Takes a vendor's answer row by row, and accounts for each. */
#include "private.h"

#include "base/tell.h"
#include "base/today.h"
#include "result/emit.h"

static const struct tl_column count_columns[] = {
    TL_COLUMN("preview", "only a preview", FLAG),
    TL_COLUMN("read", "rows read", NUMBER),
    TL_COLUMN("clear", "rows without a finding", NUMBER),
    TL_COLUMN("no_data", "of them, numbers without data", NUMBER),
    TL_COLUMN("recorded", "findings to record", NUMBER),
    TL_COLUMN("questions", "questions for a person", NUMBER),
    TL_COLUMN("known", "known already", NUMBER),
    TL_COLUMN("not_held", "closed or not with you", NUMBER),
    TL_COLUMN("faults", "could not be used", NUMBER),
    TL_COLUMN_END};
static const struct tl_column row_columns[] = {
    TL_COLUMN("line", "line", NUMBER),
    TL_COLUMN("number", "account", TEXT),
    TL_COLUMN("finding", "finding", WORD),
    TL_COLUMN("outcome", "outcome", WORD),
    TL_COLUMN("detail", "detail", TEXT, .personal = true),
    TL_COLUMN("case", "case", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_scrub_shape = {"scrub.answer",
                                        "A vendor's answer",
                                        {{.columns = count_columns, .in = TL_IN_JSON | TL_IN_TABLE},
                                         {.key = "rows", .list = true, .columns = row_columns}}};

struct answer_scrub {
    struct tl_workspace *ws;
    const struct tl_scrub_request *request;
    struct tl_why *why;
    struct tl_json *phones; /* read when the first row needs them */
    struct tl_json *counts;
    struct tl_json *lines;
    const struct tl_json *row;
    struct tl_scrub_finding found[TL_SCRUB_KINDS]; /* in that row */
    size_t findings;
};

static void count(struct answer_scrub *s, const char *what)
{
    tl_json_set_int(s->counts, what, tl_json_get_int(s->counts, what) + 1);
}

/* `debt` and `f` may be NULL. */
static void tell(struct answer_scrub *s, const struct tl_act_debt *debt,
                 const struct tl_scrub_finding *f, const char *outcome, const char *more)
{
    struct tl_json *line = TL_OBJECT(TL_INT("line", tl_json_get_int(s->row, "line")));

    if (debt != NULL) {
        tl_json_set_str(line, "number", debt->number);
        tl_json_set_str(line, "case", TL_ID_TEXT(&debt->c.id));
    }
    if (f != NULL)
        tl_json_set_str(line, "finding", tl_scrub_kind_words[f->kind]);
    tl_json_set_str(line, "outcome", outcome);
    TL_TEXT(detail, "%s%s%s%s", f != NULL ? f->says : "", f != NULL ? "." : "",
            f != NULL && more != NULL ? " " : "", more != NULL ? more : "");
    tl_json_set_str(line, "detail", detail);
    tl_json_add(s->lines, line);
}

/* Names the row, with each finding that is lost. */
static void pass_over(struct answer_scrub *s, const struct tl_act_debt *debt, const char *outcome,
                      const char *reason)
{
    count(s, strcmp(outcome, "not_held") == 0 ? "not_held" : "faults");
    for (size_t i = 0; i == 0 || i < s->findings; i++)
        tell(s, debt, i < s->findings ? &s->found[i] : NULL, outcome, reason);
}

static void take_finding(struct answer_scrub *s, const struct tl_scrub_match *m,
                         struct tl_scrub_finding f, bool mismatch)
{
    struct tl_why refusal = {0};
    const bool on_record = (f.kind == TL_FOUND_DEATH && m->ours->deceased) ||
                           (f.kind == TL_FOUND_BANKRUPTCY && m->ours->bankrupt);
    /* The debt may have changed since the finding was recorded, so ask before weighing. */
    bool known = tl_scrub_is_known(m, &f);

    if (mismatch) {
        f.acts = false;
        f.question = "The row's name or Social Security number differs. If it is this person, "
                     "record it on the case.";
    }
    tl_scrub_weigh(m, &f);
    if (known || tl_scrub_is_known(m, &f) || (on_record && f.question == NULL)) {
        count(s, "known");
        tell(s, m->debt, &f, "known", NULL);
    } else if (s->request->record && !tl_scrub_record(m, &f, &refusal)) {
        count(s, "faults");
        tell(s, m->debt, &f, "refused", refusal.text);
    } else {
        if (f.acts)
            count(s, "recorded");
        if (f.question != NULL)
            count(s, "questions");
        tell(s, m->debt, &f,
             !f.acts              ? "ask"
             : f.question != NULL ? "record_and_ask"
                                  : "record",
             f.question);
    }
}

static void take_debtor(struct answer_scrub *s, struct tl_action_session *a, uint8_t debtor)
{
    struct tl_scrub_debtor ours;
    const struct tl_scrub_match m = {a, s->row, &a->debt[0], debtor, &ours};
    const char *mismatch = NULL;
    TL_EMPTY_TEXT(reason);

    a->status = tl_scrub_debtor_read(&ours, s->ws, m.debt, debtor, s->request->purpose, s->why);
    if (a->status == TL_OK && debtor >= ours.debtors) {
        pass_over(s, m.debt, "unknown", "The account has no such joint debtor.");
    } else if (a->status == TL_OK) {
        mismatch = tl_scrub_mismatch(&ours, s->row);
        if (mismatch != NULL) {
            tl_text_set(&reason, "The row has another %s than the account.", mismatch);
            count(s, "faults");
            tell(s, m.debt, NULL, "mismatch", reason);
        }
        for (size_t i = 0; i < s->findings && a->status == TL_OK; i++)
            take_finding(s, &m, s->found[i], mismatch != NULL);
    }
    tl_wipe(&ours, sizeof ours);
}

/* Each row sees what the earlier ones did. */
static enum tl_status take_account(struct answer_scrub *s, const char *reference,
                                   const char *account)
{
    const struct tl_target none = {.name = NULL};
    struct tl_action_session a;
    uint8_t debtor;

    tl_act_open(&a, s->ws, &none, s->why);
    tl_scrub_find(&a, reference, account, &debtor);
    if (a.status != TL_OK)
        return tl_act_free(&a);
    TL_TEXT(reason,
            a.debts == 0 ? "You have no account '%.64s'."
                         : "Several accounts are called '%.64s'. Use the list's reference.",
            reference[0] != '\0' ? reference : account);
    if (a.debts != 1)
        pass_over(s, NULL, "unknown", reason);
    else if (!tl_scrub_is_held(&a, &a.debt[0]))
        pass_over(s, &a.debt[0], "not_held", "The account is closed, or you do not hold it.");
    else
        take_debtor(s, &a, debtor);
    return tl_act_free(&a);
}

/* A row with only a number is about everybody who has it. */
static enum tl_status take_phone(struct answer_scrub *s, const char *phone)
{
    const struct tl_json *references;
    enum tl_status status = TL_OK;
    char reason[80];

    if (s->phones == NULL)
        status = tl_scrub_phones(s->ws, s->request->purpose, &s->phones, s->why);
    references = tl_json_get(tl_json_get(s->phones, phone), "references");
    if (references == NULL) {
        TL_FORMAT(reason, "No account that you hold has the number %.10s.", phone);
        pass_over(s, NULL, "unknown", reason);
    }
    for (size_t i = 0; s->findings > 0 && i < tl_json_count(references) && status == TL_OK; i++)
        status = take_account(s, tl_json_chars(tl_json_at(references, i)), "");
    return status;
}

static enum tl_status take_row(struct answer_scrub *s)
{
    const char *reference = tl_json_get_str(s->row, "reference");
    const char *account = tl_json_get_str(s->row, "account");
    const size_t lines = tl_json_count(s->lines);
    char word[TL_SCRUB_WORD];
    enum tl_status status = TL_OK;

    count(s, "read");
    s->findings = 0;
    for (int kind = 0; kind < TL_SCRUB_KINDS; kind++)
        s->findings += tl_scrub_finding_read(&s->found[s->findings], s->row,
                                             (enum tl_scrub_kind)kind, tl_today());
    (void)tl_scrub_phone(word, tl_bytes_str(tl_json_get_str(s->row, "phone")));
    if (tl_json_get(s->row, "unreadable") != NULL)
        pass_over(s, NULL, "unreadable", tl_json_get_str(s->row, "unreadable"));
    else if (reference[0] != '\0' || account[0] != '\0')
        status = take_account(s, reference, account);
    /* A household shares a number, so it identifies nobody for another finding. */
    else if (word[0] != '\0' && tl_json_get(s->row, "reassigned") != NULL &&
             (s->findings == 0 || s->found[s->findings - 1u].kind == TL_FOUND_REASSIGNED))
        status = take_phone(s, word);
    else
        pass_over(s, NULL, "unknown", "The row has no reference or account number.");
    if (tl_json_count(s->lines) > lines)
        return status;
    count(s, "clear");
    if (strcmp(tl_scrub_word(word, tl_bytes_str(tl_json_get_str(s->row, "reassigned"))),
               "nodata") == 0)
        count(s, "no_data");
    return status;
}

static enum tl_status report(const struct answer_scrub *s, struct tl_sink *sink)
{
    const int64_t faults = tl_json_get_int(s->counts, "faults");
    enum tl_status status = tl_emit_begin(sink, &tl_scrub_shape, s->why);

    if (status == TL_OK)
        status = tl_emit_row(sink, 0, tl_json_keep(s->counts), s->why);
    for (size_t i = 0; i < tl_json_count(s->lines) && status == TL_OK; i++)
        status = tl_emit_row(sink, 1, tl_json_keep(tl_json_at(s->lines, i)), s->why);
    if (status == TL_OK)
        status = tl_emit_end(sink, s->why);
    if (status == TL_OK && !s->request->record)
        tl_inform(tl_workspace_listener(s->ws), "record",
                  "this is a preview, and nothing was recorded");
    if (status != TL_OK || faults == 0)
        return status;
    tl_warn(tl_workspace_listener(s->ws), NULL, "rows that could not be used: %" PRId64, faults);
    return TL_ERR_PARTIAL;
}

enum tl_status tl_scrub_answer(struct tl_workspace *ws, const struct tl_scrub_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct answer_scrub s = {.ws = ws,
                             .request = request,
                             .why = why,
                             .counts = tl_json_object(),
                             .lines = tl_json_array()};
    struct tl_progress progress;
    struct tl_json *rows;
    enum tl_status status = tl_scrub_file_read(ws, request, &rows, why);

    tl_json_set_bool(s.counts, "preview", !request->record);
    for (const struct tl_column *c = count_columns + 1; c->key != NULL; c++)
        tl_json_set_int(s.counts, c->key, 0);
    tl_progress_start(&progress, tl_workspace_listener(ws), "checking rows", tl_json_count(rows));
    for (size_t i = 0; i < tl_json_count(rows) && status == TL_OK; i++) {
        s.row = tl_json_at(rows, i);
        status = take_row(&s);
        if (status != TL_OK && request->record)
            status = tl_why_wrap(why, status,
                                 "stopped at line %" PRId64 "; send the file again to go on",
                                 tl_json_get_int(s.row, "line"));
        tl_progress_step(&progress, i);
    }
    tl_progress_end(&progress);
    if (status == TL_OK)
        status = report(&s, sink);
    tl_json_free(rows);
    tl_json_free(s.phones);
    tl_json_free(s.counts);
    tl_json_free(s.lines);
    return status;
}

/* Records the steps of a bureau's dispute, and puts its papers into the vault. */
#include "metro2_disputes.h"
#include "metro2_parcel.h"

#include "base/mem.h"
#include "base/today.h"
#include "base/tree.h"
#include "client/names.h"
#include "client/outcome.h"
#include "client/rules_needed.h"
#include "post/checked.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "vault/shared_documents.h"
#include "workspace/inside.h"

#include "tl/contract.h"

/* The entries of one step.  They go in one envelope, so no dispute arrives without its papers. */
struct step {
    struct tl_workspace *ws;
    struct tl_submitter *submitter;
    struct tl_entry entry; /* the case and the date */
    struct tl_why *why;
};

static int32_t day_of(struct tl_day date)
{
    return date.given ? date.days : tl_today();
}

static enum tl_status step_begin(struct step *s, struct tl_id id, struct tl_day date)
{
    s->entry = (struct tl_entry){.case_id = id, .value_date = day_of(date)};
    return tl_submitter_open(&s->submitter, s->ws->client, TL_DISPUTE_FILES_MAX + 4u, s->why);
}

/* A control number of nine digits looks like a Social Security number, and is none. */
static enum tl_status step_add(struct step *s, uint16_t type, const void *body, const char *ref)
{
    struct tl_typed_entry typed = {.entry = s->entry, .body = body, .not_personal = true};
    uint8_t room[512];
    struct tl_buf out = tl_buf(room, sizeof room);
    enum tl_status status;

    typed.entry.type = type;
    typed.entry.ext_ref = tl_bytes_str(ref);
    status = tl_post_encode(s->ws->client, &typed, &out, s->why);
    return status == TL_OK ? tl_submitter_add(s->submitter, tl_buf_bytes(&out), s->why) : status;
}

/* Sends the entries unless `status` is a failure, and gives the dispute as it then stands. */
static enum tl_status step_end(struct step *s, enum tl_status status,
                               const struct tl_dispute_name *name, struct tl_sink *sink)
{
    struct tl_submitted_counts done = {};
    struct tl_json *row = NULL;

    if (status == TL_OK && s->submitter != NULL)
        status = tl_submitter_flush(s->submitter, s->why);
    if (s->submitter != NULL) {
        done = *tl_submitter_counts(s->submitter);
        tl_submitter_close(s->submitter);
    }
    if (status == TL_OK && done.entries != 0)
        status = tl_outcome_denied(s->ws->client, &done, s->why);
    if (status == TL_OK)
        status = tl_dispute_row(s->ws, name, &row, s->why);
    if (status == TL_OK)
        tl_json_set_nonzero(row, "height", (int64_t)done.height);
    return tl_emit_if_ok(status, sink, &tl_bureau_dispute_done_shape, &row, s->why);
}

/* A member may have been away when the rules changed, so the node is asked before the answer no. */
static bool has_rules_18(struct tl_client *client)
{
    return tl_rules_need_type(client, TL_ENTRY_ACDV_OPENED, &(struct tl_why){0}) == TL_OK;
}

static enum tl_status put_json(const struct step *s, const char *name, const struct tl_json *value,
                               struct tl_body_document *out)
{
    char *text = tl_json_dump(value);
    const enum tl_status status = tl_shared_document_put(s->ws->client, &s->entry.case_id, name,
                                                         tl_bytes_str(text), out, s->why);

    tl_mem_free_wiped(text, strlen(text));
    return status;
}

/* ---- the consumer's papers ---- */

static bool has_papers(const struct tl_dispute_papers *papers)
{
    return papers->code != NULL || papers->words != NULL || papers->file_count != 0;
}

static enum tl_status papers_check(struct tl_client *client, const struct tl_dispute_papers *papers,
                                   struct tl_why *why)
{
    if (papers->code != NULL &&
        (strlen(papers->code) != 3 || strspn(papers->code, "0123456789") != 3))
        return tl_why_field(why, TL_ERR_USAGE, "code",
                            "a dispute code has three digits, such as 001");
    if (papers->words != NULL && strlen(papers->words) > 4u * TL_DISPUTE_WORDS_MAX)
        return tl_why_field(why, TL_ERR_LIMIT, "words",
                            "the words are too long; send them as a file");
    for (size_t i = 0; i < papers->file_count; i++) {
        const struct tl_bytes name = tl_bytes_str(tl_file_name(papers->name[i]));

        if (name.len == 0 || name.len > TL_DOCUMENT_NAME_MAX || !tl_utf8_ok(name))
            return tl_why_field(why, TL_ERR_USAGE, "name",
                                "a file's name must be printable UTF-8 of 1 to %u bytes",
                                TL_DOCUMENT_NAME_MAX);
        if (papers->content[i].len == 0 || papers->content[i].len > TL_DOCUMENT_BYTES_MAX)
            return tl_why_field(why, TL_ERR_USAGE, "file", "'%s' must have 1 byte to 20 MiB",
                                tl_file_name(papers->name[i]));
    }
    return has_papers(papers) ? tl_rules_need_type(client, TL_ENTRY_ACDV_DOCUMENT, why) : TL_OK;
}

static enum tl_status add_paper(struct step *s, const char *control, uint8_t part,
                                const struct tl_body_document *stored)
{
    return step_add(s, TL_ENTRY_ACDV_DOCUMENT,
                    &(struct tl_body_acdv_document){tl_bytes_str(control), part, stored->bytes,
                                                    stored->document},
                    "");
}

/* The statement also has the files' names, so that a list of them need not read each file. */
static enum tl_status add_papers(struct step *s, const char *control,
                                 const struct tl_dispute_papers *papers)
{
    struct tl_json *names = tl_json_object();
    struct tl_json *statement = TL_OBJECT(TL_TREE("names", names));
    struct tl_body_document stored;
    enum tl_status status = TL_OK;

    tl_json_set_filled(statement, "code", papers->code);
    tl_json_set_filled(statement, "words", papers->words);
    for (size_t i = 0; i < papers->file_count && status == TL_OK; i++) {
        const char *name = tl_file_name(papers->name[i]);
        char hex[2u * TL_HASH_BYTES + 1u];

        status = tl_shared_document_put(s->ws->client, &s->entry.case_id, name, papers->content[i],
                                        &stored, s->why);
        if (status != TL_OK)
            break;
        tl_hex(hex, tl_bytes(stored.document.b, TL_HASH_BYTES));
        tl_json_set_str(names, hex, name);
        status = add_paper(s, control, TL_ACDV_EVIDENCE, &stored);
    }
    if (status == TL_OK)
        status = put_json(s, "statement.json", statement, &stored);
    if (status == TL_OK)
        status = add_paper(s, control, TL_ACDV_STATEMENT, &stored);
    tl_json_free(statement);
    return status;
}

/* ---- the bureau's side ---- */

/* Returns the record of the member's own dispute with that number, or 0. */
static uint64_t asked_before(struct tl_workspace *ws, const struct tl_id *id, const char *control)
{
    return (uint64_t)tl_db_number(
        ws->book.db,
        "SELECT d.leaf FROM bureau_dispute d JOIN leaf l ON l.leaf = d.leaf WHERE d.case_id = ? AND"
        " d.control = ? AND l.author = ?",
        TL_VALUES(TL_ID_TEXT(id), control, tl_workspace_self(ws)), 0);
}

/* A question may be repeated, but one that differs must not pass for the earlier dispute. */
static enum tl_status repeat_check(const struct step *s, const struct tl_dispute_name *earlier,
                                   const char *furnisher, uint8_t reason, struct tl_day received)
{
    const char *word = tl_name_of(&tl_dispute_reason_names, reason);
    struct tl_json *row = NULL;
    enum tl_status status = tl_dispute_row(s->ws, earlier, &row, s->why);
    TL_EMPTY_TEXT(change);

    if (status != TL_OK)
        return status;
    if (!tl_json_has_str(row, "reason", word))
        tl_text_add(&change, "reason was %s and is now %s", tl_json_get_str(row, "reason"), word);
    else if (furnisher[0] != '\0' && tl_json_get(row, "furnisher") != NULL &&
             !tl_json_has_str(row, "furnisher", furnisher))
        tl_text_add(&change, "furnisher was %s and is now %s", tl_json_get_str(row, "furnisher"),
                    furnisher);
    else if (received.given && received.days != tl_json_get_day(row, "received_on"))
        tl_text_add(&change, "date was %s", tl_json_get_str(row, "received_on"));
    if (change[0] != '\0')
        status = tl_why_field(s->why, TL_ERR_CONFLICT, "control",
                              "dispute %" PRIu64 " has that control number with other content: %s",
                              earlier->dispute, change);
    tl_json_free(row);
    return status;
}

static enum tl_status add_question(struct step *s, const char *control, const char *furnisher,
                                   uint8_t reason)
{
    if (!has_rules_18(s->ws->client))
        return step_add(s, TL_ENTRY_ACDV_REQUEST,
                        &(struct tl_body_acdv){tl_bytes_str(control), reason}, control);
    return step_add(
        s, TL_ENTRY_ACDV_OPENED,
        &(struct tl_body_acdv_opened){tl_bytes_str(control), tl_bytes_str(furnisher), reason},
        control);
}

enum tl_status tl_bureau_dispute_open(struct tl_workspace *ws, const struct tl_dispute_name *name,
                                      uint8_t reason, const struct tl_dispute_papers *papers,
                                      struct tl_sink *sink, struct tl_why *why)
{
    struct step s = {.ws = ws, .why = why};
    struct tl_dispute_name opened = {.control = name->control};
    struct tl_casebook *book;
    struct tl_disputed of = {};
    uint8_t random[6];
    char made[2u * sizeof random + 2u] = "D";
    char id[TL_ID_TEXT_BYTES];
    enum tl_status status = tl_workspace_book(ws, &book, why);

    tl_random(random, sizeof random);
    tl_hex(made + 1, tl_bytes(random, sizeof random));
    if (opened.control == NULL)
        opened.control = made;
    if (status == TL_OK)
        status = papers_check(ws->client, papers, why);
    if (status == TL_OK)
        status = tl_disputed_find(ws, &name->tradeline, &of, why);
    if (status != TL_OK)
        return status;
    TL_COPY(id, TL_ID_TEXT(&of.case_id));
    opened.tradeline.name.name = id;
    opened.dispute = asked_before(ws, &of.case_id, opened.control);
    if (opened.dispute != 0 && has_papers(papers))
        return tl_why_field(why, TL_ERR_CONFLICT, "control",
                            "dispute %" PRIu64
                            " has that control number already; add to that dispute",
                            opened.dispute);
    if (opened.dispute != 0) {
        status = repeat_check(&s, &opened, of.furnisher, reason, papers->received);
        return step_end(&s, status, &opened, sink);
    }
    status = step_begin(&s, of.case_id, papers->received);
    if (status == TL_OK)
        status = add_question(&s, opened.control, of.furnisher, reason);
    if (status == TL_OK && has_papers(papers))
        status = add_papers(&s, opened.control, papers);
    return step_end(&s, status, &opened, sink);
}

/* Begins a step on a dispute, and gives the caller its row. */
static enum tl_status step_on(struct step *s, const struct tl_dispute_name *name,
                              struct tl_day date, bool open, struct tl_json **row)
{
    enum tl_status status = tl_dispute_row(s->ws, name, row, s->why);

    if (status == TL_ERR_NOT_FOUND && name->dispute == 0)
        return tl_why_set(s->why, TL_ERR_REFUSED,
                          "the case has no open dispute with that control number; see: tally "
                          "metro2 acdv list");
    if (status == TL_OK && open && tl_json_get(*row, "outcome") != NULL)
        return tl_why_set(s->why, TL_ERR_REFUSED,
                          "the dispute is no longer open: its outcome is %s",
                          tl_json_get_str(*row, "outcome"));
    if (status == TL_OK && day_of(date) < tl_json_get_day(*row, "received_on"))
        return tl_why_field(s->why, TL_ERR_USAGE, "date",
                            "the date is before %s, when the bureau received the dispute",
                            tl_json_get_str(*row, "received_on"));
    return status == TL_OK ? step_begin(s, tl_dispute_case(*row), date) : status;
}

static enum tl_status step_on_end(struct step *s, enum tl_status status, struct tl_json *take_row,
                                  struct tl_sink *sink)
{
    const struct tl_dispute_name name = {.dispute = (uint64_t)tl_json_get_int(take_row, "leaf")};

    tl_json_free(take_row);
    return step_end(s, status, &name, sink);
}

enum tl_status tl_bureau_dispute_add(struct tl_workspace *ws, const struct tl_dispute_name *name,
                                     const struct tl_dispute_papers *papers, struct tl_sink *sink,
                                     struct tl_why *why)
{
    struct step s = {.ws = ws, .why = why};
    struct tl_json *row = NULL;
    enum tl_status status =
        has_papers(papers)
            ? step_on(&s, name, papers->received, true, &row)
            : tl_why_field(why, TL_ERR_USAGE, "words", "give the consumer's words, or a file");
    const char *control = tl_json_get_str(row, "control");

    if (status == TL_OK)
        status = papers_check(ws->client, papers, why);
    if (status == TL_OK)
        status = add_papers(&s, control, papers);
    if (status == TL_OK && tl_json_get(row, "unverified_on") == NULL)
        status = step_add(&s, TL_ENTRY_DISPUTE_INFORMATION,
                          &(struct tl_body_dispute_ref){tl_bytes_str(control)}, "");
    return step_on_end(&s, status, row, sink);
}

enum tl_status tl_bureau_dispute_told(struct tl_workspace *ws, const struct tl_dispute_name *name,
                                      struct tl_day date, struct tl_sink *sink, struct tl_why *why)
{
    struct step s = {.ws = ws, .why = why};
    struct tl_json *row = NULL;
    enum tl_status status = step_on(&s, name, date, false, &row);

    if (status == TL_OK && !tl_json_has_str(row, "bureau", tl_workspace_self(ws)))
        status = tl_why_set(why, TL_ERR_REFUSED, "only the bureau that asked tells the consumer");
    if (status == TL_OK && tl_json_get(row, "tell_by") == NULL)
        status = tl_why_set(why, TL_ERR_REFUSED, "the dispute has no result to pass on");
    if (status == TL_OK && tl_json_get(row, "told_on") == NULL)
        status =
            step_add(&s, TL_ENTRY_ACDV_TOLD,
                     &(struct tl_body_acdv_told){(uint64_t)tl_json_get_int(row, "leaf"),
                                                 tl_bytes_str(tl_json_get_str(row, "furnisher"))},
                     "");
    return step_on_end(&s, status, row, sink);
}

/* ---- the furnisher's side ---- */

/* The member has its last record only if it delivered that to a bureau on the ledger. */
static enum tl_status corrections_make(const struct step *s, const struct tl_json *typed,
                                       struct tl_json **out)
{
    struct tl_records *records;
    struct tl_metro2_parsed *last;
    char *bytes = NULL;
    size_t len = 0;
    enum tl_status status = tl_workspace_records(s->ws, &records, s->why);

    if (status != TL_OK)
        return status;
    TL_NEWEST_RECORD (stored, records, &s->entry.case_id, s->ws->key.member) {
        len = stored->len;
        bytes = tl_mem_copy((const char *)stored->bytes, len);
    }
    last = tl_mem_new(1, sizeof *last);
    status = tl_db_status(records->db, s->why);
    if (status == TL_OK) {
        const bool known =
            bytes != NULL && tl_metro2_parse(last, tl_bytes(bytes, len), TL_METRO2_BASE);

        status = tl_corrections_make(typed, known ? &last->record : NULL, out, s->why);
    }
    tl_mem_free_wiped(last, sizeof *last);
    if (bytes != NULL)
        tl_mem_free_wiped(bytes, len);
    return status;
}

static enum tl_status corrections_put(const struct step *s, const struct tl_json *typed,
                                      struct tl_body_acdv_result *body)
{
    struct tl_body_document stored = {};
    struct tl_json *fields = NULL;
    enum tl_status status = tl_rules_need_type(s->ws->client, TL_ENTRY_ACDV_ANSWER, s->why);

    if (status == TL_OK)
        status = corrections_make(s, typed, &fields);
    if (status == TL_OK)
        status = put_json(s, "corrections.json", fields, &stored);
    tl_json_free(fields);
    body->bytes = stored.bytes;
    body->corrections = stored.document;
    return status;
}

static enum tl_status answer_check(const struct step *s, const struct tl_json *row,
                                   const struct tl_dispute_answer *answer, bool corrects)
{
    const char *furnisher = tl_json_get_chars(row, "furnisher");

    if (furnisher != NULL && strcmp(furnisher, tl_workspace_self(s->ws)) != 0)
        return tl_why_set(s->why, TL_ERR_REFUSED,
                          "the tradeline is %s's, and only the member that reported it can answer",
                          furnisher);
    if (answer->outcome != TL_ACDV_MODIFIED && (corrects || answer->corrected_minor != 0))
        return tl_why_field(s->why, TL_ERR_USAGE, corrects ? "corrections" : "corrected_minor",
                            "only the outcome modified corrects anything");
    TL_CASE_OF (c, &s->ws->book, tl_json_get_str(row, "case"))
        if (answer->corrected_minor > c->principal_charged_minor + c->interest_charged_minor +
                                          c->fee_charged_minor + c->cost_charged_minor +
                                          c->tax_charged_minor +
                                          tl_case_pending(c, s->entry.value_date))
            return tl_why_field(s->why, TL_ERR_USAGE, "corrected_minor",
                                "the reduction is more than was ever charged");
    return TL_OK;
}

/* Returns whether the member has given just this answer already, so that a repeat does no harm. */
static bool is_repeat(struct tl_workspace *ws, const struct tl_json *row,
                      const struct tl_dispute_answer *answer)
{
    const int64_t leaf = tl_json_get_int_or(row, "answer_leaf", -1);
    bool same = false;

    TL_FIRST_ROW (found, ws->book.db, "SELECT body FROM leaf WHERE leaf = ? AND author = ?",
                  TL_VALUES(leaf, tl_workspace_self(ws))) {
        struct tl_json *body = tl_book_body(&ws->book, tl_row_cell(found, "body"), leaf);

        same =
            tl_json_has_str(body, "outcome", tl_name_of(&tl_acdv_outcome_names, answer->outcome)) &&
            tl_json_get_int(body, "corrected_minor") == answer->corrected_minor;
        tl_json_free(body);
    }
    return same;
}

enum tl_status tl_bureau_dispute_answer(struct tl_workspace *ws, const struct tl_dispute_name *name,
                                        const struct tl_dispute_answer *answer,
                                        struct tl_sink *sink, struct tl_why *why)
{
    const bool corrects = tl_json_pair_first(answer->corrections).key != NULL;
    struct step s = {.ws = ws, .why = why};
    struct tl_json *row = NULL;
    enum tl_status status = step_on(&s, name, answer->date, true, &row);
    const char *bureau = tl_json_get_chars(row, "bureau");
    struct tl_body_acdv_result body = {.control = tl_bytes_str(tl_json_get_str(row, "control")),
                                       .bureau =
                                           tl_bytes_str(bureau != NULL ? bureau : ws->key.member),
                                       .outcome = answer->outcome,
                                       .corrected_minor = answer->corrected_minor};

    if (status == TL_ERR_REFUSED && row != NULL && !corrects && is_repeat(ws, row, answer)) {
        *why = (struct tl_why){0};
        return step_on_end(&s, TL_OK, row, sink);
    }
    if (status == TL_OK)
        status = answer_check(&s, row, answer, corrects);
    if (status == TL_OK && corrects)
        status = corrections_put(&s, answer->corrections, &body);
    /* A dispute from before rules 15 does not say whose it is, and takes only the older entry. */
    if (status == TL_OK && has_rules_18(ws->client) &&
        (corrects || tl_json_get(row, "furnisher") != NULL))
        status = step_add(&s, TL_ENTRY_ACDV_ANSWER, &body, "");
    else if (status == TL_OK)
        status = step_add(
            &s, TL_ENTRY_ACDV_RESPONSE,
            &(struct tl_body_acdv_answer){body.control, body.outcome, body.corrected_minor}, "");
    return step_on_end(&s, status, row, sink);
}

/* ---- a tradeline ---- */

enum tl_status tl_tradeline_step(struct tl_workspace *ws,
                                 const struct tl_disputed_tradeline *tradeline,
                                 enum tl_tradeline_step step, struct tl_day date,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_body_certified certified = {step == TL_TRADELINE_CERTIFY_NOT_FRAUD};
    const struct tl_body_person person = {.debtor = 0};
    struct tl_typed_entry typed = {
        .entry = {.type = TL_ENTRY_TRADELINE_CERTIFIED, .value_date = day_of(date)},
        .body = &certified};
    struct tl_disputed of;
    const enum tl_status status = tl_disputed_find(ws, tradeline, &of, why);

    if (status != TL_OK)
        return status;
    typed.entry.case_id = of.case_id;
    if (step == TL_TRADELINE_BLOCK || step == TL_TRADELINE_RESCIND) {
        typed.entry.type =
            step == TL_TRADELINE_BLOCK ? TL_ENTRY_IDTHEFT_BLOCK : TL_ENTRY_IDTHEFT_RESCIND;
        typed.body = &person;
    }
    return tl_post_typed(ws, &typed, sink, why);
}

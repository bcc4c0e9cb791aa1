/* Lists and shows the disputes of bureaus, from the reporting database and the vault. */
#include "metro2_disputes.h"

#include "tl/document_box.h"
#include "tl/law.h"
#include "tl/outlook.h"
#include "tl/tradeline.h"
#include "tl/tradelines.h"

#include "base/currency.h"
#include "base/mem.h"
#include "client/names.h"
#include "reporting/made.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "vault/shared_documents.h"
#include "workspace/bureau_work.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include <ctype.h>

#define OWN_NUMBERS                                                                                \
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_JSON),                       \
        TL_COLUMN("customer", "customer", TEXT, .personal = true, .in = TL_IN_JSON)
#define DISPUTE_COLUMNS                                                                            \
    TL_COLUMN("control", "control", TEXT, .rank = 1), TL_COLUMN("case", "case", CASE, .rank = 1),  \
        TL_COLUMN("reason", "reason", WORD), TL_COLUMN("bureau", "bureau", MEMBER),                \
        TL_COLUMN("received_on", "received", DATE),                                                \
        TL_COLUMN("due_on", "answer by", DATE, .rank = 1),                                         \
        TL_COLUMN("days_left", "days left", NUMBER, .sparse = true),                               \
        TL_COLUMN("leaf", "record", LEAF, .rank = 2), TL_COLUMN("furnisher", "furnisher", MEMBER), \
        TL_COLUMN("outcome", "outcome", WORD, .rank = 1, .sparse = true),                          \
        TL_COLUMN("answered_on", "answered", DATE, .sparse = true),                                \
        TL_COLUMN("unverified_on", "not verified", DATE, .rank = 1, .sparse = true),               \
        TL_COLUMN("certified_on", "certified", DATE, .rank = 2, .sparse = true),                   \
        TL_COLUMN("tell_by", "tell consumer by", DATE, .sparse = true),                            \
        TL_COLUMN("told_on", "told", DATE, .sparse = true),                                        \
        TL_COLUMN("dispute", "dispute", NUMBER, .in = TL_IN_JSON),                                 \
        TL_COLUMN("tradeline", "tradeline", TEXT, .in = TL_IN_JSON),                               \
        TL_COLUMN("answer_leaf", "record of the answer", LEAF, .in = TL_IN_JSON), OWN_NUMBERS

static const struct tl_column list_columns[] = {DISPUTE_COLUMNS, TL_COLUMN_END};
const struct tl_shape tl_bureau_disputes_shape = {
    "metro2.acdv", "Bureau disputes", {{.list = true, .columns = list_columns}}};

static const struct tl_column done_columns[] = {
    DISPUTE_COLUMNS, TL_COLUMN("height", "final at height", NUMBER), TL_COLUMN_END};
const struct tl_shape tl_bureau_dispute_done_shape = {
    "metro2.acdv.done", "Bureau dispute", {{.columns = done_columns}}};

static const struct tl_column show_columns[] = {
    DISPUTE_COLUMNS,
    TL_COLUMN("corrected_minor", "balance lowered by", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("vault", "papers", WORD),
    TL_COLUMN("code", "dispute code", TEXT, .personal = true),
    TL_COLUMN("words", "the consumer's words", PROSE, .personal = true),
    TL_COLUMN_END};
static const struct tl_column document_columns[] = {
    TL_COLUMN("document", "document", NUMBER),
    TL_COLUMN("name", "name", TEXT, .personal = true),
    TL_COLUMN("bytes", "bytes", NUMBER),
    TL_COLUMN("received_on", "received", DATE),
    TL_COLUMN("commitment", "commitment", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column correction_columns[] = {
    TL_COLUMN("field", "field", TEXT), TL_COLUMN("value", "corrected to", TEXT, .personal = true),
    TL_COLUMN_END};
const struct tl_shape tl_bureau_dispute_shape = {
    "metro2.acdv.show",
    "Bureau dispute",
    {{.columns = show_columns},
     {.key = "documents", .title = "Documents", .list = true, .columns = document_columns},
     {.key = "corrections", .title = "Corrections", .list = true, .columns = correction_columns}}};

static const char *const state_words[] = {"open", "to_tell", "all"};
const struct tl_names tl_dispute_state_names = {state_words, TL_COUNT(state_words)};

/* ---- which tradeline ---- */

/* Without a side file, an account is reported under the first 30 digits of its case's id. */
static bool find_by_default_number(struct tl_casebook *book, const char *number, struct tl_id *id)
{
    enum { DIGITS = 30 };
    char from[DIGITS + 1] = "";

    if (strlen(number) != DIGITS || strspn(number, "0123456789abcdefABCDEF") != DIGITS)
        return false;
    for (size_t i = 0; i < DIGITS; i++)
        from[i] = (char)tolower((unsigned char)number[i]);
    TL_TEXT(until, "%sff", from);
    TL_FIRST_ROW (row, book->db, "SELECT case_id FROM leaf WHERE case_id BETWEEN ? AND ? LIMIT 1",
                  TL_VALUES(from, until))
        return tl_unhex(id->b, sizeof id->b, tl_cell_chars(tl_row_cell(row, "case_id")));
    return false;
}

/* A bureau knows a tradeline by the number in the records that it has received.  TL_ERR_NOT_FOUND:
 * another way may still find it. */
static enum tl_status find_received(struct tl_workspace *ws,
                                    const struct tl_disputed_tradeline *tradeline,
                                    struct tl_disputed *out, struct tl_why *why)
{
    struct tl_tradeline_name found;
    enum tl_status status;

    if (tradeline->name.map != NULL || tl_member_bureau_role(ws) == TL_NO_BUREAU)
        return TL_ERR_NOT_FOUND;
    status = tl_tradeline_find(ws, tradeline->name.name, tradeline->furnisher, &found, why);
    if (status == TL_OK) {
        out->case_id = found.case_id;
        TL_COPY(out->furnisher, found.furnisher);
    } else if (status == TL_ERR_NOT_FOUND) {
        *why = (struct tl_why){0};
    }
    return status;
}

enum tl_status tl_disputed_find(struct tl_workspace *ws,
                                const struct tl_disputed_tradeline *tradeline,
                                struct tl_disputed *out, struct tl_why *why)
{
    enum { ID_DIGITS = 2 * TL_ID_BYTES };
    const char *text = tradeline->name.name;
    const bool has_id = strspn(text, "0123456789abcdef") == ID_DIGITS &&
                        (text[ID_DIGITS] == '\0' || text[ID_DIGITS] == '-');
    const char *furnisher = tradeline->furnisher != NULL ? tradeline->furnisher : "";
    struct tl_casebook *book;
    enum tl_status status;

    if (has_id && text[ID_DIGITS] == '-' && furnisher[0] == '\0')
        furnisher = text + ID_DIGITS + 1;
    if (!TL_FITS(out->furnisher, "%s", furnisher))
        return tl_why_field(why, TL_ERR_USAGE, "furnisher", "there is no member '%s'",
                            TL_BRIEF(40, furnisher));
    if (has_id) {
        TL_TEXT(id, "%.*s", ID_DIGITS, text);

        return tl_workspace_case(ws, &(struct tl_case_name){.name = id}, &out->case_id, why);
    }
    status = find_received(ws, tradeline, out, why);
    if (status != TL_ERR_NOT_FOUND)
        return status;
    status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK || find_by_default_number(book, text, &out->case_id))
        return status;
    return tl_workspace_case(ws, &tradeline->name, &out->case_id, why);
}

struct tl_id tl_dispute_case(const struct tl_json *row)
{
    struct tl_id id = {};

    if (!tl_unhex(id.b, sizeof id.b, tl_json_get_str(row, "case")))
        return (struct tl_id){};
    return id;
}

/* ---- rows ---- */

/* Before rules 18 no record states the deadline, so it is worked out from the case. */
static int32_t older_due_on(struct tl_casebook *book, const struct tl_db_row *row, uint32_t rules)
{
    int32_t due_on = TL_DATE_NONE;

    TL_CASE_OF (c, book, *tl_row_cell(row, "case_id")) {
        const struct tl_policy *policy = tl_book_policy(book, &c->policy);
        struct tl_facets *facets = tl_mem_new(1, sizeof *facets);
        struct tl_list disputes = c->disputes;
        struct tl_open_dispute dispute;
        enum tl_law rule;

        tl_facets_read(facets, c->facets);
        facets->fixes = tl_law_fixes(rules);
        while (policy != NULL && tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
            if (dispute.leaf == (uint64_t)tl_row_int(row, "leaf"))
                due_on = tl_law_dispute_due(policy, c, facets, &dispute, &rule);
        tl_mem_free(facets);
    }
    return due_on;
}

static struct tl_json *row_of(struct tl_casebook *book, const struct tl_db_row *row, uint32_t rules)
{
    static const char *const texts[] = {"control",      "reason",  "bureau",      "furnisher",
                                        "received_on",  "outcome", "answered_on", "unverified_on",
                                        "certified_on", "tell_by", "told_on"};
    const char *id = tl_cell_chars(tl_row_cell(row, "case_id"));
    const bool open = tl_row_cell(row, "outcome")->kind == TL_CELL_NONE;
    int32_t due_on = tl_book_date(*tl_row_cell(row, "due_on"), TL_DATE_NONE);
    struct tl_json *shown = TL_OBJECT(TL_INT("dispute", tl_row_int(row, "leaf")),
                                      TL_INT("leaf", tl_row_int(row, "leaf")), TL_STR("case", id));

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        if (tl_row_cell(row, texts[i])->kind == TL_CELL_TEXT)
            tl_json_set(shown, texts[i], tl_json_text(tl_row_bytes(row, texts[i])));
    const char *furnisher = tl_json_get_str(shown, "furnisher");
    TL_TEXT(tradeline, "%s%s%s", id, furnisher[0] != '\0' ? "-" : "", furnisher);

    tl_json_set_str(shown, "tradeline", tradeline);
    tl_json_set_nonzero(shown, "answer_leaf", tl_row_int(row, "answer_leaf"));
    if (open && tl_row_cell(row, "status_leaf")->kind == TL_CELL_NONE)
        due_on = older_due_on(book, row, rules);
    tl_json_set_day(shown, "due_on", due_on);
    if (open && due_on != TL_DATE_NONE && book->closed_on != TL_DATE_NONE)
        tl_json_set_int(shown, "days_left", (int64_t)due_on - book->closed_on);
    if (book->client != NULL)
        tl_casebook_own(book, shown);
    return shown;
}

/* A part of `of` that is empty matches every dispute. */
static enum tl_status list(struct tl_casebook *book, uint32_t rules, enum tl_dispute_state state,
                           const struct tl_disputed *of, struct tl_json *rows, struct tl_why *why)
{
    static const char *const conditions[] = {[TL_DISPUTES_OPEN] = "outcome IS NULL",
                                             [TL_DISPUTES_TO_TELL] =
                                                 "tell_by IS NOT NULL AND told_on IS NULL",
                                             [TL_DISPUTES_ALL] = "1 = 1"};
    const bool any = tl_id_is_zero(&of->case_id);
    TL_TEXT(sql,
            "SELECT * FROM bureau_dispute WHERE %s AND case_id %s ? AND ? IN ('', furnisher)"
            " ORDER BY leaf",
            conditions[state], any ? "<>" : "=");

    TL_EACH_ROW (row, book->db, sql, TL_VALUES(TL_ID_TEXT(&of->case_id), of->furnisher))
        tl_json_add(rows, row_of(book, row, rules));
    return tl_casebook_status(book, why);
}

static enum tl_status filter_read(struct tl_workspace *ws,
                                  const struct tl_disputed_tradeline *named,
                                  struct tl_disputed *out, struct tl_why *why)
{
    if (named->name.name != NULL)
        return tl_disputed_find(ws, named, out, why);
    if (named->furnisher != NULL && !TL_FITS(out->furnisher, "%s", named->furnisher))
        return tl_why_field(why, TL_ERR_USAGE, "furnisher", "there is no member '%s'",
                            TL_BRIEF(40, named->furnisher));
    return TL_OK;
}

enum tl_status tl_bureau_dispute_list(struct tl_workspace *ws,
                                      const struct tl_dispute_filter *filter, struct tl_sink *sink,
                                      struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_disputed of = {};
    struct tl_casebook *book = NULL;
    struct tl_casebook made;
    struct tl_past_source past;
    struct tl_client *client = NULL;
    struct tl_why absent = {0};
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK)
        status = filter_read(ws, &filter->tradeline, &of, why);
    if (status == TL_OK && filter->source.height == 0 && filter->source.memory_mib == 0)
        status = tl_workspace_book_if_any(ws, &book, &absent, why);
    if (status == TL_OK)
        status = book != NULL ? tl_book_policies_read(book, why)
                              : tl_workspace_past(ws, &filter->source, &past, why);
    if (status == TL_OK && book == NULL) {
        status = tl_book_made(&made, &past, ws->config.temp_dir, why);
        book = status == TL_OK ? &made : NULL;
    }
    if (status == TL_OK)
        status = list(book, tl_names(client)->rules, filter->state, &of, rows, why);
    if (book == &made)
        tl_casebook_close(&made);
    return tl_emit_if_ok(status, sink, &tl_bureau_disputes_shape, &rows, why);
}

/* ---- one dispute ---- */

/* An open dispute of the member's own comes before any other of that number. */
static enum tl_status find_by_control(struct tl_workspace *ws, struct tl_casebook *book,
                                      const struct tl_dispute_name *name, int64_t *leaf,
                                      struct tl_why *why)
{
    const char *self = tl_workspace_self(ws);
    struct tl_disputed of;
    int64_t best = 0;
    const enum tl_status status = tl_disputed_find(ws, &name->tradeline, &of, why);

    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, book->db,
                 "SELECT leaf, CASE WHEN outcome IS NULL THEN 0 ELSE 1 END + CASE WHEN ? IN"
                 " (bureau, furnisher) THEN 0 ELSE 2 END AS place FROM bureau_dispute WHERE"
                 " case_id = ? AND control = ? AND ? IN ('', bureau) ORDER BY place, leaf DESC",
                 TL_VALUES(self, TL_ID_TEXT(&of.case_id), name->control,
                           name->bureau != NULL ? name->bureau : "")) {
        if (*leaf >= 0 && best == 0 && tl_row_int(row, "place") == 0)
            return tl_why_field(why, TL_ERR_USAGE, "bureau",
                                "two bureaus use that control number; name the bureau");
        if (*leaf >= 0)
            break;
        *leaf = tl_row_int(row, "leaf");
        best = tl_row_int(row, "place");
    }
    return TL_OK;
}

enum tl_status tl_dispute_row(struct tl_workspace *ws, const struct tl_dispute_name *name,
                              struct tl_json **out, struct tl_why *why)
{
    int64_t leaf = name->dispute != 0 ? (int64_t)name->dispute : -1;
    struct tl_json *found = NULL;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK && leaf < 0)
        status = find_by_control(ws, book, name, &leaf, why);
    if (status == TL_OK)
        status = tl_book_policies_read(book, why);
    if (status != TL_OK)
        return status;
    TL_FEW_ROWS (row, book->db, "SELECT * FROM bureau_dispute WHERE leaf = ?", TL_VALUES(leaf))
        found = row_of(book, row, tl_names(book->client)->rules);
    status = tl_casebook_status(book, why);
    if (status == TL_OK && found == NULL)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "dispute", "there is no such dispute");
    if (status == TL_OK)
        *out = found;
    else
        tl_json_free(found);
    return status;
}

static enum tl_status paper_get(struct tl_client *client, const struct tl_id *id, const char *hex,
                                const char *purpose, struct tl_document_file *file,
                                struct tl_why *why)
{
    struct tl_hash commitment;
    struct tl_hash found;
    enum tl_status status;

    if (!tl_unhex(commitment.b, sizeof commitment.b, hex))
        return tl_why_set(why, TL_ERR_CORRUPT, "the reporting database is damaged");
    status = tl_shared_document_get(client, id, &commitment, purpose, file, why);
    if (status != TL_OK)
        return status;
    tl_document_commit(&found, &file->salt, file->content);
    return tl_hash_eq(&found, &commitment)
               ? TL_OK
               : tl_why_set(why, TL_ERR_PROOF, "the node's file does not match its commitment");
}

enum tl_status tl_dispute_paper(struct tl_client *client, const struct tl_id *id,
                                const char *commitment, const char *purpose, struct tl_json **out,
                                struct tl_why *why)
{
    struct tl_document_file file = {};
    const enum tl_status status = paper_get(client, id, commitment, purpose, &file, why);
    struct tl_json *value = status == TL_OK ? tl_json_try(file.content) : NULL;

    if (status != TL_OK)
        return status;
    if (value == NULL)
        return tl_why_set(why, TL_ERR_ENCODING, "a document of the dispute is not JSON");
    *out = value;
    return TL_OK;
}

/* Gives the caller the bodies of the dispute's ACDV_DOCUMENT entries, each with its `date`. */
static struct tl_json *papers_of(struct tl_casebook *book, const struct tl_json *dispute)
{
    struct tl_json *papers = tl_json_array();

    TL_EACH_ROW (
        row, book->db,
        "SELECT l.leaf, l.date, l.body FROM leaf d JOIN leaf l ON l.case_id = d.case_id AND"
        " l.author = d.author WHERE d.leaf = ? AND l.leaf > d.leaf AND l.leaf < ? AND"
        " l.type = 'ACDV_DOCUMENT' AND l.void = 0 ORDER BY l.leaf",
        TL_VALUES(tl_json_get_int(dispute, "leaf"),
                  tl_json_get_int_or(dispute, "answer_leaf", INT64_MAX))) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));

        if (body != NULL &&
            strcmp(tl_json_get_str(body, "control"), tl_json_get_str(dispute, "control")) == 0) {
            tl_json_set(body, "date", tl_json_text(tl_row_bytes(row, "date")));
            tl_json_add(papers, body);
        } else {
            tl_json_free(body);
        }
    }
    return papers;
}

struct dispute_reader {
    struct tl_casebook *book;
    const char *purpose;
    struct tl_json *head;
    struct tl_json *names; /* of the files, by commitment */
    struct tl_why *why;
};

/* A paper that is missing is no failure, so that the rest of the dispute can still be read. */
static enum tl_status paper_read(const struct dispute_reader *r, const char *commitment,
                                 struct tl_json **out)
{
    const struct tl_id id = tl_dispute_case(r->head);
    enum tl_status status;

    if (r->purpose == NULL)
        return TL_OK;
    status = tl_dispute_paper(r->book->client, &id, commitment, r->purpose, out, r->why);
    if (status != TL_ERR_NOT_FOUND && status != TL_ERR_DENIED && status != TL_ERR_ENCODING)
        return status;
    tl_json_set_str(r->head, "vault", status == TL_ERR_NOT_FOUND ? "awaited" : "unavailable");
    *r->why = (struct tl_why){0};
    return TL_OK;
}

static enum tl_status statement_read(const struct dispute_reader *r, const struct tl_json *paper)
{
    struct tl_json *said = NULL;
    const enum tl_status status = paper_read(r, tl_json_get_str(paper, "document"), &said);
    const char *before = tl_json_get_str(r->head, "words");
    const char *more = tl_json_get_str(said, "words");
    TL_TEXT(words, "%s%s%s", before, before[0] != '\0' && more[0] != '\0' ? "\n\n" : "", more);

    tl_json_set_filled(r->head, "words", words);
    tl_json_set_given(r->head, "code", tl_json_get_chars(said, "code"));
    if (tl_json_is_object(tl_json_get(said, "names")))
        tl_json_merge(r->names, tl_json_get(said, "names"));
    tl_json_free(said);
    return status;
}

static enum tl_status papers_read(const struct dispute_reader *r, struct tl_json *documents)
{
    struct tl_json *papers = papers_of(r->book, r->head);
    enum tl_status status = TL_OK;

    TL_EACH_ITEM (paper, papers)
        if (status == TL_OK && tl_json_has_str(paper, "part", "statement"))
            status = statement_read(r, paper);
    TL_EACH_ITEM (paper, papers) {
        const char *commitment = tl_json_get_str(paper, "document");

        if (tl_json_has_str(paper, "part", "evidence"))
            tl_json_add(documents,
                        TL_OBJECT(TL_INT("document", (int64_t)tl_json_count(documents) + 1),
                                  TL_STR("name", tl_json_get_str(r->names, commitment)),
                                  TL_INT("bytes", tl_json_get_int(paper, "bytes")),
                                  TL_STR("received_on", tl_json_get_str(paper, "date")),
                                  TL_STR("commitment", commitment)));
    }
    tl_json_free(papers);
    return status;
}

static enum tl_status answer_read(const struct dispute_reader *r, struct tl_json *corrections)
{
    const int64_t leaf = tl_json_get_int_or(r->head, "answer_leaf", -1);
    struct tl_json *fields = NULL;
    struct tl_json *body = NULL;
    enum tl_status status = TL_OK;

    TL_FIRST_ROW (row, r->book->db, "SELECT body FROM leaf WHERE leaf = ?", TL_VALUES(leaf))
        body = tl_book_body(r->book, tl_row_cell(row, "body"), leaf);
    if (tl_json_has_str(r->head, "outcome", "modified") &&
        tl_json_get_int(body, "corrected_minor") != 0)
        TL_SET(r->head, TL_INT("corrected_minor", tl_json_get_int(body, "corrected_minor")),
               TL_INT("currency", TL_USD));
    if (tl_json_get_int(body, "bytes") != 0)
        status = paper_read(r, tl_json_get_str(body, "corrections"), &fields);
    TL_EACH_ITEM (one, fields)
        tl_json_add(corrections, TL_OBJECT(TL_STR("field", tl_json_get_str(one, "field")),
                                           TL_STR("value", tl_json_get_str(one, "value"))));
    tl_json_free(fields);
    tl_json_free(body);
    return status;
}

enum tl_status tl_bureau_dispute_show(struct tl_workspace *ws, const struct tl_dispute_name *name,
                                      const char *purpose, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *parts[] = {NULL, tl_json_array(), tl_json_array()};
    enum tl_status status = tl_dispute_row(ws, name, &parts[0], why);
    const struct dispute_reader r = {&ws->book, purpose, parts[0], tl_json_object(), why};

    if (status == TL_OK && purpose != NULL)
        tl_json_set_str(r.head, "vault", "here");
    if (status == TL_OK)
        status = papers_read(&r, parts[1]);
    if (status == TL_OK)
        status = answer_read(&r, parts[2]);
    if (status == TL_OK)
        status = tl_casebook_status(r.book, why);
    tl_json_free(r.names);
    return tl_emit_if_ok(status, sink, &tl_bureau_dispute_shape, parts, why);
}

enum tl_status tl_bureau_dispute_document(struct tl_workspace *ws,
                                          const struct tl_dispute_name *name, uint32_t number,
                                          const char *purpose, FILE *to, struct tl_why *why)
{
    struct tl_json *documents = tl_json_array();
    struct dispute_reader r = {.book = &ws->book, .why = why};
    struct tl_document_file file = {};
    enum tl_status status = tl_dispute_row(ws, name, &r.head, why);
    const struct tl_id id = tl_dispute_case(r.head);

    if (status == TL_OK)
        status = papers_read(&r, documents);
    if (status == TL_OK && (number == 0 || number > tl_json_count(documents)))
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "document", "the dispute has no document %u",
                              (unsigned)number);
    if (status == TL_OK)
        status = paper_get(r.book->client, &id,
                           tl_json_get_str(tl_json_at(documents, number - 1u), "commitment"),
                           purpose, &file, why);
    tl_json_free(documents);
    tl_json_free(r.head);
    if (status != TL_OK)
        return status;
    (void)fwrite(file.content.ptr, 1, file.content.len, to);
    return tl_emit_flush(to, why);
}

/* ---- what waits for a certification ---- */

static const struct tl_column barred_columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1), TL_COLUMN("fraud", "deleted as fraud", FLAG),
    TL_COLUMN("to_delete", "deletion not sent yet", FLAG), OWN_NUMBERS, TL_COLUMN_END};
const struct tl_shape tl_barred_tradelines_shape = {
    "metro2.barred",
    "Deleted after a dispute or identity theft",
    {{.list = true,
      .empty = "no deleted item waits for a certification",
      .columns = barred_columns}}};

/* A buyer or a later agency has seen no dispute of the debt, so every case is looked at. */
enum tl_status tl_barred_tradelines(struct tl_workspace *ws, struct tl_sink *sink,
                                    struct tl_why *why)
{
    struct tl_json *rows = tl_json_array();
    struct tl_casebook *book;
    struct tl_member member;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return tl_emit_if_ok(status, sink, &tl_barred_tradelines_shape, &rows, why);
    const uint32_t self =
        (uint32_t)tl_genesis_find(tl_names(book->client), tl_bytes_str(ws->key.member), &member);

    TL_EACH_ROW (row, book->db,
                 "SELECT case_id, record FROM case_now WHERE party <> 0 AND debt_class = 'consumer'"
                 " AND record IS NOT NULL ORDER BY case_id",
                 NULL, 0) {
        struct tl_json *shown;
        struct tl_case c;

        if (!tl_book_case_read(book, row, "record", &c))
            break;
        const bool stands = (c.tradelines & tl_member_bit(self)) != 0;

        if (!tl_tradeline_barred(&c, self) || (!stands && c.owner != self && c.holder != self))
            continue;
        shown = TL_OBJECT(TL_STR("case", TL_ID_TEXT(&c.id)), TL_BOOL("fraud", c.fraud_by != 0),
                          TL_BOOL("to_delete", stands));
        tl_casebook_own(book, shown);
        tl_json_add(rows, shown);
    }
    return tl_emit_if_ok(tl_casebook_status(book, why), sink, &tl_barred_tradelines_shape, &rows,
                         why);
}

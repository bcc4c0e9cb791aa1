/* What was furnished in each cycle and what the bureaus answered, from the reporting database. */
#include "tl/bureaus.h"
#include "tl/check.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/faults.h"
#include "records/labels.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/facets.h"

#define DAYS_BACK  740
#define CODE_MAX   32u
#define CODE_CHARS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_."
/* A furnisher records the answer of a bureau outside the ledger, with "YYYYMM CODE" as the note. */
#define ACCEPTED_ACT "bureau_accepted"
#define REJECTED_ACT "bureau_rejected"

enum kind { REPORT, DELETION, ACCEPTANCE, REJECTION };

/* A record; after folding, a tradeline with its answer. */
struct line {
    struct tl_id case_id;
    uint64_t leaf;
    int64_t balance_minor;
    uint32_t cycle;
    int author; /* a member's place; negative: not known */
    int rejected_by;
    uint8_t kind;
    uint8_t status;
    bool accepted;
    char code[CODE_MAX + 1u]; /* not empty: it is rejected */
};

struct lines {
    struct tl_casebook *book;
    uint32_t cycle; /* 0: all */
    int bureau;     /* the own member's place, if it is one; else negative */
    struct line *at;
    size_t count;
    size_t cap;
};

static int place_of(const struct tl_casebook *book, struct tl_bytes id)
{
    struct tl_member member;

    return id.len > 0 ? tl_genesis_find(book->names, id, &member) : -1;
}

/* A bureau gets a case with its first report, and the authors of a case's past are not known. */
static int furnisher_of(const struct tl_cell *record)
{
    struct tl_facet facet;
    struct tl_case c;

    return record->kind == TL_CELL_BLOB && tl_case_decode(&c, record->bytes) == TL_OK &&
                   tl_list_next(&c.facets, &tl_facet_record, &facet) &&
                   facet.furnisher < TL_MEMBERS_MAX
               ? facet.furnisher
               : -1;
}

static enum kind kind_of(struct tl_bytes type)
{
    return tl_bytes_eq(type, tl_bytes_str("FURNISH_DELETE"))  ? DELETION
           : tl_bytes_eq(type, tl_bytes_str("BUREAU_ACK"))    ? ACCEPTANCE
           : tl_bytes_eq(type, tl_bytes_str("BUREAU_REJECT")) ? REJECTION
                                                              : REPORT;
}

static void take_note(struct line *line, const struct tl_json *body)
{
    const char *note = tl_json_get_str(body, "note");
    const size_t digits = strspn(note, "0123456789");

    line->kind = tl_json_has_str(body, "act", REJECTED_ACT) ? REJECTION : ACCEPTANCE;
    if (digits == 6 && (line->kind == REJECTION || tl_json_has_str(body, "act", ACCEPTED_ACT)))
        line->cycle = (uint32_t)strtoul(note, NULL, 10);
    if (line->kind == REJECTION)
        TL_SHORTEN(line->code, "%s", note[digits] == ' ' ? note + digits + 1u : "?");
}

/* case_id, leaf, type, author, date, body, record */
static void take(struct lines *l, const struct tl_db_row *row)
{
    struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
    struct line line = {.leaf = (uint64_t)tl_row_int(row, "leaf"),
                        .balance_minor = tl_json_get_int(body, "balance_minor"),
                        .cycle = (uint32_t)tl_json_get_int(body, "cycle"),
                        .author = place_of(l->book, row->cell[3].bytes),
                        .kind = (uint8_t)kind_of(tl_row_bytes(row, "type")),
                        .status = (uint8_t)tl_json_get_int(body, "account_status")};
    int32_t day;

    if (line.kind == DELETION && tl_date_parse(tl_row_bytes(row, "date"), &day))
        line.cycle = (uint32_t)(tl_date_to_civil(day).year * 100 + tl_date_to_civil(day).month);
    if (line.kind == REJECTION)
        TL_SHORTEN(line.code, "%s",
                   tl_json_get_str(body, "code")[0] != '\0' ? tl_json_get_str(body, "code") : "?");
    if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("RECORD")))
        take_note(&line, body);
    if (line.author < 0 && line.kind == REPORT)
        line.author = furnisher_of(&row->cell[6]);
    tl_json_free(body);
    if ((l->cycle != 0 && line.cycle != l->cycle) ||
        !tl_cell_to_case(&line.case_id, tl_row_cell(row, "case_id")))
        return;
    TL_APPEND(l->at, l->count, l->cap, line);
}

TL_ORDER(by_case, struct line, TL_ASC(cycle), TL_ASC(case_id), TL_ASC(leaf));
TL_ORDER(by_file, struct line, TL_DESC(cycle), TL_ASC(author),
         TL_COMPARE(a->code[0] == '\0', b->code[0] == '\0'), TL_ASC(leaf));

/* One bureau's acceptance does not end another's rejection. */
static void take_answer(struct line *line, const struct line *answer)
{
    if (answer->kind == ACCEPTANCE && line->code[0] != '\0' && line->rejected_by != answer->author)
        return;
    line->accepted = answer->kind == ACCEPTANCE;
    line->rejected_by = answer->author;
    memcpy(line->code, answer->code, sizeof line->code);
}

/* Leaves each furnisher's last report of a case in a cycle. */
static void fold(struct lines *l)
{
    size_t kept = 0;

    for (size_t i = 0; i < l->count; i++) {
        const struct line one = l->at[i];
        const bool same = kept > 0 && l->at[kept - 1u].cycle == one.cycle &&
                          memcmp(l->at[kept - 1u].case_id.b, one.case_id.b, TL_ID_BYTES) == 0;

        if (one.kind < ACCEPTANCE) {
            kept += !same || l->at[kept - 1u].author != one.author;
            l->at[kept - 1u] = one;
        } else if (same && (l->bureau < 0 || one.author == l->bureau)) {
            take_answer(&l->at[kept - 1u], &one);
        }
    }
    l->count = kept;
}

/* The caller frees l->at. */
static enum tl_status lines_read(struct lines *l, struct tl_workspace *ws, struct tl_why *why)
{
    enum tl_status status = tl_workspace_book(ws, &l->book, why);
    struct tl_member own;

    if (status != TL_OK)
        return status;
    l->bureau = tl_genesis_find(l->book->names, tl_bytes_str(ws->key.member), &own);
    if (l->bureau >= 0 && (own.roles & TL_ROLE_BUREAU) == 0)
        l->bureau = -1;
    TL_EACH_ROW (
        row, l->book->db,
        "SELECT l.case_id, l.leaf, l.type, coalesce(l.author, ''), l.date, l.body, CASE WHEN"
        " l.author IS NULL THEN c.record END FROM leaf l LEFT JOIN case_now c ON c.case_id ="
        " l.case_id WHERE l.void = 0 AND l.date >= ? AND (l.type IN ('FURNISHED',"
        " 'FURNISH_CORRECT', 'FURNISH_DELETE', 'BUREAU_ACK', 'BUREAU_REJECT') OR (l.type ="
        " 'RECORD' AND l.body LIKE '%bureau_%'))",
        TL_VALUES(TL_DATE(l->book->closed_on - DAYS_BACK)))
        take(l, row);
    if (l->count > 0) {
        TL_SORT(l->at, l->count, by_case);
        fold(l);
        TL_SORT(l->at, l->count, by_file);
    }
    return tl_casebook_status(l->book, why);
}

/* ---- files ---- */

static struct tl_json *file_row(const struct lines *l, size_t *at)
{
    const struct line *first = &l->at[*at];
    struct tl_json *row = tl_json_object();
    struct tl_member member = {.roles = 0};
    int64_t count[4] = {0};

    for (; *at < l->count && l->at[*at].cycle == first->cycle && l->at[*at].author == first->author;
         ++*at) {
        count[l->at[*at].kind]++;
        count[ACCEPTANCE] += l->at[*at].accepted;
        count[REJECTION] += l->at[*at].code[0] != '\0';
    }
    if (first->author >= 0 && tl_genesis_member(l->book->names, (uint32_t)first->author, &member))
        tl_json_set(row, "furnisher", tl_json_text(member.id));
    TL_SET(row, TL_INT("cycle", first->cycle), TL_INT("reported", count[REPORT]),
           TL_INT("deleted", count[DELETION]), TL_INT("accepted", count[ACCEPTANCE]),
           TL_INT("rejected", count[REJECTION]));
    return row;
}

enum tl_status tl_bureau_files(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct lines l = {.cycle = 0};
    const enum tl_status status = lines_read(&l, ws, why);

    if (status == TL_OK)
        *out = tl_json_array();
    for (size_t at = 0; status == TL_OK && at < l.count;)
        tl_json_add(*out, file_row(&l, &at));
    tl_mem_free(l.at);
    return status;
}

static enum tl_status file_read(struct lines *l, struct tl_workspace *ws,
                                const struct tl_bureau_file *file, struct tl_why *why)
{
    size_t kept = 0;
    enum tl_status status;
    int furnisher;

    *l = (struct lines){.cycle = file->cycle};
    if (file->cycle == 0 || file->furnisher == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "cycle", "give the month and the furnisher");
    status = lines_read(l, ws, why);
    if (status != TL_OK)
        return status;
    furnisher = place_of(l->book, tl_bytes_str(file->furnisher));
    for (size_t i = 0; i < l->count; i++)
        if (l->at[i].author == furnisher)
            l->at[kept++] = l->at[i];
    l->count = kept;
    return TL_OK;
}

static struct tl_json *line_row(struct tl_casebook *book, const struct line *line)
{
    struct tl_json *row =
        TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(line->case_id.b, TL_ID_BYTES))));

    tl_casebook_own(book, row);
    TL_SET(row, TL_INT("status", line->status), TL_INT("balance_minor", line->balance_minor),
           TL_BOOL("deleted", line->kind == DELETION), TL_BOOL("accepted", line->accepted),
           TL_FILLED("code", line->code), TL_INT("leaf", (int64_t)line->leaf));
    return row;
}

enum tl_status tl_bureau_tradelines(struct tl_workspace *ws, const struct tl_bureau_file *file,
                                    size_t first, size_t limit, struct tl_json **out,
                                    struct tl_why *why)
{
    struct lines l;
    const enum tl_status status = file_read(&l, ws, file, why);

    if (status == TL_OK)
        *out = tl_json_array();
    for (size_t i = first; status == TL_OK && i < l.count && i - first < limit; i++)
        tl_json_add(*out, line_row(l.book, &l.at[i]));
    tl_mem_free(l.at);
    return status;
}

/* ---- answers ---- */

static bool is_meant(const struct tl_bureau_answer_request *request, const struct line *line)
{
    if (line->kind == DELETION)
        return false;
    return request->case_id != NULL ? strcmp(TL_ID_TEXT(&line->case_id), request->case_id) == 0
                                    : !line->accepted && line->code[0] == '\0';
}

static enum tl_status answer_add(struct tl_submitter *submitter, const struct lines *l,
                                 const struct line *line, const char *code, struct tl_why *why)
{
    uint8_t memory[512];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    const struct tl_body_bureau body = {.cycle = line->cycle,
                                        .code = tl_bytes_str(code != NULL ? code : "")};
    struct tl_entry entry = {.type = code != NULL ? TL_ENTRY_BUREAU_REJECT : TL_ENTRY_BUREAU_ACK,
                             .case_id = line->case_id,
                             .value_date = tl_today()};
    char ref[64];
    struct tl_body_record told = {.act = tl_bytes_str(code != NULL ? REJECTED_ACT : ACCEPTED_ACT)};

    /* A changed answer is no repeat of the one before. */
    TL_FORMAT(ref, "metro2 %06" PRIu32 " r%" PRIu64, line->cycle, l->book->next);
    entry.ext_ref = tl_bytes_str(ref);
    TL_TEXT(note, "%06" PRIu32 "%s%s", line->cycle, code != NULL ? " " : "",
            code != NULL ? code : "");
    told.note = tl_bytes_str(note);
    if (l->bureau < 0)
        entry.type = TL_ENTRY_RECORD;
    if (!tl_entry_encode(&out, &entry, l->bureau < 0 ? (const void *)&told : &body))
        return tl_why_set(why, TL_ERR_RANGE, "an entry does not fit");
    return tl_submitter_add(submitter, tl_buf_bytes(&out), why);
}

static enum tl_status answers_send(const struct lines *l,
                                   const struct tl_bureau_answer_request *request,
                                   struct tl_why *why)
{
    struct tl_submitter *submitter = NULL;
    size_t sent = 0;
    enum tl_status status;

    TL_CHECK(l->book != NULL);
    status = tl_submitter_open(&submitter, l->book->client, 256, why);
    for (size_t i = 0; i < l->count && status == TL_OK; i++) {
        if (!is_meant(request, &l->at[i]))
            continue;
        status = answer_add(submitter, l, &l->at[i], request->code, why);
        sent++;
    }
    if (status == TL_OK && sent == 0)
        status = tl_why_set(why, TL_ERR_USAGE, "no such tradeline waits for an answer");
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, why);
    if (status == TL_OK)
        status = tl_submitter_verdict(submitter, why);
    if (submitter != NULL)
        tl_submitter_close(submitter);
    return status;
}

enum tl_status tl_bureau_answer(struct tl_workspace *ws,
                                const struct tl_bureau_answer_request *request, struct tl_why *why)
{
    const char *code = request->code;
    struct lines l;
    enum tl_status status;

    /* It goes on the ledger, so it is no place for a sentence about a person. */
    if (code != NULL &&
        (code[0] == '\0' || strlen(code) > CODE_MAX || code[strspn(code, CODE_CHARS)] != '\0'))
        return tl_why_field(why, TL_ERR_USAGE, "code",
                            "give the bureau's code: up to %u letters, digits and dashes",
                            CODE_MAX);
    status = file_read(&l, ws, &request->file, why);
    if (status == TL_OK)
        status = answers_send(&l, request, why);
    tl_mem_free(l.at);
    return status;
}

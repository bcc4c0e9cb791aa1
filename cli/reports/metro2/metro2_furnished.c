/* What was furnished in each cycle and what the bureaus answered, from the reporting database. */
#include "tl/bureaus.h"
#include "tl/check.h"

#include "metro2_delivery.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/faults.h"
#include "records/labels.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/basics.h"
#include "tl/facets.h"
#include "tl/order.h"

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
    int32_t on;
    uint32_t bureaus; /* that a report names; 0: all */
    int author;       /* a member's place; negative: not known */
    int furnisher;    /* that an answer names; negative: whoever reported last */
    int rejected_by;
    uint8_t kind;
    uint8_t status;
    bool accepted;
    bool missing;             /* this bureau lacks its record */
    char code[CODE_MAX + 1u]; /* not empty: it is rejected */
};

struct lines {
    struct tl_metro2_office office;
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

/* A negative `bureau` is any. */
static bool is_for(const struct line *report, int bureau)
{
    return bureau < 0 || report->bureaus == 0 || (report->bureaus >> bureau & 1u) != 0;
}

/* case_id, leaf, type, author, date, body, record */
static void take(struct lines *l, const struct tl_db_row *row)
{
    struct tl_json *body = tl_json_try(tl_row_bytes(row, "body"));
    struct line line = {.leaf = (uint64_t)tl_row_int(row, "leaf"),
                        .balance_minor = tl_json_get_int(body, "balance_minor"),
                        .cycle = (uint32_t)tl_json_get_int(body, "cycle"),
                        .on = tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE),
                        .bureaus = (uint32_t)tl_json_get_int(body, "bureaus"),
                        .author = place_of(l->book, row->cell[3].bytes),
                        .furnisher =
                            place_of(l->book, tl_bytes_str(tl_json_get_str(body, "furnisher"))),
                        .kind = (uint8_t)kind_of(tl_row_bytes(row, "type")),
                        .status = (uint8_t)tl_json_get_int(body, "account_status")};

    if (line.kind == DELETION && line.on != TL_DATE_NONE)
        line.cycle =
            (uint32_t)(tl_date_to_civil(line.on).year * 100 + tl_date_to_civil(line.on).month);
    if (line.kind == REJECTION)
        TL_SHORTEN(line.code, "%s",
                   tl_json_get_str(body, "code")[0] != '\0' ? tl_json_get_str(body, "code") : "?");
    if (tl_bytes_eq(tl_row_bytes(row, "type"), tl_bytes_str("RECORD")))
        take_note(&line, body);
    if (line.author < 0 && line.kind == REPORT)
        line.author = furnisher_of(&row->cell[6]);
    tl_json_free(body);
    if ((l->cycle != 0 && line.cycle != l->cycle) || !is_for(&line, l->bureau) ||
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

static bool same_case(const struct line *a, const struct line *b)
{
    return memcmp(a->case_id.b, b->case_id.b, TL_ID_BYTES) == 0;
}

/* The last of the first `count` lines that has the case and cycle of `one`, and that furnisher
 * unless it is negative.  NULL: there is none. */
static struct line *report_before(const struct lines *l, size_t count, const struct line *one,
                                  int furnisher)
{
    while (count-- > 0 && l->at[count].cycle == one->cycle && same_case(&l->at[count], one))
        if (furnisher < 0 || l->at[count].author == furnisher)
            return &l->at[count];
    return NULL;
}

/* Leaves each furnisher's last report of a case in a cycle. */
static void fold(struct lines *l)
{
    size_t kept = 0;

    TL_SORT(l->at, l->count, by_case);
    for (size_t i = 0; i < l->count; i++) {
        const struct line one = l->at[i];
        struct line *before =
            report_before(l, kept, &one, one.kind < ACCEPTANCE ? one.author : one.furnisher);

        if (one.kind >= ACCEPTANCE) {
            if (before != NULL && (l->bureau < 0 || one.author == l->bureau))
                take_answer(before, &one);
        } else if (before == NULL) {
            l->at[kept++] = one;
        } else if (before->code[0] == '\0' || one.author == before->rejected_by ||
                   is_for(&one, before->rejected_by)) {
            *before = one; /* a report to other bureaus does not mend a rejection */
        }
    }
    l->count = kept;
}

static int by_leaf(const void *a, const void *b)
{
    return (*(const int64_t *)a > *(const int64_t *)b) -
           (*(const int64_t *)a < *(const int64_t *)b);
}

/* A report that names no bureau comes without a record. */
static void missing_mark(struct lines *l, const struct tl_id *only)
{
    size_t count = 0;
    int64_t *leaves = tl_stored_leaves(l->office.records, only, &count);

    for (size_t i = 0; i < l->count; i++) {
        const int64_t leaf = (int64_t)l->at[i].leaf;

        l->at[i].missing =
            l->at[i].bureaus != 0 &&
            (count == 0 || bsearch(&leaf, leaves, count, sizeof leaf, by_leaf) == NULL);
    }
    tl_mem_free(leaves);
}

#define LINES                                                                                      \
    "SELECT l.case_id, l.leaf, l.type, coalesce(l.author, ''), l.date, l.body, CASE WHEN"          \
    " l.author IS NULL THEN c.record END FROM leaf l LEFT JOIN case_now c ON c.case_id ="          \
    " l.case_id WHERE l.void = 0 AND (l.type IN ('FURNISHED', 'FURNISH_CORRECT',"                  \
    " 'FURNISH_DELETE', 'BUREAU_ACK', 'BUREAU_REJECT') OR (l.type = 'RECORD' AND l.body LIKE"      \
    " '%bureau_%')) AND "

/* Reads the records of one case, or else those of the last two years.  The caller frees l->at. */
static void records_read(struct lines *l, const struct tl_id *only)
{
    l->book = l->office.book;
    l->bureau = l->office.bureau ? (int)l->office.self : -1;
    TL_EACH_ROW (row, l->book->db, only != NULL ? LINES "l.case_id = ?" : LINES "l.date >= ?",
                 TL_VALUES(only != NULL ? (const char *)TL_ID_TEXT(only)
                                        : (const char *)TL_DATE(l->book->closed_on - DAYS_BACK)))
        take(l, row);
}

static void lines_read(struct lines *l, const struct tl_id *only)
{
    records_read(l, only);
    if (l->count == 0)
        return;
    fold(l);
    if (l->office.bureau && l->office.records != NULL)
        missing_mark(l, only);
    TL_SORT(l->at, l->count, by_file);
}

static enum tl_status lines_status(const struct lines *l, struct tl_why *why)
{
    return l->office.records != NULL
               ? tl_databases_status(l->office.book, l->office.records->db, why)
               : tl_casebook_status(l->office.book, why);
}

static bool is_waiting(const struct line *line)
{
    return line->kind == REPORT && !line->missing && !line->accepted && line->code[0] == '\0';
}

/* ---- files ---- */

/* A month counts as sent with its first file, and as received with its last. */
static void parcels_add(const struct lines *l, const struct tl_metro2_parcels *parcels,
                        const struct line *first, struct tl_json *row)
{
    int32_t received_on = TL_DATE_NONE;
    uint32_t files = 0;
    uint32_t waiting = 0;
    TL_EMPTY_TEXT(names);

    for (size_t i = 0; i < parcels->count; i++) {
        const struct tl_metro2_parcel *parcel = &parcels->at[i];

        if (parcel->cycle != first->cycle || (int)tl_file_sender(&parcel->id) != first->author ||
            (l->bureau >= 0 && (parcel->bureaus >> l->bureau & 1u) == 0))
            continue;
        if (files == 0)
            tl_json_set_day(row, "sent_on", parcel->sent_on);
        files = parcel->number > files ? parcel->number : files;
        received_on = parcel->received_on > received_on ? parcel->received_on : received_on;
        waiting |= parcel->waiting;
    }
    for (uint32_t m = 0; m < TL_MEMBERS_MAX; m++)
        if ((waiting >> m & 1u) != 0)
            tl_text_add(&names, "%s%s", names[0] != '\0' ? ", " : "",
                        TL_MEMBER_AT(l->book->names, m));
    TL_SET(row, TL_INT("files", files), TL_DAY("received_on", received_on),
           TL_FILLED("awaited_by", names));
}

static struct tl_json *file_row(const struct lines *l, size_t *at)
{
    const struct line *first = &l->at[*at];
    int32_t first_on = first->on;
    int64_t count[4] = {0};
    int64_t waiting = 0;
    int64_t missing = 0;

    for (; *at < l->count && l->at[*at].cycle == first->cycle && l->at[*at].author == first->author;
         ++*at) {
        const struct line *line = &l->at[*at];

        count[line->kind]++;
        count[ACCEPTANCE] += line->accepted;
        count[REJECTION] += line->code[0] != '\0';
        waiting += is_waiting(line);
        missing += line->missing;
        first_on = line->on < first_on ? line->on : first_on;
    }
    return TL_OBJECT(TL_INT("cycle", first->cycle), TL_STR("month", TL_MONTH(first->cycle)),
                     TL_FILLED("furnisher", TL_MEMBER_AT(l->book->names, first->author)),
                     TL_DAY("sent_on", first_on), TL_INT("reported", count[REPORT]),
                     TL_INT("deleted", count[DELETION]), TL_INT("accepted", count[ACCEPTANCE]),
                     TL_INT("rejected", count[REJECTION]), TL_INT("waiting", waiting),
                     TL_INT("missing", missing));
}

enum tl_status tl_bureau_files(struct tl_workspace *ws, struct tl_json **out, struct tl_why *why)
{
    struct lines l = {.cycle = 0};
    struct tl_metro2_parcels parcels;
    struct tl_json *rows;
    const enum tl_status status = tl_metro2_office_read(&l.office, ws, why);

    if (status != TL_OK)
        return status;
    lines_read(&l, NULL);
    tl_metro2_parcels_read(l.book, &parcels);
    rows = tl_json_array();
    for (size_t at = 0; at < l.count;) {
        const struct line *first = &l.at[at];
        struct tl_json *row = file_row(&l, &at);

        parcels_add(&l, &parcels, first, row);
        tl_json_add(rows, row);
    }
    tl_metro2_parcels_free(&parcels);
    tl_mem_free(l.at);
    return tl_give_if_ok(lines_status(&l, why), rows, out);
}

/* The office is open.  The caller frees l->at. */
static enum tl_status file_read(struct lines *l, const struct tl_bureau_file *file,
                                struct tl_why *why)
{
    size_t kept = 0;
    int furnisher;

    if (file->cycle == 0 || file->furnisher == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "cycle", "give the month and the furnisher");
    l->cycle = file->cycle;
    furnisher = place_of(l->office.book, tl_bytes_str(file->furnisher));
    if (furnisher < 0 && file->furnisher[0] != '\0')
        return tl_why_field(why, TL_ERR_NOT_FOUND, "furnisher",
                            "'%s' is not a member of this ledger", TL_BRIEF(64, file->furnisher));
    lines_read(l, NULL);
    for (size_t i = 0; i < l->count; i++)
        if (l->at[i].author == furnisher)
            l->at[kept++] = l->at[i];
    l->count = kept;
    return lines_status(l, why);
}

static const char *state_of(const struct line *line)
{
    if (line->missing)
        return "missing";
    if (line->code[0] != '\0')
        return "rejected";
    return line->kind == DELETION ? "deleted" : line->accepted ? "accepted" : "waiting";
}

/* A furnisher's own note of a rejection is for a bureau outside the ledger, which has no name. */
static struct tl_json *month_row(const struct tl_casebook *book, const struct line *line)
{
    const bool named = line->code[0] != '\0' && line->rejected_by != line->author;

    return TL_OBJECT(TL_STR("month", TL_MONTH(line->cycle)), TL_INT("leaf", (int64_t)line->leaf),
                     TL_INT("status", line->status), TL_INT("balance_minor", line->balance_minor),
                     TL_INT("currency", TL_METRO2_DOLLAR), TL_STR("state", state_of(line)),
                     TL_FILLED("bureau", TL_MEMBER_AT(book->names, named ? line->rejected_by : -1)),
                     TL_FILLED("code", line->code));
}

static struct tl_json *line_row(struct tl_casebook *book, const struct line *line)
{
    struct tl_json *row = month_row(book, line);
    TL_TEXT(name, "%s-%s", TL_ID_TEXT(&line->case_id), TL_MEMBER_AT(book->names, line->author));

    TL_SET(row, TL_STR("tradeline", name), TL_STR("case", TL_ID_TEXT(&line->case_id)),
           TL_BOOL("deleted", line->kind == DELETION), TL_BOOL("accepted", line->accepted));
    tl_casebook_own(book, row);
    return row;
}

enum tl_status tl_bureau_tradelines(struct tl_workspace *ws, const struct tl_bureau_file *file,
                                    size_t first, size_t limit, struct tl_json **out,
                                    struct tl_why *why)
{
    struct lines l = {};
    enum tl_status status = tl_metro2_office_read(&l.office, ws, why);

    if (status == TL_OK)
        status = file_read(&l, file, why);
    if (status == TL_OK)
        *out = tl_json_array();
    for (size_t i = first; status == TL_OK && i < l.count && i - first < limit; i++)
        tl_json_add(*out, line_row(l.book, &l.at[i]));
    tl_mem_free(l.at);
    return status;
}

struct tl_json *tl_metro2_months_of(const struct tl_metro2_office *office,
                                    const struct tl_tradeline_name *name)
{
    const int furnisher = place_of(office->book, tl_bytes_str(name->furnisher));
    struct lines l = {.office = *office};
    struct tl_json *rows = tl_json_array();

    lines_read(&l, &name->case_id);
    for (size_t i = 0; i < l.count; i++)
        if (l.at[i].author == furnisher)
            tl_json_add(rows, month_row(l.book, &l.at[i]));
    tl_mem_free(l.at);
    return rows;
}

/* ---- rejections that stand ---- */

TL_ORDER(by_history, struct line, TL_ASC(case_id), TL_ASC(leaf));

/* The report that the rejection at `at` is about, or NULL. */
static const struct line *rejected_report(const struct lines *l, size_t at)
{
    const struct line *rejection = &l->at[at];

    while (at-- > 0 && same_case(&l->at[at], rejection))
        if (l->at[at].kind == REPORT && l->at[at].cycle == rejection->cycle &&
            (rejection->furnisher < 0 || l->at[at].author == rejection->furnisher))
            return &l->at[at];
    return NULL;
}

/* A later month may have been reported before the bureau answered for this one. */
static bool is_ended(const struct lines *l, const struct line *report, const struct line *rejection)
{
    const int bureau = rejection->author != report->author ? rejection->author : -1;

    for (const struct line *next = report + 1; next < l->at + l->count && same_case(next, report);
         next++) {
        const bool later = next->leaf > rejection->leaf;

        if (next->kind < ACCEPTANCE
                ? next->author == report->author && is_for(next, bureau) &&
                      (later || next->cycle > report->cycle)
                : later && next->author == rejection->author && next->cycle == rejection->cycle)
            return true;
    }
    return false;
}

enum tl_status tl_bureau_rejections(struct tl_workspace *ws, struct tl_json **out,
                                    struct tl_why *why)
{
    struct lines l = {};
    struct tl_json *rows;
    const enum tl_status status = tl_metro2_office_read(&l.office, ws, why);

    if (status != TL_OK)
        return status;
    records_read(&l, NULL);
    if (l.count > 0)
        TL_SORT(l.at, l.count, by_history);
    rows = tl_json_array();
    for (size_t i = 0; i < l.count; i++) {
        const struct line *report = l.at[i].kind == REJECTION ? rejected_report(&l, i) : NULL;
        struct line line;

        if (report == NULL || is_ended(&l, report, &l.at[i]) ||
            (report->author != (int)l.office.self && l.at[i].author != (int)l.office.self))
            continue;
        line = *report;
        take_answer(&line, &l.at[i]);
        tl_json_add(rows, line_row(l.book, &line));
    }
    tl_mem_free(l.at);
    return tl_give_if_ok(lines_status(&l, why), rows, out);
}

/* ---- answers ---- */

static bool is_meant(const struct tl_bureau_answer_request *request, const struct line *line)
{
    if (line->kind == DELETION)
        return false;
    return request->case_id != NULL ? strcmp(TL_ID_TEXT(&line->case_id), request->case_id) == 0
                                    : is_waiting(line);
}

static enum tl_status answer_add(struct tl_submitter *submitter, const struct lines *l,
                                 const struct line *line, const char *code, struct tl_why *why)
{
    uint8_t memory[512];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    const char *furnisher = TL_MEMBER_AT(l->book->names, l->office.delivers ? line->author : -1);
    const struct tl_body_bureau body = {.cycle = line->cycle,
                                        .furnisher = tl_bytes_str(furnisher),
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
        status = l->at[i].missing && request->code == NULL
                     ? tl_why_field(why, TL_ERR_REFUSED, "case",
                                    "its record has not arrived, so it cannot be accepted")
                     : answer_add(submitter, l, &l->at[i], request->code, why);
        sent++;
    }
    if (status == TL_OK && sent == 0)
        status = tl_why_set(why, TL_ERR_USAGE, "no such tradeline waits for an answer");
    if (status == TL_OK)
        status = tl_submitter_flush(submitter, why);
    if (status == TL_OK)
        status = tl_submitter_verdict(submitter, why);
    if (request->answered != NULL)
        *request->answered = sent;
    if (submitter != NULL)
        tl_submitter_close(submitter);
    return status;
}

enum tl_status tl_bureau_answer(struct tl_workspace *ws,
                                const struct tl_bureau_answer_request *request, struct tl_why *why)
{
    const char *code = request->code;
    struct lines l = {};
    enum tl_status status;

    /* It goes on the ledger, so it is no place for a sentence about a person. */
    if (code != NULL &&
        (code[0] == '\0' || strlen(code) > CODE_MAX || code[strspn(code, CODE_CHARS)] != '\0'))
        return tl_why_field(why, TL_ERR_USAGE, "code",
                            "give the bureau's code: up to %u letters, digits and dashes",
                            CODE_MAX);
    status = tl_metro2_catch_up(&l.office, ws, why);
    if (status == TL_OK)
        status = file_read(&l, &request->file, why);
    if (status == TL_OK)
        status = answers_send(&l, request, why);
    tl_mem_free(l.at);
    return status;
}

/* Lists the ledger's records from the reporting database, and shows one with its proof. */
#include "private.h"

#include "client/findings.h"
#include "client/names.h"
#include "db/db_json.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "show/entry_text.h"
#include "show/show.h"
#include "workspace/find_case.h"
#include "workspace/parties.h"

#include "tl/member_names.h"
#include "tl/proofs.h"

/* A list's table is narrow, so it leaves some columns to CSV and JSON. */
#define RECORD_COLUMNS(DETAIL)                                                                     \
    TL_COLUMN("leaf", "record", LEAF, .rank = 1), TL_COLUMN("date", "date", DATE, .rank = 2),      \
        TL_COLUMN("kind", "kind", WORD, .in = (DETAIL)),                                           \
        TL_COLUMN("type", "type", WORD, .rank = 1), TL_COLUMN("case", "case", CASE, .rank = 3),    \
        TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA, .personal = true),                  \
        TL_COLUMN("member", "member", MEMBER, .rank = 5),                                          \
        TL_COLUMN("rule", "rule", TEXT, .in = (DETAIL)),                                           \
        TL_COLUMN("no_effect", "no effect", WORD, .rank = 4, .sparse = true),                      \
        TL_COLUMN("reason", "reason", TEXT, .rank = 6, .sparse = true),                            \
        TL_COLUMN("backdated_days", "days back", NUMBER, .rank = 4, .sparse = true),               \
        TL_COLUMN("what", "details", TEXT, .rank = 7),                                             \
        TL_COLUMN("amount_minor", "amount", MONEY, .in = TL_IN_DATA),                              \
        TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),                             \
        TL_COLUMN("ref", "reference", TEXT, .in = (DETAIL)),                                       \
        TL_COLUMN("cause", "caused by", LEAF, .in = (DETAIL)),                                     \
        TL_COLUMN("height", "block", NUMBER, .in = (DETAIL)),                                      \
        TL_COLUMN("recorded", "recorded", TIME, .in = (DETAIL)), TL_COLUMN("body", "body", TREE)

const struct tl_column tl_ledger_record_columns[] = {RECORD_COLUMNS(TL_IN_DATA), TL_COLUMN_END};

/* A violation is the member's that had the duty, whoever wrote the entry that brought it out. */
#define MEMBER                                                                                     \
    "CASE WHEN l.type = 'VIOLATION' THEN (SELECT v.party FROM violation v WHERE v.leaf = l.leaf)"  \
    " ELSE l.author END"
#define SELECT_PLACES "SELECT l.leaf, l.kind, l.case_id AS \"case\", l.date, l.height, l.recorded"
#define SELECT_RECORDS                                                                             \
    SELECT_PLACES ", l.type, l.rule, l.ref, l.cause, l.void, l.body, " MEMBER " AS member,"        \
                  " (SELECT n.number FROM name n WHERE n.case_id = l.case_id) AS number,"          \
                  " (SELECT c.currency FROM case_now c WHERE c.case_id = l.case_id) AS currency"
#define FROM_LEAVES " FROM leaf l WHERE " TL_LEDGER_MAY_SEE
/* The decisions `d` about the entry `l`.  They come before the next entry. */
#define IS_FINDING                                                                                 \
    "d.leaf > l.leaf AND d.leaf < coalesce((SELECT e.leaf FROM leaf e WHERE e.leaf > l.leaf AND"   \
    " e.kind = 'entry' ORDER BY e.leaf LIMIT 1), 9223372036854775807) AND d.cause = l.leaf"

struct record_lister {
    struct tl_workspace *ws;
    struct tl_open_days *days;
    bool backdated; /* only those */
    char where[2048];
    struct tl_cell cell[12];
    size_t cells;
    /* What cells point to. */
    char case_id[TL_ID_TEXT_BYTES];
    struct tl_named_party member;
};

/* ---- one row ---- */

/* Says why an entry had no effect, in the words of the events. */
static void add_refusal(struct tl_casebook *book, struct tl_json *row, int64_t leaf)
{
    tl_json_set_str(row, "no_effect", "denied");
    TL_FEW_ROWS (d, book->db,
                 "SELECT d.leaf, d.type, d.rule, d.body FROM leaf l, leaf d WHERE l.leaf = ? AND"
                 " " IS_FINDING " AND d.type IN ('DENIED', 'DUPLICATE', 'DEFERRED', 'VIOLATION',"
                 " 'ALERT') ORDER BY d.leaf",
                 TL_VALUES(leaf)) {
        const struct tl_cell *type = tl_row_cell(d, "type");
        struct tl_json *body = tl_book_body(book, tl_row_cell(d, "body"), tl_row_int(d, "leaf"));
        const char *reason = tl_json_get_str(body, "why");
        const bool voids = !(tl_cell_is(type, "VIOLATION") || tl_cell_is(type, "ALERT")) ||
                           tl_finding_voids(tl_bytes_str(reason));

        if (voids)
            TL_SET(row, TL_FILLED("reason", reason),
                   TL_FILLED("rule", tl_cell_chars(tl_row_cell(d, "rule"))),
                   TL_STR("no_effect", tl_cell_is(type, "DUPLICATE")  ? "duplicate"
                                       : tl_cell_is(type, "DEFERRED") ? "deferred"
                                                                      : "denied"));
        tl_json_free(body);
        if (voids)
            return;
    }
}

/* Sets "what" from the row's body, with amounts in the case's currency. */
static void add_summary(struct tl_json *row)
{
    struct tl_json *parts = TL_OBJECT(TL_SHARED("body", row));

    if (tl_json_has_str(row, "kind", "decision"))
        TL_SET(parts, TL_SHARED("rule", row));
    tl_show_words(parts, tl_json_get_int(row, "currency"));
    TL_SET(row, TL_FILLED("what", tl_json_get_str(parts, "words")),
           TL_SHARED("amount_minor", tl_json_get(row, "body")));
    tl_json_free(parts);
}

static struct tl_json *record_of(const struct record_lister *l, const struct tl_db_row *found)
{
    const int64_t leaf = tl_row_int(found, "leaf");
    struct tl_json *stored = tl_db_json(found);
    struct tl_json *row = tl_json_object();

    tl_json_share(row, stored,
                  "leaf date kind type case number member currency cause height recorded");
    TL_SET(row, TL_FILLED("rule", tl_json_get_str(stored, "rule")),
           TL_FILLED("ref", tl_json_get_str(stored, "ref")),
           TL_TREE("body", tl_book_body(&l->ws->book, tl_row_cell(found, "body"), leaf)));
    tl_json_free(stored);
    add_summary(row);
    tl_json_set_nonzero(row, "backdated_days", tl_backdated_days(l->days, found));
    if (tl_row_int(found, "void") != 0)
        add_refusal(&l->ws->book, row, leaf);
    return row;
}

/* NULL: the member may not see it, or there is none. */
static struct tl_json *record_numbered(const struct record_lister *l, int64_t leaf)
{
    TL_FIRST_ROW (found, l->ws->book.db, SELECT_RECORDS FROM_LEAVES " AND l.leaf = ?",
                  TL_VALUES(leaf))
        return record_of(l, found);
    return NULL;
}

/* ---- a list ---- */

/* Adds a condition.  Each of its question marks stands for the one value; without a value, it adds
 * nothing. */
static void require(struct record_lister *l, const char *condition, struct tl_cell value)
{
    const size_t len = strlen(l->where);
    const char *mark = strchr(condition, '?');

    if (mark != NULL && value.kind == TL_CELL_NONE)
        return;
    TL_FORMAT_INTO(l->where + len, sizeof l->where - len, " AND %s", condition);
    for (; mark != NULL; mark = strchr(mark + 1, '?'))
        l->cell[l->cells++] = value;
}

/* SQL cannot tell a backdated entry, so that list reads only the dates until it finds one. */
static enum tl_status send_page(struct record_lister *l, struct tl_ledger_page *page,
                                struct tl_sink *sink, size_t section, struct tl_why *why)
{
    char sql[sizeof l->where + 1024];
    enum tl_status status = TL_OK;

    if (page->from >= 0)
        require(l, page->oldest_first ? "l.leaf >= ?" : "l.leaf <= ?", tl_cell_int(page->from));
    TL_FORMAT(sql, "%s" FROM_LEAVES "%s ORDER BY l.leaf%s LIMIT ?",
              l->backdated ? SELECT_PLACES : SELECT_RECORDS, l->where,
              page->oldest_first ? "" : " DESC");
    l->cell[l->cells++] =
        tl_cell_int(l->backdated || page->room == INT64_MAX ? INT64_MAX : page->room + 1);
    TL_EACH_ROW (found, l->ws->book.db, sql, l->cell, l->cells) {
        const int64_t leaf = tl_row_int(found, "leaf");
        struct tl_json *row;

        if (l->backdated && tl_backdated_days(l->days, found) == 0)
            continue;
        if (page->room-- == 0) {
            page->next = leaf;
            break;
        }
        row = l->backdated ? record_numbered(l, leaf) : record_of(l, found);
        if (row == NULL || (status = tl_emit_row(sink, section, row, why)) != TL_OK)
            break;
    }
    return status == TL_OK ? tl_casebook_status(&l->ws->book, why) : status;
}

enum tl_status tl_ledger_records_between(struct tl_workspace *ws, struct tl_ledger_span span,
                                         struct tl_ledger_page *page, struct tl_sink *sink,
                                         struct tl_why *why)
{
    struct record_lister l = {.ws = ws};
    enum tl_status status = tl_open_days_read(&l.days, ws, why);

    require(&l, "l.leaf >= ?", tl_cell_int(span.first));
    require(&l, "l.leaf <= ?", tl_cell_int(span.last));
    if (status == TL_OK)
        status = send_page(&l, page, sink, 1, why);
    tl_open_days_free(l.days);
    return status;
}

enum { VIOLATIONS, DENIED, BACKDATED, MEMBERSHIP, SELECTIONS };
static const char *const selection_words[SELECTIONS] = {"violations", "denied", "backdated",
                                                        "membership"};
static const struct tl_names selection_names = {selection_words, SELECTIONS};
/* Each is written so that a small table or index leads to its records. */
static const char *const selections[SELECTIONS] = {
    [VIOLATIONS] = "l.leaf IN (SELECT leaf FROM violation)",
    [DENIED] = "l.leaf IN (SELECT leaf FROM leaf WHERE void = 1) AND NOT EXISTS (SELECT 1 FROM leaf"
               " d WHERE " IS_FINDING " AND d.type IN ('DUPLICATE', 'DEFERRED'))",
    [BACKDATED] = "l.kind = 'entry' AND l.type <> 'AGREEMENT'",
    [MEMBERSHIP] = ("l.case_id IS NULL AND l.type IN ('CHANGE_PROPOSE', 'CHANGE_APPROVE',"
                    " 'EPOCH_SCHEDULED', 'KEY_GRANT', 'KEY_REVOKE', 'EVIDENCE', 'MEMBER_NAMED')")};

/* Backdated entries are left out, because counting them would read every entry. */
struct tl_json *tl_ledger_record_counts(struct tl_casebook *book)
{
    struct tl_json *counts = tl_json_object();
    TL_EMPTY_TEXT(sql);

    for (size_t i = 0; i < SELECTIONS; i++) {
        tl_text_set(&sql, "SELECT count(*)" FROM_LEAVES " AND %s", selections[i]);
        if (i != BACKDATED)
            tl_json_set_int(counts, selection_words[i], tl_db_number(book->db, sql, NULL, 0, 0));
    }
    return counts;
}

static const struct tl_param list_params[] = {
    TL_PARAM("only", "what auditors look at first", WORD, .words = &selection_names),
    TL_PARAM("case", TL_CASE_ABOUT, TEXT, .max = TL_NAME_MAX, .field = "name"),
    TL_PARAM("member", "who wrote the entry, or had the duty that was violated", TEXT,
             .max = TL_PARTY_TEXT_MAX),
    TL_PARAM("type", "such as PAYMENT or STAGE_CHANGED", TEXT, .max = 63),
    TL_PARAM("rule", "that made the decision, or denied the entry", TEXT, .max = TL_RULE_ID_MAX),
    TL_PARAM("since", "dated on or after this day", DAY),
    TL_PARAM("until", "dated on or before this day", DAY),
    TL_LEDGER_ORDER_PARAM,
    TL_LEDGER_PAGE_PARAMS,
    TL_PARAM_END};

static enum tl_status filters_read(struct record_lister *l, const struct tl_arguments *in,
                                   struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    const char *member = tl_in_text(in, "member");
    const struct tl_type_info *type;
    const struct tl_day since = tl_in_day(in, "since");
    const struct tl_day until = tl_in_day(in, "until");

    if (since.given && until.given && since.days > until.days)
        return tl_why_field(why, TL_ERR_USAGE, "until", "the last day is before the first");
    if (name.name != NULL) {
        struct tl_id id;
        const enum tl_status status = tl_workspace_case(l->ws, &name, &id, why);

        if (status != TL_OK)
            return status;
        tl_hex(l->case_id, tl_bytes(id.b, sizeof id.b));
        require(l, "l.case_id = ?", tl_cell_text(l->case_id));
    }
    if (member != NULL) {
        if (!tl_party_named(l->ws, tl_bytes_str(member), &l->member))
            return tl_why_field(why, TL_ERR_USAGE, "member", "unknown member '%s'",
                                TL_BRIEF(64, member));
        require(l, MEMBER " = ?", tl_cell_text(l->member.id));
    }
    if (tl_type_typed(tl_in_text(in, "type"), &type, why) != TL_OK)
        return TL_ERR_USAGE;
    require(l, "l.type = ?", tl_cell_text(type != NULL ? type->name : NULL));
    require(l,
            "(l.rule = ? OR (l.type = 'VIOLATION' AND EXISTS (SELECT 1 FROM violation v WHERE"
            " v.leaf = l.leaf AND v.kind = ?)) OR (l.void = 1 AND EXISTS (SELECT 1 FROM leaf d"
            " WHERE " IS_FINDING " AND d.rule = ?)))",
            tl_cell_text(tl_in_text(in, "rule")));
    require(l, "l.date >= ?", tl_cell_text(tl_in_text(in, "since")));
    require(l, "l.date <= ?", tl_cell_text(tl_in_text(in, "until")));
    if (tl_in(in, "only") != NULL) {
        l->backdated = tl_in_word(in, "only") == BACKDATED;
        require(l, selections[tl_in_word(in, "only")], tl_cell_text(NULL));
    }
    return TL_OK;
}

static const struct tl_shape list_shape = {
    "record.list",
    "Records",
    {{.key = "data",
      .list = true,
      .empty = "No record matches.",
      .columns = tl_ledger_record_columns},
     {.in = TL_IN_JSON, .columns = tl_ledger_cursor_columns}}};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct record_lister l = {.ws = ws};
    struct tl_ledger_page page;
    struct tl_casebook *book;
    enum tl_status status = tl_ledger_page_read(in, &page, why);

    if (status == TL_OK)
        status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = filters_read(&l, in, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        status = tl_open_days_read(&l.days, ws, why);
    if (status == TL_OK && l.case_id[0] != '\0' &&
        tl_db_number(book->db, "SELECT 1" FROM_LEAVES " AND l.case_id = ? LIMIT 1",
                     TL_VALUES(l.case_id), 0) == 0)
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "case",
                              "the ledger has no such case, or none that you may see");
    if (status == TL_OK)
        status = tl_emit_begin(sink, &list_shape, why);
    if (status == TL_OK)
        status = send_page(&l, &page, sink, 0, why);
    tl_open_days_free(l.days);
    return status == TL_OK ? tl_ledger_page_end(&page, sink, why) : status;
}

const struct tl_operation tl_op_records = {
    TL_LOOKUP("list_records", list, list_params, &list_shape),
    .summary = "List the ledger's entries and decisions",
    .about = "It has the records that your member may see, and each passes every filter."};

/* ---- one record ---- */

static const struct tl_column show_columns[] = {
    RECORD_COLUMNS(0),
    TL_COLUMN("at", "time of the act", TIME),
    TL_COLUMN("citation", "source of the rule", TEXT),
    TL_COLUMN("inputs", "follows from", TREE),
    TL_COLUMN("signer_key", "signed with the key", TEXT),
    TL_COLUMN("signer_key_name", "name of that key", TEXT),
    TL_COLUMN("unproven", "no proof", TEXT),
    TL_COLUMN_END};
static const struct tl_column proof_columns[] = {
    TL_COLUMN("height", "proven in block", NUMBER),   TL_COLUMN("block", "its hash", TEXT),
    TL_COLUMN("log_size", "records by then", NUMBER), TL_COLUMN("log_root", "their root", TEXT),
    TL_COLUMN("signed_by", "signed by", TEXT),        TL_COLUMN_END};
static const struct tl_shape show_shape = {
    "record.show",
    "Record",
    {{.columns = show_columns},
     {.key = "proof", .title = "Proof, checked against the genesis file", .columns = proof_columns},
     {.key = "led_to", .title = "It led to", .list = true, .columns = tl_ledger_record_columns}}};

/* A key that an entry granted later has no name in the members' plan. */
static void add_signer(struct tl_json *row, const struct tl_genesis *names,
                       const struct tl_pubkey *key)
{
    struct tl_member member;
    struct tl_member_key named;

    tl_json_set(row, "signer_key", tl_json_hex(tl_bytes(key->b, sizeof key->b)));
    for (uint32_t i = 0; tl_genesis_member(names, i, &member); i++)
        while (tl_list_next(&member.keys, &tl_member_key_record, &named))
            if (memcmp(named.key.b, key->b, sizeof key->b) == 0)
                tl_json_set(row, "signer_key_name", tl_json_text(named.name));
}

/* Replaces what the database says of a record with what its verified receipt proves, and gives the
 * caller the proof's row. */
static struct tl_json *add_proven(struct tl_json *row, const struct tl_proven_receipt *proven,
                                  struct tl_client *client)
{
    const struct tl_json *facts = proven->facts;
    struct tl_json *proof = TL_OBJECT(TL_SHARED("height", facts), TL_SHARED("block", facts),
                                      TL_SHARED("signed_by", facts));
    struct tl_receipt receipt;
    struct tl_authorship signed_as;
    struct tl_final final;
    struct tl_header header;

    tl_json_share(row, facts, "leaf kind type date case body at inputs");
    TL_SET(row, TL_FILLED("ref", tl_json_get_str(facts, "ref")),
           TL_FILLED("rule", tl_json_get_str(facts, "rule")),
           TL_FILLED("citation", tl_json_get_str(facts, "citation")));
    add_summary(row);
    if (tl_record_decode(&tl_receipt_record, &receipt, proven->bytes) != TL_OK)
        return proof;
    if (tl_list_next(&receipt.authorship, &tl_authorship_record, &signed_as))
        add_signer(row, tl_names(client), &signed_as.author);
    if (tl_list_next(&receipt.final, &tl_final_record, &final) &&
        tl_header_decode(&header, final.header) == TL_OK)
        TL_SET(proof, TL_INT("log_size", (int64_t)header.log_size),
               TL_TREE("log_root", tl_json_hex(tl_bytes(header.log_root.b, TL_HASH_BYTES))));
    return proof;
}

/* A day's close also leads to decisions on any number of cases.  Its block lists those. */
static struct tl_json *led_to(const struct record_lister *l, const struct tl_json *record)
{
    const int64_t leaf = tl_json_get_int(record, "leaf");
    struct tl_json *rows = tl_json_array();

    TL_EACH_ROW (
        found, l->ws->book.db,
        SELECT_RECORDS FROM_LEAVES
        " AND l.leaf IN (SELECT leaf FROM leaf WHERE case_id = ? UNION ALL SELECT leaf FROM"
        " leaf WHERE case_id IS NULL AND leaf BETWEEN ? AND ?) AND (l.cause = ? OR l.also ="
        " ?) ORDER BY l.leaf",
        TL_VALUES(tl_json_get_str(record, "case"), leaf, leaf + (int64_t)TL_FEED_LEAVES_MAX, leaf,
                  leaf))
        tl_json_add(rows, record_of(l, found));
    return rows;
}

/* The node gives no receipt once a case has left the member, or its block was pruned.  The member
 * still has such a record, so it is shown without a proof. */
static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const int64_t leaf = tl_in_number(in, "record");
    struct record_lister l = {.ws = ws};
    struct tl_json *part[3] = {NULL};
    struct tl_proven_receipt proven;
    struct tl_why refusal = {0};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_open_days_read(&l.days, ws, why);
    if (status == TL_OK) {
        part[0] = record_numbered(&l, leaf);
        status = tl_casebook_status(book, why);
    }
    if (status == TL_OK && part[0] == NULL)
        status =
            tl_why_field(why, TL_ERR_NOT_FOUND, "record",
                         "the ledger has no record %" PRId64 ", or none that you may see", leaf);
    if (status == TL_OK) {
        status = tl_prove_record(ws, (uint64_t)leaf, &proven, &refusal);
        if (status == TL_OK) {
            part[1] = add_proven(part[0], &proven, ws->client);
        } else if (status == TL_ERR_DENIED || status == TL_ERR_PRUNED) {
            tl_json_set_str(part[0], "unproven", refusal.text);
            status = TL_OK;
        } else {
            *why = refusal;
        }
        tl_proven_receipt_free(&proven);
    }
    if (status == TL_OK) {
        part[2] = led_to(&l, part[0]);
        status = tl_casebook_status(book, why);
    }
    tl_open_days_free(l.days);
    return tl_emit_if_ok(status, sink, &show_shape, part, why);
}

const struct tl_operation tl_op_record = {
    TL_LOOKUP("get_record", show,
              TL_PARAMS(TL_PARAM("record", "its number on the ledger", NUMBER,
                                 .max = TL_AMOUNT_MINOR_MAX, .required = true)),
              &show_shape),
    .summary = "Get a record with its signer, its proof and what it led to",
    .about = "`proof` is there only if the server has just verified the record's receipt."};

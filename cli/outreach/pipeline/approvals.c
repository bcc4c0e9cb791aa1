/* Lists the proposals, suits, offers and reports that wait for the member's answer. */
#include "tl/worklist.h"

#include "list.h"
#include "work_words.h"

#include "base/mem.h"
#include "client/member_words.h"
#include "client/names.h"
#include "client/requests.h"
#include "reporting/table.h"
#include "reporting/waiting_reports.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/case.h"
#include "tl/check.h"
#include "tl/policy.h"
#include "tl/sales.h"

static const struct tl_column columns[] = {
    TL_COLUMN("what", "what", WORD, .rank = 1),
    TL_COLUMN("about", "about", TEXT, .rank = 2),
    TL_COLUMN("since", "since", DATE, .rank = 4),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 3),
    TL_COLUMN("approvals", "approvals", NUMBER, .rank = 5),
    TL_COLUMN("quorum", "of", NUMBER, .rank = 6),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("answer", "answer", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("changes", "changes", TREE, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_approvals_shape = {
    "work.approvals",
    "Approvals",
    {{.list = true, .empty = "Nothing waits for your approval.", .columns = columns}}};

struct approval_waits {
    struct tl_client *client;
    struct tl_casebook *book;
    struct tl_json *rows;
    uint32_t place; /* of the member */
    bool more;      /* rows get keys that the shape lacks */
};

/* Adds a row, whose `answer` is the command line that gives the approval. */
static void add_row(struct approval_waits *w, struct tl_json *row, const char *what,
                    const char *about, const char *command)
{
    TL_TEXT(answer, "tally %s", command);

    TL_SET(row, TL_STR("what", what), TL_STR("about", about), TL_STR("answer", answer));
    tl_json_add(w->rows, row);
}

/* ---- what members decide together ---- */

static bool is_policy(const struct tl_motion *motion, struct tl_policy *policy, char about[100])
{
    struct tl_body_policy_propose body;

    if (tl_record_decode(&tl_body_policy_propose_record, &body, motion->plan) != TL_OK ||
        tl_policy_decode(policy, body.policy) != TL_OK)
        return false;
    TL_FORMAT_INTO(about, 100, "%s, version %u", policy->name, (unsigned)policy->version);
    return true;
}

static bool is_law(const struct tl_motion *motion, char about[100])
{
    struct tl_body_law_propose body;

    if (tl_record_decode(&tl_body_law_propose_record, &body, motion->plan) != TL_OK)
        return false;
    TL_FORMAT_INTO(about, 100, "%zu tables", body.tables.len / TL_HASH_BYTES);
    return true;
}

static void add_motion(struct approval_waits *w, const struct tl_motion *motion,
                       struct tl_policy *policy)
{
    const char *what = "change of members";
    const char *command = "members approve";
    char about[100] = "see: tally members changes";
    char hex[2u * TL_HASH_BYTES + 1u];
    uint32_t quorum = tl_names(w->client)->quorum;
    struct tl_epoch next;
    const char *rule;
    struct tl_json *row;

    if ((motion->approvals >> w->place & 1u) != 0)
        return; /* it waits for others */
    if (is_policy(motion, policy, about)) {
        what = "policy";
        command = "policy approve";
    } else if (is_law(motion, about)) {
        what = "tables of law";
        command = "law approve";
    }
    row = tl_json_object();
    if (tl_epoch_decode(&next, motion->plan, &rule) == TL_OK)
        tl_json_set(row, "changes", tl_plan_words(tl_names_epoch(w->client), &next));
    TL_EACH_ROW (found, w->book->db, "SELECT date FROM leaf WHERE leaf = ?",
                 TL_VALUES((int64_t)motion->leaf)) {
        tl_json_set(row, "since", tl_json_text(tl_row_bytes(found, "date")));
        break;
    }
    tl_json_set_int(row, "approvals", tl_popcount32(motion->approvals));
    tl_json_set_int(row, "quorum", quorum);
    tl_hex(hex, tl_bytes(motion->hash.b, TL_HASH_BYTES));
    TL_TEXT(text, "%s %s", command, hex);
    add_row(w, row, what, about, text);
}

static enum tl_status add_motions(struct approval_waits *w, struct tl_why *why)
{
    struct tl_client *client = w->client;
    struct tl_pair_list list;
    struct tl_policy *policy = tl_mem_new(1, sizeof *policy);
    struct tl_motion motion;
    struct tl_pair pair;
    enum tl_status status;

    (void)tl_names(client); /* asks on the same slot, whose answer is read below */
    status = tl_ask_motions(client, &list, why);
    while (status == TL_OK && tl_list_next(&list.pairs, &tl_pair_record, &pair))
        if (tl_record_decode(&tl_motion_record, &motion, pair.value) == TL_OK)
            add_motion(w, &motion, policy);
        else
            status =
                tl_why_set(why, TL_ERR_ENCODING,
                           "cannot decode a proposal: check that client and node versions match");
    tl_mem_free(policy);
    return status;
}

/* ---- what is about a case ---- */

struct about_case {
    const char *what;
    const char *command; /* that answers, up to the case's id */
    int64_t minor;
    int64_t currency;
    int64_t balance_minor; /* where `minor` is less */
};

/* Cells: since, number, customer, case_id.  The list owns the row. */
static struct tl_json *add_case(struct approval_waits *w, const struct about_case *about,
                                const struct tl_cell *cell)
{
    char *since = tl_cell_dup_or_null(&cell[0]);
    char *number = tl_cell_dup_or_null(&cell[1]);
    char *customer = tl_cell_dup_or_null(&cell[2]);
    char *id = tl_cell_dup_or_null(&cell[3]);
    struct tl_json *row =
        TL_OBJECT(TL_STR("since", since != NULL ? since : ""), TL_STR("case", id));

    tl_json_set_given(row, "customer", customer);
    if (w->more && number != NULL)
        tl_json_set_str(row, "number", number);
    if (w->more && about->balance_minor != 0)
        tl_json_set_int(row, "balance_minor", about->balance_minor);
    tl_json_set_int(row, "owed_minor", about->minor);
    tl_json_set_int(row, "currency", about->currency);
    TL_TEXT(answer, "%s %s", about->command, id);
    add_row(w, row, about->what, number != NULL ? number : id, answer);
    tl_mem_free(since);
    tl_mem_free(number);
    tl_mem_free(customer);
    tl_mem_free(id);
    return row;
}

/* due_on, number, customer, case_id, kind, currency, owed, asked */
static void take_step(struct approval_waits *host, const struct tl_db_row *row)
{
    bool suit = tl_bytes_eq(row->cell[4].bytes, tl_bytes_str("legal_review"));
    const struct about_case about = {suit ? TL_WAITS_SUIT : TL_WAITS_OFFER,
                                     suit ? "submit LEGAL_RELEASE --case"
                                          : "submit SETTLEMENT_OFFER --case",
                                     suit ? row->cell[6].number : row->cell[7].number,
                                     row->cell[5].number, suit ? 0 : row->cell[6].number};

    (void)add_case(host, &about, row->cell);
}

/* the day of the last offer to sell or buy back, number, customer, case_id, record */
static bool take_offer(struct approval_waits *w, const struct tl_db_row *row)
{
    struct about_case about = {.what = NULL};
    struct tl_cell cell[] = {*tl_row_cell(row, "since"), *tl_row_cell(row, "number"),
                             *tl_row_cell(row, "customer"), *tl_row_cell(row, "case_id")};
    char since[11];
    struct tl_case c;
    TL_TEXT(sale, "sale accept %.*s", (int)cell[0].bytes.len, (const char *)cell[0].bytes.ptr);

    if (!tl_book_case_read(w->book, row, "record", &c))
        return false;
    about.minor = tl_case_owed(&c, w->book->closed_on);
    about.currency = c.currency;
    if (c.for_sale && c.sale_to == w->place) {
        /* A sale that has a name waits as a whole (tl/sales.h). */
        if (!tl_case_ended(&c) && tl_row_int(row, "named") == 0)
            about.what = c.sale_back ? TL_WAITS_BUYBACK : TL_WAITS_SALE;
        about.command = sale;
    } else if (c.placement == TL_PLACEMENT_OFFERED && c.agency == w->place) {
        about.what = TL_WAITS_PLACEMENT;
        about.command = "submit PLACEMENT_ACCEPT --case";
        tl_date_text(since, c.offered_on);
        cell[0] = tl_cell_text(since);
    } else if (c.holder == w->place && c.recall_notice_on != TL_DATE_NONE) {
        about.what = TL_WAITS_RECALL;
        about.command = "placement keep";
        tl_date_text(since, c.recall_notice_on);
        cell[0] = tl_cell_text(since);
    }
    if (about.what != NULL)
        (void)add_case(w, &about, cell);
    return true;
}

static void take_report(void *host, const struct tl_waiting_report *one)
{
    struct approval_waits *w = host;
    char command[64];
    char text[TL_WAITING_TEXT];
    const struct about_case about = {.what = TL_WAITS_REPORT,
                                     .command = command,
                                     .minor = tl_case_owed(one->c, w->book->closed_on),
                                     .currency = one->c->currency};
    struct tl_json *row;

    TL_FORMAT(command, "person confirm --report %u --debtor %u", (unsigned)one->report->number,
              (unsigned)one->debtor);
    row = add_case(w, &about,
                   (const struct tl_cell[]){tl_cell_text(TL_DATE(one->report->since_on)),
                                            one->cell[0], one->cell[1], one->cell[2]});
    if (!w->more)
        return;
    TL_SET(row, TL_INT("report", one->report->number), TL_INT("debtor", one->debtor),
           TL_STR("says", tl_waiting_text(text, one->report)));
}

#define STEPS(from)                                                                                \
    "SELECT w.due_on, w.number, w.customer, w.case_id, w.kind, w.currency, w.owed_minor,"          \
    " a.balance_minor FROM " from " w JOIN action a ON a.leaf = w.leaf"                            \
    " WHERE w.kind = 'legal_review' OR (w.kind = 'review' AND w.rule = 'engine.counter')"          \
    " ORDER BY w.kind, w.due_on, w.owed_minor DESC, w.leaf"
#define OFFERS                                                                                     \
    "SELECT (SELECT max(l.date) FROM leaf l WHERE l.case_id = c.case_id AND l.void = 0"            \
    " AND l.type IN ('DEBT_SALE', 'DEBT_BUYBACK')) AS since,"                                      \
    " (SELECT CASE WHEN l.ref LIKE '" TL_SALE_REF "_%/%' THEN 1 ELSE 0 END FROM leaf l WHERE"      \
    " l.case_id = c.case_id AND l.void = 0 AND l.type IN ('DEBT_SALE', 'DEBT_BUYBACK') ORDER BY"   \
    " l.leaf DESC LIMIT 1) AS named,"                                                              \
    " n.number, n.customer, c.case_id, c.record FROM case_now c"                                   \
    " CROSS JOIN progress p LEFT JOIN name n ON n.case_id = c.case_id WHERE c.party <> 0"          \
    " AND ((c.owner <> p.member AND c.holder <> p.member) OR c.stage = 'sold' OR"                  \
    " (c.owner <> p.member AND EXISTS (SELECT 1 FROM leaf l WHERE l.case_id = c.case_id"           \
    " AND l.type IN ('RECALL_NOTICE', 'RECALL_ANNOUNCED'))))"

static void add_cases(struct approval_waits *w)
{
    struct tl_db *db = w->book->db;

    tl_waiting_reports_each(w->book, NULL, &(struct tl_waiting_visitor){take_report, w});
    TL_EACH_ROW (row, db, STEPS("work_today"), NULL, 0)
        take_step(w, row);
    TL_EACH_ROW (row, db, OFFERS " ORDER BY c.owed_minor DESC, c.case_id", NULL, 0)
        if (!take_offer(w, row))
            break;
}

enum tl_status tl_work_approvals_of(struct tl_casebook *book, const struct tl_id *id,
                                    struct tl_json *rows, struct tl_why *why)
{
    struct approval_waits w = {.client = book->client, .book = book, .rows = rows, .more = true};
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));
    const enum tl_status status = tl_client_place(w.client, &w.place, why);

    if (status != TL_OK)
        return status;
    TL_TEXT(sql, STEPS("(%s)"), tl_book_work_of_case);
    tl_waiting_reports_each(book, id, &(struct tl_waiting_visitor){take_report, &w});
    TL_FEW_ROWS (row, book->db, sql, TL_VALUES(cell, cell, cell, cell))
        take_step(&w, row);
    TL_FEW_ROWS (row, book->db, OFFERS " AND c.case_id = ?", &cell, 1)
        if (!take_offer(&w, row))
            break;
    return tl_db_status(book->db, why);
}

enum tl_status tl_work_proposals(struct tl_casebook *book, struct tl_json *rows, struct tl_why *why)
{
    struct approval_waits w = {.client = book->client, .book = book, .rows = rows};
    const enum tl_status status = tl_client_place(w.client, &w.place, why);

    return status == TL_OK ? add_motions(&w, why) : status;
}

enum tl_status tl_work_approvals(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct approval_waits w = {0};
    enum tl_status status = tl_workspace_client(ws, &w.client, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &w.book, why);
    if (status != TL_OK)
        return status;
    w.rows = tl_json_array();
    status = tl_client_place(w.client, &w.place, why);
    if (status == TL_OK)
        status = add_motions(&w, why);
    if (status == TL_OK) {
        add_cases(&w);
        status = tl_db_status(w.book->db, why);
    }
    if (status == TL_OK)
        return tl_emit(sink, &tl_approvals_shape, &w.rows, why);
    tl_json_free(w.rows);
    return tl_why_wrap(why, status, "cannot list pending approvals");
}

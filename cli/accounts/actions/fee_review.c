/* Reviews late fees whenever their customer's balances change, and waives the wrong ones (ADR 144).
 *
 * The first review only lists what it finds, for one approval.  So does any later one where the
 * customer may have paid the fee or the books have it, since staff must then correct the books. */
#include "tl/write_off.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "cases/wrong_fee.h"
#include "customer/late_fee.h"
#include "gate/deadlines.h"
#include "gate/gate.h"
#include "gate/own_holds.h"
#include "gate/raised.h"
#include "import/books_follow.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/basics.h"

struct fee_review_search {
    char hex[TL_ID_TEXT_BYTES];
    char number[80];
    uint16_t currency;
    uint32_t entries; /* of the case, which make a reference new */
    struct tl_wrong_fee fee;
    bool listed; /* it has a hold already */
    bool overridden;
};

struct review {
    struct tl_workspace *ws;
    struct tl_gate gate;
    struct tl_positions positions;
    int64_t since_leaf; /* 0: this is the first */
    int64_t next_leaf;
    struct tl_json *seen;
    bool listed;
    struct fee_review_search *item;
    size_t count;
    size_t cap;
};

/* ---- finding ---- */

#define DEBTS                                                                                      \
    "SELECT c.case_id, c.record, n.number FROM case_now c LEFT JOIN name n ON n.case_id ="         \
    " c.case_id WHERE c.party <> 0 AND c.debt_class <> 'public' AND c.owner = (SELECT member FROM" \
    " progress) AND c.case_id IN "
enum { CASE, RECORD, NUMBER };

static void take_debt(struct review *r, const struct tl_db_row *row)
{
    struct fee_review_search found = {.listed = r->listed};
    struct tl_case c;

    tl_cell_copy(found.hex, sizeof found.hex, &row->cell[CASE]);
    if (tl_case_decode(&c, row->cell[RECORD].bytes) != TL_OK) {
        tl_book_damaged(r->positions.book, "case", row->cell[CASE].bytes);
        return;
    }
    if (c.fees == 0 || tl_json_get(r->seen, found.hex) != NULL)
        return;
    tl_json_set_int(r->seen, found.hex, 1);
    found.fee = tl_wrong_fee_of(&r->positions, &c);
    if (found.fee.reason == NULL)
        return;
    TL_SHORTEN(found.number, "%s", tl_cell_chars(&row->cell[NUMBER]));
    found.currency = c.currency;
    found.entries = c.entries;
    found.overridden = r->listed && tl_gate_is_overridden(&r->gate, TL_CAUSE_WRONG_FEE, &c.id);
    TL_APPEND(r->item, r->count, r->cap, found);
}

#define CHANGED "SELECT p.case_id FROM posting p WHERE p.leaf >= ? AND p.kind <> 'accrual'"
#define REDATED "SELECT d.case_id FROM due_date d WHERE d.leaf >= ? OR d.due_day > ?"
#define WITH_FEE                                                                                   \
    " AND EXISTS (SELECT 1 FROM posting f WHERE f.case_id = c.case_id AND f.kind = 'fee')"

static void find(struct review *r)
{
    const struct tl_debt_holds holds = tl_debt_holds_of(r->gate.records, TL_CAUSE_WRONG_FEE);
    const int64_t since = r->since_leaf;
    struct tl_db *db = r->positions.book->db;

    r->listed = true;
    for (size_t i = 0; i < holds.count; i++)
        TL_FEW_ROWS (row, db, DEBTS "(?)", TL_VALUES(TL_ID_TEXT(&holds.item[i].debt)))
            take_debt(r, row);
    tl_mem_free(holds.item);
    r->listed = false;
    if (r->since_leaf == 0)
        TL_EACH_ROW (row, db, DEBTS "(SELECT case_id FROM posting WHERE kind = 'fee')", NULL, 0)
            take_debt(r, row);
    else
        TL_EACH_ROW (row, db,
                     DEBTS
                     "(" CHANGED " UNION " REDATED
                     " UNION SELECT b.case_id FROM name a CROSS JOIN name b WHERE"
                     " b.customer = a.customer AND a.customer <> '' AND a.case_id IN (" CHANGED
                     " AND p.amount_minor < 0))" WITH_FEE,
                     TL_VALUES(since, since, r->positions.book->closed_on, since))
            take_debt(r, row);
}

/* `idle`: nothing was posted or redated since the last review, which therefore stands. */
static enum tl_status begin(struct review *r, bool *idle, struct tl_why *why)
{
    struct tl_casebook *book = NULL;
    enum tl_status status = tl_gate_open(&r->gate, r->ws, NULL, why);

    r->seen = tl_json_object();
    if (status == TL_OK)
        status = tl_workspace_book(r->ws, &book, why);
    if (status != TL_OK)
        return status;
    r->positions = (struct tl_positions){.records = r->gate.records, .book = book};
    r->since_leaf = tl_db_number(r->gate.records->db, "SELECT leaf FROM fee_review", NULL, 0, 0);
    r->next_leaf =
        tl_db_number(book->db,
                     "SELECT coalesce(max(leaf), 0) + 1 FROM (SELECT max(leaf) AS leaf FROM posting"
                     " UNION ALL SELECT max(leaf) FROM due_date) t",
                     NULL, 0, 1);
    if (idle != NULL && (*idle = r->next_leaf == r->since_leaf))
        return TL_OK;
    find(r);
    return tl_casebook_status(book, why);
}

/* ---- waiving ---- */

static enum tl_status take_back(struct tl_workspace *ws, struct fee_review_search *f,
                                struct tl_why *why)
{
    char ref[40];
    const struct tl_target target = {.name = f->hex,
                                     .kind = TL_TARGET_INVOICE,
                                     .ref = ref,
                                     .not_personal = true,
                                     .doubts = TL_DOUBTS_CONFIRMED};
    enum tl_status status = TL_OK;

    TL_FORMAT(ref, TL_WRONG_FEE_REF "%" PRIu32, f->entries);
    if (f->fee.owed_minor > 0)
        status = tl_fee_waive(ws, &(struct tl_fee_waiver){target, {.minor = f->fee.owed_minor}},
                              TL_UNSEEN, why);
    TL_FORMAT(ref, TL_WRONG_FEE_REF "paid-%" PRIu32, f->entries);
    if (status == TL_OK && f->fee.paid_minor > 0)
        status = tl_give_credit(
            ws,
            &(struct tl_credit_request){
                target, {.minor = f->fee.paid_minor}, TL_ADJUST_GOODWILL, TL_PAY_LISTED_NO, false},
            TL_UNSEEN, why);
    if (status == TL_OK)
        f->fee.reason = NULL;
    return status;
}

/* What is left gets its hold. */
static enum tl_status keep(struct review *r, struct tl_why *why)
{
    struct tl_json *texts = tl_json_object();
    enum tl_status status;

    for (const struct fee_review_search *f = r->item; f != NULL && f < r->item + r->count; f++) {
        if (f->fee.reason == NULL)
            continue;
        TL_TEXT(text, "late fees of %s were not owed: %s",
                TL_MONEY(f->fee.owed_minor + f->fee.paid_minor, f->currency, TL_MONEY_FULL),
                f->fee.reason);
        tl_json_set_str(texts, f->hex, text);
    }
    status = tl_own_holds_set(r->gate.records, TL_CAUSE_WRONG_FEE, texts, why);
    tl_json_free(texts);
    if (status != TL_OK)
        return status;
    (void)tl_db_run(r->gate.records->db, "UPDATE fee_review SET leaf = ?", TL_VALUES(r->next_leaf));
    return tl_db_status(r->gate.records->db, why);
}

static struct review *review_new(struct tl_workspace *ws)
{
    struct review *r = tl_mem_new(1, sizeof *r);

    r->ws = ws;
    return r;
}

static void review_free(struct review *r)
{
    tl_positions_free(&r->positions);
    tl_json_free(r->seen);
    tl_mem_free(r->item);
    tl_mem_free(r);
}

static void waive_if_plain(struct review *r, struct fee_review_search *f)
{
    const char *reason = f->fee.reason;
    struct tl_gate_verdict verdict;
    struct tl_why why = {0}; /* it then waits for approval, which names the cause */

    if (r->since_leaf == 0 || f->listed || f->fee.paid_minor > 0 || f->fee.paid_since ||
        !f->fee.unlisted || tl_gate_check(&r->gate, TL_GATE_WRITE, NULL, &verdict) ||
        take_back(r->ws, f, &why) != TL_OK)
        return;
    tl_inform(tl_workspace_listener(r->ws), NULL, "late fees of %s on %s are waived: %s",
              TL_MONEY(f->fee.owed_minor, f->currency, TL_MONEY_FULL),
              f->number[0] != '\0' ? f->number : f->hex, reason);
}

static enum tl_status review(struct tl_workspace *ws, struct tl_why *why)
{
    struct review *r = review_new(ws);
    bool idle = false;
    enum tl_status status = begin(r, &idle, why);

    for (size_t i = 0; i < r->count && status == TL_OK; i++)
        waive_if_plain(r, &r->item[i]);
    if (status == TL_OK && !idle)
        status = keep(r, why);
    review_free(r);
    return tl_why_wrap(why, status, "cannot review the late fees");
}

void tl_deadlines_follow(struct tl_workspace *ws)
{
    struct tl_why why = {0};

    tl_books_follow(ws);
    if (tl_workspace_connect(ws, &why) == TL_OK && tl_deadlines_are_followed(ws) &&
        (tl_unannounced_fees_hold(ws, &why) != TL_OK ||
         tl_deadlines_confirm(ws, TL_DATE_NONE, &why) != TL_OK ||
         (ws->book.db != NULL && review(ws, &why) != TL_OK)))
        tl_warn(tl_workspace_listener(ws), NULL, "%s", why.text);
}

/* ---- the approval ---- */

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "invoice", TEXT),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("waived_minor", "waived", MONEY),
    TL_COLUMN("credited_minor", "credited", MONEY),
    TL_COLUMN("reason", "reason", PROSE),
    TL_COLUMN_END};
const struct tl_shape tl_wrong_fees_shape = {
    "fee.waive-wrong",
    "Wrong fees",
    {{.list = true, .empty = "No late fee is wrong.", .columns = columns}}};

static struct tl_json *row_of(const struct fee_review_search *f)
{
    return TL_OBJECT(TL_STR("case", f->hex), TL_STR("number", f->number),
                     TL_INT("currency", f->currency), TL_INT("waived_minor", f->fee.owed_minor),
                     TL_INT("credited_minor", f->fee.paid_minor), TL_STR("reason", f->fee.reason));
}

enum tl_status tl_wrong_fees_waive(struct tl_workspace *ws, bool dry_run, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct review *r = review_new(ws);
    struct tl_json *rows = tl_json_array();
    enum tl_status status = begin(r, NULL, why);

    for (struct fee_review_search *f = r->item;
         f != NULL && f < r->item + r->count && status == TL_OK; f++) {
        if (f->overridden)
            continue;
        tl_json_add(rows, row_of(f));
        if (!dry_run)
            status =
                tl_why_wrap(why, take_back(ws, f, why), "cannot waive the fees of '%s'", f->number);
    }
    if (status == TL_OK && !dry_run)
        status = keep(r, why);
    review_free(r);
    return tl_emit_if_ok(status, sink, &tl_wrong_fees_shape, &rows, why);
}

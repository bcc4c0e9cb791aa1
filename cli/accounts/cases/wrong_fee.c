/* Finds the part of each late fee that credit, a decrease or a corrected invoice disproves. */
#include "wrong_fee.h"

#include "gate/deadlines.h"
#include "import/runs.h"
#include "records/books_reading.h"
#include "reporting/policies.h"
#include "reporting/posting.h"
#include "reporting/table.h"
#include "workspace/memo_credit.h"

#include "tl/listing.h"

#define SUM       "SELECT CAST(coalesce(sum(p.amount_minor), 0) AS BIGINT) FROM posting p"
#define OF_LEAF   " JOIN leaf l ON l.leaf = p.leaf"
#define IS_REFUND "coalesce(l.ref, '') LIKE '%" TL_WRONG_FEE_REF "%'"
#define FORGIVEN  "coalesce(p.ref, '') = '" TL_POSTING_FORGIVEN "'"
#define FEES                                                                                       \
    OF_LEAF " WHERE p.case_id = ? AND p.kind = 'fee' AND l.type = 'FEE_ASSESSED' AND l.void = 0"

struct review {
    const struct tl_positions *all;
    const struct tl_case *c;
    const struct tl_policy *policy;
    struct tl_cell id;
    int64_t right_minor;
    int64_t noted_minor; /* the most of its fees that credit notes for the invoice can have paid */
    bool has_notes;      /* that is worked out, which is done at the first fee */
    bool by_list;        /* a list's decrease disproves a fee */
    int32_t first_on;    /* of its first fee */
    const char *reason;
};

static int64_t sum(const struct review *r, const char *sql)
{
    return tl_db_number(r->all->book->db, sql, &r->id, 1, 0);
}

static int64_t sum_from(const struct review *r, const char *sql, int64_t day)
{
    return tl_db_number(r->all->book->db, sql, TL_VALUES(r->id, day), 0);
}

/* A credit note takes off fees once payments have left too little of the invoice.  Then the
 * customer has paid them, unless the note was larger than the invoice in order to cancel them. */
static void take_notes(struct review *r, int64_t notes_minor, int64_t open_minor)
{
    const int64_t invoiced = sum(r, SUM " WHERE p.case_id = ? AND p.kind IN ('invoice', 'tax')");
    const int64_t beyond =
        notes_minor > open_minor && notes_minor != invoiced ? notes_minor - open_minor : 0;

    r->has_notes = true;
    r->noted_minor = tl_lesser(notes_minor, sum(r, SUM FEES) - beyond);
}

/* A credit for goodwill, or a memo that names no invoice, corrects nothing, unless nothing is left
 * of the invoice. */
static int64_t corrected_after(struct review *r, int32_t day, int64_t open_minor)
{
#define LATER                                                                                      \
    " WHERE p.case_id = ? AND p.day > ? AND p.kind IN ('credit_note', 'dispute', 'correction')"
    const int64_t corrected = -sum_from(r, SUM LATER " AND NOT " FORGIVEN, day);
    const int64_t forgiven =
        -sum_from(r, SUM OF_LEAF LATER " AND " FORGIVEN " AND NOT " IS_REFUND, day);
#undef LATER

    if (!r->has_notes)
        take_notes(r, corrected + forgiven, open_minor);
    if (corrected + forgiven + tl_memo_credit_after(r->all, r->c, day) >= open_minor)
        return open_minor;
    return corrected > 0 ? corrected : 0;
}

/* What the first list from that day on took off: no list had shown it open since.  A live
 * connection has a payment's own day, and a confirmation says that the books had reached it. */
static int64_t listed_off(const struct review *r, int32_t day, int64_t fee_leaf)
{
    struct tl_records *records = r->all->records;
    struct tl_db *book = r->all->book->db;
    int64_t list_on;

    if (r->c->list_rows.count == 0 || !tl_db_any(records->db, "run") ||
        tl_books_are_connected(records, true) ||
        tl_db_number(book,
                     "SELECT 1 FROM leaf l WHERE case_id = ? AND leaf < ? AND type = 'CONFIRMED' "
                     "AND date > ? AND NOT EXISTS (SELECT 1 FROM leaf t WHERE t.case_id = "
                     "l.case_id AND t.leaf > l.leaf AND t.ref LIKE '" TL_RETRACTED_REF "%')",
                     TL_VALUES(r->id, fee_leaf, tl_book_date_cell((char[11]){0}, day)), 0) != 0)
        return 0;
    list_on = tl_db_number(
        records->db,
        "SELECT r.list_on FROM run r JOIN label l ON l.source = r.source WHERE l.case_id = ? AND"
        " r.kind = '" TL_RUN_RECONCILE "' AND r.state = '" TL_RUN_RECORDED
        "' AND r.list_on >= ? ORDER BY 1 LIMIT 1",
        TL_VALUES(r->id, day), day);
    return list_on == day
               ? 0
               : -tl_lesser(
                     0, sum_from(
                            r, SUM " WHERE p.case_id = ? AND p.day = ? AND p.kind = 'unexplained'",
                            list_on));
}

static int64_t fee_on(const struct review *r, const struct tl_rule *rule, int64_t principal_minor,
                      int32_t day)
{
    const struct tl_case then = {.principal_minor = principal_minor, .due_on = r->c->due_on};

    return principal_minor > 0 ? tl_late_fee_amount(r->policy, rule, &then, day) : 0;
}

static const struct tl_rule *rule_named(const struct tl_policy *policy, struct tl_bytes id)
{
    for (const struct tl_rule *rule = policy->rule; rule < policy->rule + policy->rule_count;
         rule++)
        if (tl_bytes_eq(id, tl_bytes_str(rule->id)) && rule->anchor == TL_FEATURE_DUE_ON)
            return rule;
    return NULL;
}

/* Staff or a list gave the invoice its present due date after that leaf.  A returned payment can
 * move the date too, and corrects nothing. */
static bool is_redated(const struct review *r, int64_t leaf)
{
    return r->c->instalments == 0 && r->c->due_on != TL_DATE_NONE &&
           tl_db_number(r->all->book->db,
                        "SELECT 1 FROM due_date WHERE case_id = ? AND leaf > ? AND due_day = ?",
                        TL_VALUES(r->id, leaf, r->c->due_on), 0) != 0;
}

static void take_fee(struct review *r, const struct tl_db_row *row)
{
    const struct tl_rule *rule = rule_named(r->policy, tl_row_bytes(row, "rule"));
    const int64_t charged = tl_row_int(row, "amount_minor");
    int32_t day = (int32_t)tl_row_int(row, "day");
    int64_t open, corrected, listed, covered, right;

    if (rule == NULL) {
        r->right_minor += charged;
        return;
    }
    if (r->first_on == TL_DATE_NONE)
        r->first_on = day;
    if (is_redated(r, tl_row_int(row, "leaf")) && r->c->due_on + rule->days > day) {
        /* The fee came too early.  It stands only if it has come due since, by the new date. */
        day = r->c->due_on + rule->days;
        if (rule->every_days != 0 || day > r->all->book->closed_on + 1 ||
            sum_from(r, TL_POSTING_PRINCIPAL_ON, day) <= 0) {
            r->reason = "the due date was moved to a later day";
            return;
        }
    }
    if (r->c->instalments == 0 && rule->every_days == 0 && r->c->due_on != TL_DATE_NONE)
        day = (int32_t)tl_lesser(day, r->c->due_on + rule->days); /* it may have waited */
    open = sum_from(r, TL_POSTING_PRINCIPAL_ON, day);
    corrected = corrected_after(r, day, open);
    listed = listed_off(r, day, tl_row_int(row, "leaf"));
    covered = tl_position_covered_on(r->all, &r->c->id, day);
    right = tl_lesser(charged, fee_on(r, rule, open - corrected - listed - covered, day));
    if (right < charged && open > 0 && corrected + listed + covered > 0)
        r->reason = corrected > 0 ? "the invoice was corrected, credited or rightly disputed"
                    : covered > 0 ? "the customer's credit covered the invoice on the fee's day"
                                  : "the first list after the fee's day shows the invoice as paid";
    r->by_list = r->by_list || (right < charged && listed > 0);
    r->right_minor += right;
}

/* Books that lack the fee list its payment as credit, beside the invoice's decrease. */
static bool may_be_paid(const struct review *r)
{
    struct tl_positions now = {.records = r->all->records, .book = r->all->book};
    const bool has_credit = r->by_list && tl_position_of_payer(&now, &r->c->id).credit_minor > 0;

    tl_positions_free(&now);
    return has_credit || sum_from(r,
                                  SUM " WHERE p.case_id = ? AND p.day >= ? AND p.kind IN"
                                      " ('payment', 'returned_payment')",
                                  r->first_on) < 0;
}

struct tl_wrong_fee tl_wrong_fee_of(const struct tl_positions *all, const struct tl_case *c)
{
    struct review r = {.all = all,
                       .c = c,
                       .policy = tl_book_policy_fetch(all->book, &c->policy),
                       .id = tl_cell_text(TL_ID_TEXT(&c->id)),
                       .first_on = TL_DATE_NONE};
    int64_t credited, wrong, owed, paid;

    if (r.policy == NULL || c->fees == 0 || c->legal != TL_LEGAL_NONE ||
        (tl_case_ended(c) && c->stage != TL_STAGE_PAID))
        return (struct tl_wrong_fee){.reason = NULL};
    TL_FEW_ROWS (row, all->book->db,
                 "SELECT p.leaf, p.day, p.amount_minor, l.rule FROM posting p" FEES
                 " AND p.amount_minor > 0 ORDER BY 1",
                 &r.id, 1)
        take_fee(&r, row);
    if (r.reason == NULL)
        return (struct tl_wrong_fee){.reason = NULL};
    credited =
        -sum(&r, SUM OF_LEAF " WHERE p.case_id = ? AND p.kind = 'credit_note' AND " IS_REFUND);
    wrong = sum(&r, SUM FEES) - r.right_minor - credited +
            sum(&r, SUM " WHERE p.case_id = ? AND p.kind = 'adjustment' AND " FORGIVEN);
    owed = tl_lesser(wrong, c->fee_minor);
    paid = c->fee_paid_minor > r.noted_minor ? c->fee_paid_minor : r.noted_minor;
    wrong = tl_lesser(wrong, owed + paid - credited);
    if (wrong <= 0)
        return (struct tl_wrong_fee){.reason = NULL};
    return (struct tl_wrong_fee){owed, wrong - owed, owed <= tl_listing_sums(c).own_minor,
                                 may_be_paid(&r), r.reason};
}

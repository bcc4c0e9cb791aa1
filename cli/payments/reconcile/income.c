/* Finds the unapplied payments that are no credit, because they paid for what only the ledger has:
 * a debt that was written off, or its own fees and interest.
 *
 * The books have no invoice for such money, so they list it until somebody books it as income.  Its
 * row counts without that part, and gets no case if nothing is left. */
#include "plan.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "records/links.h"
#include "records/payers.h"
#include "reporting/posting.h"
#include "reporting/table.h"

/* How far a row's date may be from the payment's, if the amounts are equal and if they are not. */
#define EQUAL_DAYS 45
#define OTHER_DAYS 3
#define NAMED_MAX  5u

struct income {
    int64_t minor;
    int64_t left_minor; /* that no row has */
    int32_t on;
};

struct row {
    struct tl_list_debt *debt;
    char *payer;
};

/* In one currency. */
struct payer {
    struct tl_reconcile *r;
    const struct row *row;
    size_t rows;
    struct income *income;
    size_t incomes;
    size_t cap;
    struct tl_json *overpaid;    /* amounts: of each debt, and at last of all */
    struct tl_json *overpaid_on; /* the amount and the day of each that has any */
    int64_t overpaid_minor;
    int64_t refunded_minor;  /* of that */
    int32_t refunded_on;     /* the last time */
    int64_t recovered_minor; /* of the case that is being read, and not taken yet */
};

/* ---- on the ledger ---- */

static void add_income(struct payer *p, int64_t minor, int32_t on)
{
    if (minor <= 0)
        return;
    TL_APPEND(p->income, p->incomes, p->cap, (struct income){minor, minor, on});
}

/* A payment that was returned recovers nothing, so the case's own sum is the limit. */
static void take_recovery(struct payer *p, const struct tl_db_row *row)
{
    const int64_t minor = tl_lesser(tl_row_int(row, "amount_minor"), p->recovered_minor);

    add_income(p, minor, (int32_t)tl_row_int(row, "day"));
    p->recovered_minor -= minor;
}

static int64_t charged_of(const struct tl_case *c)
{
    return c->fee_charged_minor + c->interest_charged_minor + c->cost_charged_minor;
}

/* A row that rose above the invoice had the charges. */
static int64_t listed_charges(const struct tl_case *c)
{
    const int64_t invoiced = c->principal_charged_minor + c->tax_charged_minor;
    struct tl_listing listing;
    int64_t highest = invoiced;

    tl_listing_read(&listing, c);
    for (uint32_t i = 0; i < listing.rows; i++)
        highest = listing.row[i].open_minor > highest ? listing.row[i].open_minor : highest;
    return highest - invoiced;
}

/* A payment may go to the charges first, but the books see them paid only once the invoice is. */
static int64_t paid_charges(const struct tl_case *c)
{
    return tl_lesser(c->fee_paid_minor + c->interest_paid_minor + c->cost_paid_minor,
                     charged_of(c) - tl_case_balance(c) - listed_charges(c));
}

static int64_t paid_between(const struct payer *p, const struct tl_case *c, int32_t from,
                            int32_t to)
{
    return -tl_db_number(
        p->r->book->db,
        "SELECT CAST(coalesce(sum(p.amount_minor), 0) AS BIGINT) FROM posting p WHERE p.case_id = ?"
        " AND p.kind = 'payment' AND p.day BETWEEN ? AND ?",
        TL_VALUES(TL_ID_TEXT(&c->id), from, to), 0);
}

/* Once a list has shown the payment, its row has the charges, and a waiver is taken off there. */
static int64_t waived_before_list(const struct payer *p, const struct tl_case *c, int32_t paid_on)
{
    return -tl_db_number(
        p->r->book->db,
        "SELECT CAST(coalesce(sum(p.amount_minor), 0) AS BIGINT) FROM posting p WHERE p.case_id = ?"
        " AND p.kind = 'adjustment' AND p.ref = '" TL_POSTING_FORGIVEN "' AND NOT EXISTS (SELECT 1"
        " FROM leaf l WHERE l.case_id = p.case_id AND l.type = 'LISTED' AND l.leaf < p.leaf AND"
        " l.date >= ?)",
        TL_VALUES(TL_ID_TEXT(&c->id), tl_book_date_cell((char[11]){0}, paid_on)), 0);
}

/* The books may also split a part payment, and keep the charges' share off the invoice.  Its row is
 * then higher by that share than the payments leave it, in this list or since an earlier one. */
static int64_t kept_off_invoice(const struct payer *p, const struct tl_case *c, int32_t paid_on)
{
    const int64_t charged = charged_of(c) - waived_before_list(p, c, paid_on);
    const int64_t earlier = tl_lesser(charged, charged - tl_listing_sums(c).own_minor);
    int64_t now = charged - tl_case_balance(c);

    for (size_t i = 0; i < p->r->debts; i++)
        if (p->r->debt[i].item != NULL && memcmp(p->r->debt[i].id.b, c->id.b, TL_ID_BYTES) == 0)
            now += p->r->debt[i].item->open_minor;
    if (now > charged) /* the list lacks later payments */
        now -= paid_between(p, c, paid_on + 1, TL_DATE_MAX);
    return (now > earlier && now <= charged ? now : earlier) - listed_charges(c);
}

/* Each row of a payment's day that is such a share dates its own income. */
static void add_charges(struct payer *p, const struct tl_case *c)
{
    int64_t found = 0;

    for (size_t i = 0; i < p->rows; i++) {
        const int32_t on = p->row[i].debt->item->issued_on;
        const int64_t minor = -p->row[i].debt->item->open_minor;

        if (on == TL_DATE_NONE || found + minor > charged_of(c) ||
            paid_between(p, c, on - OTHER_DAYS, on + OTHER_DAYS) < minor ||
            found + minor > kept_off_invoice(p, c, on))
            continue;
        add_income(p, minor, on);
        found += minor;
    }
    add_income(p, paid_charges(c) - found, c->paid_on);
}

static bool is_of_list(const struct tl_reconcile *r, const struct tl_cell *case_id)
{
    return tl_db_number(r->records->db, "SELECT 1 FROM label WHERE case_id = ? AND source = ?",
                        TL_VALUES(*case_id, r->run.source), 0) != 0;
}

static bool is_listed_as_paid(const struct tl_case *c)
{
    const struct tl_listing_sums sums = tl_listing_sums(c);

    return sums.listed_on != TL_DATE_NONE && sums.listed_minor == 0 &&
           sums.ahead_on == TL_DATE_NONE;
}

/* record, case_id, what was refunded, refunded_on */
static bool take_case(struct payer *p, const struct tl_db_row *row)
{
    struct tl_case c;
    int64_t over;

    if (!tl_book_case_read(p->r->book, row, "record", &c))
        return false;
    /* A list may have moved the overpayment to its row's case, or may lack its refund. */
    over = c.unapplied_minor + (c.unexplained_minor > 0 ? c.unexplained_minor : 0) +
           row->cell[2].number;
    tl_json_add(p->overpaid, tl_json_int(over));
    p->overpaid_minor += over;
    p->refunded_minor += row->cell[2].number;
    p->refunded_on = (int32_t)tl_greater(p->refunded_on, tl_row_int(row, "refunded_on"));
    if (over > 0)
        tl_json_add(p->overpaid_on, TL_OBJECT(TL_INT("minor", over), TL_INT("on", c.paid_on),
                                              TL_BOOL("spent", row->cell[2].number == over &&
                                                                   is_listed_as_paid(&c))));
    if ((charged_of(&c) <= 0 && c.written_back_minor == 0) ||
        !is_of_list(p->r, tl_row_cell(row, "case_id")))
        return true;
    add_charges(p, &c);
    p->recovered_minor = c.written_back_minor;
    if (c.written_back_minor > 0)
        TL_FEW_ROWS (found, p->r->book->db,
                     "SELECT amount_minor, day FROM posting WHERE case_id = ? AND kind = 'recovery'"
                     " AND amount_minor > 0 ORDER BY leaf DESC",
                     tl_row_cell(row, "case_id"), 1)
            take_recovery(p, found);
    return true;
}

/* Not from the plan's debts, because a poll may have loaded only some. */
static void read_customer(struct payer *p, const char *customer)
{
    TL_EACH_ROW (
        row, p->r->book->db,
        "SELECT c.record, c.case_id, (SELECT CAST(coalesce(sum(p.amount_minor), 0) AS"
        " BIGINT) FROM posting p WHERE p.case_id = c.case_id AND p.kind = 'refund'), (SELECT"
        " coalesce(max(p.day), 0) FROM posting p WHERE p.case_id = c.case_id AND p.kind ="
        " 'refund') AS refunded_on FROM name n CROSS JOIN case_now c WHERE c.case_id = n.case_id"
        " AND n.customer = ? AND c.currency = ? AND c.paid_minor > 0 AND c.party <> 0 AND c.undone"
        " = 0 AND c.owner = (SELECT member FROM progress) ORDER BY c.opened_on, c.case_id",
        TL_VALUES(customer, p->row->debt->item->currency))
        if (!take_case(p, row))
            break;
}

static void read_payer(struct payer *p)
{
    struct tl_json *others = tl_payer_others(p->r->payers, p->row->payer);

    read_customer(p, p->row->payer);
    TL_EACH_ITEM (item, others)
        read_customer(p, tl_json_chars(item));
    tl_json_add(p->overpaid, tl_json_int(p->overpaid_minor));
    tl_json_free(others);
}

/* ---- on the list ---- */

static bool is_overpayment(const struct payer *p, const struct tl_open_item *item)
{
    int64_t minor;

    TL_EACH_ITEM (each, p->overpaid)
        if (tl_json_number(each, &minor) && minor == -item->open_minor)
            return true;
    return false;
}

/* The books may have taken the money as income, so other credit must not pass for it. */
static bool may_have(const struct tl_open_item *item, const struct income *income, bool equal)
{
    const bool dated = item->issued_on != TL_DATE_NONE && income->on != TL_DATE_NONE;
    const int32_t days = dated ? abs(item->issued_on - income->on) : 0;

    if (equal)
        return days <= EQUAL_DAYS &&
               (-item->open_minor == income->minor || -item->original_minor == income->minor);
    return dated && days <= OTHER_DAYS &&
           (item->original_minor == 0 || -item->original_minor >= income->minor);
}

/* `equal`: as one that has the row's amount, unless that is the sum of all. */
static bool is_dated_as_overpayment(const struct payer *p, const struct tl_open_item *item,
                                    bool equal)
{
    const bool any = !equal || -item->open_minor == p->overpaid_minor;

    TL_EACH_ITEM (each, p->overpaid_on)
        if (item->issued_on != TL_DATE_NONE &&
            llabs(item->issued_on - tl_json_get_int(each, "on")) <= OTHER_DAYS &&
            (any || tl_json_get_int(each, "minor") == -item->open_minor))
            return true;
    return false;
}

/* The row is what a refund has left of a payment that was an income as a whole. */
static bool is_rest_of_income(const struct payer *p, const struct tl_open_item *item)
{
    for (size_t i = 0; i < p->incomes && item->original_minor != item->open_minor; i++)
        if (-item->original_minor == p->income[i].minor && may_have(item, &p->income[i], false))
            return true;
    return false;
}

/* How a row fits an income, the best first. */
enum fit { SAME_AMOUNT_AND_DAY, SAME_AMOUNT, SAME_DAY, FITS };

/* Where an overpayment has the row's amount too, the days tell which of them it is. */
static void spend(struct payer *p, struct tl_list_debt *row, enum fit fit)
{
    const bool equal = fit != SAME_DAY;
    const bool rivaled = is_overpayment(p, row->item) && !is_rest_of_income(p, row->item);
    const bool near = rivaled || fit != SAME_AMOUNT;

    if (rivaled && (!equal || is_dated_as_overpayment(p, row->item, true)))
        return;
    for (size_t i = 0; i < p->incomes; i++) {
        struct income *income = &p->income[i];
        const int64_t part =
            tl_lesser(income->left_minor, -row->item->open_minor - row->income_minor);

        if (!may_have(row->item, income, equal) || (near && !may_have(row->item, income, false)))
            continue;
        income->left_minor -= part;
        row->income_minor += part;
    }
}

/* What is left of the row, if it is one of the ledger's overpayments.  Money that came after the
 * last refund may have the amount of one by chance. */
static int64_t overpaid_part(const struct payer *p, const struct tl_list_debt *row)
{
    const bool later =
        row->item->issued_on != TL_DATE_NONE && row->item->issued_on > p->refunded_on;

    return (is_overpayment(p, row->item) && !later) || is_dated_as_overpayment(p, row->item, false)
               ? -row->item->open_minor - row->income_minor
               : 0;
}

/* The books may take a refund from the income's row.  The overpayment's row then keeps money that
 * was paid back, which must not be offered again.  It returns the income that no row has then. */
static int64_t spend_refunded(struct payer *p)
{
    int64_t kept = p->refunded_minor - p->overpaid_minor;
    int64_t unlisted = 0;

    for (size_t i = 0; i < p->incomes; i++)
        unlisted += p->income[i].left_minor;
    for (size_t i = 0; i < p->rows; i++)
        kept += overpaid_part(p, p->row[i].debt);
    kept = tl_lesser(kept, tl_lesser(unlisted, p->refunded_minor));
    /* The oldest come first, so a new row never takes the place of one that was refunded. */
    for (size_t i = 0; i < p->rows && kept > 0; i++) {
        const int64_t part = tl_lesser(kept, overpaid_part(p, p->row[i].debt));

        p->row[i].debt->income_minor += part;
        kept -= part;
        unlisted -= part;
    }
    return unlisted;
}

/* What a row of credit still has of the refunds that were recorded on it. */
static int64_t refunded_part(const struct payer *p, const struct tl_list_debt *row)
{
    int64_t part = 0;

    if (row->exists)
        TL_FIRST_ROW (found, p->r->book->db,
                      "SELECT c.credit_minor, (SELECT CAST(coalesce(sum(p.amount_minor), 0) AS"
                      " BIGINT) FROM posting p WHERE p.case_id = c.case_id AND p.kind = 'refund')"
                      " FROM case_now c WHERE c.case_id = ?",
                      TL_VALUES(TL_ID_TEXT(&row->id)))
            part = tl_lesser(found->cell[1].number, -row->item->open_minor - row->income_minor -
                                                        tl_row_int(found, "credit_minor"));
    return part > 0 ? part : 0;
}

/* The same for credit that only the lists have.  If the rows keep more than the income that they
 * lack, the books have yet to enter the refund. */
static int64_t spend_refunded_credit(struct payer *p, int64_t unlisted)
{
    int64_t kept = 0;

    for (size_t i = 0; i < p->rows && unlisted > 0; i++)
        kept += refunded_part(p, p->row[i].debt);
    for (size_t i = 0; i < p->rows && kept > 0 && kept <= unlisted; i++)
        p->row[i].debt->income_minor += refunded_part(p, p->row[i].debt);
    return kept <= unlisted ? unlisted - kept : unlisted;
}

/* What earlier lists were taken to have of a refund in this row. */
static int64_t spent_before(const struct payer *p, const struct tl_list_debt *row)
{
    const int64_t left = -row->item->open_minor - row->income_minor;
    int64_t spent = 0;

    if (row->exists) {
        TL_CASE_OF (c, p->r->book, TL_ID_TEXT(&row->id))
            spent = tl_lesser(refunded_part(p, row), left + tl_listing_sums(c).listed_minor);
        return spent;
    }
    TL_EACH_ITEM (each, p->overpaid_on)
        if (tl_json_get_bool(each, "spent") && tl_json_get_int(each, "minor") == left &&
            llabs(tl_json_get_int(each, "on") - row->item->issued_on) <= OTHER_DAYS)
            spent = left;
    return spent;
}

/* Later payments and refunds can hide that from the sums above, and the credit would come back. */
static void spend_as_before(struct payer *p, int64_t unlisted)
{
    for (size_t i = 0; i < p->rows && unlisted > 0; i++) {
        const int64_t part = tl_within(spent_before(p, p->row[i].debt), unlisted);

        p->row[i].debt->income_minor += part;
        unlisted -= part;
    }
}

static void match_payer(struct tl_reconcile *r, const struct row *row, size_t rows)
{
    struct payer p = {.r = r, .row = row, .rows = rows, .overpaid = tl_json_array()};

    p.overpaid_on = tl_json_array();
    read_payer(&p);
    for (enum fit fit = 0; fit < FITS; fit++)
        for (size_t i = 0; i < p.rows; i++)
            spend(&p, row[i].debt, fit);
    spend_as_before(&p, spend_refunded_credit(&p, spend_refunded(&p)));
    tl_json_free(p.overpaid);
    tl_json_free(p.overpaid_on);
    tl_mem_free(p.income);
}

TL_ORDER(by_payer, struct row, TL_ASC(debt->item->currency), TL_ASC(payer));
TL_ORDER(in_order, struct row, by_payer(a, b), TL_ASC(debt->item->issued_on),
         tl_list_debt_order(a->debt, b->debt));

/* By the number that the reporting database has.  The caller frees it. */
static char *payer_of(const struct tl_reconcile *r, const struct tl_open_item *item)
{
    const char *key = tl_list_customer_key(&r->list.customers[item->customer]);
    char *linked = tl_link_of(r->records, tl_bytes_str(key), NULL);
    const char *payer = tl_payer_of(r->payers, linked != NULL ? linked : key);
    char *copy = tl_mem_copy(payer, strlen(payer));

    tl_mem_free(linked);
    return copy;
}

static void count_without_income(struct tl_list_debt *debt)
{
    if (debt->income_minor == 0)
        return;
    debt->stated = debt->item;
    debt->rest = tl_mem_new(1, sizeof *debt->rest);
    *debt->rest = *debt->item;
    debt->rest->open_minor += debt->income_minor;
    debt->item = debt->rest;
    debt->kept = !debt->exists && debt->rest->open_minor == 0;
}

static void count_as_stated(struct tl_list_debt *debt)
{
    if (debt->rest != NULL)
        debt->item = debt->stated;
    tl_mem_free(debt->rest);
    debt->rest = NULL;
    debt->income_minor = 0;
    debt->kept = false;
}

void tl_list_income_find(struct tl_reconcile *r)
{
    struct row *row = NULL;
    size_t rows = 0;
    size_t cap = 0;

    for (size_t i = 0; i < r->debts; i++) {
        struct tl_list_debt *debt = &r->debt[i];

        count_as_stated(debt);
        if (debt->item == NULL || debt->item->kind != TL_OPEN_PAYMENT)
            continue;
        TL_APPEND(row, rows, cap, (struct row){debt, payer_of(r, debt->item)});
    }
    TL_SORT(row, rows, in_order);
    for (size_t from = 0, to = 0; from < rows; from = to) {
        while (to < rows && by_payer(&row[from], &row[to]) == 0)
            to++;
        match_payer(r, &row[from], to - from);
    }
    for (size_t i = 0; i < rows; i++) {
        count_without_income(row[i].debt);
        tl_mem_free(row[i].payer);
    }
    tl_mem_free(row);
}

void tl_list_income_warn(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    size_t count = 0;

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_list_debt *debt = &r->debt[i];

        if (debt->income_minor > 0 && count++ < NAMED_MAX)
            tl_warn(listener, NULL,
                    "%s of the unapplied payment on line %zu paid for a debt that was written off, "
                    "or for fees or interest that only the ledger has; it is not the customer's "
                    "credit, so book it as income",
                    TL_MONEY(debt->income_minor, debt->item->currency, TL_MONEY_FULL),
                    debt->item->line);
    }
    if (count > NAMED_MAX)
        tl_warn(listener, NULL, "more unapplied payments to book as income: %zu",
                count - NAMED_MAX);
}

/* A statement of account: the postings of a customer's cases between two days, by their dates. */
#include "columns.h"
#include "private.h"

#include "base/filed_number.h"
#include "base/mem.h"
#include "base/pay_reference.h"
#include "base/tell.h"
#include "base/today.h"
#include "report/aged.h"
#include "reporting/posting.h"
#include "result/emit.h"
#include "show/next_words.h"
#include "vault/invoice_fields.h"
#include "workspace/creditor.h"

static const struct tl_column head[] = {TL_COLUMN("sender", "from", TEXT),
                                        TL_ADDRESS_COLUMNS,
                                        TL_COLUMN("since", "period from", DATE),
                                        TL_COLUMN("until", "statement date", DATE),
                                        TL_COLUMN("payment_reference", "payment reference", TEXT),
                                        TL_COLUMN_END};
static const struct tl_column lines[] = {
    TL_COLUMN("date", "date", DATE, .rank = 1),
    TL_COLUMN("kind", "kind", WORD, .in = TL_IN_DATA),
    TL_COLUMN("description", "description", TEXT, .rank = 4),
    TL_COLUMN("number", "invoice", TEXT, .rank = 5, .personal = true),
    TL_COLUMN("reference", "reference", TEXT, .in = TL_IN_DATA),
    TL_CURRENCY_COLUMN,
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 2),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 3),
    TL_COLUMN_END};
static const struct tl_column items[] = {
    TL_ITEM_COLUMNS, TL_COLUMN("net_minor", "balance", MONEY, .rank = 2),
    TL_COLUMN("po_number", "PO number", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN("description", "description", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN_END};
static const struct tl_column aging[] = {TL_CURRENCY_COLUMN, TL_AGED_COLUMNS, TL_COLUMN_END};

enum { HEAD, LINES, ITEMS, AGING, SECTIONS };
const struct tl_shape tl_customer_statement_shape = {
    "customer.statement",
    "Statement of account",
    {[HEAD] = {.title = "STATEMENT OF ACCOUNT", .in = TL_IN_TABLE | TL_IN_JSON, .columns = head},
     [LINES] = {"lines", "ACTIVITY", .list = true, .columns = lines},
     [ITEMS] = {"open_items", "OPEN ITEMS", "None.", .list = true, .columns = items},
     [AGING] = {"aging", "DAYS PAST DUE", .list = true, .columns = aging}}};

const char *tl_posting_words(const char *kind, int64_t amount)
{
    static const char *const words[][3] = {
        {"invoice", "Invoice", "Invoice"},
        {"payment", "Payment reversed", "Payment"},
        {"returned_payment", "Returned payment", "Payment"},
        {"refunded_payment", "Refund", "Refund reversed"},
        {"credit_note", "Credit note", "Credit note"},
        {"write_off", "Write-off reversed", "Written off"},
        {"recovery", "Write-off reversed", "Written off"},
        {"credit_applied", "Credit moved", "Credit applied"},
        {"unexplained", "Adjustment", "Payment or credit"},
        {"refund", "Refund", "Refund reversed"},
        {"fee", "Fee", "Fee reversed"},
        {"interest", "Interest", "Interest reversed"},
        {"accrual", "Interest", "Interest reversed"},
        {"unbilled", "Change in accrued interest", "Change in accrued interest"},
        {"cost", "Costs", "Costs reversed"},
        {"tax", "Tax", "Tax reversed"},
        {"installment", "Installment interest and fees", "Adjustment"},
        {"void", "Adjustment", "Invoice voided"},
        {"cancellation", "Adjustment", "Debt canceled"},
        {"dispute", "Adjustment", "Dispute credit"},
        {"settlement", "Settlement reversed", "Settlement"},
        {"discharge", "Adjustment", "Discharged"},
        {"sale", "Adjustment", "Account sold"},
        {"judgment", "Judgment", "Judgment"},
        {"correction", "Correction", "Correction"},
        {"recalculation", "Correction", "Correction"},
        {"opening", "Opening balance", "Opening balance"},
        {"closing", "Closing balance", "Closing balance"}};

    for (size_t i = 0; i < TL_COUNT(words); i++)
        if (strcmp(words[i][0], kind) == 0)
            return words[i][amount < 0 ? 2 : 1];
    return "Adjustment";
}

struct statement {
    struct tl_workspace *ws;
    struct tl_casebook *book;
    const struct tl_customer *customer;
    int32_t since;
    int32_t until;
    int32_t
        opening_on; /* the opening balance is that of this day's end: since, or the day before */
    struct tl_gaps gaps;
    size_t next_gap; /* of this currency's lines */
    struct tl_aged_shape shape;
    struct tl_json *take[SECTIONS];
    /* The currency whose lines are being added. */
    uint16_t currency;
    int64_t balance;
};

static struct tl_json *add_line(struct statement *s, const char *kind, int32_t on, int64_t amount)
{
    struct tl_json *row = tl_json_object();

    s->balance += amount;
    TL_SET(row, TL_DAY("date", on), TL_STR("kind", kind),
           TL_STR("description", tl_posting_words(kind, amount)));
    tl_json_set_int(row, "currency", s->currency);
    tl_json_set_nonzero(row, "amount_minor", amount);
    if (strcmp(kind, "opening") == 0 || tl_gaps_known_from(&s->gaps, on) == on)
        tl_json_set_int(row, "balance_minor", s->balance);
    tl_json_add(s->take[LINES], row);
    return row;
}

static struct tl_json *known_as(struct tl_bytes number)
{
    return tl_json_text(tl_filed_number(number).number);
}

static void call_balance(struct tl_json *row, int32_t on)
{
    char words[32];

    TL_FORMAT(words, "Balance as of %s", TL_DATE(on));
    tl_json_set_str(row, "description", words);
}

/* Adds the first amounts that were held back, each on the day that it is from. */
static void add_arrivals(struct statement *s, int32_t until)
{
    for (; s->next_gap < s->gaps.count; s->next_gap++) {
        struct tl_gap *gap = &s->gaps.gap[s->next_gap];
        const struct tl_receivable *item = gap->item;
        struct tl_json *row;

        if (gap->known.from_on > until)
            break;
        if (gap->held_minor == 0)
            continue;
        row = add_line(s, "invoice", gap->known.from_on, gap->held_minor);
        call_balance(row, gap->known.from_on);
        tl_json_set(row, "number",
                    known_as(tl_bytes_str(item->number != NULL ? item->number : item->case_id)));
        gap->held_minor = 0;
    }
}

static void add_posting(struct statement *s, const struct tl_db_row *found)
{
    const char *kind = (const char *)found->cell[0].bytes.ptr;
    const int32_t on = (int32_t)found->cell[1].number;
    struct tl_gap *gap =
        strcmp(kind, "invoice") == 0 ? tl_gaps_find(&s->gaps, found->cell[5].bytes) : NULL;
    struct tl_json *row;

    if (gap != NULL && !gap->known.opening && on == gap->item->c.opened_on) {
        gap->held_minor += found->cell[2].number;
        return;
    }
    add_arrivals(s, on);
    row = add_line(s, kind, on, found->cell[2].number);
    tl_json_set(row, "number", known_as(found->cell[3].bytes));
    if (found->cell[4].kind == TL_CELL_TEXT)
        tl_json_set(row, "reference", tl_json_text(found->cell[4].bytes));
}

/* The customer's postings.  Its first values are the customer number or the case, and those of
 * TL_CUSTOMERS_CASE. */
#define OF_CUSTOMER                                                                                \
    " FROM name n CROSS JOIN case_now c CROSS JOIN posting p WHERE n.customer = ? AND c.case_id =" \
    " n.case_id AND p.case_id = c.case_id AND c.party <> 0 AND " TL_CUSTOMERS_CASE
#define OF_CASE                                                                                    \
    " FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id JOIN posting p ON p.case_id ="     \
    " c.case_id WHERE c.case_id = ? AND " TL_CUSTOMERS_CASE
/* What cancels out was a mistake, or was explained later; the customer does not see it. */
#define POSTINGS(OF)                                                                               \
    "SELECT p.kind, p.day, CAST(sum(p.amount_minor) AS BIGINT), coalesce(n.number, c.case_id),"    \
    " nullif(p.ref, '" TL_POSTING_FORGIVEN "'), c.case_id" OF                                      \
    " AND c.currency = ? AND p.day BETWEEN ? AND ? GROUP BY p.day, c.case_id,"                     \
    " n.number, p.kind, p.ref HAVING sum(p.amount_minor) <> 0 ORDER BY p.day, min(p.leaf)"
#define SPAN(OF) "SELECT min(p.day), max(p.day)" OF " AND p.amount_minor <> 0"

static struct tl_cell key_of(const struct tl_customer *customer)
{
    return tl_cell_text(customer->case_id != NULL ? customer->case_id : customer->number);
}

/* A lender ages a late loan as a whole, but must not tell the customer that all of it is late. */
static void age(const struct statement *s, struct tl_aged *aged, const struct tl_receivable *item)
{
    const int64_t to_come = tl_receivable_to_come(s->book, item, s->until);
    struct tl_receivable due = *item;

    due.net_minor -= to_come;
    tl_aged_add(aged, &s->shape.bands, &due);
    aged->current_minor += to_come;
    aged->net_minor += to_come;
}

/* The balances at the start and at the end, whose items are the same cases in the same order. */
static size_t add_currency(struct statement *s, const struct tl_customer *start,
                           const struct tl_customer *end, size_t first)
{
    const struct tl_cell cells[] = {key_of(s->customer),
                                    tl_cell_text(s->customer->creditor),
                                    tl_cell_text(s->customer->keeper),
                                    tl_cell_int(end->item[first].c.currency),
                                    tl_cell_int(s->opening_on + 1),
                                    tl_cell_int(s->until)};
    struct tl_json *row = tl_json_object();
    struct tl_json *opening;
    struct tl_aged aged = {0};
    int64_t unbilled = 0;
    size_t i = first;

    s->currency = end->item[first].c.currency;
    s->balance = 0;
    for (; i < end->count && end->item[i].c.currency == s->currency; i++) {
        s->balance += start->item[i].net_minor;
        unbilled += end->item[i].unbilled_minor - start->item[i].unbilled_minor;
        age(s, &aged, &end->item[i]);
    }
    opening = add_line(s, "opening", s->since, 0);
    if (s->opening_on == s->since)
        call_balance(opening, s->since);
    s->next_gap = 0;
    TL_EACH_ROW (found, s->book->db,
                 s->customer->case_id != NULL ? POSTINGS(OF_CASE) : POSTINGS(OF_CUSTOMER), cells, 6)
        add_posting(s, found);
    add_arrivals(s, s->until);
    if (unbilled != 0)
        (void)add_line(s, "unbilled", s->until, unbilled);
    (void)add_line(s, "closing", s->until, 0);
    if (s->balance != aged.net_minor)
        tl_db_fail(s->book->db, TL_ERR_STALE, "it changed while the statement was made; try again");
    tl_json_set_int(row, "currency", s->currency);
    tl_aged_set(row, &s->shape, &aged);
    tl_json_add(s->take[AGING], row);
    return i;
}

static void add_items(struct statement *s, const struct tl_customer *end)
{
    for (size_t i = 0; i < end->count; i++) {
        struct tl_json *row = end->item[i].net_minor != 0 ? tl_aged_item(&end->item[i]) : NULL;

        if (row == NULL)
            continue;
        if (end->item[i].number != NULL)
            tl_json_set(row, "number", known_as(tl_bytes_str(end->item[i].number)));
        tl_json_set_int(row, "currency", end->item[i].c.currency);
        tl_json_set_int(row, "net_minor", end->item[i].net_minor);
        tl_json_add(s->take[ITEMS], row);
    }
}

static void add_all(struct statement *s)
{
    struct tl_customer start;
    struct tl_customer end;

    tl_customer_on(s->book, s->customer, s->opening_on, &start);
    tl_customer_on(s->book, s->customer, s->until, &end);
    if (start.count != end.count)
        tl_db_fail(s->book->db, TL_ERR_STALE, "it changed while the statement was made; try again");
    for (size_t i = 0; i < end.count && start.count == end.count;)
        i = add_currency(s, &start, &end, i);
    add_items(s, &end);
    tl_customer_free(&start);
    tl_customer_free(&end);
}

/* A balance has interest through the last closed day, so a statement with interest ends there. */
static int32_t usual_end(const struct statement *s)
{
    for (size_t i = 0; i < s->customer->count; i++)
        if (s->customer->item[i].c.segments.count > 0)
            return s->book->closed_on;
    return s->book->closed_on + (s->book->closed_on + 1 == tl_today());
}

static void choose_days(struct statement *s, const struct tl_customer_statement_request *request)
{
    const struct tl_cell cells[] = {key_of(s->customer), tl_cell_text(s->customer->creditor),
                                    tl_cell_text(s->customer->keeper)};

    s->since = s->until = usual_end(s);
    TL_FIRST_ROW (row, s->book->db,
                  s->customer->case_id != NULL ? SPAN(OF_CASE) : SPAN(OF_CUSTOMER), cells, 3) {
        if (row->cell[0].kind != TL_CELL_INT)
            break;
        s->since = (int32_t)row->cell[0].number;
        if (row->cell[1].number > s->until)
            s->until = (int32_t)row->cell[1].number;
    }
    s->since = request->since.given ? request->since.days : s->since;
    s->until = request->until.given ? request->until.days : s->until;
    if (s->since > s->until && request->since.given)
        s->until = s->since;
    else if (s->since > s->until)
        s->since = s->until;
}

static void warn_of_holds(const struct statement *s)
{
    uint32_t holds = 0;

    for (size_t i = 0; i < s->customer->count; i++)
        holds |= tl_receivable_holds(&s->customer->item[i].c);
    for (uint8_t hold = 0; hold <= TL_HOLDS; hold++)
        if ((holds >> hold & 1u) != 0)
            tl_warn(tl_client_listener(s->book->client), NULL,
                    "the customer has the hold '%s': check that you may send a statement",
                    tl_hold_word(hold));
}

static void tell_moved(const struct statement *s, const char *verb, int32_t to)
{
    tl_warn(tl_client_listener(s->book->client), NULL,
            "the statement %s on %s, because an invoice's balance before that day is not known",
            verb, TL_DATE(to));
}

static void keep_to_known_days(struct statement *s,
                               const struct tl_customer_statement_request *request)
{
    const int32_t until = s->until;

    s->opening_on = tl_gaps_known_from(&s->gaps, s->since - 1);
    if (s->opening_on >= s->since) {
        s->since = s->opening_on;
        tell_moved(s, "begins", s->since);
    }
    s->until = tl_gaps_known_from(&s->gaps, until > s->since ? until : s->since);
    if (s->until != until && request->until.given)
        tell_moved(s, "ends", s->until);
}

/* That of the oldest open debt; a payment with it goes on to the customer's others. */
static void set_reference(struct tl_json *top, const struct tl_customer *customer)
{
    char reference[TL_PAY_REFERENCE_TEXT];

    for (size_t i = 0; i < customer->count; i++) {
        const struct tl_case *c = &customer->item[i].c;

        if (!tl_case_ended(c) && tl_case_net(c) > 0 && c->disputes.count == 0) {
            tl_json_set_str(top, "payment_reference", tl_pay_reference(reference, &c->id));
            return;
        }
    }
}

static struct tl_json *sender_of(struct tl_workspace *ws, const char *given)
{
    struct tl_records *records;
    struct tl_json *name = given != NULL ? tl_json_str(given) : NULL;

    if (name == NULL && tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK)
        name = tl_own_name(ws);
    return name != NULL ? name : tl_json_str(ws->key.member);
}

/* A consumer's statement says no more of a debt than its number. */
static bool is_business(const struct tl_customer *customer)
{
    for (size_t i = 0; i < customer->count; i++)
        if (customer->item[i].c.debt_class == TL_DEBT_CONSUMER)
            return false;
    return true;
}

static const char *purpose_of(const struct tl_customer_statement_request *request)
{
    return request->reader.purpose != NULL ? request->reader.purpose : "statement";
}

static enum tl_status send(struct statement *s, const struct tl_customer_statement_request *request,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *top = s->take[HEAD] = tl_json_object();
    enum tl_status status;

    for (size_t i = LINES; i < SECTIONS; i++)
        s->take[i] = tl_json_array();
    choose_days(s, request);
    keep_to_known_days(s, request);
    tl_json_set(top, "sender", sender_of(s->ws, request->sender));
    TL_SET(top, TL_STR("customer", s->customer->number), TL_DAY("since", s->since),
           TL_DAY("until", s->until));
    set_reference(top, s->customer);
    add_all(s);
    status = tl_casebook_status(s->book, why);
    if (status == TL_OK && !request->reader.anonymous)
        status = tl_customer_address(s->ws, s->book, s->customer, purpose_of(request), top, why);
    if (status == TL_OK && tl_json_get(top, "name") != NULL && is_business(s->customer))
        status = tl_invoice_fields_read(s->ws->client, s->take[ITEMS], purpose_of(request), why);
    if (status == TL_OK) {
        warn_of_holds(s);
        return tl_emit(sink, &s->shape.shape, s->take, why);
    }
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(s->take[i]);
    return status;
}

static enum tl_status check_days(const struct tl_customer_statement_request *request,
                                 struct tl_why *why)
{
    const struct tl_day *since = &request->since;
    const struct tl_day *until = &request->until;

    if (since->given && (since->days <= TL_DATE_MIN || since->days > TL_DATE_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "since", "the start date is out of range");
    if (until->given && (until->days <= TL_DATE_MIN || until->days > TL_DATE_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "until", "the end date is out of range");
    if (since->given && until->given && since->days > until->days)
        return tl_why_field(why, TL_ERR_USAGE, "since", "the start date is after the end date");
    return TL_OK;
}

enum tl_status tl_customer_statement(struct tl_workspace *ws,
                                     const struct tl_customer_statement_request *request,
                                     struct tl_sink *sink, struct tl_why *why)
{
    struct tl_customer customer;
    struct statement s = {.ws = ws, .customer = &customer};
    enum tl_status status = check_days(request, why);

    if (status == TL_OK)
        status = tl_aged_shape(&s.shape, &tl_customer_statement_shape, AGING, &request->bands, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &s.book, why);
    if (status == TL_OK)
        status = tl_customer_find(ws, s.book, &request->customer, &customer, why);
    if (status != TL_OK)
        return status;
    status = tl_gaps_read(&s.gaps, s.book, &customer,
                          request->reader.anonymous ? NULL : purpose_of(request), why);
    if (status == TL_OK)
        status = send(&s, request, sink, why);
    tl_mem_free(s.gaps.gap);
    tl_customer_free(&customer);
    return status;
}

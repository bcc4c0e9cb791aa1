/* One customer: address, balances, invoices, credits, arrangements and contacts. */
#include "columns.h"
#include "private.h"

#include "base/mem.h"
#include "db/db_json.h"
#include "report/aged.h"
#include "result/emit.h"
#include "show/next_words.h"
#include "workspace/agreement.h"
#include "workspace/bounds.h"
#include "workspace/inside.h"

static const struct tl_column head[] = {
    TL_ADDRESS_COLUMNS, TL_COLUMN("closed_on", "last closed day", DATE), TL_COLUMN_END};
static const struct tl_column balances[] = {
    TL_SUMS_COLUMNS,
    TL_FIGURES_COLUMNS,
    TL_COLUMN("least_minor", "at least", MONEY, .rank = 5, .sparse = true),
    TL_COLUMN("most_minor", "at most", MONEY, .rank = 5, .sparse = true),
    TL_COLUMN("oldest_due_on", "past due since", DATE, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column invoices[] = {
    TL_ITEM_COLUMNS,
    TL_COLUMN("amount_minor", "amount", MONEY),
    TL_COLUMN("paid_minor", "paid", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("unexplained_minor", "unexplained", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("disputed_minor", "disputed", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("net_minor", "balance", MONEY, .rank = 2),
    TL_COLUMN("stage", "stage", WORD, .rank = 4),
    TL_COLUMN("holder", "holder", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("covered_minor", "covered by credit", MONEY, .rank = 5, .sparse = true),
    TL_COLUMN("on_way_minor", "on its way", MONEY, .rank = 5, .sparse = true),
    TL_COLUMN("known_on", "known through", DATE, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column credits[] = {
    TL_COLUMN("number", "number", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("opened_on", "date", DATE),
    TL_CURRENCY_COLUMN,
    TL_COLUMN("overpaid_minor", "overpaid", MONEY),
    TL_COLUMN("net_minor", "balance", MONEY, .rank = 2),
    TL_COLUMN_END};
static const struct tl_column arrangements[] = {
    TL_COLUMN("kind", "kind", WORD, .rank = 1),
    TL_COLUMN("what", "what", TEXT, .rank = 3),
    TL_COLUMN("number", "invoice", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_CURRENCY_COLUMN,
    TL_COLUMN("amount_minor", "amount", MONEY),
    TL_COLUMN("date", "date", DATE, .rank = 4),
    TL_COLUMN("share", "is a share", FLAG, .rank = 3, .sparse = true),
    TL_COLUMN("whole_minor", "agreed amount", MONEY, .rank = 2, .sparse = true),
    TL_COLUMN("whole_numbers", "for", TEXT, .rank = 5, .sparse = true, .personal = true),
    TL_COLUMN_END};
static const struct tl_column contacts[] = {TL_COLUMN("date", "date", DATE, .rank = 1),
                                            TL_COLUMN("kind", "kind", WORD, .rank = 2),
                                            TL_COLUMN("about", "about", WORD, .in = TL_IN_DATA),
                                            TL_COLUMN("channel", "channel", WORD, .rank = 3),
                                            TL_COLUMN("outcome", "outcome", WORD, .rank = 4),
                                            TL_COLUMN("author", "by", MEMBER),
                                            TL_COLUMN("number", "invoice", TEXT, .personal = true),
                                            TL_COLUMN("invoices", "invoices", NUMBER),
                                            TL_COLUMN_END};

#define NOT_CSV (TL_IN_TABLE | TL_IN_JSON)
enum { HEAD, BALANCES, INVOICES, CREDITS, ARRANGEMENTS, CONTACTS, SECTIONS };
const struct tl_shape tl_customer_show_shape = {
    "customer.show",
    "A customer",
    {[HEAD] = {.in = NOT_CSV, .columns = head},
     [BALANCES] = {"balances", "BALANCE (past due is undisputed, and net of credit)", .list = true,
                   .in = NOT_CSV, .columns = balances},
     [INVOICES] = {"invoices", "INVOICES", "None.", .list = true, .columns = invoices},
     [CREDITS] = {"credits", "CREDITS", .list = true, .columns = credits},
     [ARRANGEMENTS] = {"arrangements", "HOLDS, DISPUTES, PROMISES AND PLANS", .list = true,
                       .columns = arrangements},
     [CONTACTS] = {"contacts", "CONTACTS", "None.", .list = true, .columns = contacts}}};

static struct tl_json *row_about(const struct tl_receivable *item)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("number", item->number != NULL ? item->number : item->case_id),
                  TL_STR("case", item->case_id));

    tl_json_set_int(row, "currency", item->c.currency);
    return row;
}

static void set_position(struct tl_json *row, struct tl_positions *positions,
                         const struct tl_id *id)
{
    const int64_t covered = tl_position_of(positions, id).covered_minor;
    struct tl_position_lag lag;

    if (covered > 0)
        tl_json_set_int(row, "covered_minor", covered);
    if (positions->records->db == NULL)
        return;
    lag = tl_position_lag_of(positions, id);
    if (lag.on_way_minor > 0)
        tl_json_set_int(row, "on_way_minor", lag.on_way_minor);
    tl_json_set_day(row, "known_on", lag.known_on);
}

static struct tl_json *invoice_row(struct tl_positions *positions, const struct tl_receivable *item)
{
    const struct tl_case *c = &item->c;
    struct tl_json *row = tl_aged_item(item);
    struct tl_party_name holder;

    tl_json_set_int(row, "currency", c->currency);
    TL_SET(row, TL_INT("amount_minor", c->principal_charged_minor + c->tax_charged_minor),
           TL_INT("paid_minor", c->paid_minor), TL_INT("unexplained_minor", c->unexplained_minor),
           TL_INT("disputed_minor", tl_receivable_disputed(item)),
           TL_INT("net_minor", item->net_minor > 0 ? item->net_minor : 0),
           TL_STR("stage", tl_name_of(&tl_stage_names, c->stage)));
    if (tl_party_name(positions->book->names, c->holder, &holder))
        tl_json_set_str(row, "holder", holder.id);
    if (item->net_minor > 0)
        set_position(row, positions, &c->id);
    return row;
}

static struct tl_json *credit_row(const struct tl_receivable *item)
{
    struct tl_json *row = row_about(item);

    TL_SET(row, TL_DAY("opened_on", item->c.opened_on),
           TL_INT("overpaid_minor", -item->c.unapplied_minor),
           TL_INT("net_minor", item->net_minor));
    return row;
}

struct arrangement {
    const char *kind;
    const char *what;
    int64_t amount_minor;
    int32_t on;
};

static struct tl_json *add(struct tl_json *rows, const struct tl_receivable *item,
                           struct arrangement a)
{
    struct tl_json *row = row_about(item);

    tl_json_set_str(row, "kind", a.kind);
    tl_json_set_str(row, "what", a.what);
    tl_json_set_nonzero(row, "amount_minor", a.amount_minor);
    tl_json_set_day(row, "date", a.on);
    tl_json_add(rows, row);
    return row;
}

/* The first row of an agreement on several invoices has its amount, and names them. */
static void set_whole(struct tl_json *row, struct tl_casebook *book, const struct tl_case *c)
{
    const struct tl_shared_agreement all = tl_shared_agreement_of(book, c);

    tl_json_set_flag(row, "share", all.count > 1);
    if (all.count > 1 && tl_shared_is_first(&all, &c->id)) {
        tl_json_set_int(row, "whole_minor", tl_shared_due(&all, 1));
        tl_json_set(row, "whole_numbers", tl_shared_numbers(book, &all));
    }
    tl_mem_free(all.share);
}

static struct tl_json *add_deal(struct tl_json *rows, const struct tl_receivable *item)
{
    const struct tl_case *c = &item->c;
    bool plan = c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_PLAN_OFFERED;
    bool offered = c->deal == TL_DEAL_PLAN_OFFERED || c->deal == TL_DEAL_SETTLEMENT_OFFERED;
    char what[64];

    if (plan)
        TL_FORMAT(what, "%s%u installments from", offered ? "offered: " : "",
                  (unsigned)c->deal_parts);
    else
        TL_FORMAT(what, "%sto pay by", offered ? "offered: " : "");
    return add(
        rows, item,
        (struct arrangement){plan ? "plan" : "settlement", what, c->deal_minor, c->deal_due_on});
}

static void add_arrangements(struct tl_json *rows, struct tl_casebook *book,
                             const struct tl_receivable *item)
{
    const struct tl_case *c = &item->c;
    struct tl_list disputes = c->disputes;
    struct tl_open_dispute d;
    struct tl_json *promise = NULL;
    struct tl_json *deal = NULL;

    for (uint8_t hold = 0; hold <= TL_HOLDS; hold++)
        if ((tl_receivable_holds(c) >> hold & 1u) != 0)
            add(rows, item, (struct arrangement){"hold", tl_hold_word(hold), 0, TL_DATE_NONE});
    while (tl_list_next(&disputes, &tl_open_dispute_record, &d))
        add(rows, item,
            (struct arrangement){"dispute", tl_name_of(&tl_dispute_reason_names, d.reason),
                                 d.disputed_minor != 0 ? d.disputed_minor : item->net_minor,
                                 d.opened_on});
    if (c->promise_on != TL_DATE_NONE && !tl_case_ended(c))
        promise =
            add(rows, item,
                (struct arrangement){"promise", "to pay by", c->promise_minor, c->promise_on});
    if (c->deal != TL_DEAL_NONE && !tl_case_ended(c))
        deal = add_deal(rows, item);
    if (deal != NULL && c->deal == TL_DEAL_PLAN)
        set_whole(deal, book, c);
    else if (promise != NULL)
        set_whole(promise, book, c);
}

/* A letter or call about several invoices is recorded on each, and shown once.  Like contacts on
 * one invoice in one day stay apart. */
#define ALIKE "date, kind, about, channel, outcome, author"
/* A return is the outcome of the letter that it names, or else of the last letter before it. */
#define IS_LETTER(T)                                                                               \
    T ".kind <> 'inbound' AND coalesce(" T ".channel, 'letter') = 'letter' AND coalesce(" T        \
      ".about, '') <> 'undeliverable'"
#define RETURNED                                                                                   \
    "EXISTS (SELECT 1 FROM returned r WHERE r.case_id = t.case_id AND r.way = 'letter' AND"        \
    " r.leaf > t.leaf AND (r.ref = t.ref OR (r.ref IS NULL AND NOT EXISTS (SELECT 1 FROM contact " \
    "s"                                                                                            \
    " WHERE s.case_id = t.case_id AND s.leaf > t.leaf AND s.leaf < r.leaf AND " IS_LETTER(         \
        "s") "))))"
#define SHOWN(FROM)                                                                                \
    "(SELECT t.case_id, t.leaf, n.number, t.date, t.kind, t.about, t.channel, t.author, CASE WHEN" \
    " t.about = 'undeliverable' OR (" IS_LETTER(                                                   \
        "t") " AND " RETURNED ") THEN 'returned' ELSE"                                             \
             " t.outcome END AS outcome FROM " FROM                                                \
             " AND (coalesce(t.about, '') <> 'undeliverable' OR NOT"                               \
             " EXISTS (SELECT 1 FROM contact s WHERE s.case_id = t.case_id AND s.leaf < t.leaf "   \
             "AND " IS_LETTER("s") "))) t"
#define CONTACTS_OF(FROM)                                                                          \
    "SELECT " ALIKE ", CASE WHEN count(*) = 1 THEN max(number) END AS number, count(*) AS"         \
    " invoices FROM (SELECT " ALIKE ", leaf, number, row_number() OVER (PARTITION BY"              \
    " t.case_id, " ALIKE                                                                           \
    " ORDER BY leaf) AS nth FROM " SHOWN(FROM) ") u GROUP BY " ALIKE                               \
                                               ", nth ORDER BY date DESC, max(leaf) DESC"

static struct tl_json *contact_rows(struct tl_casebook *book, const struct tl_customer *customer)
{
    const struct tl_cell cells[] = {
        tl_cell_text(customer->case_id != NULL ? customer->case_id : customer->number),
        tl_cell_text(customer->creditor)};

    return tl_db_json_rows(
        book->db,
        customer->case_id != NULL
            ? CONTACTS_OF("contact t LEFT JOIN name n ON n.case_id = t.case_id WHERE t.case_id = ?")
            : CONTACTS_OF("name n CROSS JOIN case_now c CROSS JOIN contact t WHERE c.case_id = "
                          "n.case_id AND"
                          " t.case_id = n.case_id AND n.customer = ? AND c.owner = ?"),
        cells, customer->case_id != NULL ? 1 : 2);
}

/* A job's balance may be wrong by as much as its payer's.  A certain balance gets no bounds. */
static void set_bounds(struct tl_json *row, struct tl_positions *positions, const struct tl_id *id,
                       int64_t balance_minor)
{
    const struct tl_bounds payer = tl_bounds_of(positions, id).payer;

    if (payer.least_minor < payer.most_minor)
        TL_SET(row, TL_INT("least_minor", balance_minor + payer.least_minor - payer.likely_minor),
               TL_INT("most_minor", balance_minor + payer.most_minor - payer.likely_minor));
}

/* The items come by currency. */
static void add_balances(struct tl_json *rows, struct tl_positions *positions,
                         const struct tl_customer *customer)
{
    struct tl_payer_figures sums = {.open = 0};

    for (size_t i = 0; i < customer->count; i++) {
        const struct tl_payer_figures one = tl_figures_of_case(positions, &customer->item[i]);
        struct tl_json *row;

        tl_figures_add(&sums, &one);
        if (i + 1u < customer->count && customer->item[i + 1u].c.currency == sums.currency)
            continue;
        row = tl_json_object();
        tl_customer_set_sums(row, &sums);
        set_bounds(row, positions, &customer->item[i].c.id, sums.balance_minor);
        tl_json_set_day(row, "oldest_due_on", sums.days_past_due > 0 ? sums.due_on : TL_DATE_NONE);
        tl_json_add(rows, row);
        sums = (struct tl_payer_figures){.open = 0};
    }
}

static void fill(struct tl_positions *positions, const struct tl_customer *customer,
                 struct tl_json *take[SECTIONS])
{
    struct tl_casebook *book = positions->book;

    take[HEAD] = tl_json_object();
    tl_json_set_str(take[HEAD], "customer", customer->number);
    tl_json_set_day(take[HEAD], "closed_on", book->closed_on);
    for (size_t s = BALANCES; s < CONTACTS; s++)
        take[s] = tl_json_array();
    add_balances(take[BALANCES], positions, customer);
    for (size_t i = 0; i < customer->count; i++) {
        const struct tl_receivable *item = &customer->item[i];

        if (item->c.principal_charged_minor != 0 || item->net_minor > 0)
            tl_json_add(take[INVOICES], invoice_row(positions, item));
        if (item->net_minor < 0)
            tl_json_add(take[CREDITS], credit_row(item));
        add_arrangements(take[ARRANGEMENTS], book, item);
    }
    take[CONTACTS] = contact_rows(book, customer);
}

enum tl_status tl_customer_show(struct tl_workspace *ws,
                                const struct tl_customer_show_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    const char *purpose = request->reader.purpose;
    struct tl_json *take[SECTIONS];
    struct tl_positions positions = {.records = &ws->records};
    struct tl_customer customer;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_customer_find(ws, book, &request->customer, &customer, why);
    if (status != TL_OK)
        return status;
    positions.book = book;
    fill(&positions, &customer, take);
    tl_positions_free(&positions);
    status = tl_casebook_status(book, why);
    if (status == TL_OK && ws->records.db != NULL)
        status = tl_db_status(ws->records.db, why);
    if (status == TL_OK && !request->reader.anonymous)
        status = tl_customer_address(ws, book, &customer,
                                     purpose != NULL ? purpose : "customer-show", take[HEAD], why);
    tl_customer_free(&customer);
    if (status == TL_OK)
        return tl_emit(sink, &tl_customer_show_shape, take, why);
    for (size_t s = 0; s < SECTIONS; s++)
        tl_json_free(take[s]);
    return status;
}

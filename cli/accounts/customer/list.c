/* The list of customers. */
#include "columns.h"

#include "base/keyed.h"
#include "base/mem.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/customers.h"

#define COLUMNS                                                                                    \
    TL_COLUMN("customer", "customer", TEXT, .rank = 1, .personal = true), TL_SUMS_COLUMNS,         \
        TL_COLUMN("status", "status", WORD, .rank = 5)
#define NOBODY "No customer has a balance."

static const struct tl_column columns[] = {
    COLUMNS, TL_COLUMN("creditor", "creditor", MEMBER, .in = TL_IN_DATA), TL_FIGURES_COLUMNS,
    TL_COLUMN_END};
const struct tl_shape tl_customer_list_shape = {
    "customer.list", "Customers", {{.list = true, .empty = NOBODY, .columns = columns}}};
/* Only a member that holds the debts of others needs the creditor in a table. */
static const struct tl_column agency_columns[] = {
    COLUMNS, TL_COLUMN("creditor", "creditor", MEMBER, .rank = 5), TL_FIGURES_COLUMNS,
    TL_COLUMN_END};
static const struct tl_shape agency_shape = {
    "customer.list", "Customers", {{.list = true, .empty = NOBODY, .columns = agency_columns}}};

void tl_customer_set_sums(struct tl_json *row, const struct tl_payer_figures *sums)
{
    tl_figures_set(row, sums);
    TL_SET(row, TL_INT("owed_minor", sums->invoices_minor),
           TL_INT("credit_minor", sums->balance_minor - sums->invoices_minor),
           TL_INT("days_past_due", sums->days_past_due));
}

/* The row shows the last of these that applies to any case. */
enum standing { PLAIN, PLACED, PROMISED, HELD };

struct customer_lister {
    bool all;
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
    char *customer; /* whose sums are open */
    bool alone;
    uint16_t currency;
    const struct tl_genesis *names;
    struct tl_keyed accounts; /* by creditor: each may have a customer with this number */
};

struct account {
    enum standing standing;
    struct tl_payer_figures sums;
};

static enum standing standing_of(const struct tl_case *c)
{
    if (tl_receivable_holds(c) != 0)
        return HELD;
    if (tl_receivable_promised(c))
        return PROMISED;
    return c->placement == TL_PLACEMENT_PLACED && !tl_case_ended(c) ? PLACED : PLAIN;
}

static void send_row(struct customer_lister *l, uint32_t creditor, const struct account *account)
{
    static const char *const words[] = {"", "placed", "promised", "hold"};
    struct tl_party_name member;
    struct tl_json *row;

    if (l->status != TL_OK ||
        (!l->all && account->sums.open == 0 && account->sums.balance_minor == 0))
        return;
    row = TL_OBJECT(TL_STR("customer", l->customer));
    tl_customer_set_sums(row, &account->sums);
    if (account->standing != PLAIN)
        tl_json_set_str(row, "status", words[account->standing]);
    if (tl_party_name(l->names, creditor, &member))
        tl_json_set_str(row, "creditor", member.id);
    l->status = tl_emit_row(l->sink, 0, row, l->why);
}

static void end_rows(struct customer_lister *l)
{
    for (size_t i = 0; i < l->accounts.count; i++)
        send_row(l, l->accounts.item[i].key, l->accounts.item[i].record);
    tl_keyed_free(&l->accounts);
    tl_mem_free(l->customer);
}

static bool see(void *host, const struct tl_receivable *item,
                const struct tl_payer_figures *figures)
{
    struct customer_lister *l = host;
    struct account *account;

    if (l->customer == NULL || l->currency != item->c.currency || l->alone != item->alone ||
        strcmp(l->customer, item->customer) != 0) {
        end_rows(l);
        l->customer = tl_mem_copy(item->customer, strlen(item->customer));
        l->alone = item->alone;
        l->currency = item->c.currency;
    }
    account = tl_keyed_at(&l->accounts, item->c.owner, sizeof *account);
    tl_figures_add(&account->sums, figures);
    if (standing_of(&item->c) > account->standing)
        account->standing = standing_of(&item->c);
    return l->status == TL_OK;
}

static const struct tl_shape *shape_for(struct tl_casebook *book)
{
    return tl_db_number(
               book->db,
               "SELECT 1 FROM placement p CROSS JOIN progress me WHERE p.agency = me.member"
               " LIMIT 1",
               NULL, 0, 0) != 0
               ? &agency_shape
               : &tl_customer_list_shape;
}

enum tl_status tl_customer_list(struct tl_workspace *ws,
                                const struct tl_customer_list_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct customer_lister l = {.all = request->all, .sink = sink, .why = why};
    struct tl_records *records;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_emit_begin(sink, shape_for(book), why);
    if (status != TL_OK)
        return status;
    l.names = book->names;
    records = tl_workspace_own_records(ws);
    tl_figures_each(book, records, &(struct tl_receivables_query){0}, see, &l);
    if (l.status == TL_OK)
        l.status = tl_databases_status(book, records != NULL ? records->db : NULL, why);
    end_rows(&l);
    return l.status == TL_OK ? tl_emit_end(sink, why) : l.status;
}

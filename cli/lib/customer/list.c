/* The list of customers. */
#include "columns.h"

#include "base/mem.h"
#include "report/report.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/customers.h"

#include <string.h>

static const struct tl_column columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .rank = 1, .personal = true), TL_SUMS_COLUMNS,
    TL_COLUMN("status", "status", WORD, .rank = 5), TL_COLUMN_END};
const struct tl_shape tl_customer_list_shape = {
    "customer.list",
    "Customers",
    {{.list = true, .empty = "No customer has a balance.", .columns = columns}}};

void tl_customer_set_sums(struct tl_json *row, const struct tl_receivable_sums *sums)
{
    tl_report_set_currency(row, sums->currency);
    tl_json_set_int(row, "open", sums->open);
    tl_json_set_int(row, "owed_minor", sums->owed_minor);
    tl_json_set_int(row, "credit_minor", -sums->credit_minor);
    tl_json_set_int(row, "net_minor", sums->owed_minor - sums->credit_minor);
    tl_json_set_int(row, "disputed_minor", sums->disputed_minor);
    tl_json_set_int(row, "past_due_minor", tl_receivable_demand(sums));
    tl_json_set_int(row, "days_past_due", sums->days_past_due);
}

/* The row shows the last of these that applies to any case. */
enum standing { PLAIN, PLACED, PROMISED, HELD };

struct listing {
    bool all;
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
    char *customer; /* whose sums are open */
    bool alone;
    enum standing standing;
    struct tl_receivable_sums sums;
};

static enum standing standing_of(const struct tl_case *c)
{
    if (tl_receivable_holds(c) != 0)
        return HELD;
    if (tl_receivable_promised(c))
        return PROMISED;
    return c->placement == TL_PLACEMENT_PLACED && !tl_case_ended(c) ? PLACED : PLAIN;
}

static void end_row(struct listing *l)
{
    static const char *const words[] = {"", "placed", "promised", "hold"};

    if (l->status == TL_OK && l->customer != NULL &&
        (l->all || l->sums.owed_minor != 0 || l->sums.credit_minor != 0)) {
        struct tl_json *row = tl_json_object();

        tl_json_set_str(row, "customer", l->customer);
        tl_customer_set_sums(row, &l->sums);
        if (l->standing != PLAIN)
            tl_json_set_str(row, "status", words[l->standing]);
        l->status = tl_emit_row(l->sink, 0, row, l->why);
    }
    tl_mem_free(l->customer);
    l->sums = (struct tl_receivable_sums){0};
    l->standing = PLAIN;
}

static bool see(void *host, const struct tl_receivable *item)
{
    struct listing *l = host;

    if (l->customer == NULL || l->sums.currency != item->c.currency || l->alone != item->alone ||
        strcmp(l->customer, item->customer) != 0) {
        end_row(l);
        l->customer = tl_mem_copy(item->customer, strlen(item->customer));
        l->alone = item->alone;
    }
    tl_receivable_add(&l->sums, item);
    if (standing_of(&item->c) > l->standing)
        l->standing = standing_of(&item->c);
    return l->status == TL_OK;
}

enum tl_status tl_customer_list(struct tl_workspace *ws,
                                const struct tl_customer_list_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct listing l = {.all = request->all, .sink = sink, .why = why};
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_customer_list_shape, why);
    if (status != TL_OK)
        return status;
    tl_receivables_each(book, &(struct tl_receivables_query){0}, see, &l);
    if (l.status == TL_OK)
        l.status = tl_casebook_status(book, why);
    end_row(&l);
    return l.status == TL_OK ? tl_emit_end(sink, why) : l.status;
}

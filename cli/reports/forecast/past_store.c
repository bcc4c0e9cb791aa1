/* Gives past invoices their customers, and stores them. */
#include "past_store.h"

#include "refresh.h"

#include "base/tell.h"
#include "workspace/inside.h"

/* Rows in one transaction, so that other writers get their turn. */
#define BATCH 2000u

TL_ORDER(by_key, struct tl_past_row, TL_ASC(key));
TL_ORDER(by_identity, struct tl_past_invoice, TL_ASC(customer.text), TL_ASC(issued_on),
         TL_ASC(amount_minor));

/* Invoices of equal customer, date and amount sort by closing day, so `nth` is stable. */
TL_ORDER(by_identity_and_end, struct tl_past_row, by_identity(&a->invoice, &b->invoice),
         TL_COMPARE(a->invoice.end == TL_PAST_OPEN, b->invoice.end == TL_PAST_OPEN),
         TL_ASC(invoice.closed_on), TL_ASC(place));

static void next_batch(struct tl_db *db, size_t done)
{
    if (done % BATCH != 0)
        return;
    tl_db_script(db, "COMMIT");
    tl_db_begin(db);
}

/* An erased customer's invoices get no id. */
static void find_customers(struct tl_records *records, const char *source, struct tl_past_row *rows,
                           size_t count, struct tl_past_change *change)
{
    enum tl_past_match match = TL_PAST_UNKNOWN;
    struct tl_customer_id id = {""};
    struct tl_json *others = source == NULL ? tl_past_sources(records) : NULL;

    TL_SORT(rows, count, by_key);
    for (size_t i = 0; i < count; i++) {
        if (i == 0 || strcmp(rows[i].key, rows[i - 1u].key) != 0) {
            match = tl_past_customer_find(records,
                                          &(struct tl_past_name){source != NULL ? source : "",
                                                                 rows[i].key, rows[i].name, others},
                                          &id);
            change->matched += match == TL_PAST_KNOWN;
            next_batch(records->db, (size_t)++change->customers);
        }
        rows[i].invoice.customer = match != TL_PAST_ERASED ? id : (struct tl_customer_id){""};
        change->erased += match == TL_PAST_ERASED;
    }
    tl_json_free(others);
}

static void put_rows(struct tl_records *records, struct tl_past_row *rows, size_t count,
                     int64_t first_place)
{
    for (size_t i = 0; i < count; i++) {
        struct tl_past_invoice *invoice = &rows[i].invoice;

        invoice->nth = i > 0 && by_identity(invoice, &rows[i - 1u].invoice) == 0
                           ? rows[i - 1u].invoice.nth + 1u
                           : 0;
        if (invoice->customer.text[0] != '\0')
            tl_past_invoice_put(records, invoice, first_place + (int64_t)rows[i].place);
        next_batch(records->db, i + 1u);
    }
}

static enum tl_status store(struct tl_records *records, const char *source,
                            struct tl_past_row *rows, size_t count, struct tl_past_change *change,
                            struct tl_why *why)
{
    const int64_t first_place = tl_past_invoices_reserve(records, count);
    enum tl_status status;

    for (size_t i = 0; i < count; i++)
        rows[i].place = i;
    tl_db_begin(records->db);
    find_customers(records, source, rows, count, change);
    status = tl_records_commit(records->db, why);
    if (status != TL_OK)
        return status;
    TL_SORT(rows, count, by_identity_and_end);
    tl_db_begin(records->db);
    put_rows(records, rows, count, first_place);
    status = tl_records_commit(records->db, why);
    (void)tl_past_invoices_reserve(records, 0); /* new revision: a model trained by now is stale */
    return status;
}

enum tl_status tl_past_store(struct tl_workspace *ws, const char *source, struct tl_past_row *rows,
                             size_t count, struct tl_past_change *change, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_forecast_records(ws, &records, why);
    int64_t before;

    change->made = true;
    change->read = (int64_t)count;
    if (status != TL_OK || count == 0)
        return status;
    tl_past_invoices_refile(records);
    before = tl_past_invoices_count(records);
    status = store(records, source, rows, count, change, why);
    change->added = tl_past_invoices_count(records) - before;
    if (status == TL_OK && change->matched == 0 &&
        tl_db_number(records->db, "SELECT 1 FROM customer_record WHERE sealed IS NOT NULL LIMIT 1",
                     NULL, 0, 0) != 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "none of these %" PRId64 " customers has the number or name of one of yours, so "
                "their habits do not count for your open invoices",
                change->customers);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

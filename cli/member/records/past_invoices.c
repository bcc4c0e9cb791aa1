/* Stores past invoices. */
#include "past_invoices.h"

#define FIELDS "issued_on, amount_minor, nth, due_on, closed_on, ended, currency"
#define CALLED "(SELECT called FROM customer_record WHERE id = ?)"

int64_t tl_past_invoices_revision(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT revision FROM past_load", NULL, 0, 0);
}

int64_t tl_past_invoices_count(struct tl_records *records)
{
    return tl_db_number(records->db, "SELECT count(*) FROM past_invoice", NULL, 0, 0);
}

static bool read_invoice(void *out, void *, const struct tl_db_row *row)
{
    struct tl_past_invoice *one = out;

    *one = (struct tl_past_invoice){.issued_on = (int32_t)tl_row_int(row, "issued_on"),
                                    .amount_minor = tl_row_int(row, "amount_minor"),
                                    .nth = (uint32_t)tl_row_int(row, "nth"),
                                    .due_on = (int32_t)tl_row_int(row, "due_on"),
                                    .closed_on = (int32_t)tl_row_int(row, "closed_on"),
                                    .end = (enum tl_past_end)tl_row_int(row, "ended"),
                                    .currency = (uint16_t)tl_row_int(row, "currency")};
    TL_ROW_COPY(one->customer.text, row, "customer");
    return true;
}

const struct tl_row_reader tl_past_invoice_reader = {sizeof(struct tl_past_invoice), read_invoice,
                                                     NULL};

/* ---- changes ---- */

/* Places are taken from the revision, so they never repeat. */
static void revise(struct tl_db *db, int64_t by)
{
    tl_db_put(db,
              "INSERT INTO past_load VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET revision ="
              " past_load.revision + excluded.revision",
              TL_VALUES(by));
}

int64_t tl_past_invoices_reserve(struct tl_records *records, size_t count)
{
    int64_t revision;

    tl_db_begin(records->db);
    revise(records->db, (int64_t)count + 1);
    revision = tl_db_number(records->db, "SELECT revision FROM past_load", NULL, 0, 0);
    tl_db_script(records->db, "COMMIT");
    return revision - (int64_t)count;
}

void tl_past_invoice_put(struct tl_records *records, const struct tl_past_invoice *invoice,
                         int64_t place)
{
    tl_db_put(records->db,
              "INSERT INTO past_invoice VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (customer,"
              " issued_on, amount_minor, nth) DO UPDATE SET due_on = excluded.due_on, closed_on ="
              " excluded.closed_on, ended = excluded.ended, currency = excluded.currency WHERE"
              " excluded.ended <> 0 OR excluded.closed_on > past_invoice.closed_on",
              TL_VALUES(invoice->customer.text, invoice->issued_on, invoice->amount_minor,
                        invoice->nth, invoice->due_on, invoice->closed_on, invoice->end,
                        invoice->currency, place));
}

int64_t tl_past_invoices_delete(struct tl_records *records, const struct tl_customer_id *customer)
{
    struct tl_db *db = records->db;
    const struct tl_cell id = tl_cell_text(customer != NULL ? customer->text : NULL);
    int64_t deleted;

    if (customer == NULL) {
        deleted = tl_db_run(db, "DELETE FROM past_invoice", NULL, 0);
        tl_db_put(db, "DELETE FROM past_name", NULL, 0);
    } else {
        deleted = tl_db_run(db, "DELETE FROM past_invoice WHERE customer = ?", &id, 1);
        tl_db_put(db, "DELETE FROM past_name WHERE customer = ?", &id, 1);
    }
    if (deleted > 0)
        revise(db, 1);
    return deleted;
}

void tl_past_invoices_erase(struct tl_records *records, const struct tl_customer_id *customer)
{
    (void)tl_past_invoices_delete(records, customer);
    tl_db_put(records->db,
              "DELETE FROM past_invoice WHERE customer IN (SELECT customer FROM past_name WHERE"
              " called = " CALLED ")",
              TL_VALUES(customer->text));
    tl_db_put(records->db, "DELETE FROM past_name WHERE called = " CALLED,
              TL_VALUES(customer->text));
    tl_db_put(records->db,
              "INSERT INTO past_erased SELECT called FROM customer_record WHERE id = ? AND called"
              " <> '' ON CONFLICT DO NOTHING",
              TL_VALUES(customer->text));
}

void tl_past_invoices_move(struct tl_records *records, const struct tl_customer_id *from,
                           const struct tl_customer_id *to)
{
    const struct tl_cell cells[] = {tl_cell_text(to->text), tl_cell_text(from->text)};

    if (tl_bytes_eq(cells[0].bytes, cells[1].bytes))
        return;
    tl_db_put(records->db,
              "INSERT INTO past_invoice SELECT CAST(? AS TEXT), " FIELDS ", place FROM past_invoice"
              " WHERE customer = ? ON CONFLICT DO NOTHING",
              cells, 2);
    (void)tl_past_invoices_delete(records, from);
}

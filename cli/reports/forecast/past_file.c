/* Loads a file of past invoices, and forgets them. */
#include "past_store.h"
#include "refresh.h"

#include "base/currency.h"
#include "base/mem.h"
#include "base/spool.h"
#include "base/today.h"
#include "intake/encoding.h"
#include "learn/invoice_file.h"
#include "records/predictions.h"
#include "reporting/receivables.h"
#include "workspace/inside.h"

#define NAMELESS_TEXT 40u
#define DOLLARS       840

/* ---- the currency ---- */

static enum tl_status currency_find(struct tl_casebook *book, const char *given,
                                    const struct tl_currency **out, struct tl_why *why)
{
    size_t count = 0;
    int64_t number = DOLLARS;

    if (given == NULL)
        TL_FEW_ROWS (
            row, book->db,
            "SELECT DISTINCT c.currency FROM case_now c WHERE c.party <> 0 AND c.undone = 0"
            " AND " TL_RECEIVABLE_OURS " LIMIT 2",
            NULL, 0) {
            count++;
            number = tl_row_int(row, "currency");
        }
    if (count > 1)
        return tl_why_field(why, TL_ERR_USAGE, "currency",
                            "your debts have several currencies, so give that of the file");
    *out = given != NULL ? tl_currency_find(tl_bytes_str(given)) : tl_currency_numbered(number);
    if (*out == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "currency",
                            "the currency is not known: give a code such as USD");
    return tl_casebook_status(book, why);
}

/* ---- the file ---- */

static enum tl_status file_read(struct tl_workspace *ws, const struct tl_past_file *file,
                                uint32_t decimals, struct tl_invoice_file *out, struct tl_why *why)
{
    struct tl_spool spool;
    enum tl_status status = tl_spool_keep(&spool, file->content, ws->config.temp_dir, why);

    if (status == TL_OK)
        status = tl_invoice_file_read(spool.path, file->encoding, decimals,
                                      tl_workspace_listener(ws), out, why);
    tl_spool_close(&spool);
    if (status != TL_OK && !tl_encoding_is_asked(why))
        why->field = "history";
    return status;
}

static enum tl_status currency_check(const struct tl_invoice_file *file,
                                     const struct tl_currency *currency, struct tl_why *why)
{
    for (size_t i = 0; i < file->rows; i++)
        if (file->row[i].currency != 0 && file->row[i].currency != currency->number)
            return tl_why_field(
                why, TL_ERR_ENCODING, "currency",
                "line %zu is not in %s: load one file for each currency, and give its currency",
                file->row[i].line, currency->code);
    return TL_OK;
}

/* The file shows nothing after its latest day. */
static enum tl_status last_day_find(const struct tl_invoice_file *file, int32_t *last,
                                    struct tl_why *why)
{
    const int32_t today = tl_today_anywhere();

    for (size_t i = 0; i < file->rows; i++) {
        const struct tl_invoice_row *row = &file->row[i];
        const int32_t day =
            row->paid != TL_LEARN_NEVER && row->paid > row->issued ? row->paid : row->issued;

        if (day > today)
            return tl_why_field(why, TL_ERR_ENCODING, "history",
                                "line %zu: \"%s\" is in the future: correct it, or remove the line",
                                row->line, row->issued > today ? "issued" : "paid");
        *last = day > *last ? day : *last;
    }
    return TL_OK;
}

struct rows {
    struct tl_past_row *at;
    size_t count;
    char (*nameless)[NAMELESS_TEXT];
};

/* The reader has warned of the rows that are left out.  An invoice without a customer gets one of
 * its own, which no list can name. */
static void rows_make(struct rows *rows, const struct tl_invoice_file *file, uint16_t currency,
                      int32_t last)
{
    size_t nameless = 0;

    for (size_t i = 0; i < file->rows; i++)
        nameless += file->row[i].customer[0] == '\0';
    rows->at = tl_mem_new(file->rows + 1u, sizeof *rows->at);
    rows->nameless = tl_mem_new(nameless + 1u, NAMELESS_TEXT);
    for (size_t i = 0; i < file->rows; i++) {
        const struct tl_invoice_row *row = &file->row[i];
        const bool paid = row->paid != TL_LEARN_NEVER;
        const char *key = row->customer;

        if (row->amount_minor < 0 || row->paid < row->issued)
            continue;
        if (key[0] == '\0') {
            TL_FORMAT_INTO(rows->nameless[--nameless], NAMELESS_TEXT, "\t%d %" PRId64,
                           (int)row->issued, row->amount_minor);
            key = rows->nameless[nameless];
        }
        rows->at[rows->count++] =
            (struct tl_past_row){.key = key,
                                 .name = key,
                                 .invoice = {.amount_minor = row->amount_minor,
                                             .issued_on = row->issued,
                                             .due_on = row->due,
                                             .closed_on = paid ? row->paid : last,
                                             .currency = currency,
                                             .end = paid ? TL_PAST_PAID : TL_PAST_OPEN}};
    }
}

enum tl_status tl_past_file_load(struct tl_workspace *ws, const struct tl_past_file *file,
                                 struct tl_past_change *change, struct tl_why *why)
{
    const struct tl_currency *currency = NULL;
    struct tl_invoice_file invoices = {0};
    struct rows rows = {0};
    struct tl_records *records;
    struct tl_casebook *book;
    int32_t last = 0;
    enum tl_status status = tl_forecast_records(ws, &records, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status == TL_OK)
        status = currency_find(book, file->currency, &currency, why);
    if (status == TL_OK && currency != NULL)
        status = file_read(ws, file, currency->decimals, &invoices, why);
    if (status != TL_OK || currency == NULL)
        return status;
    status = currency_check(&invoices, currency, why);
    if (status == TL_OK)
        status = last_day_find(&invoices, &last, why);
    if (status == TL_OK) {
        rows_make(&rows, &invoices, (uint16_t)currency->number, last);
        status = tl_past_store(ws, file->source, rows.at, rows.count, change, why);
    }
    change->read = (int64_t)invoices.rows;
    tl_mem_free(rows.at);
    tl_mem_free(rows.nameless);
    tl_invoice_file_fini(&invoices);
    return status;
}

/* ---- forgetting ---- */

static int64_t customer_forget(struct tl_records *records, const char *source, const char *text)
{
    struct tl_json *others = source == NULL ? tl_past_sources(records) : NULL;
    struct tl_customer_id id = {""};
    int64_t deleted;

    if (tl_past_invoices_revision(records) != 0)
        (void)tl_past_customer_find(
            records, &(struct tl_past_name){source != NULL ? source : "", text, text, others}, &id);
    deleted = tl_past_invoices_delete(records, &id);
    if (deleted > 0)
        tl_pay_habit_erase(records, &id);
    tl_json_free(others);
    return deleted;
}

enum tl_status tl_past_forget(struct tl_workspace *ws, const char *customer, const char *source,
                              struct tl_past_change *change, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_forecast_records(ws, &records, why);

    if (status == TL_OK && customer == NULL && source != NULL)
        return tl_why_field(why, TL_ERR_USAGE, "customer", "a source needs a customer");
    if (status != TL_OK)
        return status;
    change->made = true;
    tl_db_begin(records->db);
    change->deleted = customer != NULL ? customer_forget(records, source, customer)
                                       : tl_past_invoices_delete(records, NULL);
    status = tl_records_commit(records->db, why);
    if (status == TL_OK && customer != NULL && change->deleted == 0)
        return tl_why_field(why, TL_ERR_NOT_FOUND, "customer",
                            "no past invoice has a customer of that number or name");
    return status;
}

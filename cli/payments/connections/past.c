/* Reads past invoices and their pay dates from connected books, to learn from. */
#include "connection.h"

#include "base/mem.h"
#include "base/today.h"
#include "forecast/past_store.h"
#include "records/books_reading.h"
#include "records/mirror.h"
#include "workspace/inside.h"

#include "tl/past_books.h"

#define PAST_DAYS 730

/* Objects by the vendor's id.  A record may come again, and the later one counts. */
struct past {
    struct tl_connection *connection;
    int32_t since;
    struct tl_json *record[TL_BOOKS_KINDS];
    struct tl_json *cleared; /* by invoice: the last day and the sum of `money` and of `credit` */
    struct tl_json *keys;    /* by customer */
    struct tl_past_row *row;
    size_t count;
    size_t cap;
};

/* Only what is needed is kept, because the books may be large. */
static enum tl_status page_take(void *host, const struct tl_json *records, struct tl_why *why)
{
    struct past *p = host;

    (void)why;
    TL_EACH_ITEM (item, records) {
        const struct tl_books_record record = tl_books_record_read(item);

        if (record.kind != TL_BOOKS_INVOICE || record.dated_on >= p->since ||
            tl_json_get(p->record[record.kind], record.id) != NULL)
            tl_json_set(p->record[record.kind], record.id, tl_json_keep(item));
    }
    return TL_OK;
}

static void shares_note(struct past *p, const struct tl_json *stored)
{
    const struct tl_books_record record = tl_books_record_read(stored);
    const char *day = record.kind == TL_BOOKS_PAYMENT ? "money_on" : "credit_on";

    for (size_t i = 0; record.state == TL_BOOKS_POSTED && i < tl_json_count(record.shares); i++) {
        const struct tl_books_share share = tl_books_share_at(record.shares, i);
        const struct tl_json *known = tl_json_get(p->cleared, share.invoice_id);
        struct tl_json *cleared = known != NULL ? tl_json_keep(known) : tl_json_object();

        if (share.amount_minor > 0 && record.dated_on > tl_json_get_int(cleared, day))
            tl_json_set_int(cleared, day, record.dated_on);
        if (record.kind == TL_BOOKS_PAYMENT)
            tl_json_set_int(cleared, "money",
                            tl_json_get_int(cleared, "money") + share.amount_minor);
        tl_json_set(p->cleared, share.invoice_id, cleared);
    }
}

/* The key that its debts have, or would get. */
static const char *key_of(struct past *p, const struct tl_books_record *customer)
{
    const struct tl_mirror mirror = {p->connection->records, p->connection->name};
    struct tl_mirror_row row;
    const char *key;

    if (tl_json_get(p->keys, customer->id) != NULL)
        return tl_json_get_str(p->keys, customer->id);
    (void)tl_mirror_get(&mirror, TL_BOOKS_CUSTOMER, customer->id, &row);
    key = tl_json_get_str(row.notes, "key");
    if (key[0] == '\0' && !row.erased)
        key = customer->number[0] != '\0' ? customer->number : customer->name;
    tl_json_set_str(p->keys, customer->id, key);
    tl_mirror_row_free(&row);
    return tl_json_get_str(p->keys, customer->id);
}

/* False: it is closed, and the books do not say when. */
static bool end_set(struct tl_past_invoice *invoice, const struct tl_books_record *record,
                    const struct tl_json *cleared)
{
    const int32_t money_on = (int32_t)tl_json_get_int(cleared, "money_on");
    const int32_t credit_on = (int32_t)tl_json_get_int(cleared, "credit_on");
    const int64_t rest = record->total_minor - tl_json_get_int(cleared, "money");

    if (record->open_minor > 0) {
        invoice->end = TL_PAST_OPEN;
        invoice->closed_on = tl_today();
        return true;
    }
    invoice->end = money_on != 0 && (money_on >= credit_on || rest <= record->total_minor / 20)
                       ? TL_PAST_PAID
                       : TL_PAST_CREDITED;
    invoice->closed_on = invoice->end == TL_PAST_PAID ? money_on : credit_on;
    if (invoice->closed_on == 0)
        return false;
    if (invoice->closed_on < record->dated_on)
        invoice->closed_on = record->dated_on;
    return true;
}

static enum tl_status store(struct past *p, struct tl_past_change *change, struct tl_why *why)
{
    struct tl_connection *connection = p->connection;
    struct tl_json *reading =
        tl_connection_slot_read(connection->records, connection->name, TL_SLOT_READING);
    const char *source = tl_json_get_chars(reading, "source");
    enum tl_status status = TL_OK;

    TL_EACH_MEMBER (member, p->record[TL_BOOKS_PAYMENT])
        shares_note(p, member.value);
    TL_EACH_MEMBER (member, p->record[TL_BOOKS_CREDIT])
        shares_note(p, member.value);
    /* One that was written off was open until a day that the books do not give, so it stays open.
     */
    TL_EACH_MEMBER (member, p->record[TL_BOOKS_INVOICE]) {
        const struct tl_books_record record = tl_books_record_read(member.value);
        const struct tl_json *found = tl_json_get(p->record[TL_BOOKS_CUSTOMER], record.customer_id);
        const struct tl_books_record customer = tl_books_record_read(found);
        struct tl_past_row row = {
            .name = customer.name,
            .invoice = {.amount_minor = record.total_minor,
                        .issued_on = record.dated_on,
                        .due_on = record.due_on != TL_DATE_NONE ? record.due_on : record.dated_on,
                        .currency = (uint16_t)record.currency}};

        if ((record.state != TL_BOOKS_POSTED && record.state != TL_BOOKS_WRITTEN_OFF) ||
            record.dated_on < p->since || record.total_minor == 0 || found == NULL ||
            !end_set(&row.invoice, &record, tl_json_get(p->cleared, member.key)))
            continue;
        row.key = key_of(p, &customer);
        if (row.key[0] == '\0')
            continue;
        TL_APPEND(p->row, p->count, p->cap, row);
    }
    status = tl_db_status(connection->records->db, why);
    if (status == TL_OK)
        status = tl_past_store(connection->ws, source != NULL ? source : connection->name, p->row,
                               p->count, change, why);
    tl_json_free(reading);
    return status;
}

static enum tl_status read_and_store(struct tl_connection *connection,
                                     struct tl_past_change *change, struct tl_why *why)
{
    struct past p = {.connection = connection,
                     .since = tl_today() - PAST_DAYS,
                     .cleared = tl_json_object(),
                     .keys = tl_json_object()};
    struct tl_books_reading reading = {
        .money_from = p.since, .with_paid = true, .take = page_take, .host = &p};
    enum tl_status status;

    for (size_t i = 0; i < TL_BOOKS_KINDS; i++)
        p.record[i] = tl_json_object();
    status = tl_books_read(&connection->session, &reading, why);
    if (status == TL_OK)
        status = store(&p, change, why);
    for (size_t i = 0; i < TL_BOOKS_KINDS; i++)
        tl_json_free(p.record[i]);
    tl_json_free(p.cleared);
    tl_json_free(p.keys);
    tl_mem_free(p.row);
    return status;
}

enum tl_status tl_past_books_load(struct tl_workspace *ws, const char *name,
                                  struct tl_past_change *change, struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    enum tl_status status = tl_connection_open(connection, ws, name, why);

    if (status == TL_OK && connection->session.connector->forbids_training)
        status = tl_why_field(why, TL_ERR_REFUSED, "connection",
                              "the terms of %s forbid training a model on data from its API",
                              connection->session.connector->title);
    if (status == TL_OK)
        status = read_and_store(connection, change, why);
    tl_connection_close(connection);
    tl_mem_free(connection);
    return status;
}

struct tl_json *tl_past_books_names(struct tl_workspace *ws)
{
    struct tl_json *allowed = tl_json_array();
    struct tl_records *records;
    struct tl_json *names = tl_workspace_records(ws, &records, &(struct tl_why){0}) == TL_OK
                                ? tl_connection_names(records, TL_SLOT_SETTINGS)
                                : NULL;

    TL_EACH_ITEM (item, names) {
        const char *name = tl_json_chars(item);
        struct tl_json *settings = tl_connection_slot_read(records, name, TL_SLOT_SETTINGS);
        const struct tl_connector *connector =
            tl_connector_named(tl_json_get_str(settings, "vendor"));

        if (connector != NULL && !connector->forbids_training)
            tl_json_add(allowed, tl_json_str(name));
        tl_json_free(settings);
    }
    tl_json_free(names);
    return allowed;
}

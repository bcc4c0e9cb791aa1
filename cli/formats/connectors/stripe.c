/* The connector for Stripe Billing.  It never moves money: a payment and its reversal are only
 * reported, as a payment record. */
#include "exact_json.h"
#include "private.h"

#include "base/today.h"

#define DAY_S       INT64_C(86400)
#define NUMBER_TEXT 24u
/* Each change costs a request or two, and a full read one for a hundred records. */
#define CHANGES_MAX 1000
/* A dispute is listed by the day that it began, and can take months. */
#define DISPUTE_DAYS 180

#define PROCESSING "payment_intent.processing"
#define DEBIT_DAYS 21 /* more than a bank debit takes */

enum listing { CUSTOMERS, INVOICES, CREDIT_NOTES, REFUNDS, DISPUTES, DEBITS, LISTINGS };

static const char *number_text(char out[NUMBER_TEXT], int64_t number)
{
    TL_FORMAT_INTO(out, NUMBER_TEXT, "%" PRId64, number);
    return out;
}

static struct tl_json *found_take(struct tl_books_session *session)
{
    struct tl_json *found = session->found;

    session->found = NULL;
    return found;
}

/* ---- the company ---- */

static enum tl_status company(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why)
{
    struct tl_stripe_job job = {.session = session, .why = why};
    struct tl_json *account = tl_stripe_object(&job, "account", "");
    struct tl_json *accounts = tl_json_array();
    const char *name =
        tl_json_get_str(tl_json_get(tl_json_get(account, "settings"), "dashboard"), "display_name");
    /* An account has the same id in both modes, and other customers and invoices in each. */
    const bool test = session->secret != NULL && strstr(session->secret, "k_test_") != NULL;
    TL_EMPTY_TEXT(text);

    if (name[0] == '\0')
        name = tl_json_get_str(tl_json_get(account, "business_profile"), "name");
    tl_text_set(&text, "%s%s", tl_json_get_str(account, "id"), test ? "-test" : "");
    tl_json_set_str(out, "id", text);
    tl_text_set(&text, "%s%s", name[0] != '\0' ? name : tl_json_get_str(account, "id"),
                test ? " (test mode)" : "");
    tl_json_set_str(out, "name", text);
    tl_json_set_int(out, "currency",
                    tl_exact_currency(tl_json_get_str(account, "default_currency")));
    tl_books_choice_add(accounts, TL_STRIPE_ACCOUNT, "Payments outside Stripe");
    tl_json_set(out, "accounts", accounts);
    if (job.status == TL_OK && account == NULL)
        job.status = tl_why_set(why, TL_ERR_REFUSED, "Stripe does not know the key's account");
    tl_json_free(account);
    return job.status;
}

static enum tl_status companies(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why)
{
    struct tl_json *own = tl_json_object();
    const enum tl_status status = company(session, own, why);

    if (status == TL_OK)
        tl_books_choice_add(out, tl_json_get_str(own, "id"), tl_json_get_str(own, "name"));
    tl_json_free(own);
    return status;
}

/* ---- reading ---- */

static void gone(struct tl_stripe_job *job, enum tl_books_kind kind, const char *id)
{
    struct tl_books_record record = tl_books_record_of(kind, id);

    record.state = TL_BOOKS_DELETED;
    if (job->status == TL_OK)
        job->status = tl_books_found(job->session, &record, job->why);
}

/* True once for each id in a reading. */
static bool is_unread(struct tl_books_session *session, const char *id)
{
    struct tl_json *notes = tl_books_notes(session);

    if (id[0] == '\0' || tl_json_get(notes, id) != NULL)
        return false;
    tl_json_set_int(notes, id, 1);
    tl_json_set_int(notes, "count of ids", tl_json_get_int(notes, "count of ids") + 1);
    return true;
}

static void customer_read(struct tl_stripe_job *job, const char *id)
{
    struct tl_json *customer = tl_stripe_object(job, "customers", id);

    if (customer == NULL)
        gone(job, TL_BOOKS_CUSTOMER, id);
    tl_stripe_customer(job, customer);
    tl_stripe_balance(job, customer);
    tl_json_free(customer);
}

static void invoice_read(struct tl_stripe_job *job, const char *id)
{
    struct tl_json *invoice = id[0] != '\0' ? tl_stripe_object(job, "invoices", id) : NULL;

    if (invoice == NULL && id[0] != '\0')
        gone(job, TL_BOOKS_INVOICE, id);
    job->closely = true;
    (void)tl_stripe_invoice(job, invoice);
    job->closely = false;
    tl_json_free(invoice);
}

static void invoice_follow(struct tl_stripe_job *job, const char *id)
{
    if (is_unread(job->session, id))
        invoice_read(job, id);
}

static void note_read(struct tl_stripe_job *job, const char *id)
{
    struct tl_json *note = tl_stripe_object(job, "credit_notes", id);

    tl_stripe_credit_note(job, note);
    tl_json_free(note);
}

/* An intent, charge, refund or dispute names no invoice.  One of our own portal has none, and is
 * left to the portal. */
static void intent_follow(struct tl_stripe_job *job, const struct tl_json *object)
{
    const char *intent = tl_json_get_str(
        object, tl_json_has_str(object, "object", "payment_intent") ? "id" : "payment_intent");
    const struct tl_query_pair filter[] = {
        {"payment[type]", "payment_intent"}, {"payment[payment_intent]", intent}, {NULL, NULL}};
    struct tl_json *rows =
        is_unread(job->session, intent) ? tl_stripe_rows(job, "invoice_payments", filter) : NULL;

    TL_EACH_ITEM (row, rows)
        invoice_follow(job, tl_json_get_str(row, "invoice"));
    tl_json_free(rows);
}

/* An event's object is old, and in the account's version of the API, so it only says what to read.
 */
static void event_follow(struct tl_stripe_job *job, const struct tl_json *event)
{
    const struct tl_json *object = tl_json_get(tl_json_get(event, "data"), "object");
    const char *id = tl_json_get_str(object, "id");
    const char *customer = tl_json_get_str(object, "customer");
    const bool moves_balance = tl_json_get_int(object, "starting_balance") != 0 ||
                               tl_json_get_int(object, "ending_balance") != 0 ||
                               tl_json_has_str(event, "type", "invoice.overpaid") ||
                               tl_json_get_chars(object, "customer_balance_transaction") != NULL;

    if (tl_json_has_str(object, "object", "customer") && is_unread(job->session, id))
        customer_read(job, id);
    if (tl_json_has_str(object, "object", "credit_note") && is_unread(job->session, id))
        note_read(job, id);
    invoice_follow(job, tl_json_has_str(object, "object", "invoice")
                            ? id
                            : tl_json_get_str(object, "invoice"));
    if (tl_after_prefix(tl_json_get_str(event, "type"), "charge.") != NULL ||
        tl_json_has_str(event, "type", PROCESSING))
        intent_follow(job, object);
    if (moves_balance && is_unread(job->session, customer))
        customer_read(job, customer);
}

static void changes_read(struct tl_stripe_job *job, struct tl_books_page *page)
{
    char since[NUMBER_TEXT];
    const struct tl_query_pair filter[] = {{"created[gte]", number_text(since, page->since_s)},
                                           {"types[]", "customer.created"},
                                           {"types[]", "customer.updated"},
                                           {"types[]", "customer.deleted"},
                                           {"types[]", "invoice.finalized"},
                                           {"types[]", "invoice.updated"},
                                           {"types[]", "invoice.paid"},
                                           {"types[]", "invoice.overpaid"},
                                           {"types[]", "invoice.payment_failed"},
                                           {"types[]", "invoice.marked_uncollectible"},
                                           {"types[]", "invoice.voided"},
                                           {"types[]", "invoice.deleted"},
                                           {"types[]", "invoice_payment.paid"},
                                           {"types[]", PROCESSING},
                                           {"types[]", "credit_note.created"},
                                           {"types[]", "credit_note.updated"},
                                           {"types[]", "credit_note.voided"},
                                           {"types[]", "charge.refunded"},
                                           {"types[]", "charge.refund.updated"},
                                           {"types[]", "charge.dispute.closed"},
                                           {"types[]", "charge.dispute.funds_reinstated"},
                                           {NULL, NULL}};
    struct tl_json *events = tl_stripe_page(job, "events", filter, page->next);

    for (size_t i = 0; i < tl_json_count(events) && job->status == TL_OK; i++)
        event_follow(job, tl_json_at(events, i));
    page->too_many = page->next[0] != '\0' &&
                     tl_json_get_int(job->session->notes, "count of ids") >= CHANGES_MAX;
    tl_json_free(events);
}

/* Stripe cannot list payments by the day that they were paid, so all invoices are looked at. */
static bool is_current(const struct tl_json *invoice, int64_t from_s)
{
    const struct tl_json *times = tl_json_get(invoice, "status_transitions");

    if (tl_json_get(tl_json_get(invoice, "metadata"), TL_STRIPE_REVERSED) != NULL)
        return true;
    if (tl_json_has_str(invoice, "status", "paid"))
        return tl_json_get_int_or(times, "paid_at", from_s) >= from_s;
    if (tl_json_has_str(invoice, "status", "uncollectible"))
        return tl_json_get_int(invoice, "amount_paid") > 0 ||
               tl_json_get_int(times, "marked_uncollectible_at") >= from_s;
    return !tl_json_has_str(invoice, "status", "void") &&
           !tl_json_has_str(invoice, "status", "draft");
}

static void row_read(struct tl_stripe_job *job, enum listing listing, const struct tl_json *row,
                     int64_t from_s)
{
    if (listing == CUSTOMERS)
        tl_stripe_customer(job, row);
    if (listing == CUSTOMERS && tl_json_get_int(row, "balance") < 0)
        tl_stripe_balance(job, row);
    if (listing == INVOICES && is_current(row, from_s))
        (void)tl_stripe_invoice(job, row);
    if (listing == CREDIT_NOTES)
        tl_stripe_credit_note(job, row);
    if (listing == REFUNDS || (listing == DISPUTES && tl_json_has_str(row, "status", "lost")))
        intent_follow(job, row);
    if (listing ==
        DEBITS) /* an invoice does not show them, and a request for each costs too much */
        intent_follow(job, tl_json_get(tl_json_get(row, "data"), "object"));
}

static void all_read(struct tl_stripe_job *job, struct tl_books_page *page)
{
    static const char *const collections[LISTINGS] = {"customers", "invoices", "credit_notes",
                                                      "refunds",   "disputes", "events"};
    const enum listing listing = (enum listing)page->listing;
    /* A day earlier, for the time zone. */
    const int64_t from_s = ((int64_t)page->money_from - 1) * DAY_S;
    const int64_t since_s = listing == DEBITS
                                ? tl_now_s() - DEBIT_DAYS * DAY_S
                                : from_s - (listing == DISPUTES ? DISPUTE_DAYS * DAY_S : 0);
    char since[NUMBER_TEXT];
    const struct tl_query_pair filter[] = {{"created[gte]", number_text(since, since_s)},
                                           {listing == DEBITS ? "types[]" : NULL, PROCESSING},
                                           {NULL, NULL}};
    struct tl_json *rows = tl_stripe_page(
        job, collections[listing], listing > INVOICES && since_s > 0 ? filter : NULL, page->next);

    for (size_t i = 0; i < tl_json_count(rows) && job->status == TL_OK; i++)
        row_read(job, listing, tl_json_at(rows, i), from_s);
    tl_json_free(rows);
}

static enum tl_status page(struct tl_books_session *session, struct tl_books_page *page,
                           struct tl_why *why)
{
    struct tl_stripe_job job = {.session = session, .why = why};

    if (page->listing == 0 && page->position[0] == '\0') {
        tl_json_free(session->notes);
        session->notes = NULL;
    }
    TL_COPY(page->next, page->position);
    if (page->since_s != 0)
        changes_read(&job, page);
    else
        all_read(&job, page);
    return job.status;
}

/* A payment is read with its invoice, because the others decide how much of it was applied. */
static void payment_read(struct tl_stripe_job *job, const char *id)
{
    const char *linked = tl_after_prefix(id, TL_STRIPE_RECORD_ID);
    const char *invoice = tl_after_prefix(id, TL_STRIPE_OUTSIDE_ID);
    struct tl_json *object = NULL;

    if (linked != NULL) {
        object = tl_stripe_object(job, "payment_records", linked);
        invoice = tl_json_get_str(tl_json_get(object, "metadata"), TL_STRIPE_INVOICE);
    } else if (invoice == NULL) {
        object = tl_stripe_object(job, "invoice_payments", id);
        invoice = tl_json_get_str(object, "invoice");
    }
    invoice_read(job, invoice);
    tl_json_free(object);
}

static enum tl_status hidden(const struct tl_stripe_job *job, const char *id,
                             const struct tl_json *invoice)
{
    struct tl_books_record record = tl_books_record_of(TL_BOOKS_PAYMENT, id);

    record.fault = job->fault;
    record.customer_id = tl_books_record_read(invoice).customer_id;
    return tl_books_found(job->session, &record, job->why);
}

static enum tl_status get(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why)
{
    struct tl_stripe_job job = {.session = session, .why = why};
    const char *customer = tl_after_prefix(id, TL_STRIPE_BALANCE_ID);
    struct tl_json *all;

    if (kind == TL_BOOKS_CUSTOMER || customer != NULL)
        customer_read(&job, customer != NULL ? customer : id);
    else if (kind == TL_BOOKS_CREDIT)
        note_read(&job, id);
    else if (kind == TL_BOOKS_INVOICE)
        invoice_read(&job, id);
    else
        payment_read(&job, id);
    all = found_take(session);
    for (size_t i = 0; job.status == TL_OK && i < tl_json_count(all); i++) {
        const struct tl_books_record record = tl_books_record_read(tl_json_at(all, i));

        if (record.kind == kind && strcmp(record.id, id) == 0)
            job.status = tl_books_found(session, &record, why);
    }
    /* An invoice that cannot be read may hide its payment. */
    if (session->found == NULL && job.status == TL_OK && kind == TL_BOOKS_PAYMENT &&
        job.fault != NULL)
        job.status = hidden(&job, id, tl_json_at(all, tl_json_count(all) - 1u));
    if (session->found == NULL)
        gone(&job, kind, id);
    tl_json_free(all);
    return job.status;
}

static enum tl_status find(struct tl_books_session *session, const struct tl_books_payment *payment,
                           struct tl_why *why)
{
    struct tl_stripe_job job = {.session = session, .why = why};
    struct tl_json *all;

    invoice_read(&job, payment->invoice_id);
    all = found_take(session);
    for (size_t i = 0; job.status == TL_OK && i < tl_json_count(all); i++) {
        const struct tl_books_record record = tl_books_record_read(tl_json_at(all, i));

        if (record.state == TL_BOOKS_UNREADABLE ||
            (record.kind == TL_BOOKS_PAYMENT && record.state == TL_BOOKS_POSTED &&
             strcmp(record.mark, payment->mark) == 0))
            job.status = tl_books_found(session, &record, why);
    }
    tl_json_free(all);
    return job.status;
}

static int64_t owed_of(struct tl_stripe_job *job, const struct tl_json *invoice)
{
    const int64_t owed = tl_stripe_invoice(job, invoice);

    tl_json_free(found_take(job->session));
    return owed;
}

/* Both addresses expire, and each reading of the invoice gives new ones.  After a reversal,
 * Stripe's page would ask for too little. */
static enum tl_status document(struct tl_books_session *session, const char *invoice_id,
                               struct tl_books_document *out, struct tl_why *why)
{
    struct tl_stripe_job job = {.session = session, .why = why};
    struct tl_json *invoice = tl_stripe_object(&job, "invoices", invoice_id);
    const char *link = tl_json_get_str(invoice, "hosted_invoice_url");
    const char *pdf = tl_json_get_str(invoice, "invoice_pdf");

    if (owed_of(&job, invoice) == tl_stripe_remaining(&job, invoice) && job.status == TL_OK &&
        strlen(link) < sizeof out->link)
        memcpy(out->link, link, strlen(link) + 1u);
    if (job.status == TL_OK && pdf[0] != '\0')
        job.status = tl_books_download(session, pdf, &out->pdf, why);
    tl_json_free(invoice);
    return job.status;
}

/* ---- writing ---- */

/* The same for each repeat, as an idempotency key demands, and never in the future. */
static int64_t start_of(int32_t day)
{
    return day * DAY_S - (int64_t)tl_local_offset_min(day * DAY_S + DAY_S / 2) * 60;
}

/* One payment record of a payment. */
struct part {
    const struct tl_books_payment *payment;
    const char *currency;
    int64_t units;
    bool attaches;
    char key[TL_STRIPE_TEXT];
};

/* An earlier try may have ended after its first step, and Stripe forgets its key after a day. */
static struct tl_json *record_find(struct tl_stripe_job *job, const struct part *part)
{
    char since[NUMBER_TEXT];
    const struct tl_query_pair filter[] = {
        {"created_after", number_text(since, start_of(part->payment->paid_on) - DAY_S)},
        {NULL, NULL}};
    char position[TL_BOOKS_POSITION_MAX] = "";
    struct tl_json *record = NULL;

    do {
        struct tl_json *rows = tl_stripe_page(job, "payment_records", filter, position);

        for (size_t i = 0; record == NULL && i < tl_json_count(rows); i++)
            if (tl_json_has_str(tl_json_get(tl_json_at(rows, i), "metadata"), "tallystick_key",
                                part->key) &&
                tl_json_get_int(tl_json_get(tl_json_at(rows, i), "amount_refunded"), "value") == 0)
                record = tl_json_keep(tl_json_at(rows, i));
        tl_json_free(rows);
    } while (record == NULL && position[0] != '\0');
    return record;
}

static struct tl_json *record_report(struct tl_stripe_job *job, const struct part *part)
{
    const struct tl_books_payment *payment = part->payment;
    char amount[NUMBER_TEXT];
    char time[NUMBER_TEXT];
    char day[NUMBER_TEXT];
    const struct tl_query_pair form[] = {
        {"amount_requested[currency]", part->currency},
        {"amount_requested[value]", number_text(amount, part->units)},
        {"customer_details[customer]", payment->customer_id},
        {"initiated_at", number_text(time, start_of(payment->paid_on))},
        {"outcome", "guaranteed"},
        {"guaranteed[guaranteed_at]", time},
        {"payment_method_details[type]", "custom"},
        {"payment_method_details[custom][display_name]", "Tallystick"},
        {"processor_details[type]", "custom"},
        {"processor_details[custom][payment_reference]", payment->mark},
        {("metadata[" TL_STRIPE_DAY "]"), number_text(day, payment->paid_on)},
        {("metadata[" TL_STRIPE_INVOICE "]"), payment->invoice_id},
        {"metadata[tallystick_key]", part->key},
        {NULL, NULL}};

    return tl_stripe_post(job, "/v1/payment_records/report_payment", form, part->key);
}

static void part_write(struct tl_stripe_job *job, struct part part)
{
    const struct tl_books_payment *payment = part.payment;
    struct tl_json *record;
    char key[TL_STRIPE_TEXT + 8u];

    if (part.units == 0)
        return;
    TL_FORMAT(part.key, "%s-%" PRId32 "-%" PRId64 "%s", payment->mark, payment->paid_on, part.units,
              part.attaches ? "" : "-again");
    record = record_find(job, &part);
    if (record == NULL)
        record = record_report(job, &part);
    TL_TEXT(path, "/v1/invoices/%s%s", payment->invoice_id, part.attaches ? "/attach_payment" : "");
    TL_TEXT(link, "metadata[" TL_STRIPE_LINK "%s]", payment->mark);
    TL_FORMAT(key, "%s-apply", part.key);
    tl_json_free(tl_stripe_post(
        job, path,
        (const struct tl_query_pair[]){
            {part.attaches ? "payment_record" : link, tl_json_get_str(record, "id")}, {NULL, NULL}},
        key));
    tl_json_free(record);
}

/* Stripe would credit the customer with all that is over its own balance of the invoice.  So what
 * replaces a returned payment is only named in the invoice's metadata. */
static enum tl_status pay(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_stripe_job job = {.session = session, .why = why};
    struct tl_json *invoice = tl_stripe_object(&job, "invoices", payment->invoice_id);
    const char *currency = tl_json_get_str(invoice, "currency");
    const int64_t owed = owed_of(&job, invoice);
    const int64_t remaining = tl_stripe_remaining(&job, invoice);
    int64_t units = 0;

    if (strcmp(payment->account_id, TL_STRIPE_ACCOUNT) != 0)
        *refusal = TL_BOOKS_WRONG_ACCOUNT;
    else if (invoice != NULL && tl_exact_currency(currency) != payment->currency)
        *refusal = TL_BOOKS_OTHER_CURRENCY;
    else if (!tl_stripe_units(payment->amount_minor, payment->currency, &units))
        *refusal = TL_BOOKS_OTHER_REFUSAL;
    else
        *refusal = units > owed ? TL_BOOKS_MORE_THAN_OWED : TL_BOOKS_ACCEPTED;
    if (*refusal == TL_BOOKS_ACCEPTED) {
        const int64_t attached = units < remaining ? units : remaining;

        part_write(&job, (struct part){payment, currency, attached, true, ""});
        part_write(&job, (struct part){payment, currency, units - attached, false, ""});
    }
    tl_json_free(invoice);
    return tl_books_refusal_of(job.status, refusal);
}

/* The refund of a record has no event and leaves the invoice paid, so the invoice is marked first.
 */
static void record_refund(struct tl_stripe_job *job, const char *id, const char *invoice_id,
                          int32_t day)
{
    TL_EMPTY_TEXT(path);
    char key[TL_STRIPE_TEXT];
    char time[NUMBER_TEXT];
    const struct tl_query_pair marking[] = {{("metadata[" TL_STRIPE_REVERSED "]"), id},
                                            {NULL, NULL}};
    const struct tl_query_pair form[] = {
        {"outcome", "refunded"},
        {"refunded[refunded_at]", number_text(time, start_of(day))},
        {"processor_details[type]", "custom"},
        {"processor_details[custom][refund_reference]", key},
        {NULL, NULL}};

    tl_text_set(&path, "/v1/invoices/%s", invoice_id);
    TL_FORMAT(key, "%s-mark", id);
    tl_json_free(tl_stripe_post(job, path, marking, key));
    tl_text_set(&path, "/v1/payment_records/%s/report_refund", id);
    TL_FORMAT(key, "%s-%" PRId32 "-refund", id, day);
    tl_json_free(tl_stripe_post(job, path, form, key));
}

static enum tl_status reverse(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *stored = NULL;
    struct tl_stripe_job job = {.session = session,
                                .why = why,
                                .status =
                                    tl_books_get(session, TL_BOOKS_PAYMENT, id, &stored, why)};
    const struct tl_books_record payment = tl_books_record_read(stored);
    const bool stands = job.status == TL_OK && payment.state == TL_BOOKS_POSTED;
    const char *record_id = tl_after_prefix(id, TL_STRIPE_RECORD_ID);
    struct tl_json *row = NULL;
    struct tl_json *record = NULL;

    if (stands && record_id == NULL && tl_after_prefix(id, TL_STRIPE_OUTSIDE_ID) == NULL) {
        row = tl_stripe_object(&job, "invoice_payments", id);
        record_id = tl_json_get_chars(tl_json_get(row, "payment"), "payment_record");
    }
    if (stands && record_id != NULL)
        record = tl_stripe_object(&job, "payment_records", record_id);
    *refusal = stands && !tl_stripe_is_ours(record) ? TL_BOOKS_RECONCILED : TL_BOOKS_ACCEPTED;
    if (tl_stripe_is_ours(record))
        record_refund(&job, record_id,
                      row != NULL
                          ? tl_json_get_str(row, "invoice")
                          : tl_json_get_str(tl_json_get(record, "metadata"), TL_STRIPE_INVOICE),
                      day);
    tl_json_free(record);
    tl_json_free(row);
    tl_json_free(stored);
    return tl_books_refusal_of(job.status, refusal);
}

const struct tl_connector tl_connector_stripe = {.name = "stripe",
                                                 .title = "Stripe",
                                                 .address = "https://api.stripe.com",
                                                 .sign_in = TL_BOOKS_KEY,
                                                 .poll_minutes = 15,
                                                 .change_days = 30,
                                                 .full_listings = LISTINGS,
                                                 .change_listings = 1,
                                                 .companies = companies,
                                                 .company = company,
                                                 .page = page,
                                                 .get = get,
                                                 .find = find,
                                                 .pay = pay,
                                                 .reverse = reverse,
                                                 .document = document};

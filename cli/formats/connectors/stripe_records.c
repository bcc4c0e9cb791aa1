/* Asks Stripe for its objects, and translates them. */
#include "private.h"

#include "exact_json.h"

#include "base/today.h"

#include "tl/basics.h"
#include "tl/check.h"

#include <strings.h>

/* `make stripe` installs the stripe-mock of this version. */
#define VERSION    "Stripe-Version: 2026-09-30.endive"
#define FILTER_MAX 24u
#define ROWS_MAX   200000u
#define AMOUNT_MAX INT64_C(10000000000000) /* so that ROWS_MAX of them have a sum */
#define TIME_MAX_S INT64_C(253402300799)

/* ---- requests ---- */

static void lack(struct tl_stripe_job *job, const char *key)
{
    if (job->status == TL_OK)
        job->status =
            tl_why_set(job->why, TL_ERR_ENCODING, "Stripe's answer has no usable '%s'", key);
}

static struct tl_json *ask(struct tl_stripe_job *job, const struct tl_books_call *call)
{
    struct tl_books_answer answer = {.code = 0};
    struct tl_json *result = NULL;
    const char *code;

    if (job->status == TL_OK)
        job->status = tl_books_call(job->session, call, &answer, job->why);
    code = tl_json_get_str(tl_json_get(answer.json, "error"), "code");
    if (job->status == TL_OK && answer.code == 200)
        result = tl_json_keep(answer.json);
    else if (job->status == TL_OK && answer.code == 409)
        job->status = tl_why_set(job->why, TL_ERR_UNREACHABLE, "Stripe is busy with this request");
    else if (job->status == TL_OK && call->writes && tl_json_get(answer.json, "error") != NULL)
        job->status = tl_why_set(job->why, TL_ERR_CONFLICT, "Stripe refused a change");
    else if (job->status == TL_OK && (answer.code != 404 || strcmp(code, "resource_missing") != 0))
        job->status = tl_books_unexpected(job->session, &answer, code, job->why);
    tl_books_answer_free(&answer);
    return result;
}

static const char *const reading_headers[] = {VERSION, NULL};

struct tl_json *tl_stripe_object(struct tl_stripe_job *job, const char *collection, const char *id)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                  "0123456789_-";
    struct tl_json *object;

    if (id[strspn(id, allowed)] != '\0' || strlen(id) > TL_STRIPE_TEXT / 2u)
        lack(job, "id");
    TL_TEXT(path, "/v1/%s%s%s", collection, id[0] != '\0' ? "/" : "", id);
    object = ask(job, &(struct tl_books_call){.path = path, .headers = reading_headers});
    if (object != NULL && tl_json_get_chars(object, "id") == NULL)
        lack(job, "id");
    return object;
}

struct tl_json *tl_stripe_page(struct tl_stripe_job *job, const char *collection,
                               const struct tl_query_pair *filter,
                               char position[TL_BOOKS_POSITION_MAX])
{
    struct tl_query_pair query[FILTER_MAX + 3u] = {{"limit", "100"}};
    size_t count = 1;
    struct tl_json *list;
    struct tl_json *rows;
    const char *last;
    bool more = false;

    for (; filter != NULL && filter->name != NULL; filter++) {
        TL_CHECK(count <= FILTER_MAX);
        query[count++] = *filter;
    }
    if (position[0] != '\0')
        query[count] = (struct tl_query_pair){"starting_after", position};
    TL_TEXT(path, "/v1/%s", collection);
    list =
        ask(job, &(struct tl_books_call){.path = path, .query = query, .headers = reading_headers});
    rows = tl_json_keep(tl_json_get(list, "data"));
    last = tl_json_get_str(tl_json_at(rows, tl_json_count(rows) - 1u), "id");
    if (!tl_json_is_array(rows) || !tl_json_truth(tl_json_get(list, "has_more"), &more) ||
        (more && (last[0] == '\0' || strcmp(last, position) == 0 || !tl_books_is_id(last))))
        lack(job, "data");
    TL_FORMAT_INTO(position, TL_BOOKS_POSITION_MAX, "%s", more && job->status == TL_OK ? last : "");
    tl_json_free(list);
    return rows;
}

struct tl_json *tl_stripe_rows(struct tl_stripe_job *job, const char *collection,
                               const struct tl_query_pair *filter)
{
    struct tl_json *all = tl_json_array();
    char position[TL_BOOKS_POSITION_MAX] = "";

    do {
        struct tl_json *rows = tl_stripe_page(job, collection, filter, position);

        TL_EACH_ITEM (row, rows)
            tl_json_add(all, tl_json_keep(row));
        tl_json_free(rows);
        if (tl_json_count(all) > ROWS_MAX)
            lack(job, "has_more");
    } while (position[0] != '\0');
    return all;
}

struct tl_json *tl_stripe_post(struct tl_stripe_job *job, const char *path,
                               const struct tl_query_pair *form, const char *key)
{
    char header[2u * TL_STRIPE_TEXT];
    const char *const headers[] = {VERSION, header, NULL};

    TL_FORMAT(header, "Idempotency-Key: %s", key);
    return ask(job, &(struct tl_books_call){
                        .path = path, .form = form, .headers = headers, .writes = true});
}

/* ---- amounts and days ---- */

static int64_t excess(int64_t amount, int64_t over)
{
    return amount > over ? amount - over : 0;
}

/* An amount in Stripe's units; without it, the job has a fault. */
static int64_t tl_stripe_amount(struct tl_stripe_job *job, const struct tl_json *object,
                                const char *key)
{
    int64_t amount = 0;

    if (tl_json_number(tl_json_get(object, key), &amount) && amount < AMOUNT_MAX &&
        amount > -AMOUNT_MAX)
        return amount;
    job->fault = "an unusable amount";
    return 0;
}

/* ISO 4217 gives ISK and UGX no decimals and MGA two; Stripe does the opposite. */
enum { ISK = 352, UGX = 800, MGA = 969 };

/* Stripe too rounds a fraction of a krona when it charges. */
static int64_t minor_of(int64_t units, uint32_t currency)
{
    if (currency == ISK || currency == UGX)
        return (units + 50) / 100;
    return currency == MGA ? tl_lesser(units, AMOUNT_MAX) * 100 : units;
}

bool tl_stripe_units(int64_t minor, uint32_t currency, int64_t *units)
{
    if (minor <= 0 || minor >= AMOUNT_MAX)
        return false;
    if (currency == ISK || currency == UGX)
        *units = minor * 100;
    else
        *units = currency == MGA ? minor / 100 : minor;
    return minor_of(*units, currency) == minor;
}

/* Stripe has only moments.  Programs that mean a day send its midnight in UTC. */
static int32_t day_of(const struct tl_json *object, const char *key, int32_t otherwise)
{
    const int64_t time_s = tl_json_get_int(object, key);

    if (time_s < TL_DAY_S || time_s > TIME_MAX_S)
        return otherwise;
    if (time_s % TL_DAY_S == 0)
        return (int32_t)(time_s / TL_DAY_S);
    return (int32_t)((time_s + (int64_t)tl_local_offset_min(time_s) * 60) / TL_DAY_S);
}

/* ---- customers and credits ---- */

static void found(struct tl_stripe_job *job, struct tl_books_record *record)
{
    record->fault = record->kind != TL_BOOKS_CUSTOMER ? job->fault : NULL;
    if (job->status == TL_OK)
        job->status = tl_books_found(job->session, record, job->why);
}

/* The fields that invoices and credit notes share. */
static struct tl_books_record record_of(enum tl_books_kind kind, const struct tl_json *object)
{
    struct tl_books_record record = tl_books_record_of(kind, tl_json_get_str(object, "id"));

    record.number = tl_json_get_str(object, "number");
    record.customer_id = tl_json_get_str(object, "customer");
    record.currency = tl_exact_currency(tl_json_get_str(object, "currency"));
    record.dated_on = day_of(object, "effective_at", day_of(object, "created", TL_DATE_NONE));
    return record;
}

void tl_stripe_customer(struct tl_stripe_job *job, const struct tl_json *customer)
{
    const struct tl_json *address = tl_json_get(customer, "address");
    const char *second = tl_json_get_str(address, "line2");
    struct tl_books_record record =
        tl_books_record_of(TL_BOOKS_CUSTOMER, tl_json_get_str(customer, "id"));

    if (customer == NULL)
        return;
    TL_TEXT(street, "%s%s%s", tl_json_get_str(address, "line1"), second[0] != '\0' ? ", " : "",
            second);
    record.state = tl_json_get_bool(customer, "deleted") ? TL_BOOKS_DELETED : TL_BOOKS_POSTED;
    record.name = tl_json_get_str(customer, "name");
    record.email = tl_json_get_str(customer, "email");
    record.phone = tl_json_get_str(customer, "phone");
    if (!tl_json_has_str(customer, "individual_name", record.name))
        record.contact = tl_json_get_str(customer, "individual_name");
    record.street = street;
    record.city = tl_json_get_str(address, "city");
    record.region = tl_json_get_str(address, "state");
    record.postcode = tl_json_get_str(address, "postal_code");
    record.country = tl_json_get_str(address, "country");
    record.language = tl_json_chars(tl_json_at(tl_json_get(customer, "preferred_locales"), 0));
    found(job, &record);
}

/* A balance that the customer owes is not billed yet: Stripe adds it to the next invoice. */
void tl_stripe_balance(struct tl_stripe_job *job, const struct tl_json *customer)
{
    struct tl_books_record record = record_of(TL_BOOKS_CREDIT, customer);

    if (customer == NULL)
        return;
    job->fault = NULL;
    TL_TEXT(id, TL_STRIPE_BALANCE_ID "%s", record.id);
    record.customer_id = record.id;
    record.id = id;
    record.number = "Credit balance";
    if (!tl_json_get_bool(customer, "deleted"))
        record.open_minor =
            minor_of(excess(0, tl_stripe_amount(job, customer, "balance")), record.currency);
    record.total_minor = record.open_minor;
    if (record.open_minor == 0 && record.currency == 0)
        record.state = TL_BOOKS_DELETED;
    found(job, &record);
}

/* The part after payment is in a refund or the customer's balance, and is counted there. */
void tl_stripe_credit_note(struct tl_stripe_job *job, const struct tl_json *note)
{
    struct tl_books_record record = record_of(TL_BOOKS_CREDIT, note);
    struct tl_json *shares;

    if (note == NULL)
        return;
    job->fault = NULL;
    shares = tl_json_array();
    record.total_minor =
        minor_of(tl_stripe_amount(job, note, "pre_payment_amount"), record.currency);
    if (tl_json_has_str(note, "status", "void"))
        record.state = TL_BOOKS_VOID;
    else if (record.total_minor > 0 || job->fault != NULL)
        tl_books_share_add(
            shares, (struct tl_books_share){tl_json_get_str(note, "invoice"), record.total_minor});
    record.shares = shares;
    found(job, &record);
    tl_json_free(shares);
}

/* ---- payments ---- */

/* Sums over one invoice's payments, in Stripe's units. */
struct record_payment {
    struct tl_stripe_job *job;
    const struct tl_json *invoice;
    int64_t attached;
    int64_t overpaid; /* and not yet taken off a payment */
    int64_t returned;
    int64_t linked;
    bool processing;
    int64_t on_way; /* by payments that are processing */
};

bool tl_stripe_is_ours(const struct tl_json *payment_record)
{
    return tl_json_get_chars(tl_json_get(payment_record, "metadata"), TL_STRIPE_DAY) != NULL;
}

static struct tl_books_record payment_of(const struct record_payment *p, const char *id,
                                         const struct tl_json *source)
{
    const struct tl_json *method = tl_json_get(source, "payment_method_details");
    struct tl_books_record record = record_of(TL_BOOKS_PAYMENT, p->invoice);

    record.id = id;
    record.account_id = TL_STRIPE_ACCOUNT;
    record.mark = tl_json_get_str(tl_json_get(tl_json_get(source, "processor_details"), "custom"),
                                  "payment_reference");
    record.number = tl_stripe_is_ours(source) ? "" : record.mark;
    record.method = tl_json_has_str(method, "type", "custom")
                        ? tl_json_get_str(tl_json_get(method, "custom"), "display_name")
                        : tl_json_get_str(method, "type");
    record.dated_on = TL_DATE_NONE;
    if (tl_stripe_is_ours(source))
        record.dated_on = (int32_t)strtol(
            tl_json_get_str(tl_json_get(source, "metadata"), TL_STRIPE_DAY), NULL, 10);
    return record;
}

static void payment_found(const struct record_payment *p, struct tl_books_record record,
                          int64_t kept, int64_t applied)
{
    const struct tl_books_share share = {tl_json_get_str(p->invoice, "id"),
                                         minor_of(applied, record.currency)};
    struct tl_json *shares = tl_json_array();

    if (share.amount_minor > 0 || p->job->fault != NULL)
        tl_books_share_add(shares, share);
    record.state = kept > 0 ? TL_BOOKS_POSTED : TL_BOOKS_VOID;
    record.total_minor = minor_of(kept, record.currency);
    record.shares = shares;
    found(p->job, &record);
    tl_json_free(shares);
}

/* Nobody is asked for money while a dispute is undecided. */
static int64_t lost_of(struct tl_stripe_job *job, const struct tl_json *charge)
{
    const struct tl_query_pair filter[] = {{"charge", tl_json_get_str(charge, "id")}, {NULL, NULL}};
    struct tl_json *rows =
        tl_json_get_bool(charge, "disputed") ? tl_stripe_rows(job, "disputes", filter) : NULL;
    int64_t lost = 0;

    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "status", "lost"))
            lost += tl_stripe_amount(job, row, "amount");
    tl_json_free(rows);
    return lost;
}

static int64_t refunded_of(struct tl_stripe_job *job, const struct tl_json *source)
{
    const struct tl_json *refunded = tl_json_get(source, "amount_refunded");

    if (tl_json_is_object(refunded))
        return tl_stripe_amount(job, refunded, "value");
    return source != NULL ? tl_stripe_amount(job, source, "amount_refunded") : 0;
}

/* The charge or the payment record. */
static const struct tl_json *source_of(const struct tl_json *row)
{
    const struct tl_json *payment = tl_json_get(row, "payment");
    const struct tl_json *source = tl_json_get(payment, tl_json_get_str(payment, "type"));

    if (tl_json_has_str(payment, "type", "payment_intent"))
        source = tl_json_get(source, "latest_charge");
    return tl_json_is_null(source) ? NULL : source;
}

/* An overpayment is in the customer's balance, so the payment has nothing unapplied. */
static void attached_read(struct record_payment *p, const struct tl_json *row)
{
    const struct tl_json *source = source_of(row);
    struct tl_books_record record = payment_of(p, tl_json_get_str(row, "id"), source);
    const int64_t paid = tl_stripe_amount(p->job, row, "amount_paid");
    const int64_t refunded = tl_lesser(paid, refunded_of(p->job, source));
    const int64_t lost = tl_lesser(paid - refunded, lost_of(p->job, source));
    const int64_t over = tl_lesser(paid, p->overpaid);
    const int64_t kept = paid - refunded - lost;

    p->overpaid -= over;
    p->returned += lost + (tl_stripe_is_ours(source) ? refunded : 0);
    if (record.dated_on == TL_DATE_NONE)
        record.dated_on = day_of(tl_json_get(row, "status_transitions"), "paid_at", TL_DATE_NONE);
    payment_found(p, record, kept, tl_lesser(kept, paid - over));
}

static void processing_read(struct record_payment *p, const struct tl_json *row)
{
    p->processing = true;
    p->on_way += tl_stripe_amount(p->job, row, "amount_requested");
}

/* The newest comes first, and is the one that overpaid. */
static void attached_all_read(struct record_payment *p)
{
    const struct tl_query_pair filter[] = {
        {"invoice", tl_json_get_str(p->invoice, "id")},
        {"expand[]", "data.payment.charge"},
        {"expand[]", "data.payment.payment_intent.latest_charge"},
        {"expand[]", "data.payment.payment_record"},
        {NULL, NULL}};
    struct tl_json *rows = tl_stripe_rows(p->job, "invoice_payments", filter);

    TL_EACH_ITEM (item, rows)
        if (tl_json_has_str(item, "status", "paid"))
            p->attached += tl_stripe_amount(p->job, item, "amount_paid");
    p->overpaid = excess(p->attached, tl_stripe_amount(p->job, p->invoice, "amount_due"));
    TL_EACH_ITEM (row, rows) {
        if (tl_json_has_str(row, "status", "paid"))
            attached_read(p, row);
        else if (tl_json_has_str(tl_json_get(tl_json_get(row, "payment"), "payment_intent"),
                                 "status", "processing"))
            processing_read(p, row);
    }
    tl_json_free(rows);
}

/* An invoice can be marked as paid out of band without a payment object. */
static void outside_read(const struct record_payment *p, int64_t units)
{
    char id[TL_STRIPE_TEXT] = "";
    struct tl_books_record record = payment_of(p, id, NULL);

    TL_FORMAT(id, TL_STRIPE_OUTSIDE_ID "%s", tl_json_get_str(p->invoice, "id"));
    record.dated_on =
        day_of(tl_json_get(p->invoice, "status_transitions"), "paid_at", TL_DATE_NONE);
    payment_found(p, record, units, units);
}

/* ---- invoices ---- */

/* What credit notes give up of money that went back; other parts of them go to the customer. */
static int64_t forgiven_of(const struct record_payment *p)
{
    const struct tl_query_pair filter[] = {{"invoice", tl_json_get_str(p->invoice, "id")},
                                           {NULL, NULL}};
    struct tl_json *notes = NULL;
    int64_t sum = 0;

    if (p->returned > 0 && tl_json_get_int(p->invoice, "post_payment_credit_notes_amount") > 0)
        notes = tl_stripe_rows(p->job, "credit_notes", filter);
    TL_EACH_ITEM (note, notes) {
        const struct tl_json *refunds = tl_json_get(note, "refunds");

        if (tl_json_has_str(note, "status", "void"))
            continue;
        if (!tl_json_is_null(tl_json_get(note, "out_of_band_amount")))
            sum += tl_stripe_amount(p->job, note, "out_of_band_amount");
        for (size_t at = 0; at < tl_json_count(refunds) && sum < AMOUNT_MAX; at++)
            if (tl_json_has_str(tl_json_at(refunds, at), "type", "payment_record_refund"))
                sum += tl_stripe_amount(p->job, tl_json_at(refunds, at), "amount_refunded");
    }
    tl_json_free(notes);
    return sum;
}

int64_t tl_stripe_remaining(struct tl_stripe_job *job, const struct tl_json *invoice)
{
    if (tl_json_has_str(invoice, "status", "open") ||
        tl_json_has_str(invoice, "status", "uncollectible"))
        return excess(tl_stripe_amount(job, invoice, "amount_remaining"), 0);
    return 0;
}

/* An invoice that is marked as paid out of band may show nothing as paid.  So does one that is too
 * small to charge, but Stripe moves that one to the customer's balance. */
static int64_t paid_of(const struct record_payment *p, int64_t due)
{
    const int64_t paid = tl_stripe_amount(p->job, p->invoice, "amount_paid");

    return paid == 0 && tl_json_has_str(p->invoice, "status", "paid") &&
                   tl_json_get_int(p->invoice, "ending_balance") <= 0
               ? due
               : paid;
}

static int64_t owed_read(struct record_payment *p, bool may_be_paying)
{
    const int64_t due = tl_stripe_amount(p->job, p->invoice, "amount_due");
    const int64_t paid = paid_of(p, due);
    int64_t again;

    if (paid > 0 || may_be_paying)
        attached_all_read(p);
    if (p->job->fault == NULL && tl_json_has_str(p->invoice, "status", "paid") &&
        tl_lesser(paid, due) > p->attached)
        outside_read(p, tl_lesser(paid, due) - p->attached);
    /* A copy of an invoice has its metadata too, so the record must name this one. */
    TL_EACH_MEMBER (member, tl_json_get(p->invoice, "metadata")) {
        struct tl_json *source;
        TL_EMPTY_TEXT(id);

        if (strncmp(member.key, TL_STRIPE_LINK, strlen(TL_STRIPE_LINK)) != 0 ||
            tl_json_chars(member.value) == NULL)
            continue;
        source = tl_stripe_object(p->job, "payment_records", tl_json_chars(member.value));
        if (tl_json_has_str(tl_json_get(source, "metadata"), TL_STRIPE_INVOICE,
                            tl_json_get_str(p->invoice, "id"))) {
            const int64_t kept =
                excess(tl_stripe_amount(p->job, tl_json_get(source, "amount_requested"), "value"),
                       refunded_of(p->job, source));

            tl_text_set(&id, TL_STRIPE_RECORD_ID "%s", tl_json_chars(member.value));
            p->linked += kept;
            payment_found(p, payment_of(p, id, source), kept, kept);
        }
        tl_json_free(source);
    }
    /* Should Stripe take a refund off the invoice itself, it must not be owed twice. */
    again = excess(p->returned, forgiven_of(p) + excess(tl_lesser(p->attached, due), paid));
    return excess(tl_stripe_remaining(p->job, p->invoice) + again, p->linked);
}

static const char *po_number_of(const struct tl_json *invoice)
{
    static const char *const names[] = {"PO",          "PO number",      "PO #",
                                        "PO#",         "PO no.",         "P.O.",
                                        "P.O. number", "Purchase order", "Purchase order number"};
    const struct tl_json *fields = tl_json_get(invoice, "custom_fields");

    TL_EACH_ITEM (field, fields)
        for (size_t n = 0; n < TL_COUNT(names); n++)
            if (strcasecmp(tl_json_get_str(field, "name"), names[n]) == 0)
                return tl_json_get_str(field, "value");
    return "";
}

static enum tl_books_state state_of(struct tl_stripe_job *job, const char *status)
{
    if (strcmp(status, "draft") == 0)
        return TL_BOOKS_NOT_YET_DUE;
    if (strcmp(status, "void") == 0)
        return TL_BOOKS_VOID;
    if (strcmp(status, "uncollectible") == 0)
        return TL_BOOKS_WRITTEN_OFF;
    if (strcmp(status, "open") != 0 && strcmp(status, "paid") != 0)
        job->fault = "an unknown status";
    return TL_BOOKS_POSTED;
}

/* An abandoned signup leaves an open invoice, which Stripe voids after 23 hours. */
static bool is_signup(const struct tl_json *invoice)
{
    return tl_json_has_str(invoice, "billing_reason", "subscription_create") &&
           tl_json_get_int(invoice, "created") > tl_now_s() - TL_DAY_S;
}

int64_t tl_stripe_invoice(struct tl_stripe_job *job, const struct tl_json *invoice)
{
    const bool open = tl_json_has_str(invoice, "status", "open");
    const bool charging =
        open && tl_json_has_str(invoice, "collection_method", "charge_automatically");
    const bool retries =
        charging && (tl_json_get_int(invoice, "next_payment_attempt") != 0 || is_signup(invoice));
    struct tl_books_record record = record_of(TL_BOOKS_INVOICE, invoice);
    struct record_payment p = {.job = job, .invoice = invoice};
    int64_t owed = 0;

    if (invoice == NULL)
        return 0;
    job->fault = NULL;
    record.state = state_of(job, tl_json_get_str(invoice, "status"));
    if (record.state == TL_BOOKS_POSTED || record.state == TL_BOOKS_WRITTEN_OFF) {
        const int64_t total = tl_stripe_amount(job, invoice, "total");
        /* More than the total if Stripe has added what the customer owed before. */
        const int64_t billed = tl_stripe_amount(job, invoice, "amount_due") +
                               tl_stripe_amount(job, invoice, "pre_payment_credit_notes_amount");

        owed = owed_read(&p, charging ? !retries : open && job->closely);
        record.total_minor = minor_of(billed + excess(total, billed), record.currency);
    }
    if (retries || (charging && p.processing)) {
        record.state = TL_BOOKS_NOT_YET_DUE;
        record.total_minor = 0;
    } else {
        record.open_minor = minor_of(owed, record.currency);
        record.on_way_minor = minor_of(tl_lesser(p.on_way, owed), record.currency);
    }
    record.due_on = day_of(invoice, "due_date", record.dated_on);
    if (record.state == TL_BOOKS_POSTED && tl_json_get_int(invoice, "due_date") != 0 &&
        day_of(invoice, "due_date", TL_DATE_NONE) == TL_DATE_NONE)
        job->fault = "an unusable due date";
    record.po_number = po_number_of(invoice);
    record.description = tl_json_get_str(invoice, "description");
    found(job, &record);
    return job->fault == NULL ? owed : 0;
}

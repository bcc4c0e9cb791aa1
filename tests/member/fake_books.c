#include "fake_books.h"

#include "replace.h"

#include "base/mem.h"
#include "base/today.h"
#include "records/connections.h"
#include "workspace/inside.h"

#include <stdlib.h>

#define PAGE 3u
#define USD  840u

struct fake_books books;

/* ---- the bookkeeper ---- */

void books_touch(struct fake_record *record)
{
    record->changed_s = tl_now_s();
}

static struct fake_record *add(enum tl_books_kind kind, const struct fake_record *customer,
                               int64_t minor)
{
    struct fake_record *record = &books.record[books.count++];

    assert_true(books.count < FAKE_RECORDS_MAX);
    (void)snprintf(record->id, sizeof record->id, "id%u", (unsigned)books.count);
    record->r = tl_books_record_of(kind, record->id);
    record->r.customer_id = customer != NULL ? customer->id : NULL;
    record->r.currency = customer != NULL ? USD : 0;
    record->r.total_minor = record->r.open_minor = minor;
    books_touch(record);
    return record;
}

struct fake_record *books_customer(const char *name)
{
    struct fake_record *customer = add(TL_BOOKS_CUSTOMER, NULL, 0);

    customer->r.name = name;
    customer->r.email = format("%s@example.com", customer->id);
    return customer;
}

struct fake_record *books_invoice(const struct fake_record *customer, const char *number,
                                  int64_t minor)
{
    struct fake_record *invoice = add(TL_BOOKS_INVOICE, customer, minor);

    invoice->r.number = number;
    invoice->r.dated_on = tl_today() - 40;
    invoice->r.due_on = tl_today() - 10;
    return invoice;
}

struct fake_record *books_money(enum tl_books_kind kind, const struct fake_record *customer,
                                int64_t minor, int days_ago)
{
    struct fake_record *money = add(kind, customer, minor);

    money->r.dated_on = tl_today() - days_ago;
    return money;
}

static void move(struct fake_record *money, struct fake_record *invoice, int64_t minor)
{
    money->r.open_minor -= minor;
    invoice->r.open_minor -= minor;
    books_touch(money);
    books_touch(invoice);
}

void books_apply(struct fake_record *money, struct fake_record *invoice, int64_t minor)
{
    assert_true(money->shares < FAKE_SHARES_MAX);
    money->share[money->shares].invoice = invoice;
    money->share[money->shares++].minor = minor;
    move(money, invoice, minor);
}

static struct fake_record *find_record(const char *id)
{
    return &books.record[strtoul(id + 2, NULL, 10) - 1u];
}

struct fake_record *books_pay(struct fake_record *invoice, int64_t minor, int days_ago)
{
    struct fake_record *payment =
        books_money(TL_BOOKS_PAYMENT, find_record(invoice->r.customer_id), minor, days_ago);

    books_apply(payment, invoice, minor < invoice->r.open_minor ? minor : invoice->r.open_minor);
    return payment;
}

static void unapply(struct fake_record *money, const struct fake_record *invoice)
{
    for (size_t i = money->shares; i-- > 0;)
        if (invoice == NULL || money->share[i].invoice == invoice) {
            move(money, money->share[i].invoice, -money->share[i].minor);
            money->share[i] = money->share[--money->shares];
        }
}

void books_unapply(struct fake_record *money)
{
    unapply(money, NULL);
}

void books_end(struct fake_record *record, enum tl_books_state state)
{
    books_unapply(record);
    for (size_t i = 0; i < books.count; i++)
        unapply(&books.record[i], record);
    record->r.state = state;
    books_touch(record);
}

/* ---- the connector ---- */

static enum tl_status request(struct tl_books_session *session, struct tl_why *why)
{
    const bool now = ++books.requests == books.event_at;

    session->requests++;
    if (books.failure != TL_OK)
        return tl_why_set(why, books.failure, "the books refuse");
    if (now && books.meanwhile == NULL)
        return tl_why_set(why, TL_ERR_UNREACHABLE, "the books do not answer");
    if (now)
        books.meanwhile();
    return TL_OK;
}

static enum tl_status give(struct tl_books_session *session, const struct fake_record *record,
                           struct tl_why *why)
{
    struct tl_books_record r = record->r;
    struct tl_json *shares = tl_json_array();
    enum tl_status status;

    for (size_t i = 0; i < record->shares; i++)
        tl_books_share_add(
            shares, (struct tl_books_share){record->share[i].invoice->id, record->share[i].minor});
    r.shares = shares;
    if (r.state != TL_BOOKS_POSTED && r.state != TL_BOOKS_WRITTEN_OFF) {
        r = tl_books_record_of(r.kind, r.id);
        r.state = record->r.state;
    }
    status = tl_books_found(session, &r, why);
    tl_json_free(shares);
    return status;
}

static bool is_listed(const struct tl_books_page *page, const struct fake_record *record)
{
    const struct tl_books_record *r = &record->r;

    if (r->kind != page->listing)
        return false;
    if (page->since_s != 0)
        return record->changed_s >= page->since_s;
    return r->state == TL_BOOKS_POSTED &&
           (r->kind == TL_BOOKS_CUSTOMER || r->open_minor > 0 ||
            (r->kind != TL_BOOKS_INVOICE && r->dated_on >= page->money_from));
}

static enum tl_status page_read(struct tl_books_session *session, struct tl_books_page *page,
                                struct tl_why *why)
{
    const size_t from = strtoul(page->position, NULL, 10);
    enum tl_status status = request(session, why);
    size_t at = 0;

    for (size_t i = 0; i < books.count && status == TL_OK; i++) {
        if (!is_listed(page, &books.record[i]) || at++ < from)
            continue;
        if (at > from + PAGE)
            (void)snprintf(page->next, sizeof page->next, "%zu", from + PAGE);
        else
            status = give(session, &books.record[i], why);
    }
    return status;
}

static enum tl_status get(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why)
{
    const enum tl_status status = request(session, why);

    (void)kind;
    return status == TL_OK ? give(session, find_record(id), why) : status;
}

static enum tl_status document(struct tl_books_session *session, const char *invoice_id,
                               struct tl_books_document *out, struct tl_why *why)
{
    const char *pdf = format("%%PDF-1.4\n%% %s\n%%%%EOF\n", invoice_id);

    if (books.link == NULL)
        return TL_OK;
    (void)snprintf(out->link, sizeof out->link, "%s/%s", books.link, invoice_id);
    out->pdf.len = strlen(pdf);
    out->pdf.bytes = (uint8_t *)tl_mem_copy(pdf, out->pdf.len);
    return request(session, why);
}

/* ---- writing; like Tryton, it has no key against repeats ---- */

static struct {
    char mark[TL_BOOKS_MARK_TEXT];
    char account[8];
    struct fake_record *invoice;
    int64_t minor;
    int32_t on;
} slow;
static char marks[FAKE_RECORDS_MAX][TL_BOOKS_MARK_TEXT];

void books_catch_up(void)
{
    struct fake_record *payment;

    if (slow.invoice == NULL)
        return;
    payment = books_pay(slow.invoice, slow.minor, tl_today() - slow.on);
    payment->r.mark = memcpy(marks[books.count - 1u], slow.mark, sizeof slow.mark);
    payment->r.account_id = strcmp(slow.account, "10") == 0 ? "10" : "20";
    slow.invoice = NULL;
    books.writes++;
}

static enum tl_status answer(struct tl_why *why)
{
    const bool lost = books.next_write != FAKE_ANSWERED;

    books.next_write = FAKE_ANSWERED;
    return lost ? tl_why_set(why, TL_ERR_UNREACHABLE, "the books do not answer") : TL_OK;
}

static enum tl_status company(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why)
{
    struct tl_json *accounts = tl_json_array();

    for (int i = 0; i < 2; i++) {
        struct tl_json *account = tl_json_object();

        tl_json_set_str(account, "id", i == 0 ? "10" : "20");
        tl_json_set_str(account, "name", i == 0 ? "Clearing" : "Checking");
        tl_json_add(accounts, account);
    }
    tl_json_set(out, "accounts", accounts);
    return request(session, why);
}

static enum tl_status mark_find(struct tl_books_session *session,
                                const struct tl_books_payment *payment, struct tl_why *why)
{
    enum tl_status status = request(session, why);

    for (size_t i = 0; i < books.count && status == TL_OK; i++)
        if (books.record[i].r.state == TL_BOOKS_POSTED && books.record[i].r.mark != NULL &&
            strcmp(books.record[i].r.mark, payment->mark) == 0)
            status = give(session, &books.record[i], why);
    return status;
}

static enum tl_status pay(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why)
{
    const enum tl_status status = request(session, why);
    struct fake_record *invoice = find_record(payment->invoice_id);

    *refusal = payment->paid_on <= books.locked_until          ? TL_BOOKS_LOCKED_PERIOD
               : payment->amount_minor > invoice->r.open_minor ? TL_BOOKS_MORE_THAN_OWED
                                                               : TL_BOOKS_ACCEPTED;
    if (status != TL_OK || *refusal != TL_BOOKS_ACCEPTED)
        return status;
    books_catch_up();
    (void)snprintf(slow.mark, sizeof slow.mark, "%s", payment->mark);
    (void)snprintf(slow.account, sizeof slow.account, "%s", payment->account_id);
    slow.invoice = invoice;
    slow.minor = payment->amount_minor;
    slow.on = payment->paid_on;
    if (books.next_write != FAKE_SLOW)
        books_catch_up();
    return answer(why);
}

static enum tl_status reverse(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why)
{
    const enum tl_status status = request(session, why);
    struct fake_record *payment = find_record(id);

    (void)day;
    *refusal = payment->deposited ? TL_BOOKS_RECONCILED : TL_BOOKS_ACCEPTED;
    if (payment->r.dated_on <= books.locked_until)
        *refusal = TL_BOOKS_LOCKED_PERIOD;
    if (status != TL_OK || *refusal != TL_BOOKS_ACCEPTED)
        return status;
    assert_int_equal(payment->r.state, TL_BOOKS_POSTED);
    books_end(payment, TL_BOOKS_DELETED);
    books.writes++;
    return answer(why);
}

static const struct tl_connector fake = {.name = "fake",
                                         .title = "Fake Books",
                                         .sign_in = TL_BOOKS_KEY,
                                         .poll_minutes = 15,
                                         .change_days = 30,
                                         .full_listings = TL_BOOKS_KINDS,
                                         .change_listings = TL_BOOKS_KINDS,
                                         .forbids_training = true,
                                         .tells_sent = true,
                                         .page = page_read,
                                         .get = get,
                                         .company = company,
                                         .find = mark_find,
                                         .pay = pay,
                                         .reverse = reverse,
                                         .document = document};

REPLACE(const struct tl_connector *, tl_connector_named, (const char *name))
{
    return strcmp(name, fake.name) == 0 ? &fake : __real_tl_connector_named(name);
}

void books_connect(void)
{
    struct tl_json *settings = kept(tl_json_object());
    struct tl_records *records;
    struct tl_why why = {0};

    memset(&books, 0, sizeof books);
    slow.invoice = NULL;
    tl_json_set_str(settings, "vendor", fake.name);
    tl_json_set_str(settings, "company_id", "1");
    tl_json_set_int(settings, "connected_on", tl_today());
    tl_json_set_int(settings, "signed_in_s", tl_now_s());
    assert_int_equal(tl_workspace_records(member_workspace(), &records, &why), TL_OK);
    assert_int_equal(tl_connection_slot_write(records, "books", "settings", settings, &why), TL_OK);
}

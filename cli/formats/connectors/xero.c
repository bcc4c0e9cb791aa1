/* The connector for Xero's Accounting API. */
#include "exact_json.h"
#include "private.h"

#include "base/money_text.h"

#include "tl/basics.h"

#define GUID_CHARS 36u
#define TEXT       160u
#define PAGE_SIZE  "1000"
#define USUAL_ROWS 100u /* of a page, where Xero does not heed PAGE_SIZE */

static bool is_guid(const char *text)
{
    return strlen(text) == GUID_CHARS && strspn(text, "0123456789abcdefABCDEF-") == GUID_CHARS;
}

static enum tl_status unexpected(const struct tl_books_session *session,
                                 const struct tl_books_answer *answer, struct tl_why *why)
{
    return tl_books_unexpected(session, answer, tl_json_get_chars(answer->json, "Type"), why);
}

/* `call.path` follows the API's root.  `header` may be NULL. */
static enum tl_status ask(struct tl_books_session *session, struct tl_books_call call,
                          const char *header, struct tl_books_answer *answer, struct tl_why *why)
{
    *answer = (struct tl_books_answer){.code = 0};
    if (!is_guid(session->company_id))
        return tl_why_set(why, TL_ERR_REFUSED, "the sign-in to Xero has no company");
    TL_TEXT(path, "/api.xro/2.0/%s", call.path);
    TL_TEXT(tenant, "xero-tenant-id: %s", session->company_id);
    call.what = call.path;
    call.path = path;
    call.headers = (const char *const[]){tenant, header, NULL};
    return tl_books_call(session, &call, answer, why);
}

/* NULL: the answer is not a list under that key. */
static const struct tl_json *rows_of(const struct tl_books_answer *answer, const char *key)
{
    const struct tl_json *rows = tl_json_get(answer->json, key);

    return answer->code == 200 && tl_json_is_array(rows) ? rows : NULL;
}

/* ---- the company ---- */

/* A token also reaches the companies of the user's earlier sign-ins, and practices. */
static enum tl_status companies(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why)
{
    struct tl_books_answer answer;
    enum tl_status status =
        tl_books_call(session, &(struct tl_books_call){.path = "/connections"}, &answer, why);

    if (status == TL_OK && (answer.code != 200 || !tl_json_is_array(answer.json)))
        status = unexpected(session, &answer, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(answer.json); i++) {
        const struct tl_json *row = tl_json_at(answer.json, i);

        if (tl_json_has_str(row, "tenantType", "ORGANISATION"))
            tl_books_choice_add(out, tl_json_get_str(row, "tenantId"),
                                tl_json_get_str(row, "tenantName"));
    }
    tl_books_answer_free(&answer);
    return status;
}

/* It is then the note "company". */
static enum tl_status company_need(struct tl_books_session *session, struct tl_why *why)
{
    struct tl_books_answer answer;
    const struct tl_json *row;
    enum tl_status status;

    if (tl_json_get(session->notes, "company") != NULL)
        return TL_OK;
    status = ask(session, (struct tl_books_call){.path = "Organisation"}, NULL, &answer, why);
    row = tl_json_at(rows_of(&answer, "Organisations"), 0);
    if (status == TL_OK && tl_exact_currency(tl_json_get_str(row, "BaseCurrency")) == 0)
        status = unexpected(session, &answer, why);
    if (status == TL_OK)
        tl_json_set(tl_books_notes(session), "company", tl_json_keep(row));
    tl_books_answer_free(&answer);
    return status;
}

/* They are then the note "accounts", by id. */
static enum tl_status accounts_need(struct tl_books_session *session, struct tl_why *why)
{
    struct tl_books_answer answer;
    const struct tl_json *rows;
    enum tl_status status;

    if (tl_json_get(session->notes, "accounts") != NULL)
        return TL_OK;
    status = ask(session, (struct tl_books_call){.path = "Accounts"}, NULL, &answer, why);
    rows = rows_of(&answer, "Accounts");
    if (status == TL_OK && rows == NULL)
        status = unexpected(session, &answer, why);
    if (status == TL_OK) {
        struct tl_json *accounts = tl_json_object();

        TL_EACH_ITEM (row, rows)
            tl_json_set(accounts, tl_json_get_str(row, "AccountID"), tl_json_keep(row));
        tl_json_set(tl_books_notes(session), "accounts", accounts);
    }
    tl_books_answer_free(&answer);
    return status;
}

/* Xero lets an adviser write before the period's lock date.  We keep to both dates. */
static int32_t locked_until(const struct tl_books_session *session)
{
    const struct tl_json *own = tl_json_get(session->notes, "company");
    const int32_t period = tl_xero_day(own, "PeriodLockDate");
    const int32_t year = tl_xero_day(own, "EndOfYearLockDate");

    return period > year ? period : year;
}

static bool takes_payments(const struct tl_json *account)
{
    return (tl_json_has_str(account, "Type", "BANK") ||
            tl_json_get_bool(account, "EnablePaymentsToAccount")) &&
           !tl_xero_account_is_noncash(account) &&
           (tl_json_has_str(account, "Status", "ACTIVE") || tl_json_has_str(account, "Status", ""));
}

static enum tl_status company(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why)
{
    struct tl_json *accounts = tl_json_array();
    enum tl_status status = company_need(session, why);
    const struct tl_json *own = tl_json_get(session->notes, "company");

    if (status == TL_OK)
        status = accounts_need(session, why);
    tl_json_set_str(out, "name", tl_json_get_str(own, "Name"));
    tl_json_set_int(out, "currency", tl_exact_currency(tl_json_get_str(own, "BaseCurrency")));
    if (locked_until(session) != TL_DATE_NONE)
        tl_json_set_int(out, "locked_until", locked_until(session));
    TL_EACH_MEMBER (member, tl_json_get(session->notes, "accounts"))
        if (takes_payments(member.value))
            tl_books_choice_add(accounts, member.key, tl_json_get_str(member.value, "Name"));
    tl_json_set(out, "accounts", accounts);
    return status;
}

static enum tl_status reminders(struct tl_books_session *session, bool *on, struct tl_why *why)
{
    struct tl_books_answer answer;
    enum tl_status status = ask(
        session, (struct tl_books_call){.path = "InvoiceReminders/Settings"}, NULL, &answer, why);
    const struct tl_json *row = tl_json_at(rows_of(&answer, "InvoiceReminders"), 0);

    if (status == TL_OK && !tl_json_truth(tl_json_get(row, "Enabled"), on))
        status = unexpected(session, &answer, why);
    tl_books_answer_free(&answer);
    return status;
}

/* ---- reading ---- */

static enum tl_status row_take(struct tl_books_session *session, enum tl_xero_table table,
                               const struct tl_json *row, struct tl_why *why)
{
    const enum tl_status status = table == TL_XERO_PAYMENTS ? accounts_need(session, why) : TL_OK;

    if (status != TL_OK)
        return status;
    return tl_xero_row_take(session, table, row, tl_json_get(session->notes, "accounts"), why);
}

/* One that gets an invoice later is read then, by its id. */
static bool is_only_supplier(const struct tl_json *contact)
{
    return tl_json_get_bool(contact, "IsSupplier") && !tl_json_get_bool(contact, "IsCustomer") &&
           tl_json_get(contact, "MergedToContactID") == NULL;
}

/* What a listing adds to its clauses, from tl_books_page.money_from. */
enum recent { ANY, DATED, CHANGED };

struct xero_lister {
    enum tl_xero_table table;
    enum recent recent;
    const char *where; /* only clauses that Xero has optimized, so none with OR */
};

#define SALES    "Type==\"ACCREC\""
#define CREDITS  "Type==\"ACCRECCREDIT\""
#define RECEIPTS "PaymentType==\"ACCRECPAYMENT\""
#define OPEN     "Status==\"AUTHORISED\""

/* Without the invoices paid lately, each payment would cost a request for its invoice. */
static const struct xero_lister full[] = {
    {TL_XERO_CONTACTS, ANY, ""},
    {TL_XERO_INVOICES, ANY, (SALES " AND " OPEN)},
    {TL_XERO_INVOICES, CHANGED, (SALES " AND Status==\"PAID\"")},
    {TL_XERO_CREDIT_NOTES, ANY, (CREDITS " AND " OPEN)},
    {TL_XERO_CREDIT_NOTES, DATED, CREDITS},
    {TL_XERO_OVERPAYMENTS, ANY, OPEN},
    {TL_XERO_OVERPAYMENTS, DATED, ""},
    {TL_XERO_PREPAYMENTS, ANY, OPEN},
    {TL_XERO_PREPAYMENTS, DATED, ""},
    {TL_XERO_PAYMENTS, DATED, RECEIPTS}};
static const struct xero_lister changes[] = {
    {TL_XERO_CONTACTS, ANY, ""},          {TL_XERO_INVOICES, ANY, SALES},
    {TL_XERO_CREDIT_NOTES, ANY, CREDITS}, {TL_XERO_OVERPAYMENTS, ANY, ""},
    {TL_XERO_PREPAYMENTS, ANY, ""},       {TL_XERO_PAYMENTS, ANY, RECEIPTS}};

/* NULL: it has no clause. */
static const char *where_text(char out[TEXT], const struct xero_lister *listing, int32_t money_from)
{
    char day[11];

    if (listing->recent != DATED)
        return listing->where[0] != '\0' ? listing->where : NULL;
    tl_date_text(day, money_from);
    TL_FORMAT_INTO(out, TEXT, "%s%sDate>=DateTime(%.4s,%.2s,%.2s)", listing->where,
                   listing->where[0] != '\0' ? " AND " : "", day, day + 5, day + 8);
    return out;
}

static const char *since_header(char out[TEXT], int64_t since_s)
{
    if (since_s <= 0)
        return NULL;
    TL_FORMAT_INTO(out, TEXT, "If-Modified-Since: %sT%02d:%02d:%02dZ",
                   TL_DATE((int32_t)(since_s / TL_DAY_S)), (int)(since_s % TL_DAY_S / 3600),
                   (int)(since_s % 3600 / 60), (int)(since_s % 60));
    return out;
}

/* Pages are numbered, and ordered by last change.  A row that changes moves to the end or leaves,
 * so the others only ever move toward the first page.  Reading from the last page to the first
 * therefore misses none of them, and the next poll has those that changed. */
static enum tl_status next_choose(struct tl_books_page *page, const struct tl_books_answer *answer,
                                  size_t rows, struct tl_why *why)
{
    const int64_t count = tl_json_get_int(tl_json_get(answer->json, "pagination"), "pageCount");
    const bool begins = page->position[0] == '\0';
    const int64_t next = begins ? count : strtoll(page->position, NULL, 10) - 1;

    if (begins && count < 1 && (rows == USUAL_ROWS || rows >= (size_t)strtol(PAGE_SIZE, NULL, 10)))
        return tl_why_set(why, TL_ERR_ENCODING, "Xero did not say how many pages it has");
    if (next > (begins ? 1 : 0))
        TL_FORMAT(page->next, "%" PRId64, next);
    return TL_OK;
}

/* Xero breaks ties by id, except in these two.  Its guides do not show a second key, so only a
 * listing with several pages sends one; its first page is read again. */
static const char *order_of(enum tl_xero_table table, const struct tl_books_page *page)
{
    if (page->position[0] != '\0' && table == TL_XERO_OVERPAYMENTS)
        return "UpdatedDateUTC ASC,OverpaymentID ASC";
    if (page->position[0] != '\0' && table == TL_XERO_PREPAYMENTS)
        return "UpdatedDateUTC ASC,PrepaymentID ASC";
    return "UpdatedDateUTC ASC";
}

static enum tl_status page(struct tl_books_session *session, struct tl_books_page *page,
                           struct tl_why *why)
{
    const struct xero_lister *listing =
        page->since_s != 0 ? &changes[page->listing] : &full[page->listing];
    const char *name = tl_xero_table_name(listing->table);
    const bool contacts = listing->table == TL_XERO_CONTACTS;
    char where[TEXT];
    char header[TEXT];
    const char *since = since_header(
        header, listing->recent == CHANGED ? (int64_t)page->money_from * TL_DAY_S : page->since_s);
    const struct tl_query_pair query[] = {
        {"page", page->position[0] != '\0' ? page->position : "1"},
        {"pageSize", PAGE_SIZE},
        {"order", order_of(listing->table, page)},
        {"where", where_text(where, listing, page->money_from)},
        {"includeArchived", contacts ? "true" : NULL},
        {NULL, NULL}};
    struct tl_books_answer answer;
    enum tl_status status =
        ask(session, (struct tl_books_call){.path = name, .query = query}, since, &answer, why);
    const struct tl_json *rows = rows_of(&answer, name);

    if (status == TL_OK && rows == NULL && (answer.code != 304 || since == NULL))
        status = unexpected(session, &answer, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        if (!contacts || !is_only_supplier(tl_json_at(rows, i)))
            status = row_take(session, listing->table, tl_json_at(rows, i), why);
    if (status == TL_OK)
        status = next_choose(page, &answer, tl_json_count(rows), why);
    tl_books_answer_free(&answer);
    return status;
}

/* *row is the caller's, and NULL if Xero does not know the id.  A wrong address answers 404 too,
 * so that counts only where the company can be read. */
static enum tl_status row_read(struct tl_books_session *session, enum tl_xero_table table,
                               const char *guid, struct tl_json **row, struct tl_why *why)
{
    const char *name = tl_xero_table_name(table);
    struct tl_books_answer answer;
    enum tl_status status;

    *row = NULL;
    if (!is_guid(guid))
        return tl_why_set(why, TL_ERR_ENCODING, "an id of Xero's %s has the wrong form", name);
    TL_TEXT(path, "%s/%s", name, guid);
    status = ask(session, (struct tl_books_call){.path = path}, NULL, &answer, why);
    if (status == TL_OK && answer.code == 404)
        status = company_need(session, why);
    else if (status == TL_OK && tl_json_count(rows_of(&answer, name)) != 1)
        status = unexpected(session, &answer, why);
    else if (status == TL_OK)
        *row = tl_json_keep(tl_json_at(rows_of(&answer, name), 0));
    tl_books_answer_free(&answer);
    return status;
}

/* A payment changes its kind with its account's type, and then counts as deleted in the old one. */
static enum tl_status get(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why)
{
    const char *guid;
    const enum tl_xero_table table = tl_xero_table_of(kind, id, &guid);
    struct tl_books_record gone = tl_books_record_of(kind, id);
    struct tl_json *row;
    enum tl_status status = row_read(session, table, guid, &row, why);

    if (status == TL_OK && row != NULL)
        status = row_take(session, table, row, why);
    tl_json_free(row);
    if (status != TL_OK || (tl_json_count(session->found) > 0 &&
                            tl_books_record_read(tl_json_at(session->found, 0)).kind == kind))
        return status;
    tl_json_free(session->found);
    session->found = NULL;
    gone.state = TL_BOOKS_DELETED;
    return tl_books_found(session, &gone, why);
}

/* Whatever its account has become, a payment with our mark was written, so it is read as cash. */
static enum tl_status find(struct tl_books_session *session, const struct tl_books_payment *payment,
                           struct tl_why *why)
{
    char where[TEXT];
    const struct tl_query_pair query[] = {{"where", where}, {NULL, NULL}};
    struct tl_books_answer answer;
    const struct tl_json *rows;
    enum tl_status status;

    TL_FORMAT(where, "Reference==\"%s\"", payment->mark);
    status = ask(session, (struct tl_books_call){.path = "Payments", .query = query}, NULL, &answer,
                 why);
    rows = rows_of(&answer, "Payments");
    if (status == TL_OK && rows == NULL)
        status = unexpected(session, &answer, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        if (tl_json_has_str(tl_json_at(rows, i), "Reference", payment->mark) &&
            !tl_json_has_str(tl_json_at(rows, i), "Status", "DELETED"))
            status = tl_xero_row_take(session, TL_XERO_PAYMENTS, tl_json_at(rows, i), NULL, why);
    tl_books_answer_free(&answer);
    return status;
}

/* Xero answers 400 for an invoice that cannot have a link. */
static enum tl_status link_read(struct tl_books_session *session, const char *invoice_id,
                                struct tl_books_document *out, struct tl_why *why)
{
    struct tl_books_answer answer;
    const char *link;
    enum tl_status status;
    TL_TEXT(path, "Invoices/%s/OnlineInvoice", invoice_id);

    status = ask(session, (struct tl_books_call){.path = path}, NULL, &answer, why);
    link = tl_json_get_str(tl_json_at(rows_of(&answer, "OnlineInvoices"), 0), "OnlineInvoiceUrl");
    if (status == TL_OK && answer.code != 400 &&
        (rows_of(&answer, "OnlineInvoices") == NULL || strlen(link) >= sizeof out->link))
        status = unexpected(session, &answer, why);
    if (status == TL_OK)
        TL_COPY(out->link, link);
    tl_books_answer_free(&answer);
    return status;
}

static enum tl_status document(struct tl_books_session *session, const char *invoice_id,
                               struct tl_books_document *out, struct tl_why *why)
{
    enum tl_status status;

    if (!is_guid(invoice_id))
        return tl_why_set(why, TL_ERR_ENCODING, "an id of Xero's Invoices has the wrong form");
    /* Only the header asks for the PDF.  Invoices/ID/pdf is a key in the OpenAPI document. */
    TL_TEXT(path, "Invoices/%s", invoice_id);
    status = link_read(session, invoice_id, out, why);
    if (status == TL_OK)
        status = ask(session, (struct tl_books_call){.path = path, .accept = "application/pdf"},
                     NULL, &out->pdf, why);
    return status == TL_OK && out->pdf.code != 200 ? unexpected(session, &out->pdf, why) : status;
}

/* ---- writing ---- */

/* Xero's refusals have no codes.  The usual causes are checked first, and this names a late one. */
static enum tl_books_refusal refusal_of(const struct tl_json *element)
{
    static const struct {
        const char *words;
        enum tl_books_refusal refusal;
    } known[] = {{"lock date", TL_BOOKS_LOCKED_PERIOD},
                 {"amount outstanding", TL_BOOKS_MORE_THAN_OWED},
                 {"reconciled", TL_BOOKS_RECONCILED}};
    const struct tl_json *errors = tl_json_get(element, "ValidationErrors");

    TL_EACH_ITEM (item, errors)
        for (size_t k = 0; k < TL_COUNT(known); k++)
            if (strstr(tl_json_get_str(item, "Message"), known[k].words) != NULL)
                return known[k].refusal;
    return TL_BOOKS_OTHER_REFUSAL;
}

/* Only a validation error proves that nothing was written.  `wanted` is the status afterward. */
static enum tl_status payment_write(struct tl_books_session *session, struct tl_books_call call,
                                    const char *key, const char *wanted,
                                    enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_books_answer answer;
    const struct tl_json *row;
    enum tl_status status;
    TL_TEXT(header, "Idempotency-Key: %s", key);

    call.writes = true;
    status = ask(session, call, header, &answer, why);
    row = tl_json_at(rows_of(&answer, "Payments"), 0);
    if (answer.code == 400 && tl_json_has_str(answer.json, "Type", "ValidationException"))
        *refusal = refusal_of(tl_json_at(tl_json_get(answer.json, "Elements"), 0));
    else if (tl_json_get_bool(row, "HasValidationErrors"))
        *refusal = refusal_of(row);
    else if (status == TL_OK && !tl_json_has_str(row, "Status", wanted))
        status = unexpected(session, &answer, why);
    tl_books_answer_free(&answer);
    return status;
}

/* Xero takes the amount to be in the invoice's currency, and converts it for the account at a rate
 * of its own, so both must have the payment's. */
static enum tl_books_refusal payment_judge(const struct tl_books_session *session,
                                           const struct tl_books_payment *payment,
                                           const struct tl_json *invoice)
{
    const struct tl_json *account =
        tl_json_get(tl_json_get(session->notes, "accounts"), payment->account_id);
    const char *held = tl_json_get_str(account, "CurrencyCode");
    int64_t open_minor = 0;

    if (held[0] == '\0')
        held = tl_json_get_str(tl_json_get(session->notes, "company"), "BaseCurrency");
    if (!takes_payments(account))
        return TL_BOOKS_WRONG_ACCOUNT;
    if (!tl_json_has_str(invoice, "Type", "ACCREC") ||
        !tl_json_has_str(invoice, "Status", "AUTHORISED"))
        return TL_BOOKS_MORE_THAN_OWED;
    if (tl_exact_currency(tl_json_get_str(invoice, "CurrencyCode")) != payment->currency ||
        tl_exact_currency(held) != payment->currency)
        return TL_BOOKS_OTHER_CURRENCY;
    if (!tl_exact_amount(tl_json_get(invoice, "AmountDue"), payment->currency, &open_minor) ||
        open_minor < payment->amount_minor)
        return TL_BOOKS_MORE_THAN_OWED;
    return payment->paid_on <= locked_until(session) ? TL_BOOKS_LOCKED_PERIOD : TL_BOOKS_ACCEPTED;
}

static struct tl_json *object_with(const char *key, struct tl_json *take)
{
    struct tl_json *object = tl_json_object();

    tl_json_set(object, key, take);
    return object;
}

static struct tl_json *payment_body(const struct tl_books_payment *payment)
{
    struct tl_json *rows = tl_json_array();

    tl_json_add(
        rows,
        TL_OBJECT(
            TL_TREE("Invoice", object_with("InvoiceID", tl_json_str(payment->invoice_id))),
            TL_TREE("Account", object_with("AccountID", tl_json_str(payment->account_id))),
            TL_STR("Date", TL_DATE(payment->paid_on)),
            TL_STR("Amount", TL_MONEY(payment->amount_minor, payment->currency, TL_MONEY_PLAIN)),
            TL_STR("Reference", payment->mark)));
    return object_with("Payments", rows);
}

static enum tl_status pay(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *invoice = NULL;
    struct tl_json *body;
    enum tl_status status = company_need(session, why);

    if (status == TL_OK)
        status = accounts_need(session, why);
    if (status == TL_OK)
        status = row_read(session, TL_XERO_INVOICES, payment->invoice_id, &invoice, why);
    *refusal = status == TL_OK ? payment_judge(session, payment, invoice) : TL_BOOKS_ACCEPTED;
    tl_json_free(invoice);
    if (status != TL_OK || *refusal != TL_BOOKS_ACCEPTED)
        return status;
    body = payment_body(payment);
    status =
        payment_write(session,
                      (struct tl_books_call){
                          .path = "Payments", .method = "PUT", .json = body, .numbers = "Amount"},
                      payment->mark, "AUTHORISED", refusal, why);
    tl_json_free(body);
    return status;
}

/* Xero can only delete a payment, which changes the books on the payment's own day. */
static enum tl_status reverse(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *row = NULL;
    TL_EMPTY_TEXT(path);
    enum tl_status status;

    (void)day;
    *refusal = is_guid(id) ? TL_BOOKS_ACCEPTED : TL_BOOKS_OTHER_REFUSAL;
    if (*refusal != TL_BOOKS_ACCEPTED)
        return TL_OK;
    status = company_need(session, why);
    if (status == TL_OK)
        status = row_read(session, TL_XERO_PAYMENTS, id, &row, why);
    if (row == NULL || tl_json_has_str(row, "Status", "DELETED")) {
        tl_json_free(row);
        return status;
    }
    if (tl_json_get_bool(row, "IsReconciled") || is_guid(tl_json_get_str(row, "BatchPaymentID"))) {
        *refusal = TL_BOOKS_RECONCILED;
    } else if (locked_until(session) != TL_DATE_NONE &&
               tl_xero_day(row, "Date") <= locked_until(session)) {
        *refusal = TL_BOOKS_LOCKED_PERIOD;
    } else {
        struct tl_json *body = object_with("Status", tl_json_str("DELETED"));

        tl_text_set(&path, "Payments/%s", id);
        status = payment_write(session, (struct tl_books_call){.path = path, .json = body}, id,
                               "DELETED", refusal, why);
        tl_json_free(body);
    }
    tl_json_free(row);
    return status;
}

const struct tl_connector tl_connector_xero = {
    .name = "xero",
    .title = "Xero",
    .address = "https://api.xero.com",
    .sign_in = TL_BOOKS_OAUTH,
    .authorize_url = "https://login.xero.com/identity/connect/authorize",
    .token_url = "https://identity.xero.com/connect/token",
    /* Apps made since March 2, 2026 are refused accounting.transactions. */
    .scope = ("offline_access accounting.invoices.read accounting.payments "
              "accounting.contacts.read accounting.settings.read"),
    /* A free app has 1,000 requests a day.  48 polls take up to 7 each, the full read about 10 and
     * documents up to 400, which leaves 250 for payments and single records. */
    .poll_minutes = 30,
    .full_listings = TL_COUNT(full),
    .change_listings = TL_COUNT(changes),
    .forbids_training = true,
    .tells_sent = true,
    .reminders = reminders,
    .companies = companies,
    .company = company,
    .page = page,
    .get = get,
    .find = find,
    .pay = pay,
    .reverse = reverse,
    .document = document};

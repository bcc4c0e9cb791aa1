/* The connector for QuickBooks Online. */
#include "exact_json.h"
#include "private.h"

#include "base/money_text.h"
#include "base/today.h"

#include "tl/basics.h"

#define TEXT   TL_QUICKBOOKS_TEXT
#define HOUR_S 3600

/* ---- the company ---- */

static enum tl_status name_read(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why)
{
    struct tl_json *info;
    enum tl_status status;

    if (!tl_quickbooks_is_id(session->company_id))
        return tl_why_set(why, TL_ERR_REFUSED, "the sign-in names no company; sign in again");
    TL_TEXT(path, "companyinfo/%s", session->company_id);
    status = tl_quickbooks_call(
        session, &(struct tl_quickbooks_call){.path = path, .member = "CompanyInfo"}, &info, why);
    tl_json_set_str(out, "name", tl_json_get_str(info, "CompanyName"));
    tl_json_free(info);
    return status;
}

/* A sign-in reaches the one realm that its last address named.  Every CompanyInfo has the Id 1. */
static enum tl_status companies(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why)
{
    struct tl_json *named = TL_OBJECT(TL_STR("id", session->company_id));

    tl_json_add(out, named);
    return name_read(session, named, why);
}

static bool takes_payments(const struct tl_json *account)
{
    return tl_json_get_bool(account, "Active") &&
           (tl_json_has_str(account, "AccountType", "Bank") ||
            tl_json_has_str(account, "AccountType", "Other Current Asset"));
}

static enum tl_status company(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why)
{
    struct tl_quickbooks_preferences preferences = {.closed_until = TL_DATE_NONE};
    struct tl_json *accounts = tl_json_array();
    struct tl_json *rows = NULL;
    enum tl_status status = name_read(session, out, why);

    if (status == TL_OK)
        status = tl_quickbooks_preferences(session, &preferences, why);
    if (status == TL_OK)
        status =
            tl_quickbooks_all(session, (struct tl_quickbooks_query){"Account", ""}, &rows, why);
    TL_EACH_ITEM (row, rows)
        if (takes_payments(row))
            tl_books_choice_add(accounts, tl_json_get_str(row, "Id"),
                                tl_json_get_str(row, "FullyQualifiedName"));
    tl_json_set_int(out, "currency", preferences.currency);
    if (preferences.closed_until != TL_DATE_NONE)
        tl_json_set_int(out, "locked_until", preferences.closed_until);
    tl_json_set(out, "accounts", accounts);
    tl_json_free(rows);
    return status;
}

/* ---- reading ---- */

static enum tl_status rows_give(const struct tl_quickbooks_reader *r, const char *entity,
                                const struct tl_json *rows)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        status = tl_quickbooks_give_listed(r, entity, tl_json_at(rows, i));
    return status;
}

struct changes {
    size_t count;
    bool retired; /* a merge moves transactions without counting as a change to them */
};

static enum tl_status response_give(const struct tl_quickbooks_reader *r,
                                    const struct tl_json *response, struct changes *changes)
{
    const struct tl_json *customers = tl_json_get(response, "Customer");
    const struct tl_json *payments = tl_json_get(response, "Payment");
    enum tl_status status = tl_quickbooks_fault(r->session, response, r->why);

    for (size_t i = 0; status == TL_OK && i < TL_QUICKBOOKS_ENTITIES; i++) {
        const char *entity = tl_quickbooks_listings[i].entity;

        changes->count += tl_json_count(tl_json_get(response, entity));
        status = rows_give(r, entity, tl_json_get(response, entity));
    }
    for (size_t i = 0; status == TL_OK && i < tl_json_count(payments); i++)
        status = tl_quickbooks_give_linked(r, tl_json_at(payments, i));
    TL_EACH_ITEM (customer, customers)
        changes->retired = changes->retired || tl_quickbooks_is_retired(customer);
    return status;
}

static enum tl_status changes_give(const struct tl_quickbooks_reader *r, int64_t since_s)
{
    const int second = (int)(since_s % TL_DAY_S);
    struct changes changes = {0};
    char since[TEXT];
    struct tl_json *answer;
    const struct tl_json *responses;
    enum tl_status status;

    TL_FORMAT(since, "%sT%02d:%02d:%02d+00:00", TL_DATE((int32_t)(since_s / TL_DAY_S)),
              second / 3600, second / 60 % 60, second % 60);
    status = tl_quickbooks_call(
        r->session,
        &(struct tl_quickbooks_call){
            .path = "cdc",
            .query = {{"entities",
                       "Customer,Invoice,CreditMemo,Payment,JournalEntry,Deposit,Purchase"},
                      {"changedSince", since}},
            .member = "CDCResponse"},
        &answer, r->why);
    responses = tl_json_get(tl_json_at(answer, 0), "QueryResponse");
    if (status == TL_OK)
        status = tl_quickbooks_fault(r->session, tl_json_at(answer, 0), r->why);
    if (status == TL_OK && (tl_json_count(answer) != 1 || !tl_json_is_array(responses)))
        status = tl_why_set(r->why, TL_ERR_ENCODING, "%s sent no list of changes",
                            r->session->connector->title);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(responses); i++)
        status = response_give(r, tl_json_at(responses, i), &changes);
    /* Nothing else shows that the list was cut. */
    tl_json_set_bool(tl_books_notes(r->session), "incomplete",
                     changes.retired || changes.count >= TL_QUICKBOOKS_MOST);
    tl_json_free(answer);
    return status;
}

static enum tl_status page(struct tl_books_session *session, struct tl_books_page *asked,
                           struct tl_why *why)
{
    const struct tl_quickbooks_reader reader = {session, asked->since_s == 0, asked->money_from,
                                                why};
    struct tl_quickbooks_query query = tl_quickbooks_listings[asked->listing];
    struct tl_json *rows;
    enum tl_status status;

    if (asked->listing == 0 && asked->position[0] == '\0')
        tl_quickbooks_forget(session);
    if (!reader.full && asked->listing == 0)
        return changes_give(&reader, asked->since_s);
    /* This comes second, so that the deletions in an incomplete list are still stored. */
    if (!reader.full) {
        asked->too_many = tl_json_get_bool(session->notes, "incomplete");
        return TL_OK;
    }
    if (asked->with_paid && asked->listing == TL_BOOKS_INVOICE)
        query.where = "";
    status = tl_quickbooks_page(session, query, asked, &rows, why);
    if (status == TL_OK)
        status = rows_give(&reader, query.entity, rows);
    tl_quickbooks_total_note(session);
    if (status == TL_OK && asked->listing + 1u == TL_QUICKBOOKS_ENTITIES && asked->next[0] == '\0')
        status = tl_quickbooks_total_check(session, why);
    tl_json_free(rows);
    return status;
}

static enum tl_status get(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why)
{
    tl_quickbooks_forget(session);
    return tl_quickbooks_give_one(&(struct tl_quickbooks_reader){.session = session, .why = why},
                                  kind, id);
}

static bool has_cash(const struct tl_json *payment)
{
    const char *text = tl_json_get_chars(payment, "TotalAmt");
    int64_t whole = 1;

    if (text != NULL)
        return text[strspn(text, "0.")] != '\0';
    return !tl_json_number(tl_json_get(payment, "TotalAmt"), &whole) || whole != 0;
}

/* A voided payment keeps its reference. */
static enum tl_status find(struct tl_books_session *session, const struct tl_books_payment *payment,
                           struct tl_why *why)
{
    const struct tl_quickbooks_reader reader = {.session = session, .why = why};
    struct tl_json *rows;
    enum tl_status status;

    tl_quickbooks_forget(session);
    TL_TEXT(where, "PaymentRefNum = '%s'", payment->mark);
    status = tl_quickbooks_all(session, (struct tl_quickbooks_query){"Payment", where}, &rows, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        if (has_cash(tl_json_at(rows, i)))
            status = tl_quickbooks_give(&reader, "Payment", tl_json_at(rows, i));
    tl_json_free(rows);
    return status;
}

static enum tl_status document(struct tl_books_session *session, const char *invoice_id,
                               struct tl_books_document *out, struct tl_why *why)
{
    TL_EMPTY_TEXT(path);
    struct tl_json *invoice;
    const char *link;
    enum tl_status status;

    if (!tl_quickbooks_is_id(invoice_id))
        return TL_OK; /* an entry has neither */
    tl_text_set(&path, "invoice/%s", invoice_id);
    status = tl_quickbooks_call(session,
                                &(struct tl_quickbooks_call){.path = path,
                                                             .query = {{"include", "invoiceLink"}},
                                                             .member = "Invoice"},
                                &invoice, why);
    link = tl_json_get_str(invoice, "InvoiceLink");
    if (strncmp(link, "https://", 8) == 0 && strlen(link) < sizeof out->link)
        memcpy(out->link, link, strlen(link) + 1u);
    tl_json_free(invoice);
    tl_text_set(&path, "/v3/company/%s/invoice/%s/pdf", session->company_id, invoice_id);
    if (status == TL_OK)
        status = tl_books_call(session,
                               &(struct tl_books_call){.path = path, .accept = "application/pdf"},
                               &out->pdf, why);
    if (status == TL_OK && (out->pdf.len < 5 || memcmp(out->pdf.bytes, "%PDF-", 5) != 0))
        status = tl_books_unexpected(session, &out->pdf, NULL, why);
    return status;
}

/* ---- writing ---- */

static void ref_set(struct tl_json *object, const char *key, const char *id)
{
    tl_json_set_str(tl_quickbooks_branch(object, key), "value", id);
}

/* It only records money.  ProcessPayment would charge the customer, and is never sent. */
static struct tl_json *body_of(const struct tl_books_payment *payment,
                               const struct tl_json *invoice)
{
    struct tl_json *body = tl_json_object();
    struct tl_json *line = tl_json_object();
    struct tl_json *linked = tl_json_object();
    char amount[TL_MONEY_TEXT];
    char day[11];

    tl_date_text(day, payment->paid_on);
    (void)tl_money_text(amount, payment->amount_minor, payment->currency, TL_MONEY_PLAIN);
    tl_json_set_str(linked, "TxnId", payment->invoice_id);
    tl_json_set_str(linked, "TxnType", "Invoice");
    tl_json_set_str(line, "Amount", amount);
    tl_json_set(line, "LinkedTxn", tl_json_list_of(linked));
    TL_SET(body, TL_TREE("Line", tl_json_list_of(line)), TL_STR("TxnDate", day),
           TL_STR("TotalAmt", amount));
    tl_json_set_str(body, "PaymentRefNum", payment->mark); /* it holds 21 characters */
    ref_set(body, "CustomerRef",
            tl_quickbooks_ref(invoice, "CustomerRef")); /* also after a merge */
    ref_set(body, "DepositToAccountRef", payment->account_id);
    if (tl_json_get(invoice, "CurrencyRef") != NULL)
        ref_set(body, "CurrencyRef", tl_quickbooks_ref(invoice, "CurrencyRef"));
    return body;
}

/* Without a rate, QuickBooks would book one euro as one dollar.  It also answers 1 where it has
 * none. */
static enum tl_status rate_set(struct tl_books_session *session, struct tl_json *body,
                               enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *answer;
    const enum tl_status status = tl_quickbooks_call(
        session,
        &(struct tl_quickbooks_call){
            .path = "exchangerate",
            .query = {{"sourcecurrencycode", tl_quickbooks_ref(body, "CurrencyRef")},
                      {"asofdate", tl_json_get_str(body, "TxnDate")}},
            .member = "ExchangeRate",
            .refusal = refusal},
        &answer, why);
    const char *text = tl_json_get_str(answer, "Rate");
    const char *decimals = text + (text[0] == '1' && text[1] == '.');

    if (tl_json_get_int(answer, "Rate") > 1 ||
        (text[strspn(text, "0123456789.")] == '\0' && decimals[strspn(decimals, "0.")] != '\0'))
        tl_json_set(body, "ExchangeRate", tl_json_keep(tl_json_get(answer, "Rate")));
    else
        *refusal = TL_BOOKS_OTHER_CURRENCY;
    tl_json_free(answer);
    return status;
}

struct target {
    struct tl_quickbooks_preferences preferences;
    struct tl_json *invoice;
    struct tl_json *account;
    uint32_t invoice_currency;
    uint32_t account_currency;
};

static enum tl_status target_read(struct tl_books_session *session,
                                  const struct tl_books_payment *payment, struct target *t,
                                  struct tl_why *why)
{
    enum tl_status status = tl_quickbooks_preferences(session, &t->preferences, why);

    if (status == TL_OK && tl_quickbooks_is_id(payment->account_id))
        status = tl_quickbooks_one(session, "Account", payment->account_id, &t->account, why);
    if (status == TL_OK && tl_quickbooks_is_id(payment->invoice_id))
        status = tl_quickbooks_one(session, "Invoice", payment->invoice_id, &t->invoice, why);
    if (status == TL_OK)
        status = tl_quickbooks_currency(session, t->account, &t->account_currency, why);
    if (status == TL_OK)
        status = tl_quickbooks_currency(session, t->invoice, &t->invoice_currency, why);
    return status;
}

/* QuickBooks takes an overpayment without a word, so nothing is sent that is known to be wrong. */
static enum tl_books_refusal judge(const struct tl_books_payment *payment, const struct target *t)
{
    int64_t owed;

    if (t->invoice == NULL)
        return TL_BOOKS_OTHER_REFUSAL;
    if (!takes_payments(t->account))
        return TL_BOOKS_WRONG_ACCOUNT;
    if (t->invoice_currency != payment->currency ||
        (t->account_currency != payment->currency &&
         t->account_currency != t->preferences.currency))
        return TL_BOOKS_OTHER_CURRENCY;
    if (t->preferences.closed_until != TL_DATE_NONE &&
        payment->paid_on <= t->preferences.closed_until)
        return TL_BOOKS_LOCKED_PERIOD;
    if (!tl_exact_amount(tl_json_get(t->invoice, "Balance"), payment->currency, &owed))
        return TL_BOOKS_OTHER_REFUSAL;
    return payment->amount_minor > owed ? TL_BOOKS_MORE_THAN_OWED : TL_BOOKS_ACCEPTED;
}

/* The mark is the key against repeats for as long as QuickBooks keeps it.  Only a refusal, which
 * may be an old one, proves that the key wrote nothing; then this hour's key gets a new answer. */
static enum tl_status payment_send(struct tl_books_session *session, const struct tl_json *body,
                                   const char *mark, enum tl_books_refusal *refusal,
                                   struct tl_why *why)
{
    struct tl_quickbooks_call call = {.path = "payment",
                                      .query = {{"requestid", mark}},
                                      .member = "Payment",
                                      .body = body,
                                      .refusal = refusal};
    struct tl_json *written;
    enum tl_status status = tl_quickbooks_call(session, &call, &written, why);
    TL_EMPTY_TEXT(key);

    if (status == TL_OK && *refusal != TL_BOOKS_ACCEPTED) {
        tl_text_set(&key, "%s-%lld", mark, (long long)(tl_now_s() / HOUR_S));
        call.query[0].value = key;
        *refusal = TL_BOOKS_ACCEPTED;
        status = tl_quickbooks_call(session, &call, &written, why);
    }
    tl_json_free(written);
    return status;
}

static enum tl_status pay(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct target target = {0};
    enum tl_status status = target_read(session, payment, &target, why);
    struct tl_json *body = body_of(payment, target.invoice);

    *refusal = status == TL_OK ? judge(payment, &target) : TL_BOOKS_OTHER_REFUSAL;
    if (*refusal == TL_BOOKS_ACCEPTED && payment->currency != target.preferences.currency)
        status = rate_set(session, body, refusal, why);
    if (status == TL_OK && *refusal == TL_BOOKS_ACCEPTED)
        status = payment_send(session, body, payment->mark, refusal, why);
    tl_json_free(body);
    tl_json_free(target.invoice);
    tl_json_free(target.account);
    return status;
}

/* A void keeps the payment's day, and leaves a trace for the bookkeeper.  The SyncToken guards it
 * against repeats, so it needs no requestid. */
static enum tl_status reverse(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *payment = NULL;
    struct tl_json *written = NULL;
    struct tl_json *body = tl_json_object();
    enum tl_status status = TL_OK;

    (void)day;
    *refusal = tl_quickbooks_is_id(id) ? TL_BOOKS_ACCEPTED : TL_BOOKS_RECONCILED;
    if (*refusal == TL_BOOKS_ACCEPTED)
        status = tl_quickbooks_one(session, "Payment", id, &payment, why);
    TL_SET(body, TL_STR("Id", id), TL_STR("SyncToken", tl_json_get_str(payment, "SyncToken")),
           TL_BOOL("sparse", true));
    if (status == TL_OK && payment != NULL && has_cash(payment))
        status = tl_quickbooks_call(
            session,
            &(struct tl_quickbooks_call){.path = "payment",
                                         .query = {{"operation", "update"}, {"include", "void"}},
                                         .member = "Payment",
                                         .body = body,
                                         .refusal = refusal},
            &written, why);
    tl_json_free(written);
    tl_json_free(body);
    tl_json_free(payment);
    return status;
}

const struct tl_connector tl_connector_quickbooks = {
    .name = "quickbooks",
    .title = "QuickBooks",
    .address = "https://quickbooks.api.intuit.com",
    .sign_in = TL_BOOKS_OAUTH,
    .authorize_url = "https://appcenter.intuit.com/connect/oauth2",
    .token_url = "https://oauth.platform.intuit.com/oauth2/v1/tokens/bearer",
    .scope = "com.intuit.quickbooks.accounting",
    .company_parameter = "realmId",
    .poll_minutes = 5,
    .change_days = 30,
    .full_listings = TL_QUICKBOOKS_ENTITIES,
    .change_listings = 2,
    .companies = companies,
    .company = company,
    .page = page,
    .get = get,
    .find = find,
    .pay = pay,
    .reverse = reverse,
    .document = document};

/* Turns the rows of Xero's collections into records.
 *
 * An overpayment or prepayment is cash on its own day, and its allocations are its shares.  A
 * refund needs no record, because it lowers the RemainingCredit of what it refunds. */
#include "private.h"

#include "exact_json.h"

#include "base/among.h"
#include "lists/texts.h"

#define DAY_MS           INT64_C(86400000)
#define NONCASH_PREFIX   "noncash:"
#define CHECK_DIGITS_MAX 8u

static const struct {
    const char *name;
    const char *id_key;
    const char *prefix; /* of our id, where several tables have one kind */
    enum tl_books_kind kind;
    const char *type_key;
    const char *ours;   /* the types that concern customers, between blanks */
    const char *others; /* and those that are left out; any further type is set aside */
} tables[TL_XERO_TABLES] = {
    {"Contacts", "ContactID", "", TL_BOOKS_CUSTOMER, NULL, NULL, NULL},
    {"Invoices", "InvoiceID", "", TL_BOOKS_INVOICE, "Type", "ACCREC", "ACCPAY"},
    {"CreditNotes", "CreditNoteID", "", TL_BOOKS_CREDIT, "Type", "ACCRECCREDIT", "ACCPAYCREDIT"},
    {"Overpayments", "OverpaymentID", "overpayment:", TL_BOOKS_PAYMENT, "Type",
     "RECEIVE-OVERPAYMENT AROVERPAYMENT", "SPEND-OVERPAYMENT APOVERPAYMENT"},
    {"Prepayments", "PrepaymentID", "prepayment:", TL_BOOKS_PAYMENT, "Type",
     "RECEIVE-PREPAYMENT ARPREPAYMENT", "SPEND-PREPAYMENT APPREPAYMENT"},
    {"Payments", "PaymentID", "", TL_BOOKS_PAYMENT, "PaymentType", "ACCRECPAYMENT",
     ("ACCPAYPAYMENT ARCREDITPAYMENT APCREDITPAYMENT AROVERPAYMENTPAYMENT ARPREPAYMENTPAYMENT "
      "APPREPAYMENTPAYMENT APOVERPAYMENTPAYMENT")}};

/* One row on its way to a record. */
struct xero_record_intake {
    const struct tl_json *row;
    struct tl_books_record record;
    struct tl_json *shares;
    struct tl_texts *texts;
};

const char *tl_xero_table_name(enum tl_xero_table table)
{
    return tables[table].name;
}

static bool prefix_skip(const char **text, const char *prefix)
{
    const bool has = strncmp(*text, prefix, strlen(prefix)) == 0;

    *text += has ? strlen(prefix) : 0;
    return has;
}

enum tl_xero_table tl_xero_table_of(enum tl_books_kind kind, const char *id, const char **guid)
{
    *guid = id;
    if (prefix_skip(guid, NONCASH_PREFIX))
        return TL_XERO_PAYMENTS;
    for (int table = 0; table < TL_XERO_PAYMENTS; table++)
        if (tables[table].kind == kind && prefix_skip(guid, tables[table].prefix))
            return (enum tl_xero_table)table;
    return TL_XERO_PAYMENTS;
}

static bool is_among(const char *word, const char *words)
{
    for (size_t len; *words != '\0'; words += len + (words[len] == ' ')) {
        len = strcspn(words, " ");
        if (strlen(word) == len && strncmp(word, words, len) == 0)
            return true;
    }
    return false;
}

/* A day is its midnight at the stated offset, which today is +0000 whatever the company's time
 * zone.  So neither that zone nor ours may be applied. */
int32_t tl_xero_day(const struct tl_json *row, const char *key)
{
    const char *text = tl_json_get_str(row, key);
    char *end;
    int64_t ms;
    int64_t day;

    if (!prefix_skip(&text, "/Date("))
        return TL_DATE_NONE;
    ms = strtoll(text, &end, 10);
    if (end == text || ms < TL_DATE_MIN * DAY_MS || ms >= (TL_DATE_MAX + 1) * DAY_MS)
        return TL_DATE_NONE;
    if ((*end == '+' || *end == '-') && strspn(end + 1, "0123456789") == 4) {
        const int64_t offset = strtoll(end, &end, 10);

        ms += (offset / 100 * 60 + offset % 100) * 60000;
    }
    day = ms / DAY_MS - (ms % DAY_MS < 0);
    return strcmp(end, ")/") == 0 ? (int32_t)day : TL_DATE_NONE;
}

bool tl_xero_account_is_noncash(const struct tl_json *account)
{
    return is_among(tl_json_get_str(account, "Class"), "EXPENSE REVENUE") ||
           is_among(tl_json_get_str(account, "Type"),
                    "EXPENSE OVERHEADS DIRECTCOSTS DEPRECIATN REVENUE SALES OTHERINCOME");
}

/* ---- contacts ---- */

static const char *joined(struct xero_record_intake *t, const char *first, const char *between,
                          const char *second)
{
    if (first[0] == '\0' || second[0] == '\0')
        return first[0] != '\0' ? first : second;
    return tl_texts_print(&t->texts, "%s%s%s", first, between, second);
}

/* True: it says enough to be used. */
static bool address_read(struct xero_record_intake *t, const char *type)
{
    static const char *const lines[] = {"AddressLine1", "AddressLine2", "AddressLine3",
                                        "AddressLine4"};
    const struct tl_json *address =
        tl_json_find(tl_json_get(t->row, "Addresses"), "AddressType", type);
    struct tl_books_record *record = &t->record;

    record->street = "";
    for (size_t i = 0; i < TL_COUNT(lines); i++)
        record->street = joined(t, record->street, "\n", tl_json_get_str(address, lines[i]));
    record->city = tl_json_get_str(address, "City");
    record->region = tl_json_get_str(address, "Region");
    record->postcode = tl_json_get_str(address, "PostalCode");
    record->country = tl_json_get_str(address, "Country");
    return record->street[0] != '\0' || record->city[0] != '\0' || record->region[0] != '\0' ||
           record->postcode[0] != '\0';
}

static bool phone_read(struct xero_record_intake *t, const char *type)
{
    const struct tl_json *phone = tl_json_find(tl_json_get(t->row, "Phones"), "PhoneType", type);
    const char *number = tl_json_get_str(phone, "PhoneNumber");
    const char *country = tl_json_get_str(phone, "PhoneCountryCode");

    if (number[0] == '\0')
        return false;
    country += strspn(country, "+0");
    number = joined(t, tl_json_get_str(phone, "PhoneAreaCode"), " ", number);
    t->record.phone =
        country[0] != '\0' ? tl_texts_print(&t->texts, "+%s %s", country, number) : number;
    return true;
}

/* An archived contact may still owe, so it stays posted. */
static void contact_read(struct xero_record_intake *t)
{
    const struct tl_json *persons = tl_json_get(t->row, "ContactPersons");
    struct tl_books_record *record = &t->record;

    record->number = tl_json_get_str(t->row, "AccountNumber");
    record->name = tl_json_get_str(t->row, "Name");
    record->contact =
        joined(t, tl_json_get_str(t->row, "FirstName"), " ", tl_json_get_str(t->row, "LastName"));
    record->group = tl_json_get_str(tl_json_at(tl_json_get(t->row, "ContactGroups"), 0), "Name");
    record->merged_into = tl_json_get_str(t->row, "MergedToContactID");
    if (record->merged_into[strspn(record->merged_into, "0-")] == '\0')
        record->merged_into = NULL;
    record->email = tl_json_get_str(t->row, "EmailAddress");
    TL_EACH_ITEM (person, persons)
        if (tl_json_get_bool(person, "IncludeInEmails"))
            record->email = joined(t, record->email, ",", tl_json_get_str(person, "EmailAddress"));
    /* POBOX is what Xero shows as the billing address. */
    if (!address_read(t, "POBOX"))
        (void)address_read(t, "STREET");
    if (!phone_read(t, "DEFAULT") && !phone_read(t, "MOBILE"))
        (void)phone_read(t, "DDI");
}

/* ---- money; each gives the field that it cannot read, or NULL ---- */

static bool amount_read(const struct xero_record_intake *t, const struct tl_json *row,
                        const char *key, int64_t *minor)
{
    return tl_exact_amount(tl_json_get(row, key), t->record.currency, minor) && *minor >= 0;
}

static const char *invoice_read(struct xero_record_intake *t)
{
    struct tl_books_record *record = &t->record;
    record->po_number = tl_json_get_str(t->row, "Reference");
    record->description =
        tl_json_get_str(tl_json_at(tl_json_get(t->row, "LineItems"), 0), "Description");
    record->due_on = tl_xero_day(t->row, "DueDate");
    if (record->due_on == TL_DATE_NONE && !tl_json_is_null(tl_json_get(t->row, "DueDate")))
        return "DueDate";
    if (!amount_read(t, t->row, "Total", &record->total_minor))
        return "Total";
    if (!amount_read(t, t->row, "AmountDue", &record->open_minor))
        return "AmountDue";
    /* Xero leaves the field out until it has been set. */
    record->unsent = record->open_minor > 0 && !tl_json_get_bool(t->row, "SentToContact");
    return NULL;
}

static void share_add(void *shares, const char *invoice_id, const struct tl_json *sum)
{
    int64_t minor = 0;

    if (tl_json_number(sum, &minor) && minor > 0)
        tl_books_share_add(shares, (struct tl_books_share){invoice_id, minor});
}

/* One invoice can have several allocations. */
static bool allocations_read(struct xero_record_intake *t)
{
    const struct tl_json *rows = tl_json_get(t->row, "Allocations");
    struct tl_json *sums = tl_json_object();
    int64_t left = t->record.total_minor;
    bool fits = true;

    for (size_t i = 0; fits && i < tl_json_count(rows); i++) {
        const struct tl_json *row = tl_json_at(rows, i);
        const char *invoice = tl_json_get_str(tl_json_get(row, "Invoice"), "InvoiceID");
        int64_t minor = 0;

        if (tl_json_get_bool(row, "IsDeleted"))
            continue;
        fits = amount_read(t, row, "Amount", &minor) && minor <= left;
        if (fits) {
            left -= minor;
            tl_json_raise(sums, invoice, minor);
        }
    }
    TL_EACH_MEMBER (member, sums)
        share_add(t->shares, member.key, member.value);
    tl_json_free(sums);
    return fits;
}

/* A credit note, an overpayment or a prepayment. */
static const char *credit_read(struct xero_record_intake *t)
{
    if (!amount_read(t, t->row, "Total", &t->record.total_minor))
        return "Total";
    if (!amount_read(t, t->row, "RemainingCredit", &t->record.open_minor))
        return "RemainingCredit";
    return allocations_read(t) ? NULL : "Allocations";
}

/* Amount is in the invoice's currency.  A batch deposit has one such row for each invoice. */
static const char *payment_read(struct xero_record_intake *t)
{
    const char *reference = tl_json_get_str(t->row, "Reference");
    struct tl_books_record *record = &t->record;

    record->mark = reference;
    /* People also write names there, and a number can reach the ledger. */
    if (strlen(reference) <= CHECK_DIGITS_MAX && reference[strspn(reference, "0123456789")] == '\0')
        record->number = reference;
    record->account_id = tl_json_get_str(tl_json_get(t->row, "Account"), "AccountID");
    if (!amount_read(t, t->row, "Amount", &record->total_minor))
        return "Amount";
    if (record->total_minor > 0)
        tl_books_share_add(
            t->shares,
            (struct tl_books_share){tl_json_get_str(tl_json_get(t->row, "Invoice"), "InvoiceID"),
                                    record->total_minor});
    return NULL;
}

static const struct tl_json *document_of(const struct xero_record_intake *t,
                                         enum tl_xero_table table)
{
    return table == TL_XERO_PAYMENTS ? tl_json_get(t->row, "Invoice") : t->row;
}

static void names_read(struct xero_record_intake *t, enum tl_xero_table table)
{
    t->record.number =
        tl_json_get_str(t->row, table == TL_XERO_INVOICES ? "InvoiceNumber" : "CreditNoteNumber");
    t->record.customer_id =
        tl_json_get_str(tl_json_get(document_of(t, table), "Contact"), "ContactID");
}

static void invoice_name(struct xero_record_intake *t, const struct tl_json *holder)
{
    const char *id = tl_json_get_str(tl_json_get(holder, "Invoice"), "InvoiceID");

    if (id[0] != '\0' && !tl_json_get_bool(holder, "IsDeleted"))
        tl_books_share_add(t->shares, (struct tl_books_share){id, 0});
}

static void set_aside(struct xero_record_intake *t, enum tl_xero_table table, const char *field)
{
    const struct tl_json *allocations = tl_json_get(t->row, "Allocations");

    if (t->record.customer_id == NULL)
        names_read(t, table);
    t->record.fault = tl_texts_print(&t->texts, "an unusable %s", field);
    tl_json_free(t->shares);
    t->record.shares = t->shares = tl_json_array();
    invoice_name(t, t->row);
    TL_EACH_ITEM (allocation, allocations)
        invoice_name(t, allocation);
}

static const char *money_read(struct xero_record_intake *t, enum tl_xero_table table)
{
    const struct tl_json *document = document_of(t, table);
    const char *status = tl_json_get_str(t->row, "Status");
    struct tl_books_record *record = &t->record;

    if (is_among(status, "DRAFT SUBMITTED"))
        record->state = TL_BOOKS_NOT_YET_DUE;
    else if (is_among(status, "VOIDED DELETED"))
        record->state = strcmp(status, "VOIDED") == 0 ? TL_BOOKS_VOID : TL_BOOKS_DELETED;
    else if (!is_among(status, "AUTHORISED PAID"))
        return "Status";
    if (record->state != TL_BOOKS_POSTED)
        return NULL;
    names_read(t, table);
    record->dated_on = tl_xero_day(t->row, "Date");
    record->currency = tl_exact_currency(tl_json_get_str(document, "CurrencyCode"));
    if (record->currency == 0)
        return "CurrencyCode";
    if (table == TL_XERO_INVOICES)
        return invoice_read(t);
    record->shares = t->shares = tl_json_array();
    return table == TL_XERO_PAYMENTS ? payment_read(t) : credit_read(t);
}

enum tl_status tl_xero_row_take(struct tl_books_session *session, enum tl_xero_table table,
                                const struct tl_json *row, const struct tl_json *accounts,
                                struct tl_why *why)
{
    const char *type_key = tables[table].type_key;
    const char *guid = tl_json_get_str(row, tables[table].id_key);
    const bool noncash = table == TL_XERO_PAYMENTS &&
                         tl_xero_account_is_noncash(tl_json_get(
                             accounts, tl_json_get_str(tl_json_get(row, "Account"), "AccountID")));
    struct xero_record_intake t = {.row = row};
    const char *unread = NULL;
    enum tl_status status;

    if (type_key != NULL && is_among(tl_json_get_str(row, type_key), tables[table].others))
        return TL_OK;
    if (guid[0] == '\0' || guid[strspn(guid, "0123456789abcdefABCDEF-")] != '\0')
        return tl_why_set(why, TL_ERR_ENCODING, "cannot read a %s in Xero's %s",
                          tables[table].id_key, tables[table].name);
    t.record = tl_books_record_of(
        noncash ? TL_BOOKS_CREDIT : tables[table].kind,
        tl_texts_print(&t.texts, "%s%s", noncash ? NONCASH_PREFIX : tables[table].prefix, guid));
    if (type_key == NULL)
        contact_read(&t);
    else
        unread = is_among(tl_json_get_str(row, type_key), tables[table].ours)
                     ? money_read(&t, table)
                     : type_key;
    if (unread != NULL)
        set_aside(&t, table, unread);
    status = tl_books_found(session, &t.record, why);

    tl_json_free(t.shares);
    tl_texts_free(t.texts);
    return status;
}

/* Reads QuickBooks Online's transactions, and tells cash from credit. */
#include "private.h"

#include "exact_json.h"

#include "base/mem.h"

#define TEXT         TL_QUICKBOOKS_TEXT
#define LEVELS_MAX   TL_QUICKBOOKS_LEVELS
#define NOT_DUE_DAYS 3650
#define AMOUNT_MAX   100000000000000 /* QuickBooks allows less, and no sum of these overflows */

/* No query can ask for a payment's UnappliedAmt, or for an entry's accounts.  A credit memo's
 * Balance is not documented as a filter, and has been compared with the opposite sign. */
const struct tl_quickbooks_query tl_quickbooks_listings[TL_QUICKBOOKS_ENTITIES] = {
    {"Customer", TL_QUICKBOOKS_ALSO_INACTIVE},
    {"Invoice", "Balance > '0'"},
    {"CreditMemo", ""},
    {"Payment", ""},
    {"JournalEntry", ""},
    {"Deposit", ""},
    {"Purchase", ""}};
static_assert(TL_BOOKS_CUSTOMER == 0 && TL_BOOKS_PAYMENT == 3, "the kinds index the listings");

static bool is(const char *text, const char *other)
{
    return strcmp(text, other) == 0;
}

/* One that cannot be read is 0, and gives the record a fault. */
static int64_t amount_of(const struct tl_json *row, const char *key, uint32_t currency,
                         const char **fault)
{
    int64_t minor;

    if (tl_exact_amount(tl_json_get(row, key), currency, &minor) &&
        llabs(minor / 2) < AMOUNT_MAX / 2)
        return minor;
    *fault = "an unusable amount or currency";
    return 0;
}

void tl_quickbooks_forget(struct tl_books_session *session)
{
    tl_json_set(tl_books_notes(session), "read", tl_json_object());
}

static enum tl_status state_give(const struct tl_quickbooks_reader *r, enum tl_books_kind kind,
                                 const char *id, enum tl_books_state state)
{
    struct tl_books_record record = tl_books_record_of(kind, id);

    record.state = state;
    return tl_books_found(r->session, &record, r->why);
}

static bool is_old(const struct tl_quickbooks_reader *r, const struct tl_json *row)
{
    return r->full && tl_quickbooks_day(row, "TxnDate") < r->money_from &&
           tl_quickbooks_day(tl_json_get(row, "MetaData"), "LastUpdatedTime") < r->money_from;
}

/* ---- invoices and credit memos ---- */

static enum tl_status head_read(const struct tl_quickbooks_reader *r, const struct tl_json *row,
                                const char *open_key, struct tl_books_record *record)
{
    const enum tl_status status =
        tl_quickbooks_currency(r->session, row, &record->currency, r->why);

    record->number = tl_json_get_str(row, "DocNumber");
    record->customer_id = tl_quickbooks_ref(row, "CustomerRef");
    record->dated_on = tl_quickbooks_day(row, "TxnDate");
    record->total_minor = amount_of(row, "TotalAmt", record->currency, &record->fault);
    if (record->total_minor != 0 || tl_json_get(row, open_key) != NULL)
        record->open_minor = amount_of(row, open_key, record->currency, &record->fault);
    return status;
}

/* It is old and has nothing open, in whatever currency. */
static bool is_past(const struct tl_quickbooks_reader *r, const struct tl_json *row,
                    const char *open_key)
{
    const char *text = tl_json_get_str(row, open_key);

    return text[strspn(text, "0.")] == '\0' && tl_json_get_int(row, open_key) == 0 &&
           is_old(r, row);
}

static enum tl_status sale_give(const struct tl_quickbooks_reader *r, enum tl_books_kind kind,
                                const struct tl_json *row)
{
    const char *open_key =
        tl_json_get(row, "RemainingCredit") != NULL ? "RemainingCredit" : "Balance";
    struct tl_books_record record = tl_books_record_of(kind, tl_json_get_str(row, "Id"));
    const enum tl_status status = head_read(r, row, open_key, &record);

    if (kind == TL_BOOKS_CREDIT && is_past(r, row, open_key))
        return status;
    /* Anyone can type the note, so it counts only with the amounts that a void leaves. */
    if (record.total_minor == 0 && strstr(tl_json_get_str(row, "PrivateNote"), "Voided") != NULL)
        record.state = TL_BOOKS_VOID;
    if (kind == TL_BOOKS_INVOICE) {
        record.due_on = tl_quickbooks_day(row, "DueDate");
        if (record.due_on == TL_DATE_NONE && tl_json_get_str(row, "DueDate")[0] != '\0' &&
            record.open_minor != 0)
            record.fault = "an unusable due date";
        record.email = tl_json_get_str(tl_json_get(row, "BillEmail"), "Address");
        record.po_number = tl_quickbooks_po_number(row);
        record.description =
            tl_json_get_str(tl_json_at(tl_json_get(row, "Line"), 0), "Description");
    }
    return status == TL_OK ? tl_books_found(r->session, &record, r->why) : status;
}

/* ---- what an entry posts to receivables ---- */

struct posting {
    const char *customer;
    const char *account;
    bool credits;
};

static struct posting posting_of(const char *entity, const struct tl_json *row,
                                 const struct tl_json *line)
{
    const struct tl_json *journal = tl_json_get(line, "JournalEntryLineDetail");
    const struct tl_json *deposit = tl_json_get(line, "DepositLineDetail");
    const struct tl_json *expense = tl_json_get(line, "AccountBasedExpenseLineDetail");
    const char *customer = tl_quickbooks_ref(expense, "CustomerRef");

    if (is(entity, "JournalEntry"))
        return (struct posting){tl_quickbooks_ref(tl_json_get(journal, "Entity"), "EntityRef"),
                                tl_quickbooks_ref(journal, "AccountRef"),
                                tl_json_has_str(journal, "PostingType", "Credit")};
    if (is(entity, "Deposit"))
        return (struct posting){tl_quickbooks_ref(deposit, "Entity"),
                                tl_quickbooks_ref(deposit, "AccountRef"), true};
    if (customer[0] == '\0' && tl_json_has_str(tl_json_get(row, "EntityRef"), "type", "Customer"))
        customer = tl_quickbooks_ref(row, "EntityRef");
    return (struct posting){customer, tl_quickbooks_ref(expense, "AccountRef"),
                            tl_json_get_bool(row, "Credit")};
}

/* A payment names an entry and not its line, and a parent pays for all that are billed with it.  So
 * such a family has one part for its debits and one for its credits, which is the parent's if it
 * covers several customers. */
static void part_add(struct tl_json *parts, const char *billed, struct posting posting,
                     int64_t minor)
{
    struct tl_json *all = tl_quickbooks_branch(parts, "all");
    const bool credits = posting.credits != (minor < 0);
    struct tl_json *part;
    TL_TEXT(key, "%d %s", credits, billed);

    part = tl_quickbooks_branch(tl_quickbooks_branch(parts, "by key"), key);
    if (tl_json_get(part, "customer") == NULL) {
        TL_SET(part, TL_STR("customer", posting.customer), TL_STR("billed", billed),
               TL_BOOL("credits", credits), TL_TREE("members", tl_json_array()));
        tl_json_add(all, tl_json_keep(part));
    } else if (!tl_json_has_str(part, "customer", posting.customer)) {
        tl_json_set_str(part, "customer", billed);
    }
    tl_json_add(tl_quickbooks_branch(part, "members"), tl_json_str(posting.customer));
    tl_json_set_int(part, "minor", tl_json_get_int(part, "minor") + (minor < 0 ? -minor : minor));
}

static enum tl_status posting_add(const struct tl_quickbooks_reader *r, const char *entity,
                                  const struct tl_json *row, const struct tl_json *line,
                                  struct tl_json *parts)
{
    const struct posting posting = posting_of(entity, row, line);
    const char *billed = "";
    const struct tl_json *account;
    const char *fault = NULL;
    uint32_t currency;
    int64_t minor;
    enum tl_status status;

    /* A revaluation changes only the value in the home currency. */
    if (posting.customer[0] == '\0' || tl_json_get_bool(row, "HomeCurrencyAdjustment"))
        return TL_OK;
    status = tl_quickbooks_listed(r->session, "Account", posting.account, &account, r->why);
    if (status != TL_OK || !tl_json_has_str(account, "AccountType", "Accounts Receivable"))
        return status;
    status = tl_quickbooks_currency(r->session, row, &currency, r->why);
    minor = amount_of(line, "Amount", currency, &fault);
    tl_json_set_given(parts, "fault", fault);
    if (status == TL_OK)
        status = tl_quickbooks_billed_find(r, posting.customer, &billed);
    part_add(parts, billed, posting, minor);
    tl_json_set_int(parts, "currency", currency);
    return status;
}

/* *out is the caller's: {currency, fault, all: [{customer, billed, members, credits, minor}]}. */
static enum tl_status parts_read(const struct tl_quickbooks_reader *r, const char *entity,
                                 const struct tl_json *row, struct tl_json **out)
{
    const struct tl_json *lines = tl_json_get(row, "Line");
    enum tl_status status = TL_OK;

    *out = tl_json_object();
    tl_json_set(*out, "all", tl_json_array());
    for (size_t i = 0; status == TL_OK && i < tl_json_count(lines); i++)
        status = posting_add(r, entity, row, tl_json_at(lines, i), *out);
    return status;
}

static enum tl_books_kind part_kind(const char *entity, const struct tl_json *part)
{
    if (!tl_json_get_bool(part, "credits"))
        return TL_BOOKS_INVOICE;
    return is(entity, "Deposit") ? TL_BOOKS_PAYMENT : TL_BOOKS_CREDIT;
}

/* ---- what a payment links ---- */

struct link {
    const char *entity; /* "": a kind that is not read */
    const char *txn_id;
    char id[TEXT]; /* of the record; "": it has none */
    int64_t minor;
    int64_t most;  /* the whole of an entry's part */
    bool is_mixed; /* the entry also credits the payer, which is the next link */
    bool is_charge;
    bool is_money_out; /* a refund or a bounced check */
};

static struct link link_of(const struct tl_json *line)
{
    static const char *const entities[][2] = {
        {"Invoice", "Invoice"},   {"CreditMemo", "CreditMemo"},    {"JournalEntry", "JournalEntry"},
        {"Deposit", "Deposit"},   {"Expense", "Purchase"},         {"Check", "Purchase"},
        {"Purchase", "Purchase"}, {"CreditCardCredit", "Purchase"}};
    static const char *const charges[] = {"Invoice", "StatementCharge", "Charge", "ReimburseCharge",
                                          "Bill"};
    const struct tl_json *linked = tl_json_at(tl_json_get(line, "LinkedTxn"), 0);
    struct link link = {.entity = "", .txn_id = tl_json_get_str(linked, "TxnId")};

    for (size_t i = 0; i < TL_COUNT(entities); i++)
        if (tl_json_has_str(linked, "TxnType", entities[i][0]))
            link.entity = entities[i][1];
    for (size_t i = 0; i < TL_COUNT(charges); i++)
        link.is_charge = link.is_charge || tl_json_has_str(linked, "TxnType", charges[i]);
    return link;
}

static bool is_entry(const char *entity)
{
    return is(entity, "JournalEntry") || is(entity, "Deposit") || is(entity, "Purchase");
}

/* The part that `payer` can settle: its family's, or else one below it, since a customer may have
 * been billed with its parent earlier.  *out is NULL without one. */
static enum tl_status part_choose(const struct tl_quickbooks_reader *r, const struct tl_json *parts,
                                  const char *payer, bool credits, const struct tl_json **out)
{
    const struct tl_json *all = tl_json_get(parts, "all");
    const char *billed;
    enum tl_status status = tl_quickbooks_billed_find(r, payer, &billed);

    *out = NULL;
    for (size_t i = 0; status == TL_OK && i < tl_json_count(all); i++) {
        const struct tl_json *part = tl_json_at(all, i);
        const char *above = tl_json_get_str(part, "billed");

        if (tl_json_get_bool(part, "credits") != credits)
            continue;
        if (is(above, billed)) {
            *out = part;
            break;
        }
        for (unsigned level = 0;
             status == TL_OK && level < LEVELS_MAX && above[0] != '\0' && !is(above, payer);
             level++)
            status = tl_quickbooks_parent_find(r, above, &above);
        if (*out == NULL && is(above, payer))
            *out = part;
    }
    return status;
}

/* *out lives until the next read. */
static enum tl_status parts_recall(const struct tl_quickbooks_reader *r, const struct link *link,
                                   const struct tl_json **out)
{
    struct tl_json *known =
        tl_quickbooks_branch(tl_quickbooks_memory(r->session, "parts"), link->entity);
    enum tl_status status = TL_OK;

    if (tl_json_get(known, link->txn_id) == NULL) {
        struct tl_json *row;
        struct tl_json *read = NULL;

        status = tl_quickbooks_one(r->session, link->entity, link->txn_id, &row, r->why);
        if (status == TL_OK)
            status = parts_read(r, link->entity, row, &read);
        tl_json_set(known, link->txn_id, read);
        tl_json_free(row);
    }
    *out = tl_json_get(known, link->txn_id);
    return status;
}

struct links {
    struct link *at; /* tl_mem_free it */
    size_t count;
    int64_t charged;
    const char *fault; /* or NULL */
};

static struct link link_to(struct link link, const struct tl_json *part)
{
    (void)TL_FITS(link.id, "%s-%s-%s", link.entity, link.txn_id, tl_json_get_str(part, "customer"));
    link.most = tl_json_get_int(part, "minor");
    link.is_charge = !tl_json_get_bool(part, "credits");
    link.is_money_out = link.is_charge && !is(link.entity, "JournalEntry");
    return link;
}

/* A payment's line has no sign, so the entry must say whether it is a charge or a credit.  The
 * lines for an entry with both count as credit until mixed_divide. */
static enum tl_status entry_link(const struct tl_quickbooks_reader *r, const char *payer,
                                 struct link link, struct links *links)
{
    const struct tl_json *parts;
    const struct tl_json *debit = NULL;
    const struct tl_json *credit = NULL;
    enum tl_status status = parts_recall(r, &link, &parts);
    size_t at = 0;

    if (status == TL_OK)
        status = part_choose(r, parts, payer, false, &debit);
    if (status == TL_OK)
        status = part_choose(r, parts, payer, true, &credit);
    if (debit == NULL || credit == NULL) {
        const struct tl_json *part = debit != NULL ? debit : credit;

        links->at[links->count++] = part != NULL ? link_to(link, part) : link;
        return status;
    }
    while (at < links->count && !(links->at[at].is_mixed && is(links->at[at].txn_id, link.txn_id)))
        at++;
    if (at == links->count) {
        const struct link empty = {.entity = link.entity, .txn_id = link.txn_id};

        links->at[links->count++] = link_to(empty, debit);
        links->at[links->count++] = link_to(empty, credit);
        links->at[at].is_mixed = true;
    }
    links->at[at + 1u].minor += link.minor;
    return status;
}

/* The charges less the credits are the cash that was applied.  What an entry's credit cannot hold
 * is a charge for certain, so that moves first. */
static void mixed_divide(struct links *links, int64_t applied)
{
    int64_t gap = applied;

    for (size_t i = 0; i < links->count; i++)
        gap -= links->at[i].is_charge ? links->at[i].minor : -links->at[i].minor;
    for (int certain = 1; certain >= 0; certain--)
        for (size_t i = 0; i + 1u < links->count; i++) {
            struct link *charge = &links->at[i];
            struct link *credit = charge + 1;
            const int64_t moved =
                certain
                    ? credit->minor - credit->most
                    : tl_lesser(gap / 2, tl_lesser(credit->minor, charge->most - charge->minor));

            if (!charge->is_mixed || moved <= 0)
                continue;
            charge->minor += moved;
            credit->minor -= moved;
            gap -= 2 * moved;
        }
}

static enum tl_status links_read(const struct tl_quickbooks_reader *r,
                                 const struct tl_json *payment, struct links *out)
{
    const struct tl_json *lines = tl_json_get(payment, "Line");
    struct tl_books_record head = {0};
    enum tl_status status = head_read(r, payment, "UnappliedAmt", &head);

    *out = (struct links){.at = tl_mem_new(2u * tl_json_count(lines) + 1u, sizeof *out->at),
                          .fault = head.fault};
    for (size_t i = 0; status == TL_OK && i < tl_json_count(lines); i++) {
        struct link link = link_of(tl_json_at(lines, i));

        if (is(link.entity, "Invoice"))
            (void)TL_FITS(link.id, "%s", link.txn_id);
        link.minor = amount_of(tl_json_at(lines, i), "Amount", head.currency, &out->fault);
        if (is_entry(link.entity))
            status = entry_link(r, head.customer_id, link, out);
        else
            out->at[out->count++] = link;
    }
    mixed_divide(out, head.total_minor - head.open_minor);
    for (size_t i = 0; i < out->count; i++)
        out->charged += out->at[i].is_charge ? out->at[i].minor : 0;
    return status;
}

/* Where one source of money or credit went. */
struct spending {
    struct tl_json *shares; /* an amount under each charge's id */
    int64_t returned;       /* what covers money that went out again */
};

/* QuickBooks does not say which source paid which charge.  Credits cover the charges in the order
 * of the lines, and the payment's own cash covers the rest.  This spends `minor` after `skip`. */
static void spend(const struct links *links, int64_t skip, int64_t minor, struct spending *spent)
{
    for (size_t i = 0; i < links->count; i++) {
        const struct link *link = &links->at[i];
        const int64_t size = link->is_charge && link->minor > 0 ? link->minor : 0;
        const int64_t skipped = tl_lesser(skip, size);
        const int64_t share = tl_lesser(minor, size - skipped);

        skip -= skipped;
        minor -= share;
        if (link->is_money_out)
            spent->returned += share;
        else if ((share > 0 || (links->fault != NULL && link->is_charge)) && link->id[0] != '\0')
            tl_json_set_int(spent->shares, link->id,
                            tl_json_get_int(spent->shares, link->id) + share);
    }
}

/* Money that was refunded or bounced is not collected. */
static enum tl_status spent_give(const struct tl_quickbooks_reader *r,
                                 struct tl_books_record record, const struct spending *spent)
{
    struct tl_json *shares = tl_json_array();
    enum tl_status status;

    TL_EACH_MEMBER (member, spent->shares) {
        int64_t minor = 0;

        if (tl_json_number(member.value, &minor))
            tl_books_share_add(shares, (struct tl_books_share){member.key, minor});
    }
    record.shares = shares;
    if (record.kind == TL_BOOKS_PAYMENT)
        record.total_minor -= spent->returned;
    status = tl_books_found(r->session, &record, r->why);
    tl_json_free(shares);
    return status;
}

/* ---- payments ---- */

/* The payments that link an entry, under their ids. */
static struct tl_json *linking(const struct tl_quickbooks_reader *r, const char *entity,
                               const char *id)
{
    return tl_quickbooks_branch(
        tl_quickbooks_branch(tl_quickbooks_memory(r->session, "linking"), entity), id);
}

static void links_note(const struct tl_quickbooks_reader *r, const struct tl_json *payment)
{
    const struct tl_json *lines = tl_json_get(payment, "Line");

    TL_EACH_ITEM (line, lines) {
        const struct link link = link_of(line);

        if (is_entry(link.entity))
            tl_json_set(linking(r, link.entity, link.txn_id), tl_json_get_str(payment, "Id"),
                        tl_json_keep(payment));
    }
}

static enum tl_status method_find(const struct tl_quickbooks_reader *r, const struct tl_json *row,
                                  const char **out)
{
    const char *id = tl_quickbooks_ref(row, "PaymentMethodRef");
    const struct tl_json *method = NULL;
    const enum tl_status status =
        id[0] != '\0' ? tl_quickbooks_listed(r->session, "PaymentMethod", id, &method, r->why)
                      : TL_OK;

    *out =
        tl_json_has_str(method, "Type", "CREDIT_CARD") ? "card" : tl_json_get_str(method, "Name");
    return status;
}

/* A payment that has lost its invoice may keep the credit that it applied, which is not cash. */
static enum tl_status kept_give(const struct tl_quickbooks_reader *r, const struct tl_json *row,
                                const char *id, bool also_none)
{
    struct tl_books_record record = tl_books_record_of(TL_BOOKS_CREDIT, id);
    const enum tl_status status = row != NULL ? head_read(r, row, "UnappliedAmt", &record) : TL_OK;

    record.total_minor = record.open_minor = record.open_minor - record.total_minor;
    if (status != TL_OK || ((record.open_minor <= 0 || record.fault != NULL) && !also_none))
        return status;
    return record.open_minor > 0 || record.fault != NULL
               ? tl_books_found(r->session, &record, r->why)
               : state_give(r, TL_BOOKS_CREDIT, id, TL_BOOKS_DELETED);
}

/* It can hold a credit only while it links more than invoices. */
static enum tl_status kept_list(const struct tl_quickbooks_reader *r, const struct tl_json *row)
{
    const struct tl_json *lines = tl_json_get(row, "Line");
    bool may_keep = false;

    TL_EACH_ITEM (line, lines)
        may_keep = may_keep || !link_of(line).is_charge;
    TL_TEXT(id, "Payment-%s", tl_json_get_str(row, "Id"));
    return may_keep ? kept_give(r, row, id, !r->full) : TL_OK;
}

static enum tl_status payment_give(const struct tl_quickbooks_reader *r, const struct tl_json *row)
{
    struct tl_books_record record =
        tl_books_record_of(TL_BOOKS_PAYMENT, tl_json_get_str(row, "Id"));
    enum tl_status status = head_read(r, row, "UnappliedAmt", &record);
    const int64_t applied = record.total_minor - tl_lesser(record.open_minor, record.total_minor);
    struct spending spent = {0};
    struct links links;

    record.open_minor = record.total_minor - applied;
    if (r->full)
        links_note(r, row);
    if (status != TL_OK || (record.fault != NULL ? is_past(r, row, "UnappliedAmt")
                                                 : record.open_minor == 0 && is_old(r, row)))
        return status;
    /* It was voided, or it only applies credits. */
    if (record.total_minor == 0 && record.fault == NULL)
        return state_give(r, TL_BOOKS_PAYMENT, record.id, TL_BOOKS_VOID);
    record.number = record.mark = tl_json_get_str(row, "PaymentRefNum");
    record.account_id = tl_quickbooks_ref(row, "DepositToAccountRef");
    spent.shares = tl_json_object();
    status = links_read(r, row, &links);
    record.fault = links.fault;
    spend(&links, links.charged - tl_lesser(applied, links.charged), applied, &spent);
    if (status == TL_OK)
        status = method_find(r, row, &record.method);
    if (status == TL_OK)
        status = spent_give(r, record, &spent);
    tl_json_free(spent.shares);
    tl_mem_free(links.at);
    return status;
}

/* ---- entries ---- */

/* A full read has seen them all. */
static enum tl_status payments_recall(const struct tl_quickbooks_reader *r, const char *customer)
{
    enum tl_status status = TL_OK;

    while (!r->full && status == TL_OK && tl_quickbooks_is_id(customer) &&
           tl_json_get(tl_quickbooks_memory(r->session, "recalled"), customer) == NULL) {
        struct tl_json *rows;

        tl_json_set_int(tl_quickbooks_memory(r->session, "recalled"), customer, 1);
        TL_TEXT(where, "CustomerRef = '%s'", customer);
        status = tl_quickbooks_all(r->session, (struct tl_quickbooks_query){"Payment", where},
                                   &rows, r->why);
        TL_EACH_ITEM (row, rows)
            links_note(r, row);
        tl_json_free(rows);
        if (status == TL_OK)
            status = tl_quickbooks_parent_find(r, customer, &customer);
    }
    return status;
}

struct record_settler {
    const struct tl_quickbooks_reader *reader;
    struct tl_books_record record;
    struct spending spent;
    enum tl_status status;
};

static void payment_apply(struct record_settler *s, const struct tl_json *payment)
{
    struct links links = {0};
    int64_t skip = 0;

    if (s->status == TL_OK)
        s->status = links_read(s->reader, payment, &links);
    if (links.fault != NULL)
        s->record.fault = "a payment that cannot be read";
    for (size_t i = 0; i < links.count; i++) {
        const struct link *link = &links.at[i];
        const int64_t used =
            is(link->id, s->record.id) && link->is_charge == (s->record.kind == TL_BOOKS_INVOICE)
                ? tl_lesser(link->minor, s->record.open_minor)
                : 0;

        s->record.open_minor -= used;
        if (link->is_charge)
            continue;
        spend(&links, skip, used, &s->spent);
        skip += link->minor;
    }
    tl_mem_free(links.at);
}

static enum tl_status part_give(const struct tl_quickbooks_reader *r, const char *entity,
                                const struct tl_json *row, struct tl_json *parts,
                                const struct tl_json *part)
{
    const char *txn_id = tl_json_get_str(row, "Id");
    const char *customer = tl_json_get_str(part, "customer");
    const struct tl_json *members = tl_json_get(part, "members");
    char id[TEXT];
    struct record_settler s = {
        r, tl_books_record_of(part_kind(entity, part), id), {tl_json_object(), 0}, TL_OK};

    for (size_t i = 0; s.status == TL_OK && i < tl_json_count(members); i++)
        s.status = payments_recall(r, tl_json_chars(tl_json_at(members, i)));
    (void)TL_FITS(id, "%s-%s-%s", entity, txn_id, customer); /* an empty id is refused */
    tl_json_set(tl_quickbooks_branch(tl_quickbooks_memory(r->session, "parts"), entity), txn_id,
                tl_json_keep(parts));
    s.record.number = tl_json_get_str(row, "DocNumber");
    s.record.customer_id = customer;
    s.record.fault = tl_json_get_chars(parts, "fault");
    s.record.account_id = tl_quickbooks_ref(row, "DepositToAccountRef");
    s.record.dated_on = tl_quickbooks_day(row, "TxnDate");
    s.record.currency = (uint32_t)tl_json_get_int(parts, "currency");
    s.record.total_minor = s.record.open_minor = tl_json_get_int(part, "minor");
    /* Nobody was billed for it, so nobody may be reminded of it.  It must still count, or the
     * credit that it paid out would look open. */
    if (s.record.kind == TL_BOOKS_INVOICE && !is(entity, "JournalEntry") &&
        s.record.dated_on != TL_DATE_NONE) {
        s.record.due_on = s.record.dated_on + NOT_DUE_DAYS;
        s.record.description = "Refund or returned payment";
    }
    TL_EACH_MEMBER (member, linking(r, entity, txn_id))
        payment_apply(&s, member.value);
    if (s.status == TL_OK &&
        (s.record.open_minor != 0 || s.record.fault != NULL || !is_old(r, row)))
        s.status = spent_give(r, s.record, &s.spent);
    tl_json_free(s.spent.shares);
    return s.status;
}

static enum tl_status entry_give(const struct tl_quickbooks_reader *r, const char *entity,
                                 const struct tl_json *row)
{
    struct tl_json *parts;
    enum tl_status status = parts_read(r, entity, row, &parts);
    const struct tl_json *all = tl_json_get(parts, "all");

    for (size_t i = 0; status == TL_OK && i < tl_json_count(all); i++)
        status = part_give(r, entity, row, parts, tl_json_at(all, i));
    tl_json_free(parts);
    return status;
}

/* Copies the text up to its first dash, and gives what follows that. */
static const char *field_cut(char out[TEXT], const char *text)
{
    const size_t len = strcspn(text, "-");

    TL_FORMAT_INTO(out, TEXT, "%.*s", (int)len, text);
    return text + len + (text[len] == '-');
}

static const struct tl_json *part_named(const struct tl_json *parts, const char *entity,
                                        enum tl_books_kind kind, const char *customer)
{
    const struct tl_json *all = tl_json_get(parts, "all");

    TL_EACH_ITEM (item, all)
        if (part_kind(entity, item) == kind && tl_json_has_str(item, "customer", customer))
            return item;
    return NULL;
}

/* The record is gone once the entry has nothing of that kind for that customer. */
static enum tl_status part_get(const struct tl_quickbooks_reader *r, enum tl_books_kind kind,
                               const char *id)
{
    char entity[TEXT];
    char txn_id[TEXT];
    const char *customer = field_cut(txn_id, field_cut(entity, id));
    struct tl_json *row = NULL;
    struct tl_json *parts = NULL;
    const bool is_kept = is(entity, "Payment") && kind == TL_BOOKS_CREDIT;
    enum tl_status status;

    if (!is_kept && (!is_entry(entity) || !tl_quickbooks_is_id(customer)))
        return tl_why_set(r->why, TL_ERR_ENCODING, "that is no id of %s",
                          r->session->connector->title);
    status = tl_quickbooks_one(r->session, entity, txn_id, &row, r->why);
    if (status == TL_OK)
        status = is_kept ? kept_give(r, row, id, true) : parts_read(r, entity, row, &parts);
    if (status == TL_OK && !is_kept) {
        const struct tl_json *part = part_named(parts, entity, kind, customer);

        status = part != NULL ? part_give(r, entity, row, parts, part)
                              : state_give(r, kind, id, TL_BOOKS_DELETED);
    }
    tl_json_free(parts);
    tl_json_free(row);
    return status;
}

/* ---- the whole ---- */

enum tl_status tl_quickbooks_give(const struct tl_quickbooks_reader *r, const char *entity,
                                  const struct tl_json *row)
{
    enum tl_books_kind kind = TL_BOOKS_CUSTOMER;

    /* A deleted entry does not say whose it was, so its records end with the next full read. */
    if (is_entry(entity))
        return entry_give(r, entity, row);
    while (kind < TL_BOOKS_PAYMENT && !is(entity, tl_quickbooks_listings[kind].entity))
        kind++;
    if (tl_json_has_str(row, "status", "Deleted"))
        return state_give(r, kind, tl_json_get_str(row, "Id"), TL_BOOKS_DELETED);
    if (kind == TL_BOOKS_CUSTOMER)
        return tl_quickbooks_customer_give(r, row);
    return kind == TL_BOOKS_PAYMENT ? payment_give(r, row) : sale_give(r, kind, row);
}

enum tl_status tl_quickbooks_give_listed(const struct tl_quickbooks_reader *r, const char *entity,
                                         const struct tl_json *row)
{
    const enum tl_status status = tl_quickbooks_give(r, entity, row);

    return status == TL_OK && is(entity, "Payment") ? kept_list(r, row) : status;
}

enum tl_status tl_quickbooks_give_linked(const struct tl_quickbooks_reader *r,
                                         const struct tl_json *payment)
{
    const struct tl_json *lines = tl_json_get(payment, "Line");
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < tl_json_count(lines); i++) {
        const struct link link = link_of(tl_json_at(lines, i));
        struct tl_json *given =
            tl_quickbooks_branch(tl_quickbooks_memory(r->session, "given"), link.entity);
        struct tl_json *row;

        if ((!is_entry(link.entity) && !is(link.entity, "CreditMemo")) ||
            tl_json_get(given, link.txn_id) != NULL)
            continue;
        tl_json_set_int(given, link.txn_id, 1);
        status = tl_quickbooks_one(r->session, link.entity, link.txn_id, &row, r->why);
        if (status == TL_OK && row != NULL)
            status = tl_quickbooks_give(r, link.entity, row);
        tl_json_free(row);
    }
    return status;
}

enum tl_status tl_quickbooks_give_one(const struct tl_quickbooks_reader *r, enum tl_books_kind kind,
                                      const char *id)
{
    const char *entity = tl_quickbooks_listings[kind].entity;
    struct tl_json *row;
    enum tl_status status;

    if (!tl_quickbooks_is_id(id))
        return part_get(r, kind, id);
    status = tl_quickbooks_one(r->session, entity, id, &row, r->why);
    if (status == TL_OK)
        status = row != NULL ? tl_quickbooks_give(r, entity, row)
                             : state_give(r, kind, id, TL_BOOKS_DELETED);
    tl_json_free(row);
    return status;
}

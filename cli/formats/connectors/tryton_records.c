/* Reads Tryton's parties, invoices and receivable lines. */
#include "private.h"

#include "exact_json.h"

#include "base/mem.h"

#include <stdckdint.h>

#define PAGE       200u
#define ID_TEXT    32u
#define ODD_AMOUNT "an unknown currency, or more decimals than that"
#define LINE_FIELDS                                                                                \
    "debit credit amount_second_currency second_currency.code currency.code reconciliation "       \
    "origin move_origin move.journal.type invoice_payment"

/* One page, with the lines that its own are reconciled with. */
struct batch {
    struct tl_books_session *session;
    struct tl_json *groups; /* arrays of lines, by the id of their reconciliation */
    struct tl_why *why;
};

static const char *id_text(char out[ID_TEXT], const char *prefix, int64_t id)
{
    TL_FORMAT_INTO(out, ID_TEXT, "%s%" PRId64, prefix, id);
    return id > 0 ? out : "";
}

/* Of an amount that may have too many decimals: -1, 0 or 1. */
static int sign_of(const struct tl_json *row, const char *key)
{
    const char *text = tl_json_get_str(tl_json_get(row, key), "decimal");

    return text[strspn(text, "-0.")] == '\0' ? 0 : text[0] == '-' ? -1 : 1;
}

/* ---- lines ---- */

struct line {
    int64_t id;
    uint32_t currency;
    int64_t lowers_minor; /* below zero if it raises what is owed */
    int64_t of_invoice;   /* it is that invoice's or credit note's own line */
    int64_t paid_on_invoice;
    int64_t cancels; /* the id of another line */
    bool is_money;
    bool is_write_off;
};

static int64_t reference_id(const char *reference, const char *model)
{
    const size_t len = strlen(model);

    return strncmp(reference, model, len) == 0 && reference[len] == ','
               ? strtoll(reference + len + 1u, NULL, 10)
               : 0;
}

static bool line_amount(const struct tl_json *row, struct line *line)
{
    const char *second = tl_tryton_text(row, "second_currency.code");
    int64_t debit = 0;
    int64_t credit = 0;
    bool read;

    line->currency =
        tl_exact_currency(second[0] != '\0' ? second : tl_tryton_text(row, "currency.code"));
    read = second[0] != '\0'
               ? tl_tryton_amount(row, "amount_second_currency", line->currency, &debit)
               : tl_tryton_amount(row, "debit", line->currency, &debit) &&
                     tl_tryton_amount(row, "credit", line->currency, &credit);
    return read && !ckd_sub(&line->lowers_minor, credit, debit) && line->lowers_minor != INT64_MIN;
}

/* A payment's move also names the invoice as its origin. */
static bool line_read(const struct tl_json *row, struct line *line)
{
    const char *journal = tl_tryton_text(row, "move.journal.type");

    *line =
        (struct line){.id = tl_tryton_number(row, "id"),
                      .paid_on_invoice = tl_tryton_number(row, "invoice_payment"),
                      .is_money = strcmp(journal, "cash") == 0 || strcmp(journal, "statement") == 0,
                      .is_write_off = strcmp(journal, "write-off") == 0};
    if (!line->is_money)
        line->of_invoice = reference_id(tl_tryton_text(row, "move_origin"), "account.invoice");
    if (reference_id(tl_tryton_text(row, "move_origin"), "account.move") > 0)
        line->cancels = reference_id(tl_tryton_text(row, "origin"), "account.move.line");
    return line_amount(row, line);
}

/* ---- reconciliations ---- */

/* What each line of one reconciliation has left, while the credits are shared out. */
struct group {
    struct line *line;
    size_t count;
    bool usable; /* all lines could be read, and have one currency */
};

static struct group group_of(const struct batch *batch, int64_t reconciliation)
{
    char key[ID_TEXT];
    const struct tl_json *rows = tl_json_get(batch->groups, id_text(key, "", reconciliation));
    struct group group = {tl_mem_new(tl_json_count(rows) + 1u, sizeof *group.line),
                          tl_json_count(rows), true};

    for (size_t i = 0; i < group.count; i++)
        group.usable = line_read(tl_json_at(rows, i), &group.line[i]) && group.usable &&
                       group.line[i].currency == group.line[0].currency;
    return group;
}

static bool group_cancels(const struct group *group, int64_t id)
{
    for (size_t i = 0; i < group->count; i++)
        if (group->line[i].cancels == id)
            return true;
    return false;
}

/* Hears that `credit` settles so much of `debit`. */
typedef void share_visit(void *host, const struct line *credit, const struct line *debit,
                         int64_t amount_minor);

static void credit_share(struct group *group, struct line *credit, bool linked, share_visit *visit,
                         void *host)
{
    for (size_t i = 0; i < group->count && credit->lowers_minor > 0; i++) {
        struct line *debit = &group->line[i];
        const int64_t amount = -debit->lowers_minor < credit->lowers_minor ? -debit->lowers_minor
                                                                           : credit->lowers_minor;

        if (amount <= 0 || (linked && debit->of_invoice != credit->paid_on_invoice))
            continue;
        visit(host, credit, debit, amount);
        debit->lowers_minor += amount;
        credit->lowers_minor -= amount;
    }
}

/* Tryton does not say which line settled which.  Payments made on an invoice come first, then the
 * others in their order, and write-offs take the rest. */
static void group_share(struct group *group, share_visit *visit, void *host)
{
    for (unsigned round = 0; group->usable && round < 3; round++)
        for (size_t i = 0; i < group->count; i++) {
            struct line *line = &group->line[i];

            if (round == 0 ? line->paid_on_invoice > 0 : line->is_write_off == (round == 2))
                credit_share(group, line, round == 0, visit, host);
        }
}

struct record_settler {
    int64_t line;    /* whose shares are wanted, or 0 */
    int64_t invoice; /* or whose shares and write-offs */
    struct tl_json *shares;
    int64_t written_off_minor;
};

/* A refund or a bounced check takes money back, so nothing was collected on it.  Only one that
 * stood alone before the credit came was a charge. */
static bool takes_back(const struct line *debit, const struct line *credit)
{
    return debit->is_money && (debit->id > credit->id || debit->paid_on_invoice > 0);
}

static void share_take(void *host, const struct line *credit, const struct line *debit,
                       int64_t amount_minor)
{
    struct record_settler *settling = host;
    char id[ID_TEXT];

    if (settling->invoice > 0 && credit->is_write_off && debit->of_invoice == settling->invoice)
        settling->written_off_minor += amount_minor;
    if (credit->id != settling->line || debit->is_write_off || takes_back(debit, credit))
        return;
    if (debit->of_invoice > 0 && debit->of_invoice == credit->of_invoice) /* it was rescheduled */
        return;
    tl_books_share_add(settling->shares,
                       (struct tl_books_share){debit->of_invoice > 0
                                                   ? id_text(id, "", debit->of_invoice)
                                                   : id_text(id, TL_TRYTON_LINE_ID, debit->id),
                                               amount_minor});
}

static void reconciliation_note(struct tl_json *groups, struct tl_json *ids,
                                const struct tl_json *line)
{
    const int64_t id = tl_tryton_number(line, "reconciliation");
    char key[ID_TEXT];

    if (id > 0 && tl_json_get(groups, id_text(key, "", id)) == NULL) {
        tl_json_set(groups, key, tl_json_array());
        tl_json_add(ids, tl_json_int(id));
    }
}

static enum tl_status groups_fill(struct batch *batch, const struct tl_json *ids)
{
    TL_SCOPED char *list = tl_json_dump(ids);
    TL_TEXT(domain, "[[\"reconciliation\", \"in\", %s]]", list);
    struct tl_json *lines = NULL;
    enum tl_status status;

    status = tl_tryton_search(
        batch->session, &(struct tl_tryton_search){"account.move.line", LINE_FIELDS, domain, 0},
        &lines, batch->why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(lines); i++) {
        const struct tl_json *line = tl_json_at(lines, i);
        char key[ID_TEXT];
        struct tl_json *group = tl_json_keep(
            tl_json_get(batch->groups, id_text(key, "", tl_tryton_number(line, "reconciliation"))));

        if (group != NULL)
            tl_json_add(group, tl_json_keep(line));
        tl_json_free(group);
    }
    tl_json_free(lines);
    return status;
}

static enum tl_status groups_read(struct batch *batch, const struct tl_json *rows)
{
    struct tl_json *ids = tl_json_array();
    enum tl_status status;

    TL_EACH_ITEM (row, rows) {
        const struct tl_json *own = tl_json_get(row, "lines_to_pay.");

        reconciliation_note(batch->groups, ids, row);
        TL_EACH_ITEM (item, own)
            reconciliation_note(batch->groups, ids, item);
    }
    status = tl_json_count(ids) > 0 ? groups_fill(batch, ids) : TL_OK;
    tl_json_free(ids);
    return status;
}

/* A credit note's line belongs to the invoice that it is a payment on. */
static int64_t invoice_of(const struct line *line)
{
    return line->paid_on_invoice > 0 ? line->paid_on_invoice : line->of_invoice;
}

enum tl_status tl_tryton_group_is_own(struct tl_books_session *session, int64_t reconciliation,
                                      bool *own, struct tl_why *why)
{
    struct batch batch = {session, tl_json_object(), why};
    struct tl_json *ids = tl_json_array();
    char key[ID_TEXT];
    struct group group;
    enum tl_status status;

    tl_json_add(ids, tl_json_int(reconciliation));
    tl_json_set(batch.groups, id_text(key, "", reconciliation), tl_json_array());
    status = groups_fill(&batch, ids);
    group = group_of(&batch, reconciliation);
    *own = true;
    for (size_t i = 0; i < group.count; i++)
        *own = *own && invoice_of(&group.line[i]) > 0 &&
               invoice_of(&group.line[i]) == invoice_of(&group.line[0]);
    tl_mem_free(group.line);
    tl_json_free(ids);
    tl_json_free(batch.groups);
    return status;
}

/* ---- records ---- */

static void address_read(struct tl_books_record *record, const struct tl_json *address)
{
    const char *region = tl_tryton_text(address, "subdivision.code");

    record->street = tl_tryton_text(address, "street");
    record->city = tl_tryton_text(address, "city");
    record->postcode = tl_tryton_text(address, "postal_code");
    record->country = tl_tryton_text(address, "country.code");
    record->region = strchr(region, '-') != NULL ? strchr(region, '-') + 1 : region;
}

static enum tl_status party_take(struct batch *batch, const struct tl_json *row)
{
    const struct tl_json *addresses = tl_json_get(row, "addresses.");
    const struct tl_json *address = NULL;
    char id[ID_TEXT];
    char successor[ID_TEXT];
    struct tl_books_record record =
        tl_books_record_of(TL_BOOKS_CUSTOMER, id_text(id, "", tl_tryton_number(row, "id")));
    TL_EACH_ITEM (other, addresses)
        if (tl_tryton_flag(other, "active") &&
            (address == NULL ||
             (tl_tryton_flag(other, "invoice") && !tl_tryton_flag(address, "invoice"))))
            address = other;
    record.number = tl_tryton_text(row, "code");
    record.name = tl_tryton_text(row, "name");
    record.email = tl_tryton_text(row, "email");
    record.phone =
        tl_tryton_text(row, tl_tryton_text(row, "phone")[0] != '\0' ? "phone" : "mobile");
    record.language = tl_tryton_text(row, "lang.code");
    record.merged_into = id_text(successor, "", tl_tryton_number(row, "replaced_by"));
    address_read(&record, address);
    return tl_books_found(batch->session, &record, batch->why);
}

/* A credit note's line can be a payment on an invoice, or the other way around.  Tryton then shows
 * only the other one as lowered. */
static void lent_line_take(const struct tl_json *row, struct tl_books_record *record,
                           struct tl_json *shares)
{
    const int64_t other = tl_tryton_number(row, "invoice_payment");
    struct line line;
    char id[ID_TEXT];

    if (other == 0 || tl_tryton_number(row, "reconciliation") > 0 || !line_amount(row, &line) ||
        line.currency != record->currency || llabs(line.lowers_minor) > record->open_minor)
        return;
    record->open_minor -= llabs(line.lowers_minor);
    if (line.lowers_minor > 0)
        tl_books_share_add(shares,
                           (struct tl_books_share){id_text(id, "", other), line.lowers_minor});
}

/* An invoice in installments is due with the last one, so that nothing is asked for early. */
static void invoice_lines_take(const struct batch *batch, const struct tl_json *row,
                               struct tl_books_record *record, struct record_settler *settling)
{
    const struct tl_json *lines = tl_json_get(row, "lines_to_pay.");
    int64_t written_off_minor = 0;
    bool canceled = false; /* by canceling its move, which Tryton calls paid */

    record->due_on = record->dated_on;
    for (size_t i = 0; i < tl_json_count(lines); i++) {
        const struct tl_json *line = tl_json_at(lines, i);
        const int32_t due_on = tl_tryton_day(line, "maturity_date");
        struct group group = group_of(batch, tl_tryton_number(line, "reconciliation"));

        if (due_on != TL_DATE_NONE && (i == 0 || due_on > record->due_on))
            record->due_on = due_on;
        lent_line_take(line, record, settling->shares);
        settling->line = tl_tryton_number(line, "id");
        settling->written_off_minor = 0;
        canceled = canceled || group_cancels(&group, settling->line);
        group_share(&group, share_take, settling);
        if (settling->written_off_minor > written_off_minor)
            written_off_minor = settling->written_off_minor;
        tl_mem_free(group.line);
    }
    if (canceled && record->open_minor == 0) {
        record->state = TL_BOOKS_VOID;
    } else if (written_off_minor > 0 && record->open_minor == 0) {
        record->state = TL_BOOKS_WRITTEN_OFF;
        record->open_minor = written_off_minor;
    }
}

static const char *state_read(const char *state, struct tl_books_record *record)
{
    if (strcmp(state, "cancelled") == 0)
        record->state = TL_BOOKS_VOID;
    else if (strcmp(state, "draft") == 0 || strcmp(state, "validated") == 0)
        record->state = TL_BOOKS_NOT_YET_DUE;
    else if (strcmp(state, "posted") != 0 && strcmp(state, "paid") != 0)
        return "an unknown state";
    return NULL;
}

static enum tl_status invoice_take(struct batch *batch, const struct tl_json *row)
{
    char id[ID_TEXT];
    char party[ID_TEXT];
    struct record_settler settling = {.invoice = tl_tryton_number(row, "id")};
    struct tl_books_record record =
        tl_books_record_of(TL_BOOKS_INVOICE, id_text(id, "", settling.invoice));
    enum tl_status status;

    record.fault = state_read(tl_tryton_text(row, "state"), &record);
    record.currency = tl_exact_currency(tl_tryton_text(row, "currency.code"));
    if (!tl_tryton_amount(row, "total_amount", record.currency, &record.total_minor) ||
        !tl_tryton_amount(row, "amount_to_pay", record.currency, &record.open_minor) ||
        record.total_minor == INT64_MIN || record.open_minor == INT64_MIN) {
        record.total_minor = record.open_minor = 0;
        record.fault = record.state == TL_BOOKS_POSTED ? ODD_AMOUNT : NULL;
    }
    if (sign_of(row, "total_amount") < 0) {
        record.kind = TL_BOOKS_CREDIT;
        record.total_minor = -record.total_minor;
        record.open_minor = -record.open_minor;
    }
    record.number = tl_tryton_text(row, "number");
    record.customer_id = id_text(party, "", tl_tryton_number(row, "party"));
    if (tl_tryton_flag(tl_json_get(row, "invoice_address."), "active"))
        address_read(&record, tl_json_get(row, "invoice_address."));
    record.po_number = tl_tryton_text(row, "reference");
    record.description = tl_tryton_text(row, "description");
    record.dated_on = tl_tryton_day(row, "invoice_date");
    record.shares = settling.shares = tl_json_array();
    if (record.state == TL_BOOKS_POSTED && record.fault == NULL)
        invoice_lines_take(batch, row, &record, &settling);
    /* Canceling frees its payments without stamping them.  Shares over its total have them read. */
    if (record.state == TL_BOOKS_VOID) {
        record.total_minor = 0;
        record.shares = NULL;
    }
    status = tl_books_found(batch->session, &record, batch->why);
    tl_json_free(settling.shares);
    return status;
}

/* People also write names in the description, and a number can reach the ledger.  A statement's
 * move has the number of its line there. */
static bool is_check_number(const struct tl_json *row, const char *text)
{
    return strcmp(tl_tryton_text(row, "move.journal.type"), "statement") != 0 && text[0] != '\0' &&
           strlen(text) <= 8 && text[strspn(text, "0123456789")] == '\0';
}

static void line_settle(const struct batch *batch, const struct tl_json *row,
                        const struct line *line, struct tl_books_record *record,
                        struct tl_json *shares)
{
    const int64_t reconciliation = tl_tryton_number(row, "reconciliation");
    struct group group = group_of(batch, reconciliation);
    char invoice[ID_TEXT];

    if (group_cancels(&group, line->id))
        record->state = TL_BOOKS_VOID;
    else if (reconciliation > 0 && group.usable)
        group_share(&group, share_take,
                    &(struct record_settler){.line = line->id, .shares = shares});
    else if (reconciliation == 0 && line->paid_on_invoice == 0)
        record->open_minor = record->total_minor;
    else if (line->lowers_minor > 0 && tl_exact_currency(tl_tryton_text(
                                           row, "invoice_payment.currency.code")) == line->currency)
        tl_books_share_add(shares,
                           (struct tl_books_share){id_text(invoice, "", line->paid_on_invoice),
                                                   record->total_minor});
    tl_mem_free(group.line);
}

/* An invoice's own lines, and a line that cancels another, show in those records. */
static bool is_told_elsewhere(const struct line *line, const struct tl_json *row)
{
    const bool reconciled = tl_tryton_number(row, "reconciliation") > 0;

    return line->of_invoice > 0 || line->lowers_minor == 0 || (reconciled && line->cancels > 0);
}

/* For a line whose amount cannot be read, so that its kind is still known. */
static int direction_of(const struct tl_json *row)
{
    const int second = sign_of(row, "amount_second_currency");

    return second != 0 ? -second : sign_of(row, "credit") - sign_of(row, "debit");
}

static enum tl_status line_take(struct batch *batch, const struct tl_json *row)
{
    const char *description = tl_tryton_text(row, "move.description");
    char id[ID_TEXT];
    char party[ID_TEXT];
    char invoice[ID_TEXT];
    struct tl_books_record record;
    struct tl_json *shares;
    struct line line;
    const bool readable = line_read(row, &line);
    enum tl_status status;

    if (!readable)
        line.lowers_minor = direction_of(row);
    if (is_told_elsewhere(&line, row))
        return TL_OK;
    if (line.lowers_minor > 0 && line.is_money) {
        record = tl_books_record_of(TL_BOOKS_PAYMENT, id_text(id, "", line.id));
        record.mark = description;
        record.number = is_check_number(row, description) ? description : NULL;
    } else {
        record = tl_books_record_of(line.lowers_minor > 0 ? TL_BOOKS_CREDIT : TL_BOOKS_INVOICE,
                                    id_text(id, TL_TRYTON_LINE_ID, line.id));
        record.number = tl_tryton_text(row, "move.number");
        record.due_on = tl_tryton_day(row, "maturity_date");
    }
    record.customer_id = id_text(party, "", tl_tryton_number(row, "party"));
    record.dated_on = tl_tryton_day(row, "date");
    record.currency = line.currency;
    record.total_minor = line.lowers_minor > 0 ? line.lowers_minor : -line.lowers_minor;
    record.shares = shares = tl_json_array();
    /* A write-off shows in its invoice, but was a record of its own while it was unreconciled. */
    if (line.is_write_off && tl_tryton_number(row, "reconciliation") > 0) {
        record = tl_books_record_of(record.kind, id);
        record.state = TL_BOOKS_DELETED;
    } else if (readable) {
        line_settle(batch, row, &line, &record, shares);
    } else {
        record.fault = ODD_AMOUNT;
        if (line.paid_on_invoice > 0)
            tl_books_share_add(
                shares, (struct tl_books_share){id_text(invoice, "", line.paid_on_invoice), 0});
    }
    status = tl_books_found(batch->session, &record, batch->why);
    tl_json_free(shares);
    return status;
}

static const struct {
    const char *model;
    const char *fields;
    const char *company; /* the field; NULL: all companies share the table */
    const char *clauses;
    enum tl_status (*take)(struct batch *batch, const struct tl_json *row);
} tables[TL_TRYTON_TABLES] = {
    {"party.party",
     ("code name email phone mobile lang.code replaced_by addresses.active addresses.invoice "
      "addresses.street addresses.city addresses.postal_code addresses.subdivision.code "
      "addresses.country.code"),
     NULL, "", party_take},
    {"account.invoice",
     ("number state party reference description invoice_date currency.code total_amount "
      "amount_to_pay lines_to_pay.maturity_date lines_to_pay.reconciliation "
      "lines_to_pay.invoice_payment lines_to_pay.debit lines_to_pay.credit "
      "lines_to_pay.currency.code lines_to_pay.amount_second_currency "
      "lines_to_pay.second_currency.code invoice_address.active invoice_address.street "
      "invoice_address.city invoice_address.postal_code invoice_address.subdivision.code "
      "invoice_address.country.code"),
     "company", "[\"type\", \"=\", \"out\"], ", invoice_take},
    {"account.move.line",
     (LINE_FIELDS " party date maturity_date move.number move.description "
                  "invoice_payment.currency.code"),
     "move.company", "[\"account.type.receivable\", \"=\", true], [\"party\", \"!=\", null], ",
     line_take}};

enum tl_status tl_tryton_records(struct tl_books_session *session, enum tl_tryton_table table,
                                 const char *clauses, int64_t *last, struct tl_why *why)
{
    struct batch batch = {session, tl_json_object(), why};
    struct tl_json *rows = NULL;
    TL_EMPTY_TEXT(company);
    enum tl_status status;

    if (tables[table].company != NULL)
        tl_text_set(&company, "[\"%s\", \"=\", %lld], ", tables[table].company,
                    strtoll(session->company_id, NULL, 10));
    TL_TEXT(domain, "[%s%s%s]", company, tables[table].clauses, clauses);
    status = tl_tryton_search(
        session,
        &(struct tl_tryton_search){tables[table].model, tables[table].fields, domain, PAGE}, &rows,
        why);
    if (status == TL_OK)
        status = groups_read(&batch, rows);
    *last = 0;
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        status = tables[table].take(&batch, tl_json_at(rows, i));
        *last = tl_tryton_number(tl_json_at(rows, i), "id");
    }
    tl_json_free(rows);
    tl_json_free(batch.groups);
    return status;
}

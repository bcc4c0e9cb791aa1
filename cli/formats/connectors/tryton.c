/* The connector for Tryton 6.0 to 8.2. */
#include "exact_json.h"
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"

#include "tl/base64.h"
#include "tl/basics.h"

static int64_t number_of(const char *id)
{
    return strtoll(id, NULL, 10);
}

/* *out is an array of one row, or of none. */
static enum tl_status row_read(struct tl_books_session *session, struct tl_tryton_search search,
                               int64_t id, struct tl_json **out, struct tl_why *why)
{
    char domain[60];

    TL_FORMAT(domain, "[[\"id\", \"=\", %" PRId64 "]]", id);
    search.domain = domain;
    return tl_tryton_search(session, &search, out, why);
}

/* *out has the rows of the session's company that also meet `clauses`, which begin with a comma. */
static enum tl_status rows_read(struct tl_books_session *session, struct tl_tryton_search search,
                                const char *clauses, struct tl_json **out, struct tl_why *why)
{
    TL_TEXT(domain, "[[\"company\", \"=\", %" PRId64 "]%s]", number_of(session->company_id),
            clauses);

    search.domain = domain;
    return tl_tryton_search(session, &search, out, why);
}
#define ROWS_OF(MODEL, FIELDS) ((struct tl_tryton_search){.model = (MODEL), .fields = (FIELDS)})

static void named_add(struct tl_json *out, const char *id, const struct tl_json *row)
{
    tl_json_add(out, TL_OBJECT(TL_STR("id", id), TL_STR("name", tl_tryton_text(row, "rec_name"))));
}

/* ---- the company ---- */

/* Every database has a company 1, so the id also says when that was made. */
static const char *company_id(char out[TL_TRYTON_VALUE], const struct tl_json *row)
{
    const struct tl_json *made = tl_json_get(row, "create_date");

    TL_FORMAT_INTO(out, TL_TRYTON_VALUE, "%" PRId64 "-%d-%02" PRId64 "%02" PRId64 "%02" PRId64,
                   tl_tryton_number(row, "id"), tl_tryton_day(row, "create_date"),
                   tl_json_get_int(made, "hour"), tl_json_get_int(made, "minute"),
                   tl_json_get_int(made, "second"));
    return out;
}

static enum tl_status companies(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why)
{
    struct tl_json *rows = NULL;
    char id[TL_TRYTON_VALUE];
    const enum tl_status status = tl_tryton_search(
        session, &(struct tl_tryton_search){"company.company", "rec_name create_date", "[]", 0},
        &rows, why);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        named_add(out, company_id(id, tl_json_at(rows, i)), tl_json_at(rows, i));
    tl_json_free(rows);
    return status;
}

/* Tryton hides the records of a company that its user is not in, so all would look deleted. */
static enum tl_status company_check(struct tl_books_session *session, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    char id[TL_TRYTON_VALUE];
    enum tl_status status;

    if (tl_json_get(session->notes, "company") != NULL)
        return TL_OK;
    status = rows_read(session,
                       (struct tl_tryton_search){.model = "account.period",
                                                 .fields = "company.create_date company.rec_name "
                                                           "company.currency.code",
                                                 .limit = 1},
                       "", &rows, why);
    if (status == TL_OK && strcmp(company_id(id, tl_json_get(tl_json_at(rows, 0), "company.")),
                                  session->company_id) != 0)
        status = tl_why_set(why, TL_ERR_DENIED,
                            "the Tryton user does not see this company's periods; make it the "
                            "user's current company, and check the database's name");
    if (status == TL_OK)
        tl_json_set(tl_books_notes(session), "company",
                    tl_json_keep(tl_json_get(tl_json_at(rows, 0), "company.")));
    tl_json_free(rows);
    return status;
}

static enum tl_status lock_read(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why)
{
    struct tl_json *rows = NULL;
    const enum tl_status status =
        rows_read(session, ROWS_OF("account.period", "end_date"),
                  ", [\"type\", \"=\", \"standard\"], [\"state\", \"!=\", \"open\"]", &rows, why);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++)
        if (tl_tryton_day(tl_json_at(rows, i), "end_date") > tl_json_get_int(out, "locked_until"))
            tl_json_set_int(out, "locked_until", tl_tryton_day(tl_json_at(rows, i), "end_date"));
    tl_json_free(rows);
    return status;
}

static enum tl_status company(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why)
{
    struct tl_json *accounts = tl_json_array();
    struct tl_json *rows = NULL;
    enum tl_status status = company_check(session, why);
    const struct tl_json *own = tl_json_get(session->notes, "company");

    TL_SET(out, TL_STR("name", tl_tryton_text(own, "rec_name")),
           TL_INT("currency", tl_exact_currency(tl_tryton_text(own, "currency.code"))),
           TL_TREE("accounts", accounts));
    if (status == TL_OK)
        status = rows_read(session, ROWS_OF("account.invoice.payment.method", "rec_name"),
                           ", [\"active\", \"=\", true]", &rows, why);
    for (size_t i = 0; status == TL_OK && i < tl_json_count(rows); i++) {
        char id[24];

        TL_FORMAT(id, "%" PRId64, tl_tryton_number(tl_json_at(rows, i), "id"));
        named_add(accounts, id, tl_json_at(rows, i));
    }
    tl_json_free(rows);
    return status == TL_OK ? lock_read(session, out, why) : status;
}

/* ---- reading ---- */

/* A record's own stamp misses what happens to its addresses, lines and payments. */
static void changed_write(char *out, size_t cap, enum tl_tryton_table table, int64_t since_s)
{
    static const char *const stamps[TL_TRYTON_TABLES][7] = {
        {"create_date", "write_date", "addresses.create_date", "addresses.write_date",
         "contact_mechanisms.create_date", "contact_mechanisms.write_date"},
        {"create_date", "write_date", "move.lines.write_date", "payment_lines.write_date",
         "move.lines.invoice_payments.write_date"},
        {"create_date", "write_date", "move.write_date", "invoice_payments.write_date"}};
    char time[TL_TRYTON_VALUE];
    size_t len = (size_t)snprintf(out, cap, "[\"OR\"");

    (void)tl_tryton_time_text(time, since_s);
    for (size_t i = 0; stamps[table][i] != NULL; i++)
        len += (size_t)snprintf(out + len, cap - len, ", [\"%s\", \">=\", %s]", stamps[table][i],
                                time);
    TL_FORMAT_INTO(out + len, cap - len, "]");
}

static void open_write(char *out, size_t cap, enum tl_tryton_table table, int32_t money_from)
{
    char day[TL_TRYTON_VALUE];

    (void)tl_tryton_day_text(day, money_from);
    if (table == TL_TRYTON_PARTIES)
        TL_FORMAT_INTO(out, cap, "[]");
    else if (table == TL_TRYTON_INVOICES)
        TL_FORMAT_INTO(out, cap,
                       "[\"OR\", [\"state\", \"=\", \"posted\"], [\"invoice_date\", \">=\", %s]]",
                       day);
    else
        TL_FORMAT_INTO(out, cap,
                       "[\"OR\", [\"reconciliation\", \"=\", null], [\"move.date\", \">=\", %s]]",
                       day);
}

static enum tl_status page(struct tl_books_session *session, struct tl_books_page *page,
                           struct tl_why *why)
{
    const enum tl_tryton_table table = (enum tl_tryton_table)page->listing;
    char clauses[TL_TRYTON_TEXT];
    const size_t len = (size_t)snprintf(clauses, sizeof clauses, "[\"id\", \">\", %" PRId64 "], ",
                                        number_of(page->position));
    enum tl_status status = company_check(session, why);
    int64_t last = 0;

    if (page->since_s != 0)
        changed_write(clauses + len, sizeof clauses - len, table, page->since_s);
    else
        open_write(clauses + len, sizeof clauses - len, table, page->money_from);
    if (status == TL_OK)
        status = tl_tryton_records(session, table, clauses, &last, why);
    if (last > 0)
        TL_FORMAT(page->next, "%" PRId64, last);
    return status;
}

/* A draft can turn from an invoice into a credit note, so one of another kind counts as deleted. */
static enum tl_status get(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why)
{
    const bool is_line = strncmp(id, TL_TRYTON_LINE_ID, strlen(TL_TRYTON_LINE_ID)) == 0;
    const enum tl_tryton_table table = kind == TL_BOOKS_CUSTOMER             ? TL_TRYTON_PARTIES
                                       : kind == TL_BOOKS_PAYMENT || is_line ? TL_TRYTON_LINES
                                                                             : TL_TRYTON_INVOICES;
    struct tl_books_record gone = tl_books_record_of(kind, id);
    enum tl_status status = company_check(session, why);
    char clause[60];
    int64_t last;

    TL_FORMAT(clause, "[\"id\", \"=\", %" PRId64 "]",
              number_of(is_line ? id + strlen(TL_TRYTON_LINE_ID) : id));
    if (status == TL_OK)
        status = tl_tryton_records(session, table, clause, &last, why);
    if (status != TL_OK || (tl_json_count(session->found) > 0 &&
                            tl_books_record_read(tl_json_at(session->found, 0)).kind == kind))
        return status;
    tl_json_free(session->found);
    session->found = NULL;
    gone.state = TL_BOOKS_DELETED;
    return tl_books_found(session, &gone, why);
}

static enum tl_status find(struct tl_books_session *session, const struct tl_books_payment *payment,
                           struct tl_why *why)
{
    struct tl_json *all;
    enum tl_status status = company_check(session, why);
    int64_t last;
    TL_TEXT(clause, "[\"move.description\", \"=\", \"%s\"]", payment->mark);

    if (status == TL_OK)
        status = tl_tryton_records(session, TL_TRYTON_LINES, clause, &last, why);
    all = session->found;
    session->found = NULL;
    for (size_t i = 0; status == TL_OK && i < tl_json_count(all); i++) {
        const struct tl_books_record record = tl_books_record_read(tl_json_at(all, i));

        if (record.kind == TL_BOOKS_PAYMENT &&
            (record.state == TL_BOOKS_POSTED || record.state == TL_BOOKS_UNREADABLE))
            status = tl_books_found(session, &record, why);
    }
    tl_json_free(all);
    return status;
}

/* Tryton prints ODT, unless its invoice report is set to PDF. */
static enum tl_status document(struct tl_books_session *session, const char *invoice_id,
                               struct tl_books_document *out, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    char clauses[100];
    struct tl_bytes text;
    enum tl_status status;

    TL_FORMAT(clauses,
              ", [\"id\", \"=\", %" PRId64 "], [\"invoice_report_format\", \"=\", \"pdf\"]",
              number_of(invoice_id));
    status =
        rows_read(session, ROWS_OF("account.invoice", "invoice_report_cache"), clauses, &rows, why);
    text = tl_bytes_str(
        tl_json_get_str(tl_json_get(tl_json_at(rows, 0), "invoice_report_cache"), "base64"));
    if (status == TL_OK && text.len > 0) {
        struct tl_buf joined = tl_buf(tl_mem_new(text.len, 1), text.len);

        for (size_t i = 0; i < text.len; i++)
            tl_buf_put(&joined, text.ptr + i, text.ptr[i] == '\n' ? 0 : 1);
        out->pdf.bytes = tl_mem_new(text.len, 1);
        if (!tl_base64_read(out->pdf.bytes, text.len, tl_buf_bytes(&joined), &out->pdf.len))
            status = tl_why_set(why, TL_ERR_ENCODING, "Tryton sent a damaged PDF");
        tl_mem_free(joined.ptr);
    }
    tl_json_free(rows);
    return status;
}

/* ---- writing ---- */

struct wizard {
    const char *name;
    const char *model;
    int64_t id;
    const char *data;
    const char *state;
};

/* Each of these wizards does its work in one transaction.  Tryton removes its old sessions. */
static enum tl_status wizard_run(struct tl_books_session *session, const struct wizard *wizard,
                                 struct tl_json **out, struct tl_why *why)
{
    char method[100];
    char arguments[TL_TRYTON_TEXT] = "";
    struct tl_tryton_call call = {method, arguments, wizard->model, wizard->id, false};
    int64_t number = 0;
    enum tl_status status;

    TL_FORMAT(method, "wizard.%s.create", wizard->name);
    status = tl_tryton_call(session, &call, out, why);
    if (status != TL_OK)
        return status;
    (void)tl_json_number(tl_json_at(*out, 0), &number);
    tl_json_free(*out);
    TL_FORMAT(method, "wizard.%s.execute", wizard->name);
    TL_FORMAT(arguments, "%" PRId64 ", %s, \"%s\"", number, wizard->data, wizard->state);
    call.writes = true;
    return tl_tryton_call(session, &call, out, why);
}

/* Later versions' forms have more fields.  Tryton fails on one that is missing or unknown. */
static enum tl_status form_has(struct tl_books_session *session, const char *form,
                               const char *field, bool *has, struct tl_why *why)
{
    struct tl_json *fields = NULL;
    enum tl_status status;
    TL_TEXT(method, "model.%s.fields_get", form);

    status = tl_tryton_call(session, &(struct tl_tryton_call){.method = method, .arguments = ""},
                            &fields, why);
    *has = tl_json_get(fields, field) != NULL;
    tl_json_free(fields);
    return status;
}

/* Tryton's refusals are sentences in the user's language, so the usual causes are checked first. */
static enum tl_status payment_judge(struct tl_books_session *session,
                                    const struct tl_books_payment *payment,
                                    const struct tl_json *invoice, enum tl_books_refusal *refusal,
                                    struct tl_why *why)
{
    struct tl_json *periods = NULL;
    struct tl_json *methods = NULL;
    char day[TL_TRYTON_VALUE];
    int64_t open_minor = 0;
    enum tl_status status;
    TL_TEXT(clauses,
            ", [\"state\", \"=\", \"open\"], [\"start_date\", \"<=\", %s], "
            "[\"end_date\", \">=\", %s]",
            tl_tryton_day_text(day, payment->paid_on), day);

    status = rows_read(session, ROWS_OF("account.period", "state"), clauses, &periods, why);
    if (status == TL_OK)
        status = row_read(session, ROWS_OF("account.invoice.payment.method", "active"),
                          number_of(payment->account_id), &methods, why);
    if (invoice != NULL &&
        tl_exact_currency(tl_tryton_text(invoice, "currency.code")) != payment->currency)
        *refusal = TL_BOOKS_OTHER_CURRENCY;
    else if (!tl_tryton_amount(invoice, "amount_to_pay", payment->currency, &open_minor) ||
             open_minor < payment->amount_minor)
        *refusal = TL_BOOKS_MORE_THAN_OWED;
    else if (tl_json_count(periods) == 0)
        *refusal = TL_BOOKS_LOCKED_PERIOD;
    else if (!tl_tryton_flag(tl_json_at(methods, 0), "active"))
        *refusal = TL_BOOKS_WRONG_ACCOUNT;
    tl_json_free(periods);
    tl_json_free(methods);
    return status;
}

static bool is_canceled(const struct tl_json *line, const struct tl_json *invoice)
{
    const struct tl_json *own = tl_json_get(invoice, "lines_to_pay.");
    const int64_t reconciliation = tl_tryton_number(line, "reconciliation");

    TL_EACH_ITEM (item, own)
        if (tl_tryton_number(item, "reconciliation") == reconciliation)
            return false;
    return reconciliation > 0;
}

/* A canceled payment stays linked to its invoice, and counts when Tryton checks that the payments
 * do not exceed the total.  Tryton removes such links itself, but only once the invoice is paid. */
static enum tl_status canceled_unlink(struct tl_books_session *session,
                                      const struct tl_json *invoice, struct tl_why *why)
{
    const struct tl_json *lines = tl_json_get(invoice, "payment_lines.");
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK && i < tl_json_count(lines); i++) {
        struct tl_json *result = NULL;
        char arguments[120];

        if (!is_canceled(tl_json_at(lines, i), invoice))
            continue;
        TL_FORMAT(arguments, "[%" PRId64 "], {\"payment_lines\": [[\"remove\", [%" PRId64 "]]]}",
                  tl_tryton_number(invoice, "id"), tl_tryton_number(tl_json_at(lines, i), "id"));
        status = tl_tryton_call(session,
                                &(struct tl_tryton_call){.method = "model.account.invoice.write",
                                                         .arguments = arguments},
                                &result, why);
        tl_json_free(result);
    }
    return status;
}

/* The answer "partial" makes Tryton refuse an overpayment, and write nothing off. */
static enum tl_status payment_post(struct tl_books_session *session,
                                   const struct tl_books_payment *payment,
                                   const struct tl_json *invoice, struct tl_why *why)
{
    struct tl_json *result = NULL;
    char day[TL_TRYTON_VALUE];
    char payee[40] = "";
    bool has_payee;
    enum tl_status status =
        form_has(session, "account.invoice.pay.start", "payee", &has_payee, why);

    if (status != TL_OK)
        return status;
    if (has_payee)
        TL_FORMAT(payee, "\"payee\": %" PRId64 ", ", tl_tryton_number(invoice, "party"));
    TL_TEXT(data,
            "{\"start\": {%s\"amount\": {\"__class__\": \"Decimal\", \"decimal\": \"%s\"}, "
            "\"currency\": %" PRId64 ", \"payment_method\": %" PRId64
            ", \"date\": %s, \"description\": \"%s\"}, \"ask\": {\"type\": \"partial\"}}",
            payee, TL_MONEY(payment->amount_minor, payment->currency, TL_MONEY_PLAIN),
            tl_tryton_number(invoice, "currency.id"), number_of(payment->account_id),
            tl_tryton_day_text(day, payment->paid_on), payment->mark);
    status = wizard_run(session,
                        &(struct wizard){"account.invoice.pay", "account.invoice",
                                         number_of(payment->invoice_id), data, "pay"},
                        &result, why);
    tl_json_free(result);
    return status;
}

static enum tl_status pay(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *rows = NULL;
    enum tl_status status = company_check(session, why);

    *refusal = number_of(payment->invoice_id) > 0 ? TL_BOOKS_ACCEPTED : TL_BOOKS_OTHER_REFUSAL;
    if (status == TL_OK && *refusal == TL_BOOKS_ACCEPTED)
        status = row_read(session,
                          ROWS_OF("account.invoice",
                                  "currency.code amount_to_pay payment_lines.reconciliation "
                                  "lines_to_pay.reconciliation party"),
                          number_of(payment->invoice_id), &rows, why);
    if (status == TL_OK && *refusal == TL_BOOKS_ACCEPTED)
        status = payment_judge(session, payment, tl_json_at(rows, 0), refusal, why);
    if (status == TL_OK && *refusal == TL_BOOKS_ACCEPTED)
        status = canceled_unlink(session, tl_json_at(rows, 0), why);
    if (status == TL_OK && *refusal == TL_BOOKS_ACCEPTED)
        status = payment_post(session, payment, tl_json_at(rows, 0), why);
    tl_json_free(rows);
    return tl_books_refusal_of(status, refusal);
}

/* Tryton asks whether to date the cancellation of a move in a closed period today, and since 7.0
 * whether to cancel a move that comes from an invoice, as each of its payments does. */
static enum tl_status question_answer(struct tl_books_session *session, const struct tl_json *error,
                                      int64_t move, struct tl_why *why)
{
    const char *asked = tl_json_chars(tl_json_at(tl_json_at(error, 1), 0));
    struct tl_json *result = NULL;
    char name[60];
    TL_EMPTY_TEXT(arguments);
    enum tl_status status;

    TL_FORMAT(name, "account.move,%" PRId64 ".cancel", move);
    if (asked == NULL || (strcmp(asked, name) != 0 &&
                          !(tl_books_is_id(asked) && tl_ends_with(asked, ".cancel_invoice_move"))))
        return TL_ERR_CONFLICT;
    tl_text_set(&arguments, "[{\"user\": %" PRId64 ", \"name\": \"%s\"}]",
                tl_json_get_int(session->notes, "user"), asked);
    status = tl_tryton_call(
        session,
        &(struct tl_tryton_call){.method = "model.res.user.warning.create", .arguments = arguments},
        &result, why);
    tl_json_free(result);
    if (status != TL_ERR_CONFLICT)
        return status;
    /* Later versions keep that table from users, and have a method for it. */
    tl_text_set(&arguments, "\"%s\", false", asked);
    status = tl_tryton_call(
        session,
        &(struct tl_tryton_call){.method = "model.res.user.warning.skip", .arguments = arguments},
        &result, why);
    tl_json_free(result);
    return status;
}

static enum tl_status move_cancel(struct tl_books_session *session, int64_t move,
                                  struct tl_why *why)
{
    struct wizard wizard = {"account.move.cancel", "account.move", move,
                            "{\"default\": {\"description\": null}}", "cancel"};
    struct tl_json *result = NULL;
    bool has_reversal;
    enum tl_status status =
        form_has(session, "account.move.cancel.default", "reversal", &has_reversal, why);

    if (has_reversal)
        wizard.data = "{\"default\": {\"description\": null, \"reversal\": true}}";
    if (status == TL_OK)
        status = wizard_run(session, &wizard, &result, why);
    for (unsigned asked = 0; asked < 2 && status == TL_ERR_CONFLICT &&
                             (status = question_answer(session, result, move, why)) == TL_OK;
         asked++) {
        tl_json_free(result);
        status = wizard_run(session, &wizard, &result, why);
    }
    tl_json_free(result);
    return status;
}

/* The payment stays on its invoice between the two steps, so a repeat finishes the work. */
static enum tl_status line_reverse(struct tl_books_session *session, const struct tl_json *line,
                                   enum tl_books_refusal *refusal, struct tl_why *why)
{
    const int64_t reconciliation = tl_tryton_number(line, "reconciliation");
    struct tl_json *result = NULL;
    bool own = true;
    enum tl_status status =
        reconciliation > 0 ? tl_tryton_group_is_own(session, reconciliation, &own, why) : TL_OK;

    if (!own) {
        *refusal = TL_BOOKS_RECONCILED;
        return status;
    }
    if (status == TL_OK && reconciliation > 0)
        status = wizard_run(session,
                            &(struct wizard){"account.move.unreconcile_lines", "account.move.line",
                                             tl_tryton_number(line, "id"), "{}", "unreconcile"},
                            &result, why);
    tl_json_free(result);
    return status == TL_OK ? move_cancel(session, tl_tryton_number(line, "move"), why) : status;
}

/* Tryton dates a cancellation itself. */
static enum tl_status reverse(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why)
{
    struct tl_json *payment = NULL;
    struct tl_json *rows = NULL;
    enum tl_status status = tl_books_get(session, TL_BOOKS_PAYMENT, id, &payment, why);

    (void)day;
    *refusal = TL_BOOKS_ACCEPTED;
    if (status == TL_OK && tl_books_record_read(payment).state == TL_BOOKS_POSTED)
        status = row_read(session, ROWS_OF("account.move.line", "move reconciliation"),
                          number_of(id), &rows, why);
    if (status == TL_OK && tl_json_count(rows) > 0)
        status = line_reverse(session, tl_json_at(rows, 0), refusal, why);
    if (status == TL_ERR_CONFLICT)
        tl_warn(session->listener, NULL,
                "Tryton refuses a reversal; check that the user's group has "
                "the actions Unreconcile Lines and Cancel Moves");
    tl_json_free(rows);
    tl_json_free(payment);
    return tl_books_refusal_of(status, refusal);
}

const struct tl_connector tl_connector_tryton = {.name = "tryton",
                                                 .title = "Tryton",
                                                 .sign_in = TL_BOOKS_PASSWORD,
                                                 .poll_minutes = 5,
                                                 .full_listings = TL_TRYTON_TABLES,
                                                 .change_listings = TL_TRYTON_TABLES,
                                                 .companies = companies,
                                                 .company = company,
                                                 .page = page,
                                                 .get = get,
                                                 .find = find,
                                                 .pay = pay,
                                                 .reverse = reverse,
                                                 .document = document};

/* An agency uploads the payments that it received, and their reversals. */
#include "private.h"

#include "base/currency.h"
#include "base/decimal.h"
#include "base/mem.h"
#include "base/today.h"
#include "base/words.h"
#include "intake/table.h"
#include "mapping/column_role.h"
#include "mapping/headings.h"
#include "pipeline/result_when.h"

/* Each waits for its own block, while a person waits for all. */
#define ROWS_MAX 2000u

static const struct tl_column head_columns[] = {TL_GUEST_UPLOAD_COLUMNS("recorded")};
static const struct tl_shape shape = {"guest.payments", "Payments",
                                      TL_GUEST_UPLOAD_SECTIONS(head_columns)};

/* ---- reading ---- */

struct row {
    size_t line;
    char *cell[TL_PAID_ROLES];
};

struct payment_file_reader {
    struct tl_guest_upload u;
    struct tl_headings header;
    const struct tl_currency *currency; /* that the heading of the amounts names, or NULL */
    bool has_header;
    struct row *row;
    size_t rows;
    size_t cap;
    int64_t unreadable;
    struct tl_json *seen; /* how often the file has had each row so far */
    int64_t recorded;
    int64_t known;
};

static size_t names(void *host, const struct tl_csv_row *row)
{
    (void)host;
    return tl_headings_read(TL_OF_PAYMENTS, row).known;
}

static enum tl_status take_header(struct payment_file_reader *r, const struct tl_csv_row *row)
{
    const struct tl_headings *h = &r->header;

    r->has_header = true;
    r->header = tl_headings_read(TL_OF_PAYMENTS, row);
    /* Other roles take their first column: an export has the id after the account number. */
    for (uint32_t role = TL_PAID_DATE; role <= TL_PAID_AMOUNT; role++)
        if (h->of[role].rival != TL_NO_COLUMN)
            return tl_why_set(r->u.v.why, TL_ERR_USAGE, "two columns could be the %s; remove one",
                              tl_heading_key(TL_OF_PAYMENTS, role));
    for (size_t i = 0; i < row->count; i++) {
        const uint32_t role = tl_heading_read(TL_OF_PAYMENTS, row->field[i]).role;

        tl_guest_upload_column(&r->u, row->field[i],
                               role != TL_NO_ROLE && h->of[role].column == i
                                   ? tl_heading_key(TL_OF_PAYMENTS, role)
                                   : "not used");
    }
    if (!tl_headings_has(h, TL_PAID_ACCOUNT) || !tl_headings_has(h, TL_PAID_AMOUNT) ||
        !tl_headings_has(h, TL_PAID_DATE))
        return tl_why_set(r->u.v.why, TL_ERR_USAGE,
                          "the file needs the columns Account number, Amount and Date");
    r->currency = tl_heading_currency(row->field[h->of[TL_PAID_AMOUNT].column]);
    return TL_OK;
}

static char *cell_of(const struct tl_csv_row *row, size_t column)
{
    uint8_t room[4u * TL_NAME_MAX];
    struct tl_buf buf = tl_buf(room, sizeof room);

    if (column < row->count)
        (void)tl_word_clean(&buf, row->field[column]);
    return tl_mem_copy((const char *)room, buf.len);
}

static enum tl_status take_row(void *host, const struct tl_csv_row *row)
{
    struct payment_file_reader *r = host;

    if (!r->has_header)
        return take_header(r, row);
    if (r->rows == ROWS_MAX)
        return tl_why_set(r->u.v.why, TL_ERR_LIMIT, "a file may have %u payments; divide it",
                          ROWS_MAX);
    r->row = tl_mem_grow(r->row, &r->cap, r->rows + 1u, sizeof *r->row);
    r->row[r->rows].line = row->line;
    for (size_t role = 0; role < TL_PAID_ROLES; role++)
        r->row[r->rows].cell[role] = cell_of(row, r->header.of[role].column);
    r->rows++;
    return TL_OK;
}

static enum tl_status take_bad(void *host, const struct tl_csv_row *row, const char *reason)
{
    struct payment_file_reader *r = host;

    r->unreadable++;
    tl_guest_upload_problem(&r->u, row->line, NULL, "%s", reason);
    return TL_OK;
}

static enum tl_status file_read(struct payment_file_reader *r)
{
    const struct tl_table_wants wants = {
        .sheet = r->u.sheet, .encoding = r->u.encoding, .listener = &r->u.listener, .names = names};
    struct tl_notation dates = {0};
    enum tl_status status = tl_table_read(
        r->u.spool.path, &wants, &(struct tl_csv_sink){take_row, take_bad, r}, NULL, r->u.v.why);

    if (status == TL_OK && r->rows == 0)
        status = tl_why_set(r->u.v.why, TL_ERR_USAGE, "the file has no payments");
    if (status != TL_OK)
        return tl_guest_upload_unreadable(&r->u, status);
    for (size_t i = 0; i < r->rows; i++)
        tl_result_dates_add(&dates, tl_bytes_str(r->row[i].cell[TL_PAID_DATE]), r->row[i].line,
                            r->u.order);
    return tl_result_dates_check(&dates, r->u.order, r->u.v.why) == TL_OK
               ? TL_OK
               : tl_why_field(r->u.v.why, TL_ERR_USAGE, "date_order",
                              "some of the file's dates have the day first, and others may not; "
                              "check them, and say which is first");
}

/* ---- one row ---- */

struct money {
    int32_t on;
    int64_t minor; /* above zero */
    bool reversal;
    enum tl_reversal_reason reason;
    enum tl_pay_method method;
    const char *ref; /* NULL: the row has none */
    int64_t nth;     /* among the file's rows that say the same, from 1 */
};

static enum tl_status kind_read(struct money *m, const char *text, struct tl_why *why)
{
    const struct tl_bytes word = tl_bytes_str(text);

    m->reason = tl_name_has_word(word, "chargeback")              ? TL_REVERSAL_CHARGEBACK
                : tl_name_has_word(word, "error|void|correction") ? TL_REVERSAL_ERROR
                                                                  : TL_REVERSAL_BOUNCED;
    if (tl_name_has_word(word, "reversal|reversed|return|returned|nsf|bounced|chargeback|error|"
                               "void|correction"))
        m->reversal = true;
    else if (text[0] != '\0' && !tl_name_only_words(word, "payment|pmt|paid|pay"))
        return tl_why_set(why, TL_ERR_USAGE, "the type '%s' is neither payment nor reversal",
                          TL_BRIEF(40, text));
    return TL_OK;
}

static enum tl_pay_method method_of(const char *text)
{
    static const char *const words[] = {
        "", "cash", "transfer|wire", "ach|echeck", "card|visa|mastercard|amex", "check|chk|order"};

    for (size_t i = 1; i < TL_COUNT(words); i++)
        if (tl_name_has_word(tl_bytes_str(text), words[i]))
            return (enum tl_pay_method)i;
    return (enum tl_pay_method)0;
}

static enum tl_status amount_read(struct money *m, const struct row *row,
                                  const struct tl_currency *of_heading, uint16_t number,
                                  struct tl_why *why)
{
    const struct tl_currency *currency = tl_currency_numbered(number);
    const struct tl_bytes text = tl_bytes_str(row->cell[TL_PAID_AMOUNT]);
    const struct tl_bytes code = tl_bytes_str(row->cell[TL_PAID_CURRENCY]);
    const struct tl_currency *beside = tl_currency_in(text);
    struct tl_decimal_style style = {.point = '.', .group = ',', .credit = true};

    if (currency == NULL || (code.len > 0 && tl_currency_find(code) != currency) ||
        (beside != NULL && beside != currency) || (of_heading != NULL && of_heading != currency))
        return tl_why_set(why, TL_ERR_USAGE, "the account is in another currency");
    style.exponent = currency->decimals;
    if (tl_decimal_parse(text, &style, &m->minor) != TL_OK || m->minor == 0 ||
        m->minor > TL_AMOUNT_MAX || m->minor < -TL_AMOUNT_MAX)
        return tl_why_set(why, TL_ERR_USAGE, "'%s' is not an amount like 1,500.00",
                          TL_BRIEF(40, row->cell[TL_PAID_AMOUNT]));
    m->reversal = m->reversal || m->minor < 0;
    m->minor = m->minor < 0 ? -m->minor : m->minor;
    return TL_OK;
}

static enum tl_status money_read(struct payment_file_reader *r, const struct row *row,
                                 const struct tl_guest_account *account, struct money *m)
{
    struct tl_result_when when = {.date = TL_DATE_NONE};
    struct tl_why *why = r->u.v.why;
    enum tl_status status = kind_read(m, row->cell[TL_PAID_KIND], why);

    if (status == TL_OK)
        status = amount_read(m, row, r->currency, account->currency, why);
    if (status == TL_OK &&
        tl_result_when_add(&when, tl_bytes_str(row->cell[TL_PAID_DATE]), r->u.order, why) != TL_OK)
        status = TL_ERR_USAGE;
    if (status == TL_OK && (when.date == TL_DATE_NONE || when.date > tl_today_anywhere()))
        status = tl_why_set(why, TL_ERR_USAGE, "the date is missing or in the future");
    if (status != TL_OK)
        return status;
    m->on = when.date;
    m->method = method_of(row->cell[TL_PAID_METHOD]);
    m->ref = row->cell[TL_PAID_REFERENCE][0] != '\0' ? row->cell[TL_PAID_REFERENCE] : NULL;
    TL_TEXT(key, "%s %" PRId64 " %d %d %.100s", account->id, m->minor, (int)m->on, m->reversal,
            row->cell[TL_PAID_REFERENCE]);
    m->nth = tl_json_get_int(r->seen, key) + 1;
    tl_json_set_int(r->seen, key, m->nth);
    return TL_OK;
}

/* A row without a reference is known if the guest has recorded as many such payments, also by
 * hand, as the file has had so far. */
static enum tl_status is_known(const struct tl_json *payments, const struct money *m, bool *known,
                               struct tl_why *why)
{
    struct tl_guest_payment one;
    int64_t equal = 0;

    for (size_t at = 0; tl_guest_payment_next(payments, &at, &one);) {
        const bool same = one.amount_minor == m->minor && one.paid_on == m->on;

        if (m->ref != NULL && strcmp(one.name, m->ref) == 0 && !same)
            return tl_why_set(why, TL_ERR_CONFLICT,
                              "you have recorded another amount or day under this reference");
        equal += same && (m->ref == NULL || strcmp(one.name, m->ref) == 0);
    }
    *known = equal >= (m->ref != NULL ? 1 : m->nth);
    return TL_OK;
}

/* Of several equal payments, a reversal without a reference takes the last. */
static enum tl_status reversed_find(const struct tl_json *payments, const struct money *m,
                                    struct tl_guest_payment *out, bool *known, struct tl_why *why)
{
    struct tl_guest_payment one;
    int64_t done = 0;

    for (size_t at = 0; tl_guest_payment_next(payments, &at, &one);) {
        if (one.amount_minor != m->minor || one.paid_on > m->on ||
            (m->ref != NULL && strcmp(one.name, m->ref) != 0))
            continue;
        if (one.reversed_on == TL_DATE_NONE)
            *out = one;
        else
            done += m->ref != NULL || one.reversed_on == m->on;
    }
    *known = done >= (m->ref != NULL ? 1 : m->nth);
    return *known || out->name != NULL
               ? TL_OK
               : tl_why_set(why, TL_ERR_NOT_FOUND,
                            "you have recorded no payment with this amount%s to reverse",
                            m->ref != NULL ? " and reference" : "");
}

static enum tl_status send_money(const struct payment_file_reader *r,
                                 const struct tl_guest_account *account, const struct money *m,
                                 const struct tl_guest_payment *reversed)
{
    const struct tl_target target = {.name = account->id, .on = {true, m->on}, .ref = m->ref};
    struct tl_sink *tree = tl_sink_tree();
    enum tl_status status =
        m->reversal
            ? tl_guest_payment_reverse(
                  &r->u.v, (struct tl_pay_reverse_request){.target = target, .reason = m->reason},
                  reversed, tree)
            : tl_guest_payment_record(&r->u.v,
                                      (struct tl_pay_request){.target = target,
                                                              .amount.minor = m->minor,
                                                              .method = m->method},
                                      tree);

    if (status == TL_ERR_PARTIAL && r->u.v.why->text[0] == '\0')
        status = TL_OK; /* it was flagged, and counts */
    if (status == TL_ERR_REFUSED && r->u.v.why->text[0] == '\0')
        (void)tl_why_set(
            r->u.v.why, status, "%s",
            tl_json_get_str(tl_json_at(tl_json_get(tl_sink_tree_value(tree), "entries"), 0),
                            "reason"));
    tl_sink_free(tree);
    return status;
}

static void add_to_total(struct payment_file_reader *r, uint16_t currency, const struct money *m)
{
    struct tl_json *head = r->u.head;

    if (tl_json_get_int_or(head, "currency", currency) != currency) {
        tl_json_set(head, "amount_minor", tl_json_null());
        return;
    }
    if (tl_json_get(head, "currency") != NULL && tl_json_is_null(tl_json_get(head, "amount_minor")))
        return; /* the file has several currencies */
    tl_json_set_int(head, "currency", currency);
    tl_json_set_int(head, "amount_minor",
                    tl_json_get_int(head, "amount_minor") + (m->reversal ? -m->minor : m->minor));
}

/* A preview has not recorded the file's earlier payments, which a later row may reverse. */
static bool reverses_own_row(struct payment_file_reader *r, const struct tl_guest_account *account,
                             const struct money *m, bool known)
{
    int64_t waiting;
    TL_TEXT(key, "%s %" PRId64, account->id, m->minor);

    waiting = tl_json_get_int(r->seen, key);
    if (!r->u.preview || known || (m->reversal && waiting == 0))
        return false;
    tl_json_set_int(r->seen, key, waiting + (m->reversal ? -1 : 1));
    return m->reversal;
}

static void warn_of_excess(struct payment_file_reader *r, const struct row *row,
                           const struct tl_guest_account *account, const struct money *m)
{
    char excess[TL_WHY_MAX];

    if (m->reversal || !tl_guest_payment_exceeds(&r->u.v, account, m->minor, excess))
        return;
    TL_TEXT(text, "line %zu: %s", row->line, excess);
    tl_guest_warn(r->u.warnings, text);
}

static enum tl_status row_record(struct payment_file_reader *r, const struct row *row)
{
    const struct tl_guest_view *v = &r->u.v;
    struct tl_guest_payment reversed = {.name = NULL};
    struct tl_guest_account account;
    struct tl_json *payments = NULL;
    struct money m = {.ref = NULL};
    bool known = false;
    enum tl_status status = tl_guest_account_find(v, row->cell[TL_PAID_ACCOUNT], &account);

    if (status == TL_OK)
        status = money_read(r, row, &account, &m);
    if (status == TL_OK) {
        payments = tl_guest_payments_of(v, &account);
        status = m.reversal ? reversed_find(payments, &m, &reversed, &known, v->why)
                            : is_known(payments, &m, &known, v->why);
        if (reverses_own_row(r, &account, &m, known))
            status = TL_OK;
    }
    if (status == TL_OK && !known)
        warn_of_excess(r, row, &account, &m);
    if (status == TL_OK && !known && !r->u.preview)
        status = send_money(r, &account, &m, &reversed);
    if (status == TL_OK) {
        *(known ? &r->known : &r->recorded) += 1;
        add_to_total(r, account.currency, &m);
    }
    tl_json_free(payments);
    tl_guest_account_free(&account);
    return status;
}

static enum tl_status record_all(struct payment_file_reader *r)
{
    struct tl_why *why = r->u.v.why;

    for (size_t i = 0; i < r->rows; i++) {
        enum tl_status status;

        *why = (struct tl_why){0};
        status = row_record(r, &r->row[i]);
        if (status == TL_ERR_USAGE || status == TL_ERR_NOT_FOUND || status == TL_ERR_REFUSED ||
            status == TL_ERR_CONFLICT)
            tl_guest_upload_problem(&r->u, r->row[i].line, r->row[i].cell[TL_PAID_ACCOUNT], "%s",
                                    why->text);
        else if (status != TL_OK)
            return status;
    }
    TL_SET(r->u.head, TL_INT("rows", (int64_t)r->rows + r->unreadable),
           TL_INT("recorded", r->recorded), TL_INT("known", r->known));
    return TL_OK;
}

static enum tl_status upload(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct payment_file_reader r = {.seen = tl_json_object()};
    enum tl_status status = tl_guest_upload_begin(&r.u, ws, in, why);

    if (status == TL_OK)
        status = file_read(&r);
    if (status == TL_OK)
        status = record_all(&r);
    for (size_t i = 0; i < r.rows * TL_PAID_ROLES; i++)
        tl_mem_free(r.row[i / TL_PAID_ROLES].cell[i % TL_PAID_ROLES]);
    tl_mem_free(r.row);
    tl_json_free(r.seen);
    return tl_guest_upload_end(&r.u, status, &shape, sink);
}

const struct tl_operation tl_op_guest_payments = {
    TL_CHANGE("guest_upload_payments", upload, TL_PARAMS(TL_GUEST_UPLOAD_PARAMS), &shape, 0),
    .summary = "Upload the payments that you received",
    .about = "The file is CSV or a workbook, with an account number, an amount and a date in each "
             "row. An amount below zero reverses a payment. Sending it again adds nothing twice."};

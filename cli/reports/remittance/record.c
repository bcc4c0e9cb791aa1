/* Records a month's remittance, from either side, and payments of its invoice. */
#include "private.h"

#include "base/decimal.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "client/outcome.h"
#include "post/checked.h"

static enum tl_status post(const struct tl_month_end *m, uint16_t type, const void *body)
{
    const struct tl_typed_entry typed = {
        .entry = {.type = type, .value_date = m->balances.point.closed_on + 1},
        .body = body,
        .given = UINT64_MAX,
        .not_personal = m->request->not_personal};
    uint8_t room[512];
    struct tl_buf bytes = tl_buf(room, sizeof room);
    struct tl_submitted_counts done;
    enum tl_status status = tl_post_encode(m->client, &typed, &bytes, m->why);

    if (status == TL_OK)
        status = tl_submit_one(m->client, tl_buf_bytes(&bytes), &done, m->why);
    return status == TL_OK ? tl_outcome_denied(m->client, &done, m->why) : status;
}

static struct tl_bytes bank_ref(const struct tl_month_end *m)
{
    return tl_bytes_str(m->request->bank_ref != NULL ? m->request->bank_ref : "");
}

static enum tl_status keep_last_to_clear(void *last, const struct tl_statement_line *line)
{
    if (line->clears_on > ((struct tl_statement_line *)last)->clears_on)
        *(struct tl_statement_line *)last = *line;
    return TL_OK;
}

/* The contract denies the remittance too, but names no payment. */
static enum tl_status refuse_uncleared(const struct tl_month_end *m, const struct tl_month *at)
{
    struct tl_statement_line last = {.clears_on = 0};
    struct tl_casebook *book = NULL;
    struct tl_json *row;
    enum tl_status status =
        tl_month_lines(m->client, at, &(struct tl_line_visitor){keep_last_to_clear, &last}, m->why);

    if (status == TL_OK)
        status = tl_workspace_book_if_any(m->ws, &book, &(struct tl_why){0}, m->why);
    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_STR("case", TL_ID_TEXT(&last.case_id)));
    if (book != NULL)
        tl_casebook_own(book, row);
    status =
        tl_why_set(m->why, TL_ERR_REFUSED,
                   "the check or debit of %s on account %s has not cleared yet; record the "
                   "remittance after %s",
                   TL_MONEY(last.amount_minor + last.trust_minor, at->currency, TL_MONEY_FULL),
                   tl_json_get_str(row, tl_json_get(row, "number") != NULL ? "number" : "case"),
                   TL_DATE(at->sums.clears_on));
    tl_json_free(row);
    return status;
}

static enum tl_status remit(const struct tl_month_end *m, const struct tl_month *at)
{
    const bool agency = at->receiver == m->self;
    char other[TL_MEMBER_ID_MAX + 1];
    struct tl_remittance_due due;
    struct tl_body_remittance b;
    enum tl_status status = tl_month_due(at, &due, m->why);

    if (status != TL_OK)
        return status;
    if (agency ? at->sums.settled : at->sums.received) {
        if (!m->with_all)
            tl_inform(tl_workspace_listener(m->ws), NULL, "the remittance is already recorded");
        return TL_OK;
    }
    if (at->sums.clears_on > m->balances.point.closed_on)
        return refuse_uncleared(m, at);
    tl_balances_member(&m->balances, agency ? at->owner : at->receiver, other);
    b = (struct tl_body_remittance){.creditor = tl_bytes_str(other),
                                    .currency = at->currency,
                                    .period = at->period,
                                    .mode = (uint8_t)at->mode,
                                    .collected_minor = at->sums.held_minor,
                                    .commission_minor = due.commission_minor,
                                    .costs_minor = at->sums.costs_minor,
                                    .remitted_minor = due.remit_minor,
                                    .bank_ref = bank_ref(m)};
    if (agency)
        return post(m, TL_ENTRY_REMITTANCE, &b);
    return post(m, TL_ENTRY_REMITTANCE_RECEIVED,
                &(struct tl_body_remitted){.agency = b.creditor,
                                           .currency = b.currency,
                                           .period = b.period,
                                           .mode = b.mode,
                                           .collected_minor = b.collected_minor,
                                           .commission_minor = b.commission_minor,
                                           .costs_minor = b.costs_minor,
                                           .remitted_minor = b.remitted_minor,
                                           .bank_ref = b.bank_ref});
}

/* ---- the invoice ---- */

enum tl_status tl_month_amount(const char *text, uint16_t currency, const char *field,
                               int64_t *minor, struct tl_why *why)
{
    const struct tl_currency *known = tl_currency_numbered(currency);

    if (known == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "the decimals of currency %03u are not known",
                          (unsigned)currency);
    if (tl_amount_typed(text, currency, minor, NULL) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, field,
                            "'%s' is not an amount in %s, with at most %u decimals",
                            TL_BRIEF(40, text), known->code, (unsigned)known->decimals);
    return TL_OK;
}

/* One currency has a statement for each mode.  A refund under `gross` terms is on the `net` one, so
 * the month's invoice can have several parts. */
#define PARTS_MAX (TL_REMIT_COMBINED + 1u)

struct invoice {
    struct {
        const struct tl_month *month;
        int64_t total_minor;
    } part[PARTS_MAX];
    size_t parts;
    int64_t total_minor;
    int64_t recorded_minor;
    int64_t paid_minor;
    bool unsettled;
};

static enum tl_status invoice_find(const struct tl_month_end *m, struct invoice *out)
{
    for (size_t i = 0; i < m->balances.statements; i++) {
        const struct tl_month *at = &m->balances.statement[i];
        struct tl_remittance_due due;
        const enum tl_status status = tl_month_due(at, &due, m->why);

        if (status != TL_OK)
            return status;
        if (at->receiver != m->self || due.invoice_minor == 0)
            continue;
        if (out->parts == PARTS_MAX ||
            (out->parts > 0 && out->part[0].month->currency != at->currency))
            return tl_why_field(m->why, TL_ERR_USAGE, "invoices",
                                "the month has invoices in several currencies");
        out->part[out->parts].month = at;
        out->part[out->parts++].total_minor = due.invoice_minor;
        out->total_minor += due.invoice_minor;
        out->recorded_minor += at->sums.invoice_paid_minor;
        out->unsettled = out->unsettled || !at->sums.settled;
    }
    return TL_OK;
}

static enum tl_status invoice_check(const struct tl_month_end *m, struct invoice *invoice)
{
    enum tl_status status = invoice_find(m, invoice);
    uint16_t currency;

    if (status != TL_OK)
        return status;
    if (invoice->parts == 0)
        return tl_why_set(m->why, TL_ERR_NOT_FOUND,
                          "nothing is invoiced by you for this month; the agency records the "
                          "payments of its invoice");
    if (invoice->unsettled && !m->request->record)
        return tl_why_field(m->why, TL_ERR_REFUSED, "record", "the remittance is not recorded yet");
    currency = invoice->part[0].month->currency;
    status = tl_month_amount(m->request->invoice_paid, currency, "invoice_paid",
                             &invoice->paid_minor, m->why);
    if (status == TL_OK && invoice->paid_minor > invoice->total_minor)
        return tl_why_field(m->why, TL_ERR_REFUSED, "invoice_paid", "the invoice is for only %s",
                            TL_MONEY(invoice->total_minor, currency, TL_MONEY_FULL));
    return status;
}

static enum tl_status part_record(const struct tl_month_end *m, const struct tl_month *at,
                                  int64_t amount, int64_t open)
{
    char creditor[TL_MEMBER_ID_MAX + 1];

    tl_balances_member(&m->balances, at->owner, creditor);
    return post(m, TL_ENTRY_INVOICE_PAID,
                &(struct tl_body_invoice){.creditor = tl_bytes_str(creditor),
                                          .currency = at->currency,
                                          .period = at->period,
                                          .mode = (uint8_t)at->mode,
                                          .amount_minor = amount,
                                          .open_minor = open,
                                          .bank_ref = bank_ref(m)});
}

/* Each part takes as much of the change as it can.  After a failure, a repeat records the rest. */
static enum tl_status invoice_record(const struct tl_month_end *m, const struct invoice *invoice)
{
    int64_t left = invoice->paid_minor - invoice->recorded_minor;
    enum tl_status status = TL_OK;

    if (left == 0)
        tl_inform(tl_workspace_listener(m->ws), NULL, "that total is already recorded as paid");
    for (size_t i = 0; i < invoice->parts && status == TL_OK; i++) {
        const struct tl_month *at = invoice->part[i].month;
        const int64_t paid = at->sums.invoice_paid_minor;
        const int64_t open = invoice->part[i].total_minor - paid;
        const int64_t amount = left > open ? open : left < -paid ? -paid : left;

        if (amount != 0)
            status = part_record(m, at, amount, open - amount);
        left -= amount;
    }
    return status;
}

/* ---- both ---- */

/* Money moves between two members, so one call confirms the transfers of several only if it says
 * so. */
static enum tl_status selection_check(const struct tl_month_end *m)
{
    const struct tl_balances *b = &m->balances;

    if (bank_ref(m).len > TL_EXT_REF_MAX)
        return tl_why_set(m->why, TL_ERR_USAGE, "a bank reference has at most %u bytes",
                          TL_EXT_REF_MAX);
    if (m->period >= tl_month_of(b->point.closed_on + 1))
        return tl_why_field(m->why, TL_ERR_REFUSED, "not_over",
                            "the month is not over on the ledger");
    if (b->statements == 0)
        return tl_why_set(m->why, TL_ERR_NOT_FOUND, "there is no statement for that month");
    for (size_t i = 1; i < b->statements && !(m->with_all && m->request->invoice_paid == NULL); i++)
        if (b->statement[i].receiver + b->statement[i].owner !=
            b->statement[0].receiver + b->statement[0].owner)
            return tl_why_field(m->why, TL_ERR_USAGE, "with",
                                "the month has statements with several members");
    return TL_OK;
}

enum tl_status tl_month_end_record(const struct tl_month_end *m)
{
    struct invoice invoice = {.parts = 0};
    enum tl_status status = selection_check(m);

    if (status == TL_OK && m->request->invoice_paid != NULL)
        status = invoice_check(m, &invoice);
    for (size_t i = 0; status == TL_OK && m->request->record && i < m->balances.statements; i++)
        status = remit(m, &m->balances.statement[i]);
    if (status == TL_OK && invoice.parts > 0)
        status = invoice_record(m, &invoice);
    return tl_why_wrap(m->why, status, "cannot record %04u-%02u", (unsigned)(m->period / 100),
                       (unsigned)(m->period % 100));
}

/* Selects the statements of one month that the key's member is a side of. */
#include "private.h"

#include "base/currency.h"
#include "base/tell.h"

#include "workspace/parties.h"

#define ANY UINT32_MAX

struct filter {
    uint32_t with;
    uint32_t currency;
};

enum tl_status tl_remit_month_read(const char *text, uint32_t *period, struct tl_why *why)
{
    char first[16];
    int32_t day;

    if (strlen(text) != 7 || snprintf(first, sizeof first, "%s-01", text) != 10 ||
        !tl_date_parse(tl_bytes_str(first), &day))
        return tl_why_field(why, TL_ERR_USAGE, "month", "'%s' is not a month like 2026-03",
                            TL_BRIEF(20, text));
    *period = tl_month_of(day);
    return TL_OK;
}

static enum tl_status member_read(struct tl_month_end *m, uint32_t *with)
{
    struct tl_named_party party;
    const bool found = tl_party_named(m->ws, tl_bytes_str(m->request->with), &party);

    *with = found ? party.number : ANY;
    m->with_all = !found && strcmp(m->request->with, "all") == 0;
    if (m->with_all || (found && party.number != m->self))
        return TL_OK;
    return tl_why_field(m->why, TL_ERR_USAGE, "with", "'%s' is not another member of the ledger",
                        TL_BRIEF(40, m->request->with));
}

static enum tl_status request_read(struct tl_month_end *m, struct filter *filter)
{
    const struct tl_remittance_request *request = m->request;
    const struct tl_currency *currency = NULL;
    enum tl_status status = TL_OK;

    if ((request->bank_ref != NULL || request->not_personal) && !request->record &&
        request->invoice_paid == NULL)
        return tl_why_field(m->why, TL_ERR_USAGE, "bank_ref",
                            "a bank reference has no effect unless something is recorded");
    if (request->currency != NULL)
        currency = tl_currency_find(tl_bytes_str(request->currency));
    if (request->currency != NULL && currency == NULL)
        return tl_why_field(m->why, TL_ERR_USAGE, "currency", "'%s' is not a currency like USD",
                            TL_BRIEF(20, request->currency));
    *filter = (struct filter){ANY, currency != NULL ? currency->number : ANY};
    if (request->month != NULL)
        status = tl_remit_month_read(request->month, &m->period, m->why);
    return status == TL_OK && request->with != NULL ? member_read(m, &filter->with) : status;
}

static bool selects(const struct tl_month_end *m, const struct filter *f, const struct tl_month *at)
{
    const uint32_t other = at->receiver == m->self ? at->owner : at->receiver;

    return (at->receiver == m->self || at->owner == m->self) &&
           (f->with == ANY || f->with == other) &&
           (f->currency == ANY || f->currency == at->currency);
}

/* *overdue is the oldest earlier month that is not settled, or ANY. */
static enum tl_status select_month(struct tl_month_end *m, const struct filter *filter,
                                   uint32_t *overdue)
{
    struct tl_balances *b = &m->balances;
    size_t kept = 0;
    uint32_t now;
    enum tl_status status;

    tl_balances_free(b);
    status = tl_balances_ask_months(b, m->client, m->why);
    if (status != TL_OK)
        return status;
    now = tl_month_of(b->point.closed_on + 1);
    if (m->period == 0)
        m->period = now % 100 == 1 ? now - 100 + 11 : now - 1;
    *overdue = ANY;
    for (size_t i = 0; i < b->statements; i++) {
        const struct tl_month at = b->statement[i];

        if (!selects(m, filter, &at))
            continue;
        if (at.period == m->period)
            b->statement[kept++] = at;
        else if (at.period < m->period && at.period < now && at.period < *overdue &&
                 !at.sums.settled)
            *overdue = at.period;
    }
    b->statements = kept;
    return TL_OK;
}

static void keep_page(struct tl_balances *b, size_t offset, size_t limit)
{
    const size_t left = offset < b->statements ? b->statements - offset : 0;

    b->statements = limit != 0 && limit < left ? limit : left;
    if (b->statements > 0)
        memmove(b->statement, b->statement + offset, b->statements * sizeof *b->statement);
}

static enum tl_status run(struct tl_month_end *m, struct tl_sink *sink)
{
    struct filter filter = {ANY, ANY};
    uint32_t overdue = ANY;
    enum tl_status status = request_read(m, &filter);

    if (status == TL_OK)
        status = select_month(m, &filter, &overdue);
    if (status == TL_OK && (m->request->record || m->request->invoice_paid != NULL)) {
        status = tl_month_end_record(m);
        if (status == TL_OK)
            status = select_month(m, &filter, &overdue);
    }
    if (status != TL_OK)
        return status;
    if (overdue != ANY)
        tl_warn(tl_workspace_listener(m->ws), "month",
                "an earlier month, %04u-%02u, is not settled", (unsigned)(overdue / 100),
                (unsigned)(overdue % 100));
    keep_page(&m->balances, m->request->offset, m->request->limit);
    return tl_month_end_send(m, sink);
}

enum tl_status tl_remittance(struct tl_workspace *ws, const struct tl_remittance_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_month_end m = {.ws = ws, .request = request, .why = why};
    enum tl_status status = tl_workspace_client(ws, &m.client, why);

    if (status == TL_OK)
        status =
            tl_why_wrap(why, tl_client_party(m.client, &m.self, why), "cannot get the members");
    if (status == TL_OK)
        status = run(&m, sink);
    tl_balances_free(&m.balances);
    return status;
}

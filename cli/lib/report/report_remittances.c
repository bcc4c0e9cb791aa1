/* Months between whoever received money and the owners of the debts: what each comes
 * to, what went over, what is invoiced and open.  The sums of a row are those that a
 * REMITTANCE or INVOICE_PAID has to state. */
#include "report.h"

#include "tl/commission.h"

#include "call/say.h"

#include <stdio.h>

static const char *standing(const struct tl_month *at, uint32_t now, int64_t open)
{
    if (at->sums.settled)
        return open > 0 ? "invoice open" : "settled";
    return at->period < now ? "due" : "running";
}

static struct tl_json *row_of(const struct tl_balances *balances, const struct tl_month *at)
{
    struct tl_civil today = tl_date_to_civil(balances->point.closed_on + 1);
    const struct tl_statement *s = &at->sums;
    const struct tl_remittance sums = {
        s->held_minor,  s->direct_minor, s->held_commission_minor, s->direct_commission_minor,
        s->costs_minor, s->payments};
    struct tl_remittance_due due;
    struct tl_json *row;
    char text[TL_MEMBER_ID_MAX + 1];
    int64_t open;

    if (tl_remittance_close(&due, &sums, at->mode) != TL_OK)
        return NULL;
    row = tl_json_object();
    open = due.invoice_minor - s->invoice_paid_minor;
    (void)snprintf(text, sizeof text, "%03u", at->currency);
    tl_json_set_str(row, "currency", text);
    tl_json_set_int(row, "month", at->period);
    tl_balances_member(balances, at->receiver, text);
    tl_json_set_str(row, "agency", text);
    tl_balances_member(balances, at->owner, text);
    tl_json_set_str(row, "creditor", text);
    tl_json_set_str(row, "mode", tl_name_of(&tl_remit_mode_names, at->mode));
    tl_json_set_int(row, "payments", s->payments);
    tl_json_set_int(row, "collected_minor", s->held_minor);
    tl_json_set_int(row, "direct_minor", s->direct_minor);
    tl_json_set_int(row, "commission_minor", due.commission_minor);
    tl_json_set_int(row, "costs_minor", s->costs_minor);
    tl_json_set_int(row, "remitted_minor", due.remit_minor);
    tl_json_set_int(row, "invoice_minor", due.invoice_minor);
    tl_json_set_int(row, "open_minor", open);
    tl_json_set_str(row, "state", standing(at, (uint32_t)(today.year * 100 + today.month), open));
    return row;
}

static enum tl_status remittances(struct tl_report_call *call)
{
    for (size_t i = 0; i < call->balances->statements; i++) {
        struct tl_json *row = row_of(call->balances, &call->balances->statement[i]);

        if (row == NULL) {
            (void)tl_fail(TL_ERR_RANGE, NULL, "the sums of a month are out of range");
            return TL_ERR_RANGE;
        }
        tl_json_add(call->rows, row);
    }
    return TL_OK;
}

static const struct tl_column columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("month", "month", NUMBER, .rank = 1),
    TL_COLUMN("agency", "received by", TEXT, .rank = 2),
    TL_COLUMN("creditor", "owner", TEXT),
    TL_COLUMN("mode", "mode", TEXT),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 5),
    TL_COLUMN("direct_minor", "paid to owner", MONEY),
    TL_COLUMN("commission_minor", "commission", MONEY),
    TL_COLUMN("costs_minor", "costs", MONEY),
    TL_COLUMN("remitted_minor", "to remit", MONEY, .rank = 3),
    TL_COLUMN("invoice_minor", "invoice", MONEY),
    TL_COLUMN("open_minor", "open", MONEY, .rank = 6),
    TL_COLUMN("state", "state", TEXT, .rank = 4),
    TL_COLUMN_END};

const struct tl_report tl_report_remittances = {
    "remittances", "months between agencies and owners: due, remitted, invoiced, open", columns,
    NULL, remittances};

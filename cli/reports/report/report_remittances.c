/* Months between whoever received money and the owners of the debts: what each comes
 * to, what went over, what is invoiced and open.  The sums of a row are those that a
 * REMITTANCE or INVOICE_PAID has to state. */
#include "balances.h"
#include "report.h"

#include "result/emit.h"
#include "workspace/inside.h"

static const char *standing(const struct tl_month *at, uint32_t now, int64_t open)
{
    if (at->sums.settled)
        return open > 0 ? "invoice open" : "settled";
    return at->period < now ? "due" : "running";
}

uint32_t tl_month_of(int32_t date)
{
    const struct tl_civil day = tl_date_to_civil(date);

    return (uint32_t)(day.year * 100 + day.month);
}

enum tl_status tl_month_due(const struct tl_month *month, struct tl_remittance_due *due,
                            struct tl_why *why)
{
    const struct tl_statement *s = &month->sums;
    const struct tl_remittance sums = {
        s->held_minor,  s->direct_minor, s->held_commission_minor, s->direct_commission_minor,
        s->costs_minor, s->payments};

    return tl_remittance_close(due, &sums, month->mode) == TL_OK
               ? TL_OK
               : tl_why_set(why, TL_ERR_RANGE, "the totals of a month are out of range");
}

static struct tl_json *row_of(const struct tl_balances *balances, const struct tl_month *at,
                              struct tl_remittance_due due)
{
    const struct tl_statement *s = &at->sums;
    struct tl_json *row;
    char text[TL_MEMBER_ID_MAX + 1];
    int64_t open;

    row = tl_json_object();
    open = due.invoice_minor - s->invoice_paid_minor;
    tl_json_set_int(row, "currency", at->currency);
    tl_json_set_int(row, "month", at->period);
    tl_balances_member(balances, at->receiver, text);
    tl_json_set_str(row, "agency", text);
    tl_balances_member(balances, at->owner, text);
    TL_SET(
        row, TL_STR("creditor", text), TL_STR("mode", tl_name_of(&tl_remit_mode_names, at->mode)),
        TL_INT("payments", s->payments), TL_INT("collected_minor", s->held_minor),
        TL_INT("direct_minor", s->direct_minor), TL_INT("commission_minor", due.commission_minor),
        TL_INT("costs_minor", s->costs_minor), TL_INT("remitted_minor", due.remit_minor),
        TL_INT("invoice_minor", due.invoice_minor), TL_INT("open_minor", open),
        TL_STR("state", standing(at, tl_month_of(balances->point.closed_on + 1), open)),
        TL_BOOL("received", s->received));
    return row;
}

enum tl_status tl_month_row(const struct tl_balances *balances, const struct tl_month *month,
                            struct tl_json **row, struct tl_why *why)
{
    struct tl_remittance_due due;
    const enum tl_status status = tl_month_due(month, &due, why);

    if (status != TL_OK)
        return status;
    *row = row_of(balances, month, due);
    if (!month->sums.settled && month->sums.clears_on > balances->point.closed_on)
        tl_json_set_day(*row, "clears_on", month->sums.clears_on);
    return TL_OK;
}

static enum tl_status send_months(const struct tl_report_job *job,
                                  const struct tl_balances *balances)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < balances->statements; i++) {
        struct tl_json *row;
        const enum tl_status status =
            tl_month_row(balances, &balances->statement[i], &row, job->why);

        if (status != TL_OK) {
            tl_json_free(rows);
            return status;
        }
        tl_json_add(rows, row);
    }
    return tl_emit(job->sink, job->question->shape, &rows, job->why);
}

static enum tl_status read_months(const struct tl_report_job *job, struct tl_balances *balances)
{
    struct tl_past_source past;
    struct tl_client *client;
    bool replays;
    enum tl_status status = tl_report_replays(job, &replays);

    if (status == TL_OK && replays) {
        status = tl_workspace_past(job->ws, &job->request->source, &past, job->why);
        return status == TL_OK ? tl_balances_read(balances, &past, job->why) : status;
    }
    if (status == TL_OK)
        status = tl_workspace_client(job->ws, &client, job->why);
    return status == TL_OK ? tl_balances_ask_months(balances, client, job->why) : status;
}

static enum tl_status run(const struct tl_report_job *job)
{
    struct tl_balances balances = {0};
    enum tl_status status = read_months(job, &balances);

    if (status == TL_OK)
        status = send_months(job, &balances);
    if (status == TL_OK)
        tl_report_as_of(job, balances.point.height, balances.point.closed_on);
    tl_balances_free(&balances);
    return status;
}

static const struct tl_column columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("month", "month", NUMBER, .rank = 1),
    TL_COLUMN("agency", "received by", MEMBER, .rank = 2),
    TL_COLUMN("creditor", "owner", MEMBER),
    TL_COLUMN("mode", "mode", WORD),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 5),
    TL_COLUMN("direct_minor", "paid to owner", MONEY),
    TL_COLUMN("commission_minor", "commission", MONEY),
    TL_COLUMN("costs_minor", "costs", MONEY),
    TL_COLUMN("remitted_minor", "to remit", MONEY, .rank = 3),
    TL_COLUMN("invoice_minor", "invoice", MONEY),
    TL_COLUMN("open_minor", "open", MONEY, .rank = 6),
    TL_COLUMN("state", "status", WORD, .rank = 4),
    TL_COLUMN("received", "receipt confirmed", FLAG, .in = TL_IN_JSON),
    TL_COLUMN_END};

static const struct tl_shape shape = TL_REPORT_SHAPE("remittances", "Remittances", columns);
static const struct tl_report_query question = {NULL, &shape};

const struct tl_report tl_report_remittances = {
    {"remittances", "monthly amounts due, remitted and invoiced", 0}, &question, run};

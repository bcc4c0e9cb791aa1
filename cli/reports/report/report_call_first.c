/* Whom to call first: customers by their money at risk, or without predictions by a score that the
 * row explains (docs/reference/reports.md). */
#include "report.h"

#include "base/mem.h"
#include "base/tell.h"
#include "records/experiments.h"
#include "records/money_at_risk.h"
#include "records/predictions.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/payer_figures.h"

#define DAYS_MAX    180
#define BROKEN_MAX  4
#define RECENT_DAYS 7
#define AMOUNT_MAX  INT64_C(1000000000000000) /* times the weights, it fits */

static const struct tl_column columns[] = {
    TL_COLUMN("rank", "rank", NUMBER, .rank = 3),
    TL_COLUMN("customer", "customer", TEXT, .rank = 1, .personal = true),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("past_due_minor", "past due", MONEY, .rank = 2),
    TL_COLUMN("at_risk_minor", "at risk", MONEY, .rank = 2, .sparse = true),
    TL_COLUMN("expected_gain_minor", "expected gain", MONEY, .rank = 4, .sparse = true),
    TL_COLUMN("days_past_due", "days past due", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("broken_promises", "broken promises", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("contacted_on", "last contact", DATE, .in = TL_IN_DATA),
    TL_COLUMN("score", "score", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("reason", "reason", TEXT, .rank = 4),
    TL_COLUMN_END};
static const struct tl_shape shape = TL_REPORT_SHAPE("call-first", "Whom to call first", columns);
static const struct tl_report_query question = {NULL, &shape};

/* What counts for all of a customer's currencies. */
struct conduct {
    bool held;
    bool promised;
    int64_t broken; /* at least: the most on one invoice */
    int32_t contacted_on;
};

struct call {
    char *customer;
    bool alone; /* a case without a customer number */
    struct tl_payer_figures sums;
    struct conduct conduct;
    int64_t score;
    int64_t at_risk_minor; /* 0 without predictions */
};

struct calls {
    struct call *call;
    size_t count;
    size_t cap;
    size_t first; /* of the customer being read */
    bool alone;
    struct conduct conduct;
    uint32_t member;
    struct tl_casebook *book;
    struct tl_records *own;     /* NULL: the report works without them too */
    struct tl_records *records; /* the same, or NULL if nothing is predicted */
    int64_t held;               /* customers left out */
    int64_t promised;
};

static int64_t score_of(const struct call *call, int32_t closed_on)
{
    const struct conduct *conduct = &call->conduct;
    bool recent = conduct->contacted_on != TL_DATE_NONE &&
                  closed_on + 1 - conduct->contacted_on < RECENT_DAYS;

    return tl_lesser(call->sums.past_due_minor, AMOUNT_MAX) *
           (30 + tl_lesser(call->sums.days_past_due, DAYS_MAX)) *
           (2 + tl_lesser(conduct->broken, BROKEN_MAX)) / (recent ? 240 : 60);
}

static void end_customer(struct calls *calls)
{
    const struct conduct conduct = calls->conduct;
    size_t kept = calls->first;
    bool due = false;

    for (size_t i = calls->first; i < calls->count; i++) {
        struct call call = calls->call[i];

        due = due || call.sums.past_due_minor > 0;
        call.conduct = conduct;
        if (call.sums.past_due_minor > 0 && !conduct.held && !conduct.promised)
            calls->call[kept++] = call;
        else
            tl_mem_free(call.customer);
    }
    calls->held += due && conduct.held;
    calls->promised += due && !conduct.held && conduct.promised;
    calls->first = calls->count = kept;
    calls->conduct = (struct conduct){.contacted_on = TL_DATE_NONE};
}

static void add_conduct(struct calls *calls, const struct tl_receivable *item)
{
    struct conduct *conduct = &calls->conduct;
    const int32_t contacted_on = tl_last_contact(calls->book, calls->own, item->case_id);
    const int64_t broken = (int64_t)item->c.promises_broken + item->c.deals_broken;

    conduct->held = conduct->held || tl_receivable_holds(&item->c) != 0;
    conduct->promised = conduct->promised || tl_receivable_promised(&item->c);
    conduct->broken = broken > conduct->broken ? broken : conduct->broken;
    if (contacted_on != TL_DATE_NONE &&
        (conduct->contacted_on == TL_DATE_NONE || contacted_on > conduct->contacted_on))
        conduct->contacted_on = contacted_on;
}

static void add_debt(const struct calls *calls, struct call *call, const struct tl_receivable *item,
                     const struct tl_payer_figures *figures)
{
    tl_figures_add(&call->sums, figures);
    if (calls->records != NULL && figures->past_due_minor > 0)
        call->at_risk_minor +=
            tl_money_at_risk(calls->records, &item->c.id, figures->past_due_minor);
}

static bool see(void *host, const struct tl_receivable *item,
                const struct tl_payer_figures *figures)
{
    struct calls *calls = host;

    if (calls->first < calls->count &&
        (calls->alone != item->alone ||
         strcmp(calls->call[calls->first].customer, item->customer) != 0))
        end_customer(calls);
    if (calls->first == calls->count ||
        calls->call[calls->count - 1u].sums.currency != item->c.currency)
        TL_APPEND(calls->call, calls->count, calls->cap,
                  (struct call){.customer = tl_mem_copy(item->customer, strlen(item->customer)),
                                .alone = item->alone,
                                .sums.currency = item->c.currency});
    calls->alone = item->alone;
    add_conduct(calls, item);
    if (item->c.holder == calls->member || item->net_minor < 0) /* an agency calls about its own */
        add_debt(calls, &calls->call[calls->count - 1u], item, figures);
    return true;
}

/* A promise or plan over several invoices is recorded on each, on one day, and counts once. */
static void weigh(struct tl_casebook *book, struct call *call)
{
    int64_t broken = 0;

    if (call->conduct.broken > 0 && !call->alone)
        broken = tl_db_number(book->db,
                              "SELECT count(*) FROM (SELECT DISTINCT p.kind, p.made_on FROM name n"
                              " JOIN promise p ON p.case_id = n.case_id WHERE n.customer = ? AND"
                              " p.outcome = 'broken') t",
                              TL_VALUES(call->customer), 0);
    if (broken > call->conduct.broken)
        call->conduct.broken = broken;
    call->score = score_of(call, book->closed_on);
    call->at_risk_minor = tl_lesser(call->at_risk_minor, call->sums.past_due_minor);
}

TL_ORDER(by_rank, struct call, TL_ASC(sums.currency), TL_DESC(at_risk_minor), TL_DESC(score),
         TL_ASC(customer));

static void set_reason(struct tl_json *row, const struct call *call)
{
    char broken[48] = "";
    char text[160];

    if (call->conduct.broken > 0)
        TL_FORMAT(broken, ", %" PRId64 " broken promise%s", call->conduct.broken,
                  call->conduct.broken == 1 ? "" : "s");
    TL_FORMAT(text, "%d day%s late%s, %s%s", (int)call->sums.days_past_due,
              call->sums.days_past_due == 1 ? "" : "s", broken,
              call->conduct.contacted_on == TL_DATE_NONE ? "no contact yet" : "last contact ",
              call->conduct.contacted_on == TL_DATE_NONE ? ""
                                                         : TL_DATE(call->conduct.contacted_on));
    tl_json_set_str(row, "reason", text);
}

/* The effect is one figure for all customers, so it changes no rank. */
static int64_t gain_of(const struct call *call, const struct tl_call_effect *effect)
{
    return call->at_risk_minor / 10000 * effect->gain_bp +
           call->at_risk_minor % 10000 * effect->gain_bp / 10000;
}

static enum tl_status send(const struct tl_report_job *job, const struct calls *calls)
{
    const struct tl_call_effect effect = calls->records != NULL
                                             ? tl_experiment_call_effect(calls->records)
                                             : (struct tl_call_effect){.measured = false};
    enum tl_status status = tl_emit_begin(job->sink, &shape, job->why);
    int64_t rank = 0;

    for (size_t i = 0; i < calls->count && status == TL_OK; i++) {
        const struct call *call = &calls->call[i];
        struct tl_json *row = tl_json_object();

        rank = i > 0 && calls->call[i - 1u].sums.currency == call->sums.currency ? rank + 1 : 1;
        tl_json_set_int(row, "rank", rank);
        tl_json_set_str(row, "customer", call->customer);
        tl_json_set_int(row, "currency", call->sums.currency);
        tl_json_set_int(row, "past_due_minor", call->sums.past_due_minor);
        if (calls->records != NULL)
            tl_json_set_int(row, "at_risk_minor", call->at_risk_minor);
        if (effect.measured)
            tl_json_set_int(row, "expected_gain_minor", gain_of(call, &effect));
        TL_SET(row, TL_INT("days_past_due", call->sums.days_past_due),
               TL_INT("broken_promises", call->conduct.broken),
               TL_DAY("contacted_on", call->conduct.contacted_on), TL_INT("score", call->score));
        set_reason(row, call);
        status = tl_emit_row(job->sink, 0, row, job->why);
    }
    return status == TL_OK ? tl_emit_end(job->sink, job->why) : status;
}

static enum tl_status run(const struct tl_report_job *job)
{
    struct calls calls = {.conduct.contacted_on = TL_DATE_NONE};
    struct tl_casebook *book;
    enum tl_status status = tl_report_receivables(job, &book);

    if (status == TL_OK)
        status = tl_client_place(book->client, &calls.member, job->why);
    if (status != TL_OK)
        return status;
    calls.book = book;
    calls.own = tl_workspace_own_records(job->ws);
    if (calls.own != NULL && tl_predictions_day(calls.own) != TL_DATE_NONE)
        calls.records = calls.own;
    tl_figures_each(book, calls.own, &(struct tl_receivables_query){0}, see, &calls);
    end_customer(&calls);
    for (size_t i = 0; i < calls.count; i++)
        weigh(book, &calls.call[i]);
    TL_SORT(calls.call, calls.count, by_rank);
    status = tl_casebook_status(book, job->why);
    if (status == TL_OK && calls.own != NULL)
        status = tl_db_status(calls.own->db, job->why);
    if (status == TL_OK)
        status = send(job, &calls);
    if (status == TL_OK)
        tl_inform(tl_workspace_listener(job->ws), NULL,
                  "left out: %" PRId64 " on hold, %" PRId64 " with an open promise or plan; a rank "
                  "is not a permission to call",
                  calls.held, calls.promised);
    for (size_t i = 0; i < calls.count; i++)
        tl_mem_free(calls.call[i].customer);
    tl_mem_free(calls.call);
    return status;
}

const struct tl_report tl_report_call_first = {
    {"call-first", "whom to call first, and why", TL_REPORT_TAKES_BOOK}, &question, run};

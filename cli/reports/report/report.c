/* The table of reports, and the check of a request against it. */

#include "private.h"

#include "as_dated.h"

#include "tl/entry.h"

static const struct tl_report *const reports[TL_REPORT_KINDS] = {
    [TL_REPORT_AGING] = &tl_report_aging,
    [TL_REPORT_DELINQUENCY] = &tl_report_delinquency,
    [TL_REPORT_ROLL_RATES] = &tl_report_roll_rates,
    [TL_REPORT_CURE] = &tl_report_cure,
    [TL_REPORT_VINTAGE] = &tl_report_vintage,
    [TL_REPORT_PROMISES] = &tl_report_promises,
    [TL_REPORT_DISPUTES] = &tl_report_disputes,
    [TL_REPORT_VIOLATIONS] = &tl_report_violations,
    [TL_REPORT_TIMERS] = &tl_report_timers,
    [TL_REPORT_PRODUCTIVITY] = &tl_report_productivity,
    [TL_REPORT_COLLECTION_TIME] = &tl_report_collection_time,
    [TL_REPORT_TRIAL_BALANCE] = &tl_report_trial_balance,
    [TL_REPORT_REMITTANCES] = &tl_report_remittances,
    [TL_REPORT_HELD] = &tl_report_held,
    [TL_REPORT_COLLECTED] = &tl_report_collected,
    [TL_REPORT_DSO] = &tl_report_dso,
    [TL_REPORT_CALL_FIRST] = &tl_report_call_first,
    [TL_REPORT_AGENCIES] = &tl_report_agencies,
    [TL_REPORT_PORTFOLIO] = &tl_report_portfolio,
    [TL_REPORT_FORECAST] = &tl_report_forecast,
    [TL_REPORT_FORGIVEN] = &tl_report_forgiven,
    [TL_REPORT_PAYMENTS] = &tl_report_payments,
    [TL_REPORT_ROLL_FORWARD] = &tl_report_roll_forward};

static const char groupings[] =
    "aging is grouped by customer or invoice; productivity by actor, agency, strategy or segment; "
    "portfolio by age, move, week, month, placement, agency, creditor, collector or strategy";

const struct tl_report_info *tl_report_info(enum tl_report_kind report)
{
    return (unsigned)report < TL_REPORT_KINDS ? &reports[report]->info : NULL;
}

static const struct tl_report_query *question_of(enum tl_report_kind report, enum tl_report_by by)
{
    const struct tl_report_info *info = tl_report_info(report);

    if (info == NULL)
        return NULL;
    if (report == TL_REPORT_PORTFOLIO)
        return tl_figure_by(by) != NULL ? &tl_figure_by(by)->question : NULL;
    if (by == TL_REPORT_BY_DEFAULT)
        return reports[report]->questions;
    if (report == TL_REPORT_AGING)
        return by == TL_REPORT_BY_CUSTOMER || by == TL_REPORT_BY_INVOICE
                   ? &reports[report]->questions[1 + by - TL_REPORT_BY_CUSTOMER]
                   : NULL;
    if ((info->takes & TL_REPORT_TAKES_BY) == 0 || (unsigned)by > TL_REPORT_BY_SEGMENT)
        return NULL;
    return &reports[report]->questions[by - TL_REPORT_BY_ACTOR];
}

const struct tl_shape *tl_report_shape(enum tl_report_kind report, enum tl_report_by by)
{
    const struct tl_report_query *question = question_of(report, by);

    return question != NULL ? question->shape : NULL;
}

enum tl_status tl_report_named(const char *name, enum tl_report_kind *report, struct tl_why *why)
{
    char all[384] = "";

    for (unsigned i = 0; i < TL_REPORT_KINDS; i++) {
        if (strcmp(reports[i]->info.name, name) == 0) {
            *report = (enum tl_report_kind)i;
            return TL_OK;
        }
        tl_shorten_more(all, sizeof all, "%s%s", i == 0 ? "" : ", ", reports[i]->info.name);
    }
    return tl_why_field(why, TL_ERR_USAGE, "report", "there is no report '%s': use %s", name, all);
}

static const char *const by_words[] = {[TL_REPORT_BY_ACTOR] = "actor",
                                       [TL_REPORT_BY_AGENCY] = "agency",
                                       [TL_REPORT_BY_STRATEGY] = "strategy",
                                       [TL_REPORT_BY_SEGMENT] = "segment",
                                       [TL_REPORT_BY_CUSTOMER] = "customer",
                                       [TL_REPORT_BY_INVOICE] = "invoice",
                                       [TL_REPORT_BY_AGE] = "age",
                                       [TL_REPORT_BY_MOVE] = "move",
                                       [TL_REPORT_BY_WEEK] = "week",
                                       [TL_REPORT_BY_MONTH] = "month",
                                       [TL_REPORT_BY_PLACEMENT] = "placement",
                                       [TL_REPORT_BY_CREDITOR] = "creditor",
                                       [TL_REPORT_BY_COLLECTOR] = "collector"};
const struct tl_names tl_report_by_words = {by_words, TL_REPORT_GROUPINGS};

enum tl_status tl_report_by_named(const char *name, enum tl_report_by *by, struct tl_why *why)
{
    for (unsigned i = TL_REPORT_BY_ACTOR; i < TL_REPORT_GROUPINGS; i++) {
        if (strcmp(by_words[i], name) == 0) {
            *by = (enum tl_report_by)i;
            return TL_OK;
        }
    }
    return tl_why_field(why, TL_ERR_USAGE, "by", "cannot group by '%s': %s", name, groupings);
}

static enum tl_status check_takes(const struct tl_report_request *request,
                                  const struct tl_report_info *info, struct tl_why *why)
{
    const struct {
        bool given;
        unsigned flag;
        const char *field;
        const char *refusal;
    } fields[] = {
        {request->by != TL_REPORT_BY_DEFAULT, TL_REPORT_TAKES_BY, "by", "cannot be grouped"},
        {request->has_since, TL_REPORT_TAKES_SINCE, "since", "takes no start date"},
        {request->has_until, TL_REPORT_TAKES_UNTIL, "until", "takes no end date"},
        {request->has_within, TL_REPORT_TAKES_WITHIN, "within", "takes no number of days"},
        {request->bands.count != 0, TL_REPORT_TAKES_BANDS, "bands", "has no aging bands"},
        {request->book, TL_REPORT_TAKES_BOOK, "book",
         "needs the whole ledger and does not use a reporting database"}};

    for (size_t i = 0; i < TL_COUNT(fields); i++)
        if (fields[i].given && (info->takes & fields[i].flag) == 0)
            return tl_why_field(why, TL_ERR_USAGE, fields[i].field, "the %s report %s", info->name,
                                fields[i].refusal);
    return TL_OK;
}

static bool is_date(bool given, int32_t day)
{
    return !given || (day >= TL_DATE_MIN && day <= TL_DATE_MAX);
}

static enum tl_status check_values(const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    struct tl_why *why = job->why;

    if (job->question == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "by", "the report has no such grouping: %s",
                            groupings);
    if (!is_date(request->has_since, request->since))
        return tl_why_field(why, TL_ERR_USAGE, "since", "the start date is out of range");
    if (!is_date(request->has_until, request->until))
        return tl_why_field(why, TL_ERR_USAGE, "until", "the end date is out of range");
    if (request->has_since && request->has_until && request->since > request->until)
        return tl_why_field(why, TL_ERR_USAGE, "since", "the start date is after the end date");
    if (request->has_within && request->within > TL_REPORT_WITHIN_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "within", "the number of days is above %u",
                            TL_REPORT_WITHIN_MAX);
    if (request->has_within && request->has_until)
        return tl_why_field(why, TL_ERR_USAGE, "within",
                            "give a number of days or an end date, not both");
    if (request->book && tl_report_is_of_past(job))
        return tl_why_field(why, TL_ERR_USAGE, "book",
                            "a report on a past block does not use a reporting database");
    return TL_OK;
}

enum tl_status tl_report_check(const struct tl_report_job *job)
{
    const struct tl_report_info *info = tl_report_info(job->request->report);
    enum tl_status status;

    if (info == NULL)
        return tl_why_field(job->why, TL_ERR_USAGE, "report", "unknown report");
    status = check_takes(job->request, info, job->why);
    return status == TL_OK ? check_values(job) : status;
}

static enum tl_status run(struct tl_report_job job)
{
    enum tl_status status;

    job.question = question_of(job.request->report, job.request->by);
    status = tl_report_check(&job);
    return status == TL_OK ? reports[job.request->report]->run(&job) : status;
}

enum tl_status tl_report(struct tl_workspace *ws, const struct tl_report_request *request,
                         struct tl_sink *sink, struct tl_why *why)
{
    return run((struct tl_report_job){.ws = ws, .request = request, .sink = sink, .why = why});
}

enum tl_status tl_report_as_dated(struct tl_workspace *ws, const struct tl_report_request *request,
                                  struct tl_sink *sink, struct tl_why *why)
{
    return run((struct tl_report_job){
        .ws = ws, .request = request, .sink = sink, .why = why, .as_dated = true});
}

/* The report `roll-forward`: how each month's opening balance becomes its closing aging. */
#include "report.h"

#include "base/mem.h"
#include "daybook/daybook.h"
#include "result/emit.h"

#define CURRENCIES     1000u
#define DEFAULT_MONTHS 12

static const struct tl_column columns[] = {TL_COLUMN("since", "from", DATE),
                                           TL_COLUMN("until", "through", DATE, .rank = 1),
                                           TL_COLUMN("currency", "currency", CURRENCY, .rank = 2),
                                           TL_AMOUNT_COLUMNS("opening", "opening", 3),
                                           TL_AMOUNT_COLUMNS("invoices", "invoices", 4),
                                           TL_AMOUNT_COLUMNS("charges", "charges", 0),
                                           TL_AMOUNT_COLUMNS("payments", "payments", 4),
                                           TL_AMOUNT_COLUMNS("returns", "returns", 0),
                                           TL_AMOUNT_COLUMNS("refunds", "refunds", 0),
                                           TL_AMOUNT_COLUMNS("credits", "credits", 5),
                                           TL_AMOUNT_COLUMNS("write_offs", "write-offs", 6),
                                           TL_AMOUNT_COLUMNS("recoveries", "recoveries", 0),
                                           TL_AMOUNT_COLUMNS("unexplained", "unexplained", 7),
                                           TL_AMOUNT_COLUMNS("other", "other", 0),
                                           TL_AMOUNT_COLUMNS("closing", "closing", 2),
                                           TL_COLUMN("closed", "closed", FLAG),
                                           TL_COLUMN_END};
static const struct tl_shape shape = TL_REPORT_SHAPE("roll-forward", "Roll-forward", columns);
static const struct tl_report_query question = {NULL, &shape};

#define KIND(NAME) (1u << TL_DAYBOOK_##NAME)
static const struct movement {
    const char *key;
    unsigned kinds;
} movements[] = {{"invoices", KIND(INVOICE)},
                 {"charges", KIND(CHARGE)},
                 {"payments", KIND(PAYMENT)},
                 {"returns", KIND(RETURN)},
                 {"refunds", KIND(REFUND)},
                 {"credits", KIND(CREDIT)},
                 {"write_offs", KIND(WRITE_OFF) | KIND(FORGIVEN)},
                 {"recoveries", KIND(RECOVERY)},
                 {"unexplained", KIND(UNEXPLAINED)},
                 {"other", KIND(OTHER) | KIND(TRANSFER)}};

/* One currency, up to one of the days and since the one before. */
struct sums {
    int64_t of[TL_DAYBOOK_KINDS];
    int64_t interest_minor; /* that is not posted on that day */
};

struct roll_forward {
    int32_t *days; /* the first is the day before the period */
    size_t count;
    struct sums *currency[CURRENCIES];
};

static struct sums *sums_of(struct roll_forward *r, uint16_t currency, size_t index)
{
    struct sums **all = &r->currency[currency % CURRENCIES];

    if (*all == NULL)
        *all = tl_mem_new(r->count, sizeof **all);
    return *all + index;
}

static void add_line(void *host, const struct tl_daybook_line *line)
{
    struct roll_forward *r = host;
    /* No month has more than 31 days, so the search need not start at the first. */
    size_t index = line->day > r->days[0] ? (size_t)(line->day - r->days[0]) / 31u : 0;

    while (r->days[index] < line->day)
        index++;
    sums_of(r, line->currency, index)->of[line->kind] += line->amount_minor;
}

static void add_interest(void *host, const struct tl_daybook_interest *interest)
{
    sums_of(host, interest->currency, interest->index)->interest_minor += interest->amount_minor;
}

static int64_t sum_of(const struct sums *sums, unsigned kinds)
{
    int64_t sum = 0;

    for (unsigned kind = 0; kind < TL_DAYBOOK_KINDS; kind++)
        sum += (kinds & 1u << kind) != 0 ? sums->of[kind] : 0;
    return sum;
}

/* NULL: nothing was owed, and nothing happened.  It moves the balance on. */
static struct tl_json *row_of(const struct roll_forward *r, uint16_t currency, size_t index,
                              int64_t *balance)
{
    struct sums month = r->currency[currency][index];
    struct tl_json *row = tl_json_object();
    bool any = *balance != 0;

    month.of[TL_DAYBOOK_CHARGE] +=
        month.interest_minor - r->currency[currency][index - 1u].interest_minor;
    tl_json_set_day(row, "since", r->days[index - 1u] + 1);
    tl_json_set_day(row, "until", r->days[index]);
    tl_json_set_int(row, "currency", currency);
    tl_report_set_amount(row, "opening", *balance, currency);
    for (size_t i = 0; i < TL_COUNT(movements); i++) {
        const int64_t amount = sum_of(&month, movements[i].kinds);

        tl_report_set_amount(row, movements[i].key, amount, currency);
        *balance += amount;
        any = any || amount != 0;
    }
    tl_report_set_amount(row, "closing", *balance, currency);
    if (any)
        return row;
    tl_json_free(row);
    return NULL;
}

static struct tl_json *rows_of(const struct roll_forward *r, int32_t closed_through)
{
    struct tl_json *rows = tl_json_array();

    for (uint16_t currency = 0; currency < CURRENCIES; currency++) {
        const struct sums *before = r->currency[currency];
        int64_t balance = before != NULL ? sum_of(before, ~0u) + before->interest_minor : 0;

        for (size_t i = 1; before != NULL && i < r->count; i++) {
            struct tl_json *row = row_of(r, currency, i, &balance);

            if (row == NULL)
                continue;
            tl_json_set_bool(row, "closed", r->days[i] <= closed_through);
            tl_json_add(rows, row);
        }
    }
    return rows;
}

static int32_t default_since(int32_t until)
{
    int32_t since = tl_month_first(until);

    for (int i = 1; i < DEFAULT_MONTHS && since > TL_DATE_MIN; i++)
        since = tl_month_first(since - 1);
    return since;
}

static enum tl_status roll(const struct tl_report_job *job, const struct tl_daybook *daybook,
                           int32_t since, int32_t until)
{
    struct roll_forward *r = tl_mem_new(1, sizeof *r);
    enum tl_status status;

    r->days = tl_month_ends(since, until, &r->count);
    tl_daybook_each(daybook, &(struct tl_daybook_query){TL_DATE_MIN, until, false}, add_line, r);
    tl_daybook_interest_each(daybook, r->days, r->count, add_interest, r);
    status = tl_daybook_status(daybook, job->why);
    if (status == TL_OK)
        status = tl_emit(job->sink, &shape,
                         (struct tl_json *[]){rows_of(r, daybook->closed_through)}, job->why);
    for (size_t i = 0; i < CURRENCIES; i++)
        tl_mem_free(r->currency[i]);
    tl_mem_free(r->days);
    tl_mem_free(r);
    return status;
}

static enum tl_status run(const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    struct tl_casebook *book;
    struct tl_daybook daybook;
    int32_t until;
    enum tl_status status = tl_report_receivables(job, &book);

    if (status == TL_OK)
        status = tl_daybook_open_on(&daybook, job->ws, book, job->why);
    if (status != TL_OK)
        return status;
    until = request->has_until ? request->until : book->closed_on;
    if (until < (request->has_since ? request->since : TL_DATE_MIN))
        return tl_why_field(job->why, TL_ERR_USAGE, "until",
                            "no day of the period is closed yet; give an end date");
    return roll(job, &daybook, request->has_since ? request->since : default_since(until), until);
}

const struct tl_report tl_report_roll_forward = {
    {"roll-forward", "from each month's opening balance to its closing aging",
     TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    &question,
    run};

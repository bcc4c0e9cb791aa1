/* The report `payments`: the daybook's lines of money and of losses, by day and invoice. */
#include "report.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "daybook/closed.h"
#include "result/emit.h"
#include "workspace/inside.h"

static const struct tl_column columns[] = {
    TL_COLUMN("day", "day", DATE, .rank = 1),
    TL_COLUMN("invoice", "invoice", TEXT, .rank = 2),
    TL_COLUMN("customer", "customer", TEXT, .rank = 7, .personal = true),
    TL_COLUMN("kind", "kind", WORD, .rank = 3),
    TL_COLUMN("method", "method", WORD),
    TL_AMOUNT_COLUMNS("gross", "gross", 4),
    TL_AMOUNT_COLUMNS("fee", "fee", 6),
    TL_AMOUNT_COLUMNS("net", "net", 0),
    TL_AMOUNT_COLUMNS("written_off", "written off", 5),
    TL_COLUMN("currency", "currency", CURRENCY, .rank = 4),
    TL_COLUMN("reference", "reference", TEXT),
    TL_COLUMN("deposit", "deposit", TEXT, .sparse = true),
    TL_COLUMN("routes", "seen by", TEXT),
    TL_COLUMN("dated", "belongs to", DATE),
    TL_COLUMN("corrects", "corrects", WORD, .in = TL_IN_DATA),
    TL_COLUMN("member", "member", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("record", "record", LEAF, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_shape shape = TL_REPORT_SHAPE("payments", "Payments", columns);
static const struct tl_report_query question = {NULL, &shape};

/* NULL: the report leaves it out. */
static const char *const kind_words[TL_DAYBOOK_KINDS] = {
    [TL_DAYBOOK_PAYMENT] = "payment",   [TL_DAYBOOK_RETURN] = "return",
    [TL_DAYBOOK_REFUND] = "refund",     [TL_DAYBOOK_WRITE_OFF] = "write-off",
    [TL_DAYBOOK_FORGIVEN] = "forgiven", [TL_DAYBOOK_RECOVERY] = "recovery"};
static const char *const change_words[] = {
    [TL_DAYBOOK_AMOUNT] = "correction", [TL_DAYBOOK_FEE] = "fee", [TL_DAYBOOK_MATCH] = "match"};

void tl_report_set_amount(struct tl_json *row, const char *key, int64_t minor, uint16_t currency)
{
    TL_TEXT(name, "%s_minor", key);

    tl_json_set_int(row, name, minor);
    tl_json_set_str(row, key, TL_MONEY(minor, currency, TL_MONEY_PLAIN));
}

/* ---- the period's lines ---- */

struct item {
    struct tl_daybook_line line;
    char *texts; /* that it points to */
    bool canceled;
};

struct period {
    struct item *item;
    size_t count;
    size_t cap;
};

static void keep(void *host, const struct tl_daybook_line *line)
{
    struct period *p = host;
    struct item item = {.line = *line};
    const char **texts[] = {&item.line.case_id,  &item.line.posting, &item.line.method,
                            &item.line.member,   &item.line.deposit, &item.line.routes,
                            &item.line.reference};
    const size_t count = TL_COUNT(texts);
    size_t size = 0;

    if (kind_words[line->kind] == NULL)
        return;
    for (size_t i = 0; i < count; i++)
        size += strlen(*texts[i]) + 1u;
    item.texts = tl_mem_new(size, 1);
    for (size_t i = 0, at = 0; i < count; i++) {
        const size_t len = strlen(*texts[i]) + 1u;

        *texts[i] = memcpy(item.texts + at, *texts[i], len);
        at += len;
    }
    TL_APPEND(p->item, p->count, p->cap, item);
}

TL_ORDER(by_day, struct item, TL_ASC(line.day), TL_ASC(line.leaf), TL_ASC(line.posting),
         TL_ASC(line.dated));

/* 0: the two are of one day, invoice, kind and size. */
TL_ORDER(likeness, struct tl_daybook_line, TL_ASC(day), TL_ASC(case_id), TL_ASC(kind),
         TL_ASC(dated), TL_COMPARE(llabs(a->amount_minor), llabs(b->amount_minor)));
TL_ORDER(by_likeness, struct item, likeness(&a->line, &b->line), by_day(a, b));

/* An undo has a reference of its own, unless it names a payment. */
static bool cancels(const struct tl_daybook_line *correction, const struct tl_daybook_line *line)
{
    return line->change == TL_DAYBOOK_NEW && correction->amount_minor == -line->amount_minor &&
           correction->fee_minor == -line->fee_minor &&
           (line->method[0] == '\0' || strcmp(correction->reference, line->reference) == 0);
}

/* A mistake and its correction are no news to the books if both fall on the same day. */
static void cancel_mistakes(struct period *p)
{
    TL_SORT(p->item, p->count, by_likeness);
    for (size_t i = 0; i < p->count; i++) {
        struct item *correction = &p->item[i];

        for (size_t j = i; j-- > 0 && correction->line.change == TL_DAYBOOK_AMOUNT &&
                           !correction->canceled &&
                           likeness(&p->item[j].line, &correction->line) == 0;)
            if (!p->item[j].canceled && cancels(&correction->line, &p->item[j].line))
                p->item[j].canceled = correction->canceled = true;
    }
}

/* What is left of a card payment is posted again after its reversal, and the two make one row. */
static void join_rest(struct period *p, size_t at)
{
    struct item *rest = &p->item[at];

    if (rest->line.kind == TL_DAYBOOK_PAYMENT || rest->line.change != TL_DAYBOOK_NEW ||
        strcmp(rest->line.posting, "payment") != 0)
        return;
    while (!rest->canceled && at-- > 0 && p->item[at].line.day == rest->line.day) {
        struct tl_daybook_line *whole = &p->item[at].line;

        if (p->item[at].canceled || whole->kind != rest->line.kind ||
            strcmp(whole->case_id, rest->line.case_id) != 0)
            continue;
        whole->amount_minor += rest->line.amount_minor;
        whole->fee_minor += rest->line.fee_minor;
        rest->canceled = true;
    }
}

/* ---- rows ---- */

static void set_names(struct tl_json *row, const struct tl_daybook *daybook,
                      const struct tl_daybook_line *line)
{
    const struct tl_cell id = tl_cell_text(line->case_id);
    struct tl_json *terms = tl_closed_terms_on(daybook, line->day, line->case_id);
    const struct tl_json *closed =
        tl_json_get(terms, line->case_id); /* the debt's terms on a closed day; or NULL */

    tl_json_set_str(row, "invoice", line->case_id);
    TL_FIRST_ROW (found, daybook->book->db, "SELECT number, customer FROM name WHERE case_id = ?",
                  &id, 1) {
        tl_json_set(row, "invoice", tl_json_text(tl_row_bytes(found, "number")));
        if (tl_json_get(closed, "alone") != NULL)
            tl_json_set_filled(row, "customer", tl_json_get_chars(closed, "customer"));
        else if (tl_row_cell(found, "customer")->kind == TL_CELL_TEXT)
            tl_json_set(row, "customer", tl_json_text(tl_row_bytes(found, "customer")));
    }
    tl_json_free(terms);
}

static struct tl_json *row_of(const struct tl_daybook *daybook, const struct tl_daybook_line *line)
{
    const bool money = line->kind == TL_DAYBOOK_PAYMENT || line->kind == TL_DAYBOOK_RETURN ||
                       line->kind == TL_DAYBOOK_REFUND;
    const int64_t gross = money ? -line->amount_minor : 0;
    const bool is_new = line->change == TL_DAYBOOK_NEW;
    struct tl_json *row = TL_OBJECT(TL_DAY("day", line->day));

    set_names(row, daybook, line);
    tl_json_set_str(row, "kind", is_new ? kind_words[line->kind] : change_words[line->change]);
    tl_json_set_filled(row, "method", line->method);
    tl_report_set_amount(row, "gross", gross, line->currency);
    tl_report_set_amount(row, "fee", line->fee_minor, line->currency);
    tl_report_set_amount(row, "net", gross - line->fee_minor, line->currency);
    tl_report_set_amount(row, "written_off", money ? 0 : -line->amount_minor, line->currency);
    tl_json_set_int(row, "currency", line->currency);
    TL_SET(row, TL_FILLED("reference", line->reference), TL_FILLED("deposit", line->deposit),
           TL_FILLED("routes", line->routes), TL_DAY("dated", line->dated),
           TL_FILLED("corrects", is_new ? NULL : kind_words[line->kind]),
           TL_FILLED("member", line->member), TL_STR("case", line->case_id),
           TL_INT("record", line->leaf));
    return row;
}

static enum tl_status send(const struct tl_report_job *job, const struct tl_daybook *daybook,
                           struct period *p)
{
    enum tl_status status = tl_emit_begin(job->sink, &shape, job->why);

    if (p->count != 0) {
        cancel_mistakes(p);
        TL_SORT(p->item, p->count, by_day);
    }
    for (size_t i = 0; i < p->count; i++)
        join_rest(p, i);
    for (size_t i = 0; i < p->count && status == TL_OK; i++)
        if (!p->item[i].canceled)
            status = tl_emit_row(job->sink, 0, row_of(daybook, &p->item[i].line), job->why);
    if (status == TL_OK)
        status = tl_daybook_status(daybook, job->why);
    return status == TL_OK ? tl_emit_end(job->sink, job->why) : status;
}

/* Whoever takes a month that is over probably books it, and would miss what is entered later. */
static void warn_if_open(const struct tl_report_job *job, const struct tl_daybook *daybook)
{
    const int32_t until = job->request->until;

    if (!job->request->has_until || until != tl_month_last(until) ||
        until <= daybook->closed_through || until > daybook->book->closed_on)
        return;
    tl_warn(tl_workspace_listener(job->ws), "not_closed",
            "%.7s is not closed, so a late entry or a correction can still change it",
            TL_DATE(until));
}

static enum tl_status run(const struct tl_report_job *job)
{
    const struct tl_report_request *request = job->request;
    const struct tl_daybook_query query = {request->has_since ? request->since : TL_DATE_MIN,
                                           request->has_until ? request->until : TL_DATE_MAX, true};
    struct period period = {0};
    struct tl_casebook *book;
    struct tl_daybook daybook;
    enum tl_status status = tl_report_receivables(job, &book);

    if (status == TL_OK)
        status = tl_daybook_open_on(&daybook, job->ws, book, job->why);
    if (status != TL_OK)
        return status;
    tl_report_warn_of_gone(job, book);
    tl_daybook_each(&daybook, &query, keep, &period);
    status = tl_daybook_status(&daybook, job->why);
    if (status == TL_OK)
        status = send(job, &daybook, &period);
    if (status == TL_OK)
        warn_if_open(job, &daybook);
    for (size_t i = 0; i < period.count; i++)
        tl_mem_free(period.item[i].texts);
    tl_mem_free(period.item);
    return status;
}

const struct tl_report tl_report_payments = {
    {"payments", "each payment, return, refund, fee and write-off",
     TL_REPORT_TAKES_SINCE | TL_REPORT_TAKES_UNTIL | TL_REPORT_TAKES_BOOK},
    &question,
    run};

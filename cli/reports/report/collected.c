/* Amends the view `collected`: it counts receipts instead of their shares, and takes the money of
 * closed months from the daybook. */
#include "private.h"

#include "base/among.h"
#include "base/fnv.h"
#include "base/mem.h"
#include "daybook/daybook.h"
#include "daybook/postings.h"
#include "daybook/unexplained.h"
#include "records/payers.h"
#include "reporting/receipt_key.h"
#include "result/emit.h"

static const char *const figures[] = {"payments",
                                      "collected_minor",
                                      "reversed_minor",
                                      "refunded_minor",
                                      "unexplained_decrease_minor",
                                      "unexplained_increase_minor"};
#define FIGURES TL_COUNT(figures)

struct month_row {
    char key[160]; /* month, member and currency */
    struct tl_json *row;
};

/* The part of a receipt that one debt got, or that came back from it. */
struct receipt_share {
    uint64_t receipt; /* a hash of the receipt and of the report's row */
    struct tl_json *row;
    int64_t amount_minor;
};

struct collector {
    struct tl_sink sink;
    const struct tl_report_job *job;
    struct tl_daybook daybook;
    struct tl_daybook_query period;
    struct month_row *item; /* by key */
    size_t count;
    size_t cap;
    struct tl_json *payers;
    struct receipt_share *share;
    size_t shares;
    size_t share_cap;
};

TL_ORDER(by_key, struct month_row, TL_ASC(key));

/* Gives the row with the same month, member and currency, which is `row` if there was none. */
static struct tl_json *row_like(struct collector *c, const struct tl_json *row)
{
    struct month_row one;
    size_t from;

    TL_FORMAT(one.key, "%s %s %03" PRId64, tl_json_get_str(row, "month"),
              tl_json_get_str(row, "received_by"), tl_json_get_int(row, "currency"));
    from = TL_FIRST_FROM(c->item, c->count, by_key, &one);
    if (from < c->count && by_key(&c->item[from], &one) == 0)
        return c->item[from].row;
    one.row = tl_json_keep(row);
    c->item = tl_mem_grow(c->item, &c->cap, c->count + 1u, sizeof one);
    (void)memmove(c->item + from + 1, c->item + from, (c->count++ - from) * sizeof one);
    c->item[from] = one;
    return one.row;
}

static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    (void)section;
    (void)why;
    (void)row_like((struct collector *)sink, row);
    return TL_OK;
}

static struct tl_json *row_of(struct collector *c, int32_t day, const char *member,
                              uint16_t currency)
{
    struct tl_json *blank = tl_json_object();
    struct tl_json *row;
    char month[11];

    tl_date_text(month, day);
    month[7] = '\0';
    tl_json_set_str(blank, "month", month);
    tl_json_set_str(blank, "received_by", member[0] != '\0' ? member : "(before you)");
    tl_json_set_int(blank, "currency", currency);
    for (size_t i = 0; i < FIGURES; i++)
        tl_json_set_int(blank, figures[i], 0);
    row = row_like(c, blank);
    tl_json_free(blank);
    return row;
}

static void add_unexplained(void *host, const struct tl_unexplained *more)
{
    struct tl_json *row = row_of(host, more->day, more->member, more->currency);

    tl_json_raise(row, "unexplained_decrease_minor", more->decrease_minor);
    tl_json_raise(row, "unexplained_increase_minor", more->increase_minor);
}

/* ---- receipts ---- */

#define SHARES(FROM)                                                                               \
    "SELECT coalesce(c.owner, '') AS owner, c.currency, coalesce(n.customer, c.case_id) AS payer," \
    " coalesce(p.receipt, '') AS receipt, p.paid_day, coalesce(p.received_by, '') AS member,"      \
    " p.amount_minor FROM " FROM

static void add_share(struct collector *c, struct tl_json *row, const struct tl_db_row *found,
                      const char *receipt, int64_t amount_minor)
{
    const char *const parts[] = {tl_json_get_str(row, "month"), tl_json_get_str(row, "received_by"),
                                 tl_cell_chars(tl_row_cell(found, "owner")),
                                 tl_payer_of(c->payers, tl_cell_chars(tl_row_cell(found, "payer"))),
                                 receipt};
    uint64_t hash = TL_FNV_START ^ (uint64_t)tl_json_get_int(row, "currency");

    for (size_t i = 0; i < TL_COUNT(parts); i++)
        hash = tl_fnv(hash, tl_bytes(parts[i], strlen(parts[i]) + 1u));
    TL_APPEND(c->share, c->shares, c->share_cap, (struct receipt_share){hash, row, amount_minor});
}

static bool is_rival(const struct collector *c, const char *member)
{
    return tl_json_find(c->job->rivals, "agency", member) != NULL;
}

/* The payments that the view has counted. */
static void add_shares(struct collector *c)
{
    TL_EACH_ROW (found, c->daybook.book->db,
                 SHARES("payment p JOIN case_now c ON c.case_id = p.case_id LEFT JOIN name n ON"
                        " n.case_id = p.case_id WHERE p.amount_minor <> 0 AND p.paid_day BETWEEN ?"
                        " AND ? AND (c.unplaced = 0 OR p.agency IS NOT NULL OR p.received_by <>"
                        " c.owner OR p.leaf <= (SELECT max(h.ended_leaf) FROM placement h WHERE"
                        " h.case_id = c.case_id AND h.agency = (SELECT member FROM progress)))"),
                 TL_VALUES(c->period.since, c->period.until)) {
        const char *member = tl_cell_chars(tl_row_cell(found, "member"));

        if (!is_rival(c, member))
            add_share(c,
                      row_of(c, (int32_t)tl_row_int(found, "paid_day"), member,
                             (uint16_t)tl_row_int(found, "currency")),
                      found, tl_cell_chars(tl_row_cell(found, "receipt")),
                      tl_row_int(found, "amount_minor"));
    }
}

/* A closed month can have a payment that the ledger has forgotten with its invoice. */
static void add_line_share(struct collector *c, struct tl_json *row,
                           const struct tl_daybook_line *line, int64_t amount_minor)
{
    TL_FIRST_ROW (found, c->daybook.book->db,
                  SHARES("case_now c LEFT JOIN name n ON n.case_id = c.case_id LEFT JOIN payment p"
                         " ON p.leaf = ? WHERE c.case_id = ?"),
                  TL_VALUES(line->leaf, line->case_id)) {
        const char *receipt = tl_cell_chars(tl_row_cell(found, "receipt"));
        char key[TL_RECEIPT_KEY];

        if (receipt[0] == '\0')
            receipt = tl_receipt_key(key, line->dated, tl_bytes_str(line->reference), line->leaf);
        add_share(c, row, found, receipt, amount_minor);
    }
}

TL_ORDER(by_receipt, struct receipt_share, TL_ASC(receipt));

/* A receipt that came back after its month was closed counts as -1 in the later month. */
static void count_receipts(struct collector *c)
{
    int64_t net_minor = 0;

    for (size_t i = 0; i < c->count; i++)
        tl_json_set_int(c->item[i].row, "payments", 0);
    TL_SORT(c->share, c->shares, by_receipt);
    for (size_t i = 0; i < c->shares; i++) {
        net_minor += c->share[i].amount_minor;
        if (i + 1u < c->shares && c->share[i + 1u].receipt == c->share[i].receipt)
            continue;
        tl_json_raise(c->share[i].row, "payments", (net_minor > 0) - (net_minor < 0));
        net_minor = 0;
    }
}

/* ---- closed months ---- */

static void count(struct collector *c, const struct tl_daybook_line *line, int32_t day,
                  int64_t sign)
{
    const int64_t minor = sign * line->amount_minor;
    struct tl_json *row = row_of(c, day, line->member, line->currency);

    if (strcmp(line->posting, "refund") == 0) {
        tl_json_raise(row, "refunded_minor", minor);
        return;
    }
    add_line_share(c, row, line, -minor);
    tl_json_raise(row, "collected_minor", -minor);
    if (strcmp(line->posting, "returned_payment") == 0)
        tl_json_raise(row, "reversed_minor", minor);
}

static bool is_money(const struct collector *c, const struct tl_daybook_line *line)
{
    return !is_rival(c, line->member) && line->amount_minor != 0 &&
           (line->kind == TL_DAYBOOK_PAYMENT || line->kind == TL_DAYBOOK_RETURN ||
            line->kind == TL_DAYBOOK_REFUND);
}

/* The view counts what came back on the day of its payment. */
static int32_t day_in_view(const struct collector *c, const struct tl_daybook_line *line)
{
    if (line->kind == TL_DAYBOOK_PAYMENT || strcmp(line->posting, "refund") == 0)
        return line->dated;
    return (int32_t)tl_db_number(c->daybook.book->db, "SELECT paid_day FROM payment WHERE leaf = ?",
                                 TL_VALUES(line->leaf), line->dated);
}

static void take_out(void *host, const struct tl_daybook_line *line, int32_t seen_on)
{
    struct collector *c = host;
    const int32_t day = is_money(c, line) ? day_in_view(c, line) : TL_DATE_MAX;

    (void)seen_on;
    if (day <= c->daybook.closed_through && day >= c->period.since && day <= c->period.until)
        count(c, line, day, -1);
}

static void put_in(void *host, const struct tl_daybook_line *line)
{
    struct collector *c = host;

    if (is_money(c, line) && (line->dated <= c->daybook.closed_through ||
                              day_in_view(c, line) <= c->daybook.closed_through))
        count(c, line, line->day, 1);
}

static bool is_empty(const struct tl_json *row)
{
    for (size_t i = 0; i < FIGURES; i++)
        if (tl_json_get_int(row, figures[i]) != 0)
            return false;
    return true;
}

static enum tl_status send(struct collector *c)
{
    const struct tl_report_job *job = c->job;
    const bool closed = !job->as_dated && tl_daybook_has_closed(&c->daybook);
    enum tl_status status;

    add_shares(c);
    if (closed && c->period.since <= c->daybook.closed_through)
        tl_postings_each(&c->daybook, &(struct tl_daybook_query){TL_DATE_MIN, TL_DATE_MAX, true},
                         take_out, c);
    if (closed) {
        tl_daybook_each(&c->daybook, &c->period, put_in, c);
        tl_unexplained_changes(&c->daybook, c->period.since, c->period.until, add_unexplained, c);
    }
    count_receipts(c);
    status = tl_daybook_status(&c->daybook, job->why);
    if (status == TL_OK)
        status = tl_emit_begin(job->sink, job->question->shape, job->why);
    for (size_t i = 0; i < c->count && status == TL_OK; i++)
        if (!closed || !is_empty(c->item[i].row))
            status = tl_emit_row(job->sink, 0, tl_json_keep(c->item[i].row), job->why);
    return status == TL_OK ? tl_emit_end(job->sink, job->why) : status;
}

enum tl_status tl_collected_ask(const struct tl_report_job *job, struct tl_casebook *book)
{
    const struct tl_report_request *request = job->request;
    struct collector c = {.sink = {.row = take_row},
                          .job = job,
                          .period = {request->has_since ? request->since : TL_DATE_MIN,
                                     request->has_until ? request->until : TL_DATE_MAX, true}};
    struct tl_report_job view = *job;
    enum tl_status status = tl_daybook_open_on(&c.daybook, job->ws, book, job->why);

    if (status != TL_OK)
        return status;
    if (c.daybook.records != NULL)
        c.payers = tl_payers_load(c.daybook.records, NULL);
    view.sink = &c.sink;
    status = tl_report_ask(&view, book);
    if (status == TL_OK)
        status = send(&c);
    for (size_t i = 0; i < c.count; i++)
        tl_json_free(c.item[i].row);
    tl_mem_free(c.item);
    tl_mem_free(c.share);
    tl_json_free(c.payers);
    return status;
}

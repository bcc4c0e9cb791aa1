/* Reads the statements of the member's agencies, with their lines. */
#include "incoming.h"

#include "private.h"

#include "base/mem.h"
#include "reporting/table.h"

struct remittance_reader {
    struct tl_casebook *book;
    struct tl_json *received;        /* days, by key_of */
    struct tl_incoming_month *month; /* that takes the lines */
};

#define KEY_TEXT (TL_MEMBER_ID_MAX + 24u)

static const char *key_of(char out[KEY_TEXT], const char *agency, int64_t period)
{
    TL_FORMAT_INTO(out, KEY_TEXT, "%u %s", (unsigned)period, agency);
    return out;
}

/* A line is dated no later than the open business day, but lists go by its entry's own date. */
static enum tl_status take_line(void *host, const struct tl_statement_line *line)
{
    const struct remittance_reader *r = host;
    struct tl_incoming_month *month = r->month;
    int32_t on = line->on;

    if (line->direct)
        return TL_OK;
    TL_FIRST_ROW (row, r->book->db, "SELECT date FROM leaf WHERE leaf = ?",
                  TL_VALUES((int64_t)line->leaf))
        on = tl_book_date(*tl_row_cell(row, "date"), on);
    TL_APPEND(month->line, month->lines, month->line_cap,
              (struct tl_incoming_line){line->case_id, line->leaf, on, line->amount_minor});
    return TL_OK;
}

/* A month has a statement for each mode, and one transfer pays them all. */
static struct tl_incoming_month *month_for(struct tl_incoming_statement *all,
                                           struct tl_incoming_month one)
{
    for (struct tl_incoming_month *m = all->month; m != NULL && m < all->month + all->count; m++) {
        if (m->period != one.period || m->currency != one.currency ||
            strcmp(m->agency, one.agency) != 0)
            continue;
        m->sent = m->sent && one.sent;
        m->received_on = one.received_on == TL_DATE_NONE ? TL_DATE_NONE : m->received_on;
        return m;
    }
    all->month = tl_mem_grow(all->month, &all->cap, all->count + 1u, sizeof one);
    all->month[all->count] = one;
    return &all->month[all->count++];
}

static struct tl_incoming_month month_of(const struct remittance_reader *r,
                                         const struct tl_balances *balances,
                                         const struct tl_month *at)
{
    struct tl_incoming_month month = {.currency = at->currency,
                                      .period = at->period,
                                      .sent = at->sums.settled,
                                      .received_on = TL_DATE_NONE};
    char key[KEY_TEXT];

    tl_balances_member(balances, at->receiver, month.agency);
    if (at->sums.received)
        month.received_on = (int32_t)tl_json_get_int_or(
            r->received, key_of(key, month.agency, at->period), TL_DATE_NONE);
    return month;
}

static enum tl_status statement_add(struct remittance_reader *r, struct tl_client *client,
                                    const struct tl_month *at, struct tl_why *why)
{
    struct tl_remittance_due due;
    const enum tl_status status = tl_month_due(at, &due, why);

    if (status != TL_OK)
        return status;
    r->month->remit_minor += due.remit_minor;
    return tl_month_lines(client, at, &(struct tl_line_visitor){take_line, r}, why);
}

/* It saves most members a request. */
static bool has_placed(struct tl_casebook *book)
{
    return tl_db_number(book->db,
                        "SELECT 1 FROM placement WHERE agency <> (SELECT member FROM progress)"
                        " LIMIT 1",
                        NULL, 0, 0) != 0;
}

enum tl_status tl_incoming_read(struct tl_incoming_statement *out, struct tl_workspace *ws,
                                struct tl_casebook *book, int32_t since_on, struct tl_why *why)
{
    struct tl_balances balances = {0};
    struct remittance_reader r = {.book = book};
    uint32_t self = 0;
    enum tl_status status;

    *out = (struct tl_incoming_statement){.count = 0};
    if (!has_placed(book))
        return tl_casebook_status(book, why);
    r.received = tl_json_object();
    TL_EACH_ROW (row, book->db,
                 "SELECT body, leaf, date FROM leaf WHERE case_id IS NULL AND type ="
                 " 'REMITTANCE_RECEIVED' AND void = 0 AND author = (SELECT member FROM progress)"
                 " ORDER BY leaf",
                 NULL, 0) {
        struct tl_json *body =
            tl_book_body(r.book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
        char key[KEY_TEXT];

        if (body != NULL)
            tl_json_set_int(
                r.received,
                key_of(key, tl_json_get_str(body, "agency"), tl_json_get_int(body, "period")),
                tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE));
        tl_json_free(body);
    }
    status = tl_client_place(ws->client, &self, why);
    if (status == TL_OK)
        status = tl_balances_ask_months(&balances, ws->client, why);
    for (size_t i = 0; i < balances.statements && status == TL_OK; i++) {
        const struct tl_month *at = &balances.statement[i];
        const struct tl_incoming_month month = month_of(&r, &balances, at);

        if (at->owner != self ||
            (month.received_on != TL_DATE_NONE && month.received_on < since_on))
            continue;
        r.month = month_for(out, month);
        status = statement_add(&r, ws->client, at, why);
    }
    tl_balances_free(&balances);
    tl_json_free(r.received);
    return status == TL_OK ? tl_casebook_status(book, why) : status;
}

void tl_incoming_free(struct tl_incoming_statement *incoming)
{
    for (size_t i = 0; i < incoming->count; i++)
        tl_mem_free(incoming->month[i].line);
    tl_mem_free(incoming->month);
    *incoming = (struct tl_incoming_statement){.count = 0};
}

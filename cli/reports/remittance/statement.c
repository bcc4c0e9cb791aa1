/* A month's remittance statements, with every payment behind them. */
#include "private.h"

#include "base/tell.h"
#include "client/requests.h"
#include "result/emit.h"
#include "workspace/parties.h"

#include <stdckdint.h>

enum { STATEMENTS, PAYMENTS };

/* A table has the name in place of the id. */
#define GUEST_COLUMN TL_COLUMN("guest_name", "guest's name", TEXT, .in = TL_IN_DATA)

static const struct tl_column statement_columns[] = {
    TL_COLUMN("month", "month", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("agency", "agency", MEMBER, .rank = 1),
    TL_COLUMN("creditor", "creditor", MEMBER, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("mode", "mode", WORD),
    TL_COLUMN("payments", "payments", NUMBER),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 5),
    TL_COLUMN("direct_minor", "paid direct", MONEY),
    TL_COLUMN("commission_minor", "commission", MONEY, .rank = 6),
    TL_COLUMN("costs_minor", "costs", MONEY),
    TL_COLUMN("remitted_minor", "to remit", MONEY, .rank = 3),
    TL_COLUMN("invoice_minor", "invoice", MONEY),
    TL_COLUMN("open_minor", "unpaid", MONEY, .rank = 7),
    TL_COLUMN("state", "status", WORD, .rank = 4),
    TL_COLUMN("received", "receipt confirmed", FLAG),
    TL_COLUMN("clears_on", "clears", DATE, .sparse = true, .in = TL_IN_JSON),
    GUEST_COLUMN,
    TL_COLUMN_END};

static const struct tl_column payment_columns[] = {
    TL_COLUMN("month", "month", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("agency", "agency", MEMBER, .rank = 7),
    TL_COLUMN("creditor", "creditor", MEMBER, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY),
    TL_COLUMN("mode", "mode", WORD, .in = TL_IN_DATA),
    TL_COLUMN("date", "date", DATE, .rank = 5),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "client account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN("kind", "kind", WORD, .rank = 6),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 2),
    TL_COLUMN("direct_minor", "paid direct", MONEY, .rank = 4),
    TL_COLUMN("commission_minor", "commission", MONEY, .rank = 3),
    TL_COLUMN("costs_minor", "costs", MONEY),
    TL_COLUMN("leaf", "record", LEAF),
    GUEST_COLUMN,
    TL_COLUMN("rate_bp", "rate", RATE, .sparse = true),
    TL_COLUMN("trust_minor", "kept for the debtor", MONEY, .sparse = true),
    TL_COLUMN("clears_on", "clears", DATE, .sparse = true),
    TL_COLUMN_END};

const struct tl_shape tl_remittance_shape = {
    "remittance",
    "Remittance statement",
    {[STATEMENTS] = {.key = "statements",
                     .list = true,
                     .empty =
                         "no payment between you and another member was recorded in this month",
                     .in = TL_IN_TABLE | TL_IN_JSON,
                     .columns = statement_columns},
     [PAYMENTS] = {
         .key = "payments", .title = "Payments", .list = true, .columns = payment_columns}}};

struct amounts {
    int64_t collected;
    int64_t direct;
    int64_t commission;
    int64_t costs;
};

struct statement_lister {
    const struct tl_month_end *m;
    const struct tl_month *month;
    struct tl_casebook *book; /* NULL: there are no account numbers */
    struct tl_sink *sink;
    struct amounts left; /* of the statement, and in no line so far */
    uint32_t listed;
};

static void set_month(struct tl_json *row, uint32_t period)
{
    char text[16];

    TL_FORMAT(text, "%04u-%02u", (unsigned)(period / 100), (unsigned)(period % 100));
    tl_json_set_str(row, "month", text);
}

static void set_guest(const struct tl_month_end *m, const struct tl_month *at, struct tl_json *row)
{
    struct tl_guest_row guest;

    if (tl_guest_with_id(
            m->ws, tl_json_get_str(row, tl_is_guest(at->owner) ? "creditor" : "agency"), &guest))
        tl_json_set_str(row, "guest_name", guest.name);
}

static struct tl_json *payment_row(const struct statement_lister *l, const char *kind,
                                   struct amounts amounts)
{
    struct tl_json *row = tl_json_object();
    char member[TL_MEMBER_ID_MAX + 1];

    set_month(row, l->month->period);
    tl_balances_member(&l->m->balances, l->month->receiver, member);
    tl_json_set_str(row, "agency", member);
    tl_balances_member(&l->m->balances, l->month->owner, member);
    tl_json_set_str(row, "creditor", member);
    set_guest(l->m, l->month, row);
    tl_json_set_int(row, "currency", l->month->currency);
    TL_SET(row, TL_STR("mode", tl_name_of(&tl_remit_mode_names, l->month->mode)),
           TL_STR("kind", kind), TL_INT("collected_minor", amounts.collected),
           TL_INT("direct_minor", amounts.direct), TL_INT("commission_minor", amounts.commission),
           TL_INT("costs_minor", amounts.costs));
    return row;
}

static bool take_off(int64_t *from, int64_t amount)
{
    return !ckd_sub(from, *from, amount);
}

static enum tl_status send_line(void *host, const struct tl_statement_line *line)
{
    struct statement_lister *l = host;
    struct amounts a;
    struct tl_json *row;

    a = (struct amounts){line->direct ? 0 : line->amount_minor,
                         line->direct ? line->amount_minor : 0, line->commission_minor,
                         line->costs_minor};
    if (!take_off(&l->left.collected, a.collected) || !take_off(&l->left.direct, a.direct) ||
        !take_off(&l->left.commission, a.commission) || !take_off(&l->left.costs, a.costs))
        return tl_undecodable("STATEMENTS", l->m->why);
    l->listed++;
    row = payment_row(l, tl_name_of(&tl_line_kind_names, line->kind), a);
    TL_SET(row, TL_DAY("date", line->on),
           TL_TREE("case", tl_json_hex(tl_bytes(line->case_id.b, TL_ID_BYTES))),
           TL_INT("leaf", (int64_t)line->leaf));
    tl_json_set_nonzero(row, "rate_bp", line->rate_bp);
    tl_json_set_nonzero(row, "trust_minor", line->trust_minor);
    if (line->clears_on != 0)
        tl_json_set_day(row, "clears_on", line->clears_on);
    if (l->book != NULL)
        tl_casebook_own(l->book, row);
    return tl_emit_row(l->sink, PAYMENTS, row, l->m->why);
}

/* A running month can gain lines after its totals were read; those are left out. */
enum tl_status tl_month_lines(struct tl_client *client, const struct tl_month *at,
                              const struct tl_line_visitor *visitor, struct tl_why *why)
{
    const struct tl_state_key of =
        tl_key_statement(at->currency, at->receiver, at->owner, at->mode, at->period);
    struct tl_statements_query query = {.of = tl_state_key_bytes(&of)};
    struct tl_state_key last;
    enum tl_status status = TL_OK;

    for (bool more = true; status == TL_OK && more;) {
        struct tl_pair_list page = {.pairs = {TL_BYTES_NONE, 0}};
        struct tl_pair pair;

        status = tl_ask_statements(client, &query, &page, why);
        more = page.pairs.count == TL_API_PAGE_MAX;
        while (status == TL_OK && tl_list_next(&page.pairs, &tl_pair_record, &pair)) {
            struct tl_statement_line line;
            uint32_t number;

            if (pair.key.len != of.len + 4u ||
                tl_record_decode(&tl_statement_line_record, &line, pair.value) != TL_OK)
                return tl_undecodable("STATEMENTS", why);
            number = tl_get_u32be(pair.key.ptr + of.len);
            if (number >= at->sums.payments)
                return TL_OK;
            last = tl_key_statement_line(&of, number);
            query.after = tl_state_key_bytes(&last);
            status = visitor->visit(visitor->host, &line);
        }
    }
    return status;
}

static enum tl_status send_payments(struct statement_lister *l)
{
    const struct tl_statement *s = &l->month->sums;
    struct tl_remittance_due due;
    enum tl_status status = tl_month_due(l->month, &due, l->m->why);

    if (status != TL_OK)
        return status;
    l->left =
        (struct amounts){s->held_minor, s->direct_minor, due.commission_minor, s->costs_minor};
    status =
        tl_month_lines(l->m->client, l->month, &(struct tl_line_visitor){send_line, l}, l->m->why);
    if (status != TL_OK)
        return status;
    if (l->listed >= s->payments)
        return memcmp(&l->left, &(struct amounts){0}, sizeof l->left) == 0
                   ? TL_OK
                   : tl_why_set(l->m->why, TL_ERR_CORRUPT,
                                "the node's payments do not add up to its statement; ask another "
                                "member's node");
    tl_warn(
        tl_workspace_listener(l->m->ws), NULL,
        "payments recorded before rules version 15 are in the totals, but are not listed one by "
        "one (%u of %u)",
        (unsigned)(s->payments - l->listed), (unsigned)s->payments);
    return tl_emit_row(l->sink, PAYMENTS, payment_row(l, "unlisted", l->left), l->m->why);
}

static enum tl_status send_statement(const struct tl_month_end *m, const struct tl_month *at,
                                     struct tl_sink *sink)
{
    struct tl_json *row;
    const enum tl_status status = tl_month_row(&m->balances, at, &row, m->why);

    if (status != TL_OK)
        return status;
    set_month(row, at->period);
    set_guest(m, at, row);
    return tl_emit_row(sink, STATEMENTS, row, m->why);
}

enum tl_status tl_month_end_send(const struct tl_month_end *m, struct tl_sink *sink)
{
    const struct tl_balances *b = &m->balances;
    struct tl_casebook *book = NULL;
    struct tl_why absent = {0};
    enum tl_status status =
        b->statements == 0 ? TL_OK : tl_workspace_book_if_any(m->ws, &book, &absent, m->why);

    if (status != TL_OK)
        return status;
    if (b->statements != 0 && book == NULL)
        tl_warn(tl_workspace_listener(m->ws), NULL,
                "account numbers are missing, because there is no reporting database: %s",
                absent.text);
    tl_inform(tl_workspace_listener(m->ws), NULL, "payments recorded in %04u-%02u",
              (unsigned)(m->period / 100), (unsigned)(m->period % 100));
    status = tl_emit_begin(sink, &tl_remittance_shape, m->why);
    for (size_t i = 0; status == TL_OK && i < b->statements; i++)
        status = send_statement(m, &b->statement[i], sink);
    for (size_t i = 0; status == TL_OK && i < b->statements; i++)
        status = send_payments(&(struct statement_lister){
            .m = m, .month = &b->statement[i], .book = book, .sink = sink});
    return status == TL_OK ? tl_emit_end(sink, m->why) : status;
}

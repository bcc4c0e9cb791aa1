/* Adds up an agency's trust register and what it owes, and compares both with the bank. */
#include "private.h"

#include "base/currency.h"
#include "base/keyed.h"
#include "base/mem.h"
#include "db/db_json.h"
#include "result/emit.h"
#include "workspace/parties.h"

#include "tl/fcra.h"

static const struct tl_column head_columns[] = {
    TL_COLUMN("month", "month", TEXT),
    TL_COLUMN("as_of", "as of", DATE),
    TL_COLUMN("bank_minor", "bank", MONEY),
    TL_COLUMN("bank_from", "  from", WORD),
    TL_COLUMN("register_minor", "register", MONEY),
    TL_COLUMN("owed_minor", "owed", MONEY),
    TL_COLUMN("short_minor", "owed beyond the register", MONEY),
    TL_COLUMN("unexplained_minor", "unexplained", MONEY),
    TL_COLUMN("tied", "tied", FLAG),
    TL_COLUMN("has_files", "bank files reach the month", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column columns[] = {
    TL_COLUMN("what", "what", TEXT, .rank = 2),
    TL_COLUMN("about", "about", TEXT, .rank = 4, .sparse = true),
    TL_COLUMN("case", "case", CASE, .rank = 3, .sparse = true),
    TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_JSON, .personal = true),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_column client_columns[] = {
    TL_COLUMN("creditor", "client", MEMBER, .rank = 1),
    TL_COLUMN("opening_minor", "from earlier months", MONEY, .rank = 5),
    TL_COLUMN("collected_minor", "collected", MONEY, .rank = 3),
    TL_COLUMN("returned_minor", "reversed or refunded", MONEY, .rank = 6),
    TL_COLUMN("paid_out_minor", "paid out", MONEY, .rank = 4),
    TL_COLUMN("held_minor", "held", MONEY, .rank = 2),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_trust_shape = {
    "trust",
    "Trust money",
    {{.columns = head_columns},
     {.key = "register", .title = "Register", .list = true, .columns = columns},
     {.key = "owed", .title = "Owed", .list = true, .columns = columns},
     {.key = "differences",
      .title = "From the register to the bank",
      .list = true,
      .columns = columns},
     {.key = "clients", .title = "Held for each client", .list = true, .columns = client_columns}}};

/* ---- the month ---- */

static int32_t first_day(uint32_t period)
{
    struct tl_civil day = tl_date_to_civil(0);

    day.year = (int32_t)(period / 100u);
    return tl_date_month_day(tl_date_from_civil(day), (int32_t)(period % 100u) - 1, 1);
}

static enum tl_status choose_currency(struct tl_trust *t)
{
    const char *code = t->request->currency;
    const struct tl_currency *named = tl_currency_find(tl_bytes_str(code != NULL ? code : "USD"));
    uint16_t seen = 0;

    if (named == NULL)
        return tl_why_field(t->why, TL_ERR_USAGE, "currency", "'%s' is not a currency like USD",
                            TL_BRIEF(20, code));
    for (size_t i = 0; code == NULL && i < t->balances.statements; i++) {
        const struct tl_month *at = &t->balances.statement[i];

        if (at->receiver != t->self)
            continue;
        if (seen != 0 && seen != at->currency)
            return tl_why_field(t->why, TL_ERR_USAGE, "currency",
                                "you have collected in several currencies; name one");
        seen = at->currency;
    }
    t->currency = seen != 0 ? seen : (uint16_t)named->number;
    return TL_OK;
}

static enum tl_status open_month(struct tl_trust *t)
{
    struct tl_client *client;
    char text[16];
    enum tl_status status = tl_workspace_book(t->ws, &t->book, t->why);

    if (status == TL_OK)
        status = tl_workspace_records(t->ws, &t->records, t->why);
    if (status == TL_OK)
        status = tl_workspace_client(t->ws, &client, t->why);
    if (status == TL_OK)
        status = tl_client_place(client, &t->self, t->why);
    if (status == TL_OK)
        status = tl_balances_ask_months(&t->balances, client, t->why);
    if (status != TL_OK)
        return status;
    t->period = tl_month_of(first_day(tl_month_of(t->balances.point.closed_on + 1)) - 1);
    if (t->request->month != NULL)
        status = tl_remit_month_read(t->request->month, &t->period, t->why);
    if (status != TL_OK)
        return status;
    t->first = first_day(t->period);
    t->last = tl_date_month_end(t->first);
    tl_date_text(text, t->last);
    tl_json_set_str(t->head, "as_of", text);
    text[7] = '\0';
    tl_json_set_str(t->head, "month", text);
    status = choose_currency(t);
    tl_json_set_int(t->head, "currency", t->currency);
    return status;
}

/* ---- the ledger ---- */

struct sums {
    struct tl_trust *t;
    const struct tl_month *month;
    int64_t listed;   /* of that statement */
    int64_t overpaid; /* likewise */
    int64_t opening;
    int64_t by_kind[TL_LINE_REFUND + 1];
    int64_t paid_out[2];
    int64_t earned;
    int64_t all_overpaid;
    int64_t in_trust;  /* for debtors, and on no remittance */
    int64_t uncleared; /* of that statement: the client's part */
};

static int64_t overpaid_by(const struct tl_trust *t, const struct tl_statement_line *line)
{
    struct tl_json *rows;
    int64_t sum = 0;

    rows = tl_db_json_rows(
        t->book->db,
        "SELECT body FROM leaf WHERE case_id = ? AND type = 'REFUND_DUE' AND cause = ?",
        TL_VALUES(TL_ID_TEXT(&line->case_id), (int64_t)line->leaf));
    TL_EACH_ITEM (row, rows) {
        struct tl_json *body = tl_json_try(tl_bytes_str(tl_json_get_str(row, "body")));

        sum += tl_json_get_int(body, "amount_minor");
        tl_json_free(body);
    }
    tl_json_free(rows);
    return sum;
}

static enum tl_status take_line(void *host, const struct tl_statement_line *line)
{
    struct sums *s = host;
    struct tl_trust *t = s->t;

    /* Under gross terms, the agency keeps nothing of a payment. */
    if (line->clears_on > t->last)
        s->uncleared += s->month->mode == TL_REMIT_GROSS
                            ? line->amount_minor
                            : line->amount_minor - line->commission_minor - line->costs_minor;
    if (line->direct || line->kind > TL_LINE_REFUND)
        return TL_OK;
    s->listed += line->amount_minor;
    if (s->month->period < t->period)
        s->opening += line->amount_minor;
    else
        s->by_kind[line->kind] += line->amount_minor + line->trust_minor;
    if (t->files_from != TL_DATE_NONE && line->on >= t->files_from)
        tl_trust_item_add(t, &line->case_id, line->amount_minor + line->trust_minor);
    if (t->payout[t->payouts - 1u].settled_on > t->last && line->trust_minor == 0)
        s->overpaid += line->kind == TL_LINE_PAYMENT  ? overpaid_by(t, line)
                       : line->kind == TL_LINE_REFUND ? line->amount_minor
                                                      : 0;
    return TL_OK;
}

#define STATEMENT_KEY (TL_MEMBER_ID_MAX + 64u)

static void statement_key(char out[STATEMENT_KEY], const char *client, int64_t period,
                          int64_t currency, const char *mode)
{
    TL_FORMAT_INTO(out, STATEMENT_KEY, "%.*s %lld %lld %.16s", (int)TL_MEMBER_ID_MAX, client,
                   (long long)period, (long long)currency, mode);
}

/* The day of the first entry that settled it.  The month's end, if the database lacks that. */
static int32_t settled_on(const struct tl_month *at, const struct tl_json *days, const char *client)
{
    char key[STATEMENT_KEY];
    int32_t day;

    statement_key(key, client, at->period, at->currency,
                  tl_name_of(&tl_remit_mode_names, at->mode));
    return tl_date_parse(tl_bytes_str(tl_json_get_str(days, key)), &day)
               ? day
               : tl_date_month_end(first_day(at->period)) + 1;
}

struct trust_settler {
    const char *self;
    struct tl_json *days; /* by statement_key */
};

static void take_entry(const struct trust_settler *s, const struct tl_db_row *row)
{
    char author[TL_MEMBER_ID_MAX + 1];
    char key[STATEMENT_KEY];
    struct tl_json *body = tl_json_parse(tl_row_bytes(row, "body"), NULL, 0);
    bool own;

    TL_ROW_COPY(author, row, "author");
    own = strcmp(author, s->self) == 0;
    statement_key(key, own ? tl_json_get_str(body, "creditor") : author,
                  tl_json_get_int(body, "period"), tl_json_get_int(body, "currency"),
                  tl_json_get_str(body, "mode"));
    if ((own || tl_json_has_str(body, "agency", s->self)) && tl_json_get(s->days, key) == NULL)
        tl_json_set(s->days, key, tl_json_text(tl_row_bytes(row, "date")));
    tl_json_free(body);
}

static void add_owed(struct sums *s, const struct tl_trust_payout *p)
{
    const int64_t most = s->overpaid < p->minor[0] ? s->overpaid : p->minor[0];
    const int64_t overpaid = most > 0 ? most : 0;
    const int64_t rest = p->minor[0] - overpaid;
    const int64_t uncleared = s->uncleared <= 0 ? 0 : s->uncleared < rest ? s->uncleared : rest;

    (void)tl_trust_row(s->t, s->t->owed, "To remit", p->about, rest - uncleared);
    (void)tl_trust_row(s->t, s->t->owed, "To remit once it has cleared", p->about, uncleared);
    s->all_overpaid += overpaid;
    s->earned += p->minor[1] > 0 ? p->minor[1] : 0;
}

static enum tl_status add_statement(struct sums *s, const struct tl_month *at,
                                    const struct tl_json *days)
{
    struct tl_trust *t = s->t;
    struct tl_guest_row guest;
    struct tl_remittance_due due;
    struct tl_trust_payout *p;
    char client[TL_MEMBER_ID_MAX + 1];
    enum tl_status status = tl_month_due(at, &due, t->why);

    if (status != TL_OK)
        return status;
    tl_balances_member(&t->balances, at->owner, client);
    p = TL_APPENDED(t->payout, t->payouts, t->payout_cap);
    *p = (struct tl_trust_payout){.minor = {due.remit_minor, at->sums.held_minor - due.remit_minor},
                                  .after = tl_date_month_end(first_day(at->period)),
                                  .settled_on =
                                      at->sums.settled ? settled_on(at, days, client) : INT32_MAX};
    TL_SHORTEN(p->about, "%s, %04u-%02u",
               tl_guest_with_id(t->ws, client, &guest) ? guest.name : client,
               (unsigned)(at->period / 100u % 10000u), (unsigned)(at->period % 100u));
    s->month = at;
    s->listed = s->overpaid = s->uncleared = 0;
    s->in_trust += at->sums.trust_minor;
    s->opening += at->period < t->period ? at->sums.trust_minor : 0;
    /* Its payments and its payout cancel, and no bank file has them. */
    if (p->settled_on < t->first &&
        (t->files_from == TL_DATE_NONE || p->settled_on < t->files_from))
        return TL_OK;
    status = tl_month_lines(t->ws->client, at, &(struct tl_line_visitor){take_line, s}, t->why);
    /* Payments from before rules version 15 are only in the total. */
    *(at->period < t->period ? &s->opening : &s->by_kind[TL_LINE_PAYMENT]) +=
        at->sums.held_minor - s->listed;
    if (p->settled_on < t->first) {
        s->opening -= at->sums.held_minor;
    } else if (p->settled_on <= t->last) {
        s->paid_out[0] -= p->minor[0];
        s->paid_out[1] -= p->minor[1];
    } else {
        add_owed(s, p);
    }
    return status;
}

/* One client's part of the register. */
struct share {
    int64_t opening;
    int64_t collected;
    int64_t returned;
    int64_t paid_out;
};

static void share_add(struct share *share, const struct sums *s, int64_t sign)
{
    share->opening += sign * s->opening;
    share->collected += sign * s->by_kind[TL_LINE_PAYMENT];
    share->returned += sign * (s->by_kind[TL_LINE_REVERSAL] + s->by_kind[TL_LINE_REFUND]);
    share->paid_out += sign * (s->paid_out[0] + s->paid_out[1]);
}

static void add_client(const struct tl_trust *t, uint32_t client, const struct share *share)
{
    char id[TL_MEMBER_ID_MAX + 1];
    struct tl_json *row;

    if ((share->opening | share->collected | share->returned | share->paid_out) == 0)
        return;
    row = tl_json_object();
    tl_balances_member(&t->balances, client, id);
    TL_SET(
        row, TL_STR("creditor", id), TL_INT("opening_minor", share->opening),
        TL_INT("collected_minor", share->collected), TL_INT("returned_minor", share->returned),
        TL_INT("paid_out_minor", share->paid_out),
        TL_INT("held_minor", share->opening + share->collected + share->returned + share->paid_out),
        TL_INT("currency", t->currency));
    tl_json_add(t->clients, row);
}

static enum tl_status add_ledger(struct tl_trust *t)
{
    struct trust_settler settling = {tl_client_member(t->ws->client), tl_json_object()};
    struct tl_keyed shares = {0};
    struct sums s = {.t = t};
    enum tl_status status = TL_OK;

    TL_EACH_ROW (
        row, t->book->db,
        "SELECT date, author, body FROM leaf WHERE case_id IS NULL AND void = 0 AND type IN"
        " ('REMITTANCE', 'REMITTANCE_RECEIVED') ORDER BY leaf",
        NULL, 0)
        take_entry(&settling, row);
    for (size_t i = 0; status == TL_OK && i < t->balances.statements; i++) {
        const struct tl_month *at = &t->balances.statement[i];

        if (at->receiver == t->self && at->currency == t->currency && at->period <= t->period) {
            struct share *share = tl_keyed_at(&shares, at->owner, sizeof *share);

            share_add(share, &s, -1);
            status = add_statement(&s, at, settling.days);
            share_add(share, &s, 1);
        }
    }
    for (size_t i = 0; i < shares.count; i++)
        add_client(t, shares.item[i].key, shares.item[i].record);
    tl_keyed_free(&shares);
    tl_json_free(settling.days);
    (void)tl_trust_row(t, t->kept, "From earlier months", NULL, s.opening);
    (void)tl_trust_row(t, t->kept, "Collected", NULL, s.by_kind[TL_LINE_PAYMENT]);
    (void)tl_trust_row(t, t->kept, "Reversed", NULL, s.by_kind[TL_LINE_REVERSAL]);
    (void)tl_trust_row(t, t->kept, "Refunded", NULL, s.by_kind[TL_LINE_REFUND]);
    (void)tl_trust_row(t, t->kept, "Remitted", NULL, s.paid_out[0]);
    (void)tl_trust_row(t, t->kept, "Your share of remitted months", NULL, s.paid_out[1]);
    (void)tl_trust_row(t, t->owed, "Overpaid; remitted unless you refund it", NULL, s.all_overpaid);
    (void)tl_trust_row(t, t->owed, "Overpaid; kept for the debtors", NULL, s.in_trust);
    (void)tl_trust_row(t, t->owed, "Commission and costs, until you remit", NULL, s.earned);
    return status;
}

/* ---- the tie ---- */

static int64_t sum_of(const struct tl_json *rows)
{
    int64_t sum = 0;

    TL_EACH_ITEM (row, rows)
        sum += tl_json_get_int(row, "amount_minor");
    return sum;
}

static enum tl_status add_typed(struct tl_trust *t)
{
    const struct tl_trust_request *r = t->request;
    int64_t minor[3] = {0};
    enum tl_status status = TL_OK;

    if ((r->deposits != NULL || r->checks != NULL) && t->files_from != TL_DATE_NONE)
        return tl_why_field(t->why, TL_ERR_USAGE, r->deposits != NULL ? "deposits" : "checks",
                            "the bank files already show what has not cleared");
    if (r->balance != NULL)
        status = tl_month_amount(r->balance + (r->balance[0] == '-'), t->currency, "balance",
                                 &minor[0], t->why);
    if (status == TL_OK && r->deposits != NULL)
        status = tl_month_amount(r->deposits, t->currency, "deposits", &minor[1], t->why);
    if (status == TL_OK && r->checks != NULL)
        status = tl_month_amount(r->checks, t->currency, "checks", &minor[2], t->why);
    if (status == TL_OK && r->balance != NULL) {
        tl_json_set_int(t->head, "bank_minor", r->balance[0] == '-' ? -minor[0] : minor[0]);
        tl_json_set_str(t->head, "bank_from", "typed");
    }
    (void)tl_trust_row(t, t->differences, "Deposits in transit", NULL, -minor[1]);
    (void)tl_trust_row(t, t->differences, "Outstanding checks and transfers", NULL, minor[2]);
    return status;
}

static void tie(struct tl_trust *t)
{
    const int64_t waiting = tl_trust_bank_explain(t);
    const bool known = tl_json_get(t->head, "bank_minor") != NULL;
    int64_t kept;
    int64_t owed;
    int64_t rest;

    (void)tl_trust_row(t, t->kept, "Unidentified", NULL, waiting);
    (void)tl_trust_row(t, t->owed, "Unidentified", NULL, waiting);
    kept = sum_of(t->kept);
    owed = sum_of(t->owed);
    rest = tl_json_get_int(t->head, "bank_minor") - kept - sum_of(t->differences);
    TL_SET(t->head, TL_INT("register_minor", kept), TL_INT("owed_minor", owed),
           TL_INT("short_minor", owed - kept));
    if (known) {
        tl_json_set_int(t->head, "unexplained_minor", rest);
        (void)tl_trust_row(t, t->differences, "Unexplained", NULL, rest);
    }
    tl_json_set_bool(t->head, "tied", known && rest == 0 && owed == kept);
    tl_json_set_bool(t->head, "has_files", t->files_from != TL_DATE_NONE);
}

enum tl_status tl_trust(struct tl_workspace *ws, const struct tl_trust_request *request,
                        struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[] = {tl_json_object(), tl_json_array(), tl_json_array(), tl_json_array(),
                              tl_json_array()};
    struct tl_trust t = {.ws = ws,
                         .request = request,
                         .head = take[0],
                         .kept = take[1],
                         .owed = take[2],
                         .differences = take[3],
                         .clients = take[4],
                         .why = why};
    enum tl_status status = open_month(&t);

    if (status == TL_OK)
        status = tl_trust_bank_open(&t);
    if (status == TL_OK)
        status = add_typed(&t);
    if (status == TL_OK)
        status = add_ledger(&t);
    if (status == TL_OK) {
        tie(&t);
        status = tl_casebook_status(t.book, why);
    }
    if (status == TL_OK)
        status = tl_db_status(t.records->db, why);
    tl_balances_free(&t.balances);
    tl_mem_free(t.item);
    tl_mem_free(t.payout);
    if (status == TL_OK)
        return tl_emit(sink, &tl_trust_shape, take, why);
    for (size_t i = 0; i < TL_COUNT(take); i++)
        tl_json_free(take[i]);
    return status;
}

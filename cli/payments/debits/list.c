/* Lists debits and return rates, and cancels debits. */
#include "private.h"
#include "settle.h"

#include "actions/act.h"
#include "base/mem.h"
#include "base/tell.h"
#include "result/emit.h"

#include "tl/debits.h"
#include "tl/return_codes.h"

#define RATE_DAYS 60

const struct tl_column tl_debit_columns[] = {
    TL_COLUMN("id", "debit", TEXT, .rank = 2),
    TL_COLUMN("case", "invoice", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("due_on", "due", DATE, .in = TL_IN_DATA),
    TL_COLUMN("settle_on", "settles", DATE, .rank = 1),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("try", "try", NUMBER, .rank = 3),
    TL_COLUMN("state", "state", WORD, .rank = 1),
    TL_COLUMN("code", "code", TEXT, .rank = 1),
    TL_COLUMN("returned_on", "returned", DATE, .in = TL_IN_DATA),
    TL_COLUMN("type", "type", WORD, .in = TL_IN_DATA),
    TL_COLUMN("batch", "batch", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("file", "file", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("whole_minor", "of a debit of", MONEY, .rank = 2, .sparse = true),
    TL_COLUMN_END};
static const struct tl_column rate_columns[] = {TL_COLUMN("kind", "ACH returns in 60 days", WORD),
                                                TL_COLUMN("returns", "returns", NUMBER),
                                                TL_COLUMN("debits", "debits", NUMBER),
                                                TL_COLUMN("rate_bp", "rate", RATE),
                                                TL_COLUMN("limit_bp", "Nacha's limit", RATE),
                                                TL_COLUMN_END};
const struct tl_shape tl_debit_list_shape = {
    "debit.list",
    "Debits",
    {{.key = "debits", .list = true, .empty = "no debits", .columns = tl_debit_columns},
     {.key = "return_rates", .list = true, .columns = rate_columns}}};

static const char *state_of(const struct tl_debit *debit)
{
    if (debit->id[0] == '\0')
        return "planned";
    if (debit->state != TL_DEBIT_SENT)
        return debit->state == TL_DEBIT_RETURNED ? "returned" : "canceled";
    if (!debit->written)
        return "unwritten";
    if (debit->amount_minor == 0)
        return "prenote";
    if (!debit->posted || debit->synced != debit->version)
        return "sent";
    return debit->credit[0] != '\0' ? "confirmed" : "posted";
}

struct tl_json *tl_debit_row_begin(struct tl_debit_session *d, const struct tl_debit *debit)
{
    struct tl_json *row = tl_json_object();
    struct tl_debit_case debt;
    char hex[TL_ACT_HEX];

    tl_hex(hex, tl_bytes(debit->case_id.b, TL_ID_BYTES));
    tl_json_set_str(row, "case", hex);
    if (tl_debit_case_load(&debt, d, &debit->case_id) && strcmp(debt.number, hex) != 0)
        tl_json_set_str(row, "number", debt.number);
    tl_debit_case_free(&debt);
    tl_debit_set_day(row, "due_on", debit->due_on);
    tl_json_set_int(row, "amount_minor", debit->amount_minor);
    tl_json_set_int(row, "currency", tl_scheme_currency((enum tl_scheme)debit->scheme));
    return row;
}

struct tl_json *tl_debit_row(struct tl_debit_session *d, const struct tl_debit *debit)
{
    struct tl_json *row = tl_debit_row_begin(d, debit);
    const char *const texts[][2] = {{"id", debit->id},       {"state", state_of(debit)},
                                    {"code", debit->code},   {"type", debit->type},
                                    {"batch", debit->batch}, {"file", debit->file}};

    for (size_t i = 0; i < TL_COUNT(texts); i++)
        if (texts[i][1][0] != '\0')
            tl_json_set_str(row, texts[i][0], texts[i][1]);
    tl_debit_set_day(row, "settle_on", debit->settle_on);
    if (debit->whole_minor != debit->amount_minor)
        tl_json_set_int(row, "whole_minor", debit->whole_minor);
    tl_json_set_int(row, "try", debit->retry + 1);
    if (debit->state == TL_DEBIT_RETURNED)
        tl_debit_set_day(row, "returned_on", debit->returned_on);
    return row;
}

static void add_rows(struct tl_json *rows, struct tl_debit_session *d, const char *condition,
                     const struct tl_cell *cells, size_t count)
{
    struct tl_debits list = tl_debits_where(d, condition, cells, count);

    for (size_t i = 0; i < list.count; i++)
        tl_json_add(rows, tl_debit_row(d, &list.item[i]));
    tl_mem_free(list.item);
}

static enum tl_status emit(struct tl_debit_session *d, struct tl_sink *sink,
                           struct tl_json *take[2])
{
    if (tl_debiting_ok(d))
        return tl_emit(sink, &tl_debit_list_shape, take, d->why);
    tl_json_free(take[0]);
    tl_json_free(take[1]);
    return d->status;
}

/* ---- return rates ---- */

enum { UNAUTHORIZED, ADMINISTRATIVE, OVERALL, RATES };

static void count_return(int64_t returns[RATES], const char *code)
{
    returns[UNAUTHORIZED] +=
        tl_return_reason(tl_return_class(tl_bytes_str(code))) == TL_REVERSAL_UNAUTHORISED;
    returns[ADMINISTRATIVE] +=
        strcmp(code, "R02") == 0 || strcmp(code, "R03") == 0 || strcmp(code, "R04") == 0;
    returns[OVERALL]++;
}

/* The returns of the last 60 days, over the debits of the same days. */
static void add_rates(struct tl_json *rows, struct tl_debit_session *d)
{
    static const char *const names[RATES] = {"unauthorized", "administrative", "overall"};
    static const int64_t limit_bp[RATES] = {50, 300, 1500};
    const struct tl_cell since = tl_cell_int(d->today - RATE_DAYS);
    struct tl_debits list = tl_whole_debits_where(
        d, "scheme = 0 AND written = 1 AND amount_minor > 0 AND (settle_on > ? OR returned_on > ?)",
        TL_VALUES(since, since));
    int64_t returns[RATES] = {0};
    int64_t debits = 0;

    for (size_t i = 0; i < list.count; i++) {
        const struct tl_debit *debit = &list.item[i];

        debits += debit->state != TL_DEBIT_CANCELED && debit->settle_on > since.number;
        if (debit->state == TL_DEBIT_RETURNED && debit->returned_on > since.number)
            count_return(returns, debit->code);
    }
    tl_mem_free(list.item);
    for (size_t i = 0; debits > 0 && i < RATES; i++) {
        tl_json_add(rows, TL_OBJECT(TL_STR("kind", names[i]), TL_INT("returns", returns[i]),
                                    TL_INT("debits", debits),
                                    TL_INT("rate_bp", (returns[i] * 10000 + debits / 2) / debits),
                                    TL_INT("limit_bp", limit_bp[i])));
        if (returns[i] * 10000 > limit_bp[i] * debits)
            tl_warn(tl_workspace_listener(d->ws), NULL, "the %s return rate is above Nacha's limit",
                    names[i]);
    }
}

/* ---- listing ---- */

static void add_named(struct tl_json *rows, struct tl_debit_session *d, const char *name,
                      int32_t since)
{
    const struct tl_target target = {.name = name};
    struct tl_action_session a;

    tl_act_begin(&a, d->ws, &target, TL_TARGET_EITHER, d->why);
    d->status = a.status;
    for (size_t i = 0; i < a.debts && tl_debiting_ok(d) && tl_debits_in_use(d->db); i++)
        add_rows(rows, d, "case_id = ? AND settle_on >= ?",
                 TL_VALUES(TL_ID_TEXT(&a.debt[i].c.id), since));
    (void)tl_act_free(&a);
}

enum tl_status tl_debit_list(struct tl_workspace *ws, const struct tl_debit_list_request *request,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *take[] = {tl_json_array(), tl_json_array()};
    struct tl_debit_session d;
    struct tl_cell since;

    tl_debiting_open(&d, ws, why);
    tl_debiting_book(&d);
    since = tl_cell_int(request->since.given ? request->since.days : d.today - RATE_DAYS);
    if (tl_debiting_ok(&d) && request->name != NULL) {
        add_named(take[0], &d, request->name,
                  request->since.given ? request->since.days : TL_DATE_MIN);
    } else if (tl_debiting_ok(&d) && tl_debits_in_use(d.db)) {
        add_rows(take[0], &d, "settle_on >= ?", &since, 1);
        add_rates(take[1], &d);
    }
    return emit(&d, sink, take);
}

/* ---- canceling ---- */

#define NAMED "(id = ? OR batch = ? OR file = ?)"

static void check_cancel(struct tl_debit_session *d, const struct tl_cell names[3])
{
    struct tl_debits list = tl_debits_where(d, NAMED, names, 3);

    if (d->status == TL_OK && list.count == 0)
        d->status = tl_why_field(d->why, TL_ERR_NOT_FOUND, "id",
                                 "no debit, batch or file has the id '%.*s'",
                                 (int)(names[0].bytes.len < 40 ? names[0].bytes.len : 40),
                                 (const char *)names[0].bytes.ptr);
    for (size_t i = 0; i < list.count && d->status == TL_OK; i++)
        if (list.item[i].credit[0] != '\0' || list.item[i].state == TL_DEBIT_RETURNED)
            d->status = tl_why_set(d->why, TL_ERR_CONFLICT, "the bank has executed debit %s",
                                   list.item[i].id);
    tl_mem_free(list.item);
}

enum tl_status tl_debit_cancel(struct tl_workspace *ws, const char *id, struct tl_sink *sink,
                               struct tl_why *why)
{
    const struct tl_cell name = tl_cell_text(id != NULL ? id : "");
    struct tl_cell cells[] = {tl_cell_int(TL_DEBIT_CANCELED), name, name, name, name};
    struct tl_json *take[] = {tl_json_array(), NULL};
    struct tl_settled settled = {0};
    struct tl_debit_session d;

    tl_debiting_open(&d, ws, why);
    tl_debiting_book(&d);
    cells[1] = tl_cell_int(d.today);
    if (d.status == TL_OK) {
        tl_db_begin(d.db);
        check_cancel(&d, cells + 2);
        tl_db_put(d.db,
                  "UPDATE debit SET state = ?, returned_on = ?, version = version + 1 WHERE state ="
                  " 0 AND " NAMED,
                  cells, 5);
        tl_debiting_commit(&d);
    }
    tl_debits_settle(&d, &settled);
    add_rows(take[0], &d, NAMED, cells + 2, 3);
    return tl_settled_tell(ws, &settled, emit(&d, sink, take));
}

/* A guest's figures, and what waits for it. */
#include "private.h"

#include "base/money_text.h"
#include "base/today.h"
#include "facts/gaps.h"
#include "records/restores.h"
#include "result/emit.h"
#include "timeline/line.h"

static const struct tl_column head_columns[] = {TL_COLUMN("guest", "your id", TEXT),
                                                TL_COLUMN("host", "host", MEMBER),
                                                TL_COLUMN("kind", "kind", WORD),
                                                TL_COLUMN("accounts", "accounts", NUMBER),
                                                TL_COLUMN("open_accounts", "in collection", NUMBER),
                                                TL_COLUMN_END};
static const struct tl_column total_columns[] = {
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("accounts", "accounts", NUMBER),
    TL_COLUMN("open_accounts", "in collection", NUMBER, .rank = 3),
    TL_COLUMN("placed_minor", "placed", MONEY),
    TL_COLUMN("collected_minor", "paid in all", MONEY, .rank = 1),
    TL_COLUMN("balance_minor", "still to collect", MONEY, .rank = 2),
    TL_COLUMN_END};
static const struct tl_column need_columns[] = {
    TL_COLUMN("kind", "kind", WORD, .in = TL_IN_DATA),
    TL_COLUMN("text", "what needs you", TEXT, .rank = 1),
    TL_COLUMN("case", "account", CASE, .rank = 2, .sparse = true),
    TL_COLUMN("number", "account number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("request", "request", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("month", "month", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
static const struct tl_shape shape = {
    "guest.summary",
    "Summary",
    {{.columns = head_columns},
     {.key = "totals", .list = true, .columns = total_columns},
     {.key = "needs", .list = true, .empty = "nothing needs you", .columns = need_columns}}};

/* An agency must stop work on an account that has left it, and hears of that for so long. */
#define NEWS_DAYS 14
#define NEWS_MAX  20
/* A guest may need weeks to get its new sign-in link. */
#define RESTORE_DAYS 45

static void add_need(struct tl_json *needs, const char *kind, const char *text,
                     const struct tl_json *about)
{
    struct tl_json *row = TL_OBJECT(TL_STR("kind", kind), TL_STR("text", text));

    tl_json_share(row, about, "case number request month");
    tl_json_add(needs, row);
}

static bool is_recent(const struct tl_guest_view *v, const char *date)
{
    int32_t day;

    return tl_date_parse(tl_bytes_str(date), &day) && day > v->book->closed_on - NEWS_DAYS;
}

static enum tl_status add_requests(const struct tl_guest_view *v, struct tl_json *needs)
{
    struct tl_json *rows;
    const enum tl_status status = tl_guest_requests_of(v, NULL, !v->client, &rows);

    TL_EACH_ITEM (row, rows)
        if (v->client || is_recent(v, tl_json_get_str(row, "answered_on")))
            add_need(needs, v->client ? tl_json_get_str(row, "kind") : "answer",
                     tl_json_get_str(row, "text"), row);
    tl_json_free(rows);
    return status;
}

static void add_invoice(struct tl_json *needs, const struct tl_json *statement)
{
    struct tl_line line = {.currency = tl_json_get_int(statement, "currency")};

    if (tl_json_get_int(statement, "open_minor") <= 0 ||
        tl_json_has_str(statement, "state", "running"))
        return;
    tl_line_fill(&line, "Your agency's invoice has {open_minor} unpaid for ", statement);
    tl_line_add(&line, tl_json_get_str(statement, "month"));
    add_need(needs, "statement", line.text, statement);
}

static enum tl_status add_months(const struct tl_guest_view *v, struct tl_json *needs)
{
    struct tl_json *rows;
    const enum tl_status status = tl_guest_statements_of(v, &rows);
    const char *last = "";

    TL_EACH_ITEM (row, rows) {
        struct tl_line line = {.currency = 0};

        if (v->client && !tl_json_get_bool(row, "to_agree"))
            add_invoice(needs, row);
        if (!tl_json_get_bool(row, "to_agree") || tl_json_has_str(row, "month", last))
            continue;
        last = tl_json_get_str(row, "month");
        tl_line_add(&line, "Check the statement for ");
        tl_line_add(&line, last);
        tl_line_add(&line, v->client ? ", and record its remittance once the money has arrived"
                                     : ", and record your remittance");
        add_need(needs, "statement", line.text, row);
    }
    tl_json_free(rows);
    return status;
}

struct news {
    const struct tl_guest_view *v;
    struct tl_json *needs;
    int64_t count;
};

static bool take_news(void *host, struct tl_json *row)
{
    struct news *n = host;
    const bool waiting = tl_json_has_str(row, "state", "waiting");
    const bool recalled = !n->v->client && tl_json_has_str(row, "state", "recalled") &&
                          is_recent(n->v, tl_json_get_str(row, "ended_on"));

    struct tl_json *obstacle;

    if (!(waiting || recalled) || n->count++ >= NEWS_MAX)
        return true;
    obstacle = tl_guest_offer_obstacle(n->v, row);
    add_need(n->needs, waiting ? "waiting" : "recalled",
             obstacle != NULL ? tl_json_chars(obstacle)
             : waiting        ? "This account is owed, but not in collection. Place it"
                              : "This account was recalled. Stop work on it",
             row);
    tl_json_free(obstacle);
    return true;
}

static enum tl_status add_news(const struct tl_guest_view *v, struct tl_json *needs)
{
    struct news n = {v, needs, 0};
    struct tl_line line = {.currency = 0};
    const enum tl_status status =
        tl_guest_accounts_each(v, &(struct tl_guest_visitor){take_news, &n});

    tl_line_number(&line, n.count - NEWS_MAX);
    tl_line_add(&line, v->client ? " more wait to be placed" : " more were recalled");
    if (n.count > NEWS_MAX)
        add_need(needs, "more", line.text, NULL);
    return status;
}

static void add_duty(const struct tl_guest_view *v, const struct tl_guest_account *account,
                     struct tl_json *needs)
{
    const struct tl_court_duty duty = tl_guest_court_duty(v, account);
    struct tl_line line = {.currency = 0};

    if (duty.rule == NULL || duty.due_on > v->book->closed_on)
        return;
    tl_line_add(&line, tl_court_duty_text(duty.rule));
    if (duty.deadline_on != TL_DATE_NONE) {
        tl_line_add(&line, " Deadline: ");
        tl_line_day(&line, duty.deadline_on);
    }
    add_need(needs, "court", line.text, account->row);
}

static bool keep_held(void *ids, struct tl_json *row)
{
    if (tl_json_get_bool(row, "held"))
        tl_json_add(ids, tl_json_keep(tl_json_get(row, "case")));
    return true;
}

static enum tl_status add_duties(const struct tl_guest_view *v, struct tl_json *needs)
{
    struct tl_json *ids = tl_json_array();
    enum tl_status status = tl_guest_accounts_each(v, &(struct tl_guest_visitor){keep_held, ids});

    for (size_t i = 0; status == TL_OK && i < tl_json_count(ids); i++) {
        struct tl_guest_account account;

        status = tl_guest_account_find(v, tl_json_chars(tl_json_at(ids, i)), &account);
        if (status == TL_OK)
            add_duty(v, &account, needs);
        tl_guest_account_free(&account);
    }
    tl_json_free(ids);
    return status;
}

static enum tl_status add_gaps(const struct tl_guest_view *v, struct tl_json *needs)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(v->ws, &records, v->why);
    struct tl_json *gaps = status == TL_OK ? tl_fact_gaps(v->ws, v->name.id, true) : NULL;

    TL_EACH_ITEM (gap, gaps) {
        const long long debts = tl_json_get_int(gap, "debts");
        TL_TEXT(text, "%lld %s for an answer (%s). %s", debts,
                debts == 1 ? "account waits" : "accounts wait",
                TL_MONEY(tl_json_get_int(gap, "owed_minor"), tl_json_get_int(gap, "currency"),
                         TL_MONEY_FULL),
                tl_json_get_str(gap, "remedy"));

        add_need(needs, "facts", text, gap);
    }
    tl_json_free(gaps);
    return status == TL_OK ? tl_db_status(records->db, v->why) : status;
}

/* Only the guest has the files that would bring its work back. */
static enum tl_status add_restore(const struct tl_guest_view *v, struct tl_json *needs)
{
    struct tl_records *records;
    const enum tl_status status = tl_workspace_records(v->ws, &records, v->why);
    const int64_t since_s = tl_now_s() - (int64_t)RESTORE_DAYS * TL_DAY_S;
    const struct tl_restore_point point =
        status == TL_OK ? tl_restores_after(records, since_s) : (struct tl_restore_point){0};
    char period[TL_RESTORE_PERIOD_TEXT];
    TL_TEXT(text,
            "This server was restored from a backup. Accounts, payments and answers that you sent "
            "%s may "
            "be lost: check them, and send what is missing again.",
            tl_restores_period(period, point));

    if (point.time_s > since_s)
        add_need(needs, "restored", text, NULL);
    return status;
}

static struct tl_json *head_of(const struct tl_guest_view *v, const struct tl_json *totals)
{
    struct tl_json *head = tl_json_object();
    int64_t accounts = 0;
    int64_t open = 0;

    TL_EACH_ITEM (total, totals) {
        accounts += tl_json_get_int(total, "accounts");
        open += tl_json_get_int(total, "open_accounts");
    }
    TL_SET(head, TL_STR("guest", v->name.id), TL_STR("host", v->host),
           TL_STR("kind", tl_name_of(&tl_guest_kind_names, (uint8_t)tl_guest_kind_of(v->guest))),
           TL_INT("accounts", accounts), TL_INT("open_accounts", open));
    return head;
}

static enum tl_status summarize(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *needs = tl_json_array();
    struct tl_json *totals = NULL;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_view_open(&v, ws, why);

    (void)in;
    if (status == TL_OK)
        status = add_restore(&v, needs);
    if (status == TL_OK)
        status = add_requests(&v, needs);
    if (status == TL_OK && tl_guest_kind_of(v.guest) == TL_GUEST_LAW_FIRM)
        status = add_duties(&v, needs);
    if (status == TL_OK && v.client)
        status = add_gaps(&v, needs);
    if (status == TL_OK)
        status = add_months(&v, needs);
    if (status == TL_OK) {
        totals = tl_guest_totals(&v);
        status = add_news(&v, needs);
    }
    if (status == TL_OK)
        return tl_emit(sink, &shape, (struct tl_json *const[]){head_of(&v, totals), totals, needs},
                       why);
    tl_json_free(totals);
    tl_json_free(needs);
    return status;
}

const struct tl_operation tl_op_guest_summary = {
    TL_LOOKUP("guest_get_summary", summarize, tl_no_params, &shape),
    .summary = "Get your totals, and what needs you"};

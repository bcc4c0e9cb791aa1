/* Turns a debt into a loan that is repaid in level installments. */
#include "act.h"

#include "base/decimal.h"
#include "base/mem.h"

#include "tl/arrangement.h"

#define RATE_BP_MAX 10000
#define ROW_BYTES   48u

static uint32_t rate_of(struct tl_action_session *a, const char *typed)
{
    const struct tl_decimal_style percent = {.point = '.', .exponent = 2};
    const size_t len = strcspn(typed, "% ");
    int64_t bp = -1;

    if (strspn(typed + len, "% ") != strlen(typed + len) ||
        tl_decimal_parse(tl_bytes(typed, len), &percent, &bp) != TL_OK || bp < 0 ||
        bp > RATE_BP_MAX) {
        tl_act_fail(a, TL_ERR_USAGE, "rate",
                    "the rate is percent a year, from 0 to 100, with at most two decimals: 7.5");
        return 0;
    }
    if (bp > 0 && bp < 100 && strchr(typed, '%') == NULL)
        tl_act_fail(a, TL_ERR_USAGE, "rate",
                    "that is less than one percent a year; write %.8s%% if you mean that", typed);
    return (uint32_t)bp;
}

static void check_debt(struct tl_action_session *a, uint32_t rate_bp)
{
    const struct tl_case *c = &a->debt[0].c;

    if (c->owner != a->self || c->holder != a->self)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "only the creditor can, while no agency has the debt");
    else if (!tl_act_owes(&a->debt[0]) || c->principal_minor <= 0)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "no principal is owed");
    else if (c->instalments != 0 || c->deal == TL_DEAL_PLAN || c->deal == TL_DEAL_SETTLEMENT)
        tl_act_fail(a, TL_ERR_CONFLICT, NULL, "'%s' already has installments", a->debt[0].number);
    else if (rate_bp != 0 && c->segments.count != 0)
        tl_act_fail(a, TL_ERR_CONFLICT, "rate", "interest already runs on it; give the rate 0");
    else if (rate_bp != 0 &&
             tl_db_number(a->book->db, "SELECT 1 FROM leaf WHERE leaf = ? AND ref LIKE 'list/%'",
                          TL_VALUES((int64_t)c->opened_leaf), 0) != 0)
        tl_act_fail(a, TL_ERR_REFUSED, "rate",
                    "your books keep this balance, and their next list would take the interest off "
                    "again; give the rate 0, or record the loan as a new invoice here");
}

/* Rounding up can repay a small loan early, and the empty rows after that are left out. */
static struct tl_list rows_of(struct tl_action_session *a, const struct tl_loan_request *request,
                              uint32_t rate_bp, struct tl_buf *buf)
{
    const uint32_t periods = request->every == TL_PLAN_MONTHLY  ? 12
                             : request->every == TL_PLAN_WEEKLY ? 52
                                                                : 26;
    struct tl_list rows = {.count = 0};
    struct tl_plan_row part;
    struct tl_plan plan;

    a->installments = tl_json_array();
    if (tl_plan_init(&plan, a->debt[0].c.principal_minor, rate_bp, periods,
                     request->installments) != TL_OK)
        tl_act_fail(a, TL_ERR_USAGE, "installments", "the principal cannot be divided like that");
    while (a->status == TL_OK && tl_plan_next(&plan, &part) && part.payment_minor > 0) {
        struct tl_schedule_row row = {0, part.principal_minor, part.interest_minor, 0};

        if (tl_plan_due_on(&row.due_on, request->first_on.days, periods, rows.count) != TL_OK)
            tl_act_fail(a, TL_ERR_USAGE, "first_on", "the loan would end too late");
        tl_list_add(&rows, buf, &tl_schedule_row_record, &row);
        tl_json_add(a->installments,
                    TL_OBJECT(TL_INT("installment", part.number), TL_DAY("due_on", row.due_on),
                              TL_INT("amount_minor", part.payment_minor),
                              TL_INT("currency", a->currency)));
    }
    return rows;
}

enum tl_status tl_loan(struct tl_workspace *ws, const struct tl_loan_request *request,
                       struct tl_sink *sink, struct tl_why *why)
{
    struct tl_buf buf =
        tl_buf(tl_mem_new(TL_SCHEDULE_ROWS_MAX, ROW_BYTES), TL_SCHEDULE_ROWS_MAX * ROW_BYTES);
    const struct tl_act_step step = {.type = TL_ENTRY_SCHEDULE, .what = "loan"};
    struct tl_action_session a;
    uint32_t rate_bp;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    (void)tl_act_amount(&a, &(struct tl_amount){0}, false);
    rate_bp = rate_of(&a, request->rate);
    if (request->installments == 0 || request->installments > TL_SCHEDULE_ROWS_MAX)
        tl_act_fail(&a, TL_ERR_USAGE, "installments", "a loan has 1 to %u installments",
                    TL_SCHEDULE_ROWS_MAX);
    if (!request->first_on.given || request->first_on.days < a.on)
        tl_act_fail(&a, TL_ERR_USAGE, "first_on",
                    "the first installment needs a date that is not in the past; for a loan under "
                    "way, enter what is left of it");
    tl_act_name(&a, "loan", request->installments);
    if (a.status == TL_OK && a.target->ref != NULL && tl_act_has_ref(&a, 0, step.type, a.ref)) {
        tl_act_add(&a, step, NULL);
    } else if (a.status == TL_OK) {
        check_debt(&a, rate_bp);
        tl_act_add(&a, step, &(struct tl_body_schedule){rows_of(&a, request, rate_bp, &buf)});
    }
    tl_mem_free(buf.ptr);
    return tl_act_end(&a, sink);
}

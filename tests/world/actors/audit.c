/* The owner, who reads the reports each Friday and closes each month. */
#include "actors.h"

#define MONTH_END_DAY 6
#define HOLDS_MAX     256

static int person_of(const struct tl_json *row)
{
    const char *number = tl_json_get_str(row, "number");
    const char *customer = tl_json_get_str(row, "customer");
    const struct transaction *credit = transaction_named(number);

    if (world->setup.role != ROLE_AGENCY && strncmp(customer, "C-", 2) == 0)
        return person_with_number(customer);
    return credit != NULL ? credit->person : world->debt[debt_named(number)].person;
}

/* The cash report has a customer's name, and the number of its invoice or credit. */
static int payer_in(const struct tl_json *row)
{
    const int debt = debt_named(tl_json_get_str(row, "invoice"));

    if (debt != 0 && world->debt[debt].number_of == 0 && world->debt[debt].former == 0)
        return world->debt[debt].person;
    return person_of(tally("case show %s", text(row, "case")));
}

/* A credit's number has a part of an id, so only invoices go by their numbers. */
static void witness_row(const char *report, const struct tl_json *row, const char *amount)
{
    const char *invoice = tl_json_get_str(row, "number");

    (void)witness("%s has %s for %s of p%d", report, money_text((int)number(row, amount)),
                  debt_named(invoice) != 0 ? invoice : "no invoice", person_of(row));
}

/* Gives the total. */
static int64_t read_aging(void)
{
    int balance[PEOPLE_MAX + 1] = {0};
    int64_t rows_minor = 0;

    EACH (row, listing("report aging --by invoice")) {
        const int minor = (int)number(row, "net_minor");

        if (tl_json_get_bool(row, "total")) {
            judge_total("the aging's total", minor, "the sum of its rows", rows_minor);
            continue;
        }
        rows_minor += minor;
        balance[person_of(row)] += minor;
        witness_row("the aging", row, "net_minor");
    }
    EACH_PERSON (p)
        judge_balance(p, balance[p]);
    return rows_minor;
}

static int64_t sum_of(const struct tl_json *rows, const char *amount)
{
    int64_t minor = 0;

    EACH (row, rows)
        minor += tl_json_get_bool(row, "total") ? 0 : tl_json_get_int(row, amount);
    return minor;
}

/* Gives the payments less their returns. */
static int64_t read_cash(void)
{
    int cash[PEOPLE_MAX + 1] = {0};
    int64_t total_minor = 0;

    EACH (row, listing("report payments")) {
        const int minor = (int)tl_json_get_int(row, "gross_minor");

        trace("the cash report has %s", fields(row, "day invoice kind gross_minor routes"));
        if (tl_json_has_str(row, "kind", "refund"))
            continue;
        cash[payer_in(row)] += minor;
        total_minor += minor;
    }
    EACH_PERSON (p)
        judge_cash(p, cash[p]);
    return total_minor;
}

/* Every total is the sum of the customers' figures.  Gives what they owe, net of credit. */
static int64_t read_figures(int64_t aging_minor)
{
    static const char *const keys[] = {"net_minor",     "net_owed_minor", "credit_left_minor",
                                       "not_due_minor", "past_due_minor", "disputed_minor"};
    const struct tl_json *totals = listing("report aging");
    const struct tl_json *customers = listing("customer list");
    const int64_t owed_minor = sum_of(totals, "net_owed_minor");

    for (int i = 0; i < COUNT_OF(keys); i++)
        judge_total(format("the aging's %s", keys[i]), sum_of(totals, keys[i]),
                    "the list of customers", sum_of(customers, keys[i]));
    judge_total("the aging by invoice", aging_minor, "what is owed, less credit",
                owed_minor - sum_of(totals, "credit_left_minor"));
    judge_total("what is owed", owed_minor, "what is not due, past due or disputed",
                sum_of(totals, "not_due_minor") + sum_of(totals, "past_due_minor") +
                    sum_of(totals, "disputed_minor"));
    judge_part("what is past due", sum_of(totals, "past_due_minor"), owed_minor);
    return owed_minor;
}

static void compare_totals(int64_t aging_minor, int64_t cash_minor)
{
    const struct tl_json *months = listing("report roll-forward");

    judge_total("the aging by invoice", aging_minor, "the aging by customer",
                sum_of(listing("report aging --by customer"), "net_minor"));
    judge_total("the cash report", cash_minor, "the money collected",
                sum_of(listing("report collected"), "collected_minor"));
    if (world->setup.role == ROLE_SUPPLIER)
        judge_write_offs((int)-sum_of(months, "write_offs_minor"));
}

/* Jobs have accounts of their own there. */
void audit_crm(void)
{
    if (excuses(HALTED_OFFICE, world->setup.extras && has_condition(HALTED | IS(PAUSED))))
        return;
    if (world->setup.extras)
        questions_read_bounds();
    EACH_PERSON (p)
        if (p < CRM_ACCOUNTS && actors->crm.account[p].written &&
            (conditions_of(p) & IS(FAMILY)) == 0) {
            (void)witness("the CRM has %s for %s", money_text(actors->crm.account[p].balance_minor),
                          customer_number(p));
            judge_balance(p, actors->crm.account[p].balance_minor);
        }
}

/* Today names each by its oldest invoice, and only counts them when there are many. */
static void read_limits(void)
{
    const struct tl_json *tasks = listing("work tasks");
    bool over[PEOPLE_MAX + 1] = {false};

    if (count(where(tasks, "what", "more_over_limit")) > 0)
        return;
    EACH (task, where(tasks, "what", "over_limit"))
        over[person_of(tally("case show %s", text(task, "case")))] = true;
    EACH_PERSON (p)
        judge_limit(p, over[p]);
}

static void read_next_steps(void)
{
    bool blocked[DEBTS_MAX + 1] = {false};

    EACH (row, listing("send waiting")) {
        blocked[debt_named(tl_json_get_str(row, "number"))] = true;
        trace("a message waits: %s", text(row, ""));
    }
    EACH (row, listing("work next")) {
        const int debt = debt_named(tl_json_get_str(row, "number"));
        const char *day = tl_json_get_chars(row, "next_step_on");

        if (debt == 0)
            continue;
        trace("%s has the next step %s", debt_number(debt),
              fields(row, "next_step next_step_on waits_for waits_detail"));
        judge_next_step(&(struct next_step){debt, tl_json_get_str(row, "next_step"),
                                            day != NULL ? day_named(day) : NO_DAY,
                                            tl_json_get_str(row, "waits_for"),
                                            tl_json_get_str(row, "waits_detail"), blocked[debt]});
    }
}

static void read_refunds(void)
{
    int offered[PEOPLE_MAX + 1] = {0};

    EACH (row, listing("overpaid")) {
        offered[person_of(row)] += (int)number(row, "overpaid_minor");
        witness_row("the list of refunds", row, "overpaid_minor");
    }
    EACH_PERSON (p)
        judge_refund_offer(p, offered[p]);
}

static void read_forecast(int64_t owed_minor)
{
    const int64_t expected_minor = sum_of(listing("report forecast"), "expected_minor");

    judge_part("the forecast", expected_minor, owed_minor);
    judge_forecast(expected_minor - HOUSE_MINOR_MAX);
    EACH (row, listing("learn scores"))
        if (tl_json_get_chars(row, "expected_on") != NULL &&
            debt_named(tl_json_get_str(row, "number")) != 0)
            judge_expectation(debt_named(tl_json_get_str(row, "number")));
}

static void read_closed_month(bool first)
{
    const char *day = format("%s", date_text(actors->closed_day));
    const struct tl_json *rows = listing(format("report aging --by invoice --until %s", day));
    uint64_t row_of[DEBTS_MAX + 1] = {0};

    judge_total("the aging at the month's end", sum_of(rows, "net_minor"), "its closing balance",
                sum_of(listing(format("report roll-forward --since %.8s01 --until %s", day, day)),
                       "closing_minor"));
    EACH (row, rows)
        row_of[debt_named(tl_json_get_str(row, "number"))] = hash_of(
            fields(row, "customer current_minor days_1_30_minor days_31_60_minor days_61_90_minor "
                        "over_90_minor net_minor"));
    EACH_DEBT (d)
        if (first)
            world->debt[d].closed_row = row_of[d];
        else
            judge_closed_row(d, row_of[d]);
}

void audit_holds(void)
{
    struct shown_hold holds[HOLDS_MAX];
    int shown = 0;

    if (!holds_matter())
        return;
    EACH (row, tally("automation")) {
        const int64_t age_s = true_time_s() - tl_json_get_int(row, "since_s");

        trace("on hold: %s", fields(row, "cause debts owed_minor text"));
        assert_true(shown < HOLDS_MAX);
        holds[shown++] = (struct shown_hold){
            tl_json_get_str(row, "cause"), tl_json_get_str(row, "remedy"),
            (int)tl_json_get_int(row, "debts"), tl_json_get_int(row, "owed_minor"),
            world->now - (int)((age_s + 1800) / 3600)};
    }
    judge_holds(holds, shown);
    if (has_condition(IS(WRONG_CLOCK)))
        judge_closed_day(day_named(text(tally_exits(ANY_EXIT, "status"), "business_date")));
}

void audit_reports(void)
{
    int64_t aging_minor;

    if (excuses(HALTED_OFFICE, has_condition(OFFLINE)))
        return;
    aging_minor = read_aging();
    compare_totals(aging_minor, read_cash());
    if (world->setup.role == ROLE_SUPPLIER)
        read_limits();
    if (!has_condition(IN_DOUBT))
        read_next_steps();
    audit_joint_plans();
    read_refunds();
    read_forecast(read_figures(aging_minor));
}

/* Not while a backup is the newest: a restore would open the month again. */
void audit_month_end(void)
{
    const int last_day = this_day() - day_of_month(this_day());

    if (day_of_month(this_day()) < MONTH_END_DAY || last_day <= actors->closed_day ||
        has_condition(IN_DOUBT))
        return;
    world->marks &= ~IS(BACKED_UP);
    agencies_remit(last_day);
    if (actors->closed_day != 0)
        read_closed_month(false);
    actors->closed_day = last_day;
    tally("month close %.7s", date_text(last_day));
    read_closed_month(true);
}

void audit_last_day(void)
{
    const struct tl_json *problems = at(tally_exits(ANY_EXIT, "status"), "routine_problems");

    EACH (problem, where(problems, "failed", "true"))
        breach(WAIT_NEVER_ENDS, 0, "the routine still says: %s", text(problem, ""));
    EACH (entry, listing("bank inbox"))
        breach(WAIT_NEVER_ENDS, 0, "the inbox still has '%s'", text(entry, "text"));
    judge_question_rate();
    audit_reports();
}

void audit_final_balances(void)
{
    EACH (row, listing("report aging --by invoice"))
        witness_row("the last aging", row, "net_minor");
    EACH (row, listing("overpaid"))
        witness_row("the last list of refunds", row, "overpaid_minor");
    trace("the ledger ends with %s", fields(tally_exits(ANY_EXIT, "status"), "log_size log_root"));
}

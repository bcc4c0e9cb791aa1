/* Copies and indexes a history. */
#include "private.h"

#include "base/mem.h"
#include "numbers.h"

#include "tl/check.h"

struct sort_key {
    uint64_t major;
    double draw;
    uint32_t index;
};

TL_ORDER(by_key, struct sort_key, TL_ASC(major), TL_ASC(draw), TL_ASC(index));

static uint64_t pair(uint32_t high, int32_t low)
{
    return (uint64_t)high << 32 | (uint32_t)low;
}

static struct tl_past_debt past_debt(const struct tl_learn_debt *given)
{
    struct tl_past_debt debt = {.amount_minor = given->amount_minor,
                                .customer = given->customer,
                                .currency = given->currency,
                                .issued = tl_valid_day(given->issued),
                                .due = tl_valid_day(given->due),
                                .closed = TL_LEARN_NEVER,
                                .known = TL_LEARN_NEVER,
                                .excluded = given->no_training,
                                .no_cash = given->no_cash};

    debt.start = tl_later(debt.issued, tl_valid_day(given->recorded));
    if (given->closed != TL_LEARN_NEVER) {
        debt.closed = tl_valid_day(given->closed);
        debt.known =
            tl_later(tl_later(debt.closed, debt.start), tl_valid_day(given->closed_recorded));
        debt.paid = given->paid;
    }
    return debt;
}

static void copy_facts(struct tl_learn_history *history, const struct tl_learn_fact *facts,
                       size_t count)
{
    struct sort_key *key = tl_mem_new(count, sizeof *key);

    for (uint32_t i = 0; i < count; i++) {
        TL_CHECK(facts[i].debt < history->debts);
        key[i] = (struct sort_key){.major = pair(facts[i].debt, tl_valid_day(facts[i].recorded)),
                                   .index = i};
    }
    TL_SORT(key, count, by_key);
    history->fact = tl_mem_new(count, sizeof *history->fact);
    for (uint32_t i = 0; i < count; i++) {
        struct tl_learn_fact *fact = &history->fact[i];

        *fact = facts[key[i].index];
        fact->recorded = tl_valid_day(fact->recorded);
        fact->day = tl_valid_day(fact->day);
        if (history->debt[fact->debt].facts++ == 0)
            history->debt[fact->debt].first_fact = i;
    }
    tl_mem_free(key);
}

/* Each of these gives a debt's day in one list, or TL_LEARN_NEVER to leave it out. */

static int32_t matured_day(const struct tl_past_debt *debt)
{
    return tl_later(debt->due, debt->start);
}

/* A prepayment or a credit says nothing about how late the customer pays. */
static int32_t payment_day(const struct tl_past_debt *debt)
{
    return debt->paid && debt->closed >= debt->issued && debt->amount_minor >= 0 ? debt->known
                                                                                 : TL_LEARN_NEVER;
}

static int32_t training_day(const struct tl_past_debt *debt)
{
    return debt->excluded ? TL_LEARN_NEVER : debt->start;
}

static int32_t receipt_day(const struct tl_past_debt *debt)
{
    return debt->excluded ? TL_LEARN_NEVER : payment_day(debt);
}

/* The debts of one day are shuffled, so that the last few of a large batch are a fair sample. */
static struct tl_debt_list list_of(const struct tl_learn_history *history,
                                   int32_t (*day_of)(const struct tl_past_debt *), bool by_customer)
{
    struct sort_key *key = tl_mem_new(history->debts, sizeof *key);
    struct tl_debt_list list = {0};

    for (uint32_t i = 0; i < history->debts; i++) {
        const struct tl_past_debt *debt = &history->debt[i];
        int32_t day = day_of(debt);

        if (day != TL_LEARN_NEVER)
            key[list.count++] = (struct sort_key){
                pair(by_customer ? debt->customer : 0, day),
                tl_draw(pair((uint32_t)debt->due, debt->issued), (uint64_t)debt->amount_minor), i};
    }
    TL_SORT(key, list.count, by_key);
    list.item = tl_mem_new(list.count, sizeof *list.item);
    for (size_t i = 0; i < list.count; i++)
        list.item[i] = (struct tl_debt_item){(uint32_t)(key[i].major >> 32),
                                             (int32_t)(key[i].major & INT32_MAX), key[i].index};
    tl_mem_free(key);
    return list;
}

struct tl_learn_history *tl_learn_history_new(const struct tl_learn_debt *debts, size_t debt_count,
                                              const struct tl_learn_fact *facts, size_t fact_count)
{
    struct tl_learn_history *history = tl_mem_new(1, sizeof *history);

    TL_CHECK(debt_count < UINT32_MAX && fact_count < UINT32_MAX);
    history->debts = debt_count;
    history->debt = tl_mem_new(debt_count, sizeof *history->debt);
    for (size_t i = 0; i < debt_count; i++)
        history->debt[i] = past_debt(&debts[i]);
    copy_facts(history, facts, fact_count);
    for (size_t i = 0; i < debt_count; i++) {
        struct tl_past_debt *debt = &history->debt[i];

        if (debt->closed != TL_LEARN_NEVER)
            debt->late = debt->closed - tl_debt_state_on(history, debt, debt->known + 1).due;
    }
    history->matured = list_of(history, matured_day, true);
    history->payments = list_of(history, payment_day, true);
    history->training = list_of(history, training_day, false);
    history->receipts = list_of(history, receipt_day, false);
    return history;
}

void tl_learn_history_free(struct tl_learn_history *history)
{
    if (history == NULL)
        return;
    tl_mem_free(history->debt);
    tl_mem_free(history->fact);
    tl_mem_free(history->matured.item);
    tl_mem_free(history->payments.item);
    tl_mem_free(history->training.item);
    tl_mem_free(history->receipts.item);
    tl_mem_free(history);
}

bool tl_learn_is_open(const struct tl_learn_history *history, size_t debt, int32_t day)
{
    return history->debt[debt].start <= day && day <= history->debt[debt].known;
}

TL_ORDER(by_customer_and_day, struct tl_debt_item, TL_ASC(customer), TL_ASC(day));

size_t tl_debt_list_before(const struct tl_debt_list *list, uint32_t customer, int32_t day)
{
    return TL_FIRST_FROM(list->item, list->count, by_customer_and_day,
                         &(struct tl_debt_item){.customer = customer, .day = day});
}

static void apply(struct tl_debt_state *state, const struct tl_learn_fact *fact)
{
    switch (fact->kind) {
    case TL_LEARN_PROMISE:
        state->promised = fact->day;
        break;
    case TL_LEARN_PLAN:
    case TL_LEARN_PLAN_ENDED:
        state->plan = fact->kind == TL_LEARN_PLAN;
        break;
    case TL_LEARN_DISPUTE:
    case TL_LEARN_DISPUTE_ENDED:
        state->disputed = fact->kind == TL_LEARN_DISPUTE;
        break;
    case TL_LEARN_PART_PAYMENT:
        if (fact->amount_minor > 0) {
            state->balance_minor = tl_capped_sum(state->balance_minor, -fact->amount_minor);
            state->part_paid = fact->day;
        }
        break;
    case TL_LEARN_ADJUSTMENT:
        state->balance_minor = tl_capped_sum(state->balance_minor, fact->amount_minor);
        break;
    case TL_LEARN_DUE_MOVED:
        state->due = fact->day;
        break;
    }
}

struct tl_debt_state tl_debt_state_on(const struct tl_learn_history *history,
                                      const struct tl_past_debt *debt, int32_t day)
{
    struct tl_debt_state state = {debt->amount_minor, debt->due, TL_LEARN_NEVER,
                                  TL_LEARN_NEVER,     false,     false};
    const struct tl_learn_fact *fact = &history->fact[debt->first_fact];

    for (uint32_t i = 0; i < debt->facts && fact[i].recorded < day; i++)
        apply(&state, &fact[i]);
    if (state.balance_minor < 0)
        state.balance_minor = 0;
    return state;
}

/* Money that had arrived but was not yet recorded counts in the first week. */
static void add_to_week(int64_t weeks[TL_LEARN_WEEKS], int32_t days_ahead, int64_t amount)
{
    int32_t week = tl_later(days_ahead, 0) / 7;

    if (week < TL_LEARN_WEEKS && amount > 0)
        weeks[week] = tl_capped_sum(weeks[week], amount);
}

void tl_debt_add_cash(const struct tl_learn_history *history, const struct tl_past_debt *debt,
                      int32_t day, int32_t until, int64_t weeks[TL_LEARN_WEEKS])
{
    const struct tl_learn_fact *fact = &history->fact[debt->first_fact];

    for (uint32_t i = 0; i < debt->facts && fact[i].recorded < until; i++)
        if (fact[i].kind == TL_LEARN_PART_PAYMENT && fact[i].recorded >= day)
            add_to_week(weeks, fact[i].day - day, fact[i].amount_minor);
    if (debt->paid && debt->known < until)
        add_to_week(weeks, debt->closed - day,
                    tl_debt_state_on(history, debt, debt->known + 1).balance_minor);
}

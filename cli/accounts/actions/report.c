/* Reports what an operation recorded, and the balances after it. */
#include "act.h"
#include "covered.h"

#include "autopay/overtaken.h"
#include "base/tell.h"
#include "post/waiting.h"
#include "result/emit.h"

static const struct tl_column entry_columns[] = {
    TL_COLUMN("case", "invoice", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .personal = true, .in = TL_IN_DATA),
    TL_COLUMN("what", "entry", WORD, .rank = 1),
    TL_COLUMN("date", "date", DATE, .rank = 3),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 1),
    TL_COLUMN("due_on", "due", DATE, .rank = 2),
    TL_COLUMN("balance_minor", "balance", MONEY, .rank = 1),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("outcome", "result", WORD, .rank = 1),
    TL_COLUMN("ref", "reference", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("same_as", "same as", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("reason", "reason", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("rule", "rule", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
static const struct tl_column installment_columns[] = {
    TL_COLUMN("installment", "installment", NUMBER), TL_COLUMN("due_on", "due", DATE),
    TL_COLUMN("amount_minor", "amount", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA), TL_COLUMN_END};
static const struct tl_column customer_columns[] = {
    TL_COLUMN("customer", "customer", TEXT, .personal = true),
    TL_COLUMN("credit_minor", "credit", MONEY), TL_COLUMN("balance_minor", "net balance", MONEY),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA), TL_COLUMN_END};
const struct tl_shape tl_action_shape = {
    "action",
    "Recorded entries",
    {{.key = "entries", .list = true, .columns = entry_columns},
     {.key = "installments", .list = true, .columns = installment_columns},
     {.key = "customer", .list = true, .columns = customer_columns}}};

/* With the interest that is not booked yet, as the case's page and the reports show it. */
static int64_t net_of(const struct tl_action_session *now, const struct tl_case *c)
{
    return tl_case_net(c) + tl_case_owed(c, now->book->closed_on) - tl_case_balance(c);
}

static int64_t net_now(const struct tl_action_session *now, const struct tl_act_debt *debt,
                       uint16_t type)
{
    for (size_t i = 0; i < now->debts; i++)
        if (memcmp(now->debt[i].c.id.b, debt->c.id.b, TL_ID_BYTES) == 0)
            return net_of(now, &now->debt[i].c);
    /* The debt is not the member's now: it has ended, or changed hands with its balance. */
    return type >= TL_ENTRY_PLACEMENT_OFFER && type <= TL_ENTRY_PLACEMENT_RETURN
               ? net_of(now, &debt->c)
               : 0;
}

static struct tl_json *entry_row(const struct tl_action_session *a,
                                 const struct tl_action_session *now,
                                 const struct tl_act_step *step)
{
    static const char *const outcomes[] = {"recorded", "unchanged", "violation", "denied"};
    const struct tl_act_debt *debt = &a->debt[step->debt];
    char hex[TL_ACT_HEX];
    struct tl_json *row = TL_OBJECT(TL_STR("case", tl_act_hex(hex, debt)));

    if (strcmp(hex, debt->number) != 0)
        tl_json_set_str(row, "number", debt->number);
    tl_json_set_str(row, "what", step->what != NULL ? step->what : tl_type_find(step->type)->name);
    tl_json_set_str(row, "date", TL_DATE(a->on));
    tl_json_set_nonzero(row, "amount_minor", step->amount_minor);
    if (step->due.given)
        tl_json_set_str(row, "due_on", TL_DATE(step->due.days));
    if (!debt->former) /* else the balance is no longer this member's to read */
        tl_json_set_int(row, "balance_minor", net_now(now, debt, step->type));
    TL_SET(row, TL_INT("currency", debt->c.currency), TL_STR("outcome", outcomes[step->outcome]),
           TL_FILLED("ref", step->ref), TL_FILLED("same_as", step->same_as),
           TL_FILLED("rule", step->rule));
    if (step->reason != NULL) {
        tl_json_set_str(row, "reason", step->reason);
        if (step->outcome == TL_STEP_RECORDED) /* it may be one of many, as in a scrub */
            tl_warn(tl_workspace_listener(a->ws), NULL, "%s: %s (on '%s')", outcomes[step->outcome],
                    step->reason, a->debt[step->debt].number);
        else
            tl_warn(tl_workspace_listener(a->ws), NULL, "%s: %s", outcomes[step->outcome],
                    step->reason);
    }
    return row;
}

static struct tl_json *customer_rows(const struct tl_action_session *now)
{
    struct tl_json *rows = tl_json_array();
    bool seen[1000] = {false};

    for (size_t i = 0; now->customer != NULL && i < now->debts; i++) {
        const uint16_t currency = now->debt[i].c.currency;
        int64_t sum[2] = {0, 0}; /* owed, credit */

        if (seen[currency])
            continue;
        seen[currency] = true;
        for (size_t k = i; k < now->debts; k++)
            if (now->debt[k].c.currency == currency)
                sum[tl_case_net(&now->debt[k].c) < 0] += net_of(now, &now->debt[k].c);
        tl_json_add(rows,
                    TL_OBJECT(TL_STR("customer", now->customer), TL_INT("credit_minor", -sum[1]),
                              TL_INT("balance_minor", sum[0] + sum[1]),
                              TL_INT("currency", currency)));
    }
    return rows;
}

static void emit(struct tl_action_session *a, const struct tl_action_session *now,
                 struct tl_sink *sink)
{
    struct tl_json *take[] = {tl_json_array(), NULL, customer_rows(now)};
    size_t count[TL_STEP_DENIED + 1] = {0};

    *a->why = (struct tl_why){0};
    for (size_t i = 0; i < a->steps; i++) {
        count[a->step[i].outcome]++;
        if (a->step[i].what != NULL || a->step[i].outcome >= TL_STEP_FLAGGED)
            tl_json_add(take[0], entry_row(a, now, &a->step[i]));
    }
    if (count[TL_STEP_DENIED] == 0 && a->installments != NULL)
        take[1] = tl_json_keep(a->installments);
    if (count[TL_STEP_RECORDED] + count[TL_STEP_FLAGGED] > 0)
        tl_act_warn(a);
    if (a->unit != TL_UNIT_INVOICE)
        tl_act_tell_covered(a);
    if (a->steps > 0 && count[TL_STEP_REPEAT] == a->steps)
        tl_inform(tl_workspace_listener(a->ws), NULL, "this is already recorded; nothing changed");
    a->status = tl_emit(sink, &tl_action_shape, take, a->why);
    if (a->status == TL_OK && count[TL_STEP_DENIED] + count[TL_STEP_FLAGGED] > 0)
        a->status = count[TL_STEP_DENIED] == a->steps ? TL_ERR_REFUSED : TL_ERR_PARTIAL;
}

static bool has_debt(const struct tl_action_session *a, const struct tl_id *id)
{
    for (size_t i = 0; i < a->debts; i++)
        if (memcmp(a->debt[i].c.id.b, id->b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* A payment may have gone to another customer of the same payer. */
static bool lacks_a_step(const struct tl_action_session *a, const struct tl_action_session *now)
{
    for (size_t i = 0; i < a->steps; i++)
        if (!has_debt(now, &a->debt[a->step[i].debt].c.id))
            return true;
    return false;
}

/* The contract may have brought a fact to the customer's other debts. */
static void warn_of_overtaken(const struct tl_action_session *a,
                              const struct tl_action_session *now)
{
    bool protects = false;

    for (size_t i = 0; i < a->steps; i++)
        protects = protects || tl_type_protects(a->step[i].type);
    if (!protects || !tl_takings_exist(a->records->db))
        return;
    for (size_t i = 0; i < a->debts; i++)
        tl_overtaken_warn(a->ws, a->book, &a->debt[i].c.id);
    for (size_t i = 0; i < now->debts; i++)
        if (!has_debt(a, &now->debt[i].c.id))
            tl_overtaken_warn(a->ws, a->book, &now->debt[i].c.id);
}

void tl_act_report(struct tl_action_session *a, struct tl_sink *sink)
{
    struct tl_action_session now = {.ws = a->ws, .book = a->book, .why = a->why, .self = a->self};
    char hex[TL_ACT_HEX];

    if (a->status != TL_OK)
        return;
    if (a->customer != NULL) {
        now.owners = tl_party_set_of(a->debt[0].c.owner);
        tl_act_load(&now, "n.customer = ?", a->customer);
        if (lacks_a_step(a, &now))
            tl_act_load_related(&now, a->customer, &a->debt[0].c.id);
    } else {
        tl_act_load(&now, "c.case_id = ?", tl_act_hex(hex, &a->debt[0]));
    }
    a->status = now.status;
    if (a->status == TL_OK) {
        warn_of_overtaken(a, &now);
        emit(a, &now, sink);
    }
    (void)tl_act_free(&now);
}

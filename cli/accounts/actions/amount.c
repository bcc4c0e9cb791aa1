/* Reads a typed amount in the debt's currency, and divides it among a customer's invoices. */
#include "act.h"

#include "base/decimal.h"
#include "base/mem.h"
#include "records/moves.h"

#include "tl/listing.h"

const char *tl_act_money(char out[TL_MONEY_TEXT], const struct tl_action_session *a, int64_t minor)
{
    return tl_money_text(out, minor, a->currency, TL_MONEY_FULL);
}

/* ---- reading ---- */

static int64_t parse(struct tl_action_session *a, const char *text,
                     const struct tl_currency *currency)
{
    struct tl_why cause = {0};
    int64_t minor = 0;

    if (tl_amount_typed(text, (uint16_t)currency->number, &minor, &cause) != TL_OK)
        tl_act_fail(a, TL_ERR_USAGE, "amount", "%s", cause.text);
    return minor;
}

/* The one that the request names, or 0. */
static uint16_t currency_asked(struct tl_action_session *a, const char *text)
{
    const char *code = a->target->currency;
    /* A number would also be taken for a currency. */
    const struct tl_currency *named = code != NULL && strpbrk(code, "0123456789") == NULL
                                          ? tl_currency_find(tl_bytes_str(code))
                                          : NULL;
    uint16_t marked = 0;

    if (text != NULL && !tl_amount_typed_currency(text, &marked))
        tl_act_fail(a, TL_ERR_USAGE, "amount",
                    "'%s' is not an amount like 1,500.00, without a plus or minus sign",
                    TL_BRIEF(40, text));
    if (code != NULL && named == NULL)
        tl_act_fail(a, TL_ERR_USAGE, "currency", "'%s' is not a currency code", TL_BRIEF(40, code));
    if (marked != 0 && named != NULL && marked != named->number)
        tl_act_fail(a, TL_ERR_USAGE, "currency", "two currencies are named");
    return named != NULL ? (uint16_t)named->number : marked;
}

/* The entry may have cleared its debt, and its repeat must not go to another currency. */
static bool has_entry(const struct tl_action_session *a, size_t debt)
{
    const char *ref = a->target->ref;

    return ref != NULL && (tl_act_has_ref(a, debt, TL_ENTRY_PAYMENT, ref) ||
                           tl_act_has_ref(a, debt, TL_ENTRY_ADJUSTMENT, ref) ||
                           tl_act_has_ref(a, debt, TL_ENTRY_REFUND_PAID, ref));
}

static uint16_t currency_owed(struct tl_action_session *a)
{
    uint16_t found = 0;

    for (int any = 0; any < 2 && found == 0; any++)
        for (size_t i = 0; i < a->debts; i++) {
            if (!any && tl_case_net(&a->debt[i].c) == 0 && !has_entry(a, i))
                continue;
            if (found != 0 && found != a->debt[i].c.currency)
                tl_act_fail(a, TL_ERR_USAGE, "currency",
                            "the customer has debts in several currencies");
            found = a->debt[i].c.currency;
        }
    return found;
}

static void keep_currency(struct tl_action_session *a)
{
    const struct tl_currency *first = tl_currency_numbered(a->debt[0].c.currency);
    size_t kept = 0;

    for (size_t i = 0; i < a->debts; i++) {
        if (a->debt[i].c.currency == a->currency) {
            a->debt[kept++] = a->debt[i];
        } else {
            tl_mem_free(a->debt[i].record);
            tl_mem_free(a->debt[i].number);
        }
    }
    a->debts = kept;
    if (kept == 0)
        tl_act_fail(a, TL_ERR_USAGE, a->target->currency != NULL ? "currency" : "amount",
                    "'%s' is billed in %s, and in no other currency", tl_act_target_name(a),
                    first != NULL ? first->code : "another currency");
}

static void currency_settle(struct tl_action_session *a, const struct tl_amount *amount,
                            bool required)
{
    if (amount->text != NULL ? amount->minor != 0 : required && amount->minor == 0)
        tl_act_fail(a, TL_ERR_USAGE, "amount", "one amount is needed");
    a->currency = currency_asked(a, amount->text);
}

static int64_t amount_read(struct tl_action_session *a, const struct tl_amount *amount)
{
    const bool given = amount->text != NULL || amount->minor != 0;
    int64_t minor = amount->minor;

    if (amount->text != NULL && tl_currency_numbered(a->currency) == NULL)
        tl_act_fail(a, TL_ERR_USAGE, "amount", "the decimals of the debt's currency are not known");
    if (amount->text != NULL && a->status == TL_OK)
        minor = parse(a, amount->text, tl_currency_numbered(a->currency));
    if (given && (minor <= 0 || minor > TL_AMOUNT_MAX))
        tl_act_fail(a, TL_ERR_USAGE, "amount", "the amount is %s",
                    minor <= 0 ? "not above zero" : "too large");
    return a->status == TL_OK ? minor : 0;
}

int64_t tl_act_amount(struct tl_action_session *a, const struct tl_amount *amount, bool required)
{
    currency_settle(a, amount, required);
    if (a->currency == 0)
        a->currency = currency_owed(a);
    if (a->status == TL_OK)
        keep_currency(a);
    return amount_read(a, amount);
}

int64_t tl_act_new_amount(struct tl_action_session *a, const struct tl_amount *amount,
                          uint16_t usual)
{
    currency_settle(a, amount, true);
    if (a->currency == 0)
        a->currency = usual;
    if (a->currency == 0)
        tl_act_fail(a, TL_ERR_USAGE, "currency", "the currency is needed");
    return amount_read(a, amount);
}

static int64_t recoverable(const struct tl_act_debt *debt)
{
    return tl_listing_follows(&debt->c) ? debt->c.written_off_minor : 0;
}

void tl_act_doubt_excess(struct tl_action_session *a, int64_t amount)
{
    char money[2][TL_MONEY_TEXT];
    int64_t owed = 0;

    if (a->status != TL_OK)
        return;
    for (size_t i = 0; i < a->debts; i++) {
        if (tl_act_owes(&a->debt[i]))
            owed += tl_case_owed(&a->debt[i].c, a->book->closed_on);
        owed += recoverable(&a->debt[i]);
    }
    if (amount > owed)
        tl_act_doubt(a, "%s is more than the %s that is owed", tl_act_money(money[0], a, amount),
                     tl_act_money(money[1], a, owed));
}

/* ---- dividing ---- */

/* Only a payment that names such a debt goes to it. */
static bool is_in_doubt(const struct tl_action_session *a, const struct tl_act_debt *debt)
{
    return debt->c.disputes.count > 0 || tl_move_is_awaited(a->records, &debt->c.id);
}

static int64_t give(const struct tl_action_session *a, struct tl_act_debt *debt, int64_t most)
{
    int64_t room = tl_case_owed(&debt->c, a->book->closed_on) - debt->share;

    if (!tl_act_owes(debt) || most <= 0 || room <= 0 || is_in_doubt(a, debt))
        return 0;
    room = room < most ? room : most;
    debt->share += room;
    return room;
}

static bool is_in_plan(const struct tl_act_debt *debt)
{
    return debt->c.deal == TL_DEAL_PLAN && tl_act_owes(debt) && debt->c.disputes.count == 0 &&
           debt->share < tl_case_net(&debt->c);
}

static int64_t paid_in_plan(const struct tl_act_debt *debt)
{
    return debt->c.paid_minor - debt->c.deal_base_minor + debt->share;
}

/* What a down payment has beyond an installment. */
static int64_t down_extra(const struct tl_case *c)
{
    return c->deal_down_minor != 0 ? c->deal_down_minor - c->deal_minor : 0;
}

static int64_t installments_paid(const struct tl_act_debt *debt)
{
    const int64_t paid = paid_in_plan(debt) - down_extra(&debt->c);

    return paid > 0 ? paid / debt->c.deal_minor : 0;
}

/* Each invoice of a customer's plan has its part of every installment.  To pay off the oldest first
 * would break the plan on the others. */
static int64_t give_installment(struct tl_action_session *a, int64_t amount)
{
    int64_t next = TL_DEAL_PARTS_MAX; /* the first installment that is not paid on every invoice */
    int64_t given = 0;

    for (size_t i = 0; i < a->debts; i++)
        if (is_in_plan(&a->debt[i]) && installments_paid(&a->debt[i]) < next)
            next = installments_paid(&a->debt[i]);
    for (size_t i = 0; i < a->debts && next < TL_DEAL_PARTS_MAX; i++) {
        struct tl_act_debt *debt = &a->debt[i];
        int64_t lacks = down_extra(&debt->c) + (next + 1) * debt->c.deal_minor - paid_in_plan(debt);

        if (is_in_plan(debt))
            given += give(a, debt, lacks < amount - given ? lacks : amount - given);
    }
    return given;
}

/* More than its settlement would only pay what is to be forgiven. */
static int64_t within_settlement(const struct tl_action_session *a, const struct tl_act_debt *debt,
                                 int64_t amount)
{
    const struct tl_case *c = &debt->c;
    const int64_t rest = c->deal_minor - paid_in_plan(debt);

    if (c->deal != TL_DEAL_SETTLEMENT || (a->on > c->deal_next_on && a->on > c->deal_due_on))
        return amount;
    return rest < amount ? rest : amount;
}

int64_t tl_act_recover(struct tl_action_session *a, int64_t amount)
{
    /* The money is more likely meant for an open invoice that had to be skipped. */
    for (size_t i = 0; i < a->debts; i++)
        if (tl_act_owes(&a->debt[i]) && is_in_doubt(a, &a->debt[i]))
            return amount;
    for (size_t i = 0; i < a->debts; i++) {
        struct tl_act_debt *debt = &a->debt[i];
        const int64_t lost = recoverable(debt);
        const int64_t part = lost < amount ? lost : amount;

        if (part == 0 || is_in_doubt(a, debt))
            continue;
        debt->share += part;
        amount -= part;
    }
    return amount;
}

int64_t tl_act_divide(struct tl_action_session *a, int64_t amount)
{
    amount -= give_installment(a, amount);
    for (size_t i = 0; i < a->debts; i++) {
        for (int64_t given = a->debt[i].c.deal == TL_DEAL_PLAN; given > 0; amount -= given)
            given = give_installment(a, amount);
        amount -= give(a, &a->debt[i], within_settlement(a, &a->debt[i], amount));
    }
    for (size_t i = 0; i < a->debts; i++)
        amount -= give(a, &a->debt[i], amount);
    return amount;
}

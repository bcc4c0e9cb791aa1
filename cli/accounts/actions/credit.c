/* Gives credit, applies it to invoices, and refunds it. */
#include "act.h"

#include "correction.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/entry_trial.h"
#include "records/labels.h"
#include "reporting/posting.h"
#include "reporting/table.h"
#include "workspace/find_case.h"
#include "workspace/taken_credit.h"

bool tl_may_correct(struct tl_workspace *ws, const struct tl_case *c)
{
    const struct tl_entry entry = {
        .type = TL_ENTRY_ADJUSTMENT, .case_id = c->id, .value_date = ws->book.closed_on + 1};
    const union tl_body body = {.adjustment = {.reason = TL_ADJUST_ERROR, .amount_minor = -1}};
    char denial[TL_FAULT_WHY_BYTES];

    return tl_entry_try(ws->client, entry, &body, denial, &(struct tl_why){0}) == TL_OK &&
           denial[0] == '\0';
}

/* ---- a case for credit that belongs to no invoice ---- */

struct sibling {
    struct tl_action_session *a;
    struct tl_hash subject;
    bool has_subject;
    char *source;
};

static void take_sibling(struct sibling *s, const struct tl_db_row *row)
{
    struct tl_json *body =
        tl_book_body(s->a->book, tl_row_cell(row, "body"), tl_row_int(row, "leaf"));
    const char *subject = tl_json_get_chars(body, "subject");

    s->has_subject = subject != NULL && tl_unhex(s->subject.b, TL_HASH_BYTES, subject);
    tl_json_free(body);
}

static void label(struct tl_action_session *a, const struct tl_act_debt *debt, const char *source)
{
    struct tl_label_writer labeling;

    if (a->status != TL_OK)
        return;
    tl_labels_begin(&labeling, a->records);
    tl_label_keep(&labeling, &(struct tl_label){.case_id = debt->c.id,
                                                .number = tl_bytes_str(debt->number),
                                                .customer = tl_bytes_str(a->customer),
                                                .source = tl_bytes_str(source)});
    a->status = tl_records_commit(a->records->db, a->why);
}

static struct tl_act_debt credit_debt(struct tl_action_session *a, const char *number)
{
    struct tl_act_debt debt = {.c = {.currency = a->currency, .opened_on = a->on}};
    char text[TL_ACT_REF + 16u];
    struct tl_hash hash;

    tl_records_derive(&hash, tl_bytes(a->debt[0].c.history.b, TL_HASH_BYTES), "credit case",
                      tl_bytes_str(a->ref));
    (void)memcpy(debt.c.id.b, hash.b, TL_ID_BYTES);
    TL_FORMAT(text, "credit-%02x%02x%02x%02x", hash.b[16], hash.b[17], hash.b[18], hash.b[19]);
    if (number == NULL ||
        tl_db_number(a->book->db, "SELECT 1 FROM name WHERE number = ?", TL_VALUES(number), 0) != 0)
        number = text;
    debt.number = tl_mem_copy(number, strlen(number));
    return debt;
}

size_t tl_act_credit_case(struct tl_action_session *a, const char *number)
{
    const struct tl_case like = a->debt[a->debts - 1u].c;
    const struct tl_act_debt debt = credit_debt(a, number);
    struct sibling sibling = {.a = a};
    struct tl_body_agreement body = {.debt_class = like.debt_class,
                                     .jurisdiction = like.jurisdiction,
                                     .currency = a->currency,
                                     .policy = like.policy_name,
                                     .opened_on = a->on,
                                     .due_on = TL_DATE_NONE};

    if (like.owner != a->self)
        tl_act_fail(
            a, TL_ERR_REFUSED, NULL,
            "only the creditor can hold credit that belongs to no invoice; name an invoice");
    tl_act_ask(a);
    TL_FIRST_ROW (row, a->book->db, "SELECT body, leaf FROM leaf WHERE leaf = ?",
                  TL_VALUES((int64_t)like.opened_leaf))
        take_sibling(&sibling, row);
    /* Only the lists of its own source speak for the new case. */
    TL_LABEL_OF (each, a->records, &like.id)
        if (each->source.len > 0)
            sibling.source = tl_mem_copy((const char *)each->source.ptr, each->source.len);
    if (sibling.has_subject)
        body.subject = tl_bytes(sibling.subject.b, TL_HASH_BYTES);
    TL_APPEND(a->debt, a->debts, a->debt_cap, debt);
    tl_act_add(a, (struct tl_act_step){.debt = a->debts - 1u, .type = TL_ENTRY_AGREEMENT}, &body);
    label(a, &debt, sibling.source != NULL ? sibling.source : "");
    tl_mem_free(sibling.source);
    return a->debts - 1u;
}

/* Its reference no longer stands, or the request would have been a repeat. */
static bool is_undone_memo(const struct tl_act_debt *debt, const char *ref)
{
    return ref != NULL && debt->c.principal_charged_minor == 0 && tl_case_net(&debt->c) == 0 &&
           debt->c.list_rows.count == 0 && strcmp(debt->number, ref) == 0;
}

/* Gives all of a credit that no list has shown to the invoice, or to a new case. */
static void place_credit(struct tl_action_session *a, const struct tl_act_step *step,
                         enum tl_pay_listed listed)
{
    const char *ref = a->target->automatic_ref ? NULL : a->target->ref;
    size_t debt = 0;

    while (a->whole && debt < a->debts && !tl_act_is_numbered(&a->debt[debt], ref))
        debt++;
    if (a->whole && debt < a->debts && !is_undone_memo(&a->debt[debt], ref))
        tl_act_fail(a, TL_ERR_CONFLICT, "ref", "the customer already has an item '%s'", ref);
    if (a->status != TL_OK)
        return;
    if (a->whole)
        debt = debt < a->debts ? debt : tl_act_credit_case(a, ref);
    else
        tl_act_doubt_excess(a, step->amount_minor);
    if (!a->whole && a->debt[0].c.written_off_minor > 0 &&
        step->amount_minor > tl_case_balance(&a->debt[0].c))
        tl_act_doubt(
            a, "it is written off or forgiven already, so this becomes the customer's credit");
    a->debt[debt].share = step->amount_minor;
    tl_act_check_unlisted(a, step, listed);
}

enum tl_status tl_give_credit(struct tl_workspace *ws, const struct tl_credit_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_adjust_reason reason = request->reason;
    const bool deduction = tl_is_deduction(request->target.ref);
    struct tl_act_step step = {.type = TL_ENTRY_ADJUSTMENT};
    struct tl_action_session a;

    tl_act_begin_money(&a, ws, &request->target, why);
    if (reason > TL_ADJUST_INSURANCE)
        tl_act_fail(&a, TL_ERR_USAGE, "reason",
                    "the reason for a credit is goodwill, error, returned_goods or insurance");
    step.what = a.whole ? "credit memo" : "credit note";
    step.amount_minor = tl_act_amount(&a, &request->amount, true);
    tl_act_name(&a, "credit", step.amount_minor);
    if (!tl_act_is_new(&a, step, request->again))
        return tl_act_end(&a, sink);
    if (reason == TL_ADJUST_ERROR && (a.whole || step.amount_minor > a.debt[0].c.principal_minor))
        tl_act_fail(&a, TL_ERR_USAGE, "reason",
                    "an error is corrected on one invoice, by at most its principal");
    if (!tl_act_is_listed(&a, &step, request->listed))
        place_credit(&a, &step, request->listed);
    for (step.debt = 0; step.debt < a.debts; step.debt++) {
        step.amount_minor = a.debt[step.debt].share;
        if (step.amount_minor > 0)
            tl_act_add(
                &a, step,
                &(struct tl_body_adjustment){.reason = (uint8_t)reason,
                                             .bucket = TL_BUCKET_PRINCIPAL,
                                             .amount_minor = -step.amount_minor,
                                             .note = tl_bytes_str(deduction ? "deduction" : "")});
    }
    tl_act_send(&a);
    if (reason == TL_ADJUST_GOODWILL && !a.whole && request->listed != TL_PAY_LISTED_YES)
        tl_act_remind_to_book(&a, 0);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}

/* ---- using it ---- */

/* A giver's share is what it has given so far. */
/* Money on a debt that was sold is its buyer's, who has credited the debtor with it. */
static int64_t credit_left(const struct tl_act_debt *debt)
{
    if (debt->c.stage == TL_STAGE_SOLD)
        return 0;
    return tl_case_net(&debt->c) < 0 ? -tl_case_net(&debt->c) - debt->share : 0;
}

/* True: a list has dropped that much credit already.  The refund then explains that list, and is
 * dated no later. */
static bool refund_taken_credit(struct tl_action_session *a, struct tl_act_step step)
{
    for (step.debt = 0; step.debt < a->debts && step.amount_minor > 0; step.debt++) {
        const struct tl_case *c = &a->debt[step.debt].c;
        const struct tl_taken_credit taken = tl_taken_credit_of(c);

        if (c->owner != a->self || tl_taken_credit_for(taken, a->on) != step.amount_minor)
            continue;
        a->on = taken.on < a->on ? taken.on : a->on;
        tl_inform(tl_workspace_listener(a->ws), NULL,
                  "a list has shown this refund, so the balance stays; it is dated %s",
                  TL_DATE(a->on));
        tl_act_add(a, step, &(struct tl_body_refund){step.amount_minor});
        return true;
    }
    return false;
}

/* The first debt whose credit is just this amount; or a->debts. */
static size_t debt_with_credit(const struct tl_action_session *a, int64_t amount)
{
    size_t at = 0;

    while (at < a->debts && credit_left(&a->debt[at]) != amount)
        at++;
    return at;
}

/* Gives the amount to use; 0 after a failure, for a repeat, or if a list has shown the refund. */
static int64_t begin_use(struct tl_action_session *a, const struct tl_credit_use_request *request,
                         struct tl_act_step step)
{
    char money[TL_MONEY_TEXT];
    int64_t credit = 0;

    step.amount_minor = tl_act_amount(a, &request->amount, false);
    tl_act_name(a, step.type == TL_ENTRY_REFUND_PAID ? "refund" : "apply", step.amount_minor);
    if (!(step.type == TL_ENTRY_REFUND_PAID ? tl_act_is_new_refund : tl_act_is_new)(a, step,
                                                                                    request->again))
        return 0;
    for (size_t i = 0; i < a->debts; i++)
        credit += credit_left(&a->debt[i]);
    if (step.type == TL_ENTRY_REFUND_PAID && credit != step.amount_minor &&
        debt_with_credit(a, step.amount_minor) == a->debts && refund_taken_credit(a, step))
        return 0;
    if (a->debts == 1 && a->debt[0].c.stage == TL_STAGE_SOLD)
        tl_act_fail(a, TL_ERR_REFUSED, NULL,
                    "'%s' was sold, so what was paid on it since belongs to its buyer",
                    tl_act_target_name(a));
    if (credit == 0 || credit < step.amount_minor)
        tl_act_fail(a, TL_ERR_REFUSED, NULL, "'%s' has a credit of only %s", tl_act_target_name(a),
                    tl_act_money(money, a, credit));
    if (a->status != TL_OK)
        return 0;
    return step.amount_minor != 0 ? step.amount_minor : credit;
}

/* Money cannot have gone back before it came. */
static void check_refund_day(struct tl_action_session *a, const struct tl_act_step *step)
{
    const struct tl_act_debt *debt = &a->debt[step->debt];

    TL_FIRST_ROW (later, a->book->db,
                  "SELECT CAST(sum(amount_minor) AS BIGINT) AS minor, max(paid_on) AS paid_on FROM"
                  " payment WHERE case_id = ? AND paid_day > ?",
                  TL_VALUES(TL_ID_TEXT(&debt->c.id), a->on))
        if (credit_left(debt) - tl_row_int(later, "minor") < step->amount_minor)
            tl_act_fail(a, TL_ERR_USAGE, "on",
                        "a refund cannot be dated before the payment of %s, which left the credit",
                        tl_cell_chars(tl_row_cell(later, "paid_on")));
}

enum tl_status tl_refund_credit(struct tl_workspace *ws,
                                const struct tl_credit_use_request *request, struct tl_sink *sink,
                                struct tl_why *why)
{
    struct tl_act_step step = {.type = TL_ENTRY_REFUND_PAID, .what = "refund"};
    struct tl_action_session a;
    int64_t left;

    tl_act_open(&a, ws, &request->target, why);
    a.money = true;
    tl_act_find(&a, TL_TARGET_EITHER);
    if (request->invoice_count > 0)
        tl_act_fail(&a, TL_ERR_USAGE, "invoices", "a refund names no invoices");
    left = begin_use(&a, request, step);
    if (left > 0 && debt_with_credit(&a, left) < a.debts)
        step.debt = debt_with_credit(&a, left);
    for (; left > 0; step.debt++) {
        const int64_t credit = credit_left(&a.debt[step.debt]);

        step.amount_minor = credit < left ? credit : left;
        left -= step.amount_minor;
        if (a.debt[step.debt].c.owner != a.self &&
            step.amount_minor > a.debt[step.debt].c.unapplied_minor)
            tl_act_fail(&a, TL_ERR_REFUSED, NULL,
                        "the creditor gave this credit, so only the creditor can refund it");
        if (step.amount_minor == 0)
            continue;
        check_refund_day(&a, &step);
        tl_act_add(&a, step, &(struct tl_body_refund){step.amount_minor});
    }
    tl_act_send(&a);
    tl_act_note_went_back(&a, step.type);
    tl_act_report(&a, sink);
    return tl_act_free(&a);
}

/* Returns how much the invoice took. */
static int64_t move_to(struct tl_action_session *a, struct tl_act_debt *taker, int64_t most)
{
    const int64_t room = tl_case_net(&taker->c) - taker->share;
    int64_t left = room < most ? room : most;
    const int64_t taken = left;

    for (size_t i = 0; i < a->debts && left > 0; i++) {
        const int64_t credit = credit_left(&a->debt[i]);
        const struct tl_body_credit_moved body = {a->debt[i].c.id, taker->c.id,
                                                  credit < left ? credit : left};
        struct tl_act_step step = {i, TL_ENTRY_CREDIT_MOVED, "credit given",
                                   .amount_minor = body.amount_minor};

        if (credit == 0)
            continue;
        if (snprintf(step.ref, sizeof step.ref, "%s#%zu", a->ref, a->steps / 2u + 1u) >=
            (int)sizeof step.ref)
            tl_act_fail(a, TL_ERR_USAGE, "ref", "the reference is too long");
        tl_act_add(a, step, &body);
        step.debt = (size_t)(taker - a->debt);
        step.what = "credit applied";
        tl_act_add(a, step, &body);
        a->debt[i].share += body.amount_minor;
        left -= body.amount_minor;
    }
    taker->share += taken;
    return taken;
}

static struct tl_act_debt *named(struct tl_action_session *a, const char *number)
{
    struct tl_id id;

    if (a->status == TL_OK)
        a->status = tl_workspace_case(a->ws, &(struct tl_case_name){.name = number}, &id, a->why);
    for (size_t i = 0; a->status == TL_OK && i < a->debts; i++)
        if (memcmp(a->debt[i].c.id.b, id.b, TL_ID_BYTES) == 0 && tl_act_owes(&a->debt[i]))
            return &a->debt[i];
    tl_act_fail(a, TL_ERR_USAGE, "invoices",
                "'%s' is not an open invoice of this customer in the credit's currency", number);
    return NULL;
}

static bool is_named(struct tl_action_session *a, const struct tl_credit_use_request *request,
                     size_t debt)
{
    struct tl_id id;

    for (size_t i = 0; a->status == TL_OK && i < request->invoice_count; i++) {
        a->status = tl_workspace_case(a->ws, &(struct tl_case_name){.name = request->invoices[i]},
                                      &id, a->why);
        if (a->status == TL_OK && memcmp(a->debt[debt].c.id.b, id.b, TL_ID_BYTES) == 0)
            return true;
    }
    return false;
}

/* A repeated reference must name the invoices that got the credit the first time. */
static void check_same_invoices(struct tl_action_session *a,
                                const struct tl_credit_use_request *request)
{
    for (size_t i = 0; request->invoice_count > 0 && i < a->steps; i++)
        if (!is_named(a, request, a->step[i].debt))
            tl_act_fail(a, TL_ERR_CONFLICT, "ref",
                        "reference '%s' is already recorded, for credit applied to '%s'", a->ref,
                        a->debt[a->step[i].debt].number);
}

enum tl_status tl_apply_credit(struct tl_workspace *ws, const struct tl_credit_use_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_act_step step = {.type = TL_ENTRY_CREDIT_MOVED, .what = "credit applied"};
    const bool exact = request->amount.text != NULL || request->amount.minor != 0;
    char money[TL_MONEY_TEXT];
    struct tl_action_session a;
    int64_t amount;
    int64_t used = 0;

    tl_act_begin(&a, ws, &request->target, TL_TARGET_CUSTOMER, why);
    amount = begin_use(&a, request, step);
    check_same_invoices(&a, request);
    for (size_t i = 0; amount > 0 && i < request->invoice_count; i++) {
        struct tl_act_debt *taker = named(&a, request->invoices[i]);

        used += taker != NULL ? move_to(&a, taker, amount - used) : 0;
    }
    for (size_t i = 0; amount > 0 && request->invoice_count == 0 && i < a.debts; i++)
        if (tl_act_owes(&a.debt[i]) && a.debt[i].c.disputes.count == 0)
            used += move_to(&a, &a.debt[i], amount - used);
    if (used < amount && (exact || used == 0))
        tl_act_fail(&a, TL_ERR_REFUSED, NULL, "the %s invoices have only %s open",
                    request->invoice_count > 0 ? "named" : "undisputed",
                    tl_act_money(money, &a, used));
    return tl_act_end(&a, sink);
}

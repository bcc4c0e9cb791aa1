/* Decides which installment is debited when, for how much, and after which notice. */
#include "forecast.h"

#include "account.h"
#include "doubts.h"
#include "installments.h"

#include "base/mem.h"
#include "records/labels.h"
#include "records/on_way.h"
#include "reporting/policies.h"
#include "workspace/position.h"

#include "tl/law.h"
#include "tl/return_codes.h"

#define LATE_DAYS       30  /* after which an installment is left to collection */
#define AHEAD_DAYS      70  /* more than any notice needs */
#define MAILING_DAYS    5   /* a notice is due this much before its last day */
#define SLIP_DAYS       7   /* tl_law_announces */
#define APART_DAYS      3u  /* banking days between two debits: time for a return */
#define RETRY_WAIT_DAYS 5   /* after the return */
#define RETRY_DAYS      180 /* Nacha: from the settlement of the first try */

struct forecaster {
    struct tl_debit_session *d;
    const struct tl_next_debit_visitor *visitor;
    struct tl_originator originator[TL_SCHEMES];
    struct tl_facets facets;
    struct tl_json *in_doubt;
    /* Of one case: */
    struct tl_authorization authority;
    struct tl_debit_case debt;
    const struct tl_policy *policy;
    const struct tl_originator *o;
    struct tl_debits rows;
    struct tl_installments parts;
    struct tl_position position;
    const char *stop;   /* why it has no debits at all */
    int32_t first_day;  /* the settlement day of today's file */
    int32_t free_on;    /* the first day for the next debit */
    int32_t noticed_on; /* notices up to this day have been used */
    int32_t used_on;
    int64_t pending_minor; /* of debits that the balance does not show yet */
    int64_t waiting_minor; /* of receipts in the bank inbox */
};

static int32_t later(int64_t a, int64_t b)
{
    return (int32_t)(a > b ? a : b);
}

/* ---- notices ---- */

/* How long before a debit its notice goes out. */
struct term {
    int32_t days;   /* at least, in calendar days */
    uint32_t least; /* in business days, for a debt collector */
    uint32_t most;
};

static int32_t business_after(const struct forecaster *f, int32_t day, uint32_t days)
{
    const struct tl_business_days week = tl_law_business(f->policy, false);
    int32_t after;

    return tl_business_days_after(&after, &week, day, days) == TL_OK ? after : TL_DATE_MAX;
}

/* A policy without the rule's row still gets the federal figure. */
static uint32_t figure(const struct forecaster *f, enum tl_law rule, uint32_t at, uint32_t federal)
{
    const int64_t number = tl_law_number(f->policy, &f->debt.c, rule, at, f->d->today);

    return number > 0 && number < AHEAD_DAYS ? (uint32_t)number : federal;
}

/* The SEPA rulebook's pre-notification; 12 CFR 1005.10(d); 15 USC 1692f(2). */
static struct term term_of(const struct forecaster *f, int64_t amount, int32_t day)
{
    const struct tl_case *c = &f->debt.c;
    struct term term = {0};

    if (f->o->scheme == TL_SCHEME_SEPA)
        term.days = (int32_t)tl_originator_number(f->o->notice_days);
    if (tl_law_binds(TL_LAW_US_05, c, f->d->roles) && tl_law_debit_varies(&f->facets.f, amount))
        term.days = later(term.days, figure(f, TL_LAW_US_05, 0, 10));
    if (tl_law_binds(TL_LAW_RF_17, c, f->d->roles) &&
        day - f->authority.on > (int32_t)figure(f, TL_LAW_RF_17, 0, 5)) {
        term.least = figure(f, TL_LAW_RF_17, 1, 3);
        term.most = figure(f, TL_LAW_RF_17, 2, 10);
    }
    return term;
}

static int32_t lawful_from(const struct forecaster *f, const struct term *term, int32_t sent_on,
                           int32_t day)
{
    day = later(day, later(sent_on + term->days, business_after(f, sent_on, term->least)));
    return tl_scheme_day_from(f->o->scheme, day);
}

/* A notice of a later day than a new one would name is another installment's. */
static bool use_notice(const struct forecaster *f, const struct term *term, int32_t from_on,
                       struct tl_debit *debit)
{
    const int32_t anew = lawful_from(f, term, f->d->today, (int32_t)debit->settle_on);

    for (uint32_t i = 0; i < f->facets.f.announced.count; i++) {
        const struct tl_announced *notice = &f->facets.announced[i];
        int32_t day;

        if (notice->amount_minor != debit->amount_minor || notice->debit_on < from_on ||
            notice->debit_on <= f->noticed_on || notice->debit_on > anew)
            continue;
        day = lawful_from(f, term, notice->sent_on, later(debit->settle_on, notice->debit_on));
        if (day > notice->debit_on + SLIP_DAYS ||
            (term->most > 0 && day > business_after(f, notice->sent_on, term->most)))
            continue;
        debit->settle_on = day;
        debit->notice_on = notice->debit_on;
        return true;
    }
    debit->settle_on = anew;
    return false;
}

/* A collector's notice must not come too early.  It leaves two days for a late file if it can. */
static bool is_notice_due(const struct forecaster *f, const struct term *term, int64_t day)
{
    const uint32_t spare = term->days == 0 && term->most > term->least + 2u ? 2u : 0u;

    if (term->most > 0 && day > lawful_from(f, term, f->d->today, f->d->today))
        return day <= business_after(f, f->d->today, term->most - spare);
    return term->most > 0 ||
           day <= tl_scheme_day_from(f->o->scheme, f->d->today + term->days + MAILING_DAYS);
}

/* ---- one debit ---- */

static void tell(const struct forecaster *f, struct tl_next_debit *coming)
{
    coming->debit.case_id = f->debt.c.id;
    coming->debit.scheme = f->o->scheme;
    coming->debit.authority = f->authority.leaf;
    coming->earlier = f->rows.count;
    coming->used_on = f->used_on;
    f->visitor->visit(f->visitor->host, &f->debt, coming);
}

static void refuse(const struct forecaster *f, struct tl_debit debit, const char *reason)
{
    debit.settle_on = TL_DATE_NONE;
    if (debit.due_on <= f->first_day)
        tell(f, &(struct tl_next_debit){
                    .state = TL_NEXT_DEBIT_WAITS, .reason = reason, .debit = debit});
}

/* Later debits are judged as if this one stood. */
static void assume(struct forecaster *f, const struct tl_debit *debit)
{
    f->pending_minor += debit->amount_minor;
    f->facets.f.debited_minor = debit->amount_minor;
    f->facets.f.debited_on = (int32_t)debit->settle_on;
}

static void follow(struct forecaster *f, const struct tl_debit *debit)
{
    f->free_on = later(f->free_on,
                       tl_scheme_days_after(f->o->scheme, (int32_t)debit->settle_on, APART_DAYS));
    f->noticed_on = later(f->noticed_on, debit->notice_on);
}

/* The last debit of an installment that the bank executed or may execute. */
static const struct tl_debit *last_try(const struct forecaster *f, int64_t due_on)
{
    for (size_t i = f->rows.count; i-- > 0;)
        if (f->rows.item[i].due_on == due_on && f->rows.item[i].state != TL_DEBIT_CANCELED)
            return &f->rows.item[i];
    return NULL;
}

/* What is unpaid of the installments up to that one.  Debits of later ones do not pay it. */
static int64_t missing_of(const struct forecaster *f, int64_t due_on)
{
    int64_t missing = 0;

    for (size_t i = 0; i < f->parts.count; i++) {
        const struct tl_installment *part = &f->parts.item[i];
        const struct tl_debit *last = last_try(f, part->due_on);

        if (part->due_on <= due_on)
            missing = part->missing_minor;
        else if (last != NULL && last->state == TL_DEBIT_SENT)
            missing += last->amount_minor;
    }
    return missing - f->pending_minor;
}

/* Why money that the ledger does not count as paid may leave less than the debit to pay; or NULL.
 */
static const char *doubt_of(const struct forecaster *f, const struct tl_debit *debit)
{
    const int64_t missing = missing_of(f, debit->due_on);
    const enum tl_taking_doubt doubt = tl_position_doubts(
        &f->position, (struct tl_taking_plan){debit->amount_minor, missing, f->pending_minor});
    int64_t owed = tl_case_net(&f->debt.c) - f->pending_minor;

    if (f->debt.c.deal == TL_DEAL_SETTLEMENT)
        owed = tl_lesser(owed, missing_of(f, TL_DATE_MAX));
    if (f->waiting_minor > 0 && debit->amount_minor > owed - f->waiting_minor)
        return "a receipt that may pay this debt off waits in the bank inbox";
    if (f->waiting_minor > 0 && debit->retry > 0 &&
        f->waiting_minor > missing - debit->amount_minor)
        return "a receipt that may replace the returned debit waits in the bank inbox";
    if (doubt == TL_TAKING_MAY_BE_LISTED)
        return "a list shows a decrease that may be its payment; record that payment or credit";
    return doubt == TL_TAKING_IS_COVERED
               ? "the customer's credit leaves less to pay; apply or refund that credit"
               : NULL;
}

/* Arrears that were authorized after their day are not late through a notice. */
static bool is_delayed(const struct forecaster *f, const struct tl_next_debit *coming)
{
    const struct tl_debit *debit = &coming->debit;

    return debit->retry == 0 && debit->due_on >= f->authority.on &&
           (coming->state == TL_NEXT_DEBIT_NOTICE || debit->notice_on != TL_DATE_NONE) &&
           debit->settle_on > tl_scheme_day_from(f->o->scheme, (int32_t)debit->due_on);
}

static void schedule(struct forecaster *f, struct tl_debit debit, int32_t from_on, int32_t until_on)
{
    const int32_t day =
        tl_scheme_day_from(f->o->scheme, later(from_on, later(f->first_day, f->free_on)));
    const struct term term = term_of(f, debit.amount_minor, day);
    const char *doubt = doubt_of(f, &debit);
    struct tl_next_debit coming = {.state = TL_NEXT_DEBIT_LATER, .debit = debit};

    coming.debit.settle_on = day;
    coming.debit.notice_on = TL_DATE_NONE;
    if ((term.days > 0 || term.most > 0) && !use_notice(f, &term, from_on, &coming.debit)) {
        if (is_notice_due(f, &term, coming.debit.settle_on))
            coming.state = TL_NEXT_DEBIT_NOTICE;
    } else if (coming.debit.settle_on == f->first_day && f->pending_minor == 0) {
        coming.state = TL_NEXT_DEBIT_READY;
    }
    if (f->stop != NULL || coming.debit.settle_on > until_on) {
        refuse(f, debit, f->stop != NULL ? f->stop : "it is too late to debit this installment");
        return;
    }
    if (doubt != NULL) {
        refuse(f, debit, doubt);
        return;
    }
    coming.delayed = is_delayed(f, &coming);
    tell(f, &coming);
    assume(f, &coming.debit);
    follow(f, &coming.debit);
}

/* ---- retries ---- */

int32_t tl_debit_retry_on(const struct tl_originator *o, int32_t due_on)
{
    const int32_t returned_on = tl_scheme_days_after(
        o->scheme, tl_scheme_day_from(o->scheme, due_on), o->scheme == TL_SCHEME_ACH ? 2u : 5u);

    return tl_scheme_day_from(
        o->scheme, returned_on + later(RETRY_WAIT_DAYS, tl_originator_number(o->notice_days)));
}

static int32_t first_try_on(const struct forecaster *f, const struct tl_debit *debit)
{
    const struct tl_debit *first = debit;

    while (first > f->rows.item && (first->due_on != debit->due_on || first->retry > 0))
        first--;
    return (int32_t)first->settle_on;
}

/* After its plan has ended, any other payment since may have been meant for the installment. */
static bool is_still_missing(const struct forecaster *f, const struct tl_debit *debit)
{
    int64_t missing = 0;
    int64_t others = 0; /* later returns, whose own codes decide whether they are tried again */

    if (tl_case_net(&f->debt.c) - f->pending_minor < debit->amount_minor)
        return false;
    for (size_t i = 0; i < f->parts.count; i++) {
        const struct tl_installment *part = &f->parts.item[i];
        const struct tl_debit *last = last_try(f, part->due_on);

        if (part->due_on <= f->d->today || last != NULL)
            missing = part->missing_minor;
        if (part->due_on > debit->due_on && last != NULL && last->state == TL_DEBIT_RETURNED)
            others += last->amount_minor;
    }
    if (f->parts.count > 0)
        return missing - others - f->pending_minor >= debit->amount_minor;
    return tl_db_number(
               f->d->book->db,
               "SELECT count(*) FROM leaf WHERE case_id = ? AND date >= ? AND void = 0 AND type IN"
               " ('PAYMENT', 'PAYMENT_SHARE') AND coalesce(ref, '') NOT LIKE 'TD___________'",
               TL_VALUES(TL_ID_TEXT(&f->debt.c.id), TL_DATE(first_try_on(f, debit))), 0) == 0;
}

/* It is an installment of the running plan, and no later one is to be tried again. */
static bool is_last_returned(const struct forecaster *f, int64_t due_on)
{
    for (size_t i = f->parts.count; i-- > 0;) {
        const struct tl_debit *last = last_try(f, f->parts.item[i].due_on);

        if (last != NULL && last->state == TL_DEBIT_RETURNED)
            return last->due_on == due_on;
    }
    return false;
}

/* Nacha allows a retry only for the same amount. */
static void tell_rest(const struct forecaster *f, struct tl_debit debit)
{
    const int64_t rest =
        tl_lesser(missing_of(f, debit.due_on), tl_case_net(&f->debt.c) - f->pending_minor);

    if (rest <= 0 || rest >= debit.amount_minor || !is_last_returned(f, debit.due_on))
        return;
    debit.amount_minor = rest;
    refuse(f, debit, "it was returned and then paid in part; ask the debtor for the rest");
}

static void retry(struct forecaster *f, const struct tl_debit *old)
{
    const struct tl_debit debit = {
        .due_on = old->due_on, .retry = old->retry + 1, .amount_minor = old->amount_minor};

    if (old->state != TL_DEBIT_RETURNED || old->authority != f->authority.leaf ||
        last_try(f, old->due_on) != old || f->d->today > first_try_on(f, old) + RETRY_DAYS)
        return;
    if (!is_still_missing(f, old)) {
        tell_rest(f, debit);
        return;
    }
    if (f->stop != NULL)
        refuse(f, debit, f->stop);
    else if (tl_return_class(tl_bytes_str(old->code)) != TL_RETURN_FUNDS)
        refuse(f, debit, "it was returned, and no return code allows another try");
    else if (debit.retry > tl_originator_number(f->o->retries))
        refuse(f, debit, "it was returned, and has no tries left");
    else
        schedule(f, debit, (int32_t)old->returned_on + RETRY_WAIT_DAYS,
                 first_try_on(f, old) + RETRY_DAYS);
}

/* ---- installments ---- */

/* A new authorization lets a returned installment be debited again. */
static bool is_open(const struct forecaster *f, int64_t due_on)
{
    const struct tl_debit *last = last_try(f, due_on);
    const int32_t from_on = f->facets.f.autopay_from_on;

    return due_on >= (from_on != TL_DATE_NONE ? from_on : f->authority.on) &&
           (last == NULL ||
            (last->state == TL_DEBIT_RETURNED && last->authority != f->authority.leaf));
}

static void first_try(struct forecaster *f, int64_t due_on, int64_t amount)
{
    const struct tl_facet *terms = &f->facets.f;
    const struct tl_debit debit = {
        .due_on = due_on,
        .amount_minor = terms->autopay_varies ? amount : tl_lesser(amount, terms->autopay_minor)};

    if (debit.amount_minor <= 0)
        return;
    if (debit.amount_minor > tl_scheme_most(f->o->scheme))
        refuse(f, debit, "the amount is more than one debit can be");
    else
        schedule(f, debit, (int32_t)due_on,
                 later(due_on, f->authority.on) + LATE_DAYS +
                     (int32_t)tl_originator_number(f->o->notice_days));
}

static void installments(struct forecaster *f)
{
    int64_t owed = tl_case_net(&f->debt.c) + tl_case_pending(&f->debt.c, f->d->today);

    for (size_t i = 0; i < f->parts.count && f->parts.item[i].due_on <= f->d->today + AHEAD_DAYS;
         i++) {
        const struct tl_installment *part = &f->parts.item[i];

        owed += part->unbilled_minor;
        if (!is_open(f, part->due_on))
            continue;
        first_try(f, part->due_on,
                  tl_lesser(part->amount_minor,
                            tl_lesser(missing_of(f, part->due_on), owed - f->pending_minor)));
    }
}

/* A reversal does not bring back the plan that its payment completed, so only the records still
 * know that installment. */
static void leftovers(struct forecaster *f)
{
    for (size_t i = 0; i < f->rows.count; i++) {
        const struct tl_debit *old = &f->rows.item[i];
        size_t next = i + 1u;

        while (next < f->rows.count && f->rows.item[next].due_on != old->due_on)
            next++;
        if (next == f->rows.count && is_open(f, old->due_on) && is_still_missing(f, old))
            first_try(f, old->due_on, old->amount_minor);
    }
}

static void tell_broken(const struct forecaster *f)
{
    const struct tl_case *c = &f->debt.c;

    if (f->parts.count == 0 && c->broken_deal != TL_DEAL_NONE &&
        c->broken_deal_on > f->d->today - LATE_DAYS)
        refuse(f, (struct tl_debit){.due_on = c->broken_deal_on, .amount_minor = tl_case_net(c)},
               "its plan is broken, so it has no further installments");
}

/* ---- a case ---- */

/* The permission check knows only the rules that the policy has rows for. */
static const char *stop_of(const struct forecaster *f)
{
    struct tl_case held = f->debt.c;

    held.unconfirmed = false; /* another owner's report stops no debit */
    if (f->facets.f.debits_stopped)
        return "a return stopped the debits until they are authorized again";
    if (f->facets.f.bounces > 2 && f->facets.f.debited_on == TL_DATE_NONE)
        return "three debits in a row were returned, so they must be authorized again";
    if (f->authority.plan_ended)
        return "its plan was ended, so the debits must be authorized again";
    if (f->authority.stopped)
        return "they were stopped on another debt of its plan, and must be authorized again";
    if (f->debt.c.disputes.count > 0)
        return "the debt is disputed";
    if (tl_policy_blocked(f->policy, &held, TL_CLASS_CONTACT))
        return "the debt is on hold";
    if (tl_account_holds(f->d->ws->client, &f->debt.c, &f->facets) != 0)
        return "the account's holder is bankrupt or has died";
    return NULL;
}

/* The reporting database may be older than a colleague's last run. */
static void take_rows(struct forecaster *f)
{
    for (size_t i = 0; i < f->rows.count; i++) {
        const struct tl_debit *debit = &f->rows.item[i];

        if (debit->state != TL_DEBIT_SENT && debit->synced != debit->version)
            f->stop = "a reversal is not on the ledger yet";
        if (debit->state == TL_DEBIT_CANCELED)
            continue;
        follow(f, debit);
        f->used_on = (int32_t)debit->settle_on;
        if (debit->state == TL_DEBIT_SENT && tl_debit_listed_early(&f->debt.c, debit))
            f->position.listed_minor -= debit->amount_minor;
        if (debit->state == TL_DEBIT_SENT &&
            !tl_debit_on_ledger(f->d, &f->debt.c, TL_ENTRY_PAYMENT, debit))
            assume(f, debit);
    }
}

static void forecast_case(struct forecaster *f)
{
    const struct tl_case *c = &f->debt.c;
    char hex[TL_ID_TEXT_BYTES];
    const struct tl_cell id = tl_cell_case(hex, &c->id);
    struct tl_positions positions = {.records = f->d->records, .book = f->d->book};
    enum tl_scheme scheme;

    tl_facets_read(&f->facets, c->facets);
    if (!f->facets.f.autopay || tl_case_ended(c) || c->holder != f->d->self ||
        !tl_scheme_of(&scheme, c->currency) || !f->originator[scheme].set)
        return;
    if (!tl_book_policy_known(f->d->book, &c->policy))
        f->d->status = tl_book_policies_read(f->d->book, f->d->why);
    f->policy = f->d->status == TL_OK ? tl_book_policy(f->d->book, &c->policy) : NULL;
    if (f->policy == NULL)
        return;
    f->o = &f->originator[scheme];
    f->first_day = tl_scheme_days_after(scheme, tl_scheme_day_from(scheme, f->d->today),
                                        tl_originator_number(f->o->lead_days));
    f->free_on = f->noticed_on = f->used_on = TL_DATE_NONE;
    f->pending_minor = 0;
    f->stop = f->authority.ours ? stop_of(f) : "the debtor authorized another member";
    if (f->stop == NULL && tl_json_get(f->in_doubt, hex) != NULL)
        f->stop = "a return that may be this debtor's waits in the bank inbox";
    if (f->stop == NULL &&
        tl_on_way_minor(f->d->records, &c->id, TL_ON_WAY_CARDS & ~TL_ON_WAY(PAGE)) > 0)
        f->stop = "a payment on the portal is on its way";
    if (f->stop == NULL && tl_on_way_minor(f->d->records, &c->id, TL_ON_WAY(BOOKS)) > 0)
        f->stop = "a payment in the books is on its way";
    f->waiting_minor = tl_on_way_minor(f->d->records, &c->id, TL_ON_WAY(RECEIPT));
    f->rows = tl_debits_where(f->d, "case_id = ?", &id, 1);
    f->parts = tl_installments_of(f->d->book, c);
    f->position = tl_position_of(&positions, &c->id);
    tl_positions_free(&positions);
    take_rows(f);
    for (size_t i = 0; tl_debiting_ok(f->d) && i < f->rows.count; i++)
        retry(f, &f->rows.item[i]);
    if (tl_debiting_ok(f->d))
        (f->parts.count > 0 ? installments : leftovers)(f);
    tell_broken(f);
    tl_mem_free(f->rows.item);
    tl_mem_free(f->parts.item);
}

/* ---- all cases ---- */

#define AUTHORIZED(condition)                                                                      \
    "SELECT DISTINCT l.case_id FROM case_now c JOIN leaf l ON l.case_id = c.case_id WHERE l.type"  \
    " = 'AUTOPAY_AUTHORISE' AND l.void = 0 AND c.ended = 0 AND c.party <> 0" condition             \
    " ORDER BY l.case_id"

static struct tl_plan_debts authorized_debts(struct tl_casebook *book, const struct tl_id *only)
{
    const struct tl_cell named = only != NULL ? tl_cell_text(TL_ID_TEXT(only)) : tl_cell_text(NULL);
    struct tl_plan_debts all = {.id = NULL};
    struct tl_id id;

    TL_EACH_ROW (row, book->db, only != NULL ? AUTHORIZED(" AND c.case_id = ?") : AUTHORIZED(""),
                 &named, only != NULL)
        if (tl_cell_to_case(&id, &row->cell[0]))
            TL_APPEND(all.id, all.count, all.cap, id);
    return all;
}

void tl_debits_forecast_of(struct tl_debit_session *d, const struct tl_id *only,
                           struct tl_json **in_doubt, const struct tl_next_debit_visitor *visitor)
{
    struct tl_plan_debts all;
    struct forecaster *f;

    if (!tl_debiting_ok(d) || !tl_debits_in_use(d->db))
        return;
    f = tl_mem_new(1, sizeof *f);
    f->d = d;
    f->visitor = visitor;
    for (uint32_t scheme = 0; scheme < TL_SCHEMES; scheme++)
        tl_originator_load(&f->originator[scheme], d->db, (enum tl_scheme)scheme);
    all = authorized_debts(d->book, only);
    if (all.count > 0 && *in_doubt == NULL)
        *in_doubt = tl_debits_in_doubt(d);
    f->in_doubt = *in_doubt;
    for (size_t i = 0; i < all.count && tl_debiting_ok(d); i++) {
        f->authority = tl_authorization_of(d->book, &all.id[i]);
        if (f->authority.by_card)
            continue;
        if (tl_debit_case_load(&f->debt, d, &f->authority.case_id))
            forecast_case(f);
        tl_debit_case_free(&f->debt);
    }
    tl_mem_free(all.id);
    tl_mem_free(f);
}

void tl_debits_forecast(struct tl_debit_session *d, const struct tl_next_debit_visitor *visitor)
{
    struct tl_json *in_doubt = NULL;

    tl_debits_forecast_of(d, NULL, &in_doubt, visitor);
    tl_json_free(in_doubt);
}

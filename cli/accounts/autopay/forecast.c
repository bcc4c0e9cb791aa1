/* Decides which installment is debited when, for how much, and after which notice. */
#include "forecaster.h"

#include "doubts.h"

#include "base/mem.h"
#include "records/labels.h"

#include "tl/law.h"
#include "tl/return_codes.h"

#define LATE_DAYS       30  /* after which an installment is left to collection */
#define AHEAD_DAYS      70  /* more than any notice needs */
#define MAILING_DAYS    5   /* a notice is due this much before its last day */
#define SLIP_DAYS       7   /* tl_law_announces */
#define APART_DAYS      3u  /* banking days between two debits: time for a return */
#define RETRY_WAIT_DAYS 5   /* after the return */
#define RETRY_DAYS      180 /* Nacha: from the settlement of the first try */

#define TL_EACH_PART(f, p)                                                                         \
    TL_EACH_SHARE (f, p)                                                                           \
        if ((f)->coming.debit.amount_minor > 0)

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
static struct term term_of(const struct forecaster *f, bool varies, int32_t day)
{
    const struct tl_case *c = &f->debt.c;
    struct term term = {0};

    if (f->o->scheme == TL_SCHEME_SEPA)
        term.days = (int32_t)tl_originator_number(f->o->notice_days);
    if (tl_law_binds(TL_LAW_US_05, c, f->d->roles) && varies)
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

/* One request authorized both, so they are debited as one. */
static bool is_joined(const struct forecaster *f, const struct forecaster *other)
{
    return f == other ||
           (f->authority.other_debts > 0 && strcmp(f->authority.ref, other->authority.ref) == 0);
}

static void tell(const struct plan_forecaster *p, const struct forecaster *f,
                 struct tl_next_debit coming)
{
    coming.earlier = f->rows.count + f->prenotes;
    coming.used_on = f->used_on;
    if (p->only == NULL || memcmp(p->only->b, f->debt.c.id.b, TL_ID_BYTES) == 0)
        p->visitor->visit(p->visitor->host, &f->debt, &coming);
}

static struct tl_debit debit_of(const struct forecaster *f, int64_t due_on, int64_t minor)
{
    return (struct tl_debit){.case_id = f->debt.c.id,
                             .scheme = f->o->scheme,
                             .authority = f->authority.leaf,
                             .due_on = due_on,
                             .amount_minor = minor,
                             .whole_minor = minor};
}

static void refuse(const struct plan_forecaster *p, const struct forecaster *f,
                   struct tl_debit debit, const char *reason)
{
    debit.settle_on = TL_DATE_NONE;
    if (debit.due_on <= f->first_day && debit.amount_minor > 0)
        tell(p, f,
             (struct tl_next_debit){.state = TL_NEXT_DEBIT_WAITS,
                                    .reason = reason,
                                    .debit = debit,
                                    .part = &debit,
                                    .parts = 1});
}

/* A debit goes whole or not at all. */
static void refuse_all(const struct plan_forecaster *p, const char *reason)
{
    TL_EACH_PART (f, p)
        refuse(p, f, f->coming.debit, f->stop != NULL ? f->stop : reason);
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
    f->last = *debit;
}

/* The last debit of an installment that the bank executed or may execute. */
static const struct tl_debit *last_try(const struct forecaster *f, int64_t due_on)
{
    for (size_t i = f->rows.count; i-- > 0;)
        if (f->rows.item[i].due_on == due_on && f->rows.item[i].state != TL_DEBIT_CANCELED)
            return &f->rows.item[i];
    return NULL;
}

/* What the balance will show of the installments up to that one.  Debits of later ones do not pay
 * them. */
static int64_t unsettled_of(const struct forecaster *f, int64_t due_on)
{
    int64_t minor = f->pending_minor;

    for (size_t i = 0; i < f->parts.count; i++) {
        const struct tl_debit *last = last_try(f, f->parts.item[i].due_on);

        if (f->parts.item[i].due_on > due_on && last != NULL && last->state == TL_DEBIT_SENT)
            minor -= last->amount_minor;
    }
    return minor;
}

/* The last one that is due by that day; without one, all zero. */
static struct tl_installment installment_by(const struct tl_installments *list, int64_t day)
{
    struct tl_installment found = {.amount_minor = 0};

    for (size_t i = 0; i < list->count && list->item[i].due_on <= day; i++)
        found = list->item[i];
    return found;
}

/* What is unpaid of the installments up to that one. */
static int64_t missing_of(const struct forecaster *f, int64_t due_on)
{
    return installment_by(&f->parts, due_on).missing_minor - unsettled_of(f, due_on);
}

/* The same of the whole plan of `f`, on whichever of its debts the money came. */
static int64_t plan_missing_of(const struct plan_forecaster *p, const struct forecaster *f,
                               int64_t due_on)
{
    int64_t missing;

    if (f->whole.count == 0)
        return INT64_MAX;
    missing = installment_by(&f->whole, due_on).missing_minor - p->outside_minor;
    TL_EACH_SHARE (other, p)
        missing -= unsettled_of(other, due_on);
    return missing;
}

/* Why money that the ledger does not count as paid may leave less than the debit to pay; or NULL.
 */
static const char *doubt_of(const struct forecaster *f, const struct tl_debit *debit)
{
    const int64_t own = missing_of(f, debit->due_on); /* less, if it makes up for another debt */
    const int64_t missing =
        f->whole.count > 0 && own < debit->amount_minor ? debit->amount_minor : own;
    int64_t owed = tl_case_net(&f->debt.c) - f->pending_minor;

    if (f->debt.c.deal == TL_DEAL_SETTLEMENT)
        owed = tl_lesser(owed, missing_of(f, TL_DATE_MAX));
    if (f->waiting_minor > 0 && debit->amount_minor > owed - f->waiting_minor)
        return "a receipt that may pay this debt off waits in the bank inbox";
    if (f->waiting_minor > 0 && debit->retry > 0 &&
        f->waiting_minor > missing - debit->amount_minor)
        return "a receipt that may replace the returned debit waits in the bank inbox";
    return tl_taking_doubt(&f->room,
                           (struct tl_taking_plan){debit->amount_minor, missing, f->pending_minor});
}

/* Arrears that were authorized after their day are not late through a notice. */
static bool is_delayed(const struct forecaster *f, const struct tl_next_debit *coming)
{
    const struct tl_debit *debit = &coming->debit;

    return debit->retry == 0 && debit->due_on >= f->authority.on &&
           (coming->state == TL_NEXT_DEBIT_NOTICE || debit->notice_on != TL_DATE_NONE) &&
           debit->settle_on > tl_scheme_day_from(f->o->scheme, (int32_t)debit->due_on);
}

/* The contract compares each debt's part with the one before, and the debtor compares the whole. */
static bool varies(const struct plan_forecaster *p, const struct forecaster *f)
{
    int64_t whole = 0;
    int64_t before = 0;

    TL_EACH_PART (other, p) {
        if (!is_joined(f, other))
            continue;
        if (tl_law_debit_varies(&other->facets.f, other->coming.debit.amount_minor))
            return true;
        whole += other->coming.debit.amount_minor;
        before += other->last.due_on == f->last.due_on ? other->last.amount_minor : 0;
    }
    if (f->authority.other_debts == 0 || f->coming.debit.retry > 0)
        return false;
    if (f->last.authority == f->authority.leaf &&
        whole != (before > f->last.whole_minor ? before : f->last.whole_minor))
        return true;
    return whole != f->authority.whole_minor;
}

/* Finds the first day from `day` on that each part's notice allows, and gives the latest. */
static int32_t await_notices(const struct plan_forecaster *p, int32_t from_on, int32_t day)
{
    int32_t latest = day;

    TL_EACH_PART (f, p) {
        const struct term term = term_of(f, varies(p, f), day);
        struct tl_debit *debit = &f->coming.debit;

        debit->settle_on = day;
        debit->notice_on = TL_DATE_NONE;
        f->announced = (term.days == 0 && term.most == 0) || use_notice(f, &term, from_on, debit);
        f->coming.state = !f->announced && is_notice_due(f, &term, debit->settle_on)
                              ? TL_NEXT_DEBIT_NOTICE
                              : TL_NEXT_DEBIT_LATER;
        latest = later(latest, debit->settle_on);
    }
    return latest;
}

static void tell_parts(const struct plan_forecaster *p)
{
    struct tl_debit *part = tl_mem_new(p->count, sizeof *part);

    TL_EACH_PART (f, p) {
        struct tl_next_debit coming = f->coming;

        coming.part = part;
        coming.debit.whole_minor = 0;
        TL_EACH_PART (other, p) {
            if (!is_joined(f, other) || other->coming.state != coming.state)
                continue;
            part[coming.parts++] = other->coming.debit;
            coming.debit.whole_minor += other->coming.debit.amount_minor;
        }
        coming.delayed = is_delayed(f, &coming);
        f->coming.debit.whole_minor = coming.debit.whole_minor;
        tell(p, f, coming);
    }
    tl_mem_free(part);
}

/* Gives the parts one day, and one state unless only some lack their notice. */
static void schedule(const struct plan_forecaster *p, int32_t from_on)
{
    const char *reason = NULL;
    const char *doubt = NULL;
    int32_t day = from_on;
    int32_t settle_on;
    bool ready = true;
    size_t parts = 0;

    TL_EACH_PART (f, p) {
        day = tl_scheme_day_from(f->o->scheme, later(day, later(f->first_day, f->free_on)));
        parts++;
    }
    settle_on = await_notices(p, from_on, day);
    if (parts > 1 && settle_on > day) /* one part's wait may outlast another's notice */
        settle_on = await_notices(p, from_on, settle_on);
    TL_EACH_PART (f, p) {
        f->coming.debit.settle_on = settle_on;
        ready = ready && f->announced && settle_on == f->first_day && f->pending_minor == 0;
        doubt = doubt != NULL ? doubt : doubt_of(f, &f->coming.debit);
        if (settle_on > f->until_on)
            reason = "it is too late to debit this installment";
    }
    if (reason != NULL || doubt != NULL) {
        refuse_all(p, reason != NULL ? reason : doubt);
        return;
    }
    TL_EACH_PART (f, p)
        f->coming.state = ready ? TL_NEXT_DEBIT_READY : f->coming.state;
    tell_parts(p);
    TL_EACH_PART (f, p) {
        assume(f, &f->coming.debit);
        follow(f, &f->coming.debit);
    }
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

/* What the debt lacks of a debit that did not stand.  After its plan has ended, any other payment
 * since may have been meant for the installment. */
static int64_t still_missing(const struct forecaster *f, const struct tl_debit *debit)
{
    int64_t missing = 0;
    int64_t others = 0; /* later returns, whose own codes decide whether they are tried again */

    for (size_t i = 0; i < f->parts.count; i++) {
        const struct tl_installment *part = &f->parts.item[i];
        const struct tl_debit *last = last_try(f, part->due_on);

        if (part->due_on <= f->d->today || last != NULL)
            missing = part->missing_minor;
        if (part->due_on > debit->due_on && last != NULL && last->state == TL_DEBIT_RETURNED)
            others += last->amount_minor;
    }
    if (f->parts.count > 0)
        return missing - others - f->pending_minor;
    return tl_db_number(
               f->d->book->db,
               "SELECT count(*) FROM leaf WHERE case_id = ? AND date >= ? AND void = 0 AND type IN"
               " ('PAYMENT', 'PAYMENT_SHARE') AND coalesce(ref, '') NOT LIKE 'TD___________'",
               TL_VALUES(TL_ID_TEXT(&f->debt.c.id), TL_DATE(first_try_on(f, debit))), 0) == 0
               ? debit->amount_minor
               : 0;
}

static bool has_room(const struct forecaster *f, const struct tl_debit *debit)
{
    return tl_case_net(&f->debt.c) - f->pending_minor >= debit->amount_minor;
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
static void tell_rest(const struct plan_forecaster *p, const struct forecaster *f,
                      const struct tl_debit *old)
{
    struct tl_debit debit = f->coming.debit;
    int64_t missing = 0;
    int64_t owed = 0;

    TL_EACH_PART (one, p) {
        missing += missing_of(one, old->due_on);
        owed += tl_case_net(&one->debt.c) - one->pending_minor;
    }
    debit.amount_minor = tl_lesser(tl_lesser(missing, owed), plan_missing_of(p, f, old->due_on));
    if (debit.amount_minor < old->whole_minor && is_last_returned(f, old->due_on))
        refuse(p, f, debit, "it was returned and then paid in part; ask the debtor for the rest");
}

/* The debt's part of that debit, if it came back and nothing has replaced it. */
static const struct tl_debit *returned_part(const struct forecaster *f, const struct tl_debit *old)
{
    const struct tl_debit *own = last_try(f, old->due_on);

    return own != NULL && strcmp(own->id, old->id) == 0 && own->state == TL_DEBIT_RETURNED &&
                   own->authority == f->authority.leaf
               ? own
               : NULL;
}

/* The first of a debit's debts tries it again for all. */
static void retry(const struct plan_forecaster *p, const struct forecaster *f,
                  const struct tl_debit *old)
{
    const char *stop = NULL;
    int64_t missing = 0;
    int64_t whole = 0;

    if (returned_part(f, old) != old || p->d->today > first_try_on(f, old) + RETRY_DAYS)
        return;
    TL_EACH_SHARE (one, p) {
        const struct tl_debit *own = returned_part(one, old);

        one->coming = (struct tl_next_debit){.parts = 0};
        if (own == NULL)
            continue;
        if (one < f)
            return;
        one->coming.debit = debit_of(one, own->due_on, own->amount_minor);
        one->coming.debit.retry = own->retry + 1;
        one->until_on = first_try_on(one, own) + RETRY_DAYS;
        whole += has_room(one, own) ? own->amount_minor : 0;
        missing += still_missing(one, own);
        stop = stop != NULL ? stop : one->stop;
    }
    missing = tl_lesser(missing, plan_missing_of(p, f, later(old->due_on, p->d->today)));
    if (whole != old->whole_minor || missing < whole)
        tell_rest(p, f, old);
    else if (stop != NULL)
        refuse_all(p, stop);
    else if (tl_return_class(tl_bytes_str(old->code)) != TL_RETURN_FUNDS)
        refuse_all(p, "it was returned, and no return code allows another try");
    else if (old->retry >= tl_originator_number(f->o->retries))
        refuse_all(p, "it was returned, and has no tries left");
    else
        schedule(p, (int32_t)old->returned_on + RETRY_WAIT_DAYS);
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

/* Divides one debit among the debts.  It takes no more than the installment, and no more than these
 * debts or the whole plan lack.  A debt that is stopped stays out, and the others go on. */
static void first_try(const struct plan_forecaster *p, int32_t due_on, struct tl_taking_part *part)
{
    int64_t installment = 0;
    int64_t missing = 0;
    int64_t most = INT64_MAX;
    bool shared = false;

    TL_EACH_SHARE (f, p) {
        struct tl_taking_part *own = &part[f - p->share];

        if (!f->facets.f.autopay_varies)
            own->most_minor = tl_lesser(own->most_minor, f->facets.f.autopay_minor);
        /* A separate authorization pays only what its own share lacks, and no other pays that. */
        if (f->authority.other_debts == 0) {
            own->most_minor =
                tl_lesser(own->most_minor, tl_lesser(own->usual_minor, own->lack_minor));
            own->lack_minor = own->most_minor;
        }
        if (f->stop != NULL) {
            const int64_t lack = tl_lesser(own->lack_minor, plan_missing_of(p, f, due_on));

            refuse(
                p, f,
                debit_of(f, due_on, tl_lesser(tl_lesser(own->usual_minor, lack), own->most_minor)),
                f->stop);
        }
        if (f->stop != NULL || own->most_minor <= 0) {
            *own = (struct tl_taking_part){.minor = 0};
            continue;
        }
        installment += own->usual_minor;
        missing += own->lack_minor;
        if (f->whole.count > 0) {
            shared = true;
            most = tl_lesser(plan_missing_of(p, f, due_on),
                             installment_by(&f->whole, due_on).amount_minor);
        }
    }
    most = tl_taking_divide(part, p->count, tl_lesser(shared ? most : installment, missing));
    TL_EACH_SHARE (f, p) {
        f->coming = (struct tl_next_debit){.debit = debit_of(f, due_on, part[f - p->share].minor)};
        f->until_on = later(due_on, f->authority.on) + LATE_DAYS +
                      (int32_t)tl_originator_number(f->o->notice_days);
    }
    if (most > tl_scheme_most(p->share->o->scheme))
        refuse_all(p, "the amount is more than one debit can be");
    else if (most > 0)
        schedule(p, due_on);
}

static int32_t next_due_on(const struct plan_forecaster *p)
{
    int32_t due_on = TL_DATE_MAX;

    TL_EACH_SHARE (f, p)
        if (f->next < f->parts.count)
            due_on = tl_earlier(due_on, f->parts.item[f->next].due_on);
    return due_on;
}

static void installments(const struct plan_forecaster *p, struct tl_taking_part *part)
{
    for (int32_t due_on = next_due_on(p); due_on <= p->d->today + AHEAD_DAYS;
         due_on = next_due_on(p)) {
        memset(part, 0, p->count * sizeof *part);
        TL_EACH_SHARE (f, p) {
            const struct tl_installment *own;

            if (f->next == f->parts.count || f->parts.item[f->next].due_on != due_on)
                continue;
            own = &f->parts.item[f->next++];
            f->billed_minor += own->unbilled_minor;
            if (is_open(f, due_on))
                part[f - p->share] =
                    (struct tl_taking_part){.lack_minor = missing_of(f, due_on),
                                            .usual_minor = own->amount_minor,
                                            .most_minor = f->billed_minor - f->pending_minor};
        }
        first_try(p, due_on, part);
    }
}

/* Its last debit for that day, canceled or not, once it has no installments. */
static const struct tl_debit *leftover_of(const struct forecaster *f, int64_t due_on)
{
    for (size_t i = f->rows.count; i-- > 0 && f->parts.count == 0;)
        if (f->rows.item[i].due_on == due_on)
            return &f->rows.item[i];
    return NULL;
}

/* A reversal does not bring back the plan that its payment completed, so only the records still
 * know that installment.  The first of its debts takes it up for all. */
static void leftover(const struct plan_forecaster *p, const struct forecaster *f,
                     const struct tl_debit *old, struct tl_taking_part *part)
{
    if (leftover_of(f, old->due_on) != old)
        return;
    memset(part, 0, p->count * sizeof *part);
    TL_EACH_SHARE (one, p) {
        const struct tl_debit *own = leftover_of(one, old->due_on);

        if (own != NULL && one < f)
            return;
        if (own != NULL && is_open(one, own->due_on) && has_room(one, own) &&
            still_missing(one, own) > 0)
            part[one - p->share] =
                (struct tl_taking_part){own->amount_minor, own->amount_minor, own->amount_minor, 0};
    }
    first_try(p, (int32_t)old->due_on, part);
}

static void tell_broken(const struct plan_forecaster *p, const struct forecaster *f)
{
    const struct tl_case *c = &f->debt.c;

    if (f->parts.count == 0 && c->broken_deal != TL_DEAL_NONE &&
        c->broken_deal_on > f->d->today - LATE_DAYS)
        refuse(p, f, debit_of(f, c->broken_deal_on, tl_case_net(c)),
               "its plan is broken, so it has no further installments");
}

/* ---- prenotes ---- */

/* The debts of one authorization have one account, and so one prenote. */
static void tell_prenotes(const struct plan_forecaster *p)
{
    TL_EACH_SHARE (f, p) {
        struct tl_debit prenote = debit_of(f, TL_DATE_NONE, 0);
        struct tl_debit first;

        if (!f->unchecked || f->stop != NULL)
            continue;
        prenote.settle_on = f->first_day;
        prenote.notice_on = TL_DATE_NONE;
        prenote.posted = 1;
        first = prenote;
        if (f->authority.other_debts > 0)
            first.case_id = f->authority.first;
        tell(p, f,
             (struct tl_next_debit){
                 .state = TL_NEXT_DEBIT_PRENOTE, .debit = prenote, .part = &first, .parts = 1});
    }
}

/* ---- a plan ---- */

/* The reporting database may be older than a colleague's last run. */
static void take_rows(struct plan_forecaster *p, struct forecaster *f)
{
    for (size_t i = 0; i < f->rows.count; i++) {
        const struct tl_debit *debit = &f->rows.item[i];

        if (debit->state != TL_DEBIT_SENT && debit->synced != debit->version)
            f->stop = p->wait = "a reversal is not on the ledger yet";
        if (debit->state == TL_DEBIT_CANCELED)
            continue;
        follow(f, debit);
        f->used_on = (int32_t)debit->settle_on;
        if (debit->state == TL_DEBIT_SENT && tl_debit_listed_early(&f->debt.c, debit))
            f->room.position.listed_minor -= debit->amount_minor;
        if (debit->state == TL_DEBIT_SENT &&
            !tl_debit_on_ledger(f->d, &f->debt.c, TL_ENTRY_PAYMENT, debit))
            assume(f, debit);
    }
}

static void forecast_plan(struct plan_forecaster *p, const struct tl_plan_debts *debts)
{
    struct tl_taking_part *part = tl_mem_new(debts->count, sizeof *part);

    tl_forecaster_read(p, debts);
    TL_EACH_SHARE (f, p)
        take_rows(p, f);
    TL_EACH_SHARE (f, p)
        f->stop = f->stop != NULL ? f->stop : p->wait;
    if (tl_debiting_ok(p->d))
        tell_prenotes(p);
    TL_EACH_SHARE (f, p)
        for (size_t i = 0; tl_debiting_ok(p->d) && i < f->rows.count; i++)
            retry(p, f, &f->rows.item[i]);
    if (tl_debiting_ok(p->d))
        installments(p, part);
    TL_EACH_SHARE (f, p) {
        for (size_t i = 0; tl_debiting_ok(p->d) && i < f->rows.count; i++)
            leftover(p, f, &f->rows.item[i], part);
        tell_broken(p, f);
    }
    TL_EACH_SHARE (f, p) {
        tl_debit_case_free(&f->debt);
        tl_mem_free(f->rows.item);
        tl_mem_free(f->parts.item);
        tl_mem_free(f->whole.item);
    }
    tl_mem_free(p->share);
    tl_mem_free(part);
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
    struct plan_forecaster p = {.d = d, .visitor = visitor, .only = only};
    struct tl_plan_debts all;
    struct tl_json *done;

    if (!tl_debiting_ok(d) || !tl_debits_in_use(d->db))
        return;
    for (uint32_t scheme = 0; scheme < TL_SCHEMES; scheme++)
        tl_originator_load(&p.originator[scheme], d->db, (enum tl_scheme)scheme);
    all = authorized_debts(d->book, only);
    if (all.count > 0 && *in_doubt == NULL)
        *in_doubt = tl_debits_in_doubt(d);
    p.in_doubt = *in_doubt;
    done = tl_json_object();
    for (size_t i = 0; i < all.count && tl_debiting_ok(d); i++) {
        struct tl_plan_debts debts;

        if (tl_json_get(done, TL_ID_TEXT(&all.id[i])) != NULL)
            continue;
        debts = tl_autopay_debts_of(d->book, &all.id[i]);
        for (size_t k = 0; k < debts.count && debts.count > 1; k++)
            tl_json_set_bool(done, TL_ID_TEXT(&debts.id[k]), true);
        forecast_plan(&p, &debts);
        tl_mem_free(debts.id);
    }
    tl_json_free(done);
    tl_mem_free(all.id);
}

void tl_debits_forecast(struct tl_debit_session *d, const struct tl_next_debit_visitor *visitor)
{
    struct tl_json *in_doubt = NULL;

    tl_debits_forecast_of(d, NULL, &in_doubt, visitor);
    tl_json_free(in_doubt);
}

/* Reads the debts of a plan that may be debited, and what stops or delays their debits. */
#include "forecaster.h"

#include "account.h"

#include "base/mem.h"
#include "records/on_way.h"
#include "reporting/policies.h"

#include "tl/law.h"

#define PRENOTE_DAYS 3u /* banking days, in which the debtor's bank can refuse one */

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

/* What may be meant for any of a plan's debts makes all of them wait. */
static const char *wait_of(const struct plan_forecaster *p, const struct tl_id *case_id)
{
    if (tl_db_number(p->d->db,
                     "SELECT count(*) FROM card_stop WHERE done = 0 AND whole = 1 AND"
                     " case_id = ?",
                     TL_VALUES(TL_ID_TEXT(case_id)), 0) > 0)
        return "the debtor has stopped automatic payments, and the ledger does not show that yet";
    if (tl_json_get(p->in_doubt, TL_ID_TEXT(case_id)) != NULL)
        return "a return that may be this debtor's waits in the bank inbox";
    if (tl_on_way_minor(p->d->records, case_id, TL_ON_WAY_CARDS & ~TL_ON_WAY(PAGE)) > 0)
        return "a payment on the portal is on its way";
    if (tl_on_way_minor(p->d->records, case_id, TL_ON_WAY(BOOKS)) > 0)
        return "a payment in the books is on its way";
    return NULL;
}

int32_t tl_debit_checked_on(const struct tl_originator *o, int32_t prenote_on)
{
    return tl_scheme_days_after(o->scheme, prenote_on,
                                PRENOTE_DAYS + tl_originator_number(o->lead_days));
}

/* Takes the prenotes out of the rows.  Any entry that stands has shown that the account exists. */
static void read_prenotes(struct forecaster *f)
{
    size_t kept = 0;

    f->unchecked = f->authority.online && f->o->scheme == TL_SCHEME_ACH;
    for (size_t i = 0; i < f->rows.count; i++) {
        const struct tl_debit debit = f->rows.item[i];
        const bool stands = debit.state == TL_DEBIT_SENT && !debit.former;

        f->unchecked = f->unchecked && !stands;
        if (debit.amount_minor > 0)
            f->rows.item[kept++] = debit;
        else if (stands)
            f->free_on = tl_debit_checked_on(f->o, (int32_t)debit.settle_on);
        else if (debit.state == TL_DEBIT_RETURNED && debit.authority == f->authority.leaf &&
                 f->stop == NULL)
            f->stop = "the debtor's bank refused the account, so it must be authorized again";
    }
    f->prenotes = f->rows.count - kept;
    f->rows.count = kept;
    if (f->unchecked)
        f->free_on = tl_debit_checked_on(f->o, f->first_day);
}

/* False: the member debits nothing for this debt. */
static bool read_share(struct plan_forecaster *p, struct forecaster *f)
{
    const struct tl_case *c = &f->debt.c;
    struct tl_debit_session *d = p->d;
    struct tl_positions positions = {.records = d->records, .book = d->book};
    enum tl_scheme scheme;

    tl_facets_read(&f->facets, c->facets);
    if (!f->facets.f.autopay || tl_case_ended(c) || c->holder != d->self ||
        !tl_scheme_of(&scheme, c->currency) || !p->originator[scheme].set)
        return false;
    f->authority = tl_authorization_of(d->book, &c->id);
    if (f->authority.leaf == 0 || f->authority.by_card)
        return false;
    if (!tl_book_policy_known(d->book, &c->policy))
        d->status = tl_book_policies_read(d->book, d->why);
    f->policy = d->status == TL_OK ? tl_book_policy(d->book, &c->policy) : NULL;
    if (f->policy == NULL)
        return false;
    f->d = d;
    f->o = &p->originator[scheme];
    f->first_day = tl_scheme_days_after(scheme, tl_scheme_day_from(scheme, d->today),
                                        tl_originator_number(f->o->lead_days));
    f->free_on = f->noticed_on = f->used_on = TL_DATE_NONE;
    f->stop = f->authority.ours ? stop_of(f) : "the debtor authorized another member";
    f->billed_minor = tl_case_net(c) + tl_case_pending(c, d->today);
    f->waiting_minor = tl_on_way_minor(d->records, &c->id, TL_ON_WAY(RECEIPT));
    f->rows = tl_debits_where(d, "case_id = ?", TL_VALUES(TL_ID_TEXT(&c->id)));
    read_prenotes(f);
    f->parts = tl_installments_of(d->book, c);
    f->room = tl_taking_room_of(&positions, &c->id);
    tl_positions_free(&positions);
    return true;
}

static void read_whole(struct forecaster *f)
{
    const struct tl_shared_agreement all = tl_shared_agreement_of(f->d->book, &f->debt.c);

    if (all.count > 1)
        f->whole = tl_installments_shared(f->d->book, &f->debt.c, &all);
    tl_mem_free(all.share);
}

void tl_forecaster_read(struct plan_forecaster *p, const struct tl_plan_debts *debts)
{
    p->share = tl_mem_new(debts->count, sizeof *p->share);
    p->count = 0;
    p->wait = NULL;
    p->outside_minor = 0;
    for (size_t i = 0; i < debts->count && tl_debiting_ok(p->d); i++) {
        struct forecaster *f = &p->share[p->count];

        if (tl_debit_case_load(&f->debt, p->d, &debts->id[i]) && read_share(p, f)) {
            p->count++;
            continue;
        }
        tl_debit_case_free(&f->debt);
        if (debts->count > 1)
            p->outside_minor += tl_on_way_minor(p->d->records, &debts->id[i], TL_ON_WAY_SURE);
    }
    for (size_t i = 0; i < debts->count && p->count > 0 && p->wait == NULL; i++)
        p->wait = wait_of(p, &debts->id[i]);
    TL_EACH_SHARE (f, p)
        if (debts->count > 1 && f->debt.c.deal == TL_DEAL_PLAN)
            read_whole(f);
}

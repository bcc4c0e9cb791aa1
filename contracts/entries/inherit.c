/* What a debt keeps when it changes its owner.
 *
 * A buyer's case begins with what is known of the debt and of those who owe it: it is
 * on the ledger, so the buyer knows it from the first day.  That is who owes together;
 * their attorneys, deaths, bankruptcies and military service (15 USC 1692c(a)(2); 12 CFR
 * 1006.6(a)(4); 11 USC 362, 524; 50 USC 3937); when and where they are not to be called
 * (12 CFR 1006.6(b)); blocks (15 USC 1681m(f); 12 CFR 1022.142); what is disputed (15 USC
 * 1681s-2(a)(3), 1692e(8)).
 *
 * A cease binds by its letter only the collector that was written to (15 USC 1692c(c)).
 * Here it holds the debt, as it does when the agency changes: a sale is no way round it.
 *
 * What was given to the seller alone stays behind: consents, addresses it might use, which
 * a buyer takes over only by a notice or a chain it states itself (12 CFR 1006.6(d)(4)(ii),
 * (iii)), the authority to debit (12 CFR 1005.10(b)), its letters, leave and suit. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/lines.h"

#include "tl/check.h"
#include "tl/law.h"

#include <string.h>

static void debtor_inherit(const struct run *r, struct tl_debtor_facts *to,
                           const struct tl_debtor_facts *from)
{
    struct tl_debtor *d = &to->d;

    d->subject = from->d.subject;
    d->ecoa = from->d.ecoa;
    d->holds = from->d.holds;
    d->chapter = from->d.chapter;
    d->zones = from->d.zones;
    d->zones_on = from->d.zones_on;
    d->found = from->d.found;
    d->quiet_from_min = from->d.quiet_from_min;
    d->quiet_to_min = from->d.quiet_to_min;
    d->quiet_days = from->d.quiet_days;
    d->no_work = from->d.no_work;
    d->residence = from->d.residence;
    d->closed = from->d.closed;
    d->confirmed = from->d.confirmed;
    d->service_from_on = from->d.service_from_on;
    d->service_until_on = from->d.service_until_on;
    if (d->service_until_on != TL_DATE_NONE && d->service_until_on <= r->clock.closed_on)
        d->holds &= ~(1u << TL_HOLD_SCRA); /* over, as those of timed_inherit */
    d->wrong_number = from->d.wrong_number;
    d->moved_on = from->d.moved_on;
    d->bankruptcy_over_on = from->d.bankruptcy_over_on;
    d->ties.count = from->d.ties.count;
    memcpy(to->tie, from->tie, sizeof to->tie);
    d->calls.count = from->d.calls.count; /* each is its caller's own, whoever owns the debt */
    memcpy(to->call, from->call, sizeof to->call);
    d->contacts.count = from->d.contacts.count;
    memcpy(to->contact, from->contact, sizeof to->contact);
}

/* Holds that are over are over, whether or not the seller's case was looked at since. */
static void timed_inherit(const struct run *r, struct work *w, const struct tl_facets *from)
{
    for (uint32_t i = 0; i < from->f.timed.count; i++) {
        const struct tl_timed *timed = &from->timed[i];

        if (timed->until_on <= r->clock.closed_on)
            w->c.fact_holds &= ~(1u << timed->hold);
        else
            w->facets.timed[w->facets.f.timed.count++] = *timed;
    }
    TL_CHECK(w->facets.f.timed.count <= TL_TIMED_MAX);
}

/* What began the time to sue anew did so for whoever owns the debt. */
static void time_inherit(struct run *r, struct work *w, const struct tl_case *old,
                         struct tl_facets *from)
{
    struct tl_lull lull[TL_LULLS_MAX];
    uint32_t lulls;

    if (!tl_run_has(r, FIX_PERSON_LAW))
        return;
    from->fixes = w->facets.fixes;
    lulls = tl_streak_lulls(r, old, from, lull);
    w->facets.f.began_on =
        tl_law_began_on(w->policy, old, from, lull, lulls, r->clock.closed_on + 1);
}

static void facets_inherit(struct run *r, struct work *w, const struct tl_case *old)
{
    struct tl_facets from;
    struct tl_facet *f = &w->facets.f;

    tl_facets_read(&from, old->facets);
    w->facets.used = true;
    f->incurred_on = from.f.incurred_on == TL_DATE_NONE ? old->opened_on : from.f.incurred_on;
    time_inherit(r, w, old, &from);
    if (!from.used)
        return;
    f->debtors.count = tl_facets_debtors(&from);
    for (uint32_t i = 0; i < f->debtors.count; i++)
        debtor_inherit(r, &w->facets.debtor[i], &from.debtor[i]);
    f->signed_in = from.f.signed_in;
    f->closed_on = from.f.closed_on;
    f->reaged_on = from.f.reaged_on;
    f->reaged_before_on = from.f.reaged_before_on;
    f->reaffirmed = from.f.reaffirmed;
    timed_inherit(r, w, &from);
}

/* They are this case's from its first leaf on. */
static void disputes_inherit(const struct run *r, struct work *w, const struct tl_case *old)
{
    struct tl_list list = old->disputes;

    TL_CHECK(list.count <= TL_CASE_DISPUTES_MAX);
    w->c.disputes.count = w->c.disputes_opened = list.count;
    if (list.count == 0)
        return;
    w->c.disputed_on = old->disputed_on;
    w->c.disputed_leaf = r->entry_leaf;
    for (uint32_t i = 0; tl_list_next(&list, &tl_open_dispute_record, &w->dispute[i]); i++) {
        /* The seller still answers the bureau.  The buyer learns only that the debt is disputed. */
        if (tl_acdv_is(r, &w->dispute[i])) {
            w->dispute[i].regime = TL_REGIME_CONTRACT;
            w->dispute[i].bureau = 0;
            w->dispute[i].lapsed = false;
        }
        w->dispute[i].leaf = r->entry_leaf;
        w->dispute[i].answerer = w->c.owner;
    }
}

/* Answers that were late before are not the buyer's to have given. */
static void answers_inherit(const struct run *r, struct work *w)
{
    static const enum tl_law answers[] = {TL_LAW_FC_08, TL_LAW_FC_09, TL_LAW_US_03, TL_LAW_US_17};
    struct tl_facets *facets = &w->facets;

    for (uint32_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        int32_t due = tl_law_due(answers[i], w->policy, &w->c, facets);

        if (due == TL_DATE_NONE || due > r->clock.closed_on)
            continue;
        facets->missed[facets->f.missed.count++] =
            (struct tl_missed){(uint8_t)answers[i], r->clock.closed_on};
        facets->used = true;
    }
}

void tl_case_inherit(struct run *r, struct work *w, const struct tl_case *old)
{
    struct tl_case *c = &w->c;

    TL_CHECK(w->policy != NULL && w->fresh && c->disputes.count == 0);
    /* Of what members said by their own word, that a debt simply rests ends with them. */
    c->manual_holds = old->manual_holds & ~(1u << TL_HOLD_MANUAL);
    c->fact_holds = old->fact_holds;
    c->ceased_on = old->ceased_on;
    c->bankruptcy = old->bankruptcy;
    c->bankruptcy_on = old->bankruptcy_on;
    c->deceased_on = old->deceased_on;
    c->idtheft_on = old->idtheft_on;
    c->idtheft_by = old->idtheft_by;
    c->barred = old->barred != 0 ? UINT32_MAX : 0;
    c->fraud_by = old->fraud_by;
    c->fraud_on = old->fraud_on;
    c->trafficking_by = old->trafficking_by;
    c->sue_until_on = old->sue_until_on;
    facets_inherit(r, w, old);
    disputes_inherit(r, w, old);
    tl_personal_gather(w);
    answers_inherit(r, w);
    TL_INVARIANT(tl_work_ok(w));
}

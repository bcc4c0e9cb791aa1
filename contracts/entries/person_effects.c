/* What PROTECTION_ENDED, HOURS_CONSENT, QUIET_DAYS, WRONG_NUMBER and MOVED do to a case. */
#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "person/person.h"

#include "tl/check.h"
#include "tl/law.h"

#include <string.h>

/* ---- a protection ends ---------------------------------------------------- */

static bool anybody_has(const struct work *w, uint32_t hold)
{
    bool any = false;

    for (uint32_t i = 0; i < tl_facets_debtors(&w->facets); i++)
        any = any || (w->facets.debtor[i].d.holds & hold) != 0;
    return any;
}

static bool is_on_record(const struct work *w, const struct tl_body_protection_end *b)
{
    const struct tl_debtor *d = &w->facets.debtor[debtor_of(w, b->debtor)].d;

    switch ((enum tl_protection)b->protection) {
    case TL_PROTECTION_CEASE:
        return (d->holds & BIT(CEASE)) != 0;
    case TL_PROTECTION_OPT_OUT:
        return (d->closed >> b->channel & 1u) != 0;
    case TL_PROTECTION_WRONG_NUMBER:
        return d->wrong_number;
    case TL_PROTECTION_DEATH:
        return (d->holds & BIT(DECEASED)) != 0;
    case TL_PROTECTION_BANKRUPTCY:
        return d->chapter != 0;
    case TL_PROTECTION_IDENTITY_THEFT:
        return (w->c.fact_holds & BIT(FRAUD_INVESTIGATION)) != 0;
    }
    TL_UNREACHABLE();
}

bool tl_protection_stands(const struct work *w, const struct tl_body_protection_end *b)
{
    const uint16_t closed = w->facets.debtor[debtor_of(w, b->debtor)].d.closed;

    return b->protection == TL_PROTECTION_OPT_OUT ? (closed & tl_channels_refused(b->channel)) != 0
                                                  : is_on_record(w, b);
}

static void lift(struct work *w, const struct tl_entry *e, const struct tl_body_protection_end *b)
{
    struct tl_debtor *d = &tl_work_debtor(w, b->debtor)->d;

    switch ((enum tl_protection)b->protection) {
    case TL_PROTECTION_CEASE:
        d->holds &= ~BIT(CEASE);
        w->c.ceased_on = anybody_has(w, BIT(CEASE)) ? w->c.ceased_on : TL_DATE_NONE;
        break;
    case TL_PROTECTION_OPT_OUT:
        d->closed = (uint16_t)(d->closed & ~tl_channels_refused(b->channel));
        d->confirmed = (uint16_t)(d->confirmed & ~tl_channels_refused(b->channel));
        break;
    case TL_PROTECTION_WRONG_NUMBER:
        d->wrong_number = false;
        break;
    case TL_PROTECTION_DEATH:
        d->holds &= ~BIT(DECEASED);
        w->c.deceased_on = anybody_has(w, BIT(DECEASED)) ? w->c.deceased_on : TL_DATE_NONE;
        break;
    case TL_PROTECTION_BANKRUPTCY:
        d->chapter = 0;
        tl_personal_gather(w);
        tl_bankruptcy_clock(w, e->value_date);
        w->c.bankruptcy = anybody_has(w, BIT(BANKRUPTCY_STAY)) ? w->c.bankruptcy : 0;
        break;
    case TL_PROTECTION_IDENTITY_THEFT:
        w->c.fact_holds &= ~BIT(FRAUD_INVESTIGATION);
        if ((w->c.fact_holds & BIT(IDTHEFT_BLOCK)) == 0)
            w->c.idtheft_on = w->facets.f.idtheft_reported_on = TL_DATE_NONE;
        break;
    }
    tl_personal_gather(w);
}

/* A member takes back its own report.  Only a death or a bankruptcy that it has disproved ends
 * whoever reported it: tl_reports_end.  A disproved identity theft, like a number that is right
 * after all, is about this debt. */
static bool reports_end(struct run *r, struct work *w, const struct tl_body_protection_end *b)
{
    static const uint8_t kind_of[] = {[TL_PROTECTION_OPT_OUT] = TL_REPORT_OPT_OUT,
                                      [TL_PROTECTION_WRONG_NUMBER] = TL_REPORT_WRONG_ADDRESS,
                                      [TL_PROTECTION_DEATH] = TL_REPORT_DEATH,
                                      [TL_PROTECTION_BANKRUPTCY] = TL_REPORT_BANKRUPTCY,
                                      [TL_PROTECTION_IDENTITY_THEFT] = TL_REPORT_IDENTITY_THEFT};
    const uint8_t debtor = debtor_of(w, b->debtor);
    const bool disproved = b->reason == TL_GROUND_DISPROVED;
    struct tl_person_report like = {.kind = kind_of[b->protection], .until_on = TL_DATE_NONE};
    uint64_t members = tl_party_set_of(r->author.member);
    bool any;

    if (b->protection == TL_PROTECTION_CEASE ||
        (disproved &&
         (like.kind == TL_REPORT_IDENTITY_THEFT || like.kind == TL_REPORT_WRONG_ADDRESS)))
        return false;
    if (!report_binds_all(like.kind))
        members = tl_party_set_add(members, w->c.holder);
    else if (disproved)
        members = TL_PARTY_SET_ALL;
    like.value = like.kind == TL_REPORT_OPT_OUT ? b->channel : TL_CHANNEL_CALL;
    any = tl_reports_end(r, w, debtor, &like, members);
    like.kind = TL_REPORT_DISCHARGE;
    return (b->protection == TL_PROTECTION_BANKRUPTCY &&
            tl_reports_end(r, w, debtor, &like, members)) ||
           any;
}

static bool others_report_it(struct run *r, const struct work *w,
                             const struct tl_body_protection_end *b)
{
    const uint8_t debtor = debtor_of(w, b->debtor);

    if (b->protection == TL_PROTECTION_DEATH)
        return tl_report_protects(r, w, debtor, TL_REPORT_DEATH);
    if (b->protection == TL_PROTECTION_BANKRUPTCY)
        return tl_report_protects(r, w, debtor, TL_REPORT_BANKRUPTCY);
    return b->protection == TL_PROTECTION_IDENTITY_THEFT && b->reason != TL_GROUND_DISPROVED &&
           tl_report_protects(r, w, debtor, TL_REPORT_IDENTITY_THEFT);
}

static void protection_end(struct run *r, struct work *w, const struct tl_entry *e,
                           const struct tl_body_protection_end *b)
{
    const bool fact =
        b->protection == TL_PROTECTION_DEATH || b->protection == TL_PROTECTION_BANKRUPTCY;
    bool reported;

    if (r->relaying) {
        lift(w, e, b);
        return;
    }
    if (fact && b->reason == TL_GROUND_WITHDRAWN) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "a death or a bankruptcy is an error or is disproved, not withdrawn");
        return;
    }
    reported = reports_end(r, w, b);
    if (!reported && !is_on_record(w, b))
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "no such protection is on record");
    else if (others_report_it(r, w, b))
        tl_finding(r, w, reported ? TL_DECISION_ALERT : TL_DECISION_DENIED, e->type,
                   "another member has reported it: the hold stays until it is disproved");
    else
        lift(w, e, b);
}

/* ---- hours ---------------------------------------------------------------- */

static void hours_consent(struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_hours_consent *b)
{
    struct tl_dealing *dealing;

    if (b->until_on != TL_DATE_NONE && b->until_on < e->value_date) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the consent ends before it was given");
        return;
    }
    dealing = tl_dealing_with(tl_work_debtor(w, b->debtor), r->author.member);
    dealing->hours_from_min = b->from_min;
    dealing->hours_to_min = b->to_min;
    dealing->hours_from_on = e->value_date;
    dealing->hours_until_on = b->until_on;
}

static void quiet_days(struct work *w, const struct tl_body_quiet_days *b)
{
    const bool quiet[] = {b->monday, b->tuesday,  b->wednesday, b->thursday,
                          b->friday, b->saturday, b->sunday};
    uint32_t days = 0;

    for (uint32_t i = 0; i < sizeof quiet / sizeof quiet[0]; i++)
        days |= quiet[i] ? 1u << i : 0u;
    tl_work_debtor(w, b->debtor)->d.quiet_days = (uint8_t)days;
}

/* ---- a move --------------------------------------------------------------- */

static size_t country_len(struct tl_bytes place)
{
    size_t len = 0;

    while (len < place.len && place.ptr[len] != '-')
        len++;
    return len;
}

bool tl_move_is_domestic(const struct work *w, struct tl_bytes to)
{
    const struct tl_bytes from = w->c.jurisdiction;
    bool plain = to.len > country_len(to) + 1u && to.ptr[to.len - 1u] != '-';

    for (size_t i = 0; i < to.len; i++)
        plain = plain && (to.ptr[i] == '-' || (to.ptr[i] >= 'A' && to.ptr[i] <= 'Z') ||
                          (to.ptr[i] >= '0' && to.ptr[i] <= '9'));
    return plain &&
           tl_bytes_eq(tl_bytes(from.ptr, country_len(from)), tl_bytes(to.ptr, country_len(to)));
}

/* Whether an act of the holder would break that rule today. */
static bool would_break(struct run *r, const struct work *w, enum tl_act_kind kind,
                        enum tl_law rule, bool if_missing)
{
    struct tl_judgment judgment;
    struct tl_act act = {.kind = (uint8_t)kind,
                         .member = w->c.holder,
                         .roles = tl_party_roles(r, w->c.holder),
                         .on = r->clock.closed_on + 1};
    bool breaks = false;

    act.licensed = tl_is_licensed(r, &w->c, act.member, act.on);
    tl_act_judge(r, w, &act, &judgment);
    for (uint32_t i = 0; i < judgment.count; i++)
        breaks = breaks || (judgment.broken[i].rule == (uint8_t)rule &&
                            (if_missing || judgment.broken[i].why == TL_BROKEN));
    return breaks;
}

/* A state with a longer limitation does not revive a debt that was barred before the move: only
 * counsel's LEGAL_RELEASE names a later day. */
static void law_moves(struct run *r, struct work *w, const struct tl_entry *e, struct tl_bytes to)
{
    if (tl_law_default_on(&w->c, &w->facets) != TL_DATE_NONE &&
        would_break(r, w, TL_ACT_SUE, TL_LAW_RF_19, false))
        w->c.sue_until_on = sooner(w->c.sue_until_on, r->clock.closed_on);
    memcpy(w->place, to.ptr, to.len);
    w->c.jurisdiction = tl_bytes(w->place, to.len);
    tl_law_here_for(r, w->c.jurisdiction);
    if (would_break(r, w, TL_ACT_CONTACT, TL_LAW_US_11, true))
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "no license, or no rule about licenses, is on record for the new state");
}

/* A case has one jurisdiction: that of its first debtor. */
static void moved(struct run *r, struct work *w, const struct tl_entry *e,
                  const struct tl_body_moved *b)
{
    struct tl_debtor_facts *facts;

    if (!tl_move_is_domestic(w, b->jurisdiction)) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "a move names a state of the debt's country, like US-NY");
        return;
    }
    facts = tl_work_debtor(w, b->debtor);
    if (facts->d.moved_on != TL_DATE_NONE && facts->d.moved_on > e->value_date) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "a later move is on record");
        return;
    }
    facts->d.moved_on = e->value_date;
    facts->d.residence = TL_BYTES_NONE; /* the old court is not the consumer's any more */
    if (b->zones.len > 1)
        memcpy(facts->zones, b->zones.ptr, b->zones.len);
    facts->d.zones = tl_bytes(facts->zones, b->zones.len & ~(size_t)1);
    facts->d.zones_on = b->zones.len > 1 ? e->value_date : TL_DATE_NONE;
    if (facts == &w->facets.debtor[0] && !tl_bytes_eq(w->c.jurisdiction, b->jurisdiction))
        law_moves(r, w, e, b->jurisdiction);
}

bool tl_about_person(uint16_t type)
{
    return type == TL_ENTRY_PERSON_MATCH || type == TL_ENTRY_PROTECTION_ENDED ||
           type == TL_ENTRY_HOURS_CONSENT || type == TL_ENTRY_WRONG_NUMBER ||
           type == TL_ENTRY_MOVED || type == TL_ENTRY_QUIET_DAYS ||
           type == TL_ENTRY_REPORT_ANSWERED;
}

void tl_apply_about_person(struct run *r, struct work *w, const struct tl_entry *e,
                           const union tl_body *b)
{
    if (e->type == TL_ENTRY_PERSON_MATCH)
        tl_apply_match(r, w, &b->person_match);
    else if (e->type == TL_ENTRY_PROTECTION_ENDED)
        protection_end(r, w, e, &b->protection_end);
    else if (e->type == TL_ENTRY_REPORT_ANSWERED)
        tl_apply_report_answer(r, w, e, &b->report_answer);
    else if (e->type == TL_ENTRY_HOURS_CONSENT)
        hours_consent(r, w, e, &b->hours_consent);
    else if (e->type == TL_ENTRY_QUIET_DAYS)
        quiet_days(w, &b->quiet_days);
    else if (e->type == TL_ENTRY_WRONG_NUMBER)
        tl_apply_address(
            r, w, e,
            &(struct tl_body_address){b->person.debtor, TL_CHANNEL_CALL, TL_ADDRESS_WRONG});
    else
        moved(r, w, e, &b->moved);
}

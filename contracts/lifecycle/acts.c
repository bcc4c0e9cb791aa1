/* Acts before the rules: what an entry did, or asks leave for. */
#include "balance/balance.h"
#include "known_since.h"
#include "lifecycle.h"
#include "person/person.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/debt_facts.h"
#include "tl/genesis_schema.h"
#include "tl/law.h"
#include "tl/outlook.h"

#include <string.h>

#define LENDERS (TL_ROLE_CREDITOR | TL_ROLE_SERVICER)

/* ---- licences ----------------------------------------------------------- */

static bool licences_load(struct run *r, uint32_t member, struct tl_licences *licences)
{
    struct tl_state_key key = tl_key_licence(member);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(r->state, tl_state_key_bytes(&key), &value);

    *licences = (struct tl_licences){{TL_BYTES_NONE, 0}};
    if (status == TL_ERR_NOT_FOUND)
        return false;
    if (status == TL_OK && tl_record_decode(&tl_licences_record, licences, value) != TL_OK)
        status = TL_ERR_CORRUPT;
    if (status != TL_OK)
        tl_run_fail(r, status);
    return status == TL_OK;
}

/* Who collects its own debts needs none, unless a state's row says so: then it is judged. */
bool tl_is_licensed(struct run *r, const struct tl_case *c, uint32_t member, int32_t on)
{
    struct tl_licences licences;
    struct tl_licence one;
    bool found = !tl_run_has(r, FIX_LAW_TABLES) && (tl_party_roles(r, member) & LENDERS) != 0;

    TL_CHECK(tl_host_of(member) < r->k->member_count);
    if (found || !licences_load(r, member, &licences))
        return found;
    while (tl_list_next(&licences.licences, &tl_licence_record, &one))
        found = found || (tl_bytes_eq(one.area, c->jurisdiction) && on >= one.from_on &&
                          (one.until_on == TL_DATE_NONE || on <= one.until_on));
    return found;
}

static const char *licence_fault(const struct run *r, const struct tl_body_licence *b,
                                 uint32_t *member)
{
    bool admin = (r->author.roles & TL_ROLE_ADMIN) != 0;

    if (!tl_run_party_find(r, b->member, member))
        return "no member of that name";
    if (*member != r->author.member && (!admin || tl_is_guest(*member)))
        return "a member states its own licences";
    if (b->area.len == 0 || b->from_on == TL_DATE_NONE)
        return "a licence has a place and a first day";
    return NULL;
}

/* The place's licence takes the place of the one before. */
void tl_apply_licence(struct run *r, const struct tl_entry *e, const struct tl_body_licence *b)
{
    struct tl_buf buf = tl_buf_by(r->rules, r->k->decision, sizeof r->k->decision);
    struct tl_licences licences;
    struct tl_licences next = {{TL_BYTES_NONE, 0}};
    struct tl_licence one;
    struct tl_state_key key;
    uint32_t member = 0;
    const char *fault = licence_fault(r, b, &member);

    if (fault == NULL)
        (void)licences_load(r, member, &licences);
    while (fault == NULL && tl_list_next(&licences.licences, &tl_licence_record, &one)) {
        if (!tl_bytes_eq(one.area, b->area))
            tl_list_add(&next.licences, &buf, &tl_licence_record, &one);
    }
    if (fault == NULL && next.licences.count == TL_LICENCES_MAX)
        fault = "a member has licences for 64 places at most";
    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    TL_CHECK(tl_host_of(member) < r->k->member_count && next.licences.count < TL_LICENCES_MAX);
    one = (struct tl_licence){b->area, b->from_on, b->until_on, r->entry_leaf};
    tl_list_add(&next.licences, &buf, &tl_licence_record, &one);
    TL_CHECK(!buf.full);
    key = tl_key_licence(member);
    tl_run_put(r, &key, &tl_licences_record, &next);
    tl_run_wake(r);
}

/* ---- what an entry is --------------------------------------------------- */

static void of_contact(struct tl_act *act, const struct tl_body_contact *b)
{
    TL_CHECK(b->debtor < TL_DEBTORS_MAX && b->channel < TL_CHANNELS);
    act->kind = TL_ACT_CONTACT;
    act->outcome = b->outcome;
    act->plan.debtor = b->debtor;
    act->plan.channel = b->channel;
    act->plan.person = b->person;
    act->plan.purpose = b->purpose;
    act->plan.place = b->place;
    act->plan.marks = b->marks;
}

static void of_location_call(struct tl_act *act, const struct tl_body_location_call *b)
{
    of_contact(act, &(struct tl_body_contact){.channel = b->channel,
                                              .person = TL_PERSON_THIRD_PARTY,
                                              .outcome = b->outcome,
                                              .debtor = b->debtor,
                                              .marks = b->marks});
    act->plan.clause = b->party;
}

/* A notice names its way in words of its own. */
static bool of_notice(struct tl_act *act, const struct tl_body_notice *b)
{
    if (b->kind == TL_NOTICE_SERVED || b->kind >= TL_NOTICE_UNDELIVERABLE)
        return false;
    act->kind = TL_ACT_CONTACT;
    act->done = false; /* what it carried is not stated: rules of form are not judged */
    act->plan.channel = TL_CHANNEL_LETTER;
    if (tl_bytes_eq(b->channel, tl_bytes_str("email")))
        act->plan.channel = TL_CHANNEL_EMAIL;
    else if (tl_bytes_eq(b->channel, tl_bytes_str("sms")))
        act->plan.channel = TL_CHANNEL_SMS;
    act->statement = b->kind == TL_NOTICE_SENT;
    if (b->kind == TL_NOTICE_LEGAL)
        act->plan.marks |= TL_MARK_THREATENS;
    return true;
}

static void of_validation(struct tl_act *act, const struct tl_body_validation *b)
{
    TL_CHECK(b->debtor < TL_DEBTORS_MAX && b->channel < TL_CHANNELS);
    act->kind = TL_ACT_NOTICE;
    act->plan.debtor = b->debtor;
    act->plan.channel = b->channel;
    act->plan.marks = b->marks;
    act->validation = b;
}

static void of_furnished(struct tl_act *act, const struct tl_body_furnished *b)
{
    act->kind = TL_ACT_FURNISH;
    act->plan.amount_minor = b->balance_minor;
    act->flagged_disputed = b->flagged_disputed;
    act->flagged_closed = b->flagged_closed;
    act->account_status = b->account_status;
}

static void of_charge(struct tl_act *act, const struct tl_body_charge *b)
{
    TL_CHECK(b->bucket < TL_BUCKETS && b->amount_minor >= 0);
    act->kind = TL_ACT_CHARGE;
    act->plan.amount_minor = b->amount_minor;
    act->plan.bucket = b->bucket;
    act->plan.clause = b->clause;
}

/* Money taken, not money brought. */
static bool of_payment(const struct work *w, struct tl_act *act, struct tl_bytes name,
                       int64_t amount, enum tl_pay_method method)
{
    const struct tl_facet *f = &w->facets.f;
    bool postdated = f->postdated_on != TL_DATE_NONE && f->postdated_item == tl_item_hash(name);

    act->kind = TL_ACT_DEBIT;
    act->plan.amount_minor = amount;
    act->plan.marks = postdated ? TL_MARK_INSTRUMENT : 0u;
    return method == TL_PAY_DIRECT_DEBIT || postdated;
}

/* The fee for a payment that came back is a charge like any other. */
static bool of_reversal(struct tl_act *act, const struct tl_body_reversal *b)
{
    const struct tl_body_charge fee = {
        .bucket = TL_BUCKET_FEE, .amount_minor = b->fee_minor, .clause = b->clause};

    of_charge(act, &fee);
    return b->fee_minor != 0;
}

static void of_demand(const struct run *r, struct tl_act *act, bool suit, const union tl_body *b)
{
    if (tl_run_has(r, FIX_VERDICT))
        act->plan.amount_minor = suit ? b->legal_notice.amount_minor : b->demand.amount_minor;
    act->kind = TL_ACT_CONTACT;
    act->done = false;
    act->plan.channel = TL_CHANNEL_LETTER;
    act->plan.marks = TL_MARK_DEADLINE | (suit ? TL_MARK_THREATENS : 0u);
}

static bool of_suit(struct tl_act *act, struct tl_bytes venue)
{
    act->kind = TL_ACT_SUE;
    act->plan.venue = venue;
    return true;
}

/* Placing is judged by whom it is placed with. */
static bool of_offer(struct run *r, const struct work *w, struct tl_act *act,
                     struct tl_bytes agency)
{
    uint32_t member;

    act->kind = TL_ACT_PLACE;
    if (!tl_run_party_find(r, agency, &member))
        return false;
    act->licensed = tl_is_licensed(r, &w->c, member, act->on);
    return true;
}

static bool is(struct tl_act *act, enum tl_act_kind kind)
{
    act->kind = (uint8_t)kind;
    return true;
}

/* False: the entry is nothing the rules are about. */
static bool act_of(struct run *r, const struct work *w, const struct tl_entry *e,
                   const union tl_body *b, struct tl_act *act)
{
    if (e->type == TL_ENTRY_CONTACT_ATTEMPT)
        return of_contact(act, &b->contact), true;
    if (e->type == TL_ENTRY_LOCATION_CALL)
        return of_location_call(act, &b->location_call), true;
    if (e->type == TL_ENTRY_NOTICE)
        return of_notice(act, &b->notice);
    if (e->type == TL_ENTRY_DEMAND_LETTER || e->type == TL_ENTRY_LEGAL_NOTICE)
        return of_demand(r, act, e->type == TL_ENTRY_LEGAL_NOTICE, b), true;
    if (e->type == TL_ENTRY_VALIDATION_NOTICE)
        return of_validation(act, &b->validation), true;
    if (e->type == TL_ENTRY_FURNISHED || e->type == TL_ENTRY_FURNISH_CORRECT)
        return of_furnished(act, &b->furnished), true;
    if (e->type == TL_ENTRY_CHARGE)
        return of_charge(act, &b->charge), true;
    if (e->type == TL_ENTRY_PAYMENT)
        return of_payment(w, act, b->payment.payment, b->payment.amount_minor,
                          (enum tl_pay_method)b->payment.method);
    if (e->type == TL_ENTRY_PAYMENT_SHARE)
        return of_payment(w, act, b->share.payment, b->share.amount_minor,
                          (enum tl_pay_method)b->share.method);
    if (e->type == TL_ENTRY_PAYMENT_REVERSAL)
        return of_reversal(act, &b->reversal);
    if (e->type == TL_ENTRY_LEGAL_RELEASE)
        return of_suit(act, b->release.venue);
    if (e->type == TL_ENTRY_SUIT_FILED)
        return of_suit(act, b->suit.court);
    if (e->type == TL_ENTRY_PLACEMENT_OFFER)
        return of_offer(r, w, act, b->offer.agency);
    if (e->type == TL_ENTRY_PLACEMENT_ACCEPT)
        return is(act, TL_ACT_PLACE);
    if (e->type == TL_ENTRY_DEBT_SALE)
        return is(act, TL_ACT_SELL);
    return e->type == TL_ENTRY_REAGE && is(act, TL_ACT_REAGE);
}

struct tl_act tl_act_of_entry(struct run *r, const struct work *w, const struct tl_entry *e)
{
    uint32_t member = r->author.member;

    TL_CHECK(tl_type_find(e->type) != NULL);
    return (struct tl_act){.member = member,
                           .roles = r->author.roles,
                           .on = e->value_date,
                           .time_s = e->event_time_s,
                           .offset_min = (int16_t)e->tz_offset_min,
                           .done = !tl_type_find(e->type)->act,
                           .licensed = tl_is_licensed(r, &w->c, member, e->value_date)};
}

void tl_act_planned(const struct run *r, struct tl_act *act, const struct tl_body_act *plan)
{
    act->kind = plan->act;
    act->plan = *plan;
    act->planned = tl_run_has(r, FIX_VERDICT);
    act->done = false;
    /* With whom an owner will place the debt is not said yet, so nobody's licence is judged. */
    if (plan->act == TL_ACT_PLACE && (r->author.roles & LENDERS) != 0)
        act->licensed = true;
}

static void judge_unaware(struct tl_judgment *judgment, const struct work *w,
                          const struct tl_act *act)
{
    struct tl_facets facets = w->facets;
    struct tl_case c = w->c;

    /* A report can also lift a requirement, and permission was given with it in view. */
    tl_law_judge(judgment, w->policy, &w->c, &w->facets, act);
    if (judgment->allowed)
        return;
    if (act->on <= w->facets.f.relayed_on)
        tl_person_unaware(&c, &facets);
    c.unconfirmed = c.unconfirmed && act->on > w->facets.f.unconfirmed_on;
    tl_law_judge(judgment, w->policy, &c, &facets, act);
}

static bool is_broken(const struct tl_judgment *judgment, uint8_t rule)
{
    for (uint32_t i = 0; i < judgment->count; i++) {
        if (judgment->broken[i].rule == rule)
            return true;
    }
    return judgment->count == TL_JUDGMENT_MAX; /* it may be among those that had no room */
}

/* Keeps the rules that the act also broke by what its member could know. */
static void excuse_unknown(struct run *r, const struct work *w, const struct tl_act *act,
                           struct tl_judgment *judgment)
{
    struct tl_judgment then;
    struct known_case known;
    uint32_t kept = 0;

    if (tl_case_as_known(r, w, act, &known)) {
        (void)tl_debt_facts_as_of(&known.c, act->on);
    } else {
        known.c = w->c;
        if (!tl_debt_facts_as_of(&known.c, act->on))
            return;
        known.facets = w->facets;
    }
    tl_law_judge(&then, w->policy, &known.c, &known.facets, act);
    for (uint32_t i = 0; i < judgment->count; i++) {
        if (is_broken(&then, judgment->broken[i].rule))
            judgment->broken[kept++] = judgment->broken[i];
    }
    judgment->count = (uint8_t)kept;
    judgment->allowed = kept == 0;
}

static bool payments_decide(const struct run *r, const struct work *w, int32_t on)
{
    return tl_run_has(r, FIX_DEBT_FACTS) && w->c.paid_on != TL_DATE_NONE &&
           tl_law_extinguished(w->policy, &w->c, &w->facets, on) == TL_BARRED_BY_PAYMENTS;
}

void tl_act_judge(struct run *r, const struct work *w, struct tl_act *act,
                  struct tl_judgment *judgment)
{
    bool suit = act->kind == TL_ACT_SUE || (act->plan.marks & TL_MARK_THREATENS) != 0;
    struct tl_lull lull[TL_LULLS_MAX];

    if (act->kind == TL_ACT_REAGE)
        act->payments = tl_streak_payments(r, w);
    if ((suit && tl_run_has(r, FIX_PERSON_LAW)) || payments_decide(r, w, act->on)) {
        act->lull = lull;
        act->lulls = tl_streak_lulls(r, &w->c, &w->facets, lull);
    }
    tl_person_recall(r, w, act);
    if (act->happened && act->on <= later(w->facets.f.relayed_on, w->facets.f.unconfirmed_on))
        judge_unaware(judgment, w, act);
    else
        tl_law_judge(judgment, w->policy, &w->c, &w->facets, act);
    if (act->happened && !judgment->allowed)
        excuse_unknown(r, w, act, judgment);
    tl_run_rests_on(r, judgment);
    act->lull = NULL;
    act->lulls = 0;
}

/* ---- what comes of it --------------------------------------------------- */

static const char *says(const struct run *r, const struct tl_judgment *judgment, uint32_t at)
{
    TL_CHECK(at < judgment->count && judgment->broken[at].why <= TL_BROKEN_UNREVIEWED);
    if (judgment->broken[at].why == TL_BROKEN_MISSING)
        return "no row of this rule for the debt's place: not looked up, not allowed";
    if (judgment->broken[at].why == TL_BROKEN_UNREVIEWED)
        return "nobody reviewed this rule's row for the debt's place";
    return tl_law_says(r, (enum tl_law)judgment->broken[at].rule);
}

static void rule_finding(struct run *r, struct work *w, enum tl_type type, const struct tl_entry *e,
                         const struct tl_judgment *judgment, uint32_t at)
{
    const struct tl_law_rule *rule = tl_law_rule((enum tl_law)judgment->broken[at].rule);
    struct why why = tl_why_entry(r, w->c.floor_on, rule->id, rule->citation);
    struct tl_body_finding body = {e->type, tl_bytes_str(says(r, judgment, at))};
    uint8_t text[160]; /* of a finding */
    struct tl_buf out = tl_buf(text, sizeof text);

    TL_CHECK(at < judgment->count);
    if (judgment->broken[at].why != TL_BROKEN && tl_run_has(r, FIX_LAW_TABLES)) {
        tl_law_refusal(&out, (enum tl_law)judgment->broken[at].rule,
                       (enum tl_broken)judgment->broken[at].why, w->c.jurisdiction);
        TL_CHECK(!out.full);
        body.why = tl_buf_bytes(&out);
    }
    if (type == TL_DECISION_VIOLATION)
        tl_violation(r, w, &why, body.about, body.why, r->author.member);
    else
        tl_decide(r, w, type, &why, &body);
}

/* In a full list of contacts a former holder's oldest gives way first, so that it cannot make the
 * ledger forget the holder's.  False: the act is a third party's, and finds no room. */
static bool contact_fits(const struct run *r, struct work *w, const struct tl_act *act)
{
    const uint8_t number = act->plan.debtor < tl_facets_debtors(&w->facets) ? act->plan.debtor : 0;
    struct tl_debtor_facts *debtor = &w->facets.debtor[number];
    uint32_t gone = TL_CONTACTS_MAX;

    if (!tl_run_has(r, FIX_AUTHORITY) || debtor->d.contacts.count < TL_CONTACTS_MAX ||
        (act->kind != TL_ACT_CONTACT && act->kind != TL_ACT_NOTICE))
        return true;
    for (uint32_t i = 0; i < TL_CONTACTS_MAX; i++) {
        if (tl_case_has_left(&w->c, debtor->contact[i].by) &&
            (gone == TL_CONTACTS_MAX || debtor->contact[i].on < debtor->contact[gone].on))
            gone = i;
    }
    if (gone == TL_CONTACTS_MAX)
        return !r->third_party;
    debtor->contact[gone] = debtor->contact[--debtor->d.contacts.count];
    return true;
}

bool tl_law_admits(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    bool act_only = tl_type_find(e->type)->act;
    struct tl_judgment judgment;
    struct tl_act act = tl_act_of_entry(r, w, e);

    if (!act_of(r, w, e, b, &act))
        return true;
    act.happened = !act_only;
    tl_act_judge(r, w, &act, &judgment);
    if (contact_fits(r, w, &act) && tl_contact_count(&w->facets, w->policy, &w->c, &act))
        w->facets.used = true;
    if (judgment.allowed)
        return true;
    if (act_only) {
        rule_finding(r, w, TL_DECISION_DENIED, e, &judgment, 0);
        w->c.denials++;
        return false;
    }
    for (uint32_t i = 0; i < judgment.count; i++)
        rule_finding(r, w, TL_DECISION_VIOLATION, e, &judgment, i);
    return true;
}

bool tl_law_allows(struct run *r, const struct work *w, enum tl_act_kind kind, uint32_t about,
                   int32_t on)
{
    struct tl_judgment judgment;
    struct tl_act act = {.kind = (uint8_t)kind,
                         .member = w->c.holder,
                         .roles = tl_party_roles(r, w->c.holder),
                         .on = on};

    TL_CHECK(tl_host_of(w->c.holder) < r->k->member_count &&
             tl_host_of(about) < r->k->member_count);
    act.licensed = tl_is_licensed(r, &w->c, about, act.on);
    tl_law_judge(&judgment, w->policy, &w->c, &w->facets, &act);
    tl_run_rests_on(r, &judgment);
    if (!judgment.allowed) {
        r->refused = true;
        r->refused_by = judgment.broken[0].rule;
        r->refused_why = judgment.broken[0].why;
    }
    return judgment.allowed;
}

/* ---- leave on the record ------------------------------------------------ */

static void put_rules(struct tl_buf *out, const struct tl_judgment *judgment)
{
    for (uint32_t i = 0; i < judgment->count; i++) {
        struct tl_bytes id = tl_bytes_str(tl_law_rule((enum tl_law)judgment->broken[i].rule)->id);

        if (i > 0)
            tl_buf_put(out, ",", 1);
        tl_buf_put(out, id.ptr, id.len);
    }
}

static void keep_leave(struct work *w, const struct tl_leave *leave)
{
    struct tl_facets *facets = tl_work_facets(w);
    uint32_t at = 0;

    TL_CHECK(leave->act < TL_ACTS && leave->debtor < TL_DEBTORS_MAX);
    while (at < facets->f.leaves.count &&
           (facets->leave[at].act != leave->act || facets->leave[at].debtor != leave->debtor ||
            facets->leave[at].member != leave->member))
        at++;
    if (at == TL_PERMITS_MAX) { /* the oldest gives way: its day is over first */
        memmove(&facets->leave[0], &facets->leave[1],
                (TL_PERMITS_MAX - 1u) * sizeof facets->leave[0]);
        at--;
    }
    facets->leave[at] = *leave;
    if (at >= facets->f.leaves.count)
        facets->f.leaves.count = at + 1;
    TL_CHECK(facets->f.leaves.count <= TL_PERMITS_MAX && at < facets->f.leaves.count);
}

/* An answer holds for the day it was asked for and as long after as the policy
 * says, at least that day. */
void tl_permit_request(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_act *b)
{
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.permit", "leave is asked for before an act");
    struct tl_act act = tl_act_of_entry(r, w, e);
    uint8_t text[TL_JUDGMENT_MAX * 6u]; /* "RF-01," */
    struct tl_buf rules = tl_buf(text, sizeof text);
    struct tl_judgment judgment;
    struct tl_body_permitted body = {.act = b->act};
    int64_t days = tl_law_number(w->policy, &w->c, TL_LAW_PM_01, 0, e->value_date);

    tl_act_planned(r, &act, b);
    act.on_record = true;
    tl_act_judge(r, w, &act, &judgment);
    put_rules(&rules, &judgment);
    body.allowed = judgment.allowed;
    TL_CHECK(!rules.full);
    body.rules = tl_buf_bytes(&rules);
    body.expires_on = e->value_date + (days > 0 && days < 366 ? (int32_t)days - 1 : 0);
    TL_CHECK(b->act < TL_ACTS && body.expires_on >= e->value_date);
    keep_leave(
        w, &(struct tl_leave){b->act, b->debtor, r->author.member, body.allowed, body.expires_on});
    tl_decide(r, w, TL_DECISION_PERMIT_RESULT, &why, &body);
}

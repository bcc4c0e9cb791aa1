/* Reads from the book what is due, and a case's record for what stands on a letter. */
#include "private.h"

#include "step_holds.h"
#include "supposed.h"

#include "cases/growth.h"
#include "time_bar.h"

#include "tl/case.h"
#include "tl/check.h"
#include "tl/contact_cap.h"
#include "tl/deadlines.h"
#include "tl/debt_facts.h"
#include "tl/facets.h"
#include "tl/policy.h"
#include "tl/product.h"
#include "tl/reg_f.h"

#include "autopay/installments.h"
#include "base/filed_number.h"
#include "base/mem.h"
#include "customer/late_fee.h"
#include "office_settings/schedule_form.h"
#include "post/state_limits.h"
#include "reporting/campaign_rows.h"
#include "reporting/money_waits.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "workspace/debt_state.h"

#include <stdlib.h>
#include <strings.h>

#define DISTANCE_DAYS_MAX 14
#define WEEKEND_DAYS      3

struct due_loader {
    struct tl_due_list *list;
    struct tl_casebook *book;
    struct tl_facets *facets;
    uint32_t kinds;
    int32_t closed_on;
    uint8_t debtor; /* to address, if the case has that one; 0: as the step decides */
    bool as_owner;  /* the owner writes, also about a placed debt */
    bool capped;    /* only those with contacts that a state's limit counts */
    bool beside;    /* only those without an agreement, that the consumer has been told of */
    bool listed;    /* the steps are the work list's, so a supposed day may have ended them */
    bool ahead;     /* the steps have yet to fall due */
    bool promised;  /* the case at hand still is on the supposed day, which pauses its reminders */
    uint32_t ended; /* those kinds, of the case at hand */
    /* The party that has_role looked up last.  Nearly all debts of a list have one holder. */
    uint32_t party;
    struct tl_party_name named;
};

static int64_t feature(const struct tl_case *c, enum tl_feature feature, int32_t today)
{
    int64_t value = 0;

    return tl_case_feature(c, feature, today, &value) ? value : 0;
}

/* `next_minor` is the installment that a reminder before the due date is about.  What was paid
 * ahead counts toward it. */
static int64_t asked_of(const struct tl_due *due, const struct tl_case *c, int64_t next_minor)
{
    int64_t asked = tl_case_past_due(c) > 0 ? due->sums.owed_minor - c->advance_minor : 0;
    const int64_t ahead = tl_greater(c->advance_minor - due->sums.owed_minor, 0);

    if (asked == 0 && due->kind == TL_DUE_PREDUE_REMINDER)
        asked = tl_lesser(tl_greater(next_minor - ahead, 0), due->sums.owed_minor);
    return asked;
}

static void take_asked(struct tl_due *due, const struct tl_case *c, int64_t next_minor)
{
    const bool notice = due->leaf != 0 && due->kind == TL_DUE_NOTICE;
    const int64_t whole = notice ? due->sums.owed_minor : asked_of(due, c, next_minor);

    due->asked_minor = notice ? whole : tl_undisputed(c, whole);
    due->disputed_minor = whole - due->asked_minor;
}

static void add_place(struct tl_due *due, int16_t place)
{
    for (uint32_t i = 0; i < due->places; i++)
        if (due->place[i] == place)
            return;
    if (due->places < TL_PLACES_MAX)
        due->place[due->places++] = place;
}

/* Where the debtor says he is, else where his address and numbers lead to. */
static void take_places(struct tl_due *due, const struct tl_facets *facets)
{
    const struct tl_debtor *d = &facets->debtor[due->debtor].d;
    const struct tl_bytes found = d->found.len > 0 ? d->found : facets->debtor[0].d.found;
    const bool stated = tl_zones_are_stated(d);

    due->quiet_from_min = d->quiet_from_min;
    due->quiet_to_min = d->quiet_to_min;
    for (uint32_t i = 0; i < d->zones.len / 2u; i++)
        add_place(due, tl_zone_code(d->zones, i));
    for (uint32_t i = 0; !stated && i < found.len / TL_FOUND_BYTES; i++)
        add_place(due, tl_found_code(found, i));
}

/* The first debtor who is not protected in person.  A Chapter 13 holds the whole debt.  A demand or
 * an offer names no debtor on the ledger, so it counts as sent to the first. */
static uint8_t debtor_of(const struct tl_due *due, const struct tl_facets *facets)
{
    const uint32_t protects = 1u << TL_HOLD_BANKRUPTCY_STAY | 1u << TL_HOLD_DISCHARGED |
                              1u << TL_HOLD_DECEASED | 1u << TL_HOLD_CEASE | 1u << TL_HOLD_ATTORNEY;

    if (due->leaf == 0 || !facets->used || due->kind == TL_DUE_NOTICE ||
        due->kind == TL_DUE_DEMAND || due->kind == TL_DUE_SETTLEMENT_OFFER)
        return 0;
    for (uint8_t i = 0; i < tl_facets_debtors(facets); i++)
        if ((facets->debtor[i].d.holds & protects) == 0)
            return i;
    return 0;
}

static void take_cap(const struct due_loader *l, struct tl_due *due, const struct tl_case *c)
{
    const struct tl_policy *policy = l->list->outlook != NULL && due->consumer
                                         ? tl_outlook_of(l->list->outlook, c).policy
                                         : NULL;
    const int32_t day = l->closed_on + 1;
    const uint16_t roles = due->collector ? TL_ROLE_AGENCY : TL_ROLE_CREDITOR;
    const struct tl_law_row *row =
        policy != NULL ? tl_contact_cap_row(policy, c, roles, day) : NULL;
    const struct tl_debtor_facts *debtor;
    struct tl_facets *facets;

    if (row == NULL)
        return;
    due->cap = (struct tl_contact_cap){.contacts = (uint32_t)row->number[0],
                                       .days = (uint32_t)row->number[1],
                                       .letters = row->number[2] != 0,
                                       .attempts = row->number[3] != 0};
    facets = tl_mem_new(1, sizeof *facets);
    *facets = *l->facets;
    tl_contacts_recount(
        facets, l->book, policy, c,
        &(struct tl_act){.member = c->holder, .on = day, .plan = {.debtor = due->debtor}});
    debtor = &facets->debtor[due->debtor];
    for (uint32_t i = 0; i < debtor->d.contacts.count; i++) {
        const struct tl_contacted *one = &debtor->contact[i];
        const uint32_t ago = one->on < day ? (uint32_t)(day - one->on) : 0;
        const int sort = one->mailed ? TL_CAP_MAILED : one->reached ? TL_CAP_REACHED : TL_CAP_TRIED;

        if (ago < TL_CAP_DAYS_MAX)
            due->cap.count[ago][sort]++;
    }
    tl_mem_free(facets);
}

static bool has_role(struct due_loader *l, uint32_t party, uint16_t roles)
{
    if ((l->named.id[0] == '\0' || l->party != party) &&
        !tl_party_name(l->book->names, party, &l->named))
        return false;
    l->party = party;
    return (l->named.roles & roles) != 0;
}

/* Rounded up, so that an offer at the policy's limit is within it. */
int64_t tl_offer_amount(int64_t owed_minor, int64_t share_bp)
{
    return owed_minor / 10000 * share_bp + (owed_minor % 10000 * share_bp + 9999) / 10000;
}

static int64_t offer_of(const struct due_loader *l, const struct tl_due *due,
                        const struct tl_policy *policy, const struct tl_cell *rule)
{
    int64_t share_bp = due->campaign ? tl_campaign_share(l->book, &due->case_id) : 0;

    for (uint32_t i = 0; i < policy->rule_count && !due->campaign; i++)
        if (tl_cell_is(rule, policy->rule[i].id))
            share_bp = policy->rule[i].rate_bp;
    return tl_offer_amount(due->sums.owed_minor, share_bp);
}

static void take_law(struct due_loader *l, struct tl_due *due, const struct tl_case *c,
                     const struct tl_cell *rule)
{
    const int32_t day = l->closed_on + 1;
    struct tl_outlook_case law;
    struct tl_validation period;

    due->validation_until_on =
        due->kind == TL_DUE_SETTLEMENT_OFFER ? c->validation_until_on : TL_DATE_NONE;
    if (l->list->outlook == NULL)
        return;
    tl_time_bar_take(due, l->book, l->list->outlook, c);
    if (!due->validation && due->kind != TL_DUE_SETTLEMENT_OFFER)
        return;
    law = tl_outlook_of(l->list->outlook, c);
    if (law.policy == NULL)
        return;
    if (due->validation && tl_law_validation_period(&period, law.policy, c, day))
        due->validation_until_on = period.end_on;
    if (due->kind == TL_DUE_SETTLEMENT_OFFER)
        due->offer_minor = offer_of(l, due, law.policy, rule);
}

static bool names_hospital(struct tl_bytes product)
{
    static const char word[] = "hospital";

    for (size_t at = 0; at + sizeof word - 1u <= product.len; at++)
        if (strncasecmp((const char *)product.ptr + at, word, sizeof word - 1u) == 0)
            return true;
    return false;
}

static void take_parties(struct due_loader *l, struct tl_due *due, const struct tl_case *c,
                         const struct tl_cell *rule)
{
    const bool of_engine = rule->kind == TL_CELL_TEXT && rule->bytes.len > 7 &&
                           memcmp(rule->bytes.ptr, "engine.", 7) == 0;

    due->holder = c->holder;
    due->campaign = tl_cell_is(rule, TL_CAMPAIGN_RULE);
    due->consumer = c->debt_class == TL_DEBT_CONSUMER;
    due->medical = due->consumer && tl_product_is_medical(tl_case_product(c));
    due->hospital = due->medical && names_hospital(tl_case_product(c));
    due->collector = has_role(l, c->holder, TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER);
    due->bought =
        (due->collector || c->owner != c->holder) && has_role(l, c->owner, TL_ROLE_DEBT_BUYER);
    due->validation = due->leaf != 0 && due->kind == TL_DUE_NOTICE &&
                      (due->agency || (due->collector && due->consumer)) &&
                      (!of_engine || tl_cell_is(rule, "engine.task"));
    TL_FORMAT(due->area, "%.*s", (int)c->jurisdiction.len, (const char *)c->jurisdiction.ptr);
}

/* Carriers require consent for texts, and 47 USC 227(b) for recordings, whatever the debt is. */
static void take_consents(const struct due_loader *l, struct tl_due *due, const struct tl_case *c)
{
    const struct tl_debtor_facts *debtor = &l->facets->debtor[due->debtor];
    const int32_t day = l->closed_on + 1;

    due->takes_voice = tl_debtor_consents(debtor, TL_CONSENT_AUTODIAL, day);
    due->takes_texts = tl_dealing_of(debtor, c->holder)->sms_until_on >= day &&
                       (due->takes_voice || debtor->d.revoked_on == TL_DATE_NONE);
}

/* 0: the rule would charge nothing on that day. */
static int64_t fee_on(const struct tl_policy *policy, const struct tl_rule *rule,
                      const struct tl_case *c, int32_t on)
{
    struct tl_case rest = *c;

    rest.principal_minor -=
        c->covered_minor < c->principal_minor ? c->covered_minor : c->principal_minor;
    if (!tl_guard_will_hold(rule, &rest, on) ||
        (c->waived_on != TL_DATE_NONE && c->waived_on <= on))
        return 0;
    return tl_late_fee_amount(policy, rule, c, on);
}

/* Each of a schedule's late fees is a rule that acts on its day or never (ADR 105).  One that waits
 * for the books is still judged by that day (ADR 144). */
static void take_next_fee(struct tl_due *due, const struct tl_policy *policy,
                          const struct tl_case *c, int32_t today)
{
    due->next_fee_minor = due->waiting_fee_minor = 0;
    for (uint32_t i = 0; i < policy->rule_count && due->next_fee_minor == 0; i++) {
        const struct tl_rule *rule = &policy->rule[i];
        const int32_t on = tl_late_fee_timer(policy, i, c);

        if (on == TL_DATE_NONE)
            continue;
        if (c->due_on + rule->days < today && !tl_books_reach(policy, c, c->due_on + rule->days)) {
            due->waiting_fee_minor += fee_on(policy, rule, c, c->due_on + rule->days);
        } else if (on >= today) {
            due->next_fee_on = on;
            due->next_fee_minor = fee_on(policy, rule, c, on);
        }
    }
}

void tl_due_cover_fees(struct tl_due *due, struct tl_casebook *book, int64_t covered_minor)
{
    if (covered_minor > 0)
        TL_FIRST_ROW (row, book->db, "SELECT record, case_id FROM case_now WHERE case_id = ?",
                      TL_VALUES(TL_ID_TEXT(&due->case_id))) {
            const struct tl_policy *policy;
            struct tl_case c;

            if (!tl_book_case_read(book, row, "record", &c))
                break;
            (void)tl_supposed_case(book, &c);
            c.covered_minor = covered_minor;
            policy = tl_book_policy_fetch(book, &c.policy);
            if (policy != NULL)
                take_next_fee(due, policy, &c, book->closed_on + 1);
        }
}

/* A reminder that went out late moves the next one, or the two would come in the same week.  A long
 * weekend is not late.  0: the schedule has no two reminders. */
static int32_t rests_until(const struct tl_policy *policy, const struct tl_case *c)
{
    int32_t distance = DISTANCE_DAYS_MAX;
    int32_t before = 0;
    uint32_t reminders = 0;

    for (uint32_t i = 0; i < policy->rule_count; i++) {
        const struct tl_rule *rule = &policy->rule[i];

        if (!tl_rule_reminds_once(rule))
            continue;
        if (reminders++ > 0 && abs(rule->days - before) < distance)
            distance = abs(rule->days - before);
        before = rule->days;
    }
    return reminders > 1 && c->reminder_done_on > c->due_on
               ? c->reminder_done_on + distance - WEEKEND_DAYS
               : 0;
}

static void take_policy(const struct due_loader *l, struct tl_due *due, const struct tl_case *c)
{
    const struct tl_policy *policy =
        l->list->outlook != NULL ? tl_outlook_of(l->list->outlook, c).policy : NULL;

    due->growth = tl_growth_of(c, policy, l->closed_on);
    if (policy == NULL)
        return;
    due->pledge = !due->agency && tl_schedule_is_for_pledges(policy);
    due->gentle = !due->agency && tl_schedule_is_gentle(policy);
    due->rests_until = due->collector ? 0 : rests_until(policy, c);
    due->holiday = tl_holiday_on(policy->holiday, policy->holiday_count, l->closed_on + 1, true);
    take_next_fee(due, policy, c, l->closed_on + 1);
}

/* The ledger states this amount only once it asks for the step. */
static int64_t next_installment(struct tl_casebook *book, const struct tl_case *c)
{
    const struct tl_installments all = tl_installments_of(book, c);
    int64_t minor = 0;

    for (size_t i = 0; i < all.count; i++)
        if (all.item[i].due_on == c->instalment_on)
            minor = all.item[i].amount_minor;
    tl_mem_free(all.item);
    return minor;
}

/* How many reminders the ledger has asked for since the debt is late. */
static int64_t reminders_asked(const struct due_loader *l, const struct tl_case *c)
{
    const int32_t since = c->due_on != TL_DATE_NONE ? c->due_on : c->opened_on;

    if (l->list->outlook == NULL || since > l->closed_on)
        return 0;
    return tl_db_number(l->book->db,
                        "SELECT count(DISTINCT date) FROM action WHERE case_id = ? AND kind ="
                        " 'reminder' AND date > ?",
                        TL_VALUES(TL_ID_TEXT(&c->id), TL_DATE(since)), 0);
}

static bool is_paused_by_promise(struct tl_casebook *book, const struct tl_case *c)
{
    const struct tl_policy *policy =
        c->promise_on != TL_DATE_NONE ? tl_book_policy_fetch(book, &c->policy) : NULL;

    return policy != NULL && policy->waiting;
}

static bool take_case(struct due_loader *l, struct tl_due *due, const struct tl_db_row *row)
{
    struct tl_steps_ahead steps;
    struct tl_case c;

    if (tl_case_decode(&c, row->cell[6].bytes) != TL_OK)
        return false;
    steps = tl_supposed_case(l->book, &c);
    if (l->as_owner)
        c.holder = c.owner;
    l->promised = l->beside && tl_supposed_is_ahead(l->book) && is_paused_by_promise(l->book, &c);
    l->ended = l->listed ? steps.ended : 0;
    due->reminder_number = (uint16_t)(steps.reminders + reminders_asked(l, &c));
    due->ahead = l->ahead;
    due->case_id = c.id;
    due->agency = c.holder != c.owner;
    due->currency = c.currency;
    due->opened_on = c.opened_on;
    due->due_on = c.due_on;
    due->judged_on = c.legal == TL_LEGAL_JUDGED ? c.judged_on : TL_DATE_NONE;
    due->days_past_due = feature(&c, TL_FEATURE_DAYS_PAST_DUE, l->closed_on);
    due->late = due->days_past_due > 0 ||
                (c.due_on != TL_DATE_NONE && c.due_on <= l->closed_on && tl_case_past_due(&c) > 0);
    due->sums = tl_sums_of(&c, l->closed_on);
    const int64_t stated_minor = due->leaf != 0 ? row->cell[9].number : 0;

    take_asked(due, &c,
               l->ahead && c.instalments > 0 ? next_installment(l->book, &c) : stated_minor);
    due->fee_minor = c.fee_minor;
    due->late_fee = c.fees > 0;
    due->demanded = c.demanded_on != TL_DATE_NONE && c.demanded_on >= c.due_on;
    due->disputed = c.disputes.count > 0;
    due->agreed = c.deal == TL_DEAL_PLAN || c.deal == TL_DEAL_SETTLEMENT ||
                  tl_installments_outlast_payoff(l->book, &c);
    due->credit_minor = tl_case_net(&c) < 0 && !c.undone ? -tl_case_net(&c) : 0;
    due->owner = c.owner;
    tl_facets_read(l->facets, c.facets);
    due->business = c.debt_class != TL_DEBT_CONSUMER;
    due->opened_leaf = c.opened_leaf;
    due->debtor = l->debtor != 0 && l->debtor < tl_facets_debtors(l->facets)
                      ? l->debtor
                      : debtor_of(due, l->facets);
    due->ties = tl_ties_of(&l->facets->debtor[due->debtor]);
    due->holds = c.holds | (uint32_t)c.unconfirmed << TL_HOLDS; /* as tl_hold_word counts */
    due->last_leaf = c.last_leaf;
    due->placed_on = due->agency ? c.placed_on : TL_DATE_NONE;
    if (l->facets->used) {
        take_places(due, l->facets);
        take_consents(l, due, &c);
    }
    take_parties(l, due, &c, &row->cell[2]);
    due->untold = due->collector && due->consumer &&
                  (!l->facets->used || l->facets->f.validation_on == TL_DATE_NONE);
    take_law(l, due, &c, &row->cell[2]);
    take_cap(l, due, &c);
    take_policy(l, due, &c);
    return true;
}

static void hash_step(struct tl_hash *out, const struct tl_db_row *row)
{
    static const size_t cells[] = {1, 2, 8};
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "step");
    for (size_t i = 0; i < TL_COUNT(cells); i++)
        if (row->cell[cells[i]].kind == TL_CELL_TEXT)
            tl_hasher_put(&hasher, row->cell[cells[i]].bytes);
    tl_hasher_done(&hasher, out);
}

const struct tl_due *tl_due_at(const struct tl_due_list *list, size_t index)
{
    static const char no_number[] = "";
    static const struct tl_due lost = {.number = (char *)no_number}; /* only lent as const */
    const struct tl_due *due;

    if (list->shelf == NULL)
        return &list->item[index];
    due = tl_shelf_get(list->shelf, index);
    return due->number != NULL ? due : &lost; /* the shelf has the error */
}

struct tl_due *tl_due_edit(struct tl_due_list *list, size_t index)
{
    return list->shelf != NULL ? tl_shelf_edit(list->shelf, index) : &list->item[index];
}

static void add_due(struct tl_due_list *list, struct tl_due due, const struct tl_db_row *row)
{
    const struct tl_hash of_case = due.step;
    struct tl_hasher hasher;

    if (due.debtor != 0) {
        tl_hasher_domain(&hasher, "joint");
        tl_hasher_put(&hasher, tl_bytes(of_case.b, TL_HASH_BYTES));
        tl_hasher_u64(&hasher, due.debtor);
        tl_hasher_done(&hasher, &due.step);
    }
    due.number =
        tl_cell_dup_or_null(row->cell[3].kind == TL_CELL_TEXT ? &row->cell[3] : &row->cell[5]);
    due.customer = tl_cell_dup_or_null(&row->cell[4]);
    if (list->shelf != NULL)
        tl_shelf_tidy(list->shelf);
    else
        list->item = tl_mem_grow(list->item, &list->cap, list->count + 1u, sizeof *list->item);
    *tl_due_edit(list, list->count++) = due;
}

/* leaf, kind, rule, number, customer, case_id, record, came_back; of a step also due_on,
 * balance_minor, demand_days */
static bool take_due(struct due_loader *l, const struct tl_db_row *row)
{
    struct tl_due due = {.leaf = (uint64_t)row->cell[0].number};

    if (due.leaf != 0 && (!tl_name_find(&tl_action_kind_names, row->cell[1].bytes, &due.kind) ||
                          (l->kinds & (1u << due.kind)) == 0))
        return true;
    if (!take_case(l, &due, row)) {
        tl_book_damaged(l->book, "case", row->cell[5].bytes);
        return false;
    }
    if (due.leaf != 0 && tl_date_parse(row->cell[8].bytes, &due.step_on))
        hash_step(&due.step, row);
    if ((l->beside && (due.untold || due.agreed || l->promised)) ||
        (l->capped && due.cap.contacts == 0) || (l->ended >> due.kind & 1u) != 0)
        return true;
    due.demand_days = due.leaf != 0 ? (uint32_t)row->cell[10].number : 0;
    due.came_back = row->cell[7].number > 0;
    due.correction = tl_cell_is(&row->cell[2], "engine.correction");
    due.suit = tl_cell_is(&row->cell[2], "engine.release");
    do {
        struct tl_due theirs = due;

        theirs.own_holds =
            l->facets->used ? l->facets->debtor[due.debtor].d.holds & ~due.holds : 0u;
        theirs.holds |= theirs.own_holds;
        add_due(l->list, theirs, row);
    } while (due.validation && l->debtor == 0 && ++due.debtor < tl_facets_debtors(l->facets));
    return true;
}

#define STEPS                                                                                      \
    "SELECT w.leaf, w.kind, w.rule, w.number, w.customer, w.case_id, w.record,"                    \
    " (SELECT count(*) FROM returned r WHERE r.case_id = w.case_id AND r.way = ?"                  \
    " AND NOT EXISTS (SELECT 1 FROM leaf v WHERE v.case_id = r.case_id"                            \
    " AND v.type = 'VAULT_PUT' AND v.void = 0 AND v.leaf > r.leaf)) AS came_back, w.due_on,"       \
    " coalesce(a.balance_minor, 0) AS balance, coalesce(x.demand_days, 0) AS days FROM (%s) w"     \
    " LEFT JOIN action a ON a.leaf = w.leaf LEFT JOIN next_step x ON x.case_id = w.case_id"        \
    " ORDER BY w.kind, w.due_on, w.owed_minor DESC, w.leaf"

static void load_all(struct due_loader *l, const char *sql, const struct tl_cell *cells,
                     size_t count)
{
    l->facets = tl_mem_new(1, sizeof *l->facets);
    l->closed_on = l->book->closed_on;
    TL_EACH_ROW (row, l->book->db, sql, cells, count)
        if (!take_due(l, row))
            break;
    tl_mem_free(l->facets);
}

static void load(struct due_loader *l, const char *sql, const char *first, const char *second)
{
    load_all(l, sql, (const struct tl_cell[]){tl_cell_text(first), tl_cell_text(second)},
             second != NULL ? 2 : 1);
}

void tl_due_load(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                 uint32_t wanted)
{
    TL_TEXT(sql, STEPS, tl_book_work);
    load(&(struct due_loader){.list = list, .book = book, .kinds = tl_ways[way].kinds & wanted},
         sql, tl_ways[way].in_book, NULL);
}

void tl_due_load_case(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                      uint32_t wanted, const struct tl_id *id)
{
    tl_due_load_kinds(list, book, way, tl_ways[way].kinds & wanted, id);
}

/* Adds the case's steps that fall due before the supposed day. */
static void load_ahead(struct due_loader *l, enum tl_way way, struct tl_case c)
{
    const struct tl_steps_ahead steps = tl_supposed_case(l->book, &c);
    const struct tl_policy *policy = tl_book_policy(l->book, &c.policy);

    TL_TEXT(sql, STEPS,
            "SELECT CAST(? AS BIGINT) AS leaf, CAST(? AS TEXT) AS kind, CAST(? AS TEXT) AS rule,"
            " CAST(? AS TEXT) AS due_on, n.number, n.customer, c.case_id, c.record, c.owed_minor"
            " FROM case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE c.case_id = ?");
    for (uint8_t kind = 0; kind <= TL_DUE_LAST && policy != NULL; kind++)
        if ((l->kinds >> kind & 1u) != 0 && steps.due_on[kind] != TL_DATE_NONE &&
            steps.rule[kind] < policy->rule_count)
            load_all(l, sql,
                     TL_VALUES(tl_ways[way].in_book, (int64_t)c.opened_leaf,
                               tl_name_of(&tl_action_kind_names, kind),
                               policy->rule[steps.rule[kind]].id, TL_DATE(steps.due_on[kind]),
                               TL_ID_TEXT(&c.id)));
}

void tl_due_load_kinds(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                       uint32_t kinds, const struct tl_id *id)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));

    TL_TEXT(sql, STEPS, tl_book_work_of_case);
    load_all(&(struct due_loader){.list = list, .book = book, .kinds = kinds, .listed = true}, sql,
             TL_VALUES(tl_ways[way].in_book, cell, cell, cell, cell));
    if (tl_supposed_is_ahead(book))
        TL_CASE_OF (c, book, cell)
            load_ahead(
                &(struct due_loader){.list = list, .book = book, .kinds = kinds, .ahead = true},
                way, *c);
}

void tl_due_as_if(struct tl_due_list *list, struct tl_casebook *book, const struct tl_id *id,
                  uint8_t kind)
{
    load(&(struct due_loader){.list = list, .book = book, .kinds = UINT32_MAX},
         "SELECT 1 AS leaf, CAST(? AS TEXT) AS kind, NULL AS rule, n.number, n.customer, c.case_id,"
         " c.record, 0 AS came_back, p.closed_on, c.owed_minor, coalesce(x.demand_days, 0) AS days"
         " FROM case_now c CROSS JOIN progress p LEFT JOIN name n ON n.case_id = c.case_id"
         " LEFT JOIN next_step x ON x.case_id = c.case_id WHERE c.case_id = ?",
         tl_name_of(&tl_action_kind_names, kind), TL_ID_TEXT(id));
}

void tl_due_add_notice(struct tl_due_list *list, struct tl_casebook *book, const struct tl_id *id,
                       uint8_t debtor, uint64_t leaf)
{
    load_all(
        &(struct due_loader){.list = list, .book = book, .kinds = UINT32_MAX, .debtor = debtor},
        "SELECT l.leaf, 'notice' AS kind, NULL AS rule, n.number, n.customer, c.case_id,"
        " c.record, 0 AS came_back, l.date, c.owed_minor, 0 AS days FROM leaf l CROSS JOIN"
        " case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE l.leaf = ? AND"
        " c.case_id = ?",
        TL_VALUES((int64_t)leaf, TL_ID_TEXT(id)));
}

#define OF_CUSTOMER                                                                                \
    "SELECT 0 AS leaf, NULL AS kind, NULL AS rule, n.number, n.customer, n.case_id, c.record,"     \
    " 0 AS came_back FROM name n JOIN case_now c ON c.case_id = n.case_id CROSS JOIN progress p"   \
    " WHERE n.customer = ? AND c.party <> 0"

/* By the bare column, SQLite may sort by reading its index over all customers. */
void tl_due_beside(struct tl_due_list *list, struct tl_casebook *book, const char *customer,
                   const struct tl_id *except)
{
    load_all(&(struct due_loader){.list = list, .book = book, .beside = true},
             OF_CUSTOMER
             " AND n.case_id <> ?"
             " AND c.ended = 0 AND c.holder = p.member AND c.owed_minor > 0 AND"
             " (c.days_past_due > 0 OR c.due_on BETWEEN p.closed_on AND ?)"
             " AND NOT EXISTS (SELECT 1 FROM next_step x WHERE x.case_id ="
             " c.case_id AND (x.says_paid_until > p.closed_on OR x.waits_for ="
             " 'payment_on_way' OR (? = 0 AND x.waiting <> 0 AND x.waits_for = 'promise'))) AND "
             "NOT " TL_BOOK_MONEY_ON_WAY("c.case_id") " ORDER BY n.number || ''",
             TL_VALUES(customer, TL_ID_TEXT(except), TL_DATE(book->closed_on),
                       tl_supposed_is_ahead(book)));
}

void tl_due_capped(struct tl_due_list *list, struct tl_casebook *book)
{
    load(&(struct due_loader){.list = list, .book = book, .capped = true},
         "SELECT 0 AS leaf, NULL AS kind, NULL AS rule, n.number, n.customer, c.case_id,"
         " c.record, 0 AS came_back FROM case_now c LEFT JOIN name n ON n.case_id ="
         " c.case_id WHERE c.party <> 0 AND c.case_id IN (SELECT case_id FROM answer"
         " WHERE date > ?)",
         TL_DATE(book->closed_on - (int32_t)TL_CAP_DAYS_MAX), NULL);
}

/* CROSS JOIN fixes the order for SQLite, which would read each case first. */
void tl_due_returned(struct tl_due_list *list, struct tl_casebook *book, enum tl_way way,
                     const char *customer)
{
    load(&(struct due_loader){.list = list, .book = book},
         "SELECT 0 AS leaf, NULL AS kind, NULL AS rule, n.number, n.customer, n.case_id, c.record,"
         " CASE WHEN EXISTS (SELECT 1 FROM leaf v WHERE v.case_id = r.case_id AND v.leaf > r.leaf"
         " AND v.type = 'VAULT_PUT' AND v.void = 0) THEN 0 ELSE 1 END AS came_back FROM name n"
         " CROSS JOIN returned r CROSS JOIN case_now c WHERE r.case_id = n.case_id"
         " AND c.case_id = n.case_id AND n.customer = ? AND c.party <> 0 AND r.way = ?",
         customer, tl_ways[way].in_book);
}

struct tl_due *tl_due_add_case(struct tl_due_list *list, struct tl_casebook *book,
                               const struct tl_id *id)
{
    return tl_due_add_debtor(list, book, id, 0);
}

static struct tl_due *add_one(struct due_loader loader, const struct tl_id *id)
{
    struct tl_due_list *list = loader.list;
    const size_t at = list->count;

    load(&loader,
         "SELECT 0 AS leaf, NULL AS kind, NULL AS rule, n.number, n.customer, c.case_id,"
         " c.record, 0 AS came_back FROM case_now c LEFT JOIN name n ON n.case_id ="
         " c.case_id WHERE c.case_id = ?",
         TL_ID_TEXT(id), NULL);
    return list->count > at ? tl_due_edit(list, at) : NULL;
}

struct tl_due *tl_due_add_debtor(struct tl_due_list *list, struct tl_casebook *book,
                                 const struct tl_id *id, uint8_t debtor)
{
    return add_one((struct due_loader){.list = list, .book = book, .debtor = debtor}, id);
}

struct tl_due *tl_due_add_as_owner(struct tl_due_list *list, struct tl_casebook *book,
                                   const struct tl_id *id)
{
    return add_one((struct due_loader){.list = list, .book = book, .as_owner = true}, id);
}

void tl_due_free(struct tl_due_list *list)
{
    for (size_t i = 0; i < list->count; i++) {
        const struct tl_due *due =
            list->shelf != NULL ? tl_shelf_get(list->shelf, i) : &list->item[i];

        tl_mem_free(due->number);
        tl_mem_free(due->customer);
        if (list->shelf != NULL)
            tl_shelf_tidy(list->shelf);
    }
    tl_shelf_free(list->shelf);
    tl_mem_free(list->item);
    *list = (struct tl_due_list){0};
}
